/* No number depends in silence on the validator that was asked. tests/laws/ tries the same on random scenarios. */
#include "study.h"

#include <string.h>

#define WALK "workload: {kind: readings, data: {kind: walk, noise: 0.001}, quorum: n, max_error: 1}\naggregator: mean\n"

/* Returns the outcome, for assert_run. `text` NULL: the run has no note. */
static struct outcome *noting(const char *text, struct outcome *outcome)
{
	const char *notes = outcome->summary.notes;
	if (text == NULL ? notes[0] != '\0' : strstr(notes, text) == NULL) {
		fail_msg("the notes are \"%s\"", notes);
	}
	return outcome;
}

TEST(each_kpi_declares_whose_state_it_describes)
{
	struct kpi_list list;
	kpi_list_init(&list, NULL);
	for (size_t i = 0; i < list.n; i++) {
		const unsigned views = kpi_views(list.kpis[i]->name);
		if (views == 0 || (views & 1U << VIEW_UNSTATED) != 0) {
			fail_msg("`%s` or its table needs a `.view`", list.kpis[i]->name);
		}
	}
	assert_int_equal(kpi_views("accuracy"), 1U << VIEW_CLIENTS | 1U << VIEW_REPLICA);
}

/* One of three honest validators hears two lies of 30 among five reports, and is wrong by 12. */
TEST(honest_validators_answer_equal_shares)
{
	static const char text[] = "validators: 5\nprotocol: %s\nstop: {items: 30}\n" WALK
							   "attacks: [{kind: targeted, nodes: [0, 1], offset: 30, heard_by: [%s]}]\n";
	for (int i = 0; i < 4; i++) {
		assert_run(run_text(text, i < 2 ? "none" : "exchange", i % 2 == 0 ? "2" : "4"), "completed",
			"mae = 4 +- .01, corruption_rate = .3333 +- .001");
	}
}

/* One of four honest validators is wrong by 6. */
TEST(the_turns_are_equal_if_a_leader_can_split_the_log)
{
	static const char text[] =
		"validators: 5\nprotocol: raft\nstop: {items: %d}\n" WALK
		"attacks: [{kind: targeted, nodes: [0], offset: 30, heard_by: [%d]}, {kind: equivocate, nodes: [0]}]\n";
	assert_run(noting(NULL, run_text(text, 20, 1)), "unsafe", "mae = 1.5 +- .01");
	assert_run(noting(NULL, run_text(text, 20, 4)), "unsafe", "mae = 1.5 +- .01");
	assert_run(noting(NULL, run_text(text, 9, 1)), "unsafe", "mae = 1.67 +- .35"); /* two or three turns, by chance */
	assert_run(noting(NULL, run_text(text, 5, 1)), "unsafe", "mae = 1.8 +- .61");
}

/* The only item is wrong by 12 if the one validator of three that hears the lies answers it. */
TEST(no_validator_is_favoured_for_the_first_turn)
{
	static const char text[] = "validators: 5\nseed: %d\nprotocol: none\nstop: {items: 1}\n" WALK
							   "attacks: [{kind: targeted, nodes: [0, 1], offset: 30, heard_by: [%d]}]\n";
	enum { SEEDS = 100 };
	for (int hearer = 2; hearer < 5; hearer++) {
		double sum = 0;
		for (int seed = 0; seed < SEEDS; seed++) {
			struct outcome *outcome = run_text(text, seed, hearer);
			sum += kpi(outcome, "mae");
			outcome_close(outcome);
		}
		assert_near(sum / SEEDS, 4, 1.7); /* three standard errors */
	}
}

TEST(a_validator_takes_its_turns_again_after_a_crash)
{
	static const char text[] = "validators: 5\nprotocol: %s\nstop: {items: 30}\n" WALK
							   "attacks: [{kind: targeted, nodes: [0, 1], offset: 30, heard_by: [%d]}]\n"
							   "faults: [{kind: crash, nodes: [3], from: 500 ms, until: 501 ms}]\n";
	for (int i = 0; i < 4; i++) {
		assert_run(run_text(text, i < 2 ? "none" : "exchange", 2 + i % 2), "completed", "mae = 4 +- .01");
	}
}

/* Only the liar itself and the validators that are down could answer. Honest decisions are wrong by 30 / 5. */
TEST(no_liar_answers_while_all_honest_validators_are_down)
{
	static const char text[] = "validators: 5\nprotocol: {kind: exchange, deadline: 50 ms}\nstop: {items: 30}\n" WALK
							   "attacks: [{kind: targeted, nodes: [2], offset: 30}]\n"
							   "faults: [{kind: crash, nodes: [0, 1, 3, 4], from: %s}]\n";
	assert_run(run_text(text, "1590 ms"), "stalled", "mae = 6 +- .01");
}

TEST(a_validator_that_has_missed_a_contract_gets_no_items)
{
	assert_run(
		run_text(
			"validators: 4\nprotocol: none\nworkload: {kind: uptime, interval: 1 s}\nstop: {items: 12, time: 60 s}\n"
			"faults: [{kind: crash, nodes: [2], until: 300 ms}]\n"),
		"completed", "unanswered = 0");
}

TEST(a_liar_that_hears_the_truth_does_not_diverge)
{
	assert_run(run_text("validators: 5\nprotocol: none\nstop: {items: 9}\naggregator: median\n"
						"workload: {kind: readings, data: walk, quorum: n}\n"
						"attacks: [{kind: targeted, nodes: [0, 1], offset: 30, heard_by: [2, 3, 4]}]\n"),
		"completed", "divergence = 0");
}

TEST(a_note_names_the_honest_replica_of_a_trained_model)
{
	static const char text[] =
		"validators: 4\nprotocol: %s\naggregator: mean\n"
		"workload: {kind: fltrain, data: synthetic, rows: 200, features: 3, classes: 2, rounds: 10, quorum: n}\n"
		"attacks: [{kind: sign-flip, nodes: [0], factor: 10, heard_by: [%s]}]\n";
	assert_run(
		noting("only at validator 1 (such as `accuracy`", run_text(text, "none", "1")), "completed", "accuracy < .5");
	assert_run(noting("only at validator 1 ", run_text(text, "none", "2")), "completed", "accuracy > .5");
	assert_run(noting(NULL, run_text(text, "pbft", "2")), "completed", "weights_apart = 0");
	assert_run(noting(NULL, run_text(text, "exchange", "2")), "completed", "");
}

TEST(a_note_names_a_replica_that_is_cut_off_from_the_log)
{
	static const char text[] = "validators: 4\nprotocol: pbft\nworkload: {kind: vector, dims: 1}\nscorer: reputation\n"
							   "stop: {items: 8, time: 5 s}\nfaults: [{kind: isolate, nodes: [%d]}]\n";
	outcome_close(noting("only at validator 0 (`trust_entropy`", run_text(text, 0)));
	outcome_close(noting(NULL, run_text(text, 3)));
}

TEST(a_crash_that_never_happens_hides_nothing)
{
	static const char text[] =
		"validators: 4\nprotocol: %s\nworkload: {kind: dimweight, quorum: 3, tolerance: 0.02}\n"
		"network: {latency: {kind: uniform, min: 1 ms, max: 9 ms}}\nstop: {items: 20}\nfaults: [{kind: %s, from: 2 h}]\n";
	static const char *const names[] = {"dispute_rate", "mae", "divergence"};
	for (int i = 0; i < 2; i++) {
		struct outcome *plain = run_text(text, i == 0 ? "none" : "central", "crash, nodes: [1], every: 1 h");
		struct outcome *planned = run_text(text, i == 0 ? "none" : "central", "crash, nodes: [1, 2, 3]");
		for (int k = 0; k < 3 - i; k++) {
			assert_true(kpi(plain, names[k]) > 0);
			assert_near(kpi(planned, names[k]), kpi(plain, names[k]), 0);
		}
		outcome_close(plain);
		outcome_close(planned);
	}
}

TEST(two_faced_liars_can_come_too_late)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: central\nworkload: vector\nstop: {items: 5}\n"
									   "attacks: [{kind: targeted, nodes: [3], offset: 9, heard_by: half}]\n"
									   "faults: [{kind: slow-link, from_nodes: [3], delay: 500 ms}]\n");
	assert_string_equal(outcome->summary.idle_causes, "attacks.0:late");
	outcome_close(outcome);
}

/* The server wakes for a moment, in which it answers the request that has waited. */
TEST(answers_to_old_requests_are_no_recovery)
{
	static const char text[] = "validators: 3\nprotocol: central\nworkload: requests\nstop: {time: 4 s}\n"
							   "faults: [{kind: pause, nodes: [0], from: 1 s, until: 2 s}%s]\n";
	assert_run(run_text(text, ""), "", "recovered_s = 1 +- .03");
	assert_run(run_text(text, ", {kind: crash, nodes: [0], from: 2015 ms}"), "", "recovered_s = nan");
}

/* A validator can propose 200 requests a second, and gets 100 from each client. */
TEST(the_neighbour_of_a_crashed_validator_is_overloaded_unless_clients_spread)
{
	static const char text[] =
		"validators: 7\nprotocol: {kind: mysticeti, batch: 2}\nstop: {time: 3 s}\nwarmup: 2 s\n"
		"workload: {kind: requests, clients: 7, client_timeout: 500 ms, arrivals: {kind: regular, rate: 700 /s}, failover: %s}\n"
		"faults: [{kind: %s, nodes: [6]}]\n";
	struct outcome *next = noting("so validator 0 got more", run_text(text, "next", "crash"));
	assert_run(noting("only validator 0 had full blocks", next), "", "latency_max_s > .1");
	assert_run(noting(NULL, run_text(text, "spread", "crash")), "", "latency_max_s < .1");
	outcome_close(noting("so validator 0 got more", run_text(text, "next", "isolate")));
	outcome_close(noting("so validator 0 got more", run_text(text, "next", "pause, until: 9 s")));
}

/* Each of three honest validators answers two rounds, and only one of them hears the lie. */
TEST(the_range_of_a_training_is_that_of_each_rounds_client)
{
	static const char text[] = "validators: 4\nprotocol: none\naggregator: mean\n"
							   "workload: {kind: fltrain, rounds: 6, quorum: n}\n"
							   "attacks: [{kind: sign-flip, nodes: [0], heard_by: [%d]}]\n";
	for (int hearer = 1; hearer <= 3; hearer++) {
		assert_run(run_text(text, hearer), "", "rounds_over_bound = 2");
	}
}
