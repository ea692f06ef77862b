/* Rules that work on strips of columns give the bits of their definitions, computed one column at a time. The rows have
 * many ties, both zeros, and numbers whose sums overflow. */
#include "aggregators.h"
#include "add_plugins.h"
#include "row_kernels.h"
#include "workloads/builtin.h"

#include <float.h>
#include <gsl/gsl_sort.h>

ADD_PLUGINS(aggregator_registry, builtin_aggregators);

#define TRIALS 120
#define ROWS_MAX 55
#define COLUMNS_MAX 37

struct trial {
	struct rows given, ascending;
	uint32_t f;
	double out[COLUMNS_MAX];
};

static struct trial trial_make(uint64_t i)
{
	static const double few[] = {1, 2, -1, -2, 0., -0., 3, 1e-20, -2e-20, DBL_MAX};
	struct random_stream stream = random_stream_make(5, RANDOM_ITEM, i);
	uint32_t n = 3 + (uint32_t)random_below(&stream, i % 8 == 0 ? ROWS_MAX - 2 : 17);
	uint32_t dims = 1 + (uint32_t)random_below(&stream, i % 3 == 0 ? 2 : COLUMNS_MAX);
	double *values = arena_array(&arena, double, n *dims);
	for (uint32_t k = 0; k < n * dims; k++) {
		values[k] = i % 7 == 0 ? random_normal(&stream) : few[random_below(&stream, 4 + i % 7)];
	}
	struct trial trial = {.given = {.n = n, .dims = dims, .values = values}, .f = (n - 3) / 4};
	const struct rows ordered = rows_ordered(&trial.given, &arena);
	trial.ascending = rows_packed(&ordered, &arena);
	return trial;
}

static void run(struct trial *trial, struct plugin_value rule)
{
	aggregator_apply(&rule, &trial->given, trial->f, trial->out, &arena);
}

static void assert_bits(double actual, double expected)
{
	assert_memory_equal(&actual, &expected, sizeof(actual));
}

/* Column k of the taken rows (NULL: all), sorted by GSL. Returns its length. */
static uint32_t sorted_column(const struct rows *rows, const bool *taken, uint32_t k, double *column)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < rows->n; i++) {
		column[n] = row_at(rows, i)[k];
		n += taken == NULL || taken[i];
	}
	gsl_sort(column, 1, n);
	return n;
}

TEST(medians_and_trimmed_means_follow_the_heap_sort)
{
	for (uint64_t i = 0; i < TRIALS; i++) {
		struct trial median = trial_make(i), trimmed = median;
		run(&median, rule_make("median"));
		run(&trimmed, rule_make("trimmed-mean"));
		for (uint32_t k = 0; k < median.given.dims; k++) {
			double column[ROWS_MAX];
			uint32_t n = sorted_column(&median.ascending, NULL, k, column);
			assert_bits(median.out[k], sorted_median(column, n));
			assert_bits(trimmed.out[k], sorted_mean(column + trimmed.f, n - 2 * trimmed.f));
		}
	}
}

/* Every length around the limits of the sorting methods, with random, tied, ascending and descending values. */
TEST(single_columns_follow_the_heap_sort)
{
	enum { LONGEST = 140, N_KINDS = 6 };
	static const double few[] = {1, 2, -1, 0., INFINITY, -INFINITY, DBL_MAX, -0.};
	struct random_stream stream = random_stream_make(6, RANDOM_ITEM, 0);
	for (uint32_t n = 1; n <= LONGEST; n++) {
		for (int kind = 0; kind < N_KINDS; kind++) {
			double values[LONGEST], expected[LONGEST], sorted[LONGEST], median;
			for (uint32_t i = 0; i < n; i++) {
				const double of_kind[N_KINDS] = {random_normal(&stream), few[random_below(&stream, 3)],
					few[random_below(&stream, 7)], few[random_below(&stream, 8)], i, -1. - i};
				values[i] = expected[i] = of_kind[kind];
			}
			gsl_sort(expected, 1, n);
			sorted_copy(values, n, sorted);
			assert_memory_equal(sorted, expected, n * sizeof(*sorted));
			rows_median(&(struct rows){.n = n, .dims = 1, .values = values}, &median, &arena);
			assert_true(median == sorted_median(expected, n) || isnan(sorted_median(expected, n)));
			assert_bits(median_in_place(values, n), sorted_median(expected, n));
		}
	}
}

/* Between the calls, some rows change, and their number too. */
TEST(a_kept_order_is_that_of_a_new_sort)
{
	struct kept_order *kept = kept_order_create(ROWS_MAX, &arena);
	for (uint64_t i = 0; i < TRIALS; i++) {
		struct rows rows = trial_make(i).given;
		size_t n_values = (size_t)rows.n * rows.dims;
		double *values = memcpy(arena_array(&arena, double, n_values), rows.values, n_values * sizeof(*values));
		rows.values = values;
		for (size_t k = 0; k < 4; k++) {
			values[(7 * i + k) % rows.n * rows.dims] = k == 0 ? -0. : values[(i + k) % n_values];
			assert_memory_equal(rows_ordered_again(&rows, kept, &arena).index, rows_ordered(&rows, &arena).index,
				rows.n * sizeof(uint32_t));
			if (rows.dims == 1) {
				double again[ROWS_MAX], anew[ROWS_MAX];
				sorted_copy(numbers_ordered_again(values, rows.n, kept), rows.n, again);
				sorted_copy(values, rows.n, anew);
				assert_memory_equal(again, anew, rows.n * sizeof(*again));
			}
			rows.n -= k == 2;
		}
	}
}

/* Every column of up to six such numbers. Half of the first one is -0. */
TEST(medians_of_zeros_have_the_sign_of_the_heap_sort)
{
	static const double few[] = {-DBL_TRUE_MIN, -0., 0., 1};
	for (uint32_t n = 1, dims = 4; n <= 6; n++, dims *= 4) {
		double *values = arena_array(&arena, double, n *dims), *out = arena_array(&arena, double, dims), column[6];
		for (uint32_t k = 0; k < n * dims; k++) {
			values[k] = few[k % dims >> 2 * (k / dims) & 3];
		}
		const struct rows rows = {.n = n, .dims = dims, .values = values};
		rows_median(&rows, out, &arena);
		for (uint32_t k = 0; k < dims; k++) {
			assert_bits(out[k], sorted_median(column, sorted_column(&rows, NULL, k, column)));
		}
	}
}

/* The rows that are not gone, by their distance from row i. Returns their number. */
static uint32_t neighbours(const struct rows *rows, const bool *gone, uint32_t i, struct near_row *near)
{
	uint32_t n = 0;
	for (uint32_t k = 0; k < rows->n; k++) {
		near[n] = (struct near_row){row_distance2(row_at(rows, i), row_at(rows, k), rows->dims), rows->index[k], k};
		n += !gone[k];
	}
	near_rows_sort(near, n);
	return n;
}

static uint32_t krum_choice(const struct rows *rows, const bool *gone, uint32_t f)
{
	struct near_row near[ROWS_MAX], scores[ROWS_MAX];
	uint32_t n_left = 0;
	for (uint32_t i = 0; i < rows->n; i++) {
		scores[n_left] = (struct near_row){0, rows->index[i], i};
		for (uint32_t k = 0, n = gone[i] ? 0 : neighbours(rows, gone, i, near); k < n; k++) {
			const bool counts = k <= 1 || k + f + 1 < n; /* the row itself, and at least one neighbour */
			scores[n_left].distance2 += counts ? near[k].distance2 : 0;
		}
		n_left += !gone[i];
	}
	near_rows_sort(scores, n_left);
	return scores[0].row;
}

TEST(bulyan_gives_ties_to_the_first_row)
{
	for (uint64_t i = 0; i < TRIALS; i++) {
		struct trial trial = trial_make(i);
		const struct rows *rows = &trial.ascending;
		bool chosen[ROWS_MAX] = {0};
		for (uint32_t k = 0; k < rows->n - 2 * trial.f; k++) {
			chosen[krum_choice(rows, chosen, trial.f)] = true;
		}
		run(&trial, rule_make("bulyan"));
		for (uint32_t k = 0; k < rows->dims; k++) {
			double column[ROWS_MAX], median = sorted_median(column, sorted_column(rows, chosen, k, column));
			struct near_row near[ROWS_MAX];
			bool taken[ROWS_MAX] = {0};
			uint32_t n = 0;
			for (uint32_t r = 0; r < rows->n; r++) {
				near[n] = (struct near_row){fabs(row_at(rows, r)[k] - median), rows->index[r], r};
				n += chosen[r];
			}
			near_rows_sort(near, n);
			for (uint32_t r = 0; r < n - 2 * trial.f; r++) {
				taken[near[r].row] = true;
			}
			assert_bits(trial.out[k], sorted_mean(column, sorted_column(rows, taken, k, column)));
		}
	}
}

TEST(mixing_gives_ties_to_the_first_row)
{
	const struct aggregator_common common = {.before = MIXING_NNM};
	for (uint64_t i = 0; i < TRIALS; i++) {
		struct trial trial = trial_make(i);
		const struct rows *rows = &trial.ascending, ordered = rows_mix_ordered(&common, rows, trial.f, &arena);
		const struct rows mixed = rows_packed(&ordered, &arena);
		assert_null(mixed.starts); /* modules read `values` */
		for (uint32_t m = 0; m < mixed.n; m++) {
			struct near_row near[ROWS_MAX];
			bool taken[ROWS_MAX] = {0};
			uint32_t own = 0;
			while (rows->index[own] != mixed.index[m]) {
				own++;
			}
			for (uint32_t k = neighbours(rows, taken, own, near) - trial.f; k-- > 0;) {
				taken[near[k].row] = true;
			}
			rows_mean(rows, taken, trial.out);
			assert_memory_equal(mixed.values + m * rows->dims, trial.out, rows->dims * sizeof(double));
		}
	}
}

TEST(long_medians_of_three_follow_the_heap_sort)
{
	enum { DIMS = 1100 };
	struct random_stream stream = random_stream_make(6, RANDOM_ITEM, 0);
	double *values = arena_array(&arena, double, 3 * DIMS), out[DIMS], column[3];
	for (uint32_t k = 0; k < 3 * DIMS; k++) {
		const bool is_zero = k % DIMS / 200 == 2 && random_below(&stream, 4) > 0;
		values[k] = random_normal(&stream) * (is_zero ? 0 : 1);
	}
	const struct rows given = {.n = 3, .dims = DIMS, .values = values};
	const struct rows ordered = rows_ordered(&given, &arena), ascending = rows_packed(&ordered, &arena);
	const struct plugin_value rule = rule_make("median");
	aggregator_apply(&rule, &given, 0, out, &arena);
	for (uint32_t k = 0; k < DIMS; k++) {
		sorted_column(&ascending, NULL, k, column);
		assert_bits(out[k], column[1]);
	}
}

/* Each row is a rotation of the first, so that all scores are equal except for rounding. Some are copies or far away, and the
 * squares may underflow or overflow. */
TEST(krum_selects_the_same_row_among_floats)
{
	static const float scales[] = {1, 1, 1e-23F, 1e18F, 1e30F};
	const struct plugin_value rule = rule_make("krum");
	for (uint64_t trial = 0; trial < TRIALS; trial++) {
		struct random_stream stream = random_stream_make(7, RANDOM_ITEM, trial);
		const uint32_t n = 5 + (uint32_t)random_below(&stream, 15), turn = 1 + (uint32_t)random_below(&stream, 200);
		const size_t dims = (size_t)n * turn;
		float *singles = arena_array(&arena, float, (n + 1) * dims), *out = singles + n * dims;
		double *values = arena_array(&arena, double, (n + 1) * dims), *expected = values + n * dims;
		const float *starts[ROWS_MAX];
		for (size_t i = 0; i < n; i++) {
			const uint64_t sort = trial % 2 == 0 ? 2 : random_below(&stream, 6);
			starts[i] = singles + i * dims;
			for (size_t k = 0; k < dims; k++) {
				const float turned = singles[(k + (sort == 0 ? 0 : i * turn)) % dims] * (sort == 1 ? 3.F : 1.F);
				singles[i * dims + k] = i == 0 ? (float)random_normal(&stream) * scales[trial % 5] : turned;
				values[i * dims + k] = starts[i][k];
			}
		}
		const struct rows rows = {.n = n, .dims = (uint32_t)dims, .values = values};
		aggregator_apply(&rule, &rows, (n - 3) / 2, expected, &arena);
		aggregator_apply_single(&rule, &rows, starts, (n - 3) / 2, out, &arena);
		for (size_t k = 0; k < dims; k++) {
			assert_bits(out[k], expected[k]);
		}
	}
}
