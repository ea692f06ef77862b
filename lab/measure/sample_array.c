#include "sample_array.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "sim/real.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

void samples_add(struct samples *samples, int64_t value)
{
	samples->values = memory_grow(samples->values, sizeof(*samples->values), samples->n + 1, &samples->capacity);
	samples->values[samples->n++] = value;
}

void samples_finish(struct samples *samples)
{
	free(samples->values);
	*samples = (struct samples){0};
}

#define DIGIT_BITS 11
#define DIGITS (1u << DIGIT_BITS)
#define SHORT_DIGIT_BITS 7 /* for fewer than DIGITS / 4 samples, where most time would go to the empty places */
#define COMPARED_MAX 32    /* so few samples are sorted faster by comparing them */

/* Copies the values to `to`, sorted by one digit of their difference from the minimum. */
static void sort_digit(const int64_t *from, int64_t *to, size_t n, int64_t min, unsigned shift, unsigned n_bits)
{
	assert(n_bits <= DIGIT_BITS);
	const size_t mask = ((size_t)1 << n_bits) - 1;
	size_t places[DIGITS + 1];
	memset(places, 0, (mask + 2) * sizeof(*places));
	for (size_t i = 0; i < n; i++) {
		places[((((uint64_t)from[i] - (uint64_t)min) >> shift) & mask) + 1]++;
	}
	for (size_t digit = 1; digit <= mask; digit++) {
		places[digit] += places[digit - 1];
	}
	for (size_t i = 0; i < n; i++) {
		to[places[(((uint64_t)from[i] - (uint64_t)min) >> shift) & mask]++] = from[i];
	}
}

/* Many samples get a radix sort, beginning with the lowest digit, since latencies differ in few digits. A sort that compares
 * them would take a large part of a simple run's time. */
void samples_sort(struct samples *samples)
{
	size_t n = samples->n;
	int64_t *values = samples->values;
	if (n <= COMPARED_MAX) {
		sort_stable(values, n, sizeof(*values), order_integers);
		return;
	}
	int64_t *other = must(malloc(n * sizeof(*other)));
	int64_t min = values[0], max = values[0];
	for (size_t i = 1; i < n; i++) {
		min = values[i] < min ? values[i] : min;
		max = values[i] > max ? values[i] : max;
	}
	uint64_t span = (uint64_t)max - (uint64_t)min;
	int64_t *from = values, *to = other;
	const unsigned n_bits = n < DIGITS / 4 ? SHORT_DIGIT_BITS : DIGIT_BITS;
	for (unsigned shift = 0; shift < 64 && span >> shift != 0; shift += n_bits) {
		sort_digit(from, to, n, min, shift, n_bits);
		int64_t *sorted = to;
		to = from;
		from = sorted;
	}
	if (from != values) {
		memcpy(values, from, n * sizeof(*values));
	}
	free(other);
}

double total_mean_s(const struct total *total)
{
	if (total->n == 0) {
		return real_nan();
	}
	/* Integer division first, since the sum may exceed the 53 bits of a double. */
	__extension__ __int128 n = (__int128)total->n;
	return ((double)(total->sum / n) + (double)(total->sum % n) / (double)n) / 1e9;
}

double samples_mean_s(const struct samples *samples)
{
	struct total total = {0};
	for (size_t i = 0; i < samples->n; i++) {
		total_add(&total, samples->values[i]);
	}
	return total_mean_s(&total);
}
