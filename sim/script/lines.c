/* Which lines of a script run (sim/script_lines.h).
 *
 * Lua's hook for lines is too slow for a search. Lua already calls script_step after each jump and call, and does so for the next
 * instruction too if that function asks for it. Only functions with wanted lines are followed in this way. An instruction has the
 * same offset in all images of a script (prepared_states.c), so that its line is looked up once for each watch. */
#include "sim/script_lines.h"

#include "state.h"

#include "base/memory.h"

#include <assert.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

enum answer { UNKNOWN, UNWANTED, WANTED };

static thread_local struct script_line_watch *watching;

void script_watch_lines(struct script_line_watch *watch)
{
	if (watching != NULL) {
		free(watching->answers);
	}
	watching = watch;
}

bool script_is_watched(const struct script_file *file)
{
	return watching != NULL && strcmp(watching->name, file->name) == 0;
}

bool script_report_line(lua_State *lua, lua_Debug *at)
{
	if (watching == NULL || !watching->is_asking) {
		return false;
	}
	watching->is_asking = false;
	lua_getinfo(lua, "Sl", at);
	int last = at->linedefined == 0 ? INT_MAX : at->lastlinedefined;
	watching->answer = watching->runs(watching->context, at->source + 1, at->currentline, at->linedefined, last);
	return true;
}

int script_follow(lua_State *lua, const uint32_t *instruction)
{
	struct script *script = script_of(lua);
	struct script_line_watch *watch = watching;
	if (watch == NULL) {
		return 0;
	}
	if (watch->stepped != NULL && (instruction == watch->stepped + 1 || instruction == watch->stepped + 2)) {
		script->work_left += STEP_WORK; /* only the watch has caused this step */
	}
	uint8_t uncached = UNKNOWN, *answer = &uncached;
	size_t offset = (uintptr_t)instruction - (uintptr_t)script->image.begin;
	if (script->copy != NULL && offset < script->image.n_used) {
		if (watch->answers == NULL) {
			watch->answers = memory_zeroed(script->image.n_used / sizeof(*instruction) + 1, 1);
			watch->serial = script->file->serial;
		}
		answer = watch->serial == script->file->serial ? &watch->answers[offset / sizeof(*instruction)] : answer;
	}
	if (*answer == UNKNOWN) {
		watch->is_asking = true;
		luaG_traceexec(lua, instruction); /* calls the hook, and thus script_report_line */
		watch->is_asking = false;
		*answer = watch->answer ? WANTED : UNWANTED;
	}
	watch->stepped = *answer == WANTED ? instruction : NULL;
	return *answer == WANTED;
}

/* --- The lines with code. Lua tells them only for functions that exist as values, so they are read from the output of lua_dump,
 * whose format is fixed within Lua 5.4, and within Lua 5.5. --- */

static_assert(LUA_VERSION_NUM == 504 || LUA_VERSION_NUM == 505, "each version has its own format of compiled code");
static constexpr bool IS_5_4 = LUA_VERSION_NUM == 504;
#define HEADER_BYTES ((IS_5_4 ? 16 : 25) + sizeof(lua_Integer) + sizeof(lua_Number))
#define ABSOLUTE_LINE 0x80 /* in place of the difference to the previous instruction's line */
#define INTEGER_CONSTANT LUA_TNUMBER /* a float has a further bit */
#define LINES_MAX (FILE_BYTES_MAX + 2)
enum { OP_MMBIN = 46, OP_MMBINK = 48, OP_CLOSE = 54, OP_JMP = 56, OP_TAILCALL = 69, OP_VARARGPREP = IS_5_4 ? 81 : 83 };

/* Each byte has seven bits. The eighth marks the last byte in Lua 5.4, and the other bytes in Lua 5.5. */
static size_t read_size(const uint8_t **at)
{
	size_t size = 0;
	do {
		size = size << 7 | (**at & 0x7f);
	} while ((*(*at)++ >= 0x80) != IS_5_4);
	return size;
}

static void skip_string(const uint8_t **at)
{
	size_t size = read_size(at);
	if (IS_5_4) {
		*at += size == 0 ? 0 : size - 1;
	} else if (size == 0) {
		read_size(at); /* the index of an earlier string */
	} else {
		*at += size;
	}
}

/* Lua 5.5 aligns arrays of 32-bit words. The dump itself begins at an aligned address. */
static void skip_padding(const uint8_t **at)
{
	*at += IS_5_4 ? 0 : -(uintptr_t)*at % sizeof(uint32_t);
}

/* Returns the first element of an array, and sets their number. */
static const uint8_t *read_array(const uint8_t **at, size_t element_bytes, size_t *n)
{
	*n = read_size(at);
	if (element_bytes == sizeof(uint32_t)) {
		skip_padding(at);
	}
	*at += *n * element_bytes;
	return *at - *n * element_bytes;
}

static void skip_constant(const uint8_t **at)
{
	const int tag = *(*at)++, type = tag & 0xf;
	if (tag == INTEGER_CONSTANT && !IS_5_4) {
		read_size(at);
	} else if (type == LUA_TNUMBER) {
		*at += sizeof(lua_Number);
	} else if (type == LUA_TSTRING) {
		skip_string(at);
	}
}

/* Reads a pair of an instruction's index and its line, and returns the line. */
static size_t read_absolute_line(const uint8_t **at)
{
	if (IS_5_4) {
		read_size(at);
		return read_size(at);
	}
	uint32_t pair[2];
	skip_padding(at);
	memcpy(pair, *at, sizeof(pair));
	*at += sizeof(pair);
	return pair[1];
}

static unsigned operation(const uint8_t *code, size_t i)
{
	uint32_t instruction;
	memcpy(&instruction, code + i * sizeof(instruction), sizeof(instruction));
	return instruction & 0x7f;
}

/* Lua executes some instructions as a part of others, and adds some that nothing reaches, such as a function's last `return`. */
static bool is_own_step(const uint8_t *code, size_t i, size_t n)
{
	unsigned op = operation(code, i);
	return i + 1 < n && op != OP_JMP && op != OP_CLOSE && op < OP_VARARGPREP && (op < OP_MMBIN || op > OP_MMBINK) &&
		(i == 0 || operation(code, i - 1) != OP_TAILCALL);
}

static void read_function(const uint8_t **at, bool *has_code)
{
	size_t n;
	if (IS_5_4) {
		skip_string(at); /* the name of the file */
	}
	size_t line = read_size(at);
	read_size(at);
	*at += 3;
	const uint8_t *code = read_array(at, sizeof(uint32_t), &n);
	for (size_t n_constants = read_size(at); n_constants > 0; n_constants--) {
		skip_constant(at);
	}
	read_array(at, 3, &n); /* the upvalues */
	for (size_t n_functions = read_size(at); n_functions > 0; n_functions--) {
		read_function(at, has_code);
	}
	if (!IS_5_4) {
		skip_string(at); /* the name of the file */
	}
	const uint8_t *differences = read_array(at, 1, &n);
	read_size(at);
	for (size_t i = 0; i < n; i++) {
		line += (size_t)(int8_t)differences[i];
		if (differences[i] == ABSOLUTE_LINE) {
			line = read_absolute_line(at);
		}
		assert(line < LINES_MAX);
		has_code[line] |= is_own_step(code, i, n);
	}
	for (size_t n_locals = read_size(at); n_locals > 0; n_locals--) {
		skip_string(at);
		read_size(at);
		read_size(at);
	}
	for (size_t n_upvalues = read_size(at); n_upvalues > 0; n_upvalues--) {
		skip_string(at);
	}
}

void script_visit_lines(
	const struct script_file *file, void (*visit)(void *context, const char *name, int line), void *context)
{
	const struct script_library own = {file->libraries, file->name, file->text, file->code, file->n_bytes, true};
	for (const struct script_library *part = &own; part != NULL; part = part->next) {
		if (!part->is_beside) {
			continue;
		}
		const uint8_t *at = (const uint8_t *)part->code + HEADER_BYTES;
		bool *has_code = memory_zeroed(LINES_MAX, sizeof(*has_code));
		read_function(&at, has_code);
		assert(at == (const uint8_t *)part->code + part->n_bytes);
		for (int line = 1; line < LINES_MAX; line++) {
			if (has_code[line]) {
				visit(context, part->name, line);
			}
		}
		free(has_code);
	}
}
