/* cost: bars of messages, traffic, latency and the share of corrupted decisions for each group, a panel for each KPI.
 * availability: the same for availability and the longest outage. */
#include "bars.h"

#include "base/memory.h"

#include <stdlib.h>
#include <string.h>

#define MAX_PANELS 4
#define COLOURS_MAX 6

struct cost_panel {
	struct shown_kpi *kpi;
	bool accuracy; /* it shows corrupted decisions, with its own layout */
	struct layout *layout;
	struct bars bars;
};

struct cost {
	size_t n;
	struct cost_panel panels[MAX_PANELS];
	struct layout layout, accuracy; /* for costs, and for corrupted decisions */
};

static bool is_availability(const struct figure_job *job)
{
	return job->kind == &figure_availability;
}

static void cost_read(struct cost *cost, const struct figure_job *job)
{
	/* Protocols put different numbers of items into an instance. Files of version 0.1 have no messages per item. */
	const bool per_item = schema_find(job->frame->schema, "messages_per_item") >= 0;
	const char *const costs[] = {per_item ? "messages_per_item" : "messages_per_instance", "bytes_per_item",
		"latency_mean_s", "corruption_rate"};
	static const char *const service[] = {"availability", "outage_max_s"};
	const char *const one[] = {job->request->kpi};
	bool chosen = job->request->kpi != NULL && !is_availability(job);
	const char *const *kpis = chosen ? one : is_availability(job) ? service : costs;
	size_t n = chosen ? 1 : is_availability(job) ? 2 : MAX_PANELS;
	for (size_t i = 0; i < n; i++) {
		struct cost_panel *panel = &cost->panels[cost->n];
		panel->kpi = job_kpi(job, kpis[i]);
		panel->accuracy = i + 1 == MAX_PANELS;
		cost->n += panel->kpi != NULL;
	}
}

static void assign_keys(struct cost *cost, const struct figure_job *job)
{
	const double *sets[MAX_PANELS] = {0};
	size_t n_sets = 0;
	for (size_t i = 0; i < cost->n; i++) {
		cost->panels[i].layout = &cost->layout;
		if (!cost->panels[i].accuracy || cost->n == 1) {
			sets[n_sets++] = cost->panels[i].kpi->values;
		}
	}
	struct layout *layout = &cost->layout;
	layout_init(layout, job->frame, sets, n_sets, job_kept_keys(job));
	int tint = bars_tint(layout);
	tint = tint == job->by || layout_n_unassigned(layout) == 1 ? -1 : tint;
	if (tint >= 0) {
		layout_assign(layout, AXIS_TINT, (size_t)tint);
	}
	int by = job->by >= 0 ? job->by : layout_next(layout, SIZE_MAX);
	uint32_t keep = 0;
	if (by >= 0) {
		/* Of two keys, one with few levels determines the colour. */
		bool colour = layout_n_unassigned(layout) > 1 && job->frame->factors[by].n_levels <= COLOURS_MAX;
		layout_assign(layout, colour ? AXIS_COLOUR : AXIS_X, (size_t)by);
		int other = layout_next(layout, colour ? SIZE_MAX : COLOURS_MAX);
		if (other >= 0) {
			layout_assign(layout, colour ? AXIS_X : AXIS_COLOUR, (size_t)other);
		}
		keep = (uint32_t)1 << by | (other >= 0 ? (uint32_t)1 << other : 0);
	}
	bool has_accuracy = cost->n > 0 && cost->panels[cost->n - 1].accuracy;
	if (cost->n > 1 && has_accuracy && by < 0) {
		/* The costs have one group. A mean over keys that change the accuracy would be meaningless. */
		cost->n--;
	} else if (cost->n > 1 && has_accuracy) {
		struct cost_panel *last = &cost->panels[cost->n - 1];
		const double *values = last->kpi->values;
		layout_init(&cost->accuracy, job->frame, &values, 1, keep);
		for (size_t f = 0; f < job->frame->n_factors; f++) {
			for (size_t a = 0; a < AXIS_N; a++) {
				const struct axis *axis = &layout->axes[a];
				if (axis->n_factors > 0 && axis->factors[0] == f && cost->accuracy.unassigned[f]) {
					layout_assign(&cost->accuracy, (enum axis_id)a, f);
				}
			}
		}
		int own = bars_tint(&cost->accuracy);
		if (own >= 0 && cost->accuracy.axes[AXIS_TINT].n_factors == 0 && tint < 0) {
			layout_assign(&cost->accuracy, AXIS_TINT, (size_t)own);
		}
		if (layout_n_unassigned(&cost->accuracy) > 0) { /* so would a mean over further keys */
			layout_free(&cost->accuracy);
			cost->n--;
		} else {
			layout_finish(&cost->accuracy);
			last->layout = &cost->accuracy;
		}
	}
	layout_finish(layout);
	for (size_t i = 0; i < cost->n; i++) {
		layout_show(cost->panels[i].layout, cost->panels[i].kpi);
	}
}

/* Does some group have both a higher availability than another one and a longer outage? */
static bool ranks_differ(const struct cost *cost)
{
	const struct layout *layout = &cost->layout;
	const struct axis *axes = layout->axes;
	size_t n_colours = axes[AXIS_COLOUR].n, n_tints = axes[AXIS_TINT].n, n = axes[AXIS_X].n * n_colours * n_tints;
	double *means = memory_zeroed(2 * n, sizeof(*means));
	bool differ = false;
	for (size_t i = 0; i < n; i++) {
		const size_t place[AXIS_N] = {
			[AXIS_X] = i / n_tints / n_colours, [AXIS_COLOUR] = i / n_tints % n_colours, [AXIS_TINT] = i % n_tints};
		for (size_t k = 0; k < 2; k++) {
			means[2 * i + k] = estimate_at(cost->panels[k].kpi, place).y.mean;
		}
		for (size_t other = 0; other < i; other++) {
			const double *a = &means[2 * i], *b = &means[2 * other];
			differ |= (a[0] > b[0] && a[1] > b[1]) || (a[0] < b[0] && a[1] < b[1]);
		}
	}
	free(means);
	return differ;
}

/* Measures the bars, and removes panels without any bar above 0 unless there is no other one. */
static void measure(struct cost *cost, char *caption, size_t size)
{
	size_t n = 0, n_zero = 0;
	for (size_t i = 0; i < cost->n; i++) {
		struct cost_panel *panel = &cost->panels[i];
		panel->bars = (struct bars){.layout = panel->layout, .kpi = panel->kpi};
		bars_measure(&panel->bars);
		n_zero += bars_are_zero(&panel->bars);
	}
	for (size_t i = 0, n_all = cost->n, n_removed = 0; i < n_all && n_zero < n_all; i++) {
		struct cost_panel *panel = &cost->panels[i];
		if (bars_are_zero(&panel->bars)) {
			bars_describe_zero(&panel->kpi->quantity, "", n_removed++ == 0, caption, size);
			cost->n--;
		} else {
			cost->panels[n++] = *panel;
		}
	}
}

static enum figure_outcome cost_draw(struct cost *cost, struct figure_job *job, struct results_error *error)
{
	struct layout *layout = &cost->layout;
	const struct axis *x = &layout->axes[AXIS_X];
	size_t n_bars = 0;
	char zeros[300] = "";
	measure(cost, zeros, sizeof(zeros));
	for (size_t i = 0; i < cost->n; i++) {
		struct cost_panel *panel = &cost->panels[i];
		n_bars = panel->bars.n_bars > n_bars ? panel->bars.n_bars : n_bars;
	}
	char title[400], caption[CAPTION_MAX];
	const char *subject = is_availability(job) ? "availability and outages" : "costs";
	layout_title(layout, cost->n == 1 ? cost->panels[0].kpi->quantity.name : subject, title, sizeof(title));
	struct layout both = *layout; /* for the words about the cells of all panels */
	if (cost->accuracy.frame != NULL) {
		both.shown[both.n_shown++] = cost->accuracy.shown[0];
		replications_add(&both.replications, cost->accuracy.replications.least);
		replications_add(&both.replications, cost->accuracy.replications.most);
	}
	bars_caption(&both, caption, sizeof(caption));
	bool two = cost->accuracy.frame != NULL && cost->panels[cost->n - 1].accuracy;
	layout_describe(layout, two && cost->n > 1 ? "Costs" : NULL, caption, sizeof(caption));
	if (two) {
		cost->accuracy.aliased[0] = '\0'; /* the caption has it from the other layout */
		layout_describe(&cost->accuracy, "Corrupted decisions", caption, sizeof(caption));
	}
	text_append(caption, sizeof(caption), "%s", zeros);
	if (is_availability(job) && cost->n == 2 && ranks_differ(cost)) {
		text_append(caption, sizeof(caption),
			" Availability is the share of time windows (series.window) with service: it counts all outages, but only "
			"whole windows, and can therefore rank groups differently than the longest outage.");
	}
	layout_describe_runs(&both, both.replications.most > 2, caption, sizeof(caption));
	bool wide = cost->n > 2 || n_bars > 10;
	/* Names need no label under each panel if the title has their key. */
	bool named = cost->n > 1 && x->n_factors == 1 && strstr(title, layout_x_label(layout)) != NULL;
	const char *x_label = named && job->request->x_label == NULL ? NULL : layout_x_label(layout);
	struct page page = {.title = title,
		.caption = caption,
		.wide = wide,
		.columns = n_bars <= 8 || cost->n == 1    ? cost->n
			: is_availability(job) || n_bars > 20 ? 1
												  : 2,
		.panel_pt = 104,
		.x_label = x_label,
		.inner_x = true,
		.x = x};
	if (!wide && n_bars > 2 && page.columns > 1) { /* side by side, the names would touch */
		page.columns = 1;
		page.panel_pt = 80;
		page.inner_x = false;
	}
	page.n_panels = cost->n;
	struct bars bars[MAX_PANELS];
	for (size_t i = 0; i < cost->n; i++) {
		bars[i] = cost->panels[i].bars;
		page_fit_label(&page, cost->panels[i].kpi->quantity.axis);
	}
	page.rows = (cost->n + page.columns - 1) / page.columns;
	bars_legend(&page, two && cost->accuracy.axes[AXIS_TINT].n > 1 ? &cost->accuracy : layout);
	bars_choose_form(&page, job->request, bars, cost->n);
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t i = 0; i < cost->n; i++) {
		bars_draw(
			&plot, &bars[i], (struct panel){.column = i % page.columns, .row = i / page.columns, .x_label = x_label});
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct cost cost = {0};
	if (!is_availability(job) && job_is_costless(job)) {
		return job_refuse(error, "no run has messages or latency");
	}
	cost_read(&cost, job);
	if (cost.n == 0) {
		return job_refuse(error,
			is_availability(job) ? "no run has a value of `availability`"
								 : "no run has a value of messages, traffic or latency");
	}
	bool served = is_availability(job);
	for (size_t i = 0; served && i < job->frame->n_rows; i++) {
		served = !(cost.panels[0].kpi->values[i] < 1);
	}
	if (served) {
		return job_refuse(error, "no outage lasted for a whole time window (`series.window`)");
	}
	if (is_availability(job) && frame_windows_too_short(job->frame)) {
		return job_refuse(error, "items are accepted less than once in a window: use a longer `series.window`");
	}
	assign_keys(&cost, job);
	bool fits = job_fits(&cost.layout, true, error) && (!cost.accuracy.frame || job_fits(&cost.accuracy, true, error));
	enum figure_outcome outcome = fits ? cost_draw(&cost, job, error) : FIGURE_NOTHING;
	layout_free(&cost.layout);
	layout_free(&cost.accuracy);
	return outcome;
}

const struct figure_kind figure_cost = {
	FIGURE("cost", true),
	.summary = "bars of messages, traffic, latency and corrupted decisions for each group",
	.needs = "any of messages_per_item, bytes, latency_mean_s, corruption_rate",
};

const struct figure_kind figure_availability = {
	FIGURE("availability", false),
	.summary = "bars of the availability and the longest outage of each group",
	.needs = "a run without service for at least one window (`series.window`)",
};
