/* PBFT with `window: auto`: when the primary proposes, and what follows from that. */
#include "study.h"

/* The primary's own prediction starts an instance. The other twelve arrive one delay later, and share a second one. An instance
 * takes 2 n (n - 1) = 312 messages. A short `batch_delay` changes nothing. */
TEST(an_item_takes_two_instances)
{
	static const char *const delays[] = {"0 s", "1 us"};
	for (size_t i = 0; i < 2; i++) {
		assert_run(
			run_text("validators: 13\nprotocol: {kind: pbft, batch_delay: %s}\nnetwork: {latency: 7 ms}\n"
					 "workload: {kind: vector, quorum: n, arrivals: {kind: regular, rate: 2 /s}}\nstop: {items: 5}\n",
				delays[i]),
			"completed", "instances = 10, messages_per_item = 624");
	}
}

/* An instance takes three delays, or 30 ms, and a request arrives every 4 ms. With batches of one, each request therefore
 * takes five delays. Otherwise, it first waits 15 ms on average for the current instance. */
TEST(only_a_full_batch_is_proposed_during_an_instance)
{
#define STEADY \
	"validators: 4\nprotocol: {kind: pbft, batch: %d}\nnetwork: {latency: 10 ms}\n" \
	"workload: {kind: requests, arrivals: {kind: regular, rate: 250 /s}}\nstop: {items: 300}\n"
	assert_run(run_text(STEADY, 1), "completed", "instances = 300, latency_max_s < 0.0501");
	assert_run(run_text(STEADY, 50), "completed", "instances = 41, latency_mean_s > 0.063, latency_mean_s < 0.067");
}

/* For each batch, the primary signs a pre-prepare, a commit and two replies, which takes 8 ms. It receives two requests and 18
 * votes, which takes 6 ms. Its capacity is therefore 2 requests in 14 ms, or 143 per second. */
TEST(the_throughput_stays_at_the_capacity)
{
	for (int rate = 300; rate <= 700; rate += 200) {
		assert_run(
			run_text("validators: 10\nprotocol: {kind: pbft, batch: 2}\nnetwork: {latency: 2 ms}\n"
					 "node: {sign: 2 ms, receive: 0.3 ms}\nstop: {items: 600}\n"
					 "workload: {kind: requests, client_timeout: 1 min, arrivals: {kind: regular, rate: %d /s}}\n",
				rate),
			"completed", "throughput_per_s > 135, throughput_per_s < 150, leader_changes = 0");
	}
}

/* Backup 2 misses one pre-prepare, but commits the next instance 100 ms later. It asks for the missing one after another
 * 250 ms, instead of a quarter of the view timeout. */
TEST(an_overtaken_backup_does_not_wait_for_a_long_timeout)
{
	assert_run(
		run_text(
			"validators: 4\nprotocol: {kind: pbft, view_timeout: 80 s, retransmit: off, reply_quorum: 4}\n"
			"network: {latency: 5 ms}\nstop: {items: 30}\n"
			"workload: {kind: requests, client_timeout: 1 min, arrivals: {kind: regular, rate: 10 /s}}\n"
			"faults: [{kind: rule, message: pre-prepare, to_nodes: [2], action: drop, from: 1 s, until: 1.05 s}]\n"),
		"completed", "latency_max_s > 0.35, latency_max_s < 0.4");
}

/* A request waits for two delayed proposals at most, and for one and a half on average. Together they stay below the timeout. */
TEST(a_slow_primary_stays_in_office_under_load)
{
	static const char *const windows[] = {"auto", "1"};
	for (size_t i = 0; i < 2; i++) {
		assert_run(
			run_text("validators: 7\nprotocol: {kind: pbft, view_timeout: 2 s, window: %s}\nnetwork: {latency: 10 ms}\n"
					 "workload: {kind: vector, arrivals: {kind: regular, rate: 9 /s}}\nstop: {items: 100}\n"
					 "attacks: [{kind: slow-primary, nodes: [0]}]\n",
				windows[i]),
			"completed", "leader_changes = 0, latency_mean_s > 1.3, latency_max_s < 2");
	}
}
