/* With `propose: received` or `at-once`, a digest proves nothing. A validator therefore handles a message with digests only when it has
 * their batches, and so votes only for batches that it has stored.
 *
 * The validator fetches missing batches from the message's sender at once, as the programs do, and from others after
 * `retry`. If that fails too, or if the validator crashes, the message is lost. Liars do not wait. */
#include "attackers/conduct.h"
#include "mempool_inner.h"

#define N_ATTEMPTS_MAX (DOUBLINGS_MAX + 1)

/* A message that waits for batches. */
struct held_message {
	struct held_message *next;
	struct message message;
	struct pooled_batch **missing; /* the first n_missing; some may have arrived since */
	size_t n_missing, capacity;
	uint32_t validator, n_downs; /* the validator's crashes before the message arrived */
	uint64_t number;             /* among all held messages; 0: the struct is free */
	uint32_t n_attempts;
	unsigned generation;
};

struct voters {
	const struct message_field *batch_field[UINT8_MAX + 1]; /* by kind; NULL: there is none */
	struct held_message **held;                             /* by validator: a list, the oldest first */
	struct held_message *free;                              /* the first one collects the batches of a new message */
	uint64_t n_numbered;
	/* See mempool_has_handled. */
	uint64_t n_held[2];
	unsigned generation;
	bool awaits_older;
};

void voters_start(struct lab *lab)
{
	struct voters *voters = arena_new(&lab->world.arena, struct voters);
	voters->held = arena_array(&lab->world.arena, struct held_message *, lab->world.n_validators);
	const struct message_format *formats = lab->protocol->messages;
	for (unsigned i = 0; formats != NULL && formats[i].fields != NULL; i++) {
		for (const struct message_field *field = formats[i].fields; field->name != NULL; field++) {
			if (field->type == FIELD_BATCH) {
				voters->batch_field[MESSAGE_PROTOCOL + i] = field;
			}
		}
	}
	lab->mempool->voters = voters;
}

/* Finding the batches that a message names. */

static void note_if_missing(struct node *node, uint64_t digest)
{
	struct mempool *mempool = lab_of(node)->mempool;
	struct held_message *held = mempool->voters->free;
	if (digest < mempool->n_certified && !has_stored(mempool->certified[digest], node->id)) {
		held->missing = arena_grow(node_arena(node), held->missing, sizeof(struct pooled_batch *), held->n_missing,
			held->n_missing + 1, &held->capacity);
		held->missing[held->n_missing++] = mempool->certified[digest];
	}
}

static const struct batch *note_digests(void *node, uint64_t instance, uint64_t view, const struct batch *digests)
{
	for (uint32_t i = 0; digests != NULL && i < digests->n; i++) {
		note_if_missing(node, digests->transactions[i]);
	}
	return digests;
}

/* A proposal without a field for its batch, such as Raft's or that of a script, shows its batches to a forger. */
static void note_missing(struct lab *lab, struct node *node, const struct message *message)
{
	const struct message_field *field = lab->mempool->voters->batch_field[message->kind];
	const struct protocol_forgery *forgery = lab->protocol->forgery;
	if (message->kind == MESSAGE_REQUEST && (message->flags & REQUEST_NOTICE) == 0) {
		note_if_missing(node, message->instance);
	} else if (field != NULL) {
		note_digests(node, 0, 0, (const struct batch *)(uintptr_t)message_get(message, field));
	} else if (message->kind >= MESSAGE_PROTOCOL && !mempool_has_kind(message->kind) &&
		forgery->role(message) == ROLE_PROPOSAL) {
		struct message copy = *message;
		forgery->propose(node, &copy, note_digests, node);
	}
}

/* Waiting. */

static bool is_complete(struct held_message *held)
{
	while (held->n_missing > 0 && has_stored(held->missing[held->n_missing - 1], held->validator)) {
		held->n_missing--;
	}
	return held->n_missing == 0;
}

static bool is_lost_in_crash(const struct world *world, const struct held_message *held)
{
	return held->n_downs != world->nodes[held->validator].n_downs;
}

static void remove_held(struct voters *voters, struct held_message *held)
{
	struct held_message **at = &voters->held[held->validator];
	while (*at != held) {
		at = &(*at)->next;
	}
	*at = held->next;
	assert(voters->n_held[held->generation] > 0);
	voters->n_held[held->generation]--;
	held->number = 0;
	held->next = voters->free;
	voters->free = held;
}

static void fetch_again(struct world *world, void *context, uint64_t number)
{
	struct lab *lab = world->host;
	struct held_message *held = context;
	if (held->number != number || world_defer(world, held->validator, fetch_again, context, number)) {
		return;
	}
	struct node *node = &world->nodes[held->validator];
	if (is_lost_in_crash(world, held) || ++held->n_attempts == N_ATTEMPTS_MAX) {
		remove_held(lab->mempool->voters, held);
		return;
	}
	timer_acts(node, MEMPOOL_RETRY, retry_wait_ns(lab, held->n_attempts - 1));
	node_log(node, "a message still waits for a batch -> fetch it from other validators");
	for (size_t i = 0; i < held->n_missing; i++) {
		if (!has_stored(held->missing[i], node->id)) {
			pool_fetch(node, held->missing[i], held->n_attempts);
		}
	}
	world_call_at(world, retry_at(lab, held->n_attempts), fetch_again, held, number);
}

static void fetch_from_sender(struct node *node, const struct held_message *held)
{
	uint32_t sender = held->message.from;
	for (size_t i = 0; i < held->n_missing && sender != node->id && sender < node->n_validators; i++) {
		struct pooled_batch *batch = held->missing[i];
		if (!has_bit(batch->fetchers, node->id)) {
			set_bit(batch->fetchers, node->id);
			mempool_send(node, batch->worker, sender, pool_message(node, MEMPOOL_FETCH, batch));
		}
	}
}

bool voter_holds_back(struct lab *lab, struct node *node, const struct message *message)
{
	struct voters *voters = lab->mempool->voters;
	if (conduct_lies(lab, node->id)) {
		return false;
	}
	if (voters->free == NULL) {
		voters->free = arena_new(&lab->world.arena, struct held_message);
	}
	struct held_message *held = voters->free;
	held->n_missing = 0;
	note_missing(lab, node, message);
	if (held->n_missing == 0) {
		return false;
	}
	voters->free = held->next;
	*held = (struct held_message){.message = *message,
		.missing = held->missing,
		.n_missing = held->n_missing,
		.capacity = held->capacity,
		.validator = node->id,
		.n_downs = lab->world.nodes[node->id].n_downs,
		.number = ++voters->n_numbered,
		.generation = voters->generation};
	voters->n_held[held->generation]++;
	struct held_message **last = &voters->held[node->id];
	while (*last != NULL) {
		last = &(*last)->next;
	}
	*last = held;
	node_log(node, "the message names a missing batch -> fetch it, and handle the message afterwards");
	fetch_from_sender(node, held);
	if (node_may_miss(node)) {
		world_call_at(&lab->world, retry_at(lab, 0), fetch_again, held, held->number);
	}
	return true;
}

void voter_continue(struct lab *lab, struct node *node)
{
	struct voters *voters = lab->mempool->voters;
	for (struct held_message *held = voters->held[node->id], *next; held != NULL && node->alive; held = next) {
		next = held->next;
		if (is_complete(held) && !is_lost_in_crash(&lab->world, held)) {
			const struct message message = held->message;
			remove_held(voters, held);
			node_log(node, "the batches of a waiting message have arrived -> handle it");
			lab->mempool->inner.receive(node, &message);
		}
	}
}

bool mempool_has_handled(struct mempool *mempool)
{
	struct voters *voters = mempool->voters;
	if (voters == NULL) {
		return true;
	}
	if (!voters->awaits_older) {
		voters->generation ^= 1;
	}
	voters->awaits_older = voters->n_held[voters->generation ^ 1] > 0;
	return !voters->awaits_older;
}
