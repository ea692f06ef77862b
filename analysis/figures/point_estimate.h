/* What a figure shows of a KPI at each of its places. All numbers and counts are those of a pivot (analysis/pivot.h). */
#ifndef ANALYSIS_POINT_ESTIMATE_H
#define ANALYSIS_POINT_ESTIMATE_H

#include "figures/layout/factor_layout.h"
#include "figures/gnuplot/gnuplot_script.h"

#define FEW_RUNS 4 /* so many replications can be drawn one by one */
#define TROUBLES_COLUMNS "unsafe runs", "stalled runs", "overloaded runs", "unfinished runs"
#define TROUBLE_MARK "†"
#define UNSAFE_MARK "‡"
#define UNBOUNDED_MARK "∞"

/* The job that made it owns it (figure_job.h). */
struct shown_kpi {
	const struct column *column;
	struct quantity quantity;
	double *values; /* by row of the frame */
	const struct layout *layout;
	struct pivot pivot;
	struct pivot narrowed; /* see kpis_share_settings */
	struct shown_kpi *next;
};

struct troubles {
	size_t n_unsafe, n_stalled, n_overloaded, n_unfinished;
	enum worst_case_kind worst; /* it is marked in the same places */
	bool is_rough;              /* cell_is_rough */
};

#define ROUGH_MARK "≈"

/* The mark before a number: that of a lower bound, that of a rough value, or "". */
const char *troubles_prefix(const struct troubles *troubles);

/* A cell in the unit of its axis. */
struct estimate {
	struct interval y; /* n = 0: there is no value; the ends are NaN if no interval is drawn */
	double runs[FEW_RUNS];
	size_t n_runs; /* 0: the replications are too many to be drawn */
	struct troubles troubles;
	bool cut_short;
};

/* Computes the KPI's cells at the places of a finished layout. */
void layout_measure(const struct layout *layout, struct shown_kpi *kpi);
/* The same for a KPI that the caption describes. */
void layout_show(struct layout *layout, struct shown_kpi *kpi);
/* Both coordinates of a point must be means over the same settings: omits from each measured KPI what the other omits. */
void kpis_share_settings(struct shown_kpi *a, struct shown_kpi *b);

/* A place without runs has an empty cell. O(log cells). */
const struct pivot_cell *layout_cell(
	const struct layout *layout, const struct pivot *pivot, const size_t place[AXIS_N]);
/* Is it a share of items that is 0 in all runs, or 1 in all? It has no interval. */
bool cell_is_extreme_share(const struct pivot_cell *cell);
/* Is it a throughput that short runs can bias by more than a quarter? It is no lower bound, since a longer load
 * can slow a service down. */
bool cell_is_rough(const struct pivot_cell *cell);
struct estimate estimate_of(const struct pivot_cell *cell, double scale);
struct estimate estimate_at(const struct shown_kpi *kpi, const size_t place[AXIS_N]);

/* Continues a row of the data file with the mean, its interval and n. */
void interval_write(const struct interval *y, FILE *out);
/* Ends the row with TROUBLES_COLUMNS. */
void troubles_write(const struct troubles *troubles, FILE *out);
/* A point is also marked if its KPI along x is a lower bound. */
void troubles_add_of_x(struct troubles *troubles, struct troubles of_x);
/* UNSAFE_MARK, TROUBLE_MARK or "". */
const char *troubles_sign(const struct troubles *troubles);
/* Marks a point of the panel if it has such runs, or a worst error that is not exact, in the colour of a line
 * style. An unbounded one is marked at the top, whatever y is. Call it before the command `plot` begins. */
void troubles_mark(
	const struct troubles *troubles, double x, double y, size_t style, struct plot *plot, const struct panel *panel);

#endif
