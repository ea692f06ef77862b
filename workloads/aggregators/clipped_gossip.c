/* `clipped-gossip`: a validator moves from its own value towards those of its peers, each of which counts as at most tau away.
 *
 * Source: [he2022]. The exchange of values gives the own value as `previous`, and the weights of the links as scores. */
#include "rows.h"

#include <string.h>

struct clipped_gossip {
	struct aggregator_common common;
	double tau;
};

/* A validator without a value of its own starts from the median. */
static void aggregate_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const double tau = ((const struct clipped_gossip *)settings)->tau;
	double *step = arena_array(scratch, double, rows->dims), *unit = arena_array(scratch, double, rows->dims);
	double total = 0;
	if (rows->previous != NULL) {
		memcpy(out, rows->previous, rows->dims * sizeof(*out));
	} else {
		rows_median(rows, out, scratch);
	}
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
	AGGREGATOR_PARAMS(
		"before = nnm|arc", "number of attackers, less than half of the predictions; used only with nnm and arc"),
	{PARAM(REAL, "tau", struct clipped_gossip, tau), .flags = PARAM_IN_LEGEND | PARAM_EXCLUDE_MIN, .max = 1e300,
		.fallback = "1", .facts = "clips to a radius",
		.help = "largest Euclidean distance at which a peer's value has its full effect, in the predictions' unit; "
				"without an own value, as in `synod eval`, distances count from the median"},
	PARAM_END,
};

const struct aggregator aggregator_clipped_gossip = {
	.plugin = {PLUGIN("clipped-gossip", params, struct clipped_gossip),
		.summary =
			"adds to the own value the weighted differences to the peers' values, each shortened to `tau` (He and "
			"others 2022)",
		.facts = "needs an exchange", .finish = aggregator_finish},
	.uses_faulty = true,
	.n_min = n_min_one,
	.aggregate_rows = aggregate_rows,
	.uses_row_at = true,
};
