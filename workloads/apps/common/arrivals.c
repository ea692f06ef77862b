/* Arrival processes: each draws the time from one arrival to the next. */
#include "workloads/workload.h"

#include "sim/real.h"
#include "tables/take_columns.h"

#include <math.h>
#include <stdio.h>

#define RATE_MAX 1e9

/* Converts seconds to the nearest ns; large values saturate. */
static sim_time gap_from_s(double gap_s)
{
	double gap_ns = floor(gap_s * 1e9 + 0.5);
	return gap_ns < (double)SIM_NEVER ? (sim_time)gap_ns : SIM_NEVER;
}

/* --- At one rate --- */

struct steady {
	double rate; /* per second */
};

/* Independent arrivals: gaps are exponentially distributed. */
static sim_time poisson_gap(const void *settings, struct arrivals_so_far *so_far, struct random_stream *stream)
{
	const struct steady *steady = settings;
	return gap_from_s(random_exponential(stream) / steady->rate);
}

/* A sum of exponential gaps has a gamma distribution. */
static sim_time poisson_gaps(const void *settings, uint64_t n, struct random_stream *stream)
{
	const struct steady *steady = settings;
	return gap_from_s(real_exp(random_ln_gamma(stream, (double)n)) / steady->rate);
}

static sim_time regular_gap(const void *settings, struct arrivals_so_far *so_far, struct random_stream *stream)
{
	const struct steady *steady = settings;
	return gap_from_s(1.0 / steady->rate);
}

static double steady_peak(const void *settings, double span_s)
{
	return ((const struct steady *)settings)->rate;
}

static const struct param steady_params[] = {
	{PARAM(RATE, "rate", struct steady, rate), .flags = PARAM_IN_LEGEND | PARAM_EXCLUDE_MIN, .max = RATE_MAX,
		.fallback = "100 /s", .unit = "1/s", .means = "{}", .help = "mean arrivals per second"},
	PARAM_END,
};

static const struct arrival_process poisson = {
	.plugin = {.name = "poisson",
		.summary = "Poisson process: the times between arrivals are independent and exponentially distributed",
		.facts = "is a Poisson process",
		.params = steady_params,
		.settings_size = sizeof(struct steady)},
	.gap = poisson_gap,
	.memoryless = true,
	.gaps = poisson_gaps,
	.peak_rate = steady_peak,
};

static const struct arrival_process regular = {
	.plugin = {.name = "regular",
		.summary = "arrivals at equal intervals, rounded to the nearest nanosecond",
		.params = steady_params,
		.settings_size = sizeof(struct steady)},
	.gap = regular_gap,
	.peak_rate = steady_peak,
};

/* --- Bursts --- */

struct burst {
	int64_t size;
	sim_time every_ns;
};

static sim_time burst_gap(const void *settings, struct arrivals_so_far *so_far, struct random_stream *stream)
{
	const struct burst *burst = settings;
	return so_far->n % (uint64_t)burst->size == 0 ? burst->every_ns : 0;
}

static double burst_peak(const void *settings, double span_s)
{
	const struct burst *burst = settings;
	return (double)burst->size / fmin(sim_time_to_s(burst->every_ns), span_s);
}

static const struct arrival_process burst = {
	.plugin = {.name = "burst",
		.summary = "bursts at equal intervals",
		.params = (const struct param[]){{PARAM(INT, "size", struct burst, size), RANGE(1, 1e9), .fallback = "100",
											 .unit = "items", .flags = PARAM_IN_LEGEND,
											 .help = "number of arrivals in a burst"},
			{PARAM(DURATION, "every", struct burst, every_ns), .flags = PARAM_IN_LEGEND | PARAM_EXCLUDE_MIN,
				.max = 9e18, .fallback = "1 s", .help = "time between bursts, and also the time until the first one"},
			PARAM_END},
		.settings_size = sizeof(struct burst)},
	.gap = burst_gap,
	.peak_rate = burst_peak,
};

/* --- A rate that changes steadily --- */

struct ramp {
	double start, end; /* per second */
	sim_time over_ns;
};

/* The next arrival is the time at which the integral of the rate has grown by an exponential random number (Lewis,
 * Shedler 1979, section 2). For a linear rate this time is the root of a quadratic equation. */
static sim_time ramp_gap(const void *settings, struct arrivals_so_far *so_far, struct random_stream *stream)
{
	const struct ramp *ramp = settings;
	double wanted = random_exponential(stream);
	double left = sim_time_to_s(ramp->over_ns) - sim_time_to_s(so_far->now);
	double slope = (ramp->end - ramp->start) / sim_time_to_s(ramp->over_ns);
	if (left <= 0) {
		return gap_from_s(wanted / ramp->end);
	}
	double rate = ramp->end - slope * left, sum = (rate + ramp->end) / 2 * left;
	if (wanted > sum) {
		return gap_from_s(left + (wanted - sum) / ramp->end);
	}
	return gap_from_s(2 * wanted / (rate + sqrt(fmax(0, rate * rate + 2 * slope * wanted))));
}

static double ramp_peak(const void *settings, double span_s)
{
	const struct ramp *ramp = settings;
	return fmax(ramp->start, ramp->end);
}

static const struct arrival_process ramp = {
	.plugin = {.name = "ramp",
		.summary = "Poisson process whose rate changes linearly, then stays constant",
		.params = (const struct param[]){{PARAM(RATE, "start", struct ramp, start), .max = RATE_MAX, .fallback = "0 /s",
											 .unit = "1/s", .flags = PARAM_IN_LEGEND, .help = "initial rate"},
			{PARAM(RATE, "end", struct ramp, end), .max = RATE_MAX, .fallback = "100 /s", .unit = "1/s",
				.flags = PARAM_IN_LEGEND, .help = "final rate"},
			{PARAM(DURATION, "over", struct ramp, over_ns), .flags = PARAM_IN_LEGEND | PARAM_EXCLUDE_MIN | PARAM_RAMP,
				.max = 9e18, .fallback = "60 s", .help = "time over which the rate changes from `start` to `end`"},
			PARAM_END},
		.settings_size = sizeof(struct ramp)},
	.gap = ramp_gap,
	.peak_rate = ramp_peak,
};

/* --- Two rates by chance --- */

struct mmpp {
	double low, high; /* per second */
	sim_time low_for_ns, high_for_ns;
};

/* Begins with the low rate. A change of the rate interrupts the present gap. A new gap is drawn then, which is correct
 * because the exponential distribution is memoryless. */
static sim_time mmpp_gap(const void *settings, struct arrivals_so_far *so_far, struct random_stream *stream)
{
	const struct mmpp *mmpp = settings;
	if (so_far->n == 0) {
		so_far->change_s = random_exponential(stream) * sim_time_to_s(mmpp->low_for_ns);
	}
	double now = sim_time_to_s(so_far->now), at = now;
	for (;;) {
		double next = at + random_exponential(stream) / (so_far->high ? mmpp->high : mmpp->low);
		if (next <= so_far->change_s) {
			return gap_from_s(next - now);
		}
		at = so_far->change_s;
		if (at > 1e10) {
			return SIM_NEVER;
		}
		so_far->high = !so_far->high;
		so_far->change_s = at +
			random_exponential(stream) * sim_time_to_s(so_far->high ? mmpp->high_for_ns : mmpp->low_for_ns);
	}
}

static double mmpp_peak(const void *settings, double span_s)
{
	const struct mmpp *mmpp = settings;
	return fmax(mmpp->low, mmpp->high);
}

static const struct arrival_process mmpp = {
	.plugin = {.name = "mmpp",
		.summary = "Poisson process that switches at random between a low and a high rate (Markov-modulated)",
		.params = (const struct param[]){{PARAM(RATE, "low", struct mmpp, low), .max = RATE_MAX, .fallback = "10 /s",
											 .unit = "1/s", .flags = PARAM_IN_LEGEND, .help = "initial rate"},
			{PARAM(RATE, "high", struct mmpp, high), .flags = PARAM_IN_LEGEND | PARAM_EXCLUDE_MIN, .max = RATE_MAX,
				.fallback = "1000 /s", .unit = "1/s",
				.help = "arrival rate in the second state, to which the process switches at random times"},
			{PARAM(DURATION, "low_for", struct mmpp, low_for_ns), .flags = PARAM_IN_LEGEND | PARAM_EXCLUDE_MIN,
				.max = 9e18, .fallback = "9 s",
				.help = "mean time for which the process stays at its initial rate (exponentially distributed)"},
			{PARAM(DURATION, "high_for", struct mmpp, high_for_ns), .flags = PARAM_IN_LEGEND | PARAM_EXCLUDE_MIN,
				.max = 9e18, .fallback = "1 s",
				.help = "mean time for which the process stays at the rate `high` (exponentially distributed)"},
			PARAM_END},
		.settings_size = sizeof(struct mmpp)},
	.gap = mmpp_gap,
	.peak_rate = mmpp_peak,
};

/* --- As recorded --- */

struct recorded {
	const struct csv_table *times;
	const char *column;
};

static sim_time trace_gap(const void *settings, struct arrivals_so_far *so_far, struct random_stream *stream)
{
	const struct csv_table *times = ((const struct recorded *)settings)->times;
	if (so_far->n >= times->n_rows) {
		so_far->over = true;
		return SIM_NEVER;
	}
	return gap_from_s(times->cells[so_far->n]) - so_far->now;
}

static bool trace_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct csv_table *times = ((const struct recorded *)settings)->times;
	*param = "file";
	for (size_t i = 0; i < times->n_rows; i++) {
		if (times->cells[i] > 9e9) {
			snprintf(error, 256,
				"has the time %g s in %s, which is too late; if it is a date in ms, write time_ms in the header",
				times->cells[i], row_place(times, i).text);
			return false;
		}
		if (!(times->cells[i] >= 0)) {
			snprintf(error, 256, "must contain times of at least 0 s, got %g in %s", times->cells[i],
				row_place(times, i).text);
			return false;
		}
	}
	return true;
}

static double trace_peak(const void *settings, double span_s)
{
	const struct csv_table *times = ((const struct recorded *)settings)->times;
	size_t most = 0;
	for (size_t first = 0, last = 0; times != NULL && last < times->n_rows; last++) {
		while (times->cells[last] - times->cells[first] > span_s) {
			first++;
		}
		most = last + 1 - first > most ? last + 1 - first : most;
	}
	return (double)most / span_s;
}

static const struct arrival_process trace = {
	.plugin = {.name = "trace",
		.summary = "arrival times are read from a file",
		.params =
			(const struct param[]){
				{PARAM(TABLE, "file", struct recorded, times), .flags = PARAM_REQUIRED, .unit = "s",
					.help = "a CSV file with a column of arrival times in seconds; no item arrives after the last",
					.columns = "time/timestamp/arrival/arrivaltime/date/at/any (s, date, ascending)"},
				{PARAM(STRING, "column", struct recorded, column), .flags = PARAM_NONE | PARAM_HEADING,
					.fallback = "none", .help = "heading of the column with the times; none: the column called time"},
				PARAM_END},
		.settings_size = sizeof(struct recorded),
		.finish = trace_finish},
	.gap = trace_gap,
	.peak_rate = trace_peak,
};

static const struct plugin *const arrivals[] = {
	&poisson.plugin, &regular.plugin, &burst.plugin, &ramp.plugin, &mmpp.plugin, &trace.plugin, NULL};

const struct registry arrival_registry = {
	.sort = "arrival process",
	.plural = "arrivals",
	.plugins = arrivals,
};
