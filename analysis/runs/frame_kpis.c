/* The KPIs of a frame: their columns, and their values in each run (frame.h). */
#include "frame.h"

#include "base/memory.h"
#include "results/saturation.h"
#include "study_keys.h"

#include <stdlib.h>

/* The column of the first KPI, which follows the verdict and its reason. */
static size_t first_kpi(const struct frame *frame)
{
	int reason = schema_find(frame->schema, "verdict_reason");
	return (size_t)(reason >= 0 ? reason : schema_find(frame->schema, "verdict")) + 1;
}

static int find_kpi(const struct frame *frame, const char *kpi)
{
	int column = schema_find(frame->schema, kpi);
	if (column < (int)first_kpi(frame) || frame->schema->columns[column].type == COLUMN_STRING) {
		return -1;
	}
	return column;
}

double block_number(const struct block *block, const struct table_schema *schema, size_t row, size_t column)
{
	union cell cell = block_get(block, schema, row, column);
	return schema->columns[column].type == COLUMN_INT ? (double)cell.integer : cell.real;
}

static double cell_number(const struct frame *frame, size_t row, size_t column)
{
	return block_number(frame->runs, frame->schema, frame->row_at[row], column);
}

const struct column *frame_verdict(const char *kpi)
{
	static const struct column verdicts[VERDICT_FAILED] = {
		{"completed", COLUMN_INT, "share", "", "completed runs", SORT_SHARE, SHARE_OF_RUNS, true},
		{"stalled", COLUMN_INT, "share", "", "stalled runs", SORT_SHARE, SHARE_OF_RUNS, false},
		{"unsafe", COLUMN_INT, "share", "", "unsafe runs", SORT_SHARE, SHARE_OF_RUNS, false},
		{"limit", COLUMN_INT, "share", "", "runs that met a limit", SORT_SHARE, SHARE_OF_RUNS, false},
	};
	static const struct column overloaded = {
		"overloaded", COLUMN_INT, "share", "", "overloaded runs", SORT_SHARE, SHARE_OF_RUNS, false};
	if (strcmp(kpi, overloaded.name) == 0) {
		return &overloaded;
	}
	enum verdict verdict = verdict_named(kpi);
	return verdict < VERDICT_FAILED ? &verdicts[verdict] : NULL;
}

bool frame_values(const struct frame *frame, const char *kpi, double *values)
{
	const int column = find_kpi(frame, kpi), bytes = find_kpi(frame, "bytes"), items = find_kpi(frame, "items");
	const bool is_traffic = strcmp(kpi, "bytes_per_item") == 0 && bytes >= 0 && items >= 0;
	if (column < 0 && !is_traffic && frame_verdict(kpi) == NULL) {
		return false;
	}
	const enum verdict wanted = verdict_named(kpi);
	for (size_t row = 0; row < frame->n_rows; row++) {
		const struct run_outcome *run = &frame->outcomes[row];
		if (run->verdict == VERDICT_FAILED) { /* its columns of integers contain -1 */
			values[row] = NAN;
		} else if (column >= 0) {
			values[row] = cell_number(frame, row, (size_t)column);
		} else if (is_traffic) {
			const double n = cell_number(frame, row, (size_t)items);
			values[row] = n > 0 ? cell_number(frame, row, (size_t)bytes) / n : (double)NAN;
		} else {
			values[row] = wanted == VERDICTS ? run->overloaded : run->verdict == wanted;
		}
	}
	return true;
}

bool frame_watched(const struct frame *frame, const char *kpi, double *watched)
{
	static const char *const starts[][2] = {{"recovered_s", "outage_from_s"}, {"recovery_s", "fault_end_s"},
		{"detection_s", "lies_from_s"}, {"alarm_delay_s", "change_from_s"}};
	if (!frame_values(frame, "simulated_s", watched)) {
		return false;
	}
	double *from = memory_zeroed(frame->n_rows, sizeof(*from));
	for (size_t i = 0; i < sizeof(starts) / sizeof(starts[0]); i++) {
		if (strcmp(starts[i][0], kpi) == 0 && frame_values(frame, starts[i][1], from)) {
			for (size_t row = 0; row < frame->n_rows; row++) {
				watched[row] = from[row] > watched[row] ? (double)NAN : watched[row] - from[row];
			}
		}
	}
	free(from);
	return true;
}

/* Where service stops for a while, the longest outage is a large part of the time without service. */
bool frame_windows_too_short(const struct frame *frame)
{
	double *values = memory_zeroed(3 * frame->n_rows, sizeof(*values));
	double *available = values, *longest = values + frame->n_rows, *simulated = longest + frame->n_rows;
	bool short_ones = frame_values(frame, "availability", available) && frame_values(frame, "outage_max_s", longest) &&
		frame_values(frame, "simulated_s", simulated);
	for (size_t row = 0; row < frame->n_rows && short_ones; row++) {
		short_ones = isnan(available[row]) ||
			(available[row] < .5 && longest[row] < .2 * (1 - available[row]) * simulated[row]);
	}
	free(values);
	return short_ones;
}

const struct column *frame_column(const struct frame *frame, const char *kpi)
{
	static const struct column bytes_per_item = {.name = "bytes_per_item",
		.unit = "bytes",
		.help = "bytes / items",
		.label = "traffic per item",
		.sort = SORT_VALUE};
	int column = find_kpi(frame, kpi);
	const struct column *verdict = frame_is_sheet(frame) ? NULL : frame_verdict(kpi);
	if (column >= 0 && verdict == NULL) {
		return &frame->schema->columns[column];
	}
	return verdict != NULL ? verdict : &bytes_per_item;
}

struct quantity frame_quantity(const struct frame *frame, const struct column *column, double largest)
{
	struct column named = *column;
	const char *name = given_name(frame->given, column->name);
	named.label = name != NULL ? name : named.label;
	return quantity_describe(&named, largest);
}

size_t frame_kpis(const struct frame *frame, const char **names, size_t max)
{
	size_t n = 0;
	for (size_t column = first_kpi(frame); column < frame->schema->n_columns && n < max; column++) {
		if (frame->schema->columns[column].type != COLUMN_STRING) {
			names[n++] = frame->schema->columns[column].name;
		}
	}
	if (n < max && find_kpi(frame, "bytes_per_item") < 0 && find_kpi(frame, "bytes") >= 0 &&
		find_kpi(frame, "items") >= 0) {
		names[n++] = "bytes_per_item";
	}
	return n;
}

static double number_or_nan(const struct frame *frame, size_t row, int column)
{
	return column < 0 ? (double)NAN : cell_number(frame, row, (size_t)column);
}

static const char *text_or_empty(const struct frame *frame, size_t row, int column)
{
	const bool is_text = column >= (int)first_kpi(frame) - 1 && frame->schema->columns[column].type == COLUMN_STRING;
	return is_text ? block_get(frame->runs, frame->schema, frame->row_at[row], (size_t)column).string : "";
}

struct run_ending frame_ending(const struct frame *frame, size_t row)
{
	return (struct run_ending){(size_t)frame->run[row], frame_point_number(frame, row), frame->outcomes[row].verdict,
		text_or_empty(frame, row, schema_find(frame->schema, "verdict_reason"))};
}

void frame_read_outcomes(struct frame *frame)
{
	const int items = find_kpi(frame, "items"), unanswered = find_kpi(frame, "unanswered");
	const int throughput = find_kpi(frame, "throughput_per_s"), latency = find_kpi(frame, "latency_mean_s");
	const int overdue = find_kpi(frame, "overdue"), undecided = find_kpi(frame, "undecided");
	const int began = find_kpi(frame, "outage_from_s"), ended = find_kpi(frame, "recovered_s");
	const int notes = schema_find_text(frame->schema, "notes");
	frame->outcomes = memory_zeroed(frame->n_rows, sizeof(*frame->outcomes));
	for (size_t row = 0; row < frame->n_rows; row++) {
		struct run_outcome *run = &frame->outcomes[row];
		run->verdict = verdict_of_row(frame->runs, frame->schema, frame->row_at[row]);
		const char *text = text_or_empty(frame, row, notes);
		run->notes = text[0] == '\0' ? NULL : memory_copy_text(text);
		run->unrecovered = run->verdict == VERDICT_STALLED ||
			(ended >= 0 && !isnan(number_or_nan(frame, row, began)) && isnan(number_or_nan(frame, row, ended)));
		if (run->verdict != VERDICT_FAILED && number_or_nan(frame, row, items) > 0 &&
			number_or_nan(frame, row, unanswered) >= 0) {
			run->items = number_or_nan(frame, row, items);
			run->unanswered = number_or_nan(frame, row, unanswered);
			run->undecided = fmax(number_or_nan(frame, row, undecided), 0);
			run->in_progress = items_in_progress(number_or_nan(frame, row, throughput),
				number_or_nan(frame, row, latency), run->unanswered - number_or_nan(frame, row, overdue));
			run->overloaded = run->verdict != VERDICT_STALLED && run->verdict != VERDICT_UNSAFE &&
				leaves_unanswered(run->unanswered, run->items, run->in_progress);
		}
	}
}

static double extreme(const struct frame *frame, const char *kpi, double (*choose)(double, double))
{
	double *values = memory_zeroed(frame->n_rows, sizeof(*values)), found = NAN;
	bool known = frame_values(frame, kpi, values);
	for (size_t row = 0; known && row < frame->n_rows; row++) {
		found = choose(found, values[row]);
	}
	free(values);
	return found;
}

double frame_highest(const struct frame *frame, const char *kpi)
{
	return extreme(frame, kpi, fmax);
}

double frame_lowest(const struct frame *frame, const char *kpi)
{
	return extreme(frame, kpi, fmin);
}
