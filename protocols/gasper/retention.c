/* The memory of blocks and votes, which is freed when no node and no message can need it. This is the simulator's
 * bookkeeping, which looks at all nodes. No decision of a node depends on it.
 *
 * Blocks and votes are allocated in generations, each with an arena of its own. Old ones are freed in two steps:
 *
 * 1. A block that is final at all nodes becomes the anchor, if all nodes know all blocks that do not descend from it. Later
 *    messages then concern only the anchor and its descendants.
 * 2. When all earlier messages have arrived, the blocks below the anchor's checkpoints are forgotten, and so are the votes
 *    that no node counts among the latest two of their validators.
 *
 * Nothing is freed if messages can be lost, or if the laboratory keeps everything (lab/replicas/retention.h). */
#include "keys.h"

#define GENERATION_BYTES (48 << 10) /* fits into an arena's first block */

struct gasper_generation {
	struct gasper_generation *next; /* the next younger one */
	struct arena arena;             /* contains this struct */
	size_t bytes;
	uint64_t height_max, epoch_max; /* of its blocks, and of the targets of its votes */
};

static struct gasper_retention *retention_of(const struct node *node)
{
	return &gasper_of(node)->common->retention;
}

static void *allocate(const struct node *node, size_t size, uint64_t height, uint64_t epoch)
{
	struct gasper_retention *retention = retention_of(node);
	struct gasper_generation *generation = retention->youngest;
	if (generation == NULL) {
		return arena_alloc(node_arena(node), size);
	}
	generation->bytes += (size + 63) / 64 * 64;
	generation->height_max = height > generation->height_max ? height : generation->height_max;
	generation->epoch_max = epoch > generation->epoch_max ? epoch : generation->epoch_max;
	retention->bytes -= generation->arena.bytes;
	void *memory = arena_alloc(&generation->arena, size);
	retention->bytes += generation->arena.bytes;
	retention->bytes_max = retention->bytes > retention->bytes_max ? retention->bytes : retention->bytes_max;
	return memory;
}

struct gasper_block *gasper_new_block(const struct node *node, const struct gasper_block *parent)
{
	struct gasper_retention *retention = retention_of(node);
	struct gasper_block *block = allocate(node, sizeof(*block), parent->block.height + 1, 0);
	*(retention->first == NULL ? &retention->first : &retention->last->next_made) = block;
	retention->last = block;
	return block;
}

void *gasper_block_part(const struct node *node, const struct gasper_block *block, size_t size)
{
	return allocate(node, size, block->block.height, 0);
}

struct gasper_vote *gasper_new_vote(const struct node *node, uint64_t target)
{
	return allocate(node, sizeof(struct gasper_vote), 0, target);
}

static uint64_t lower(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

/* Step 1. O(nodes + blocks in memory). */
static void choose_anchor(struct node *node, uint64_t height)
{
	struct gasper_retention *retention = retention_of(node);
	const struct nakamoto_block *anchor = nakamoto_of(node)->executed;
	while (anchor->height > height) {
		anchor = anchor->parent;
	}
	for (const struct gasper_block *at = retention->first; at != NULL; at = at->next_made) {
		if (at->n_known < node->n_validators && nakamoto_fork(&at->block, anchor) != anchor) {
			return;
		}
	}
	if (gasper_block_of(anchor)->at.stakes != NULL) {
		return; /* after a leak, conflicting blocks can be final */
	}
	retention->anchor = gasper_block_of(anchor);
	retention->anchor_height = height;
	retention->anchored_in = gasper_slot(node);
	retention->final_height = 0;
	for (uint32_t i = 0; i < node->n_validators; i++) {
		uint64_t final = gasper_of(node_other(node, i))->finalized.block->block.height;
		retention->final_height = final > retention->final_height ? final : retention->final_height;
	}
}

/* The earliest target of a vote that gasper_latest can return at some node. O(n), and O(n) for each node with irregular
 * votes. */
static uint64_t earliest_latest(const struct node *node)
{
	uint64_t earliest = UINT64_MAX, voted_epoch = UINT64_MAX;
	for (uint32_t i = 0; i < node->n_validators; i++) {
		const struct gasper *other = gasper_of(node_other(node, i));
		voted_epoch = lower(voted_epoch, other->voted_epoch);
		for (uint32_t who = 0; other->n_irregular > 0 && who < node->n_validators; who++) {
			const struct gasper_latest_messages *own = gasper_irregular(other, who);
			if (own != NULL && own->last != NULL) {
				earliest = lower(earliest, own->before == NULL ? own->last->target : own->before->target);
			}
		}
	}
	for (uint32_t who = 0; who < node->n_validators; who++) {
		const struct gasper_vote *vote = gasper_of(node)->common->newest[who];
		for (int n_everywhere = 0; vote != NULL && n_everywhere < 2; vote = vote->earlier) {
			n_everywhere += vote->target + 1 < voted_epoch;
			earliest = lower(earliest, vote->target);
		}
	}
	return earliest;
}

/* Returns the epoch before which no pointer to a vote is followed. */
static uint64_t forget_votes(const struct node *node, uint64_t epoch)
{
	if (gasper_has_keys(gasper_settings_of(node))) {
		return UINT64_MAX; /* its votes are elsewhere */
	}
	epoch = lower(epoch, earliest_latest(node));
	for (uint32_t who = 0; who < node->n_validators; who++) {
		const struct gasper_vote *vote = gasper_of(node)->common->newest[who];
		while (vote != NULL && vote->earlier != NULL && vote->earlier->target >= epoch) {
			vote = vote->earlier;
		}
		if (vote != NULL) {
			((struct gasper_vote *)(uintptr_t)vote)->earlier = NULL; /* made by gasper_new_vote */
		}
	}
	return epoch;
}

/* The blocks of this height lose their parents. */
static void forget_blocks(const struct node *node, uint64_t height)
{
	struct gasper_retention *retention = retention_of(node);
	const struct growing_bits no_transactions = {0};
	for (uint32_t i = 0; i < node->n_validators; i++) {
		struct gasper *other = gasper_of(node_other(node, i));
		nakamoto_forget(&other->chain, height, &no_transactions);
		other->boosted = other->boosted != NULL && other->boosted->block.height < height ? NULL : other->boosted;
	}
	for (struct gasper_block **at = &retention->first; *at != NULL;) {
		struct nakamoto_block *block = &(*at)->block;
		if (block->height < height) {
			*at = (*at)->next_made;
			continue;
		}
		if (block->height == height) {
			block->parent = block->jump = NULL;
		} else {
			nakamoto_after(block, block->parent);
		}
		retention->last = *at;
		at = &(*at)->next_made;
	}
}

static void free_oldest(struct gasper_retention *retention)
{
	struct arena arena = retention->oldest->arena;
	retention->oldest = retention->oldest->next;
	retention->bytes -= arena.bytes;
	arena_finish(&arena);
}

/* Step 2. The anchor's descendants name no earlier checkpoints than the anchor, and contain no earlier votes. */
static void forget(const struct node *node)
{
	struct gasper_retention *retention = retention_of(node);
	const struct beacon_state *at = &retention->anchor->at;
	uint64_t height = lower(
		lower(at->before.block->block.height, at->finalized.block->block.height), at->checkpoint[1]->block.height);
	uint64_t epoch = forget_votes(node, at->epoch - (at->epoch > 0));
	retention->anchor = NULL;
	if (height > 0) {
		forget_blocks(node, height);
	}
	while (retention->oldest->height_max < height && retention->oldest->epoch_max < epoch) {
		free_oldest(retention); /* never the anchor's */
	}
}

/* The laboratory reports a height when the messages that were under way at its execution have arrived. Meshes and the
 * slots of keys.h keep a block for less than two epochs. */
static void review(struct node *node)
{
	const struct gasper_retention *retention = retention_of(node);
	uint64_t height = node_executed_by_all(node);
	if (retention->anchor != NULL && height > retention->final_height &&
		gasper_slot(node) > retention->anchored_in + 2 * (uint64_t)gasper_settings_of(node)->slots) {
		forget(node);
	}
	if (retention->anchor == NULL && height > retention->anchor_height) {
		choose_anchor(node, height);
	}
}

void gasper_retention_continue(struct node *node)
{
	struct gasper_retention *retention = retention_of(node);
	if (retention->youngest == NULL ? node_may_miss(node) : retention->youngest->bytes < GENERATION_BYTES) {
		return;
	}
	struct arena arena = {0};
	struct gasper_generation *generation = arena_new(&arena, struct gasper_generation);
	generation->arena = arena;
	retention->bytes += arena.bytes;
	*(retention->youngest == NULL ? &retention->oldest : &retention->youngest->next) = generation;
	retention->youngest = generation;
	review(node);
}

void gasper_retention_finish(struct gasper_retention *retention)
{
	while (retention->oldest != NULL) {
		free_oldest(retention);
	}
}
