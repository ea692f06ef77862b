/* The costs of frequent handovers, in messages and in memory. */
#include "reviewed.h"

/* A handover's messages are those that a run with a new leader has beyond one that keeps it. */
static double messages_of_handover(const char *protocol, int n)
{
	static const char text[] = "validators: %d\nprotocol: %s\nstop: {items: 4}\n"
							   "workload: {kind: requests, arrivals: {kind: regular, rate: 2 /s}}\n"
							   "membership: {kind: staking, every: 3, order: %s}\n";
	struct outcome *changed = run_text(text, n, protocol, "lot"), *kept = run_text(text, n, protocol, "keep");
	const double n_messages = kpi(changed, "messages") - kpi(kept, "messages");
	assert_run(changed, "completed", "membership_changes = 1");
	assert_run(kept, "completed", "membership_changes = 0");
	return n_messages;
}

/* Raft's heartbeats are rare here, since a handover would shift them. */
#define QUIET_RAFT "{kind: raft, heartbeat: 1 s, election_timeout: [5 s, 10 s]}"

/* In Raft, each follower tells the leader, gets the list, and answers the new leader's first heartbeat. */
TEST(all_tell_all_unless_the_protocol_tolerates_only_crashes)
{
	assert_near(messages_of_handover("pbft", 5), 5 * 4, 0);
	assert_near(messages_of_handover("pbft", 9), 9 * 8, 0);
	assert_near(messages_of_handover(QUIET_RAFT, 5), 4 * 4, 0);
	assert_near(messages_of_handover(QUIET_RAFT, 9), 4 * 8, 0);
}

/* The leader crashes for good at any time around the handover after the third request. */
TEST(a_handover_survives_the_crash_of_its_leader)
{
	for (int ms = 80; ms <= 170; ms += 5) {
		assert_run(
			run_text("validators: 5\nprotocol: raft\nworkload: requests\nstop: {items: 8}\nstakes: [2, 1.9, 1, 1, 1]\n"
					 "faults: [{kind: crash, nodes: [0], from: %d ms}]\n"
					 "membership: {kind: reputation, every: 3, rate: 1, order: lot, members: [0, 1, 2, 3, 4]}\n",
				ms),
			"completed", "decided = 8, membership_changes > 0");
	}
}

/* The seats of one set of PBFT take about 0.6 MB. A member that is down keeps the set of its crash, and no other. */
TEST(old_seats_are_freed)
{
	static const char text[] = "validators: 16\nprotocol: %s\nworkload: requests\nstop: {items: 300, memory: 16 MiB}\n"
							   "membership: {kind: reputation, every: 1, order: lot}\n%s";
	assert_run(run_text(text, "pbft", ""), "completed", "membership_changes = 300");
	assert_run(run_text(text, "pbft", "faults: [{kind: crash, nodes: [3], from: 1 s}]\n"), "completed",
		"membership_changes = 300");
	assert_run(run_text(text, "raft", ""), "completed", "membership_changes = 300");
	assert_run(run_text(text, "jolteon", ""), "completed", "membership_changes = 300");
}

/* A view must be given up before each change of the leader. Only the last few sets are open at the end. */
TEST(counts_of_the_protocol_outlive_their_sets)
{
	static const char text[] = "validators: 5\nprotocol: hotstuff\nworkload: requests\nstop: {items: %d}\n"
							   "faults: [{kind: crash, nodes: [2]}]\n"
							   "membership: {kind: staking, every: 4, exponent: 0}\n";
	struct outcome *outcome = run_text(text, 80);
	assert_true(kpi(outcome, "leader_changes") > 10);
	assert_true(kpi(outcome, "views_given_up") >= kpi(outcome, "leader_changes"));
	outcome_close(outcome);
}
