/* Whole trainings with stragglers. tests/laws/test_buffer.py has their exact losses. */
#include "study.h"

#include "base/poison.h"

#include <string.h>

#define TINY "kind: fltrain, data: synthetic, rows: 40, features: 2, classes: 2, store: {availability: 1}"

static bool note_says(const struct outcome *outcome, const char *words)
{
	return strstr(outcome->summary.notes, words) != NULL;
}

/* Each node has one or two digits, so the accuracy shows whether all nodes count. */
TEST(distant_nodes_count_in_later_rounds)
{
	static const char text[] =
		"validators: 7\nprotocol: raft\nnetwork: {latency: {kind: regions, matrix: aws}}\n"
		"workload: {kind: fltrain, shards: sorted, rounds: 80, optimiser: sgd, rate: 0.5, quorum: 5, staleness: %d}\naggregator: mean\n";
	struct outcome *outcome = run_text(text, 5);
	assert_run(outcome, "completed", "accuracy > .86, gradients_stale = 0");
	outcome = run_text(text, 0);
	assert_run(outcome, "completed", "accuracy < .8");
}

/* Nodes of equal speed all compute for each model, so late gradients would soon fill each round alone. */
TEST(late_gradients_fill_a_round_only_with_a_stated_staleness)
{
	static const char text[] =
		"validators: 7\nprotocol: raft\naggregator: mean\nnetwork: {latency: 10 ms}\n"
		"workload: {kind: fltrain, model: linear, data: synthetic, rows: 200, rounds: 100, quorum: 5%s}\n";
	struct outcome *outcome = run_text(text, "");
	assert_false(has_note(outcome, "loss-rose"));
	assert_run(outcome, "completed", "loss < .05, gradient_age_mean < .3");
	outcome = run_text(text, ", staleness: 2");
	assert_true(note_says(outcome,
		"To improve it, set `workload.optimiser: sgd`, or a much lower learning rate (`workload.rate`), since the gradients were stale"));
	assert_run(outcome, "completed", "loss > 100, gradient_age_mean > 1");
}

/* The network ends as a constant, whose loss is below that of its random first weights. */
TEST(a_network_that_old_gradients_have_ruined_gets_a_note)
{
	struct outcome *outcome = run_text(
		"validators: 10\nprotocol: central\naggregator: mean\nseed: 2\n"
		"workload: {kind: fltrain, model: mlp, quorum: 2, staleness: 100, rounds: 100}\n");
	assert_true(note_says(outcome, "is hardly more accurate than always predicting the commonest class"));
	assert_true(note_says(outcome, "the gradients were stale"));
	assert_run(outcome, "completed", "accuracy < .2");
}

TEST(a_crashed_follower_hardly_slows_the_default_training)
{
	static const char text[] = "validators: 4\nprotocol: %s\naggregator: mean\nnetwork: {latency: 10 ms}\n"
							   "workload: {" TINY ", rounds: 20, compute: 50 ms}\nfaults: [%s]\n";
	static const char *const protocols[] = {"raft", "pbft"};
	for (size_t i = 0; i < 2; i++) {
		struct outcome *healthy = run_text(text, protocols[i], "");
		struct outcome *crashed = run_text(text, protocols[i], "{kind: crash, nodes: [2], from: 0.5 s}");
		assert_true(kpi(crashed, "training_s") < 1.5 * kpi(healthy, "training_s"));
		assert_run(healthy, "completed", "rounds = 20");
		assert_run(crashed, "completed", "rounds = 20");
	}
}

TEST(krum_on_sorted_labels_is_told_to_try_the_mean)
{
	static const char text[] = "validators: 7\nprotocol: raft\naggregator: %s\n"
							   "workload: {kind: fltrain, shards: sorted, rounds: 30, quorum: n}\n";
	struct outcome *outcome = run_text(text, "krum");
	assert_true(note_says(outcome, "try `aggregator: mean`"));
	assert_run(outcome, "completed", "rounds = 30");
	outcome = run_text(text, "mean");
	assert_false(has_note(outcome, "loss-rose") || has_note(outcome, "below-constant"));
	assert_run(outcome, "completed", "rounds = 30");
}

/* Too high a rate loses classes too. */
TEST(a_collapsed_model_is_told_to_lower_its_rate_first)
{
	struct outcome *outcome = run_text(
		"validators: 7\nprotocol: raft\naggregator: median\nworkload: {kind: fltrain, "
		"quorum: n, rounds: 30, rate: 10, model: mlp, shards: {kind: dirichlet, alpha: 1}}\n");
	assert_true(note_says(outcome, "To improve it, lower the learning rate (`workload.rate`)"));
	assert_run(outcome, "completed", "rounds = 30");
}

TEST(the_advice_on_a_rising_loss_follows_its_cause)
{
	static const char text[] = "validators: 4\nprotocol: %s\naggregator: %s\nattacks: [%s]\nworkload: {kind: fltrain, "
							   "model: linear, data: synthetic, rows: 80, rounds: 10, rate: 5, quorum: n}\n";
	struct outcome *outcome = run_text(text, "raft", "mean", "");
	assert_true(note_says(outcome, "To improve it, lower the learning rate (`workload.rate`)"));
	assert_run(outcome, "completed", "gradient_age_mean = 0");
	outcome = run_text(text, "raft", "{kind: centered-clipping, tau: 100}", "");
	assert_true(note_says(outcome, "or raise the clipping radius"));
	assert_run(outcome, "completed", "rounds = 10");
	outcome = run_text(text, "raft", "mean", "{kind: sign-flip, count: 1}");
	assert_false(has_note(outcome, "loss-rose") || has_note(outcome, "below-constant"));
	assert_run(outcome, "completed", "rounds = 10");
}

/* Five rounds of 1 s each end long before the paused validator has caught up. */
TEST(the_duration_of_a_training_ends_with_its_last_round)
{
	static const char text[] = "validators: 4\nprotocol: raft\naggregator: mean\nnetwork: {latency: 1 ms}\n"
							   "workload: {" TINY ", rounds: 5, compute: 1 s, %s}\nfaults: [%s]\n";
	struct outcome *outcome = run_text(text, "quorum: 3", "{kind: pause, nodes: [3], from: 4.5 s, until: 12 s}");
	assert_run(outcome, "completed", "training_s = 5.05 +- .05, simulated_s >= 12");
	outcome = run_text(text, "sessions: 2, plan: {begins: [0, 3]}", "");
	assert_run(outcome, "completed", "training_s = 8.05 +- .05");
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
		"completed", "rounds = 3, simulated_s = 1500 +- .1, training_s = 1500 +- .1");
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
