/* The worst decisions of a run, with the texts of `synod why`, for the page that plays the run. */
#ifndef ANALYSIS_WORST_DECISIONS_H
#define ANALYSIS_WORST_DECISIONS_H

#include "why_value.h"

#define WORST_DECISIONS_MAX 20

/* The caller sets the first two members. */
struct worst_decisions {
	const struct trace_page *page;
	const struct trace_filter *filter; /* only decisions in its time count */
	struct timed_story {
		struct value_story story;
		sim_time at_ns;
	} worst[WORST_DECISIONS_MAX]; /* the worst first */
	size_t n;
};

/* False for training without attacks. A listener would make it keep all updates in memory, which it can often avoid. */
bool worst_decisions_are_listed(const struct scenario *scenario);
/* The function of a decision_listener. */
void worst_decisions_hear(void *context, const struct told_decision *told);
/* Adds the member "decisions": [[item, time, corrupted, text, without a value], ...]. */
void worst_decisions_print(const struct worst_decisions *decisions, struct json *json);
void worst_decisions_finish(struct worst_decisions *decisions);

#endif
