/* What the files of this folder share. */
#ifndef ANALYSIS_PIVOT_CELL_H
#define ANALYSIS_PIVOT_CELL_H

#include "analysis/pivot.h"

/* The name by which the rules for some KPIs apply; "": the pivot has no KPI, or a column of a user's table. */
const char *pivot_kpi(const struct pivot *pivot);
/* Is the cell one of those for which a setting is omitted? O(settings). */
bool pivot_lacks(const struct pivot *pivot, size_t cell, const struct omission *omission);

/* Is the KPI a latency that leaves out the unanswered items? */
bool is_of_answers(const char *kpi);
/* Is it a cost, a speed or the availability of consensus? An unsafe run did not reach consensus, and can be cheap or always
 * available for this reason. */
bool needs_consensus(const char *kpi);

/* Are there several values, which differ by rounding errors at most? */
bool are_constant(const double *values, size_t n);
double mean_of(const double *values, size_t n, bool plain_sum);
/* Adds the intervals to a cell that has its mean and its observations. */
void cell_estimate(struct pivot_cell *cell, const struct column *column);

/* Does a note of a run name the KPI, or only some of the KPIs that it is about? */
bool note_concerns(const char *note, const char *kpi);

#endif
