/* `noise`: adds independent Gaussian noise to each number of a report. */
#include "common.h"

struct attack_noise {
	struct attack_common common;
	double sd;
};

static double noise_rewrite(const void *settings, const struct attack_view *view)
{
	const struct attack_noise *attack = settings;
	return view->value + attack->sd * random_normal(view->stream);
}

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_noise),
	{PARAM(REAL, "sd", struct attack_noise, sd), .max = 1e300, .fallback = "1", .means = "standard deviation {}",
		.help = "standard deviation of the noise, in the workload's unit"},
	PARAM_END,
};

const struct attack attack_noise = {
	.plugin = {PLUGIN("noise", params, struct attack_noise),
		.summary = "adds independent Gaussian noise to its prediction, or to each component of a vector or a gradient",
		.facts = "needs numbers, depends on chance", .finish = attack_finish},
	.knows =
		"its own prediction, but not those of others. The attack is applied on top of any attacks listed before it",
	.rewrite = noise_rewrite,
};
