/* Krum, multi-Krum and Bulyan: rules that select the rows closest to their nearest neighbours. */
#include "krum.h"
#include "row_kernels.h"
#include "base/param_refuse.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

/* The distances of each row to the remaining rows. They are sorted once, for repeated selections. */
struct neighbourhood {
	const struct rows *rows;
	struct distances distances;
	double *sorted; /* see distances_sorted */
	bool *gone;
	uint32_t n_left;
	double *scores;
};

static struct neighbourhood neighbourhood_make(const struct rows *rows, struct arena *scratch)
{
	struct neighbourhood hood = {.rows = rows, .distances = rows_distances(rows, scratch), .n_left = rows->n};
	hood.sorted = distances_sorted(&hood.distances, rows->n, scratch);
	hood.gone = arena_array(scratch, bool, rows->n);
	hood.scores = arena_array(scratch, double, hood.distances.stride);
	return hood;
}

/* A row's score is the sum of the squared distances to its n - f - 2 nearest remaining neighbours, nearest first. The
 * row's own 0 comes before them. As in Flower, at least one neighbour counts, since Bulyan's last selection for f = 1
 * would otherwise take any row.
 *
 * Departs from [blanchard2017]: with fewer than its 2f + 3 rows, f neighbours count. Each of f attackers then has an honest
 * neighbour, so that identical attackers do not get the score 0, and each honest row still has f honest neighbours. */
static void krum_score(struct neighbourhood *hood, uint32_t n_faulty)
{
	uint32_t n = hood->rows->n, n_nearest = 0;
	assert(hood->n_left > 2 * n_faulty);
	if (n_faulty > 0 && n < 2 * n_faulty + 3) {
		n_nearest = n_faulty;
	} else if (hood->n_left > n_faulty + 2) {
		n_nearest = hood->n_left - n_faulty - 2;
	} else if (hood->n_left > 1) {
		n_nearest = 1;
	}
	for (uint32_t first = 0; first < n; first += STRIP_WIDTH) {
		kernels()->sum_strip(strip_of(hood->sorted, n, first) + STRIP_WIDTH, n_nearest, hood->scores + first);
	}
}

/* Takes the remaining row with the smallest score; of equal scores the first. */
static uint32_t krum_take(struct neighbourhood *hood)
{
	const uint32_t *index = hood->rows->index;
	uint32_t best = 0;
	assert(hood->n_left > 0);
	while (hood->gone[best]) {
		best++;
	}
	double least = hood->scores[best];
	for (uint32_t i = best + 1; i < hood->rows->n; i++) {
		double score = hood->scores[i];
		if (score <= least && !hood->gone[i] && (score < least || index[i] < index[best])) {
			best = i;
			least = score;
		}
	}
	hood->gone[best] = true;
	hood->n_left--;
	return best;
}

/* The row that was just taken is no neighbour in later scores. */
static void neighbourhood_forget(struct neighbourhood *hood, uint32_t row)
{
	const double *distances = hood->distances.at + row * hood->distances.stride;
	uint32_t n = hood->rows->n;
	for (uint32_t first = 0; first < n; first += STRIP_WIDTH) {
		kernels()->remove_from_strip(strip_of(hood->sorted, n, first), hood->n_left + 1, distances + first);
	}
}

static uint32_t krum_n_min(const void *settings, uint32_t n_faulty)
{
	return 2 * n_faulty + 3;
}

static void krum_aggregate(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	struct neighbourhood hood = neighbourhood_make(rows, scratch);
	krum_score(&hood, n_faulty);
	memcpy(out, row_at(rows, krum_take(&hood)), rows->dims * sizeof(*out));
}

static const struct param krum_params[] = {
	AGGREGATOR_PARAMS(NULL, "assumed number f of attackers among the n predictions, where n must be at least 2f + 3"),
	PARAM_END,
};

const struct aggregator aggregator_krum = {
	.plugin = {PLUGIN("krum", krum_params, struct aggregator_common),
		.summary = "selects the prediction that is closest to its n - f - 2 nearest neighbours, where f is `faulty` "
				   "(Blanchard and others 2017)",
		.facts = "has breakdown point faulty, depends on the order of reports, "
				 "prepares the honest reports once if before = none",
		.finish = aggregator_finish},
	.uses_faulty = true,
	.runs_on_majority = true,
	.n_min = krum_n_min,
	.aggregate_rows = krum_aggregate,
	.uses_row_at = true,
};

bool aggregator_is_plain_krum(const struct plugin_value *aggregator)
{
	const struct aggregator_common *common = aggregator->settings;
	return aggregator->plugin == &aggregator_krum.plugin && common->before == MIXING_NONE;
}

#define ROUGH_COLUMNS 2048
#define EXACT_COLUMNS 120
/* Floats round each positive term of a sum of ROUGH_COLUMNS at most 147 times by 2^-24 (base/kernels.h), which is 8.8e-6. */
#define ROUGH_ERROR 2e-5

static const double *scores_of(struct distances distances, uint32_t n, uint32_t n_faulty, struct arena *scratch)
{
	struct neighbourhood hood = {.rows = &(struct rows){.n = n}, .n_left = n};
	hood.sorted = distances_sorted(&distances, n, scratch);
	hood.scores = arena_array(scratch, double, distances.stride);
	krum_score(&hood, n_faulty);
	return hood.scores;
}

static uint32_t first_least(const double *scores, uint32_t n)
{
	uint32_t best = 0;
	for (uint32_t i = 1; i < n; i++) {
		best = scores[i] < scores[best] ? i : best;
	}
	return best;
}

static struct distances rough_distances(const float *const *rows, uint32_t n, size_t dims, struct arena *scratch)
{
	const size_t stride = ((size_t)n + STRIP_WIDTH - 1) / STRIP_WIDTH * STRIP_WIDTH, n_cells = stride * stride;
	const float **slice = arena_array(scratch, const float *, n);
	float *cells = arena_array(scratch, float, n_cells);
	double *sums = arena_array(scratch, double, n_cells);
	for (size_t first = 0; first < dims; first += ROUGH_COLUMNS) {
		for (uint32_t i = 0; i < n; i++) {
			slice[i] = rows[i] + first;
		}
		kernels_single()->distances_between(
			slice, n, dims - first < ROUGH_COLUMNS ? dims - first : ROUGH_COLUMNS, cells, stride);
		for (size_t k = 0; k < n_cells; k++) {
			sums[k] += (double)cells[k];
			cells[k] = 0;
		}
	}
	return (struct distances){sums, stride};
}

/* The distances of the first n_first rows, with the bits of rows_distances. */
static struct distances exact_distances(
	const float *const *rows, uint32_t n, uint32_t n_first, size_t dims, size_t stride, struct arena *scratch)
{
	double *sums = arena_array(scratch, double, (stride * stride)),
		   *values = arena_array(scratch, double, (stride * EXACT_COLUMNS));
	const double *const *slice = rows_starts(&(struct rows){.n = n, .dims = EXACT_COLUMNS, .values = values}, scratch);
	for (size_t first = 0; first < dims; first += EXACT_COLUMNS) {
		const size_t width = dims - first < EXACT_COLUMNS ? dims - first : EXACT_COLUMNS;
		for (size_t i = 0; i < n; i++) {
			kernels()->from_floats(values + i * EXACT_COLUMNS, rows[i] + first, width);
		}
		kernels()->distances_of_first(slice, n, n_first, width, sums, stride);
	}
	return (struct distances){sums, stride};
}

/* Scores from floats exclude the rows that are worse than the best by more than both errors, of which underflow adds at most
 * 2^-149 for each term. After an overflow, they exclude none. Doubles decide among the others, unless all are copies. */
const float *krum_among_singles(
	const float *const *rows, uint32_t n, size_t dims, uint32_t n_faulty, struct arena *scratch)
{
	assert(n > 2 * n_faulty);
	const struct distances rough = rough_distances(rows, n, dims, scratch);
	const double *scores = scores_of(rough, n, n_faulty, scratch), underflow = n * (double)dims * 0x1p-149;
	const double bound = scores[first_least(scores, n)] * (1 + 2 * ROUGH_ERROR) + 2 * underflow;
	const bool has_overflowed = !kernels()->are_finite(rough.at, n * rough.stride);
	const float **ordered = arena_array(scratch, const float *, n);
	uint32_t n_close = 0;
	bool differ = false;
	for (uint32_t i = 0, n_far = 0; i < n; i++) {
		if (has_overflowed || scores[i] <= bound) {
			differ = differ || (n_close > 0 && memcmp(rows[i], ordered[0], dims * sizeof(float)) != 0);
			ordered[n_close++] = rows[i];
		} else {
			ordered[n - ++n_far] = rows[i];
		}
	}
	assert(n_close > 0);
	if (!differ) {
		return ordered[0];
	}
	scores = scores_of(exact_distances(ordered, n, n_close, dims, rough.stride, scratch), n, n_faulty, scratch);
	return ordered[first_least(scores, n_close)];
}

struct multi_krum_settings {
	struct aggregator_common common;
	int64_t m; /* PARAM_AUTO_VALUE: n - f */
};

static uint32_t multi_krum_n_min(const void *settings, uint32_t n_faulty)
{
	const struct multi_krum_settings *own = settings;
	int64_t least = 2 * (int64_t)n_faulty + 3;
	return (uint32_t)(own->m > least ? own->m : least);
}

static void multi_krum_aggregate(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const struct multi_krum_settings *own = settings;
	uint32_t n = rows->n;
	uint32_t m = own->m == PARAM_AUTO_VALUE ? n - n_faulty : (uint32_t)own->m;
	assert(m <= n);
	struct neighbourhood hood = neighbourhood_make(rows, scratch);
	/* Multi-Krum computes the scores once. Bulyan updates them after each selection. */
	krum_score(&hood, n_faulty);
	struct near_row *ranked = arena_array(scratch, struct near_row, n);
	for (uint32_t i = 0; i < n; i++) {
		ranked[i] = (struct near_row){hood.scores[i], rows->index[i], i};
	}
	near_rows_sort(ranked, n);
	for (uint32_t k = 0; k < m; k++) {
		hood.gone[ranked[k].row] = true;
	}
	rows_mean(rows, hood.gone, out);
}

static bool multi_krum_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct multi_krum_settings *own = settings;
	if (!aggregator_finish(settings, shape, param, error)) {
		return false;
	}
	if (own->m > shape->n_validators) {
		return param_refuse("m", param, error, "must be at most the number of predictions, %u, got %" PRId64,
			shape->n_validators, own->m);
	}
	return true;
}

static const struct param multi_krum_params[] = {
	AGGREGATOR_PARAMS(NULL,
		"assumed number f of attackers among the n predictions, where n must be at least 2f + 3; 0 gives the "
		"plain mean"),
	{PARAM(INT, "m", struct multi_krum_settings, m), .flags = PARAM_AUTO, RANGE(1, SIM_NODES_MAX), .fallback = "auto",
		.help = "number of predictions to average; auto: n - f, for n predictions and f = `faulty`"},
	PARAM_END,
};

const struct aggregator aggregator_multi_krum = {
	.plugin = {PLUGIN("multi-krum", multi_krum_params, struct multi_krum_settings),
		.summary = "mean of the `m` predictions with the best Krum scores, which are those closest to their nearest "
				   "neighbours (Blanchard and others 2017)",
		.facts =
			"has breakdown point faulty, depends on the order of reports, removes nothing if faulty = 0 and m = auto, "
			"prepares the honest reports once if before = none",
		.finish = multi_krum_finish},
	.uses_faulty = true,
	.runs_on_majority = true,
	.n_min = multi_krum_n_min,
	.aggregate_rows = multi_krum_aggregate,
	.uses_row_at = true,
};

static uint32_t bulyan_n_min(const void *settings, uint32_t n_faulty)
{
	return 4 * n_faulty + 3;
}

/* The rows that Krum has selected. */
struct selection {
	uint32_t theta, beta; /* their number, and that of the values in a mean */
	const double **starts;
	uint32_t *index;
	struct near_row *order; /* scratch */
	double *values;         /* scratch */
};

/* The mean of the beta values of column k that are nearest to the median; of equally near ones the first. */
static double mean_by_ranks(const struct selection *selection, uint32_t k, double median)
{
	double *values = selection->values, *sorted = values + selection->beta;
	for (uint32_t i = 0; i < selection->theta; i++) {
		selection->order[i] = (struct near_row){fabs(selection->starts[i][k] - median), selection->index[i], i};
	}
	near_rows_sort(selection->order, selection->theta);
	for (uint32_t i = 0; i < selection->beta; i++) {
		values[i] = selection->starts[selection->order[i].row][k];
	}
	sorted_copy(values, selection->beta, sorted);
	return sorted_mean(sorted, selection->beta);
}

/* Do two different values of a strip's column have this distance from the median? */
static bool has_tie(const double *column, uint32_t n, double median, double distance)
{
	const double *found = NULL;
	for (size_t i = 0; i < n; i++) {
		const double *value = column + i * STRIP_WIDTH;
		if (fabs(*value - median) == distance) {
			if (found != NULL && *found != *value) {
				return true;
			}
			found = value;
		}
	}
	return false;
}

/* The nearest values are adjacent in the sorted column. Only a tie at their border needs the order of the rows. */
static double mean_near_median(const struct selection *selection, uint32_t k, const double *column)
{
	const size_t theta = selection->theta, beta = selection->beta;
	double median = column_median(column, selection->theta);
	size_t first = 0;
	for (size_t i = 0; i + beta < theta; i++) {
		first += median - column[i * STRIP_WIDTH] > column[(i + beta) * STRIP_WIDTH] - median;
	}
	/* The first and the last value taken, and their neighbours; at the column's ends, a place that is not used. */
	const double *low = column + first * STRIP_WIDTH, *high = low + (beta - 1) * STRIP_WIDTH;
	bool has_lower = first > 0, has_higher = first + beta < theta;
	double lower = *(low - has_lower * STRIP_WIDTH), higher = high[has_higher * STRIP_WIDTH];
	double below = fabs(*low - median), above = fabs(*high - median), border = below > above ? below : above;
	double left = fabs(lower - median), right = fabs(higher - median);
	if ((has_lower & (left <= border)) | (has_higher & (right <= border))) {
		if ((has_lower && left < border) || (has_higher && right < border) ||
			has_tie(column, selection->theta, median, border)) {
			return mean_by_ranks(selection, k, median);
		}
	}
	return column_mean(low, selection->beta);
}

/* Departs from [elmhamdi2018]: with 4f rows or fewer, the value nearest to the median is taken alone. */
static struct selection bulyan_select(const struct rows *rows, uint32_t n_faulty, struct arena *scratch)
{
	uint32_t theta = rows->n - 2 * n_faulty;
	const struct selection selection = {.theta = theta,
		.beta = theta > 2 * n_faulty ? theta - 2 * n_faulty : 1,
		.starts = arena_array(scratch, const double *, theta),
		.index = arena_array(scratch, uint32_t, theta),
		.order = arena_array(scratch, struct near_row, theta),
		.values = arena_array(scratch, double, 2 * (size_t)theta)};
	struct neighbourhood hood = neighbourhood_make(rows, scratch);
	for (uint32_t i = 0; i < theta; i++) {
		krum_score(&hood, n_faulty);
		uint32_t row = krum_take(&hood);
		neighbourhood_forget(&hood, row);
		selection.starts[i] = row_at(rows, row);
		selection.index[i] = rows->index[row];
	}
	return selection;
}

static void bulyan_aggregate(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	assert(rows->n > 2 * n_faulty);
	const struct selection selection = bulyan_select(rows, n_faulty, scratch);
	double *strip = arena_array(scratch, double, (size_t)selection.theta *STRIP_WIDTH);
	for (uint32_t first = 0, width; first < rows->dims; first += width) {
		width = strip_sorted(selection.starts, selection.theta, rows->dims, first, strip);
		for (uint32_t k = 0; k < width; k++) {
			out[first + k] = mean_near_median(&selection, first + k, strip + k);
		}
	}
}

static const struct param bulyan_params[] = {
	AGGREGATOR_PARAMS(NULL,
		"assumed number f of attackers among the n predictions, where n must be at least 4f + 3; 0 gives the "
		"plain mean"),
	PARAM_END,
};

const struct aggregator aggregator_bulyan = {
	.plugin = {PLUGIN("bulyan", bulyan_params, struct aggregator_common),
		.summary = "selects n - 2f predictions with Krum, and then averages the n - 4f of them that are nearest to "
				   "their median, where f is `faulty` (El Mhamdi and others 2018)",
		.facts = "has breakdown point faulty, depends on the order of reports, removes nothing if faulty = 0",
		.finish = aggregator_finish},
	.uses_faulty = true,
	.runs_on_majority = true,
	.n_min = bulyan_n_min,
	.aggregate_rows = bulyan_aggregate,
	.uses_row_at = true,
};
