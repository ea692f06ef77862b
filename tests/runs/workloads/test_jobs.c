/* Jobs in whole runs: under any protocol and through crashes all of them come to an end; what is broken on purpose is
 * found; and each hole of the contract is worth something to whoever knows it, until it is closed. */
#include "study.h"

#include "apps/jobs/market.h"
#include "scenarios/scenario.h"

#include <string.h>

extern const struct items_app app_jobs;

#define JOBS "network: {latency: {kind: uniform, min: 5 ms, max: 60 ms}}\n"

TEST(everywhere)
{
	static const char *const protocols[] = {"none", "central", "raft", "{kind: pbft, tentative: on}", "streamlet"};
	for (size_t i = 0; i < 10; i++) {
		struct outcome *outcome = run_text(
			"validators: 7\nprotocol: %s\nstop: {items: 50}\n" JOBS
			"workload: {kind: jobs, market: %s, outage: [10 s, 25 s], pause: [20 s, 26 s], chunk: 20, observers: 2}\n"
			"record: [workers, reputation, events, decisions]\n"
			"faults: [{kind: crash, nodes: [1], from: 8 s, until: 20 s}, {kind: crash, nodes: [4], from: 30 s}]\n",
			protocols[i / 2], i % 2 == 0 ? "assign" : "claim");
		assert_verdict(outcome, "completed");
		assert_true(kpi(outcome, "safety_violations") == 0);
		if (i < 2) { /* under `none` each validator has its own idea of who got what */
			outcome_close(outcome);
			continue;
		}
		double completed = kpi(outcome, "jobs_completed"), failed = kpi(outcome, "jobs_failed");
		double expired = kpi(outcome, "jobs_expired"), cancelled = kpi(outcome, "jobs_cancelled");
		assert_true(completed + failed + expired + cancelled == 50 && completed > 40);
		assert_near(kpi(outcome, "jobs_paid"), completed / 100, 1e-12);
		assert_kpis(outcome,
			"observer_lag_mean_s > 1, observer_lag_mean_s < 12, observer_backlog_max > 40, observer_catchup_s > .1");
		/* The table tells each step to where a worker stands in the end. */
		enum table_id workers = run_schemas_find(&outcome->study->schemas, "workers");
		enum table_id steps = run_schemas_find(&outcome->study->schemas, "reputation");
		int64_t reputation[10] = {0};
		for (size_t row = 0; row < n_rows(outcome, steps); row++) {
			int64_t *of = &reputation[int_at(outcome, steps, row, "account")];
			*of = *of == 0 ? int_at(outcome, steps, row, "before") : *of;
			*of += int_at(outcome, steps, row, "delta");
		}
		for (size_t row = 0; row < n_rows(outcome, workers); row++) {
			assert_int_equal(int_at(outcome, workers, row, "reputation"), reputation[row]);
		}
		outcome_close(outcome);
	}
}

/* A worker is done while no gateway is up: it hands its result in later. */
TEST(nobody_is_up)
{
	assert_run(run_text("validators: 3\nprotocol: raft\nstop: {items: 20}\n" JOBS
						"workload: {kind: jobs, work: 2 s, due: 60}\n"
						"record: [decisions]\nfaults: [{kind: crash, nodes: [0, 1, 2], from: 8 s, until: 12 s}]\n"),
		"completed", "jobs_expired = 0");
}

/* At 100 jobs a second, the crash falls between a job's rating and its payment. */
TEST(a_requester_leaves_a_crashed_gateway)
{
	assert_run(run_text("validators: 4\nprotocol: pbft\nstop: {items: 400}\nnetwork: {latency: 30 ms}\n"
						"workload: {kind: jobs, arrivals: 100 /s, workers: 100, work: 10 ms}\n"
						"faults: [{kind: crash, nodes: [1], from: 3 s}]\n"),
		"completed", "jobs_expired = 0");
}

/* Half of the workers guess one of two answers. Recomputing all results finds each wrong one, and so does a dispute. */
TEST(verification)
{
	static const struct {
		const char *settings, *kpis;
	} rows[] = {
		{"verify: rating, answers: 2", "wrong_accepted > .05, verification_cost = 0, jobs_completed > 90"},
		{"verify: spot-check, checks: 1, answers: 2",
			"wrong_accepted = 0, verification_cost > .009, verification_cost < .0101"},
		{"verify: spot-check, checks: 0, answers: 2", "wrong_accepted > .05, verification_cost = 0, jobs_failed = 0"},
		{"verify: challenge, checks: 1, window: 60, due: 99, answers: 2",
			"wrong_accepted = 0, verification_cost > .012"},
		{"verify: copies, copies: 5, answers: 100000", "wrong_accepted = 0, verification_cost > .01"},
		{"verify: copies, lazy_by: copy, answers: 100000", "spoils = 0"},
		{"verify: copies, lazy_by: copy, sealed: off, answers: 100000", "spoils > .1"},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		assert_run(run_text("validators: 4\nprotocol: raft\nstop: {items: 100}\n" JOBS
							"workload: {kind: jobs, workers: 30, lazy: 0.5, %s}\n",
					   rows[i].settings),
			"completed", rows[i].kpis);
	}
}

/* Only workers with a large machine do the jobs that need one. */
TEST(machines)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: raft\nstop: {items: 60}\n" JOBS
									   "workload: {kind: jobs, workers: 12, machines: {processors: [4, 64]}, "
									   "needs: {processors: [16]}, patience: 1000, due: 2000}\nrecord: [workers]\n");
	enum table_id workers = run_schemas_find(&outcome->study->schemas, "workers");
	size_t n_busy = 0;
	for (size_t row = 0; row < n_rows(outcome, workers); row++) {
		n_busy += int_at(outcome, workers, row, "jobs") > 0;
	}
	assert_true(n_busy > 0 && n_busy < 12);
	assert_run(outcome, "completed", "jobs_completed = 60");
}

static struct outcome *run_as(const struct items_app *app, const char *text)
{
	struct study *study = study_open("%s", text);
	struct scenario *scenario = (struct scenario *)(uintptr_t)scenario_point(study->file, 0);
	const struct plugin *before = scenario->workload.plugin;
	scenario->workload.plugin = &app->app.plugin;
	struct outcome *outcome = study_run(study, 0, 0);
	scenario->workload.plugin = before;
	return outcome;
}

/* A contract that pays a unit too much. */
static void pays_too_much(
	void *replica, const struct command *command, struct log_place place, struct effect *effect, void *undo)
{
	jobs_execute(replica, command, place, effect, undo);
	if (command->kind == JOBS_FINALISE && effect->reject == JOBS_FINE) {
		struct jobs_replica *jobs = replica;
		holdings_set(&jobs->holdings, &jobs->totals, TOTAL_OUT, jobs->totals.all[TOTAL_OUT] + 1);
		holdings_keep(&jobs->holdings, NULL);
	}
}

/* An observer that skips an event when it has its first chunk, or forgets what it has. */
static bool forgets, has_erred;

static void watches_badly(struct outside *outside, void *state, uint32_t node, const struct command *command,
	struct log_place place, const struct effect *effect)
{
	struct observer *observer = &((struct market *)state)->observers.all[0];
	app_jobs.app.executed(outside, state, node, command, place, effect);
	if (!has_erred && observer->held.n > 0) {
		has_erred = true;
		observer->next += forgets ? -1 : 1;
		memset(observer->seen, 0, forgets ? observer->seen_capacity : 0);
	}
}

TEST(broken)
{
	static const char text[] = "validators: 4\nprotocol: raft\nworkload: jobs\nstop: {items: 20}\n" JOBS;
	struct items_app app = app_jobs;
	app.app.execute = pays_too_much;
	struct outcome *outcome = run_as(&app, text);
	assert_verdict(outcome, "unsafe");
	assert_int_equal(strncmp(outcome->summary.verdict_reason, "conservation broken at ", 23), 0);
	outcome_close(outcome);
	app = app_jobs;
	app.app.executed = watches_badly;
	for (int i = 0; i < 2; i++) {
		forgets = i != 0;
		has_erred = false;
		outcome = run_as(&app, text);
		assert_verdict(outcome, "unsafe");
		assert_int_equal(strncmp(outcome->summary.verdict_reason, "index broken at ", 16), 0);
		outcome_close(outcome);
	}
}

/* Mean over ten seeds. */
static double gain(const char *attack, const char *fix, const char *kpi_name)
{
	struct study *study = study_open("replications: 10\nvalidators: 4\nprotocol: central\nstop: {items: 200}\n" JOBS
									 "workload: {kind: jobs, workers: 12, "
									 "arrivals: {kind: poisson, rate: 2.5 /s}, %s}\n"
									 "attacks: [{kind: %s, count: 1}]\n",
		fix, attack);
	double sum = 0;
	for (uint64_t r = 0; r < 10; r++) {
		struct outcome *outcome = study_run(study, 0, r);
		assert_verdict(outcome, "completed");
		sum += kpi(outcome, kpi_name);
		outcome_destroy(outcome);
	}
	study_close(study);
	return sum / 10;
}

TEST(holes)
{
	static const struct {
		const char *attack, *off, *on, *kpi;
		double least; /* what it brings more where the fix is off */
	} holes[] = {
		{"re-rate", "rate_once: off", "rate_once: on", "reputation_of_attackers", 50},
		{"self-rate", "rate_others: off", "rate_others: on", "reputation_of_attackers", 5},
		{"pay-regardless", "pay_by_quality: off", "pay_by_quality: on", "spoils", .1},
		{"late-submit", "hold_deadlines: off", "hold_deadlines: on", "spoils", .1},
		{"no-refund", "refunds: off", "refunds: on", "spoils", .1},
		{"whitewash", "registration_fee: 0", "registration_fee: 0.05 ether", "spoils", .1},
	};
	for (size_t i = 0; i < 6; i++) {
		double off = gain(holes[i].attack, holes[i].off, holes[i].kpi);
		double on = gain(holes[i].attack, holes[i].on, holes[i].kpi);
		bool nothing = strcmp(holes[i].kpi, "spoils") != 0 || on <= 0;
		if (!nothing || !(off - on > holes[i].least)) {
			fail_msg("%s: %s %g with its fix off, %g with it on", holes[i].attack, holes[i].kpi, off, on);
		}
	}
}

/* Rules that an application lacks can't be broken. */
TEST(unfit)
{
	static const char *const workloads[] = {"dimweight", "requests", "kv"};
	for (size_t i = 0; i < 3; i++) {
		assert_null(study_try(
			"validators: 4\nprotocol: raft\nworkload: %s\nattacks: [{kind: re-rate, count: 1}]\n", workloads[i]));
	}
}

/* Of exponentially distributed jobs, fewer than 2 % take five times their mean, even at the slower workers. */
TEST(long_jobs_get_long_deadlines)
{
	assert_run(run_text("validators: 4\nprotocol: central\nstop: {items: 20}\n"
						"workload: {kind: jobs, workers: 30, arrivals: 2 /min, work: 100 s, epoch: 2 s}\n"),
		"completed", "jobs_completed > 17");
}
