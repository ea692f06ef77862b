#include "tables/groups.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "spellings.h"
#include "tables/column_types.h"
#include "tables/take_columns.h"

#include <ctype.h>
#include <math.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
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
	double value = table->cells[row * table->n_columns + column];
	snprintf(number, sizeof(number), "%.15g", value);
	if (strtod(number, NULL) != value) {
		snprintf(number, sizeof(number), "%.17g", value);
	}
	return arena_strdup(arena, number);
}

/* Has the name at most two letters? Their case may then matter, as in `A` and `a`, or `10 Mb` and `10 MB`. */
static bool is_short(const char *name)
{
	size_t n = 0;
	for (; *name != '\0' && n <= 2; name++) {
		n += isalpha((unsigned char)*name) || (unsigned char)*name >= 0xc0;
	}
	return n <= 2;
}

struct spelling {
	const char *composed, *written;
};

static int compare_letters(const void *left, const void *right)
{
	const char *a = ((const struct spelling *)left)->composed, *b = ((const struct spelling *)right)->composed;
	const int order = strcasecmp(a, b);
	return order == 0 && is_short(a) ? strcmp(a, b) : order;
}

static bool is_number(const char *text, double *number)
{
	char *end;
	*number = strtod(text, &end);
	return end > text && *end == '\0';
}

/* Numbers come first. They are equal however they are written. */
static int compare_spellings(const void *a, const void *b)
{
	double x, y;
	const bool a_number = is_number(((const struct spelling *)a)->composed, &x);
	const bool b_number = is_number(((const struct spelling *)b)->composed, &y);
	return a_number && b_number ? ORDER(x, y) : a_number != b_number ? b_number - a_number : compare_letters(a, b);
}

/* Gives names that differ only in letter case or in the form of accents, and equal numbers, the spelling of the first, so that they are one group. */
static void join_spellings(const struct table_input *input, const struct groups *groups, const char **cells,
	size_t column, struct arena *arena)
{
	void *spellings = NULL;
	const char *other = NULL, *first = NULL;
	const struct heading heading = heading_read(groups->names[column]);
	int (*const compare)(const void *, const void *) = heading_has_word(&heading, WORDS_VERSION) ? compare_letters
																								 : compare_spellings;
	for (size_t row = 0; row < groups->n_rows; row++) {
		const char **cell = &cells[row * groups->n_columns + column];
		struct spelling key = {spelling_composed(arena, *cell), *cell};
		struct spelling **found = must(tsearch(&key, &spellings, compare));
		if (*found == &key) {
			*found = memcpy(arena_new(arena, struct spelling), &key, sizeof(key));
		}
		const char *spelling = (*found)->written;
		if (other == NULL && strcmp((*found)->composed, key.composed) != 0) {
			other = *cell;
			first = spelling;
		}
		*cell = spelling;
	}
	while (spellings != NULL) {
		tdelete(*(struct spelling **)spellings, &spellings, compare);
	}
	if (other != NULL) {
		double number;
		table_input_note(input, "column %s: %s is taken for %s%s", groups->names[column], other, first,
			is_number(other, &number) ? "; if these are versions, call the column `version`" : "");
	}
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
		table_input_note(input, "column %s: NA is taken for a name; leave the cells empty if the group is unknown",
			groups->names[column]);
	}
}

/* Finds a column, and replaces its name by its spelling in the file. False if the column is of `numbers` and has an error, or if
 * it has an ambiguous number. */
static bool take_column(
	struct table_input *input, const struct csv_table *table, const char **name, bool numbers, size_t *column)
{
	*column = *name == NULL ? SIZE_MAX : column_called(table, *name);
	if (*column == SIZE_MAX) {
		return true;
	}
	*name = table->column_names[*column];
	bool good = table->unreadable[*column] == NULL || (!numbers && csv_text(table, 0, *column) != NULL);
	if (!good) {
		table_input_refuse(input, "%s", table->unreadable[*column]);
	}
	return good;
}

bool groups_read(
	struct table_input *input, const struct groups_request *request, struct groups *groups, struct arena *arena)
{
	char columns[1024];
	int n = snprintf(columns, sizeof(columns), "%s", *request->value);
	for (size_t i = 0; i < request->n_by && n < (int)sizeof(columns); i++) {
		n += snprintf(columns + n, sizeof(columns) - (size_t)n, "|%s", request->by[i]);
	}
	const struct csv_request reading = {.columns = columns, .missing = true};
	const struct csv_table *table = table_input_read(input, &reading, arena);
	if (table == NULL) {
		return false;
	}
	size_t kpi, pair, *by = arena_array(arena, size_t, request->n_by);
	bool good = take_column(input, table, request->value, true, &kpi) &&
		take_column(input, table, request->pair, false, &pair);
	for (size_t i = 0; i < request->n_by; i++) {
		good = good && take_column(input, table, &request->by[i], false, &by[i]);
	}
	if (!good) {
		return false;
	}
	const char **cells = arena_array(arena, const char *, table->n_rows * table->n_columns);
	double *values = arena_array(arena, double, table->n_rows);
	size_t n_rows = 0, n_missing = 0, n_apart = 0; /* n_apart: rows without a group */
	for (size_t row = 0; row < table->n_rows; row++) {
		values[n_rows] = kpi == SIZE_MAX ? 0 : table->cells[row * table->n_columns + kpi];
		bool missing = isnan(values[n_rows]), apart = !missing && has_no_group(table, row, by, request->n_by);
		for (size_t i = 0; i < table->n_columns && !missing && !apart; i++) {
			cells[n_rows * table->n_columns + i] = i == kpi ? "" : level_name(table, row, i, arena);
		}
		n_missing += missing;
		n_apart += apart;
		n_rows += !missing && !apart;
	}
	if (n_missing > 0) {
		table_input_note(input, "left out: %zu row%s without a value in column %s", n_missing,
			n_missing == 1 ? "" : "s", *request->value);
	}
	if (n_apart > 0) {
		table_input_note(input,
			"left out: %zu row%s without a group; if cells were merged, repeat their names in each row", n_apart,
			n_apart == 1 ? "" : "s");
	}
	if (n_rows == 0) {
		return table_input_refuse(input, "column `%s` has no values", *request->value);
	}
	*groups = (struct groups){n_rows, table->n_columns, table->column_names, cells, values};
	for (size_t i = 0; i < request->n_by; i++) {
		if (by[i] != SIZE_MAX && !table_column(table, by[i]).literal) {
			join_spellings(input, groups, cells, by[i], arena);
		}
		if (by[i] != SIZE_MAX && !table_column(table, by[i]).only_empty_is_missing) {
			note_na(input, groups, by[i]);
		}
	}
	if (pair != SIZE_MAX && !table_column(table, pair).literal) {
		join_spellings(input, groups, cells, pair, arena);
	}
	return true;
}
