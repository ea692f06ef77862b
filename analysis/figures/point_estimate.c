#include "point_estimate.h"

#include "base/memory.h"
#include "statistics/estimates.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static bool is_of_runs(const struct quantity *quantity)
{
	return quantity->of != NULL && strcmp(quantity->of, SHARE_OF_RUNS) == 0;
}

static bool all_yes_or_no(const double *values, size_t n)
{
	size_t i = 0;
	while (i < n && (values[i] == 0 || values[i] == 1)) {
		i++;
	}
	return i == n;
}

struct interval mean_at(
	const struct layout *layout, const double *values, const struct quantity *quantity, const size_t place[AXIS_N])
{
	size_t n_rows;
	layout_rows(layout, place[AXIS_X], &n_rows);
	double *sample = memory_zeroed(n_rows, sizeof(*sample));
	size_t n = layout_values(layout, values, place, sample);
	struct interval interval = {0};
	if (n > 0 && is_of_runs(quantity) && all_yes_or_no(sample, n)) {
		struct tally tally = {0, n};
		for (size_t i = 0; i < n; i++) {
			tally.k += sample[i] == 1;
		}
		interval = share_wilson(tally, .95);
	} else if (n > 0 && quantity->share) {
		interval = stats_share_interval(sample, n, .95);
		if (interval.mean <= 0 || interval.mean >= 1) {
			/* All runs are equal. The bound for the number of runs with another share would fill the panel. */
			interval.low = interval.high = NAN;
		}
	} else if (n > 0) {
		interval = stats_t_interval(sample, n);
	}
	free(sample);
	interval.mean *= quantity->scale;
	interval.low *= quantity->scale;
	interval.high *= quantity->scale;
	return interval;
}

size_t runs_at(const struct layout *layout, const double *values, const struct quantity *quantity,
	const size_t place[AXIS_N], double out[FEW_RUNS])
{
	size_t n_rows;
	layout_rows(layout, place[AXIS_X], &n_rows);
	double *sample = memory_zeroed(n_rows, sizeof(*sample));
	size_t n = layout_values(layout, values, place, sample);
	n = n <= FEW_RUNS ? n : 0;
	for (size_t i = 0; i < n; i++) {
		out[i] = sample[i] * quantity->scale;
	}
	free(sample);
	return n;
}

const char *mean_words(const struct quantity *quantity)
{
	return is_of_runs(quantity) ? "Wilson" : quantity->share ? "Student's t on the logit" : "Student's t";
}
