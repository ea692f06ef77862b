/* Estimates with their intervals, each with its definition. */
#ifndef ANALYSIS_ESTIMATES_H
#define ANALYSIS_ESTIMATES_H

#include "analysis/pivot.h"

#include <gsl/gsl_statistics_double.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The standard deviation of n >= 2 values. It is NaN if the squares of their distances do not fit into doubles, and so is
 * each result that needs these squares. */
double stats_sd(const double *values, size_t n);

/* The largest distance of two values that is a rounding error, as of k/items. No third value has a part in it, so that a
 * diverged run hides no difference between the others. */
double stats_rounding(double a, double b);
bool stats_are_tied(double a, double b);

/* The mean of n >= 1 values with its 95 % interval by Student's t with n - 1 degrees of freedom. */
struct interval stats_t_interval(const double *values, size_t n);

/* The same around another estimate of the mean. */
struct interval stats_t_around(double mean, const double *values, size_t n, double level);

/* The same for n >= 1 shares in [0, 1], one for each run, with an interval in [0, 1]: Student's t over runs on the logit
 * scale (Korn, Graubard, Survey Methodology 24, 1998). The items of a run are not independent, and do not count as
 * observations. */
struct interval stats_share_around(double mean, const double *values, size_t n, double level);

/* P(Binomial(n, p) <= k). GSL's continued fraction does not converge within one standard deviation of the mean if n is in
 * the millions. The normal approximation, whose error is about 1 / sqrt(n), takes its place there. */
double stats_binomial_cdf(size_t k, size_t n, double p);

/* The p-quantile of n ascending values, p in (0, 1), with an interval between two of the values, for any distribution. An
 * end is NaN if there are too few values; the median needs 6. Source: Conover, Practical nonparametric statistics, 1999,
 * 3.2. */
struct interval stats_quantile_interval(const double *ascending, size_t n, double p, double level);

struct box {
	double low, q1, median, q3, high; /* whiskers end at the last value within 1.5 IQR of the box */
};

/* Source: Tukey, Exploratory data analysis, 1977, with quartiles linear between order statistics. */
struct box stats_box(const double *ascending, size_t n);

/* The share of n >= 1 ascending values that are at most x. O(log n). */
double stats_ecdf(const double *ascending, size_t n, double x);

/* Sorts ascending. The values must hold no NaN. */
void stats_sort(double *values, size_t n);

/* Shares of independent runs, such as unsafe ones. Reference values: tests/analysis/statistics/test_stats.c. */

struct tally {
	size_t k, n; /* k of n >= 1 */
};

/* Counts the values that are 1; the others are 0. */
struct tally tally_of(const double *values, size_t n);

/* Contains the true share with about this probability, also if k is 0 or n. Source: Wilson, JASA 22, 1927. */
struct interval share_wilson(struct tally tally, double level);

/* Contains it with at least this probability, and is wider. Source: Clopper, Pearson, Biometrika 26, 1934. */
struct interval share_clopper_pearson(struct tally tally, double level);

/* The share of b minus that of a, from their Wilson intervals. Source: Newcombe, Interval estimation for the difference between independent proportions, 1998, method 10. */
struct interval share_difference(struct tally a, struct tally b, double level);

/* n >= 1 pairs of yes or no: the number with yes in both, only in a, and only in b. */
struct yes_pairs {
	size_t n, both, a_alone, b_alone;
};
struct yes_pairs yes_pairs_of(const double *a, const double *b, size_t n);

/* The same for pairs, narrower if a and b agree more often than by chance. Source: Newcombe, Improved
 * confidence intervals for the difference between binomial proportions based on paired data, 1998, method 8. */
struct interval share_paired_difference(struct yes_pairs pairs, double level);

/* Exact two-sided tests whether two shares are equal: McNemar's for pairs, of which only those with one yes count, and
 * Fisher's for independent runs. */
double share_mcnemar_p(size_t a_alone, size_t b_alone);
double share_fisher_p(struct tally a, struct tally b);

/* Intervals of a mean without an assumption about the distribution. */

struct bootstrap {
	struct interval interval;
	double bias, acceleration; /* z0 and a */
	bool exact;                /* from all n^n resamples, instead of a random selection */
};

/* The mean of n values with its BCa interval at a level in (0, 1): from 10,000 resamples drawn by `seed`, or from all
 * of them where there are at most 10^6 (n <= 7). Ends are values of the resampled distribution: the smallest that at
 * least so large a share of it does not exceed. NaN where n < 2 or all values are equal. At most 1,000 values of a
 * resample are drawn one by one, so that a million values take little longer than a thousand.
 * Source: Efron, Better bootstrap confidence intervals, JASA 82, 1987; z0 counts resamples below the mean, not at it.
 */
struct bootstrap stats_bca(const double *values, size_t n, double level, uint64_t seed);

/* The mean of one long run, whose values depend on each other. The caller leaves out the warm-up (base/mser.h). */

struct batch_means {
	struct interval interval; /* 95 %, Student's t over the batches */
	double lag_1;             /* correlation of successive batches */
	double von_neumann_p;     /* von Neumann's test of their independence, one-sided against a positive correlation */
};

/* The mean of n >= 2 n_batches values in order of time, in 3 or more batches of equal size. Remaining values at the
 * beginning are left out. */
struct batch_means steady_mean(const double *values, size_t n, size_t n_batches);

/* A straight line through a KPI against a number. Through their logarithms, its slope is the exponent of a power law. */

struct fit {
	struct interval slope, intercept; /* 95 %, Student's t with n - 2 degrees of freedom; NaN where n < 3 */
	double r_squared;
	/* Tests of the residuals: Shapiro-Wilk for normality, and the exact runs test of their signs along x (Wald,
	 * Wolfowitz, 1940), which finds curvature. NaN: too few, or all 0. */
	double normal_p, runs_p;
};

/* Least squares over n >= 2 pairs, x not all equal. With `logarithmic`, x and y must be above 0. */
struct fit stats_fit(const double *x, const double *y, size_t n, bool logarithmic);

#endif
