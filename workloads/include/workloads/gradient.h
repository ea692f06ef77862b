/* A node's gradient for a round of training, in single precision. The node writes the numbers to a store, and only
 * their digest goes into the log. This is the body of `fltrain`'s command `submit`, and is immutable once submitted. */
#ifndef WORKLOADS_GRADIENT_H
#define WORKLOADS_GRADIENT_H

#include "sim/types.h"

struct gradient {
	uint32_t n;
	uint32_t bytes;  /* compressed, as it is stored and fetched */
	uint32_t reach;  /* validators that can fetch it, counted from its owner; fewer than all if a liar withholds it */
	uint64_t digest; /* of the numbers in the store */
	const float *values;
	bool attacked;              /* for the KPIs; no rule sees it */
	bool is_of_attacker;        /* likewise: an attack of its sender was in force */
	const float *found_finite;  /* equals `values` if these were tested while they were in the cache */
	struct held_gradient *held; /* the owner of its memory */
};

struct command;
struct outside;

/* Is the command a gradient for which a quorum of others points more (`towards`) or less into the direction of the
 * attackers' gradients? With `towards`, the attackers' own come first. */
bool gradient_outranked(const struct outside *outside, const struct command *command, bool towards);

#endif
