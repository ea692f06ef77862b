/* A follower that is cut off or slow halts no training, and does not lower the accuracy of the others. */
#include "study.h"

#include <stdio.h>

#define TRAINING "validators: 7\nnetwork: {latency: 10 ms}\nprotocol: %s\nfaults: [%s]\n"
#define SMALL "workload: {kind: fltrain, data: synthetic, rows: 300, features: 5, classes: 3, "

static double outage_s(const char *protocol, const char *kind, const char *span, const char *keys)
{
	char fault[100];
	snprintf(fault, sizeof(fault), "{kind: %s, nodes: [4], %s}", kind, span);
	struct outcome *outcome = run_text(TRAINING SMALL "quorum: 5, %s}\n", protocol, fault, keys);
	assert_verdict(outcome, "completed");
	assert_kpis(outcome, "unanswered = 0");
	const double longest_s = kpi(outcome, "outage_max_s");
	outcome_close(outcome);
	return longest_s;
}

/* The cuts begin in each validator's turn, and the last round of each training is that of validator 4. */
TEST(a_cut_costs_no_more_than_a_crash)
{
	static const char *const protocols[] = {"pbft", "raft"}, *const kinds[] = {"isolate", "pause"};
	for (size_t i = 0; i < 4; i++) {
		const char *protocol = protocols[i / 2], *kind = kinds[i % 2];
		for (int turn = 0; turn < 7; turn++) {
			char span[60];
			snprintf(
				span, sizeof(span), "from: %d ms%s", 500 + 80 * turn, turn % 2 == 0 ? ", lasts: 2 s" : ", lasts: 20 s");
			assert_true(
				outage_s(protocol, kind, span, "rounds: 54") < 1.5 * outage_s(protocol, "crash", span, "rounds: 54"));
			snprintf(span, sizeof(span), "from: %d ms, lasts: 6 s", 1500 + 1000 * turn);
			assert_true(outage_s(protocol, kind, span, "rounds: 19, compute: 1 s") <
				1.5 * outage_s(protocol, "crash", span, "rounds: 19, compute: 1 s"));
		}
	}
}

/* The first round takes 15 delays, and no later one takes longer. One follower is still catching up in its turn. */
TEST(a_follower_that_has_returned_is_not_awaited)
{
	for (int follower = 1; follower < 7; follower++) {
		char fault[100];
		snprintf(fault, sizeof(fault), "{kind: isolate, nodes: [%d], from: 1 s, lasts: 4 s}", follower);
		assert_run(run_text(TRAINING SMALL "rounds: 75, quorum: 5}\n", "{kind: pbft, window: 200}", fault), "completed",
			"outage_max_s < .151");
	}
}

/* The follower hears of each round two seconds late. No wait is longer than the first round. */
TEST(a_follower_far_behind_is_passed_over)
{
	assert_run(run_text(TRAINING SMALL "rounds: 60, quorum: 5}\n", "{kind: pbft, window: 200}",
				   "{kind: slow-link, to_nodes: [4], delay: 2 s, from: 1 s}"),
		"completed", "outage_max_s < .151");
}

static double late_latency_s(const char *protocol, const char *fault)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: %s\nfaults: [%s]\nwarmup: 4 s\n"
									   "network: {latency: {kind: regions, place: [euw1, euw1, euw1, apse2]}}\n" SMALL
									   "rounds: 200, compute: 30 ms}\n",
		protocol, fault);
	const double latency_s = kpi(outcome, "latency_mean_s");
	outcome_close(outcome);
	return latency_s;
}

/* Sydney is always three rounds behind Ireland. Its answers take over 120 ms longer, and they hold up the next ones. */
TEST(a_distant_follower_keeps_its_turns)
{
	static const char *const protocols[] = {"pbft", "raft"};
	static const char *const faults[] = {"{kind: isolate, nodes: [3], from: 1 s, lasts: 50 ms}",
		"{kind: crash, nodes: [3], lasts: 500 ms}", "{kind: pause, nodes: [3], from: 1 s, lasts: 500 ms}"};
	for (size_t p = 0; p < 2; p++) {
		const double usual_s = late_latency_s(protocols[p], "");
		assert_true(usual_s > .03 + .12 / 4);
		for (size_t f = 0; f < 3; f++) {
			assert_near(late_latency_s(protocols[p], faults[f]), usual_s, .03 * usual_s);
		}
	}
}

/* Six validators have the final model, and one has an early one. */
TEST(the_mean_accuracy_is_that_of_the_last_models)
{
	struct outcome *outcome = run_text(
		TRAINING "workload: {kind: fltrain, rounds: 30}\n", "raft", "{kind: isolate, nodes: [4], from: 300 ms}");
	const double final = kpi(outcome, "accuracy"), early = kpi(outcome, "accuracy_worst_node");
	assert_true(early < final - .1);
	assert_near(kpi(outcome, "accuracy_mean"), (6 * final + early) / 7, 1e-12);
	outcome_close(outcome);
}
