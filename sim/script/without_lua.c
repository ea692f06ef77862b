/* A build that has only Lua's shared library. Scripts would have no limits there, and other results on each machine
 * (exact_lua.sh), so the library only satisfies the linker. */
#include "state.h"

#include <stdio.h>
#include <stdlib.h>

bool script_is_possible(char why[256])
{
	const char *path = getenv("SYNOD_LUA_WANTED"); /* see tests/without_lua.py */
	FILE *mark = path == NULL ? NULL : fopen(path, "ae");
	if (mark != NULL) {
		fputs("NOT TRIED, for want of Lua\n", mark);
		fclose(mark);
	}
	snprintf(why, 256,
		"this needs Lua, and synod was built without it: put https://www.lua.org/ftp/lua-5.5.1.tar.gz into "
		"subprojects/packagecache/ of synod's sources, and run `./dev build`");
	return false;
}

/* The shared library hides these two functions. */

int luaG_traceexec(lua_State *lua, const uint32_t *instruction)
{
	abort();
}

void luaD_throw(lua_State *lua, int status)
{
	abort();
}
