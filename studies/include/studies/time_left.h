/* Estimates how long the rest of a sweep takes.
 *
 * Runs differ in cost by factors of millions, for example with the number of validators. A point is measured if it has a
 * finished run, or a running one that has made enough progress. The cost of another point is the product of a factor for
 * each of its settings, and these factors are fitted to the measured points. While the fit may overlook most of the work,
 * the result is only a lower bound. The estimate reads no clock. */
#ifndef LAB_TIME_LEFT_H
#define LAB_TIME_LEFT_H

#include "studies/run_all.h"

struct time_left;

struct time_estimate {
	double left_s; /* NaN: the runs tell nothing of their times */
	bool is_lower_bound;
	uint64_t costliest; /* the point with the longest runs so far */
};

/* `file` must outlive it. */
struct time_left *time_left_create(const struct scenario_file *file);
void time_left_destroy(struct time_left *left);
void time_left_add(struct time_left *left, const struct run_summary *run);
/* O(points * swept keys * swept keys). */
struct time_estimate time_left_estimate(struct time_left *left, const struct run_all_progress *now);

#endif
