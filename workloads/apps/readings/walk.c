/* `walk`: a truth that moves as a Brownian motion with drift and with jumps at the times of a Poisson process.
 *
 * The path is drawn exactly at the beginning of each period, and at WALK_SAMPLES evenly spaced times after a random
 * offset. A mean over these times is an unbiased estimate of the mean over all time. The path depends only on the seed,
 * so that all protocols meet the same one. */
#include "readings.h"

#include <math.h>
#include <stdio.h>

#define PERIODS_DEFAULT 1000
#define VALIDATORS_DEFAULT 4
#define NOISE_OF_START .001 /* the automatic noise; it follows the unit, but not a sweep of `sd` or `every` */
#define JUMPS_MAX 1000      /* in a period, on average */

/* The change of the truth in this time. */
static double change(const struct walk *walk, double seconds, struct random_stream *stream)
{
	double by = walk->drift * seconds + walk->sd * sqrt(seconds) * random_normal(stream);
	double left = walk->jump_rate * seconds;
	while (left > 0 && (left -= random_exponential(stream)) > 0) {
		by += walk->jump_sd * random_normal(stream);
	}
	return by;
}

void walk_draw(const struct walk *walk, uint64_t seed, uint64_t number, struct walk_period *period)
{
	struct random_stream stream = random_stream_make(seed, RANDOM_ITEM, number);
	const double step_s = sim_time_to_s(walk->every_ns) / WALK_SAMPLES, offset = random_unit(&stream);
	double value = period->begin = number == 0 ? walk->start : period->end;
	for (unsigned i = 0; i < WALK_SAMPLES; i++) {
		value += change(walk, i == 0 ? offset * step_s : step_s, &stream);
		period->values[i] = value;
		period->at_ns[i] = sim_time_add((sim_time)number * walk->every_ns, (sim_time)((i + offset) * step_s * 1e9));
	}
	period->end = value + change(walk, (1 - offset) * step_s, &stream);
}

static double variance_per_s(const struct walk *walk)
{
	return walk->sd * walk->sd + walk->jump_rate * walk->jump_sd * walk->jump_sd;
}

/* Of a report's error. Noise that is still `auto` is left out. */
static double noise_variance(const struct walk *walk)
{
	const double own = fmax(walk->noise, 0), shared = fmax(walk->shared_noise, 0);
	return own * own + shared * shared;
}

static double automatic_noise(const struct walk *walk)
{
	return walk->start == 0 ? walk->sd : NOISE_OF_START * fabs(walk->start);
}

void walk_choose_noise(struct walk *walk, bool has_other_noise)
{
	if (walk->noise < 0 && walk->shared_noise < 0 && !has_other_noise) {
		walk->noise = automatic_noise(walk);
	}
	walk->noise = fmax(walk->noise, 0);
	walk->shared_noise = fmax(walk->shared_noise, 0);
}

double walk_tolerated_error(const struct walk *walk)
{
	const double noise = noise_variance(walk);
	return rounded_for_people(3 * sqrt(noise > 0 ? noise : variance_per_s(walk) * sim_time_to_s(walk->every_ns)));
}

void walk_describe(const struct walk *walk, struct readings_data *data, struct arena *arena)
{
	struct walk *copy = arena_new(arena, struct walk);
	*copy = *walk;
	const double lasts_s = PERIODS_DEFAULT * sim_time_to_s(walk->every_ns);
	/* The noise is chosen later, so the range always has room for the automatic one. */
	const double noise = fmax(noise_variance(walk), automatic_noise(walk) * automatic_noise(walk));
	const double reach = 3 * sqrt(variance_per_s(walk) * lasts_s + noise);
	data->walk = copy;
	data->quantity = "value";
	data->timed = data->is_series = true;
	data->facts = (struct items_data){
		.n_validators = VALIDATORS_DEFAULT,
		.n_items = INT64_MAX,
		.lasts_ns = PERIODS_DEFAULT * walk->every_ns,
		.low = walk->start + fmin(walk->drift * lasts_s, 0) - reach,
		.high = walk->start + fmax(walk->drift * lasts_s, 0) + reach,
	};
}

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct walk *walk = settings;
	*param = "jumps";
	snprintf(error, 256, "must be at most %d in each period; use `sd` for many small changes", JUMPS_MAX);
	return walk->jump_rate * sim_time_to_s(walk->every_ns) <= JUMPS_MAX;
}

static const struct param params[] = {
	{PARAM(DURATION, "every", struct walk, every_ns), RANGE(1e3, 9e15), .fallback = "1 s", .unit = "s",
		.help = "time between successive readings of the walk"},
	{PARAM(REAL, "start", struct walk, start), RANGE(-1e100, 1e100), .fallback = "100",
		.help = "initial value of the walk"},
	{PARAM(REAL, "sd", struct walk, sd), .max = 1e100, .fallback = "0.1",
		.help = "standard deviation of the walk's change over one second, excluding jumps"},
	{PARAM(REAL, "drift", struct walk, drift), RANGE(-1e100, 1e100), .fallback = "0",
		.help = "mean change of the walk per second"},
	{PARAM(RATE, "jumps", struct walk, jump_rate), .max = 1e9, .fallback = "0 /s", .unit = "1/s",
		.help = "mean number of jumps per second"},
	{PARAM(REAL, "jump_sd", struct walk, jump_sd), .max = 1e100, .fallback = "1", .when = "jumps > 0",
		.help = "standard deviation of a jump"},
	{PARAM(REAL, "noise", struct walk, noise), .flags = PARAM_AUTO, .max = 1e100, .fallback = "auto",
		.help = "standard deviation of each source's independent measurement error. auto: 0.1 % of `start`, or `sd` "
				"if `start` is 0. If you set `shared_noise` or `workload.noise`, then `auto` is 0"},
	{PARAM(REAL, "shared_noise", struct walk, shared_noise), .flags = PARAM_AUTO, .max = 1e100, .fallback = "auto",
		.help = "standard deviation of a measurement error that is common to all sources in a reading; auto: 0"},
	PARAM_END,
};

const struct plugin data_walk = {
	PLUGIN("walk", params, struct walk),
	.summary = "a random walk with drift and jumps, which each validator observes with noise",
	.facts = "generates its data",
	.finish = finish,
};
