/* Figures with curves (line, series, roc, lorenz, latency-cdf and others): panels with a legend, in which each group has a
 * curve with a band and markers. Each kind computes the points, and chooses the axes and the caption.
 *
 * Call in this order: curves_read (or set `kpis`), curves_place, curves_fill or curves_average, curves_measure, curves_caption,
 * curves_draw. */
#ifndef ANALYSIS_CURVES_H
#define ANALYSIS_CURVES_H

#include "figures/figure_job.h"
#include "statistics/estimates.h"

#define CURVES_VALUES 5
#define CURVES_KPIS 4
#define CURVES_ROWS 7 /* of panels */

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
		struct interval y;       /* over replications; n = 0: unknown, a gap in the line */
		double expected;         /* the theoretical value, as shown; NaN: unknown */
		struct interval undrawn; /* for the data file, if `y` has the range of the single runs instead */
		double runs[FEW_RUNS];   /* of the single replications, if they are few */
		size_t n_runs;
		struct troubles troubles;
		bool cut_short;
	} * points;
	size_t capacity;
	const struct shown_kpi *kpi; /* of curves_fill */
	size_t every, first; /* a dense curve has no markers, and error bars at this distance; every = 0: it is not dense */
	double step;         /* the width of a step, which is a pair of points; 0: the curve has no steps */
	char note[48];       /* its result as a number, for the legend; "": none */
	struct troubles troubles; /* of a dense curve, whose points all have the same runs */
	size_t ring;              /* in `pareto`: the point at its knee; SIZE_MAX: none */
	struct fit fit;           /* in `scaling`; slope.n = 0: fewer than three points above 0 */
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
	const struct table_schema *schema; /* of curves_read */
	struct sample *samples;            /* of a table; NULL if the figure only uses the table of runs */
	size_t n;
	int x;                               /* set it: the factor along x; -1: none */
	size_t max_panels;                   /* of a row */
	struct shown_kpi *kpis[CURVES_KPIS]; /* set them: the KPIs whose means are the points, or none */
	struct shown_kpi *theory;            /* of the first KPI */
	/* Runs that look the same in this figure have equal values, and runs that it cannot show have none. If it is NULL, curves_place
 * takes the first KPI, or makes it from the samples. */
	struct shown_kpi *looks;
	bool has_parts;        /* set it: each point of the sweep has a panel, and curves_split makes the colours */
	bool pools;            /* set it: a curve pools the samples of its runs */
	struct pivot heights;  /* at one x */
	bool omits_settings;   /* at some x */
	bool counts_attackers; /* along x */
	bool skips_counts;     /* some line is omitted */
	size_t n_rows;         /* of panels */
	bool *left_out;        /* by row: runs without a place in the figure; NULL: none */
	size_t n_curves;       /* of each row of panels */
	struct curve *all;
	struct replications replications;
	struct theories theories; /* of the KPI; the kind may initialise them */
	/* The range of each row of panels: smallest and largest y, smallest y above 0, largest x. */
	struct reach {
		double low, high, positive, end;
	} reach[CURVES_ROWS];
	char caption[CAPTION_MAX];
};

struct curves_drawing {
	const char *title;                /* layout_title adds keys */
	const char *style;                /* gnuplot's: "lines", "steps", "points" */
	size_t n_rows;                    /* rows of panels, one for each KPI; 0: one KPI, whose panels form a grid */
	double panel_pt;                  /* 0: as in a grid */
	double top_pt;                    /* room for labels above each panel */
	bool tics_at_points;              /* on a logarithmic x axis */
	struct legend_item more[2];       /* further items of the legend, if they have a text */
	bool cut;                         /* cut bands at the lower end of the panel, which gnuplot does not do */
	struct panel panels[CURVES_ROWS]; /* by row: labels, ranges and scales */
	const char *diagonal;             /* the meaning of a dotted diagonal from 0 to 100 %; NULL: no diagonal */
	/* Draws the background of the p-th panel; NULL: none. */
	void (*behind)(const void *of, size_t p, struct plot *plot, const struct panel *panel);
	/* Writes its command `plot` in place of the curves; NULL: none. */
	void (*instead)(const void *of, size_t p, struct plot *plot, const struct panel *panel);
};

void curves_finish(struct curves *curves);

/* Reads samples from columns of a table. The first column is x, and at most CURVES_VALUES others are values, NaN if a
 * column is missing. The first n_needed columns must exist, and rows in which one is undefined are left out. False: the
 * table or a column is missing, and `error` is as after job_table. */
[[nodiscard]] bool curves_read(struct curves *curves, const char *table, const char *const *columns, size_t n_needed,
	size_t n_columns, struct results_error *error);

/* Assigns the runs to the curves of n_rows rows of panels. False: see `error`. O(n log n). */
bool curves_place(struct curves *curves, size_t n_rows, struct results_error *error);
void curve_add(struct curve *curve, double x, struct interval y);
/* Gives each curve the means of its row's KPI along the swept key. The x of a point is the mean of `along`, or without it the
 * key's number. */
void curves_fill(struct curves *curves, const struct shown_kpi *along);

/* A function of the n samples of one run, at some x; NaN: it has no value there. */
struct height {
	double (*at)(const struct sample *samples, size_t n, double x, const void *of);
	const void *of;
	bool is_share; /* its interval is on the logit scale */
	double scale;
};

/* Adds a point at x to each curve of a row of panels, with the mean height of its runs. Source: Fawcett, An introduction to ROC
 * analysis, Pattern Recognition Letters 27, 2006, section 8.1 (vertical averaging). O(runs log samples), and the heights. */
void curves_average(struct curves *curves, size_t row, double x, const struct height *height);
/* With `has_parts`, after curves_place: gives each panel n curves for parts of its runs, with these names and styles. */
void curves_split(struct curves *curves, size_t n, const char *const *names, const size_t *styles);
/* Like curves_average, for the curves of one part. */
void curves_average_part(struct curves *curves, size_t part, double x, const struct height *height);
/* Makes a curve dense, with error bars at this distance. With `trim`, it loses its points without a value. */
void curve_make_dense(struct curve *curve, size_t every, bool trim);
/* Lets each point of a dense curve hold from its x on, for this width. */
void curve_make_steps(struct curve *curve, double width);
/* Finds the ranges and the spread, once all points are added. */
void curves_measure(struct curves *curves);

/* Begins the caption: "START 10 replications, and bands are INTERVALS.", as far as the figure has a band, and sentences about keys that
 * are not on an axis. `interval` NULL: those of the KPIs. */
void curves_caption(struct curves *curves, const char *start, const char *interval);
/* Appends to it, like printf. */
#define curves_caption_add(curves, ...) text_append((curves)->caption, sizeof((curves)->caption), __VA_ARGS__)
/* Appends the name of the i-th curve to a list in the caption, if there are several curves. */
void curves_caption_item(struct curves *curves, size_t i, bool first);
/* Sets the y axis to a quantity, from at most 0 to slightly above the largest value. */
void curves_along_y(const struct curves *curves, size_t row, const struct quantity *quantity, struct panel *panel);

/* Draws the curves `all` of one panel; after plot_panel. */
void curves_draw_panel(const struct curves *curves, const struct curves_drawing *drawing, const struct curve *all,
	const struct panel *panel, struct plot *plot, const void *of);
/* The room for the notes of the curves above each panel of a measured plot. */
double curves_notes_pt(const struct curves *curves, const struct plot *plot);

/* Draws the page. Adds the verdicts of the runs to the caption. */
enum figure_outcome curves_draw(
	struct curves *curves, const struct curves_drawing *drawing, const void *of, struct results_error *error);

/* series.c: draws the reputations or scores that a scorer gives honest validators and attackers, or refuses with `absent`. */
enum figure_outcome series_draw_reputations(struct figure_job *job, const char *absent, struct results_error *error);

/* Curves along a swept key that is a number: line, scaling, pareto, severity. */

/* Chooses the key along x: that of --x, or the numeric key with the most levels, at least three. False: see `error`. */
bool curves_choose_x(struct curves *curves, struct results_error *error);
/* Are the numbers far enough apart on a logarithmic axis for a tic at each? */
bool curves_are_spaced(const struct curves *curves);
/* A KPI at the x-th place of a curve. */
struct estimate curve_estimate(const struct curve *curve, const struct shown_kpi *kpi, size_t x);
/* Is the line to the i-th point omitted (skips_a_count)? */
bool curve_skips(const struct curves *curves, const struct curve *curve, size_t i);

typedef enum figure_outcome curves_figure(struct figure_job *job, bool adds_kpis, struct results_error *error);

/* Draws a figure with its added KPIs, or without them if their curves do not fit. */
enum figure_outcome draw_with_added_kpis(struct figure_job *job, curves_figure *draw, struct results_error *error);

/* Is some marker enlarged, so that it shows under those of other curves? */
bool curves_nest_markers(const struct curves *curves, const struct curves_drawing *drawing);

#endif
