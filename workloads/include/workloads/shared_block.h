/* Read-only memory that runs prepare once and then share, in the cache of workloads/models.h. */
#ifndef WORKLOADS_SHARED_BLOCK_H
#define WORKLOADS_SHARED_BLOCK_H

#include "sim/arena.h"

struct model_cache;

/* Returns what `make` has returned for this key, which must cover all that it depends on. The memory is the cache's, or
 * `arena`'s if the cache is full or NULL. Waits while another thread makes the block. */
const void *shared_block_take(struct model_cache *cache, const uint64_t key[2],
	const void *(*make)(const void *context, struct arena *arena), const void *context, struct arena *arena);

#endif
