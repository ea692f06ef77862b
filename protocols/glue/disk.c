/* A library's files on the validator's device (node_write). Each sync is one write of the device, whose parts are the
 * records that it covers. The device chooses among the waiting syncs, so that a library cannot rely on an order between files. */
#include "host.h"

struct held_message {
	struct held_message *next;
	uint32_t to;
	struct message content;
};

struct glue_sync {
	struct disk_record write; /* first, since the device returns its address */
	struct glue_sync *next;
	struct glue_file *file;
	size_t begin, end; /* the numbers of its records */
	bool blocks;
	void (*done)(void *context);
	void *context;
	struct held_message *held, **held_end;
};

static struct glue_disk *own_disk(void)
{
	return &glue_host_of(glue_node())->disk;
}

static struct glue_file *own_file(unsigned number)
{
	if (number >= GLUE_FILES) {
		glue_fail("file %u does not exist: the disk has the files 0 to %d", number, GLUE_FILES - 1);
	}
	return &own_disk()->files[number];
}

void glue_write(unsigned file, const void *bytes, size_t size)
{
	struct glue_file *own = own_file(file);
	own->records = arena_grow(node_arena(glue_node()), own->records, sizeof(const struct glue_bytes *), own->n_written,
		own->n_written + 1, &own->capacity);
	own->records[own->n_written++] = glue_copy(bytes, size);
}

const void *glue_read(unsigned file, size_t i, size_t *size)
{
	const struct glue_file *own = own_file(file);
	if (i >= own->n_written) {
		return NULL;
	}
	if (size != NULL) {
		*size = own->records[i]->size;
	}
	return own->records[i]->bytes;
}

static void begin_write(struct glue_sync *sync)
{
	struct node *node = glue_node();
	const struct glue_settings *settings = node->settings;
	sync->write.n_parts = sync->end > sync->begin ? (uint32_t)(sync->end - sync->begin) : 1;
	node_write(node, &settings->write_delay, &sync->write, node_message(node, GLUE_SYNCED, CLASS_CONTROL, 0));
}

static struct glue_sync *add_sync(struct glue_file *file, void (*done)(void *context), void *context)
{
	struct glue_disk *disk = own_disk();
	struct glue_sync *sync = arena_new(node_arena(glue_node()), struct glue_sync);
	*sync = (struct glue_sync){
		.file = file, .begin = file->n_syncing, .end = file->n_written, .done = done, .context = context};
	sync->held_end = &sync->held;
	file->n_syncing = file->n_written;
	if (disk->first == NULL) {
		disk->first = sync;
		begin_write(sync);
	} else {
		disk->last->next = sync;
	}
	disk->last = sync;
	return sync;
}

void glue_sync_later(unsigned file, void (*done)(void *context), void *context)
{
	add_sync(own_file(file), done, context);
}

/* The library goes on at once, and may commit because of these records. A crash during the write therefore counts as one
 * after it. A disk with a cache breaks this promise on purpose. */
void glue_sync(unsigned file)
{
	struct glue_file *own = own_file(file);
	own_disk()->blocking = add_sync(own, NULL, NULL);
	own_disk()->blocking->blocks = true;
	if (!node_caches(glue_node())) {
		own->n_safe = own->n_written;
	}
}

static void send_now(uint32_t to, const struct message *content)
{
	struct message *message = node_message(glue_node(), content->kind, content->class, content->size_bytes);
	message->view = content->view;
	message->instance = content->instance;
	message->digest = content->digest;
	message->body = content->body;
	node_send(glue_node(), to, message);
}

void glue_disk_send(uint32_t to, const struct message *content)
{
	struct glue_sync *blocking = own_disk()->blocking;
	if (blocking == NULL) {
		send_now(to, content);
		return;
	}
	struct held_message *held = arena_new(node_arena(glue_node()), struct held_message);
	*held = (struct held_message){.to = to, .content = *content};
	*blocking->held_end = held;
	blocking->held_end = &held->next;
}

/* Records behind a lost one are lost as well. */
static void keep_parts(const struct disk_record *write, uint32_t n_parts)
{
	const struct glue_sync *sync = (const void *)write;
	size_t end = n_parts == write->n_parts ? sync->end : sync->begin + n_parts;
	if (sync->begin <= sync->file->n_safe && end > sync->file->n_safe) {
		sync->file->n_safe = end;
	}
}

/* Moves the oldest sync of a random file to the front. Nothing overtakes a blocking sync, since the library would have asked
 * for it only afterwards. */
static void choose_next(struct glue_disk *disk)
{
	struct glue_sync *before[GLUE_FILES]; /* of each sync that may overtake the first */
	bool waits[GLUE_FILES] = {false};
	size_t n = 0;
	for (struct glue_sync *sync = disk->first; !sync->blocks && sync->next != NULL; sync = sync->next) {
		waits[sync->file - disk->files] = true;
		if (!waits[sync->next->file - disk->files]) {
			before[n++] = sync;
		}
	}
	size_t choice = n > 0 ? glue_random(n + 1) : 0;
	if (choice < n) {
		struct glue_sync *chosen = before[choice]->next;
		before[choice]->next = chosen->next;
		disk->last = disk->last == chosen ? before[choice] : disk->last;
		chosen->next = disk->first;
		disk->first = chosen;
	}
}

void glue_disk_synced(void)
{
	struct glue_disk *disk = own_disk();
	const struct glue_sync *sync = disk->first;
	assert(sync != NULL);
	for (const struct disk_record *write; (write = node_settled(glue_node())) != NULL;) {
		keep_parts(write, write->n_parts);
	}
	disk->first = sync->next;
	if (disk->first != NULL) {
		choose_next(disk);
		begin_write(disk->first);
	}
	if (disk->blocking == sync) {
		disk->blocking = NULL;
	}
	for (const struct held_message *held = sync->held; held != NULL; held = held->next) {
		send_now(held->to, &held->content);
	}
	if (sync->done != NULL) {
		sync->done(sync->context);
	}
}

void glue_disk_restart(void)
{
	struct glue_disk *disk = own_disk();
	for (const struct disk_record *write; (write = node_survivor(glue_node())) != NULL;) {
		keep_parts(write, write->n_left);
	}
	for (struct glue_file *file = disk->files; file < disk->files + GLUE_FILES; file++) {
		file->n_safe = node_wiped(glue_node()) ? 0 : file->n_safe;
		file->n_written = file->n_syncing = file->n_safe;
	}
	disk->first = disk->last = disk->blocking = NULL;
}
