/* The assumptions under which synod explore searches, and its option --break-assumptions. */
#ifndef CLI_EXPLORE_ASSUMPTIONS_H
#define CLI_EXPLORE_ASSUMPTIONS_H

#include "command.h"

#include "studies/explore.h"

/* Prints a line, unless there are no assumptions. */
void assumptions_print(const struct assumptions *assumes);

/* Complains unless the scenario has assumptions, and the same ones at all points. */
bool assumptions_can_be_broken(const struct scenario_file *file);

struct broken_assumptions {
	const char *scenario;
	const struct option_values *sets;
	const struct explore_request *request; /* of the search under all assumptions */
	const struct explore_result *result;
	const char *folder; /* NULL: no files are written */
	bool force;
};

/* Searches once without each assumption, and prints what breaks. Returns the exit status of an error, or EXIT_DONE. */
int assumptions_break(const struct broken_assumptions *broken);

#endif
