/* Runs rows at points, and remembers the outcomes: the steps of a fit return to the same points again and again. A fit tries some
 * hundred points, so they are kept in a list. */
#include "fitting.h"

#include "base/memory.h"
#include "base/param_kind.h"
#include "base/sort_order.h"
#include "base/text_split.h"
#include "lab/bottleneck.h"
#include "sim/real.h"
#include "studies/shared_batches.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define LN_2 0.69314718055994531
#define RATIO_MAX 1000. /* a value that is further off, or missing, counts as this far off */
/* Errors above this logarithm count less than their square. Latencies beyond saturation would otherwise decide the fit. */
#define LARGE_ERROR .25

/* --- Points --- */

struct fit_point point_given(void)
{
	struct fit_point point = {.is_longer = false};
	for (size_t key = 0; key < FIT_KEYS_MAX; key++) {
		point.values[key] = NAN;
	}
	return point;
}

bool points_equal(const struct fit *fit, const struct fit_point *one, const struct fit_point *other)
{
	for (size_t key = 0; key < fit->n_keys; key++) {
		if (one->values[key] != other->values[key] && !(isnan(one->values[key]) && isnan(other->values[key]))) {
			return false;
		}
	}
	return one->is_longer == other->is_longer;
}

double value_moved(const struct param *param, double value, double octaves)
{
	char text[32];
	snprintf(text, sizeof(text), "%.3g", value * real_exp(octaves * LN_2));
	const double moved = strtod(text, NULL);
	return param_kinds[param->kind].storage == STORED_INTEGER ? round(moved) : moved;
}

struct fit_point point_moved(const struct fit *fit, struct fit_point point, size_t key, double octaves)
{
	const struct fit_key *own = &fit->keys[key];
	assert(point.values[key] > 0);
	if (octaves != 0) {
		point.values[key] = fmin(
			fmax(value_moved(own->given.param, point.values[key], octaves), own->least), own->most);
	}
	return point;
}

double octaves_between(double from, double to)
{
	return real_log(to / from) / LN_2;
}

struct fit_text fit_value_text(const struct param *param, double value)
{
	struct fit_text text = {"unlimited"};
	const struct param_kind_info *info = &param_kinds[param->kind];
	static const char *const prefixes[] = {"k", "M", "G"};
	const bool is_data = param->kind == PARAM_BYTES || param->kind == PARAM_BANDWIDTH;
	if (is_data && isfinite(value) && value >= 1000 && fmod(value, 10) == 0) { /* 1.5 MB, and not 1500000 B */
		size_t prefix = 0;
		for (value /= 1000; prefix < 2 && value >= 1000; prefix++) {
			value /= 1000;
		}
		snprintf(text.text, sizeof(text.text), "%.14g %s%s", value, prefixes[prefix],
			param->kind == PARAM_BYTES ? "B" : "bit/s");
	} else if (isfinite(value) && info->storage == STORED_INTEGER) {
		const int64_t whole = llround(value);
		info->print(&whole, text.text, sizeof(text.text));
	} else if (isfinite(value)) {
		info->print(&value, text.text, sizeof(text.text));
	}
	return text;
}

/* --- Rows --- */

/* As in a sweep, a whole section comes before its keys, which it would otherwise replace. */
static int compare_paths(const void *a, const void *b)
{
	const struct scenario_change *one = a, *other = b;
	return ORDER(text_count(one->path, '.'), text_count(other->path, '.'));
}

static const char *const length_keys[] = {"stop.items", "stop.time", "stop.arrivals"};
#define N_LENGTHS (sizeof(length_keys) / sizeof(length_keys[0]))

struct scenario_file *row_scenario(
	const struct fit *fit, const struct fit_row *row, const struct fit_point *point, struct diagnostics *diagnostics)
{
	struct scenario_change changes[FIT_COLUMNS_MAX + FIT_KEYS_MAX + N_LENGTHS];
	struct fit_text texts[FIT_KEYS_MAX], lengths[N_LENGTHS];
	size_t n = 0;
	for (size_t column = 0; column < fit->n_columns; column++) {
		if (row->settings[column] != NULL) {
			changes[n++] = (struct scenario_change){fit->columns[column].key, row->settings[column]};
		}
	}
	for (size_t key = 0; key < fit->n_keys; key++) {
		if (!isnan(point->values[key])) {
			texts[key] = fit_value_text(fit->keys[key].given.param, point->values[key]);
			changes[n++] = (struct scenario_change){fit->keys[key].path, texts[key].text};
		}
	}
	sort_stable(changes, n, sizeof(*changes), compare_paths);
	struct scenario_file *file = scenario_variant(fit->request.file, 0, changes, n, diagnostics);
	if (file == NULL || !point->is_longer) {
		return file;
	}
	for (size_t i = 0; i < N_LENGTHS; i++) {
		struct number_key key;
		if (scenario_number_key(scenario_point(file, 0), length_keys[i], &key) && isfinite(key.value)) {
			lengths[i] = fit_value_text(key.param, 2 * key.value);
			changes[n++] = (struct scenario_change){length_keys[i], lengths[i].text};
		}
	}
	scenario_close(file);
	return scenario_variant(fit->request.file, 0, changes, n, diagnostics);
}

bool rows_alike(const struct fit *fit, const struct fit_row *one, const struct fit_row *other, size_t column)
{
	assert(column < fit->n_columns);
	const char *a = one->settings[column], *b = other->settings[column];
	return one->numbers[column] == other->numbers[column] || a == b || (a != NULL && b != NULL && strcmp(a, b) == 0);
}

size_t row_add_changed(struct fit *fit, size_t row, size_t column, double number)
{
	const struct param *param = fit->columns[column].param;
	assert(param != NULL);
	struct fit_row added = {
		.first_alike = fit->n_rows, .curve = fit->rows[row].curve, .n_replications = fit->rows[row].n_replications};
	memcpy(added.settings, fit->rows[row].settings, sizeof(added.settings));
	memcpy(added.numbers, fit->rows[row].numbers, sizeof(added.numbers));
	added.settings[column] = arena_strdup(&fit->arena, fit_value_text(param, number).text);
	added.numbers[column] = number;
	for (size_t kpi = 0; kpi < FIT_KPIS_MAX; kpi++) {
		added.measured[kpi] = NAN;
	}
	for (size_t other = 0; other < fit->n_rows; other++) {
		size_t n_alike = 0;
		while (n_alike < fit->n_columns && rows_alike(fit, &added, &fit->rows[other], n_alike)) {
			n_alike++;
		}
		if (n_alike == fit->n_columns) {
			return other;
		}
	}
	struct diagnostics *silent = diagnostics_create();
	struct scenario_file *file = row_scenario(fit, &added, &fit->best, silent);
	const bool fits = file != NULL && fit->n_rows < fit->n_table_rows + FIT_OWN_ROWS_MAX;
	scenario_close(file);
	diagnostics_destroy(silent);
	if (!fits) {
		return SIZE_MAX;
	}
	fit->rows[fit->n_rows] = added;
	return fit->n_rows++;
}

/* --- Runs --- */

/* Plain data, which ranks exchange. */
struct trial_run {
	double kpis[FIT_KPIS_MAX], n_events, served;
	bool has_coarse_bundles;
	enum verdict verdict;
	char reason[256];
};

struct planned_run {
	const struct fit_trial *trial;
	size_t row;
	unsigned replication;
};

struct plan {
	struct fit *fit;
	struct planned_run *runs;
	struct trial_run *outcomes;
	size_t n, capacity;
};

static double kpi_or_nan(const struct run_summary *summary, const char *name)
{
	const int at = kpi_find(&summary->schemas->kpis, name);
	return at < 0 ? (double)NAN : summary->kpis[at];
}

static void simulate(
	const struct fit *fit, const struct scenario_file *file, unsigned replication, struct trial_run *outcome)
{
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	const struct run_request request = {.file = file,
		.schemas = &schemas,
		.replication = replication,
		.memory = {memory_of_machine(), fit->request.n_threads},
		.models = fit->models};
	struct run_blocks blocks = {0};
	struct run_summary summary;
	if (run_one(&request, &blocks, &summary, outcome->reason)) {
		outcome->verdict = summary.verdict;
		outcome->n_events = (double)summary.events;
		outcome->has_coarse_bundles = run_has_coarse_bundles(scenario_point(file, 0), &summary);
		snprintf(outcome->reason, sizeof(outcome->reason), "%s", summary.verdict_reason);
		for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
			outcome->kpis[kpi] = kpi_or_nan(&summary, fit->kpis[kpi].kpi->name);
		}
		outcome->served = kpi_or_nan(&summary, "steady_throughput_per_s") / kpi_or_nan(&summary, "offered_per_s");
	}
	run_blocks_finish(&blocks);
	run_schemas_finish(&schemas);
}

static size_t execute(void *context, size_t i, bool *is_last)
{
	const struct plan *plan = context;
	const struct planned_run *run = &plan->runs[i];
	struct trial_run *outcome = &plan->outcomes[i];
	outcome->verdict = VERDICT_FAILED;
	outcome->served = NAN;
	for (size_t kpi = 0; kpi < FIT_KPIS_MAX; kpi++) {
		outcome->kpis[kpi] = NAN;
	}
	struct diagnostics *silent = diagnostics_create();
	struct scenario_file *file = row_scenario(plan->fit, &plan->fit->rows[run->row], &run->trial->point, silent);
	if (file == NULL) {
		snprintf(outcome->reason, sizeof(outcome->reason), "the fitted values do not suit the other settings");
	} else {
		simulate(plan->fit, file, run->replication, outcome);
	}
	scenario_close(file);
	diagnostics_destroy(silent);
	return sizeof(*outcome);
}

static void condense(void *context, size_t n, FILE *record)
{
	fwrite(((const struct plan *)context)->outcomes, sizeof(struct trial_run), n, record);
}

static void show_progress(void *context, size_t n_begun)
{
	const struct fit *fit = ((const struct plan *)context)->fit;
	if (fit->request.progress != NULL) {
		fit->request.progress(fit->request.context, fit->stage, fit->n_runs + n_begun);
	}
}

/* As in the table of `synod run`, a mean leaves out the runs without a value. */
static void take_means(struct fit *fit, const struct trial_run *runs, struct fit_outcome *outcome)
{
	for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
		double sum = 0, n = 0;
		for (unsigned i = 0; i < outcome->n_runs; i++) {
			sum += isfinite(runs[i].kpis[kpi]) ? runs[i].kpis[kpi] : 0;
			n += isfinite(runs[i].kpis[kpi]) != 0;
		}
		outcome->kpis[kpi] = n > 0 ? sum / n : (double)NAN;
	}
	for (unsigned i = 0; i < outcome->n_runs; i++) {
		outcome->n_events += runs[i].n_events;
		outcome->served += runs[i].served / outcome->n_runs;
		outcome->has_coarse_bundles |= runs[i].has_coarse_bundles;
		outcome->failed |= runs[i].verdict == VERDICT_FAILED;
		if (runs[i].verdict != VERDICT_COMPLETED && outcome->n_unfinished++ == 0) {
			char reason[300];
			snprintf(reason, sizeof(reason), "%s: %s", verdict_name(runs[i].verdict), runs[i].reason);
			outcome->reason = arena_strdup(&fit->arena, reason);
		}
	}
}

static struct fit_trial *trial_find(const struct fit *fit, const struct fit_point *point)
{
	struct fit_trial *trial = fit->trials;
	while (trial != NULL && !points_equal(fit, &trial->point, point)) {
		trial = trial->next;
	}
	return trial;
}

static void plan_point(struct plan *plan, const struct fit_point *point, struct row_set set)
{
	struct fit *fit = plan->fit;
	struct fit_trial *trial = trial_find(fit, point);
	if (trial == NULL) {
		trial = arena_new(&fit->arena, struct fit_trial);
		*trial = (struct fit_trial){
			fit->trials, *point, arena_array(&fit->arena, struct fit_outcome *, fit->n_table_rows + FIT_OWN_ROWS_MAX)};
		fit->trials = trial;
	}
	for (size_t i = 0; i < set.n; i++) {
		const size_t row = fit->rows[set.rows[i]].first_alike;
		if (trial->outcomes[row] != NULL) {
			continue;
		}
		const unsigned n_runs = fit->rows[row].n_replications;
		trial->outcomes[row] = arena_new(&fit->arena, struct fit_outcome);
		trial->outcomes[row]->n_runs = n_runs;
		plan->runs = memory_grow(plan->runs, sizeof(*plan->runs), plan->n + n_runs, &plan->capacity);
		for (unsigned replication = 0; replication < n_runs; replication++) {
			plan->runs[plan->n++] = (struct planned_run){trial, row, replication};
		}
	}
}

void trials_run(struct fit *fit, const struct fit_point *points, size_t n_points, struct row_set set)
{
	struct plan plan = {.fit = fit};
	for (size_t i = 0; i < n_points; i++) {
		plan_point(&plan, &points[i], set);
	}
	if (plan.n == 0) {
		return;
	}
	plan.outcomes = memory_zeroed(plan.n, sizeof(*plan.outcomes));
	const struct shared_batch batch = {.context = &plan,
		.first_run = fit->n_runs,
		.n_runs = plan.n,
		.n_threads = fit->request.n_threads,
		.outcomes = plan.outcomes,
		.outcome_size = sizeof(*plan.outcomes),
		.execute = execute,
		.condense = condense,
		.progress = show_progress};
	size_t n_bytes;
	struct trial_run *record = shared_batch_run(fit->request.sharing, &batch, &n_bytes);
	assert(record != NULL); /* all ranks end at the same run */
	assert(n_bytes == plan.n * sizeof(*record));
	for (size_t i = 0; i < plan.n; i++) {
		if (plan.runs[i].replication == 0) {
			take_means(fit, &record[i], plan.runs[i].trial->outcomes[plan.runs[i].row]);
		}
	}
	fit->n_runs += plan.n;
	free(record);
	free(plan.outcomes);
	free(plan.runs);
}

const struct fit_outcome *trial_outcome(const struct fit *fit, const struct fit_point *point, size_t row)
{
	const struct fit_trial *trial = trial_find(fit, point);
	return trial == NULL ? NULL : trial->outcomes[fit->rows[row].first_alike];
}

bool trial_is_known(const struct fit *fit, const struct fit_point *point, struct row_set set)
{
	size_t n = 0;
	while (n < set.n && trial_outcome(fit, point, set.rows[n]) != NULL) {
		n++;
	}
	return n == set.n;
}

/* --- Errors --- */

size_t errors_count(const struct fit *fit, struct row_set set)
{
	size_t n = 0;
	for (size_t i = 0; i < set.n; i++) {
		for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
			n += !isnan(fit->rows[set.rows[i]].measured[kpi]);
		}
	}
	return n;
}

double log_ratio(const struct fit_kpi *kpi, double value, double reference)
{
	const double ratio = (value + kpi->offset) / (reference + kpi->offset);
	return real_log(isnan(ratio) ? RATIO_MAX : fmin(fmax(ratio, 1 / RATIO_MAX), RATIO_MAX));
}

/* The root of the pseudo-Huber loss, with the error's sign. The measured system has worked, so a run that does not finish is off
 * by a further factor of two: its means leave out the requests that were never answered. */
static double error_of(const struct fit_kpi *kpi, double value, double measured, const struct fit_outcome *outcome)
{
	const double error = log_ratio(kpi, value, measured);
	const double size = (fabs(error) + LN_2 * outcome->n_unfinished / outcome->n_runs) / LARGE_ERROR;
	return copysign(LARGE_ERROR * sqrt(2 * (sqrt(1 + size * size) - 1)), error);
}

double errors_at(struct fit *fit, const struct fit_point *point, struct row_set set, double *errors)
{
	trials_run(fit, point, 1, set);
	double cost = 0;
	for (size_t i = 0; i < set.n; i++) {
		const struct fit_outcome *outcome = trial_outcome(fit, point, set.rows[i]);
		const double *measured = fit->rows[set.rows[i]].measured;
		for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
			if (isnan(measured[kpi])) {
				continue;
			}
			const double error = error_of(&fit->kpis[kpi], outcome->kpis[kpi], measured[kpi], outcome);
			cost += error * error;
			if (errors != NULL) {
				*errors++ = error;
			}
		}
	}
	return cost;
}
