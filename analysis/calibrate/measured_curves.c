/* Draws simulated curves beside measured points. */
#include "analysis/measured_curves.h"

#include "base/sort_order.h"
#include "figures/gnuplot/gnuplot_script.h"

#include <math.h>
#include <string.h>

#define LOGARITHMIC_FROM 30 /* the ratio of an axis's ends */
#define CURVES_MAX 12       /* as many as there are colours */

static int compare_points(const void *a, const void *b)
{
	const struct curve_point *one = a, *other = b;
	return ORDER(one->x, other->x);
}

static void extend(struct figure_range *range, double value)
{
	range->low = fmin(range->low, value);
	range->high = fmax(range->high, value);
}

/* Sets the ends of an axis, and returns whether it is logarithmic. */
static bool set_axis(struct figure_range range, double scale, double *min, double *max)
{
	const bool logarithmic = range.low > 0 && range.high > LOGARITHMIC_FROM * range.low;
	*min = logarithmic ? range.low * scale / 1.2 : 0;
	*max = range.high > 0 ? range.high * scale * 1.08 : 1;
	return logarithmic;
}

static bool is_line(const struct measured_curves *figure, size_t curve)
{
	size_t n_points = 0;
	for (size_t i = 0; i < figure->n_points; i++) {
		n_points += figure->points[i].curve == curve;
	}
	return figure->x_key != NULL && n_points > 1;
}

/* Names only the marks that are drawn. */
static void describe_marks(const struct measured_curves *figure, size_t n_curves, char *out, size_t size)
{
	bool lines = false, crosses = false, open_circles = false;
	for (const struct curve_point *point = figure->points; point < figure->points + figure->n_points; point++) {
		if (point->curve < n_curves) {
			lines |= is_line(figure, point->curve);
			crosses |= point->is_predicted || !is_line(figure, point->curve);
			open_circles |= !point->is_predicted && !point->is_fitted;
		}
	}
	text_append(out, size, "%s%s: synod. Circles: measured%s.", lines ? "Lines" : "Crosses",
		lines && crosses ? " and crosses" : "",
		figure->has_fit && open_circles ? "; filled ones are fitted, and open ones left out" : "");
}

static void draw_curve(struct plot *plot, const struct measured_curves *figure, size_t curve, size_t kpi,
	const struct quantity *y, double x_scale)
{
	const size_t block = PLOT_BLOCK(
					 plot, y->name, figure->names[curve], "x", "simulated", "measured", "fitted", "predicted"),
				 style = plot_style(curve);
	for (const struct curve_point *point = figure->points; point < figure->points + figure->n_points; point++) {
		if (point->curve == curve) {
			fprintf(plot->data, "%.10g %.10g %.10g %d %d\n", point->x * x_scale, fabs(point->simulated[kpi] * y->scale),
				fabs(point->measured[kpi] * y->scale), point->is_fitted, point->is_predicted);
		}
	}
	fputs(curve == 0 ? "plot " : ", \\\n\t", plot->script);
	if (is_line(figure, curve)) {
		fprintf(plot->script, "data index %zu using 1:2 with lines ls %zu", block, style);
		fprintf(plot->script,
			", \\\n\t'' index %zu using 1:($5 == 1 ? $2 : NaN) with points pt 2 ps 0.6 lw 1.2 lc rgb colour(%zu)",
			block, style);
	} else {
		fprintf(
			plot->script, "data index %zu using 1:2 with points pt 2 ps 0.6 lw 1.2 lc rgb colour(%zu)", block, style);
	}
	for (int fitted = 0; fitted < 2; fitted++) {
		fprintf(plot->script,
			", \\\n\t'' index %zu using 1:($4 == %d ? $3 : NaN) with points pt %d ps 0.7 lw 1.2 lc rgb colour(%zu)",
			block, fitted, 6 + fitted, style);
	}
}

static void draw_panel(struct plot *plot, const struct measured_curves *figure, size_t kpi, size_t n_curves)
{
	struct figure_range xs = {INFINITY, 0}, ys = xs;
	bool x_whole = true;
	for (const struct curve_point *point = figure->points; point < figure->points + figure->n_points; point++) {
		if (point->curve < n_curves) {
			extend(&xs, point->x);
			extend(&ys, point->measured[kpi]);
			extend(&ys, point->simulated[kpi]);
			x_whole &= point->x == floor(point->x);
		}
	}
	const struct quantity y = quantity_describe(&figure->kpis[kpi], ys.high);
	struct unit_scale unit = {1, ""};
	char x_label[LABEL_MAX] = "row";
	const char *x_unit = "";
	if (figure->x_key != NULL) {
		unit = unit_scale_of(figure->x_unit, xs.high, false);
		const struct key_words words = key_words_of(figure->x_key, "");
		key_label(x_label, &words, unit.unit);
		x_unit = key_unit(&words, unit.unit);
	}
	struct panel panel = {.column = kpi % plot->n_side_by_side,
		.row = kpi / plot->n_side_by_side,
		.x_label = {x_label, x_unit},
		.y_label = quantity_axis(&y),
		.x_whole = x_whole && unit.scale == 1};
	panel.log_x = set_axis(xs, unit.scale, &panel.x_min, &panel.x_max) && figure->x_key != NULL;
	panel.log_y = set_axis(ys, y.scale, &panel.y_min, &panel.y_max);
	fputs("unset logscale\n", plot->script); /* of the previous panel */
	plot_panel(plot, &panel);
	for (size_t curve = 0; curve < n_curves; curve++) {
		draw_curve(plot, figure, curve, kpi, &y, unit.scale);
	}
	fputc('\n', plot->script);
}

bool measured_curves_draw(
	const struct figures_request *request, const struct measured_curves *figure, struct results_error *error)
{
	sort_stable(figure->points, figure->n_points, sizeof(*figure->points), compare_points);
	const size_t n_curves = figure->n_curves < CURVES_MAX ? figure->n_curves : CURVES_MAX;
	char caption[300] = "";
	describe_marks(figure, n_curves, caption, sizeof(caption));
	if (n_curves < figure->n_curves) {
		text_append(
			caption, sizeof(caption), " Only the first %zu of %zu curves are shown.", n_curves, figure->n_curves);
	}
	struct page page = {
		.title = figure->has_fit ? "the fitted scenario and the measurements" : "the scenario and the measurements",
		.caption = caption,
		.wide = figure->n_kpis > 1,
		.columns = 1 + (figure->n_kpis > 1),
		.rows = (figure->n_kpis + 1) / 2,
		.n_panels = figure->n_kpis,
		.panel_pt = 130,
		.inner_x = true};
	struct quantity longest = {.axis = ""};
	for (size_t kpi = 0; kpi < figure->n_kpis; kpi++) {
		const struct quantity own = quantity_describe(&figure->kpis[kpi], .01);
		longest = strlen(own.axis) > strlen(longest.axis) ? own : longest;
	}
	page.y_label = longest.axis;
	for (; page.n_legend < n_curves && n_curves > 1; page.n_legend++) {
		page.legend[page.n_legend] = (struct legend_item){
			LEGEND_STROKE, plot_style(page.n_legend), figure->names[page.n_legend]};
	}
	struct plot plot;
	if (!plot_begin(&plot, request, request->name, &page, error)) {
		return false;
	}
	for (size_t kpi = 0; kpi < figure->n_kpis; kpi++) {
		draw_panel(&plot, figure, kpi, n_curves);
	}
	return plot_end(&plot, error);
}
