#include "normalise_spelling.h"

#include "base/param_kind.h"

#include <ctype.h>
#include <string.h>

/* The bytes of a blank, a no-break space, a thin space, an invisible space and the quotes of typeset text. */
#define BLANKS " \xc2\xa0\xe2\x80\x89\xaf\x8b\x9c\x9d"

#define KEYS_MAX 10000 /* of a map; a larger one is no scenario, and is refused quickly */

/* --- Comparing --- */

static int next_character(const char *text, size_t n, size_t *i, const char *ignored)
{
	while (*i < n && strchr(ignored, text[*i])) {
		++*i;
	}
	return *i < n ? (unsigned char)text[(*i)++] : 0;
}

/* Are the texts equal without the ignored characters? */
static bool same_without(const char *a, size_t n_a, const char *b, size_t n_b, const char *ignored, bool any_case)
{
	for (size_t i = 0, k = 0;;) {
		int c = next_character(a, n_a, &i, ignored), d = next_character(b, n_b, &k, ignored);
		if (c != d && (!any_case || tolower(c) != tolower(d))) {
			return false;
		}
		if (!c) {
			return true;
		}
	}
}

bool same_word(const char *a, size_t n_a, const char *b, size_t n_b)
{
	/* `validator` is `validators`. */
	bool plural = n_b > 3 && b[n_b - 1] == 's' && b[n_b - 2] != 's';
	return same_without(a, n_a, b, n_b, "-_" BLANKS, true) ||
		(plural && same_without(a, n_a, b, n_b - 1, "-_" BLANKS, true));
}

/* The search for the name that a text spells unusually. */
struct search {
	const char *text;
	size_t n;
	const char *found; /* NULL: no name fits, or several */
	size_t n_found;
	const struct param *param; /* the parameter of that name */
	bool done;
};

static void try_name(struct search *search, const char *name, size_t n, const struct param *param)
{
	bool letters = isalnum((unsigned char)*search->text) && isalnum((unsigned char)*name);
	if (search->done || (letters && tolower((unsigned char)*search->text) != tolower((unsigned char)*name)) ||
		!same_word(search->text, search->n, name, n)) {
		return;
	}
	bool again = search->found && n == search->n_found && !memcmp(search->found, name, n);
	search->done = n == search->n && !memcmp(search->text, name, n);
	if (search->found && !again && !search->done) {
		*search = (struct search){search->text, search->n, .done = true};
	} else if (!again) {
		search->found = name;
		search->n_found = n;
		search->param = param;
	}
}

/* Tries each of "a|b|c". */
static void try_names(struct search *search, const char *names)
{
	for (const char *name = names; name; name = strchr(name, '|') ? strchr(name, '|') + 1 : NULL) {
		try_name(search, name, strcspn(name, "|"), NULL);
	}
}

static void try_plugins(struct search *search, const struct registry *registry)
{
	for (size_t i = 0; registry->plugins[i]; i++) {
		try_name(search, registry->plugins[i]->name, strlen(registry->plugins[i]->name), NULL);
	}
}

static void try_keys(struct search *search, const struct param *table, const char *section)
{
	for (const struct param *param = table; param && param->name; param++) {
		const char *key;
		size_t n = param_key(param, section, &key);
		if (n) {
			try_name(search, key, n, param);
		}
	}
}

/* --- Replacing --- */

void respell(struct speller *speller, struct tree *word, const char *usual)
{
	const char *old = word->text;
	size_t n_old = strlen(old), n_usual = strlen(usual);
	bool noted = same_without(old, n_old, usual, n_usual, BLANKS, false);
	for (const struct respelling *other = speller->noted; other && !noted; other = other->next) {
		noted = same_without(old, n_old, other->old, strlen(other->old), "0123456789.", false);
	}
	struct respelling *change = arena_new(speller->arena, struct respelling);
	*change = (struct respelling){NULL, word->place, old, usual};
	*(speller->last ? &speller->last->next : &speller->first) = change;
	speller->last = change;
	word->text = usual;
	if (!noted) {
		struct respelling *note = arena_new(speller->arena, struct respelling);
		*note = (struct respelling){speller->noted, word->place, old, usual};
		speller->noted = note;
		diagnostics_warning(speller->diagnostics, word->place, "`%s` is read as `%s`", excerpt(old).text, usual);
	}
}

void spell_text(const struct speller *speller, const char *text, size_t n, struct text *out)
{
	const struct respelling *change = speller->first;
	const char *copied = text, *end = text + n;
	struct place at = {0};
	for (const char *next = text; change && next < end;) {
		if (at.line == change->place.line && at.column == change->place.column) {
			const char *word = next + (*next == '"' || *next == '\'');
			size_t n_old = strlen(change->old);
			if ((size_t)(end - word) >= n_old && !memcmp(word, change->old, n_old)) {
				text_add_n(out, copied, (size_t)(word - copied));
				text_add(out, change->usual);
				copied = word + n_old;
			}
			change = change->next;
		}
		next += place_advance(&at, next, (size_t)(end - next));
	}
	text_add_n(out, copied, (size_t)(end - copied));
}

/* --- Keys --- */

/* What a value can contain. */
struct scope {
	const struct param *param;       /* NULL: unknown, or several parameters in a map */
	const struct param *table;       /* the keys of a map */
	const struct registry *registry; /* if `table` is NULL: a map has the keys of one of these plugins */
	char section[40];                /* the section of the table, "stop." */
	bool swept;                      /* the value is a list of values */
	bool entry;                      /* the value belongs to a list or map of the parameter */
};

/* Finds the key that `search` looks for, and returns what its value can contain. */
static struct scope scope_below(const struct speller *speller, const struct scope *scope, struct search *search)
{
	struct scope below = {.param = scope->param, .swept = scope->swept, .entry = true};
	if (scope->registry) {
		try_name(search, "kind", 4, NULL);
	}
	if (search->found) {
		return below;
	}
	try_keys(search, scope->table, scope->section);
	for (size_t i = 0; !scope->table && scope->registry && scope->registry->plugins[i]; i++) {
		try_keys(search, scope->registry->plugins[i]->params, scope->section);
	}
	const struct param *param = search->param;
	/* A rule declares its keys directly in its map, and never in a section such as `plan`. */
	const bool may_be_declared = scope->registry && *scope->section == '\0';
	const bool is_doubtful = param && may_be_declared && (!scope->table || !search->done);
	if (is_doubtful && declarations_have(&speller->declared, scope->param, search->text, search->n, !search->done)) {
		search->found = NULL;
		return (struct scope){.swept = scope->swept};
	}
	for (size_t i = 0; !param && scope->registry && scope->registry->plugins[i]; i++) {
		if (scope->registry->plugins[i]->from_file) {
			return (struct scope){.swept = scope->swept}; /* perhaps a parameter of the file */
		}
	}
	if (!param && (strncmp(search->text, "columns", search->n) == 0 || strncmp(search->text, "form", search->n) == 0)) {
		return (struct scope){.swept = scope->swept}; /* they describe a table in the user's own words */
	}
	if (!param) {
		return below; /* such as `from` in a range, whose value is spelled like the parameter's own */
	}
	const char *key;
	size_t n = param_key(param, scope->section, &key);
	if (key[n] == '.') {
		below = *scope;
		below.param = param->flags & PARAM_SHORT ? param : NULL;
		snprintf(below.section, sizeof(below.section), "%.*s", (int)(key + n + 1 - param->name), param->name);
		return below;
	}
	if (scope->table == speller->table && is_one_of(param->name, "sweep|zip")) {
		return (struct scope){.table = speller->table, .swept = true};
	}
	return (struct scope){.param = param, .registry = param->registry, .swept = scope->swept};
}

/* Corrects a dotted path, or a single key, that begins in `scope`. */
static struct scope spell_path(struct speller *speller, struct scope scope, const char **path)
{
	struct text usual = {0};
	for (const char *word = *path;; word++) {
		struct search search = {.text = word, .n = strcspn(word, ".")};
		if (strspn(word, "0123456789") < search.n) {
			scope = scope_below(speller, &scope, &search);
		} else { /* the number of an entry */
			scope.entry = true;
		}
		text_add_n(&usual, search.found ? search.found : word, search.found ? search.n_found : strcspn(word, "."));
		word += strcspn(word, ".");
		if (!*word) {
			break;
		}
		text_add(&usual, ".");
	}
	*path = strcmp(usual.bytes, *path) ? arena_strdup(speller->arena, usual.bytes) : *path;
	text_free(&usual);
	return scope;
}

/* --- Values --- */

/* The parameter's word for no limit or no plugin, if the text is another one for it; otherwise NULL. */
static const char *word_for_nothing(const struct param *param, struct search search)
{
	try_names(&search, "none|off|no|false|never|forever|inf|.inf|infinite|infinity|unlimited");
	struct param_word word;
	for (size_t i = 0; search.found && !param->registry && (word = param_word(param, i)).words; i++) {
		if (word.value == INT64_MAX || (param->kind == PARAM_BANDWIDTH && word.value == 0)) {
			return word.words;
		}
	}
	return search.found && param->registry ? "none" : NULL;
}

/* Notes valid values that may mean something else: `title: #1`, which is a comment, and `1.000`, which is 1. */
static void note_doubt(struct speller *speller, const struct param *param, const struct tree *value)
{
	const struct source *source = value->place.source;
	const char *point = strchr(value->text, '.');
	int64_t number;
	if (param->kind == PARAM_STRING && !*value->text && !value->quoted && source && source->has_lines) {
		const char *at = source->text, *end = at + source->n_bytes;
		for (struct place place = {0};
			 at < end && (place.line < value->place.line || place.column < value->place.column);) {
			at += place_advance(&place, at, (size_t)(end - at));
		}
		if (at[strspn(at, " ")] == '#') {
			diagnostics_warning(speller->diagnostics, value->place,
				"`#` begins a comment, so this value is empty: put quotes around the text");
		}
	} else if (param->kind == PARAM_INT && point && strspn(point + 1, "0123456789") == 3 && !point[4] &&
		quantity_integer(value->text, &number) == QUANTITY_FINE) {
		diagnostics_warning(speller->diagnostics, value->place,
			"`%s` is read as %lld: if you mean thousands, omit the point", excerpt(value->text).text,
			(long long)number);
	}
}

static void spell_scalar(struct speller *speller, const struct param *param, struct tree *value)
{
	note_doubt(speller, param, value);
	enum param_storage storage = param_kinds[param->kind].storage;
	const struct registry *registry = param->registry;
	size_t n = strlen(value->text);
	struct search search = {.text = value->text, .n = n - (n > 1 && strchr(",;.", value->text[n - 1]))};
	if (tree_is_null(value) || storage == STORED_BOOL || (storage == STORED_CHOICE && bool_of(value->text) >= 0) ||
		((storage == STORED_TEXT || storage == STORED_TABLE || param->kind == PARAM_NAMES) && !param->words)) {
		return;
	}
	struct param_word word;
	for (size_t i = 0; (word = param_word(param, i)).words; i++) {
		try_names(&search, word.words);
	}
	const char *name;
	for (size_t i = 0; param->words && !search.done && (name = param->words(i)); i++) {
		try_names(&search, name);
	}
	try_names(&search, param->choices);
	const char *node_words = (param->flags & PARAM_HALVES) ? "all|half|other-half" : "leader";
	try_names(&search, storage == STORED_NODES ? node_words : registry ? "none" : NULL);
	if (registry) {
		try_plugins(&search, registry);
	}
	const char *nothing = search.found || search.done ? NULL : word_for_nothing(param, search);
	if (nothing) {
		search.found = nothing;
		search.n_found = strcspn(nothing, "|");
	}
	char number[USUAL_MAX];
	const struct plugin *plain;
	const struct param *numeric = registry ? plain_param(registry, &plain) : param;
	if (search.found && (search.n_found != n || memcmp(search.found, search.text, search.n) != 0)) {
		respell(speller, value, text_part(speller->arena, search.found, search.n_found));
	} else if (!search.done && numeric && usual_number(numeric, value->text, number)) {
		respell(speller, value, arena_strdup(speller->arena, number));
	} else if (!search.done && numeric && refuse_comma(speller->diagnostics, numeric, value->text, value->place)) {
		value->kind = TREE_BAD;
	}
}

static void spell_value(struct speller *speller, const struct scope *scope, struct tree *value);

/* The parameters of the plugin that the map names, or NULL. */
static const struct param *plugin_table(const struct registry *registry, const struct tree *map)
{
	for (size_t i = 0; i < map->n; i++) {
		bool kind = map->values[i]->kind == TREE_SCALAR &&
			same_word(map->keys[i]->text, strlen(map->keys[i]->text), "kind", 4);
		const struct plugin *plugin = kind ? plugin_called(registry, map->values[i]->text) : NULL;
		if (plugin) {
			return plugin->params;
		}
	}
	return NULL;
}

static void spell_entries(struct speller *speller, const struct scope *scope, struct tree *map)
{
	struct scope own = *scope;
	bool changed = false;
	if (scope->swept && scope->table == speller->table && !*scope->section) {
		flatten_sweep(speller, map);
	}
	if (scope->registry && !scope->table) {
		own.table = plugin_table(scope->registry, map);
		if (!own.table && !tree_get(map, "kind")) {
			name_kind(speller, scope->registry, map);
			own.table = plugin_table(scope->registry, map);
		}
	}
	for (size_t i = 0; i < map->n && i < KEYS_MAX; i++) {
		const char *key = map->keys[i]->text;
		const struct scope below = spell_path(speller, own, &key);
		if (key != map->keys[i]->text) {
			respell(speller, map->keys[i], key);
			changed = true;
		}
		spell_value(speller, &below, map->values[i]);
	}
	if (changed) {
		tree_check_keys(map, speller->diagnostics);
	}
}

/* The separator of a value that must be a list, so that `1, 2` needs only brackets; NULL: it is a single value. */
static const char *list_separator(const struct scope *scope, const struct tree *value)
{
	const struct param *param = scope->param;
	if (value->kind != TREE_SCALAR || value->quoted || !param || scope->entry || !strncmp(value->text, "range(", 6)) {
		return NULL;
	}
	enum param_storage storage = param_kinds[param->kind].storage;
	bool list = storage == STORED_LIST && param->kind != PARAM_PLUGINS && (param->kind != PARAM_NAMES || param->words);
	if (!scope->swept && !list && storage != STORED_NODES && storage != STORED_PAIR) {
		return NULL;
	}
	bool decimals = storage != STORED_NODES && param->kind != PARAM_INT && !param->choices && !param->registry;
	return strstr(value->text, ", ") ? ", " : !decimals && strchr(value->text, ',') ? "," : NULL;
}

/* Converts `1, 2` to a list, and corrects its entries. */
static void spell_list(struct speller *speller, const struct scope *scope, struct tree *value, const char *separator)
{
	const struct speller before = *speller;
	struct tree list = {.kind = TREE_LIST, .place = value->place};
	list.values = arena_array(speller->arena, struct tree *, strlen(value->text));
	for (const char *part = value->text; *part; part += strspn(part, ", ")) {
		const char *end = strstr(part, separator);
		size_t n = end ? (size_t)(end - part) : strlen(part);
		list.values[list.n++] = tree_scalar(speller->arena, text_part(speller->arena, part, n), value->place);
		part += n;
	}
	spell_value(speller, scope, &list);
	speller->first = before.first; /* the list replaces its entries' text, too */
	speller->last = before.last;
	respell(speller, value, tree_flow_text(speller->arena, &list));
	*value = list;
}

/* Takes a single plugin out of its list, and joins the keys of a section that are written as a list. */
static void unwrap(struct speller *speller, const struct scope *scope, struct tree *value)
{
	bool section = !scope->param && (scope->table || scope->registry);
	if (section && !(scope->swept && *scope->section)) { /* a swept section has a list of values */
		join_maps(speller, value);
	} else if (value->kind == TREE_LIST && value->n == 1 && scope->param && scope->param->kind == PARAM_PLUGIN &&
		!scope->swept && !scope->entry) {
		*value = *value->values[0];
		speller->restructured = true;
	}
}

static void spell_value(struct speller *speller, const struct scope *scope, struct tree *value)
{
	const char *separator = list_separator(scope, value);
	if (separator) {
		spell_list(speller, scope, value, separator);
		return;
	}
	unwrap(speller, scope, value);
	if (value->kind == TREE_LIST) {
		struct scope entry = *scope;
		entry.swept = false;
		entry.entry = scope->entry || !scope->swept;
		for (size_t i = 0; i < value->n; i++) {
			spell_value(speller, &entry, value->values[i]);
		}
		return;
	}
	if (value->kind == TREE_MAP) {
		spell_entries(speller, scope, value);
	} else if (value->kind == TREE_SCALAR && scope->param) {
		spell_scalar(speller, scope->param, value);
	}
	bool single = scope->param && scope->param->kind == PARAM_PLUGINS && !scope->swept && !scope->entry;
	bool none = value->kind == TREE_SCALAR && (tree_is_null(value) || !strcmp(value->text, "none"));
	if (single && !none) { /* a single attack need not be in a list */
		*value = *tree_list_of(speller->arena, value);
		speller->restructured |= scope->param->registry->plugins[1] != NULL; /* others never needed a list */
	}
}

void spell_map(struct speller *speller, struct tree *map)
{
	const struct scope top = {.table = speller->table};
	spell_value(speller, &top, map);
}

const char *spell_setting(struct speller *speller, const char *path, struct tree *value)
{
	struct tree key = {.text = path, .place = value->place};
	const struct scope below = spell_path(speller, (struct scope){.table = speller->table}, &path);
	if (path != key.text) {
		respell(speller, &key, path);
	}
	if (below.param && below.param->kind == PARAM_STRING && value->kind == TREE_MAP) { /* `title=PBFT: four nodes` */
		*value = *tree_scalar(speller->arena, value->place.source->text, value->place);
	}
	spell_value(speller, &below, value);
	return path;
}
