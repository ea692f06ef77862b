/* What is settled is forgotten, and nobody can tell: the same run with a table that wants all items kept has the same
 * digest, verdict and KPIs. */
#include "study.h"

#include "base/poison.h"

#include <math.h>
#include <string.h>

#define PEAKS "latency: {kind: lognormal, median: 2 ms, sigma: 0.5}"

static const char *const scenarios[] = {
	"validators: 4\nprotocol: pbft\nstop: {items: 9000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 2}\n",
	"validators: 5\nprotocol: raft\nstop: {items: 9000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 2}\n",
	"validators: 4\nprotocol: {kind: pbft, tentative: on, batch: 3}\nstop: {items: 9000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, clients: 5, arrivals: {kind: poisson, rate: 2000 /s}}\n",
	/* What is lost is asked for again; a validator that is down keeps all from being forgotten until it is back. */
	"validators: 4\nprotocol: pbft\nstop: {items: 9000%s}\nnetwork: {loss: 0.01, " PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 4}\n",
	"validators: 5\nprotocol: raft\nstop: {items: 9000%s}\nnetwork: {loss: 0.01, " PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 4}\n",
	"validators: 4\nprotocol: pbft\nstop: {items: 9000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 4}\n"
	"faults: [{kind: crash, nodes: leader, from: 2 s, until: 6 s}, {kind: crash, nodes: [3], from: 8 s, until: 9 s}]\n",
	"validators: 4\nprotocol: pbft\nstop: {items: 1500%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: dimweight, arrivals: {kind: poisson, rate: 300 /s}}\n",
	/* An item is accepted long after its block, and its proposer still counts. */
	"validators: 4\nprotocol: tendermint\nstop: {items: 1500%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: dimweight, arrivals: 100 /s}\nscorer: {kind: mad, cost: 15 ms}\nattacks: [{kind: random, count: 1}]\n",
	/* Sources need no old blocks. */
	"validators: 12\nvoters: 4\nprotocol: jolteon\nstop: {items: 1500%s}\nnetwork: {" PEAKS "}\nworkload: dimweight\n",
	"validators: 12\nvoters: 4\nprotocol: none\nstop: {items: 1500%s}\nnetwork: {" PEAKS "}\nworkload: dimweight\n",
	"validators: 7\nprotocol: mysticeti\nstop: {items: 9000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, clients: 7, outstanding: 2}\n",
	"validators: 4\nprotocol: mysticeti\nstop: {items: 9000%s}\nnetwork: {loss: 0.01, " PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 4}\n"
	"faults: [{kind: crash, nodes: [3], from: 2 s, until: 3 s}]\n",
	"validators: 4\nprotocol: bullshark\nstop: {items: 9000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, clients: 4, outstanding: 2}\n",
	/* Appends overtake each other, more than are held: what is held waits for one that is sent later. */
	"validators: 5\nprotocol: {kind: raft, batch: 3, window: 4}\nstop: {items: 9000%s}\n"
	"network: {latency: {kind: exponential, min: 1 ms, mean: 25 ms}}\nworkload: {kind: requests, clients: 3, outstanding: 3}\n",
	"validators: 4\nprotocol: none\nstop: {items: 9000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: kv, clients: 3, outstanding: 2}\n",
	"validators: 4\nprotocol: {kind: central, fetch_delay: 1 ms}\nstop: {items: 9000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 4, client_timeout: 6 ms}\n",
	"validators: 4\nprotocol: central\nstop: {items: 5000%s}\nnetwork: {loss: 0.01, " PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 4}\n",
	/* Blocks that are not final yet hold transactions for minutes. */
	"validators: 4\nprotocol: gasper\nstop: {items: 6000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, arrivals: {kind: poisson, rate: 5 /s}}\n",
	"validators: 4\nprotocol: streamlet\nstop: {items: 3000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 2}\n",
	"validators: 4\nprotocol: tendermint\nstop: {items: 3000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 2}\n",
	"validators: 4\nprotocol: jolteon\nstop: {items: 3000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: requests, clients: 3, outstanding: 2}\n",
	/* What clients were told is judged in the end, of commands that are long forgotten. */
	"validators: 5\nprotocol: raft\nstop: {items: 9000%s}\nnetwork: {" PEAKS "}\n"
	"workload: {kind: kv, clients: 6, outstanding: 2, conflict: 0.4, concurrency: optimistic}\n",
};

#define N (sizeof(scenarios) / sizeof(scenarios[0]))

TEST(nobody_can_tell)
{
	for (size_t i = 0; i < N; i++) {
		char text[1024];
		snprintf(text, sizeof(text), scenarios[i], "");
		struct outcome *forgets = run_text("%s", text);
		struct outcome *keeps = run_text("%srecord: [decisions]\n", text);
		assert_verdict(forgets, "completed");
		assert_true(n_rows(keeps, TABLE_DECISIONS) > 0);
		assert_string_equal(forgets->summary.digest, keeps->summary.digest);
		const struct kpi_list *kpis = &forgets->study->schemas.kpis;
		for (size_t k = 0; k < kpis->n; k++) {
			if (memcmp(&forgets->summary.kpis[k], &keeps->summary.kpis[k], sizeof(double)) != 0) {
				fail_msg("scenario %zu: %s is %.17g, and %.17g where all is kept", i, kpis->kpis[k]->name,
					forgets->summary.kpis[k], keeps->summary.kpis[k]);
			}
		}
		outcome_close(forgets);
		outcome_close(keeps);
	}
}

/* A lease that a slow clock stretches lets a client read what has been overwritten, long after thousands of operations
 * have been forgotten: who read what from whom is said as it is where all is kept. */
TEST(the_past_is_judged)
{
	static const char text[] =
		"seed: 2\nvalidators: 3\nstop: {items: 20000}\nnetwork: {latency: {kind: constant, value: 10 ms}}\n"
		"protocol: {kind: raft, election_timeout: [4 s, 8 s], heartbeat: 100 ms, check_quorum: on, reads: lease, "
		"clock_drift: 0}\n"
		"workload: {kind: kv, conflict: 1, reads: 0.97, clients: 50, client_timeout: 500 ms, "
		"arrivals: {kind: poisson, rate: 2000 /s}}\n"
		"faults:\n  - {kind: skew, nodes: [0], drift: -300000}\n"
		"  - {kind: isolate, nodes: [0], from: 3 s, until: 12 s}\n"
		"  - {kind: step, at: 7100 ms, node: 1, action: campaign}\n";
	struct outcome *forgets = run_text("%s", text);
	struct outcome *keeps = run_text("%srecord: [decisions]\n", text);
	assert_verdict(forgets, "unsafe");
	assert_non_null(strstr(forgets->summary.verdict_reason, "linearizability broken"));
	assert_string_equal(forgets->summary.verdict_reason, keeps->summary.verdict_reason);
	outcome_close(forgets);
	outcome_close(keeps);
}

/* An overloaded cluster elects one leader after another. Their logs are compared with what has been committed, of which
 * the oldest batches are gone. */
TEST(new_leaders_under_load)
{
	struct study *study = study_open(
		"validators: 5\nstop: {time: 4 s}\nreplications: 3\n"
		"protocol: {kind: raft, election_timeout: [150 ms, 300 ms], pre_vote: off, check_quorum: off}\n"
		"network: {latency: {kind: lognormal, median: 5 ms, sigma: 0.8}}\nnode: {send: 100 us, receive: 200 us}\n"
		"workload: {kind: requests, clients: 100, outstanding: 40, client_timeout: 1 s}\n");
	for (size_t i = 0; i < study->n_replications; i++) {
		struct outcome *outcome = study_run(study, 0, i);
		assert_verdict(outcome, "completed");
		outcome_destroy(outcome);
	}
	study_close(study);
}

/* So it runs on in memory that it would leave if it kept all. */
TEST(takes_less)
{
	static const struct {
		size_t scenario;
		const char *bound;
		bool recycles; /* its blocks, which builds with sanitizers never use again */
	} cases[] = {{0, ", memory: 3 MiB"}, {1, ", memory: 3 MiB"}, {7, ", memory: 3 MiB"},
		{N - 4, ", memory: 2000 KiB", true}, {N - 3, ", memory: 1100 KiB"}, {N - 2, ", memory: 2000 KiB", true},
		{N - 1, ", memory: 6 MiB"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char text[1024];
		if (cases[i].recycles && POISONED_FOR_GOOD) {
			continue;
		}
		snprintf(text, sizeof(text), scenarios[cases[i].scenario], cases[i].bound);
		struct outcome *forgets = run_text("%s", text);
		struct outcome *keeps = run_text("%srecord: [decisions]\n", text);
		assert_verdict(forgets, "completed");
		assert_verdict(keeps, "limit");
		outcome_close(forgets);
		outcome_close(keeps);
	}
}

static const char *const with_blocks[] = {"streamlet", "tendermint", "qbft", "hotstuff", "chained-hotstuff", "jolteon",
	"monadbft", "{kind: jolteon, leader: reputation}", "{kind: hotstuff, leader: stable}",
	"{kind: tendermint, power: [1000003, 999983, 1000033, 999979]}"};

static double bytes_held(const char *protocol, unsigned n_items)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: %s\nstop: {items: %u}\nworkload: requests\n"
									   "network: {latency: {kind: exponential, mean: 2 ms}}\n",
		protocol, n_items);
	assert_verdict(outcome, "completed");
	double bytes = (double)outcome->summary.bytes;
	outcome_close(outcome);
	return bytes;
}

/* Each request has a block of its own. The run keeps little more than its samples of latencies. */
TEST(a_decision_takes_at_most_50_bytes)
{
	for (size_t i = 0; i < sizeof(with_blocks) / sizeof(with_blocks[0]) && !POISONED_FOR_GOOD; i++) {
		double each = (bytes_held(with_blocks[i], 16000) - bytes_held(with_blocks[i], 4000)) / 12000;
		if (each > 50) {
			fail_msg("%s: %.1f bytes", with_blocks[i], each);
		}
	}
}

TEST(baselines_keep_as_little)
{
	static const char *const baselines[] = {"none", "central"};
	for (size_t i = 0; i < sizeof(baselines) / sizeof(baselines[0]) && !POISONED_FOR_GOOD; i++) {
		double each = (bytes_held(baselines[i], 60000) - bytes_held(baselines[i], 20000)) / 40000;
		if (each > 50) {
			fail_msg("%s: %.1f bytes", baselines[i], each);
		}
	}
}

/* No message is lost, but timeouts are too short, and one validator is slow and fetches blocks. */
TEST(late_validators_cannot_tell)
{
	static const char *const protocols[] = {"streamlet, delta: 6 ms", "tendermint, timeout_propose: 8 ms",
		"qbft, round_timeout: 20 ms", "hotstuff, view_timeout: 50 ms", "chained-hotstuff, view_timeout: 20 ms",
		"jolteon, view_timeout: 20 ms", "jolteon, view_timeout: 20 ms, leader: reputation",
		"monadbft, view_timeout: 15 ms"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		struct outcome *runs[2];
		for (int keeps = 0; keeps < 2; keeps++) {
			runs[keeps] = run_text(
				"validators: 4\nprotocol: {kind: %s, batch: 2}\nstop: {items: 1200}\n"
				"network: {latency: {kind: lognormal, median: 2 ms, sigma: 1.2}, repetitions: with-faults}\n"
				"node: {receive: [10 us, 10 us, 10 us, 400 us]}\n"
				"workload: {kind: requests, clients: 3}\nrecord: [%s]\n",
				protocols[i], keeps ? "decisions" : "");
			assert_verdict(runs[keeps], "completed");
		}
		assert_string_equal(runs[0]->summary.digest, runs[1]->summary.digest);
		assert_true(runs[0]->summary.bytes < runs[1]->summary.bytes || POISONED_FOR_GOOD);
		outcome_close(runs[0]);
		outcome_close(runs[1]);
	}
}

static void assert_same_series(const struct outcome *a, const struct outcome *b)
{
	assert_int_equal(n_rows(a, TABLE_SERIES), n_rows(b, TABLE_SERIES));
	for (size_t row = 0; row < n_rows(a, TABLE_SERIES); row++) {
		assert_int_equal(int_at(a, TABLE_SERIES, row, "arrived"), int_at(b, TABLE_SERIES, row, "arrived"));
		assert_int_equal(int_at(a, TABLE_SERIES, row, "outstanding"), int_at(b, TABLE_SERIES, row, "outstanding"));
		const double latency_s = real_at(b, TABLE_SERIES, row, "latency_mean_s");
		if (!isnan(latency_s)) {
			assert_near(real_at(a, TABLE_SERIES, row, "latency_mean_s"), latency_s, 1e-12);
		}
	}
}

/* The second run is planned with the usual delay, but a slow validator makes it so long that its windows grow after items have been discarded. */
TEST(a_series_keeps_no_items)
{
	static const char *const runs[] = {"stop: {items: 40000}\n",
		"stop: {items: 40000}\nseries: {window: auto}\nnetwork: {latency: 1 us}\nnode: {receive: 10 ms}\n"};
	for (size_t i = 0; i < sizeof(runs) / sizeof(*runs); i++) {
		static const char text[] = "validators: 1\nprotocol: central\nworkload: requests\n%srecord: [%s]\n";
		struct outcome *sums = run_text(text, runs[i], "series");
		struct outcome *keeps = run_text(text, runs[i], "series, decisions");
		assert_same_series(sums, keeps);
		assert_true(i == 0 || n_rows(sums, TABLE_SERIES) > 1000);
		struct outcome *none = run_text(text, runs[i], "");
		assert_true(sums->summary.bytes < 2 * none->summary.bytes);
		outcome_close(none);
		outcome_close(sums);
		outcome_close(keeps);
	}
}
