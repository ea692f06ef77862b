/* Warns of parts that make a training slow. */
#include "cautions.h"
#include "machine_times.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "engine/topology.h"
#include "scenarios/parts.h"
#include "scenarios/plugin_types.h"
#include "scenarios/population.h"
#include "scenarios/run_length.h"
#include "workloads/app.h"
#include "workloads/rewards.h"
#include "workloads/rule_program.h"
#include "workloads/rules.h"
#include "workloads/training_outline.h"

#include <stdio.h>

#define NOTED_S 2.5 /* a part that takes less in a whole run gets no warning */

struct cost {
	double round_s;
	const char *advice;
};

/* `rule_s` is the time of one aggregation. */
static struct cost cost_of(const struct scenario *scenario, const struct scenario_part *part, double rule_s)
{
	const struct registry *registry = part->kind->registry;
	if (registry == &attack_registry &&
		attack_number(part->value.settings, attack_n_candidates(scenario, part->index)) == 0) {
		return (struct cost){0};
	}
	if (registry == &attack_registry && plugin_declares(&part->value, "needs an exchange") &&
		scenario->network.topology.plugin == topology_registry.plugins[0]) {
		/* On the full topology, each honest node gets its own lie about the model, which is made from all models. */
		rule_s *= scenario_n_reporters(scenario) - attack_number(part->value.settings, scenario_n_reporters(scenario));
	}
	double decision_s = rule_s;
	if (scenario->aggregator.plugin->self != 0 && rule_program_of(&scenario->aggregator) == NULL) {
		decision_s *= SCRIPT_FACTOR;
	}
	if (plugin_declares(&part->value, "tries hundreds of decisions")) {
		decision_s *= plugin_declares(&scenario->aggregator, "prepares the honest reports once") ? PREPARED_SHARE : 1;
		const bool stalls = plugin_declares(&scenario->aggregator, "converges slowly near a report");
		return (struct cost){700 * decision_s + (stalls ? SLOW_SEARCH_S : 0),
			"`search: quick` is about 30 times as fast, but moves the aggregate up to 30 % less far"};
	}
	if (plugin_declares(&part->value, "tries some decisions")) {
		return (struct cost){20 * decision_s, "`alie` needs no search"};
	}
	if (registry == &reward_registry) {
		return (struct cost){scenario_n_reporters(scenario) * rule_s,
			"rewards repeat the aggregation for each gradient, so fewer nodes or a smaller `workload.cohort` help most"};
	}
	const bool sees_gradients = registry == &attack_registry || registry == &aggregator_registry ||
		registry == &scorer_registry;
	const struct rule_program_settings *program = sees_gradients ? rule_program_of(&part->value) : NULL;
	if (program != NULL) {
		if (program->binary) {
			return (struct cost){BINARY_FACTOR * rule_s,
				"all gradients are copied to another process, so a smaller `workload.model` or fewer nodes help most"};
		}
		return (struct cost){100 * rule_s, "the program gets the numbers as text, and `binary: on` is much faster"};
	}
	if (sees_gradients && part->value.plugin->self != 0) {
		return (struct cost){SCRIPT_FACTOR * rule_s,
			"a script reads the numbers one by one, so use a smaller `workload.model`, or a plugin in C"};
	}
	return (struct cost){0};
}

static void describe(struct cost cost, double n_rounds, char *predicate, size_t size)
{
	const double run_s = cost.round_s * n_rounds;
	const bool is_long = run_s > 120;
	snprintf(predicate, size, "is slow in this training, and may add about %.0f %s to each run; %s",
		is_long ? run_s / 60 : run_s, is_long ? "minutes" : "s", cost.advice);
}

void slow_training_caution(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct training_outline training = training_outline(&scenario->workload);
	if (!training.is_training) {
		return;
	}
	const struct app *app = app_of(&scenario->workload);
	const double n_weights = app->numbers(scenario->workload.settings), n_gradients = scenario_n_reporters(scenario);
	const double n_rounds = run_n_rounds(scenario);
	char subject[120], predicate[240];
	for (struct scenario_part part = {0}; part_next(scenario, &part);) {
		const struct tree *tree = tree_get(root, part.kind->key);
		const struct cost cost = cost_of(scenario, &part, RULE_S * n_gradients * n_weights);
		if (tree != NULL && cost.round_s * n_rounds > NOTED_S) {
			snprintf(subject, sizeof(subject), "%s: `%s`", part_key(&part).text, part.value.plugin->name);
			describe(cost, n_rounds, predicate, sizeof(predicate));
			take(context, subject, tree->place, predicate);
		}
	}
	const double n_tested = training.work.n_tested_rows *
		(plugin_declares(&scenario->protocol, "offers an exchange") ? n_gradients : 1);
	const struct cost of_tests = {WEIGHT_S * n_weights * n_tested,
		"a larger `workload.evaluate_every` makes fewer tests, and trains the same model"};
	if (n_tested > 4 * training.work.n_trained_rows && of_tests.round_s * n_rounds > NOTED_S) {
		describe(of_tests, n_rounds, predicate, sizeof(predicate));
		take(context, "workload: testing the model", tree_get(root, "workload")->place, predicate);
	}
}
