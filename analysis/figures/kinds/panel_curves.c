/* The looks of the curves of `panels`, their legend, and their drawing (panels.h). */
#include "panels.h"

#include "figures/layout/palette.h"
#include "figures/layout/text_width.h"

#include "base/note_list.h"

#include <assert.h>
#include <limits.h>
#include <math.h>
#include <string.h>

#define LEGEND_ROW_PT 9.0
#define OWN_LEGEND_ROWS_MAX 2
#define SYMBOL_PT 14.0
#define MARKER_PT 4.5        /* the room for a marker */
#define USUAL_PANEL_PT 125.0 /* the width and the height of a panel */
#define NESTED_MAX 3         /* lines or markers that grow to show under others */

/* The legend's entry for these values. A new entry comes after the others of its key. */
static struct meaning *meaning_of(struct panels *panels, const char *key, const char *name)
{
	struct meaning wanted = {.style = 0}, *end = panels->meanings + panels->n_meanings, *place = end;
	text_clean(wanted.key, sizeof(wanted.key), key, JOINED_CHARACTERS);
	text_clean(wanted.name, sizeof(wanted.name), name, JOINED_CHARACTERS);
	for (struct meaning *known = panels->meanings; known < end; known++) {
		if (strcmp(known->key, wanted.key) == 0 && strcmp(known->name, wanted.name) == 0) {
			return known;
		}
		place = strcmp(known->key, wanted.key) == 0 ? known + 1 : place;
	}
	assert(panels->n_meanings < MEANINGS_MAX);
	memmove(place + 1, place, (size_t)(end - place) * sizeof(*place));
	panels->n_meanings++;
	*place = wanted;
	return place;
}

/* The entry for a curve's values of the keys on the axes from `first` to `last`. Its KPI takes the place of `marks`. */
static struct meaning *meaning_on(struct panels *panels, const struct own_panel *panel, const struct panel_curve *curve,
	enum axis_id first, enum axis_id last)
{
	char key[2 * LABEL_MAX] = "", name[4 * LABEL_MAX] = "";
	if (first == AXIS_TINT && panel->stated->kpis.n > 1) {
		text_append(key, sizeof(key), "quantity");
		text_append(name, sizeof(name), "%s", panel->kpis[curve->kpi_i]->quantity.name);
	}
	for (enum axis_id a = first; a <= last; a++) {
		const struct axis *axis = &panel->layout.axes[a];
		for (size_t i = 0; i < axis->n_factors; i++) {
			text_append(
				key, sizeof(key), "%s%s", key[0] != '\0' ? ", " : "", panel->frame.factors[axis->factors[i]].bare);
		}
		if (axis->n_factors > 0) {
			text_append(name, sizeof(name), "%s%s", name[0] != '\0' ? ", " : "", axis->names[curve->place[a]]);
		}
	}
	struct meaning *meaning = meaning_of(panels, key, name);
	meaning->users |= 1u << (panel - panels->list);
	meaning->has_line |= !panel->x_is_named && panel->layout.axes[AXIS_X].n > 1;
	return meaning;
}

/* Does a line lead to the i-th point of a curve? */
static bool is_joined(const struct own_panel *panel, const struct spot *spots, size_t i)
{
	if (i == 0 || i >= panel->layout.axes[AXIS_X].n || panel->x_is_named || spots[i].y.n == 0 ||
		spots[i - 1].y.n == 0) {
		return false;
	}
	return !spots[i].skips_count;
}

/* Does some point have no line, and thus no dashes? */
static bool has_lone_point(const struct own_panel *panel)
{
	for (const struct panel_curve *curve = panel->curves; curve < panel->curves + panel->n_curves; curve++) {
		for (size_t i = 0; i < panel->layout.axes[AXIS_X].n; i++) {
			if (curve->spots[i].y.n > 0 && !is_joined(panel, curve->spots, i) &&
				!is_joined(panel, curve->spots, i + 1)) {
				return true;
			}
		}
	}
	return false;
}

/* Markers stand for `marks`, or else for the dashes, or else for the colours. A solid line has no meaning. */
static void choose_looks(struct panels *panels, struct own_panel *panel)
{
	const struct axis *axes = panel->layout.axes;
	const bool has_marks = (axes[AXIS_TINT].n_factors > 0 && panel->baseline == SIZE_MAX) || panel->stated->kpis.n > 1,
			   lone = has_lone_point(panel);
	for (struct panel_curve *curve = panel->curves; curve < panel->curves + panel->n_curves; curve++) {
		struct meaning *meaning = meaning_on(panels, panel, curve, AXIS_COLOUR, AXIS_COLOUR);
		meaning->style = plot_style(
			axes[AXIS_COLOUR].n_factors == 0 ? PALETTE_GREY : axes[AXIS_COLOUR].styles[curve->place[AXIS_COLOUR]]);
		curve->style = meaning->style;
		if (axes[AXIS_PANEL].n_factors > 0 && axes[AXIS_X].n > 1 && !panel->x_is_named) {
			meaning = meaning_on(panels, panel, curve, AXIS_PANEL, AXIS_PANEL);
			meaning->dash = meaning->dash > 0 ? meaning->dash : ++panels->n_dashes;
			curve->dash = meaning->dash;
		}
		if (has_marks || axes[AXIS_PANEL].n_factors > 0) {
			meaning = meaning_on(
				panels, panel, curve, has_marks ? AXIS_TINT : AXIS_PANEL, has_marks && !lone ? AXIS_TINT : AXIS_PANEL);
		}
		meaning->marker = meaning->marker > 0 ? meaning->marker : ++panels->n_markers;
		curve->marker = meaning->marker;
	}
}

void panels_choose_looks(struct panels *panels)
{
	for (size_t i = 0; i < panels->n; i++) {
		choose_looks(panels, &panels->list[i]);
	}
}

static const char *dash_pattern(size_t dash)
{
	static const char *const patterns[] = {
		"(12, 5)", "(3, 4)", "(16, 5, 3, 5)", "(26, 6)", "(7, 9)", "(14, 4, 3, 4, 3, 4)"};
	return dash == 0 ? "1" : patterns[(dash - 1) % (sizeof(patterns) / sizeof(patterns[0]))];
}

static void draw_symbol(const struct meaning *meaning, struct plot *plot, double x, double y)
{
	char colour[32] = "grey_dark";
	if (meaning->style > 0) {
		snprintf(colour, sizeof(colour), "colour(%zu)", meaning->style);
	}
	if (meaning->style > 0 && !meaning->has_line &&
		meaning->marker == 0) { /* a colour of markers with other meanings */
		fprintf(plot->script,
			"set object rectangle from screen %.5f, %.5f rto screen %.5f, %.5f fc rgb %s fs solid 1 noborder\n",
			(x + 2) / plot->width, (y - 3) / plot->height, (SYMBOL_PT - 2) / plot->width, 6 / plot->height, colour);
	} else if (meaning->dash > 0 || (meaning->style > 0 && meaning->has_line)) {
		/* In SVG, gnuplot changes the dashes of arrows only together with their colour or width. */
		fprintf(plot->script, "set arrow from screen %.5f, %.5f rto screen %.5f, 0 nohead lw %g dt %s lc rgb %s\n",
			x / plot->width, y / plot->height, SYMBOL_PT / plot->width, 1.2 + .01 * (double)meaning->dash,
			dash_pattern(meaning->dash), colour);
	}
	if (meaning->marker > 0) {
		fprintf(plot->script, "set label '' at screen %.5f, %.5f point pt marker(%zu) ps %g lc rgb %s\n",
			(x + SYMBOL_PT / 2) / plot->width, y / plot->height, meaning->marker, PLOT_MARKER(0) + .1, colour);
	}
}

/* The legend of some panels. Its upper left corner is in points of the page. */
struct legend_box {
	unsigned users;
	double width, left, top;
	bool draws;
};

static double entry_pt(const struct meaning *meaning, const struct legend_box *box)
{
	const bool is_shown = meaning->name[0] != '\0' && (meaning->users & box->users) != 0;
	return is_shown ? SYMBOL_PT + 2 + text_pt(meaning->name, NOTE_PT) + 5 : 0;
}

/* Returns the height of a legend. The values of a key stay in one row if they fit. */
static double lay_out_legend(const struct panels *panels, const struct legend_box *box, struct plot *plot)
{
	const struct meaning *const end = panels->meanings + panels->n_meanings, *next_key = panels->meanings;
	double x = INFINITY, height = 0;
	for (const struct meaning *it = panels->meanings; it < end; it++) {
		if (entry_pt(it, box) == 0) {
			continue;
		}
		char heading[sizeof(it->key) + 2] = "";
		double of_key = 0;
		if (it >= next_key) {
			for (next_key = it; next_key < end && strcmp(next_key->key, it->key) == 0; next_key++) {
				of_key += entry_pt(next_key, box);
				if (heading[0] == '\0' && strstr(next_key->name, it->key) == NULL) {
					text_append(heading, sizeof(heading), "%s:", it->key);
				}
			}
			x += 8;
		}
		const double before = heading[0] != '\0' ? text_pt(heading, NOTE_PT) + 3 : 0;
		if (x + before + fmax(of_key, entry_pt(it, box)) > box->width) {
			x = 0;
			height += LEGEND_ROW_PT;
		}
		if (box->draws) {
			const double left = box->left + x, y = box->top - height + LEGEND_ROW_PT / 2;
			plot_label(plot, left, y, heading, "left tc rgb grey_dark font font_note");
			draw_symbol(it, plot, left + before, y);
			plot_label(plot, left + before + SYMBOL_PT + 2, y, it->name, "left tc rgb grey_dark font font_note");
		}
		x += before + entry_pt(it, box);
		if (x > box->width && box->users != UINT_MAX) { /* it would reach into the next panel */
			return INFINITY;
		}
	}
	return height;
}

static struct legend_box own_box(const struct plot *plot, size_t i, bool draws)
{
	return (struct legend_box){1u << i, OUTDENT_PT + plot->panel_width + 10, plot->panel_left - OUTDENT_PT,
		plot->panel_top + plot->page.row_legend_pt[i / plot->page.columns] + 4, draws};
}

static struct legend_box shared_box(const struct plot *plot, bool draws)
{
	return (struct legend_box){
		UINT_MAX, plot->width - PAD_PT, PAD_PT, plot->height - plot->top + plot->page.legend_pt - 2, draws};
}

void panels_fit_legends(const struct panels *panels, struct plot *measured, struct page *page)
{
	static_assert(STUDY_PANELS_MAX <= OWN_ROWS_MAX, "in one column, each panel is a row");
	bool differ = false, fit = !measured->stacked && (measured->page.wide || page->columns == 1);
	for (size_t i = 0; i < panels->n_meanings; i++) {
		differ |= panels->meanings[i].users != panels->meanings[0].users;
	}
	for (size_t i = 0; i < panels->n; i++) {
		const struct legend_box box = own_box(measured, i, false);
		double *row_pt = &page->row_legend_pt[i / measured->page.columns];
		*row_pt = fmax(*row_pt, lay_out_legend(panels, &box, measured));
		fit &= *row_pt <= OWN_LEGEND_ROWS_MAX * LEGEND_ROW_PT;
	}
	if (!differ || !fit) {
		const struct legend_box box = shared_box(measured, false);
		memset(page->row_legend_pt, 0, sizeof(page->row_legend_pt));
		page->legend_pt = lay_out_legend(panels, &box, measured) + 4;
	}
}

void panel_draw_legend(const struct panels *panels, size_t i, struct plot *plot)
{
	const bool is_shared = plot->page.legend_pt > 0;
	const struct legend_box box = is_shared ? shared_box(plot, true) : own_box(plot, i, true);
	if (!is_shared || i == 0) {
		lay_out_legend(panels, &box, plot);
	}
}

/* The caption explains enlarged markers, and its length decides the panels' size. Distances therefore refer to a usual size. */
static bool are_near(const struct panel *axes, const struct spot *a, const struct spot *b, double pt)
{
	return a->y.n > 0 && b->y.n > 0 &&
		axis_distance(a->x.mean, b->x.mean, axes->x_min, axes->x_max, axes->log_x) * USUAL_PANEL_PT < pt &&
		axis_distance(a->y.mean, b->y.mean, axes->y_min, axes->y_max, axes->log_y) * USUAL_PANEL_PT < pt;
}

/* The x at which a point is drawn. Only along names do markers stand side by side, since a shift would falsify a number. */
static double drawn_x(const struct own_panel *panel, const struct plot *plot, size_t curve_i, size_t i)
{
	const double x = panel->curves[curve_i].spots[i].x.mean, n = (double)panel->n_curves;
	if (!panel->x_is_named) {
		return x;
	}
	const double marker = MARKER_PT / plot->panel_width * (panel->axes.x_max - panel->axes.x_min);
	return x + ((double)curve_i - (n - 1) / 2) * fmin(marker, .55 / n);
}

/* The number of later curves that lie on the i-th point of a curve. With `line`, it is the number of solid lines of other colours that lie
 * on the line to this point. */
static size_t count_above(const struct own_panel *panel, size_t curve_i, size_t i, bool line)
{
	const struct panel_curve *own = &panel->curves[curve_i];
	size_t n = 0, style = own->style;
	struct panel of_markers = panel->axes;
	if (panel->chooses_x_scale && of_markers.log_x) { /* sizes are in the data, which must not depend on this choice */
		of_markers.log_x = false;
		of_markers.x_min = panel->linear_x.low;
		of_markers.x_max = panel->linear_x.high;
	}
	for (const struct panel_curve *other = own + 1; other < panel->curves + panel->n_curves && n < NESTED_MAX;
		 other++) {
		bool covers = line && other->style != style && other->dash == 0 &&
			are_near(&panel->axes, &own->spots[i], &other->spots[i], 1) &&
			are_near(&panel->axes, &own->spots[i - 1], &other->spots[i - 1], 1);
		for (size_t k = 0; !line && !covers && k < panel->layout.axes[AXIS_X].n; k++) {
			covers = are_near(&of_markers, &own->spots[i], &other->spots[k], MARKER_PT / 2);
		}
		if (covers) {
			style = other->style;
			n++;
		}
	}
	return n;
}

bool panel_nest_markers(struct own_panel *panel)
{
	bool nests = false;
	for (size_t c = 0; c < panel->n_curves && !panel->x_is_named; c++) {
		for (size_t i = 0; i < panel->layout.axes[AXIS_X].n; i++) {
			struct spot *spot = &panel->curves[c].spots[i];
			spot->n_above = count_above(panel, c, i, false);
			nests |= spot->n_above > 0;
		}
	}
	return nests;
}

/* An empty row interrupts the line. A line that lies under others is wider there. */
static void write_curve(const struct own_panel *panel, size_t curve_i, struct plot *plot)
{
	const struct axis *axes = panel->layout.axes;
	const struct panel_curve *curve = &panel->curves[curve_i];
	const char *y_label = panel->baseline != SIZE_MAX ? panel->y_label : panel->kpis[curve->kpi_i]->quantity.axis,
			   *dashes = axes[AXIS_PANEL].names[curve->place[AXIS_PANEL]];
	const struct note_phrase group = note_phrase("%s %s%s%s %s", panel->letter,
		axes[AXIS_COLOUR].names[curve->place[AXIS_COLOUR]], dashes[0] != '\0' ? ", " : "", dashes,
		axes[AXIS_TINT].names[curve->place[AXIS_TINT]]);
	PLOT_BLOCK(plot, y_label, group.text, panel->x_axis.text, y_label, "low", "high", "replications", "low x", "high x",
		"drawn x", "size", TROUBLES_COLUMNS);
	for (size_t i = 0; i < axes[AXIS_X].n; i++) {
		const struct spot *spot = &curve->spots[i];
		const double x = drawn_x(panel, plot, curve_i, i);
		if (is_joined(panel, curve->spots, i)) {
			const size_t n = count_above(panel, curve_i, i, true);
			if (n > 0) {
				fprintf(plot->script,
					"set arrow from %.10g, %.10g to %.10g, %.10g nohead back lw %g lc rgb colour(%zu)\n",
					spot[-1].x.mean, spot[-1].y.mean, x, spot->y.mean, 1.2 + 1.6 * (double)n, curve->style);
			}
		} else if (i > 0) {
			fputc('\n', plot->data);
		}
		const double growth = panel->x_is_kpi ? .7 : .35; /* a line also shows its curve */
		fprintf(plot->data, "%.10g", spot->x.mean);
		interval_write(&spot->y, plot->data);
		fprintf(plot->data, " %.10g %.10g %.10g %g", spot->x.low, spot->x.high, x, .6 + growth * (double)spot->n_above);
		troubles_write(&spot->troubles, plot->data);
		if ((spot->y.n > 0 && !layout_shows_troubles(&panel->layout)) || spot->troubles.worst == WORST_UNBOUNDED) {
			troubles_mark(&spot->troubles, x, spot->y.mean, curve->style, plot, &panel->axes);
		}
	}
}

void panel_draw_curves(const struct own_panel *panel, struct plot *plot)
{
	const size_t first = plot->n_blocks;
	for (size_t c = 0; c < panel->n_curves; c++) {
		write_curve(panel, c, plot);
	}
	if (panel->baseline != SIZE_MAX && panel->axes.y_min < 0 && panel->axes.y_max > 0) {
		fputs(
			"set arrow from graph 0, first 0 to graph 1, first 0 nohead back lw 0.8 lc rgb grey_dark\n", plot->script);
	}
	fprintf(plot->script, "above(v) = v < %.10g ? %.10g : v\nright(v) = v < %.10g ? %.10g : v\nplot ",
		panel->axes.y_min, panel->axes.y_min, panel->axes.x_min, panel->axes.x_min);
	for (size_t c = 0; c < panel->n_curves; c++) {
		const size_t style = panel->curves[c].style, block = first + c;
		fprintf(plot->script,
			"%sdata index %zu using 8:(above($3)):(0):($4 - above($3)) with vectors nohead lw 0.8 lc rgb colour(%zu), \\\n"
			"\tdata index %zu using (right($6)):2:($7 - right($6)):(0) with vectors nohead lw 0.8 lc rgb colour(%zu), \\\n"
			"\tdata index %zu using 8:2 with lines lw 1.2 dt %s lc rgb colour(%zu)",
			c > 0 ? ", \\\n\t" : "", block, style, block, style, block, dash_pattern(panel->curves[c].dash), style);
	}
	for (size_t c = 0; c < panel->n_curves; c++) {
		/* A white rim separates a marker from a larger one under it. */
		if (panel->x_is_kpi || (!panel->x_is_named && c > 0 && panel->curves[c].style == panel->curves[c - 1].style)) {
			fprintf(plot->script,
				", \\\n\tdata index %zu using 8:2:($9 + 0.2) with points pt marker(%zu) ps variable lw 1.5 lc rgb '#ffffff'",
				first + c, panel->curves[c].marker);
		}
		fprintf(plot->script,
			", \\\n\tdata index %zu using 8:2:9 with points pt marker(%zu) ps variable lc rgb colour(%zu)", first + c,
			panel->curves[c].marker, panel->curves[c].style);
	}
	fputc('\n', plot->script);
}
