/* Warnings about attacks that affect fewer validators than their keys suggest. */
#include "cautions.h"

#include "attacks/attack.h"
#include "attacks/choose.h"
#include "scenarios/population.h"

#include <stdio.h>

/* The value that gives the number of an attack's drawn attackers. `nodes: same` shares it with the attack before. NULL: the
 * attack draws none, or its `heard_by` shows that it is one side of an equivocation. */
static const struct tree *drawn_by(const struct scenario *scenario, const struct tree *root, size_t a)
{
	const struct plugin_value *attack = &scenario->attacks.values[a];
	const struct attack_common *common = attack->settings;
	if (common->nodes.given || attack_has_audience(common) || attack_is_honest(attack->plugin) ||
		attack_number(common, attack_n_candidates(scenario, a)) == 0) {
		return NULL;
	}
	return tree_get(tree_get(root, "attacks")->values[a], common->fraction >= 0 ? "fraction" : "count");
}

static bool act_together(const struct scenario *scenario, size_t a, size_t b)
{
	const struct attack_common *one = scenario->attacks.values[a].settings;
	const struct attack_common *other = scenario->attacks.values[b].settings;
	const bool share_time = one->from_ns < other->until_ns && other->from_ns < one->until_ns;
	const bool share_rounds = one->from_round == other->from_round ||
		(one->from_round < other->until_round && other->from_round < one->until_round);
	return share_time && share_rounds && attack_is_by_clients(scenario, a) == attack_is_by_clients(scenario, b);
}

/* One warning stands for all pairs. */
static void warn_of_shared_attackers(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	for (size_t b = 1; b < scenario->attacks.n; b++) {
		const struct tree *own = drawn_by(scenario, root, b);
		for (size_t a = 0; own != NULL && a < b; a++) {
			const struct tree *other = drawn_by(scenario, root, a);
			const bool share_order = attack_n_candidates(scenario, a) == attack_n_candidates(scenario, b);
			if (other != NULL && other != own && share_order && act_together(scenario, a, b)) {
				char subject[80];
				snprintf(subject, sizeof(subject), "`attacks.%zu` and `attacks.%zu`", a, b);
				take(context, subject, own->place,
					"choose the same validators as attackers, so the total number of attackers is less than the sum. "
					"For separate attackers, list them in `nodes`. If the overlap is intended, write `nodes: same`");
				return;
			}
		}
	}
}

void fewer_faults_caution(
	const struct scenario *scenario, const struct tree *root, caution_taker take, const void *context)
{
	warn_of_shared_attackers(scenario, root, take, context);
}
