#include "engine/ring.h"

#include "base/memory.h"
#include "base/system.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#define RING_MIN 16
/* Rings of at least this many bytes use pages directly from the system. Pages cost nothing until they are used,
 * and they grow without a copy. */
#define RING_MAPPED ((size_t)1 << 20)

static char *extend(void *old, size_t from, size_t to)
{
	unpoison(old, from);
	if (from >= RING_MAPPED) {
		return must(system_map_more(old, from, to));
	}
	char *memory = to >= RING_MAPPED ? must(system_map(to)) : memory_zeroed(1, to);
	if (from > 0) {
		memcpy(memory, old, from);
	}
	free(old);
	return memory;
}

void *ring_grow_more(void *ring, size_t element_size, uint64_t first, uint64_t end, size_t *capacity)
{
	while (end > first && end - first > *capacity) {
		size_t n = *capacity, more = n == 0 ? RING_MIN : n * 2;
		char *grown = ring = extend(ring, n * element_size, more * element_size);
		/* The elements that belong in the second half lie next to each other in the first. */
		size_t at = first & (more - 1);
		size_t from = at < n ? 0 : at - n, to = at < n ? at : n;
		if (first > 0 && n > 0 && to > from) {
			memcpy(grown + (n + from) * element_size, grown + from * element_size, (to - from) * element_size);
			memset(grown + from * element_size, 0, (to - from) * element_size);
		}
		*capacity = more;
	}
	return ring;
}

void ring_forget(void *ring, size_t element_size, uint64_t from, uint64_t to, size_t capacity, bool made)
{
	to = to > from && to - from > capacity ? from + capacity : to; /* it has never held more elements */
	while (from < to) {
		size_t at = from & (capacity - 1);
		uint64_t n = to - from < capacity - at ? to - from : capacity - at;
		memset((char *)ring + at * element_size, 0, n * element_size);
		if (made) {
			poison((char *)ring + at * element_size, n * element_size);
		}
		from += n;
	}
}

void ring_free(void *ring, size_t element_size, size_t capacity)
{
	unpoison(ring, capacity * element_size);
	if (capacity * element_size >= RING_MAPPED) {
		munmap(ring, capacity * element_size);
	} else {
		free(ring);
	}
}
