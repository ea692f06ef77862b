/* Training with a population of clients, of which each round draws a cohort. */
#include "study.h"

#include "apps/fltrain/sampled_clients.h"
#include "base/poison.h"

#include <math.h>

#define TINY "workload: {kind: fltrain, data: synthetic, rows: 250, features: 3, classes: 2"
#define SERVER "validators: 1\nprotocol: central\n"
#define BFT "validators: 4\nprotocol: pbft\n"
#define LIARS "attacks: [{kind: sign-flip, count: 20, factor: 10}]\n"

static enum table_id table_called(const struct outcome *outcome, const char *name)
{
	return run_schemas_find(&outcome->study->schemas, name);
}

/* With 20 liars among 100 clients, their number in a cohort has the hypergeometric distribution. */
TEST(liars_in_a_cohort_are_hypergeometric)
{
	enum { ROUNDS = 100000 };
	struct arena arena = {0};
	const struct fltrain settings = {.population = 100, .cohort = 10};
	struct fltrain_shared shared = {.settings = &settings, .arena = &arena, .seed = 1};
	size_t n_half = 0, n_majority = 0, n_first = 0, n_last = 0;
	sampling_start(&shared);
	for (uint32_t round = 0; round < ROUNDS; round++) {
		const uint32_t *cohort = cohort_draw(&shared, round);
		uint32_t n_liars = 0;
		for (uint32_t i = 0; i < 10; i++) {
			assert_true(i == 0 || cohort[i - 1] < cohort[i]);
			n_liars += cohort[i] >= 80;
		}
		n_half += n_liars >= 5;
		n_majority += n_liars > 5;
		n_first += cohort[0] == 0;
		n_last += cohort[9] == 99;
	}
	assert_share(n_half, ROUNDS, .025465);
	assert_share(n_majority, ROUNDS, .003933);
	assert_share(n_first, ROUNDS, .1);
	assert_share(n_last, ROUNDS, .1);
	arena_finish(&arena);
}

TEST(rounds_over_the_bound_are_those_with_too_many_attackers_in_the_cohort)
{
	static const struct {
		const char *rule;
		int64_t n_tolerated;
	} cases[] = {{"median", 4}, {"trimmed-mean", 3}, {"{kind: krum, faulty: 2}", 2}, {"mean", 0},
		{"{kind: median, before: bucketing, s: 3}", 1},       /* of four buckets */
		{"{kind: median, before: [clipping, bucketing]}", 2}, /* of five */
		{"{kind: trimmed-mean, before: bucketing, faulty: 1}", 1}, {"{kind: median, before: nnm, faulty: 2}", 2},
		{"{kind: median, before: arc, faulty: 1}", 4}};
	for (size_t c = 0; c < sizeof(cases) / sizeof(cases[0]); c++) {
		struct outcome *outcome = run_text(SERVER TINY ", population: 100, cohort: 10}\n" LIARS
													   "aggregator: %s\nstop: {items: 200}\nrecord: [cohorts]\n",
			cases[c].rule);
		const enum table_id table = table_called(outcome, "cohorts");
		double n_over = 0;
		assert_true(n_rows(outcome, table) == 2000);
		for (size_t round = 0; round < 200; round++) {
			int64_t n_liars = 0;
			for (size_t row = 10 * round; row < 10 * round + 10; row++) {
				n_liars += int_at(outcome, table, row, "attacker");
			}
			n_over += n_liars > cases[c].n_tolerated;
		}
		assert_true(n_over > 0);
		assert_true(kpi(outcome, "rounds_over_bound") == n_over);
		outcome_close(outcome);
	}
}

TEST(rounds_are_not_counted_without_a_known_bound)
{
	static const char *const rules[] = {"{kind: mean, before: clipping}", "centered-clipping"};
	for (size_t r = 0; r < sizeof(rules) / sizeof(rules[0]); r++) {
		struct outcome *outcome = run_text(
			SERVER TINY ", population: 30}\n" LIARS "aggregator: %s\nstop: {items: 2}\n", rules[r]);
		assert_true(isnan(kpi(outcome, "rounds_over_bound")));
		outcome_close(outcome);
	}
}

static double loss_of(struct outcome *outcome)
{
	assert_verdict(outcome, "completed");
	const double loss = kpi(outcome, "loss");
	outcome_close(outcome);
	return loss;
}

TEST(a_cohort_of_all_clients_trains_like_as_many_validators)
{
	static const char *const cases[][2] = {{"", "aggregator: trimmed-mean\nattacks: [{kind: alie, count: 2}]"},
		{", reputation: on, worker_momentum: 0.5", "attacks: [{kind: label-flip, nodes: [1, 6]}]"},
		{", compression: top-k, data_for: honest",
			"attacks: [{kind: backdoor, count: 2, target: 1, features: [0, 1], trigger: 3, split: on}]"},
		{", weights: rows, shards: dirichlet",
			"aggregator: mean\nscorer: reputation\nattacks: [{kind: sign-flip, count: 1}]"}};
	for (size_t c = 0; c < sizeof(cases) / sizeof(cases[0]); c++) {
		const double of_validators = loss_of(
			run_text("validators: 7\nprotocol: central\n" TINY ", quorum: n%s}\n%s\nstop: {items: 12}\n", cases[c][0],
				cases[c][1]));
		const double of_clients = loss_of(
			run_text(BFT TINY ", population: 7, cohort: 7%s}\n%s\nstop: {items: 12}\n", cases[c][0], cases[c][1]));
		assert_true(of_validators == of_clients);
	}
}

TEST(neither_the_protocol_nor_a_lost_relay_changes_the_model)
{
	static const char *const cases[] = {BFT, "validators: 3\nprotocol: raft\n", "validators: 4\nprotocol: none\n",
		BFT "faults: [{kind: crash, nodes: [1], from: 500 ms}]\n",
		"validators: 3\nprotocol: raft\nfaults: [{kind: crash, nodes: leader, from: 1500 ms}]\n"};
#define REST TINY ", population: 100, cohort: 70, compute: 200 ms}\n" LIARS "aggregator: median\nstop: {items: 12}\n"
	const double of_server = loss_of(run_text(SERVER REST));
	for (size_t c = 0; c < sizeof(cases) / sizeof(cases[0]); c++) {
		assert_true(loss_of(run_text("%s" REST, cases[c])) == of_server);
	}
#undef REST
}

TEST(reputation_and_rewards_follow_the_client)
{
	struct outcome *outcome = run_text(
		"validators: 4\nprotocol: {kind: pbft, window: 200}\n" TINY
		", population: 30, cohort: 9, reputation: on, compute: 100 ms}\n"
		"attacks: [{kind: sign-flip, nodes: [7, 29], factor: 50}]\nscorer: mad\naggregator: mean\n"
		"rewards: {kind: proportional, epochs: 5}\nstop: {items: 40}\nrecord: [cohorts, rewards, scores]\n");
	const enum table_id cohorts = table_called(outcome, "cohorts"), rewards = table_called(outcome, "rewards");
	double reputations[30] = {0}, honest_sum = 0;
	int64_t n_accepted = 0;
	assert_verdict(outcome, "completed");
	for (size_t row = 0; row < n_rows(outcome, cohorts); row++) {
		const int64_t client = int_at(outcome, cohorts, row, "client");
		reputations[client] = real_at(outcome, cohorts, row, "reputation");
		assert_true(int_at(outcome, table_called(outcome, "scores"), row, "node") == client);
		assert_true(int_at(outcome, table_called(outcome, "scores"), row, "attacked") == (client == 7 || client == 29));
	}
	for (size_t client = 8; client < 28; client++) {
		honest_sum += reputations[client];
	}
	assert_true(fmax(reputations[7], reputations[29]) < .25);
	assert_true(honest_sum / 20 > .5);
	assert_true(n_rows(outcome, rewards) == 30);
	for (size_t client = 0; client < 30; client++) {
		const int64_t n_own = int_at(outcome, rewards, client, "accepted");
		assert_true((client != 7 && client != 29) || (n_own == 0 && int_at(outcome, rewards, client, "rejected") > 0));
		n_accepted += n_own;
	}
	assert_true(n_accepted > 200);
	assert_kpis(outcome, "rewards_paid = 0.1 +- 1e-9, attackers = 2");
	assert_near(kpi(outcome, "reputation_of_attackers"), (reputations[7] + reputations[29]) / 2, 1e-12);
	outcome_close(outcome);
}

/* Two clients of eight are drawn, and share the pool. With shares a and 1 - a, a >= 1/2, the Gini coefficient of all eight is
 * (7a + 5(1 - a)) / 8. */
TEST(the_kpis_of_rewards_cover_the_population)
{
	struct outcome *outcome = run_text(BFT TINY ", population: 8, cohort: 2, compute: 100 ms}\naggregator: mean\n"
												"attacks: [{kind: sign-flip, nodes: [4, 5, 6, 7]}]\n"
												"rewards: proportional\nstop: {items: 1}\nrecord: [rewards]\n");
	const enum table_id rewards = table_called(outcome, "rewards");
	double largest = 0, of_attackers = 0;
	assert_true(n_rows(outcome, rewards) == 2);
	for (size_t row = 0; row < 2; row++) {
		const double share = real_at(outcome, rewards, row, "reward") / kpi(outcome, "rewards_paid");
		largest = fmax(largest, share);
		of_attackers += int_at(outcome, rewards, row, "node") >= 4 ? share : 0;
	}
	assert_true(of_attackers > 0);
	assert_near(kpi(outcome, "reward_gini"), (5 + 2 * largest) / 8, 1e-12);
	assert_near(kpi(outcome, "reward_of_attackers"), of_attackers, 1e-12);
	outcome_close(outcome);
}

TEST(traffic_follows_the_cohort)
{
	/* A gradient has 8 numbers of 4 bytes. The clients are more than the rows. */
	assert_run(run_text(BFT TINY ", population: 10000, cohort: 20, store: {copies: 1}}\nstop: {items: 5}\n"),
		"completed", "bytes_stored = 3200, gradients_refused = 0");
	assert_run(run_text(BFT TINY ", population: 50, cohort: 20, quorum_share: 0.5}\nstop: {items: 5}\n"), "completed",
		"gradients_refused >= 40, gradients_stale = 0");
}

TEST(more_validators_than_rows_share_the_rows)
{
	assert_run(
		run_text(
			"validators: 12\nprotocol: central\nworkload: {kind: fltrain, data: synthetic, rows: 10}\nstop: {items: 2}\n"),
		"completed", "rounds = 2");
}

TEST(parts_that_need_validators_as_senders_are_refused)
{
	static const char *const cases[] = {", cohort: 51}", ", quorum: n}", ", sessions: 2}",
		"}\nattacks: [{kind: hold-back, count: 1}]", "}\nattacks: [{kind: sign-flip, count: 1, heard_by: [0]}]",
		"}\nattacks: [{kind: sign-flip, count: 51}]", "}\nattacks: [{kind: sign-flip, nodes: [50]}]",
		"}\nattacks: [{kind: equivocate, nodes: [4]}]", "}\naggregator: {kind: trimmed-mean, faulty: 5}",
		"}\nstakes: [1, 2, 3, 4]\naggregator: weighted-median",
		"}\nrewards: {kind: proportional, plan: {members: [[0, 1]]}}"};
	assert_true(study_try("validators: 4\nprotocol: exchange\n" TINY ", population: 50}\n") == NULL);
	study_close(study_open(BFT TINY ", population: 50}\n"));
	for (size_t c = 0; c < sizeof(cases) / sizeof(cases[0]); c++) {
		assert_true(study_try(BFT TINY ", population: 50%s\n", cases[c]) == NULL);
	}
}

TEST(rewards_need_memory_only_for_the_drawn_clients)
{
	struct outcome *outcome = run_text(BFT TINY
		", population: 200000, cohort: 3, rounds: 4}\nrewards: {kind: proportional, pool: 2 ether, funds: 90000 ether}\n"
		"aggregator: mean\nstop: {memory: 80 MB}\nrecord: [rewards]\n");
	const enum table_id table = table_called(outcome, "rewards");
	assert_int_equal(n_rows(outcome, table), 12);
	for (size_t i = 1; i < 12; i++) {
		assert_true(int_at(outcome, table, i - 1, "node") < int_at(outcome, table, i, "node"));
	}
	assert_run(outcome, "completed", "rewards_paid = 2 +- 1e-9");
}

TEST(a_lone_server_reuses_its_memory_although_no_time_passes)
{
	assert_run(
		run_text(SERVER
			"workload: {kind: fltrain, model: mlp, hidden: 400, population: 9, cohort: 3, minibatch: 1, test_rows: 1, rounds: 150, server: plain}\n"
			"aggregator: mean\nstop: {memory: %d MB}\n",
			POISONED_FOR_GOOD ? 2000 : 50),
		"completed", "rounds = 150, simulated_s = 0");
}

/* The sums of the nine clients take 2 MB in each round. */
TEST(the_memory_of_an_aggregator_is_reused)
{
#ifdef SIM_POISONS
	const int limit_mb = 600; /* the sanitized build does not use discarded memory again */
#else
	const int limit_mb = 60;
#endif
	assert_run(
		run_text(SERVER
			"workload: {kind: fltrain, model: mlp, hidden: 400, population: 9, cohort: 3, minibatch: 1, test_rows: 1, rounds: 50, server: plain}\n"
			"aggregator: foolsgold\nstop: {memory: %d MB}\n",
			limit_mb),
		"completed", "rounds = 50");
}
