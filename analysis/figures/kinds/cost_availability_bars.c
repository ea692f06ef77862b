/* cost: bars of messages, traffic, latency and the share of corrupted decisions for each group, a panel for each KPI.
 * If models or rules have costs, it shows their CPU time.
 * availability: the same for the time with service and the longest outage. */
#include "figures/layout/bars.h"
#include "runs/study_keys.h"

#include <string.h>

#define MAX_PANELS 4
#define COLOURS_MAX 6

struct cost {
	size_t n;
	struct shown_kpi *kpis[MAX_PANELS];
	struct bars bars[MAX_PANELS];
	struct layout layout;
};

static bool is_availability(const struct figure_job *job)
{
	return job->kind == &figure_availability;
}

static void cost_read(struct cost *cost, const struct figure_job *job)
{
	/* Protocols put different numbers of items into an instance. */
	const char *const costs[] = {kpi_as_in_table(job->frame, "messages_per_item"),
		kpi_as_in_table(job->frame, "bytes_per_item"), "latency_mean_s"};
	static const char *const service[] = {"availability", "outage_max_s"};
	const char *const one[] = {job->request->kpi};
	bool chosen = job->request->kpi != NULL && !is_availability(job);
	const char *const *kpis = chosen ? one : is_availability(job) ? service : costs;
	size_t n = chosen ? 1 : is_availability(job) ? 2 : 3;
	static const char *const training[] = {"training_bytes", "latency_mean_s"}; /* messages omit the models */
	if (kpis == costs && frame_highest(job->frame, training[0]) > 0) {
		kpis = training;
		n = 2;
	}
	/* The CPU time takes the place of the first kind of traffic, unless that is the only one. */
	const bool shows_cpu = !chosen && !is_availability(job) && settings_price_work(job->frame->settings);
	if (shows_cpu) {
		cost->kpis[cost->n] = job_kpi(job, "cpu_per_item_s");
		cost->n += cost->kpis[cost->n] != NULL;
	}
	for (size_t i = shows_cpu && kpis == costs; i < n; i++) {
		cost->kpis[cost->n] = job_kpi(job, kpis[i]);
		cost->n += cost->kpis[cost->n] != NULL;
	}
}

static void find_keys(struct cost *cost, const struct figure_job *job)
{
	const double *sets[MAX_PANELS] = {0};
	size_t n_sets = 0;
	for (; n_sets < cost->n; n_sets++) {
		sets[n_sets] = cost->kpis[n_sets]->values;
	}
	layout_free(&cost->layout);
	layout_init(&cost->layout, job->frame, sets, n_sets, job_kept_keys(job));
	for (size_t i = 0; i < cost->n; i++) {
		layout_hide_latencies(&cost->layout, cost->kpis[i]->column);
	}
}

/* Adds the corrupted decisions to the usual costs, if there are any and they depend on no further key. */
static void add_accuracy(struct cost *cost, const struct figure_job *job)
{
	const size_t n_keys = layout_n_unassigned(&cost->layout);
	cost->kpis[cost->n] = job->request->kpi == NULL && !is_availability(job) ? job_kpi(job, "corruption_rate") : NULL;
	if (cost->kpis[cost->n] == NULL || frame_highest(job->frame, "corruption_rate") == 0) {
		return;
	}
	cost->n++;
	find_keys(cost, job);
	if (n_keys == 0 || layout_n_unassigned(&cost->layout) > n_keys) {
		cost->n--;
		find_keys(cost, job);
	}
}

static void assign_keys(struct cost *cost, const struct figure_job *job)
{
	struct layout *layout = &cost->layout;
	find_keys(cost, job);
	add_accuracy(cost, job);
	int tint = bars_tint(layout);
	tint = tint == job->by || layout_n_unassigned(layout) == 1 ? -1 : tint;
	layout_offer(layout, AXIS_TINT, tint);
	int by = job->by >= 0 ? job->by : layout_next(layout, SIZE_MAX);
	if (by >= 0) {
		/* Of two keys, one with few levels determines the colour. */
		bool colour = layout_n_unassigned(layout) > 1 && job->frame->factors[by].n_levels <= COLOURS_MAX;
		layout_assign(layout, colour ? AXIS_COLOUR : AXIS_X, (size_t)by);
		int other = layout_next(layout, colour ? SIZE_MAX : COLOURS_MAX);
		layout_offer(layout, colour ? AXIS_X : AXIS_COLOUR, other);
	}
	layout_finish(layout);
	for (size_t i = 0; i < cost->n; i++) {
		layout_show(layout, cost->kpis[i]);
	}
}

static enum figure_outcome cost_draw(struct cost *cost, struct figure_job *job, struct results_error *error)
{
	struct layout *layout = &cost->layout;
	const struct axis *x = &layout->axes[AXIS_X];
	size_t n_bars = 0;
	for (size_t i = 0; i < cost->n; i++) {
		cost->bars[i] = (struct bars){.layout = layout, .kpi = cost->kpis[i]};
		bars_measure(&cost->bars[i]);
		n_bars = cost->bars[i].n_bars > n_bars ? cost->bars[i].n_bars : n_bars;
	}
	char title[400], caption[CAPTION_MAX];
	const char *subject = is_availability(job) ? "availability and outages" : "costs";
	layout_title(layout, cost->n == 1 ? cost->bars[0].kpi->quantity.name : subject, title, sizeof(title));
	bars_caption(layout, caption, sizeof(caption));
	layout_describe(layout, caption, sizeof(caption));
	layout_describe_runs(layout, layout->replications.most > 2, caption, sizeof(caption));
	bool wide = cost->n > 2 || n_bars > 10;
	/* Names need no label under each panel if the title has their key. */
	const struct factor *key = &layout->frame->factors[x->factors[0]];
	const bool named = cost->n > 1 && x->n_factors == 1 && title_names_key(key) &&
		strcmp(key->words.prose, layout_x_label(layout).text) == 0;
	const struct axis_label x_label = named && job->request->x_label == NULL ? PLAIN_AXIS(NULL)
																			 : layout_x_label(layout);
	struct page page = {.title = title,
		.caption = caption,
		.wide = wide,
		.columns = n_bars <= 8 || cost->n == 1    ? cost->n
			: is_availability(job) || n_bars > 20 ? 1
												  : 2,
		.panel_pt = 104,
		.x_label = x_label.text,
		.inner_x = true,
		.x = x};
	if (!wide && n_bars > 2 && page.columns > 1) { /* side by side, the names would touch */
		page.columns = 1;
		page.panel_pt = 80;
		page.inner_x = false;
	}
	page.n_panels = cost->n;
	for (size_t i = 0; i < cost->n; i++) {
		page_fit_label(&page, quantity_axis(&cost->bars[i].kpi->quantity));
	}
	bars_legend(&page, layout);
	bars_choose_form(&page, job->request, cost->bars, cost->n);
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t i = 0; i < cost->n; i++) {
		bars_draw(&plot, &cost->bars[i],
			(struct panel){.column = i % page.columns, .row = i / page.columns, .x_label = x_label});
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
	if (cost.n == 0 || (is_availability(job) && !(frame_highest(job->frame, "availability") >= 0))) {
		return job_refuse(error,
			is_availability(job) ? "no run has a value of `availability`"
								 : "no run has a value of messages, traffic or latency");
	}
	if (is_availability(job) && !(frame_lowest(job->frame, "availability") < 1)) {
		return job_refuse(error, "`availability` is 100 % in every run");
	}
	assign_keys(&cost, job);
	enum figure_outcome outcome = job_fits(job, &cost.layout, true, error) ? cost_draw(&cost, job, error)
																		   : FIGURE_NOTHING;
	layout_free(&cost.layout);
	return outcome;
}

const struct figure_kind figure_cost = {
	FIGURE("cost", true),
	.summary = "bars of messages, traffic, latency and corrupted decisions for each group",
	.needs = "any of messages_per_item, bytes, latency_mean_s",
};

const struct figure_kind figure_availability = {
	FIGURE("availability", false),
	.summary = "bars of the availability and the longest outage of each group",
	.needs = "a run with an outage",
};
