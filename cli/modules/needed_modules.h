/* The modules that a result or a written scenario needs. Without one of them, a built-in plugin of the same name may run. */
#ifndef CLI_NEEDED_MODULES_H
#define CLI_NEEDED_MODULES_H

#include <stdio.h>

/* Users' files contain these words, so they must not change (docs/reference/stored-settings.md). */
#define MODULES_COMMENT "# This scenario ran with the modules "

/* The name of the first module of `wanted` that `present` lacks, with its length in *n; NULL if there is none. Both are the
 * `modules` of a header. */
const char *module_missing(const char *wanted, const char *present, int *n);

/* Prints the comment that names the loaded modules in a scenario that synod writes, if there are any. */
void print_loaded_modules(FILE *out);

/* Prints a note if this comment in a scenario file, or the archive around the file, names a module that is not loaded. */
void note_missing_module(const char *path);

#endif
