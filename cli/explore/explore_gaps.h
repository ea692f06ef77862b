/* What never happened in a search, as a few lines, and the whole result as JSON. */
#ifndef CLI_EXPLORE_GAPS_H
#define CLI_EXPLORE_GAPS_H

#include "studies/explore.h"

/* Prints a line for each sort of gap, and the behaviour that the search never tries. */
void gaps_print(const struct explore_request *request, const struct explore_result *result);
void gaps_print_json(const struct explore_request *request, const struct explore_result *result);

#endif
