/* Decides the type and the unit of each column: as the user states them, or else by the cells and the heading. */
#include "csv_reader.h"

#include "base/format_into.h"
#include "base/text.h"
#include "base/unicode.h"
#include "csv_number.h"
#include "dates.h"
#include "notation.h"
#include "tables/cells.h"
#include "tables/take_columns.h"
#include "tables/times.h"

#include <assert.h>
#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

const char *const table_type_names[N_TYPES] = {"empty", "number", "class", "time", "text", "boolean", "duration"};

struct table_column table_column(const struct csv_table *table, size_t column)
{
	assert(column < table->n_columns);
	if (table->types != NULL) {
		return table->types->columns[column];
	}
	const char *name = table->column_names == NULL ? "" : table->column_names[column];
	return (struct table_column){.written = name, .name = name, .stem = name, .type = TYPE_NUMBER, .unit_text = ""};
}

struct heading table_heading(const struct csv_table *table, size_t column)
{
	const struct table_column typed = table_column(table, column);
	struct heading heading = heading_read(table->column_names == NULL ? "" : table->column_names[column]);
	if (typed.unit_origin >= UNIT_FROM_CELLS) {
		heading.unit = typed.unit;
		heading.multiple[0] = '\0';
	}
	return heading;
}

bool column_is_stated(const struct csv_table *table, size_t column, enum table_type type)
{
	const struct table_column typed = table_column(table, column);
	return typed.stated != NULL && typed.stated->type != TYPE_UNKNOWN && typed.type == type;
}

const char *csv_sentence(struct csv *csv, const char *format, ...)
{
	char text[400];
	FORMAT_INTO(text, sizeof(text), format);
	return arena_strdup(csv->arena, text);
}

/* --- Units --- */

const struct heading_unit *csv_unit_spelled(struct csv *csv, const char *text)
{
	const uint32_t known = name_index_find(&csv->unit_texts, text);
	const struct heading_unit *unit = known != NO_NAME ? csv->units[known] : unit_spelled(text);
	if (known == NO_NAME && csv->unit_texts.n < UNITS_REMEMBERED) {
		csv->units[name_index_add(&csv->unit_texts, text, &csv->scratch)] = unit;
	}
	return unit;
}

/* A unit that is not known is one of its own. */
static const struct heading_unit *unit_called(struct csv *csv, const char *text)
{
	const struct heading_unit *known = unit_spelled(text);
	if (known != NULL) {
		return known;
	}
	struct heading_unit *unit = arena_new(csv->arena, struct heading_unit);
	*unit = (struct heading_unit){arena_strdup(csv->arena, text), UNIT_OTHER, 1, ""};
	return unit;
}

void csv_set_unit(struct csv *csv, struct table_column *typed, const char *text, enum unit_origin origin)
{
	typed->unit = unit_called(csv, text);
	typed->unit_text = arena_strdup(csv->arena, text);
	typed->unit_origin = origin;
}

/* The bracket that opens the end of `air (K)` or `air[K]`; NULL: there is none. */
static const char *last_bracket(const char *name)
{
	const size_t n = strlen(name);
	if (n == 0 || strchr(")]", name[n - 1]) == NULL) {
		return NULL;
	}
	const char *open = strrchr(name, name[n - 1] == ']' ? '[' : '(');
	return open == name || open == name + n - 2 ? NULL : open;
}

/* `Binance US` is not in microseconds, but `DELAY_US` is. */
static bool ends_with_country(const char *name)
{
	const char *last = strrchr(name, 'U');
	return last != NULL && (strcmp(last, "US") == 0 || strcmp(last, "US)") == 0) &&
		strpbrk(name, "abcdefghijklmnopqrstuvwxyz") != NULL;
}

/* Finds the stem of the name, and its unit unless the column has one. */
static void read_name(struct csv *csv, size_t i)
{
	struct table_column *typed = &csv->typed[i];
	const char *name = csv->names == NULL ? "" : csv->names[i], *open = last_bracket(name);
	typed->stem = name;
	if (ends_with_country(name)) {
		return;
	}
	if (open != NULL) {
		char *stem = arena_strdup(csv->arena, name), *inside = stem + (open - name) + 1;
		inside[strlen(inside) - 1] = '\0';
		/* `f(x)` has no unit. */
		if (open[-1] == ' ' || unit_spelled(inside) != NULL) {
			inside[open[-1] == ' ' ? -2 : -1] = '\0';
			typed->stem = stem;
		}
		const bool is_number = inside[strspn(inside, "0123456789")] == '\0'; /* `probe [2]` is the second probe */
		if (typed->stem == stem && typed->unit == NULL && !is_number) {
			csv_set_unit(csv, typed, strcmp(inside, "in") == 0 ? "inch" : inside, UNIT_FROM_BRACKETS);
		}
	}
	if (typed->unit_origin == UNIT_FROM_BRACKETS && csv->columns[i].unit->in_cells) {
		typed->unit_origin = UNIT_FROM_CELLS;
	}
	const struct heading heading = heading_read(name);
	if (typed->unit == NULL && heading.unit != NULL && heading.n_words > 1 && heading.aside[heading.n_words - 1] &&
		!csv->rows.statement->exact) {
		typed->unit = heading.unit;
		typed->unit_text = heading.unit->name;
		typed->unit_origin = UNIT_FROM_WORD;
	}
}

/* --- The statement --- */

/* The column that a statement means: that with exactly this name, or else with another spelling of it. */
static size_t find_column(const struct csv *csv, const struct name_index *index, const char *name)
{
	const uint32_t exact = name_index_find(index, name);
	if (exact != NO_NAME || csv->rows.statement->exact) {
		return exact == NO_NAME ? NO_COLUMN : exact;
	}
	for (size_t i = 0; i < csv->table->n_columns; i++) {
		if (strcmp(csv->typed[i].written, name) == 0) {
			return i;
		}
	}
	for (size_t i = 0; i < csv->table->n_columns; i++) {
		const char *open = last_bracket(index->names[i]);
		if (open != NULL && open[-1] == ' ' && strlen(name) + 1 == (size_t)(open - index->names[i]) &&
			strncmp(index->names[i], name, strlen(name)) == 0) {
			return i;
		}
	}
	return column_called(&(struct csv_table){.n_columns = index->n, .column_names = index->names}, name);
}

static bool refuse_name(struct csv *csv, const struct name_index *index, const char *name)
{
	char *error = csv->notes->error;
	int n = snprintf(error, 256, "has no column `%s`, which `columns` names; it has ", excerpt(name).text);
	for (uint32_t i = 0; i < index->n && n < 256; i++) {
		const bool fits = n + strlen(excerpt(index->names[i]).text) < 240;
		n += fits ? snprintf(error + n, 256 - (size_t)n, "%s`%s`", i == 0 ? "" : ", ", excerpt(index->names[i]).text)
				  : 256 + snprintf(error + n, 256 - (size_t)n, " and more");
	}
	return false;
}

/* Completes the marks of a column by those of the table. A mark between thousands implies the other one before decimals. */
static struct number_marks marks_of(const struct number_marks *own, const struct number_marks *all)
{
	struct number_marks marks = own->decimal != '\0' || own->thousands != NULL ? *own : *all;
	if (marks.thousands == NULL && all->thousands != NULL && *all->thousands != marks.decimal) {
		marks.thousands = all->thousands;
	}
	if (marks.decimal == '\0' && marks.thousands != NULL) {
		const bool comma = *marks.thousands == '.' || (*marks.thousands != ',' && all->decimal == ',');
		marks.decimal = comma ? ',' : '.';
	}
	return marks;
}

static void apply_statement(struct csv *csv, struct table_column *typed)
{
	static const struct stated_column nothing;
	const struct table_statement *statement = csv->rows.statement;
	const struct stated_column *stated = typed->stated != NULL ? typed->stated : &nothing;
	typed->type = stated->type;
	typed->marks = marks_of(&stated->marks, &statement->marks);
	typed->literal = statement->exact || stated->classes.n > 0;
	typed->only_empty_is_missing = typed->literal || stated->missing.names != NULL || statement->missing.names != NULL;
	if (stated->unit != NULL) {
		csv_set_unit(csv, typed, stated->unit, UNIT_FROM_STATEMENT);
	}
}

bool csv_find_stated(struct csv *csv)
{
	const struct table_statement *statement = csv->rows.statement;
	const size_t n = csv->table->n_columns;
	struct name_index index = {0};
	csv->types->columns = csv->typed = arena_array(csv->arena, struct table_column, n);
	if (csv->request->form == CSV_MATRIX && statement->n_columns > 0) {
		snprintf(csv->notes->error, 256, "is a matrix, whose columns are all alike: state `form` instead of `columns`");
		return false;
	}
	for (size_t i = 0; i < n; i++) {
		const char *name = csv->names != NULL ? csv->names[i] : csv_sentence(csv, "%zu", i + 1);
		const uint32_t cell = csv->columns[i].cell;
		const bool above_unit = csv->top != NULL && cell < csv->top->n && *csv_cell(csv->top, cell) != '\0';
		csv->typed[i].written = above_unit ? arena_strdup(csv->arena, csv_cell(csv->top, cell)) : name;
		csv->typed[i].name = name;
		csv->typed[i].unit_text = "";
		if (statement->n_columns > 0) {
			name_index_add(&index, name, &csv->scratch);
		}
	}
	for (const struct stated_column *stated = statement->columns;
		 stated != NULL && stated < statement->columns + statement->n_columns; stated++) {
		const size_t i = find_column(csv, &index, stated->name);
		if (i == NO_COLUMN) {
			return refuse_name(csv, &index, stated->name);
		}
		if (csv->typed[i].stated != NULL) {
			snprintf(csv->notes->error, 256, "has a column that `columns` names twice, as `%s` and as `%s`",
				excerpt(csv->typed[i].stated->name).text, excerpt(stated->name).text);
			return false;
		}
		csv->typed[i].stated = stated;
	}
	for (size_t i = 0; i < n; i++) {
		apply_statement(csv, &csv->typed[i]);
	}
	return true;
}

/* --- Numbers with marks and units --- */

/* What the cells of a column show if they are read as numbers with certain marks. */
struct trial {
	size_t misfit;                   /* the first row that is no such number; the number of rows: none */
	size_t marked;                   /* the first row with a point or a comma; the number of rows: none */
	const struct heading_unit *unit; /* of all numbers; NULL: none */
	char unit_text[32];              /* in the first cell that has one */
	size_t bare;                     /* the first row without a unit, except 0; the number of rows: none */
	bool attached, grouped, bracketed;
	bool unit_is_guess; /* it is the last word of the heading, which may be a name, as in `Station S` */
};

static bool is_no_value(const struct csv *csv, size_t i, const char *text)
{
	const struct name_list *more = &csv->rows.statement->more_missing;
	bool missing = csv->typed[i].only_empty_is_missing ? *text == '\0' : csv_is_missing(text);
	for (size_t k = 0; k < more->n && !missing; k++) {
		missing = unicode_same_folded(text, more->names[k]);
	}
	return missing;
}

/* Is the sign known to belong to another currency than this code? */
static bool is_other_currency(const char *sign, const char *code)
{
	static const char *const signs[][2] = {{"USD", "$"}, {"EUR", "€"}, {"GBP", "£"}};
	for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++) {
		if (strcasecmp(code, signs[i][0]) == 0) {
			return strstr(sign, signs[i][1]) == NULL;
		}
	}
	return false;
}

/* Converts a number from the unit in its cell to that of the column. The first such unit is the column's if it has none. */
static bool convert_cell(struct csv *csv, struct trial *trial, const char *unit, double *value)
{
	if (trial->unit_text[0] == '\0') {
		snprintf(trial->unit_text, sizeof(trial->unit_text), "%s", unit);
		const struct heading_unit *first = unit_called(csv, unit);
		if (trial->unit == NULL || (trial->unit_is_guess && !units_agree(first, trial->unit))) {
			trial->unit = first;
		}
	}
	if (strcmp(unit, trial->unit->name) == 0) {
		return true;
	}
	const struct heading_unit *own = csv_unit_spelled(csv, unit);
	if (own != NULL && units_agree(own, trial->unit)) {
		*value = unit_convert(*value, own, trial->unit);
		return true;
	}
	/* `$5` may stand under `price (USD)`. */
	return own == NULL && trial->unit->dimension == UNIT_OTHER && strcmp(unit, trial->unit_text) == 0 &&
		!isalpha((unsigned char)*unit) && isalpha((unsigned char)*trial->unit->name) &&
		!is_other_currency(unit, trial->unit->name);
}

/* Reads the column with these marks. With `keep`, the numbers replace those of the table. */
static struct trial try_marks(struct csv *csv, size_t i, struct number_marks marks, bool keep)
{
	const struct table_column *typed = &csv->typed[i];
	const size_t n = csv->table->n_rows;
	struct trial trial = {.marked = n, .bare = n, .unit_is_guess = typed->unit_origin == UNIT_FROM_WORD};
	/* Unknown words in brackets may be labels, as in `price (Kraken)`. */
	if (typed->unit_origin == UNIT_FROM_STATEMENT || (typed->unit != NULL && typed->unit->dimension != UNIT_OTHER)) {
		trial.unit = typed->unit;
	}
	for (; trial.misfit < n; trial.misfit++) {
		const size_t row = trial.misfit;
		const char *text = csv->texts[i][row];
		struct written_number number;
		double value = NAN;
		if (!number_split(text, typed->unit_text, &number) || !number_value(&number, marks, &value)) {
			if (!is_no_value(csv, i, text)) {
				break;
			}
			number = (struct written_number){0};
			value = NAN;
		}
		if (number.unit[0] != '\0' && !convert_cell(csv, &trial, number.unit, &value)) {
			break;
		}
		if (number.unit[0] == '\0' && fabs(value) > 0 && trial.bare == n) {
			trial.bare = row;
		}
		if (trial.marked == n && strpbrk(number.numeral, ".,") != NULL) {
			trial.marked = row;
		}
		trial.attached |= number.attached;
		trial.bracketed |= number.bracketed && number.unit[0] == '\0';
		trial.grouped |= marks.thousands != NULL && strchr(number.numeral, *marks.thousands) != NULL;
		if (keep) {
			*csv_number_at(csv, row, i) = value;
		}
	}
	return trial;
}

/* A blank or an apostrophe between digits; NULL: there is none. */
static const char *rare_thousands(const struct csv *csv, size_t i)
{
	for (size_t row = 0; row < csv->table->n_rows; row++) {
		struct written_number number;
		if (number_split(csv->texts[i][row], csv->typed[i].unit_text, &number)) {
			const char *mark = strpbrk(number.numeral, " '");
			if (mark != NULL) {
				return *mark == ' ' ? " " : "'";
			}
		} else if (!is_no_value(csv, i, csv->texts[i][row])) {
			break;
		}
	}
	return NULL;
}

static void take_numbers(struct csv *csv, size_t i, struct number_marks marks)
{
	struct table_column *typed = &csv->typed[i];
	const struct trial trial = try_marks(csv, i, marks, true);
	assert(trial.misfit == csv->table->n_rows);
	if (trial.unit != NULL && trial.unit != typed->unit) {
		csv_set_unit(csv, typed, trial.unit_text, UNIT_FROM_CELLS);
	}
	typed->type = TYPE_NUMBER;
	typed->marks = (struct number_marks){marks.decimal, trial.grouped ? marks.thousands : NULL};
	csv->unreadable[i] = NULL;
	for (size_t row = 0; row < csv->table->n_rows && !csv_allows_gaps(csv); row++) {
		if (isnan(*csv_number_at(csv, row, i))) {
			csv->unreadable[i] = csv_describe(csv, i, &csv->first[row]);
			break;
		}
	}
}

/* Does another column have plain numbers with decimals, which show the mark of the file? */
static bool shows_mark(const struct csv *csv)
{
	bool shown = false;
	for (size_t i = 0; i < csv->table->n_columns && !csv->rows.mark_is_guess; i++) {
		shown = shown || (csv->columns[i].fractions && csv->columns[i].wrong == NULL);
	}
	return shown;
}

static void doubt_marks(struct csv *csv, size_t i, size_t row, bool is_thousands)
{
	const char *text = csv_cell(&csv->first[row], csv->columns[i].cell), *mark = strpbrk(text, ".,");
	assert(mark != NULL);
	csv->typed[i].doubt = csv_sentence(csv,
		"line %u, column `%s`: the %s in `%s` is assumed to %s. To confirm or change this, set `thousands: \"%c\"` "
		"or `decimal: \"%c\"` in `form` or `columns`",
		csv->first[row].line, excerpt(csv->typed[i].written).text, *mark == ',' ? "comma" : "point", excerpt(text).text,
		is_thousands ? "separate thousands" : "begin the decimals", *mark, *mark);
}

static void doubt_words(struct csv *csv, size_t i, size_t row, const char *reading)
{
	csv->typed[i].doubt = csv_sentence(csv,
		"line %u, column `%s`: cells such as `%s` are read as %s. To confirm or change this, set the column's `type` "
		"in `columns`",
		csv->first[row].line, excerpt(csv->typed[i].written).text, excerpt(csv->texts[i][row]).text, reading);
}

/* Writes the numbers in the texts of a column without their marks. */
static void write_plain(struct csv *csv, size_t i, struct number_marks marks)
{
	for (size_t row = 0; row < csv->table->n_rows; row++) {
		struct written_number number;
		char plain[NUMERAL_BYTES + 1];
		if (number_split(csv->texts[i][row], NULL, &number) && number_plain(&number, marks, plain) &&
			strcmp(plain + number.negative, number.numeral) != 0) {
			csv->texts[i][row] = csv_sentence(csv, "%s%s%s", plain, *number.unit != '\0' ? " " : "", number.unit);
		}
	}
}

/* Reads a column as numbers with the marks that fit all its cells. Otherwise returns the row up to which any marks fit. */
static size_t read_decorated(struct csv *csv, size_t i, size_t first_row)
{
	struct table_column *typed = &csv->typed[i];
	const size_t n = csv->table->n_rows;
	const bool stated = column_is_stated(csv->table, i, TYPE_NUMBER), strict = csv->columns[i].strict;
	const char *rare = strict ? NULL : rare_thousands(csv, i);
	const struct number_marks marks[2] = {strict ? typed->marks : (struct number_marks){'.', rare != NULL ? rare : ","},
		{',', rare != NULL ? rare : "."}};
	const struct trial trials[2] = {
		try_marks(csv, i, marks[0], false), strict ? (struct trial){0} : try_marks(csv, i, marks[1], false)};
	const bool both = trials[0].misfit == n && trials[1].misfit == n;
	const bool commas = csv->rows.mark == ',' || (csv->rows.mark == '\0' && csv->rows.separator == ';');
	const size_t chosen = both ? commas : trials[1].misfit > trials[0].misfit;
	const struct trial *trial = &trials[chosen];
	const bool from_cells = trial->unit != NULL &&
		(trial->unit != typed->unit || csv->columns[i].unit->stated != csv->columns[i].unit->common);
	if (trial->misfit < n || (from_cells && trial->bare < n)) {
		return trial->misfit < n ? trial->misfit : trial->bare;
	}
	const bool words = !stated && from_cells && trial->marked == n && trial->unit->dimension == UNIT_OTHER &&
		(islower((unsigned char)*trial->unit_text) || strstr(trial->unit_text, "★") != NULL);
	if (!stated && trial->attached && trial->marked == n && trial->unit->dimension >= UNIT_OTHER) { /* 5a */
		doubt_words(csv, i, first_row, "classes");
		return 0;
	}
	const char *unreadable = csv->unreadable[i];
	take_numbers(csv, i, marks[chosen]);
	const bool usual_point = chosen == 0 && !trial->grouped && csv->rows.separator != ';';
	if (both && trial->marked < n && !usual_point && !shows_mark(csv)) {
		doubt_marks(csv, i, trial->marked, trial->grouped);
		csv->unreadable[i] = csv->any_columns ? NULL : unreadable; /* only `readings` tells of doubts */
	} else if (words || (trial->bracketed && !stated)) {
		doubt_words(csv, i, first_row, words ? "numbers with a unit" : "numbers, which are negative in brackets");
	} else if (!stated && chosen == 1 && csv->rows.separator == ',' && trial->marked < n && !trial->grouped &&
		trial->unit == NULL) { /* "1,2" may also list two labels */
		doubt_words(csv, i, trial->marked, "numbers with a decimal comma");
	} else if (csv->request->texts == TEXTS_OF_ALL) {
		write_plain(csv, i, marks[chosen]);
	}
	return n;
}

/* --- Stated types --- */

static bool refuse_cell(struct csv *csv, size_t i, size_t row, const char *problem)
{
	return csv_fail(csv, &csv->first[row], "column `%s`: `%s` %s", excerpt(csv->typed[i].written).text,
		excerpt(csv->texts[i][row]).text, problem);
}

static bool read_stated_numbers(struct csv *csv, size_t i)
{
	const struct csv_row *wrong = csv->columns[i].wrong;
	if (wrong != NULL && csv->texts[i] != NULL) {
		const size_t row = read_decorated(csv, i, 0);
		wrong = row < csv->table->n_rows ? &csv->first[row] : NULL;
	}
	if (wrong != NULL) {
		snprintf(csv->notes->error, 256, "%s", csv_describe(csv, i, wrong));
		csv->notes->is_in_line = true;
	}
	return wrong == NULL;
}

static bool read_durations(struct csv *csv, size_t i)
{
	for (size_t row = 0; row < csv->table->n_rows; row++) {
		const char *text = csv->texts[i][row];
		const struct heading_unit *unit;
		double *seconds = csv_number_at(csv, row, i);
		if (csv_quantity(text, csv->columns[i].mark, seconds, &unit) && unit->dimension == UNIT_TIME) {
			*seconds = heading_convert(*seconds, unit, heading_unit("s"));
		} else if (!duration_read(text, seconds)) {
			*seconds = NAN;
			if (!csv->request->missing || !is_no_value(csv, i, text)) {
				return refuse_cell(csv, i, row, "is no duration: write it like 90 s, 0:01:30 or PT1M30S");
			}
		}
	}
	csv->typed[i].type = TYPE_NUMBER;
	csv->unreadable[i] = NULL;
	csv_set_unit(csv, &csv->typed[i], "s", UNIT_FROM_STATEMENT);
	return true;
}

static bool read_booleans(struct csv *csv, size_t i)
{
	for (size_t row = 0; row < csv->table->n_rows; row++) {
		const char **text = &csv->texts[i][row];
		const bool yes = cell_is_one_of(*text, WORDS_TRUE), no = cell_is_one_of(*text, WORDS_FALSE);
		if (!yes && !no && !is_no_value(csv, i, *text)) {
			return refuse_cell(csv, i, row, "is no boolean: write true or false, yes or no, or 1 or 0");
		}
		*text = no ? "false" : "";
		*text = yes ? "true" : *text;
	}
	csv->typed[i].type = TYPE_CLASS;
	return true;
}

static bool check_classes(struct csv *csv, size_t i)
{
	const struct name_list *classes = &csv->typed[i].stated->classes;
	struct name_index listed = {0};
	for (size_t k = 0; k < classes->n; k++) {
		name_index_add(&listed, classes->names[k], &csv->scratch);
	}
	for (size_t row = 0; row < csv->table->n_rows && classes->n > 0; row++) {
		if (*csv->texts[i][row] != '\0' && name_index_find(&listed, csv->texts[i][row]) == NO_NAME) {
			return refuse_cell(csv, i, row, "is none of its `classes`");
		}
	}
	return true;
}

static bool check_times(struct csv *csv, size_t i)
{
	struct arena scratch = {0};
	struct column_times times;
	const struct times_request request = {&i, 1, .gaps = true};
	const bool good = times_read(csv->table, &request, arena_array(&scratch, double, csv->table->n_rows), &times);
	snprintf(csv->notes->error, 256, "%.255s", times.error);
	arena_finish(&scratch);
	return good;
}

static bool read_stated(struct csv *csv, size_t i)
{
	struct table_column *typed = &csv->typed[i];
	const enum table_type type = typed->type;
	if (type == TYPE_NUMBER || type == TYPE_DURATION) {
		return type == TYPE_NUMBER ? read_stated_numbers(csv, i) : read_durations(csv, i);
	}
	if (type == TYPE_TIME) {
		return check_times(csv, i);
	}
	for (size_t row = 0; row < csv->table->n_rows && (typed->literal || type != TYPE_CLASS); row++) {
		*csv_number_at(csv, row, i) = NAN;
	}
	csv->unreadable[i] = csv_sentence(csv, "line %u: column `%s` has no numbers, since its `type` is %s",
		csv->first->line, excerpt(typed->written).text, table_type_names[type]);
	return type == TYPE_BOOLEAN ? read_booleans(csv, i) : check_classes(csv, i);
}

/* --- Guessed types --- */

/* A column of names may be one of numbers with some fault, if most of its first cells have decimals or a unit. */
static void doubt_names(struct csv *csv, size_t i, size_t misfit)
{
	size_t n = 0, n_numbers = 0;
	for (size_t row = 0; row < csv->table->n_rows && n < CSV_HEAD_ROWS; row++) {
		struct written_number number;
		const char *text = csv->texts[i][row];
		n += !is_no_value(csv, i, text);
		n_numbers += number_split(text, NULL, &number) &&
			(!number.attached || strpbrk(number.numeral, ".,") != NULL || unit_spelled(number.unit) != NULL);
	}
	if (2 * n_numbers > n && csv->typed[i].doubt == NULL) {
		csv->typed[i].doubt = csv_sentence(csv,
			"column `%s` is read as text, because `%s` in line %u is not a number like the others. Correct this "
			"cell, or set the column's `type` in `columns`",
			excerpt(csv->typed[i].written).text, excerpt(csv->texts[i][misfit]).text, csv->first[misfit].line);
	}
}

static void guess_type(struct csv *csv, size_t i)
{
	struct table_column *typed = &csv->typed[i];
	const struct csv_column *column = &csv->columns[i];
	const size_t n = csv->table->n_rows;
	size_t first = 0, n_values = 0, n_numbers = 0;
	while (first < n && isnan(*csv_number_at(csv, first, i)) &&
		(csv->texts[i] == NULL ? column->wrong == NULL : is_no_value(csv, i, csv->texts[i][first]))) {
		first++;
	}
	typed->type = first < n ? TYPE_NUMBER : TYPE_UNKNOWN;
	if (first == n || column->wrong == NULL || csv->texts[i] == NULL) {
		return;
	}
	if (date_is_usual(csv->texts[i][first], false)) {
		typed->type = TYPE_TIME;
		return;
	}
	const size_t misfit = read_decorated(csv, i, first);
	if (misfit == n) {
		return;
	}
	for (size_t row = first; row < n; row++) {
		const bool number = !isnan(*csv_number_at(csv, row, i));
		n_numbers += number;
		n_values += number || !is_no_value(csv, i, csv->texts[i][row]);
		if (n_numbers == 0 && 2 * n_values > n) {
			break;
		}
	}
	if (2 * n_numbers < n_values) {
		typed->type = column->n_texts > CLASSES_GUESSED_MAX ? TYPE_TEXT : TYPE_CLASS;
		doubt_names(csv, i, misfit);
	}
}

/* Plain numbers are in doubt if their commas may all separate thousands. */
static void check_plain_marks(struct csv *csv, size_t i)
{
	const struct csv_column *column = &csv->columns[i];
	if (csv->typed[i].type != TYPE_NUMBER || column->wrong != NULL || !column->fractions) {
		return;
	}
	csv->typed[i].marks.decimal = column->mark;
	size_t row = 0;
	if (column->strict || column->mark != ',' || !csv->rows.mark_is_guess) {
		return;
	}
	while (column->cell >= csv->first[row].n || strchr(csv_cell(&csv->first[row], column->cell), ',') == NULL) {
		row++;
	}
	doubt_marks(csv, i, row, false);
}

/* Numbers are in doubt if only some have a unit. */
static void check_bare_numbers(struct csv *csv, size_t i)
{
	const struct csv_column *column = &csv->columns[i];
	struct table_column *typed = &csv->typed[i];
	if (typed->type == TYPE_NUMBER && typed->doubt == NULL && column->wrong != NULL &&
		column->wrong == column->unit->bare) {
		typed->doubt = csv->unreadable[i];
	}
}

/* The M in `1.2M` may be meant as a factor. */
static void check_factors(struct csv *csv, size_t i)
{
	struct table_column *typed = &csv->typed[i];
	const struct csv_column *column = &csv->columns[i];
	const bool is_stated = typed->unit_origin == UNIT_FROM_STATEMENT || column_is_stated(csv->table, i, TYPE_CLASS) ||
		column_is_stated(csv->table, i, TYPE_TEXT);
	if (is_stated || (column->wrong == NULL && !column->unit->in_cells)) {
		return;
	}
	for (const struct csv_row *row = csv->first;
		 row < csv->first + csv->table->n_rows && row < csv->first + CSV_HEAD_ROWS; row++) {
		struct written_number number;
		const char *text = column->cell < row->n ? csv_cell(row, column->cell) : "";
		text += *text == '$';
		if (!number_split(text, NULL, &number) || strlen(number.unit) != 1 ||
			strchr(number.attached ? LETTERS_OF_FACTORS : "kM", *number.unit) == NULL) {
			continue;
		}
		const bool has_unit = typed->type == TYPE_NUMBER && csv->unreadable[i] == NULL;
		typed->doubt = csv_sentence(csv,
			"line %u, column `%s`: suffixes such as `%s` are not read as factors, so `%s` is read as %s%s. Write the "
			"number in full, or set the column's `%s` in `columns`",
			row->line, excerpt(typed->written).text, number.unit, excerpt(csv_cell(row, column->cell)).text,
			has_unit ? "a number in " : "a name", has_unit ? excerpt(typed->unit_text).text : "",
			has_unit ? "unit" : "type");
		csv->unreadable[i] = csv->unreadable[i] == NULL ? NULL : typed->doubt;
		return;
	}
}

/* All cells of a matrix have the unit of its corner. Its headings name regions. */
static void read_matrix_column(struct csv *csv, size_t i)
{
	const struct heading_unit *common = csv->columns[i].unit->common;
	const char *unreadable = csv->unreadable[i];
	csv->typed[i].stem = csv->names[i];
	csv->typed[i].unit = common;
	guess_type(csv, i);
	if (csv->typed[i].unit != common) {
		csv->unreadable[i] = unreadable;
	}
}

bool csv_decide_types(struct csv *csv)
{
	for (size_t i = 0; i < csv->table->n_columns; i++) {
		if (csv->request->form == CSV_MATRIX) {
			read_matrix_column(csv, i);
		} else {
			read_name(csv, i);
			if (csv->typed[i].type == TYPE_UNKNOWN) {
				guess_type(csv, i);
			} else if (!read_stated(csv, i)) {
				return false;
			}
		}
		check_plain_marks(csv, i);
		check_bare_numbers(csv, i);
		check_factors(csv, i);
	}
	csv_use_unit_columns(csv);
	return true;
}
