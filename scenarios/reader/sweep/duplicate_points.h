/* Finds points of a sweep that are equal but spelled differently.
 *
 * Such points would count as independent runs, although equal replications share their seeds. The comparison
 * uses the resulting settings: 100 ms equals 0.1 s, and `auto` equals its value. */
#ifndef EQUAL_H
#define EQUAL_H

#include "sweep.h"

/* Serialises all settings of a point, so that equal settings give equal bytes. */
void point_content(const struct scenario *point, struct text *out);

/* Adds an error for each point that equals an earlier one, with both names. Expected O(points). */
void refuse_duplicate_points(const struct sweep *sweep, const size_t *origins, const struct scenario *points,
	size_t n_points, struct diagnostics *diagnostics);

#endif
