#include "base/memory.h"

#include "base/cleanup.h"

#include <stdckdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Arrays of at least this many bytes grow by a quarter, since doubling might exceed the available memory. */
#define GROW_SLOWLY ((size_t)1 << 20)

/* `exit` would run handlers while other threads' runs continue, and the output that they have written must stay. */
[[noreturn]] void out_of_memory(const char *asked)
{
	fprintf(stderr, "synod: out of memory%s%s\n", asked == NULL ? "" : ": ", asked == NULL ? "" : asked);
	cleanup_now();
	_Exit(3);
}

void *memory_resize(void *old, size_t bytes)
{
	return must(realloc(old, bytes > 0 ? bytes : 1));
}

void *memory_zeroed(size_t n, size_t size)
{
	return must(calloc(n > 0 ? n : 1, size > 0 ? size : 1));
}

char *memory_copy_text(const char *text)
{
	return must(strdup(text));
}

void *memory_grow_more(void *old, size_t size, size_t n, size_t *capacity)
{
	size_t wanted = *capacity < 16 ? 16 : *capacity, bytes;
	while (wanted < n || wanted == *capacity) {
		wanted += wanted > GROW_SLOWLY / size ? wanted / 4 : wanted;
	}
	if (ckd_mul(&bytes, wanted, size)) {
		out_of_memory("more than can be addressed");
	}
	char *memory = memory_resize(old, bytes);
	memset(memory + *capacity * size, 0, bytes - *capacity * size);
	*capacity = wanted;
	return memory;
}
