/* Narwhal's certified blocks, the common part of Bullshark and Tusk: Danezis, Kokoris-Kogias, Sonnino, Spiegelman,
 * "Narwhal and Tusk: A DAG-based Mempool and Efficient BFT Consensus", EuroSys 2022.
 *
 * A validator sends its block's header to all. Each node votes for the first header that it receives from a validator
 * in a round. The votes of a quorum are the certificate, with which the block enters the DAG. No validator can
 * therefore have two blocks in a round.
 *
 * In both protocols, every second round has a leader. The leader's block is committed when so many blocks of the next
 * round refer to it that every later leader's block must have it as an ancestor.
 *
 * Departures from the paper: headers contain the transactions themselves, without separate workers, and certificates do
 * not repeat them. A validator makes its next block when the last one is certified, or can never be. */
#ifndef PROTOCOLS_NARWHAL_H
#define PROTOCOLS_NARWHAL_H

#include "graph.h"

enum {
	NARWHAL_HEADER = GRAPH_N, /* the same fields as GRAPH_BLOCK */
	NARWHAL_VOTE,             /* digest: the block's id; sent to its maker */
};

/* The settings of both protocols begin with these. */
struct narwhal_settings {
	struct graph_settings graph;
	SIGNATURES_MEMBER
};

/* The votes in a round: a level's `own`. */
struct narwhal_tally {
	/* The power of the next round's blocks that refer to the leader's block, and of those that do not. */
	uint64_t n_votes, n_against;
	struct noted_further *further;
	uint64_t noted[]; /* for each kind, a bit for each validator whose noted block is the one in struct graph_round */
};

/* The node state of both protocols begins with this struct. */
struct narwhal {
	struct graph graph;
	struct graph_block *own;                /* the node's latest block */
	uint64_t certified_round, certified_id; /* the node's latest certified block */
	sim_time repeat_at;                     /* the time at which the votes for it should have arrived */
	uint32_t n_repeats;                     /* repetitions of its header after the others have gone on */
	uint64_t committed_round;               /* of the last committed leader */
	const struct graph_block **leaders;     /* scratch */
	size_t leaders_capacity;
};

/* The least power that every quorum must overlap: f + 1 for n = 3f + 1. */
static inline uint64_t narwhal_enough(const struct node *node)
{
	return graph_of(node)->total - graph_of(node)->quorum + 1 - PLANTED(graph_settings_of(node), COMMIT_SHORT);
}

void narwhal_start(struct node *node, const struct graph_rules *rules);
void narwhal_receive(struct node *node, const struct message *message);
void narwhal_expect(const struct node *node, const struct message *message);
/* Commits the leader's block of round `last`. `leader` returns the leader of that round, and of every second one before
 * it. */
void narwhal_commit(struct node *node, uint64_t last, uint32_t (*leader)(const struct node *node, uint64_t round));

/* A liar collects votes for this forged header instead of its latest one, unless that has its certificate. */
void narwhal_adopt(struct node *node, const struct graph_block *header);

/* Members of struct graph_rules. */
void narwhal_broadcast(struct node *node, struct graph_block *block);
void narwhal_rebroadcast(struct node *node);
bool narwhal_is_signed(const struct node *node, const struct graph_block *block);

#define NARWHAL_RULES .broadcast = narwhal_broadcast, .is_signed = narwhal_is_signed, .rebroadcast = narwhal_rebroadcast

static inline struct protocol_traits narwhal_traits(const void *settings)
{
	const struct narwhal_settings *narwhal = settings;
	return (struct protocol_traits){.batch = narwhal->graph.batch,
		.aggregates = narwhal->signatures == SIGNATURES_AGGREGATE,
		.needs_detour = true,
		.power = &narwhal->graph.power,
		.has_full_blocks = graph_has_full_blocks};
}

#define NARWHAL_PROTOCOL \
	GRAPH_PROTOCOL, .message_names = narwhal_message_names, .messages = narwhal_messages, .receive = narwhal_receive, \
					.expect = narwhal_expect, .forgery = &certified_forgery, .traits = narwhal_traits

#endif
