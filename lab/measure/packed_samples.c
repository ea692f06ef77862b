#include "packed_samples.h"

#include "base/memory.h"
#include "sim/real.h"
#include "sample_array.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* Up to this number, samples are sorted. Larger sets are searched with 65,536 counters. */
#define SORTED_MAX (4 * PACKED_BLOCK)
#define DIGIT_BITS 16

static void pack(struct packed *samples)
{
	int64_t least = samples->latest[0], most = least;
	for (size_t i = 1; i < PACKED_BLOCK; i++) {
		least = samples->latest[i] < least ? samples->latest[i] : least;
		most = samples->latest[i] > most ? samples->latest[i] : most;
	}
	uint64_t spread = (uint64_t)most - (uint64_t)least;
	unsigned n_bytes = 0;
	while (n_bytes < 8 && spread >> 8 * n_bytes != 0) {
		n_bytes++;
	}
	/* Samples are written and read as eight bytes. The next sample overwrites the excess. */
	size_t end = samples->n_bytes + (size_t)n_bytes * PACKED_BLOCK;
	samples->bytes = memory_grow(samples->bytes, 1, end + 8, &samples->bytes_capacity);
	samples->blocks = memory_grow(
		samples->blocks, sizeof(*samples->blocks), samples->n_blocks + 1, &samples->blocks_capacity);
	samples->blocks[samples->n_blocks++] = (struct packed_block){least, samples->n_bytes, n_bytes};
	for (size_t i = 0; i < PACKED_BLOCK; i++) {
		uint64_t above = (uint64_t)samples->latest[i] - (uint64_t)least;
		memcpy(samples->bytes + samples->n_bytes + i * n_bytes, &above, sizeof(above));
	}
	samples->n_bytes = end;
	samples->n_latest = 0;
}

void packed_add(struct packed *samples, int64_t value)
{
	if (samples->n_latest == PACKED_BLOCK) {
		pack(samples);
	}
	samples->latest = memory_grow(
		samples->latest, sizeof(*samples->latest), samples->n_latest + 1, &samples->latest_capacity);
	samples->latest[samples->n_latest++] = value;
	samples->least = samples->n == 0 || value < samples->least ? value : samples->least;
	samples->most = samples->n == 0 || value > samples->most ? value : samples->most;
	samples->sum += value;
	samples->n++;
}

static inline int64_t in_block(const struct packed *samples, const struct packed_block *block, size_t i)
{
	uint64_t above;
	memcpy(&above, samples->bytes + block->at + i * block->n_bytes, sizeof(above));
	above = block->n_bytes == 0 ? 0 : above & UINT64_MAX >> (64 - 8 * block->n_bytes);
	return (int64_t)((uint64_t)block->least + above);
}

int64_t packed_at(const struct packed *samples, size_t i)
{
	size_t block = i / PACKED_BLOCK;
	return block < samples->n_blocks ? in_block(samples, &samples->blocks[block], i % PACKED_BLOCK)
									 : samples->latest[i - samples->n_blocks * PACKED_BLOCK];
}

void packed_keep(struct packed *samples, size_t n)
{
	struct packed kept = {0};
	for (size_t i = 0; i < n && i < samples->n; i++) {
		packed_add(&kept, packed_at(samples, i));
	}
	packed_finish(samples);
	*samples = kept;
}

void packed_sort(struct packed *samples)
{
	if (samples->n == 0 || samples->n > SORTED_MAX) {
		return;
	}
	samples->sorted = memory_zeroed(samples->n, sizeof(*samples->sorted));
	for (size_t i = 0; i < samples->n; i++) {
		samples->sorted[i] = packed_at(samples, i);
	}
	samples_sort(&(struct samples){.values = samples->sorted, .n = samples->n});
}

size_t packed_size(const struct packed *samples)
{
	return samples->latest_capacity * sizeof(*samples->latest) + samples->blocks_capacity * sizeof(*samples->blocks) +
		samples->bytes_capacity;
}

void packed_finish(struct packed *samples)
{
	free(samples->latest);
	free(samples->blocks);
	free(samples->bytes);
	free(samples->sorted);
	*samples = (struct packed){0};
}

double packed_mean_s(const struct packed *samples)
{
	return total_mean_s(&(struct total){samples->sum, samples->n});
}

double packed_sd_s(const struct packed *samples)
{
	if (samples->n < 2) {
		return real_nan();
	}
	double mean = packed_mean_s(samples);
	double sum = 0;
	for (size_t i = 0; i < samples->n; i++) {
		double d = (double)packed_at(samples, i) / 1e9 - mean;
		sum += d * d;
	}
	return sqrt(sum / (double)(samples->n - 1));
}

/* The i-th smallest sample, from 0. Each pass determines 16 more bits of its difference from the minimum. */
static int64_t ranked(const struct packed *samples, size_t i)
{
	if (samples->sorted != NULL) {
		return samples->sorted[i];
	}
	uint64_t spread = (uint64_t)samples->most - (uint64_t)samples->least, known = 0;
	unsigned shift = 0;
	while (shift + DIGIT_BITS < 64 && spread >> (shift + DIGIT_BITS) != 0) {
		shift += DIGIT_BITS;
	}
	size_t *counts = memory_zeroed((size_t)1 << DIGIT_BITS, sizeof(*counts));
	for (;; shift -= DIGIT_BITS) {
		memset(counts, 0, sizeof(*counts) << DIGIT_BITS);
		for (size_t k = 0; k < samples->n; k++) {
			uint64_t digits = ((uint64_t)packed_at(samples, k) - (uint64_t)samples->least) >> shift;
			counts[digits & ((1u << DIGIT_BITS) - 1)] += digits >> DIGIT_BITS == known;
		}
		uint64_t digit = 0;
		while (i >= counts[digit]) {
			i -= counts[digit++];
		}
		known = known << DIGIT_BITS | digit;
		if (shift == 0) {
			free(counts);
			return (int64_t)((uint64_t)samples->least + known);
		}
	}
}

double packed_quantile_s(const struct packed *samples, double p)
{
	if (samples->n == 0) {
		return real_nan();
	}
	double at = p * (double)(samples->n - 1);
	size_t i = (size_t)at;
	double fraction = at - (double)i;
	double low = (double)(i + 1 < samples->n ? ranked(samples, i) : samples->most);
	double high = fraction == 0 ? low : (double)ranked(samples, i + 1 < samples->n ? i + 1 : i);
	return (low + fraction * (high - low)) / 1e9;
}
