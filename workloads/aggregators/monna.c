/* `monna`: the mean of the n - f rows nearest to a trusted row, itself included.
 *
 * Source: [farhadkhani2023] (there MoNNA, with momentum at each participant). In the paper each participant trusts its
 * own row and computes a value of its own. Replicas must agree on one value, and therefore trust the same participant,
 * which the settings name. If its row is missing, the coordinate-wise median takes its place. In an exchange of values,
 * each validator trusts itself. Of equally distant rows, the later one is removed. */
#include "row_kernels.h"

#include <inttypes.h>
#include <string.h>

struct monna_settings {
	struct aggregator_common common;
	int64_t trusted; /* a participant. The laboratory resolves `auto` for each run; otherwise it is the first */
};

/* A bucket may contain lies, so the centre is the participant's row from before any bucketing. */
static void find_centre(const struct rows *rows, int64_t trusted, double *centre, struct arena *scratch)
{
	const struct rows *single = rows;
	while (single->unbucketed != NULL) {
		single = single->unbucketed;
	}
	for (uint32_t i = 0; i < single->n; i++) {
		if (single->senders[i] == trusted) {
			memcpy(centre, row_at(single, i), rows->dims * sizeof(*centre));
			return;
		}
	}
	rows_median(rows, centre, scratch);
}

static void aggregate_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const struct monna_settings *own = settings;
	struct near_row *order = arena_array(scratch, struct near_row, rows->n);
	bool *taken = arena_array(scratch, bool, rows->n);
	double *centre = arena_array(scratch, double, rows->dims);
	find_centre(rows, own->trusted == PARAM_AUTO_VALUE ? 0 : own->trusted, centre, scratch);
	double *distances = arena_array(scratch, double, rows->n);
	kernels()->distances_from(centre, rows_starts(rows, scratch), rows->n, rows->dims, distances);
	for (uint32_t i = 0; i < rows->n; i++) {
		order[i] = (struct near_row){distances[i], rows->index[i], i};
	}
	near_rows_sort(order, rows->n);
	const double farthest = order[rows->n - n_faulty - 1].distance2;
	for (uint32_t i = 0; i < rows->n; i++) {
		if (distances_are_tied(order[i].distance2, farthest)) {
			order[i].distance2 = farthest;
		}
	}
	near_rows_sort(order, rows->n);
	for (uint32_t i = 0; i < rows->n - n_faulty; i++) {
		taken[order[i].row] = true;
	}
	rows_mean(rows, taken, out);
}

static const struct param params[] = {
	AGGREGATOR_PARAMS(NULL,
		"number f of predictions to leave out, starting with the farthest from the trusted one; 0 gives the "
		"plain mean"),
	{PARAM(INT, "trusted", struct monna_settings, trusted), .flags = PARAM_AUTO, .unit = "validator",
		.max = SIM_NODES_MAX, .fallback = "auto", .facts = "trusts a validator",
		.when = "the protocol offers shared reports",
		.help = "index of the trusted validator or, in `synod eval`, of the trusted row, starting at 0. If its "
				"prediction is missing, the median is used instead. auto: the first validator that does not attack in "
				"the run, or the first row"},
	PARAM_END,
};

const struct aggregator aggregator_monna = {
	.plugin = {PLUGIN("monna", params, struct monna_settings),
		.summary = "mean of the n - f predictions nearest to that of a trusted validator, where f is `faulty` "
				   "(Farhadkhani and others 2023)",
		.facts = "has breakdown point faulty, depends on the order of reports, removes nothing if faulty = 0",
		.finish = aggregator_finish},
	.uses_faulty = true,
	.n_min = n_min_majority,
	.aggregate_rows = aggregate_rows,
	.uses_row_at = true,
};
