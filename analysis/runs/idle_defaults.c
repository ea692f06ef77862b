/* See idle_defaults.h. The rules read only stored columns and settings, so a result file gets the same line as its run. */
#include "idle_defaults.h"

#include "analysis/pivot.h"
#include "base/note_list.h"
#include "results/acted_keys.h"
#include "study_keys.h"

#include <stdlib.h>
#include <string.h>

#define CHANGE_MIN .05  /* of the larger mean, as for the line of other KPIs */
#define IN_FLIGHT_MIN 2 /* with fewer items in consensus at a time, even a window of 1 would hardly form batches */

/* NaN: the file lacks the KPI. */
static double number_at(const struct frame *frame, size_t row, const char *kpi)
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

struct study_aims study_aims_of(const struct frame *frame)
{
	struct pivot points;
	pivot_open(&points, &(struct pivot_request){frame, .keys = ALL_KEYS});
	const bool errors_differ = changes(&points, "mae") || changes(&points, "accuracy");
	const bool has_attacks = frame_highest(frame, "lies_from_s") >= 0;
	const struct study_aims aims = {
		.compares_errors = errors_differ || sweeps(frame, "aggregator") || sweeps(frame, "scorer"),
		.compares_models = sweeps(frame, "predictor") || (errors_differ && !has_attacks),
		.compares_costs = sweeps(frame, "protocol") || sweeps(frame, "validators") ||
			sweeps(frame, "workload.arrivals") || sweeps(frame, "workload.clients"),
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
	return number_at(run->frame, run->row, kpi);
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

static bool has_shaped_decisions(const struct judged_run *run)
{
	return run->aims->compares_errors || has_judged_errors(run);
}

static bool has_judged_reports(const struct judged_run *run)
{
	return has_lies(run) || number_of(run, "false_reject_rate") > 0;
}

/* The assumptions of a workload matter if the user has chosen a model, or if an attack works through the model. */
static bool has_tested_models(const struct judged_run *run)
{
	return run->aims->compares_models || frame_setting(run->frame, run->row, "summary.tests_models")[0] != '\0';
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

/* By Little's law. */
static bool has_pipelined(const struct judged_run *run)
{
	return has_shaped_costs(run) &&
		number_of(run, "throughput_per_s") * number_of(run, "commit_mean_s") >= IN_FLIGHT_MIN;
}

/* The fraction of the latency that was spent waiting for the key; -1: the run does not list such a wait. */
static double waited_share(const struct judged_run *run)
{
	const char *list = text_at(run->frame, run->row, "acted_keys");
	for (struct acted_key acted; acted_key_next(&list, &acted);) {
		if (strcmp(acted.key, run->key) == 0 && strcmp(acted.deed, DEED_WAITED) == 0) {
			return acted.share;
		}
	}
	return -1;
}

static bool is_recorded(const struct judged_run *run)
{
	return waited_share(run) >= 0;
}

/* A timeout that has expired is a part of the outage after a change of leader, however small its share of a long run is. */
static bool has_prolonged_waits(const struct judged_run *run)
{
	return waited_share(run) >= CHANGE_MIN || (is_recorded(run) && number_of(run, "leader_changes") > 0);
}

static const struct {
	const char *key;
	bool (*has_acted)(const struct judged_run *run);
} rules[] = {
	{"aggregator", has_shaped_decisions},
	{"aggregator.faulty", has_shaped_decisions},
	{"protocol.batch_delay", has_shaped_costs},
	{"protocol.timeout_growth", is_recorded},
	{"protocol.window", has_pipelined},
	{"scorer", has_judged_reports},
	{"scorer.threshold", has_judged_reports},
	{"workload.client_timeout", has_prolonged_waits},
	{"workload.density_sd", has_tested_models},
	{"workload.max_error", has_judged_errors},
	{"workload.tolerance", has_judged_errors},
	{"workload.volumetric", has_tested_models},
};

bool default_has_acted(const struct frame *frame, const struct study_aims *aims, size_t row, const char *key)
{
	const struct judged_run run = {frame, aims, row, key};
	for (size_t i = 0; i < sizeof(rules) / sizeof(*rules); i++) {
		if (strcmp(key, rules[i].key) == 0) {
			return rules[i].has_acted(&run);
		}
	}
	return !(key_is_in(key, "attacks") || key_is_in(key, "faults")) || has_active_part(&run);
}
