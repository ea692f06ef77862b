/* Gives the runs of a summary to a pivot, from which the table and the JSON take their means, counts and caveats. */
#include "summary_runs.h"

#include "base/memory.h"
#include "scenarios/study.h"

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

struct summary summary_with_cells(const struct summary *summary, unsigned options)
{
	const struct table_schema *schema = &summary->schemas->tables[TABLE_RUNS];
	struct summary_cells *cells = memory_zeroed(1, sizeof(*cells));
	union cell *row = memory_zeroed(schema->n_columns, sizeof(*row));
	cells->row_end = memory_zeroed(summary->n_points, sizeof(*cells->row_end));
	for (size_t i = 0; i < summary->n_points * summary->n_replications; i++) {
		if (summary->runs[i].present) {
			append_run(summary, i, row, &cells->rows);
			cells->row_end[i / summary->n_replications] = cells->rows.n_rows;
		}
	}
	free(row);
	cells->frame = frame_create(schema, &cells->rows, summary->settings);
	pivot_open(&cells->pivot,
		&(struct pivot_request){
			cells->frame, .keys = ALL_KEYS, .options = options | PIVOT_EACH_POINT | PIVOT_PLAIN_SUM});
	struct summary copy = *summary;
	copy.cells = cells;
	return copy;
}

void summary_close_cells(const struct summary *summary)
{
	pivot_close(&summary->cells->pivot);
	frame_destroy(summary->cells->frame);
	block_finish(&summary->cells->rows);
	free(summary->cells->row_end);
	free(summary->cells);
}

/* The values come from the summary, since a count that does not apply is 0 in the table of runs. */
void summary_measure(const struct summary *summary, size_t kpi)
{
	double *values = memory_zeroed(summary->cells->rows.n_rows, sizeof(*values));
	for (size_t i = 0, row = 0; i < summary->n_points * summary->n_replications; i++) {
		if (summary->runs[i].present) {
			values[row++] = summary->runs[i].values[kpi];
		}
	}
	pivot_measure(
		&summary->cells->pivot, frame_column(summary->cells->frame, summary->schemas->kpis.kpis[kpi]->name), values);
	free(values);
}

const struct pivot_cell *summary_cell(const struct summary *summary, size_t point)
{
	static const struct pivot_cell empty = {.estimate = {0, NAN, NAN, NAN}, .shown = {0, NAN, NAN, NAN}};
	const struct summary_cells *cells = summary->cells;
	assert(point < summary->n_points);
	return cells->row_end[point] == 0 ? &empty : &cells->pivot.cells[cells->pivot.of_row[cells->row_end[point] - 1]];
}

/* A point without any value shows `-`, which needs no sentence. No cell shows that an outage is unfinished. */
static bool has_doubtful_mean(const struct pivot *pivot)
{
	bool has = strcmp(pivot->column->name, "outage_max_s") == 0 && pivot->counts.n_valued > 0;
	for (const struct pivot_cell *cell = pivot->cells; cell < pivot->cells + pivot->n; cell++) {
		has |= cell->counts.n_valued > 0 &&
			cell->counts.n_lacking[LACK_NEVER] + cell->counts.n_lacking[LACK_UNDEFINED] > 0;
	}
	return has;
}

void summary_print_caveats(const struct summary *summary, const struct summary_columns *columns, FILE *out)
{
	const struct pivot *pivot = &summary->cells->pivot;
	char(*texts)[CAVEATS_BYTES] = memory_zeroed(columns->n, sizeof(*texts));
	for (size_t i = 0; i < columns->n; i++) {
		summary_measure(summary, columns->kpis[i]);
		pivot_caveats(pivot, CAVEATS_BRIEF | CAVEATS_OF_SKEW | (has_doubtful_mean(pivot) ? CAVEATS_OF_VALUES : 0),
			texts[i], CAVEATS_BYTES);
	}
	for (size_t i = 0; i < columns->n; i++) {
		if (texts[i][0] == '\0') {
			continue;
		}
		fputs(summary->schemas->kpis.kpis[columns->kpis[i]]->name, out);
		for (size_t k = i + 1; k < columns->n; k++) {
			if (strcmp(texts[k], texts[i]) == 0) {
				fprintf(out, ", %s", summary->schemas->kpis.kpis[columns->kpis[k]]->name);
				texts[k][0] = '\0';
			}
		}
		fprintf(out, ": %s\n", texts[i]);
	}
	free(texts);
}

struct claims summary_claims(const struct summary *summary)
{
	struct claims claims;
	claims_check(&claims, summary->cells->frame, summary->settings);
	const bool stops_early = scenario_point(summary->file, 0)->until.n > 0;
	const bool is_whole = stops_early ? summary->cells->pivot.n == summary->n_points
									  : summary_present(summary) == summary->n_points * summary->n_replications;
	if (!is_whole && scenario_search(summary->file) == NULL) {
		claims_withhold(&claims);
	}
	return claims;
}

bool summary_claims_hold(const struct summary *summary)
{
	const struct summary measured = summary_with_cells(summary, 0);
	struct claims claims = summary_claims(&measured);
	const bool hold = claims_hold(&claims);
	claims_finish(&claims);
	summary_close_cells(&measured);
	return hold;
}
