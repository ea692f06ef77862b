/* `synod explore` under mpirun or srun, and the journal with which an interrupted search continues.
 *
 * Every rank reads the command line and the scenario, but only after rank 0 has found them correct. Only rank 0 prints and writes. */
#ifndef CLI_SHARED_SEARCH_H
#define CLI_SHARED_SEARCH_H

#include "studies/shared_batches.h"

#include <limits.h>

struct shared_search {
	struct sharing sharing;
	struct ranks *ranks; /* NULL: a single process */
	unsigned n_threads;  /* of a rank */
	uint64_t identity;   /* of the search of rank 0 */
	FILE *journal;
	char path[PATH_MAX];
};

/* Joins the ranks, if there are any. `jobs` is the option -j, or NULL. False: rank 0 has refused the command. */
bool shared_search_join(struct shared_search *search, const char *jobs);
/* Starts the other ranks, and opens the journal in `folder`, unless this is NULL. `options`: everything besides the scenario that
 * the runs depend on. Ends the program if a rank has another search than rank 0. */
void shared_search_begin(
	struct shared_search *search, const struct scenario_file *file, const char *options, const char *folder);
/* Closes the journal, and removes it if the search is complete. */
void shared_search_end(struct shared_search *search, bool complete);
/* Leaves the ranks. Returns the exit status of this process. */
int shared_search_leave(struct shared_search *search, int status);

#endif
