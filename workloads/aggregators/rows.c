/* Sums of rows, and distances between them. */
#include "row_kernels.h"
#include "steady_choice.h"

#include "base/sort_order.h"

#include <float.h>
#include <math.h>
#include <string.h>

/* Insertion is faster than qsort up to this number of rows. */
#define INSERTED_MAX 48

/* A sum of rows, which are added several at a time. */
#define TERMS_MAX 32
struct sum {
	double *out;
	uint32_t dims, n_terms;
	bool is_empty; /* `out` has not been written */
	const double *rows[TERMS_MAX];
	double factors[TERMS_MAX];
};

static void sum_begin(struct sum *sum, double *out, uint32_t dims)
{
	sum->out = out;
	sum->is_empty = true;
	sum->dims = dims;
	sum->n_terms = 0;
}

static void sum_flush(struct sum *sum)
{
	if (sum->n_terms == 0) {
		memset(sum->out, 0, sum->dims * sizeof(*sum->out));
	} else if (sum->dims == 1) {
		double total = sum->is_empty ? 0 : sum->out[0];
		for (uint32_t i = 0; i < sum->n_terms; i++) {
			total += sum->factors[i] * sum->rows[i][0];
		}
		sum->out[0] = total;
	} else {
		kernels()->add_product(&(struct product){.n_rows = 1,
			.n_terms = sum->n_terms,
			.n_columns = sum->dims,
			.a = sum->factors,
			.a_term_step = 1,
			.b_rows = sum->rows,
			.c = sum->out,
			.replaces = sum->is_empty});
	}
	sum->is_empty = false;
	sum->n_terms = 0;
}

static void sum_add(struct sum *sum, const double *row, double factor)
{
	if (sum->n_terms == TERMS_MAX) {
		sum_flush(sum);
	}
	sum->rows[sum->n_terms] = row;
	sum->factors[sum->n_terms++] = factor;
}

void rows_mean(const struct rows *rows, const bool *taken, double *out)
{
	struct sum sum;
	uint32_t n = 0;
	sum_begin(&sum, out, rows->dims);
	for (uint32_t i = 0; i < rows->n; i++) {
		if (!taken || taken[i]) {
			sum_add(&sum, row_at(rows, i), 1);
			n++;
		}
	}
	assert(n > 0);
	sum_flush(&sum);
	kernels()->divide(out, rows->dims, n);
	if (kernels()->are_finite(out, rows->dims)) {
		return;
	}
	for (uint32_t k = 0; k < rows->dims; k++) {
		if (isfinite(out[k])) {
			continue;
		}
		out[k] = 0; /* divides first, as in sorted_mean */
		for (uint32_t i = 0; i < rows->n; i++) {
			out[k] += !taken || taken[i] ? row_at(rows, i)[k] / n : 0;
		}
	}
}

void rows_weighted(const struct rows *rows, const double *weights, double total, double *out)
{
	struct sum sum;
	sum_begin(&sum, out, rows->dims);
	for (uint32_t i = 0; i < rows->n; i++) {
		sum_add(&sum, row_at(rows, i), weights[i] / total);
	}
	sum_flush(&sum);
}

struct distances rows_distances(const struct rows *rows, struct arena *scratch)
{
	size_t stride = ((size_t)rows->n + STRIP_WIDTH - 1) / STRIP_WIDTH * STRIP_WIDTH;
	double *at = arena_array(scratch, double, stride *stride);
	const struct steady_choice *steady = steady_choice_of(rows, scratch);
	if (steady != nullptr) {
		steady_distances(steady, at, stride, scratch);
	} else {
		kernels()->distances_between(rows_starts(rows, scratch), rows->n, rows->dims, at, stride);
	}
	return (struct distances){at, stride};
}

double *rows_distances_from(const struct rows *rows, const double *point, struct arena *scratch)
{
	double *distances2 = arena_array(scratch, double, rows->n);
	const struct steady_choice *steady = steady_choice_of(rows, scratch);
	if (steady != nullptr) {
		steady_distances_from(steady, point, distances2, scratch);
	} else {
		kernels()->distances_from(point, rows_starts(rows, scratch), rows->n, rows->dims, distances2);
	}
	return distances2;
}

double divide_by_largest(double *numbers, size_t n)
{
	double largest = 0;
	for (size_t i = 0; i < n; i++) {
		largest = fabs(numbers[i]) > largest ? fabs(numbers[i]) : largest;
	}
	if (largest > 0) {
		kernels()->divide(numbers, n, largest);
	}
	return largest;
}

static int by_distance(const void *left, const void *right)
{
	const struct near_row *a = left, *b = right;
	if (a->distance2 != b->distance2) {
		return a->distance2 < b->distance2 ? -1 : 1;
	}
	return a->tie < b->tie ? -1 : a->tie > b->tie;
}

void near_rows_sort(struct near_row *rows, size_t n)
{
	if (n > INSERTED_MAX) {
		sort_stable(rows, n, sizeof(*rows), by_distance);
		return;
	}
	for (size_t i = 1; i < n; i++) {
		const struct near_row row = rows[i];
		size_t to = i;
		for (; to > 0 && by_distance(&row, &rows[to - 1]) < 0; to--) {
			rows[to] = rows[to - 1];
		}
		rows[to] = row;
	}
}

uint32_t n_min_one(const void *settings, uint32_t n_faulty)
{
	return 1;
}

uint32_t n_min_majority(const void *settings, uint32_t n_faulty)
{
	return 2 * n_faulty + 1;
}

double row_distance2(const double *a, const double *b, uint32_t dims)
{
	double sum = 0;
	for (uint32_t k = 0; k < dims; k++) {
		double difference = a[k] - b[k];
		sum += difference * difference;
	}
	return sum;
}

double row_direction(const double *from, const double *to, uint32_t dims, double *unit)
{
	double largest = 0, sum = 0;
	/* Halves, since the difference of two numbers of different signs may overflow. */
	for (uint32_t k = 0; k < dims; k++) {
		unit[k] = to[k] / 2 - from[k] / 2;
		largest = fabs(unit[k]) > largest ? fabs(unit[k]) : largest;
	}
	if (largest == 0) {
		return 0;
	}
	kernels()->divide(unit, dims, largest);
	for (uint32_t k = 0; k < dims; k++) {
		sum += unit[k] * unit[k];
	}
	double length = sqrt(sum);
	kernels()->divide(unit, dims, length);
	return largest * length * 2;
}

double rows_median_distance(const struct rows *rows, const double *from, struct arena *scratch)
{
	double *distances = arena_array(scratch, double, rows->n), *unit = arena_array(scratch, double, rows->dims);
	for (uint32_t i = 0; i < rows->n; i++) {
		distances[i] = fmin(row_direction(from, row_at(rows, i), rows->dims, unit), DBL_MAX);
	}
	return median_in_place(distances, rows->n);
}
