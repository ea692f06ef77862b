/* Divides the rows of a table into training rows, which come first, and items. */
#ifndef WORKLOADS_TABLE_SPLIT_H
#define WORKLOADS_TABLE_SPLIT_H

#include "workloads/app.h"

#define TRAINING_PARAM(type, member, when_) \
	{ \
		PARAM(REAL, "training", type, member), \
			.flags = PARAM_PERCENT | PARAM_EXCLUDE_MIN, .max = 1, .fallback = "50 %", .when = when_, \
			.help = "fraction of the file's usable rows that is used to train the models. The first rows are used " \
					"for training, and the remaining ones become the items" \
	}
#define SHUFFLE_PARAM(type, member, when_) \
	{ \
		PARAM(BOOL, "shuffle", type, member), \
			.fallback = "off", .when = when_, .facts = "draws rows if shuffle = on", \
			.help = "on: each replication shuffles the file's rows before it uses them" \
	}

/* That share of the rows, rounded down. 0.29 * 100 is below 29 in floating point. */
static inline size_t split_n_training(double share, size_t n_rows)
{
	return (size_t)(share * (double)n_rows + 1e-7);
}

/* The row at a place in the seed's random order of n rows. O(1) without memory, so that runs share the table: a Feistel
 * network permutes the numbers below the next power of 4, and is applied again while the result is no row. */
static inline size_t split_shuffled(uint64_t seed, size_t place, size_t n)
{
	enum { ROUNDS = 8 };
	unsigned bits = 2;
	assert(place < n);
	while ((UINT64_C(1) << 2 * bits) < n) {
		bits++;
	}
	const uint64_t mask = (UINT64_C(1) << bits) - 1;
	do {
		uint64_t left = place >> bits, right = place & mask;
		for (uint64_t round = 0; round < ROUNDS; round++) {
			uint64_t mixed = left ^ (app_digest(app_digest(seed, right * ROUNDS + round), round) & mask);
			left = right;
			right = mixed;
		}
		place = left << bits | right;
	} while (place >= n);
	return place;
}

#endif
