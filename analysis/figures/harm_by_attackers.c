/* severity: corrupted decisions and unsafe runs against the number of attackers, with f and the number of attackers at
 * which half of the largest increase is reached. */
#include "curves.h"
#include "base/memory.h"
#include "base/sort_order.h"
#include "point_estimate.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define LISTED_MAX 8
#define KPIS_MAX 2
#define VISIBLE 0.05 /* the smallest increase that the caption names, as a part of the axis */

struct severity {
	struct quantity quantities[KPIS_MAX], attacker, tolerated;
	double *values[KPIS_MAX], *attackers, *tolerates;
	size_t n_kpis; /* a row of panels each */
	bool merged;   /* several attacks have the same number of attackers */
	struct curves curves;
};

static int by_attackers(const void *left, const void *right)
{
	const struct point *a = left, *b = right;
	const double a_mean = a->y.n > 0 ? a->y.mean : -INFINITY, b_mean = b->y.n > 0 ? b->y.mean : -INFINITY;
	return a->x != b->x ? ORDER(a->x, b->x) : ORDER(a_mean, b_mean);
}

/* Different attacks with one number of attackers are no course of a curve: keeps the last, which is the highest. */
static void keep_highest(struct severity *severity, struct curve *curve)
{
	size_t n = 0;
	for (size_t i = 0; i < curve->n; i++) {
		if (i + 1 == curve->n || curve->points[i + 1].x != curve->points[i].x) {
			curve->points[n++] = curve->points[i];
		}
	}
	severity->merged = severity->merged || n < curve->n;
	curve->n = n;
}

static void points(void *of, size_t row, struct curve *curve)
{
	struct severity *severity = of;
	const struct layout *layout = &severity->curves.layout;
	for (size_t i = 0; i < layout->axes[AXIS_X].n; i++) {
		struct interval attackers = curve_mean_at(curve, layout, severity->attackers, &severity->attacker, i);
		if (attackers.n > 0) {
			curve_add_mean(curve, attackers.mean, layout, severity->values[row], &severity->quantities[row], i);
		}
	}
	if (curve->n > 1) { /* whole attacks may be swept in any order */
		sort_stable(curve->points, curve->n, sizeof(*curve->points), by_attackers);
	}
	if (severity->curves.x == frame_factor(layout->frame, "attacks")) {
		keep_highest(severity, curve);
	}
}

/* f if all runs of a curve have the same one, above 0; else NaN. */
static double tolerated(const struct severity *severity, const struct curve *curve)
{
	const struct layout *layout = &severity->curves.layout;
	double f = NAN;
	for (size_t i = 0; i < layout->axes[AXIS_X].n && severity->tolerates != NULL; i++) {
		struct interval mean = curve_mean_at(curve, layout, severity->tolerates, &severity->tolerated, i);
		if (mean.n > 0 && !isnan(f) && mean.mean != f) {
			return NAN;
		}
		f = mean.n > 0 ? mean.mean : f;
	}
	return f > 0 && f == floor(f) ? f : NAN;
}

/* The smallest number of attackers with at least half of the largest increase over no attackers; NaN: there is no
 * increase above `least`. */
static double step_of(const struct curve *curve, double least)
{
	const struct point *points = curve->points;
	const double base = curve->n > 0 && points[0].x == 0 && points[0].y.n > 0 ? points[0].y.mean : 0;
	double most = base;
	for (size_t i = 0; i < curve->n; i++) {
		most = points[i].y.n > 0 ? fmax(most, points[i].y.mean) : most;
	}
	for (size_t i = 0; i < curve->n && most > base + least; i++) {
		if (points[i].y.n > 0 && points[i].y.mean >= (base + most) / 2) {
			return points[i].x;
		}
	}
	return NAN;
}

/* The number of liars that the aggregator tolerates if it is the same for all runs of a curve; else NaN. */
static double borne(const struct severity *severity, const struct curve *curve)
{
	const struct layout *layout = &severity->curves.layout;
	double most = NAN;
	for (size_t i = 0; i < layout->axes[AXIS_X].n; i++) {
		size_t place[AXIS_N] = {
			[AXIS_X] = i, [AXIS_COLOUR] = curve->colour, [AXIS_TINT] = SIZE_MAX, [AXIS_PANEL] = curve->panel};
		double here = layout_theory(layout, &severity->curves.theories, place);
		if (isnan(here) || (i > 0 && here != most)) {
			return NAN;
		}
		most = here;
	}
	return most;
}

/* Marks f, and in panels with decisions the number that the aggregator tolerates. */
static void draw_f(const void *of, size_t p, struct plot *plot, const struct panel *panel)
{
	const struct severity *severity = of;
	const struct quantity *first = &severity->quantities[0];
	bool decisions = panel->y_label == first->axis && (first->of == NULL || strcmp(first->of, SHARE_OF_RUNS) != 0);
	const struct axis *colours = &severity->curves.layout.axes[AXIS_COLOUR];
	size_t n_colours = colours->n;
	for (size_t c = 0; c < n_colours; c++) {
		double f = tolerated(severity, &severity->curves.all[p * n_colours + c]);
		bool is_new = !isnan(f);
		for (size_t k = 0; k < c; k++) {
			is_new = is_new && tolerated(severity, &severity->curves.all[p * n_colours + k]) != f;
		}
		if (is_new && f >= panel->x_min && f <= panel->x_max) {
			fprintf(plot->script,
				"set arrow from first %.10g, graph 0 to first %.10g, graph 1 nohead back ls %d\n"
				"set label 'f = %g' at first %.10g, graph 1 center offset 0, 0.5 tc rgb grey_note font font_note\n",
				f, f, STYLE_GUIDE, f, f);
		}
		double most = borne(severity, &severity->curves.all[p * n_colours + c]);
		if (decisions && !isnan(most)) {
			fprintf(plot->script,
				"set arrow from first %.10g, graph 0 to first %.10g, graph 1 nohead back lw %d lc rgb " THEORY_COLOUR
				"\n",
				most, most, THEORY_WIDTH, plot_style(colours->styles[c]));
		}
	}
}

static void describe_steps(struct severity *severity, size_t row)
{
	struct curves *curves = &severity->curves;
	const double least = VISIBLE * (curves->reach[row].high - curves->reach[row].low);
	size_t n = 0;
	for (size_t i = 0; i < curves->n_curves; i++) {
		double step = step_of(&curves->all[row * curves->n_curves + i], least);
		if (isnan(step) || n++ >= LISTED_MAX) {
			continue;
		}
		if (n == 1) {
			curves_caption_add(curves,
				" Attackers needed for half of the increase%s%s: ", severity->n_kpis > 1 ? " of " : "",
				severity->n_kpis > 1 ? severity->quantities[row].name : "");
		}
		curves_caption_item(curves, i, n == 1);
		curves_caption_add(curves, "%g", step);
	}
	curves_caption_add(curves, "%s", n > LISTED_MAX ? ", ..." : n > 0 ? "." : "");
}

static enum figure_outcome draw_curves(struct severity *severity, struct results_error *error)
{
	struct curves *curves = &severity->curves;
	double most = 0;
	bool has_course = false;
	for (size_t i = 0; i < curves->n_curves; i++) {
		has_course = has_course || curves->all[i].n > 2;
		for (size_t k = 0; k < curves->all[i].n; k++) {
			most = fmax(most, curves->all[i].points[k].x);
		}
	}
	if (severity->merged && !has_course && curves->job->request->kind == NULL) {
		return job_refuse(error, "the swept attacks have fewer than three numbers of attackers");
	}
	char many[200];
	bool any = false;
	for (size_t i = 0; i < curves->n_curves; i++) {
		any = any || !isnan(tolerated(severity, &curves->all[i]));
	}
	snprintf(many, sizeof(many), "; band: 95 %% interval (%s%s%s).%s", mean_words(&severity->quantities[0]),
		severity->n_kpis > 1 ? "; " : "", severity->n_kpis > 1 ? mean_words(&severity->quantities[1]) : "",
		any ? " Dotted: f, the number of attackers that the protocol is set to tolerate." : "");
	curves_caption(curves, "Mean over ", many, "From ", strchr(many, '.') + 1);
	if (severity->merged) {
		curves_caption_add(
			curves, " Of several attacks with the same number of attackers, the highest value is shown.");
	}
	struct curves_drawing drawing = {
		.title = severity->n_kpis > 1 ? "effect of attackers" : severity->quantities[0].name,
		.style = "lines",
		.n_rows = severity->n_kpis > 1 ? severity->n_kpis : 0,
		.cut = true,
		.top_pt = any ? 7 : 0,
		.behind = draw_f};
	for (size_t row = 0; row < severity->n_kpis; row++) {
		describe_steps(severity, row);
		drawing.panels[row] = (struct panel){
			.x_label = "attackers", .x_min = -.02 * most, .x_max = most * 1.02, .x_whole = true};
		curves_along_y(curves, row, &severity->quantities[row], &drawing.panels[row]);
	}
	return curves_draw(curves, &drawing, severity, error);
}

/* Chooses the key that determines the number of attackers. */
static bool choose_attack(struct curves *curves, struct results_error *error)
{
	const struct figure_job *job = curves->job;
	for (size_t f = 0; f < job->frame->n_factors && job->request->x == NULL; f++) {
		const struct factor *factor = &job->frame->factors[f];
		const char *last = strrchr(factor->key, '.');
		bool counts = last != NULL && strncmp(factor->key, "attacks.", 8) == 0 &&
			(strcmp(last, ".nodes") == 0 || strcmp(last, ".count") == 0 || strcmp(last, ".fraction") == 0);
		bool says = counts || strcmp(factor->key, "attacks") == 0;
		if (says && factor->n_levels > 2 && (int)f != job->by) {
			curves->x = (int)f;
		}
	}
	if (curves->x < 0 && job->request->x == NULL) {
		job_refuse(
			error, "no attack has a swept number of attackers (nodes, count or fraction) with at least three values");
		return false;
	}
	return curves->x >= 0 || curves_choose_x(curves, error);
}

/* Reads the KPI of --kpi, or the share of corrupted decisions and, if there are any, that of unsafe runs. */
static bool read_kpis(struct severity *severity, const struct figure_job *job)
{
	const char *asked = job->request->kpi;
	double **values = severity->values;
	severity->n_kpis = job_kpi(job, asked != NULL ? asked : "corruption_rate", &values[0], &severity->quantities[0]);
	size_t n = job->frame->n_rows;
	bool any = false;
	if (asked == NULL && severity->n_kpis > 0 && job_kpi(job, "unsafe", &values[1], &severity->quantities[1])) {
		for (size_t i = 0; i < n; i++) {
			any = any || values[1][i] > 0;
		}
		severity->n_kpis += any;
	}
	severity->curves.values = memory_zeroed(n, sizeof(double));
	job_kpi(job, "tolerated", &severity->tolerates, &severity->tolerated);
	for (size_t i = 0; i < n && severity->n_kpis > 0; i++) {
		severity->curves.values[i] = values[0][i] +
			(any ? 2 * values[1][i] : 0); /* different for different pairs of shares */
		if (severity->tolerates != NULL && isfinite(severity->tolerates[i])) { /* a key that changes f has an effect */
			severity->curves.values[i] += 4 * severity->tolerates[i];
		}
	}
	return severity->n_kpis > 0;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct severity severity = {.attackers = NULL};
	enum figure_outcome outcome = FIGURE_NOTHING;
	curves_init(&severity.curves, job);
	error->text[0] = '\0';
	if (!job_kpi(job, "attackers", &severity.attackers, &severity.attacker) || !read_kpis(&severity, job)) {
		job_refuse(
			error, "the file has no number of attackers, or no value of corruption_rate (--kpi chooses another KPI)");
	} else if (choose_attack(&severity.curves, error)) {
		theories_init(&severity.curves.theories, job->frame, job->request->theory, "breakdown");
		outcome = curves_make(&severity.curves, severity.n_kpis, points, &severity, error);
	}
	outcome = outcome == FIGURE_DRAWN ? draw_curves(&severity, error) : outcome;
	free(severity.values[0]);
	free(severity.values[1]);
	free(severity.attackers);
	free(severity.tolerates);
	curves_finish(&severity.curves);
	return outcome;
}

const struct figure_kind figure_severity = {
	FIGURE("severity", true),
	.summary =
		"corrupted decisions and unsafe runs (or the KPI of --kpi) against the number of attackers; a dotted line "
		"marks f",
	.needs = "a sweep of at least three numbers of attackers (`nodes`, `count` or `fraction` of an attack)",
	.theory = true,
};
