/* Reads table files: the form that docs/reference/table-rules.md describes, whatever program wrote it. sim/columns.h finds
 * the columns and their units. */
#ifndef SCENARIOS_CSV_H
#define SCENARIOS_CSV_H

#include "base/text.h"
#include "base/text_file.h"
#include "sim/arena.h"
#include "tables/statement.h"

#define CSV_BYTES_MAX (256u << 20)

enum csv_form {
	CSV_TABLE,  /* a header, and columns; if all `columns` may have `any` name, a missing header is 1, 2, ... */
	CSV_ROWS,   /* the same, but the header may be missing: column_names is then NULL */
	CSV_MATRIX, /* square; the first column repeats the names of the header, in any order */
};

/* The columns that keep their cells as texts. The numbers, types and units of a table do not depend on this choice. */
enum csv_texts {
	TEXTS_OF_NAMES,   /* those with cells that are no numbers */
	TEXTS_WITH_UNITS, /* also those with cells such as `20 ms`, which may name a group */
	TEXTS_OF_ALL,     /* all; their numbers have a point before the decimals, and no marks between thousands */
};

struct csv_request {
	enum csv_form form;
	/* "length|width": the header is the first row that names one of these columns. NULL, or no such row: the row of
	 * names above the first numbers. */
	const char *columns;
	bool missing; /* a missing value is NaN, and not an error in its column */
	enum csv_texts texts;
	const char *names;                       /* a column that holds names even if it is called `unit`; NULL: none */
	const struct table_statement *statement; /* NULL: the user states nothing */
	const char *source;                      /* a column in which 01 and 1 are two names; NULL: none */
};

struct csv_notes {
	char error[256]; /* a sentence about the file without its subject: "can't be read: ...", "line 3: ..." */
	char note[TEXT_NOTES_BYTES]; /* what was left out or chosen, for people; "" if there was no choice */
	bool is_unreadable;          /* the error is one of the environment, and not of the file's content */
	bool is_in_line;             /* the error begins with the number of a line, instead of a verb */
};

/* Reads a file. Returns NULL with the cause in notes->error. */
const struct csv_table *csv_read(
	struct arena *arena, const char *path, const struct csv_request *request, struct csv_notes *notes);

/* The same cell as text: as written, or NULL if its column has only numbers. */
static inline const char *csv_text(const struct csv_table *table, size_t row, size_t column)
{
	return table->texts == NULL || table->texts[column] == NULL ? NULL : table->texts[column][row];
}

#endif
