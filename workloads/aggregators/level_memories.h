/* The memories of the calls that `grouped` makes, packed into the one memory that its caller keeps. */
#ifndef WORKLOADS_LEVEL_MEMORIES_H
#define WORKLOADS_LEVEL_MEMORIES_H

#include "workloads/rule_context.h"

struct level_memory {
	struct script_memory memory;
	uint64_t n_told; /* of the truths, those that its latest call knew */
};

/* Returns n memories, which point into `packed`. */
struct level_memory *level_memories_unpack(const struct script_memory *packed, uint32_t n, struct arena *scratch);
/* The result is valid until the room is used again. It is empty if no call has anything to remember. */
struct script_memory level_memories_pack(
	const struct level_memory *memories, uint32_t n, struct script_memory_room *room, struct arena *scratch);

#endif
