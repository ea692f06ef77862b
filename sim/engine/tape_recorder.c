/* Records a tape: see engine/tape.h and tape_inner.h. While the traffic executes, the world's `ops` are those of this file, so
 * that the traffic cannot reach the host past the tape. */
#include "tape_inner.h"
#include "world_inner.h"

#include "base/memory.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

struct tape *tape_create(uint64_t bytes_max)
{
	struct tape *tape = memory_zeroed(1, sizeof(*tape));
	tape->bytes_max = bytes_max;
	return tape;
}

static void free_content(struct tape *tape)
{
	free(tape->words.elements);
	free(tape->records.elements);
	free(tape->questions.elements);
	tape->words = tape->records = tape->questions = (struct tape_array){0};
	arena_finish(&tape->objects);
}

void tape_destroy(struct tape *tape)
{
	if (tape != NULL) {
		free_content(tape);
		free(tape);
	}
}

uint64_t tape_bytes(const struct tape *tape)
{
	return tape->words.capacity * sizeof(union tape_word) + tape->records.capacity * sizeof(uint64_t[2]) +
		tape->questions.capacity * sizeof(struct tape_question) + tape->objects.bytes;
}

void recorder_give_up(struct world *world)
{
	struct tape_deck *deck = world->deck;
	if (world->side == TAPE_TRAFFIC) {
		world->ops = deck->recorder.host;
	}
	world->side = TAPE_OFF;
	world->digest.before_flush = NULL;
	free_content(deck->recorder.tape);
}

/* Arrays grow by an eighth, so that little of the budget stays unused. False: the recording has given up. */
static __attribute__((noinline)) bool grow(struct world *world, struct tape_array *array, size_t n, size_t size)
{
	struct tape *tape = world->deck->recorder.tape;
	const size_t n_least = 1024, n_more = n + array->capacity / 8 + n_least;
	if (tape_bytes(tape) + n_more * size > tape->bytes_max) {
		recorder_give_up(world);
		return false;
	}
	array->capacity += n_more;
	array->elements = memory_resize(array->elements, array->capacity * size);
	return true;
}

/* Returns the place of n new elements; NULL: the recording has given up. */
static inline void *append(struct world *world, struct tape_array *array, size_t n, size_t size)
{
	if (array->n + n + TAPE_SLACK > array->capacity && !grow(world, array, n, size)) {
		return NULL;
	}
	array->n += n;
	return (char *)array->elements + (array->n - n) * size;
}

/* Copies the records that the traffic has added to the digest's buffer. */
static void keep_records(struct world *world)
{
	struct tape_deck *deck = world->deck;
	const size_t size = sizeof(world->digest.records[0]), n = world->digest.n - deck->recorder.first_record;
	void *place = append(world, &deck->recorder.tape->records, n, size);
	if (place != NULL) {
		memcpy(place, world->digest.records + deck->recorder.first_record, n * size);
	}
	deck->recorder.first_record = 0;
}

static void before_flush(struct digest *digest)
{
	struct world *world = (struct world *)(void *)((char *)digest - offsetof(struct world, digest));
	if (world->side == TAPE_TRAFFIC) {
		keep_records(world);
	}
}

void tape_record(struct world *world, struct tape *tape, uint32_t n_replays,
	void (*protocol_receive)(struct node *, const struct message *))
{
	assert(world->deck == NULL);
	assert(queue_is_empty(&world->traffic->queue));
	tape->words.n = tape->records.n = tape->questions.n = 0;
	arena_finish(&tape->objects);
	memset(tape->known, 0, sizeof(tape->known));
	struct tape_deck *deck = memory_zeroed(1, sizeof(*deck));
	deck->calls.free = FREE_NONE;
	deck->recorder.tape = tape;
	deck->recorder.n_replays = n_replays;
	deck->recorder.protocol_receive = protocol_receive;
	world->deck = deck;
	world->side = TAPE_HOST;
	world->digest.before_flush = before_flush;
}

/* Returns a copy that lasts as long as the recording; NULL: that has given up. */
static const void *keep_object(struct world *world, const void *object, size_t size)
{
	struct tape *tape = world->deck->recorder.tape;
	void *copy = memcpy(arena_alloc(&tape->objects, size), object, size);
	if (tape_bytes(tape) > tape->bytes_max) {
		recorder_give_up(world);
		return NULL;
	}
	return copy;
}

static const struct batch *keep_batch(struct world *world, const struct batch *batch)
{
	const struct batch **known = &world->deck->recorder.tape->known[batch->digest / 2 % KNOWN_BATCHES];
	const size_t size = sizeof(*batch) + batch->n * sizeof(batch->transactions[0]);
	if (*known == NULL || (*known)->n != batch->n || memcmp(*known, batch, size) != 0) {
		*known = keep_object(world, batch, size);
	}
	return *known;
}

/* These times were fitted to PBFT, Raft, Tendermint, HotStuff, `central` and `none` with 4 and 10 validators, and rounded against
 * the replay. An event of the traffic leaves one record. With a constant delay, all copies of a broadcast share their work. */
#define SIMULATING_EVENT_NS 70
#define SIMULATING_CONSTANT_EVENT_NS 18
#define RECORDING_EVENT_NS 10
#define RECORDING_ENTRY_NS 45
#define REPLAYING_ENTRY_NS 10
#define ENTRIES_PER_LOOK 4096 /* chosen: the start of a run is not typical of it */

/* A replay gains little if most messages end in a call of the host, as they do without a protocol. */
bool recorder_pays(const struct world *world)
{
	const struct tape_deck *deck = world->deck;
	const double n_events = (double)deck->recorder.tape->records.n, n_entries = (double)deck->recorder.n_entries;
	const double event_ns = world->constant_ns >= 0 && !world->queued ? SIMULATING_CONSTANT_EVENT_NS
																	  : SIMULATING_EVENT_NS;
	const double saved_ns = event_ns * n_events - REPLAYING_ENTRY_NS * n_entries;
	const double cost_ns = RECORDING_EVENT_NS * n_events + RECORDING_ENTRY_NS * n_entries;
	return deck->recorder.n_replays == 0 || deck->recorder.n_replays * saved_ns > cost_ns;
}

/* Writes an entry, and passes control to the host. Returns the place of its arguments; NULL: the recording has given up. */
static union tape_word *write_entry(struct world *world, enum entry_kind kind, uint32_t node, unsigned n_arguments)
{
	static_assert(SIM_NODES_MAX <= 1 << 21, "an entry has 21 bits for its node");
	assert(n_arguments <= ENTRY_ARGUMENTS_MAX);
	struct tape_deck *deck = world->deck;
	struct tape *tape = deck->recorder.tape;
	if (++deck->recorder.n_entries % ENTRIES_PER_LOOK == 0 && world->side == TAPE_TRAFFIC && !recorder_pays(world)) {
		recorder_give_up(world);
	}
	if (world->side == TAPE_TRAFFIC) {
		keep_records(world);
	}
	struct tape_entry *entry = NULL;
	if (world->side == TAPE_TRAFFIC) {
		entry = append(world, &tape->words, ENTRY_WORDS + n_arguments, sizeof(union tape_word));
	}
	if (entry == NULL) {
		return NULL;
	}
	*entry = (struct tape_entry){
		.checksum_left = deck->recorder.checksum,
		.checksum_answered = (uint16_t)deck->checksum,
		.kind = kind & 31,
		.n_arguments = n_arguments & 31,
		.executed_asked = world->executed_asked,
		.node = node & (SIM_NODES_MAX - 1),
		.n_records = (uint32_t)(tape->records.n - deck->recorder.n_records),
		.n_questions = (uint32_t)(tape->questions.n - deck->recorder.n_questions),
		.now = world->now,
		.events = world->events,
	};
	deck->recorder.n_records = tape->records.n;
	deck->recorder.n_questions = tape->questions.n;
	world->ops = deck->recorder.host;
	world->side = TAPE_HOST;
	return entry->arguments;
}

/* The same, after an entry for the shared flags if these have changed. */
static union tape_word *enter_host(struct world *world, enum entry_kind kind, uint32_t node, unsigned n_arguments)
{
	struct tape_deck *deck = world->deck;
	const uint64_t flags = tape_flags(deck);
	union tape_word *place = flags == deck->recorder.flags_told ? NULL : write_entry(world, ENTRY_FLAGS, 0, 2);
	if (place != NULL) {
		place[0].number = deck->recorder.flags_left;
		place[1].number = deck->recorder.flags_told = flags;
		tape_tell_host(world, ENTRY_FLAGS, NULL, place);
		recorder_leave_host(world);
	}
	return write_entry(world, kind, node, n_arguments);
}

void tape_return(const struct world *of, const void *result, size_t size)
{
	union tape_word *place = enter_host(of->nodes->world, ENTRY_RETURN, 0, words_of(size));
	if (place != NULL && size > 0) {
		memcpy(place, result, size);
	}
}

/* Records an entry and executes it. A replay gets `copy` in place of the first argument, unless it is NULL. */
static inline bool record(
	const struct node *of, enum entry_kind kind, const void *copy, const union tape_word *arguments, unsigned n)
{
	struct world *world = of->world;
	union tape_word *place = enter_host(world, kind, of->id, n);
	for (unsigned i = 0; place != NULL && i < n; i++) {
		place[i] = i == 0 && copy != NULL ? (union tape_word){.object = copy} : arguments[i];
	}
	const bool answer = tape_tell_host(world, kind, &world->nodes[of->id], arguments);
	if (world->side == TAPE_HOST) {
		recorder_leave_host(world);
	}
	return answer;
}

#define RECORD(node, kind, copy, ...) \
	record(node, kind, copy, (const union tape_word[]){__VA_ARGS__}, \
		sizeof((const union tape_word[]){__VA_ARGS__}) / sizeof(union tape_word))
#define RECORD_BATCH(node, kind, batch, ...) \
	RECORD(node, kind, keep_batch((node)->world, batch), {.object = (batch)}, __VA_ARGS__)

void recorder_call_host(struct world *world, world_call function, const void *context, uint64_t argument)
{
	RECORD(world->nodes, ENTRY_CALL, NULL, {.object = context}, {.function = function}, {argument});
}

static const struct host_ops *host_of(const struct node *node)
{
	return node->world->deck->recorder.host;
}

/* A body has no known size, so it cannot be copied. */
static void record_message(struct node *node, enum entry_kind kind, const struct message *message)
{
	const void *copy = NULL;
	if (message->body == NULL) {
		copy = keep_object(node->world, message, sizeof(*message));
	} else {
		recorder_give_up(node->world);
	}
	RECORD(node, kind, copy, {.object = message});
}

static void on_receive(struct node *node, const struct message *message)
{
	const struct host_ops *host = host_of(node);
	if (message->kind >= MESSAGE_PROTOCOL || host->receive == node->world->deck->recorder.protocol_receive) {
		host->receive(node, message);
	} else {
		record_message(node, ENTRY_RECEIVE, message);
	}
}

static void on_client_receive(struct node *node, const struct message *message)
{
	record_message(node, ENTRY_CLIENT_RECEIVE, message);
}

static void on_expect(const struct node *node, const struct message *message)
{
	if (host_of(node)->expect != NULL) {
		host_of(node)->expect(node, message);
	}
}

static void on_timer(struct node *node, unsigned timer)
{
	host_of(node)->timer(node, timer);
}

static bool on_valid(const struct node *node, const struct batch *batch)
{
	return RECORD(node, ENTRY_VALID, keep_batch(node->world, batch), {.object = batch});
}

static uint32_t on_fitting(const struct node *node, const transaction_id *transactions, uint32_t n)
{
	if (host_of(node)->fitting == NULL) {
		return n;
	}
	recorder_give_up(node->world);
	return node->world->ops->fitting(node, transactions, n);
}

#define REPORT(name, parameters, ...) \
	static void on_##name parameters \
	{ \
		__VA_ARGS__; \
	}

REPORT(
	overdue, (struct world * world, sim_time next_ns), RECORD(world->nodes, ENTRY_OVERDUE, NULL, {(uint64_t)next_ns}))
REPORT(client_timer, (struct node * node), record(node, ENTRY_CLIENT_TIMER, NULL, NULL, 0))
REPORT(forget, (struct node * node), record(node, ENTRY_FORGET, NULL, NULL, 0))
REPORT(proposed, (struct node * node, uint64_t instance, uint64_t view, const struct batch *batch),
	RECORD_BATCH(node, ENTRY_PROPOSED, batch, {instance}, {view}))
REPORT(committed, (struct node * node, uint64_t instance, uint64_t view, const struct batch *batch),
	RECORD_BATCH(node, ENTRY_COMMITTED, batch, {instance}, {view}))
REPORT(apply, (struct node * node, uint64_t instance, uint64_t view, const struct batch *batch, bool reply),
	RECORD_BATCH(node, ENTRY_APPLY, batch, {instance}, {view}, {reply}))
REPORT(apply_tentative, (struct node * node, uint64_t instance, uint64_t view, const struct batch *batch),
	RECORD_BATCH(node, ENTRY_APPLY_TENTATIVE, batch, {instance}, {view}))
REPORT(appended, (struct node * node, uint64_t index, uint64_t term, uint64_t prev_term, const struct batch *batch),
	RECORD_BATCH(node, ENTRY_APPENDED, batch, {index}, {term}, {prev_term}))
REPORT(confirm, (struct node * node, uint64_t instance), RECORD(node, ENTRY_CONFIRM, NULL, {instance}))
REPORT(rollback, (struct node * node, uint64_t instance), RECORD(node, ENTRY_ROLLBACK, NULL, {instance}))
REPORT(reply, (struct node * node, transaction_id id, uint64_t view), RECORD(node, ENTRY_REPLY, NULL, {id}, {view}))
REPORT(
	leads, (struct node * node, uint64_t view, enum lead_cause cause), RECORD(node, ENTRY_LEADS, NULL, {view}, {cause}))
REPORT(
	follows, (struct node * node, uint64_t view, uint32_t leader), RECORD(node, ENTRY_FOLLOWS, NULL, {view}, {leader}))
REPORT(candidate, (struct node * node, uint64_t term), RECORD(node, ENTRY_CANDIDATE, NULL, {term}))

static inline uint64_t ask(const struct node *node, enum question_kind kind, transaction_id transaction)
{
	struct world *world = node->world;
	const struct tape_question question = {kind, node->id & (SIM_NODES_MAX - 1), transaction};
	struct tape_question *place = append(world, &world->deck->recorder.tape->questions, 1, sizeof(*place));
	if (place != NULL) {
		*place = question;
	}
	return tape_ask_host(world, host_of(node), question);
}

#define QUESTION(type, name, kind) \
	static type on_##name(const struct node *node, transaction_id transaction) \
	{ \
		return (type)ask(node, kind, transaction); \
	}

QUESTION(bool, executed, QUESTION_EXECUTED)
QUESTION(uint32_t, transaction_bytes, QUESTION_BYTES)
QUESTION(bool, submitted, QUESTION_SUBMITTED)
QUESTION(uint64_t, transaction_key, QUESTION_KEY)
QUESTION(uint32_t, transaction_item, QUESTION_ITEM)

/* Reports for which a tape has no entry. */
#define GIVES_UP(name, parameters, arguments) \
	REPORT(name, parameters, recorder_give_up(node->world); node->world->ops->name arguments)

GIVES_UP(placed, (struct node * node, uint64_t instance, uint64_t view, uint32_t proposer, sim_time sent_ns),
	(node, instance, view, proposer, sent_ns))
GIVES_UP(revoked, (struct node * node, uint64_t instance), (node, instance))
GIVES_UP(read, (struct node * node, transaction_id id, uint64_t view), (node, id, view))
GIVES_UP(fail, (struct node * node, const char *why), (node, why))
GIVES_UP(told_again, (struct node * node), (node))
GIVES_UP(has_signed, (struct node * node, uint32_t who, uint64_t source, uint64_t target, uint64_t says),
	(node, who, source, target, says))

/* The other members serve external programs, which are never recorded, and faults, which belong to the host. */
static_assert(sizeof(struct host_ops) == 46 * sizeof(void (*)(void)), "decide how a tape treats the new member");
static const struct host_ops recorder_ops = {
	.receive = on_receive,
	.timer = on_timer,
	.client_receive = on_client_receive,
	.expect = on_expect,
	.client_timer = on_client_timer,
	.proposed = on_proposed,
	.placed = on_placed,
	.committed = on_committed,
	.apply = on_apply,
	.reply = on_reply,
	.leads = on_leads,
	.follows = on_follows,
	.candidate = on_candidate,
	.appended = on_appended,
	.executed = on_executed,
	.transaction_bytes = on_transaction_bytes,
	.fitting = on_fitting,
	.submitted = on_submitted,
	.transaction_key = on_transaction_key,
	.transaction_item = on_transaction_item,
	.valid = on_valid,
	.apply_tentative = on_apply_tentative,
	.confirm = on_confirm,
	.rollback = on_rollback,
	.revoked = on_revoked,
	.read = on_read,
	.forget = on_forget,
	.has_signed = on_has_signed,
	.fail = on_fail,
	.told_again = on_told_again,
	.overdue = on_overdue,
};

void recorder_leave_host(struct world *world)
{
	struct tape_deck *deck = world->deck;
	assert(world->side == TAPE_HOST);
	tape_note_world(world);
	deck->recorder.checksum = (uint16_t)deck->checksum;
	deck->recorder.flags_left = tape_flags(deck);
	deck->recorder.first_record = world->digest.n;
	deck->recorder.host = world->ops;
	world->ops = &recorder_ops;
	world->side = TAPE_TRAFFIC;
}
