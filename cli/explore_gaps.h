/* What never happened in a search, as a few lines, and the whole result as JSON. */
#ifndef CLI_EXPLORE_GAPS_H
#define CLI_EXPLORE_GAPS_H

#include "studies/explore.h"

/* Prints at most five lines. */
void gaps_print(const struct explore_result *result, bool names_protocols);
void gaps_print_json(const struct explore_request *request, const struct explore_result *result);

#endif
