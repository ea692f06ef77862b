/* severity: corrupted decisions and unsafe runs against the number of attackers, with the f of each protocol if it
 * bounds these attackers. */
#include "figures/layout/curves.h"
#include "base/for_python.h"
#include "base/sort_order.h"
#include "figures/layout/fault_bounds.h"
#include "runs/attacker_counts.h"
#include "runs/study_keys.h"

#include <math.h>
#include <string.h>

struct severity {
	struct shown_kpi *attackers;
	size_t n_kpis;             /* a row of panels each */
	bool merged;               /* several attacks have the same number of attackers */
	bool varies;               /* the replications of a point differ in their number of attackers */
	bool along_key;            /* x is the swept number of one attack, and not that of all attackers */
	struct attack_sorts sorts; /* of all runs */
	struct curves *curves;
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

static void make_points(struct severity *severity)
{
	struct curves *curves = severity->curves;
	layout_measure(&curves->layout, severity->attackers);
	curves_fill(curves, severity->along_key ? NULL : severity->attackers);
	curves->theory->quantity.scale = 1; /* a number of liars */
	for (struct curve *curve = curves->all; curve < curves->all + severity->n_kpis * curves->n_curves; curve++) {
		size_t n = 0;
		for (size_t i = 0; i < curve->n; i++) {
			curve->points[n] = curve->points[i];
			n += !isnan(curve->points[n].x);
		}
		curve->n = n;
		sort_stable(curve->points, n, sizeof(*curve->points), by_attackers); /* attacks may be swept in any order */
		if (curves->x == frame_factor(curves->job->frame, "attacks")) {
			keep_highest(severity, curve);
		}
	}
	curves_measure(curves);
}

/* The number of liars that the aggregator tolerates if it is the same for all runs of a curve; else NaN. */
static double borne(const struct severity *severity, const struct curve *curve)
{
	const struct layout *layout = &severity->curves->layout;
	double most = NAN;
	for (size_t i = 0; i < layout->axes[AXIS_X].n; i++) {
		const double here = curve_estimate(curve, severity->curves->theory, i).y.mean;
		if (isnan(here) || (i > 0 && here != most)) {
			return NAN;
		}
		most = here;
	}
	return most;
}

/* Does x show attackers of which the protocol tolerates f? Files without settings do not tell, and get the mark. */
static bool marks_f(const struct severity *severity)
{
	return !severity->along_key && (severity->sorts.within_f || !severity->sorts.beyond_f);
}

/* Marks f, and in panels with decisions the number that the aggregator tolerates. */
static void draw_f(const void *of, size_t p, struct plot *plot, const struct panel *panel)
{
	const struct severity *severity = of;
	const struct quantity *first = &severity->curves->kpis[0]->quantity;
	bool decisions = panel->y_label.text == first->axis && (first->of == NULL || strcmp(first->of, SHARE_OF_RUNS) != 0);
	const struct axis *colours = &severity->curves->layout.axes[AXIS_COLOUR];
	size_t n_colours = colours->n;
	struct bounds bounds;
	if (marks_f(severity)) {
		bounds_of_f(&bounds, &severity->curves->layout, p, panel->x_max, true);
		bounds_draw(&bounds, plot, panel);
	}
	for (size_t c = 0; c < n_colours && !severity->along_key; c++) {
		double most = borne(severity, &severity->curves->all[p * n_colours + c]);
		if (decisions && !isnan(most)) {
			fprintf(plot->script,
				"set arrow from first %.10g, graph 0 to first %.10g, graph 1 nohead back lw %d lc rgb " THEORY_COLOUR
				"\n",
				most, most, THEORY_WIDTH, plot_style(colours->styles[c]));
		}
	}
}

static enum figure_outcome draw_curves(struct severity *severity, struct results_error *error)
{
	struct curves *curves = severity->curves;
	double most = 0;
	bool has_course = false;
	make_points(severity);
	for (size_t i = 0; i < curves->n_curves; i++) {
		has_course = has_course || curves->all[i].n > 2;
		for (size_t k = 0; k < curves->all[i].n; k++) {
			most = fmax(most, curves->all[i].points[k].x);
		}
	}
	if (most == 0) {
		return job_refuse(error, "no run has an attacker");
	}
	if (severity->merged && !has_course && curves->job->request->kind == NULL) {
		return job_refuse(error, "the swept attacks have fewer than three numbers of attackers");
	}
	size_t n_label_rows = 0;
	bool crashes = false;
	for (size_t p = 0; p < curves->layout.axes[AXIS_PANEL].n && marks_f(severity); p++) {
		struct bounds bounds;
		bounds_of_f(&bounds, &curves->layout, p, most, true);
		crashes |= bounds.counts_crashes;
		n_label_rows = bounds.n > n_label_rows ? bounds.n : n_label_rows;
	}
	curves_caption(curves, "Curves are means over", NULL);
	curves_caption_add(curves, "%s%s", n_label_rows > 0 ? BOUND_OF_F : "", crashes ? BOUND_OF_CRASHES : "");
	if (n_label_rows > 0 && severity->sorts.beyond_f) {
		curves_caption_add(curves, " Falsified predictions do not count towards f.");
	}
	if (severity->varies) {
		curves_caption_add(curves,
			" The attacks share validators in some runs, so the total number of attackers varies%s.",
			severity->along_key ? "" : ", and the axis shows its mean");
	}
	if (severity->merged) {
		curves_caption_add(curves, " If several attacks have the same number of attackers, the maximum is shown.");
	}
	struct curves_drawing drawing = {
		.title = severity->n_kpis > 1 ? "effect of attackers" : severity->curves->kpis[0]->quantity.name,
		.style = "lines",
		.n_rows = severity->n_kpis > 1 ? severity->n_kpis : 0,
		.cut = true,
		.top_pt = (double)n_label_rows * BOUND_ROW_PT,
		.behind = draw_f};
	for (size_t row = 0; row < severity->n_kpis; row++) {
		drawing.panels[row] = (struct panel){
			.x_label = PLAIN_AXIS("attackers"), .x_min = -.02 * most, .x_max = most * 1.02, .x_whole = true};
		if (severity->along_key) {
			drawing.panels[row].x_label = layout_x_label(&curves->layout);
			drawing.panels[row].x_whole = factor_counts_nodes(&curves->job->frame->factors[curves->x]);
		}
		curves_along_y(curves, row, &severity->curves->kpis[row]->quantity, &drawing.panels[row]);
	}
	return curves_draw(curves, &drawing, severity, error);
}

/* Chooses the key that determines the number of attackers. Whole lists of attacks serve only if no number is swept, since
 * that number would get the panels or colours, and stand on the x axis as well. */
static bool choose_attack(struct curves *curves, struct results_error *error)
{
	const struct figure_job *job = curves->job;
	bool has_number = false;
	for (size_t f = 0; f < job->frame->n_factors; f++) {
		has_number |= factor_counts_attackers(&job->frame->factors[f]) && job->frame->factors[f].n_levels > 1;
	}
	for (size_t f = 0; f < job->frame->n_factors && job->request->x == NULL; f++) {
		const struct factor *factor = &job->frame->factors[f];
		const bool says = has_number ? factor_counts_attackers(factor) : strcmp(factor->key, "attacks") == 0;
		if (says && factor->n_levels > 2 && (int)f != job->by) {
			curves->x = (int)f;
		}
	}
	if (curves->x < 0 && job->request->x == NULL) {
		return FAILURE(
			error, "no attack has a swept number of attackers (nodes, count or fraction) with at least three values");
	}
	return curves->x >= 0 || curves_choose_x(curves, error);
}

static void read_attacks(struct severity *severity, const struct frame *frame)
{
	const double *n_attackers = severity->attackers->values;
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (frame->point[row] == row) {
			const struct attack_sorts sorts = frame_attack_sorts(frame, row);
			severity->sorts.within_f |= sorts.within_f;
			severity->sorts.beyond_f |= sorts.beyond_f;
		}
		severity->varies |= fabs(n_attackers[row] - n_attackers[frame->point[row]]) > 0;
	}
}

/* Reads the KPI of --kpi, or the share of corrupted decisions and, if there are any, that of unsafe runs. */
static bool read_kpis(struct severity *severity, const struct figure_job *job)
{
	const char *asked = job->request->kpi;
	struct curves *curves = severity->curves;
	curves->kpis[0] = job_kpi(job, asked != NULL ? asked : kpi_of_harm(job->frame));
	struct shown_kpi *unsafe = asked == NULL && frame_highest(job->frame, "unsafe") > 0 ? job_kpi(job, "unsafe") : NULL;
	curves->kpis[curves->kpis[0] == NULL ? 0 : 1] = unsafe;
	if (curves->kpis[0] == NULL) {
		return false;
	}
	severity->n_kpis = curves->kpis[1] != NULL ? 2 : 1;
	curves->looks = job_quantity(job, curves->kpis[0]->column); /* a key that changes f has an effect */
	read_attacks(severity, job->frame);
	const struct shown_kpi *f = frame_samples_clients(job->frame) || !marks_f(severity) ? NULL
																						: job_kpi(job, "tolerated");
	for (size_t row = 0; row < job->frame->n_rows; row++) {
		const double bound = f != NULL && isfinite(f->values[row])
			? 4 * f->values[row] + 2 * f_counts_crashes(job->frame, row)
			: 0;
		curves->looks->values[row] = bound + curves->kpis[0]->values[row];
	}
	return true;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct severity severity = {.attackers = job_kpi(job, "attackers"), .curves = job->curves};
	severity.curves->counts_attackers = true;
	if (severity.attackers == NULL || !read_kpis(&severity, job)) {
		return job_refuse(error,
			FOR_CALLER(
				"the file has no number of attackers, or no value of corruption_rate ([[--kpi]] chooses another KPI)"));
	}
	if (!choose_attack(job->curves, error)) {
		return FIGURE_NOTHING;
	}
	const struct factor *key = &job->frame->factors[job->curves->x];
	severity.along_key = severity.varies && factor_counts_attackers(key) && factor_is_number(key);
	theories_init(&job->curves->theories, job->frame, severity.along_key ? NULL : job->request->theory, "breakdown");
	return curves_place(job->curves, severity.n_kpis, error) ? draw_curves(&severity, error) : FIGURE_NOTHING;
}

const struct figure_kind figure_severity = {
	FIGURE("severity", true),
	.summary =
		"corrupted decisions and unsafe runs (or the KPI of --kpi) against the number of attackers; a dotted line "
		"marks f if attackers violate the protocol",
	.needs = "a sweep of at least three numbers of attackers (`nodes`, `count` or `fraction` of an attack)",
	.theory = true,
};
