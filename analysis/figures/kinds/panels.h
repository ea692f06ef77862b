/* The panels of a scenario's own figure. panels.c reads their runs and arranges the page, panel_caption.c writes the caption,
 * and panel_curves.c draws the curves.
 *
 * A colour, a dash or a marker has one meaning in the figure. In the layout of a panel,
 * AXIS_COLOUR has the first key of `by`, AXIS_PANEL its other keys, which set the dashes, and AXIS_TINT the key of `marks`
 * or of `than`. */
#ifndef ANALYSIS_PANELS_H
#define ANALYSIS_PANELS_H

#include "figures/layout/fault_bounds.h"
#include "runs/study_keys.h"

#define PLAIN_PANELS 4 /* of a default figure; only the leading KPIs get further ones */
#define MARKS_MAX 6
#define CURVES_MAX ((size_t)LEGEND_MAX * MARKS_MAX) /* of a panel */
#define MEANINGS_MAX (CURVES_MAX * STUDY_PANELS_MAX * 3)

struct spot {
	struct interval x, y; /* y.n = 0: there is none */
	struct troubles troubles;
	bool skips_count; /* no line leads to it (skips_a_count) */
	size_t n_above;   /* the markers that lie on this one, which is enlarged for each */
};

struct panel_curve {
	size_t place[AXIS_N], kpi_i;
	size_t style, dash, marker; /* a line style of gnuplot for the colour; numbers of style.gp, from 1 on */
	struct spot *spots;         /* one for each place along x */
};

/* A default panel for one value of a swept key. Both texts belong to the figure's frame. NULL: it is no such panel. */
struct panel_part {
	const char *key, *level;
};

struct own_panel {
	const struct study_panel *stated;
	const struct panel_part *part; /* NULL: the scenario states the panel */
	char letter[4], title[PANEL_TEXT + 8], x_label[2 * LABEL_MAX], y_label[3 * LABEL_MAX];
	char y_drawn[2 * LABEL_MAX];
	struct axis_label x_axis, y_axis; /* these point to the texts above */
	struct frame frame;
	struct layout layout;
	struct shown_kpi *kpis[3]; /* those along y, and then the one along x if there is one */
	size_t n_kpis;
	bool x_is_kpi, x_is_named, x_counts_attackers;
	size_t baseline; /* the place of `than` on AXIS_TINT; SIZE_MAX: the panel shows no differences */
	bool hides_zeros, skips_counts;
	bool chooses_scale;   /* y becomes logarithmic if its values need it */
	bool chooses_x_scale; /* the same for x; a range or mark along x may need a linear axis */
	struct bounds bounds;
	const char *unbound; /* why its bound is not drawn, or NULL */
	struct panel_curve curves[CURVES_MAX];
	size_t n_curves;
	struct panel axes;
	struct figure_range linear_x; /* the range that x has if it is linear */
	double tic_room;
};

/* One entry of the legend. A style, dash or marker of 0 means that the entry sets none. */
struct meaning {
	char key[2 * LABEL_MAX], name[4 * LABEL_MAX];
	size_t style, dash, marker;
	unsigned users; /* a bit for each panel that has it */
	bool has_line;
};

struct panels {
	struct study_panel stated[STUDY_PANELS_MAX];
	struct panel_part parts[STUDY_PANELS_MAX];
	size_t n_parts;                          /* of a KPI whose panel is split; at most 1: there is none */
	struct own_panel list[STUDY_PANELS_MAX]; /* the panels that can be drawn */
	size_t n;
	char left_out[900];                           /* sentences about the others */
	char left_out_briefly[STUDY_PANELS_MAX * 32]; /* the same without the reasons */
	struct meaning meanings[MEANINGS_MAX];
	size_t n_meanings, n_dashes, n_markers;
};

/* Chooses the panels of a scenario that states none, and returns their number. O(KPIs * rows). */
size_t default_panels(const struct frame *frame, const struct figures_request *request, struct panels *panels);
/* How well a key suits the x axis. 0: it needs no place in a default figure. */
size_t key_fitness(const struct frame *frame, const struct factor *factor);
/* Splits some of the n default panels, which show the keys `placed`, by a further key. Returns their new number. The panels
 * whose bits are set in `kept` do not make way for those of a split. */
size_t split_panels(const struct frame *frame, uint64_t placed, size_t n, unsigned kept, struct panels *panels);
/* Chooses the colour, dash and marker of each curve. */
void panels_choose_looks(struct panels *panels);
/* Sets `n_above` of the spots, after panels_choose_looks. Returns true if some marker is enlarged. */
bool panel_nest_markers(struct own_panel *panel);
/* Makes room for a legend above each panel. If the legends are long or equal, all panels share one legend. */
void panels_fit_legends(const struct panels *panels, struct plot *measured, struct page *page);
/* Draws the legend of the i-th panel, after plot_panel. The first panel draws a shared one. */
void panel_draw_legend(const struct panels *panels, size_t i, struct plot *plot);
/* Writes the data and the command `plot`, after plot_panel. */
void panel_draw_curves(const struct own_panel *panel, struct plot *plot);
void panels_caption(const struct panels *panels, const struct figure_job *job, char *out, size_t size);

#endif
