/* The type and the unit of each column of a table, and the fate of each row of its file. csv_read decides them once, from the
 * user's statement or else from the cells. They live as long as the table. */
#ifndef TABLES_COLUMN_TYPES_H
#define TABLES_COLUMN_TYPES_H

#include "tables/headings.h"
#include "tables/statement.h"

enum unit_origin {
	UNIT_FROM_NOWHERE,
	UNIT_FROM_WORD,     /* `mass_kg`, which may also be a part of the name */
	UNIT_FROM_BRACKETS, /* `mass (kg)`, which may also be a label if the unit is unknown */
	UNIT_FROM_CELLS,
	UNIT_FROM_STATEMENT,
};

/* What a column of units beside the numbers has done to them. */
enum row_units {
	ROW_UNITS_ALIKE, /* nothing; also if there is no such column */
	ROW_UNITS_CONVERTED,
	ROW_UNITS_UNFIT, /* some are missing or cannot be converted; all cells are numbers, and `doubt` says so */
};

struct table_column {
	const char *written; /* the heading in the file */
	const char *name;    /* the same with a unit from a row of units; the table's name also adds one from the cells */
	const char *stem;    /* the name without a unit in brackets */
	enum table_type type;
	const struct stated_column *stated; /* NULL: nothing is stated */
	bool only_empty_is_missing;         /* the words for missing values are stated, and their cells have been emptied */
	bool literal;                       /* cells that are written differently are different classes */
	const struct heading_unit *unit;    /* NULL: none */
	const char *unit_text;              /* as it is written; "": none */
	enum unit_origin unit_origin;
	bool gives_units; /* its cells are the units of the numbers beside them */
	enum row_units row_units;
	struct number_marks marks;
	const char *doubt; /* a sentence for users of this column, if it has other readings; NULL: none */
};

/* The reasons why a row of the file is no row of the table. */
enum row_fate { ROWS_ABOVE, ROWS_HEADER, ROWS_COMMENT, ROWS_EMPTY, ROWS_TOTAL, ROW_FATES };

struct table_types {
	const struct table_column *columns;
	size_t n_file_rows; /* a row with line breaks in a cell counts once */
	size_t n_rows[ROW_FATES];
	size_t n_unnamed; /* columns with values, which are left out since they have no name */
	/* The digest of the first column by row_labels.h, if that column has no name; otherwise 0. */
	uint64_t row_labels;
	const char *matched; /* as stated */
	char separator;
	uint32_t header_line; /* 0: there is no header */
};

/* A table that is not from a file has numbers without a unit. */
struct table_column table_column(const struct csv_table *table, size_t column);

/* The meaning of the column's name, with the unit that the user or the cells state. */
struct heading table_heading(const struct csv_table *table, size_t column);

/* Has the user stated this type? */
bool column_is_stated(const struct csv_table *table, size_t column, enum table_type type);

#endif
