/* Planted bugs in Streamlet, Gasper and the protocols with the longest chain. */
#include "test_planted.h"

/* Neither half has two thirds of the stake. */
static const char two_halves[] =
	"seed: 1\nvalidators: 4\nprotocol: {kind: gasper, slots: 4, interval: 1 s%s}\nstop: {items: 40}\n"
	"network: {latency: 10 ms}\n"
	"workload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 1 /s}}\n"
	"faults: [{kind: partition, groups: [[0, 1], [2, 3]], until: 40 s}]\n";

/* weigh_justification_and_finalization: a partition keeps one epoch from being justified. The checkpoint before it is
 * not final as soon as a later one is justified, but an epoch later. */
static const char finality_gap[] =
	"seed: 1\nvalidators: 8\nprotocol: {kind: gasper, slots: 8, interval: 1 s%s}\nstop: {items: 30}\n"
	"workload: {kind: requests, arrivals: {kind: regular, rate: 1 /s}}\n"
	"faults: [{kind: partition, groups: [[0, 1, 2, 3]], from: 40 s, until: 49 s}]\n";

/* The same function justifies nothing at the end of the epochs 0 and 1. */
static const char first_epochs[] =
	"seed: 1\nvalidators: 8\nprotocol: {kind: gasper, slots: 8, interval: 1 s%s}\nstop: {items: 1}\n"
	"workload: {kind: requests, arrivals: {kind: regular, rate: 1 /s}}\n";

/* Section 2, finalize: three blocks make the second one final only if their epochs are consecutive. 1 alone sees the
 * votes for the blocks of epochs 4 and 6, and is heard no more after that. 3 alone sees those for the block of epoch 5,
 * and continues from it. */
static const char two_chains[] =
	"seed: 1\nvalidators: 4\nprotocol: {kind: streamlet, delta: 50 ms%s}\nstop: {items: 100}\nnetwork: {latency: 10 ms}\n"
	"workload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 40 /s}, client_timeout: 30 s}\nfaults:\n"
	"  - {kind: rule, message: vote, view: 4, to_nodes: [0, 2, 3], action: drop}\n"
	"  - {kind: rule, message: vote, view: 5, to_nodes: [0, 1, 2], action: drop}\n"
	"  - {kind: rule, message: vote, view: 6, to_nodes: [0, 2, 3], action: drop}\n"
	"  - {kind: cut, from_nodes: [1], from: 650 ms, until: 3 s}\n";

/* Blocks arrive after the next slot has begun, so that two chains are often equally long. All validators then choose the
 * same one. Otherwise 0 and 2 agree with each other, and 1 and 3 never execute a block. */
static const char equally_long[] =
	"seed: 1\nvalidators: 4\nprotocol: {kind: authority, interval: 100 ms%s}\nstop: {items: 12}\n"
	"network: {latency: 110 ms}\n"
	"workload: {kind: requests, clients: 4, client_timeout: 30 s, arrivals: {kind: regular, rate: 20 /s}}\n";

/* fork-choice.md, on_attester_slashing: a validator that runs twice votes for two branches. */
static const char two_branches[] =
	"seed: 1\nvalidators: 8\nprotocol: {kind: gasper, slots: 4, interval: 1 s%s}\nstop: {items: 30}\n"
	"liveness_bound: 200 s\nnetwork: {latency: 1200 ms}\n"
	"workload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 1 /s}}\n"
	"attacks: [{kind: twins, nodes: [1]}]\n";

TEST(chains)
{
	static const struct bug bugs[] = {
		{"quorum-one-less", "streamlet", "agreement total-order durability", .run = 439},
		{"orphan-executed", "nakamoto", "total-order integrity", .run = 2, .settings = ", interval: 1 s"},
		{"quorum-one-less", "gasper", CHAIN_BROKEN, two_halves},
		{"gap-as-parent", "streamlet", CHAIN_BROKEN, two_chains},
		{"epochs-from-0", "gasper", "early", first_epochs},
		{"gap-as-parent", "gasper", "early", finality_gap},
		{"votes-repeated", "gasper", CHAIN_BROKEN, .run = 4},
		{"slashed-counted", "gasper", "stalled", two_branches},
		{"first-seen-kept", "authority", "late", equally_long},
		{"surround-unnoticed", "gasper", "slashing", .run = 5},
	};
	find_bugs(bugs, sizeof(bugs) / sizeof(bugs[0]));
}
