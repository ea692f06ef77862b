/* Reads the plain numbers of a table file in one pass over its rows, and copies the columns that have other cells. */
#include "csv_reader.h"

#include "base/list_search.h"
#include "base/text.h"
#include "base/unicode.h"
#include "csv_number.h"
#include "notation.h"
#include "tables/cells.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

struct cell {
	const char *text;
	size_t length;
};

const char *csv_add_unit(struct csv *csv, const char *name, const char *unit)
{
	if (heading_read(name).unit != NULL) {
		return name;
	}
	size_t size = strlen(name) + strlen(unit) + 4;
	char *text = arena_alloc(csv->arena, size);
	snprintf(text, size, "%s%s(%s)", name, *name == '\0' ? "" : " ", unit);
	return text;
}

static bool is_listed(const struct name_list *list, const char *text)
{
	return texts_have(list->names, list->n, text);
}

/* A whole number such as -200 also stands for -200.0. Three zeros may be thousands. */
static bool is_listed_gap(const struct csv *csv, const struct name_list *list, const char *text)
{
	const size_t n = strspn(text, "-0123456789");
	const size_t n_zeros = text[n] == '.' || text[n] == ',' ? strspn(text + n + 1, "0") : 0;
	char whole[32];
	if (n == 0 || n >= sizeof(whole) || n_zeros == 0 || n_zeros == 3 || text[n + 1 + n_zeros] != '\0' ||
		csv->rows.statement->exact) {
		return is_listed(list, text);
	}
	snprintf(whole, sizeof(whole), "%.*s", (int)n, text);
	return is_listed(list, text) || is_listed(list, whole);
}

bool csv_cell_is_missing(const struct csv *csv, size_t column, const char *text)
{
	const struct table_statement *statement = csv->rows.statement;
	const struct stated_column *stated = csv->typed[column].stated;
	if (*text == '\0' || (stated != NULL && is_listed(&stated->classes, text))) {
		return *text == '\0';
	}
	if (stated != NULL && stated->missing.names != NULL) {
		return is_listed_gap(csv, &stated->missing, text);
	}
	if (statement->missing.names != NULL || statement->exact) {
		return is_listed_gap(csv, &statement->missing, text);
	}
	return csv_is_missing(text);
}

/* Does a sign follow a number, as in `3+` or `10-20`? No mark between thousands makes such a cell a number. */
static bool is_range(const char *text)
{
	const size_t n = strspn(text, "0123456789., ");
	return n > 0 && (text[n] == '+' || text[n] == '-');
}

const char *csv_describe(struct csv *csv, size_t column, const struct csv_row *row)
{
	const uint32_t cell = csv->columns[column].cell;
	const char *text = cell < row->n ? csv_cell(row, cell) : "", mark = csv->columns[column].mark == ',' ? ',' : '.';
	const struct heading_unit *unit;
	const int n = (int)strlen(text);
	char name[128], problem[140] = "is not a number", sentence[512];
	double number;
	snprintf(name, sizeof(name), "%zu", column + 1);
	if (csv->names != NULL) {
		snprintf(name, sizeof(name), "`%s`", excerpt(csv->names[column]).text);
	}
	if (csv_cell_is_missing(csv, column, text)) {
		snprintf(problem, sizeof(problem), "%s", n == 0 ? "has no value" : "is a missing value");
	} else if (csv->rows.separator != ',' && csv_may_be_thousands(text) && !csv->columns[column].strict) {
		/* 1.2340 has decimals. */
		snprintf(problem, sizeof(problem),
			"is ambiguous: write %.*s%s or %.*s%c%s0, or set `thousands` or `decimal` in `form`", n - 4, text,
			text + n - 3, n - 4, text, mark, text + n - 3);
	} else if (is_range(text)) {
		if (csv->any_columns && csv->names != NULL && csv->typed[column].stated == NULL) {
			snprintf(problem, sizeof(problem),
				"is not a number: if the column has classes, write `{%.50s: class}` in `columns` or --columns",
				cell_as_yaml(csv->names[column]).text);
		}
	} else if (strpbrk(text, "0123456789") && text[strspn(text, "0123456789.,'-+ \xc2\xa0\xe2\x80\xaf\x99")] == '\0' &&
		(csv->columns[column].strict || !csv_number(text, mark, &number))) {
		snprintf(problem, sizeof(problem), "is not a number: write it like 1234%c5%s", mark,
			strchr(text, ' ') != NULL ? ", or two cells with a comma between them" : ", or set `thousands` in `form`");
	} else if (csv_number(text, mark, &number) || csv_quantity(text, mark, &number, &unit)) {
		snprintf(problem, sizeof(problem), "does not have the unit of the column");
	}
	snprintf(sentence, sizeof(sentence), n == 0 ? "line %u: column %s%s %s" : "line %u: column %s: `%s` %s", row->line,
		name, excerpt(text).text, problem);
	return arena_strdup(csv->arena, sentence);
}

/* Versions such as 3.9 and 3.10 differ from numbers in that a 0 at the end counts. */
static void count_decimals(struct csv_column *column, const char *text, size_t length)
{
	const size_t usual = column->decimals;
	const bool as_before = usual > 1 && usual <= length && text[length - usual] == column->mark;
	const char *mark = as_before ? text + length - usual : memchr(text, column->mark, length);
	const size_t decimals = mark == NULL ? 1 : (size_t)(text + length - mark);
	column->changes |= usual != 0 && usual != decimals;
	column->zeros |= decimals > 2 && text[length - 1] == '0';
	column->fractions |= mark != NULL;
	column->decimals = decimals;
}

/* Among decimal commas, a point may begin the decimals too, unless the user has stated the comma. */
static bool has_other_mark(const struct csv_column *column, const char *text)
{
	return column->strict && column->mark == ',' && strchr(text, '.') != NULL;
}

/* Reads a number that has a usual unit in its cell, so that such columns need no texts. */
static bool read_quantity(struct csv *csv, struct csv_column *column, const char *text, double *out)
{
	struct csv_unit *unit = column->unit;
	struct written_number number;
	if (csv->names == NULL || column->wrong != NULL || has_other_mark(column, text) ||
		!csv_has_unit(text, column->mark, out, &number)) {
		return false;
	}
	if (strcmp(number.unit, unit->last_text) != 0) {
		static_assert(sizeof(unit->last_text) == sizeof(number.unit), "each unit fits");
		memcpy(unit->last_text, number.unit, sizeof(number.unit));
		unit->last = heading_unit_spelled(number.unit);
	}
	const struct heading_unit *own = unit->last;
	if (own == NULL || (unit->common != NULL && own->dimension != unit->common->dimension)) {
		return false;
	}
	unit->common = unit->common == NULL ? own : unit->common;
	unit->in_cells = true;
	column->text |= csv->request->texts == TEXTS_WITH_UNITS;
	column->fractions |= column->mark != '\0' && strchr(text, column->mark) != NULL;
	*out = heading_convert(*out, own, unit->common);
	return true;
}

static void read_no_number(struct csv *csv, size_t i, const struct csv_row *row, const char *text)
{
	struct csv_column *column = &csv->columns[i];
	if (column->wrong == NULL && csv_allows_gaps(csv) && csv_cell_is_missing(csv, i, text)) {
		/* The NaN says it all, unless the word may be a name. */
		const bool empty = *text == '\0' || csv->typed[i].only_empty_is_missing;
		column->gaps |= !empty;
		column->text |= !csv->any_columns || (!empty && cell_is_one_of(text, WORDS_MISSING_OR_NAME));
		return;
	}
	column->text = column->text || column->strict || csv->rows.separator == ',' || !csv_may_be_thousands(text);
	column->wrong = column->wrong == NULL ? row : column->wrong;
}

static void read_cell(struct csv *csv, size_t i, const struct csv_row *row, const struct cell *cells, double *out)
{
	struct csv_column *column = &csv->columns[i];
	const struct table_column *typed = &csv->typed[i];
	const char *text = cells[column->cell].text;
	bool number = csv_number(text, column->mark, out) && !has_other_mark(column, text);
	if (number && typed->only_empty_is_missing) {
		number = !csv_cell_is_missing(csv, i, text);
	}
	if (number) {
		const bool has_unit = column->unit_cell > 0 && cells[column->unit_cell - 1].length > 0;
		if (column->unit->bare == NULL && *out != 0 && !has_unit) {
			column->unit->bare = row;
			column->unit->bare_column = i;
		}
		count_decimals(column, text, cells[column->cell].length);
	} else if (typed->type > TYPE_NUMBER || !read_quantity(csv, column, text, out)) {
		read_no_number(csv, i, row, text);
		*out = (double)NAN;
	}
}

/* Lists the cells of a row up to the last column. A short row gets empty ones. */
static void list_cells(const struct csv *csv, const struct csv_row *row, struct cell *cells)
{
	const char *text = csv_cell(row, 0);
	for (uint32_t i = 0; i < csv->n_cells; i++) {
		cells[i] = i < row->n ? (struct cell){text, strlen(text)} : (struct cell){"", 0};
		text += i < row->n ? cells[i].length + 1 : 0;
	}
}

/* A row may lack its last cells where gaps are allowed. Between blanks, any cell may be the one that it lacks. */
static bool check_length(struct csv *csv, const struct csv_row *row)
{
	const uint32_t n = row->n > csv->n_cells ? csv_width(row) : row->n;
	const bool may_be_short = csv->request->missing && csv->rows.separator != ' ' && !csv->rows.statement->exact;
	if (n <= csv->n_cells && (row->n >= csv->n_cells || may_be_short)) {
		return true;
	}
	const struct csv_row *last = csv->first + csv->table->n_rows - 1;
	if (row == csv->first && n == csv->n_cells + 1 && last->n == n && row->quoted && csv->types->header_line > 0) {
		return csv_fail(csv, row,
			"the row has %u cells, but the header has %u: if the first cells name the rows, put a heading such as `row` before the others",
			n, csv->n_cells);
	}
	return csv_fail(csv, row, "the row has %u cell%s, but the %s has %u%s", n, n == 1 ? "" : "s",
		csv->types->header_line == 0 ? "first row" : "header", csv->n_cells,
		n > csv->n_cells && csv->rows.separator == ','
			? ": write decimal commas as points, and texts with commas in quotes"
			: "");
}

static bool read_numbers(struct csv *csv, struct cell *cells)
{
	struct csv_table *table = csv->table;
	uint32_t *lines = arena_array(csv->arena, uint32_t, table->n_rows), short_line = 0;
	size_t n_short = 0;
	for (size_t i = 0; i < table->n_rows; i++) {
		const struct csv_row *row = &csv->first[i];
		if (row->n != csv->n_cells && !check_length(csv, row)) {
			return false;
		}
		if (row->n < csv->n_cells && n_short++ == 0) {
			short_line = row->line;
		}
		lines[i] = row->line;
		list_cells(csv, row, cells);
		for (size_t k = 0; k < table->n_columns; k++) {
			read_cell(csv, k, row, cells, &csv->cells[i * table->n_columns + k]);
		}
	}
	if (n_short > 0) {
		text_add_note(csv->notes->note,
			"%zu row%s too few cells, the first in line %u: the missing cells are read "
			"as empty",
			n_short, n_short == 1 ? " has" : "s have", short_line);
	}
	table->lines = lines;
	return true;
}

/* Are there two sources that differ only in leading zeros? */
static bool has_padded_namesakes(struct csv *csv, size_t i)
{
	if (csv->request->source == NULL || csv->names == NULL ||
		!unicode_same_folded(csv->request->source, csv->names[i])) {
		return false;
	}
	struct name_index written = {0}, bare = {0};
	for (const struct csv_row *row = csv->first; row < csv->first + csv->table->n_rows; row++) {
		const char *text = csv->columns[i].cell < row->n ? csv_cell(row, csv->columns[i].cell) : "";
		name_index_add(&written, text, &csv->scratch);
		name_index_add(&bare, text + strspn(text, "0"), &csv->scratch);
	}
	return bare.n < written.n;
}

static bool needs_texts(struct csv *csv, size_t i)
{
	const struct csv_column *column = &csv->columns[i];
	const enum table_type type = csv->typed[i].type;
	if (column->text || csv->request->texts == TEXTS_OF_ALL ||
		(type > TYPE_NUMBER && (type != TYPE_TIME || column->wrong != NULL))) {
		return true;
	}
	/* Whole numbers may be names, among which NA is one too. */
	return type != TYPE_NUMBER && column->unit_cell == 0 &&
		((column->changes && column->zeros) || (column->gaps && !column->fractions) || has_padded_namesakes(csv, i));
}

/* Copies a text. Equal ones share their memory, as long as the column has few. */
static const char *copy_text(struct csv *csv, size_t i, const char *cell, struct name_index *known)
{
	struct csv_column *column = &csv->columns[i];
	if (csv->typed[i].only_empty_is_missing && csv_cell_is_missing(csv, i, cell)) {
		return "";
	}
	cell = csv->rows.statement->exact ? cell : text_of_cell(cell);
	const bool names_groups = column->unit->in_cells && csv->request->texts == TEXTS_WITH_UNITS;
	const bool converts = column->mark == ',' && !names_groups && csv->unreadable[i] == NULL &&
		csv->typed[i].type <= TYPE_NUMBER;
	if (converts || known->n > CLASSES_GUESSED_MAX) {
		char *text = arena_strdup(csv->arena, cell), *comma = converts ? strchr(text, ',') : NULL;
		if (comma != NULL) {
			*comma = '.';
		}
		return text;
	}
	const uint32_t number = name_index_add(known, cell, csv->arena);
	column->n_texts = known->n;
	return known->names[number];
}

static void copy_texts(struct csv *csv, struct cell *cells)
{
	struct csv_table *table = csv->table;
	struct name_index *known = arena_array(&csv->scratch, struct name_index, table->n_columns);
	bool any = false;
	csv->texts = arena_array(csv->arena, const char **, table->n_columns);
	for (size_t i = 0; i < table->n_columns; i++) {
		csv->texts[i] = needs_texts(csv, i) ? arena_array(csv->arena, const char *, table->n_rows) : NULL;
		any |= csv->texts[i] != NULL;
	}
	for (size_t row = 0; row < table->n_rows && any; row++) {
		list_cells(csv, &csv->first[row], cells);
		for (size_t i = 0; i < table->n_columns; i++) {
			if (csv->texts[i] != NULL) {
				csv->texts[i][row] = copy_text(csv, i, cells[csv->columns[i].cell].text, &known[i]);
			}
		}
	}
	table->texts = any ? (const char *const *const *)csv->texts : NULL;
}

/* Is the first filled cell of the column a number, in any notation, or a missing value? */
static bool begins_with_value(const struct csv *csv, size_t i)
{
	const uint32_t cell = csv->columns[i].cell;
	for (const struct csv_row *row = csv->first; row < csv->first + csv->table->n_rows; row++) {
		const char *text = cell < row->n ? csv_cell(row, cell) : "";
		struct written_number number;
		if (*text != '\0') {
			return csv_is_value(text, true) || (number_split(text, NULL, &number) && *number.unit == '\0');
		}
	}
	return false;
}

/* Sets the marks and the unit that the cells of each column are read with. */
static void prepare_columns(struct csv *csv, struct csv_unit *units)
{
	const struct csv_table *table = csv->table;
	const bool matrix = csv->request->form == CSV_MATRIX;
	for (size_t i = 0; i < table->n_columns; i++) {
		const struct table_column *typed = &csv->typed[i];
		const char *name = csv->names != NULL ? csv->names[i] : "";
		units[i].stated = typed->unit != NULL ? typed->unit : heading_read(matrix ? table->corner : name).unit;
		units[i].common = units[i].stated;
		csv->columns[i].unit = &units[matrix ? 0 : i];
		csv->columns[i].strict = typed->marks.decimal != '\0';
		csv->columns[i].mark = csv->columns[i].strict ? typed->marks.decimal : csv->rows.mark;
	}
	/* A column `unit` belongs to the column before it or, if that has no numbers, to the next. In an exact table, it
	 * does so only if nothing is stated about it. */
	const bool may_have_units = csv->names != NULL && !matrix;
	for (size_t i = 0; i < table->n_columns && may_have_units; i++) {
		const struct heading heading = heading_read(csv->names[i]);
		const char *names = csv->request->names;
		if (!heading_ends_with(&heading, "unit") || (names != NULL && unicode_same_folded(names, csv->names[i])) ||
			(csv->rows.statement->exact && csv->typed[i].stated != NULL)) {
			continue;
		}
		const size_t of = i > 0 && begins_with_value(csv, i - 1) ? i - 1 : i + 1;
		if (of < table->n_columns && (units[of].stated == NULL || csv->typed[of].unit != NULL)) {
			csv->columns[of].unit_cell = csv->columns[i].cell + 1;
		}
	}
}

bool csv_read_cells(struct csv *csv)
{
	struct csv_table *table = csv->table;
	assert(table->n_columns > 0);
	struct csv_unit *units = arena_array(&csv->scratch, struct csv_unit, table->n_columns);
	struct cell *cells = arena_array(&csv->scratch, struct cell, csv->n_cells);
	table->n_rows = (size_t)(csv->rows.rows + csv->rows.n - csv->first);
	/* The limit on the file's size does not bound the cells of short rows. */
	if (table->n_rows > CSV_BYTES_MAX / table->n_columns) {
		return csv_fail(csv, csv->first, "the table has more than %u cells", CSV_BYTES_MAX);
	}
	table->cells = csv->cells = arena_array(csv->arena, double, table->n_rows * table->n_columns);
	table->unreadable = csv->unreadable = arena_array(csv->arena, const char *, table->n_columns);
	table->column_names = csv->names;
	prepare_columns(csv, units);
	if (!read_numbers(csv, cells)) {
		return false;
	}
	for (size_t i = 0; i < table->n_columns; i++) {
		const struct csv_unit *unit = &units[i];
		if (unit->in_cells) {
			const char **heading = csv->request->form == CSV_MATRIX ? &table->corner : &csv->names[i];
			*heading = csv_add_unit(csv, *heading, unit->common->name);
		}
		if (unit->in_cells && unit->stated == NULL) {
			struct csv_column *column = &csv->columns[unit->bare_column];
			column->wrong = column->wrong == NULL ? unit->bare : column->wrong;
		}
		csv->unreadable[i] = csv->columns[i].wrong != NULL ? csv_describe(csv, i, csv->columns[i].wrong) : NULL;
	}
	copy_texts(csv, cells);
	return true;
}
