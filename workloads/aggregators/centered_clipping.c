/* Centred clipping: a fixed number of steps from the coordinate-wise median or from the previous result. */
#include "rows.h"

#include <math.h>
#include <string.h>

enum start { START_MEDIAN, START_PREVIOUS };

struct clipping_settings {
	struct aggregator_common common;
	double tau; /* negative: auto */
	int64_t iterations;
	int start;
};

/* Repeats the step v + (1/n) sum of (x_i - v) min(1, tau / |x_i - v|). Source: [karimireddy2021], section 4. In the
 * paper, v starts at the previous round's result (`previous`), and at 0 in the first round. By default it starts at
 * the coordinate-wise median here, since an item has no previous round. */
static void centered_clipping_aggregate(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const struct clipping_settings *own = settings;
	double *sum = arena_array(scratch, double, rows->dims);
	double *unit = arena_array(scratch, double, rows->dims);
	if (own->start == START_MEDIAN) {
		rows_median(rows, out, scratch);
	} else if (rows->previous != NULL) {
		memcpy(out, rows->previous, rows->dims * sizeof(*out));
	} else {
		memset(out, 0, rows->dims * sizeof(*out));
	}
	const double tau = own->tau > 0 ? own->tau : rows_median_distance(rows, out, scratch);
	for (int64_t step = 0; step < own->iterations; step++) {
		memset(sum, 0, rows->dims * sizeof(*sum));
		for (uint32_t i = 0; i < rows->n; i++) {
			const double *row = row_at(rows, i);
			double distance = row_direction(out, row, rows->dims, unit);
			for (uint32_t k = 0; k < rows->dims; k++) {
				sum[k] += (distance <= tau ? row[k] - out[k] : tau * unit[k]) / rows->n;
			}
		}
		for (uint32_t k = 0; k < rows->dims; k++) {
			out[k] += sum[k];
		}
	}
}

static const struct param clipping_params[] = {
	AGGREGATOR_PARAMS("before = nnm|arc",
		"assumed number of attackers, which must be less than half of the predictions. The aggregator itself ignores "
		"it, but the pre-aggregation steps `nnm` and `arc` use it (see `before`)"),
	{PARAM(REAL, "tau", struct clipping_settings, tau), .flags = PARAM_IN_LEGEND | PARAM_EXCLUDE_MIN | PARAM_AUTO,
		.max = 1e300, .fallback = "auto", .facts = "clips to a radius",
		.help = "clipping radius, in the predictions' unit. A prediction that is farther from the current estimate "
				"is treated as if it were at this distance. auto: the median distance of the predictions from the "
				"initial estimate, so that the radius follows their spread"},
	{PARAM(INT, "iterations", struct clipping_settings, iterations), RANGE(1, 1000000), .fallback = "3",
		.help = "number of iterations"},
	{PARAM(CHOICE, "start", struct clipping_settings, start), .choices = "median|previous", .fallback = "median",
		.help = "initial estimate. median: the coordinate-wise median; previous: the previous round's aggregate in "
				"`fltrain`, the validator's own value with the protocol `exchange`, and 0 in all other cases"},
	PARAM_END,
};

const struct aggregator aggregator_centered_clipping = {
	.plugin = {PLUGIN("centered-clipping", clipping_params, struct clipping_settings),
		.summary =
			"repeatedly moves an estimate by the mean of its differences to the predictions, after clipping each "
			"difference to the radius `tau` (Karimireddy and others 2021)",
		.facts = "remembers items if start = previous, has a radius", .finish = aggregator_finish},
	.uses_faulty = true,
	.n_min = n_min_one,
	.aggregate_rows = centered_clipping_aggregate,
	.uses_row_at = true,
};
