#ifndef RESULTS_JOURNAL_ORIGIN_H
#define RESULTS_JOURNAL_ORIGIN_H

#include <stdint.h>

/* The hash by which a journal identifies its program. `modules` may be NULL. */
uint64_t journal_hash_build(const char *version, const char *source, const char *modules);

/* The version of synod that continues the journal at `path`, for a message: "synod 0.2.0". NULL: the file
 * is no journal. */
const char *journal_origin(const char *path);

#endif
