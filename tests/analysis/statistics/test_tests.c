/* Statistics against R 4.2.2 (Debian 12): each comment is the command, after
 *   A <- c(12.1, 11.4, 13.2, 12.8, 11.9, 12.5, 13.0, 12.2); B <- c(13.4, 12.9, 14.1, 13.8, 13.1, 13.9, 14.4, 13.0)
 *   C <- c(12.6, 12.0, 13.5, 12.9, 12.3, 13.1, 13.3, 12.4); D <- c(15.2, 13.9, 16.8, 14.4, 15.9, 13.2, 17.1, 14.8)
 *   x <- c(A, B, C, D); g <- factor(rep(c("A", "B", "C", "D"), each = 8)); s <- factor(rep(1:8, 4)) */
#include "sweep_file.h"

#include "statistics/estimates.h"
#include "statistics/tests.h"
#include "statistics/survival.h"

#include <math.h>

static const double A[] = {12.1, 11.4, 13.2, 12.8, 11.9, 12.5, 13.0, 12.2};
static const double B[] = {13.4, 12.9, 14.1, 13.8, 13.1, 13.9, 14.4, 13.0};
static const double C[] = {12.6, 12.0, 13.5, 12.9, 12.3, 13.1, 13.3, 12.4};
static const double D[] = {15.2, 13.9, 16.8, 14.4, 15.9, 13.2, 17.1, 14.8};
static const struct observations groups[] = {{A, 8}, {B, 8}, {C, 8}, {D, 8}};

static void assert_close(double value, double expected)
{
	assert_near(value, expected, 1e-9 * fabs(expected));
}

TEST(test_two_groups)
{
	struct two_groups two = groups_compare(&groups[0], &groups[1]);
	/* t.test(B, A) */
	assert_close(two.welch.statistic, 4.09737314006795);
	assert_close(two.welch.df, 13.9025800114647);
	assert_close(two.welch.p, 0.00110269567450099);
	assert_close(two.difference.low, 0.565489388903957);
	assert_close(two.difference.high, 1.80951061109604);
	/* By hand: the difference over sqrt((var(A) + var(B)) / 2), and that times 1 - 3/55. */
	assert_near(two.cohen_d, 2.0486866, 5e-8);
	assert_near(two.hedges_g, 1.93694, 5e-8);
	two = groups_compare(&groups[3], &groups[0]);
	assert_close(two.cliff_delta, -.984375); /* 63.5 of 64 pairs */
	/* wilcox.test(D, A, exact = FALSE): there are ties */
	assert_near(two.mann_whitney.statistic, .5, 0);
	assert_close(two.mann_whitney.p, 0.00112181548065039);
	/* wilcox.test(B + .01 * 1:8, A + .003 * 1:8) */
	double without[2][8];
	for (size_t i = 0; i < 8; i++) {
		without[0][i] = A[i] + .003 * (double)(i + 1);
		without[1][i] = B[i] + .01 * (double)(i + 1);
	}
	two = groups_compare(&(struct observations){without[0], 8}, &(struct observations){without[1], 8});
	assert_near(two.mann_whitney.statistic, 60, 0);
	assert_close(two.mann_whitney.p, 0.0018648018648018648);
	/* One value: a difference, and no test. */
	two = groups_compare(&(struct observations){A, 1}, &groups[1]);
	assert_true(isnan(two.welch.p) && isnan(two.cohen_d));
	assert_close(two.difference.mean, 13.575 - 12.1);
}

TEST(test_all_groups)
{
	struct test test = groups_anova(groups, 4); /* summary(aov(x ~ g)) */
	assert_close(test.statistic, 17.1840723638434);
	assert_close(test.p, 1.59011061350824e-06);
	assert_near(groups_explained(groups, 4).eta_squared, .6480299, 5e-8);
	test = groups_welch_anova(groups, 4); /* oneway.test(x ~ g) */
	assert_close(test.statistic, 11.7166652093986);
	assert_close(test.df_error, 15.1776210833925);
	assert_close(test.p, 0.00031258243100354);
	test = groups_kruskal_wallis(groups, 4); /* kruskal.test(x, g) */
	assert_close(test.statistic, 20.7636009174312);
	assert_close(test.p, 0.00011787246638668);
	/* z <- abs(x - tapply(x, g, median)[g]); summary(aov(z ~ g)) */
	test = groups_brown_forsythe(groups, 4);
	assert_close(test.statistic, 4.0983542011182);
	assert_close(test.p, 0.0156941945665863);
	/* Columns that differ by rounding are ties. */
	const double sums[] = {.1 + .2, .7 + .1, 1.1 + 2.2}, rounded[] = {.3, .8, 3.3};
	const struct observations alike[] = {{sums, 3}, {rounded, 3}};
	assert_near(groups_kruskal_wallis(alike, 2).statistic, 0, 1e-12);
	assert_near(groups_compare(&alike[0], &alike[1]).mann_whitney.statistic, 4.5, 0);
	/* Equal values everywhere leave nothing to test. */
	const double same[] = {2, 2, 2};
	const struct observations equal[] = {{same, 3}, {same, 3}};
	assert_true(isnan(groups_anova(equal, 2).p) && isnan(groups_kruskal_wallis(equal, 2).p));
	assert_true(isnan(groups_welch_anova(equal, 2).p));
}

TEST(test_two_way)
{
	struct two_way two = groups_two_way(groups, 2, 2); /* summary(aov(x ~ (A, B or C, D) * (A, C or B, D))) */
	assert_close(two.rows.statistic, 10.9142260737555);
	assert_close(two.columns.statistic, 36.4718198494528);
	assert_close(two.interaction.statistic, 4.16617116832181);
	assert_close(two.rows.p, 0.0026158044387115);
	/* Without four of the values; from the deviances of lm(): each factor beside the other. */
	const double a7[] = {12.1, 11.4, 12.8, 11.9, 12.5, 13.0, 12.2};
	const double b6[] = {13.4, 12.9, 14.1, 13.9, 14.4, 13.0};
	const double d7[] = {15.2, 13.9, 16.8, 14.4, 15.9, 17.1, 14.8};
	const struct observations uneven[] = {{a7, 7}, {b6, 6}, {C, 8}, {d7, 7}};
	two = groups_two_way(uneven, 2, 2);
	assert_close(two.rows.statistic, 14.3940053092027);
	assert_close(two.columns.statistic, 49.5818475802963);
	assert_close(two.interaction.statistic, 5.17476804862994);
}

TEST(test_tukey)
{
	struct tukey_pair pairs[6];
	groups_tukey(groups, 4, pairs); /* TukeyHSD(aov(x ~ g)); its p are good to eight places */
	assert_near(pairs[0].p, .0403205335, 1e-8);
	assert_near(pairs[0].difference.low, .0406400, 1e-7);
	assert_near(pairs[0].difference.high, 2.3343600, 1e-7);
	assert_near(pairs[2].p, 2.1017067e-6, 1e-12);
	assert_near(pairs[3].p, .2371073, 5e-8);
	/* f <- function(s) sapply(s, function(s) 2 * 2.5^2.5 / gamma(2.5) * s^4 * exp(-2.5 * s^2) * (1 - 3 * integrate(
	 *   function(z) dnorm(z) * (pnorm(z) - pnorm(z - 3.3 * s))^2, -9, 9, rel.tol = 1e-12)$value))
	 * integrate(f, 0, 6, rel.tol = 1e-12); ptukey(3.3, 3, 5, lower.tail = FALSE) is off in the eighth place */
	assert_near(studentized_range_q(3.3, 3, 5), 0.140499147933186, 1e-12);
	/* ptukey(3.5, 4, 28, lower.tail = FALSE) */
	assert_near(studentized_range_q(3.5, 4, 28), 0.0861458475081696, 1e-10);
	/* SciPy 1.18.1: studentized_range.sf(3.5, 3, 4120), from where on GSL's quantiles of chi squared ended the program;
	 * (3.5, 3, 1e9), as there is none for 2e5 */
	assert_near(studentized_range_q(3.5, 3, 4120), 0.035651618564510934, 1e-11);
	assert_near(studentized_range_q(3.5, 3, 2e5), 0.03555704186316044, 2e-6);
	/* Two means: Student's t at q / sqrt(2). 2 * pt(-2, 7) */
	assert_near(studentized_range_q(2 * M_SQRT2, 2, 7), 0.085619328562976, 1e-12);
}

TEST(test_normality)
{
	/* shapiro.test(A), (x), (c(1, 2, 4)), (c(1, 2, 3, 9, 20)) */
	struct test test = group_shapiro_wilk(&groups[0]);
	assert_close(test.statistic, 0.975206044940928);
	assert_near(test.p, 0.935435025293822, 1e-7);
	double all[32];
	for (size_t i = 0; i < 32; i++) {
		all[i] = groups[i / 8].values[i % 8];
	}
	test = group_shapiro_wilk(&(struct observations){all, 32});
	assert_close(test.statistic, 0.9101513056223459);
	assert_near(test.p, 0.0113418449461367, 1e-8);
	const double few[] = {1, 2, 4}, skewed[] = {1, 2, 3, 9, 20};
	assert_near(group_shapiro_wilk(&(struct observations){few, 3}).p, 0.636886845028963, 1e-8);
	assert_near(group_shapiro_wilk(&(struct observations){skewed, 5}).p, 0.116730684761592, 1e-8);
	assert_true(isnan(group_shapiro_wilk(&(struct observations){few, 2}).p));
}

TEST(test_repeated)
{
	double values[32];
	for (size_t i = 0; i < 32; i++) {
		values[i] = groups[i % 4].values[i / 4];
	}
	struct repeated repeated = repeated_compare(values, 8, 4);
	assert_close(repeated.anova.statistic, 31.9190459405475); /* summary(aov(x ~ g + Error(s))) */
	assert_close(repeated.anova.p, 5.19925885426528e-08);
	/* S <- cov(matrix(x, ncol = 4)); Q <- diag(4) - 1/4; S <- Q %*% S %*% Q; sum(diag(S))^2 / (3 * sum(S^2)) */
	assert_close(repeated.epsilon, 0.358278585976887);
	assert_close(repeated.friedman.statistic, 22.95); /* friedman.test(matrix(x, ncol = 4)) */
	assert_close(repeated.friedman.p, 4.13637734346238e-05);
	/* A common shift is nobody's error: no test. */
	const double shifted[] = {1, 2, 3, 4, 5, 6};
	assert_true(isnan(repeated_compare(shifted, 3, 2).anova.p));
	/* Columns that differ by rounding are ties. */
	const double rounded[] = {.1 + .2, .3, .3, .7 + .1, .8, .8, .6 + .3, .9, .9, 1.1 + 2.2, 3.3, 3.3};
	assert_true(isnan(repeated_compare(rounded, 4, 3).friedman.p));
}

/* Analyses of variance do not depend on the level, here 2^30 with a spread of 1 / 1024. */
TEST(test_level)
{
	double low[12], high[12];
	for (int i = 0; i < 12; i++) {
		low[i] = (double)(i * 7 % 12 + i / 4 * 3) / 1024;
		high[i] = low[i] + 1073741824;
	}
	struct observations of_low[3], of_high[3];
	for (size_t i = 0; i < 3; i++) {
		of_low[i] = (struct observations){low + 4 * i, 4};
		of_high[i] = (struct observations){high + 4 * i, 4};
	}
	assert_close(groups_anova(of_high, 3).statistic, groups_anova(of_low, 3).statistic);
	assert_close(groups_welch_anova(of_high, 3).statistic, groups_welch_anova(of_low, 3).statistic);
	assert_close(groups_compare(&of_high[0], &of_high[2]).welch.statistic,
		groups_compare(&of_low[0], &of_low[2]).welch.statistic);
	assert_close(repeated_compare(high, 4, 3).anova.statistic, repeated_compare(low, 4, 3).anova.statistic);
	/* The same with a spread of 1 / 65536. */
	double far[12];
	for (int i = 0; i < 12; i++) {
		far[i] = low[i] / 64 + 1073741824;
	}
	assert_close(repeated_compare(far, 4, 3).anova.statistic, repeated_compare(low, 4, 3).anova.statistic);
}

TEST(test_bootstrap)
{
	/* All 7^7 resamples. */
	const double values[] = {1, 2, 4, 7, 11, 16, 29};
	struct bootstrap bca = stats_bca(values, 7, .95, 1);
	assert_true(bca.exact);
	assert_near(bca.bias, .0477024, 5e-8);
	assert_near(bca.acceleration, .0653657, 5e-8);
	assert_near(bca.interval.low, 33. / 7, 1e-12);
	assert_near(bca.interval.high, 19, 1e-12);
	bca = stats_bca(B, 8, .95, 1);
	assert_false(bca.exact);
	assert_true(
		bca.interval.low > 13.1 && bca.interval.low < 13.3 && bca.interval.high > 13.8 && bca.interval.high < 14);
	struct bootstrap again = stats_bca(B, 8, .95, 1);
	assert_near(again.interval.low, bca.interval.low, 0);
	const double same[] = {2, 2};
	assert_true(isnan(stats_bca(same, 2, .95, 1).interval.low));
}

/* Many values are not drawn one by one. The references are from 400,000 resamples that are. */
TEST(test_bootstrap_of_many_values)
{
	double skew[2000], sparse[2000];
	for (int i = 0; i < 2000; i++) {
		skew[i] = -log(1 - (i + .5) / 2000);
		sparse[i] = i % 4 == 0 ? 1 + i % 5 : 0;
	}
	const struct {
		const double *values;
		double low, high, standard_error;
	} cases[] = {{skew, .957378, 1.044943, .022332}, {sparse, .687, .816, .03308}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct bootstrap bca = stats_bca(cases[i].values, 2000, .95, 1);
		assert_near(bca.interval.low, cases[i].low, .1 * cases[i].standard_error);
		assert_near(bca.interval.high, cases[i].high, .1 * cases[i].standard_error);
	}
}

TEST(test_survival)
{
	/* library(survival); summary(survfit(Surv(time, event) ~ 1, conf.type = "log-log")) */
	struct lifetime lifetimes[] = {
		{8, true}, {2, false}, {2, true}, {1, false}, {3, false}, {4, true}, {5, false}, {6, false}};
	struct survival_step steps[8];
	assert_int_equal(survival_curve(lifetimes, 8, steps), 5);
	static const double shares[] = {.875, .75, .6, .4, .2};
	for (size_t i = 0; i < 5; i++) {
		assert_near(steps[i].share, shares[i], 1e-12);
	}
	assert_close(steps[2].low, 0.1954958660850);
	assert_close(steps[2].high, 0.85225434576);
	assert_int_equal(steps[2].n_at_risk, 5);
	assert_near(survival_time(steps, 5, .5), 5, 0);
	assert_true(isnan(survival_time(steps, 3, .5)));
	/* quantile(survfit(...), .25): three quarters outlive 2, and the next event is at 3. */
	assert_near(survival_time(steps, 5, .75), 2.5, 0);
	/* survdiff(Surv(c(1, 2, 2, 3, 4, 5, 6, 8), c(1, 1, 0, 1, 0, 1, 1, 0)) ~ c(1, 1, 2, 2, 1, 1, 2, 2))$chisq */
	struct lifetime first[] = {{1, false}, {2, false}, {4, true}, {5, false}};
	struct lifetime second[] = {{2, true}, {3, false}, {6, false}, {8, true}};
	struct test test = survival_log_rank((struct lifetimes[]){{first, 4}, {second, 4}}, 2);
	assert_close(test.statistic, 1.87071477646947);
	/* ~ c(1, 2, 1, 2, 3, 3, 1, 2) */
	struct lifetime one[] = {{1, false}, {2, true}, {6, false}}, two[] = {{2, false}, {3, false}, {8, true}};
	struct lifetime three[] = {{4, true}, {5, false}};
	test = survival_log_rank((struct lifetimes[]){{one, 3}, {two, 3}, {three, 2}}, 3);
	assert_close(test.statistic, 0.124498982147878);
	assert_near(test.df, 2, 0);
	/* Nobody of a third group is watched until the first event: the others are compared as without it. */
	struct lifetime early[] = {{.25, true}, {.5, true}};
	for (size_t at = 0; at < 3; at++) {
		struct lifetimes three_groups[] = {{first, 4}, {second, 4}, {second, 4}};
		three_groups[2] = three_groups[at];
		three_groups[at] = (struct lifetimes){early, 2};
		test = survival_log_rank(three_groups, 3);
		assert_close(test.statistic, 1.87071477646947);
		assert_near(test.df, 1, 0);
	}
}

TEST(test_fit)
{
	/* confint(lm(log(y) ~ log(n))): PBFT's messages an instance */
	const double n[] = {4, 8, 16, 32, 64}, messages[] = {24, 112, 480, 1984, 8064};
	struct fit fit = stats_fit(n, messages, 5, true);
	assert_close(fit.slope.mean, 2.09314762339);
	assert_close(fit.slope.low, 2.020768477293);
	assert_close(fit.slope.high, 2.165526769484);
	assert_near(fit.normal_p, 0.290869568944, 1e-8); /* shapiro.test(resid(...)) */
	/* Signs - + + + -: three runs. Of the ten orders of two and three signs 2 have two runs, 3 have three, 4 have
	 * four and 1 has five. */
	assert_near(fit.runs_p, .6, 1e-12);
	const double line[] = {3, 5, 9};
	fit = stats_fit((const double[]){1, 2, 4}, line, 3, false);
	assert_near(fit.slope.mean, 2, 1e-12);
	assert_near(fit.r_squared, 1, 1e-12);
	assert_true(isnan(fit.normal_p));
}

TEST(test_steady)
{
	double values[200];
	for (size_t i = 0; i < 200; i++) {
		values[i] = (double)i;
	}
	/* Each batch rises on the last one: correlated. */
	struct batch_means batches = steady_mean(values, 200, 10);
	assert_near(batches.interval.mean, 99.5, 1e-12);
	assert_true(batches.lag_1 > .5 && batches.von_neumann_p < .01);
	/* Batches that go up and down are not. */
	for (size_t i = 0; i < 200; i++) {
		values[i] = (double)(i / 20 % 2);
	}
	batches = steady_mean(values, 200, 10);
	assert_true(batches.lag_1 < 0 && batches.von_neumann_p > .9);
}

/* Student's sleep data (Biometrika 6, 1908), as R's `sleep`: t.test(extra2, extra1, paired = TRUE) gives a
 * mean difference of 1.58, t = 4.0621 with 9 degrees of freedom, p = 0.002833, interval .7001 to 2.4599. */
static const double sleep_1[] = {.7, -1.6, -.2, -1.2, -.1, 3.4, 3.7, .8, 0, 2};
static const double sleep_2[] = {1.9, .8, 1.1, .1, -.1, 4.4, 5.5, 1.6, 4.6, 3.4};

TEST(test_sleep)
{
	struct paired paired = paired_compare(sleep_1, sleep_2, 10);
	assert_int_equal(paired.n, 10);
	assert_near(paired.difference.mean, 1.58, 1e-12);
	assert_near(paired.difference.low, .7001142, 1e-6);
	assert_near(paired.difference.high, 2.4598858, 1e-6);
	assert_near(paired.t_p, .00283289, 1e-7);
	assert_near(paired.dz, 4.062127683 / sqrt(10), 1e-8);
	/* One zero is left out; all nine others are positive: 2 / 2^9. */
	assert_near(paired.signed_rank_p, 2. / 512, 1e-15);
	assert_near(paired.rank_biserial, 1, 0);
}

TEST(test_signs)
{
	/* Ranks 1 .. 5; positive are 1 and 3: the sums up to 4 are made by {}, 1, 2, 3, 4, 1+2, 1+3. */
	const double a[] = {0, 0, 0, 0, 0}, b[] = {.1, -.2, .3, -.4, -.5};
	struct paired paired = paired_compare(a, b, 5);
	assert_near(paired.signed_rank_p, 2 * 7. / 32, 1e-15);
	assert_near(paired.rank_biserial, (4. - 11) / 15, 1e-15);
	/* The other way round it is as likely, and the effects change sign. */
	struct paired turned = paired_compare(b, a, 5);
	assert_near(turned.signed_rank_p, paired.signed_rank_p, 1e-15);
	assert_near(turned.rank_biserial, -paired.rank_biserial, 1e-15);
	assert_near(turned.dz, -paired.dz, 1e-15);
	assert_near(turned.t_p, paired.t_p, 1e-15);
}

TEST(test_ties)
{
	/* |d| = 1, 1, 2: mid-ranks 1.5, 1.5, 3. Positive: one of the first and the third, 4.5 of 6. Sums of
	 * the eight choices: 0, 1.5, 1.5, 3, 3, 4.5, 4.5, 6; as far from 3 as 4.5: six of them. */
	const double a[] = {0, 0, 0}, b[] = {1, -1, 2};
	assert_near(paired_compare(a, b, 3).signed_rank_p, 6. / 8, 1e-15);
}

TEST(test_equal)
{
	const double a[] = {1, 2, 3}, b[] = {2, 3, 4};
	struct paired same = paired_compare(a, a, 3);
	assert_near(same.difference.mean, 0, 0);
	assert_near(same.t_p, 1, 0);
	assert_near(same.signed_rank_p, 1, 0);
	assert_true(isnan(same.dz) && isnan(same.rank_biserial));
	struct paired shifted = paired_compare(a, b, 3);
	assert_true(isnan(shifted.t_p)); /* t.test(b, a, paired = TRUE): "data are essentially constant" */
	assert_near(shifted.signed_rank_p, .25, 1e-15);
	struct paired lone = paired_compare(a, b, 1);
	assert_true(isnan(lone.t_p) && isnan(lone.difference.low));
	const double huge[] = {1e300, 3e300, 2e300}; /* the variance is infinite */
	assert_true(isnan(paired_compare(a, huge, 3).t_p) && isnan(paired_compare(a, huge, 3).dz));
}

/* Beyond 200 pairs the normal approximation takes over without a jump. */
TEST(test_many)
{
	double a[201], b[201];
	for (int i = 0; i < 201; i++) {
		a[i] = 0;
		b[i] = (i % 9 < 5 ? 1 : -1) * (i == 200 ? .5 : 1 + i * .01);
	}
	double exact = paired_compare(a, b, 200).signed_rank_p;
	double approximate = paired_compare(a, b, 201).signed_rank_p;
	assert_true(exact > .05 && exact < .3);
	assert_near(exact, approximate, .01);
}

/* W+ = 11000 of 20301, as ranks 1 .. 136 but the 15th are negative: z = (849.5 - .5) / sqrt(201 * 202 * 403 / 24),
 * the half being the correction for continuity (Hollander, Wolfe, Nonparametric statistical methods, 3.1). */
TEST(test_continuity)
{
	double a[201], b[201];
	for (int i = 1; i <= 201; i++) {
		a[i - 1] = 0;
		b[i - 1] = i <= 136 && i != 15 ? -i : i;
	}
	assert_near(paired_compare(a, b, 201).signed_rank_p, 0.3038452085436104, 1e-12);
}

static int ascending(const void *a, const void *b)
{
	double x = *(const double *)a, y = *(const double *)b;
	return (x > y) - (x < y);
}

/* Against a sorted list of all pairwise means and differences. Tables of critical values: of 10 signed ranks a sum up to
 * 8, of 5 and 6 values a U up to 3 is below .05. */
TEST(test_shifts)
{
	static const double x[] = {-3.5, 12, 4.25, .5, -7, 9, 2, 30, -1, 6}, y[] = {3, 8.5, -2, 40, 11, .25};
	double all[55], between[30];
	size_t n = 0, m = 0;
	for (size_t i = 0; i < 10; i++) {
		for (size_t k = i; k < 10; k++) {
			all[n++] = (x[i] + x[k]) / 2;
		}
	}
	for (size_t i = 0; i < 5; i++) {
		for (size_t k = 0; k < 6; k++) {
			between[m++] = y[k] - x[i];
		}
	}
	qsort(all, n, sizeof(*all), ascending);
	qsort(between, m, sizeof(*between), ascending);
	struct interval shift = shift_of_pairs(x, 10);
	assert_near(shift.mean, all[27], 1e-12);
	assert_interval(1e-12, shift, all[8], all[55 - 9]);
	shift = groups_compare(&(struct observations){x, 5}, &(struct observations){y, 6}).shift;
	assert_near(shift.mean, (between[14] + between[15]) / 2, 1e-12);
	assert_interval(1e-12, shift, between[3], between[30 - 4]);
	/* Five pairs have no interval at 95 %. */
	assert_true(isnan(shift_of_pairs(x, 5).low) && !isnan(shift_of_pairs(x, 6).low));
}

TEST(test_holm)
{
	/* R: p.adjust(c(.01, .04, .03, .005), "holm") = .03 .06 .06 .02 */
	double p[] = {.01, .04, NAN, .03, .005};
	holm_adjust(p, 5);
	assert_near(p[0], .03, 1e-15);
	assert_near(p[1], .06, 1e-15);
	assert_true(isnan(p[2]));
	assert_near(p[3], .06, 1e-15);
	assert_near(p[4], .02, 1e-15);
	double large[] = {.6, .7};
	holm_adjust(large, 2);
	assert_near(large[0], 1, 0);
	assert_near(large[1], 1, 0);
}

/* Shares that should be equal, or equally far apart, but for a rounding error. */
TEST(test_dust)
{
	const double a[] = {.1 + .2, .295, .3, .7}, b[] = {.3, .3, .295, .7};
	struct paired paired = paired_compare(a, b, 4);
	assert_near(paired.difference.mean, 0, 0);
	assert_near(paired.rank_biserial, 0, 0);
	assert_near(paired.signed_rank_p, 1, 0);
}
