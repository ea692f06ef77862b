/* Log compaction and snapshots. Raft 7; thesis 5.
 *
 * Departs from the original, whose leader sends a snapshot to all lagging servers at once. Here it sends to only one
 * at a time, so several lagging servers take longer to catch up.
 *
 * Departs from etcd, which sends many parts of 1 MiB at once. Here a lagging follower receives the log or a snapshot
 * one part at a time, and the parts grow until they use the link's full capacity. Catching up takes a few more round
 * trips, but it delays the other servers less. The leader also keeps the entries that a follower needs to catch up
 * after receiving a snapshot. */
#include "raft.h"

/* The last entry up to `base` that the leader can discard. A server that receives a snapshot needs the entries after it until
 * it is in step or stops answering. It would otherwise need one snapshot after another. */
static uint64_t last_unneeded(const struct node *node, uint64_t base)
{
	const struct raft *raft = raft_of(node);
	for (uint32_t i = 0; i < node->n_validators; i++) {
		const struct raft_peer *peer = &raft->peers[i];
		uint64_t held = UINT64_MAX;
		if (i == raft->snapshot_to && peer->snapshot != NULL) {
			held = peer->snapshot->index;
		} else if (peer->follows_snapshot && node_now(node) - peer->answered_at < raft_patience_ns(node)) {
			held = peer->match;
		}
		base = held < base ? held : base;
	}
	return base;
}

/* Raft 7: each server takes snapshots of its applied entries independently.
 *
 * Departs from Raft 7, which discards all entries that the snapshot covers. A server keeps the entries since the
 * previous snapshot, so that a slightly late server can be sent entries. Taking a snapshot costs no time. */
void raft_take_snapshot(struct node *node)
{
	struct raft *raft = raft_of(node);
	node_log(node, "enough applied -> take a snapshot");
	uint64_t base = raft->role == RAFT_LEADER ? last_unneeded(node, raft->snapshot) : raft->snapshot;
	raft->base = base > raft->base ? base : raft->base;
	raft->snapshot = raft->applied;
	raft->snapshot_due = raft->applied + (uint64_t)raft_settings_of(node)->snapshot_every;
	if (raft->disk != NULL) {
		raft_storage_changed(node, UINT64_MAX);
	}
}

/* Raft fig. 13: the leader sends the chunks in order, and each one after the answer to the previous one. Other
 * messages therefore wait for one chunk at most. A snapshot is abandoned if the entries after it have been
 * discarded. */
void raft_send_snapshot(struct node *node, uint32_t to, uint16_t flags)
{
	struct raft *raft = raft_of(node);
	struct raft_peer *peer = &raft->peers[to];
	if (peer->snapshot == NULL || peer->snapshot->index < raft->base) {
		struct raft_snapshot *snapshot = arena_new(node_arena(node), struct raft_snapshot);
		snapshot->index = raft->snapshot;
		snapshot->entries = raft->log;
		snapshot->config = raft_config_at(raft, raft->snapshot);
		peer->snapshot = snapshot;
		peer->offset = 0;
	}
	const struct raft_settings *settings = raft_settings_of(node);
	uint64_t left = (uint64_t)settings->snapshot_bytes - peer->offset;
	uint64_t chunk = (uint64_t)settings->snapshot_chunk_bytes;
	if (settings->snapshot_chunk_bytes == PARAM_AUTO_VALUE) {
		chunk = part_bytes(node, &settings->part_times, peer->part_limit);
	}
	bool done = left <= chunk;
	peer->probe_bytes = (uint32_t)(done ? left : chunk);
	struct message *message = node_message(node, RAFT_SNAPSHOT, CLASS_CONTROL, RAFT_HEADER_BYTES + peer->probe_bytes);
	message->view = raft->term;
	message->instance = peer->snapshot->index;
	message->digest = raft_term_at(raft, peer->snapshot->index);
	message->extra = peer->offset;
	message->flags = (uint16_t)(flags | (done ? RAFT_FLAG_DONE : 0));
	message->body = peer->snapshot;
	raft->snapshot_to = to;
	node_send(node, to, message);
}

/* Raft fig. 13, 2 to 4: adds a chunk to the previous ones. Returns whether the snapshot is complete. */
static bool takes_chunk(struct node *node, const struct message *message)
{
	struct raft *raft = raft_of(node);
	if (raft->partial != message->instance || raft->partial_term != message->view) {
		raft->partial = message->instance;
		raft->partial_term = message->view;
		raft->partial_bytes = 0;
	}
	uint64_t end = message->extra + message->size_bytes - RAFT_HEADER_BYTES;
	if (message->extra == raft->partial_bytes) {
		raft->partial_bytes = end;
	}
	if ((message->flags & RAFT_FLAG_DONE) != 0 && raft->partial_bytes == end) {
		raft->partial = 0;
		return true;
	}
	node_log(node, "snapshot incomplete -> request the next chunk");
	struct message *answer = node_message(node, RAFT_SNAPSHOT_ANSWER, CLASS_CONTROL, RAFT_HEADER_BYTES);
	answer->view = raft->term;
	answer->flags = (uint16_t)(message->flags & ~RAFT_FLAG_DONE);
	answer->instance = message->instance;
	answer->extra = raft->partial_bytes;
	raft_answer(node, message->from, answer);
	return false;
}

/* Raft fig. 13, 7, 8: discards the log and loads the snapshot's state and configuration. */
static void install(struct node *node, const struct raft_snapshot *snapshot)
{
	struct raft *raft = raft_of(node);
	uint64_t from = raft->commit + 1;
	raft->log = arena_grow(
		node_arena(node), raft->log, sizeof(*raft->log), raft->last, snapshot->index, &raft->log_capacity);
	for (uint64_t index = from; index <= snapshot->index; index++) {
		raft->log[index - 1] = snapshot->entries[index - 1];
	}
	raft->last = raft->base = raft->snapshot = snapshot->index;
	if (raft->disk != NULL) {
		raft_storage_changed(node, from);
	}
	int64_t every = raft_settings_of(node)->snapshot_every;
	if (every != SIM_NEVER) {
		raft->snapshot_due = snapshot->index + (uint64_t)every;
	}
	raft_configure(node, snapshot->config);
}

void raft_on_snapshot(struct node *node, const struct message *message)
{
	struct raft *raft = raft_of(node);
	const struct raft_snapshot *snapshot = message->body;
	/* Raft fig. 13, 1: reply immediately if term < currentTerm. */
	if (!raft_follow(node, message)) {
		node_log(node, "snapshot of an old term -> refuse");
		raft_answer_append(node, message, false, raft->last + 1, 0);
		return;
	}
	if (snapshot->index <= raft->commit) {
		node_log(node, "snapshot is older than the commit index -> ignore");
	} else if (snapshot->index <= raft->last && raft_term_at(raft, snapshot->index) == message->digest) {
		/* Raft fig. 13, 6: if the log has the snapshot's last entry, the server keeps the entries that follow it. */
		node_log(node, "log has the snapshot's last entry -> keep the log");
		raft->commit = snapshot->index;
	} else if (!takes_chunk(node, message)) {
		return;
	} else {
		node_log(node, "snapshot is ahead of the log -> install it");
		install(node, snapshot);
		raft->commit = snapshot->index;
	}
	raft_answer_append(node, message, true, snapshot->index, 0);
	raft_apply_committed(node);
}
