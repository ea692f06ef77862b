#include "tables/times.h"

#include "base/format_into.h"
#include "base/text.h"
#include "dates.h"
#include "tables/cells.h"
#include "tables/column_types.h"
#include "tables/csv.h"
#include "tables/take_columns.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define TEXT_BYTES 200
#define RIVALS_MAX 8 /* forms that fit one text */

struct time_cells {
	const struct csv_table *table;
	const struct times_request *request;
	struct column_times *out;
	const char *name; /* of the first column */
	char key[160];    /* "`time_format`" or the like, for messages */
	int n_digits[2];  /* that the user's format needs in a column of numbers, which have lost their leading zeros */
	const struct date_form *plain; /* the form with one meaning that the latest such text had */
	bool mixed;                    /* the texts have several forms */
};

/* The length of the word at `format` if it has only digits, such as 4 for %H%M; otherwise 0. */
static int digits_of(const char *format)
{
	int n = 0;
	for (; format[0] == '%' && format[1] != '\0' && strchr("YymdHMSj", format[1]) != NULL; format += 2) {
		n += 2 + 2 * (format[1] == 'Y') + (format[1] == 'j');
	}
	return *format == '\0' || *format == ' ' ? n : 0;
}

static const char *text_of(const struct time_cells *cells, size_t row, char room[TEXT_BYTES])
{
	const struct times_request *request = cells->request;
	if (request->n_columns == 1 && csv_text(cells->table, row, request->columns[0]) != NULL) {
		return csv_text(cells->table, row, request->columns[0]);
	}
	size_t at = 0;
	for (size_t i = 0; i < request->n_columns; i++) {
		char number[32];
		const char *name = cell_name(cells->table, row, request->columns[i], number);
		const int n_zeros = name == number ? cells->n_digits[i] - (int)strcspn(name, ".") : 0;
		at += (size_t)snprintf(
			room + at, TEXT_BYTES - at, "%.*s%.*s%.90s", (int)i, " ", n_zeros * (n_zeros > 0), "00000", name);
	}
	return room;
}

static bool is_gap(const struct time_cells *cells, size_t row)
{
	const struct name_list of_pandas = {1, (const char *const[]){"NaT"}};
	return cells->request->gaps && cell_is_missing(cells->table, row, cells->request->columns[0], &of_pandas, false);
}

__attribute__((format(printf, 3, 4))) static bool refuse(
	const struct time_cells *cells, size_t row, const char *format, ...)
{
	char room[TEXT_BYTES], *error = cells->out->error;
	const int n = snprintf(error, sizeof(cells->out->error), "has `%s` under `%s` in %s, ",
		excerpt(text_of(cells, row, room)).text, excerpt(cells->name).text, row_place(cells->table, row).text);
	FORMAT_INTO(error + n, sizeof(cells->out->error) - (size_t)n, format);
	return false;
}

__attribute__((format(printf, 2, 3))) static void doubt(const struct time_cells *cells, const char *format, ...)
{
	FORMAT_INTO(cells->out->doubt, sizeof(cells->out->doubt), format);
}

/* Reads the text in `form`, which may be NULL. Unless the user has stated that form, one with a single meaning will do too. */
static enum date_fit read_text(
	struct time_cells *cells, const char *text, const struct date_form *form, struct moment *out)
{
	enum date_fit fit = form == NULL ? DATE_OTHER_FORM : date_read(text, form, out);
	if (fit != DATE_OTHER_FORM || (form != NULL && form->stated)) {
		return fit;
	}
	if (cells->plain != NULL && (fit = date_read(text, cells->plain, out)) != DATE_OTHER_FORM) {
		return fit;
	}
	for (const struct date_form *plain = date_forms; plain->rank == 0; plain++) {
		if ((fit = date_read(text, plain, out)) != DATE_OTHER_FORM) {
			cells->mixed = cells->plain != NULL;
			cells->plain = plain;
			return fit;
		}
	}
	return DATE_OTHER_FORM;
}

/* Returns the first row that does not have the form, or the number of rows. */
static size_t first_misfit(struct time_cells *cells, const struct date_form *form)
{
	char room[TEXT_BYTES];
	struct moment moment;
	size_t row = 0;
	while (row < cells->table->n_rows &&
		(read_text(cells, text_of(cells, row, room), form, &moment) != DATE_OTHER_FORM || is_gap(cells, row))) {
		row++;
	}
	return row;
}

/* Returns the first row that the forms read differently, or the number of rows. */
static size_t first_difference(struct time_cells *cells, const struct date_form *one, const struct date_form *other)
{
	char room[TEXT_BYTES];
	size_t row = 0;
	for (; row < cells->table->n_rows; row++) {
		struct moment a, b;
		const char *text = text_of(cells, row, room);
		if (read_text(cells, text, one, &a) == DATE_FITS && read_text(cells, text, other, &b) == DATE_FITS &&
			a.seconds != b.seconds) {
			break;
		}
	}
	return row;
}

/* Reads all rows in the form. *misfit: the row that has another form, without an error message; otherwise the number of rows. */
static bool read_rows(struct time_cells *cells, const struct date_form *form, double *times_s, size_t *misfit)
{
	struct moment first = {0}, moment;
	bool begun = false;
	char room[TEXT_BYTES];
	*misfit = cells->table->n_rows;
	for (size_t row = 0; row < cells->table->n_rows; row++) {
		const enum date_fit fit = read_text(cells, text_of(cells, row, room), form, &moment);
		times_s[row] = NAN;
		if (fit == DATE_OTHER_FORM && is_gap(cells, row)) {
			continue;
		}
		if (fit == DATE_OTHER_FORM) {
			*misfit = row;
			return false;
		}
		if (fit == DATE_NO_SUCH_DAY) {
			return refuse(cells, row, "but the calendar has no such day: correct it");
		}
		first = begun ? first : moment;
		begun = true;
		if (strcmp(moment.unknown_zone, first.unknown_zone) != 0) {
			return refuse(cells, row, "and the offset of the zone `%s` is unknown: write offsets such as +01:00",
				*moment.unknown_zone != '\0' ? moment.unknown_zone : first.unknown_zone);
		}
		if (moment.has_date != first.has_date) {
			return refuse(cells, row, "but either all times or none must have a date");
		}
		if (moment.has_zone != first.has_zone && *cells->out->doubt == '\0') {
			doubt(cells, "only some times under `%s` have a time zone (see %s). The others are read as UTC",
				excerpt(cells->name).text, row_place(cells->table, row).text);
		}
		times_s[row] = moment.fraction + (double)(moment.seconds - first.seconds);
	}
	cells->out->first_s = (double)first.seconds;
	cells->out->has_dates = first.has_date;
	return true;
}

static bool read_stated(struct time_cells *cells, const char *format, double *times_s)
{
	const char *blank = strrchr(format, ' '), *unknown = date_unknown_field(format);
	struct date_form form = {format, .stated = true};
	size_t misfit;
	cells->n_digits[0] = digits_of(format);
	cells->n_digits[1] = blank == NULL ? 0 : digits_of(blank + 1);
	cells->out->format = format;
	if (unknown != NULL) {
		return refuse(cells, 0, "but %s has the unknown field `%.2s`", cells->key, unknown);
	}
	bool good = read_rows(cells, &form, times_s, &misfit);
	if (!good && misfit == cells->table->n_rows) {
		form.leap = true;
		good = read_rows(cells, &form, times_s, &misfit);
	}
	return good || (misfit < cells->table->n_rows && refuse(cells, misfit, "which does not fit %s", cells->key));
}

double times_epoch_units(double number)
{
	static const double units[] = {1, 1e3, 1e6, 1e9};
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
		if (number / units[i] >= 5e8 && number / units[i] < 5e9) {
			return units[i];
		}
	}
	return 0;
}

/* The format of a date without separators that all numbers of the column fit; NULL: none. */
static const char *format_of_digits(const struct csv_table *table, size_t column)
{
	static const char *const formats[] = {"%Y%m", "%y%m%d", "%Y%j"};
	for (size_t i = 0; i < sizeof(formats) / sizeof(formats[0]); i++) {
		const struct date_form form = {formats[i], .stated = true};
		bool fits = true;
		for (size_t row = 0; row < table->n_rows && fits; row++) {
			char room[32];
			struct moment moment;
			const char *text = cell_name(table, row, column, room);
			const bool has_year = formats[i][1] == 'y' || strncmp(text, "19", 2) == 0 || strncmp(text, "20", 2) == 0;
			fits = has_year && (int)strlen(text) == digits_of(formats[i]) &&
				date_read(text, &form, &moment) == DATE_FITS;
		}
		if (fits) {
			return formats[i];
		}
	}
	return NULL;
}

/* Plain numbers have the unit of their column. Without one they are seconds, or times since 1970 in s, ms, us or ns. */
static bool read_numbers(struct time_cells *cells, double *times_s)
{
	const struct csv_table *table = cells->table;
	const size_t column = cells->request->columns[0];
	const struct heading_unit *unit = table_heading(table, column).unit, *second = heading_unit("s");
	unit = unit != NULL && unit->dimension == UNIT_TIME ? unit : NULL;
	double first = NAN, per_s = 1;
	bool like_days = unit == NULL, like_years = unit == NULL;
	for (size_t row = 0; row < table->n_rows; row++) {
		const double number = cell_number(table, row, column);
		if (isnan(number) && !is_gap(cells, row)) {
			return refuse(cells, row, "which is no number like the other times: correct it");
		}
		if (isnan(first)) {
			first = number;
			per_s = unit != NULL ? heading_convert(1, second, unit) : fmax(1, times_epoch_units(first));
		}
		like_days = like_days && !(number < SHEET_DAY_FIRST || number >= SHEET_DAY_LAST);
		like_years = like_years && !(number < 1700 || number >= 2100);
		times_s[row] = (number - first) / per_s;
	}
	cells->out->from_numbers = true;
	cells->out->first_s = first / per_s;
	cells->out->has_dates = times_epoch_units(cells->out->first_s) == 1;
	const char *format = unit == NULL ? format_of_digits(table, column) : NULL;
	if (format != NULL) {
		doubt(cells,
			"the numbers under `%s` are read as seconds: if they are dates, set `columns: {%s: {type: time, format: "
			"\"%s\"}}`",
			excerpt(cells->name).text, cell_as_yaml(cells->name).text, format);
	} else if (like_days || like_years) {
		doubt(cells,
			"the numbers under `%s` are read as seconds: if they are %s, set `columns: {%s: {type: time, %s}}`",
			excerpt(cells->name).text, like_days ? "a spreadsheet's dates" : "years", cell_as_yaml(cells->name).text,
			like_days ? "unit: days" : "format: \"%Y\"");
	}
	return true;
}

/* Chooses among the forms that fit the row `from`, which has several meanings. *misfit: see read_rows. */
static const struct date_form *choose_form(struct time_cells *cells, size_t from, size_t *misfit)
{
	const size_t n_rows = cells->table->n_rows;
	const struct date_form *rivals[RIVALS_MAX];
	char room[TEXT_BYTES];
	struct moment moment;
	size_t n = 0;
	*misfit = from;
	for (const struct date_form *form = date_forms; form->format != NULL && n < RIVALS_MAX; form++) {
		if (form->rank > 0 && date_read(text_of(cells, from, room), form, &moment) != DATE_OTHER_FORM) {
			const size_t end = first_misfit(cells, form);
			*misfit = end > *misfit ? end : *misfit;
			rivals[n] = form;
			n += end == n_rows;
		}
	}
	for (size_t i = 1; i < n; i++) {
		assert(rivals[i]->rank >= rivals[0]->rank);
		const size_t row = first_difference(cells, rivals[0], rivals[i]);
		if (row < n_rows && rivals[i]->rank == rivals[0]->rank) {
			refuse(cells, row, "which may begin with the day or with the month: set %s, such as \"%s\"", cells->key,
				rivals[0]->format);
			return NULL;
		}
		if (row < n_rows) {
			doubt(cells,
				"the order of year, month and day under `%s` is assumed to be \"%s\", but \"%s\" fits too: set %s",
				excerpt(cells->name).text, rivals[0]->format, rivals[i]->format, cells->key);
		}
	}
	return n == 0 ? NULL : rivals[0];
}

static bool read_usual(struct time_cells *cells, double *times_s)
{
	const struct csv_table *table = cells->table;
	size_t first, misfit;
	if (read_rows(cells, NULL, times_s, &first)) {
		const bool uniform = !cells->mixed && cells->plain != NULL && *cells->plain->format != '\0';
		cells->out->format = uniform ? cells->plain->format : NULL;
		return true;
	}
	if (first == table->n_rows) {
		return false;
	}
	const struct date_form *form = choose_form(cells, first, &misfit);
	if (form != NULL) {
		cells->out->format = cells->plain == NULL ? form->format : NULL;
		return read_rows(cells, form, times_s, &misfit);
	}
	if (misfit == table->n_rows) {
		return false;
	}
	char room[TEXT_BYTES];
	if (cells->request->n_columns == 1 && !isnan(cell_number(table, first, cells->request->columns[0])) &&
		cells->plain == NULL) {
		if (2 * misfit > table->n_rows) {
			doubt(cells,
				"the times under `%s` are read as plain numbers, since the one in %s is not a date: correct it, or "
				"set %s",
				excerpt(cells->name).text, row_place(table, misfit).text, cells->key);
		}
		return read_numbers(cells, times_s);
	}
	if (misfit > first && date_is_usual(text_of(cells, misfit, room), false)) {
		return refuse(cells, misfit, "but earlier rows have another form, or day and month in the other order");
	}
	return refuse(cells, misfit,
		"which is no time in a usual form: correct it, or set %s as for strptime, such as \"%%d.%%m.%%Y %%H:%%M\"",
		cells->key);
}

/* Adds a time of day to a date, if the user has stated how one of them is written. */
static bool read_apart(
	const struct csv_table *table, const struct times_request *request, double *times_s, struct column_times *out)
{
	struct arena scratch = {0};
	double *clock_s = arena_array(&scratch, double, table->n_rows);
	struct times_request part = {request->columns + 1, 1, .gaps = request->gaps};
	bool good = times_read(table, &part, clock_s, out);
	const double clock_first_s = out->first_s;
	part.columns = request->columns;
	good = good && times_read(table, &part, times_s, out);
	for (size_t row = 0; row < table->n_rows && good; row++) {
		times_s[row] += clock_s[row];
	}
	out->first_s += clock_first_s;
	arena_finish(&scratch);
	return good;
}

static bool states_form(const struct csv_table *table, size_t column)
{
	const struct stated_column *stated = table_column(table, column).stated;
	return stated != NULL && (stated->format != NULL || stated->unit != NULL);
}

bool times_read(
	const struct csv_table *table, const struct times_request *request, double *times_s, struct column_times *out)
{
	assert(request->n_columns == 1 || request->n_columns == 2);
	const size_t first = request->columns[0];
	const struct table_column column = table_column(table, first);
	struct time_cells cells = {table, request, out, column.written};
	const bool in_column = request->format_key == NULL || (request->format == NULL && column.stated != NULL);
	snprintf(cells.key, sizeof(cells.key), in_column ? "`columns.%s.format`" : "`%s`",
		in_column ? excerpt(column.written).text : request->format_key);
	*out = (struct column_times){0};
	bool good;
	if (request->format != NULL) {
		good = read_stated(&cells, request->format, times_s);
	} else if (request->n_columns == 2 && (states_form(table, first) || states_form(table, request->columns[1]))) {
		good = read_apart(table, request, times_s, out);
	} else if (request->n_columns == 1 && states_form(table, first) && column.stated->format != NULL) {
		good = read_stated(&cells, column.stated->format, times_s);
	} else if (request->n_columns == 1 && (states_form(table, first) || column_is_stated(table, first, TYPE_NUMBER))) {
		good = read_numbers(&cells, times_s);
	} else {
		good = read_usual(&cells, times_s);
	}
	out->low_s = INFINITY;
	out->high_s = -INFINITY;
	for (size_t row = 0; row < table->n_rows && good; row++) {
		out->low_s = times_s[row] < out->low_s ? times_s[row] : out->low_s;
		out->high_s = times_s[row] > out->high_s ? times_s[row] : out->high_s;
	}
	return good;
}
