/* The figure of `synod calibrate --to`: simulated curves beside measured points, with a panel for each KPI. */
#ifndef ANALYSIS_MEASURED_CURVES_H
#define ANALYSIS_MEASURED_CURVES_H

#include "analysis/figures.h"

struct curve_point {
	size_t curve;
	double x;
	const double *measured, *simulated; /* by KPI; NaN: none */
	bool is_fitted;
	bool is_predicted; /* the user has asked for it in a row without measurements */
};

struct measured_curves {
	const char *x_key, *x_unit; /* NULL: x numbers the rows, and the points are not joined */
	const struct column *kpis;
	const char *const *names;   /* of the curves */
	struct curve_point *points; /* the figure sorts them */
	size_t n_kpis, n_curves, n_points;
	bool has_fit;
};

/* Draws the figure request->name. False: see `error`. */
bool measured_curves_draw(
	const struct figures_request *request, const struct measured_curves *figure, struct results_error *error);

#endif
