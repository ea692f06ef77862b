/* influence: the sampled keys in the order of their influence on a KPI, a panel for each setting of the other keys. */
#include "figures/figure_job.h"
#include "base/for_python.h"
#include "statistics/influence.h"
#include "figures/layout/text_width.h"

#include <math.h>

#define PANELS_MAX 12
#define NAME_CHARACTERS 30
#define VISIBLE .005 /* of the longest bar */

struct bars {
	struct influence influence;
	struct layout layout;      /* its colours name the panels */
	size_t order[FACTORS_MAX]; /* of the keys in all panels: by the sum of their shares */
	char names[FACTORS_MAX][4 * NAME_CHARACTERS + 4];
	const char *whole[FACTORS_MAX];
	double largest; /* in per cent */
};

static void order_keys(struct bars *bars)
{
	const struct influence *influence = &bars->influence;
	double sums[FACTORS_MAX] = {0};
	for (size_t key = 0; key < influence->n_keys; key++) {
		for (size_t part = 0; part < influence->grouping.n_parts; part++) {
			const struct interval *total = &influence->of_part[part].indices.of_input[key].total;
			sums[key] += total->mean;
			bars->largest = fmax(bars->largest, 100 * total->high);
		}
		size_t at = key;
		for (; at > 0 && sums[bars->order[at - 1]] < sums[key]; at--) {
			bars->order[at] = bars->order[at - 1];
		}
		bars->order[at] = key;
	}
}

static void draw_panel(const struct bars *bars, size_t part, bool with_names, struct plot *plot)
{
	const struct ranking *ranking = &bars->influence.of_part[part];
	size_t n = bars->influence.n_keys;
	size_t block = PLOT_BLOCK(plot, NULL, NULL, "place", "share alone", "total share", "low (%)", "high (%)");
	fputs("unset grid\nset grid xtics back ls 22\nset ytics scale 0 (", plot->script);
	for (size_t i = 0; i < n; i++) {
		const struct sobol_index *index = &ranking->indices.of_input[bars->order[i]];
		double percent = ranking->refused == NULL ? 100 : (double)NAN;
		fprintf(plot->data, "%zu %.10g %.10g %.10g %.10g\n", n - 1 - i, percent * index->alone.mean,
			percent * index->total.mean, percent * index->total.low, percent * index->total.high);
		fputs(i > 0 ? ", " : "", plot->script);
		gnuplot_text(plot->script, with_names ? bars->names[bars->order[i]] : "", GNUPLOT_FORMAT);
		fprintf(plot->script, " %zu", n - 1 - i);
		script_name_place(plot, 'y', n - 1 - i, bars->whole[bars->order[i]]);
	}
	const struct axis *settings = &bars->layout.axes[AXIS_COLOUR];
	size_t style = plot_style(settings->styles[settings->of_row[bars->influence.grouping.part_row[part]]]);
	fprintf(plot->script,
		")\nplot data index %zu using 3:1:(0):3:($1-0.36):($1+0.36) with boxxyerror fc rgb colour(%zu) fs transparent solid "
		"%g noborder, \\\n"
		"\t'' index %zu using 2:1:(0):2:($1-0.36):($1+0.36) with boxxyerror fc rgb colour(%zu) fs solid 1 noborder, \\\n"
		"\t'' index %zu using 4:1:($5-$4):(0) with vectors nohead ls 21, \\\n"
		"\t'' index %zu using 5:1:(sprintf($3 < 9.95 ? '%%.1f' : '%%.0f', $3)) with labels left offset 0.4, 0 tc rgb grey_dark font "
		"font_note\n",
		block, style, PLOT_PALE, block, style, block, block);
}

static void write_caption(const struct bars *bars, char *out, size_t size)
{
	const struct influence *influence = &bars->influence;
	double unexplained = 0, together = 0;
	for (size_t part = 0; part < influence->grouping.n_parts; part++) {
		unexplained = fmax(unexplained, influence->of_part[part].indices.unexplained);
		for (size_t key = 0; key < influence->n_keys; key++) {
			const struct sobol_index *index = &influence->of_part[part].indices.of_input[key];
			together = fmax(together, 100 * (index->total.mean - index->alone.mean));
		}
	}
	snprintf(out, size,
		"Bars are Sobol indices from %zu points.%s Numbers and lines give the total index and its 95 %% CI. Unexplained variance: %s%.1f %%.",
		influence->grouping.n_levels,
		together > VISIBLE * bars->largest ? " Dark parts are main effects, and pale ones pairwise interactions." : "",
		influence->grouping.n_parts > 1 ? "up to " : "", 100 * unexplained);
	influence_doubts(influence, out, size);
}

static enum figure_outcome draw_bars(
	struct bars *bars, const struct quantity *kpi, struct figure_job *job, struct results_error *error)
{
	const struct influence *influence = &bars->influence;
	const struct axis *settings = &bars->layout.axes[AXIS_COLOUR];
	size_t n_parts = influence->grouping.n_parts, columns = grid_columns(n_parts);
	char title[200], caption[CAPTION_MAX];
	double longest = 0;
	for (size_t key = 0; key < influence->n_keys; key++) {
		bars->whole[key] = job_key_label(job, influence->keys[key], false).text;
		text_clean(bars->names[key], sizeof(bars->names[key]), bars->whole[key], NAME_CHARACTERS);
		longest = fmax(longest, text_pt(bars->names[key], 8));
	}
	order_keys(bars);
	snprintf(title, sizeof(title), "influence on %s", kpi->name);
	write_caption(bars, caption, sizeof(caption));
	struct page page = {.title = title,
		.caption = caption,
		.wide = n_parts > 1,
		.columns = columns,
		.n_panels = n_parts,
		.panel_pt = 14 * (double)influence->n_keys + 4,
		.left_pt = 16 + longest,
		.x_label = "share of the variance (%)",
		.panels = n_parts > 1 ? settings : NULL,
		.inner_x = true,
		.shared_y = true};
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	for (size_t part = 0; part < n_parts; part++) {
		plot_panel(&plot,
			&(struct panel){.column = part % columns,
				.row = part / columns,
				.title = settings->names[settings->of_row[influence->grouping.part_row[part]]],
				.x_label = {page.x_label, "%"},
				.x_max = 1.17 * fmax(bars->largest, 1),
				.y_min = -.6,
				.y_max = (double)influence->n_keys - .4});
		script_name_group(&plot, settings->names[settings->of_row[influence->grouping.part_row[part]]]);
		draw_panel(bars, part, plot.stacked || part % columns == 0, &plot);
	}
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	const char *kpi = job_sampled_kpi(job);
	const struct shown_kpi *shown = job_kpi(job, kpi);
	if (shown == NULL) {
		return job_refuse_kpi(kpi, error);
	}
	struct bars bars = {.largest = 0};
	enum figure_outcome outcome = FIGURE_NOTHING;
	if (influence_init(&bars.influence, job->frame, job_sampled_kpi(job), error)) {
		if (bars.influence.grouping.n_parts > PANELS_MAX) {
			job_refuse(
				error, FOR_CALLER("the figure would have more than 12 panels: use fewer runs ([[--where KEY=VALUE]])"));
		} else if (job_colour_parts(job, &bars.influence.grouping, shown->values, &bars.layout, error)) {
			outcome = draw_bars(&bars, &shown->quantity, job, error);
		}
		influence_finish(&bars.influence);
	}
	layout_free(&bars.layout);
	return outcome;
}

const struct figure_kind figure_influence = {
	FIGURE("influence", true),
	.summary = "the sampled keys, ranked by their share of a KPI's variance, with 95 % intervals",
	.needs = "a scenario with `sample`, or a table of points",
};
