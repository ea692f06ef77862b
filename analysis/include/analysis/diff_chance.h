/* Tests whether two results with other seeds differ by more than chance explains. */
#ifndef ANALYSIS_DIFF_CHANCE_H
#define ANALYSIS_DIFF_CHANCE_H

#include "results/diff.h"

#define CHANCE_RUNS_MIN 10 /* with five runs, skewed KPIs raise a false alarm in up to 15 % of the comparisons */
#define CHANCE_LEVEL 0.05
#define CHANCE_ROUNDING 1e-12 /* a smaller relative difference is none */

struct diff_chance {
	size_t n_tests, n_beyond;
};

/* Sets `p` of each mean with enough finite values: Welch's test, with Holm's correction for all tests together. Tests
 * nothing if the seeds are equal. */
struct diff_chance diff_test_chance(struct diff *diff);

#endif
