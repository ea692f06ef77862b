/* See tridiagonal.h.
 *
 * Each step reflects the matrix that remains by H = I - u u', which turns the row after it into a multiple of the last
 * unit vector. The first of these rows is y. With p = A u and w = p - (u'p / 2) u, the result is HAH = A - u w' - w u'.
 * This subtraction waits until the next step computes its own A u, so that each step reads the matrix only once.
 *
 * Each lane of a vector has a sum of its own, and all processors use the same number of lanes, so the results have the
 * same bits everywhere. */
#include "tridiagonal.h"

#include "base/kernels.h"
#include "sim/real.h"

#include <assert.h>
#include <float.h>
#include <math.h>
#include <string.h>

/* The matrix is divided into square tiles of this size. Those on the diagonal hold both of their triangles. */
static constexpr size_t TILE = 4;

typedef double vector __attribute__((vector_size(TILE * sizeof(double)), aligned(sizeof(double))));

/* All vectors are 0 beyond the rows that remain. */
struct step {
	double *matrix;
	size_t stride;
	double *last_u, *last_w; /* of the subtraction that waits */
	double *u, *p;
};

#define UNROLLED _Pragma("GCC unroll 4")
#define INLINED static inline __attribute__((always_inline))

/* Applies the waiting subtraction to the tiles of the rows from `first` on, and adds their part of A u to p. */
INLINED void update_tiles(const struct step *step, size_t first)
{
	const double *last_u = step->last_u, *last_w = step->last_w, *u = step->u;
	double *p = step->p, *rows[TILE];
	double own_last_u[TILE], own_last_w[TILE], own_u[TILE];
	vector sums[TILE] = {};
	UNROLLED
	for (size_t r = 0; r < TILE; r++) {
		rows[r] = step->matrix + (first + r) * step->stride;
		own_last_u[r] = last_u[first + r];
		own_last_w[r] = last_w[first + r];
		own_u[r] = u[first + r];
	}
	for (size_t j = 0; j <= first; j += TILE) {
		const vector last_u_j = *(const vector *)(last_u + j), last_w_j = *(const vector *)(last_w + j);
		const vector u_j = *(const vector *)(u + j);
		vector mirrored = *(vector *)(p + j);
		UNROLLED
		for (size_t r = 0; r < TILE; r++) {
			const vector a = *(vector *)(rows[r] + j) - (own_last_u[r] * last_w_j + own_last_w[r] * last_u_j);
			*(vector *)(rows[r] + j) = a;
			sums[r] += a * u_j;
			mirrored += a * own_u[r];
		}
		*(vector *)(p + j) = mirrored;
	}
	/* The tile on the diagonal has no mirror image, so these sums replace what it has added to p. */
	UNROLLED
	for (size_t r = 0; r < TILE; r++) {
		p[first + r] = (sums[r][0] + sums[r][1]) + (sums[r][2] + sums[r][3]);
	}
}

INLINED void update_rows(const struct step *step, size_t n_rows)
{
	for (size_t first = 0; first < n_rows; first += TILE) {
		update_tiles(step, first);
	}
}

#ifdef __x86_64__
static __attribute__((target("avx2"))) void update_rows_avx2(const struct step *step, size_t n_rows)
{
	update_rows(step, n_rows);
}
#endif

/* Applies the waiting subtraction to the first n_rows rows, and sets p to their product with u. */
static void update_and_multiply(const struct step *step, size_t n_rows)
{
#ifdef __x86_64__
	if (__builtin_cpu_supports("avx2")) {
		update_rows_avx2(step, n_rows);
		return;
	}
#endif
	update_rows(step, n_rows);
}

/* Replaces a row of n numbers by the u of its reflection, and returns the row's sum of squares. */
static double make_reflection(double *row, size_t n)
{
	const double square_sum = kernels()->dot(row, row, n), length = sqrt(square_sum);
	if (length < DBL_EPSILON) {
		memset(row, 0, n * sizeof(*row));
		return square_sum;
	}
	/* With equal signs, no digits cancel. */
	row[n - 1] += copysign(length, row[n - 1]);
	kernels()->divide(row, n, sqrt(length * fabs(row[n - 1])));
	return square_sum;
}

size_t tridiagonal_stride(size_t n)
{
	return (n + TILE - 1) / TILE * TILE;
}

/* Fills the upper triangles of the tiles on the diagonal, and clears the rows after the last. */
static void complete_tiles(double *lower, size_t n, size_t stride)
{
	memset(lower + n * stride, 0, (stride - n) * stride * sizeof(*lower));
	for (size_t i = 0; i < stride; i++) {
		for (size_t j = i - i % TILE; j < i; j++) {
			lower[j * stride + i] = lower[i * stride + j];
		}
	}
}

struct tridiagonal tridiagonal_reduce(double *lower, const double *y, size_t n, struct arena *arena)
{
	assert(n > 0);
	const size_t stride = tridiagonal_stride(n);
	const struct tridiagonal result = {n, arena_array(arena, double, n), arena_array(arena, double, n)};
	const struct step step = {.matrix = lower,
		.stride = stride,
		.last_u = arena_array(arena, double, stride),
		.last_w = arena_array(arena, double, stride),
		.u = arena_array(arena, double, stride),
		.p = arena_array(arena, double, stride)};
	complete_tiles(lower, n, stride);
	memcpy(step.u, y, n * sizeof(*y));
	for (size_t n_rows = n; n_rows > 0; n_rows--) {
		const size_t last = n_rows - 1;
		result.below_square[last] = make_reflection(step.u, n_rows);
		update_and_multiply(&step, n_rows);
		memcpy(step.last_u, step.u, n_rows * sizeof(*step.u));
		kernels()->add_multiple(step.last_w, step.p, -kernels()->dot(step.u, step.p, n_rows) / 2, step.u, n_rows);

		/* The last row cannot wait for its subtraction, because the next reflection is made from it. */
		kernels()->add_multiple(step.u, lower + last * stride, -step.last_u[last], step.last_w, n_rows);
		kernels()->add_multiple(step.u, step.u, -step.last_w[last], step.last_u, n_rows);
		result.diagonal[last] = step.u[last];
		step.u[last] = step.last_u[last] = step.last_w[last] = 0;
	}
	return result;
}

/* Gaussian elimination of T + s I from its first row on. The determinant is the product of the pivots, and the last
 * element of the inverse is 1 divided by the last pivot. */
struct shifted tridiagonal_shift(const struct tridiagonal *tridiagonal, double shift)
{
	struct shifted result = {};
	for (size_t i = 0; i < tridiagonal->n; i++) {
		const double pivot = tridiagonal->diagonal[i] + shift - result.product;
		result.log_determinant += real_log(pivot);
		result.product = tridiagonal->below_square[i] / pivot;
	}
	return result;
}
