/* The own KPIs of the scorers and aggregators of all points. */
#ifndef SCENARIOS_RULE_KPIS_H
#define SCENARIOS_RULE_KPIS_H

#include "results/kpi.h"

struct scenario_file;

/* They have no function `value`, and live as long as the file. The list ends with a NULL name. NULL: there are none. */
const struct kpi *scenario_rule_kpis(const struct scenario_file *file);

#endif
