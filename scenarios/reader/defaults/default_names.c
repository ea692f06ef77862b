/* Refuses misspelt lines and keys in the map `defaults` (replaced_defaults.h), which would otherwise have no effect. */
#include "replaced_defaults.h"

#include "base/list_search.h"
#include "base/note_list.h"

#include <string.h>

/* The names that may stand in one place. */
struct known_names {
	const char **all;
	size_t n, capacity;
};

static void know(struct known_names *names, const char *name, struct arena *arena)
{
	names->all = arena_grow(arena, names->all, sizeof(*names->all), names->n, names->n + 1, &names->capacity);
	names->all[names->n++] = arena_strdup(arena, name);
}

static void know_keys(struct known_names *keys, const struct param *table, struct arena *arena)
{
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		know(keys, param->name, arena);
		if (param->kind == PARAM_DURATION || param->kind == PARAM_DURATION_RANGE) {
			know(keys, PHRASE("%s.auto", param->name), arena);
		}
	}
}

static bool check_name(
	const struct tree *name, const struct known_names *known, const char *what, struct diagnostics *diagnostics)
{
	if (texts_have(known->all, known->n, name->text)) {
		return true;
	}
	if (!name->place.source->is_stored) {
		const char *nearest = nearest_name(name->text, known->all, known->n);
		diagnostics_error(diagnostics, name->place, "defaults: `%s` is no %s%s", excerpt(name->text).text, what,
			nearest != NULL ? PHRASE(": did you mean `%s`?", nearest) : "");
	}
	return false;
}

static void check_line(const struct tree *line, const struct tree *map, struct diagnostics *diagnostics)
{
	struct arena scratch = {0};
	struct known_names lines = {0}, keys = {0};
	const struct registry *registries[REGISTRIES_MAX];
	const size_t n = scenario_registries(registries, REGISTRIES_MAX);
	know(&lines, "scenario", &scratch);
	know_keys(&keys, strcmp(line->text, "scenario") == 0 ? scenario_params : NULL, &scratch);
	for (size_t r = 0; r < n; r++) {
		know(&lines, registries[r]->sort, &scratch);
		for (const struct plugin *const *plugin = registries[r]->plugins; *plugin != NULL; plugin++) {
			const char *name = arena_strdup(&scratch, PHRASE("%s %s", registries[r]->sort, (*plugin)->name));
			know(&lines, name, &scratch);
			if (strcmp(line->text, name) == 0 || strcmp(line->text, registries[r]->sort) == 0) {
				know_keys(&keys, (*plugin)->params, &scratch);
			}
		}
	}
	const bool is_known = check_name(
		line, &lines, "line such as `protocol pbft`, `protocol` or `scenario`", diagnostics);
	if (is_known && map->kind == TREE_MAP) {
		for (size_t i = 0; i < map->n; i++) {
			check_name(map->keys[i], &keys, PHRASE("key of `%s`", line->text), diagnostics);
		}
	} else if (is_known && !map->place.source->is_stored) {
		diagnostics_error(
			diagnostics, map->place, "defaults: `%s` needs a map of keys, written as `{KEY: VALUE}`", line->text);
	}
	arena_finish(&scratch);
}

void defaults_check_names(const struct tree *map, struct diagnostics *diagnostics)
{
	for (size_t i = 0; map != NULL && map->kind == TREE_MAP && i < map->n; i++) {
		check_line(map->keys[i], map->values[i], diagnostics);
	}
}
