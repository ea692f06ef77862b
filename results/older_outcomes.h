/* Files from before 0.7 store neither what their KPIs cover nor whether their runs finished. Both follow from names here. */
#ifndef RESULTS_OLDER_OUTCOMES_H
#define RESULTS_OLDER_OUTCOMES_H

#include "results/outcome.h"

struct kpi_meaning older_kpi_meaning(const char *kpi);
/* Completes the outcome of a run from its other columns, which show neither a starved client nor a lost finality. */
void older_outcome(struct run_outcome *run, const double numbers[OUTCOME_NUMBERS]);
/* Files from before 0.8 lack the evidence. A run has none if an outage that it has overcome explains its last wait. */
enum evidence older_evidence(const struct run_outcome *run, const double numbers[OUTCOME_NUMBERS]);

#endif
