/* Raft on a network that loses, repeats and reorders, and under load: what is sent again, how much of it, and
 * what goes into a batch. Raft 5.3. */
#include "raft.h"

static void campaign(struct cluster *cluster, uint32_t node)
{
	raft_campaign(cluster_node(cluster, node), "election timeout -> candidate", 0);
}

/* Messages that come twice, and in any order. */
TEST(duplicated_and_reordered)
{
	struct cluster *cluster = cluster_make(.protocol = "raft batch=1 election_timeout=off heartbeat=50ms",
		.latency = "exponential mean=20ms", .n = 5, .seed = 3);
	cluster_rule(cluster, .kind = RAFT_APPEND, .duplicates = 2);
	cluster_rule(cluster, .kind = RAFT_APPEND_ANSWER, .duplicates = 2);
	cluster_submit_many(cluster, 0, 3 * MS, 0, 0, 200);
	cluster_run(cluster, 5000 * MS);
	assert_true(cluster_told(cluster, NODE_NONE, "append arrived before an earlier one -> hold it") > 50);
	for (uint32_t i = 0; i < 5; i++) {
		assert_int_equal(cluster->nodes[i].n_executed, 200);
		assert_int_equal(cluster->nodes[i].n_transactions, 200);
		assert_int_equal(raft(cluster, i)->last, 200);
		assert_int_equal(raft(cluster, i)->n_buffered, 0);
	}
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	cluster_end(cluster);
}

/* Links keep no order. An append that overtakes another waits for it: nothing has to be sent again. */
TEST(reordered)
{
	struct cluster *cluster =
		cluster_make(.protocol = "raft batch=1 election_timeout=off heartbeat=off", /* nothing would be */
			.latency = "exponential mean=20ms", .n = 5, .seed = 3);
	cluster_submit_many(cluster, 0, 3 * MS, 0, 0, 200);
	cluster_run(cluster, 5000 * MS);
	assert_int_equal(cluster->nodes[0].n_executed, 200);
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 200 * 8);
	for (uint32_t i = 1; i < 5; i++) {
		assert_true(cluster_told(cluster, i, "append arrived before an earlier one -> hold it") > 10);
		assert_int_equal(raft(cluster, i)->last, 200);
	}
	cluster_end(cluster);
}

/* The majority moves the window without the third server, and nothing is sent again. */
TEST(a_follower_holds_more_appends_than_the_window)
{
	struct cluster *cluster = create("raft batch=1 window=4 election_timeout=off heartbeat=off retransmit=off", 3);
	cluster_rule(cluster, .kind = RAFT_APPEND, .to = NODE(2), .instance = 1, .delay_ns = 900 * MS);
	cluster_submit_many(cluster, 0, 10 * MS, 0, 0, 50);
	cluster_run(cluster, 800 * MS);
	assert_int_equal(raft(cluster, 2)->last, 1);
	cluster_run(cluster, 1000 * MS);
	assert_int_equal(raft(cluster, 2)->last, 50);
	cluster_end(cluster);
}

/* What is lost is sent again, and what overtook it waits meanwhile. */
TEST(lost_append)
{
	struct cluster *cluster = create("raft election_timeout=off heartbeat=50ms", 3);
	cluster_rule(cluster, .kind = RAFT_APPEND, .to = NODE(2), .max = 2, .from_ns = 5 * MS + 10 * MS, .do_drop = true);
	cluster_submit(cluster, 5 * MS, 0, 1);
	cluster_submit(cluster, 6 * MS, 0, 2);
	cluster_submit(cluster, 7 * MS, 0, 3);
	cluster_run(cluster, 300 * MS);
	cluster_assert_story(cluster, "n2 (dropped) append-entries 0 of view 1 from n0",
		"n2 (dropped) append-entries 1 of view 1 from n0", "n2 append arrived before an earlier one -> hold it",
		"n0 commits 3 in view 1 [3]", "n0 no progress since the last heartbeat -> send again",
		"n2 appends 1 in view 1 [1]", "n2 appends 2 in view 1 [2]", "n2 appends 3 in view 1 [3]");
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	assert_int_equal(raft(cluster, 0)->n_out_of_step, 0);
	cluster_destroy(cluster);
}

/* A server that was away for long comes back: one refusal, then the whole rest in messages of 256. */
TEST(rejoins)
{
	struct cluster *cluster = create("raft batch=1 election_timeout=off heartbeat=50ms", 3);
	cluster_crash(cluster, 1 * MS, 2);
	cluster_restart(cluster, 5000 * MS, 2);
	cluster_submit_many(cluster, 2 * MS, MS, 0, 0, 1000);
	cluster_run(cluster, 3000 * MS);
	assert_int_equal(cluster->nodes[1].n_executed, 1000);
	/* As long as it does not answer it is only asked at each beat, without entries. */
	uint64_t bytes = cluster->world.traffic->counts.bytes[CLASS_CONTROL];
	uint64_t asked = cluster->world.traffic->counts.messages[CLASS_CONTROL];
	cluster_run(cluster, 4990 * MS);
	asked = cluster->world.traffic->counts.messages[CLASS_CONTROL] - asked;
	assert_in_range(asked, 38, 41);
	assert_int_equal(cluster->world.traffic->counts.bytes[CLASS_CONTROL] - bytes, asked * RAFT_HEADER_BYTES);
	uint64_t appends = cluster->received[RAFT_APPEND];
	cluster_run(cluster, 6000 * MS);
	assert_int_equal(cluster->nodes[2].n_executed, 1000);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	/* four messages with entries, and heartbeats to two servers for a second */
	assert_in_range(cluster->received[RAFT_APPEND] - appends, 4, 4 + 2 * 21);
	assert_int_equal(raft(cluster, 0)->n_out_of_step, 0);
	cluster_destroy(cluster);
}

static bool many_bytes(struct cluster *cluster, uint32_t to, const struct message *message, void *context)
{
	uint32_t *max = context;
	*max = message->size_bytes > *max ? message->size_bytes : *max;
	return false;
}

/* What a server that lags is sent at once is bounded by bytes too: more each time, but one entry at least. The
 * largest message has `n_least` to `n_most` entries. */
static void resend_bytes(uint32_t transaction_bytes, uint32_t n_least, uint32_t n_most, uint64_t max_messages)
{
	struct cluster *cluster = cluster_make(.protocol = "raft batch=1 election_timeout=off heartbeat=50ms", .n = 3,
		.seed = 1, .transaction_bytes = transaction_bytes);
	uint32_t max = 0;
	cluster_rule(cluster, .kind = RAFT_APPEND, .to = NODE(2), .when = many_bytes, .context = &max);
	cluster_crash(cluster, 1 * MS, 2);
	cluster_restart(cluster, 1000 * MS, 2);
	cluster_submit_many(cluster, 2 * MS, MS, 0, 0, 400);
	cluster_run(cluster, 990 * MS);
	uint64_t messages = cluster->world.traffic->counts.messages[CLASS_CONTROL];
	cluster_run(cluster, 12000 * MS);
	messages = cluster->world.traffic->counts.messages[CLASS_CONTROL] - messages;
	assert_int_equal(cluster->nodes[2].n_executed, 400);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	assert_in_range((max - RAFT_HEADER_BYTES) / (RAFT_ENTRY_BYTES + transaction_bytes), n_least, n_most);
	assert_in_range(messages, 2, max_messages);
	cluster_destroy(cluster);
}

TEST(resend_bounded)
{
	resend_bytes(100, RAFT_RESEND_MAX, RAFT_RESEND_MAX, 2 * 4);
	/* The parts double, so the largest one has between a third and two thirds of the 400 entries. */
	resend_bytes(20000, 133, 267, 2 * 10);
	resend_bytes(3000000, 133, 267, 2 * 18);
}

/* An answer to an earlier probe is no reason to send more: where answers take longer than the leader's
 * pause, each message is sent once all the same; but for the last, for whose answer the leader, with the
 * server in step, does not wait. */
TEST(late_answers)
{
	struct cluster *cluster = create("raft batch=1 election_timeout=off heartbeat=5ms", 3);
	cluster_crash(cluster, 1 * MS, 2);
	cluster_restart(cluster, 3000 * MS, 2);
	cluster_submit_many(cluster, 2 * MS, MS, 0, 0, 1000);
	cluster_run(cluster, 2990 * MS);
	uint64_t bytes = cluster->world.traffic->counts.bytes[CLASS_CONTROL];
	uint64_t messages = cluster->world.traffic->counts.messages[CLASS_CONTROL];
	cluster_run(cluster, 6000 * MS);
	assert_int_equal(cluster->nodes[2].n_executed, 1000);
	assert_int_equal(raft(cluster, 0)->n_out_of_step, 0);
	bytes = cluster->world.traffic->counts.bytes[CLASS_CONTROL] - bytes;
	messages = cluster->world.traffic->counts.messages[CLASS_CONTROL] - messages;
	uint64_t entry_bytes = RAFT_ENTRY_BYTES + raft(cluster, 0)->log[0].batch->size_bytes;
	assert_in_range(bytes - messages * RAFT_HEADER_BYTES, 1000 * entry_bytes, 1256 * entry_bytes);
	cluster_destroy(cluster);
}

/* 5.3: a refusal names the conflicting term and its first index, so that a whole term is passed in one step:
 * 40 entries of the old leader's and 30 of the next cost no more refusals than there are terms. */
TEST(fast_backtracking)
{
	struct cluster *cluster = create("raft batch=1 election_timeout=off heartbeat=50ms", 5);
	cluster_submit(cluster, 0, 0, 0);
	cluster_run(cluster, 100 * MS);
	cluster_isolate(cluster, NODE(0) | NODE(1), 1000 * MS);
	for (uint32_t i = 1; i <= 40; i++) {
		cluster_submit(cluster, 100 * MS + i * MS, 0, i); /* reach n1 and are never committed */
	}
	cluster_run(cluster, 200 * MS);
	campaign(cluster, 2);
	for (uint32_t i = 101; i <= 130; i++) {
		cluster_submit(cluster, 200 * MS + i * MS, 2, i);
	}
	cluster_run(cluster, 600 * MS);
	assert_int_equal(raft(cluster, 2)->last, 32); /* one, a no-op and thirty */
	campaign(cluster, 3); /* which begins at its own end: index 32, of term 2; there of term 1 */
	cluster_run(cluster, 1500 * MS);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	assert_int_equal(raft(cluster, 0)->last, 33);
	assert_in_range(cluster_told(cluster, 0, "-> refuse"), 1, 2);
	assert_in_range(cluster_told(cluster, 1, "-> refuse"), 1, 2);
	assert_int_equal(cluster_told(cluster, 1, "entry conflicts -> cut the log"), 1);
	assert_false(cluster_executed(cluster, 1, 5));
	cluster_end(cluster);
}

/* A busy leader, newly elected, has its followers in step after a round trip, and its appends are those of
 * the normal case again: it doesn't stay a round trip behind for as long as requests come. */
TEST(in_step_under_load)
{
	struct cluster *cluster = create("raft batch=1 election_timeout=off", 5);
	cluster_run(cluster, 10 * MS);
	campaign(cluster, 3);
	cluster_submit_many(cluster, 31 * MS, 2 * MS, 3, 0, 500);
	cluster_run(cluster, 200 * MS);
	assert_int_equal(raft(cluster, 3)->n_out_of_step, 0);
	uint64_t control = cluster->world.traffic->counts.messages[CLASS_CONTROL];
	cluster_run(cluster, 900 * MS);
	assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CONTROL], control);
	/* each answered within a round trip of its proposal */
	const struct cluster_node *leader = &cluster->nodes[3];
	const struct cluster_entry *last = &leader->committed[leader->n_committed - 1];
	assert_true(last->at_ns > 895 * MS);
	assert_in_range(leader->max_proposed - last->instance, 0, 11);
	cluster_destroy(cluster);
}

/* No more than `window` entries are proposed and not committed; `batch` transactions share one; with
 * `batch_delay` one that is not full waits for more. */
TEST(batches)
{
	struct cluster *cluster = create("raft batch=4 window=2 election_timeout=off", 3);
	cluster_submit_many(cluster, 0, 0, 0, 0, 10);
	cluster_run(cluster, 100 * MS);
	cluster_assert_story(cluster, "n0 proposes 1 in view 1 [0]", "n0 proposes 2 in view 1 [1]",
		"n0 window full -> wait", "n0 commits 1 in view 1 [0]", "n0 proposes 3 in view 1 [2 3 4 5]",
		"n0 proposes 4 in view 1 [6 7 8 9]");
	cluster_destroy(cluster);

	cluster = create("raft batch=4 batch_delay=5ms election_timeout=off", 3);
	cluster_submit_many(cluster, 0, MS, 0, 0, 6);
	cluster_run(cluster, 100 * MS);
	assert_int_equal(cluster->nodes[0].n_proposed, 2);
	assert_int_equal(cluster_committed(cluster, 0, 1)->at_ns, 23 * MS); /* full at 3 ms */
	assert_int_equal(cluster_committed(cluster, 0, 1)->batch->n, 4);
	assert_int_equal(cluster_committed(cluster, 0, 2)->batch->n, 2);
	cluster_destroy(cluster);
}

/* A batch of the largest requests ends before its size exceeds 32 bits. */
TEST(largest_batch)
{
	const uint32_t transaction_bytes = 1000000 + 40;
	struct cluster *cluster =
		cluster_make(.protocol = "raft batch=5000 batch_delay=5ms election_timeout=off heartbeat=off", .n = 3,
			.seed = 1, .transaction_bytes = transaction_bytes);
	cluster_submit_many(cluster, 0, 0, 0, 0, 5000);
	cluster_run(cluster, 100 * MS);
	const struct batch *batch = cluster_committed(cluster, 0, 1)->batch;
	assert_int_equal(batch->n, 4293);
	assert_int_equal(batch->size_bytes, 4293 * (uint64_t)transaction_bytes);
	assert_int_equal(cluster_committed(cluster, 0, 2)->batch->n, 5000 - 4293);
	cluster_destroy(cluster);
}
