/* The files of a violation that `synod explore` has found: a scenario with its story, a trace and a figure. */
#ifndef CLI_VIOLATION_FILES_H
#define CLI_VIOLATION_FILES_H

#include "studies/explore.h"

/* Writes FOLDER/agreement.yaml, .txt and .svg, for a graph also .html and -graph.svg, and names them in `listing`. `file` is the
 * scenario that was searched. Returns the exit status. */
int violation_write(const struct explore_violation *violation, const struct scenario_file *file, const char *folder,
	bool force, FILE *listing);

/* Writes only FOLDER/agreement.yaml, without its story, and says nothing. It runs nothing, and is therefore quick. */
int violation_keep(
	const struct explore_violation *violation, const struct scenario_file *file, const char *folder, bool force);

/* Prints what happens in the run of this scenario, except for its messages: a line for each event, after `prefix`. */
void violation_tell(
	const struct explore_violation *violation, const struct scenario_file *file, const char *prefix, FILE *out);

/* Copies the scenario's data files and scripts into the folder, so that scenarios written there find them. Returns false after
 * a message. */
bool copy_inputs(const struct scenario_file *file, const char *folder);

#endif
