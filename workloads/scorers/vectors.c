/* Scorers of numbers on vectors and gradients: each vector becomes one number, its deviation from the others.
 *
 * The centre is the median of each coordinate, which a minority cannot move beyond the honest vectors. A coordinate that is
 * NaN is a gap, and is left out. Classes have no centre, and are compared for equality. */
#include "row_kernels.h"
#include "scorers.h"

#include "sim/real.h"
#include "workloads/prediction.h"
#include "workloads/probabilities.h"
#include "workloads/steady_rows.h"

#include <float.h>
#include <math.h>

static struct rows rows_of(const struct scoring *given, struct arena *arena)
{
	if (given->steady != nullptr && given->steady->values == given->predictions) {
		return steady_rows_all(given->steady, arena);
	}
	return (struct rows){.n = given->n, .dims = given->dims, .values = given->predictions};
}

/* Writes the median of each coordinate; NaN: no row has a finite number there. */
static void find_centre(const struct rows *rows, double *centre, struct arena *arena)
{
	if (rows->n > 0 && (rows->steady != nullptr || kernels()->are_finite(rows->values, (size_t)rows->n * rows->dims))) {
		rows_median(rows, centre, arena);
		return;
	}
	double *column = arena_array(arena, double, rows->n);
	for (uint32_t k = 0; k < rows->dims; k++) {
		uint32_t n = 0;
		for (uint32_t i = 0; i < rows->n; i++) {
			column[n] = row_at(rows, i)[k];
			n += isfinite(column[n]) != 0;
		}
		centre[k] = n > 0 ? median_in_place(column, n) : real_nan();
	}
}

/* Sums over the coordinates that a row has. A decision on classes lacks those with a tied vote. */
struct comparison {
	double distance2, product, length2, centre2;
	uint32_t n, n_equal;
};

static struct comparison compare(const double *row, const double *centre, uint32_t dims, bool skips_ties)
{
	struct comparison sums = {0};
	for (uint32_t k = 0; k < dims; k++) {
		if (!isnan(row[k]) && !(skips_ties && isnan(centre[k]))) {
			sums.distance2 += (row[k] - centre[k]) * (row[k] - centre[k]);
			sums.product += row[k] * centre[k];
			sums.length2 += row[k] * row[k];
			sums.centre2 += centre[k] * centre[k];
			sums.n++;
			sums.n_equal += row[k] == centre[k];
		}
	}
	return sums;
}

/* The Euclidean distance, extended to all coordinates if some are missing, or 1 minus the cosine. A vector without length has
 * the cosine 0. Not finite: the row is empty, or too long to measure. */
static double deviation_of(const struct comparison *sums, uint32_t dims, enum scored_by by)
{
	if (sums->n == 0 || !isfinite(sums->length2)) {
		return real_nan();
	}
	if (by == BY_DISTANCE) {
		return sqrt(sums->distance2 * ((double)dims / sums->n));
	}
	const double lengths = sqrt(sums->length2) * sqrt(sums->centre2);
	return lengths > 0 ? 1 - sums->product / lengths : 1;
}

/* The kernels compute the sums that the deviation needs. Only rows with gaps, or near an overflow, need all sums of `compare`. */
static void find_deviations(
	const struct rows *rows, const double *centre, enum scored_by by, double *deviations, struct arena *arena)
{
	const double *distances2 = by == BY_DISTANCE ? rows_distances_from(rows, centre, arena) : nullptr;
	const double centre2 = kernels()->dot(centre, centre, rows->dims);
	for (uint32_t i = 0; i < rows->n; i++) {
		const double *row = row_at(rows, i);
		if (i > 0 && row == row_at(rows, i - 1)) {
			deviations[i] = deviations[i - 1];
			continue;
		}
		struct comparison sums = {.centre2 = centre2, .n = rows->dims};
		if (distances2 != nullptr) {
			sums.distance2 = distances2[i];
		} else {
			sums.product = kernels()->dot(row, centre, rows->dims);
			sums.length2 = kernels()->dot(row, row, rows->dims);
		}
		/* The squared length is at most twice the sum of the squared distance and the centre's squared length. */
		if (!(sums.distance2 + sums.length2 + centre2 < DBL_MAX / 4)) {
			sums = compare(row, centre, rows->dims, false);
		}
		deviations[i] = deviation_of(&sums, rows->dims, by);
	}
}

static bool is_class(double value)
{
	return value >= 0 && value < CLASSES_MAX;
}

/* For each row of classes, the share of all rows that have another class, as a mean over its coordinates. */
static void find_disagreements(const struct scoring *given, double *shares, struct arena *arena)
{
	uint32_t *n_present = arena_array(arena, uint32_t, given->n);
	for (uint32_t k = 0; k < given->dims; k++) {
		uint32_t counts[CLASSES_MAX] = {0}, n = 0;
		for (uint32_t i = 0; i < given->n; i++) {
			if (is_class(scoring_row(given, i)[k])) {
				counts[(uint32_t)scoring_row(given, i)[k]]++;
				n++;
			}
		}
		for (uint32_t i = 0; i < given->n; i++) {
			if (is_class(scoring_row(given, i)[k])) {
				shares[i] += (double)(n - counts[(uint32_t)scoring_row(given, i)[k]]) / n;
				n_present[i]++;
			}
		}
	}
	for (uint32_t i = 0; i < given->n; i++) {
		shares[i] = n_present[i] > 0 ? shares[i] / n_present[i] : real_nan();
	}
}

struct scoring scoring_of_deviations(const void *settings, const struct scoring *given, struct arena *arena)
{
	const struct scorer_common *common = settings;
	struct scoring numbers = *given;
	if (given->dims <= 1) {
		return numbers;
	}
	double *deviations = arena_array(arena, double, given->n);
	numbers.dims = 1;
	numbers.predictions = deviations;
	numbers.classes = false;
	if (given->classes) {
		find_disagreements(given, deviations, arena);
		return numbers;
	}
	double *centre = arena_array(arena, double, given->dims);
	const struct rows rows = rows_of(given, arena);
	find_centre(&rows, centre, arena);
	find_deviations(&rows, centre, (enum scored_by)common->by, deviations, arena);
	return numbers;
}

void score_vectors(
	number_scorer *of_numbers, const void *settings, const struct scoring *given, double *scores, double *scratch)
{
	assert(given->dims > 1);
	struct arena arena = {0};
	const struct scoring numbers = scoring_of_deviations(settings, given, &arena);
	of_numbers(settings, &numbers, scores, scratch);
	const uint32_t n_finite = finite_copy(&numbers, scratch);
	const double usual = n_finite > 0 ? median_in_place(scratch, n_finite) : 0;
	double best = 0;
	for (uint32_t i = 0; i < given->n; i++) {
		best = fmax(best, scores[i]);
	}
	for (uint32_t i = 0; i < given->n; i++) {
		if (numbers.predictions[i] <= usual) { /* an unusually small deviation is no fault */
			scores[i] = best;
		}
	}
	arena_finish(&arena);
}

bool vector_agrees(const struct scoring *given, uint32_t i, const struct scoring_outcome *outcome)
{
	assert(outcome->row != NULL);
	const double *row = scoring_row(given, i);
	const struct comparison sums = compare(row, outcome->row, given->dims, given->classes);
	if (given->classes) {
		return 2 * sums.n_equal > sums.n;
	}
	if (outcome->by_class) {
		return probabilities_class(row, given->dims) == outcome->value;
	}
	if (outcome->by_direction) {
		return sums.product > 0;
	}
	return sums.n > 0 && sqrt(sums.distance2) <= fmax(outcome->tolerance * sqrt(sums.centre2), outcome->absolute);
}
