#ifndef NEW_COPY_H
#define NEW_COPY_H

#include <stdbool.h>

/* The value of --kind with which --like copies the plugin of this name; NULL: it is not offered. */
const char *new_copy_kind(const char *like);

/* Writes the folder `name` with a copy of a built-in plugin, and a scenario that compares both. Prints the commands that
 * build and run them. `name` may be NULL. Returns an exit status. */
int new_copy(const char *kind, const char *like, const char *name, bool force);

#endif
