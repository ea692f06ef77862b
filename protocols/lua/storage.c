/* Stable storage: the call `stored`.
 *
 * If writes take no time and the disk never fails, nothing happens until a crash: the stored tables are then copied into a new
 * Lua state. Otherwise each call that sends a message is followed by an image of all stored tables. If the image has changed,
 * it is written as one record, and the messages wait until the disk reports the write. Changes during a write share the next
 * one. Tables that are stored "in background" are always copied at the crash. */
#include "values.h"

#include "base/memory.h"

#include <stdlib.h>

/* In Lua's registry: the lists of stored tables. */
static const char *const lists[] = {"synod.stored", "synod.stored in background"};
enum { SYNCED, BACKGROUND, LISTS };

struct image {
	struct disk_record record; /* first, since the disk returns it */
	struct image *next;        /* on the device */
	size_t n;
	char bytes[];
};

struct letter {
	uint32_t n_receivers;
	struct message message;
};

struct storage {
	bool writes;
	bool writing, must_check;
	struct image *safe[LISTS];  /* what survives a crash; NULL: the tables as the script declares them */
	size_t restored[LISTS];     /* bytes of these that `stored` has returned */
	struct image *first, *last; /* on the device, and not safe yet */
	struct image *unwritten;    /* waits for the device */
	struct letter *outbox;
	size_t n_letters, n_covered, capacity; /* the first n_covered wait only for the present write */
	uint32_t *receivers;                   /* of all letters, in their order */
	size_t n_receivers, receivers_capacity;
	size_t image_bytes;
};

void scripted_storage_start(struct node *node)
{
	struct storage *storage = memory_zeroed(1, sizeof(*storage));
	storage->writes = node_stores(node, &((const struct scripted_settings *)node->settings)->write_delay);
	((struct scripted_node *)node->state)->storage = storage;
}

bool scripted_writes(const struct scripted_node *state)
{
	return state->storage != NULL && state->storage->writes;
}

int scripted_stored(lua_State *lua)
{
	static const char *const options[] = {"at once", "in background", NULL};
	const struct scripted_context *context = script_context(lua);
	const struct scripted_node *state = context->node == NULL ? NULL : context->node->state;
	luaL_checktype(lua, 1, LUA_TTABLE);
	int list = luaL_checkoption(lua, 2, options[SYNCED], options);
	lua_settop(lua, 1);
	if (state != NULL && state->handling) {
		return luaL_error(lua, "`stored` must be called where the file begins, not in a function");
	}
	if (context->made != NULL && context->made->file == NULL) {
		context->made->stores |= list == SYNCED;
	}
	if (state == NULL || state->storage == NULL) {
		return 1;
	}
	struct storage *storage = state->storage;
	const struct image *image = storage->safe[list];
	if (image != NULL && storage->restored[list] < image->n) {
		storage->restored[list] = (size_t)(value_push(lua, image->bytes + storage->restored[list]) - image->bytes);
	}
	luaL_getsubtable(lua, LUA_REGISTRYINDEX, lists[list]);
	lua_pushvalue(lua, -2);
	lua_rawseti(lua, -2, (lua_Integer)lua_rawlen(lua, -2) + 1);
	lua_pop(lua, 1);
	return 1;
}

/* Writes the tables of the list at the first argument into the node's buffer, and returns the number of bytes. */
static int put_tables(lua_State *lua)
{
	const struct scripted_context *context = script_context(lua);
	struct writer writer = writer_make(lua, context->node, "a stored table");
	luaL_getsubtable(lua, LUA_REGISTRYINDEX, lists[lua_tointeger(lua, 1)]);
	for (lua_Integer i = 1; lua_rawgeti(lua, 2, i) != LUA_TNIL; i++) {
		value_put(&writer, 3, false);
		lua_pop(lua, 1);
	}
	lua_pushinteger(lua, (lua_Integer)writer.n);
	return 1;
}

static struct image *take_image(struct node *node, int list, char why[SCRIPT_WHY])
{
	const struct scripted_node *state = node->state;
	lua_pushcfunction(state->lua, put_tables);
	lua_pushinteger(state->lua, list);
	if (!script_call(state->script, 1, 1, why)) {
		return NULL;
	}
	size_t n = (size_t)lua_tointeger(state->lua, -1);
	lua_pop(state->lua, 1);
	struct image *image = memory_zeroed(1, sizeof(*image) + n);
	image->record.n_parts = 1;
	image->n = n;
	if (n > 0) {
		memcpy(image->bytes, state->buffer, n);
	}
	state->storage->image_bytes += n;
	return image;
}

static void replace(struct storage *storage, struct image **place, struct image *image)
{
	storage->image_bytes -= *place == NULL ? 0 : (*place)->n;
	free(*place);
	*place = image;
}

/* The device has returned its first record. */
static void take_back(struct storage *storage, struct disk_record *record, bool survives)
{
	struct image *image = storage->first;
	assert(record == &image->record);
	storage->first = image->next;
	storage->last = storage->first == NULL ? NULL : storage->last;
	if (survives) {
		replace(storage, &storage->safe[SYNCED], image);
	} else {
		replace(storage, &image, NULL);
	}
}

void scripted_hold(struct node *node, const uint32_t *to, uint32_t n, const struct message *content)
{
	struct storage *storage = ((struct scripted_node *)node->state)->storage;
	storage->outbox = memory_grow(storage->outbox, sizeof(struct letter), storage->n_letters + 1, &storage->capacity);
	storage->outbox[storage->n_letters++] = (struct letter){n, *content};
	storage->receivers = memory_grow(
		storage->receivers, sizeof(*to), storage->n_receivers + n, &storage->receivers_capacity);
	memcpy(storage->receivers + storage->n_receivers, to, n * sizeof(*to));
	storage->n_receivers += n;
	storage->must_check = true;
}

static void release(struct node *node, struct storage *storage, size_t n)
{
	const uint32_t *to = storage->receivers;
	for (size_t i = 0; i < n; i++) {
		const struct letter *letter = &storage->outbox[i];
		scripted_emit(node, to, letter->n_receivers, &letter->message);
		to += letter->n_receivers;
		storage->n_receivers -= letter->n_receivers;
	}
	storage->n_letters -= n;
	storage->n_covered = 0;
	if (n > 0) {
		memmove(storage->outbox, storage->outbox + n, storage->n_letters * sizeof(struct letter));
		memmove(storage->receivers, to, storage->n_receivers * sizeof(*to));
	}
}

/* Begins the next write, or sends the messages that need none. */
static void proceed(struct node *node, struct storage *storage)
{
	if (storage->writing) {
		storage->n_covered = storage->unwritten == NULL ? storage->n_letters : storage->n_covered;
		return;
	}
	if (storage->unwritten == NULL) {
		release(node, storage, storage->n_letters);
		return;
	}
	struct image *image = storage->unwritten;
	*(storage->last == NULL ? &storage->first : &storage->last->next) = image;
	storage->last = image;
	storage->unwritten = NULL;
	storage->writing = true;
	storage->n_covered = storage->n_letters;
	node_write(node, &((const struct scripted_settings *)node->settings)->write_delay, &image->record,
		node_message(node, MESSAGE_PROTOCOL + scripted_protocol_of(node)->n_kinds, CLASS_CONTROL, 0));
}

static const struct image *latest(const struct storage *storage)
{
	if (storage->unwritten != NULL) {
		return storage->unwritten;
	}
	return storage->last != NULL ? storage->last : storage->safe[SYNCED];
}

bool scripted_sync(struct node *node, char why[SCRIPT_WHY])
{
	struct storage *storage = ((struct scripted_node *)node->state)->storage;
	const struct image *before = latest(storage);
	if (!storage->writes || (!storage->must_check && before != NULL)) {
		return true;
	}
	storage->must_check = false;
	struct image *image = take_image(node, SYNCED, why);
	if (image == NULL) {
		return false;
	}
	if (before == NULL) { /* the file has just run */
		storage->safe[SYNCED] = image;
	} else if (values_hash(before->bytes, before->n) != values_hash(image->bytes, image->n)) {
		replace(storage, &storage->unwritten, image);
	} else {
		replace(storage, &image, NULL);
	}
	proceed(node, storage);
	return true;
}

void scripted_written(struct node *node)
{
	struct storage *storage = ((struct scripted_node *)node->state)->storage;
	for (struct disk_record *record = node_settled(node); record != NULL; record = node_settled(node)) {
		take_back(storage, record, true);
	}
	storage->writing = false;
	release(node, storage, storage->n_covered);
	proceed(node, storage);
}

bool scripted_survive(struct node *node, char why[SCRIPT_WHY])
{
	struct storage *storage = ((struct scripted_node *)node->state)->storage;
	while (storage->first != NULL) {
		struct disk_record *record = node_survivor(node);
		take_back(storage, record, record->n_left > 0);
	}
	replace(storage, &storage->unwritten, NULL);
	storage->n_letters = storage->n_covered = storage->n_receivers = 0;
	storage->writing = storage->must_check = false;
	for (int list = 0; list < LISTS; list++) {
		storage->restored[list] = 0;
		if (node_wiped(node)) {
			replace(storage, &storage->safe[list], NULL);
		} else if (list == BACKGROUND || !storage->writes) {
			replace(storage, &storage->safe[list], take_image(node, list, why));
			if (storage->safe[list] == NULL) {
				return false;
			}
		}
	}
	return true;
}

size_t scripted_storage_bytes(const struct scripted_node *state)
{
	const struct storage *storage = state->storage;
	if (storage == NULL) {
		return 0;
	}
	return storage->image_bytes + storage->capacity * sizeof(struct letter) +
		storage->receivers_capacity * sizeof(uint32_t);
}

void scripted_storage_finish(struct scripted_node *state)
{
	struct storage *storage = state->storage;
	if (storage == NULL) {
		return;
	}
	while (storage->first != NULL) {
		take_back(storage, &storage->first->record, false);
	}
	free(storage->unwritten);
	free(storage->safe[SYNCED]);
	free(storage->safe[BACKGROUND]);
	free(storage->outbox);
	free(storage->receivers);
	free(storage);
}
