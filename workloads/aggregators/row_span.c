/* See row_span.h. The coordinates are the Cholesky factor of the cosines, with pivoting, which is stable also if the rows
 * depend on each other. Source: Higham, Analysis of the Cholesky decomposition of a semi-definite matrix, 1990. */
#include "row_span.h"
#include "row_kernels.h"

#include "base/row_products.h"

#include <math.h>

/* The product of two squared lengths in this range neither overflows nor underflows. */
constexpr double LENGTH2_MIN = 0x1p-500;
constexpr double LENGTH2_MAX = 0x1p500;
/* A smaller share of a row's squared length outside the axes so far may be a rounding error. */
constexpr double RANK_ROUNDING = 1e-14;

static void multiply_pairs(const struct rows *rows, const double *origin, double *out, struct arena *scratch)
{
	const struct row_products products = {.rows = rows_starts(rows, scratch),
		.origin = origin,
		.n = rows->n,
		.dims = rows->dims,
		.out = out,
		.room = arena_array(scratch, double, row_products_room(rows->n, rows->dims))};
	row_products_compute(&products, row_products_fastest_path());
}

static bool is_at(const double *row, const double *origin, uint32_t dims)
{
	uint32_t k = 0;
	while (k < dims && row[k] == (origin != nullptr ? origin[k] : 0)) {
		k++;
	}
	return k == dims;
}

static bool are_in_range(const struct rows *rows, const double *origin, const double *products)
{
	for (uint32_t i = 0; i < rows->n; i++) {
		const double length2 = products[(size_t)i * rows->n + i];
		if (!(length2 >= LENGTH2_MIN && length2 <= LENGTH2_MAX) && !is_at(row_at(rows, i), origin, rows->dims)) {
			return false;
		}
	}
	return true;
}

static double *offsets_of(const struct rows *rows, const double *origin, struct arena *arena)
{
	double *offsets = rows_room(rows, arena);
	for (uint32_t i = 0; i < rows->n; i++) {
		const double *row = row_at(rows, i);
		double *offset = offsets + (size_t)i * rows->dims;
		for (uint32_t k = 0; k < rows->dims; k++) {
			offset[k] = row[k] * SPAN_SCALE - (origin != nullptr ? origin[k] * SPAN_SCALE : 0);
		}
	}
	return offsets;
}

struct rows rows_offsets(const struct rows *rows, const double *origin, struct arena *arena)
{
	return (struct rows){.n = rows->n, .dims = rows->dims, .values = offsets_of(rows, origin, arena)};
}

/* The offsets, each in a unit that makes its largest number 1. Writes these units. */
static struct rows in_own_units(const struct rows *rows, const double *origin, double *units, struct arena *arena)
{
	double *offsets = offsets_of(rows, origin, arena);
	for (uint32_t i = 0; i < rows->n; i++) {
		units[i] = divide_by_largest(offsets + (size_t)i * rows->dims, rows->dims);
	}
	return (struct rows){.n = rows->n, .dims = rows->dims, .values = offsets};
}

struct row_angles rows_angles(const struct rows *rows, const double *origin, struct arena *arena)
{
	const size_t n = rows->n;
	double *products = arena_array(arena, double, (n * n)), *lengths = arena_array(arena, double, n);
	struct arena scratch = {};
	double *lengths2 = arena_array(&scratch, double, n);
	multiply_pairs(rows, origin, products, &scratch);
	for (size_t i = 0; i < n; i++) {
		lengths[i] = SPAN_SCALE;
	}
	if (!are_in_range(rows, origin, products)) {
		const struct rows scaled = in_own_units(rows, origin, lengths, &scratch);
		multiply_pairs(&scaled, nullptr, products, &scratch);
	}
	for (size_t i = 0; i < n; i++) {
		lengths2[i] = products[i * n + i];
		lengths[i] *= sqrt(lengths2[i]);
		for (size_t j = 0; j <= i; j++) {
			const double both = sqrt(lengths2[i] * lengths2[j]); /* exact for equal rows, whose cosine is thus 1 */
			products[i * n + j] = products[j * n + i] = both > 0 ? products[i * n + j] / both : 0;
		}
	}
	arena_finish(&scratch);
	return (struct row_angles){products, lengths};
}

/* Each new axis points to the row that lies farthest outside the earlier axes. Returns the number of axes. */
static uint32_t decompose(const double *cosines, size_t n, double *coordinates, struct arena *scratch)
{
	double *outside = arena_array(scratch, double, n);
	for (size_t i = 0; i < n; i++) {
		outside[i] = cosines[i * n + i];
	}
	for (uint32_t axis = 0; axis < n; axis++) {
		size_t pivot = 0;
		for (size_t i = 1; i < n; i++) {
			pivot = outside[i] > outside[pivot] ? i : pivot;
		}
		if (!(outside[pivot] > RANK_ROUNDING)) {
			return axis;
		}
		const double length = sqrt(outside[pivot]);
		for (size_t i = 0; i < n; i++) {
			double *own = coordinates + i * n;
			own[axis] = (cosines[pivot * n + i] - kernels()->dot(own, coordinates + pivot * n, axis)) / length;
			outside[i] -= own[axis] * own[axis];
		}
	}
	return (uint32_t)n;
}

struct rows rows_in_span(const struct rows *rows, const double *origin, struct arena *arena)
{
	const size_t n = rows->n;
	struct arena scratch = {};
	const struct row_angles angles = rows_angles(rows, origin, &scratch);
	double *directions = arena_array(&scratch, double, (n * n));
	const uint32_t rank = decompose(angles.cosines, n, directions, &scratch), dims = rank > 0 ? rank : 1;
	double *coordinates = arena_array(arena, double, (n * dims));
	for (size_t i = 0; i < n; i++) {
		for (size_t k = 0; k < rank; k++) {
			coordinates[i * dims + k] = directions[i * n + k] * angles.lengths[i];
		}
	}
	arena_finish(&scratch);
	return (struct rows){.n = rows->n, .dims = dims, .values = coordinates};
}
