/* Tests whether means follow a power law, against the noise of their own replications. */
#ifndef ANALYSIS_STATISTICS_POWER_LAW_H
#define ANALYSIS_STATISTICS_POWER_LAW_H

#include "analysis/pivot.h"

/* From the mildest to the gravest. */
enum power_law { POWER_LAW_FITS, POWER_LAW_UNTESTED, POWER_LAW_REJECTED };

struct power_point {
	double x; /* above 0, like the cell's mean */
	const struct pivot_cell *cell;
};

/* Rejects if no power law passes through the intervals of all n means, which hold together with 95 % by Bonferroni's
 * correction. This allows for unequal variances, exact values, and the random numbers that the points share. O(n^2). */
enum power_law power_law_test(const struct power_point *points, size_t n);

#endif
