/* Searches of every protocol and application find nothing.
 *
 *     test_soak soak PART N_PARTS    searches a part of the protocols in full, as `./dev soak` does
 *     test_soak soak schedules       runs a sample of the test `schedules`
 *     test_soak soak others          runs a sample of the other tests */

#include "test.h"

#include "payments.h"
#include "shipped.h"
#include "study.h"

#include "studies/explore.h"

#include "protocols/protocol.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RUNS_MAX 600
#define LIES_MAX 4000 /* schedules with too many liars, of which one is to break the protocol */
#define PROTOCOLS_MAX 64

struct effort {
	uint64_t seed, n_runs;
	size_t workloads_step; /* each protocol gets only every so-many-th application, since preparing a search is slow */
};

static struct effort effort;

/* Every so-many-th protocol that there is: processes share them. Ends with NULL. */
static const struct plugin *protocols[PROTOCOLS_MAX + 1];

/* Default settings of some protocols make runs of hours. */
static const char *settings_of(const char *protocol)
{
	return strcmp(protocol, "gasper") == 0     ? ", interval: 1 s, slots: 4"
		: strcmp(protocol, "nakamoto") == 0    ? ", interval: 1 s"
		: strcmp(protocol, "authority") == 0   ? ", interval: 200 ms"
		: strcmp(protocol, "exchange") == 0    ? ", rounds: 2, deadline: 100 ms"
		: strcmp(protocol, "approximate") == 0 ? ", rounds: 2"
											   : "";
}

static struct study *open_frame(const char *protocol, const char *workload)
{
	return study_open("validators: 7\nprotocol: {kind: %s%s}\nnetwork: {latency: 10 ms}\nworkload: %s\n"
					  "stop: {items: 60}\n",
		protocol, settings_of(protocol), workload);
}

static uint64_t runs_of(const struct plugin *protocol, uint64_t n_runs)
{
	return is_shipped_script(protocol) ? (n_runs + 59) / 60 : exchanges_values(protocol) ? n_runs / 4 : n_runs;
}

static const char *usual_workload(const struct plugin *protocol)
{
	return exchanges_values(protocol) ? "{kind: vector, dims: 2}" : "{kind: kv, clients: 4, conflict: 1}";
}

/* An exchange keeps no log, and so has applications of its own. */
static const char *exchanged_workload(size_t number)
{
	static const char *const workloads[] = {
		"dimweight\npredictor: {kind: linear, train: 100}",
		"{kind: readings, data: walk}",
		"{kind: vector, dims: 3}",
	};
	return workloads[number % 3];
}

TEST(schedules)
{
	for (const struct plugin *const *plugin = protocols; *plugin != NULL; plugin++) {
		struct study *study = open_frame((*plugin)->name, usual_workload(*plugin));
		const struct explore_request request = {
			.file = study->file, .seed = effort.seed, .n_runs = runs_of(*plugin, effort.n_runs), .n_threads = 1};
		struct explore_result result;
		char error[256];
		if (!explore(&request, &result, error)) {
			fail_msg("%s: %s", (*plugin)->name, error);
		}
		assert_int_equal(result.n_runs, request.n_runs);
		if (result.n_violations > 0) {
			fail_msg("%s: %s\n%s", (*plugin)->name, result.violations[0].reason, result.violations[0].scenario);
		}
		explore_result_free(&result);
		study_close(study);
	}
}

/* No application breaks either, and nobody is paid twice. */
TEST(workloads)
{
	static const char *const workloads[] = {
		"{kind: dimweight, per_kg: 1 ether, per_m3: 20 gwei, funds: 50 ether, disputes: on}\n"
		"predictor: {kind: linear, train: 100}",
		"vector\n"
		"rewards: {kind: proportional, sessions: 3, claims: 3, "
		"plan: {begins: [1, 0, 0], epochs: [1, 4, 2], members: [[0, 1], [0], [1, 2]]}}",
		"{kind: uptime, interval: 1 s, up: 5 s, down: 2 s, claim: 1 s}\n"
		"rewards: {kind: hybrid, sessions: 2, epochs: 2, stake: 1 ether, exclude: on, slash: 0.5, claim_epochs: 3}\n"
		"submit: {batch: 4, gas_limit: 2000000}",
		"{kind: jobs, arrivals: {kind: poisson, rate: 5 /s}, work: 1 s, poll: 1 s}\n"
		"sweep: {workload.market: [assign, claim], workload.rate_once: [on, off], workload.refunds: [on, off], "
		"workload.hold_deadlines: [on, off], workload.pay_by_quality: [on, off]}",
		"{kind: jobs, arrivals: {kind: poisson, rate: 5 /s}, work: 1 s, poll: 1 s, lazy: 0.5, errors: 0.1, answers: 3}\n"
		"sweep: {workload.verify: [copies, spot-check, challenge], workload.sealed: [on, off]}",
		"{kind: fltrain, data: synthetic, rows: 60, features: 3, classes: 3}\n"
		"sweep: {scorer: [none, reputation], aggregator: [median, fltrust]}",
		"{kind: fltrain, data: synthetic, rows: 60, features: 3, classes: 3, reputation: on, sessions: 2, "
		"plan: {begins: [0, 1], members: [[0, 1, 2], [1, 2]]}}",
		"{kind: ledger, clients: 3}",
	};
	for (const struct plugin *const *plugin = protocols; *plugin != NULL; plugin++) {
		size_t first = (size_t)(plugin - protocols) % effort.workloads_step;
		for (size_t w = first; w < sizeof(workloads) / sizeof(workloads[0]); w += effort.workloads_step) {
			const char *workload = exchanges_values(*plugin) ? exchanged_workload(w) : workloads[w];
			if (plugin_declares(&(struct plugin_value){*plugin, NULL}, "promises convergence") &&
				(strstr(workload, "fltrain") != NULL || strstr(workload, "verify") != NULL)) {
				continue;
			}
			struct study *study = open_frame((*plugin)->name, workload);
			const struct explore_request request = {
				.file = study->file, .seed = effort.seed, .n_runs = effort.n_runs / 100};
			char error[256], what[160], *texts[RUNS_MAX / 100];
			if (!explore_scenarios(&request, texts, error)) {
				fail_msg("%s, %s: %s", (*plugin)->name, workload, error);
			}
			for (uint64_t run = 0; run < (is_shipped_script(*plugin) ? w == first : effort.n_runs / 100); run++) {
				char *text = texts[run];
				struct outcome *outcome = run_text("%srecord: [events]\n", text);
				const struct run_request events = {.file = outcome->study->file, .schemas = &outcome->study->schemas};
				if (payments_twice(&events, &outcome->blocks, what)) {
					fail_msg("%s\n%s", what, text);
				}
				if (outcome->summary.verdict == VERDICT_UNSAFE) {
					fail_msg("%s\n%s", outcome->summary.verdict_reason, text);
				}
				outcome_close(outcome);
			}
			for (uint64_t run = 0; run < effort.n_runs / 100; run++) {
				free(texts[run]);
			}
			study_close(study);
		}
	}
}

/* With more liars than it tolerates, each protocol breaks, and no lie stops the program. */
TEST(too_many_liars_break_protocols)
{
	for (const struct plugin *const *plugin = protocols; *plugin != NULL; plugin++) {
		const struct protocol *protocol = (const void *)*plugin;
		bool breaks = protocol->ordered && protocol->forgery != NULL;
		struct study *study = open_frame((*plugin)->name, usual_workload(*plugin));
		const struct explore_request request = {.file = study->file,
			.seed = effort.seed,
			.n_runs = breaks ? LIES_MAX : runs_of(*plugin, effort.n_runs / 4),
			.n_threads = 1,
			.beyond = true,
			.first = true,
			.whole = true};
		struct explore_result result;
		char error[256];
		assert_true(explore(&request, &result, error));
		if (breaks && result.n_violations == 0) {
			fail_msg("%s tolerates all lies of %d schedules", (*plugin)->name, LIES_MAX);
		}
		explore_result_free(&result);
		study_close(study);
	}
}

TESTS_MAIN(argc, argv)
{
	effort = argc == 2 ? (struct effort){2, 100, 4} : (struct effort){1, RUNS_MAX, 1};
	if (argc == 2) {
		(strcmp(argv[1], "schedules") == 0 ? cmocka_set_test_filter : cmocka_set_skip_filter)("schedules");
	}
	size_t part = argc > 2 ? strtoul(argv[1], NULL, 10) : 0, n_parts = argc > 2 ? strtoul(argv[2], NULL, 10) : 1, n = 0;
	for (size_t i = 0; protocol_registry.plugins[i] != NULL && n < PROTOCOLS_MAX; i++) {
		const struct protocol *protocol = (const void *)protocol_registry.plugins[i];
		if (i % n_parts == part && !protocol->external) {
			protocols[n++] = protocol_registry.plugins[i];
		}
	}
	return tests_run();
}
