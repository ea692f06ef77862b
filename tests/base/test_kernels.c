/* Each path of the kernels gives the bits of plain loops, on random sizes and numbers from a fixed seed. */
#include "base/kernels.h"
#include "sim/random.h"

#include <float.h>
#include <gsl/gsl_sort.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#include "test.h"

#define TRIALS 150

struct trial {
	const struct kernels *path;
	struct random_stream stream;
	size_t n_special; /* kinds of special numbers that occur */
	void *arrays[200];
	size_t n_arrays;
	const struct kernels_single *single;
};

static size_t between(struct trial *trial, size_t least, size_t most)
{
	return least + random_below(&trial->stream, most - least + 1);
}

/* Mostly short, and sometimes around `limit`, at which a kernel begins a new part. */
static size_t length(struct trial *trial, size_t limit)
{
	return between(trial, 0, 7) == 0 ? between(trial, limit - 2, limit + 9) : between(trial, 1, 13);
}

/* Each array has its exact size, so that AddressSanitizer sees an access behind it. */
static double *numbers(struct trial *trial, size_t n)
{
	static const double special[] = {0., -0., 1, -1, DBL_TRUE_MIN, DBL_MAX, -DBL_MAX, INFINITY, -INFINITY};
	double *x = trial->arrays[trial->n_arrays++] = malloc(n * sizeof(*x));
	for (size_t i = 0; i < n; i++) {
		bool is_special = trial->n_special > 0 && between(trial, 0, 2) == 0;
		x[i] = is_special ? special[between(trial, 0, trial->n_special - 1)] : random_normal(&trial->stream);
	}
	return x;
}

static double *copy(struct trial *trial, const double *x, size_t n)
{
	return trial->arrays[trial->n_arrays++] = memcpy(malloc(n * sizeof(*x)), x, n * sizeof(*x));
}

/* The sign of a NaN differs between processors. */
static void assert_same(double actual, double expected)
{
	if (!isnan(actual) || !isnan(expected)) {
		assert_memory_equal(&actual, &expected, sizeof(actual));
	}
}

static void for_all(void (*property)(struct trial *trial))
{
	const struct kernels *const paths[] = {&kernels_portable, kernels()};
	for (uint64_t i = 0; i < 2 * TRIALS; i++) {
		struct trial trial = {paths[i % 2], random_stream_make(7, RANDOM_ITEM, i / 2), .n_special = i / 2 % 10};
		trial.single = i % 2 == 0 ? &kernels_portable_single : kernels_single();
		property(&trial);
		while (trial.n_arrays > 0) {
			free(trial.arrays[--trial.n_arrays]);
		}
	}
}

static size_t count_in_column(const double *column, size_t n, double value)
{
	size_t count = 0;
	for (size_t i = 0; i < n; i++) {
		count += column[i * STRIP_WIDTH] == value && !signbit(column[i * STRIP_WIDTH]) == !signbit(value);
	}
	return count;
}

static void sorts(struct trial *trial)
{
	size_t n = between(trial, 0, 3) == 0 ? between(trial, 14, 70) : between(trial, 1, 17);
	double *given = numbers(trial, n * STRIP_WIDTH), *strip = copy(trial, given, n * STRIP_WIDTH);
	double *portable = copy(trial, given, n * STRIP_WIDTH), sums[STRIP_WIDTH];
	trial->path->sort_strip(strip, n);
	kernels_portable.sort_strip(portable, n);
	assert_memory_equal(strip, portable, n * STRIP_WIDTH * sizeof(*strip));
	trial->path->sum_strip(strip, n, sums);
	for (size_t k = 0; k < STRIP_WIDTH; k++) {
		double sum = 0;
		for (size_t i = 0; i < n; i++) {
			double value = strip[i * STRIP_WIDTH + k];
			assert_true(i == 0 || strip[(i - 1) * STRIP_WIDTH + k] <= value);
			assert_int_equal(count_in_column(strip + k, n, value), count_in_column(given + k, n, value));
			sum += value;
		}
		assert_same(sums[k], sum);
	}
	trial->path->remove_from_strip(strip, n, given);
	for (size_t k = 0; k < STRIP_WIDTH; k++) {
		for (size_t i = 0, skipped = 0; i + 1 < n; i++) {
			skipped |= portable[i * STRIP_WIDTH + k] == given[k];
			assert_same(strip[i * STRIP_WIDTH + k], portable[(i + skipped) * STRIP_WIDTH + k]);
		}
	}
}

TEST(strips_are_sorted_added_and_shortened)
{
	for_all(sorts);
}

static void sorts_by_heap(struct trial *trial)
{
	size_t n = between(trial, 1, between(trial, 0, 3) == 0 ? 64 : 12);
	double *expected = numbers(trial, n * STRIP_WIDTH), *strip = copy(trial, expected, n * STRIP_WIDTH);
	trial->path->heap_sort_strip(strip, n);
	for (size_t k = 0; k < STRIP_WIDTH; k++) {
		gsl_sort(expected + k, STRIP_WIDTH, n);
	}
	assert_memory_equal(strip, expected, n * STRIP_WIDTH * sizeof(*strip));
}

TEST(the_heap_sort_orders_zeros_like_that_of_gsl)
{
	for_all(sorts_by_heap);
}

static void multiplies(struct trial *trial)
{
	size_t m = between(trial, 1, 9), n_terms = length(trial, 32),
		   n = length(trial, m == 1 ? 8192 : 384) + 4 * between(trial, 0, 9);
	bool transposed = between(trial, 0, 1), by_addresses = between(trial, 0, 1);
	const double *a = numbers(trial, m * n_terms), *b = numbers(trial, n_terms * n), *rows[50];
	double *expected = numbers(trial, m * n), *c = copy(trial, expected, m * n);
	struct product product = {m, n_terms, n, a, n_terms, 1, b, NULL, c};
	product.replaces = between(trial, 0, 1);
	product.divisor = (double)between(trial, 0, 4);
	if (transposed) {
		product.a_row_step = 1;
		product.a_term_step = m;
	}
	for (size_t k = 0; k < n_terms; k++) {
		rows[k] = b + (by_addresses ? n_terms - 1 - k : k) * n;
	}
	if (by_addresses) {
		product.b = NULL;
		product.b_rows = rows;
	}
	trial->path->add_product(&product);
	for (size_t i = 0; i < m * n; i++) {
		expected[i] = product.replaces ? 0 : expected[i];
		for (size_t k = 0; k < n_terms; k++) {
			expected[i] += a[i / n * product.a_row_step + k * product.a_term_step] * rows[k][i % n];
		}
		assert_same(c[i], product.divisor == 0 ? expected[i] : expected[i] / product.divisor);
	}
}

TEST(products_add_their_terms_in_order)
{
	for_all(multiplies);
}

static void measures(struct trial *trial)
{
	size_t n = between(trial, 1, 19), dims = length(trial, 128), stride = (n + 3) / 4 * 4;
	const double *rows[19];
	for (size_t i = 0; i < n; i++) {
		rows[i] = i > 0 && between(trial, 0, 4) == 0 ? rows[i - 1] : numbers(trial, dims);
	}
	double *all = memset(numbers(trial, stride * stride), 0, stride * stride * sizeof(*all)), *own = numbers(trial, n);
	trial->path->distances_between(rows, n, dims, all, stride);
	for (size_t i = 0; i < n; i++) {
		trial->path->distances_from(rows[i], rows, n, dims, own);
		for (size_t j = 0; j < n; j++) {
			double sum = 0;
			for (size_t k = 0; k < dims; k++) {
				sum += (rows[i][k] - rows[j][k]) * (rows[i][k] - rows[j][k]);
			}
			assert_same(all[i * stride + j], sum);
			assert_same(own[j], sum);
		}
	}
}

TEST(distances_add_their_columns_in_order)
{
	for_all(measures);
}

static double plain_dot(const double *a, const double *b, size_t n)
{
	double sums[4] = {0};
	for (size_t i = 0; i < n; i++) {
		sums[i < n - n % 4 ? i % 4 : 0] += a[i] * b[i];
	}
	return sums[0] + sums[1] + (sums[2] + sums[3]);
}

static void computes_rows(struct trial *trial)
{
	size_t n = length(trial, 64);
	double *a = numbers(trial, n), *b = numbers(trial, n), *expected = numbers(trial, n), factor = *numbers(trial, 1);
	double *to = copy(trial, expected, n), *alone = copy(trial, expected, n), *divided = copy(trial, a, n);
	double dot = trial->path->add_then_dot(to, factor, a, b, n);
	bool finite = true;
	trial->path->add_then_dot(alone, factor, a, NULL, n);
	double divisor = between(trial, 0, 1) == 0 ? factor
											   : ldexp((double)between(trial, 1, 3), (int)between(trial, 0, 33));
	trial->path->divide(divided, n, divisor);
	for (size_t i = 0; i < n; i++) {
		expected[i] += factor * a[i];
		assert_same(to[i], expected[i]);
		assert_same(alone[i], expected[i]);
		assert_same(divided[i], a[i] / divisor);
		finite = finite && isfinite(to[i]);
	}
	assert_same(dot, plain_dot(b, expected, n));
	assert_same(trial->path->dot(a, b, n), plain_dot(a, b, n));
	assert_int_equal(trial->path->are_finite(to, n), finite);
	to[between(trial, 0, n - 1)] = NAN;
	assert_false(trial->path->are_finite(to, n));
}

TEST(single_rows_have_the_bits_of_plain_loops)
{
	for_all(computes_rows);
}

static void converts(struct trial *trial)
{
	size_t n = length(trial, 256);
	double *given = numbers(trial, n), *back = numbers(trial, n);
	float *rounded = trial->arrays[trial->n_arrays++] = malloc(n * sizeof(*rounded));
	float *narrow = trial->arrays[trial->n_arrays++] = malloc(n * sizeof(*narrow));
	bool finite = true;
	trial->path->to_floats(narrow, given, n);
	trial->path->from_floats(back, narrow, n);
	trial->path->round_to_floats(rounded, given, n);
	for (size_t i = 0; i < n; i++) {
		assert_same(back[i], (float)given[i]);
		assert_same(rounded[i], (float)(given[i] + 0.));
		finite = finite && isfinite(narrow[i]);
	}
	assert_int_equal(trial->single->are_finite(narrow, n), finite);
	narrow[between(trial, 0, n - 1)] = NAN;
	assert_false(trial->single->are_finite(narrow, n));
}

TEST(single_precision_is_rounded_as_by_a_cast)
{
	for_all(converts);
}

static float *singles(struct trial *trial, size_t n)
{
	const double *wide = numbers(trial, n);
	float *x = trial->arrays[trial->n_arrays++] = malloc(n * sizeof(*x));
	trial->path->to_floats(x, wide, n);
	return x;
}

static void combines(struct trial *trial)
{
	const size_t n = length(trial, 200);
	double *a = numbers(trial, n), *b = numbers(trial, n), *sum = numbers(trial, n), *gated = copy(trial, a, n),
		   *squares = copy(trial, b, n);
	float *x = singles(trial, n), *y = singles(trial, n), *z = singles(trial, n);
	trial->path->add_multiple(sum, a, a[0], b, n);
	trial->path->rectify(gated, b, n);
	trial->path->add_squares(squares, a, b, n);
	trial->single->add_multiple(z, x, x[0], y, n);
	trial->single->rectify(z, y, n);
	for (size_t i = 0; i < n; i++) {
		assert_same(sum[i], a[i] + a[0] * b[i]);
		assert_same(gated[i], b[i] > 0 ? a[i] : 0);
		assert_same(squares[i], b[i] + (a[i] - b[i]) * (a[i] - b[i]));
		assert_same(z[i], y[i] > 0 ? fmaf(x[0], y[i], x[i]) : 0);
	}
	assert_true(trial->path->digest(a, n * sizeof(*a)) == XXH3_64bits(a, n * sizeof(*a)));
}

TEST(rows_are_combined_number_by_number)
{
	for_all(combines);
}

static void fuses(struct trial *trial)
{
	const size_t m = between(trial, 1, 9), n_terms = length(trial, 32),
				 n = length(trial, 384) + 8 * between(trial, 0, 5), stride = (n_terms + 7) / 8 * 8;
	const float *a = singles(trial, m * n_terms), *b = singles(trial, n_terms * n), *rows[50];
	float *c = singles(trial, m * n), *all = memset(singles(trial, stride * stride), 0, stride * stride * sizeof(*all));
	const float divisor = (float)between(trial, 1, 4);
	trial->single->add_product(&(struct product_single){m, n_terms, n, a, n_terms, 1, b, NULL, c, true, divisor});
	for (size_t i = 0; i < m * n; i++) {
		float sum = 0;
		for (size_t k = 0; k < n_terms; k++) {
			rows[k] = b + k * n;
			sum = fmaf(a[i / n * n_terms + k], rows[k][i % n], sum);
		}
		assert_same(c[i], sum / divisor);
	}
	trial->single->distances_between(rows, n_terms, n, all, stride);
	for (size_t i = 0; i < n_terms * n_terms; i++) {
		float parts[4] = {0};
		for (size_t k = 0; k < n; k++) {
			const float difference = b[i / n_terms * n + k] - b[i % n_terms * n + k];
			parts[k / 128] = fmaf(difference, difference, parts[k / 128]);
		}
		assert_same(all[i / n_terms * stride + i % n_terms], parts[0] + parts[1] + parts[2] + parts[3]);
	}
}

TEST(products_and_distances_of_floats_are_fused)
{
	for_all(fuses);
}

static void sorts_singles(struct trial *trial)
{
	const size_t n = between(trial, 1, 30), bytes = n * STRIP_WIDTH_SINGLE * sizeof(float);
	float *expected = singles(trial, n * STRIP_WIDTH_SINGLE), sums[STRIP_WIDTH_SINGLE];
	float *strip = memcpy(singles(trial, n * STRIP_WIDTH_SINGLE), expected, bytes);
	trial->single->sort_strip(strip, n);
	trial->single->sum_strip(strip, n, sums);
	for (size_t k = 0; k < STRIP_WIDTH_SINGLE; k++) {
		float sum = 0;
		gsl_sort_float(expected + k, STRIP_WIDTH_SINGLE, n);
		for (size_t at = k; at < n * STRIP_WIDTH_SINGLE; at += STRIP_WIDTH_SINGLE) {
			assert_true(strip[at] == expected[at]);
			sum += expected[at];
		}
		assert_same(sums[k], sum);
	}
}

TEST(strips_of_floats_are_sorted_and_added)
{
	for_all(sorts_singles);
}

static void leaves_out_zeros(struct trial *trial)
{
	const size_t n = between(trial, 1, 3), n_terms = between(trial, 1, 30), width = between(trial, 1, 13);
	double *a = numbers(trial, n * n_terms), *b = numbers(trial, n_terms * width), *c = numbers(trial, n * width);
	double *sums = copy(trial, c, n * width);
	trial->path->add_product_without_zeros(&(struct product){n, n_terms, width, a, n_terms, 1, b, .c = c});
	for (size_t at = 0; at < n * width; at++) {
		for (size_t k = 0; k < n_terms; k++) {
			const double x = a[at / width * n_terms + k];
			sums[at] = x == 0 ? sums[at] : sums[at] + x * b[k * width + at % width];
		}
		assert_same(c[at], sums[at]);
	}
}

TEST(a_product_can_leave_out_zeros)
{
	for_all(leaves_out_zeros);
}

static void finds_the_outsider(struct trial *trial)
{
	const double *const rows[] = {numbers(trial, 9), numbers(trial, 9)};
	double *x = copy(trial, rows[between(trial, 0, 1)] + 1, 8);
	x[between(trial, 0, 7)] = *numbers(trial, 1);
	bool are_inside = true;
	for (size_t k = 0; k < 8; k++) {
		const double a = rows[0][k + 1], b = rows[1][k + 1];
		are_inside = are_inside && isfinite(x[k]) && x[k] >= fmin(a, b) && x[k] <= fmax(a, b);
	}
	assert_int_equal(trial->path->are_surrounded(x, rows, 2, 1, 8), are_inside);
}

TEST(rows_surround_numbers)
{
	for_all(finds_the_outsider);
}

static void measures_scaled(struct trial *trial)
{
	const size_t n = length(trial, 64);
	double *x = numbers(trial, n), *centre = numbers(trial, n), *factors = numbers(trial, n), sums[4] = {};
	x[between(trial, 0, n - 1)] = NAN;
	for (size_t k = 0; k < n; k++) {
		const double offset = x[k] - centre[k];
		if (fabs(offset) > .5 * fabs(x[k])) {
			sums[k < n - n % 4 ? k % 4 : 0] += offset * offset * factors[k];
		}
	}
	assert_same(trial->path->scaled_distance2(x, centre, factors, .5, n), sums[0] + sums[1] + (sums[2] + sums[3]));
}

TEST(a_scaled_distance_skips_gaps_and_small_offsets)
{
	for_all(measures_scaled);
}

static void measures_from_strip(struct trial *trial)
{
	const size_t dims = length(trial, 64), n = dims * STRIP_WIDTH;
	const double *point = numbers(trial, dims);
	float *strip = trial->arrays[trial->n_arrays++] = malloc(n * sizeof(*strip));
	double distances2[STRIP_WIDTH], sums[STRIP_WIDTH] = {};
	trial->path->to_floats(strip, numbers(trial, n), n);
	trial->path->distances_from_strip(point, strip, dims, distances2);
	for (size_t at = 0; at < n; at++) {
		const double difference = (double)strip[at] - point[at / STRIP_WIDTH];
		sums[at % STRIP_WIDTH] += difference * difference;
	}
	for (size_t i = 0; i < STRIP_WIDTH; i++) {
		assert_same(distances2[i], sums[i]);
	}
}

TEST(distances_from_a_strip_add_their_columns_in_order)
{
	for_all(measures_from_strip);
}
