#include "sim/distribution.h"

#include "sim/real.h"

#include <math.h>
#include <stddef.h>
#include <stdio.h>

/* Voting power consists of integers. The smallest is large enough to make rounding errors negligible. */
#define SMALLEST 100

struct distribution_zipf {
	double exponent;
};

static bool fill_zipf(const void *settings, double *out, uint32_t n, char error[256])
{
	double exponent = ((const struct distribution_zipf *)settings)->exponent;
	for (uint32_t i = 0; i < n; i++) {
		out[i] = floor(SMALLEST * real_pow((double)n / (i + 1), exponent) + .5);
	}
	return true;
}

static const struct param zipf_params[] = {
	{PARAM(REAL, "exponent", struct distribution_zipf, exponent), RANGE(0, 2), .fallback = "1",
		.help = "exponent of Zipf's law: the k-th validator's value is 1 / k^exponent times that of the first "
				"validator"},
	PARAM_END,
};

static const struct distribution distribution_zipf = {
	.plugin = {PLUGIN("zipf", zipf_params, struct distribution_zipf),
		.summary = "values, such as stakes, that follow Zipf's law: the k-th validator's value is proportional to 1 "
				   "/ k^exponent"},
	.fill = fill_zipf,
};

struct distribution_lognormal {
	double sigma;
};

/* Not random: the quantiles that divide the distribution into n equal shares. */
static bool fill_lognormal(const void *settings, double *out, uint32_t n, char error[256])
{
	double sigma = ((const struct distribution_lognormal *)settings)->sigma;
	double smallest = real_normal_quantile(.5 / n);
	for (uint32_t i = 0; i < n; i++) {
		out[i] = floor(SMALLEST * real_exp(sigma * (real_normal_quantile((n - i - .5) / n) - smallest)) + .5);
	}
	return true;
}

static const struct param lognormal_params[] = {
	{PARAM(REAL, "sigma", struct distribution_lognormal, sigma), RANGE(0, 3), .fallback = "1",
		.help = "standard deviation of the natural logarithm of the values"},
	PARAM_END,
};

static const struct distribution distribution_lognormal = {
	.plugin = {PLUGIN("lognormal", lognormal_params, struct distribution_lognormal),
		.summary = "values, such as stakes, that follow a lognormal distribution. They are not random: the "
				   "validators get evenly spaced quantiles, in descending order"},
	.fill = fill_lognormal,
};

struct distribution_file {
	const struct csv_table *file;
	const char *column;
};

static bool fill_file(const void *settings, double *out, uint32_t n, char error[256])
{
	const struct csv_table *table = ((const struct distribution_file *)settings)->file;
	if (table->n_rows != n) {
		snprintf(error, 256, "the file has %zu rows, but there are %u validators", table->n_rows, n);
		return false;
	}
	for (uint32_t i = 0; i < n; i++) {
		out[i] = table->cells[i * table->n_columns];
	}
	return true;
}

static const struct param file_params[] = {
	{PARAM(TABLE, "file", struct distribution_file, file), .flags = PARAM_REQUIRED,
		.columns = "power/stake/votingpower/weight/hashrate/hashpower/share/any|@validator/node/replica/id/index",
		.help = "a CSV file with one row per validator"},
	{PARAM(STRING, "column", struct distribution_file, column), .flags = PARAM_NONE | PARAM_HEADING, .fallback = "none",
		.help = "name of the column that holds the values. With `none`, synod looks for a column with a usual name, "
				"such as stake, power or weight"},
	PARAM_END,
};

static const struct distribution distribution_file = {
	.plugin = {PLUGIN("file", file_params, struct distribution_file),
		.summary = "one value for each validator, such as its stake, read from a file"},
	.fill = fill_file,
};

static const struct plugin *const distributions[] = {
	&distribution_zipf.plugin, &distribution_lognormal.plugin, &distribution_file.plugin, NULL};

const struct registry distribution_registry = {
	.sort = "distribution", .plural = "distributions", .plugins = distributions};
