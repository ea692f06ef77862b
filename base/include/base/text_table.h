/* Tables for people, which fit a width.
 *
 * The first columns can be settings, which identify the rows. Each value then stands once: columns that depend on fewer
 * settings have a table of their own, if this saves many lines or if all their values are equal. Columns that do not fit
 * follow below, beside the same settings; a column `to` stays beside the other end of its interval. Values of a setting that give the same rows are joined, as in "tendermint, qbft".
 * Long settings have numbers, and stand below the table. So do settings that vary together with another one, if they are
 * wide. */
#ifndef BASE_TEXT_TABLE_H
#define BASE_TEXT_TABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

/* If this variable is set, each cell begins with a mark without width. The Python package then shows tables as HTML. */
#define TEXT_MARKS_VARIABLE "SYNOD_MARK_CELLS"
#define TEXT_CELL_MARK "\u2063"

enum text_column {
	TEXT_SETTING, /* settings precede the other columns */
	TEXT_NAME,    /* a setting that is never shortened */
	TEXT_WORDS,   /* aligned to the left */
	TEXT_NUMBER,  /* aligned to the right */
};

struct text_table {
	struct text_heading {
		enum text_column kind;
		char *text;
		char *above; /* a further line, which neighbours may share; NULL: none */
	} * headings;
	char **cells; /* by row */
	size_t n_columns, n_cells, room_for_columns, room_for_cells;
	bool brief;          /* leaves out columns that do not fit */
	const char *rows;    /* such as "runs"; NULL: the settings name all rows together */
	bool plain;          /* all columns stand in one table, whatever they depend on */
	bool unbroken;       /* columns that do not fit stay in their line */
	bool flat;           /* headings have one line, even if two would save room */
	const char *implied; /* a column with this text in all rows gets no table of its own; or NULL */
};

/* An empty table is zeroed. */
void text_table_column(struct text_table *table, enum text_column kind, const char *heading);
/* Adds a column of numbers, whose heading stands below another one. */
void text_table_column_under(struct text_table *table, const char *above, const char *heading);
/* Adds a cell to the right of the last one, or in a new row. */
void text_table_cell(struct text_table *table, const char *text);
/* Fills the rest of the last row with empty cells. */
void text_table_end_row(struct text_table *table);
/* Releases a table without printing it. */
void text_table_finish(struct text_table *table);
/* Adds a real number with 5 significant digits; "-" if it is not finite. */
void text_table_number(struct text_table *table, double value);
#define TEXT_SETTING_WIDTH 24 /* longer settings have short forms */
#define TEXT_LABEL_MAX 128
bool text_table_is_long(const char *text);
/* Writes setting i of a column, or its short form if it is long. A map with one or two short entries becomes
 * "dirichlet {alpha: 1}". Any other gets the number, after the one or two short entries in which it differs from the maps of
 * its kind, if there are such: "pbft {batch: 1} (2)" or "pbft (2)". Returns whether it has used the number. */
bool text_table_label(char label[TEXT_LABEL_MAX], const char *const *texts, size_t n, size_t i, size_t number);
/* Prints the text that such a short form stands for. A very long one, as with a matrix, is shortened among the others. */
void text_table_explain(FILE *out, const char *const *texts, size_t n, size_t i);
/* Prints the table, if it has rows, and releases it. For at most some hundred rows. Returns whether its rows fit. */
bool text_table_print(struct text_table *table, size_t width, FILE *out);

#endif
