/* What deployed programs do: forwarding in Raft, connections, the places of clients, and the time to execute. */
#include "study.h"

#define RAFT "validators: 3\nprotocol: {kind: raft, forward: on, reads: index, heartbeat: 10 ms}\n"

/* The round trip is twice the heartbeat. */
static struct outcome *run_beside(int server, int n_clients, int reads)
{
	return run_text(RAFT "network: {latency: 10 ms, clients: {beside: [%d]}}\nstop: {time: 1 s}\nwarmup: 200 ms\n"
						 "workload: {kind: kv, clients: %d, reads: %d}\n",
		server, n_clients, reads);
}

TEST(a_follower_adds_a_round_trip)
{
	for (int reads = 0; reads < 2; reads++) {
		assert_run(run_beside(0, 1, reads), "completed", "latency_mean_s = .02 +- 1e-9");
		assert_run(run_beside(2, 1, reads), "completed", "latency_mean_s = .04 +- 1e-9");
	}
}

TEST(reads_wait_for_the_open_read_index)
{
	assert_run(run_beside(0, 4, 1), "completed", "latency_mean_s = .04 +- 1e-9");
	assert_run(run_beside(1, 4, 1), "completed", "latency_mean_s = .08 +- 1e-9");
}

/* Later entries are always under way. */
TEST(followers_learn_each_commit_at_once)
{
	assert_run(run_text(RAFT "network: {latency: 10 ms, clients: {beside: [1]}}\nstop: {items: 100}\n"
							 "workload: {kind: requests, arrivals: {kind: poisson, rate: 200 /s}}\n"),
		"completed", "latency_mean_s = .04 +- 1e-9");
}

TEST(forwarding_survives_faults)
{
	static const char *const faults[] = {"crash, nodes: leader, from: 100 ms", "isolate, nodes: [1], until: 3 s",
		"crash, nodes: [1], from: 110 ms, until: 115 ms", "loss, probability: 0.2, among: all"};
	for (size_t i = 0; i < sizeof(faults) / sizeof(faults[0]); i++) {
		assert_run(
			run_text(RAFT "stop: {items: 60}\nworkload: {kind: kv, clients: 3, conflict: 1}\nfaults: [{kind: %s}]\n",
				faults[i]),
			"completed", "decided = 60");
	}
}

/* The first answer is lost, and no client repeats its request. */
TEST(a_server_asks_again_for_a_read_index)
{
	assert_run(run_text(RAFT "network: {clients: {beside: [1]}}\nstop: {items: 2}\n"
							 "workload: {kind: kv, reads: 1, client_timeout: off}\n"
							 "faults: [{kind: rule, message: read-index-answer, nth: 1, action: drop}]\n"),
		"completed", "decided = 2, messages_lost = 1");
}

TEST(a_slow_leader_gives_its_own_clients_true_answers)
{
	assert_run(run_text(RAFT "stop: {items: 10}\nworkload: requests\n"
							 "attacks: [{kind: slow-primary, nodes: [0], delay: 5 ms}]\n"),
		"completed", "decided = 10");
}

/* Round trips: 2 ms of its own, 140.93 ms to server 1, and 119.17 ms from there to the others. */
TEST(a_client_asks_the_nearest_server)
{
	assert_run(run_text(RAFT "stop: {items: 5}\nworkload: requests\n"
							 "network: {latency: {kind: regions, matrix: aws-bftsmart, place: [euw1, usw2, euw1]},\n"
							 "  clients: {regions: [apse2], latency: 1 ms}}\n"),
		"completed", "latency_mean_s = .2621 +- 1e-9");
}

TEST(clients_need_a_place_or_a_delay)
{
	assert_null(study_try(RAFT "workload: requests\nnetwork: {clients: {beside: []}}\n"));
	assert_null(study_try(RAFT "workload: requests\nnetwork: {clients: {}}\n"));
}

TEST(connections_repair_losses_for_a_protocol_without_repetitions)
{
	assert_run(
		run_text(
			"validators: 4\nprotocol: central\nstop: {items: 50}\nworkload: {kind: requests, client_timeout: off}\n"
			"network: {loss: 0.2, transport: tcp}\n"),
		"completed", "decided = 50, messages_lost = 0, latency_mean_s > .05");
}

/* The request needs ten windows. A slow link delays each of them while it lasts, and a rule delays the request once. */
TEST(delays_of_faults_and_windows)
{
	static const struct {
		const char *fault, *expected;
	} cases[] = {{"slow-link, to_nodes: [0], delay: 1 s", "latency_mean_s = 10.2 +- 1e-9"},
		{"slow-link, to_nodes: [0], factor: 101, until: 1500 ms", "latency_mean_s = 2.2 +- 1e-9"},
		{"rule, message: request, action: delay, delay: 1 s", "latency_mean_s = 1.02 +- 1e-9"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		assert_run(
			run_text("validators: 1\nprotocol: central\nstop: {items: 1}\nnetwork: {transport: {window: 10 kB}}\n"
					 "workload: {kind: requests, size: 99 kB, client_timeout: off}\nfaults: [{kind: %s}]\n",
				cases[i].fault),
			"completed", cases[i].expected);
	}
}

TEST(execution_limits_the_throughput)
{
	static const char *const protocols[] = {"raft", "{kind: pbft, window: 200, tentative: on}"};
	for (size_t i = 0; i < 2; i++) {
		assert_run(run_text("validators: 4\nprotocol: %s\nstop: {time: 2 s}\nnode: {execute: 10 ms}\n"
							"workload: {kind: kv, reads: 0, clients: 16}\n",
					   protocols[i]),
			"completed", "throughput_per_s = 95 +- 5, processor_busy > .9");
	}
}
