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

/* Three validators lose a gradient, and sit out the grace period. Validator 0 loses the attestation of
 * one of the other seven, so it needs one from those three. */
TEST(validators_attest_after_their_grace_period_without_consensus)
{
	assert_run(run_text("validators: 10\nprotocol: none\nworkload: {kind: fltrain, rounds: 30, " FAST_STORE "}\n"
						"faults: [{kind: cut, from_nodes: [1], to_nodes: [7, 8, 9], from: 125 ms, until: 135 ms},\n"
						"  {kind: cut, from_nodes: [2], to_nodes: [0], from: 135 ms, until: 145 ms}]\n"),
		"completed", "decided = 30, latency_max_s < 1");
}

/* A round takes two instances of 40 ms. Two rounds also wait for 40 ms of grace, and order the requests to end it. */
TEST(a_crashed_node_delays_only_two_rounds)
{
	assert_run(run_text("validators: 7\nprotocol: pbft\nworkload: {kind: fltrain, rounds: 40, " FAST_STORE "}\n"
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

/* Five features with a common factor. The noise of the label is uniform on [-1/2, 1/2], so half its variance is 1/24. */
static void write_correlated_table(char *path)
{
	struct random_stream stream = random_stream_make(5, RANDOM_ITEM, 0);
	FILE *file = fdopen(mkstemp(path), "w");
	assert_non_null(file);
	fputs("a,b,c,d,e,y\n", file);
	for (int row = 0; row < 500; row++) {
		const double common = 3 * random_unit(&stream);
		double label = random_unit(&stream) - 8;
		for (int k = 0; k < 5; k++) {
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
		assert_run(run_text("validators: 7\nprotocol: raft\naggregator: %s\n"
							"workload: {kind: fltrain, model: linear, data: %s, rounds: 150,\n"
							"  compute: [1 s, 1 s, 1.4 s, 1 s, 1 s, 1.6 s, 1 s]}\n",
					   rules[i], path),
			"completed", "loss < .0833, gradient_age_mean > .1, latency_mean_s < 1.3");
	}
	unlink(path);
}

/* The two slow nodes hold almost all samples of two or three digits. */
TEST(the_data_of_very_slow_nodes_are_used)
{
	static const char text[] = "validators: 7\nprotocol: pbft\naggregator: mean\n"
							   "workload: {kind: fltrain, rounds: 120, shards: sorted, quorum: %s,\n"
							   "  compute: [2 s, 9 s, 2 s, 2 s, 11 s, 2 s, 2 s]}\n";
	struct outcome *all = run_text(text, "n"), *usual = run_text(text, "auto");
	assert_true(kpi(usual, "loss") < 2 * kpi(all, "loss"));
	assert_run(usual, "completed", "gradients_stale = 0");
	outcome_close(all);
}

/* The slowest node takes 24 s, so a round takes 6 s instead of 1 s. */
TEST(the_slowest_node_counts_in_every_fourth_round)
{
	static const char text[] =
		"validators: 4\nprotocol: raft\naggregator: mean\n"
		"workload: {kind: fltrain, rounds: 100, shards: sorted, evaluate_every: 100, quorum: %s,\n"
		"  compute: [1 s, 24 s, 1 s, 1 s], " FAST_STORE "}\n";
	struct outcome *all = run_text(text, "n"), *usual = run_text(text, "auto");
	assert_true(kpi(usual, "loss") < 2 * kpi(all, "loss"));
	assert_run(usual, "completed", "gradients_stale = 0, latency_p50_s = 6.1 +- .1");
	outcome_close(all);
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

/* In each round, some validators lose a gradient. The others attest meanwhile, and one request ends the grace period of all. */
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
