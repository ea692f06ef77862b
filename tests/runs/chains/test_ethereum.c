/* Gasper with many validators on each node (`keys`), and its memory in long runs. */
#include "study.h"

#include "base/poison.h"

#define CONSTANT "network: {latency: {kind: constant, value: 100 ms}}\n"
#define FEW_REQUESTS "workload: {kind: requests, arrivals: {kind: regular, rate: 1 /min}}\n"
/* An epoch has 96 s. */
#define SMALL(more) \
	"validators: 12\nprotocol: {kind: gasper, keys: 1200, slots: 8, subnets: 2, aggregators: 8" more \
	"}\n" CONSTANT FEW_REQUESTS

/* The specification's times hold for any number of keys, also if committees are of unequal size. */
TEST(finality_and_participation)
{
	static const struct {
		int n, keys, subnets;
	} sizes[] = {{1, 8, 1}, {40, 17, 2}, {12, 1001, 3}, {30, 4099, 64}};
	for (size_t i = 0; i < sizeof(sizes) / sizeof(sizes[0]); i++) {
		assert_run(
			run_text("validators: %d\nprotocol: {kind: gasper, keys: %d, slots: 8, subnets: %d, aggregators: 2}\n"
					 "stop: {time: 491 s}\n" CONSTANT FEW_REQUESTS,
				sizes[i].n, sizes[i].keys, sizes[i].subnets),
			"completed",
			"justification_mean_s = 96, finality_mean_s = 192, finalized_epoch = 3, vote_participation = 1, stale_rate = 0");
	}
}

/* Three nodes are each other's peers, so that a message has 2 copies and 2 duplicates. Two slots have 2 x 100 votes of 228 +
 * 13 bytes, 2 x 4 aggregates of 208 more, and a block of 1100 bytes with one attestation. */
TEST(times_and_bytes_by_hand)
{
	static const char text[] =
		"validators: 3\nstop: {time: 23 s}\n" CONSTANT
		"workload: {kind: requests, arrivals: {kind: poisson, rate: 0.0001 /h}}\n"
		"protocol: {kind: gasper, keys: 800, slots: 8, subnets: 1, aggregators: 4, proposal_delay: %d s}\n";
	struct outcome *outcome = run_text(text, 2);
	assert_int_equal(kpi(outcome, "messages"), 4 * (200 + 8 + 1));
	assert_int_equal(kpi(outcome, "bytes"), 4 * (200 * 241 + 8 * 449 + 1100 + 241));
	assert_run(outcome, "completed",
		"block_delay_p95_s = .1 +- .0004, block_arrival_p95_s = 2.1 +- .01, attestation_delay_mean_s = .1 +- 1e-9, "
		"attestation_arrival_p95_s = 4.1 +- .02, aggregate_arrival_p95_s = 8.1 +- .04, attestation_reach = 1, "
		"aggregate_reach = 1");
}

/* Each node is in 2 of 8 subnets, and each of the 8 aggregates of a slot goes to all 200 nodes. A node has 8 peers and
 * sends to 7 of them. */
TEST(votes_stay_in_their_subnets)
{
	struct outcome *outcome = run_text("validators: 200\nstop: {time: 11 s}\n" CONSTANT FEW_REQUESTS
									   "protocol: {kind: gasper, keys: 6400, slots: 8, subnets: 8, aggregators: 1}\n");
	assert_near(kpi(outcome, "messages"), 7 * (800 * 51 + 8 * 200), 7 * 800 * 2);
	assert_run(outcome, "completed", "attestation_reach = 1, aggregate_reach = 1");
}

TEST(equal_aggregates_save_bytes_and_lose_no_vote)
{
	struct outcome *all = run_text(SMALL(", peers: 11") "stop: {time: 107 s}\n");
	struct outcome *first = run_text(SMALL(", peers: 11, equal_aggregates: ignore") "stop: {time: 107 s}\n");
	/* 7 of 8 aggregates in 2 committees of 9 slots; each has 12 x 11 - 11 copies. */
	assert_near(kpi(all, "messages") - kpi(first, "messages"), 7 * 2 * 9 * 121, 7 * 2 * 9 * 6);
	assert_run(all, "completed", "vote_participation = 1, aggregate_reach = 1");
	assert_run(first, "completed", "vote_participation = 1, aggregate_reach = 1");
}

/* Keys count, not nodes. */
TEST(crashes)
{
	assert_run(run_text(SMALL("") "stop: {time: 1000 s}\nfaults: [{kind: crash, nodes: [0, 1]}]\n"), "completed",
		"vote_participation = .8333 +- .005, finalized_epoch >= 7");
	assert_run(
		run_text(SMALL(
			", power: [7, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 3]") "stop: {time: 1000 s}\n"
															 "faults: [{kind: crash, nodes: [0], until: 2000 s}]\n"),
		"", "vote_participation = .65 +- .01, finalized_epoch = 0, safety_violations = 0");
}

/* Neither half justifies a checkpoint. They agree again after the partition. */
TEST(a_partition_delays_finality)
{
	static const char text[] = SMALL("") "stop: {time: %d s}\n"
										 "faults: [{kind: partition, groups: [[0, 1, 2, 3, 4, 5]], until: 600 s}]\n";
	assert_run(run_text(text, 599), "", "finalized_epoch = 0, heads = 2, aggregate_reach = .4545 +- .001");
	assert_run(run_text(text, 1211), "completed", "finalized_epoch = 10, heads = 1, safety_violations = 0");
}

/* No checkpoint is justified in the first two epochs, so that the latest votes alone decide between the branches. The 5 nodes
 * with 73 % of the keys keep their branch, and the other 7 change over. */
TEST(the_branch_with_more_keys_wins)
{
	for (int seed = 1; seed <= 8; seed++) {
		assert_run(run_text("seed: %d\nvalidators: 12\nstop: {time: 383 s}\n" CONSTANT FEW_REQUESTS
							"protocol: {kind: gasper, keys: 960, subnets: 1, slots: 32, boost: 0, peers: 11, "
							"equal_aggregates: ignore, power: [8, 8, 8, 7, 7, 2, 2, 2, 2, 2, 2, 2]}\n"
							"faults: [{kind: partition, groups: [[0, 1, 2, 3, 4]], until: 263 s}]\n",
					   seed),
			"completed", "head_changes = 7, heads = 1");
	}
}

/* Votes that arrive after the aggregators' time are in no block. */
TEST(slow_cards_cost_votes)
{
	static const char text[] =
		"validators: 12\nprotocol: {kind: gasper, keys: 1200, slots: 8, subnets: 2, aggregators: 1}\n"
		"stop: {time: 107 s}\nnetwork: {latency: 100 ms, bandwidth: %d kbit/s}\n" FEW_REQUESTS;
	assert_run(run_text(text, 2000), "completed", "vote_participation = 1, attestation_delay_p95_s < 1.5");
	assert_run(run_text(text, 100), "completed", "vote_participation < .8, attestation_delay_p95_s > 8");
}

TEST(safe_and_live_under_all_its_faults)
{
	for (int seed = 1; seed <= 4; seed++) {
		assert_run(
			run_text("seed: %d\nvalidators: 12\nstop: {items: 20}\n" FEW_REQUESTS
					 "protocol: {kind: gasper, keys: 300, slots: 4, subnets: 2, aggregators: 3, peers: 3}\n"
					 "node: {like: board}\nnetwork: {latency: {kind: lognormal, median: 300 ms, sigma: 1}}\nfaults:\n"
					 "- {kind: crash, nodes: [0, 1, 2, 3, 4], every: 100 s, lasts: 60 s, until: 900 s}\n"
					 "- {kind: crash, nodes: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11], from: 905 s, until: 1100 s}\n"
					 "- {kind: partition, groups: [[1, 5, 6, 7]], from: 203 s, until: 500 s}\n"
					 "- {kind: cut, from_nodes: [8], from: 100 s, until: 300 s}\n"
					 "- {kind: flap, nodes: [9], down: 7 s, up: 5 s, until: 800 s}\n"
					 "- {kind: isolate, nodes: [10], from: 550 s, until: 700 s}\n"
					 "- {kind: slow-node, nodes: [11], factor: 100, until: 600 s}\n"
					 "- {kind: loss, probability: 0.2, until: 800 s}\n",
				seed),
			"completed", "decided = 20, safety_violations = 0, messages_lost > 0, messages_cut > 0, stale_rate > 0");
	}
}

TEST(what_meshes_cannot_do_is_refused)
{
	static const struct {
		const char *protocol, *rest;
	} rows[] = {{"subnets: 2", "faults: [{kind: pause, nodes: [0], lasts: 1 s}]"},
		{"subnets: 2", "faults: [{kind: slow-link, delay: 1 s}]"},
		{"subnets: 2", "attacks: [{kind: silent, count: 1}]"},
		{"subnets: 2", "network: {topology: ring, gossip: flood}"}, {"subnets: 2", "record: [path]"},
		{"subnets: 2, leak: on", ""}, {"subnets: 0", ""}, {"subnets: 4", ""}, {"subnets: 2, aggregators: 257", ""}};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		static const char text[] = "validators: 4\nworkload: requests\nprotocol: {kind: gasper, keys: %d, %s}\n%s\n";
		assert_null(study_try(text, 100, rows[i].protocol, rows[i].rest));
		study_close(study_open(text, 0, rows[i].protocol, rows[i].rest));
	}
	assert_null(study_try("validators: 4\nworkload: requests\nprotocol: {kind: gasper, proposal_delay: 12 s}\n"));
}

/* A run that forgets old blocks and votes equals one that records its decisions and keeps them all. The slow networks have
 * forks, late votes and requests for missing blocks. */
TEST(forgetting_changes_no_result)
{
	static const struct {
		const char *protocol;
		int median_ms;
	} rows[] = {{"slots: 4", 10}, {"slots: 4", 2500}, {"slots: 4, subnets: 1, confirmations: 2", 2500},
		{"slots: 4, keys: 24, subnets: 2, aggregators: 2", 6000}};
	static const char text[] =
		"validators: 6\nprotocol: {kind: gasper, %s}\nstop: {time: 100000 s}\n"
		"network: {latency: {kind: lognormal, median: %d ms, sigma: 1}, repetitions: with-faults}\n" FEW_REQUESTS "%s";
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *forgets = run_text(text, rows[i].protocol, rows[i].median_ms, "");
		struct outcome *keeps = run_text(text, rows[i].protocol, rows[i].median_ms, "record: [decisions]\n");
		assert_verdict(forgets, "completed");
		assert_string_equal(forgets->summary.digest, keeps->summary.digest);
		assert_memory_equal(
			forgets->summary.kpis, keeps->summary.kpis, forgets->study->schemas.kpis.n * sizeof(double));
		assert_true(forgets->summary.bytes < keeps->summary.bytes * 2 / 3);
		assert_true(i == 0 || kpi(forgets, "stale_rate") > 0);
		outcome_close(forgets);
		outcome_close(keeps);
	}
}

/* A single client waits for about 12 blocks and 12 votes for each decision. Builds with sanitizers never use a batch again. */
TEST(at_most_50_bytes_a_decision)
{
	static const char text[] =
		"validators: 4\nprotocol: {kind: gasper, slots: 4}\nworkload: requests\nstop: {items: %d}\n";
	struct outcome *shorter = run_text(text, 2000), *longer = run_text(text, 8000);
	assert_verdict(longer, "completed");
	assert_true(
		(double)longer->summary.bytes - (double)shorter->summary.bytes <= 6000 * (POISONED_FOR_GOOD ? 150 : 50));
	outcome_close(shorter);
	outcome_close(longer);
}
