/* Reads a column of a table as times. */
#ifndef TABLES_TIMES_H
#define TABLES_TIMES_H

#include "sim/param.h"

/* Spreadsheets count days from 1900. These are the years from 2000 to 2099. */
#define SHEET_DAY_FIRST 36526
#define SHEET_DAY_LAST 73051

struct times_request {
	const size_t *columns; /* one, or a date and a time of day */
	size_t n_columns;
	/* As for strptime, with a blank between two columns. NULL: the format that is stated for the column, or any usual one. */
	const char *format;
	const char *format_key; /* the key that sets `format`, for messages; NULL: there is none */
	bool gaps;              /* a missing time is NaN, and no error */
};

struct column_times {
	double first_s;       /* the moment from which the times count: since 1970 if there are dates */
	double low_s, high_s; /* from `first_s` */
	bool from_numbers;    /* the cells are plain numbers */
	bool has_dates;       /* the times are moments in the calendar */
	const char *format;   /* that all rows have, perhaps before a usual time of day; NULL: none */
	char doubt[400];      /* a sentence about another reading; "": there is none */
	char error[400];      /* "has `...` under `...` in line 3, ..." */
};

/* Writes the time of each row to `times_s`, in seconds from out->first_s. False: see out->error. O(rows). */
[[nodiscard]] bool times_read(
	const struct csv_table *table, const struct times_request *request, double *times_s, struct column_times *out);

/* The units in a second if the number is a time between 1985 and 2128 in s, ms, us or ns since 1970; otherwise 0. */
double times_epoch_units(double number);

#endif
