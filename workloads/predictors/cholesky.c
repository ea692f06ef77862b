/* See cholesky.h. U is computed row by row, so that the lanes of the vector kernels hold different columns. */
#include "cholesky.h"

#include "base/kernels.h"

#include <assert.h>
#include <math.h>
#include <string.h>

/* Returns the place in `order` of the next column to take, or n if all remaining ones are left out. */
static size_t next_pivot(const struct cholesky *cholesky, const double *pivots, const double *pivots_min)
{
	size_t best = cholesky->n;
	double largest = 0;
	for (size_t i = cholesky->rank; i < cholesky->n; i++) {
		const size_t column = cholesky->order[i];
		if (pivots[column] > largest && pivots[column] > pivots_min[column]) {
			largest = pivots[column];
			best = i;
		}
	}
	return best;
}

/* Exchanges the column at `place` with the first one that has not been taken. */
static void move_to_front(struct cholesky *cholesky, size_t place)
{
	const size_t front = cholesky->rank, column = cholesky->order[place];
	cholesky->order[place] = cholesky->order[front];
	cholesky->order[front] = column;
	for (size_t k = 0; k < front; k++) {
		double *row = cholesky->upper + k * cholesky->n;
		const double moved = row[place];
		row[place] = row[front];
		row[front] = moved;
	}
}

struct cholesky cholesky_decompose(const double *lower, size_t n, size_t stride, double share_min, struct arena *arena)
{
	assert(stride >= n);
	struct cholesky cholesky = {
		.n = n, .order = arena_array(arena, size_t, n), .upper = arena_array(arena, double, n *n)};
	double *pivots = arena_array(arena, double, n), *pivots_min = arena_array(arena, double, n);
	const double **above = arena_array(arena, const double *, n);
	for (size_t i = 0; i < n; i++) {
		cholesky.order[i] = i;
		pivots[i] = lower[i * stride + i];
		pivots_min[i] = share_min * pivots[i];
	}
	for (size_t place; (place = next_pivot(&cholesky, pivots, pivots_min)) < n; cholesky.rank++) {
		move_to_front(&cholesky, place);
		const size_t k = cholesky.rank, column = cholesky.order[k], n_right = n - k - 1;
		double *row = cholesky.upper + k * n;
		for (size_t i = 0; i < k; i++) {
			above[i] = cholesky.upper + i * n + k + 1;
		}
		/* The row begins as its negative, since the kernel can only add the products of the rows above. */
		for (size_t i = k + 1; i < n; i++) {
			const size_t other = cholesky.order[i];
			row[i] = -lower[other > column ? other * stride + column : column * stride + other];
		}
		kernels()->add_product(&(struct product){.n_rows = 1,
			.n_terms = k,
			.n_columns = n_right,
			.a = cholesky.upper + k,
			.a_term_step = n,
			.b_rows = above,
			.c = row + k + 1});
		row[k] = sqrt(pivots[column]);
		kernels()->divide(row + k + 1, n_right, -row[k]);
		for (size_t i = k + 1; i < n; i++) {
			pivots[cholesky.order[i]] -= row[i] * row[i];
		}
	}
	return cholesky;
}

void cholesky_whiten(const struct cholesky *cholesky, const double *b, double *z)
{
	for (size_t k = 0; k < cholesky->rank; k++) {
		z[k] = b[cholesky->order[k]];
	}
	for (size_t k = 0; k < cholesky->rank; k++) {
		const double *row = cholesky->upper + k * cholesky->n;
		z[k] /= row[k];
		kernels()->add_multiple(z + k + 1, z + k + 1, -z[k], row + k + 1, cholesky->rank - k - 1);
	}
}

void cholesky_solve(const struct cholesky *cholesky, double *b, double *room)
{
	cholesky_whiten(cholesky, b, room);
	memset(b, 0, cholesky->n * sizeof(*b));
	for (size_t k = cholesky->rank; k-- > 0;) {
		const double *row = cholesky->upper + k * cholesky->n;
		room[k] = (room[k] - kernels()->dot(row + k + 1, room + k + 1, cholesky->rank - k - 1)) / row[k];
		b[cholesky->order[k]] = room[k];
	}
}
