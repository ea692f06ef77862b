#include "limit_frame.h"

#include "base/memory.h"
#include "results/verdict.h"
#include "search_limits.h"

#include <assert.h>
#include <math.h>
#include <string.h>

bool asks_for_limit(const struct frame *runs, const char *kpi)
{
	struct search_keys search;
	return (kpi == NULL || strcmp(kpi, LIMIT_KPI) == 0) && frame_searches(runs, &search);
}

/* Copies the columns of the runs without the searched key and the KPIs, and writes their places to `copied`. The limit
 * is the last column. */
static void add_columns(struct run_table *table, const struct limits *limits, size_t copied[RUN_COLUMNS_MAX])
{
	const struct frame *runs = limits->frame;
	const char *names[RUN_COLUMNS_MAX] = {"run", "replication", "point", "seed"};
	size_t n = 4;
	for (size_t f = 0; f < runs->n_factors; f++) {
		if (&runs->factors[f] != limits->factor) {
			names[n++] = runs->factors[f].key;
		}
	}
	names[n++] = "verdict";
	for (size_t i = 0; i < n; i++) {
		const int column = schema_find(runs->schema, names[i]);
		assert(column >= 0);
		copied[i] = (size_t)column;
		table->columns[i] = runs->schema->columns[column];
	}
	char label[LABEL_MAX + 16];
	snprintf(label, sizeof(label), "%s %s", limits->search.largest ? "largest" : "smallest", limits->factor->bare);
	table->names[n] = memory_copy_text(label); /* frame_close frees it */
	table->columns[n] = (struct column){
		.name = LIMIT_KPI, .type = COLUMN_REAL, .unit = limits->factor->unit, .help = "", .label = table->names[n]};
	table->schema = (struct table_schema){.n_columns = n + 1, .columns = table->columns};
}

static void add_rows(struct run_table *table, const struct limits *limits, size_t part, const size_t *copied)
{
	const struct frame *runs = limits->frame;
	const struct limit *limit = &limits->of_part[part];
	const size_t last = table->schema.n_columns - 1;
	for (size_t i = 0; i < limit->n; i++) {
		union cell cells[RUN_COLUMNS_MAX];
		for (size_t column = 0; column < last; column++) {
			cells[column] = block_get(
				runs->runs, runs->schema, runs->row_at[limits->grouping.part_row[part]], copied[column]);
		}
		cells[0].integer = (int64_t)table->block.n_rows;
		cells[1].integer = (int64_t)i;
		cells[last - 1].string = verdict_name(VERDICT_COMPLETED);
		cells[last].real = isnan(limit->value.mean) ? (double)NAN : limit->of_replications[i];
		block_append(&table->block, &table->schema, cells);
	}
}

bool limit_frame_open(struct frame *frame, const struct frame *runs, const char *const *where, size_t n_where,
	struct results_error *error)
{
	struct limits limits;
	*frame = (struct frame){0};
	if (!limits_init(&limits, runs, where, n_where, error)) {
		return false;
	}
	struct run_table *table = memory_zeroed(1, sizeof(*table));
	size_t copied[RUN_COLUMNS_MAX];
	add_columns(table, &limits, copied);
	for (size_t part = 0; part < limits.grouping.n_parts; part++) {
		add_rows(table, &limits, part, copied);
	}
	limits_finish(&limits);
	*frame = (struct frame){.file = runs->file,
		.settings = runs->settings,
		.table = table,
		.schema = &table->schema,
		.runs = &table->block,
		.n_rows = table->block.n_rows};
	frame_fill(frame);
	return true;
}

void limit_frame_close(struct frame *frame)
{
	frame->file = NULL; /* it belongs to the frame of the runs */
	frame_close(frame);
}
