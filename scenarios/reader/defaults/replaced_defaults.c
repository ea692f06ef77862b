#include "replaced_defaults.h"

#include "base/facts.h"
#include "workloads/rule_program.h"

#include <float.h>
#include <string.h>

#define TOP "scenario" /* the line with the scenario's own keys */

#define PLUGINS_USED_MAX 256
#define LINE_FULL 90 /* length after which a line ends */

/* The table of a plugin with other defaults. */
struct other_defaults {
	const struct plugin *plugin; /* NULL: the scenario's own keys */
	const struct param *params;
	struct other_defaults *next;
};

/* The value of the key that consists of `first`, a separator and `second`; NULL: none. Hundreds of names are looked up,
 * and few are found, so no key is assembled. */
static const struct tree *get_joined(const struct tree *map, const char *first, char separator, const char *second)
{
	size_t n = strlen(first);
	for (size_t i = 0; map->kind == TREE_MAP && i < map->n; i++) {
		const char *key = map->keys[i]->text;
		if (key[0] == first[0] && !strncmp(key, first, n) && key[n] == separator && !strcmp(key + n + 1, second)) {
			return map->values[i];
		}
	}
	return NULL;
}

/* Reads the pairs of a rule for `auto`. A rule of zeros would leave the time unresolved. */
static bool read_rule(const struct tree *rule, struct param *param)
{
	for (size_t i = 0; i < rule->n && i < 4; i++) {
		const char *text = rule->values[i]->kind == TREE_SCALAR ? rule->values[i]->text : "";
		double n_delays;
		sim_time least_ns;
		if (i % 2 == 0 && quantity_real(text, &n_delays) == QUANTITY_FINE && n_delays >= 0 && n_delays <= DBL_MAX) {
			param->auto_delays[i / 2] = n_delays;
		} else if (i % 2 == 1 && quantity_duration(text, &least_ns) == QUANTITY_FINE && least_ns >= 0) {
			param->auto_min_ns[i / 2] = least_ns;
		} else {
			return false;
		}
	}
	return rule->n == 0 || param->auto_delays[0] > 0 || param->auto_min_ns[0] > 0;
}

/* A key without a default is 0 or NULL, which its plugin may not expect. Attacks and faults are checked by their entries in
 * the scenario. */
static bool may_be_default(const struct param *param, const struct tree *value)
{
	if (!tree_is_null(value)) {
		return value->n == 0 || param->kind != PARAM_PLUGINS || !is_one_of(param->name, "attacks|faults");
	}
	const bool is_pointer = param->kind == PARAM_STRING || param->kind == PARAM_PATH || param->kind == PARAM_TABLE ||
		param->kind == PARAM_MATRIX || param->kind == PARAM_PLUGIN;
	return !param->fallback || !(is_pointer || param->min > 0 || (param->flags & PARAM_EXCLUDE_MIN));
}

/* Copies a table and replaces the defaults that the map names. */
static const struct param *with_defaults(struct reader *reader, const struct param *table, const struct tree *map)
{
	struct arena *arena = reader->arena;
	size_t n = 0;
	while (table[n].name) {
		n++;
	}
	struct param *copy = arena_array(arena, struct param, n + 1);
	memcpy(copy, table, (n + 1) * sizeof(*copy));
	for (struct param *param = copy; param->name; param++) {
		const struct tree *value = tree_get(map, param->name);
		if (value && !may_be_default(param, value)) {
			diagnostics_error(reader->diagnostics, value->place,
				"defaults: `%s` cannot have this default: remove it, and set the key itself", param->name);
		} else if (value) {
			const char *fallback = value->kind == TREE_SCALAR ? value->text : tree_flow_text(arena, value);
			param->fallback = tree_is_null(value) ? NULL : fallback;
		}
		const struct tree *rule = get_joined(map, param->name, '.', "auto");
		struct param ruled = *param;
		if (rule && read_rule(rule, &ruled)) {
			*param = ruled;
		} else if (rule) {
			diagnostics_error(reader->diagnostics, rule->place,
				"defaults: %s.auto must be a positive number of delays and a shortest time, such as [20, 1 s]",
				param->name);
		}
	}
	return copy;
}

/* `all`: the line for every plugin of the registry. */
static void add_table(struct reader *reader, const struct plugin *plugin, const struct param *table,
	const struct tree *all, const struct tree *own)
{
	if (table && (all || own)) {
		struct other_defaults *other = arena_new(reader->arena, struct other_defaults);
		table = all ? with_defaults(reader, table, all) : table;
		table = own ? with_defaults(reader, table, own) : table;
		*other = (struct other_defaults){plugin, table, reader->other_defaults};
		reader->other_defaults = other;
	}
}

/* The name of a plugin's line: `protocol pbft`. */
static void name_line(char name[200], const struct registry *registry, const struct plugin *plugin)
{
	snprintf(name, 200, "%s %s", registry->sort, plugin->name);
}

void defaults_use(struct reader *reader, const struct tree *map)
{
	if (!map || map->kind == TREE_BAD) {
		return;
	}
	if (map->kind != TREE_MAP) {
		diagnostics_error(reader->diagnostics, map->place,
			"defaults must be a map, got %s: remove the key, or write `{}` for the current defaults. To get the numbers of "
			"another release, run that release (see docs/upgrading.md)",
			map->kind == TREE_SCALAR ? excerpt(map->text).text : "a list");
		return;
	}
	const struct registry *registries[REGISTRIES_MAX];
	size_t n = scenario_registries(registries, REGISTRIES_MAX);
	add_table(reader, NULL, scenario_params, NULL, tree_get(map, TOP));
	for (size_t r = 0; r < n; r++) {
		const char *sort = registries[r]->sort;
		const struct tree *all = tree_get(map, sort);
		for (const struct plugin *const *plugin = registries[r]->plugins; *plugin; plugin++) {
			add_table(reader, *plugin, (*plugin)->params, all, get_joined(map, sort, ' ', (*plugin)->name));
		}
	}
}

const struct param *defaults_table(const struct reader *reader, const struct plugin *plugin)
{
	for (const struct other_defaults *other = reader->other_defaults; other; other = other->next) {
		if (other->plugin == plugin) {
			return other->params;
		}
	}
	return plugin ? plugin->params : scenario_params;
}

const char *defaults_own_aggregator(const struct reader *reader, const struct plugin *workload)
{
	const char *in_use = param_find(defaults_table(reader, NULL), "aggregator")->fallback;
	const bool is_replaced = in_use != param_find(scenario_params, "aggregator")->fallback;
	return !is_replaced && plugin_declares(&(struct plugin_value){workload, NULL}, "averages by default") ? "mean"
																										  : NULL;
}

/* --- Writing --- */

struct emitter {
	const struct reader *reader;
	struct text *out;
	const struct plugin *written[PLUGINS_USED_MAX];
	size_t n;
};

/* Appends `NAME: DEFAULT`, and `NAME.auto: [20, 1 s]` if there is a rule for `auto`. */
static void add_default(struct text *out, const struct param *param)
{
	text_add(out, param->name);
	text_add(out, ": ");
	if (!param->fallback) {
		text_add(out, "~");
	} else if (strpbrk(param->fallback, "[{\"'")) {
		text_add(out, param->fallback);
	} else {
		tree_emit_scalar(param->fallback, out);
	}
	bool rule = param->auto_delays[0] > 0 || param->auto_min_ns[0] > 0;
	for (size_t i = 0; rule && i < (param->kind == PARAM_DURATION_RANGE ? 2 : 1); i++) {
		char least[40], text[80];
		duration_print(param->auto_min_ns[i], least, sizeof(least));
		snprintf(text, sizeof(text), "%.15g, %s", param->auto_delays[i], least);
		text_add(out, ", ");
		text_add(out, i ? "" : param->name);
		text_add(out, i ? "" : ".auto: [");
		text_add(out, text);
	}
	text_add(out, rule ? "]" : "");
}

static void emit_table(struct text *out, const char *name, const struct param *table, const struct param *left_out)
{
	size_t line = out->n, n = 0;
	for (const struct param *param = table; param && param->name; param++) {
		/* Without a default, lists are empty. */
		if (param == left_out || param->flags & PARAM_REQUIRED || (param->kind == PARAM_NAMES && !param->fallback)) {
			continue;
		}
		if (n++ == 0) {
			text_add(out, "  ");
			text_add(out, name);
			text_add(out, ": {");
		} else if (out->n - line > LINE_FULL) {
			text_add(out, ",\n    ");
			line = out->n;
		} else {
			text_add(out, ", ");
		}
		add_default(out, param);
	}
	text_add(out, n > 0 ? "}\n" : "");
}

static void emit_plugins_in(struct emitter *emitter, const struct param *table, const void *settings);

static void emit_plugin(struct emitter *emitter, const struct registry *registry, const struct plugin_value *value)
{
	const struct plugin *plugin = value->plugin;
	const bool is_made = plugin && (plugin->from_file || plugin->self > 0 || rule_program_is_plugin(plugin));
	for (size_t i = 0; is_made && registry->plugins[i]; i++) {
		if (!strcmp(registry->plugins[i]->name, plugin->name)) {
			plugin = registry->plugins[i]; /* a file has its own defaults */
		}
	}
	bool written = !plugin || !plugin->params || emitter->n == PLUGINS_USED_MAX;
	for (size_t i = 0; i < emitter->n && !written; i++) {
		written = emitter->written[i] == plugin;
	}
	if (!written) {
		char name[200];
		name_line(name, registry, plugin);
		emitter->written[emitter->n++] = plugin;
		emit_table(emitter->out, name, defaults_table(emitter->reader, plugin), NULL);
		if (plugin->from_file && plugin->params[0].name == NULL) { /* `synod cite` finds a shipped script by its line */
			text_add(emitter->out, "  ");
			text_add(emitter->out, name);
			text_add(emitter->out, ": {}\n");
		}
	}
	if (plugin) {
		emit_plugins_in(emitter, value->plugin->params, value->settings);
	}
}

static void emit_plugins_in(struct emitter *emitter, const struct param *table, const void *settings)
{
	for (const struct param *param = table; param && param->name; param++) {
		const void *at = (const char *)settings + param->offset;
		if (param->kind == PARAM_PLUGIN) {
			emit_plugin(emitter, param->registry, at);
		}
		const struct plugin_list *list = at;
		for (size_t i = 0; param->kind == PARAM_PLUGINS && i < list->n; i++) {
			emit_plugin(emitter, param->registry, &list->values[i]);
		}
	}
}

void defaults_emit(const struct reader *reader, const struct scenario *points, size_t n, struct text *out)
{
	struct emitter emitter = {.reader = reader, .out = out};
	text_add(out, "defaults:\n");
	const struct param *keys = defaults_table(reader, NULL), *left_out = NULL;
	for (size_t i = 0; i < n; i++) {
		if (defaults_own_aggregator(reader, points[i].workload.plugin) != NULL) {
			left_out = param_find(keys, "aggregator"); /* in the map, it would replace the workload's default */
		}
	}
	emit_table(out, TOP, keys, left_out);
	for (size_t i = 0; i < n; i++) {
		emit_plugins_in(&emitter, scenario_params, &points[i]);
	}
}
