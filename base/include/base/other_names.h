/* The names that papers and other tools have for synod's keys, plugins, KPIs, commands and options. Messages about an
 * unknown name ask here before they look for a similar spelling. */
#ifndef BASE_OTHER_NAMES_H
#define BASE_OTHER_NAMES_H

#include <stdbool.h>
#include <stddef.h>

/* Is the text one of these terms, such as "viewchange|election"? Only its letters and digits count, without case or plural. */
bool is_term(const char *text, const char *terms);
/* The entry of `known` that means the same as `text`, after skipping so many others that do. NULL: there is none. */
const char *name_meant(const char *text, const char *const *known, size_t n_known, size_t n_skipped);

#endif
