/* One step of the optimiser along a gradient. All memory is the caller's. */
#ifndef FLTRAIN_OPTIMISER_H
#define FLTRAIN_OPTIMISER_H

#include "session_state.h"

/* The arrays have n doubles, or n floats for descend_single. A state is the velocity, which the squares follow under Adam. */
struct descent {
	uint32_t n;
	uint32_t round;   /* from 0, for the rate */
	uint32_t n_steps; /* including this one */
	const void *gradient, *old_weights;
	const void *old_state; /* NULL: zeros */
	void *weights, *state; /* the state may be the old one */
};

static inline size_t optimiser_n_arrays(const struct fltrain *settings)
{
	static const size_t in_state[] = {[OPTIMISER_SGD] = 0, [OPTIMISER_MOMENTUM] = 1, [OPTIMISER_ADAM] = 2};
	return in_state[settings->optimiser];
}

void descend(const struct fltrain *settings, const struct descent *step);
void descend_single(const struct fltrain *settings, const struct descent *step);

#endif
