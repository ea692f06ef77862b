/* Hyperledger Fabric: endorsers, blocks that are cut by size or time, and aborts. Validators 3 to 5 are the peers. */
#include "traced.h"

#include <math.h>

/* The format's arguments are further settings of the protocol and of the workload. */
#define FABRIC(delay) \
	"validators: 6\nprotocol: {kind: raft, learners: [3, 4, 5], forward: on, %s}\n" \
	"network: {latency: " delay ", clients: {beside: [3, 4, 5], latency: " delay "}}\n" \
	"workload: {kind: kv, reads: 0, concurrency: optimistic, endorsers: [3, 4, 5], %s}\n"

/* Four delays for the endorsement of a second peer, two to the leader, two for the commit, and two back through the peer. */
TEST(one_transaction_by_hand)
{
	assert_run(run_text(FABRIC("10 ms") "stop: {items: 1}\nnode: {execute: 3 ms}\n", "batch: 2, batch_delay: 1 s",
				   "clients: 1"),
		"completed", "latency_mean_s = 1.103 +- 1e-9, aborts = 0");
}

#define RATE 100.0
#define SHARE 0.05 /* of the common key */
#define N 20000
#define POISSON "clients: 6, keys: 100000, conflict: 0.05, aborted: drop, arrivals: {kind: poisson, rate: 100 /s}"

/* Without delays, all endorsers know the previous block. Of K transactions with the common key in a block, K - 1 abort, or none
 * if K = 0. The mean is E[K] - 1 + P(K = 0). */
static void expect_blocks(const char *protocol, double n_in_block, double wait_s, double none_common)
{
	struct outcome *run = run_text(FABRIC("1 us") "stop: {items: %d}\n", protocol, POISSON, N);
	double n_aborts = N / n_in_block * (SHARE * n_in_block - 1 + none_common);
	assert_near(kpi(run, "instances"), N / n_in_block, .03 * N / n_in_block);
	assert_near(kpi(run, "latency_mean_s"), wait_s, .03 * wait_s);
	assert_near(kpi(run, "aborts"), n_aborts, 3 * sqrt(n_aborts));
	outcome_close(run);
}

/* A transaction waits for (B - 1) / 2 later ones on average. */
TEST(blocks_that_are_cut_by_size)
{
	expect_blocks("batch: 40, batch_delay: 2 s", 40, 39 / 2.0 / RATE, pow(1 - SHARE, 40));
}

/* The first transaction waits for T. A Poisson number of others with the mean RATE T waits for T / 2. */
TEST(blocks_that_are_cut_by_time)
{
	double t = .3, others = RATE * t;
	expect_blocks("batch: 500, batch_delay: 300 ms", 1 + others, t * (1 + others / 2) / (1 + others),
		(1 - SHARE) * exp(-SHARE * others));
}

/* A transaction comes every 10 ms. Its version reaches the endorsers' states 7 ms after its endorsement, and later by the time to
 * validate it. The transactions that are endorsed in between abort. */
TEST(endorsers_do_not_show_a_block_during_its_validation)
{
	static const char text[] = FABRIC("1 ms") "stop: {items: 100}\nnode: {execute: %d ms}\n";
	static const char load[] = "conflict: 1, aborted: drop, arrivals: {kind: regular, rate: 100 /s}";
	assert_run(run_text(text, "batch: 1", load, 3), "completed", "aborts = 0");
	assert_run(run_text(text, "batch: 1", load, 5), "completed", "aborts = 50, retries = 0");
}

TEST(aborted_transactions_are_endorsed_again)
{
	assert_run(run_text(FABRIC("1 ms") "stop: {items: 4}\n", "batch: 4, batch_delay: 1 s", "clients: 4, conflict: 1"),
		"completed", "decided = 4, aborts = 6, retries = 6, safety_violations = 0");
}

/* Peer 5 gets no blocks for two seconds. */
TEST(a_lagging_peer_delays_only_policies_that_need_it)
{
	static const char text[] =
		FABRIC("1 ms") "stop: {items: 20}\n"
					   "faults: [{kind: rule, message: append-entries, to_nodes: [5], action: drop, until: 2 s}]\n";
	assert_run(run_text(text, "batch: 1", "clients: 1, conflict: 1"), "completed", "decided = 20, latency_max_s < .02");
	assert_run(run_text(text, "batch: 1", "clients: 1, conflict: 1, endorsements: 3"), "completed",
		"decided = 20, latency_max_s > 1.9, aborts = 0");
}

TEST(transactions_survive_faults)
{
	static const char *const faults[] = {"{kind: crash, nodes: [0], from: 50 ms}",
		"{kind: crash, nodes: [3], from: 50 ms}", "{kind: loss, probability: 0.3, until: 2 s}"};
	for (size_t i = 0; i < sizeof(faults) / sizeof(faults[0]); i++) {
		assert_run(run_text(FABRIC("5 ms") "stop: {items: 60}\nnode: {execute: 1 ms}\nfaults: [%s]\n",
					   "batch: 3, batch_delay: 20 ms", "clients: 6, conflict: 0.3", faults[i]),
			"completed", "decided = 60, safety_violations = 0");
	}
}

TEST(settings_without_an_effect_are_refused)
{
	static const char text[] = "validators: 4\nprotocol: %s\nworkload: {kind: kv, %s}\n";
	assert_null(study_try(text, "raft", "endorsers: [1]"));
	assert_null(study_try(text, "raft", "concurrency: optimistic, endorsers: [4]"));
	assert_null(study_try(text, "raft", "concurrency: optimistic, endorsers: [1], endorsements: 2"));
	assert_null(study_try(text, "raft", "concurrency: optimistic, endorsements: 1"));
	assert_null(study_try(text, "{kind: raft, reads: index}", "concurrency: optimistic, endorsers: [1]"));
}
