/* How Raft repairs a lost message (`retransmit`). With delays of 10 ms, a round trip takes 20 ms, and a server waits 22.5 ms
 * for an answer. */
#include "study.h"

#include <math.h>
#include <stdio.h>

#define ONE_WRITE "workload: {kind: requests}\nstop: {items: 1}"
#define TWO_WRITES "workload: {kind: requests, clients: 2}\nstop: {items: 2}" /* client 1 asks validator 1 */
#define ONE_READ "workload: {kind: kv, reads: 1, clients: 1}\nstop: {items: 1}"
#define TWO_READS "workload: {kind: kv, reads: 1, clients: 2}\nstop: {items: 2}"
/* Servers repeat messages only in runs that can lose some. */
#define NO_LOSS "{kind: loss, probability: 1e-12}"

/* Nothing follows the lost message, so that no later one reveals the loss. */
TEST(a_lost_last_message_costs_one_wait)
{
	static const struct {
		const char *protocol, *workload, *lost;
		double latency_ms;
	} cases[] = {
		{"", ONE_WRITE, "message: append-entries, until: 11 ms", 40 + 22.5},
		{"", ONE_WRITE, "message: append-answer, until: 21 ms", 40 + 22.5},
		{", election_timeout: [50 s, 99 s]", ONE_WRITE, "message: append-entries, until: 11 ms", 40 + 22.5},
		{", heartbeat: off", ONE_WRITE, "message: append-entries, until: 11 ms", 40 + 22.5},
		/* The first two repetitions are lost too. */
		{"", ONE_WRITE, "message: append-entries, until: 80 ms", 40 + 22.5 + 45 + 90},
		{", retransmit: 30 ms", ONE_WRITE, "message: append-entries, until: 80 ms", 40 + 3 * 30},
		/* The first wait allows for two writes. */
		{", write_delay: 4 ms", ONE_WRITE, "message: append-entries, until: 11 ms", 44 + 28 * 9.0 / 8},
		/* The notice of the commit, and the forwarded request. */
		{", forward: on", TWO_WRITES, "message: append-entries, from: 39 ms, until: 41 ms", 60 + 22.5},
		{", forward: on", TWO_WRITES, "message: request, from_nodes: [1], nth: 1", 60 + 22.5},
		{", reads: index", ONE_READ, "message: confirm, until: 11 ms", 40 + 22.5},
		{", reads: index", ONE_READ, "message: confirm-answer, until: 21 ms", 40 + 22.5},
		/* The answer to a request for a read index takes two round trips. */
		{", reads: index, forward: on", TWO_READS, "message: read-index, from_nodes: [1], nth: 1", 60 + 45},
		{", reads: index, forward: on", TWO_READS, "message: read-index-answer, to_nodes: [1], nth: 1", 60 + 45},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *outcome = run_text("validators: 3\nprotocol: {kind: raft%s}\nnetwork: {latency: 10 ms}\n%s\n"
										   "faults: [{kind: rule, action: drop, %s}]\n",
			cases[i].protocol, cases[i].workload, cases[i].lost);
		double latency_ms = 1000 * kpi(outcome, "latency_max_s");
		outcome_close(outcome);
		if (!(fabs(latency_ms - cases[i].latency_ms) < 1e-6)) {
			fail_msg("case %zu took %g ms instead of %g ms", i, latency_ms, cases[i].latency_ms);
		}
	}
}

/* Six repetitions span only 28 ms here. Each wait is as long as all earlier ones together. */
TEST(a_burst_of_losses_costs_at_most_twice_its_length)
{
	static const int bursts_ms[] = {10, 50, 400};
	for (size_t i = 0; i < 3; i++) {
		struct outcome *outcome = run_text("validators: 3\nprotocol: {kind: raft, election_timeout: [50 s, 99 s]}\n"
										   "network: {latency: 0.2 ms}\n" ONE_WRITE
										   "\nfaults: [{kind: loss, probability: 1, until: %d ms}]\n",
			bursts_ms[i]);
		assert_true(1000 * kpi(outcome, "latency_max_s") <= 2 * bursts_ms[i] + 2);
		outcome_close(outcome);
	}
}

/* The KPI with the default of `retransmit`, divided by the KPI without repetitions. */
static double ratio_to_off(const char *name, const char *protocol, const char *rest)
{
	double values[2];
	for (int i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			"protocol: {kind: raft, retransmit: %s%s}\n%s\n", i == 0 ? "auto" : "off", protocol, rest);
		values[i] = kpi(outcome, name);
		outcome_close(outcome);
	}
	return values[0] / values[1];
}

/* The round trips exceed the first wait, and no server notices: not even a timer expires. */
TEST(reliable_links_need_no_repetitions)
{
	assert_true(
		ratio_to_off("events", ", forward: on, reads: index",
			"validators: 5\nnetwork: {latency: {kind: lognormal, median: 2 ms, sigma: 1.5}, bandwidth: 1 Mbit/s, "
			"repetitions: with-faults}\nworkload: {kind: kv, reads: 0.5, clients: 20}\nstop: {items: 500}") == 1);
}

/* Validator 1 is ten times nearer than the network's longest delay, and validator 2 is down. */
TEST(the_wait_follows_the_round_trips_of_each_server)
{
	assert_run(run_text("validators: 3\nprotocol: raft\nnetwork: {latency: 10 ms}\nworkload: requests\n"
						"stop: {items: 600}\nwarmup: 1500 ms\nfaults:\n"
						"  - {kind: slow-link, factor: 0.1}\n  - {kind: crash, nodes: [2]}\n"
						"  - {kind: rule, message: append-answer, action: drop, from: 2 s, until: 2003500 us}\n"),
		"completed", "latency_max_s = .00625 +- 1e-9");
}

/* Each repetition carries the later entries too. With one repair in each round trip, the latency would grow without bound. */
TEST(several_losses_in_one_round_trip_are_repaired_together)
{
	assert_run(run_text("validators: 3\nprotocol: raft\nnetwork: {latency: 50 ms}\nstop: {items: 4000}\n"
						"workload: {kind: requests, arrivals: 1000 /s}\n"
						"faults: [{kind: loss, probability: 0.05}, {kind: crash, nodes: [2]}]\n"),
		"completed", "latency_mean_s < .3");
}

/* The follower lacks 2,000 entries of 144 bytes. A heartbeat finds it within 50 ms, and parts of 128 and 256 KiB follow. With
 * 256 entries in each round trip, its client would wait for more than 400 ms. */
TEST(a_returning_follower_catches_up_in_few_round_trips)
{
	assert_run(
		run_text("validators: 3\nprotocol: {kind: raft, forward: on, heartbeat: 50 ms}\nnetwork: {latency: 25 ms}\n"
				 "workload: {kind: requests, clients: 3, arrivals: 750 /s, client_timeout: off}\n"
				 "warmup: 5 s\nstop: {time: 6 s}\nfaults: [{kind: crash, nodes: [1], from: 1 s, until: 5 s}]\n"),
		"", "latency_max_s < .25");
}

TEST(late_messages_are_hardly_ever_repeated)
{
	static const char *const faults[] = {
		"{kind: slow-link, delay: 100 ms, from: 1 s}",
		"{kind: slow-link, delay: {kind: exponential, mean: 30 ms}}",
		"{kind: reorder, probability: 0.1, delay: 100 ms, among: all}",
		"{kind: slow-node, nodes: [0, 1], delay: 1 ms}",
		"{kind: slow-disk, nodes: [1, 2, 3], delay: 50 ms}",
		"{kind: pause, nodes: [0, 1, 2], every: 1 s, lasts: 50 ms}",
		"{kind: crash, nodes: [4], from: 1 s}",
	};
	static const char *const protocols[] = {
		", write_delay: 1 ms, reads: index", ", write_delay: 1 ms, reads: index, forward: on"};
	for (size_t i = 0; i < 2 * sizeof(faults) / sizeof(faults[0]); i++) {
		char rest[300];
		snprintf(rest, sizeof(rest),
			"validators: 5\nnetwork: {latency: 2 ms}\nworkload: {kind: kv, reads: 0.3, clients: 4, arrivals: 20 /s}\n"
			"stop: {items: 600}\nfaults: [%s, " NO_LOSS "]",
			faults[i / 2]);
		double ratio = ratio_to_off("messages", protocols[i % 2], rest);
		if (!(ratio <= 1.05)) {
			fail_msg("%s%s: %g times the messages", faults[i / 2], protocols[i % 2], ratio);
		}
	}
}

/* A batch takes 3.2 s to reach all followers, which is 800 round trips. */
TEST(a_large_batch_on_a_narrow_link_is_sent_once)
{
	assert_true(ratio_to_off("bytes", "",
					"validators: 5\nnetwork: {latency: 2 ms, bandwidth: 10 Mbit/s}\nstop: {items: 10}\n"
					"workload: {kind: requests, size: 1 MB}\nfaults: [" NO_LOSS "]") < 1.001);
}

TEST(repetitions_leave_a_saturated_leader_its_throughput)
{
	static const char *const limits[] = {"network: {latency: 1 ms}\nnode: {receive: 200 us, send: 50 us}",
		"network: {latency: 20 ms, bandwidth: 10 Mbit/s}"};
	for (size_t i = 0; i < 2; i++) {
		char rest[300];
		snprintf(rest, sizeof(rest),
			"validators: 9\n%s\nworkload: {kind: requests, clients: 200, size: 1 kB}\nstop: {items: 4000}\n"
			"faults: [{kind: loss, probability: 0.01}]",
			limits[i]);
		assert_true(ratio_to_off("throughput_per_s", ", batch: 4", rest) >= .95);
	}
}

/* The attacker withholds its answers, repeats old ones, or acknowledges entries that it lacks. As a leader, it ignores
 * forwarded requests. */
TEST(an_attacker_cannot_multiply_the_messages)
{
	static const char *const attacks[] = {"{kind: withhold, nodes: [1]}", "{kind: silent, nodes: [1]}",
		"{kind: replay, nodes: [1]}", "{kind: replay, nodes: [1]}, {kind: withhold, nodes: [1]}",
		"{kind: false-ack, nodes: [1]}", "{kind: censor, nodes: [0], of: [client 2]}"};
	for (size_t i = 0; i < 2 * sizeof(attacks) / sizeof(attacks[0]); i++) {
		char rest[300];
		snprintf(rest, sizeof(rest),
			"validators: 5\nnetwork: {latency: 1 ms}\nworkload: {kind: requests, clients: 5, arrivals: 20 /s}\n"
			"stop: {time: 10 s}\nattacks: [%s]",
			attacks[i / 2]);
		double ratio = ratio_to_off("messages", i % 2 == 0 ? "" : ", forward: on", rest);
		if (!(ratio <= 1.1)) {
			fail_msg("case %zu: %g times the messages", i, ratio);
		}
	}
}

/* From 1 s on, the leader is down or receives no answers, and an attacker repeats its old messages. A leader without answers
 * steps down after an election timeout and a heartbeat interval, and a follower then waits for at most 2 s. */
TEST(repetitions_delay_no_election)
{
	static const struct {
		const char *fault, *outage;
	} cases[] = {{"crash, nodes: [0]", "outage_max_s < 2.1"}, {"cut, to_nodes: [0]", "outage_max_s < 3.5"}};
	for (size_t i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			"validators: 5\nprotocol: {kind: raft, forward: on}\nnetwork: {latency: 10 ms}\nstop: {time: 8 s}\n"
			"workload: {kind: requests, clients: 5, arrivals: 100 /s}\nattacks: [{kind: replay, nodes: [1]}]\n"
			"faults: [{kind: %s, from: 1 s}]\n",
			cases[i].fault);
		assert_kpis(outcome, "leader_changes = 1");
		assert_run(outcome, "", cases[i].outage);
	}
}
