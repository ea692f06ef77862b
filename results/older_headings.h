/* Releases up to 2.0 accepted eight retired headings of the summary table in place of the names of their KPIs. Stored stopping
 * rules and the options of archived figures may use them, and results up to 1.9 store them as their headings. */
#ifndef RESULTS_OLDER_HEADINGS_H
#define RESULTS_OLDER_HEADINGS_H

#include "results/results.h"

/* Returns a bit for each retired heading that has one meaning in a file with this table of runs, which may be nullptr. */
unsigned older_headings_of(const struct table_schema *runs);

/* Copies a scenario, the text of stored settings or an option, and replaces the headings that have a bit in `retired`. The
 * caller frees the copy. */
char *older_headings_replace(unsigned retired, const char *text);

#endif
