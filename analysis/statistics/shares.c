#include "estimates.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_randist.h>
#include <math.h>

struct tally tally_of(const double *values, size_t n)
{
	struct tally tally = {0, n};
	for (size_t i = 0; i < n; i++) {
		tally.k += values[i] == 1;
	}
	return tally;
}

static double share_of(struct tally tally)
{
	return (double)tally.k / (double)tally.n;
}

struct interval share_wilson(struct tally tally, double level)
{
	double z = gsl_cdf_ugaussian_Pinv(.5 + level / 2), n = (double)tally.n, p = share_of(tally), by = 1 + z * z / n;
	double centre = (p + z * z / (2 * n)) / by, reach = z * sqrt(p * (1 - p) / n + z * z / (4 * n * n)) / by;
	/* The ends 0 and 1 are exact except for rounding. */
	return (struct interval){tally.n, p, tally.k == 0 ? 0 : centre - reach, tally.k == tally.n ? 1 : centre + reach};
}

/* The p for which k or more of n have the probability `tail`. GSL's inverse fails from some hundreds of n on. */
static double chance_of_one(double tail, size_t k, size_t n)
{
	double low = 0, high = 1, middle = .5;
	for (int i = 0; i < 1100 && low < middle && middle < high; i++) {
		if (1 - stats_binomial_cdf(k - 1, n, middle) < tail) {
			low = middle;
		} else {
			high = middle;
		}
		middle = low + (high - low) / 2;
	}
	return middle;
}

struct interval share_clopper_pearson(struct tally tally, double level)
{
	const size_t k = tally.k, n = tally.n;
	const double tail = (1 - level) / 2;
	return (struct interval){tally.n, share_of(tally), tally.k == 0 ? 0 : chance_of_one(tail, k, n),
		tally.k == tally.n ? 1 : 1 - chance_of_one(tail, n - k, n)};
}

struct interval share_difference(struct tally a, struct tally b, double level)
{
	struct interval x = share_wilson(a, level), y = share_wilson(b, level);
	double mean = y.mean - x.mean;
	return (struct interval){
		a.n + b.n, mean, mean - hypot(y.mean - y.low, x.high - x.mean), mean + hypot(y.high - y.mean, x.mean - x.low)};
}

/* The correlation of a and b. */
static double correlation(struct yes_pairs pairs)
{
	double both = (double)pairs.both, a = (double)pairs.a_alone, b = (double)pairs.b_alone, n = (double)pairs.n;
	double neither = n - both - a - b, product = (both + a) * (b + neither) * (both + b) * (a + neither);
	return product > 0 ? (both * neither - a * b) / sqrt(product) : 0;
}

struct yes_pairs yes_pairs_of(const double *a, const double *b, size_t n)
{
	struct yes_pairs pairs = {.n = n};
	for (size_t i = 0; i < n; i++) {
		pairs.both += a[i] == 1 && b[i] == 1;
		pairs.a_alone += a[i] > b[i];
		pairs.b_alone += b[i] > a[i];
	}
	return pairs;
}

struct interval share_paired_difference(struct yes_pairs pairs, double level)
{
	struct interval x = share_wilson((struct tally){pairs.both + pairs.a_alone, pairs.n}, level);
	struct interval y = share_wilson((struct tally){pairs.both + pairs.b_alone, pairs.n}, level);
	double mean = y.mean - x.mean, r = correlation(pairs);
	double x_low = x.mean - x.low, x_high = x.high - x.mean, y_low = y.mean - y.low, y_high = y.high - y.mean;
	return (struct interval){pairs.n, mean,
		mean - sqrt(fmax(0, y_low * y_low - 2 * r * y_low * x_high + x_high * x_high)),
		mean + sqrt(fmax(0, y_high * y_high - 2 * r * y_high * x_low + x_low * x_low))};
}

double share_mcnemar_p(size_t a_alone, size_t b_alone)
{
	size_t fewer = a_alone < b_alone ? a_alone : b_alone;
	return fmin(1, 2 * stats_binomial_cdf(fewer, a_alone + b_alone, .5));
}

double share_fisher_p(struct tally a, struct tally b)
{
	unsigned of_a = (unsigned)a.n, of_b = (unsigned)b.n, all = (unsigned)(a.k + b.k);
	double seen = gsl_ran_hypergeometric_pdf((unsigned)a.k, of_a, of_b, all), p = 0;
	for (unsigned k = all > of_b ? all - of_b : 0; k <= all && k <= of_a; k++) {
		double chance = gsl_ran_hypergeometric_pdf(k, of_a, of_b, all);
		p += chance <= seen * (1 + 1e-7) ? chance : 0;
	}
	return fmin(1, p);
}
