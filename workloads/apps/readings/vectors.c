/* The key `vector`: joins consecutive rows of a table of sources to items whose values are vectors. */
#include "readings.h"

#include <math.h>
#include <string.h>

static uint32_t dims(const void *settings)
{
	return data_of(settings)->dims;
}

static double mean(const double *row, uint32_t n)
{
	double sum = 0;
	for (uint32_t k = 0; k < n; k++) {
		sum += row[k];
	}
	return sum / n;
}

/* Scratch, by source. */
struct gathered {
	double *values, *variances, *ages_s;
	uint32_t *n_values;
};

static void gather(const struct readings_data *data, const struct reading_row *rows, struct gathered *sources)
{
	for (uint32_t i = 0; i < data->n_sources; i++) {
		sources->n_values[i] = 0;
		sources->variances[i] = sources->ages_s[i] = 0;
	}
	for (uint32_t k = 0; k < data->dims; k++) {
		for (size_t at = rows[k].first; at < rows[k].first + rows[k].n_reports; at++) {
			const uint32_t source = data->senders[at];
			sources->values[(size_t)source * data->dims + k] = data->values[at];
			sources->variances[source] += data->claims == NULL ? 0 : data->claims[at] * data->claims[at];
			sources->ages_s[source] = fmax(sources->ages_s[source], data->ages_s == NULL ? 0 : data->ages_s[at]);
			sources->n_values[source]++;
		}
	}
}

/* Replaces the rows by vectors, in place: a vector's reports never take more room than those of its rows. Its claim is their
 * root mean square, and its age the largest. Returns the number of reports that lack a number, and are left out. */
static size_t join(struct readings_data *data, struct arena *arena, struct arena *scratch)
{
	const uint32_t n = data->n_sources, n_dims = data->dims;
	struct gathered sources = {arena_array(scratch, double, (size_t)n *n_dims), arena_array(scratch, double, n),
		arena_array(scratch, double, n), arena_array(scratch, uint32_t, n)};
	size_t n_reports = 0, n_left_out = 0;
	data->parts = data->rows;
	data->n_rows /= n_dims;
	data->rows = arena_array(arena, struct reading_row, data->n_rows);
	for (size_t item = 0; item < data->n_rows; item++) {
		const struct reading_row *parts = data->parts + item * n_dims;
		struct reading_row *row = &data->rows[item];
		*row = (struct reading_row){.time_s = real_nan(), .first = n_reports, .line = parts[n_dims - 1].line};
		for (uint32_t k = 0; k < n_dims; k++) {
			row->truth += parts[k].truth;
		}
		row->truth /= n_dims;
		gather(data, parts, &sources);
		for (uint32_t i = 0; i < n; i++) {
			if (sources.n_values[i] < n_dims) {
				n_left_out += sources.n_values[i] > 0;
				continue;
			}
			memcpy(data->values + n_reports * n_dims, sources.values + (size_t)i * n_dims, n_dims * sizeof(double));
			if (data->claims != NULL) {
				data->claims[n_reports] = sqrt(sources.variances[i] / n_dims);
			}
			if (data->ages_s != NULL) {
				data->ages_s[n_reports] = sources.ages_s[i];
			}
			data->senders[n_reports++] = i;
			row->n_reports++;
		}
	}
	return n_left_out;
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
	data->dims = (uint32_t)wanted;
	data->app.dims = dims;
	data->app.summary = mean;
	const size_t n_left_out = join(data, reader->arena, &reader->scratch);
	if (n_left_out > 0) {
		reader_note(reader, "left out: %zu vector%s in which the source has an empty cell", n_left_out,
			n_left_out == 1 ? "" : "s");
	}
	return true;
}
