/* The rows of groups and of comparisons, for all formats. The request decides which cells people see. */
#ifndef ANALYSIS_COMPARISON_ROWS_H
#define ANALYSIS_COMPARISON_ROWS_H

#include "statistics/comparisons.h"
#include "grid.h"

/* These add cells to the last row, after those that name it. */

void group_cells(struct grid *rows, const struct kpi_data *data, const struct group *group);

/* The numbers of a comparison, from the `first` on, without their count. The first three are the difference and its
 * interval. Returns whether a test is marked because its assumption does not hold. */
bool comparison_cells(
	struct grid *rows, const struct comparisons *all, const struct comparison *comparison, size_t first);

/* The name of the number of pairs or runs in a comparison. */
const char *comparison_counts(const struct comparisons *all);

#endif
