/* The default batch, the default timeouts and the end of a run must not hide what a scenario studies. */
#include "study.h"

/* Four copies of a request take 32 ms, so the load uses half of the leader's link. An outage of a few seconds leaves a backlog
 * that the other half clears long before the end. Timeouts for batches of 4 MiB would be above 16 s. */
TEST(timeouts_follow_a_light_load_on_slow_links)
{
	static const char *const protocols[] = {"raft", "pbft"};
	for (size_t i = 0; i < 2; i++) {
		assert_run(run_text("validators: 5\nprotocol: %s\nnetwork: {bandwidth: 20 Mbit/s}\nstop: {time: 40 s}\n"
							"workload: {kind: requests, size: 20 kB, arrivals: {kind: regular, rate: 15 /s}}\n"
							"faults: [{kind: crash, nodes: leader, from: 5 s}]\n",
					   protocols[i]),
			"completed", "outage_max_s < 5, throughput_per_s = 15 +- .2");
	}
}

/* A request waits for at most one instance, and is decided in the next. An instance of Tendermint takes three delays, and the
 * client adds two, so 0.8 s are the limit. Batches of 400 would serve only 1,333 requests per second. */
TEST(the_default_batch_holds_the_load)
{
	static const char *const loads[] = {"arrivals: 3000 /s", "arrivals: {kind: burst, size: 1500, every: 1 s}",
		"arrivals: {kind: ramp, start: 3000 /s, end: 100 /s, over: 3 s}", "outstanding: 2000"};
	for (size_t i = 0; i < 4; i++) {
		assert_run(run_text("validators: 4\nprotocol: tendermint\nnetwork: {latency: 100 ms}\nstop: {time: 3 s}\n"
							"workload: {kind: requests, clients: 1, %s}\n",
					   loads[i]),
			"completed", "latency_max_s < .801");
	}
}

/* The client asks after ten delays, and the backups then wait for the view timeout: 90 ms, and a few delays. */
TEST(a_short_view_timeout_shows_in_the_outage)
{
	static const char *const text =
		"validators: 4\nprotocol: {kind: pbft, view_timeout: 80 ms}\nnetwork: {latency: 1 ms}\nstop: {time: 2 s}\n"
		"workload: {kind: requests, clients: 1, client_timeout: %s}\nfaults: [{kind: crash, nodes: leader, from: 0.5 s}]\n";
	assert_run(run_text(text, "auto"), "completed", "outage_max_s = .095 +- .005");
	assert_run(run_text(text, "500 ms"), "completed", "outage_max_s = .59 +- .01");
}

/* With the default timeouts, the backups hear of the request after 11 delays, and change the view after 1 s and two more
 * delays. The request then takes three more. */
TEST(the_client_adds_little_to_the_outage_of_pbft)
{
	assert_run(run_text("validators: 4\nprotocol: pbft\nworkload: requests\nstop: {time: 3 s}\n"
						"faults: [{kind: crash, nodes: leader, from: 1 s}]\n"),
		"completed", "outage_max_s = 1.16 +- .011");
}

/* The client asks every ten delays, and needs six more for the hint and the request. */
TEST(a_client_finds_the_new_leader_of_raft_soon_after_its_election)
{
	for (unsigned seed = 1; seed <= 10; seed++) {
		struct outcome *outcome = run_text(
			"seed: %u\nvalidators: 5\nprotocol: raft\nworkload: requests\nstop: {time: 6 s}\n"
			"faults: [{kind: crash, nodes: leader, from: 1 s}]\n",
			seed);
		assert_true(kpi(outcome, "outage_max_s") < kpi(outcome, "election_mean_s") + .3);
		outcome_close(outcome);
	}
}

/* A request or its reply is lost in 1 - 0.95^2 of the attempts, and each failure costs 100 ms instead of 500 ms. */
TEST(a_lost_request_costs_ten_delays)
{
	assert_run(run_text("validators: 5\nprotocol: raft\nworkload: requests\nnetwork: {loss: 0.05}\n"), "completed",
		"latency_mean_s = .051 +- .005");
}

/* Many clients must not bury a leader that is slow, paused or busy. An explicit timeout sends no early copies. */
TEST(early_copies_do_not_feed_a_queue)
{
	static const char *const cases[][2] = {
		{"protocol: raft\nfaults: [{kind: slow-node, nodes: leader, delay: 5 ms, from: 0.2 s}]", "clients: 50"},
		{"protocol: pbft\nnode: {receive: 100 us}\nfaults: [{kind: pause, nodes: leader, from: 1 s, lasts: 800 ms}]",
			"clients: 100"},
		{"protocol: pbft\nnode: {receive: 100 us}\nfaults: [{kind: loss, probability: 0.001, among: all}]",
			"clients: 200, arrivals: 9000 /s"}};
	for (size_t i = 0; i < 3; i++) {
		double n_decided[2];
		for (int is_explicit = 0; is_explicit < 2; is_explicit++) {
			struct outcome *outcome = run_text("validators: 4\nnetwork: {latency: 1 ms}\nstop: {time: 3 s}\n%s\n"
											   "workload: {kind: requests, %s, client_timeout: %s}\n",
				cases[i][0], cases[i][1], is_explicit ? "500 ms" : "auto");
			n_decided[is_explicit] = kpi(outcome, "decided");
			outcome_close(outcome);
		}
		assert_true(n_decided[0] > .95 * n_decided[1]);
	}
}

/* 1,000 requests take 18 and 17 minutes. */
TEST(a_slow_system_gets_the_time_for_all_requests_of_a_waiting_client)
{
	static const char *const causes[] = {"protocol: hotstuff\nnetwork: {latency: 120 ms}",
		"protocol: {kind: pbft, window: 200}\nattacks: [{kind: slow-primary, nodes: [0]}]"};
	for (size_t i = 0; i < 2; i++) {
		assert_run(run_text("validators: 4\nworkload: requests\n%s\n", causes[i]), "completed",
			"decided = 1000, simulated_s > 900");
	}
}

/* The followers elect a leader within 120 ms, and the client asks at least every 50 ms. */
TEST(a_short_election_timeout_shows_in_the_outage)
{
	assert_run(
		run_text(
			"validators: 3\nprotocol: {kind: raft, election_timeout: [80 ms, 120 ms]}\nstop: {time: 2 s}\n"
			"network: {latency: 1 ms}\nworkload: {kind: requests, clients: 1, arrivals: {kind: regular, rate: 50 /s}}\n"
			"faults: [{kind: crash, nodes: leader, from: 0.51 s}]\n"),
		"completed", "outage_max_s < .25");
}

/* A leader that keeps replying gets no early retransmissions, however long its queue is. */
TEST(a_short_election_timeout_adds_no_load)
{
	static const char *const text =
		"validators: 3\nprotocol: {kind: raft, election_timeout: [150 ms, 300 ms]}\nstop: {time: 3 s}\n"
		"network: {latency: 1 ms}\nnode: {receive: 1 ms}\n"
		"workload: {kind: requests, clients: 1, arrivals: 1100 /s, client_timeout: %s}\n";
	struct outcome *early = run_text(text, "auto"), *late = run_text(text, "500 ms");
	assert_true(kpi(early, "throughput_per_s") > .97 * kpi(late, "throughput_per_s"));
	outcome_close(early);
	outcome_close(late);
}

/* Validator 2 never hears of the others' numbers, and they never hear of its own. Each of the three clients broadcasts ten, so
 * the reads miss 10 + 10 + 20. */
TEST(final_reads_follow_the_end_of_the_time)
{
	static const char *const text =
		"validators: 3\nprotocol: none\nstop: {time: 3.05 s}\nworkload: {kind: broadcast, clients: 3%s}\n"
		"faults: [{kind: partition, groups: [[0, 1], [2]]}]\n";
	struct outcome *open = run_text(text, ", arrivals: {kind: regular, rate: 10 /s}");
	assert_kpis(open, "undelivered = 40, throughput_per_s = 10 +- .2");
	outcome_close(open);
	/* A request takes two delays of 10 ms, so each client begins 153. */
	struct outcome *closed = run_text(text, "");
	assert_kpis(closed, "undelivered = 612, throughput_per_s = 150 +- 1");
	outcome_close(closed);
}

/* A validator sends 200 replies of 128 B in each round, which take 102 ms. If a proposal waited behind them, a round would take
 * that long in addition to its three delays. */
TEST(a_proposal_does_not_wait_behind_replies)
{
	static const char *const protocols[] = {"tendermint", "qbft"};
	for (size_t i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: {kind: %s, batch: 200}\nstop: {time: 30 s}\nnetwork: {latency: 150 ms, bandwidth: 2 Mbit/s}\n"
			"workload: {kind: requests, clients: 4, outstanding: 150, client_timeout: off}\n",
			protocols[i]);
		const double copy_s = 200 * 40 * 8 / 2e6; /* of the proposal */
		assert_true(30 / kpi(outcome, "instances") < 3 * .15 + 4 * copy_s + .03);
		outcome_close(outcome);
	}
}

/* Four copies of a request take 32 ms, so the load uses 45 % of a leader's link, and the rest can clear any backlog. */
TEST(a_light_load_on_slow_links_recovers_from_a_fault)
{
	static const char *const cases[][2] = {{"raft", "partition, groups: [[0, 1], [2, 3], [4]]"},
		{"pbft", "partition, groups: [[0, 1], [2, 3], [4]]"}, {"qbft", "crash, nodes: [2]"},
		{"tendermint", "crash, nodes: [2]"}};
	for (size_t i = 0; i < 4; i++) {
		assert_run(run_text("validators: 5\nprotocol: %s\nnetwork: {bandwidth: 20 Mbit/s}\nstop: {time: 500 s}\n"
							"workload: {kind: requests, size: 20 kB, arrivals: {kind: regular, rate: 14 /s}}\n"
							"faults: [{kind: %s, from: 10 s, lasts: 70 s}]\n",
					   cases[i][0], cases[i][1]),
			"completed", "throughput_per_s = 14 +- .2");
	}
}

/* With all requests in one block, the links would be idle while that block becomes final. */
TEST(a_closed_loop_keeps_a_pipeline_full)
{
	static const char *const protocols[] = {"chained-hotstuff", "jolteon"};
	static const char *const text =
		"validators: 4\nprotocol: {kind: %s%s}\nnetwork: {latency: 80 ms, bandwidth: 20 Mbit/s}\nstop: {time: 40 s}\n"
		"workload: {kind: requests, size: 500 B, clients: 8, outstanding: 200}\n";
	for (size_t i = 0; i < 2; i++) {
		struct outcome *fitted = run_text(text, protocols[i], "");
		struct outcome *whole = run_text(text, protocols[i], ", batch: 1600");
		assert_true(kpi(fitted, "throughput_per_s") > 1.1 * kpi(whole, "throughput_per_s"));
		outcome_close(fitted);
		outcome_close(whole);
	}
}
