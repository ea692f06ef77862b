/* An arena: a region of memory that grows and is freed as a whole.
 *
 * All memory of a run comes from its world's arena and lasts until the end of the run. Nothing is freed
 * individually, which rules out leaks and use after free within a run. Blocks come zeroed from the system,
 * and untouched pages cost nothing, so a large ring of slots is cheap until it is used. Running out of memory
 * ends the program with a message, since a simulation could do nothing else. */
#ifndef SIM_ARENA_H
#define SIM_ARENA_H

#include "sim/types.h"

#pragma GCC visibility push(default)

struct arena_block;

struct arena {
	struct arena_block *blocks, *filling; /* all blocks, and the current one for small allocations */
	char *next, *end;
	size_t bytes; /* total allocated from the system */
};

/* A zeroed arena is ready for use. `arena_finish` accepts a zeroed arena and leaves a zeroed one. */
void arena_finish(struct arena *arena);

/* Frees the memory that this thread has kept from finished arenas for later ones (4 MiB at most). Call it
 * before the thread ends. */
void arena_thread_finish(void);

/* Returns `size` zeroed bytes aligned to 16 (to 64 where size >= 64). Never NULL. */
void *arena_alloc(struct arena *arena, size_t size);

char *arena_strdup(struct arena *arena, const char *text);

#define arena_new(arena, type) ((type *)arena_alloc((arena), sizeof(type)))
#define arena_array(arena, type, n) ((type *)arena_alloc((arena), sizeof(type) * (size_t)(n)))

/* Returns memory for at least n_wanted elements, beginning with the n_used old ones, and updates *capacity.
 * It grows by doubling. The old memory stays in the arena, but a build with sanitizers poisons it. */
void *arena_grow(struct arena *arena, void *old, size_t element_size, size_t n_used, size_t n_wanted, size_t *capacity);

#pragma GCC visibility pop

#endif
