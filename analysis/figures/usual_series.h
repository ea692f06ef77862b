/* A KPI that is added to a figure with curves can depend on a key that the usual KPIs ignore. All curves are then split by that
 * key, and get other labels. Scripts read the usual series by their labels, so the data file still begins with them. */
#ifndef ANALYSIS_USUAL_SERIES_H
#define ANALYSIS_USUAL_SERIES_H

#include "figure_job.h"

/* The data that a figure has without added KPIs. */
struct usual_series {
	bool is_recording; /* the figure only writes its data into `text` */
	char *text;        /* NULL: there are none */
	size_t n_bytes, n_blocks;
	uint64_t inert_keys; /* the keys that these series ignore */
};

typedef enum figure_outcome curves_figure(struct figure_job *job, bool adds_kpis, struct results_error *error);

/* Draws a figure with its added KPIs, or without them if their curves do not fit. */
enum figure_outcome draw_with_added_kpis(struct figure_job *job, curves_figure *draw, struct results_error *error);

/* These replace plot_begin and plot_end for a figure with curves. */
bool curves_begin_plot(
	const struct curves *curves, struct plot *plot, const struct page *page, struct results_error *error);
bool curves_end_plot(const struct curves *curves, struct plot *plot, struct results_error *error);

#endif
