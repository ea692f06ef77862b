/* Keeps late gradients from destabilising an optimiser with momentum.
 *
 * A late gradient points along the slope of an earlier model, which drives the model's oscillations instead of damping them.
 * Three late gradients among ten can make a regression diverge, but dropping them loses the slow nodes' data. Their effect is
 * therefore spread over the next rounds, in which the oscillating part cancels:
 *
 * 1. The effect is the round's aggregate minus the aggregate of its fresh gradients alone. It is added to a backlog.
 * 2. The optimiser gets the aggregate of the fresh gradients, plus a fixed fraction of the backlog, which shrinks by as much.
 *
 * In the long run, the optimiser thus gets the sum of all aggregates. This applies to the defaults of `quorum`, `staleness`
 * and `stale_power`, since other values choose a published algorithm. A backlog is recycled with its version's model. */
#ifndef FLTRAIN_LATE_GRADIENTS_H
#define FLTRAIN_LATE_GRADIENTS_H

#include "session_state.h"

/* Returns the gradients in `taken` that are for the latest model, by seat. Returns NULL if all are, or if the settings leave
 * late gradients as they are. `version` is the one that they make. */
const struct gradient *const *late_gradients_omit(const struct fltrain_shared *shared, const struct version *version,
	const struct gradient *const *taken, struct arena *scratch);
/* Sets the backlog of the new version, and returns the gradient for its step. `fresh` is the aggregate of its fresh
 * gradients, or NULL if that is the version's aggregate. */
const double *late_gradients_spread(
	struct fltrain_shared *shared, struct version *version, const double *fresh, struct arena *scratch);

#endif
