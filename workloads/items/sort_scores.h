#ifndef WORKLOADS_ITEMS_SORT_SCORES_H
#define WORKLOADS_ITEMS_SORT_SCORES_H

#include <stddef.h>

/* Sorts in ascending order, in O(n) time and without a copy. No score may be NaN, negative or -0. */
void sort_scores(double *scores, size_t n);

#endif
