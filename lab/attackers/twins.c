/* Twins: a validator that runs twice under one identity (Bano et al., Twins: BFT Systems Made Robust,
 * arXiv:2004.10617, 2020).
 *
 * The world has one node, with one address, processor and gateway. The second twin is a copy of all that the protocol
 * keeps at a node: state, timers, random stream, and what the application has executed. It replaces the first twin's
 * while the second one's handlers run. The node's timers are set to the earlier time of the two.
 *
 * Messages from other validators go to the twin whose group contains the sender; messages from clients go to both. A
 * twin's messages to itself stay with it, and twins of another pair talk to the twin of their side.
 *
 * In the runs of tools/attacks.sh: PBFT's results depend on its `window`. With `window: 200`, two attackers with
 * `twins` do not break it, whereas two with `campaign` do, because they request a view change but keep voting in the
 * old view. */
#include "attackers.h"
#include "replicas/replicas.h"

#include "base/param_kind.h"
#include "engine/fault.h"

struct twin {
	void *state;
	struct random_stream stream;
	struct replica replica;
	uint32_t n_multicasts; /* counted apart, so that the twins use different random numbers */
	sim_time wanted_at[NODE_TIMER_CLIENT];
};

/* The groups for the messages of one view. */
struct view_groups {
	struct view_groups *next;
	uint64_t view;
	uint32_t *group;
};

struct twins {
	bool is_twin;
	bool running; /* a twin's handler, the twin `current`; false: the gateway is running, which sends to all */
	uint32_t current;
	const struct attack_common *common;
	uint32_t *group; /* by validator; VERSION_GIVEN: it talks to both twins */
	struct view_groups *by_view;
	struct twin second;
	sim_time wanted_at[NODE_TIMER_CLIENT]; /* the first one's timers */
	struct {
		sim_time depart, egress_until, busy_ns;
	} before; /* the processor and the interface when the running twin began its step */
};

static void swap_twins(struct lab *lab, struct node *node, struct twin *twin)
{
	struct replica *replica = replica_of(lab, node->id);
	struct twin first = {
		.state = node->state, .stream = node->stream, .replica = *replica, .n_multicasts = node->traffic->n_multicasts};
	node->state = twin->state;
	node->stream = twin->stream;
	*replica = twin->replica;
	node->traffic->n_multicasts = twin->n_multicasts;
	twin->state = first.state;
	twin->stream = first.stream;
	twin->replica = first.replica;
	twin->n_multicasts = first.n_multicasts;
}

/* Begins a twin's step. The protocol sees only this twin's timers. */
static void begin_twin(struct lab *lab, struct node *node, struct twins *twins, uint32_t which)
{
	const sim_time *wanted = which == 1 ? twins->second.wanted_at : twins->wanted_at;
	assert(!twins->running);
	twins->running = true;
	twins->current = which;
	node->twin = which;
	for (unsigned t = 0; t < NODE_TIMER_CLIENT; t++) {
		lab->world.ports[node->id].timer_at[t] = wanted[t];
	}
	if (which == 1) {
		swap_twins(lab, node, &twins->second);
		twins->before.depart = lab->world.ports[node->id].depart;
		twins->before.egress_until = node->traffic->egress_until;
		twins->before.busy_ns = node->traffic->busy_ns;
	}
}

static void end_twin(struct lab *lab, struct node *node, struct twins *twins)
{
	if (twins->current == 1) {
		swap_twins(lab, node, &twins->second);
	}
	if (twins->current == 1 && lab->world.now < twins->common->from_ns) { /* until the attack, it only keeps up */
		lab->world.ports[node->id].depart = twins->before.depart;
		node->traffic->egress_until = twins->before.egress_until;
		node->traffic->busy_ns = twins->before.busy_ns;
	}
	sim_time *wanted = twins->current == 1 ? twins->second.wanted_at : twins->wanted_at;
	for (unsigned t = 0; t < NODE_TIMER_CLIENT; t++) {
		wanted[t] = lab->world.ports[node->id].timer_at[t];
		sim_time a = twins->wanted_at[t], b = twins->second.wanted_at[t];
		sim_time at = a < b ? a : b;
		if (at == SIM_NEVER) {
			node_timer_cancel(node, t);
		} else {
			world_timer_set(&lab->world, node->id, t, at);
		}
	}
	node->twin = 0;
	twins->running = false;
}

static bool is_active(const struct twins *twins, sim_time now)
{
	return now >= twins->common->from_ns && now < twins->common->until_ns;
}

static uint32_t group_of(
	const struct lab *lab, const struct twins *twins, uint32_t validator, const struct message *message)
{
	uint64_t view = twins->by_view == NULL ? 0 : fault_view_of(lab->protocol->messages, message);
	for (const struct view_groups *groups = twins->by_view; groups != NULL; groups = groups->next) {
		if (groups->view == view) {
			return groups->group[validator];
		}
	}
	return twins->group[validator];
}

bool twins_may_send(const struct lab *lab, const struct node *node, uint32_t to, const struct message *message)
{
	const struct twins *twins = &lab->attacks.twins[node->id];
	if (!twins->is_twin || !twins->running) {
		return true;
	}
	if (!is_active(twins, lab->world.now)) {
		return twins->current == 0;
	}
	uint32_t group = to < lab->world.n_validators ? group_of(lab, twins, to, message) : VERSION_GIVEN;
	return group == VERSION_GIVEN || group == twins->current;
}

static bool is_for_twin(const struct lab *lab, const struct twins *twins, uint32_t which, const struct node *node,
	const struct message *message)
{
	if (message->from == node->id && message->kind >= MESSAGE_PROTOCOL) {
		return message->number >> 31 == which;
	}
	if (message->from >= lab->world.n_validators || message->from == node->id || !is_active(twins, lab->world.now)) {
		return true;
	}
	uint32_t group = group_of(lab, twins, message->from, message);
	if (group == VERSION_GIVEN && lab->attacks.twins[message->from].is_twin) {
		group = message->number >> 31; /* the twin of the same side */
	}
	return group == VERSION_GIVEN || group == which;
}

void twins_receive(struct node *node, const struct message *message)
{
	struct lab *lab = lab_of(node);
	if (node->id >= lab->world.n_validators || !lab->attacks.twins[node->id].is_twin) {
		lab->protocol->receive(node, message);
		return;
	}
	struct twins *twins = &lab->attacks.twins[node->id];
	for (uint32_t which = 0; which < 2; which++) {
		if (is_for_twin(lab, twins, which, node, message)) {
			begin_twin(lab, node, twins, which);
			lab->protocol->receive(node, message);
			end_twin(lab, node, twins);
		}
	}
}

void twins_timer(struct node *node, unsigned timer)
{
	struct lab *lab = lab_of(node);
	struct twins *twins = &lab->attacks.twins[node->id];
	if (!twins->is_twin) {
		lab->protocol->timer(node, timer);
		return;
	}
	for (uint32_t which = 0; which < 2; which++) {
		sim_time *wanted = which == 1 ? twins->second.wanted_at : twins->wanted_at;
		if (wanted[timer] <= lab->world.now) {
			wanted[timer] = SIM_NEVER;
			begin_twin(lab, node, twins, which);
			lab->protocol->timer(node, timer);
			end_twin(lab, node, twins);
		}
	}
}

static void run_both(struct node *node, void (*step)(struct node *node))
{
	struct lab *lab = lab_of(node);
	struct twins *twins = &lab->attacks.twins[node->id];
	if (!twins->is_twin) {
		step(node);
		return;
	}
	for (unsigned t = 0; t < NODE_TIMER_CLIENT; t++) {
		twins->wanted_at[t] = twins->second.wanted_at[t] = SIM_NEVER;
	}
	for (uint32_t which = 0; which < 2; which++) {
		begin_twin(lab, node, twins, which);
		step(node);
		end_twin(lab, node, twins);
	}
}

void twins_restart(struct node *node)
{
	run_both(node, lab_of(node)->protocol->restart);
}

void twins_start_node(struct node *node)
{
	run_both(node, lab_of(node)->protocol->start);
}

bool twins_step(struct node *node, enum protocol_step step, const struct protocol_step_argument *argument)
{
	struct lab *lab = lab_of(node);
	struct twins *twins = lab->attacks.twins == NULL ? NULL : &lab->attacks.twins[node->id];
	if (twins == NULL || !twins->is_twin) {
		return lab->protocol->step(node, step, argument);
	}
	bool any = false;
	for (uint32_t which = 0; which < 2; which++) {
		begin_twin(lab, node, twins, which);
		any |= lab->protocol->step(node, step, argument);
		end_twin(lab, node, twins);
	}
	return any;
}

/* Gives the second twin random numbers of its own. */
#define SECOND_TWIN (UINT64_C(1) << 40)

static void make_twins(struct lab *lab, uint32_t id, const struct attack_common *common)
{
	struct arena *arena = &lab->world.arena;
	struct twins *twins = &lab->attacks.twins[id];
	twins->is_twin = true;
	twins->common = common;
	twins->group = arena_array(arena, uint32_t, lab->world.n_validators);
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		twins->group[i] = VERSION_GIVEN;
	}
	twins->second.state = arena_alloc(arena, lab->protocol->state_size > 0 ? lab->protocol->state_size : 1);
	twins->second.n_multicasts = UINT32_C(1) << 30;
	world_key(&lab->world, &twins->second.stream.key, RANDOM_PROTOCOL, SECOND_TWIN + id);
	replica_init(lab, &twins->second.replica);
}

/* The window of twins with several entries is that of the last entry without a view, or else that of the first entry. */
static void add_groups(struct lab *lab, struct twins *twins, const struct plugin_value *attack)
{
	const struct param *param = param_find(attack->plugin->params, "view");
	int64_t view = param == NULL ? -1
								 : *(const int64_t *)(const void *)((const char *)attack->settings + param->offset);
	uint32_t *group = twins->group;
	if (view < 0) {
		twins->common = attack->settings;
	} else {
		struct view_groups *groups = arena_new(&lab->world.arena, struct view_groups);
		group = arena_array(&lab->world.arena, uint32_t, lab->world.n_validators);
		*groups = (struct view_groups){twins->by_view, (uint64_t)view, group};
		twins->by_view = groups;
	}
	attackers_groups(lab, (const struct attack *)attack->plugin, attack->settings, group);
}

void twins_start(struct lab *lab)
{
	uint32_t n = lab->world.n_validators;
	const struct plugin_list *list = &lab->scenario->attacks;
	for (size_t a = 0; a < list->n; a++) {
		const struct attack *attack = (const struct attack *)list->values[a].plugin;
		for (uint32_t i = 0; attack->doubles && i < n; i++) {
			if (!lab->attacks.attackers[a][i]) {
				continue;
			}
			if (lab->attacks.twins == NULL) {
				lab->attacks.twins = arena_array(&lab->world.arena, struct twins, n);
			}
			if (!lab->attacks.twins[i].is_twin) {
				make_twins(lab, i, list->values[a].settings);
			}
			add_groups(lab, &lab->attacks.twins[i], &list->values[a]);
		}
	}
}

const struct replica *twins_other_replica(const struct lab *lab, uint32_t validator)
{
	assert(validator < lab->world.n_validators);
	return lab->attacks.twins != NULL && lab->attacks.twins[validator].is_twin
		? &lab->attacks.twins[validator].second.replica
		: NULL;
}

void twins_finish(struct lab *lab)
{
	for (uint32_t i = 0; lab->attacks.twins != NULL && i < lab->world.n_validators; i++) {
		struct node *node = &lab->world.nodes[i];
		replica_finish(lab, &lab->attacks.twins[i].second.replica);
		if (lab->attacks.twins[i].is_twin && lab->protocol->finish != NULL) {
			node->state = lab->attacks.twins[i].second.state;
			lab->protocol->finish(node);
		}
	}
}
