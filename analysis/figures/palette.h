/* The colours of figures that are seen together, as in a report. A meaning, such as "protocol raft", gets the next free colour
 * when a figure first shows it, and keeps it. Grey is reserved for figures of a single group. The caller owns the palette. */
#ifndef ANALYSIS_PALETTE_H
#define ANALYSIS_PALETTE_H

#include "runs/frame.h"

#define PALETTE_MAX 11 /* the colours of style.gp without grey */
#define PALETTE_GREY 9

struct palette {
	char meanings[PALETTE_MAX][2 * LABEL_MAX];
	size_t n;
};

/* Replaces a figure's own n colours by those of the n values of `key`. They stay if there is no palette, or if it has too few
 * free colours, since the groups of one figure must differ. A value that is NULL is not shown, and takes no colour. */
void palette_colours(struct palette *palette, const char *key, const char *const *values, size_t n, size_t *colours);
/* The same for the levels of a swept key. */
void palette_levels(struct palette *palette, const struct factor *factor, size_t *colours);

#endif
