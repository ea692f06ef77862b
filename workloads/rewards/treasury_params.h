/* The parameters of all reward strategies. */
#ifndef TREASURY_PARAMS_H
#define TREASURY_PARAMS_H

#include "workloads/treasury.h"

#define FUNDS_MAX 1e27 /* 10^9 ether: sums over all accounts cannot overflow */

/* Entries of a table. The settings begin with a struct treasury_settings. */
#define TREASURY_PARAMS \
	{PARAM(AMOUNT, "pool", struct treasury_settings, pool), .max = FUNDS_MAX, .fallback = "0.1 ether", \
		.help = "reward pool of a session"}, \
		{PARAM(INT, "sessions", struct treasury_settings, sessions), RANGE(1, 1000), .fallback = "1", \
			.help = "number of sessions; the run continues until all are paid"}, \
		{PARAM(INT, "epochs", struct treasury_settings, epochs), RANGE(1, 10000), .fallback = "10", \
			.help = "duration of each session"}, \
		EPOCH_PARAM(struct treasury_settings, epoch_ns), \
		{PARAM(DURATION, "work", struct treasury_settings, work_ns), .max = 1e15, .fallback = "60 s", \
			.help = \
				"computing time credited for each epoch in which a validator was present; scores are whole numbers in " \
				"proportion to this time, so small values make scores coarse"}, \
		{PARAM(CHOICE, "consistency", struct treasury_settings, consistency), .choices = "norm|spread", \
			.fallback = "norm", .facts = "depends on units if consistency = norm", \
			.help = "measure of quality. norm: the mean norm of gradients, up to 10; spread: how little the norms " \
					"vary (1 - sd / mean)"}, \
		{PARAM(CHOICE, "outliers", struct treasury_settings, outliers), .choices = "none|z|mad", .fallback = "none", \
			.help = "test for outliers among the scores. z: standard deviations from the mean; mad: median absolute " \
					"deviations from the median"}, \
		{PARAM(REAL, "limit", struct treasury_settings, outlier_limit), .max = 1e6, .fallback = "3", \
			.when = "outliers != none", .help = "distance at which a score becomes an outlier"}, \
		{PARAM(BOOL, "exclude", struct treasury_settings, exclude), .fallback = "off", .when = "outliers != none", \
			.help = "on: outliers get no reward"}, \
		{PARAM(AMOUNT, "funds", struct treasury_settings, funds), .max = FUNDS_MAX, .fallback = "10 ether", \
			.help = \
				"initial balance of each validator's account, and of the operator's account, which pays for the pools"}, \
		{PARAM(AMOUNT, "stake", struct treasury_settings, stake), .max = FUNDS_MAX, .fallback = "0", \
			.help = "stake that each validator must deposit to get a share"}, \
		{PARAM(REAL, "slash", struct treasury_settings, slash), .max = 1, .fallback = "0", .unit = "fraction", \
			.when = "outliers != none", .help = "share of an outlier's stake that goes to the operator"}, \
		{PARAM(INT, "claim_epochs", struct treasury_settings, claim_epochs), RANGE(1, 1e9), .fallback = "100", \
			.help = "time for claims after the calculation; then the operator may withdraw the rest"}, \
		{PARAM(DURATION_RANGE, "pause", struct treasury_settings, pause_ns), .flags = PARAM_BEGINS, \
			.no_limit = {"off", SIM_NEVER}, .fallback = "off", .unit = "s", \
			.help = "beginning and end of a pause in which the operator stops all payments"}, \
		{PARAM(INT, "claims", struct treasury_settings, claims), RANGE(1, 1000), .fallback = "1", \
			.help = "number of shares that a validator claims in one transaction; at the end it claims the rest"}, \
		{PARAM(NUMBERS, "plan.begins", struct treasury_settings, plan.begins), RANGE(0, 1e6), .flags = PARAM_NONE, \
			.fallback = "none", \
			.help = "first epoch of each session, so that sessions can overlap; none: they follow one another"}, \
		{PARAM(NUMBERS, "plan.epochs", struct treasury_settings, plan.epochs), RANGE(0, 10000), .flags = PARAM_NONE, \
			.fallback = "none", .help = "duration of each session; none: `epochs`"}, \
		{PARAM(NUMBERS, "plan.pools", struct treasury_settings, plan.pools), RANGE(0, 1e9), .flags = PARAM_NONE, \
			.fallback = "none", .unit = "ether", .help = "reward pool of each session; none: `pool`"}, \
		{PARAM(GROUPS, "plan.members", struct treasury_settings, plan.members), .flags = PARAM_NONE, \
			.fallback = "none", \
			.help = "validators that take part in each session; none: all, or the members of its training"}, \
		{PARAM(NUMBERS, "plan.trainings", struct treasury_settings, plan.trainings), RANGE(0, 1e6), \
			.flags = PARAM_NONE, .fallback = "none", \
			.help = "for each session, the session of `fltrain` that it pays for, from 0; none: each pays for all"}, \
	{ \
		PARAM(TABLE, "data", struct treasury_settings, data), \
			.columns = TREASURY_COLUMNS "|@validator/node/id/index", \
			.help = \
				"a CSV file of contributions, with one row per validator: seconds, accepted, rejected, norm, latency " \
				"(ms), uptime (negative or missing: unknown); replaces the contributions of the run" \
	}

/* Checks the settings of a run: an account cannot pay more than its initial funds. */
bool strategy_finish(void *given, const struct shape *shape, const char **param, char error[256]);

#endif
