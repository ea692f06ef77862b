/* Dotted lines at numbers along x, each with a label above its panel, such as the f of each protocol. */
#ifndef ANALYSIS_FAULT_BOUNDS_H
#define ANALYSIS_FAULT_BOUNDS_H

#include "figures/figure_job.h"

#define BOUNDS_MAX 4
#define BOUND_ROW_PT 7.5 /* the height of a label */
#define BOUND_OF_F " Dotted lines mark f, the number of faulty validators that a protocol is set to tolerate."
#define BOUND_OF_CRASHES " A crash-tolerant protocol tolerates no Byzantine validator."

struct bounds {
	struct bound {
		double at;
		bool along_y; /* the line is horizontal, and its label is above its left end */
		char label[3 * LABEL_MAX];
	} list[BOUNDS_MAX];
	size_t n;
	bool counts_crashes; /* some f does */
};

bool f_counts_crashes(const struct frame *frame, size_t row);
/* Finds the values of f from 1 to `max` of the curves in a panel (SIZE_MAX: in all). A curve has one if all its
 * runs have the same protocol and the same f. More than BOUNDS_MAX values are none. `of_crashes`: also those that
 * count crashes. O(rows). */
void bounds_of_f(struct bounds *bounds, const struct layout *layout, size_t panel, double max, bool of_crashes);
/* Labels stand in the page's `top_pt`, or without it at the top of the panel. */
void bounds_draw(const struct bounds *bounds, struct plot *plot, const struct panel *panel);

#endif
