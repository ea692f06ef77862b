/* The names of swept values for people, which omit the defaults that a map writes out, unless the sweep varies them.
 * Trees are in the scenario's arena. */
#include "scenario_file.h"

#include "base/memory.h"
#include "base/note_list.h"
#include "scenarios/as_data.h"
#include "scenarios/study.h"

#include <stdlib.h>
#include <string.h>

/* Returns the tree itself if nothing changes. Beside a preset, a written default has an effect. */
static const struct tree *without(struct arena *arena, const struct tree *tree, const struct tree *value)
{
	const bool is_map = tree->kind == TREE_MAP;
	for (size_t i = 0; i < tree->n && !(is_map && tree_get(tree, "like") != NULL); i++) {
		if (is_map && tree->values[i] == value) {
			return tree_map_remove(arena, tree, tree->keys[i]->text);
		}
		const struct tree *inner = without(arena, tree->values[i], value);
		if (inner != tree->values[i]) {
			struct tree *copies = arena_array(arena, struct tree, 2);
			copies[0] = *tree;
			copies[1] = *inner;
			copies->values = arena_array(arena, struct tree *, tree->n);
			memcpy(copies->values, tree->values, tree->n * sizeof(struct tree *));
			copies->values[i] = &copies[1];
			return copies;
		}
	}
	return tree;
}

static char *tree_spelled(const struct tree *tree)
{
	struct text text = {0};
	const struct tree *kind = tree->kind == TREE_MAP && tree->n == 1 ? tree_get(tree, "kind") : NULL;
	tree_emit_flow(kind != NULL ? kind : tree, &text);
	char *spelled = value_spelled("", text.bytes);
	text_free(&text);
	return spelled;
}

static bool are_spelled_alike(const struct tree *a, const struct tree *b)
{
	if (a == NULL || b == NULL) {
		return a == b;
	}
	char *first = tree_spelled(a), *second = tree_spelled(b);
	const bool are = strcmp(first, second) == 0;
	free(first);
	free(second);
	return are;
}

/* Does `other` set another value at the place that `value` has in `tree`, and for the same kinds of plugins? */
static bool sets_another(const struct tree *other, const struct tree *tree, const struct tree *value)
{
	if (tree == value) {
		return !are_spelled_alike(other, value);
	}
	const bool is_map = tree->kind == TREE_MAP;
	if (other->kind != tree->kind || (is_map && !are_spelled_alike(tree_get(other, "kind"), tree_get(tree, "kind")))) {
		return false;
	}
	for (size_t i = 0; i < tree->n; i++) {
		const struct tree *inner = is_map ? tree_get(other, tree->keys[i]->text)
			: i < other->n                ? other->values[i]
										  : NULL;
		if (inner != NULL && sets_another(inner, tree->values[i], value)) {
			return true;
		}
	}
	return false;
}

static bool is_compared(const struct swept_cell *cell, const struct tree *value)
{
	for (size_t i = 0; cell->siblings != NULL && i < cell->siblings->n; i++) {
		if (sets_another(cell->siblings->values[i], cell->tree, value)) {
			return true;
		}
	}
	return false;
}

void swept_cell_omit(struct arena *arena, struct swept_cell *cell, const struct tree *value, const struct tree *usual)
{
	if (!are_spelled_alike(value, usual)) {
		return;
	}
	const struct tree *plain = without(arena, cell->plain, value);
	if (plain != cell->plain && !is_compared(cell, value)) {
		cell->plain = plain;
	}
}

char *swept_cell_label(const struct swept_cell *cell)
{
	if (cell->plain != NULL) {
		return tree_spelled(cell->plain);
	}
	/* A kind alone stands for its default method, so it would name the wrong algorithm. */
	const struct tree *method = tree_get(cell->tree, "method");
	if (method != NULL && method->kind == TREE_SCALAR) {
		return memory_copy_text(PHRASE("%s, method %s", cell->text, method->text));
	}
	return value_spelled(cell->key, cell->text);
}

void scenario_visit_labels(const struct scenario_file *file, size_t point, const struct setting_visitor *visitor)
{
	const bool lists_points = !file->sweep.is_sampled || scenario_search(file) != NULL;
	for (size_t i = 0; i < file->sweep.n_keys; i++) {
		const struct swept_cell *cell = &file->sweep.keys[i].cells[sweep_index(&file->sweep, file->origins[point], i)];
		char path[256];
		snprintf(path, sizeof(path), "label.%s", file->sweep.keys[i].path);
		if (lists_points || cell->plain != NULL) {
			char *label = swept_cell_label(cell);
			visitor->visit(visitor->context, path, label);
			free(label);
		}
	}
}
