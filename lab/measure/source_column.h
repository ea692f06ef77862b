/* If validators report the sources of a table, result tables with a column for the validator also have the source's name.
 * measure_row fills this column, so that no writer of rows knows of it. */
#ifndef LAB_MEASURE_SOURCE_COLUMN_H
#define LAB_MEASURE_SOURCE_COLUMN_H

#include "results/table.h"

extern const struct column source_column;

/* Does the table have this column? It is always the last one. */
static inline bool has_source_column(const struct table_schema *schema)
{
	return schema->columns[schema->n_columns - 1].help == source_column.help;
}

/* The column with the validator's number; -1: there is none. */
static inline int validator_column(const struct table_schema *schema)
{
	const int node = schema_find(schema, "node");
	return node >= 0 ? node : schema_find(schema, "validator");
}

#endif
