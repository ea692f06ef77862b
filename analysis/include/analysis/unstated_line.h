/* The line of a legend that names the defaults which belong to the experiment itself, such as the aggregator. */
#ifndef ANALYSIS_UNSTATED_LINE_H
#define ANALYSIS_UNSTATED_LINE_H

#include "analysis/pivot.h"

enum unstated_option {
	UNSTATED_IDLE_TOO = 1 << 0, /* also the defaults that have acted in no run, except timers */
	UNSTATED_PLAIN = 1 << 1,    /* keys have no backticks */
};

/* "`aggregator` is median; `attacks.0.z` of the alie attack is 0.3", or "". `omitted` is by point, and may be NULL. The caller
 * frees the text. */
char *unstated_line(const struct frame *frame, const bool *omitted, unsigned options);

#endif
