#include "tree_aliases.h"

#include <string.h>

void anchor_set(struct anchors *anchors, const char *name, const struct tree *tree)
{
	if (name == NULL) {
		return;
	}
	const size_t n = anchors->names.n, at = name_index_add(&anchors->names, name, anchors->arena);
	anchors->trees = arena_grow(
		anchors->arena, anchors->trees, sizeof(*anchors->trees), n, anchors->names.n, &anchors->capacity);
	anchors->trees[at] = tree;
}

/* Aliases share no nodes, since spellings are corrected in place, and by the key under which they stand. NULL: the copy
 * exceeds a limit. */
static struct tree *copy_tree(struct anchors *anchors, const struct tree *old, unsigned depth)
{
	/* In the written-out text, a scalar follows a separator, and each entry of a map has an indented line. */
	const size_t n_lines = old->kind == TREE_MAP ? old->n + 1 : old->kind == TREE_LIST;
	anchors->n_bytes += 2 + 2 * n_lines * depth + (old->text != NULL ? strlen(old->text) : 0);
	if (depth > TREE_DEPTH_MAX || anchors->n_bytes > SCENARIO_BYTES_MAX) {
		return NULL;
	}
	struct tree *tree = arena_new(anchors->arena, struct tree);
	*tree = *old;
	tree->keys = old->kind == TREE_MAP ? arena_array(anchors->arena, struct tree *, old->n) : NULL;
	tree->values = old->n > 0 ? arena_array(anchors->arena, struct tree *, old->n) : NULL;
	for (size_t i = 0; i < old->n; i++) {
		if (old->kind == TREE_MAP) {
			tree->keys[i] = copy_tree(anchors, old->keys[i], depth + 1);
		}
		tree->values[i] = copy_tree(anchors, old->values[i], depth + 1); /* it fails too if its key has */
		if (tree->values[i] == NULL) {
			return NULL;
		}
	}
	return tree;
}

struct tree *alias_expand(struct anchors *anchors, const char *name, struct place place, unsigned depth)
{
	const uint32_t at = name_index_find(&anchors->names, name);
	const struct excerpt shown = excerpt(name);
	if (at == NO_NAME) {
		diagnostics_error(anchors->diagnostics, place,
			"the alias *%s has no anchor: write &%s before an earlier value, or put quotes around a text", shown.text,
			shown.text);
		return NULL;
	}
	if (anchors->trees[at] == NULL) {
		diagnostics_error(anchors->diagnostics, place,
			"the alias *%s stands inside its own anchor, so its value would never end", shown.text);
		return NULL;
	}
	struct tree *tree = copy_tree(anchors, anchors->trees[at], depth);
	if (tree == NULL) {
		diagnostics_error(anchors->diagnostics, place,
			"with the alias *%s written out, the scenario has more than %d bytes or %d levels", shown.text,
			SCENARIO_BYTES_MAX, TREE_DEPTH_MAX);
	}
	return tree;
}

bool merge_keys(struct anchors *anchors, struct tree *map)
{
	const struct tree *key = tree_key(map, "<<"), *value = tree_get(map, "<<");
	if (key == NULL || key->quoted) {
		return false;
	}
	const struct tree *list = value->kind == TREE_LIST ? value : tree_list_of(anchors->arena, value);
	const struct tree *own = tree_map_remove(anchors->arena, map, "<<");
	size_t n_most = own->n;
	for (size_t i = 0; i < list->n; i++) {
		n_most += list->values[i]->n;
		if (list->values[i]->kind != TREE_MAP) {
			diagnostics_error(anchors->diagnostics, key->place, "`<<` takes a map or a list of maps");
			*map = *own;
			return true;
		}
	}
	struct arena scratch = {0};
	struct name_index names = {0};
	map->keys = arena_array(anchors->arena, struct tree *, n_most);
	map->values = arena_array(anchors->arena, struct tree *, n_most);
	for (size_t i = list->n + 1; i-- > 0;) {
		const struct tree *more = i > 0 ? list->values[i - 1] : own;
		for (size_t k = 0; k < more->n; k++) {
			const uint32_t at = name_index_add(&names, more->keys[k]->text, &scratch);
			map->keys[at] = more->keys[k];
			map->values[at] = more->values[k];
		}
	}
	map->n = names.n;
	arena_finish(&scratch);
	return true;
}
