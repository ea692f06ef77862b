/* `weighted-median`: by coordinate, the value with at most half of the weight on either side. A weight is the sender's
 * stake times the score. */
#include "rows.h"
#include "base/param_refuse.h"

#define ROUNDING 1e-12 /* relative: the stakes 0.1 and 0.2 balance the stake 0.3 */

/* If the weights up to a value are exactly half, the result is the middle between it and the next one. Equal weights
 * therefore give the median. `order` has the n rows whose weight is above 0, and their values as distances. */
static double weighted_median(struct near_row *order, uint32_t n, const double *weights, double total)
{
	double below = 0;
	near_rows_sort(order, n);
	for (uint32_t i = 0; i + 1 < n; i++) {
		below += weights[order[i].row];
		if (below > total / 2 * (1 + ROUNDING)) {
			return order[i].distance2;
		}
		if (below >= total / 2 * (1 - ROUNDING)) {
			return .5 * order[i].distance2 + .5 * order[i + 1].distance2;
		}
	}
	return order[n - 1].distance2;
}

static void aggregate_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	double *weights = arena_array(scratch, double, rows->n), total = 0;
	struct near_row *order = arena_array(scratch, struct near_row, rows->n);
	for (uint32_t i = 0; i < rows->n; i++) {
		weights[i] = stake_of(&rows->stakes, rows->senders[i]) * rows->scores[i];
		total += weights[i];
	}
	if (!(total > 0)) {
		rows_median(rows, out, scratch);
		return;
	}
	for (uint32_t k = 0; k < rows->dims; k++) {
		uint32_t n = 0;
		for (uint32_t i = 0; i < rows->n; i++) {
			if (weights[i] > 0) {
				order[n++] = (struct near_row){row_at(rows, i)[k], i, i};
			}
		}
		out[k] = weighted_median(order, n, weights, total);
	}
}

bool aggregator_finish_by_sender(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct aggregator_common *common = settings;
	for (int chain = common->before; chain != MIXING_NONE; chain = mixing_rest(chain)) {
		if (mixing_first(chain) == MIXING_BUCKETING) {
			return param_refuse("before", param, error,
				"cannot be bucketing, since this aggregator needs the sender of each prediction");
		}
	}
	return aggregator_finish(settings, shape, param, error);
}

static const struct param params[] = {
	AGGREGATOR_PARAMS("before = nnm|arc",
		"assumed number of attackers, which must be less than half of the predictions. The aggregator itself ignores "
		"it, but the pre-aggregation steps `nnm` and `arc` use it (see `before`)"),
	PARAM_END,
};

const struct aggregator aggregator_weighted_median = {
	.plugin = {PLUGIN("weighted-median", params, struct aggregator_common),
		.summary =
			"median in which each prediction is weighted by its sender's stake times its score; the plain median "
			"if all these weights are 0",
		.facts =
			"tolerates less than half of the stake if before = none, "
			"treats each number alone if before = none, weighs by stake, stays within the honest range if before = none, "
			"is monotone if before = none",
		.finish = aggregator_finish_by_sender},
	.uses_faulty = true,
	.n_min = n_min_one,
	.aggregate_rows = aggregate_rows,
};
