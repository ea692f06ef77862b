/* `pending: set`: the waiting requests of a validator that forgets each request when it sees it in a block. The requests of an
 * abandoned block are therefore lost, unless they arrive again.
 *
 * A leader takes requests in the order of a hash that differs between validators, as it would from a hash table. The set is
 * a binary heap in this order. blocks.known tells its members; entries of other requests are removed when they come first.
 * Requests enter and leave the heap through the queue `waiting`. Memory comes from the arena. */
#include "chained.h"

struct pending_set {
	uint64_t
		*heap; /* a hash in the upper half of each entry, and the request in the lower one; the least comes first */
	size_t n, capacity;
};

void pending_set_start(struct node *node)
{
	chained_of(node)->set = arena_new(node_arena(node), struct pending_set);
}

static void push(struct node *node, transaction_id transaction)
{
	static_assert(sizeof(transaction) == 4, "a request fills half of an entry");
	struct pending_set *set = chained_of(node)->set;
	const uint64_t hashed[] = {node->id, transaction};
	uint64_t entry = node_digest(hashed, sizeof(hashed)) << 32 | transaction;
	set->heap = arena_grow(node_arena(node), set->heap, sizeof(*set->heap), set->n, set->n + 1, &set->capacity);
	size_t at = set->n++;
	for (; at > 0 && entry < set->heap[(at - 1) / 2]; at = (at - 1) / 2) {
		set->heap[at] = set->heap[(at - 1) / 2];
	}
	set->heap[at] = entry;
}

static transaction_id pop(struct pending_set *set)
{
	assert(set->n > 0);
	uint64_t first = set->heap[0], last = set->heap[--set->n];
	size_t at = 0;
	for (size_t child = 1; child < set->n; child = 2 * at + 1) {
		child += child + 1 < set->n && set->heap[child + 1] < set->heap[child];
		if (last <= set->heap[child]) {
			break;
		}
		set->heap[at] = set->heap[child];
		at = child;
	}
	set->heap[at] = last;
	return (transaction_id)first;
}

static bool is_member(const struct node *node, transaction_id transaction)
{
	return growing_bits_test(&chained_of(node)->blocks.known, transaction) && !node_executed(node, transaction);
}

static void push_waiting(struct node *node)
{
	for (struct request_queue *waiting = &chained_of(node)->waiting; waiting->n > 0;) {
		push(node, request_queue_pop(waiting));
	}
}

bool pending_set_has_work(struct node *node)
{
	struct chained *chained = chained_of(node);
	push_waiting(node);
	while (chained->set->n > 0 && !is_member(node, (transaction_id)chained->set->heap[0])) {
		pop(chained->set);
	}
	return chained->set->n > 0;
}

struct block *pending_set_propose(struct node *node, uint32_t max)
{
	struct chained *chained = chained_of(node);
	push_waiting(node);
	while (chained->set->n > 0 && chained->waiting.n < max) {
		transaction_id transaction = pop(chained->set);
		if (is_member(node, transaction)) {
			request_queue_push(&chained->waiting, node_arena(node), transaction);
		}
	}
	struct block *block = blocks_propose(node, &chained->blocks, &chained->waiting, chained->view, max);
	pending_set_forget(node, block->batch);
	return block;
}

void pending_set_forget(struct node *node, const struct batch *batch)
{
	for (uint32_t i = 0; i < batch->n; i++) {
		growing_bits_remove(&chained_of(node)->blocks.known, node_arena(node), batch->transactions[i]);
	}
}
