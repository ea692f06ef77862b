#include "list_schema.h"

#include "base/json.h"
#include "base/notice.h"
#include "base/param_kind.h"
#include "results/output.h"
#include "scenarios/scenario.h"

#include <assert.h>
#include <limits.h>
#include <string.h>

#define NAME_MAX_BYTES 200
#define TITLE "a scenario of synod"

/* The registries that the schema has referred to so far. Each becomes a definition, and so does each of its plugins. */
struct schema {
	struct json json;
	const struct registry *registries[REGISTRIES_MAX];
	size_t n_registries;
};

struct name {
	char text[NAME_MAX_BYTES];
};

/* The name of a definition: "3" for a registry, and "3-median" for one of its plugins. */
static struct name name_of(struct schema *schema, const struct registry *registry, const struct plugin *plugin)
{
	struct name name;
	size_t i = 0;
	while (i < schema->n_registries && schema->registries[i] != registry) {
		i++;
	}
	assert(i < REGISTRIES_MAX);
	schema->registries[i] = registry;
	schema->n_registries += i == schema->n_registries;
	snprintf(name.text, sizeof(name.text), plugin == NULL ? "%zu" : "%zu-%s", i, plugin == NULL ? "" : plugin->name);
	return name;
}

static void add_reference(
	struct schema *schema, const char *member, const struct registry *registry, const struct plugin *plugin)
{
	json_begin(&schema->json, member, '{');
	json_formatted(&schema->json, "$ref", "\"#/definitions/%s\"", name_of(schema, registry, plugin).text);
	json_end(&schema->json, '}');
}

/* The plugin that a map without `kind` stands for; NULL: there is none. */
static const struct plugin *plugin_without_kind(const struct param *param)
{
	const struct plugin *const *plugins = param->registry->plugins;
	const char *fallback = param->fallback != NULL ? param->fallback : "";
	fallback += strncmp(fallback, "{kind: ", 7) == 0 ? 7 : 0;
	const size_t n = strcspn(fallback, ",}");
	for (size_t i = 0; plugins[i] != NULL; i++) {
		if (plugins[1] == NULL || (strlen(plugins[i]->name) == n && strncmp(plugins[i]->name, fallback, n) == 0)) {
			return plugins[i];
		}
	}
	return NULL;
}

static void add_plugin_value(struct schema *schema, const struct param *param)
{
	const struct plugin *plain = plugin_without_kind(param);
	json_begin(&schema->json, "allOf", '[');
	add_reference(schema, NULL, param->registry, NULL);
	json_end(&schema->json, ']');
	if (plain != NULL) {
		json_formatted(&schema->json, "if", "{\"required\": [\"kind\"]}");
		add_reference(schema, "else", param->registry, plain);
	}
}

/* Some readers of YAML turn `on` and `off` into booleans. */
static void add_choices(struct json *json, const char *choices)
{
	json_begin(json, "enum", '[');
	for (const char *at = choices; *at != '\0'; at += *at == '|') {
		struct name word;
		snprintf(word.text, sizeof(word.text), "%.*s", (int)strcspn(at, "|"), at);
		json_text(json, NULL, word.text);
		if (strcmp(word.text, "on") == 0 || strcmp(word.text, "off") == 0) {
			json_formatted(json, NULL, strcmp(word.text, "on") == 0 ? "true" : "false");
		} else if (strspn(word.text, "0123456789") == strlen(word.text)) {
			json_formatted(json, NULL, "%s", word.text);
		}
		at += strlen(word.text);
	}
	json_end(json, ']');
}

static void add_value(struct schema *schema, const char *name, const struct param *param)
{
	struct json *json = &schema->json;
	char help[2000];
	const bool has_default = param->fallback != NULL && param->fallback[0] != '\0';
	snprintf(help, sizeof(help), has_default ? "%s (default: %s)" : "%s", param->help != NULL ? param->help : "",
		param->fallback);
	json_begin(json, name, '{');
	json_text(json, "description", help);
	if (param->kind == PARAM_PLUGIN) {
		add_plugin_value(schema, param);
	} else if (param->kind == PARAM_PLUGINS) {
		json_begin(json, "items", '{');
		add_plugin_value(schema, param);
		json_end(json, '}');
		json_formatted(json, "if", "{\"type\": \"object\"}"); /* a single entry */
		json_begin(json, "then", '{');
		add_plugin_value(schema, param);
		json_end(json, '}');
	} else if (param->kind == PARAM_CHOICE && !(param->flags & PARAM_CHAIN) && param_word(param, 0).words == NULL) {
		add_choices(json, param->choices);
	} else if (param->kind == PARAM_BOOL && param_word(param, 0).words == NULL) {
		add_choices(json, "on|off|yes|no");
	}
	json_end(json, '}');
}

/* Adds the parameters whose names begin with `section`, which is "" or ends with a dot. Further dots make inner sections. */
static void add_properties(struct schema *schema, const struct param *table, const char *section)
{
	const size_t n_section = strlen(section);
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		if (strncmp(param->name, section, n_section) != 0) {
			continue;
		}
		const char *rest = param->name + n_section;
		const size_t n = strcspn(rest, "."), n_inner = n_section + n + 1;
		const struct param *first = table;
		while (rest[n] == '.' && strncmp(first->name, param->name, n_inner) != 0) {
			first++;
		}
		if (rest[n] == '\0') {
			add_value(schema, rest, param);
		} else if (first == param) {
			struct name name, inner;
			snprintf(name.text, sizeof(name.text), "%.*s", (int)n, rest);
			snprintf(inner.text, sizeof(inner.text), "%.*s", (int)n_inner, param->name);
			json_begin(&schema->json, name.text, '{');
			json_formatted(&schema->json, "additionalProperties", "false");
			json_begin(&schema->json, "properties", '{');
			add_properties(schema, table, inner.text);
			json_end(&schema->json, '}');
			json_end(&schema->json, '}');
		}
	}
}

static void define_plugin(struct schema *schema, const struct registry *registry, const struct plugin *plugin)
{
	struct json *json = &schema->json;
	json_begin(json, name_of(schema, registry, plugin).text, '{');
	json_text(json, "description", plugin->summary != NULL ? plugin->summary : "");
	json_formatted(json, "additionalProperties", plugin->from_file != NULL ? "true" : "false"); /* a script's own */
	json_begin(json, "properties", '{');
	json_formatted(json, "kind", "{}");
	add_properties(schema, plugin->params, "");
	json_end(json, '}');
	json_end(json, '}');
}

/* A plugin is named by its name, a file or a quantity. The only plugin of a registry may be named by its first value. */
static void add_names(struct json *json, const struct registry *registry, bool is_whole_value)
{
	json_begin(json, "anyOf", '[');
	for (const struct plugin *const *plugin = registry->plugins; *plugin != NULL; plugin++) {
		json_begin(json, NULL, '{');
		json_text(json, "const", (*plugin)->name);
		json_text(json, "description", (*plugin)->summary != NULL ? (*plugin)->summary : "");
		json_end(json, '}');
	}
	json_formatted(json, NULL, "{\"type\": \"string\", \"pattern\": \"%s\"}",
		registry->plugins[1] == NULL ? "" : "^none$|^[0-9]|[./]");
	if (is_whole_value) {
		json_formatted(json, NULL, "{\"type\": [\"object\", \"number\"]}");
	}
	json_end(json, ']');
}

static void define_registry(struct schema *schema, const struct registry *registry)
{
	struct json *json = &schema->json;
	json_begin(json, name_of(schema, registry, NULL).text, '{');
	add_names(json, registry, true);
	json_begin(json, "properties", '{');
	json_begin(json, "kind", '{');
	add_names(json, registry, false);
	json_end(json, '}');
	json_end(json, '}');
	json_begin(json, "allOf", '[');
	for (const struct plugin *const *plugin = registry->plugins; *plugin != NULL; plugin++) {
		json_begin(json, NULL, '{');
		json_formatted(
			json, "if", "{\"required\": [\"kind\"], \"properties\": {\"kind\": {\"const\": \"%s\"}}}", (*plugin)->name);
		add_reference(schema, "then", registry, *plugin);
		json_end(json, '}');
	}
	json_end(json, ']');
	json_end(json, '}');
	for (const struct plugin *const *plugin = registry->plugins; *plugin != NULL; plugin++) {
		json->gap = "\n";
		define_plugin(schema, registry, *plugin);
	}
}

void list_schema(FILE *out)
{
	struct schema schema = {.json = {.out = out}};
	struct json *json = &schema.json;
	json_begin(json, NULL, '{');
	json_text(json, "title", TITLE);
	json_text(json, "$schema", "http://json-schema.org/draft-07/schema#");
	json_text(json, "type", "object");
	json_formatted(json, "additionalProperties", "false");
	json_begin(json, "properties", '{');
	add_properties(&schema, scenario_params, "");
	json_end(json, '}');
	json_begin(json, "definitions", '{');
	for (size_t i = 0; i < schema.n_registries; i++) { /* a definition may refer to further registries */
		define_registry(&schema, schema.registries[i]);
	}
	json_end(json, '}');
	json_end(json, '}');
	fputc('\n', out);
}

void schema_write_beside(const char *scenario)
{
	const struct output_kind kind = {.endings = "json", .begins = "{\"title\": \"" TITLE, .beside = true};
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
