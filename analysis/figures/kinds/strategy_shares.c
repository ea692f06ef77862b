/* strategies: the share of each strategy of the attack `choose` over time, above the error of the decisions. */
#include "figures/layout/curves.h"

#include "base/for_python.h"

#include <math.h>
#include <string.h>

#define STRATEGIES_MAX (CURVES_ROWS - 1)
/* Periods are averaged in windows of time, since a chooser's share in one period is all or nothing. */
#define WINDOWS_MIN 10
#define WINDOWS_MAX 30
#define PERIODS_PER_WINDOW 3

enum { STRATEGY, SHARE, ERROR }; /* a sample's values; x is the time */

struct shares {
	struct curves *curves;
	char names[STRATEGIES_MAX][48]; /* by row of panels */
	size_t n_strategies, n_windows;
	double end_s;
	struct quantity error;
};

/* The windows of one row of panels. */
struct window {
	const struct shares *shares;
	size_t row;
};

static double window_s(const struct shares *shares)
{
	return shares->end_s / (double)shares->n_windows;
}

static size_t window_of(const struct shares *shares, double time_s)
{
	return (size_t)fmin(time_s / shares->end_s * (double)shares->n_windows, (double)shares->n_windows - 1);
}

/* The mean of a run's periods that end in the window. A period ends where the next one begins. NaN: there is none. */
static double window_mean(const struct sample *samples, size_t n, double time_s, const void *of)
{
	const struct window *window = of;
	const struct shares *shares = window->shares;
	const size_t wanted = window_of(shares, time_s + window_s(shares) / 2);
	bool is_error = window->row == shares->n_strategies;
	double sum = 0, n_values = 0;
	for (size_t i = 0, next = 0; i < n; i++) {
		while (next < n && samples[next].x <= samples[i].x) {
			next++;
		}
		double value = is_error ? samples[i].values[ERROR] * shares->error.scale : samples[i].values[SHARE] * 100;
		if (next < n && window_of(shares, samples[next].x) == wanted && isfinite(value) &&
			(is_error || samples[i].values[STRATEGY] == (double)window->row)) {
			sum += value;
			n_values++;
		}
	}
	return n_values > 0 ? sum / n_values : (double)NAN;
}

static void make_points(struct shares *shares, size_t row)
{
	struct curves *curves = shares->curves;
	const struct height height = {window_mean, &(struct window){shares, row}, false, 1};
	for (size_t i = 0; i < shares->n_windows; i++) {
		curves_average(curves, row, window_s(shares) * (double)i, &height);
	}
	for (size_t c = 0; c < curves->n_curves; c++) {
		struct curve *curve = &curves->all[row * curves->n_curves + c];
		curve_make_dense(curve, shares->n_windows / 5, true);
		curve_make_steps(curve, window_s(shares));
		for (size_t i = 0; i < curve->n; i++) {
			struct interval *y = &curve->points[i].y;
			y->low = fmax(y->low, 0);
			y->high = row < shares->n_strategies ? fmin(y->high, 100) : y->high;
		}
	}
}

/* The row of panels for a strategy; STRATEGIES_MAX: there is no room. */
static size_t row_named(struct shares *shares, const char *name)
{
	size_t row = 0;
	while (row < shares->n_strategies && strcmp(shares->names[row], name) != 0) {
		row++;
	}
	if (row == shares->n_strategies && row < STRATEGIES_MAX) {
		snprintf(shares->names[shares->n_strategies++], sizeof(shares->names[0]), "%s", name);
	}
	return row;
}

/* Replaces each sample's place in `among` by its row of panels. A kind that a list has twice gets a number. False: the runs
 * have too many different strategies. */
static bool name_strategies(struct shares *shares, const struct block *block, const struct table_schema *schema)
{
	size_t run = (size_t)schema_find(schema, "run"), kind = (size_t)schema_find(schema, "strategy"), n = 0;
	for (size_t i = 0; i < block->n_rows && n < shares->curves->n; i++) {
		if (frame_row(shares->curves->job->frame, block_get(block, schema, i, run).integer) == SIZE_MAX) {
			continue;
		}
		struct sample *sample = &shares->curves->samples[n++];
		const char *own = block_get(block, schema, i, kind).string;
		char name[sizeof(shares->names[0])];
		unsigned n_same = 1;
		for (size_t k = 1; (double)k <= sample->values[STRATEGY] && k <= i; k++) {
			n_same += strcmp(block_get(block, schema, i - k, kind).string, own) == 0;
		}
		snprintf(name, sizeof(name), n_same == 1 ? "%.30s (%%)" : "%.30s %u (%%)", own, n_same);
		size_t row = row_named(shares, name);
		if (row == STRATEGIES_MAX) {
			return false;
		}
		sample->values[STRATEGY] = (double)row;
	}
	return true;
}

/* The shares of single runs jump between 0 and 100 %, and their lines would hide the means. */
static void hide_single_shares(struct shares *shares)
{
	for (size_t c = 0; c < shares->n_strategies * shares->curves->n_curves; c++) {
		struct curve *curve = &shares->curves->all[c];
		for (size_t i = 0; i < curve->n; i++) {
			curve->points[i].y.n = curve->points[i].y.n > 0;
		}
	}
}

static const char *error_sentence(const struct figure_job *job)
{
	if (job_kpi(job, "loss") != NULL) {
		return " The error is the model's loss.";
	}
	if (job_kpi(job, "accuracy") != NULL) {
		return " The error is the misclassification rate.";
	}
	if (job_kpi(job, "row_mae") != NULL) {
		return " The error is the absolute error of a vector's mean.";
	}
	return " The error is the decisions' mean absolute error.";
}

static enum figure_outcome draw_curves(struct shares *shares, struct results_error *error)
{
	struct curves *curves = shares->curves;
	for (size_t row = 0; row < curves->n_rows; row++) {
		make_points(shares, row);
	}
	curves_measure(curves);
	if (curves->spread == SPREAD_RUNS) {
		hide_single_shares(shares);
	}
	curves_caption(curves, "Curves are means over", NULL);
	curves_caption_add(curves,
		" Each step pools the periods that end in it and counts each strategy's reports or jobs.%s",
		error_sentence(curves->job));
	struct curves_drawing drawing = {.title = "choice of strategies over time",
		.style = "lines",
		.cut = true,
		.n_rows = shares->n_strategies + 1,
		.panel_pt = 76};
	for (size_t row = 0; row < drawing.n_rows; row++) {
		drawing.panels[row] = (struct panel){.x_label = TIME_AXIS("time"), .x_max = shares->end_s * 1.02};
		if (row < shares->n_strategies) {
			drawing.panels[row].y_label = (struct axis_label){shares->names[row], "%"};
			drawing.panels[row].y_max = 104;
			drawing.panels[row].y_whole = true;
		} else {
			curves_along_y(curves, row, &shares->error, &drawing.panels[row]);
		}
	}
	return curves_draw(curves, &drawing, shares, error);
}

static enum figure_outcome draw_samples(struct shares *shares, struct results_error *error)
{
	struct curves *curves = shares->curves;
	const struct table_schema *schema;
	const struct block *block = job_table(curves->job, "strategies", &schema, error);
	double largest = 0;
	for (size_t i = 0; i < curves->n; i++) {
		shares->end_s = fmax(shares->end_s, curves->samples[i].x);
		largest = fmax(largest, curves->samples[i].values[ERROR]);
	}
	if (shares->end_s <= 0 || schema_find(schema, "strategy") < 0 || schema_find(schema, "error") < 0) {
		return job_refuse(error, "no run has several periods of the attack `choose`");
	}
	if (!name_strategies(shares, block, schema)) {
		return job_refuse(
			error, FOR_CALLER("the runs have too many different strategies: select some with [[--where]]"));
	}
	size_t n_periods = curves->n / shares->n_strategies / curves->job->frame->n_rows;
	shares->n_windows = (size_t)fmin(fmax((double)(n_periods / PERIODS_PER_WINDOW), WINDOWS_MIN), WINDOWS_MAX);
	shares->error = job_describe(curves->job, &schema->columns[schema_find(schema, "error")], largest);
	return curves_place(curves, shares->n_strategies + 1, error) ? draw_curves(shares, error) : FIGURE_NOTHING;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	static const char *const columns[] = {"time_s", "number", "share", "error"};
	static const char absent[] =
		"the file has no table of strategies (scenario: `record: [strategies]`, with `choose`)";
	job->curves->max_panels = 4;
	if (!curves_read(job->curves, "strategies", columns, 2, 4, error)) {
		return job_refuse_table(error, absent);
	}
	return draw_samples(&(struct shares){.curves = job->curves}, error);
}

const struct figure_kind figure_strategies = {
	FIGURE("strategies", false),
	.summary = "the share of each strategy of `choose` over time, above the error of the decisions",
	.needs = "the table of strategies",
};
