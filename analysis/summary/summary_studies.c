/* What `synod run` prints instead of a line for each point: the limits of a search, or the spread of the KPIs in a sample. */
#include "summary_runs.h"

#include "analysis/limit_table.h"
#include "base/memory.h"
#include "base/sort_order.h"
#include "base/text_table.h"
#include "base/text_wrap.h"

#include <math.h>
#include <stdlib.h>

static void append_run(const struct summary *summary, size_t index, union cell *cells, struct block *rows)
{
	const struct run_values *run = &summary->runs[index];
	const struct kpi_list *kpis = &summary->schemas->kpis;
	const struct run_request request = {.file = summary->file,
		.schemas = summary->schemas,
		.point = index / summary->n_replications,
		.replication = index % summary->n_replications};
	size_t at = run_row_begin(&request, cells);
	cells[at++].string = verdict_name(run->verdict);
	cells[at++].string = run->reason;
	for (size_t i = 0; i < kpis->n; i++) {
		if (kpis->kpis[i]->sort == SORT_COUNT) {
			cells[at++].integer = isnan(run->values[i]) ? 0 : (int64_t)run->values[i];
		} else {
			cells[at++].real = run->values[i];
		}
		if (i + 1 == kpis->n_before_digest) {
			cells[at++].string = run->digest;
		}
		if (i + 1 == kpis->n_before_idle) {
			cells[at++].string = run->idle_parts;
			cells[at++].string = run->idle_causes;
		}
		if (i + 1 == kpis->n_before_notes) {
			cells[at++].string = run->notes;
		}
	}
	assert(at == summary->schemas->tables[TABLE_RUNS].n_columns);
	block_append(rows, &summary->schemas->tables[TABLE_RUNS], cells);
}

void summary_print_limits(const struct summary *summary, struct json *json, FILE *out)
{
	const struct table_schema *schema = &summary->schemas->tables[TABLE_RUNS];
	union cell *cells = memory_zeroed(schema->n_columns, sizeof(*cells));
	struct block rows = {0};
	for (size_t i = 0; i < summary->n_points * summary->n_replications; i++) {
		if (summary->runs[i].present) {
			append_run(summary, i, cells, &rows);
		}
	}
	limit_table_print(summary->settings, schema, &rows, json, out);
	block_finish(&rows);
	free(cells);
}

static int compare_numbers(const void *a, const void *b)
{
	return ORDER(*(const double *)a, *(const double *)b);
}

void summary_print_spread(const struct summary *summary, FILE *out)
{
	static const char *const headings[] = {"points", "lowest", "median", "highest"};
	struct summary_columns columns;
	struct text_table table = {.plain = true};
	double *means = memory_zeroed(summary->n_points, sizeof(*means));
	summary_find_columns(summary, &columns);
	text_table_column(&table, TEXT_NAME, "KPI");
	for (size_t i = 0; i < sizeof(headings) / sizeof(headings[0]); i++) {
		text_table_column(&table, TEXT_NUMBER, headings[i]);
	}
	for (size_t i = 0; i < columns.n; i++) {
		size_t n = 0;
		for (size_t point = 0; point < summary->n_points; point++) {
			means[n] = summary_estimate(summary, point, columns.kpis[i]).mean;
			n += !isnan(means[n]);
		}
		sort_stable(means, n, sizeof(*means), compare_numbers);
		text_table_cell(&table, summary->schemas->kpis.kpis[columns.kpis[i]]->name);
		text_table_number(&table, (double)n);
		if (n > 0) {
			text_table_number(&table, means[0]);
			text_table_number(&table, (means[(n - 1) / 2] + means[n / 2]) / 2);
			text_table_number(&table, means[n - 1]);
		}
		text_table_end_row(&table);
	}
	free(means);
	text_table_print(&table, text_screen_width(TEXT_WIDTH), out);
	struct text_wrapping wrapping;
	fprintf(text_wrap_begin(&wrapping, out),
		"\nover %zu points of %zu keys; with a result file (-o), `synod stats FILE.h5 --kpi KPI` ranks the keys by their "
		"influence, and `synod show FILE.h5 --csv` lists the runs\n",
		summary->n_points, scenario_n_swept(summary->file));
	text_wrap_end(&wrapping, 0);
}
