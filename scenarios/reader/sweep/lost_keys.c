#include "lost_keys.h"

#include "base/memory.h"
#include "base/note_list.h"

#include <stdlib.h>
#include <string.h>

#define PATH_BYTES 200

/* A stated value that needs no further trial: it has its note, or a kind of plugin cannot have it. */
struct trial {
	const struct tree *value;
	char *kind; /* NULL: the value has its note */
};

struct finder {
	const struct scenario_file *file;
	struct reader *reader;
	struct diagnostics *diagnostics;
	size_t point;
	struct trial *trials;
	size_t n_trials, capacity;
};

/* A list keeps its place in the text if only its entries are replaced. */
static bool is_same_list(const struct tree *a, const struct tree *b)
{
	return b != NULL && b->kind == TREE_LIST && a->n == b->n && a->place.source == b->place.source &&
		a->place.line == b->place.line && a->place.column == b->place.column;
}

/* A swept value of the stated kind that repeats the key shows that the other values omit it on purpose. */
static bool is_repeated(const struct scenario_file *file, const char *upper, const char *name, const struct tree *value)
{
	const char *kind = tree_kind_text(tree_at(file->root, upper));
	for (const struct sweep_key *key = file->sweep.keys; key < file->sweep.keys + file->sweep.n_keys; key++) {
		for (size_t i = 0; i < key->n && strcmp(key->path, upper) == 0; i++) {
			const struct tree *cell = key->cells[i].tree, *own = tree_get(cell, name);
			if (own != NULL && strcmp(tree_kind_text(cell), kind) == 0 &&
				strcmp(tree_kind_text(own), tree_kind_text(value)) == 0) {
				return true;
			}
		}
	}
	return false;
}

static bool was_tried(const struct finder *finder, const struct tree *value, const char *kind)
{
	for (const struct trial *trial = finder->trials; trial < finder->trials + finder->n_trials; trial++) {
		if (trial->value == value && (trial->kind == NULL || strcmp(trial->kind, kind) == 0)) {
			return true;
		}
	}
	return false;
}

/* The point lacks the stated key `name` of the map `upper`, in which it has a plugin of this kind. */
static void try_key(
	struct finder *finder, const char *upper, const char *name, const struct tree *value, const char *kind)
{
	struct quantity number;
	kind = quantity_split(kind, &number) ? "" : kind;
	if (was_tried(finder, value, kind)) {
		return;
	}
	char path[2 * PATH_BYTES];
	snprintf(path, sizeof(path), "%.190s.%.190s", upper, name);
	const enum variant_outcome outcome = is_repeated(finder->file, upper, name, value)
		? VARIANT_WRONG
		: variant_try(finder->file, finder->reader, finder->point, path, value);
	if (outcome == VARIANT_UNFIT || outcome == VARIANT_EQUALS) {
		return; /* it may change a later point */
	}
	const bool is_lost = outcome == VARIANT_DIFFERS;
	finder->trials = memory_grow(finder->trials, sizeof(*finder->trials), finder->n_trials + 1, &finder->capacity);
	finder->trials[finder->n_trials++] = (struct trial){value, is_lost ? NULL : memory_copy_text(kind)};
	if (is_lost) {
		diagnostics_warning(finder->diagnostics, value->place,
			"%s falls back to its default, since `%s` is replaced as a whole: repeat the key in the new value, or "
			"change only keys below it%s",
			path, upper, *kind != '\0' ? PHRASE(", such as `%s.kind`", upper) : "");
		diagnostics_code(finder->diagnostics, "lost_key", path);
	}
}

/* A name alone states the plugin's kind, and a number alone states its main parameter. */
static bool may_lack(const struct tree *now, const char *key)
{
	struct quantity number;
	if (*tree_kind_text(now) == '\0') {
		return true;
	}
	return quantity_split(tree_kind_text(now), &number) == (strcmp(key, "kind") == 0);
}

/* Compares the stated value at the path `upper` with the one that the point has. */
static void compare(struct finder *finder, const char *upper, const struct tree *stated, const struct tree *now)
{
	if (now == NULL || stated == now || strlen(upper) >= PATH_BYTES / 2) {
		return;
	}
	if (stated->kind == TREE_SCALAR && now->kind == TREE_MAP && *tree_kind_text(now) == '\0') {
		try_key(finder, upper, "kind", stated, "");
	}
	const bool is_list = stated->kind == TREE_LIST;
	if (is_list ? !is_same_list(stated, now) : stated->kind != TREE_MAP) {
		return;
	}
	for (size_t i = 0; i < stated->n; i++) {
		const struct tree *own = is_list ? now->values[i] : tree_get(now, stated->keys[i]->text);
		if (own == stated->values[i]) {
			continue;
		}
		char index[24], path[PATH_BYTES];
		snprintf(index, sizeof(index), "%zu", i);
		const char *key = is_list ? index : stated->keys[i]->text;
		snprintf(path, sizeof(path), "%.99s%s%.99s", upper, *upper != '\0' ? "." : "", key);
		if (own != NULL) {
			compare(finder, path, stated->values[i], own);
		} else if (*upper != '\0' && may_lack(now, key)) {
			try_key(finder, upper, key, stated->values[i], tree_kind_text(now));
		}
	}
}

/* The only entry of a list with this kind; NULL: there is none, or there are several. */
static const struct tree *only_of_kind(const struct tree *list, const char *kind)
{
	const struct tree *found = NULL;
	for (size_t i = 0; i < list->n && *kind != '\0'; i++) {
		if (strcmp(tree_kind_text(list->values[i]), kind) != 0) {
			continue;
		}
		if (found != NULL) {
			return NULL;
		}
		found = list->values[i];
	}
	return found;
}

/* If --set has replaced a swept list, its entry of the point's kind counts as stated. */
static void compare_swept(struct finder *finder, const char *section, const struct tree *stated, const struct tree *now)
{
	const struct tree *lists = tree_get(stated, section), *kept = tree_get(finder->file->root, section);
	for (size_t i = 0; lists != NULL && lists->kind == TREE_MAP && i < lists->n; i++) {
		const char *path = lists->keys[i]->text;
		const struct tree *list = lists->values[i];
		if (list->kind == TREE_LIST && !is_same_list(list, tree_get(kept, path))) {
			const struct tree *own = tree_at(now, path), *entry = only_of_kind(list, tree_kind_text(own));
			if (entry != NULL) {
				compare(finder, path, entry, own);
			}
		}
	}
}

void note_lost_keys(const struct scenario_file *file, struct reader *reader, const struct tree *const *stated, size_t n,
	struct diagnostics *diagnostics)
{
	struct finder finder = {.file = file, .reader = reader, .diagnostics = diagnostics};
	struct diagnostics *silent = diagnostics_create();
	for (; n > 0 && finder.point < file->n_points; finder.point++) {
		struct arena arena = {0};
		const struct tree *now = sweep_point(&file->sweep, &arena, file->root, file->origins[finder.point], silent);
		for (size_t i = 0; i < n; i++) {
			compare(&finder, "", stated[i], now);
			compare_swept(&finder, "sweep", stated[i], now);
			compare_swept(&finder, "zip", stated[i], now);
		}
		arena_finish(&arena);
	}
	for (size_t i = 0; i < finder.n_trials; i++) {
		free(finder.trials[i].kind);
	}
	free(finder.trials);
	diagnostics_destroy(silent);
}
