/* The memory of a script.
 *
 * Most of a script's time would go into malloc, free and the garbage collector. The first 16 MiB of small blocks are
 * therefore cut from chunks, and reused through lists by size. A small script collects when its memory has grown
 * fourfold, and a large one has Lua's usual pause. The limit counts only the bytes that Lua asks for. */
#include "state.h"

#include "base/memory.h"
#include "base/poison.h"

#include <assert.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#define SMALL_SCRIPT_BYTES ((size_t)16 << 20)
#define FIRST_CHUNK_BYTES ((size_t)16 << 10) /* each further chunk is twice as large */
#define LONG_PAUSE 400                       /* in percent of the memory in use after a collection */
#define USUAL_PAUSE 200

/* This only stores a number. It returns false during a collection. */
static bool set_pause(lua_State *lua, int percent)
{
#if LUA_VERSION_NUM == 504
	return lua_gc(lua, LUA_GCSETPAUSE, percent) >= 0;
#else
	return lua_gc(lua, LUA_GCPARAM, LUA_GCPPAUSE, percent) >= 0;
#endif
}

/* List i has blocks of 16 i bytes. */
static size_t list_of(size_t size)
{
	return (size + 15) / 16;
}

/* AddressSanitizer needs to see each block with its exact size, and each `free`. */
static bool has_list(size_t size)
{
	return !POISONED_FOR_GOOD && list_of(size) < N_BLOCK_SIZES;
}

static void *cut(struct small_blocks *small, size_t size)
{
	size_t bytes = 16 * list_of(size);
	if (small->bytes_left < bytes) {
		if (small->n_chunks == N_CHUNKS) {
			small->has_overflowed = true;
			return must(malloc(size));
		}
		small->bytes_left = FIRST_CHUNK_BYTES << small->n_chunks;
		small->chunks[small->n_chunks++] = must(malloc(small->bytes_left));
	}
	small->bytes_left -= bytes;
	return small->chunks[small->n_chunks - 1] + small->bytes_left;
}

static void *take(struct script *script, size_t size)
{
	struct small_blocks *small = &script->small;
	struct image *image = &script->image;
	void **block = has_list(size) ? small->first_free[list_of(size)] : NULL;
	if (block != NULL) {
		small->first_free[list_of(size)] = *block;
		return block;
	}
	if (image->is_open && 16 * list_of(size) <= image->capacity - image->n_used) {
		char *begin = image->begin + image->n_used;
		image->n_used += 16 * list_of(size);
		return begin;
	}
	image->is_open = false;
	return has_list(size) ? cut(small, size) : must(malloc(size));
}

static bool is_in_image(const struct script *script, const void *block)
{
	return (uintptr_t)block - (uintptr_t)script->image.begin < script->image.n_used;
}

static bool is_in_chunk(const struct small_blocks *small, const void *block)
{
	for (size_t i = small->n_chunks; i-- > 0;) {
		if ((uintptr_t)block - (uintptr_t)small->chunks[i] < FIRST_CHUNK_BYTES << i) {
			return true;
		}
	}
	return false;
}

static void give_back(struct script *script, void **block, size_t size)
{
	struct small_blocks *small = &script->small;
	if (!has_list(size) || (small->has_overflowed && !is_in_chunk(small, block))) {
		if (!is_in_image(script, block)) {
			free(block);
		}
		return;
	}
	*block = small->first_free[list_of(size)];
	small->first_free[list_of(size)] = block;
}

void *script_allocate(void *data, void *old, size_t old_size, size_t size)
{
	struct script *script = data;
	old_size = old == NULL ? 0 : old_size;
	if (size == 0) {
		if (old != NULL) {
			give_back(script, old, old_size);
		}
		script->bytes -= old_size;
		return NULL;
	}
	if (size > old_size) {
		if (size - old_size > SCRIPT_BYTES_MAX - script->bytes) {
			return NULL;
		}
		script->work_left -= (int64_t)(size - old_size);
	}
	script->bytes += size - old_size;
	if (script->bytes > SMALL_SCRIPT_BYTES && !script->is_large) {
		script->is_large = set_pause(script->lua, USUAL_PAUSE);
	}
	if (old == NULL) {
		return take(script, size);
	}
	if (!has_list(old_size) && !has_list(size) && !is_in_image(script, old)) {
		return must(realloc(old, size));
	}
	void *block = memcpy(take(script, size), old, size < old_size ? size : old_size);
	give_back(script, old, old_size);
	return block;
}

void script_collect_seldom(struct script *script)
{
	set_pause(script->lua, LONG_PAUSE);
}

void script_collect_often(struct script *script)
{
	set_pause(script->lua, USUAL_PAUSE);
}

void script_free_chunks(struct script *script)
{
	assert(script->bytes == 0);
	for (size_t i = 0; i < script->small.n_chunks; i++) {
		free(script->small.chunks[i]);
	}
}
