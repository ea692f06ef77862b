/* The minimum of a smooth convex function by L-BFGS, which estimates the curvature from its last few steps. */
#ifndef WORKLOADS_LBFGS_H
#define WORKLOADS_LBFGS_H

#include "sim/arena.h"

struct objective {
	size_t n;
	double *x;
	/* Returns the function's value at x, and writes its gradient. */
	double (*evaluate)(void *context, double *gradient);
	void *context;
};

/* Moves objective->x towards the minimum. Stops after `steps_max` steps, when no derivative exceeds `tolerance`, or when
 * rounding errors hide any further progress. Most steps evaluate the function once. False: the function or its gradient is not
 * finite at the start. */
[[nodiscard]] bool lbfgs_minimise(
	const struct objective *objective, int64_t steps_max, double tolerance, struct arena *scratch);

#endif
