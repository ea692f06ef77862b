/* The line of a legend that names the defaults which belong to the experiment itself, such as the aggregator. */
#ifndef ANALYSIS_UNSTATED_LINE_H
#define ANALYSIS_UNSTATED_LINE_H

#include "analysis/pivot.h"

enum unstated_option {
	UNSTATED_IDLE_TOO = 1 << 0,      /* also the defaults that have acted in no run, except timers */
	UNSTATED_PLAIN = 1 << 1,         /* keys have no backticks */
	UNSTATED_THROUGHPUT = 1 << 2,    /* also the single client, since the table shows the throughput that it limits */
	UNSTATED_REMARKED = 1 << 3,      /* only the defaults with a remark, which says why they can mislead */
	UNSTATED_LINES = 1 << 4,         /* line breaks separate the entries */
	UNSTATED_NO_CORRUPTION = 1 << 5, /* omits the error from which a decision is called corrupted */
};

/* "`aggregator` is median; `attacks.0.z` of the alie attack is 0.3", or "". `omitted` is by point, and may be NULL. The caller
 * frees the text. */
char *unstated_line(const struct frame *frame, const bool *omitted, unsigned options);

#endif
