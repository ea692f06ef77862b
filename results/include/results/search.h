/* Decides whether a run of a search counts. The search and the analysis of its result both use this rule. */
#ifndef RESULTS_SEARCH_H
#define RESULTS_SEARCH_H

#include "base/condition.h"
#include "results/outcome.h"

#define SEARCH_GROWTH_KPI "queue_growth"
#define SEARCH_GROWTH_MAX .01

enum search_outcome {
	SEARCH_HOLDS,
	SEARCH_MISSES,      /* the condition is false, or its KPI has no value */
	SEARCH_QUEUE_GROWS, /* although the condition is true */
	SEARCH_INCOMPLETE,  /* the run's verdict is not `completed` */
	SEARCH_UNFINISHED,  /* the condition is true only of the work that the run has finished */
	SEARCH_OUTCOMES,
};

/* Must the queue be stable? This holds for loads and for upper limits on a latency. A search for the longest tolerable fault,
 * for example, expects queues. */
static inline bool search_watches_queue(const char *key, const struct condition *condition, unsigned traits)
{
	bool bounded_above = condition->sign[0] == '<' && (traits & KPI_OF_SPEED) != 0 && (traits & KPI_OF_SYSTEM) != 0;
	return strncmp(key, "workload.arrivals", 17) == 0 || bounded_above;
}

/* What the search knows of a run. */
struct search_run {
	enum verdict verdict;
	double value;  /* of the condition's KPI */
	double growth; /* of SEARCH_GROWTH_KPI; NaN in a closed loop */
	bool has_gap;  /* outcome_has_sure_gap */
	bool sheds;    /* sheds_load */
};

/* `more_is_better` and `meaning` are those of the condition's KPI. */
static inline enum search_outcome search_outcome_of(const char *key, const struct condition *condition,
	bool more_is_better, const struct kpi_meaning *meaning, const struct search_run *run)
{
	const char sign = condition->sign[0];
	enum verdict wanted = sign == '\0' ? verdict_named(condition->name) : VERDICT_COMPLETED;
	if (run->verdict != wanted) {
		return wanted == VERDICT_COMPLETED ? SEARCH_INCOMPLETE : SEARCH_MISSES;
	}
	if (sign != '\0' && !condition_holds(condition, run->value)) {
		return SEARCH_MISSES;
	}
	const bool needs_service = wanted == VERDICT_COMPLETED && search_watches_queue(key, condition, meaning->traits);
	if (needs_service && run->growth > SEARCH_GROWTH_MAX) {
		return SEARCH_QUEUE_GROWS;
	}
	if (needs_service && run->sheds) {
		return SEARCH_UNFINISHED;
	}
	return run->has_gap && kpi_is_praised(meaning, more_is_better, sign == '<') ? SEARCH_UNFINISHED : SEARCH_HOLDS;
}

#endif
