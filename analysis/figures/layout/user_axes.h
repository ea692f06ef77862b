/* The labels, ranges and mark that the user requests for the axes of a figure. */
#ifndef ANALYSIS_USER_AXES_H
#define ANALYSIS_USER_AXES_H

#include "figures/gnuplot/gnuplot_script.h"

#define WHY_BYTES 400

bool range_is_given(const struct figure_range *range);
/* A range in the unit of an axis with this label. Its ends are NaN if the units do not fit. */
struct figure_range range_on_axis(const struct figure_range *range, struct axis_label label);
/* Replaces the ranges of a panel. */
void user_axes_set_ranges(struct plot *plot, struct panel *panel);
/* Returns the x label, which is in hours or days on a long time axis. Its data stay in seconds, and so do its numbers if the user's label says so, or if
 * --xrange or --mark has numbers without a unit. `text` gets the new label. */
struct axis_label user_axes_choose_time_unit(const struct plot *plot, struct panel *panel, char text[LABEL_MAX]);
/* Writes the tics of such an axis, `step` of its units apart. */
void user_axes_write_long_time(FILE *script, const struct panel *panel, double step, bool shown);
/* Draws the mark if the panel reaches it. */
void user_axes_mark(struct plot *plot, const struct panel *panel);
/* After the last panel: finds a request that does not fit the axes. `why` is empty if there is none. */
void user_axes_check(const struct plot *plot, char why[WHY_BYTES]);
/* After the last panel: notes a range without a unit that is far larger than the data, and a label that may mislead. */
void user_axes_note(const struct plot *plot);

#endif
