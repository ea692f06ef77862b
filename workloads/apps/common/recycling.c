/* See workloads/recycling.h. */
#include "workloads/recycling.h"

#include "base/poison.h"
#include "workloads/outside.h"

#include <string.h>

struct recycled_block {
	alignas(16) struct recycled_block *next;
	transaction_id until; /* it waits for the commands below this number; TRANSACTION_NONE: not known yet */
	bool waits;
};

struct recycling *recycling_create(struct arena *arena, size_t size)
{
	struct recycling *recycling = arena_new(arena, struct recycling);
	*recycling = (struct recycling){.arena = arena, .size = size};
	return recycling;
}

void *recycling_take(struct recycling *recycling)
{
	struct recycled_block *block = recycling->oldest;
	if (block != NULL && block->until <= recycling->first_command) {
		recycling->oldest = block->next;
		if (!POISONED_FOR_GOOD) {
			memset(block, 0, sizeof(*block) + (recycling->is_overwritten ? 0 : recycling->size));
			return block + 1;
		}
		poison(block + 1, recycling->size);
	}
	block = arena_alloc(recycling->arena, sizeof(*block) + recycling->size);
	return block + 1;
}

void recycling_give(struct recycling *recycling, const struct outside *outside, const void *memory)
{
	struct recycled_block *block = memory == NULL ? NULL : (struct recycled_block *)(uintptr_t)memory - 1;
	if (block == NULL || block->waits) {
		return;
	}
	recycling->first_command = outside->ops->first_command(outside);
	if (recycling->recent_at < outside_now(outside)) {
		for (; recycling->recent != NULL; recycling->recent = recycling->recent->next) {
			recycling->recent->until = outside_n_commands(outside);
		}
	}
	*block = (struct recycled_block){.until = TRANSACTION_NONE, .waits = true};
	*(recycling->oldest == NULL ? &recycling->oldest : &recycling->newest->next) = block;
	recycling->newest = block;
	recycling->recent = recycling->recent == NULL ? block : recycling->recent;
	recycling->recent_at = outside_now(outside);
}

void recycling_give_at_once(struct recycling *recycling, const void *memory)
{
	struct recycled_block *block = memory == NULL ? NULL : (struct recycled_block *)(uintptr_t)memory - 1;
	if (block == NULL || block->waits) {
		return;
	}
	*block = (struct recycled_block){.next = recycling->oldest, .waits = true};
	if (recycling->oldest == NULL) {
		recycling->newest = block;
	}
	recycling->oldest = block;
}
