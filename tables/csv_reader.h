/* The state of csv_read, which finds the rows and columns (csv.c), reads their plain numbers (csv_cells.c), and decides the
 * types of the columns (column_types.c). */
#ifndef CSV_READER_H
#define CSV_READER_H

#include "csv_rows.h"
#include "tables/cells.h"
#include "tables/column_types.h"
#include "tables/csv.h"

#define CLASSES_GUESSED_MAX 1000 /* a column with more different names is text */
#define UNITS_REMEMBERED 32

/* The unit of cells such as `20 ms`. All columns of a matrix have one unit. */
struct csv_unit {
	const struct heading_unit *stated, *common; /* that in the heading, and that of the numbers; NULL: none */
	const struct csv_row *bare;                 /* the first row with a number without a unit, except 0 */
	size_t bare_column;
	char last_text[32]; /* the unit in the latest cell, and what it spells */
	const struct heading_unit *last;
	bool in_cells;
};

struct csv_column {
	uint32_t unit_cell;          /* from 1: the cell with the unit of each row; 0: none */
	uint32_t cell;               /* in each row */
	bool text;                   /* some cell is not a number, not even an ambiguous one */
	const struct csv_row *wrong; /* the first row that has neither a number nor an allowed missing value */
	size_t decimals;             /* of the latest number, from 1 */
	bool changes, zeros;         /* their number changes; some end with 0 */
	bool gaps, fractions;        /* some cells are like NA; some numbers are not whole */
	char mark;                   /* before decimals */
	bool strict;                 /* the user has stated marks, so that no other ones are read */
	uint32_t n_texts;            /* different ones, up to CLASSES_GUESSED_MAX + 1 */
	struct csv_unit *unit;
};

struct csv {
	struct csv_rows rows;
	struct csv_row *first; /* below the header */
	const struct csv_request *request;
	struct csv_notes *notes;
	struct csv_table *table;
	struct arena *arena, scratch;
	uint32_t n_cells; /* of each row, up to the last column with a name */
	struct csv_column *columns;
	const char **names;        /* of the columns; NULL: there is no header */
	bool any_columns;          /* the caller takes the file's own columns, and allows gaps in all of them */
	size_t header;             /* its first row */
	const struct csv_row *top; /* the names without their row of units; NULL: there is no such row */
	/* The regions of a matrix that lack a row or a column. */
	struct name_index incomplete;
	/* The parts of the table, while they are written. */
	struct table_types *types;
	struct table_column *typed;
	double *cells;
	const char ***texts;
	const char **unreadable;
	/* The first texts that were looked up as units, and what they spell. */
	struct name_index unit_texts;
	const struct heading_unit *units[UNITS_REMEMBERED];
};

/* Fails with "line N: ...". Returns false. */
bool csv_fail(struct csv *csv, const struct csv_row *row, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* These steps follow each other. False: see notes->error. */
bool csv_find_stated(struct csv *csv);
[[nodiscard]] bool csv_read_cells(struct csv *csv);
bool csv_decide_types(struct csv *csv);

static inline bool csv_allows_gaps(const struct csv *csv)
{
	return csv->request->missing || csv->request->form == CSV_MATRIX;
}

static inline double *csv_number_at(struct csv *csv, size_t row, size_t column)
{
	return &csv->cells[row * csv->table->n_columns + column];
}

/* Returns a text in the table's arena. */
const char *csv_sentence(struct csv *csv, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Returns the name with the unit in brackets, unless it has one. */
const char *csv_add_unit(struct csv *csv, const char *name, const char *unit);
/* As unit_spelled, but quick for texts that recur. */
const struct heading_unit *csv_unit_spelled(struct csv *csv, const char *text);
void csv_set_unit(struct csv *csv, struct table_column *typed, const char *text, enum unit_origin origin);
/* unit_columns.c. Converts numbers by the columns of units beside them. */
void csv_use_unit_columns(struct csv *csv);

/* Does the text stand for a missing value in this column? */
bool csv_cell_is_missing(const struct csv *csv, size_t column, const char *text);
/* Returns a sentence about the cell of a column in this row, which is no number. */
const char *csv_describe(struct csv *csv, size_t column, const struct csv_row *row);

#endif
