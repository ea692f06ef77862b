/* Draws random typed tables, and writes them in the forms that people use. */
#ifndef TESTS_TABLES_MADE_TABLE_H
#define TESTS_TABLES_MADE_TABLE_H

#include "tables/statement.h"

#include <stdio.h>

#define COLUMNS_MAX 6
#define ROWS_MAX 24
#define N_OF(list) (sizeof(list) / sizeof((list)[0]))
#define ANY(list) ((list)[below(N_OF(list))])

struct made_column {
	char name[24];
	const char *unit; /* "": none */
	enum { IN_HEADING, IN_ROW, BEHIND, BEFORE } unit_place;
	double values[ROWS_MAX]; /* a number, seconds since 1970, or a class; NaN: missing */
	char cells[ROWS_MAX][64];
};

struct made_table {
	bool clean; /* as pandas writes it */
	size_t n_rows, n_columns;
	char separator;
	bool has_groups, has_unit_row, has_short_rows;
	struct made_column columns[COLUMNS_MAX];
	struct stated_column stated[COLUMNS_MAX];
	struct table_statement statement;
};

/* Starts the random numbers anew. */
void draws_begin(uint64_t seed);
size_t below(size_t n);

void make_table(struct made_table *table, uint64_t seed);
void write_table(FILE *out, struct made_table *table);

#endif
