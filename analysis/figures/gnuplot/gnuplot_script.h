/* Writes one figure: NAME.gp, NAME.dat and style.gp, and has gnuplot draw it.
 *
 * All positions (title, legend, panels, caption) are computed here in points from the lower left corner, so that all output
 * formats are alike and nothing overlaps. Text from files and users must pass gnuplot_text. */
#ifndef ANALYSIS_PLOT_H
#define ANALYSIS_PLOT_H

#include "analysis/figures.h"
#include "results/output.h"

#include "gnuplot_text.h"
#include "runs/labels.h"

#define HEIGHT_MAX_PT 610.0 /* 21.5 cm: a page's text, without a caption of LaTeX */

#define PLOT_COLUMN_PT 241.0 /* 8.5 cm */
#define PLOT_PAGE_PT 496.0   /* 17.5 cm */
#define PANEL_LOW_PT 68.0    /* the least height of a panel, unless the figure would exceed a page */
#define PLOT_PALE 0.35       /* opacity of bars without an attack */
#define PLOT_BAND 0.18       /* opacity of bands */
#define PLOT_EPSILON 1e-9    /* relative: numbers that differ by less are printed alike, and are no range for an axis */
#define TEXT_PT 8.0
#define NOTE_PT 7.0
#define PAD_PT 6.0 /* around the page */
#define LABEL_CHARACTERS 120
#define JOINED_CHARACTERS 500 /* of the shortened names of several keys, which must not be cut again */
#define BLOCK_COLUMNS_MAX 14
#define LEGEND_MAX 24
#define TINTS_MAX 6
#define OWN_ROWS_MAX 6   /* of panels with legends of their own */
#define CAPTION_MAX 3000 /* bytes */
#define STYLE_BLACK 7
#define STYLE_GUIDE 23  /* of style.gp: a dotted grey line */
#define PLOT_BOUND 26   /* the style of a dashed line across a panel */
#define PLOT_SHADE 0.12 /* opacity of the grey of faults */

enum legend_kind {
	LEGEND_LINE,
	LEGEND_BAR,
	LEGEND_PALE_BAR,
	LEGEND_FULL_TINT, /* in the colours of `page.tints` */
	LEGEND_PALE_TINT,
	LEGEND_AREA,  /* a bar without hatching */
	LEGEND_SHADE, /* the grey of faults */
	LEGEND_TEXT,  /* without a symbol */
	/* Of these `style` is gnuplot's line style itself. */
	LEGEND_ARROW,
	LEGEND_STROKE,
	LEGEND_POINT,
};

struct legend_item {
	enum legend_kind kind;
	size_t style; /* from 0 */
	const char *text;
	bool is_too_tall; /* its style's marker would cover the next row */
};

/* The size of a marker that lies under n others. */
#define PLOT_MARKER(n) (.5 + .32 * (double)((n) < 3 ? (n) : 3))
#define NESTED_MARKERS "Markers or lines are enlarged where others would hide them."

struct page {
	const char *title;
	const char *caption;
	bool wide;                  /* 17.5 cm, else 8.5 */
	size_t columns, rows;       /* of panels; 0: one column, and the rows that n_panels need */
	size_t n_panels;            /* in a grid that is filled row by row; 0: rows and columns have meanings */
	double panel_pt;            /* height of a panel */
	const char *x_label;        /* the longest label along x; NULL: none, or a short one */
	const char *y_label;        /* the longest label along y */
	double left_pt;             /* space for names along y; 0: for numbers */
	const struct axis *panels;  /* their titles; NULL: none */
	bool inner_x;               /* every row has tics and a label along x, not only the last one */
	bool own_axes;              /* the panels have different keys along x */
	bool shared_y;              /* only the first column has a label and numbers along y */
	const struct axis *x;       /* names along x; NULL: numbers */
	const char *legend_heading; /* NULL or "": none */
	size_t n_legend;
	struct legend_item legend[LEGEND_MAX];
	size_t tints[TINTS_MAX], n_tints; /* the colours of bars that have two tints */
	double right_pt;                  /* further space to the right of the panels */
	double top_pt;                    /* and above each panel */
	const double *x_tics;             /* instead of round numbers */
	size_t n_x_tics;
	double legend_pt;                   /* room for a legend that the caller draws */
	double row_legend_pt[OWN_ROWS_MAX]; /* the same between the titles and the panels of each row */
	double height_pt;                   /* panels become lower to keep this height; 0: that of a page */
};

struct panel {
	size_t column, row;
	const char *title;
	struct axis_label x_label, y_label;
	double x_min, x_max, y_min, y_max; /* x only without names: else it is -0.5 to n - 0.5 */
	bool log_x, log_y;                 /* logarithmic; the minimum must be above 0 */
	bool x_whole;                      /* whole numbers only */
	bool y_whole;                      /* a share in per cent, at most 100 */
	bool y_above;                      /* such an axis has room above 100, without tics */
	struct figure_range y_data;        /* of the values, if the axis reaches further */
	double spare_pt;                   /* room for names along x that only other panels need */
	double x_tic_s; /* plot_panel sets it to the seconds of the unit of a long time axis's numbers; otherwise 0 */
};

/* The label of an axis in the last panel that has one. It is a copy, since a panel's label may end before the plot does. */
struct kept_label {
	char text[1024], unit[24];
	bool exists;
	bool varies; /* panels have different labels */
};

struct plot {
	const struct figures_request *request;
	struct page page;               /* as requested, or with panels below each other */
	size_t n_side_by_side, n_below; /* as asked for */
	bool stacked;
	const char *name;
	struct output script_file, data_file;
	FILE *script, *data; /* for these files */
	char *commands;      /* of `script`, until plot_end has checked their characters */
	size_t n_command_bytes;
	FILE *names; /* for the script's last comments */
	char *name_comments;
	size_t n_name_bytes;
	size_t n_blocks, n_panels;
	double width, height, panel_width, left, step, top;
	double panel_left, panel_top;     /* of the last panel */
	double legend_left, legend_right; /* margins of the legend, beyond those of the page */
	double full_width;                /* of a panel, before turned names take some of it */
	bool rotate, upright;             /* the names along x are turned by 35 degrees, or with both by 90 */
	char *const *tics;                /* the long names along x if they fit, otherwise the short ones */
	double tic_room, tic_font_pt;
	size_t n_title_lines;    /* above each panel */
	double tic_pt, label_pt; /* room for a line of a name along x, and of the axis's label */
	struct kept_label x_label, y_label;
	bool wrong_x_range, wrong_y_range;  /* the user's ranges do not fit these axes */
	struct figure_range x_data, y_data; /* of all panels */
	char x_unit[24], y_unit[24];        /* of the last panel's data, which a long time axis converts; "": none */
	char mark[64];                      /* the value of the user's mark, for the legend */
	bool marked;                        /* some panel has the user's mark */
};

/* The distance of two values on an axis, as a share of its length. */
double axis_distance(double a, double b, double min, double max, bool logarithmic);
/* Sets the names along x for the next panels; NULL: numbers. Returns the number of their lines. */
size_t plot_name_x(struct plot *plot, const struct axis *x);

/* With `own_axes`, a panel's title and legend begin so far to its left, above its numbers. */
#define OUTDENT_PT 34.0

/* Room to the right of the panels. */
double plot_right_pt(const struct page *page);

/* In one column, more than three panels with their own axes stand in pairs, unless the column is unusually narrow. */
static inline bool plot_has_pairs(const struct figures_request *request, size_t n_panels)
{
	return request->width == FIGURE_COLUMN && n_panels > 3 && (request->width_pt == 0 || request->width_pt >= 225);
}

/* Sets the widths of a plot, and writes nothing. Does its height fit on a page, with a title of two lines and a long caption? */
bool plot_measure(struct plot *plot, const struct figures_request *request, const struct page *page);
/* Opens the files and writes everything up to the first panel. */
bool plot_begin(struct plot *plot, const struct figures_request *request, const char *name, const struct page *page,
	struct results_error *error);
/* What a block of the data file contains. Any text may be NULL, and the first NULL ends the columns. */
struct block_heading {
	const char *series; /* the quantity, or the sort of marks */
	const char *group;  /* the runs */
	const char *columns[BLOCK_COLUMNS_MAX];
};
/* Begins a block of the data file with the comment "SERIES: GROUP: COLUMN, COLUMN", and returns its index. Write its rows to
 * plot->data. */
size_t plot_block(struct plot *plot, const struct block_heading *heading);
#define PLOT_BLOCK(plot, series, group, ...) plot_block(plot, &(struct block_heading){series, group, {__VA_ARGS__}})
/* Sets up a panel, with the ranges that the user requests. The caller then writes a `plot` command to plot->script. */
void plot_panel(struct plot *plot, struct panel *panel);
/* Closes the files and runs gnuplot. Call it once after each successful plot_begin. */
bool plot_end(struct plot *plot, struct results_error *error);

/* These write the first and the last lines of the script, for plot_begin, plot_panel and plot_end. */
void script_write_head(struct plot *plot);
void script_begin_names(struct plot *plot);
void script_write_names(struct plot *plot);
/* Records the name of a place along `x` or `y` in the last panel. plot_panel records those of `page.x`. */
void script_name_place(struct plot *plot, char axis, size_t place, const char *name);
void script_name_x(struct plot *plot, const struct axis *x);
/* Records the group of runs in the last panel, if the comments of its blocks do not name it. */
void script_name_group(struct plot *plot, const char *name);
/* Records the whole name behind a shortened one. plot_end records those of the swept values. */
void script_name_whole(struct plot *plot, const char *shown, const char *whole);

/* Writes a label at a point of the page, with gnuplot's options `how`. */
void plot_label(struct plot *plot, double x, double y, const char *text, const char *how);
/* The same for each line of `text`, from y downwards. Overwrites the line breaks. */
void plot_lines(struct plot *plot, double x, double y, double leading, char *text, const char *how);
/* Returns the number of rows of the legend, and with `draw` draws it from y downwards. */
size_t plot_legend(struct plot *plot, double y, bool draw);

/* Line style of gnuplot for the i-th colour. */
size_t plot_style(size_t i);

/* Fills of one colour also have lines, since prints may be grey: writes the fill for drawing the same area again. False: this
 * colour has no lines. */
bool plot_hatching(size_t i, bool pale, char fill[120]);

/* Checks the names before any file is replaced, and removes what an interrupted gnuplot has left. */
bool plot_check_names(const struct plot *plot, struct results_error *error);

#endif
