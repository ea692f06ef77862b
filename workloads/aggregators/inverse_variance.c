/* `inverse-variance`: the mean, weighted by the inverse of the claimed variances. */
#include "rows.h"

#include <math.h>

struct inverse_variance_settings {
	struct aggregator_common common;
	double cap;
};

/* The median of the claimed standard deviations; 0: none is claimed. */
static double median_confidence(const struct rows *rows, struct arena *scratch)
{
	double *confidence = arena_array(scratch, double, rows->n);
	uint32_t n = 0;
	for (uint32_t i = 0; i < rows->n; i++) {
		if (rows->confidence[i] > 0) {
			confidence[n++] = rows->confidence[i];
		}
	}
	return n > 0 ? median_in_place(confidence, n) : 0;
}

/* The sum of w x over the sum of w, with w = 1/sd^2. Of all combinations of independent unbiased estimates this one has
 * the least variance ([cochran1937]).
 *
 * Departs from the source: a weight is at most `cap` times the weight of the median claim, since a false claim costs a
 * liar nothing. Predictions without a claim get the weight of the median claim. Weights are relative to it, so that
 * none overflows. */
static void inverse_variance_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const struct inverse_variance_settings *own = settings;
	double middle = rows->confidence ? median_confidence(rows, scratch) : 0, total = 0;
	if (middle == 0) {
		rows_mean(rows, NULL, out);
		return;
	}
	double *weights = arena_array(scratch, double, rows->n);
	for (uint32_t i = 0; i < rows->n; i++) {
		double confidence = rows->confidence[i] > 0 ? rows->confidence[i] : middle;
		double ratio = middle / confidence;
		weights[i] = fmin(ratio * ratio, own->cap);
		total += weights[i];
	}
	rows_weighted(rows, weights, total, out);
}

static const struct param params[] = {
	AGGREGATOR_PARAMS("before = nnm|arc",
		"assumed number of attackers, which must be less than half of the predictions. The aggregator itself ignores "
		"it, but the pre-aggregation steps `nnm` and `arc` use it (see `before`)"),
	{PARAM(REAL, "cap", struct inverse_variance_settings, cap), RANGE(1, 1e300), .fallback = "4",
		.help = "upper limit of a weight, as a multiple of the median weight. It limits the influence of attackers "
				"that claim to be very precise"},
	PARAM_END,
};

const struct aggregator aggregator_inverse_variance = {
	.plugin = {PLUGIN("inverse-variance", params, struct inverse_variance_settings),
		.summary =
			"mean with weights 1/sd^2, where sd is the standard deviation that a validator claims for its "
			"prediction (Cochran 1937). The weights are capped. If validators claim no sd, this is the plain mean",
		.when = "a part offers confidence",
		.facts =
			"weighs by confidence, has breakdown point 0, reads confidence, treats each number alone if before = none",
		.finish = aggregator_finish},
	.uses_faulty = true,
	.n_min = n_min_one,
	.aggregate_rows = inverse_variance_rows,
};
