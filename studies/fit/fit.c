/* The order of a fit's steps: the best values, their ranges, the fits that leave out rows, and the runs for the report. */
#include "fitting.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "scenarios/bundles.h"
#include "workloads/models.h"

#include <math.h>
#include <string.h>

#define FOLDS_MAX 5
#define RUNS_PER_KEY 50       /* of each row, roughly */
#define SAME_COST (.03 * .03) /* as if one measurement were off by 3 % */
#define CURVE_POINTS 16       /* rows are added until the curves have about so many points */

/* --- Curves --- */

bool fit_column_varies(const struct fit *fit, size_t column)
{
	size_t n = 1;
	while (n < fit->n_table_rows && rows_alike(fit, &fit->rows[0], &fit->rows[n], column)) {
		n++;
	}
	return n < fit->n_table_rows;
}

bool column_is_of_cluster(const struct fit *fit, size_t column)
{
	const char *key = fit->columns[column].key;
	static const char *const sections[] = {"seed", "replications", "stop", "warmup", "title"};
	const size_t n = strcspn(key, ".");
	for (size_t i = 0; i < sizeof(sections) / sizeof(*sections); i++) {
		if (strlen(sections[i]) == n && strncmp(key, sections[i], n) == 0) {
			return false;
		}
	}
	return strcmp(key, "workload.bundle") != 0;
}

bool fit_column_names_curves(const struct fit *fit, size_t column)
{
	return column != fit->axis && column_is_of_cluster(fit, column);
}

/* 0: some row has no number. */
static size_t count_numbers(const struct fit *fit, size_t column)
{
	size_t n = 0;
	for (size_t row = 0; row < fit->n_table_rows; row++) {
		if (!isfinite(fit->rows[row].numbers[column])) {
			return 0;
		}
		size_t first = 0;
		while (fit->rows[first].numbers[column] != fit->rows[row].numbers[column]) {
			first++;
		}
		n += first == row;
	}
	return n;
}

static bool share_curve(const struct fit *fit, const struct fit_row *one, const struct fit_row *other)
{
	for (size_t column = 0; column < fit->n_columns; column++) {
		if (fit_column_names_curves(fit, column) && !rows_alike(fit, one, other, column)) {
			return false;
		}
	}
	return true;
}

/* The axis is the key with the most different numbers. */
static void find_curves(struct fit *fit)
{
	size_t most = 1;
	fit->axis = SIZE_MAX;
	for (size_t column = 0; column < fit->n_columns; column++) {
		const size_t n = fit->columns[column].param == NULL ? 0 : count_numbers(fit, column);
		if (n > most && column_is_of_cluster(fit, column)) {
			fit->axis = column;
			most = n;
		}
	}
	for (struct fit_row *row = fit->rows; row < fit->rows + fit->n_table_rows; row++) {
		while (!share_curve(fit, row, &fit->rows[row->curve])) {
			row->curve++;
		}
	}
}

/* The next larger number on the row's curve; infinite: there is none. */
static double next_on_curve(const struct fit *fit, const struct fit_row *row)
{
	double next = INFINITY;
	for (const struct fit_row *other = fit->rows; other < fit->rows + fit->n_table_rows; other++) {
		if (other->curve == row->curve && other->numbers[fit->axis] > row->numbers[fit->axis]) {
			next = fmin(next, other->numbers[fit->axis]);
		}
	}
	return next;
}

/* Adds rows between those of a short table, since a straight line would hide a knee. */
static void fill_curves(struct fit *fit, struct row_set *shown)
{
	const size_t n_parts = fit->axis == SIZE_MAX ? 1 : CURVE_POINTS / fit->n_table_rows;
	for (size_t row = 0; row < fit->n_table_rows && n_parts > 1; row++) {
		const double from = fit->rows[row].numbers[fit->axis], to = next_on_curve(fit, &fit->rows[row]);
		for (size_t part = 1; part < n_parts && isfinite(to); part++) {
			const double between = from + (to - from) * (double)part / (double)n_parts;
			const size_t added = row_add_changed(
				fit, row, fit->axis, value_moved(fit->columns[fit->axis].param, between, 0));
			if (added != SIZE_MAX) {
				shown->rows[shown->n++] = added;
			}
		}
	}
}

/* --- The steps --- */

static struct row_set new_set(struct fit *fit)
{
	return (struct row_set){arena_array(&fit->arena, size_t, fit->n_table_rows + FIT_OWN_ROWS_MAX), 0};
}

/* Repeats the fit without each part of the rows. Repetitions of a measurement are left out together. Each
 * search begins anew, and ends when it fits its rows about as well as the whole fit does. */
static void leave_out_rows(struct fit *fit, struct row_set all)
{
	size_t *places = arena_array(&fit->arena, size_t, fit->n_table_rows), n_different = 0; /* from 1, by first_alike */
	for (size_t i = 0; i < all.n; i++) {
		size_t *place = &places[fit->rows[all.rows[i]].first_alike];
		*place = *place == 0 ? ++n_different : *place;
	}
	if (n_different < 2) {
		return;
	}
	fit->n_folds = n_different < FOLDS_MAX ? n_different : FOLDS_MAX;
	for (size_t fold = 0; fold < fit->n_folds; fold++) {
		struct row_set kept = new_set(fit), out = new_set(fit);
		for (size_t i = 0; i < all.n; i++) {
			struct row_set *set = places[fit->rows[all.rows[i]].first_alike] % fit->n_folds == fold ? &out : &kept;
			set->rows[set->n++] = all.rows[i];
		}
		const struct fit_point point = best_point(fit, kept, 1.1 * errors_at(fit, &fit->best, kept, NULL));
		trials_run(fit, &point, 1, out);
		for (size_t i = 0; i < out.n; i++) {
			fit->rows[out.rows[i]].left_out = trial_outcome(fit, &point, out.rows[i]);
		}
	}
}

static void find_prediction_ranges(struct fit *fit)
{
	struct fit_point points[2 * FIT_KEYS_MAX + 1] = {fit->best};
	const size_t n_points = 2 * fit->n_keys + 1;
	for (size_t i = 1; i < n_points; i++) {
		points[i] = fit->keys[(i - 1) / 2].ends[i % 2].point;
	}
	for (size_t row = 0; row < fit->n_table_rows; row++) {
		struct fit_row *own = &fit->rows[row];
		if (own->is_measured) {
			continue;
		}
		trials_run(fit, points, n_points, (struct row_set){&row, 1});
		for (size_t i = 0; i < n_points; i++) {
			const double *values = trial_outcome(fit, &points[i], row)->kpis;
			for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
				own->low[kpi] = fmin(own->low[kpi], values[kpi]);
				own->high[kpi] = fmax(own->high[kpi], values[kpi]);
			}
		}
	}
}

/* Refuses a KPI that has no value in any fitted row, even at the best point. */
static bool check_values(const struct fit *fit, struct row_set set)
{
	for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
		const struct fit_outcome *lacking = NULL;
		bool has_value = false;
		for (size_t i = 0; i < set.n; i++) {
			if (!isnan(fit->rows[set.rows[i]].measured[kpi])) {
				lacking = trial_outcome(fit, &fit->best, set.rows[i]);
				has_value |= !isnan(lacking->kpis[kpi]);
			}
		}
		if (lacking != NULL && !has_value) {
			return table_input_fail(fit->request.table,
				FOR_CALLER(
					"no run has a value of `%s`, with any of the values that were tried (%s); see `[[synod list %s]]`, or choose "
					"other KPIs with [[--kpi]]"),
				fit->kpis[kpi].kpi->name, lacking->reason == NULL ? "the runs completed" : lacking->reason,
				fit->kpis[kpi].kpi->name);
		}
	}
	return true;
}

/* A key that is 0, unlimited or `auto` begins the search at a number that stands for it. If it has not moved, it keeps the
 * scenario's own value, unless that fits worse. The number could bind in settings beyond the rows. */
static void keep_given_values(struct fit *fit, struct row_set set)
{
	const double most = errors_at(fit, &fit->best, set, NULL) + SAME_COST;
	for (size_t key = 0; key < fit->n_keys; key++) {
		const struct fit_key *own = &fit->keys[key];
		struct fit_point point = fit->best;
		point.values[key] = NAN;
		const bool may_return = fit->best.values[key] == own->start && (own->is_unseen || !own->has_limits);
		if (may_return && errors_at(fit, &point, set, NULL) <= most) {
			fit->best = point;
		}
	}
}

static bool fit_keys(struct fit *fit)
{
	struct row_set fitted = new_set(fit);
	for (size_t row = 0; row < fit->n_table_rows; row++) {
		if (fit->rows[row].is_fitted) {
			fitted.rows[fitted.n++] = row;
		}
	}
	fit->stage = "searching the best values";
	fit->best = best_point(fit, fitted, 0);
	if (!check_values(fit, fitted)) {
		return false;
	}
	fit->stage = "finding the ranges";
	ranges_find(fit, fitted);
	keep_given_values(fit, fitted);
	advice_give(fit, fitted);
	find_prediction_ranges(fit);
	if (fit->request.rows == NULL) {
		fit->stage = "fitting again without some rows";
		leave_out_rows(fit, fitted);
	}
	return true;
}

bool fit_run(struct fit *fit)
{
	if (fit->n_keys > 0 && !fit_keys(fit)) {
		return false;
	}
	fit->stage = "simulating all rows";
	struct row_set shown = new_set(fit);
	for (; shown.n < fit->n_table_rows; shown.n++) {
		shown.rows[shown.n] = shown.n;
	}
	const struct fit_point given = point_given();
	trials_run(fit, &given, 1, shown);
	if (fit->request.draws_curves) {
		fill_curves(fit, &shown);
	}
	trials_run(fit, &fit->best, 1, shown);
	for (size_t i = 0; i < shown.n; i++) {
		fit->rows[shown.rows[i]].before = trial_outcome(fit, &given, shown.rows[i]);
		fit->rows[shown.rows[i]].after = trial_outcome(fit, &fit->best, shown.rows[i]);
	}
	return true;
}

/* Names the size of bundles for the row that takes longest, and the largest one that suits all rows. */
static void suggest_bundles(const struct fit *fit)
{
	const struct fit_row *longest = fit->rows;
	double processor_s = 0;
	int64_t for_all = INT64_MAX;
	for (const struct fit_row *row = fit->rows; row < fit->rows + fit->n_table_rows; row++) {
		processor_s += 2 * row->processor_s;
		if (row->is_fitted) {
			processor_s += RUNS_PER_KEY * (double)fit->n_keys * row->processor_s;
		}
		longest = row->processor_s > longest->processor_s ? row : longest;
		for_all = row->bundle_suggested < for_all ? row->bundle_suggested : for_all;
	}
	if (processor_s <= BUNDLES_SUGGESTED_FROM_S || longest->bundle_suggested == 1) {
		return;
	}
	if (for_all == longest->bundle_suggested) {
		table_input_note(fit->request.table, BUNDLES_SUGGESTION, (long long)for_all);
	} else {
		table_input_note(fit->request.table,
			BUNDLES_SUGGESTION
			". This suits line %u, and %lld suits all rows; a column `workload.bundle` gives each row "
			"its own value",
			(long long)longest->bundle_suggested, longest->line, (long long)for_all);
	}
}

bool fit_init(struct fit *fit, const struct fit_request *request)
{
	*fit = (struct fit){.request = *request, .best = point_given(), .models = model_cache_create(MODEL_CACHE_BYTES)};
	if (!measured_rows_read(fit) || !fitted_rows_choose(fit) || !fitted_keys_read(fit)) {
		return false;
	}
	find_curves(fit);
	suggest_bundles(fit);
	return true;
}

void fit_finish(struct fit *fit)
{
	model_cache_destroy(fit->models);
	arena_finish(&fit->arena);
}

char *fit_identity(const struct fit *fit)
{
	char *text = NULL;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	fprintf(out, "fit %d %d\n", fit->request.draws_curves, fit->request.rows == NULL);
	for (const struct fit_key *key = fit->keys; key < fit->keys + fit->n_keys; key++) {
		fprintf(out, "%s %a %a %a %d\n", key->path, key->start, key->least, key->most, key->has_limits);
	}
	for (const struct fit_row *row = fit->rows; row < fit->rows + fit->n_table_rows; row++) {
		for (size_t column = 0; column < fit->n_columns; column++) {
			fprintf(
				out, "%s=%s,", fit->columns[column].key, row->settings[column] == NULL ? "" : row->settings[column]);
		}
		for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
			fprintf(out, "%s=%a,", fit->kpis[kpi].kpi->name, row->measured[kpi]);
		}
		fprintf(out, "%d\n", row->is_fitted);
	}
	fclose(out);
	return must(text);
}
