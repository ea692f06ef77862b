/* Plain sums. They add from the first term to the last, so their bits are the same on all machines. */
#ifndef BASE_SUMS_H
#define BASE_SUMS_H

#include <stddef.h>
#include <stdint.h>

static inline double sum_of_values(const double *values, size_t n)
{
	double sum = 0;
	for (size_t i = 0; i < n; i++) {
		sum += values[i];
	}
	return sum;
}

static inline double mean_of_values(const double *values, uint32_t n)
{
	return sum_of_values(values, n) / n;
}

static inline double sum_of_products(const double *a, const double *b, size_t n)
{
	double sum = 0;
	for (size_t i = 0; i < n; i++) {
		sum += a[i] * b[i];
	}
	return sum;
}

#endif
