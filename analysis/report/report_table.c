#include "report_parts.h"

#include "base/memory.h"
#include "figures/factor_layout.h"
#include "results/verdict.h"
#include "statistics/estimates.h"
#include "statistics/grid.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define KPIS_SHOWN 24
#define CELL_CHARACTERS 40
#define COLUMNS_MAX 10     /* more do not fit on paper */
#define POINTS_TOGETHER 12 /* so few fit into one table */

struct shown {
	struct quantity quantity;
	double *values; /* by row */
	uint32_t keys;  /* on which it depends */
};

struct report_rows {
	const struct frame *frame;
	size_t *first; /* the first row of each point, followed by the number of rows */
	size_t n_points;
	struct shown shown[KPIS_SHOWN];
	size_t n_shown;
	struct shown same[KPIS_SHOWN]; /* KPIs with one value in all runs */
	size_t n_same;
	bool all_completed;
	uint32_t endings; /* the keys on which the verdicts depend */
};

/* The swept keys that change a KPI. Of keys that are swept together, all or none. */
static uint32_t keys_of(const struct frame *frame, const double *values)
{
	struct layout layout;
	uint32_t keys = 0, zipped = 0;
	layout_init(&layout, frame, &values, 1, 0);
	for (size_t f = 0; f < frame->n_factors; f++) {
		keys |= (uint32_t)layout.unassigned[f] << f;
		zipped |= (uint32_t)frame->factors[f].zipped << f;
	}
	layout_free(&layout);
	return keys & zipped ? keys | zipped : keys;
}

/* Rows are in the order of runs, and therefore of points. */
static void find_points(struct report_rows *rows)
{
	const struct frame *frame = rows->frame;
	rows->first = memory_zeroed(frame->n_rows + 1, sizeof(*rows->first));
	for (size_t row = 0; row < frame->n_rows; row++) {
		bool same = row > 0;
		for (size_t f = 0; same && f < frame->n_factors; f++) {
			same = frame->factors[f].of_row[row] == frame->factors[f].of_row[row - 1];
		}
		if (!same) {
			rows->first[rows->n_points++] = row;
		}
	}
	rows->first[rows->n_points] = frame->n_rows;
}

/* Does a row have a value of the KPI, and with `not_zero` one other than 0? `values` receives all. */
static bool has_values(const struct frame *frame, const struct kpi *kpi, double *values)
{
	bool known = kpi != NULL && frame_values(frame, kpi->name, values), says = false;
	if (known) {
		frame_leave_out_unsafe(frame, kpi->name, values);
	}
	for (size_t row = 0; known && row < frame->n_rows; row++) {
		says = says || (isfinite(values[row]) && (values[row] != 0 || !kpi->shown.not_zero));
	}
	return says;
}

static void find_shown(struct report_rows *rows, const struct kpi *const *kpis, size_t n_kpis)
{
	size_t n_rows = rows->frame->n_rows;
	for (size_t i = 0; i < n_kpis && rows->n_shown + rows->n_same < KPIS_SHOWN; i++) {
		if (kpis[i]->shown.heading == NULL) {
			continue;
		}
		double *values = memory_zeroed(n_rows, sizeof(*values)), largest = 0;
		bool occasion = kpis[i]->shown_with == NULL ||
			has_values(rows->frame, kpi_shown_with(kpis[i], kpis, n_kpis), values);
		if (!occasion || !has_values(rows->frame, kpis[i], values)) {
			free(values);
			continue;
		}
		bool same = true;
		for (size_t row = 0; row < n_rows; row++) {
			largest = isfinite(values[row]) ? fmax(largest, fabs(values[row])) : largest;
			same = same && values[row] == values[0];
		}
		struct shown shown = {
			frame_quantity(rows->frame, frame_column(rows->frame, kpis[i]->name), largest), values, 0};
		shown.keys = same ? 0 : keys_of(rows->frame, values);
		*(same ? &rows->same[rows->n_same++] : &rows->shown[rows->n_shown++]) = shown;
	}
}

/* The number of decimals for two digits of the half-width. */
static int decimals_of(double half)
{
	double decimals = half > 0 ? 1 - floor(log10(half)) : 0;
	return decimals < 0 ? 0 : decimals > 9 ? 9 : (int)decimals;
}

static void print_mean(FILE *out, const struct shown *shown, size_t first, size_t end)
{
	double *sample = memory_zeroed(end - first, sizeof(*sample));
	size_t n = 0;
	for (size_t row = first; row < end; row++) {
		if (isfinite(shown->values[row])) {
			sample[n++] = shown->values[row];
		}
	}
	struct interval mean = {0};
	if (n > 0) {
		bool share = shown->quantity.share;
		mean = share ? stats_share_interval(sample, n, .95) : stats_t_interval(sample, n);
	}
	double scale = shown->quantity.scale, low = mean.low * scale, high = mean.high * scale;
	bool inner = !shown->quantity.share || (mean.mean > 0 && mean.mean < 1);
	if (n == 0) {
		fputs("–", out);
	} else if (n == 1 || !inner || !(high - low > 1e-12 * fabs(high))) {
		fprintf(out, "%.5g", mean.mean * scale);
	} else if (fmax(fabs(low), fabs(high)) >= 1e12) {
		fprintf(out, "%.4g <small>±%.2g</small>", mean.mean * scale, (high - low) / 2);
	} else {
		int decimals = decimals_of((high - low) / 2);
		fprintf(out, "%.*f ", decimals, mean.mean * scale);
		if (shown->quantity.share) { /* the interval is not symmetric */
			fprintf(out, "<small>%.*f&thinsp;…&thinsp;%.*f</small>", decimals, low, decimals, high);
		} else {
			fprintf(out, "<small>±%.*f</small>", decimals, (high - low) / 2);
		}
	}
	free(sample);
}

/* The number of runs in rows first to end - 1 with this verdict. */
static size_t count_endings(const struct frame *frame, enum verdict verdict, size_t first, size_t end)
{
	size_t n = 0;
	for (size_t row = first; row < end; row++) {
		n += verdict_of_row(frame->runs, frame->schema, frame->row_at[row]) == verdict;
	}
	return n;
}

/* "10 completed", "8 completed, 2 stalled". */
static void print_endings(FILE *out, const struct frame *frame, size_t first, size_t end)
{
	const char *comma = "";
	for (enum verdict i = 0; i < VERDICTS; i++) {
		size_t n = count_endings(frame, i, first, end);
		if (n > 0) {
			fprintf(out, "%s<span class=\"%s\">%zu %s</span>", comma, verdict_name(i), n, verdict_name(i));
			comma = ", ";
		}
	}
}

/* Adds a cell, and returns the stream for its HTML. The caller closes it. */
static FILE *begin_markup(struct grid *grid, enum cell_kind kind, const char *heading, size_t *n_bytes)
{
	struct grid_cell *cell = grid_number(grid, kind, NAMED(heading), NAN);
	cell->is_markup = true;
	return must(open_memstream(&cell->shown, n_bytes));
}

/* One table: a row for each setting of `keys`, and a column for each KPI of `columns`. */
struct page_table {
	uint32_t keys;
	bool endings; /* with a column of verdicts */
	size_t columns[COLUMNS_MAX], n;
};

static void add_row(struct grid *grid, const struct report_rows *rows, const struct page_table *table, size_t point)
{
	const struct frame *frame = rows->frame;
	size_t first = rows->first[point], end = rows->first[point + 1], n_bytes;
	grid_row(grid);
	for (size_t f = 0; f < frame->n_factors; f++) {
		if (table->keys >> f & 1) {
			const struct factor *factor = &frame->factors[f];
			char level[4 * CELL_CHARACTERS + 4];
			factor_level(level, sizeof(level), factor, factor->of_row[first], CELL_CHARACTERS);
			grid_text(grid, CELL_SETTING, NAMED(factor_heading(factor)), level);
		}
	}
	if (table->endings) {
		FILE *cell = begin_markup(grid, CELL_WORDS, "runs", &n_bytes);
		print_endings(cell, frame, first, end);
		fclose(cell);
	}
	for (size_t i = 0; i < table->n; i++) {
		const struct shown *shown = &rows->shown[table->columns[i]];
		FILE *cell = begin_markup(grid, CELL_NUMBER, shown->quantity.axis, &n_bytes);
		print_mean(cell, shown, first, end);
		fclose(cell);
	}
}

/* Do two points have the same values of these keys? */
static bool same_setting(const struct report_rows *rows, uint32_t keys, size_t a, size_t b)
{
	for (size_t f = 0; f < rows->frame->n_factors; f++) {
		const size_t *of_row = rows->frame->factors[f].of_row;
		if ((keys >> f & 1) && of_row[rows->first[a]] != of_row[rows->first[b]]) {
			return false;
		}
	}
	return true;
}

/* Keys without a column change nothing in the table, so the first point of each setting stands for all.
 * O(points * rows). */
static void print_table(FILE *out, const struct report_rows *rows, const struct page_table *table)
{
	struct grid grid = {0};
	size_t *printed = memory_zeroed(rows->n_points, sizeof(*printed)), n = 0;
	for (size_t point = 0; point < rows->n_points; point++) {
		size_t i = 0;
		while (i < n && !same_setting(rows, table->keys, printed[i], point)) {
			i++;
		}
		if (i == n) {
			printed[n++] = point;
			add_row(&grid, rows, table, point);
		}
	}
	free(printed);
	grid_print_html(&grid, out);
}

/* Prints the KPIs that depend on just these keys, or `together` all, in tables that are not wider than a page. */
static void print_kpis(FILE *out, const struct report_rows *rows, uint32_t keys, bool together)
{
	struct page_table table = {.keys = keys, .endings = !rows->all_completed && (together || keys == rows->endings)};
	size_t n_keys = 0, n_tables = 0;
	for (uint32_t rest = keys; rest != 0; rest &= rest - 1) {
		n_keys++;
	}
	for (size_t i = 0; i < rows->n_shown; i++) {
		if (together || rows->shown[i].keys == keys) {
			table.columns[table.n++] = i;
		}
		if (table.n > 0 && n_keys + table.endings + table.n >= COLUMNS_MAX) {
			print_table(out, rows, &table);
			table.n = 0;
			table.endings = false;
			n_tables++;
		}
	}
	if (table.n > 0 || n_tables == 0) {
		print_table(out, rows, &table);
	}
}

/* A table for each set of keys that verdicts and KPIs depend on; a small sweep has one table. */
static void print_tables(FILE *out, const struct report_rows *rows)
{
	uint32_t all = rows->endings;
	bool told = rows->all_completed;
	for (size_t i = 0; i < rows->n_shown; i++) {
		all |= rows->shown[i].keys;
		told |= rows->shown[i].keys == rows->endings;
	}
	if (rows->n_points <= POINTS_TOGETHER || rows->n_shown == 0) {
		print_kpis(out, rows, all, true);
		return;
	}
	if (!told) {
		print_kpis(out, rows, rows->endings, false);
	}
	for (size_t i = 0; i < rows->n_shown; i++) {
		size_t first = 0;
		while (rows->shown[first].keys != rows->shown[i].keys) {
			first++;
		}
		if (first == i) {
			print_kpis(out, rows, rows->shown[i].keys, false);
		}
	}
}

/* The keys that change how runs end. */
static uint32_t keys_of_endings(const struct frame *frame)
{
	static const char *const verdicts[] = {"stalled", "unsafe", "limit"};
	double *values = memory_zeroed(2 * frame->n_rows, sizeof(*values)), *one = values + frame->n_rows;
	for (size_t i = 0; i < 3; i++) {
		frame_values(frame, verdicts[i], one);
		for (size_t row = 0; row < frame->n_rows; row++) {
			values[row] += one[row] * (double)(i + 1); /* NaN: failed */
		}
	}
	uint32_t keys = keys_of(frame, values);
	free(values);
	return keys;
}

/* "In all runs: items decided 400, ...". */
static void print_same(FILE *out, const struct report_rows *rows)
{
	for (size_t i = 0; i < rows->n_same; i++) {
		fputs(i == 0 ? "In all runs: " : "; ", out);
		html_string(out, rows->same[i].quantity.axis);
		fprintf(out, " %.6g", rows->same[i].values[0] * rows->same[i].quantity.scale);
	}
	fputs(rows->n_same > 0 ? ". " : "", out);
}

void report_table(FILE *out, const struct frame *frame, const struct kpi *const *kpis, size_t n_kpis)
{
	struct report_rows rows = {.frame = frame};
	find_points(&rows);
	find_shown(&rows, kpis, n_kpis);
	rows.all_completed = count_endings(frame, VERDICT_COMPLETED, 0, frame->n_rows) == frame->n_rows;
	rows.endings = rows.all_completed ? 0 : keys_of_endings(frame);
	print_tables(out, &rows);
	fputs("<p class=\"note\">", out);
	print_same(out, &rows);
	if (count_endings(frame, VERDICT_UNSAFE, 0, frame->n_rows) > 0) {
		fputs("Costs, latencies and outages exclude unsafe runs. ", out);
	}
	fputs("Means over replications; in small print: their 95 % interval, or its half-width (Student’s t, of shares on "
		  "the logit).</p>\n",
		out);
	for (size_t i = 0; i < rows.n_shown; i++) {
		free(rows.shown[i].values);
	}
	for (size_t i = 0; i < rows.n_same; i++) {
		free(rows.same[i].values);
	}
	free(rows.first);
}
