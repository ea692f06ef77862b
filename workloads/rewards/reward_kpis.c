/* KPIs and tables of rewards: a row an epoch and a row a session for each participant, and each one's earnings. */
#include "treasury_client.h"
#include "kpi_value.h"
#include "session_plan.h"

#include "sim/real.h"
#include "workloads/economy.h"
#include "workloads/outside.h"

#include <stdio.h>

static const struct treasury_sums *sums_of(const struct measured *run)
{
	return run->application;
}

KPI_VALUE(reward_gas, sums_of(run)->gas);
KPI_VALUE(rewards_paid, sums_of(run)->paid);
KPI_VALUE(rewards_unclaimed, sums_of(run)->unclaimed);
KPI_VALUE(submissions, (double)sums_of(run)->n_submitted);
KPI_VALUE(submissions_retried, (double)sums_of(run)->n_retried);
KPI_VALUE(submissions_given_up, (double)sums_of(run)->n_given_up);

static double submission_mean(const struct measured *run)
{
	const struct treasury_sums *sums = sums_of(run);
	return sums->n_confirmed == 0 ? real_nan() : sums->waited_s / (double)sums->n_confirmed;
}

const struct kpi_table treasury_kpis[] = {
	{.kpis = (const struct kpi[]){{KPI(VALUE, "rewards_paid", "rewards paid", rewards_paid), .covers = COVERS_ALL,
									  .neither_is_better = true, .unit = "ether",
									  .help =
										  "total rewards that participants have claimed, in a scenario with `rewards`"},
		 {KPI(VALUE, "rewards_unclaimed", "rewards unclaimed", rewards_unclaimed), .covers = COVERS_ALL,
			 .unit = "ether",
			 .help = "total rewards still unclaimed at the end of the run, in a scenario with `rewards`"},
		 {KPI(COUNT, "reward_gas", "gas for rewards", reward_gas), .covers = COVERS_ALL,
			 .help = "gas used by transactions to the reward contract, in a scenario with `rewards`"},
		 {KPI(COUNT, "submissions", "submissions", submissions), .covers = COVERS_ALL, .view = VIEW_CLIENTS,
			 .help = "number of transactions sent to the reward contract, including retries (see the key `submit`)"},
		 {KPI(COUNT, "submissions_retried", "submissions sent again", submissions_retried), .covers = COVERS_ALL,
			 .view = VIEW_CLIENTS,
			 .help = "number of retried transactions to the reward contract, after a temporary refusal or a missing "
					 "confirmation (see the key `submit`)"},
		 {KPI(COUNT, "submissions_given_up", "submissions given up", submissions_given_up), .covers = COVERS_ALL,
			 .view = VIEW_CLIENTS,
			 .help = "number of abandoned transactions to the reward contract, after a permanent refusal or too many "
					 "attempts (see the key `submit`)"},
		 {KPI(TIME, "submission_mean_s", "time to confirmation", submission_mean),
			 .event = &(const struct kpi_event){submissions_given_up}, .view = VIEW_CLIENTS, .unit = "s",
			 .help =
				 "mean latency of transactions to the reward contract, from the sender's decision to submit one until "
				 "its confirmation (see the key `submit`)"},
		 {0}},
		.view = VIEW_REPLICA},
	{0},
};

static const struct column contribution_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "session", "", "index of the reward session"),
	COLUMN(INT, "epoch", "",
		"index of the epoch (a tick of the clock that validators agree on), counted from the start of the run"),
	COLUMN(INT, "node", "",
		"index of the participant. This is a validator, or a client if training uses "
		"`workload.population`"),
	COLUMN(INT, "accepted", "", "number of accepted submissions in the epoch"),
	COLUMN(INT, "rejected", "", "number of rejected submissions"),
	COLUMN(REAL, "norm", "",
		"mean norm of the accepted submissions; NaN if there are none. A norm x above the median m is "
		"replaced by m^2/x, so that inflating a vector does not pay"),
	COLUMN(REAL, "latency_ms", "ms", "mean latency of the accepted submissions, if the workload reports latencies"),
	COLUMN(INT, "up", "", "1 if the validator was present in the epoch, which it shows by announcing the next epoch"),
	COLUMN(INT, "recorded", "", "1 if the contribution was recorded in the reward contract for its session"),
	COLUMN(INT, "seconds", "s", "computing time credited for the epoch"),
	{.name = NULL},
};

static const struct column reward_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "session", "", "index of the reward session"),
	COLUMN(INT, "node", "",
		"index of the participant. This is a validator, or a client if training uses "
		"`workload.population`"),
	COLUMN(INT, "seconds", "s", "computing time credited to the validator in the session"),
	COLUMN(INT, "accepted", "", "number of accepted submissions"),
	COLUMN(INT, "rejected", "", "number of rejected submissions"),
	COLUMN(INT, "quality", "", "component of the contribution score, on a scale from 0 to 10000"),
	COLUMN(INT, "reliability", "", "component of the contribution score, on a scale from 0 to 10000"),
	COLUMN(INT, "score", "", "contribution score, which determines the validator's part of the pool"),
	COLUMN(INT, "flagged", "", "1 if the contribution score was flagged as an outlier"),
	COLUMN(STRING, "amount", "", "the validator's exact reward, in wei (10^-18 ether)"),
	COLUMN(REAL, "reward", "ether", "the validator's reward from the session's pool"),
	COLUMN(INT, "claimed", "", "1 if the validator claimed its reward"),
	{.name = NULL},
};

enum { TABLE_CONTRIBUTIONS, TABLE_REWARDS };
const struct table treasury_tables[] = {
	{"contributions", "one row per validator and epoch, with the work that it contributed, if the scenario has rewards",
		contribution_columns},
	{"rewards", "one row per validator and reward session, with its contribution and its reward", reward_columns},
	{.name = NULL},
};

static double mean(money sum, money n, double scale)
{
	return n == 0 ? real_nan() : (double)sum / (double)n / scale;
}

static void contribution_row(
	struct outside *outside, const struct treasury *treasury, uint64_t session, uint64_t epoch, uint32_t who)
{
	const money *all = treasury->per_epoch[epoch].all, *common = &all[treasury_counts_at(treasury, 0, who)];
	const money *counts = &all[treasury_counts_at(treasury, session_training(treasury->settings, session), who)];
	bool recorded = (common[EPOCH_RECORDED] & session_bit(treasury->settings, session)) != 0;
	outside_row(outside, TABLE_CONTRIBUTIONS,
		(union cell[]){
			{.integer = (int64_t)session},
			{.integer = (int64_t)epoch},
			{.integer = who},
			{.integer = (int64_t)counts[COUNT_ACCEPTED]},
			{.integer = (int64_t)counts[COUNT_REJECTED]},
			{.real = mean(counts[COUNT_NORM], counts[COUNT_ACCEPTED], 1e6)},
			{.real = mean(counts[COUNT_LATENCY_US], counts[COUNT_LATENCIES], 1e3)},
			{.integer = (int64_t)common[COUNT_UP]},
			{.integer = recorded},
			{.integer = (int64_t)(common[COUNT_UP] * treasury->settings->work_ns / SIM_SECOND)},
		});
}

static void contribution_rows(struct outside *outside, const struct treasury *treasury, uint64_t session)
{
	uint64_t end = session_end(treasury->settings, session);
	for (uint64_t e = session_begin(treasury->settings, session); e < end; e++) {
		for (uint32_t k = 0; k < treasury->roll->n_known && treasury->per_epoch[e].all != NULL; k++) {
			const uint32_t i = treasury_known(treasury, k);
			if (treasury_has_record(treasury, session, e, i)) {
				contribution_row(outside, treasury, session, e, i);
			}
		}
	}
}

static void reward_row(struct outside *outside, const struct treasury *treasury, uint64_t session, uint32_t who)
{
	const money *share = treasury_share(treasury, session, who);
	struct contribution contribution = treasury_contribution(treasury, session, who);
	struct merit merit = contribution_merit(&contribution, (enum consistency)treasury->settings->consistency);
	char amount[MONEY_DIGITS];
	money_print(share[SHARE_AMOUNT], amount);
	outside_row(outside, TABLE_REWARDS,
		(union cell[]){
			{.integer = (int64_t)session},
			{.integer = who},
			{.integer = contribution.seconds},
			{.integer = contribution.accepted},
			{.integer = contribution.rejected},
			{.integer = merit.quality},
			{.integer = merit.reliability},
			{.integer = merit.score},
			{.integer = (int64_t)share[SHARE_FLAGGED]},
			{.string = arena_strdup(outside_arena(outside), amount)},
			{.real = ether(share[SHARE_AMOUNT])},
			{.integer = (int64_t)share[SHARE_CLAIMED]},
		});
}

/* The state of the first live honest validator. */
static const struct treasury *final_state(struct outside *outside)
{
	return outside_replica(outside, outside_witness(outside));
}

static bool is_paid(const struct treasury *treasury, uint64_t session)
{
	for (uint32_t k = 0; k < treasury->roll->n_known; k++) {
		const uint32_t i = treasury_known(treasury, k);
		const money *share = treasury_share(treasury, session, i);
		if (share[SHARE_CLAIMED] != 0 && share[SHARE_AMOUNT] > 0) {
			return true;
		}
	}
	return session_pool(treasury->settings, session) == 0;
}

/* The shares were calculated, and all are 0. */
static bool is_unearned(const struct treasury *treasury, uint64_t session)
{
	bool unearned = treasury->sessions[session].all[SESSION_CALCULATED] != 0 && !is_paid(treasury, session);
	for (uint32_t k = 0; k < treasury->roll->n_known && unearned; k++) {
		const uint32_t i = treasury_known(treasury, k);
		unearned = treasury_share(treasury, session, i)[SHARE_AMOUNT] == 0;
	}
	return unearned;
}

/* Sessions that were calculated without any contribution: all validators get the same for the same presence. */
static uint64_t n_without_contributions(const struct treasury *treasury)
{
	uint64_t n = 0;
	for (uint64_t s = 0; s < (uint64_t)treasury->settings->sessions; s++) {
		bool none = treasury->sessions[s].all[SESSION_CALCULATED] != 0;
		for (uint32_t k = 0; k < treasury->roll->n_known && none; k++) {
			const uint32_t i = treasury_known(treasury, k);
			struct contribution contribution = treasury_contribution(treasury, s, i);
			none = contribution.accepted + contribution.rejected == 0;
		}
		n += none;
	}
	return n;
}

#define SESSIONS "%zu of %zu reward sessions"

/* Names the sessions that were given up without paying anyone, and the reasons. Equal ones in a row stand together. */
static void report_unpaid(
	struct outside *outside, const struct treasury_client *client, const struct treasury *treasury)
{
	char text[400] = "";
	size_t at = 0, n = (size_t)treasury->settings->sessions;
	for (size_t s = 0, end; s < n && at < sizeof(text); s = end) {
		const struct session_failure *why = &client->failures[s];
		end = s + 1;
		if (why->kind == NULL || is_paid(treasury, s)) {
			continue;
		}
		while (end < n && client->failures[end].kind == why->kind && client->failures[end].reject == why->reject &&
			!is_paid(treasury, end)) {
			end++;
		}
		const char *before = at == 0 ? "of" : "; those of";
		int length = end == s + 1
			? snprintf(text + at, sizeof(text) - at, "%s session %zu", before, s)
			: snprintf(text + at, sizeof(text) - at, "%s sessions %zu to %zu", before, s, end - 1);
		at += (size_t)length;
		if (at < sizeof(text)) {
			length = why->reject == TREASURY_FINE
				? snprintf(text + at, sizeof(text) - at,
					  " were not paid: the transaction `%s` was not confirmed within `submit.confirm_timeout`",
					  why->kind)
				: snprintf(text + at, sizeof(text) - at, " were not paid: the transaction `%s` was refused (%s)",
					  why->kind, app_treasury.rejects[why->reject]);
			at += (size_t)length;
		}
	}
	size_t n_open = 0, n_unearned = 0;
	for (size_t s = 0; s < n; s++) {
		n_unearned += is_unearned(treasury, s);
		n_open += client->failures[s].kind == NULL && !is_paid(treasury, s) && !is_unearned(treasury, s);
	}
	uint64_t n_idle = at == 0 ? n_without_contributions(treasury) : 0;
	if (at > 0) {
		outside_add_note(outside, NOTE("unpaid-rewards", "rewards", text));
	} else if (n_open > 0) {
		outside_add_note(outside,
			NOTE("unpaid-rewards", PHRASE(SESSIONS, n_open, n),
				"were unpaid when the run ended, so the KPIs of rewards do not include them. Run longer, or use "
				"fewer sessions"));
	} else if (n_unearned > 0) {
		outside_add_note(outside,
			NOTE("unpaid-rewards", PHRASE(SESSIONS, n_unearned, n),
				"paid nothing, because every validator's reward was 0. Check the reward rule, and whether any items "
				"were decided during these sessions"));
	} else if (n_idle > 0) {
		outside_add_note(outside,
			NOTE("unpaid-rewards", PHRASE(SESSIONS, (size_t)n_idle, n),
				"paid validators just for taking part, because no work was evaluated during these sessions. The "
				"rewards therefore say nothing about the quality of the work. Check whether any items were decided "
				"in that time"));
	}
}

/* A validator's income is the growth of what it owns or may still claim. */
static void enter_incomes(struct economy *economy, const struct treasury *treasury)
{
	const struct treasury_settings *settings = treasury->settings;
	for (uint32_t k = 0; k < treasury->roll->n_known; k++) {
		const uint32_t i = treasury_known(treasury, k);
		money owns = treasury_account(treasury, i)[ACCOUNT_BALANCE] + treasury_account(treasury, i)[ACCOUNT_STAKE];
		for (uint64_t s = 0; s < (uint64_t)settings->sessions; s++) {
			const money *share = treasury_share(treasury, s, i);
			owns += share[SHARE_OWED];
			economy->purses[i].punished |= share[SHARE_FLAGGED] != 0 &&
				(settings->exclude || (share[SHARE_SLASHED] != 0 && settings->stake > 0));
		}
		economy->purses[i].income += ether(owns - settings->funds);
	}
	economy->pays = true;
}

void rewards_report(struct outside *outside, void *state)
{
	struct treasury_sums *sums = state;
	const struct treasury *treasury = final_state(outside);
	uint64_t n_sessions = (uint64_t)treasury->settings->sessions;
	money paid = 0, unclaimed = 0;
	for (uint64_t s = 0; s < n_sessions && outside_records(outside, TABLE_CONTRIBUTIONS); s++) {
		contribution_rows(outside, treasury, s);
	}
	for (uint64_t s = 0; s < n_sessions; s++) {
		for (uint32_t k = 0; k < treasury->roll->n_known && treasury->sessions[s].all[SESSION_CALCULATED] != 0; k++) {
			const uint32_t i = treasury_known(treasury, k);
			const money *share = treasury_share(treasury, s, i);
			paid += share[SHARE_CLAIMED] != 0 ? share[SHARE_AMOUNT] : 0;
			unclaimed += share[SHARE_CLAIMED] != 0 ? 0 : share[SHARE_AMOUNT];
			if (outside_records(outside, TABLE_REWARDS) && treasury_takes_part(treasury, s, i)) {
				reward_row(outside, treasury, s, i);
			}
		}
	}
	report_unpaid(outside, state, treasury);
	if (outside->economy != NULL && treasury->settings->population == 0) {
		enter_incomes(outside->economy, treasury);
	}
	sums->gas = (double)treasury->totals.all[TOTAL_GAS];
	sums->paid = ether(paid);
	sums->unclaimed = ether(unclaimed);
}

void rewards_standing(struct outside *outside, const void *state, uint32_t validator, struct app_standing *standing)
{
	if (!treasury_has_account(outside_replica(outside, 0), validator)) {
		standing->reward = 0;
		return;
	}
	const struct treasury *treasury = final_state(outside);
	money earned = 0;
	assert(validator < treasury->n);
	for (uint64_t s = 0; s < (uint64_t)treasury->settings->sessions; s++) {
		earned += treasury_share(treasury, s, validator)[SHARE_AMOUNT];
	}
	standing->reward = ether(earned);
}
