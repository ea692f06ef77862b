/* limit: the runs of a search, with the limit of each setting. A search of the load shows the KPI against the throughput, and
 * any other search against its key. */
#include "base/for_python.h"
#include "base/list_search.h"
#include "base/memory.h"
#include "figures/figure_job.h"
#include "statistics/search_limits.h"

#include <math.h>
#include <stdlib.h>

#define LOGARITHMIC_FROM 20 /* the ratio of an axis's ends */
#define POINTER_PT 6.0      /* the height of a triangle above the panel */
#define COLLAPSED .7        /* of the throughput at a lower load */

struct limit_figure {
	struct limits limits;
	struct layout layout; /* a colour for each setting */
	double *x, *y;        /* by row, as shown; NaN: the run is not drawn */
	struct quantity kpi, throughput;
	bool by_throughput, has_bound;
	size_t n_collapsed;
	struct panel panel;
};

static size_t colour_of(const struct limit_figure *figure, size_t part)
{
	return figure->layout.axes[AXIS_COLOUR].of_row[figure->limits.grouping.part_row[part]];
}

static bool is_drawn(const struct limit_figure *figure, size_t row)
{
	return isfinite(figure->x[row]) && isfinite(figure->y[row]) && (!figure->panel.log_x || figure->x[row] > 0) &&
		(!figure->panel.log_y || figure->y[row] > 0);
}

struct centre {
	double x, y; /* NaN: there is none */
};

/* The centre of the markers of n runs. A row may be SIZE_MAX. */
static struct centre centre_of(const struct limit_figure *figure, const size_t *rows, size_t n)
{
	double *x = memory_zeroed(2 * n, sizeof(*x)), *y = x + n;
	size_t n_drawn = 0;
	for (size_t i = 0; i < n; i++) {
		if (rows[i] != SIZE_MAX && is_drawn(figure, rows[i])) {
			x[n_drawn] = figure->x[rows[i]];
			y[n_drawn++] = figure->y[rows[i]];
		}
	}
	const struct centre centre = {
		cell_of_values(NULL, x, n_drawn).estimate.mean, cell_of_values(NULL, y, n_drawn).estimate.mean};
	free(x);
	return centre;
}

static struct centre centre_at_limit(const struct limit_figure *figure, size_t part)
{
	const struct limit *limit = &figure->limits.of_part[part];
	return centre_of(figure, limit->rows, limit->value.n > 0 ? limit->n : 0);
}

/* Limits of one bound lie at one height, among the runs that found them. Each therefore has a triangle in its own row above
 * the panel, with a line down to these runs. */
static void point_to_limit(const struct limit_figure *figure, size_t part, struct plot *plot)
{
	const struct panel *panel = &figure->panel;
	const struct centre at = centre_at_limit(figure, part);
	const size_t style = plot_style(figure->layout.axes[AXIS_COLOUR].styles[colour_of(figure, part)]);
	const double row = 1 + POINTER_PT * ((double)(figure->limits.grouping.n_parts - part) - .5) / plot->page.panel_pt;
	if (at.x >= panel->x_min && at.x <= panel->x_max) {
		fprintf(plot->script,
			"set arrow from first %.10g, first %.10g to first %.10g, graph %.4f nohead back lw 0.6 lc rgb colour(%zu)\n"
			"set label '' at first %.10g, graph %.4f front point pt 11 ps 0.8 lc rgb colour(%zu)\n",
			at.x, fmin(fmax(at.y, panel->y_min), panel->y_max), at.x, row, style, at.x, row, style);
	}
}

/* Writes the blocks of a setting, and continues the command `plot`. */
static void draw_setting(const struct limit_figure *figure, const struct group *groups, size_t n, struct plot *plot)
{
	const struct limits *limits = &figure->limits;
	const struct axis *colours = &figure->layout.axes[AXIS_COLOUR];
	size_t part = groups->part, style = plot_style(colours->styles[colour_of(figure, part)]);
	struct centre *means = memory_zeroed(n, sizeof(*means)), at_limit = centre_at_limit(figure, part);
	size_t block = PLOT_BLOCK(
		plot, colours->names[colour_of(figure, part)], NULL, "x", "y", "does the run count?", "searched value");
	fputs("NaN NaN NaN NaN\n", plot->data); /* gnuplot does not count empty blocks */
	for (size_t i = 0; i < n; i++) {
		size_t *rows = memory_zeroed(groups[i].cell->n_replications, sizeof(*rows));
		for (size_t r = 0; r < groups[i].cell->n_replications; r++) {
			const size_t row = rows[r] = groups[i].cell->replications[r].row;
			if (!is_drawn(figure, row)) {
				continue;
			}
			fprintf(plot->data, "%.10g %.10g %d %.10g\n", figure->x[row], figure->y[row],
				limits->outcomes[row] == SEARCH_HOLDS, limits->values[row]);
		}
		means[i] = centre_of(figure, rows, groups[i].cell->n_replications);
		free(rows);
	}
	PLOT_BLOCK(plot, "the means at each searched value", NULL, "x", "y");
	fputs("NaN NaN\n", plot->data);
	double reached = -INFINITY;
	for (size_t i = 0; i < n; i++) {
		/* Beyond the capacity, the throughput may fall again. The line leaves out these runs, and does not turn back. */
		if (!isnan(means[i].x) && !(figure->by_throughput && limits->search.largest && means[i].x < reached)) {
			reached = means[i].x;
			fprintf(plot->data, "%.10g %.10g\n", means[i].x, means[i].y);
		}
	}
	free(means);
	PLOT_BLOCK(plot, "the mean of the runs at the limit", NULL, "x", "y");
	fprintf(plot->data, "%.10g %.10g\n", at_limit.x, at_limit.y);
	fprintf(plot->script,
		"data index %zu using 1:2 with lines ls %zu, \\\n"
		"\t'' index %zu using 1:($3 == 1 ? $2 : NaN) with points ls %zu, \\\n"
		"\t'' index %zu using 1:($3 == 0 ? $2 : NaN) with points pt 2 ps 0.7 lw 1.2 lc rgb colour(%zu)",
		block + 1, style, block, style, block, style);
}

/* "pbft: 4300/s (4210 to 4390)". */
static void name_limit(const struct limit_figure *figure, size_t part, char out[2 * LABEL_MAX])
{
	const struct limits *limits = &figure->limits;
	const struct limit *limit = &limits->of_part[part];
	const char *name = figure->layout.axes[AXIS_COLOUR].names[colour_of(figure, part)];
	struct unit_scale unit = unit_scale_of(limits->factor->unit, limit->value.mean, false);
	char mean[32], low[32], high[32];
	snprintf(out, 2 * LABEL_MAX, "%.90s: ", name[0] == '\0' ? "limit" : name);
	if (limit->value.n == 0) {
		bool above = isinf(limit->highest) && limit->highest > 0, below = isinf(limit->lowest) && limit->lowest < 0;
		static const char *const sides[] = {"above", "below", "below and above"};
		text_append(out, 2 * LABEL_MAX, "%s%s the range", limit->lowest == limit->highest ? "" : "partly ",
			sides[below + (below && above)]);
	} else {
		bool rate = strncmp(unit.unit, "1/", 2) == 0,
			 plain = rate || strcmp(unit.unit, "1") == 0 || unit.unit[0] == '\0';
		text_append(out, 2 * LABEL_MAX, "%s%s%s", digits_words(limit->value.mean * unit.scale, mean), plain ? "" : " ",
			unit.unit + (unit.unit[0] == '1'));
	}
	if (limit->value.low < limit->value.high) {
		text_append(out, 2 * LABEL_MAX, " (%s to %s)", digits_words(limit->value.low * unit.scale, low),
			digits_words(limit->value.high * unit.scale, high));
	}
	text_append(out, 2 * LABEL_MAX, "%s", limit->n_contradicting > 0 ? ", but the runs contradict each other" : "");
}

/* Far beyond the limit, the throughput can collapse. These runs would lead each curve back across the figure. */
static void leave_out_collapses(struct limit_figure *figure)
{
	const struct limits *limits = &figure->limits;
	const struct grouping *grouping = &limits->grouping;
	double best = 0;
	for (size_t i = 0; i < grouping->n; i++) {
		const struct group *group = &grouping->groups[i];
		best = i > 0 && group[-1].part == group->part ? best : 0;
		for (size_t r = 0; r < group->cell->n_replications; r++) {
			size_t row = group->cell->replications[r].row;
			if (limits->outcomes[row] == SEARCH_HOLDS) {
				best = fmax(best, figure->x[row]);
			} else if (figure->x[row] < COLLAPSED * best && is_drawn(figure, row)) {
				figure->x[row] = NAN;
				figure->n_collapsed++;
			}
		}
	}
}

/* Do the limits lie so far apart that a linear axis would hide the lowest? */
static bool limits_are_far_apart(const struct limits *limits)
{
	double low = INFINITY, high = 0;
	for (size_t part = 0; part < limits->grouping.n_parts; part++) {
		low = fmin(low, limits->of_part[part].value.mean);
		high = fmax(high, limits->of_part[part].value.mean);
	}
	return high > LOGARITHMIC_FROM / 2. * low;
}

struct extent {
	double low, positive, high;
};

static void extend(struct extent *extent, double value)
{
	extent->low = fmin(extent->low, value);
	extent->positive = value > 0 ? fmin(extent->positive, value) : extent->positive;
	extent->high = fmax(extent->high, value);
}

/* Sets the ends of an axis, and returns whether it is logarithmic. */
static bool set_axis(struct extent extent, unsigned asked, enum figure_axis axis, double *min, double *max)
{
	bool wide = extent.low > 0 && extent.high > LOGARITHMIC_FROM * extent.low;
	bool logarithmic = (asked == 0 ? wide : (asked & axis) != 0) && isfinite(extent.positive);
	*min = logarithmic ? extent.positive / 1.1 : fmin(0, extent.low);
	*max = extent.high > *min ? extent.high + .06 * fabs(extent.high) : *min + 1;
	return logarithmic;
}

static bool set_axes(struct limit_figure *figure, unsigned asked)
{
	struct extent x = {INFINITY, INFINITY, -INFINITY}, y = x;
	for (size_t row = 0; row < figure->limits.frame->n_rows; row++) {
		if (is_drawn(figure, row)) {
			extend(&x, figure->x[row]);
			extend(&y, figure->y[row]);
		}
	}
	if (x.low > x.high) {
		return false;
	}
	if (figure->has_bound) {
		extend(&y, figure->limits.search.condition.bound * figure->kpi.scale);
	}
	struct panel *panel = &figure->panel;
	panel->x_label = figure->by_throughput ? quantity_axis(&figure->throughput)
										   : factor_plain_axis(figure->limits.factor);
	panel->y_label = quantity_axis(&figure->kpi);
	panel->x_whole = !figure->by_throughput && x.high >= 2 && floor(x.high) == x.high;
	bool linear = figure->by_throughput && !limits_are_far_apart(&figure->limits);
	panel->log_x = set_axis(x, linear && asked == 0 ? FIGURE_LINEAR : asked, FIGURE_X, &panel->x_min, &panel->x_max);
	panel->log_y = set_axis(
		y, figure->kpi.share && asked == 0 ? FIGURE_LINEAR : asked, FIGURE_Y, &panel->y_min, &panel->y_max);
	return true;
}

static void write_caption(const struct limit_figure *figure, char *out, size_t size)
{
	const struct limits *limits = &figure->limits;
	struct replications n = {0, 0};
	size_t n_hidden = 0;
	for (size_t part = 0; part < limits->grouping.n_parts; part++) {
		replications_add(&n, limits->of_part[part].n);
	}
	for (size_t row = 0; row < limits->frame->n_rows; row++) {
		n_hidden += !is_drawn(figure, row);
	}
	char count[64];
	snprintf(out, size,
		"The legend gives the limit %s %s%s. Triangles point to the runs at the limit. Each marker is a run; crosses fail the condition%s%s.",
		n.most > 1 ? "as the mean over" : "from", replications_text(n, count), n.most > 1 ? " (95 % CI)" : "",
		figure->has_bound ? " (dashed)" : "", limits->watches_queue ? " or have a growing queue" : "");
	if (n_hidden > 0) {
		text_append(out, size, " The figure omits %zu run%s %swithout a value.", n_hidden, n_hidden == 1 ? "" : "s",
			figure->n_collapsed > 0 ? "with collapsed throughput or " : "");
	}
	char caveat[CAVEATS_BYTES];
	pivot_caveats(&limits->grouping.pivot, CAVEATS_OF_PARTS, out, size);
	if (pivot_main_caveat(&limits->grouping.pivot, CAVEATS_UNMARKED, caveat) != SIZE_MAX) {
		text_append(out, size, " %s", caveat);
	}
	text_append(out, size, "%s", limits_quorum_caveat(limits));
	if (limits->hidden_overload > 0) {
		text_append(
			out, size, " The runs are short, so the load at a limit may be %s.", limits_excess_words(limits).text);
	}
}

/* The words for a KPI whose label does not fit into the middle of a title; NULL: it does. */
static const char *title_words(const char *kpi)
{
	static const char *const words[][2] = {{"latency_p95_s", "latency (95th percentile)"},
		{"latency_p99_s", "latency (99th percentile)"}, {"commit_p99_s", "time until n-f commit (99th percentile)"}};
	return texts_look_up(words, sizeof(words) / sizeof(words[0]), kpi, NULL);
}

/* "highest arrival rate with mean latency below 1 s", "most attackers with completed runs". */
static void write_title(const struct limits *limits, char *out, size_t size)
{
	static const char *const ends[2][2] = {{"lowest", "highest"}, {"fewest", "most"}};
	static const char *const signs[2][2] = {{"above", "below"}, {"of at least", "of at most"}};
	const struct condition *condition = &limits->search.condition;
	const struct key_words *key = &limits->factor->words;
	snprintf(out, size, "%s %s with ", ends[key->one[0] != '\0'][limits->search.largest], key->prose);
	if (condition->sign[0] == '\0') {
		text_append(out, size, "%s runs", condition->name);
		return;
	}
	const struct column *column = frame_column(limits->frame, condition->name);
	const struct quantity kpi = frame_quantity(limits->frame, column, fabs(condition->bound));
	const char *words = given_name(limits->frame->given, column->name) == NULL ? title_words(column->name) : NULL;
	text_append(out, size, "%s", words != NULL ? words : kpi.name);
	const bool rate = strncmp(kpi.unit, "1/", 2) == 0;
	text_append(out, size, " %s %g%s%s", signs[condition->sign[1] == '='][condition->sign[0] == '<'],
		condition->bound * kpi.scale, rate || kpi.unit[0] == '\0' ? "" : " ", kpi.unit + rate);
}

static enum figure_outcome draw_figure(struct limit_figure *figure, struct figure_job *job, struct results_error *error)
{
	const struct limits *limits = &figure->limits;
	const struct grouping *grouping = &limits->grouping;
	char title[400], caption[CAPTION_MAX], names[LEGEND_MAX][2 * LABEL_MAX];
	const struct condition *condition = &limits->search.condition;
	write_title(limits, title, sizeof(title));
	write_caption(figure, caption, sizeof(caption));
	struct page page = {.title = title,
		.caption = caption,
		.panel_pt = 140,
		.top_pt = POINTER_PT * (double)grouping->n_parts,
		.y_label = axis_drawn(quantity_axis(&figure->kpi)),
		.legend_heading = figure->layout.axes[AXIS_COLOUR].heading};
	for (size_t part = 0; part < grouping->n_parts; part++) {
		name_limit(figure, part, names[part]);
		page.legend[page.n_legend++] = (struct legend_item){
			LEGEND_LINE, figure->layout.axes[AXIS_COLOUR].styles[colour_of(figure, part)], names[part]};
	}
	struct plot plot;
	if (!plot_begin(&plot, job->request, job->name, &page, error)) {
		return FIGURE_FAILED;
	}
	plot_panel(&plot, &figure->panel);
	double bound = condition->bound * figure->kpi.scale;
	if (figure->has_bound && bound >= figure->panel.y_min && bound <= figure->panel.y_max) {
		fprintf(plot.script, "set arrow from graph 0, first %.10g to graph 1, first %.10g nohead ls %d\n", bound, bound,
			PLOT_BOUND);
	}
	for (size_t part = 0; part < grouping->n_parts; part++) {
		point_to_limit(figure, part, &plot);
	}
	for (size_t i = 0, n; i < grouping->n; i += n) {
		n = grouping_part_size(grouping, i);
		fputs(i == 0 ? "plot " : ", \\\n\t", plot.script);
		draw_setting(figure, &grouping->groups[i], n, &plot);
	}
	fputc('\n', plot.script);
	return plot_end(&plot, error) ? FIGURE_DRAWN : FIGURE_FAILED;
}

/* Reads x and y. False: see `error`. */
static bool read_runs(struct limit_figure *figure, const struct figure_job *job, struct results_error *error)
{
	const struct limits *limits = &figure->limits;
	const struct condition *condition = &limits->search.condition;
	bool is_load = strncmp(limits->search.key, "workload.arrivals", 17) == 0 ||
		strcmp(limits->search.key, "workload.clients") == 0;
	const char *own = is_load && condition->sign[0] == '\0' ? "latency_p99_s" : condition->name;
	const char *kpi = job->request->kpi != NULL ? job->request->kpi : own;
	if (job->request->x != NULL && strcmp(job->request->x, limits->search.key) != 0) {
		return FAILURE(error,
			FOR_CALLER("[[--x]] must be the searched key, `%.100s`; for another key, use [[--kind line]]"),
			limits->search.key);
	}
	const struct shown_kpi *y = job_kpi(job, kpi);
	if (y == NULL) {
		job_refuse_kpi(kpi, error);
		return false;
	}
	figure->has_bound = condition->sign[0] != '\0' && strcmp(kpi, condition->name) == 0;
	figure->y = y->values;
	figure->kpi = y->quantity;
	const struct shown_kpi *x = is_load && job->request->x == NULL ? job_kpi(job, "steady_throughput_per_s") : NULL;
	figure->by_throughput = x != NULL;
	if (figure->by_throughput) {
		figure->throughput = frame_quantity(
			job->frame, frame_column(job->frame, "throughput_per_s"), 1 / x->quantity.scale);
		quantity_follow(&figure->throughput, job->request->x_label);
	}
	figure->x = (x != NULL ? x : job_quantity(job, y->column))->values;
	for (size_t row = 0; row < job->frame->n_rows; row++) {
		figure->x[row] = figure->by_throughput ? figure->x[row] * figure->throughput.scale
											   : limits->values[row] * limits->factor->scale;
		figure->y[row] *= figure->kpi.scale;
	}
	if (figure->by_throughput && limits->search.largest) {
		leave_out_collapses(figure);
	}
	if (!set_axes(figure, job->request->logarithmic)) {
		job_refuse_kpi(kpi, error);
		return false;
	}
	return true;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	const struct figures_request *request = job->request;
	struct limit_figure figure = {.x = NULL};
	if (!limits_init(&figure.limits, job->frame, request->where, request->n_where, error)) {
		return FIGURE_NOTHING;
	}
	enum figure_outcome outcome = FIGURE_NOTHING;
	if (read_runs(&figure, job, error) &&
		job_colour_parts(job, &figure.limits.grouping, figure.y, &figure.layout, error)) {
		outcome = draw_figure(&figure, job, error);
	}
	layout_free(&figure.layout);
	limits_finish(&figure.limits);
	return outcome;
}

const struct figure_kind figure_limit = {
	FIGURE("limit", true),
	.summary =
		"the runs of a search and their limits: the KPI against the throughput or, with --x, against the searched key",
	.needs = "a scenario with `search`",
	.logarithms = FIGURE_X | FIGURE_Y,
};
