/* Extends a finished sweep by more replications, more points, or both.
 *
 * A run depends only on its settings and its replication. The runs of the finished result are therefore valid
 * in the larger sweep, except for their numbers and the columns of swept keys. */
#ifndef LAB_EXTEND_H
#define LAB_EXTEND_H

#include "lab/run.h"

struct extension;

/* Opens the result at `path` if the sweep of `file` contains all its runs. `directory`: the start of relative
 * paths in the result's scenario. NULL if a run is missing or the result cannot be read. */
struct extension *extension_open(
	const char *path, const char *directory, const struct scenario_file *file, const struct run_schemas *schemas);
void extension_close(struct extension *extension);

/* Copies all runs that the journal does not contain, and failed ones only with `failed_too`. Returns their
 * number, or -1 with `error`. */
int64_t extension_copy(
	struct extension *extension, struct journal *journal, bool failed_too, struct results_error *error);

#endif
