/* Tusk: Danezis, Kokoris-Kogias, Sonnino, Spiegelman, "Narwhal and Tusk: A DAG-based Mempool and Efficient BFT
 * Consensus", EuroSys 2022, section 5. n > 3f, and no assumption about delays.
 *
 * The blocks are Narwhal's (narwhal.h). A validator makes its next block as soon as it has a quorum of the last round,
 * and never waits for a leader. A wave has three rounds, and its third round is the first one of the next wave:
 *
 * 1. proposals;
 * 2. votes: each block votes for the proposals to which it refers;
 * 3. shares of a common coin, which elects the wave's leader in retrospect.
 *
 * The votes are cast before anybody knows the leader. An adversary that delays messages therefore cannot single it out.
 *
 * Departures from the paper:
 *
 * - The coin is ideal: it is the run's random beacon, which a node reads only when it has enough shares. Shares take no
 *   bytes and no processor time.
 * - Votes that arrive after the coin count as well, as in the authors' program. */
#include "narwhal.h"

enum tusk_coin : int { COIN_QUORUM, COIN_NEXT_ROUND };
enum tusk_leader : int { LEADER_COIN, LEADER_RANDOM };

struct tusk_settings {
	struct narwhal_settings narwhal;
	enum tusk_coin coin;
	enum tusk_leader leader;
};

struct tusk {
	struct narwhal narwhal;
	uint64_t open_round; /* the first round of the earliest wave whose leader is unknown */
	uint32_t leader;     /* of the wave before it; NODE_NONE: there is none */
	uint32_t *order;     /* of the leaders; NULL: the coin draws each one */
};

static const struct param params[] = {
	GRAPH_PARAMS(struct graph_settings, ),
	SIGNATURES_PARAM(struct narwhal_settings) GRAPH_REPLIES_PARAM,
	{PARAM(CHOICE, "coin", struct tusk_settings, coin), .choices = "quorum|next-round", .fallback = "quorum",
		.help = "when the common coin reveals the leader of a wave (a group of three rounds). With `quorum`, a "
				"validator learns the leader once it has a quorum of blocks of the wave's third round, as in the "
				"paper. With `next-round`, it learns the leader with the first block of the following round, as in "
				"the authors' implementation"},
	{PARAM(CHOICE, "leader", struct tusk_settings, leader), .choices = "coin|random", .fallback = "coin",
		.own_default = "Tusk has no timeouts, so an adversary that controls the network must not know the leaders in "
					   "advance",
		.help = "how leaders are chosen. With `coin`, the common coin draws the leader of each wave. With `random`, "
				"leaders take turns regardless of stake, in a random order that is drawn once per replication. "
				"Leaders also take turns in the authors' implementation"},
	PARAM_END,
};

static struct tusk *of(const struct node *node)
{
	return node->state;
}

/* The leader of the wave that begins with `round`. Each validator's chance is its share of the power. */
static uint32_t coin(const struct node *node, uint64_t round)
{
	assert(round < of(node)->open_round);
	if (of(node)->order != NULL) {
		return of(node)->order[round / 2 % node->n_validators];
	}
	if (graph_of(node)->power != NULL) {
		return graph_drawn(node, round, 0);
	}
	struct random_stream beacon = node_beacon(node, round);
	return (uint32_t)random_below(&beacon, node->n_validators);
}

/* Section 5, the commit rule: a leader's block is committed if f + 1 blocks of the wave's second round refer to it. */
static void try_commit(struct node *node, uint64_t round, const struct narwhal_tally *tally)
{
	if (tally->n_votes >= narwhal_enough(node)) {
		node_log(node, "enough blocks refer to the leader's -> commit it");
		narwhal_commit(node, round, coin);
	}
}

static void count_vote(
	const struct graph *graph, struct graph_level *level, uint32_t leader, const struct graph_block *vote)
{
	struct narwhal_tally *tally = level->own;
	if (graph_has(level, leader) && graph_refers(vote, level->blocks[leader])) {
		tally->n_votes += graph_power(graph, vote->author);
	}
}

/* Section 5: the shares in the third round reveal the leader of the first one. O(n). */
static void elect(struct node *node)
{
	struct tusk *tusk = of(node);
	const struct graph *graph = graph_of(node);
	uint64_t round = tusk->open_round;
	tusk->open_round += 2;
	tusk->leader = coin(node, round);
	node_log(node, "enough shares of the coin -> elect the leader of the wave");
	if (tusk->leader == node->id) {
		node_leads(node, round, LEAD_TURN);
	}
	struct graph_level *proposals = graph_level(graph, round);
	const struct graph_level *votes = graph_level(graph, round + 1);
	for (uint32_t w = 0; w < graph->words; w++) {
		for (uint64_t have = votes->have[w]; have != 0; have &= have - 1) {
			count_vote(graph, proposals, tusk->leader, votes->blocks[w * 64 + (uint32_t)__builtin_ctzll(have)]);
		}
	}
	try_commit(node, round, proposals->own);
}

static void add_block(struct node *node, const struct graph_block *block)
{
	const struct tusk *tusk = of(node);
	const struct graph *graph = graph_of(node);
	const struct tusk_settings *settings = node->settings;
	uint64_t round = block->round - 1;
	if (round % 2 == 1 && round < tusk->open_round && round > tusk->narwhal.committed_round) {
		struct graph_level *proposals = graph_level(graph, round);
		count_vote(graph, proposals, coin(node, round), block);
		try_commit(node, round, proposals->own);
	}
	/* A block refers to a quorum of the round before its own. */
	uint64_t complete = settings->coin == COIN_QUORUM ? graph->quorum_round : block->round - 1;
	while (complete >= tusk->open_round + 2) {
		elect(node);
	}
}

/* No leader is known when the blocks of its round are made. */
static uint32_t no_leader(const struct node *node, uint64_t round, uint32_t k)
{
	return NODE_NONE;
}

static bool always_ready(const struct node *node, uint64_t round)
{
	return true;
}

static uint32_t latest_leader(const struct node *node)
{
	return of(node)->leader;
}

/* With equal delays, an answer takes up to 20 of them: two from and to the client, up to three until the next block, and
 * five rounds of three delays. If delays vary, some leaders have too few votes, and each costs two rounds. The wait
 * covers two of them. The common client_timeout is 10 delays. */
static sim_time planned_wait_ns(const void *of)
{
	const struct tusk_settings *settings = of;
	return (settings->coin == COIN_QUORUM ? 24 : 27) * settings->narwhal.graph.delay_ns;
}

static const struct graph_rules rules = {
	.leader = no_leader, .ready = always_ready, .add_block = add_block, NARWHAL_RULES};

static void start(struct node *node)
{
	narwhal_start(node, &rules);
	of(node)->open_round = 1;
	of(node)->leader = NODE_NONE;
	if (((const struct tusk_settings *)node->settings)->leader == LEADER_RANDOM) {
		struct random_stream beacon = node_beacon(node, 0);
		of(node)->order = arena_array(node_arena(node), uint32_t, node->n_validators);
		random_permutation(&beacon, of(node)->order, node->n_validators);
	}
}

const struct protocol protocol_tusk = {
	.plugin = {PLUGIN("tusk", params, struct tusk_settings),
		.summary = "Tusk (Danezis et al., EuroSys 2022), asynchronous: a DAG of certified blocks and a common coin",
		.finish = graph_finish, .facts = "promises totality, adds retransmission, orders a graph"},
	NARWHAL_PROTOCOL,
	.leader = latest_leader,
	.state_size = sizeof(struct tusk),
	.start = start,
	.planned_wait_ns = planned_wait_ns,
};
