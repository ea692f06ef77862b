/* States that have their library and their compiled code already.
 *
 * A search opens a state for each validator of each short run, and preparing it costs more than many runs. The first blocks
 * of a state therefore lie in one piece of memory, the *image*, of which a copy is made when the state is prepared. A closed state
 * waits in its thread, and is opened again by copying this back. It then equals a new state in every byte, so that no result
 * depends on earlier runs. */
#include "state.h"

#include "base/memory.h"
#include "base/poison.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define IMAGES_MAX 64                    /* of a thread; larger clusters have long runs */
#define LIBRARY_BYTES ((size_t)64 << 10) /* of an image, for the functions of every script */
#define BYTES_OF_CODE_BYTE 8

struct prepared_copy {
	struct script script;
	uint64_t serial; /* of the file, which may be gone */
	char image[];
};

static thread_local struct script *waiting[IMAGES_MAX];
static thread_local int n_waiting, n_images; /* the second: also those in use */
static pthread_key_t at_end;
static pthread_once_t once = PTHREAD_ONCE_INIT;

static void destroy(struct script *script)
{
	n_images -= script->image.begin != NULL;
	free(script->image.begin);
	free(script->copy);
	free(script);
}

static void destroy_waiting(void *unused)
{
	while (n_waiting > 0) {
		destroy(waiting[--n_waiting]);
	}
}

static void make_key(void)
{
	pthread_key_create(&at_end, destroy_waiting);
}

struct script *script_reuse(const struct script_file *file)
{
	for (int i = n_waiting; i-- > 0;) {
		struct script *script = waiting[i];
		if (script->copy->serial == file->serial) {
			waiting[i] = waiting[--n_waiting];
			*script = script->copy->script;
			memcpy(script->image.begin, script->copy->image, script->image.n_used);
			return script;
		}
	}
	return NULL;
}

/* A file that is still being read has no compiled code. AddressSanitizer needs to see each block. */
struct script *script_create(const struct script_file *file)
{
	struct script *script = memory_zeroed(1, sizeof(*script));
	script->file = file;
	if (n_images >= IMAGES_MAX && n_waiting > 0) {
		destroy(waiting[0]); /* of another file */
		waiting[0] = waiting[--n_waiting];
	}
	if (file->params == NULL || POISONED_FOR_GOOD || n_images >= IMAGES_MAX) {
		return script;
	}
	size_t code_bytes = file->n_bytes;
	for (const struct script_library *library = file->libraries; library != NULL; library = library->next) {
		code_bytes += library->n_bytes;
	}
	script->image.capacity = LIBRARY_BYTES + BYTES_OF_CODE_BYTE * code_bytes;
	script->image.begin = must(malloc(script->image.capacity));
	script->image.is_open = true;
	n_images++;
	return script;
}

void script_copy_prepared(struct script *script)
{
	assert(script->copy == NULL);
	if (!script->image.is_open) {
		return; /* some blocks lie outside it */
	}
	assert(script->small.n_chunks == 0);
	script->image.is_open = false;
	script->copy = must(malloc(sizeof(*script->copy) + script->image.n_used));
	script->copy->script = *script;
	script->copy->serial = script->file->serial;
	memcpy(script->copy->image, script->image.begin, script->image.n_used);
}

void script_retire(struct script *script)
{
	if (script->copy == NULL || n_waiting == IMAGES_MAX) {
		destroy(script);
		return;
	}
	pthread_once(&once, make_key);
	pthread_setspecific(at_end, waiting);
	waiting[n_waiting++] = script;
}
