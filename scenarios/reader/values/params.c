/* Reads tables of parameters: keys, defaults, plugins. */
#include "defaults/replaced_defaults.h"
#include "declared_keys.h"
#include "defaults/machines.h"
#include "sweep/sweep.h"
#include "files/table_files.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "base/note_list.h"
#include "base/other_names.h"
#include "base/text_wrap.h"
#include "scenarios/plugin_settings.h"
#include "base/param_kind.h"
#include "tables/headings.h"
#include "workloads/rules.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define PLUGINS_NAMED_MAX 256 /* in messages */

struct default_tree {
	const struct param *param;
	struct tree *tree;
};

void reader_finish(struct reader *reader)
{
	interned_finish(&reader->interned);
	free(reader->defaults);
	reader->defaults = NULL;
}

static size_t path_add(const struct key_path *path, char *out, size_t size)
{
	if (!path) {
		return 0;
	}
	size_t n = path_add(path->up, out, size);
	const char *dot = n ? "." : "";
	int more = path->word ? snprintf(out + n, size - n, "%s%s", dot, path->word)
						  : snprintf(out + n, size - n, "%s%zu", dot, path->index);
	n += more > 0 ? (size_t)more : 0;
	return n < size ? n : size - 1;
}

struct path_text path_text(const struct key_path *path)
{
	struct path_text text = {""};
	path_add(path, text.text, sizeof(text.text));
	return text;
}

const struct tree *param_tree(const struct tree *map, const struct param *param)
{
	const char *dot = strchr(param->name, '.');
	if (!dot) {
		return tree_get(map, param->name);
	}
	if (map && map->kind == TREE_MAP) {
		size_t n = (size_t)(dot - param->name);
		for (size_t i = 0; i < map->n; i++) {
			const char *key = map->keys[i]->text;
			if (key[0] == param->name[0] && !strncmp(key, param->name, n) && !key[n]) {
				const struct tree *value = map->values[i];
				bool alone = (param->flags & PARAM_SHORT) && value->kind != TREE_MAP;
				return alone ? value : tree_get(value, dot + 1);
			}
		}
	}
	return NULL;
}

size_t param_key(const struct param *param, const char *section, const char **key)
{
	size_t n = strlen(section);
	*key = param->name + n;
	return strncmp(param->name, section, n) != 0 ? 0 : strcspn(*key, ".");
}

/* Reports unknown keys, also in the sections of a table. */
static bool check_keys(struct reader *reader, const struct tree *map, const struct param *table, const char *section,
	const char *kind, const struct key_path *path)
{
	bool good = true;
	for (size_t i = 0; i < map->n && !diagnostics_full(reader->diagnostics); i++) {
		const char *key = map->keys[i]->text;
		if ((kind && !strcmp(key, "kind")) || (!*section && is_statement_key(table, key))) {
			continue;
		}
		bool found = false, is_section = false, has_short = false;
		for (const struct param *param = table; param && param->name; param++) {
			if (param->name[0] != (*section ? *section : *key)) {
				continue;
			}
			const char *word;
			size_t n = param_key(param, section, &word);
			if (n && strlen(key) == n && !memcmp(word, key, n)) {
				found = true;
				is_section = word[n] == '.';
				has_short |= is_section && (param->flags & PARAM_SHORT);
			}
		}
		if (!found) {
			good = refuse_key(reader, map->keys[i], table, section, kind, path);
			diagnostics_code(reader->diagnostics, "unknown_key", path_text(&(struct key_path){path, key, 0}).text);
		} else if (is_section) {
			const struct tree *value = map->values[i];
			const struct key_path below = {path, key, 0};
			char inner[64];
			snprintf(inner, sizeof(inner), "%s.", key);
			if (value->kind == TREE_MAP) {
				good &= check_keys(reader, value, table, inner, NULL, &below);
			} else if (!has_short && !tree_is_null(value)) { /* all keys may be commented out */
				good = value->kind != TREE_BAD && refuse_section(reader, value, table, inner, &below);
			}
		}
	}
	return good;
}

const struct tree *default_tree(struct reader *reader, const struct param *param, struct place place)
{
	if (!param->fallback) {
		return NULL;
	}
	/* Most defaults are a single word. */
	if (!strpbrk(param->fallback, "[{\"'")) {
		return tree_scalar(reader->scratch, param->fallback, place);
	}
	struct tree *tree = NULL;
	for (size_t i = 0; i < reader->n_defaults && !tree; i++) {
		if (reader->defaults[i].param == param) {
			tree = reader->defaults[i].tree;
		}
	}
	if (!tree) {
		struct source *source = arena_new(reader->arena, struct source);
		source->name = "default";
		source->text = param->fallback;
		source->n_bytes = strlen(param->fallback);
		struct diagnostics *own = diagnostics_create();
		tree = tree_parse(reader->arena, source, own);
		if (!tree || diagnostics_count(own) > 0) { /* a text from the scenario's `defaults` */
			tree = tree_scalar(reader->arena, param->fallback, place);
		}
		diagnostics_destroy(own);
		reader->defaults = memory_grow(
			reader->defaults, sizeof(*reader->defaults), reader->n_defaults + 1, &reader->defaults_capacity);
		reader->defaults[reader->n_defaults++] = (struct default_tree){param, tree};
	}
	/* Errors about a default refer to the place where it takes effect. */
	struct tree *placed = arena_new(reader->scratch, struct tree);
	*placed = *tree;
	placed->place = place;
	return placed;
}

/* The path of a parameter as the scenario spells it. */
static const char *spelling(struct reader *reader, const struct tree *map, const struct param *param)
{
	if (!(param->flags & PARAM_SHORT)) {
		return param->name;
	}
	char *section = arena_strdup(reader->scratch, param->name);
	*strchr(section, '.') = '\0';
	const struct tree *value = tree_get(map, section);
	return value && value->kind != TREE_MAP ? section : param->name;
}

/* Is a key of the map unknown, and similar to this one? Then that message is enough. */
static bool is_misspelt(const struct tree *map, const struct param *table, const struct param *param)
{
	bool misspelt = false;
	for (size_t i = 0; map->kind == TREE_MAP && i < map->n && !misspelt; i++) {
		const char *key = map->keys[i]->text, *word;
		const struct param *known = table;
		while (known->name && (param_key(known, "", &word) != strlen(key) || strncmp(word, key, strlen(key)) != 0)) {
			known++;
		}
		misspelt = !known->name && strcmp(key, "kind") != 0 && nearest_name(key, &param->name, 1);
	}
	return misspelt;
}

/* Tells the user how to add a missing key of the scenario, such as `protocol`. */
static void suggest_plugin(struct reader *reader, const struct param *param)
{
	enum { N_EXAMPLES = 4 };
	const struct plugin *const *plugins = param->registry->plugins;
	char examples[200] = "";
	for (size_t i = 0; i < N_EXAMPLES && plugins[i] != NULL; i++) {
		text_append(examples, sizeof(examples), "%s%s", i == 0 ? "" : ", ", plugins[i]->name);
	}
	diagnostics_note(reader->diagnostics,
		FOR_CALLER("add the line `%s: NAME`, where NAME is %s, or another name from `[[synod list %s]]`"), param->name,
		examples, param->registry->plural);
}

bool read_params(struct reader *reader, const struct tree *map, const struct param *table, const char *kind,
	void *settings, const struct key_path *path)
{
	bool good = map->kind != TREE_MAP || check_keys(reader, map, table, "", kind, path);
	transcript_add_map(&reader->transcript, map, kind);
	for (const struct param *param = table; param && param->name; param++) {
		const struct tree *value = param_tree(map, param);
		const struct key_path at = {path, spelling(reader, map, param), 0};
		if (!value && (param->flags & PARAM_REQUIRED) && is_misspelt(map, table, param)) {
			good = false;
			continue;
		}
		if (!value && (param->flags & PARAM_REQUIRED)) {
			struct place place = map->place;
			if (!path) {
				place.line = PLACE_WHOLE;
			}
			diagnostics_error(reader->diagnostics, place, "`%s` is missing: %s", path_text(&at).text,
				param->help ? param->help : "it has no default");
			if (!path && param->kind == PARAM_PLUGIN) {
				suggest_plugin(reader, param);
			}
			good = false;
			continue;
		}
		for (size_t i = 0; value && param->fallback && i < reader->n_swept; i++) {
			if (reader->swept[i]->plain) {
				swept_cell_omit(reader->arena, reader->swept[i], value, default_tree(reader, param, map->place));
			}
		}
		if (!value) {
			value = default_tree(reader, param, map->place);
		}
		void *setting = (char *)settings + param->offset;
		const struct transcript before = reader->transcript;
		if (read_with_statement(reader, map, table, param, value, setting, &at)) {
			transcript_add_value(&reader->transcript, param, value, setting);
			/* `record` counts once it is sorted. */
			const bool is_of_study = path == NULL
				? is_key_of_study(param->name) || param->kind == PARAM_NAMES
				: param->kind == PARAM_BOOL && param->facts != NULL && is_key_of_study(path_text(&at).text);
			if (is_of_study) {
				reader->transcript = before;
			}
			continue;
		}
		good = false;
		/* The checks of a point go on after an error. They skip invalid plugins, but rely on all other settings. */
		if (!path && param->fallback && param->kind != PARAM_PLUGIN && param->kind != PARAM_PLUGINS) {
			const struct param *built_in = param_find(scenario_params, param->name); /* `defaults` may be invalid too */
			const struct param *valid = built_in && built_in->fallback ? built_in : param;
			(void)read_value(reader, default_tree(reader, valid, map->place), valid, setting, &at);
		}
	}
	return good;
}

/* Completes a map without a kind by the default plugin: `arrivals: {rate: 50 /s}`, or the same made by a
 * dotted path. */
static const struct tree *with_fallback(struct reader *reader, const struct tree *map, const struct param *param)
{
	struct arena *arena = reader->scratch;
	const struct tree *fallback = default_tree(reader, param, map->place);
	struct tree *kind = tree_scalar(arena, "kind", map->place);
	struct tree *name = tree_scalar(arena, tree_kind_text(fallback), map->place);
	struct tree *merged = fallback->kind == TREE_MAP ? tree_map_put(arena, fallback, kind, name)
													 : tree_map_of(arena, kind, name);
	for (size_t i = 0; i < map->n; i++) {
		/* Uses the scenario's own node for the key, to preserve its position. */
		merged = tree_map_remove(arena, merged, map->keys[i]->text);
		merged = tree_map_put(arena, merged, map->keys[i], map->values[i]);
	}
	return merged;
}

const struct param *plain_param(const struct registry *registry, const struct plugin **plugin)
{
	for (size_t i = 0; registry->plugins[i]; i++) {
		*plugin = registry->plugins[i];
		const bool is_delay = plugin_declares(&(struct plugin_value){*plugin, NULL}, "is a constant delay");
		const struct param *param = is_delay ? (*plugin)->params : param_find((*plugin)->params, "rate");
		if (param && (param->kind == PARAM_DURATION || param->kind == PARAM_RATE)) {
			return param;
		}
	}
	return NULL;
}

/* `{kind: KIND, KEY: VALUE}` for a plugin whose main parameter stands alone. */
static const struct tree *with_kind(struct reader *reader, const struct tree *value, const char *kind, const char *key)
{
	struct arena *arena = reader->scratch;
	struct place place = value->place;
	struct tree *map = tree_map_of(arena, tree_scalar(arena, "kind", place), tree_scalar(arena, kind, place));
	return tree_map_put(arena, map, tree_scalar(arena, key, place), tree_scalar(arena, value->text, place));
}

const struct tree *as_table(struct reader *reader, const struct tree *value, const struct registry *registry)
{
	const struct tree *name = tree_get(value, "kind") ? value : table_name(value);
	const char *ending = name->kind == TREE_SCALAR ? strrchr(name->text, '.') : NULL;
	const bool stated = name != value && (tree_get(value, "columns") || tree_get(value, "form"));
	return stated || (ending && cell_is_one_of(ending, WORDS_TABLE_ENDING)) ? as_any_table(reader, value, registry)
																			: NULL;
}

const struct tree *as_any_table(struct reader *reader, const struct tree *value, const struct registry *registry)
{
	const char *kind = NULL, *name = NULL;
	for (size_t i = 0; registry->plugins[i]; i++) {
		const struct plugin always = {.facts = registry->plugins[i]->facts};
		if (plugin_declares(&(struct plugin_value){&always, NULL}, "needs an exchange")) {
			continue; /* a bare file is of the kind that serves all protocols */
		}
		for (const struct param *param = registry->plugins[i]->params; param && param->name; param++) {
			if (param->kind == PARAM_TABLE && (param->flags & PARAM_REQUIRED)) {
				if (kind) {
					return NULL; /* ambiguous */
				}
				kind = registry->plugins[i]->name;
				name = param->name;
			}
		}
	}
	if (kind && value->kind == TREE_MAP) {
		struct tree *key = tree_scalar(reader->scratch, "kind", value->place);
		return tree_map_put(reader->scratch, value, key, tree_scalar(reader->scratch, kind, value->place));
	}
	return kind ? with_kind(reader, value, kind, name) : NULL;
}

/* The short form of a number, a table or the only plugin, as a map with `kind` and one further key. NULL: it is none. */
static const struct tree *long_form(
	struct reader *reader, const struct tree *form, const struct tree *map, const struct registry *registry)
{
	struct quantity number;
	const struct plugin *plain;
	const struct param *main = quantity_split(form->text, &number) ? plain_param(registry, &plain) : NULL;
	const struct tree *whole = main ? with_kind(reader, form, plain->name, main->name)
									: as_table(reader, form, registry);
	const struct plugin *only = registry->plugins[0] && !registry->plugins[1] ? registry->plugins[0] : NULL;
	if (!whole && only && only->params && (only->params->flags & PARAM_REQUIRED) &&
		strcmp(form->text, only->name) != 0 && !tree_get(map, only->params->name)) {
		whole = with_kind(reader, form, only->name, only->params->name);
	}
	return whole;
}

/* Adds the value of a short form that `kind` has replaced, if that plugin has such a key: `30 /s` and `kind: regular`. */
static const struct tree *keep_value(
	struct reader *reader, const struct tree *map, const struct tree *kind, const struct registry *registry)
{
	const struct tree *old = long_form(reader, kind->first_kind, map, registry);
	old = old ? old : as_script(reader, kind->first_kind, registry);
	if (old->kind != TREE_MAP || tree_get(map, old->keys[1]->text)) {
		return map;
	}
	for (size_t i = 0; registry->plugins[i]; i++) {
		const struct plugin *plugin = registry->plugins[i];
		if (!strcmp(plugin->name, kind->text) && param_find(plugin->params, old->keys[1]->text)) {
			return tree_map_put(reader->scratch, map, old->keys[1], old->values[1]);
		}
	}
	return map;
}

const struct tree *expand_kind(struct reader *reader, const struct tree *map, const struct registry *registry)
{
	map = registry == &machine_registry ? machines_with_kind(reader->scratch, map) : map;
	const struct tree *kind = tree_get(map, "kind");
	if (!kind || kind->kind != TREE_SCALAR) {
		return map;
	}
	const struct tree *whole = long_form(reader, kind, map, registry);
	for (size_t i = 0; whole && i < map->n; i++) {
		if (map->values[i] != kind) {
			whole = tree_map_put(reader->scratch, whole, map->keys[i], map->values[i]);
		}
	}
	if (whole) {
		return whole;
	}
	return kind->first_kind ? keep_value(reader, map, kind, registry) : map;
}

/* Plugins from a file find themselves in their settings. */
static void know_plugin(struct plugin_value *value)
{
	if (value->plugin->variant) {
		value->plugin = value->plugin->variant(value->settings);
	}
	if (value->plugin->self > 0) {
		memcpy((char *)value->settings + value->plugin->self, &value->plugin, sizeof(value->plugin));
	}
}

static bool refuse_none(
	struct reader *reader, const struct tree *value, const struct param *param, const struct key_path *path)
{
	diagnostics_error(reader->diagnostics, value->place,
		"%s: a run needs one, so it cannot be `none`: choose one of the %s, or omit the key to get the default, %s",
		path_text(path).text, param->registry->plural, param->fallback);
	return false;
}

/* Reports a word that is no kind, but a value of a kind's parameter, such as `aws`. False: it is none. */
static bool refuse_value_as_kind(
	struct reader *reader, const struct tree *kind, const struct registry *registry, const struct key_path *path)
{
	for (const struct plugin *const *plugin = registry->plugins; *plugin; plugin++) {
		for (const struct param *param = (*plugin)->params; param && param->name; param++) {
			const bool is_matrix = param->kind == PARAM_MATRIX && param->builtin && param->builtin(kind->text);
			if (is_matrix || (param->choices && is_one_of(kind->text, param->choices))) {
				diagnostics_error(reader->diagnostics, kind->place,
					"%s: there is no %s `%s`: it is a value of `%s`, as in {kind: %s, %s: %s}", path_text(path).text,
					registry->sort, kind->text, param->name, (*plugin)->name, param->name, kind->text);
				return true;
			}
		}
	}
	return false;
}

/* Reports a fault that is an attack here, also under another name, such as `slow-leader`. False: it is none. */
static bool refuse_attack_as_fault(struct reader *reader, const struct tree *kind, const struct key_path *path)
{
	for (const struct plugin *const *attack = attack_registry.plugins; *attack != NULL; attack++) {
		const char *name = (*attack)->name;
		if (strcmp(kind->text, name) == 0 || name_meant(kind->text, &name, 1, 0) != NULL) {
			diagnostics_error(reader->diagnostics, kind->place,
				"%s: there is no fault `%s`: did you mean the attack `%s`? It belongs under `attacks`",
				path_text(path).text, excerpt(kind->text).text, name);
			return true;
		}
	}
	return false;
}

static bool refuse_kind(struct reader *reader, const struct tree *kind, const struct registry *registry,
	struct name_list known, const struct key_path *path)
{
	const char *method = keys_of_method(kind->text, registry->sort);
	if (method != NULL) {
		diagnostics_error(reader->diagnostics, kind->place, "%s: there is no %s `%s`: %s", path_text(path).text,
			registry->sort, excerpt(kind->text).text, method);
		return false;
	}
	if (strcmp(registry->sort, "attack") == 0 && strcmp(kind->text, "none") == 0) {
		diagnostics_error(reader->diagnostics, kind->place,
			"%s: there is no attack `none`: write `honest` for attackers that change no prediction, or give any attack `count: 0`",
			path_text(path).text);
		return false;
	}
	const char *ending = strstr(kind->text, ".py");
	const bool is_python = ending != NULL && !isalpha((unsigned char)ending[3]);
	if (is_python) {
		diagnostics_error(reader->diagnostics, kind->place,
			"%s: a scenario cannot name a Python file. The Python package takes your own functions and models, as in "
			"synod.run(\"scenario.yaml\", aggregator=my_function); see docs/guide/python.md",
			path_text(path).text);
		return false;
	}
	if (strcmp(registry->sort, "scorer") == 0 && registry != &scorer_registry) {
		return refuse_word(reader, kind->place, kind->text, known.names, known.n, "possible parts",
			"%s: `%s` cannot be a part of this scorer, which takes only some of the built-in scorers",
			path_text(path).text, excerpt(kind->text).text);
	}
	if (!nearest_name(kind->text, known.names, known.n) && !is_one_of(kind->text, "none|off|on|auto|all") &&
		refuse_value_as_kind(reader, kind, registry, path)) {
		return false;
	}
	if (strcmp(registry->sort, "fault") == 0 && refuse_attack_as_fault(reader, kind, path)) {
		return false;
	}
	return refuse_word(reader, kind->place, kind->text, known.names, known.n, registry->plural,
		"%s: there is no %s `%s`", path_text(path).text, registry->sort, excerpt(kind->text).text);
}

/* Has the kind an earlier error, or is it a whole plugin with settings? */
static bool kind_is_refused(struct reader *reader, const struct tree *kind, const struct key_path *path)
{
	if (kind->kind == TREE_MAP && tree_get(kind, "kind")) {
		diagnostics_error(reader->diagnostics, kind->place,
			"%s.kind takes only a name: to give settings too, set or sweep `%s` itself", path_text(path).text,
			path_text(path).text);
		return true;
	}
	return kind->kind == TREE_BAD;
}

/* Completes the plugin in `out` by the keys that the user declares, and reads its settings. */
static bool read_settings(struct reader *reader, const struct tree *value, const struct param *param,
	struct plugin_value *out, const struct key_path *path)
{
	const struct plugin *base = plugin_of_file(reader, value, out->plugin, path);
	const struct plugin *plugin = plugin_with_parameters(reader, value, param->registry, base);
	if (!plugin) {
		return false;
	}
	/* One extra byte, so that valid settings are never empty. */
	*out = (struct plugin_value){plugin, arena_alloc(reader->scratch, plugin->settings_size + 1)};
	const char *outer = reader->columns;
	reader->columns = param->columns;
	if (!read_params(reader, value, defaults_table(reader, plugin), plugin->name, out->settings, path) ||
		!read_columns(reader, value, out, path)) {
		out->settings = NULL;
	} else {
		know_plugin(out);
	}
	if (out->settings && plugin != base) { /* a variant lacks the declared keys */
		out->plugin = base->variant ? plugin_with_parameters(reader, value, param->registry, out->plugin) : plugin;
		plugin_pass_parameters(reader, base, out);
	}
	reader->columns = outer;
	return out->settings != NULL;
}

bool read_plugin(struct reader *reader, const struct tree *value, const struct param *param, struct plugin_value *out,
	const struct key_path *path)
{
	const struct registry *registry = param->registry;
	value = expand_kind(reader, value, registry);
	const struct tree *table = as_table(reader, value, registry);
	struct quantity number;
	bool is_number = value->kind == TREE_SCALAR &&
		(quantity_split(value->text, &number) || has_too_many_digits(value->text));
	const struct plugin *plain;
	const struct param *main = is_number ? plain_param(registry, &plain) : NULL;
	if (main) { /* a plain duration is a constant delay, and a plain rate one of random arrivals */
		int64_t quantity;
		enum quantity_problem problem = read_quantity(reader, main->kind, value->text, &quantity);
		if (problem) {
			return refuse_number(reader, value, main, path, problem);
		}
		value = with_kind(reader, value, plain->name, main->name);
	}
	value = table ? table : as_script(reader, value, registry);
	const char *names[PLUGINS_NAMED_MAX];
	size_t n = 0;
	for (; registry->plugins[n] && n < PLUGINS_NAMED_MAX; n++) {
		names[n] = registry->plugins[n]->name;
	}
	const size_t n_offered = registry == &machine_registry ? SINGLE_MACHINES : n;
	bool unnamed = value->kind == TREE_MAP && !tree_get(value, "kind");
	const struct param *first = n == 1 ? registry->plugins[0]->params : NULL;
	if (value->kind == TREE_SCALAR && first && (first->flags & PARAM_REQUIRED) && strcmp(value->text, names[0]) != 0) {
		value = with_kind(reader, value, names[0], first->name);
	} else if (unnamed && n == 1) { /* there is no other */
		struct tree *name = tree_scalar(reader->scratch, names[0], value->place);
		value = tree_map_put(reader->scratch, value, tree_scalar(reader->scratch, "kind", value->place), name);
	} else if (unnamed && param->fallback) {
		value = with_fallback(reader, value, param);
	}
	const struct tree *kind = value->kind == TREE_MAP ? tree_get(value, "kind") : value;
	if (kind && kind_is_refused(reader, kind, path)) {
		return false;
	}
	if (!kind || kind->kind != TREE_SCALAR || tree_is_null(kind) || looks_like_list(value)) {
		diagnostics_error(reader->diagnostics, kind ? kind->place : value->place,
			kind ? "%s must be a %s or {kind: ...}" : "%s needs a `kind`: which %s?", path_text(path).text,
			registry->sort);
		note_sweep(reader, value, path); /* keeps the first note */
		char all[1000];
		names_join(all, sizeof(all), names, n_offered, ", ");
		diagnostics_note(reader->diagnostics, "%s: %s", registry->plural, all);
		return false;
	}
	for (size_t i = 0; i < n; i++) {
		if (!strcmp(registry->plugins[i]->name, kind->text)) {
			*out = (struct plugin_value){registry->plugins[i], NULL};
			return read_settings(reader, value, param, out, path);
		}
	}
	if (!strcmp(kind->text, "none") && value->kind == TREE_SCALAR && !(param->flags & PARAM_REQUIRED)) {
		*out = (struct plugin_value){NULL, NULL};
		return !(param->flags & PARAM_ESSENTIAL) || refuse_none(reader, kind, param, path);
	}
	table = value->kind == TREE_SCALAR ? as_any_table(reader, value, registry) : NULL;
	if (table && access(file_path(reader, value), F_OK) == 0) { /* a table with another ending */
		return read_plugin(reader, table, param, out, path);
	}
	return refuse_kind(reader, kind, registry, (struct name_list){n_offered, names}, path);
}

bool read_plugins(struct reader *reader, const struct tree *value, const struct param *param, struct plugin_list *out,
	const struct key_path *path)
{
	*out = (struct plugin_list){0};
	if (value->kind == TREE_SCALAR && !strcmp(value->text, "none")) {
		return true;
	}
	if (value->kind == TREE_MAP && param->registry->plugins[1] == NULL) { /* a single entry need not be in a list */
		value = tree_list_of(reader->scratch, value);
	}
	if (value->kind != TREE_LIST) {
		return refuse_value(reader, value, param, path);
	}
	bool good = true;
	out->n = value->n;
	out->values = arena_array(reader->scratch, struct plugin_value, value->n + 1);
	for (size_t i = 0; i < value->n; i++) {
		const struct key_path at = {path, NULL, i};
		struct param one = *param;
		one.flags |= PARAM_REQUIRED; /* `none` is not valid as an entry of a list */
		one.fallback = NULL;         /* the default belongs to the list */
		good &= read_plugin(reader, value->values[i], &one, &out->values[i], &at);
	}
	return good;
}

sim_time scale_time(double factor, sim_time time)
{
	double product = factor * (double)time;
	return product >= 9.2e18 ? SIM_NEVER : (sim_time)product;
}

void resolve_auto(const struct param *param, void *settings, const struct shape *shape)
{
	bool duration = param->kind == PARAM_DURATION || param->kind == PARAM_DURATION_RANGE;
	sim_time *at = (sim_time *)(void *)((char *)settings + param->offset);
	if (!duration || !(param->flags & PARAM_AUTO) || at[0] != PARAM_AUTO_VALUE ||
		(param->auto_delays[0] == 0 && param->auto_min_ns[0] == 0)) {
		return;
	}
	for (size_t i = 0; i < (param->kind == PARAM_DURATION ? 1 : 2); i++) {
		sim_time delay_ns = sim_time_add(shape->delay_p999_ns, shape->round_ns);
		sim_time value = scale_time(param->auto_delays[i], delay_ns);
		for (size_t k = 0; k <= i; k++) {
			value = sim_time_add(value, shape->bulk_ns); /* keeps the width of the range */
		}
		value = value > param->auto_min_ns[i] ? value : param->auto_min_ns[i];
		if (param->max > param->min && (double)value > param->max) { /* the plugin relies on its range */
			value = (sim_time)param->max;
		}
		at[i] = value;
	}
}

static bool is_swept(const struct reader *reader, const struct tree *value)
{
	bool is = false;
	for (size_t i = 0; value && i < reader->n_swept; i++) {
		is |= reader->swept[i]->tree == value;
	}
	return is;
}

bool finish_plugin(struct reader *reader, const struct plugin_value *value, const struct tree *tree, struct place place,
	const struct shape *shape, const struct key_path *path)
{
	if (!value->plugin) {
		return true;
	}
	if (!value->settings) {
		return false;
	}
	place = tree ? tree->place : place;
	struct shape own = *shape;
	bool good = true;
	for (const struct param *param = defaults_table(reader, value->plugin); param && param->name; param++) {
		void *at = (char *)value->settings + param->offset;
		const struct key_path below = {path, param->name, 0};
		const struct tree *inner = tree_get(tree, param->name);
		own.baseline |= is_swept(reader, inner);
		if (param->registry == &aggregator_registry) {
			continue; /* the outer aggregator completes it, since only this one knows how many rows it gets */
		}
		if (param->kind == PARAM_PLUGIN) {
			good &= finish_plugin(reader, at, inner, place, shape, &below);
		} else if (param->kind == PARAM_PLUGINS) {
			const struct plugin_list *list = at;
			for (size_t i = 0; i < list->n; i++) {
				const struct key_path entry = {&below, NULL, i};
				good &= finish_plugin(reader, &list->values[i], inner ? inner->values[i] : NULL, place, shape, &entry);
			}
		} else {
			resolve_auto(param, value->settings, shape);
		}
	}
	const char *name = NULL;
	char error[256] = "";
	if (!good || !value->plugin->finish || value->plugin->finish(value->settings, &own, &name, error)) {
		return good;
	}
	const struct tree *at = name ? tree_get(tree, name) : NULL;
	const struct key_path below = {path, name, 0};
	const struct note_phrase rule = note_phrase("%s %s", path_text(name ? &below : path).text, value->plugin->name);
	diagnostics_wrong_value(
		reader->diagnostics, at ? at->place : place, rule.text, "%s: %s", path_text(name ? &below : path).text, error);
	return false;
}

/* Applies the settings to an empty map, as --set does for a scenario. */
static const struct tree *tree_of_sets(const struct plugin *plugin, const char *const *sets, size_t n_sets,
	struct arena *arena, struct diagnostics *diagnostics)
{
	struct source *source = arena_new(arena, struct source);
	source->name = plugin->name;
	struct tree *map = arena_new(arena, struct tree);
	map->kind = TREE_MAP;
	map->place = (struct place){source, PLACE_WHOLE, 0};
	const struct tree *root = map;
	struct speller speller = {.table = plugin->params, .arena = arena, .diagnostics = diagnostics};
	for (size_t i = 0; i < n_sets; i++) {
		root = scenario_override(&speller, root, sets[i], (unsigned)i + 1);
	}
	return root;
}

bool settings_fill(const struct plugin *plugin, const char *const *sets, size_t n_sets, struct plugin_value *out,
	struct arena *arena, struct diagnostics *diagnostics)
{
	size_t n_errors = diagnostics_count(diagnostics);
	const struct tree *root = tree_of_sets(plugin, sets, n_sets, arena, diagnostics);
	struct reader reader = {
		.diagnostics = diagnostics, .arena = arena, .scratch = arena, .interned = {.arena = arena}, .is_alone = true};
	const struct key_path path = {NULL, plugin->name, 0};
	*out = (struct plugin_value){plugin, arena_alloc(arena, plugin->settings_size + 1)};
	if (read_params(&reader, root, plugin->params, NULL, out->settings, &path)) {
		(void)read_columns(&reader, root, out, &path); /* the diagnostics have its errors */
	}
	know_plugin(out);
	reader_finish(&reader);
	return diagnostics_count(diagnostics) == n_errors;
}

bool settings_finish(const struct plugin_value *value, const struct shape *shape, struct diagnostics *diagnostics)
{
	struct reader reader = {.diagnostics = diagnostics};
	const struct source source = {.name = value->plugin->name};
	const struct key_path path = {NULL, value->plugin->name, 0};
	return finish_plugin(&reader, value, NULL, (struct place){&source, PLACE_WHOLE, 0}, shape, &path);
}
