#include "final_wait.h"

#include "base/memory.h"
#include "item_arrivals.h"
#include "measure.h"
#include "watch/watch.h"
#include "transaction_store.h"

struct spent_by spent_by(const struct lab *lab, uint32_t validator)
{
	const struct world *world = &lab->world;
	assert(validator < world->n_validators);
	if (lab->measure->spent.counts) {
		return lab->measure->spent.by[validator];
	}
	return (struct spent_by){world->nodes[validator].messages_sent, world->nodes[validator].bytes_sent,
		world_busy_ns(world, validator), world_busy_share(world, validator), world_card_busy_share(world, validator)};
}

void final_wait_may_begin(struct lab *lab)
{
	const struct world *world = &lab->world;
	struct spent *spent = &lab->measure->spent;
	struct spent_by *by = spent->by;
	if (by == NULL) {
		by = memory_zeroed(world->n_validators, sizeof(*by));
	} else if (lab->ending.phase != PHASE_DRAINING && world->events - spent->events < world->n_validators) {
		return;
	}
	const struct terms *terms = &lab->watch->terms;
	*spent = (struct spent){world->events, lab->watch->n_committed, .lost = world->lost, .cut = world->cut,
		.corrupted = world->corrupted, .duplicated = world->duplicated, .unlinked = world->unlinked,
		.refused = world->refused, .by = by, .n_transactions = lab->transactions->n,
		.n_commits = lab->measure->commits.n, .proposer_commits = lab->measure->proposer_commits,
		.first_block = lab->measure->first_block, .last_block = lab->measure->last_block,
		.n_leader_changes = terms->n_changes, .n_elections = terms->n_elections,
		.n_split_votes = terms->n_elections > 0 ? terms_split(terms) : 0};
	memcpy(spent->messages, world->messages, sizeof(spent->messages));
	memcpy(spent->bytes, world->bytes, sizeof(spent->bytes));
	for (uint32_t i = 0; i < world->n_validators; i++) {
		by[i] = spent_by(lab, i);
	}
}

sim_time final_wait_load_end(const struct lab *lab)
{
	const struct items *items = lab->items;
	const bool has_ended = items->n >= items->max || (items_are_self_paced(lab) && lab->ending.stalled);
	if (lab->measure->left.cause != CAUSE_STARVED || !has_ended) {
		return SIM_NEVER;
	}
	return items->last_acceptance > items->last_arrival ? items->last_acceptance : items->last_arrival;
}

void final_wait_discount(struct lab *lab)
{
	struct world *world = &lab->world;
	struct spent *spent = &lab->measure->spent;
	const bool has_laggard = lab->ending.phase == PHASE_DRAINING && lab->ending.quiet_until != SIM_NEVER;
	/* Without further events, the work has ended by itself. */
	spent->counts = spent->by != NULL && !queue_is_empty(&world->queue) &&
		(has_laggard || final_wait_load_end(lab) != SIM_NEVER);
	if (!spent->counts) {
		return;
	}
	/* The ticks of a workload's clock go on while clients starve. A drain only adds the commits of the last items. */
	if (!has_laggard) {
		packed_keep(&lab->measure->commits, spent->n_commits);
		lab->measure->proposer_commits = spent->proposer_commits;
	}
	lab->measure->first_block = spent->first_block;
	lab->measure->last_block = spent->last_block;
	memcpy(world->messages, spent->messages, sizeof(spent->messages));
	memcpy(world->bytes, spent->bytes, sizeof(spent->bytes));
	world->lost = spent->lost;
	world->cut = spent->cut;
	world->corrupted = spent->corrupted;
	world->duplicated = spent->duplicated;
	world->unlinked = spent->unlinked;
	world->refused = spent->refused;
	for (uint32_t i = 0; i < world->n_validators; i++) {
		world->nodes[i].messages_sent = spent->by[i].messages;
		world->nodes[i].bytes_sent = spent->by[i].bytes;
	}
}

void final_wait_notes(const struct lab *lab)
{
	if (final_wait_load_end(lab) != SIM_NEVER) {
		uint64_t oldest = lab->items->first;
		while (item_of(lab, oldest)->accepted) {
			oldest++;
		}
		const uint32_t client = item_of(lab, oldest)->client, n = lab->world.n_validators;
		outside_add_note(lab->environment,
			NOTE("starved-clients",
				client < n ? PHRASE("the gateway of validator %u", client) : PHRASE("client %u", client - n)));
	}
}
