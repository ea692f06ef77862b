#include "factor_layout.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "figures/point_estimate.h"
#include "runs/attacker_counts.h"
#include "runs/level_names.h"
#include "runs/study_keys.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A cell at its place in the figure. */
struct placed {
	size_t place;
	int64_t order;
	size_t row;
};

static int compare_placed(const void *a, const void *b)
{
	const struct placed *x = a, *y = b;
	return x->place != y->place ? ORDER(x->place, y->place) : ORDER(x->order, y->order);
}

static bool is_inert(const struct layout *layout, size_t f)
{
	struct pivot others;
	pivot_open(&others, &(struct pivot_request){layout->frame, .keys = ~(UINT64_C(1) << f)});
	bool inert = true;
	for (size_t s = 0; s < layout->n_sets; s++) {
		inert &= pivot_settings_agree(&others, layout->sets[s]);
	}
	pivot_close(&others);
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
		says = partner[i] == 0 || partner[i] == j + 1;
		partner[i] = j + 1;
	}
	free(partner);
	return says;
}

/* Is b an alias of a? If each determines the other, the one in `keep` or the first stays. */
static bool factor_aliased(const struct layout *layout, size_t a, size_t b, uint64_t keep)
{
	return !(keep >> b & 1) && factor_says(layout, a, b) && (a < b || keep >> a & 1 || !factor_says(layout, b, a));
}

void layout_init(
	struct layout *layout, const struct frame *frame, const double *const *sets, size_t n_sets, uint64_t keep)
{
	*layout = (struct layout){.frame = frame, .n_sets = n_sets, .fixes_names = frame->shown_only != NULL};
	assert(n_sets <= SETS_MAX);
	memcpy(layout->sets, sets, n_sets * sizeof(*sets));
	layout->selected = memory_zeroed(frame->n_rows, sizeof(*layout->selected));
	layout->request = (struct pivot_request){frame, layout->selected, .options = PIVOT_UNDEFINED_COUNTS};
	for (size_t row = 0; row < frame->n_rows; row++) {
		layout->selected[row] = true;
	}
	size_t inert[FACTORS_MAX], n_inert = 0;
	for (size_t f = 0; f < frame->n_factors; f++) {
		if (frame->factors[f].n_levels < 2) {
			continue;
		}
		if (!(keep >> f & 1) && is_inert(layout, f)) {
			inert[n_inert++] = f;
			layout->inert_keys |= UINT64_C(1) << f;
		} else {
			layout->unassigned[f] = true;
		}
	}
	for (size_t i = 0; i < n_inert; i++) {
		list_append(layout->inert, sizeof(layout->inert), frame->factors[inert[i]].words.prose, i, n_inert);
	}
	for (size_t a = 0; a < frame->n_factors; a++) {
		size_t together[FACTORS_MAX] = {a}, n = 1;
		for (size_t b = 0; b < frame->n_factors; b++) {
			if (a == b || !layout->unassigned[a] || !layout->unassigned[b] || !factor_aliased(layout, a, b, keep)) {
				continue;
			}
			layout->unassigned[b] = false;
			layout->request.implied |= UINT64_C(1) << b;
			/* The keys of two attacks share a label, and those of `kpi` only choose what is measured. */
			if (strcmp(frame->factors[a].label, frame->factors[b].label) != 0 &&
				strncmp(frame->factors[b].name, "kpi.", strlen("kpi.")) != 0) {
				together[n++] = b;
			}
		}
		text_append(layout->aliased, sizeof(layout->aliased), "%s", n > 1 && layout->aliased[0] != '\0' ? "; " : "");
		for (size_t i = 0; n > 1 && i < n; i++) {
			list_append(layout->aliased, sizeof(layout->aliased), frame->factors[together[i]].words.prose, i, n);
		}
	}
}

void layout_hide_latencies(struct layout *layout, const struct column *kpi)
{
	const struct frame *frame = layout->frame;
	const bool is_latency = kpi->name != NULL && (frame_meaning(frame, kpi->name).traits & KPI_OF_ANSWERS) != 0;
	if (is_latency && frame_hides_latencies(frame)) {
		layout->hides = true;
		layout->request.options |= PIVOT_HIDE_OVERLOADED;
	}
}

void layout_assign(struct layout *layout, enum axis_id axis, size_t factor)
{
	assert(layout->unassigned[factor] || layout->frame->factors[factor].n_levels == 1);
	layout->unassigned[factor] = false;
	layout->request.keys |= UINT64_C(1) << factor;
	struct axis *a = &layout->axes[axis];
	a->factors[a->n_factors++] = factor;
}

void layout_offer(struct layout *layout, enum axis_id axis, int factor)
{
	if (factor >= 0) {
		layout_assign(layout, axis, (size_t)factor);
	}
}

void layout_fill(struct layout *layout, enum axis_id axis, size_t max)
{
	for (int next; (next = layout_next(layout, max)) >= 0;) {
		layout_assign(layout, axis, (size_t)next);
		max = max == SIZE_MAX ? max : max / layout->frame->factors[next].n_levels;
	}
}

struct axis_order {
	const struct frame *frame;
	const struct axis *axis;
	bool by_number; /* lists are shown as their lengths, but their levels are in the order of the sweep */
};

static int along_axis(const void *a, const void *b, void *context)
{
	const struct axis_order *order = context;
	for (size_t i = 0; i < order->axis->n_factors; i++) {
		const struct factor *factor = &order->frame->factors[order->axis->factors[i]];
		const size_t x = factor->of_row[*(const size_t *)a], y = factor->of_row[*(const size_t *)b];
		double of_x, of_y;
		if (order->by_number && level_number(factor->levels[x], &of_x) && level_number(factor->levels[y], &of_y)) {
			return ORDER(of_x, of_y);
		}
		if (x != y) {
			return ORDER(x, y);
		}
	}
	return 0;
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
static void axis_colour(struct axis *axis, const struct frame *frame)
{
	const struct factor *key = colouring_key(axis, frame);
	axis->styles = memory_zeroed(axis->n + 1, sizeof(*axis->styles));
	if (key == NULL) {
		return;
	}
	size_t n_groups[PLOT_COLOURS] = {0}, most = 0;
	for (size_t i = 0; i < axis->n; i++) {
		axis->styles[i] = level_style(key, key->of_row[axis->rows[i]]);
	}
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

/* Replaces the quorum `n` by "all 10", if all runs of the row's level have this size. */
static void name_quorum(char name[LABEL_MAX], const struct frame *frame, const struct factor *factor, size_t row)
{
	const char *size = frame_setting(frame, row, "workload.quorum");
	double number;
	bool has_size = strcmp(factor->key, "workload.quorum") == 0 && strcmp(name, "n") == 0 &&
		level_number(size, &number);
	for (size_t i = 0; i < frame->n_rows && has_size; i++) {
		has_size = factor->of_row[i] != factor->of_row[row] || strcmp(frame_setting(frame, i, factor->key), size) == 0;
	}
	if (has_size) {
		snprintf(name, LABEL_MAX, "all %s", size);
	}
}

/* `plain`: names are only the levels, because the label of the axis names the key. */
static void axis_name(struct axis *axis, const struct frame *frame, bool plain)
{
	axis->names = memory_zeroed(axis->n, sizeof(*axis->names));
	axis->whole = plain ? memory_zeroed(axis->n, sizeof(*axis->whole)) : NULL;
	const struct factor *first = &frame->factors[axis->factors[0]];
	size_t tic_width = LEVEL_SHOWN;
	for (size_t at = 0; at < axis->n && plain; at++) { /* longer names are better than numbers */
		if (factor_name_form(first, first->of_row[axis->rows[at]], LEVEL_SHOWN) == NAME_NUMBERED) {
			tic_width = TIC_SHOWN;
		}
	}
	axis->ascends = plain && first->ascends;
	for (size_t at = 0; at < axis->n; at++) {
		char name[4 * LABEL_MAX] = "", whole[4 * LABEL_MAX], level[LABEL_MAX];
		for (size_t i = 0; i < axis->n_factors; i++) {
			const struct factor *factor = &frame->factors[axis->factors[i]];
			const size_t own = factor->of_row[axis->rows[at]];
			if (plain) {
				factor_level(level, sizeof(level), factor, own, tic_width);
				factor_level(whole, sizeof(whole), factor, own, TIC_SHOWN);
				name_quorum(level, frame, factor, axis->rows[at]);
				name_quorum(whole, frame, factor, axis->rows[at]);
				axis->whole[at] = memory_copy_text(whole);
			} else {
				factor_level_label(level, factor, own);
			}
			text_append(name, sizeof(name), "%s%s", i > 0 ? ", " : "", level);
		}
		axis->names[at] = memory_copy_text(name);
	}
	axis_set_heading(axis, frame);
}

/* Orders the figure's cells along the axis. Cells with the same values of its keys get the same number. */
static void axis_number(struct axis *axis, const struct pivot *places, bool plain)
{
	const struct frame *frame = places->request.frame;
	const struct factor *key = &frame->factors[axis->factors[0]];
	struct axis_order order = {frame, axis, plain && !key->ascends && factor_is_number(key)};
	size_t *rows = axis->rows = memory_zeroed(places->n, sizeof(*rows));
	axis->of_row = memory_zeroed(frame->n_rows, sizeof(*axis->of_row));
	for (size_t i = 0; i < places->n; i++) {
		rows[i] = places->cells[i].row;
	}
	sort_stable_with(rows, places->n, sizeof(*rows), along_axis, &order);
	for (size_t i = 0; i < places->n; i++) {
		if (i == 0 || along_axis(&rows[axis->n - 1], &rows[i], &order) != 0) {
			rows[axis->n++] = rows[i];
		}
		axis->of_row[rows[i]] = axis->n - 1;
	}
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (places->of_row[row] != SIZE_MAX) {
			axis->of_row[row] = axis->of_row[places->cells[places->of_row[row]].row];
		}
	}
	axis_name(axis, frame, plain);
	axis_colour(axis, frame);
}

/* No defence is meant for a majority of attackers. Clears the counts of such levels, unless no other level has values. */
static void skip_majorities(const struct layout *layout, const struct factor *factor, size_t *n_valued)
{
	bool *prevail = memory_zeroed(factor->n_levels, sizeof(*prevail)), has_minority = false;
	frame_find_majorities(layout->frame, factor, layout->selected, prevail);
	for (size_t i = 0; i < factor->n_levels; i++) {
		has_minority |= !prevail[i] && n_valued[i] > 0;
	}
	for (size_t i = 0; i < factor->n_levels && has_minority; i++) {
		if (prevail[i]) {
			n_valued[i] = 0;
		}
	}
	free(prevail);
}

/* A level at which all values are 0 would hide the others, such as unsafe runs. Clears its count, unless all are like it. */
static void skip_zeros(const struct layout *layout, const struct factor *factor, size_t *n_valued)
{
	bool *shows = memory_zeroed(factor->n_levels, sizeof(*shows)), has_any = false;
	for (size_t row = 0; row < layout->frame->n_rows; row++) {
		if (layout->selected[row] && n_valued[factor->of_row[row]] > 0 && fabs(layout->sets[0][row]) > 0) {
			has_any = shows[factor->of_row[row]] = true;
		}
	}
	for (size_t i = 0; i < factor->n_levels && has_any; i++) {
		n_valued[i] = shows[i] ? n_valued[i] : 0;
	}
	free(shows);
}

/* The largest number for which the most runs have values. Of names, it is the last such one, since sweeps usually begin
 * with their baseline. SIZE_MAX: the names are averaged. */
static size_t level_to_fix(const struct layout *layout, const struct factor *factor)
{
	size_t *n_valued = memory_zeroed(factor->n_levels, sizeof(*n_valued)), best = 0;
	struct pivot points;
	pivot_open(&points, &(struct pivot_request){layout->frame, .keys = ALL_KEYS});
	for (size_t row = 0; row < layout->frame->n_rows; row++) {
		bool valued = false;
		for (size_t s = 0; s < layout->n_sets; s++) {
			valued |= isfinite(layout->sets[s][row]);
		}
		const bool hidden = layout->hides && points.cells[points.of_row[row]].unanswered > 0;
		n_valued[factor->of_row[row]] += layout->selected[row] && valued && !hidden;
	}
	pivot_close(&points);
	if (layout->fixes_names && layout->n_sets > 0) {
		skip_zeros(layout, factor, n_valued);
	}
	if (factor_counts_attackers(factor)) {
		skip_majorities(layout, factor, n_valued);
	}
	double largest = -INFINITY, number;
	for (size_t i = 0; i < factor->n_levels && best != SIZE_MAX; i++) {
		const bool is_name = !level_number(factor->levels[i], &number);
		if (is_name && !layout->fixes_names) {
			best = SIZE_MAX;
		} else if (n_valued[i] > n_valued[best] || (n_valued[i] == n_valued[best] && (is_name || number > largest))) {
			best = i;
			largest = is_name ? largest : number;
		}
	}
	free(n_valued);
	return best;
}

void layout_fix(struct layout *layout, size_t f, size_t level)
{
	const struct factor *factor = &layout->frame->factors[f];
	layout->unassigned[f] = false;
	layout->fixed_keys |= UINT64_C(1) << f;
	for (size_t row = 0; row < layout->frame->n_rows; row++) {
		layout->selected[row] &= factor->of_row[row] == level;
	}
	const char *key = factor->words.prose;
	char name[LABEL_MAX];
	factor_level_label(name, factor, level);
	const bool is_reworded = strcmp(factor->levels[level], "none") == 0 && strcmp(name, "none") != 0;
	const bool needs_key = !factor_is_number(factor) && !factor_counts_nodes(factor) && !is_reworded &&
		strstr(name, key) == NULL;
	text_append(layout->fixed, sizeof(layout->fixed), "%s%s%s%s", layout->fixed[0] != '\0' ? " and " : "",
		needs_key ? key : "", needs_key ? " " : "", name);
}

/* Fixes one key after the other, since a grid may lack some combinations. */
static void fix_keys(struct layout *layout)
{
	const struct frame *frame = layout->frame;
	for (size_t f = 0; f < frame->n_factors; f++) {
		const size_t level = layout->unassigned[f] ? level_to_fix(layout, &frame->factors[f]) : SIZE_MAX;
		if (level != SIZE_MAX) {
			layout_fix(layout, f, level);
		}
	}
	if (frame->shown_only != NULL) {
		memcpy(frame->shown_only, layout->fixed, FIXED_BYTES);
	}
}

static struct placed placed_at(const struct axis *axes, const size_t place[AXIS_N])
{
	return (struct placed){
		(place[AXIS_X] * axes[AXIS_COLOUR].n + place[AXIS_COLOUR]) * axes[AXIS_TINT].n + place[AXIS_TINT],
		(int64_t)place[AXIS_PANEL]};
}

void layout_finish(struct layout *layout)
{
	fix_keys(layout);
	struct pivot places;
	pivot_open(&places, &layout->request);
	for (size_t a = 0; a < AXIS_N; a++) {
		axis_number(&layout->axes[a], &places, a == AXIS_X && layout->axes[a].n_factors == 1);
	}
	layout->n_placed = places.n;
	layout->placed = memory_zeroed(places.n, sizeof(*layout->placed));
	for (size_t i = 0; i < places.n; i++) {
		size_t place[AXIS_N];
		for (size_t a = 0; a < AXIS_N; a++) {
			place[a] = layout->axes[a].of_row[places.cells[i].row];
		}
		layout->placed[i] = placed_at(layout->axes, place);
		layout->placed[i].row = places.cells[i].row;
	}
	sort_stable(layout->placed, places.n, sizeof(*layout->placed), compare_placed);
	pivot_close(&places);
}

size_t layout_row(const struct layout *layout, const size_t place[AXIS_N])
{
	const struct placed at = placed_at(layout->axes, place);
	const struct placed *found = bsearch(&at, layout->placed, layout->n_placed, sizeof(at), compare_placed);
	return found != NULL ? found->row : SIZE_MAX;
}

double layout_x_number(const struct layout *layout, size_t x)
{
	const struct axis *axis = &layout->axes[AXIS_X];
	const struct factor *factor = &layout->frame->factors[axis->factors[0]];
	double number;
	assert(axis->n_factors == 1);
	const double share = frame_actual_share(layout->frame, factor, layout->selected, axis->rows[x]);
	if (share > 0 || (share == 0 && !layout->has_log_x)) {
		return share * factor->scale;
	}
	return level_number(factor->levels[factor->of_row[axis->rows[x]]], &number) ? number * factor->scale : NAN;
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
		free(axis->rows);
	}
	free(layout->selected);
	free(layout->placed);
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

struct axis_label layout_x_label(const struct layout *layout)
{
	const struct axis *x = &layout->axes[AXIS_X];
	if (x->n_factors == 0) {
		return PLAIN_AXIS(NULL);
	}
	const struct factor *factor = &layout->frame->factors[x->factors[0]];
	if (x->n_factors > 1) {
		return factor_plain_axis(factor);
	}
	return factor->mixed ? PLAIN_AXIS(factor->bare) : factor_axis(factor);
}

bool factor_counts_nodes(const struct factor *factor)
{
	const char *last = strrchr(factor->key, '.');
	return (strstr(factor->key, "attacks.") == factor->key || strstr(factor->key, "faults.") == factor->key) &&
		(strcmp(last, ".nodes") == 0 || strcmp(last, ".count") == 0);
}

bool skips_a_count(const struct shown_kpi *kpi, double a, double b)
{
	return frame_verdict(kpi->column->name) == kpi->column && floor(fmin(a, b)) + 1 < fmax(a, b);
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

void layout_lines(struct layout *layout, int by, size_t max_panels)
{
	bool all = layout_n_groups(layout) <= 6;
	int first = by >= 0 && layout->unassigned[by] ? by : layout_next(layout, SIZE_MAX);
	layout_offer(layout, AXIS_COLOUR, first);
	layout_fill(layout, all ? AXIS_COLOUR : AXIS_PANEL, all ? SIZE_MAX : max_panels);
	layout_finish(layout);
}
