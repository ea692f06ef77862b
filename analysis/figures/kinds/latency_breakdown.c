/* path: the composition of the mean latency, a stacked bar for each group. */
#include "base/list_search.h"
#include "base/memory.h"
#include "figures/figure_job.h"

#include <math.h>
#include <stdlib.h>

#define PARTS_MAX 12
#define BARS_MAX 24
#define WIDTH 0.62
#define NUMBER_PT 9 /* the height of a part with room for its number */

static const struct column latency_column = {
	.name = "latency_mean_s", .unit = "s", .label = "mean latency", .sort = SORT_TIME};

struct parts {
	const char *names[PARTS_MAX];
	struct shown_kpi *values[PARTS_MAX]; /* in seconds */
	bool seen[PARTS_MAX];                /* parts have the same colours in all figures, whether others exist or not */
	size_t n;
	struct shown_kpi *latencies; /* their sum */
	struct layout layout;
	double largest;
};

/* A part's entry in the legend. */
static const char *explained(const char *part)
{
	static const char *const texts[][2] = {{"client", "client: wait to send or retry"},
		{"propagation", "propagation: requests, proposals, replies"}, {"quorum", "quorum: travel of the last vote"},
		{"queue", "queue: CPUs, interfaces, faults"}, {"batching", "batching: wait for a proposal"},
		{"leader", "leader: wait to become leader"}, {"timeout", "timeout: wait for a timer"},
		{"order", "order: earlier instances, execution"}, {"storage", "storage: writes and computations"}};
	return texts_look_up(texts, sizeof(texts) / sizeof(texts[0]), part, part);
}

static size_t part_of(struct parts *parts, const char *name, const struct figure_job *job)
{
	const size_t i = texts_find(parts->names, parts->n, name);
	if (i == parts->n && i < PARTS_MAX) {
		parts->names[i] = name;
		parts->values[i] = job_quantity(job, &latency_column);
		parts->n++;
	}
	return i;
}

static bool read_parts(struct parts *parts, const struct figure_job *job, struct results_error *error)
{
	const struct frame *frame = job->frame;
	const struct table_schema *schema;
	const struct block *block = job_table(job, "path", &schema, error);
	if (block == NULL || block->n_rows == 0) {
		return false;
	}
	size_t run = (size_t)schema_find(schema, "run"), part = (size_t)schema_find(schema, "part");
	size_t mean = (size_t)schema_find(schema, "mean_s");
	for (size_t i = 0; i < block->n_rows; i++) {
		size_t row = frame_row(frame, block_get(block, schema, i, run).integer);
		double value = block_get(block, schema, i, mean).real;
		const char *name = block_get(block, schema, i, part).string;
		size_t at = row == SIZE_MAX ? PARTS_MAX : part_of(parts, name, job);
		if (at < PARTS_MAX && !isnan(value)) {
			parts->latencies->values[row] = fmax(parts->latencies->values[row], 0) + value;
			parts->values[at]->values[row] = value;
			parts->seen[at] = parts->seen[at] || value > 0;
		}
	}
	for (size_t i = 0; i < parts->n * frame->n_rows; i++) { /* a run with a latency has all parts */
		double *value = &parts->values[i % parts->n]->values[i / parts->n];
		*value = isnan(parts->latencies->values[i / parts->n]) ? NAN : fmax(*value, 0);
	}
	return parts->n > 0;
}

static double mean_of(const struct shown_kpi *part, size_t x)
{
	return estimate_at(part, (size_t[AXIS_N]){[AXIS_X] = x}).y.mean;
}

/* Puts as many keys as fit on the x axis. */
static void assign_keys(struct parts *parts, const struct figure_job *job)
{
	layout_offer(&parts->layout, AXIS_X, job->by);
	layout_fill(&parts->layout, AXIS_X, job->by < 0 ? BARS_MAX : BARS_MAX / job->frame->factors[job->by].n_levels);
	layout_finish(&parts->layout);
	layout_show(&parts->layout, parts->latencies);
	for (size_t p = 0; p < parts->n; p++) {
		layout_measure(&parts->layout, parts->values[p]);
	}
}

static enum figure_outcome draw_bars(struct parts *parts, struct figure_job *job, struct results_error *error)
{
	const struct axis *x = &parts->layout.axes[AXIS_X];
	double *below = memory_zeroed(x->n, sizeof(*below));
	for (size_t i = 0; i < x->n; i++) {
		parts->largest = fmax(parts->largest, mean_of(parts->latencies, i));
	}
	struct column column = latency_column; /* unlike the KPI, the table has the items of the warm-up */
	column.label = frame_highest(job->frame, "warmup_s") > 0 ? "mean latency, with the warm-up" : column.label;
	struct quantity latency = job_describe(job, &column, parts->largest);
	char title[400], caption[CAPTION_MAX] = "Latency is split along each item's critical path.";
	layout_title(&parts->layout, "composition of the latency", title, sizeof(title));
	layout_describe(&parts->layout, caption, sizeof(caption));
	layout_describe_runs(&parts->layout, false, caption, sizeof(caption));
	const struct axis_label x_label = x->n_factors > 1 ? PLAIN_AXIS(NULL) : layout_x_label(&parts->layout);
	struct page page = {.title = title,
		.caption = caption,
		.wide = x->n > 6,
		.panel_pt = 150,
		.x_label = x_label.text,
		.y_label = latency.axis,
		.x = x};
	for (size_t p = parts->n; p-- > 0;) { /* in the order of the stack, which also holds in a grey print */
		if (parts->seen[p]) {
			page.legend[page.n_legend++] = (struct legend_item){LEGEND_AREA, p, explained(parts->names[p])};
		}
	}
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		free(below);
		return FIGURE_FAILED;
	}
	struct panel panel = {
		.x_label = x_label, .y_label = quantity_axis(&latency), .y_max = parts->largest * latency.scale * 1.1};
	plot_panel(&plot, &panel);
	for (size_t i = 0; i < x->n; i++) {
		const struct estimate bar = estimate_at(parts->latencies, (size_t[AXIS_N]){[AXIS_X] = i});
		troubles_mark(&bar.troubles, (double)i + WIDTH / 2, bar.y.mean * latency.scale, STYLE_BLACK, &plot, &panel);
	}
	const char *comma = "plot ";
	const bool numbers = plot.panel_width / (double)x->n * WIDTH >= 18;
	size_t block = 0;
	for (size_t p = 0; p < parts->n; p++) {
		if (!parts->seen[p]) {
			continue;
		}
		block = PLOT_BLOCK(&plot, parts->names[p], NULL, "x", "from", "to");
		for (size_t i = 0; i < x->n; i++) {
			const double mean = isnan(mean_of(parts->latencies, i)) ? NAN
																	: mean_of(parts->values[p], i) * latency.scale;
			fprintf(plot.data, "%zu %.10g %.10g\n", i, below[i], below[i] + mean);
			below[i] += mean;
		}
		fprintf(plot.script,
			"%sdata index %zu using 1:3:($1-%g):($1+%g):2:3 with boxxyerror fc rgb colour(%zu) lw 0.5 fs solid 1 border rgb '#ffffff'",
			comma, block, WIDTH / 2, WIDTH / 2, plot_style(p));
		comma = ", \\\n\t";
		if (numbers) {
			fprintf(plot.script,
				"%s'' index %zu using 1:(($2+$3)/2):($3-$2 > %.6g ? shown($3-$2) : '') with labels tc rgb ink(%zu) font font_note",
				comma, block, parts->largest * latency.scale * NUMBER_PT / plot.page.panel_pt, plot_style(p));
		}
	}
	if (numbers && comma[0] == ',') { /* the last part ends at the sum */
		fprintf(plot.script,
			"%s'' index %zu using 1:3:(shown($3)) with labels offset 0, 0.6 tc rgb grey_dark font font_note", comma,
			block);
	}
	fprintf(plot.script, "\n");
	free(below);
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct parts parts = {.latencies = job_quantity(job, &latency_column)};
	if (!read_parts(&parts, job, error)) {
		return job_refuse_table(error, "the file has no table of paths (scenario: `record: [path]`)");
	}
	const double *set = parts.latencies->values;
	layout_init(&parts.layout, job->frame, &set, 1, job_kept_keys(job));
	layout_hide_latencies(&parts.layout, &latency_column);
	assign_keys(&parts, job);
	const enum figure_outcome outcome = job_fits(job, &parts.layout, false, error) ? draw_bars(&parts, job, error)
																				   : FIGURE_NOTHING;
	layout_free(&parts.layout);
	return outcome;
}

const struct figure_kind figure_path = {
	FIGURE("path", false),
	.summary = "composition of the mean latency (propagation, quorums, queues, ...), a bar for each group",
	.needs = "the table of paths (`record: [path]`)",
};
