/* The law of precision: with every attack and rule, floats give the losses of doubles within rounding. */
#include "study.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "base/kernels.h"
#include "workloads/rules.h"

#include <math.h>
#include <stdio.h>

#define SERVER "validators: 9\nprotocol: central\n"
#define RING "validators: 9\nprotocol: exchange\nnetwork: {topology: {kind: ring, reach: 2}}\n"
/* Its 575 weights fill more than one slice. */
#define NETWORK "data: synthetic, rows: 120, features: 40, classes: 3, model: mlp, hidden: 13, rate: 0.05, quorum: n"

/* False: the parts do not fit together. */
static bool compare(const char *top, const char *keys, const char *parts, double tolerance)
{
	struct study *study = study_try(
		"%sworkload: {kind: fltrain, %s}\n%s\nsweep: {workload.precision: [double, single]}\n", top, keys, parts);
	if (study == NULL) {
		return false;
	}
	struct outcome *wide = study_run(study, 0, 0), *narrow = study_run(study, 1, 0);
	const double expected = kpi(wide, "loss"), loss = kpi(narrow, "loss");
	if (!(fabs(loss - expected) <= tolerance * expected) || loss == expected) {
		fail_msg("the loss is %.12g with floats, and %.12g with doubles:\n%s%s\n%s", loss, expected, top, keys, parts);
	}
	outcome_destroy(wide);
	outcome_destroy(narrow);
	study_close(study);
	return true;
}

static unsigned compare_round(const char *parts)
{
	return (unsigned)compare(SERVER, NETWORK ", rounds: 1", parts, 1e-5) +
		compare(RING, NETWORK ", rounds: 1", parts, 1e-5);
}

TEST(each_rule_gives_the_same_round)
{
	static const char *const befores[] = {"none", "nnm", "[arc, bucketing]"};
	unsigned n_compared = 0;
	char parts[200];
	for (const struct plugin *const *rule = aggregator_registry.plugins; *rule != NULL; rule++) {
		for (size_t i = 0; i < sizeof(befores) / sizeof(befores[0]); i++) {
			snprintf(parts, sizeof(parts), "aggregator: {kind: %s, faulty: 1, before: %s}", (*rule)->name, befores[i]);
			n_compared += compare_round(parts);
		}
	}
	for (const struct plugin *const *scorer = scorer_registry.plugins; *scorer != NULL; scorer++) {
		snprintf(parts, sizeof(parts), "scorer: %s\naggregator: weighted-mean", (*scorer)->name);
		n_compared += compare_round(parts);
	}
	assert_in_range(n_compared, 100, 1000);
}

TEST(each_attack_gives_the_same_round)
{
	unsigned n_compared = compare_round("attacks: [{kind: backdoor, count: 2, features: [1], target: 0}]");
	char parts[200];
	for (const struct plugin *const *attack = attack_registry.plugins; *attack != NULL; attack++) {
		snprintf(
			parts, sizeof(parts), "attacks: [{kind: %s, nodes: [2, 7]}]\naggregator: trimmed-mean", (*attack)->name);
		n_compared += compare_round(parts);
	}
	assert_in_range(n_compared, 40, 1000);
}

TEST(each_way_of_training_gives_the_same_rounds)
{
	static const char *const ways[] = {"optimiser: adam", "optimiser: sgd, weight_decay: 0.1", "local_steps: 3",
		"worker_momentum: 0.7", "compression: top-k", "compression: 8-bit", "weights: rows, shards: dirichlet",
		"clip: 1", "reputation: on", "sessions: 2"};
	char keys[300];
	for (size_t i = 0; i < sizeof(ways) / sizeof(ways[0]); i++) {
		snprintf(keys, sizeof(keys), NETWORK ", rounds: 3, %s", ways[i]);
		assert_true(compare(SERVER, keys, "aggregator: mean", 1e-4));
		assert_true(compare(RING, keys, "aggregator: mean", 1e-4) || i > 3);
	}
	assert_true(compare(SERVER, "model: linear, rate: 0.01, minibatch: 0, rounds: 3, population: 20", "", 1e-5));
}

/* The sum of these lies, and their distances, exceed the largest float. */
TEST(huge_lies_do_not_overflow)
{
	assert_true(compare(SERVER, NETWORK ", rounds: 1",
		"aggregator: {kind: median, before: nnm}\nattacks: [{kind: targeted, count: 2, offset: 1e9}, "
		"{kind: sign-flip, count: 2, factor: 1e9}, {kind: sign-flip, count: 2, factor: 1e9}]",
		1e-5));
}

TEST(a_model_may_diverge_beyond_the_range_of_floats)
{
	assert_true(compare(SERVER, "rounds: 12, quorum: n, weight_decay: 1e6, test_rows: 20", "", 1e-5));
	/* Here the hidden units overflow, which the rectifier must not hide. */
	assert_true(compare(SERVER, NETWORK ", rounds: 10, weight_decay: 1e6", "", 1e-4));
}

static void assert_same_training(struct outcome *a, struct outcome *b, double tolerance, const char *name)
{
	static const char *const kpis[] = {"loss", "rounds", "rounds_over_bound", "gradients_refused", "outside_honest"};
	for (size_t i = 0; i < sizeof(kpis) / sizeof(kpis[0]); i++) {
		if (!(fabs(kpi(a, kpis[i]) - kpi(b, kpis[i])) <= tolerance * kpi(a, kpis[i]))) {
			fail_msg("%s: %s is %.17g and %.17g", name, kpis[i], kpi(a, kpis[i]), kpi(b, kpis[i]));
		}
	}
	outcome_close(a);
	outcome_close(b);
}

/* A limit makes all attacks convert. With the weight decay, the squares of the gradients exceed the largest float. */
TEST(lies_in_place_equal_converted_ones)
{
	static const char *const attacks[] = {"alie, z: 2", "inner-product", "min-max", "min-max, perturbation: unit",
		"min-sum", "min-sum, perturbation: sign", "mimic, row: 3", "mimic, pick: farthest", "mimic, pick: direction",
		"free-rider, copies: decision", "targeted, threshold: 0", "sign-flip, count: 3}, {kind: alie"};
	static const char *const ways[] = {"rounds: 2", "rounds: 7, weight_decay: 1e6"};
	for (size_t i = 0; i < 2 * sizeof(attacks) / sizeof(attacks[0]); i++) {
		struct outcome *outcomes[2];
		for (int converts = 0; converts < 2; converts++) {
			outcomes[converts] = run_text(SERVER "workload: {kind: fltrain, precision: single, " NETWORK
												 ", %s}\naggregator: mean\nattacks: [{kind: %s, count: 2%s}]\n",
				ways[i % 2], attacks[i / 2], converts ? ", within: 1e200" : "");
		}
		assert_same_training(outcomes[0], outcomes[1], 1e-5, attacks[i / 2]);
	}
}

/* The table of gradients needs their numbers. Lost messages, a crash and overflows make clients compute again. */
TEST(a_running_mean_has_the_bits_of_kept_gradients)
{
	static const char *const cases[] = {"local_steps: 2}\nprotocol: central",
		"weights: rows, shards: dirichlet}\nprotocol: pbft",
		"weights: rows, shards: dirichlet, patience: 2}\nprotocol: central\nnetwork: {loss: 0.3}",
		"compute: 1 s}\nprotocol: raft\nfaults: [{kind: crash, nodes: leader, from: 2.5 s}]",
		"rate: 1e6, minibatch: 1}\nprotocol: central"};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *outcomes[2];
		for (int keeps = 0; keeps < 2; keeps++) {
			outcomes[keeps] = run_text(
				"validators: 4\naggregator: mean\nworkload: {kind: fltrain, precision: single, model: mlp, data: synthetic, rows: 200, features: 9, hidden: 9, "
				"rounds: 12, population: 20, cohort: 7, %s\n%s",
				cases[i], keeps ? "record: [gradients]" : "");
		}
		assert_same_training(outcomes[0], outcomes[1], 0, cases[i]);
	}
}

/* The gradients of one round would take 60 MB. */
TEST(a_running_mean_keeps_no_gradients)
{
	struct outcome *outcome = run_text(
		"validators: 1\nprotocol: central\naggregator: mean\nstop: {memory: 30 MB}\n"
		"workload: {kind: fltrain, precision: single, model: mlp, hidden: 1000, minibatch: 1, test_rows: 10, rounds: 2, population: 200, cohort: 200}\n");
	assert_true(kpi(outcome, "rounds") == 2);
	outcome_close(outcome);
}

/* `random` takes no slices, even without attackers. */
TEST(an_attack_in_slices_gives_the_same_bits)
{
	unsigned n_compared = 0;
	for (const struct plugin *const *attack = attack_registry.plugins; *attack != NULL; attack++) {
		if (!plugin_declares(&(struct plugin_value){*attack}, "takes slices")) {
			continue;
		}
		double losses[2];
		for (int i = 0; i < 2; i++) {
			struct outcome *outcome = run_text(SERVER
				"workload: {kind: fltrain, " NETWORK
				", rounds: 3}\naggregator: mean\nattacks: [{kind: %s, count: 3}%s]\n",
				(*attack)->name, i == 0 ? "" : ", {kind: random, count: 0}");
			losses[i] = kpi(outcome, "loss");
			outcome_close(outcome);
		}
		assert_true(losses[0] == losses[1]);
		n_compared++;
	}
	assert_in_range(n_compared, 5, 100);
}

static void assert_stored_loss(void)
{
	struct outcome *outcome = run_text(SERVER
		"workload: {kind: fltrain, precision: single, " NETWORK
		", rounds: 9, local_steps: 2}\naggregator: {kind: trimmed-mean, before: nnm}\nattacks: [{kind: alie, count: 2, z: auto}]\n");
	char loss[40];
	snprintf(loss, sizeof(loss), "%.17g", kpi(outcome, "loss"));
	assert_string_equal(loss, "0.10579762526200898");
	outcome_close(outcome);
}

TEST(floats_give_the_same_bits_on_every_processor)
{
	assert_stored_loss();
#if defined(__x86_64__) && defined(__linux__)
	/* The compiler's library has the processor's features in the last of four words. */
	volatile unsigned *processor;
	__asm__("lea __cpu_model(%%rip), %0" : "=r"(processor));
	const struct kernels_single *(*volatile find_path)(void) = kernels_single;
	const unsigned features = processor[3];
	processor[3] = 0;
	assert_string_equal(find_path()->name, "portable");
	assert_stored_loss();
	processor[3] = features;
#endif
}
