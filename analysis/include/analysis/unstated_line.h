/* The line of a legend that names the defaults which belong to the experiment itself, such as the quorum. */
#ifndef ANALYSIS_UNSTATED_LINE_H
#define ANALYSIS_UNSTATED_LINE_H

#include "analysis/pivot.h"

/* "sign-flip `factor` 1; alie `z` 0.3", or "". `omitted` is by point, and may be NULL. The caller frees the text. */
char *unstated_line(const struct frame *frame, const bool *omitted, bool with_backticks);

#endif
