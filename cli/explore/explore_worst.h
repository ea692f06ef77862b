/* `synod explore --worst`: the worst that liars can do to a KPI. */
#ifndef CLI_EXPLORE_WORST_H
#define CLI_EXPLORE_WORST_H

#include "command.h"

#include <stdint.h>

#define WORST_RUNS 2000

struct worst_options {
	const char *scenario;
	const struct option_values *sets;
	const char *kpi;       /* a name or heading */
	const char *directory; /* gets all files; NULL: nothing is kept */
	long long n_liars;     /* 0: as many as the protocol tolerates */
	const char *lies;      /* "0.5:2", limits of false predictions as multiples of the honest ones; NULL: none */
	const struct option_values *without; /* attacks that the search leaves out */
	uint64_t n_runs, seed;
	unsigned n_threads;
	bool quiet, force;
	struct shared_search *shared;
};

/* Returns the exit status. */
int find_worst_cases(const struct worst_options *options);

#endif
