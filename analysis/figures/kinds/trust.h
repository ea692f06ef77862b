/* The kind `reputation` with `--by role` or `--by node`, which draws the table `trust`. */
#ifndef ANALYSIS_TRUST_H
#define ANALYSIS_TRUST_H

#include "figures/figure_job.h"

/* Does --by ask for this figure? In a file without the table, a swept key keeps such a name. `by` may be NULL. */
bool trust_is_asked(const struct frame *frame, const char *by);
/* Has the file's table a role of this name? */
bool trust_has_role(const struct frame *frame, const char *name);
/* Are the runs too short for curves from `series`, while the table `trust` can show their roles? */
bool trust_replaces_series(const struct frame *frame);
enum figure_outcome trust_draw(struct figure_job *job, struct results_error *error);

#define FEW_POINTS 5
/* series.c: the setting that gives more windows, and a note with it if no curve has five points. */
const char *series_window_advice(const struct frame *frame);
void series_note_few_points(const struct figure_job *job, size_t n_points);

#endif
