/* Charges the work of string.find, match, gmatch and gsub, which grows exponentially with some patterns.
 *
 * Lua's search can be neither counted nor interrupted. This file therefore searches first, with the same choices in the
 * same order, and charges each. Lua's own function then computes the result, in no more time. At a mistake in the pattern
 * this search ends, and Lua reports it. Patterns are defined in section 6.4.1 of Lua's manual. */
#include "state.h"

#include <ctype.h>
#include <string.h>

#define CAPTURES_MAX 32 /* as in Lua */
#define DEPTH_MAX 200
#define TRY_WORK (STEP_WORK / 2) /* of one item at one place */

enum { CAPTURE_OPEN = -1, CAPTURE_POSITION = -2 };

struct search {
	lua_State *lua;
	const char *text, *end, *pattern_end;
	struct {
		const char *start;
		ptrdiff_t n;
	} captures[CAPTURES_MAX];
	int n_captures, depth;
	bool mistaken;
};

/* Ends the search as if it had found a match. */
static const char *mistake(struct search *search)
{
	search->mistaken = true;
	return search->end;
}

/* `letter` follows a percent sign. Capital letters are complements. */
static bool in_class(unsigned char c, unsigned char letter)
{
	static const char letters[] = "acdglpsuwx";
	static int (*const tests[])(int) = {
		isalpha, iscntrl, isdigit, isgraph, islower, ispunct, isspace, isupper, isalnum, isxdigit};
	const char *found = memchr(letters, tolower(letter), sizeof(letters) - 1);
	if (found == NULL && tolower(letter) != 'z') {
		return c == letter;
	}
	bool is = found == NULL ? c == 0 : tests[found - letters](c) != 0; /* Lua may still know 5.1's %z */
	return is != (isupper(letter) != 0);
}

/* `item` up to `after` is a character, a dot, a class or a set. */
static bool admits(struct search *search, const char *item, const char *after, unsigned char c)
{
	script_charge(search->lua, TRY_WORK + SCAN_WORK * (after - item));
	if (*item == '%') {
		return in_class(c, (unsigned char)item[1]);
	}
	if (*item != '[') {
		return *item == '.' || (unsigned char)*item == c;
	}
	bool inverted = item[1] == '^', found = false;
	for (const char *at = item + 1 + inverted, *bracket = after - 1; at < bracket && !found; at++) {
		if (*at == '%') {
			found = in_class(c, (unsigned char)*++at);
		} else if (at[1] == '-' && at + 2 < bracket) {
			found = c >= (unsigned char)at[0] && c <= (unsigned char)at[2];
			at += 2;
		} else {
			found = c == (unsigned char)*at;
		}
	}
	return found != inverted;
}

/* The end of an item for one character. NULL: it is incomplete. */
static const char *item_after(const struct search *search, const char *item)
{
	const char *after = item + 1 + (*item == '%');
	if (*item == '[') {
		after += *after == '^';
		do { /* a bracket in the first place is a member */
			after += 1 + (*after == '%');
		} while (after < search->pattern_end && *after != ']');
		after++;
		script_charge(search->lua, SCAN_WORK * (after - item));
	}
	return after <= search->pattern_end ? after : NULL;
}

/* %bxy, %f[set], and %1 to %9. Returns the place after them in the text, or NULL, and advances `*item`. */
static const char *follow_special(struct search *search, const char *at, const char **item)
{
	const char *argument = *item + 2;
	if (argument[-1] == 'b') {
		if (argument + 2 > search->pattern_end) {
			return mistake(search);
		}
		*item = argument + 2;
		if (at == search->end || *at != argument[0]) {
			return NULL;
		}
		for (ptrdiff_t n_open = 1; n_open > 0;) {
			script_charge(search->lua, SCAN_WORK);
			if (++at == search->end) {
				return NULL;
			}
			n_open += *at == argument[1] ? -1 : *at == argument[0];
		}
		return at + 1;
	}
	if (argument[-1] == 'f') {
		if (*argument != '[' || (*item = item_after(search, argument)) == NULL) {
			return mistake(search);
		}
		unsigned char before = at == search->text ? 0 : (unsigned char)at[-1];
		bool begins = !admits(search, argument, *item, before) && admits(search, argument, *item, (unsigned char)*at);
		return begins ? at : NULL;
	}
	int i = argument[-1] - '1';
	if (i < 0 || i >= search->n_captures || search->captures[i].n == CAPTURE_OPEN) {
		return mistake(search);
	}
	*item = argument;
	ptrdiff_t n = search->captures[i].n;
	if (n < 0 || n > search->end - at) {
		return NULL;
	}
	script_charge(search->lua, n);
	return memcmp(search->captures[i].start, at, (size_t)n) == 0 ? at + n : NULL;
}

static const char *follow(struct search *search, const char *at, const char *item);

static const char *follow_deeper(struct search *search, const char *at, const char *item)
{
	script_charge(search->lua, TRY_WORK);
	const char *end = ++search->depth > DEPTH_MAX ? mistake(search) : follow(search, at, item);
	search->depth--;
	return end;
}

static const char *follow_parenthesis(struct search *search, const char *at, const char *item)
{
	int i = search->n_captures;
	if (*item == '(') {
		if (i == CAPTURES_MAX) {
			return mistake(search);
		}
		bool empty = item[1] == ')';
		search->captures[i].start = at;
		search->captures[i].n = empty ? CAPTURE_POSITION : CAPTURE_OPEN;
		search->n_captures++;
		const char *end = follow_deeper(search, at, item + 1 + empty);
		search->n_captures = i;
		return end;
	}
	do {
		i--;
	} while (i >= 0 && search->captures[i].n != CAPTURE_OPEN);
	if (i < 0) {
		return mistake(search);
	}
	search->captures[i].n = at - search->captures[i].start;
	const char *end = follow_deeper(search, at, item + 1);
	search->captures[i].n = CAPTURE_OPEN;
	return end;
}

/* An item before `*`, `+` or `-`, which admits the character at `at`. */
static const char *follow_repeated(struct search *search, const char *at, const char *item, const char *sign)
{
	const char *end = NULL;
	if (*sign == '-') {
		while ((end = follow_deeper(search, at, sign + 1)) == NULL && at < search->end &&
			admits(search, item, sign, (unsigned char)*at)) {
			at++;
		}
		return end;
	}
	ptrdiff_t n = 1;
	while (n < search->end - at && admits(search, item, sign, (unsigned char)at[n])) {
		n++;
	}
	for (; end == NULL && n >= (*sign == '+'); n--) {
		end = follow_deeper(search, at + n, sign + 1);
	}
	return end;
}

/* The end of a match of the pattern from `item` on, which begins at `at`. NULL: there is none. */
static const char *follow(struct search *search, const char *at, const char *item)
{
	while (at != NULL && !search->mistaken && item < search->pattern_end) {
		script_charge(search->lua, SCAN_WORK);
		if (*item == '(' || *item == ')') {
			return follow_parenthesis(search, at, item);
		}
		if (*item == '$' && item + 1 == search->pattern_end) {
			return at == search->end ? at : NULL;
		}
		if (*item == '%' && (item[1] == 'b' || item[1] == 'f' || isdigit((unsigned char)item[1]))) {
			at = follow_special(search, at, &item);
			continue;
		}
		const char *sign = item_after(search, item), *end;
		if (sign == NULL) {
			return mistake(search);
		}
		bool fits = at < search->end && admits(search, item, sign, (unsigned char)*at);
		bool optional = *sign == '*' || *sign == '-' || *sign == '?';
		if (fits && (*sign == '*' || *sign == '+' || *sign == '-')) {
			return follow_repeated(search, at, item, sign);
		}
		if (fits && *sign == '?' && (end = follow_deeper(search, at + 1, sign + 1)) != NULL) {
			return end;
		}
		if (!optional) {
			at = fits ? at + 1 : NULL;
		}
		item = sign + optional;
	}
	return at;
}

/* Lua compares the whole pattern wherever its first character occurs. */
static void find_plainly(const struct search *search, const char *at, const char *pattern)
{
	ptrdiff_t n = search->pattern_end - pattern;
	while (n > 0 && n <= search->end - at) {
		const char *found = memchr(at, *pattern, (size_t)(search->end - at));
		script_charge(search->lua, TRY_WORK + n + ((found == NULL ? search->end : found) - at));
		if (found == NULL || n > search->end - found || memcmp(found, pattern, (size_t)n) == 0) {
			return;
		}
		at = found + 1;
	}
}

/* The offset at which the third argument lets the search begin. */
static size_t start_of(lua_State *lua, size_t n_text)
{
	lua_Integer position = luaL_optinteger(lua, 3, 1);
	if (position < 0) {
		position += (lua_Integer)n_text + 1;
	}
	return position > 0 ? (size_t)position - 1 : 0;
}

static bool is_plain(lua_State *lua, const char *pattern, size_t n)
{
	script_charge(lua, SCAN_WORK * (int64_t)n);
	for (size_t i = 0; i < n && !lua_toboolean(lua, 4); i++) {
		if (pattern[i] != '\0' && strchr("^$*+?.([%-", pattern[i]) != NULL) {
			return false;
		}
	}
	return true;
}

int64_t script_charge_pattern(lua_State *lua, enum pattern_function function)
{
	size_t n_text, n_pattern;
	const char *text = luaL_checklstring(lua, 1, &n_text), *pattern = luaL_checklstring(lua, 2, &n_pattern);
	struct search search = {.lua = lua, .text = text, .end = text + n_text, .pattern_end = pattern + n_pattern};
	size_t start = function == PATTERN_GSUB ? 0 : start_of(lua, n_text);
	if (function == PATTERN_FIND && start <= n_text && is_plain(lua, pattern, n_pattern)) {
		find_plainly(&search, text + start, pattern);
		return 0;
	}
	lua_Integer n_found = 0, n_wanted = function == PATTERN_GMATCH ? LUA_MAXINTEGER : 1;
	if (function == PATTERN_GSUB) {
		n_wanted = luaL_optinteger(lua, 4, LUA_MAXINTEGER);
	}
	bool anchored = *pattern == '^' && function != PATTERN_GMATCH;
	const char *last = NULL; /* the end of the last match, where no empty one counts */
	while (start <= n_text && n_found < n_wanted && !search.mistaken) {
		const char *end = follow_deeper(&search, text + start, pattern + anchored);
		if (end != NULL && end != last) {
			n_found++;
			last = end;
			start = (size_t)(end - text);
		} else {
			start++;
		}
		n_wanted = anchored ? 0 : n_wanted;
	}
	return n_found;
}
