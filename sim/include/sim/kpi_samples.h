/* The values that a user's protocol or rule has recorded for its own KPIs. */
#ifndef SIM_KPI_SAMPLES_H
#define SIM_KPI_SAMPLES_H

#include <stdint.h>

#define OWN_KPIS_MAX 8

/* By KPI, in the order of their declarations. A zeroed struct has no values. */
struct kpi_samples {
	double values[OWN_KPIS_MAX]; /* their sum, their maximum or the last one */
	uint64_t n[OWN_KPIS_MAX];
};

#endif
