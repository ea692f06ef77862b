/* Shows how a rule in Python was edited. Its command names only digests, but the package keeps its source beside the result. */
#ifndef CLI_CHANGED_SOURCE_H
#define CLI_CHANGED_SOURCE_H

#include "results/diff.h"

/* Prints the lines that differ between the sources of two commands, for a setting with one value in each file. False: the
 * values name no two sources that can be read, and nothing is printed. */
bool print_changed_source(const struct diff *diff, const char *const paths[2], const struct diff_setting *setting);

#endif
