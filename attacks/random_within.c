/* `random-within`: the colluders agree on one random value within the honest range.
 *
 * Each coordinate is uniform between the smallest and the largest honest value, so that no bound on values
 * can reject it. */
#include "on_nodes.h"
#include "craft.h"

static void random_within_craft(const void *settings, const struct craft_view *view, double *out)
{
	struct arena scratch = {0};
	double *min = arena_array(&scratch, double, view->dims);
	double *max = arena_array(&scratch, double, view->dims);
	craft_range(view, min, max);
	for (uint32_t k = 0; k < view->dims; k++) {
		/* A weighted mean, so that rounding cannot leave the range. */
		double u = random_unit(view->stream);
		double value = (1 - u) * min[k] + u * max[k];
		out[k] = value < min[k] ? min[k] : value > max[k] ? max[k] : value;
	}
	craft_same(view, out, out);
	arena_finish(&scratch);
}

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_who),
	PARAM_END,
};

const struct attack attack_random_within = {
	.plugin = {PLUGIN("random-within", params, struct attack_who),
		.summary = "all attackers send the same random number, drawn uniformly between the smallest and the largest "
				   "honest prediction",
		.facts = "treats each number alone, depends on chance, depends on the order of classes, replaces earlier lies",
		.finish = attack_finish},
	.knows = "the smallest and the largest honest prediction before the attackers send theirs (rushing). The attackers "
			 "collude. The attack overwrites the values of any attacks listed before it",
	.is_candidate = true,
	.craft = random_within_craft,
	.effortless = true,
};
