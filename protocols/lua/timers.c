/* The calls `set_timer` and `cancel_timer`.
 *
 * A timer without arguments is a timer of the engine. The others are alarms in an unsorted list, since few run at a time, and
 * the engine's timer is set to the earliest. Timers that are too many for the engine share its last one in the same way.
 *
 * Some outputs say which parameter caused a delay or a message. A timer is attributed to every parameter whose name
 * contains the timer's name. A timer without a match is attributed to all parameters that match no timer. Suppose
 * that a script has the timers `fetch` and `view`, and the parameters `fetch_after` and `timeout`. Then `fetch` is
 * attributed to `fetch_after`, and `view` to `timeout`. */
#include "values.h"

#include "base/memory.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ALARMS_MAX 10000

static unsigned slot_of(unsigned timer)
{
	return timer < SCRIPTED_SLOTS ? timer : SCRIPTED_SLOTS - 1;
}

static bool has_alarms(const struct node *node, unsigned slot)
{
	const struct scripted_protocol *made = scripted_protocol_of(node);
	return made->timer_has_arguments[slot] || (slot == SCRIPTED_SLOTS - 1 && made->n_timers > SCRIPTED_SLOTS);
}

/* The slot's earliest alarm, and of equal ones the first that was set; NULL: none. */
static struct alarm *earliest(const struct scripted_node *state, unsigned slot)
{
	struct alarm *found = NULL;
	for (size_t i = 0; i < state->n_alarms; i++) {
		struct alarm *alarm = &state->alarms[i];
		if (slot_of(alarm->timer) == slot && (found == NULL || alarm->at_ns < found->at_ns)) {
			found = alarm;
		}
	}
	return found;
}

static void arm(struct node *node, unsigned slot)
{
	const struct alarm *alarm = earliest(node->state, slot);
	if (alarm == NULL) {
		node_timer_cancel(node, slot);
	} else {
		node_timer_set(node, slot, alarm->at_ns);
	}
}

/* Removes the timer's alarms with the arguments of this hash; NULL: with any. */
static void remove_alarms(lua_State *lua, struct scripted_node *state, unsigned timer, const uint64_t *hash)
{
	script_spend(lua, (int64_t)state->n_alarms / 4, 0);
	size_t n = 0;
	for (size_t i = 0; i < state->n_alarms; i++) {
		if (state->alarms[i].timer == timer && (hash == NULL || state->alarms[i].hash == *hash)) {
			free(state->alarms[i].arguments);
		} else {
			state->alarms[n++] = state->alarms[i];
		}
	}
	state->n_alarms = n;
}

static void add_alarm(lua_State *lua, struct node *node, unsigned timer, sim_time at_ns)
{
	struct scripted_node *state = node->state;
	if (!scripted_protocol_of(node)->timer_has_arguments[timer]) {
		lua_settop(lua, 2);
	}
	struct writer writer = writer_make(lua, node, "a timer's argument");
	struct alarm alarm = {.at_ns = at_ns, .timer = timer, .n_arguments = (unsigned)lua_gettop(lua) - 2};
	alarm.hash = values_put_all(&writer, 3);
	script_spend(lua, (int64_t)writer.n, 0); /* these bytes lie outside the script's memory */
	remove_alarms(lua, state, timer, &alarm.hash);
	if (state->n_alarms == ALARMS_MAX) {
		luaL_error(lua, "more than %d timers run at one validator: cancel those that it does not need", ALARMS_MAX);
	}
	if (writer.n > 0) {
		alarm.arguments = memcpy(memory_zeroed(1, writer.n), writer_bytes(&writer), writer.n);
	}
	state->alarms = memory_grow(state->alarms, sizeof(alarm), state->n_alarms + 1, &state->alarms_capacity);
	state->alarms[state->n_alarms++] = alarm;
	arm(node, slot_of(timer));
}

int scripted_set_timer(lua_State *lua)
{
	struct node *node = scripted_node_of(lua);
	unsigned timer = scripted_index_of(lua, 1, "timer");
	lua_Number seconds = luaL_checknumber(lua, 2);
	luaL_argcheck(lua, seconds >= 0 && isfinite(seconds), 2, "a timer needs a number of seconds, at least 0");
	scripted_charge(lua, node, 1);
	sim_time delay = (sim_time)llrint(fmin(seconds, 9e9) * 1e9);
	sim_time at_ns = sim_time_add(node_now(node), delay < SIM_TIMER_MIN ? SIM_TIMER_MIN : delay);
	if (has_alarms(node, slot_of(timer))) {
		add_alarm(lua, node, timer, at_ns);
	} else {
		node_timer_set(node, timer, at_ns);
	}
	return 0;
}

int scripted_cancel_timer(lua_State *lua)
{
	struct node *node = scripted_node_of(lua);
	unsigned timer = scripted_index_of(lua, 1, "timer");
	if (!has_alarms(node, slot_of(timer))) {
		node_timer_cancel(node, timer);
		return 0;
	}
	bool all = lua_gettop(lua) == 1 || !scripted_protocol_of(node)->timer_has_arguments[timer];
	struct writer writer = writer_make(lua, node, "a timer's argument");
	uint64_t hash = values_put_all(&writer, 2);
	remove_alarms(lua, node->state, timer, all ? NULL : &hash);
	arm(node, slot_of(timer));
	return 0;
}

struct alarm scripted_take_alarm(struct node *node, unsigned slot)
{
	struct scripted_node *state = node->state;
	if (!has_alarms(node, slot)) {
		return (struct alarm){.timer = slot};
	}
	struct alarm *first = earliest(state, slot);
	assert(first != NULL);
	struct alarm alarm = *first;
	state->n_alarms--;
	memmove(first, first + 1, (size_t)(state->alarms + state->n_alarms - first) * sizeof(alarm));
	arm(node, slot);
	return alarm;
}

void scripted_forget_alarms(struct scripted_node *state)
{
	for (size_t i = 0; i < state->n_alarms; i++) {
		free(state->alarms[i].arguments);
	}
	free(state->alarms);
	state->alarms = NULL;
	state->n_alarms = state->alarms_capacity = 0;
}

/* Does the name of one of the script's own timers occur in the parameter's? */
static bool is_named_after_timer(const struct scripted_protocol *made, const struct param *param)
{
	for (unsigned i = made->first_timer; i < made->n_timers; i++) {
		if (strstr(param->name, made->timer_names[i]) != NULL) {
			return true;
		}
	}
	return false;
}

/* The keys of the durations that are named after this timer, or after no timer if it is NULL. NULL: there are none. */
static const char *keys_of(const struct scripted_protocol *made, const char *timer)
{
	char keys[256] = "";
	size_t n = 0;
	for (const struct param *param = made->file->params; param->name != NULL; param++) {
		const bool fits = timer == NULL ? !is_named_after_timer(made, param) : strstr(param->name, timer) != NULL;
		if (param->kind == PARAM_DURATION && fits && n + sizeof(" protocol.") + strlen(param->name) <= sizeof(keys)) {
			n += (size_t)snprintf(keys + n, sizeof(keys) - n, "%sprotocol.%s", n == 0 ? "" : " ", param->name);
		}
	}
	return n == 0 ? NULL : arena_strdup(made->arena, keys);
}

/* A script gives `set_timer` only a number, so that names must tell which parameter sets a timer: `fetch_after` sets the
 * timer `fetch`. A timer without such a parameter gets all durations that are named after no timer. */
void scripted_declare_timers(struct scripted_protocol *made)
{
	struct timer_kind *kinds = arena_array(made->arena, struct timer_kind, SCRIPTED_SLOTS + 1);
	const char *other_keys = keys_of(made, NULL);
	for (unsigned i = 0; i < made->n_timers && i < SCRIPTED_SLOTS; i++) {
		const char *keys = keys_of(made, made->timer_names[i]);
		const struct timer_kind own = {made->timer_names[i], keys != NULL ? keys : other_keys,
			.is_timeout = timer_is_named_timeout(made->timer_names[i])};
		kinds[i] = i < made->first_timer ? made->protocol.words->timers[i] : own;
	}
	if (made->n_timers > SCRIPTED_SLOTS) {
		kinds[SCRIPTED_SLOTS - 1] = (struct timer_kind){"other", keys_of(made, "")};
	}
	struct protocol_words *words = arena_new(made->arena, struct protocol_words);
	*words = *made->protocol.words;
	words->timers = kinds;
	made->protocol.words = words;
}
