/* The Lua state of a script, for the files of this folder. */
#ifndef SCRIPT_STATE_H
#define SCRIPT_STATE_H

#include "sim/script.h"

#include <lauxlib.h>
#include <lua.h>
#include <signal.h>

#define FILE_BYTES_MAX 1000000

/* Work is counted in parts of a step. Copying or comparing a byte is one part. */
#define STEP_WORK 256
#define SCAN_WORK 16 /* of a character that is handled on its own */

/* A parameter that the script declares while it is read for the first time. */
struct declared {
	struct arena *arena;  /* NULL: the script has been read */
	struct param *params; /* ends with a NULL name */
	size_t n, capacity, settings_size;
	size_t n_of_plugin; /* the first parameters, which are synod's */
	struct script_file *file;
	const char *path; /* NULL: the script is part of the program */
	unsigned n_libraries;
	bool compares; /* script_compare_defaults */
};

/* allocator.c: small blocks are cut from chunks, and wait in one list for each size when they are free. */
#define N_BLOCK_SIZES 17
#define N_CHUNKS 10
struct small_blocks {
	void *first_free[N_BLOCK_SIZES];
	char *chunks[N_CHUNKS];
	size_t n_chunks, bytes_left; /* in the last chunk */
	bool has_overflowed;         /* some small blocks come from malloc */
};

/* prepared_states.c: the memory of the blocks that a state has when it is prepared. */
struct image {
	char *begin; /* NULL: the state has none */
	size_t n_used, capacity;
	bool is_open; /* all blocks so far lie in it, and the next ones will */
};

struct script {
	lua_State *lua;
	const struct script_file *file;
	const void *settings;           /* NULL: the defaults */
	const struct script_host *host; /* NULL: none */
	struct random_stream *random;
	struct declared declared;
	int64_t work_left;                     /* in this call */
	int64_t work_withheld;                 /* from each call of a trial */
	volatile sig_atomic_t n_seconds, late; /* time_limit.c */
	bool is_watched;                       /* lines.c */
	size_t bytes;
	struct small_blocks small;
	struct image image;
	struct prepared_copy *copy;  /* NULL: the state cannot be used again */
	bool is_large;               /* it has once had more than SMALL_SCRIPT_BYTES (allocator.c) */
	bool quiet;                  /* `print` writes nothing */
	char where[LUA_IDSIZE + 16]; /* the line at which memory ended */
};

static inline struct script *script_of(lua_State *lua)
{
	return *(struct script **)lua_getextraspace(lua);
}

/* Raises the error that the call has used up its steps or its time. */
void script_stop(lua_State *lua);

static inline void script_charge(lua_State *lua, int64_t work)
{
	struct script *script = script_of(lua);
	script->work_left -= work;
	if (script->work_left <= 0 || script->late) {
		script_stop(lua);
	}
}

/* allocator.c: a lua_Alloc whose data is the script, and what a new and a closed state need for it. */
void *script_allocate(void *data, void *old, size_t old_size, size_t size);
void script_collect_seldom(struct script *script);
void script_free_chunks(struct script *script);
/* prepared_states.c: a prepared state that has been closed; NULL: there is none. */
struct script *script_reuse(const struct script_file *file);
/* A script without a Lua state, and the copy that is made once this is prepared. */
struct script *script_create(const struct script_file *file);
void script_copy_prepared(struct script *script);
/* Keeps or frees a script whose Lua state is closed. */
void script_retire(struct script *script);
/* Sets `where` to the line that the script has reached. */
void script_locate(struct script *script);
/* lines.c: the parts of script_open, of script_step and of Lua's hook for a script whose lines are watched. The last function
 * returns false if the hook has another cause. */
bool script_is_watched(const struct script_file *file);
int script_follow(lua_State *lua, const uint32_t *instruction);
bool script_report_line(lua_State *lua, lua_Debug *at);
/* Lua's own function, which calls the hook. */
int luaG_traceexec(lua_State *lua, const uint32_t *instruction);
void luaD_throw(lua_State *lua, int status);
/* time_limit.c: counts this thread's seconds for a script; NULL: for none. Returns the former one. */
struct script *script_time(struct script *script);
/* library_work.c: replaces one of Lua's functions, on top of the stack, by one that charges its work. */
void script_charge_function(lua_State *lua, const char *library, const char *name);
/* pattern_work.c: charges the search that the arguments on the stack ask for. Returns the number of matches of a pattern.
 */
enum pattern_function { PATTERN_FIND, PATTERN_MATCH, PATTERN_GMATCH, PATTERN_GSUB };
int64_t script_charge_pattern(lua_State *lua, enum pattern_function function);
/* library.c: pushes a table of the functions that every script may use. */
void script_make_library(lua_State *lua);
int script_pairs(lua_State *lua);
/* script.c: reads a file, and compiles the function on top of the stack. */
char *script_read_text(struct arena *arena, const char *path, size_t *n, char why[SCRIPT_WHY]);
const char *script_dump(lua_State *lua, struct arena *arena, size_t *n_bytes);
/* require.c: the function `require`, and what it needs before the file runs. */
int script_require(lua_State *lua);
void script_load_libraries(lua_State *lua);
void script_begin_libraries(lua_State *lua, int environment);
/* failure.c: the argument of script_try. */
struct script_trial *script_present_trial(void);
/* failure.c: tells the script_reader of this thread. */
void script_tell_libraries(const struct script_file *file);
/* parameters.c: the functions `parameter` and `declare`. */
int script_parameter(lua_State *lua);
int script_declare_facts(lua_State *lua);
void script_declare(struct declared *declared, const struct param *param);

/* rule_kpis.c: a copy of a rule's host, which may be NULL, with the function `kpi`. */
const struct script_host *script_host_with_kpis(const struct script_host *host, struct arena *arena);
/* Has the script that was read with this copy called the function? */
bool script_has_called_kpi(const struct script_host *host);
/* The end of Lua's own error in which a script has met nil under this name, and the advice that follows it. */
#define KPI_IS_NIL "'kpi')"
#define KPI_ADVICE \
	"only a protocol, a scorer or an aggregator has KPIs, and declares each where the file begins: local record = kpi(\"name\", \"its meaning\")"

#endif
