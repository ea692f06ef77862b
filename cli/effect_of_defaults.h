/* synod effect --defaults. */
#ifndef CLI_EFFECT_OF_DEFAULTS_H
#define CLI_EFFECT_OF_DEFAULTS_H

#include "command.h"

struct defaults_request {
	const struct scenario_file *file;
	const struct option_values *kpis; /* that rank the points; none: those of the long table */
	unsigned n_threads;
	bool quiet;
	bool strict; /* a changed conclusion gives the status EXIT_NO */
};

/* Prints the conclusions that change with a default, and returns the exit status. */
int effect_of_defaults(const struct defaults_request *request);

#endif
