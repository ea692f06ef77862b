/* The source of a module, which is a C file or a folder with C files and headers. */
#ifndef ARCHIVE_MODULE_SOURCE_H
#define ARCHIVE_MODULE_SOURCE_H

#include <limits.h>
#include <stdbool.h>

/* Writes the usual place of the source: the C file with this stem, or else the folder. False, with the former: there is none. */
bool module_source_find(const char *stem, char source[PATH_MAX]);

/* Has a file of the source changed after the other file was written? */
bool module_source_is_newer(const char *source, const char *other);

#endif
