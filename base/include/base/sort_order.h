/* Sorting, and comparisons for it. */
#ifndef BASE_ORDER_H
#define BASE_ORDER_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

/* Like qsort, but equal elements keep their order. qsort leaves their order to the C library, on which no result may
 * depend. Takes O(n log n) time, and memory for a copy of the elements. */
void sort_stable(void *elements, size_t n, size_t size, int (*compare)(const void *a, const void *b));
void sort_stable_with(
	void *elements, size_t n, size_t size, int (*compare)(const void *a, const void *b, void *context), void *context);

/* -1, 0 or 1: a is smaller than, equal to or larger than b. */
#define ORDER(a, b) (((a) > (b)) - ((a) < (b)))

static inline int order_integers(const void *a, const void *b)
{
	return ORDER(*(const int64_t *)a, *(const int64_t *)b);
}

static inline int order_indices(const void *a, const void *b)
{
	return ORDER(*(const uint32_t *)a, *(const uint32_t *)b);
}

static inline int order_reals(const void *a, const void *b)
{
	return ORDER(*(const double *)a, *(const double *)b);
}

/* For an array of pointers to texts. */
static inline int order_texts(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* The number of elements of ascending[0..n) that are smaller than `value`. O(log n). */
static inline size_t sorted_count_below(const double *ascending, size_t n, double value)
{
	size_t low = 0, high = n;
	while (low < high) {
		const size_t middle = low + (high - low) / 2;
		if (ascending[middle] < value) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return low;
}

#endif
