#include "tables/groups.h"

#include "csv_number.h"
#include "notation.h"
#include "spellings.h"
#include "tables/classes.h"
#include "tables/column_types.h"
#include "tables/take_columns.h"

#include <math.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

/* The cell as a group's name. Equal numbers have the same name, however they are written. */
static const char *level_name(const struct csv_table *table, size_t row, size_t column, struct arena *arena)
{
	const char *text = csv_text(table, row, column);
	if (text != NULL) {
		return text;
	}
	char number[32];
	double value = cell_number(table, row, column), rounded;
	snprintf(number, sizeof(number), "%.15g", value);
	if (csv_number(number, '.', &rounded) && rounded != value) {
		snprintf(number, sizeof(number), "%.17g", value);
	}
	return arena_strdup(arena, number);
}

/* `kept` has a bit for each row of the table, which is set if the row belongs to a group. */
static bool is_kept(const uint8_t *kept, size_t row)
{
	return (kept[row / 8] >> row % 8 & 1) != 0;
}

/* Gives all cells of one class the spelling of the first, so that they are one group. */
static void join_spellings(const struct table_input *input, const struct csv_table *table, size_t column,
	const uint8_t *kept, const struct groups *groups, const char **cells)
{
	if (csv_text(table, 0, column) == NULL || table_column(table, column).literal) {
		return;
	}
	struct arena scratch = {0};
	struct classes classes = {0};
	classes_compare(&classes, table, column, &scratch);
	for (size_t row = 0; row < table->n_rows; row++) {
		if (is_kept(kept, row)) {
			classes_add(&classes, table, row, column, &scratch);
		}
	}
	const struct joined_spellings joined = classes_join(&classes, false, &scratch);
	const char **spellings = arena_array(&scratch, const char *, classes.names.n), **cell = &cells[column];
	for (size_t row = 0; row < table->n_rows && joined.first != NULL; row++) {
		if (is_kept(kept, row)) {
			char room[32];
			const uint32_t name = name_index_find(&classes.names, classes_name(&classes, table, row, column, room));
			const char **first = &spellings[classes.same[name]];
			*first = *cell = *first == NULL ? *cell : *first;
			cell += groups->n_columns;
		}
	}
	/* The two forms of an accent look alike. */
	if (joined.first != NULL &&
		strcmp(spelling_composed(&scratch, joined.first), spelling_composed(&scratch, joined.other)) != 0) {
		table_input_note(input, "column %s: %s is treated as the same group as %s%s", groups->names[column],
			joined.other, joined.first,
			joined.are_numbers
				? "; if these are versions, call the column `version`, or state it as `class` in --columns"
				: "");
	}
	arena_finish(&scratch);
}

/* Is the name of the row's group missing? `none` is a name, and so is NA among other names. */
static bool has_no_group(const struct csv_table *table, size_t row, const size_t *by, size_t n_by)
{
	for (size_t i = 0; i < n_by; i++) {
		const char *text = by[i] == SIZE_MAX ? NULL : csv_text(table, row, by[i]);
		if (text != NULL && table_column(table, by[i]).only_empty_is_missing) {
			text = *text == '\0' ? text : NULL;
		}
		if (text != NULL &&
			(*text == '\0' || cell_is_one_of(text, WORDS_MISSING_NAME) ||
				(strcasecmp(text, "NA") == 0 && table->unreadable[by[i]] == NULL))) {
			return true;
		}
	}
	return false;
}

/* R writes NA for a missing name, so a group of this name needs a note. */
static void note_na(const struct table_input *input, const struct groups *groups, size_t column)
{
	size_t row = 0;
	while (row < groups->n_rows && strcmp(groups->cells[row * groups->n_columns + column], "NA") != 0) {
		row++;
	}
	if (row < groups->n_rows) {
		table_input_note(input,
			"column %s: NA is read as the name of a group; leave the cells empty if the group is "
			"unknown",
			groups->names[column]);
	}
}

/* Finds a column, and replaces its name by its spelling in the file. False if it has an ambiguous number. */
static bool take_names(struct table_input *input, const struct csv_table *table, const char **name, size_t *column)
{
	*column = *name == NULL ? SIZE_MAX : column_called(table, *name);
	if (*column == SIZE_MAX) {
		return true;
	}
	const struct table_column typed = table_column(table, *column);
	*name = typed.name;
	char sentence[256];
	if (column_blurs_names(table, *column, sentence)) {
		table_input_note(input, "%s", sentence);
	}
	return csv_text(table, 0, *column) != NULL || typed.row_units == ROW_UNITS_UNFIT ||
		table_input_numbers(input, table, *column);
}

/* The same for the values. Their name gets the unit, if the cells have one or if they were converted. */
static bool take_values(
	struct table_input *input, const struct csv_table *table, const char **name, size_t *column, struct arena *arena)
{
	*column = column_called(table, *name);
	if (*column == SIZE_MAX) {
		return true;
	}
	const struct table_column typed = table_column(table, *column);
	*name = typed.name;
	if (typed.row_units == ROW_UNITS_UNFIT) {
		table_input_doubt(input, table, *column);
		return true;
	}
	struct written_number number = {0};
	for (size_t row = 0; row < table->n_rows && csv_text(table, 0, *column) != NULL && *number.unit == '\0'; row++) {
		(void)number_split(csv_text(table, row, *column), NULL, &number); /* text has no unit */
	}
	if (typed.unit_origin == UNIT_FROM_CELLS && (typed.row_units == ROW_UNITS_CONVERTED || *number.unit != '\0')) {
		char *with_unit = arena_alloc(arena, strlen(typed.name) + strlen(typed.unit_text) + sizeof(" ()"));
		sprintf(with_unit, "%s (%s)", typed.name, typed.unit_text);
		*name = heading_read(typed.name).unit == NULL ? with_unit : typed.name;
	}
	return table_input_numbers(input, table, *column);
}

bool groups_read(
	struct table_input *input, const struct groups_request *request, struct groups *groups, struct arena *arena)
{
	char columns[1024];
	int n = snprintf(columns, sizeof(columns), "%s", *request->value);
	for (size_t i = 0; i < request->n_by && n < (int)sizeof(columns); i++) {
		n += snprintf(columns + n, sizeof(columns) - (size_t)n, "|%s", request->by[i]);
	}
	const struct csv_request reading = {
		.columns = columns, .missing = true, .texts = TEXTS_WITH_UNITS, .names = *request->pair};
	const struct csv_table *table = table_input_read(input, &reading, arena);
	if (table == NULL) {
		return false;
	}
	size_t kpi, pair, *by = arena_array(arena, size_t, request->n_by);
	bool good = take_values(input, table, request->value, &kpi, arena) &&
		take_names(input, table, request->pair, &pair);
	for (size_t i = 0; i < request->n_by; i++) {
		good = good && take_names(input, table, &request->by[i], &by[i]);
	}
	if (!good) {
		return false;
	}
	const char **cells = arena_array(arena, const char *, table->n_rows * table->n_columns);
	double *values = arena_array(arena, double, table->n_rows);
	uint8_t *kept = arena_array(arena, uint8_t, table->n_rows / 8 + 1);
	const char **names = arena_array(arena, const char *, table->n_columns);
	for (size_t i = 0; i < table->n_columns; i++) {
		names[i] = i == kpi ? *request->value : table_column(table, i).name;
	}
	size_t n_rows = 0, n_missing = 0, n_apart = 0; /* n_apart: rows without a group */
	for (size_t row = 0; row < table->n_rows; row++) {
		values[n_rows] = kpi == SIZE_MAX ? 0 : cell_number(table, row, kpi);
		bool missing = isnan(values[n_rows]), apart = !missing && has_no_group(table, row, by, request->n_by);
		for (size_t i = 0; i < table->n_columns && !missing && !apart; i++) {
			cells[n_rows * table->n_columns + i] = i == kpi ? "" : level_name(table, row, i, arena);
		}
		n_missing += missing;
		n_apart += apart;
		kept[row / 8] |= (uint8_t)((!missing && !apart) << row % 8);
		n_rows += !missing && !apart;
	}
	if (n_missing > 0) {
		table_input_note(input, "ignoring %zu row%s without a value in column %s", n_missing, n_missing == 1 ? "" : "s",
			*request->value);
	}
	if (n_apart > 0) {
		table_input_note(input,
			"ignoring %zu row%s without a group; if cells were merged, repeat their names in each row", n_apart,
			n_apart == 1 ? "" : "s");
	}
	if (n_rows == 0) {
		return table_input_refuse(input, "column `%s` has no values", *request->value);
	}
	*groups = (struct groups){n_rows, table->n_columns, names, cells, values};
	for (size_t i = 0; i < request->n_by; i++) {
		if (by[i] != SIZE_MAX) {
			join_spellings(input, table, by[i], kept, groups, cells);
		}
		if (by[i] != SIZE_MAX && !table_column(table, by[i]).only_empty_is_missing) {
			note_na(input, groups, by[i]);
		}
		if (by[i] != SIZE_MAX && kpi != SIZE_MAX && table_column(table, by[i]).gives_units &&
			table_column(table, kpi).row_units == ROW_UNITS_CONVERTED) {
			table_input_note(input,
				"the numbers of all groups are converted to %s by `%s`: rename this column to compare them as they are written",
				table_column(table, kpi).unit_text, request->by[i]);
		}
	}
	if (pair != SIZE_MAX) {
		join_spellings(input, table, pair, kept, groups, cells);
	}
	return true;
}
