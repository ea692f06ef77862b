/* The plugin `uptime`: parameters, KPIs and tables. */
#include "uptime.h"
#include "kpi_value.h"

#include "item_params.h"
#include "base/param_refuse.h"
#include "scorers/forest_table.h"

#include "sim/real.h"
#include "workloads/outside.h"

#include <math.h>

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct uptime *uptime = settings;
	if (!item_finish(&uptime->common, shape, param, error)) {
		return false;
	}
	if (uptime->common.validation != VALIDATION_OFF) {
		return param_refuse(
			"validation", param, error, "must be off: validators vote on a website's status and do not estimate it");
	}
	if (uptime->profiles.n == 0) {
		return param_refuse("profiles", param, error, "must name at least one of good, ok and noisy");
	}
	for (size_t i = 0; uptime->data == NULL && i < uptime->profiles.n && i < shape->n_validators; i++) {
		if (uptime_profile_named(uptime->profiles.names[i]) == NULL) {
			return param_refuse(
				"profiles", param, error, "must name only good, ok and noisy, but entry %zu is another word", i + 1);
		}
	}
	if (uptime->data != NULL && !recorded_check_columns(uptime, shape->n_validators, error)) {
		*param = "data";
		return false;
	}
	return true;
}

static void standing(struct outside *outside, const void *state, uint32_t node, struct app_standing *standing)
{
	items_standing(outside, state, node, standing);
	standing->reward = ether(uptime_earned(outside_replica(outside, outside_witness(outside)), node));
}

static void record_node(void *outside, const struct tree_row *row)
{
	outside_row(outside, UPTIME_FOREST,
		(union cell[]){{.integer = row->tree}, {.integer = row->node}, {.integer = row->is.feature},
			{.real = (double)row->is.value}, {.integer = row->is.yes}, {.integer = row->is.no}});
}

#define UNPAID_NOTED .1    /* share of the checks, or of the money */
#define UNCLAIMED_NOTED .2 /* the earnings of the last interval always stay unclaimed */
#define PAY_KPIS "paid reward_gini reward_of_attackers"

/* Names each way in which much of the work is missing from `paid`. */
static void note_unpaid(struct outside *outside, const struct uptime_outside *own, const struct uptime_replica *replica)
{
	double n_checks = 0, n_unpaid = 0, earned = 0;
	for (uint32_t i = 0; i < own->settings->websites; i++) {
		n_checks += (double)own->counts[i].checks;
		n_unpaid += (double)own->counts[i].unpaid;
	}
	for (uint32_t i = 0; i < outside_n_validators(outside); i++) {
		earned += ether(uptime_earned(replica, i));
	}
	const double left_over = ether(uptime_left_over(replica)), unclaimed = earned - own->paid;
	if (n_unpaid > UNPAID_NOTED * n_checks) {
		outside_add_note(outside,
			NOTE_ON(PAY_KPIS, "unpaid-items", PHRASE("%.0f of %.0f checks", n_unpaid, n_checks), "were not paid",
				PHRASE("the deposit of their website was used up. This lowers the validators' earnings. Raise "
					   "`workload.fund`%s",
					own->settings->top_up ? "" : ", or set `workload.top_up: on`")));
	}
	if (left_over > UNPAID_NOTED * (earned + left_over)) {
		outside_add_note(outside,
			NOTE_ON(PAY_KPIS, "unpaid-items",
				PHRASE("%.0f %% of the websites' payments", 100 * left_over / (earned + left_over)),
				"reached no validator",
				"the contract rounds each share down to a whole per cent. This lowers the validators' earnings, "
				"but less so with fewer `validators`"));
	}
	if (unclaimed > UNCLAIMED_NOTED * earned && own->settings->claim_ns != SIM_NEVER) {
		outside_add_note(outside,
			NOTE_ON("paid", "unpaid-items", PHRASE("%.0f %% of the earnings", 100 * unclaimed / earned),
				"are missing from `paid`",
				"validators had not claimed them by the end. Lower `workload.claim`, or run longer"));
	}
}

/* Computes the KPIs' values while the replicas exist. */
static void report(struct outside *outside, void *state)
{
	struct uptime_outside *own = state;
	const struct uptime *settings = own->settings;
	const struct uptime_replica *replica = outside_replica(outside, outside_witness(outside));
	uint32_t n = outside_n_validators(outside);
	items_report(outside, state);
	own->paid = ether(uptime_claimed(replica));
	note_unpaid(outside, own, replica);
	for (uint32_t i = 0; i < settings->websites; i++) {
		own->n_wrong += (uint64_t)own->counts[i].wrong;
	}
	int64_t n_honest_reports = 0, n_honest_rejected = 0;
	for (uint32_t i = 0; i < n; i++) {
		struct app_standing of = {0};
		items_standing(outside, state, i, &of);
		own->n_accepted += (uint64_t)of.accepted;
		own->n_rejected += (uint64_t)of.rejected;
		if (!outside_attacks(outside, i)) {
			n_honest_reports += of.accepted + of.rejected;
			n_honest_rejected += of.rejected;
		}
	}
	if (settings->data == NULL && n_honest_rejected > 0) { /* scorers judge the latencies that the profiles give */
		outside_bound(outside, "workload.profiles", DEED_CHOSEN, (double)n_honest_rejected / (double)n_honest_reports);
	}
	if (outside_records(outside, UPTIME_FOREST)) {
		const struct application *rules = &((const struct uptime_shared *)outside_shared(outside))->items;
		scorer_trees(&rules->settings.scorer, rules->model, record_node, outside);
	}
	for (uint32_t i = 0; outside_records(outside, UPTIME_SITES) && i < settings->websites; i++) {
		const struct site_counts *counts = &own->counts[i];
		outside_row(outside, UPTIME_SITES,
			(union cell[]){
				{.integer = i},
				{.integer = counts->checks},
				{.integer = counts->decided},
				{.integer = counts->up},
				{.integer = counts->wrong},
				{.integer = counts->unpaid},
				{.real = ether(uptime_balance(replica, i))},
			});
	}
}

/* KPIs. */

static const struct uptime_outside *uptime_in(const struct measured *run)
{
	return run->application;
}

KPI_VALUE(ticks_accepted, (double)uptime_in(run)->n_accepted);
KPI_VALUE(ticks_rejected, (double)uptime_in(run)->n_rejected);

static double wrong_status_rate(const struct measured *run)
{
	const struct uptime_outside *own = uptime_in(run);
	return own->n_known == 0 ? real_nan() : (double)own->n_wrong / (double)own->n_known;
}

KPI_VALUE(paid, uptime_in(run)->paid);

static const struct kpi own_kpis[] = {
	{KPI(COUNT, "ticks_accepted", "ticks accepted", ticks_accepted), .covers = COVERS_ALL, .neither_is_better = true,
		.help = "number of status reports (ticks) that were accepted when their website check was decided, in the "
				"`uptime` workload"},
	{KPI(COUNT, "ticks_rejected", "ticks rejected", ticks_rejected), .covers = COVERS_ALL,
		.help = "number of status reports (ticks) that were rejected when their website check was decided, in the "
				"`uptime` workload"},
	{KPI(SHARE, "wrong_status_rate", "checks decided wrongly", wrong_status_rate),
		.help = "fraction of website checks with a wrong decision, out of all decided checks in the `uptime` workload"},
	{KPI(VALUE, "paid", "paid to validators", paid), .covers = COVERS_ALL, .view = VIEW_REPLICA, .unit = "ether",
		.more_is_better = true, .help = "total rewards that validators have claimed in the `uptime` workload"},
	{0},
};

static const struct kpi_table kpis[] = {ITEMS_KPIS, {.kpis = own_kpis, .view = VIEW_CLIENTS}, {.kpis = NULL}};

static const struct column site_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "website", "", "index of the website"),
	COLUMN(INT, "checks", "", "number of the website's checks that were closed"),
	COLUMN(INT, "decided", "", "number of closed checks with a decided status"),
	COLUMN(INT, "up", "", "number of checks that decided that the website was up"),
	COLUMN(INT, "wrong", "", "number of checks that decided on a wrong status"),
	COLUMN(INT, "unpaid", "", "number of closed checks that the website had no funds to pay for"),
	COLUMN(REAL, "balance", "ether", "final balance"),
	{.name = NULL},
};

static const struct column tick_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "website", "", "index of the website"),
	COLUMN(INT, "validator", "", "index of the validator"),
	COLUMN(STRING, "region", "", "region of the validator; empty if `network.latency` has none"),
	COLUMN(REAL, "time_s", "s", "time of the check"),
	COLUMN(INT, "status", "", "reported status; 1: up"),
	COLUMN(REAL, "latency_ms", "ms", "claimed latency"),
	COLUMN(INT, "honest", "", "0 if an attacker falsified the report, and otherwise 1"),
	{.name = NULL},
};

static const struct column forest_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "tree", "", "index of the tree. The forest's output is the sum of the outputs of all trees"),
	COLUMN(INT, "position", "", "index of the node in its tree, starting at 0"),
	COLUMN(INT, "feature", "", "the feature on which the node splits: 0 for the status, and 1 for the latency in ms"),
	COLUMN(REAL, "value", "", "the node's split threshold or, for a leaf, its output value"),
	COLUMN(INT, "below", "", "the next node if the feature is below the threshold. A leaf points to itself"),
	COLUMN(INT, "above", "", "the next node if the feature is not below the threshold"),
	{.name = NULL},
};

static const struct table uptime_tables[] = {
	ITEMS_TABLES,
	[UPTIME_SITES] = {"sites", "one row per website of `uptime`, at the end", site_columns},
	[UPTIME_SENT] = {"ticks",
		"one row per status report (tick) that a validator sends in `uptime`; a scorer can be trained on "
		"this table",
		tick_columns},
	[UPTIME_FOREST] = {"forest", "one row per node of the trees that `scorer: forest` has learned", forest_columns},
	{.name = NULL},
};

static const char *profile_word(size_t i)
{
	return uptime_profiles[i].name;
}

#define DURATION(name_, member_, never_, fallback_, when_, help_) \
	{ \
		PARAM(DURATION, name_, struct uptime, member_), \
			.no_limit = {never_, SIM_NEVER}, RANGE((double)SIM_MS, (double)SIM_NEVER), .fallback = fallback_, \
			.when = when_, .help = help_ \
	}

static const struct param params[] = {
	{PARAM(INT, "websites", struct uptime, websites), .flags = PARAM_IN_LEGEND, .means = "checks of {} website{s}",
		RANGE(1, 1e5), .fallback = "1", .help = "number of websites; an item is one check of a website"},
	DURATION("interval", interval_ns, NULL, "10 s", NULL,
		"interval between checks of a website by all registered validators"),
	DURATION("up", up_ns, "off", "1 h", "data = none",
		"mean time for which a website stays up (exponentially distributed); off: it is always up"),
	DURATION("down", down_ns, NULL, "60 s", "data = none",
		"mean time for which a website stays down (exponentially distributed)"),
	{PARAM(NAMES, "profiles", struct uptime, profiles), .words = profile_word, .fallback = "[good, ok, noisy]",
		.when = "data = none",
		.help = "latencies that the validators measure, as a list of profiles that are assigned to them round-robin. "
				"The profiles are normal distributions: good is N(220, 60), ok is N(600, 150) and noisy is N(2500, "
				"700), in ms, as in DecenTrack's experiment_pow_vs_ml.py"},
	{PARAM(NAMES, "regions", struct uptime, regions), .flags = PARAM_NONE, .fallback = "none", .when = "data = none",
		.facts = "has regions",
		.help = "regions that host the websites, assigned round-robin. Choose them from network.latency.place. Each "
				"validator then measures its round-trip time to the website, and `profiles` has no effect"},
	{PARAM(REAL, "wrong_status", struct uptime, wrong_status), .max = 1, .fallback = "0.01", .when = "data = none",
		.help = "probability that a validator observes the wrong status"},
	{PARAM(BOOL, "weighted", struct uptime, weighted), .fallback = "on",
		.help = "how the payment for a check is divided among the accepted status reports (ticks). on: in proportion "
				"to their scores; off: equally"},
	{PARAM(AMOUNT, "price", struct uptime, price), .max = 1e18, .fallback = "0.0001 ether", .unit = "ether",
		.help = "price that a website pays for each accepted status report (tick) that agrees with the decision"},
	{PARAM(AMOUNT, "fund", struct uptime, fund), .max = 1e18, .fallback = "1 ether", .unit = "ether",
		.help = "amount that a website's owner deposits to pay for checks, at the start and at each `top_up`"},
	{PARAM(BOOL, "top_up", struct uptime, top_up), .fallback = "off",
		.help =
			"on: a website's owner makes another deposit whenever the remaining funds do not cover ten more checks"},
	{PARAM(DURATION, "lifetime", struct uptime, lifetime_ns), .flags = PARAM_BEGINS, .no_limit = {"off", SIM_NEVER},
		RANGE((double)SIM_MS, (double)SIM_NEVER), .fallback = "off",
		.help = "age at which an owner deletes a website and creates it again; off: never"},
	DURATION("claim", claim_ns, "off", "60 s", NULL, "interval at which validators claim their rewards; off: never"),
	{PARAM(INT, "batch", struct uptime, batch), RANGE(1, BATCH_MAX), .fallback = "1",
		.help = "maximum number of status reports (ticks) that a validator sends in one transaction. Only reports "
				"from the same `interval` are sent together"},
	{PARAM(TABLE, "data", struct uptime, data),
		.columns = "website/site/url/domain/host (website)|validator/node/replica/observer (validator)|"
				   "time/timestamp/date (s, date)|status/state (up)|latency/responsetime (ms, unknown)",
		.help = "a CSV file of status reports (ticks) to replay, with the columns website, validator, time (s), "
				"status (1 for up) and latency (ms). All reports on a website within one `interval` form one check"},
	ITEM_RULE_PARAMS,
	PARAM_END,
};

/* Rounds an altered status to up or down. */
static void legal(const void *settings, double *row)
{
	if (isfinite(*row)) {
		*row = *row >= .5;
	}
}

const struct items_app app_uptime = {
	.app =
		{
			.plugin = {PLUGIN("uptime", params, struct uptime),
				.summary = "validators monitor websites, vote on their status and are paid for it", .finish = finish},
			.value_unit = "",
			.commands = uptime_commands,
			.rejects = uptime_rejects,
			.events = uptime_events,
			ITEMS_SHARED,
			.shared_size = sizeof(struct uptime_shared),
			.replica_size = sizeof(struct uptime_replica),
			.undo_size = sizeof(struct uptime_undo_record),
			.start = uptime_start,
			.begin = uptime_begin,
			.execute = uptime_execute,
			.undo = uptime_undo,
			.settles_most = BATCH_MAX,
			.contributions = uptime_contributions,
			.digest = uptime_digest,
			.outside_size = sizeof(struct uptime_outside),
			.open = uptime_open,
			.arrives = items_arrives,
			.timers = uptime_timers,
			.executed = uptime_executed,
			.changed = uptime_changed,
			.kpis = kpis,
			.tables = uptime_tables,
			.checks = uptime_checks,
			.standing = standing,
			.report = report,
		},
	.happen = uptime_happen,
	.say = uptime_say,
	.claims = "latency",
	.legal = legal,
	.high = 1,
	.statuses = (const char *const[]){"down", "up"},
	.scorer = "latency",
	.aggregator = "weighted-majority",
};
