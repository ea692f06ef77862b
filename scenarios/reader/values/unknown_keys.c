/* Messages about unknown keys, with the nearest known key or other places of the same key. */
#include "params.h"

#include "base/for_python.h"
#include "base/other_names.h"
#include "tables/cells.h"

#include <string.h>

#define NAMES_MAX 256
#define DEPTH_MAX 4 /* of nested plugins */

/* Words for settings that have another name in another place. A search for the word itself would miss or mistake them. */
static const struct {
	const char *places; /* where users write the word; "" is the top */
	const char *terms;  /* as for is_term */
	const char *hint;
} other_names[] = {
	{"", "duration", "it is called `stop.time` here"},
	{"", "delay", "it is called `network.latency` here"},
	{"", "attacker|byzantine|malicious|adversary|adversaries|liar",
		"`attacks: [{kind: equivocate, count: 1}]` makes validators Byzantine, and `faulty` is the number that the protocol tolerates"},
	{"|network|node|network.latency", "region|location",
		"the validators' regions are `network.latency.place`, as in `network: {latency: {kind: regions, place: [use1, euw1]}}`"},
};

/* A list for a message, `a, b, c`; shortened if it is very long. */
struct words {
	char text[600];
	size_t n;
	const char *swept; /* a key that is added to each place, as a dotted path; NULL: none */
	bool is_full;
	struct name_index places; /* those that add_registry has added */
	struct arena arena;       /* of `places` */
};

static void words_add(struct words *words, const char *word)
{
	size_t n = strlen(word);
	if (words->is_full) {
		return;
	}
	if (words->n + n + 8 > sizeof(words->text)) {
		memcpy(words->text + words->n, ", ...", 6);
		words->is_full = true;
		return;
	}
	if (words->n) {
		memcpy(words->text + words->n, ", ", 2);
		words->n += 2;
	}
	memcpy(words->text + words->n, word, n + 1);
	words->n += n;
}

static struct path_text place_text(const struct words *out, const struct key_path *path)
{
	struct path_text place = path_text(path), text;
	if (!out->swept) {
		return place;
	}
	bool list = !path->up && is_one_of(place.text, "attacks|faults");
	snprintf(text.text, sizeof(text.text), "`%.140s%s.%.40s`", place.text, list ? ".0" : "", out->swept);
	return text;
}

/* Appends `path (a, b)`: the plugins of a registry that have the key. Omits the names if all have it. */
static void add_registry(
	struct words *out, const struct registry *registry, const char *key, const struct key_path *path)
{
	struct words names = {.n = 0};
	size_t n = 0, n_with = 0;
	for (; registry->plugins[n]; n++) {
		if (param_find(registry->plugins[n]->params, key)) {
			words_add(&names, registry->plugins[n]->name);
			n_with++;
		}
	}
	if (n_with > 0) {
		char place[sizeof(names.text) + 240];
		snprintf(place, sizeof(place), n_with < n ? "%s (%s)" : "%s", place_text(out, path).text, names.text);
		if (name_index_find(&out->places, place) == NO_NAME) {
			name_index_add(&out->places, place, &out->arena);
			words_add(out, place);
		}
	}
}

/* Is the key that leads to these plugins already on the path? Some plugins contain plugins of their own sort. */
static bool repeats(const struct key_path *path, const char *name)
{
	while (path && strcmp(path->word, name) != 0) {
		path = path->up;
	}
	return path != NULL;
}

/* Searches a table and the tables of all plugins that it can refer to. The table belongs to a plugin of the registry `own`,
 * whose further tables are searched anyway. */
static void search(struct words *out, const struct registry *own, const struct param *table, const char *key,
	const struct key_path *path, unsigned depth)
{
	for (const struct param *param = table; param && param->name; param++) {
		const struct key_path at = {path, param->name, 0};
		const char *dot = strchr(param->name, '.');
		if (!path && dot && !strcmp(dot + 1, key)) {
			char section[40];
			snprintf(section, sizeof(section), "%.*s", (int)(dot - param->name), param->name);
			words_add(out, place_text(out, &(struct key_path){NULL, section, 0}).text);
		} else if (!path && !strcmp(param->name, key)) {
			words_add(out, out->swept ? path_text(&at).text : "the top");
		}
		if (!param->registry || depth == DEPTH_MAX || repeats(path, param->name)) {
			continue;
		}
		add_registry(out, param->registry, key, &at);
		for (size_t i = 0; param->registry != own && param->registry->plugins[i]; i++) {
			search(out, param->registry, param->registry->plugins[i]->params, key, &at, depth + 1);
		}
	}
}

/* Writes the places where the key is known, as the end of a message. Empty: none. */
static void suggest_place(
	const struct param *all_keys, const char *key, const struct key_path *path, bool swept, char *out, size_t size)
{
	const char *dot = strchr(key, '.');
	*out = '\0';
	if (strlen(key) > 40 || !all_keys) {
		return;
	}
	if (dot && strchr(dot + 1, '.')) {
		snprintf(out, size, FOR_CALLER("dotted paths are for `sweep`, `zip` and [[--set]]; here keys are nested"));
		return;
	}
	if (dot) {
		snprintf(out, size,
			FOR_CALLER("dotted paths are for `sweep`, `zip` and [[--set]]; here write `%.*s: {%s: ...}`"),
			(int)(dot - key), key, dot + 1);
		return;
	}
	for (size_t i = 0; i < sizeof(other_names) / sizeof(other_names[0]); i++) {
		if (is_term(key, other_names[i].terms) && is_one_of(path_text(path).text, other_names[i].places)) {
			snprintf(out, size, "%s", other_names[i].hint);
			return;
		}
	}
	struct words found = {.swept = swept ? key : NULL};
	search(&found, NULL, all_keys, key, NULL, 0);
	if (found.n) {
		snprintf(out, size, swept ? "write %s" : "it belongs under %s", found.text);
	}
	arena_finish(&found.arena);
}

/* Finds the keys of a section. Returns the number of names. */
static size_t keys_of(
	struct reader *reader, const struct param *table, const char *section, const char *names[NAMES_MAX])
{
	size_t n = 0;
	for (const struct param *param = table; param && param->name && n < NAMES_MAX - 1; param++) {
		const char *word;
		size_t length = param_key(param, section, &word);
		if (length > 0 && (n == 0 || strlen(names[n - 1]) != length || strncmp(names[n - 1], word, length) != 0)) {
			names[n++] = text_part(reader->scratch, word, length);
		}
	}
	return n;
}

bool refuse_section(struct reader *reader, const struct tree *value, const struct param *table, const char *section,
	const struct key_path *path)
{
	const char *names[NAMES_MAX];
	char known[400];
	names_join(known, sizeof(known), names, keys_of(reader, table, section, names), ", ");
	diagnostics_error(reader->diagnostics, value->place, "%s must be a map of keys", path_text(path).text);
	diagnostics_note(reader->diagnostics, "its keys are %s", known);
	return false;
}

/* The plugin of a registry that has the key, if the registry also has a plugin called `kind`; else NULL. */
static const struct plugin *sibling_in(const struct registry *registry, const char *kind, const char *key)
{
	const struct plugin *with_key = NULL;
	bool has_kind = false;
	for (const struct plugin *const *plugin = registry->plugins; *plugin; plugin++) {
		has_kind |= !strcmp((*plugin)->name, kind);
		if (!with_key && param_find((*plugin)->params, key)) {
			with_key = *plugin;
		}
	}
	return has_kind ? with_key : NULL;
}

/* Searches a table and those of its plugins for another kind that has the key. */
static const struct plugin *find_sibling(const struct param *table, const char *kind, const char *key, unsigned depth)
{
	const struct plugin *found = NULL;
	for (const struct param *param = table; param && param->name && !found; param++) {
		found = param->registry ? sibling_in(param->registry, kind, key) : NULL;
		for (size_t i = 0; param->registry && depth > 0 && !found && param->registry->plugins[i]; i++) {
			found = find_sibling(param->registry->plugins[i]->params, kind, key, depth - 1);
		}
	}
	return found;
}

static bool is_swept(const struct reader *reader, const struct key_path *path)
{
	bool sweeps = false;
	for (size_t i = 0; i < reader->n_swept; i++) {
		sweeps |= !strcmp(reader->swept[i]->key, path_text(path).text);
	}
	return sweeps;
}

static bool sweeps_kind(const struct reader *reader, const struct key_path *path)
{
	return is_swept(reader, &(struct key_path){path, "kind", 0});
}

/* Reports a key that another kind has. A sweep over kinds can give it only to that kind. False: no kind has it. */
static bool refuse_key_of_sibling(
	struct reader *reader, const struct tree *key, const char *value, const char *kind, const struct key_path *path)
{
	const struct plugin *sibling = kind && path ? find_sibling(reader->all_keys, kind, key->text, 1) : NULL;
	if (!sibling) {
		return false;
	}
	diagnostics_error(reader->diagnostics, key->place, "unknown key `%s` for %s: other kinds have it, such as %s",
		excerpt(path_text(&(struct key_path){path, key->text, 0}).text).text, kind, sibling->name);
	char instead[400] = "";
	if (sweeps_kind(reader, path)) {
		snprintf(instead, sizeof(instead),
			FOR_CALLER(
				", and remove `%.100s.kind` from the sweep. To run only one kind, add [[--set %.100s.kind=%.60s]]"),
			path_text(path).text, path_text(path).text, sibling->name);
	}
	diagnostics_note(reader->diagnostics,
		"to compare kinds with different keys, sweep whole values: `%s: [{kind: %s, ...}, {kind: %s, %s: %s, ...}]`%s",
		path_text(path).text, kind, sibling->name, key->text, excerpt(value).text, instead);
	return true;
}

bool refuse_key(struct reader *reader, const struct tree *key, const struct param *table, const char *section,
	const char *kind, const struct key_path *path)
{
	const char *names[NAMES_MAX] = {"kind"};
	size_t n = kind != NULL;
	n += keys_of(reader, table, section, names + n);
	const struct key_path at = {path, key->text, 0};
	for (size_t i = 0, word = strcspn(key->text, ":= "); i < n && key->text[word]; i++) {
		if (strlen(names[i]) == word && !strncmp(names[i], key->text, word)) {
			diagnostics_error(reader->diagnostics, key->place, "`%s` needs a colon and a blank: write `%s: %s`",
				excerpt(path_text(&at).text).text, names[i],
				excerpt(key->text + word + strspn(key->text + word, ":= ")).text);
			return false;
		}
	}
	const char *nearest = nearest_name(key->text, names, n);
	const char *meant[] = {name_meant(key->text, names, n, 0), name_meant(key->text, names, n, 1)};
	if (meant[0] != NULL) {
		char joined[100];
		names_join(joined, sizeof(joined), meant, meant[1] != NULL ? 2 : 1, "` or `");
		diagnostics_error(reader->diagnostics, key->place, "unknown key `%s`: it is called `%s` here",
			excerpt(path_text(&at).text).text, joined);
		return false;
	}
	char suggestion[700] = "";
	const struct param *nodes = *section ? NULL : param_find(table, "nodes");
	if (nodes && nodes->kind == PARAM_NODES && is_one_of(key->text, "count|fraction|number|share")) {
		diagnostics_error(reader->diagnostics, key->place,
			"unknown key `%s`: name the validators with `nodes`, such as nodes: [0, 1]",
			excerpt(path_text(&at).text).text);
		return false;
	}
	if (nodes && param_find(table, "fraction") && is_one_of(key->text, "stake|stakes")) {
		diagnostics_error(reader->diagnostics, key->place,
			"unknown key `%s`: give all validators their `stakes` at the top, and name the attackers with `nodes`",
			excerpt(path_text(&at).text).text);
		return false;
	}
	/* If only the end of a key is missing, the suggestion is the key of this table, even if another table has
	 * the shorter word: `item` for `items`. */
	if (!nearest || strncmp(nearest, key->text, strlen(key->text)) != 0) {
		bool swept = false;
		for (size_t i = 0; i < reader->n_swept; i++) {
			if (!strcmp(reader->swept[i]->key, path_text(&at).text)) {
				if (refuse_key_of_sibling(reader, key, reader->swept[i]->text, kind, path)) {
					return false;
				}
				swept = true;
			}
		}
		const bool varies_kind = sweeps_kind(reader, path) || (path && is_swept(reader, path));
		if (varies_kind && refuse_key_of_sibling(reader, key, "VALUE", kind, path)) {
			return false;
		}
		suggest_place(reader->all_keys, key->text, path, swept, suggestion, sizeof(suggestion));
	}
	if (nearest && !*suggestion) {
		snprintf(suggestion, sizeof(suggestion), "did you mean `%s`?", nearest);
	}
	diagnostics_error(reader->diagnostics, key->place, "unknown key `%s`%s%s%s%s", excerpt(path_text(&at).text).text,
		kind ? " for " : "", kind ? kind : "", *suggestion ? ": " : "", suggestion);
	if (n && !*suggestion) {
		char known[1000];
		names_join(known, sizeof(known), names, n, ", ");
		diagnostics_note(reader->diagnostics, "known here: %s", known);
	}
	return false;
}
