/* Follows a dotted path through the tables of parameters of a checked point. */
#include "scenarios/number_keys.h"

#include "scenario_file.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static bool take_number(const struct param *param, const void *at, struct number_key *key)
{
	const enum param_storage storage = param_kinds[param->kind].storage;
	if (storage != STORED_INTEGER && storage != STORED_REAL) {
		return false;
	}
	const struct value_list *each = param_by_validator(param, at);
	*key = (struct number_key){.param = param,
		.least = param->min,
		.most = param_has_max(param) ? param->max : (double)INFINITY,
		.is_by_validator = each != NULL && each->n > 0};
	param_number(param->kind, at, &key->value);
	if (key->value >= (double)INT64_MAX || (param->kind == PARAM_BANDWIDTH && key->value == 0)) {
		key->value = INFINITY;
	}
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
		return find_in_table(value->plugin->params, value->settings, rest + 1, key);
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

bool scenario_number_key(const struct scenario *point, const char *path, struct number_key *key)
{
	return find_in_table(scenario_params, point, path, key);
}

char *scenario_changed_text(const struct scenario_file *file, const struct scenario_change *changes, size_t n_changes)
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
