/* Rewards in whole runs: what is paid, what it costs, and that money broken on purpose is found. */
#include "study.h"

#include "scenarios/scenario.h"
#include "workloads/treasury.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ITEMS \
	"workload: {kind: dimweight, arrivals: {kind: regular, rate: 20 /s}}\nstop: {items: 20}\n" \
	"predictor: {kind: linear, train: 100}\n"

static enum table_id table_of(const struct outcome *outcome, const char *name)
{
	return run_schemas_find(&outcome->study->schemas, name);
}

/* A user's own contributions; the shares are those that were worked out apart, in integers of any length. */
TEST(vectors)
{
	static const char rows[] = "seconds,accepted,rejected,norm,latency,uptime\n150,27,3,1,-1,-1\n185,30,0,2.5,60,0.99\n"
							   "120,20,10,0.4,200,0.9\n300,45,5,9,480,0.5\n90,5,25,15,700,1\n";
	static const char *const amounts[] = {
		"17241379310344827", "24510717614165890", "11276794035414725", "40074557315936626", "6896551724137931"};
	static const int64_t scores[] = {185, 263, 121, 430, 74};
	char path[] = "/tmp/synod-contributions-XXXXXX";
	int file = mkstemp(path);
	assert_true(file >= 0 && write(file, rows, sizeof(rows) - 1) == (ssize_t)sizeof(rows) - 1);
	close(file);
	struct outcome *outcome = run_text(
		"validators: 5\nprotocol: pbft\nrewards: {kind: proportional, epochs: 3, data: %s}\n"
		"record: [rewards]\n" ITEMS,
		path);
	unlink(path);
	assert_verdict(outcome, "completed");
	enum table_id rewards = table_of(outcome, "rewards");
	assert_int_equal(n_rows(outcome, rewards), 5);
	for (size_t i = 0; i < 5; i++) {
		assert_string_equal(string_at(outcome, rewards, i, "amount"), amounts[i]);
		assert_int_equal(int_at(outcome, rewards, i, "score"), scores[i]);
		assert_int_equal(int_at(outcome, rewards, i, "claimed"), 1);
	}
	outcome_close(outcome);
}

static void expect_gas(uint32_t n, uint32_t epochs, uint32_t batch, double gas)
{
	struct outcome *outcome = run_text("validators: %u\nprotocol: central\nrewards: {kind: tiered, epochs: %u}\n"
									   "submit: {batch: %u, gas_limit: 4000000}\n" ITEMS,
		n, epochs, batch);
	assert_verdict(outcome, "completed");
	assert_near(kpi(outcome, "reward_gas"), gas, 0);
	assert_kpis(outcome, "submissions_given_up = 0, rewards_unclaimed = 0, rewards_paid > .08, rewards_paid <= .1");
	outcome_close(outcome);
}

TEST(gas)
{
	expect_gas(5, 3, 1, 1750000);
	expect_gas(5, 3, 10, 1238800);
	expect_gas(100, 10, 1, 66200000);
	expect_gas(100, 10, 10, 37184000);
	expect_gas(100, 10, 50, 34604800);
}

/* How often the ordered transactions of a kind were refused for that reason. */
static uint32_t count(const struct outcome *outcome, const char *kind, const char *reject)
{
	uint32_t n = 0;
	for (size_t i = 0; i < n_rows(outcome, TABLE_TRANSACTIONS); i++) {
		n += strcmp(string_at(outcome, TABLE_TRANSACTIONS, i, "kind"), kind) == 0 &&
			strcmp(string_at(outcome, TABLE_TRANSACTIONS, i, "reject"), reject) == 0;
	}
	return n;
}

/* The shares of 16 need 480,000 gas, those of 17 more than 500,000: the default is enough for both. */
TEST(limit)
{
	static const char rewards[] = "protocol: raft\nrewards: {kind: proportional, epochs: 1}\n"
								  "record: [transactions]\n" ITEMS;
	assert_null(study_try("validators: 17\nsubmit: {gas_limit: 500000}\n%s", rewards));
	for (unsigned n = 16; n <= 17; n++) {
		struct outcome *outcome = run_text("validators: %u\n%s", n, rewards);
		assert_verdict(outcome, "completed");
		assert_int_equal(count(outcome, "calculate", ""), 1);
		assert_int_equal(count(outcome, "claim", ""), n);
		assert_string_equal(outcome->summary.notes, "");
		outcome_close(outcome);
	}
}

/* Transactions take up to an hour to become final, which is longer than the accounts wait. None of them is lost. */
TEST(slow_finality)
{
	static const char *const protocols[] = {"nakamoto", "gasper", "{kind: authority, interval: 200 s}"};
	for (size_t i = 0; i < 3; i++) {
		struct outcome *outcome = run_text("validators: 5\nprotocol: %s\n"
										   "rewards: {kind: minimum, epochs: 2, sessions: 2}\n" ITEMS,
			protocols[i]);
		assert_run(outcome, "completed", "rewards_paid > .19999, submissions_given_up = 0");
	}
}

/* The operator is cut off when it estimates the gas, and tries once only. */
/* A removed server executes nothing more, so that it never confirms its own transactions. The run still ends. */
TEST(removed_server)
{
	assert_run(
		run_text(
			"seed: 13\nvalidators: 6\nprotocol: raft\nrewards: {kind: minimum, sessions: 2, epochs: 2}\n"
			"faults: [{kind: step, at: 200 ms, action: change-membership, node: leader, members: [0, 1, 2]}]\n" ITEMS),
		"completed", "rewards_paid > 0");
}

TEST(given_up)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: tendermint\n"
									   "rewards: {kind: tiered, epochs: 2, sessions: 2}\n"
									   "submit: {confirm_timeout: 10 s, retries: 0}\n"
									   "faults: [{kind: partition, groups: [[0], [1, 2, 3]], until: 45 s}]\n" ITEMS);
	assert_non_null(strstr(outcome->summary.notes,
		"rewards of sessions 0 to 1 were not paid: the transaction `calculate` was refused (out-of-gas) | "));
	outcome_close(outcome);
}

/* Silent validators never claim their shares, and the run ends without them. */
TEST(silent_participants)
{
	static const char *const protocols[] = {"streamlet", "qbft"};
	for (size_t i = 0; i < 2; i++) {
		assert_run(run_text("validators: 7\nprotocol: %s\nrewards: {kind: hybrid, epochs: 3, stake: %s}\n"
							"attacks: [{kind: silent, count: 2}]\n" ITEMS,
					   protocols[i], i == 0 ? "0" : "1 ether"),
			"completed", i == 0 ? "rewards_unclaimed > 0, rewards_paid > .09" : "rewards_paid > .09");
	}
}

/* Validators that crash often do not fill the chain's blocks with what they have said before. */
TEST(crashing_miners)
{
	assert_run(run_text("validators: 5\nprotocol: nakamoto\nrewards: {kind: tiered, epochs: 3}\n"
						"workload: {kind: dimweight, arrivals: {kind: regular, rate: 20 /s}}\n"
						"stop: {items: 20, events: 400000}\npredictor: {kind: linear, train: 100}\n"
						"attacks: [{kind: crash-prone, count: 2, up: 5 s}]\n"),
		"completed", "submissions > 0");
}

/* Transactions that overtake each other on their way to changing leaders are all executed. */
TEST(rotating_leaders)
{
	static const char *const protocols[] = {"tendermint", "chained-hotstuff", "monadbft", "mysticeti"};
	for (size_t i = 0; i < 4; i++) {
		assert_run(run_text("validators: 4\nprotocol: %s\nrewards: {kind: tiered, epochs: 4}\n"
							"network: {latency: {kind: lognormal, median: 30 ms, sigma: 0.6}}\n" ITEMS,
					   protocols[i]),
			"completed", "submissions_retried = 0, submissions_given_up = 0, rewards_paid > .08");
	}
}

/* Whatever orders it, whatever is agreed on, and through crashes and a cut: money is conserved, and nobody paid
 * twice. */
TEST(everywhere)
{
	static const char *const protocols[] = {"none", "central", "raft", "{kind: pbft, tentative: on}", "streamlet"};
	static const char *const workloads[] = {ITEMS, "workload: {kind: vector}\nstop: {items: 30}\n",
		"workload: {kind: kv, clients: 3}\nstop: {items: 200}\n", "workload: requests\nstop: {items: 100}\n"};
	for (size_t p = 0; p < 5; p++) {
		for (size_t w = 0; w < 4; w++) {
			struct outcome *outcome = run_text(
				"validators: 4\nprotocol: %s\n%srewards: {kind: hybrid, epochs: 2, sessions: 2, stake: 1 ether}\n"
				"submit: {batch: 3, mode: %s}\nnetwork: {latency: {kind: uniform, min: 5 ms, max: 40 ms}}\n%s",
				protocols[p], workloads[w], w % 2 == 0 ? "queue" : "single",
				p < 2 ? "" : "faults: [{kind: crash, nodes: [3], from: 1.5 s, until: 2.5 s}]\n");
			assert_verdict(outcome, "completed");
			assert_true(kpi(outcome, "safety_violations") == 0);
			double paid = kpi(outcome, "rewards_paid");
			if (p > 0 && !(paid > .15 && paid <= .2)) {
				fail_msg("%s, %s: %g paid", protocols[p], workloads[w], paid);
			}
			outcome_close(outcome);
		}
	}
}

/* Whenever payments are stopped, and however long: all is paid once they go on. */
TEST(paused)
{
	static const char *const from[] = {"0 s", "1 s", "2.5 s", "3.05 s"};
	for (size_t i = 0; i < 8; i++) {
		assert_run(run_text("validators: 4\nprotocol: pbft\nsubmit: {mode: %s}\n"
							"rewards: {kind: proportional, epochs: 2, pause: [%s, 50 s]}\n" ITEMS,
					   i < 4 ? "queue" : "single", from[i % 4]),
			"completed", "submissions_given_up = 0, rewards_paid > .0999");
	}
}

/* Two epochs without a quorum's ticks are no epochs; who is away earns less. */
TEST(absent)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: pbft\nrewards: {kind: proportional, epochs: 10}\n"
									   "record: [rewards, contributions, validators]\n"
									   "faults: [{kind: crash, nodes: [2], from: 0.5 s, until: 6.5 s}]\n" ITEMS);
	assert_verdict(outcome, "completed");
	enum table_id rewards = table_of(outcome, "rewards"), epochs = table_of(outcome, "contributions");
	assert_int_equal(n_rows(outcome, epochs), 40);
	assert_true(int_at(outcome, rewards, 0, "seconds") == 600);
	assert_true(int_at(outcome, rewards, 2, "seconds") <= 300);
	assert_true(real_at(outcome, rewards, 2, "reward") < real_at(outcome, rewards, 0, "reward") / 1.5);
	assert_true(real_at(outcome, TABLE_VALIDATORS, 2, "reward") == real_at(outcome, rewards, 2, "reward"));
	assert_true(kpi(outcome, "reward_gini") > .05);
	outcome_close(outcome);
}

/* Three of ten flip their gradients and lengthen them. Rules that select gradients or trim coordinates discard these,
 * which halves the attackers' pay at least. The other rules use all gradients, and length does not pay. */
TEST(discarded_gradients)
{
	static const char *const rules[] = {
		"multi-krum", "trimmed-mean", "median", "mean", "geometric-median", "centered-clipping"};
	for (size_t i = 0; i < 6; i++) {
		assert_run(run_text("validators: 10\nprotocol: pbft\nworkload: {kind: fltrain, quorum: n}\nstop: {items: 15}\n"
							"rewards: {kind: proportional, epochs: 3}\naggregator: %s\n"
							"attacks: [{kind: sign-flip, count: 3, factor: 10}]\n",
					   rules[i]),
			"completed", i < 3 ? "reward_of_attackers < .15" : "reward_of_attackers < .3");
	}
}

/* The leader's own gradients are never late. Those of others often are, and earn as much in a later round. */
TEST(late_gradients)
{
	static const char *const protocols[] = {"pbft", "raft"};
	for (size_t i = 0; i < 2; i++) {
		assert_run(run_text("validators: 7\nprotocol: %s\nworkload: fltrain\nstop: {items: 60}\naggregator: mean\n"
							"rewards: proportional\n",
					   protocols[i]),
			"completed", "gradients_refused = 0, reward_gini < .01");
	}
}

/* The first check of a website comes after ten seconds, when the first session is over. */
/* Two sessions at the same time: each has its own pool and members, and validator 1 claims both shares together. */
TEST(overlapping_sessions)
{
	double submissions[2];
	for (int together = 0; together <= 1; together++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: raft\n" ITEMS
			"rewards: {kind: proportional, sessions: 2, claims: %d, plan: {begins: [0, 2], "
			"epochs: [4, 3], pools: [0.3, 0.1], members: [[0, 1], [1, 2, 3]]}}\n"
			"record: [rewards]\n",
			1 + together);
		enum table_id rewards = table_of(outcome, "rewards");
		double paid[2] = {0};
		assert_int_equal(n_rows(outcome, rewards), 5);
		for (size_t i = 0; i < 5; i++) {
			assert_int_equal(int_at(outcome, rewards, i, "claimed"), 1);
			paid[int_at(outcome, rewards, i, "session")] += real_at(outcome, rewards, i, "reward");
		}
		assert_near(paid[0], .3, 1e-12);
		assert_near(paid[1], .1, 1e-12);
		submissions[together] = kpi(outcome, "submissions");
		assert_run(outcome, "completed", "rewards_unclaimed = 0");
	}
	assert_near(submissions[1], submissions[0] - 1, 0);
}

TEST(sessions_without_contributions)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: raft\nworkload: uptime\nstop: {items: 5}\n"
									   "rewards: {kind: proportional, epochs: 8, sessions: 2}\n");
	assert_verdict(outcome, "completed");
	assert_non_null(strstr(outcome->summary.notes,
		"| 1 of 2 reward sessions paid validators just for taking part, because no work was evaluated during "
		"these sessions. The rewards therefore say nothing about the quality of the work. Check whether any items "
		"were decided in that time | 4 of 5 items earned no reward"));
	outcome_close(outcome);
}

TEST(cut_off)
{
	struct outcome *outcome = run_text("validators: 4\nprotocol: pbft\nworkload: vector\nstop: {items: 50, time: 5 s}\n"
									   "rewards: {kind: hybrid, epochs: 3, sessions: 3}\n");
	assert_verdict(outcome, "limit");
	assert_string_equal(outcome->summary.notes,
		"2 of 3 reward sessions were unpaid when the run ended, so the KPIs of rewards do not include them. "
		"Run longer, or use fewer sessions");
	outcome_close(outcome);
}

/* A treasury that pays a unit too much with each claim. */
static void pays_too_much(
	void *replica, const struct command *command, struct log_place place, struct effect *effect, void *undo)
{
	struct treasury *treasury = replica;
	app_treasury.execute(replica, command, place, effect, undo);
	if (command->kind == TREASURY_CLAIM && effect->reject == TREASURY_FINE) {
		size_t cell = (size_t)command->identity * ACCOUNT_CELLS + ACCOUNT_BALANCE;
		treasury_set(treasury, &treasury->accounts, cell, treasury->accounts.all[cell] + 1);
	}
}

TEST(broken)
{
	struct study *study = study_open("validators: 4\nprotocol: raft\nrewards: {kind: proportional, epochs: 1}\n" ITEMS);
	struct scenario *scenario = (struct scenario *)(uintptr_t)scenario_point(study->file, 0);
	const struct plugin *before = scenario->rewards.plugin;
	struct app treasury = app_treasury;
	treasury.execute = pays_too_much;
	struct reward_strategy strategy = *(const struct reward_strategy *)(const void *)before;
	strategy.treasury = &treasury;
	scenario->rewards.plugin = &strategy.plugin;
	struct outcome *outcome = study_run(study, 0, 0);
	scenario->rewards.plugin = before;
	assert_verdict(outcome, "unsafe");
	assert_int_equal(strncmp(outcome->summary.verdict_reason, "conservation broken at ", 23), 0);
	assert_true(kpi(outcome, "safety_violations") == 4); /* once a replica */
	outcome_destroy(outcome);
	study_close(study);
}

/* Batches hold what a block has gas for, under every protocol that fills some. */
TEST(blocks)
{
	static const char *const protocols[] = {"raft, window: 1", "pbft, window: 1", "streamlet"};
	for (size_t p = 0; p < 3; p++) {
		for (int bounded = 0; bounded <= 1; bounded++) {
			struct outcome *outcome = run_text(
				"validators: 4\nprotocol: {kind: %s, batch: 64}\nworkload: {kind: requests, clients: 20, size: 0 B}\n"
				"stop: {items: 200}\ncosts: {block_gas: %s}\nrecord: [transactions]\n",
				protocols[p], bounded ? "63000" : "off");
			assert_verdict(outcome, "completed");
			uint32_t in_block[1000] = {0}, most = 0;
			for (size_t i = 0; i < n_rows(outcome, TABLE_TRANSACTIONS); i++) {
				int64_t instance = int_at(outcome, TABLE_TRANSACTIONS, i, "instance");
				assert_true(instance >= 0 && instance < 1000);
				in_block[instance]++;
				most = in_block[instance] > most ? in_block[instance] : most;
			}
			assert_true(bounded ? most == 3 : most > 3); /* of 21000 each */
			assert_true(kpi(outcome, "gas") == (bounded ? 200 * 21000. : 0));
			outcome_close(outcome);
		}
	}
}

/* What no account holds is never paid: all pools count, and the gas. */
TEST(beyond_means)
{
	static const char *const rewards[] = {"pool: 11 ether", "stake: 11 ether", "pool: 2 ether, funds: 1 ether",
		"pool: 10 ether", "stake: 10 ether", "pool: 5 ether, sessions: 2", "pool: 1 ether, epochs: 10000"};
	for (size_t i = 0; i < 7; i++) {
		assert_null(study_try("validators: 4\nprotocol: pbft\nrewards: {kind: tiered, %s}\n" ITEMS, rewards[i]));
	}
	assert_null(study_try("validators: 4\nprotocol: pbft\nrewards: tiered\nsubmit: {gas_margin: 0.9}\n" ITEMS));
	/* 1,293,200 gas, and a fifth of the last transaction as margin. */
	static const char *const funds[] = {"6.026 ether", "6.03 ether"};
	for (size_t i = 0; i < 2; i++) {
		static const char exact[] = "validators: 4\nprotocol: pbft\nsubmit: {batch: 4}\n" ITEMS;
		static const char pools[] = "rewards: {kind: proportional, pool: 3 ether, sessions: 2, epochs: 2, funds:";
		if (i == 0) {
			assert_null(study_try("%s%s %s}\n", exact, pools, funds[i]));
		} else {
			assert_run(run_text("%s%s %s}\n", exact, pools, funds[i]), "completed",
				"rewards_paid > 5.99, submissions_given_up = 0");
		}
	}
}
