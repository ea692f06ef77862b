#include "tables.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/mser.h"
#include "json_writer.h"
#include "runs/study_keys.h"
#include "statistics/estimates.h"
#include "table_parts.h"

#include <math.h>
#include <stdlib.h>

#define BATCHES 20
#define ITEMS_MIN (5 * BATCHES)

struct latencies {
	const struct block *block;
	const struct table_schema *schema;
	size_t run, arrived, decided;
};

static double real_at(const struct latencies *items, size_t row, size_t column)
{
	return block_get(items->block, items->schema, row, column).real;
}

struct steady_run {
	int64_t run;
	size_t n, begin; /* items, and the number of those in the warm-up; SIZE_MAX: no steady state */
	double settled_s;
	struct batch_means means; /* NaN: too few items after the warm-up */
};

static struct steady_run run_of(int64_t run, const double *values, const double *arrived, size_t n)
{
	struct steady_run steady = {run, n, mser_begin(values, n), NAN, {{0, NAN, NAN, NAN}, NAN, NAN}};
	if (steady.begin != SIZE_MAX) {
		steady.settled_s = arrived[steady.begin];
		if (n - steady.begin >= ITEMS_MIN) {
			steady.means = steady_mean(values + steady.begin, n - steady.begin, BATCHES);
		}
	}
	return steady;
}

/* Each recorded item stands for `bundle` real ones. */
static void add_run(const struct steady_run *run, double bundle, struct grid *rows)
{
	char remark[100] = "";
	if (run->n == 0) {
		snprintf(remark, sizeof(remark), "no answered item is recorded");
	} else if (run->begin == SIZE_MAX) {
		snprintf(remark, sizeof(remark), "no steady state found: use a longer run");
	} else if (isnan(run->means.interval.mean)) {
		snprintf(remark, sizeof(remark), "fewer than %.0f items after the warm-up", bundle * ITEMS_MIN);
	} else if (run->means.von_neumann_p < .05) {
		snprintf(remark, sizeof(remark), "correlated: the interval is too narrow");
	}
	grid_row(rows);
	char number[32];
	snprintf(number, sizeof(number), "%lld", (long long)run->run);
	cell_show(grid_number(rows, CELL_SETTING, NAMED("run", "run"), (double)run->run), number);
	grid_number(rows, CELL_COUNT, NAMED("items", "items"), bundle * (double)run->n);
	grid_number(
		rows, CELL_COUNT, NAMED("left out", "left_out"), run->begin == SIZE_MAX ? NAN : bundle * (double)run->begin);
	grid_number(rows, CELL_NUMBER, NAMED("settled at", "settled_s"), run->settled_s);
	grid_interval(rows, "mean", &run->means.interval);
	grid_number(rows, CELL_EFFECT, NAMED("lag 1", "lag_1"), run->means.lag_1);
	grid_number(rows, CELL_P, NAMED("p", "von_neumann_p"), run->means.von_neumann_p);
	grid_text(rows, CELL_WORDS, NAMED(""), remark);
}

/* Returns the runs by their rows in the frame. A run that has closed no item is among them. */
static struct steady_run *read_runs(const struct frame *frame, const struct latencies *items)
{
	struct steady_run *runs = memory_zeroed(frame->n_rows, sizeof(*runs));
	size_t n_rows = items->block->n_rows, n = 0;
	double *values = memory_zeroed(2 * n_rows, sizeof(*values)), *arrived = values + n_rows;
	for (size_t row = 0; row < frame->n_rows; row++) {
		runs[row] = run_of(frame->run[row], values, arrived, 0);
	}
	for (size_t row = 0; row < n_rows; row++) {
		int64_t run = block_get(items->block, items->schema, row, items->run).integer;
		double latency = real_at(items, row, items->decided) - real_at(items, row, items->arrived);
		if (!isnan(latency)) {
			arrived[n] = real_at(items, row, items->arrived);
			values[n++] = latency;
		}
		bool last = row + 1 == n_rows || block_get(items->block, items->schema, row + 1, items->run).integer != run;
		if (last && frame_row(frame, run) != SIZE_MAX) {
			runs[frame_row(frame, run)] = run_of(run, values, arrived, n);
		}
		n = last ? 0 : n;
	}
	free(values);
	return runs;
}

int steady_state_print(const struct frame *frame, bool json, FILE *latex, FILE *out, struct results_error *error)
{
	struct latencies items;
	error->text[0] = '\0';
	items.block = results_table(frame->file, TABLE_DECISIONS, &items.schema, error);
	if (items.block == NULL) {
		if (error->text[0] != '\0') {
			return WRONG_ENVIRONMENT;
		}
		return REFUSAL(error,
			FOR_CALLER(
				"[[--steady|steady=True]] reads the latency of each item: the scenario needs `record: [decisions]`"));
	}
	items.run = (size_t)schema_find(items.schema, "run");
	items.arrived = (size_t)schema_find(items.schema, "arrived_s");
	items.decided = (size_t)schema_find(items.schema, "decided_s");
	struct pivot points;
	pivot_open(&points, &(struct pivot_request){frame, .keys = ALL_KEYS, .kpi = "latency_mean_s"});
	struct grid rows = {0};
	struct steady_run *runs = read_runs(frame, &items);
	for (size_t row = 0; row < frame->n_rows; row++) {
		add_run(&runs[row], fmax(1, strtod(frame_setting(frame, row, "workload.bundle"), NULL)), &rows);
		grid_troubles(&rows, "troubles", &points.cells[points.of_row[row]]);
	}
	free(runs);
	char caveats[CAVEATS_BYTES] = "";
	pivot_caveats(&points, CAVEATS_OF_RUNS | CAVEATS_OF_VALUES, caveats, sizeof(caveats));
	pivot_close(&points);
	if (json) {
		struct json document = {out, false};
		json_begin(&document, NULL, '{');
		grid_print_json(&rows, &document, "runs");
		json_output_end(&document);
		return 0;
	}
	fputs("mean latency (s) of each run after its warm-up\n\n", out);
	grid_print(&rows, "mean latency (s) after the warm-up", latex, out);
	fprintf(out,
		"\nleft out: items of the warm-up, found by MSER-5. Intervals: Student's t over %d batches of items. lag 1: correlation "
		"of successive batches; p: von Neumann's test of their independence.\n",
		BATCHES);
	grid_print_note(caveats, latex, out);
	return 0;
}
