#include "analysis/diff_chance.h"

#include "base/memory.h"
#include "tests.h"

#include <stdlib.h>

/* `room` takes the point's values in both files. NaN: there is nothing to test. */
static double test_point(
	const struct diff *diff, const struct diff_kpi *kpi, const struct diff_point *point, double *room)
{
	struct observations groups[2];
	double least[2] = {INFINITY, INFINITY}, most[2] = {-INFINITY, -INFINITY};
	for (size_t s = 0; s < 2; s++) {
		groups[s] = (struct observations){room, 0};
		for (size_t i = point->first_pair; i < point->first_pair + point->n_pairs; i++) {
			const double value = diff_value(diff, kpi, i, s);
			if (isfinite(value)) {
				*room++ = value;
				groups[s].n++;
				least[s] = fmin(least[s], value);
				most[s] = fmax(most[s], value);
			}
		}
		if (groups[s].n < CHANCE_RUNS_MIN) {
			return NAN;
		}
	}
	if (diff_relative(fmin(least[0], least[1]), fmax(most[0], most[1])) < CHANCE_ROUNDING) {
		return NAN;
	}
	if (least[0] == most[0] && least[1] == most[1]) {
		return 0;
	}
	return groups_compare_means(&groups[0], &groups[1]).welch.p;
}

struct diff_chance diff_test_chance(struct diff *diff)
{
	struct diff_chance chance = {0, 0};
	if (!diff->has_other_seeds) {
		return chance;
	}
	double *room = memory_zeroed(2 * diff->n_pairs, sizeof(*room));
	double *p = memory_zeroed(diff->n_kpis * diff->n_partners, sizeof(*p));
	size_t n = 0;
	for (size_t k = 0; k < diff->n_kpis; k++) {
		for (size_t i = 0; i < diff->kpis[k].n_means; i++) {
			p[n++] = test_point(diff, &diff->kpis[k], diff->kpis[k].means[i].point, room);
		}
	}
	holm_adjust(p, n);
	for (size_t k = 0, at = 0; k < diff->n_kpis; k++) {
		for (size_t i = 0; i < diff->kpis[k].n_means; i++, at++) {
			diff->kpis[k].means[i].p = p[at];
			chance.n_tests += !isnan(p[at]);
			chance.n_beyond += p[at] < CHANCE_LEVEL;
		}
	}
	free(p);
	free(room);
	return chance;
}
