/* Bullshark (Spiegelman et al., CCS 2022) with Narwhal's certificates (Danezis et al., EuroSys 2022) in a small cluster.
 * With a constant delay d a round takes 3d: header, votes, certificate. */
#include "cluster.h"
#include "graph/narwhal.h"

#include "test.h"

#define MS SIM_MS
#define D_NS (10 * MS)

enum { HEADER = NARWHAL_HEADER, VOTE = NARWHAL_VOTE };

static struct cluster *make(uint32_t n, const char *protocol)
{
	return cluster_make(.protocol = protocol, .latency = "constant value=10ms", .n = n);
}

/* Gives each validator from `first` on a transaction for each of `n_rounds` blocks. Validator t mod n receives
 * transaction t. */
static void load(struct cluster *cluster, uint32_t n_rounds, uint32_t first)
{
	for (transaction_id t = 0; t < n_rounds * cluster->n; t++) {
		if (t % cluster->n >= first) {
			cluster_submit(cluster, 0, t % cluster->n, t);
		}
	}
}

static uint32_t leader_of(const struct cluster *cluster, uint64_t round)
{
	return (uint32_t)(round / 2 % cluster->n);
}

/* A leader's block is committed 6d after its header is sent, when two rounds are certified. The next leader's block
 * commits the blocks of the round in between, after 9d, and the others of the leader's round, after 12d. */
TEST(four_certified_rounds)
{
	for (uint32_t n = 4; n <= 10; n += 3) {
		struct cluster *cluster = make(n, "bullshark batch=1");
		load(cluster, 12, 0);
		cluster_run(cluster, 3600 * SIM_SECOND);
		for (uint64_t i = 1; i <= 12 * n; i++) {
			const struct cluster_entry *entry = cluster_committed(cluster, 1, i);
			bool leads = entry->view % 2 == 0 && entry->batch->transactions[0] % n == leader_of(cluster, entry->view);
			sim_time sent = (sim_time)(entry->view - 1) * 3 * D_NS;
			assert_int_equal(entry->at_ns - sent, (entry->view % 2 == 1 ? 9 : leads ? 6 : 12) * D_NS);
		}
		/* Three further rounds commit the last transactions. */
		assert_int_equal(cluster->received[HEADER], 15 * n * (n - 1));
		assert_int_equal(cluster->received[VOTE], 15 * n * (n - 1));
		assert_int_equal(cluster->received[GRAPH_BLOCK], 15 * n * (n - 1));
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CONTROL], 0);
		assert_true(cluster_same_logs(cluster, NODES_ALL));
		cluster_end(cluster);
	}
}

/* Each crashed leader costs one timeout. All blocks of the others are ordered. */
TEST(leaders_down)
{
	struct cluster *cluster = make(7, "bullshark batch=1 leader_timeout=50ms");
	cluster_crash(cluster, 0, 0);
	cluster_crash(cluster, 0, 1);
	load(cluster, 20, 2);
	cluster_run(cluster, 3600 * SIM_SECOND);
	const struct graph *graph = graph_of(cluster_node(cluster, 6));
	assert_int_equal(graph->n_timeouts, 2);
	assert_int_equal(cluster->nodes[6].n_transactions, 20 * 5);
	assert_true(graph->n_skipped >= 2);
	cluster_end(cluster);
}

/* The total power is 7, and a quorum has 5: the heaviest validator and two of the four others. */
TEST(quorums_by_power)
{
	for (uint32_t goes_on = 0; goes_on < 2; goes_on++) {
		struct cluster *cluster = make(5, "bullshark batch=1 leader_timeout=50ms power=[3,1,1,1,1]");
		cluster_crash(cluster, 0, goes_on ? 4 : 0);
		cluster_crash(cluster, 0, 3);
		cluster_submit(cluster, MS, 1, 1);
		cluster_run(cluster, 2 * SIM_SECOND);
		assert_int_equal(cluster->nodes[1].n_transactions, goes_on);
		cluster_end(cluster);
	}
}

/* A validator sends two headers in a round. Each validator votes for the first one that it receives, so that neither gets
 * a certificate. After several repetitions the maker moves the transactions to a new block. */
static void other_header(struct cluster *cluster, uint32_t to, struct message *message, void *context)
{
	struct graph_block *block = cluster_alloc(cluster, sizeof(*block));
	*block = *(const struct graph_block *)message->body;
	block->made_at++;
	graph_sign(cluster_node(cluster, 3), block);
	message->body = block;
	message->digest = block->id;
}

TEST(two_headers)
{
	struct cluster *cluster = cluster_make(.protocol = "bullshark batch=1 leader_timeout=20ms",
		.latency = "constant value=10ms", .n = 4, .loss = 1e-12); /* messages may be lost */
	cluster_lies(cluster, 3);
	cluster_rule(cluster, .kind = HEADER, .from = NODE(3), .to = NODE(0) | NODE(1), .view_from = 2, .view_until = 3,
		.replace = other_header);
	load(cluster, 8, 0);
	cluster_run(cluster, 2 * SIM_SECOND);
	const struct graph_level *level = graph_level(graph_of(cluster_node(cluster, 0)), 2);
	assert_true(level != NULL && level->n == 3 && !graph_has(level, 3));
	assert_int_equal(cluster->nodes[0].n_transactions, 4 * 8);
	cluster_end(cluster);
}

/* A validator whose header was lost repeats it, although the others progress without it. */
TEST(lost_header)
{
	struct cluster *cluster = cluster_make(.protocol = "bullshark batch=1 leader_timeout=20ms",
		.latency = "constant value=10ms", .n = 4, .loss = 1e-12); /* messages may be lost */
	cluster_rule(cluster, .kind = HEADER, .from = NODE(2), .max = 3, .do_drop = true);
	load(cluster, 100, 0);
	cluster_run(cluster, SIM_SECOND);
	assert_true(graph_latest(graph_of(cluster_node(cluster, 2)), 2) > 10);
	cluster_end(cluster);
}

/* A certificate without votes is refused. */
TEST(false_certificate)
{
	struct cluster *cluster = make(4, "bullshark");
	struct graph_block *block = cluster_alloc(cluster, sizeof(*block));
	*block = (struct graph_block){.round = 1,
		.author = 1,
		.batch = cluster_batch(cluster, NULL, 0),
		.near = cluster_alloc(cluster, 8),
		.ids = cluster_alloc(cluster, 4 * 8),
		.voters = cluster_alloc(cluster, 8)};
	block->voters[0] = 15;
	graph_sign(cluster_node(cluster, 1), block);
	block->signatures = 4 * block->signature;
	struct message message = {.kind = GRAPH_BLOCK, .from = 1, .view = 1, .body = block};
	cluster_inject(cluster, MS, 0, &message);
	cluster_run(cluster, SIM_SECOND);
	assert_int_equal(cluster->world.traffic->counts.refused, 1);
	assert_int_equal(cluster_view(cluster, 0), 0);
	cluster_destroy(cluster);
}
