/* Interned blocks: immutable memory blocks without duplicates.
 *
 * The points of a sweep differ in few settings and share the others, so that a point needs little more memory
 * than its `struct scenario`. Blocks live as long as the arena. */
#ifndef INTERN_H
#define INTERN_H

#include "sim/arena.h"

struct interned {
	struct arena *arena;
	struct interned_block *entries; /* a hash table with open addressing, at most half full */
	size_t n, capacity;
};

/* Frees the index, but not the blocks. */
void interned_finish(struct interned *interned);

/* Returns a block that equals bytes[0..n), or NULL if n is 0. */
const void *intern(struct interned *interned, const void *bytes, size_t n);
const char *intern_text(struct interned *interned, const char *text);

/* Only for hash tables. The value must not affect output or files. */
uint64_t intern_hash(const void *bytes, size_t n);

#endif
