/* If validators report the sources of a table, result tables with a column for the validator also have the source's name.
 * measure_row fills this column, so that no writer of rows knows of it. */
#ifndef LAB_MEASURE_SOURCE_COLUMN_H
#define LAB_MEASURE_SOURCE_COLUMN_H

#include "results/table.h"

extern const struct column source_column;

/* The place of this column, which is one of the last two; 0: the table lacks it. */
static inline size_t source_place(const struct table_schema *schema)
{
	for (size_t i = schema->n_columns - 1; i > 0 && i + 2 >= schema->n_columns; i--) {
		if (schema->columns[i].help == source_column.help) {
			return i;
		}
	}
	return 0;
}

/* The column with the validator's number; -1: there is none. */
static inline int validator_column(const struct table_schema *schema)
{
	const int node = schema_find(schema, "node");
	return node >= 0 ? node : schema_find(schema, "validator");
}

#endif
