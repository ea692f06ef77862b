/* See scenarios/population.h. The settings that need reports of validators are refused here, and the plugins by needs.c. */
#include "scenarios/population.h"

#include "point.h"

#include "attacks/candidates.h"
#include "base/facts.h"
#include "workloads/membership.h"
#include "workloads/rewards.h"
#include "workloads/training_outline.h"

uint32_t workload_population(const struct plugin_value *workload)
{
	return training_outline(workload).population;
}

uint32_t scenario_n_reporters(const struct scenario *scenario)
{
	const struct training_outline training = training_outline(&scenario->workload);
	return training.population > 0 ? training.cohort : scenario->shape.n_validators;
}

bool attack_is_by_clients(const struct scenario *scenario, size_t a)
{
	const struct attack *attack = (const void *)scenario->attacks.values[a].plugin;
	return attack != NULL && attack_on_predictions(attack) && workload_population(&scenario->workload) > 0;
}

uint32_t attack_n_candidates(const struct scenario *scenario, size_t a)
{
	const struct membership_common *rule = scenario->membership.settings;
	const uint32_t n = scenario->shape.n_validators;
	if (scenario->n_voters > 0 && scenario->n_voters < n && (rule == NULL || !rule->members.given)) {
		return attack_n_eligible(&scenario->attacks.values[a], n, (uint32_t)scenario->n_voters);
	}
	return attack_is_by_clients(scenario, a) ? workload_population(&scenario->workload) : scenario->shape.n_validators;
}

/* All attacks draw their attackers in the same order, so the largest number includes the others. */
uint32_t scenario_n_false_reporters(const struct scenario *scenario)
{
	const uint32_t population = workload_population(&scenario->workload);
	const uint32_t n = population > 0 ? population : scenario->shape.n_validators;
	struct arena scratch = {0};
	bool *is_named = arena_array(&scratch, bool, n);
	uint64_t n_named = 0, n_drawn = 0;
	for (size_t a = 0; a < scenario->attacks.n; a++) {
		const struct attack_common *common = scenario->attacks.values[a].settings;
		if (common == NULL || common->count > n ||
			!attack_on_predictions((const void *)scenario->attacks.values[a].plugin)) {
			continue;
		}
		for (size_t i = 0; i < common->nodes.n && common->nodes.nodes[i] < n; i++) {
			n_named += !is_named[common->nodes.nodes[i]];
			is_named[common->nodes.nodes[i]] = true;
		}
		if (!common->nodes.given && attack_number(common, n) > n_drawn) {
			n_drawn = attack_number(common, n);
		}
	}
	arena_finish(&scratch);
	return n == 0 ? 0 : (uint32_t)(((n_named + n_drawn) * scenario_n_reporters(scenario) + n - 1) / n);
}

uint32_t read_population(const struct tree *root)
{
	const struct tree *value = tree_at(root, "workload.population");
	int64_t n = 0;
	const bool is_number = value != NULL && value->kind == TREE_SCALAR &&
		quantity_integer(value->text, &n) == QUANTITY_FINE;
	return is_number && n > 0 && n <= SIM_NODES_MAX ? (uint32_t)n : 0;
}

static bool check_attacking_clients(
	struct reader *reader, const struct tree *root, const struct scenario *scenario, size_t a)
{
	const struct attack_common *common = scenario->attacks.values[a].settings;
	const uint32_t n = workload_population(&scenario->workload);
	return common == NULL || !attack_is_by_clients(scenario, a) || common->count <= n ||
		refuse_entry(
			reader, root, "attacks", a, "count", "the attackers are clients, and `workload.population` has only %u", n);
}

bool check_population(struct reader *reader, const struct tree *root, struct scenario *scenario)
{
	const uint32_t n = workload_population(&scenario->workload);
	struct treasury_settings *rewards = scenario->rewards.plugin != NULL ? scenario->rewards.settings : NULL;
	bool good = true;
	if (n == 0) {
		return true;
	}
	for (size_t a = 0; a < scenario->attacks.n; a++) {
		good &= check_attacking_clients(reader, root, scenario, a);
	}
	if (rewards != NULL && (rewards->data != NULL || rewards->plan.members.n > 0)) {
		const char *key = rewards->data != NULL ? "rewards.data" : "rewards.plan.members";
		return refuse_at(reader, root, key,
			"%s lists validators, but with `workload.population` the clients are paid: remove it", key);
	}
	if (rewards != NULL) {
		rewards->population = n;
	}
	const bool weighs = plugin_declares(&scenario->aggregator, "weighs by stake") ||
		plugin_declares(&scenario->rewards, "weighs by stake");
	if (scenario->stakes.n > 0 && weighs) {
		return refuse_at(reader, root, "stakes",
			"stakes: the aggregator or reward rule weighs by stake, but these stakes belong to validators, and each client of `workload.population` has the stake 1: remove `stakes`");
	}
	return good;
}
