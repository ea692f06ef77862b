/* panels: the figure that the scenario describes under `panels`. Each panel has its own runs, KPIs and axes. */
#include "panels.h"

#include "base/memory.h"
#include "figures/layout/palette.h"
#include "pivot/cell.h"
#include "runs/level_names.h"
#include "statistics/limit_frame.h"
#include "tables/headings.h"
#include "figures/layout/user_axes.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define HALF_PAGE_PT 350.0  /* 12.3 cm, half of the text on A4 */
#define LINEAR_RATIO_MAX 30 /* beyond it, the smallest mean is within a marker of 0 */
#define LINEAR_X_RATIO_MAX 10
#define STRAIGHT_WITHIN 0.05 /* of a curve's rise */
#define ROUNDING_ERROR 1e-12

static void panel_finish(struct own_panel *panel)
{
	for (size_t c = 0; c < panel->n_curves; c++) {
		free(panel->curves[c].spots);
	}
	layout_free(&panel->layout);
	if (panel->frame.file != NULL) {
		frame_close(&panel->frame);
	}
}

static bool frame_satisfies(const struct frame *frame, const char *condition)
{
	bool *selected = memory_zeroed(frame->n_rows, sizeof(*selected));
	struct results_error unused;
	const bool does = frame_select(frame, &condition, 1, selected, &unused) && memchr(selected, true, frame->n_rows);
	free(selected);
	return does;
}

/* Opens the runs that satisfy both the panel's conditions and those of the command. Conditions on one key are
 * alternatives, so the panel's own replace the command's, as far as the command's runs satisfy them. */
static bool open_runs(struct own_panel *panel, const struct figure_job *job, struct results_error *error)
{
	const struct figures_request *request = job->request;
	const struct panel_texts *own = &panel->stated->where;
	const char **where = memory_zeroed(own->n + request->n_where + 1, sizeof(*where));
	size_t n = 0, n_fixed = 0; /* conditions on settings that are not swept come first, and select nothing */
	bool good = true;
	for (size_t i = 0; i < own->n; i++) {
		if (frame_satisfies(job->frame, own->texts[i])) {
			where[n++] = own->texts[i];
		} else if (frame_is_fixed_at(job->frame, own->texts[i])) {
			where[n++] = where[n_fixed];
			where[n_fixed++] = own->texts[i];
		}
	}
	for (size_t i = 0, n_own = n; i < own->n + request->n_where && good; i++) {
		const char *condition = i < own->n ? own->texts[i] : request->where[i - own->n];
		bool has_key = false;
		for (size_t k = 0; k < n_own; k++) {
			if (selector_of(condition).sign[0] != '=' || selector_of(where[k]).sign[0] != '=') {
				has_key |= where[k] == condition; /* a comparison has no alternatives */
				continue;
			}
			const int f = condition_factor(job->frame, condition);
			has_key |= f >= 0 ? condition_factor(job->frame, where[k]) == f
							  : strncmp(where[k], condition, strcspn(condition, "=") + 1) == 0;
		}
		if (!has_key && i < own->n) {
			snprintf(error->text, sizeof(error->text), "no run has %s", condition);
			good = false;
		} else if (!has_key) {
			where[n++] = condition;
		}
	}
	good = good && frame_open_beside(&panel->frame, job->frame, request->path, where + n_fixed, n - n_fixed, error);
	if (good && asks_for_limit(&panel->frame, panel->stated->kpis.texts[0]) &&
		!limit_frame_open(&panel->frame, &panel->frame, where + n_fixed, n - n_fixed, error)) {
		frame_close(&panel->frame);
		good = false;
	}
	free(where);
	if (!good) {
		panel->frame.file = NULL;
		return false;
	}
	frame_share_names(&panel->frame, job->frame);
	palette_place(&panel->frame, request->colours);
	good = job->frame->given == NULL || frame_rename(&panel->frame, job->frame->given, error);
	frame_forget_numbers(job->frame); /* renaming has looked at shared names, which the figure may not show */
	frame_follow_label(&panel->frame, request->x_label);
	return good;
}

static bool read_kpis(struct own_panel *panel, const struct figure_job *job, struct results_error *error)
{
	const struct study_panel *stated = panel->stated;
	struct figure_job own = *job;
	own.frame = &panel->frame;
	panel->x_is_kpi = stated->x[0] != '\0' && strchr(stated->x, ',') == NULL && frame_factor(own.frame, stated->x) < 0;
	panel->n_kpis = stated->kpis.n + panel->x_is_kpi;
	for (size_t k = 0; k < panel->n_kpis; k++) {
		const char *name = k < stated->kpis.n ? stated->kpis.texts[k] : stated->x;
		panel->kpis[k] = job_kpi(&own, name);
		if (panel->kpis[k] == NULL) {
			job_refuse_kpi(name, error);
			return false;
		}
	}
	if (panel->x_is_kpi) {
		quantity_follow(&panel->kpis[panel->n_kpis - 1]->quantity, job->request->x_label);
	}
	const struct quantity *first = &panel->kpis[0]->quantity, *last = &panel->kpis[stated->kpis.n - 1]->quantity;
	if (strcmp(first->unit, last->unit) != 0 || first->scale != last->scale) {
		job_refuse(error, "its two KPIs need the same unit, and similar sizes");
		return false;
	}
	snprintf(panel->y_label, sizeof(panel->y_label), first == last ? "%.0s%s" : "%s or %s", first->name, last->axis);
	if (stated->than[0] != '\0') {
		snprintf(panel->y_label, sizeof(panel->y_label), "Δ %s", first->axis);
		text_append(panel->y_drawn, sizeof(panel->y_drawn), "Δ %s", axis_drawn(quantity_axis(first)));
	} else if (first == last) {
		strcpy(panel->y_drawn, first->drawn);
	}
	panel->y_axis = (struct axis_label){panel->y_label, first->unit, panel->y_drawn};
	return true;
}

/* The keys that a panel names, each with its first place. */
struct named_keys {
	size_t n, factors[FACTORS_MAX];
	enum axis_id axes[FACTORS_MAX];
	uint64_t bits;
};

static void name_key(struct named_keys *keys, enum axis_id axis, int factor)
{
	if (factor >= 0 && (keys->bits >> factor & 1) == 0) {
		keys->bits |= (uint64_t)1 << factor;
		keys->factors[keys->n] = (size_t)factor;
		keys->axes[keys->n++] = axis;
	}
}

static bool is_part(const struct own_panel *panel)
{
	return panel->part != NULL && panel->part->key != NULL;
}

static bool assign_keys(struct own_panel *panel, const struct figure_job *job, struct results_error *error)
{
	const struct study_panel *stated = panel->stated;
	const struct frame *frame = &panel->frame;
	struct layout *layout = &panel->layout;
	struct named_keys keys = {.n = 0};
	char along[PANEL_TEXT], *rest;
	memcpy(along, panel->x_is_kpi ? stated->along : stated->x, PANEL_TEXT);
	for (const char *key = strtok_r(along, ",", &rest); key != NULL; key = strtok_r(NULL, ",", &rest)) {
		if (!panel->x_is_kpi && frame_factor(frame, key) < 0) {
			job_refuse_key(frame, key, error);
			return false;
		}
		name_key(&keys, AXIS_X, frame_factor(frame, key));
	}
	name_key(&keys, AXIS_TINT, frame_factor(frame, stated->marks));
	name_key(&keys, AXIS_TINT, condition_factor(frame, stated->than));
	name_key(&keys, AXIS_COLOUR, palette_key(frame, stated));
	for (size_t i = 0; i < stated->by.n; i++) {
		name_key(&keys, AXIS_PANEL, frame_factor(frame, stated->by.texts[i]));
	}
	const double *sets[3] = {NULL};
	for (size_t k = 0; k < panel->n_kpis; k++) {
		sets[k] = panel->kpis[k]->values;
	}
	const int split = is_part(panel) ? frame_factor(frame, panel->part->key) : -1;
	layout_init(layout, frame, sets, panel->n_kpis, keys.bits | (split < 0 ? 0 : UINT64_C(1) << split));
	layout->fixes_names = panel->part != NULL;
	for (size_t i = 0; i < keys.n; i++) {
		layout_assign(layout, keys.axes[i], keys.factors[i]);
	}
	for (size_t level = 0; split >= 0 && level < frame->factors[split].n_levels; level++) {
		if (strcmp(frame->factors[split].levels[level], panel->part->level) == 0) {
			layout_fix(layout, (size_t)split, level);
		}
	}
	for (size_t k = 0; k < panel->n_kpis; k++) {
		layout_hide_latencies(layout, panel->kpis[k]->column);
	}
	layout_finish(layout);
	if (panel->part != NULL && layout->fixed[0] != '\0') {
		text_append(panel->title, sizeof(panel->title), "%s%s", is_part(panel) ? "" : "only ", layout->fixed);
		layout->fixed[0] = '\0'; /* the caption need not repeat it */
	}
	layout->subtracts = stated->than[0] != '\0';
	layout->has_own_caption = study_setting(frame, "caption")[0] != '\0';
	for (size_t k = 0; k < panel->n_kpis; k++) {
		layout_show(layout, panel->kpis[k]);
	}
	for (size_t k = 0; k < stated->kpis.n && panel->x_is_kpi; k++) {
		kpis_share_settings(panel->kpis[k], panel->kpis[stated->kpis.n]);
	}
	return job_fits(job, layout, false, error);
}

static void describe_x(struct own_panel *panel)
{
	const struct axis *x = &panel->layout.axes[AXIS_X];
	const struct factor *first = &panel->frame.factors[x->factors[0]];
	if (panel->x_is_kpi) {
		panel->x_axis = quantity_axis(&panel->kpis[panel->n_kpis - 1]->quantity);
		panel->x_counts_attackers = strcmp(panel->stated->x, "attackers") == 0;
		return;
	}
	panel->x_is_named = x->n_factors != 1 || !factor_is_number(first);
	panel->x_counts_attackers = !panel->x_is_named && factor_counts_nodes(first);
	if (x->n_factors == 1) {
		const bool is_part = key_ends_with(first->key, "attacks") || key_ends_with(first->key, "faults");
		panel->x_axis = is_part && !first->renamed ? PLAIN_AXIS(first->words.prose) : factor_axis(first);
		return;
	}
	for (size_t i = 0; i < x->n_factors; i++) {
		list_append(panel->x_label, sizeof(panel->x_label), panel->frame.factors[x->factors[i]].bare, i, x->n_factors);
	}
	panel->x_axis = PLAIN_AXIS(panel->x_label);
}

static bool find_baseline(struct own_panel *panel, struct results_error *error)
{
	const char *than = panel->stated->than;
	const struct axis *axis = &panel->layout.axes[AXIS_TINT];
	panel->baseline = SIZE_MAX;
	if (than[0] == '\0') {
		return true;
	}
	for (size_t i = 0; i < axis->n && axis->n == 2; i++) {
		const struct factor *factor = &panel->frame.factors[axis->factors[0]];
		if (factor_reads(factor, factor->of_row[axis->rows[i]], strchr(than, '=') + 1)) {
			panel->baseline = i;
			return true;
		}
	}
	snprintf(error->text, sizeof(error->text),
		"`than` needs runs with %s and with exactly one other value of this key, which must not be along x", than);
	return false;
}

/* The paired difference between a place and its baseline, with the troubles of both. */
static struct estimate difference_at(const struct own_panel *panel, const size_t place[AXIS_N])
{
	const struct shown_kpi *kpi = panel->kpis[0];
	const struct pivot *pivot = kpi->narrowed.n > 0 ? &kpi->narrowed : &kpi->pivot;
	size_t base[AXIS_N];
	memcpy(base, place, sizeof(base));
	base[AXIS_TINT] = panel->baseline;
	const struct interval y = cell_difference(
		layout_cell(&panel->layout, pivot, base), layout_cell(&panel->layout, pivot, place));
	const struct troubles a = estimate_at(kpi, base).troubles, b = estimate_at(kpi, place).troubles;
	const double scale = kpi->quantity.scale;
	const bool is_finite = a.worst != WORST_UNBOUNDED && b.worst != WORST_UNBOUNDED;
	return (struct estimate){{is_finite ? y.n : 0, y.mean * scale, y.low * scale, y.high * scale},
		.troubles = {a.n_unsafe + b.n_unsafe, a.n_stalled + b.n_stalled, a.n_overloaded + b.n_overloaded,
			a.n_unfinished + b.n_unfinished}};
}

/* Reads the points of a curve. False: the sweep has no runs for it. */
static bool read_curve(struct own_panel *panel, struct panel_curve *curve)
{
	const bool log_x = panel->axes.log_x, log_y = panel->axes.log_y;
	bool has_runs = false;
	panel->layout.has_log_x = log_x;
	for (size_t i = 0; i < panel->layout.axes[AXIS_X].n; i++) {
		curve->place[AXIS_X] = i;
		has_runs |= layout_row(&panel->layout, curve->place) != SIZE_MAX;
		const struct estimate y = panel->baseline != SIZE_MAX ? difference_at(panel, curve->place)
															  : estimate_at(panel->kpis[curve->kpi_i], curve->place);
		struct spot spot = {{1, (double)i, NAN, NAN}, y.y, y.troubles};
		if (panel->x_is_kpi) {
			const struct estimate x = estimate_at(panel->kpis[panel->n_kpis - 1], curve->place);
			spot.x = x.y;
			troubles_add_of_x(&spot.troubles, x.troubles);
		} else if (!panel->x_is_named) {
			spot.x.mean = layout_x_number(&panel->layout, i);
		}
		const bool is_zero = spot.y.n > 0 && ((log_x && spot.x.mean <= 0) || (log_y && spot.y.mean <= 0));
		panel->hides_zeros |= is_zero;
		spot.y.n = is_zero || spot.x.n == 0 ? 0 : spot.y.n;
		spot.skips_count = panel->x_counts_attackers && i > 0 &&
			skips_a_count(panel->kpis[curve->kpi_i], curve->spots[i - 1].x.mean, spot.x.mean);
		panel->skips_counts |= spot.skips_count;
		curve->spots[i] = spot;
	}
	return has_runs;
}

/* Would the largest mean flatten others on a linear axis, while a logarithmic one can show all? */
static bool needs_logarithm(const struct own_panel *panel)
{
	double low = INFINITY, high = 0;
	struct pivot all = {0}; /* the parts of a KPI share their axis */
	const struct pivot *pivot = &panel->kpis[0]->pivot;
	if (is_part(panel)) {
		pivot_open(&all,
			&(struct pivot_request){&panel->frame, .keys = ALL_KEYS, .options = pivot->request.options,
				.kpi = panel->stated->kpis.texts[0]});
		pivot = &all;
	}
	for (size_t i = 0; i < pivot->n; i++) {
		low = fmin(low, pivot->cells[i].estimate.mean);
		high = pivot->cells[i].worst == WORST_UNBOUNDED ? high : fmax(high, pivot->cells[i].estimate.mean);
	}
	pivot_close(&all);
	return !panel->kpis[0]->quantity.share && low > ROUNDING_ERROR && high > LINEAR_RATIO_MAX * low;
}

/* Returns true if the swept numbers grow by factors over more than a decade, such as 1, 10 and 100. A linear x axis would crowd
 * them at 0, and with a logarithmic y axis a proportional growth would seem to level off. */
static bool has_geometric_x(const struct own_panel *panel)
{
	const size_t n = panel->layout.axes[AXIS_X].n;
	if (panel->x_is_named || panel->x_is_kpi || panel->x_counts_attackers || n < 3) {
		return false;
	}
	const double low = layout_x_number(&panel->layout, 0), high = layout_x_number(&panel->layout, n - 1);
	if (!(low > 0 && high > LINEAR_X_RATIO_MAX * low)) {
		return false;
	}
	double linear_gap = 0, log_gap = 0; /* the widest gaps between neighbours, as fractions of each axis */
	for (size_t i = 1; i < n; i++) {
		const double left = layout_x_number(&panel->layout, i - 1), right = layout_x_number(&panel->layout, i);
		linear_gap = fmax(linear_gap, axis_distance(left, right, low, high, false));
		log_gap = fmax(log_gap, axis_distance(left, right, low, high, true));
	}
	return log_gap < linear_gap;
}

/* Returns true if the curve with the highest end rises along a straight line on linear axes, from less than half of that
 * height. On a logarithmic y axis alone, such a curve would seem to level off. */
static bool rises_linearly(const struct own_panel *panel)
{
	const size_t n = panel->layout.axes[AXIS_X].n;
	if (panel->x_is_named || panel->x_is_kpi || panel->axes.log_x || n < 3 || panel->n_curves == 0) {
		return false;
	}
	const struct spot *spots = panel->curves[0].spots;
	for (size_t c = 1; c < panel->n_curves; c++) {
		spots = panel->curves[c].spots[n - 1].y.mean > spots[n - 1].y.mean ? panel->curves[c].spots : spots;
	}
	const double rise = spots[n - 1].y.mean - spots[0].y.mean, run = spots[n - 1].x.mean - spots[0].x.mean;
	bool is_straight = rise > spots[0].y.mean;
	for (size_t i = 0; i < n && is_straight; i++) {
		const double on_line = spots[0].y.mean + rise * (spots[i].x.mean - spots[0].x.mean) / run;
		is_straight = spots[i].y.n > 0 && fabs(spots[i].y.mean - on_line) < STRAIGHT_WITHIN * rise;
	}
	return is_straight;
}

static bool read_curves(struct own_panel *panel, struct results_error *error)
{
	const struct axis *axes = panel->layout.axes;
	const size_t n_kpis = panel->stated->kpis.n, n_marks = n_kpis * axes[AXIS_TINT].n, n_dashes = axes[AXIS_PANEL].n;
	describe_x(panel);
	panel->axes.log_x = strchr(panel->stated->log, 'x') != NULL && !panel->x_is_named;
	panel->axes.log_x |= panel->chooses_x_scale && has_geometric_x(panel);
	panel->axes.log_y = strchr(panel->stated->log, 'y') != NULL || (panel->chooses_scale && needs_logarithm(panel));
	for (size_t k = 0; k < axes[AXIS_COLOUR].n * n_dashes * n_marks; k++) {
		struct panel_curve curve = {.place = {[AXIS_COLOUR] = k / n_marks / n_dashes,
										[AXIS_PANEL] = k / n_marks % n_dashes,
										[AXIS_TINT] = k % n_marks / n_kpis},
			.kpi_i = k % n_kpis,
			.spots = memory_zeroed(axes[AXIS_X].n, sizeof(struct spot))};
		if (curve.place[AXIS_TINT] == panel->baseline || !read_curve(panel, &curve)) {
			free(curve.spots);
		} else if (n_marks <= MARKS_MAX && panel->n_curves < LEGEND_MAX * n_marks) {
			panel->curves[panel->n_curves++] = curve;
		} else {
			free(curve.spots);
			snprintf(error->text, sizeof(error->text),
				"a panel has room for %d values of `marks` and %d groups of `by`", MARKS_MAX, LEGEND_MAX);
			return false;
		}
	}
	if (strchr(panel->stated->log, 'y') == NULL && !is_part(panel) && rises_linearly(panel)) {
		panel->axes.log_y = false; /* the curves stay valid, since an automatic logarithmic axis hides no mean */
	}
	return true;
}

static void widen(struct figure_range *range, const struct interval *value, bool logarithmic)
{
	const double low = fmin(value->low, value->mean); /* fmin and fmax ignore ends that are NaN */
	range->low = fmin(range->low, logarithmic && low < value->mean / 3 ? value->mean / 3 : low);
	range->high = fmax(range->high, fmax(value->high, value->mean));
}

/* The unit that an axis would have without the user's labels and names; "": it has that unit. */
static const char *usual_unit(const struct own_panel *panel, bool along_y)
{
	if (along_y || panel->x_is_kpi) {
		return panel->kpis[along_y ? 0 : panel->n_kpis - 1]->quantity.usual;
	}
	return panel->frame.factors[panel->layout.axes[AXIS_X].factors[0]].usual;
}

/* Reads `bound`, and widens the axes for a bound with a number. Returns why it cannot be drawn, or NULL. */
static const char *read_bound(struct own_panel *panel, struct figure_range *x, struct figure_range *y)
{
	const char *text = panel->stated->bound, *sign = strchr(text, '=');
	if (sign == NULL) {
		if (panel->x_counts_attackers) {
			bounds_of_f(&panel->bounds, &panel->layout, SIZE_MAX, x->high, strstr(panel->stated->x, "faults") != NULL);
		}
		for (size_t i = 0; i < panel->bounds.n; i++) {
			x->low = fmin(x->low, panel->bounds.list[i].at);
		}
		return panel->bounds.n > 0 ? NULL : "no curve has one f for the numbers of attackers along x";
	}
	const bool along_y = text[0] == 'y' && strcspn(text, " =") == 1;
	char written[PANEL_TEXT + 1] = "x";
	struct figure_mark mark;
	struct figure_range at = {NAN, NAN, ""};
	text_append(written, sizeof(written), "%s", sign);
	const char *implied = "";
	if (figure_mark_parse(written, &mark)) {
		implied = mark.unit[0] == '\0' ? usual_unit(panel, along_y) : "";
		at.low = mark.at;
		snprintf(at.unit, sizeof(at.unit), "%s", mark.unit[0] == '\0' ? implied : mark.unit);
		at = range_on_axis(&at, along_y ? panel->y_axis : panel->x_axis);
	}
	if (isnan(at.low) || (!along_y && panel->x_is_named) ||
		(at.low <= 0 && (along_y ? panel->axes.log_y : panel->axes.log_x))) {
		return "its value does not fit the axis";
	}
	widen(along_y ? y : x, &(struct interval){1, at.low, NAN, NAN}, false);
	panel->bounds = (struct bounds){.list = {{.at = at.low, .along_y = along_y}}, .n = 1};
	const bool is_named = strcspn(text, " =") > 1 || strchr("xy", text[0]) == NULL;
	char label[2 * PANEL_TEXT] = "";
	text_append(label, sizeof(label), "%s", is_named ? text : sign + strspn(sign, "= "));
	if (implied[0] != '\0') {
		text_append(label, sizeof(label), " (%s)", implied);
	}
	text_clean(panel->bounds.list[0].label, sizeof(panel->bounds.list[0].label), label, LEVEL_NAMED);
	return NULL;
}

static bool set_axes(struct own_panel *panel, struct results_error *error)
{
	const bool log_x = panel->axes.log_x, log_y = panel->axes.log_y;
	const size_t n_places = panel->layout.axes[AXIS_X].n;
	struct figure_range x = {INFINITY, -INFINITY, ""}, y = x;
	bool whole = !panel->x_is_kpi || panel->x_counts_attackers;
	for (size_t k = 0; k < panel->n_curves * n_places; k++) {
		const struct spot *spot = &panel->curves[k / n_places].spots[k % n_places];
		if (spot->y.n > 0) {
			widen(&x, &spot->x, log_x);
			widen(&y, &spot->y, log_y);
			whole = whole && floor(spot->x.mean) == spot->x.mean;
		} else if (spot->troubles.worst == WORST_UNBOUNDED && spot->x.n > 0) {
			widen(&x, &spot->x, log_x);
		}
	}
	if (!(x.low <= x.high)) {
		job_refuse(error,
			panel->hides_zeros ? "a logarithmic axis needs values above 0" : "no point has a value of both x and y");
		return false;
	}
	if (y.low > y.high) { /* all errors are unbounded */
		y = (struct figure_range){log_y ? .1 : 0, 1, ""};
	}
	panel->unbound = panel->stated->bound[0] != '\0' ? read_bound(panel, &x, &y) : NULL;
	x.low = panel->x_is_kpi && !log_x ? fmin(0, x.low) : x.low;
	const bool has_length = x.high - x.low > PLOT_EPSILON * fabs(x.high);
	const double room = .07 * (has_length ? x.high - x.low : fmax(1, fabs(x.high)));
	panel->linear_x = (struct figure_range){x.low - room, x.high + room, ""};
	if (y.high <= 0) {
		y.high = y.low < 0 ? -.06 * y.low : 1;
	}
	panel->axes = (struct panel){.title = panel->title,
		.x_label = panel->x_axis,
		.y_label = panel->y_axis,
		.x_min = log_x ? x.low / 1.3 : x.low - room,
		.x_max = log_x ? x.high * 1.3 : x.high + room,
		.y_min = log_y ? y.low : fmin(-.06 * y.high, 1.06 * y.low), /* the axis must not hide a curve at 0 */
		.y_max = y.high * 1.06,
		.log_x = log_x,
		.log_y = log_y,
		.x_whole = whole,
		.y_data = y};
	if (panel->x_is_named) {
		panel->axes.x_min = -.5;
		panel->axes.x_max = (double)n_places - .5;
	}
	return true;
}

/* The parts of one KPI get one y axis, since readers compare their heights. */
static void share_y_axes(struct panels *panels)
{
	for (size_t i = 0; i < panels->n * panels->n; i++) {
		struct own_panel *own = &panels->list[i / panels->n];
		const struct own_panel *other = &panels->list[i % panels->n];
		if (is_part(own) && strcmp(own->stated->kpis.texts[0], other->stated->kpis.texts[0]) == 0) {
			own->axes.y_min = fmin(own->axes.y_min, other->axes.y_min);
			own->axes.y_max = fmax(own->axes.y_max, other->axes.y_max);
			own->axes.y_data.low = fmin(own->axes.y_data.low, other->axes.y_data.low);
			own->axes.y_data.high = fmax(own->axes.y_data.high, other->axes.y_data.high);
		}
	}
}

static const struct axis *names_along_x(const struct own_panel *panel)
{
	return panel->x_is_named ? &panel->layout.axes[AXIS_X] : NULL;
}

/* Makes room for the legend, and for the labels, names and bounds of each panel. */
static void fit_page(struct panels *panels, const struct figures_request *request, struct page *page)
{
	struct plot plot;
	double most_pt = 0;
	for (const struct own_panel *panel = panels->list; panel < panels->list + panels->n; panel++) {
		page_fit_label(page, panel->y_axis);
	}
	for (size_t i = 0; i < 2 * panels->n; i++) {
		struct own_panel *panel = &panels->list[i % panels->n];
		struct page own = *page;
		own.x = names_along_x(panel);
		if (i >= panels->n) { /* the first round has chosen the right margin, which may give a label another line */
			own.right_pt += plot_right_pt(page) - plot_right_pt(&own);
		}
		own.x_label = panel->x_axis.text;
		own.panel_pt = PANEL_LOW_PT; /* labels along y then take the most room */
		plot_measure(&plot, request, &own);
		panel->tic_room = plot.tic_room;
		if (plot.tic_room > most_pt) {
			most_pt = plot.tic_room;
			page->x = own.x;
			page->x_label = own.x_label;
			page->right_pt = own.right_pt;
		}
	}
	struct page narrowest = *page;
	narrowest.panel_pt = PANEL_LOW_PT;
	plot_measure(&plot, request, &narrowest);
	panels_fit_legends(panels, &plot, page);
}

/* The labels of bounds along x stand above the curves. */
static void make_room_for_labels(struct own_panel *panel, double height_pt)
{
	struct panel *axes = &panel->axes;
	if (panel->bounds.n > 0 && !panel->bounds.list[0].along_y) {
		const double longer = height_pt / (height_pt - BOUND_ROW_PT * ((double)panel->bounds.n + .5));
		axes->y_max = axes->log_y ? axes->y_min * pow(axes->y_max / axes->y_min, longer)
								  : axes->y_min + (axes->y_max - axes->y_min) * longer;
		axes->y_whole = axes->y_above = panel->kpis[0]->quantity.share && panel->baseline == SIZE_MAX;
	}
}

/* Panels with many names along x need more width. Two or four parts of a KPI fill whole rows. */
static size_t choose_columns(struct panels *panels, const struct figures_request *request)
{
	struct page page = {.caption = "",
		.wide = panels->n > 1,
		.n_panels = panels->n,
		.panel_pt = PANEL_LOW_PT,
		.own_axes = true,
		.columns = grid_columns(panels->n_parts > 1 ? panels->n_parts : panels->n)};
	page.columns = plot_has_pairs(request, panels->n) ? 2 : page.columns;
	for (size_t i = 0; i < panels->n; i++) {
		struct plot plot;
		for (page.x = names_along_x(&panels->list[i]); page.columns > 1; page.columns--) {
			plot_measure(&plot, request, &page);
			if (!plot.upright || plot.tic_font_pt == TEXT_PT) {
				break;
			}
		}
	}
	return page.columns;
}

static enum figure_outcome draw_page(struct panels *panels, const struct figure_job *job, struct results_error *error)
{
	const size_t n = panels->n;
	const size_t columns = choose_columns(panels, job->request);
	char caption[CAPTION_MAX] = "", *titles[STUDY_PANELS_MAX];
	for (size_t i = 0; i < n; i++) {
		titles[i] = panels->list[i].title;
	}
	panels_choose_looks(panels);
	bool nests = false;
	for (size_t i = 0; i < n; i++) {
		nests |= panel_nest_markers(&panels->list[i]);
	}
	panels_caption(panels, job, caption, sizeof(caption));
	text_append(caption, sizeof(caption), "%s", nests ? " " NESTED_MARKERS : "");
	struct page page = {.title = study_setting(job->frame, "title"),
		.caption = caption,
		.wide = n > 1,
		.columns = columns,
		.rows = (n + columns - 1) / columns,
		.n_panels = n,
		.panel_pt = 125,
		.height_pt = HALF_PAGE_PT,
		.panels = &(struct axis){.n = n, .names = titles},
		.inner_x = true,
		.own_axes = true};
	fit_page(panels, job->request, &page);
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t i = 0; i < n; i++) {
		struct own_panel *panel = &panels->list[i];
		panel->axes.column = i % columns;
		panel->axes.row = i / columns;
		make_room_for_labels(panel, plot.page.panel_pt);
		plot_name_x(&plot, names_along_x(panel));
		panel->axes.spare_pt = plot.rotate ? 0 : fmax(0, plot.tic_room - panel->tic_room);
		fputs("unset logscale\nset xtics center offset 0, 0.35 + tic_raise / 2 font font_text\n", plot.script);
		plot_panel(&plot, &panel->axes);
		panel_draw_legend(panels, i, &plot);
		bounds_draw(&panel->bounds, &plot, &panel->axes);
		panel_draw_curves(panel, &plot);
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	const struct figures_request *request = job->request;
	struct panels *panels = memory_zeroed(1, sizeof(*panels));
	const struct study_panel *stated = panels->stated;
	size_t n = frame_panels(job->frame, panels->stated);
	const bool is_default = n == 0, chooses_scale = is_default && (request->logarithmic & FIGURE_LINEAR) == 0;
	const char *none = "the scenario has no `panels`";
	struct search_keys search;
	const bool is_plain = (job->frame->n_factors > 0 || request->name != NULL) && request->by == NULL &&
		request->x == NULL;
	if (n == 0 && request->n_kpis > 0 && (request->kind != NULL || is_plain) && !frame_is_scattered(job->frame) &&
		!frame_searches(job->frame, &search)) {
		n = default_panels(job->frame, request, panels);
		none = "no run has values for a figure";
	}
	for (size_t i = 0; i < n; i++) {
		struct own_panel *panel = &panels->list[panels->n];
		*panel = (struct own_panel){&stated[i], is_default ? &panels->parts[i] : NULL, .chooses_scale = chooses_scale};
		panel->chooses_x_scale = chooses_scale && !range_is_given(&request->x_range) && request->mark.axis != 'x';
		snprintf(panel->letter, sizeof(panel->letter), "(%c)", (char)('a' + i));
		text_append(panel->title, sizeof(panel->title), "(%c) %s", (char)('a' + i), stated[i].title);
		if (open_runs(panel, job, error) && read_kpis(panel, job, error) && assign_keys(panel, job, error) &&
			find_baseline(panel, error) && read_curves(panel, error) && set_axes(panel, error)) {
			panels->n++;
		} else {
			const struct note_phrase fact = note_phrase(" Panel %s is left out", panel->letter);
			text_append(panels->left_out_briefly, sizeof(panels->left_out_briefly), "%s.", fact.text);
			text_append(panels->left_out, sizeof(panels->left_out), "%s: %s%s", fact.text, error->text,
				strchr(".?", error->text[strlen(error->text) - 1]) != NULL ? "" : ".");
			panel_finish(panel);
		}
	}
	share_y_axes(panels);
	const enum figure_outcome outcome = panels->n > 0 ? draw_page(panels, job, error)
													  : job_refuse(error, n > 0 ? panels->left_out + 1 : none);
	if (panels->left_out[0] != '\0' && request->log != NULL && (panels->n > 0 || request->kind == NULL)) {
		fprintf(request->log, "%s\n", panels->left_out + 1);
	}
	for (size_t i = 0; i < panels->n; i++) {
		panel_finish(&panels->list[i]);
	}
	free(panels);
	return outcome;
}

const struct figure_kind figure_panels = {
	FIGURE("panels", false),
	.summary = "the scenario's own figure: several panels, each with its own runs and KPIs",
	.needs = "the key `panels` in the scenario, or else a sweep or --kind panels for default ones",
};
