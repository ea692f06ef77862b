/* Searches for the values with which attackers move a decision on single numbers furthest from the truth. The defence is only
 * called, so the result is an error that attackers reach, and other values may cause more. docs/reference/worst-case-rules.md
 * describes the steps. */
#ifndef WORKLOADS_ITEMS_WORST_SEARCH_H
#define WORKLOADS_ITEMS_WORST_SEARCH_H

#include "sim/random.h"

struct worst_problem {
	/* The decision if the attackers send these finite values; NaN: the item stays undecided. */
	double (*decide)(void *context, const double *values);
	void *context;
	const double *honest, *sent; /* the values of the other senders, and those of the attackers */
	uint32_t n_honest, n_attackers;
	double truth;
	struct random_stream random;
};

/* The largest error found, which is infinite if it has no limit; 0: no value gives a decision. There must be an attacker. */
double worst_search(const struct worst_problem *problem);
/* About so many decisions make a search that finds a limit. More than three attackers add none. */
double worst_search_decisions(uint32_t n_attackers);

#endif
