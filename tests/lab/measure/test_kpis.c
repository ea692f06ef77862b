/* The KPIs of runs so small that they can be worked out by hand. */
#include "study.h"

#include "sim/random.h"

#include "lab/kpi_list.h"

#include <math.h>
#include <string.h>

/* One validator that answers at once; client and validator are 10 ms apart; a request a second, from 1 s
 * to 6 s; all that is sent from 2.5 s to 4.5 s is lost, and asked for again after 2 s.
 *
 *   arrived   1     2     3     4     5     6
 *   accepted  1.02  2.02  5.02  6.02  5.02  6.02      the third and fourth asked again at 5 s and 6 s */
TEST(by_hand)
{
	struct outcome *outcome = run_text(
		"stop: {items: 6}\nvalidators: 1\nprotocol: none\n"
		"network: {latency: {kind: constant, value: 10 ms}}\n"
		"workload: {kind: requests, client_timeout: 2 s, arrivals: {kind: regular, rate: 1 /s}}\n"
		"faults: [{kind: loss, probability: 1, among: all, from: 2.5 s, until: 4.5 s}]\n"
		"record: [decisions, series, validators]\n");
	assert_verdict(outcome, "completed");
	assert_true(kpi(outcome, "items") == 6);
	assert_near(kpi(outcome, "throughput_per_s"), 6 / 5.02, 1e-12);
	double mean = (4 * .02 + 2 * 2.02) / 6;
	assert_near(kpi(outcome, "latency_mean_s"), mean, 1e-12);
	double squares = 4 * (.02 - mean) * (.02 - mean) + 2 * (2.02 - mean) * (2.02 - mean);
	assert_near(kpi(outcome, "latency_sd_s"), sqrt(squares / 5), 1e-12);
	/* .02 .02 .02 .02 2.02 2.02: type 7 interpolates at (n - 1) p */
	assert_kpis(outcome, "latency_p50_s = .02, latency_p95_s = 2.02, latency_max_s = 2.02");
	/* No request tests the service from 2.5 to 3 s, which is 10 % of this short run. */
	assert_true(isnan(kpi(outcome, "availability")));
	/* Someone has waited for more than 1 s from 4 s (the third) to 6.02 s (the fourth). */
	assert_near(kpi(outcome, "served_in_time"), 3 / 5.02, 1e-12);
	assert_kpis(outcome,
		"recovery_s = .52 +- 1e-12, "
		/* six requests, two of them twice, six replies; what is lost was sent */
		"client_messages = 14, messages = 0, simulated_s = 6.02");
	assert_int_equal(int_at(outcome, TABLE_VALIDATORS, 0, "messages_sent"), 6);
	static const double accepted_s[] = {1.02, 2.02, 5.02, 6.02, 5.02, 6.02};
	for (size_t i = 0; i < 6; i++) {
		assert_true(real_at(outcome, TABLE_DECISIONS, i, "arrived_s") == (double)(i + 1));
		assert_true(real_at(outcome, TABLE_DECISIONS, i, "decided_s") == accepted_s[i]);
		assert_int_equal(int_at(outcome, TABLE_DECISIONS, i, "instance"), i); /* its transaction's */
		assert_int_equal(int_at(outcome, TABLE_DECISIONS, i, "proposer"), 0);
	}
	static const int outstanding[] = {0, 0, 0, 1, 2, 1, 0};
	static const int accepted[] = {0, 1, 1, 0, 0, 2, 2};
	assert_int_equal(n_rows(outcome, TABLE_SERIES), 7);
	for (size_t i = 0; i < 7; i++) {
		assert_true(real_at(outcome, TABLE_SERIES, i, "time_s") == (double)i);
		assert_int_equal(int_at(outcome, TABLE_SERIES, i, "outstanding"), outstanding[i]);
		/* the run ends 20 ms into the last */
		double length_s = real_at(outcome, TABLE_SERIES, i, "length_s");
		assert_near(length_s, i == 6 ? .02 : 1, 1e-12);
		assert_near(real_at(outcome, TABLE_SERIES, i, "accepted_per_s"), accepted[i] / length_s, 1e-9);
	}
	outcome_close(outcome);
}

/* Work that is never done counts up to the end of the run. */
TEST(unavailable)
{
	struct outcome *outcome = run_text(
		"stop: {items: 2, time: 10 s}\nvalidators: 1\nprotocol: none\n"
		"workload: {kind: requests, client_timeout: 2 s, arrivals: {kind: regular, rate: 1 /s}}\n"
		"faults: [{kind: loss, probability: 1, among: all, from: 1.5 s}]\n");
	assert_verdict(outcome, "limit");
	assert_true(kpi(outcome, "simulated_s") == 10);
	/* The second request arrives at 2 s and is late from 3 s on. As infinite it is half of all latencies. */
	assert_near(kpi(outcome, "served_in_time"), 2. / 9, 1e-12);
	assert_kpis(outcome, "recovery_s = nan, decided = 1, latency_p50_s = .02, latency_p50_all_s = nan");
	outcome_close(outcome);
}

/* Requests that are in progress when the time is up are neither late nor lost, unless the run stalled. */
TEST(in_progress)
{
	static const struct {
		const char *settings, *time, *kpis, *verdict; /* verdict: NULL: completed */
	} rows[] = {
		{"protocol: raft", "5 s", "within = 1, latency_p50_all_s = .08 +- 1e-9, availability = 1"},
		{"protocol: {kind: pbft, window: 200}", "5.005 s",
			"within = 1, latency_p50_all_s = .1 +- 1e-9, availability = 1"},
		/* Half of the requests are in progress. */
		{"protocol: raft", "150 ms", "within = 1, latency_p50_all_s = .08 +- 1e-9, unanswered = 7"},
		/* All have waited for less than the limit. */
		{"protocol: raft", "50 ms", "within = nan, latency_p50_all_s = nan, availability = nan"},
		/* A quarter of the requests is never answered. The answers of the last second tell nothing about the others. */
		{"protocol: none\nfaults: [{kind: crash, nodes: [3]}]", "3 s",
			"within = .75 +- .002, latency_p50_all_s = .04 +- 1e-9"},
		{"protocol: raft\nkpi: {within: 79 ms}", "5 s", "within = 0"},
		/* 8 of 199 requests wait when the quorum is lost, the first of them since the acceptance at 1.99 s. 300 more would
		 * arrive until the end of the run. The allowance is ten delays, so the availability is 1 - (3.01 - 0.2) / 4.99. */
		{"protocol: raft\nfaults: [{kind: crash, nodes: [2, 3], from: 2 s}]", "5 s",
			"within = .3828 +- 1e-4, availability = .4369 +- 1e-4, served_in_time = .3988 +- 1e-4, outage_max_s = 3.01 +- 1e-9, "
			"outage_from_s = 2, throughput_per_s = 38.28 +- .01",
			"stalled"},
		{"protocol: raft\nliveness_bound: 3 s\nfaults: [{kind: crash, nodes: [2, 3], from: 2 s}]", "off, items: 300",
			"within = .6367 +- 1e-4, availability = .4369 +- 1e-4, served_in_time = .3988 +- 1e-4, outage_max_s = 3.01 +- 1e-9",
			"stalled"},
		{"protocol: raft\nfaults: [{kind: crash, nodes: [2, 3], from: 100 ms}]", "5 s",
			"within < .0021, latency_p50_all_s = nan, availability = .05 +- .01", "stalled"},
		/* The outage is the same whether or not a limit ends the run during it. */
		{"protocol: raft\nfaults: [{kind: rule, message: append-entries, action: drop, from: 2 s}]", "5 s",
			"availability = .4489 +- 1e-4, served_in_time = .5952 +- 1e-4, outage_max_s = 2.95 +- 1e-9"},
		{"protocol: raft\nliveness_bound: 1 s\n"
		 "faults: [{kind: rule, message: append-entries, action: drop, from: 2 s}]",
			"5 s", "availability = .4489 +- 1e-4, served_in_time = .5952 +- 1e-4, outage_max_s = 2.95 +- 1e-9",
			"stalled"},
	};
	for (size_t r = 0; r < sizeof(rows) / sizeof(rows[0]); r++) {
		assert_run(run_text("stop: {time: %s}\nvalidators: 4\n%s\nnetwork: {latency: 20 ms}\n"
							"workload: {kind: requests, clients: 4, client_timeout: off,\n"
							"  arrivals: {kind: regular, rate: 100 /s}}\n",
					   rows[r].time, rows[r].settings),
			rows[r].verdict == NULL ? "completed" : rows[r].verdict, rows[r].kpis);
	}
}

/* Rates are by the length of their window: the run's end cuts the last one short, and leaves none of length 0.
 * 100 /s, answered after 4 ms, to the end of a plan. */
TEST(windows)
{
	static const struct {
		const char *window, *end;
		size_t n;
		double length_s, last_s, last_per_s;
	} rows[] = {
		{"1 s", "4.25 s", 5, 1, .25, 100}, {"1 s", "3 s", 3, 1, 1, 100}, {"400 ms", "2.5 s", 7, .4, .1, 100},
		{"50 ms", "200 ms", 4, .05, .05, 100},
		{"10 s", "2.504 s", 1, 10, 2.504, 250 / 2.504}, /* 2.5 s is answered at the very end */
	};
	for (size_t r = 0; r < sizeof(rows) / sizeof(rows[0]); r++) {
		struct outcome *outcome = run_text("stop: {time: %s}\nvalidators: 4\nprotocol: raft\nnetwork: {latency: 1 ms}\n"
										   "workload: {kind: requests, arrivals: {kind: regular, rate: 100 /s}}\n"
										   "record: [series, decisions]\nseries: {window: %s}\n",
			rows[r].end, rows[r].window);
		assert_int_equal(n_rows(outcome, TABLE_SERIES), rows[r].n);
		double arrived = 0, accepted = 0;
		for (size_t i = 0; i < rows[r].n; i++) {
			double length_s = real_at(outcome, TABLE_SERIES, i, "length_s");
			assert_near(length_s, i + 1 < rows[r].n ? rows[r].length_s : rows[r].last_s, 1e-12);
			assert_near(real_at(outcome, TABLE_SERIES, i, "time_s"), (double)i * rows[r].length_s, 1e-9);
			arrived += (double)int_at(outcome, TABLE_SERIES, i, "arrived");
			accepted += real_at(outcome, TABLE_SERIES, i, "accepted_per_s") * length_s;
		}
		assert_near(real_at(outcome, TABLE_SERIES, rows[r].n - 1, "accepted_per_s"), rows[r].last_per_s, 1e-9);
		assert_near(arrived, kpi(outcome, "items"), 1e-9);
		assert_near(accepted, kpi(outcome, "decided"), 1e-9);
		assert_true(kpi(outcome, "availability") == 1);
		outcome_close(outcome);
	}
}

/* The server pauses for a drawn part of the 10 s. All of the pause but its first 100 ms is an outage, wherever it begins, and
 * however many of the items it delays. */
TEST(availability_follows_the_length_of_an_outage)
{
	static const char *const workloads[] = {"requests", "vector"};
	struct random_stream stream = random_stream_make(1, RANDOM_FAULT, 0);
	for (int i = 0; i < 40; i++) {
		const double lasts_s = 9.5 * (i + random_unit(&stream)) / 40;
		const double from_s = .2 + (9.6 - lasts_s) * random_unit(&stream);
		struct outcome *outcome = run_text(
			"stop: {time: 10 s}\nvalidators: 4\nprotocol: central\nnetwork: {latency: 1 ms}\n"
			"workload: {kind: %s, arrivals: {kind: regular, rate: 100 /s}}\n"
			"faults: [{kind: pause, nodes: [0], from: %.6f s, lasts: %.6f s}]\n",
			workloads[i % 2], from_s, lasts_s);
		assert_near(kpi(outcome, "availability"), 1 - fmax(lasts_s - .1, 0) / 10, .003);
		outcome_close(outcome);
	}
}

TEST(slow_service_is_no_outage)
{
	assert_run(run_text("stop: {items: 30}\nvalidators: 7\nprotocol: tusk\nnetwork: {latency: 400 ms}\nworkload: kv\n"),
		"completed", "availability = 1");
}

/* The time in which requests are late does not depend on windows, nor on whether old items are discarded meanwhile
 * (retention.h; recorded decisions are kept). One request a second; all take 20 ms, and those from 3 s to 5 s wait for
 * the partition's end. */
TEST(served_in_time)
{
	static const char *const records[] = {"", "decisions"};
	double shares[2][2];
	for (size_t r = 0; r < 4; r++) {
		struct outcome *outcome = run_text(
			"stop: {items: 20000}\nvalidators: 4\nprotocol: raft\nkpi: {within: 500 ms}\nseries: {window: %s}\n"
			"workload: {kind: requests, arrivals: {kind: regular, rate: 1000 /s}}\n"
			"faults: [{kind: isolate, nodes: [0, 1], from: 3 s, until: 5 s}]\nrecord: [%s]\n",
			r < 2 ? "1 s" : "50 ms", records[r % 2]);
		assert_verdict(outcome, "completed");
		shares[r / 2][r % 2] = kpi(outcome, "served_in_time");
		assert_near(shares[r / 2][r % 2], shares[0][0], 0);
		assert_in_range(
			1000 * kpi(outcome, "served_in_time"), 800, 930); /* late from 3.5 s to soon after 5 s, of 20 s */
		outcome_close(outcome);
	}
}

/* Failed views count in the traffic for an item, and not in that for an instance. */
TEST(traffic_per_item)
{
	struct study *study = study_open("stop: {items: 50}\nvalidators: 7\nprotocol: tendermint\nworkload: requests\n"
									 "sweep: {attacks: [[], [{kind: silent, nodes: [0, 1]}]]}\n");
	struct outcome *healthy = study_run(study, 0, 0), *attacked = study_run(study, 1, 0);
	assert_near(kpi(healthy, "messages_per_item"), kpi(healthy, "messages") / 50, 1e-12);
	assert_near(kpi(attacked, "bytes_per_item"), kpi(attacked, "bytes") / 50, 1e-12);
	assert_true(kpi(attacked, "messages_per_instance") < kpi(healthy, "messages_per_instance"));
	assert_true(kpi(attacked, "messages_per_item") > kpi(healthy, "messages_per_item"));
	outcome_destroy(healthy);
	outcome_destroy(attacked);
	study_close(study);
}

/* Quantiles between order statistics: ten latencies that are all different. */
TEST(quantiles)
{
	struct outcome *outcome = run_text("seed: 6\nstop: {items: 10}\nvalidators: 4\nprotocol: pbft\n"
									   "network: {latency: {kind: exponential, mean: 20 ms}}\n"
									   "workload: requests\nrecord: [decisions]\n");
	assert_verdict(outcome, "completed");
	double latencies[10];
	for (size_t i = 0; i < 10; i++) {
		double latency = real_at(outcome, TABLE_DECISIONS, i, "decided_s") -
			real_at(outcome, TABLE_DECISIONS, i, "arrived_s");
		size_t at = i;
		for (; at > 0 && latencies[at - 1] > latency; at--) {
			latencies[at] = latencies[at - 1];
		}
		latencies[at] = latency;
	}
	assert_true(latencies[0] < latencies[9]);
	assert_near(kpi(outcome, "latency_p50_s"), (latencies[4] + latencies[5]) / 2, 1e-12);
	assert_near(kpi(outcome, "latency_p95_s"), .45 * latencies[8] + .55 * latencies[9], 1e-12);
	assert_near(kpi(outcome, "latency_p99_s"), .09 * latencies[8] + .91 * latencies[9], 1e-12);
	assert_near(kpi(outcome, "latency_max_s"), latencies[9], 1e-12);
	/* agreement: the same again is not there to compare with; but all instances are */
	assert_true(kpi(outcome, "instances") == 10);
	outcome_close(outcome);
}

/* Under `none` replicas meet requests in different orders; agreement is what prevents it. */
TEST(divergence)
{
	struct study *study = study_open("seed: 8\nstop: {items: 200}\nvalidators: 4\nprotocol: none\n"
									 "network: {latency: {kind: exponential, mean: 20 ms}}\n"
									 "workload: {kind: requests, clients: 6, arrivals: {kind: poisson, rate: 100 /s}}\n"
									 "sweep: {protocol: [none, raft, pbft], workload.clients: [6, 1]}\n");
	for (size_t point = 0; point < study->n_points; point++) {
		struct outcome *outcome = study_run(study, point, 0);
		assert_verdict(outcome, "completed");
		if (point == 0) {
			assert_in_range(100 * kpi(outcome, "divergence"), 50, 100);
		} else if (point > 1) {
			assert_true(kpi(outcome, "divergence") == 0);
		}
		assert_true(kpi(outcome, "safety_violations") == 0); /* `none` promises no order */
		outcome_destroy(outcome);
	}
	study_close(study);
	/* Items: each replica decides from the first three predictions that it has heard. */
	study = study_open("seed: 8\nstop: {items: 100}\nvalidators: 4\nprotocol: none\n"
					   "network: {latency: {kind: exponential, mean: 20 ms}}\n"
					   "workload: {kind: dimweight, arrivals: {kind: poisson, rate: 20 /s}, quorum: 3}\n"
					   "predictor: {kind: linear, train: 50}\n"
					   "sweep: {protocol: [none, raft, pbft], workload.quorum: [3, n]}\n");
	for (size_t point = 0; point < study->n_points; point++) {
		struct outcome *outcome = study_run(study, point, 0);
		assert_verdict(outcome, "completed");
		if (point == 0) {
			assert_in_range(100 * kpi(outcome, "divergence"), 80, 100);
		} else {
			assert_true(kpi(outcome, "divergence") == 0); /* of all four, whatever the order */
		}
		outcome_destroy(outcome);
	}
	study_close(study);
	/* one client that waits for each answer, and delays that don't reorder: nothing diverges */
	assert_run(
		run_text("stop: {items: 50}\nvalidators: 4\nprotocol: none\nworkload: requests\n"), "", "divergence = 0");
}

#define CRASHED \
	"workload: {kind: dimweight, arrivals: {kind: regular, rate: 1 /s}, quorum: 4,\n" \
	"  client_timeout: 400 ms, deadline: 500 ms}\n" \
	"predictor: {kind: linear, train: 50}\nfaults:\n" \
	"  - {kind: crash, nodes: [3], from: 1.005 s, until: 1.1 s}\n" \
	"  - {kind: loss, probability: 1, from: 1.005 s, until: 1.02 s}\n"

/* Who crashes is left out: validator 3 misses the predictions that are on their way to it, and closes the
 * item by the gateways' votes with its own alone. The other three have all four. */
TEST(divergence_of_the_crashed)
{
	struct outcome *outcome = run_text(
		"stop: {items: 1}\nvalidators: 4\nprotocol: none\n" CRASHED "record: [validators, decisions]\n");
	assert_verdict(outcome, "completed");
	assert_int_equal(int_at(outcome, TABLE_DECISIONS, 0, "predictions"), 1);
	assert_true(kpi(outcome, "divergence") == 1); /* each of the three has its own alone */
	outcome_close(outcome);
	/* The second item is still open when the time is up. */
	assert_run(run_text("stop: {time: 2.005 s}\nvalidators: 4\nprotocol: none\n" CRASHED), "completed",
		"items = 2, divergence = 1");

	assert_run(run_text("stop: {items: 2}\nvalidators: 4\nprotocol: none\n"
						"workload: {kind: dimweight, arrivals: {kind: regular, rate: 1 /s}, quorum: 4,\n"
						"  client_timeout: 400 ms, deadline: 500 ms}\n"
						"predictor: {kind: linear, train: 50}\nfaults:\n"
						"  - {kind: crash, nodes: [0, 1], from: 1.005 s, until: 1.1 s}\n"
						"record: [validators]\n"),
		"completed", /* 2 and 3 have heard of all four; 0 and 1 have missed what was sent to them, and close the first item
	 * by the votes of each other while the run goes on to the second */
		"divergence = 0");
}

/* Four validators, one of them down: its prediction never comes, and each item is closed by the second
 * gateway that asks for it after the deadline. Delays of 10 ms: the leader's own request to close is
 * appended at the deadline, the second 10 ms later, and known to be committed after 20 ms more. */
TEST(deadline)
{
	struct outcome *outcome = run_text("stop: {items: 8}\nvalidators: 4\nprotocol: raft\n"
									   "workload: {kind: dimweight, arrivals: {kind: regular, rate: 1 /s}, quorum: n,\n"
									   "  deadline: 500 ms}\n"
									   "predictor: {kind: linear, train: 50}\n"
									   "faults: [{kind: crash, nodes: [3]}]\n"
									   "record: [decisions, predictions]\n");
	assert_verdict(outcome, "completed");
	for (size_t i = 0; i < 8; i++) {
		/* item i's client: the gateway of validator i mod 4, or of the next that is up */
		int64_t client = int_at(outcome, TABLE_DECISIONS, i, "client");
		assert_int_equal(client, i % 4 == 3 ? 0 : i % 4);
		assert_int_equal(int_at(outcome, TABLE_DECISIONS, i, "predictions"), 3);
		assert_int_equal(int_at(outcome, TABLE_DECISIONS, i, "late"), 0);
		if (client == 0) {
			double arrived_s = real_at(outcome, TABLE_DECISIONS, i, "arrived_s");
			assert_near(real_at(outcome, TABLE_DECISIONS, i, "decided_s") - arrived_s, .53, 1e-9);
		}
	}
	assert_int_equal(n_rows(outcome, TABLE_PREDICTIONS), 24);
	outcome_close(outcome);

	/* Three of seven down: four predictions are too few for a trimmed mean that assumes two liars. */
	outcome = run_text("stop: {items: 8}\nvalidators: 7\nprotocol: raft\n"
					   "workload: {kind: dimweight, arrivals: {kind: regular, rate: 1 /s}, quorum: n,\n"
					   "  deadline: 500 ms}\n"
					   "predictor: {kind: linear, train: 50}\naggregator: {kind: trimmed-mean, faulty: 2}\n"
					   "faults: [{kind: crash, nodes: [4, 5, 6]}]\nrecord: [decisions]\n");
	assert_verdict(outcome, "completed");
	assert_kpis(outcome,
		"items = 8, decided = 0, undecided = 8, mae = nan, rmse = nan, corruption_rate = nan, dispute_rate = nan, "
		"false_accept_rate = nan, " /* nobody attacks */
		"false_reject_rate = 0, detection_s = nan");
	assert_true(isnan(real_at(outcome, TABLE_DECISIONS, 0, "value")));
	outcome_close(outcome);
}

/* Who was down at an item's deadline makes up for it as long after its restart; who was up has asked in time,
 * at the moment of the restart, too, and does not ask twice. Items at 0.5, 1.0, 1.5, 2.0 s with a deadline
 * of 0.5 s; 3 is down from 0.9 s, the others from 1.2 s, up to 2 s; what they send about 2 s is lost. */
TEST(late_deadlines)
{
	struct outcome *outcome = run_text("stop: {time: 4 s}\nvalidators: 4\nprotocol: none\n"
									   "workload: {kind: dimweight, arrivals: {kind: regular, rate: 2 /s}, quorum: n,\n"
									   "  deadline: 500 ms}\n"
									   "predictor: {kind: linear, train: 50}\nfaults:\n"
									   "  - {kind: crash, nodes: [3], from: 0.9 s, until: 2 s}\n"
									   "  - {kind: crash, nodes: [0, 1, 2], from: 1.2 s, until: 2 s}\n"
									   "  - {kind: loss, probability: 1, from: 1.95 s, until: 2.4 s}\n"
									   "record: [transactions]\n");
	unsigned n[4][4] = {{0}};
	for (size_t i = 0; i < n_rows(outcome, TABLE_TRANSACTIONS); i++) {
		int64_t item = int_at(outcome, TABLE_TRANSACTIONS, i, "item");
		int64_t client = int_at(outcome, TABLE_TRANSACTIONS, i, "client");
		if (strcmp(string_at(outcome, TABLE_TRANSACTIONS, i, "kind"), "close") != 0 || item > 3) {
			continue;
		}
		n[item][client]++;
		double submitted_s = real_at(outcome, TABLE_TRANSACTIONS, i, "submitted_s");
		bool makes_up = item == 1;
		assert_near(submitted_s, makes_up ? 2.5 : 1 + .5 * (double)item, 1e-9);
	}
	for (size_t client = 0; client < 4; client++) {
		assert_int_equal(n[0][client], 0); /* all four spoke */
		for (size_t item = 1; item < 4; item++) {
			assert_int_equal(n[item][client], 1);
		}
	}
	outcome_close(outcome);
}

/* Nobody hears a request made at 0 s. Its client asks again after its timeout, and then probes at twice the timeout. */
TEST(longest_wait)
{
	struct outcome *outcome = run_text("stop: {time: 400 s}\nliveness_bound: 32 s\nvalidators: 1\nprotocol: none\n"
									   "workload: {kind: requests, client_timeout: 1 s}\n"
									   "faults: [{kind: loss, probability: 1, among: all}]\n");
	assert_verdict(outcome, "stalled");
	assert_true(kpi(outcome, "client_messages") == 17); /* at 0 1 3 5 7 ... 31 s */
	outcome_close(outcome);
}

/* Three predictions close an item. The leader's own is the first, and one of the other three is late. */
TEST(late)
{
	struct outcome *outcome = run_text("stop: {items: 8}\nvalidators: 4\nprotocol: {kind: raft, batch: 1}\n"
									   "workload: {kind: dimweight, arrivals: {kind: regular, rate: 1 /s}, quorum: 3}\n"
									   "predictor: {kind: linear, train: 50}\n"
									   "record: [decisions, predictions]\n");
	assert_verdict(outcome, "completed");
	assert_int_equal(n_rows(outcome, TABLE_PREDICTIONS), 32);
	for (size_t i = 0; i < 8; i++) {
		assert_int_equal(int_at(outcome, TABLE_DECISIONS, i, "predictions"), 3);
		assert_int_equal(int_at(outcome, TABLE_DECISIONS, i, "late"), 1);
	}
	size_t n_late = 0;
	for (size_t i = 0; i < 32; i++) {
		bool is_late = int_at(outcome, TABLE_PREDICTIONS, i, "late") == 1;
		n_late += is_late && int_at(outcome, TABLE_PREDICTIONS, i, "node") != 0;
		assert_int_equal(int_at(outcome, TABLE_PREDICTIONS, i, "accepted"), !is_late);
		assert_int_equal(isnan(real_at(outcome, TABLE_PREDICTIONS, i, "score")), is_late);
	}
	assert_int_equal(n_late, 8);
	outcome_close(outcome);
}

/* A fault that ends at several validators ends once: the request of 2 s is answered 10 ms later, and that of 5 s,
 * which is lost, 110 ms after the second fault. */
TEST(recovery_of_several)
{
	struct outcome *outcome = run_text(
		"stop: {items: 7}\nvalidators: 4\nprotocol: none\n"
		"network: {latency: {kind: constant, value: 10 ms}}\n"
		"workload: {kind: requests, client_timeout: 1 s, arrivals: {kind: regular, rate: 1 /s}}\n"
		"faults:\n"
		"  - {kind: pause, nodes: [0, 1, 2, 3], from: 1.5 s, until: 2.5 s}\n"
		"  - {kind: loss, probability: 1, among: all, from: 4.5 s, until: 5.91 s}\n");
	assert_verdict(outcome, "completed");
	assert_near(kpi(outcome, "recovery_s"), (.01 + .11) / 2, 1e-12);
	outcome_close(outcome);
}

/* Ten requests to validator 0, which tells the two others each: what becomes of these twenty copies. */
TEST(lost_on_the_way)
{
	static const struct {
		const char *fault;
		double lost, cut, corrupted, duplicated;
	} cases[] = {
		{"{kind: skew, nodes: [1], offset: 1 s}", 0, 0, 0, 0},
		{"{kind: loss, probability: 1}", 20, 0, 0, 0},
		{"{kind: rule, from_nodes: [0], to_nodes: [2], action: drop}", 10, 0, 0, 0},
		{"{kind: cut, from_nodes: [0], to_nodes: [1]}", 0, 10, 0, 0},
		{"{kind: isolate, nodes: [1, 2]}", 0, 20, 0, 0},
		{"{kind: corrupt, probability: 1}", 0, 0, 20, 0},
		{"{kind: duplicate, probability: 1, copies: 3}", 0, 0, 0, 60},
		/* Each copy of a copy is cut on its own. */
		{"{kind: duplicate, probability: 1, copies: 3}, {kind: cut, to_nodes: [2]}", 0, 40, 0, 60},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *outcome = run_text(
			"stop: {items: 10}\nvalidators: 3\nprotocol: none\n"
			"network: {latency: {kind: constant, value: 10 ms}}\n"
			"workload: {kind: requests, clients: 1, arrivals: {kind: regular, rate: 1 /s}}\nfaults: [%s]\n",
			cases[i].fault);
		assert_verdict(outcome, "completed");
		assert_true(kpi(outcome, "messages") == 20);
		assert_true(kpi(outcome, "messages_lost") == cases[i].lost);
		assert_true(kpi(outcome, "messages_cut") == cases[i].cut);
		assert_true(kpi(outcome, "messages_corrupted") == cases[i].corrupted);
		assert_true(kpi(outcome, "messages_duplicated") == cases[i].duplicated);
		outcome_close(outcome);
	}
}

/* Two clients of five requests each, in turn: what one sends or is sent is its own. */
TEST(rules_on_clients)
{
	static const char *const rules[] = {"from_nodes: [client 1]", "to_nodes: [client 1]",
		"message: request, from_nodes: [client 1], to_nodes: [1]",
		"message: reply, from_nodes: [1], to_nodes: [client 0, client 1]"};
	for (int i = 0; i < 4; i++) {
		struct outcome *outcome = run_text(
			"stop: {items: 10}\nvalidators: 2\nprotocol: none\n"
			"network: {latency: {kind: constant, value: 10 ms}}\n"
			"workload: {kind: requests, clients: 2, client_timeout: off, arrivals: {kind: regular, rate: 10 /s}}\n"
			"record: [decisions]\nfaults: [{kind: rule, action: drop, %s}]\n",
			rules[i]);
		assert_kpis(outcome, "decided = 5, messages_lost = 5");
		for (size_t row = 0; row < 10; row++) {
			bool answered = real_at(outcome, TABLE_DECISIONS, row, "decided_s") > 0;
			assert_true(answered == (int_at(outcome, TABLE_DECISIONS, row, "client") == 0));
		}
		outcome_close(outcome);
	}
}

/* Users copy names from the table of `run`. */
TEST(headings_are_names)
{
	assert_string_equal(kpi_called("latency ms"), "latency_mean_s");
	assert_string_equal(kpi_called("latency h"), "latency_mean_s");
	assert_string_equal(kpi_called("items/h"), "throughput_per_s");
	assert_string_equal(kpi_called("Leader Changes"), "leader_changes");
	assert_string_equal(kpi_called("attacks accepted %"), "false_accept_rate");
	assert_string_equal(kpi_called("lies accepted"), "lies accepted"); /* only stored files have this heading */
	assert_string_equal(kpi_called("throughput-per-s"), "throughput_per_s");
	assert_string_equal(kpi_called("unsafe"), "unsafe");
	assert_null(kpi_called(NULL));
}

TEST(a_kpi_names_the_parts_that_provide_it)
{
	static const char *const cases[][3] = {{"latency_mean_s"}, {"finality_mean_s", "gasper"},
		{"growth_per_s", "nakamoto", "authority"}, {"jobs_paid", "jobs"}, {"rewards_unclaimed", "rewards"}};
	struct kpi_list all;
	kpi_list_init(&all, NULL);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		const char *names[3], *const *wanted = cases[i] + 1;
		const int at = kpi_find(&all, cases[i][0]);
		assert_true(at >= 0);
		const size_t n = kpi_bringers(&all, (size_t)at, names, 3);
		assert_int_equal(n, (wanted[0] != NULL) + (wanted[1] != NULL));
		for (size_t k = 0; k < n; k++) {
			assert_string_equal(names[k], wanted[k]);
		}
		assert_int_equal(kpi_bringers(&all, (size_t)at, names, 1), n > 0);
	}
}

/* A report that is not a number has the score 0, which is below every threshold but 0. */
TEST(a_score_at_the_threshold_is_not_flagged)
{
#define NOT_NUMBERS \
	"stop: {items: 2}\nvalidators: 4\nprotocol: raft\nworkload: {kind: dimweight, quorum: n}\n" \
	"attacks: [{kind: not-a-number, nodes: [1]}]\n"
	assert_run(run_text(NOT_NUMBERS "scorer: {kind: mad, threshold: 0}\n"), "completed",
		"attackers_flagged = 0, flagged_f1 = 0");
	assert_run(run_text(NOT_NUMBERS "scorer: {kind: mad, threshold: 1e-9}\n"), "completed", "attackers_flagged = 1");
}

/* All items arrive while two leaders are down, so none has a usual latency. The replacements take 1 s and 2 s. */
TEST(an_outage_that_delays_all_predictions_lowers_the_availability)
{
	assert_run(
		run_text(
			"validators: 7\nprotocol: pbft\nworkload: dimweight\nstop: {items: 20}\nfaults: [{kind: crash, nodes: [0, 1]}]\n"),
		"completed", "outage_max_s > 3, availability < .3");
}

/* A job takes seconds without any outage. The pause takes the quorum away for 25 of 100 s. */
TEST(slow_items_neither_hide_nor_feign_an_outage)
{
#define JOBS "validators: 5\nprotocol: tendermint\nworkload: {kind: jobs, work: 6 s}\nstop: {time: 100 s}\n"
	assert_run(run_text(JOBS), "completed", "availability = 1");
	assert_run(run_text(JOBS "faults: [{kind: pause, nodes: [0, 1, 2], from: 30 s, until: 55 s}]\n"), "completed",
		"availability = .75 +- .02");
}

/* The isolated validator never answers its items, while the others answer theirs until the load ends. */
TEST(a_run_that_stalls_with_unanswered_items_has_no_perfect_service)
{
	assert_run(run_text("validators: 5\nprotocol: raft\nworkload: {kind: vector, arrivals: 100 /s}\nstop: {items: 30}\n"
						"faults: [{kind: isolate, nodes: [4]}]\n"),
		"stalled", "unanswered = 6, availability = nan, served_in_time = nan, within = .8 +- 1e-9");
}

/* Executing the requests of all clients takes 0.6 s, which is 60 message delays. */
TEST(slow_execution_is_no_outage_even_if_a_harmless_disturbance_comes_first)
{
#define SLOW_EXECUTION \
	"validators: 7\nprotocol: pbft\nnode: {execute: 20 ms}\nworkload: {kind: kv, clients: 30}\nstop: {time: 40 s}\n"
	assert_run(run_text(SLOW_EXECUTION "network: {loss: 1e-9}\n"), "completed", "availability = 1");
	assert_run(run_text(SLOW_EXECUTION "faults: [{kind: crash, nodes: [6]}]\n"), "completed", "availability = nan");
}
