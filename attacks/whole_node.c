/* Attacks on the node as a whole: `crash-prone`, `twins`. The laboratory carries them out. */
#include "on_nodes.h"
#include "base/param_refuse.h"

struct attack_crash_prone {
	struct attack_common common;
	sim_time up_ns, down_ns;
};

static void crash_prone_pauses(const void *settings, double *up_ns, double *down_ns)
{
	const struct attack_crash_prone *attack = settings;
	*up_ns = (double)attack->up_ns;
	*down_ns = (double)attack->down_ns;
}

static const struct param crash_prone_params[] = {
	ATTACK_WHO_PARAMS(struct attack_crash_prone),
	{PARAM(DURATION, "up", struct attack_crash_prone, up_ns), .min = SIM_TIMER_MIN, .fallback = "10 s",
		.help = "mean time for which the validator runs before it crashes; the times are exponentially distributed"},
	{PARAM(DURATION, "down", struct attack_crash_prone, down_ns), .min = SIM_TIMER_MIN, .fallback = "1 s",
		.help = "mean time for which the validator stays down before it restarts; the times are exponentially "
				"distributed"},
	PARAM_END,
};

const struct attack attack_crash_prone = {
	.plugin = {PLUGIN("crash-prone", crash_prone_params, struct attack_crash_prone),
		.summary = "crashes and restarts at random times", .finish = attack_nodes_finish, .facts = "allows replays"},
	.knows = "nothing. The node sends no false messages and counts as honest. Each crash loses all data that is not "
			 "on stable storage",
	.pauses = crash_prone_pauses,
};

struct attack_twins {
	struct attack_common common;
	struct node_groups groups; /* these two as in struct attack_split */
	int64_t view;
};

static bool twins_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct attack_twins *attack = settings;
	if (!attack_groups_finish(&attack->groups, param, error)) {
		return false;
	}
	if (attack->groups.n > 2) {
		return param_refuse("groups", param, error, "must be two groups, one for each twin, such as [[1], [2, 3]]");
	}
	if (attack->common.nodes.leader) {
		return param_refuse("nodes", param, error,
			"must list validator numbers and cannot be `leader`, because the twins are created when the run starts");
	}
	return attack_nodes_finish(settings, shape, param, error);
}

static const struct param twins_params[] = {
	ATTACK_WHO_PARAMS(struct attack_twins),
	{PARAM(GROUPS, "groups", struct attack_twins, groups),
		.help = "two groups of validators, such as [[1], [2, 3]]: the first communicates with the attacker's first "
				"replica (twin), and the second with its other replica. Unlisted validators communicate with both "
				"twins, and validators in both groups only with the first. If unset, the honest validators are split "
				"into two halves"},
	{PARAM(INT, "view", struct attack_twins, view), .flags = PARAM_NONE, RANGE(0, 9e18), .fallback = "none",
		.help = "view or term to which `groups` applies. To use different groups in other views, add further `twins` "
				"attacks with the same attackers. With `none`, the groups apply to every view that has no such entry"},
	PARAM_END,
};

const struct attack attack_twins = {
	.plugin = {PLUGIN("twins", twins_params, struct attack_twins),
		.summary = "runs two replicas under one identity, each with its own state, timers and peers",
		.finish = twins_finish},
	.knows = "nothing. Both twins are honest, and neither knows of the other (Bano et al., Twins, arXiv:2004.10617, "
			 "2020). Clients reach both. Before `from` and after `until`, only the first twin receives messages",
	.doubles = true,
	.groups_default = GROUPS_HALVES,
	.groups = split_groups,
};
