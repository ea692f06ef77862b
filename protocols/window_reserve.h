/* Keeps a leader with `window: auto` from stalling at the end of its window.
 *
 * A leader that spent its whole window on single transactions would propose nothing until the window moves. It therefore
 * spreads the last instances, its reserve, over the time that one instance may take. Only incomplete batches wait. Unlike
 * the gap of pace.h, this also applies if nothing costs time. Modules do not see this header. */
#ifndef PROTOCOLS_WINDOW_RESERVE_H
#define PROTOCOLS_WINDOW_RESERVE_H

#include "pace.h"

struct window_reserve {
	uint64_t n_instances; /* 0: the leader never waits */
	sim_time instance_ns; /* the time that one instance may take */
};

/* Whether an incomplete batch has to wait, if the window has room for `n_free` instances. It then sets the timer. */
static inline bool window_reserve_waits(
	struct node *node, const struct window_reserve *reserve, const struct pace *pace, uint64_t n_free, unsigned timer)
{
	assert(n_free > 0);
	if (n_free > reserve->n_instances) {
		return false;
	}
	const sim_time now = node_now(node);
	if (now < pace->proposed_at) {
		return false; /* the node's clock was set back */
	}
	const sim_time due = sim_time_add(pace->proposed_at, reserve->instance_ns / (sim_time)reserve->n_instances);
	if (due <= now) {
		return false;
	}
	node_log(node, "window nearly full -> collect requests");
	node_timer_set(node, timer, due);
	return true;
}

#endif
