#include "tests.h"

#include "base/memory.h"
#include "base/sort_order.h"

#include <assert.h>
#include <gsl/gsl_cdf.h>
#include <gsl/gsl_multifit.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define EXACT_MAX 50       /* values in a group, for the exact distribution of U */
#define SHIFT_EXACT_MAX 20 /* the same for the interval of the median difference */

/* The mean minus `level`, which is exact even if differences between groups are small compared with their values. */
static double group_mean(const struct observations *group, double level)
{
	double sum = 0;
	for (size_t i = 0; i < group->n; i++) {
		sum += group->values[i] - level;
	}
	return sum / (double)group->n;
}

/* The sum of squared distances from `mean`, which is relative to `level`. */
static double group_squares(const struct observations *group, double level, double mean)
{
	double sum = 0;
	for (size_t i = 0; i < group->n; i++) {
		double distance = group->values[i] - level - mean;
		sum += distance * distance;
	}
	return group->n > 1 && isnan(stats_sd(group->values, group->n)) ? (double)NAN : sum;
}

/* A value close to all others, or 0 if subtracting it would round off a group of much smaller values. */
static double level_of(const struct observations *groups, size_t n)
{
	const double level = n > 0 && groups[0].n > 0 ? gsl_stats_mean(groups[0].values, 1, groups[0].n) : 0;
	for (size_t i = 1; i < n; i++) {
		const double size = fabs(group_mean(&groups[i], 0));
		if (size > 0 && size < 1e-6 * fabs(level)) {
			return 0;
		}
	}
	return level;
}

static size_t count(const struct observations *groups, size_t n)
{
	size_t total = 0;
	for (size_t i = 0; i < n; i++) {
		total += groups[i].n;
	}
	return total;
}

struct squares {
	double between, within, df_between, df_within;
};

static struct squares squares_of(const struct observations *groups, size_t n)
{
	struct squares squares = {.df_between = (double)n - 1, .df_within = (double)count(groups, n) - (double)n};
	double grand = 0, level = level_of(groups, n);
	for (size_t i = 0; i < n; i++) {
		grand += (double)groups[i].n * group_mean(&groups[i], level) / (double)count(groups, n);
	}
	for (size_t i = 0; i < n; i++) {
		double mean = group_mean(&groups[i], level);
		squares.between += (double)groups[i].n * (mean - grand) * (mean - grand);
		squares.within += group_squares(&groups[i], level, mean);
	}
	return squares;
}

static struct test f_test(double explained, double df, double error, double df_error)
{
	if (df < 1 || df_error < 1 || !(error > 0)) {
		return NO_TEST;
	}
	double f = explained / df / (error / df_error);
	return (struct test){f, df, df_error, gsl_cdf_fdist_Q(f, df, df_error)};
}

struct test groups_anova(const struct observations *groups, size_t n)
{
	struct squares squares = squares_of(groups, n);
	return f_test(squares.between, squares.df_between, squares.within, squares.df_within);
}

struct explained groups_explained(const struct observations *groups, size_t n)
{
	struct squares squares = squares_of(groups, n);
	double all = squares.between + squares.within, error = squares.within / squares.df_within;
	return (struct explained){squares.between / all, (squares.between - squares.df_between * error) / (all + error)};
}

struct test groups_welch_anova(const struct observations *groups, size_t n)
{
	double weights = 0, grand = 0, spread = 0, doubt = 0, level = level_of(groups, n);
	for (size_t i = 0; i < n; i++) {
		double sd = groups[i].n < 2 ? 0 : stats_sd(groups[i].values, groups[i].n);
		if (!(sd > 0)) {
			return NO_TEST;
		}
		double weight = (double)groups[i].n / (sd * sd);
		weights += weight;
		grand += weight * group_mean(&groups[i], level);
	}
	grand /= weights;
	for (size_t i = 0; i < n; i++) {
		double sd = stats_sd(groups[i].values, groups[i].n), weight = (double)groups[i].n / (sd * sd);
		double distance = group_mean(&groups[i], level) - grand, rest = 1 - weight / weights;
		spread += weight * distance * distance;
		doubt += rest * rest / (double)(groups[i].n - 1);
	}
	double df = (double)n - 1, k = (double)n * (double)n - 1;
	double f = spread / df / (1 + 2 * (df - 1) / k * doubt), df_error = k / (3 * doubt);
	return n < 2 ? NO_TEST : (struct test){f, df, df_error, gsl_cdf_fdist_Q(f, df, df_error)};
}

struct ranked {
	double value, rank;
	size_t group;
};

static int compare_ranked(const void *a, const void *b)
{
	const struct ranked *x = a, *y = b;
	return (x->value > y->value) - (x->value < y->value);
}

/* All values in ascending order with their mid-ranks; *ties gets the sum of t^3 - t over sets of t equal ones. */
static struct ranked *rank_all(const struct observations *groups, size_t n, double *ties)
{
	size_t total = count(groups, n), at = 0;
	struct ranked *ranked = memory_zeroed(total, sizeof(*ranked));
	for (size_t i = 0; i < n; i++) {
		for (size_t k = 0; k < groups[i].n; k++) {
			ranked[at++] = (struct ranked){.value = groups[i].values[k], .group = i};
		}
	}
	sort_stable(ranked, total, sizeof(*ranked), compare_ranked);
	*ties = 0;
	for (size_t first = 0, last; first < total; first = last) {
		for (last = first + 1; last < total && stats_are_tied(ranked[first].value, ranked[last].value); last++) {
		}
		double t = (double)(last - first);
		*ties += t * t * t - t;
		for (size_t i = first; i < last; i++) {
			ranked[i].rank = (double)(first + 1 + last) / 2;
		}
	}
	return ranked;
}

struct test groups_kruskal_wallis(const struct observations *groups, size_t n)
{
	double ties, total = (double)count(groups, n), h = 0;
	struct ranked *ranked = rank_all(groups, n, &ties);
	double *sums = memory_zeroed(n, sizeof(*sums));
	for (size_t i = 0; i < (size_t)total; i++) {
		sums[ranked[i].group] += ranked[i].rank;
	}
	for (size_t i = 0; i < n; i++) {
		h += sums[i] * sums[i] / (double)groups[i].n;
	}
	free(sums);
	free(ranked);
	double distinct = 1 - ties / (total * total * total - total);
	if (n < 2 || !(distinct > 0)) {
		return NO_TEST;
	}
	h = (12 / (total * (total + 1)) * h - 3 * (total + 1)) / distinct;
	return (struct test){h, (double)n - 1, NAN, gsl_cdf_chisq_Q(h, (double)n - 1)};
}

struct test groups_brown_forsythe(const struct observations *groups, size_t n)
{
	struct observations *distances = memory_zeroed(n, sizeof(*distances));
	double *values = memory_zeroed(count(groups, n), sizeof(*values)), *next = values;
	for (size_t i = 0; i < n; i++) {
		memcpy(next, groups[i].values, groups[i].n * sizeof(*next));
		stats_sort(next, groups[i].n);
		double median = gsl_stats_quantile_from_sorted_data(next, 1, groups[i].n, .5);
		for (size_t k = 0; k < groups[i].n; k++) {
			next[k] = fabs(groups[i].values[k] - median);
		}
		distances[i] = (struct observations){next, groups[i].n};
		next += groups[i].n;
	}
	struct test test = groups_anova(distances, n);
	free(values);
	free(distances);
	return test;
}

/* The probabilities of U = 0, 1, ... without ties, from index m * (m * n + 1) on. The largest of all values is either in the
 * first group, so that it is above all n, or in the second, which gives a recursion (Mann, Whitney, 1947). */
static double *u_chances(size_t m, size_t n)
{
	size_t width = m * n + 1;
	double *share = memory_zeroed((m + 1) * width, sizeof(*share)); /* by m, for the current n */
	for (size_t i = 0; i <= m; i++) {
		share[i * width] = 1; /* without values in the second group, U is 0 */
	}
	for (size_t k = 1; k <= n; k++) {
		for (size_t i = 1; i <= m; i++) {
			double of_first = (double)i / (double)(i + k);
			for (size_t s = i * k + 1; s-- > 0;) {
				double with_second = share[i * width + s] * (1 - of_first);
				share[i * width + s] = with_second + (s >= k ? of_first * share[(i - 1) * width + s - k] : 0);
			}
		}
	}
	return share;
}

static double exact_u(size_t u, size_t m, size_t n)
{
	double *chances = u_chances(m, n), p = 0;
	for (size_t s = 0; s <= u; s++) {
		p += chances[m * (m * n + 1) + s];
	}
	free(chances);
	return p;
}

/* The number of smallest values of U that have a probability of at most 2.5 % together. */
static size_t u_tail(size_t m, size_t n)
{
	double all = (double)m * (double)n, sd = sqrt(all * (double)(m + n + 1) / 12);
	if (m > SHIFT_EXACT_MAX || n > SHIFT_EXACT_MAX) {
		return (size_t)fmax(0, floor(all / 2 + .5 - gsl_cdf_ugaussian_Pinv(.975) * sd));
	}
	double *chances = u_chances(m, n), sum = 0;
	size_t tail = 0;
	while (sum + chances[m * (m * n + 1) + tail] <= .025) {
		sum += chances[m * (m * n + 1) + tail++];
	}
	free(chances);
	return tail;
}

static struct test mann_whitney(const struct observations *a, const struct observations *b)
{
	const struct observations both[] = {*a, *b};
	double ties, m = (double)a->n, n = (double)b->n, u = -n * (n + 1) / 2;
	struct ranked *ranked = rank_all(both, 2, &ties);
	for (size_t i = 0; i < a->n + b->n; i++) {
		u += ranked[i].group == 1 ? ranked[i].rank : 0;
	}
	free(ranked);
	if (ties == 0 && a->n <= EXACT_MAX && b->n <= EXACT_MAX) {
		double smaller = fmin(u, m * n - u);
		return (struct test){u, NAN, NAN, fmin(1, 2 * exact_u((size_t)smaller, a->n, b->n))};
	}
	double all = m + n, variance = m * n / 12 * (all + 1 - ties / (all * (all - 1)));
	double distance = fmax(0, fabs(u - m * n / 2) - .5);
	return variance > 0 ? (struct test){u, NAN, NAN, fmin(1, 2 * gsl_cdf_ugaussian_Q(distance / sqrt(variance)))}
						: (struct test){u, NAN, NAN, 1};
}

double mann_whitney_least_p(size_t m, size_t n)
{
	const double all = (double)m * (double)n;
	return 2 * gsl_cdf_ugaussian_Q((all - 1) / 2 / sqrt(all * (double)(m + n + 1) / 12));
}

struct two_groups groups_compare_means(const struct observations *a, const struct observations *b)
{
	double m = (double)a->n, n = (double)b->n, level = level_of(a, 1),
		   mean = group_mean(b, level) - group_mean(a, level);
	struct two_groups two = {
		.difference = {a->n + b->n, mean, NAN, NAN}, .welch = NO_TEST, .cohen_d = NAN, .hedges_g = NAN};
	if (a->n < 2 || b->n < 2) {
		return two;
	}
	double within_a = gsl_stats_tss(a->values, 1, a->n), within_b = gsl_stats_tss(b->values, 1, b->n);
	double pooled = sqrt((within_a + within_b) / (m + n - 2));
	double of_a = within_a / (m - 1) / m, of_b = within_b / (n - 1) / n, error = sqrt(of_a + of_b);
	if (stats_sd(a->values, a->n) + stats_sd(b->values, b->n) > 0) {
		of_a = ldexp(of_a, -2 * ilogb(error)); /* is exact, and keeps the squares finite */
		of_b = ldexp(of_b, -2 * ilogb(error));
		double df = (of_a + of_b) * (of_a + of_b) / (of_a * of_a / (m - 1) + of_b * of_b / (n - 1));
		double reach = gsl_cdf_tdist_Pinv(.975, df) * error, t = mean / error;
		two.difference.low = mean - reach;
		two.difference.high = mean + reach;
		two.welch = (struct test){t, df, NAN, 2 * gsl_cdf_tdist_Q(fabs(t), df)};
		two.cohen_d = mean / pooled;
		two.hedges_g = two.cohen_d * (1 - 3 / (4 * (m + n - 2) - 1));
	}
	return two;
}

struct two_groups groups_compare(const struct observations *a, const struct observations *b)
{
	struct two_groups two = groups_compare_means(a, b);
	two.mann_whitney = mann_whitney(a, b);
	two.shift = shift_of_groups(a, b, u_tail(a->n, b->n));
	two.cliff_delta = 2 * two.mann_whitney.statistic / ((double)a->n * (double)b->n) - 1;
	return two;
}

/* The sum of squares that a model of rows, columns or both, without interaction, does not explain. */
static double unexplained(const struct observations *cells, size_t n_rows, size_t n_columns, bool rows, bool columns)
{
	size_t n = count(cells, n_rows * n_columns), at = 0;
	double level = level_of(cells, 1);
	size_t n_terms = 1 + (rows ? n_rows - 1 : 0) + (columns ? n_columns - 1 : 0);
	gsl_matrix *terms = gsl_matrix_calloc(n, n_terms), *covariance = gsl_matrix_alloc(n_terms, n_terms);
	gsl_vector *values = gsl_vector_alloc(n), *sizes = gsl_vector_alloc(n_terms);
	for (size_t cell = 0; cell < n_rows * n_columns; cell++) {
		size_t row = cell / n_columns, column = cell % n_columns;
		for (size_t i = 0; i < cells[cell].n; i++, at++) {
			gsl_vector_set(values, at, cells[cell].values[i] - level);
			gsl_matrix_set(terms, at, 0, 1);
			if (rows && row > 0) {
				gsl_matrix_set(terms, at, row, 1);
			}
			if (columns && column > 0) {
				gsl_matrix_set(terms, at, (rows ? n_rows - 1 : 0) + column, 1);
			}
		}
	}
	double remaining;
	gsl_multifit_linear_workspace *work = gsl_multifit_linear_alloc(n, n_terms);
	gsl_multifit_linear(terms, values, sizes, covariance, &remaining, work);
	gsl_multifit_linear_free(work);
	gsl_vector_free(sizes);
	gsl_vector_free(values);
	gsl_matrix_free(covariance);
	gsl_matrix_free(terms);
	return remaining;
}

struct two_way groups_two_way(const struct observations *cells, size_t n_rows, size_t n_columns)
{
	assert(n_rows >= 2 && n_columns >= 2);
	struct squares squares = squares_of(cells, n_rows * n_columns);
	if (squares.df_within < 1 || !(squares.within > 0)) {
		return (struct two_way){NO_TEST, NO_TEST, NO_TEST};
	}
	double both = unexplained(cells, n_rows, n_columns, true, true);
	double df_rows = (double)n_rows - 1, df_columns = (double)n_columns - 1;
	return (struct two_way){
		f_test(unexplained(cells, n_rows, n_columns, false, true) - both, df_rows, squares.within, squares.df_within),
		f_test(
			unexplained(cells, n_rows, n_columns, true, false) - both, df_columns, squares.within, squares.df_within),
		f_test(both - squares.within, df_rows * df_columns, squares.within, squares.df_within)};
}
