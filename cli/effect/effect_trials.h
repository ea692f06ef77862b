/* Runs a study, and then repeats it in trials with other settings. The runs keep their seeds, and nothing is stored.
 *
 * A run that crashes replaces the process, as in a sweep. The new process repeats the study itself, and knows which trial
 * has crashed. */
#ifndef CLI_EFFECT_TRIALS_H
#define CLI_EFFECT_TRIALS_H

#include "command.h"
#include "run/crash_restart.h"

#include "summary/summary.h"

#define TRIALS_RISK 0.1 /* of one or more changes by chance, in all trials together */
#define LONG_WAIT_S 10  /* a shorter wait is not announced */

struct trials_request {
	const struct scenario_file *file;
	const struct option_values *kpis; /* that rank the points; none: those of the long table */
	unsigned n_threads;
	bool quiet;
	bool strict; /* a changed conclusion gives the status EXIT_NO */
};

struct study {
	const struct trials_request *request;
	struct run_schemas schemas;
	struct summary_columns columns;
	struct summary *base;       /* of the scenario itself */
	double base_s;              /* the time that its sweep took */
	uint64_t *events;           /* by point: those of its longest run */
	struct summary *summary;    /* of the sweep that is running */
	const bool *omitted;        /* the same: by point, as in struct run_all_request */
	struct progress *progress;  /* the same */
	size_t n_begun;             /* trials */
	size_t n_earlier;           /* trials that earlier processes have begun; the last of them crashed */
	struct restart crash;       /* of that trial */
	struct note_phrase carried; /* outlives a crash; it must not begin with a digit */
};

/* Runs the study, and returns the exit status of `try_all`. */
int effect_of_trials(const struct trials_request *request, int (*try_all)(struct study *study));
/* Runs one trial. `variants` is as in struct run_all_request. The caller destroys the summary. NULL after an error. */
struct summary *study_sweep(struct study *study, const struct scenario_file *file, const struct run_schemas *schemas,
	struct scenario_file *const *variants);
/* Prints the alarm about the study's own runs, unless an earlier process has done so. Could some not be executed? */
bool study_has_failed(const struct study *study);

/* effect_of_defaults.c: prints the conclusions that change with a default. */
int try_defaults(struct study *study);
/* effect_of_assumptions.c: prints the conclusions that fail under another assumption. */
int try_assumptions(struct study *study);
/* Prints an error and returns false if the study has nothing that this could test. */
bool assumptions_fit(const struct scenario_file *file);

#endif
