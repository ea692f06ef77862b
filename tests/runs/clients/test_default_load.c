/* The default length of a run and its default clients. All expected values follow from the scenario's numbers. */
#include "study.h"

#include <math.h>

#define REQUESTS(more) "validators: 5\nprotocol: raft\nworkload: {kind: requests" more "}\n"

static const struct stop_settings *stop_of(const struct study *study, size_t point)
{
	return &scenario_point(study->file, point)->stop;
}

/* 1,000 items would arrive in 125 ms, and the last of them would be answered 120 ms later. */
TEST(a_high_load_reaches_a_steady_state)
{
	assert_run(run_text(REQUESTS(", arrivals: {kind: regular, rate: 8000 /s}") "network: {latency: 30 ms}\n"),
		"completed", "throughput_per_s = 8000 +- 100");
}

/* Each of the 500 clients gets an answer every 40 ms. Two rounds would not show that. */
TEST(each_client_of_a_closed_loop_sends_many_requests)
{
	assert_run(run_text(REQUESTS(", clients: 500")), "completed", "items = 10000, throughput_per_s = 12500 +- 250");
}

/* The requests of an outage are served afterwards, so the throughput is that of the arrivals. */
TEST(the_load_outlasts_an_outage)
{
	assert_run(
		run_text(REQUESTS(", arrivals: {kind: regular, rate: 200 /s}") "faults: [{kind: crash, nodes: [0, 1, 2], "
																	   "from: 12 s, until: 40 s}]\n"),
		"completed", "throughput_per_s = 200 +- 2, latency_max_s > 28");
}

TEST(a_closed_loop_reaches_a_late_fault)
{
	assert_run(run_text(REQUESTS("") "faults: [{kind: crash, nodes: leader, from: 700 s}]\n"), "completed",
		"leader_changes = 1, simulated_s = 1400 +- 1");
}

/* A halted system must not look like one whose time has run out. */
TEST(a_closed_loop_still_stalls)
{
	assert_run(
		run_text(REQUESTS("") "faults: [{kind: crash, nodes: [0, 1, 2], from: 3 s}]\n"), "stalled", "items < 80");
}

/* Requests leave every 40 ms, so the last of 25 leaves at 0.96 s. */
TEST(stop_arrivals_ends_a_closed_loop)
{
	assert_run(run_text(REQUESTS("") "stop: {arrivals: 0.99 s}\n"), "completed", "items = 25, decided = 25");
}

TEST(bursts_repeat_until_their_mean_rate_shows)
{
	assert_run(run_text(REQUESTS(", arrivals: {kind: burst, size: 1500, every: 30 s}")), "completed",
		"throughput_per_s = 50 +- 2.5");
}

/* Nothing fails, although the link carries 90 % of its capacity, and its batches take long. */
TEST(a_busy_narrow_link_is_no_outage)
{
	assert_run(run_text("validators: 3\nprotocol: raft\nnetwork: {bandwidth: 4 Mbit/s}\nstop: {time: 100 s}\n"
						"workload: {kind: requests, size: 5 kB, arrivals: 45 /s}\n"),
		"completed", "availability > .99");
}

/* The ramp alone brings 400 /s * 30 s / 2 items. */
TEST(a_ramp_reaches_its_end)
{
	assert_run(run_text(REQUESTS(", arrivals: {kind: ramp, end: 400 /s, over: 30 s}")), "completed",
		"items > 6000, simulated_s > 30");
}

TEST(a_drift_is_observed_for_half_of_the_run)
{
	assert_run(run_text("validators: 4\nprotocol: none\nworkload: {kind: dimweight, arrivals: 50 /s}\n"
						"predictor: {kind: linear, drift: {kind: jump, from: 45 s}}\n"),
		"completed", "simulated_s = 90 +- 1");
}

TEST(a_training_run_lasts_until_its_stop_time)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: central\nworkload: fltrain\nstop: {time: 20 s}\n");
	assert_kpis(outcome, "rounds > 200, training_s > 19.5");
	outcome_close(outcome);
}

/* A minute, unless it would have fewer than 500 or more than a million requests. */
TEST(each_point_has_the_length_of_its_own_load)
{
	struct study *study = study_open(REQUESTS("") "sweep: {workload.arrivals: [2 /s, 40 /s, 9000 /s, 50000 /s]}\n");
	static const int lengths_s[] = {250, 60, 60, 20};
	for (size_t point = 0; point < 4; point++) {
		assert_int_equal(stop_of(study, point)->arrivals_ns, lengths_s[point] * SIM_SECOND);
	}
	study_close(study);
}

TEST(a_load_includes_a_burst_of_any_size)
{
	struct study *study = study_open("validators: 4\nprotocol: none\n"
									 "workload: {arrivals: {kind: burst, size: 3000000, every: 7 s}}\n"
									 "sweep: {workload.kind: [kv, vector]}\n");
	for (size_t point = 0; point < 2; point++) {
		assert_int_equal(stop_of(study, point)->arrivals_ns, 14 * SIM_SECOND);
	}
	study_close(study);
}

/* The CPU executes 50 of the 200 requests in each second. The pause halves the answers during a load of 10 s. */
TEST(the_throughput_counts_only_the_answers_during_the_load)
{
	assert_run(run_text(REQUESTS(", arrivals: 200 /s, client_timeout: off") "node: {execute: 20 ms}\n"), "completed",
		"throughput_per_s = 50 +- 1, unanswered = 0");
	assert_run(
		run_text(REQUESTS(
			", arrivals: {kind: regular, rate: 20 /s}") "stop: {arrivals: 10 s}\n"
														"faults: [{kind: pause, nodes: [0, 1, 2], from: 5 s, until: 12 s}]\n"),
		"completed", "throughput_per_s = 10 +- .2, unanswered = 0");
}

/* 2 % of the requests are lost on their way, and the default timeout allows for seconds of sending. A request takes 50 ms. */
TEST(a_request_that_later_ones_overtake_is_sent_again_early)
{
	assert_run(
		run_text("validators: 3\nprotocol: raft\nnetwork: {bandwidth: 8 Mbit/s, loss: 0.02}\nstop: {time: 60 s}\n"
				 "workload: {kind: requests, clients: 1, size: 6 kB, arrivals: 25 /s}\n"),
		"completed", "latency_p99_s < 2");
}

/* The service works for the first half of the load. */
TEST(a_stalled_run_is_scored_over_the_time_of_its_load)
{
	assert_run(run_text(REQUESTS(", arrivals: 50 /s") "faults: [{kind: crash, nodes: [0, 1, 2], from: 80 s}]\n"),
		"stalled", "availability = .5 +- .01");
}

/* Links and CPUs are free, so the blocks between two stalls must carry the whole load. */
TEST(the_default_batch_outlasts_a_crashed_rotating_leader)
{
	assert_run(run_text("validators: 4\nprotocol: jolteon\nworkload: {kind: requests, arrivals: 900 /s}\n"
						"faults: [{kind: crash, nodes: [2]}]\nstop: {time: 40 s}\n"),
		"completed", "throughput_per_s > 810");
}

TEST(an_explicit_length_stays)
{
	struct study *study = study_open(
		REQUESTS("") "faults: [{kind: crash, nodes: [3], from: 900 s}]\nstop: {items: 7}\n");
	assert_int_equal(stop_of(study, 0)->items, 7);
	assert_int_equal(stop_of(study, 0)->arrivals_ns, SIM_NEVER);
	study_close(study);
}

/* A retransmission can overtake a late message, so a fault in the last moment would otherwise speed up the whole run. */
TEST(an_idle_fault_changes_nothing_under_heavy_tails)
{
	double latencies_s[2];
	for (size_t i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			REQUESTS("") "network: {latency: {kind: lognormal, median: 5 ms, sigma: 1.4}}\n"
						 "stop: {items: 200}\nfaults: [%s]\n",
			i == 0 ? "" : "{kind: loss, probability: 0.5, from: 1000 s}");
		latencies_s[i] = kpi(outcome, "latency_mean_s");
		outcome_close(outcome);
	}
	assert_true(latencies_s[0] == latencies_s[1]);
}

/* Each item needs one update for each of the four other validators. */
TEST(an_idle_coordinator_rarely_repeats_its_update)
{
	assert_run(run_text("validators: 5\nprotocol: central\nnetwork: {repetitions: always}\nstop: {items: 200}\n"
						"workload: {kind: requests, arrivals: 1 /s}\n"),
		"completed", "messages_per_item = 4 +- 0.3");
}

/* A quorum is in the leader's region, so only the third client has to wait for its round trip, of 119 ms. */
TEST(the_default_clients_are_in_all_places)
{
	assert_run(run_text("validators: 3\nprotocol: raft\nstop: {items: 30}\nworkload: {kind: requests, arrivals: 1 /s}\n"
						"network: {latency: {kind: regions, matrix: aws-bftsmart, place: [usw2, usw2, euw1]}}\n"),
		"completed", "latency_mean_s = .04 +- .003");
}

TEST(the_default_clients_reveal_a_weak_isolation)
{
	assert_run(run_text("validators: 3\nprotocol: central\nstop: {items: 300}\n"
						"workload: {kind: transactions, isolation: read-committed}\n"),
		"", "anomalies > 0");
}
