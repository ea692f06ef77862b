/* The scripts that are part of the program, so that built-in plugins in Lua need no installed files. */
#include "sim/script.h"

#include "base/embed.h"

#include <string.h>

/* clang-format off */
static const struct {
	const char *name;
	const unsigned char *text;
} shipped[] = {
	{"allora.lua", (const unsigned char[]){
#embed "../../scenarios/lua/allora.lua" suffix(, 0)
	}},
	{"blocks.lua", (const unsigned char[]){
#embed "../../scenarios/lua/blocks.lua" suffix(, 0)
	}},
	{"chainlink.lua", (const unsigned char[]){
#embed "../../scenarios/lua/chainlink.lua" suffix(, 0)
	}},
	{"kudzu.lua", (const unsigned char[]){
#embed "../../scenarios/lua/kudzu.lua" suffix(, 0)
	}},
	{"graph.lua", (const unsigned char[]){
#embed "../../scenarios/lua/graph.lua" suffix(, 0)
	}},
	{"mahi-mahi.lua", (const unsigned char[]){
#embed "../../scenarios/lua/mahi-mahi.lua" suffix(, 0)
	}},
	{"minimmit.lua", (const unsigned char[]){
#embed "../../scenarios/lua/minimmit.lua" suffix(, 0)
	}},
	{"peer-prediction.lua", (const unsigned char[]){
#embed "../../scenarios/lua/peer-prediction.lua" suffix(, 0)
	}},
	{"pyth.lua", (const unsigned char[]){
#embed "../../scenarios/lua/pyth.lua" suffix(, 0)
	}},
	{"sailfish.lua", (const unsigned char[]){
#embed "../../scenarios/lua/sailfish.lua" suffix(, 0)
	}},
	{"simplex.lua", (const unsigned char[]){
#embed "../../scenarios/lua/simplex.lua" suffix(, 0)
	}},
	{"votor.lua", (const unsigned char[]){
#embed "../../scenarios/lua/votor.lua" suffix(, 0)
	}},
	{"yuma.lua", (const unsigned char[]){
#embed "../../scenarios/lua/yuma.lua" suffix(, 0)
	}},
};
/* clang-format on */

const char *script_shipped(const char *name)
{
	for (size_t i = 0; i < sizeof(shipped) / sizeof(shipped[0]); i++) {
		if (strcmp(shipped[i].name, name) == 0) {
			return (const char *)shipped[i].text;
		}
	}
	return NULL;
}
