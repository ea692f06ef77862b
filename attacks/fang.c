/* `fang`: values just below the honest ones if their mean is positive, and just above them if it is negative.
 *
 * An attack on the trimmed mean and the median. If the mean is positive, each attacker sends a random number
 * between the smallest honest one, m, and the smaller of b * m and m / b. If the mean is negative, it does
 * the same above the largest honest number. The numbers are so near that the trimmed mean keeps some of them.
 *
 * Predictions are treated as updates of a model: the sign of the mean says in which direction it would move.
 *
 * Source: [fang2020], the attack on trimmed mean with full knowledge, where b is 2. */
#include "synod/attack.h"

struct attack_fang {
	struct attack_common common;
	double b;
};

static void fang_craft(const void *settings, const struct craft_view *view, double *out)
{
	const struct attack_fang *attack = settings;
	struct arena scratch = {0};
	double *mean = arena_array(&scratch, double, view->dims);
	double *min = arena_array(&scratch, double, view->dims), *max = arena_array(&scratch, double, view->dims);
	craft_mean(view, mean);
	craft_range(view, min, max);
	for (size_t i = 0; i < (size_t)view->n_faulty * view->dims; i++) {
		size_t k = i % view->dims;
		double near = mean[k] > 0 ? min[k] : max[k];
		bool outward = (near < 0) == (mean[k] > 0);
		double far = outward ? near * attack->b : near / attack->b;
		out[i] = mean[k] == 0 ? 0 : near + random_unit(view->stream) * (far - near);
	}
	arena_finish(&scratch);
}

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_fang),
	{PARAM(REAL, "b", struct attack_fang, b), .flags = PARAM_EXCLUDE_MIN, RANGE(1, 1e9), .fallback = "2",
		.help = "factor that limits how far the attackers' values lie outside the honest range. If v is the smallest "
				"or largest honest prediction, the values are drawn between v and either v * b or v / b, whichever "
				"lies outside that range"},
	PARAM_END,
};

const struct attack attack_fang = {
	.plugin = {PLUGIN("fang", params, struct attack_fang),
		.summary = "attacks the trimmed mean and the median (Fang et al. 2020): it sends values just below all "
				   "honest predictions if their mean is positive, and just above them if it is negative",
		.facts = "treats each number alone, depends on chance, depends on the order of classes, replaces earlier lies",
		.finish = attack_finish},
	.knows = "all honest predictions before the attackers send theirs (rushing). The attackers collude. The attack "
			 "overwrites the values of any attacks listed before it",
	.craft = fang_craft,
	.effortless = true,
};
