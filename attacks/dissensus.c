/* `dissensus`: each honest peer gets the value that cancels the pull of its other peers, so that validators stay apart. The lie
 * depends on what its receiver has heard, and is therefore computed in workloads/exchange/mixing.c.
 *
 * Source: [he2022], whose liars have one neighbour each. */
#include "common.h"

#include "attacks/dissensus.h"

struct attack_dissensus {
	struct attack_common common;
	double epsilon;
};

/* What other attackers hear. */
static double unchanged(const void *settings, const struct attack_view *view)
{
	return view->value;
}

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_dissensus),
	{PARAM(REAL, "epsilon", struct attack_dissensus, epsilon), .max = 1e9, .fallback = "1",
		.help = "strength of the attack. If validators aggregate with the mean, 1 exactly cancels the influence of a "
				"validator's honest neighbours, and larger values push the validator away from them"},
	PARAM_END,
};

const struct attack attack_dissensus = {
	.plugin = {PLUGIN("dissensus", params, struct attack_dissensus),
		.summary = "keeps peers from converging in decentralized learning: it sends each honest neighbour a value "
				   "that cancels the influence of that neighbour's other peers",
		.idle = "lowest|highest|within", .facts = "needs an exchange, needs numbers", .finish = attack_finish},
	.knows =
		"each peer's own value, the values that this peer has received, and its weights. Colluders coordinate. The "
		"attack replaces the results of all other attacks",
	.rewrite = unchanged,
};

const double *dissensus_strength(const struct plugin_value *attack)
{
	const struct attack_dissensus *settings = attack->plugin == &attack_dissensus.plugin ? attack->settings : nullptr;
	return settings == nullptr ? nullptr : &settings->epsilon;
}
