/* What synod keeps for a library at one validator. All of it lies in the run's arena, and survives crashes. */
#ifndef PROTOCOLS_GLUE_HOST_H
#define PROTOCOLS_GLUE_HOST_H

#include "synod/glue.h"

enum {
	GLUE_SYNCED = MESSAGE_PROTOCOL, /* from the disk to its validator */
	GLUE_FIRST_KIND,                /* of the library */
};
#define GLUE_KINDS 30

struct glue_bytes {
	size_t size;
	alignas(16) char bytes[];
};

struct glue_file {
	const struct glue_bytes **records;
	size_t capacity;
	size_t n_written, n_syncing, n_safe; /* the second: those for which a sync has been asked */
};

struct glue_disk {
	struct glue_file files[GLUE_FILES];
	struct glue_sync *first, *last; /* unfinished syncs; the device works on the first */
	struct glue_sync *blocking;     /* the last of them that blocks, or NULL */
};

/* Entry i is at index i - 1, and never changes. */
struct glue_history {
	const struct batch **entries;
	size_t n, capacity;
};

struct glue_host {
	const struct glue *glue;
	void *state;
	uint64_t view;                /* as last reported */
	uint32_t leader;              /* the same */
	struct node_list next_voters; /* of the last change that it has taken under this view and leader; may be empty */
	struct glue_disk disk;
	struct glue_history executed; /* by synod's replica, which keeps its state in a crash */
	uint64_t applied;             /* by the library since its start; at most executed.n */
};

static inline struct glue_host *glue_host_of(const struct node *node)
{
	return *(struct glue_host **)node->state;
}

const struct glue_bytes *glue_copy(const void *bytes, size_t size);

/* Sends the message as soon as no sync blocks the validator. */
void glue_disk_send(uint32_t to, const struct message *content);
void glue_disk_synced(void);
void glue_disk_restart(void);

#endif
