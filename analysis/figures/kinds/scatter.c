/* scatter: a KPI against each of the numbers that vary together, a marker for each point. */
#include "figures/figure_job.h"
#include "runs/study_keys.h"
#include "statistics/influence.h"

#include <math.h>
#include <stdlib.h>

#define PANELS_MAX 16
#define LOGARITHMIC_FROM 30 /* the ratio of the largest and the smallest KPI */

struct scatter {
	struct quantity quantity;
	size_t n_keys, keys[FACTORS_MAX]; /* the factor of each panel */
	bool ranked;                      /* by their influence */
	struct grouping grouping;         /* its groups are the points */
	struct layout layout;
};

static double number_at(const struct factor *factor, size_t level)
{
	return strtod(factor->levels[level], NULL) * factor->scale;
}

/* The keys of --x, or those that vary together in the order of their estimated influence, or else the first number. */
static void choose_keys(struct scatter *scatter, const struct figure_job *job)
{
	const struct frame *frame = job->frame;
	struct influence influence;
	struct results_error ignored;
	if (job->request->x == NULL && influence_init(&influence, frame, job_sampled_kpi(job), &ignored)) {
		scatter->ranked = influence.grouping.n_parts == 1;
		for (size_t i = 0; i < influence.n_keys && scatter->ranked; i++) {
			scatter->keys[scatter->n_keys] = influence.keys[influence.of_part->order[i]];
			scatter->n_keys += frame->factors[scatter->keys[scatter->n_keys]].ascends;
		}
		influence_finish(&influence);
	}
	uint64_t zipped = frame_zipped_keys(frame);
	for (size_t f = 0; f < frame->n_factors && !scatter->ranked; f++) {
		bool own = zipped == 0 ? scatter->n_keys == 0 : (zipped >> f & 1) != 0;
		bool wanted = job->request->x == NULL ? own : (int)f == frame_factor(frame, job->request->x);
		if (wanted && frame->factors[f].ascends && frame->factors[f].n_levels > 1) {
			scatter->keys[scatter->n_keys++] = f;
		}
	}
}

/* The axis is logarithmic if the middle value is nearer to the geometric mean of the ends, as with `scale: log`. */
static void set_x(const struct factor *factor, unsigned asked, struct panel *panel)
{
	double low = number_at(factor, 0), high = number_at(factor, factor->n_levels - 1);
	double middle = number_at(factor, factor->n_levels / 2);
	bool crowded = low > 0 && high >= 8 * low && fabs(middle - sqrt(low * high)) < fabs(middle - (low + high) / 2);
	panel->log_x = low > 0 && (asked == 0 ? crowded : (asked & FIGURE_X) != 0);
	panel->x_min = panel->log_x ? low / pow(high / low, .06) : low - .06 * (high - low);
	panel->x_max = panel->log_x ? high * pow(high / low, .06) : high + .06 * (high - low);
	panel->x_whole = floor(low) == low && floor(middle) == middle && floor(high) == high;
}

/* Returns the number of points with a value. */
static size_t set_y(const struct scatter *scatter, unsigned asked, struct panel *panel)
{
	double low = INFINITY, high = -INFINITY;
	size_t n = 0;
	for (size_t i = 0; i < scatter->grouping.n; i++) {
		double y = scatter->grouping.groups[i].cell->estimate.mean;
		if (scatter->grouping.groups[i].cell->worst != WORST_UNBOUNDED) {
			low = fmin(low, y * scatter->quantity.scale);
			high = fmax(high, y * scatter->quantity.scale);
		}
		n += !isnan(y);
	}
	low = low > high ? 0 : low;
	panel->log_y = low > 0 && (asked == 0 ? high > LOGARITHMIC_FROM * low : (asked & FIGURE_Y) != 0);
	panel->y_min = panel->log_y ? low : fmin(0, 1.05 * low);
	panel->y_max = high > panel->y_min ? high + .05 * fabs(high) : panel->y_min + 1;
	return n;
}

/* A narrow panel has room only for the powers of ten or, if these are few, also for three times them. */
static void thin_tics(const struct panel *panel, FILE *script)
{
	double first = ceil(log10(panel->x_min)), last = floor(log10(panel->x_max)), step = ceil((last - first + 1) / 4);
	const char *joint = "set xtics (";
	for (double exponent = first - (last == first); exponent <= last; exponent += step) {
		fprintf(script, "%s%.10g", joint, pow(10, exponent));
		joint = ", ";
		if (last == first) {
			fprintf(script, ", %.10g", 3 * pow(10, exponent));
		}
	}
	fputs(")\n", script);
}

static void draw_points(const struct scatter *scatter, const struct factor *factor, struct plot *plot)
{
	const struct grouping *grouping = &scatter->grouping;
	const struct axis *colours = &scatter->layout.axes[AXIS_COLOUR];
	for (size_t first = 0, n; first < grouping->n; first += n) {
		n = grouping_part_size(grouping, first);
		size_t colour = colours->of_row[grouping->part_row[grouping->groups[first].part]];
		size_t block = PLOT_BLOCK(plot, NULL, colours->names[colour], factor->label, scatter->quantity.name);
		for (const struct group *point = grouping->groups + first; point < grouping->groups + first + n; point++) {
			fprintf(plot->data, "%.10g %.10g\n", number_at(factor, factor->of_row[point->cell->row]),
				point->cell->estimate.mean * scatter->quantity.scale);
		}
		fprintf(plot->script, "%sdata index %zu using 1:2 with points ls %zu ps %g", first == 0 ? "plot " : ", \\\n\t",
			block, plot_style(colours->styles[colour]), grouping->n > 100 ? .2 : .35);
	}
	fputc('\n', plot->script);
}

static enum figure_outcome draw_panels(
	const struct scatter *scatter, struct figure_job *job, struct results_error *error)
{
	size_t n_panels = scatter->n_keys < PANELS_MAX ? scatter->n_keys : PANELS_MAX;
	size_t columns = n_panels > 6 && n_panels != 9 ? 4 : grid_columns(n_panels);
	struct panel panel = {.y_label = quantity_axis(&scatter->quantity)};
	size_t n_points = set_y(scatter, job->request->logarithmic, &panel);
	char title[LABEL_MAX + 32], caption[CAPTION_MAX];
	snprintf(title, sizeof(title),
		job->frame->searched != NULL ? "%s at the swept settings" : "%s at the sampled settings",
		scatter->quantity.name);
	snprintf(caption, sizeof(caption), "Each marker is one of %zu points, with its mean over the replications.%s%s",
		n_points, scatter->ranked ? " The keys are in the order of their estimated influence." : "",
		(scatter->grouping.key_bits & (scatter->grouping.key_bits - 1)) != 0 ? " Other keys vary from point to point."
																			 : "");
	if (n_panels < scatter->n_keys) {
		text_append(caption, sizeof(caption), " %zu more keys are not shown.", scatter->n_keys - n_panels);
	}
	layout_describe_runs(&scatter->layout, false, caption, sizeof(caption));
	struct page page = {.title = title,
		.caption = caption,
		.wide = n_panels > 1,
		.columns = columns,
		.n_panels = n_panels,
		.panel_pt = n_panels > 2 ? 90 : 130,
		.x_label = "",
		.y_label = axis_drawn(panel.y_label),
		.inner_x = true,
		.shared_y = true};
	for (size_t i = 0; i < n_panels; i++) {
		const char *label = job_key_label(job, scatter->keys[i], true).text;
		page.x_label = text_columns(label) > text_columns(page.x_label) ? label : page.x_label;
	}
	const struct axis *colours = &scatter->layout.axes[AXIS_COLOUR];
	page.legend_heading = colours->heading;
	for (size_t i = 0; colours->n > 1 && i < colours->n; i++) {
		page.legend[page.n_legend++] = (struct legend_item){
			LEGEND_POINT, plot_style(colours->styles[i]), colours->names[i]};
	}
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t i = 0; i < n_panels; i++) {
		const struct factor *factor = &job->frame->factors[scatter->keys[i]];
		struct panel own = panel;
		own.column = i % columns;
		own.row = i / columns;
		own.x_label = job_key_label(job, scatter->keys[i], true);
		set_x(factor, job->request->logarithmic, &own);
		fputs("unset logscale x\n", plot.script);
		plot_panel(&plot, &own);
		if (own.log_x && own.x_max >= 10 * own.x_min && columns > 2) {
			thin_tics(&own, plot.script);
		}
		for (size_t k = 0; k < scatter->grouping.n; k++) {
			const struct pivot_cell *cell = scatter->grouping.groups[k].cell;
			const struct estimate point = estimate_of(cell, scatter->quantity.scale);
			troubles_mark(&point.troubles, number_at(factor, factor->of_row[cell->row]), point.y.mean,
				plot_style(colours->styles[colours->of_row[cell->row]]), &plot, &own);
		}
		draw_points(scatter, factor, &plot);
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	const char *kpi = job_sampled_kpi(job), *x = job->request->x;
	struct scatter scatter = {.n_keys = 0};
	if (x != NULL && frame_factor(job->frame, x) < 0) {
		return job_refuse_key(job->frame, x, error);
	}
	struct shown_kpi *shown = job_kpi(job, kpi);
	if (shown == NULL) {
		return job_refuse_kpi(kpi, error);
	}
	scatter.quantity = shown->quantity;
	choose_keys(&scatter, job);
	enum figure_outcome outcome = FIGURE_NOTHING;
	if (scatter.n_keys == 0) {
		job_refuse(error, "the key along x must be swept over at least two numbers");
	} else {
		grouping_init(
			&scatter.grouping, &(struct pivot_request){job->frame, .kpi = job_sampled_kpi(job)}, scatter.keys[0], true);
		if (job_colour_parts(job, &scatter.grouping, shown->values, &scatter.layout, error)) {
			scatter.layout.request = scatter.grouping.pivot.request; /* a cell for each point */
			layout_show(&scatter.layout, shown);
			outcome = draw_panels(&scatter, job, error);
		}
		grouping_finish(&scatter.grouping);
	}
	layout_free(&scatter.layout);
	return outcome;
}

const struct figure_kind figure_scatter = {
	FIGURE("scatter", true),
	.summary = "one KPI against each sampled or zipped number (or --x), a marker for each point",
	.needs = "a swept key with numbers as values",
	.logarithms = FIGURE_X | FIGURE_Y,
};
