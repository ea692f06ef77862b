/* The line of a table's legend that names the unstated quorum and the unstated strengths of attacks. */
#ifndef SUMMARY_UNSTATED_LINE_H
#define SUMMARY_UNSTATED_LINE_H

#include "summary/summary_runs.h"

/* Prints nothing if the table's points state them all, or if the result file is from before 1.0. */
void unstated_line_print(const struct summary *summary, FILE *out);

#endif
