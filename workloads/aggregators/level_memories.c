/* Packs the memories of `grouped`: see level_memories.h. Each one that has content is a header and its bytes. */
#include "level_memories.h"

#include <string.h>

struct header {
	uint64_t index, n_told, n_bytes;
};

struct level_memory *level_memories_unpack(const struct script_memory *packed, uint32_t n, struct arena *scratch)
{
	struct level_memory *memories = arena_array(scratch, struct level_memory, n);
	for (size_t at = 0; at < packed->n;) {
		struct header header;
		memcpy(&header, packed->bytes + at, sizeof(header));
		at += sizeof(header);
		assert(header.index < n && header.n_bytes <= packed->n - at);
		memories[header.index] = (struct level_memory){{packed->bytes + at, header.n_bytes}, header.n_told};
		at += header.n_bytes;
	}
	return memories;
}

static size_t packed_bytes(const struct level_memory *own)
{
	return own->n_told == 0 && own->memory.n == 0 ? 0 : sizeof(struct header) + own->memory.n;
}

struct script_memory level_memories_pack(
	const struct level_memory *memories, uint32_t n, struct script_memory_room *room, struct arena *scratch)
{
	size_t n_bytes = 0;
	for (uint32_t i = 0; i < n; i++) {
		n_bytes += packed_bytes(&memories[i]);
	}
	if (n_bytes > SCRIPT_MEMORY_MAX) {
		script_fail(
			"the memories of all groups together are larger than a rule's memory may be: let the aggregators of "
			"`grouped` remember less");
		return (struct script_memory){0};
	}
	if (n_bytes == 0) {
		return (struct script_memory){0};
	}
	unsigned char *bytes = arena_alloc(scratch, n_bytes), *at = bytes; /* the memories may lie in the room */
	for (uint32_t i = 0; i < n; i++) {
		const struct level_memory *own = &memories[i];
		if (packed_bytes(own) > 0) {
			memcpy(at, &(struct header){i, own->n_told, own->memory.n}, sizeof(struct header));
		}
		if (packed_bytes(own) > sizeof(struct header)) {
			memcpy(at + sizeof(struct header), own->memory.bytes, own->memory.n);
		}
		at += packed_bytes(own);
	}
	room->bytes = arena_grow(room->arena, room->bytes, 1, 0, n_bytes, &room->capacity);
	return (struct script_memory){memcpy(room->bytes, bytes, n_bytes), n_bytes};
}
