/* Hypothesis tests and sizes of effects. Reference values: tests/analysis/statistics/test_tests.c. */
#ifndef ANALYSIS_TESTS_H
#define ANALYSIS_TESTS_H

#include "estimates.h"

#include <math.h>
#include <stdbool.h>

/* Tests for independent groups of values. Equal replications share their random numbers, and need the tests for pairs below,
 * which find smaller differences.
 *
 * Each test has a statistic, degrees of freedom (NaN: none) and a p-value (NaN: too few values, or no variance). */

struct observations {
	const double *values; /* without NaN */
	size_t n;
};

struct test {
	double statistic;
	double df, df_error; /* of F; t and chi squared have df alone */
	double p;            /* two-sided if possible */
};

#define NO_TEST ((struct test){NAN, NAN, NAN, NAN})

/* Two groups: the mean of b minus that of a. */
struct two_groups {
	struct interval difference; /* 95 %, by Welch */
	struct test welch;          /* t; unequal variances. Welch, Biometrika 34, 1947 */
	struct test
		mann_whitney;      /* U of b; exact without ties up to 50 values a group, else normal with both corrections */
	struct interval shift; /* 95 %, of the median difference: shift_of_groups */
	double cohen_d, hedges_g; /* by the pooled sd; g without its bias: 1 - 3 / (4 df - 1) */
	double cliff_delta;       /* P(b > a) - P(b < a) */
};
struct two_groups groups_compare(const struct observations *a, const struct observations *b);
/* The same in linear time, without the members that need ranks. */
struct two_groups groups_compare_means(const struct observations *a, const struct observations *b);

/* The p-value of the Mann-Whitney test for groups of m and n values that do not overlap. It is that of the normal approximation,
 * which ties require and which is the larger one. */
double mann_whitney_least_p(size_t m, size_t n);

/* Does any of the groups differ? */
struct test groups_anova(const struct observations *groups, size_t n);          /* F; equal variances, normal errors */
struct test groups_welch_anova(const struct observations *groups, size_t n);    /* F; Welch, Biometrika 38, 1951 */
struct test groups_kruskal_wallis(const struct observations *groups, size_t n); /* H, corrected for ties */
/* Are their variances equal? Levene's test around the medians (Brown, Forsythe, JASA 69, 1974). */
struct test groups_brown_forsythe(const struct observations *groups, size_t n);

/* The share of the variance that the groups explain; omega squared is without bias. */
struct explained {
	double eta_squared, omega_squared;
};
struct explained groups_explained(const struct observations *groups, size_t n);

/* Two factors and their interaction, with sums of squares of type II. Cell (i, k) is cells[i * n_columns + k], and none is
 * empty. */
struct two_way {
	struct test rows, columns, interaction;
};
struct two_way groups_two_way(const struct observations *cells, size_t n_rows, size_t n_columns);

/* The Shapiro-Wilk test of normality for 3 to 5000 values, which are not all equal; else NaN (Shapiro, Wilk, 1965; p by
 * Royston, Applied Statistics 44, 1995). */
struct test group_shapiro_wilk(const struct observations *group);

/* All pairs of groups at once: Tukey's range test for groups of any size. */

/* P(Q > q) of the studentized range of k >= 2 means, its variance estimated with `df` degrees of freedom. The double
 * integral over the range and the estimate, by Gauss and Legendre's rule in pieces: absolute error below 1e-12.
 * About a millisecond. */
double studentized_range_q(double q, size_t k, double df);

struct tukey_pair {
	struct interval difference; /* b - a; 95 % for all pairs together */
	double p;                   /* adjusted for all pairs */
};

/* Pairs in order (0, 1), (0, 2), …, (1, 2), …: n (n - 1) / 2 of them. Source: Kramer, Biometrics 12, 1956. */
void groups_tukey(const struct observations *groups, size_t n, struct tukey_pair *pairs);

/* Two groups of paired runs. */

struct paired {
	size_t n;                   /* pairs */
	struct interval difference; /* b - a: mean with its 95 % interval by Student's t */
	double t_p;                 /* two-sided paired t-test; NaN if n < 2 */
	struct interval shift;      /* the median difference: shift_of_pairs */
	double signed_rank_p;       /* two-sided Wilcoxon signed-rank test; 1 if all are equal */
	double normal_p;            /* Shapiro-Wilk test of the differences, which the t-test assumes to be normal */
	double dz;                  /* Cohen's d_z: mean / sd of the differences; NaN if the sd is 0 */
	double rank_biserial;       /* (R+ - R-) / (R+ + R-), in [-1, 1]; NaN if all are equal */
};

/* Compares n >= 1 pairs of values without NaN.
 *
 * The signed-rank test omits differences of 0 (Wilcoxon, Biometrics Bulletin 1, 1945), and ties have mid-ranks. It is exact
 * for up to 200 pairs, and uses the normal approximation beyond. Differences of a few units in the last place count as 0.
 * t_p is 0 if all differences are equal and not 0. Effect sizes: Cohen, Statistical power analysis, 1988, 2.3.5; Kerby,
 * Comprehensive Psychology 3, 2014. O(n^3) up to 200 pairs. */
struct paired paired_compare(const double *a, const double *b, size_t n);
/* The mean of b - a with its 95 % interval, for every output. `kind` is that of the intervals of a and b. */
struct interval paired_difference(const double *a, const double *b, size_t n, enum interval_kind kind);
/* Differences between shares lie between -1 and 1. */
struct interval difference_within_1(struct interval difference);

/* The shift between two groups that belongs to the rank tests, with its 95 % interval: the median of all means of two
 * differences, or of all differences b - a. Ends are NaN for too few values. `tail`: the number of smallest values of the
 * Mann-Whitney U that have a probability of at most 2.5 % together. O((m + n) log). Source: Hodges, Lehmann, Annals of
 * Mathematical Statistics 34, 1963. */
struct interval shift_of_pairs(const double *differences, size_t n);
struct interval shift_of_groups(const struct observations *a, const struct observations *b, size_t tail);

/* Corrects n p-values in place, so that the probability of any false finding stays at its level. Ignores NaN. Source: Holm, A simple sequentially rejective multiple test procedure, 1979. */
void holm_adjust(double *p, size_t n);

/* More than two paired groups. In the terms of these tests, groups are treatments, and replications are subjects. */

struct repeated {
	struct test anova;          /* F; assumes equal variances of all differences (sphericity) */
	double epsilon;             /* the degree of sphericity, in (0, 1]; Greenhouse, Geisser, Psychometrika 24, 1959 */
	double corrected_p;         /* with both degrees of freedom times epsilon, without this assumption */
	double normal_p;            /* Shapiro-Wilk test of the residuals */
	struct test friedman;       /* chi squared of the ranks within subjects, corrected for ties */
	double partial_eta_squared; /* share of the variance within subjects that the treatments explain */
};

/* values[subject * n_treatments + treatment], without NaN. NaN for fewer than two of either, or no variance. */
struct repeated repeated_compare(const double *values, size_t n_subjects, size_t n_treatments);

#endif
