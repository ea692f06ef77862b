/* A ring of elements numbered from 1, whose oldest elements may be dropped. Element i is at [recent_at(i,
 * capacity)]; as long as no element is dropped, this is a plain array. Memory comes from the arena. When the ring
 * grows, the old array stays valid for messages that point into it. */
#ifndef PROTOCOLS_RECENT_H
#define PROTOCOLS_RECENT_H

#include "sim/arena.h"

#include <string.h>

#define RECENT_MIN 8
/* The rings of all validators grow together and lie one after another. Without this cache line between them, their current
 * elements would compete for the same few sets of the processor's cache. */
#define RECENT_STAGGER_BYTES 64

static inline size_t recent_at(uint64_t number, size_t capacity)
{
	return (size_t)(number - 1) & (capacity - 1);
}

/* Returns memory that has room for element last + 1. The elements first .. last are kept. */
static inline void *recent_grow(
	struct arena *arena, void *old, size_t element_size, uint64_t first, uint64_t last, size_t *capacity)
{
	if (last + 1 - first < *capacity) {
		return old;
	}
	size_t n = *capacity == 0 ? RECENT_MIN : *capacity * 2;
	char *grown = arena_alloc(arena, n * element_size + RECENT_STAGGER_BYTES);
	for (uint64_t i = first; i <= last;) {
		size_t at = recent_at(i, *capacity);
		size_t n_adjacent = last + 1 - i < *capacity - at ? (size_t)(last + 1 - i) : *capacity - at;
		memcpy(grown + recent_at(i, n) * element_size, (char *)old + at * element_size, n_adjacent * element_size);
		i += n_adjacent;
	}
	*capacity = n;
	return grown;
}

#endif
