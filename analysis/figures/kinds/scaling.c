/* scaling: the growth of a KPI with a swept number. Both axes are logarithmic, so that a power law is a straight line. The
 * legend has the exponent of each group.
 *
 * The figure fits its power law only to the points without unsafe or unfinished runs, because the others measure a
 * failure instead of a growth. A curve needs three such points. */
#include "figures/layout/curves.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "statistics/estimates.h"
#include "statistics/power_law.h"

#include <math.h>
#include <stdlib.h>

/* Points with unsafe or unfinished runs measure a failure and no growth, so the fit leaves them out and counts them. */
static enum power_law fit_curve(struct curves *curves, struct curve *curve, size_t *n_troubled)
{
	size_t n_places = curves->layout.axes[AXIS_X].n, n = 0;
	double *x = memory_zeroed(2 * n_places, sizeof(*x)), *y = x + n_places;
	struct power_point *points = memory_zeroed(n_places, sizeof(*points));
	const struct pivot *pivot = curve->kpi->narrowed.n > 0 ? &curve->kpi->narrowed : &curve->kpi->pivot;
	enum power_law law = POWER_LAW_FITS;
	for (size_t i = 0; i < n_places; i++) {
		const double number = curve->points[i].x;
		const struct interval mean = curve->points[i].y;
		if (mean.n > 0 && mean.mean > 0 && number > 0) {
			const size_t place[AXIS_N] = {[AXIS_X] = i, [AXIS_COLOUR] = curve->colour, [AXIS_PANEL] = curve->panel};
			const struct pivot_cell *cell = layout_cell(curve->kpi->layout, pivot, place);
			if (cell_is_troubled(cell)) {
				++*n_troubled;
				continue;
			}
			points[n] = (struct power_point){number, cell};
			x[n] = number;
			y[n++] = mean.mean;
		}
	}
	if (n > 2) {
		curve->fit = stats_fit(x, y, n, true);
		snprintf(curve->note, sizeof(curve->note), "%.2f", curve->fit.slope.mean);
		law = power_law_test(points, n);
	}
	free(points);
	free(x);
	return law;
}

/* The fitted lines of a panel, behind its curves. */
static void fitted(const void *of, size_t p, struct plot *plot, const struct panel *panel)
{
	const struct curves *curves = of;
	const struct axis *colours = &curves->layout.axes[AXIS_COLOUR];
	size_t n_colours = colours->n;
	for (size_t c = 0; c < n_colours; c++) {
		const struct fit *fit = &curves->all[p * n_colours + c].fit;
		double factor = exp(fit->intercept.mean);
		if (fit->slope.n > 0) {
			fprintf(plot->script, "set arrow from %.10g, %.10g to %.10g, %.10g nohead back ls %zu\n", panel->x_min,
				factor * pow(panel->x_min, fit->slope.mean), panel->x_max, factor * pow(panel->x_max, fit->slope.mean),
				plot_style(colours->styles[c]));
		}
	}
}

#define INTERVALS_MAX 3 /* more of them would fill ten lines */

/* " Lines are fitted power laws, and numbers are their exponents; with 95 % intervals: pbft 2.093 [2.021, 2.166]."
 * `law` is the gravest result of a curve. Without a power law, an interval would treat curvature as noise. */
static void say_exponents(struct curves *curves, enum power_law law)
{
	size_t n = 0;
	for (size_t i = 0; i < curves->n_curves; i++) {
		const struct interval *slope = &curves->all[i].fit.slope;
		if (slope->n > 0 && n++ == 0) {
			curves_caption_add(curves, " Lines are fitted power laws, and numbers are their exponents");
		}
		if (slope->n > 0 && curves->n_curves <= INTERVALS_MAX && law == POWER_LAW_FITS) {
			curves_caption_add(curves, "%s", n == 1 ? ", with 95 % CIs: " : "");
			curves_caption_item(curves, i, n == 1);
			curves_caption_add(curves, "%.4g [%.4g, %.4g]", slope->mean, slope->low, slope->high);
		}
	}
	curves_caption_add(curves, "%s", n > 0 ? "." : "");
	if (law == POWER_LAW_UNTESTED) {
		curves_caption_add(curves, " The exponents hold only in this range.");
	} else if (law == POWER_LAW_REJECTED) {
		curves_caption_add(curves, " %s a power law, so the exponents hold only in this range.",
			n > 1 ? "Some curves do not fit" : "A test rejects");
	}
}

static enum figure_outcome draw_curves(struct curves *curves, struct results_error *error)
{
	curves_fill(curves, NULL);
	curves_measure(curves);
	enum power_law law = POWER_LAW_FITS;
	size_t n_troubled = 0, n_fitted = 0;
	for (size_t c = 0; c < curves->n_curves; c++) {
		const enum power_law own = fit_curve(curves, &curves->all[c], &n_troubled);
		law = own > law ? own : law;
		n_fitted += curves->all[c].fit.slope.n > 0;
	}
	if (n_troubled > 0 && n_fitted == 0) {
		return job_refuse(error, "a power law needs three points without unsafe or unfinished runs");
	}
	const double low = curves->all->points[0].x, high = curves->all->points[curves->all->n - 1].x;
	if (low <= 0 || !isfinite(curves->reach[0].positive)) {
		return job_refuse(
			error, FOR_CALLER("logarithmic axes cannot show values of 0 or less: exclude them ([[--where]])"));
	}
	curves_caption(curves, "Curves are means over", NULL);
	say_exponents(curves, law);
	if (n_troubled > 0) {
		curves_caption_add(curves, " The fits omit points with unsafe or unfinished runs.");
	}
	struct curves_drawing drawing = {.title = curves->kpis[0]->quantity.name,
		.style = "points",
		.cut = true,
		.tics_at_points = curves_are_spaced(curves),
		.behind = fitted,
		.panels = {{.x_label = factor_axis(&curves->job->frame->factors[curves->x]),
			.x_min = low / 1.1,
			.x_max = high * 1.1,
			.log_x = true,
			.log_y = true}}};
	curves_along_y(curves, 0, &curves->kpis[0]->quantity, &drawing.panels[0]);
	return curves_draw(curves, &drawing, curves, error);
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct curves *curves = job->curves;
	const char *asked = job->request->kpi;
	const char *kpi = asked != NULL ? asked : "messages_per_instance";
	curves->kpis[0] = job_kpi(job, kpi);
	if (curves->kpis[0] == NULL) {
		return job_refuse_kpi(kpi, error);
	}
	if (!curves_choose_x(curves, error)) {
		return FIGURE_NOTHING;
	}
	theories_init(&curves->theories, job->frame, job->request->theory, kpi);
	return curves_place(curves, 1, error) ? draw_curves(curves, error) : FIGURE_NOTHING;
}

const struct figure_kind figure_scaling = {
	FIGURE("scaling", true),
	.summary = "growth of a KPI with a swept number, on logarithmic axes, with the exponent of each group",
	.needs = "a swept key with at least three numbers above 0, and values of the KPI above 0",
	.theory = true,
};
