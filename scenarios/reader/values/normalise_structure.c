/* Brings lists and maps that have one meaning into the structure that the rest of the reader expects. */
#include "normalise_spelling.h"

#include <string.h>

const struct plugin *plugin_called(const struct registry *registry, const char *text)
{
	for (size_t i = 0; registry->plugins[i]; i++) {
		const char *name = registry->plugins[i]->name;
		if (same_word(text, strlen(text), name, strlen(name))) {
			return registry->plugins[i];
		}
	}
	return NULL;
}

/* Is the key a parameter of any plugin? */
static bool is_parameter(const struct registry *registry, const char *key)
{
	bool is = false;
	for (size_t i = 0; registry->plugins[i]; i++) {
		is |= param_find(registry->plugins[i]->params, key) != NULL;
	}
	return is;
}

void name_kind(struct speller *speller, const struct registry *registry, struct tree *map)
{
	for (size_t i = 0; i < map->n; i++) {
		struct tree *key = map->keys[i], *value = map->values[i];
		bool type = value->kind == TREE_SCALAR && is_one_of(key->text, "type|name");
		bool alone = value->kind == TREE_MAP && map->n == 1;
		if (!plugin_called(registry, type ? value->text : key->text) || is_parameter(registry, key->text) ||
			!(type || alone || tree_is_null(value))) {
			continue;
		}
		if (type) {
			respell(speller, key, "kind");
			return;
		}
		struct tree *kind = tree_scalar(speller->arena, "kind", key->place);
		speller->restructured = true;
		diagnostics_warning(speller->diagnostics, key->place, "`%s` is read as `kind: %s`", excerpt(key->text).text,
			excerpt(key->text).text);
		if (alone) {
			*map = *tree_map_put(speller->arena, value, kind, key);
		} else {
			map->keys[i] = kind;
			map->values[i] = key;
		}
		return;
	}
}

/* Is it a section inside `sweep`, as in {network: {loss: [0, 0.1]}}? Other maps there are ranges. */
static bool is_section(const struct tree *value)
{
	const struct tree *distribution = tree_get(value, "distribution");
	if (distribution && distribution->kind == TREE_SCALAR) {
		return false;
	}
	return value->kind == TREE_MAP && value->n > 0 && !tree_get(value, "kind") && !tree_get(value, "from") &&
		!tree_get(value, "to") && !tree_get(value, "step");
}

void flatten_sweep(struct speller *speller, struct tree *map)
{
	struct arena *arena = speller->arena;
	for (size_t i = 0; i < map->n;) {
		const struct tree *section = map->values[i], *name = map->keys[i];
		if (!is_section(section) || is_one_of(name->text, "sweep|zip")) {
			i++;
			continue;
		}
		struct tree old = *map;
		speller->restructured = true;
		map->n += section->n - 1;
		map->keys = arena_array(arena, struct tree *, map->n);
		map->values = arena_array(arena, struct tree *, map->n);
		for (size_t k = 0; k < map->n; k++) {
			bool inside = k >= i && k < i + section->n;
			size_t from = k < i ? k : k - section->n + 1;
			map->keys[k] = inside ? section->keys[k - i] : old.keys[from];
			map->values[k] = inside ? section->values[k - i] : old.values[from];
			if (inside) {
				char *path = arena_alloc(arena, strlen(name->text) + strlen(map->keys[k]->text) + 2);
				sprintf(path, "%s.%s", name->text, map->keys[k]->text);
				map->keys[k] = tree_scalar(arena, path, map->keys[k]->place);
			}
		}
	}
	tree_check_keys(map, speller->diagnostics);
}

void join_maps(struct speller *speller, struct tree *value)
{
	struct tree all = {.kind = TREE_MAP, .place = value->place};
	bool maps = value->kind == TREE_LIST && value->n > 0;
	for (size_t i = 0; maps && i < value->n; i++) {
		maps = value->values[i]->kind == TREE_MAP;
		all.n += value->values[i]->n;
	}
	if (!maps) {
		return;
	}
	all.keys = arena_array(speller->arena, struct tree *, all.n + 1);
	all.values = arena_array(speller->arena, struct tree *, all.n + 1);
	all.n = 0;
	for (size_t i = 0; i < value->n; i++) {
		const struct tree *map = value->values[i];
		for (size_t k = 0; k < map->n; k++) {
			all.keys[all.n] = map->keys[k];
			all.values[all.n++] = map->values[k];
		}
	}
	*value = all;
	speller->restructured = true;
	tree_check_keys(value, speller->diagnostics);
}
