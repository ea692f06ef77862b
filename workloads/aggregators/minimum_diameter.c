/* `mda`: minimum diameter averaging, the mean of the n - f rows with the smallest diameter.
 *
 * The diameter of a set is the largest distance between two of its rows. There are too many sets to try all of them for
 * n = 50. Instead the search tests distances as diameters: two rows further apart than the tested distance are in
 * conflict, and the distance is possible if the removal of at most f rows resolves all conflicts. This problem is a
 * vertex cover. Branching solves it in about 1.5^f steps. Of several sets with the smallest diameter, the rule takes
 * the one with the rows that arrived first. A choice by value would bias the result for rounded readings.
 *
 * Source: [elmhamdi2020] (there MDA; by brute force in [elmhamdi2018]). */
#include "row_kernels.h"

#include <gsl/gsl_sort.h>
#include <string.h>

struct conflicts {
	uint32_t n;
	const double *distances; /* squared, n * n */
	double most;             /* rows at a larger distance are in conflict */
	bool *room;              /* scratch memory: n for each row that may be removed, and n more */
};

static bool conflict(const struct conflicts *all, uint32_t a, uint32_t b)
{
	return all->distances[(size_t)a * all->n + b] > all->most;
}

/* The number of remaining rows in conflict with `row`. */
static uint32_t degree(const struct conflicts *all, const bool *gone, uint32_t row)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < all->n; i++) {
		n += !gone[i] && conflict(all, row, i);
	}
	return n;
}

/* Can the removal of `budget` rows resolve all conflicts? Branches on the row with the most conflicts: either this row
 * must go, or all rows in conflict with it. */
static bool solvable(const struct conflicts *all, const bool *gone, uint32_t budget)
{
	uint32_t worst = 0, most = 0, n_conflicts = 0;
	for (uint32_t i = 0; i < all->n; i++) {
		uint32_t n = gone[i] ? 0 : degree(all, gone, i);
		n_conflicts += n;
		if (n > most) {
			worst = i;
			most = n;
		}
	}
	if (n_conflicts == 0 || n_conflicts > 2 * (uint64_t)budget * most) {
		return n_conflicts == 0; /* each removal resolves at most `most` conflicts, which count twice here */
	}
	bool *less = all->room + (size_t)budget * all->n;
	memcpy(less, gone, all->n * sizeof(*less));
	less[worst] = true;
	if (solvable(all, less, budget - 1)) {
		return true;
	}
	if (most > budget) {
		return false;
	}
	for (uint32_t i = 0; i < all->n; i++) {
		less[i] = gone[i] || (i != worst && conflict(all, worst, i));
	}
	return solvable(all, less, budget - most);
}

/* The smallest diameter of a set of n - f rows. */
static double least_diameter(struct conflicts *all, const bool *nobody, uint32_t n_faulty, struct arena *scratch)
{
	uint32_t n = all->n;
	size_t n_pairs = 0, low = 0;
	double *sorted = arena_array(scratch, double, (size_t)n *n / 2 + 1); /* the first is 0, for equal rows */
	n_pairs = 1;
	for (uint32_t i = 0; i < n; i++) {
		for (uint32_t k = 0; k < i; k++) {
			sorted[n_pairs++] = all->distances[(size_t)i * n + k];
		}
	}
	gsl_sort(sorted, 1, n_pairs);
	for (size_t high = n_pairs - 1; low < high;) {
		size_t middle = low + (high - low) / 2;
		all->most = sorted[middle];
		if (solvable(all, nobody, n_faulty)) {
			high = middle;
		} else {
			low = middle + 1;
		}
	}
	return sorted[low];
}

/* Marks the first n - f rows in the order of arrival that have no conflict with each other. */
static void keep_first(
	const struct conflicts *all, const struct near_row *order, uint32_t n_faulty, bool *kept, struct arena *scratch)
{
	uint32_t n = all->n, n_gone = 0, n_kept = 0;
	bool *gone = arena_array(scratch, bool, n), *then = arena_array(scratch, bool, n);
	for (uint32_t at = 0; at < n && n_kept < n - n_faulty; at++) {
		uint32_t i = order[at].row, n_then = 0;
		if (gone[i]) {
			continue;
		}
		for (uint32_t k = 0; k < n; k++) {
			then[k] = gone[k] || conflict(all, i, k);
			n_then += then[k];
		}
		kept[i] = n_then <= n_faulty && solvable(all, then, n_faulty - n_then);
		if (kept[i]) {
			memcpy(gone, then, n * sizeof(*gone));
			n_gone = n_then;
			n_kept++;
		} else {
			gone[i] = true;
			n_gone++;
		}
	}
	assert(n_gone <= n_faulty && n_kept == n - n_faulty);
}

static void aggregate_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	uint32_t n = rows->n;
	double *distances = arena_array(scratch, double, (size_t)n *n);
	bool *kept = arena_array(scratch, bool, n);
	struct near_row *order = arena_array(scratch, struct near_row, n);
	const struct distances padded = rows_distances(rows, scratch);
	for (uint32_t i = 0; i < n; i++) {
		memcpy(distances + (size_t)i * n, padded.at + i * padded.stride, n * sizeof(*distances));
		order[i] = (struct near_row){0, rows->index[i], i};
	}
	near_rows_sort(order, n);
	struct conflicts all = {
		.n = n, .distances = distances, .room = arena_array(scratch, bool, (size_t)n *(n_faulty + 1))};
	all.most = least_diameter(&all, kept, n_faulty, scratch) * (1 + DISTANCE_ROUNDING);
	keep_first(&all, order, n_faulty, kept, scratch);
	rows_mean(rows, kept, out);
}

static const struct param params[] = {
	AGGREGATOR_PARAMS(NULL, "number f of predictions to leave out; 0 gives the plain mean"),
	PARAM_END,
};

const struct aggregator aggregator_mda = {
	.plugin = {PLUGIN("mda", params, struct aggregator_common),
		.summary = "minimum-diameter averaging: the mean of the n - f predictions that lie closest together (El Mhamdi "
				   "and others 2020)",
		.facts = "has breakdown point faulty, removes nothing if faulty = 0, depends on the order of reports",
		.finish = aggregator_finish},
	.uses_faulty = true,
	.n_min = n_min_majority,
	.aggregate_rows = aggregate_rows,
	.uses_row_at = true,
};
