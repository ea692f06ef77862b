/* Delays with heavy tails: the Pareto distribution, and measured samples. */
#include "latency_vector.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "sim/real.h"
#include "tables/network_tables.h"

#include <stdlib.h>
#include <string.h>

struct pareto {
	sim_time min_ns;
	double shape;
};

static const struct param pareto_params[] = {
	{PARAM(DURATION, "min", struct pareto, min_ns), .flags = PARAM_REQUIRED, .unit = "s", .help = "minimum delay"},
	{PARAM(REAL, "shape", struct pareto, shape), .flags = PARAM_REQUIRED | PARAM_EXCLUDE_MIN, RANGE(0, 1000),
		.help = "tail exponent of the Pareto distribution: P(delay > x) = (min / x)^shape. The mean delay is finite "
				"only if the exponent is above 1"},
	PARAM_END,
};

/* By inversion: min u^(-1/shape), with u uniform in (0, 1]. */
static void pareto_draw(const void *settings, struct random_key key, uint64_t number, uint32_t from, const uint32_t *to,
	uint32_t n, uint32_t n_validators, sim_time *delays_ns)
{
	const struct pareto *pareto = settings;
	double min = (double)pareto->min_ns;
	double x[CHUNK];
	uint32_t n_drawn;
	for (uint32_t i = 0; i < n; i += n_drawn) {
		n_drawn = draw_logarithms(key, number, to, i, n, x);
		for (uint32_t k = 0; k < n_drawn; k++) {
			x[k] /= -pareto->shape;
		}
		real_exp_all(x, n_drawn);
		delays_make(0, min, x, n_drawn, delays_ns + i);
	}
}

static sim_time pareto_p999_ns(const void *settings, uint32_t n_validators)
{
	const struct pareto *pareto = settings;
	return delay_of((double)pareto->min_ns * real_exp(-real_log(1 - P999) / pareto->shape));
}

const struct latency_model latency_model_pareto = {
	.plugin = {PLUGIN("pareto", pareto_params, struct pareto),
		.summary = "Pareto-distributed delays, which have a minimum and a heavy tail"},
	.draw = pareto_draw,
	.p999_ns = pareto_p999_ns,
};

struct empirical {
	const struct csv_table *samples;
	sim_time p999_ns; /* set by `finish` */
	const char *column;
};

static const struct param empirical_params[] = {
	{PARAM(TABLE, "file", struct empirical, samples), .flags = PARAM_REQUIRED, .unit = "ms",
		.columns = "delay/any (ms, one way)",
		.help = "CSV file with a column of measured one-way delays in ms. Each message gets one of these delays, "
				"drawn at random"},
	{PARAM(STRING, "column", struct empirical, column), .flags = PARAM_NONE | PARAM_HEADING, .fallback = "none",
		.help = "name of the column that holds the delays. With `none`, the column called delay or latency is used"},
	PARAM_END,
};

static bool empirical_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct empirical *empirical = settings;
	const struct csv_table *samples = empirical->samples;
	size_t n = samples->n_rows;
	*param = "file";
	if (!delay_samples_check(samples, error)) {
		return false;
	}
	double *sorted = memory_resize(NULL, n * sizeof(*sorted));
	memcpy(sorted, samples->cells, n * sizeof(*sorted));
	sort_stable(sorted, n, sizeof(*sorted), order_reals);
	/* The smallest sample that is at least as large as 99.9 % of them. */
	empirical->p999_ns = delay_of(sorted[(n * 999 + 999) / 1000 - 1] * 1e6);
	free(sorted);
	return true;
}

static void empirical_draw(const void *settings, struct random_key key, uint64_t number, uint32_t from,
	const uint32_t *to, uint32_t n, uint32_t n_validators, sim_time *delays_ns)
{
	const struct empirical *empirical = settings;
	const double *delays_ms = empirical->samples->cells;
	double n_samples = (double)empirical->samples->n_rows;
	double units[CHUNK];
	uint32_t n_drawn;
	for (uint32_t i = 0; i < n; i += n_drawn) {
		n_drawn = draw_piece(&drawing_units, key, number, to, i, n, units);
		for (uint32_t k = 0; k < n_drawn; k++) {
			delays_ns[i + k] = delay_of(delays_ms[(size_t)(units[k] * n_samples)] * 1e6);
		}
	}
}

static sim_time empirical_p999_ns(const void *settings, uint32_t n_validators)
{
	const struct empirical *empirical = settings;
	return empirical->p999_ns;
}

const struct latency_model latency_model_empirical = {
	.plugin = {PLUGIN("empirical", empirical_params, struct empirical),
		.summary = "delays drawn at random from a file of measurements", .finish = empirical_finish},
	.draw = empirical_draw,
	.p999_ns = empirical_p999_ns,
};
