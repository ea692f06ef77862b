/* The stored facts that say whether two results have the same runs. */
#ifndef RESULTS_SAME_RUNS_H
#define RESULTS_SAME_RUNS_H

#include <stdbool.h>

struct results_header;

/* The key of a point's identity among the stored settings. Two points with one identity have the same runs, if the same
 * program has written them (results_other_program). Files from before 1.2 lack it. */
#define IDENTITY_KEY "summary.identity"

/* A text for FOR_CALLER, which follows "name another file". */
#define REUSE_ADVICE " (`[[synod run --reuse|reuse=]]` takes the fitting runs of this one)"

/* Like inputs_changed, for the inputs of one scenario. A script that only one list has is then a change too, since it
 * replaces a shipped library. Other such files count only with `any_file`, since a program may create them itself. */
const char *inputs_differ(const char *old, const char *new, bool any_file, int *n);

/* Has the result a note that a program changed during its sweep? Its identities then do not hold. */
bool results_mix_programs(const struct results_header *header);

#endif
