/* Finds the points of an earlier result in a sweep, by their stored identities. */
#ifndef SAME_POINTS_H
#define SAME_POINTS_H

#include "studies/extend.h"

#define NO_POINT UINT64_MAX

/* Returns the sweep's point for each of the first n_old points of the result, or NO_POINT. The caller frees the array. */
uint64_t *same_points(struct results_file *old, size_t n_old, const struct wanted_sweep *sweep);

/* Says why a point of the result is not in the sweep. */
void explain_other_point(
	struct results_file *old, size_t point, const struct wanted_sweep *sweep, char cause[MISFIT_BYTES]);

#endif
