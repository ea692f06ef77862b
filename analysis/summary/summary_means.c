/* The means of a sweep for other programs, with a row for each point and KPI.
 *
 * Each point gets a pivot of its own runs, so that its caveats describe no other point, and cost no pass over all runs. Only the
 * rows of one point are in memory. */
#include "summary/summary_runs.h"

#include "base/memory.h"
#include "results/show.h"

#include <stdlib.h>
#include <string.h>

/* They follow `point` and the swept keys. A scenario can sweep the key `kpi`, so no column has that name. */
static const struct column own_columns[] = {{"name", COLUMN_STRING}, {"unit", COLUMN_STRING}, {"mean", COLUMN_REAL},
	{"low", COLUMN_REAL}, {"high", COLUMN_REAL}, {"n", COLUMN_INT}, {"runs", COLUMN_INT}, {"worst", COLUMN_STRING},
	{"caveats", COLUMN_STRING}};
#define N_OWN (sizeof(own_columns) / sizeof(*own_columns))

/* `row` already has the point and its swept values. */
static void append_mean(
	const struct pivot *pivot, const struct table_schema *schema, union cell *row, struct block *means)
{
	assert(pivot->n > 0);
	const struct pivot_cell *cell = &pivot->cells[0];
	char caveats[CAVEATS_BYTES] = "";
	pivot_caveats(pivot, CAVEATS_ALL | CAVEATS_OF_RANKS | CAVEATS_UNMARKED, caveats, sizeof(caveats));
	const union cell own[N_OWN] = {{.string = pivot->column->name}, {.string = pivot->column->unit},
		{.real = cell->estimate.mean}, {.real = cell->estimate.low}, {.real = cell->estimate.high},
		{.integer = (int64_t)cell->estimate.n}, {.integer = (int64_t)cell->counts.n_runs},
		{.string = worst_case_name(cell->worst)}, {.string = caveats}};
	memcpy(row + schema->n_columns - N_OWN, own, sizeof(own));
	block_append(means, schema, row);
}

static void print_point(
	const struct summary *summary, size_t point, const struct summary_columns *kpis, struct table_printer *printer)
{
	const struct summary_cells *all = summary->cells;
	const size_t first = summary_cell(summary, point)->row, first_key = (size_t)(summary->keys - all->schema->columns);
	struct block runs = *all->runs, means = {0};
	runs.cells += first * all->schema->n_columns;
	runs.n_rows = all->row_end[point] - first;
	union cell *row = memory_zeroed(printer->schema->n_columns, sizeof(*row));
	row[0].integer = (int64_t)point;
	for (size_t k = 0; k < summary->n_keys; k++) {
		row[1 + k] = block_get(&runs, all->schema, 0, first_key + k);
	}
	struct frame *frame = frame_create(all->schema, &runs, summary->settings);
	struct pivot pivot;
	pivot_open(&pivot, &(struct pivot_request){frame, .keys = ALL_KEYS, .options = all->pivot.request.options});
	for (size_t i = 0; i < kpis->n; i++) {
		if (pivot_read(&pivot, summary->kpis->kpis[kpis->kpis[i]]->name)) {
			append_mean(&pivot, printer->schema, row, &means);
			table_printer_row(printer, &means, means.n_rows - 1);
		}
	}
	pivot_close(&pivot);
	frame_destroy(frame);
	block_finish(&means);
	free(row);
}

void summary_print_means(const struct summary *summary, bool as_json, FILE *out)
{
	const size_t n_columns = 1 + summary->n_keys + N_OWN;
	struct column *columns = memory_zeroed(n_columns, sizeof(*columns));
	columns[0] = (struct column){"point", COLUMN_INT};
	memcpy(columns + 1, summary->keys, summary->n_keys * sizeof(*columns));
	memcpy(columns + 1 + summary->n_keys, own_columns, sizeof(own_columns));
	const struct table_schema schema = {.n_columns = n_columns, .columns = columns};
	struct summary_columns kpis;
	summary_exported_columns(summary, &kpis);
	struct table_printer printer = table_printer_begin("means", &schema, as_json, out);
	for (size_t point = 0; point < summary->n_points; point++) {
		if (!summary_omits(summary, point) && summary_cell(summary, point)->counts.n_runs > 0) {
			print_point(summary, point, &kpis, &printer);
		}
	}
	table_printer_end(&printer);
	free(columns);
}
