/* Rows that are a choice among steady ones (workloads/steady_rows.h), and what medians and distances can take from those. */
#ifndef WORKLOADS_STEADY_CHOICE_H
#define WORKLOADS_STEADY_CHOICE_H

#include "row_kernels.h"

struct steady_choice;

/* nullptr: the rows are no such choice. O(n). */
[[nodiscard]] const struct steady_choice *steady_choice_of(const struct rows *rows, struct arena *scratch);
/* As strip_sorted, but fills only the places from .. end - 1. With r honest rows left out, it takes O(r (r + end - from)). */
uint32_t steady_strip(const struct steady_choice *choice, uint32_t first, uint32_t from, uint32_t end, double *strip);
/* Writes the squared distance of each row from a point. */
void steady_distances_from(const struct steady_choice *choice, const double *point, double *out, struct arena *scratch);
/* Writes the squared distance between rows i and k to at[i * stride + k]. */
void steady_distances(const struct steady_choice *choice, double *at, size_t stride, struct arena *scratch);

#endif
