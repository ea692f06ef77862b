/* The result of a fit for people, as JSON, and as a scenario. An error is the simulated value divided by the measured one, minus 1. */
#include "fitting.h"

#include "base/for_python.h"
#include "base/json.h"
#include "base/memory.h"
#include "base/param_kind.h"
#include "base/sort_order.h"
#include "base/text.h"
#include "base/text_table.h"
#include "base/text_wrap.h"
#include "lab/bottleneck.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* --- Errors --- */

/* NaN: nothing was measured. A missing simulated value has an infinite error, so that it still counts. */
static double error_of(const struct fit_row *row, size_t kpi, const struct fit_outcome *outcome)
{
	if (isnan(row->measured[kpi]) || outcome == NULL) {
		return NAN;
	}
	if (outcome->kpis[kpi] == row->measured[kpi]) {
		return 0;
	}
	return isnan(outcome->kpis[kpi]) ? (double)INFINITY : outcome->kpis[kpi] / row->measured[kpi] - 1;
}

struct errors {
	size_t n;
	double median, worst; /* the median of their sizes, and the largest one with its sign */
	double median_before; /* in the same rows with the scenario's own values */
};

static int compare_sizes(const void *a, const void *b)
{
	const double x = fabs(*(const double *)a), y = fabs(*(const double *)b);
	return ORDER(x, y);
}

static double median_size(double *values, size_t n)
{
	sort_stable(values, n, sizeof(*values), compare_sizes);
	return n == 0 ? (double)NAN : (fabs(values[(n - 1) / 2]) + fabs(values[n / 2])) / 2;
}

static struct errors errors_of(const struct fit *fit, size_t kpi, bool of_fitted)
{
	double *after = memory_zeroed(2 * fit->n_table_rows, sizeof(*after)), *before = after + fit->n_table_rows;
	struct errors errors = {0};
	for (const struct fit_row *row = fit->rows; row < fit->rows + fit->n_table_rows; row++) {
		after[errors.n] = error_of(row, kpi, of_fitted ? row->after : row_left_out(row));
		before[errors.n] = error_of(row, kpi, row->before);
		errors.n += !isnan(after[errors.n]) && (row->is_fitted || !of_fitted);
	}
	errors.median = median_size(after, errors.n);
	errors.median_before = median_size(before, errors.n);
	errors.worst = errors.n == 0 ? (double)NAN : after[errors.n - 1];
	free(after);
	return errors;
}

static const char *rows_name(const struct fit *fit, bool of_fitted)
{
	if (fit->n_keys == 0) {
		return "all";
	}
	return of_fitted ? "fitted" : "left out";
}

/* --- For people --- */

static void add_percent(struct text_table *table, double error, bool has_sign)
{
	char text[32] = "";
	if (isinf(error)) {
		strcpy(text, "infinite");
	} else if (!isnan(error)) {
		snprintf(text, sizeof(text), has_sign && fabs(error) > .005 ? "%+.0f %%" : "%.0f %%",
			fabs(error) > .005 ? 100 * error : 0);
	}
	text_table_cell(table, text);
}

/* Rounds an end of a range outwards, so that the range still holds its prediction. */
static double two_digits(double value, double (*outwards)(double))
{
	if (!(value > 0) || isinf(value)) {
		return value;
	}
	double step = 1;
	while (value / step >= 100) {
		step *= 10;
	}
	while (value / step < 10) {
		step /= 10;
	}
	return step * outwards(value / step);
}

struct fit_text fit_number_text(double value)
{
	struct fit_text text = {"-"};
	if (!isnan(value)) {
		snprintf(text.text, sizeof(text.text), fabs(value) >= 1000 && fabs(value) < 1e15 ? "%.0f" : "%.4g", value);
	}
	return text;
}

static double fitted_value(const struct fit *fit, size_t key)
{
	return isnan(fit->best.values[key]) ? fit->keys[key].given.value : fit->best.values[key];
}

static void write_range(const struct fit_key *key, char *out, size_t size)
{
	const struct fit_text low = fit_value_text(key->given.param, key->ends[0].value);
	const struct fit_text high = fit_value_text(key->given.param, key->ends[1].value);
	if (key->ends[0].is_open == key->ends[1].is_open) {
		snprintf(out, size, "%s to %s%s", low.text, high.text, key->ends[0].is_open ? " (all that were tried)" : "");
	} else if (key->ends[0].is_open) {
		snprintf(out, size, "at most %s (tried from %s)", high.text, low.text);
	} else {
		snprintf(out, size, "at least %s (tried up to %s)", low.text, high.text);
	}
}

static void print_keys(const struct fit *fit, size_t width, FILE *out)
{
	struct text_table table = {.plain = true};
	text_table_column(&table, TEXT_NAME, "key");
	text_table_column(&table, TEXT_NUMBER, "before");
	text_table_column(&table, TEXT_NUMBER, "fitted");
	text_table_column(&table, TEXT_WORDS, "fits about as well");
	for (size_t i = 0; i < fit->n_keys; i++) {
		const struct fit_key *key = &fit->keys[i];
		char range[160];
		write_range(key, range, sizeof(range));
		text_table_cell(&table, key->path);
		text_table_cell(&table, fit_value_text(key->given.param, key->given.value).text);
		const bool is_unchanged = key->is_unseen && isnan(fit->best.values[i]);
		text_table_cell(&table, is_unchanged ? "-" : fit_value_text(key->given.param, fitted_value(fit, i)).text);
		text_table_cell(&table, range);
	}
	text_table_print(&table, width, out);
}

static bool is_shown(const struct fit *fit, size_t column)
{
	return fit_column_varies(fit, column) && (column == fit->axis || fit_column_names_curves(fit, column));
}

static const char *use_of(const struct fit_row *row)
{
	if (!row->is_measured) {
		return "predicted";
	}
	return row->is_fitted ? "fitted" : "left out";
}

static bool is_extrapolated(const struct fit *fit, const struct fit_row *row)
{
	for (size_t column = 0; column < fit->n_columns && !row->is_measured; column++) {
		if (lies_outside(fit, row, column)) {
			return true;
		}
	}
	return false;
}

static void add_row(const struct fit *fit, size_t row_i, size_t kpi, bool has_ranges, struct text_table *table)
{
	const struct fit_row *row = &fit->rows[row_i];
	const double scale = fit->kpis[kpi].scale;
	char text[120];
	snprintf(text, sizeof(text), "%zu", row_i + 1);
	text_table_cell(table, text);
	for (size_t column = 0; column < fit->n_columns; column++) {
		if (is_shown(fit, column)) {
			text_table_cell(table, row->settings[column] == NULL ? "-" : row->settings[column]);
		}
	}
	if (fit->n_keys > 0) {
		text_table_cell(table, use_of(row));
	}
	text_table_cell(table, fit_number_text(row->measured[kpi] * scale).text);
	text_table_cell(table, fit_number_text(row->after->kpis[kpi] * scale).text);
	add_percent(table, error_of(row, kpi, row->after), true);
	if (fit->n_folds > 0) {
		add_percent(table, error_of(row, kpi, row->left_out), true);
	}
	if (has_ranges) {
		const struct prediction_range range = prediction_range(fit, row, kpi);
		snprintf(text, sizeof(text), "%s to %s%s", fit_number_text(two_digits(range.low * scale, floor)).text,
			fit_number_text(two_digits(range.high * scale, ceil)).text,
			is_extrapolated(fit, row) ? " (extrapolated)" : "");
		text_table_cell(table, isnan(range.low) ? "" : text);
	}
}

static void print_rows(const struct fit *fit, size_t kpi, size_t width, FILE *out)
{
	const struct fit_kpi *own = &fit->kpis[kpi];
	fprintf(out, "\n%s: %s%s%s\n", own->kpi->name, own->kpi->label, own->unit[0] == '\0' ? "" : " in ", own->unit);
	bool has_ranges = false;
	for (size_t row = 0; row < fit->n_table_rows; row++) {
		has_ranges |= !isnan(prediction_range(fit, &fit->rows[row], kpi).low);
	}
	struct text_table table = {.plain = true};
	text_table_column(&table, TEXT_NAME, "row");
	for (size_t column = 0; column < fit->n_columns; column++) {
		if (is_shown(fit, column)) {
			text_table_column(&table, TEXT_SETTING, fit->columns[column].key);
		}
	}
	if (fit->n_keys > 0) {
		text_table_column(&table, TEXT_WORDS, "use");
	}
	text_table_column(&table, TEXT_NUMBER, "measured");
	text_table_column(&table, TEXT_NUMBER, "synod");
	text_table_column(&table, TEXT_NUMBER, "error");
	if (fit->n_folds > 0) {
		text_table_column(&table, TEXT_NUMBER, "if left out");
	}
	if (has_ranges) {
		text_table_column(&table, TEXT_WORDS, "likely range");
	}
	for (size_t row = 0; row < fit->n_table_rows; row++) {
		add_row(fit, row, kpi, has_ranges, &table);
	}
	text_table_print(&table, width, out);
}

static void print_errors(const struct fit *fit, size_t width, FILE *out)
{
	struct text_table table = {.plain = true};
	text_table_column(&table, TEXT_NAME, "error of");
	text_table_column(&table, TEXT_NAME, "rows");
	text_table_column(&table, TEXT_NUMBER, "n");
	text_table_column(&table, TEXT_NUMBER, "median");
	text_table_column(&table, TEXT_NUMBER, "worst");
	if (fit->n_keys > 0) {
		text_table_column(&table, TEXT_NUMBER, "median before");
	}
	for (size_t i = 0; i < 2 * fit->n_kpis; i++) {
		const struct errors errors = errors_of(fit, i / 2, i % 2 == 0);
		if (errors.n == 0) {
			continue;
		}
		text_table_cell(&table, fit->kpis[i / 2].kpi->name);
		text_table_cell(&table, rows_name(fit, i % 2 == 0));
		text_table_cell(&table, fit_number_text((double)errors.n).text);
		add_percent(&table, errors.median, false);
		add_percent(&table, errors.worst, true);
		if (fit->n_keys > 0) {
			add_percent(&table, errors.median_before, false);
		}
	}
	fputc('\n', out);
	text_table_print(&table, width, out);
}

static bool serves_more(const struct fit_outcome *outcome)
{
	return outcome->n_unfinished == 0 && outcome->served > 1 + UNSTEADY;
}

static bool serves_fewer(const struct fit_outcome *outcome)
{
	return outcome->n_unfinished == 0 && outcome->served < 1 - UNSTEADY;
}

static bool has_coarse_bundles(const struct fit_outcome *outcome)
{
	return outcome->has_coarse_bundles;
}

/* Names the rows that the sentences are about. */
static void print_remark(
	const struct fit *fit, bool (*concerns)(const struct fit_outcome *), const char *sentences, FILE *out)
{
	size_t n = 0;
	for (size_t i = 0; i < fit->n_table_rows; i++) {
		if (concerns(fit->rows[i].after)) {
			fprintf(out, "%s row %zu", n++ == 0 ? "\nIn" : ",", i + 1);
		}
	}
	if (n > 0) {
		fprintf(out, ", %s\n", sentences);
	}
}

static void print_extrapolated(const struct fit *fit, size_t column, FILE *out)
{
	size_t n = 0;
	for (size_t i = 0; i < fit->n_table_rows; i++) {
		if (!fit->rows[i].is_measured && lies_outside(fit, &fit->rows[i], column)) {
			fprintf(out, "%s row %zu", n++ == 0 ? "\nIn" : ",", i + 1);
		}
	}
	if (n > 0) {
		fprintf(out,
			", `%s` lies outside the measured values. The error may be much larger there than in the rows that were "
			"left out.\n",
			fit->columns[column].key);
	}
}

static void print_prediction_remarks(const struct fit *fit, FILE *out)
{
	bool has_ranges = false;
	for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
		const size_t n = n_rows_left_out(fit, kpi);
		has_ranges |= n >= LEFT_OUT_LEAST;
		if (n < LEFT_OUT_LEAST) {
			fprintf(out,
				"\nThe predictions of `%s` have no range. A range needs the errors of %d different rows that were left "
				"out, and there %s %zu. Measure more rows%s.\n",
				fit->kpis[kpi].kpi->name, LEFT_OUT_LEAST, n == 1 ? "is" : "are", n,
				fit->request.rows != NULL ? FOR_CALLER(", or remove [[--rows]], so that each row is left out once")
										  : "");
		}
	}
	if (has_ranges && !has_spare_values(fit)) {
		fputs(
			"\nThe predictions have no range, since that needs more measured values than fitted keys. Measure more rows, or "
			"fit fewer keys.\n",
			out);
	} else if (has_ranges) {
		fputs(
			"\nA likely range is a 90 % prediction interval, which assumes that the errors are like those of the held-out rows.\n",
			out);
	}
	for (size_t column = 0; column < fit->n_columns; column++) {
		print_extrapolated(fit, column, out);
	}
}

static void print_remarks(const struct fit *fit, FILE *out)
{
	size_t n_left_out = 0, n_predicted = 0;
	for (size_t i = 0; i < fit->n_table_rows; i++) {
		const struct fit_row *row = &fit->rows[i];
		n_left_out += row->is_measured && row_left_out(row) != NULL;
		n_predicted += !row->is_measured;
		if (row->after->n_unfinished > 0) {
			fprintf(out, "\nRow %zu: %u of %u runs did not complete, so its KPIs may mislead. The first is %s\n", i + 1,
				row->after->n_unfinished, row->after->n_runs, row->after->reason);
		}
	}
	print_remark(fit, has_coarse_bundles, PHRASE("%s.", NOTE("coarse-bundles").text), out);
	print_remark(fit, serves_more,
		"synod serves more requests than arrive after `warmup`, since earlier ones were still waiting. "
		"These KPIs describe no steady state: lengthen `warmup` and the runs.",
		out);
	print_remark(fit, serves_fewer,
		"synod serves fewer requests than arrive: a queue grows, requests are lost, or the runs are short. The latency may then depend on the length of a run: "
		"let `stop` and `warmup` match the measurement.",
		out);
	if (fit->n_folds > 0) {
		fprintf(out,
			"\nThe fit was repeated %zu times, each time without one %s, so that each row was left out once.\n",
			fit->n_folds, n_left_out > fit->n_folds ? "group of rows" : "row");
	} else if (n_left_out == 0 && fit->n_keys > 0) {
		fputs("\nNo row was left out, so the error of a prediction is unknown.\n", out);
	}
	if (n_predicted > 0) {
		print_prediction_remarks(fit, out);
	}
}

void fit_print_account(const struct fit *fit, size_t width, FILE *out)
{
	size_t n_fitted = 0;
	for (size_t row = 0; row < fit->n_table_rows; row++) {
		n_fitted += fit->rows[row].is_fitted;
	}
	const char *plural = fit->n_table_rows == 1 ? "" : "s";
	if (fit->n_keys == 0) {
		fprintf(out, "Compared with %zu row%s. Nothing is fitted.\n", fit->n_table_rows, plural);
	} else {
		fprintf(out, "Fitted to %zu of %zu row%s, in %llu runs.\n\n", n_fitted, fit->n_table_rows, plural,
			(unsigned long long)fit->n_runs);
		print_keys(fit, width, out);
	}
	struct text_wrapping wrapping;
	FILE *sentences = text_wrap_begin(&wrapping, out);
	for (size_t i = 0; i < fit->n_advice; i++) {
		fprintf(sentences, "\n%s\n", fit->advice[i]);
	}
	text_wrap_end(&wrapping, 0);
	for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
		print_rows(fit, kpi, width, out);
	}
	print_errors(fit, width, out);
	print_remarks(fit, text_wrap_begin(&wrapping, out));
	text_wrap_end(&wrapping, 0);
}

/* --- JSON, in the units of result files --- */

static void add_json_key(const struct fit *fit, size_t i, struct json *json)
{
	const struct fit_key *key = &fit->keys[i];
	const struct param_kind_info *info = &param_kinds[key->given.param->kind];
	json->gap = "\n";
	json_begin(json, NULL, '{');
	json_text(json, "key", key->path);
	json_text(json, "text", fit_value_text(key->given.param, fitted_value(fit, i)).text);
	json_text(json, "unit", info->unit == NULL ? "" : info->unit);
	json_numbers(json, {"before", key->given.value / info->per_unit}, {"fitted", fitted_value(fit, i) / info->per_unit},
		{"low", key->ends[0].value / info->per_unit}, {"high", key->ends[1].value / info->per_unit});
	static const char *const words[] = {"false", "true"};
	json_formatted(json, "low_is_open", "%s", words[key->ends[0].is_open]);
	json_formatted(json, "high_is_open", "%s", words[key->ends[1].is_open]);
	json_formatted(json, "confounded", "%s", words[key->partner != FIT_NO_KEY]);
	json_end(json, '}');
}

static void add_json_row(const struct fit *fit, size_t i, size_t kpi, struct json *json)
{
	const struct fit_row *row = &fit->rows[i];
	json->gap = "\n";
	json_begin(json, NULL, '{');
	json_whole(json, "row", (int64_t)i + 1);
	for (size_t column = 0; column < fit->n_columns; column++) {
		const struct fit_column *own = &fit->columns[column];
		if (!isnan(row->numbers[column])) {
			json_number(json, own->key, row->numbers[column] / param_kinds[own->param->kind].per_unit);
		} else if (row->settings[column] != NULL) {
			json_text(json, own->key, row->settings[column]);
		}
	}
	json_text(json, "kpi", fit->kpis[kpi].kpi->name);
	json_text(json, "use", fit->n_keys == 0 && row->is_measured ? "compared" : use_of(row));
	json_numbers(json, {"measured", row->measured[kpi]}, {"before", row->before->kpis[kpi]},
		{"simulated", row->after->kpis[kpi]}, {"error", error_of(row, kpi, row->after)},
		{"error_left_out", error_of(row, kpi, row_left_out(row))}, {"low", row->low[kpi]}, {"high", row->high[kpi]},
		{"runs", row->after->n_runs}, {"unfinished", row->after->n_unfinished});
	const struct prediction_range range = prediction_range(fit, row, kpi);
	json_numbers(json, {"likely_low", range.low}, {"likely_high", range.high});
	json_formatted(json, "extrapolated", "%s", is_extrapolated(fit, row) ? "true" : "false");
	json_end(json, '}');
}

static void add_json_errors(const struct fit *fit, size_t kpi, bool of_fitted, struct json *json)
{
	const struct errors errors = errors_of(fit, kpi, of_fitted);
	if (errors.n > 0) {
		json->gap = "\n";
		json_begin(json, NULL, '{');
		json_text(json, "kpi", fit->kpis[kpi].kpi->name);
		json_text(json, "rows", rows_name(fit, of_fitted));
		json_numbers(json, {"n", (double)errors.n}, {"median", errors.median}, {"worst", errors.worst},
			{"median_before", errors.median_before});
		json_end(json, '}');
	}
}

void fit_print_json(const struct fit *fit, const char *account, FILE *out)
{
	struct json json = {.out = out};
	json_begin(&json, NULL, '{');
	json_begin(&json, "keys", '[');
	for (size_t key = 0; key < fit->n_keys; key++) {
		add_json_key(fit, key, &json);
	}
	json_end(&json, ']');
	json_begin(&json, "rows", '[');
	for (size_t i = 0; i < fit->n_table_rows * fit->n_kpis; i++) {
		add_json_row(fit, i / fit->n_kpis, i % fit->n_kpis, &json);
	}
	json_end(&json, ']');
	json_begin(&json, "errors", '[');
	for (size_t i = 0; i < 2 * fit->n_kpis; i++) {
		add_json_errors(fit, i / 2, i % 2 == 0, &json);
	}
	json_end(&json, ']');
	json_texts(&json, "advice", fit->advice, fit->n_advice);
	json_whole(&json, "runs", (int64_t)fit->n_runs);
	json_text(&json, "text", account);
	json_end(&json, '}');
	fputc('\n', out);
}

/* --- The scenario --- */

void fit_print_scenario(const struct fit *fit, const char *folder, FILE *out)
{
	struct scenario_change changes[FIT_KEYS_MAX];
	struct fit_text values[FIT_KEYS_MAX];
	size_t n = 0;
	fputs(FIT_SCENARIO_BEGINS ". These values belong to the measured machines:\n", out);
	for (size_t i = 0; i < fit->n_keys; i++) {
		const struct fit_key *key = &fit->keys[i];
		char range[160];
		write_range(key, range, sizeof(range));
		values[i] = fit_value_text(key->given.param, fitted_value(fit, i));
		const bool is_kept = isnan(fit->best.values[i]);
		if (key->is_unseen && is_kept) {
			fprintf(out, "#   %s is not changed, since the rows say nothing about it\n", key->path);
		} else {
			fprintf(out, "#   %s: %s; about as good: %s%s\n", key->path, values[i].text, range,
				key->partner != FIT_NO_KEY ? ", if another key makes up for it" : "");
		}
		if (!is_kept) {
			changes[n++] = (struct scenario_change){key->path, values[i].text};
		}
	}
	char *text = scenario_changed_text(fit->request.file, changes, n, folder);
	fputs(text, out);
	free(text);
}
