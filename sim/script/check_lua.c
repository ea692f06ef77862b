/* Meson runs this program: does Lua's static library belong to its headers, and does synod know their version? */
#include <lua.h>
#include <stdio.h>
#include <string.h>

int main(void)
{
	if (LUA_VERSION_NUM != 504 && LUA_VERSION_NUM != 505) {
		printf("comes with the headers of %s", LUA_RELEASE);
		return 1;
	}
	if (strstr(lua_ident, LUA_RELEASE " ") == NULL) {
		printf("is not %s, the version of the headers", LUA_RELEASE);
		return 1;
	}
	return 0;
}
