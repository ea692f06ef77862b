#include "workloads/monitor.h"

#include "workloads/rule_calls.h"
#include "workloads/builtin.h"

#include "sim/real.h"

#include <math.h>
#include <string.h>

/* State of every monitor: number of values learned from, their mean, and the sum of squared deviations. The
 * monitor's own state follows. */
enum { LEARNED, MEAN, SQUARES, OWN };

#define DEVIATION_MAX 1000.0

size_t monitor_size(const struct plugin_value *monitor)
{
	return monitor->plugin == NULL ? 0 : OWN + ((const struct monitor *)(const void *)monitor->plugin)->size;
}

/* Welford, Technometrics 4(3), 1962. */
static void learn(double *series, double value)
{
	double by = value - series[MEAN];
	series[LEARNED]++;
	series[MEAN] += by / series[LEARNED];
	series[SQUARES] += by * (value - series[MEAN]);
}

void note_monitor_call(const struct outside *outside, const struct plugin_value *monitor, const double *series)
{
	if (outside != NULL && outside->calls != NULL) {
		outside->calls->monitor |= series[LEARNED] >= (double)((const struct monitor_common *)monitor->settings)->learn;
	}
}

bool monitor_see(const struct plugin_value *value, double number, double *series)
{
	const struct monitor *monitor = (const void *)value->plugin;
	const struct monitor_common *common = value->settings;
	if (series[LEARNED] < (double)common->learn) {
		learn(series, number);
		if (monitor
				->needs_past) { /* in their own standard deviations, these numbers have the mean 0 and the variance 1 */
			monitor->see(value->settings, (int64_t)series[LEARNED] % 2 == 0 ? 1 : -1, series + OWN);
		}
		return false;
	}
	double by = number - series[MEAN], sd = sqrt(series[SQUARES] / (series[LEARNED] - 1));
	double deviation = by == 0 ? 0 : by / sd; /* infinite if all earlier numbers were equal */
	deviation = deviation > DEVIATION_MAX ? DEVIATION_MAX : deviation < -DEVIATION_MAX ? -DEVIATION_MAX : deviation;
	bool changed = monitor->see(value->settings, deviation, series + OWN);
	if (changed) {
		memset(series, 0, monitor_size(value) * sizeof(*series));
	}
	return changed;
}

struct sums {
	struct monitor_common common;
	double slack, threshold;
};

/* Two-sided tabular CUSUM: [page1954].
 *
 * With slack k and threshold h, a series without a change gives a false alarm every (e^(2kb) - 2kb - 1) / (4 k^2)
 * numbers on average, where b = h + 1.166 (Siegmund, Sequential Analysis, 1985). For k = .5 and h = 5 these are 469
 * numbers. */
static bool cusum_see(const void *settings, double deviation, double *state)
{
	const struct sums *own = settings;
	double up = state[0] + deviation - own->slack, down = state[1] - deviation - own->slack;
	state[0] = up > 0 ? up : 0;
	state[1] = down > 0 ? down : 0;
	return state[0] > own->threshold || state[1] > own->threshold;
}

/* Page's two-sided test against the running mean: [hinkley1971]. The form is that of Gama, Zliobaite, Bifet,
 * Pechenizkiy, Bouchachia, ACM Computing Surveys 46(4), 2014, 3.2.1. */
static bool page_hinkley_see(const void *settings, double deviation, double *state)
{
	const struct sums *own = settings;
	enum { N, SUM, UP, UP_LEAST, DOWN, DOWN_LEAST };
	state[N]++;
	state[SUM] += deviation;
	double by = deviation - state[SUM] / state[N];
	state[UP] += by - own->slack;
	state[DOWN] += -by - own->slack;
	state[UP_LEAST] = state[UP] < state[UP_LEAST] ? state[UP] : state[UP_LEAST];
	state[DOWN_LEAST] = state[DOWN] < state[DOWN_LEAST] ? state[DOWN] : state[DOWN_LEAST];
	return state[UP] - state[UP_LEAST] > own->threshold || state[DOWN] - state[DOWN_LEAST] > own->threshold;
}

/* ADWIN2: [bifet2007].
 *
 * The window consists of buckets of 1, 2, 4, ... numbers, up to BUCKETS of each size. When there is one more, two of
 * them are merged into one of the next size. A change is detected if the means of two parts of the window differ by
 * more than chance allows. Numbers must be in [0, 1], so that deviations of up to 4 sd on either side are scaled to
 * this range.
 *
 * Departs from the paper: a change is an alarm, after which the monitor begins anew. */
#define BUCKETS 5
#define SIZES 20 /* 5 million numbers; older ones are discarded */
#define REACH 4.0

struct adwin {
	struct monitor_common common;
	double confidence;
};

/* By size: the number of buckets, and the sum of each, oldest first. */
struct window {
	double n[SIZES];
	double sums[SIZES][BUCKETS + 1], squares[SIZES][BUCKETS + 1];
};

static void push(struct window *window, size_t size, double sum, double squares)
{
	size_t n = (size_t)window->n[size];
	window->sums[size][n] = sum;
	window->squares[size][n] = squares;
	window->n[size]++;
	if (n < BUCKETS) {
		return;
	}
	double *sums = window->sums[size], *all = window->squares[size];
	double two = sums[0] + sums[1], two_squares = all[0] + all[1];
	memmove(sums, sums + 2, (BUCKETS - 1) * sizeof(*sums));
	memmove(all, all + 2, (BUCKETS - 1) * sizeof(*all));
	sums[BUCKETS - 1] = sums[BUCKETS] = all[BUCKETS - 1] = all[BUCKETS] = 0;
	window->n[size] -= 2;
	if (size + 1 < SIZES) {
		push(window, size + 1, two, two_squares);
	}
}

/* Uses the bound of theorem 3.1 with the variance, and delta' = delta / ln n as the paper recommends. */
static bool adwin_see(const void *settings, double deviation, double *state)
{
	struct window *window = (struct window *)(void *)state;
	double number = (fmax(-REACH, fmin(REACH, deviation)) + REACH) / (2 * REACH);
	push(window, 0, number, number * number);
	double n = 0, sum = 0, squares = 0;
	for (size_t size = 0; size < SIZES; size++) {
		for (size_t i = 0; i < (size_t)window->n[size]; i++) {
			n += (double)(UINT64_C(1) << size);
			sum += window->sums[size][i];
			squares += window->squares[size][i];
		}
	}
	if (n < 10) {
		return false;
	}
	double variance = fmax(0, squares / n - sum / n * (sum / n));
	double chance = real_log(2 * real_log(n) / ((const struct adwin *)settings)->confidence);
	double n_old = 0, sum_old = 0;
	for (size_t size = SIZES; size-- > 0;) {
		for (size_t i = 0; i < (size_t)window->n[size]; i++) {
			n_old += (double)(UINT64_C(1) << size);
			sum_old += window->sums[size][i];
			if (n_old >= n) {
				return false;
			}
			double inverse = 1 / n_old + 1 / (n - n_old); /* 1 / m, m half their harmonic mean */
			double most = sqrt(2 * inverse * variance * chance) + 2 * inverse / 3 * chance;
			if (fabs(sum_old / n_old - (sum - sum_old) / (n - n_old)) > most) {
				return true;
			}
		}
	}
	return false;
}

#define LEARN_PARAM \
	{ \
		PARAM(INT, "learn", struct monitor_common, learn), RANGE(2, 1e9), \
			.fallback = "50", .unit = "items", \
			.help = "number of initial values from which the monitor learns the normal level" \
	}
#define SUMS_PARAMS(threshold_) \
	LEARN_PARAM, \
		{PARAM(REAL, "slack", struct sums, slack), .max = 1000, .fallback = "0.5", .unit = "sd", \
			.help = "deviation that is tolerated in each value without being accumulated, in standard deviations. " \
					"Set it to half of the shift that you want to detect"}, \
	{ \
		PARAM(REAL, "threshold", struct sums, threshold), \
			.flags = PARAM_EXCLUDE_MIN, .max = 1e6, .fallback = threshold_, .unit = "sd", \
			.help = "accumulated deviation at which an alarm is raised, in standard deviations" \
	}

static const struct param sums_params[] = {SUMS_PARAMS("12"), PARAM_END};

static const struct param adwin_params[] = {
	LEARN_PARAM,
	{PARAM(REAL, "confidence", struct adwin, confidence), .flags = PARAM_EXCLUDE_MIN, .max = 1, .fallback = "0.002",
		.help = "probability of a false alarm each time that two parts of the window are compared"},
	PARAM_END,
};

static const struct monitor page_hinkley = {
	.plugin = {PLUGIN("page-hinkley", sums_params, struct sums),
		.summary = "Page-Hinkley test: raises an alarm when the accumulated deviation from the running mean exceeds a "
				   "threshold",
		.facts = "assumes a steady level"},
	.size = 6,
	.see = page_hinkley_see,
	.needs_past = true,
};

static const struct monitor cusum = {
	.plugin = {PLUGIN("cusum", sums_params, struct sums),
		.summary =
			"CUSUM test: raises an alarm when the accumulated deviation from the initial level exceeds a threshold",
		.facts = "assumes a steady level"},
	.size = 2,
	.see = cusum_see,
};

static const struct monitor adwin = {
	.plugin = {PLUGIN("adwin", adwin_params, struct adwin),
		.summary = "ADWIN (adaptive windowing): raises an alarm when the means of the older and the newer part of a "
				   "window differ significantly"},
	.size = sizeof(struct window) / sizeof(double),
	.see = adwin_see,
	.needs_past = true,
};

const struct plugin *const builtin_monitors[] = {&page_hinkley.plugin, &cusum.plugin, &adwin.plugin, NULL};
