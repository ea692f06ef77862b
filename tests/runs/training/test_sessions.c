/* Sessions of training and of rewards: their waits, their beginnings under faults, the pay for one training, and memory. */
#include "study.h"

#include "base/poison.h"
#include "workloads/training_outline.h"

#include <string.h>

#define TRAINING \
	"validators: 7\nnetwork: {latency: 10 ms}\nstop: {items: 6, events: 500000}\n" \
	"workload: {kind: fltrain, data: synthetic, rows: 60, features: 3, classes: 3"
#define TWO ", sessions: 2, plan: {begins: [0, 1], members: [[0, 1, 2], [1, 2]]}"

/* 601 items need 301 rounds in each of two sessions. The second point is no training. */
TEST(the_outline_has_the_settings_of_a_training_and_is_empty_for_other_workloads)
{
	static const char text[] =
		"validators: 4\nprotocol: pbft\nstop: {items: 601}\nsweep:\n  workload:\n"
		"  - {kind: fltrain, sessions: 2, plan: {members: [[0, 1, 2], [1, 2]]}, quorum_share: 0.75, compute: 30 ms,\n"
		"     store: {bandwidth: 8 Mbit/s}}\n"
		"  - {kind: requests}\n";
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_parse(text, strlen(text), "test.yaml", ".", nullptr, 0, diagnostics);
	assert_non_null(file);
	const struct training_outline training = training_outline(&scenario_point(file, 0)->workload);
	assert_true(training.is_training);
	assert_int_equal(training.n_rounds, 301);
	assert_false(training.has_default_rounds);
	assert_true(training.work.n_rounds == 602);
	assert_int_equal(training.members.groups[1].n, 2);
	assert_true(training.quorum_share == 0.75);
	assert_int_equal(training.compute_ns, 30'000'000);
	assert_true(training.store_bandwidth_bps == 8e6);
	assert_int_equal(training.cohort, 0); /* the default of this key needs a population */
	assert_false(training_outline(&scenario_point(file, 1)->workload).is_training);
	scenario_close(file);
	diagnostics_destroy(diagnostics);
}

/* Gateways are validators that have never been down, and no member is one of them. */
TEST(members_that_have_been_down_start_their_session)
{
	assert_run(run_text(TRAINING TWO ", rounds: 3}\nprotocol: pbft\n"
									 "faults: [{kind: crash, nodes: [1, 2], from: 500 ms, until: 700 ms}]\n"),
		"completed", "rounds = 6, simulated_s < 10");
}

TEST(a_session_whose_members_are_down_is_given_up)
{
	assert_run(run_text(TRAINING TWO ", rounds: 1, quorum: 1}\nprotocol: raft\n"
									 "faults: [{kind: crash, nodes: [1, 2], from: 500 ms}]\n"),
		"completed", "rounds = 1, simulated_s > 90, simulated_s < 100");
}

/* Without an order, validator 6 never learns of the registrations, and refuses each start. */
TEST(requests_to_start_end)
{
	assert_run(run_text(TRAINING ", quorum: 3}\nprotocol: none\n"
								 "faults: [{kind: partition, groups: [[0, 1, 2, 3, 4, 5], [6]], until: 500 ms}]\n"),
		"completed", "simulated_s < 200");
}

/* All these waits are longer than `liveness_bound`. */
TEST(planned_waits_are_no_stalls)
{
	assert_run(run_text(TRAINING ", rounds: 2, quorum: 7, patience: 50}\nprotocol: raft\n"
								 "faults: [{kind: crash, nodes: [3], from: 0 s}]\n"),
		"completed", "rounds = 2, simulated_s > 150");
	assert_run(run_text(TRAINING ", pause_at: 200 ms, resume_at: 70 s}\nprotocol: raft\n"), "completed",
		"rounds = 6, simulated_s > 70");
	assert_run(run_text("validators: 4\nprotocol: raft\nworkload: vector\nstop: {items: 5}\n"
						"rewards: {kind: proportional, sessions: 2, epochs: 1, plan: {begins: [50, 110]}}\n"),
		"completed", "simulated_s > 110");
}

/* Without a majority, epochs stand still. */
TEST(a_stall_during_a_wait_is_found)
{
	assert_run(run_text(TRAINING ", quorum: 7, patience: 1000}\nprotocol: raft\n"
								 "faults: [{kind: crash, nodes: [3], from: 0 s}, "
								 "{kind: crash, nodes: [0, 1, 2], from: 40 s}]\n"),
		"stalled", "simulated_s < 100");
}

/* Four of the five members run, which is the default quorum. A larger one waits 20 s in each of the six rounds. */
TEST(a_stated_quorum_holds_in_a_session_with_members)
{
#define FIVE \
	TRAINING ", patience: 20, plan: {members: [[0, 1, 2, 3, 4]]}, %s}\nprotocol: raft\naggregator: mean\n" \
			 "faults: [{kind: crash, nodes: [4], from: 0 s}]\n"
	assert_run(run_text(FIVE, "quorum: auto"), "completed", "simulated_s < 60");
	assert_run(run_text(FIVE, "quorum: 5"), "completed", "simulated_s > 120");
	assert_run(run_text(FIVE, "quorum: n, quorum_share: 0.5"), "completed", "simulated_s > 120");
}

/* With seven validators, `faulty` is 2, and the trimmed mean needs five gradients. */
TEST(sessions_must_have_enough_members_for_the_aggregator)
{
#define MEMBERS \
	TRAINING ", sessions: 2, plan: {members: [[0, 1, 2, 3, 4, 5, 6], [%s]]}%s}\nprotocol: raft\naggregator: %s\n"
	assert_null(study_try(MEMBERS, "3, 4, 5, 6", "", "trimmed-mean"));
	assert_null(study_try(MEMBERS, "3, 4, 5, 6", "", "{kind: krum, faulty: 1}"));
	assert_null(study_try(MEMBERS, "2, 3, 4, 5, 6", ", quorum_share: 0.8", "trimmed-mean"));
	assert_run(run_text(MEMBERS, "2, 3, 4, 5, 6", ", quorum_share: 1", "trimmed-mean"), "completed", "accuracy > 0.5");
	assert_run(run_text(MEMBERS, "3, 4, 5, 6", "", "{kind: trimmed-mean, faulty: 1}"), "completed", "accuracy > 0.5");
}

/* The first session takes all items of the run. */
TEST(a_session_without_a_round_does_not_count)
{
	struct outcome *one = run_text(TRAINING "}\nprotocol: raft\n");
	struct outcome *two = run_text(TRAINING ", sessions: 2, plan: {begins: [0, 20]}}\nprotocol: raft\n");
	assert_true(kpi(one, "accuracy") == kpi(two, "accuracy"));
	assert_true(kpi(one, "loss") == kpi(two, "loss"));
	outcome_close(one);
	outcome_close(two);
}

#define PAID \
	"protocol: %s\naggregator: mean\nrecord: [rewards, contributions]\nrewards: {kind: proportional, sessions: 2, epochs: 4, plan: {begins: [0, 0]%s}}\n"

/* The sum of a column over a validator's rows in a session; -1: it has no row. */
static int64_t sum_of(
	const struct outcome *outcome, const char *name, int64_t session, int64_t node, const char *column)
{
	enum table_id table = run_schemas_find(&outcome->study->schemas, name);
	int64_t sum = -1;
	for (size_t row = 0; row < n_rows(outcome, table); row++) {
		if (int_at(outcome, table, row, "session") == session && int_at(outcome, table, row, "node") == node) {
			sum = (sum < 0 ? 0 : sum) + int_at(outcome, table, row, column);
		}
	}
	return sum;
}

/* Training 0 has four rounds before training 1 begins, which has the other two. Validators 1 and 2 take part in both.
 * Reward session 0 pays for training 1. */
TEST(a_reward_session_pays_for_one_training)
{
	static const char *const protocols[] = {"raft", "{kind: pbft, tentative: on}"};
	static const int64_t accepted[2][4] = {{-1, 2, 2, -1}, {4, 4, 4, -1}};
	for (size_t p = 0; p < 2; p++) {
		struct outcome *outcome = run_text(TRAINING TWO ", rounds: 4}\n" PAID, protocols[p], ", trainings: [1, 0]");
		for (int i = 0; i < 8; i++) {
			assert_int_equal(sum_of(outcome, "rewards", i / 4, i % 4, "claimed") > 0, accepted[i / 4][i % 4] > 0);
			assert_int_equal(sum_of(outcome, "contributions", i / 4, i % 4, "accepted"), accepted[i / 4][i % 4]);
		}
		assert_int_equal(sum_of(outcome, "rewards", 0, 1, "accepted"), 2);
		assert_int_equal(sum_of(outcome, "rewards", 1, 1, "accepted"), 4);
		assert_int_equal(sum_of(outcome, "rewards", 0, 1, "seconds"), 4 * 60);
		assert_run(outcome, "completed", "rounds = 6");
	}
	struct outcome *all = run_text(TRAINING TWO ", rounds: 4}\n" PAID, "raft", "");
	assert_int_equal(sum_of(all, "rewards", 0, 1, "accepted"), 6);
	outcome_close(all);
}

TEST(paid_trainings_must_exist)
{
	static const char *const wrong[] = {", trainings: [0, 2]", ", trainings: [0, 0.5]", ", trainings: [0]"};
	for (size_t i = 0; i < 3; i++) {
		assert_null(study_try(TRAINING TWO "}\n" PAID, "raft", wrong[i]));
	}
	assert_null(study_try("validators: 4\nworkload: vector\n" PAID, "raft", ", trainings: [0, 0]"));
}

/* The table `decisions` makes a run keep its commands, and with them all gradients and predictions. Without it, their memory
 * is used again, and the run stays within a bound that they would exceed. */
TEST(old_gradients_and_predictions_make_room)
{
	static const struct {
		const char *workload;
		int n_items, n_mib;
	} cases[] = {
		{"fltrain, rounds: 9999, data: synthetic, rows: 10, features: 100, minibatch: 1, optimiser: adam", 1200, 48},
		/* With a small model, the states of the session take most of the memory. */
		{"fltrain, rounds: 9999, data: synthetic, rows: 10, features: 2, classes: 2, minibatch: 1", 5000, 12},
		{"vector, dims: 16, arrivals: {kind: poisson, rate: 50 /s}", 12000, 9},
	};
#define LONG_RUN \
	"validators: 4\nprotocol: {kind: pbft, window: 200}\nnetwork: {latency: {kind: exponential, min: 1 ms, mean: 5 ms}}\naggregator: mean\n" \
	"workload: {kind: %s}\nstop: {items: %d, memory: %d MiB}\n"
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		const char *name = cases[i].workload[0] == 'f' ? "loss" : "mae";
		int n_mib = POISONED_FOR_GOOD ? 1000 : cases[i].n_mib;
		struct outcome *kept = run_text(LONG_RUN "record: [decisions]\n", cases[i].workload, cases[i].n_items, 1000);
		struct outcome *reused = run_text(LONG_RUN, cases[i].workload, cases[i].n_items, n_mib);
		assert_verdict(reused, "completed");
		assert_string_equal(kept->summary.digest, reused->summary.digest);
		assert_true(kpi(kept, name) == kpi(reused, name));
		outcome_close(kept);
		outcome_close(reused);
	}
}
