/* Estimates how long the rest of a sweep takes.
 *
 * Runs differ in cost by factors of hundreds, for example with the number of validators. The cost of a point without a
 * finished run is therefore the product of a factor for each of its settings. These factors are fitted to the finished
 * points. Costs are processor time, which other programs on the machine do not change. */
#ifndef LAB_TIME_LEFT_H
#define LAB_TIME_LEFT_H

#include "studies/run_all.h"

struct time_left;

/* `file` must outlive it. */
struct time_left *time_left_create(const struct scenario_file *file);
void time_left_destroy(struct time_left *left);
void time_left_add(struct time_left *left, const struct run_summary *run);
/* In seconds; NaN: unknown, since no run has finished, and the scenario has several points. O(points * swept keys). */
double time_left_s(struct time_left *left, const struct run_all_progress *now);

#endif
