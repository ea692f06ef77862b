/* Files from before 0.7 store neither what their KPIs cover nor whether their runs finished. older_files.c derives the former
 * from the KPIs' names, and estimates the latter from other columns. */
#ifndef RESULTS_OLDER_OUTCOMES_H
#define RESULTS_OLDER_OUTCOMES_H

#include "results/outcome.h"

/* Like kpi_meanings_store, for the columns of a table of runs and for the KPIs that analyses derive from them. */
void older_meanings_store(struct point_settings *settings, const struct table_schema *runs);
/* See older_runs_repair. The estimates show neither a starved client nor a lost finality. */
bool older_outcomes_add(const struct table_schema *schema, const struct block *runs, struct table_schema *new_schema,
	struct block *new_runs);

#endif
