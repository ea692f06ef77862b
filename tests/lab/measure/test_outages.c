/* Service that stops and comes back: unanswered items, the longest outage, and how long each fault took it
 * away; by hand, and worked out again from the table of decisions. */
#include "study.h"

#include <math.h>
#include <stdlib.h>

/* A request a second from 1 s on, answered after 20 ms; what is sent from 2.5 s to 4.5 s is lost, and asked
 * for again after 2 s: accepted at 1.02, 2.02, 5.02 (two), 6.02 (two). */
TEST(by_hand)
{
	assert_run(run_text("stop: {items: 6}\nvalidators: 1\nprotocol: none\n"
						"network: {latency: {kind: constant, value: 10 ms}}\n"
						"workload: {kind: requests, client_timeout: 2 s, arrivals: {kind: regular, rate: 1 /s}}\n"
						"faults: [{kind: loss, probability: 1, among: all, from: 2.5 s, until: 4.5 s}]\n"),
		"completed",
		"unanswered = 0, outage_max_s = 2.02 +- 1e-12, " /* from the third's arrival */
		"recovered_s = 2.02 +- 1e-12, recovery_s = .52 +- 1e-12, outage_from_s = 3, fault_end_s = 4.5");
}

/* A request a second takes 20 ms. A gap is what takes more than twice as long, from the fault's beginning on:
 * the reply to the third is under way from 3.01 s. */
TEST(slower)
{
	static const struct {
		const char *fault;
		double recovered_s;
	} rows[] = {
		{"delay: 5 ms, from: 2.5 s", NAN}, /* 30 ms */
		{"delay: 15 ms, from: 2.5 s", .05},
		{"delay: 25 ms, from: 3.01 s, until: 3.5 s", NAN},  /* 45 ms, of which 35 since */
		{"delay: 35 ms, from: 3.01 s, until: 3.5 s", .045}, /* 45 ms since */
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_text("stop: {items: 6}\nvalidators: 1\nprotocol: none\n"
										   "network: {latency: {kind: constant, value: 10 ms}}\n"
										   "workload: {kind: requests, arrivals: {kind: regular, rate: 1 /s}}\n"
										   "faults: [{kind: slow-link, %s}]\n",
			rows[i].fault);
		double recovered_s = kpi(outcome, "recovered_s");
		if (isnan(rows[i].recovered_s)) {
			assert_true(isnan(recovered_s));
		} else {
			assert_near(recovered_s, rows[i].recovered_s, 1e-9);
		}
		outcome_close(outcome);
	}
}

/* An outage that lasts to the end is one, and nothing has recovered from it. */
TEST(to_the_end)
{
	assert_run(run_text("stop: {items: 3, time: 10 s}\nvalidators: 1\nprotocol: none\n"
						"network: {latency: {kind: constant, value: 10 ms}}\n"
						"workload: {kind: requests, client_timeout: 2 s, arrivals: {kind: regular, rate: 1 /s}}\n"
						"faults: [{kind: loss, probability: 1, among: all, from: 1.5 s}]\n"),
		"limit",
		"unanswered = 2, undecided = 0, throughput_per_s = .111111111 +- 1e-9, " /* from 1 to 10 s */
		"outage_max_s = 8, "                                                     /* from the second's arrival */
		"recovered_s = nan, recovery_s = nan, outage_from_s = 2, fault_end_s = nan");
}

/* Idle is no outage. */
TEST(idle)
{
	struct outcome *outcome = run_text("stop: {items: 3}\nvalidators: 4\nprotocol: raft\n"
									   "workload: {kind: requests, arrivals: {kind: regular, rate: 0.1 /s}}\n"
									   "faults: [{kind: crash, nodes: [3], from: 12 s, until: 14 s}]\n");
	assert_verdict(outcome, "completed");
	assert_near(kpi(outcome, "outage_max_s"), kpi(outcome, "latency_max_s"), 1e-12);
	assert_true(isnan(kpi(outcome, "recovered_s"))); /* a follower of four is not missed */
	assert_true(isnan(kpi(outcome, "outage_from_s")));
	outcome_close(outcome);
}

/* The longest time in [from_s, until_s] in which items waited and none was accepted. */
static double longest_wait(const struct outcome *outcome, double from_s, double until_s)
{
	double longest_s = 0;
	size_t n = n_rows(outcome, TABLE_DECISIONS);
	for (size_t i = 0; i < n; i++) {
		double end_s = real_at(outcome, TABLE_DECISIONS, i, "decided_s"), before_s = from_s, waiting_s = end_s;
		for (size_t k = 0; k < n && end_s > from_s && end_s < until_s; k++) {
			double decided_s = real_at(outcome, TABLE_DECISIONS, k, "decided_s");
			before_s = decided_s < end_s ? fmax(before_s, decided_s) : before_s;
			waiting_s = decided_s < end_s ? waiting_s
										  : fmin(waiting_s, real_at(outcome, TABLE_DECISIONS, k, "arrived_s"));
		}
		longest_s = fmax(longest_s, end_s - fmax(before_s, waiting_s));
	}
	return longest_s;
}

/* The leader crashes, the network duplicates, the next leader is cut off; requests keep coming, far denser
 * than the gaps. Of the three the duplicates cause none. */
TEST(recomputed)
{
	const char *const protocols[] = {"raft", "pbft"};
	for (int p = 0; p < 2; p++) {
		struct outcome *outcome = run_text(
			"seed: 3\nstop: {items: 2000}\nvalidators: 5\nprotocol: %s\n"
			"network: {latency: {kind: lognormal, median: 5 ms, sigma: 0.3}}\n"
			"workload: {kind: requests, clients: 8, arrivals: {kind: poisson, rate: 100 /s}}\n"
			"record: [decisions]\nfaults:\n"
			"  - {kind: crash, nodes: leader, from: 3 s, until: 7 s}\n"
			"  - {kind: duplicate, probability: 0.5, from: 8 s, until: 10 s}\n"
			"  - {kind: isolate, nodes: leader, from: 13 s, until: 17 s}\n",
			protocols[p]);
		assert_verdict(outcome, "completed");
		double crash_s = longest_wait(outcome, 3, 8), cut_s = longest_wait(outcome, 13, 18);
		assert_true(crash_s > .15 && cut_s > .15 && longest_wait(outcome, 8, 13) < .05);
		assert_near(kpi(outcome, "recovered_s"), (crash_s + cut_s) / 2, 1e-9);
		assert_near(kpi(outcome, "outage_max_s"), longest_wait(outcome, 0, INFINITY), 1e-9);
		outcome_close(outcome);
	}
}

/* Down from the start: there was no answer before to compare with. Two validators that go down together are
 * one fault; one that goes down while nothing is answered anyway has its own beginning. */
TEST(from_the_start)
{
	struct outcome *outcome = run_text(
		"stop: {items: 300}\nvalidators: 5\nprotocol: pbft\nnetwork: {latency: 5 ms}\n"
		"workload: {kind: requests, clients: 3, arrivals: {kind: regular, rate: 100 /s},\n"
		"  client_timeout: 500 ms}\n"
		"record: [decisions]\nfaults: [{kind: crash, nodes: [0], until: 10 s}]\n");
	assert_verdict(outcome, "completed");
	double outage_s = longest_wait(outcome, 0, INFINITY);
	assert_true(outage_s > .5);
	assert_near(kpi(outcome, "recovered_s"), outage_s, 1e-9);
	assert_near(kpi(outcome, "outage_max_s"), outage_s, 1e-9);
	outcome_close(outcome);

	outcome = run_text(
		"stop: {items: 400}\nvalidators: 4\nprotocol: {kind: raft, check_quorum: off, pre_vote: off, heartbeat: 50 ms}\nnetwork: {latency: 1 ms}\n"
		"workload: {kind: requests, arrivals: {kind: regular, rate: 100 /s}}\nfaults:\n"
		"  - {kind: crash, nodes: [1, 2], from: 1 s, until: 3 s}\n"
		"  - {kind: crash, nodes: [3], from: 2 s, until: 2.5 s}\n");
	assert_verdict(outcome, "completed");
	/* the leader appends again at its next heartbeat: both end together */
	double end_s = kpi(outcome, "recovered_s") + 1.5;
	assert_true(end_s > 3 && end_s < 3.4);
	assert_near(kpi(outcome, "outage_max_s"), end_s - 1, .01);
	outcome_close(outcome);
}

/* Where leaders rotate, a crashed validator stops the service when its turn comes. Crashes of followers under a
 * leader that stays cause no outage. With 200 clients and batches of 10, outages are shorter than twice the latency. */
TEST(turns)
{
	static const char *const protocols[] = {"tendermint", "qbft", "hotstuff", "monadbft", "pbft", "raft"};
	for (size_t p = 0; p < 6; p++) {
		for (int i = 0; i < 6; i++) {
			struct outcome *outcome = run_text(
				"stop: {time: 8 s}\nvalidators: 4\nprotocol: {kind: %s, batch: 10}\nnetwork: {latency: 20 ms}\n"
				"workload: {kind: requests, clients: %d}\nfaults: [{kind: crash, nodes: [%d], from: 3 s}]\n",
				protocols[p], i < 4 ? 1 : 200, i % 4);
			double outage_s = kpi(outcome, "outage_max_s");
			if (p < 4 || i % 4 == 0) {
				assert_true(outage_s > .8 && (i < 4 || p > 3 || 2 * kpi(outcome, "latency_p50_s") > outage_s));
				assert_near(kpi(outcome, "recovered_s"), outage_s, .1);
			} else {
				assert_true(isnan(kpi(outcome, "recovered_s")) && outage_s < .2);
			}
			outcome_close(outcome);
		}
	}
}

/* The slowest answers of a run are no outages, although they take more than twice the median. */
TEST(noise)
{
	int n_outages = 0;
	for (int seed = 1; seed <= 20; seed++) {
		struct outcome *outcome = run_text(
			"seed: %d\nstop: {time: 12 s}\nvalidators: 7\nprotocol: raft\nworkload: requests\n"
			"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.8}}\n"
			"faults: [{kind: crash, nodes: [3], from: 4 s}]\n",
			seed);
		assert_true(kpi(outcome, "outage_max_s") > 2 * kpi(outcome, "latency_p50_s"));
		n_outages += !isnan(kpi(outcome, "recovered_s"));
		outcome_close(outcome);
	}
	assert_in_range(n_outages, 0, 2);
}

/* A crashed leader delays Streamlet's next answer by a few short rounds, which may be less than twice the usual time. */
TEST(short_outages)
{
	struct study *study = study_open("stop: {time: 40 s}\nvalidators: 7\nprotocol: streamlet\nworkload: requests\n"
									 "network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.4}}\n"
									 "faults: [{kind: crash, nodes: [0], from: 20 s}]\nreplications: 16\n");
	int n_missed = 0;
	for (size_t i = 0; i < 16; i++) {
		struct outcome *outcome = study_run(study, 0, i);
		n_missed += isnan(kpi(outcome, "recovered_s"));
		outcome_destroy(outcome);
	}
	assert_in_range(n_missed, 0, 3); /* in some runs the crashed validator does not lead soon */
	study_close(study);
}

/* Nothing recovers at the end of a fault that the service has survived. */
TEST(no_recovery_without_an_outage)
{
	static const char *const rows[][2] = {
		{"[{kind: crash, nodes: [3], from: 2 s, until: 4 s}]", "recovery_s = 0"},
		{"[{kind: crash, nodes: [2, 3], from: 2 s, until: 4 s}]", "recovery_s > 0.01"},
	};
	for (size_t i = 0; i < 2; i++) {
		assert_run(run_text("stop: {time: 10 s}\nvalidators: 4\nprotocol: raft\nworkload: requests\n"
							"network: {latency: 20 ms}\nfaults: %s\n",
					   rows[i][0]),
			"completed", rows[i][1]);
	}
}
