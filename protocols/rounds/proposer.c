/* The proposer of each round, and its proposal.
 *
 * With equal power, the proposer of height h and round r is validator (h - 1 + r) mod n.
 *
 * With weights, the rule is that of CometBFT (its specification of proposer selection). In each turn the priority of
 * every validator rises by its power. The validator with the highest priority proposes, or the lowest number among
 * several, and its priority falls by the total power. A height takes one turn. Each further round takes the
 * following turn, which the next height uses again. The turns repeat after (total power)/gcd turns. */
#include "rounds.h"

static void add_turn(struct node *node, struct rounds_turns *turns)
{
	uint32_t n = node->n_validators, chosen = 0;
	if (turns->priorities == NULL) {
		turns->priorities = arena_array(node_arena(node), int64_t, n);
	}
	for (uint32_t i = 0; i < n; i++) {
		turns->priorities[i] += (int64_t)rounds_power(node, i);
		chosen = turns->priorities[i] > turns->priorities[chosen] ? i : chosen;
	}
	turns->priorities[chosen] -= (int64_t)rounds_settings_of(node)->weights.total;
	turns->proposers = arena_grow(
		node_arena(node), turns->proposers, sizeof(*turns->proposers), turns->n, turns->n + 1, &turns->capacity);
	turns->proposers[turns->n++] = chosen;
	uint32_t n_level = 0;
	while (n_level < n && turns->priorities[n_level] == 0) {
		n_level++;
	}
	turns->closed = n_level == n;
}

uint32_t rounds_proposer(struct node *node, uint64_t height, uint64_t round)
{
	uint64_t turn = height - 1 + round;
	if (rounds_settings_of(node)->power.n == 0) {
		return (uint32_t)(turn % node->n_validators);
	}
	struct rounds_turns *turns = node_common(node, sizeof(*turns));
	while (!turns->closed && turns->n <= turn) {
		add_turn(node, turns);
	}
	uint64_t n_turns = turn < turns->n ? turn + 1 : turns->n;
	rounds_of(node)->n_turns = n_turns > rounds_of(node)->n_turns ? n_turns : rounds_of(node)->n_turns;
	return turns->proposers[turn < turns->n ? turn : turn % turns->n];
}

uint32_t rounds_leader(const struct node *node)
{
	const struct rounds *rounds = rounds_of(node);
	uint64_t turn = rounds->height - 1 + rounds->round;
	if (rounds_settings_of(node)->power.n == 0) {
		return (uint32_t)(turn % node->n_validators);
	}
	const struct rounds_turns *turns = node_common(node, sizeof(*turns));
	return rounds->n_turns == 0 ? 0 : turns->proposers[turn % rounds->n_turns];
}

bool rounds_on_request(struct node *node, const struct message *message)
{
	struct rounds *rounds = rounds_of(node);
	transaction_id transaction = (transaction_id)message->instance;
	bool is_relayed = (message->flags & ROUNDS_RELAYED) != 0;
	if ((message->flags & REQUEST_NOTICE) != 0) {
		request_queue_has_work(node, &rounds->noticed);
		request_queue_push(&rounds->noticed, node_arena(node), transaction);
		rounds_start_status(node, false);
		return true;
	}
	if (node_executed(node, transaction) && !is_relayed) {
		node_log(node, "request already executed -> resend reply");
		node_reply(node, transaction, rounds->round);
	}
	if (node_executed(node, transaction)) {
		return false;
	}
	if ((message->flags & REQUEST_OWN) != 0) {
		growing_bits_add(&rounds->own, node_arena(node), transaction);
	}
	bool is_new = growing_bits_add(&rounds->known, node_arena(node), transaction);
	if (is_new) {
		request_queue_push(&rounds->requests, node_arena(node), transaction);
	}
	rounds_start_status(node, false);
	return is_new;
}

#define RELAYED_MAX 16 /* requests at a time */

void rounds_relay(struct node *node, uint32_t to)
{
	const struct rounds *rounds = rounds_of(node);
	const struct request_queue *requests = &rounds->requests;
	uint32_t n = 0;
	for (uint32_t i = 0; i < requests->n && n < RELAYED_MAX; i++) {
		transaction_id transaction = request_queue_at(requests, i);
		if (!node_executed(node, transaction) && !growing_bits_test(&rounds->own, transaction)) {
			struct message *message = node_message(
				node, MESSAGE_REQUEST, CLASS_CLIENT, node_transaction_bytes(node, transaction));
			message->instance = transaction;
			message->flags = ROUNDS_RELAYED;
			node_send(node, to, message);
			n++;
		}
	}
}

bool rounds_has_requests(struct node *node)
{
	struct rounds *rounds = rounds_of(node);
	return request_queue_has_work(node, &rounds->requests) || request_queue_has_work(node, &rounds->noticed);
}

/* Removes transactions that the proposer considers invalid. */
static uint32_t keep_valid(struct node *node, transaction_id *transactions, uint32_t n)
{
	uint32_t n_kept = 0;
	node_log(node, "a transaction is invalid by the proposer's own check -> leave it out");
	for (uint32_t i = 0; i < n; i++) {
		if (node_valid(node, node_batch(node, &transactions[i], 1))) {
			transactions[n_kept++] = transactions[i];
		}
	}
	return n_kept;
}

const struct batch *rounds_next_batch(struct node *node)
{
	const struct request_queue *requests = &rounds_of(node)->requests;
	uint32_t n = 0, max = (uint32_t)rounds_settings_of(node)->batch;
	transaction_id transactions[BATCH_MAX];
	for (uint32_t i = 0; i < requests->n && n < max; i++) {
		transaction_id transaction = request_queue_at(requests, i);
		if (!node_executed(node, transaction)) {
			transactions[n++] = transaction;
		}
	}
	if (n == 0) {
		return node_batch(node, NULL, 0);
	}
	const struct batch *batch = node_batch(node, transactions, n);
	return node_valid(node, batch) ? batch : node_batch(node, transactions, keep_valid(node, transactions, n));
}

bool rounds_has_work(struct node *node)
{
	const struct rounds *rounds = rounds_of(node);
	if (rounds->power_ahead >= rounds->few) {
		return false; /* the height is decided */
	}
	return rounds_has_requests(node) || rounds->now->proposal != NULL || rounds->power_here >= rounds->few;
}
