/* Finds the kinds of attacks that fit a scenario, for the search of the worst one. */
#ifndef STUDIES_FITTING_ATTACKS_H
#define STUDIES_FITTING_ATTACKS_H

#include "attack_space.h"
#include "studies/worst_case.h"

/* Adds the attacks that the scenario names, and then those of the registry. `result` gets the lists of what is left out. */
void fitting_attacks_find(
	struct attack_space *space, const struct worst_case_request *request, struct worst_case *result);

/* The choice as the value of the key `attacks`. The caller frees it. */
char *attacks_text(const struct attack_space *space, const struct attack_choice *choice);

/* The request's scenario with these attacks. NULL: they do not fit. */
struct scenario_file *scenario_attacked(const struct worst_case_request *request, const char *attacks, uint64_t seed);

#endif
