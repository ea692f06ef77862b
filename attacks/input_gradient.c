#include "input_gradient.h"

#include "base/memory.h"
#include "base/sums.h"
#include "workloads/external_predictor.h"
#include "workloads/items.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* The unit of a feature's shifts: its standard deviation in the user's data, otherwise 1. */
static double scale_of(const struct attack_view *view, uint32_t feature)
{
	return view->data == NULL ? 1 : view->data->feature_scales[feature];
}

/* Lets a program predict all points of the differences at once. */
static void foresee_differences(const struct attack_view *view, const double *x, double reach)
{
	size_t n = view->model->workload->n_features;
	double *points = memory_zeroed(2 * n * n, sizeof(*points));
	for (uint32_t i = 0; i < n; i++) {
		double *above = memcpy(points + 2 * n * i, x, n * sizeof(*x)), *below = memcpy(above + n, x, n * sizeof(*x));
		above[i] = x[i] + reach * scale_of(view, i);
		below[i] = x[i] - reach * scale_of(view, i);
	}
	external_foresee(view->model, BATCH_PROBES, points, 2 * n);
	free(points);
}

static void differences(const struct attack_view *view, const double *x, double reach, double *slope)
{
	const struct prediction_model *model = view->model;
	double moved[FEATURES_MAX];
	if (external_takes_batches(model)) {
		foresee_differences(view, x, reach);
	}
	memcpy(moved, x, prediction_seen_n(model) * sizeof(*moved));
	for (uint32_t i = 0; i < model->workload->n_features; i++) {
		moved[i] = x[i] + reach * scale_of(view, i);
		double above = prediction_height(model, moved, view->honest);
		moved[i] = x[i] - reach * scale_of(view, i);
		double below = prediction_height(model, moved, view->honest);
		moved[i] = x[i];
		slope[i] = reach > 0 ? (above - below) / (2 * reach) : 0;
	}
}

void input_gradient(const struct attack_view *view, const double *x, double reach, double *slope)
{
	uint32_t n = view->model->workload->n_features;
	assert(n <= FEATURES_MAX);
	const double *scales = view->data == NULL ? NULL : view->data->feature_scales;
	if (prediction_has_gradient(view->model)) {
		prediction_gradient(view->model, x, slope);
	} else if (!view->model->predictor->external || !external_slopes(view->model, x, scales, reach, slope)) {
		differences(view, x, reach, slope);
		return;
	}
	for (uint32_t i = 0; i < n; i++) {
		slope[i] *= scale_of(view, i);
	}
}

void gradient_project(const struct attack_view *view, enum norm norm, double epsilon, double *point)
{
	const double *centre = view->seen;
	uint32_t n = view->model->workload->n_features;
	double square_sum = 0;
	for (uint32_t i = 0; i < n; i++) {
		double scale = scale_of(view, i), off = scale > 0 && !isnan(centre[i]) ? (point[i] - centre[i]) / scale : 0;
		square_sum += off * off;
		if (norm == NORM_LINF && fabs(off) > epsilon) {
			point[i] = centre[i] + copysign(epsilon * scale, off);
		}
	}
	double length = sqrt(square_sum);
	if (norm == NORM_L2 && length > epsilon) {
		for (uint32_t i = 0; i < n; i++) {
			point[i] = centre[i] + (point[i] - centre[i]) * (epsilon / length);
		}
	}
}

void gradient_step(const struct attack_view *view, const double *slope, enum norm norm, double length, double *point)
{
	uint32_t n = view->model->workload->n_features;
	const double square_sum = sum_of_products(slope, slope, n);
	double slope_length = sqrt(square_sum);
	for (uint32_t i = 0; i < n; i++) {
		double way = (slope[i] > 0) - (slope[i] < 0);
		if (norm == NORM_L2) {
			way = slope_length > 0 ? slope[i] / slope_length : 0;
		}
		point[i] += length * way * scale_of(view, i);
	}
}
