/* panels: the figure that the scenario describes under `panels`. Each panel has its own runs, KPIs, axes and legend. */
#include "base/memory.h"
#include "figure_job.h"
#include "palette.h"
#include "point_estimate.h"
#include "runs/study_keys.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define STYLE_MARK 61 /* of style.gp: the first of the open markers */
#define MARKS_MAX 6
#define LEGEND_ROW_PT 11.0

struct shown {
	double *values;
	struct quantity quantity;
	bool lacks_overloaded; /* points with many unanswered items */
};

struct view {
	const struct study_panel *stated;
	char letter[4], title[PANEL_TEXT + 8], y_label[3 * LABEL_MAX];
	struct frame frame;
	struct layout layout;
	struct shown y[2], x; /* x.values is NULL if a swept key is along x */
	int along;            /* the key whose values are the points of a curve; -1: a curve is one point */
	size_t n_marks;
	struct panel panel;
	struct page legends[2]; /* of the colours, and of the markers */
};

struct spot {
	struct interval x, y; /* y.n = 0: there is none */
};

static void view_finish(struct view *view)
{
	layout_free(&view->layout);
	free(view->y[0].values);
	free(view->y[1].values);
	free(view->x.values);
	if (view->frame.file != NULL) {
		frame_close(&view->frame);
	}
}

static bool same_key(const char *a, const char *b)
{
	return strncmp(a, b, strcspn(a, "=") + 1) == 0;
}

static bool frame_satisfies(const struct frame *frame, const char *condition)
{
	char key[PANEL_TEXT];
	const size_t length = strcspn(condition, "=");
	snprintf(key, sizeof(key), "%.*s", (int)length, condition);
	const int f = condition[length] == '=' ? frame_factor(frame, key) : -1;
	for (size_t level = 0; f >= 0 && level < frame->factors[f].n_levels; level++) {
		if (factor_reads(&frame->factors[f], level, condition + length + 1)) {
			return true;
		}
	}
	return false;
}

/* Opens the runs that satisfy both the panel's conditions and those of the command. Conditions on one key are
 * alternatives, so the panel's own replace the command's, as far as the command's runs satisfy them. */
static bool open_runs(
	struct view *view, const struct figure_job *job, struct palette *palette, struct results_error *error)
{
	const struct figures_request *request = job->request;
	const struct panel_texts *own = &view->stated->where;
	const char **where = memory_zeroed(own->n + request->n_where + 1, sizeof(*where));
	size_t n = 0;
	bool good = true;
	for (size_t i = 0; i < own->n; i++) {
		where[n] = own->texts[i];
		n += frame_satisfies(job->frame, own->texts[i]);
	}
	for (size_t i = 0, n_own = n; i < own->n + request->n_where && good; i++) {
		const char *condition = i < own->n ? own->texts[i] : request->where[i - own->n];
		bool has_key = false;
		for (size_t k = 0; k < n_own; k++) {
			has_key = has_key || same_key(where[k], condition);
		}
		if (!has_key && i < own->n) {
			snprintf(error->text, sizeof(error->text), "no run has the swept value %s", condition);
			good = false;
		} else if (!has_key) {
			where[n++] = condition;
		}
	}
	good = good && frame_open(&view->frame, request->path, where, n, error);
	free(where);
	if (!good) {
		view->frame.file = NULL;
		return false;
	}
	frame_place_levels(&view->frame, request->colours);
	view->frame.palette = palette;
	return job->frame->given == NULL || frame_rename(&view->frame, job->frame->given, error);
}

static bool read_kpi(const struct figure_job *job, const char *kpi, struct shown *shown, struct results_error *error)
{
	if (job_kpi(job, kpi, &shown->values, &shown->quantity)) {
		shown->lacks_overloaded = frame_leave_out_overloaded(job->frame, kpi, shown->values);
		return true;
	}
	job_refuse_kpi(kpi, error);
	return false;
}

static bool read_quantities(struct view *view, const struct figure_job *job, struct results_error *error)
{
	const struct study_panel *stated = view->stated;
	struct figure_job own = *job;
	own.frame = &view->frame;
	view->along = frame_factor(&view->frame, stated->x);
	if (view->along >= 0 && !factor_is_number(&view->frame.factors[view->along])) {
		snprintf(error->text, sizeof(error->text), "`x` must be a KPI or a swept number, but %s is not", stated->x);
		return false;
	}
	if (view->along < 0) {
		view->along = frame_factor(&view->frame, stated->along);
		if (!read_kpi(&own, stated->x, &view->x, error)) {
			return false;
		}
	}
	for (size_t k = 0; k < stated->kpis.n; k++) {
		if (!read_kpi(&own, stated->kpis.texts[k], &view->y[k], error)) {
			return false;
		}
	}
	const struct quantity *first = &view->y[0].quantity, *second = &view->y[1].quantity;
	if (stated->kpis.n == 1) {
		snprintf(view->y_label, sizeof(view->y_label), "%s", first->axis);
	} else if (strcmp(first->unit, second->unit) == 0 && first->scale == second->scale) {
		snprintf(view->y_label, sizeof(view->y_label), "%s or %s", first->name, second->axis);
	} else {
		job_refuse(error, "its two KPIs need the same unit, and similar sizes");
		return false;
	}
	return true;
}

static bool assign_keys(struct view *view, struct results_error *error)
{
	const struct study_panel *stated = view->stated;
	struct layout *layout = &view->layout;
	int keys[PANEL_ENTRIES + 2] = {view->along, frame_factor(&view->frame, stated->marks)};
	uint32_t kept = 0;
	for (size_t i = 0; i < stated->by.n + 2; i++) {
		keys[i] = i < 2 ? keys[i] : frame_factor(&view->frame, stated->by.texts[i - 2]);
		kept |= keys[i] >= 0 ? (uint32_t)1 << keys[i] : 0;
	}
	const double *sets[3] = {view->y[0].values, view->y[1].values};
	size_t n_sets = stated->kpis.n;
	sets[n_sets] = view->x.values;
	layout_init(layout, &view->frame, sets, n_sets + (view->x.values != NULL), kept);
	for (size_t i = 0; i < stated->by.n + 2; i++) {
		if (keys[i] >= 0 && layout->unassigned[keys[i]]) {
			layout_assign(layout, i == 0 ? AXIS_X : i == 1 ? AXIS_TINT : AXIS_COLOUR, (size_t)keys[i]);
		}
	}
	layout_finish(layout);
	view->n_marks = stated->kpis.n * layout->axes[AXIS_TINT].n;
	if (view->n_marks > MARKS_MAX || layout->axes[AXIS_COLOUR].n > LEGEND_MAX) {
		snprintf(error->text, sizeof(error->text), "a panel has room for %d values of `marks` and %d groups of `by`",
			MARKS_MAX, LEGEND_MAX);
		return false;
	}
	return true;
}

/* The i-th point of the curve with this colour and marker. */
static struct spot spot_at(const struct view *view, size_t colour, size_t mark, size_t i)
{
	const struct layout *layout = &view->layout;
	const bool two_kpis = view->stated->kpis.n > 1;
	const struct shown *y = &view->y[two_kpis ? mark : 0];
	const size_t place[AXIS_N] = {
		[AXIS_X] = i, [AXIS_COLOUR] = colour, [AXIS_TINT] = two_kpis ? 0 : mark, [AXIS_PANEL] = SIZE_MAX};
	struct spot spot = {.x = {.n = 1}, .y = mean_at(layout, y->values, &y->quantity, place)};
	if (view->x.values != NULL) {
		spot.x = mean_at(layout, view->x.values, &view->x.quantity, place);
	} else if (spot.y.n > 0) {
		const struct factor *factor = &view->frame.factors[view->along];
		size_t n_rows;
		const size_t *row = layout_rows(layout, i, &n_rows);
		while (!layout->used[*row]) {
			row++;
		}
		level_number(factor->levels[factor->of_row[*row]], &spot.x.mean);
		spot.x.mean *= factor->scale;
	}
	spot.y.n = spot.x.n == 0 ? 0 : spot.y.n;
	for (struct interval *it = &spot.x; it != NULL; it = it == &spot.x ? &spot.y : NULL) {
		it->low = it->n > 1 ? it->low : it->mean;
		it->high = it->n > 1 ? it->high : it->mean;
	}
	return spot;
}

/* What the caption must say about the points of all panels. */
struct tallies {
	size_t least, most; /* replications */
	bool hides_zeros, hides_overloaded, lacks_interval;
	char left_out[600]; /* sentences about the panels that cannot be drawn */
};

static void widen(struct figure_range *range, const struct interval *value, bool logarithmic)
{
	const double low = fmin(value->low, value->mean); /* fmin and fmax ignore ends that are NaN */
	range->low = fmin(range->low, logarithmic && low < value->mean / 2 ? value->mean / 2 : low);
	range->high = fmax(range->high, fmax(value->high, value->mean));
}

static bool set_axes(struct view *view, struct tallies *tallies, struct results_error *error)
{
	const struct axis *axes = view->layout.axes;
	const bool log_x = strchr(view->stated->log, 'x') != NULL, log_y = strchr(view->stated->log, 'y') != NULL;
	struct figure_range x = {INFINITY, -INFINITY, ""}, y = x;
	const bool hides_overloaded = view->y[0].lacks_overloaded || view->y[1].lacks_overloaded ||
		view->x.lacks_overloaded;
	bool whole = view->x.values == NULL;
	for (size_t k = 0; k < axes[AXIS_COLOUR].n * view->n_marks * axes[AXIS_X].n; k++) {
		const size_t curve = k / axes[AXIS_X].n;
		const struct spot spot = spot_at(view, curve / view->n_marks, curve % view->n_marks, k % axes[AXIS_X].n);
		if (spot.y.n > 0 && ((log_x && spot.x.mean <= 0) || (log_y && spot.y.mean <= 0))) {
			tallies->hides_zeros = true;
		} else if (spot.y.n > 0) {
			widen(&x, &spot.x, log_x);
			widen(&y, &spot.y, log_y);
			tallies->lacks_interval |= isnan(spot.x.low) || isnan(spot.y.low);
			whole = whole && floor(spot.x.mean) == spot.x.mean;
			tallies->least = spot.y.n < tallies->least ? spot.y.n : tallies->least;
			tallies->most = spot.y.n > tallies->most ? spot.y.n : tallies->most;
		}
	}
	if (!(x.low <= x.high)) {
		job_refuse(error,
			hides_overloaded ? "it has no point to show, since latencies exclude the many unanswered items"
							 : "it has no point to show; a logarithmic axis needs values above 0");
		return false;
	}
	tallies->hides_overloaded |= hides_overloaded;
	x.low = view->x.values != NULL && !log_x ? fmin(0, x.low) : x.low;
	const double room = .04 * (x.high > x.low ? x.high - x.low : fmax(1, fabs(x.high)));
	y.high = y.high > 0 ? y.high : 1;
	view->panel = (struct panel){.title = view->title,
		.x_label = view->x.values != NULL ? view->x.quantity.axis : view->frame.factors[view->along].label,
		.y_label = view->y_label,
		.x_min = log_x ? x.low / 1.3 : x.low - room,
		.x_max = log_x ? x.high * 1.3 : x.high + room,
		.y_min = log_y ? y.low : fmin(-.04 * y.high, 1.06 * y.low), /* the axis must not hide a curve at 0 */
		.y_max = y.high * 1.06,
		.log_x = log_x,
		.log_y = log_y,
		.x_whole = whole,
		.y_data = y};
	return true;
}

static void fill_legend(struct view *view)
{
	const struct axis *axes = view->layout.axes;
	struct page *legend = &view->legends[0];
	const bool has_lines = axes[AXIS_X].n > 1, has_marks = view->n_marks > 1;
	legend_fill(legend, &axes[AXIS_COLOUR], LEGEND_LINE);
	for (size_t i = 0; i < legend->n_legend && (has_marks || !has_lines); i++) {
		struct legend_item *item = &legend->legend[i];
		item->kind = !has_marks ? LEGEND_POINT : has_lines ? LEGEND_STROKE : LEGEND_AREA;
		item->style = item->kind == LEGEND_AREA ? item->style : plot_style(item->style);
		item->n_over = has_marks ? 0 : 1;
	}
	for (size_t mark = 0; mark < view->n_marks && has_marks; mark++) {
		const char *name = view->stated->kpis.n > 1 ? view->y[mark].quantity.name : axes[AXIS_TINT].names[mark];
		view->legends[1].legend[view->legends[1].n_legend++] = (struct legend_item){
			LEGEND_POINT, STYLE_MARK + mark, name};
	}
}

static bool shows_cases(const struct layout *layout)
{
	bool shows = false;
	for (const struct axis *axis = layout->axes; axis < layout->axes + AXIS_N; axis++) {
		for (size_t i = 0; i < axis->n_factors; i++) {
			shows |= strcmp(layout->frame->factors[axis->factors[i]].key, "case") == 0;
		}
	}
	return shows;
}

static bool is_about(const char *condition, const struct factor *factor)
{
	const size_t length = strcspn(condition, "=");
	return strlen(factor->key) == length && strncmp(factor->key, condition, length) == 0;
}

/* Says which runs the panel shows, and what became of the keys that are not in it. */
static void describe(const struct view *view, const struct figure_job *job, char *out, size_t size)
{
	const struct panel_texts *where = &view->stated->where;
	const struct factor *named[FACTORS_MAX];
	size_t n_named = 0;
	for (size_t f = 0; f < view->frame.n_factors; f++) {
		const struct factor *factor = &view->frame.factors[f];
		bool is_named = false;
		for (size_t i = 0; i < where->n; i++) {
			is_named |= is_about(where->texts[i], factor) && factor->n_levels < job->frame->factors[f].n_levels;
		}
		for (size_t i = 0; i < job->request->n_where; i++) {
			is_named |= is_about(job->request->where[i], factor);
		}
		if (is_named) {
			named[n_named++] = factor;
		}
	}
	text_append(out, size, n_named > 0 ? " %s Only runs with " : "%.0s", view->letter);
	for (size_t i = 0; i < n_named; i++) {
		list_append(out, size, "", i, n_named);
		for (size_t level = 0; level < named[i]->n_levels; level++) {
			char name[LABEL_MAX];
			factor_level_label(name, named[i], level);
			text_append(out, size, "%s%s", level > 0 ? " or " : "", name);
		}
	}
	text_append(out, size, n_named > 0 ? "." : "");
	char more[800] = "";
	for (size_t i = 0; i < job->request->n_where; i++) {
		bool is_swept = false;
		for (size_t f = 0; f < view->frame.n_factors; f++) {
			is_swept |= is_about(job->request->where[i], &view->frame.factors[f]);
		}
		if (!is_swept) {
			text_append(more, sizeof(more), " Selected by %s.", job->request->where[i]);
		}
	}
	struct layout layout = view->layout;
	if (layout_n_unassigned(&layout) == 0 && shows_cases(&layout)) {
		layout.aliased[0] = '\0'; /* the names of the cases stand for the keys that are zipped with them */
	}
	layout_describe(&layout, NULL, more, sizeof(more));
	layout_describe_runs(&layout, more, sizeof(more));
	text_append(out, size, n_named == 0 && more[0] != '\0' ? " %s%s" : "%.0s%s", view->letter, more);
}

/* Draws the legend above the panel, or only counts its rows. */
static size_t place_legend(const struct view *view, const struct plot *plot, bool draw)
{
	struct plot own = *plot;
	own.legend_left = draw ? plot->panel_left - plot->left : 0;
	own.legend_right = fmax(0, own.width - own.legend_left - plot->step - PAD_PT);
	size_t n_rows = 0;
	for (size_t i = 0; i < 2; i++) {
		own.page = view->legends[i];
		n_rows += plot_legend(&own, plot->panel_top + plot->page.top_pt - 4 - LEGEND_ROW_PT * (double)n_rows, draw);
	}
	return n_rows;
}

static void write_curves(const struct view *view, struct plot *plot)
{
	const struct axis *axes = view->layout.axes;
	const size_t first = plot->n_blocks, n_curves = axes[AXIS_COLOUR].n * view->n_marks;
	for (size_t curve = 0; curve < n_curves; curve++) {
		const size_t colour = curve / view->n_marks, mark = curve % view->n_marks;
		const bool two_kpis = view->stated->kpis.n > 1;
		char comment[512];
		const char *y_label = view->y[two_kpis ? mark : 0].quantity.axis;
		snprintf(comment, sizeof(comment), "%s: %s %s %s: %s, %s, low, high, replications, low x, high x", y_label,
			view->letter, axes[AXIS_COLOUR].names[colour], axes[AXIS_TINT].names[two_kpis ? 0 : mark],
			view->panel.x_label, y_label);
		plot_block(plot, comment);
		for (size_t i = 0; i < axes[AXIS_X].n; i++) {
			const struct spot spot = spot_at(view, colour, mark, i);
			fprintf(plot->data,
				spot.y.n == 0 ? "0 NaN NaN NaN 0 NaN NaN\n" : "%.10g %.10g %.10g %.10g %zu %.10g %.10g\n", spot.x.mean,
				spot.y.mean, spot.y.low, spot.y.high, spot.y.n, spot.x.low, spot.x.high);
		}
	}
	fprintf(plot->script, "above(v) = v < %.10g ? %.10g : v\nright(v) = v < %.10g ? %.10g : v\nplot ",
		view->panel.y_min, view->panel.y_min, view->panel.x_min, view->panel.x_min);
	for (size_t curve = 0; curve < n_curves; curve++) {
		const size_t style = plot_style(axes[AXIS_COLOUR].styles[curve / view->n_marks]), block = first + curve;
		const size_t marker = view->n_marks > 1 ? STYLE_MARK + curve % view->n_marks : style;
		fprintf(plot->script,
			"%sdata index %zu using 1:(above($3)):(0):($4 - above($3)) with vectors nohead lw 0.8 lc rgb colour(%zu), \\\n"
			"\tdata index %zu using (right($6)):2:($7 - right($6)):(0) with vectors nohead lw 0.8 lc rgb colour(%zu), \\\n"
			"\tdata index %zu using 1:2 with lines ls %zu lw 1.2, \\\n"
			"\tdata index %zu using 1:2 with points ls %zu dt 1 lc rgb colour(%zu)",
			curve > 0 ? ", \\\n\t" : "", block, style, block, style, block, style, block, marker, style);
		if (view->n_marks == 1 && axes[AXIS_X].n == 1) {
			fprintf(plot->script, " ps %g", PLOT_MARKER(1));
		}
	}
	fputc('\n', plot->script);
}

static enum figure_outcome draw_views(
	const struct figure_job *job, struct view *views, size_t n, struct tallies *tallies, struct results_error *error)
{
	char caption[1500] = "", replications[64], *titles[STUDY_PANELS_MAX];
	replications_text(replications, sizeof(replications), tallies->least, tallies->most);
	text_append(caption, sizeof(caption), tallies->most > 1 ? "Means over %s, with 95 %% intervals." : "From %s.",
		replications);
	text_append(caption, sizeof(caption), "%s", tallies->lacks_interval ? NO_INTERVAL : "");
	text_append(caption, sizeof(caption), tallies->hides_zeros ? " A logarithmic axis does not show 0." : "");
	text_append(caption, sizeof(caption),
		tallies->hides_overloaded ? " Points with many unanswered items have no latency, and are left out." : "");
	text_append(caption, sizeof(caption), "%s", tallies->left_out);
	const struct axis panels = {.n = n, .names = titles};
	struct page page = {.title = study_setting(job->frame, "title"),
		.caption = caption,
		.wide = n > 1,
		.columns = n > 1 ? 2 : 1,
		.rows = (n + 1) / 2,
		.n_panels = n,
		.panel_pt = 125,
		.panels = &panels,
		.inner_x = true};
	for (size_t i = 0; i < n; i++) {
		titles[i] = views[i].title;
		page_fit_label(&page, views[i].y_label);
		describe(&views[i], job, caption, sizeof(caption));
	}
	struct plot plot;
	plot_measure(&plot, job->request, &page);
	for (size_t i = 0; i < n; i++) {
		page.top_pt = fmax(page.top_pt, LEGEND_ROW_PT * (double)place_legend(&views[i], &plot, false) + 4);
	}
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t i = 0; i < n; i++) {
		views[i].panel.column = i % page.columns;
		views[i].panel.row = i / page.columns;
		plot_panel(&plot, &views[i].panel);
		place_legend(&views[i], &plot, true);
		write_curves(&views[i], &plot);
		fputs("unset logscale\n", plot.script);
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct study_panel *stated = memory_zeroed(STUDY_PANELS_MAX, sizeof(*stated));
	struct view *views = memory_zeroed(STUDY_PANELS_MAX, sizeof(*views));
	struct palette own = {
		.n = 0}; /* gives a colour one meaning in all panels, unless the user has chosen the colours */
	struct palette *palette = job->frame->palette != NULL || job->request->colours != NULL ? job->frame->palette : &own;
	struct tallies tallies = {.least = SIZE_MAX};
	const size_t n = frame_panels(job->frame, stated);
	size_t n_drawn = 0;
	for (size_t i = 0; i < n; i++) {
		struct view *view = &views[n_drawn];
		*view = (struct view){.stated = &stated[i]};
		snprintf(view->letter, sizeof(view->letter), "(%c)", (char)('a' + i));
		snprintf(view->title, sizeof(view->title), "(%c) %s", (char)('a' + i), stated[i].title);
		if (open_runs(view, job, palette, error) && read_quantities(view, job, error) && assign_keys(view, error) &&
			set_axes(view, &tallies, error)) {
			fill_legend(view);
			n_drawn++;
		} else {
			text_append(
				tallies.left_out, sizeof(tallies.left_out), " Panel %s is left out: %s.", view->letter, error->text);
			view_finish(view);
		}
	}
	const enum figure_outcome outcome = n_drawn > 0
		? draw_views(job, views, n_drawn, &tallies, error)
		: job_refuse(error, n > 0 ? tallies.left_out + 1 : "the scenario has no `panels`");
	if (tallies.left_out[0] != '\0' && job->request->log != NULL && (n_drawn > 0 || job->request->kind == NULL)) {
		fprintf(job->request->log, "%s\n", tallies.left_out + 1);
	}
	for (size_t i = 0; i < n_drawn; i++) {
		view_finish(&views[i]);
	}
	free(views);
	free(stated);
	return outcome;
}

const struct figure_kind figure_panels = {
	FIGURE("panels", false),
	.summary = "the scenario's own figure: several panels, each with its own runs and KPIs",
	.needs = "the key `panels` in the scenario",
};
