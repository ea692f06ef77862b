/* The distributions of parcels: the fitted model, and three simple ones for comparison. */
#include "parcel_distributions.h"

#include "base/param_refuse.h"
#include "sim/real.h"

#include <math.h>

double parcel_ln_grams(const double ln[PARCEL_FEATURES])
{
	return -0.8305 + 1.0600 * ln[PARCEL_LENGTH] + 0.8204 * ln[PARCEL_WIDTH] + 0.6139 * ln[PARCEL_HEIGHT] +
		ln[PARCEL_DENSITY];
}

/* model: the logarithms of the sides have a correlated normal distribution; the density is independent. */

#define MODEL_SIDES 3

static const double model_mean[MODEL_SIDES] = {3.3093, 3.0318, 2.5432};
static const double model_covariance[MODEL_SIDES][MODEL_SIDES] = {
	{.2169, .1270, .0853},
	{.1270, .2110, .1223},
	{.0853, .1223, .6176},
};
static const double model_density_sd = 0.8641;

/* The lower triangular matrix with factor * factor' = the covariance. It takes a dozen operations, so that it is
 * computed for each parcel instead of stored. */
static void model_factor(double factor[MODEL_SIDES][MODEL_SIDES])
{
	for (int i = 0; i < MODEL_SIDES; i++) {
		for (int j = 0; j <= i; j++) {
			double rest = model_covariance[i][j];
			for (int k = 0; k < j; k++) {
				rest -= factor[i][k] * factor[j][k];
			}
			factor[i][j] = i == j ? sqrt(rest) : rest / factor[j][j];
		}
	}
}

static void model_draw(const void *settings, struct random_stream *stream, double ln[PARCEL_FEATURES])
{
	double factor[MODEL_SIDES][MODEL_SIDES], z[MODEL_SIDES];
	model_factor(factor);
	for (int i = 0; i < MODEL_SIDES; i++) {
		z[i] = random_normal(stream);
		ln[i] = model_mean[i];
		for (int j = 0; j <= i; j++) {
			ln[i] += factor[i][j] * z[j];
		}
	}
	ln[PARCEL_DENSITY] = model_density_sd * random_normal(stream);
}

static const struct parcel_source model = {
	.plugin = {.name = "model",
		.summary =
			"parcel dimensions and density have correlated lognormal distributions, fitted to 32,945 real parcels"},
	.draw = model_draw,
};

/* The simple distributions have independent sides in cm and an independent density factor, each with its own
 * parameters. The defaults are rounded means of the fitted model. These distributions show the effect of the
 * distribution's shape, and are not realistic. */

#define SIDE_MAX 1e4    /* cm */
#define DENSITY_MAX 1e3 /* times the typical parcel's */

struct parcel_uniform {
	double min[PARCEL_FEATURES], max[PARCEL_FEATURES];
};

static void uniform_draw(const void *settings, struct random_stream *stream, double ln[PARCEL_FEATURES])
{
	const struct parcel_uniform *parcels = settings;
	for (int i = 0; i < PARCEL_FEATURES; i++) {
		ln[i] = real_log(random_uniform(stream, parcels->min[i], parcels->max[i]));
	}
}

static const char *const uniform_max_names[PARCEL_FEATURES] = {"length_max", "width_max", "height_max", "density_max"};

static bool uniform_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct parcel_uniform *parcels = settings;
	for (int i = 0; i < PARCEL_FEATURES; i++) {
		if (parcels->max[i] < parcels->min[i]) {
			return param_refuse(uniform_max_names[i], param, error, "must be at least the lower limit, %g, got %g",
				parcels->min[i], parcels->max[i]);
		}
	}
	return true;
}

#define UNIFORM_END(name_, end_, feature_, fallback_, max_, unit_, help_) \
	{ \
		.name = name_, .kind = PARAM_REAL, .flags = PARAM_EXCLUDE_MIN, \
		.offset = offsetof(struct parcel_uniform, end_) + feature_ * sizeof(double), .max = max_, \
		.fallback = fallback_, .unit = unit_, .help = help_ \
	}

static const struct param uniform_params[] = {
	UNIFORM_END("length_min", min, PARCEL_LENGTH, "10", SIDE_MAX, "cm", "minimum length"),
	UNIFORM_END("length_max", max, PARCEL_LENGTH, "60", SIDE_MAX, "cm", "maximum length"),
	UNIFORM_END("width_min", min, PARCEL_WIDTH, "5", SIDE_MAX, "cm", "minimum width"),
	UNIFORM_END("width_max", max, PARCEL_WIDTH, "45", SIDE_MAX, "cm", "maximum width"),
	UNIFORM_END("height_min", min, PARCEL_HEIGHT, "2", SIDE_MAX, "cm", "minimum height"),
	UNIFORM_END("height_max", max, PARCEL_HEIGHT, "35", SIDE_MAX, "cm", "maximum height"),
	UNIFORM_END("density_min", min, PARCEL_DENSITY, "0.2", DENSITY_MAX, "",
		"minimum density, relative to the typical density of a parcel of the same size"),
	UNIFORM_END("density_max", max, PARCEL_DENSITY, "3", DENSITY_MAX, "",
		"maximum density, relative to the typical density of a parcel of the same size"),
	PARAM_END,
};

static const struct parcel_source uniform = {
	.plugin = {PLUGIN("uniform", uniform_params, struct parcel_uniform),
		.summary = "parcel dimensions and density have independent uniform distributions", .finish = uniform_finish},
	.draw = uniform_draw,
};

/* exponential: a minimum plus an exponential number, since a parcel cannot have a side of 0. */

struct parcel_exponential {
	double mean[PARCEL_FEATURES]; /* of the exponential part */
	double side_min, density_min;
};

static void exponential_draw(const void *settings, struct random_stream *stream, double ln[PARCEL_FEATURES])
{
	const struct parcel_exponential *parcels = settings;
	for (int i = 0; i < PARCEL_FEATURES; i++) {
		double least = i == PARCEL_DENSITY ? parcels->density_min : parcels->side_min;
		ln[i] = real_log(least + parcels->mean[i] * random_exponential(stream));
	}
}

#define LEAST(type_, name_, fallback_, max_, unit_, help_) \
	{ \
		PARAM(REAL, #name_, type_, name_), .flags = PARAM_EXCLUDE_MIN, .max = max_, .fallback = fallback_, \
										   .unit = unit_, .help = help_ \
	}

#define EXPONENTIAL_MEAN(name_, feature_, fallback_, max_, unit_) \
	{ \
		.name = name_, .kind = PARAM_REAL, .flags = PARAM_EXCLUDE_MIN, \
		.offset = offsetof(struct parcel_exponential, mean) + feature_ * sizeof(double), .max = max_, \
		.fallback = fallback_, .unit = unit_, \
		.help = "mean of the exponential distribution. The minimum is added to each value that is drawn from it" \
	}

static const struct param exponential_params[] = {
	EXPONENTIAL_MEAN("length_mean", PARCEL_LENGTH, "30", SIDE_MAX, "cm"),
	EXPONENTIAL_MEAN("width_mean", PARCEL_WIDTH, "22", SIDE_MAX, "cm"),
	EXPONENTIAL_MEAN("height_mean", PARCEL_HEIGHT, "16", SIDE_MAX, "cm"),
	EXPONENTIAL_MEAN("density_mean", PARCEL_DENSITY, "1.3", DENSITY_MAX, ""),
	LEAST(struct parcel_exponential, side_min, "1", SIDE_MAX, "cm", "minimum length, width and height"),
	LEAST(struct parcel_exponential, density_min, "0.1", DENSITY_MAX, "",
		"minimum density, relative to the typical density of a parcel of the same size"),
	PARAM_END,
};

static const struct parcel_source exponential = {
	.plugin = {PLUGIN("exponential", exponential_params, struct parcel_exponential),
		.summary =
			"parcel dimensions and density have independent exponential distributions, each shifted by a minimum"},
	.draw = exponential_draw,
};

/* normal: values below the minimum are drawn again. */

struct parcel_normal {
	double mean[PARCEL_FEATURES], sd[PARCEL_FEATURES];
	double side_min, density_min;
};

/* The mean is at least the minimum, so that at least half of all draws are valid and the limit is never reached. */
#define REDRAWS_MAX 1000

static void normal_draw(const void *settings, struct random_stream *stream, double ln[PARCEL_FEATURES])
{
	const struct parcel_normal *parcels = settings;
	for (int i = 0; i < PARCEL_FEATURES; i++) {
		double least = i == PARCEL_DENSITY ? parcels->density_min : parcels->side_min;
		double value = parcels->mean[i] + parcels->sd[i] * random_normal(stream);
		for (int redraws = 0; value < least && redraws < REDRAWS_MAX; redraws++) {
			value = parcels->mean[i] + parcels->sd[i] * random_normal(stream);
		}
		ln[i] = real_log(value < least ? least : value);
	}
}

static const char *const normal_mean_names[PARCEL_FEATURES] = {
	"length_mean", "width_mean", "height_mean", "density_mean"};

static bool normal_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct parcel_normal *parcels = settings;
	for (int i = 0; i < PARCEL_FEATURES; i++) {
		double least = i == PARCEL_DENSITY ? parcels->density_min : parcels->side_min;
		if (parcels->mean[i] < least) {
			return param_refuse(normal_mean_names[i], param, error, "must be at least the minimum, %g, got %g", least,
				parcels->mean[i]);
		}
	}
	return true;
}

#define NORMAL_MEAN(name_, feature_, fallback_, max_, unit_) \
	{ \
		.name = name_, .kind = PARAM_REAL, .flags = PARAM_EXCLUDE_MIN, \
		.offset = offsetof(struct parcel_normal, mean) + feature_ * sizeof(double), .max = max_, \
		.fallback = fallback_, .unit = unit_, \
		.help = "mean of the normal distribution, before it is truncated at the minimum" \
	}
#define NORMAL_SD(name_, feature_, fallback_, max_, unit_) \
	{ \
		.name = name_, .kind = PARAM_REAL, .offset = offsetof(struct parcel_normal, sd) + feature_ * sizeof(double), \
		.max = max_, .fallback = fallback_, .unit = unit_, \
		.help = "standard deviation of the normal distribution, before it is truncated at the minimum" \
	}

static const struct param normal_params[] = {
	NORMAL_MEAN("length_mean", PARCEL_LENGTH, "30", SIDE_MAX, "cm"),
	NORMAL_SD("length_sd", PARCEL_LENGTH, "15", SIDE_MAX, "cm"),
	NORMAL_MEAN("width_mean", PARCEL_WIDTH, "22", SIDE_MAX, "cm"),
	NORMAL_SD("width_sd", PARCEL_WIDTH, "11", SIDE_MAX, "cm"),
	NORMAL_MEAN("height_mean", PARCEL_HEIGHT, "16", SIDE_MAX, "cm"),
	NORMAL_SD("height_sd", PARCEL_HEIGHT, "8", SIDE_MAX, "cm"),
	NORMAL_MEAN("density_mean", PARCEL_DENSITY, "1.4", DENSITY_MAX, ""),
	NORMAL_SD("density_sd", PARCEL_DENSITY, "0.7", DENSITY_MAX, ""),
	LEAST(struct parcel_normal, side_min, "1", SIDE_MAX, "cm",
		"minimum length, width and height; smaller values are drawn again"),
	LEAST(struct parcel_normal, density_min, "0.1", DENSITY_MAX, "",
		"minimum density, relative to the typical density of a parcel of the same size; smaller values are "
		"drawn again"),
	PARAM_END,
};

static const struct parcel_source normal = {
	.plugin = {PLUGIN("normal", normal_params, struct parcel_normal),
		.summary = "parcel dimensions and density have independent normal distributions, each truncated at a minimum",
		.finish = normal_finish},
	.draw = normal_draw,
};

static const struct plugin *const sources[] = {
	&model.plugin,
	&uniform.plugin,
	&exponential.plugin,
	&normal.plugin,
	NULL,
};

const struct registry parcel_registry = {
	.sort = "source of parcels",
	.plural = "parcels",
	.plugins = sources,
};
