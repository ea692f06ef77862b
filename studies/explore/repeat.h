/* Tests whether a user's module or program does the same in each run of a schedule. Learning, shrinking and the scenario
 * of a finding all rely on this.
 *
 * Both functions return false if two runs differ. `difference` then has the first differing event and the usual causes, as
 * lines for the user. An interrupted search counts as repeating. */
#ifndef LAB_EXPLORE_REPEAT_H
#define LAB_EXPLORE_REPEAT_H

#include "attempt.h"

#include "studies/explore.h"

/* Runs the schedule twice. */
bool repeat_schedule(const struct frame *frame, struct schedule *schedule, char difference[EXPLORE_DIFFERENCE]);

/* The same for a schedule whose run has ended as `found`, which the two runs must do as well. */
bool repeat_finding(const struct frame *frame, struct schedule *schedule, const struct attempt *found,
	char difference[EXPLORE_DIFFERENCE]);

#endif
