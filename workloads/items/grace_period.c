/* The grace period of `quorum: auto`, outside the replicas.
 *
 * It begins when the first replica has executed a quorum of an item's reports. If the item is still open at its end, the
 * gateways ask to close it, as they do at the deadline. A gateway whose validator lags asks as soon as that validator has
 * the quorum. These requests do not replace those at the deadline, since a reverted block can put them before the quorum,
 * where replicas refuse them. */
#include "agents.h"

#include "workloads/outside.h"

static void request_closing(struct outside *outside, uint32_t item, uint32_t gateway)
{
	const bool is_obsolete = !outside->replicas_differ && outside_is_settled(outside, item);
	if (is_obsolete || gateway >= outside->n_voters || !outside_alive(outside, gateway) ||
		!application_has_quorum(known_state(outside, gateway), item)) {
		return;
	}
	const struct command command = {
		COMMAND_BY(gateway, ITEMS_CLOSE, item, CLOSE_REQUEST_BYTES), .argument = {.integer = {CLOSE_AFTER_GRACE}}};
	outside_submit(outside, item, &command);
}

void grace_see_quorum(struct outside *outside, struct items_outside *items, uint32_t item, uint32_t validator)
{
	struct item_state *state = item_state(items, item);
	if (state->grace == GRACE_AHEAD) {
		state->grace = GRACE_RUNNING;
		outside_after(outside, &items_timers[ITEMS_TIMER_GRACE], quorum_grace_ns(outside->longest_delay_ns), item);
	} else if (state->grace == GRACE_OVER && !(outside_may_revoke(outside) && outside_is_settled(outside, item))) {
		/* The second condition keeps a validator that replays old commands from asking each time. */
		request_closing(outside, item, validator);
	}
}

void grace_ends(struct outside *outside, struct items_outside *items, uint32_t item)
{
	item_state(items, item)->grace = GRACE_OVER;
	if (!outside->replicas_differ && outside_is_settled(outside, item)) {
		return;
	}
	for (uint32_t i = 0; i < outside->n_voters; i++) {
		request_closing(outside, item, i);
	}
}

void grace_restarted(struct outside *outside, const struct items_outside *items, uint32_t gateway)
{
	for (uint32_t item = items->first_open; item < items->n_items; item++) {
		if (item_state(items, item)->grace == GRACE_OVER) {
			request_closing(outside, item, gateway);
		}
	}
}
