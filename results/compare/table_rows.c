/* Compares the rows that the common runs have in one table, which may be too large for memory.
 *
 * A table is in the order of its runs. A cursor reads it in portions, and remembers where each run began. Files in the same
 * order are thus read once. If B has another order, its cursor returns to a run, and reads only the rows of this run. */
#include "steps.h"

#include "base/list_search.h"
#include "base/memory.h"
#include "base/sort_order.h"

#include <stdlib.h>

#define PORTION_ROWS 4096

/* A run is identified by its row in the table of runs. It owns all rows until one has the number of a later run, so that a
 * row with a wrong number is compared too. */
struct cursor {
	const struct diff_side *side;
	enum table_id table;
	const struct table_schema *schema;
	struct results_error *error;
	int run_column; /* -1: the first run owns all rows */
	uint64_t n_rows;
	struct block portion;
	const struct block *block; /* the portion, or the whole table of runs */
	uint64_t first, row;       /* `block` begins with the row `first` */
	uint64_t *starts;          /* by run: its first row */
	size_t n_passed;           /* runs whose ends are known */
	size_t run;
	int64_t number, next_number; /* of this run, and of the following one */
};

static void cursor_init(
	struct cursor *cursor, const struct diff_side *side, enum table_id table, struct results_error *error)
{
	const struct table_schema *schema = results_schema(side->file, table);
	*cursor = (struct cursor){
		side, table, schema, error, schema_find(schema, "run"), results_n_rows(side->file, table)};
	cursor->block = table == TABLE_RUNS ? side->runs : &cursor->portion;
	cursor->starts = memory_zeroed(side->runs->n_rows + 1, sizeof(*cursor->starts));
	while (table == TABLE_RUNS && cursor->n_passed < side->runs->n_rows) {
		cursor->n_passed++;
		cursor->starts[cursor->n_passed] = cursor->n_passed;
	}
}

static union cell cell_at(const struct cursor *cursor, size_t column)
{
	return block_get(cursor->block, cursor->schema, cursor->row - cursor->first, column);
}

static int64_t number_in_row(const struct cursor *cursor)
{
	if (cursor->run_column < 0 || cursor->schema->columns[cursor->run_column].type == COLUMN_STRING) {
		return cursor->number;
	}
	return cell_at(cursor, (size_t)cursor->run_column).integer;
}

/* Is the cursor at a row of its run? Reads the row if necessary. */
static bool has_row(struct cursor *cursor)
{
	const bool knows_end = cursor->run < cursor->n_passed;
	const uint64_t end = knows_end ? cursor->starts[cursor->run + 1] : cursor->n_rows;
	if (cursor->row >= end || cursor->error->text[0] != '\0') {
		return false;
	}
	if (cursor->row < cursor->first || cursor->row >= cursor->first + cursor->block->n_rows) {
		assert(cursor->table != TABLE_RUNS);
		const size_t n = end - cursor->row < PORTION_ROWS ? end - cursor->row : PORTION_ROWS;
		cursor->first = cursor->row;
		if (!results_read(cursor->side->file, cursor->table, cursor->row, n, &cursor->portion, cursor->error)) {
			return false;
		}
	}
	const bool is_last = cursor->run + 1 == cursor->side->runs->n_rows;
	return knows_end || is_last || number_in_row(cursor) < cursor->next_number;
}

static void begin_run(struct cursor *cursor, size_t run)
{
	assert(run <= cursor->n_passed);
	cursor->run = run;
	cursor->row = cursor->starts[run];
	cursor->number = diff_integer(cursor->side, run, "run");
	if (run + 1 < cursor->side->runs->n_rows) {
		cursor->next_number = diff_integer(cursor->side, run + 1, "run");
	}
}

/* Returns the number of the run's rows. */
static int64_t end_run(struct cursor *cursor)
{
	if (cursor->run == cursor->n_passed) {
		while (has_row(cursor)) {
			cursor->row++;
		}
		cursor->starts[++cursor->n_passed] = cursor->row;
	}
	return (int64_t)(cursor->starts[cursor->run + 1] - cursor->starts[cursor->run]);
}

static void go_to_run(struct cursor *cursor, size_t run)
{
	while (cursor->n_passed < run) {
		begin_run(cursor, cursor->n_passed);
		end_run(cursor);
	}
	begin_run(cursor, run);
}

/* --- Two cursors --- */

/* Grades the cursors' rows. Writes the first cells that differ to `found`, whose texts last until a cursor moves. */
static enum diff_grade grade_row(const struct diff *diff, const struct column_pairs *columns,
	const struct cursor cursors[2], struct diff_table *found)
{
	const struct cursor *a = &cursors[0], *b = &cursors[1];
	const int64_t in_a = number_in_row(a), in_b = number_in_row(b);
	if ((uint64_t)in_a - (uint64_t)a->number != (uint64_t)in_b - (uint64_t)b->number) {
		found->column = "run";
		found->cells[0].integer = in_a;
		found->cells[1].integer = in_b;
		return DIFF_DIFFERENT;
	}
	const struct column_pair *column = NULL;
	const enum diff_grade grade = diff_grade_rows(&diff->rules, columns, (const struct block *[]){a->block, b->block},
		(size_t[]){a->row - a->first, b->row - b->first}, &column);
	for (size_t s = 0; s < 2 && grade == DIFF_DIFFERENT; s++) {
		found->column = column->columns[s]->name;
		found->types[s] = column->columns[s]->type;
		found->cells[s] = cell_at(&cursors[s], column->at[s]);
	}
	return grade;
}

/* The columns that name a row, and then those of the steps to an item's value, in the order in which they act. */
static const char *const steps[] = {"item", "round", "node", "arrived_s", "truth", "honest", "sent", "confidence",
	"decided_s", "late", "score", "accepted", "rejected", "value"};
#define N_NAMING 3

/* Any other column comes last. */
static size_t step_of(const char *column)
{
	return texts_find(steps, sizeof(steps) / sizeof(*steps), column);
}

static int by_step(const void *a, const void *b)
{
	return ORDER(step_of(((const struct column_pair *)a)->columns[0]->name),
		step_of(((const struct column_pair *)b)->columns[0]->name));
}

/* -1: the table has neither column. */
static int64_t integer_in(const struct cursor *cursor, const char *name, const char *other_name)
{
	int column = schema_find(cursor->schema, name);
	column = column >= 0 ? column : schema_find(cursor->schema, other_name);
	return column < 0 || cursor->schema->columns[column].type != COLUMN_INT ? -1
																			: cell_at(cursor, (size_t)column).integer;
}

/* Completes a difference that grade_row has found, and copies its texts. */
static void keep_place(struct diff *diff, const struct cursor *a, struct diff_table *found)
{
	found->item = a->table == TABLE_RUNS ? -1 : integer_in(a, "item", "round");
	found->node = a->table == TABLE_RUNS ? -1 : integer_in(a, "node", "validator");
	found->step = step_of(found->column);
	for (size_t s = 0; s < 2; s++) {
		if (found->types[s] == COLUMN_STRING) {
			found->cells[s].string = arena_strdup(&diff->arena, found->cells[s].string);
		}
	}
}

/* One changed report changes the scores of all others, so the item's further rows may hold the cause. */
static void find_earliest_step(
	struct diff *diff, const struct column_pairs *columns, struct cursor cursors[2], struct diff_table *found)
{
	struct cursor *a = &cursors[0], *b = &cursors[1];
	keep_place(diff, a, found);
	for (struct diff_table next = *found; found->item >= 0;) {
		a->row++;
		b->row++;
		next.row++;
		if (!has_row(a) || !has_row(b) || integer_in(a, "item", "round") != found->item) {
			return;
		}
		if (grade_row(diff, columns, cursors, &next) == DIFF_DIFFERENT && step_of(next.column) >= N_NAMING &&
			step_of(next.column) < found->step) {
			*found = next;
			keep_place(diff, a, found);
		}
	}
}

/* How clearly the cursors' rows of `runs` show a difference. With equal digests, only a KPI's own calls of a rule may
 * differ, as for `shift`. */
static size_t clarity_of(const struct diff *diff, const struct column_pairs *columns, const struct cursor cursors[2])
{
	size_t n = 0;
	for (const struct column_pair *column = columns->all; column < columns->all + columns->n; column++) {
		const enum diff_grade grade = diff_grade_cells(
			&diff->rules, column, cell_at(&cursors[0], column->at[0]), cell_at(&cursors[1], column->at[1]));
		if (grade != DIFF_EQUAL && strcmp(column->columns[0]->name, "digest") == 0) {
			return SIZE_MAX;
		}
		n += grade == DIFF_DIFFERENT;
	}
	return n;
}

/* `clarity` is that of the difference in `table`. */
static void compare_run(struct diff *diff, const struct column_pairs *columns, struct cursor cursors[2],
	struct diff_pair *pair, struct diff_table *table, size_t *clarity)
{
	struct cursor *a = &cursors[0], *b = &cursors[1];
	go_to_run(a, pair->rows[0]);
	go_to_run(b, pair->rows[1]);
	struct diff_table found = {
		table->name, table->n_runs, {a->number, b->number}, .types = {COLUMN_INT, COLUMN_INT}, .item = -1, .node = -1};
	bool is_named = table->n_runs == 0;
	for (; has_row(a) && has_row(b); a->row++, b->row++, found.row++) {
		const enum diff_grade grade = grade_row(diff, columns, cursors, &found);
		if (grade == DIFF_DIFFERENT) {
			break;
		}
		if (grade > pair->grade) {
			pair->grade = grade;
		}
	}
	if (found.column != NULL && a->table == TABLE_RUNS && *clarity < SIZE_MAX) {
		const size_t own = clarity_of(diff, columns, cursors);
		is_named |= own > *clarity;
		*clarity = is_named ? own : *clarity;
	}
	if (found.column != NULL && is_named) {
		find_earliest_step(diff, columns, cursors, &found);
	}
	for (size_t s = 0; s < 2; s++) {
		const int64_t n_rows = end_run(&cursors[s]);
		if (found.column == NULL) {
			found.cells[s].integer = n_rows;
		}
	}
	if (found.column != NULL || found.cells[0].integer != found.cells[1].integer) {
		if (is_named) {
			*table = found;
		}
		table->n_runs++;
		pair->grade = DIFF_DIFFERENT;
	}
}

void diff_compare_table(struct diff *diff, const enum table_id ids[2], struct results_error *error)
{
	struct cursor cursors[2];
	cursor_init(&cursors[0], &diff->sides[0], ids[0], error);
	cursor_init(&cursors[1], &diff->sides[1], ids[1], error);
	struct diff_table table = {schema_name(cursors[0].schema, ids[0])};
	/* A repeated part keeps its places in the sweep, and nothing else checks the swept values of its runs. */
	const bool with_places = diff->rules.is_repetition && diff->rules.only_common;
	const struct column_pairs columns = diff_pair_columns(
		diff, table.name, cursors[0].schema, cursors[1].schema, with_places);
	for (size_t i = 0; i < columns.n && !diff->rules.is_repetition; i++) {
		const struct column *a = columns.all[i].columns[0], *b = columns.all[i].columns[1];
		if (strcmp(a->unit, b->unit) != 0) {
			diff->units[diff->n_units++] = (struct diff_unit){table.name, {a, b}};
			break;
		}
	}
	if (ids[0] != TABLE_RUNS) {
		sort_stable(columns.all, columns.n, sizeof(*columns.all), by_step);
	}
	for (size_t i = 0, clarity = 0; i < diff->n_pairs; i++) {
		compare_run(diff, &columns, cursors, &diff->pairs[i], &table, &clarity);
	}
	if (table.n_runs > 0) {
		diff->tables[diff->n_tables++] = table;
	}
	for (size_t s = 0; s < 2; s++) {
		block_finish(&cursors[s].portion);
		free(cursors[s].starts);
	}
}
