/* An in-place radix sort (American flag sort). The ROC curve needs all scores of a run in order, and with a million of them,
 * sort_stable takes a third as long as a simple run. Doubles that are not negative have the same order as their bits. */
#include "sort_scores.h"

#include <stdint.h>
#include <string.h>

#define BUCKETS 256
#define INSERTION_MAX 48 /* fewer scores are not worth a pass over all buckets */

static size_t byte_of(double score, unsigned shift)
{
	uint64_t bits;
	memcpy(&bits, &score, sizeof(bits));
	return (bits >> shift) % BUCKETS;
}

static void sort_by_insertion(double *scores, size_t n)
{
	for (size_t i = 1; i < n; i++) {
		const double score = scores[i];
		size_t at = i;
		for (; at > 0 && scores[at - 1] > score; at--) {
			scores[at] = scores[at - 1];
		}
		scores[at] = score;
	}
}

/* The scores agree in all bytes above the one at `shift`. */
static void sort_from_byte(double *scores, size_t n, unsigned shift)
{
	if (n <= INSERTION_MAX) {
		sort_by_insertion(scores, n);
		return;
	}
	size_t next[BUCKETS], ends[BUCKETS] = {0};
	for (size_t i = 0; i < n; i++) {
		ends[byte_of(scores[i], shift)]++;
	}
	for (size_t bucket = 0, at = 0; bucket < BUCKETS; bucket++) {
		next[bucket] = at;
		at += ends[bucket];
		ends[bucket] = at;
	}
	for (size_t bucket = 0, begin = 0; bucket < BUCKETS; begin = ends[bucket++]) {
		/* Each swap puts one score into its bucket. The score that it displaces waits for the next sweep, so that a swap
		 * need not wait for the one before it. */
		while (next[bucket] < ends[bucket]) {
			for (size_t i = next[bucket]; i < ends[bucket]; i++) {
				const double score = scores[i];
				double *place = &scores[next[byte_of(score, shift)]++];
				scores[i] = *place;
				*place = score;
			}
		}
		if (shift > 0) {
			sort_from_byte(scores + begin, ends[bucket] - begin, shift - 8);
		}
	}
}

void sort_scores(double *scores, size_t n)
{
	sort_from_byte(scores, n, 56);
}
