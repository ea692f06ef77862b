/* The runs that `synod run` need not simulate: those of an interrupted sweep, of the result that it extends, and of `--reuse`. */
#ifndef CLI_EARLIER_RUNS_H
#define CLI_EARLIER_RUNS_H

#include "command.h"

#include "studies/extend.h"

#include <limits.h>

struct earlier_request {
	struct wanted_sweep sweep;
	const char *output;        /* NULL: no result file */
	uint64_t n_runs, n_needed; /* of the sweep, and the most that a search takes */
	bool force;
	const struct option_values *reuse;
};

/* Is the output the complete result of this sweep? It never is if the scenario starts programs, because they
 * may read any file or variable. */
bool is_complete(const struct earlier_request *request);

/* Opens the journal, and fills it with all earlier runs. It continues an unfinished sweep, and extends a finished part of this
 * sweep. Without `force`, it never replaces other results. Returns the exit status, or -1 to continue. */
int take_earlier_runs(const struct earlier_request *request, struct journal **journal);

/* A result whose scenario starts programs is replaced without --force, although the new runs may fail or differ. Call this just
 * before that happens. It gives the result a second name such as FILE.h5.1, and leaves `saved` empty if there is nothing to save.
 * False: see `error`. */
bool save_earlier_result(
	const struct scenario_file *file, const char *output, char saved[PATH_MAX], struct results_error *error);
/* Call this afterwards, also if the new result could not be written. It removes the saved result if `output` has all its runs with
 * the same values, and otherwise prints its name. */
void settle_earlier_result(const char *output, const char *saved);

/* Warns that earlier runs may depend on further files, if the scenario starts programs. */
void note_unchecked_files(const struct scenario_file *file);

#endif
