/* `select` and `midpoint`: the rules of approximate agreement [dolev1986]. Both drop the f smallest and the f largest numbers of
 * each coordinate. Unlike the median, they bring validators closer together if liars tell them different values. */
#include "select.h"

/* Writes the mean of every `step`-th remaining number of each coordinate, from the smallest. */
static void average_every(const struct rows *rows, uint32_t n_faulty, uint64_t step, double *out, struct arena *scratch)
{
	double *column = arena_array(scratch, double, rows->n), *sorted = arena_array(scratch, double, rows->n);
	assert(rows->n > 2 * n_faulty);
	for (uint32_t k = 0; k < rows->dims; k++) {
		for (uint32_t i = 0; i < rows->n; i++) {
			column[i] = row_at(rows, i)[k];
		}
		sorted_copy(column, rows->n, sorted);
		uint32_t n_chosen = 0;
		for (uint64_t i = n_faulty; i<rows->n - n_faulty; i += step> 0 ? step : 1) {
			column[n_chosen++] = sorted[i];
		}
		out[k] = sorted_mean(column, n_chosen);
	}
}

static void select_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	average_every(
		rows, n_faulty, (uint64_t)((const struct select_settings *)settings)->stride * n_faulty, out, scratch);
}

static void midpoint_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	average_every(rows, n_faulty, rows->n - 2 * n_faulty - 1, out, scratch);
}

#define FAULTY_HELP "number f of predictions removed from each end"
#define FACTS \
	"serves approximate agreement, " \
\
	"tolerates as many liars as faulty if before = none, " \
	"treats each number alone if before = none, stays within the honest range if before = none"

static const struct param select_params[] = {
	AGGREGATOR_PARAMS(NULL, FAULTY_HELP "; 0 gives the plain mean"),
	{PARAM(INT, "stride", struct select_settings, stride), RANGE(1, 2), .fallback = "1",
		.help = "which of the remaining predictions are averaged. 1: every f-th, as in the synchronous algorithm; 2: "
				"every 2f-th, as in the asynchronous one"},
	PARAM_END,
};

const struct aggregator aggregator_select = {
	.plugin = {PLUGIN("select", select_params, struct select_settings),
		.summary = "sorts the predictions, removes the f smallest and the f largest, and averages every f-th of the "
				   "rest, as in approximate agreement (Dolev and others 1986)",
		.facts = FACTS ", removes nothing if faulty = 0", .finish = aggregator_finish},
	.uses_faulty = true,
	.n_min = n_min_majority,
	.aggregate_rows = select_rows,
	.uses_row_at = true,
};

static const struct param midpoint_params[] = {AGGREGATOR_PARAMS(NULL, FAULTY_HELP), PARAM_END};

const struct aggregator aggregator_midpoint = {
	.plugin = {PLUGIN("midpoint", midpoint_params, struct aggregator_common),
		.summary =
			"removes the f smallest and the f largest predictions, and returns the midpoint of the remaining range",
		.facts = FACTS ", is monotone if before = none", .finish = aggregator_finish},
	.uses_faulty = true,
	.n_min = n_min_majority,
	.aggregate_rows = midpoint_rows,
	.uses_row_at = true,
};
