/* The keys `window` and `max_age`, for sources that report at different times. Both replace the rows, which are in the order
 * of their times, by items that hold the latest report of each source. The truth is treated like a source.
 *
 * Times are whole ticks here, so that a report at the edge of a window, or exactly `max_age` old, is on the side that its
 * decimal digits say. The rows are passed twice: to count the items and their reports, and to write them. */
#include "readings.h"

#include "base/text.h"

#include <math.h>

#define DAY_S 86400
#define TICKS_MAX 2e18
#define REPORTS_MAX 200000000 /* of all items together; a report takes 20 bytes */
#define ITEMS_MAX 50000000

struct latest_report {
	int64_t tick;
	size_t at; /* in the values of the rows */
};

struct clocks {
	const struct readings_data *from;
	uint32_t n_sources;
	double ticks_per_s, begin_s; /* begin_s: the time of the first row after its midnight */
	int64_t window, max_age;     /* in ticks; a window of 0: each row is an item */
	bool carries;                /* there is a `max_age` */
	/* The sources whose latest report may still count. */
	uint32_t *live, n_live;
	bool *is_live;                /* by source */
	struct latest_report *latest; /* by source */
	double truth;
	int64_t truth_tick;
	size_t truth_row;
	uint32_t line;
	bool *report_counts, *truth_counts; /* by report and by row: some item has it */
	/* The result. The first pass only counts, and has no `to`. */
	struct readings_data *to;
	size_t n_items, n_values;
};

static int64_t ticks(const struct clocks *clocks, double seconds)
{
	return llround(fmin(seconds * clocks->ticks_per_s, TICKS_MAX));
}

static int64_t row_tick(const struct clocks *clocks, size_t row)
{
	return ticks(clocks, clocks->begin_s + clocks->from->rows[row].time_s);
}

static void take_row(struct clocks *clocks, size_t i)
{
	const struct reading_row *row = &clocks->from->rows[i];
	const int64_t tick = row_tick(clocks, i);
	for (size_t at = row->first; at < row->first + row->n_reports; at++) {
		const uint32_t source = clocks->from->senders[at];
		clocks->latest[source] = (struct latest_report){tick, at};
		if (!clocks->is_live[source]) {
			clocks->is_live[source] = true;
			clocks->live[clocks->n_live++] = source;
		}
	}
	if (!isnan(row->truth)) {
		clocks->truth = row->truth;
		clocks->truth_tick = tick;
		clocks->truth_row = i;
	}
	clocks->line = row->line > 0 ? row->line : clocks->line; /* a row of the truth's file has none */
}

/* An age that the table states adds to the time since the report's row. */
static int64_t age_of(const struct clocks *clocks, uint32_t source, int64_t now)
{
	const struct latest_report *report = &clocks->latest[source];
	const double *stated_s = clocks->from->ages_s;
	return now - report->tick + (stated_s == NULL ? 0 : ticks(clocks, stated_s[report->at]));
}

static void forget_old(struct clocks *clocks, int64_t now)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < clocks->n_live; i++) {
		const uint32_t source = clocks->live[i];
		const int64_t age = clocks->carries ? age_of(clocks, source, now) : now - clocks->latest[source].tick;
		clocks->is_live[source] = age <= clocks->max_age;
		clocks->live[n] = source;
		n += clocks->is_live[source];
	}
	clocks->n_live = n;
	if (now - clocks->truth_tick > clocks->max_age) {
		clocks->truth = real_nan();
	}
}

static void add_item(struct clocks *clocks, int64_t now)
{
	const struct readings_data *from = clocks->from;
	struct readings_data *to = clocks->to;
	if (to != NULL) {
		const int64_t first = row_tick(clocks, 0);
		const int64_t begin = clocks->window == 0 ? first : first - first % clocks->window + clocks->window;
		to->rows[clocks->n_items] = (struct reading_row){.time_s = (double)(now - begin) / clocks->ticks_per_s,
			.truth = clocks->truth,
			.first = clocks->n_values,
			.n_reports = clocks->n_live,
			.line = clocks->line};
		for (uint32_t i = 0; i < clocks->n_live; i++) {
			const uint32_t source = clocks->live[i];
			const size_t at = clocks->n_values + i, old = clocks->latest[source].at;
			clocks->report_counts[old] = true;
			to->senders[at] = source;
			to->values[at] = from->values[old];
			to->ages_s[at] = (double)age_of(clocks, source, now) / clocks->ticks_per_s;
			if (to->is_faulty != NULL) {
				to->is_faulty[at] = from->is_faulty[old];
			}
			if (to->claims != NULL) {
				to->claims[at] = from->claims[old];
			}
		}
		clocks->truth_counts[clocks->truth_row] |= !isnan(clocks->truth);
		to->facts.has_gaps |= clocks->n_live < clocks->n_sources;
	}
	clocks->n_items++;
	clocks->n_values += clocks->n_live;
}

static bool is_too_large(const struct clocks *clocks)
{
	return clocks->n_values > REPORTS_MAX || clocks->n_items > ITEMS_MAX;
}

/* An item at the end of each window that has a row, or in which an earlier report still counts. */
static void pass_windows(struct clocks *clocks)
{
	const size_t n_rows = clocks->from->n_rows;
	int64_t end = 0;
	for (size_t row = 0; row < n_rows && !is_too_large(clocks);) {
		end += clocks->window;
		forget_old(clocks, end);
		if (clocks->n_live == 0) {
			end = (row_tick(clocks, row) / clocks->window + 1) * clocks->window;
		}
		while (row < n_rows && row_tick(clocks, row) < end) {
			take_row(clocks, row++);
		}
		forget_old(clocks, end);
		add_item(clocks, end);
	}
}

/* An item at each time that has a row. */
static void pass_times(struct clocks *clocks)
{
	const size_t n_rows = clocks->from->n_rows;
	for (size_t row = 0; row < n_rows && !is_too_large(clocks);) {
		const int64_t now = row_tick(clocks, row);
		while (row < n_rows && row_tick(clocks, row) == now) {
			take_row(clocks, row++);
		}
		forget_old(clocks, now);
		add_item(clocks, now);
	}
}

static void pass(struct clocks *clocks, struct arena *scratch)
{
	clocks->is_live = arena_array(scratch, bool, clocks->n_sources);
	clocks->n_items = clocks->n_values = clocks->n_live = 0;
	clocks->truth = real_nan();
	if (clocks->window > 0) {
		pass_windows(clocks);
	} else {
		pass_times(clocks);
	}
}

/* Windows count from the midnight before the first row. A double holds a time of many days only to a microsecond. */
static bool set_clocks(struct table_reader *reader, struct clocks *clocks)
{
	const struct table_keys *keys = reader->keys;
	const struct readings_data *data = reader->data;
	const double span_s = data->rows[data->n_rows - 1].time_s;
	const double begin_s = fmod(reader->first_s, DAY_S) + reader->begin_s;
	clocks->ticks_per_s = fabs(reader->first_s) + fabs(reader->begin_s) + span_s < 1e6 ? 1e9 : 1e6;
	clocks->begin_s = begin_s - DAY_S * floor(begin_s / DAY_S);
	clocks->carries = keys->max_age_ns != SIM_NEVER;
	clocks->window = keys->window_ns == SIM_NEVER ? 0 : ticks(clocks, sim_time_to_s(keys->window_ns));
	clocks->max_age = clocks->carries ? ticks(clocks, sim_time_to_s(keys->max_age_ns)) : clocks->window;
	if (keys->window_ns != SIM_NEVER && clocks->window == 0) {
		return reader_refuse(reader, "window", "must be at least 1 us, since the table's times are no finer");
	}
	return span_s * clocks->ticks_per_s < TICKS_MAX / 2 ||
		reader_refuse(reader, "time", "the times span more than 30,000 years: check their unit");
}

/* Among many reports with times, a few meet by chance. */
static void note_lonely_reports(struct table_reader *reader, uint32_t n_sources)
{
	const struct readings_data *data = reader->data;
	const struct table_keys *keys = reader->keys;
	size_t n_alone = 0, n_several = 0;
	for (size_t i = 0; i < data->n_rows; i++) {
		n_alone += data->rows[i].n_reports == 1;
		n_several += data->rows[i].n_reports > 1;
	}
	const char *advice = "check that `item` names the column that the reports of an item share";
	if (keys->window_ns != SIM_NEVER || keys->max_age_ns != SIM_NEVER) {
		advice = "raise `window` or `max_age`";
	} else if (data->timed) {
		advice = "set `window` to join the reports of a period, or `max_age` to keep each source's latest report";
	} else if (keys->item == NULL && keys->source == NULL) {
		advice = "name the column of the items in `item`, or set `time` and `window`";
	}
	if (n_sources > 1 && n_several == 0) {
		reader_note(reader,
			"no item has more than one report, so there is nothing to aggregate. To group the "
			"reports, %s",
			advice);
	} else if (n_sources > 1 && data->timed && n_alone > n_several) {
		reader_note(reader,
			"%zu of %zu items have only one report, so there is nothing to aggregate. To group the "
			"reports, %s",
			n_alone, n_alone + n_several, advice);
	}
}

/* Counts the rows of the table of which no item has anything. */
static void count_unused_rows(struct table_reader *reader, const struct clocks *clocks)
{
	size_t n = 0;
	for (size_t i = 0; i < clocks->from->n_rows; i++) {
		const struct reading_row *row = &clocks->from->rows[i];
		size_t n_unused = 0;
		for (size_t at = row->first; at < row->first + row->n_reports; at++) {
			n_unused += !clocks->report_counts[at];
		}
		if (reader->row_is_report) {
			n += n_unused + (reader->truth_has_rows && !isnan(row->truth) && !clocks->truth_counts[i]);
		} else {
			n += n_unused > 0 && n_unused == row->n_reports && !clocks->truth_counts[i];
		}
	}
	table_use_leave_out(&reader->use, n,
		clocks->carries ? "replaced or too old for any item" : "replaced by a later row of their window");
}

static bool join(struct table_reader *reader, uint32_t n_sources, size_t *n_values)
{
	struct readings_data *data = reader->data;
	const struct readings_data from = *data;
	const char *key = reader->keys->window_ns != SIM_NEVER ? "window" : "max_age";
	struct clocks clocks = {.from = &from,
		.n_sources = n_sources,
		.live = arena_array(&reader->scratch, uint32_t, n_sources),
		.latest = arena_array(&reader->scratch, struct latest_report, n_sources)};
	if (!data->timed) {
		return reader_refuse(reader, key, "needs `time`, the column with the times of the reports");
	}
	if (!set_clocks(reader, &clocks)) {
		return false;
	}
	pass(&clocks, &reader->scratch);
	if (is_too_large(&clocks)) {
		return reader_refuse(reader, "max_age",
			"gives more than %d million items or %d million reports: lower it, or set a longer `window`",
			ITEMS_MAX / 1000000, REPORTS_MAX / 1000000);
	}
	if (clocks.n_values == 0) {
		return reader_refuse(reader, "max_age", "is less than the age of every report: raise it");
	}
	data->n_rows = clocks.n_items;
	data->rows = arena_array(reader->arena, struct reading_row, clocks.n_items);
	data->values = arena_array(reader->arena, double, clocks.n_values);
	data->senders = arena_array(reader->arena, uint32_t, clocks.n_values);
	data->ages_s = arena_array(reader->arena, double, clocks.n_values);
	data->claims = from.claims == NULL ? NULL : arena_array(reader->arena, double, clocks.n_values);
	data->is_faulty = from.is_faulty == NULL ? NULL : arena_array(reader->arena, bool, clocks.n_values);
	data->facts.has_gaps = false;
	data->is_series = true;
	clocks.to = data;
	clocks.report_counts = arena_array(&reader->scratch, bool, *n_values);
	clocks.truth_counts = arena_array(&reader->scratch, bool, from.n_rows);
	pass(&clocks, &reader->scratch);
	count_unused_rows(reader, &clocks);
	assert(clocks.n_items == data->n_rows);
	*n_values = clocks.n_values;
	return true;
}

bool clocks_join(struct table_reader *reader, uint32_t n_sources, size_t *n_values)
{
	const struct readings_data *data = reader->data;
	const struct table_keys *keys = reader->keys;
	if (data->timed && (data->n_rows > 1 || reader->table->n_rows > n_sources) &&
		data->rows[data->n_rows - 1].time_s == 0) {
		reader_note(reader, "all times under `%s` are equal, so all items arrive at once: check `time` and its format",
			excerpt(reader->table->column_names[reader->time[0]]).text);
	}
	if ((keys->window_ns != SIM_NEVER || keys->max_age_ns != SIM_NEVER) && !join(reader, n_sources, n_values)) {
		return false;
	}
	note_lonely_reports(reader, n_sources);
	return true;
}
