/* KPIs of PBFT only. */
#include "pbft.h"

#include "results/kpi.h"

#include <math.h>

static double fast_commits(const struct measured *run)
{
	uint64_t n_fast = 0, n_nodes = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		const struct node *node = &run->nodes[i];
		if (!node->byzantine && !node->crashes) {
			n_fast += pbft_of(node)->n_fast;
			n_nodes++;
		}
	}
	return n_nodes > 0 ? (double)n_fast / (double)n_nodes : (double)NAN;
}

const struct kpi_table pbft_kpis[] = {
	{
		.kpis =
			(const struct kpi[]){
				{KPI(VALUE, "fast_commits", "instances committed fast", fast_commits), .covers = COVERS_ALL,
					.more_is_better = true,
					.help =
						"number of instances committed on the fast path, averaged over the honest validators that have never "
						"crashed"},
				{0}},
		.view = VIEW_HONEST,
		.everywhere = true,
	},
	{0}};
