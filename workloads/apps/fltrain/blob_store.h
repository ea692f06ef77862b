/* The blob store: a group of nodes beside the validators that stores data too large for the log.
 *
 * Each blob has copies on `copies` consecutive nodes. The digest decides the first of them. A blob can be downloaded as
 * soon as one node has it, and an unavailable node receives its copy after its return. A store node transfers one blob
 * after another through its network card. It is unavailable in windows of 10 s, each with probability 1 - availability.
 *
 * A plain server is a store of one node that is always available.
 *
 * This code computes only times. The content of a blob is in its struct gradient. */
#ifndef FLTRAIN_STORE_H
#define FLTRAIN_STORE_H

#include "session_state.h"

#define STORE_PERIOD_NS (10 * SIM_SECOND) /* in which a store node is available or not */

struct store {
	const struct fltrain *settings;
	uint64_t seed;
	sim_time *free_at;    /* by store node: when its network card is free */
	int64_t bytes_stored; /* copies included */
	int64_t bytes_fetched;
};

void store_open(struct store *store, const struct fltrain *settings, uint64_t seed, struct arena *arena);
/* The time at which the first store node has a blob that is uploaded now. */
sim_time store_put(struct store *store, sim_time now, uint64_t digest, uint32_t bytes);
/* The time at which a download that begins now is complete, from the first available node with a copy. */
sim_time store_get(struct store *store, sim_time now, uint64_t digest, uint32_t bytes);

#endif
