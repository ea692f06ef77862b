/* accuracy: bars of the share of corrupted decisions and of the mean absolute error, a panel for each protocol. Runs without
 * an attack are pale. */
#include "bars.h"

#include "base/memory.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define MAX_KPIS 3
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

static void give(struct layout *layout, enum axis_id axis, int factor)
{
	if (factor >= 0) {
		layout_assign(layout, axis, (size_t)factor);
	}
}

/* An attack with two levels is the tint, otherwise it is on the x axis. Then x is the key of --by, an aggregator, or the
 * first key. Protocols are panels, and further keys colours and panels. */
static void assign_keys(struct layout *layout, const struct figure_job *job)
{
	if (job->by >= 0) {
		give(layout, AXIS_X, job->by);
	}
	if (layout_n_unassigned(layout) > 0 && (job->by >= 0 || layout_n_unassigned(layout) > 1)) {
		give(layout, AXIS_TINT, bars_tint(layout));
	}
	int panel = starting(layout, "protocol", 4);
	if (panel >= 0 && (job->by >= 0 || layout_n_unassigned(layout) > 1)) {
		give(layout, AXIS_PANEL, panel);
	}
	struct axis *x = &layout->axes[AXIS_X];
	static const char *const along[] = {"attacks.", "faults.", "aggregator", ""};
	for (size_t i = 0; i < 4 && x->n_factors == 0; i++) {
		give(layout, AXIS_X, starting(layout, along[i], SIZE_MAX));
	}
	size_t n = 1;
	for (int next; (next = layout_next(layout, 4 / n)) >= 0;) {
		n *= job->frame->factors[next].n_levels;
		give(layout, AXIS_COLOUR, next);
	}
	if (layout->axes[AXIS_PANEL].n_factors == 0) {
		give(layout, AXIS_PANEL, layout_next(layout, 4));
	}
	layout_finish(layout);
	layout_merge_panels(layout);
}

/* One panel: the bars of a quantity at a level of the panels' key. */
struct square {
	struct bars bars;
	size_t column, row;
	bool shown, titled;
};

/* Measures the bars, and hides panels without any bar above 0 unless there is no other one. A grid can only lack whole rows
 * and columns. Adds the hidden ones to the caption. */
static void measure_squares(
	const struct accuracy *accuracy, struct square *squares, bool grid, char *caption, size_t size)
{
	const struct axis *panels = &accuracy->layout.axes[AXIS_PANEL];
	const size_t n = accuracy->n * panels->n;
	size_t n_shown = 0, n_hidden = 0;
	for (size_t i = 0; i < n; i++) {
		size_t k = i / panels->n;
		squares[i].bars = (struct bars){.layout = &accuracy->layout, .kpi = accuracy->kpis[k], .panel = i % panels->n};
		bars_measure(&squares[i].bars);
		n_shown += !bars_are_zero(&squares[i].bars);
	}
	for (size_t k = 0; k < accuracy->n; k++) {
		bool any_in_row = false;
		for (size_t i = k * panels->n; i < (k + 1) * panels->n; i++) {
			any_in_row |= !bars_are_zero(&squares[i].bars);
		}
		for (size_t i = k * panels->n; i < (k + 1) * panels->n; i++) {
			bool any_in_column = false;
			for (size_t other = i % panels->n; other < n; other += panels->n) {
				any_in_column |= !bars_are_zero(&squares[other].bars);
			}
			squares[i].shown = n_shown == 0 || !bars_are_zero(&squares[i].bars) ||
				(grid && any_in_row && any_in_column);
			if (!squares[i].shown && (any_in_row || i == k * panels->n)) {
				bars_describe_zero(&accuracy->kpis[k]->quantity, any_in_row ? panels->names[i % panels->n] : "",
					n_hidden++ == 0, caption, size);
			}
		}
	}
}

/* Places the panels that are shown: a row for each quantity, or all below each other. */
static void place_squares(struct square *squares, size_t n_rows, size_t n_columns, bool grid, struct page *page)
{
	page->rows = page->columns = 0;
	for (size_t p = 0; p < n_columns; p++) {
		size_t row = 0, column = page->columns;
		for (size_t k = 0; k < n_rows; k++) {
			struct square *square = &squares[k * n_columns + p];
			if (square->shown) {
				square->titled = row == 0;
				square->column = grid ? column : 0;
				square->row = grid ? row : page->rows++;
				page->columns = square->column + 1;
				row++;
			}
		}
		page->rows = grid && row > page->rows ? row : page->rows;
	}
}

static enum figure_outcome draw_squares(
	struct accuracy *accuracy, struct square *squares, struct figure_job *job, struct results_error *error)
{
	const struct layout *layout = &accuracy->layout;
	const struct axis *x = &layout->axes[AXIS_X], *panels = &layout->axes[AXIS_PANEL];
	const size_t n = accuracy->n * panels->n;
	const bool grid = job->request->width != FIGURE_COLUMN || panels->n == 1;
	double largest[MAX_KPIS] = {0}, least[MAX_KPIS] = {0};
	size_t n_bars = 0, widest[MAX_KPIS] = {0};
	char title[400], caption[CAPTION_MAX], zeros[400] = "";
	measure_squares(accuracy, squares, grid, zeros, sizeof(zeros));
	for (size_t i = 0; i < n; i++) {
		const struct bars *bars = &squares[i].bars;
		largest[i / panels->n] = fmax(largest[i / panels->n], bars->largest);
		least[i / panels->n] = fmin(least[i / panels->n], bars->least);
		widest[i / panels->n] = bars->widest > widest[i / panels->n] ? bars->widest : widest[i / panels->n];
		n_bars = bars->n_bars > n_bars ? bars->n_bars : n_bars;
	}
	layout_title(layout, job->request->kpi != NULL ? accuracy->kpis[0]->quantity.name : "accuracy of decisions", title,
		sizeof(title));
	bars_caption(layout, caption, sizeof(caption));
	layout_describe(layout, caption, sizeof(caption));
	text_append(caption, sizeof(caption), "%s", zeros);
	layout_describe_runs(layout, layout->replications.most > 2, caption, sizeof(caption));
	struct page page = {.title = title,
		.caption = caption,
		.wide = panels->n > 1 || n_bars > 12,
		.panels = panels->n > 1 ? panels : NULL,
		.x_label = layout_x_label(layout),
		.shared_y = true,
		.x = x};
	place_squares(squares, accuracy->n, panels->n, grid, &page);
	page.panel_pt = grid ? 100 : fmin(100, COLUMN_PT / (double)page.rows); /* the figure has to fit into a column */
	for (size_t k = 0; k < accuracy->n; k++) {
		page_fit_label(&page, accuracy->kpis[k]->quantity.axis);
	}
	bars_legend(&page, layout);
	struct bars *shown = memory_zeroed(n, sizeof(*shown));
	size_t n_shown = 0;
	for (size_t i = 0; i < n; i++) { /* the panels of a quantity have one axis */
		squares[i].bars.widest = widest[i / panels->n];
		squares[i].bars.largest = largest[i / panels->n];
		squares[i].bars.least = least[i / panels->n];
		shown[n_shown] = squares[i].bars;
		n_shown += squares[i].shown;
	}
	page.n_panels = panels->n == 1 ? n_shown : 0;
	bars_choose_form(&page, job->request, shown, n_shown);
	free(shown);
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	/* Panels below each other belong together by their title. */
	for (size_t i = 0; i < n; i++) {
		size_t at = grid ? i : i % accuracy->n * panels->n + i / accuracy->n;
		struct square *square = &squares[at];
		struct panel panel = {.column = square->column,
			.row = square->row,
			.title = square->titled ? panels->names[at % panels->n] : NULL,
			.x_label = layout_x_label(layout)};
		if (page.n_panels > 0) {
			panel.column = square->row % page.columns;
			panel.row = square->row / page.columns;
		}
		if (square->shown) {
			bars_draw(&plot, &square->bars, panel);
		}
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome accuracy_draw(struct accuracy *accuracy, struct figure_job *job, struct results_error *error)
{
	struct square *squares = memory_zeroed(accuracy->n * accuracy->layout.axes[AXIS_PANEL].n, sizeof(*squares));
	enum figure_outcome outcome = draw_squares(accuracy, squares, job, error);
	free(squares);
	return outcome;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	static const char *const kpis[MAX_KPIS] = {"accuracy", "corruption_rate", "mae"};
	struct accuracy accuracy = {0};
	const double *sets[MAX_KPIS];
	const char *chosen = job->request->kpi;
	for (size_t k = 0; k < (chosen != NULL ? 1 : MAX_KPIS); k++) {
		struct shown_kpi *kpi = job_kpi(job, chosen != NULL ? chosen : kpis[k]);
		if (kpi != NULL) {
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
		outcome = job_fits(&accuracy.layout, true, error) ? accuracy_draw(&accuracy, job, error) : FIGURE_NOTHING;
	}
	layout_free(&accuracy.layout);

	return outcome;
}

const struct figure_kind figure_accuracy = {
	FIGURE("accuracy", true),
	.summary = "bars of corrupted decisions and error, grouped by two to four swept keys",
	.needs = "accuracy, corruption_rate or mae, and a swept key that changes it",
};
