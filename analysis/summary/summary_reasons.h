/* Tells why the runs of a summary did not complete. */
#ifndef SUMMARY_REASONS_H
#define SUMMARY_REASONS_H

#include "summary/summary_runs.h"

/* Prints a line for each cause of bad verdicts, with its first run. The summary's cells must be open. */
void summary_print_reasons(const struct summary *summary, FILE *out);

#endif
