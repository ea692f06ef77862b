#include "factor_layout.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "palette.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define UNSHARED_NAMED 4 /* settings in a caption */

/* A row with its setting of some factors. */
struct setting {
	uint64_t code;
	int64_t replication;
	size_t row;
};

static int compare_settings(const void *a, const void *b)
{
	const struct setting *x = a, *y = b;
	return x->code != y->code              ? ORDER(x->code, y->code)
		: x->replication != y->replication ? ORDER(x->replication, y->replication)
										   : ORDER(x->row, y->row);
}

static bool same(double a, double b)
{
	return a == b || (isnan(a) && isnan(b));
}

/* The used rows, sorted by their setting of the factors in the set of bits `keys`, and then by replication. The caller frees
 * the result. */
static struct setting *sort_settings(const struct layout *layout, uint32_t keys, size_t *n)
{
	const struct frame *frame = layout->frame;
	struct setting *settings = memory_zeroed(frame->n_rows, sizeof(*settings));
	*n = 0;
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (!layout->used[row]) {
			continue;
		}
		uint64_t code = 0;
		for (size_t f = 0; f < frame->n_factors; f++) {
			if (keys >> f & 1) {
				code = code * frame->factors[f].n_levels + frame->factors[f].of_row[row];
			}
		}
		settings[(*n)++] = (struct setting){code, frame->replication[row], row};
	}
	sort_stable(settings, *n, sizeof(*settings), compare_settings);
	return settings;
}

/* The level that stands for all levels that are linked with this one. A link is 1 + a level, or 0. */
static size_t linked_level(const size_t *links, size_t level)
{
	while (links[level] != 0) {
		level = links[level] - 1;
	}
	return level;
}

/* A factor is inert if runs with the same setting of `others` have equal values, and such runs link all of its levels. Each
 * setting then keeps the first level that it has, which in an incomplete grid need not be the factor's first. */
static bool drop_if_inert(struct layout *layout, size_t f, uint32_t others)
{
	const struct factor *factor = &layout->frame->factors[f];
	size_t n, n_links = 0, *links = memory_zeroed(factor->n_levels, sizeof(*links));
	struct setting *settings = sort_settings(layout, others, &n);
	bool inert = true, *dropped = memory_zeroed(layout->frame->n_rows, sizeof(*dropped));
	for (size_t i = 1, kept = settings[0].row; i < n && inert; i++) {
		const size_t row = settings[i].row;
		if (settings[i].code != settings[i - 1].code || settings[i].replication != settings[i - 1].replication) {
			kept = row;
			continue;
		}
		for (size_t s = 0; s < layout->n_sets; s++) {
			inert = inert && same(layout->sets[s][kept], layout->sets[s][row]);
		}
		const size_t a = linked_level(links, factor->of_row[kept]), b = linked_level(links, factor->of_row[row]);
		if (a != b) {
			links[b] = a + 1;
			n_links++;
		}
		const bool earlier = factor->of_row[row] < factor->of_row[kept];
		dropped[earlier ? kept : row] = true;
		kept = earlier ? row : kept;
	}
	inert = inert && n_links + 1 == factor->n_levels;
	for (size_t row = 0; row < layout->frame->n_rows && inert; row++) {
		layout->used[row] = layout->used[row] && !dropped[row];
	}
	free(dropped);
	free(settings);
	free(links);
	return inert;
}

/* Does each level of a occur with only one level of b? */
static bool factor_says(const struct layout *layout, size_t a, size_t b)
{
	const struct factor *x = &layout->frame->factors[a], *y = &layout->frame->factors[b];
	size_t *partner = memory_zeroed(x->n_levels, sizeof(*partner));
	bool says = true;
	for (size_t row = 0; row < layout->frame->n_rows && says; row++) {
		size_t i = x->of_row[row], j = y->of_row[row];
		if (layout->used[row]) {
			says = partner[i] == 0 || partner[i] == j + 1;
			partner[i] = j + 1;
		}
	}
	free(partner);
	return says;
}

/* Is b an alias of a? If each determines the other, the one in `keep` or the first stays. */
static bool factor_aliased(const struct layout *layout, size_t a, size_t b, uint32_t keep)
{
	return !(keep >> b & 1) && factor_says(layout, a, b) && (a < b || keep >> a & 1 || !factor_says(layout, b, a));
}

/* Are there unsafe runs, and have all of them no value? */
static bool lacks_unsafe(const struct frame *frame, const double *const *sets, size_t n_sets)
{
	double *unsafe = memory_zeroed(frame->n_rows, sizeof(*unsafe));
	bool some = false, lacking = frame_values(frame, "unsafe", unsafe);
	for (size_t row = 0; row < frame->n_rows; row++) {
		for (size_t s = 0; unsafe[row] == 1 && s < n_sets; s++) {
			some = true;
			lacking = lacking && isnan(sets[s][row]);
		}
	}
	free(unsafe);
	return some && lacking;
}

void layout_init(
	struct layout *layout, const struct frame *frame, const double *const *sets, size_t n_sets, uint32_t keep)
{
	*layout = (struct layout){.frame = frame, .without_unsafe = lacks_unsafe(frame, sets, n_sets), .n_sets = n_sets};
	assert(n_sets <= SETS_MAX);
	memcpy(layout->sets, sets, n_sets * sizeof(*sets));
	layout->used = memory_zeroed(frame->n_rows, sizeof(*layout->used));
	layout->valued = memory_zeroed(frame->n_rows, sizeof(*layout->valued));
	/* Equal replications count once. They all stay if other points vary, since a key may be averaged within replications. */
	bool random = frame_is_random(frame);
	for (size_t row = 0; row < frame->n_rows; row++) {
		layout->used[row] = random || !frame->repeated[row];
		for (size_t s = 0; s < n_sets; s++) {
			layout->valued[row] |= isfinite(sets[s][row]);
		}
	}
	size_t inert[FACTORS_MAX], n_inert = 0;
	uint32_t active = UINT32_MAX; /* the factors that are not known to be inert */
	for (size_t f = 0; f < frame->n_factors; f++) {
		if (frame->factors[f].n_levels < 2) {
			continue;
		}
		if (!(keep >> f & 1) && drop_if_inert(layout, f, active & ~(1u << f))) {
			inert[n_inert++] = f;
			active &= ~(1u << f);
		} else {
			layout->unassigned[f] = true;
		}
	}
	for (size_t i = 0; i < n_inert; i++) {
		char word[LABEL_MAX];
		key_prose(word, &frame->factors[inert[i]]);
		list_append(layout->inert, sizeof(layout->inert), word, i, n_inert);
	}
	for (size_t a = 0; a < frame->n_factors; a++) {
		size_t together[FACTORS_MAX] = {a}, n = 1;
		for (size_t b = 0; b < frame->n_factors; b++) {
			if (a == b || !layout->unassigned[a] || !layout->unassigned[b] || !factor_aliased(layout, a, b, keep)) {
				continue;
			}
			layout->unassigned[b] = false;
			if (strcmp(frame->factors[a].label, frame->factors[b].label) != 0) { /* as those of two attacks are */
				together[n++] = b;
			}
		}
		text_append(layout->aliased, sizeof(layout->aliased), "%s", n > 1 && layout->aliased[0] != '\0' ? "; " : "");
		for (size_t i = 0; n > 1 && i < n; i++) {
			char word[LABEL_MAX];
			key_prose(word, &frame->factors[together[i]]);
			list_append(layout->aliased, sizeof(layout->aliased), word, i, n);
		}
	}
}

void layout_assign(struct layout *layout, enum axis_id axis, size_t factor)
{
	assert(layout->unassigned[factor]);
	layout->unassigned[factor] = false;
	struct axis *a = &layout->axes[axis];
	a->factors[a->n_factors++] = factor;
}

struct numbered_level {
	double number;
	size_t level;
};

static int by_number(const void *a, const void *b)
{
	return ORDER(((const struct numbered_level *)a)->number, ((const struct numbered_level *)b)->number);
}

/* Lists are shown as their lengths, but their levels are in the order of the sweep. Replaces the level of each row in `code`
 * by its rank, and returns the level of each rank. NULL: the levels keep their order. The caller frees the result. */
static struct numbered_level *rank_levels(const struct factor *factor, size_t *code, size_t n_rows)
{
	if (factor->ascends || !factor_is_number(factor)) {
		return NULL;
	}
	struct numbered_level *sorted = memory_zeroed(factor->n_levels, sizeof(*sorted));
	size_t *rank = memory_zeroed(factor->n_levels, sizeof(*rank));
	for (size_t i = 0; i < factor->n_levels; i++) {
		sorted[i].level = i;
		level_number(factor->levels[i], &sorted[i].number);
	}
	sort_stable(sorted, factor->n_levels, sizeof(*sorted), by_number);
	for (size_t i = 0; i < factor->n_levels; i++) {
		rank[sorted[i].level] = i;
	}
	for (size_t row = 0; row < n_rows; row++) {
		code[row] = rank[code[row]];
	}
	free(rank);
	return sorted;
}

/* The style of a level in every figure of its file, if the styles suffice for this. */
static size_t level_style(const struct factor *factor, size_t level)
{
	return factor->places != NULL && factor->n_places <= 2 * PLOT_COLOURS ? factor->places[level] : level;
}

/* The key that gives an axis its colours: its first one with names. An axis without keys has the colour of a name that
 * --where has selected. NULL: there is none. */
static const struct factor *colouring_key(const struct axis *axis, const struct frame *frame)
{
	for (size_t i = 0; i < axis->n_factors; i++) {
		if (!frame->factors[axis->factors[i]].ascends) {
			return &frame->factors[axis->factors[i]];
		}
	}
	for (size_t f = 0; f < frame->n_factors && axis->n_factors == 0; f++) {
		const struct factor *factor = &frame->factors[f];
		if (factor->n_levels == 1 && factor->n_places > 1 && !factor->ascends) {
			return factor;
		}
	}
	return axis->n_factors > 0 ? &frame->factors[axis->factors[0]] : NULL;
}

/* Groups with one value of the colouring key differ by their dashes. If these are too few, each group has its own colour. */
static void axis_colour(struct axis *axis, const struct layout *layout)
{
	const struct factor *key = colouring_key(axis, layout->frame);
	struct palette *palette = layout->frame->palette;
	if (key == NULL) {
		axis->styles[0] = palette != NULL ? PALETTE_GREY + 2 * PLOT_COLOURS : 0; /* with a solid line */
		return;
	}
	/* Other axes show no colours, and take none from the palette. */
	const bool coloured = axis == &layout->axes[AXIS_COLOUR] ||
		(axis == &layout->axes[AXIS_X] && layout->axes[AXIS_COLOUR].n_factors == 0 && !key->ascends);
	size_t *styles = memory_zeroed(key->n_levels, sizeof(*styles));
	for (size_t level = 0; level < key->n_levels; level++) {
		styles[level] = level_style(key, level);
	}
	palette_levels(coloured ? palette : NULL, key, styles);
	size_t n_groups[PLOT_COLOURS] = {0}, most = 0;
	for (size_t row = 0; row < layout->frame->n_rows; row++) {
		if (layout->used[row]) {
			axis->styles[axis->of_row[row]] = styles[key->of_row[row]];
		}
	}
	free(styles);
	for (size_t i = 0; i < axis->n && axis->n_factors > 1; i++) {
		size_t colour = axis->styles[i] % PLOT_COLOURS;
		axis->styles[i] = colour + PLOT_COLOURS * (2 + n_groups[colour]++);
		most = n_groups[colour] > most ? n_groups[colour] : most;
	}
	for (size_t i = 0; i < axis->n && axis->n_factors > 1; i++) {
		if (most > PLOT_DASHES) {
			axis->styles[i] = i % (2 * PLOT_COLOURS);
		} else if (most == 1) {
			axis->styles[i] %= PLOT_COLOURS;
		}
	}
	for (size_t i = 0; i < axis->n && axis->n_factors <= 1; i++) {
		axis->styles[i] %= 2 * PLOT_COLOURS;
	}
}

/* `plain`: names are only the levels, because the label of the axis names the key. */
static void axis_number(struct axis *axis, const struct layout *layout, bool plain)
{
	const struct frame *frame = layout->frame;
	size_t product = 1;
	for (size_t i = 0; i < axis->n_factors; i++) {
		product *= frame->factors[axis->factors[i]].n_levels;
	}
	size_t *index = memory_zeroed(product, sizeof(*index)); /* 1 + the number among existing combinations */
	size_t *code = memory_zeroed(frame->n_rows, sizeof(*code));
	for (size_t row = 0; row < frame->n_rows; row++) {
		for (size_t i = 0; i < axis->n_factors; i++) {
			const struct factor *factor = &frame->factors[axis->factors[i]];
			code[row] = code[row] * factor->n_levels + factor->of_row[row];
		}
	}
	struct numbered_level *ranked = plain ? rank_levels(&frame->factors[axis->factors[0]], code, frame->n_rows) : NULL;
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (layout->used[row]) {
			index[code[row]] = 1;
		}
	}
	axis->n = 0;
	axis->styles = memory_zeroed(product, sizeof(*axis->styles));
	axis->names = memory_zeroed(product, sizeof(*axis->names));
	axis->whole = plain ? memory_zeroed(product, sizeof(*axis->whole)) : NULL;
	for (size_t c = 0; c < product; c++) {
		if (index[c] == 0) {
			continue;
		}
		index[c] = ++axis->n;
		char name[4 * LABEL_MAX] = "";
		size_t rest = ranked != NULL ? ranked[c].level : c, levels[FACTORS_MAX];
		for (size_t i = axis->n_factors; i-- > 0;) {
			levels[i] = rest % frame->factors[axis->factors[i]].n_levels;
			rest /= frame->factors[axis->factors[i]].n_levels;
		}
		for (size_t i = 0; i < axis->n_factors; i++) {
			const struct factor *factor = &frame->factors[axis->factors[i]];
			char level[LABEL_MAX];
			if (plain) {
				factor_level(level, sizeof(level), factor, levels[i], LEVEL_SHOWN);
			} else {
				factor_level_label(level, factor, levels[i]);
			}
			text_append(name, sizeof(name), "%s%s", i > 0 ? ", " : "", level);
		}
		axis->names[axis->n - 1] = memory_copy_text(name);
		if (plain) {
			factor_level(name, sizeof(name), &frame->factors[axis->factors[0]], levels[0], TIC_SHOWN);
			axis->whole[axis->n - 1] = memory_copy_text(name);
		}
	}
	axis->of_row = code;
	for (size_t row = 0; row < frame->n_rows; row++) {
		code[row] = index[code[row]] > 0 ? index[code[row]] - 1 : 0;
	}
	axis_colour(axis, layout);
	axis_set_heading(axis, frame);
	free(ranked);
	free(index);
}

/* The largest number for which the most runs have values; SIZE_MAX: some level is not a number. */
static size_t level_to_fix(const struct layout *layout, const struct factor *factor)
{
	size_t *n_valued = memory_zeroed(factor->n_levels, sizeof(*n_valued)), best = 0;
	for (size_t row = 0; row < layout->frame->n_rows; row++) {
		n_valued[factor->of_row[row]] += layout->used[row] && layout->valued[row];
	}
	double largest = -INFINITY, number;
	for (size_t i = 0; i < factor->n_levels && best != SIZE_MAX; i++) {
		if (!level_number(factor->levels[i], &number)) {
			best = SIZE_MAX;
		} else if (n_valued[i] > n_valued[best] || (n_valued[i] == n_valued[best] && number > largest)) {
			best = i;
			largest = number;
		}
	}
	free(n_valued);
	return best;
}

static void fix_numbers(struct layout *layout)
{
	size_t levels[FACTORS_MAX], n = 0, i = 0;
	const struct frame *frame = layout->frame;
	for (size_t f = 0; f < frame->n_factors; f++) {
		levels[f] = layout->unassigned[f] ? level_to_fix(layout, &frame->factors[f]) : SIZE_MAX;
		n += levels[f] != SIZE_MAX;
	}
	for (size_t f = 0; f < frame->n_factors; f++) {
		const struct factor *factor = &frame->factors[f];
		if (levels[f] == SIZE_MAX) {
			continue;
		}
		layout->unassigned[f] = false;
		for (size_t row = 0; row < frame->n_rows; row++) {
			layout->used[row] = layout->used[row] && factor->of_row[row] == levels[f];
		}
		char word[LABEL_MAX];
		factor_level_label(word, factor, levels[f]);
		list_append(layout->fixed, sizeof(layout->fixed), word, i++, n);
	}
}

/* Counts the places of the figure at which each setting of the averaged keys has runs. `n_places` is indexed by the first
 * row of the setting, which `first` receives for each used row. Returns the number of all places. */
static size_t count_places(const struct layout *layout, uint32_t averaged, size_t *first, size_t *n_places)
{
	uint32_t placed = 0;
	for (const struct axis *axis = layout->axes; axis < layout->axes + AXIS_N; axis++) {
		for (size_t i = 0; i < axis->n_factors; i++) {
			placed |= 1u << axis->factors[i];
		}
	}
	size_t n, n_all = 0, *last_place = memory_zeroed(layout->frame->n_rows, sizeof(*last_place));
	struct setting *settings = sort_settings(layout, averaged, &n);
	for (size_t i = 0; i < n; i++) {
		const bool begins = i == 0 || settings[i].code != settings[i - 1].code;
		first[settings[i].row] = begins ? settings[i].row : first[settings[i - 1].row];
	}
	free(settings);
	settings = sort_settings(layout, placed, &n);
	for (size_t i = 0; i < n; i++) {
		const size_t setting = first[settings[i].row];
		n_all += i == 0 || settings[i].code != settings[i - 1].code;
		n_places[setting] += last_place[setting] != n_all;
		last_place[setting] = n_all;
	}
	free(settings);
	free(last_place);
	return n_all;
}

/* Means over different settings cannot be compared. Leaves out the settings of averaged keys that some place lacks, unless
 * none would remain. */
static void keep_shared_settings(struct layout *layout)
{
	const struct frame *frame = layout->frame;
	uint32_t averaged = 0;
	for (size_t f = 0; f < frame->n_factors; f++) {
		averaged |= (uint32_t)layout->unassigned[f] << f;
	}
	if (averaged == 0) {
		return;
	}
	size_t *first = memory_zeroed(2 * frame->n_rows, sizeof(*first)), *n_places = first + frame->n_rows;
	size_t n_all = count_places(layout, averaged, first, n_places), n_unshared = 0;
	layout->unlike = true;
	for (size_t row = 0; row < frame->n_rows; row++) {
		layout->unlike = layout->unlike && n_places[row] < n_all;
	}
	for (size_t row = 0; row < frame->n_rows && !layout->unlike; row++) {
		if (!layout->used[row] || n_places[first[row]] == n_all) {
			continue;
		}
		layout->used[row] = false;
		if (first[row] != row || ++n_unshared > UNSHARED_NAMED) {
			continue;
		}
		const char *before = n_unshared > 1 ? " or " : "";
		for (size_t f = 0; f < frame->n_factors; f++) {
			if (layout->unassigned[f]) {
				char word[LABEL_MAX];
				factor_level_label(word, &frame->factors[f], frame->factors[f].of_row[row]);
				text_append(layout->unshared, sizeof(layout->unshared), "%s%s", before, word);
				before = " and ";
			}
		}
	}
	if (n_unshared > UNSHARED_NAMED) {
		text_append(layout->unshared, sizeof(layout->unshared), " or %zu more", n_unshared - UNSHARED_NAMED);
	}
	free(first);
}

void layout_finish(struct layout *layout)
{
	fix_numbers(layout);
	keep_shared_settings(layout);
	for (size_t a = 0; a < AXIS_N; a++) {
		axis_number(&layout->axes[a], layout, a == AXIS_X && layout->axes[a].n_factors == 1);
	}
	const struct axis *x = &layout->axes[AXIS_X];
	size_t n_rows = layout->frame->n_rows;
	layout->rows = memory_zeroed(n_rows, sizeof(*layout->rows));
	layout->first = memory_zeroed(x->n + 2, sizeof(*layout->first));
	for (size_t row = 0; row < n_rows; row++) {
		layout->first[x->of_row[row] + 2]++;
	}
	for (size_t i = 2; i < x->n + 2; i++) {
		layout->first[i] += layout->first[i - 1];
	}
	for (size_t row = 0; row < n_rows; row++) {
		layout->rows[layout->first[x->of_row[row] + 1]++] = row;
	}
}

/* A run at its place within a panel. */
struct placed {
	size_t panel, place;
	int64_t replication;
	size_t row;
};

static int compare_placed(const void *a, const void *b)
{
	const struct placed *x = a, *y = b;
	return x->panel != y->panel            ? ORDER(x->panel, y->panel)
		: x->place != y->place             ? ORDER(x->place, y->place)
		: x->replication != y->replication ? ORDER(x->replication, y->replication)
										   : ORDER(x->row, y->row);
}

static bool panels_equal(const struct layout *layout, const struct placed *a, const struct placed *b, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (a[i].place != b[i].place || a[i].replication != b[i].replication) {
			return false;
		}
		for (size_t s = 0; s < layout->n_sets; s++) {
			if (!same(layout->sets[s][a[i].row], layout->sets[s][b[i].row])) {
				return false;
			}
		}
	}
	return true;
}

void layout_merge_panels(struct layout *layout)
{
	struct axis *axes = layout->axes, *panels = &axes[AXIS_PANEL];
	size_t n = 0, n_rows = layout->frame->n_rows, n_kept = 0;
	struct placed *placed = memory_zeroed(n_rows, sizeof(*placed));
	size_t *first = memory_zeroed(panels->n + 1, sizeof(*first)), *kept = memory_zeroed(panels->n, sizeof(*kept));
	for (size_t row = 0; row < n_rows; row++) {
		if (layout->used[row]) {
			size_t place = (axes[AXIS_X].of_row[row] * axes[AXIS_COLOUR].n + axes[AXIS_COLOUR].of_row[row]) *
					axes[AXIS_TINT].n +
				axes[AXIS_TINT].of_row[row];
			placed[n++] = (struct placed){panels->of_row[row], place, layout->frame->replication[row], row};
		}
	}
	sort_stable(placed, n, sizeof(*placed), compare_placed);
	for (size_t p = 0, i = 0; p < panels->n; p++) {
		for (first[p] = i; i < n && placed[i].panel == p;) {
			i++;
		}
		first[p + 1] = i;
	}
	for (size_t p = 0; p < panels->n; p++) {
		size_t k = 0, n_runs = first[p + 1] - first[p];
		while (k < n_kept &&
			(first[kept[k] + 1] - first[kept[k]] != n_runs ||
				!panels_equal(layout, &placed[first[kept[k]]], &placed[first[p]], n_runs))) {
			k++;
		}
		for (size_t i = first[p]; i < first[p + 1]; i++) {
			layout->used[placed[i].row] = k == n_kept;
			panels->of_row[placed[i].row] = k;
		}
		if (k == n_kept) {
			panels->names[n_kept] = panels->names[p];
			kept[n_kept++] = p;
		} else {
			text_append(layout->equal, sizeof(layout->equal), "%s%s = %s", layout->equal[0] != '\0' ? "; " : "",
				panels->names[k], panels->names[p]);
			free(panels->names[p]);
		}
	}
	panels->n = n_kept;
	free(kept);
	free(first);
	free(placed);
}

const size_t *layout_rows(const struct layout *layout, size_t x, size_t *n)
{
	*n = x == SIZE_MAX ? layout->frame->n_rows : layout->first[x + 1] - layout->first[x];
	return x == SIZE_MAX ? layout->rows : layout->rows + layout->first[x];
}

void layout_free(struct layout *layout)
{
	for (size_t a = 0; a < AXIS_N; a++) {
		struct axis *axis = &layout->axes[a];
		for (size_t i = 0; i < axis->n; i++) {
			free(axis->names[i]);
			if (axis->whole != NULL) {
				free(axis->whole[i]);
			}
		}
		free(axis->names);
		free(axis->whole);
		free(axis->styles);
		free(axis->of_row);
	}
	free(layout->used);
	free(layout->valued);
	free(layout->rows);
	free(layout->first);
	*layout = (struct layout){0};
}

size_t layout_x_colour(const struct layout *layout, size_t i)
{
	const struct axis *x = &layout->axes[AXIS_X];
	char *end = NULL;
	strtod(x->names[i], &end);
	bool number = (x->names[i][0] != '\0' && *end == '\0') ||
		(x->n_factors == 1 && layout->frame->factors[x->factors[0]].ascends);
	return number ? layout->axes[AXIS_COLOUR].styles[0] : x->styles[i];
}

const char *layout_x_label(const struct layout *layout)
{
	const struct axis *x = &layout->axes[AXIS_X];
	if (x->n_factors == 0) {
		return NULL;
	}
	const struct factor *factor = &layout->frame->factors[x->factors[0]];
	return x->n_factors == 1 ? factor_heading(factor) : factor->label;
}

int layout_next(const struct layout *layout, size_t max_levels)
{
	for (size_t f = 0; f < layout->frame->n_factors; f++) {
		if (layout->unassigned[f] && layout->frame->factors[f].n_levels <= max_levels) {
			return (int)f;
		}
	}
	return -1;
}

size_t layout_n_unassigned(const struct layout *layout)
{
	size_t n = 0;
	for (size_t f = 0; f < layout->frame->n_factors; f++) {
		n += layout->unassigned[f];
	}
	return n;
}

/* The number of combinations of all factors without an axis. */
static size_t layout_n_groups(const struct layout *layout)
{
	size_t product = 1;
	for (size_t f = 0; f < layout->frame->n_factors; f++) {
		product *= layout->unassigned[f] ? layout->frame->factors[f].n_levels : 1;
	}
	return product;
}

struct sample {
	int64_t replication;
	size_t row;
	double value;
};

static int compare_samples(const void *a, const void *b)
{
	const struct sample *x = a, *y = b;
	return x->replication != y->replication ? ORDER(x->replication, y->replication) : ORDER(x->row, y->row);
}

static bool is_at(const struct layout *layout, size_t row, const size_t place[AXIS_N])
{
	bool here = layout->used[row];
	for (size_t a = 0; a < AXIS_N && here; a++) {
		here = place[a] == SIZE_MAX || layout->axes[a].of_row[row] == place[a];
	}
	return here;
}

size_t layout_values(const struct layout *layout, const double *values, const size_t place[AXIS_N], double *out)
{
	const struct frame *frame = layout->frame;
	size_t n_rows, n_samples = 0, n_first = 0, n_repeated = 0;
	const size_t *rows = layout_rows(layout, place[AXIS_X], &n_rows);
	struct sample *samples = memory_zeroed(n_rows, sizeof(*samples));
	for (size_t i = 0; i < n_rows; i++) {
		size_t row = rows[i];
		if (isfinite(values[row]) && is_at(layout, row, place)) {
			n_repeated += frame->repeated[row];
			n_first += frame->point[row] == row;
			samples[n_samples++] = (struct sample){frame->replication[row], row, values[row]};
		}
	}
	sort_stable(samples, n_samples, sizeof(*samples), compare_samples);
	size_t n = 0;
	for (size_t i = 0; i < n_samples;) {
		double sum = 0;
		size_t first = i;
		for (; i < n_samples && samples[i].replication == samples[first].replication; i++) {
			sum += samples[i].value;
		}
		out[n++] = sum / (double)(i - first);
	}
	if (n_repeated > 0 && n_first + n_repeated == n_samples) {
		n = 1; /* all replications are equal */
	}
	free(samples);
	return n;
}

void layout_lines(struct layout *layout, int by, size_t max_panels)
{
	bool all = layout_n_groups(layout) <= 6;
	int first = by >= 0 && layout->unassigned[by] ? by : layout_next(layout, SIZE_MAX);
	if (first < 0) {
		layout_finish(layout);
		return;
	}
	layout_assign(layout, AXIS_COLOUR, (size_t)first);
	size_t n_panels = 1;
	for (int next; (next = layout_next(layout, all ? SIZE_MAX : max_panels / n_panels)) >= 0;) {
		layout_assign(layout, all ? AXIS_COLOUR : AXIS_PANEL, (size_t)next);
		n_panels *= all ? 1 : layout->frame->factors[next].n_levels;
	}
	layout_finish(layout);
}

double layout_theory(const struct layout *layout, const struct theories *theories, const size_t place[AXIS_N])
{
	double sum = 0;
	size_t n = 0, n_rows;
	const size_t *rows = layout_rows(layout, place[AXIS_X], &n_rows);
	for (size_t i = 0; theories->of_row != NULL && i < n_rows; i++) {
		if (is_at(layout, rows[i], place)) {
			sum += theories->of_row[rows[i]]->value;
			n++;
		}
	}
	return n > 0 ? sum / (double)n : NAN;
}
