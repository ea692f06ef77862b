/* accuracy: bars of the share of corrupted decisions and of the mean absolute error, a panel for each protocol. Runs without
 * an attack are pale. */
#include "figures/layout/bars.h"

#include <assert.h>

#include <math.h>
#include <string.h>

#define MAX_KPIS 3
#define MAX_PANELS 4   /* for each KPI */
#define COLUMN_PT 480. /* for the panels of a figure in one column of a paper */

struct accuracy {
	size_t n;
	struct shown_kpi *kpis[MAX_KPIS];
	struct layout layout;
};

/* The first key without an axis that begins with this path and has at most max_levels levels, or -1. */
static int starting(const struct layout *layout, const char *start, size_t max_levels)
{
	for (size_t f = 0; f < layout->frame->n_factors; f++) {
		const struct factor *factor = &layout->frame->factors[f];
		if (layout->unassigned[f] && factor->n_levels <= max_levels &&
			strncmp(factor->key, start, strlen(start)) == 0) {
			return (int)f;
		}
	}
	return -1;
}

/* An attack with two levels is the tint, otherwise it is on the x axis. Then x is the key of --by, an aggregator, or the
 * first key. Protocols are panels, and further keys colours and panels. */
static void assign_keys(struct layout *layout, const struct figure_job *job)
{
	layout_offer(layout, AXIS_X, job->by);
	if (layout_n_unassigned(layout) > 0 && (job->by >= 0 || layout_n_unassigned(layout) > 1)) {
		layout_offer(layout, AXIS_TINT, bars_tint(layout));
	}
	int panel = starting(layout, "protocol", MAX_PANELS);
	if (panel >= 0 && (job->by >= 0 || layout_n_unassigned(layout) > 1)) {
		layout_offer(layout, AXIS_PANEL, panel);
	}
	struct axis *x = &layout->axes[AXIS_X];
	static const char *const along[] = {"attacks.", "faults.", "aggregator", ""};
	for (size_t i = 0; i < 4 && x->n_factors == 0; i++) {
		layout_offer(layout, AXIS_X, starting(layout, along[i], SIZE_MAX));
	}
	layout_fill(layout, AXIS_COLOUR, 4);
	if (layout->axes[AXIS_PANEL].n_factors == 0) {
		layout_offer(layout, AXIS_PANEL, layout_next(layout, MAX_PANELS));
	}
	layout_finish(layout);
}

/* Measures the bars of one KPI in each of n panels, which share an axis. */
static void measure_row(const struct layout *layout, const struct shown_kpi *kpi, struct bars *row, size_t n)
{
	struct bars all = {.layout = layout, .kpi = kpi};
	for (size_t p = 0; p < n; p++) {
		struct bars own = {.layout = layout, .kpi = kpi, .panel = p};
		bars_measure(&own);
		all.largest = fmax(all.largest, own.largest);
		all.least = fmin(all.least, own.least);
		all.widest = own.widest > all.widest ? own.widest : all.widest;
		all.n_bars = own.n_bars > all.n_bars ? own.n_bars : all.n_bars;
	}
	for (; all.panel < n; all.panel++) {
		row[all.panel] = all;
	}
}

/* The panels have a row for each KPI, or stand below each other. */
static enum figure_outcome accuracy_draw(struct accuracy *accuracy, struct figure_job *job, struct results_error *error)
{
	const struct layout *layout = &accuracy->layout;
	const struct axis *x = &layout->axes[AXIS_X], *panels = &layout->axes[AXIS_PANEL];
	const size_t n = accuracy->n * panels->n;
	const bool grid = job->request->width != FIGURE_COLUMN || panels->n == 1;
	struct bars bars[MAX_KPIS * MAX_PANELS] = {0};
	char title[400], caption[CAPTION_MAX];
	assert(panels->n <= MAX_PANELS);
	for (size_t k = 0; k < accuracy->n; k++) {
		measure_row(layout, accuracy->kpis[k], &bars[k * panels->n], panels->n);
	}
	const bool is_of_model = (accuracy->kpis[0]->pivot.meaning.traits & KPI_OF_MODEL) != 0;
	const bool names_kpi = job->request->kpi != NULL || is_of_model;
	layout_title(layout, names_kpi ? accuracy->kpis[0]->quantity.name : "accuracy of decisions", title, sizeof(title));
	bars_caption(layout, caption, sizeof(caption));
	layout_describe(layout, caption, sizeof(caption));
	layout_describe_runs(layout, layout->replications.most > 2, caption, sizeof(caption));
	struct page page = {.title = title,
		.caption = caption,
		.wide = panels->n > 1 || bars[0].n_bars > 12,
		.columns = grid ? panels->n : 1,
		.rows = grid ? accuracy->n : n,
		.n_panels = panels->n == 1 ? n : 0,
		.panels = panels->n > 1 ? panels : NULL,
		.x_label = layout_x_label(layout).text,
		.shared_y = true,
		.x = x};
	page.panel_pt = grid ? 100 : fmin(100, COLUMN_PT / (double)page.rows); /* the figure has to fit into a column */
	for (size_t k = 0; k < accuracy->n; k++) {
		page_fit_label(&page, quantity_axis(&accuracy->kpis[k]->quantity));
	}
	bars_legend(&page, layout);
	bars_choose_form(&page, job->request, bars, n);
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	/* Panels below each other belong together by their title. */
	for (size_t i = 0; i < n; i++) {
		size_t at = grid ? i : i % accuracy->n * panels->n + i / accuracy->n;
		bars_draw(&plot, &bars[at],
			(struct panel){.column = i % page.columns,
				.row = i / page.columns,
				.title = at < panels->n ? panels->names[at] : NULL,
				.x_label = layout_x_label(layout)});
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	static const char *const kpis[MAX_KPIS] = {"accuracy", "corruption_rate", "mae"};
	struct accuracy accuracy = {0};
	const double *sets[MAX_KPIS];
	const char *chosen = job->request->kpi;
	for (size_t k = 0; k < (chosen != NULL ? 1 : MAX_KPIS); k++) {
		struct shown_kpi *kpi = job_kpi(job, chosen != NULL ? chosen : kpi_as_in_table(job->frame, kpis[k]));
		const bool is_unfair = chosen == NULL && strcmp(kpis[k], "corruption_rate") == 0 &&
			settings_tolerances_differ(job->frame->settings);
		if (kpi != NULL && !is_unfair) {
			sets[accuracy.n] = kpi->values;
			accuracy.kpis[accuracy.n++] = kpi;
		}
	}
	if (accuracy.n == 0) {
		return job_refuse(error, "no run has a value of accuracy, corruption_rate or mae");
	}
	layout_init(&accuracy.layout, job->frame, sets, accuracy.n, job_kept_keys(job));
	enum figure_outcome outcome;
	if (layout_n_unassigned(&accuracy.layout) == 0) {
		outcome = job_refuse(error, "no swept key changes the accuracy");
	} else {
		assign_keys(&accuracy.layout, job);
		for (size_t k = 0; k < accuracy.n; k++) {
			layout_show(&accuracy.layout, accuracy.kpis[k]);
		}
		outcome = job_fits(job, &accuracy.layout, true, error) ? accuracy_draw(&accuracy, job, error) : FIGURE_NOTHING;
	}
	layout_free(&accuracy.layout);

	return outcome;
}

const struct figure_kind figure_accuracy = {
	FIGURE("accuracy", true),
	.summary = "bars of corrupted decisions and error, grouped by two to four swept keys",
	.needs = "accuracy, corruption_rate or mae, and a swept key that changes it",
};
