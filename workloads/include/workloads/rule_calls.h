/* Applications record the calls of the scenario's rules, so that a rule that is never called gets a note
 * (lab/idle_parts.c). `outside` may be NULL. */
#ifndef WORKLOADS_RULE_CALLS_H
#define WORKLOADS_RULE_CALLS_H

#include "workloads/outside.h"

static inline void note_scorer_call(const struct outside *outside)
{
	if (outside != NULL && outside->calls != NULL) {
		outside->calls->scorer = true;
	}
}

static inline void note_reward_call(const struct outside *outside)
{
	if (outside != NULL && outside->calls != NULL) {
		outside->calls->rewards = true;
	}
}

/* Call it before monitor_see. A monitor is not called while its series is still learning. */
void note_monitor_call(const struct outside *outside, const struct plugin_value *monitor, const double *series);

#endif
