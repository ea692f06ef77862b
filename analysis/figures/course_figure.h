/* Chooses the figure over time that a small study gets by default. */
#ifndef ANALYSIS_COURSE_FIGURE_H
#define ANALYSIS_COURSE_FIGURE_H

#include "analysis/figures.h"

/* The kind that shows the subject of the runs over time: `rounds` for a training run, `errors` for decisions that nothing
 * interrupts, and otherwise `series`. NULL: the study compares its points, and needs means instead. The file may lack the
 * kind's table. */
const struct figure_kind *course_figure(const struct frame *frame);

#endif
