/* `crh`: truth discovery. Sources that are near the estimates get more weight, and the weights give new estimates.
 *
 * The columns are the paper's items. With single numbers, a source's loss includes its losses on earlier items. A gap (NaN)
 * adds nothing to a source's loss, and has no part in an estimate. A pass reads whole rows, and then corrects the columns that
 * have gaps or classes from lists of their entries. It takes O(n dims). All memory is the scratch arena's.
 *
 * Source: Li and others, SIGMOD 2014, as implemented by Zheng and others, VLDB 2017, without their constant 1e-7. */
#include "row_kernels.h"
#include "sender_memory.h"

#include "base/sort_order.h"
#include "sim/real.h"
#include "workloads/rule_context.h"

#include <math.h>
#include <string.h>

/* The mean of equal reports may differ from them by this share, which is no loss. */
constexpr double VALUE_ROUNDING = 1e-14;
/* Losses that differ by a smaller share are equal, as those of two reports are. */
constexpr double LOSS_ROUNDING = 1e-9;
/* A weight of 1 has this many whole votes, so that rounding decides no tie. */
constexpr double VOTES_PER_WEIGHT = 1e9;

enum { DIVISOR_LARGEST, DIVISOR_SUM };

struct crh_settings {
	struct aggregator_common common;
	int64_t passes;
	int divisor;
	bool classes;
};

struct entry {
	double value;
	uint32_t row;
};

/* A column with gaps or classes. Its entries are in ascending order. */
struct listed_column {
	uint32_t k, n;
	const struct entry *entries;
};

struct discovery {
	const struct rows *rows;
	bool votes;
	struct listed_column *listed;
	uint32_t n_listed;
	double *estimates, *inverse_sds; /* by column; 0 for a column without spread */
	double *losses, *logarithms;     /* by row */
	double scale, scale_logarithm;   /* the divisor of the losses */
	double *column_weights;          /* scratch, by entry */
};

static int by_value(const void *left, const void *right)
{
	return ORDER(((const struct entry *)left)->value, ((const struct entry *)right)->value);
}

static bool has_gaps(const struct rows *rows)
{
	for (uint32_t i = 0; i < rows->n; i++) {
		if (!kernels()->are_finite(row_at(rows, i), rows->dims)) {
			return true;
		}
	}
	return false;
}

static void list_columns(struct discovery *discovery, struct arena *scratch)
{
	const struct rows *rows = discovery->rows;
	struct entry *entries = arena_array(scratch, struct entry, rows->n);
	discovery->listed = arena_array(scratch, struct listed_column, rows->dims);
	for (uint32_t k = 0; k < rows->dims; k++) {
		uint32_t n = 0;
		for (uint32_t i = 0; i < rows->n; i++) {
			entries[n] = (struct entry){row_at(rows, i)[k], i};
			n += !isnan(entries[n].value);
		}
		if (discovery->votes || n < rows->n) {
			sort_stable(entries, n, sizeof(*entries), by_value);
			discovery->listed[discovery->n_listed++] = (struct listed_column){
				k, n, memcpy(arena_array(scratch, struct entry, n + 1), entries, n * sizeof(*entries))};
		}
	}
}

/* The class with the most weight. In a tie, the class of the lowest sender wins, so that names have no effect. `weights` is by
 * entry; nullptr: all are 1. */
static double vote(const struct rows *rows, const struct listed_column *column, const double *weights)
{
	double best = 0, best_votes = -INFINITY;
	uint32_t best_sender = UINT32_MAX;
	for (uint32_t i = 0; i < column->n;) {
		const double class = column->entries[i].value;
		double votes = 0;
		uint32_t lowest = UINT32_MAX;
		for (; i < column->n && column->entries[i].value == class; i++) {
			const uint32_t sender = rows->senders[column->entries[i].row];
			votes += floor((weights != nullptr ? weights[i] : 1) * VOTES_PER_WEIGHT + 0.5);
			lowest = sender < lowest ? sender : lowest;
		}
		if (votes > best_votes || (votes == best_votes && lowest < best_sender)) {
			best = class;
			best_votes = votes;
			best_sender = lowest;
		}
	}
	return best;
}

/* Writes the median of each column, and the inverse of its standard deviation. */
static void describe(const struct rows *rows, double *medians, double *inverse_sds, struct arena *scratch)
{
	double *mean = arena_array(scratch, double, rows->dims);
	rows_median(rows, medians, scratch);
	rows_mean(rows, nullptr, mean);
	memset(inverse_sds, 0, rows->dims * sizeof(*inverse_sds));
	for (uint32_t i = 0; i < rows->n; i++) {
		kernels()->add_squares(inverse_sds, row_at(rows, i), mean, rows->dims);
	}
	for (uint32_t k = 0; k < rows->dims; k++) {
		const double sd = sqrt(inverse_sds[k] / rows->n);
		inverse_sds[k] = sd > 0 ? 1 / sd : 0;
	}
}

/* The first estimates are medians or plain votes. A column without any entry gets 0. */
static void estimate_first(const struct discovery *discovery, struct arena *scratch)
{
	if (discovery->n_listed < discovery->rows->dims) {
		describe(discovery->rows, discovery->estimates, discovery->inverse_sds, scratch);
	}
	double *values = arena_array(scratch, double, discovery->rows->n);
	for (uint32_t c = 0; c < discovery->n_listed; c++) {
		const struct listed_column *column = &discovery->listed[c];
		if (discovery->votes || column->n == 0) {
			discovery->estimates[column->k] = vote(discovery->rows, column, nullptr);
			continue;
		}
		for (uint32_t i = 0; i < column->n; i++) {
			values[i] = column->entries[i].value;
		}
		struct arena room = {};
		describe(&(struct rows){.n = column->n, .dims = 1, .values = values}, discovery->estimates + column->k,
			discovery->inverse_sds + column->k, &room);
		arena_finish(&room);
	}
}

/* A wrong class costs 1, and a number costs its squared error divided by the column's standard deviation. */
static void find_losses(const struct discovery *discovery, const struct sender_memory *earlier)
{
	const struct rows *rows = discovery->rows;
	for (uint32_t i = 0; i < rows->n; i++) {
		discovery->losses[i] = *earlier->numbers[i];
		if (!discovery->votes) {
			discovery->losses[i] += kernels()->scaled_distance2(
				row_at(rows, i), discovery->estimates, discovery->inverse_sds, VALUE_ROUNDING, rows->dims);
		}
	}
	for (uint32_t c = 0; c < discovery->n_listed && discovery->votes; c++) {
		const struct listed_column *column = &discovery->listed[c];
		for (const struct entry *entry = column->entries; entry < column->entries + column->n; entry++) {
			discovery->losses[entry->row] += entry->value != discovery->estimates[column->k];
		}
	}
}

static void find_scale(struct discovery *discovery, int divisor)
{
	discovery->scale = 0;
	for (uint32_t i = 0; i < discovery->rows->n; i++) {
		const double loss = discovery->losses[i];
		discovery->logarithms[i] = real_log(loss);
		if (divisor == DIVISOR_SUM) {
			discovery->scale += loss;
		} else if (loss > discovery->scale) {
			discovery->scale = loss;
		}
	}
	discovery->scale_logarithm = real_log(discovery->scale);
}

/* Writes the weights of the sources of n entries, or of all rows if `entries` is nullptr. A source without any loss has an
 * infinite weight, so that only such sources count. Returns the sum, or 0 if the losses are equal or have overflowed. */
static double weigh(const struct discovery *discovery, const struct entry *entries, uint32_t n, double *weights)
{
	double least = INFINITY, total = 0;
	for (uint32_t i = 0; i < n; i++) {
		const double loss = discovery->losses[entries != nullptr ? entries[i].row : i];
		least = loss < least ? loss : least;
	}
	for (uint32_t i = 0; i < n; i++) {
		const uint32_t row = entries != nullptr ? entries[i].row : i;
		weights[i] = least == 0 ? discovery->losses[row] == 0 : discovery->scale_logarithm - discovery->logarithms[row];
		total += weights[i];
	}
	const bool differ = least == 0 || least < discovery->scale * (1 - LOSS_ROUNDING);
	return differ && isfinite(total) ? total : 0;
}

/* A column keeps its estimate if none of its sources has any weight. */
static double estimate_listed(const struct discovery *discovery, const struct listed_column *column)
{
	const double total = weigh(discovery, column->entries, column->n, discovery->column_weights);
	if (total == 0) {
		return discovery->estimates[column->k];
	}
	if (discovery->votes) {
		return vote(discovery->rows, column, discovery->column_weights);
	}
	double mean = 0;
	for (uint32_t i = 0; i < column->n; i++) {
		mean += discovery->column_weights[i] / total * column->entries[i].value;
	}
	return mean;
}

/* `next` is room for the estimates. */
static void estimate_again(const struct discovery *discovery, const double *weights, double total, double *next)
{
	if (discovery->n_listed < discovery->rows->dims) {
		rows_weighted(discovery->rows, weights, total, next);
	}
	for (uint32_t c = 0; c < discovery->n_listed; c++) {
		next[discovery->listed[c].k] = estimate_listed(discovery, &discovery->listed[c]);
	}
	memcpy(discovery->estimates, next, discovery->rows->dims * sizeof(*next));
}

static void crh_aggregate(
	const void *settings, const struct rows *given, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const struct crh_settings *own = settings;
	const bool is_gapped = has_gaps(given), remembers = given->dims == 1;
	const struct rows rows = is_gapped ? rows_by_sender(given, scratch) : *given; /* gaps have no ascending order */
	struct discovery discovery = {.rows = &rows,
		.votes = own->classes || (rows.context != nullptr && rows.context->classes),
		.estimates = out,
		.inverse_sds = arena_array(scratch, double, rows.dims),
		.losses = arena_array(scratch, double, rows.n),
		.logarithms = arena_array(scratch, double, rows.n),
		.column_weights = arena_array(scratch, double, rows.n)};
	const struct sender_memory earlier = sender_memory_open(&rows, 1, remembers, scratch);
	double *weights = arena_array(scratch, double, rows.n), *next = arena_array(scratch, double, rows.dims);
	if (is_gapped || discovery.votes) {
		list_columns(&discovery, scratch);
	}
	estimate_first(&discovery, scratch);
	sender_weights_report(&rows, nullptr);
	for (int64_t pass = 0; pass < own->passes; pass++) {
		find_losses(&discovery, &earlier);
		find_scale(&discovery, own->divisor);
		const double total = weigh(&discovery, nullptr, rows.n, weights);
		if (total == 0) {
			break;
		}
		sender_weights_report(&rows, weights);
		estimate_again(&discovery, weights, total, next);
	}
	if (remembers) {
		find_losses(&discovery, &earlier);
		for (uint32_t i = 0; i < rows.n; i++) {
			*earlier.numbers[i] = isnan(discovery.losses[i]) ? (double)INFINITY : discovery.losses[i];
		}
	}
}

static const struct param params[] = {
	AGGREGATOR_PARAMS("before = nnm|arc",
		"assumed number of attackers, which must be less than half of the predictions. The aggregator itself ignores "
		"it, but the pre-aggregation steps `nnm` and `arc` use it (see `before`)"),
	{PARAM(INT, "passes", struct crh_settings, passes), RANGE(0, 1000), .fallback = "10",
		.help = "number of iterations, each of which updates the validators' weights and the estimated truth"},
	{PARAM(CHOICE, "divisor", struct crh_settings, divisor), .choices = "largest|sum", .fallback = "largest",
		.help = "how a validator's loss is normalised in its weight, -ln(loss / divisor). largest: the divisor is "
				"the largest loss of any validator; sum: it is the sum of all losses"},
	{PARAM(BOOL, "classes", struct crh_settings, classes), .fallback = "off",
		.help = "on: the values are treated as class labels, even if the workload does not declare them as such"},
	PARAM_END,
};

const struct aggregator aggregator_crh = {
	.plugin = {PLUGIN("crh", params, struct crh_settings),
		.summary =
			"CRH truth discovery: a weighted mean or vote that favours validators whose reports are close to the "
			"estimated truth. Their errors are summed over the components of a vector, or over past items for "
			"scalars (Li and others 2014)",
		.facts = "remembers items, takes classes, takes gaps in vectors, breaks ties by sender, "
				 "depends on the order of reports if classes = on",
		.finish = aggregator_finish_by_sender},
	.uses_faulty = true,
	.n_min = n_min_one,
	.aggregate_rows = crh_aggregate,
	.uses_row_at = true,
	.uses_context = true,
};
