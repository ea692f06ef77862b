/* Writes the way in which a table was read as the keys `columns` and `form`, so that the user can correct it. */
#ifndef LAB_NEW_STUDY_STATED_TYPES_H
#define LAB_NEW_STUDY_STATED_TYPES_H

#include "draft.h"
#include "workloads/readings_outline.h"

/* The YAML of the columns that are used or that the user has stated, one on each line; NULL: there is none. Columns of times
 * are left out unless `with_times`. */
const char *stated_columns(struct scenario_draft *draft, const struct readings_outline *outline, bool with_times);

/* The YAML of what departs from a plain CSV file; NULL: nothing does. */
const char *stated_form(struct scenario_draft *draft, const struct readings_outline *outline);

#endif
