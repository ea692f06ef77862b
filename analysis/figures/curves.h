/* Figures with curves (line, series, roc, lorenz, latency-cdf and others): panels with a legend, in which each group has a
 * curve with a band and markers. Each kind computes the points, and chooses the axes and the caption.
 *
 * Call in this order: curves_init, curves_read (or fill in `values`), curves_make, curves_caption, curves_draw,
 * curves_finish. */
#ifndef ANALYSIS_CURVES_H
#define ANALYSIS_CURVES_H

#include "figure_job.h"
#include "point_estimate.h"
#include "statistics/estimates.h"
#include "runs/theories.h"

#define CURVES_VALUES 4
#define STYLE_GUIDE 23 /* of style.gp: a dotted grey line */
#define CURVES_ROWS 7  /* of panels */

/* One row of a table, of one run. */
struct sample {
	size_t row;  /* of the frame */
	size_t cell; /* panel * colours + colour */
	int64_t replication;
	double x, values[CURVES_VALUES];
};

/* A curve over one panel in one colour. */
struct curve {
	size_t panel, colour, n_samples, n;
	const struct sample *samples; /* of its runs, in order of replication, run, x */
	struct point {
		double x;
		struct interval y;     /* over replications; n = 0: unknown, a gap in the line */
		double expected;       /* the theoretical value, as shown; NaN: unknown */
		double runs[FEW_RUNS]; /* of the single replications, if they are few */
		size_t n_runs;
	} * points;
	size_t capacity;
	size_t every, first; /* a dense curve has no markers, and error bars at this distance; every = 0: it is not dense */
	char note[32];       /* its result as a number, for the legend; "": none */
	size_t n_over;       /* curves that hide it */
};

/* How the variation between replications is shown. */
enum spread {
	SPREAD_BAND,
	SPREAD_BARS, /* the bands of many curves would mix */
	SPREAD_RUNS, /* the intervals of so few replications would fill the axis */
};

struct curves {
	enum spread spread;
	struct figure_job *job;
	struct layout layout;
	struct sample *samples; /* of a table; NULL if the figure only uses the table of runs */
	size_t n;
	bool by_x;         /* set it: a curve's samples are in order of x first */
	int x;             /* set it: the factor along x; -1: none */
	size_t max_panels; /* of a row */
	double *values;    /* by row of the frame: equal for runs that look the same in this figure */
	bool *left_out;    /* by row: runs without a place in the figure; NULL: none */
	size_t n_left_out; /* of them, those that would have a place */
	size_t n_curves;   /* of each row of panels */
	struct curve *all;
	size_t n_min, n_max;      /* replications behind a point */
	double near_x, near_y;    /* set them: points that are this near hide each other; 0: only equal ones do */
	struct theories theories; /* of the KPI; the kind may initialise them */
	/* The range of each row of panels: smallest and largest y, smallest y above 0, largest x. */
	struct reach {
		double low, high, positive, end;
	} reach[CURVES_ROWS];
	char caption[1500];
};

struct curves_drawing {
	const char *title;                /* layout_title adds keys */
	const char *style;                /* gnuplot's: "lines", "steps", "points" */
	size_t n_rows;                    /* rows of panels, one for each KPI; 0: one KPI, whose panels form a grid */
	double panel_pt;                  /* 0: as in a grid */
	double top_pt;                    /* room for labels above each panel */
	bool over_time;                   /* limit the x axis to the time in which something changes */
	bool tics_at_points;              /* on a logarithmic x axis */
	struct legend_item more[2];       /* further items of the legend, if they have a text */
	bool cut;                         /* cut bands at the lower end of the panel, which gnuplot does not do */
	struct panel panels[CURVES_ROWS]; /* by row: labels, ranges and scales */
	const char *diagonal;             /* the meaning of a dotted diagonal from 0 to 100 %; NULL: no diagonal */
	/* Draws the background of the p-th panel; NULL: none. */
	void (*behind)(const void *of, size_t p, struct plot *plot, const struct panel *panel);
};

void curves_init(struct curves *curves, struct figure_job *job);
void curves_finish(struct curves *curves);

/* Reads samples from columns of a table. The first column is x, and at most CURVES_VALUES others are values, NaN if a
 * column is missing. The first n_needed columns must exist, and rows in which one is undefined are left out. Fills `error`
 * unless it returns FIGURE_DRAWN, with `absent` if the table or a column is missing. */
enum figure_outcome curves_read(struct curves *curves, enum table_id id, const char *const *columns, size_t n_needed,
	size_t n_columns, const char *absent, struct results_error *error);

/* Assigns the runs to curves, and calls `points` for each curve of n_rows rows of panels. Fills `error` unless it returns
 * FIGURE_DRAWN. O(n log n). */
enum figure_outcome curves_make(struct curves *curves, size_t n_rows,
	void (*points)(void *of, size_t row, struct curve *curve), void *of, struct results_error *error);
/* Adds a point. */
void curve_add(struct curve *curve, double x, struct interval y);
/* Keeps the values of the last point's replications, times `scale`, if they are few. */
void curve_keep_runs(struct curve *curve, const double *values, size_t n, double scale);
/* Adds the mean of a KPI at the place-th place along x, with its replications. */
void curve_add_mean(struct curve *curve, double x, const struct layout *layout, const double *values,
	const struct quantity *quantity, size_t place);
/* Sets the theoretical value of the last point. */
void curve_expect(struct curve *curve, double y);
/* Writes the mean of `value` over the runs of each replication, without NaN, and returns their number. `means` has space
 * for n. */
size_t curve_means(const struct sample *samples, size_t n,
	double (*value)(const struct sample *samples, size_t n, const void *of), const void *of, double *means);
/* Averages the runs' curves, whose x and `height` are in [0, 1], over replications. The result has n_places points from 0
 * to 100 %, with the intervals that `average` computes. from_0: it begins at (0, 0). Source: Fawcett, An
 * introduction to ROC analysis, Pattern Recognition Letters 27, 2006, section 8.1 (vertical averaging). */
void curve_average(struct curve *curve, size_t n_places, bool from_0,
	double (*height)(const struct sample *samples, size_t n, const void *x),
	struct interval (*average)(const double *heights, size_t n));

/* Begins the caption: "MANY 10 replications MANY_REST" or "ONE one replication, so without a band. ONE_REST", followed by
 * sentences about keys that are not on an axis. MANY_REST describes the band as "; band: ... .", which is reworded if the
 * figure has another spread. */
void curves_caption(
	struct curves *curves, const char *many, const char *many_rest, const char *one, const char *one_rest);
/* Appends to it, like printf. */
#define curves_caption_add(curves, ...) text_append((curves)->caption, sizeof((curves)->caption), __VA_ARGS__)
/* Appends the name of the i-th curve to a list in the caption, if there are several curves. */
void curves_caption_item(struct curves *curves, size_t i, bool first);
/* Sets the y axis to a quantity, from at most 0 to slightly above the largest value. */
void curves_along_y(const struct curves *curves, size_t row, const struct quantity *quantity, struct panel *panel);

/* Do two colours hide each other in all panels, at the point `at` or, if it is SIZE_MAX, everywhere? */
bool colours_meet(const struct curves *curves, size_t n_rows, size_t a, size_t b, size_t at);

/* Draws the curves `all` of one panel; after plot_panel. */
void curves_draw_panel(const struct curves *curves, const struct curves_drawing *drawing, const struct curve *all,
	const struct panel *panel, struct plot *plot, const void *of);
/* The room for the notes of the curves above each panel of a measured plot. */
double curves_notes_pt(const struct curves *curves, const struct plot *plot);

/* Draws the page. Adds the verdicts of the runs to the caption. */
enum figure_outcome curves_draw(
	struct curves *curves, const struct curves_drawing *drawing, const void *of, struct results_error *error);

/* Curves along a swept key that is a number: line, scaling, pareto, severity. */

/* Chooses the key along x: that of --x, or the numeric key with the most levels, at least three. False: see `error`. */
bool curves_choose_x(struct curves *curves, struct results_error *error);
/* The x-th number on the axis, as shown; NaN: not a number. */
double curves_x_number(const struct curves *curves, size_t x);
/* Are the numbers far enough apart on a logarithmic axis for a tic at each? */
bool curves_are_spaced(const struct curves *curves);
/* The mean of a curve there, by mean_at. */
struct interval curve_mean_at(const struct curve *curve, const struct layout *layout, const double *values,
	const struct quantity *quantity, size_t x);

/* The theoretical value there, as shown; NaN: unknown. */
double curve_theory_at(
	const struct curves *curves, const struct curve *curve, const struct quantity *quantity, size_t x);

#endif
