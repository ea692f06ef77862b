/* `none`: apply at once, tell the others, promise no order. */
#include "cluster.h"

#include "test.h"

#define MS SIM_MS

TEST(one_transaction)
{
	struct cluster *cluster = cluster_make(.protocol = "none", .latency = "constant value=10ms", .n = 4);
	cluster_submit(cluster, 5 * MS, 2, 7);
	cluster_run(cluster, 100 * MS);
	cluster_assert_story(cluster, "n2 request -> apply and broadcast", "n2 proposes 7 in view 0 [7]",
		"n2 commits 7 in view 0 [7]", "n2 executes 7 in view 0 [7]", "n0 commits 7 in view 0 [7]",
		"n0 executes 7 in view 0 [7]");
	assert_int_equal(cluster_committed(cluster, 2, 7)->at_ns, 5 * MS);
	for (uint32_t i = 0; i < 4; i++) {
		assert_int_equal(cluster_committed(cluster, i, 7)->at_ns, (i == 2 ? 5 : 15) * MS);
		assert_int_equal(cluster->nodes[i].n_replies, i == 2);
	}
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 3);
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CONTROL], 0);
	cluster_end(cluster);
}

/* The same request again, or the same update: executed once, answered again, told nobody twice. */
TEST(once)
{
	struct cluster *cluster = cluster_make(.protocol = "none", .latency = "constant value=10ms", .n = 4);
	cluster_rule(cluster, .kind = MESSAGE_PROTOCOL, .duplicates = 2);
	cluster_submit(cluster, 0, 2, 7);
	cluster_submit(cluster, 1 * MS, 2, 7);
	cluster_submit(cluster, 50 * MS, 3, 7); /* which has it from node 2 */
	cluster_run(cluster, 100 * MS);
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 3);
	cluster_assert_each(cluster, 0, 4, n_executed, 1);
	assert_int_equal(cluster->nodes[2].n_replies, 2);
	assert_int_equal(cluster->nodes[3].n_replies, 1);
	assert_int_equal(cluster_told(cluster, NODE_NONE, "request already executed -> resend reply"), 2);
	cluster_end(cluster);
}

/* Two at once are executed in different orders: no agreement, and nothing that says there should be. */
TEST(no_order)
{
	struct cluster *cluster = cluster_make(.protocol = "none", .latency = "constant value=10ms", .n = 3);
	cluster_submit(cluster, 0, 0, 1);
	cluster_submit(cluster, 0, 1, 2);
	cluster_run(cluster, 100 * MS);
	assert_int_equal(cluster->nodes[0].executed[0].instance, 1);
	assert_int_equal(cluster->nodes[1].executed[0].instance, 2);
	assert_false(cluster_same_logs(cluster, NODES_ALL));
	cluster_end(cluster);
}

/* What a validator misses, lost or down, it never gets; it goes on with what comes after. */
TEST(nothing_comes_again)
{
	struct cluster *cluster = cluster_make(.protocol = "none", .latency = "constant value=10ms", .n = 3);
	cluster_rule(cluster, .to = NODE(1), .instance = 1, .do_drop = true);
	cluster_submit(cluster, 0, 0, 1);
	cluster_crash(cluster, 15 * MS, 2);
	cluster_submit(cluster, 20 * MS, 0, 2);
	cluster_restart(cluster, 35 * MS, 2);
	cluster_submit(cluster, 40 * MS, 0, 3);
	cluster_run(cluster, 1000 * MS);
	assert_false(cluster_executed(cluster, 1, 1));
	assert_true(cluster_executed(cluster, 1, 2));
	assert_true(cluster_executed(cluster, 1, 3));
	assert_true(cluster_executed(cluster, 2, 1)); /* from before its crash */
	assert_false(cluster_executed(cluster, 2, 2));
	assert_true(cluster_executed(cluster, 2, 3));
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 6);
	cluster_end(cluster);
}
