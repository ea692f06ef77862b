/* The functions of sim/node.h that pass a protocol's reports and questions on to the host. lab/run.c sets the members of
 * struct host_ops that they call. */
#include "tape_inner.h"
#include "world_inner.h"

bool node_executed(const struct node *node, transaction_id transaction)
{
	return node->world->ops->executed(node, transaction);
}

bool node_submitted(const struct node *node, transaction_id transaction)
{
	const struct host_ops *ops = node->world->ops;
	return ops->submitted == NULL || ops->submitted(node, transaction);
}

uint32_t node_transaction_bytes(const struct node *node, transaction_id transaction)
{
	return node->world->ops->transaction_bytes(node, transaction);
}

/* A message has less than 4 GiB. Transactions are so small that ANY_FIT of them always fit. */
#define ANY_FIT 4096
#define BATCH_BYTES_MAX (UINT32_MAX - (1u << 20))

uint32_t node_fitting(const struct node *node, const transaction_id *transactions, uint32_t n)
{
	const struct host_ops *ops = node->world->ops;
	n = ops->fitting == NULL ? n : ops->fitting(node, transactions, n);
	uint64_t bytes = 0;
	for (uint32_t i = 0; i < n && n > ANY_FIT; i++) {
		bytes += node_transaction_bytes(node, transactions[i]);
		n = bytes > BATCH_BYTES_MAX ? i : n;
	}
	return n;
}

uint64_t node_transaction_key(const struct node *node, transaction_id transaction)
{
	const struct host_ops *ops = node->world->ops;
	return ops->transaction_key == NULL ? NODE_KEY_ALL : ops->transaction_key(node, transaction);
}

uint32_t node_transaction_item(const struct node *node, transaction_id transaction)
{
	const struct host_ops *ops = node->world->ops;
	return ops->transaction_item == NULL ? transaction : ops->transaction_item(node, transaction);
}

bool node_valid(const struct node *node, const struct batch *batch)
{
	const struct host_ops *ops = node->world->ops;
	return node->world->all_valid || ops->valid == NULL || ops->valid(node, batch);
}

void node_proposed(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	node->world->ops->proposed(node, instance, view, batch);
}

void node_placed(struct node *node, uint64_t instance, uint64_t view, uint32_t proposer, sim_time sent_ns)
{
	node->world->ops->placed(node, instance, view, proposer, sent_ns);
}

void node_committed(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	node->world->ops->committed(node, instance, view, batch);
}

void node_apply(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch, bool reply)
{
	node->world->ops->apply(node, instance, view, batch, reply);
}

void node_apply_tentative(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	node->world->ops->apply_tentative(node, instance, view, batch);
}

void node_confirm(struct node *node, uint64_t instance)
{
	node->world->ops->confirm(node, instance);
}

void node_rollback(struct node *node, uint64_t instance)
{
	node->world->ops->rollback(node, instance);
}

void node_revoked(struct node *node, uint64_t instance)
{
	node->world->ops->revoked(node, instance);
}

void node_read(struct node *node, transaction_id transaction, uint64_t view)
{
	node->world->ops->read(node, transaction, view);
}

void node_reply(struct node *node, transaction_id transaction, uint64_t view)
{
	node->world->ops->reply(node, transaction, view);
}

void node_asked(const struct node *node, transaction_id transaction, char *out, size_t size)
{
	node->world->ops->asked(node, transaction, out, size);
}

void node_answer(struct node *node, transaction_id transaction, uint64_t result)
{
	node->world->ops->answer(node, transaction, result);
}

void node_fail(struct node *node, const char *why)
{
	node->world->ops->fail(node, why);
}

void node_follows(struct node *node, uint64_t view, uint32_t leader)
{
	node->world->ops->follows(node, view, leader);
}

void node_candidate(struct node *node, uint64_t term)
{
	node->world->ops->candidate(node, term);
}

void node_appended(struct node *node, uint64_t index, uint64_t term, uint64_t prev_term, const struct batch *batch)
{
	node->world->ops->appended(node, index, term, prev_term, batch);
}

bool node_understand(
	struct node *node, transaction_id transaction, const struct program_answer *answer, uint64_t *result, char why[200])
{
	return node->world->ops->understand(node, transaction, answer, result, why);
}

bool node_tells_links(const struct node *node)
{
	return node->world->ops->tells_links(node);
}

static void tell_followers(struct world *world, void *unused, uint64_t argument)
{
	fault_follow(world);
}

void node_leads(struct node *node, uint64_t view, enum lead_cause cause)
{
	struct world *world = node->world;
	world->ops->leads(node, view, cause);
	if (world->side == TAPE_TRAFFIC) {
		recorder_call_host(world, tell_followers, NULL, 0);
	} else {
		fault_follow(world);
	}
}

void node_signed(struct node *node, uint32_t who, uint64_t source, uint64_t target, uint64_t says)
{
	const struct host_ops *ops = node->world->ops;
	if (ops->has_signed != NULL) {
		ops->has_signed(node, who, source, target, says);
	}
}
