/* Checks the cells of the tables that describe a network: measured delays, round trips between regions, and links. The
 * tables have the columns that their parameters want (tables/take_columns.h). A check that fails writes a sentence. */
#ifndef TABLES_NETWORK_TABLES_H
#define TABLES_NETWORK_TABLES_H

#include "sim/param.h"

/* Does the only column have a delay, and are all finite and at least 0? */
bool delay_samples_check(const struct csv_table *samples, char error[256]);

/* Is the matrix square, with the same names for rows and columns, at most UINT16_MAX, and finite times of at least 0?
 * NaN is a gap, and on the diagonal marks a region whose row or column the file lacks. */
bool regions_matrix_check(const struct csv_table *matrix, char error[256]);
/* Has the matrix the times between the regions of these rows, in both directions? The sentence lacks its subject, a key. */
bool regions_pair_check(const struct csv_table *matrix, size_t one, size_t other, char error[256]);
/* The row of a region, by its name in the matrix or by its provider's name. Returns n_rows if there is none. */
size_t region_row(const struct csv_table *matrix, const char *name);
/* Says that the matrix lacks the region, and lists as many whole names of regions as the message can hold. */
void region_refuse(const struct csv_table *matrix, const char *name, char error[256]);

/* Does each row link two different validators of n, with a delay of at least 0 if there is a third column? */
bool link_rows_check(const struct csv_table *file, uint32_t n, char error[256]);
/* Says that a later row gives the link of this row another delay. */
void link_row_refuse(const struct csv_table *file, size_t row_i, char error[256]);

/* A list of links has a source and a target, then perhaps a weight, and last perhaps a delay. */
bool link_rows_have_weights(const struct csv_table *file);
bool link_rows_have_delays(const struct csv_table *file);

/* As the `columns` of a parameter: the file is a square matrix, and the plugin gets it as a list of links. */
#define LINK_MATRIX_COLUMNS "... (link)"

#endif
