/* The geometry of long rows from their scalar products: the angles between them, and their coordinates in the subspace that
 * they span. Rules can then work on n * n numbers, however long the rows are. The results are in the caller's arena.
 *
 * Lengths and coordinates are multiplied by SPAN_SCALE, so that they do not overflow for any finite rows. */
#ifndef WORKLOADS_ROW_SPAN_H
#define WORKLOADS_ROW_SPAN_H

#include "rows.h"

constexpr double SPAN_SCALE = 0x1p-24;

struct row_angles {
	double *cosines; /* n * n; 0 for a row at the origin */
	double *lengths;
};

/* The rows as seen from `origin`, or from 0 if it is nullptr. O(n^2 dims). */
[[nodiscard]] struct row_angles rows_angles(const struct rows *rows, const double *origin, struct arena *arena);
/* The rows minus `origin`. */
[[nodiscard]] struct rows rows_offsets(const struct rows *rows, const double *origin, struct arena *arena);
/* The same in an orthonormal basis of their span, which has at most n axes. Equal rows get equal coordinates. The error of a
 * scalar product is about 1e-14 of the two lengths, so the origin should be near the rows that matter. O(n^2 (dims + n)). */
[[nodiscard]] struct rows rows_in_span(const struct rows *rows, const double *origin, struct arena *arena);

#endif
