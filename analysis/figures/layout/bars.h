/* Bars of one quantity with error bars: groups along x, colours and two tints within a group. If their
 * numbers would have to be rotated, the bars lie in rows instead, each beside its name. */
#ifndef ANALYSIS_BARS_H
#define ANALYSIS_BARS_H

#include "figures/figure_job.h"

struct bars {
	const struct layout *layout;
	const struct shown_kpi *kpi;
	size_t panel;
	double largest; /* the largest value or interval end, as shown */
	double least;   /* the smallest value, at most 0 */
	size_t n_bars;
	size_t widest; /* characters of the longest mean that is printed at a bar */
};

/* Measures the bars of one panel. */
void bars_measure(struct bars *bars);
/* Adapts a finished page to lying bars if they suit its n measured panels. The page may get other columns and rows if it has
 * `n_panels`. The user's options for x and y keep bars standing. */
void bars_choose_form(struct page *page, const struct figures_request *request, const struct bars *all, size_t n);
/* Sets the axes of a panel that has its place, title and label along x, and draws it. */
void bars_draw(struct plot *plot, const struct bars *bars, struct panel panel);

/* Fills the legend with the colours and the two tints. */
void bars_legend(struct page *page, const struct layout *layout);

/* Begins a caption. */
void bars_caption(const struct layout *layout, char *caption, size_t size);

/* The first attack or fault with two levels and no axis, for the tint; -1: none. */
int bars_tint(const struct layout *layout);

#endif
