/* Every kind of fault under every protocol: each run ends with a verdict that is an answer, never by a limit
 * or by chance, and the same way twice. And what a partition must and must not do. */
#include "study.h"

#include "base/facts.h"
#include "engine/digest.h"
#include "engine/fault.h"

#include <stdio.h>
#include <string.h>

/* One of each kind; between 2 s and 6 s, healing unless said otherwise. %u: the last validator, twice at
 * most. */
static const struct {
	const char *kind, *text;
	bool stalls;      /* may end so: it never heals */
	const char *only; /* the one protocol that it is meant for */
} faults[] = {
	{"crash", "{kind: crash, nodes: leader, from: 2 s, until: 6 s}"},
	{"crash", "{kind: crash, nodes: [0, %u], every: 3 s, lasts: 1 s, until: 12 s}"},
	{"pause", "{kind: pause, nodes: leader, from: 2 s, until: 6 s}"},
	{"pause", "{kind: pause, nodes: [0, 1, %u], from: 2 s, until: 6 s}"},
	{"pause", "{kind: pause, nodes: [0, 1, %u], every: 1 s, lasts: 400 ms, until: 8 s}"},
	{"partition", "{kind: partition, groups: [[0, 1]], from: 2 s, until: 6 s}"},
	{"partition", "{kind: partition, groups: [[0, 1], [2]], from: 2 s}", true},
	{"cut", "{kind: cut, from_nodes: [0], from: 2 s, until: 6 s}"},
	{"cut", "{kind: cut, to_nodes: leader, from: 2 s, until: 6 s}"},
	{"flap", "{kind: flap, nodes: [0, %u], down: 300 ms, up: 700 ms, from: 2 s, until: 6 s}"},
	{"isolate", "{kind: isolate, nodes: leader, from: 2 s, until: 6 s}"},
	{"isolate", "{kind: isolate, nodes: leader, follow: on, from: 2 s, until: 6 s}"},
	{"slow-node", "{kind: slow-node, nodes: [0], delay: 300 us, from: 2 s, until: 6 s}"},
	{"slow-disk", "{kind: slow-disk, nodes: [0], delay: {kind: exponential, mean: 30 ms}, from: 2 s, until: 6 s}",
		false, "raft"},
	{"disk", "{kind: disk, nodes: [0, 1, %u], stall: on, from: 2 s, until: 6 s}", false, "raft"},
	{"disk",
		"{kind: disk, nodes: [0, %u], unsynced: torn}, "
		"{kind: crash, nodes: [0, %u], every: 3 s, lasts: 1 s, until: 12 s}",
		false, "raft"},
	{"slow-disk", "{kind: slow-disk, nodes: [0], delay: {kind: exponential, mean: 30 ms}, from: 2 s, until: 6 s}",
		false, "pbft"},
	{"disk", "{kind: disk, nodes: [0, 1, %u], stall: on, from: 2 s, until: 6 s}", false, "pbft"},
	{"disk",
		"{kind: disk, nodes: [0, %u], unsynced: torn}, "
		"{kind: crash, nodes: [0, %u], every: 3 s, lasts: 1 s, until: 12 s}",
		false, "pbft"},
	{"slow-link", "{kind: slow-link, from_nodes: [0], delay: 200 ms, from: 2 s, until: 6 s}"},
	{"skew", "{kind: skew, nodes: [0, %u], offset: 1 s, drift: 100000, from: 2 s, until: 6 s}"},
	{"skew", "{kind: skew, nodes: [0], offset: -2 s, from: 2 s, until: 6 s}"},
	{"loss", "{kind: loss, probability: 0.1, from: 2 s, until: 6 s}"},
	{"duplicate", "{kind: duplicate, probability: 0.5, copies: 3, delay: 5 ms, from: 2 s, until: 6 s}"},
	{"reorder", "{kind: reorder, probability: 0.3, delay: 300 ms, from: 2 s, until: 6 s}"},
	{"corrupt", "{kind: corrupt, probability: 0.1, among: all, from: 2 s, until: 6 s}"},
	{"stabilise", "{kind: stabilise, at: 6 s, delay: {kind: pareto, min: 100 ms, shape: 2}, loss: 0.1}"},
	{"rule", "{kind: rule, message: commit, to_nodes: [1], action: hold, from: 2 s, until: 6 s}", false, "pbft"},
	{"rule", "{kind: rule, message: append-entries, from_nodes: leader, action: drop, from: 2 s, until: 6 s}", false,
		"raft"},
	{"rule", "{kind: rule, message: request, action: delay, delay: 1 s, from: 2 s, until: 6 s}"},
	{"rule", "{kind: rule, from_nodes: [client 0], to_nodes: [0, 1], action: drop, from: 2 s, until: 6 s}"},
	{"rule", "{kind: rule, message: reply, to_nodes: [client 1], action: delay, delay: 1 s, from: 2 s, until: 6 s}"},
	{"step", "{kind: step, at: 2 s, node: leader, action: restart}"},
	{"churn", "{kind: churn, every: 100 ms, from: 2 s, until: 6 s}"},
	{"asynchrony", "{kind: asynchrony, schedule: against-leaders, from: 2 s, until: 6 s}"},
	{"chaos", "{kind: chaos, late: 0.3, restarts: 0.1, from: 2 s, until: 6 s}"},
};

#define N_FAULTS (sizeof(faults) / sizeof(faults[0]))

static const char *const protocols[] = {"none", "pbft", "raft"};

static struct outcome *run_fault(size_t fault, unsigned protocol, unsigned n)
{
	char text[200];
	snprintf(text, sizeof(text), faults[fault].text, n - 1, n - 1);
	return run_text("seed: %zu\nstop: {items: 120}\nvalidators: %u\nprotocol: %s\n"
					"network: {latency: {kind: uniform, min: 5 ms, max: 15 ms}%s}\n"
					"workload: {kind: requests, clients: 4, client_timeout: 1 s,\n"
					"  arrivals: {kind: regular, rate: 15 /s}}\n"
					"faults: [%s]\nrecord: [validators]\n",
		fault + 1, n, protocols[protocol],
		strcmp(faults[fault].kind, "churn") == 0 ? ", topology: ring, gossip: flood" : "", text);
}

/* n = 4 twice, bit for bit; the larger ones once. */
TEST(every_kind)
{
	static const unsigned sizes[] = {4, 4, 7, 13, 31};
	char digest[DIGEST_TEXT];
	for (size_t f = 0; f < N_FAULTS; f++) {
		for (unsigned p = 0; p < 3; p++) {
			if (faults[f].only != NULL && strcmp(faults[f].only, protocols[p]) != 0) {
				continue;
			}
			for (size_t s = 0; s < 5; s++) {
				struct outcome *outcome = run_fault(f, p, sizes[s]);
				const char *verdict = verdict_name(outcome->summary.verdict);
				bool good = strcmp(verdict, "completed") == 0 || (faults[f].stalls && strcmp(verdict, "stalled") == 0);
				if (!good) {
					fail_msg("%s, %s, n = %u: %s (%s)", faults[f].text, protocols[p], sizes[s], verdict,
						outcome->summary.verdict_reason);
				}
				if (p > 0) {
					assert_kpis(outcome, "safety_violations = 0, divergence = 0");
				}
				if (s == 1) {
					assert_string_equal(digest, outcome->summary.digest);
				}
				snprintf(digest, sizeof(digest), "%s", outcome->summary.digest);
				outcome_close(outcome);
			}
		}
	}
}

/* The same where validators' own gateways are the clients: what `none` has lost is never sent again, so that
 * an item may stay open, and that is said. */
TEST(every_kind_with_gateways)
{
	for (size_t f = 0; f < N_FAULTS; f++) {
		for (unsigned p = 0; p < 3; p++) {
			if (faults[f].only != NULL && strcmp(faults[f].only, protocols[p]) != 0) {
				continue;
			}
			if (strstr(faults[f].text, "client ") != NULL) {
				continue; /* gateways are validators */
			}
			char text[200];
			snprintf(text, sizeof(text), faults[f].text, 3, 3);
			struct outcome *outcome = run_text(
				"seed: %zu\nstop: {items: 60}\nvalidators: 4\nprotocol: %s\n"
				"network: {latency: {kind: uniform, min: 5 ms, max: 15 ms}}\n"
				"workload: {kind: dimweight, arrivals: {kind: regular, rate: 8 /s}, quorum: 3,\n"
				"  client_timeout: 500 ms}\n"
				"predictor: {kind: linear, train: 50}\nfaults: [%s]\n",
				f + 1, protocols[p], text);
			const char *verdict = verdict_name(outcome->summary.verdict);
			bool good = strcmp(verdict, "completed") == 0 ||
				((p == 0 || faults[f].stalls) && strcmp(verdict, "stalled") == 0);
			if (!good) {
				fail_msg("%s, %s: %s (%s)", text, protocols[p], verdict, outcome->summary.verdict_reason);
			}
			assert_true(p == 0 || kpi(outcome, "divergence") == 0);
			outcome_close(outcome);
		}
	}
}

/* No kind is missing above. Only scripts have a common coin, so tests/cli/explore/test_assumptions.c has its scheduler. */
TEST(all_kinds)
{
	for (size_t i = 0; fault_registry.plugins[i] != NULL; i++) {
		bool found = plugin_declares(&(struct plugin_value){fault_registry.plugins[i], NULL}, "needs a common coin");
		for (size_t f = 0; f < N_FAULTS; f++) {
			found |= strcmp(faults[f].kind, fault_registry.plugins[i]->name) == 0;
		}
		if (!found) {
			fail_msg("no run with %s", fault_registry.plugins[i]->name);
		}
	}
}

/* The coordinator needs 40 s to receive the request, and is still sending the first copy when the fault ends at 50 s. The rest
 * of its work then takes no time. */
TEST(slow_work_ends_with_its_fault)
{
	assert_run(run_text("validators: 4\nprotocol: central\nnetwork: {latency: 10 ms}\nstop: {items: 2}\n"
						"workload: {kind: requests, clients: 1, client_timeout: off}\n"
						"faults: [{kind: slow-node, nodes: [0], delay: 40 s, until: 50 s}]\n"),
		"completed", "decided = 2, latency_max_s > 50, latency_max_s < 50.05");
}

/* During the fault, a signature or an execution would take 10 s. The 20 requests that arrive at 1 s need 1 ms for each such
 * step at the normal speed, so all are answered soon after the fault has ended at 3 s. */
TEST(queued_work_speeds_up_when_the_fault_ends)
{
	static const char *const machines[] = {"node: {verify: 1 ms}", "node: {verify: 1 ms, cores: 4}",
		"node: {sign: 1 ms, cores: 2}", "node: {execute: 1 ms}", "node: {receive: 1 ms}\nmempool: batches",
		"node: {verify: 1 ms, cores: 2}\nmempool: batches"};
	for (size_t i = 0; i < sizeof(machines) / sizeof(machines[0]); i++) {
		assert_run(
			run_text("validators: 4\nprotocol: {kind: tendermint, timeout_propose: 900 s}\n%s\nstop: {items: 20}\n"
					 "workload: {kind: requests, client_timeout: off, arrivals: {kind: burst, size: 20, every: 1 s}}\n"
					 "faults: [{kind: slow-node, nodes: [0, 1, 2, 3], factor: 10000, until: 3 s}]\n",
				machines[i]),
			"completed", "latency_mean_s > 2, latency_max_s < 2.5");
	}
}
