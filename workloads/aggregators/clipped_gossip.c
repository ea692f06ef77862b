/* `clipped-gossip`: a validator moves from its own value towards those of its peers, each of which counts as at most tau away.
 *
 * Source: [he2022]. The exchange of values gives the own value as `previous`, and the weights of the links as scores. */
#include "rows.h"

#include <string.h>

struct clipped_gossip {
	struct aggregator_common common;
	double tau; /* negative: auto */
};

/* A validator without a value of its own starts from the median. */
static void aggregate_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	double *step = arena_array(scratch, double, rows->dims), *unit = arena_array(scratch, double, rows->dims);
	double total = 0;
	if (rows->previous != NULL) {
		memcpy(out, rows->previous, rows->dims * sizeof(*out));
	} else {
		rows_median(rows, out, scratch);
	}
	const struct clipped_gossip *own = settings;
	const double tau = own->tau > 0 ? own->tau : rows_median_distance(rows, out, scratch);
	for (uint32_t i = 0; i < rows->n; i++) {
		const double *row = row_at(rows, i), distance = row_direction(out, row, rows->dims, unit);
		for (uint32_t k = 0; k < rows->dims; k++) {
			step[k] += rows->scores[i] * (distance <= tau ? row[k] - out[k] : tau * unit[k]);
		}
		total += rows->scores[i];
	}
	for (uint32_t k = 0; k < rows->dims && total > 0; k++) {
		out[k] += step[k] / total;
	}
}

static const struct param params[] = {
	AGGREGATOR_PARAMS("before = nnm|arc",
		"assumed number of attackers, which must be less than half of the predictions. The aggregator itself ignores "
		"it, but the pre-aggregation steps `nnm` and `arc` use it (see `before`)"),
	{PARAM(REAL, "tau", struct clipped_gossip, tau), .flags = PARAM_IN_LEGEND | PARAM_EXCLUDE_MIN | PARAM_AUTO,
		.max = 1e300, .fallback = "auto", .facts = "clips to a radius",
		.help = "clipping radius, in the predictions' unit: a peer's value that is farther from the validator's own "
				"is treated as if it were at this Euclidean distance. If there is no own value, as in `synod eval`, "
				"distances are measured from the median. auto: the median of these distances, including the "
				"validator's own distance of 0"},
	PARAM_END,
};

const struct aggregator aggregator_clipped_gossip = {
	.plugin = {PLUGIN("clipped-gossip", params, struct clipped_gossip),
		.summary = "moves a validator's own value by the weighted mean of its differences to the peers' values, after "
				   "clipping each difference to the radius `tau` (He and others 2022)",
		.facts = "needs an exchange", .finish = aggregator_finish},
	.uses_faulty = true,
	.n_min = n_min_one,
	.aggregate_rows = aggregate_rows,
	.uses_row_at = true,
};
