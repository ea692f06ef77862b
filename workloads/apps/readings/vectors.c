/* The key `vector`: joins consecutive rows of a table of sources to items whose values are vectors. A source reports a
 * vector if it has any of its numbers; the others are gaps (items/vector_gaps.h).
 *
 * The metrics `row_mae` (the mean absolute error of the coordinates) and `accuracy` leave out coordinates that are
 * in no accepted report, or that a tie leaves without a value.
 *
 * A source may report a standard deviation with each value. If `workload.vector` joins such rows into a vector, a
 * defence that works on whole vectors receives the root mean square of these standard deviations. */
#include "readings.h"

#include "base/sort_order.h"
#include "base/sums.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define NUMBERS_MAX 200000000 /* in all vectors together, with their gaps */

static uint32_t dims(const void *settings)
{
	return data_of(settings)->dims;
}

struct joining {
	const struct readings_data *from; /* with a row for each part */
	struct readings_data *to;
	bool *gaps;
	size_t *report_of;  /* by source: its latest report, from 1 */
	uint32_t *n_values; /* by report */
	double *sorted;
	size_t n_reports, n_empty_parts;
	bool claims_differ; /* within some vector */
};

/* The value for the gaps of a part: the median of its reports, or their commonest class. */
static double stand_in(struct joining *joining, const struct reading_row *part)
{
	const uint32_t n = part->n_reports;
	double *sorted = memcpy(joining->sorted, joining->from->values + part->first, n * sizeof(*sorted));
	if (n == 0 || joining->from->facts.n_classes == 0) {
		return n == 0 ? 0 : median_in_place(sorted, n);
	}
	sort_stable(sorted, n, sizeof(*sorted), order_reals);
	uint32_t best = 0, n_most = 0;
	for (uint32_t i = 0, n_same = 0; i < n; i++) {
		n_same = i > 0 && sorted[i] == sorted[i - 1] ? n_same + 1 : 1;
		if (n_same > n_most) {
			best = i;
			n_most = n_same;
		}
	}
	return sorted[best];
}

/* Lists the sources that report any part of each vector, in their order. There are at most as many as the parts have. */
static void list_reports(struct joining *joining)
{
	const struct readings_data *from = joining->from;
	struct readings_data *to = joining->to;
	for (size_t item = 0; item < to->n_rows; item++) {
		const struct reading_row *parts = from->rows + item * to->dims;
		const size_t first = joining->n_reports;
		double truth = 0;
		for (const struct reading_row *part = parts; part < parts + to->dims; part++) {
			for (size_t at = part->first; at < part->first + part->n_reports; at++) {
				if (joining->report_of[from->senders[at]] <= first) {
					to->senders[joining->n_reports++] = from->senders[at];
					joining->report_of[from->senders[at]] = joining->n_reports;
				}
			}
			truth += part->n_reports == 0 ? real_nan() : part->truth;
		}
		sort_stable(to->senders + first, joining->n_reports - first, sizeof(*to->senders), order_indices);
		to->rows[item] = (struct reading_row){.time_s = real_nan(),
			.truth = truth / to->dims,
			.first = first,
			.n_reports = (uint32_t)(joining->n_reports - first),
			.line = parts[to->dims - 1].line};
	}
}

/* Copies part k of the item's vectors, and adds up their variances in `claims`. A vector's age is the largest, and it
 * is faulty if any of its parts is. */
static void join_part(
	struct joining *joining, const struct reading_row *row, const struct reading_row *part, uint32_t k)
{
	const struct readings_data *from = joining->from;
	struct readings_data *to = joining->to;
	if (part->n_reports < row->n_reports) {
		const double value = stand_in(joining, part);
		joining->n_empty_parts += part->n_reports == 0;
		for (size_t report = row->first; report < row->first + row->n_reports; report++) {
			to->values[report * to->dims + k] = value;
			joining->gaps[report * to->dims + k] = true;
		}
	}
	for (size_t at = part->first; at < part->first + part->n_reports; at++) {
		const size_t report = joining->report_of[from->senders[at]] - 1;
		to->values[report * to->dims + k] = from->values[at];
		joining->gaps[report * to->dims + k] = false;
		joining->n_values[report]++;
		if (to->claims != NULL) {
			to->part_claims[report * to->dims + k] = from->claims[at];
			to->claims[report] += from->claims[at] * from->claims[at];
		}
		if (to->is_faulty != NULL) {
			to->is_faulty[report] |= from->is_faulty[at];
		}
		if (to->ages_s != NULL) {
			to->ages_s[report] = fmax(to->ages_s[report], from->ages_s[at]);
		}
	}
}

/* Do the numbers of the report claim different deviations? */
static bool has_different_claims(const struct joining *joining, size_t report)
{
	const uint32_t n = joining->to->dims;
	const double *claims = joining->to->part_claims + report * n, *first = NULL;
	for (uint32_t k = 0; k < n; k++) {
		if (joining->gaps[report * n + k]) {
			continue;
		}
		first = first == NULL ? &claims[k] : first;
		if (claims[k] != *first && !(isnan(claims[k]) && isnan(*first))) {
			return true;
		}
	}
	return false;
}

static void join_values(struct joining *joining)
{
	struct readings_data *to = joining->to;
	for (size_t item = 0; item < to->n_rows; item++) {
		const struct reading_row *row = &to->rows[item];
		for (size_t report = row->first; report < row->first + row->n_reports; report++) {
			joining->report_of[to->senders[report]] = report + 1;
		}
		for (uint32_t k = 0; k < to->dims; k++) {
			join_part(joining, row, row_part(to, row, k), k);
		}
	}
	for (size_t report = 0; report < joining->n_reports; report++) {
		to->facts.n_partial_vectors += joining->n_values[report] < to->dims;
		if (to->claims != NULL) {
			to->claims[report] = sqrt(to->claims[report] / joining->n_values[report]);
			joining->claims_differ = joining->claims_differ || has_different_claims(joining, report);
		}
	}
	to->part_claims = joining->claims_differ ? to->part_claims : NULL;
	to->gaps = to->facts.n_partial_vectors > 0 ? joining->gaps : NULL;
}

static bool join(struct table_reader *reader, uint32_t n_dims)
{
	struct readings_data *to = reader->data;
	const struct readings_data from = *to;
	struct arena *arena = reader->arena, *scratch = &reader->scratch;
	struct joining joining = {.from = &from,
		.to = to,
		.report_of = arena_array(scratch, size_t, from.n_sources),
		.sorted = arena_array(scratch, double, from.n_sources)};
	size_t n_values = 0;
	for (size_t i = 0; i < from.n_rows; i++) {
		n_values += from.rows[i].n_reports;
	}
	to->dims = n_dims;
	to->parts = from.rows;
	to->n_rows /= n_dims;
	to->rows = arena_array(arena, struct reading_row, to->n_rows);
	to->senders = arena_array(arena, uint32_t, n_values);
	list_reports(&joining);
	const size_t n = joining.n_reports;
	if (n * n_dims > NUMBERS_MAX && n * n_dims > 2 * n_values) {
		return reader_refuse(reader, "vector",
			"gives vectors with more than %d million numbers, most of which are gaps: join fewer rows",
			NUMBERS_MAX / 1000000);
	}
	to->values = arena_array(arena, double, n *n_dims);
	to->claims = from.claims == NULL ? NULL : arena_array(arena, double, n);
	to->part_claims = from.claims == NULL ? NULL : arena_array(arena, double, n *n_dims);
	to->ages_s = from.ages_s == NULL ? NULL : arena_array(arena, double, n);
	to->is_faulty = from.is_faulty == NULL ? NULL : arena_array(arena, bool, n);
	joining.gaps = arena_array(arena, bool, n *n_dims);
	joining.n_values = arena_array(scratch, uint32_t, n);
	join_values(&joining);
	if (joining.n_empty_parts > 0) {
		reader_note(reader,
			"%zu row%s no report. `row_mae` omits such rows, and `mae` omits the vectors that "
			"contain them",
			joining.n_empty_parts, joining.n_empty_parts == 1 ? " has" : "s have");
	}
	return true;
}

bool vectors_join(struct table_reader *reader)
{
	struct readings_data *data = reader->data;
	const int64_t wanted = reader->keys->vector == INT64_MAX ? (int64_t)data->n_rows : reader->keys->vector;
	if (data->n_sources == 0 && (reader->keys->window_ns != SIM_NEVER || reader->keys->max_age_ns != SIM_NEVER)) {
		return reader_refuse(reader, reader->keys->window_ns != SIM_NEVER ? "window" : "max_age",
			"joins the reports of sources, but a table with a `target` has none");
	}
	if (wanted == 1) {
		return true;
	}
	if (data->n_sources == 0 || data->timed) {
		return reader_refuse(reader, "vector", "needs a table of sources without `time`");
	}
	if (data->n_rows % (size_t)wanted != 0) {
		return reader_refuse(
			reader, "vector", "must divide the %zu rows of the table, got %lld", data->n_rows, (long long)wanted);
	}
	data->app.dims = dims;
	data->app.summary = mean_of_values;
	return join(reader, (uint32_t)wanted);
}

size_t vector_report_of(const struct feed *feed, const struct reading_row *row, uint32_t participant)
{
	const struct readings_data *data = feed->data;
	const uint32_t n = feed->items.n_validators;
	const uint32_t source = participant < n ? participant : feed->items.adversary->owners[participant - n];
	const uint32_t *sender = bsearch(
		&source, data->senders + row->first, row->n_reports, sizeof(source), order_indices);
	return sender == NULL ? SIZE_MAX : (size_t)(sender - data->senders);
}

const bool *vector_gaps_of(const struct feed *feed, const struct reading_row *row, uint32_t participant)
{
	const struct readings_data *data = feed->data;
	const size_t report = data->gaps == NULL ? SIZE_MAX : vector_report_of(feed, row, participant);
	return report == SIZE_MAX ? NULL : data->gaps + report * data->dims;
}
