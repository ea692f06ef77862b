/* KPIs about the probability of the scenario's `rare.event`. Only files of scenarios with such an event have them. */
#include "kpis.h"
#include "measure.h"
#include "rare_events.h"

/* `otherwise`: the value without an estimate. */
#define OF_RARITY(name, otherwise) \
	KPI_IS(name, run->lab->measure->rarity == NULL ? (otherwise) : (double)run->lab->measure->rarity->name)

OF_RARITY(probability, real_nan())
OF_RARITY(runs, 0)
OF_RARITY(reached, real_nan())

const struct kpi_table rarity_kpis = {
	.kpis =
		(const struct kpi[]){
			{KPI(VALUE, "rare_probability", "probability of the rare event", probability), .covers = COVERS_ALL,
				.importance = KPI_OUTCOME, .unit = "probability", .shown = {.heading = "rare", .decimals = -3},
				.help = "probability of `rare.event` in a run of the scenario, estimated without bias by multilevel "
						"splitting; average it over replications"},
			{KPI(COUNT, "rare_runs", "runs simulated for the rare event", runs), .covers = COVERS_ALL,
				.neither_is_better = true, .help = "number of runs simulated to estimate `rare_probability`"},
			{KPI(SHARE, "rare_reached", "progress towards the rare event", reached), .covers = COVERS_ALL,
				.neither_is_better = true,
				.help = "least progress towards `rare.event` among the runs of the estimate's last step, from 0 to 1; "
						"below 1, the event never happened: raise `rare.runs` or choose a more likely event"},
			{0}},
	.view = VIEW_RUN,
};
