/* Finds values in trees, and makes modified copies that share unchanged parts. */
#include "tree.h"

#include "base/for_python.h"

#include <stdlib.h>
#include <string.h>

static size_t find(const struct tree *map, const char *key)
{
	if (map && map->kind == TREE_MAP) {
		for (size_t i = 0; i < map->n; i++) {
			if (map->keys[i]->text[0] == key[0] && !strcmp(map->keys[i]->text, key)) {
				return i;
			}
		}
	}
	return SIZE_MAX;
}

struct tree *tree_get(const struct tree *map, const char *key)
{
	size_t i = find(map, key);
	return i == SIZE_MAX ? NULL : map->values[i];
}

const char *tree_kind_text(const struct tree *value)
{
	const struct tree *kind = value != NULL && value->kind == TREE_MAP ? tree_get(value, "kind") : value;
	return kind != NULL && kind->kind == TREE_SCALAR ? kind->text : "";
}

struct tree *tree_key(const struct tree *map, const char *key)
{
	size_t i = find(map, key);
	return i == SIZE_MAX ? NULL : map->keys[i];
}

/* Parses an index for a list of n entries. SIZE_MAX: invalid. */
static size_t list_index(const char *word, size_t n)
{
	if (!*word || strlen(word) > 9 || strspn(word, "0123456789") != strlen(word)) {
		return SIZE_MAX;
	}
	size_t i = strtoul(word, NULL, 10);
	return i < n ? i : SIZE_MAX;
}

const struct tree *tree_at(const struct tree *root, const char *path)
{
	const struct tree *tree = root;
	for (size_t n = 0; tree && *path; path += n + (path[n] == '.')) {
		char word[200];
		n = strcspn(path, ".");
		if (n >= sizeof(word)) {
			return NULL;
		}
		memcpy(word, path, n);
		word[n] = '\0';
		size_t i = tree->kind == TREE_LIST ? list_index(word, tree->n) : find(tree, word);
		tree = i == SIZE_MAX ? NULL : tree->values[i];
	}
	return tree;
}

bool tree_is_null(const struct tree *tree)
{
	return tree->kind == TREE_SCALAR && !tree->quoted &&
		(!*tree->text || !strcmp(tree->text, "~") || !strcmp(tree->text, "null"));
}

struct tree *tree_scalar(struct arena *arena, const char *text, struct place place)
{
	struct tree *tree = arena_new(arena, struct tree);
	tree->kind = TREE_SCALAR;
	tree->text = text;
	tree->place = place;
	return tree;
}

char *text_part(struct arena *arena, const char *text, size_t n)
{
	char *part = arena_alloc(arena, n + 1);
	memcpy(part, text, n);
	part[n] = '\0';
	return part;
}

/* A copy with room for one more entry. */
static struct tree *copy(struct arena *arena, const struct tree *old)
{
	struct tree *tree = arena_new(arena, struct tree);
	*tree = *old;
	tree->values = arena_array(arena, struct tree *, old->n + 1);
	if (old->n) {
		memcpy(tree->values, old->values, old->n * sizeof(*old->values));
	}
	if (old->kind == TREE_MAP) {
		tree->keys = arena_array(arena, struct tree *, old->n + 1);
		if (old->n) {
			memcpy(tree->keys, old->keys, old->n * sizeof(*old->keys));
		}
	}
	return tree;
}

static struct tree *empty_map(struct arena *arena, struct place place)
{
	struct tree *tree = arena_new(arena, struct tree);
	tree->kind = TREE_MAP;
	tree->place = place;
	return tree;
}

struct tree *tree_map_of(struct arena *arena, struct tree *key, struct tree *value)
{
	return tree_map_put(arena, empty_map(arena, value->place), key, value);
}

struct tree *tree_list_of(struct arena *arena, const struct tree *value)
{
	struct tree *list = arena_new(arena, struct tree), *entry = arena_new(arena, struct tree);
	*entry = *value;
	*list = (struct tree){.kind = TREE_LIST, .place = value->place, .n = 1};
	list->values = arena_array(arena, struct tree *, 1);
	list->values[0] = entry;
	return list;
}

struct tree *tree_map_put(struct arena *arena, const struct tree *map, struct tree *key, struct tree *value)
{
	assert(map->kind == TREE_MAP);
	struct tree *tree = copy(arena, map);
	size_t i = find(map, key->text);
	if (i == SIZE_MAX) {
		i = tree->n++;
		tree->keys[i] = key;
	}
	tree->values[i] = value;
	return tree;
}

struct tree *tree_map_remove(struct arena *arena, const struct tree *map, const char *key)
{
	struct tree *tree = copy(arena, map);
	size_t i = find(map, key);
	if (i != SIZE_MAX) {
		memmove(tree->keys + i, tree->keys + i + 1, (tree->n - i - 1) * sizeof(*tree->keys));
		memmove(tree->values + i, tree->values + i + 1, (tree->n - i - 1) * sizeof(*tree->values));
		tree->n--;
	}
	return tree;
}

struct change {
	struct arena *arena;
	struct tree *value;
	struct place place;
	struct diagnostics *diagnostics;
	const char *path; /* the complete path, for messages */
};

static bool is_number(const char *word)
{
	return *word && strspn(word, "0123456789.") == strlen(word);
}

/* For a change of an entry in a list that is absent or empty. `rest` is the path within the entry. */
static void advise_whole_list(const struct change *change, int n_above, const char *rest)
{
	const bool has_key = *rest && !strchr(rest, '.') && strcmp(rest, "kind") != 0;
	diagnostics_note(change->diagnostics,
		FOR_CALLER("to add an entry, set the whole list, as in [[--set '|`]]%.*s[[=|: ]][{kind: KIND%s%s%s%s}][['|`]]"),
		n_above, change->path, has_key ? ", " : "", has_key ? excerpt(rest).text : "", has_key ? ": " : "",
		!has_key                                 ? ""
			: change->value->kind == TREE_SCALAR ? excerpt(change->value->text).text
												 : "...");
}

/* `word` begins `path`, and names no entry of the list `old`. `rest` follows it. */
static void refuse_entry(
	const struct change *change, const struct tree *old, const char *path, const char *word, const char *rest)
{
	const int n_above = path > change->path ? (int)(path - change->path) - 1 : 0;
	diagnostics_error(change->diagnostics, change->place, "`%s` does not exist: `%.*s` is a list of length %zu",
		excerpt(change->path).text, n_above, change->path, old->n);
	if (!*rest && list_index(word, SIZE_MAX) == old->n) {
		diagnostics_note(change->diagnostics,
			is_for_python() ? "single entries cannot be added: set the whole list `%.*s`"
							: "single entries cannot be added: set the whole list, as in --set %.*s=[...]",
			n_above, change->path);
	} else if (list_index(word, SIZE_MAX) == old->n) {
		advise_whole_list(change, n_above, rest);
	} else if (old->n > 0 && !is_number(word)) {
		diagnostics_note(change->diagnostics, "its first entry has `%.*s.0.%s`", n_above, change->path, path);
	} else if (old->n > 1) {
		diagnostics_note(change->diagnostics, "its entries are numbered 0 to %zu", old->n - 1);
	}
}

/* Returns `old` (NULL: no value yet) with the change at `path`. The part of change->path before `path` has
 * been handled. */
static struct tree *with(const struct change *change, const struct tree *old, const char *path)
{
	if (!*path) {
		return change->value;
	}
	size_t n_done = (size_t)(path - change->path);
	int n_above = n_done ? (int)n_done - 1 : 0;
	const char *dot = strchr(path, '.');
	size_t n = dot ? (size_t)(dot - path) : strlen(path);
	char *word = text_part(change->arena, path, n);
	const char *rest = dot ? dot + 1 : path + n;
	if (n == 0 || (dot && !*rest)) {
		diagnostics_error(change->diagnostics, change->place, "`%s` is not a dotted path such as protocol.batch",
			excerpt(change->path).text);
		return NULL;
	}
	if (old && old->kind == TREE_BAD) {
		struct tree *bad = arena_new(change->arena, struct tree);
		*bad = *old;
		return bad;
	}
	if (old && old->kind == TREE_LIST) {
		size_t i = list_index(word, old->n);
		if (old->n == 1 && old->values[0]->kind == TREE_MAP && !is_number(word)) {
			i = 0; /* the list may be left out around a single entry */
			rest = path;
		}
		if (i == SIZE_MAX) {
			refuse_entry(change, old, path, word, rest);
			return NULL;
		}
		struct tree *value = with(change, old->values[i], rest);
		if (!value) {
			return NULL;
		}
		struct tree *tree = copy(change->arena, old);
		tree->values[i] = value;
		return tree;
	}
	if (is_number(word)) {
		diagnostics_error(change->diagnostics, change->place, "`%s` does not exist: `%.*s` is not a list",
			excerpt(change->path).text, n_above, change->path);
		if (*rest && (!old || old->kind == TREE_SCALAR)) {
			advise_whole_list(change, n_above, rest);
		} else if (!old || old->kind == TREE_SCALAR) {
			diagnostics_note(change->diagnostics,
				"only an entry of a list can be replaced: state one, as in `%.*s: [{kind: KIND}]`, or sweep or set `%.*s` itself",
				n_above, change->path, n_above, change->path);
		}
		return NULL;
	}
	struct tree *value = with(change, tree_get(old, word), rest);
	if (!value) {
		return NULL;
	}
	const struct tree *replaced = old && old->kind == TREE_MAP ? tree_get(old, "kind") : old;
	if (!strcmp(word, "kind") && value->kind == TREE_SCALAR && replaced && replaced->kind == TREE_SCALAR) {
		struct tree *kind = arena_new(change->arena, struct tree); /* the old one may be a short form, with a value */
		*kind = *value;
		kind->first_kind = replaced->first_kind ? replaced->first_kind : replaced;
		value = kind;
	}
	struct tree *key = tree_scalar(change->arena, word, change->place);
	if (!old || tree_is_null(old)) {
		return tree_map_of(change->arena, key, value);
	}
	if (old->kind == TREE_SCALAR) {
		struct tree *kind = arena_new(change->arena, struct tree);
		*kind = *old;
		/* `replications: N` is the only short form of a section. read_plugin expands those of plugins, also as a `kind`. */
		bool is_count = n_done == strlen("replications.") && !strncmp(change->path, "replications.", n_done);
		struct tree *name = tree_scalar(change->arena, is_count ? "max" : "kind", old->place);
		struct tree *map = tree_map_of(change->arena, name, kind);
		return tree_map_put(change->arena, map, key, value);
	}
	return tree_map_put(change->arena, old, key, value);
}

struct tree *tree_with(struct arena *arena, const struct tree *root, const char *path, struct tree *value,
	struct place place, struct diagnostics *diagnostics)
{
	struct change change = {arena, value, place, diagnostics, path};
	if (!*path) {
		diagnostics_error(diagnostics, place, "a key is missing");
		return NULL;
	}
	return with(&change, root, path);
}

struct tree *tree_with_below(struct arena *arena, const struct tree *tree, const char *path, size_t n_above,
	struct tree *value, struct diagnostics *diagnostics)
{
	return with(&(struct change){arena, value, value->place, diagnostics, path}, tree, path + n_above);
}

struct place tree_place(const struct tree *root, const char *path)
{
	const struct tree *value = tree_at(root, path);
	return (value ? value : root)->place;
}
