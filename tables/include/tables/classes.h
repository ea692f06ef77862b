/* Finds names that stand for one class, and orders classes. */
#ifndef TABLES_CLASSES_H
#define TABLES_CLASSES_H

#include "sim/arena.h"

/* Sets same[i] to the first of the names that differs from names[i] only in the form of accents, in letter case, or in the way
 * of writing a boolean. The case of one or two letters matters, as in `A` and `a`. Returns the first name that has an earlier
 * spelling, or n. O(n). */
uint32_t classes_find_same(const char *const *names, uint32_t n, uint32_t *same);

/* Compares pointers to names, for qsort. Numbers come first, in their order. */
int classes_order(const void *left, const void *right);

#endif
