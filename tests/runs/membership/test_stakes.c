/* The rules `reputation` and `staking`, and the keys `order`, `seats` and `floor`, against probability theory and arithmetic. */
#include "reviewed.h"

/* With a reward of 1 and a draw after each block, the stakes are Polya's urn with four colours. After t draws, a colour's
 * share has the mean 1/4 and the variance 3/16 * t / (5 * (t + 4)). */
TEST(stakes_follow_the_urn_of_polya)
{
	enum { RUNS = 400 };
	struct study *study = study_open("validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 100}\n"
									 "membership: {kind: staking, every: 1}\n" RECORDED);
	double shares[RUNS], squares[RUNS];
	for (size_t i = 0; i < RUNS; i++) {
		struct outcome *outcome = study_run(study, 0, i);
		assert_int_equal(last_review(outcome, 4), 100);
		assert_true(member_sum(outcome, "led", 0, 3) == 100);
		shares[i] = at_review(outcome, 4, 100, 3, "stake") / 104;
		squares[i] = (shares[i] - .25) * (shares[i] - .25);
		outcome_destroy(outcome);
	}
	const struct estimate mean = estimate(shares, RUNS), variance = estimate(squares, RUNS);
	assert_near(mean.mean, .25, 3 * mean.error);
	assert_near(variance.mean, 3. / 16 * 100 / (5 * 104), 3 * variance.error);
	study_close(study);
}

/* Seven seats tolerate two silent members. P(at least 3 of the 5) = (10 * 330 + 5 * 165 + 55) / 11440. */
TEST(drawn_committees_stall_as_the_hypergeometric_law_says)
{
	enum { RUNS = 400 };
	struct study *study = study_open("validators: 16\nprotocol: pbft\nworkload: requests\nstop: {items: 1}\n"
									 "attacks: [{kind: silent, nodes: [0, 1, 2, 3, 4]}]\n"
									 "membership: {kind: staking, seats: 7}\n");
	size_t n_stalled = 0;
	for (size_t i = 0; i < RUNS; i++) {
		struct outcome *outcome = study_run(study, 0, i);
		const bool is_stalled = kpi(outcome, "decided") == 0;
		assert_int_equal(is_stalled, kpi(outcome, "seats_of_attackers") > 2.5 / 7);
		n_stalled += is_stalled;
		outcome_destroy(outcome);
	}
	assert_share(n_stalled, RUNS, 4180. / 11440);
	study_close(study);
}

/* The square roots are 1, 1, 2 and 4. */
TEST(the_first_leader_is_drawn_by_power)
{
	enum { RUNS = 400 };
	struct study *study = study_open("validators: 4\nprotocol: raft\nworkload: requests\nstop: {items: 1}\n"
									 "stakes: [1, 1, 4, 16]\nmembership: {kind: staking, exponent: 0.5}\n" RECORDED);
	size_t n_led = 0;
	for (size_t i = 0; i < RUNS; i++) {
		struct outcome *outcome = study_run(study, 0, i);
		n_led += at_review(outcome, 4, 0, 3, "seat") == 0;
		outcome_destroy(outcome);
	}
	assert_share(n_led, RUNS, 4. / 8);
	study_close(study);
}

static void assert_first_seats(const char *keys, const int seats[6])
{
	struct outcome *outcome = run_text("validators: 6\nprotocol: raft\nworkload: requests\nstop: {items: 12}\n"
									   "stakes: [2, 5, 0.5, 5, 1, 9]\n" RECORDED
									   "membership: {kind: staking, reward: 0, every: 3, minimum: 3, %s}\n",
		keys);
	for (size_t i = 0; i < 6; i++) {
		assert_int_equal((int)at_review(outcome, 6, 0, i, "seat"), seats[i]);
	}
	assert_run(outcome, "completed", "membership_changes = 0");
}

TEST(order_seats_and_floor_choose_the_members)
{
	assert_first_seats("order: keep", (const int[]){0, 1, 2, 3, 4, 5});
	assert_first_seats("order: rank", (const int[]){3, 1, 5, 2, 4, 0});
	assert_first_seats("order: rank, seats: 3", (const int[]){-1, 1, -1, 2, -1, 0});
	assert_first_seats("order: keep, floor: 2", (const int[]){0, 1, -1, 2, -1, 3});
	assert_first_seats("order: keep, floor: 2, seats: 3", (const int[]){0, 1, -1, 2, -1, -1});
	assert_first_seats("order: rank, floor: 6", (const int[]){-1, 1, -1, 2, -1, 0});
}

/* The silent member's stake soon falls below that of the outsider, who is below the floor too. */
TEST(the_minimum_keeps_the_present_members)
{
	assert_run(run_text("validators: 5\nprotocol: pbft\nworkload: requests\nstop: {items: 100}\n"
						"stakes: [1, 1, 1, 1, 0.4]\nattacks: [{kind: silent, nodes: [3]}]\n"
						"membership: {kind: reputation, every: 5, floor: 0.5}\n"),
		"completed", "membership_changes = 0, members_min = 4, stake_of_attackers < .01");
}

TEST(reputation_moves_towards_the_share_of_votes_and_slashes)
{
	struct outcome *outcome = run_text("validators: 7\nprotocol: pbft\nworkload: requests\nstop: {items: 30}\n"
									   "attacks: [{kind: silent, nodes: [0]}, {kind: double-vote, nodes: [4]}]\n"
									   "membership: {kind: reputation, every: 10, rate: 0.25, slash: 0.2}\n" RECORDED);
	assert_near(at_review(outcome, 7, 1, 0, "stake"), .75 * .8, 1e-12);
	assert_near(at_review(outcome, 7, 2, 0, "stake"), .75 * .8 * .75, 1e-12);
	assert_near(at_review(outcome, 7, 1, 4, "stake"), .8, 1e-12);
	assert_near(at_review(outcome, 7, 2, 4, "stake"), (.8 + .25 * .2) * .8, 1e-12);
	assert_true(at_review(outcome, 7, 3, 1, "stake") == 1);
	assert_true(at_review(outcome, 7, 1, 0, "seat") == 6);
	assert_true(member_sum(outcome, "absent", 0, 6) == 0);
	outcome_close(outcome);
}

/* Two batches of four complete a count of six. */
TEST(the_batch_that_completes_the_count_ends_the_period)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: {kind: pbft, batch: 4, batch_delay: 5 ms}\n"
									   "workload: {kind: requests, clients: 4}\nstop: {items: 24}\n"
									   "membership: {kind: reputation, every: 6}\n" RECORDED);
	assert_int_equal(last_review(outcome, 4), 3);
	assert_true(at_review(outcome, 4, 2, 0, "items") == 8);
	assert_true(at_review(outcome, 4, 2, 0, "led") == 2);
	outcome_close(outcome);
}

/* The stakes go from 1, 2, 3, 4 to 1, 2, 3, 14. Their differences add up to 10 and to 40, over n times the total. */
TEST(kpis_and_series_describe_the_stakes)
{
	struct outcome *outcome = run_text(
		"validators: 4\nprotocol: pbft\nstop: {items: 10}\nstakes: [1, 2, 3, 4]\n"
		"workload: {kind: requests, arrivals: {kind: regular, rate: 2 /s}}\n"
		"attacks: [{kind: withhold, nodes: [1]}]\nrecord: [series]\nseries: {window: 1 s}\n"
		"membership: {kind: staking, every: 10, order: rank}\n");
	const size_t last = n_rows(outcome, TABLE_SERIES) - 1;
	assert_near(real_at(outcome, TABLE_SERIES, 0, "stake_gini"), 10. / 40, 1e-12);
	assert_near(real_at(outcome, TABLE_SERIES, 0, "stake_of_attackers"), .2, 1e-12);
	assert_near(real_at(outcome, TABLE_SERIES, last, "stake_gini"), .5, 1e-12);
	assert_run(outcome, "completed", "stake_gini = .5 +- 1e-12, stake_of_attackers = .1 +- 1e-12");
}

static bool is_accepted(const char *protocol, const char *rest)
{
	struct study *study = study_try("validators: 6\nworkload: requests\nprotocol: %s\n%s\n", protocol, rest);
	if (study != NULL) {
		study_close(study);
	}
	return study != NULL;
}

TEST(rules_are_refused_where_their_facts_are_unknown)
{
	assert_false(is_accepted("mysticeti", "membership: {kind: reputation, slash: 0}"));
	assert_false(is_accepted("tusk", "membership: {kind: reputation, slash: 0}"));
	assert_true(is_accepted("mysticeti", "membership: {kind: staking, slash: 0}"));
	assert_false(is_accepted("streamlet", "membership: reputation"));
	assert_true(is_accepted("streamlet", "membership: {kind: reputation, slash: 0}"));
	assert_false(is_accepted("pbft", "membership: suspend"));
	assert_false(is_accepted("raft", "membership: {kind: staking, seats: 3}"));
	assert_true(is_accepted("raft", "membership: {kind: staking, seats: 3, minimum: 3}"));
	assert_false(is_accepted("raft", "membership: {kind: staking, seats: 4, members: [0, 1, 2, 3, 4]}"));
	assert_false(is_accepted("pbft", "attacks: [{kind: omit-votes, count: 1}]"));
	assert_false(is_accepted("pbft", "attacks: [{kind: omit-votes, count: 1}]\nmembership: staking"));
	assert_true(is_accepted("pbft", "attacks: [{kind: omit-votes, count: 1}]\nmembership: {kind: staking, votes: on}"));
}
