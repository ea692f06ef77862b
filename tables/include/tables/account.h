/* Tells the user what has become of each row and column of a table file. */
#ifndef TABLES_ACCOUNT_H
#define TABLES_ACCOUNT_H

#include "sim/arena.h"
#include "tables/classes.h"
#include "tables/times.h"

struct column_use {
	const char *role;                 /* such as "source"; NULL: the column is not used */
	const char *reason;               /* why not; NULL: it has no role */
	bool as_names;                    /* its values are classes or names, although they may be numbers */
	bool as_numbers;                  /* its values are numbers, although they were stated as classes */
	const struct classes *classes;    /* those to which its names belong, while the account is written; NULL: none */
	const char *converted_to;         /* the unit in which it is used, if that is another one */
	const struct column_times *times; /* if it is used as times */
};

#define ROW_REASONS_MAX 8

/* Zeroed, it has used all rows. */
struct table_use {
	struct column_use *columns;
	const struct column_profile *profiles; /* by column; NULL: they are computed */
	struct name_list missing;              /* further spellings of an empty cell */
	const char *joined; /* how its rows find those of another table, or the validators; NULL: they need not */
	const char *remark; /* a last line; NULL: none */
	struct {
		size_t n;
		const char *reason; /* "without a report" */
	} left_out[ROW_REASONS_MAX];
};

/* Counts rows of the table that are not used. Each row may be counted only once. */
void table_use_leave_out(struct table_use *use, size_t n_rows, const char *reason);

/* Returns a line about the rows, and indented ones about the columns. A wide table gets one line for most columns of a role.
 * The table must be from a file. O(cells). */
const char *table_account(const struct csv_table *table, const struct table_use *use, struct arena *arena);

#endif
