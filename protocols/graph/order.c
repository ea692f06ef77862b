/* The ancestors of a block, and the order of their execution. */
#include "graph.h"

static void mark_one(struct graph_level *level, uint32_t author, uint64_t id)
{
	if (level->ids[author] == id) {
		level->marked[author >> 6] |= (UINT64_C(1) << (author & 63)) & ~level->ordered[author >> 6];
		return;
	}
	struct graph_second *second = level->seconds == NULL ? NULL : level->seconds_by[author];
	for (; second != NULL; second = second->next_by_author) {
		if (second->block->id == id) {
			second->marked = !second->ordered;
		}
	}
}

/* Returns the earliest round of a parent, or `lowest` if that is earlier. */
static uint64_t mark_parents(
	const struct graph *graph, const struct graph_block *block, uint64_t floor, uint64_t lowest)
{
	struct graph_level *below = graph_level(graph, block->round - 1);
	if (below != NULL && block->round > floor) {
		for (uint32_t w = 0; w < graph->words; w++) {
			uint64_t near = block->near[w];
			if (below->seconds == NULL) {
				below->marked[w] |= near & ~below->ordered[w];
				continue;
			}
			for (; near != 0; near &= near - 1) {
				uint32_t author = w * 64 + (uint32_t)__builtin_ctzll(near);
				mark_one(below, author, block->ids[author]);
			}
		}
		lowest = block->round - 1 < lowest ? block->round - 1 : lowest;
	}
	struct graph_level *older = block->n_oldest == 0 ? graph_level(graph, block->round - 2) : NULL;
	if (block->n_far > 0 && older != NULL && older->seconds == NULL && block->round - 2 >= floor) {
		for (uint32_t w = 0; w < graph->words; w++) {
			older->marked[w] |= block->older[w] & ~older->ordered[w];
		}
		return block->round - 2 < lowest ? block->round - 2 : lowest;
	}
	for (uint32_t i = 0; i < block->n_far; i++) {
		const struct graph_place *far = &block->far[i];
		struct graph_level *level = graph_level(graph, far->round);
		if (level != NULL && far->round >= floor) {
			mark_one(level, far->author, far->id);
			lowest = far->round < lowest ? far->round : lowest;
		}
	}
	return lowest;
}

/* Whether all unordered blocks of a round are marked. */
static bool is_marked(const struct graph *graph, uint64_t round)
{
	const struct graph_level *level = graph_level(graph, round);
	uint64_t left = 0;
	for (uint32_t w = 0; level != NULL && w < graph->words; w++) {
		left |= level->have[w] & ~(level->ordered[w] | level->marked[w]);
	}
	return left == 0 && (level == NULL || level->seconds == NULL);
}

uint64_t graph_mark_ancestors(struct graph *graph, const struct graph_block *from, uint64_t floor)
{
	uint64_t lowest = from->round;
	mark_one(graph_level(graph, from->round), from->author, from->id);
	for (uint64_t round = from->round; round >= lowest && round > floor; round--) {
		const struct graph_level *level = graph_level(graph, round);
		if (level == NULL) {
			break;
		}
		bool is_done = false; /* the other blocks have no unmarked parents */
		for (uint32_t w = 0; w < graph->words && !is_done; w++) {
			for (uint64_t marked = level->marked[w]; marked != 0 && !is_done; marked &= marked - 1) {
				const struct graph_block *block = level->blocks[w * 64 + (uint32_t)__builtin_ctzll(marked)];
				lowest = mark_parents(graph, block, floor, lowest);
				is_done = !level->has_oldest && is_marked(graph, round - 1) && is_marked(graph, round - 2);
			}
		}
		for (const struct graph_second *second = level->seconds; second != NULL; second = second->next) {
			lowest = second->marked ? mark_parents(graph, second->block, floor, lowest) : lowest;
		}
	}
	return lowest;
}

void graph_clear_marks(struct graph *graph, uint64_t first, uint64_t last)
{
	for (uint64_t round = first; round <= last; round++) {
		struct graph_level *level = graph_level(graph, round);
		if (level != NULL) {
			memset(level->marked, 0, graph->words * sizeof(*level->marked));
			for (struct graph_second *second = level->seconds; second != NULL; second = second->next) {
				second->marked = false;
			}
		}
	}
}

bool graph_leads_to_work(struct graph *graph, const struct graph_block *block)
{
	uint64_t lowest = graph_mark_ancestors(graph, block, 0);
	bool found = false;
	for (uint64_t round = lowest > graph->first ? lowest : graph->first; round <= block->round; round++) {
		const struct graph_level *level = graph_level(graph, round);
		for (uint32_t w = 0; w < graph->words; w++) {
			found |= (level->marked[w] & level->filled[w]) != 0;
		}
		for (const struct graph_second *second = level->seconds; second != NULL; second = second->next) {
			found |= second->marked && second->block->is_filled;
		}
	}
	graph_clear_marks(graph, lowest, block->round);
	return found;
}

/* Of a liar's several blocks in a round, some are orphans: no later block refers to them, so that they are never ordered.
 * They are no reason to make further blocks. Returns whether all unsettled blocks are such, after a leader of `round`. */
static bool has_only_orphans(const struct node *node, uint64_t round)
{
	struct graph *graph = graph_of(node);
	for (round++; round <= graph->last; round++) { /* the common case: there are recent transactions */
		for (uint32_t w = 0; w < graph->words; w++) {
			if (graph_level(graph, round)->filled[w] != 0) {
				return false;
			}
		}
	}
	for (uint32_t i = 0; i < node->n_validators; i++) {
		const struct graph_level *level = graph_level(graph, graph_latest(graph, i));
		if (level != NULL && !bits_test(level->ordered, i) && graph_leads_to_work(graph, level->blocks[i])) {
			return false;
		}
	}
	return true;
}

static void execute(struct node *node, struct graph_level *level, const struct graph_block *block)
{
	struct graph *graph = graph_of(node);
	level->n_open--;
	if (block->is_filled) {
		uint64_t instance = ++graph->instance;
		graph->n_unsettled--;
		node_placed(node, instance, block->round, block->author, block->made_at);
		node_committed(node, instance, block->round, block->batch);
		node_apply(node, instance, block->round, block->batch,
			graph_settings_of(node)->replies == REPLIES_ALL || block->author == node->id);
	}
	level->instance = graph->instance + 1;
	if (block->author == node->id && graph->n_ordered < graph->n_made) {
		graph->made[(graph->first_made + graph->n_ordered++) & (graph->made_capacity - 1)].instance = level->instance;
	}
}

/* If a validator has made several blocks, they are executed by id, so that all nodes have the same order. */
static void execute_all_of(struct node *node, struct graph_level *level, uint32_t author)
{
	uint64_t mask = UINT64_C(1) << (author & 63);
	for (;;) {
		const struct graph_block *next = (level->marked[author >> 6] & mask) != 0 ? level->blocks[author] : NULL;
		struct graph_second *chosen = NULL;
		for (struct graph_second *second = level->seconds_by[author]; second != NULL; second = second->next_by_author) {
			if (second->marked && (next == NULL || second->block->id < next->id)) {
				next = second->block;
				chosen = second;
			}
		}
		if (next == NULL) {
			return;
		}
		if (chosen != NULL) {
			chosen->marked = false;
			chosen->ordered = true;
		} else {
			level->marked[author >> 6] &= ~mask;
			level->ordered[author >> 6] |= mask;
		}
		execute(node, level, next);
	}
}

/* Executes the marked blocks of a level whose authors are from `first` to `end` - 1. */
static void execute_authors(struct node *node, struct graph_level *level, uint32_t first, uint32_t end)
{
	for (uint32_t w = first / 64; w * 64 < end; w++) {
		uint64_t marked = level->marked[w];
		marked &= w == first / 64 ? UINT64_MAX << (first & 63) : UINT64_MAX;
		marked &= end - w * 64 < 64 ? (UINT64_C(1) << (end - w * 64)) - 1 : UINT64_MAX;
		level->ordered[w] |= marked;
		level->marked[w] &= ~marked;
		if (marked != 0) {
			level->instance = graph_of(node)->instance + 1;
		}
		uint64_t empty = marked & ~level->filled[w] & ~(w == node->id / 64 ? UINT64_C(1) << (node->id & 63) : 0);
		level->n_open -= (uint32_t)__builtin_popcountll(empty);
		for (marked &= ~empty; marked != 0; marked &= marked - 1) {
			execute(node, level, level->blocks[w * 64 + (uint32_t)__builtin_ctzll(marked)]);
		}
	}
}

/* The papers allow any order within a round that all validators can compute. It begins with the leader's author, so that
 * each validator comes first equally often. */
void graph_order(struct node *node, const struct graph_block *leader)
{
	struct graph *graph = graph_of(node);
	uint64_t last = leader->round;
	graph_tell(node, (struct graph_event){GRAPH_COMMITTED, graph_place_of(leader)});
	for (uint64_t round = graph_mark_ancestors(graph, leader, 0); round <= last; round++) {
		struct graph_level *level = graph_level(graph, round);
		if (level == NULL) {
			continue;
		}
		for (uint32_t i = 0; level->seconds != NULL && i < node->n_validators; i++) {
			execute_all_of(node, level, (leader->author + i) % node->n_validators);
		}
		execute_authors(node, level, leader->author, node->n_validators);
		execute_authors(node, level, 0, leader->author);
	}
	graph->only_orphans = graph->has_further && graph->n_unsettled > 0 && has_only_orphans(node, last);
}
