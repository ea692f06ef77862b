/* Steps: actions of a node at a time that the scenario sets. */
#include "fault_common.h"

static const char *const action_names[] = {"campaign", "propose", "transfer", "restart", "change-membership"};

static const struct param params[] = {
	{PARAM(DURATION, "at", struct fault_step, common.from_ns), .flags = PARAM_REQUIRED | PARAM_BEGINS, .unit = "s",
		.help = "time at which the validator performs the action"},
	FAULT_NODES(struct fault_step, node, "node", PARAM_REQUIRED,
		"validator that performs the action, or `leader` for the leader at that time"),
	{PARAM(CHOICE, "action", struct fault_step, action), .flags = PARAM_REQUIRED,
		.choices = "campaign|propose|transfer|restart|change-membership",
		.help = "action that the validator performs. `campaign` starts an election or a view change, `propose` "
				"proposes the waiting transactions, and `transfer` hands the leadership to another validator. "
				"`restart` crashes the validator and restarts it at once, and `change-membership` changes the set of "
				"members"},
	{PARAM(INT, "to", struct fault_step, to), .flags = PARAM_NONE, .fallback = "none", .unit = "validator",
		.help = "validator that becomes the leader, for `action: transfer`. With `none`, the current leader chooses "
				"its successor"},
	FAULT_NODES(struct fault_step, members, "members", PARAM_SEATS,
		"new voting members, for `action: change-membership`. If the scenario uses the key `membership`, the "
		"order of this list determines their seats"),
	FAULT_NODES(struct fault_step, learners, "learners", 0,
		"new learners, which receive the log but do not vote, for `action: change-membership`"),
	{PARAM(BOOL, "joint", struct fault_step, joint), .fallback = "on",
		.help = "whether `action: change-membership` uses joint consensus (`on`), or changes one server at a time "
				"(`off`)"},
	{PARAM(BOOL, "force", struct fault_step, force), .fallback = "off",
		.help = "whether `action: campaign` starts a new term at once, without a pre-vote"},
	PARAM_END,
};

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct fault_step *step = settings;
	if (!step->node.leader && step->node.n != 1) {
		return param_refuse("node", param, error, "must be the number of one validator, or leader");
	}
	if ((shape->steps >> step->action & 1) == 0) {
		char known[100] = "";
		for (size_t i = 0, n = 0; i < sizeof(action_names) / sizeof(action_names[0]); i++) {
			if (shape->steps >> i & 1) {
				n += (size_t)snprintf(known + n, sizeof(known) - n, "%s`%s`", n == 0 ? "" : ", ", action_names[i]);
			}
		}
		return param_refuse("action", param, error, "`%s` is not supported by this protocol, which supports only %s%s",
			action_names[step->action], known,
			step->action == STEP_CHANGE_MEMBERSHIP
				? ": add `membership: steps`, unless the protocol is an external program"
				: "");
	}
	if (step->to >= (int64_t)shape->n_validators) {
		return param_refuse("to", param, error, "must be a validator's number, 0 to %u, got %lld",
			shape->n_validators - 1, (long long)step->to);
	}
	if (step->to != -1 && step->action != STEP_TRANSFER) {
		return param_refuse("to", param, error, "needs action: transfer");
	}
	if (step->force && step->action != STEP_CAMPAIGN) {
		return param_refuse("force", param, error, "needs action: campaign");
	}
	bool changes = step->action == STEP_CHANGE_MEMBERSHIP;
	if (changes ? step->members.n == 0 : step->members.given) {
		return param_refuse("members", param, error,
			changes ? "must name the new voters, such as [0, 1, 2]" : "needs action: change-membership");
	}
	if (step->learners.leader || (step->learners.given && !changes)) {
		return param_refuse("learners", param, error,
			changes ? "must be a list of validators such as [3]" : "needs action: change-membership");
	}
	return true;
}

static bool take(struct world *world, uint32_t whom, const struct fault_step *step)
{
	struct node *node = &world->nodes[whom];
	if (!node->alive || (world_paused(world, whom) && step->action != STEP_RESTART)) {
		return false;
	}
	if (step->action != STEP_RESTART) {
		return world->ops->step != NULL && world->ops->step(world, node, step);
	}
	if (world_spares(world, whom)) {
		return false;
	}
	world->ops->fault_began(world);
	world->n_changes_pending++; /* a quorum counts as reachable until the restart */
	world->restarts = true;
	world_crash(world, whom);
	world->restarts = false;
	world->n_changes_pending--;
	world_restart(world, whom);
	world->ops->fault_ended(world);
	return true;
}

static void restart_now(struct world *world, void *context, uint64_t node)
{
	bool *acted = context;
	if (take(world, (uint32_t)node, &(const struct fault_step){.action = STEP_RESTART}) && acted != NULL) {
		*acted = true;
	}
}

void fault_restart_soon(struct world *world, uint32_t node, bool *acted)
{
	assert(world->may_crash);
	world_call_at(world, world->now, restart_now, acted, node);
}

static void step_now(struct world *world, void *context, uint64_t index)
{
	static const char *const actions[] = {"campaign", "propose", "transfer", "restart", "change-membership"};
	const struct fault_step *step = context;
	uint32_t node = step->node.leader ? world->ops->leader(world) : step->node.nodes[0];
	const char *action = actions[step->action];
	char text[40];
	snprintf(text, sizeof(text), "step: %s", action);
	fault_tell(world, node,
		(struct fault_event){
			text, action, FAULT_STEP, step->action == STEP_RESTART ? FAULT_STEP_RESTART : FAULT_OTHER});
	if (node != NODE_NONE && take(world, node, step)) {
		world->n_steps++;
		world->faults_acted[index] = true;
		return;
	}
	world->n_steps_refused++;
	snprintf(text, sizeof(text), "can't %s now", action);
	fault_tell(world, node, (struct fault_event){text});
}

static void schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_step *step = settings;
	if (step->action == STEP_RESTART) {
		world->may_crash = true;
	}
	world_call_at(world, step->common.from_ns, step_now, (void *)(uintptr_t)settings, index);
}

static void draw(struct drawing *drawing)
{
	unsigned steps = drawing->shape->steps;
	/* The gateway of a removed validator gets no answers. The search draws the steps of `membership` itself. */
	if (!drawing->has_clients || drawing->n_members_min > 0) {
		steps &= ~(1U << STEP_CHANGE_MEMBERSHIP);
	}
	if (drawing->has_leases) {
		steps &= ~(1U << STEP_CAMPAIGN);
	}
	uint32_t action = draw_bit(drawing, steps);
	put_moment(drawing, "at", draw_time(drawing, (double)drawing->span_ns));
	put_word(drawing, "action", action_names[action]);
	if (action == STEP_CHANGE_MEMBERSHIP || action == STEP_TRANSFER ||
		(drawing->has_leader && draw_chance(drawing, .3))) {
		put_word(drawing, "node", "leader");
	} else {
		put_nodes(drawing, "node", draw_nodes(drawing, 1));
	}
	if (action == STEP_TRANSFER) {
		put_whole(drawing, "to", draw_below(drawing, drawing->n_validators));
	} else if (action == STEP_CHANGE_MEMBERSHIP) {
		put_word(drawing, "joint", draw_chance(drawing, .5) ? "on" : "off");
		put_nodes(drawing, "members", draw_nodes(drawing, 1 + draw_below(drawing, drawing->n_validators)));
		if (draw_chance(drawing, .3)) {
			put_nodes(drawing, "learners", draw_nodes(drawing, 1));
		}
	}
}

static void explain_idle(const void *settings, char reason[256])
{
	static const char *const reasons[][2] = {
		[STEP_CAMPAIGN] = {"campaign", "it was down, was already the leader, or has no vote"},
		[STEP_PROPOSE] = {"propose", "it was down, was not the leader, or already had `window` open proposals"},
		[STEP_TRANSFER] = {"transfer", "it was down, was not the leader, or had no successor"},
		[STEP_RESTART] = {"restart", "`assumes.max_amnesia` forbade it while others recovered, or it was down"},
		[STEP_CHANGE_MEMBERSHIP] = {"change-membership",
			"it was down, was not the leader, was already changing the membership, or already had these members"},
	};
	const struct fault_step *step = settings;
	char who[24] = "the leader";
	if (!step->node.leader) {
		snprintf(who, sizeof(who), "validator %u", step->node.nodes[0]);
	}
	snprintf(reason, 256, "%s could not %s at %g s: %s%s", who, reasons[step->action][0],
		sim_time_to_s(step->common.from_ns), reasons[step->action][1],
		step->node.leader ? ", or there was no leader" : "");
}

const struct fault fault_step = {
	.plugin = {PLUGIN("step", params, struct fault_step),
		.summary = "makes a validator perform a protocol action at a given time, such as starting an election",
		.finish = finish, .facts = "happens once, has a planned outage if action = restart"},
	.schedule = schedule,
	.draw = draw,
	.explain_idle = explain_idle,
	.is_scripted = true,
};
