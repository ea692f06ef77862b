/* The kind of study that a scenario describes: a search for a limit, or a sample of settings. */
#ifndef SCENARIOS_STUDY_H
#define SCENARIOS_STUDY_H

#include "base/condition.h"

#include <stddef.h>

struct scenario_file;

/* `search`. The points that differ only in the searched key, and in the keys zipped with it, form a line. */
struct search_settings {
	const char *key;
	struct condition condition;
	size_t n_lines;
	size_t *first; /* by line: its first place in `points`; ends with the number of points */
	size_t
		*points; /* of each line, from the value at which the condition should hold to that at which it should fail */
	size_t *line_of; /* by point */
};

/* NULL: the scenario has no search. */
const struct search_settings *scenario_search(const struct scenario_file *file);

/* The names that the scenario's `panels` use as KPIs, from 0 on; then NULL. Writes the name's line, from 1. */
const char *scenario_panel_kpi(const struct scenario_file *file, size_t index, uint32_t *line);

/* Do so many keys vary from each point to the next that a table of the points shows nothing? */
bool scenario_is_sampled(const struct scenario_file *file);

/* May the path be swept? Some keys, such as the title and the seed, are the same at all points. */
bool sweep_allows(const char *path);

#endif
