/* See member_table.h. */
#include "member_table.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/note_list.h"
#include "runs/study_keys.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

double member_entry(const struct member_table *table, size_t row, enum member_column column)
{
	assert(table->columns[column] >= 0);
	return block_number(table->block, table->schema, row, (size_t)table->columns[column]);
}

/* False: a column is missing, as if the table is that of a module. */
static bool find_columns(struct member_table *table, unsigned further)
{
	static const char *const names[MEMBER_COLUMNS] = {
		"run", "time_s", "node", "seat", "attacker", "tolerated", "member", "stake"};
	for (unsigned i = 0; i < MEMBER_COLUMNS; i++) {
		const bool is_wanted = i <= ATTACKER || (further >> i & 1) != 0;
		const int column = is_wanted ? schema_find(table->schema, names[i]) : -1;
		if (is_wanted && (column < 0 || table->schema->columns[column].type == COLUMN_STRING)) {
			return false;
		}
		table->columns[i] = column;
	}
	return true;
}

/* The fingerprints of two runs differ if their panels do. */
static void find_runs(struct member_table *table, const struct figure_job *job, double *fingerprints)
{
	const struct shown_kpi *simulated = job_kpi(job, "simulated_s");
	for (size_t i = 0; i < table->block->n_rows; i++) {
		const size_t row = frame_row(job->frame, (int64_t)member_entry(table, i, RUN));
		if (row == SIZE_MAX) {
			continue;
		}
		struct member_run *run = &table->runs[row];
		if (run->n_rows++ == 0) {
			run->first = i;
			run->end_s = fingerprints[row] = simulated != nullptr ? simulated->values[row] : 0;
		}
		run->n_validators += run->n_rows == 1 || member_entry(table, i, NODE) == (double)run->n_validators;
		for (enum member_column column = TIME; column < MEMBER_COLUMNS; column++) {
			const double entry = table->columns[column] < 0 ? 0 : member_entry(table, i, column);
			fingerprints[row] += entry * sqrt((double)(run->n_rows * MEMBER_COLUMNS + column));
		}
	}
}

bool member_table_open(
	struct member_table *table, struct figure_job *job, unsigned further, struct results_error *error)
{
	*table = (struct member_table){};
	table->block = job_table(job, "membership", &table->schema, error);
	if (table->block == nullptr || !find_columns(table, further)) {
		return false;
	}
	double *fingerprints = job_quantity(job, nullptr)->values;
	table->runs = memory_zeroed(job->frame->n_rows, sizeof(*table->runs));
	find_runs(table, job, fingerprints);
	layout_init(&table->layout, job->frame, (const double *const[]){fingerprints}, 1, job_kept_keys(job));
	return true;
}

void member_table_close(struct member_table *table)
{
	layout_free(&table->layout);
	free(table->runs);
}

bool member_table_choose_runs(struct member_table *table, struct results_error *error)
{
	struct layout *layout = &table->layout;
	bool has_run = false;
	for (size_t row = 0; row < layout->frame->n_rows; row++) {
		layout->selected[row] &= table->runs[row].n_rows > 0;
		has_run |= layout->selected[row];
	}
	if (!has_run) {
		job_refuse(error, MEMBER_TABLE_EMPTY);
		return false;
	}
	layout_fill(layout, AXIS_PANEL, SIZE_MAX);
	layout_finish(layout);
	if (layout->axes[AXIS_PANEL].n > MEMBER_PANELS_MAX) {
		job_refuse(
			error, FOR_CALLER("each point needs a panel, and there are more than 12: select some with [[--where]]"));
		return false;
	}
	for (size_t row = layout->frame->n_rows; row-- > 0;) {
		if (layout->selected[row]) {
			table->shown[layout->axes[AXIS_PANEL].of_row[row]] = row;
		}
	}
	return true;
}

void member_table_caption(const struct member_table *table, const char *first, char caption[CAPTION_MAX])
{
	const struct layout *layout = &table->layout;
	const size_t n = layout->axes[AXIS_PANEL].n;
	bool *shown = memory_zeroed(layout->frame->n_rows, sizeof(*shown));
	snprintf(caption, CAPTION_MAX, "%s The figure shows run%s ", first, n > 1 ? "s" : "");
	for (size_t p = 0; p < n; p++) {
		list_append(caption, CAPTION_MAX, PHRASE("%zu", frame_ending(layout->frame, table->shown[p]).run), p, n);
		shown[table->shown[p]] = true;
	}
	text_append(caption, CAPTION_MAX, ".");
	layout_describe(layout, caption, CAPTION_MAX);
	struct pivot pivot;
	pivot_open(&pivot, &(struct pivot_request){layout->frame, shown, layout->request.keys});
	pivot_caveats(&pivot, CAVEATS_OF_RUNS | CAVEATS_BRIEF, caption, CAPTION_MAX);
	pivot_close(&pivot);
	free(shown);
}
