/* The golden-section search for a maximum, as steps. The caller evaluates its function and decides when to stop. */
#ifndef BASE_GOLDEN_SECTION_H
#define BASE_GOLDEN_SECTION_H

#include <stdbool.h>

#define GOLDEN_SECTION 0.3819660112501051 /* (3 - sqrt 5) / 2 */

struct golden_search {
	double low, best, high; /* the best point so far, between the ends of the interval */
	double value;           /* of the function at `best` */
	bool prefers_low;       /* of two points with the same value, the lower one wins; otherwise the earlier one */
};

/* A search in [low, high], for which the caller must still set `value`. */
static inline struct golden_search golden_start(double low, double high)
{
	return (struct golden_search){low, low + GOLDEN_SECTION * (high - low), high, .prefers_low = true};
}

/* The end of the interval that is further from the best point. */
static inline double golden_far_end(const struct golden_search *search)
{
	return search->high - search->best > search->best - search->low ? search->high : search->low;
}

static inline double golden_next(const struct golden_search *search)
{
	return search->best + GOLDEN_SECTION * (golden_far_end(search) - search->best);
}

/* Narrows the interval with the function's value at golden_next. */
static inline void golden_narrow(struct golden_search *search, double value)
{
	const double at = golden_next(search);
	const bool is_lower = at < search->best;
	if (value > search->value || (value == search->value && is_lower && search->prefers_low)) {
		*(is_lower ? &search->high : &search->low) = search->best;
		search->best = at;
		search->value = value;
	} else {
		*(is_lower ? &search->low : &search->high) = at;
	}
}

#endif
