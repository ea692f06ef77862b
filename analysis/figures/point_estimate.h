/* The mean of a KPI at one place of a figure, with its interval, as it is shown there. */
#ifndef ANALYSIS_POINT_ESTIMATE_H
#define ANALYSIS_POINT_ESTIMATE_H

#include "factor_layout.h"
#include "statistics/estimates.h"

/* The mean of layout_values at `place`, as shown, with its interval; n = 0: no values. Intervals of shares are on the logit
 * scale. Shares of runs have Wilson's, unless a key is averaged. Both ends are NaN for a share of items that is 0 in all
 * runs, or 1 in all, and the caption then adds NO_INTERVAL. O(rows log rows). */
struct interval mean_at(
	const struct layout *layout, const double *values, const struct quantity *quantity, const size_t place[AXIS_N]);

#define NO_INTERVAL " Shares of 0 % or 100 % in all runs are drawn without their interval."

#define FEW_RUNS 4 /* so many replications can be drawn one by one */

/* Writes the values behind such a mean, as shown, if there are at most FEW_RUNS. Returns their number, or else 0. */
size_t runs_at(const struct layout *layout, const double *values, const struct quantity *quantity,
	const size_t place[AXIS_N], double out[FEW_RUNS]);

/* The kind of interval, for a caption: "Student's t", "Student's t on the logit", "Wilson". */
const char *mean_words(const struct quantity *quantity);

#endif
