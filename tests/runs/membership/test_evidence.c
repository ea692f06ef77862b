/* What blocks record about votes and turns, what this costs, and how a proposer can falsify it. */
#include "reviewed.h"

static const char *const protocols[] = {"pbft", "raft", "tendermint", "qbft", "hotstuff", "chained-hotstuff", "jolteon",
	"{kind: monadbft, speculative: off}"};
#define N_PROTOCOLS (sizeof(protocols) / sizeof(*protocols))

static void assert_all_vote(const char *protocol, int every)
{
	struct outcome *outcome = run_text("validators: 9\nprotocol: %s\n" VARYING_DELAYS RECORDED
									   "workload: {kind: requests, arrivals: 70 /s}\nstop: {items: 120}\n"
									   "membership: {kind: reputation, every: %d, order: lot}\n",
		protocol, every);
	const double n_votes = member_sum(outcome, "voted", 0, 8), n_missed = member_sum(outcome, "missed", 0, 8);
	assert_true(n_votes > 0);
	assert_true(n_missed <= n_votes / 500);
	assert_true(n_votes + n_missed <= 9 * member_sum(outcome, "led", 0, 8));
	assert_true(member_sum(outcome, "failed", 0, 8) + member_sum(outcome, "equivocated", 0, 8) == 0);
	assert_run(outcome, "completed", "membership_changes > 4");
}

/* Under an open load, a pipelined leader proposes many void instances after each period. They have no ballots. */
TEST(honest_validators_miss_no_votes_around_handovers)
{
	for (size_t i = 0; i < N_PROTOCOLS; i++) {
		assert_all_vote(protocols[i], 8);
	}
	assert_all_vote("{kind: pbft, window: 64}", 8);
	assert_all_vote("{kind: pbft, window: 64}", 2);
}

/* A leader needs 32 ms for each copy of a single request, so the last members get a proposal after the others' quorum. */
#define NARROW_LINKS "network: {latency: 2 ms, bandwidth: 5 Mbit/s}\n"
#define SCATTERED_DELAYS "network: {latency: {kind: exponential, mean: 5 ms}}\n"

static struct outcome *run_with_stragglers(const char *protocol, const char *network)
{
	return run_text("validators: 10\nprotocol: %s\n%s" RECORDED
					"workload: {kind: requests, clients: 2, size: 20 kB}\nstop: {items: 100}\n"
					"membership: {kind: reputation, every: 6, order: lot, rate: 0.01, slash: 0}\n",
		protocol, network);
}

TEST(a_member_that_the_quorum_has_overtaken_misses_no_vote)
{
	for (size_t i = 0; i < 2 * N_PROTOCOLS; i++) {
		struct outcome *outcome = run_with_stragglers(protocols[i / 2], i % 2 ? NARROW_LINKS : SCATTERED_DELAYS);
		const double n_votes = member_sum(outcome, "voted", 0, 9);
		assert_true(n_votes > 0);
		assert_true(member_sum(outcome, "missed", 0, 9) <= n_votes / 500);
		assert_true(member_sum(outcome, "equivocated", 0, 9) == 0);
		outcome_close(outcome);
	}
}

/* Validator 9 gets each proposal last. Without a stake, it never leads, and so cannot credit itself. */
TEST(late_votes_do_not_cover_for_an_absent_member)
{
	static const char text[] =
		"validators: 10\nprotocol: %s\n" NARROW_LINKS "%s\n" RECORDED
		"workload: {kind: requests, size: 20 kB, clients: 1}\nstop: {items: 60}\n"
		"membership: {kind: reputation, every: 4, order: lot}\nstakes: [1, 1, 1, 1, 1, 1, 1, 1, 1, 0]\n";
	static const char *const troubles[] = {"attacks: [{kind: withhold, nodes: [9]}]",
		"attacks: [{kind: silent, nodes: [9]}]", "faults: [{kind: crash, nodes: [9]}]",
		"faults: [{kind: rule, from_nodes: [9], action: drop}]"};
	for (size_t i = 0; i < 2 * 4; i++) {
		struct outcome *outcome = run_text(text, i % 2 ? "tendermint" : "jolteon", troubles[i / 2]);
		assert_true(member_sum(outcome, "missed", 9, 9) > 0);
		assert_true(member_sum(outcome, "voted", 9, 9) + member_sum(outcome, "missed", 0, 8) == 0);
		outcome_close(outcome);
	}
}

/* These protocols in Lua rebuild their batches, and vote by views. */
TEST(scripts_record_votes_too)
{
	for (const char *const *name = (const char *const[]){"simplex", "votor", NULL}; *name != NULL; name++) {
		struct outcome *outcome = run_text("validators: 7\nprotocol: %s\n" VARYING_DELAYS RECORDED
										   "workload: {kind: requests, clients: 8}\nstop: {items: 200}\n"
										   "membership: {kind: reputation, every: 40, order: lot, slash: 0}\n",
			*name);
		assert_true(member_sum(outcome, "voted", 0, 6) > 7 * 30);
		assert_true(member_sum(outcome, "missed", 0, 6) == 0);
		assert_true(isnan(at_review(outcome, 7, 1, 0, "failed")));
		outcome_close(outcome);
	}
}

/* Ten acknowledgements of one follower are lost, and the next one covers them. */
TEST(acknowledgements_of_raft_are_cumulative)
{
	struct outcome *outcome = run_text(
		"validators: 5\nprotocol: raft\n" RECORDED
		"workload: {kind: requests, arrivals: {kind: regular, rate: 500 /s}}\n"
		"faults: [{kind: rule, from_nodes: [3], action: drop, from: 200 ms, until: 220 ms}]\n"
		"stop: {items: 400}\nmembership: {kind: reputation, every: 100}\n");
	assert_true(member_sum(outcome, "voted", 0, 4) > 5 * 300);
	assert_true(member_sum(outcome, "missed", 0, 4) == 0);
	assert_run(outcome, "completed", "messages_lost >= 10");
}

/* Validator 3 is 15 ms late, which is within the grace period. */
TEST(a_late_vote_counts_with_its_lag)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 20}\n" RECORDED
									   "faults: [{kind: rule, from_nodes: [3], action: delay, delay: 15 ms}]\n"
									   "membership: {kind: reputation, every: 20}\n");
	assert_true(member_sum(outcome, "missed", 0, 3) == 0);
	assert_near(at_review(outcome, 4, 1, 3, "lag_s"), .015, 1e-6);
	assert_near(at_review(outcome, 4, 1, 2, "lag_s"), 0, 1e-6);
	/* The request and the proposal take 10 ms each. */
	assert_near(at_review(outcome, 4, 1, 0, "wait_s"), .02, 1e-9);
	outcome_close(outcome);
}

/* The others have left their seats when the votes of validator 6 arrive. */
TEST(a_vote_counts_after_the_handover)
{
	struct outcome *outcome = run_text(
		"validators: 7\nprotocol: pbft\nworkload: requests\nstop: {items: 20}\n" RECORDED
		"faults: [{kind: rule, from_nodes: [6], action: delay, delay: 30 ms}]\n"
		"stakes: [1, 1, 1, 1, 1, 1, 0]\nmembership: {kind: staking, every: 1, votes: on}\n");
	assert_true(member_sum(outcome, "voted", 6, 6) >= 15);
	assert_true(member_sum(outcome, "missed", 0, 6) == 0);
	outcome_close(outcome);
}

/* Validator 1 gets each proposal long before the others, and the leader makes further proposals in between. */
TEST(an_early_vote_does_not_start_the_grace_period)
{
	struct outcome *outcome = run_text(
		"validators: 4\nprotocol: {kind: pbft, window: 64}\nstop: {items: 40}\n" RECORDED
		"workload: {kind: requests, arrivals: {kind: regular, rate: 100 /s}}\n"
		"faults: [{kind: rule, message: pre-prepare, to_nodes: [2, 3], action: delay, delay: 100 ms}]\n"
		"membership: {kind: reputation, every: 40}\n");
	assert_true(member_sum(outcome, "voted", 3, 3) >= 15);
	assert_true(member_sum(outcome, "missed", 0, 3) == 0);
	outcome_close(outcome);
}

#define SPACED "workload: {kind: requests, arrivals: {kind: regular, rate: 2 /s}}\nstop: {items: 5}\n"

/* Each of five blocks but the first records its predecessor's ballot. */
TEST(a_ballot_costs_its_bytes_on_every_copy)
{
	static const char text[] = "validators: 16\nprotocol: %s\n" SPACED "membership: {kind: reputation, votes: %s}\n";
	for (size_t i = 0; i < 3; i++) {
		struct outcome *with = run_text(text, protocols[i], "on"), *without = run_text(text, protocols[i], "off");
		assert_near(kpi(with, "bytes") - kpi(without, "bytes"), 4 * 15 * (8 + 16 * (64 + 4)), 0);
		assert_true(kpi(with, "messages") == kpi(without, "messages"));
		outcome_close(with);
		outcome_close(without);
	}
}

/* A backup checks four signatures before it votes, which delays all but the first request. */
TEST(a_ballot_costs_its_signature_checks)
{
	static const char text[] = "validators: 4\nprotocol: %s\n" SPACED
							   "node: {verify: 1 ms}\nmembership: {kind: reputation, votes: %s}\n";
	for (size_t i = 0; i < 2; i++) {
		struct outcome *with = run_text(text, protocols[i], "on"), *without = run_text(text, protocols[i], "off");
		assert_near(kpi(with, "latency_mean_s") - kpi(without, "latency_mean_s"), .004 * 4 / 5, 1e-9);
		outcome_close(with);
		outcome_close(without);
	}
}

/* PBFT knows no leader while it waits for the dead successor. In the chained protocols, the view of validator 4 also times
 * out, since validator 5 should collect its votes. */
TEST(only_dead_leaders_are_blamed)
{
	for (size_t i = 0; i < N_PROTOCOLS; i++) {
		struct outcome *outcome = run_text(
			"validators: 13\nprotocol: %s\nworkload: {kind: requests, clients: 2}\n" RECORDED
			"faults: [{kind: crash, nodes: [0, 1, 5]}]\nstop: {items: 40}\n"
			"membership: {kind: reputation, every: 10, order: keep}\n",
			protocols[i]);
		const bool elects = i == 1; /* a dead validator never wins in Raft */
		assert_true(member_sum(outcome, "failed", 0, 0) > 0);
		assert_true(member_sum(outcome, "failed", 1, 1) > 0 || elects);
		assert_true(member_sum(outcome, "failed", 2, 4) + member_sum(outcome, "failed", 6, 12) == 0);
		assert_true(member_sum(outcome, "voted", 0, 1) + member_sum(outcome, "led", 0, 1) == 0);
		assert_true(member_sum(outcome, "missed", 0, 0) == member_sum(outcome, "voted", 2, 2));
		outcome_close(outcome);
	}
}

TEST(a_slow_leader_loses_the_first_seat)
{
	for (size_t i = 0; i < N_PROTOCOLS; i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: %s\nworkload: requests\nstop: {items: 20}\n" RECORDED
			"attacks: [{kind: slow-primary, nodes: [0], delay: 100 ms}]\n"
			"membership: {kind: reputation, every: 10, slow: 80 ms}\n",
			protocols[i]);
		assert_true(at_review(outcome, 4, 1, 0, "wait_s") >= .1);
		assert_true(at_review(outcome, 4, 1, 0, "stake") == .5);
		assert_true(at_review(outcome, 4, 1, 0, "seat") == 3);
		outcome_close(outcome);
	}
}

/* The quorums of 10, 7 and 5 members are 7, 5 and 4. */
TEST(a_leader_that_omits_votes_frames_honest_validators)
{
	static const char text[] = "validators: 10\nprotocol: pbft\nworkload: requests\nstop: {items: 200}\n" RECORDED
							   "attacks: [{kind: omit-votes, nodes: [%s]}]\n"
							   "membership: {kind: reputation, every: 10, floor: 0.5}\n";
	struct outcome *outcome = run_text(text, "0, 9");
	for (size_t node = 0; node < 10; node++) {
		assert_int_equal(at_review(outcome, 10, 1, node, "voted") == 0, node >= 6 && node <= 8);
	}
	assert_run(outcome, "completed", "honest_removed = 6, seats_of_attackers = .5");
	assert_run(run_text(text, "1, 9"), "completed", "membership_changes = 0, stake_gini = 0");
}
