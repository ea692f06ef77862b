/* See changed_orders.h. A number that merely moves is no changed conclusion, and neither is a difference that crosses a
 * threshold by a little. */
#include "analysis/changed_orders.h"

#include "limit_frame.h"

#include "base/memory.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define CLEAR_GAP 0.05   /* of the larger mean */
#define CLEAR_SHARE 0.01 /* shares must also differ by so much */
#define ROUNDING 1e-12   /* and all other values by this, since an error of 0 can be computed as 1e-15 */

enum { BEFORE, AFTER, VERSIONS };

/* The difference of two cells, relative to the larger mean. */
struct gap {
	double mean, low, high;
	bool is_clear;
};

struct comparison {
	struct pivot pivots[VERSIONS];
	size_t n_changed;
	double largest;
	size_t a, b;   /* the cells of the largest change */
	uint32_t keys; /* in which these differ */
};

static struct gap gap_of(const struct pivot *pivot, size_t first, size_t second)
{
	const struct pivot_cell *a = &pivot->cells[first], *b = &pivot->cells[second];
	const struct interval difference = cell_difference(a, b);
	const double size = fmax(fabs(a->estimate.mean), fabs(b->estimate.mean));
	if (size == 0 || difference.n == 0) {
		return (struct gap){0};
	}
	struct gap gap = {difference.mean / size, difference.low / size, difference.high / size};
	if (isnan(gap.low)) {
		gap.low = gap.high = gap.mean;
	}
	const bool is_tiny = fabs(difference.mean) < (pivot->column->sort == SORT_SHARE ? CLEAR_SHARE : ROUNDING);
	const bool flatters = gaps_flatter(pivot, a->gaps, gap.mean > 0) || gaps_flatter(pivot, b->gaps, gap.mean < 0) ||
		(gap.mean > 0 ? a : b)->worst == WORST_AT_LEAST;
	gap.is_clear = fabs(gap.mean) >= CLEAR_GAP && gap.low * gap.high > 0 && !is_tiny && !flatters;
	return gap;
}

/* Is one gap clear, while the other is reversed or has vanished, and is that more than chance? */
static bool undoes(struct gap clear, struct gap other)
{
	const bool is_alike = other.mean / clear.mean >= 0.5 || (other.is_clear && other.mean / clear.mean > 0);
	const bool is_chance = (other.mean >= clear.low && other.mean <= clear.high) ||
		(clear.mean >= other.low && clear.mean <= other.high);
	return clear.is_clear && !is_alike && !is_chance;
}

static void compare_pair(struct comparison *comparison, size_t a, size_t b, uint32_t keys)
{
	const struct gap before = gap_of(&comparison->pivots[BEFORE], a, b);
	const struct gap after = gap_of(&comparison->pivots[AFTER], a, b);
	if (!undoes(before, after) && !undoes(after, before)) {
		return;
	}
	comparison->n_changed++;
	if (fabs(after.mean - before.mean) > comparison->largest) {
		comparison->largest = fabs(after.mean - before.mean);
		comparison->a = a;
		comparison->b = b;
		comparison->keys = keys;
	}
}

/* Compares the cells that differ only in these keys. */
static void compare_along(struct comparison *comparison, uint32_t keys)
{
	const struct pivot *pivot = &comparison->pivots[BEFORE];
	const struct frame *frame = pivot->request.frame;
	size_t *group = memory_zeroed(2 * frame->n_rows, sizeof(*group));
	const size_t n_groups = frame_number(frame, NULL, ~keys, group, group + frame->n_rows);
	/* Each cell is linked to the one before it in its group, by that one's index plus 1. */
	size_t *last = memory_zeroed(n_groups + pivot->n, sizeof(*last)), *earlier = last + n_groups;
	for (size_t b = 0; b < pivot->n; b++) {
		size_t *own = &last[group[pivot->cells[b].row]];
		earlier[b] = *own;
		*own = b + 1;
		for (size_t a = earlier[b]; a > 0; a = earlier[a - 1]) {
			compare_pair(comparison, a - 1, b, keys);
		}
	}
	free(last);
	free(group);
}

static void say_gap(const struct comparison *comparison, size_t version, struct quantity quantity, char *out)
{
	const struct pivot *pivot = &comparison->pivots[version];
	const struct gap gap = gap_of(pivot, comparison->a, comparison->b);
	const char *order = gap.mean > 0 ? "lower" : "higher";
	char a[32], b[32];
	if (isnan(pivot->cells[comparison->a].estimate.mean + pivot->cells[comparison->b].estimate.mean)) {
		text_append(out, CHANGED_ORDER_BYTES, "not comparable (one of them has no value)");
		return;
	}
	text_append(out, CHANGED_ORDER_BYTES, "%s (%s against %s%s%s)", gap.is_clear ? order : "not clearly different",
		digits_words(pivot->cells[comparison->a].estimate.mean * quantity.scale, a),
		digits_words(pivot->cells[comparison->b].estimate.mean * quantity.scale, b),
		quantity.unit[0] != '\0' ? " " : "", strcmp(quantity.unit, "1/s") == 0 ? "/s" : quantity.unit);
}

static void describe(const struct comparison *comparison, char *out)
{
	const struct pivot *pivot = &comparison->pivots[BEFORE];
	const struct pivot_cell *a = &pivot->cells[comparison->a], *b = &pivot->cells[comparison->b];
	const struct quantity quantity = quantity_describe(
		pivot->column, fmax(fabs(a->estimate.mean), fabs(b->estimate.mean)));
	char names[3][300] = {"", "", ""};
	pivot_name(pivot, comparison->keys, a->row, names[0], sizeof(names[0]));
	pivot_name(pivot, comparison->keys, b->row, names[1], sizeof(names[1]));
	pivot_name(pivot, ~comparison->keys, a->row, names[2], sizeof(names[2]));
	snprintf(out, CHANGED_ORDER_BYTES, "`%s` of %s against %s%s%s: ", pivot->column->name, names[0], names[1],
		names[2][0] != '\0' ? ", with " : "", names[2]);
	say_gap(comparison, AFTER, quantity, out);
	text_append(out, CHANGED_ORDER_BYTES, " instead of ");
	say_gap(comparison, BEFORE, quantity, out);
	if (comparison->n_changed > 1) {
		text_append(out, CHANGED_ORDER_BYTES, ". This is the largest change among %zu pairs", comparison->n_changed);
	}
}

static bool compare_frames(const struct frame *const frames[VERSIONS], const char *kpi, char *out)
{
	struct comparison comparison = {0};
	bool fits = true;
	for (size_t i = 0; i < VERSIONS; i++) {
		fits &= pivot_open(
			&comparison.pivots[i], &(struct pivot_request){frames[i], .keys = ALL_KEYS, .apart = ALL_KEYS, .kpi = kpi});
	}
	assert(!fits || comparison.pivots[BEFORE].n == comparison.pivots[AFTER].n);
	uint32_t zipped = 0;
	for (size_t f = 0; fits && f < frames[BEFORE]->n_factors; f++) {
		if (frames[BEFORE]->factors[f].zipped) {
			zipped |= UINT32_C(1) << f;
		} else {
			compare_along(&comparison, UINT32_C(1) << f);
		}
	}
	if (zipped != 0) {
		compare_along(&comparison, zipped);
	}
	if (comparison.n_changed > 0) {
		describe(&comparison, out);
	}
	for (size_t i = 0; i < VERSIONS; i++) {
		pivot_close(&comparison.pivots[i]);
	}
	return comparison.n_changed > 0;
}

bool changed_orders(
	const struct frame *before, const struct frame *after, const char *kpi, char out[CHANGED_ORDER_BYTES])
{
	if (kpi != NULL) {
		return compare_frames((const struct frame *[]){before, after}, kpi, out);
	}
	struct frame limits[VERSIONS];
	struct results_error ignored;
	bool has_changed = false;
	if (limit_frame_open(&limits[BEFORE], before, NULL, 0, &ignored)) {
		if (limit_frame_open(&limits[AFTER], after, NULL, 0, &ignored)) {
			has_changed = compare_frames((const struct frame *[]){&limits[BEFORE], &limits[AFTER]}, LIMIT_KPI, out);
			limit_frame_close(&limits[AFTER]);
		}
		limit_frame_close(&limits[BEFORE]);
	}
	return has_changed;
}
