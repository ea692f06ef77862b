/* Draws the picture of a record of graphs with gnuplot. */
#ifndef ANALYSIS_GRAPH_FIGURE_H
#define ANALYSIS_GRAPH_FIGURE_H

#include "analysis/figures.h"
#include "results/graph_picture.h"

/* Draws NAME.svg (.png, .pdf) into the request's folder. A narrow figure has its panels below each other. False: see `error`. */
bool graph_figure_draw(const struct graph_picture *picture, const struct figures_request *request, const char *name,
	bool wide, struct results_error *error);

#endif
