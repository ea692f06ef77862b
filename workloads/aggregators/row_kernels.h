/* What built-in aggregators use besides rows.h: rows that stay where they are, and strips of columns (base/kernels.h). */
#ifndef WORKLOADS_ROW_KERNELS_H
#define WORKLOADS_ROW_KERNELS_H

#include "rows.h"

#include "base/kernels.h"

/* The rows in ascending order: by the first coordinate that differs, then by score, claimed sd and index. Rows without
 * scores get the score 1. The result is in the arena's memory. It has `starts`, so no row is copied. */
struct rows rows_ordered(const struct rows *rows, struct arena *arena);
/* The same in the order of the senders, which the rows must have. */
struct rows rows_by_sender(const struct rows *rows, struct arena *arena);
/* Applies the chain of transformations `before` to rows in ascending order. The result is in ascending order too. */
struct rows rows_mix_ordered(
	const struct aggregator_common *common, const struct rows *rows, uint32_t n_faulty, struct arena *scratch);

/* The order of the latest rows, for an attack that tries many values beside the same honest rows. With k changed rows of n,
 * the next order costs O(n + k log k). All numbers must be finite. */
struct kept_order *kept_order_create(uint32_t capacity, struct arena *arena);
struct rows rows_ordered_again(const struct rows *rows, struct kept_order *kept, struct arena *arena);
/* Valid until the next call. Numbers with -0 stay as they are, since their order decides the sign of a median. */
const double *numbers_ordered_again(const double *numbers, uint32_t n, struct kept_order *kept);
/* aggregator_apply with a kept order, which may be NULL. */
void aggregator_apply_again(const struct plugin_value *aggregator, const struct rows *rows, uint32_t n_faulty,
	struct kept_order *kept, double *out, struct arena *scratch);
/* Is it the mean, the median or the trimmed mean? They sort plain numbers first, and ignore scores. */
bool aggregator_sorts(const struct plugin_value *aggregator);

/* The same rows in `values`, one after the other. */
struct rows rows_packed(const struct rows *rows, struct arena *arena);
/* Zeroed memory for as many numbers as the rows have, all of which the caller will write. */
double *rows_room(const struct rows *rows, struct arena *arena);
void *large_room(size_t bytes, struct arena *arena);
/* Scales the numbers so that the largest absolute value is 1, and returns the divisor. 0: all numbers are 0. */
double divide_by_largest(double *numbers, size_t n);
/* The address of each row. */
const double *const *rows_starts(const struct rows *rows, struct arena *arena);

/* The squared distances between all rows: that between i and k is at[i * stride + k]. Rows are padded to whole strips. */
struct distances {
	const double *at;
	size_t stride;
};
struct distances rows_distances(const struct rows *rows, struct arena *scratch);
/* The squared distance of each row from a point. */
double *rows_distances_from(const struct rows *rows, const double *point, struct arena *scratch);
/* For each row, its distances in ascending order, which begin with its own 0. Row i has column i % STRIP_WIDTH of strip
 * i / STRIP_WIDTH, and the strips of n rows follow each other. */
double *distances_sorted(const struct distances *distances, uint32_t n, struct arena *scratch);

/* A matrix with 1 at (i, k) if row k is among the n_taken nearest to row i, and 0 elsewhere. Reads no values of the rows. */
const double *nearest_rows(
	const struct rows *rows, struct distances distances, uint32_t n_taken, struct arena *scratch);

/* single_rows.c. Does the rule compute with floats? Means, medians and trimmed means do, also after `nnm`. */
bool aggregator_takes_singles(const struct plugin_value *aggregator);
/* aggregator_apply for rows whose numbers are at `starts`. Sums of floats follow the given order of the rows. If they overflow,
 * and for all other rules, the rows are converted to doubles. */
void aggregator_apply_single(const struct plugin_value *aggregator, const struct rows *rows, const float *const *starts,
	uint32_t n_faulty, float *out, struct arena *scratch);

static inline double *strip_of(double *strips, uint32_t n, uint32_t column)
{
	return strips + (size_t)(column - column % STRIP_WIDTH) * n;
}

/* Fills a strip with the sorted columns of n rows from column `first` on, and returns the number of these columns. */
uint32_t strip_sorted(const double *const *starts, uint32_t n, uint32_t dims, uint32_t first, double *strip);
/* sorted_median and sorted_mean for n numbers of a strip's column. */
double column_median(const double *column, uint32_t n);
double column_mean(const double *column, uint32_t n);

/* Distances that differ by less than this share are tied. In binary, 20.1 is slightly nearer to 20.2 than to 20.0. */
#define DISTANCE_ROUNDING 1e-9

static inline bool distances_are_tied(double a, double b)
{
	return a <= b * (1 + DISTANCE_ROUNDING) && b <= a * (1 + DISTANCE_ROUNDING);
}

#endif
