/* Federated averaging in single precision without keeping the clients' gradients. Each gradient is added to the round's mean
 * while it is in the cache, and its `values` are NULL. If a round closes with other gradients than all, these are computed again.
 * The bits are those of the rule on kept gradients. The memory is the run's arena's. */
#ifndef FLTRAIN_RUNNING_MEAN_H
#define FLTRAIN_RUNNING_MEAN_H

#include "session_state.h"

struct summed_gradient {
	struct gradient gradient;
	const struct version *version; /* on which it was computed */
	bool is_finite;
};

/* NULL: some part needs the gradients, or rounds are likely to close without all. The run must have no attacks. */
struct running_mean *running_mean_create(const struct fltrain_shared *shared);
/* Computes the gradient of this seat, and sets its digest. */
void running_mean_add(
	const struct fltrain_shared *shared, const struct version *version, uint32_t seat, struct summed_gradient *out);
/* The mean of the gradients in `taken`, by seat. It is valid until the next call of either function. */
const float *running_mean_of(
	const struct fltrain_shared *shared, const struct version *before, const struct gradient *const *taken);

#endif
