/* The KPIs of all chained protocols. */
#include "base/memory.h"
#include "base/sort_order.h"
#include "chained.h"

#include <stdlib.h>

/* A number that one validator knows. */
struct report {
	uint64_t value, weight;
};

static int descending(const void *a, const void *b)
{
	uint64_t x = ((const struct report *)a)->value, y = ((const struct report *)b)->value;
	return (x < y) - (x > y);
}

/* O(n log n). */
static double views_given_up(const struct measured *run)
{
	uint32_t n = run->n_validators;
	struct report *given_up = memory_zeroed(n, sizeof(*given_up));
	for (uint32_t i = 0; i < n; i++) {
		given_up[i] = (struct report){chained_of(&run->nodes[i])->n_given_up, chained_weight(&run->nodes[0], i)};
	}
	sort_stable(given_up, n, sizeof(*given_up), descending);
	uint64_t all = 0, weight = 0;
	for (uint32_t i = 0; i < n && weight < chained_quorum_weight(&run->nodes[0]); i++) {
		all = given_up[i].value;
		weight += given_up[i].weight;
	}
	free(given_up);
	return (double)all;
}

/* Each validator knows the blocks for which it voted. A block is lost if a quorum voted for it. O(m log m). */
static double blocks_lost(const struct measured *run)
{
	size_t n = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		n += chained_of(&run->nodes[i])->blocks.n_lost;
	}
	struct report *ids = memory_zeroed(n, sizeof(*ids));
	n = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		const struct blocks *blocks = &chained_of(&run->nodes[i])->blocks;
		for (size_t k = 0; k < blocks->n_lost; k++) {
			ids[n++] = (struct report){blocks->lost[k], chained_weight(&run->nodes[0], i)};
		}
	}
	sort_stable(ids, n, sizeof(*ids), descending);
	uint32_t n_lost = 0;
	uint64_t weight = 0, quorum = chained_quorum_weight(&run->nodes[0]);
	for (size_t i = 0; i < n; i++) {
		uint64_t before = i > 0 && ids[i].value == ids[i - 1].value ? weight : 0;
		weight = before + ids[i].weight;
		n_lost += before < quorum && weight >= quorum;
	}
	free(ids);
	return n_lost;
}

const struct kpi chained_kpis[] = {
	{KPI(COUNT, "blocks_lost", "blocks lost", blocks_lost), .covers = COVERS_ALL,
		.shown = {.heading = "blocks lost", .decimals = 1, .not_zero = true},
		.help = "number of blocks lost to tail forks, that is, non-empty blocks that had a quorum of votes but were "
				"left out of the chain"},
	{KPI(COUNT, "views_given_up", "views given up", views_given_up), .covers = COVERS_ALL,
		.shown = {.heading = "views given up", .decimals = 1, .not_zero = true},
		.help =
			"number of views that timed out, which means that a quorum of validators left the view after a timeout"},
	{0}};

const struct kpi_table chained_kpi_tables[] = {{.kpis = chained_kpis, .view = VIEW_RUN}, {0}};
