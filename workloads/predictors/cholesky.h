/* The Cholesky decomposition of a symmetric matrix, which solves the linear equations of all predictors.
 *
 * The decomposition takes the columns in the order of their largest remaining variance, and leaves out those that
 * nearly depend on the columns before them. It therefore also accepts a singular matrix, and tells its rank. */
#ifndef WORKLOADS_CHOLESKY_H
#define WORKLOADS_CHOLESKY_H

#include "sim/arena.h"

/* The rows and columns order[0..rank) of the matrix equal U'U, where U is upper triangular. */
struct cholesky {
	size_t n, rank;
	size_t *order; /* all n columns, of which the first `rank` were taken */
	double *upper; /* row k of U begins at upper[k * n] */
};

/* Decomposes the n x n matrix whose element (i, j) is lower[i * stride + j] for j <= i. A column is left out unless its
 * pivot exceeds `share_min` times its element on the diagonal. Takes n^3 / 6 multiplications. */
[[nodiscard]] struct cholesky cholesky_decompose(
	const double *lower, size_t n, size_t stride, double share_min, struct arena *arena);

/* Solves U'z = b in the columns that were taken, so that z'z = b'(U'U)^-1 b. z has `rank` numbers, in the order of U. */
void cholesky_whiten(const struct cholesky *cholesky, const double *b, double *z);

/* Replaces b by the solution of U'U x = b, which is 0 in the columns that were left out. `room` has n numbers. */
void cholesky_solve(const struct cholesky *cholesky, double *b, double *room);

#endif
