/* `runner-up`: the colluders back the wrong class that has the most honest votes, or the largest sum of honest probabilities.
 * If an item has no truth, the class with the most support counts as right. */
#include "common.h"
#include "craft.h"
#include "on_nodes.h"

#include "workloads/items.h"
#include "workloads/probabilities.h"

#include <math.h>
#include <stdio.h>

static void runner_up_craft(const void *settings, const struct craft_view *view, double *out)
{
	double support[CLASSES_MAX] = {0};
	assert(view->dims <= CLASSES_MAX);
	for (size_t i = 0; i < (size_t)view->n_honest * view->dims; i++) {
		const double value = view->honest[i];
		if (view->dims > 1 && isfinite(value)) {
			support[i % view->dims] += fmin(fmax(value, 0), 1);
		} else if (value >= 0 && value < CLASSES_MAX) {
			support[(size_t)value]++;
		}
	}
	const bool has_truth = view->item != NULL && !isnan(view->item->truth);
	support[(size_t)(has_truth ? view->item->truth : probabilities_class(support, CLASSES_MAX))] = -1;
	out[0] = probabilities_class(support, CLASSES_MAX);
	if (view->dims > 1) {
		probabilities_certain(out, view->dims, (uint32_t)out[0]);
	}
	craft_same(view, out, out);
}

static bool runner_up_fits(void *settings, const struct attack_entry *entry, const char **param, char error[256])
{
	const struct items_app *items = items_of((const void *)entry->workload->plugin);
	*param = NULL;
	snprintf(error, 256, "`runner-up` chooses one class for each item: remove `workload.vector`");
	return items_n_classes(items) == 0 || items_have_probabilities(items) || items->dims == NULL;
}

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_who),
	PARAM_END,
};

const struct attack attack_runner_up = {
	.plugin = {PLUGIN("runner-up", params, struct attack_who),
		.summary = "all attackers back the wrong class that has the most support among honest validators, by voting "
				   "for it or giving it probability 1",
		.facts = "needs classes, depends on the order of classes, replaces earlier lies", .finish = attack_finish},
	.knows = "the true class, and all honest predictions before the attackers send theirs (rushing). The attackers "
			 "collude. The attack overwrites the values of any attacks listed before it",
	.craft = runner_up_craft,
	.fits = runner_up_fits,
	.effortless = true,
	.uses_truth = true,
};
