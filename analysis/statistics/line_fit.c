#include "estimates.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "tests.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_fit.h>
#include <gsl/gsl_sf_gamma.h>
#include <math.h>
#include <stdlib.h>

/* The probability of exactly `runs` runs in a random order of a signs of one kind and b of the other. */
static double runs_chance(size_t runs, size_t a, size_t b)
{
	size_t half = runs / 2;
	if (half == 0 || a == 0 || b == 0 || half > a || half > b) {
		return 0;
	}
	double all = gsl_sf_lnchoose((unsigned)(a + b), (unsigned)a);
	double first = gsl_sf_lnchoose((unsigned)a - 1, (unsigned)half - 1) - all;
	double second = gsl_sf_lnchoose((unsigned)b - 1, (unsigned)half - 1);
	if (runs % 2 == 0) {
		return 2 * exp(first + second);
	}
	double of_a = half <= a - 1 ? exp(gsl_sf_lnchoose((unsigned)a - 1, (unsigned)half) + second - all) : 0;
	double of_b = half <= b - 1 ? exp(first + gsl_sf_lnchoose((unsigned)b - 1, (unsigned)half)) : 0;
	return of_a + of_b;
}

struct point {
	double x, residual;
};

static int compare_points(const void *a, const void *b)
{
	const struct point *x = a, *y = b;
	return (x->x > y->x) - (x->x < y->x);
}

/* The two-sided runs test: the probability of all numbers of runs that are at most as likely. */
static double runs_p(struct point *points, size_t n)
{
	size_t counts[2] = {0}, runs = 0;
	sort_stable(points, n, sizeof(*points), compare_points);
	for (size_t i = 0; i < n; i++) {
		counts[points[i].residual > 0]++;
		runs += i == 0 || (points[i].residual > 0) != (points[i - 1].residual > 0);
	}
	if (counts[0] == 0 || counts[1] == 0) {
		return NAN;
	}
	double seen = runs_chance(runs, counts[0], counts[1]), p = 0;
	for (size_t r = 2; r <= n; r++) {
		double chance = runs_chance(r, counts[0], counts[1]);
		p += chance <= seen * (1 + 1e-9) ? chance : 0;
	}
	return fmin(1, p);
}

struct fit stats_fit(const double *x, const double *y, size_t n, bool logarithmic)
{
	double *scratch = memory_zeroed(3 * n, sizeof(*scratch)), *u = scratch, *v = u + n, *residuals = v + n;
	struct point *points = memory_zeroed(n, sizeof(*points));
	for (size_t i = 0; i < n; i++) {
		u[i] = logarithmic ? log(x[i]) : x[i];
		v[i] = logarithmic ? log(y[i]) : y[i];
	}
	double intercept, slope, cov[3], remaining, total = 0, mean = gsl_stats_mean(v, 1, n), largest = 0;
	gsl_fit_linear(u, 1, v, 1, n, &intercept, &slope, &cov[0], &cov[1], &cov[2], &remaining);
	for (size_t i = 0; i < n; i++) {
		residuals[i] = v[i] - intercept - slope * u[i];
		largest = fmax(largest, fabs(residuals[i]));
		points[i] = (struct point){u[i], residuals[i]};
		total += (v[i] - mean) * (v[i] - mean);
	}
	const double sd = stats_sd(v, n);
	double reach = n < 3 || isnan(sd) ? NAN : gsl_cdf_tdist_Pinv(.975, (double)n - 2);
	double of_slope = reach * sqrt(cov[2]), of_intercept = reach * sqrt(cov[0]);
	struct fit fit = {{n, slope, slope - of_slope, slope + of_slope},
		{n, intercept, intercept - of_intercept, intercept + of_intercept},
		total > 0 && sd > 0 ? 1 - remaining / total : NAN, NAN, NAN};
	if (n >= 3 && largest > 1e-12 * fmax(fabs(mean), 1)) {
		fit.normal_p = group_shapiro_wilk(&(struct observations){residuals, n}).p;
		fit.runs_p = runs_p(points, n);
	}
	free(points);
	free(scratch);
	return fit;
}
