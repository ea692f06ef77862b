/* Messages for single validators in a network with a topology: `network.unicast`, and gossip's `validation`. */
#include "study.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* Raft on a ring of nine with 10 ms a link. The leader needs the answers of the validators that are two links away. */
static struct outcome *run_ring(const char *network, const char *more)
{
	return run_text("validators: 9\nprotocol: raft\nworkload: requests\nstop: {items: 20}\n"
					"network: {topology: ring, gossip: flood, %s}\n%s",
		network, more);
}

TEST(direct_messages_are_counted)
{
	assert_run(run_ring("unicast: direct", ""), "completed", "latency_mean_s = .05 +- 1e-9, messages_unlinked > 100");
	assert_run(run_text("validators: 5\nprotocol: raft\nworkload: requests\nstop: {items: 5}\n"
						"network: {topology: star, gossip: flood}\n"),
		"completed", "messages_unlinked = 0");
}

/* An entry costs 10 copies, and the answers 2 (1 + 2 + 3 + 4) hops. */
TEST(routed_messages_take_each_link)
{
	assert_run(run_ring("unicast: routed", ""), "completed",
		"latency_mean_s = .06 +- 1e-9, messages_unlinked = 0, messages_per_instance = 30 +- 1");
}

/* Validator 2 is behind the failure, so the answers come from four links away on the other side. */
TEST(routes_avoid_crashes_and_cuts)
{
	static const char *const faults[] = {
		"crash, nodes: [1]", "isolate, nodes: [1]", "cut, from_nodes: [1], to_nodes: [0]"};
	for (size_t i = 0; i < 3; i++) {
		char more[100];
		snprintf(more, sizeof(more), "faults: [{kind: %s, from: 200 ms}]\nwarmup: 500 ms\n", faults[i]);
		assert_run(run_ring("unicast: routed", more), "completed", "latency_mean_s = .1 +- 1e-9");
	}
}

/* The answer of validator 3 has two links through validator 1, and three shorter ones through validators 4 and 2. */
TEST(the_shortest_path_has_the_least_delay)
{
	char path[] = "/tmp/synod-routes-XXXXXX";
	FILE *file = fdopen(mkstemp(path), "w");
	fputs("from,to,delay\n0,1,50\n1,3,50\n0,2,5\n2,4,5\n4,3,5\n", file);
	fclose(file);
	assert_run(run_text("validators: 5\nprotocol: {kind: raft, members: [0, 3]}\nworkload: requests\nstop: {items: 5}\n"
						"network: {topology: {kind: edges, file: %s}, gossip: flood, unicast: routed}\n",
				   path),
		"completed", "latency_mean_s = .05 +- 1e-9");
	unlink(path);
}

TEST(relays_lose_messages_and_spend_time)
{
	struct outcome *lossy = run_ring("unicast: routed, loss: 0.05", "");
	assert_near(kpi(lossy, "messages_lost") / (kpi(lossy, "messages") + kpi(lossy, "client_messages")), .05, .02);
	outcome_close(lossy);
	struct outcome *direct = run_ring("unicast: direct", "node: {receive: 1 ms}\n");
	struct outcome *routed = run_ring("unicast: routed", "node: {receive: 1 ms}\n");
	assert_true(kpi(routed, "commit_mean_s") >= kpi(direct, "commit_mean_s") + .011 - 1e-9);
	outcome_close(direct);
	outcome_close(routed);
}

TEST(protocols_survive_routes_with_faults)
{
	static const char *const protocols[] = {"raft", "pbft", "jolteon", "tendermint", "bullshark"};
	for (size_t i = 0; i < 5; i++) {
		assert_run(
			run_text("validators: 8\nprotocol: %s\nworkload: dimweight\nstop: {items: 15}\n"
					 "network: {latency: {kind: uniform, min: 2 ms, max: 20 ms}, bandwidth: 100 Mbit/s, loss: 0.01,\n"
					 "  topology: {kind: random-regular, degree: 3}, gossip: flood, unicast: routed}\n"
					 "faults: [{kind: crash, nodes: [2], from: 100 ms, until: 600 ms}, {kind: churn, every: 50 ms},\n"
					 "  {kind: pause, nodes: [5], from: 300 ms, until: 500 ms}, {kind: duplicate, probability: 0.1}]\n",
				protocols[i]),
			"completed", "messages_unlinked = 0");
	}
}

/* The leader sends the entry again to single followers while they validate the first copy for 2 s. */
TEST(repeated_entries_are_validated)
{
	assert_run(run_text("validators: 3\nprotocol: {kind: raft, heartbeat: 100 ms, election_timeout: off}\n"
						"network: {gossip: {push: bitcoin, validation: 4 s}}\n"
						"workload: {kind: requests, size: 500 kB}\nstop: {items: 2}\n"),
		"completed", "commit_mean_s > 2, commit_mean_s < 2.1");
}

/* On a ring, the leader reaches a majority of n validators within (n - 1) / 4 links. The client needs one delay in each direction. */
TEST(votes_follow_the_topology_by_default)
{
	static const char *const transports[] = {"none", "tcp"};
	for (int n = 5; n <= 21; n += 4) {
		for (size_t i = 0; i < 2; i++) {
			struct outcome *outcome = run_text(
				"validators: %d\nprotocol: raft\nworkload: requests\nstop: {items: 20}\n"
				"network: {latency: 7 ms, topology: ring, gossip: flood, transport: %s}\n",
				n, transports[i]);
			const int n_links = (n - 1) / 4;
			assert_near(kpi(outcome, "latency_p50_s"), .007 * (2 * n_links + 2), 1e-9);
			outcome_close(outcome);
		}
	}
}

/* Validator 2 forwards a request to the leader through validator 1. Each network interface needs 0.1 s for it, so the relay
 * sends it from 0.21 s to 0.31 s. Nobody retransmits. */
TEST(a_crash_loses_the_copies_that_have_not_left_a_relay)
{
#define RELAY_CRASHES \
	"validators: 5\nprotocol: {kind: raft, forward: on, retransmit: off}\nstop: {items: 1, time: 3 s}\n" \
	"network: {topology: ring, gossip: flood, latency: 10 ms, bandwidth: 8 Mbit/s, clients: {beside: [2]}}\n" \
	"workload: {kind: requests, size: 100 kB, client_timeout: off}\nfaults: [{kind: crash, nodes: [1], from: %s}]\n"
	assert_run(run_text(RELAY_CRASHES, "0.3 s"), "limit", "decided = 0");
	assert_run(run_text(RELAY_CRASHES, "0.315 s"), "completed", "decided = 1");
}
