/* Bullshark, the partially synchronous version: Spiegelman, Giridharan, Sonnino, Kokoris-Kogias, "Bullshark: DAG BFT
 * Protocols Made Practical", CCS 2022, and "Bullshark: The Partially Synchronous Version", arXiv:2209.05633. n > 3f.
 *
 * The blocks are Narwhal's (narwhal.h). Even rounds have a leader, which all validators know in advance. They wait for
 * its block, and for the votes for it, until a timeout. */
#include "narwhal.h"

static const struct param params[] = {
	GRAPH_PARAMS(struct graph_settings, GRAPH_LEADER_TIMEOUT_PARAM(struct graph_settings), ),
	SIGNATURES_PARAM(struct narwhal_settings) GRAPH_REPLIES_PARAM,
	GRAPH_LEADER_PARAMS("|every-second",
		". `every-second` is like `random`, but skips every other validator, as the authors' implementation "
		"does. If the number of validators is even, half of them then never lead"),
	PARAM_END,
};

static struct narwhal *of(const struct node *node)
{
	return node->state;
}

static uint32_t leader(const struct node *node, uint64_t round, uint32_t k)
{
	return round % 2 == 0 && round > 0 ? graph_turn(node, round / 2, k) : NODE_NONE;
}

static uint32_t only_leader(const struct node *node, uint64_t round)
{
	return leader(node, round, 0);
}

/* CCS'22, section 5: a leader's block is committed when f + 1 blocks of the next round refer to it. */
static void add_block(struct node *node, const struct graph_block *block)
{
	uint64_t round = block->round - 1;
	struct graph_level *level = round % 2 == 0 && round > 0 ? graph_level(&of(node)->graph, round) : NULL;
	if (level == NULL || round <= of(node)->committed_round) {
		return;
	}
	struct narwhal_tally *tally = level->own;
	uint32_t who = leader(node, round, 0);
	uint64_t power = graph_power(&of(node)->graph, block->author);
	if (!graph_has(level, who) || block->ids[who] != level->ids[who]) {
		tally->n_against += power;
	} else if ((tally->n_votes += power) >= narwhal_enough(node)) {
		node_log(node, "enough blocks refer to the leader's -> commit it");
		narwhal_commit(node, round, only_leader);
	}
}

static bool ready(const struct node *node, uint64_t round)
{
	const struct graph_level *level = round % 2 == 1 ? graph_level(&of(node)->graph, round - 1) : NULL;
	const struct narwhal_tally *tally = level == NULL ? NULL : level->own;
	return tally == NULL || !graph_has(level, leader(node, round - 1, 0)) || tally->n_votes >= narwhal_enough(node) ||
		tally->n_against >= of(node)->graph.quorum;
}

/* Without faults, an answer takes up to 15 delays: two from and to the client, one to three until the next block, which
 * is committed after at most four rounds of three delays. The common client_timeout is 10 delays. */
static sim_time planned_wait_ns(const void *settings)
{
	return 7 * ((const struct graph_settings *)settings)->delay_ns;
}

static const struct graph_rules rules = {.leader = leader, .ready = ready, .add_block = add_block, NARWHAL_RULES};

static void start(struct node *node)
{
	narwhal_start(node, &rules);
}

const struct protocol protocol_bullshark = {
	.plugin = {PLUGIN("bullshark", params, struct narwhal_settings),
		.summary = "Bullshark (Spiegelman et al., CCS 2022), partially synchronous: a DAG of certified blocks",
		.finish = graph_finish, .facts = "promises totality, adds retransmission, orders a graph"},
	NARWHAL_PROTOCOL,
	GRAPH_KNOWN_LEADERS,
	.state_size = sizeof(struct narwhal),
	.start = start,
	.planned_wait_ns = planned_wait_ns,
};
