/* Honest rows that stay the same while an attack tries many lies beside them.
 *
 * The columns of the honest rows are sorted, and their distances measured, when a rule first needs them. A later median then
 * costs O(dims), and later distances cost one pass over the rows. Rules recognise the rows by their addresses, so a scorer may
 * leave some out, and copied or mixed rows are simply computed in full. The results are the same numbers as without this help,
 * but a median of zeros may have the other sign. The attack owns the struct and its memory. */
#ifndef WORKLOADS_STEADY_ROWS_H
#define WORKLOADS_STEADY_ROWS_H

#include "workloads/rules.h"

struct steady_rows {
	double *values; /* n_honest rows, a finite lie, which may change, and room for its other n_copies - 1 copies */
	uint32_t n_honest, n_copies, dims;
	struct arena *arena;
	/* Of the honest rows; nullptr at first. */
	const double *sorted;    /* see rows_order_statistics */
	const double *distances; /* squared, in rows that are `stride` apart */
	size_t stride;
	const float *strips; /* for distances_from_strip, which reads half as many bytes as doubles have */
};

/* Honest rows must be finite floats, as gradients are. */
[[nodiscard]] bool steady_rows_allow(const double *honest, size_t n_numbers);

/* Writes the other copies of the lie, for code that reads `values` instead of `starts`. */
void steady_rows_fill(const struct steady_rows *steady);
/* All rows, with `values`, `starts` and `steady`. */
[[nodiscard]] struct rows steady_rows_all(struct steady_rows *steady, struct arena *arena);

/* As many rows, of which row r has the r-th smallest number of each column. */
[[nodiscard]] const double *rows_order_statistics(const struct rows *rows, struct arena *arena);

#endif
