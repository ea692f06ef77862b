/* Limits on a whole run, which no single call of a script would reach.
 *
 * - Work. A run lasts only while its scripts send messages or set timers. A validator may cause EVENTS_MAX of them, until
 *   the clock has advanced by a second, a request arrives, or some validator executes a new transaction. The steps of its
 *   calls count too. This ends timers without delay, endless messages to oneself, and floods.
 * - Memory. Messages and batches lie outside Lua's states, and many validators could each fill their own. */
#include "node.h"

#include "base/machine.h"

#include <stdio.h>

#define EVENTS_MAX 500000
#define EVENT_STEPS 400 /* that count as one event */
#define ENGINE_BYTES_MAX ((uint64_t)1 << 30)
/* Small scripts collect their garbage seldom. Many of them together return to Lua's usual pause. */
#define GARBAGE_MATTERS_BYTES ((uint64_t)128 << 20)

void scripted_note_advance(struct node *node)
{
	scripted_run_of(node)->n_advances++;
}

bool scripted_has_memory(const struct node *node, char why[SCRIPT_WHY])
{
	struct scripted_run *usage = scripted_run_of(node);
	uint64_t bytes = usage->script_bytes + node_engine_bytes(node);
	if (bytes <= ENGINE_BYTES_MAX) {
		return true;
	}
	if (usage->bytes_max == 0) {
		uint64_t most = ENGINE_BYTES_MAX + node->n_validators * (uint64_t)SCRIPT_BYTES_MAX,
				 machine = memory_of_machine();
		usage->bytes_max = machine > 0 && machine < most ? machine : most;
	}
	snprintf(why, SCRIPT_WHY, "the scripts, messages and batches of this run need more than %u MiB",
		(unsigned)(usage->bytes_max >> 20));
	return bytes <= usage->bytes_max;
}

static bool add_work(struct node *node, int64_t n_steps, char why[SCRIPT_WHY])
{
	struct scripted_work *work = &((struct scripted_node *)node->state)->work;
	uint64_t n_advances = scripted_run_of(node)->n_advances;
	sim_time now = node_now(node); /* a fault may set this clock back */
	if (n_advances != work->n_advances || now < work->since_ns || now - work->since_ns >= SIM_SECOND) {
		*work = (struct scripted_work){.n_advances = n_advances, .since_ns = now};
	}
	work->steps += n_steps;
	if (work->steps > (int64_t)EVENTS_MAX * EVENT_STEPS) {
		snprintf(why, SCRIPT_WHY,
			"more than %d messages and timers, or as much work, in a simulated second without progress: do they cause "
			"each other for ever?",
			EVENTS_MAX);
		return false;
	}
	return scripted_has_memory(node, why);
}

void scripted_charge(lua_State *lua, struct node *node, uint32_t n_events)
{
	char why[SCRIPT_WHY];
	if (!add_work(node, (int64_t)n_events * EVENT_STEPS, why)) {
		luaL_error(lua, "%s", why);
	}
}

bool scripted_count_call(struct node *node, char why[SCRIPT_WHY])
{
	struct scripted_node *state = node->state;
	size_t bytes = script_bytes(state->script) + state->buffer_capacity + scripted_storage_bytes(state);
	scripted_run_of(node)->script_bytes += bytes - state->counted_bytes;
	state->counted_bytes = bytes;
	state->encoded_bytes = 0;
	if (scripted_run_of(node)->script_bytes > GARBAGE_MATTERS_BYTES) {
		script_collect_often(state->script);
	}
	return add_work(node, script_steps(state->script), why);
}
