/* A merge sort. The comparison sees elements only within the caller's array. */
#include "base/sort_order.h"

#include "base/memory.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

struct sorting {
	size_t size;
	int (*compare)(const void *a, const void *b); /* NULL: the other function compares */
	int (*compare_with)(const void *a, const void *b, void *context);
	void *context;
	char *spare; /* room for all elements */
};

/* Merges the sorted parts from `begin` to `middle` and from there to `end`. A constant size makes the copies quick. */
__attribute__((always_inline)) static inline void merge(
	const struct sorting *sorting, size_t size, char *begin, const char *middle, const char *end)
{
	const char *left = begin, *right = middle;
	char *to = sorting->spare;
	for (; left < middle && right < end; to += size) {
		int order = sorting->compare != NULL ? sorting->compare(left, right)
											 : sorting->compare_with(left, right, sorting->context);
		if (order <= 0) {
			memcpy(to, left, size);
			left += size;
		} else {
			memcpy(to, right, size);
			right += size;
		}
	}
	/* The rest of the right part is in its place already. */
	for (; left < middle; left += size, to += size) {
		memcpy(to, left, size);
	}
	memcpy(begin, sorting->spare, (size_t)(to - sorting->spare));
}

static void sort_part(const struct sorting *sorting, char *begin, size_t n)
{
	assert(n >= 2);
	const size_t size = sorting->size, n_left = n / 2;
	char *middle = begin + n_left * size, *end = begin + n * size;
	if (n_left > 1) {
		sort_part(sorting, begin, n_left);
	}
	if (n - n_left > 1) {
		sort_part(sorting, middle, n - n_left);
	}
	if (size == 8) {
		merge(sorting, 8, begin, middle, end);
	} else if (size == 16) {
		merge(sorting, 16, begin, middle, end);
	} else if (size == 4) {
		merge(sorting, 4, begin, middle, end);
	} else {
		merge(sorting, size, begin, middle, end);
	}
}

static void sort(struct sorting sorting, void *elements, size_t n)
{
	char small[1024];
	if (n < 2) {
		return;
	}
	sorting.spare = n * sorting.size <= sizeof(small) ? small : memory_resize(NULL, n * sorting.size);
	sort_part(&sorting, elements, n);
	if (sorting.spare != small) {
		free(sorting.spare);
	}
}

void sort_stable(void *elements, size_t n, size_t size, int (*compare)(const void *a, const void *b))
{
	sort((struct sorting){.size = size, .compare = compare}, elements, n);
}

void sort_stable_with(
	void *elements, size_t n, size_t size, int (*compare)(const void *a, const void *b, void *context), void *context)
{
	sort((struct sorting){.size = size, .compare_with = compare, .context = context}, elements, n);
}
