/* Invariants about clients' answers.
 *
 * - exactly-once: no validator proposes a transaction that it has executed itself, unless its reply cache is
 *   lost. A transaction may be in two instances, since a new leader may not know of the first. Replicas then
 *   skip it.
 * - durability: an accepted answer stays valid. The instance never gets another batch, and at the end of the
 *   run every honest live validator that has reached the instance has executed the transaction there.
 * - liveness: after the end of all faults and attacks, outstanding items never wait longer than
 *   `liveness_after` for the next acceptance.
 *
 * The first two hold for ordered protocols, and durability only for certain finality. The checks cost one
 * look-up for each transaction and one pass at the end. */
#include "base/memory.h"
#include "clients/clients.h"
#include "mempool/mempool.h"
#include "replicas/replicas.h"
#include "clients/transaction_store.h"
#include "client_promises.h"
#include "clients/item_arrivals.h"
#include "workloads/outside.h"

#include <stdlib.h>

bool durability_is_promised(const struct lab *lab)
{
	return lab->scenario->checkers && lab->protocol->ordered && !lab->replicas->revocable;
}

void exactly_once_proposed(
	struct node *node, struct instance_record *record, uint64_t instance, const struct batch *batch)
{
	struct lab *lab = lab_of(node);
	/* An instance that another validator has proposed is proposed again unchanged. */
	if (!lab->scenario->checkers || !lab->protocol->ordered || node->byzantine || record->proposer != NODE_NONE ||
		instance <= replica_of(lab, node->id)->applied) {
		return;
	}
	if (lab->mempool != NULL) { /* a repeated request may be in two batches */
		record->reproposed |= mempool_has_executed_any(node, instance, batch);
		return;
	}
	for (uint32_t i = 0; i < batch->n && !record->reproposed; i++) {
		record->reproposed = replica_has_executed(replica_of(lab, node->id), batch->transactions[i]);
	}
}

void exactly_once_skipped(struct node *node, uint64_t instance, transaction_id transaction)
{
	struct lab *lab = lab_of(node);
	if (!lab->scenario->checkers || !lab->protocol->ordered || node->byzantine) {
		return;
	}
	struct instance_record *record = watch_instance(lab, instance);
	if (!record->reproposed) {
		return;
	}
	record->reproposed = false; /* reported once */
	uint64_t first = lab->replicas->keeps_replies ? replica_reply_of(lab, node->id, transaction).instance
		: transaction < lab->transactions->first  ? 0 /* discarded */
												  : transaction_of(lab, transaction)->instance;
	watch_violated(lab, "exactly-once", record->proposer, node->id, instance, first, transaction,
		"the first validator proposed a transaction (value_b) that it had already executed, in an earlier instance "
		"(value_a)");
}

void durability_recommitted(struct node *node, const struct instance_record *record, uint64_t instance, uint64_t digest)
{
	struct lab *lab = lab_of(node);
	if (durability_is_promised(lab) && record->accepted_digest != 0 && record->accepted_digest != digest) {
		watch_check_violated(lab, "durability", "other-batch", node->id, node->id, instance, record->accepted_digest,
			digest,
			"a client accepted an answer from one batch of this instance (value_a), but another batch was committed (value_b)");
	}
}

void durability_accepted(struct lab *lab, transaction_id id, uint64_t instance)
{
	if (!durability_is_promised(lab)) {
		return;
	}
	struct transaction *transaction = transaction_of(lab, id);
	if (instance == 0 && lab->clients->tentative_quorum != 0) {
		transaction->instance = 0; /* a view change has rolled it back, and it will be executed again later */
		return;
	}
	if (instance == 0 || instance >= lab->watch->n_instances) {
		watch_violated(lab, "durability", transaction->sent_to, transaction->sent_to, instance, id, 0,
			"a client accepted an answer that no honest validator has computed");
		transaction->instance = 0;
		return;
	}
	transaction->instance = instance; /* replica_execution.c does not change it from here on */
	struct instance_record *record = watch_instance(lab, instance);
	if (record->committed) { /* else (tentative replies) the committed batch is checked at the end */
		record->accepted_digest = record->batch->digest;
	}
}

/* The transactions whose answers were accepted, as bits like `executed` of a replica. */
struct accepted_set {
	uint64_t *bits;
	size_t n_words;
};

static bool was_accepted(const struct transaction *transaction)
{
	return transaction->answered && transaction->instance != 0;
}

static struct accepted_set find_accepted(struct lab *lab)
{
	struct accepted_set accepted = {.n_words = lab->transactions->n / 64 + 1};
	accepted.bits = arena_array(&lab->world.arena, uint64_t, accepted.n_words);
	for (size_t i = lab->transactions->first; i < lab->transactions->n; i++) {
		if (was_accepted(transaction_of(lab, i))) {
			accepted.bits[i >> 6] |= UINT64_C(1) << (i & 63);
		}
	}
	return accepted;
}

/* The first accepted transaction that the validator should have executed and has not; TRANSACTION_NONE: none. */
static transaction_id find_lost(const struct lab *lab, const struct accepted_set *accepted, uint32_t node)
{
	const struct replica *replica = replica_of(lab, node);
	for (size_t w = 0; w < accepted->n_words; w++) {
		uint64_t missing = accepted->bits[w] & ~(w < replica->executed_words ? replica->executed[w] : 0);
		for (; missing != 0; missing &= missing - 1) {
			size_t i = w * 64 + (size_t)__builtin_ctzll(missing);
			if (transaction_of(lab, i)->instance <= replica->applied) {
				return (transaction_id)i;
			}
		}
	}
	return TRANSACTION_NONE;
}

/* Only attackers have executed an accepted request, although the run has waited for the others. That is no violation: a
 * quorum may have stored the request, and a correct protocol may commit it only with the next one. */
static void remark_unchecked(struct lab *lab)
{
	if (lab->ending.phase == PHASE_DRAINING && lab->clients->tentative_quorum == 0) {
		outside_add_note(lab->environment, NOTE("unchecked-durability"));
	}
}

/* Checks that committed batches contain the accepted transactions: counts these for each instance, by what clients
 * accepted and by what the batches contain. */
static void check_places(struct lab *lab)
{
	uint32_t *missing = memory_zeroed(lab->watch->n_instances + 1, sizeof(*missing));
	for (size_t i = lab->transactions->first; i < lab->transactions->n; i++) {
		if (was_accepted(transaction_of(lab, i))) {
			missing[transaction_of(lab, i)->instance]++;
		}
	}
	for (uint64_t instance = 1; instance < lab->watch->n_instances; instance++) {
		const struct instance_record *record = watch_instance(lab, instance);
		if (missing[instance] == 0) {
			continue;
		}
		if (!record->committed) {
			remark_unchecked(lab);
			continue;
		}
		for (uint32_t i = 0; i < record->batch->n; i++) {
			transaction_id id = record->batch->transactions[i];
			if (id < lab->transactions->first || id >= lab->transactions->n) {
				continue; /* discarded, or never submitted */
			}
			missing[instance] -= was_accepted(transaction_of(lab, id)) &&
				transaction_of(lab, id)->instance == instance && missing[instance] > 0;
		}
		if (missing[instance] > 0) {
			watch_violated(lab, "durability", record->first_node, record->first_node, instance, missing[instance],
				record->batch->digest,
				"clients accepted answers from this instance to transactions (value_a: their number) that its "
				"committed batch (value_b) does not contain");
		}
	}
	free(missing);
}

void durability_finish(struct lab *lab)
{
	if (!durability_is_promised(lab) || !lab->app->has_clients) {
		return;
	}
	check_places(lab);
	if (lab->replicas->shares_execution) {
		return; /* each replica has executed the committed batches, or has broken `agreement` */
	}
	struct accepted_set accepted = find_accepted(lab);
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		const struct node *node = &lab->world.nodes[i];
		transaction_id lost = node->byzantine || !node->alive ? TRANSACTION_NONE : find_lost(lab, &accepted, i);
		if (lost != TRANSACTION_NONE) {
			uint64_t instance = transaction_of(lab, lost)->instance;
			watch_check_violated(lab, "durability", "lost-transaction", i, i, instance, lost,
				replica_of(lab, i)->applied,
				"the validator has executed all instances up to this or a later one (value_b), but not a transaction "
				"(value_a) whose answer a client had accepted");
		}
	}
}

/* Liveness. */

static void check_liveness(struct world *world, void *context, uint64_t changed_at)
{
	struct lab *lab = context;
	sim_time after = lab->scenario->liveness_after_ns;
	sim_time changed = (sim_time)changed_at;
	if (lab->items->n_accepted == lab->items->n) {
		if (!lab->items->arrivals_over) {
			world_call_at(world, sim_time_add(world->now, after), check_liveness, lab, changed_at);
		}
		return;
	}
	sim_time since = lab->items->waiting_since > changed ? lab->items->waiting_since : changed;
	sim_time due = sim_time_add(since, after);
	if (due > world->now) {
		world_call_at(world, due, check_liveness, lab, changed_at);
		return;
	}
	uint32_t leader = lab->watch->leader < world->n_validators ? lab->watch->leader : 0;
	watch_violated(lab, "liveness", leader, leader, 0, lab->items->n - lab->items->n_accepted, lab->items->n,
		"no item was accepted for `liveness_after`, although all faults and attacks had ended and items were waiting "
		"(value_a of value_b)");
	end_run(lab, VERDICT_STALLED,
		"liveness broken: no item was accepted from %g s to %g s; %llu of %llu items were waiting",
		sim_time_to_s(since), sim_time_to_s(world->now),
		(unsigned long long)real_count(lab, lab->items->n - lab->items->n_accepted),
		(unsigned long long)real_count(lab, lab->items->n));
}

void liveness_start(struct lab *lab)
{
	if (lab->scenario->checkers && lab->scenario->liveness_after_ns != SIM_NEVER) {
		sim_time changed = last_scheduled_change(lab->scenario);
		world_call_at(&lab->world, sim_time_add(changed, lab->scenario->liveness_after_ns), check_liveness, lab,
			(uint64_t)changed);
	}
}
