/* `lua`: an attack of the user on predictions. Its script has a function `lie(honest, own)` for numbers, or
 * `lie_vectors(honest, own)` for whole vectors. Both may have a third parameter `context`. */
#include "base/added_facts.h"
#include "common.h"
#include "craft.h"

#include "sim/arena.h"
#include "sim/real.h"
#include "sim/script.h"
#include "workloads/rule_context.h"
#include "workloads/rule_program.h"

#include <lua.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

extern const struct attack attack_lua;

struct lua_settings {
	struct attack_common common;
	const struct lua_attack *self;
	const char *file;
};

struct lua_attack {
	struct attack attack;
	const struct script_file *file;
	bool for_numbers, for_vectors;           /* the script has these functions */
	bool numbers_omit_own, vectors_omit_own; /* they name only `honest`, so that the attackers need not work */
	bool numbers_take_context, vectors_take_context;
};

#define CONTEXT_PARAMETER 3

/* The colluders' context for this item. Outside a run, it lasts as long as `scratch`. */
static struct lie_context *context_of(const struct craft_view *view, struct arena *scratch)
{
	struct craft_memory single = {.arena = scratch}, *memory = view->memory != NULL ? view->memory : &single;
	const struct craft_item item = view->item != NULL ? *view->item : (struct craft_item){.truth = real_nan()};
	if (memory->kept == NULL) {
		memory->kept = arena_new(memory->arena, struct lie_context);
	}
	struct lie_context *context = memory->kept;
	context->room.arena = memory->arena;
	context->item = item.number;
	context->round = item.round;
	context->time_s = sim_time_to_s(item.now);
	context->truth = item.truth;
	context->data = item.data;
	context->training = item.training != NULL ? *item.training : (struct training_view){0};
	return context;
}

static void push_context(lua_State *lua, void *data)
{
	const struct lie_context *context = data;
	lua_createtable(lua, 0, 6);
	lua_pushinteger(lua, (lua_Integer)context->item);
	lua_setfield(lua, -2, "item");
	lua_pushinteger(lua, context->round);
	lua_setfield(lua, -2, "round");
	lua_pushnumber(lua, context->time_s);
	lua_setfield(lua, -2, "time");
	if (context->coordinate > 0) {
		lua_pushinteger(lua, context->coordinate);
		lua_setfield(lua, -2, "coordinate");
	}
	if (!isnan(context->truth)) {
		lua_pushnumber(lua, context->truth);
		lua_setfield(lua, -2, "truth");
	}
	training_view_offer(lua, &context->training);
	script_push_memory(lua, &context->memory);
	lua_setfield(lua, -2, "memory");
}

static void take_context(lua_State *lua, void *data)
{
	struct lie_context *context = data;
	lua_pushliteral(lua, "memory");
	lua_rawget(lua, -2);
	context->memory = script_pop_memory(lua, &context->room);
}

static void column(const double *rows, uint32_t n, uint32_t dims, uint32_t k, double *out)
{
	for (uint32_t i = 0; i < n; i++) {
		out[i] = craft_row(rows, i, dims)[k];
	}
}

/* Calls the script for each coordinate. */
static void craft_numbers(const void *settings, const struct craft_view *view, double *out)
{
	const struct lua_settings *own = settings;
	struct arena arena = {0};
	double *honest = arena_array(&arena, double, view->n_honest), *mine = arena_array(&arena, double, view->n_faulty);
	double *lies = arena_array(&arena, double, view->n_faulty);
	const struct script_value arguments[] = {
		{.numbers = honest, .n = view->n_honest}, {.numbers = mine, .n = view->n_faulty}};
	struct lie_context *context = context_of(view, &arena);
	const struct script_argument further = {push_context, take_context, context};
	const struct script_request request = {.function = "lie",
		.arguments = arguments,
		.n_arguments = 2,
		.further = own->self->numbers_take_context ? &further : NULL,
		.random = view->stream,
		.out = lies,
		.n_out = view->n_faulty};
	char why[SCRIPT_WHY];
	craft_own(view, out);
	for (uint32_t k = 0; k < view->dims; k++) {
		column(view->honest, view->n_honest, view->dims, k, honest);
		column(out, view->n_faulty, view->dims, k, mine);
		context->coordinate = view->first + k + 1;
		if (!script_run(own->self->file, settings, &request, why)) {
			script_fail(why);
			break;
		}
		for (uint32_t i = 0; i < view->n_faulty; i++) {
			out[(size_t)i * view->dims + k] = lies[i];
		}
	}
	arena_finish(&arena);
}

static void craft_vectors(const struct script_file *file, const void *settings, bool takes_context,
	const struct craft_view *view, double *out)
{
	struct arena arena = {0};
	double *mine = arena_array(&arena, double, (size_t)view->n_faulty * view->dims);
	const struct script_value arguments[] = {view->n_honest == 0
			? (struct script_value){.numbers = mine}
			: (struct script_value){.numbers = view->honest, .n = view->dims, .n_rows = view->n_honest},
		{.numbers = mine, .n = view->dims, .n_rows = view->n_faulty}};
	const struct script_argument further = {push_context, take_context, context_of(view, &arena)};
	const struct script_request request = {.function = "lie_vectors",
		.further = takes_context ? &further : NULL,
		.turn = view->item == NULL ? 0 : view->item->number,
		.arguments = arguments,
		.n_arguments = 2,
		.random = view->stream,
		.out = out,
		.n_out = view->dims,
		.n_out_rows = view->n_faulty};
	char why[SCRIPT_WHY];
	craft_own(view, mine);
	if (!script_run(file, settings, &request, why)) {
		craft_own(view, out);
		script_fail(why);
	}
	arena_finish(&arena);
}

static void lua_craft(const void *settings, const struct craft_view *view, double *out)
{
	const struct lua_attack *self = ((const struct lua_settings *)settings)->self;
	bool by_vectors = self->for_vectors && (view->dims > 1 || !self->for_numbers);
	struct craft_view own = *view;
	if (by_vectors ? self->vectors_omit_own : self->numbers_omit_own) {
		own.works = NULL;
	}
	if (by_vectors) {
		craft_vectors(self->file, settings, self->vectors_take_context, &own, out);
	} else {
		craft_numbers(settings, &own, out);
	}
}

static const struct plugin *from_file(
	struct arena *arena, const struct plugin *base, const char *path, char why[PLUGIN_WHY])
{
	struct lua_attack *made = arena_new(arena, struct lua_attack);
	made->attack = attack_lua;
	made->attack.plugin = *base;
	bool good = script_complete(&rule_host, &made->attack.plugin, &made->file, arena, path, "lie|lie_vectors", why);
	made->for_numbers = good && script_n_parameters(made->file, "lie") >= 0;
	made->for_vectors = good && script_n_parameters(made->file, "lie_vectors") >= 0;
	made->numbers_omit_own = good && script_n_parameters(made->file, "lie") == 1;
	made->vectors_omit_own = good && script_n_parameters(made->file, "lie_vectors") == 1;
	made->numbers_take_context = good && script_names_context(made->file, "lie", CONTEXT_PARAMETER);
	made->vectors_take_context = good && script_names_context(made->file, "lie_vectors", CONTEXT_PARAMETER);
	made->attack.uses_truth = made->numbers_take_context || made->vectors_take_context;
	if (made->for_numbers && !made->for_vectors) {
		plugin_add_facts(&made->attack.plugin, "treats each number alone", arena);
	}
	return good ? &made->attack.plugin : NULL;
}

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct lua_settings),
	SCRIPT_PARAM(struct lua_settings, "lie"),
	PARAM_END,
};

const struct attack attack_lua = {
	.plugin = {PLUGIN("lua", params, struct lua_settings),
		.summary = "sends the predictions that your own Lua script computes", .finish = attack_finish,
		.from_file = from_file, .self = offsetof(struct lua_settings, self)},
	.knows = "all honest predictions before the attackers send theirs (rushing), and the attackers' own. The attackers "
			 "collude. For vectors, the script is called for each number, unless it has `lie_vectors`",
	.craft = lua_craft,
	.effortless = true,
};

/* --- A program in place of the script --- */

struct external_settings {
	struct lua_settings lua;
	struct rule_program_settings rule;
	bool context;
};

static const struct param external_params[] = {
	ATTACK_COMMON_PARAMS(struct lua_settings),
	RULE_PROGRAM_PARAMS(struct external_settings),
	{PARAM(BOOL, "context", struct external_settings, context), .fallback = "off",
		.help = "whether each request to your program also includes the item's index, its true value and the state "
				"that the attackers keep between items"},
	PARAM_END,
};

static void external_craft(const void *settings, const struct craft_view *view, double *out)
{
	static const struct rule_program program = RULE_PROGRAM(struct external_settings);
	craft_vectors(&program.file, settings, ((const struct external_settings *)settings)->context, view, out);
}

const struct attack attack_external = {
	.plugin = {PLUGIN("external", external_params, struct external_settings),
		.summary = "sends the predictions that your own program computes; needs --allow-external",
		.finish = attack_finish},
	.knows =
		"all honest predictions before the attackers send theirs (rushing), and the attackers' own. The attackers collude",
	.craft = external_craft,
	.uses_truth = true,
	.effortless = true,
};
