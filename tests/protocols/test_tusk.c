/* Tusk (Danezis et al., EuroSys 2022, section 5) in a small cluster. With a constant delay d a round takes 3d. The
 * certificates are tested in test_bullshark.c. */
#include "cluster.h"
#include "graph/narwhal.h"

#include "test.h"

#define MS SIM_MS
#define D_NS (10 * MS)
#define ROUND_NS (3 * D_NS)

static struct cluster *make(uint32_t n, const char *protocol, uint64_t seed)
{
	return cluster_make(.protocol = protocol, .latency = "constant value=10ms", .n = n, .seed = seed);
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

/* The leader of the wave that begins with `round`, as the last validator knows it when the wave has ended on time. */
static uint32_t run_wave(struct cluster *cluster, uint64_t round)
{
	cluster_run(cluster, (sim_time)(round + 2) * ROUND_NS);
	return cluster_leader(cluster, cluster->n - 1);
}

/* A leader's block is committed after its wave of three rounds. The next leader's block commits the votes after four
 * rounds, and the other proposals after five: 4.5 rounds on average for large n, as in the paper. The authors' program
 * takes two delays more until the maker of a later block has its certificate, and three for the others. */
TEST(three_to_five_rounds)
{
	for (uint32_t n = 4; n <= 10; n += 3) {
		for (int late = 0; late < 2; late++) {
			struct cluster *cluster = make(n, late ? "tusk batch=1 coin=next-round" : "tusk batch=1", n);
			struct cluster *on_time = make(n, "tusk batch=1", n);
			uint32_t leaders[13];
			load(cluster, 12, 0);
			load(on_time, 12, 0);
			for (uint64_t round = 1; round < 12; round += 2) {
				leaders[round] = run_wave(on_time, round);
			}
			cluster_run(cluster, 3600 * SIM_SECOND);
			for (uint64_t i = 1; i <= 12 * n; i++) {
				const struct cluster_entry *entry = cluster_committed(cluster, 1, i);
				sim_time n_rounds = entry->view % 2 == 0                        ? 4
					: entry->batch->transactions[0] % n == leaders[entry->view] ? 3
																				: 5;
				assert_int_equal(
					entry->at_ns - (sim_time)(entry->view - 1) * ROUND_NS, n_rounds * ROUND_NS + late * 2 * D_NS);
			}
			assert_int_equal(cluster->received[NARWHAL_HEADER], (15 + late) * n * (n - 1));
			assert_int_equal(cluster->world.traffic->counts.messages[CLASS_CONTROL], 0);
			assert_true(cluster_same_logs(cluster, NODES_ALL));
			cluster_end(cluster);
			cluster_end(on_time);
		}
	}
}

/* The coin needs a quorum of the third round. A validator has its own block one delay before the others'. */
TEST(no_leader_before_the_third_round)
{
	struct cluster *cluster = make(4, "tusk batch=1", 1);
	load(cluster, 4, 0);
	cluster_run(cluster, 3 * ROUND_NS - 1);
	for (uint32_t i = 0; i < 4; i++) {
		assert_int_equal(cluster_leader(cluster, i), NODE_NONE);
		assert_int_equal(cluster->nodes[i].n_committed + cluster->nodes[i].n_leads, 0);
	}
	uint32_t leader = run_wave(cluster, 1);
	for (uint32_t i = 0; i < 4; i++) {
		assert_int_equal(cluster_leader(cluster, i), leader);
		assert_int_equal(cluster->nodes[i].n_leads, i == leader);
	}
	cluster_end(cluster);
}

/* The coin is fair, by power, and its draws are independent: the same validator may lead twice in a row. */
TEST(the_coin_is_fair)
{
	for (uint32_t weighs = 0; weighs < 2; weighs++) {
		struct cluster *cluster = cluster_make(.protocol = weighs ? "tusk batch=1 power=[2,1,1,1]" : "tusk batch=1",
			.latency = "constant value=10ms", .n = 4, .quiet = true);
		load(cluster, 2000, 0);
		uint32_t n_led[4] = {0}, n_again = 0, last = NODE_NONE;
		for (uint64_t round = 1; round < 2000; round += 2) {
			uint32_t leader = run_wave(cluster, round);
			n_led[leader]++;
			n_again += leader == last;
			last = leader;
		}
		for (uint32_t i = 0; i < 4; i++) {
			uint32_t mean = !weighs ? 250 : i == 0 ? 400 : 200;
			assert_in_range(n_led[i], mean - 55, mean + 55); /* 3.5 standard deviations or more */
		}
		assert_in_range(n_again, 195, 335);
		cluster_end(cluster);
	}
}

TEST(leaders_can_take_turns)
{
	struct cluster *cluster = make(7, "tusk batch=1 leader=random", 3);
	load(cluster, 30, 0);
	uint32_t order[14], seen = 0;
	for (uint32_t wave = 0; wave < 14; wave++) {
		order[wave] = run_wave(cluster, 2 * wave + 1);
		seen |= 1u << order[wave];
	}
	assert_int_equal(seen, 127);
	assert_memory_equal(order, order + 7, sizeof(order) / 2);
	cluster_end(cluster);
}

/* No validator waits for a crashed one: each round takes 3d. The waves that they lead are skipped. */
TEST(crashes_cost_no_timeout)
{
	struct cluster *cluster = make(7, "tusk batch=1", 1);
	cluster_crash(cluster, 0, 0);
	cluster_crash(cluster, 0, 1);
	load(cluster, 40, 2);
	uint64_t n_down = 0, n_skipped = 0;
	for (uint64_t round = 1; round < 38; round += 2) {
		bool is_down = run_wave(cluster, round) < 2;
		n_down += is_down;
		n_skipped = is_down ? n_skipped : n_down;
		assert_int_equal(cluster_view(cluster, 6), round + 3);
		assert_int_equal(graph_of(cluster_node(cluster, 6))->n_skipped, n_skipped);
	}
	assert_true(n_skipped > 0);
	cluster_run(cluster, 3600 * SIM_SECOND);
	assert_int_equal(cluster->nodes[6].n_transactions, 40 * 5);
	cluster_end(cluster);
}

/* The leader of the first wave, in a run with this seed. */
static uint32_t first_leader(uint64_t seed)
{
	struct cluster *cluster = make(4, "tusk batch=1", seed);
	load(cluster, 4, 0);
	uint32_t leader = run_wave(cluster, 1);
	cluster_end(cluster);
	return leader;
}

/* Figure 5 of the paper. The first leader's certificate is late, so that only its own next block refers to it, or one
 * more. With f + 1 votes it is committed at once. With f votes it is committed with the next leader, whose ancestor it
 * is, and before that one. */
TEST(f_plus_one_votes_commit)
{
	uint32_t leader = first_leader(1), other = (leader + 1) % 4;
	for (uint32_t n_votes = 1; n_votes <= 2; n_votes++) {
		struct cluster *cluster = make(4, "tusk batch=1", 1);
		cluster_rule(cluster, .kind = GRAPH_BLOCK, .from = NODE(leader), .to = n_votes == 1 ? NODES_ALL : ~NODE(other),
			.view_from = 1, .view_until = 2, .delay_ns = MS);
		load(cluster, 8, 0);
		cluster_run(cluster, 5 * ROUND_NS - 1);
		cluster_assert_each(cluster, 0, 4, n_committed, n_votes - 1);
		cluster_run(cluster, SIM_SECOND);
		assert_int_equal(cluster_committed(cluster, 0, 1)->batch->transactions[0], leader);
		assert_int_equal(graph_of(cluster_node(cluster, 0))->n_skipped, 0);
		assert_true(cluster_same_logs(cluster, NODES_ALL));
		cluster_end(cluster);
	}
}

/* The second of f + 1 votes reaches one validator after the coin. The validator commits when the vote arrives. */
TEST(late_votes_count)
{
	uint32_t leader = first_leader(1), other = (leader + 1) % 4, last = (leader + 2) % 4;
	struct cluster *cluster = make(4, "tusk batch=1", 1);
	cluster_rule(cluster, .kind = GRAPH_BLOCK, .from = NODE(leader), .to = ~NODE(other), .view_from = 1,
		.view_until = 2, .delay_ns = MS);
	/* The leader's and the fourth validator's third blocks do not refer to the vote. */
	cluster_rule(
		cluster, .kind = GRAPH_BLOCK, .from = NODE(other), .view_from = 2, .view_until = 3, .delay_ns = 40 * MS);
	cluster_rule(cluster, .kind = GRAPH_FETCH, .do_drop = true);
	load(cluster, 8, 0);
	cluster_run(cluster, 3 * ROUND_NS);
	assert_int_equal(cluster_leader(cluster, last), leader);
	assert_int_equal(cluster->nodes[last].n_committed, 0);
	cluster_run(cluster, SIM_SECOND);
	assert_int_equal(cluster_committed(cluster, last, 1)->at_ns, 2 * ROUND_NS + 40 * MS);
	cluster_end(cluster);
}

/* In the authors' program, a header of the fourth round does not open the coin: only a certificate does. Here a late block
 * of the third round arrives between the two. */
TEST(the_late_coin_needs_a_certificate)
{
	struct cluster *cluster = make(4, "tusk batch=1 coin=next-round", 1);
	cluster_rule(cluster, .kind = GRAPH_BLOCK, .from = NODE(1), .view_from = 3, .view_until = 4, .delay_ns = 15 * MS);
	cluster_rule(cluster, .kind = GRAPH_FETCH, .do_drop = true);
	load(cluster, 8, 0);
	cluster_run(cluster, 3 * ROUND_NS + 2 * D_NS - 1);
	assert_int_equal(cluster_leader(cluster, 0), NODE_NONE);
	cluster_run(cluster, 3 * ROUND_NS + 2 * D_NS);
	assert_int_not_equal(cluster_leader(cluster, 0), NODE_NONE);
	cluster_end(cluster);
}
