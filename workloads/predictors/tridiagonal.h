/* Householder's reduction of a symmetric matrix A to a tridiagonal matrix T = Q'AQ, where Q is orthogonal.
 *
 * The reduction costs as much as four Cholesky decompositions. Afterwards, the determinant of A + s I and the product
 * y'(A + s I)^-1 y take linear time for any shift s, since A + s I = Q (T + s I) Q'. */
#ifndef WORKLOADS_TRIDIAGONAL_H
#define WORKLOADS_TRIDIAGONAL_H

#include "sim/arena.h"

/* Row i of T, and the square of its element below the diagonal. Q turns y into a multiple of the last unit vector, and
 * the last `below_square` is y'y. */
struct tridiagonal {
	size_t n;
	double *diagonal, *below_square;
};

/* The numbers of rows and of columns that the reduction needs for a matrix of n rows. */
size_t tridiagonal_stride(size_t n);

/* Reduces the matrix whose element (i, j) is lower[i * tridiagonal_stride(n) + j] for j <= i < n, and overwrites it.
 * The largest elements of the matrix and of y should be about 1, since anything below 2e-16 may be treated as 0. */
[[nodiscard]] struct tridiagonal tridiagonal_reduce(double *lower, const double *y, size_t n, struct arena *arena);

struct shifted {
	double log_determinant; /* of A + s I */
	double product;         /* y'(A + s I)^-1 y */
};

/* A + shift I must be positive definite. */
struct shifted tridiagonal_shift(const struct tridiagonal *tridiagonal, double shift);

#endif
