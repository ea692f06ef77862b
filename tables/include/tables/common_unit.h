/* Finds the one unit in which several columns of the same quantity are compared. */
#ifndef TABLES_COMMON_UNIT_H
#define TABLES_COMMON_UNIT_H

#include "tables/column_types.h"

struct common_unit {
	const struct heading_unit *unit; /* NULL: no column has one */
	const char *text;                /* as it is written; "": none */
	bool converts;                   /* some column has another unit that agrees */
	bool words_count;                /* endings such as `_kg` are units */
	/* The first column whose unit does not agree, or that has none although others are converted; SIZE_MAX: none. */
	size_t odd;
	size_t first; /* the column that has `unit` */
};

/* The unit is that of the first column that has one. If the columns differ, it is `wanted` if that agrees; NULL: none. */
struct common_unit common_unit_find(const struct table_column *columns, size_t n, const char *wanted);

/* The unit from which a column's numbers are converted; NULL: they stay as they are. */
const struct heading_unit *common_unit_from(const struct common_unit *common, const struct table_column *column);

/* The column's unit, unless it may also be a label or a part of the name; otherwise NULL. */
const struct heading_unit *column_sure_unit(const struct csv_table *table, size_t column);

/* Is the column's supposed unit an unknown word in brackets, as in `SVR (RBF)`? Currencies and signs such as `‰` are units. */
bool column_unit_may_be_label(const struct table_column *column);

/* Describes the sources' columns in `out`, without the supposed units that only belong to their names, as in
 * `Ridge,SVR (RBF),MLP`. `truth` may be NULL. */
void columns_of_sources(const struct csv_table *table, const size_t *columns, size_t n,
	const struct table_column *truth, struct table_column *out);

#endif
