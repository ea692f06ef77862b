/* Stable storage whose writes take time. Raft fig. 2: a server updates term, vote and log on stable storage before
 * it responds. Thesis 10.2.1: a leader may write an entry while it replicates it.
 *
 * Three rules follow:
 *
 * 1. An answer leaves when all that the server held at that time is written.
 * 2. A server counts its own vote and its own entries when they are written.
 * 3. It executes an entry when the entry is written, since the application's state survives a crash.
 *
 * If writes take no time, raft->disk is NULL and this file is unused. */
#include "raft.h"

#include "sim/late_devices.h"

static struct raft_image present_image(struct node *node)
{
	const struct raft *raft = raft_of(node);
	struct raft_image image = {.term = raft->term,
		.voted_for = raft->voted_for,
		.base = raft->base,
		.snapshot = raft->snapshot,
		.last = raft->last};
	if (raft->last > 0) {
		assert(raft->log_first <= 1);
		image.log = arena_grow(node_arena(node), NULL, sizeof(*image.log), 0, raft->last, &image.log_capacity);
		memcpy(image.log, raft->log, raft->last * sizeof(*image.log));
	}
	return image;
}

/* A disk may begin in the middle of a run, and needs the log as a plain array. */
static void unshare_log(struct node *node)
{
	struct raft *raft = raft_of(node);
	size_t capacity = 0;
	struct raft_entry *log = arena_grow(node_arena(node), NULL, sizeof(*log), 0, raft->last + 1, &capacity);
	for (uint64_t index = 1; index <= raft->last; index++) {
		log[index - 1] = *raft_entry_at(raft, index);
	}
	raft->log = log;
	raft->log_capacity = capacity;
	raft->n_shared = 0;
}

static void begin_storage(struct node *node)
{
	if (raft_of(node)->n_shared > 0) {
		unshare_log(node);
	}
	struct raft *raft = raft_of(node);
	struct raft_disk *disk = arena_new(node_arena(node), struct raft_disk);
	disk->confirmed = present_image(node);
	disk->durable = &disk->confirmed;
	if (node_caches(node)) {
		disk->durable = arena_new(node_arena(node), struct raft_image);
		*disk->durable = present_image(node);
	}
	disk->dirty_from = UINT64_MAX;
	disk->waiting_end = &disk->waiting;
	raft->disk = disk;
	raft->counts_entries = false;
	if (raft->role == RAFT_LEADER) {
		raft_recount_members(node);
	}
}

void raft_storage_start(struct node *node)
{
	node_begin_storage(node, &raft_settings_of(node)->write_delay, begin_storage);
}

void raft_storage_changed(struct node *node, uint64_t from)
{
	struct raft_disk *disk = raft_of(node)->disk;
	if (!disk->dirty && disk->writing == NULL) {
		node_later(node, 0, node_message(node, RAFT_WRITE, CLASS_CONTROL, 0));
	}
	disk->dirty = true;
	if (from < disk->dirty_from) {
		disk->dirty_from = from;
	}
}

uint64_t raft_stored(const struct raft *raft)
{
	const struct raft_disk *disk = raft->disk;
	if (disk == NULL) {
		return raft->last;
	}
	uint64_t stored = raft->last;
	if (disk->dirty_from <= stored) {
		stored = disk->dirty_from - 1;
	}
	if (disk->writing != NULL && disk->writing->from <= stored) {
		stored = disk->writing->from - 1;
	}
	return stored;
}

/* A candidate that restarts may ask for votes in the same term again, and answers to its first request still count.
 * It therefore claims only what survives a crash. */
uint64_t raft_candidate_log(const struct raft *raft, uint64_t *term)
{
	uint64_t last = raft->last;
	*term = raft_term_at(raft, last);
	const struct raft_disk *disk = raft->disk;
	if (disk != NULL) {
		const struct raft_image *confirmed = &disk->confirmed;
		uint64_t stored_term = confirmed->last == 0 ? 0 : confirmed->log[confirmed->last - 1].term;
		if (stored_term < *term || (stored_term == *term && confirmed->last < last)) {
			*term = stored_term;
			last = confirmed->last;
		}
	}
	return last;
}

static struct raft_write *take_write(struct node *node)
{
	struct raft_disk *disk = raft_of(node)->disk;
	struct raft_write *write = disk->free;
	if (write == NULL) {
		return arena_new(node_arena(node), struct raft_write);
	}
	disk->free = write->next_free;
	return write;
}

static void begin_write(struct node *node)
{
	struct raft *raft = raft_of(node);
	struct raft_disk *disk = raft->disk;
	struct raft_write *write = take_write(node);
	disk->dirty = false;
	disk->writing = write;
	disk->n_begun++;
	write->term = raft->term;
	write->voted_for = raft->voted_for;
	write->base = raft->base;
	write->snapshot = raft->snapshot;
	write->from = disk->dirty_from;
	write->last = raft->last;
	disk->dirty_from = UINT64_MAX;
	size_t n = 0;
	if (write->from <= raft->last) {
		n = raft->last - write->from + 1;
		write->entries = arena_grow(node_arena(node), write->entries, sizeof(*raft->log), 0, n, &write->capacity);
		memcpy(write->entries, raft->log + (write->from - 1), n * sizeof(*raft->log));
	}
	/* A snapshot replaces the previous one as a whole. */
	bool whole = write->base != disk->confirmed.base || write->snapshot != disk->confirmed.snapshot;
	write->record.n_parts = whole ? 1 : 1 + (uint32_t)n;
	node_write(
		node, &raft_settings_of(node)->write_delay, &write->record, node_message(node, RAFT_WRITTEN, CLASS_CONTROL, 0));
}

/* Applies the first n_parts parts of a write to an image. */
static void apply_write(struct node *node, struct raft_image *image, const struct raft_write *write, uint32_t n_parts)
{
	if (n_parts == 0) {
		return;
	}
	bool all = n_parts == write->record.n_parts;
	uint64_t last = all ? write->last : write->from + n_parts - 2;
	image->term = write->term;
	image->voted_for = write->voted_for;
	image->base = write->base;
	image->snapshot = write->snapshot;
	if (write->from <= last) {
		uint64_t from = write->from;
		image->log = arena_grow(
			node_arena(node), image->log, sizeof(*image->log), from - 1, last, &image->log_capacity);
		memcpy(image->log + (from - 1), write->entries, (last - from + 1) * sizeof(*image->log));
	}
	if (all || write->from <= last) { /* otherwise the old entries are still there */
		image->last = last;
	}
}

static void give_back(struct raft_disk *disk, struct raft_write *write)
{
	write->next_free = disk->free;
	disk->free = write;
}

void raft_on_write(struct node *node)
{
	const struct raft_disk *disk = raft_of(node)->disk;
	if (disk->dirty && disk->writing == NULL) {
		begin_write(node);
	}
}

void raft_answer_later(struct node *node, uint32_t to, struct message *message)
{
	struct raft_disk *disk = raft_of(node)->disk;
	struct raft_waiting *waiting = disk->waiting_free;
	if (waiting != NULL) {
		disk->waiting_free = waiting->next;
	} else {
		waiting = arena_new(node_arena(node), struct raft_waiting);
	}
	waiting->next = NULL;
	waiting->write = disk->n_begun + (disk->dirty ? 1 : 0);
	waiting->to = to;
	waiting->message = message;
	*disk->waiting_end = waiting;
	disk->waiting_end = &waiting->next;
}

/* Sends the answers that waited for completed writes. */
static void send_answers(struct node *node)
{
	struct raft_disk *disk = raft_of(node)->disk;
	while (disk->waiting != NULL && disk->waiting->write <= disk->n_begun) {
		struct raft_waiting *waiting = disk->waiting;
		disk->waiting = waiting->next;
		if (disk->waiting == NULL) {
			disk->waiting_end = &disk->waiting;
		}
		node_send(node, waiting->to, waiting->message);
		waiting->next = disk->waiting_free;
		disk->waiting_free = waiting;
	}
}

void raft_on_written(struct node *node)
{
	struct raft *raft = raft_of(node);
	struct raft_disk *disk = raft->disk;
	assert(disk->writing != NULL);
	apply_write(node, &disk->confirmed, disk->writing, disk->writing->record.n_parts);
	disk->writing = NULL;
	for (struct disk_record *record; (record = node_settled(node)) != NULL;) {
		struct raft_write *write = (struct raft_write *)record;
		if (disk->durable != &disk->confirmed) {
			apply_write(node, disk->durable, write, record->n_parts);
		}
		give_back(disk, write);
	}
	node_log(node, "written to stable storage -> answer");
	send_answers(node);
	raft_own_vote_written(node);
	if (raft->role == RAFT_LEADER) {
		raft_advance_commit(node);
	}
	raft_apply_committed(node);
	raft_on_write(node); /* changes since the write began */
}

uint64_t raft_stored_term(const struct node *node)
{
	uint64_t term = raft_of(node)->disk->durable->term;
	for (const struct disk_record *record = node_unsettled(node); record != NULL; record = record->next) {
		term = record->n_left > 0 ? ((const struct raft_write *)record)->term : term;
	}
	return node_wiped(node) ? 0 : term;
}

/* The device has confirmed a write too early, and a crash has lost entries that were executed. The application is
 * rebuilt from the remaining log, without any replies. */
static void replay_log(struct node *node)
{
	struct raft *raft = raft_of(node);
	int64_t every = raft_settings_of(node)->snapshot_every;
	uint64_t last = raft->applied < raft->last ? raft->applied : raft->last;
	node_log(node, "the disk lost executed entries -> execute the stored ones again");
	node_forget(node);
	for (raft->applied = 0; raft->applied < last;) {
		const struct raft_entry *entry = &raft->log[raft->applied++];
		node_apply(node, raft->applied, entry->term, entry->batch, false);
	}
	if (every != SIM_NEVER) {
		raft->snapshot_due = raft->snapshot + (uint64_t)every;
	}
}

void raft_storage_restart(struct node *node)
{
	struct raft *raft = raft_of(node);
	struct raft_disk *disk = raft->disk;
	struct raft_image *durable = disk->durable;
	for (struct disk_record *record; (record = node_survivor(node)) != NULL;) {
		struct raft_write *write = (struct raft_write *)record;
		apply_write(node, durable, write, record->n_left);
		give_back(disk, write);
	}
	bool wiped = node_wiped(node);
	if (wiped) {
		node_log(node, "nothing is left on stable storage");
		*durable = (struct raft_image){
			.voted_for = NODE_NONE, .log = durable->log, .log_capacity = durable->log_capacity};
	} else if (disk->dirty || disk->writing != NULL) {
		node_log(node, "unwritten changes are lost");
	}
	if (durable != &disk->confirmed) {
		struct raft_image *confirmed = &disk->confirmed;
		struct raft_entry *log = arena_grow(
			node_arena(node), confirmed->log, sizeof(*log), 0, durable->last + 1, &confirmed->log_capacity);
		if (durable->last > 0) {
			memcpy(log, durable->log, durable->last * sizeof(*log));
		}
		size_t capacity = confirmed->log_capacity;
		*confirmed = *durable;
		confirmed->log = log;
		confirmed->log_capacity = capacity;
	}
	const struct raft_image *left = &disk->confirmed;
	raft->term = left->term;
	raft->voted_for = left->voted_for;
	raft->base = left->base;
	raft->snapshot = left->snapshot;
	if (left->last > 0) {
		raft->log = arena_grow(node_arena(node), raft->log, sizeof(*raft->log), 0, left->last, &raft->log_capacity);
		memcpy(raft->log, left->log, left->last * sizeof(*raft->log));
	}
	raft->last = left->last;
	raft->config = raft->first_config;
	for (uint64_t index = raft->last; index > 0; index--) {
		const struct raft_config *config = raft_config_of(raft_entry_at(raft, index)->batch);
		if (config != NULL) {
			raft->config = config;
			break;
		}
	}
	disk->dirty = false;
	disk->writing = NULL;
	disk->dirty_from = UINT64_MAX;
	disk->waiting = NULL;
	disk->waiting_end = &disk->waiting;
	if (wiped || raft->applied > raft->last) {
		replay_log(node);
	}
}
