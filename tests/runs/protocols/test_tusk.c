/* What asynchrony buys: Tusk and other protocols under an adversary that holds back messages. And answers by the proposer
 * alone, as in the benchmarks of these protocols. */
#include "study.h"

static struct outcome *run_against(const char *protocol, const char *fault)
{
	return run_text("validators: 7\nprotocol: %s\nnetwork: {latency: {kind: normal, mean: 20 ms, sd: 2 ms}}\n"
					"workload: {kind: requests, clients: 7, arrivals: {kind: regular, rate: 10 /s}}\n"
					"stop: {time: 8 s}\nfaults: [{kind: asynchrony, %s}]\n",
		protocol, fault);
}

TEST(only_tusk_withstands_an_adversary_against_leaders)
{
	static const char *const protocols[] = {"raft", "pbft", "tendermint", "jolteon", "mysticeti", "bullshark"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		assert_run(run_against(protocols[i], "schedule: against-leaders"), "completed", "decided = 0");
	}
	assert_run(run_against("tusk", "schedule: against-leaders"), "completed",
		"decided > 70, latency_mean_s < 0.7, leaders_skipped > 0");
}

/* The same delays do little harm if the adversary does not aim them. */
TEST(random_victims)
{
	assert_run(run_against("bullshark", "schedule: at-random"), "completed", "decided > 70, leaders_skipped > 0");
}

/* PBFT's primary keeps its place if its messages are held for less than the timeout. An answer takes five delays of 20 ms,
 * and at most 300 ms more. */
TEST(messages_are_held_for_a_limited_time)
{
	assert_run(run_against("{kind: pbft, window: 200}", "delay: 300 ms"), "completed",
		"decided > 70, leader_changes = 0, latency_mean_s > 0.2, latency_max_s < 0.42");
}

/* Without client timeouts and with a patient primary, only the held messages can lead to the first answers. */
TEST(the_end_releases_all_messages)
{
	assert_run(run_text("validators: 4\nprotocol: {kind: pbft, view_timeout: 20 s}\nnetwork: {latency: 10 ms}\n"
						"workload: {kind: requests, clients: 1, client_timeout: off}\nstop: {items: 1}\n"
						"faults: [{kind: asynchrony, until: 100 ms}]\n"),
		"completed", "latency_max_s = 0.14 +- 1e-9");
}

/* Each request has one answer instead of n, also with weights. After a crash, clients turn to another validator. */
TEST(the_proposer_replies)
{
	static const char *const protocols[] = {"mysticeti", "bullshark", "tusk", "tusk, power: [2, 1, 1, 2]"};
	static const char text[] = "validators: 4\nprotocol: {kind: %s, replies: %s}\nnetwork: {latency: 10 ms}\n"
							   "workload: {kind: kv, clients: 4}\nstop: {items: 40}\nfaults: [%s]\n";
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		assert_run(run_text(text, protocols[i], "all", ""), "completed", "client_messages = 200");
		assert_run(run_text(text, protocols[i], "proposer", ""), "completed", "client_messages = 80");
		assert_run(run_text(text, protocols[i], "proposer", "{kind: crash, nodes: [1], from: 45 ms}"), "completed",
			"decided = 40");
	}
}

TEST(one_reply_is_no_quorum_of_two)
{
	static const char text[] =
		"validators: 4\nprotocol: {kind: tusk, replies: %s}\nworkload: {kind: requests, reply_quorum: 2}\n";
	assert_null(study_try(text, "proposer"));
	study_close(study_open(text, "all"));
}

/* Validator 2 gets no certificate, abandons its block, and learns that it leads before it makes another one. */
TEST(a_view_never_falls)
{
	assert_run(run_text("seed: 675675\nvalidators: 6\nprotocol: tusk\nnetwork: {latency: 10 ms}\nstop: {items: 18}\n"
						"workload: {kind: kv, clients: 4, conflict: 1, arrivals: {kind: poisson, rate: 13.8 /s}}\n"
						"faults: [{kind: cut, from_nodes: [2], to_nodes: [4, 0, 5], from: 160 ms}]\n"),
		"completed", "decided = 18");
}
