/* Mysticeti-C: Babel, Chursin, Danezis, Kichidis, Kokoris-Kogias, Koshy, Sonnino, Tian, "Mysticeti: Reaching the
 * Latency Limits with Uncertified DAGs", NDSS 2025. n > 3f.
 *
 * There are no separate votes and certificates: a block votes by its references to earlier blocks. Each round has
 * `leaders` slots, whose owners rotate. A wave has three rounds, and one begins in each round:
 *
 * 1. the blocks of the slots;
 * 2. votes: the next round's blocks that refer to a slot's block;
 * 3. certificates: blocks of the third round that refer to votes from a quorum.
 *
 * Slots are decided in order, as committed or skipped. The block of a committed slot is executed after all its
 * ancestors.
 *
 * Departures from the paper:
 *
 * - A block also waits for votes for the leaders of the round before its last, as in Starfish (2025). Otherwise a
 *   lying validator could prevent certificates.
 * - After a timeout, nodes do not wait for that leader again until it has sent a block (`leader_wait`). In the authors' program, its
 *   connection would be closed.
 * - Validators make no blocks while all work is settled. */
#include "graph.h"

#include <stdio.h>

enum slot_state { SLOT_UNDECIDED, SLOT_COMMITTED, SLOT_SKIPPED };

/* A slot and the block in it. If the leader makes several blocks, the others are in a list of further structs. A
 * validator that makes several blocks in a later round counts once. */
struct slot {
	struct slot *next;                        /* the leader's next block in the same slot */
	const struct graph_block *block;          /* NULL: none has arrived */
	const struct graph_block *committed;      /* the slot's committed block; only in the first struct */
	enum slot_state state;                    /* the slot's state; only in the first struct */
	uint64_t n_votes, n_against, n_certified; /* the power of these sets: */
	uint64_t sets[]; /* a bit for each validator: votes for the block, votes against it, certificates */
};

struct mysticeti {
	struct graph graph;
	uint32_t next;            /* the next slot to decide in graph.next_round */
	uint64_t committed_round; /* the latest round with a committed slot */
};

static const struct param params[] = {
	GRAPH_PARAMS(struct graph_settings, GRAPH_LEADER_TIMEOUT_PARAM(struct graph_settings), ),
	{PARAM(INT, "leaders", struct graph_settings, leaders), .flags = PARAM_N, RANGE(1, SIM_NODES_MAX), .fallback = "1",
		.help = "number of leaders in each round, or `n` to make every validator a leader. A leader's block commits "
				"after three message delays, which is sooner than other blocks"},
	GRAPH_REPLIES_PARAM,
	GRAPH_LEADER_PARAMS("", ""),
	PARAM_END,
};

static bool finish(void *of, const struct shape *shape, const char **param, char error[256])
{
	const struct graph_settings *settings = of;
	if (!graph_finish(of, shape, param, error)) {
		return false;
	}
	*param = "leaders";
	snprintf(error, 256, "must be at most the number of validators, %u, got %lld", shape->n_validators,
		(long long)settings->leaders);
	return settings->leaders <= (int64_t)shape->n_validators;
}

static struct mysticeti *of(const struct node *node)
{
	return node->state;
}

static uint32_t n_leaders(const struct node *node)
{
	return of(node)->graph.n_leaders;
}

static uint32_t leader(const struct node *node, uint64_t round, uint32_t k)
{
	return graph_turn(node, round, k);
}

static size_t slot_size(const struct node *node)
{
	return sizeof(struct slot) + 3 * of(node)->graph.words * sizeof(uint64_t);
}

/* Returns a slot. NULL: its round was dropped, or has no blocks. */
static inline struct slot *slot_at(const struct node *node, uint64_t round, uint32_t k)
{
	const struct graph_level *level = graph_level(&of(node)->graph, round);
	return level == NULL ? NULL : (struct slot *)(void *)((char *)level->own + k * slot_size(node));
}

static uint64_t *votes_of(struct slot *slot)
{
	return slot->sets;
}

static uint64_t *against(const struct node *node, struct slot *slot)
{
	return slot->sets + of(node)->graph.words;
}

static uint64_t *certified_by(const struct node *node, struct slot *slot)
{
	return slot->sets + 2 * of(node)->graph.words;
}

/* Decisions about slots. */

/* Section 3.2, certificate pattern: whether the block refers to votes of a quorum for the slot's block. */
static bool certifies(const struct node *node, const struct graph_block *block, struct slot *slot)
{
	const struct graph *graph = &of(node)->graph;
	const struct graph_level *votes = graph_level(graph, block->round - 1);
	uint64_t n = 0;
	if (slot->block == NULL || (votes->seconds == NULL && slot->n_votes < graph->quorum)) {
		return false;
	}
	if (votes->seconds == NULL && graph->power == NULL && !block->is_further && slot->n_votes == votes->n) {
		/* All known blocks are votes, and thus all parents. */
		return block->n_near + PLANTED(graph_settings_of(node), CERTIFICATE_SHORT) >= graph->quorum;
	}
	for (uint32_t w = 0; votes->seconds == NULL && w < graph->words; w++) {
		n += graph_power_in(graph, w, block->near[w] & votes_of(slot)[w]);
	}
	for (uint32_t i = 0; votes->seconds != NULL && i < node->n_validators; i++) {
		const struct graph_place place = {block->round - 1, block->ids[i], i};
		const struct graph_block *vote = block->ids[i] == 0 ? NULL : graph_find(graph, &place);
		n += vote != NULL && graph_refers(vote, slot->block) ? graph_power(graph, i) : 0;
	}
	return n + PLANTED(graph_settings_of(node), CERTIFICATE_SHORT) >= graph->quorum;
}

static void commit(struct node *node, struct slot *place, const struct graph_block *block)
{
	place->state = SLOT_COMMITTED;
	place->committed = block;
	if (block->round > of(node)->committed_round) {
		of(node)->committed_round = block->round;
	}
}

/* Indirect decision rule: the slot is committed if the anchor's ancestors include a certificate for it, and
 * otherwise skipped. */
static void decide_by(struct node *node, const struct graph_block *anchor, uint64_t round, struct slot *place)
{
	struct graph *graph = &of(node)->graph;
	uint64_t lowest = graph_mark_ancestors(graph, anchor, round + 2);
	const struct graph_level *level = graph_level(graph, round + 2);
	place->state = SLOT_SKIPPED;
	for (struct slot *slot = place; slot != NULL; slot = slot->next) {
		bool certified = false;
		for (uint32_t i = 0; i < node->n_validators; i++) {
			certified |= bits_test(level->marked, i) && certifies(node, level->blocks[i], slot);
		}
		for (const struct graph_second *second = level->seconds; second != NULL; second = second->next) {
			certified |= second->marked && certifies(node, second->block, slot);
		}
		if (slot->block != NULL) {
			graph_tell(node,
				(struct graph_event){GRAPH_CERTIFIED, graph_place_of(slot->block),
					.answer = {graph_place_of(anchor), .yes = certified}});
		}
		if (certified) {
			node_log(node, "a later leader refers to a certificate -> commit the slot");
			commit(node, place, slot->block);
			break;
		}
	}
	if (place->state == SLOT_SKIPPED) {
		node_log(node, "a later leader refers to no certificate -> skip the slot");
	}
	graph_clear_marks(graph, lowest, anchor->round);
}

/* The first slot from `round` on that is not skipped. NULL: there is none, or it is undecided. */
static const struct graph_block *anchor_from(const struct node *node, uint64_t round)
{
	for (; round <= of(node)->committed_round; round++) {
		for (uint32_t k = 0; k < n_leaders(node); k++) {
			const struct slot *slot = slot_at(node, round, k);
			if (slot->state != SLOT_SKIPPED &&
				(slot->state == SLOT_COMMITTED || !PLANTED(graph_settings_of(node), ANCHOR_EARLY))) {
				return slot->state == SLOT_COMMITTED ? slot->committed : NULL;
			}
		}
	}
	return NULL;
}

/* Section 3.2, step 2: decides slots from the latest one that can have an anchor back to the next one. */
static void decide_indirectly(struct node *node)
{
	const struct mysticeti *mysticeti = of(node);
	uint64_t next = mysticeti->graph.next_round;
	for (uint64_t round = mysticeti->committed_round; round >= next + 3; round--) {
		for (uint32_t k = n_leaders(node); k-- > 0;) {
			struct slot *slot = slot_at(node, round - 3, k);
			const struct graph_block *anchor = slot->state == SLOT_UNDECIDED ? anchor_from(node, round) : NULL;
			if (anchor != NULL) {
				decide_by(node, anchor, round - 3, slot);
			}
		}
	}
}

/* Section 3.2, step 3: processes the decided slots in order, up to the first undecided one. */
static void process_slots(struct node *node)
{
	struct mysticeti *mysticeti = of(node);
	struct graph *graph = &mysticeti->graph;
	for (;;) {
		const struct slot *slot = slot_at(node, graph->next_round, mysticeti->next);
		if (slot != NULL && slot->state == SLOT_UNDECIDED && mysticeti->committed_round >= graph->next_round + 3) {
			decide_indirectly(node);
		}
		if (slot == NULL || slot->state == SLOT_UNDECIDED) {
			return;
		}
		if (slot->state == SLOT_COMMITTED) {
			graph_order(node, slot->committed);
		} else {
			graph_skip(node, graph->next_round, graph->rules->leader(node, graph->next_round, mysticeti->next));
		}
		if (++mysticeti->next == n_leaders(node)) {
			mysticeti->next = 0;
			graph->next_round++;
			graph_forget(node);
		}
	}
}

/* The effects of a block on slots. */

static void fill_slot(struct node *node, const struct graph_block *block)
{
	uint32_t k = graph_place(node, block->round, block->author);
	struct slot *slot = k < n_leaders(node) ? slot_at(node, block->round, k) : NULL;
	if (slot == NULL) {
		return;
	}
	if (slot->block == NULL) {
		slot->block = block;
		return;
	}
	/* The next round's blocks that have arrived already cannot refer to this one. */
	const struct graph_level *above = graph_level(&of(node)->graph, block->round + 1);
	struct slot *further = arena_alloc(node_arena(node), slot_size(node));
	further->block = block;
	if (above != NULL) {
		memcpy(against(node, further), above->have, of(node)->graph.words * sizeof(uint64_t));
		further->n_against = above->power;
	}
	further->next = slot->next;
	slot->next = further;
}

/* Skip pattern: a quorum of blocks that do not refer to any of the leader's blocks. Returns whether this decides the
 * slot. */
static bool count_slot_vote(struct node *node, const struct graph_block *block, struct slot *place)
{
	const struct graph *graph = &of(node)->graph;
	const struct graph_level *level = graph_level(graph, block->round);
	bool first = !level->has_further || level->ids[block->author] == block->id, all_against = true;
	bool twice = PLANTED(graph_settings_of(node), BOTH_COUNTED);
	uint64_t power = graph_power(graph, block->author);
	for (struct slot *slot = place; slot != NULL; slot = slot->next) {
		if (slot->block != NULL && graph_refers(block, slot->block)) {
			slot->n_votes += first && bits_add(votes_of(slot), block->author) ? power : 0;
		} else {
			slot->n_against += bits_add(against(node, slot), block->author) || twice ? power : 0;
		}
		all_against &= slot->n_against >= graph->quorum;
		if (PLANTED(graph_settings_of(node), COMMIT_SHORT) && slot->n_votes >= graph->quorum) {
			commit(node, place, slot->block);
			return true;
		}
	}
	if (all_against) {
		node_log(node, "a quorum of blocks does not refer to the leader's -> skip the slot");
		place->state = SLOT_SKIPPED;
	}
	return all_against;
}

/* Certificate pattern: a quorum of certificates commits the slot. */
static bool count_certificate(struct node *node, const struct graph_block *block, struct slot *place)
{
	uint64_t power = graph_power(&of(node)->graph, block->author);
	bool twice = PLANTED(graph_settings_of(node), BOTH_COUNTED);
	for (struct slot *slot = place; slot != NULL; slot = slot->next) {
		if (certifies(node, block, slot) && (bits_add(certified_by(node, slot), block->author) || twice) &&
			(slot->n_certified += power) >= of(node)->graph.quorum) {
			node_log(node, "a quorum of blocks contains certificates -> commit the slot");
			commit(node, place, slot->block);
			return true;
		}
	}
	return false;
}

static void add_block(struct node *node, const struct graph_block *block)
{
	bool decided = false;
	fill_slot(node, block);
	struct slot *voted = slot_at(node, block->round - 1, 0), *certified = slot_at(node, block->round - 2, 0);
	const size_t size = slot_size(node);
	for (uint32_t k = n_leaders(node); k > 0; k--) {
		if (voted != NULL) {
			decided |= voted->state == SLOT_UNDECIDED && count_slot_vote(node, block, voted);
			voted = (void *)((char *)voted + size);
		}
		if (certified != NULL) {
			decided |= certified->state == SLOT_UNDECIDED && count_certificate(node, block, certified);
			certified = (void *)((char *)certified + size);
		}
	}
	if (decided) {
		process_slots(node);
	}
}

static bool ready(const struct node *node, uint64_t round)
{
	uint64_t quorum = of(node)->graph.quorum;
	for (uint32_t k = 0; round > 1 && k < n_leaders(node); k++) {
		const struct slot *slot = slot_at(node, round - 1, k);
		if (slot != NULL && slot->state == SLOT_UNDECIDED && slot->next == NULL && slot->n_votes < quorum &&
			slot->n_against <= of(node)->graph.total - quorum) {
			return false; /* a quorum is still possible */
		}
	}
	return true;
}

static const struct graph_rules rules = {.leader = leader, .ready = ready, .add_block = add_block, UNCERTIFIED_RULES};

static void start(struct node *node)
{
	graph_start(node, &rules);
	of(node)->graph.n_leaders = (uint32_t)graph_settings_of(node)->leaders;
	of(node)->graph.own_size = n_leaders(node) * slot_size(node);
}

static struct protocol_traits traits(const void *settings)
{
	const struct graph_settings *graph = settings;
	return (struct protocol_traits){
		.batch = graph->batch, .needs_detour = true, .power = &graph->power, .has_full_blocks = graph_has_full_blocks};
}

/* A block is also a vote and a certificate in slots of the two previous rounds. */
static void expect(const struct node *node, const struct message *message)
{
	if (message->kind != GRAPH_BLOCK) {
		return;
	}
	graph_expect(node, message);
	const struct graph *graph = graph_of(node);
	for (uint64_t k = 1; k <= 2; k++) {
		const struct graph_level *level = graph_level(graph, message->view - k);
		if (level != NULL) {
			const struct slot *slot = graph_own(graph, level);
			__builtin_prefetch(slot);
			__builtin_prefetch(slot->sets + (k - 1) * 2 * graph->words + message->from / 64);
		}
	}
}

const struct protocol protocol_mysticeti = {
	.plugin = {PLUGIN("mysticeti", params, struct graph_settings),
		.summary = "Mysticeti-C (Babel et al., NDSS 2025), Sui's protocol: a DAG of uncertified blocks",
		.finish = finish, .facts = "promises totality, adds retransmission, orders a graph"},
	GRAPH_PROTOCOL,
	GRAPH_KNOWN_LEADERS,
	.state_size = sizeof(struct mysticeti),
	.message_names = mysticeti_message_names,
	.messages = mysticeti_messages,
	.start = start,
	.receive = graph_receive,
	.expect = expect,
	.forgery = &graph_forgery,
	.traits = traits,
};
