/* Epochs of equal length, measured by each node's own clock, for protocols that assume synchronised clocks.
 *
 * Clocks may differ. A node moves to a later epoch when f + 1 other nodes report that they have reached it, since at
 * least one of them is honest. A slow clock therefore catches up, while f liars or f fast clocks change no other
 * node's epoch. A node's epoch never decreases. Epoch 1 begins at time 0. */
#ifndef PROTOCOLS_EPOCHS_H
#define PROTOCOLS_EPOCHS_H

#include "sim/node.h"

#include <stdckdint.h>

struct epochs {
	sim_time length_ns;
	sim_time ahead_ns; /* offset added to the node's clock */
	uint64_t now;
	uint64_t *heard; /* by validator: the latest epoch in its messages */
};

static inline void epochs_start(struct node *node, struct epochs *epochs, sim_time length_ns)
{
	epochs->length_ns = length_ns;
	epochs->heard = arena_array(node_arena(node), uint64_t, node->n_validators);
}

static inline uint64_t epochs_now(const struct node *node, struct epochs *epochs)
{
	uint64_t epoch = (uint64_t)(sim_time_add(node_now(node), epochs->ahead_ns) / epochs->length_ns) + 1;
	epochs->now = epoch > epochs->now ? epoch : epochs->now;
	return epochs->now;
}

/* The time at which an epoch begins, by the node's clock. SIM_NEVER if it is beyond the clock's range. */
static inline sim_time epochs_begin_ns(const struct epochs *epochs, uint64_t epoch)
{
	sim_time begin;
	if (ckd_mul(&begin, (sim_time)(epoch - 1), epochs->length_ns)) {
		return SIM_NEVER;
	}
	return begin > epochs->ahead_ns ? begin - epochs->ahead_ns : 0;
}

/* Handles the epoch in a message that `from` has signed. O(1) for the current and the next epoch, otherwise O(n^2). */
static inline void epochs_hear(struct node *node, struct epochs *epochs, uint32_t from, uint64_t epoch)
{
	uint64_t now = epochs_now(node, epochs), agreed = 0;
	if (epoch <= now + 1 || epoch > INT32_MAX || epoch <= epochs->heard[from]) {
		return;
	}
	epochs->heard[from] = epoch;
	for (uint32_t i = 0; i < node->n_validators; i++) {
		uint32_t n = 0;
		for (uint32_t k = 0; k < node->n_validators; k++) {
			n += epochs->heard[k] >= epochs->heard[i];
		}
		agreed = n > node->n_faulty && epochs->heard[i] > agreed ? epochs->heard[i] : agreed;
	}
	if (agreed > now + 1) {
		node_log(node, "f + 1 validators are in a later epoch -> enter it");
		epochs->ahead_ns = sim_time_add(epochs->ahead_ns, epochs_begin_ns(epochs, agreed) - node_now(node));
	}
}

#endif
