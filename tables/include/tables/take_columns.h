/* Takes the columns that a plugin wants out of a user's data file, in the plugin's order and units.
 *
 * Every file of a scenario comes this way: the heading decides, its unit is converted, and a heading that contradicts the
 * plugin is refused. */
#ifndef SIM_TAKE_COLUMNS_H
#define SIM_TAKE_COLUMNS_H

#include "sim/arena.h"
#include "tables/headings.h"
#include "sim/param.h"

/* Where a row is, for messages: "line 4", or "row 3" if the table is not from a file. */
struct row_place {
	char text[32];
};
struct row_place row_place(const struct csv_table *table, size_t row);
/* Adds a cell to `names` as the name of its row's client or validator, with composed accents, and returns its number. */
struct name_index;
uint32_t row_owner(
	const struct csv_table *table, size_t row, size_t column, struct name_index *names, struct arena *arena);

/* Does a column of numbered names have at most n of them, as the setting `key` says? True for numbers. */
bool names_fit(const struct csv_table *table, size_t column, int64_t n, const char *key, char error[256]);

/* The column with this name, whose spelling and unit do not matter (tables/headings.h); SIZE_MAX: none. */
size_t column_called(const struct csv_table *table, const char *name);

/* Does the column number or name the rows or the validators? */
bool heading_identifies(const struct heading *heading);

/* How a column of the kind `label` is read. */
enum label_reading {
	LABELS_AS_THEY_APPEAR, /* words are numbered in order of appearance */
	LABELS_SORTED,         /* words are numbered in sorted order */
	LABELS_ARE_NUMBERS,
};

struct columns_request {
	const char *columns; /* of struct param (sim/columns.h) */
	const char *chosen;  /* the heading of the last column, if the user named it; NULL: find it */
	const char *key;     /* the key with which the user can name it, for messages; NULL: none */
	/* The first n_validators of these sources are the validators, so that the file may name them. NULL: there are none. */
	const struct source_names *sources;
	uint32_t n_validators;
	const char **account; /* gets that of the file (tables/account.h), in the arena; NULL: none is wanted */
	const char *owner;    /* the heading of a column that becomes the `row_names`, if the file has it; NULL: none */
	enum label_reading labels;
	bool *is_missing; /* becomes true if the error is that a wanted column is missing; may be NULL */
	/* The runs with this file exist already, and must still merge. One of several fitting columns is then taken. */
	bool is_stored;
};

/* Returns a table with the wanted columns alone, or `table` itself if it is one. An optional column that is missing is left
 * out. `note` says what was taken where there was a choice, otherwise it is empty. NULL, with a sentence, if a column is
 * missing, ambiguous, in another kind of unit or not in numbers. O(rows log rows). */
const struct csv_table *columns_take(struct arena *arena, const struct csv_table *table,
	const struct columns_request *request, char note[TEXT_NOTES_BYTES], char error[256]);

/* Finds the columns by the names in a header alone: at[i] is the position of the i-th wanted column, or SIZE_MAX if an
 * optional one is missing. False, with a sentence, if one is missing or ambiguous. */
bool columns_locate(const struct csv_table *header, const struct columns_request *request, size_t *at, char error[256]);

/* Does the header lack a wanted name, although the first columns may be the wanted ones in their order? They must then have
 * numbers, and no heading may name a wanted column at another position. False if a wanted column is optional. */
bool columns_need_positions(const struct csv_table *table, const char *columns);

#endif
