/* Lets the cache of workloads/models.h drop the models of finished replications.
 *
 * Each run gets a loan, which it uses as its cache. All loans share their entries, and an entry stays at least as long as
 * a loan that has taken it. A cache that is lent must not be used directly. */
#ifndef WORKLOADS_CACHE_LOANS_H
#define WORKLOADS_CACHE_LOANS_H

#include <stdint.h>

struct model_cache;

/* Drops the models whose replication is below those of all loans. The blocks of workloads/shared_block.h follow when
 * the cache is full. Replications may come in any order, but only an ascending one avoids repeated training. */
struct model_cache *model_cache_lend(struct model_cache *cache, uint64_t replication);
void model_cache_give_back(struct model_cache *loan);

#endif
