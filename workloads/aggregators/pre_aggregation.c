/* Transformations of rows before an aggregator, applied one after another; see enum mixing. */
#include "row_kernels.h"

#include "sim/random.h"

#include <gsl/gsl_sort.h>
#include <math.h>
#include <string.h>

/* The rows with other values, in ascending order. */
static struct rows with_values(const struct rows *rows, const double *values, struct arena *scratch)
{
	struct rows changed = *rows;
	changed.values = values;
	changed.starts = NULL;
	return rows_ordered(&changed, scratch);
}

const double *nearest_rows(const struct rows *rows, struct distances distances, uint32_t n_taken, struct arena *scratch)
{
	uint32_t n = rows->n;
	double *sorted = distances_sorted(&distances, n, scratch), *taken = arena_array(scratch, double, (size_t)n *n);
	struct near_row *tied = arena_array(scratch, struct near_row, n);
	for (uint32_t i = 0; i < n; i++) {
		const double *own = distances.at + i * distances.stride;
		double *marks = taken + (size_t)i * n;
		double border = strip_of(sorted, n, i)[(size_t)(n_taken - 1) * STRIP_WIDTH + i % STRIP_WIDTH];
		uint32_t n_within = 0, n_tied = 0;
		for (uint32_t k = 0; k < n; k++) {
			bool within = own[k] <= border;
			marks[k] = within;
			n_within += within;
		}
		/* Of the rows at the border, those that came last are left out. */
		for (uint32_t k = 0; n_within > n_taken && k < n; k++) {
			tied[n_tied] = (struct near_row){0, rows->index != NULL ? rows->index[k] : k, k};
			n_tied += own[k] == border;
		}
		near_rows_sort(tied, n_tied);
		for (; n_within > n_taken && n_tied > 0; n_within--) {
			marks[tied[--n_tied].row] = 0;
		}
	}
	return taken;
}

/* All sums are one product of matrices: 0 times a finite row changes no sum. rows_mean mends sums that overflow. */
static struct rows nearest_mixed(const struct rows *rows, uint32_t n_faulty, struct arena *scratch)
{
	assert(n_faulty < rows->n);
	uint32_t n = rows->n, dims = rows->dims;
	const double *marks = nearest_rows(rows, rows_distances(rows, scratch), n - n_faulty, scratch);
	double *values = rows_room(rows, scratch);
	bool *taken = arena_array(scratch, bool, n);
	kernels()->add_product(&(struct product){.n_rows = n,
		.n_terms = n,
		.n_columns = dims,
		.a = marks,
		.a_row_step = n,
		.a_term_step = 1,
		.b_rows = rows_starts(rows, scratch),
		.c = values,
		.replaces = true,
		.divisor = n - n_faulty});
	bool finite = kernels()->are_finite(values, (size_t)n * dims);
	for (uint32_t i = 0; i < n && !finite; i++) {
		for (uint32_t k = 0; k < n; k++) {
			taken[k] = marks[(size_t)i * n + k] != 0;
		}
		taken[i] |= memchr(taken, true, n) == NULL; /* a row with NaN is near to none */
		rows_mean(rows, taken, values + (size_t)i * dims);
	}
	return with_values(rows, values, scratch);
}

/* The place of each row after the shuffle. Each sender draws a number, and the rows are sorted by these. The order in
 * which the rows arrived therefore has no influence. */
static const uint32_t *shuffled_places(const struct rows *rows, struct arena *scratch)
{
	if (rows->seed == 0) {
		return rows->index;
	}
	const struct random_key key = random_key_make(rows->seed, RANDOM_BEACON, UINT64_MAX);
	struct near_row *order = arena_array(scratch, struct near_row, rows->n);
	uint32_t *places = arena_array(scratch, uint32_t, rows->n);
	for (uint32_t i = 0; i < rows->n; i++) {
		uint64_t drawn[2];
		random_block(key, rows->round, rows->senders[i], 0, drawn);
		order[i] = (struct near_row){(double)drawn[0], rows->senders[i], i};
	}
	near_rows_sort(order, rows->n);
	for (uint32_t place = 0; place < rows->n; place++) {
		places[order[place].row] = place;
	}
	return places;
}

static struct rows bucketed(const struct rows *rows, uint32_t size, struct arena *scratch)
{
	uint32_t n_buckets = (rows->n - 1) / size + 1;
	double *values = arena_array(scratch, double, (size_t)n_buckets * rows->dims);
	double *scores = arena_array(scratch, double, n_buckets);
	double *confidence = rows->confidence ? arena_array(scratch, double, n_buckets) : NULL;
	bool *taken = arena_array(scratch, bool, rows->n);
	const uint32_t *places = shuffled_places(rows, scratch);
	for (uint32_t b = 0; b < n_buckets; b++) {
		uint32_t n_taken = 0;
		double variance = 0; /* of the bucket's sum; NaN if a row in it has no claimed sd */
		for (uint32_t i = 0; i < rows->n; i++) {
			taken[i] = places[i] / size == b;
			n_taken += taken[i];
			scores[b] += taken[i] ? rows->scores[i] : 0;
			double sd = taken[i] && confidence ? rows->confidence[i] : 0;
			variance += sd * sd;
		}
		scores[b] /= n_taken;
		if (confidence) {
			confidence[b] = sqrt(variance) / n_taken;
		}
		rows_mean(rows, taken, values + (size_t)b * rows->dims);
	}
	struct rows *unbucketed = arena_new(scratch, struct rows);
	*unbucketed = *rows;
	const struct rows buckets = {.n = n_buckets,
		.dims = rows->dims,
		.values = values,
		.scores = scores,
		.confidence = confidence,
		.previous = rows->previous,
		.seed = rows->seed,
		.round = rows->round,
		.unbucketed = unbucketed,
		.tied = rows->tied};
	return rows_ordered(&buckets, scratch);
}

/* Scales rows longer than `longest` to that length. */
static struct rows clipped(const struct rows *rows, double longest, struct arena *scratch)
{
	double *values = rows_room(rows, scratch);
	const double *origin = arena_array(scratch, double, rows->dims);
	for (uint32_t i = 0; i < rows->n; i++) {
		double *row = values + (size_t)i * rows->dims;
		bool longer = row_direction(origin, row_at(rows, i), rows->dims, row) > longest;
		for (uint32_t k = 0; k < rows->dims; k++) {
			row[k] = longer ? row[k] * longest : row_at(rows, i)[k];
		}
	}
	return with_values(rows, values, scratch);
}

/* The length of the longest row that `arc` does not change. */
static double arc_length(const struct rows *rows, uint32_t n_faulty, struct arena *scratch)
{
	const uint32_t n = rows->n;
	/* Gaps, a deadline or a scorer may leave few rows, of which less than half count as lies. */
	n_faulty = 2 * (uint64_t)n_faulty < n ? n_faulty : (n - 1) / 2;
	const uint32_t n_clipped = (uint32_t)(2 * (uint64_t)n_faulty * (n - n_faulty) / n);
	double *lengths = arena_array(scratch, double, n);
	const double *origin = arena_array(scratch, double, rows->dims);
	double *unit = arena_array(scratch, double, rows->dims);
	assert(n_clipped < n);
	for (uint32_t i = 0; i < n; i++) {
		lengths[i] = row_direction(origin, row_at(rows, i), rows->dims, unit);
	}
	gsl_sort(lengths, 1, n);
	return lengths[n - 1 - n_clipped];
}

static struct rows mix(const struct aggregator_common *common, enum mixing how, const struct rows *rows,
	uint32_t n_faulty, struct arena *scratch)
{
	switch (how) {
	case MIXING_NNM:
		return nearest_mixed(rows, n_faulty, scratch);
	case MIXING_BUCKETING:
		return bucketed(rows, common->bucket < rows->n ? (uint32_t)common->bucket : rows->n, scratch);
	case MIXING_CLIPPING:
		return clipped(rows, common->norm, scratch);
	case MIXING_ARC:
		return clipped(rows, arc_length(rows, n_faulty, scratch), scratch);
	case MIXING_NONE:
		break;
	}
	return *rows;
}

struct rows rows_mix_ordered(
	const struct aggregator_common *common, const struct rows *rows, uint32_t n_faulty, struct arena *scratch)
{
	struct rows mixed = *rows;
	for (int chain = common->before; chain != MIXING_NONE; chain = mixing_rest(chain)) {
		mixed = mix(common, mixing_first(chain), &mixed, n_faulty, scratch);
	}
	return mixed;
}
