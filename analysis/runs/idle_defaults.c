/* See idle_defaults.h. The rules read only stored columns and settings, so a result file gets the same line as its run. */
#include "idle_defaults.h"

#include "analysis/acted_timers.h"
#include "analysis/pivot.h"
#include "base/note_list.h"
#include "results/acted_keys.h"
#include "results/stored_defaults.h"
#include "study_keys.h"

#include <stdlib.h>
#include <string.h>

#define CHANGE_MIN .05  /* of the larger mean, as for the line of other KPIs */
#define OUTAGE_MIN 10   /* mean latencies; so many requests of each client would otherwise have met the outage */
#define IN_FLIGHT_MIN 2 /* with fewer items in consensus at a time, even a window of 1 would hardly form batches */

double run_number(const struct frame *frame, size_t row, const char *kpi)
{
	const int column = schema_find(frame->schema, kpi);
	if (column < 0) {
		return NAN;
	}
	const union cell cell = block_get(frame->runs, frame->schema, frame->row_at[row], (size_t)column);
	return frame->schema->columns[column].type == COLUMN_INT ? (double)cell.integer : cell.real;
}

static const char *text_at(const struct frame *frame, size_t row, const char *name)
{
	const int column = schema_find_text(frame->schema, name);
	return column < 0 ? "" : block_get(frame->runs, frame->schema, frame->row_at[row], (size_t)column).string;
}

double run_share(const struct frame *frame, size_t row, const char *key, const char *deed)
{
	const char *list = frame_acted_keys(frame, row);
	for (struct acted_key acted; acted_key_next(&list, &acted);) {
		if (strcmp(acted.key, key) == 0 && strcmp(acted.deed, deed) == 0) {
			return acted.share;
		}
	}
	return -1;
}

static bool sweeps(const struct frame *frame, const char *group)
{
	bool does = false;
	for (size_t i = 0; i < frame->n_factors; i++) {
		does |= frame->factors[i].n_levels > 1 && key_is_in(frame->factors[i].key, group);
	}
	return does;
}

/* Do the extreme means of the KPI differ clearly and beyond chance? */
static bool changes(struct pivot *points, const char *kpi)
{
	const struct pivot_cell *lowest = NULL, *highest = NULL;
	const size_t n = pivot_read(points, kpi) ? points->n : 0;
	for (const struct pivot_cell *cell = points->cells; cell < points->cells + n; cell++) {
		if (!isnan(cell->estimate.mean)) {
			lowest = lowest == NULL || cell->estimate.mean < lowest->estimate.mean ? cell : lowest;
			highest = highest == NULL || cell->estimate.mean > highest->estimate.mean ? cell : highest;
		}
	}
	return lowest != highest && lowest->estimate.mean <= (1 - CHANGE_MIN) * highest->estimate.mean &&
		!(cell_difference(lowest, highest).low <= 0);
}

/* A stalled run shows no latency. */
static bool hides_outage(const struct frame *frame, size_t row)
{
	return run_number(frame, row, "outage_max_s") > OUTAGE_MIN * run_number(frame, row, "latency_mean_s") &&
		frame_ending(frame, row).verdict != VERDICT_STALLED;
}

static bool has_run_that_hides_outage(const struct frame *frame)
{
	const bool may = frame_highest(frame, "outage_max_s") > OUTAGE_MIN * frame_lowest(frame, "latency_mean_s");
	bool has = false;
	for (size_t row = 0; row < frame->n_rows && may && !has; row++) {
		has = hides_outage(frame, row) && frame_setting(frame, row, DEFAULT_VALUES ".workload.arrivals")[0] != '\0';
	}
	return has;
}

struct study_aims study_aims_of(const struct frame *frame)
{
	struct pivot points;
	pivot_open(&points, &(struct pivot_request){frame, .keys = ALL_KEYS});
	const bool errors_differ = changes(&points, "mae") || changes(&points, "accuracy") || changes(&points, "loss");
	const bool has_attacks = frame_highest(frame, "lies_from_s") >= 0;
	const bool compares_errors = errors_differ || sweeps(frame, "aggregator") || sweeps(frame, "scorer");
	const struct study_aims aims = {
		.compares_errors = compares_errors,
		.compares_models = sweeps(frame, "predictor") || (errors_differ && !has_attacks),
		/* More validators also make more reports, so such a sweep may be about the errors. */
		.compares_costs = sweeps(frame, "protocol") || (sweeps(frame, "validators") && !compares_errors) ||
			sweeps(frame, "workload.arrivals") || sweeps(frame, "workload.clients"),
		.shows_corruption = !settings_tolerances_differ(frame->settings),
		.hides_outage = has_run_that_hides_outage(frame),
	};
	pivot_close(&points);
	return aims;
}

struct judged_run {
	const struct frame *frame;
	const struct study_aims *aims;
	size_t row;
	const char *key;
};

static double number_of(const struct judged_run *run, const char *kpi)
{
	return run_number(run->frame, run->row, kpi);
}

static bool has_lies(const struct judged_run *run)
{
	return number_of(run, "lies_from_s") >= 0;
}

/* Under an attack, the tolerance also decides that no decision is called corrupted. */
static bool has_judged_errors(const struct judged_run *run)
{
	return has_lies(run) || number_of(run, "corruption_rate") > 0;
}

/* A rate of 0 means little without the error from which a decision is called corrupted. */
static bool has_shown_corruption(const struct judged_run *run)
{
	return has_judged_errors(run) || (run->aims->shows_corruption && !isnan(number_of(run, "corruption_rate")));
}

/* A relative tolerance is the same whatever the data, so it surprises less than an automatic `max_error`. */
static bool has_compared_corruption(const struct judged_run *run)
{
	return has_judged_errors(run) || (run->aims->compares_errors && has_shown_corruption(run));
}

/* A robust aggregator takes the gradients of unusual data for outliers, even without an attack. */
static bool has_shaped_decisions(const struct judged_run *run)
{
	return run->aims->compares_errors || has_judged_errors(run) ||
		has_condition(run->frame, run->row, HAS_UNEQUAL_DATA);
}

static bool has_ended_learning(const struct judged_run *run)
{
	return was_still_learning(run->frame, run->row);
}

static bool has_judged_reports(const struct judged_run *run)
{
	return has_lies(run) || number_of(run, "false_reject_rate") > 0;
}

/* A scorer that has judged nearly all reports rightly does so with a longer or a shorter memory too. */
static bool has_misjudged_reports(const struct judged_run *run)
{
	return number_of(run, "false_accept_rate") >= CHANGE_MIN || number_of(run, "honest_reject_rate") >= CHANGE_MIN;
}

/* The assumptions of a workload matter if the user has chosen a model, or if an attack works through the model. */
static bool has_tested_models(const struct judged_run *run)
{
	return run->aims->compares_models || frame_setting(run->frame, run->row, "summary.tests_models")[0] != '\0';
}

/* The formula also changes the true values, and with them the size of every error that a study of attacks compares. */
static bool has_scaled_errors(const struct judged_run *run)
{
	return has_tested_models(run) || (run->aims->compares_errors && has_lies(run));
}

/* The key belongs to an attack or a fault, as in "faults.0.among". */
static bool has_active_part(const struct judged_run *run)
{
	size_t n = strcspn(run->key, ".");
	n += strspn(run->key + n, ".");
	n += strcspn(run->key + n, ".");
	return !words_have(text_at(run->frame, run->row, "idle_parts"), PHRASE("%.*s", (int)n, run->key));
}

static bool has_shaped_costs(const struct judged_run *run)
{
	return run->aims->compares_costs || number_of(run, "overloaded") > 0;
}

/* By Little's law. A run that neither predicts nor trains has no other results than its costs. */
static bool has_pipelined(const struct judged_run *run)
{
	const bool has_only_costs = isnan(number_of(run, "mae")) && isnan(number_of(run, "accuracy")) &&
		isnan(number_of(run, "training_s"));
	/* A validator that lags behind prolongs the commits, although no client waits for it. */
	const double commit_s = number_of(run, "commit_mean_s"), latency_s = number_of(run, "latency_mean_s");
	const double in_flight = number_of(run, "throughput_per_s") * (latency_s < commit_s ? latency_s : commit_s);
	return (has_only_costs || has_shaped_costs(run)) && in_flight >= IN_FLIGHT_MIN;
}

static bool has_prolonged_waits(const struct judged_run *run)
{
	return timer_has_acted(run->frame, run->row, run->key);
}

/* A run that has lost its quorum has a long outage too. Timeouts can prolong it only after the quorum has returned. */
static bool has_grown_timeouts(const struct judged_run *run)
{
	const double fault_s = number_of(run, "fault_end_s") - number_of(run, "outage_from_s");
	const bool ends_with_fault = has_condition(run->frame, run->row, MAY_LOSE_QUORUM) &&
		fabs(number_of(run, "outage_max_s") - fault_s) < CHANGE_MIN * fault_s;
	return run_share(run->frame, run->row, run->key, DEED_WAITED) >= 0 && has_left_leader(run->frame, run->row) &&
		!ends_with_fault;
}

/* After the crash of a leader, a server that times out begins an election with or without a pre-vote. */
static bool has_prevented_elections(const struct judged_run *run)
{
	if (run_share(run->frame, run->row, "protocol.election_timeout", DEED_SENT) < 0) {
		return false;
	}
	return number_of(run, "leader_changes") == 0 || number_of(run, "messages_cut") > 0 ||
		number_of(run, "messages_lost") > 0 || !has_condition(run->frame, run->row, IS_DISTURBED);
}

static bool has_lost_messages(const struct judged_run *run)
{
	const bool has_remark = frame_setting(run->frame, run->row, PHRASE(DEFAULT_REMARKS ".%s", run->key))[0] != '\0';
	const bool matters = has_remark || run->aims->compares_costs || sweeps(run->frame, "network.loss");
	return matters && number_of(run, "messages_lost") > 0;
}

static bool has_stalled(const struct judged_run *run)
{
	return frame_ending(run->frame, run->row).verdict == VERDICT_STALLED;
}

static bool has_hidden_outage(const struct judged_run *run)
{
	return hides_outage(run->frame, run->row);
}

/* In a study with an outage, the other entry on waiting clients says more, except where clients can conflict. */
static bool has_limited_throughput(const struct judged_run *run)
{
	const bool converges = frame_setting(run->frame, run->row, "traits.converges")[0] != '\0';
	return converges || (!run->aims->hides_outage && !has_stalled(run));
}

/* The length of a run decides a mean only if the run had better and worse periods. */
static bool has_mixed_periods(const struct judged_run *run)
{
	const double mean_s = number_of(run, "latency_mean_s");
	return number_of(run, "availability") < 1 || fabs(mean_s - number_of(run, "latency_p50_s")) > CHANGE_MIN * mean_s;
}

double run_server_load(const struct frame *frame, size_t row)
{
	const double message_s = strtod(frame_setting(frame, row, SERVER_MESSAGE), NULL);
	const double client_message_s = strtod(frame_setting(frame, row, SERVER_CLIENT_MESSAGE), NULL);
	const double time_s = run_number(frame, row, "simulated_s");
	if (run_number(frame, row, "processor_busy") > 0 || !(time_s > 0)) {
		return 0;
	}
	return (message_s * run_number(frame, row, "messages") +
			   client_message_s * run_number(frame, row, "client_messages")) /
		time_s;
}

static bool would_load_servers(const struct judged_run *run)
{
	return run_server_load(run->frame, run->row) >= FREE_CPU_SHARE;
}

/* Their size matters for the growth of the traffic, and wherever links or CPUs are busy. */
static bool has_sized_certificates(const struct judged_run *run)
{
	const bool is_busy = number_of(run, "card_busy") >= CHANGE_MIN || number_of(run, "processor_busy") >= CHANGE_MIN;
	return has_shaped_costs(run) && (is_busy || sweeps(run->frame, "validators"));
}

/* With two requests in a batch on average, sharing has halved the messages per item. */
static bool has_shared_batches(const struct judged_run *run)
{
	return has_shaped_costs(run) && number_of(run, "decided") >= 2 * number_of(run, "instances");
}

static bool has_met_slow_nodes(const struct judged_run *run)
{
	return has_condition(run->frame, run->row, HAS_STRAGGLERS) ||
		run_share(run->frame, run->row, run->key, DEED_DISCARDED) > 0;
}

static const struct {
	const char *key;
	bool (*has_acted)(const struct judged_run *run);
} rules[] = {
	{"aggregator", has_shaped_decisions},
	{"aggregator.faulty", has_shaped_decisions},
	{"network.latency", has_shared_batches},
	{"network.transport", has_lost_messages},
	{DEFAULT_OF_CPUS, would_load_servers},
	{"protocol.batch_delay", has_shaped_costs},
	{"protocol.pre_vote", has_prevented_elections},
	{"protocol.signatures", has_sized_certificates},
	{"protocol.timeout_growth", has_grown_timeouts},
	{"protocol.window", has_pipelined},
	{"scorer", has_judged_reports},
	{"scorer.half_life", has_misjudged_reports},
	{"scorer.present", has_judged_reports},
	{"scorer.threshold", has_judged_reports},
	{"stop.arrivals", has_mixed_periods},
	{"stop.time", has_stalled},
	{"workload.arrivals", has_hidden_outage},
	{"workload.client_timeout", has_prolonged_waits}, /* older files store it, but no list of timers */
	{DEFAULT_OF_CLIENTS, has_limited_throughput},
	{"workload.density_sd", has_tested_models},
	{"workload.max_error", has_shown_corruption},
	{"workload.quorum", has_met_slow_nodes},
	{"workload.rounds", has_ended_learning},
	{"workload.tolerance", has_compared_corruption},
	{"workload.volumetric", has_scaled_errors},
};

bool default_is_mostly_idle(const struct frame *frame, size_t row, const char *key)
{
	return is_default_timer(frame, row, key) ||
		words_have(DEFAULT_OF_CPUS " network.latency stop.time workload.arrivals workload.rounds", key);
}

bool default_has_acted(const struct frame *frame, const struct study_aims *aims, size_t row, const char *key)
{
	const struct judged_run run = {frame, aims, row, key};
	if (is_default_timer(frame, row, key)) {
		return has_prolonged_waits(&run);
	}
	for (size_t i = 0; i < sizeof(rules) / sizeof(*rules); i++) {
		if (strcmp(key, rules[i].key) == 0) {
			return rules[i].has_acted(&run);
		}
	}
	return !(key_is_in(key, "attacks") || key_is_in(key, "faults")) || has_active_part(&run);
}
