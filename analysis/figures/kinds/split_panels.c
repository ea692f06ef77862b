/* Gives the values of a swept key a default panel each, if the key has no place along x or in the legend (panels.h). */
#include "panels.h"

#include <math.h>

#define CHANGE_MIN .1 /* of a mean; a smaller change is not worth further panels */

static void open_pivot(struct pivot *pivot, const struct frame *frame, uint64_t keys, const char *kpi)
{
	pivot_open(pivot, &(struct pivot_request){frame, .keys = keys, .apart = keys, .kpi = kpi});
}

/* Would the key move some point of the panel out of its interval? */
static bool moves_points(const struct frame *frame, uint64_t placed, size_t key, const char *kpi)
{
	struct pivot points, parts;
	open_pivot(&points, frame, placed, kpi);
	open_pivot(&parts, frame, placed | UINT64_C(1) << key, kpi);
	bool moves = false;
	for (const struct pivot_cell *part = parts.cells; part < parts.cells + parts.n; part++) {
		const struct interval whole = points.cells[points.of_row[part->row]].estimate;
		const double mean = part->estimate.mean;
		const bool is_inside = mean >= whole.low && mean <= whole.high;
		moves |= isinf(whole.mean) ? isfinite(mean)
								   : !is_inside && fabs(mean - whole.mean) > CHANGE_MIN * fabs(whole.mean);
	}
	pivot_close(&parts);
	pivot_close(&points);
	return moves;
}

/* The parts of one KPI's panel. */
struct split {
	size_t n; /* 0: the KPI is left out; 1: it keeps its one panel */
	struct panel_part parts[STUDY_PANELS_MAX];
};

/* Splits the panel by the first key that moves its points, and that has values for at most `n_max` panels. */
static struct split find_split(const struct frame *frame, uint64_t placed, const char *kpi, size_t n_max)
{
	for (size_t f = 0; f < frame->n_factors; f++) {
		const struct factor *key = &frame->factors[f];
		if (key_fitness(frame, key) == 0 || (placed >> f & 1) != 0) {
			continue;
		}
		struct pivot levels;
		struct split split = {0};
		open_pivot(&levels, frame, UINT64_C(1) << f, kpi);
		for (const struct pivot_cell *cell = levels.cells; cell < levels.cells + levels.n; cell++) {
			if (cell->counts.n_valued > 0 && split.n++ < n_max) {
				split.parts[split.n - 1] = (struct panel_part){key->key, key->levels[key->of_row[cell->row]]};
			}
		}
		pivot_close(&levels);
		if (split.n > 1 && split.n <= n_max && moves_points(frame, placed, f, kpi)) {
			return split;
		}
	}
	return (struct split){1};
}

/* The first split may take the panels of all later KPIs, and the others only those from the fourth. */
static bool may_yield(unsigned kept, size_t i, bool to_first)
{
	return (kept >> i & 1) == 0 && (to_first || i + 1 >= PLAIN_PANELS);
}

/* All splits have the same number of parts, so that they fill whole rows. */
static void plan_splits(const struct frame *frame, uint64_t placed, const struct study_panel *stated, size_t n,
	unsigned kept, struct split *splits)
{
	size_t n_panels = n, n_parts = 0;
	for (size_t i = 0; i < n; i++) {
		splits[i] = (struct split){1};
	}
	for (size_t i = 0; i < n; i++) {
		size_t n_max = STUDY_PANELS_MAX + 1 - n_panels;
		for (size_t k = i + 1; k < n; k++) {
			n_max += splits[k].n > 0 && may_yield(kept, k, n_parts == 0);
		}
		const struct split split = find_split(frame, placed, stated[i].kpis.texts[0], n_max);
		if (splits[i].n == 0 || split.n == 1 || (n_parts > 0 && split.n != n_parts)) {
			continue;
		}
		splits[i] = split;
		n_panels += split.n - 1;
		for (size_t k = n - 1; n_panels > STUDY_PANELS_MAX; k--) {
			assert(k > i);
			if (splits[k].n > 0 && may_yield(kept, k, n_parts == 0)) {
				splits[k].n = 0;
				n_panels--;
			}
		}
		n_parts = split.n;
	}
}

size_t split_panels(const struct frame *frame, uint64_t placed, size_t n, unsigned kept, struct panels *panels)
{
	assert(n <= STUDY_PANELS_MAX);
	struct study_panel whole[STUDY_PANELS_MAX];
	struct split splits[STUDY_PANELS_MAX];
	memcpy(whole, panels->stated, sizeof(whole));
	plan_splits(frame, placed, whole, n, kept, splits);
	size_t n_panels = 0;
	for (size_t i = 0; i < 2 * n; i++) { /* the split KPIs come first, so that each begins a row */
		const struct split *split = &splits[i % n];
		for (size_t k = 0; k < split->n && (split->n > 1) == (i < n); k++) {
			panels->stated[n_panels] = whole[i % n];
			panels->parts[n_panels++] = split->parts[k];
		}
		panels->n_parts = split->n > panels->n_parts ? split->n : panels->n_parts;
	}
	return n_panels;
}
