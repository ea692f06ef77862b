/* Checks a workload's committee against the scorer, the aggregator and the attacks. */
#include "cautions.h"
#include "point.h"

#include "scenarios/population.h"
#include "workloads/committee.h"
#include "workloads/rules.h"
#include "workloads/training_outline.h"

uint32_t scenario_n_kept(const struct scenario *scenario)
{
	const struct plugin_value value = training_outline(&scenario->workload).committee;
	const struct committee_settings *committee = value.plugin == NULL ? NULL : value.settings;
	return committee != NULL && committee->keep > 0 ? (uint32_t)committee->keep : 0;
}

bool check_committee(struct reader *reader, const struct tree *root, const struct scenario *scenario)
{
	const struct scorer *scorer = (const void *)scenario->scorer.plugin;
	const struct aggregator *aggregator = (const void *)scenario->aggregator.plugin;
	const struct aggregator_common *common = scenario->aggregator.settings;
	if (scorer != NULL && !scorer->accepts_all) {
		return refuse_at(reader, root, "scorer",
			"scorer: `%s` cannot be used with `workload.committee`, which scores the updates itself: remove one of the two",
			scorer->plugin.name);
	}
	const uint32_t n_faulty = aggregator->uses_faulty ? (uint32_t)common->n_faulty : 0;
	const uint32_t n_needed = aggregator_n_min(&scenario->aggregator, n_faulty);
	return scenario_n_kept(scenario) >= n_needed ||
		refuse_at(reader, root, "aggregator",
			"aggregator %s with faulty: %u needs at least %u updates, but the committee keeps %u: raise workload.committee.keep%s",
			aggregator->plugin.name, n_faulty, n_needed, scenario_n_kept(scenario),
			n_faulty > 0 ? ", or lower aggregator.faulty" : "");
}

void committee_caution(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	const struct tree *tree = tree_at(root, "workload.committee");
	if (tree != NULL && scenario_n_kept(scenario) > 0 && scenario_n_false_reporters(scenario) > 0 &&
		tree_at(root, "workload.committee.attackers") == NULL) {
		take(context, "workload.committee", tree->place,
			"assumes by default that attackers on the committee score updates honestly, which is the best case for "
			"this defence. To choose how they score, set `workload.committee.attackers` to `collude`, `reverse` or "
			"`honest`");
	}
}
