#include "sweep_file.h"

#include "statistics/estimates.h"
#include "statistics/sobol_indices.h"

#include <math.h>
#include <stdlib.h>

TEST(test_t_interval)
{
	/* Mean 3, sd sqrt(2.5), t(0.975; 4) = 2.776445 from any table. */
	const double values[] = {1, 2, 3, 4, 5};
	struct interval interval = stats_t_interval(values, 5);
	double half = 2.7764451052 * sqrt(2.5 / 5);
	assert_near(interval.mean, 3, 1e-12);
	assert_interval(1e-8, interval, 3 - half, 3 + half);
	interval = stats_t_interval(values, 1);
	assert_near(interval.mean, 1, 0);
	assert_true(isnan(interval.low) && isnan(interval.high));
	const double equal[] = {7, 7};
	interval = stats_t_interval(equal, 2);
	assert_near(interval.low, 7, 0);
}

static struct interval share_interval(const double *shares, size_t n, double level)
{
	return stats_share_around(gsl_stats_mean(shares, 1, n), shares, n, level);
}

/* Shares over runs. The expected ends are 1 / (1 + exp(-+h - logit)), h = t * sd / sqrt(n) / (m (1 - m)). */
TEST(test_share_interval)
{
	const double shares[] = {.80, .81, .82, .83};
	struct interval interval = share_interval(shares, 4, .95);
	assert_near(interval.mean, .815, 1e-12);
	assert_interval(1e-8, interval, 0.7935708461, 0.8346680777);
	/* Student's t would go down to -.0071. */
	const double rare[] = {0, 0, 0, .02, 0};
	assert_interval(1e-9, share_interval(rare, 5, .95), 0.000247204255, 0.061234359091);
	/* None of five runs, and all of them: there is no spread. */
	const double none[] = {0, 0, 0, 0, 0};
	assert_interval(1e-9, share_interval(none, 5, .95), 0, 0);
	const double all[] = {1, 1, 1, 1, 1};
	assert_interval(1e-9, share_interval(all, 5, .95), 1, 1);
	interval = share_interval(shares, 1, .95);
	assert_true(isnan(interval.low) && isnan(interval.high));
}

TEST(test_quantile)
{
	/* R: quantile(c(1, 2, 4, 8), c(.25, .5, .9)) */
	const double values[] = {1, 2, 4, 8};
	assert_near(gsl_stats_quantile_from_sorted_data(values, 1, 4, 0.25), 1.75, 1e-12);
	assert_near(gsl_stats_quantile_from_sorted_data(values, 1, 4, 0.5), 3, 1e-12);
	assert_near(gsl_stats_quantile_from_sorted_data(values, 1, 4, 0.9), 6.8, 1e-12);
	assert_near(gsl_stats_quantile_from_sorted_data(values, 1, 4, 0), 1, 0);
	assert_near(gsl_stats_quantile_from_sorted_data(values, 1, 4, 1), 8, 0);
	assert_near(gsl_stats_quantile_from_sorted_data(values, 1, 1, 0.3), 1, 0);
}

TEST(test_quantile_interval)
{
	double values[32];
	for (size_t i = 0; i < 32; i++) {
		values[i] = (double)(i + 1);
	}
	/* R: qbinom(c(.025, .975), 32, p) + c(0, 1) for p = .5, .25, .9 */
	struct interval interval = stats_quantile_interval(values, 32, .5, .95);
	assert_near(interval.mean, 16.5, 0);
	assert_interval(0, interval, 10, 23);
	assert_interval(0, stats_quantile_interval(values, 32, .25, .95), 3, 14);
	interval = stats_quantile_interval(values, 32, .9, .95);
	assert_near(interval.low, 25, 0);
	assert_true(isnan(interval.high));
	/* Of five values even the outermost hold the median in 93.75 % of all cases only. */
	interval = stats_quantile_interval(values, 5, .5, .95);
	assert_true(isnan(interval.low) && isnan(interval.high));
	assert_interval(0, stats_quantile_interval(values, 6, .5, .95), 1, 6);
}

/* GSL's binomial function has no value near the centre of such distributions. The expected values are SciPy's. */
TEST(binomial_probabilities_of_millions)
{
	enum { N = 3000000 };
	double *values = malloc(N * sizeof(*values));
	assert_non_null(values);
	for (size_t i = 0; i < N; i++) {
		values[i] = (double)(i + 1);
	}
	/* binom.ppf([.025, .975], 3e6, .5) + [0, 1] */
	assert_interval(0, stats_quantile_interval(values, N, .5, .95), 1498303, 1501698);
	free(values);
	/* 2 * binom.cdf(9999500, 2e7, .5) */
	assert_near(share_mcnemar_p(9999500, 10000500), 0.823237286, 1e-6);
	/* beta.ppf([.45, .55], [1e7, 1e7 + 1], [1e7 + 1, 1e7]) */
	assert_interval(
		1e-9, share_clopper_pearson((struct tally){10000000, 20000000}, .1), 0.499985925634, 0.500014074366);
}

TEST(test_box)
{
	/* Quartiles 3 and 7, so whiskers reach from -3 to 13: 30 is beyond. */
	const double values[] = {1, 2, 3, 4, 5, 6, 7, 8, 30};
	struct box box = stats_box(values, 9);
	assert_near(box.q1, 3, 0);
	assert_near(box.median, 5, 0);
	assert_near(box.q3, 7, 0);
	assert_near(box.low, 1, 0);
	assert_near(box.high, 8, 0);
	/* The same the other way round, and a value just at the whisker's end, which still belongs. */
	const double below[] = {-20, 1, 2, 3, 4, 5, 6, 7, 8};
	box = stats_box(below, 9);
	assert_near(box.q1, 2, 0);
	assert_near(box.q3, 6, 0);
	assert_near(box.low, 1, 0);
	assert_near(box.high, 8, 0);
	const double ends[] = {-3, 2, 3, 4, 5, 6, 7, 8, 13};
	box = stats_box(ends, 9);
	assert_near(box.low, -3, 0);
	assert_near(box.high, 13, 0);
	const double beyond[] = {-3.1, 2, 3, 4, 5, 6, 7, 8, 13.1};
	box = stats_box(beyond, 9);
	assert_near(box.low, 2, 0);
	assert_near(box.high, 8, 0);
	/* A lone far value: the whisker stays at the box and does not point inward. */
	const double lone[] = {0, 0, 0, 100};
	box = stats_box(lone, 4);
	assert_near(box.q3, 25, 0);
	assert_near(box.high, 25, 0);
}

TEST(test_ecdf)
{
	const double values[] = {1, 2, 2, 3};
	assert_near(stats_ecdf(values, 4, 0.5), 0, 0);
	assert_near(stats_ecdf(values, 4, 1), 0.25, 0);
	assert_near(stats_ecdf(values, 4, 2), 0.75, 0);
	assert_near(stats_ecdf(values, 4, 9), 1, 0);
}

/* Shares of runs against R 4.6.1 and statsmodels 0.14.6: each comment is the command. */
TEST(test_share_intervals)
{
	/* prop.test(3, 200, correct = FALSE)$conf.int; (0, 20, …) */
	assert_interval(1e-12, share_wilson((struct tally){3, 200}, .95), 0.005114237793258316, 0.043165728792690254);
	assert_interval(1e-12, share_wilson((struct tally){0, 20}, .95), 0, 0.1611251580528193);
	assert_interval(1e-12, share_wilson((struct tally){20, 20}, .95), 1 - 0.1611251580528193, 1);
	/* binom.test(3, 200)$conf.int; (0, 20); (7, 9) */
	assert_interval(
		1e-12, share_clopper_pearson((struct tally){3, 200}, .95), 0.003104107621553514, 0.043208281917712643);
	assert_interval(1e-12, share_clopper_pearson((struct tally){0, 20}, .95), 0, 0.1684334709830854);
	assert_interval(1e-12, share_clopper_pearson((struct tally){7, 9}, .95), 0.3999064262836879, 0.9718550265221018);
	/* (5000, 10000); (292, 300, conf.level = .99): GSL's inverse ended the program */
	assert_interval(
		1e-12, share_clopper_pearson((struct tally){5000, 10000}, .95), 0.49015138058998048, 0.50984861941001958);
	assert_interval(
		1e-12, share_clopper_pearson((struct tally){292, 300}, .99), 0.93915842121131354, 0.99136564903448265);
}

TEST(test_share_differences)
{
	/* confint_proportions_2indep(9, 20, 3, 20, method='newcomb', compare='diff'); (0, 20, 0, 20, …) */
	struct interval difference = share_difference((struct tally){3, 20}, (struct tally){9, 20}, .95);
	assert_near(difference.mean, .3, 1e-15);
	assert_interval(1e-12, difference, 0.015282314886274462, 0.5296962485585452);
	assert_interval(1e-12, share_difference((struct tally){0, 20}, (struct tally){0, 20}, .95), -0.1611251580528194,
		0.1611251580528194);
	/* binom.test(2, 11)$p.value */
	assert_near(share_mcnemar_p(2, 9), 0.06542968750000004, 1e-14);
	assert_near(share_mcnemar_p(9, 2), 0.06542968750000004, 1e-14);
	assert_near(share_mcnemar_p(0, 0), 1, 0);
	/* fisher.test(matrix(c(3, 17, 9, 11), 2))$p.value; c(1, 9, 11, 3) */
	assert_near(share_fisher_p((struct tally){3, 20}, (struct tally){9, 20}), 0.08235877701951108, 1e-12);
	assert_near(share_fisher_p((struct tally){1, 10}, (struct tally){11, 14}), 0.002759456185220086, 1e-12);
}

/* Ishigami's function, sin a + 7 sin^2 b + c^4 sin a / 10 on (-pi, pi): b rises and falls, c acts only together with a, and d is
 * idle. Its variance has the parts (1 + pi^4 / 50)^2 / 2, 49 / 8 and 8 pi^8 / 22500. */
TEST(sobol_indices_of_a_known_function)
{
	enum { N = 400 };
	static const size_t steps[] = {1, 163, 233, 87}; /* a lattice */
	size_t levels[4 * N];
	double responses[N], pi = acos(-1);
	for (size_t i = 0; i < N; i++) {
		double x[4];
		for (size_t k = 0; k < 4; k++) {
			levels[k * N + i] = (i * steps[k] + 57 * k) % N;
			x[k] = (2 * ((double)levels[k * N + i] + .5) / N - 1) * pi;
		}
		responses[i] = sin(x[0]) + 7 * pow(sin(x[1]), 2) + pow(x[2], 4) * sin(x[0]) / 10;
	}
	double a = pow(1 + pow(pi, 4) / 50, 2) / 2, b = 49. / 8, ac = 8 * pow(pi, 8) / 22500, all = a + b + ac;
	const double totals[] = {(a + ac) / all, b / all, ac / all, 0}, alone[] = {a / all, b / all, 0, 0};
	struct sobol_indices indices = sobol_indices_of(levels, 4, responses, N);
	for (size_t k = 0; k < 4; k++) {
		const struct sobol_index *index = &indices.of_input[k];
		assert_near(index->total.mean, totals[k], .02);
		assert_near(index->alone.mean, alone[k], .02);
		assert_true(index->total.low < index->total.high && index->total.high - index->total.low < .06);
	}
	assert_int_equal(indices.of_input[1].trend, TREND_BOTH);
	assert_int_equal(indices.of_input[3].trend, TREND_NONE);
}
