/* Whole trainings with stragglers. tests/laws/test_buffer.py has their exact losses. */
#include "study.h"

#include "base/poison.h"

#include <string.h>

#define TINY "kind: fltrain, data: synthetic, rows: 40, features: 2, classes: 2, store: {availability: 1}"

static bool has_note(const struct outcome *outcome, const char *words)
{
	return strstr(outcome->summary.notes, words) != NULL;
}

/* Each node has one or two digits, so the accuracy shows whether all nodes count. */
TEST(distant_nodes_count_in_later_rounds)
{
	static const char text[] =
		"validators: 7\nprotocol: raft\nnetwork: {latency: {kind: regions, matrix: aws}}\n"
		"workload: {kind: fltrain, shards: sorted, rounds: 80, optimiser: sgd, rate: 0.5, staleness: %d}\naggregator: mean\n";
	struct outcome *outcome = run_text(text, 5);
	assert_false(has_note(outcome, "far less often"));
	assert_run(outcome, "completed", "accuracy > .86, gradients_stale = 0");
	outcome = run_text(text, 0);
	assert_true(has_note(outcome, "far less often"));
	assert_run(outcome, "completed", "accuracy < .8");
}

TEST(a_note_names_the_honest_nodes_that_seldom_count)
{
	static const char text[] = "validators: 5\nprotocol: pbft\naggregator: mean\n%s\n"
							   "workload: {" TINY ", rounds: 30, quorum: 2, compute: [1 s, 20 s, 1 s, 1 s, 20 s]}\n";
	static const char *const cases[][2] = {{"", "honest nodes 1 and 4 counted"},
		{"attacks: [{kind: sign-flip, nodes: [1]}]", "honest node 4 counted"},
		{"faults: [{kind: crash, nodes: [4], from: 1 s}]", "honest node 1 counted"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *outcome = run_text(text, cases[i][0]);
		assert_true(has_note(outcome, cases[i][1]));
		assert_run(outcome, "completed", "rounds = 30");
	}
}

TEST(the_note_on_rare_nodes_names_the_key_that_ended_the_rounds)
{
	static const char text[] = "validators: 4\nprotocol: pbft\naggregator: mean\n"
							   "workload: {" TINY
							   ", rounds: 8, quorum: %s, patience: 3, compute: [1 s, 1 s, 1 s, 90 s]}\n";
	struct outcome *outcome = run_text(text, "n");
	assert_true(has_note(outcome, "a higher `workload.patience` or"));
	assert_run(outcome, "completed", "rounds = 8");
	outcome = run_text(text, "3");
	assert_true(has_note(outcome, "a higher `workload.quorum` or"));
	assert_run(outcome, "completed", "rounds = 8");
}

TEST(waiting_gradients_close_no_round_beyond_the_items)
{
	assert_run(run_text("validators: 7\nprotocol: pbft\naggregator: mean\nstop: {items: 3}\n"
						"workload: {" TINY ", quorum: 1, staleness: 50}\n"),
		"completed", "rounds = 3");
}

/* Each round waits for the slowest node, which takes far longer than the default `liveness_bound`. */
TEST(peers_of_an_exchange_have_their_own_speeds)
{
	assert_run(run_text("validators: 4\nprotocol: exchange\naggregator: mean\nnetwork: {latency: 1 ms}\n"
						"workload: {" TINY ", rounds: 3, compute: [1 s, 1 s, 500 s, 1 s]}\n"),
		"completed", "rounds = 3, simulated_s = 1500 +- .1");
}

TEST(times_must_fit_the_nodes)
{
	assert_null(study_try("validators: 4\nprotocol: raft\nworkload: {" TINY ", compute: [1 s, 2 s, 3 s]}\n"));
	assert_null(
		study_try("validators: 2\nprotocol: raft\nworkload: {" TINY ", compute: [1 s, 2 s], population: 20}\n"));
}

/* A validator that is down for good executes no gradient, and so must not keep them until they are too old. */
TEST(a_crash_keeps_no_gradients_that_have_counted)
{
	uint64_t bytes[2];
	for (int i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: pbft\nstop: {items: %d}\nfaults: [{kind: crash, nodes: [3], from: 0.1 s}]\n"
			"workload: {kind: fltrain, data: synthetic, rows: 50, features: 200, model: mlp, hidden: 120, minibatch: 1, "
			"quorum: 2, staleness: 1000}\naggregator: mean\n",
			15 + 45 * i);
		bytes[i] = outcome->summary.bytes;
		assert_run(outcome, "completed", "decided >= 15");
	}
	assert_true(POISONED_FOR_GOOD || bytes[1] < bytes[0] * 3 / 2);
}
