/* Chooses the stored runs that `verify --where` and `verify --sample` repeat. */
#ifndef CLI_VERIFY_PART_H
#define CLI_VERIFY_PART_H

#include "command.h"
#include "results/results.h"

struct chosen_runs {
	int64_t *numbers; /* ascending; the caller frees them */
	size_t n;
};

/* Takes at most `n_max` of the runs that satisfy the conditions: one from each point before any second one. Returns the exit
 * status, after printing any error. */
int choose_runs(struct results_file *file, const struct option_values *where, size_t n_max, struct chosen_runs *chosen);

#endif
