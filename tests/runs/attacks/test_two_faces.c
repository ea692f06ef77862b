/* Liars that tell different validators different lies (`heard_by`), and how far honest validators end up apart. */
#include "study.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Adds `up` for one half of the honest validators, and `down` for the other. */
#define FACES(who, up, down) \
	"{kind: inflation, " who ", share: 0, offset: " #up ", heard_by: half}, " \
	"{kind: inflation, " who ", share: 0, offset: " #down ", heard_by: other-half}"
#define THREE FACES("nodes: [0, 1, 2]", 100, -100)
#define JITTER "network: {latency: {kind: uniform, min: 5 ms, max: 15 ms}}\n"

static char numbers[] = "/tmp/synod-faces-XXXXXX", classes[] = "/tmp/synod-faces-XXXXXX",
			script[] = "/tmp/synod-faces-XXXXXX";

static void write_lines(char *path, const char *first, const char *line, int n)
{
	FILE *file = fdopen(mkstemp(path), "w");
	assert_non_null(file);
	fputs(first, file);
	for (int i = 0; i < n; i++) {
		fputs(line, file);
	}
	fclose(file);
}

static int write_files(void **state)
{
	write_lines(numbers, "a,b,c,d,e,f,g,h,i,j,truth\n", "18,18,18,10,11,13,16,20,25,31,18\n", 8);
	write_lines(classes, "a,b,c,d,e\n", "cat,cat,cat,dog,dog\n", 4);
	write_lines(
		script, "local by = parameter('heard_by', 7)\nfunction lie(honest, own) return own[1] + by end\n", "", 0);
	return 0;
}

static int remove_files(void **state)
{
	return unlink(numbers) | unlink(classes) | unlink(script);
}

ALL_TESTS_WITH(write_files, remove_files);

/* Ten sources, of which the first three would report 18. All reports count. */
static struct outcome *ten(const char *protocol, const char *rule, const char *attacks, const char *more)
{
	return run_text("validators: 10\nprotocol: %s\nscorer: none\naggregator: %s\nattacks: [%s]\n%s"
					"workload: {kind: readings, data: {kind: file, file: %s}, quorum: n, max_error: 20}\n",
		protocol, rule, attacks, more, numbers);
}

static struct outcome *seven(const char *protocol, const char *workload, const char *attacks, const char *more)
{
	return run_text("validators: 7\nstop: {items: 6}\nprotocol: %s\nworkload: %s\nattacks: [%s]\n%s", protocol,
		workload, attacks, more);
}

static size_t count_rejects(const struct outcome *outcome, const char *reject)
{
	size_t n = 0;
	for (size_t i = 0; i < n_rows(outcome, TABLE_TRANSACTIONS); i++) {
		n += strcmp(string_at(outcome, TABLE_TRANSACTIONS, i, "reject"), reject) == 0;
	}
	return n;
}

/* The halves differ by (100 + 100) / 5 in each item that both decide. The later items, on which one half agrees with itself,
 * do not count. */
TEST(items_that_one_half_has_not_decided_are_no_agreement)
{
	assert_run(
		run_text(
			"validators: 5\nprotocol: none\nscorer: none\naggregator: mean\nstop: {time: 20 s}\n"
			"workload: {kind: readings, data: walk, quorum: n, arrivals: {kind: regular, rate: 1 /s}, deadline: 200 ms}\n"
			"faults: [{kind: pause, nodes: [1, 3], from: 4500 ms, until: 9999 s}]\nattacks: [%s]\n",
			FACES("nodes: [0]", 100, -100)),
		"", "divergence = 1, disagreement = 40 +- 1e-9");
}

/* The logs have no position in common, but one of them is shorter. */
TEST(positions_that_a_diverged_log_has_not_reached_are_no_agreement)
{
	assert_run(run_text("validators: 4\nprotocol: qbft\nworkload: requests\nstop: {items: 50}\n"
						"attacks: [{kind: equivocate, nodes: [0, 1]}]\n"),
		"unsafe", "divergence = 1");
	assert_run(run_text("validators: 4\nprotocol: eventual\nworkload: {kind: requests, clients: 4}\nstop: {time: 2 s}\n"
						"faults: [{kind: partition, groups: [[0, 1, 2], [3]], from: 0 s}]\n"),
		"", "divergence = 1");
}

TEST(without_a_protocol_two_lies_keep_validators_apart)
{
	assert_run(ten("none", "mean", THREE, ""), "completed", "disagreement = 60 +- 1e-12, disagreement_rate = 1");
	assert_run(ten("none", "median", THREE, JITTER), "completed",
		"disagreement = 10.5, disagreement_rate = 0, divergence = 1, messages = 720");
}

TEST(an_order_leaves_one_lie)
{
	static const char *const protocols[] = {"raft", "pbft", "central", "hotstuff"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		assert_run(ten(protocols[i], i % 2 == 0 ? "mean" : "median", THREE, JITTER), "completed",
			"decided = 8, disagreement = 0, disagreement_rate = 0, divergence = 0");
	}
	assert_run(ten("raft", "mean", THREE, "mempool: batches\n"), "completed", "decided = 8, disagreement = 0");
}

/* With equal delays, the order of submission alone decides. The table has the version that has counted. */
TEST(each_version_is_a_transaction_and_either_may_come_first)
{
	struct outcome *outcome = ten("pbft", "mean", THREE, "record: [transactions, predictions, decisions]\n");
	assert_int_equal(n_rows(outcome, TABLE_TRANSACTIONS), 8 * 13);
	assert_int_equal(count_rejects(outcome, "duplicate") + count_rejects(outcome, "late"), 8 * 3);
	double sums[8] = {0};
	int n_up = 0;
	for (size_t i = 0; i < n_rows(outcome, TABLE_PREDICTIONS); i++) {
		const double sent = real_at(outcome, TABLE_PREDICTIONS, i, "sent");
		sums[int_at(outcome, TABLE_PREDICTIONS, i, "item")] += sent;
		n_up += sent == 118;
	}
	assert_in_range(n_up, 5, 19);
	for (size_t i = 0; i < 8; i++) {
		assert_near(real_at(outcome, TABLE_DECISIONS, i, "value"), sums[i] / 10, 1e-12);
	}
	outcome_close(outcome);
}

#define ADDS(offset, heard_by) "{kind: inflation, nodes: [0], share: 0, offset: " #offset ", heard_by: " heard_by "}"

TEST(the_others_hear_what_would_be_sent_without_the_attack)
{
	assert_run(ten("none", "mean", ADDS(100, "[3]"), ""), "completed", "disagreement = 10 +- 1e-12");
	assert_run(
		ten("none", "mean", ADDS(500, "all") ", " ADDS(100, "half"), ""), "completed", "disagreement = 10 +- 1e-12");
	assert_run(ten("none", "mean", ADDS(100, "[3, 4]") ", " ADDS(30, "[4, 5]") ", " ADDS(-20, "[6]"), ""), "completed",
		"disagreement = 15 +- 1e-12");
	/* Attackers neither count for the KPI nor get a version of their own. */
	assert_run(ten("none", "mean", ADDS(100, "[0]"), ""), "completed", "disagreement = 0, mae = 0 +- 1e-12");
	assert_run(ten("none", "mean", ADDS(100, "[1, 2, 3, 4, 5, 6, 7, 8, 9]"), ""), "completed", "divergence = 0");
}

/* Validator 9 has 31, and tells validator 3 that it has 41. The nine others have the mean 149 / 9. */
TEST(a_liar_is_not_honest_where_its_true_version_counts)
{
	static const char lie[] = "{kind: inflation, nodes: [9], share: 0, offset: 10, heard_by: [3]}";
	struct outcome *outcome = ten("none", "mean", lie, "");
	assert_near(kpi(outcome, "shift"), (7 * 18 + 19) / 8. - 149 / 9., 1e-12);
	outcome_close(outcome);
	/* The mean is 18 or more, and the only honest validators have 10 and 11. Nobody else hears a lie. */
	assert_run(ten("none", "mean",
				   "{kind: inflation, nodes: [0, 1, 2, 5, 6, 7, 8, 9], share: 0, offset: 1, heard_by: [3]}", ""),
		"completed", "outside_honest = 1, shift = 7.9 +- 1e-12");
	/* Seven true gradients count. Their mean often lies outside the range of the two honest ones. */
	assert_run(seven("none", "{kind: fltrain, rounds: 1, quorum: n}",
				   "{kind: sign-flip, nodes: [0, 1, 2, 3, 4], heard_by: [6]}", "aggregator: mean\nscorer: none\n"),
		"completed", "rounds_over_bound = 0, outside_honest > 0.3");
}

/* Validator 3 alone hears the lie. Its crash comes after the run, or in the middle of it. */
TEST(the_decisions_of_a_validator_that_crashes_count)
{
	assert_run(
		ten("none", "mean", ADDS(100, "[3]"), "faults: [{kind: crash, nodes: [1, 2, 3, 4, 5, 6, 7, 8], from: 1 h}]\n"),
		"completed", "disagreement = 10 +- 1e-12");
	assert_run(seven("none", "{kind: dimweight, quorum: 6, arrivals: {kind: regular, rate: 1 /s}}", ADDS(600, "[3]"),
				   "aggregator: mean\nscorer: none\nfaults: [{kind: crash, nodes: [3], from: 2.5 s}]\n"),
		"completed", "disagreement > 10, disagreement < 60");
}

/* Each item's client is the next validator, which accepts the decision from the version that it has heard. */
TEST(the_halves_are_drawn_from_the_seed)
{
	unsigned halves[4] = {0};
	for (int seed = 0; seed < 4; seed++) {
		struct outcome *outcome = run_text(
			"seed: %d\nvalidators: 10\nstop: {items: 10}\nprotocol: none\nscorer: none\naggregator: mean\n"
			"workload: {kind: vector, dims: 1, noise: 0, quorum: n}\nattacks: [" THREE "]\nrecord: [decisions]\n",
			seed);
		for (size_t i = 3; i < 10; i++) {
			const double error = real_at(outcome, TABLE_DECISIONS, i, "value") -
				real_at(outcome, TABLE_DECISIONS, i, "truth");
			assert_near(fabs(error), 30, 1e-9);
			halves[seed] |= (unsigned)(error > 0) << i;
		}
		assert_int_equal(__builtin_popcount(halves[seed]), 4);
		outcome_close(outcome);
	}
	assert_true(halves[0] != halves[1] || halves[1] != halves[2] || halves[2] != halves[3]);
}

TEST(a_lie_that_all_hear_changes_no_digest)
{
	static const char *const attacks[] = {"{kind: random, nodes: [0, 1]}",
		"{kind: random, nodes: [0, 1], heard_by: all}", "{kind: random, nodes: [0, 1], heard_by: [2, 3, 4, 5, 6]}"};
	struct outcome *plain = seven("pbft", "vector", attacks[0], JITTER);
	for (size_t i = 1; i < 3; i++) {
		struct outcome *outcome = seven("pbft", "vector", attacks[i], JITTER);
		assert_string_equal(outcome->summary.digest, plain->summary.digest);
		outcome_close(outcome);
	}
	outcome_close(plain);
}

TEST(a_lying_leader_gives_each_receiver_its_version)
{
	const char *apart = "disagreement = 60 +- 1e-12, disagreement_rate = 1";
	assert_run(ten("raft", "mean", THREE ", {kind: lying-leader, nodes: [0]}", JITTER), "unsafe", apart);
	assert_run(ten("raft", "mean", THREE ", {kind: equivocate, nodes: leader}", ""), "unsafe", apart);
	assert_run(ten("pbft", "mean", THREE ", {kind: equivocate, nodes: [0]}, {kind: collude, nodes: [1, 2]}", JITTER),
		"completed", "decided = 8, disagreement = 0");
	assert_run(ten("pbft", "mean",
				   FACES("nodes: [0, 1, 2, 3]", 100, -100) ", {kind: equivocate, nodes: [0]}, "
														   "{kind: collude, nodes: [1, 2, 3]}",
				   JITTER),
		"unsafe", "disagreement = 80 +- 1e-12");
	/* Groups of the scenario get the versions of their first validators, which are equal here. */
	assert_run(ten("raft", "mean", ADDS(100, "[9]") ", {kind: equivocate, nodes: [0], groups: [[1, 9], [2, 3]]}", ""),
		"completed", "disagreement = 0");
}

TEST(vectors_are_apart_by_their_worst_coordinate)
{
	/* The distance in each coordinate equals the true one, and these partly cancel in their mean. */
	struct outcome *outcome = run_text(
		"validators: 4\nstop: {items: 1}\nprotocol: none\nscorer: none\naggregator: mean\nrecord: [decisions]\n"
		"workload: {kind: vector, dims: 16, noise: 0, quorum: n}\n"
		"attacks: [{kind: inflation, nodes: [0], share: 4, heard_by: [1]}]\n");
	const double mean = fabs(real_at(outcome, TABLE_DECISIONS, 0, "truth"));
	assert_true(kpi(outcome, "disagreement") > 1);
	assert_true(kpi(outcome, "disagreement") > 2 * mean);
	outcome_close(outcome);
	assert_run(seven("none", "{kind: vector, quorum: n}", FACES("count: 2", 7, -7), "scorer: none\naggregator: mean\n"),
		"completed", "disagreement = 4 +- 1e-12, disagreement_rate = 1");
}

TEST(classes_diverge_and_have_no_distance)
{
	const char *text = "validators: 5\nprotocol: %s\naggregator: majority\nscorer: none\n"
					   "workload: {kind: readings, data: {kind: file, file: %s}, quorum: n}\n"
					   "attacks: [{kind: inflation, nodes: [0], offset: 1, heard_by: half}]\n";
	assert_run(run_text(text, "none", classes), "completed", "divergence = 1, disagreement = nan");
	assert_run(run_text(text, "raft", classes), "completed", "divergence = 0, disagreement = nan");
}

TEST(other_ways_of_reports_carry_versions)
{
	static const struct {
		const char *workload, *attacks, *more, *apart;
	} cases[] = {
		{"{kind: vector, quorum: n, reports: sealed}", FACES("count: 2", 7, -7), "", "disagreement = 4 +- 1e-12"},
		{"{kind: vector, quorum: n, reports: sealed}",
			ADDS(70, "all") ", {kind: no-reveal, nodes: [0], heard_by: [4, 5, 6]}", "",
			"disagreement = 9.2 +- 1.1" /* 10, but the run may end before the last item of six has all decisions */},
		{"{kind: vector, quorum: n, identities: open}", ADDS(70, "all") ", {kind: sybil, nodes: [0], heard_by: half}",
			"", "disagreement > 10"},
		{"{kind: dimweight, quorum: n}", FACES("count: 2", 7, 14),
			"predictor: {kind: linear, train: 140, cost: 1 ms}\n", "disagreement = 2 +- 1e-9"},
		{"{kind: uptime, quorum: n, batch: 3, wrong_status: 0}", FACES("count: 2", 1, -1), "", "disagreement > .28"},
		{"{kind: jobs, quorum: n}", FACES("count: 2", 7, -7), "", "disagreement > 1"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char more[200];
		snprintf(more, sizeof(more), "scorer: none\naggregator: mean\n%s", cases[i].more);
		assert_run(seven("none", cases[i].workload, cases[i].attacks, more), "completed", cases[i].apart);
		assert_run(seven("raft", cases[i].workload, cases[i].attacks, more), "completed", "disagreement = 0");
	}
}

/* The reveal of the version whose commitment came second is refused, and the other one still counts. */
TEST(the_first_commitment_selects_the_reveal)
{
	struct outcome *outcome = seven(
		"raft", "{kind: vector, quorum: n, reports: sealed}", FACES("count: 2", 7, -7), "record: [transactions]\n");
	assert_int_equal(count_rejects(outcome, ""), 6 * 7 * 2);
	assert_int_equal(n_rows(outcome, TABLE_TRANSACTIONS), 6 * 9 * 2);
	outcome_close(outcome);
}

TEST(a_new_measurement_of_a_dispute_has_versions)
{
	struct outcome *outcome = seven("raft", "{kind: dimweight, quorum: n, per_kg: 0.001 ether, disputes: on}",
		FACES("count: 1", 70, 140), "scorer: none\naggregator: mean\npredictor: oracle\nrecord: [transactions]\n");
	double n_measured = 0;
	for (size_t i = 0; i < n_rows(outcome, TABLE_TRANSACTIONS); i++) {
		n_measured += strcmp(string_at(outcome, TABLE_TRANSACTIONS, i, "kind"), "dispute-measure") == 0;
	}
	assert_true(kpi(outcome, "disputes_opened") > 0);
	assert_near(n_measured, 8 * kpi(outcome, "disputes_opened"), 0);
	outcome_close(outcome);
}

TEST(each_version_of_a_gradient_is_a_blob)
{
	const char *training = "{kind: fltrain, rounds: 6, quorum: n}";
	struct outcome *one = seven("none", training, "{kind: sign-flip, count: 2}", "aggregator: mean\n");
	struct outcome *two = seven("none", training, "{kind: sign-flip, count: 2, heard_by: half}", "aggregator: mean\n");
	assert_kpis(one, "weights_apart = 0");
	assert_near(kpi(two, "bytes_stored") / kpi(one, "bytes_stored"), 9. / 7, 1e-12);
	outcome_close(one);
	assert_run(two, "completed", "decided = 6, weights_apart > .1, gradients_refused = 0, disagreement = nan");
	assert_run(seven("raft", training, "{kind: sign-flip, count: 2, heard_by: half}", ""), "completed",
		"decided = 6, weights_apart = 0, gradients_refused = 12");
}

/* After one round, the model of each half is that of a run in which all hear what this half hears. */
TEST(attacks_on_training_have_a_version_for_each_audience)
{
	static const char *const kinds[] = {"gradient", "label-flip", "backdoor"};
	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
		static const char *const audiences[] = {"[]", "all", "[0, 1, 2, 3]", "[4, 5, 6]"};
		double apart[4], loss[4];
		for (size_t k = 0; k < 4; k++) {
			char attack[100];
			snprintf(attack, sizeof(attack), "{kind: %s, nodes: [0], heard_by: %s}", kinds[i], audiences[k]);
			struct outcome *outcome = seven("none",
				"{kind: fltrain, rounds: 1, model: mlp, hidden: 4, quorum: n, worker_momentum: 0.5}", attack,
				"aggregator: mean\nscorer: none\n");
			apart[k] = kpi(outcome, "weights_apart");
			loss[k] = kpi(outcome, "loss");
			outcome_close(outcome);
		}
		assert_true(apart[0] == 0 && apart[1] == 0 && apart[2] > 0);
		assert_near(apart[2], apart[3], 1e-12);
		/* The loss is that of validator 0, which hears what validator 1 hears. */
		assert_true(loss[0] != loss[1]);
		assert_near(loss[2], loss[1], 0);
		assert_near(loss[3], loss[0], 0);
	}
}

TEST(a_script_needs_no_code_for_two_faces)
{
	char path[] = "/tmp/synod-faces-XXXXXX", attack[200];
	write_lines(path, "function lie(honest, own) return own[1] + 70 end\n", "", 0);
	snprintf(attack, sizeof(attack), "{kind: lua, file: %s, nodes: [0], heard_by: half}", path);
	struct outcome *outcome = ten("none", "mean", attack, "");
	unlink(path);
	assert_run(outcome, "completed", "disagreement = 7 +- 1e-12");
}

TEST(a_script_keeps_its_own_parameter_of_that_name)
{
	char attack[200];
	snprintf(attack, sizeof(attack), "{kind: lua, file: %s, nodes: [0], heard_by: 50}", script);
	assert_run(ten("none", "mean", attack, ""), "completed", "disagreement = 0, mae = 5 +- 1e-12");
}

TEST(versions_that_cannot_be_made_or_cannot_travel_are_refused)
{
	static const char *const cases[][2] = {
		{"protocol: {kind: none, replicas: one}\nworkload: vector", "random"},
		{"protocol: none\nmempool: batches\nworkload: vector", "random"},
		{"protocol: none\nnetwork: {topology: ring, gossip: flood}\nworkload: vector", "random"},
		{"protocol: pbft\nmempool: batches\nworkload: vector", "equivocate, count: 1}, {kind: random"},
		{"protocol: pbft\nworkload: dimweight", "label-flip"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		const char *text = "validators: 4\n%s\nattacks: [{kind: %s, count: 1, heard_by: %s}]\n";
		assert_null(study_try(text, cases[i][0], cases[i][1], "half"));
		study_close(study_open(text, cases[i][0], cases[i][1], "all"));
	}
}
