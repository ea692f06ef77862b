/* KPIs of Raft only. */
#include "raft.h"

#include "results/kpi.h"

static double membership_given_up(const struct measured *run)
{
	uint64_t n = 0;
	for (uint32_t i = 0; i < run->n_validators; i++) {
		n += raft_of(&run->nodes[i])->n_changes_given_up;
	}
	return (double)n;
}

const struct kpi_table raft_kpis[] = {
	{
		.kpis =
			(const struct kpi[]){
				{KPI(COUNT, "membership_given_up", "membership changes given up", membership_given_up),
					.covers = COVERS_ALL,
					.help =
						"number of membership changes that were abandoned, because the leader that began them did not "
						"complete them"},
				{0}},
		.view = VIEW_RUN,
		.everywhere = true,
	},
	{0}};
