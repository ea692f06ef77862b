/* `replies: proposer` without a mempool: only the validator that has proposed an instance answers its requests, once the
 * instance is committed. If that validator fails, clients ask again, and all others answer from their reply caches. */
#include "clients/clients.h"
#include "replicas.h"
#include "watch/proposals.h"
#include "membership/membership.h"

#include "protocols/questions.h"

/* All validators answer if the protocol has named no proposer. */
static bool answers(const struct node *node, uint64_t instance)
{
	uint32_t proposer = watch_instance(lab_of(node), instance)->proposer;
	return proposer == node->id || proposer == NODE_NONE;
}

/* The instance may join the proposals of several validators, each of which answers its own requests. */
static void apply_joined(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	replica_apply(node, instance, view, batch, false);
	for (uint32_t i = 0; i < batch->n; i++) {
		if (proposals_is_own(node, instance, batch, i)) {
			replica_answer(lab_of(node), node, batch->transactions[i], (struct log_place){instance, view}, 0);
		}
	}
}

static void apply(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch, bool reply)
{
	const struct lab *lab = lab_of(node);
	if (reply && lab->watch->proposals.of_script != NULL && proposals_are_matched(lab, instance)) {
		apply_joined(node, instance, view, batch);
		return;
	}
	replica_apply(node, instance, view, batch, reply && answers(node, instance));
}

static void confirm(struct node *node, uint64_t instance)
{
	struct lab *lab = lab_of(node);
	const struct tentative_log *log = replica_of(lab, node->id)->tentative;
	assert(log != NULL && log->n > 0);
	struct tentative first = log->batches[log->first];
	replica_confirm(node, instance);
	for (uint32_t i = 0; i < first.batch->n && answers(node, instance); i++) {
		replica_answer(lab, node, first.batch->transactions[i], (struct log_place){instance, first.view}, 0);
	}
}

void proposer_replies_start(struct lab *lab, struct host_ops *ops)
{
	assert(ops->apply == replica_apply);
	/* All validators of a script answer, also if its clients need only one reply. */
	bool all_answer = protocol_is_script(own_protocol(lab)) ||
		!protocol_has_one_reply(lab->protocol, lab->scenario->protocol.settings);
	if (lab->app->has_clients && all_answer) {
		lab->replicas->answers_elsewhere = true;
		ops->apply = apply;
		ops->confirm = confirm;
	}
}
