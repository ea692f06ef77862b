/* The kind `reputation` with `--by role` or `--by node`, which draws the table `trust`. */
#ifndef ANALYSIS_TRUST_H
#define ANALYSIS_TRUST_H

#include "figure_job.h"

/* Does --by ask for this figure? In a file without the table, a swept key keeps such a name. `by` may be NULL. */
bool trust_is_asked(const struct frame *frame, const char *by);
/* Has the file's table a role of this name? */
bool trust_has_role(const struct frame *frame, const char *name);
enum figure_outcome trust_draw(struct figure_job *job, struct results_error *error);

#endif
