/* The Shapiro-Wilk test, with Royston's approximations of its weights and of its distribution. */
#include "tests.h"

#include "base/memory.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_poly.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define VALUES_MAX 5000
#define POLYNOMIAL(terms, x) gsl_poly_eval(terms, (int)(sizeof(terms) / sizeof(*(terms))), x)

/* The weights of the upper half, beginning with the largest value. Those of the lower half have the opposite sign. */
static void weigh(double *weights, size_t n)
{
	static const double first[] = {0, .221157, -.147981, -2.07119, 4.434685, -2.706056};
	static const double second[] = {0, .042981, -.293762, -1.752461, 5.682633, -3.582633};
	size_t half = n / 2, n_fitted = n > 5 ? 2 : 1;
	double squares = 0, expected[2] = {0}, fitted = 0, left = 0;
	for (size_t i = 0; i < half; i++) {
		weights[i] = gsl_cdf_ugaussian_Qinv(((double)i + .625) / ((double)n + .25));
		squares += 2 * weights[i] * weights[i];
	}
	if (n == 3) {
		weights[0] = M_SQRT1_2;
		return;
	}
	double root = 1 / sqrt((double)n);
	expected[0] = weights[0];
	expected[1] = weights[1];
	weights[0] = expected[0] / sqrt(squares) + POLYNOMIAL(first, root);
	if (n_fitted == 2) {
		weights[1] = expected[1] / sqrt(squares) + POLYNOMIAL(second, root);
	}
	for (size_t i = 0; i < n_fitted; i++) {
		fitted += 2 * weights[i] * weights[i];
		left += 2 * expected[i] * expected[i];
	}
	for (size_t i = n_fitted; i < half; i++) {
		weights[i] *= sqrt((1 - fitted) / (squares - left));
	}
}

static double p_of(double w, size_t n)
{
	static const double low_mean[] = {.544, -.39978, .025054, -6.714e-4};
	static const double low_sd[] = {1.3822, -.77857, .062767, -.0020322};
	static const double mean[] = {-1.5861, -.31082, -.083751, .0038915};
	static const double sd[] = {-.4803, -.082676, .0030302};
	if (n == 3) { /* exact */
		return fmax(0, 6 / M_PI * (asin(sqrt(w)) - asin(sqrt(.75))));
	}
	double y = log1p(-w), size = (double)n;
	if (n <= 11) {
		double end = -2.273 + .459 * size;
		return y >= end
			? 0
			: gsl_cdf_ugaussian_Q((-log(end - y) - POLYNOMIAL(low_mean, size)) / exp(POLYNOMIAL(low_sd, size)));
	}
	size = log(size);
	return gsl_cdf_ugaussian_Q((y - POLYNOMIAL(mean, size)) / exp(POLYNOMIAL(sd, size)));
}

struct test group_shapiro_wilk(const struct observations *group)
{
	size_t n = group->n;
	struct test test = NO_TEST;
	if (n < 3 || n > VALUES_MAX) {
		return test;
	}
	double *ascending = memory_zeroed(n + n / 2, sizeof(*ascending)), *weights = ascending + n;
	memcpy(ascending, group->values, n * sizeof(*ascending));
	stats_sort(ascending, n);
	const double sd = stats_sd(ascending, n);
	if (ascending[0] < ascending[n - 1] && sd > 0) {
		weigh(weights, n);
		double slope = 0;
		for (size_t i = 0; i < n / 2; i++) {
			slope += weights[i] * (ascending[n - 1 - i] - ascending[i]);
		}
		test.statistic = fmin(1, slope * slope / (sd * sd * (double)(n - 1)));
		test.p = p_of(test.statistic, n);
	}
	free(ascending);
	return test;
}
