/* Cuts the text of a table file into rows and cells, and finds the rows that are no data.
 *
 * The cells of a row stay in the text, one behind the other, so that a row needs 16 bytes however many cells it has. Only the
 * rows that are searched, at the beginning and the end of the file, also have a list of their cells. */
#ifndef CSV_ROWS_H
#define CSV_ROWS_H

#include "sim/arena.h"
#include "tables/statement.h"

#include <string.h>

#define CSV_HEAD_ROWS 100 /* among which the header is searched */
#define CSV_CELLS_MASK 0xffffffu

struct csv_row {
	union {
		const char *text;   /* the first cell; cells have no quotes and no surrounding blanks */
		const char **cells; /* if the row is `open` */
	};
	uint32_t line;
	uint32_t n : 24, open : 1, comment : 1;
	uint32_t hash : 1;   /* it begins with # and no blank, and is a comment or not */
	uint32_t quoted : 1; /* its first cell was */
	uint32_t spaced : 1; /* some cell had blanks or quotes before it */
};

struct csv_rows {
	const struct table_statement *statement;
	struct csv_row *rows;
	size_t n, n_empty;
	uint32_t n_skipped;  /* lines before the first row */
	char separator;      /* ' ': any number of blanks */
	char mark;           /* before decimals; '\0': unclear, because all marks may separate thousands */
	bool mark_is_guess;  /* no number shows it */
	bool has_blanks;     /* below the first line */
	uint32_t minus_line; /* the first line with a typographic minus; 0: none */
	char *error;         /* 256 bytes */
};

/* Behind the last cell of a row, the result must not be read. */
static inline const char *csv_next_cell(const char *cell)
{
	return cell + strlen(cell) + 1;
}

/* O(1) if the row is open, otherwise O(i). */
static inline const char *csv_cell(const struct csv_row *row, size_t i)
{
	if (row->open) {
		return row->cells[i];
	}
	const char *cell = row->text;
	for (; i > 0; i--) {
		cell = csv_next_cell(cell);
	}
	return cell;
}

void csv_row_open(struct csv_row *row, struct arena *arena);

/* Finds the separator, and cuts all rows that are not empty. The cells stay in `text`, which is changed. False: see `error`,
 * which begins with a line. */
bool csv_rows_cut(
	struct csv_rows *rows, char *text, const struct table_statement *statement, struct arena *arena, char error[256]);

/* The number of cells up to the last one that is filled. */
uint32_t csv_width(const struct csv_row *row);
/* The number of cells that are values by csv_is_value. */
uint32_t csv_count_values(const struct csv_row *row, bool strict);

/* Are all filled cells of the row values, or like values (csv_is_value without `strict`)? */
bool csv_looks_like_values(const struct csv_row *row);

/* Removes totals from `first` on: below the row `a` a row `a Total`, and the last rows if they are `Total` and perhaps other
 * statistics, or statistics below numbers, or the sums of the rows above without a name. Returns the first of the last rows
 * that have the name of a statistic and stay, since it may also be that of data; NULL: none. */
const struct csv_row *csv_totals_remove(struct csv_rows *rows, size_t first);

#endif
