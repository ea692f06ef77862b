/* `forward: on`: each server answers its own clients, as in etcd. Thesis 6.2 ("proxy the request") and 6.4.
 *
 * A follower passes a write on to the leader, and answers it when it has applied the entry itself. For reads, a server asks
 * the leader for a read index, and answers from its own state when it has applied that entry. It has one such request open
 * at a time, which serves all reads that arrived before it was sent (etcd's linearizableReadLoop).
 *
 * A follower forwards a write again if it does not appear in the log in time (retransmit.h), and the leader ignores a second
 * copy. A write is lost if its leader fails, until the client repeats it. The memory comes from the run's arena. */
#include "raft.h"

#define INDEX_UNKNOWN UINT64_MAX

struct forwarded {
	transaction_id transaction;
	uint32_t n_repeats;
	sim_time sent_at;
};

/* The writes that the current leader has been sent. A copy does not show in the log, so that only a write that was never
 * repeated measures a round trip, and the backoff lasts until one has done so (Karn's rule, RFC 6298). */
struct forwarded_writes {
	struct forwarded *queue; /* from `first` to `end` - 1, by sent_at */
	size_t first, end, capacity;
	struct growing_bits unlogged;
	struct raft_wait wait;
	transaction_id timed; /* the write that measures the next round trip; TRANSACTION_NONE: the next new one does */
	sim_time timed_at, repeated_at;
	uint32_t n_repeats;
};

struct raft_forwarding {
	struct growing_bits owed;    /* writes whose clients wait at this server */
	struct request_queue writes; /* these wait until a leader is known */
	struct request_queue reads;
	uint32_t n_asked; /* the open request serves the first so many reads; 0: none is open */
	/* The number of the latest request. It survives a crash, since an answer from before it would make reads stale. etcd
	 * derives it from the clock. */
	uint32_t request;
	uint64_t read_index; /* the answer to it, or INDEX_UNKNOWN */
	uint64_t told;       /* at the leader: the latest commit index that it has announced */
	/* Used only with raft->retransmit. */
	struct forwarded_writes sent;
	struct raft_wait read_wait;
	uint32_t n_read_repeats;
};

/* Forgets what was sent to the previous leader, and how long its answers took. */
static void restart_waits(struct node *node)
{
	const struct raft_settings *settings = raft_settings_of(node);
	struct raft_forwarding *forwarding = raft_of(node)->forwarding;
	struct forwarded_writes *sent = &forwarding->sent;
	sent->first = sent->end = 0;
	growing_bits_clear(&sent->unlogged);
	sent->timed = TRANSACTION_NONE;
	sent->n_repeats = forwarding->n_read_repeats = 0;
	raft_wait_start(&sent->wait, sim_time_add(settings->round_trip_ns, settings->batch_delay_ns));
	raft_wait_start(&forwarding->read_wait, sim_time_add(settings->round_trip_ns, settings->answer_ns));
}

void raft_forwarding_start(struct node *node)
{
	struct raft *raft = raft_of(node);
	if (raft->forwarding == NULL) {
		raft->forwarding = arena_new(node_arena(node), struct raft_forwarding);
	}
	struct raft_forwarding *forwarding = raft->forwarding;
	growing_bits_clear(&forwarding->owed);
	forwarding->writes.n = forwarding->reads.n = forwarding->n_asked = 0;
	forwarding->told = 0;
	restart_waits(node);
}

static void send_to_leader(struct node *node, transaction_id transaction)
{
	struct message *request = node_message(
		node, MESSAGE_REQUEST, CLASS_CLIENT, node_transaction_bytes(node, transaction));
	request->instance = transaction;
	node_send(node, raft_of(node)->leader, request);
}

/* The write has just been sent, after n_repeats earlier copies. */
static void await_entry(struct node *node, transaction_id transaction, uint32_t n_repeats)
{
	struct forwarded_writes *sent = &raft_of(node)->forwarding->sent;
	if (sent->end == sent->capacity && 2 * sent->first > sent->end) {
		memmove(sent->queue, sent->queue + sent->first, (sent->end - sent->first) * sizeof(*sent->queue));
		sent->end -= sent->first;
		sent->first = 0;
	}
	sent->queue = arena_grow(
		node_arena(node), sent->queue, sizeof(*sent->queue), sent->end, sent->end + 1, &sent->capacity);
	sim_time sent_at = raft_departure(node);
	sent->queue[sent->end++] = (struct forwarded){transaction, n_repeats, sent_at};
	if (sent->timed == TRANSACTION_NONE && n_repeats == 0) {
		sent->timed = transaction;
		sent->timed_at = sent_at;
	}
	raft_wake_at(node, raft_repeat_at(node, &sent->wait, sent_at, 0));
}

/* Sends the write to the leader, which may be this server. */
static void pass_on(struct node *node, transaction_id transaction)
{
	struct raft *raft = raft_of(node);
	send_to_leader(node, transaction);
	if (raft->retransmit != NULL && raft->leader != node->id &&
		growing_bits_add(&raft->forwarding->sent.unlogged, node_arena(node), transaction)) {
		await_entry(node, transaction, 0);
	}
}

void raft_forwarded_logged(struct node *node, const struct batch *batch)
{
	struct forwarded_writes *sent = &raft_of(node)->forwarding->sent;
	for (uint32_t i = 0; i < batch->n; i++) {
		growing_bits_remove(&sent->unlogged, node_arena(node), batch->transactions[i]);
		if (batch->transactions[i] == sent->timed) {
			raft_wait_add(&sent->wait, node_now(node) - sent->timed_at);
			sent->timed = TRANSACTION_NONE;
			sent->n_repeats = 0;
		}
	}
}

/* The position in the queue of the latest write that the log has and that was sent only once, or `first`. The leader
 * appends writes in the order of their arrival, so that earlier ones are missing rather than waiting. */
static size_t latest_logged(const struct forwarded_writes *sent)
{
	for (size_t i = sent->end; i > sent->first; i--) {
		const struct forwarded *write = &sent->queue[i - 1];
		if (write->n_repeats == 0 && !growing_bits_test(&sent->unlogged, write->transaction)) {
			return i - 1;
		}
	}
	return sent->first;
}

void raft_forward_overdue(struct node *node)
{
	const struct raft *raft = raft_of(node);
	struct forwarded_writes *sent = &raft->forwarding->sent;
	if (raft->leader == NODE_NONE) {
		return;
	}
	sim_time ahead_ns = node_ahead_ns(node);
	for (size_t n_overtaken = latest_logged(sent) - sent->first; sent->first < sent->end;) {
		struct forwarded write = sent->queue[sent->first];
		bool is_overtaken = n_overtaken > 0;
		bool repeats = growing_bits_test(&sent->unlogged, write.transaction) &&
			!node_executed(node, write.transaction) &&
			raft_repeat_at(node, &sent->wait, write.sent_at, write.n_repeats) != SIM_NEVER;
		/* If no later write is in the log, the leader may be slow or down. It then receives one write after each wait. */
		sim_time since = is_overtaken || write.sent_at > sent->repeated_at ? write.sent_at : sent->repeated_at;
		sim_time due = raft_repeat_at(node, &sent->wait, since, is_overtaken ? 0 : sent->n_repeats);
		if (repeats && !raft_is_overdue(node, due, ahead_ns)) {
			return;
		}
		sent->first++;
		n_overtaken -= is_overtaken ? 1 : 0;
		if (write.transaction == sent->timed) {
			sent->timed = TRANSACTION_NONE;
		}
		if (!repeats) {
			growing_bits_remove(&sent->unlogged, node_arena(node), write.transaction);
			continue;
		}
		node_log(node, "forwarded request is not in the log -> forward it again");
		send_to_leader(node, write.transaction);
		await_entry(node, write.transaction, write.n_repeats + 1);
		if (!is_overtaken) {
			sent->n_repeats++;
			sent->repeated_at = node_now(node);
		}
	}
}

void raft_forward_request(struct node *node, const struct message *message)
{
	struct raft *raft = raft_of(node);
	transaction_id transaction = (transaction_id)message->instance;
	bool is_own = message->from >= node->n_validators;
	if (node_executed(node, transaction)) {
		if (is_own) {
			node_log(node, "request already executed -> resend reply");
			node_reply(node, transaction, raft->term);
		}
		return;
	}
	if (is_own) {
		growing_bits_add(&raft->forwarding->owed, node_arena(node), transaction);
	}
	if (raft->role == RAFT_LEADER) {
		raft_on_request(node, message);
	} else if (raft->leader == NODE_NONE) {
		node_log(node, "request while no leader is known -> hold it");
		request_queue_push(&raft->forwarding->writes, node_arena(node), transaction);
	} else {
		node_log(node, "request at a follower -> forward it to the leader");
		pass_on(node, transaction);
	}
}

void raft_answer_own_clients(struct node *node, const struct batch *batch)
{
	struct raft *raft = raft_of(node);
	for (uint32_t i = 0; i < batch->n; i++) {
		if (growing_bits_remove(&raft->forwarding->owed, node_arena(node), batch->transactions[i])) {
			node_reply(node, batch->transactions[i], raft->term);
		}
	}
}

static void ask_read_index(struct node *node)
{
	const struct raft *raft = raft_of(node);
	const struct raft_settings *settings = raft_settings_of(node);
	assert(raft->forwarding->n_asked > 0);
	if (raft->leader == NODE_NONE) {
		return; /* until raft_leader_known */
	}
	struct message *request = node_message(node, RAFT_READ_INDEX, CLASS_CLIENT, RAFT_HEADER_BYTES);
	request->instance = raft->forwarding->request;
	request->digest = raft->retransmit != NULL ? (uint64_t)node_now(node) : 0;
	node_send(node, raft->leader, request);
	/* The answer takes two round trips. It or the request may be lost. */
	sim_time wait_ns = sim_time_add(settings->round_trip_ns, settings->round_trip_ns);
	sim_time at = sim_time_add(node_now(node), sim_time_add(wait_ns, settings->heartbeat_ns));
	if (raft->retransmit != NULL) {
		sim_time repeat_at = raft_repeat_at(
			node, &raft->forwarding->read_wait, raft_departure(node), raft->forwarding->n_read_repeats);
		at = repeat_at < at ? repeat_at : at;
	}
	node_timer_set(node, RAFT_TIMER_READ_INDEX, at);
}

void raft_read_index_timeout(struct node *node)
{
	node_log(node, "no read index -> ask again");
	raft_of(node)->forwarding->n_read_repeats++;
	ask_read_index(node);
}

/* Answers the reads of the open request if their entry is applied, and opens a request for the later ones. */
static void continue_reads(struct node *node)
{
	struct raft *raft = raft_of(node);
	struct raft_forwarding *forwarding = raft->forwarding;
	for (; forwarding->n_asked > 0 && forwarding->read_index <= raft->applied; forwarding->n_asked--) {
		node_log(node, "read index applied -> answer");
		node_read(node, request_queue_pop(&forwarding->reads), raft->term);
	}
	if (forwarding->n_asked == 0 && forwarding->reads.n > 0) {
		node_log(node, "reads wait -> ask the leader for a read index");
		forwarding->n_asked = forwarding->reads.n;
		forwarding->request++;
		forwarding->read_index = INDEX_UNKNOWN;
		forwarding->n_read_repeats = 0;
		ask_read_index(node);
	}
}

void raft_forward_read(struct node *node, const struct message *message)
{
	request_queue_push(&raft_of(node)->forwarding->reads, node_arena(node), (transaction_id)message->instance);
	continue_reads(node);
}

void raft_on_read_index_answer(struct node *node, const struct message *message)
{
	struct raft_forwarding *forwarding = raft_of(node)->forwarding;
	if (forwarding->n_asked > 0 && message->instance == forwarding->request &&
		forwarding->read_index == INDEX_UNKNOWN) {
		if (raft_of(node)->retransmit != NULL && message->digest <= (uint64_t)node_now(node)) {
			raft_wait_add(&forwarding->read_wait, node_now(node) - (sim_time)message->digest);
		}
		node_timer_cancel(node, RAFT_TIMER_READ_INDEX);
		forwarding->read_index = message->extra < INDEX_UNKNOWN ? message->extra : INDEX_UNKNOWN - 1;
		continue_reads(node);
	}
}

void raft_forwarding_applied(struct node *node)
{
	struct raft *raft = raft_of(node);
	if (raft->role == RAFT_LEADER && raft->commit > raft->forwarding->told) {
		raft->forwarding->told = raft->commit;
		raft_announce_commit(node);
	}
	continue_reads(node);
}

void raft_leader_known(struct node *node)
{
	struct raft_forwarding *forwarding = raft_of(node)->forwarding;
	if (forwarding == NULL) {
		return;
	}
	restart_waits(node);
	while (forwarding->writes.n > 0) {
		transaction_id transaction = request_queue_pop(&forwarding->writes);
		if (!node_executed(node, transaction)) {
			pass_on(node, transaction);
		}
	}
	if (forwarding->n_asked > 0 && forwarding->read_index == INDEX_UNKNOWN) {
		ask_read_index(node);
	}
}
