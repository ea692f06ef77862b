/* Selfish validators: `choose` and its strategy `honest` (attacks/choose.h), and `no-reveal`. */
#include "attacks/choose.h"
#include "common.h"
#include "on_nodes.h"

#include <stdio.h>
#include <string.h>

#define STRATEGIES_MAX 6 /* their figure has a panel for each */

static double honest_rewrite(const void *settings, const struct attack_view *view)
{
	return view->value;
}

static const struct param honest_params[] = {ATTACK_COMMON_PARAMS(struct attack_who), PARAM_END};

const struct attack attack_honest = {
	.plugin = {PLUGIN("honest", honest_params, struct attack_who),
		.summary = "behaves honestly, although synod treats it as an attacker. Use it as a baseline for KPIs about "
				   "attackers, or as one of the strategies of the attack `choose`",
		.finish = attack_finish},
	.knows = "its own prediction",
	.rewrite = honest_rewrite,
};

bool attack_is_honest(const struct plugin *plugin)
{
	return plugin == &attack_honest.plugin;
}

static bool is_lazy(const struct plugin *plugin)
{
	return strcmp(plugin->name, "lazy") == 0;
}

bool attack_workers_choose(const struct attack_choose *choose)
{
	bool any = false;
	for (size_t i = 0; i < choose->among.n; i++) {
		any = any || is_lazy(choose->among.values[i].plugin);
	}
	return any;
}

static bool is_strategy(const struct attack *attack, bool of_workers)
{
	if (of_workers) {
		return attack_is_honest(&attack->plugin) || is_lazy(&attack->plugin);
	}
	return attack->rewrite != NULL || attack->craft != NULL || attack->withholds != NULL;
}

static bool choose_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct attack_choose *choose = settings;
	if (!attack_finish(settings, shape, param, error)) {
		return false;
	}
	*param = "among";
	if (choose->among.n < 2 || choose->among.n > STRATEGIES_MAX) {
		snprintf(error, 256, "must list 2 to %d strategies, such as [honest, free-rider]", STRATEGIES_MAX);
		return false;
	}
	for (size_t i = 0; i < choose->among.n; i++) {
		const struct attack *attack = (const void *)choose->among.values[i].plugin;
		if (!is_strategy(attack, attack_workers_choose(choose))) {
			snprintf(error, 256,
				"`%s` is no strategy here: validators choose among attacks that change or withhold predictions, and "
				"workers between `honest` and `lazy`",
				attack->plugin.name);
			return false;
		}
		if (((const struct attack_common *)choose->among.values[i].settings)->ramp_ns > 0) {
			snprintf(error, 256, "strategies have no `ramp`, since each validator chooses its own: remove it");
			return false;
		}
	}
	return true;
}

static const struct param choose_params[] = {
	ATTACK_WHO_PARAMS(struct attack_choose),
	ATTACK_HEARD_BY_PARAM(struct attack_choose),
	{PARAM(PLUGINS, "among", struct attack_choose, among), .registry = &attack_registry,
		.fallback = "[honest, free-rider]", .idle = "fraction|count|nodes|from|until|lasts",
		.help = "strategies among which each attacker chooses, given as a list of attacks on predictions. In the "
				"`jobs` workload, [honest, lazy] lets each of the attackers' workers choose instead"},
	{PARAM(INT, "every", struct attack_choose, every), RANGE(1, 1e9), .fallback = "20",
		.help = "number of items or jobs for which an attacker keeps a strategy before it chooses again. A validator "
				"switches only between reward sessions (payout periods), so it may keep a strategy longer"},
	{PARAM(INT, "memory", struct attack_choose, memory), RANGE(2, 1e9), .fallback = "1000",
		.help = "how long an attacker remembers its profits, in reward sessions (payout periods) or jobs. The weight "
				"of an observed profit decays exponentially, to about 37 % after this many"},
	PARAM_END,
};

const struct attack attack_choose = {
	.plugin = {PLUGIN("choose", choose_params, struct attack_choose),
		.summary = "tries several strategies, and learns to prefer the most profitable one by Thompson sampling",
		.finish = choose_finish},
	.knows = "its own profit in each reward session, or from each job, and what its current strategy knows. Each "
			 "validator or worker learns alone",
	.chooses = true,
};

enum { WITHHOLD_ALWAYS, WITHHOLD_UP, WITHHOLD_DOWN };

struct attack_no_reveal {
	struct attack_common common;
	int direction;
};

static bool withholds(const void *settings, double own, double median)
{
	int direction = ((const struct attack_no_reveal *)settings)->direction;
	return direction == WITHHOLD_ALWAYS || (direction == WITHHOLD_UP ? own < median : own > median);
}

static const struct param no_reveal_params[] = {
	ATTACK_COMMON_PARAMS(struct attack_no_reveal),
	{PARAM(CHOICE, "direction", struct attack_no_reveal, direction), .choices = "any|up|down", .fallback = "any",
		.help = "direction in which the attacker biases the decision by withholding its prediction. With `up`, it "
				"reveals its prediction only if this is at least the median of the other predictions. With `down`, "
				"it does so only if the prediction is at most that median. With `any`, it never reveals"},
	PARAM_END,
};

const struct attack attack_no_reveal = {
	.plugin = {PLUGIN("no-reveal", no_reveal_params, struct attack_no_reveal),
		.summary = "commits to a prediction but refuses to reveal it, in workloads that use commit-reveal "
				   "(`reports: sealed`)",
		.facts = "depends on the order of classes if direction != any", .finish = attack_finish},
	.knows =
		"the others' predictions, since it reveals last, but only after it has committed to its own. The item then "
		"waits for its deadline",
	.withholds = withholds,
};

const char *attack_knows_sealed(const struct attack *attack)
{
	if (attack->craft != NULL) {
		return "the attacker sees the honest predictions of the latest closed item, not those of the current one";
	}
	if (attack->defers != NULL) {
		return "the attack is not allowed, since a commitment hides the value of a report";
	}
	return attack->rewrite != NULL || attack->identities != NULL || attack->poison != NULL
		? "the attacker knows just as much as without them"
		: NULL;
}
