/* Eventual consistency: Bayou [terry1995] without its primary and its merge procedures.
 *
 * A validator stamps a transaction, executes and answers it at once, and sends it to the others. The stamped transaction is a
 * write, and the laboratory knows it as an instance. Each replica executes its writes in the order of their stamps.
 * Anti-entropy between random pairs delivers the writes that were lost on their first way.
 *
 * An origin is a validator from its start until it loses its disk. A version vector has a time for each origin. The replica
 * holds all of this origin's writes up to that time, and the origin will stamp no further one up to it.
 *
 * All replicas share one list of the writes, in the run's arena. The other state is on stable storage, which takes no time.
 *
 * If a client gets no reply within `client_timeout`, it sends its transaction to the next validator. The transaction
 * can then receive two timestamps, of which the earlier one determines its place in the order.
 *
 * In the workload `jobs`, a command may be rejected once the final order is known, and its sender must then submit
 * it again. If workers claim jobs themselves (`market: claim`), several of them can also win the same job. Both
 * effects increase `transactions_per_item`. The invariant `index` requires that outside observers of the log see
 * each event exactly once. It is not checked, because under `eventual` they also see events that are later undone. */
#include "base/sort_order.h"
#include "numbered_ring.h"
#include "sim/services.h"
#include "solo.h"

#include <stdio.h>

enum {
	EVENTUAL_WRITE = MESSAGE_PROTOCOL, /* instance; extra: the stamp's time; digest: the transaction; body: its batch */
	EVENTUAL_VECTOR,                   /* begins an exchange; this and the next two have a struct offer as their body */
	EVENTUAL_PULL,                     /* the peer's vector, and the writes that the initiator lacks */
	EVENTUAL_PUSH,                     /* the writes that the peer lacks */
};

enum { TIMER_EXCHANGE };

#define HEADER_BYTES 32
#define STAMP_BYTES 16 /* time, validator, and a serial number that shows gaps */
#define OFFER_BYTES_MAX (UINT64_C(1) << 31)
#define VALIDATORS_MAX 2048

struct eventual_settings {
	sim_time interval_ns;
};

struct stamp {
	sim_time ns;
	uint32_t validator, instance;
};

struct write {
	struct stamp stamp;
	const struct batch *batch;
	uint32_t origin, previous; /* previous: the origin's instance before this one; 0: none */
};

struct writes {
	struct write *ring; /* by instance */
	size_t capacity;
	uint64_t n_dropped, last;
	uint32_t n_origins;
	bool may_lose_disks;
	struct stamp *scratch;
	size_t scratch_capacity;
};

struct origin {
	sim_time vector_ns;
	uint32_t newest; /* the latest of its instances that the replica holds; 0: none */
};

struct eventual {
	uint32_t own;       /* the validator's present origin */
	sim_time latest_ns; /* the validator's next stamp is later */
	struct origin *origins;
	size_t n_origins, origins_capacity;
	struct stamp *log; /* in order; the writes before `first` are final */
	size_t first, n, capacity;
	uint64_t settled; /* all instances up to this one are final here */
};

struct offer {
	uint32_t from, to; /* origins */
	uint32_t n_origins, n_writes;
	sim_time *vector;
	struct stamp *writes; /* in order */
};

static struct writes *writes_of(const struct node *node)
{
	return node_common(node, sizeof(struct writes));
}

/* NULL: the instance is 0, or so old that it is final at all replicas. */
static const struct write *write_of(const struct writes *writes, uint64_t instance)
{
	assert(instance <= writes->last);
	return instance <= writes->n_dropped ? NULL : &writes->ring[recent_at(instance, writes->capacity)];
}

/* The instance only separates two origins of one validator. */
static int by_stamp(const void *left, const void *right)
{
	const struct stamp *a = left, *b = right;
	if (a->ns != b->ns) {
		return ORDER(a->ns, b->ns);
	}
	return a->validator != b->validator ? ORDER(a->validator, b->validator) : ORDER(a->instance, b->instance);
}

static void know_origins(struct node *node)
{
	struct eventual *self = node->state;
	const uint32_t n = writes_of(node)->n_origins;
	self->origins = arena_grow(
		node_arena(node), self->origins, sizeof(*self->origins), self->n_origins, n, &self->origins_capacity);
	while (self->n_origins < n) {
		self->origins[self->n_origins++] = (struct origin){0};
	}
}

static bool holds(const struct eventual *self, const struct write *write)
{
	const struct origin *origin = &self->origins[write->origin];
	if (write->stamp.instance > origin->newest) {
		return false;
	}
	if (write->stamp.ns <= origin->vector_ns) {
		return true;
	}
	size_t low = self->first, high = self->n;
	while (low < high) {
		const size_t middle = (low + high) / 2;
		if (by_stamp(&self->log[middle], &write->stamp) < 0) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return low < self->n && self->log[low].instance == write->stamp.instance;
}

static void add_to_scratch(struct node *node, size_t at, struct stamp stamp)
{
	struct writes *writes = writes_of(node);
	writes->scratch = arena_grow(
		node_arena(node), writes->scratch, sizeof(stamp), at, at + 1, &writes->scratch_capacity);
	writes->scratch[at] = stamp;
}

/* --- The log --- */

/* Copies the writes that the replica lacks to the scratch, and returns their number. */
static size_t find_news(struct node *node, const struct stamp *stamps, size_t n)
{
	size_t n_new = 0;
	for (size_t i = 0; i < n; i++) {
		const struct write *write = write_of(writes_of(node), stamps[i].instance);
		if (write != NULL && !holds(node->state, write)) {
			add_to_scratch(node, n_new++, stamps[i]);
		}
	}
	return n_new;
}

/* Bayou: a server undoes the writes that follow a newly received one, and executes them again. The stamps must be in order, so
 * that one undoing serves all of them. The replica skips a transaction that it has executed at an earlier stamp. */
static void insert(struct node *node, const struct stamp *stamps, size_t n, bool reply)
{
	struct eventual *self = node->state;
	const struct writes *writes = writes_of(node);
	size_t n_new = find_news(node, stamps, n), n_kept = self->n;
	self->log = arena_grow(node_arena(node), self->log, sizeof(*self->log), self->n, self->n + n_new, &self->capacity);
	self->n += n_new;
	for (size_t i = 0; i < n_new; i++) {
		const struct write *write = write_of(writes, writes->scratch[i].instance);
		struct origin *origin = &self->origins[write->origin];
		origin->newest = write->stamp.instance > origin->newest ? write->stamp.instance : origin->newest;
		self->latest_ns = write->stamp.ns > self->latest_ns ? write->stamp.ns : self->latest_ns;
		node_committed(node, write->stamp.instance, 0, write->batch);
	}
	uint32_t undone = 0;
	while (n_new > 0) {
		struct stamp *place = &self->log[n_kept + n_new - 1];
		if (n_kept > self->first && by_stamp(&self->log[n_kept - 1], &writes->scratch[n_new - 1]) > 0) {
			*place = self->log[--n_kept];
			undone = place->instance;
		} else {
			*place = writes->scratch[--n_new];
		}
	}
	if (undone != 0) {
		node_log(node, "earlier stamp -> undo the later writes and execute them again");
		node_revoked(node, undone);
	}
	for (size_t i = n_kept; i < self->n; i++) {
		node_apply(node, self->log[i].instance, 0, write_of(writes, self->log[i].instance)->batch, reply);
	}
}

/* Bayou: the server's logical clock follows its real clock, and moves beyond each stamp that it receives. */
static void on_request(struct node *node, transaction_id transaction)
{
	struct eventual *self = node->state;
	struct writes *writes = writes_of(node);
	if (node_executed(node, transaction)) {
		node_log(node, "request already executed -> resend reply");
		node_reply(node, transaction, 0);
		return;
	}
	node_log(node, "request -> stamp, execute and broadcast");
	const sim_time now = node_now(node), next_ns = sim_time_add(self->latest_ns, 1);
	assert(writes->last < UINT32_MAX);
	const struct write write = {{now > next_ns ? now : next_ns, node->id, (uint32_t)writes->last + 1},
		node_batch(node, &transaction, 1), self->own, self->origins[self->own].newest};
	writes->ring = recent_grow(
		node_arena(node), writes->ring, sizeof(write), writes->n_dropped + 1, writes->last, &writes->capacity);
	writes->ring[recent_at(++writes->last, writes->capacity)] = write;
	node_proposed(node, write.stamp.instance, (uint64_t)write.stamp.ns, write.batch);
	struct message *message = node_message(
		node, EVENTUAL_WRITE, CLASS_AGREEMENT, HEADER_BYTES + STAMP_BYTES + write.batch->size_bytes);
	message->instance = write.stamp.instance;
	message->extra = (uint64_t)write.stamp.ns;
	message->digest = transaction;
	message->body = write.batch;
	node_multicast(node, message);
	insert(node, &write.stamp, 1, true);
}

/* --- Anti-entropy --- */

/* Moves the vector over the writes that have arrived without a gap, and the own entry to the present. */
static void advance_vector(struct node *node)
{
	struct eventual *self = node->state;
	const struct writes *writes = writes_of(node);
	for (struct origin *origin = self->origins; origin < self->origins + self->n_origins; origin++) {
		sim_time reached_ns = origin->vector_ns;
		for (const struct write *write = write_of(writes, origin->newest);
			 write != NULL && write->stamp.ns > origin->vector_ns; write = write_of(writes, write->previous)) {
			if (!holds(self, write)) {
				reached_ns = origin->vector_ns;
			} else if (write->stamp.ns > reached_ns) {
				reached_ns = write->stamp.ns;
			}
		}
		origin->vector_ns = reached_ns;
	}
	self->latest_ns = node_now(node) > self->latest_ns ? node_now(node) : self->latest_ns;
	self->origins[self->own].vector_ns = self->latest_ns;
}

/* Adds the writes beyond the peer's vector to the offer, and returns their size. If they are too many for one message, the
 * offer's vector ends before the first one that is left out. */
static uint64_t add_writes(struct node *node, struct offer *offer, const struct offer *peer)
{
	const struct eventual *self = node->state;
	const struct writes *writes = writes_of(node);
	size_t n = 0;
	for (uint32_t i = 0; i < self->n_origins; i++) {
		const sim_time known_ns = i < peer->n_origins ? peer->vector[i] : 0;
		for (const struct write *write = write_of(writes, self->origins[i].newest);
			 write != NULL && write->stamp.ns > known_ns; write = write_of(writes, write->previous)) {
			if (holds(self, write)) {
				add_to_scratch(node, n++, write->stamp);
			}
		}
	}
	if (n == 0) {
		return 0;
	}
	sort_stable(writes->scratch, n, sizeof(*writes->scratch), by_stamp);
	offer->writes = node_passing(node, n * sizeof(*offer->writes));
	uint64_t bytes = 0;
	for (; offer->n_writes < n && bytes < OFFER_BYTES_MAX; offer->n_writes++) {
		offer->writes[offer->n_writes] = writes->scratch[offer->n_writes];
		bytes += STAMP_BYTES + write_of(writes, writes->scratch[offer->n_writes].instance)->batch->size_bytes;
	}
	for (uint32_t i = 0; i < offer->n_origins && offer->n_writes < n; i++) {
		const sim_time most_ns = writes->scratch[offer->n_writes].ns - 1;
		offer->vector[i] = offer->vector[i] < most_ns ? offer->vector[i] : most_ns;
	}
	return bytes;
}

/* Sends the vector, with the writes that the sender of `peer` lacks. `peer` NULL: the exchange begins. */
static void send_offer(struct node *node, unsigned kind, uint32_t to, const struct offer *peer)
{
	const struct eventual *self = node->state;
	if (!node_reaches(node, to)) {
		return; /* the topology has changed */
	}
	struct offer *offer = node_passing(node, sizeof(*offer));
	*offer = (struct offer){self->own, peer == NULL ? 0 : peer->from, (uint32_t)self->n_origins,
		.vector = node_passing(node, self->n_origins * sizeof(sim_time))};
	for (size_t i = 0; i < self->n_origins; i++) {
		offer->vector[i] = self->origins[i].vector_ns;
	}
	uint64_t bytes = HEADER_BYTES + self->n_origins * sizeof(sim_time);
	bytes += peer == NULL ? 0 : add_writes(node, offer, peer);
	if (kind == EVENTUAL_PUSH && offer->n_writes == 0) {
		return;
	}
	assert(bytes <= UINT32_MAX);
	struct message *message = node_message(node, kind, CLASS_CONTROL, (uint32_t)bytes);
	message->body = offer;
	node_send(node, to, message);
}

static void on_offer(struct node *node, const struct message *message)
{
	struct eventual *self = node->state;
	const struct offer *offer = message->body;
	if (message->kind != EVENTUAL_VECTOR) {
		if (offer->to != self->own) {
			node_log(node, "answer to a vector from before the disk was lost -> ignore");
			return;
		}
		insert(node, offer->writes, offer->n_writes, false);
		for (uint32_t i = 0; i < offer->n_origins; i++) {
			struct origin *origin = &self->origins[i];
			origin->vector_ns = offer->vector[i] > origin->vector_ns ? offer->vector[i] : origin->vector_ns;
		}
	}
	if (message->kind != EVENTUAL_PUSH) {
		node_log(node, "version vector -> send the writes that the peer lacks");
		advance_vector(node);
		send_offer(node, message->kind == EVENTUAL_VECTOR ? EVENTUAL_PULL : EVENTUAL_PUSH, message->from, offer);
	}
}

/* Bayou: without a primary, a write is stable once its stamp is below the clocks of all servers. A validator that loses its
 * disk forgets what it has promised about its clock, so nothing is final in a run with faulty disks. */
static void find_final_writes(struct node *node)
{
	struct eventual *self = node->state;
	struct writes *writes = writes_of(node);
	sim_time final_ns = writes->may_lose_disks ? 0 : SIM_NEVER;
	for (size_t i = 0; i < self->n_origins; i++) {
		final_ns = self->origins[i].vector_ns < final_ns ? self->origins[i].vector_ns : final_ns;
	}
	while (self->settled < writes->last && write_of(writes, self->settled + 1)->stamp.ns <= final_ns) {
		self->settled++;
	}
	while (self->first < self->n && self->log[self->first].ns <= final_ns) {
		self->first++;
	}
	if (2 * self->first > self->n) {
		self->n -= self->first;
		memmove(self->log, self->log + self->first, self->n * sizeof(*self->log));
		self->first = 0;
	}
	assert(node_executed_by_all(node) >= writes->n_dropped);
	writes->n_dropped = node_executed_by_all(node);
}

static sim_time interval_ns(const void *settings)
{
	return ((const struct eventual_settings *)settings)->interval_ns;
}

static void timer(struct node *node, unsigned which)
{
	assert(which == TIMER_EXCHANGE);
	know_origins(node);
	advance_vector(node);
	find_final_writes(node);
	uint32_t n_peers;
	const uint32_t *peers = node_peers(node, &n_peers);
	if (n_peers > 0) {
		node_log(node, "interval -> send the version vector to a random peer");
		send_offer(node, EVENTUAL_VECTOR, peers[random_below(&node->stream, n_peers)], NULL);
	}
	node_timer_set(node, TIMER_EXCHANGE, sim_time_add(node_now(node), interval_ns(node->settings)));
}

/* --- The plugin --- */

static void receive(struct node *node, const struct message *message)
{
	know_origins(node);
	if (message->kind == MESSAGE_REQUEST) {
		on_request(node, (transaction_id)message->instance);
	} else if (message->kind == EVENTUAL_WRITE) {
		const struct write *write = write_of(writes_of(node), message->instance);
		if (write != NULL) {
			insert(node, &write->stamp, 1, false);
		}
	} else {
		on_offer(node, message);
	}
}

/* Validators are not synchronised, so the first exchange comes at a random time of the first interval. */
static void schedule_first_exchange(struct node *node)
{
	const sim_time wait_ns = (sim_time)random_below(&node->stream, (uint64_t)interval_ns(node->settings));
	node_timer_set(node, TIMER_EXCHANGE, sim_time_add(node_now(node), wait_ns));
}

static void start(struct node *node)
{
	struct writes *writes = writes_of(node);
	((struct eventual *)node->state)->own = node->id;
	writes->n_origins = node->n_validators;
	if (node_stores(node, &(struct plugin_value){NULL, NULL})) {
		node_use_disk(node);
		writes->may_lose_disks = true;
	}
	schedule_first_exchange(node);
}

/* A validator without its disk cannot tell which of its writes the others hold, so it continues as a new origin. */
static void restart(struct node *node)
{
	struct eventual *self = node->state;
	if (node_wiped(node)) {
		node_log(node, "disk lost -> begin with an empty log");
		assert(self->settled == 0);
		node_forget(node);
		self->own = writes_of(node)->n_origins++;
		self->latest_ns = 0;
		self->n_origins = self->n = 0;
	}
	schedule_first_exchange(node);
}

static uint64_t settled(const struct node *node)
{
	return ((const struct eventual *)node->state)->settled;
}

static bool stores(const void *settings)
{
	return true;
}

/* A run waits for several exchanges before it gives up on the replicas' agreement. */
static struct protocol_patience patience(const void *settings)
{
	return (struct protocol_patience){interval_ns(settings), interval_ns(settings), false};
}

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	*param = NULL;
	snprintf(error, 256, "`eventual` allows at most %d validators, since each keeps a version vector of all: got %u",
		VALIDATORS_MAX, shape->n_validators);
	return shape->n_validators <= VALIDATORS_MAX;
}

static const struct param params[] = {
	{PARAM(DURATION, "interval", struct eventual_settings, interval_ns), RANGE(SIM_TIMER_MIN, 9e18), .fallback = "1 s",
		.unit = "s",
		.own_default = "here, the interval is the time between anti-entropy exchanges, and not between blocks",
		.help = "time between two anti-entropy exchanges, in each of which a validator synchronises with one random "
				"peer. Each validator's first exchange happens at a random time within the first interval"},
	PARAM_END,
};

static const char *const message_names[] = {"write", "vector", "pull", "push", NULL};
static const struct message_field write_fields[] = {MESSAGE_FIELD("instance", FIELD_INDEX, instance),
	MESSAGE_FIELD("stamp", FIELD_TIME, extra), MESSAGE_FIELD("transaction", FIELD_TRANSACTION, digest),
	MESSAGE_FIELDS_END};
static const struct message_field offer_fields[] = {
	BODY_FIELD("writes", FIELD_COUNT, struct offer, n_writes), MESSAGE_FIELDS_END};
static const struct message_format messages[] = {
	{write_fields}, {offer_fields}, {offer_fields}, {offer_fields}, {NULL}};
static const struct timer_kind timers[] = {{"exchange", "protocol.interval"}, {NULL, NULL}};
static const struct protocol_words words = {.timers = timers};

const struct protocol protocol_eventual = {
	.plugin = {PLUGIN("eventual", params, struct eventual_settings),
		.summary = "eventual consistency, as in Bayou (Terry et al., SOSP 1995): validators reply to clients at "
				   "once, and their states converge later",
		.facts = "promises convergence", .finish = finish},
	.solo = true,
	.finality = FINALITY_PROBABLE,
	.relays = true,
	.client = CLIENT_OWN_FIRST,
	.state_size = sizeof(struct eventual),
	.message_names = message_names,
	.messages = messages,
	.words = &words,
	.faulty_most = solo_faulty_most,
	.faulty_rule = "n > f",
	.quorum = solo_quorum,
	.reply_quorum = solo_reply_quorum,
	.patience = patience,
	.stores = stores,
	.start = start,
	.receive = receive,
	.timer = timer,
	.restart = restart,
	.view = solo_view,
	.leader = solo_leader,
	.settled = settled,
	.forgets_batches = true,
	.settles_for_good = true,
	.signing = SIGNING_ADDED,
};
