/* The transactions that a replica knows and that are not proposed yet: a first-in, first-out ring.
 *
 * The protocols with a leader share it. Memory comes from the arena. */
#ifndef PROTOCOLS_REQUESTS_H
#define PROTOCOLS_REQUESTS_H

#include "sim/node.h"

struct request_queue {
	transaction_id *ring;
	uint32_t first, n, capacity; /* capacity is a power of two */
};

static inline bool request_queue_is_full(const struct request_queue *queue)
{
	return queue->n == queue->capacity;
}

static inline void request_queue_push(struct request_queue *queue, struct arena *arena, transaction_id transaction)
{
	if (queue->n == queue->capacity) {
		uint32_t capacity = queue->capacity == 0 ? 64 : queue->capacity * 2;
		transaction_id *ring = arena_array(arena, transaction_id, capacity);
		for (uint32_t i = 0; i < queue->n; i++) {
			ring[i] = queue->ring[(queue->first + i) & (queue->capacity - 1)];
		}
		queue->ring = ring;
		queue->first = 0;
		queue->capacity = capacity;
	}
	queue->ring[(queue->first + queue->n++) & (queue->capacity - 1)] = transaction;
}

static inline transaction_id request_queue_first(const struct request_queue *queue)
{
	assert(queue->n > 0);
	return queue->ring[queue->first];
}

/* The i-th transaction in the queue. */
static inline transaction_id request_queue_at(const struct request_queue *queue, uint32_t i)
{
	return queue->ring[(queue->first + i) & (queue->capacity - 1)];
}

static inline transaction_id request_queue_pop(struct request_queue *queue)
{
	assert(queue->n > 0);
	transaction_id transaction = queue->ring[queue->first];
	queue->first = (queue->first + 1) & (queue->capacity - 1);
	queue->n--;
	return transaction;
}

/* Removes executed transactions from the head of the queue. Returns whether a transaction is left. */
static inline bool request_queue_has_work(const struct node *node, struct request_queue *queue)
{
	while (queue->n > 0 && node_executed(node, request_queue_first(queue))) {
		request_queue_pop(queue);
	}
	return queue->n > 0;
}

/* Returns the transaction that was popped last to the head of the queue. */
static inline void request_queue_put_back(struct request_queue *queue, transaction_id transaction)
{
	assert(queue->n < queue->capacity);
	queue->first = (queue->first + queue->capacity - 1) & (queue->capacity - 1);
	queue->ring[queue->first] = transaction;
	queue->n++;
}

/* Removes the transactions of the next batch from the queue: the `max` oldest ones, as far as they fit into a block.
 * Without `again`, executed transactions are dropped. Returns their number. */
static inline uint32_t request_queue_take(
	const struct node *node, struct request_queue *queue, uint32_t max, bool again, transaction_id *transactions)
{
	uint32_t n = 0;
	while (n < max && queue->n > 0) {
		transaction_id transaction = request_queue_pop(queue);
		if (again || !node_executed(node, transaction)) {
			transactions[n++] = transaction;
		}
	}
	for (uint32_t n_fitting = n == 0 ? 0 : node_fitting(node, transactions, n); n > n_fitting; n--) {
		request_queue_put_back(queue, transactions[n - 1]);
	}
	return n;
}

#endif
