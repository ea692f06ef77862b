/* One model for the tables of `synod stats`, and a printer for each format.
 *
 * A grid is a list of rows, and a row a list of cells. Each cell carries its own name in each format, and a format leaves
 * out the cells that have no name in it. The first row gives the headings. A later row may end early. The grid owns its
 * texts, but not the names. An empty grid is zeroed. */
#ifndef ANALYSIS_STATISTICS_GRID_H
#define ANALYSIS_STATISTICS_GRID_H

#include "statistics/tests.h"

#include "base/json.h"
#include "base/text_table.h"

enum cell_kind {
	CELL_SETTING, /* text that identifies the row */
	CELL_NAME,    /* the same, never shortened */
	CELL_WORDS,
	CELL_COUNT,
	CELL_NUMBER, /* people see 5 significant digits */
	CELL_EFFECT, /* 2 decimals */
	CELL_P,      /* 4 decimals */
	CELL_TEST,   /* JSON only: an object */
	CELL_GRID,   /* JSON only: a list of objects */
};

/* NULL: the cell is not part of this format. */
struct cell_names {
	const char *heading, *json, *csv;
};
#define NAMED(...) ((struct cell_names){__VA_ARGS__})

struct grid_cell {
	enum cell_kind kind;
	struct cell_names names;
	bool first;    /* of its row */
	bool blank;    /* empty for people, and absent from JSON */
	bool doubtful; /* people see an asterisk */
	char *text;    /* of the first three kinds */
	char *shown;   /* people see this instead of the value; NULL: the value */
	double number; /* NaN: undefined */
	struct test test;
	struct grid *inner;
};

struct grid {
	struct grid_cell *cells;
	size_t n_cells, capacity;
	bool row_begins;
	bool blank;         /* the further cells of this row are blank */
	bool headings_only; /* for CSV: the first row has no values */
};

void grid_row(struct grid *grid);

/* These add a cell to the last row. The result is valid until the next cell is added. */
struct grid_cell *grid_text(struct grid *grid, enum cell_kind kind, struct cell_names names, const char *text);
struct grid_cell *grid_number(struct grid *grid, enum cell_kind kind, struct cell_names names, double number);
void grid_test(struct grid *grid, const char *json_name, const struct test *test);
/* Returns the new, empty grid in the cell. */
struct grid *grid_inner(struct grid *grid, const char *json_name);
/* Adds three cells: the mean under this heading, and the ends of its interval. */
void grid_interval(struct grid *grid, const char *heading, const struct interval *interval);
/* The same for the mean of a pivot's cell, with the mark of a worst case. */
void grid_mean(struct grid *grid, const char *heading, const struct interval *interval, enum worst_case_kind worst);
/* Sets the words that people see in a cell. */
void cell_show(struct grid_cell *cell, const char *words);

/* Each printer leaves the grid empty. */

/* The cells that people see. */
struct text_table grid_as_text(struct grid *grid);
/* As wide as the terminal. */
void grid_print_text(struct grid *grid, FILE *out);
/* The same or, unless `latex` is NULL, a `tabular` there, with the title unless this is NULL. */
void grid_print(struct grid *grid, const char *title, FILE *latex, FILE *out);
/* A line of text or, unless `latex` is NULL, a note below the last table there. Prints nothing if the text is empty. */
void grid_print_note(const char *text, FILE *latex, FILE *out);
/* A stream whose lines become comments in `latex`. The caller closes it. */
FILE *latex_comments_open(FILE *latex);
void grid_print_csv(struct grid *grid, FILE *out);
/* A list with an object for each row. */
void grid_print_json(struct grid *grid, struct json *json, const char *name);

/* For the printers. */

/* What people see in a cell. */
const char *cell_words(const struct grid_cell *cell, char buffer[32]);
/* The index of the first cell after the row that begins at `first`. */
size_t grid_row_end(const struct grid *grid, size_t first);
void grid_finish(struct grid *grid);

#endif
