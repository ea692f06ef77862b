/* What a script observes itself: the calls `invariant` and `kpi`, and the parameter `show`.
 *
 * A validator's variables are the script's globals, and those of its top-level locals that a function uses. Lua's debug
 * interface finds the latter as upvalues. An invariant reads copies of them from the Lua states of all honest validators. */
#include "values.h"

#include "base/memory.h"
#include "results/kpi.h"

#include <math.h>

#define NAME_BYTES_MAX 23
#define INVARIANTS_MAX 32
#define DEPTH_MAX 100 /* of functions that use each other */

/* Their addresses are keys in Lua's registry, since another validator's state must be read without allocating. */
static const char environment_key, locals_key, invariants_key;

/* --- Variables --- */

static bool is_in_script(lua_State *lua, int function)
{
	lua_Debug about;
	lua_pushvalue(lua, function);
	lua_getinfo(lua, ">S", &about);
	return about.source[0] == '@' && strcmp(about.source + 1, script_file_of(lua)->name) == 0;
}

enum { ENVIRONMENT = 1, LOCALS, SEEN };

/* Adds the upvalues of the functions in the value on top of the stack to LOCALS, as pairs of function and number. */
static void find_locals(lua_State *lua, int depth)
{
	int value = lua_gettop(lua);
	luaL_checkstack(lua, 4, NULL);
	lua_pushvalue(lua, value);
	if (depth == DEPTH_MAX || !(lua_istable(lua, value) || lua_isfunction(lua, value)) ||
		lua_rawget(lua, SEEN) != LUA_TNIL) {
		lua_settop(lua, value);
		return;
	}
	lua_pushvalue(lua, value);
	lua_pushboolean(lua, true);
	lua_rawset(lua, SEEN);
	if (lua_istable(lua, value)) {
		for (lua_pushnil(lua); lua_next(lua, value) != 0; lua_pop(lua, 1)) {
			find_locals(lua, depth + 1);
		}
	} else if (is_in_script(lua, value)) {
		for (int i = 1; lua_getupvalue(lua, value, i) != NULL; i++) {
			lua_Integer n = (lua_Integer)lua_rawlen(lua, LOCALS);
			lua_pushvalue(lua, value);
			lua_rawseti(lua, LOCALS, n + 1);
			lua_pushinteger(lua, i);
			lua_rawseti(lua, LOCALS, n + 2);
			find_locals(lua, depth + 1);
			lua_pop(lua, 1);
		}
	}
	lua_settop(lua, value);
}

int scripted_find_variables(lua_State *lua)
{
	lua_settop(lua, ENVIRONMENT);
	lua_newtable(lua);
	lua_newtable(lua);
	lua_getfield(lua, ENVIRONMENT, "message");
	lua_getfield(lua, ENVIRONMENT, "timer");
	lua_pushvalue(lua, ENVIRONMENT);
	for (; lua_gettop(lua) > SEEN; lua_pop(lua, 1)) {
		find_locals(lua, 0);
	}
	lua_settop(lua, LOCALS);
	lua_rawsetp(lua, LUA_REGISTRYINDEX, &locals_key);
	lua_rawsetp(lua, LUA_REGISTRYINDEX, &environment_key);
	return 0;
}

static bool is_named(const char *text, const char *name, size_t n)
{
	return strncmp(text, name, n) == 0 && text[n] == '\0';
}

/* Pushes the entry of the value on top of the stack, without allocating; nil: it has none. */
static void push_entry(lua_State *lua, const char *name, size_t n)
{
	if (lua_istable(lua, -1)) {
		for (lua_pushnil(lua); lua_next(lua, -2) != 0; lua_pop(lua, 1)) {
			if (lua_type(lua, -2) == LUA_TSTRING && is_named(lua_tostring(lua, -2), name, n)) {
				lua_remove(lua, -2);
				return;
			}
		}
	}
	lua_pushnil(lua);
}

/* Leaves the value of the variable whose name has `n` bytes on top of the stack, above other things. */
static void push_variable(lua_State *lua, const char *name, size_t n)
{
	lua_rawgetp(lua, LUA_REGISTRYINDEX, &locals_key);
	for (lua_Integer i = 1; lua_rawgeti(lua, -1, i) != LUA_TNIL; i += 2) {
		lua_rawgeti(lua, -2, i + 1);
		if (is_named(lua_getupvalue(lua, -2, (int)lua_tointeger(lua, -1)), name, n)) {
			return;
		}
		lua_pop(lua, 3);
	}
	lua_rawgetp(lua, LUA_REGISTRYINDEX, &environment_key);
	push_entry(lua, name, n);
}

/* Writes a variable of the validator `owner`, or an entry such as `disk.lock`, into the buffer of the validator that is
 * running, and returns its size. */
static size_t put_variable(lua_State *lua, const struct node *owner, const char *name)
{
	struct writer writer = writer_make(lua, scripted_node_of(lua), "a variable that is shown or checked");
	writer.from = ((const struct scripted_node *)owner->state)->lua;
	int top = lua_gettop(writer.from);
	if (!lua_checkstack(writer.from, 8)) {
		luaL_error(lua, "validator %d has no memory left", (int)owner->id);
	}
	push_variable(writer.from, name, strcspn(name, "."));
	for (const char *dot = strchr(name, '.'); dot != NULL; dot = strchr(dot + 1, '.')) {
		push_entry(writer.from, dot + 1, strcspn(dot + 1, "."));
		lua_remove(writer.from, -2);
	}
	value_put(&writer, lua_gettop(writer.from), false);
	lua_settop(writer.from, top);
	return writer.n;
}

static void show(lua_State *lua, struct node *node)
{
	const struct name_list *names = &((const struct scripted_settings *)node->settings)->show;
	struct scripted_node *state = node->state;
	if (state->shown == NULL) {
		state->shown = arena_array(node_arena(node), uint64_t, names->n + 1);
	}
	for (size_t i = 0; i < names->n; i++) {
		size_t n = put_variable(lua, node, names->names[i]);
		uint64_t hash = values_hash(state->buffer, n);
		if (hash != state->shown[i]) {
			char line[300] = "";
			FILE *text = must(fmemopen(line, sizeof(line) - 1, "w"));
			fprintf(text, "%s = ", names->names[i]);
			value_tell(state->buffer, text);
			fclose(text);
			node_log(node, line);
			state->shown[i] = hash;
		}
	}
}

/* --- Invariants --- */

/* `__index` of a validator: copies its variable at the first use. */
static int read_variable(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	lua_pushliteral(lua, "self");
	lua_Integer id = lua_rawget(lua, 1) == LUA_TNUMBER ? lua_tointeger(lua, -1) : -1;
	luaL_argcheck(lua, id >= 0 && id < node->n_validators, 1, "`self` of a validator has been changed");
	const struct node *owner = node_other(node, (uint32_t)id);
	const struct scripted_node *other = owner->state;
	luaL_argcheck(lua, other->script != NULL && !other->failed, 1, "this validator is not running");
	put_variable(lua, owner, luaL_checkstring(lua, 2));
	value_push(lua, ((const struct scripted_node *)node->state)->buffer);
	lua_pushvalue(lua, 2);
	lua_pushvalue(lua, -2);
	lua_rawset(lua, 1);
	return 1;
}

static void push_validators(lua_State *lua, const struct node *node)
{
	lua_createtable(lua, (int)node->n_validators, 0);
	lua_newtable(lua);
	lua_pushcfunction(lua, read_variable);
	lua_setfield(lua, -2, "__index");
	for (uint32_t i = 0, n = 0; i < node->n_validators; i++) {
		const struct node *other = node_other(node, i);
		const struct scripted_node *state = other->state;
		if (!other->byzantine && state != NULL && state->script != NULL && !state->failed) {
			lua_newtable(lua);
			lua_pushinteger(lua, i);
			lua_setfield(lua, -2, "self");
			lua_pushvalue(lua, -2);
			lua_setmetatable(lua, -2);
			lua_rawseti(lua, -3, ++n);
		}
	}
	lua_pop(lua, 1);
}

/* Each invariant is reported once in a run. */
static void check_invariants(lua_State *lua, struct node *node)
{
	struct scripted_node *state = node->state;
	struct scripted_run *run = scripted_run_of(node);
	if (lua_rawgetp(lua, LUA_REGISTRYINDEX, &invariants_key) != LUA_TTABLE) {
		return;
	}
	int list = lua_gettop(lua);
	push_validators(lua, node);
	for (unsigned i = 0; i < lua_rawlen(lua, list) / 2; i++) {
		if ((run->broken >> i & 1) != 0) {
			continue;
		}
		lua_rawgeti(lua, list, 2 * (lua_Integer)i + 2);
		lua_pushvalue(lua, list + 1);
		lua_call(lua, 1, 2);
		if (lua_isboolean(lua, -2) && !lua_toboolean(lua, -2)) {
			const char *detail = lua_isstring(lua, -1) ? lua_tostring(lua, -1)
													   : "the script's invariant returned false";
			lua_rawgeti(lua, list, 2 * (lua_Integer)i + 1);
			run->broken |= UINT32_C(1) << i;
			state->broken = arena_strdup(node_arena(node), lua_tostring(lua, -1));
			node_fail(node, arena_strdup(node_arena(node), detail));
			state->broken = NULL;
		}
		lua_settop(lua, list + 1);
	}
}

int scripted_observe(lua_State *lua)
{
	struct node *node = scripted_node_of(lua);
	show(lua, node);
	if (!node->byzantine) {
		check_invariants(lua, node);
	}
	return 0;
}

/* The protocol that is being read for the first time; NULL: it has been read. */
static struct scripted_protocol *declaring(lua_State *lua, const char *call, const char *letters)
{
	const struct scripted_context *context = script_context(lua);
	size_t n;
	const char *name = luaL_checklstring(lua, 1, &n);
	if (context->node != NULL && ((const struct scripted_node *)context->node->state)->handling) {
		luaL_error(lua, "`%s` must be called where the file begins, not in a function", call);
	}
	if (n == 0 || n > NAME_BYTES_MAX || strspn(name, letters) != n || strcmp(name, "liveness") == 0) {
		luaL_error(lua,
			"the name of this `%s` must have 1 to %d lower-case letters, digits and `%c`, and not be `liveness`", call,
			NAME_BYTES_MAX, letters[0]);
	}
	return context->made != NULL && context->made->file == NULL ? context->made : NULL;
}

static int invariant(lua_State *lua)
{
	declaring(lua, "invariant", "-abcdefghijklmnopqrstuvwxyz0123456789");
	luaL_checktype(lua, 2, LUA_TFUNCTION);
	lua_settop(lua, 2);
	if (lua_rawgetp(lua, LUA_REGISTRYINDEX, &invariants_key) == LUA_TNIL) {
		lua_pop(lua, 1);
		lua_newtable(lua);
		lua_pushvalue(lua, -1);
		lua_rawsetp(lua, LUA_REGISTRYINDEX, &invariants_key);
	}
	lua_Integer n = (lua_Integer)lua_rawlen(lua, 3);
	if (n / 2 == INVARIANTS_MAX) {
		return luaL_error(lua, "a script has at most %d invariants", INVARIANTS_MAX);
	}
	for (int i = 1; i <= 2; i++) {
		lua_pushvalue(lua, i);
		lua_rawseti(lua, 3, n + i);
	}
	const struct scripted_context *context = script_context(lua);
	if (context->node != NULL) {
		((struct scripted_node *)context->node->state)->observes = true;
	}
	return 0;
}

/* --- KPIs --- */

static double kpi_value(const struct measured *run, unsigned i)
{
	return own_kpis_value(&scripted_protocol_of(run->nodes)->declared, &scripted_run_of(run->nodes)->samples, i);
}

/* A KPI's function has no argument for its number. */
#define KPI_VALUE(i) \
	static double kpi_value_##i(const struct measured *run) \
	{ \
		return kpi_value(run, i); \
	}
KPI_VALUE(0)
KPI_VALUE(1)
KPI_VALUE(2)
KPI_VALUE(3)
KPI_VALUE(4)
KPI_VALUE(5)
KPI_VALUE(6)
KPI_VALUE(7)
static double (*const kpi_values[OWN_KPIS_MAX])(const struct measured *) = {
	kpi_value_0, kpi_value_1, kpi_value_2, kpi_value_3, kpi_value_4, kpi_value_5, kpi_value_6, kpi_value_7};

static int record(lua_State *lua)
{
	const struct node *node = scripted_node_of(lua);
	double value = lua_isboolean(lua, 1) ? lua_toboolean(lua, 1) : luaL_checknumber(lua, 1);
	luaL_argcheck(lua, isfinite(value), 1, "a KPI needs a finite number");
	if (!node->byzantine) {
		const unsigned i = (unsigned)lua_tointeger(lua, lua_upvalueindex(1));
		own_kpis_add(&scripted_protocol_of(node)->declared, &scripted_run_of(node)->samples, i, value);
	}
	return 0;
}

static void add_kpi(lua_State *lua, struct scripted_protocol *made)
{
	const unsigned i = made->declared.n;
	luaL_checkstring(lua, 2);
	own_kpis_declare_in_lua(lua, &made->declared, made->arena);
	if (i == 0) {
		struct kpi_table *tables = arena_array(made->arena, struct kpi_table, 2);
		tables->kpis = made->kpis = arena_array(made->arena, struct kpi, OWN_KPIS_MAX + 1);
		tables->view = VIEW_HONEST;
		made->protocol.kpis = tables;
	}
	const char *column = arena_strdup(made->arena, made->declared.all[i].column), *name = column + strlen(OWN_PREFIX);
	made->kpis[i] = (struct kpi){KPI(VALUE, column, name, kpi_values[i]), .shown = {.heading = name, .decimals = -4},
		.help = made->declared.all[i].help};
}

/* `kpi(name, help, summary)` returns the function that records a value. */
static int kpi(lua_State *lua)
{
	struct scripted_protocol *first = declaring(lua, "kpi", "_abcdefghijklmnopqrstuvwxyz0123456789");
	const struct scripted_context *context = script_context(lua);
	const struct scripted_protocol *made = context->settings != NULL ? context->settings->self : context->made;
	if (first != NULL) {
		add_kpi(lua, first);
	}
	lua_pushinteger(lua, own_kpis_find_in_lua(lua, &made->declared));
	lua_pushcclosure(lua, record, 1);
	return 1;
}

void scripted_add_checks(lua_State *lua)
{
	static const luaL_Reg calls[] = {{"invariant", invariant}, {"kpi", kpi}, {NULL, NULL}};
	luaL_setfuncs(lua, calls, 0);
}
