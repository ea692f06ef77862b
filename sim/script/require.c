/* `require "name"`: runs name.lua from the script's folder, or else the library of this name that is part of the program.
 *
 * Files are opened only while the script is read for the scenario. Runs load the code that was compiled then. A library has
 * the script's global variables, and runs once for each run of the script's file. */
#include "state.h"

#include <string.h>
#include <unistd.h>

#define LIBRARIES_MAX 100
#define ENVIRONMENT "synod.environment" /* in Lua's registry */
#define LOADED "synod.loaded"           /* by name: what the library has returned */
#define COMPILED "synod.compiled"       /* by file: the library's function, until it is called */

static void push_compiled(lua_State *lua, const struct script_library *library)
{
	if (luaL_loadbufferx(lua, library->code, library->n_bytes, library->name, "b") != LUA_OK) {
		lua_error(lua);
	}
}

void script_load_libraries(lua_State *lua)
{
	lua_newtable(lua);
	for (const struct script_library *library = script_of(lua)->file->libraries; library != NULL;
		 library = library->next) {
		push_compiled(lua, library);
		lua_setfield(lua, -2, library->name);
	}
	lua_setfield(lua, LUA_REGISTRYINDEX, COMPILED);
}

/* A function gets its environment once, so that a second run of the file loads the library again. */
static void take_compiled(lua_State *lua, const struct script_library *library)
{
	lua_getfield(lua, LUA_REGISTRYINDEX, COMPILED);
	if (lua_getfield(lua, -1, library->name) == LUA_TNIL) {
		lua_pop(lua, 2);
		push_compiled(lua, library);
		return;
	}
	lua_pushnil(lua);
	lua_setfield(lua, -3, library->name);
	lua_remove(lua, -2);
}

void script_begin_libraries(lua_State *lua, int environment)
{
	lua_pushvalue(lua, environment);
	lua_setfield(lua, LUA_REGISTRYINDEX, ENVIRONMENT);
	lua_newtable(lua);
	lua_setfield(lua, LUA_REGISTRYINDEX, LOADED);
}

static const char *find_text(lua_State *lua, const char *file_name, size_t *n, bool *is_beside)
{
	const struct declared *declared = &script_of(lua)->declared;
	char why[SCRIPT_WHY];
	if (declared->path != NULL) {
		const char *slash = strrchr(declared->path, '/');
		lua_pushlstring(lua, declared->path, slash == NULL ? 0 : (size_t)(slash + 1 - declared->path));
		const char *path = lua_pushfstring(lua, "%s%s", lua_tostring(lua, -1), file_name);
		*is_beside = access(path, F_OK) == 0;
		const char *text = *is_beside ? script_read_text(declared->arena, path, n, why) : NULL;
		if (text != NULL) {
			return text;
		}
		if (*is_beside) {
			luaL_error(lua, "%s", why);
		}
	}
	const char *text = script_shipped(file_name);
	if (text == NULL) {
		luaL_error(lua, "there is no %s beside the script, and synod has no library of this name", file_name);
	}
	*n = strlen(text);
	return text;
}

static const struct script_library *read_library(lua_State *lua, const char *file_name)
{
	struct declared *declared = &script_of(lua)->declared;
	if (declared->arena == NULL) {
		luaL_error(lua, "%s must be required where the file begins, whatever the parameters are", file_name);
	}
	if (++declared->n_libraries > LIBRARIES_MAX) {
		luaL_error(lua, "a script can require at most %d libraries", LIBRARIES_MAX);
	}
	struct script_library *library = arena_new(declared->arena, struct script_library);
	size_t n;
	library->name = arena_strdup(declared->arena, file_name);
	library->text = find_text(lua, file_name, &n, &library->is_beside);
	if (luaL_loadbufferx(lua, library->text, n, lua_pushfstring(lua, "@%s", file_name), "t") != LUA_OK) {
		lua_error(lua);
	}
	library->code = script_dump(lua, declared->arena, &library->n_bytes);
	library->next = declared->file->libraries;
	declared->file->libraries = library;
	return library;
}

int script_require(lua_State *lua)
{
	size_t n;
	const char *name = luaL_checklstring(lua, 1, &n);
	luaL_argcheck(lua,
		n > 0 && n < 50 && strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-") == n, 1,
		"a library's name has only letters, digits, `_` and `-`, without folders and without `.lua`");
	lua_settop(lua, 1);
	const char *file_name = lua_pushfstring(lua, "%s.lua", name);
	const struct script_library *library = script_of(lua)->file->libraries;
	while (library != NULL && strcmp(library->name, file_name) != 0) {
		library = library->next;
	}
	library = library == NULL ? read_library(lua, file_name) : library;
	lua_getfield(lua, LUA_REGISTRYINDEX, LOADED);
	int loaded = lua_gettop(lua), type = lua_getfield(lua, loaded, name);
	if (type == LUA_TBOOLEAN && !lua_toboolean(lua, -1)) {
		return luaL_error(lua, "%s requires itself, directly or through another library", file_name);
	}
	if (type != LUA_TNIL) {
		return 1;
	}
	lua_pushboolean(lua, false);
	lua_setfield(lua, loaded, name);
	script_spend(lua, 0, library->n_bytes);
	take_compiled(lua, library);
	lua_getfield(lua, LUA_REGISTRYINDEX, ENVIRONMENT);
	lua_setupvalue(lua, -2, 1);
	lua_call(lua, 0, 1);
	if (!lua_toboolean(lua, -1)) {
		lua_pushboolean(lua, true);
	}
	lua_pushvalue(lua, -1);
	lua_setfield(lua, loaded, name);
	return 1;
}
