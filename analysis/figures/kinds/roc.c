/* roc: the share of rejected attacked predictions against the share of rejected unchanged ones, over all thresholds. Each
 * group has a curve, the mean over replications. */
#include "figures/layout/curves.h"
#include "runs/study_keys.h"

#include <math.h>

#define GRID 101 /* false positives at which the curves are averaged: 0, 1, ... 100 % */

struct roc_words {
	const char *title, *x_label, *y_label, *absent; /* both axes are in per cent */
};

static const struct roc_words *words_of(const struct frame *frame)
{
	static const struct roc_words of_attacks = {"detection of attacked predictions",
		"unchanged predictions rejected (%)", "attacked predictions rejected (%)",
		"no run has scores of attacked and of unchanged predictions"};
	static const struct roc_words of_faults = {"detection of faulty readings", "sound readings rejected (%)",
		"faulty readings rejected (%)", "no run has scores of faulty and of sound readings"};
	static const struct roc_words of_both = {"detection of attacked or faulty readings", "other readings rejected (%)",
		"attacked or faulty readings rejected (%)", "no run has scores of attacked or faulty readings and of others"};
	if (!frame_has_labels(frame)) {
		return &of_attacks;
	}
	return frame_speaks_of_faults(frame) ? &of_faults : &of_both;
}

/* The height of a run's curve of n points at x, linear between two points. Of several points at x, the highest. */
static double height_at(const struct sample *points, size_t n, double percent, const void *of)
{
	(void)of;
	double x = percent / 100, height = 0;
	for (size_t i = 0; i < n; i++) {
		const struct sample *right = &points[i];
		if (right->x <= x) {
			height = fmax(height, right->values[0]);
		} else if (i > 0) {
			const struct sample *left = &points[i - 1];
			double share = (x - left->x) / (right->x - left->x);
			return fmax(height, left->values[0] + share * (right->values[0] - left->values[0]));
		}
	}
	return height;
}

/* The first point is a copy of the second, and becomes the origin. */
static void finish_curve(struct curve *curve)
{
	curve->points[0] = (struct point){.y.n = curve->points[0].y.n, .expected = NAN};
	curve_make_dense(curve, GRID / 5, true);
}

/* The legend has the KPI of the tables. The area under a drawn curve differs from it, because the curve has fewer points. */
static void note_areas(struct curves *curves)
{
	struct shown_kpi *areas = job_kpi(curves->job, "auc");
	if (areas == NULL) {
		return;
	}
	layout_measure(&curves->layout, areas);
	for (struct curve *curve = curves->all; curve < curves->all + curves->n_curves; curve++) {
		const struct interval area = curve_estimate(curve, areas, 0).y;
		if (curve->n > 0 && area.n > 0) {
			snprintf(curve->note, sizeof(curve->note), "AUC %.3f", area.mean);
		}
	}
	curves_caption_add(curves, " AUC is the mean area under the curves of the runs.");
}

static enum figure_outcome draw_curves(struct curves *curves, struct results_error *error)
{
	for (int k = -1; k < GRID; k++) {
		curves_average(curves, 0, fmax(k, 0), &(struct height){height_at, NULL, true, 100});
	}
	for (size_t c = 0; c < curves->n_curves; c++) {
		finish_curve(&curves->all[c]);
	}
	curves_measure(curves);
	curves_caption(curves, "ROC curves are averaged vertically over", "pointwise 95 % CIs (Student's t, logit scale)");
	note_areas(curves);
	const struct roc_words *words = words_of(curves->job->frame);
	const struct curves_drawing drawing = {.title = words->title,
		.style = "lines",
		.panel_pt = curves->layout.axes[AXIS_PANEL].n > 1 ? 130 : 170,
		/* A curve along the frame would be invisible. */
		.panels = {{.x_label = {words->x_label, "%"},
			.y_label = {words->y_label, "%"},
			.x_min = -2,
			.x_max = 108,
			.y_min = -2,
			.y_max = 104}},
		.diagonal = "random scores"};
	return curves_draw(curves, &drawing, NULL, error);
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	static const char *const columns[] = {"false_positive", "true_positive"};
	struct curves *curves = job->curves;
	if (!curves_read(curves, "roc", columns, 2, 2, error)) {
		return job_refuse_table(error, "the file has no table of curves (scenario: `record: [roc]`)");
	}
	if (curves->n == 0) {
		return job_refuse(error, words_of(job->frame)->absent);
	}
	return curves_place(curves, 1, error) ? draw_curves(curves, error) : FIGURE_NOTHING;
}

const struct figure_kind figure_roc = {
	FIGURE("roc", false),
	.summary =
		"rejected share of attacked predictions against rejected share of unchanged ones, for all thresholds; a curve for "
		"each group",
	.needs = "the table of curves",
};
