/* The cells of a table whose columns the user names: as names, and the scale of a column of numbers. */
#ifndef TABLES_CELLS_H
#define TABLES_CELLS_H

#include "base/text.h"
#include "sim/arena.h"
#include "sim/param.h"
#include "tables/headings.h"

#define NO_COLUMN SIZE_MAX
#define WHOLE_EXACT_MAX 0x1p53 /* from here on, different whole numbers can be the same double */

/* The cell's number; NaN: it has none. */
static inline double cell_number(const struct csv_table *table, size_t row, size_t column)
{
	return table->cells[row * table->n_columns + column];
}

/* The cell's number times the whole number `factor`, rounded. All its digits count if the column has texts. False: it is no
 * number from 0 to 9e18. */
bool cell_whole(const struct csv_table *table, size_t row, size_t column, double factor, int64_t *out);

/* Writes a number as a name, so that 1.0 and 01 are 1. Returns `room`. */
const char *number_name(double number, char room[32]);

/* The cell as a name: as it is written, or its number in `room`. "": it is empty. */
const char *cell_name(const struct csv_table *table, size_t row, size_t column, char room[32]);

/* Has a column of identifiers numbers with so many digits that different ones may have become equal? Then writes a sentence. */
bool column_blurs_names(const struct csv_table *table, size_t column, char sentence[256]);

/* Does the cell hold no value? `spellings` are the user's further ones. In a column of `names`, words such as `none` and
 * `unknown` are values. */
bool cell_is_missing(
	const struct csv_table *table, size_t row, size_t column, const struct name_list *spellings, bool names);

/* Numbers different names from 0 in order of appearance. Zeroed, it is empty. Its memory is the arena's. */
struct name_index {
	const char **names;
	uint32_t n;
	uint32_t *slots; /* a hash table of numbers from 1 */
	size_t n_slots, capacity;
};

#define NO_NAME UINT32_MAX

uint32_t name_index_add(struct name_index *index, const char *name, struct arena *arena);
uint32_t name_index_find(const struct name_index *index, const char *name);

enum column_content { CONTENT_EMPTY, CONTENT_NUMBERS, CONTENT_NAMES };

struct column_profile {
	enum column_content content; /* that of most cells with a value */
	size_t n_values;
	size_t first_text; /* the first row with a value that is no number; SIZE_MAX: none */
	bool whole;        /* all numbers are */
	bool counts;       /* the numbers rise by 1 from row to row */
	double low, high;
	/* The median, and the distance between the deciles, of up to 1,000 evenly spaced numbers. */
	double centre, spread;
	const struct heading_unit *from, *to; /* of profile_converted; NULL: the numbers are those of the cells */
};

struct column_profile column_profile(const struct csv_table *table, size_t column, const struct name_list *spellings);

/* Does the column identify or date the rows, and measure nothing? */
bool column_is_label(const struct csv_table *table, size_t column, const struct column_profile *profile);
/* Does the heading suggest the role with these words, such as WORDS_ROLE_ITEM? */
bool column_suggests(const struct csv_table *table, size_t column, const char *words);
/* Does the heading say that the column has times? */
bool column_is_time(const struct csv_table *table, size_t column);

/* The profile of the same numbers in another unit. */
struct column_profile profile_converted(
	struct column_profile profile, const struct heading_unit *from, const struct heading_unit *to);

/* A lowest or highest value that recurs far from all others, as -999 does; NaN: none. */
double column_sentinel(const struct csv_table *table, size_t column, const struct column_profile *profile);

/* Sets shares[i] if most names in the first rows of column i also occur in another column of names. */
void columns_share_names(const struct csv_table *table, const struct column_profile *profiles, bool *shares);

/* Could both columns measure the same quantity, judging by all their rows or by those that both have? `profiles` are by
 * column. */
bool columns_alike(const struct csv_table *table, const struct name_list *spellings,
	const struct column_profile *profiles, size_t one, size_t other);

/* Marks in belongs[0..n), n > 0, the columns that measure the same quantity as the typical one. These include a faulty sensor
 * that often agrees with it, or that is named like the others. Returns the number of the columns whose values fit. */
size_t columns_of_one_quantity(const struct csv_table *table, const struct name_list *spellings,
	const struct column_profile *profiles, const size_t *columns, size_t n, bool *belongs);

/* Are the cells of two columns less than half as far apart within a row as between rows? Two models of one quantity are. */
bool column_follows(const struct csv_table *table, size_t column, size_t other, bool names);
/* Is each of two columns the larger one in more than a tenth of the rows in which they differ? */
bool columns_cross(const struct csv_table *table, size_t column, size_t other);

/* The column among these that is like the most others. */
size_t profiles_middle(const struct column_profile *profiles, const size_t *columns, size_t n);

/* The number of different values in a column; at most `most` + 1. */
size_t column_n_different(const struct csv_table *table, size_t column, const struct name_list *spellings, size_t most);

/* An excerpt of a cell or heading for a setting that a message suggests. It has quotes if YAML needs them. */
struct excerpt cell_as_yaml(const char *text);

#endif
