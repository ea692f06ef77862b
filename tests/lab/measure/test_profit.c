/* Sealed reports, effort and profit, and validators and workers that choose. */
#include "study.h"

#include <math.h>
#include <string.h>

#define NETWORK "validators: 4\nprotocol: pbft\nnetwork: {latency: 10 ms}\n"
#define PARCELS \
	"predictor: oracle\nstop: {items: 20}\nworkload: {kind: dimweight, arrivals: {kind: regular, rate: 4 /s}, "

static struct outcome *parcels(const char *keys, const char *more)
{
	return run_text(NETWORK PARCELS "%s}\n%s", keys, more);
}

TEST(test_second_round)
{
	struct outcome *open = parcels("quorum: n", "costs: {block_gas: 30000000}\n");
	struct outcome *sealed = parcels("quorum: n, reports: sealed", "costs: {block_gas: 30000000}\n");
	assert_verdict(sealed, "completed");
	assert_true(kpi(sealed, "mae") == kpi(open, "mae"));
	assert_near(kpi(sealed, "latency_mean_s") / kpi(open, "latency_mean_s"), 2, .3);
	assert_true(kpi(open, "gas") == 80 * (21000 + 16 * 24));
	assert_true(kpi(sealed, "gas") == 80 * (2 * 21000 + 16 * (44 + 24 + 32)));
	outcome_close(open);
	outcome_close(sealed);
	assert_run(parcels("reports: sealed, seal: 300 s", ""), "completed",
		"decided = 20, latency_mean_s > 300, latency_max_s < 300.1");
	assert_run(run_text(NETWORK "stop: {items: 20}\nworkload: {kind: vector, reports: sealed}\n"), "completed",
		"decided = 20");
}

TEST(test_missing_reveals_cost_a_deadline)
{
	assert_run(parcels("reports: sealed, quorum: n, deadline: 3 s", "attacks: [{kind: no-reveal, nodes: [2]}]\n"),
		"completed", "decided = 20, latency_mean_s > 3, latency_max_s < 3.2");
	/* Without a quorum of commitments, both rounds wait. */
	assert_run(parcels("reports: sealed, quorum: n, deadline: 3 s", "faults: [{kind: crash, nodes: [2], from: 0 s}]\n"),
		"completed", "decided = 20, latency_mean_s > 6, latency_max_s < 6.2");
	assert_run(parcels("reports: sealed, deadline: 3 s", "attacks: [{kind: no-reveal, fraction: 1}]\n"), "completed",
		"items = 20, decided = 0");
}

/* The validator commits to its reports, and is down when their seals end. Its state needs no further command. */
TEST(test_a_restarted_validator_reveals)
{
	assert_run(
		run_text(NETWORK
			"predictor: oracle\nstop: {items: 1}\n"
			"workload: {kind: dimweight, arrivals: {kind: regular, rate: 100 /s}, reports: sealed, seal: 1 s, quorum: n, deadline: 30 s}\n"
			"faults: [{kind: crash, nodes: [2], from: 500 ms, until: 2 s}]\n"),
		"completed", "decided = 1, latency_max_s > 1.9, latency_max_s < 3");
}

static double bias_of(const char *direction)
{
	struct outcome *outcome = run_text(NETWORK
		"stop: {items: 100}\naggregator: mean\nscorer: none\nattacks: [{kind: no-reveal, count: 2, direction: %s}]\n"
		"workload: {kind: readings, data: {kind: walk, noise: 1}, reports: sealed, quorum: n}\n",
		direction);
	double bias = kpi(outcome, "bias");
	outcome_close(outcome);
	return bias;
}

TEST(test_withholding_shifts_the_decision)
{
	assert_true(bias_of("up") - bias_of("down") > .25);
}

/* The report of validator 3 is that of another validator: for the same item, or under seals for the one before. */
TEST(test_seals_hide_the_current_reports)
{
	for (int sealed = 0; sealed < 2; sealed++) {
		struct outcome *outcome = parcels(sealed ? "quorum: n, reports: sealed" : "quorum: n",
			"attacks: [{kind: free-rider, nodes: [3]}]\nrecord: [predictions]\ncosts: {prediction: 1 ether}\n");
		for (size_t item = 1; item < 20; item++) {
			assert_true(real_at(outcome, TABLE_PREDICTIONS, 4 * item + 3, "sent") ==
				real_at(outcome, TABLE_PREDICTIONS, 4 * (item - (size_t)sealed), "sent"));
		}
		assert_true(kpi(outcome, "profit_of_honest") == -20);
		assert_true(kpi(outcome, "profit_of_attackers") == -sealed); /* at first there is nothing to copy */
		outcome_close(outcome);
	}
}

TEST(test_refused)
{
	static const char *const texts[] = {
		"reports: sealed, deadline: off}",
		"reports: sealed, validation: tolerance}",
		"reports: sealed}\nattacks: [{kind: pick-reports, count: 1}]",
		"reports: open}\nattacks: [{kind: no-reveal, count: 1}]",
		"reports: open}\nattacks: [{kind: choose, count: 1}]",
		"reports: open}\nattacks: [{kind: choose, count: 1}]\nrewards: proportional",
		"reports: open}\nattacks: [{kind: choose, count: 1, among: [honest, lazy]}]",
		"reports: open}\nattacks: [{kind: choose, count: 1, among: [honest, silent]}]\nrewards: {kind: tiered, sessions: 9}",
		"reports: open}\nattacks: [{kind: choose, count: 1, among: [honest, no-reveal]}]\nrewards: {kind: tiered, sessions: 9}",
	};
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		assert_null(study_try(NETWORK PARCELS "%s\n", texts[i]));
	}
}

/* Each validator sends 20 predictions of 21384 gas, stakes, and claims a quarter of the pool, for 50000 gas each. */
TEST(test_profit_by_hand)
{
	struct outcome *outcome = parcels("quorum: n",
		"scorer: none\nrewards: {kind: proportional, pool: 1 ether, stake: 2 ether}\n"
		"costs: {prediction: 0.001 ether, gas_price: 10 gwei}\nattacks: [{kind: mimic, count: 1}]\n");
	double gas = (20 * 21384 + 2 * 50000) * 1e-8;
	assert_near(kpi(outcome, "profit_of_honest"), .25 - .02 - gas, 1e-12);
	assert_near(kpi(outcome, "profit_of_attackers"), .25 - gas, 1e-12);
	outcome_close(outcome);
	assert_run(
		parcels("quorum: n",
			"scorer: mad\ncosts: {gas_price: 0}\nattacks: [{kind: targeted, count: 1, factor: 9, threshold: 0}]\n"
			"rewards: {kind: proportional, stake: 2 ether, outliers: mad, limit: 20, exclude: on, slash: 0.25}\n"),
		"completed", "profit_of_attackers = -.5, honest_punished = 0");
	assert_run(run_text(NETWORK "stop: {items: 5}\ncosts: {gradient: 1 ether}\nattacks: [{kind: alie, count: 1}]\n"
								"workload: {kind: fltrain, data: synthetic, rows: 40, features: 2, classes: 2}\n"),
		"completed", "profit_of_honest = -5, profit_of_attackers = 0");
}

TEST(test_requests_have_no_effort_and_no_punishment)
{
	assert_run(
		run_text(NETWORK "workload: kv\nstop: {items: 5}\n"), "completed", "effort = nan, honest_punished = nan");
}

/* Validator 3 is always too slow for the quorum. A crash, however, still makes an outlier of an honest validator. */
TEST(test_lateness_is_no_lie)
{
	static const char rule[] =
		"scorer: none\nrewards: {kind: proportional, outliers: mad, exclude: on}\nrecord: [validators]\n";
	static const char *const workloads[] = {"predictor: oracle\nworkload: {kind: dimweight, arrivals: 4 /s",
		"predictor: oracle\nworkload: {kind: dimweight, arrivals: 4 /s, reports: sealed",
		"workload: {kind: fltrain, data: synthetic, rows: 40, features: 2, classes: 2, reputation: off, staleness: 0"};
	for (size_t i = 0; i < sizeof(workloads) / sizeof(workloads[0]); i++) {
		struct outcome *outcome = run_text(NETWORK
			"stop: {items: 20}\n%s, quorum: 3}\n%sfaults: [{kind: slow-link, from_nodes: [3], delay: 40 ms}]\n",
			workloads[i], rule + (i == 2 ? 13 : 0));
		assert_kpis(outcome, "honest_punished = 0");
		assert_true(real_at(outcome, TABLE_VALIDATORS, 3, "reward") > 0);
		assert_true(real_at(outcome, TABLE_VALIDATORS, 3, "reward") < real_at(outcome, TABLE_VALIDATORS, 1, "reward"));
		outcome_close(outcome);
	}
	assert_run(run_text(NETWORK PARCELS "quorum: 3}\n%sfaults: [{kind: crash, nodes: [3], from: 1 s}]\n", rule),
		"completed", "honest_punished = 1");
}

#define JOBS \
	"protocol: raft\nnetwork: {latency: 5 ms}\nworkload: {kind: jobs, capabilities: 1, capable: 1, work: 50 ms, " \
	"arrivals: {kind: regular, rate: 20 /s}, slash: 1, restake: on, reputation: off, lazy_by: agree, "

TEST(test_lazy_workers_and_checkers)
{
	static const char checked[] = "validators: 2\nstop: {items: 40}\n" JOBS
								  "verify: %s, checks: 1, lazy: 0.5, stake: 0.03 ether, registration_fee: 0}\n"
								  "costs: {job: 0.004 ether, check: 0.002 ether}\n%s";
	static const char skips[] = "attacks: [{kind: skip-check, fraction: 1}]\n";
	struct outcome *outcome = run_text(checked, "spot-check", "");
	assert_kpis(outcome, "wrong_accepted = 0, job_profit_honest = .006 +- 1e-12, job_profit_lazy = -.03 +- 1e-12");
	double n_right = kpi(outcome, "jobs_completed");
	assert_near(2 * kpi(outcome, "profit_of_honest"), n_right * .006 - (40 - n_right) * .03 + 40 * (.01 - .002), 1e-9);
	outcome_close(outcome);
	assert_run(
		run_text(checked, "spot-check", skips), "completed", "wrong_accepted > .2, job_profit_lazy = .01 +- 1e-12");
	assert_run(run_text(checked, "challenge", skips), "completed", "wrong_accepted > .2, jobs_failed = 0");
	assert_run(run_text("validators: 2\nstop: {items: 40}\n" JOBS "verify: copies, lazy: 0.5}\n"), "completed",
		"wrong_accepted > .2, workers_punished > 0");
}

/* All 20 results are wrong. The workers lose their stakes, and the challengers keep their deposits. */
TEST(test_a_just_dispute_costs_nothing)
{
	assert_run(run_text("validators: 2\nstop: {items: 20}\n" JOBS
						"verify: challenge, checks: 1, lazy: 1, stake: 0.03 ether, registration_fee: 0}\n"),
		"completed", "jobs_failed = 20, profit_of_honest = -.3 +- 1e-12");
}

/* Honest work pays if the share of checks exceeds W / (P + S), here 0.4. */
TEST(test_workers_follow_the_formula)
{
	static const char text[] = "validators: 1\nstop: {items: 3000}\n" JOBS
							   "workers: 3, verify: spot-check, rate_others: off, checks: %g, stake: 0.01 ether}\n"
							   "costs: {job: 0.008 ether}\n"
							   "attacks: [{kind: choose, fraction: 1, among: [honest, lazy], every: 5}]\n";
	assert_run(run_text(text, .4 * .85), "completed", "honest_share < .5");
	assert_run(run_text(text, .4 * 1.15), "completed", "honest_share > .5");
}

TEST(test_validators_choose)
{
	static const char text[] =
		"validators: 5\nprotocol: raft\nnetwork: {latency: 10 ms}\npredictor: oracle\nscorer: mad\n"
		"workload: {kind: dimweight, arrivals: {kind: regular, rate: 5 /s}, quorum: n, reports: %s}\n"
		"stop: {items: 200}\nrewards: {kind: proportional, sessions: 40, epochs: 1}\n"
		"costs: {prediction: 0.0004 ether}\nrecord: [strategies]\n"
		"attacks: [{kind: choose, count: 1, among: [free-rider, honest], every: 5}]\n";
	assert_run(run_text(text, "open"), "completed", "honest_share < .3");
	struct outcome *outcome = run_text(text, "sealed");
	enum table_id table = run_schemas_find(&outcome->study->schemas, "strategies");
	assert_kpis(outcome, "honest_share > .7");
	assert_int_equal(n_rows(outcome, table), 80);
	assert_string_equal(string_at(outcome, table, 79, "strategy"), "honest");
	assert_true(real_at(outcome, table, 78, "share") + real_at(outcome, table, 79, "share") == 1);
	assert_true(real_at(outcome, table, 79, "expected") > real_at(outcome, table, 78, "expected"));
	double sum = 0;
	for (size_t row = 0; row < 80; row += 2) {
		sum += real_at(outcome, table, row, "error");
	}
	assert_near(sum / 40, kpi(outcome, "mae"), 1e-9);
	outcome_close(outcome);
}

TEST(test_choices_without_meaning_are_noted)
{
	static const char text[] =
		"validators: 3\nprotocol: raft\nnetwork: {latency: %s}\nstop: {items: %d}\ncosts: {gas_price: 0}\n"
		"workload: {kind: vector, dims: 2, arrivals: {kind: regular, rate: 4 /s}}\n"
		"rewards: {kind: proportional, sessions: 16, epochs: 1}\nattacks: [{kind: choose, count: 1, every: 2}]\n";
	static const struct {
		const char *latency;
		int n_items;
		const char *remark;
	} cases[] = {{"10 ms", 60, ""}, {"10 ms", 8, "still experimenting"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *outcome = run_text(text, cases[i].latency, cases[i].n_items);
		assert_int_equal(has_note(outcome, "untried-strategies"), i > 0);
		assert_non_null(strstr(outcome->summary.notes, cases[i].remark));
		outcome_close(outcome);
	}
}

TEST(test_seals_survive_reverted_blocks)
{
	struct outcome *outcome = run_text(
		"validators: 5\nprotocol: {kind: nakamoto, interval: 200 ms, confirmations: 1}\nstop: {items: 60}\n"
		"network: {latency: {kind: uniform, min: 20 ms, max: 200 ms}}\npredictor: oracle\n"
		"workload: {kind: dimweight, arrivals: 5 /s, reports: sealed}\n");
	assert_kpis(outcome, "decided > 55, reversed > 0");
	outcome_close(outcome);
}

/* Three validators close an item on branches that are reverted. The branch that wins refuses their reveals. */
TEST(test_reverted_closings_are_voted_on)
{
	struct study *study = study_open(
		"validators: 4\nprotocol: {kind: nakamoto, interval: 200 ms, confirmations: 1}\nnetwork: {latency: 20 ms}\n"
		"workload: {kind: vector, dims: 2, arrivals: {kind: regular, rate: 10 /s}, reports: sealed}\n"
		"stop: {items: 8}\nreplications: 33\nfaults: [{kind: rule, message: block, action: drop, until: 10 s}, "
		"{kind: rule, to_nodes: [3], action: drop, until: 1 s}]\n");
	struct outcome *outcome = study_run(study, 0, 32);
	assert_kpis(outcome, "decided = 8");
	outcome_destroy(outcome);
	study_close(study);
}
