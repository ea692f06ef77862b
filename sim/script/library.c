/* The functions that every script may use: Lua's own, without files, clocks, addresses and code from texts.
 *
 * `pairs` and `next` visit keys in ascending order, booleans before numbers before texts, since the order of Lua's hash
 * tables is no part of a script. */
#include "state.h"

#include "base/notice.h"
#include "base/sort_order.h"

#include <lualib.h>
#include <math.h>
#include <stdatomic.h>
#include <string.h>

#define FAILURE_STEPS 100 /* of a call that may fail */
#define PRINT_STEPS 100
#define PRINT_BYTES_MAX 10000000 /* of all scripts in a process */

/* --- The order of keys --- */

struct key {
	int type; /* LUA_TBOOLEAN < LUA_TNUMBER < LUA_TSTRING */
	bool is_integer;
	lua_Integer integer; /* also a boolean */
	double number;
	const char *text;
	size_t n;
};

static int compare_keys(const void *left, const void *right)
{
	const struct key *a = left, *b = right;
	if (a->type != b->type) {
		return a->type < b->type ? -1 : 1;
	}
	if (a->type == LUA_TSTRING) {
		int order = memcmp(a->text, b->text, a->n < b->n ? a->n : b->n);
		return order != 0 ? order : (a->n > b->n) - (a->n < b->n);
	}
	if (a->is_integer && b->is_integer) {
		return (a->integer > b->integer) - (a->integer < b->integer);
	}
	return a->number != b->number ? (a->number > b->number) - (a->number < b->number) : a->is_integer - b->is_integer;
}

static struct key key_at(lua_State *lua, int i)
{
	struct key key = {.type = lua_type(lua, i)};
	script_charge(lua, STEP_WORK);
	if (key.type == LUA_TSTRING) {
		key.text = lua_tolstring(lua, i, &key.n);
		script_charge(lua, (int64_t)key.n);
	} else if (key.type == LUA_TNUMBER) {
		key.is_integer = lua_isinteger(lua, i);
		key.integer = key.is_integer ? lua_tointeger(lua, i) : 0;
		key.number = lua_tonumber(lua, i);
	} else if (key.type == LUA_TBOOLEAN) {
		key.integer = lua_toboolean(lua, i);
		key.is_integer = true;
	} else {
		luaL_error(lua, "a key of the table is a %s, which has no place in an order: use numbers or texts as keys",
			lua_typename(lua, key.type));
	}
	return key;
}

static void push_key(lua_State *lua, const struct key *key)
{
	if (key->type == LUA_TSTRING) {
		lua_pushlstring(lua, key->text, key->n);
	} else if (key->type == LUA_TBOOLEAN) {
		lua_pushboolean(lua, (int)key->integer);
	} else if (key->is_integer) {
		lua_pushinteger(lua, key->integer);
	} else {
		lua_pushnumber(lua, key->number);
	}
}

/* `next(table, key)`: the smallest key above `key`, with its value. O(keys). */
static int next(lua_State *lua)
{
	luaL_checktype(lua, 1, LUA_TTABLE);
	lua_settop(lua, 2);
	bool first = lua_isnil(lua, 2), found = false;
	struct key after = first ? (struct key){0} : key_at(lua, 2), best = {0};
	for (lua_pushnil(lua); lua_next(lua, 1) != 0; lua_pop(lua, 1)) {
		struct key key = key_at(lua, -2);
		if ((first || compare_keys(&key, &after) > 0) && (!found || compare_keys(&key, &best) < 0)) {
			best = key;
			found = true;
		}
	}
	if (!found) {
		lua_pushnil(lua);
		return 1;
	}
	push_key(lua, &best);
	lua_pushvalue(lua, -1);
	lua_rawget(lua, 1);
	return 2;
}

/* How far `pairs` has come in the keys that the table had when it was called. */
struct visit {
	lua_Integer n, i;
};

/* Keys that have been removed in the meantime are left out. */
static int visit_next(lua_State *lua)
{
	/* The second upvalue lists the keys; nil: they are 1 .. n. */
	struct visit *visit = lua_touserdata(lua, lua_upvalueindex(1));
	bool plain = lua_isnil(lua, lua_upvalueindex(2));
	while (visit->i < visit->n) {
		lua_settop(lua, 1);
		if (plain) {
			lua_pushinteger(lua, ++visit->i);
		} else {
			lua_rawgeti(lua, lua_upvalueindex(2), ++visit->i);
		}
		lua_pushvalue(lua, 2);
		if (lua_rawget(lua, 1) != LUA_TNIL) {
			return 2;
		}
	}
	return 0;
}

/* Pushes the keys as a list in ascending order. */
static void push_sorted(lua_State *lua, lua_Integer n)
{
	struct key *keys = lua_newuserdatauv(lua, (size_t)n * sizeof(*keys), 0);
	lua_Integer i = 0;
	for (lua_pushnil(lua); lua_next(lua, 1) != 0; lua_pop(lua, 1)) {
		keys[i++] = key_at(lua, -2);
	}
	script_charge(lua, n * (int64_t)log2((double)n + 1) * (STEP_WORK / 4));
	sort_stable(keys, (size_t)n, sizeof(*keys), compare_keys);
	lua_createtable(lua, n < 1000000 ? (int)n : 0, 0);
	for (i = 0; i < n; i++) {
		push_key(lua, &keys[i]);
		lua_rawseti(lua, -2, i + 1);
	}
	lua_remove(lua, -2);
}

int script_pairs(lua_State *lua)
{
	luaL_checkany(lua, 1);
	if (luaL_getmetafield(lua, 1, "__pairs") != LUA_TNIL) {
		lua_pushvalue(lua, 1);
		lua_call(lua, 1, 3);
		return 3;
	}
	luaL_checktype(lua, 1, LUA_TTABLE);
	lua_settop(lua, 1);
	lua_Integer n = 0;
	bool plain = true; /* the keys are 1 .. n, and Lua has them in this order */
	for (lua_pushnil(lua); lua_next(lua, 1) != 0; lua_pop(lua, 1)) {
		plain = plain && lua_isinteger(lua, -2) && lua_tointeger(lua, -2) == n + 1;
		n++;
	}
	script_charge(lua, n * (STEP_WORK / 4));
	struct visit *visit = lua_newuserdatauv(lua, sizeof(*visit), 0);
	*visit = (struct visit){.n = n};
	if (plain) {
		lua_pushnil(lua);
	} else {
		push_sorted(lua, n);
	}
	lua_pushcclosure(lua, visit_next, 2);
	lua_pushvalue(lua, 1);
	return 2;
}

/* --- Random numbers, texts --- */

/* Like Lua's: in [0, 1), of 1 .. n, or of m .. n. */
static int draw(lua_State *lua)
{
	struct random_stream *random = script_of(lua)->random;
	if (random == NULL) {
		return luaL_error(lua, "there are no random numbers here, since every validator must get the same result");
	}
	if (lua_gettop(lua) == 0) {
		lua_pushnumber(lua, random_unit(random));
		return 1;
	}
	lua_Integer low = lua_gettop(lua) == 1 ? 1 : luaL_checkinteger(lua, 1);
	lua_Integer high = luaL_checkinteger(lua, lua_gettop(lua) == 1 ? 1 : 2);
	luaL_argcheck(lua, low <= high, lua_gettop(lua) == 1 ? 1 : 2, "the range is empty");
	uint64_t n = (uint64_t)high - (uint64_t)low + 1;
	uint64_t drawn = n == 0 ? random_u64(random) : random_below(random, n);
	lua_pushinteger(lua, (lua_Integer)((lua_Unsigned)low + drawn));
	return 1;
}

/* Standard normal. */
static int draw_normal(lua_State *lua)
{
	struct random_stream *random = script_of(lua)->random;
	if (random == NULL) {
		return draw(lua);
	}
	lua_pushnumber(lua, random_normal(random));
	return 1;
}

static int to_text(lua_State *lua)
{
	luaL_checkany(lua, 1);
	script_text(lua, 1, NULL);
	return 1;
}

/* Writes a line to standard error, with the script's name. The limit on the output changes no result. */
static int print(lua_State *lua)
{
	static atomic_uint_least64_t n_printed;
	const struct script *script = script_of(lua);
	int n = lua_gettop(lua);
	luaL_Buffer line;
	luaL_buffinit(lua, &line);
	for (int i = 1; i <= n; i++) {
		script_text(lua, i, NULL);
		luaL_addvalue(&line);
		luaL_addchar(&line, i < n ? ' ' : '\n');
	}
	luaL_pushresult(&line);
	script_charge(lua, PRINT_STEPS * STEP_WORK + SCAN_WORK * (int64_t)lua_rawlen(lua, -1));
	if (script->quiet) {
		return 0;
	}
	uint64_t bytes = strlen(script->file->name) + 2 + lua_rawlen(lua, -1), before = atomic_fetch_add(&n_printed, bytes);
	if (before + bytes <= PRINT_BYTES_MAX) {
		notice_relay(script->file->name, lua_tostring(lua, -1));
	} else if (before <= PRINT_BYTES_MAX) {
		notice_note("%s: `print` is limited to %d MB; further lines are omitted", script->file->name,
			PRINT_BYTES_MAX / 1000000);
	}
	return 0;
}

/* Like Lua's pcall. Calls that fail cost far more than others, so that each counts as many steps. */
static int call_safely(lua_State *lua)
{
	luaL_checkany(lua, 1);
	script_charge(lua, FAILURE_STEPS * STEP_WORK);
	if (lua_pcall(lua, lua_gettop(lua) - 1, LUA_MULTRET, 0) == LUA_OK) {
		lua_pushboolean(lua, true);
		lua_insert(lua, 1);
		return lua_gettop(lua);
	}
	script_of(lua)->where[0] = '\0';
	lua_pushboolean(lua, false);
	lua_insert(lua, -2);
	return 2;
}

/* Like Lua's table.move, in which each element counts as a step. */
static int move(lua_State *lua)
{
	lua_Integer first = luaL_checkinteger(lua, 2), last = luaL_checkinteger(lua, 3), to = luaL_checkinteger(lua, 4);
	int target = lua_isnoneornil(lua, 5) ? 1 : 5;
	luaL_checktype(lua, 1, LUA_TTABLE);
	luaL_checktype(lua, target, LUA_TTABLE);
	if (last >= first) {
		lua_Unsigned span = (lua_Unsigned)last - (lua_Unsigned)first;
		int64_t left = script_of(lua)->work_left / STEP_WORK;
		luaL_argcheck(lua, left > 0 && span < (lua_Unsigned)left, 3, "too many elements to move");
		luaL_argcheck(lua, to <= LUA_MAXINTEGER - (lua_Integer)span, 4, "the destination is too large");
		for (lua_Integer k = 0; k <= (lua_Integer)span; k++) {
			lua_Integer i = to > first && to <= last ? (lua_Integer)span - k : k; /* the ranges may overlap */
			script_charge(lua, STEP_WORK);
			lua_geti(lua, 1, first + i);
			lua_seti(lua, target, to + i);
		}
	}
	lua_pushvalue(lua, target);
	return 1;
}

/* --- Nothing outlasts a call --- */

/* The calls of a rule share one state, also across runs. Scripts therefore see `math`, `string` and `table` through empty
 * tables, whose hidden metatables have the library as `__index`, and its name as `library`. */

static int refuse_change(lua_State *lua)
{
	luaL_getmetafield(lua, 1, "library");
	return luaL_error(lua, "the library `%s` can't be changed: use a variable of your own", lua_tostring(lua, -1));
}

/* `pairs` of a library visits a copy, since it returns the table that it visits. */
static int library_pairs(lua_State *lua)
{
	luaL_getmetafield(lua, 1, "__index");
	lua_newtable(lua);
	for (lua_pushnil(lua); lua_next(lua, 2) != 0;) {
		lua_setfield(lua, 3, lua_tostring(lua, -2));
	}
	lua_replace(lua, 1);
	return script_pairs(lua);
}

/* Pops a library, and adds it to the table below it in a form that scripts can only read. */
static void add_library(lua_State *lua, const char *name)
{
	static const luaL_Reg guards[] = {{"__newindex", refuse_change}, {"__pairs", library_pairs}, {NULL, NULL}};
	lua_newtable(lua);
	lua_newtable(lua);
	luaL_setfuncs(lua, guards, 0);
	lua_rotate(lua, -3, -1);
	lua_setfield(lua, -2, "__index");
	lua_pushstring(lua, name);
	lua_setfield(lua, -2, "library");
	lua_pushboolean(lua, false);
	lua_setfield(lua, -2, "__metatable");
	lua_setmetatable(lua, -2);
	lua_setfield(lua, -2, name);
}

/* Like Lua's rawset, except for libraries. */
static int set_raw(lua_State *lua)
{
	luaL_checktype(lua, 1, LUA_TTABLE);
	luaL_checkany(lua, 3);
	if (luaL_getmetafield(lua, 1, "__newindex") != LUA_TNIL && lua_tocfunction(lua, -1) == refuse_change) {
		return refuse_change(lua);
	}
	lua_settop(lua, 3);
	lua_rawset(lua, 1);
	return 1;
}

/* Like Lua's setmetatable, without finalisers and weak tables: the garbage collector may act during a later run. */
static int set_metatable(lua_State *lua)
{
	static const char *const refused[] = {"__gc", "__mode"};
	luaL_checktype(lua, 1, LUA_TTABLE);
	luaL_argexpected(lua, lua_istable(lua, 2) || lua_isnil(lua, 2), 2, "nil or table");
	if (luaL_getmetafield(lua, 1, "__metatable") != LUA_TNIL) {
		return luaL_error(lua, "the metatable of this table can't be changed");
	}
	for (size_t i = 0; i < 2 && lua_istable(lua, 2); i++) {
		lua_pushstring(lua, refused[i]);
		if (lua_rawget(lua, 2) != LUA_TNIL) {
			return luaL_error(lua, "scripts can't use `%s`, whose effect depends on earlier runs", refused[i]);
		}
	}
	lua_settop(lua, 2);
	lua_setmetatable(lua, 1);
	return 1;
}

/* --- The table --- */

/* Pushes a table with those of the given functions that a script may use. */
static void copy(lua_State *lua, const char *library, lua_CFunction open, const char *const *names)
{
	lua_pushcfunction(lua, open);
	lua_call(lua, 0, 1);
	lua_newtable(lua);
	for (; *names != NULL; names++) {
		lua_getfield(lua, -2, *names);
		script_charge_function(lua, library, *names);
		lua_setfield(lua, -2, *names);
	}
	lua_remove(lua, -2);
}

void script_make_library(lua_State *lua)
{
	static const char *const math[] = {"abs", "acos", "asin", "atan", "ceil", "cos", "exp", "floor", "fmod", "huge",
		"log", "max", "maxinteger", "min", "mininteger", "modf", "pi", "sin", "sqrt", "tan", "tointeger", "type", "ult",
		NULL};
	static const char *const texts[] = {"byte", "char", "find", "format", "gmatch", "gsub", "len", "lower", "match",
		"pack", "packsize", "rep", "reverse", "sub", "unpack", "upper", NULL};
	static const char *const tables[] = {"concat", "insert", "pack", "remove", "sort", "unpack", NULL};
	static const char *const basic[] = {"assert", "error", "getmetatable", "ipairs", "rawequal", "rawget", "rawlen",
		"select", "tonumber", "type", NULL};
	static const luaL_Reg own[] = {{"declare", script_declare_facts}, {"next", next}, {"pairs", script_pairs},
		{"parameter", script_parameter}, {"pcall", call_safely}, {"print", print}, {"rawset", set_raw},
		{"require", script_require}, {"setmetatable", set_metatable}, {"tostring", to_text}, {NULL, NULL}};
	static const luaL_Reg random[] = {{"normal", draw_normal}, {"random", draw}, {NULL, NULL}};
	lua_pushglobaltable(lua); /* luaopen_base fills this table */
	copy(lua, "", luaopen_base, basic);
	luaL_setfuncs(lua, own, 0);
	copy(lua, "math", luaopen_math, math);
	luaL_setfuncs(lua, random, 0);
	add_library(lua, "math");
	copy(lua, "table", luaopen_table, tables);
	lua_pushcfunction(lua, move);
	lua_setfield(lua, -2, "move");
	add_library(lua, "table");
	copy(lua, "string", luaopen_string, texts);
	/* Texts have these functions as methods. */
	lua_pushliteral(lua, "");
	lua_getmetatable(lua, -1);
	lua_pushvalue(lua, -3);
	lua_setfield(lua, -2, "__index");
	lua_pushboolean(lua, false);
	lua_setfield(lua, -2, "__metatable");
	lua_pop(lua, 2);
	add_library(lua, "string");
	lua_remove(lua, -2);
}
