/* QBFT, by the cluster: Moniz, arXiv 2002.03613. */
#include "cluster.h"

#include "qbft/qbft.h"

#include "test.h"

#define MS SIM_MS
#define PROTOCOL "qbft round_timeout=1s "

static struct cluster *make(uint32_t n, const char *protocol)
{
	return cluster_make(.protocol = protocol, .n = n);
}

/* Algorithm 2: (n-1) + 2n(n-1) messages, decided 3d after the pre-prepare; the leader prepares, too. */
TEST(normal_case)
{
	for (uint32_t n = 4; n <= 13; n += 3) {
		struct cluster *cluster = make(n, PROTOCOL);
		cluster_submit_all(cluster, 0, 7);
		cluster_run(cluster, 3600 * SIM_SECOND);
		assert_int_equal(cluster->received[ROUNDS_FIRST], n * (n - 1));
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], (n - 1) + 2 * n * (n - 1));
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CONTROL], 0);
		for (uint32_t i = 0; i < cluster->n; i++) {
			assert_int_equal(cluster_committed(cluster, i, 1)->at_ns, 30 * MS);
		}
		cluster_end(cluster);
	}
}

/* Algorithm 3: the timeout, then a round change and the normal case: T + 4d. With the next leader down as well the
 * second timeout is twice as long. */
TEST(silent_leaders)
{
	for (uint32_t n_down = 1; n_down <= 2; n_down++) {
		struct cluster *cluster = make(7, PROTOCOL);
		for (uint32_t i = 0; i < n_down; i++) {
			cluster_crash(cluster, 0, i);
		}
		cluster_submit_all(cluster, 0, 7);
		cluster_run(cluster, 3600 * SIM_SECOND);
		assert_int_equal(cluster_committed(cluster, 5, 1)->at_ns, (n_down == 1 ? 1000 : 3000) * MS + 40 * MS);
		cluster_end(cluster);
	}
}

/* 0 alone decides [7] in round 0. The leader of the next, which would propose [8], carries on what was prepared. */
TEST(what_was_prepared_is_carried_on)
{
	struct cluster *cluster = make(4, PROTOCOL);
	cluster_submit(cluster, 0, 0, 7);
	cluster_submit(cluster, 0, 1, 8);
	cluster_rule(cluster, .kind = ROUNDS_SECOND, .view_until = 1, .to = ~NODE(0), .do_drop = true);
	cluster_rule(cluster, .kind = ROUNDS_DECIDED, .until_ns = 20 * SIM_SECOND, .do_drop = true);
	cluster_run(cluster, 600 * SIM_SECOND);
	cluster_assert_story(cluster, "n0 commits 1 in view 0 [7]",
		"n1 round changes from a quorum -> propose the prepared value", "n1 commits 1 in view 1 [7]");
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	assert_int_equal(cluster->nodes[3].n_transactions, 2);
	cluster_end(cluster);
}

/* Algorithm 4: a pre-prepare of another value than the one that the round changes in it have prepared. */
static void other_value(struct cluster *cluster, uint32_t to, struct message *message, void *context)
{
	transaction_id transaction = 8;
	struct rounds_proposal *proposal = cluster_alloc(cluster, sizeof(*proposal));
	*proposal = *(const struct rounds_proposal *)message->body;
	proposal->batch = cluster_batch(cluster, &transaction, 1);
	message->body = proposal;
	message->digest = rounds_id(0, proposal->batch);
}

/* The same with round changes of too few. */
static void too_few(struct cluster *cluster, uint32_t to, struct message *message, void *context)
{
	struct rounds_proposal *proposal = cluster_alloc(cluster, sizeof(*proposal));
	struct qbft_justification *why = cluster_alloc(cluster, sizeof(*why) + 2 * sizeof(why->changes[0]));
	*proposal = *(const struct rounds_proposal *)message->body;
	const struct qbft_justification *honest = proposal->justification;
	why->n = 2;
	why->changes[0] = honest->changes[0];
	why->changes[1] = honest->changes[1];
	proposal->justification = why;
	message->body = proposal;
}

TEST(unjustified_pre_prepares)
{
	static void (*const lies[])(struct cluster *, uint32_t, struct message *, void *) = {other_value, too_few};
	for (int i = 0; i < 2; i++) {
		struct cluster *cluster = make(4, PROTOCOL);
		cluster_submit_all(cluster, 0, 7);
		cluster_lies(cluster, 1);
		cluster_rule(cluster, .kind = ROUNDS_SECOND, .view_until = 1, .do_drop = true);
		cluster_rule(cluster, .kind = ROUNDS_PROPOSAL, .view_from = 1, .view_until = 2, .replace = lies[i]);
		cluster_run(cluster, 1040 * MS);
		assert_int_equal(cluster->world.traffic->counts.refused, 3);
		cluster_run(cluster, 600 * SIM_SECOND);
		assert_int_equal(cluster_committed(cluster, 2, 1)->view, 2);
		assert_int_equal(cluster_committed(cluster, 2, 1)->batch->transactions[0], 7);
		cluster_end(cluster);
	}
}

/* A round change that claims a null batch prepared in the round before, in each way to pretend. */
TEST(false_round_changes)
{
	for (uint32_t which = 0; which < 3; which++) {
		struct cluster *cluster = make(4, PROTOCOL);
		struct node *liar = cluster_node(cluster, 3);
		struct qbft_change *change = cluster_alloc(cluster, sizeof(*change));
		struct rounds_proof *honest = cluster_alloc(cluster, sizeof(*honest) + 8);
		const struct batch *batch = cluster_batch(cluster, NULL, 0);
		*change = (struct qbft_change){.from = 3, .height = 1, .round = 1, .prepared_round = 1, .prepared = batch};
		change->proof = rounds_forge_proof(
			liar, rounds_statement(ROUNDS_FIRST, 1, 0, rounds_id(0, batch)), honest, which);
		change->signature = node_sign(liar, qbft_statement(liar, change));
		struct message message = {.kind = QBFT_ROUND_CHANGE, .from = 3, .instance = 1, .view = 1, .body = change};
		cluster_inject(cluster, 0, 1, &message);
		cluster_run(cluster, MS);
		assert_int_equal(cluster->world.traffic->counts.refused, 1);
		assert_null(qbft_of(cluster_node(cluster, 1))->changes[3]);
		change->prepared_round = 0; /* the truth */
		change->prepared = NULL;
		change->proof = NULL;
		change->signature = node_sign(liar, qbft_statement(liar, change));
		cluster_inject(cluster, 2 * MS, 1, &message);
		cluster_run(cluster, 3 * MS);
		assert_int_equal(cluster->world.traffic->counts.refused, 1);
		assert_non_null(qbft_of(cluster_node(cluster, 1))->changes[3]);
		cluster_destroy(cluster);
	}
}

/* Algorithm 3, f+1: one that has heard of nothing yet goes with the others. */
TEST(f_and_one_are_joined)
{
	struct cluster *cluster = make(7, PROTOCOL);
	cluster_crash(cluster, 0, 0);
	for (uint32_t i = 1; i < 4; i++) {
		cluster_submit(cluster, 0, i, 7);
	}
	cluster_submit(cluster, 900 * MS, 6, 7);
	cluster_run(cluster, 600 * SIM_SECOND);
	cluster_assert_story(cluster, "n6 round changes from f+1 validators -> join", "n6 commits 1 in view 1");
	assert_int_equal(cluster_committed(cluster, 6, 1)->at_ns, 1050 * MS); /* who joins tells the leader d later */
	cluster_end(cluster);
}

TEST(lost_messages)
{
	for (uint64_t seed = 1; seed <= 20; seed++) {
		struct cluster *cluster = cluster_make(.protocol = PROTOCOL "batch=2", .latency = "uniform min=5ms max=40ms",
			.n = 4 + seed % 4, .seed = seed, .loss = .2, .quiet = true);
		for (transaction_id i = 0; i < 40; i++) {
			cluster_submit_all(cluster, i * 50 * MS, i);
		}
		cluster_run(cluster, 2000 * SIM_SECOND);
		cluster_assert_each(cluster, 0, cluster->n, n_transactions, 40);
		assert_true(cluster_same_logs(cluster, NODES_ALL));
		cluster_end(cluster);
	}
}

/* Validator 1 is alone in round 2. The others reach round 1, which it leads, and leave it at once instead of waiting for
 * another 2 s. */
TEST(a_round_without_its_leader_is_left)
{
	struct cluster *cluster = cluster_make(.protocol = "qbft round_timeout=1s", .n = 4);
	cluster_crash(cluster, 0, 0);
	cluster_rule(cluster, .kind = ROUNDS_STATUS, .do_drop = true);
	cluster_submit(cluster, 0, 1, 7);
	cluster_submit(cluster, 2500 * SIM_MS, 2, 7);
	cluster_submit(cluster, 2500 * SIM_MS, 3, 7);
	cluster_run(cluster, 60 * SIM_SECOND);
	cluster_assert_story(
		cluster, "n2 the leader is in a later round -> change the round", "n2 commits 1 in view 2 [7]");
	assert_true(cluster_committed(cluster, 2, 1)->at_ns < 3600 * SIM_MS);
	cluster_end(cluster);
}

/* Only validator 3 knows the request. It learns that the others wait for nothing, and forwards it. */
TEST(requests_are_forwarded_to_the_idle)
{
	struct cluster *cluster = cluster_make(.protocol = "qbft round_timeout=1s", .n = 4);
	cluster_submit(cluster, 0, 3, 7);
	cluster_run(cluster, 60 * SIM_SECOND);
	cluster_assert_each(cluster, 0, 4, n_transactions, 1);
	assert_true(cluster_committed(cluster, 0, 1)->at_ns < 400 * SIM_MS);
	cluster_end(cluster);
}
