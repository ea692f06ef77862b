#include "engine/latency.h"
#include "engine/builtin.h"

#include "base/param_refuse.h"
#include "latency_vector.h"
#include "sim/delay.h"
#include "sim/real.h"

#include <string.h>

struct constant {
	sim_time value_ns;
};

static const struct param constant_params[] = {
	{PARAM(DURATION, "value", struct constant, value_ns), .flags = PARAM_REQUIRED, .unit = "s",
		.facts = "is a constant delay", .means = "constant delay of {}", .help = "delay of every message"},
	PARAM_END,
};

static void constant_draw(const void *settings, struct random_key key, uint64_t number, uint32_t from,
	const uint32_t *to, uint32_t n, uint32_t n_validators, sim_time *delays_ns)
{
	const struct constant *constant = settings;
	for (uint32_t i = 0; i < n; i++) {
		delays_ns[i] = constant->value_ns;
	}
}

static sim_time constant_p999_ns(const void *settings, uint32_t n_validators)
{
	const struct constant *constant = settings;
	return constant->value_ns;
}

static const struct latency_model model_constant = {
	.plugin = {PLUGIN("constant", constant_params, struct constant), .summary = "the same delay for every message"},
	.constant = true,
	.draw = constant_draw,
	.p999_ns = constant_p999_ns,
};

struct uniform {
	sim_time min_ns, max_ns;
};

static const struct param uniform_params[] = {
	{PARAM(DURATION, "min", struct uniform, min_ns), .flags = PARAM_REQUIRED, .unit = "s", .help = "minimum delay"},
	{PARAM(DURATION, "max", struct uniform, max_ns), .flags = PARAM_REQUIRED, .unit = "s", .help = "maximum delay"},
	PARAM_END,
};

static bool uniform_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct uniform *uniform = settings;
	if (uniform->max_ns < uniform->min_ns) {
		return param_refuse("max", param, error, "max must be at least min (%g ms), got %g ms",
			(double)uniform->min_ns / 1e6, (double)uniform->max_ns / 1e6);
	}
	return true;
}

static void uniform_draw(const void *settings, struct random_key key, uint64_t number, uint32_t from,
	const uint32_t *to, uint32_t n, uint32_t n_validators, sim_time *delays_ns)
{
	const struct uniform *uniform = settings;
	double min = (double)uniform->min_ns;
	double width = (double)(uniform->max_ns - uniform->min_ns);
	double units[CHUNK];
	uint32_t n_drawn;
	for (uint32_t i = 0; i < n; i += n_drawn) {
		n_drawn = draw_piece(&drawing_units, key, number, to, i, n, units);
		delays_make(min, width, units, n_drawn, delays_ns + i);
	}
}

static sim_time uniform_p999_ns(const void *settings, uint32_t n_validators)
{
	const struct uniform *uniform = settings;
	return delay_of((double)uniform->min_ns + P999 * (double)(uniform->max_ns - uniform->min_ns));
}

static const struct latency_model model_uniform = {
	.plugin = {PLUGIN("uniform", uniform_params, struct uniform),
		.summary = "delays drawn uniformly between a minimum and a maximum", .finish = uniform_finish},
	.draw = uniform_draw,
	.p999_ns = uniform_p999_ns,
};

struct normal {
	sim_time mean_ns, sd_ns;
};

static const struct param normal_params[] = {
	{PARAM(DURATION, "mean", struct normal, mean_ns), .flags = PARAM_REQUIRED, .unit = "s",
		.help = "mean of the normal distribution, before negative delays are clipped to 0"},
	{PARAM(DURATION, "sd", struct normal, sd_ns), .flags = PARAM_REQUIRED, .unit = "s",
		.help = "standard deviation of the normal distribution, before negative delays are clipped to 0"},
	PARAM_END,
};

static void normal_draw(const void *settings, struct random_key key, uint64_t number, uint32_t from, const uint32_t *to,
	uint32_t n, uint32_t n_validators, sim_time *delays_ns)
{
	const struct normal *normal = settings;
	double mean = (double)normal->mean_ns, sd = (double)normal->sd_ns;
	if (n <= 2) {
		for (uint32_t i = 0; i < n; i++) {
			delays_ns[i] = delay_of(mean + sd * random_normal_at(key, number, to == NULL ? i : to[i]));
		}
		return;
	}
	double normals[CHUNK];
	uint32_t n_drawn;
	for (uint32_t i = 0; i < n; i += n_drawn) {
		n_drawn = draw_piece(&drawing_normals, key, number, to, i, n, normals);
		delays_make(mean, sd, normals, n_drawn, delays_ns + i);
	}
}

static void normal_draw_two(const void *settings, struct random_key key, uint64_t number, sim_time delays_ns[8])
{
	const struct normal *normal = settings;
	double normals[8];
	random_normals_two(key, number, normals);
	delays_make((double)normal->mean_ns, (double)normal->sd_ns, normals, 8, delays_ns);
}

static sim_time normal_p999_ns(const void *settings, uint32_t n_validators)
{
	const struct normal *normal = settings;
	return delay_of((double)normal->mean_ns + real_normal_quantile(P999) * (double)normal->sd_ns);
}

static const struct latency_model model_normal = {
	.plugin = {PLUGIN("normal", normal_params, struct normal),
		.summary = "normally distributed delays, with negative values clipped to 0"},
	.draw = normal_draw,
	.draw_two = normal_draw_two,
	.p999_ns = normal_p999_ns,
};

struct lognormal {
	sim_time median_ns;
	double sigma;
};

static const struct param lognormal_params[] = {
	{PARAM(DURATION, "median", struct lognormal, median_ns), .flags = PARAM_REQUIRED, .unit = "s",
		.help = "median delay"},
	{PARAM(REAL, "sigma", struct lognormal, sigma), .flags = PARAM_REQUIRED, RANGE(0, 10),
		.help = "standard deviation of the delay's natural logarithm"},
	PARAM_END,
};

static void lognormal_draw(const void *settings, struct random_key key, uint64_t number, uint32_t from,
	const uint32_t *to, uint32_t n, uint32_t n_validators, sim_time *delays_ns)
{
	const struct lognormal *lognormal = settings;
	double median = (double)lognormal->median_ns, sigma = lognormal->sigma;
	if (n == 1 && to != NULL) {
		delays_ns[0] = delay_of(median * real_exp(sigma * random_normal_at(key, number, to[0])));
		return;
	}
	double x[CHUNK];
	uint32_t n_drawn;
	for (uint32_t i = 0; i < n; i += n_drawn) {
		n_drawn = draw_piece(&drawing_normals, key, number, to, i, n, x);
		for (uint32_t k = 0; k < n_drawn; k++) {
			x[k] *= sigma;
		}
		real_exp_all(x, n_drawn);
		delays_make(0, median, x, n_drawn, delays_ns + i);
	}
}

static void lognormal_draw_two(const void *settings, struct random_key key, uint64_t number, sim_time delays_ns[8])
{
	const struct lognormal *lognormal = settings;
	double x[8];
	random_normals_two(key, number, x);
	for (uint32_t i = 0; i < 8; i++) {
		x[i] *= lognormal->sigma;
	}
	real_exp_all(x, 8);
	delays_make(0, (double)lognormal->median_ns, x, 8, delays_ns);
}

static sim_time lognormal_p999_ns(const void *settings, uint32_t n_validators)
{
	const struct lognormal *lognormal = settings;
	double z = real_normal_quantile(P999);
	return delay_of((double)lognormal->median_ns * real_exp(z * lognormal->sigma));
}

static const struct latency_model model_lognormal = {
	.plugin = {PLUGIN("lognormal", lognormal_params, struct lognormal),
		.summary = "lognormally distributed delays, which have a long tail of late messages"},
	.draw = lognormal_draw,
	.draw_two = lognormal_draw_two,
	.p999_ns = lognormal_p999_ns,
};

struct exponential {
	sim_time mean_ns, min_ns;
};

static const struct param exponential_params[] = {
	{PARAM(DURATION, "mean", struct exponential, mean_ns), .flags = PARAM_REQUIRED, .unit = "s",
		.help = "mean of the exponentially distributed part of the delay, which is added to `min`"},
	{PARAM(DURATION, "min", struct exponential, min_ns), .fallback = "0 s", .unit = "s",
		.help = "minimum delay, to which the exponentially distributed part is added"},
	PARAM_END,
};

static void exponential_draw(const void *settings, struct random_key key, uint64_t number, uint32_t from,
	const uint32_t *to, uint32_t n, uint32_t n_validators, sim_time *delays_ns)
{
	const struct exponential *exponential = settings;
	double mean = (double)exponential->mean_ns, min = (double)exponential->min_ns;
	double x[CHUNK];
	uint32_t n_drawn;
	for (uint32_t i = 0; i < n; i += n_drawn) {
		n_drawn = draw_logarithms(key, number, to, i, n, x);
		delays_make(min, -mean, x, n_drawn, delays_ns + i);
	}
}

static sim_time exponential_p999_ns(const void *settings, uint32_t n_validators)
{
	const struct exponential *exponential = settings;
	double mean = (double)exponential->mean_ns, min = (double)exponential->min_ns;
	return delay_of(min - mean * real_log(1 - P999));
}

static const struct latency_model model_exponential = {
	.plugin = {PLUGIN("exponential", exponential_params, struct exponential),
		.summary = "a fixed minimum delay plus an exponentially distributed part"},
	.draw = exponential_draw,
	.p999_ns = exponential_p999_ns,
};

static void none_draw(const void *settings, struct random_key key, uint64_t number, uint32_t from, const uint32_t *to,
	uint32_t n, uint32_t n_validators, sim_time *delays_ns)
{
	memset(delays_ns, 0, n * sizeof(delays_ns[0]));
}

static sim_time none_p999_ns(const void *settings, uint32_t n_validators)
{
	return 0;
}

static const struct latency_model model_none = {
	.plugin = {.name = "none", .summary = "no additional delay"},
	.constant = true,
	.draw = none_draw,
	.p999_ns = none_p999_ns,
};

/* Models in files of their own. */
extern const struct latency_model latency_model_pareto, latency_model_empirical, latency_model_regions;

#define MODELS \
	&model_constant.plugin, &model_uniform.plugin, &model_normal.plugin, &model_lognormal.plugin, \
		&model_exponential.plugin, &latency_model_pareto.plugin, &latency_model_empirical.plugin

static const struct plugin *const extra_plugins[] = {&model_none.plugin, MODELS, NULL};

const struct registry latency_extra_registry = {.sort = "delay", .plural = "delays", .plugins = extra_plugins};

sim_time delay_draw(const struct plugin_value *delay, struct random_key key, uint64_t number)
{
	const struct latency_model *model = (const void *)delay->plugin;
	sim_time delay_ns = 0;
	if (model != NULL) {
		model->draw(delay->settings, key, number, 0, NULL, 1, 1, &delay_ns);
	}
	return delay_ns;
}

sim_time delay_p999_ns(const struct plugin_value *delay)
{
	const struct latency_model *model = (const void *)delay->plugin;
	return model == NULL ? 0 : model->p999_ns(delay->settings, 1);
}

const sim_time *delay_constant_ns(const struct plugin_value *delay)
{
	const struct constant *constant = delay->plugin == &model_constant.plugin ? delay->settings : nullptr;
	return constant == nullptr ? nullptr : &constant->value_ns;
}

const struct plugin *const builtin_latencies[] = {MODELS, &latency_model_regions.plugin, NULL};
