/* `sign-flip`: the prediction or gradient with the opposite sign.
 *
 * Source: [li2019], where the factor is 4. */
#include "common.h"

struct attack_sign_flip {
	struct attack_common common;
	double factor;
};

static double sign_flip_rewrite(const void *settings, const struct attack_view *view)
{
	const struct attack_sign_flip *attack = settings;
	return -attack->factor * view->value;
}

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_sign_flip),
	{PARAM(REAL, "factor", struct attack_sign_flip, factor), .max = 1e9, .fallback = "1",
		.help = "scale of the flipped value: the attacker sends its prediction multiplied by -factor"},
	PARAM_END,
};

const struct attack attack_sign_flip = {
	.plugin = {PLUGIN("sign-flip", params, struct attack_sign_flip),
		.summary = "sends its prediction with the opposite sign",
		.facts = "takes slices, depends on the order of classes", .finish = attack_finish},
	.knows =
		"its own prediction, but not those of others. The attack is applied on top of any attacks listed before it",
	.is_candidate = true,
	.rewrite = sign_flip_rewrite,
};
