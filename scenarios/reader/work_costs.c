/* The CPU time of predictors, scorers and aggregators, as a scenario states it. lab/rule_work.h says who pays. */
#include "cautions.h"

#include "base/facts.h"
#include "protocols/questions.h"
#include "workloads/prediction.h"
#include "workloads/rules.h"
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
	return plugin_setting(&scenario->workload, "has the work of a training") != NULL;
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

void rule_costs_caution(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const char *key = rule_cost_key(scenario);
	if (key != NULL && protocol_converges(&scenario->protocol)) {
		take(context, key, tree_place(root, key),
			"is paid again whenever a late report makes a replica of this protocol repeat its log, so an item can cost "
			"a multiple of it");
	}
}
