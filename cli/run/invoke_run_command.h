/* Runs a scenario file as `synod run` does, within another command. */
#ifndef CLI_INVOKE_RUN_COMMAND_H
#define CLI_INVOKE_RUN_COMMAND_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct run_file {
	const char *scenario, *output;
	const char *shard; /* "0/3"; NULL: all runs */
	const char *jobs;  /* NULL: all processors */
	bool quiet, force;
	const int64_t *runs; /* only these runs, which ascend, whatever a stopping rule or a search says; or NULL */
	size_t n_runs;
	bool simulates_in_full; /* struct run_all_request */
	bool without_ranks;     /* MPI can begin only once in a process */
};

/* Prints only progress and errors. Returns the exit status. */
int run_file(const struct run_file *request);
/* For `run`: the request that it serves. All members are zero if the user has called it. */
const struct run_file *run_file_request(void);

#endif
