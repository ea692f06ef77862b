/* KPIs of the cost of the simulation itself. */
#include "kpis.h"
#include "clients/transaction_store.h"

KPI_IS(events, run->lab->world.events)
KPI_IS(simulated, sim_time_to_s(run->lab->world.now))

static double proposals_refused(const struct measured *run)
{
	const struct transactions *transactions = run->lab->transactions;
	return ratio((double)transactions->n_refused, (double)transactions->n_validated);
}

const struct kpi_table work_kpis = {
	.kpis = (const struct kpi[]){{KPI(COUNT, "events", "events", events), .repeats = KPI_REDUNDANT,
									 .covers = COVERS_ALL, .neither_is_better = true,
									 .help = "number of events that the simulator executed"},
		{KPI(TIME, "simulated_s", "simulated time", simulated), .repeats = KPI_REDUNDANT, .covers = COVERS_ALL,
			.neither_is_better = true, .help = "simulated time at the end of the run"},
		{KPI(SHARE, "proposals_refused", "proposals refused", proposals_refused), .traits = KPI_OF_SYSTEM,
			.help =
				"fraction of proposed values that were voted down: so many validators refused the value that it got "
				"no quorum. Only with `validation`"},
		{0}},
	.view = VIEW_RUN,
};
