#include "power_law.h"

#include "base/memory.h"

#include <assert.h>
#include <stdlib.h>

#define ROUNDING 1e-9 /* of a logarithm */

/* The logarithms of a point's number and of the ends of its interval. */
struct gate {
	double x, low, high;
};

enum power_law power_law_test(const struct power_point *points, size_t n)
{
	struct gate *gates = memory_zeroed(n, sizeof(*gates));
	size_t n_gates = 0;
	for (const struct power_point *point = points; point < points + n; point++) {
		assert(point->x > 0);
		struct interval y = cell_interval(point->cell, 1 - .05 / (double)n);
		if (point->cell->identical || (point->cell->constant && point->cell->kind == INTERVAL_T)) {
			y.low = y.high = y.mean;
		}
		if (!isnan(y.high)) {
			gates[n_gates++] = (struct gate){log(point->x), log(fmax(y.low, 0)) - ROUNDING, log(y.high) + ROUNDING};
		}
	}
	/* A line with a given slope passes through all gates if some such line passes through each two of them. */
	double least = -INFINITY, most = INFINITY;
	for (const struct gate *a = gates; a < gates + n_gates; a++) {
		for (const struct gate *b = gates; b < gates + n_gates; b++) {
			if (a->x < b->x) {
				least = fmax(least, (b->low - a->high) / (b->x - a->x));
				most = fmin(most, (b->high - a->low) / (b->x - a->x));
			}
		}
	}
	free(gates);
	if (n_gates < 3) {
		return POWER_LAW_UNTESTED;
	}
	return least > most ? POWER_LAW_REJECTED : POWER_LAW_FITS;
}
