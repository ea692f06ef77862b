/* YAML's anchors, aliases and merge keys, which the parser expands at once. All memory comes from the arena. */
#ifndef TREE_ALIASES_H
#define TREE_ALIASES_H

#include "tables/cells.h"
#include "tree.h"

/* Set the first three members, and zero the others. */
struct anchors {
	struct arena *arena;
	struct diagnostics *diagnostics;
	size_t n_bytes; /* of the text, with about those that the aliases so far would take if written out */
	struct name_index names;
	const struct tree **trees; /* by name: the latest value; NULL while it is being read */
	size_t capacity;
};

/* Call it with the tree NULL when the value begins, and again when it is complete. The name may be NULL. */
void anchor_set(struct anchors *anchors, const char *name, const struct tree *tree);
/* A copy of the anchor's value for an alias at this depth. NULL: an error has been reported. */
struct tree *alias_expand(struct anchors *anchors, const char *name, struct place place, unsigned depth);
/* Replaces `<<` by the keys of its maps, in the order of PyYAML. The map's own values win, and then those of earlier maps.
 * Returns whether it had this key. */
bool merge_keys(struct anchors *anchors, struct tree *map);

#endif
