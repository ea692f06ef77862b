/* Finds the header among the rows of a table file, and joins its rows to one name for each column. */
#ifndef CSV_HEADER_H
#define CSV_HEADER_H

#include "csv_rows.h"
#include "tables/csv.h"

struct csv_header {
	size_t first, n; /* rows; without a header, n is 0 and the data begin at `first` */
	bool stated;
	bool may_go_on; /* the next row is taken for data, but may have further names */
	bool has_units; /* in its last row; set by csv_header_join */
};

/* The header may stand below titles. Some row must be no comment. */
struct csv_header csv_header_find(const struct csv_rows *rows, const struct csv_request *request);

/* Returns a row with the names, such as `north temperature (K)` for three rows. */
struct csv_row csv_header_join(const struct csv_rows *rows, struct csv_header *header, struct arena *arena);

/* May the row below a header have one cell more, which names the row? R writes no cell above it. Between commas, one cell more
 * than a single name may be a decimal comma. */
bool csv_may_name_row(const struct csv_rows *rows, const struct csv_row *header, const struct csv_row *below);

/* Are the cells of the row from `first` on 0, 1, 2 and so on? pandas writes such a header if the columns have no names. */
bool csv_counts_columns(const struct csv_row *row, uint32_t first);

#endif
