/* PBFT's normal case, message by message. OSDI'99 4.1, 4.2. */
#include "pbft.h"

/* OSDI'99 4.2: (n-1) pre-prepares, (n-1)^2 prepares, n(n-1) commits; committed after three
 * delays. */
TEST(test_counts_and_times)
{
	static const uint32_t counts[][2] = {{4, 24}, {7, 84}, {10, 180}, {13, 312}};
	for (size_t k = 0; k < 4; k++) {
		struct cluster *cluster = pbft_cluster(counts[k][0], "pbft");
		cluster_submit(cluster, 0, 0, 7);
		cluster_run(cluster, seconds(10));
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], counts[k][1]);
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CONTROL], 0);
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CLIENT], 0);
		for (uint32_t i = 0; i < cluster->n; i++) {
			assert_int_equal(cluster->nodes[i].n_executed, 1);
			assert_int_equal(cluster->nodes[i].committed[0].at_ns, ms(30));
			assert_int_equal(cluster->nodes[i].executed[0].at_ns, ms(30));
		}
		assert_int_equal(cluster_replies(cluster, 7), cluster->n);
		cluster_assert_story(cluster, "n0 leads 0", "n0 proposes 1 in view 0 [7]", "n1 commits 1 in view 0 [7]",
			"n1 executes 1 in view 0 [7]");
		cluster_end(cluster);
	}
}

/* ceil((n+f+1)/2): as many live replicas as that decide, one fewer do not. */
TEST(test_quorums)
{
	static const uint32_t quorums[][3] = {{4, 1, 3}, {5, 1, 4}, {6, 1, 4}, {7, 2, 5}, {8, 2, 6}};
	for (size_t k = 0; k < 5; k++) {
		for (uint32_t missing = 0; missing < 2; missing++) {
			struct cluster *cluster = cluster_make(.protocol = "pbft view_timeout=off", .n = quorums[k][0],
				.faulty = quorums[k][1]);
			uint32_t n_live = quorums[k][2] - missing;
			for (uint32_t i = n_live; i < cluster->n; i++) {
				cluster_crash(cluster, 0, i);
			}
			cluster_submit(cluster, 0, 0, 7);
			cluster_run(cluster, seconds(10));
			cluster_assert_each(cluster, 0, n_live, n_executed, 1 - missing);
			cluster_destroy(cluster);
		}
	}
}

/* A prepared certificate is the pre-prepare and 2f prepares of different backups. */
TEST(test_prepared_needs_2f_prepares)
{
	for (int n_lost = 1; n_lost <= 2; n_lost++) {
		struct cluster *cluster = pbft_cluster(4, "pbft view_timeout=off");
		uint64_t lost = n_lost == 1 ? NODE(3) : NODE(2) | NODE(3);
		cluster_rule(cluster, .kind = PBFT_PREPARE, .from = lost, .to = NODE(1), .do_drop = true);
		cluster_submit(cluster, 0, 0, 7);
		cluster_run(cluster, seconds(1));
		assert_int_equal(pbft_slot_at(cluster, 1, 1)->prepared, n_lost == 1);
		assert_int_equal(cluster->nodes[1].n_committed, n_lost == 1);
		/* The other three go on without it. */
		assert_int_equal(cluster->nodes[2].n_committed, 1);
		cluster_destroy(cluster);
	}
}

/* The primary's pre-prepare stands for its prepare: one more prepare of it counts as nothing. */
TEST(test_prepare_of_the_primary_does_not_count)
{
	struct cluster *cluster = pbft_cluster(4, "pbft view_timeout=off");
	cluster_rule(cluster, .kind = PBFT_PREPARE, .from = NODE(2) | NODE(3), .to = NODE(1), .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, ms(15));
	struct message prepare = {
		.kind = PBFT_PREPARE, .from = 0, .instance = 1, .digest = pbft_slot_at(cluster, 1, 1)->batch->digest};
	cluster_inject(cluster, ms(16), 1, &prepare);
	cluster_run(cluster, seconds(1));
	assert_false(pbft_slot_at(cluster, 1, 1)->prepared);
	assert_int_equal(cluster->nodes[1].n_committed, 0);
	cluster_destroy(cluster);
}

/* n = 7: four prepares of backups and five commits are needed. Three and four come, each four
 * times. */
TEST(test_duplicates_count_once)
{
	static const struct {
		uint8_t kind;
		uint64_t lost, doubled;
	} cases[] = {
		{PBFT_PREPARE, NODE(4) | NODE(5) | NODE(6), NODE(2) | NODE(3)},
		{PBFT_COMMIT, NODE(4) | NODE(5) | NODE(6), NODE(0) | NODE(2) | NODE(3)},
	};
	for (size_t k = 0; k < 2; k++) {
		struct cluster *cluster = pbft_cluster(7, "pbft view_timeout=off");
		cluster_rule(cluster, .kind = cases[k].kind, .from = cases[k].lost, .to = NODE(1), .do_drop = true);
		cluster_rule(cluster, .kind = cases[k].kind, .from = cases[k].doubled, .to = NODE(1), .duplicates = 3);
		cluster_submit(cluster, 0, 0, 7);
		cluster_run(cluster, seconds(1));
		assert_int_equal(pbft_slot_at(cluster, 1, 1)->prepared, cases[k].kind == PBFT_COMMIT);
		assert_int_equal(cluster->nodes[1].n_committed, 0);
		assert_int_equal(cluster->nodes[2].n_committed, 1);
		cluster_destroy(cluster);
	}
}

TEST(test_duplicated_messages_are_harmless)
{
	struct cluster *cluster = pbft_cluster(4, "pbft batch=1");
	cluster_rule(cluster, .duplicates = 2);
	for (transaction_id t = 0; t < 20; t++) {
		cluster_submit(cluster, ms(t), 0, t);
	}
	cluster_run(cluster, seconds(10));
	for (uint32_t i = 0; i < cluster->n; i++) {
		assert_int_equal(cluster->nodes[i].n_executed, 20);
		assert_int_equal(cluster->nodes[i].n_transactions, 20);
	}
	cluster_end(cluster);
}

/* Links keep no order: prepares and commits that come before the pre-prepare count when it
 * comes. */
TEST(test_votes_before_the_pre_prepare)
{
	static const struct {
		double delay_ms, commits_ms;
	} cases[] = {{15, 30}, {25, 35}};
	for (size_t k = 0; k < 2; k++) {
		struct cluster *cluster = pbft_cluster(4, "pbft view_timeout=off");
		cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .to = NODE(1), .delay_ns = ms(cases[k].delay_ms));
		/* A liar's vote for something else comes before all others, and must not hide them. */
		struct message lie = {.kind = PBFT_PREPARE, .from = 3, .instance = 1, .digest = 99};
		cluster_inject(cluster, ms(5), 1, &lie);
		lie.kind = PBFT_COMMIT;
		cluster_inject(cluster, ms(5), 1, &lie);
		cluster_submit(cluster, 0, 0, 7);
		cluster_run(cluster, seconds(1));
		assert_int_equal(cluster->nodes[1].n_committed, 1);
		assert_int_equal(cluster->nodes[1].committed[0].at_ns, ms(cases[k].commits_ms));
		cluster_end(cluster);
	}
}

/* Votes for another digest never add up with those for the right one. */
TEST(test_votes_for_another_digest_do_not_count)
{
	static const uint8_t kinds[] = {PBFT_PREPARE, PBFT_COMMIT};
	for (size_t k = 0; k < 2; k++) {
		struct cluster *cluster = pbft_cluster(4, "pbft view_timeout=off");
		cluster_rule(cluster, .kind = kinds[k], .from = NODE(2) | NODE(3), .to = NODE(1), .do_drop = true);
		for (uint32_t from = 2; from < 4; from++) {
			struct message lie = {.kind = kinds[k], .from = from, .instance = 1, .digest = 99};
			cluster_inject(cluster, ms(5), 1, &lie);
			cluster_inject(cluster, ms(50), 1, &lie);
		}
		cluster_submit(cluster, 0, 0, 7);
		cluster_run(cluster, seconds(1));
		assert_int_equal(pbft_slot_at(cluster, 1, 1)->prepared, kinds[k] == PBFT_COMMIT);
		assert_int_equal(cluster->nodes[1].n_committed, 0);
		cluster_destroy(cluster);
	}
}

TEST(test_second_pre_prepare_is_refused)
{
	struct cluster *cluster = pbft_cluster(4, "pbft view_timeout=off");
	transaction_id other = 8;
	const struct batch *batch = cluster_batch(cluster, &other, 1);
	struct message second = {
		.kind = PBFT_PRE_PREPARE, .from = 0, .instance = 1, .digest = batch->digest, .body = batch};
	size_t prepares = cluster_rule(cluster, .kind = PBFT_PREPARE, .from = NODE(1));
	cluster_submit(cluster, 0, 0, 7);
	cluster_inject(cluster, ms(12), 1, &second);
	cluster_run(cluster, seconds(1));
	cluster_assert_story(cluster, "n1 second pre-prepare for the same number -> refuse", "n1 commits 1 in view 0 [7]");
	assert_int_equal(cluster_struck(cluster, prepares), 3); /* one multicast, not two */
	cluster_destroy(cluster);
}

TEST(test_pre_prepare_of_a_backup_is_refused)
{
	struct cluster *cluster = pbft_cluster(4, "pbft view_timeout=off");
	transaction_id other = 8;
	const struct batch *batch = cluster_batch(cluster, &other, 1);
	struct message usurped = {
		.kind = PBFT_PRE_PREPARE, .from = 2, .instance = 1, .digest = batch->digest, .body = batch};
	for (uint32_t to = 0; to < 4; to++) {
		cluster_inject(cluster, 0, to, &usurped);
	}
	cluster_run(cluster, seconds(1));
	assert_int_equal(cluster_told(cluster, NODE_NONE, "pre-prepare not from the primary -> refuse"), 4);
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 0);
	cluster_destroy(cluster);
}

/* A view's messages are of no use in another. */
TEST(test_votes_of_another_view_do_not_count)
{
	struct cluster *cluster = pbft_cluster(4, "pbft view_timeout=off");
	cluster_rule(cluster, .kind = PBFT_COMMIT, .from = NODE(2) | NODE(3), .to = NODE(1), .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, ms(15));
	for (uint32_t from = 2; from < 4; from++) {
		struct message commit = {.kind = PBFT_COMMIT,
			.from = from,
			.view = 1,
			.instance = 1,
			.digest = pbft_slot_at(cluster, 1, 1)->batch->digest};
		cluster_inject(cluster, ms(40), 1, &commit);
	}
	cluster_run(cluster, seconds(1));
	assert_int_equal(cluster->nodes[1].n_committed, 0);
	cluster_destroy(cluster);
}

/* Instances execute in order, however they commit. */
TEST(test_execution_in_order)
{
	struct cluster *cluster = pbft_cluster(4, "pbft batch=1");
	cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .instance = 1, .to = NODE(2), .delay_ns = ms(100));
	cluster_submit_many(cluster, 0, 0, 0, 0, 3);
	cluster_run(cluster, seconds(1));
	cluster_assert_story(
		cluster, "n2 commits 2", "n2 commits 3", "n2 commits 1", "n2 executes 1", "n2 executes 2", "n2 executes 3");
	assert_int_equal(cluster_committed(cluster, 2, 3)->at_ns, ms(30));
	assert_int_equal(cluster->nodes[2].executed[2].at_ns, ms(110));
	cluster_end(cluster);
}

/* With one instance in flight, what comes meanwhile goes into batches of at most four. */
TEST(test_batching)
{
	struct cluster *cluster = pbft_cluster(4, "pbft batch=4 window=1");
	cluster_submit_many(cluster, 0, 0, 0, 0, 10);
	cluster_run(cluster, seconds(1));
	cluster_assert_story(cluster, "n0 proposes 1 in view 0 [0]", "n0 window full -> wait", "n0 executes 1",
		"n0 proposes 2 in view 0 [1 2 3 4]", "n0 executes 2", "n0 proposes 3 in view 0 [5 6 7 8]", "n0 executes 3",
		"n0 proposes 4 in view 0 [9]", "n3 executes 4 in view 0 [9]");
	assert_int_equal(cluster->nodes[3].n_executed, 4);
	assert_int_equal(cluster->nodes[3].executed[3].at_ns, ms(120));
	cluster_destroy(cluster);
}

/* The delay begins when a transaction enters an empty queue; a full batch does not wait for its
 * end. The last transaction also waits until the full batch has been executed. */
TEST(test_batch_delay)
{
	struct cluster *cluster = pbft_cluster(4, "pbft batch=4 batch_delay=5ms");
	cluster_submit(cluster, 0, 0, 0);
	cluster_submit(cluster, ms(2), 0, 1);
	cluster_submit(cluster, ms(4), 0, 2);
	cluster_submit_many(cluster, ms(100), 0, 0, 3, 4);
	cluster_submit(cluster, ms(101), 0, 7);
	cluster_run(cluster, seconds(1));
	const struct cluster_node *node = &cluster->nodes[2];
	cluster_assert_story(
		cluster, "n0 proposes 1 in view 0 [0 1 2]", "n0 proposes 2 in view 0 [3 4 5 6]", "n0 proposes 3 in view 0 [7]");
	assert_int_equal(node->n_executed, 3);
	assert_int_equal(node->executed[0].at_ns, ms(35));
	assert_int_equal(node->executed[1].at_ns, ms(130));
	assert_int_equal(node->executed[2].at_ns, ms(160));
	cluster_destroy(cluster);
}

TEST(test_pipelining_window)
{
	struct cluster *cluster = pbft_cluster(4, "pbft batch=1 window=2");
	cluster_submit_many(cluster, 0, 0, 0, 0, 5);
	cluster_run(cluster, ms(29));
	assert_int_equal(cluster->nodes[0].max_proposed, 2);
	cluster_run(cluster, seconds(1));
	static const double executed_ms[] = {30, 30, 60, 60, 90};
	for (size_t i = 0; i < 5; i++) {
		assert_int_equal(cluster->nodes[0].executed[i].at_ns, ms(executed_ms[i]));
	}
	cluster_destroy(cluster);
}

/* OSDI'99 4.4: a backup relays the request to the primary. One that was relayed is not relayed
 * again. */
TEST(test_backup_relays)
{
	struct cluster *cluster = pbft_cluster(4, "pbft");
	cluster_submit(cluster, 0, 2, 7);
	cluster_run(cluster, seconds(1));
	cluster_assert_story(cluster, "n2 request at a backup -> relay to the primary", "n0 proposes 1 in view 0 [7]",
		"n2 executes 1 in view 0 [7]");
	assert_int_equal(cluster->nodes[2].executed[0].at_ns, ms(40));
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CLIENT], 1);
	struct message relayed = {.kind = MESSAGE_REQUEST, .flags = PBFT_FLAG_FORWARDED, .from = 2, .instance = 8};
	cluster_inject(cluster, seconds(2), 3, &relayed);
	cluster_run(cluster, seconds(2.5));
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CLIENT], 1);
	cluster_destroy(cluster);
}

/* OSDI'99 4.1: executed once, however often sent; answered again from the last reply. */
TEST(test_reply_cache)
{
	struct cluster *cluster = pbft_cluster(4, "pbft batch=1");
	cluster_submit(cluster, 0, 0, 7);
	cluster_submit(cluster, 0, 0, 7);
	cluster_submit(cluster, ms(5), 0, 7);
	cluster_submit_all(cluster, ms(100), 7);
	cluster_run(cluster, seconds(10));
	assert_int_equal(cluster_told(cluster, 0, "request already proposed -> ignore"), 2);
	assert_int_equal(cluster_told(cluster, NODE_NONE, "request already executed -> resend reply"), 4);
	for (uint32_t i = 0; i < cluster->n; i++) {
		assert_int_equal(cluster->nodes[i].n_executed, 1);
		assert_int_equal(cluster->nodes[i].n_replies, 2);
		assert_int_equal(cluster_view(cluster, i), 0); /* nobody waits for it any more */
	}
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CLIENT], 0);
	cluster_destroy(cluster);
}
