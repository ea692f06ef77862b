/* Parameters of all workloads with predicted items. */
#ifndef WORKLOADS_ITEM_PARAMS_H
#define WORKLOADS_ITEM_PARAMS_H

#include "client_params.h"

#pragma GCC visibility push(default)

/* The common entries of their tables of parameters. The settings begin with a struct workload_common. */
#define ITEM_PARAMS(arrivals_help) \
	{PARAM(PLUGIN, "arrivals", struct workload_common, arrivals), .registry = &arrival_registry, \
		.fallback = "{kind: poisson, rate: 100 /s}", .help = arrivals_help}, \
		ITEM_RULE_PARAMS

/* The same without `arrivals`, for workloads that create their items themselves. */
#define ITEM_RULE_PARAMS \
	{PARAM(REAL, "tolerance", struct workload_common, tolerance), RANGE(0, 1e6), .fallback = "0.1", \
		.help = "maximum relative error of a correct decision"}, \
		ITEM_CLOSING_PARAMS

/* The same without `tolerance`. */
#define ITEM_CLOSING_PARAMS \
	{PARAM(INT, "quorum", struct workload_common, quorum), .flags = PARAM_AUTO | PARAM_N, RANGE(1, SIM_NODES_MAX), \
		.fallback = "auto", .when = "validation = off", \
		.help = \
			"number of predictions after which an item is decided; auto: n - floor((n-1)/3), with more than two " \
			"thirds of the stake if the aggregator, scorer or reward rule weighs by stake, or all if one of them waits for all reports"}, \
		{PARAM(DURATION, "deadline", struct workload_common, deadline_ns), .flags = PARAM_AUTO, \
			.no_limit = {"off|unlimited", SIM_NEVER}, RANGE(SIM_TIMER_MIN, (double)SIM_NEVER), .fallback = "auto", \
			.auto_delays = {40}, .auto_min_ns = {2 * SIM_SECOND}, .unit = "s", \
			.help = \
				"time after which gateways request a decision from fewer predictions; auto: as `client_timeout` if " \
				"the scenario sets it"}, \
		{PARAM(INT, "min_reports", struct workload_common, min_reports), .flags = PARAM_N | PARAM_YIELDS, \
			.no_limit = {"2f+1", MIN_REPORTS_2F_PLUS_1}, RANGE(1, SIM_NODES_MAX), .fallback = "1", \
			.when = "validation = off", \
			.help = "an item that closes with fewer predictions has no value, and `quorum: auto` waits for as many; " \
					"2f+1: with f = floor((n-1)/3), and " \
					"more than two thirds of the stake if the aggregator weighs by stake"}, \
		ASKING_PARAMS("time without an answer after which a gateway repeats its transaction"), \
		{PARAM(CHOICE, "validation", struct workload_common, validation), .choices = "off|tolerance", \
			.fallback = "off", \
			.help = "off: all predictions are ordered, then aggregated; tolerance: a proposed value is ordered only " \
					"if it is within the tolerance of enough validators' own predictions"}, \
	{ \
		PARAM(CHOICE, "identities", struct workload_common, identities), \
			.choices = "validators|open", .fallback = "validators", .when = "attacks != none", \
			.help = "validators: only validators may send predictions; open: any identity may, even an invented one" \
	}

/* The entries for sealed reports, in workloads that pass all commands of items on to workloads/items. */
#define ITEM_SEAL_PARAMS \
	{PARAM(CHOICE, "reports", struct workload_common, reports), .choices = "open|sealed", .fallback = "open", \
		.help = \
			"sealed: validators commit to their predictions, and reveal them when a quorum of commitments is ordered"}, \
	{ \
		PARAM(DURATION, "seal", struct workload_common, seal_ns), \
			.max = 1e18, .fallback = "0 s", .unit = "s", .when = "reports = sealed", \
			.help = "least time from an item's arrival until its predictions are revealed" \
	}

/* Their `finish`: resolves `auto`, and refuses a quorum larger than the number of validators. */
bool item_finish(struct workload_common *common, const struct shape *shape, const char **param, char error[256]);

#pragma GCC visibility pop

#endif
