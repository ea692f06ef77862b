/* The lines, markers, bands and error bars of one panel of curves (curves.h). */
#include "curves.h"

#include "text_width.h"

#include "base/note_list.h"

#include <math.h>
#include <string.h>

#define NOTE_ROW_PT 8.0
#define COVERED .012 /* of an axis: half of a marker */

/* Begins the command `plot`, or its next part. */
static FILE *next_part(struct plot *plot, bool *begun)
{
	fputs(*begun ? ", \\\n\t" : "plot ", plot->script);
	*begun = true;
	return plot->script;
}

/* The number of later curves of the panel whose markers lie on the i-th one of this curve. */
static size_t count_above(const struct curves *curves, const struct curve *curve, size_t i, const struct panel *panel)
{
	const struct point *own = &curve->points[i];
	size_t n = 0;
	for (size_t k = 1; curve->every == 0 && curve->colour + k < curves->layout.axes[AXIS_COLOUR].n; k++) {
		const struct point *other = i < curve[k].n ? &curve[k].points[i] : NULL;
		n += other != NULL && other->y.n > 0 &&
			axis_distance(own->x, other->x, panel->x_min, panel->x_max, panel->log_x) < COVERED &&
			axis_distance(own->y.mean, other->y.mean, panel->y_min, panel->y_max, panel->log_y) < COVERED;
	}
	return n;
}

bool curves_nest_markers(const struct curves *curves, const struct curves_drawing *drawing)
{
	const size_t n_rows = drawing->n_rows > 0 ? drawing->n_rows : 1;
	for (size_t c = 0; c < n_rows * curves->n_curves && drawing->instead == NULL; c++) {
		struct panel panel = drawing->panels[c / curves->n_curves];
		panel.x_min = drawing->panels[0].x_min;
		panel.x_max = drawing->panels[0].x_max;
		for (size_t i = 0; i < curves->all[c].n; i++) {
			if (curves->all[c].points[i].y.n > 0 && count_above(curves, &curves->all[c], i, &panel) > 0) {
				return true;
			}
		}
	}
	return false;
}

/* Writes a curve's block, in which an empty row interrupts the line. Is there a band? */
static bool write_points(const struct curves *curves, const struct curve *curve, const struct panel *panel, FILE *out)
{
	bool band = false;
	for (size_t i = 0; i < curve->n; i++) {
		const struct point *point = &curve->points[i];
		fprintf(out, "%s%.10g", curve_skips(curves, curve, i) ? "\n" : "", point->x);
		interval_write(curves->spread == SPREAD_RUNS ? &point->undrawn : &point->y, out);
		fprintf(out, " %g", PLOT_MARKER(count_above(curves, curve, i, panel)));
		troubles_write(curve->every > 0 ? &curve->troubles : &point->troubles, out);
		band |= point->y.n > 1;
	}
	fputs(curve->n == 0 ? "0 NaN NaN NaN 0 0 0 0 0\n" : "", out);
	return band;
}

/* A mark on a dense curve would read as an event, so its note has the mark instead. */
static void mark_points(const struct curve *curve, size_t style, struct plot *plot, const struct panel *panel)
{
	for (size_t i = 0; i < curve->n && curve->every == 0; i++) {
		const struct point *point = &curve->points[i];
		troubles_mark(&point->troubles, point->x, point->y.n > 0 ? point->y.mean : NAN, style, plot, panel);
	}
}

/* Draws the theoretical values behind a curve. */
static void draw_theory(const struct curve *curve, size_t style, struct plot *plot, bool *begun)
{
	size_t n_known = 0, block = 0;
	for (size_t i = 0; i < curve->n; i++) {
		n_known += !isnan(curve->points[i].expected);
	}
	for (size_t i = 0; n_known > 0 && i < curve->n; i++) {
		block = i == 0 ? PLOT_BLOCK(plot, "theory", NULL, "x", "y") : block;
		fprintf(plot->data, "%.10g %.10g\n", curve->points[i].x, curve->points[i].expected);
	}
	if (n_known > 0) {
		fprintf(next_part(plot, begun),
			"data index %zu using 1:2 with linespoints lw %d dt 1 pt 7 ps 0.6 lc rgb " THEORY_COLOUR, block,
			THEORY_WIDTH, style);
	}
}

static void draw_runs(const struct curve *curve, size_t style, struct plot *plot, bool *begun)
{
	size_t block = PLOT_BLOCK(plot, "single runs", NULL, "x", "y");
	for (size_t r = 0; r < FEW_RUNS; r++) {
		for (size_t i = 0; i < curve->n; i++) {
			const struct point *point = &curve->points[i];
			fprintf(plot->data, "%.10g %.10g\n", point->x,
				r < point->n_runs && point->y.n > 1 ? point->runs[r] : (double)NAN);
		}
		fputs("0 NaN\n", plot->data);
	}
	fprintf(next_part(plot, begun),
		curve->every > 0 ? "data index %zu using 1:2 with lines ls %zu lw 0.4"
						 : "data index %zu using 1:2 with points pt 7 ps 0.22 lc rgb colour(%zu)",
		block, style);
}

/* Marks the ends of the gaps in a dense curve, since no line shows a point between two gaps. A line across a gap between
 * steps would show the next value too early. */
static void draw_gaps(const struct curve *curve, size_t style, struct plot *plot, bool *begun)
{
	size_t n_gaps = 0, block = 0;
	for (size_t i = 0, last = SIZE_MAX; i < curve->n; i++) {
		if (curve->points[i].y.n == 0) {
			continue;
		}
		if (last != SIZE_MAX && last + 1 < i) {
			block = n_gaps++ == 0 ? PLOT_BLOCK(plot, "gaps", NULL, "x", "y") : block;
			fprintf(plot->data, "%.10g %.10g\n%.10g %.10g\n0 NaN\n", curve->points[last].x, curve->points[last].y.mean,
				curve->points[i].x, curve->points[i].y.mean);
		}
		last = i;
	}
	if (n_gaps > 0) {
		fprintf(next_part(plot, begun), "data index %zu using 1:2 with %s pt 7 ps 0.35 lc rgb colour(%zu)", block,
			curve->step > 0 ? "points" : "linespoints lw 1 dt (2, 4)", style);
	}
}

/* `low` is gnuplot's expression for the lower end. A band narrows to the curve at a point whose runs agree. */
static void draw_interval(
	enum spread spread, const struct curve *curve, size_t block, const char *low, size_t style, FILE *out)
{
	if (spread == SPREAD_BAND) {
		fprintf(out,
			"data index %zu using 1:(valid(3) ? %s : $2):(valid(4) ? $4 : $2) with filledcurves fc rgb colour(%zu) "
			"fs transparent solid %g noborder",
			block, low, style, PLOT_BAND);
		return;
	}
	size_t every = curve->every > 0 ? curve->every : 1;
	fprintf(out,
		"data index %zu every %zu::%zu using ($1 + %.10g):%s:(0):($4 - %s) with vectors nohead lw 0.8 lc rgb colour(%zu)",
		block, every, curve->first < curve->n ? curve->first : 0, curve->step / 2, low, low, style);
}

/* The band of a staircase has a foot and a top for each step. */
static void draw_step_band(const struct curve *curve, size_t style, struct plot *plot, bool *begun)
{
	const size_t block = PLOT_BLOCK(plot, "band of steps", NULL, "x", "low", "high");
	for (size_t i = 0; i + 1 < curve->n; i++) {
		const struct point *point = &curve->points[i];
		fprintf(plot->data, "%.10g %.10g %.10g\n%.10g %.10g %.10g\n", point->x, point->y.low, point->y.high, point[1].x,
			point->y.low, point->y.high);
	}
	fprintf(next_part(plot, begun),
		"data index %zu using 1:2:3 with filledcurves fc rgb colour(%zu) fs transparent solid %g noborder", block,
		style, PLOT_BAND);
}

/* The number of notes that fit side by side above a panel. */
static size_t notes_in_row(const struct curves *curves, const struct plot *plot, double *step_pt)
{
	*step_pt = 0;
	for (size_t i = 0; i < curves->n_curves; i++) {
		*step_pt = fmax(*step_pt, text_pt(curves->all[i].note, NOTE_PT));
	}
	*step_pt += *step_pt > 0 ? 5 : 0;
	return *step_pt > 0 ? (size_t)fmax(1, (plot->panel_width + 5) / *step_pt) : 0;
}

double curves_notes_pt(const struct curves *curves, const struct plot *plot)
{
	double step_pt;
	const size_t n = notes_in_row(curves, plot, &step_pt);
	const struct axis *axes = curves->layout.axes;
	return n > 0 && axes[AXIS_PANEL].n > 1 ? NOTE_ROW_PT * ceil((double)axes[AXIS_COLOUR].n / (double)n) : 0;
}

/* With several panels, the notes of the curves are above each panel, where no curve can cross them. */
static void write_notes(const struct curves *curves, const struct curve *all, struct plot *plot)
{
	const struct axis *colours = &curves->layout.axes[AXIS_COLOUR];
	double step_pt;
	const size_t n = notes_in_row(curves, plot, &step_pt);
	for (size_t c = 0; c < colours->n && n > 0; c++) {
		const size_t row = c / n;
		if (all[c].note[0] != '\0') {
			fputs("set label ", plot->script);
			gnuplot_text(plot->script, all[c].note, GNUPLOT_LABEL);
			fprintf(plot->script, " at graph %.4f, graph %.4f left tc rgb colour(%zu) font font_note\n",
				step_pt * (double)(c % n) / plot->panel_width,
				1 + (plot->page.top_pt - 3 - NOTE_ROW_PT * (double)row) / plot->page.panel_pt,
				plot_style(colours->styles[c]));
		}
	}
}

/* The first colour has a solid line, which would hide dashed ones and therefore lies below them. */
static void draw_lines(
	const struct axis *colours, const char *style, size_t first_block, struct plot *plot, bool *begun)
{
	for (int is_above = 0; is_above < 2; is_above++) {
		for (size_t c = 0; c < colours->n; c++) {
			if ((colours->styles[c] != 0) == is_above) {
				fprintf(next_part(plot, begun), "data index %zu using 1:2 with %s ls %zu", first_block + c, style,
					plot_style(colours->styles[c]));
			}
		}
	}
}

void curves_draw_panel(const struct curves *curves, const struct curves_drawing *drawing, const struct curve *all,
	const struct panel *panel, struct plot *plot, const void *of)
{
	const struct axis *axes = curves->layout.axes, *colours = &axes[AXIS_COLOUR];
	char low[64] = "($3)";
	bool begun = false, spread[LEGEND_MAX];
	if (drawing->cut) {
		double bottom = panel->log_y ? 0 : panel->y_min;
		snprintf(low, sizeof(low), "($3 < %.10g ? %.10g : $3)", bottom, bottom);
	}
	if (drawing->behind != NULL) {
		drawing->behind(of, all->panel, plot, panel);
	}
	if (axes[AXIS_PANEL].n > 1) {
		write_notes(curves, all, plot);
	}
	if (drawing->instead != NULL) {
		drawing->instead(of, all->panel, plot, panel);
		return;
	}
	for (size_t c = 0; c < colours->n; c++) {
		mark_points(&all[c], plot_style(colours->styles[c]), plot, panel);
	}
	if (drawing->diagonal != NULL) {
		size_t block = PLOT_BLOCK(plot, drawing->diagonal, NULL, NULL);
		fprintf(plot->data, "0 0\n100 100\n");
		fprintf(next_part(plot, &begun), "data index %zu using 1:2 with lines ls %d", block, STYLE_GUIDE);
	}
	for (size_t c = 0; c < colours->n; c++) {
		draw_theory(&all[c], plot_style(colours->styles[c]), plot, &begun);
	}
	size_t first = plot->n_blocks;
	for (size_t c = 0; c < colours->n; c++) {
		PLOT_BLOCK(plot, panel->y_label.text, PHRASE("%s %s", axes[AXIS_PANEL].names[all->panel], colours->names[c]),
			panel->x_label.text, panel->y_label.text, "low", "high", "replications", "size", TROUBLES_COLUMNS);
		spread[c] = write_points(curves, &all[c], panel, plot->data);
	}
	for (size_t c = 0; c < colours->n; c++) {
		const size_t style = plot_style(colours->styles[c]);
		if (spread[c] && curves->spread == SPREAD_RUNS) {
			draw_runs(&all[c], style, plot, &begun);
		} else if (spread[c] && curves->spread == SPREAD_BAND && strcmp(drawing->style, "steps") == 0 && all[c].n > 1) {
			draw_step_band(&all[c], style, plot, &begun);
		} else if (spread[c]) {
			draw_interval(curves->spread, &all[c], first + c, low, style, next_part(plot, &begun));
		}
		if (all[c].every > 0) {
			draw_gaps(&all[c], style, plot, &begun);
		}
	}
	if (strcmp(drawing->style, "points") != 0) {
		draw_lines(colours, drawing->style, first, plot, &begun);
	}
	for (size_t c = 0; c < colours->n; c++) {
		if (all[c].every == 0 || all[c].n == 1) {
			fprintf(next_part(plot, &begun), "data index %zu using 1:2:6 with points ls %zu dt 1 ps variable",
				first + c, plot_style(colours->styles[c]));
		}
	}
	fputc('\n', plot->script);
}
