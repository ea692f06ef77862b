/* The leader repeats appends, probes, notices of commits and rounds of heartbeats that stay unanswered. Raft 5.1, 5.5.
 *
 * Only the leader's own timer starts a repetition, and only an answer to the missing message ends the backoff. A follower
 * can therefore not ask for repetitions: it receives at most 20 of them for each new message.
 *
 * The leader retransmits three kinds of message if they get no reply: AppendEntries messages, announcements of a
 * commit, and the heartbeats that confirm a read. When it gives up, it sends that follower only heartbeats. With
 * `forward: on`, followers retransmit forwarded requests by the same rules.
 *
 * Departs from etcd, which always sends ten heartbeats per election timeout. Here the leader sends heartbeats only
 * while it is idle, by default three per election timeout, so it takes longer to notice that a follower has returned
 * after an outage.
 *
 * Departs from the paper, where the announcement of a commit waits for the next AppendEntries message, and from
 * etcd, where it never waits. If the leader has no more entries to send, it announces a commit immediately, unless
 * requests are arriving in quick succession. Followers therefore execute entries sooner than in the paper. */
#include "raft.h"

static sim_time later(sim_time a, sim_time b)
{
	return a > b ? a : b;
}

static sim_time with_margin(sim_time round_trip_ns)
{
	return sim_time_add(round_trip_ns, later(round_trip_ns / 8, SIM_TIMER_MIN));
}

void raft_wait_start(struct raft_wait *wait, sim_time round_trip_ns)
{
	*wait = (struct raft_wait){.first_ns = with_margin(round_trip_ns)};
}

void raft_wait_add(struct raft_wait *wait, sim_time round_trip_ns)
{
	if (round_trip_ns > wait->longest_ns) {
		wait->longest_ns = round_trip_ns;
		wait->first_ns = later(wait->first_ns, with_margin(round_trip_ns));
	}
	if (++wait->n_samples == RAFT_WAIT_SAMPLES) {
		raft_wait_start(wait, wait->longest_ns);
	}
}

static inline sim_time repeat_at(
	const struct node *node, const struct raft_wait *wait, sim_time since, uint32_t n_repeats)
{
	sim_time period_ns = raft_settings_of(node)->retransmit_ns;
	if (period_ns != PARAM_AUTO_VALUE) {
		return sim_time_add(since, period_ns);
	}
	sim_time wait_ns = wait->first_ns;
	for (uint32_t i = 1; i <= n_repeats; i++) {
		wait_ns = sim_time_add(wait_ns, wait_ns);
		if (i >= RAFT_REPEATS_LEAST && wait_ns > RAFT_WAIT_MAX_NS) {
			return SIM_NEVER;
		}
	}
	return sim_time_add(since, wait_ns);
}

sim_time raft_repeat_at(const struct node *node, const struct raft_wait *wait, sim_time since, uint32_t n_repeats)
{
	return repeat_at(node, wait, since, n_repeats);
}

sim_time raft_departure(const struct node *node)
{
	return sim_time_add(node_now(node), node_ahead_ns(node));
}

static __attribute__((noinline)) void move_timer(struct node *node, sim_time at)
{
	struct raft_retransmit *retransmit = raft_of(node)->retransmit;
	retransmit->timer_at = later(at, node_now(node));
	node_timer_set(node, RAFT_TIMER_RETRANSMIT, retransmit->timer_at);
}

static inline void wake_at(struct node *node, sim_time at)
{
	if (at != SIM_NEVER &&
		(raft_of(node)->retransmit->timer_at > at || !node_timer_runs(node, RAFT_TIMER_RETRANSMIT))) {
		move_timer(node, at);
	}
}

void raft_wake_at(struct node *node, sim_time at)
{
	wake_at(node, at);
}

static inline bool is_overdue(struct node *node, sim_time at, sim_time ahead_ns, sim_time now)
{
	if (at == SIM_NEVER) {
		return false;
	}
	at = sim_time_add(at, ahead_ns);
	if (at > now) {
		wake_at(node, at);
		return false;
	}
	return true;
}

bool raft_is_overdue(struct node *node, sim_time at, sim_time ahead_ns)
{
	return is_overdue(node, at, ahead_ns, node_now(node));
}

static inline struct raft_link *link_to(const struct node *node, uint32_t to)
{
	assert(to < node->n_validators);
	assert(raft_of(node)->retransmit->links != NULL);
	return &raft_of(node)->retransmit->links[to];
}

/* The time at which the leader repeats its oldest unanswered AppendEntries to a server. */
static inline __attribute__((always_inline)) sim_time append_due(const struct node *node, uint32_t to)
{
	const struct raft *raft = raft_of(node);
	const struct raft_peer *peer = &raft->peers[to];
	const struct raft_link *link = link_to(node, to);
	if (to == node->id || !peer->member || (!peer->in_step && !peer->probing)) {
		return SIM_NEVER;
	}
	sim_time since = SIM_NEVER;
	if (!peer->in_step || peer->match < link->resent_to) {
		since = link->resent_at;
	} else if (peer->match < raft->last) {
		assert(peer->match + 1 < raft->retransmit->sent_capacity);
		since = raft->retransmit->sent_at[peer->match + 1];
	} else if (link->told != 0 && link->told_last == raft->last) { /* a later entry would have carried the notice */
		since = later(link->told_at, link->resent_at);
	}
	return since == SIM_NEVER ? SIM_NEVER : repeat_at(node, &link->wait, since, link->n_repeats);
}

/* The time at which the leader asks a server again to confirm its leadership. A majority's answers are enough. */
static inline sim_time confirm_due(const struct node *node, uint32_t to)
{
	const struct raft *raft = raft_of(node);
	const struct raft_link *link = link_to(node, to);
	if (raft->round_confirmed == raft->round || to == node->id || raft->peers[to].confirmed_round >= raft->round ||
		!raft_is_voter(raft->config, to)) {
		return SIM_NEVER;
	}
	return raft_repeat_at(node, &link->wait, later(raft->round_at, link->confirm_at), link->n_confirm_repeats);
}

void raft_retransmit_lead(struct node *node)
{
	struct raft_retransmit *retransmit = raft_of(node)->retransmit;
	if (retransmit->links == NULL) {
		retransmit->links = arena_array(node_arena(node), struct raft_link, node->n_validators);
	}
	for (uint32_t i = 0; i < node->n_validators; i++) {
		retransmit->links[i] = (struct raft_link){0};
		raft_wait_start(&retransmit->links[i].wait, raft_settings_of(node)->answer_ns);
	}
}

void raft_entry_sent(struct node *node)
{
	const struct raft *raft = raft_of(node);
	struct raft_retransmit *retransmit = raft->retransmit;
	retransmit->sent_at = arena_grow(node_arena(node), retransmit->sent_at, sizeof(*retransmit->sent_at),
		retransmit->sent_capacity, raft->last + 1, &retransmit->sent_capacity);
	retransmit->sent_at[raft->last] = raft_departure(node);
	for (uint32_t i = 0; i < node->n_validators; i++) {
		if (raft->peers[i].match + 1 == raft->last) { /* the timer already runs for the other servers */
			wake_at(node, append_due(node, i));
		}
	}
}

void raft_lagging_sent(struct node *node, uint32_t to)
{
	struct raft_link *link = link_to(node, to);
	link->probed_at = link->resent_at = raft_departure(node);
	link->resent_to = raft_of(node)->last;
	wake_at(node, append_due(node, to));
}

void raft_commit_sent(struct node *node, uint32_t to)
{
	struct raft_link *link = link_to(node, to);
	link->told = raft_of(node)->commit;
	link->told_last = raft_of(node)->last;
	link->told_at = raft_departure(node);
	wake_at(node, append_due(node, to));
}

void raft_round_sent(struct node *node)
{
	for (uint32_t i = 0; i < node->n_validators; i++) {
		wake_at(node, confirm_due(node, i));
	}
}

void raft_probe_answered(struct node *node, const struct message *answer)
{
	struct raft_link *link = link_to(node, answer->from);
	link->n_repeats = 0;
	if ((answer->flags & RAFT_FLAG_UNTIMED) == 0) {
		raft_wait_add(&link->wait, node_now(node) - link->probed_at);
	}
}

void raft_append_answered(struct node *node, const struct message *answer, uint64_t match_before)
{
	const struct raft *raft = raft_of(node);
	const struct raft_peer *peer = &raft->peers[answer->from];
	struct raft_link *link = link_to(node, answer->from);
	bool has_advanced = peer->match > match_before;
	if (answer->class != CLASS_AGREEMENT) {
		if (link->told != 0 && answer->extra >= link->told) {
			if (answer->class == CLASS_HEARTBEAT && link->told_last == raft->last) { /* the first copy of the notice */
				raft_wait_add(&link->wait, node_now(node) - link->told_at);
			}
			link->told = 0;
			has_advanced = true;
		}
	} else if (has_advanced && (answer->flags & RAFT_FLAG_UNTIMED) == 0 && answer->instance >= raft->own_first &&
		answer->instance <= raft->last && answer->instance < raft->retransmit->sent_capacity) {
		/* An answer that arrives after a repetition counts as well, and shows that the wait was too short. */
		raft_wait_add(&link->wait, node_now(node) - raft->retransmit->sent_at[answer->instance]);
	}
	if (has_advanced && peer->in_step && peer->match >= link->resent_to) {
		link->n_repeats = 0;
	}
	wake_at(node, append_due(node, answer->from));
}

void raft_round_answered(struct node *node, const struct message *answer)
{
	struct raft_link *link = link_to(node, answer->from);
	if (answer->instance <= raft_of(node)->peers[answer->from].confirmed_round) {
		return;
	}
	link->n_confirm_repeats = 0;
	if (answer->extra <= (uint64_t)node_now(node)) {
		raft_wait_add(&link->wait, node_now(node) - (sim_time)answer->extra);
	}
}

/* The last entry of a repetition that begins after `prev`. The leader knows only the first entry that the server lacks. It
 * adds the following ones, which repairs further losses at once, as far as it can spare their time: repetitions to all
 * servers may fill half of the wait that its current work leaves free. */
static uint64_t last_to_repeat(const struct node *node, const struct raft_link *link, uint64_t prev)
{
	const struct raft *raft = raft_of(node);
	double spare_ns = (double)(link->wait.first_ns - node_ahead_ns(node)) / (2.0 * (node->n_validators - 1));
	double receive_ns_per_byte = (double)node_costs(node).receive_mb_ns / 1e6;
	uint64_t last = prev;
	for (uint64_t bytes = 0; last < raft->last; last++) {
		bytes += RAFT_ENTRY_BYTES + raft_entry_at(raft, last + 1)->batch->size_bytes;
		double cost_ns = (double)node_wire_ns(node, bytes) + receive_ns_per_byte * (double)bytes;
		if (last > prev && (bytes > RAFT_RESEND_BYTES_MAX || cost_ns > spare_ns)) {
			break;
		}
	}
	return last;
}

static void repeat_append(struct node *node, uint32_t to)
{
	const struct raft *raft = raft_of(node);
	const struct raft_peer *peer = &raft->peers[to];
	struct raft_link *link = link_to(node, to);
	link->n_repeats++;
	if (!peer->in_step) {
		node_log(node, "probe without an answer -> repeat it");
		raft_probe(node, to);
	} else if (peer->match < raft->base) {
		/* A server that lacks this entry refuses, and then receives the snapshot. */
		node_log(node, "unacknowledged entry is discarded -> ask for the server's log");
		raft_append_again(node, to, raft->base, raft->base);
		link->resent_to = raft->base;
	} else {
		uint64_t last = last_to_repeat(node, link, peer->match);
		if (last < raft->last && raft->last - peer->match > (uint64_t)raft_settings_of(node)->n_in_flight + 1) {
			/* A server so far behind may lack many entries, and repetitions would bring only a few at a time. */
			node_log(node, "server lags by more than the window -> probe it");
			raft_probe_from_match(node, to);
			return;
		}
		node_log(node,
			last > peer->match ? "entries without an answer -> repeat them" : "commit without an answer -> repeat it");
		raft_append_again(node, to, peer->match, last);
		link->resent_to = last;
	}
	link->resent_at = raft_departure(node);
	wake_at(node, append_due(node, to));
}

static void repeat_confirm(struct node *node, uint32_t to)
{
	struct raft_link *link = link_to(node, to);
	node_log(node, "leadership is not confirmed -> ask again");
	node_send(node, to, raft_confirm_message(node));
	link->n_confirm_repeats++;
	link->confirm_at = raft_departure(node);
	wake_at(node, confirm_due(node, to));
}

void raft_repeat_overdue(struct node *node)
{
	assert(raft_of(node)->role == RAFT_LEADER);
	const sim_time ahead_ns = node_ahead_ns(node), now = node_now(node);
	for (uint32_t i = 0; i < node->n_validators; i++) {
		if (is_overdue(node, append_due(node, i), ahead_ns, now)) {
			repeat_append(node, i);
		}
		if (is_overdue(node, confirm_due(node, i), ahead_ns, now)) {
			repeat_confirm(node, i);
		}
	}
}
