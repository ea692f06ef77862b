/* Each registry, plugin and value is one definition, and plugins share the definitions of equal values. Names stand in the
 * schema twice: in their usual spelling, which editors complete, and as a pattern of all spellings that the reader corrects. */
#include "list_schema.h"

#include "base/format_into.h"
#include "base/json.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/param_kind.h"
#include "base/sort_order.h"
#include "protocols/questions.h"
#include "results/output.h"
#include "scenarios/scenario.h"
#include "scenarios/study.h"

#include <assert.h>
#include <ctype.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#define NAME_MAX_BYTES 200
#define TITLE "a scenario of synod"
#define REFERENCE(name) "{\"$ref\":\"#/definitions/" name "\"}"
#define SWEPT_DEPTH 2 /* of plugins within plugins, as in `workload.arrivals.rate`; deeper keys are not checked */

/* The marks that are usual in keys and in values. The reader ignores the first one wherever it stands. */
#define IN_KEYS "_."
#define IN_VALUES "-"
#define TABLE_KEYS "columns|form" /* may stand beside the name of a table file */

/* The registries and values that the schema has referred to so far. */
struct schema {
	struct json json;
	const struct registry *registries[REGISTRIES_MAX];
	size_t n_registries;
	const struct param **values;
	size_t n_values, values_capacity;
};

struct name {
	char text[NAME_MAX_BYTES];
};

/* A dotted path, and one of the values that it may have. */
struct key {
	struct name path, definition;
	bool is_end;   /* nothing below it is checked */
	bool is_short; /* its value may replace its section */
};

struct keys {
	struct key *all;
	size_t n, capacity;
};

/* --- Names of definitions --- */

static __attribute__((format(printf, 1, 2))) struct name named(const char *format, ...)
{
	struct name name;
	FORMAT_INTO(name.text, sizeof(name.text), format);
	return name;
}

/* "3" for a registry. `part` may be ".kind" for its names, or ".0" for its first plugin. */
static struct name registry_name(struct schema *schema, const struct registry *registry, const char *part)
{
	size_t i = 0;
	while (i < schema->n_registries && schema->registries[i] != registry) {
		i++;
	}
	assert(i < REGISTRIES_MAX);
	schema->registries[i] = registry;
	schema->n_registries += i == schema->n_registries;
	return named("%zu%s", i, part);
}

static bool same_text(const char *a, const char *b)
{
	return a == b || (a != NULL && b != NULL && strcmp(a, b) == 0);
}

static bool same_value(const struct param *a, const struct param *b)
{
	return a->kind == b->kind && a->flags == b->flags && a->min == b->min && a->max == b->max &&
		a->registry == b->registry && a->words == b->words && (a->each == 0) == (b->each == 0) &&
		same_text(a->help, b->help) && same_text(a->fallback, b->fallback) && same_text(a->choices, b->choices) &&
		same_text(a->unit, b->unit) && same_text(a->no_limit.words, b->no_limit.words);
}

static struct name value_name(struct schema *schema, const struct param *param)
{
	size_t i = 0;
	while (i < schema->n_values && !same_value(schema->values[i], param)) {
		i++;
	}
	if (i == schema->n_values) {
		schema->values = memory_grow(schema->values, sizeof(const struct param *), i + 1, &schema->values_capacity);
		schema->values[schema->n_values++] = param;
	}
	return named("v%zu", i);
}

static void add_reference(struct json *json, const char *member, const char *definition)
{
	json_formatted(json, member, REFERENCE("%s"), definition);
}

/* --- Patterns --- */

/* A text with a capital or an unusual mark is left to `synod check`, since patterns cannot ignore the case of letters. */
static void begin_pattern(struct json *json, const char *marks)
{
	json_formatted(json, "pattern", "\"[^a-z0-9%s]|^%c*(", marks, marks[0]);
}

/* Prints the pattern of n bytes of names, "a|b.0.c", as same_word compares them. The number of a list's entry is optional. */
static void print_spellings(FILE *out, const char *names, size_t n, const char *marks)
{
	for (size_t i = 0, n_word = 0; i < n; i++) {
		n_word = names[i] == '.' || names[i] == '|' ? 0 : n_word + 1;
		const bool is_last = i + 1 == n || names[i + 1] == '.' || names[i + 1] == '|';
		const bool is_plural = is_last && n_word > 3 && names[i] == 's' && names[i - 1] != 's';
		if (names[i] == '|') {
			fputc('|', out);
		} else if (names[i] == '.' && names[i + 1] == '0') {
			i++;
		} else if (names[i] == '.') {
			fputs("\\\\b[._0-9]*", out);
		} else if (isalnum((unsigned char)names[i])) {
			fprintf(out, "%c%s%c*", tolower((unsigned char)names[i]), is_plural ? "?" : "", marks[0]);
		}
	}
}

static void print_alternative(FILE *out, const char *names, const char *marks)
{
	fputc('|', out);
	print_spellings(out, names, strlen(names), marks);
}

static void begin_key_pattern(struct json *json)
{
	json_begin(json, "propertyNames", '{');
	json_text(json, "errorMessage", "unknown key");
	begin_pattern(json, IN_KEYS);
}

/* --- Values --- */

#define NO_LIMIT "none|off|no|never|forever|inf|infinite|infinity|unlimited" /* each stands for the others */
#define SWITCH "on|off|yes|no|true|false|enabled|disabled|0|1"

static void print_words(FILE *out, const struct param *param)
{
	struct param_word word;
	for (size_t i = 0; (word = param_word(param, i)).words != NULL; i++) {
		print_alternative(out, word.words, IN_VALUES);
		if (word.value == INT64_MAX || param->kind == PARAM_BANDWIDTH) {
			print_alternative(out, NO_LIMIT, IN_VALUES);
		}
	}
}

/* Some readers of YAML turn `on`, `off`, `yes` and `no` into booleans, so the pattern is the only condition. */
static void add_choices(struct json *json, const struct param *param)
{
	char words[2000] = "on|off";
	for (size_t i = 0, n = 0; param->words != NULL && param->words(i) != NULL && n < sizeof(words); i++) {
		n += (size_t)snprintf(words + n, sizeof(words) - n, i == 0 ? "%s" : "|%s", param->words(i));
	}
	const char *choices = param->kind == PARAM_CHOICE ? param->choices : words;
	bool is_switch = false;
	json_begin(json, "anyOf", '[');
	json_begin(json, NULL, '{');
	json_begin(json, "enum", '[');
	for (const char *at = choices; *at != '\0'; at += *at == '|') {
		const struct name word = named("%.*s", (int)strcspn(at, "|"), at);
		json_text(json, NULL, word.text);
		is_switch |= strcmp(word.text, "on") == 0;
		at += strcspn(at, "|");
	}
	json_end(json, ']');
	json_end(json, '}');
	json_begin(json, NULL, '{');
	begin_pattern(json, IN_VALUES);
	print_spellings(json->out, choices, strlen(choices), IN_VALUES);
	print_words(json->out, param);
	fputs(is_switch ? "|" SWITCH ")$\"" : ")$\"", json->out);
	json_end(json, '}');
	json_end(json, ']');
}

/* A text with a digit may be a number with a unit. A validator may be given by its name, and a value for each validator as a
 * list, a distribution or a file. */
static void add_number(struct json *json, const struct param *param)
{
	const bool is_plain = param_kinds[param->kind].units == NULL, has_words = param_word(param, 0).words != NULL;
	if (is_plain) {
		json_number(json, (param->flags & PARAM_EXCLUDE_MIN) ? "exclusiveMinimum" : "minimum", param->min);
	} else if (param->min >= 0) {
		json_whole(json, "minimum", 0);
	}
	if (is_plain && param->max > param->min) {
		json_number(json, "maximum", param->max);
	}
	if (param->each != 0 || same_text(param->unit, "validator")) {
		return;
	}
	json_formatted(json, "type", "[\"%s\",\"string\"%s]", param->kind == PARAM_INT ? "integer" : "number",
		has_words ? ",\"boolean\"" : "");
	if (has_words) {
		const char *expected = param_kinds[param->kind].expected;
		json_text(json, "patternErrorMessage", named("must be %s, or %s", expected, param_word(param, 0).words).text);
		begin_pattern(json, IN_VALUES);
		fputs(".*[0-9].*", json->out);
		print_words(json->out, param);
		fputs(")$\"", json->out);
	} else {
		json_text(json, "pattern", "[0-9]");
	}
}

static bool is_plugin(const struct param *param)
{
	return param->kind == PARAM_PLUGIN || param->kind == PARAM_PLUGINS;
}

static void define_value(struct schema *schema, const struct param *param)
{
	struct json *json = &schema->json;
	char help[2000];
	const bool has_default = param->fallback != NULL && param->fallback[0] != '\0';
	snprintf(help, sizeof(help), has_default ? "%s (default: %s)" : "%s", param->help != NULL ? param->help : "",
		param->fallback);
	json->gap = "\n";
	json_begin(json, value_name(schema, param).text, '{');
	json_text(json, "description", help);
	if (is_plugin(param)) {
		json_begin(json, "allOf", '[');
		add_reference(json, NULL, registry_name(schema, param->registry, "").text);
		json_end(json, ']');
		add_reference(json, "items", registry_name(schema, param->registry, "").text);
	} else if (param->kind == PARAM_CHOICE || param->kind == PARAM_BOOL || param->words != NULL) {
		add_choices(json, param);
	} else if (param_kinds[param->kind].read != NULL) {
		add_number(json, param);
	}
	if (param->kind == PARAM_PLUGIN && strcmp(param->name, "node.like") != 0) {
		json_whole(json, "maxItems", 1);
	} else if ((param->flags & PARAM_CHAIN) || param->words != NULL) {
		json_begin(json, "items", '{'); /* a reference to itself overflows the stack of the YAML language server */
		add_choices(json, param);
		json_end(json, '}');
	}
	json_end(json, '}');
}

/* --- Keys --- */

static void keep_key(struct keys *keys, const struct key *key)
{
	keys->all = memory_grow(keys->all, sizeof(*keys->all), keys->n + 1, &keys->capacity);
	keys->all[keys->n++] = *key;
}

static void collect_plugin(struct schema *schema, struct keys *keys, const struct registry *registry,
	const struct plugin *plugin, const char *above, int depth);

/* Adds a parameter's key, and those of `depth` levels of plugins below it. `above` is "" or ends with a dot. */
static void collect(struct schema *schema, struct keys *keys, const struct param *param, const char *above, int depth)
{
	const struct key key = {named("%s%s", above, param->name), value_name(schema, param),
		depth == 0 || !is_plugin(param), (param->flags & PARAM_SHORT) != 0};
	keep_key(keys, &key);
	if (key.is_end) {
		return;
	}
	const struct name below = named(param->kind == PARAM_PLUGINS ? "%s.0." : "%s.", key.path.text);
	keep_key(
		keys, &(struct key){named("%skind", below.text), registry_name(schema, param->registry, ".kind"), true, false});
	for (const struct plugin *const *plugin = param->registry->plugins; *plugin != NULL; plugin++) {
		collect_plugin(schema, keys, param->registry, *plugin, below.text, depth - 1);
	}
}

static void collect_plugin(struct schema *schema, struct keys *keys, const struct registry *registry,
	const struct plugin *plugin, const char *above, int depth)
{
	for (const struct param *param = plugin->params; param != NULL && param->name != NULL; param++) {
		collect(schema, keys, param, above, depth);
	}
	if (registry == &protocol_registry && param_find(plugin->params, PROTOCOL_REPLIES) == NULL) {
		collect(schema, keys, param_find(scenario_params, PROTOCOL_REPLIES), above, depth);
	}
}

static int by_path(const void *left, const void *right)
{
	const struct key *a = left, *b = right;
	const int order = strcmp(a->path.text, b->path.text);
	return order != 0 ? order : strcmp(a->definition.text, b->definition.text);
}

/* The number of sorted keys whose paths have the same first n bytes as the first key's. */
static size_t n_alike(const struct key *key, const struct key *end, size_t n)
{
	const struct key *other = key;
	while (other < end && strncmp(other->path.text, key->path.text, n) == 0) {
		other++;
	}
	return (size_t)(other - key);
}

/* Refers to the values of n sorted keys with the same path. */
static void add_values(struct json *json, const char *member, const struct key *keys, size_t n)
{
	if (by_path(&keys[0], &keys[n - 1]) == 0) {
		add_reference(json, member, keys->definition.text);
		return;
	}
	json_begin(json, member, '{');
	json_begin(json, "anyOf", '[');
	for (size_t i = 0; i < n; i++) {
		if (i == 0 || by_path(&keys[i - 1], &keys[i]) != 0) {
			add_reference(json, NULL, keys[i].definition.text);
		}
	}
	json_end(json, ']');
	json_end(json, '}');
}

/* Describes a map with these sorted keys, whose first `n_above` bytes name its section. `others`, "a|b", are further keys that
 * it may have; NULL: it may have any. */
static void add_map(struct json *json, const struct key *keys, size_t n_keys, size_t n_above, const char *others)
{
	const struct key *end = keys + n_keys;
	json_begin(json, "properties", '{');
	for (const struct key *key = keys; key < end;) {
		const size_t n = n_above + strcspn(key->path.text + n_above, "."), n_same = n_alike(key, end, n + 1);
		const struct name name = named("%.*s", (int)(n - n_above), key->path.text + n_above);
		if (key->path.text[n] == '\0') {
			add_values(json, name.text, key, n_same);
		} else {
			json_begin(json, name.text, '{');
			add_map(json, key, n_same, n + 1, "");
			json_end(json, '}');
		}
		key += n_same;
	}
	json_end(json, '}');
	for (const struct key *key = keys; key < end; key++) {
		if (key->is_short && n_above > 0) {
			json_formatted(json, "if", "{\"type\":[\"number\",\"string\"]}");
			add_reference(json, "then", key->definition.text);
		}
	}
	if (others == NULL) {
		return;
	}
	begin_key_pattern(json);
	fputs(n_above == 0 && *others == '\0' ? "x-.*" : "", json->out);
	print_spellings(json->out, others, strlen(others), IN_KEYS);
	for (const struct key *key = keys; key < end;) {
		const size_t n = strcspn(key->path.text + n_above, ".");
		print_alternative(json->out, named("%.*s", (int)n, key->path.text + n_above).text, IN_KEYS);
		key += n_alike(key, end, n_above + n + 1);
	}
	fputs(")$\"", json->out);
	json_end(json, '}');
}

/* Sorts, describes and frees the keys. */
static void add_keys(struct json *json, struct keys *keys, const char *others)
{
	keys->all = memory_grow(keys->all, sizeof(*keys->all), 1, &keys->capacity);
	sort_stable(keys->all, keys->n, sizeof(*keys->all), by_path);
	add_map(json, keys->all, keys->n, 0, others);
	free(keys->all);
}

/* --- Registries --- */

/* A plugin is named by its name, a file or a quantity. The only plugin of a registry may be named by its first value. */
static void define_kinds(struct schema *schema, const struct registry *registry)
{
	struct json *json = &schema->json;
	json_begin(json, registry_name(schema, registry, ".kind").text, '{');
	json_begin(json, "anyOf", '[');
	for (const struct plugin *const *plugin = registry->plugins; *plugin != NULL; plugin++) {
		json_begin(json, NULL, '{');
		json_text(json, "const", (*plugin)->name);
		json_text(json, "description", (*plugin)->summary != NULL ? (*plugin)->summary : "");
		json_end(json, '}');
	}
	json_begin(json, NULL, '{');
	begin_pattern(json, IN_VALUES);
	fputs(registry->plugins[1] == NULL ? ".*" : "[0-9].*", json->out);
	print_alternative(json->out, NO_LIMIT, IN_VALUES);
	for (const struct plugin *const *plugin = registry->plugins; *plugin != NULL; plugin++) {
		print_alternative(json->out, (*plugin)->name, IN_VALUES);
	}
	fputs(")$\"", json->out);
	json_end(json, '}');
	json_end(json, ']');
	json_end(json, '}');
}

/* Plugins with one table of parameters share the definition of the first. */
static size_t first_alike(const struct plugin *const *plugins, size_t i)
{
	size_t first = 0;
	while (plugins[first]->params != plugins[i]->params || plugins[first]->from_file != plugins[i]->from_file) {
		first++;
	}
	return first;
}

/* A map may name its kind in other ways, as in {type: pbft} and {pbft: {batch: 8}}. Otherwise it must fit some plugin, since a
 * sweep may choose the kind. */
static void add_without_kind(struct schema *schema, const struct registry *registry)
{
	struct json *json = &schema->json;
	json_formatted(
		json, "if", "{\"type\":\"object\",\"allOf\":[" REFERENCE("no-script") "],\"propertyNames\":{\"not\":{");
	json->begun = false;
	begin_pattern(json, IN_KEYS);
	fputs("kind|type|name", json->out);
	for (size_t i = 0; registry->plugins[i] != NULL; i++) {
		print_alternative(json->out, registry->plugins[i]->name, IN_KEYS);
	}
	fputs(")$\"}}}", json->out);
	json_begin(json, "then", '{');
	json_begin(json, "anyOf", '[');
	for (size_t i = 0; registry->plugins[i] != NULL; i++) {
		if (first_alike(registry->plugins, i) == i && (registry->plugins[i]->from_file == NULL || i == 0)) {
			add_reference(json, NULL, registry_name(schema, registry, named(".%zu", i).text).text);
		}
	}
	json_end(json, ']');
	json_end(json, '}');
}

static void define_registry(struct schema *schema, const struct registry *registry)
{
	struct json *json = &schema->json;
	const struct plugin *const *plugins = registry->plugins;
	const struct name self = registry_name(schema, registry, ""), kinds = registry_name(schema, registry, ".kind");
	json->gap = "\n";
	json_begin(json, self.text, '{');
	json_formatted(json, "properties", "{\"kind\":" REFERENCE("%s") "}", kinds.text);
	add_without_kind(schema, registry);
	json_begin(json, "allOf", '[');
	add_reference(json, NULL, kinds.text);
	for (size_t i = 0; plugins[i] != NULL; i++) {
		json_formatted(json, NULL,
			"{\"if\":{\"required\":[\"kind\"],\"properties\":{\"kind\":{\"const\":\"%s\"}}},\"then\":" REFERENCE(
				"%s.%zu") "}",
			plugins[i]->name, self.text, first_alike(plugins, i));
	}
	json_end(json, ']');
	json_end(json, '}');
	define_kinds(schema, registry);
	for (size_t i = 0; plugins[i] != NULL; i++) {
		if (first_alike(plugins, i) == i) {
			struct keys keys = {0};
			collect_plugin(schema, &keys, registry, plugins[i], "", 0);
			json->gap = "\n";
			json_begin(json, named("%s.%zu", self.text, i).text, '{');
			add_keys(json, &keys, plugins[i]->from_file != NULL ? NULL : "kind|" TABLE_KEYS);
			json_end(json, '}');
		}
	}
}

/* Holds for a value in which no word, such as the ending `lua`, names a plugin that takes parameters from a file. */
static void define_no_script(struct schema *schema)
{
	struct json *json = &schema->json;
	json_begin(json, "no-script", '{');
	add_reference(json, "items", "no-script");
	add_reference(json, "additionalProperties", "no-script");
	json_formatted(json, "not", "{\"type\":\"string\",\"pattern\":\"\\\\b([lL][uU][aA]");
	for (size_t i = 0; i < schema->n_registries; i++) {
		for (const struct plugin *const *plugin = schema->registries[i]->plugins; *plugin != NULL; plugin++) {
			const bool is_other = (*plugin)->from_file != NULL && strcmp((*plugin)->name, "lua") != 0;
			for (const char *c = (*plugin)->name; is_other && *c != '\0'; c++) {
				fputs(c == (*plugin)->name ? "|" : "", json->out);
				fprintf(json->out, isalpha((unsigned char)*c) ? "[%c%c]" : ".?", tolower(*c), toupper(*c));
			}
		}
	}
	fputs(")\\\\b\"}", json->out);
	json_end(json, '}');
}

/* --- Sweeps --- */

/* The length of a path without its last key, but with the dot. */
static size_t n_above_last(const struct key *key)
{
	const char *dot = strrchr(key->path.text, '.');
	return dot == NULL ? 0 : (size_t)(dot + 1 - key->path.text);
}

/* Allows the sorted paths, and whatever lies above them. Neighbours with the same beginning share it. */
static void add_path_pattern(struct json *json, const struct key *keys, const struct key *end)
{
	begin_key_pattern(json);
	fputs("(zip$", json->out);
	size_t n_before = 0;
	for (const struct key *key = keys; key < end; key++) {
		const char *path = key->path.text;
		const size_t n = n_above_last(key);
		if (key > keys && strcmp(key[-1].path.text, path) == 0 && key[-1].is_end == key->is_end) {
			continue;
		}
		if (n != n_before || (key > keys && strncmp(key[-1].path.text, path, n) != 0)) {
			fputs(")|", json->out);
			print_spellings(json->out, path, n, IN_KEYS);
			fputs("($|(" TABLE_KEYS ")\\\\b", json->out);
		}
		print_alternative(json->out, path + n, IN_KEYS);
		fputs(key->is_end ? "\\\\b" : "$", json->out);
		n_before = n;
	}
	fputs("))\"", json->out);
	json_end(json, '}');
}

/* The keys of `sweep` and `zip`, with `depth` levels of plugins. */
static void define_sweep(struct schema *schema, const char *name, int depth)
{
	struct json *json = &schema->json;
	struct keys keys = {0};
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		if (sweep_allows(param->name)) {
			collect(schema, &keys, param, "", depth);
		}
	}
	assert(keys.n > 0);
	sort_stable(keys.all, keys.n, sizeof(*keys.all), by_path);
	const struct key *end = keys.all + keys.n;
	json->gap = "\n";
	json_begin(json, name, '{');
	json_begin(json, "properties", '{');
	add_reference(json, "zip", name);
	for (const struct key *key = keys.all; key < end;) {
		const size_t n_same = n_alike(key, end, NAME_MAX_BYTES);
		json_begin(json, key->path.text, '{');
		add_values(json, "items", key, n_same);
		json_end(json, '}');
		key += n_same;
	}
	json_end(json, '}');
	add_path_pattern(json, keys.all, end);
	json_end(json, '}');
	free(keys.all);
}

/* The parameters of a script are unknown, and a table of points may name one. The keys of plugins are then offered, but not
 * checked. */
static void add_sweeps(struct json *json)
{
	const char *both = "{\"properties\":{\"sweep\":%s,\"zip\":%s}}", *checked = REFERENCE("sweep");
	const char *offered = "{\"allOf\":[" REFERENCE("top-sweep") "],\"anyOf\":[" REFERENCE("sweep") ",{}]}";
	json_formatted(json, "if",
		"{\"allOf\":[" REFERENCE("no-script") "],\"properties\":{\"zip\":{\"not\":{\"type\":\"string\"}}}}");
	json_formatted(json, "then", both, checked, checked);
	json_formatted(json, "else", both, offered, offered);
}

void list_schema(FILE *out)
{
	struct schema schema = {.json = {.out = out}};
	struct json *json = &schema.json;
	struct keys keys = {0};
	json_begin(json, NULL, '{');
	json_text(json, "title", TITLE);
	json->compact = true;
	json_text(json, "$schema", "http://json-schema.org/draft-07/schema#");
	json_formatted(json, "type", "[\"object\",\"array\"]");
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		collect(&schema, &keys, param, "", 0);
	}
	add_keys(json, &keys, "");
	add_sweeps(json);
	json_begin(json, "definitions", '{');
	define_sweep(&schema, "sweep", SWEPT_DEPTH);
	define_sweep(&schema, "top-sweep", 0);
	for (size_t v = 0, r = 0; v < schema.n_values; v++) { /* each definition may refer to further ones */
		define_value(&schema, schema.values[v]);
		for (; r < schema.n_registries; r++) {
			define_registry(&schema, schema.registries[r]);
		}
	}
	define_no_script(&schema);
	json_end(json, '}');
	json_end(json, '}');
	fputc('\n', out);
	free(schema.values);
}

void schema_write_beside(const char *scenario)
{
	const struct output_kind kind = {.endings = "json", .begins = "{\"title\": \"" TITLE};
	const char *slash = strrchr(scenario, '/');
	char path[PATH_MAX];
	struct output output;
	struct results_error error = {0};
	snprintf(path, sizeof(path), "%.*s" SCHEMA_FILE, slash == NULL ? 0 : (int)(slash + 1 - scenario), scenario);
	if (output_open(&output, path, &kind, &error)) {
		list_schema(output.file);
		output_close(&output, true, &error);
	}
	if (error.text[0] != '\0') {
		notice_note("editors may not complete the scenario's keys: %s", error.text);
	}
}
