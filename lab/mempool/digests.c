/* The side of the mempool that faces the protocol. A validator offers the digests of its batches as a client would send
 * requests, and the protocol's reports about digests become reports about their requests.
 *
 * If the protocol answers reads without putting them into the log, these reads bypass the mempool.
 *
 * PBFT's optional fast path for non-conflicting requests treats all digests as conflicting. */
#include "mempool_inner.h"
#include "clients/transaction_store.h"
#include "watch/watch.h"

#include <string.h>

/* Offering digests. */

static struct message *offer_message(struct node *node, transaction_id digest)
{
	struct message *message = node_message(
		node, MESSAGE_REQUEST, CLASS_CLIENT, REQUEST_HEADER_BYTES + MEMPOOL_DIGEST_BYTES);
	message->instance = digest;
	message->flags = lab_of(node)->macs ? MESSAGE_MACS : 0;
	return message;
}

static bool asks_leader(const struct protocol *protocol)
{
	return protocol->client == CLIENT_HINTED || protocol->client == CLIENT_TO_ALL;
}

static void offer(const struct lab *lab, struct node *node, transaction_id digest, bool again)
{
	const struct protocol *protocol = lab->protocol;
	uint32_t to = node->id;
	if (lab->mempool->proposes_own) {
		to = node->id;
	} else if (protocol->client == CLIENT_BROADCAST || (again && asks_leader(protocol))) {
		node_multicast(node, offer_message(node, digest));
	} else if (protocol->client == CLIENT_COORDINATOR) {
		to = 0;
	} else if (asks_leader(protocol) && protocol->leader(node) != NODE_NONE) {
		to = protocol->leader(node);
	}
	node_send(node, to, offer_message(node, digest));
}

/* Offers the digest to the validator's own protocol, unless that would only pass it on to the leader. */
static void offer_here(const struct lab *lab, struct node *node, transaction_id digest)
{
	if (!asks_leader(lab->protocol) || lab->protocol->leader(node) == node->id) {
		node_send(node, node->id, offer_message(node, digest));
	}
}

static void offer_again(struct world *world, void *context, uint64_t n_attempts);

static void wait_for_execution(struct lab *lab, struct pooled_batch *batch, uint64_t n_attempts)
{
	const struct protocol *protocol = lab->protocol;
	const void *settings = lab->scenario->protocol.settings;
	sim_time planned_ns = protocol->planned_wait_ns != NULL ? protocol->planned_wait_ns(settings) : 0;
	world_call_at(&lab->world, sim_time_add(retry_at(lab, n_attempts), planned_ns), offer_again, batch, n_attempts);
}

static void offer_again(struct world *world, void *context, uint64_t n_attempts)
{
	struct pooled_batch *batch = context;
	struct node *node = &world->nodes[batch->origin];
	if (execution_has(node, batch->digest) || world_defer(world, node->id, offer_again, context, n_attempts)) {
		return;
	}
	if (node->alive) {
		timer_acts(node, MEMPOOL_RETRY, retry_wait_ns(world->host, n_attempts));
		node_log(node, "a batch is not executed yet -> offer its digest again");
		offer(world->host, node, batch->digest, true);
	}
	wait_for_execution(world->host, batch, n_attempts + 1);
}

static void begin_waiting(struct lab *lab, struct node *node, struct pooled_batch *batch)
{
	assert(batch->origin == node->id);
	batch->next_offered = lab->mempool->offered[node->id];
	lab->mempool->offered[node->id] = batch;
	if (node_may_miss(node) || asks_leader(lab->protocol)) {
		wait_for_execution(lab, batch, 0);
	}
}

/* If the protocol wants each request at all validators, each of them has it from its own primary. */
void digest_learn(struct lab *lab, struct node *node, struct pooled_batch *batch)
{
	if (lab->protocol->client == CLIENT_BROADCAST && !lab->mempool->proposes_own) {
		node_send(node, node->id, offer_message(node, batch->digest));
	} else if (batch->origin == node->id) {
		offer(lab, node, batch->digest, false);
	}
	if (batch->origin == node->id) {
		begin_waiting(lab, node, batch);
	}
}

static void number_digest(struct lab *lab, struct pooled_batch *batch)
{
	struct mempool *mempool = lab->mempool;
	if (batch->digest != TRANSACTION_NONE) {
		return;
	}
	mempool->certified = arena_grow(&lab->world.arena, mempool->certified, sizeof(struct pooled_batch *),
		mempool->n_certified, mempool->n_certified + 1, &mempool->certified_capacity);
	batch->digest = (transaction_id)mempool->n_certified;
	mempool->certified[mempool->n_certified++] = batch;
}

void digest_receive(struct lab *lab, struct node *node, struct pooled_batch *batch)
{
	if ((!lab->mempool->proposes_own || batch->origin == node->id) && node->alive) {
		number_digest(lab, batch);
		offer_here(lab, node, batch->digest);
	}
}

void digest_certify(struct lab *lab, struct node *node, struct pooled_batch *batch)
{
	struct mempool *mempool = lab->mempool;
	number_digest(lab, batch);
	if (mempool->primaries != NULL) {
		node_log(node, "a quorum has acknowledged the batch -> keep its digest for the next header");
		primary_add(lab, batch);
		return;
	}
	node_log(node, "a quorum has acknowledged the batch -> offer its digest to the protocol");
	if (mempool->voters == NULL) { /* otherwise each validator offers it when it stores the batch */
		offer(lab, node, batch->digest, false);
	}
	begin_waiting(lab, node, batch);
}

/* A new leader knows nothing of the digests that its predecessor had not proposed. */
static void offer_to_leader(struct node *node, uint32_t leader)
{
	struct pooled_batch **at = &lab_of(node)->mempool->offered[node->id];
	while (*at != NULL) {
		if (execution_has(node, (*at)->digest)) {
			*at = (*at)->next_offered;
		} else {
			node_send(node, leader, offer_message(node, (*at)->digest));
			at = &(*at)->next_offered;
		}
	}
}

static void leads(struct node *node, uint64_t view, enum lead_cause cause)
{
	lab_of(node)->mempool->inner.leads(node, view, cause);
	offer_to_leader(node, node->id);
}

static void follows(struct node *node, uint64_t view, uint32_t leader)
{
	lab_of(node)->mempool->inner.follows(node, view, leader);
	if (leader != NODE_NONE) {
		offer_to_leader(node, leader);
	}
}

/* From digests to requests. */

static struct expansion **bucket_of(const struct mempool *mempool, uint64_t digest)
{
	return &mempool->expansions[digest >> 1 & (mempool->expansions_capacity - 1)]; /* digests are odd */
}

static struct expansion *find_expansion(const struct mempool *mempool, uint64_t digest)
{
	struct expansion *expansion = *bucket_of(mempool, digest);
	while (expansion != NULL && expansion->requests->digest != digest) {
		expansion = expansion->next;
	}
	return expansion;
}

static void insert_expansion(struct mempool *mempool, struct expansion *expansion)
{
	struct expansion **bucket = bucket_of(mempool, expansion->requests->digest);
	expansion->next = *bucket;
	*bucket = expansion;
}

static void grow_expansions(struct mempool *mempool, struct arena *arena)
{
	struct expansion **old = mempool->expansions;
	size_t n_old = mempool->expansions_capacity;
	mempool->expansions_capacity = n_old == 0 ? 64 : 2 * n_old;
	mempool->expansions = arena_array(arena, struct expansion *, mempool->expansions_capacity);
	for (size_t i = 0; i < n_old; i++) {
		for (struct expansion *expansion = old[i], *next; expansion != NULL; expansion = next) {
			next = expansion->next;
			insert_expansion(mempool, expansion);
		}
	}
}

static struct batch *new_batch(struct arena *arena, uint64_t digest, size_t capacity)
{
	struct batch *batch = arena_alloc(arena, sizeof(*batch) + capacity * sizeof(batch->transactions[0]));
	batch->digest = digest;
	return batch;
}

struct expansion *digests_expand(struct lab *lab, const struct batch *digests)
{
	struct mempool *mempool = lab->mempool;
	struct arena *arena = &lab->world.arena;
	struct expansion *expansion = find_expansion(mempool, digests->digest);
	if (expansion != NULL) {
		return expansion;
	}
	struct batch *known = new_batch(arena, digests->digest, digests->n);
	uint64_t n_requests = 0, size_bytes = 0;
	for (uint32_t i = 0; i < digests->n; i++) {
		const struct pooled_batch *batch = mempool_batch_of(mempool, digests->transactions[i]);
		if (batch != NULL) {
			known->transactions[known->n++] = batch->digest;
			n_requests += batch->requests.n;
			size_bytes += batch->size_bytes;
		}
	}
	assert(n_requests <= UINT32_MAX);
	struct batch *requests = new_batch(arena, digests->digest, n_requests);
	requests->size_bytes = size_bytes < UINT32_MAX ? (uint32_t)size_bytes : UINT32_MAX;
	for (uint32_t i = 0; i < known->n; i++) {
		const struct request_list *list = &mempool->certified[known->transactions[i]]->requests;
		memcpy(&requests->transactions[requests->n], list->ids, list->n * sizeof(*list->ids));
		requests->n += list->n;
	}
	if (++mempool->n_expansions > mempool->expansions_capacity) {
		grow_expansions(mempool, arena);
	}
	expansion = arena_new(arena, struct expansion);
	*expansion = (struct expansion){.digests = known, .requests = requests};
	insert_expansion(mempool, expansion);
	return expansion;
}

const struct expansion *digests_behind(const struct lab *lab, const struct batch *requests)
{
	const struct expansion *expansion = find_expansion(lab->mempool, requests->digest);
	assert(expansion != NULL);
	return expansion;
}

struct request_list requests_in(const struct lab *lab, const struct message *message, transaction_id *one)
{
	if (lab->mempool != NULL && message->kind == MESSAGE_REQUEST) {
		const struct pooled_batch *batch = mempool_batch_of(lab->mempool, message->instance);
		return batch != NULL ? batch->requests : (struct request_list){0};
	}
	if (lab->mempool != NULL && message->kind == MESSAGE_REPLY && message->body != NULL) {
		return ((const struct batch_part *)message->body)->requests;
	}
	if (is_of_worker(lab, message) && message->kind >= MEMPOOL_HEADER) {
		return (struct request_list){0};
	}
	if (is_of_worker(lab, message) && message->kind != MEMPOOL_SUBMISSION) {
		return ((const struct pooled_batch *)message->body)->requests;
	}
	*one = (transaction_id)message->instance;
	return (struct request_list){one, 1};
}

size_t protocol_n_transactions(const struct lab *lab)
{
	return lab->mempool != NULL ? lab->mempool->n_certified : lab->transactions->n;
}

/* The protocol's reports and questions. */

static void proposed(struct node *node, uint64_t instance, uint64_t view, const struct batch *digests)
{
	struct lab *lab = lab_of(node);
	lab->mempool->inner.proposed(node, instance, view, digests_expand(lab, digests)->requests);
}

static void appended(struct node *node, uint64_t index, uint64_t term, uint64_t prev_term, const struct batch *digests)
{
	struct lab *lab = lab_of(node);
	lab->mempool->inner.appended(node, index, term, prev_term, digests_expand(lab, digests)->requests);
}

static bool has_honest_holder(const struct lab *lab, const struct pooled_batch *batch)
{
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		if (has_bit(batch->holders, i) && !lab->world.nodes[i].byzantine) {
			return true;
		}
	}
	return false;
}

/* The invariants `validity` and `availability`: a committed digest has a quorum, and an honest validator has its batch. */
static void check_digests(struct lab *lab, const struct node *node, uint64_t instance, const struct batch *digests)
{
	for (uint32_t i = 0; i < digests->n; i++) {
		const struct pooled_batch *batch = mempool_batch_of(lab->mempool, digests->transactions[i]);
		if (batch == NULL) {
			watch_violated(lab, "validity", node->id, node->id, instance, digests->transactions[i],
				lab->mempool->n_certified, "committed a digest (value_a) that no quorum has acknowledged");
		} else if (!has_honest_holder(lab, batch)) {
			watch_violated(lab, "availability", node->id, batch->origin, instance, batch->number, batch->n_signers,
				"committed a batch (value_a) of the second validator that no honest validator has stored");
		}
	}
}

static void committed(struct node *node, uint64_t instance, uint64_t view, const struct batch *digests)
{
	struct lab *lab = lab_of(node);
	struct expansion *expansion = digests_expand(lab, digests);
	if (!expansion->committed && !node->byzantine) {
		expansion->committed = true;
		lab->mempool->n_digests_committed += digests->n;
		if (lab->scenario->checkers) {
			check_digests(lab, node, instance, digests);
		}
	}
	lab->mempool->inner.committed(node, instance, view, expansion->requests);
}

static uint32_t digest_bytes(const struct node *node, transaction_id digest)
{
	return MEMPOOL_DIGEST_BYTES;
}

static bool is_certified(const struct node *node, transaction_id digest)
{
	return digest < lab_of(node)->mempool->n_certified;
}

static uint32_t fitting(const struct node *node, const transaction_id *digests, uint32_t n)
{
	const struct lab *lab = lab_of(node);
	uint64_t gas = 0;
	for (uint32_t i = 0; i < n; i++) {
		const struct pooled_batch *batch = mempool_batch_of(lab->mempool, digests[i]);
		gas += batch != NULL ? batch->gas : 0;
		if (gas > (uint64_t)lab->scenario->costs.block_gas && i > 0) {
			return i;
		}
	}
	return n;
}

/* A gateway's submission is a message of its validator to itself. A liar may offer a digest that it cannot prove. */
static void receive(struct node *node, const struct message *message)
{
	if (message->kind == MEMPOOL_SUBMISSION) {
		pool_receive(node, message);
	} else if (message->kind == MESSAGE_REQUEST && mempool_batch_of(lab_of(node)->mempool, message->instance) == NULL) {
		node_refuse(node, "no quorum has acknowledged this digest -> refuse it");
	} else {
		lab_of(node)->mempool->inner.receive(node, message);
	}
}

static void receive_with_batches(struct node *node, const struct message *message)
{
	if (!voter_holds_back(lab_of(node), node, message)) {
		receive(node, message);
	}
}

void mempool_start(struct lab *lab, struct host_ops *ops)
{
	struct mempool *mempool = arena_new(&lab->world.arena, struct mempool);
	lab->mempool = mempool;
	mempool->settings = lab->scenario->mempool.settings;
	mempool->inner = *ops;
	mempool->proposes_own = lab->scenario->proposals == PROPOSALS_OWN || lab->protocol->client == CLIENT_OWN_FIRST;
	mempool->offered = arena_array(&lab->world.arena, struct pooled_batch *, lab->world.n_validators);
	grow_expansions(mempool, &lab->world.arena);
	ops->proposed = proposed;
	ops->appended = appended;
	ops->committed = committed;
	ops->transaction_bytes = digest_bytes;
	ops->submitted = is_certified;
	ops->transaction_key = NULL;
	ops->transaction_item = NULL;
	ops->valid = NULL;
	ops->fitting = ops->fitting != NULL ? fitting : NULL;
	ops->receive = receive;
	if (mempool->settings->propose != PROPOSE_CERTIFIED) {
		voters_start(lab);
		ops->receive = receive_with_batches;
	}
	if (lab->protocol->client == CLIENT_HINTED) {
		ops->leads = leads;
		ops->follows = follows;
	}
	pool_workers_start(lab);
	execution_start(lab, ops);
	answers_start(lab, ops);
}
