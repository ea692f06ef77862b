/* Finds numeric columns in a user's CSV file by their names, and checks their units.
 *
 * Letter case, blanks, underscores and units in a heading do not matter: `Length (cm)`, `length_cm` and `lengthCm` are all
 * the length. A heading without a unit stands for the expected unit.
 *
 * A plugin lists them in the member `columns` of a PARAM_TABLE (sim/param.h). It then gets a table with these columns
 * alone, in this order and in these units:
 *
 *     "length (cm)|width (cm)|height (cm)|weight (kg)"
 *
 *     stake/weight/any       the name of one column, and its synonyms; `any`: or else the only column of numbers
 *     time (s)               the unit, into which numbers are converted; a `share` may be in percent
 *     time (s, date)         also dates and times since 1970, which are counted from the earliest
 *     time (s, ascending)    the rows are sorted by this column, which is the first
 *     delay (ms, one way)    the direction of a delay: round trips are halved, or one-way delays doubled
 *     latency (ms, unknown)  missing values are NaN; elsewhere they are refused; `number` stands for no unit
 *     weight (kg, positive)  numbers of at most 0 are refused
 *     source (validator)     numbers, or names: v0, v1, ... have their numbers, others are numbered in order of appearance
 *     status (up)            1 or 0, also `up` and `down`, `yes` and `no`
 *     [delay (ms)]           the last column, which may be missing
 *     ...                    all other columns of numbers but identifiers; rows with a missing value are left out
 *     *                      alone: the file's own columns, in which values may be missing
 *     @validator             not in the table: the rows are sorted by this column if there is one
 *
 * If all columns may have `any` name, the file needs no header. */
#ifndef SIM_COLUMNS_H
#define SIM_COLUMNS_H

#include "sim/param.h"

#pragma GCC visibility push(default)

/* Does the heading name one of the `columns` of a struct param? */
bool column_is_wanted(const char *heading, const char *columns);

#pragma GCC visibility pop

#endif
