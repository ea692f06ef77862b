#include "intern.h"

#include "base/memory.h"

#include <stdlib.h>
#include <string.h>

struct interned_block {
	uint64_t hash;
	size_t n;
	const void *bytes; /* NULL: free */
};

/* FNV-1a, 64 bits: http://www.isthe.com/chongo/tech/comp/fnv. The hash only affects positions in this table,
 * never any output. */
uint64_t intern_hash(const void *data, size_t n)
{
	const unsigned char *bytes = data;
	uint64_t hash = UINT64_C(0xcbf29ce484222325);
	for (size_t i = 0; i < n; i++) {
		hash = (hash ^ bytes[i]) * UINT64_C(0x100000001b3);
	}
	return hash ^ hash >> 32;
}

static void grow(struct interned *interned)
{
	size_t capacity = interned->capacity ? interned->capacity * 2 : 256;
	struct interned_block *entries = memory_zeroed(capacity, sizeof(*entries));
	for (size_t i = 0; i < interned->capacity; i++) {
		if (interned->entries[i].bytes) {
			size_t at = interned->entries[i].hash & (capacity - 1);
			while (entries[at].bytes) {
				at = (at + 1) & (capacity - 1);
			}
			entries[at] = interned->entries[i];
		}
	}
	free(interned->entries);
	interned->entries = entries;
	interned->capacity = capacity;
}

const void *intern(struct interned *interned, const void *bytes, size_t n)
{
	if (n == 0) {
		return NULL;
	}
	if (interned->n * 2 >= interned->capacity) {
		grow(interned);
	}
	uint64_t hash = intern_hash(bytes, n);
	size_t at = hash & (interned->capacity - 1);
	for (; interned->entries[at].bytes; at = (at + 1) & (interned->capacity - 1)) {
		const struct interned_block *entry = &interned->entries[at];
		if (entry->hash == hash && entry->n == n && !memcmp(entry->bytes, bytes, n)) {
			return entry->bytes;
		}
	}
	void *block = arena_alloc(interned->arena, n);
	memcpy(block, bytes, n);
	interned->entries[at] = (struct interned_block){hash, n, block};
	interned->n++;
	return block;
}

const char *intern_text(struct interned *interned, const char *text)
{
	return intern(interned, text, strlen(text) + 1);
}

void interned_finish(struct interned *interned)
{
	free(interned->entries);
	interned->entries = NULL;
	interned->n = interned->capacity = 0;
}
