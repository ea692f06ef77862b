/* The order in which an attack takes validators, or the clients of a population. It tells whether one of them attacks without a
 * pass over all. common.c has the code, beside `attack_nodes`, which it mirrors. */
#ifndef ATTACKS_CLIENT_RANKS_H
#define ATTACKS_CLIENT_RANKS_H

#include "attacks/attack.h"

/* By validator or client: it attacks while the attackers are more than its rank. UINT32_MAX: it never attacks. O(n). */
const uint32_t *attack_ranks(const struct attack_common *common, uint64_t seed, uint32_t n, struct arena *arena);
/* The number of attackers among n at this time. */
uint32_t attack_number_at(const struct attack_common *common, uint32_t n, sim_time now);

#endif
