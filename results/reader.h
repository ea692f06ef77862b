/* Reading tables in portions, for tables too large for memory. */
#ifndef RESULTS_READER_H
#define RESULTS_READER_H

#include "results/results.h"

/* The size of a portion: 2^16 rows of 14 columns take 7 MB. */
#define READER_ROWS 65536

/* Opens a file of a known format version that has been checked. Messages refer to it as `name`. */
struct results_file *reader_open(const char *path, const char *name, int version, struct results_error *error);

void reader_set_version(struct results_file *file, int version);

/* The format version: 1 (without a digest) or 2. */
int results_version(const struct results_file *file);
const char *results_path(const struct results_file *file);
/* older_settings.c. The caller destroys the result. */
struct point_settings *settings_of_older_file(struct results_file *file);

#endif
