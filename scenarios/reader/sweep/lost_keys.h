/* Notes on stated keys that fall back to their defaults, because a sweep or --set replaces the map around them. */
#ifndef LOST_KEYS_H
#define LOST_KEYS_H

#include "scenario_file.h"

/* Adds a note for each key of the n `stated` trees that a point lacks, although it would change that point's settings. The
 * trees are the file's root, or its roots from before each --set. `reader` has read the points. */
void note_lost_keys(const struct scenario_file *file, struct reader *reader, const struct tree *const *stated, size_t n,
	struct diagnostics *diagnostics);

#endif
