/* Cuts between nodes: partitions, one-way cuts, flapping, isolation.
 *
 * Cuts only separate validators from each other. Clients reach every node. A gateway belongs to its
 * validator, and its messages to other validators pass the same links. Each arrival checks the cuts in force,
 * so that a message in flight is lost when its link is cut. A cut stores a mark for each node instead of a
 * matrix. */
#include "fault_common.h"

struct cut {
	/* Flapping: down for `down_ns` in each `period_ns` since from_ns. 0: no flapping. */
	sim_time from_ns, down_ns, period_ns;
	enum { CUT_GROUPS, CUT_WAY, CUT_ALONE } kind;
	uint32_t n_words;
	uint64_t *groups; /* CUT_GROUPS: n_words for each node, one bit for each group */
	uint8_t *marks;   /* CUT_WAY: MARK_FROM, MARK_TO; CUT_ALONE: MARK_FROM */
	bool *acted;
};

enum { MARK_FROM = 1, MARK_TO = 2 };

static bool stops(const struct cut *cut, uint32_t from, uint32_t to, sim_time now_ns)
{
	if (cut->period_ns > 0 && (now_ns - cut->from_ns) % cut->period_ns >= cut->down_ns) {
		return false;
	}
	switch (cut->kind) {
	case CUT_GROUPS:
		for (uint32_t w = 0; w < cut->n_words; w++) {
			size_t n_words = cut->n_words;
			if ((cut->groups[from * n_words + w] & cut->groups[to * n_words + w]) != 0) {
				return false;
			}
		}
		return true;
	case CUT_WAY:
		return (cut->marks[from] & MARK_FROM) != 0 && (cut->marks[to] & MARK_TO) != 0;
	case CUT_ALONE:
		return ((cut->marks[from] | cut->marks[to]) & MARK_FROM) != 0;
	}
	return false;
}

static inline const struct cut *cut_between(const struct world *world, uint32_t from, uint32_t to)
{
	if (from >= world->n_validators || to >= world->n_validators || from == to) {
		return NULL;
	}
	for (uint32_t i = 0; i < world->n_cuts; i++) {
		if (stops(world->cuts[i], from, to, world->now)) {
			return world->cuts[i];
		}
	}
	return NULL;
}

bool world_is_cut(const struct world *world, uint32_t from, uint32_t to)
{
	return cut_between(world, from, to) != NULL;
}

bool world_reaches(const struct world *world, uint32_t from, uint32_t to)
{
	const struct cut *cut = cut_between(world, from, to);
	if (cut != NULL) {
		*cut->acted = true;
	}
	return cut == NULL;
}

static void force(struct world *world, struct cut *cut, bool begins)
{
	uint32_t i = 0;
	while (i < world->n_cuts && world->cuts[i] != cut) {
		i++;
	}
	assert(begins == (i == world->n_cuts));
	if (begins) {
		world->cuts[world->n_cuts++] = cut;
	} else {
		world->cuts[i] = world->cuts[--world->n_cuts];
	}
	world_links_change(world);
	net_filter(world);
}

static struct cut *cut_create(struct world *world, int kind, uint32_t index)
{
	struct cut *cut = arena_new(&world->arena, struct cut);
	cut->kind = kind;
	cut->acted = &world->faults_acted[index];
	cut->marks = arena_array(&world->arena, uint8_t, world->n_nodes);
	return cut;
}

/* partition */

static const struct param partition_params[] = {
	{PARAM(GROUPS, "groups", struct fault_partition, groups), .flags = PARAM_REQUIRED,
		.means = "isolating {} from all other validators",
		.help = "groups of validators that can reach each other; unlisted validators form one more group"},
	{PARAM(INT, "view", struct fault_partition, view), .flags = PARAM_NONE, RANGE(0, 9e18), .fallback = "none",
		.help = "view or term to which the partition is limited: only its messages are lost between the groups. With "
				"`none`, all messages between the groups are lost"},
	FAULT_WINDOW(struct fault_partition),
	PARAM_END,
};

static bool partition_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct fault_partition *partition = settings;
	partition->by_view = partition->view >= 0;
	partition->formats = shape->messages;
	for (size_t g = 0; g < partition->groups.n; g++) {
		if (partition->groups.groups[g].n == 0) {
			return param_refuse("groups", param, error, "group %zu is empty: name its validators or remove it", g);
		}
	}
	if (partition->groups.n == 0) {
		return param_refuse("groups", param, error,
			"names no group: list the validators that still reach each other, such as [[0, 1], [2, 3]]");
	}
	return fault_finish_window(settings, shape, param, error);
}

static void cut_change(struct world *world, void *state, bool begins)
{
	force(world, state, begins);
}

/* A partition for one view decides when a message is sent. */
struct view_partition {
	struct shaper shaper;
	const struct cut *cut;
	const struct fault_partition *settings;
	bool open;
	char by[44];
};

static void view_shape(void *context, struct node *from, uint32_t to, struct message *copy, struct shaping *shaping)
{
	const struct view_partition *partition = context;
	bool among = from->id < from->n_validators && to < from->n_validators && copy->class != CLASS_CLIENT;
	if (partition->open && among && stops(partition->cut, from->id, to, 0) &&
		fault_view_of(partition->settings->formats, copy) == (uint64_t)partition->settings->view) {
		shaping->dropped = shaping->by = partition->by;
		shaping->by_chaos = false;
	}
}

static void view_change(struct world *world, void *state, bool begins)
{
	((struct view_partition *)state)->open = begins;
	for (uint32_t i = 0; i < world->n_validators; i++) {
		fault_shape(world, i, begins);
	}
}

static struct view_partition *view_partition_create(
	struct world *world, const struct cut *cut, const struct fault_partition *settings, uint32_t index)
{
	struct view_partition *partition = arena_new(&world->arena, struct view_partition);
	*partition = (struct view_partition){
		.shaper = {.shape = view_shape, .context = partition}, .cut = cut, .settings = settings};
	snprintf(partition->by, sizeof(partition->by), "by partition (faults.%u)", index);
	world_add_windowed_shaper(world, &partition->shaper);
	return partition;
}

static void partition_schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_partition *partition = settings;
	struct cut *cut = cut_create(world, CUT_GROUPS, index);
	size_t n_groups = partition->groups.n + 1;
	size_t n_words = (n_groups + 63) / 64;
	cut->n_words = (uint32_t)n_words;
	cut->groups = arena_array(&world->arena, uint64_t, n_words * world->n_validators);
	for (size_t g = 0; g < partition->groups.n; g++) {
		const struct node_list *group = &partition->groups.groups[g];
		for (size_t i = 0; i < group->n; i++) {
			cut->groups[group->nodes[i] * n_words + g / 64] |= UINT64_C(1) << g % 64;
			cut->marks[group->nodes[i]] = 1;
		}
	}
	size_t rest = n_groups - 1;
	for (uint32_t i = 0; i < world->n_validators; i++) {
		if (cut->marks[i] == 0) {
			cut->groups[i * n_words + rest / 64] |= UINT64_C(1) << rest % 64;
		}
	}
	struct fault_window window = {.common = &partition->common,
		.name = "partition",
		.change = cut_change,
		.state = cut,
		.links = !partition->by_view,
		.early = partition->by_view};
	if (partition->by_view) {
		window.change = view_change;
		window.state = view_partition_create(world, cut, partition, index);
	}
	fault_window_schedule(world, &window);
}

/* Two or three groups. A validator may be in several of them, or in none. */
static void partition_draw(struct drawing *drawing)
{
	for (uint32_t i = 2 + draw_below(drawing, 2); i > 0; i--) {
		put_group(drawing, "groups", draw_some_nodes(drawing));
	}
	put_window(drawing);
}

const struct fault fault_partition = {
	.plugin = {PLUGIN("partition", partition_params, struct fault_partition),
		.summary = "splits the network, so that validators can reach only the members of their own group",
		.finish = partition_finish, .facts = "loses messages, works in meshes, allows replays"},
	.schedule = partition_schedule,
	.draw = partition_draw,
	.idle_reason = "no message was sent from one group to another",
};

/* cut */

static const struct param cut_params[] = {
	FAULT_NODES(struct fault_cut, from, "from_nodes", 0,
		"senders whose messages are lost, or `leader` for the validator that leads when the fault begins. By "
		"default, all senders are affected"),
	FAULT_NODES(struct fault_cut, to, "to_nodes", 0,
		"receivers that the messages do not reach, or `leader` for the validator that leads when the fault "
		"begins. By default, all receivers are affected"),
	FAULT_WINDOW(struct fault_cut),
	PARAM_END,
};

static bool finish_way(const struct node_list *from, const struct node_list *to, const char **param, char error[256])
{
	return fault_finish_nodes(from, "from_nodes", param, error) && fault_finish_nodes(to, "to_nodes", param, error);
}

static bool cut_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct fault_cut *cut = settings;
	if (!cut->from.given && !cut->to.given) {
		return param_refuse(
			"from_nodes", param, error, "and to_nodes are missing: name the senders, the receivers, or both");
	}
	return finish_way(&cut->from, &cut->to, param, error) && fault_finish_window(settings, shape, param, error);
}

struct way {
	struct cut *cut;
	const struct node_list *nodes, *from, *to;
};

static void way_change(struct world *world, void *state, bool begins)
{
	struct way *way = state;
	if (begins) {
		if (way->nodes != NULL) {
			fault_mark(world, way->nodes, way->cut->marks, MARK_FROM);
		} else {
			fault_mark(world, way->from, way->cut->marks, MARK_FROM);
			fault_mark(world, way->to, way->cut->marks, MARK_TO);
		}
	}
	force(world, way->cut, begins);
}

static struct way *way_create(struct world *world, uint32_t index, const struct node_list *nodes,
	const struct node_list *from, const struct node_list *to)
{
	struct way *way = arena_new(&world->arena, struct way);
	*way = (struct way){cut_create(world, nodes != NULL ? CUT_ALONE : CUT_WAY, index), nodes, from, to};
	return way;
}

static void cut_schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_cut *cut = settings;
	fault_window_schedule(world,
		&(struct fault_window){.common = &cut->common,
			.name = "cut",
			.change = way_change,
			.state = way_create(world, index, NULL, &cut->from, &cut->to),
			.links = true,
			.on_leader = cut->from.leader || cut->to.leader});
}

static void cut_draw(struct drawing *drawing)
{
	put_nodes(drawing, "from_nodes", draw_some_nodes(drawing));
	put_nodes(drawing, "to_nodes", draw_some_nodes(drawing));
	put_window(drawing);
}

const struct fault fault_cut = {
	.plugin = {PLUGIN("cut", cut_params, struct fault_cut),
		.summary = "all messages from some validators to others are lost, in one direction", .finish = cut_finish,
		.facts = "loses messages, works in meshes, allows replays"},
	.schedule = cut_schedule,
	.draw = cut_draw,
	.idle_reason = "no message was sent over its links",
};

/* flap */

static const struct param flap_params[] = {
	FAULT_VICTIMS(struct fault_flap, 0,
		"validators whose links all go down, in both directions, or `leader` for the validator that leads "
		"when the fault begins"),
	FAULT_NODES(struct fault_flap, from, "from_nodes", 0,
		"senders whose messages are lost while the links are down. Use this instead of `nodes` to affect "
		"only one direction"),
	FAULT_NODES(struct fault_flap, to, "to_nodes", 0,
		"receivers that get no messages while the links are down. Use this instead of `nodes` to affect only "
		"one direction"),
	{PARAM(DURATION, "down", struct fault_flap, down_ns), .flags = PARAM_REQUIRED, RANGE(1000, 9e18), .unit = "s",
		.help = "time for which the links stay down in each cycle. The first outage begins at the time `from`"},
	{PARAM(DURATION, "up", struct fault_flap, up_ns), .flags = PARAM_REQUIRED, RANGE(1000, 9e18), .unit = "s",
		.help = "time for which the links stay up before they go down again"},
	FAULT_WINDOW(struct fault_flap),
	PARAM_END,
};

static bool flap_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct fault_flap *flap = settings;
	bool way = flap->from.given || flap->to.given;
	if (flap->nodes.given == way) {
		return param_refuse("nodes", param, error,
			way ? "cannot be combined with from_nodes or to_nodes: `nodes` cuts both directions, the others only one"
				: "is missing: name the affected validators with `nodes`, or with from_nodes and to_nodes");
	}
	return fault_finish_nodes(&flap->nodes, "nodes", param, error) &&
		finish_way(&flap->from, &flap->to, param, error) && fault_finish_window(settings, shape, param, error);
}

struct flapping {
	const struct fault_flap *settings;
	struct way *way;
};

/* Reports the changes to the host and the tracer. Each arrival computes itself whether the link is down. */
static void flap_turns(struct world *world, void *context, uint64_t down)
{
	struct flapping *flapping = context;
	const struct fault_flap *settings = flapping->settings;
	sim_time next = sim_time_add(world->now, down ? settings->down_ns : settings->up_ns);
	if (next < settings->common.until_ns) {
		world_changes_at(world, next);
		world_call_at(world, next, flap_turns, flapping, !down);
	}
	world_links_change(world);
	if (world->now == settings->common.from_ns) {
		return; /* the window reports its own beginning and end */
	}
	fault_tell(world, NODE_NONE,
		(struct fault_event){down ? "flap down" : "flap up", "flap down", down ? FAULT_DOWN : FAULT_UP});
	if (down) {
		world->ops->fault_began(world);
	} else {
		world->ops->fault_ended(world);
	}
	if (world->ops->links != NULL) {
		world->ops->links(world);
	}
}

static void flap_schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_flap *flap = settings;
	struct flapping *flapping = arena_new(&world->arena, struct flapping);
	*flapping = (struct flapping){
		flap, way_create(world, index, flap->nodes.given ? &flap->nodes : NULL, &flap->from, &flap->to)};
	struct cut *cut = flapping->way->cut;
	cut->from_ns = flap->common.from_ns;
	cut->down_ns = flap->down_ns;
	cut->period_ns = sim_time_add(flap->down_ns, flap->up_ns);
	fault_window_schedule(world,
		&(struct fault_window){.common = &flap->common,
			.name = "flap",
			.nodes = flap->nodes.given ? &flap->nodes : NULL,
			.change = way_change,
			.state = flapping->way,
			.links = true,
			.on_leader = flap->nodes.leader || flap->from.leader || flap->to.leader});
	/* Without an end, the links heal repeatedly, so there is always another change. */
	world->n_changes_pending += flap->common.until_ns == SIM_NEVER;
	world_call_at(world, flap->common.from_ns, flap_turns, flapping, 1);
}

static void flap_draw(struct drawing *drawing)
{
	put_nodes(drawing, "nodes", draw_nodes(drawing, 1));
	put_length(drawing, "down", draw_paces(drawing, 1));
	put_length(drawing, "up", draw_paces(drawing, 1));
	put_window(drawing);
}

const struct fault fault_flap = {
	.plugin = {PLUGIN("flap", flap_params, struct fault_flap), .summary = "links go down and up repeatedly",
		.finish = flap_finish, .facts = "loses messages, works in meshes, allows replays"},
	.schedule = flap_schedule,
	.draw = flap_draw,
	.idle_reason = "no message was sent over its links while they were down",
};

/* isolate */

static const struct param isolate_params[] = {
	FAULT_VICTIMS(struct fault_isolate, PARAM_REQUIRED,
		"validators that are each cut off from all others, or `leader` for the validator that leads when the "
		"fault begins"),
	{PARAM(BOOL, "follow", struct fault_isolate, follow), .fallback = "off",
		.help = "whether the isolation follows the leadership, so that it moves from the old leader to the new one "
				"after each leader change"},
	FAULT_WINDOW(struct fault_isolate),
	PARAM_END,
};

static bool isolate_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct fault_isolate *isolate = settings;
	if (isolate->follow && !isolate->nodes.leader) {
		return param_refuse("follow", param, error, "needs nodes: leader");
	}
	return fault_finish_nodes(&isolate->nodes, "nodes", param, error) &&
		fault_finish_window(settings, shape, param, error);
}

/* An isolation that follows the leader. */
struct isolation {
	struct follower follower;
	struct cut *cut;
	uint32_t node; /* NODE_NONE: there is no leader yet */
};

static void isolate_leader(struct world *world, void *context)
{
	struct isolation *isolation = context;
	uint32_t leader = world->ops->leader(world);
	if (leader == NODE_NONE || leader == isolation->node) {
		return;
	}
	if (isolation->node != NODE_NONE) {
		isolation->cut->marks[isolation->node] = 0;
	}
	isolation->cut->marks[leader] = MARK_FROM;
	isolation->node = leader;
	world_links_change(world);
	fault_tell(world, leader, (struct fault_event){"isolate follows the leader"});
}

static void isolate_change(struct world *world, void *state, bool begins)
{
	struct isolation *isolation = state;
	if (begins) {
		isolation->follower = (struct follower){.leads = isolate_leader, .context = isolation};
		isolation->node = NODE_NONE;
		fault_add_follower(world, &isolation->follower);
		isolate_leader(world, isolation);
	} else {
		fault_remove_follower(world, &isolation->follower);
	}
	force(world, isolation->cut, begins);
}

static void isolate_schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_isolate *isolate = settings;
	struct fault_window window = {
		.common = &isolate->common, .name = "isolate", .nodes = &isolate->nodes, .links = true};
	if (isolate->follow) {
		struct isolation *isolation = arena_new(&world->arena, struct isolation);
		isolation->cut = cut_create(world, CUT_ALONE, index);
		window.change = isolate_change;
		window.state = isolation;
	} else {
		window.change = way_change;
		window.state = way_create(world, index, &isolate->nodes, NULL, NULL);
		window.on_leader = isolate->nodes.leader;
	}
	fault_window_schedule(world, &window);
}

static void isolate_draw(struct drawing *drawing)
{
	if (drawing->has_leader) {
		put_word(drawing, "nodes", "leader");
		put_word(drawing, "follow", draw_chance(drawing, .3) ? "on" : "off");
	} else {
		put_nodes(drawing, "nodes", draw_nodes(drawing, 1));
	}
	put_window(drawing);
}

const struct fault fault_isolate = {
	.plugin = {PLUGIN("isolate", isolate_params, struct fault_isolate),
		.summary = "validators lose contact with all others, in both directions", .finish = isolate_finish,
		.facts = "loses messages, works in meshes, allows replays"},
	.schedule = isolate_schedule,
	.draw = isolate_draw,
	.idle_reason = "there was no leader to isolate, or no message to cut off",
};
