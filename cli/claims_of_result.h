/* Prints the claims of a result file, for `show` and `verify`. */
#ifndef CLI_CLAIMS_OF_RESULT_H
#define CLI_CLAIMS_OF_RESULT_H

#include "results/results.h"

#define REQUIRE_CLAIMS_HELP "exit with status 1 unless the scenario has `claims` and the runs support all of them"

/* `check` sets it: scenario_given_with then adds an error for a claim that cannot be tested, but still returns the scenario. */
extern bool claims_must_fit;

struct claims_request {
	const char *other_path; /* a file with other claims; NULL: those of the result's scenario */
	bool json;
	bool is_asked; /* a result without claims gets a sentence */
	bool required;
};

/* Returns the exit status, after printing any error. */
int print_claims_of_result(struct results_file *results, const struct claims_request *request);
/* The exit status for --require-claims. Says why it is not 0. */
int status_of_claims(bool hold);

#endif
