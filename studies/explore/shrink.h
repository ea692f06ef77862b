/* Makes a schedule smaller as long as it breaks the same invariant. */
#ifndef LAB_EXPLORE_SHRINK_H
#define LAB_EXPLORE_SHRINK_H

#include "attempt.h"

/* The result is minimal: without any single one of its parts or validators, the invariant does not break. The function returns
 * false if it has stopped earlier: after SHRINK_RUNS runs or SHRINK_EVENTS events, or at an interruption. Each of two tries
 * to replace chaos has the same limits. Whole views are removed as far as a limited number of runs finds a way.
 * `attempt` is that of the schedule, before and after. */
#define SHRINK_RUNS 20000
#define SHRINK_EVENTS 10000000
bool shrink(const struct frame *frame, struct schedule *schedule, struct attempt *attempt);

#endif
