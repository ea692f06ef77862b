/* A YAML text as a tree of maps, lists and scalars with their positions.
 *
 * Trees are made from libyaml's events, not from its documents. The reader expands aliases and merge keys. It refuses
 * unsupported features (most tags, a second document, duplicate keys) and texts that are too large or too
 * deep. Scalars keep their text, which the schema interprets later.
 *
 * Trees are immutable. `tree_with` makes a new tree that shares all nodes outside the changed path, so that
 * each point of a sweep needs only a few small copies. All memory comes from an arena. */
#ifndef TREE_H
#define TREE_H

#include "diagnostics.h"

#include "sim/arena.h"

#define SCENARIO_BYTES_MAX 1000000                   /* for a file */
#define TREE_BYTES_MAX (SCENARIO_BYTES_MAX + 200000) /* with the defaults that result files add */
#define TREE_DEPTH_MAX 64

enum tree_kind {
	TREE_SCALAR,
	TREE_LIST,
	TREE_MAP,
	TREE_BAD, /* a refused part, for which no further errors are reported */
};

struct tree {
	enum tree_kind kind;
	bool quoted;        /* a scalar in quotes or a block scalar, whose text is taken literally */
	bool expanded;      /* of a root: the text has anchors, tags or merge keys, which the tree lacks */
	const char *text;   /* TREE_SCALAR: never NULL, without NUL characters */
	size_t n;           /* entries of a list or map */
	struct tree **keys; /* TREE_MAP: scalars */
	struct tree **values;
	struct place place; /* its beginning */
	const struct tree
		*first_kind; /* of a `kind` that was set by its path: the first scalar that it replaced, or NULL */
};

/* Reads one document. Returns NULL if it is empty or unreadable. Errors go to `diagnostics`. A tree that is
 * returned despite errors can still be checked, to find the other errors in the file. */
struct tree *tree_parse(struct arena *arena, const struct source *source, struct diagnostics *diagnostics);

/* The value of a key of a map, or NULL. */
struct tree *tree_get(const struct tree *map, const char *key);
/* The place of the value at a dotted path, or of the root if a default stands for it. */
struct place tree_place(const struct tree *root, const char *path);
/* The node of a map's key, or NULL. */
struct tree *tree_key(const struct tree *map, const char *key);

/* The value at a dotted path such as attacks.0.fraction, or NULL. */
const struct tree *tree_at(const struct tree *root, const char *path);

/* The text of a scalar, or of the key `kind` of a map, such as a plugin's name. Otherwise, and for NULL, it is "". */
const char *tree_kind_text(const struct tree *value);

/* Reports the repeated keys of a map and removes them, so that its readers can rely on distinct keys even after an error. */
void tree_check_keys(struct tree *map, struct diagnostics *diagnostics);

/* Is the value empty, `~` or `null`? */
bool tree_is_null(const struct tree *tree);

struct tree *tree_scalar(struct arena *arena, const char *text, struct place place);
/* A map with the single entry `key: value`, at the value's position. */
struct tree *tree_map_of(struct arena *arena, struct tree *key, struct tree *value);
/* A list with the single entry `value`. */
struct tree *tree_list_of(struct arena *arena, const struct tree *value);
/* `map` with one more entry, or with a new value for an existing key. */
struct tree *tree_map_put(struct arena *arena, const struct tree *map, struct tree *key, struct tree *value);
/* `map` without the key. */
struct tree *tree_map_remove(struct arena *arena, const struct tree *map, const char *key);

/* `root` with `value` at a dotted path. Missing maps are created, and a plugin written as its kind alone
 * becomes a map with that kind. New keys get the position `place`. Returns NULL with an error if the path is
 * invalid. */
struct tree *tree_with(struct arena *arena, const struct tree *root, const char *path, struct tree *value,
	struct place place, struct diagnostics *diagnostics);
/* The same for the tree that the first `n_above` bytes of the path lead to. Errors name the whole path. */
struct tree *tree_with_below(struct arena *arena, const struct tree *tree, const char *path, size_t n_above,
	struct tree *value, struct diagnostics *diagnostics);

/* A copy of text[0..n). */
char *text_part(struct arena *arena, const char *text, size_t n);

/* A growing text. */
struct text {
	char *bytes; /* from malloc, ends with NUL; NULL while empty */
	size_t n, capacity;
};

void text_add(struct text *text, const char *more);
void text_add_n(struct text *text, const char *more, size_t n);
void text_free(struct text *text);

/* Appends the tree in block style, with `depth` levels of indentation. */
void tree_emit(const struct tree *tree, unsigned depth, struct text *out);
/* Appends the tree on one line, `{kind: pbft, batch: 8}`. */
void tree_emit_flow(const struct tree *tree, struct text *out);
/* The same line as a text in the arena. */
const char *tree_flow_text(struct arena *arena, const struct tree *tree);
/* Appends a scalar's text, quoted if it would otherwise read differently in block or flow style. */
void tree_emit_scalar(const char *scalar, struct text *out);

#endif
