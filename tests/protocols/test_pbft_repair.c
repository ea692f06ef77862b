/* PBFT's nacks: protocols/pbft/repair.c. All delays are 10 ms, so that a round trip takes 20 ms. */
#include "pbft.h"

#include <stdio.h>

/* A run that can lose messages, but loses only those that the test drops. The view timeout repairs nothing in time. */
static struct cluster *lossy_cluster(uint32_t n, const char *options)
{
	char settings[200];
	snprintf(settings, sizeof(settings), "pbft view_timeout=100s %s", options);
	return cluster_make(.protocol = settings, .n = n, .loss = 1e-15);
}

static void assert_all_executed(const struct cluster *cluster, uint32_t n_live, uint64_t n_transactions)
{
	cluster_assert_each(cluster, 0, n_live, n_transactions, n_transactions);
}

static uint64_t n_control(const struct cluster *cluster)
{
	return cluster->world.traffic->counts.messages[CLASS_CONTROL];
}

static uint64_t own_key(transaction_id transaction)
{
	return transaction;
}

/* With f replicas down, each message is needed. No later instance reveals the loss. */
TEST(test_each_lost_message_is_repaired)
{
	static const char *const options[] = {"", "tentative=on", "authentication=macs"};
	static const uint8_t kinds[] = {PBFT_PRE_PREPARE, PBFT_PREPARE, PBFT_COMMIT};
	for (size_t i = 0; i < 3 * sizeof(kinds); i++) {
		for (uint32_t link = 0; link < 25; link++) {
			struct cluster *cluster = lossy_cluster(7, options[i / 3]);
			cluster_crash(cluster, 0, 5);
			cluster_crash(cluster, 0, 6);
			cluster_rule(
				cluster, .kind = kinds[i % 3], .from = NODE(link / 5), .to = NODE(link % 5), .max = 1, .do_drop = true);
			cluster_submit(cluster, 0, 0, 7);
			cluster_run(cluster, ms(30 + 45));
			assert_all_executed(cluster, 5, 1);
			cluster_end(cluster);
		}
	}
}

/* Replica 3 gets no vote in view 1, and the two others ask for its commit. It may answer only if it has committed in view 0. */
TEST(test_only_a_prepared_or_committed_batch_gets_a_commit)
{
	for (int i = 0; i < 4; i++) {
		const bool has_committed = i % 2;
		struct cluster *cluster = cluster_make(.protocol = i < 2 ? "pbft view_timeout=1s"
																 : "pbft view_timeout=1s retransmit=off",
			.n = 4, .loss = 1e-15);
		cluster_rule(cluster, .kind = PBFT_COMMIT, .to = NODE(1) | NODE(2) | (has_committed ? 0 : NODE(3)),
			.view_until = 1, .do_drop = true);
		cluster_rule(cluster, .kind = PBFT_PREPARE, .to = NODE(3), .view_from = 1, .view_until = 2, .do_drop = true);
		const size_t commits = cluster_rule(
			cluster, .kind = PBFT_COMMIT, .from = NODE(3), .view_from = 1, .view_until = 2);
		cluster_submit(cluster, 0, 0, 7);
		cluster_crash(cluster, ms(25), 0);
		cluster_run(cluster, seconds(2.5));
		assert_int_equal(cluster_struck(cluster, commits) > 0, has_committed);
		assert_int_equal(cluster->nodes[1].n_executed, has_committed);
		cluster_destroy(cluster);
	}
}

TEST(test_lost_pre_prepare_costs_a_round_trip_and_two_messages)
{
	struct cluster *cluster = lossy_cluster(4, "");
	cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .to = NODE(3), .max = 1, .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, ms(30 + 22));
	assert_all_executed(cluster, 4, 1);
	cluster_run(cluster, seconds(1));
	assert_int_equal(n_control(cluster), 2);
	cluster_end(cluster);
}

TEST(test_primary_reveals_a_pre_prepare_that_all_have_lost)
{
	struct cluster *cluster = lossy_cluster(4, "");
	cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .max = 3, .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, ms(30 + 45));
	assert_all_executed(cluster, 4, 1);
	cluster_end(cluster);
}

/* Replica 3 hears nothing of 100 instances, which are more than one nack can name. */
TEST(test_later_instance_reveals_a_gap)
{
	struct cluster *cluster = lossy_cluster(4, "batch=1 checkpoint_interval=500");
	cluster_isolate(cluster, NODE(3), ms(200));
	cluster_submit_many(cluster, 0, ms(1), 0, 0, 100);
	cluster_submit(cluster, ms(200), 0, 100);
	cluster_run(cluster, ms(300));
	assert_all_executed(cluster, 4, 101);
	cluster_end(cluster);
}

TEST(test_lost_fast_vote_is_repeated)
{
	struct cluster *cluster = cluster_make(.protocol = "pbft view_timeout=100s fast_path=on", .n = 4, .loss = 1e-15,
		.key = own_key);
	cluster_rule(cluster, .kind = PBFT_PREPARE, .from = NODE(1), .to = NODE(3), .max = 1, .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, ms(20 + 35));
	assert_int_equal(pbft_at(cluster, 3)->n_fast, 1);
	assert_int_equal(cluster->received[PBFT_COMMIT], 0);
	cluster_end(cluster);
}

/* A crashed replica makes the first instance wait for 25 s. */
TEST(test_commit_after_a_fallback_is_repeated)
{
	struct cluster *cluster = cluster_make(.protocol = "pbft view_timeout=100s fast_path=on", .n = 4, .loss = 1e-15,
		.key = own_key);
	cluster_crash(cluster, 0, 3);
	cluster_rule(cluster, .kind = PBFT_STATUS, .do_drop = true);
	cluster_rule(cluster, .kind = PBFT_COMMIT, .from = NODE(1), .to = NODE(2), .max = 1, .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, seconds(25) + ms(30 + 35));
	assert_all_executed(cluster, 3, 1);
	cluster_end(cluster);
}

TEST(test_lost_forwarded_request_is_repeated)
{
	struct cluster *cluster = lossy_cluster(4, "window=200");
	size_t rule = cluster_rule(cluster, .kind = MESSAGE_REQUEST, .from = NODE(2), .max = 1, .do_drop = true);
	cluster_submit(cluster, 0, 2, 7);
	cluster_submit(cluster, ms(1), 2, 8);
	cluster_run(cluster, ms(40 + 25));
	assert_int_equal(cluster_struck(cluster, rule), 1);
	assert_all_executed(cluster, 4, 2);
	assert_int_equal(cluster_told(cluster, 2, "forward it again"), 1);
	cluster_end(cluster);
}

/* The primary takes one request in each instance, so the last ones wait for far longer than a round trip. */
TEST(requests_that_queue_at_the_primary_are_not_repeated)
{
	struct cluster *cluster = lossy_cluster(4, "batch=1 window=1");
	for (transaction_id i = 0; i < 8; i++) {
		cluster_submit(cluster, ms(i), 2, 7 + i);
	}
	cluster_run(cluster, ms(400));
	assert_all_executed(cluster, 4, 8);
	assert_int_equal(cluster_told(cluster, 2, "forward it again"), 0);
	cluster_end(cluster);
}

/* The primary cannot propose the third request without a stable checkpoint. */
TEST(test_lost_checkpoints_are_repeated)
{
	struct cluster *cluster = lossy_cluster(4, "batch=1 checkpoint_interval=2 watermark_window=2");
	cluster_rule(cluster, .kind = PBFT_CHECKPOINT, .to = NODE(0), .max = 3, .do_drop = true);
	cluster_submit_many(cluster, 0, 0, 0, 0, 3);
	cluster_run(cluster, ms(70 + 40));
	assert_all_executed(cluster, 4, 3);
	cluster_end(cluster);
}

/* The others have discarded the instance by the time of the nack, and the first answer to the fetch is lost too. */
TEST(test_state_is_fetched_within_round_trips)
{
	struct cluster *cluster = lossy_cluster(4, "batch=1 checkpoint_interval=1 watermark_window=1");
	cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .to = NODE(3), .instance = 1, .do_drop = true);
	cluster_rule(cluster, .kind = PBFT_STATE, .max = 1, .do_drop = true);
	cluster_submit_many(cluster, 0, 0, 0, 0, 2);
	cluster_run(cluster, ms(220));
	assert_all_executed(cluster, 4, 2);
	cluster_end(cluster);
}

TEST(test_repair_can_be_off)
{
	static const char *const protocols[] = {
		"pbft view_timeout=off retransmit=20ms", "pbft view_timeout=off", "pbft view_timeout=100s retransmit=off"};
	for (int i = 0; i < 3; i++) {
		struct cluster *cluster = cluster_make(.protocol = protocols[i], .n = 4, .loss = 1e-15);
		cluster_rule(cluster, .kind = PBFT_COMMIT, .to = NODE(3), .max = 3, .do_drop = true);
		cluster_submit(cluster, 0, 0, 7);
		cluster_run(cluster, seconds(20));
		assert_int_equal(cluster->nodes[3].n_executed, i == 0);
		cluster_end(cluster);
	}
}

/* Replica 3 of 4 asks at 75 ms, 175 ms and so on. */
TEST(test_stated_time_is_a_fixed_period)
{
	struct cluster *cluster = lossy_cluster(4, "retransmit=100ms");
	cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .to = NODE(3), .until_ns = ms(500), .do_drop = true);
	cluster_submit(cluster, 0, 0, 7);
	cluster_run(cluster, ms(594));
	assert_int_equal(cluster->nodes[3].n_executed, 0);
	assert_int_equal(cluster->received[PBFT_NACK], 6);
	cluster_run(cluster, ms(595));
	assert_int_equal(cluster->nodes[3].n_executed, 1);
	cluster_end(cluster);
}

TEST(test_no_nack_without_loss)
{
	struct cluster *cluster = lossy_cluster(7, "batch=1 checkpoint_interval=10 write_delay=30ms");
	cluster_crash(cluster, 0, 5);
	cluster_crash(cluster, 0, 6);
	cluster_submit_many(cluster, 0, ms(300), 0, 0, 50);
	cluster_run(cluster, seconds(16));
	assert_all_executed(cluster, 5, 50);
	assert_int_equal(cluster->received[PBFT_NACK], 0);
	cluster_end(cluster);
}

/* The replicas learn from the first instances that all messages take eleven times as long, and forget it later. */
TEST(test_deadlines_follow_the_network)
{
	struct cluster *cluster = lossy_cluster(4, "batch=1");
	cluster_rule(cluster, .from = NODE(4) - 1, .until_ns = seconds(20), .delay_ns = ms(100));
	cluster_submit_many(cluster, 0, ms(500), 0, 0, 80);
	cluster_run(cluster, seconds(1));
	uint64_t n_nacks = cluster->received[PBFT_NACK];
	assert_true(n_nacks > 0);
	cluster_run(cluster, seconds(40));
	assert_int_equal(cluster->received[PBFT_NACK], n_nacks);
	cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .to = NODE(3), .max = 1, .do_drop = true);
	cluster_submit(cluster, seconds(40), 0, 80);
	cluster_run(cluster, seconds(40) + ms(30 + 22));
	assert_all_executed(cluster, 4, 81);
	cluster_end(cluster);
}

/* Repairs make the instances slow, which must not lengthen the deadlines for the next ones. */
TEST(test_losses_do_not_lengthen_the_deadlines)
{
	struct cluster *cluster = lossy_cluster(7, "batch=1");
	cluster_crash(cluster, 0, 5);
	cluster_crash(cluster, 0, 6);
	for (uint32_t i = 0; i < 30; i++) {
		cluster_rule(cluster, .kind = PBFT_PRE_PREPARE + i % 3, .from = NODE(0) | NODE(1), .to = NODE(2 + i / 3 % 3),
			.instance = i + 1, .max = 1, .do_drop = true);
		cluster_submit(cluster, ms(200) * i, 0, i);
		cluster_run(cluster, ms(200) * i + ms(30 + 45));
		assert_all_executed(cluster, 5, i + 1);
	}
	cluster_end(cluster);
}

/* Each of the 200 instances is overdue for seconds. */
TEST(test_nacks_back_off_without_a_quorum)
{
	struct cluster *cluster = lossy_cluster(4, "batch=1");
	cluster_crash(cluster, 0, 2);
	cluster_crash(cluster, 0, 3);
	cluster_submit_many(cluster, 0, ms(5), 0, 0, 200);
	cluster_run(cluster, seconds(10));
	size_t n_rounds = cluster_told(cluster, 1, "overdue -> send nacks");
	assert_in_range(n_rounds, 5, 70);
	cluster_run(cluster, seconds(20));
	assert_int_equal(cluster_told(cluster, 1, "overdue -> send nacks"), n_rounds);
	cluster_end(cluster);
}

static void flood_with_nacks(
	struct cluster *cluster, uint32_t from, uint64_t instance, uint64_t bits, sim_time until_ns)
{
	cluster_lies(cluster, from);
	for (sim_time at = 0; at < until_ns; at += ms(2)) {
		for (uint32_t to = 0; to < cluster->n; to++) {
			struct message nack = {
				.kind = PBFT_NACK, .from = from, .instance = instance, .digest = bits, .extra = bits};
			nack.flags = at % ms(10) == 0 ? PBFT_FLAG_CHECKPOINT : 0;
			if (to != from) {
				cluster_inject(cluster, at, to, &nack);
			}
		}
	}
}

/* Each honest replica has sent the attacker two messages for each of 50 instances. */
TEST(test_nacks_do_not_multiply_messages)
{
	for (uint32_t attacker = 0; attacker <= 3; attacker += 3) {
		struct cluster *cluster = lossy_cluster(4, "batch=1");
		cluster_submit_many(cluster, 0, ms(10), 0, 0, 50);
		flood_with_nacks(cluster, attacker, 1, UINT64_MAX, seconds(2));
		cluster_run(cluster, seconds(3));
		assert_all_executed(cluster, 4, 50);
		uint64_t n_nacks = cluster_told(cluster, NODE_NONE, "overdue -> send nacks");
		assert_in_range(n_control(cluster), 3 * 50, 3 * (2 * 50 + 16) + 2 * n_nacks);
		assert_in_range(n_nacks, 0, attacker == 0 ? 3 * 20 : 0);
		cluster_end(cluster);
	}
}

/* The attacker asks for the one large batch among 50 small ones. */
TEST(test_nacks_do_not_multiply_bytes)
{
	struct cluster *cluster = cluster_make(.protocol = "pbft window=200 view_timeout=100s batch_delay=1ms", .n = 4,
		.loss = 1e-15, .transaction_bytes = 1000);
	cluster_submit_many(cluster, 0, ms(10), 0, 0, 50);
	cluster_submit_many(cluster, ms(500), 0, 0, 50, 400);
	flood_with_nacks(cluster, 3, 51, 1, seconds(2));
	cluster_run(cluster, seconds(3));
	assert_in_range(cluster->world.traffic->counts.bytes[CLASS_CONTROL], 400 * 1000, 2 * 450 * 1000);
	cluster_end(cluster);
}

static void mark_as_late(struct cluster *cluster, uint32_t to, struct message *message, void *context)
{
	message->flags |= PBFT_FLAG_LATE;
}

/* The primary lets replica 1 wait for the others' votes, and its flag keeps that replica from learning the delay. */
TEST(test_primary_cannot_multiply_nacks)
{
	struct cluster *cluster = lossy_cluster(4, "batch=1");
	cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .to = NODE(1), .replace = mark_as_late);
	cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .to = NODE(2) | NODE(3), .delay_ns = ms(900));
	size_t nacks = cluster_rule(cluster, .kind = PBFT_NACK, .from = NODE(1), .to = NODE(2));
	cluster_submit_many(cluster, 0, seconds(1), 0, 0, 50);
	cluster_run(cluster, seconds(50));
	assert_all_executed(cluster, 4, 50);
	assert_in_range(cluster_struck(cluster, nacks), 50, 2 * 50 + 16);
	cluster_end(cluster);
}

TEST(test_votes_of_an_attacker_cause_no_nack)
{
	struct cluster *cluster = lossy_cluster(4, "");
	for (uint64_t i = 0; i < 400; i++) {
		struct message vote = {.kind = i % 2 == 0 ? PBFT_PREPARE : PBFT_COMMIT, .from = 3, .instance = 1 + i / 2};
		cluster_inject(cluster, 0, 1, &vote);
	}
	struct message nack = {.kind = PBFT_NACK, .from = 0, .instance = UINT64_MAX - 3, .digest = UINT64_MAX};
	cluster_inject(cluster, 0, 1, &nack);
	cluster_run(cluster, seconds(1));
	cluster_submit(cluster, seconds(1), 0, 7);
	cluster_run(cluster, seconds(2));
	assert_int_equal(n_control(cluster), 0);
	cluster_end(cluster);
}

static bool is_victim(struct cluster *cluster, uint32_t to, const struct message *message, void *context)
{
	return message->instance % 10 == 0 && to == 1 + message->instance / 10 % 3;
}

/* The primary ignores request 0, floods the backups with nacks, and makes each of them fetch the state in turn. */
TEST(test_repair_does_not_delay_a_view_change)
{
	struct cluster *cluster = cluster_make(.n = 4, .loss = 1e-15,
		.protocol = "pbft batch=1 view_timeout=2s checkpoint_interval=2 watermark_window=8");
	cluster_rule(cluster, .kind = MESSAGE_REQUEST, .from = NODE(1) | NODE(2) | NODE(3), .do_drop = true);
	cluster_rule(cluster, .kind = PBFT_PRE_PREPARE, .view_until = 1, .when = is_victim, .do_drop = true);
	flood_with_nacks(cluster, 0, 1, 1, seconds(2));
	cluster_submit_many(cluster, 0, ms(20), 0, 1, 150);
	for (uint32_t i = 1; i < 4; i++) {
		cluster_submit(cluster, 0, i, 0);
	}
	cluster_run(cluster, seconds(2));
	for (uint32_t i = 1; i < 4; i++) {
		assert_true(cluster_told(cluster, i, "state matches the checkpoint") > 0);
		assert_int_equal(cluster_view(cluster, i), 1);
	}
	cluster_end(cluster);
}
