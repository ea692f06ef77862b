/* pareto: latency against throughput, a curve for each group along the offered rate, with the Pareto front and a ring at the
 * knee of each curve. */
#include "figures/layout/curves.h"

#include "base/for_python.h"

#include <math.h>
#include <string.h>

#define LISTED_MAX 8
#define SERVED .95 /* of the rate, at a ring */
#define STYLE_RING 24
#define STYLE_FRONT 25

struct pareto {
	struct shown_kpi *items, *means; /* number of items in a run, and their mean latency; NULL: unknown */
	struct curves *curves;           /* its KPIs are the latency and the throughput */
	bool by_rate;                    /* curves run along the rate of arrivals, and have knees */
	bool unsaturated;                /* some curve has no ring, since it serves the highest rate */
	bool too_short;                  /* some curve has no ring, since its runs end with many items in flight */
};

/* The throughput of the i-th point while items arrived. The time until the last answer would lower it in short runs. */
static double served(const struct pareto *pareto, const struct curve *curve, size_t i)
{
	double x = curve->points[i].x;
	if (pareto->items == NULL || pareto->means == NULL) {
		return x;
	}
	double items = curve_estimate(curve, pareto->items, i).y.mean / pareto->items->quantity.scale;
	double latency = curve_estimate(curve, pareto->means, i).y.mean / pareto->means->quantity.scale;
	double rest = 1 - x * latency / items;
	return items > 0 && rest > 0 ? x / rest : x;
}

/* The highest rate with at least 95 % throughput, as drawn, and at most twice the lowest latency. None if a higher rate may
 * be served as well: it was not run, has this throughput but no latency, or lacks only the items that were in flight at the
 * end. */
static size_t knee(struct pareto *pareto, const struct curve *curve)
{
	if (!pareto->by_rate || (pareto->curves->job->request->without & FIGURE_RINGS) != 0) {
		return SIZE_MAX;
	}
	double least = INFINITY;
	for (size_t i = 0; i < curve->n; i++) {
		least = curve->points[i].y.n > 0 && !curve->points[i].cut_short ? fmin(least, curve->points[i].y.mean) : least;
	}
	for (size_t i = curve->n; i-- > 0;) { /* rates ascend */
		const struct point *point = &curve->points[i];
		const double needed = SERVED * layout_x_number(&pareto->curves->layout, i);
		const bool soon = point->y.n > 0 && point->y.mean <= 2 * least;
		if (point->x >= needed && soon && i + 1 == curve->n) {
			pareto->unsaturated = true;
			break;
		}
		if (point->x >= needed && (soon || point->y.n == 0)) {
			return soon ? i : SIZE_MAX;
		}
		if (soon && served(pareto, curve, i) >= needed) {
			pareto->too_short = true;
			break;
		}
	}
	return SIZE_MAX;
}

static void make_points(struct pareto *pareto)
{
	struct curves *curves = pareto->curves;
	if (pareto->items != NULL && pareto->means != NULL) {
		layout_measure(&curves->layout, pareto->items);
		layout_measure(&curves->layout, pareto->means);
	}
	kpis_share_settings(curves->kpis[0], curves->kpis[1]);
	curves->counts_attackers = false;
	curves_fill(curves, curves->kpis[1]);
	curves_measure(curves);
}

/* Is a point on the Pareto front of a panel's n curves? A latency of only the answered items is not compared. */
static bool is_on_front(const struct point *point, const struct curve *curves, size_t n)
{
	bool is = point->y.n > 0 && !point->cut_short;
	for (const struct curve *curve = curves; curve < curves + n && is; curve++) {
		for (const struct point *other = curve->points; other < curve->points + curve->n && is; other++) {
			const bool as_good = other->y.n > 0 && !other->cut_short && other->x >= point->x &&
				other->y.mean <= point->y.mean;
			is = !as_good || (other->x == point->x && other->y.mean == point->y.mean);
		}
	}
	return is;
}

static void mark_point(const struct point *point, int style, const struct panel *panel, struct plot *plot)
{
	if (point->x >= panel->x_min && point->x <= panel->x_max && point->y.mean >= panel->y_min &&
		point->y.mean <= panel->y_max) {
		fprintf(plot->script, "set label '' at %.10g, %.10g back point ls %d\n", point->x, point->y.mean, style);
	}
}

static void draw_front(const void *of, size_t p, struct plot *plot, const struct panel *panel)
{
	const struct curves *curves = of;
	size_t n_colours = curves->layout.axes[AXIS_COLOUR].n;
	const struct curve *all = &curves->all[p * n_colours];
	for (size_t c = 0; c < n_colours; c++) {
		for (size_t i = 0; i < all[c].n; i++) {
			if ((curves->job->request->without & FIGURE_FRONT) == 0 && is_on_front(&all[c].points[i], all, n_colours)) {
				mark_point(&all[c].points[i], STYLE_FRONT, panel, plot);
			}
			if (i == all[c].ring) {
				mark_point(&all[c].points[i], STYLE_RING, panel, plot);
			}
		}
	}
}

/* Finds the knees, and lists them in the caption. Is there a ring? */
static bool describe_knees(struct pareto *pareto)
{
	struct curves *curves = pareto->curves;
	size_t n = 0;
	for (size_t i = 0; i < curves->n_curves; i++) {
		curves->all[i].ring = knee(pareto, &curves->all[i]);
		if (curves->all[i].ring == SIZE_MAX || n++ >= LISTED_MAX) {
			continue;
		}
		curves_caption_add(curves, "%s",
			n == 1 ? " Rings mark the highest load with 95 % served and at most twice the lowest latency: " : "");
		curves_caption_item(curves, i, n == 1);
		char rate[LABEL_MAX];
		curves_caption_add(curves, "%s", rate_words(layout_x_number(&curves->layout, curves->all[i].ring), rate));
	}
	if (n > 0) {
		curves_caption_add(curves, "%s", n > LISTED_MAX ? ". The other rings are not listed." : ".");
	}
	if (pareto->unsaturated) {
		curves_caption_add(curves, " Curves that never saturate have no ring.");
	}
	if (pareto->too_short) {
		curves_caption_add(curves,
			" Curves have no ring if items in flight at the end lower their throughput by over 5 %%: set `warmup`.");
	}
	return n > 0;
}

static enum figure_outcome draw_curves(struct pareto *pareto, unsigned logarithmic, struct results_error *error)
{
	struct curves *curves = pareto->curves;
	bool log_x = (logarithmic & FIGURE_X) != 0, log_y = (logarithmic & FIGURE_Y) != 0;
	double low = INFINITY, high = 0;
	make_points(pareto);
	for (size_t i = 0; i < curves->n_curves; i++) {
		for (size_t k = 0; k < curves->all[i].n; k++) {
			const struct point *point = &curves->all[i].points[k];
			low = point->y.n > 0 ? fmin(low, point->x) : low;
			high = point->y.n > 0 ? fmax(high, point->x) : high;
		}
	}
	if ((log_x && !(low > 0)) || (log_y && !isfinite(curves->reach[0].positive))) {
		return job_refuse(error, "a logarithmic axis cannot show values of 0 or less");
	}
	curves_caption(curves, "Curves are means over", "95 % CIs of the latency");
	curves_caption_add(curves, " Each curve varies the %s.", curves->job->frame->factors[curves->x].bare);
	const bool rings = describe_knees(pareto), has_front = (curves->job->request->without & FIGURE_FRONT) == 0;
	struct curves_drawing drawing = {.title = "latency against throughput",
		.style = "lines",
		.cut = true,
		.behind = draw_front,
		.panels = {{.x_label = quantity_axis(&curves->kpis[1]->quantity),
			.x_min = log_x ? low / 1.1 : 0,
			.x_max = high * 1.05,
			.log_x = log_x,
			.log_y = log_y}}};
	drawing.more[0] = (struct legend_item){LEGEND_POINT, STYLE_FRONT, has_front ? "Pareto front" : NULL};
	drawing.more[1] = (struct legend_item){LEGEND_POINT, STYLE_RING, rings ? "knee" : NULL};
	curves_along_y(curves, 0, &curves->kpis[0]->quantity, &drawing.panels[0]);
	return curves_draw(curves, &drawing, curves, error);
}

/* Chooses the swept rate of arrivals unless --x names another key. */
static bool choose_rate(struct pareto *pareto, struct results_error *error)
{
	struct curves *curves = pareto->curves;
	const struct figure_job *job = curves->job;
	for (size_t f = 0; f < job->frame->n_factors && job->request->x == NULL; f++) {
		if (strcmp(job->frame->factors[f].key, "workload.arrivals.rate") == 0 && (int)f != job->by) {
			curves->x = (int)f;
		}
	}
	bool found = curves->x >= 0 || curves_choose_x(curves, error);
	/* Delays and faults are no trade-off, since both KPIs get worse. */
	const char *key = found ? job->frame->factors[curves->x].key : "";
	if (found && job->request->kind == NULL && strncmp(key, "workload.", 9) != 0 && strncmp(key, "protocol.", 9) != 0) {
		return FAILURE(error,
			FOR_CALLER(
				"neither the load nor a setting of the protocol is swept; [[--kind pareto]] draws the figure along other swept "
				"numbers"));
	}
	pareto->by_rate = found && strcmp(job->frame->factors[curves->x].key, "workload.arrivals.rate") == 0;
	return found;
}

/* After a warm-up, the items in flight at its end make up for those at the end of the run. */
static const char *throughput_kpi(const struct frame *frame)
{
	const bool steady = frame_highest(frame, "steady_throughput_per_s") >= 0 && frame_lowest(frame, "warmup_s") > 0;
	return steady ? "steady_throughput_per_s" : "throughput_per_s";
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct pareto pareto = {.curves = job->curves};
	const char *asked = job->request->kpi;
	const char *kpi = asked != NULL ? asked : "latency_p99_s", *throughput = throughput_kpi(job->frame);
	struct shown_kpi **kpis = pareto.curves->kpis;
	kpis[0] = job_kpi(job, kpi);
	kpis[1] = job_kpi(job, throughput);
	if (kpis[0] == NULL || kpis[1] == NULL) {
		return job_refuse_kpi(kpis[0] == NULL ? kpi : throughput, error);
	}
	if (!choose_rate(&pareto, error)) {
		return FIGURE_NOTHING;
	}
	quantity_follow(&kpis[1]->quantity, job->request->x_label);
	pareto.items = strcmp(throughput, "throughput_per_s") == 0 ? job_kpi(job, "items") : NULL;
	pareto.means = job_kpi(job, "latency_mean_s");
	return curves_place(job->curves, 1, error) ? draw_curves(&pareto, job->request->logarithmic, error)
											   : FIGURE_NOTHING;
}

const struct figure_kind figure_pareto = {
	FIGURE("pareto", true),
	.summary = "latency (or --kpi) against throughput along a swept rate, with the Pareto front and the knees",
	.needs = "a swept number with at least three values; knees need a sweep of workload.arrivals.rate",
	.logarithms = FIGURE_X | FIGURE_Y,
};
