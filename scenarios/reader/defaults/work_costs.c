/* The CPU time of predictors, scorers and aggregators, as a scenario states it. lab/replicas/rule_work.h says who pays. */
#include "checks/cautions.h"

#include "protocols/questions.h"
#include "scenarios/machines.h"
#include "workloads/prediction.h"
#include "workloads/rules.h"
#include "workloads/training_outline.h"
#include "workloads/workload.h"

double scenario_rules_ns(const struct scenario *scenario, double n_reports)
{
	const struct workload_common *common = scenario->workload.settings;
	const struct scorer_common *scorer = scenario->scorer.settings;
	const struct aggregator_common *aggregator = scenario->aggregator.settings;
	if (common == NULL || scorer == NULL || aggregator == NULL || common->validation != VALIDATION_OFF) {
		return 0;
	}
	return (double)scorer->cost_ns + n_reports * (double)scorer->report_cost_ns + (double)aggregator->cost_ns;
}

double scenario_work_ns(const struct scenario *scenario)
{
	const struct predictor_common *predictor = scenario->predictor.settings;
	return scenario_rules_ns(scenario, (double)scenario->n_validators) +
		(predictor == NULL ? 0 : (double)predictor->cost_ns);
}

bool scenario_trains(const struct scenario *scenario)
{
	return training_outline(&scenario->workload).is_training;
}

const char *rule_cost_key(const struct scenario *scenario)
{
	const struct scorer_common *scorer = scenario->scorer.settings;
	if (scenario_rules_ns(scenario, 1) == 0) {
		return NULL;
	}
	if (scorer->cost_ns > 0) {
		return "scorer.cost";
	}
	return scorer->report_cost_ns > 0 ? "scorer.cost_per_report" : "aggregator.cost";
}

static bool states_slowdown(const struct tree *like)
{
	bool states = tree_get(like, "slowdown") != NULL;
	for (size_t i = 0; like != NULL && i < like->n && !states; i++) {
		states = states_slowdown(like->values[i]);
	}
	return states;
}

/* All validators predict, but only the voters score. */
static void warn_of_equal_speeds(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct predictor_common *predictor = scenario->predictor.settings;
	const struct tree *compute = tree_at(root, "workload.compute");
	const bool predicts = predictor != NULL && predictor->cost_ns > 0;
	const char *key = predicts ? "predictor.cost" : rule_cost_key(scenario);
	const uint32_t n = (uint32_t)scenario->n_validators, n_paying = predicts ? n : scenario_n_fixed_voters(scenario);
	if (key != NULL && scenario_mixes_machines(scenario, n_paying) && !states_slowdown(tree_at(root, "node.like"))) {
		take(context, key, tree_place(root, key),
			"is the same on all machines. To make it higher on the slower ones, give them a `slowdown`, as in "
			"`{kind: board, slowdown: 4}`");
	}
	if (scenario_trains(scenario) && compute != NULL && compute->kind == TREE_SCALAR &&
		scenario_mixes_machines(scenario, n)) {
		take(context, "workload.compute", compute->place,
			"is the same on all machines, whatever their `slowdown`: list a time for each validator");
	}
}

void rule_costs_caution(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const char *key = rule_cost_key(scenario);
	if (key != NULL && protocol_converges(&scenario->protocol)) {
		take(context, key, tree_place(root, key),
			"can be paid several times for one item, because a late report makes a replica of this protocol execute "
			"its log again");
	}
	warn_of_equal_speeds(scenario, root, take, context);
}
