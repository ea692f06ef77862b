/* Streamlet, by the cluster: Chan, Shi, AFT 2020. */
#include "cluster.h"

#include "test.h"

enum { PROPOSAL = MESSAGE_PROTOCOL, VOTE, FETCH, BLOCK };

#define MS SIM_MS
#define EPOCH_NS (40 * MS)

static struct cluster *make(uint32_t n, const char *latency)
{
	return cluster_make(.protocol = "streamlet batch=2 delta=20ms", .latency = latency, .n = n);
}

static uint32_t leader_of(struct cluster *cluster, uint64_t epoch)
{
	struct random_stream hash = node_beacon(cluster_node(cluster, 0), epoch);
	return (uint32_t)random_below(&hash, cluster->n);
}

/* A block is n - 1 proposals and n (n - 1) votes. One alone takes two empty ones after it, in the epochs that
 * follow, and is final with their votes, two delays into the third: then nobody has anything more to do. */
TEST(one_block)
{
	for (uint32_t n = 4; n <= 13; n += 3) {
		struct cluster *cluster = make(n, "constant value=10ms");
		cluster_submit_all(cluster, 0, 7);
		cluster_run(cluster, 3600 * SIM_SECOND);
		assert_int_equal(cluster->received[PROPOSAL], 3 * (n - 1));
		assert_int_equal(cluster->received[VOTE], 3 * n * (n - 1));
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 3 * (n * n - 1));
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CONTROL], 0);
		for (uint32_t i = 0; i < n; i++) {
			assert_int_equal(cluster->nodes[i].n_executed, 2); /* and the first empty one */
			assert_int_equal(cluster_committed(cluster, i, 1)->at_ns, 3 * EPOCH_NS + 20 * MS);
			assert_int_equal(cluster_committed(cluster, i, 1)->view, 2);
			assert_int_equal(cluster_committed(cluster, i, 2)->batch->n, 0);
		}
		cluster_end(cluster);
	}
}

/* While there is work a block an epoch, each final an epoch and two delays after it was proposed. What a block that
 * is not final holds is in no further one. */
TEST(a_block_an_epoch)
{
	struct cluster *cluster = make(4, "constant value=10ms");
	for (transaction_id t = 0; t < 20; t++) {
		cluster_submit_all(cluster, 0, t);
	}
	cluster_run(cluster, 60 * SIM_SECOND);
	for (uint64_t height = 2; height <= 10; height++) {
		const struct cluster_entry *entry = cluster_committed(cluster, 3, height);
		assert_int_equal(entry->view, height + 1);
		assert_int_equal(entry->batch->n, 2);
		assert_int_equal(entry->batch->transactions[0], 2 * (height - 1));
		assert_int_equal(entry->at_ns, (sim_time)(entry->view - 1) * EPOCH_NS + EPOCH_NS + 20 * MS);
	}
	cluster_end(cluster);
}

/* f of them are down, and come back: they ask for what they missed, and have it with its votes. */
TEST(crashed_ones_catch_up)
{
	struct cluster *cluster = make(7, "uniform min=5ms max=15ms");
	cluster_crash(cluster, 10 * MS, 2);
	cluster_crash(cluster, 10 * MS, 5);
	for (transaction_id t = 0; t < 200; t++) {
		cluster_submit_all(cluster, 20 * MS, t);
	}
	cluster_restart(cluster, 100 * SIM_SECOND, 2);
	cluster_restart(cluster, 100 * SIM_SECOND, 5);
	cluster_run(cluster, 99 * SIM_SECOND);
	assert_int_equal(cluster->nodes[0].n_transactions, 200);
	assert_int_equal(cluster->nodes[2].n_transactions, 0);
	assert_true(cluster->nodes[0].n_executed > 64); /* more than one asking brings */
	cluster_run(cluster, 200 * SIM_SECOND);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	assert_true(cluster->received[FETCH] > 0 && cluster->received[BLOCK] > 2 * 64);
	cluster_end(cluster);
}

/* A validator that was cut off requests each block that it lacks about once, and others hear of nothing else. */
TEST(catching_up_sends_each_block_once)
{
	struct cluster *cluster = cluster_make(.protocol = "streamlet batch=2 delta=30ms",
		.latency = "uniform min=5ms max=15ms", .n = 4);
	cluster_isolate(cluster, NODE(1), 60 * SIM_SECOND);
	for (transaction_id t = 0; t < 1000; t++) {
		cluster_submit_all(cluster, t * 100 * MS, t);
	}
	cluster_run(cluster, 60 * SIM_SECOND);
	uint64_t n_missed = cluster->nodes[0].n_executed;
	assert_true(n_missed > 500 && cluster->nodes[1].n_executed == 0);
	cluster_run(cluster, 120 * SIM_SECOND);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	assert_true(cluster->received[BLOCK] >= n_missed && cluster->received[BLOCK] < n_missed + n_missed / 4);
	cluster_end(cluster);
}

/* Who has missed a block's votes has them of the next leader, and votes for that one's block all the same. */
TEST(a_parent_that_is_missing)
{
	struct cluster *cluster = make(4, "constant value=5ms");
	uint32_t first = leader_of(cluster, 2), who = (first + 1) % 4;
	cluster_rule(cluster, .kind = VOTE, .view_until = 3, .to = NODE(who), .do_drop = true);
	cluster_rule(cluster, .kind = PROPOSAL, .view_until = 3, .to = NODE(who), .do_drop = true);
	cluster_submit_all(cluster, 0, 7);
	cluster_run(cluster, SIM_SECOND);
	assert_int_equal(cluster->received[FETCH] >= 1, 1);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	assert_int_equal(cluster->nodes[who].n_transactions, 1);
	cluster_end(cluster);
}

/* A quorum is 2n/3, rounded up. */
TEST(two_thirds_are_needed)
{
	for (uint32_t n = 4; n <= 12; n++) {
		uint32_t quorum = (2 * n + 2) / 3;
		for (uint32_t live = quorum - 1; live <= quorum; live++) {
			struct cluster *cluster = make(n, "constant value=5ms");
			for (uint32_t i = live; i < n; i++) {
				cluster_crash(cluster, 0, i);
			}
			cluster_submit_all(cluster, MS, 7);
			cluster_run(cluster, 60 * SIM_SECOND);
			assert_int_equal(cluster->nodes[0].n_transactions, live == quorum);
			cluster_end(cluster);
		}
	}
}

/* Votes that nobody gave are refused, and so is a proposal by whom it is not to be made. */
struct said {
	uint64_t parent_id, justified;
	const struct batch *batch;
	const uint64_t *signers;
	uint64_t signatures;
	const void *proof;
};

TEST(false_blocks)
{
	struct cluster *cluster = make(4, "constant value=5ms");
	transaction_id transaction = 9;
	const struct batch *batch = cluster_batch(cluster, &transaction, 1);
	uint64_t *signers = cluster_alloc(cluster, sizeof(*signers));
	*signers = 15;
	struct said *said = cluster_alloc(cluster, sizeof(*said));
	uint64_t content[] = {0, 2, 0, batch->digest};
	uint64_t id = node_digest(content, sizeof(content)) | 1;
	*said = (struct said){0, 0, batch, signers, node_sign(cluster_node(cluster, 1), id) * 4, NULL};
	struct message message = {.kind = BLOCK, .from = 1, .view = 2, .instance = 1, .digest = id, .body = said};
	cluster_inject(cluster, 41 * MS, 0, &message);
	cluster_run(cluster, 50 * MS);
	assert_int_equal(cluster->world.traffic->counts.refused, 1);
	struct said *proposed = cluster_alloc(cluster, sizeof(*said));
	*proposed = (struct said){0, 0, batch, NULL, 0, NULL};
	message.kind = PROPOSAL;
	message.body = proposed;
	message.from = (leader_of(cluster, 2) + 1) % 4;
	cluster_inject(cluster, 51 * MS, 0, &message);
	cluster_run(cluster, 70 * MS);
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 0); /* no vote */
	message.from = leader_of(cluster, 2);
	cluster_inject(cluster, 71 * MS, 0, &message);
	cluster_run(cluster, 72 * MS);
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 3);
	cluster_inject(cluster, 73 * MS, 0, &message); /* once */
	cluster_run(cluster, 74 * MS);
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 3);
	cluster_destroy(cluster);
}
