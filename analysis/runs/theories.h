/* Theoretical values for the runs of a frame and the points of a figure. */
#ifndef ANALYSIS_THEORIES_H
#define ANALYSIS_THEORIES_H

#include "analysis/expected.h"
#include "frame.h"

#include <stdio.h>

struct theories {
	const char *kpi;
	const struct expected **of_row; /* by row of the frame; NULL: no theory is wanted */
	struct expected *of_point;      /* by number of the point in the file */
	int64_t n_points;               /* all numbers are below it */
	size_t n_known, n_unknown;      /* points of the frame */
	const char *why;                /* the reason why the first unknown value is unknown */
};

/* Computes the value at each point with runs in the frame. `expecting` NULL: none. */
void theories_init(
	struct theories *theories, const struct frame *frame, const struct expecting *expecting, const char *kpi);
void theories_finish(struct theories *theories);

/* Prints a line with the number of points that have a theoretical value, and why others have none. `log` may be NULL. */
void theories_log(const struct theories *theories, FILE *log);
/* Appends to a caption how theory is drawn. */
void theories_describe(const struct theories *theories, char *out, size_t size);

/* The pale colour of theory behind measurements, as a gnuplot string. */
#define THEORY_COLOUR "'#A0'.colour(%zu)[2:7]"
#define THEORY_WIDTH 5

#endif
