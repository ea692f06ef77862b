/* The memory of a rule: a table of plain values, kept as bytes between calls.
 *
 * A value is a tag and its content. A table has the number of its leading entries 1 .. n, their values, its other keys in
 * ascending order with their values, and an end. Equal tables therefore have equal bytes. Counts and whole numbers take
 * seven bits in each byte. */
#include "state.h"

#include <string.h>
#include <xxhash.h>

#define DEPTH_MAX 32

enum tag { TAG_END, TAG_FALSE, TAG_TRUE, TAG_INTEGER, TAG_REAL, TAG_TEXT, TAG_TABLE };

/* --- Reading --- */

static uint64_t read_count(const unsigned char **at)
{
	uint64_t count = 0;
	for (unsigned shift = 0;; shift += 7) {
		unsigned char byte = *(*at)++;
		count |= (uint64_t)(byte & 127) << shift;
		if (byte < 128) {
			return count;
		}
	}
}

static void read_value(lua_State *lua, const unsigned char **at)
{
	const enum tag tag = *(*at)++;
	assert(tag > TAG_END && tag <= TAG_TABLE);
	if (tag == TAG_REAL) {
		double real;
		memcpy(&real, *at, sizeof(real));
		*at += sizeof(real);
		lua_pushnumber(lua, real);
	} else if (tag == TAG_INTEGER) {
		lua_pushinteger(lua, (lua_Integer)read_count(at));
	} else if (tag == TAG_TEXT) {
		size_t n = read_count(at);
		lua_pushlstring(lua, (const char *)*at, n);
		*at += n;
	} else if (tag == TAG_TABLE) {
		int n = (int)read_count(at);
		luaL_checkstack(lua, 3, NULL);
		lua_createtable(lua, n, 0);
		for (int i = 1; i <= n; i++) {
			read_value(lua, at);
			lua_rawseti(lua, -2, i);
		}
		while (**at != TAG_END) {
			read_value(lua, at);
			read_value(lua, at);
			lua_rawset(lua, -3);
		}
		++*at;
	} else {
		lua_pushboolean(lua, tag == TAG_TRUE);
	}
}

void script_push_memory(lua_State *lua, const struct script_memory *memory)
{
	const unsigned char *at = memory->bytes;
	if (memory->n == 0) {
		lua_newtable(lua);
	} else {
		read_value(lua, &at);
		assert(at == memory->bytes + memory->n);
	}
}

bool script_memory_is_empty(const struct script_memory *memory)
{
	return memory->n <= sizeof((const unsigned char[]){TAG_TABLE, 0, TAG_END});
}

/* --- Writing --- */

struct writer {
	lua_State *lua;
	struct script_memory_room *room;
	size_t n;
};

static void refuse(const struct writer *writer, const char *what)
{
	luaL_error(writer->lua, "%s: the memory %s", script_of(writer->lua)->file->name, what);
}

static void write_bytes(struct writer *writer, const void *bytes, size_t n)
{
	struct script_memory_room *room = writer->room;
	if (writer->n + n > SCRIPT_MEMORY_MAX) {
		refuse(writer,
			lua_pushfstring(
				writer->lua, "has grown beyond %d MiB: remove old entries from it", (int)(SCRIPT_MEMORY_MAX >> 20)));
	}
	if (writer->n + n > room->capacity) {
		room->bytes = arena_grow(room->arena, room->bytes, 1, writer->n, writer->n + n, &room->capacity);
	}
	memcpy(room->bytes + writer->n, bytes, n);
	writer->n += n;
}

static void write_tag(struct writer *writer, enum tag tag)
{
	write_bytes(writer, &(unsigned char){(unsigned char)tag}, 1);
}

static void write_count(struct writer *writer, enum tag tag, uint64_t count)
{
	unsigned char bytes[11] = {(unsigned char)tag};
	size_t n = 1;
	for (; count >= 128; count >>= 7) {
		bytes[n++] = (unsigned char)(count | 128);
	}
	bytes[n++] = (unsigned char)count;
	write_bytes(writer, bytes, n);
}

static void write_value(struct writer *writer, unsigned depth);

/* Writes the entries of the table on top of the stack whose keys are not 1 .. n_leading. */
static void write_other_entries(struct writer *writer, lua_Integer n_leading, unsigned depth)
{
	lua_State *lua = writer->lua;
	const int table = lua_gettop(lua);
	lua_pushcfunction(lua, script_pairs);
	lua_pushvalue(lua, table);
	lua_call(lua, 1, 1);
	for (;;) {
		lua_pushvalue(lua, table + 1);
		lua_pushvalue(lua, table);
		lua_call(lua, 1, 2);
		if (lua_isnil(lua, -2)) {
			break;
		}
		if (!lua_isinteger(lua, -2) || lua_tointeger(lua, -2) < 1 || lua_tointeger(lua, -2) > n_leading) {
			lua_insert(lua, -2);
			write_value(writer, depth);
			write_value(writer, depth);
		}
		lua_settop(lua, table + 1);
	}
	lua_settop(lua, table);
}

static void write_table(struct writer *writer, unsigned depth)
{
	lua_State *lua = writer->lua;
	lua_Integer n_leading = 0, n_entries = 0;
	if (depth == DEPTH_MAX) {
		refuse(writer, lua_pushfstring(lua, "has tables more than %d deep: does one contain itself?", DEPTH_MAX));
	}
	luaL_checkstack(lua, 8, NULL);
	if (lua_getmetatable(lua, -1) != 0) {
		refuse(writer, "cannot keep a table with a metatable: store its values in a plain table");
	}
	while (lua_rawgeti(lua, -1, n_leading + 1) != LUA_TNIL) {
		lua_pop(lua, 1);
		n_leading++;
	}
	for (; lua_next(lua, -2) != 0; lua_pop(lua, 1)) { /* begins at the nil after the leading entries */
		n_entries++;
	}
	write_count(writer, TAG_TABLE, (uint64_t)n_leading);
	for (lua_Integer i = 1; i <= n_leading; i++) {
		lua_rawgeti(lua, -1, i);
		write_value(writer, depth + 1);
	}
	if (n_entries > n_leading) {
		write_other_entries(writer, n_leading, depth + 1);
	}
	write_tag(writer, TAG_END);
}

/* Pops the value. */
static void write_value(struct writer *writer, unsigned depth)
{
	lua_State *lua = writer->lua;
	const int type = lua_type(lua, -1);
	if (lua_isinteger(lua, -1)) {
		write_count(writer, TAG_INTEGER, (uint64_t)lua_tointeger(lua, -1));
	} else if (type == LUA_TNUMBER) {
		const double real = lua_tonumber(lua, -1);
		write_tag(writer, TAG_REAL);
		write_bytes(writer, &real, sizeof(real));
	} else if (type == LUA_TSTRING) {
		write_count(writer, TAG_TEXT, lua_rawlen(lua, -1));
		write_bytes(writer, lua_tostring(lua, -1), lua_rawlen(lua, -1));
	} else if (type == LUA_TBOOLEAN) {
		write_tag(writer, lua_toboolean(lua, -1) ? TAG_TRUE : TAG_FALSE);
	} else if (type == LUA_TTABLE) {
		write_table(writer, depth);
	} else {
		refuse(writer,
			lua_pushfstring(
				lua, "cannot keep a %s: store only numbers, texts, booleans and tables", lua_typename(lua, type)));
	}
	lua_pop(lua, 1);
}

struct script_memory script_pop_memory(lua_State *lua, struct script_memory_room *room)
{
	struct writer writer = {lua, room, 0};
	if (!lua_istable(lua, -1)) {
		refuse(&writer, "must stay a table: keep values in its fields, such as context.memory.mean");
	}
	write_value(&writer, 0);
	return (struct script_memory){room->bytes, writer.n};
}

struct script_memory script_memory_copy(const struct script_memory *memory, struct arena *arena)
{
	if (memory->n == 0) {
		return *memory;
	}
	return (struct script_memory){memcpy(arena_alloc(arena, memory->n), memory->bytes, memory->n), memory->n};
}

uint64_t script_memory_digest(const struct script_memory *memory)
{
	return memory->n == 0 ? 0 : XXH3_64bits(memory->bytes, memory->n);
}
