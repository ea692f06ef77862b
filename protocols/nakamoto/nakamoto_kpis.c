/* KPIs of proof-of-work chains. They refer to the final chain of the run: the longest one that an honest validator
 * follows. */
#include "nakamoto.h"

#include <math.h>

static const struct nakamoto_block *end_of(const struct measured *run)
{
	const struct nakamoto_block *end = nakamoto_of(&run->nodes[0])->tip;
	bool honest = !run->nodes[0].byzantine;
	for (uint32_t i = 1; i < run->n_validators; i++) {
		const struct nakamoto_block *tip = nakamoto_of(&run->nodes[i])->tip;
		if (!run->nodes[i].byzantine && (!honest || tip->height > end->height)) {
			end = tip;
			honest = true;
		}
	}
	return end;
}

double nakamoto_stale_rate(const struct measured *run)
{
	uint64_t n = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		n += nakamoto_of(&run->nodes[i])->n_found;
	}
	return n == 0 ? (double)NAN : 1 - (double)end_of(run)->height / (double)n;
}

/* A withheld branch may count as the final chain: with a lead of two blocks it wins, whatever the others find next
 * (Eyal, Sirer 2014, 4.2), and with most of the power it is never published completely. */
static const struct nakamoto_block *winner_of(const struct measured *run)
{
	const struct nakamoto_block *end = end_of(run), *winner = end;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		const struct nakamoto_pool *pool = nakamoto_of(&run->nodes[i])->pool;
		const struct nakamoto_block *tip = pool == NULL ? end : nakamoto_pool_tip(pool);
		winner = tip->height >= end->height + 2 && tip->height > winner->height ? tip : winner;
	}
	return winner;
}

static double revenue_share(const struct measured *run)
{
	const struct nakamoto_block *end = winner_of(run);
	uint64_t n = 0;
	bool any = false;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		any |= run->nodes[i].byzantine;
	}
	for (const struct nakamoto_block *block = end; any && block->height > 0; block = block->parent) {
		n += run->nodes[block->miner].byzantine;
	}
	return !any || end->height == 0 ? (double)NAN : (double)n / (double)end->height;
}

static double double_spent(const struct measured *run)
{
	const struct nakamoto_block *end = end_of(run);
	uint64_t n_tried = 0, n_won = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		const struct nakamoto *nakamoto = nakamoto_of(&run->nodes[i]);
		n_tried += nakamoto->n_tried;
		for (uint64_t k = 0; k < nakamoto->n_won; k++) {
			n_won += nakamoto_fork(nakamoto->won[k], end) == nakamoto->won[k];
		}
	}
	return n_tried == 0 ? (double)NAN : (double)n_won / (double)n_tried;
}

uint64_t nakamoto_chain_length(const struct measured *run)
{
	return end_of(run)->height;
}

double nakamoto_growth(const struct measured *run)
{
	sim_time now = node_now(&run->nodes[0]);
	return now == 0 ? (double)NAN : (double)end_of(run)->height / sim_time_to_s(now);
}

void nakamoto_count_blocks(const struct measured *run, uint64_t *n_found, uint64_t *n_kept)
{
	for (uint32_t i = 0; i < run->n_validators; i++) {
		n_found[i] = nakamoto_of(&run->nodes[i])->n_found;
		n_kept[i] = nakamoto_of(&run->nodes[i])->n_forgotten;
	}
	for (const struct nakamoto_block *block = end_of(run); block != NULL && block->height > 0; block = block->parent) {
		n_kept[block->miner]++;
	}
}

static bool all_are_linked(const struct measured *run)
{
	uint32_t n_peers = run->n_validators - 1;
	for (uint32_t i = 0; i < run->n_validators && n_peers == run->n_validators - 1; i++) {
		node_peers(&run->nodes[i], &n_peers);
	}
	return n_peers == run->n_validators - 1;
}

static double spread_half(const struct measured *run)
{
	return all_are_linked(run) ? (double)NAN : nakamoto_spread_s(run->nodes, NAKAMOTO_SPREAD_HALF);
}

static double spread_90(const struct measured *run)
{
	return all_are_linked(run) ? (double)NAN : nakamoto_spread_s(run->nodes, NAKAMOTO_SPREAD_90);
}

const struct kpi_table nakamoto_kpis[] = {
	{
		.kpis = (const struct kpi[]){NAKAMOTO_KPI_STALE_RATE,
			{KPI(SHARE, "revenue_share", "attackers' share of blocks", revenue_share), .traits = KPI_OF_SYSTEM,
				.importance = KPI_OUTCOME, .shown = {.heading = "revenue", .decimals = 4, .not_zero = true},
				.help =
					"attackers' fraction of the blocks in the final chain, including a withheld branch that is certain "
					"to win; undefined without an attack on the protocol"},
			{KPI(SHARE, "double_spent", "payments undone", double_spent), .traits = KPI_OF_SYSTEM,
				.importance = KPI_OUTCOME, .shown = {.heading = "double-spent", .decimals = 4, .not_zero = true},
				.help = "fraction of confirmed payments that were reverted by the attack `double-spend`"},
			{KPI(VALUE, "growth_per_s", "growth of the chain", nakamoto_growth), .traits = KPI_OF_SYSTEM,
				.unit = "blocks/s", .more_is_better = true,
				.help = "number of blocks added to the final chain per second"},
			{KPI(TIME, "spread_50_s", "time until half have a block", spread_half),
				.shown = {.heading = "to 50 % s", .decimals = 3},
				.help =
					"mean time for a block to reach half of the validators after its broadcast; undefined in a fully "
					"connected network"},
			{KPI(TIME, "spread_90_s", "time until 90 % have a block", spread_90),
				.shown = {.heading = "to 90 % s", .decimals = 3},
				.help =
					"mean time for a block to reach 90 % of the validators after its broadcast; undefined in a fully "
					"connected network"},
			{0}},
		.view = VIEW_HONEST,
	},
	{0}};
