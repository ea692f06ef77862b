/* Clients of a service that is down for a long time: each repeats one request at a constant interval, and has its answers
 * soon after the service is back. */
#include "study.h"

/* The validators lose all requests that they held. Client timeout: 0.5 s. */
TEST(answers_come_soon_after_a_crash_of_all)
{
	static const char *const protocols[] = {
		"central", "none", "raft", "pbft", "tendermint", "jolteon", "streamlet", "mysticeti"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: %s\nliveness_bound: off\nnetwork: {latency: 20 ms}\nstop: {time: 1020 s}\n"
			"workload: {kind: requests, clients: 3, outstanding: 5, client_timeout: 500 ms}\n"
			"faults: [{kind: crash, nodes: [0, 1, 2, 3], from: 5 s, until: 1005 s}]\n",
			protocols[i]);
		if (!(kpi(outcome, "recovery_s") < 2.5)) {
			print_error("%s\n", protocols[i]);
		}
		/* All 15 requests have waited for the same time, and for one timeout and a few round trips more. */
		assert_run(outcome, "completed", "recovery_s < 2.5, latency_max_s > 1000, latency_max_s < 1003");
	}
}

/* Answers take twice the client timeout. Clients adapt to that, and soon repeat nothing. */
TEST(an_overload_is_no_silence)
{
	static const char *const workloads[] = {"clients: 100", "outstanding: 100"};
	for (int i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: central\nnetwork: {latency: 1 ms}\nnode: {receive: 10 ms}\n"
			"stop: {items: 2000}\nworkload: {kind: requests, client_timeout: 500 ms, %s}\n",
			workloads[i]);
		assert_run(outcome, "completed", "latency_mean_s > 0.9, latency_mean_s < 1.6, client_messages < 6000");
	}
}

/* Requests arrive faster than validators can answer them. Repeated requests hardly lower the throughput. */
TEST(an_overload_does_not_feed_itself)
{
	static const char *const protocols[] = {"raft", "pbft", "jolteon", "mysticeti"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		double throughput[2];
		for (int repeats = 0; repeats < 2; repeats++) {
			struct outcome *outcome = run_text(
				"validators: 4\nprotocol: %s\nnetwork: {latency: 20 ms}\nnode: {send: 200 us, receive: 200 us}\n"
				"workload: {kind: requests, clients: 10, arrivals: {kind: regular, rate: 4000 /s}, client_timeout: %s}\n"
				"stop: {time: 10 s}\n",
				protocols[i], repeats ? "500 ms" : "off");
			throughput[repeats] = kpi(outcome, "throughput_per_s");
			outcome_close(outcome);
		}
		if (!(throughput[1] > 0.85 * throughput[0])) {
			print_error("%s: %g /s, and %g /s without repeated requests\n", protocols[i], throughput[1], throughput[0]);
			fail();
		}
	}
}

/* Clients have thousands of requests without an answer after an outage. Validators answer all of them within 15 s, which
 * would fail if the clients repeated them all at once. */
TEST(a_backlog_does_not_stop_the_service_again)
{
	static const char *const protocols[] = {"raft", "pbft", "tendermint"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		assert_run(run_text("validators: 4\nprotocol: %s\nnetwork: {latency: 20 ms}\nstop: {time: 27 s}\n"
							"node: {send: 200 us, receive: 200 us}\n"
							"workload: {kind: requests, clients: 10, arrivals: {kind: regular, rate: 1000 /s}}\n"
							"faults: [{kind: crash, nodes: [0, 1, 2, 3], from: 2 s, until: 12 s}]\n",
					   protocols[i]),
			"completed", "unanswered < 200");
	}
}

/* After an outage of 1.4 s, the client asks the crashed leader once more, and then another server after 0.6 s. */
TEST(an_outage_hardly_lengthens_timeouts)
{
	assert_run(run_text("seed: 7\nvalidators: 7\nprotocol: raft\nstop: {time: 12 s}\nworkload: requests\n"
						"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.2}}\n"
						"faults: [{kind: crash, nodes: [0], from: 4 s}]\n"),
		"completed", "recovered_s < 1.5");
}

/* Where clients choose a validator each, those of a crashed one wait once, and then ask another one first. */
TEST(clients_leave_a_crashed_validator)
{
	static const char *const protocols[] = {"mysticeti", "bullshark"};
	for (int i = 0; i < 2; i++) {
		assert_run(run_text("validators: 7\nprotocol: %s\nnetwork: {latency: 20 ms}\nstop: {time: 60 s}\n"
							"workload: {kind: requests, clients: 7, arrivals: {kind: regular, rate: 20 /s}}\n"
							"faults: [{kind: crash, nodes: [1, 2], from: 10 s}]\n",
					   protocols[i]),
			"completed", "served_in_time > 0.9, latency_mean_s < 0.5");
	}
}

/* Each validator's CPU is half busy with requests. A queue that stops for 5 s of 30 s delays the mean by 0.4 s, and by twice
 * as much if its backlog must pass that CPU. Clients that repeated the backlog would bury the validators. */
TEST(busy_validators_recover_from_an_outage)
{
	static const char *const protocols[] = {"pbft", "tendermint", "qbft", "hotstuff", "jolteon"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		for (int from_s = 0; from_s <= 2; from_s += 2) {
			assert_run(run_text("validators: 4\nprotocol: %s\nnode: {receive: 4 ms}\nstop: {items: 3000}\n"
								"workload: {kind: requests, arrivals: 100 /s}\n"
								"faults: [{kind: partition, groups: [[1, 2]], from: %d s, lasts: 5 s}]\n",
						   protocols[i], from_s),
				"completed", "unanswered = 0, latency_mean_s < 2");
		}
	}
}

/* Paused validators resume with long queues, so the first answers are rare. Clients that took these for a recovery would
 * send several times the load. The bound is that of the law of recovery. */
TEST(a_rare_answer_does_not_release_the_backlog)
{
	static const char *const protocols[] = {"mysticeti", "bullshark"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		assert_run(
			run_text("validators: 4\nprotocol: %s\nnetwork: {latency: 10 ms}\nnode: {receive: 8 ms}\n"
					 "workload: {kind: requests, clients: 4, arrivals: 180 /s}\nstop: {items: 6000, time: 100 s}\n"
					 "faults: [{kind: pause, nodes: [0, 1], from: 1 s, lasts: 8 s}]\n",
				protocols[i]),
			"completed", "unanswered = 0, latency_max_s < 29");
	}
}

/* In 20 s, the backoff alone would send each of the 50 requests six times to each of four validators. The client begins to probe
 * at its second timeout, once a second. A request to the coordinator gains nothing from a repetition, as one to all does. */
TEST(a_client_probes_before_its_first_answer)
{
	static const struct {
		const char *protocol, *sent;
	} cases[] = {{"central", "client_messages = 118 +- 2"}, {"tendermint", "client_messages = 472 +- 8"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *outcome = run_text("validators: 4\nprotocol: %s\nliveness_bound: off\nstop: {time: 20 s}\n"
										   "workload: {kind: requests, outstanding: 50, client_timeout: 500 ms}\n"
										   "faults: [{kind: crash, nodes: [0, 1, 2, 3], until: 30 s}]\n",
			cases[i].protocol);
		assert_run(outcome, "completed", cases[i].sent);
	}
}

/* The gateways of the validators that were cut off get their answers only when these validators have fetched all updates. */
TEST(central_catches_up_under_predictions)
{
	assert_run(run_text("validators: 5\nprotocol: central\nnetwork: {latency: 10 ms}\nnode: {receive: 4 ms}\n"
						"workload: {kind: vector, arrivals: 20 /s}\nstop: {items: 600}\n"
						"faults: [{kind: partition, groups: [[2, 3, 4]], from: 1 s, lasts: 7 s}]\n"),
		"completed", "unanswered = 0, latency_max_s < 26");
}
