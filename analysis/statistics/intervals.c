#include "estimates.h"

#include "base/memory.h"
#include "base/sort_order.h"

#include <assert.h>
#include <float.h>
#include <gsl/gsl_cdf.h>
#include <math.h>
#include <stdlib.h>

#define RANGE_MAX 1e150 /* leaves room for the sum of 10^8 squares */

double stats_sd(const double *values, size_t n)
{
	double least, most;
	gsl_stats_minmax(&least, &most, values, 1, n);
	const double range = most - least;
	return range == 0 || (range > 1 / RANGE_MAX && range < RANGE_MAX) ? gsl_stats_sd(values, 1, n) : (double)NAN;
}

double stats_rounding(double a, double b)
{
	const double size = fmax(fabs(a), fabs(b));
	return isinf(size) ? 0 : 8 * DBL_EPSILON * size;
}

bool stats_are_tied(double a, double b)
{
	return a == b || fabs(a - b) <= stats_rounding(a, b);
}

/* Student's quantile times the mean's standard error. */
static double half_width(const double *values, size_t n, double level)
{
	double sd = stats_sd(values, n);
	double error = sqrt(sd * sd / (double)n);
	return gsl_cdf_tdist_Pinv(0.5 + level / 2, (double)(n - 1)) * error;
}

struct interval stats_t_around(double mean, const double *values, size_t n, double level)
{
	assert(n >= 1);
	const double half = n >= 2 ? half_width(values, n, level) : (double)NAN;
	return (struct interval){n, mean, mean - half, mean + half};
}

struct interval stats_t_interval(const double *values, size_t n)
{
	return stats_t_around(gsl_stats_mean(values, 1, n), values, n, 0.95);
}

struct interval stats_share_around(double mean, const double *values, size_t n, double level)
{
	struct interval interval = {n, mean, NAN, NAN};
	if (n < 2) {
		return interval;
	}
	if (mean <= 0 || mean >= 1) {
		interval.low = interval.high = mean; /* all shares are equal */
	} else {
		double logit = log(mean / (1 - mean));
		double half = half_width(values, n, level) / (mean * (1 - mean));
		interval.low = 1 / (1 + exp(half - logit));
		interval.high = 1 / (1 + exp(-half - logit));
	}
	return interval;
}

double stats_binomial_cdf(size_t k, size_t n, double p)
{
	const double exact = gsl_cdf_binomial_P((unsigned)k, p, (unsigned)n);
	if (!isnan(exact)) {
		return exact;
	}
	const double mean = (double)n * p;
	return gsl_cdf_ugaussian_P(((double)k + .5 - mean) / sqrt(mean * (1 - p)));
}

/* The least k with P(Binomial(n, p) <= k) >= share. */
static size_t binomial_quantile(double share, size_t n, double p)
{
	size_t low = 0, high = n;
	while (low < high) {
		size_t middle = low + (high - low) / 2;
		if (stats_binomial_cdf(middle, n, p) >= share) {
			high = middle;
		} else {
			low = middle + 1;
		}
	}
	return low;
}

struct interval stats_quantile_interval(const double *ascending, size_t n, double p, double level)
{
	/* How many values lie below the quantile is binomial. */
	size_t from = binomial_quantile((1 - level) / 2, n, p), to = binomial_quantile((1 + level) / 2, n, p) + 1;
	return (struct interval){n, gsl_stats_quantile_from_sorted_data(ascending, 1, n, p),
		from == 0 ? NAN : ascending[from - 1], to > n ? NAN : ascending[to - 1]};
}

struct box stats_box(const double *ascending, size_t n)
{
	struct box box = {
		.q1 = gsl_stats_quantile_from_sorted_data(ascending, 1, n, 0.25),
		.median = gsl_stats_quantile_from_sorted_data(ascending, 1, n, 0.5),
		.q3 = gsl_stats_quantile_from_sorted_data(ascending, 1, n, 0.75),
	};
	double reach = 1.5 * (box.q3 - box.q1);
	size_t first = 0, last = n - 1;
	while (ascending[first] < box.q1 - reach) {
		first++;
	}
	while (ascending[last] > box.q3 + reach) {
		last--;
	}
	/* An interpolated quartile may lie beyond the last value in reach: a whisker never points
	 * inward. */
	box.low = fmin(ascending[first], box.q1);
	box.high = fmax(ascending[last], box.q3);
	return box;
}

double stats_ecdf(const double *ascending, size_t n, double x)
{
	assert(n >= 1);
	size_t low = 0, high = n;
	while (low < high) {
		size_t middle = low + (high - low) / 2;
		if (ascending[middle] <= x) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return (double)low / (double)n;
}

void stats_sort(double *values, size_t n)
{
	sort_stable(values, n, sizeof(*values), order_reals);
}

struct batch_means steady_mean(const double *values, size_t n, size_t n_batches)
{
	assert(n_batches >= 3 && n >= 2 * n_batches);
	size_t size = n / n_batches, first = n - size * n_batches;
	double *means = memory_zeroed(n_batches, sizeof(*means));
	for (size_t i = 0; i < n_batches; i++) {
		means[i] = gsl_stats_mean(&values[first + i * size], 1, size);
	}
	struct batch_means result = {stats_t_interval(means, n_batches), NAN, NAN};
	double all = 0, together = 0, steps = 0;
	for (size_t i = 0; i < n_batches; i++) {
		double distance = means[i] - result.interval.mean;
		all += distance * distance;
		if (i > 0) {
			together += distance * (means[i - 1] - result.interval.mean);
			steps += (means[i] - means[i - 1]) * (means[i] - means[i - 1]);
		}
	}
	if (all > 0) {
		double k = (double)n_batches, ratio = steps / all; /* 2 where they are independent */
		result.lag_1 = together / all;
		result.von_neumann_p = gsl_cdf_ugaussian_P((ratio - 2) / (2 * sqrt((k - 2) / (k * k - 1))));
	}
	free(means);
	return result;
}
