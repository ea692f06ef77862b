#include "tests.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_integration.h>
#include <gsl/gsl_sf_gamma.h>
#include <math.h>

#define POINTS 32
#define PIECES 12
#define NORMAL_END 8.5 /* beyond it the normal density is below 1e-16 */

static double normal_density(double z)
{
	return exp(-z * z / 2) / sqrt(2 * M_PI);
}

/* Sums weight * f at POINTS places in each of PIECES pieces of [from, to]. */
struct rule {
	gsl_integration_glfixed_table *table;
	struct normal_place {
		double z, mass, below; /* `mass`: the weight times the density */
	} normal[PIECES * POINTS];
};

static double place(const struct rule *rule, double from, double to, size_t i, double *weight)
{
	double width = (to - from) / PIECES, x;
	double begin = from + width * (double)(i / POINTS);
	gsl_integration_glfixed_point(begin, begin + width, i % POINTS, &x, weight, rule->table);
	return x;
}

/* P(the range of k standard normal values <= w): the smallest at z - w at least, all others up to z, the largest. */
static double range_p(const struct rule *rule, double w, size_t k)
{
	double sum = 0;
	for (const struct normal_place *at = rule->normal; at < rule->normal + (size_t)PIECES * POINTS; at++) {
		sum += at->mass * pow(at->below - gsl_cdf_ugaussian_P(at->z - w), (double)(k - 1));
	}
	return fmin(1, (double)k * sum);
}

/* The logarithm of the density of s, the estimate of the sd, where df s^2 is chi squared. */
static double log_density(double s, double df)
{
	return log(2) + df / 2 * log(df / 2) - gsl_sf_lngamma(df / 2) + (df - 1) * log(s) - df * s * s / 2;
}

/* Finds the range in which the density is above e^-45. GSL's quantiles fail with many degrees of freedom. */
static double density_end(double df, double step)
{
	double s = 1;
	while (s + step > 0 && log_density(s, df) > -45) {
		s += step;
	}
	return s;
}

double studentized_range_q(double q, size_t k, double df)
{
	if (q <= 0) {
		return 1;
	}
	struct rule rule = {.table = gsl_integration_glfixed_table_alloc(POINTS)};
	for (size_t i = 0; i < (size_t)PIECES * POINTS; i++) {
		double weight, z = place(&rule, -NORMAL_END, NORMAL_END, i, &weight);
		rule.normal[i] = (struct normal_place){z, weight * normal_density(z), gsl_cdf_ugaussian_P(z)};
	}
	double beyond = 0;
	if (df > 1e6) {
		beyond = 1 - range_p(&rule, q, k);
	} else {
		double step = .5 / sqrt(2 * df), from = density_end(df, -step), to = density_end(df, step);
		from = from <= step ? 0 : from;
		for (size_t i = 0; i < (size_t)PIECES * POINTS; i++) {
			double weight, s = place(&rule, from, to, i, &weight);
			double density = exp(log_density(s, df));
			if (density * weight > 1e-18) {
				beyond += weight * density * (1 - range_p(&rule, q * s, k));
			}
		}
	}
	gsl_integration_glfixed_table_free(rule.table);
	return fmax(0, fmin(1, beyond));
}

/* The q that is exceeded with probability p, by regula falsi (Illinois). */
static double studentized_range_inverse(double p, size_t k, double df)
{
	double low = 0, high = 8, at_low = 1 - p, at_high;
	while ((at_high = studentized_range_q(high, k, df) - p) > 0) {
		low = high;
		at_low = at_high;
		high *= 2;
	}
	double middle = high;
	for (int i = 0; i < 60 && high - low > 1e-11 * high; i++) {
		double before = middle;
		middle = (low * at_high - high * at_low) / (at_high - at_low);
		double at = studentized_range_q(middle, k, df) - p;
		if (fabs(at) < 1e-14 || fabs(middle - before) < 1e-12 * middle) {
			break;
		}
		if (at > 0) {
			low = middle;
			at_low = at;
			at_high /= 2;
		} else {
			high = middle;
			at_high = at;
			at_low /= 2;
		}
	}
	return middle;
}

void groups_tukey(const struct observations *groups, size_t n, struct tukey_pair *pairs)
{
	double within = 0, df = 0;
	for (size_t i = 0; i < n; i++) {
		double sd = groups[i].n < 2 ? 0 : stats_sd(groups[i].values, groups[i].n);
		within += sd * sd * (double)(groups[i].n - (groups[i].n > 0));
		df += (double)groups[i].n - 1;
	}
	double reach = df >= 1 && within > 0 ? studentized_range_inverse(.05, n, df) : NAN;
	for (size_t i = 0, pair = 0; i < n; i++) {
		for (size_t k = i + 1; k < n; k++, pair++) {
			const struct observations *a = &groups[i], *b = &groups[k];
			double mean = gsl_stats_mean(b->values, 1, b->n) - gsl_stats_mean(a->values, 1, a->n);
			double error = sqrt(within / df / 2 * (1 / (double)a->n + 1 / (double)b->n));
			pairs[pair] = (struct tukey_pair){
				{.n = a->n + b->n, .mean = mean, .low = mean - reach * error, .high = mean + reach * error},
				isnan(reach) ? NAN : studentized_range_q(fabs(mean) / error, n, df)};
		}
	}
}
