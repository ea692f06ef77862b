/* Converts the numbers of a column by a column `unit` beside it, which gives each row its own unit. */
#include "csv_reader.h"

#include "base/text.h"
#include "base/unicode.h"
#include "csv_number.h"
#include "notation.h"
#include "tables/take_columns.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>

#define UNITS_COMPARED 16

/* The unit that column k gives to the number in column i; NULL: there is no number, or it needs no such unit. */
static const char *unit_beside(struct csv *csv, size_t row, size_t i, size_t k)
{
	const struct csv_column *column = &csv->columns[i];
	const double value = *csv_number_at(csv, row, i);
	struct written_number number;
	if (isnan(value) || (value == 0 && *csv->texts[k][row] == '\0')) {
		return NULL;
	}
	const bool has_own = (column->text || column->unit->in_cells) &&
		number_split(csv_cell(&csv->first[row], column->cell), NULL, &number) && number.unit[0] != '\0';
	return has_own ? NULL : csv->texts[k][row];
}

/* The first rows of each kind in a column of units. The number of rows: there is none. */
struct unit_rows {
	size_t first, other; /* with a unit, and with another one than that */
	size_t bare, misfit; /* without a unit, and with one that cannot be converted */
	const struct heading_unit *to;
	bool any_usual; /* some unit is one that keys ask for, such as ms */
};

static struct unit_rows find_unit_rows(struct csv *csv, size_t i, size_t k)
{
	const struct heading_unit *own = csv->typed[i].unit;
	const size_t n = csv->table->n_rows;
	struct unit_rows rows = {n, n, n, n, own != NULL && own->dimension != UNIT_OTHER ? own : NULL};
	for (size_t row = 0; row < n; row++) {
		const char *text = unit_beside(csv, row, i, k);
		if (text == NULL || (rows.first < n && strcmp(text, csv->texts[k][rows.first]) == 0)) {
			continue;
		}
		if (*text == '\0') {
			rows.bare = rows.bare == n ? row : rows.bare;
			continue;
		}
		const struct heading_unit *unit = csv_unit_spelled(csv, text);
		rows.other = rows.first < n && rows.other == n ? row : rows.other;
		rows.first = rows.first == n ? row : rows.first;
		rows.to = rows.to == NULL && row == rows.first ? unit : rows.to;
		rows.any_usual |= unit != NULL && unit->dimension < UNIT_OTHER;
		if (rows.misfit == n && (unit == NULL || rows.to == NULL || !units_agree(unit, rows.to))) {
			rows.misfit = row;
		}
	}
	return rows;
}

/* Readers that need a unit refuse the column, unless the table is exact, and others tell its doubt. */
static void doubt_units(struct csv *csv, size_t i, size_t k, const struct unit_rows *rows)
{
	struct table_column *typed = &csv->typed[i];
	const size_t n = csv->table->n_rows;
	const size_t row = rows->misfit == rows->first && rows->other < n ? rows->other : rows->misfit;
	const bool in_cells = csv->columns[i].unit->in_cells;
	const bool differ = row < n && (rows->other < n || in_cells || rows->any_usual);
	if (!differ && (rows->bare == n || rows->first == n)) {
		return;
	}
	const char *doubt = csv_describe(csv, i, &csv->first[differ ? row : rows->bare]);
	csv->unreadable[i] = (rows->any_usual && !csv->rows.statement->exact) || in_cells ? doubt : NULL;
	if (differ && rows->other < n) {
		doubt = csv_sentence(csv,
			"column `%s` mixes the units `%s` and `%s` (see line %u), but its numbers are compared without "
			"conversion. Correct the unit, or use only rows of one quantity",
			excerpt(typed->written).text, excerpt(csv->texts[k][rows->first]).text, excerpt(csv->texts[k][row]).text,
			csv->first[row].line);
	}
	typed->doubt = typed->doubt == NULL ? doubt : typed->doubt;
	typed->row_units = ROW_UNITS_UNFIT;
}

/* Converts the numbers of column i from the units in column k. False: they stay as they are. */
static bool convert_by_column(struct csv *csv, size_t i, size_t k)
{
	struct table_column *typed = &csv->typed[i];
	const size_t n = csv->table->n_rows;
	const struct unit_rows rows = find_unit_rows(csv, i, k);
	doubt_units(csv, i, k, &rows);
	if (rows.misfit < n || rows.first == n) {
		return false;
	}
	for (size_t row = rows.first; row < n; row++) {
		const char *text = unit_beside(csv, row, i, k);
		double *number = csv_number_at(csv, row, i);
		if (text != NULL && *text != '\0') {
			*number = unit_convert(*number, csv_unit_spelled(csv, text), rows.to);
		}
	}
	if (typed->unit != rows.to) {
		csv_set_unit(csv, typed, rows.to->name, UNIT_FROM_CELLS);
	}
	if (rows.other < n && typed->row_units == ROW_UNITS_ALIKE) {
		typed->row_units = ROW_UNITS_CONVERTED;
	}
	csv->typed[k].gives_units = true;
	return true;
}

/* Are the numbers of column `other` close to those of column i only if the units in column k are theirs too? */
static bool shares_units(struct csv *csv, size_t other, size_t i, size_t k)
{
	const struct heading heading = heading_read(csv->names[other]);
	double size = 0, as_written = 0, converted = 0;
	for (size_t row = 0; row < csv->table->n_rows; row++) {
		const double value = *csv_number_at(csv, row, other), beside = *csv_number_at(csv, row, i);
		const struct heading_unit *unit = csv_unit_spelled(csv, csv->texts[k][row]);
		if (!isnan(value) && (unit == NULL || !units_agree(unit, csv->typed[i].unit))) {
			return false;
		}
		if (!isnan(value) && !isnan(beside)) {
			size += fabs(beside);
			as_written += fabs(value - beside);
			converted += fabs(unit_convert(value, unit, csv->typed[i].unit) - beside);
		}
	}
	return 5 * converted < size && 2 * converted < as_written && !heading_identifies(&heading) &&
		!column_is_time(csv->table, other);
}

/* The units may be meant for other numbers than those of column i too. Only a column that is just called `unit` converts
 * them, and one such as `time_unit` leaves them in doubt. */
static void convert_other_numbers(struct csv *csv, size_t i, size_t k)
{
	const bool may_convert = heading_read(csv->names[k]).n_words == 1;
	for (size_t other = 0; other < csv->table->n_columns; other++) {
		struct table_column *typed = &csv->typed[other];
		if (typed->type != TYPE_NUMBER || typed->unit != NULL || typed->doubt != NULL ||
			csv->columns[other].unit_cell != 0 || column_is_stated(csv->table, other, TYPE_NUMBER)) {
			continue;
		}
		const bool shares = may_convert && shares_units(csv, other, i, k);
		if (shares) {
			csv_set_unit(csv, typed, csv->typed[i].unit->name, UNIT_FROM_CELLS);
			convert_by_column(csv, other, k);
		}
		typed->doubt = csv_sentence(csv,
			shares
				? "column `%s` is converted with the units in `%s`, just like column `%s`. If that is wrong, set its "
				  "`type` in `columns`"
				: "column `%s` is not converted, since the units in `%s` apply only to column `%s`. Put a column of "
				  "units after it too, or set its `type` in `columns` if it needs no unit",
			excerpt(typed->written).text, excerpt(csv->typed[k].written).text, excerpt(csv->typed[i].written).text);
	}
}

/* The unit of a cell such as `ms` or `ms/op`; NULL: it is none. */
static const struct heading_unit *leading_unit(const char *text)
{
	char first[32];
	snprintf(first, sizeof(first), "%.*s", (int)strcspn(text, "/"), text);
	return unit_spelled(text) != NULL ? unit_spelled(text) : unit_spelled(first);
}

/* Are all cells of column k units, of which two differ for one quantity? Writes these two. */
static bool has_different_units(const struct csv *csv, size_t k, const char *two[2])
{
	struct arena scratch = {0};
	struct name_index texts = {0};
	bool are_units = true;
	two[0] = two[1] = NULL;
	for (size_t row = 0; row < csv->table->n_rows && are_units && texts.n < UNITS_COMPARED; row++) {
		const char *text = csv->texts[k][row];
		if (*text == '\0' || name_index_find(&texts, text) != NO_NAME) {
			continue;
		}
		const struct heading_unit *unit = leading_unit(text);
		are_units = unit != NULL;
		for (size_t before = 0; before < row && are_units && two[0] == NULL; before++) {
			const struct heading_unit *other = leading_unit(csv->texts[k][before]);
			if (other != NULL && other != unit && units_agree(unit, other)) {
				two[0] = csv->texts[k][before];
				two[1] = text;
			}
		}
		name_index_add(&texts, text, &scratch);
	}
	arena_finish(&scratch);
	return are_units && two[0] != NULL;
}

/* Is column k headed as a unit, with two different cells? Writes these two, which need not be known units. */
static bool has_different_cells(const struct csv *csv, size_t k, const char *two[2])
{
	const struct heading heading = heading_read(csv->names[k]);
	const char *names = csv->request->names;
	if (csv->typed[k].type == TYPE_NUMBER || !heading_ends_with(&heading, "unit") ||
		(names != NULL && unicode_same_folded(names, csv->names[k]))) {
		return false;
	}
	two[0] = "";
	for (size_t row = 0; row < csv->table->n_rows; row++) {
		two[1] = csv->texts[k][row];
		if (csv_is_missing(two[1])) {
			continue;
		}
		if (*two[0] == '\0') {
			two[0] = two[1];
		} else if (strcmp(two[0], two[1]) != 0) {
			return true;
		}
	}
	return false;
}

/* Units that have converted nothing may be meant for any column of plain numbers, whatever their heading is. */
static void doubt_unused_units(struct csv *csv, size_t k)
{
	const char *two[2];
	if (csv->names == NULL || csv->texts[k] == NULL || csv->typed[k].gives_units || csv->typed[k].stated != NULL ||
		!(has_different_units(csv, k, two) || has_different_cells(csv, k, two))) {
		return;
	}
	for (size_t i = 0; i < csv->table->n_columns; i++) {
		struct table_column *typed = &csv->typed[i];
		const struct heading heading = heading_read(csv->names[i]);
		if (typed->type == TYPE_NUMBER && typed->unit == NULL && typed->doubt == NULL &&
			!heading_identifies(&heading) && !column_is_stated(csv->table, i, TYPE_NUMBER)) {
			typed->doubt = csv_sentence(csv,
				"the numbers of `%s` are not converted, although column `%s` lists the units `%s` and `%s`. Convert "
				"the numbers yourself, or set their `type` in `columns` if they need no unit",
				excerpt(typed->written).text, excerpt(csv->typed[k].written).text, excerpt(two[0]).text,
				excerpt(two[1]).text);
		}
	}
}

void csv_use_unit_columns(struct csv *csv)
{
	const size_t n = csv->table->n_columns;
	for (size_t i = 0; i < n; i++) {
		if (csv->columns[i].unit_cell == 0 || csv->typed[i].type != TYPE_NUMBER || csv->unreadable[i] != NULL) {
			continue;
		}
		const size_t k = i + 1 < n && csv->columns[i + 1].cell + 1 == csv->columns[i].unit_cell ? i + 1 : i - 1;
		assert(k < n && csv->columns[k].cell + 1 == csv->columns[i].unit_cell);
		if (csv->texts[k] == NULL || !convert_by_column(csv, i, k)) {
			continue;
		}
		if (csv->typed[i].unit->dimension < UNIT_OTHER && !csv->rows.statement->exact) {
			csv->names[i] = csv_add_unit(csv, csv->names[i], csv->typed[i].unit->name);
		}
		if (csv->typed[i].row_units == ROW_UNITS_CONVERTED) {
			convert_other_numbers(csv, i, k);
		}
	}
	for (size_t k = 0; k < n; k++) {
		doubt_unused_units(csv, k);
	}
}
