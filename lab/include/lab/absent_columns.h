/* A sweep has the tables and columns that any of its points needs. These functions say what a run has in those that only
 * other points need, so that its rows can move into a larger sweep. */
#ifndef LAB_ABSENT_COLUMNS_H
#define LAB_ABSENT_COLUMNS_H

#include "lab/run.h"

/* Is this a column of a table other than /runs that some sweeps lack, without an effect on the other columns? */
bool column_is_optional(enum table_id table, const char *name);

/* Writes the cell that each run of the point has in a column which a sweep of this point alone would lack. False: only the run
 * itself can measure it. */
bool absent_cell(const struct run_schemas *schemas, enum table_id table, size_t column, const struct scenario *point,
	union cell *cell);

#endif
