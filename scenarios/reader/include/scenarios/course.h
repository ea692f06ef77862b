/* The tables that a study records unasked, so that its default figure can show the course of its runs.
 *
 * A small study that does not set `record` records `rounds` if it trains a model, and otherwise `series`. This is a property of
 * the result file, and not a setting. A point therefore has the same settings, identity and numbers in a study of any size. */
#ifndef SCENARIOS_COURSE_H
#define SCENARIOS_COURSE_H

#include "scenarios/scenario.h"

/* Does the study record this table although `record` does not list it? */
bool course_has_table(const struct scenario_file *file, const struct table *table);
/* Would a run of this point have rows in a table of this name, if its study recorded the course? */
bool course_fills_table(const struct scenario *point, const char *table);

#endif
