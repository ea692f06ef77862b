/* What the number `instance` of a violation counts. */
#ifndef RESULTS_VIOLATION_PLACE_H
#define RESULTS_VIOLATION_PLACE_H

/* Returns the word for this number, such as "term". `instance` is the protocol's word for an instance. NULL: a violation
 * of this invariant has no such number. */
const char *violation_place(const char *invariant, const char *instance);

#endif
