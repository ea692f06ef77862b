/* Rules that take short cuts on long rows agree with plain loops over their definitions. */
#include "aggregators.h"
#include "add_plugins.h"
#include "row_kernels.h"
#include "workloads/builtin.h"
#include "workloads/rule_context.h"
#include "workloads/steady_rows.h"

#include <gsl/gsl_sort.h>

ADD_PLUGINS(aggregator_registry, builtin_aggregators);

enum { N = 13, DIMS = 531 };

static double *normal_rows(uint64_t seed, size_t n, size_t dims)
{
	struct random_stream stream = random_stream_make(seed, RANDOM_ITEM, 0);
	double *values = arena_array(&arena, double, (n * dims));
	fill_normal(&stream, values, n * dims);
	return values;
}

static double plain_dot(const double *a, const double *b)
{
	double sum = 0;
	for (size_t k = 0; k < DIMS; k++) {
		sum += a[k] * b[k];
	}
	return sum;
}

/* The length of the sum of the unit vectors from the point to the rows, less the number of rows at the point. */
static double excess_pull(const double *values, const double *point, double unit)
{
	double pull[DIMS] = {}, offset[DIMS], n_here = 0;
	for (size_t i = 0; i < N; i++) {
		for (size_t k = 0; k < DIMS; k++) {
			offset[k] = (values[i * DIMS + k] - point[k]) / unit;
		}
		const double length = sqrt(plain_dot(offset, offset));
		n_here += length == 0;
		for (size_t k = 0; k < DIMS && length > 0; k++) {
			pull[k] += offset[k] / length;
		}
	}
	return sqrt(plain_dot(pull, pull)) - n_here;
}

/* The search begins at the middle row, which is here one of the outliers. Some rows are copies. */
TEST(the_geometric_median_of_long_rows_has_no_pull)
{
	static const double units[] = {1, 1e-200, 1e200}, outliers[] = {1, 1e4, 1e12};
	for (size_t trial = 0; trial < 18; trial++) {
		const double unit = units[trial % 3], far = outliers[trial / 3 % 3];
		double *values = normal_rows(trial, N, DIMS), out[DIMS];
		for (size_t at = 0; at < (size_t)N * DIMS; at++) {
			const size_t i = at / DIMS;
			values[at] = unit * (at % DIMS == 0 ? (double)i : values[at] * (i % 3 == 0 ? far : 1));
		}
		for (size_t i = N - 3; i < N && trial >= 9; i++) {
			memcpy(values + i * DIMS, values + DIMS, sizeof(out));
		}
		apply(rule_make("geometric-median"), values, N, DIMS, 0, out);
		assert_true(excess_pull(values, out, unit) < 1e-11);
	}
}

/* CAF on single numbers, whose direction is known. */
static double plain_caf(const double *x, double n_faulty)
{
	double weights[N], total = N, least = INFINITY, best = NAN;
	for (size_t i = 0; i < N; i++) {
		weights[i] = 1;
	}
	while (total > N - 2 * n_faulty) {
		double mean = 0, variance = 0, farthest = 0;
		for (size_t i = 0; i < N; i++) {
			mean += weights[i] * x[i] / total;
		}
		for (size_t i = 0; i < N; i++) {
			variance += weights[i] * (x[i] - mean) * (x[i] - mean) / total;
			farthest = fmax(farthest, weights[i] > 0 ? (x[i] - mean) * (x[i] - mean) : 0);
		}
		best = variance < least ? mean : best;
		least = fmin(least, variance);
		total = 0;
		for (size_t i = 0; i < N; i++) {
			weights[i] *= fmax(1 - (x[i] - mean) * (x[i] - mean) / farthest, 0);
			total += weights[i];
		}
	}
	return best;
}

TEST(spectral_rules_treat_rows_on_a_line_like_numbers)
{
	static const double x[N] = {.3, -1.2, 9e5, .8, 1.9, -.4, 31, .1, -2.6, 1.1, 27, -.9, .55};
	static const uint32_t lengths[] = {1, 5, N, N + 1, DIMS};
	/* DnC with f = 1 removes the largest number. */
	const double expected[] = {plain_caf(x, 4), 57.65 / 12};
	const double *way = normal_rows(1, 1, DIMS);
	double *values = arena_array(&arena, double, ((size_t)N * DIMS)), out[DIMS];
	for (size_t trial = 0; trial < 10; trial++) {
		const uint32_t dims = lengths[trial / 2];
		for (size_t at = 0; at < (size_t)N * dims; at++) {
			values[at] = x[at / dims] * way[at % dims] + 2;
		}
		apply(rule_make(trial % 2 == 0 ? "caf" : "dnc"), values, N, dims, trial % 2 == 0 ? 4 : 1, out);
		for (size_t k = 0; k < dims; k++) {
			assert_near(out[k], expected[trial % 2] * way[k] + 2, 1e-9);
		}
	}
}

/* The four rows at 9 and -9 vary more together than the row that is farthest from the mean. */
TEST(dnc_removes_rows_along_the_direction_of_largest_variance)
{
	static const double points[N][2] = {{9, 0}, {-9, 0}, {9, 0}, {-9, 0}, {0, 13}, {1, 0}, {-1, 0}};
	double *values = arena_array(&arena, double, ((size_t)N * DIMS)), out[DIMS];
	for (uint32_t dims = 2; dims <= DIMS; dims += DIMS - 2) {
		for (size_t at = 0; at < (size_t)N * dims; at++) {
			const double *point = points[at / dims];
			values[at] = at % dims < 2 ? point[0] + (at % dims == 0 ? point[1] : -point[1]) : 0;
		}
		apply(rule_make("dnc"), values, N, dims, 4, out);
		assert_near(out[0], 13. / 9, 1e-14);
		assert_near(out[1], -13. / 9, 1e-14);
	}
}

static void plain_foolsgold_weights(const double *sums, size_t n, double *weights)
{
	double cosines[N][N], largest[N] = {}, most = 0;
	for (size_t at = 0; at < n * n; at++) {
		const double *a = sums + at / n * DIMS, *b = sums + at % n * DIMS;
		cosines[at / n][at % n] = a == b ? 0 : plain_dot(a, b) / sqrt(plain_dot(a, a) * plain_dot(b, b));
		largest[at / n] = fmax(largest[at / n], cosines[at / n][at % n]);
	}
	for (size_t i = 0; i < n; i++) {
		weights[i] = 1;
		for (size_t j = 0; j < n; j++) {
			weights[i] = fmin(weights[i], 1 - cosines[i][j] * fmin(largest[i] / largest[j], 1));
		}
		most = fmax(most, weights[i]);
	}
	for (size_t i = 0; i < n; i++) {
		const double share = fmin(weights[i] / most, .99);
		weights[i] = fmin(fmax(log(share / (1 - share)) + .5, 0), 1);
	}
}

/* Each round has three new senders and lacks three old ones. The senders count downwards, and their updates resemble each other
 * more and more. The memory is passed on at an odd address. */
TEST(foolsgold_remembers_absent_senders)
{
	enum { COHORT = 7, NEW = 3 };
	double *sums = arena_array(&arena, double, ((size_t)N * DIMS)), weights[N], out[DIMS];
	const double *common = normal_rows(9, 1, DIMS);
	struct rule_context context = {.room = &(struct script_memory_room){.arena = &arena}};
	const struct plugin_value rule = rule_make("foolsgold result=sum");
	uint32_t senders[COHORT], n_partial = 0;
	for (size_t first = 0; first + COHORT <= N; first += NEW) {
		double *values = normal_rows(first, COHORT, DIMS);
		for (size_t at = 0; at < (size_t)COHORT * DIMS; at++) {
			const size_t node = first + at / DIMS;
			senders[at / DIMS] = 1000 - 7 * (uint32_t)node;
			values[at] += .1 * (double)node * common[at % DIMS];
			sums[first * DIMS + at] += values[at];
		}
		aggregator_apply(&rule,
			&(struct rows){.n = COHORT, .dims = DIMS, .values = values, .senders = senders, .context = &context}, 0,
			out, &arena);
		plain_foolsgold_weights(sums, first + COHORT, weights);
		for (size_t k = 0; k < DIMS; k++) {
			double expected = 0;
			for (size_t i = 0; i < COHORT; i++) {
				expected += weights[first + i] * values[i * DIMS + k];
				n_partial += weights[first + i] > 0 && weights[first + i] < 1;
			}
			assert_near(out[k], expected, 1e-12);
		}
		unsigned char *odd = (unsigned char *)arena_alloc(&arena, context.memory_after.n + 1) + 1;
		memcpy(odd, context.memory_after.bytes, context.memory_after.n);
		context.memory = (struct script_memory){odd, context.memory_after.n};
	}
	assert_true(n_partial > 0);
}

/* Writes the median of column k without its gaps, and returns its standard deviation. */
static double plain_column(const double *values, size_t k, double *median)
{
	double column[N], mean = 0, squares = 0;
	size_t n = 0;
	for (size_t i = 0; i < N; i++) {
		column[n] = values[i * DIMS + k];
		n += !isnan(column[n]);
	}
	gsl_sort(column, 1, n);
	for (size_t i = 0; i < n; i++) {
		mean += column[i] / (double)n;
	}
	for (size_t i = 0; i < n; i++) {
		squares += (column[i] - mean) * (column[i] - mean);
	}
	*median = (column[(n - 1) / 2] + column[n / 2]) / 2;
	return sqrt(squares / (double)n);
}

static void plain_crh_pass(const double *values, const double *sds, double *estimates)
{
	double losses[N] = {}, largest = 0;
	for (size_t at = 0; at < (size_t)N * DIMS; at++) {
		const double error = values[at] - estimates[at % DIMS];
		losses[at / DIMS] += isnan(error) ? 0 : error * error / sds[at % DIMS];
		largest = fmax(largest, losses[at / DIMS]);
	}
	for (size_t k = 0; k < DIMS; k++) {
		double sum = 0, total = 0;
		for (size_t i = 0; i < N; i++) {
			if (!isnan(values[i * DIMS + k])) {
				sum += -log(losses[i] / largest) * values[i * DIMS + k];
				total += -log(losses[i] / largest);
			}
		}
		estimates[k] = sum / total;
	}
}

TEST(crh_follows_its_definition_with_and_without_gaps)
{
	for (int has_gaps = 0; has_gaps < 2; has_gaps++) {
		double *values = normal_rows(4, N, DIMS), sds[DIMS], expected[DIMS], out[DIMS];
		for (size_t at = 0; at < (size_t)N * DIMS; at++) {
			const size_t i = at / DIMS;
			values[at] = has_gaps && at % 29 == 0 ? (double)NAN : values[at] * (double)(1 + i) + 5;
		}
		for (size_t k = 0; k < DIMS; k++) {
			sds[k] = plain_column(values, k, &expected[k]);
		}
		for (int pass = 0; pass < 3; pass++) {
			plain_crh_pass(values, sds, expected);
		}
		const struct plugin_value rule = rule_make("crh passes=3");
		aggregator_apply(&rule, &(struct rows){.n = N, .dims = DIMS, .values = values}, 0, out, &arena);
		for (size_t k = 0; k < DIMS; k++) {
			assert_near(out[k], expected[k], 1e-12);
		}
	}
}

/* Of 13 equal stakes, the seventh highest weight has more than half. */
TEST(yuma_clips_weights_to_their_median)
{
	double *values = normal_rows(6, N, DIMS), sums[N] = {}, expected[DIMS] = {}, out[DIMS], total = 0;
	for (size_t at = 0; at < (size_t)N * DIMS; at++) {
		values[at] = at % 31 == 0 ? (double)NAN : values[at] + .3;
		sums[at / DIMS] += fmax(values[at], 0);
	}
	for (size_t k = 0; k < DIMS; k++) {
		double weights[N];
		for (size_t i = 0; i < N; i++) {
			weights[i] = fmax(values[i * DIMS + k], 0) / sums[i];
		}
		gsl_sort(weights, 1, N);
		for (size_t i = 0; i < N; i++) {
			expected[k] += fmin(weights[i], weights[N / 2]);
		}
		total += expected[k];
	}
	const struct plugin_value rule = rule_make("yuma");
	aggregator_apply(&rule, &(struct rows){.n = N, .dims = DIMS, .values = values}, 0, out, &arena);
	for (size_t k = 0; k < DIMS; k++) {
		assert_near(out[k], expected[k] / total, 1e-15);
	}
}

static void expect_plain_results(const struct rows *rows, const double *point)
{
	const uint32_t n = rows->n, n_cut = (n - 1) / 3;
	double medians[DIMS], trimmed[DIMS], column[N];
	rows_median(rows, medians, &arena);
	rows_trimmed_mean(rows, n_cut, trimmed, &arena);
	for (uint32_t k = 0; k < rows->dims; k++) {
		double sum = 0;
		for (uint32_t i = 0; i < n; i++) {
			column[i] = row_at(rows, i)[k];
		}
		gsl_sort(column, 1, n);
		for (uint32_t i = n_cut; i < n - n_cut; i++) {
			sum += column[i];
		}
		assert_near(medians[k], (column[(n - 1) / 2] + column[n / 2]) / 2, 0);
		assert_near(trimmed[k], sum / (n - 2 * n_cut), 0);
	}
	const struct distances between = rows_distances(rows, &arena);
	const double *from_point = rows_distances_from(rows, point, &arena);
	for (uint32_t i = 0; i < n; i++) {
		assert_near(from_point[i], row_distance2(row_at(rows, i), point, rows->dims), 0);
		for (uint32_t j = 0; j < n; j++) {
			assert_near(
				between.at[i * between.stride + j], row_distance2(row_at(rows, i), row_at(rows, j), rows->dims), 0);
		}
	}
}

/* The lie changes, and a scorer leaves out any rows. Whole numbers make ties. */
TEST(steady_rows_give_the_results_of_plain_ones)
{
	struct random_stream stream = random_stream_make(2, RANDOM_ITEM, 0);
	for (uint32_t n_honest = 1; n_honest < N; n_honest++) {
		const uint32_t dims = 1 + n_honest * 3;
		double *values = arena_array(&arena, double, ((size_t)N * dims)), *lie = values + (size_t)n_honest * dims;
		fill_rounded(&stream, values, n_honest, dims);
		assert_true(steady_rows_allow(values, (size_t)n_honest * dims));
		struct steady_rows steady = {values, n_honest, N - n_honest, dims, &arena};
		for (uint64_t trial = 0; trial < 12; trial++) {
			const double *starts[N];
			fill_normal(&stream, lie, dims);
			if (trial % 4 == 1) {
				memcpy(lie, values + trial % n_honest * dims, dims * sizeof(*lie));
			}
			const struct rows all = steady_rows_all(&steady, &arena);
			struct rows kept = {.dims = dims, .starts = starts, .steady = &steady};
			for (uint32_t i = N; i-- > 0;) {
				starts[kept.n] = row_at(&all, i);
				kept.n += random_below(&stream, 12) >= trial || (i == 0 && kept.n == 0);
			}
			expect_plain_results(&kept, normal_rows(trial, 1, dims));
		}
		assert_true(steady.sorted != nullptr || n_honest < N / 2); /* otherwise the lie may be all that counts */
		assert_non_null(steady.distances);
	}
	assert_false(steady_rows_allow((double[]){1, .1}, 2));
	assert_false(steady_rows_allow((double[]){1, INFINITY}, 2));
}
