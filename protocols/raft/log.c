/* The log, and AppendEntries at a follower. Raft 5.3, 5.4.2. */
#include "raft.h"

/* Moves the server's applied entries to the shared log, up to the first one in which the two logs differ. */
static void share_applied(struct node *node)
{
	struct raft *raft = raft_of(node);
	struct raft_common *shared = raft->shared = node_common(node, sizeof(*shared));
	for (; raft->n_shared < raft->applied && raft->n_shared < raft->last; raft->n_shared++) {
		const struct raft_entry *own = raft_entry_at(raft, raft->n_shared + 1);
		if (shared->n == raft->n_shared) {
			shared->entries = arena_grow(
				node_arena(node), shared->entries, sizeof(*own), shared->n, shared->n + 1, &shared->capacity);
			shared->entries[shared->n++] = *own;
		}
		const struct raft_entry *same = &shared->entries[raft->n_shared];
		if (same->term != own->term || same->batch != own->batch) {
			return;
		}
	}
}

/* The first index in the server's own ring. */
static uint64_t first_own(const struct raft *raft)
{
	return raft->n_shared > 0 ? raft->n_shared + 1 : raft->log_first;
}

/* Makes room for more entries, in the place of those that all servers have applied. Two cases need all entries:
 * snapshots consist of them, and if servers may miss messages, a new leader probes a silent server from the first
 * entry on. */
static __attribute__((noinline)) void grow_log(struct node *node)
{
	struct raft *raft = raft_of(node);
	const bool has_snapshots = raft_settings_of(node)->snapshot_every != SIM_NEVER;
	if (node_may_miss(node) && !has_snapshots && raft->disk == NULL) { /* snapshots and disks copy from a plain array */
		share_applied(node);
	}
	uint64_t applied = node_may_miss(node) || has_snapshots ? 0 : node_executed_by_all(node);
	raft->log_first = applied == 0 ? 1 : applied; /* its term is still needed */
	raft->log = recent_grow(
		node_arena(node), raft->log, sizeof(*raft->log), first_own(raft), raft->last, &raft->log_capacity);
}

void raft_append_to_log(struct node *node, uint64_t term, const struct batch *batch)
{
	struct raft *raft = raft_of(node);
	uint64_t prev_term = raft_term_at(raft, raft->last);
	if (raft->last + 1 - first_own(raft) >= raft->log_capacity) {
		grow_log(node);
	}
	*raft_entry_at(raft, ++raft->last) = (struct raft_entry){.term = term, .batch = batch};
	node_appended(node, raft->last, term, prev_term, batch);
	if (raft->disk != NULL) {
		raft_storage_changed(node, raft->last);
	}
	if (raft->retransmit != NULL && raft->forwarding != NULL) {
		raft_forwarded_logged(node, batch);
	}
	const struct raft_config *config = raft_config_of(batch);
	if (config != NULL) {
		/* Raft 6: a server uses the latest configuration in its log, committed or not. */
		node_log(node, "configuration appended -> use it");
		raft_configure(node, config);
	}
}

/* `forwards` is a constant in each call. */
static inline __attribute__((always_inline)) void apply_committed(struct node *node, bool forwards)
{
	struct raft *raft = raft_of(node);
	uint64_t commit = raft->commit;
	if (raft->disk != NULL) {
		/* The application's state is on stable storage. It must therefore contain no entry that the stored log
		 * lacks. */
		uint64_t stored = raft_stored(raft);
		commit = commit < stored ? commit : stored;
	}
	/* Raft fig. 2, all servers: while commitIndex > lastApplied, apply log[lastApplied]. */
	while (raft->applied < commit) {
		uint64_t index = ++raft->applied;
		const struct raft_entry *entry = raft_entry_at(raft, index);
		const struct batch *batch = entry->batch;
		node_committed(node, index, entry->term, batch);
		node_apply(node, index, raft_entry_at(raft, index)->term, batch, !forwards && raft->role == RAFT_LEADER);
		if (forwards) {
			raft_answer_own_clients(node, batch);
		}
		if (batch->n == 0 && raft->role == RAFT_LEADER) {
			raft_continue_change(node); /* a no-op or a configuration */
		}
	}
	if (raft->applied >= raft->snapshot_due) {
		raft_take_snapshot(node);
	}
	if (raft->reads_n > 0) {
		raft_serve_reads(node);
	}
}

static __attribute__((noinline)) void apply_with_forwarding(struct node *node)
{
	apply_committed(node, true);
	raft_forwarding_applied(node);
}

void raft_apply_committed(struct node *node)
{
	if (raft_of(node)->forwarding != NULL) {
		apply_with_forwarding(node);
	} else {
		apply_committed(node, false);
	}
}

void raft_answer_append(
	struct node *node, const struct message *append, bool success, uint64_t index, uint64_t conflict_term)
{
	struct message *answer = node_message(
		node, RAFT_APPEND_ANSWER, (enum message_class)append->class, RAFT_HEADER_BYTES);
	answer->view = raft_of(node)->term;
	/* The answer to a probe carries the probe's number. */
	answer->flags = (uint16_t)((append->flags & ~RAFT_FLAG_YES) | (success ? RAFT_FLAG_YES : 0));
	answer->instance = index;
	answer->digest = conflict_term;
	if (append->class != CLASS_AGREEMENT) {
		answer->extra = raft_of(node)->retransmit != NULL ? raft_of(node)->commit : 0;
	} else if (raft_of(node)->pace.on) {
		answer->extra = (uint64_t)raft_gap_ns(node);
	}
	raft_answer(node, append->from, answer);
}

/* Copies the entries, since the engine reuses a message's body before the missing predecessor arrives. */
static void copy_entries(struct node *node, struct raft_buffered *buffered, const struct raft_entries *entries)
{
	size_t each = sizeof(entries->entries[0]);
	if (buffered->capacity < entries->n) {
		buffered->capacity = entries->n < 8 ? 8 : 2 * entries->n;
		buffered->entries = arena_alloc(node_arena(node), sizeof(*entries) + buffered->capacity * each);
	}
	memcpy(buffered->entries, entries, sizeof(*entries) + entries->n * each);
	buffered->message.body = buffered->entries;
}

/* Finds the held append of the latest term that follows this index. Returns the pointer to it in its bucket, or NULL. */
static struct raft_buffered **early_after(const struct raft *raft, uint64_t index)
{
	struct raft_buffered **found = NULL;
	for (struct raft_buffered **at = &raft->early[index & (raft->early_capacity - 1)]; *at != NULL; at = &(*at)->next) {
		if ((*at)->message.instance == index && (found == NULL || (*at)->message.view > (*found)->message.view)) {
			found = at;
		}
	}
	return found;
}

static void early_add(struct raft *raft, struct raft_buffered *buffered)
{
	struct raft_buffered **bucket = &raft->early[buffered->message.instance & (raft->early_capacity - 1)];
	buffered->next = *bucket;
	*bucket = buffered;
}

static void early_grow(struct node *node)
{
	struct raft *raft = raft_of(node);
	struct raft_buffered **old = raft->early;
	size_t n_old = raft->early_capacity;
	raft->early_capacity = n_old == 0 ? RECENT_MIN : 2 * n_old;
	raft->early = arena_array(node_arena(node), struct raft_buffered *, raft->early_capacity);
	for (size_t i = 0; i < n_old; i++) {
		for (struct raft_buffered *buffered = old[i], *next; buffered != NULL; buffered = next) {
			next = buffered->next;
			early_add(raft, buffered);
		}
	}
}

/* Holds an append that arrives before its predecessor.
 *
 * Departs from Raft fig. 2, AppendEntries 2, which refuses it: the paper's connections keep the order of messages,
 * while links in synod may not. The leader repeats a lost append when its answer is overdue (retransmit.c). Probes are
 * answered by the paper's rule. The window does not limit the held appends, since a majority moves it without this server. */
static void buffer_append(struct node *node, const struct message *message)
{
	struct raft *raft = raft_of(node);
	if (2 * (size_t)raft->n_buffered >= raft->early_capacity) {
		early_grow(node);
	}
	struct raft_buffered **same = early_after(raft, message->instance);
	if (same != NULL && (*same)->message.view >= message->view) {
		return;
	}
	struct raft_buffered *buffered = raft->buffered_free;
	if (buffered != NULL) {
		raft->buffered_free = buffered->next;
	} else {
		buffered = arena_new(node_arena(node), struct raft_buffered);
	}
	buffered->message = *message;
	buffered->message.flags |= RAFT_FLAG_UNTIMED;
	copy_entries(node, buffered, message->body);
	early_add(raft, buffered);
	if (raft->n_buffered++ == 0 || message->instance < raft->early_first) {
		raft->early_first = message->instance;
	}
}

static bool accept_append(struct node *node, const struct message *message);

/* Handles the held appends whose predecessors have arrived, the lowest index first, until one is refused. */
static void release(struct node *node)
{
	struct raft *raft = raft_of(node);
	while (raft->n_buffered > 0 && raft->early_first <= raft->last) {
		struct raft_buffered **at = early_after(raft, raft->early_first);
		if (at == NULL) {
			raft->early_first++;
			continue;
		}
		struct raft_buffered *buffered = *at;
		*at = buffered->next;
		raft->n_buffered--;
		const bool is_refused = buffered->message.view == raft->term && !accept_append(node, &buffered->message);
		buffered->next = raft->buffered_free;
		raft->buffered_free = buffered;
		if (is_refused) {
			return;
		}
	}
}

void raft_follow_leader(struct node *node, const struct message *message)
{
	struct raft *raft = raft_of(node);
	if (message->view > raft->term || raft->role != RAFT_FOLLOWER) {
		/* Raft 5.2: a candidate that hears from the leader of its term follows it. */
		raft_step_down(node, message->view);
	}
	if (raft->leader != message->from) {
		raft->leader = message->from;
		node_follows(node, raft->term, message->from);
		raft_leader_known(node);
	}
	raft->leader_heard_at = node_now(node);
	raft_reset_election_timer(node);
}

/* Removes conflicting entries from `index` on, before another entry is appended there. */
static void cut_log(struct node *node, uint64_t index)
{
	struct raft *raft = raft_of(node);
	raft->last = index - 1;
	raft->n_shared = raft->n_shared < raft->last ? raft->n_shared : raft->last;
	if (raft->config->index >= index && !PLANTED(raft_settings_of(node), CONFIG_KEPT)) {
		/* Thesis 4.1: if a configuration's entry is removed, the previous configuration is in force again. */
		node_log(node, "configuration removed -> use the previous one");
		raft_configure(node, raft_config_at(raft, index - 1));
	}
}

/* Answers an append whose entries match up to `index`, if the leader repeats messages. A repetition and the held appends
 * that it releases get one answer, since the leader would take a released entry whose answer is still on its way as lost. */
static void acknowledge(struct node *node, const struct message *append, uint64_t index)
{
	struct raft *raft = raft_of(node);
	uint64_t *released_to = &raft->retransmit->released_to;
	if (*released_to != 0) {
		*released_to = index > *released_to ? index : *released_to;
		return;
	}
	if (append->class == CLASS_CONTROL && append->flags == RAFT_FLAG_UNTIMED && append->body != NULL) {
		*released_to = index;
		release(node);
		index = *released_to;
		*released_to = 0;
	}
	raft_answer_append(node, append, true, index, 0);
}

/* Returns whether the log contains the append's entries afterwards. */
static bool accept_append(struct node *node, const struct message *message)
{
	struct raft *raft = raft_of(node);
	/* Raft fig. 2, AppendEntries 1: reply false if term < currentTerm. */
	if (!raft_follow(node, message)) {
		node_log(node, "append of an old term -> refuse");
		raft_answer_append(node, message, false, raft->last + 1, 0);
		return false;
	}

	uint64_t prev = message->instance;
	const struct raft_entries *body = message->body;
	if (prev > raft->last) {
		if ((message->flags & RAFT_FLAG_PROBE) == 0 && body != NULL) {
			node_log(node, "append arrived before an earlier one -> hold it");
			buffer_append(node, message);
			return false;
		}
		/* Raft fig. 2, AppendEntries 2: no entry at prevLogIndex. */
		node_log(node, "log is too short -> refuse");
		raft_answer_append(node, message, false, raft->last + 1, 0);
		return false;
	}
	/* Raft 7: entries in the snapshot are committed, and thus equal in every leader's log. */
	if (prev >= raft->base && raft_term_at(raft, prev) != message->digest) {
		/* Raft fig. 2, AppendEntries 2: the entry at prevLogIndex has another term. Raft 5.3: the answer contains
		 * the conflicting term and the first index of that term in this log. */
		node_log(node, "entry at prevLogIndex has another term -> refuse");
		uint64_t conflict_term = raft_term_at(raft, prev);
		uint64_t first = prev;
		while (first > raft->base + 1 && first > raft->log_first && raft_term_at(raft, first - 1) == conflict_term) {
			first--;
		}
		raft_answer_append(node, message, false, first, conflict_term);
		return false;
	}
	uint32_t n = body == NULL ? 0 : body->n;
	for (uint32_t i = 0; i < n; i++) {
		uint64_t index = prev + 1 + i;
		if (index <= raft->last) {
			if (index <= raft->base || raft_term_at(raft, index) == body->entries[i].term) {
				continue; /* Raft fig. 2, AppendEntries 4: entries already there are not appended */
			}
			if (index <= raft->commit) {
				/* Raft 5.4.3: no correctly elected leader asks for this. Executed entries cannot be undone, and the
				 * invariants report that the logs differ. */
				node_log(node, "entry conflicts with a committed one -> keep it");
				return false;
			}
			/* Raft fig. 2, AppendEntries 3: remove a conflicting entry and all that follow it. */
			node_log(node, "entry conflicts -> cut the log");
			cut_log(node, index);
		}
		raft_append_to_log(node, body->entries[i].term, body->entries[i].batch);
	}
	/* Raft fig. 2, AppendEntries 5: commitIndex = min(leaderCommit, index of last new entry). */
	uint64_t last_new = prev + n;
	uint64_t commit = message->extra < last_new ? message->extra : last_new;
	if (commit > raft->commit) {
		raft->commit = commit;
	}
	if (raft->retransmit == NULL) {
		raft_answer_append(node, message, true, last_new, 0);
	} else {
		acknowledge(node, message, last_new);
	}
	if (raft->applied < raft->commit) {
		raft_apply_committed(node);
	}
	return true;
}

void raft_on_append(struct node *node, const struct message *message)
{
	if (accept_append(node, message) && raft_of(node)->n_buffered > 0) {
		release(node);
	}
}
