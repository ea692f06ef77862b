/* A scheduler that knows the common coin. It holds back the votes for some validators until an honest validator draws the next
 * coin. It then delivers first the votes for the value that the coin does not show, so that these validators leave the round
 * with another value than those that follow the coin. No message is lost. All memory comes from the world's arena. */
#include "fault_common.h"

#include "engine/gossip.h"
#include "sim/message_format.h"
#include "base/for_python.h"

#define KINDS 256

struct fault_against_coin {
	struct fault_common common;
	struct node_list nodes;
	const char *field;
	int first; /* 0: the votes against the coin come first; 1: those for it */
	sim_time delay_ns;
	const struct message_format *formats;
};

static const struct param params[] = {
	FAULT_NODES(struct fault_against_coin, nodes, "nodes", PARAM_REQUIRED,
		"validators whose incoming votes the adversary holds back"),
	{PARAM(STRING, "field", struct fault_against_coin, field), .fallback = "value",
		.help = "name of the message field that holds a binary vote (0 or 1). Messages without this field are not "
				"held back"},
	{PARAM(CHOICE, "first", struct fault_against_coin, first), .choices = "against|with", .fallback = "against",
		.help = "which votes the adversary delivers first once it knows the coin: those for the opposite value "
				"(`against`), or those for the coin's value (`with`). A coin below 0.5 is treated as 0, and any "
				"other as 1"},
	{PARAM(DURATION, "delay", struct fault_against_coin, delay_ns), .flags = PARAM_EXCLUDE_MIN, RANGE(0, 9e18),
		.fallback = "1 s", .unit = "s",
		.help = "maximum time that the adversary waits to learn the coin. It then releases the held votes in their "
				"original order"},
	FAULT_WINDOW(struct fault_against_coin),
	PARAM_END,
};

static const struct message_field *field_of(const struct fault_against_coin *fault, unsigned kind)
{
	const struct message_format *format = kind < MESSAGE_PROTOCOL ? NULL : message_format_of(fault->formats, kind);
	return format == NULL ? NULL : message_field_find(format, fault->field);
}

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct fault_against_coin *fault = settings;
	fault->formats = shape->messages;
	unsigned kind = 0;
	while (kind < KINDS && field_of(fault, kind) == NULL) {
		kind++;
	}
	if (kind == KINDS) {
		return param_refuse("field", param, error,
			FOR_CALLER(
				"is \"%.40s\", which no message of the protocol has; `[[synod list PROTOCOL]]` shows the fields"),
			fault->field);
	}
	return fault_finish_nodes(&fault->nodes, "nodes", param, error) &&
		fault_finish_window(settings, shape, param, error);
}

struct held_vote {
	uint32_t to, packet;
	sim_time at_ns, way_ns;
	uint64_t value;
};

struct scheduler {
	struct holder holder; /* first, so that its address is that of this struct */
	struct shaper shaper;
	struct coin_watcher watcher;
	struct world *world;
	const struct fault_against_coin *settings;
	const struct message_field *fields[KINDS];
	uint8_t *marks; /* by node: its votes are held */
	struct held_vote *held;
	size_t n_held, capacity;
	uint64_t n_releases;
	bool open;
};

#define NO_VALUE UINT64_MAX

/* The votes for `first` go on their way now, and the others when those have arrived. */
static void release(struct scheduler *state, uint64_t first)
{
	struct world *world = state->world;
	sim_time from_ns = world->now, last_ns = world->now;
	for (int turn = 0; turn < 2; turn++, from_ns = last_ns) {
		for (const struct held_vote *vote = state->held; vote < state->held + state->n_held; vote++) {
			if ((vote->value == first) == (turn == 0)) {
				sim_time at_ns = later_of(sim_time_add(from_ns, vote->way_ns), vote->at_ns);
				send_copy(world, vote->to, vote->packet, at_ns);
				last_ns = later_of(last_ns, at_ns);
			}
		}
	}
	state->n_held = 0;
	state->n_releases++;
}

static void coin_drawn(void *context, double coin)
{
	struct scheduler *state = context;
	if (state->n_held > 0) {
		fault_tell(state->world, NODE_NONE,
			(struct fault_event){coin < .5 ? "the scheduler learns the coin 0" : "the scheduler learns the coin 1"});
		release(state, (coin < .5) != (state->settings->first == 1));
	}
}

static void expire(struct world *world, void *context, uint64_t n_releases)
{
	struct scheduler *state = context;
	if (state->n_releases == n_releases) {
		release(state, NO_VALUE);
	}
}

static void hold(struct holder *holder, uint32_t to, uint32_t packet, sim_time at_ns, sim_time way_ns)
{
	struct scheduler *state = (struct scheduler *)holder;
	struct world *world = state->world;
	if (state->n_held == 0) {
		world_call_at(world, sim_time_add(world->now, state->settings->delay_ns), expire, state, state->n_releases);
	}
	state->held = arena_grow(
		&world->arena, state->held, sizeof(*state->held), state->n_held, state->n_held + 1, &state->capacity);
	const struct message *said = gossip_said(&packet_at(world, packet)->message);
	assert(state->fields[said->kind] != NULL);
	state->held[state->n_held++] = (struct held_vote){
		to, packet, at_ns, way_ns, message_get(said, state->fields[said->kind])};
}

static void shape(void *context, struct node *from, uint32_t to, struct message *copy, struct shaping *shaping)
{
	struct scheduler *state = context;
	if (state->open && from->id < from->n_validators && state->marks[to] != 0 &&
		state->fields[gossip_said(copy)->kind] != NULL) {
		shaping->holder = &state->holder;
	}
}

static void change(struct world *world, void *context, bool begins)
{
	struct scheduler *state = context;
	state->open = begins;
	if (begins) {
		fault_mark(world, &state->settings->nodes, state->marks, 1);
	} else if (state->n_held > 0) {
		release(state, NO_VALUE);
	}
	for (uint32_t i = 0; i < world->n_validators; i++) {
		(begins ? world_shape : world_unshape)(world, i);
	}
}

static void schedule(struct world *world, const void *settings, uint32_t index)
{
	struct scheduler *state = arena_new(&world->arena, struct scheduler);
	*state = (struct scheduler){.holder = {hold},
		.shaper = {.shape = shape, .context = state},
		.watcher = {.drawn = coin_drawn, .context = state},
		.world = world,
		.settings = settings,
		.marks = arena_array(&world->arena, uint8_t, world->n_nodes)};
	for (unsigned kind = 0; kind < KINDS; kind++) {
		state->fields[kind] = field_of(settings, kind);
	}
	world_add_windowed_shaper(world, &state->shaper);
	fault_watch_coins(world, &state->watcher);
	fault_window_schedule(world,
		&(struct fault_window){.common = &state->settings->common,
			.name = "against-coin",
			.change = change,
			.state = state,
			.early = true,
			.on_leader = state->settings->nodes.leader});
}

static void draw(struct drawing *drawing)
{
	put_nodes(drawing, "nodes", draw_nodes(drawing, 1));
	put_word(drawing, "first", DRAW_ONE_OF(drawing, const char *, "against", "with"));
	put_length(drawing, "delay", draw_paces(drawing, 2));
	put_moment(drawing, "until", drawing->span_ns);
}

const struct fault fault_against_coin = {
	.plugin = {PLUGIN("against-coin", params, struct fault_against_coin),
		.summary = "an adversarial scheduler holds back votes until it learns the value of the common coin, and "
				   "then delivers the votes for the opposite value first",
		.finish = finish, .facts = "needs a common coin"},
	.schedule = schedule,
	.draw = draw,
	.idle_reason = "its validators received no vote",
};
