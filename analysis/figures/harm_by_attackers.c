/* severity: corrupted decisions and unsafe runs against the number of attackers, with the f of each protocol. */
#include "curves.h"
#include "base/memory.h"
#include "base/sort_order.h"
#include "gnuplot_text.h"
#include "point_estimate.h"
#include "runs/study_keys.h"
#include "text_width.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define KPIS_MAX 2
#define BOUNDS_MAX 4 /* lines of f in a panel */
#define BOUND_ROW_PT 7.5

/* The f that some protocols of a panel share. */
struct bound {
	double f;
	bool crashes_only;
	const char *protocols[2]; /* the first ones */
	size_t n_protocols;       /* 3: more than two */
};

struct severity {
	struct quantity quantities[KPIS_MAX], attacker, tolerated;
	double *values[KPIS_MAX], *attackers, *tolerates;
	size_t n_kpis; /* a row of panels each */
	bool merged;   /* several attacks have the same number of attackers */
	struct curves curves;
};

static int by_attackers(const void *left, const void *right)
{
	const struct point *a = left, *b = right;
	const double a_mean = a->y.n > 0 ? a->y.mean : -INFINITY, b_mean = b->y.n > 0 ? b->y.mean : -INFINITY;
	return a->x != b->x ? ORDER(a->x, b->x) : ORDER(a_mean, b_mean);
}

/* Different attacks with one number of attackers are no course of a curve: keeps the last, which is the highest. */
static void keep_highest(struct severity *severity, struct curve *curve)
{
	size_t n = 0;
	for (size_t i = 0; i < curve->n; i++) {
		if (i + 1 == curve->n || curve->points[i + 1].x != curve->points[i].x) {
			curve->points[n++] = curve->points[i];
		}
	}
	severity->merged = severity->merged || n < curve->n;
	curve->n = n;
}

static void points(void *of, size_t row, struct curve *curve)
{
	struct severity *severity = of;
	const struct layout *layout = &severity->curves.layout;
	for (size_t i = 0; i < layout->axes[AXIS_X].n; i++) {
		struct interval attackers = curve_mean_at(curve, layout, severity->attackers, &severity->attacker, i);
		if (attackers.n > 0) {
			curve_add_mean(curve, attackers.mean, layout, severity->values[row], &severity->quantities[row], i);
		}
	}
	if (curve->n > 1) { /* whole attacks may be swept in any order */
		sort_stable(curve->points, curve->n, sizeof(*curve->points), by_attackers);
	}
	if (severity->curves.x == frame_factor(layout->frame, "attacks")) {
		keep_highest(severity, curve);
	}
}

/* The bound of each curve of a panel whose runs all have the same protocol and the same f; else f is NaN. */
static void bounds_of_curves(const struct severity *severity, size_t panel, struct bound of_colour[LEGEND_MAX])
{
	const struct layout *layout = &severity->curves.layout;
	assert(layout->axes[AXIS_COLOUR].n <= LEGEND_MAX);
	for (size_t row = 0; row < layout->frame->n_rows && severity->tolerates != NULL; row++) {
		const double f = severity->tolerates[row];
		if (!layout->used[row] || layout->axes[AXIS_PANEL].of_row[row] != panel || isnan(f)) {
			continue;
		}
		struct bound *bound = &of_colour[layout->axes[AXIS_COLOUR].of_row[row]];
		const char *protocol = frame_setting(layout->frame, row, "traits.name");
		if (bound->n_protocols == 0) {
			*bound = (struct bound){
				f, frame_has_fact(layout->frame, row, "protocol", FACT_ONLY_CRASHES), {protocol}, 1};
		} else if (bound->f != f || strcmp(bound->protocols[0], protocol) != 0) {
			bound->f = NAN;
		}
	}
}

/* Writes the distinct bounds above 0 of a panel, and returns their number. Too many for their labels are none. */
static size_t find_bounds(const struct severity *severity, size_t panel, struct bound bounds[LEGEND_MAX])
{
	struct bound of_colour[LEGEND_MAX] = {{0}};
	size_t n = 0;
	bounds_of_curves(severity, panel, of_colour);
	for (const struct bound *own = of_colour; own < of_colour + LEGEND_MAX; own++) {
		if (!(own->f > 0)) {
			continue;
		}
		struct bound *same = bounds;
		while (same < bounds + n && (same->f != own->f || same->crashes_only != own->crashes_only)) {
			same++;
		}
		if (same == bounds + n) {
			bounds[n++] = *own;
		} else if (strcmp(same->protocols[0], own->protocols[0]) == 0) {
			continue;
		} else if (same->n_protocols == 1) {
			same->protocols[same->n_protocols++] = own->protocols[0];
		} else if (strcmp(same->protocols[1], own->protocols[0]) != 0) {
			same->n_protocols = 3;
		}
	}
	return n <= BOUNDS_MAX ? n : 0;
}

/* The paper's name of a protocol, if it is swept and has one. */
static const char *protocol_name(const struct frame *frame, const char *protocol)
{
	const int f = frame_factor(frame, "protocol");
	const struct factor *factor = f < 0 ? NULL : &frame->factors[f];
	for (size_t level = 0; factor != NULL && factor->given != NULL && level < factor->n_levels; level++) {
		if (factor->given[level] != NULL && strcmp(factor->levels[level], protocol) == 0) {
			return factor->given[level];
		}
	}
	return protocol;
}

/* Draws a line with a label such as "raft: f = 4 crashes", in its own row above the panel. */
static void draw_bound(
	const struct frame *frame, const struct bound *bound, size_t row, struct plot *plot, const struct panel *panel)
{
	char text[3 * LABEL_MAX] = "", clean[3 * LABEL_MAX];
	for (size_t i = 0; i < bound->n_protocols; i++) {
		list_append(
			text, sizeof(text), i < 2 ? protocol_name(frame, bound->protocols[i]) : "others", i, bound->n_protocols);
	}
	text_clean(clean, sizeof(clean), text, LEVEL_NAMED);
	const char *crashes = bound->f == 1 ? " crash" : " crashes";
	text_append(
		clean, sizeof(clean), "%sf = %g%s", clean[0] != '\0' ? ": " : "", bound->f, bound->crashes_only ? crashes : "");
	const double place = (bound->f - panel->x_min) / (panel->x_max - panel->x_min);
	const double overhang_pt = text_pt(clean, NOTE_PT) / 2 - fmin(place, 1 - place) * plot->panel_width;
	const double shift = fmax(0, overhang_pt) / plot->panel_width; /* keeps the label above its panel */
	fprintf(plot->script, "set arrow from first %.10g, graph 0 to first %.10g, graph 1 nohead back ls %d\nset label ",
		bound->f, bound->f, STYLE_GUIDE);
	gnuplot_text(plot->script, clean, GNUPLOT_LABEL);
	fprintf(plot->script,
		" at graph %.4f, graph 1 center offset screen 0, screen %.4f tc rgb grey_note font font_note\n",
		place < .5 ? place + shift : place - shift, ((double)row + .7) * BOUND_ROW_PT / plot->height);
}

/* The number of liars that the aggregator tolerates if it is the same for all runs of a curve; else NaN. */
static double borne(const struct severity *severity, const struct curve *curve)
{
	const struct layout *layout = &severity->curves.layout;
	double most = NAN;
	for (size_t i = 0; i < layout->axes[AXIS_X].n; i++) {
		size_t place[AXIS_N] = {
			[AXIS_X] = i, [AXIS_COLOUR] = curve->colour, [AXIS_TINT] = SIZE_MAX, [AXIS_PANEL] = curve->panel};
		double here = layout_theory(layout, &severity->curves.theories, place);
		if (isnan(here) || (i > 0 && here != most)) {
			return NAN;
		}
		most = here;
	}
	return most;
}

/* Marks f, and in panels with decisions the number that the aggregator tolerates. */
static void draw_f(const void *of, size_t p, struct plot *plot, const struct panel *panel)
{
	const struct severity *severity = of;
	const struct quantity *first = &severity->quantities[0];
	bool decisions = panel->y_label == first->axis && (first->of == NULL || strcmp(first->of, SHARE_OF_RUNS) != 0);
	const struct axis *colours = &severity->curves.layout.axes[AXIS_COLOUR];
	size_t n_colours = colours->n;
	struct bound bounds[LEGEND_MAX];
	for (size_t i = 0, row = 0, n = find_bounds(severity, p, bounds); i < n; i++) {
		if (bounds[i].f >= panel->x_min && bounds[i].f <= panel->x_max) {
			draw_bound(severity->curves.job->frame, &bounds[i], row++, plot, panel);
		}
	}
	for (size_t c = 0; c < n_colours; c++) {
		double most = borne(severity, &severity->curves.all[p * n_colours + c]);
		if (decisions && !isnan(most)) {
			fprintf(plot->script,
				"set arrow from first %.10g, graph 0 to first %.10g, graph 1 nohead back lw %d lc rgb " THEORY_COLOUR
				"\n",
				most, most, THEORY_WIDTH, plot_style(colours->styles[c]));
		}
	}
}

static enum figure_outcome draw_curves(struct severity *severity, struct results_error *error)
{
	struct curves *curves = &severity->curves;
	double most = 0;
	bool has_course = false;
	for (size_t i = 0; i < curves->n_curves; i++) {
		has_course = has_course || curves->all[i].n > 2;
		for (size_t k = 0; k < curves->all[i].n; k++) {
			most = fmax(most, curves->all[i].points[k].x);
		}
	}
	if (most == 0) {
		return job_refuse(error, "no run has an attacker");
	}
	if (severity->merged && !has_course && curves->job->request->kind == NULL) {
		return job_refuse(error, "the swept attacks have fewer than three numbers of attackers");
	}
	char many[400];
	size_t n_label_rows = 0;
	bool crashes = false;
	for (size_t p = 0; p < curves->layout.axes[AXIS_PANEL].n; p++) {
		struct bound bounds[LEGEND_MAX];
		size_t n_drawn = 0;
		for (size_t i = 0, n = find_bounds(severity, p, bounds); i < n; i++) {
			n_drawn += bounds[i].f <= most;
			crashes |= bounds[i].f <= most && bounds[i].crashes_only;
		}
		n_label_rows = n_drawn > n_label_rows ? n_drawn : n_label_rows;
	}
	snprintf(many, sizeof(many), "; band: 95 %% interval (%s%s%s).%s%s", mean_words(&severity->quantities[0]),
		severity->n_kpis > 1 ? "; " : "", severity->n_kpis > 1 ? mean_words(&severity->quantities[1]) : "",
		n_label_rows > 0 ? " Dotted: f, the number of faulty validators that a protocol is set to tolerate." : "",
		crashes ? " A protocol whose f counts crashes tolerates no Byzantine validator." : "");
	curves_caption(curves, "Mean over ", many, "From ", strchr(many, '.') + 1);
	if (severity->merged) {
		curves_caption_add(
			curves, " Of several attacks with the same number of attackers, the highest value is shown.");
	}
	struct curves_drawing drawing = {
		.title = severity->n_kpis > 1 ? "effect of attackers" : severity->quantities[0].name,
		.style = "lines",
		.n_rows = severity->n_kpis > 1 ? severity->n_kpis : 0,
		.cut = true,
		.top_pt = (double)n_label_rows * BOUND_ROW_PT,
		.behind = draw_f};
	for (size_t row = 0; row < severity->n_kpis; row++) {
		drawing.panels[row] = (struct panel){
			.x_label = "attackers", .x_min = -.02 * most, .x_max = most * 1.02, .x_whole = true};
		curves_along_y(curves, row, &severity->quantities[row], &drawing.panels[row]);
	}
	return curves_draw(curves, &drawing, severity, error);
}

/* Chooses the key that determines the number of attackers. */
static bool choose_attack(struct curves *curves, struct results_error *error)
{
	const struct figure_job *job = curves->job;
	for (size_t f = 0; f < job->frame->n_factors && job->request->x == NULL; f++) {
		const struct factor *factor = &job->frame->factors[f];
		const char *last = strrchr(factor->key, '.');
		bool counts = last != NULL && strncmp(factor->key, "attacks.", 8) == 0 &&
			(strcmp(last, ".nodes") == 0 || strcmp(last, ".count") == 0 || strcmp(last, ".fraction") == 0);
		bool says = counts || strcmp(factor->key, "attacks") == 0;
		if (says && factor->n_levels > 2 && (int)f != job->by) {
			curves->x = (int)f;
		}
	}
	if (curves->x < 0 && job->request->x == NULL) {
		job_refuse(
			error, "no attack has a swept number of attackers (nodes, count or fraction) with at least three values");
		return false;
	}
	return curves->x >= 0 || curves_choose_x(curves, error);
}

/* Reads the KPI of --kpi, or the share of corrupted decisions and, if there are any, that of unsafe runs. */
static bool read_kpis(struct severity *severity, const struct figure_job *job)
{
	const char *asked = job->request->kpi;
	double **values = severity->values;
	severity->n_kpis = job_kpi(job, asked != NULL ? asked : "corruption_rate", &values[0], &severity->quantities[0]);
	size_t n = job->frame->n_rows;
	bool any = false;
	if (asked == NULL && severity->n_kpis > 0 && job_kpi(job, "unsafe", &values[1], &severity->quantities[1])) {
		for (size_t i = 0; i < n; i++) {
			any = any || values[1][i] > 0;
		}
		severity->n_kpis += any;
	}
	severity->curves.values = memory_zeroed(n, sizeof(double));
	if (!frame_samples_clients(job->frame, NULL)) { /* f is no bound on clients */
		job_kpi(job, "tolerated", &severity->tolerates, &severity->tolerated);
	}
	for (size_t i = 0; i < n && severity->n_kpis > 0; i++) {
		severity->curves.values[i] = values[0][i] +
			(any ? 2 * values[1][i] : 0); /* different for different pairs of shares */
		if (severity->tolerates != NULL && isfinite(severity->tolerates[i])) { /* a key that changes f has an effect */
			severity->curves.values[i] += 4 * severity->tolerates[i] +
				2 * frame_has_fact(job->frame, i, "protocol", FACT_ONLY_CRASHES);
		}
	}
	return severity->n_kpis > 0;
}

static enum figure_outcome draw(struct figure_job *job, struct results_error *error)
{
	struct severity severity = {.attackers = NULL};
	enum figure_outcome outcome = FIGURE_NOTHING;
	curves_init(&severity.curves, job);
	error->text[0] = '\0';
	if (!job_kpi(job, "attackers", &severity.attackers, &severity.attacker) || !read_kpis(&severity, job)) {
		job_refuse(
			error, "the file has no number of attackers, or no value of corruption_rate (--kpi chooses another KPI)");
	} else if (choose_attack(&severity.curves, error)) {
		theories_init(&severity.curves.theories, job->frame, job->request->theory, "breakdown");
		outcome = curves_make(&severity.curves, severity.n_kpis, points, &severity, error);
	}
	outcome = outcome == FIGURE_DRAWN ? draw_curves(&severity, error) : outcome;
	free(severity.values[0]);
	free(severity.values[1]);
	free(severity.attackers);
	free(severity.tolerates);
	curves_finish(&severity.curves);
	return outcome;
}

const struct figure_kind figure_severity = {
	FIGURE("severity", true),
	.summary =
		"corrupted decisions and unsafe runs (or the KPI of --kpi) against the number of attackers; a dotted line "
		"marks f",
	.needs = "a sweep of at least three numbers of attackers (`nodes`, `count` or `fraction` of an attack)",
	.theory = true,
};
