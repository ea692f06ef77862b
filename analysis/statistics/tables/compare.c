#include "analysis/compare.h"

#include "base/for_python.h"
#include "base/list_search.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/sort_order.h"
#include "statistics/limit_frame.h"
#include "runs/study_keys.h"
#include "table_parts.h"
#include "tables.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* At most so many values are compared with each other. With more, the request names one value to compare with. */
#define LEVELS_MAX 100
/* A brief table of more values leaves out their differences, 78 or more. */
#define LEVELS_LISTED_MAX 12

static int choose_key(
	const struct frame *frame, const struct compare_request *request, size_t *by, struct results_error *error)
{
	if (frame->n_factors == 0) {
		return REFUSAL(error, "the file has no swept key: nothing to compare");
	}
	const char *name = request->worst_over != NULL ? request->worst_over : request->n_by > 0 ? request->by[0] : NULL;
	int factor = name == NULL ? 0 : frame_factor(frame, name);
	bool line = name == NULL && (request->instead == INSTEAD_LINE || request->instead == INSTEAD_POWER);
	size_t n_numbers = 0;
	for (size_t f = 0; line && f < frame->n_factors; f++) {
		n_numbers += factor_is_number(&frame->factors[f]);
	}
	while (n_numbers == 1 && !factor_is_number(&frame->factors[factor])) { /* the only key that a line can follow */
		factor++;
	}
	*by = (size_t)factor;
	return factor >= 0 ? DONE : refuse_swept_key(frame, name, error);
}

/* Finds the level to compare the others with; SIZE_MAX: each level with each other. */
static int choose_reference(const struct kpi_data *data, size_t *reference, struct results_error *error)
{
	const struct grouping *grouping = &data->grouping;
	const struct compare_request *request = data->request;
	*reference = SIZE_MAX;
	if (grouping->n_levels < 2 && request->instead != INSTEAD_SURVIVAL) { /* a single survival curve is a result */
		return REFUSAL(error, "`%.100s` has only one value in these runs: nothing to compare", grouping->key);
	}
	if (request->worst_over != NULL || request->instead == INSTEAD_LINE || request->instead == INSTEAD_POWER) {
		return DONE;
	}
	if (request->against == NULL && grouping->n_levels > LEVELS_MAX) {
		return REFUSAL(error,
			FOR_CALLER(
				"`%.100s` has %zu values, but at most %d can be compared with each other: compare them with one value "
				"([[--against VALUE]]), or use fewer runs ([[--where KEY=VALUE]])"),
			grouping->key, grouping->n_levels, LEVELS_MAX);
	}
	if (request->against != NULL) {
		*reference = grouping_level(grouping, request->against);
	}
	return request->against == NULL || *reference != SIZE_MAX
		? DONE
		: refuse_name(error, "value", request->against, (const char *const *)grouping->names, grouping->n_levels);
}

static int print_grouped(const struct kpi_data *data, FILE *out, struct results_error *error)
{
	const struct compare_request *request = data->request;
	size_t reference;
	int status = choose_reference(data, &reference, error);
	if (status != DONE) {
		return status;
	}
	if (request->worst_over != NULL) {
		worst_case_print(data, out);
		return DONE;
	}
	if (request->instead == INSTEAD_SURVIVAL) {
		return survival_print(data, out, error);
	}
	if (request->instead != INSTEAD_NOTHING) {
		return fit_print(data, request->instead == INSTEAD_POWER, out, error);
	}
	bool listed = request->against != NULL || request->format != COMPARE_TABLES || request->full ||
		data->grouping.n_levels <= LEVELS_LISTED_MAX;
	struct comparisons comparisons;
	comparisons_init(&comparisons, data, reference, listed);
	switch (request->format) {
	case COMPARE_TABLES:
		comparisons_print_tables(&comparisons, listed, out);
		break;
	case COMPARE_CSV:
		comparisons_print_csv(&comparisons, out);
		break;
	case COMPARE_JSON:
		comparisons_print_json(&comparisons, out);
		break;
	case COMPARE_WORDS:
		comparisons_print_sentences(&comparisons, out);
		break;
	}
	comparisons_finish(&comparisons);
	return DONE;
}

static int sheet_column(const struct sheet *sheet, const char *name, size_t *column, struct results_error *error)
{
	for (*column = 0; *column < sheet->n_columns; ++*column) {
		if (strcmp(sheet->names[*column], name) == 0) {
			return DONE;
		}
	}
	return refuse_name(error, "column", name, sheet->names, sheet->n_columns);
}

static int open_sheet(struct frame *frame, const struct compare_request *request, struct results_error *error)
{
	struct sheet_roles roles = {.n_factors = request->n_by, .pair = SIZE_MAX};
	int status = sheet_column(request->sheet, request->kpi, &roles.kpi, error);
	for (size_t i = 0; i < request->n_by && status == DONE; i++) {
		status = sheet_column(request->sheet, request->by[i], &roles.factors[i], error);
	}
	if (status == DONE && request->pair != NULL) {
		status = sheet_column(request->sheet, request->pair, &roles.pair, error);
	}
	if (status == DONE) {
		frame_of_sheet(frame, request->sheet, &roles);
	}
	return status;
}

static int open_frame(struct frame *frame, const struct compare_request *request, struct results_error *error)
{
	if (request->sheet != NULL) {
		return open_sheet(frame, request, error);
	}
	bool good = request->n_paths > 1
		? frame_of_files(frame, request->paths, request->n_paths, request->kpi, request->where, request->n_where, error)
		: frame_open(frame, request->paths[0], request->where, request->n_where, error);
	return good ? DONE : frame->wrong_where ? WRONG_REQUEST : WRONG_ENVIRONMENT;
}

/* Is the KPI a verdict, or a table's column of 0 and 1? */
static bool is_binary(const struct kpi_data *data, const double *values)
{
	if (data->request->sheet == NULL) {
		return is_share_of_runs(frame_column(&data->frame, data->kpi));
	}
	size_t n = 0;
	for (size_t row = 0; row < data->frame.n_rows; row++) {
		double value = values[row];
		if (!isnan(value) && value != 0 && value != 1) {
			return false;
		}
		n += !isnan(value);
	}
	return n > 0;
}

/* Sorts rows by all keys but the compared one, which is the first, then by pair. Rows of one pair are equal. */
static int compare_pairs(const struct frame *frame, size_t x, size_t y)
{
	for (size_t f = 1; f < frame->n_factors; f++) {
		if (frame->factors[f].of_row[x] != frame->factors[f].of_row[y]) {
			return frame->factors[f].of_row[x] < frame->factors[f].of_row[y] ? -1 : 1;
		}
	}
	int64_t i = frame->replication[x], k = frame->replication[y];
	return (i > k) - (i < k);
}

/* The same, and then by the compared key. */
static int compare_cells(const void *a, const void *b, void *context)
{
	const struct frame *frame = context;
	size_t x = *(const size_t *)a, y = *(const size_t *)b;
	size_t i = frame->factors[0].of_row[x], k = frame->factors[0].of_row[y];
	int by_pair = compare_pairs(frame, x, y);
	return by_pair != 0 ? by_pair : (i > k) - (i < k);
}

/* Adds the columns in which two rows differ to the list, each once. */
static void add_difference(struct kpi_data *data, size_t a, size_t b)
{
	const struct sheet *sheet = data->request->sheet;
	for (size_t column = 0; column < sheet->n_columns; column++) {
		const char *name = sheet->names[column];
		char listed[160], wanted[160];
		snprintf(listed, sizeof(listed), ", %s,", data->averaged_over);
		snprintf(wanted, sizeof(wanted), ", %.150s,", name);
		if (strcmp(name, data->kpi) != 0 && strstr(listed, wanted) == NULL &&
			strcmp(sheet->cells[a * sheet->n_columns + column], sheet->cells[b * sheet->n_columns + column]) != 0) {
			text_append(data->averaged_over, sizeof(data->averaged_over), "%s%s",
				data->averaged_over[0] != '\0' ? ", " : "", name);
		}
	}
}

/* Replaces the values of rows with the same pair and group by their mean. The grouping keeps one of them. Means over
 * different numbers of rows that differ in other columns are refused: they can be of different settings. */
static int average_rows(struct kpi_data *data, double *values, struct results_error *error)
{
	struct frame *frame = &data->frame;
	const struct factor *key = &frame->factors[0];
	size_t *sorted = memory_zeroed(frame->n_rows, sizeof(*sorted));
	for (size_t row = 0; row < frame->n_rows; row++) {
		sorted[row] = row;
	}
	sort_stable_with(sorted, frame->n_rows, sizeof(*sorted), compare_cells, frame);
	size_t other = SIZE_MAX, n_other = 0; /* the last group with a value, and its number of values */
	error->text[0] = '\0';
	for (size_t first = 0, last; first < frame->n_rows; first = last) {
		double sum = 0;
		size_t n = 0, row = sorted[first];
		for (last = first; last < frame->n_rows && compare_cells(&row, &sorted[last], frame) == 0; last++) {
			double value = values[sorted[last]];
			sum += isnan(value) ? 0 : value;
			n += !isnan(value);
			if (last > first) {
				add_difference(data, row, sorted[last]);
			}
		}
		for (size_t i = first; i < last && last - first > 1; i++) {
			values[sorted[i]] = sum / (double)n; /* NaN: none has a value */
		}
		if (n > 0 && other != SIZE_MAX && n != n_other && compare_pairs(frame, other, row) == 0 &&
			error->text[0] == '\0') {
			const struct sheet *sheet = data->request->sheet;
			const size_t pair = texts_find(sheet->names, sheet->n_columns, data->request->pair);
			snprintf(error->text, sizeof(error->text), "%.60s %.60s has %zu value%s with %.60s, but %zu with %.60s",
				data->request->pair, sheet->cells[row * sheet->n_columns + pair], n_other, n_other == 1 ? "" : "s",
				key->levels[key->of_row[other]], n, key->levels[key->of_row[row]]);
		}
		other = n > 0 ? row : other;
		n_other = n > 0 ? n : n_other;
	}
	free(sorted);
	if (error->text[0] == '\0' || data->averaged_over[0] == '\0') { /* repeated measurements can be unequally many */
		return DONE;
	}
	text_append(error->text, sizeof(error->text),
		FOR_CALLER(
			", and these rows differ in %s: add [[--by COLUMN]] for each column that is a setting, or remove the rows without a "
			"counterpart"),
		data->averaged_over);
	return WRONG_REQUEST;
}

/* Groups the runs by factor `by`. */
static void group_runs(struct kpi_data *data, size_t by, const double *values)
{
	const struct compare_request *request = data->request;
	data->column = *frame_column(&data->frame, data->kpi);
	data->binary = is_binary(data, values);
	data->share = data->share || data->column.sort == SORT_SHARE || data->binary;
	data->column.sort = data->share ? SORT_SHARE : data->column.sort;
	data->column.share_of = data->binary ? SHARE_OF_RUNS : NULL;
	const struct pivot_request runs = {
		&data->frame, .options = request->instead == INSTEAD_THEORY ? PIVOT_EACH_IDENTICAL | PIVOT_EACH_POINT : 0};
	grouping_init(&data->grouping, &runs, by, request->format == COMPARE_TABLES || request->format == COMPARE_WORDS);
	grouping_measure(&data->grouping, &data->column, values);
	if (request->instead == INSTEAD_LINE || request->instead == INSTEAD_POWER) {
		grouping_name_after(&data->grouping, by);
	}
}

/* A sample is ranked unless the request asks for comparisons. */
static bool ranks_keys(const struct compare_request *request, const struct frame *frame)
{
	bool plain = request->instead == INSTEAD_NOTHING && request->n_by == 0 && request->worst_over == NULL &&
		request->against == NULL && !request->full;
	struct search_keys search;
	if (!plain || frame_searches(frame, &search)) {
		return request->instead == INSTEAD_INFLUENCE;
	}
	/* Programs get the comparisons of a `zip`, whatever its points are. */
	return (request->format == COMPARE_TABLES || frame_samples(frame)) && frame_is_scattered(frame);
}

/* A `zip` whose keys cannot be ranked is compared instead, unless the request asks for the ranking. */
static int print_ranking(const struct kpi_data *data, FILE *out, struct results_error *error)
{
	int status = influence_print(data, NULL, out, error);
	if (status == DONE || data->request->instead == INSTEAD_INFLUENCE || frame_samples(&data->frame)) {
		return status;
	}
	return print_grouped(data, out, error);
}

/* Has each swept key only one value, and does the request name no group? */
static bool sweeps_one_point(const struct compare_request *request, const struct frame *frame)
{
	bool one = request->n_where == 0 && request->against == NULL;
	for (size_t f = 0; f < frame->n_factors; f++) {
		one &= frame->factors[f].n_levels == 1;
	}
	return one;
}

/* Without --kpi, the limits of a search are compared. `--kpi limit` is the verdict, on which programs rely. */
static bool turn_to_limits(struct frame *frame, const struct compare_request *request, struct results_error *error)
{
	const bool names_limit = request->kpi != NULL && asks_for_limit(frame, request->kpi);
	if (request->of_limits) {
		return names_limit ? limit_frame_open(frame, frame, request->where, request->n_where, error)
						   : FAILURE(error, COMPARE_NEEDS_KPI);
	}
	if (names_limit && request->instead != INSTEAD_INFLUENCE) {
		notice_note(
			FOR_CALLER("`limit` is the share of runs that were cut off; leave out [[--kpi]] for the search's limits"));
	}
	return true;
}

/* Names are matched against the values of all runs in all files, so that neither a selection nor the order of the files moves
 * a name to another value. */
static bool rename_values(
	struct frame *frame, const struct compare_request *request, struct given_names *given, struct results_error *error)
{
	if (request->sheet != NULL || request->n_paths == 1) {
		return frame_rename(frame, given, error);
	}
	struct frame whole;
	if (!frame_of_files(&whole, request->paths, request->n_paths, request->kpi, NULL, 0, error)) {
		return false;
	}
	const bool good = frame_rename_among(frame, &whole, given, error);
	frame_close(&whole);
	return good;
}

static int print_request(
	const struct compare_request *request, struct given_names *given, FILE *out, struct results_error *error)
{
	struct kpi_data data = {.kpi = request->kpi, .request = request};
	struct frame *frame = &data.frame;
	int status = open_frame(frame, request, error);
	if (status != DONE) {
		return status;
	}
	if (!turn_to_limits(frame, request, error) || (given != NULL && !rename_values(frame, request, given, error))) {
		frame_close(frame);
		return WRONG_REQUEST;
	}
	if (request->instead == INSTEAD_STEADY || request->instead == INSTEAD_LIMITS) {
		status = request->instead == INSTEAD_LIMITS
			? limits_print(frame, request, out, error)
			: steady_state_print(frame, request->format == COMPARE_JSON, request->latex, out, error);
		frame_close(frame);
		return status;
	}
	if (request->instead == INSTEAD_INFLUENCE && (request->kpi == NULL || asks_for_limit(frame, request->kpi))) {
		snprintf(error->text, sizeof(error->text), COMPARE_NEEDS_KPI);
		status = asks_for_limit(frame, NULL) ? limit_influence_print(frame, request, NULL, out, error) : WRONG_REQUEST;
		frame_close(frame);
		return status;
	}
	data.seed = frame->file != NULL ? results_header(frame->file)->seed : 0;
	double *values = memory_zeroed(4 * frame->n_rows, sizeof(*values));
	double *watched = values + 3 * frame->n_rows;
	data.watched = frame_watched(frame, request->kpi, watched) ? watched : NULL;
	data.scratch[0] = values + frame->n_rows;
	data.scratch[1] = values + 2 * frame->n_rows;
	size_t by = 0;
	bool theory = request->instead == INSTEAD_THEORY, survival = request->instead == INSTEAD_SURVIVAL;
	bool one_point = frame->n_factors == 0 || (!survival && sweeps_one_point(request, frame));
	bool unswept = one_point && request->n_by == 0 && request->format == COMPARE_TABLES &&
		(request->instead == INSTEAD_NOTHING || survival) && request->worst_over == NULL;
	bool ranks = !unswept && ranks_keys(request, frame);
	status = unswept || theory || ranks ? DONE : choose_key(frame, request, &by, error);
	if (status == DONE && !frame_values(frame, request->kpi, values)) {
		const char *names[256];
		size_t n = frame_kpis(frame, names, 252);
		names[n++] = "unsafe";
		names[n++] = "stalled";
		status = refuse_kpi(error, request->kpi, names, n);
	}
	if (status == DONE && request->sheet != NULL && request->pair != NULL) {
		data.share = is_binary(&data, values); /* and means of 0 and 1 are shares */
		status = average_rows(&data, values, error);
	}
	if (status == DONE) {
		group_runs(&data, by, values);
		if (ranks) {
			status = print_ranking(&data, out, error);
		} else if (theory) {
			theory_print(&data, out);
		} else if (!unswept) {
			status = print_grouped(&data, out, error);
		} else if (survival) {
			status = survival_print(&data, out, error);
		} else {
			single_point_print(&data, out);
		}
		grouping_finish(&data.grouping);
	}
	free(values);
	frame_close(frame);
	return status;
}

int compare_print(const struct compare_request *request, FILE *out, struct results_error *error)
{
	if (request->names != NULL) {
		struct given_names names = {0};
		const int status = given_names_read(&names, request->names, error) ? print_request(request, &names, out, error)
																		   : WRONG_REQUEST;
		if (status == DONE) {
			given_names_print_unused(&names, "The output does", stderr);
		}
		given_names_finish(&names);
		return status;
	}
	if (request->latex == NULL) {
		return print_request(request, NULL, out, error);
	}
	FILE *comments = latex_comments_open(request->latex);
	int status = print_request(request, NULL, comments, error);
	fclose(comments);
	return status;
}
