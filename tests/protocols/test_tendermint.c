/* Tendermint, by the cluster: Buchman, Kwon, Milosevic, arXiv 1807.04938. */
#include "cluster.h"

#include "tendermint/tendermint.h"

#include <string.h>

#include "test.h"

#define MS SIM_MS

/* Timeouts of a second, half a second and half a second, each longer by half a second a round. */
#define PROTOCOL \
	"tendermint timeout_propose=1s timeout_prevote=500ms timeout_precommit=500ms timeout_propose_delta=500ms " \
	"timeout_prevote_delta=500ms timeout_precommit_delta=500ms "

static struct cluster *make(uint32_t n, const char *protocol)
{
	return cluster_make(.protocol = protocol, .n = n);
}

/* (n-1) + 2n(n-1) messages, and decided 3d after the proposal; then nobody has anything more to do. The next height is
 * the next validator's. */
TEST(one_height_after_the_other)
{
	for (uint32_t n = 4; n <= 13; n += 3) {
		struct cluster *cluster = make(n, PROTOCOL);
		cluster_submit_all(cluster, 0, 7);
		cluster_submit_all(cluster, 100 * MS, 8);
		cluster_run(cluster, 3600 * SIM_SECOND);
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_AGREEMENT], 2 * ((n - 1) + 2 * n * (n - 1)));
		assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CONTROL], 0);
		for (uint32_t i = 0; i < cluster->n; i++) {
			assert_int_equal(cluster_committed(cluster, i, 1)->at_ns, 30 * MS);
			assert_int_equal(cluster_committed(cluster, i, 2)->at_ns, 130 * MS);
		}
		assert_int_equal(cluster->nodes[0].n_proposed, 1);
		assert_int_equal(cluster->nodes[1].n_proposed, 1);
		cluster_end(cluster);
	}
}

/* L57 to L67: timeoutPropose, two delays of nil, timeoutPrecommit; then a round as it should be. */
TEST(a_silent_proposer)
{
	struct cluster *cluster = make(4, PROTOCOL);
	cluster_crash(cluster, 0, 0);
	cluster_submit_all(cluster, 0, 7);
	cluster_run(cluster, 3600 * SIM_SECOND);
	for (uint32_t i = 1; i < 4; i++) {
		assert_int_equal(cluster_committed(cluster, i, 1)->at_ns, 1500 * MS + 50 * MS);
		assert_int_equal(cluster_committed(cluster, i, 1)->view, 1);
	}
	cluster_end(cluster);
}

/* One transaction is known to 0 first, another to 1, so that they propose different values in rounds 0 and 1. */
static struct cluster *two_values(void)
{
	struct cluster *cluster = make(4, PROTOCOL "batch=1");
	cluster_submit(cluster, 0, 0, 7);
	cluster_submit(cluster, 0, 1, 8);
	return cluster;
}

static void drop(struct cluster *cluster, unsigned kind, uint64_t round, uint64_t from, uint64_t to)
{
	cluster_rule(cluster, .kind = (uint8_t)kind, .instance = 1, .view_from = round, .view_until = round + 1,
		.from = from, .to = to, .do_drop = true);
}

/* L15 to L19, L28 to L33: in round 0 3 alone sees the prevotes of a quorum. It is the proposer of round 3 that proposes
 * that value again, and shows them; who has locked a value of round 1 by then does not vote for it. */
TEST(a_lock_holds_against_an_older_round)
{
	struct cluster *cluster = two_values();
	drop(cluster, ROUNDS_PROPOSAL, 0, 0, NODE(2));
	drop(cluster, ROUNDS_FIRST, 0, NODE(3), 0);
	drop(cluster, TENDERMINT_PREVOTES, 0, 0, 0);
	drop(cluster, TENDERMINT_PREVOTES, 1, 0, 0);
	drop(cluster, ROUNDS_FIRST, 1, NODE(0), NODE(3));
	drop(cluster, ROUNDS_SECOND, 1, NODE(0), 0);
	drop(cluster, ROUNDS_PROPOSAL, 2, 0, 0);
	cluster_rule(cluster, .kind = ROUNDS_DECIDED, .until_ns = 30 * SIM_SECOND, .do_drop = true);
	cluster_run(cluster, 29 * SIM_SECOND);
	cluster_assert_story(cluster, "n0 commits 1 in view 1 [8]", "n3 a valid value is known -> propose it again",
		"n1 locked on another value -> prevote nil", "n2 locked on another value -> prevote nil");
	cluster_run(cluster, 600 * SIM_SECOND);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	for (uint32_t i = 0; i < cluster->n; i++) {
		assert_int_equal(cluster_committed(cluster, i, 1)->batch->transactions[0], 8);
		assert_int_equal(cluster->nodes[i].n_transactions, 2);
	}
	cluster_end(cluster);
}

/* The same lock of round 0 is given up for the prevotes of round 1, which are newer. */
TEST(a_lock_is_given_up_for_a_newer_round)
{
	struct cluster *cluster = two_values();
	drop(cluster, ROUNDS_PROPOSAL, 0, 0, NODE(2));
	drop(cluster, ROUNDS_FIRST, 0, NODE(3), 0);
	drop(cluster, TENDERMINT_PREVOTES, 0, 0, 0);
	drop(cluster, ROUNDS_FIRST, 1, NODE(0), NODE(3));
	drop(cluster, ROUNDS_SECOND, 1, 0, 0);
	cluster_rule(cluster, .kind = TENDERMINT_ROUND, .do_drop = true);
	cluster_run(cluster, 600 * SIM_SECOND);
	assert_int_equal(cluster->nodes[0].n_executed, 0); /* no round 2 without the precommits of round 1 */
	cluster_destroy(cluster);

	cluster = two_values();
	drop(cluster, ROUNDS_PROPOSAL, 0, 0, NODE(2));
	drop(cluster, ROUNDS_FIRST, 0, NODE(3), 0);
	drop(cluster, TENDERMINT_PREVOTES, 0, 0, 0);
	drop(cluster, ROUNDS_FIRST, 1, NODE(0), NODE(3));
	drop(cluster, ROUNDS_SECOND, 1, NODE(0), 0);
	drop(cluster, ROUNDS_SECOND, 1, NODE(1), NODE(0));
	cluster_run(cluster, 600 * SIM_SECOND);
	cluster_assert_story(cluster, "n3 locked on another value -> prevote nil",
		"n2 a valid value is known -> propose it again", "n3 commits 1 in view 2 [8]");
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	cluster_end(cluster);
}

/* A proposal that refers to prevotes which nobody gave, in each way to pretend, moves no lock and gets no vote. */
TEST(false_prevotes)
{
	for (uint32_t which = 0; which < 3; which++) {
		struct cluster *cluster = make(4, PROTOCOL);
		cluster_crash(cluster, 0, 0);
		cluster_submit_all(cluster, 0, 7);
		cluster_rule(cluster, .kind = ROUNDS_PROPOSAL, .from = NODE(1), .do_drop = true);
		cluster_run(cluster, 1530 * MS);
		assert_int_equal(cluster_view(cluster, 2), 1);
		transaction_id transaction = 9;
		const struct batch *batch = cluster_batch(cluster, &transaction, 1);
		uint64_t id = rounds_id(0, batch);
		struct rounds_proposal *proposal = cluster_alloc(cluster, sizeof(*proposal));
		struct rounds_proof *honest = cluster_alloc(cluster, sizeof(*honest) + 8);
		*proposal = (struct rounds_proposal){batch,
			rounds_forge_proof(cluster_node(cluster, 1), rounds_statement(ROUNDS_FIRST, 1, 0, id), honest, which)};
		struct message message = {
			.kind = ROUNDS_PROPOSAL, .from = 1, .instance = 1, .view = 1, .digest = id, .extra = 1, .body = proposal};
		cluster_inject(cluster, 1540 * MS, 2, &message);
		cluster_run(cluster, 1541 * MS);
		assert_int_equal(cluster->world.traffic->counts.refused, 1);
		assert_int_equal(tendermint_of(cluster_node(cluster, 2))->step, TENDERMINT_PROPOSE);
		cluster_destroy(cluster);
	}
}

/* CometBFT's example: powers of 1 and 3 take turns 2nd, 1st, 2nd, 2nd. Who has three of four decides alone. */
TEST(turns_by_power)
{
	struct cluster *cluster = make(2, PROTOCOL "power=[1,3]");
	static const uint32_t turns[] = {1, 0, 1, 1, 1, 0, 1, 1, 1};
	struct node *node = cluster_node(cluster, 0);
	for (uint64_t i = 0; i < 9; i++) {
		assert_int_equal(rounds_proposer(node, 1 + i, 0), turns[i]);
		assert_int_equal(rounds_proposer(node, 1, i), turns[i]);
	}
	assert_int_equal(rounds_of(node)->quorum, 3);
	cluster_destroy(cluster);

	/* Each as often as its power says, over a cycle; quorums of more than two thirds. */
	cluster = make(5, PROTOCOL "power=[1,2,3,4,6] batch=1");
	node = cluster_node(cluster, 3);
	assert_int_equal(rounds_of(node)->quorum, 11); /* of 16, 5 of which may be faulty */
	assert_int_equal(rounds_of(node)->few, 6);
	for (transaction_id i = 0; i < 32; i++) {
		cluster_submit_all(cluster, 0, i);
	}
	cluster_run(cluster, 60 * SIM_SECOND);
	for (uint32_t i = 0; i < cluster->n; i++) {
		assert_int_equal(cluster->nodes[i].n_proposed, 2 * (i < 4 ? i + 1 : 6));
	}
	cluster_end(cluster);
}

/* Without the heaviest, 6 of 16, nothing is decided; nor without three others that have as much; without 5 it is. */
TEST(quorums_by_power)
{
	static const struct {
		uint64_t down;
		bool decides;
	} cases[] = {
		{NODE(4), false}, {NODE(0) | NODE(1) | NODE(2), false}, {NODE(0) | NODE(3), true}, {NODE(1) | NODE(2), true}};
	for (size_t i = 0; i < 4; i++) {
		struct cluster *cluster = make(5, PROTOCOL "power=[1,2,3,4,6]");
		for (uint32_t k = 0; k < cluster->n; k++) {
			if ((cases[i].down & NODE(k)) != 0) {
				cluster_crash(cluster, 0, k);
			}
		}
		cluster_submit_all(cluster, MS, 7);
		cluster_run(cluster, 100 * SIM_SECOND);
		uint32_t live = (cases[i].down & NODE(4)) != 0 ? 3 : 4;
		assert_int_equal(cluster->nodes[live].n_transactions, cases[i].decides);
		cluster_destroy(cluster);
	}
}

/* The next height waits after each decision. */
TEST(commit_delay)
{
	struct cluster *cluster = make(4, PROTOCOL "commit_delay=200ms batch=1");
	for (transaction_id i = 0; i < 5; i++) {
		cluster_submit_all(cluster, 0, i);
	}
	cluster_run(cluster, 60 * SIM_SECOND);
	for (uint64_t height = 1; height <= 5; height++) {
		assert_int_equal(cluster_committed(cluster, 2, height)->at_ns, (sim_time)(30 + 230 * (height - 1)) * MS);
	}
	cluster_destroy(cluster);
}

/* A planned pause is no lack of progress, however long it is: nobody tells its place or forwards requests. */
TEST(commit_delay_repeats_nothing)
{
	struct cluster *cluster = make(7, PROTOCOL "commit_delay=20s batch=1");
	for (transaction_id i = 0; i < 5; i++) {
		cluster_submit_all(cluster, i * SIM_SECOND, i);
	}
	cluster_run(cluster, 200 * SIM_SECOND);
	cluster_assert_each(cluster, 0, 7, n_transactions, 5);
	assert_int_equal(cluster->received[ROUNDS_STATUS], 0);
	assert_int_equal(cluster->received[MESSAGE_REQUEST], 7 * 5);
	cluster_destroy(cluster);
}

/* A validator that was down receives up to 16 blocks from each of the others, and then the rest from one of them. It can
 * pass on these blocks, although it has few of their proofs. */
TEST(the_absent_catch_up)
{
	struct cluster *cluster = make(4, PROTOCOL "batch=1");
	cluster_crash(cluster, 10 * MS, 3);
	cluster_submit_many(cluster, 20 * MS, 0, 0, 0, 100);
	cluster_run(cluster, 999 * SIM_SECOND);
	cluster_crash(cluster, 999 * SIM_SECOND, 2);
	cluster_restart(cluster, 1000 * SIM_SECOND, 3);
	cluster_run(cluster, 1001 * SIM_SECOND);
	assert_int_equal(cluster->nodes[3].n_transactions, 100);
	assert_int_equal(cluster->received[ROUNDS_DECIDED], 2 + 1);
	cluster_submit_many(cluster, 1001 * SIM_SECOND, 0, 0, 100, 100);
	cluster_run(cluster, 1999 * SIM_SECOND);
	cluster_rule(cluster, .kind = ROUNDS_DECIDED, .from = NODE(0) | NODE(1), .do_drop = true);
	cluster_restart(cluster, 2000 * SIM_SECOND, 2);
	cluster_run(cluster, 2001 * SIM_SECOND);
	assert_int_equal(cluster->nodes[2].n_transactions, 200);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	cluster_end(cluster);
}

/* A validator that fetches blocks proposes nothing for the heights that the others have decided. */
TEST(decided_heights_are_not_proposed_again)
{
	struct cluster *cluster = cluster_make(.protocol = PROTOCOL "batch=1", .n = 7, .transaction_bytes = 10000);
	cluster_submit_many(cluster, 0, SIM_SECOND, 0, 0, 1000);
	cluster_isolate(cluster, NODE(6), 1000 * SIM_SECOND);
	cluster_submit_many(cluster, 900 * SIM_SECOND, 0, 6, 800, 200);
	cluster_run(cluster, 2000 * SIM_SECOND);
	assert_true(cluster_same_logs(cluster, NODES_ALL));
	assert_int_equal(cluster->nodes[6].n_proposed, 0);
	cluster_end(cluster);
}

/* L55: who has missed whole rounds goes over to that of f+1 others. */
TEST(later_rounds_are_joined)
{
	struct cluster *cluster = make(10, PROTOCOL);
	cluster_crash(cluster, 0, 0);
	cluster_crash(cluster, 0, 1);
	cluster_submit_all(cluster, 0, 7);
	cluster_isolate(cluster, NODE(9), 3 * SIM_SECOND); /* by then the others are in round 1 */
	cluster_run(cluster, 600 * SIM_SECOND);
	cluster_assert_story(cluster, "n9 f+1 validators are in a later round -> enter it", "n9 commits 1 in view 2");
	cluster_end(cluster);
}

/* A fifth of all messages never comes; all is decided in the end, everywhere, and nobody goes on asking for ever. */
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
