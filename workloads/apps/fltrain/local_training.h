/* The computation of a node in a round: a gradient on its own rows, with momentum and compression. */
#ifndef FLTRAIN_WORKER_H
#define FLTRAIN_WORKER_H

#include "session_state.h"

/* The state of a node between rounds. It is kept both as before and as after the current round, so that the gradient
 * can be computed again on another model. Without a total order, validators may have different models. */
struct worker {
	void *momentum[2], *left_out[2]; /* in the precision of the training, before and after the round; NULL: not used */
	uint32_t round;                  /* the current round, plus 1 */
};

void worker_begin(struct worker *worker, const struct fltrain_shared *shared, struct arena *arena);
/* Computes the gradient of a node in single precision, for this version and its own rows. `attack` NULL: it computes
 * honestly. `row` is scratch memory for as many numbers. */
void worker_compute(struct worker *worker, const struct fltrain_shared *shared, uint32_t node, uint64_t seed,
	const struct version *version, const struct samples *shard, const struct local_attack *attack, double *row,
	float *out);
/* worker_compute calls this for a training with floats. `row` is `out` then. */
void worker_compute_single(struct worker *worker, const struct fltrain_shared *shared, uint32_t node, uint64_t seed,
	const struct version *version, const struct samples *shard, const struct local_attack *attack, float *row,
	float *out);
/* The update of a node that takes all of these rows in each step, without momentum and compression. */
void update_on_all_rows(
	const struct fltrain_shared *shared, const struct version *version, const struct samples *rows, double *out);
/* Size of a compressed gradient, on the wire and in the store. */
uint32_t worker_bytes(const struct fltrain_shared *shared);

#endif
