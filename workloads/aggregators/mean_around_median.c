/* `mean-around-median`: by coordinate, the mean of the n - f values nearest the median.
 *
 * Source: [xie2018] (there MeaMed). If two values are equally far from the median, the later one is removed. A choice
 * by value would bias the result for rounded readings. */
#include "synod/aggregator.h"

#include <math.h>

/* Distances that differ by less than this share are tied, such as those from 20.1 to 20.0 and to 20.2. */
#define ROUNDING 1e-9

static uint32_t n_min(const void *settings, uint32_t n_faulty)
{
	return 2 * n_faulty + 1;
}

/* Replaces the last arrival of either value with NaN, and returns its value. */
static double remove_latest(const struct rows *rows, double *column, double low, double high)
{
	uint32_t latest = rows->n;
	for (uint32_t i = 0; i < rows->n; i++) {
		const bool is_tied = column[i] == low || column[i] == high;
		if (is_tied && (latest == rows->n || rows->index[i] > rows->index[latest])) {
			latest = i;
		}
	}
	assert(latest < rows->n);
	const double value = column[latest];
	column[latest] = NAN;
	return value;
}

/* In sorted order, the values nearest to a point are adjacent. Removes the farther of the two ends, f times. */
static double mean_around_median(const struct rows *rows, double *column, const double *sorted, uint32_t n_faulty)
{
	double median = sorted_median(sorted, rows->n);
	uint32_t first = 0, end = rows->n;
	for (uint32_t i = 0; i < n_faulty; i++) {
		const double low = sorted[first], high = sorted[end - 1];
		bool removes_low = median - low >= high - median;
		if (low < high && fabs((median - low) / (high - median) - 1) <= ROUNDING) {
			removes_low = remove_latest(rows, column, low, high) == low;
		}
		if (removes_low) {
			first++;
		} else {
			end--;
		}
	}
	return sorted_mean(sorted + first, end - first);
}

static void aggregate_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	double *column = arena_array(scratch, double, 2 * (size_t)rows->n), *sorted = column + rows->n;
	for (uint32_t k = 0; k < rows->dims; k++) {
		for (uint32_t i = 0; i < rows->n; i++) {
			column[i] = row_at(rows, i)[k];
		}
		sorted_copy(column, rows->n, sorted);
		out[k] = mean_around_median(rows, column, sorted, n_faulty);
	}
}

static const struct param params[] = {
	AGGREGATOR_PARAMS(NULL, "number f of predictions farthest from the median to leave out; 0 gives the plain mean"),
	PARAM_END,
};

const struct aggregator aggregator_mean_around_median = {
	.plugin = {PLUGIN("mean-around-median", params, struct aggregator_common),
		.summary = "mean of the n - f predictions nearest to the median, where f is `faulty` (Xie and others 2018)",
		.facts =
			"has breakdown point faulty, treats each number alone if before = none, removes nothing if faulty = 0, depends on the order of reports",
		.finish = aggregator_finish},
	.uses_faulty = true,
	.n_min = n_min,
	.aggregate_rows = aggregate_rows,
};
