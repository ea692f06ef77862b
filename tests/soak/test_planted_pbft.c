/* Planted bugs in PBFT. */
#include "test_planted.h"

/* OSDI'99 4.3: a checkpoint is stable after 2f+1 equal messages. 2 lies about the state after the fourth instance,
 * and 3, which lacks these instances, receives messages only from 2. */
static const char false_checkpoint[] =
	"seed: 1\nvalidators: 4\nstop: {items: 12}\n"
	"protocol: {kind: pbft, checkpoint_interval: 4, view_timeout: 1 s%s}\n"
	"network: {latency: 10 ms}\n"
	"workload: {kind: requests, arrivals: {kind: regular, rate: 5 /s}}\n"
	"faults:\n"
	"  - {kind: rule, message: [checkpoint, state], from_nodes: [2], to_nodes: [3], action: replace}\n"
	"  - {kind: cut, from_nodes: [0, 1], to_nodes: [3], until: 2 s}\n";

/* Thesis 5.2: a replica adopts a state that f+1 others report. 3 lacks the first instances and receives messages only
 * from 2, which lies. */
static const char false_state[] =
	"seed: 1\nvalidators: 4\nstop: {items: 12}\nprotocol: {kind: pbft, view_timeout: 1 s%s}\nnetwork: {latency: 10 ms}\n"
	"workload: {kind: requests, arrivals: {kind: regular, rate: 5 /s}}\n"
	"faults:\n"
	"  - {kind: rule, message: [state-digests, state], from_nodes: [2], to_nodes: [3], action: replace}\n"
	"  - {kind: cut, from_nodes: [0, 1], to_nodes: [3], until: 2 s}\n";

/* The first primary proposes false values, which the others refuse. A search adds the loss that makes it ask for their votes. */
static const char false_values[] =
	"validators: 4\nnetwork: {latency: 10 ms}\nworkload: {kind: dimweight, validation: tolerance}\n"
	"predictor: oracle\nstop: {items: 30}\nattacks: [{kind: targeted, nodes: [0]}]\n";

TEST(pbft)
{
	static const struct bug bugs[] = {
		{"quorum-one-less", "pbft", "agreement", .run = 5},
		{"prepared-ignored", "pbft", "agreement", .run = 4},
		{"null-skipped", "pbft", "agreement total-order", .run = 14},
		{"watermark-off", "pbft", "agreement total-order", .settings = ", checkpoint_interval: 4", .run = 2},
		{"reply-cache-dropped", "pbft", "exactly-once", .run = 5},
		{"checkpoint-f", "pbft", "agreement", false_checkpoint, .settings = ", checkpoint_interval: 4"},
		{"state-on-f", "pbft", "agreement", false_state, .settings = ", checkpoint_interval: 4"},
		{"withheld-repeated", "pbft", "external-validity", .run = 0, .settings = ", batch: 1", .frame = false_values},
	};
	find_bugs(bugs, sizeof(bugs) / sizeof(bugs[0]));
}
