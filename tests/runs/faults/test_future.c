/* Nothing acts on a fault or an attack before it begins, and a validator that returns serves clients again. */
#include "study.h"

#include <string.h>

/* Item i arrives at (i + 1) * 100 ms, and validator i mod 4 is its client unless that one is unfit. */
#define FORTY \
	"validators: 4\nnetwork: {latency: 10 ms, repetitions: always}\nstop: {items: 40}\nrecord: [decisions]\n" \
	"workload: {kind: vector, arrivals: {kind: regular, rate: 10 /s}}\n"

static int n_served(const struct outcome *outcome, int64_t validator, double from_s, double until_s)
{
	int n = 0;
	for (size_t row = 0; row < n_rows(outcome, TABLE_DECISIONS); row++) {
		const double at_s = real_at(outcome, TABLE_DECISIONS, row, "arrived_s");
		n += at_s > from_s && at_s < until_s && int_at(outcome, TABLE_DECISIONS, row, "client") == validator;
	}
	return n;
}

TEST(a_validator_serves_before_and_after_its_absence)
{
	static const char *const cases[] = {
		"protocol: raft\nfaults: [{kind: crash, nodes: [3], from: 1.25 s, until: 2.05 s}]\n",
		"protocol: tendermint\nfaults: [{kind: crash, nodes: [3], from: 1.29 s, until: 2.05 s}]\n",
		"protocol: pbft\nattacks: [{kind: silent, nodes: [3], from: 1.29 s, until: 2.05 s}]\n",
		("protocol: pbft\nfaults: [{kind: rule, from_nodes: [3], message: prepare, action: replace, with: [view = next], "
		 "from: 1.29 s, until: 2.05 s}]\n"),
		"protocol: none\nattacks: [{kind: random, nodes: [3], from: 1.25 s, until: 2.05 s}]\n",
		"protocol: eventual\nattacks: [{kind: random, nodes: [3], from: 1.25 s, until: 2.05 s}]\n"};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *outcome = run_text(FORTY "%s", cases[i]);
		assert_int_equal(n_served(outcome, 3, 0, 1.25), 3);
		assert_int_equal(n_served(outcome, 3, 1.25, 2.05), 0);
		assert_int_equal(n_served(outcome, 3, 3.25, 4.05), 2);
		assert_run(outcome, "completed", "decided = 40");
	}
}

/* The number of attackers is rounded, so the first begins after a quarter of the ramp, and the second after three quarters. */
TEST(the_attackers_of_a_ramp_serve_until_their_turn)
{
	struct outcome *outcome = run_text(FORTY "protocol: none\nattacks: [{kind: random, nodes: [2, 3], ramp: 4.2 s}]\n");
	assert_int_equal(n_served(outcome, 2, 0, 1.05), 2);
	assert_int_equal(n_served(outcome, 2, 1.05, 5), 0);
	assert_int_equal(n_served(outcome, 3, 1.05, 3.15), 7);
	assert_int_equal(n_served(outcome, 3, 3.15, 5), 0);
	outcome_close(outcome);
}

TEST(a_validator_that_may_crash_serves_while_it_is_up)
{
	struct outcome *outcome = run_text(FORTY "protocol: raft\nattacks: [{kind: crash-prone, nodes: [3], up: 100 h}]\n");
	assert_int_equal(n_served(outcome, 3, 0, 5), 10);
	outcome_close(outcome);
}

TEST(a_restarted_replica_of_eventual_serves_a_contract_again)
{
	struct outcome *outcome = run_text(
		"validators: 4\nprotocol: eventual\nstop: {items: 40}\nrecord: [decisions]\n"
		"workload: {kind: dimweight, per_kg: 1, arrivals: {kind: regular, rate: 10 /s}}\n"
		"faults: [{kind: crash, nodes: [3], from: 1.05 s, until: 2.05 s}]\n");
	assert_int_equal(n_served(outcome, 3, 2.05, 4.05), 5);
	outcome_close(outcome);
}

/* Item 11 arrives at validator 3 at 1.2 s, and no protocol decides it within 5 ms. */
TEST(an_open_item_leaves_a_validator_that_begins_to_attack)
{
	static const char *const cases[][2] = {{"{kind: pbft, window: 200}", "silent"}, {"none", "random"}};
	for (size_t i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			FORTY "protocol: %s\nattacks: [{kind: %s, nodes: [3], from: 1.205 s}]\n", cases[i][0], cases[i][1]);
		assert_int_equal(int_at(outcome, TABLE_DECISIONS, 7, "client"), 3);
		assert_int_equal(int_at(outcome, TABLE_DECISIONS, 11, "client"), 0);
		assert_run(outcome, "completed", "decided = 40, latency_max_s < .13");
	}
}

/* The validator restarts at 2 s, but hears of the others only from 3 s on. */
TEST(a_restarted_validator_serves_when_it_has_caught_up)
{
	struct outcome *outcome = run_text(
		FORTY "protocol: {kind: pbft, window: 200}\nfaults: [{kind: crash, nodes: [3], from: 1 s, until: 2 s}, "
			  "{kind: isolate, nodes: [3], from: 1 s, until: 3 s}]\n");
	assert_int_equal(n_served(outcome, 3, 1, 3), 0);
	assert_run(outcome, "completed", "latency_max_s < .13");
}

/* Each of these faults needs a device that a run without it does not simulate. */
TEST(a_later_fault_of_a_disk_or_processor_changes_nothing)
{
	static const char *const protocols[] = {"raft", "pbft"};
	static const char *const cases[][2] = {
		{"node: {send: 50 us, sign: 300 us}\n", "slow-disk, nodes: [0, 1], delay: 5 ms"},
		{"", "slow-node, nodes: [0, 1], delay: 5 ms"}};
	for (size_t i = 0; i < 4; i++) {
		struct study *study = study_open(FORTY "protocol: %s\n%ssweep: {faults: [[], [{kind: %s, from: 2.09 s}]]}\n",
			protocols[i % 2], cases[i / 2][0], cases[i / 2][1]);
		struct outcome *without = study_run(study, 0, 0), *with = study_run(study, 1, 0);
		for (size_t item = 0; item < 20; item++) {
			assert_true(real_at(with, TABLE_DECISIONS, item, "decided_s") ==
				real_at(without, TABLE_DECISIONS, item, "decided_s"));
			assert_true(
				real_at(with, TABLE_DECISIONS, item, "value") == real_at(without, TABLE_DECISIONS, item, "value"));
		}
		assert_true(kpi(with, "latency_mean_s") > kpi(without, "latency_mean_s") + .001);
		outcome_destroy(without);
		outcome_destroy(with);
		study_close(study);
	}
}

/* All validators crash together, so only their disks can have kept the log. */
TEST(the_state_before_a_disk_fault_counts_as_written)
{
	static const char *const protocols[] = {"raft", "pbft"};
	for (size_t i = 0; i < 2; i++) {
		assert_run(
			run_text("validators: 4\nprotocol: %s\nworkload: {kind: kv, clients: 4, conflict: 1}\n"
					 "stop: {items: 400}\nfaults: [{kind: disk, nodes: [0, 1, 2, 3], unsynced: torn, from: 1 s}, "
					 "{kind: crash, nodes: [0, 1, 2, 3], from: 1 s, lasts: 1 s}]\n",
				protocols[i]),
			"completed", "decided = 400, safety_violations = 0");
	}
}

/* `hides` lets attackers keep the news of a step to themselves. */
TEST(chaos_does_not_know_a_later_attacker)
{
	struct study *study = study_open(FORTY
		"protocol: pbft\nfaults: [{kind: chaos, steps: 0, cuts: 0, hides: 0.5, per: instance, timeout: 20 ms, late: 1}]\n"
		"sweep: {attacks: [[], [{kind: silent, nodes: [3], from: 3 s}]]}\n");
	struct outcome *without = study_run(study, 0, 0), *with = study_run(study, 1, 0);
	size_t row = 0;
	for (; real_at(without, TABLE_DECISIONS, row, "decided_s") < 3; row++) {
		assert_true(
			real_at(without, TABLE_DECISIONS, row, "decided_s") == real_at(with, TABLE_DECISIONS, row, "decided_s"));
	}
	assert_true(row >= 10);
	outcome_destroy(without);
	outcome_destroy(with);
	study_close(study);
}

static bool loss_of_0_changes_the_messages(const char *protocol, const char *repetitions)
{
	struct study *study = study_open("validators: 4\nprotocol: %s\nstop: {items: 100}\n"
									 "workload: {kind: requests, clients: 4, arrivals: 20 /s, client_timeout: 30 ms}\n"
									 "network: {latency: {kind: pareto, min: 5 ms, shape: 1.5}, repetitions: %s}\n"
									 "sweep: {faults: [[], [{kind: loss, probability: 0}]]}\n",
		protocol, repetitions);
	struct outcome *without = study_run(study, 0, 0), *with = study_run(study, 1, 0);
	const bool changes = kpi(without, "messages") != kpi(with, "messages");
	assert_true(changes || strcmp(without->summary.digest, with->summary.digest) == 0);
	outcome_destroy(without);
	outcome_destroy(with);
	study_close(study);
	return changes;
}

TEST(one_key_turns_on_the_repetitions_of_different_protocols)
{
	static const char *const protocols[] = {
		"raft", "{kind: tendermint, timeout_propose: 20 ms}", "{kind: jolteon, retransmit: 10 ms}"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		assert_true(loss_of_0_changes_the_messages(protocols[i], "with-faults"));
		assert_false(loss_of_0_changes_the_messages(protocols[i], "always"));
	}
}
