/* What a round waits for by default, and what the waiting costs. */
#include "study.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define JITTER "network: {latency: {kind: uniform, min: 5 ms, max: 40 ms}}\n"
#define FAST_STORE "store: {availability: 1}"

TEST(a_round_takes_all_gradients_despite_jitter)
{
	static const char *const protocols[] = {"none", "raft", "pbft"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(*protocols); i++) {
		struct outcome *all = run_text(
			"validators: 8\nprotocol: pbft\nworkload: {kind: fltrain, rounds: 10, quorum: n, " FAST_STORE "}\n");
		struct outcome *usual = run_text("validators: 8\nprotocol: %s\n" JITTER
										 "workload: {kind: fltrain, rounds: 10, " FAST_STORE "}\n",
			protocols[i]);
		assert_near(kpi(usual, "loss"), kpi(all, "loss"), 1e-12);
		outcome_close(all);
		outcome_close(usual);
	}
}

/* Three validators lose a gradient, and keep waiting for it. Validator 0 loses the attestation of
 * one of the other seven, so it needs one from those three. They send it when `patience` ends, after 30 s. */
TEST(waiting_validators_attest_without_consensus)
{
	assert_run(run_text("validators: 10\nprotocol: none\nworkload: {kind: fltrain, rounds: 30, " FAST_STORE "}\n"
						"faults: [{kind: cut, from_nodes: [1], to_nodes: [7, 8, 9], from: 125 ms, until: 135 ms},\n"
						"  {kind: cut, from_nodes: [2], to_nodes: [0], from: 135 ms, until: 145 ms}]\n"),
		"completed", "decided = 30, training_s < 35");
}

/* A round takes two instances of 40 ms. Two rounds also order the requests to go on without the crashed node. */
TEST(a_crashed_node_delays_only_two_rounds)
{
	assert_run(
		run_text("validators: 7\nprotocol: {kind: pbft, window: 200}\nworkload: {kind: fltrain, rounds: 40, " FAST_STORE
				 "}\n"
				 "faults: [{kind: crash, nodes: [5], from: 1 s}]\n"),
		"completed", "decided = 40, latency_p50_s = .08 +- 1e-9, latency_max_s < .2");
}

/* A round orders gradients and attestations, and a request to go on after each. `patience` would take 30 s for each. */
TEST(a_majority_does_not_wait_for_crashed_validators)
{
	static const char text[] = "validators: 7\nprotocol: %s\nworkload: {kind: fltrain, rounds: 30, " FAST_STORE "}\n"
							   "faults: [{kind: crash, nodes: %s, from: 150 ms}]\n";
	assert_run(run_text(text, "raft", "[2, 4, 6]"), "completed", "decided = 30, latency_p50_s < .3, latency_max_s < 2");
	assert_run(run_text(text, "none", "[2, 4, 6]"), "completed", "decided = 30, latency_p50_s < .3, latency_max_s < 2");
	assert_run(run_text(text, "none", "[2, 3, 4, 6]"), "completed", "latency_p50_s > 29");
}

/* Seventeen features with a common factor. The noise of the label is uniform on [-1/2, 1/2], so half its variance is 1/24. */
static void write_correlated_table(char *path)
{
	struct random_stream stream = random_stream_make(5, RANDOM_ITEM, 0);
	FILE *file = fdopen(mkstemp(path), "w");
	assert_non_null(file);
	fputs("a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,y\n", file);
	for (int row = 0; row < 500; row++) {
		const double common = 3 * random_unit(&stream);
		double label = random_unit(&stream) - 8;
		for (int k = 0; k < 17; k++) {
			const double feature = common + random_unit(&stream);
			label += k % 2 == 0 ? feature : feature / 2;
			fprintf(file, "%.4f,", feature);
		}
		fprintf(file, "%.4f\n", label);
	}
	fclose(file);
}

TEST(slow_nodes_do_not_destabilise_a_regression)
{
	static const char *const rules[] = {"mean", "median"};
	char path[] = "/tmp/synod-correlated-XXXXXX";
	write_correlated_table(path);
	for (size_t i = 0; i < sizeof(rules) / sizeof(*rules); i++) {
		assert_run(
			run_text("validators: 4\nprotocol: raft\naggregator: %s\n"
					 "workload: {kind: fltrain, model: linear, data: %s, rounds: 150, minibatch: 0, shards: sorted,\n"
					 "  compute: [1 s, 1.5 s, 1 s, 1 s]}\n",
				rules[i], path),
			"completed", "loss < .0833, gradient_age_mean = 0");
	}
	unlink(path);
}

/* Each of these has the steps of a training in which no node is slow, from the first round on. */
TEST(a_round_waits_for_every_running_node)
{
	static const char text[] = "validators: 5\nprotocol: %s\nfaults: [%s]\n"
							   "workload: {kind: fltrain, rounds: 8, shards: sorted, " FAST_STORE ", %s}\n";
	static const char *const cases[][2] = {{"", "compute: [1 s, 24 s, 1 s, 1 s, 3 s]"},
		{"{kind: slow-link, from_nodes: [3], delay: 300 ms}", "compute: 0 s"},
		{"{kind: slow-link, from_nodes: [4], delay: 2 s}", "compute: 0 s"},
		{"{kind: slow-link, to_nodes: [2], delay: 4 s}", "compute: 0 s"}};
	static const char *const protocols[] = {"raft", "pbft", "none"};
	struct outcome *all = run_text(text, "central", "", "quorum: n");
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		for (size_t k = 0; k < sizeof(protocols) / sizeof(*protocols); k++) {
			struct outcome *slow = run_text(text, protocols[k], cases[i][0], cases[i][1]);
			assert_near(kpi(slow, "loss"), kpi(all, "loss"), 1e-12);
			assert_run(slow, "completed", "gradients_stale = 0");
		}
	}
	outcome_close(all);
}

/* Node 2 costs `patience` twice. The crash of node 5 costs no further timeout, although node 2 is still missing. */
TEST(a_silent_node_delays_only_two_rounds)
{
	assert_run(run_text("validators: 7\nprotocol: pbft\n"
						"workload: {kind: fltrain, rounds: 40, patience: 10, " FAST_STORE "}\n"
						"faults: [{kind: isolate, nodes: [2], from: 0.5 s}, {kind: crash, nodes: [5], from: 22 s}]\n"),
		"completed", "decided = 40, training_s = 24 +- 3");
}

/* The first gradient after the restart is about twenty rounds old. The later rounds have all four again. */
TEST(rounds_wait_again_for_a_slow_node_that_returns)
{
	struct outcome *outcome = run_text(
		"validators: 4\nprotocol: raft\nrecord: [rounds]\n"
		"workload: {kind: fltrain, rounds: 60, compute: [0 s, 0 s, 0 s, 1 s], " FAST_STORE "}\n"
		"faults: [{kind: crash, nodes: [3], from: 1.5 s, until: 2.5 s}]\n");
	const enum table_id rounds = run_schemas_find(&outcome->study->schemas, "rounds");
	assert_int_equal(int_at(outcome, rounds, 5, "gradients"), 3);
	assert_int_equal(int_at(outcome, rounds, 59, "gradients"), 4);
	assert_run(outcome, "completed", "gradients_stale = 1");
}

TEST(the_default_aggregator_is_the_mean)
{
	static const char text[] =
		"validators: 6\nprotocol: raft\nworkload: {kind: fltrain, rounds: 5, shards: dirichlet}\n%s\n";
	/* The results of release 2.0 store their default as in the last case. */
	static const char *const cases[][2] = {{"", "aggregator: mean"},
		{"aggregator: {before: nnm}", "aggregator: {kind: mean, before: nnm}"},
		{"defaults: {scenario: {aggregator: median}}", "aggregator: median"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		struct outcome *usual = run_text(text, cases[i][0]), *explicit = run_text(text, cases[i][1]);
		assert_near(kpi(usual, "loss"), kpi(explicit, "loss"), 0);
		outcome_close(usual);
		outcome_close(explicit);
	}
}

TEST(without_consensus_a_round_waits_for_the_slowest_node)
{
	static const char text[] = "validators: 7\nprotocol: %s\n" JITTER
							   "workload: {kind: fltrain, rounds: 10, quorum: %s, " FAST_STORE ",\n"
							   "  compute: [1 s, 3 s, 1 s, 1.2 s, 1 s, 40 s, 1 s]}\n";
	struct outcome *all = run_text(text, "raft", "n"), *usual = run_text(text, "none", "auto");
	assert_near(kpi(usual, "loss"), kpi(all, "loss"), 1e-12);
	assert_run(usual, "completed", "weights_apart = 0, latency_p50_s = 40.1 +- .1");
	outcome_close(all);
}

/* In each round, some validators lose a gradient. The others attest meanwhile, and one request ends the wait of all. */
TEST(every_validator_attests_every_round_without_consensus)
{
	struct outcome *outcome = run_text("validators: 13\nprotocol: none\nrecord: [transactions]\n"
									   "workload: {kind: fltrain, rounds: 20, " FAST_STORE "}\n"
									   "faults: [{kind: loss, probability: 0.01, from: 50 ms}]\n");
	size_t n_attestations = 0;
	for (size_t i = 0; i < n_rows(outcome, TABLE_TRANSACTIONS); i++) {
		n_attestations += strcmp(string_at(outcome, TABLE_TRANSACTIONS, i, "kind"), "attest") == 0;
	}
	assert_int_equal(n_attestations, 13 * 20);
	assert_run(outcome, "completed", "decided = 20");
}

TEST(the_default_limits_follow_the_work)
{
	assert_run(
		run_text("validators: 4\nprotocol: pbft\nworkload: {kind: fltrain, compute: 50 s, evaluate_every: 200}\n"),
		"completed", "decided = 200, gradient_age_mean < .01, latency_p50_s = 50 +- .2");
}

/* PBFT and `none` are silent while they have no work, so a slow round needs no more messages than a quick one. */
TEST(no_clock_ticks_before_a_timeout_is_near)
{
	static const char *const protocols[] = {"none", "pbft"};
	static const char text[] = "validators: 4\nprotocol: %s\nworkload: {kind: fltrain, rounds: 6, compute: %s}\n";
	for (size_t i = 0; i < sizeof(protocols) / sizeof(*protocols); i++) {
		struct outcome *quick = run_text(text, protocols[i], "5 s"), *slow = run_text(text, protocols[i], "25 s");
		assert_true(kpi(slow, "messages_per_item") < 1.1 * kpi(quick, "messages_per_item"));
		outcome_close(quick);
		outcome_close(slow);
		assert_run(
			run_text("validators: 4\nprotocol: %s\nworkload: {kind: fltrain, rounds: 4, quorum: n, patience: 12}\n"
					 "faults: [{kind: crash, nodes: [2], from: 1 ms}]\n",
				protocols[i]),
			"completed", "decided = 4, latency_p50_s = 12 +- 1");
	}
}
