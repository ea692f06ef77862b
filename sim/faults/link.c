/* Faults on the path of a copy: slow links, duplicates, reordering, and a network before its stabilisation.
 * All are shapers at the sender that are active only during their window. */
#include "fault_common.h"
#include "sim/delay.h"

enum { MARK_FROM = 1, MARK_TO = 2 };

/* One of these faults of a run. */
struct link_state {
	struct shaper shaper;
	const void *settings;
	uint8_t *marks; /* MARK_FROM: is shaped; MARK_TO */
	bool open;
	sim_time closed_at; /* the end of its latest window; 0: none has ended */
	bool clients;       /* includes messages of clients, and those between gateways and validators */
	struct random_key hits, sizes;
	const struct node_list *from, *to; /* NULL: all nodes */
};

static void change(struct world *world, void *context, bool begins)
{
	static const struct node_list everyone = {.n = 0};
	struct link_state *state = context;
	if (begins) {
		fault_mark(world, state->from != NULL ? state->from : &everyone, state->marks, MARK_FROM);
		fault_mark(world, state->to != NULL ? state->to : &everyone, state->marks, MARK_TO);
	}
	state->open = begins;
	state->closed_at = begins ? 0 : world->now;
	for (uint32_t i = 0; i < (state->clients ? world->n_nodes : world->n_validators); i++) {
		if ((state->marks[i] & MARK_FROM) != 0) {
			fault_shape(world, i, begins);
		}
	}
	fault_losses_change(world); /* updates the losses of `stabilise` */
}

static bool is_on_link(const struct link_state *state, const struct node *from, uint32_t to)
{
	return (state->marks[from->id] & MARK_FROM) != 0 && (state->marks[to] & MARK_TO) != 0;
}

static bool touches(const struct link_state *state, const struct node *from, uint32_t to, const struct message *copy)
{
	bool among = from->id < from->n_validators && to < from->n_validators && copy->class != CLASS_CLIENT;
	return state->open && (among || state->clients) && is_on_link(state, from, to);
}

static bool hits(const struct link_state *state, const struct node *from, uint32_t to, const struct message *copy,
	double probability)
{
	return touches(state, from, to, copy) && random_unit_at(state->hits, fault_counter(from, copy), to) < probability;
}

static sim_time draw_delay(const struct link_state *state, const struct plugin_value *delay, const struct node *from,
	uint32_t to, const struct message *copy)
{
	const struct latency_model *model = (const struct latency_model *)delay->plugin;
	sim_time delay_ns = 0;
	if (model != NULL) {
		model->draw(
			delay->settings, state->sizes, fault_counter(from, copy), from->id, &to, 1, from->n_validators, &delay_ns);
	}
	return delay_ns;
}

static struct link_state *link_create(struct world *world, const void *settings, uint32_t index,
	void (*shape)(void *, struct node *, uint32_t, struct message *, struct shaping *))
{
	struct link_state *state = arena_new(&world->arena, struct link_state);
	*state = (struct link_state){
		.shaper = {.shape = shape, .context = state},
		.settings = settings,
		.marks = arena_array(&world->arena, uint8_t, world->n_nodes),
	};
	fault_key(world, &state->hits, index, 0);
	fault_key(world, &state->sizes, index, 1);
	world_add_windowed_shaper(world, &state->shaper);
	return state;
}

static struct fault_window link_window(const struct fault_common *common, struct link_state *state, const char *name)
{
	bool leader = (state->from != NULL && state->from->leader) || (state->to != NULL && state->to->leader);
	return (struct fault_window){
		.common = common, .name = name, .change = change, .state = state, .early = true, .on_leader = leader};
}

static void link_schedule(
	struct world *world, const struct fault_common *common, struct link_state *state, const char *name)
{
	const struct fault_window window = link_window(common, state, name);
	fault_window_schedule(world, &window);
}

/* slow-link */

static const struct param slow_params[] = {
	FAULT_NODES(struct fault_slow_link, from, "from_nodes", 0,
		"senders whose messages are slowed down, or `leader` for the validator that leads when the fault "
		"begins. By default, all senders are affected"),
	FAULT_NODES(struct fault_slow_link, to, "to_nodes", 0,
		"receivers whose incoming messages are slowed down, or `leader` for the validator that leads when "
		"the fault begins. By default, all receivers are affected"),
	{PARAM(PLUGIN, "delay", struct fault_slow_link, delay), .fallback = "none", .registry = &latency_extra_registry,
		.help = "extra delay that is added to the network's delay, as a duration or a distribution of delays"},
	{PARAM(REAL, "factor", struct fault_slow_link, factor), RANGE(0, 1e9), .fallback = "1",
		.help = "factor by which the network's delay is multiplied"},
	FAULT_WINDOW(struct fault_slow_link),
	PARAM_END,
};

static bool slow_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct fault_slow_link *slow = settings;
	if (adds_nothing(&slow->delay) && slow->factor == 1 && !shape->baseline) {
		return param_refuse("delay", param, error,
			"is none and factor is 1, which changes nothing: set one of them, such as delay: 50 ms");
	}
	return fault_finish_nodes(&slow->from, "from_nodes", param, error) &&
		fault_finish_nodes(&slow->to, "to_nodes", param, error) && fault_finish_window(settings, shape, param, error);
}

static sim_time stretched_ns(sim_time way_ns, double factor)
{
	if (factor == 1) {
		return way_ns;
	}
	double way = (double)way_ns * factor;
	return way < 0x1p63 ? (sim_time)(way + .5) : SIM_NEVER;
}

/* A link stays slow until the last message that it has delayed has arrived. */
static void slow_foresee(const void *context, const struct node *from, uint32_t to, struct shaping *shaping)
{
	const struct link_state *state = context;
	const struct fault_slow_link *slow = state->settings;
	if (!is_on_link(state, from, to)) {
		return;
	}
	const sim_time way_ns = stretched_ns(shaping->way_ns, slow->factor), added_ns = delay_p999_ns(&slow->delay);
	if (state->open) {
		shaping->way_ns = way_ns;
		shaping->delay_ns = sim_time_add(shaping->delay_ns, added_ns);
	} else if (state->closed_at > 0) {
		const sim_time last_arrival = sim_time_add(state->closed_at, sim_time_add(way_ns, added_ns));
		shaping->not_before_ns = later_of(shaping->not_before_ns, last_arrival);
	}
}

static void slow_shape(void *context, struct node *from, uint32_t to, struct message *copy, struct shaping *shaping)
{
	const struct link_state *state = context;
	const struct fault_slow_link *slow = state->settings;
	if (!touches(state, from, to, copy)) {
		return;
	}
	sim_time before_ns = sim_time_add(shaping->way_ns, shaping->delay_ns);
	shaping->way_ns = stretched_ns(shaping->way_ns, slow->factor);
	shaping->delay_ns = sim_time_add(shaping->delay_ns, draw_delay(state, &slow->delay, from, to, copy));
	if (from->world->connections != NULL) {
		sim_time added_ns = sim_time_add(shaping->way_ns, shaping->delay_ns) - before_ns;
		shaping->slow_ns = sim_time_add(shaping->slow_ns, later_of(added_ns, 0));
		shaping->slow_until_ns = later_of(shaping->slow_until_ns, slow->common.until_ns);
	}
}

static void slow_schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_slow_link *slow = settings;
	struct link_state *state = link_create(world, settings, index, slow_shape);
	state->shaper.foresee = slow_foresee;
	state->from = &slow->from;
	state->to = &slow->to;
	state->clients = true; /* a gateway's messages use its validator's links */
	link_schedule(world, &slow->common, state, "slow-link");
}

static void slow_draw(struct drawing *drawing)
{
	put_length(drawing, "delay", draw_paces(drawing, .8));
	put_nodes(drawing, "from_nodes", draw_some_nodes(drawing));
	put_nodes(drawing, "to_nodes", draw_some_nodes(drawing));
	put_window(drawing);
}

const struct fault fault_slow_link = {
	.plugin = {PLUGIN("slow-link", slow_params, struct fault_slow_link),
		.summary = "messages from some nodes to others take longer", .finish = slow_finish,
		.facts = "only slows links, delays messages, allows replays"},
	.schedule = slow_schedule,
	.draw = slow_draw,
	.idle_reason = "it delayed no message over its links",
};

/* duplicate */

static const struct param duplicate_params[] = {
	FAULT_PROBABILITY(struct fault_duplicate, "probability that the network duplicates a message"),
	{PARAM(INT, "copies", struct fault_duplicate, copies), RANGE(1, 100), .fallback = "1",
		.help = "number of additional copies"},
	{PARAM(DURATION, "delay", struct fault_duplicate, delay_ns), .fallback = "0 s", .unit = "s",
		.help = "time between the arrivals of successive copies of a message"},
	FAULT_AMONG(struct fault_duplicate),
	FAULT_WINDOW(struct fault_duplicate),
	PARAM_END,
};

static void duplicate_shape(
	void *context, struct node *from, uint32_t to, struct message *copy, struct shaping *shaping)
{
	const struct link_state *state = context;
	const struct fault_duplicate *duplicate = state->settings;
	if (hits(state, from, to, copy, duplicate->probability)) {
		shaping->n_duplicates += (uint32_t)duplicate->copies;
		shaping->duplicate_after_ns = later_of(shaping->duplicate_after_ns, duplicate->delay_ns);
	}
}

static void duplicate_schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_duplicate *duplicate = settings;
	struct link_state *state = link_create(world, settings, index, duplicate_shape);
	state->clients = duplicate->among == 1;
	link_schedule(world, &duplicate->common, state, "duplicate");
}

/* Few copies, since a validator may answer each of them. */
static void duplicate_draw(struct drawing *drawing)
{
	put_real(drawing, "probability", (1 + draw_below(drawing, 6)) / 10.);
	put_window(drawing);
}

const struct fault fault_duplicate = {
	.plugin = {PLUGIN("duplicate", duplicate_params, struct fault_duplicate),
		.summary = "messages arrive more than once", .finish = fault_finish_window,
		.facts = "repeats messages, allows replays"},
	.schedule = duplicate_schedule,
	.draw = duplicate_draw,
	.idle_reason = "no message was randomly selected to be duplicated",
};

/* reorder */

static const struct param reorder_params[] = {
	FAULT_PROBABILITY(struct fault_reorder,
		"probability that a message is delayed, drawn independently for each message and receiver"),
	{PARAM(DURATION, "delay", struct fault_reorder, delay_ns), .flags = PARAM_REQUIRED | PARAM_EXCLUDE_MIN,
		RANGE(0, 9e18), .unit = "s",
		.help = "maximum extra delay of a delayed message; the actual delay is drawn uniformly up to this limit. "
				"Later messages can overtake a delayed one"},
	FAULT_AMONG(struct fault_reorder),
	FAULT_WINDOW(struct fault_reorder),
	PARAM_END,
};

static void reorder_shape(void *context, struct node *from, uint32_t to, struct message *copy, struct shaping *shaping)
{
	const struct link_state *state = context;
	const struct fault_reorder *reorder = state->settings;
	if (hits(state, from, to, copy, reorder->probability)) {
		double extra = random_unit_at(state->sizes, fault_counter(from, copy), to);
		shaping->delay_ns = sim_time_add(shaping->delay_ns, (sim_time)(extra * (double)reorder->delay_ns));
	}
}

static void reorder_foresee(const void *context, const struct node *from, uint32_t to, struct shaping *shaping)
{
	const struct link_state *state = context;
	const struct fault_reorder *reorder = state->settings;
	if (state->open && is_on_link(state, from, to) && reorder->probability > 0) {
		shaping->delay_ns = sim_time_add(shaping->delay_ns, reorder->delay_ns);
	}
}

static void reorder_schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_reorder *reorder = settings;
	struct link_state *state = link_create(world, settings, index, reorder_shape);
	state->shaper.foresee = reorder_foresee;
	state->clients = reorder->among == 1;
	link_schedule(world, &reorder->common, state, "reorder");
}

const struct fault fault_reorder = {
	.plugin = {PLUGIN("reorder", reorder_params, struct fault_reorder),
		.summary = "some messages are delayed, and later ones overtake them", .finish = fault_finish_window,
		.facts = "delays messages, allows replays"},
	.schedule = reorder_schedule,
	.idle_reason = "no message was randomly selected to be delayed",
};

/* stabilise: partial synchrony with an unknown global stabilisation time. Source: [dwork1988]. */

static const struct param stabilise_params[] = {
	{PARAM(DURATION, "at", struct fault_stabilise, common.until_ns), .flags = PARAM_REQUIRED | PARAM_EXCLUDE_MIN,
		RANGE(0, 9e18), .unit = "s",
		.help = "global stabilisation time (GST), after which messages have only the network's ordinary delays"},
	{PARAM(PLUGIN, "delay", struct fault_stabilise, delay), .flags = PARAM_REQUIRED,
		.registry = &latency_extra_registry,
		.help = "extra delay of messages that are sent before the stabilisation time `at`, as a duration or a "
				"distribution of delays. Such a message arrives no later than `at` plus its ordinary delay"},
	{PARAM(REAL, "loss", struct fault_stabilise, loss), RANGE(0, 1), .fallback = "0",
		.help = "probability that a message is lost if it would arrive before the stabilisation time `at`"},
	PARAM_END,
};

static void stabilise_shape(
	void *context, struct node *from, uint32_t to, struct message *copy, struct shaping *shaping)
{
	const struct link_state *state = context;
	const struct fault_stabilise *stabilise = state->settings;
	if (!state->open) {
		return;
	}
	sim_time extra = draw_delay(state, &stabilise->delay, from, to, copy);
	sim_time most = stabilise->common.until_ns - from->world->now;
	shaping->delay_ns = sim_time_add(shaping->delay_ns, extra < most ? extra : most);
}

static void stabilise_foresee(const void *context, const struct node *from, uint32_t to, struct shaping *shaping)
{
	const struct link_state *state = context;
	const struct fault_stabilise *stabilise = state->settings;
	if (state->open) {
		const sim_time extra = delay_p999_ns(&stabilise->delay), most = stabilise->common.until_ns - from->world->now;
		shaping->delay_ns = sim_time_add(shaping->delay_ns, extra < most ? extra : most);
	}
}

static void stabilise_schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_stabilise *stabilise = settings;
	struct link_state *state = link_create(world, settings, index, stabilise_shape);
	state->shaper.foresee = stabilise_foresee;
	state->clients = true;
	if (stabilise->loss > 0) {
		fault_add_loss(world,
			&(struct loss_window){
				0, stabilise->common.until_ns, stabilise->loss, true, false, &world->faults_acted[index]});
	}
	struct fault_window window = link_window(&stabilise->common, state, "instability");
	window.begins = "not stable";
	window.ends = "stable";
	fault_window_schedule(world, &window);
}

static void stabilise_draw(struct drawing *drawing)
{
	put_moment(drawing, "at", draw_time(drawing, (double)drawing->span_ns));
	put_word(drawing, "delay.kind", "uniform");
	put_length(drawing, "delay.min", 0);
	put_length(drawing, "delay.max", draw_paces(drawing, 3));
	put_real(drawing, "loss", draw_below(drawing, 8) / 10.);
}

const struct fault fault_stabilise = {
	.plugin = {PLUGIN("stabilise", stabilise_params, struct fault_stabilise),
		.summary = "partial synchrony: messages are late or lost until the global stabilisation time",
		.facts = "loses messages at random if loss > 0"},
	.schedule = stabilise_schedule,
	.draw = stabilise_draw,
	.idle_reason = "it neither delayed nor lost a message",
};
