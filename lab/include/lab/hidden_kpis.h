/* KPIs of modules that get no column, since another KPI has their name. */
#ifndef LAB_HIDDEN_KPIS_H
#define LAB_HIDDEN_KPIS_H

#include "lab/kpi_list.h"

struct registry;

/* The name of such a KPI of the point's protocol or workload, as `registry` says, after `n_skipped` others; NULL: there are no
 * more. A name is taken by the laboratory, by a KPI of another sort, or for a workload by the protocol. */
const char *kpi_hidden(
	const struct kpi_list *list, const struct scenario *scenario, const struct registry *registry, size_t n_skipped);

#endif
