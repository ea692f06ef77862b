/* The parameters of all reward strategies. */
#ifndef TREASURY_PARAMS_H
#define TREASURY_PARAMS_H

#include "workloads/treasury.h"

#define FUNDS_MAX 1e27 /* 10^9 ether: sums over all accounts cannot overflow */

/* Entries of a table. The settings begin with a struct treasury_settings. */
#define TREASURY_PARAMS \
	{PARAM(AMOUNT, "pool", struct treasury_settings, pool), .max = FUNDS_MAX, .fallback = "0.1 ether", \
		.help = "amount that is divided among the validators in each reward session"}, \
		{PARAM(INT, "sessions", struct treasury_settings, sessions), RANGE(1, 1000), .fallback = "1", \
			.help = "number of reward sessions (payout periods). The run continues until all of them are paid"}, \
		{PARAM(INT, "epochs", struct treasury_settings, epochs), RANGE(1, 10000), .fallback = "10", \
			.help = "length of each payment period (reward session), as a number of clock ticks. The parameter " \
					"`epoch` sets the length of one tick"}, \
		EPOCH_PARAM(struct treasury_settings, epoch_ns), \
		{PARAM(DURATION, "work", struct treasury_settings, work_ns), .max = 1e15, .fallback = "60 s", \
			.help = "computing time credited to a validator for each clock tick in which it was present. Its " \
					"contribution score, which determines its reward, is proportional to this time. Scores are " \
					"rounded down to whole numbers, so a small value makes them coarse"}, \
		{PARAM(CHOICE, "consistency", struct treasury_settings, consistency), .choices = "norm|spread", \
			.fallback = "norm", .facts = "depends on units if consistency = norm", \
			.help = "how the norms of a validator's gradients enter its quality score. norm: a larger mean norm is " \
					"better, up to 10; spread: less variation is better, measured as 1 - sd / mean"}, \
		{PARAM(CHOICE, "outliers", struct treasury_settings, outliers), .choices = "none|z|mad", .fallback = "none", \
			.help = "how outliers among the contribution scores are detected. z: by their distance from the mean, in " \
					"standard deviations; mad: by their distance from the median, in robust standard deviations " \
					"(1.4826 times the median absolute deviation)"}, \
		{PARAM(REAL, "limit", struct treasury_settings, outlier_limit), .max = 1e6, .fallback = "3", \
			.when = "outliers != none", \
			.help = "number of standard deviations beyond which a contribution score is an outlier (see `outliers`)"}, \
		{PARAM(BOOL, "exclude", struct treasury_settings, exclude), .fallback = "off", .when = "outliers != none", \
			.help = "on: validators whose contribution scores are outliers get no reward"}, \
		{PARAM(AMOUNT, "funds", struct treasury_settings, funds), .max = FUNDS_MAX, .fallback = "10 ether", \
			.help = "initial balance of each validator, and of the operator who funds the reward pools"}, \
		{PARAM(AMOUNT, "stake", struct treasury_settings, stake), .max = FUNDS_MAX, .fallback = "0", \
			.help = "stake that each validator must deposit to be eligible for rewards"}, \
		{PARAM(REAL, "slash", struct treasury_settings, slash), .max = 1, .fallback = "0", .unit = "fraction", \
			.when = "outliers != none", \
			.help = "fraction of a validator's stake that is forfeited to the operator of the reward contract if its " \
					"contribution score is an outlier"}, \
		{PARAM(INT, "claim_epochs", struct treasury_settings, claim_epochs), RANGE(1, 1e9), .fallback = "100", \
			.help = "time that validators have to claim their rewards after these are calculated, in clock ticks. " \
					"Afterwards, the operator may withdraw what is left"}, \
		{PARAM(DURATION_RANGE, "pause", struct treasury_settings, pause_ns), .flags = PARAM_BEGINS, \
			.no_limit = {"off", SIM_NEVER}, .fallback = "off", .unit = "s", \
			.help = "start and end of a period in which the operator of the reward contract suspends all payments"}, \
		{PARAM(INT, "claims", struct treasury_settings, claims), RANGE(1, 1000), .fallback = "1", \
			.help = "number of sessions whose rewards a validator claims together in one transaction. It claims any " \
					"remaining rewards at the end"}, \
		{PARAM(NUMBERS, "plan.begins", struct treasury_settings, plan.begins), RANGE(0, 1e6), .flags = PARAM_NONE, \
			.fallback = "none", \
			.help = "list with the clock tick at which each payment period starts, so that periods can overlap. " \
					"With `none`, they run one after another"}, \
		{PARAM(NUMBERS, "plan.epochs", struct treasury_settings, plan.epochs), RANGE(0, 10000), .flags = PARAM_NONE, \
			.fallback = "none", \
			.help = "list with a separate length for each payment period, in clock ticks. With `none`, the " \
					"parameter `epochs` sets the length of all periods"}, \
		{PARAM(NUMBERS, "plan.pools", struct treasury_settings, plan.pools), RANGE(0, 1e9), .flags = PARAM_NONE, \
			.fallback = "none", .unit = "ether", \
			.help = "reward pool of each session. By default, every session has the amount `pool`"}, \
		{PARAM(GROUPS, "plan.members", struct treasury_settings, plan.members), .flags = PARAM_NONE, \
			.fallback = "none", \
			.help = "validators that take part in each reward session. By default, all validators take part. If the " \
					"session pays for one training session, only the members of that session do"}, \
		{PARAM(NUMBERS, "plan.trainings", struct treasury_settings, plan.trainings), RANGE(0, 1e6), \
			.flags = PARAM_NONE, .fallback = "none", \
			.help = "for each reward session, the index of the `fltrain` training session that it pays for, starting " \
					"at 0. By default, each reward session pays for all training sessions"}, \
	{ \
		PARAM(TABLE, "data", struct treasury_settings, data), \
			.columns = TREASURY_COLUMNS "|@validator/node/id/index", \
			.help = "a CSV file of contributions to use instead of those measured in the run. It has one row per " \
					"validator, and the columns seconds, accepted, rejected, norm, latency (ms) and uptime. A " \
					"negative or missing latency or uptime is treated as unknown" \
	}

/* Checks the settings of a run: an account cannot pay more than its initial funds. */
bool strategy_finish(void *given, const struct shape *shape, const char **param, char error[256]);

#endif
