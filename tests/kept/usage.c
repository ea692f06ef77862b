#include "usage.h"

#include "scenario_file.h"

#include "base/sort_order.h"
#include "scenarios/as_data.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* The plugin that has a table of keys. Both members are NULL for the scenario's own table. */
struct owner {
	const struct registry *registry;
	const struct plugin *plugin;
};

/* --- Names --- */

struct name {
	char text[FEATURE_BYTES];
};

static struct name joined(const char *first, const char *separator, const char *second, size_t n_second)
{
	struct name name;
	const int n = snprintf(name.text, sizeof(name.text), "%s%s%.*s", first, separator, (int)n_second, second);
	assert(n < FEATURE_BYTES);
	return name;
}

static struct name plugin_name(struct owner owner)
{
	return joined(owner.registry->sort, " ", owner.plugin->name, strlen(owner.plugin->name));
}

/* Tiers and lists of machines have the machines' keys one level lower. */
static bool mixes_machines(const struct plugin *plugin)
{
	const struct registry *inner = plugin->params != NULL ? plugin->params->registry : NULL;
	return inner != NULL && strcmp(inner->sort, "machine") == 0;
}

/* Such a key is read by code that the plugins share. */
static bool is_common(const struct registry *registry, const struct param *param)
{
	bool all_have_it = registry->plugins[1] != NULL;
	for (size_t i = 0; all_have_it && registry->plugins[i] != NULL; i++) {
		const struct param *other = param_find(registry->plugins[i]->params, param->name);
		all_have_it = mixes_machines(registry->plugins[i]) || (other != NULL && other->offset == param->offset);
	}
	return all_have_it || param->offset < registry->settings_min;
}

static struct name key_name(struct owner owner, const struct param *param)
{
	if (owner.plugin == NULL) {
		return joined("scenario", ": ", param->name, strlen(param->name));
	}
	if (is_common(owner.registry, param)) {
		return joined(owner.registry->sort, ": ", param->name, strlen(param->name));
	}
	return joined(plugin_name(owner).text, ": ", param->name, strlen(param->name));
}

static int by_name(const void *left, const void *right)
{
	return strcmp(left, right);
}

struct feature *usage_find(struct usage *usage, const char *name)
{
	return bsearch(name, usage->features, usage->n, sizeof(*usage->features), by_name);
}

/* --- The features of the registries --- */

/* False: the list has the name already. */
static bool list_name(struct usage *usage, const char *name)
{
	for (size_t i = 0; i < usage->n; i++) {
		if (strcmp(usage->features[i].name, name) == 0) {
			return false;
		}
	}
	assert(usage->n < FEATURES_MAX);
	struct feature *feature = &usage->features[usage->n++];
	snprintf(feature->name, sizeof(feature->name), "%s", name);
	feature->is_used = false;
	return true;
}

static void list_choices(struct usage *usage, const char *key, const struct param *param)
{
	const struct name usual = joined(key, " ", param->fallback, param->fallback != NULL ? strlen(param->fallback) : 0);
	for (const char *at = param->choices; *at != '\0'; at += *at == '|') {
		const struct name choice = joined(key, " ", at, strcspn(at, "|"));
		if (strcmp(choice.text, usual.text) != 0) {
			list_name(usage, choice.text);
		}
		at += strcspn(at, "|");
	}
}

/* A built-in script declares the keys of its plugin. */
static const struct param *params_of(const struct plugin *plugin, struct arena *arena)
{
	const struct param *file = param_find(plugin->params, "file");
	if (plugin->from_file == NULL || (file != NULL && (file->flags & PARAM_REQUIRED) != 0)) {
		return plugin->params;
	}
	char why[PLUGIN_WHY];
	const struct plugin *whole = plugin->from_file(arena, plugin, NULL, why);
	assert(whole != NULL);
	return whole->params;
}

static void list_table(struct usage *usage, struct owner owner, const struct param *table, struct arena *arena)
{
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		const struct name key = key_name(owner, param);
		if (param->kind == PARAM_CHOICE) {
			list_choices(usage, key.text, param);
		} else {
			list_name(usage, key.text);
		}
		for (size_t i = 0; param->registry != NULL && param->registry->plugins[i] != NULL; i++) {
			const struct owner inner = {param->registry, param->registry->plugins[i]};
			if (list_name(usage, plugin_name(inner).text)) {
				list_table(usage, inner, params_of(inner.plugin, arena), arena);
			}
		}
	}
}

void usage_init(struct usage *usage)
{
	struct arena arena = {0};
	usage->n = 0;
	list_table(usage, (struct owner){NULL, NULL}, scenario_params, &arena);
	sort_stable(usage->features, usage->n, sizeof(*usage->features), by_name);
	arena_finish(&arena);
}

/* --- The features of a scenario --- */

struct walk {
	struct usage *usage;
	const struct diagnostics *notes;
	struct reader reader; /* for the short forms of plugins */
};

static void mark(const struct walk *walk, const char *name)
{
	struct feature *feature = usage_find(walk->usage, name);
	if (feature != NULL) {
		feature->is_used = true;
	}
}

static bool has_no_effect(const struct walk *walk, const struct key_path *path)
{
	char start[sizeof(struct path_text) + 20];
	const size_t n = (size_t)snprintf(start, sizeof(start), "`%s` has no effect", path_text(path).text);
	for (size_t i = 0; diagnostics_text(walk->notes, i) != NULL; i++) {
		if (strncmp(diagnostics_text(walk->notes, i), start, n) == 0) {
			return true;
		}
	}
	return false;
}

static bool is_default(const struct tree *value, const struct param *param)
{
	struct text text = {0};
	tree_emit_flow(value, &text);
	const bool is = param->fallback != NULL && text.bytes != NULL && strcmp(text.bytes, param->fallback) == 0;
	text_free(&text);
	return is;
}

/* Some keys take a list of choices. */
static void mark_choices(const struct walk *walk, const char *key, const struct tree *value)
{
	if (value->kind == TREE_SCALAR) {
		mark(walk, joined(key, " ", value->text, strlen(value->text)).text);
	}
	for (size_t i = 0; value->kind == TREE_LIST && i < value->n; i++) {
		mark_choices(walk, key, value->values[i]);
	}
}

/* A number or a file in the place of a plugin sets one of its keys. */
static const struct tree *as_map(struct walk *walk, const struct tree *value, const struct registry *registry)
{
	if (value == NULL) {
		return NULL;
	}
	if (value->kind == TREE_SCALAR) {
		struct arena *arena = walk->reader.scratch;
		value = tree_map_of(
			arena, tree_scalar(arena, "kind", value->place), tree_scalar(arena, value->text, value->place));
	}
	return as_script(&walk->reader, expand_kind(&walk->reader, value, registry), registry);
}

static void mark_table(
	struct walk *walk, struct owner owner, const void *settings, const struct tree *map, const struct key_path *path);

static void mark_plugin(struct walk *walk, const struct registry *registry, const struct plugin_value *value,
	const struct tree *written, const struct key_path *path)
{
	if (value->plugin != NULL && !has_no_effect(walk, path)) {
		const struct owner owner = {registry, value->plugin};
		mark(walk, plugin_name(owner).text);
		mark_table(walk, owner, value->settings, as_map(walk, written, registry), path);
	}
}

/* A distribution becomes a list of numbers, so only the scenario's text names its plugin. */
static void mark_distribution(
	struct walk *walk, const struct registry *registry, const struct tree *written, const struct key_path *path)
{
	const struct tree *kind = tree_get(as_map(walk, written, registry), "kind");
	for (size_t i = 0; kind != NULL && registry->plugins[i] != NULL; i++) {
		if (strcmp(registry->plugins[i]->name, kind->text) == 0) {
			void *settings = arena_alloc(walk->reader.scratch, registry->plugins[i]->settings_size + 1);
			mark_plugin(walk, registry, &(struct plugin_value){registry->plugins[i], settings}, written, path);
		}
	}
}

/* A single entry need not be in a list. */
static const struct tree *entry_of(const struct tree *list, size_t i)
{
	if (list == NULL || list->kind != TREE_LIST) {
		return list;
	}
	return i < list->n ? list->values[i] : NULL;
}

/* `map` NULL: the scenario leaves all keys at their defaults, among which may be plugins. */
static void mark_table(
	struct walk *walk, struct owner owner, const void *settings, const struct tree *map, const struct key_path *path)
{
	const struct param *table = owner.plugin != NULL ? owner.plugin->params : scenario_params;
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		const struct key_path below = {path, param->name, 0};
		const struct tree *value = param_tree(map, param);
		const void *setting = (const char *)settings + param->offset;
		if (value != NULL && has_no_effect(walk, &below)) {
			continue;
		}
		if (value != NULL && param->kind == PARAM_CHOICE) {
			mark_choices(walk, key_name(owner, param).text, value);
		} else if (value != NULL && !is_default(value, param)) {
			mark(walk, key_name(owner, param).text);
		}
		if (param->kind == PARAM_PLUGIN) {
			mark_plugin(walk, param->registry, setting, value, &below);
		} else if (param->kind == PARAM_PLUGINS) {
			const struct plugin_list *list = setting;
			for (size_t i = 0; i < list->n; i++) {
				const struct key_path entry = {&below, NULL, i};
				mark_plugin(walk, param->registry, &list->values[i], entry_of(value, i), &entry);
			}
		} else if (param->registry != NULL) {
			mark_distribution(walk, param->registry, value, &below);
		}
	}
}

/* Keys such as `sweep` and `defaults` describe the whole file, and are not part of a point. */
static void mark_keys_of_file(const struct walk *walk, const struct tree *written, const struct tree *point)
{
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		if (param_tree(written, param) != NULL && param_tree(point, param) == NULL) {
			mark(walk, key_name((struct owner){NULL, NULL}, param).text);
		}
	}
}

void usage_add(struct usage *usage, const struct scenario_file *file, size_t point, const struct diagnostics *notes)
{
	assert(point < file->n_points);
	struct arena arena = {0};
	struct diagnostics *errors = diagnostics_create();
	struct walk walk = {usage, notes, {.diagnostics = errors, .arena = &arena, .scratch = &arena}};
	const struct tree *root = sweep_point(&file->sweep, &arena, file->root, file->origins[point], errors);
	mark_table(&walk, (struct owner){NULL, NULL}, &file->points[point], root, NULL);
	if (point == file->n_points - 1) {
		mark_keys_of_file(&walk, tree_parse(&arena, &file->source, errors), root);
	}
	assert(diagnostics_count(errors) == 0);
	diagnostics_destroy(errors);
	arena_finish(&arena);
}
