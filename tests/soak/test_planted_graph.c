/* Planted bugs in Mysticeti and Bullshark. */
#include "test_planted.h"

/* 0 receives leader 1's block of round 5 late, so that its own next block does not refer to it. 3 makes three blocks
 * in round 6. 0 receives two that do not refer to the leader's block either, and the others one that does. */
static const char two_against[] =
	"seed: 1\nvalidators: 4\nstop: {items: 60}\nprotocol: {kind: mysticeti%s}\n"
	"network: {latency: 10 ms}\nworkload: {kind: requests, clients: 3, "
	"arrivals: {kind: regular, rate: 1000 /s}}\n"
	"attacks: [{kind: double-vote, nodes: [3]}]\n"
	"faults:\n"
	"  - {kind: rule, message: block, view: 5, from_nodes: [1], to_nodes: [0], action: drop}\n"
	"  - {kind: rule, message: block, view: 6, from_nodes: [3], to_nodes: [0], action: replace}\n"
	"  - {kind: rule, message: block, view: 6, from_nodes: [3], to_nodes: [1], nth: 1, action: drop}\n"
	"  - {kind: rule, message: block, view: 6, from_nodes: [3], to_nodes: [2], nth: 1, action: drop}\n";

/* No validator receives the certificate of round 4's leader, 2, so that only its own next block refers to it. 0
 * receives that block in time. The next leader, 3, makes its own block without it. 1 and 3 receive nothing that they
 * request until they have committed that block. */
static const char one_vote[] =
	"seed: 1\nvalidators: 4\nstop: {items: 200}\nprotocol: {kind: bullshark, leader_timeout: 10 ms%s}\n"
	"network: {latency: 10 ms}\nworkload: {kind: requests, clients: 4, "
	"arrivals: {kind: regular, rate: 1000 /s}}\n"
	"faults:\n"
	"  - {kind: rule, message: certificate, view: 4, from_nodes: [2], action: drop}\n"
	"  - {kind: rule, message: certificate, view: 5, from_nodes: [2], to_nodes: [1, 3], action: drop}\n"
	"  - {kind: rule, message: header, view: 5, from_nodes: [2], to_nodes: [3], action: drop}\n"
	"  - {kind: rule, message: blocks, to_nodes: [1, 3], action: drop, from: 170 ms, until: 1 s}\n";

/* Section 3.2. Lost blocks of the rounds 4 and 5 leave later blocks with only two votes for a leader's block. 0 does
 * not receive the blocks that it requests. */
static const char too_few_votes[] =
	"seed: 1\nvalidators: 4\nprotocol: {kind: mysticeti, leader_timeout: 10 ms%s}\nstop: {items: 200}\n"
	"network: {latency: 10 ms}\nworkload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 1000 /s}}\n"
	"faults:\n"
	"  - {kind: rule, message: block, view: 4, from_nodes: [1], action: drop}\n"
	"  - {kind: rule, message: block, view: 5, from_nodes: [2], to_nodes: [0, 3], action: drop}\n"
	"  - {kind: rule, message: blocks, to_nodes: [0], action: drop, until: 1 s}\n";

/* Narwhal 3.1: a validator votes for the first header of another one in a round. 3 runs twice. 1 hears one of the
 * two, 2 the other, and 0 both. */
static const char two_headers[] =
	"seed: 1\nvalidators: 4\nprotocol: {kind: bullshark%s}\nstop: {items: 100}\nnetwork: {latency: 10 ms}\n"
	"workload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 100 /s}}\n"
	"attacks: [{kind: twins, nodes: [3], groups: [[1], [2]]}]\n";

/* Ten leaders a round, two validators whose processors are too slow, and gossip that loses messages. */
static const char slow_slots[] =
	"seed: 369\n"
	"validators: 11\n"
	"protocol: {kind: mysticeti, leader_timeout: 5 ms, leaders: 10, power: [7, 1, 1, 11, 8, 10, 12, 1, "
	"2, 1, 1]%s}\n"
	"node: {send: 2 us, receive: 8 us, sign: 18 us, verify: 50 us}\n"
	"network: {latency: {kind: exponential, min: 1 ms, mean: 25 ms}, loss: 0.01, topology: {kind: "
	"random-regular, degree: 4}, gossip: {push: on}}\n"
	"stop: {items: 129}\n"
	"liveness_bound: 3600 s\n"
	"workload: {kind: uptime, websites: 4, interval: 465 ms, batch: 1, up: 5 s, down: 2 s, claim: off, "
	"lifetime: off, fund: 2500000 gwei, top_up: off, weighted: off}\n"
	"faults:\n"
	"  - {kind: slow-node, delay: 2 ms, nodes: [1, 10], from: 8129 ms, until: 12437 ms}\n"
	"  - {kind: rule, message: request, to_nodes: [10, 6, 0], view: 3, action: drop, from: 3865 ms, "
	"until: 10654 ms}\n"
	"attacks:\n"
	"  - {kind: min-sum, nodes: [1], perturbation: std, direction: up, from: 4227 ms, until: 6492 ms}\n";

TEST(graph)
{
	static const struct bug bugs[] = {
		{"quorum-one-less", "mysticeti", CHAIN_BROKEN, .run = 31},
		{"commit-short", "mysticeti", CHAIN_BROKEN, .run = 17},
		{"anchor-early", "mysticeti", CHAIN_BROKEN, slow_slots, .settings = ", leaders: 4"},
		{"commit-short", "bullshark", CHAIN_BROKEN, one_vote},
		{"both-voted", "bullshark", CHAIN_BROKEN, two_headers},
		{"latest-first", "bullshark", CHAIN_BROKEN, .run = 1377},
		{"certificate-short", "mysticeti", CHAIN_BROKEN, too_few_votes},
		{"both-counted", "mysticeti", CHAIN_BROKEN, two_against},
	};
	find_bugs(bugs, sizeof(bugs) / sizeof(bugs[0]));
}
