/* `weighted-median`: by coordinate, the value with at most half of the weight on either side. A weight is the sender's
 * stake times the score. */
#include "rows.h"
#include "base/param_refuse.h"

#include <math.h>

#define ROUNDING 1e-12 /* relative: the stakes 0.1 and 0.2 balance the stake 0.3 */

struct weighted {
	double value, weight;
};

/* Keeps the values below the pivot, or those above it, and returns their number. */
static uint32_t keep_side(struct weighted *all, uint32_t n, double pivot, bool keeps_lower)
{
	uint32_t n_kept = 0;
	for (uint32_t i = 0; i < n; i++) {
		const struct weighted one = all[i];
		all[n_kept] = one;
		n_kept += keeps_lower ? one.value < pivot : one.value > pivot;
	}
	return n_kept;
}

/* If the weights up to a value are exactly half, the result is the middle between it and the next one. Equal weights
 * therefore give the median. Finds the value as quickselect does, and overwrites `all`, whose weights are above 0. */
static double weighted_median(struct weighted *all, uint32_t n, double total)
{
	const double least = total / 2 * (1 - ROUNDING), most = total / 2 * (1 + ROUNDING);
	double before = 0, next = INFINITY; /* the weight of the lower values that are gone, and the least higher one */
	for (;;) {
		assert(n > 0);
		const double pivot = all[n / 2].value;
		double below = before, up_to = before;
		for (uint32_t i = 0; i < n; i++) { /* a branch would often be mispredicted */
			below += all[i].weight * (all[i].value < pivot);
			up_to += all[i].weight * (all[i].value <= pivot);
		}
		const bool is_lower = below > before && below >= least;
		if (!is_lower && up_to > most) {
			return pivot;
		}
		n = keep_side(all, n, pivot, is_lower);
		if (is_lower) {
			next = pivot;
		} else if (up_to < least && n > 0) {
			before = up_to;
		} else {
			for (uint32_t i = 0; i < n; i++) {
				next = all[i].value < next ? all[i].value : next;
			}
			return next < INFINITY ? .5 * pivot + .5 * next : pivot;
		}
	}
}

static void aggregate_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	double *weights = arena_array(scratch, double, rows->n), total = 0;
	struct weighted *column = arena_array(scratch, struct weighted, rows->n);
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
				column[n++] = (struct weighted){row_at(rows, i)[k], weights[i]};
			}
		}
		out[k] = weighted_median(column, n, total);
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
