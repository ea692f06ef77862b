/* Asynchrony: an adversary chooses when messages arrive. It holds back all messages from one validator to the others,
 * and chooses its next victim whenever another validator begins to lead. The last victim's messages then go on their way.
 * No message is lost, and no validator lies.
 *
 * If the protocol has no leaders, a random victim is kept until its messages are released.
 *
 * The adversary learns of a leader when the leader itself does. A protocol that elects its leaders in retrospect gives it
 * this knowledge too late. Source: [miller2016]. */
#include "fault_common.h"

enum asynchrony_schedule : int { AGAINST_LEADERS, AT_RANDOM };

struct fault_asynchrony {
	struct fault_common common;
	enum asynchrony_schedule schedule;
	sim_time delay_ns;
};

static const struct param params[] = {
	{PARAM(CHOICE, "schedule", struct fault_asynchrony, schedule), .choices = "against-leaders|at-random",
		.fallback = "against-leaders",
		.help = "how the adversary chooses its victim, whose messages it holds back until the leader changes. With "
				"`against-leaders`, the victim is the current leader. With `at-random`, it is a random validator, as "
				"a baseline. In a protocol without leaders, a new random victim is drawn after each `delay`"},
	{PARAM(DURATION, "delay", struct fault_asynchrony, delay_ns), .flags = PARAM_EXCLUDE_MIN, RANGE(0, 9e18),
		.fallback = "10 s", .unit = "s",
		.help = "maximum time for which the adversary holds back a message. All held messages are then released "
				"together"},
	FAULT_WINDOW(struct fault_asynchrony),
	PARAM_END,
};

struct held {
	uint32_t to, packet;
	sim_time at_ns, way_ns;
};

struct asynchrony {
	struct holder holder; /* first, so that its address is that of this struct */
	struct shaper shaper;
	struct world *world;
	const struct fault_asynchrony *settings;
	struct random_key key;
	uint64_t n_victims;
	uint32_t leader, victim; /* NODE_NONE: there is none */
	struct held *held;
	size_t n_held, capacity;
	sim_time due_ns; /* the latest release of the held messages */
	bool open, timer_runs;
};

static void tell(const struct asynchrony *state, const char *what)
{
	const struct tracer *tracer = state->world->tracer;
	if (tracer != NULL && tracer->fault != NULL) {
		tracer->fault(tracer->context, state->victim, &(struct fault_event){what});
	}
}

static void release(struct asynchrony *state)
{
	struct world *world = state->world;
	if (state->n_held > 0) {
		tell(state, "asynchrony releases its messages");
	}
	for (size_t i = 0; i < state->n_held; i++) {
		const struct held *held = &state->held[i];
		sim_time at_ns = sim_time_add(world->now, held->way_ns);
		send_copy(world, held->to, held->packet, at_ns > held->at_ns ? at_ns : held->at_ns);
	}
	state->n_held = 0;
}

static bool draws_without_leaders(const struct asynchrony *state)
{
	return state->settings->common.leaderless && state->settings->schedule == AT_RANDOM;
}

/* One call is scheduled at a time, since most messages are released long before they are due. */
static void expire(struct world *world, void *context, uint64_t argument)
{
	struct asynchrony *state = context;
	state->timer_runs = state->n_held > 0 && world->now < state->due_ns;
	if (state->timer_runs) {
		world_call_at(world, state->due_ns, expire, state, 0);
	} else {
		release(state);
		state->victim = draws_without_leaders(state) ? NODE_NONE : state->victim;
	}
}

static void hold(struct holder *holder, uint32_t to, uint32_t packet, sim_time at_ns, sim_time way_ns)
{
	struct asynchrony *state = (struct asynchrony *)holder;
	struct world *world = state->world;
	if (state->n_held == 0) {
		tell(state, "asynchrony holds its messages");
		state->due_ns = sim_time_add(world->now, state->settings->delay_ns);
	}
	if (!state->timer_runs) {
		state->timer_runs = true;
		world_call_at(world, state->due_ns, expire, state, 0);
	}
	state->held = arena_grow(
		&world->arena, state->held, sizeof(*state->held), state->n_held, state->n_held + 1, &state->capacity);
	state->held[state->n_held++] = (struct held){to, packet, at_ns, way_ns};
}

static void choose_victim(struct asynchrony *state, uint32_t leader)
{
	uint32_t victim = leader;
	if (state->settings->schedule == AT_RANDOM) {
		victim = (uint32_t)(random_unit_at(state->key, state->n_victims++, 0) * state->world->n_validators);
	}
	if (victim != state->victim) {
		release(state);
	}
	state->leader = leader;
	state->victim = victim;
}

/* A change of the leader matters only from the next message on. */
static void shape(void *context, struct node *from, uint32_t to, struct message *copy, struct shaping *shaping)
{
	struct asynchrony *state = context;
	struct world *world = state->world;
	if (!state->open || from->id >= world->n_validators || to >= world->n_validators || copy->class == CLASS_CLIENT) {
		return;
	}
	uint32_t leader = world->ops->leader(world);
	if (draws_without_leaders(state)) {
		/* A victim that stays silent for a whole `delay` is replaced too. */
		if (state->victim == NODE_NONE || (state->n_held == 0 && world->now >= state->due_ns)) {
			choose_victim(state, leader);
			state->due_ns = sim_time_add(world->now, state->settings->delay_ns);
		}
	} else if (leader != state->leader) {
		choose_victim(state, leader);
	}
	if (from->id == state->victim) {
		shaping->holder = &state->holder;
	}
}

static void change(struct world *world, void *context, bool begins)
{
	struct asynchrony *state = context;
	state->open = begins;
	release(state);
	for (uint32_t i = 0; i < world->n_validators; i++) {
		fault_shape(world, i, begins);
	}
}

static void schedule(struct world *world, const void *settings, uint32_t index)
{
	struct asynchrony *state = arena_new(&world->arena, struct asynchrony);
	*state = (struct asynchrony){.holder = {hold},
		.shaper = {.shape = shape, .context = state},
		.world = world,
		.settings = settings,
		.leader = NODE_NONE,
		.victim = NODE_NONE};
	fault_key(world, &state->key, index, 0);
	world_add_windowed_shaper(world, &state->shaper);
	fault_window_schedule(world,
		&(struct fault_window){
			.common = &state->settings->common, .name = "asynchrony", .change = change, .state = state, .early = true});
}

const struct fault fault_asynchrony = {
	.plugin = {PLUGIN("asynchrony", params, struct fault_asynchrony),
		.summary = "an adversary holds back each leader's messages until the next leader takes over",
		.facts = "needs a leader if schedule = against-leaders, delays messages", .finish = fault_finish_window},
	.schedule = schedule,
	.idle_reason = "it found no validator to target, or its target sent no message",
};
