/* How the gateways end a round's waits: `patience`, and the wait for validators that are down.
 *
 * Each gateway measures `patience` from the moment at which its own validator began to wait. Most rounds end long before their
 * `patience`, so a gateway counts the first epochs of a wait by itself, and ticks only for the last few. It does not count
 * the epochs in which faults keep the log from ordering anything, since the replicated clock would stand still too.
 *
 * Without a common log, the validators are in different rounds, so one of them cannot rely on the others' ticks. Its
 * gateway asks to end the wait instead.
 *
 * With `quorum: auto`, a gateway also asks to end a wait if a majority has answered, and all awaited others are down. As for items
 * (workloads/items/awaited_reports.c), the simulator knows who is down.
 *
 * To save messages, the validators tick only during the last three epochs of a wait.
 *
 * The start of the training waits for `patience` once if more than f validators are down from the beginning.
 *
 * With `quorum: auto`, the training starts when every running node has registered, or else after `patience` epochs.
 *
 * An epoch (a tick of the validators' shared clock) lasts at least as long as one consensus decision.
 *
 * The remaining validators must also supply enough gradients and stake for the round to be aggregated. With a
 * committee, ending the wait early requires a full quorum of gradients and the attestations of all members. */
#include "node_jobs.h"

static void request_end(struct outside *outside, struct fl_nodes *training, uint32_t node, enum round_wait wait)
{
	const uint32_t round = session_of(outside, node)->version->number;
	nodes_submit(outside, training, node,
		(struct command){.kind = FL_CLOSE, .subject = round, .argument = {.integer = {wait, 0}}});
}

void timeouts_see_state(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	const struct session *session = session_of(outside, node);
	struct fl_node *own = &training->nodes[node];
	const uint64_t round = session->version->number, wait = 1 + 2 * round + session->settling;
	if (round >= training->n_rounds || !outside_alive(outside, node) ||
		!round_lacks_only_the_down(training->shared, session, outside)) {
		own->excused_in = 0;
	} else if (own->excused_in != wait) {
		own->excused_in = wait;
		request_end(outside, training, node, session->settling ? WAIT_DOWN_ATTESTERS : WAIT_DOWN_TRAINERS);
	}
}

/* Counts an epoch of the validator's wait, and returns their number. */
static uint64_t count_epoch(const struct session *session, struct fl_wait *wait)
{
	const uint32_t round = session->version->number;
	if (wait->round != round || wait->settling != session->settling || wait->since != session->since) {
		*wait = (struct fl_wait){.round = round, .settling = session->settling, .since = session->since};
	}
	return ++wait->n_epochs;
}

/* An epoch of a round has passed at a live validator. Returns true if its gateway must tick. */
static bool pass_epoch(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	const struct fltrain_shared *shared = training->shared;
	const struct session *session = session_of(outside, node);
	const uint64_t patience = (uint64_t)shared->settings->patience;
	const uint64_t n_waited = count_epoch(session, &training->nodes[node].wait);
	const uint64_t n_silent = outside->replicas_differ ? patience : patience - session_ticked_epochs(shared);
	if (n_waited <= n_silent && training->n_settled < training->n_rounds && session_awaits_time(shared, session)) {
		outside_awaits(outside, outside_now(outside)); /* the wait is no stall */
	}
	if (!outside->replicas_differ) {
		return n_waited > n_silent;
	}
	if (n_waited >= patience && session_awaits_time(shared, session)) {
		request_end(outside, training, node, session_wait(session));
	}
	return false;
}

void timeouts_see_epoch(struct outside *outside, struct fl_nodes *training)
{
	const bool is_blocked = !outside->replicas_differ && outside->ops->lacks_quorum(outside);
	const bool all_tick = outside->replicas_differ && requests_await_start(outside, training, 0);
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		const enum phase phase = session_of(outside, i)->phase;
		bool ticks = all_tick || phase == PHASE_PREPARING;
		if (phase != PHASE_TRAINING) {
			training->nodes[i].wait.n_epochs = 0;
		} else if (outside_alive(outside, i) && !is_blocked) {
			timeouts_see_state(outside, training, i); /* a validator may have crashed since the latest command */
			ticks |= pass_epoch(outside, training, i);
		}
		training->gateways.asked[i].rests = !ticks;
	}
	epochs_happen(outside, &training->gateways);
}
