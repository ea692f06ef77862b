/* The usual rules for rows of floats. The columns pass `nnm` and the rule in slices, which stay in the cache. All memory is the
 * caller's scratch arena's. */
#include "krum.h"
#include "row_kernels.h"

#include <string.h>

#define SLICE_COLUMNS (11 * STRIP_WIDTH_SINGLE)

extern const struct aggregator aggregator_median;

bool aggregator_takes_singles(const struct plugin_value *aggregator)
{
	const struct aggregator_common *common = aggregator->settings;
	return (aggregator_sorts(aggregator) || aggregator->plugin == &aggregator_weighted_mean.plugin) &&
		(common->before == MIXING_NONE || common->before == MIXING_NNM);
}

/* The share of each row in each result of `nnm`. NULL: a distance has overflowed. */
static const float *nearest_shares(
	const struct rows *rows, const float *const *starts, uint32_t n_taken, struct arena *scratch)
{
	const size_t n = rows->n, stride = (n + STRIP_WIDTH - 1) / STRIP_WIDTH * STRIP_WIDTH, n_cells = stride * stride;
	float *cells = arena_array(scratch, float, n_cells);
	double *distances = arena_array(scratch, double, n_cells);
	kernels_single()->distances_between(starts, n, rows->dims, cells, stride);
	if (!kernels_single()->are_finite(cells, n_cells)) {
		return NULL;
	}
	kernels()->from_floats(distances, cells, n_cells);
	kernels()->to_floats(cells, nearest_rows(rows, (struct distances){distances, stride}, n_taken, scratch), n * n);
	kernels_single()->divide(cells, n * n, (float)n_taken);
	return cells;
}

/* The share of each row in a mean. NULL: the rule is none. */
static const float *mean_shares(const struct plugin *rule, const struct rows *rows, struct arena *scratch)
{
	const bool weighs = rule == &aggregator_weighted_mean.plugin;
	if (!weighs && rule != &aggregator_mean.plugin) {
		return NULL;
	}
	float *shares = arena_array(scratch, float, rows->n);
	double total = 0;
	for (uint32_t i = 0; i < rows->n && weighs && rows->scores != NULL; i++) {
		total += rows->scores[i];
	}
	for (uint32_t i = 0; i < rows->n; i++) {
		shares[i] = (float)(total > 0 ? rows->scores[i] / total : 1. / rows->n);
	}
	return shares;
}

/* Writes n_sums sums of the n rows, each with a row of `shares`. */
static void add_shares(
	const float *shares, size_t n_sums, const float *const *starts, size_t n, size_t width, float *out)
{
	kernels_single()->add_product(&(struct product_single){.n_rows = n_sums,
		.n_terms = n,
		.n_columns = width,
		.a = shares,
		.a_row_step = n,
		.a_term_step = 1,
		.b_rows = starts,
		.c = out,
		.replaces = true});
}

static void trim(const float *const *starts, size_t n, size_t n_cut, size_t width, float *strip, float *out)
{
	assert(n > 2 * n_cut);
	float sums[STRIP_WIDTH_SINGLE];
	for (size_t first = 0; first < width; first += STRIP_WIDTH_SINGLE) {
		const size_t n_bytes_left = (width - first) * sizeof(float);
		for (size_t i = 0; i < n; i++) {
			if (n_bytes_left >= sizeof(sums)) {
				memcpy(strip + i * STRIP_WIDTH_SINGLE, starts[i] + first, sizeof(sums)); /* needs no call */
			} else {
				memcpy(strip + i * STRIP_WIDTH_SINGLE, starts[i] + first, n_bytes_left);
			}
		}
		kernels_single()->sort_strip(strip, n);
		kernels_single()->sum_strip(strip + n_cut * STRIP_WIDTH_SINGLE, n - 2 * n_cut, sums);
		memcpy(out + first, sums, n_bytes_left < sizeof(sums) ? n_bytes_left : sizeof(sums));
	}
	kernels_single()->divide(out, width, (float)(n - 2 * n_cut));
}

/* False: a sum has overflowed. */
static bool apply_to_slices(const struct plugin_value *aggregator, const struct rows *rows, const float *const *starts,
	uint32_t n_faulty, float *out, struct arena *scratch)
{
	assert(rows->n >= aggregator_n_min(aggregator, n_faulty));
	const size_t n = rows->n, n_cut = aggregator->plugin == &aggregator_median.plugin ? (n - 1) / 2 : n_faulty;
	const bool mixes = ((const struct aggregator_common *)aggregator->settings)->before == MIXING_NNM;
	const float *nearest = mixes ? nearest_shares(rows, starts, rows->n - n_faulty, scratch) : NULL;
	if (mixes && nearest == NULL) {
		return false;
	}
	const float *shares = mean_shares(aggregator->plugin, rows, scratch);
	const float **slice = arena_array(scratch, const float *, n);
	float *mixed = mixes ? arena_array(scratch, float, (n * SLICE_COLUMNS)) : NULL;
	float *strip = arena_array(scratch, float, (n * STRIP_WIDTH_SINGLE));
	const size_t widest = mixes ? SLICE_COLUMNS : rows->dims;
	for (size_t first = 0; first < rows->dims; first += widest) {
		const size_t width = rows->dims - first < widest ? rows->dims - first : widest;
		for (size_t i = 0; i < n; i++) {
			slice[i] = starts[i] + first;
		}
		if (mixes) {
			add_shares(nearest, n, slice, n, width, mixed);
			for (size_t i = 0; i < n; i++) {
				slice[i] = mixed + i * width;
			}
		}
		if (shares != NULL) {
			add_shares(shares, 1, slice, n, width, out + first);
		} else {
			trim(slice, n, n_cut, width, strip, out + first);
		}
	}
	return kernels_single()->are_finite(out, rows->dims);
}

void aggregator_apply_single(const struct plugin_value *aggregator, const struct rows *rows, const float *const *starts,
	uint32_t n_faulty, float *out, struct arena *scratch)
{
	if (aggregator_takes_singles(aggregator) && apply_to_slices(aggregator, rows, starts, n_faulty, out, scratch)) {
		return;
	}
	if (aggregator_is_plain_krum(aggregator) && rows->index == NULL) {
		memcpy(out, krum_among_singles(starts, rows->n, rows->dims, n_faulty, scratch), rows->dims * sizeof(*out));
		return;
	}
	double *values = rows_room(rows, scratch), *result = arena_array(scratch, double, rows->dims);
	struct rows wide = *rows;
	wide.values = values;
	wide.starts = NULL;
	for (size_t i = 0; i < rows->n; i++) {
		kernels()->from_floats(values + i * rows->dims, starts[i], rows->dims);
	}
	aggregator_apply(aggregator, &wide, n_faulty, result, scratch);
	kernels()->to_floats(out, result, rows->dims);
}
