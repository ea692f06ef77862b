/* The search for wanted columns in the header of a data file (columns.c), and what take_columns.c needs of it. */
#ifndef COLUMN_SEARCH_H
#define COLUMN_SEARCH_H

#include "base/text.h"
#include "tables/column_types.h"
#include "tables/take_columns.h"

#define WANTS_MAX 16

/* One wanted column, as sim/columns.h describes it. */
struct want {
	char names[200]; /* "delay/rtt" */
	char name[32];   /* the first of them */
	const struct heading_unit *unit;
	enum way way;
	char kind[16]; /* "validator": the cells may be names; "up": or words for up and down */
	bool optional, any, sorts, rest, dates, unknown, positive, ascending;
	size_t column; /* SIZE_MAX: not found */
};

struct taking {
	const struct csv_table *table;
	const struct columns_request *request;
	struct heading *headings;
	bool *used;
	struct want wants[WANTS_MAX];
	size_t n_wants, n_values; /* n_values: without the column that sorts the rows */
	size_t owner;             /* the column of the request's `owner`; SIZE_MAX: none */
	struct arena scratch;
	char *note, *error;
};

/* Must a file have a header for these wanted columns, or for its own (NULL)? */
bool columns_need_names(const char *columns);

/* Reads the wanted columns and the headings. The caller sets table, request, note and error, and frees `scratch`. */
void taking_begin(struct taking *taking);

/* Finds the wanted columns. False: see `error`. */
bool taking_find(struct taking *taking);

/* source_names.c, if the request has sources. The row of each validator in the scratch memory, or NULL if no column names
 * sources. False: see `error`. */
bool taking_rows_of_sources(struct taking *taking, size_t **rows);
/* The validators that n columns name, column by column. NULL: some cell names no source. */
double *taking_numbers_of_sources(struct taking *taking, const size_t *columns, size_t n);

/* link_tables.c. Are the first two wanted columns the ends of links? */
bool taking_wants_links(const struct taking *taking);
/* Refuses other forms of a graph, and names the key that reads them. */
bool taking_is_link_list(struct taking *taking);
/* The validators that two columns of numbers name, as taking_numbers_of_sources. NULL: the numbers are positions. */
double *taking_numbered_ends(struct taking *taking, const size_t columns[2]);
/* Turns a square matrix into a list of links. NULL: see `error`. */
const struct csv_table *taking_link_matrix(struct taking *taking, struct arena *arena);

/* Writes the error, and returns false. */
bool taking_refuse(struct taking *taking, const char *format, ...) __attribute__((format(printf, 2, 3)));
void taking_refuse_unit(const char *name, const char *stated, const char *unit, char error[256]);
/* Refuses the heading, which is written as `name`, if it has an unknown unit. */
bool taking_unit_is_known(
	struct taking *taking, const struct want *want, const struct heading *heading, const char *name);

/* Can numbers under this heading be converted to `unit`? NULL: a number without a unit, or a share. */
bool heading_converts(const struct heading *heading, const struct heading_unit *unit);
/* Does the column number the rows? `customer id` does, `price index` does not. */
bool heading_is_row_number(const struct heading *heading);
/* Has a program saved the numbers of the rows here, under a heading of its own such as `...1`? */
bool column_is_saved_index(const struct csv_table *table, size_t column);

/* Are all cells of the column numbers, or any? */
bool column_is_numeric(const struct csv_table *table, size_t column);
/* Are all cells numbers, but some have two meanings, such as 1.234? */
bool column_is_ambiguous(const struct csv_table *table, size_t column);
/* Does it begin with a date or a time of day? */
bool column_has_dates(const struct csv_table *table, size_t column);
bool column_has_numbers(const struct csv_table *table, size_t column);
/* Is any text a number with marks that are not read, such as 0,5 in quotes? */
bool column_has_marks(const struct csv_table *table, size_t column);

#endif
