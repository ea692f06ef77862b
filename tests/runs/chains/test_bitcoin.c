/* Bitcoin's relay of blocks, the time in which they spread, the table of miners, and chains that forget old blocks. */
#include "study.h"

#include "base/poison.h"

#include <string.h>

/* A ring of ten with one miner and 10 ms a link: half have a block after two links, and nine after four. */
static struct outcome *run_ring(const char *gossip, const char *more)
{
	return run_text("validators: 10\n"
					"protocol: {kind: nakamoto, power: [1, 0, 0, 0, 0, 0, 0, 0, 0, 0], block_size: 1 MB}\n"
					"network: {latency: 10 ms, topology: ring, gossip: {push: bitcoin, %s}%s}\n"
					"workload: {kind: requests, arrivals: {kind: poisson, rate: 1e-9 /s}}\nstop: {time: 600000 s}\n",
		gossip, more);
}

static void expect_link_takes(const char *gossip, const char *more, double link_s, double last_s, double bound_s)
{
	struct outcome *outcome = run_ring(gossip, more);
	assert_verdict(outcome, "completed");
	assert_near(kpi(outcome, "spread_50_s"), 2 * link_s + last_s, bound_s);
	assert_near(kpi(outcome, "spread_90_s"), 4 * link_s + last_s, bound_s);
	outcome_close(outcome);
}

/* An announcement, a request and the block; then the validation. At 80 Mbit/s the block takes 100 ms in the cards,
 * and the miner's second peer waits for the first. */
TEST(whole_blocks)
{
	expect_link_takes("validation: 0 s", "", .03, 0, 1e-9);
	expect_link_takes("validation: 100 ms", "", .13, 0, 1e-9);
	expect_link_takes("validation: 0 s", ", bandwidth: 80 Mbit/s", .13, .1, 1e-3);
}

/* 10 kB take 1 ms in the cards, and the missing fifth of the block 20 ms. */
TEST(compact_blocks)
{
	expect_link_takes("compact: 10 kB, high_bandwidth: 0", ", bandwidth: 80 Mbit/s", .031, .001, 2e-4);
	expect_link_takes("compact: 10 kB, high_bandwidth: 0, incomplete: 1", "", .05, 0, 1e-9);
	expect_link_takes(
		"compact: 10 kB, high_bandwidth: 0, incomplete: 1, missing: 0.2", ", bandwidth: 80 Mbit/s", .071, .02, 2e-3);
	expect_link_takes("compact: 2 MB", "", .03, 0, 1e-9); /* no smaller than the block */
}

/* After the first of 1,000 blocks, a link takes one delay, and validations overlap. */
TEST(high_bandwidth)
{
	expect_link_takes("compact: 10 kB, validation: 100 ms", "", .01, .1, 1e-3);
	expect_link_takes("compact: 10 kB, validation: 100 ms, incomplete: 1", "", .03, .1, 1e-3);
}

/* In a star, all leaves get a block after 30 ms, or after 50 ms if they lack transactions. */
TEST(share_that_lacks_transactions)
{
	char others[2 * 999 + 1] = "";
	for (size_t i = 0; i + 1 < sizeof(others); i++) {
		others[i] = ",0"[i % 2];
	}
	struct study *study = study_open(
		"validators: 1000\nprotocol: {kind: nakamoto, power: [1%s], block_size: 1 MB}\n"
		"network: {latency: 10 ms, topology: star, gossip: {push: bitcoin, compact: 1 kB, high_bandwidth: 0}}\n"
		"workload: {kind: requests, arrivals: {kind: poisson, rate: 1e-9 /s}}\nstop: {time: 6000 s}\n"
		"sweep: {network.gossip.incomplete: [0.05, 0.15, 0.43, 0.57]}\n",
		others);
	for (size_t point = 0; point < 4; point++) {
		struct outcome *outcome = study_run(study, point, 0);
		assert_near(kpi(outcome, "spread_50_s"), point < 3 ? .03 : .05, 1e-9);
		assert_near(kpi(outcome, "spread_90_s"), point < 1 ? .03 : .05, 1e-9);
		outcome_destroy(outcome);
	}
	study_close(study);
}

/* Other protocols, and relay in spite of losses and crashes. */
TEST(relay_with_faults)
{
	static const char *const cases[][3] = {
		{"pbft", "", ""},
		{"{kind: nakamoto, interval: 2 s}", ", loss: 0.05", ""},
		{"{kind: authority, interval: 1 s}", "", "faults: [{kind: crash, nodes: [3], from: 5.05 s, until: 9 s}]\n"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		assert_run(run_text("validators: 10\nprotocol: %s\nstop: {items: 40}\n"
							"network: {latency: {kind: uniform, min: 5 ms, max: 15 ms}, topology: small-world%s,\n"
							"  gossip: {push: bitcoin, compact: 70 B, incomplete: 0.5, validation: 10 s}}\n"
							"workload: {kind: requests, clients: 4, size: 1 kB}\n%s",
					   cases[i][0], cases[i][1], cases[i][2]),
			"completed", "decided = 40");
	}
}

/* Blocks wait in the cards far longer than the timeout of a request. Still each validator fetches each block once. */
TEST(harmless_faults_change_no_relay)
{
	static const char *const pushes[] = {"lazy", "bitcoin", "bitcoin, compact: 10 kB, incomplete: 0.5"};
	static const char *const harmless[][3] = {
		{"", "", ""},
		{"", "", "{kind: crash, nodes: [19], from: 5999 s}"},
		{"", "", "{kind: rule, instance: 1000, action: drop}"},
		{"", ", loss: 1e-12", ""},
		{", fanout: 6", "", ""},
	};
	static const char *const names[] = {"spread_50_s", "spread_90_s", "bytes"};
	for (size_t p = 0; p < 3; p++) {
		double plain[3];
		for (size_t i = 0; i < sizeof(harmless) / sizeof(harmless[0]); i++) {
			struct outcome *outcome = run_text(
				"validators: 20\nprotocol: {kind: nakamoto, block_size: 1 MB}\nstop: {time: 6000 s}\n"
				"network: {latency: {kind: exponential, mean: 10 ms}, bandwidth: 8 Mbit/s,\n"
				"  topology: {kind: random-regular, degree: 6}, gossip: {push: %s%s}%s}\n"
				"workload: {kind: requests, arrivals: {kind: poisson, rate: 1e-9 /s}}\nfaults: [%s]\n",
				pushes[p], harmless[i][0], harmless[i][1], harmless[i][2]);
			for (size_t k = 0; k < 3; k++) {
				plain[k] = i == 0 ? kpi(outcome, names[k]) : plain[k];
				assert_near(kpi(outcome, names[k]), plain[k], 0);
			}
			outcome_close(outcome);
		}
	}
}

TEST(table_of_miners)
{
	struct outcome *outcome = run_text(
		"validators: 3\nprotocol: {kind: nakamoto, interval: 1 s, power: [0.7, 0.3, 0]}\nnetwork: {latency: 200 ms}\n"
		"workload: requests\nstop: {time: 20000 s}\nrecord: [miners]\n");
	enum table_id miners = run_schemas_find(&outcome->study->schemas, "miners");
	assert_int_equal(n_rows(outcome, miners), 3);
	int64_t n_found = 0, n_kept = 0;
	for (size_t i = 0; i < 3; i++) {
		n_found += int_at(outcome, miners, i, "found");
		n_kept += int_at(outcome, miners, i, "kept");
	}
	assert_share((size_t)int_at(outcome, miners, 0, "found"), (size_t)n_found, .7);
	assert_int_equal(int_at(outcome, miners, 2, "found"), 0);
	assert_near((double)n_kept, 20000 * kpi(outcome, "growth_per_s"), 1e-6);
	assert_near(1 - (double)n_kept / (double)n_found, kpi(outcome, "stale_rate"), 1e-12);
	assert_true(
		(double)int_at(outcome, miners, 0, "kept") > .71 * (double)n_kept); /* the larger miner wins more races */
	outcome_close(outcome);
}

#define SLOW "latency: {kind: exponential, mean: 1 s}"

/* Blocks overtake each other, so that nodes fetch parents, and revert what they have executed. */
static const char *const forgetting[] = {
	"validators: 5\nprotocol: {kind: nakamoto, interval: 1 s, confirmations: 1}\nnetwork: {" SLOW "}\n"
	"workload: {kind: requests, clients: 3}\n",
	"validators: 5\nprotocol: {kind: nakamoto, interval: 300 ms, confirmations: 2, rule: ghost}\nnetwork: {" SLOW "}\n"
	"workload: {kind: kv, clients: 3, conflict: 0.5}\n",
	"validators: 4\nprotocol: {kind: nakamoto, interval: 1 s, confirmations: 2, power: [5, 1, 1, 0]}\nnetwork: {" SLOW
	"}\nworkload: {kind: ledger, clients: 4}\n",
	"validators: 5\nprotocol: {kind: authority, interval: 700 ms, confirmations: 2}\nnetwork: {" SLOW "}\n"
	"workload: {kind: requests, clients: 3}\n",
	"validators: 8\nprotocol: {kind: nakamoto, interval: 4 s, confirmations: 2, block_size: 1 MB}\n"
	"network: {" SLOW
	", topology: small-world, gossip: {push: bitcoin, compact: 1 kB, incomplete: 0.3, validation: 1 s}}\n"
	"workload: {kind: requests, clients: 2}\n",
	"validators: 4\nprotocol: {kind: nakamoto, interval: 1 s, confirmations: 1}\nnetwork: {" SLOW "}\n"
	"workload: {kind: dimweight, arrivals: {kind: poisson, rate: 0.5 /s}}\n",
};

/* The table of decisions makes a run keep everything. */
TEST(forgetting_changes_no_result)
{
	for (size_t i = 0; i < sizeof(forgetting) / sizeof(forgetting[0]); i++) {
		struct outcome *forgets = run_text("%sstop: {items: 4000}\nrecord: [miners]\n", forgetting[i]);
		struct outcome *keeps = run_text("%sstop: {items: 4000}\nrecord: [miners, decisions]\n", forgetting[i]);
		assert_verdict(forgets, "completed");
		assert_true(kpi(forgets, "reorganisations") > 10);
		assert_string_equal(forgets->summary.digest, keeps->summary.digest);
		assert_memory_equal(forgets->summary.kpis, keeps->summary.kpis, keeps->study->schemas.kpis.n * sizeof(double));
		for (size_t row = 0; row < 4; row++) {
			assert_int_equal(int_at(forgets, run_schemas_find(&forgets->study->schemas, "miners"), row, "kept"),
				int_at(keeps, run_schemas_find(&keeps->study->schemas, "miners"), row, "kept"));
		}
		assert_true(forgets->summary.bytes < keeps->summary.bytes);
		outcome_close(forgets);
		outcome_close(keeps);
	}
}

/* Blocks come far faster than they travel, so that a branch that all have executed may still lose. With many clients the
 * laboratory discards after every few events. */
TEST(forgetting_among_many_forks)
{
	static const char *const protocols[] = {"nakamoto", "nakamoto, rule: ghost", "authority"};
	for (size_t i = 0; i < 3; i++) {
		struct outcome *outcomes[2];
		for (int k = 0; k < 2; k++) {
			outcomes[k] = run_text(
				"validators: 3\nprotocol: {kind: %s, interval: 1 s, confirmations: 1}\n"
				"network: {latency: {kind: lognormal, median: 1 s, sigma: 1.5}, repetitions: with-faults}\nstop: {time: 40000 s}\n"
				"workload: {kind: requests, clients: 30000, arrivals: {kind: poisson, rate: 0.01 /s}}\n"
				"record: [%s]\n",
				protocols[i], k == 0 ? "" : "decisions");
			assert_verdict(outcomes[k], "completed");
		}
		assert_string_equal(outcomes[0]->summary.digest, outcomes[1]->summary.digest);
		assert_true(outcomes[0]->summary.bytes < outcomes[1]->summary.bytes);
		outcome_close(outcomes[0]);
		outcome_close(outcomes[1]);
	}
}

TEST(memory_of_a_decision)
{
	static const char *const protocols[] = {"{kind: nakamoto, power: [1, 1, 1, 0]}", "authority"};
	for (size_t i = 0; i < 2 && !POISONED_FOR_GOOD; i++) {
		double bytes[2];
		for (int k = 0; k < 2; k++) {
			struct outcome *outcome = run_text("validators: 4\nprotocol: %s\nworkload: requests\nstop: {items: %d}\n",
				protocols[i], 10000 + k * 30000);
			assert_verdict(outcome, "completed");
			bytes[k] = (double)outcome->summary.bytes;
			outcome_close(outcome);
		}
		assert_near((bytes[1] - bytes[0]) / 30000, 0, 50);
	}
}
