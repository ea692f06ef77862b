/* What theory says: held to papers' numbers, and to runs, which agree with it wherever it speaks. */
#include "study.h"

#include "lab/theory.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define RUNS_MAX 400

static struct theory theory(const char *kpi, const char *format, ...) __attribute__((format(printf, 2, 3)));
static struct theory theory(const char *kpi, const char *format, ...)
{
	char text[1000];
	va_list arguments;
	va_start(arguments, format);
	vsnprintf(text, sizeof(text), format, arguments);
	va_end(arguments);
	struct study *study = study_open("%s", text);
	struct theory found = theory_of(scenario_point(study->file, 0), kpi);
	study_close(study);
	return found;
}

/* At each point the mean over runs is within 3.5 standard errors, of both, of theory. */
static void agrees(const char *name, unsigned runs, const char *text)
{
	double samples[RUNS_MAX];
	struct study *study = study_open("replications: %u\nseed: 3\n%s", runs, text);
	for (size_t point = 0; point < study->n_points; point++) {
		struct theory expected = theory_of(scenario_point(study->file, point), name);
		for (unsigned r = 0; r < runs; r++) {
			struct outcome *outcome = study_run(study, point, r);
			samples[r] = kpi(outcome, name);
			outcome_destroy(outcome);
		}
		struct estimate found = runs > 1 ? estimate(samples, runs) : (struct estimate){samples[0], 0};
		print_message("%s at %zu: %.7g +- %.2g, theory %.7g +- %.2g\n", name, point, found.mean, found.error,
			expected.value, expected.error);
		assert_near(found.mean, expected.value, 3.5 * hypot(found.error, expected.error) + 1e-12);
	}
	study_close(study);
}

#define ALL "[none, central, raft, pbft, tendermint, qbft, hotstuff, chained-hotstuff, jolteon, monadbft]"

TEST(agrees_with_runs)
{
	static const char *const exact[] = {
		"messages_per_instance", "latency_mean_s", "latency_p99_s", "proposer_commit_mean_s"};
	for (size_t i = 0; i < 4; i++) {
		agrees(exact[i], 1,
			"stop: {items: 20}\nvalidators: 7\nworkload: requests\nsweep: {protocol: " ALL "}\n"
			"network: {latency: {kind: constant, value: 10 ms}}\n");
	}
	agrees("latency_mean_s", 1,
		"stop: {items: 50}\nvalidators: 5\nnetwork: {latency: regions}\n"
		"workload: {kind: requests, arrivals: {kind: poisson, rate: 300 /s}}\n"
		"sweep: {protocol: [none, central, raft, {kind: pbft, batch: 1}]}\n");
	agrees("latency_mean_s", 100,
		"stop: {items: 20}\nvalidators: 7\nworkload: requests\n"
		"network: {latency: {kind: exponential, mean: 50 ms}}\n"
		"sweep: {protocol: [none, central, raft, {kind: pbft, window: 200}, tendermint, qbft]}\n");
	agrees("commit_mean_s", 300,
		"stop: {items: 1}\nvalidators: 7\nworkload: requests\n"
		"network: {latency: {kind: lognormal, median: 50 ms, sigma: 0.5}}\n"
		"sweep: {protocol: [none, central, pbft, qbft, hotstuff, chained-hotstuff, jolteon]}\n");
	agrees("latency_mean_s", 400,
		"stop: {items: 100}\nvalidators: 1\n"
		"workload: {kind: requests, arrivals: {kind: poisson, rate: 0.3 /s}}\n"
		"protocol: {kind: nakamoto, interval: 1 s, confirmations: 1, batch: 1}\n"
		"network: {latency: {kind: constant, value: 10 ms}}\n"
		"sweep: {workload.arrivals.rate: [0.3 /s, 0.8 /s, 1.2 /s]}\n");
}

/* A request may arrive before the primary has executed the previous instance, unless it is the only one. */
TEST(no_latency_is_known_if_the_leader_holds_requests)
{
#define HELD "validators: 4\nprotocol: pbft\nnetwork: {latency: %s}\nstop: {items: %d}\nworkload: {kind: requests%s}\n"
	assert_true(isnan(theory("latency_mean_s", HELD, "10 ms", 50, ", arrivals: 80 /s").value));
	assert_true(isnan(theory("latency_mean_s", HELD, "{kind: exponential, mean: 10 ms}", 50, "").value));
	assert_near(theory("latency_mean_s", HELD, "10 ms", 1, ", arrivals: 80 /s").value, .05, 1e-12);
}

/* The numbers of tests/runs/network/test_delays.c, whose runs are held to the same ones. */
TEST(delays_of_pbft)
{
	static const struct {
		unsigned mean_ms, sd_ms, n;
		double error_ms, commit_ms, primary_ms;
	} rows[] = {
		{250, 50, 4, .1, 733.52, 709.52},
		{250, 50, 16, .1, 793.80, 787.06},
		{1000, 300, 4, .5, 2905.1, 2768.7},
		{1000, 300, 16, .5, 3262.4, 3221.5},
	};
	static const char *const names[] = {"commit_mean_s", "proposer_commit_mean_s"};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		for (size_t k = 0; k < 2; k++) {
			struct theory found = theory(names[k],
				"validators: %u\nprotocol: pbft\nworkload: requests\nstop: {items: 1}\n"
				"network: {latency: {kind: normal, mean: %u ms, sd: %u ms}}\n",
				rows[i].n, rows[i].mean_ms, rows[i].sd_ms);
			assert_near(1e3 * found.value, k == 0 ? rows[i].commit_ms : rows[i].primary_ms,
				3 * hypot(1e3 * found.error, rows[i].error_ms));
		}
	}
	/* BFT-SMaRt over four regions; data sets of Delphi-BFT */
	struct theory found = theory("proposer_commit_mean_s",
		"validators: 4\nprotocol: pbft\nworkload: requests\nnetwork: "
		"{latency: {kind: regions, matrix: aws-bftsmart, place: [usw2, euw1, sae1, apse2]}}\n");
	assert_near(1e3 * found.value, 238.14, .005);
	assert_true(found.error == 0);
}

/* The k-th of m independent exponential delays takes H_m - H_(m-k) of their mean. */
TEST(order_statistics)
{
	struct theory found = theory("commit_mean_s",
		"validators: 5\nfaulty: 1\nprotocol: none\nworkload: requests\n"
		"stop: {items: 1}\nnetwork: {latency: {kind: exponential, mean: 1 s}}\n");
	assert_near(found.value, 1.0833, 4 * found.error); /* the third of four others */
	assert_true(found.error > 0 && found.error < .005);
}

/* Of s live servers of five, by a delay's share of the timeouts' range: Ongaro's thesis, chapter 9. */
TEST(split_votes)
{
	static const struct {
		unsigned delay_ms;
		const char *down;
		double probability, bound;
	} rows[] = {{1, "4", .000592, 5e-7}, {10, "4", .0523, 5e-5}, {20, "4", .1808, 5e-5}, {20, "3, 4", .488, 5e-4}};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct theory found = theory("rare_probability",
			"validators: 5\nworkload: requests\nstop: {items: 1}\n"
			"protocol: {kind: raft, pre_vote: off, check_quorum: off, initial_leader: none, "
			"election_timeout: [100 ms, 200 ms]}\n"
			"faults: [{kind: crash, nodes: [%s]}]\nrare: {event: split_votes > 0}\n"
			"network: {latency: {kind: constant, value: %u ms}}\n",
			rows[i].down, rows[i].delay_ms);
		assert_near(found.value, rows[i].probability, rows[i].bound);
	}
	/* AvailSim's 467 ms, of delays that are 35 ms in the mean: an approximation */
	struct theory found = theory("election_mean_s",
		"validators: 5\nworkload: requests\nstop: {items: 1}\n"
		"protocol: {kind: raft, pre_vote: off, check_quorum: off, initial_leader: none, "
		"election_timeout: [300 ms, 600 ms]}\n"
		"faults: [{kind: crash, nodes: [2]}]\nnetwork: {latency: {kind: constant, value: 35 ms}}\n");
	assert_near(found.value, .467, .03 * .467);
}

#define QUEUE \
	"validators: 1\nprotocol: {kind: nakamoto, interval: 1 s, confirmations: 1, batch: 1}\n" \
	"network: {latency: {kind: constant, value: 0 ms}}\n" \
	"workload: {kind: requests, arrivals: {kind: poisson, rate: 0.3 /s}}\n"

TEST(queues)
{
	struct theory found = theory("latency_mean_s", QUEUE "stop: {items: 30000}\n");
	assert_near(found.value, 1 / (1 - .3), 1e-4); /* the beginning, when it is empty, is hardly seen any more */
	found = theory("latency_mean_s", QUEUE "stop: {items: 1}\n");
	assert_near(found.value, 1, 1e-12);
	found = theory("rare_probability", QUEUE "stop: {items: 300}\nrare: {event: waiting > 14}\n");
	assert_near(found.value, 6.60e-6, 5e-9);
}

TEST(breakdown_points)
{
	static const struct {
		const char *aggregator;
		double liars;
	} rows[] = {{"mean", 0}, {"median", 4}, {"trimmed-mean", 3}, {"{kind: trimmed-mean, faulty: 2}", 2}, {"krum", 3}};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct theory found = theory("breakdown",
			"validators: 10\nprotocol: pbft\nscorer: none\n"
			"workload: {kind: dimweight, quorum: 10}\naggregator: %s\n",
			rows[i].aggregator);
		assert_near(found.value, rows[i].liars, 0);
	}
}

TEST(no_breakdown_point_is_claimed_where_the_quorum_and_faulty_do_not_give_it)
{
	static const char *const cases[][2] = {
		{"protocol: {kind: approximate, rounds: 1}\nworkload: vector", "exchange values"},
		{"protocol: exchange\nnetwork: {topology: star}\nworkload: vector\naggregator: median", "exchange values"},
		{"protocol: pbft\nworkload: {kind: fltrain, population: 40}\naggregator: median", "sampled clients"},
		{"protocol: pbft\nworkload: vector\naggregator: weighted-median\nstakes: [9, 1, 1, 1, 1, 1, 1]", "not known"}};
	for (size_t c = 0; c < sizeof(cases) / sizeof(cases[0]); c++) {
		const struct theory found = theory("breakdown", "validators: 7\nscorer: none\n%s\n", cases[c][0]);
		assert_true(isnan(found.value));
		assert_non_null(strstr(found.words, cases[c][1]));
	}
}

/* Where a premise does not hold it says so, and nothing else. */
TEST(is_silent_elsewhere)
{
	static const char *const texts[][3] = {
		{"latency_mean_s", "node: {verify: 100 us}\n", "CPUs"},
		{"latency_mean_s", "network: {bandwidth: 1 Gbit/s}\n", "interfaces"},
		{"latency_mean_s", "faults: [{kind: crash, nodes: [3]}]\n", "faults"},
		{"messages_per_instance", "attacks: [{kind: silent, count: 1}]\n", "attack"},
		{"messages_per_instance", "network: {loss: 0.01}\n", "lost"},
		{"throughput_per_s", "", "for this KPI"},
		{"unsafe", "attacks: [{kind: equivocate, count: 2}]\n", "more attackers"},
	};
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		struct theory found = theory(texts[i][0], "validators: 4\nprotocol: pbft\nworkload: requests\n%s", texts[i][1]);
		assert_true(isnan(found.value));
		assert_non_null(strstr(found.words, texts[i][2]));
	}
	assert_true(isnan(
		theory("messages_per_instance", "validators: 4\nworkload: requests\nprotocol: {kind: pbft, fast_path: on}\n")
			.value));
	/* Who lies about the world alone does not disturb the protocol. */
	assert_true(theory("messages_per_instance",
					"validators: 4\nprotocol: pbft\nworkload: dimweight\n"
					"attacks: [{kind: random, count: 1}]\n")
					.value == 24);
	assert_true(theory("unsafe",
					"validators: 4\nprotocol: pbft\nworkload: requests\n"
					"attacks: [{kind: equivocate, nodes: [2]}, {kind: double-vote, nodes: [2]}]\n")
					.value == 0);
}

TEST(timers_of_a_protocol_leave_the_latency_unknown)
{
	const char *const text = "validators: 4\nworkload: requests\nnetwork: {latency: 10 ms}\nprotocol: %s\n";
	assert_false(isnan(theory("latency_mean_s", text, "qbft").value));
	assert_true(isnan(theory("latency_mean_s", text, "{kind: qbft, block_period: 2 s}").value));
	assert_near(theory("commit_mean_s", text, "{kind: qbft, block_period: 2 s}").value, .03, 1e-12);
	assert_true(isnan(theory("commit_mean_s", text, "{kind: monadbft, vote_pace: 300 ms}").value));
}
