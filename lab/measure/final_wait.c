#include "final_wait.h"

#include "base/memory.h"
#include "clients/item_arrivals.h"
#include "measure.h"
#include "watch/watch.h"
#include "clients/transaction_store.h"

static struct spent_by spent_so_far(const struct world *world, uint32_t validator)
{
	const struct node_traffic *traffic = world->nodes[validator].traffic;
	return (struct spent_by){traffic->messages_sent, traffic->bytes_sent, world_busy_ns(world, validator),
		world_busy_share(world, validator), world_card_busy_share(world, validator)};
}

struct spent_by spent_by(const struct lab *lab, uint32_t validator)
{
	assert(validator < lab->world.n_validators);
	if (lab->measure->spent.is_final) {
		return lab->measure->spent.by[validator];
	}
	struct spent_by spent;
	FROM_TRAFFIC(&lab->world, validator, spent, spent_so_far(&lab->world, validator));
	return spent;
}

struct traffic_counts traffic_counts(const struct lab *lab)
{
	if (lab->measure->spent.is_final) {
		return lab->measure->spent.traffic;
	}
	struct traffic_counts counts;
	FROM_TRAFFIC(&lab->world, 0, counts, lab->world.traffic->counts);
	return counts;
}

static void note_traffic(const struct lab *lab, struct spent *spent)
{
	if (spent->by == NULL) {
		spent->by = memory_zeroed(lab->world.n_validators, sizeof(*spent->by));
	}
	spent->traffic = traffic_counts(lab);
	for (struct key_account *account = lab->world.accounts.first; account != nullptr; account = account->next) {
		account->n_counted = account->n_messages;
	}
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		spent->by[i] = spent_by(lab, i);
	}
}

void final_wait_may_begin(struct lab *lab)
{
	const struct world *world = &lab->world;
	struct spent *spent = &lab->measure->spent;
	if (spent->by != NULL && lab->ending.phase != PHASE_DRAINING &&
		world->events - spent->events < world->n_validators) {
		return;
	}
	const struct terms *terms = &lab->watch->terms;
	*spent = (struct spent){world->events, lab->watch->n_committed, .by = spent->by,
		.n_transactions = lab->transactions->n, .n_commits = lab->measure->commits.n,
		.proposer_commits = lab->measure->proposer_commits, .first_block = lab->measure->first_block,
		.last_block = lab->measure->last_block, .n_leader_changes = terms->n_changes, .n_elections = terms->n_elections,
		.n_split_votes = terms->n_elections > 0 ? terms_split(terms) : 0};
	note_traffic(lab, spent);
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
	struct spent *spent = &lab->measure->spent;
	const bool has_laggard = lab->ending.phase == PHASE_DRAINING && lab->ending.quiet_until != SIM_NEVER;
	/* Without further events, the work has ended by itself. */
	spent->counts = spent->by != NULL && !world_is_quiet(&lab->world) &&
		(has_laggard || final_wait_load_end(lab) != SIM_NEVER);
	if (!spent->counts) {
		note_traffic(lab, spent);
	}
	spent->is_final = true;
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
