/* Clocks that jump and drift.
 *
 * A clock shows shown_ns + floor(e (10^12 + drift) / 10^12), where e is the true time since base_ns. The
 * computation uses 128-bit integers only. The clock jumps only when a window opens. When the window closes,
 * the clock runs at the correct rate again and keeps its offset. */
#include "fault_common.h"

#define CLOCK_ONE INT64_C(1000000000000) /* parts */

__extension__ typedef __int128 wide;

/* A clock, with the flag of the fault that has changed it last. The fault acts when the clock is used. */
struct skewed_clock {
	struct clock clock;
	bool *acted;
};

static void note_use(const struct clock *clock)
{
	*((const struct skewed_clock *)clock)->acted = true;
}

static sim_time saturated(wide time)
{
	return time < 0 ? 0 : time > SIM_NEVER ? SIM_NEVER : (sim_time)time;
}

/* The rates of several faults at one clock add up. The clock always runs forward. */
static wide rate_of(const struct clock *clock)
{
	wide rate = CLOCK_ONE + clock->drift;
	return rate < CLOCK_ONE / 10 ? CLOCK_ONE / 10 : rate;
}

static wide unbounded(const struct clock *clock, sim_time now_ns)
{
	wide elapsed = now_ns - clock->base_ns;
	return clock->shown_ns + elapsed * rate_of(clock) / CLOCK_ONE;
}

sim_time clock_shown(const struct clock *clock, sim_time now_ns)
{
	note_use(clock);
	return saturated(unbounded(clock, now_ns));
}

sim_time clock_when(const struct clock *clock, sim_time shown_ns)
{
	wide ahead = (wide)shown_ns - clock->shown_ns;
	wide rate = rate_of(clock);
	if (shown_ns == SIM_NEVER) {
		return SIM_NEVER;
	}
	note_use(clock);
	if (ahead <= 0) {
		return clock->base_ns;
	}
	return saturated(clock->base_ns + (ahead * CLOCK_ONE + rate - 1) / rate);
}

sim_time clock_timer(struct node *node, unsigned timer, sim_time at_ns)
{
	struct clock *clock = node->world->ports[node->id].clock;
	if (timer == NODE_TIMER_CLIENT) {
		return at_ns; /* the client's timers follow true time */
	}
	clock->timer_at[timer] = at_ns;
	return clock_when(clock, at_ns);
}

static const struct param params[] = {
	FAULT_NODES(struct fault_skew, nodes, "nodes", PARAM_REQUIRED,
		"validators whose clocks are wrong, or `leader` for the validator that leads when the fault begins"),
	{PARAM(DURATION, "offset", struct fault_skew, offset_ns), RANGE(-1e16, 1e16), .fallback = "0 s", .unit = "s",
		.help = "amount by which the clock jumps forward when the fault begins. A negative value makes it jump "
				"backward"},
	{PARAM(REAL, "drift", struct fault_skew, drift_ppm), RANGE(-900000, 1000000), .fallback = "0", .unit = "ppm",
		.help = "clock drift, in microseconds gained per second. A negative value makes the clock run slow"},
	FAULT_WINDOW(struct fault_skew),
	PARAM_END,
};

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct fault_skew *skew = settings;
	if (skew->offset_ns == 0 && skew->drift_ppm == 0 && !shape->baseline) {
		return param_refuse("offset", param, error, "and drift are both 0, which changes nothing: set one of them");
	}
	if (skew->offset_ns < 0 && -skew->offset_ns > skew->common.from_ns) {
		return param_refuse("offset", param, error,
			"sets the clock back to before 0 s: begin the fault later, or set the other clocks forward");
	}
	return fault_finish_nodes(&skew->nodes, "nodes", param, error) &&
		fault_finish_window(settings, shape, param, error);
}

struct skew_state {
	const struct fault_skew *settings;
	uint8_t *marks;
	bool *acted;
};

/* Changes a clock. Running timers keep their time by the clock, which now corresponds to another true time. */
static void change_clock(struct world *world, struct node *node, int64_t drift, sim_time offset_ns, bool *acted)
{
	struct port *port = &world->ports[node->id];
	if (port->clock == NULL) {
		port->clock = &arena_new(&world->arena, struct skewed_clock)->clock;
		*port->clock = (struct clock){.base_ns = world->now, .shown_ns = world->now};
		for (int t = 0; t < NODE_TIMERS; t++) {
			port->clock->timer_at[t] = port->timer_at[t];
		}
		node->skewed = true;
	}
	struct clock *clock = port->clock;
	struct skewed_clock *skewed = (struct skewed_clock *)clock;
	if (skewed->acted != NULL && skewed->acted != acted) {
		*skewed->acted = true; /* later uses cannot be told apart */
	}
	skewed->acted = acted;
	clock->shown_ns = saturated(unbounded(clock, world->now) + offset_ns);
	clock->base_ns = world->now;
	clock->drift += drift;
	for (unsigned t = 0; t < NODE_TIMER_CLIENT; t++) {
		if (port->timer_at[t] != SIM_NEVER) {
			timer_set(node, t, clock_when(clock, clock->timer_at[t]));
		}
	}
}

static void change(struct world *world, void *context, bool begins)
{
	struct skew_state *state = context;
	double parts = state->settings->drift_ppm * 1e6;
	int64_t drift = (int64_t)(parts < 0 ? parts - .5 : parts + .5);
	sim_time offset_ns = begins ? state->settings->offset_ns : 0;
	if (begins) {
		fault_mark(world, &state->settings->nodes, state->marks, 1);
	}
	for (uint32_t i = 0; i < world->n_validators; i++) {
		if (state->marks[i] != 0) {
			change_clock(world, &world->nodes[i], begins ? drift : -drift, offset_ns, state->acted);
		}
	}
}

static void schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_skew *skew = settings;
	struct skew_state *state = arena_new(&world->arena, struct skew_state);
	*state = (struct skew_state){
		skew, arena_array(&world->arena, uint8_t, world->n_nodes), &world->faults_acted[index]};
	fault_window_schedule(world,
		&(struct fault_window){.common = &skew->common,
			.name = "skew",
			.nodes = &skew->nodes,
			.change = change,
			.state = state,
			.early = true,
			.on_leader = skew->nodes.leader});
}

/* A clock that is ahead for a while, and a second fault that puts it back. */
static void draw_put_back(struct drawing *drawing)
{
	uint64_t node = draw_nodes(drawing, 1);
	sim_time from_ns = draw_time(drawing, .5 * (double)drawing->span_ns);
	sim_time until_ns = from_ns + draw_time(drawing, .5 * (double)drawing->span_ns);
	sim_time offset_ns = draw_time(drawing, (double)until_ns);
	put_nodes(drawing, "nodes", node);
	put_length(drawing, "offset", offset_ns);
	put_moment(drawing, "from", from_ns);
	put_moment(drawing, "until", until_ns);
	draw_fault_named(drawing, "skew");
	put_nodes(drawing, "nodes", node);
	put_length(drawing, "offset", -offset_ns);
	put_moment(drawing, "from", until_ns);
	put_moment(drawing, "until", until_ns + SIM_SECOND / 1000);
}

static void draw(struct drawing *drawing)
{
	if (drawing->has_slots && !drawing->has_leases && draw_chance(drawing, .5)) {
		draw_put_back(drawing);
		return;
	}
	put_nodes(drawing, "nodes", draw_some_nodes(drawing));
	if (drawing->has_leases) {
		put_whole(drawing, "drift", draw_chance(drawing, .5) ? 4000 : -4000);
	} else {
		put_whole(drawing, "drift", (int64_t)draw_below(drawing, 1000000) - 500000);
		put_length(drawing, "offset", draw_paces(drawing, 4));
	}
	put_window(drawing);
}

const struct fault fault_skew = {
	.plugin = {PLUGIN("skew", params, struct fault_skew),
		.summary = "validators' clocks jump or drift, which affects the protocol's timers", .finish = finish,
		.facts = "outlasts its window, makes validators late, changes clocks, works with one replica"},
	.schedule = schedule,
	.draw = draw,
	.idle_reason = "its validators set no timer and read no clock",
};
