/* How far slow nodes may fall behind under the default `quorum` and `staleness`.
 *
 * A node that sends a gradient only every tenth round has too little weight, and the model neglects its data. The grace period
 * is therefore lengthened until the slowest node needs only a few rounds for a gradient.
 *
 * Without a common log, rounds wait for the slowest node. A late gradient would join different rounds at different validators,
 * and their models would drift apart until the training diverges. */
#ifndef FLTRAIN_STRAGGLER_LIMITS_H
#define FLTRAIN_STRAGGLER_LIMITS_H

#include "session_state.h"

/* Sets `stragglers_ns` and `age_max`. The quorum and `compute_ns` must be resolved. */
void straggler_limits_finish(struct fltrain *settings, const struct shape *shape);

#endif
