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

#include <math.h>
#include <string.h>

/* A set of rows has a bit for each, so that the search compares 64 rows at once. */
typedef uint64_t row_bits;
static constexpr uint32_t rows_in_word = 64;

struct conflicts {
	uint32_t n, n_words; /* the rows, and the words of a set */
	struct distances distances;
	row_bits *of_row; /* for each row, the set of rows that are too far from it */
	row_bits *room;   /* scratch memory: a set for each row that may be removed, and one more */
};

static bool has_row(const row_bits *set, uint32_t row)
{
	return (set[row / rows_in_word] >> row % rows_in_word & 1) != 0;
}

static void add_row(row_bits *set, uint32_t row)
{
	set[row / rows_in_word] |= (row_bits)1 << row % rows_in_word;
}

/* Rows whose squared distance exceeds `most` are in conflict. */
static void find_conflicts(struct conflicts *all, double most)
{
	for (uint32_t row = 0; row < all->n; row++) {
		const double *distances = all->distances.at + row * all->distances.stride;
		for (uint32_t word = 0; word < all->n_words; word++) {
			const uint32_t first = word * rows_in_word;
			row_bits bits = 0;
			for (uint32_t i = all->n - first < rows_in_word ? all->n : first + rows_in_word; i-- > first;) {
				bits = 2 * bits + (distances[i] > most);
			}
			all->of_row[(size_t)row * all->n_words + word] = bits;
		}
	}
}

/* The number of remaining rows in conflict with `row`. */
static uint32_t degree(const struct conflicts *all, const row_bits *gone, uint32_t row)
{
	uint32_t n = 0;
	for (uint32_t word = 0; word < all->n_words; word++) {
		const row_bits remaining = all->of_row[(size_t)row * all->n_words + word] & ~gone[word];
		n += remaining == 0 ? 0 : (uint32_t)__builtin_popcountll(remaining);
	}
	return n;
}

/* Writes the set of the rows that are gone, or in conflict with `row`. */
static void remove_conflicting(const struct conflicts *all, const row_bits *gone, uint32_t row, row_bits *out)
{
	for (uint32_t word = 0; word < all->n_words; word++) {
		out[word] = gone[word] | all->of_row[(size_t)row * all->n_words + word];
	}
}

/* Can the removal of `budget` rows resolve all conflicts? Branches on the row with the most conflicts: either this row
 * must go, or all rows in conflict with it. */
static bool solvable(const struct conflicts *all, const row_bits *gone, uint32_t budget)
{
	uint32_t worst = 0, most = 0, n_conflicts = 0;
	for (uint32_t i = 0; i < all->n; i++) {
		uint32_t n = has_row(gone, i) ? 0 : degree(all, gone, i);
		n_conflicts += n;
		if (n > most) {
			worst = i;
			most = n;
		}
	}
	if (n_conflicts == 0 || n_conflicts > 2 * (uint64_t)budget * most) {
		return n_conflicts == 0; /* each removal resolves at most `most` conflicts, which count twice here */
	}
	row_bits *less = all->room + (size_t)budget * all->n_words;
	memcpy(less, gone, all->n_words * sizeof(*less));
	add_row(less, worst);
	if (solvable(all, less, budget - 1)) {
		return true;
	}
	if (most > budget) {
		return false;
	}
	remove_conflicting(all, gone, worst, less);
	return solvable(all, less, budget - most);
}

/* The smallest squared diameter of a set of n - f rows. Like quickselect, the search tests one of the remaining
 * distances, and keeps those on one side of it. */
static double least_diameter(struct conflicts *all, uint32_t n_faulty, struct arena *scratch)
{
	const row_bits *nobody = arena_array(scratch, row_bits, all->n_words);
	double *remaining = arena_array(scratch, double, (size_t)all->n * all->n / 2 + 1), least = INFINITY;
	size_t n_remaining = 1; /* the first is 0, for equal rows */
	for (uint32_t i = 0; i < all->n; i++) {
		memcpy(remaining + n_remaining, all->distances.at + i * all->distances.stride, i * sizeof(*remaining));
		n_remaining += i;
	}
	while (n_remaining > 0) {
		const double tested = remaining[n_remaining / 2];
		find_conflicts(all, tested);
		const bool suffices = solvable(all, nobody, n_faulty);
		least = suffices ? tested : least;
		size_t n_kept = 0;
		for (size_t i = 0; i < n_remaining; i++) {
			const double distance = remaining[i];
			remaining[n_kept] = distance;
			n_kept += suffices ? distance < tested : distance > tested;
		}
		n_remaining = n_kept;
	}
	return least;
}

/* Marks the first n - f rows in the order of arrival that have no conflict with each other. */
static void keep_first(
	const struct conflicts *all, const struct near_row *order, uint32_t n_faulty, bool *kept, struct arena *scratch)
{
	uint32_t n = all->n, n_gone = 0, n_kept = 0;
	row_bits *gone = arena_array(scratch, row_bits, all->n_words), *then = arena_array(scratch, row_bits, all->n_words);
	for (uint32_t at = 0; at < n && n_kept < n - n_faulty; at++) {
		const uint32_t i = order[at].row;
		if (has_row(gone, i)) {
			continue;
		}
		/* The rows that are gone always leave a solution, and a row without conflicts cannot spoil it. */
		const uint32_t n_then = n_gone + degree(all, gone, i);
		remove_conflicting(all, gone, i, then);
		kept[i] = n_then == n_gone || (n_then <= n_faulty && solvable(all, then, n_faulty - n_then));
		if (kept[i]) {
			memcpy(gone, then, all->n_words * sizeof(*gone));
			n_gone = n_then;
			n_kept++;
		} else {
			add_row(gone, i);
			n_gone++;
		}
	}
	assert(n_gone <= n_faulty && n_kept == n - n_faulty);
}

static void aggregate_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const uint32_t n = rows->n, n_words = (n + rows_in_word - 1) / rows_in_word;
	bool *kept = arena_array(scratch, bool, n);
	struct near_row *order = arena_array(scratch, struct near_row, n);
	for (uint32_t i = 0; i < n; i++) {
		order[i] = (struct near_row){0, rows->index[i], i};
	}
	near_rows_sort(order, n);
	struct conflicts all = {.n = n, .n_words = n_words, .distances = rows_distances(rows, scratch)};
	all.of_row = arena_array(scratch, row_bits, (size_t)n * n_words);
	all.room = arena_array(scratch, row_bits, (size_t)n_words * (n_faulty + 1));
	find_conflicts(&all, least_diameter(&all, n_faulty, scratch) * (1 + DISTANCE_ROUNDING));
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
