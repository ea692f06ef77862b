/* Tells why the runs of a summary did not complete. */
#ifndef SUMMARY_REASONS_H
#define SUMMARY_REASONS_H

#include "summary/summary_runs.h"

/* Prints a line for each cause of bad verdicts, with its first run. The summary's cells must be open. */
void summary_print_reasons(const struct summary *summary, FILE *out);
/* Returns true if these lines report a run with this verdict. */
bool summary_tells_reason(const struct summary *summary, enum verdict verdict);
/* Names a run by its row of the table, and adds the option that selects it in `trace` and `why`. Without such a row, the
 * name is "run 3". */
struct note_phrase summary_name_run(const struct summary *summary, const struct run_ending *run);

#endif
