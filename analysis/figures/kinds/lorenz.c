/* lorenz: the cumulative share of all rewards, beginning with the validators that earn least. Each group has a curve, the
 * mean over replications, and a Gini coefficient. */
#include "figures/layout/curves.h"

#include <math.h>

#define GRID 51 /* shares of validators at which the curves are averaged: 0, 2, ... 100 % */

/* x of a sample is a validator's reward. The samples of a run are in ascending order. */

/* The share of all rewards that the first x % of n validators have, with linear interpolation. NaN: there are
 * no rewards. */
static double share_of_first(const struct sample *validators, size_t n, double x, const void *of)
{
	double sum = 0, below = 0, place = x / 100 * (double)n;
	(void)of;
	for (size_t i = 0; i < n; i++) {
		double counted = place - (double)i;
		sum += validators[i].x;
		below += validators[i].x * (counted < 0 ? 0 : counted > 1 ? 1 : counted);
	}
	return sum > 0 ? below / sum : (double)NAN;
}

/* The mean difference of two validators' rewards, over twice the mean. */
static double gini(const struct sample *validators, size_t n, double x, const void *of)
{
	double sum = 0, weighted = 0;
	(void)x, (void)of;
	for (size_t i = 0; i < n; i++) {
		sum += validators[i].x;
		weighted += (2. * (double)i + 1 - (double)n) * validators[i].x;
	}
	return sum > 0 ? weighted / ((double)n * sum) : (double)NAN;
}

static void make_points(struct curves *curves)
{
	for (size_t k = 0; k < GRID; k++) {
		curves_average(curves, 0, 100. * (double)k / (GRID - 1), &(struct height){share_of_first, NULL, false, 100});
	}
	curves_average(curves, 0, 0, &(struct height){gini, NULL, true, 1}); /* this point becomes the note */
	for (struct curve *curve = curves->all; curve < curves->all + curves->n_curves; curve++) {
		if (curve->points[--curve->n].y.n > 0) {
			snprintf(curve->note, sizeof(curve->note), "Gini %.2f", curve->points[curve->n].y.mean);
		}
		curve_make_dense(curve, GRID / 5, true);
		for (size_t i = 0; i < curve->n; i++) {
			/* The validators that earn least have at least nothing, and at most their share of all validators. */
			struct interval *y = &curve->points[i].y;
			y->low = fmax(y->low, 0);
			y->high = fmin(y->high, curve->points[i].x);
		}
	}
	curves_measure(curves);
}

static enum figure_outcome draw_curves(struct curves *curves, struct results_error *error)
{
	make_points(curves);
	curves_caption(curves, "Lorenz curves are averaged vertically over", NULL);
	const struct curves_drawing drawing = {.title = "distribution of rewards",
		.style = "lines",
		.panel_pt = curves->layout.axes[AXIS_PANEL].n > 1 ? 130 : 170,
		.panels = {{.x_label = UNIT_AXIS("validators, smallest rewards first", "%"),
			.y_label = UNIT_AXIS("share of all rewards", "%"),
			.x_min = -2,
			.x_max = 104,
			.y_min = -2,
			.y_max = 104}},
		.diagonal = "equal rewards"};
	return curves_draw(curves, &drawing, NULL, error);
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	static const char *const columns[] = {"reward"};
	struct curves *curves = job->curves;
	if (!curves_read(curves, "validators", columns, 1, 1, error)) {
		return job_refuse_table(error, "the file has no table of validators (scenario: `record: [validators]`)");
	}
	size_t n = 0;
	for (size_t i = 0; i < curves->n; i++) {
		if (isfinite(curves->samples[i].x) && curves->samples[i].x >= 0) {
			curves->samples[n++] = curves->samples[i];
		}
	}
	curves->n = n;
	if (n == 0) {
		return job_refuse(error, "no run has rewards");
	}
	return curves_place(curves, 1, error) ? draw_curves(curves, error) : FIGURE_NOTHING;
}

const struct figure_kind figure_lorenz = {
	FIGURE("lorenz", false),
	.summary = "cumulative share of all rewards, smallest first, a curve for each group, with Gini coefficients",
	.needs = "the table of validators, with rewards",
};
