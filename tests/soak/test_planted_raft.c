/* Planted bugs in Raft. */
#include "test_planted.h"

/* Raft 5.2, figure 2: votedFor is on stable storage. Validator 2 votes for 1 in term 1 and restarts. Then 0, a
 * candidate of the same term, asks for its vote. */
static const char vote_twice[] =
	"seed: 1\nvalidators: 3\nstop: {items: 10}\n"
	"protocol: {kind: raft, initial_leader: none, election_timeout: [20 s, 40 s], pre_vote: off, check_quorum: off%s}\n"
	"network: {latency: 10 ms}\nworkload: requests\n"
	"faults:\n"
	"  - {kind: rule, message: request-vote, from_nodes: [1], to_nodes: [0], action: drop}\n"
	"  - {kind: rule, message: request-vote, from_nodes: [0], to_nodes: [1], action: drop}\n"
	"  - {kind: step, at: 1 s, node: 1, action: campaign}\n"
	"  - {kind: step, at: 1005 ms, node: 0, action: campaign}\n"
	"  - {kind: step, at: 1012 ms, node: 2, action: restart}\n";

/* Raft's figure 8, with its servers S1 to S5 as 0 to 4. (a) 0 leads term 1, and only 1 receives its entry at index 1.
 * (b) 0 crashes. 4 leads term 2 with the votes of 2 and 3, and has another entry at index 1. (c) 4 crashes. 0 leads
 * term 3 with the votes of 1 and 2, and sends its first entry to 2, so that a majority has it. The entry is so large
 * that it travels alone, and all later ones are dropped. (d) 0 crashes. 4, whose last entry has a later term, leads
 * term 4 with the votes of 2 and 3. */
static const char figure_8[] =
	"seed: 1\nvalidators: 5\nstop: {items: 1, time: 5 s}\n"
	"protocol: {kind: raft, election_timeout: off%s}\n"
	"network: {latency: 10 ms}\n"
	"workload: {kind: requests, size: 1 MB, client_timeout: off}\n"
	"faults:\n"
	"  - {kind: rule, message: append-entries, term: 1, from_nodes: [0], to_nodes: [2, 3, 4], action: drop}\n"
	"  - {kind: crash, nodes: [0], from: 100 ms, until: 300 ms}\n"
	"  - {kind: step, at: 150 ms, node: 4, action: campaign}\n"
	"  - {kind: rule, message: append-entries, term: 2, action: drop}\n"
	"  - {kind: crash, nodes: [4], from: 200 ms, until: 600 ms}\n"
	"  - {kind: isolate, nodes: [3], from: 200 ms, until: 600 ms}\n"
	"  - {kind: step, at: 310 ms, node: 0, action: campaign}\n"
	"  - {kind: step, at: 350 ms, node: 0, action: campaign}\n"
	"  - {kind: rule, message: append-entries, term: 3, instance: 1, to_nodes: [2], action: drop, from: 385 ms}\n"
	"  - {kind: crash, nodes: [0], from: 500 ms}\n"
	"  - {kind: step, at: 650 ms, node: 4, action: campaign}\n"
	"  - {kind: step, at: 700 ms, node: 4, action: campaign}\n";

/* Thesis 6.4.1. The clock of the leader, 0, loses 300 ms a second, which `clock_drift` allows for. 0 is cut off, and
 * 1 leads from 7.1 s on. */
static const char slow_leader[] =
	"seed: 1\nvalidators: 3\nstop: {items: 1000}\n"
	"protocol: {kind: raft, election_timeout: [4 s, 8 s], heartbeat: 100 ms, "
	"check_quorum: on, reads: lease, clock_drift: 0.5%s}\n"
	"network: {latency: 10 ms}\n"
	"workload: {kind: kv, keys: 1, conflict: 1, reads: 0.97, clients: 50, client_timeout: 500 ms, "
	"arrivals: {kind: poisson, rate: 100 /s}}\n"
	"faults:\n"
	"  - {kind: skew, nodes: [0], drift: -300000}\n"
	"  - {kind: isolate, nodes: [0], from: 3 s, until: 12 s}\n"
	"  - {kind: step, at: 7100 ms, node: 1, action: campaign}\n";

/* Thesis 4.1. The leader, 0, is cut off and appends a configuration without 4, which no other server receives. 1
 * leads and removes this entry from 0's log. 0 leads again and also removes 3. If the first configuration is still in
 * force at 0, then 0 and 1 are a majority there, while 2, 3 and 4 are a majority of all five. */
static const char stale_members[] =
	"seed: 1\nvalidators: 5\nstop: {items: 40}\n"
	"protocol: {kind: raft, election_timeout: [20 s, 40 s], heartbeat: 50 ms, pre_vote: off, "
	"check_quorum: off%s}\n"
	"network: {latency: 10 ms}\n"
	"workload: {kind: requests, arrivals: {kind: regular, rate: 5 /s}}\n"
	"faults:\n"
	"  - {kind: isolate, nodes: [0], from: 1 s, until: 2 s}\n"
	"  - {kind: step, at: 1010 ms, node: 0, action: change-membership, joint: off, members: [0, 1, 2, 3]}\n"
	"  - {kind: step, at: 1100 ms, node: 1, action: campaign}\n"
	"  - {kind: step, at: 2490 ms, node: 0, action: campaign}\n"
	"  - {kind: partition, groups: [[0, 1], [2, 3, 4]], from: 2990 ms, until: 5 s}\n"
	"  - {kind: step, at: 3 s, node: 0, action: change-membership, joint: off, members: [0, 1, 2]}\n"
	"  - {kind: step, at: 3500 ms, node: 2, action: campaign}\n";

/* Thesis 6.4.1: a lease begins when the heartbeats are sent. Their answers take 440 ms, so that the confirmed lease
 * is nearly over when they arrive. From 2 s on, no server receives messages from the leader, 0, and 0 receives none
 * from 1, which leads from 2.54 s on. The clients of 0 still receive answers. */
static const char slow_answers[] =
	"validators: 3\nstop: {items: 1000}\n"
	"protocol: {kind: raft, election_timeout: [500 ms, 1000 ms], heartbeat: 50 ms, check_quorum: on, "
	"reads: lease%s}\n"
	"network: {latency: {kind: constant, value: 5 ms}}\n"
	"workload: {kind: kv, keys: 1, conflict: 1, reads: 0.9, clients: 50, client_timeout: 200 ms, "
	"arrivals: {kind: poisson, rate: 200 /s}}\n"
	"faults:\n"
	"  - {kind: rule, message: confirm-answer, to_nodes: [0], action: delay, delay: 440 ms}\n"
	"  - {kind: cut, from_nodes: [0], from: 2 s, until: 4 s}\n"
	"  - {kind: rule, message: [append-entries, confirm, request-vote], from_nodes: [1, 2], to_nodes: [0], "
	"action: drop, from: 2 s, until: 4 s}\n"
	"  - {kind: step, at: 2520 ms, node: 1, action: campaign}\n";

/* Only 1 receives the three entries of 0, which leads term 1, and its answers are delayed. 2 leads term 2 with the
 * votes of 3 and 4, and its entry replaces those of 0, but not those of 1. 0 leads term 3, and 2 receives its second
 * entry. Then the old answers of 1 arrive: if they counted, three of five servers would have this entry. 0 and 2
 * crash, and 3, which lacks it, leads term 4 with the votes of 1 and 4. */
static const char late_answers[] =
	"seed: 1\nvalidators: 5\nstop: {items: 3, time: 2 s}\n"
	"protocol: {kind: raft, election_timeout: off, batch: 1%s}\n"
	"network: {latency: 10 ms}\n"
	"workload: {kind: requests, outstanding: 3, client_timeout: off}\n"
	"faults:\n"
	"  - {kind: rule, message: append-entries, term: 1, to_nodes: [2, 3, 4], action: drop}\n"
	"  - {kind: rule, message: append-answer, term: 1, from_nodes: [1], action: delay, delay: 400 ms}\n"
	"  - {kind: rule, message: [append-entries, request-vote], to_nodes: [1], action: drop, from: 90 ms, "
	"until: 500 ms}\n"
	"  - {kind: rule, message: hint, action: drop}\n"
	"  - {kind: step, at: 100 ms, node: 2, action: campaign}\n"
	"  - {kind: step, at: 200 ms, node: 0, action: campaign}\n"
	"  - {kind: rule, message: append-entries, term: 3, to_nodes: [3, 4], action: drop}\n"
	"  - {kind: crash, nodes: [0, 2], from: 500 ms}\n"
	"  - {kind: step, at: 550 ms, node: 3, action: campaign}\n";

/* The leader becomes the only voter, and is cut off before the old voters know it. */
static const char new_majority[] =
	"validators: 3\n"
	"protocol: {kind: raft%s}\n"
	"network: {latency: 10 ms}\n"
	"workload: {kind: kv, clients: 1, conflict: 1}\n"
	"stop: {items: 150}\n"
	"faults:\n"
	"  - {kind: step, at: 2 s, action: change-membership, node: leader, members: [0], learners: [1]}\n"
	"  - {kind: isolate, nodes: leader, from: 2 s}\n";

/* Only the learner receives the entries that the only voter lacks. */
static const char learner_alone[] =
	"validators: 4\n"
	"protocol: {kind: raft%s}\n"
	"network: {latency: 10 ms}\n"
	"workload: {kind: kv, clients: 1, conflict: 1}\n"
	"stop: {items: 8}\n"
	"seed: 1\n"
	"faults:\n"
	"  - {kind: step, at: 900 ms, action: change-membership, node: leader, joint: off, members: [3], learners: [1]}\n"
	"  - {kind: rule, message: append-entries, to_nodes: [3], action: drop}\n"
	"  - {kind: rule, instance: 9, to_nodes: [2], action: drop}\n";

TEST(raft)
{
	static const struct bug bugs[] = {
		{"quorum-one-less", "raft", "election-safety agreement leader-completeness", .run = 3},
		{"vote-forgotten", "raft", "election-safety", vote_twice},
		{"old-term-counted", "raft", "leader-completeness", figure_8, .settings = ", batch: 1",
			.workload = ", size: 64 kB"},
		{"reply-cache-dropped", "raft", "exactly-once", .run = 5},
		{"lock-dropped", "raft", "leader-completeness", .run = 24},
		{"lease-skew", "raft", "linearizability", slow_leader, .settings = ", reads: lease"},
		{"lease-receipt", "raft", "linearizability", slow_answers, .settings = ", reads: lease"},
		{"old-answer-counted", "raft", "leader-completeness", late_answers},
		{"joint-one-majority", "raft", "election-safety agreement leader-completeness", new_majority},
		{"learners-counted", "raft", "agreement leader-completeness durability linearizability", learner_alone},
		{"config-kept", "raft", "leader-completeness", stale_members},
	};
	find_bugs(bugs, sizeof(bugs) / sizeof(bugs[0]));
}
