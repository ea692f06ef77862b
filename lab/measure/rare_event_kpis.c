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
				.help =
					"estimated probability of the event `rare.event` in a run. The estimate uses multilevel splitting "
					"and is unbiased, so average it over the replications"},
			{KPI(COUNT, "rare_runs", "runs simulated for the rare event", runs), .covers = COVERS_ALL,
				.neither_is_better = true, .help = "number of runs simulated to estimate `rare_probability`"},
			{KPI(SHARE, "rare_reached", "progress towards the rare event", reached), .covers = COVERS_ALL,
				.neither_is_better = true,
				.help =
					"how close the simulation came to the rare event (`rare.event`), from 0 to 1. Multilevel "
					"splitting moves a set of runs towards the event in stages, and this KPI describes the run that "
					"was farthest from it in the last stage. A value below 1 means that the event never happened, so "
					"raise `rare.runs` or choose a more likely event"},
			{0}},
	.view = VIEW_RUN,
};
