/* Backdoors in federated training, and the scorers and rules that defend it. */
#include "study.h"

#include "apps/fltrain/altered_rows.h"

#include <math.h>

#define DIGITS \
	"validators: 10\nprotocol: central\nstop: {items: 60}\nworkload: {kind: fltrain, quorum: n, evaluate_every: 60"
#define SMALL \
	"validators: 7\nprotocol: pbft\nstop: {items: 20}\n" \
	"workload: {kind: fltrain, quorum: n, data: synthetic, rows: 300, features: 20, classes: 3"

static enum table_id table_called(const struct outcome *outcome, const char *name)
{
	return run_schemas_find(&outcome->study->schemas, name);
}

/* Class 0 has the score x1, and class 1 the score x2 + 2 x3. The trigger is x3 = 1, and the last row has the target. */
TEST(success_leaves_out_the_rows_of_the_target)
{
	double x[] = {1, 0, 0, 3, 0, 0, 2, 1, 0, 5, 1, 0, 0, 1, 0}, y[] = {0, 0, 0, 0, 1};
	const uint32_t all[] = {0, 1, 2, 3, 4};
	const double weights[] = {1, 0, 0, 1, 0, 2, 0, 0};
	const struct data data = {.n = 5,
		.n_features = 3,
		.n_classes = 2,
		.x = x,
		.y = y,
		.settings = {.table = data_builtin("synthetic"), .features = 3, .classes = 2},
		.test = {x, y, all, 5}};
	struct arena arena = {0};
	struct trigger trigger;
	char error[256];
	assert_true(
		trigger_make(&trigger, &(struct backdoor){.feature = "2", .trigger = 1, .target = "1"}, &data, &arena, error));
	assert_true(trigger_success(&trigger, &(struct shape_of_model){MODEL_LOGISTIC, 3, 2}, weights) == .5);
	arena_finish(&arena);
}

TEST(slopes_are_the_derivatives_of_the_loss)
{
	const struct shape_of_model shapes[] = {{MODEL_LINEAR, 3, 1}, {MODEL_LOGISTIC, 3, 2}, {MODEL_MLP, 3, 2, 5}};
	double x[] = {.3, -1, 2, 1, .5, -.2}, weights[32], slopes[6], room[400];
	const double y[] = {1, 0};
	const uint32_t all[] = {0, 1};
	struct random_stream stream = random_stream_make(1, RANDOM_MODEL, 0);
	for (size_t i = 0; i < 32; i++) {
		weights[i] = random_normal(&stream);
	}
	for (const struct shape_of_model *shape = shapes; shape < shapes + 3; shape++) {
		model_slopes(shape, weights, &(struct samples){x, y, all, 2}, slopes, room);
		for (size_t i = 0; i < 6; i++) {
			const struct samples row = {x, y, &all[i / 3], 1};
			const double before = model_loss(shape, weights, &row, NULL, room);
			x[i] += 1e-7;
			assert_near((model_loss(shape, weights, &row, NULL, room) - before) / 1e-7, slopes[i], 1e-4);
			x[i] -= 1e-7;
		}
	}
}

TEST(one_attacker_of_ten_plants_a_backdoor_under_the_mean)
{
	static const char text[] = DIGITS
		"}\naggregator: %s\nattacks: [{kind: backdoor, count: %d, share: 0.5, scale: 10}]\n";
	struct outcome *clean = run_text(text, "mean", 0), *attacked = run_text(text, "mean", 1);
	assert_kpis(clean, "backdoor_success < .02, accuracy > .9");
	assert_kpis(attacked, "backdoor_success > .9");
	assert_true(kpi(attacked, "accuracy") > kpi(clean, "accuracy") - .03);
	outcome_close(clean);
	outcome_close(attacked);
	assert_run(run_text(text, "median", 1), "completed", "backdoor_success < .05, accuracy > .88");
	assert_run(run_text(text, "mean\nscorer: mad", 1), "completed", "backdoor_success < .05, accuracy > .9, auc > .99");
}

TEST(backdoors_work_with_each_model)
{
	assert_run(
		run_text(SMALL ", model: mlp, hidden: 8}\naggregator: mean\n"
					   "attacks: [{kind: backdoor, count: 3, share: 0.5, features: [0, 1], trigger: 8, target: 2}]\n"),
		"completed", "backdoor_success > .9, accuracy > .8");
	static const char linear[] = SMALL ", model: linear, rate: 0.02}\naggregator: mean\n"
									   "attacks: [{kind: backdoor, count: %d, feature: 3, trigger: 10, target: 100}]\n";
	assert_run(run_text(linear, 0), "completed", "backdoor_success = 0");
	assert_run(run_text(linear, 7), "completed", "backdoor_success > .9");
}

/* The sum of the absolute values that a node has sent in a round, for the weights of one pixel. */
static double sent_for(const struct outcome *outcome, int64_t round, int64_t node, int64_t pixel)
{
	const enum table_id table = table_called(outcome, "gradients");
	double sum = 0;
	for (size_t i = 0; i < n_rows(outcome, table); i++) {
		if (int_at(outcome, table, i, "place") / 10 == pixel && int_at(outcome, table, i, "node") == node &&
			int_at(outcome, table, i, "round") == round) {
			sum += fabs(real_at(outcome, table, i, "value"));
		}
	}
	return sum;
}

/* No digit has ink in the pixels 0 and 32. */
TEST(attackers_scale_their_parts_of_the_trigger_in_their_rounds)
{
	static const char text[] =
		"validators: 4\nprotocol: central\nstop: {items: 3}\nrecord: [gradients]\n"
		"workload: {kind: fltrain, quorum: n}\nattacks: [{kind: backdoor, nodes: [1, 3], share: 1, "
		"features: [0, 32], split: on, from_round: 1, until_round: 2, scale: %d}]\n";
	struct outcome *plain = run_text(text, 1), *scaled = run_text(text, 4);
	assert_true(sent_for(plain, 1, 1, 0) > 0 && sent_for(plain, 1, 1, 32) == 0);
	assert_true(sent_for(plain, 1, 3, 0) == 0 && sent_for(plain, 1, 3, 32) > 0);
	assert_true(sent_for(plain, 0, 1, 0) == 0 && sent_for(plain, 2, 1, 0) == 0 && sent_for(plain, 1, 2, 0) == 0);
	assert_true(sent_for(scaled, 1, 1, 0) == 4 * sent_for(plain, 1, 1, 0));
	outcome_close(plain);
	outcome_close(scaled);
}

/* The attack begins at 0.2 s, and a round takes less than that. */
TEST(the_first_lie_is_timed_without_a_scorer)
{
	static const char *const protocols[] = {"raft", "exchange"}, *const attacks[] = {"sign-flip", "label-flip"};
	for (size_t i = 0; i < 4; i++) {
		assert_run(run_text("validators: 5\nprotocol: %s\nworkload: {kind: fltrain, rounds: 12, compute: 40 ms}\n"
							"attacks: [{kind: %s, count: 1, from: 0.2 s}]\n",
					   protocols[i / 2], attacks[i % 2]),
			"completed", "lies_from_s >= 0.2, lies_from_s < 0.4, false_accept_rate = nan");
	}
}

TEST(a_note_says_that_the_attackers_exceed_faulty)
{
	static const struct {
		const char *defence, *note; /* NULL: there is none */
	} cases[] = {{"aggregator: {kind: krum, faulty: 1}", "in every round"},
		{"aggregator: {kind: median, before: nnm, faulty: 1}", "in every round"},
		{"aggregator: {kind: krum, faulty: 2}"}, {"aggregator: median"},
		{"aggregator: {kind: krum, faulty: 1}\nscorer: mad"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *outcome = run_text(
			SMALL "}\n%s\nattacks: [{kind: sign-flip, count: 2, factor: 100}]\n", cases[i].defence);
		assert_verdict(outcome, "completed");
		assert_int_equal(has_note(outcome, "outside-honest"), cases[i].note != NULL);
		assert_true(cases[i].note == NULL || strstr(outcome->summary.notes, cases[i].note) != NULL);
		outcome_close(outcome);
	}
}

/* A gradient with the opposite sign has the usual length, and a longer one the usual direction. */
TEST(distance_and_direction_find_different_lies)
{
	static const char text[] = SMALL ", minibatch: 0, rate: 0.002}\naggregator: mean\nscorer: {kind: %s}\n"
									 "attacks: [{kind: targeted, count: 2, factor: %d}]\n";
	assert_run(run_text(text, "mad, by: direction", -1), "completed",
		"false_accept_rate = 0, auc = 1, detection_items = 1, lies_from_s < 1, detection_s < 1");
	assert_run(run_text(text, "mad, by: direction", 10), "completed", "false_accept_rate > .5");
	assert_run(run_text(text, "mad", 10), "completed", "false_accept_rate = 0, false_reject_rate < .2");
	assert_run(run_text(text, "none", 10), "completed", "false_accept_rate = nan");
}

TEST(each_scorer_protects_the_mean)
{
	static const char *const scorers[] = {"mad", "iqr", "isolation", "classifier", "{kind: z-score, threshold: 0.5}",
		"{kind: reputation, present: on, initial: 1}", "{kind: combined, of: [mad, {kind: mad, by: direction}]}"};
	static const char text[] = SMALL "}\naggregator: mean\nscorer: %s\nattacks: [{kind: random, count: 1, sd: 100}]\n";
	assert_run(run_text(text, "none"), "completed", "loss > 5");
	for (size_t i = 0; i < sizeof(scorers) / sizeof(scorers[0]); i++) {
		assert_run(run_text(text, scorers[i]), "completed", "loss < .2, false_accept_rate = 0");
	}
}

TEST(rejected_nodes_lose_reputation_and_pay)
{
	struct outcome *outcome = run_text(
		SMALL ", compute: 200 ms}\naggregator: mean\nrecord: [validators, scores, rounds, roc]\n"
			  "scorer: {kind: reputation, half_life: 1, present: on, initial: 1}\n"
			  "rewards: {kind: proportional, sessions: 1, epochs: 3}\n"
			  "attacks: [{kind: random, nodes: [2], sd: 100}]\n");
	assert_true(real_at(outcome, TABLE_VALIDATORS, 2, "reputation") < .01);
	assert_true(real_at(outcome, TABLE_VALIDATORS, 3, "reputation") > .3);
	assert_int_equal(int_at(outcome, TABLE_VALIDATORS, 2, "rejected"), 20);
	assert_true(real_at(outcome, TABLE_VALIDATORS, 2, "reward") < real_at(outcome, TABLE_VALIDATORS, 3, "reward") / 2);
	const enum table_id scores = table_called(outcome, "scores"), rounds = table_called(outcome, "rounds");
	assert_int_equal(n_rows(outcome, scores), 7 * 20);
	assert_int_equal(int_at(outcome, scores, 2, "attacked") - int_at(outcome, scores, 2, "accepted"), 1);
	assert_int_equal(int_at(outcome, rounds, 0, "gradients") + int_at(outcome, rounds, 0, "rejected"), 7);
	assert_true(n_rows(outcome, table_called(outcome, "roc")) > 10);
	outcome_close(outcome);
}

/* Multi-Krum with f = 2 needs seven gradients. */
TEST(a_rejection_lowers_the_f_of_the_aggregator)
{
	assert_run(run_text(SMALL "}\naggregator: multi-krum\nscorer: {kind: mad, threshold: 0.001}\n"
							  "attacks: [{kind: random, count: 2, sd: 100}]\n"),
		"completed", "decided = 20, loss < .2");
}

TEST(trusted_rows_withstand_a_majority)
{
	static const char text[] = SMALL "}\naggregator: %s\nattacks: [{kind: sign-flip, count: 5, factor: 10}]\n";
	assert_run(run_text(text, "median"), "completed", "accuracy < .5");
	assert_run(run_text(text, "fltrust"), "completed", "accuracy > .9");
}

TEST(foolsgold_stops_attackers_that_resemble_each_other)
{
	static const char text[] =
		"validators: 10\nprotocol: central\nstop: {items: 25}\naggregator: %s\n"
		"workload: {kind: fltrain, quorum: n, shards: sorted, data_for: honest, evaluate_every: 25}\n"
		"attacks: [{kind: backdoor, count: 3, share: 1}]\n";
	assert_run(run_text(text, "mean"), "completed", "backdoor_success > .9");
	assert_run(run_text(text, "{kind: foolsgold, result: mean}"), "completed", "backdoor_success < .2");
}

TEST(a_lying_leader_puts_the_attackers_into_each_quorum)
{
	static const char text[] =
		"validators: 7\nprotocol: pbft\nstop: {items: 20}\nscorer: {kind: mad, threshold: 0}\n"
		"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}\nrecord: [validators]\n"
		"workload: {kind: fltrain, data: synthetic, rows: 100, features: 4, staleness: 0, quorum: %s}\n"
		"attacks: [{kind: sign-flip, nodes: [5]}, {kind: pick-reports, nodes: [0], direction: %s}]\n";
	struct outcome *up = run_text(text, "5", "up"), *down = run_text(text, "5", "down");
	struct outcome *waiting = run_text(text, "auto", "down");
	assert_string_equal(waiting->summary.idle_parts, "attacks.1");
	outcome_close(waiting);
	assert_int_equal(int_at(up, TABLE_VALIDATORS, 5, "accepted"), 20);
	assert_int_equal(int_at(down, TABLE_VALIDATORS, 5, "accepted"), 0);
	outcome_close(up);
	outcome_close(down);
}
