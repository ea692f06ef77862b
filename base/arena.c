#include "sim/arena.h"
#include "base/poison.h"

#include "base/memory.h"
#include "base/system.h"

#include <stdckdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>

/* The header of each block. Its usable memory begins at the next multiple of 64. */
struct arena_block {
	struct arena_block *next;
	size_t size; /* as the arena counts it; ARENA_SPREAD times as much is mapped */
	size_t used; /* bytes that may have been written; the rest is still zeroed */
};

#define ARENA_BLOCK_MIN ((size_t)64 << 10)
#define ARENA_BLOCK_MAX ((size_t)8 << 20)
#define ARENA_HEAD 64
#define ARENA_PAGE 4096
#define ARENA_HUGE_PAGE ((size_t)2 << 20)

/* Limits for the memory that a thread keeps from finished runs. They cover all memory of a small run, so that
 * a sweep of many runs needs no system calls. Mapping and unmapping would stop the other threads, which share
 * page tables, and each page is cleared at its first access. Larger blocks are returned to the system: a run
 * that needs them is long, and may have used little of them. */
#define ARENA_KEPT_BLOCK_MAX ((size_t)8 << 20)
#define ARENA_KEPT_MAX ((size_t)32 << 20)

/* Under the sanitizers, each piece lies twice as far from the start of its block as the arena counts. A poisoned gap of
 * at least its own size then follows it, while `bytes` stays that of other builds. */
#define ARENA_SPREAD ((size_t)(POISONED_FOR_GOOD ? 2 : 1))
#define ARENA_GAP_MAX ((size_t)1 << 20) /* poisoned bytes after a piece whose block is too large to be kept */

static_assert(sizeof(struct arena_block) <= ARENA_HEAD, "the head fits before the first piece");

[[noreturn]] static void arena_out_of_memory(const struct arena *arena, size_t size)
{
	char asked[100];
	snprintf(asked, sizeof(asked), "the system refused another %zu bytes to a run that already uses %zu bytes", size,
		arena->bytes);
	out_of_memory(asked);
}

static void set_poison(void *memory, size_t size, bool is_poisoned)
{
	if (is_poisoned) {
		poison(memory, size);
	} else {
		unpoison(memory, size);
	}
}

/* Poisons all of a block but its head, or takes that back. Poison costs memory, so a very large block gets it only on
 * both sides of its one piece. */
static void block_set_poison(struct arena_block *block, bool is_poisoned)
{
	char *start = (char *)block;
	if (block->size <= ARENA_KEPT_BLOCK_MAX) {
		set_poison(start + ARENA_HEAD, ARENA_SPREAD * block->size - ARENA_HEAD, is_poisoned);
	} else {
		set_poison(start + ARENA_HEAD, ARENA_HEAD, is_poisoned);
		set_poison(start + ARENA_HEAD + block->used, ARENA_GAP_MAX - block->used % ARENA_PAGE, is_poisoned);
	}
}

static void block_unmap(struct arena_block *block)
{
	block_set_poison(block, false);            /* the system may map other memory there */
	unpoison(block, block->size + ARENA_HEAD); /* a piece may have been poisoned later */
	munmap(block, ARENA_SPREAD * block->size);
}

/* Returns the memory of the piece that the arena counts at the address `counted`. */
static void *block_piece(struct arena_block *block, char *counted, size_t size)
{
	char *piece = counted + (ARENA_SPREAD - 1) * (size_t)(counted - (char *)block);
	if (POISONED_FOR_GOOD && block->size <= ARENA_KEPT_BLOCK_MAX) {
		unpoison(piece, size);
	}
	return piece;
}

/* Blocks that this thread's arenas have returned, the latest first. They are cleared when they are reused,
 * which spares the blocks of the last run. */
static thread_local struct kept {
	struct arena_block *first;
	size_t bytes;
} kept;

/* Returns the first kept block of this size, or NULL. The runs of a sweep need the same sizes. */
static struct arena_block *kept_take(size_t size)
{
	if (POISONED_FOR_GOOD && kept.bytes < ARENA_KEPT_MAX / 2) {
		return NULL; /* keep released blocks poisoned while they take little memory */
	}
	for (struct arena_block **at = &kept.first; *at != NULL; at = &(*at)->next) {
		struct arena_block *block = *at;
		if (block->size == size) {
			*at = block->next;
			kept.bytes -= size;
			block_set_poison(block, false);
			memset((char *)block + ARENA_HEAD, 0, ARENA_SPREAD * block->used - ARENA_HEAD);
			return block;
		}
	}
	return NULL;
}

/* Frees the blocks that have been kept longest. */
static void kept_shrink(size_t bytes_max)
{
	size_t bytes = 0;
	struct arena_block **at = &kept.first;
	while (*at != NULL && bytes + (*at)->size <= bytes_max) {
		bytes += (*at)->size;
		at = &(*at)->next;
	}
	struct arena_block *block = *at;
	*at = NULL;
	kept.bytes = bytes;
	while (block != NULL) {
		struct arena_block *next = block->next;
		block_unmap(block);
		block = next;
	}
}

void arena_thread_finish(void)
{
	kept_shrink(0);
}

/* Maps pages directly, which the system zeroes at their first access. calloc could return memory of a
 * finished run and would clear all of it, used or not. */
static struct arena_block *arena_block_add(struct arena *arena, size_t size, size_t used)
{
	struct arena_block *block = size <= ARENA_KEPT_BLOCK_MAX ? kept_take(size) : NULL;
	if (block == NULL) {
		block = system_map(ARENA_SPREAD * size);
		if (block == NULL) {
			arena_out_of_memory(arena, size);
		}
		if (size >= ARENA_HUGE_PAGE && size <= ARENA_BLOCK_MAX) {
			/* Such blocks hold the states of many nodes, which events touch in random order. Larger ones may stay mostly
			 * unused. A refusal only costs time. */
			system_prefer_huge_pages(block, size);
		}
	}
	block->next = arena->blocks;
	block->size = size;
	block->used = used;
	block_set_poison(block, true);
	arena->blocks = block;
	arena->bytes += size;
	return block;
}

/* Records how far the current block for small allocations is filled. */
static void note_filled(struct arena *arena)
{
	if (arena->filling != NULL) {
		arena->filling->used = (size_t)(arena->next - (char *)arena->filling);
	}
}

void arena_finish(struct arena *arena)
{
	note_filled(arena);
	struct arena_block *block = arena->blocks;
	while (block) {
		struct arena_block *next = block->next;
		if (block->size <= ARENA_KEPT_BLOCK_MAX) {
			block_set_poison(block, true);
			block->next = kept.first;
			kept.first = block;
			kept.bytes += block->size;
		} else {
			block_unmap(block);
		}
		block = next;
	}
	if (kept.bytes > ARENA_KEPT_MAX) {
		kept_shrink(ARENA_KEPT_MAX / 2); /* by half at once, so that it happens rarely */
	}
	*arena = (struct arena){0};
}

static char *arena_align(char *p, size_t alignment)
{
	return p + (-(uintptr_t)p & (alignment - 1));
}

/* Allocates memory that does not fit into the current block. Each new block is as large as all earlier ones
 * together, within limits, so that small runs stay small. A piece that would waste much of the current block
 * gets a block of its own, and the current one stays in use. */
static void *arena_alloc_block(struct arena *arena, size_t size)
{
	if (size > PTRDIFF_MAX - ARENA_HEAD - ARENA_PAGE) {
		arena_out_of_memory(arena, size);
	}
	size_t block_size = ARENA_BLOCK_MIN;
	while (block_size < arena->bytes && block_size < ARENA_BLOCK_MAX) {
		block_size *= 2;
	}
	if (size > block_size / 4) {
		size_t own_size = (ARENA_HEAD + size + ARENA_PAGE - 1) & ~(size_t)(ARENA_PAGE - 1);
		struct arena_block *own = arena_block_add(arena, own_size, ARENA_HEAD + size);
		return block_piece(own, (char *)own + ARENA_HEAD, size);
	}
	note_filled(arena);
	arena->filling = arena_block_add(arena, block_size, block_size);
	char *start = (char *)arena->filling;
	arena->next = start + ARENA_HEAD + size;
	arena->end = start + block_size;
	return block_piece(arena->filling, start + ARENA_HEAD, size);
}

void *arena_alloc(struct arena *arena, size_t size)
{
	if (size == 0) {
		void *nothing = arena_alloc(arena, 1); /* a distinct address for each allocation */
		poison(nothing, 1);
		return nothing;
	}
	if (arena->next) {
		/* Blocks begin and end at page boundaries, so alignment never leaves the block. */
		char *piece = arena_align(arena->next, size >= 64 ? 64 : 16);
		if (size <= (size_t)(arena->end - piece)) {
			arena->next = piece + size;
			return block_piece(arena->filling, piece, size);
		}
	}
	return arena_alloc_block(arena, size);
}

char *arena_strdup(struct arena *arena, const char *text)
{
	size_t size = strlen(text) + 1;
	return memcpy(arena_alloc(arena, size), text, size);
}

void *arena_grow(struct arena *arena, void *old, size_t element_size, size_t n_used, size_t n_wanted, size_t *capacity)
{
	assert(element_size > 0);
	assert(n_used <= *capacity);
	if (n_wanted <= *capacity && old) {
		return old;
	}
	size_t n = *capacity < 8 ? 8 : *capacity;
	while (n < n_wanted) {
		n = n > SIZE_MAX / 2 ? n_wanted : n * 2;
	}
	size_t size;
	if (ckd_mul(&size, n, element_size)) {
		arena_out_of_memory(arena, SIZE_MAX);
	}
	void *grown = arena_alloc(arena, size);
	if (n_used > 0) {
		memcpy(grown, old, n_used * element_size);
	}
	if (old != NULL) {
		poison(old, *capacity * element_size);
	}
	*capacity = n;
	return grown;
}
