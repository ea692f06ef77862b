/* Follows a dotted path through the tables of parameters of a checked point. */
#include "scenarios/number_keys.h"

#include "values/normalise_spelling.h"
#include "scenario_file.h"

#include "protocols/protocol.h"

#include <ctype.h>
#include <limits.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

static bool take_number(const struct param *param, const void *at, struct number_key *key)
{
	const enum param_storage storage = param_kinds[param->kind].storage;
	const bool is_range = param->kind == PARAM_DURATION_RANGE;
	if (storage != STORED_INTEGER && storage != STORED_REAL && !is_range) {
		return false;
	}
	const struct value_list *each = param_by_validator(param, at);
	*key = (struct number_key){.param = param,
		.least = param->min,
		.most = param_has_max(param) ? param->max : (double)INFINITY,
		.is_by_validator = each != NULL && each->n > 0};
	(void)param_number(is_range ? PARAM_DURATION : param->kind, at, &key->value);
	if (key->value >= (double)INT64_MAX || (param->kind == PARAM_BANDWIDTH && key->value == 0)) {
		key->value = INFINITY;
	}
	key->upper = is_range && isfinite(key->value) ? (double)((const sim_time *)at)[1] : key->value;
	return true;
}

static bool find_in_table(const struct param *table, const void *settings, const char *path, struct number_key *key);

/* `rest` is empty, or begins with a dot. A number may stand in place of a plugin, as in `latency: 5 ms`. */
static bool find_in_plugin(
	const struct param *param, const struct plugin_value *value, const char *rest, struct number_key *key)
{
	if (value->plugin == NULL) {
		return false;
	}
	if (*rest == '.') {
		const bool is_found = find_in_table(value->plugin->params, value->settings, rest + 1, key);
		if (is_found && key->owner == NULL && param_find(value->plugin->params, rest + 1) == key->param) {
			key->owner = value;
		}
		return is_found;
	}
	const struct plugin *plain;
	const struct param *own = plain_param(param->registry, &plain);
	return own != NULL && plain == value->plugin && take_number(own, (const char *)value->settings + own->offset, key);
}

static bool find_in_list(
	const struct param *param, const struct plugin_list *list, const char *rest, struct number_key *key)
{
	if (rest[0] != '.' || rest[1] < '0' || rest[1] > '9') {
		return false;
	}
	char *end;
	const unsigned long i = strtoul(rest + 1, &end, 10);
	return i < list->n && *end == '.' && find_in_plugin(param, &list->values[i], end, key);
}

static bool find_in_table(const struct param *table, const void *settings, const char *path, struct number_key *key)
{
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		const size_t n = strlen(param->name);
		if (strncmp(path, param->name, n) != 0 || (path[n] != '\0' && path[n] != '.')) {
			continue;
		}
		const void *at = (const char *)settings + param->offset;
		if (param->kind == PARAM_PLUGIN) {
			return find_in_plugin(param, at, path + n, key);
		}
		if (param->kind == PARAM_PLUGINS) {
			return find_in_list(param, at, path + n, key);
		}
		return path[n] == '\0' && take_number(param, at, key);
	}
	return false;
}

bool scenario_number_or_range(const struct scenario *point, const char *path, struct number_key *key)
{
	return find_in_table(scenario_params, point, path, key);
}

bool scenario_number_key(const struct scenario *point, const char *path, struct number_key *key)
{
	return scenario_number_or_range(point, path, key) && key->param->kind != PARAM_DURATION_RANGE;
}

const struct timer_kind *scenario_leader_timer(const struct scenario *point)
{
	const struct protocol *protocol = (const void *)point->protocol.plugin;
	const double patience_ns = (double)protocol_patience_of(protocol, point->protocol.settings).least_ns;
	const struct timer_kind *nearest = NULL, *timer;
	double least_factor = 4;
	for (unsigned i = 0; (timer = protocol_timer(protocol, i)) != NULL; i++) {
		char path[100];
		struct number_key key;
		if (timer->key == NULL || sscanf(timer->key, "%99s", path) != 1 ||
			!scenario_number_or_range(point, path, &key) || key.value <= 0) {
			continue;
		}
		const double factor = fmax(key.value / patience_ns, patience_ns / key.value);
		if (factor < least_factor) {
			least_factor = factor;
			nearest = timer;
		}
	}
	return nearest;
}

bool scenario_has_parameters(const struct scenario_file *file, const char *path)
{
	const struct tree *map = tree_at(file->root, path);
	return tree_get(map, "kind") != NULL && map->n > 1;
}

const char *scenario_usual_spelling(struct arena *arena, const char *path, const char *value)
{
	struct speller speller = {.table = scenario_params, .arena = arena, .diagnostics = diagnostics_create()};
	const struct source source = {.name = path, .text = value, .n_bytes = strlen(value)};
	struct tree *tree = tree_parse(arena, &source, speller.diagnostics);
	if (tree != NULL && tree->kind == TREE_SCALAR && isalpha((unsigned char)value[0])) {
		spell_setting(&speller, path, tree);
		value = tree->kind == TREE_SCALAR && speller.first != NULL ? tree->text : value;
	}
	diagnostics_destroy(speller.diagnostics);
	return value;
}

static const char *folder_of(const struct scenario_file *file)
{
	return file->directory == NULL || file->directory[0] == '\0' ? "." : file->directory;
}

static bool is_same_file(const char *one, const char *other)
{
	struct stat a, b;
	return stat(one, &a) == 0 && stat(other, &b) == 0 && a.st_dev == b.st_dev && a.st_ino == b.st_ino;
}

/* The whole path of a data file that lies beside the scenario, in place of its name. Other values stay as they are. */
static struct tree *whole_path(struct arena *arena, const struct scenario_file *file, struct tree *value)
{
	const struct input *input = file->inputs.all;
	for (size_t i = 0; i < file->inputs.n; i++) {
		char beside[PATH_MAX], whole[PATH_MAX];
		snprintf(beside, sizeof(beside), "%s/%s", folder_of(file), input[i].name);
		if (strcmp(input[i].name, value->text) == 0 && is_same_file(beside, input[i].path) &&
			realpath(beside, whole) != NULL) {
			value = tree_scalar(arena, arena_strdup(arena, whole), value->place);
			value->quoted = true;
		}
	}
	return value;
}

static struct tree *with_whole_paths(struct arena *arena, const struct scenario_file *file, const struct tree *tree)
{
	struct tree *copy = arena_new(arena, struct tree);
	*copy = *tree;
	if (tree->kind == TREE_SCALAR) {
		return whole_path(arena, file, copy);
	}
	copy->values = arena_array(arena, struct tree *, tree->n + 1);
	for (size_t i = 0; i < tree->n; i++) {
		const bool is_command = tree->kind == TREE_MAP && strcmp(tree->keys[i]->text, "command") == 0;
		copy->values[i] = is_command ? tree->values[i] : with_whole_paths(arena, file, tree->values[i]);
	}
	return copy;
}

char *scenario_changed_text(
	const struct scenario_file *file, const struct scenario_change *changes, size_t n_changes, const char *folder)
{
	struct arena arena = {0};
	struct diagnostics *silent = diagnostics_create();
	const struct tree *root = file->root;
	for (size_t i = 0; i < n_changes; i++) {
		struct tree *value = tree_scalar(&arena, changes[i].value, root->place);
		const struct tree *changed = sweep_override(&arena, root, changes[i].path, value, silent);
		/* A key that --set has swept cannot be overridden. Its swept values then still count. */
		root = changed != NULL ? changed : root;
	}
	if (!is_same_file(folder, folder_of(file))) {
		root = with_whole_paths(&arena, file, root);
	}
	if (file->defaults != NULL) {
		struct tree *name = tree_scalar(&arena, "defaults", root->place);
		root = tree_map_put(&arena, root, name, (struct tree *)(uintptr_t)file->defaults);
	}
	struct text text = {0};
	tree_emit(root, 0, &text);
	diagnostics_destroy(silent);
	arena_finish(&arena);
	return text.bytes;
}
