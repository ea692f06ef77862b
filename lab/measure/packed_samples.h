/* Compressed storage for many samples, such as times in ns, which preserves their values and order. Each
 * block of 4096 samples stores their differences from its minimum with 0 to 8 bytes each. A block of equal
 * samples takes 24 bytes, and latencies with a range below 4.3 s take 4 bytes each. packed_finish frees the
 * memory. */
#ifndef LAB_MEASURE_PACKED_H
#define LAB_MEASURE_PACKED_H

#include <stddef.h>
#include <stdint.h>

#define PACKED_BLOCK 4096

struct packed {
	int64_t *latest; /* samples that are not in a block yet */
	size_t n_latest, latest_capacity;
	struct packed_block {
		int64_t least;
		size_t at;        /* position in `bytes` */
		unsigned n_bytes; /* for each sample */
	} * blocks;
	size_t n_blocks, blocks_capacity;
	unsigned char *bytes;
	size_t n_bytes, bytes_capacity;
	size_t n;
	int64_t least, most;
	__extension__ __int128 sum;
	int64_t *sorted; /* set by packed_sort; NULL: not sorted, or too many samples */
};

void packed_add(struct packed *samples, int64_t value);
int64_t packed_at(const struct packed *samples, size_t i);
/* Makes a sorted copy if there are few samples, so that quantiles are cheap. No more samples may follow. */
void packed_sort(struct packed *samples);
/* Keeps the first n samples, before packed_sort. O(n). */
void packed_keep(struct packed *samples, size_t n);
size_t packed_size(const struct packed *samples);
void packed_finish(struct packed *samples);

/* In seconds, for samples in ns. NaN without samples; the standard deviation (over n - 1) is also NaN for a
 * single one. */
double packed_mean_s(const struct packed *samples);
double packed_sd_s(const struct packed *samples);
/* The quantile p, with linear interpolation between order statistics (Hyndman, Fan 1996, type 7). The result
 * is exact. If there are too many samples to sort, each of the two order statistics takes two or three
 * passes. */
double packed_quantile_s(const struct packed *samples, double p);

#endif
