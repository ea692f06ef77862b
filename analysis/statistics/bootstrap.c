#include "estimates.h"

#include "base/memory.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_randist.h>
#include <gsl/gsl_rng.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define RESAMPLES 10000
#define EXACT_MAX 1000000

/* The number of possible resamples; 0: more than EXACT_MAX. */
static size_t all_resamples(size_t n)
{
	size_t all = 1;
	for (size_t i = 0; i < n; i++) {
		all *= n;
		if (all > EXACT_MAX) {
			return 0;
		}
	}
	return all;
}

/* The i-th resample of all is i written in base n. */
static double resample_exactly(const double *values, size_t n, size_t i)
{
	double sum = 0;
	for (size_t k = 0; k < n; k++, i /= n) {
		sum += values[i % n];
	}
	return sum / (double)n;
}

static double resample(const double *values, size_t n, gsl_rng *random)
{
	double sum = 0;
	for (size_t k = 0; k < n; k++) {
		sum += values[gsl_rng_uniform_int(random, n)];
	}
	return sum / (double)n;
}

/* Resamples of many values. The FAR_MAX values that are farthest from the mean are drawn one by one. The sum of all
 * others is nearly normal. It is drawn at once, with its skewness by the first term of Cornish and Fisher (1938). The
 * error of an interval's end stays below that of 10,000 resamples. */
#define FAR_MAX 256
#define MANY 1000

struct many_values {
	size_t n;
	double far[FAR_MAX], mean, sd, skewness; /* the last three: of all other values */
};

static struct many_values divide(const double *values, size_t n, double mean)
{
	struct many_values many = {.n = n};
	double *sorted = memory_zeroed(n, sizeof(*sorted));
	memcpy(sorted, values, n * sizeof(*sorted));
	stats_sort(sorted, n);
	size_t low = 0, high = n;
	for (size_t i = 0; i < FAR_MAX; i++) {
		many.far[i] = mean - sorted[low] > sorted[high - 1] - mean ? sorted[low++] : sorted[--high];
	}
	many.mean = gsl_stats_mean(sorted + low, 1, high - low);
	many.sd = stats_sd(sorted + low, high - low);
	many.skewness = many.sd > 0 ? gsl_stats_skew(sorted + low, 1, high - low) : 0;
	free(sorted);
	return many;
}

static double resample_many(const struct many_values *many, gsl_rng *random)
{
	size_t n_far = gsl_ran_binomial(random, (double)FAR_MAX / (double)many->n, (unsigned)many->n);
	double n_others = (double)(many->n - n_far), sum = n_others * many->mean, z = gsl_ran_gaussian_ziggurat(random, 1);
	sum += many->sd * (sqrt(n_others) * z + many->skewness * (z * z - 1) / 6);
	for (size_t k = 0; k < n_far; k++) {
		sum += many->far[gsl_rng_uniform_int(random, FAR_MAX)];
	}
	return sum / (double)many->n;
}

/* The skewness of the mean, by the jackknife. */
static double acceleration_of(const double *values, size_t n, double mean)
{
	const int exponent = ilogb(stats_sd(values, n));
	double cubes = 0, squares = 0;
	for (size_t i = 0; i < n; i++) {
		double influence = (values[i] - mean) / (double)(n - 1); /* mean of all such means - this one */
		influence = ldexp(influence, -exponent);                 /* is exact, and keeps its cube finite */
		squares += influence * influence;
		cubes += influence * influence * influence;
	}
	return cubes / (6 * pow(squares, 1.5));
}

static double end_at(const double *means, size_t n_means, const struct bootstrap *bca, double p)
{
	double z = bca->bias + gsl_cdf_ugaussian_Pinv(p);
	double share = gsl_cdf_ugaussian_P(bca->bias + z / (1 - bca->acceleration * z));
	double place = ceil(share * (double)n_means);
	if (isnan(place)) {
		return NAN;
	}
	return means[place < 1 ? 0 : place > (double)n_means ? n_means - 1 : (size_t)place - 1];
}

struct bootstrap stats_bca(const double *values, size_t n, double level, uint64_t seed)
{
	struct bootstrap bca = {{n, gsl_stats_mean(values, 1, n), NAN, NAN}, NAN, NAN, false};
	if (n < 2 || !(stats_sd(values, n) > 0)) {
		return bca;
	}
	size_t all = all_resamples(n), n_means = all > 0 ? all : RESAMPLES, n_below = 0;
	double *means = memory_zeroed(n_means, sizeof(*means)), mean = bca.interval.mean;
	gsl_rng *random = gsl_rng_alloc(gsl_rng_mt19937);
	gsl_rng_set(random, (unsigned long)seed);
	struct many_values many = n > MANY ? divide(values, n, mean) : (struct many_values){0};
	for (size_t i = 0; i < n_means; i++) {
		means[i] = all > 0 ? resample_exactly(values, n, i)
			: n > MANY     ? resample_many(&many, random)
						   : resample(values, n, random);
		n_below += means[i] < mean - 1e-12 * fabs(mean); /* ignores rounding errors of sums in another order */
	}
	gsl_rng_free(random);
	stats_sort(means, n_means);
	bca.exact = all > 0;
	bca.bias = gsl_cdf_ugaussian_Pinv((double)n_below / (double)n_means);
	bca.acceleration = acceleration_of(values, n, mean);
	bca.interval.low = end_at(means, n_means, &bca, (1 - level) / 2);
	bca.interval.high = end_at(means, n_means, &bca, (1 + level) / 2);
	free(means);
	return bca;
}
