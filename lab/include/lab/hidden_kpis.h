/* KPIs of plugins that get no column, since another KPI has their name. */
#ifndef LAB_HIDDEN_KPIS_H
#define LAB_HIDDEN_KPIS_H

#include "lab/kpi_list.h"

struct registry;

struct hidden_kpi {
	const char *name;   /* NULL: there are no more */
	const char *plugin; /* that loses it */
};

/* A KPI that the point's protocol or workload, as `registry` says, loses or takes from another plugin, after `n_skipped` others.
 * A name is taken by the laboratory, by a KPI of another sort, or by the first of protocol, workload and rewards that has it. */
struct hidden_kpi kpi_hidden(
	const struct kpi_list *list, const struct scenario *scenario, const struct registry *registry, size_t n_skipped);

#endif
