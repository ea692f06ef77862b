/* What the names in a script's text mean: which calls it uses, and which fields hold transactions.
 *
 * The parameters `power` and `signatures` exist only for scripts that obey them. A script may use its calls anywhere, so that
 * running its top level does not tell. Its text is therefore scanned for names outside comments and strings. */
#include "node.h"

#include <ctype.h>
#include <string.h>

enum occurrence {
	CALLED = 1,     /* name(...), name{...} */
	DECLARED = 2,   /* local other, name; function name */
	ASSIGNED = 4,   /* name = ..., outside tables */
	WEIGHED = 8,    /* name.n, name.f */
	MENTIONED = 16, /* any other use, such as a parameter of a function */
};

/* The end of the long bracket that begins here, such as [==[ ... ]==]; NULL: none begins. */
static const char *skip_long(const char *at)
{
	size_t level = *at == '[' ? strspn(at + 1, "=") : 0;
	if (*at != '[' || at[level + 1] != '[') {
		return NULL;
	}
	while (*at != '\0' && !(*at == ']' && strspn(at + 1, "=") == level && at[level + 1] == ']')) {
		at++;
	}
	return *at == '\0' ? at : at + level + 2;
}

static bool in_name(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

/* The end of the token, comment or string that begins here. */
static const char *skip_token(const char *at)
{
	bool comment = strncmp(at, "--", 2) == 0;
	const char *end = skip_long(comment ? at + 2 : at);
	if (end != NULL || comment) {
		return end != NULL ? end : at + strcspn(at, "\n");
	}
	end = at + 1;
	if (*at == '"' || *at == '\'') {
		while (*end != '\0' && *end != *at) {
			end += *end == '\\' && end[1] != '\0' ? 2 : 1;
		}
		return end + (*end != '\0');
	}
	while ((in_name(*at) && in_name(*end)) || (*at == '.' && *end == '.')) {
		end++;
	}
	return end;
}

static bool is_token(const char *at, const char *token)
{
	return strncmp(at, token, strlen(token)) == 0 && skip_token(at) == at + strlen(token);
}

/* `next` follows the name. */
static unsigned kind_of_use(const char *next, bool in_table)
{
	if (next[0] == '=' && next[1] != '=') {
		return in_table ? 0 : ASSIGNED;
	}
	if (next[0] == '.') {
		return is_token(next + 1, "n") || is_token(next + 1, "f") ? WEIGHED : 0;
	}
	return *next != '\0' && strchr("({\"'", *next) != NULL ? CALLED : MENTIONED;
}

/* Does the rest of a declaration's line take the global with this name, as in `local hash = hash(block)`? */
static bool takes_global(const char *at, const char *name)
{
	const char *before = ";";
	while (*at != '\0' && *at != '\n' && !is_token(at, "function") && !is_token(at, "local")) {
		if (is_token(at, name)) {
			return *before == '=' || *before == ',';
		}
		before = isspace((unsigned char)*at) ? before : at;
		at = skip_token(at);
	}
	return false;
}

static unsigned occurrences(const char *text, const char *name)
{
	unsigned found = 0;
	int depth = 0;
	bool declares = false;
	const char *before = ";";
	for (const char *at = strstr(text, name) == NULL ? "" : text; *at != '\0'; at = skip_token(at)) {
		if (isspace((unsigned char)*at) || strncmp(at, "--", 2) == 0) {
			continue;
		}
		depth += (*at == '{') - (*at == '}');
		declares = is_token(before, "local") || is_token(before, "function") ||
			(declares && (*at == ',' || *before == ','));
		declares &= *at == ',' || in_name(*at);
		if (is_token(at, name) && !is_token(before, ".") && *before != ':') {
			const char *end = skip_token(at);
			if (declares && !is_token(before, "function") && takes_global(end, name)) {
				found |= CALLED;
			} else {
				found |= declares ? DECLARED : kind_of_use(end + strspn(end, " \t"), depth > 0);
			}
		}
		before = at;
	}
	return found;
}

static bool text_uses(const char *text, const char *name)
{
	unsigned found = occurrences(text, name) & ~(unsigned)MENTIONED;
	return found == CALLED || (strcmp(name, "stake") == 0 && (found & WEIGHED) != 0);
}

bool scripted_uses(const struct script_file *file, const char *name)
{
	bool uses = text_uses(file->text, name);
	for (const struct script_library *library = file->libraries; library != NULL; library = library->next) {
		uses |= text_uses(library->text, name);
	}
	return uses;
}

/* The optional calls, whose names a script may take for global variables of its own. */
static const char *const optional_calls[] = {"broadcast", "coin", "collect", "collected", "count_votes", "decode",
	"encode", "fitting", "hash", "invariant", "is_fragment", "kpi", "leader_of", "lie", "recovered", "recovery",
	"revealed", "signed", "size", "stake", "stored", "submitted", "verify"};
#define N_OPTIONAL_CALLS (sizeof(optional_calls) / sizeof(*optional_calls))

/* A name that is also called, or that a library may call, is only assigned as the parameter of a function. */
uint32_t scripted_find_hidden(const struct script_file *file)
{
	static_assert(N_OPTIONAL_CALLS <= 32, "each call has a bit");
	if (occurrences(file->text, "require") == CALLED) {
		return 0;
	}
	uint32_t hidden = 0;
	for (unsigned i = 0; i < N_OPTIONAL_CALLS; i++) {
		unsigned found = occurrences(file->text, optional_calls[i]);
		hidden |= (found & (ASSIGNED | DECLARED | CALLED)) == ASSIGNED ? 1u << i : 0;
	}
	return hidden;
}

static unsigned occurrences_in_all(const struct script_file *file, const char *name)
{
	unsigned found = occurrences(file->text, name);
	for (const struct script_library *library = file->libraries; library != NULL; library = library->next) {
		found |= occurrences(library->text, name);
	}
	return found;
}

bool scripted_only_calls(const struct script_file *file, const char *name)
{
	return occurrences_in_all(file, name) == CALLED;
}

void scripted_hide(lua_State *lua, uint32_t hidden)
{
	for (; hidden != 0; hidden &= hidden - 1) {
		lua_pushnil(lua);
		lua_setfield(lua, -2, optional_calls[__builtin_ctz(hidden)]);
	}
}

/* Also `accepted_tx`, but not the count `n_transactions`. */
bool scripted_names_transactions(const char *name)
{
	const char *last = strrchr(name, '_');
	last = last == NULL ? name : last + 1;
	if (*last != 't' || strncmp(name, "n_", 2) == 0 || strncmp(name, "num_", 4) == 0) {
		return false;
	}
	return strcmp(last, "transaction") == 0 || strcmp(last, "transactions") == 0 || strcmp(last, "tx") == 0 ||
		strcmp(last, "txs") == 0;
}
