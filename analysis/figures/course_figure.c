/* See course_figure.h. */
#include "course_figure.h"

#include "figure_job.h"
#include "runs/study_keys.h"

#include <math.h>

#define CURVES_POINTS_MAX 6 /* more curves are hard to tell apart */

/* A swept number belongs on the x axis, so only a few named points are drawn as curves. */
static bool has_few_named_points(const struct frame *frame)
{
	for (const struct factor *factor = frame->factors; factor < frame->factors + frame->n_factors; factor++) {
		if (factor->n_levels > 1 && factor_is_number(factor)) {
			return false;
		}
	}
	size_t n_points = 0;
	for (size_t row = 0; row < frame->n_rows; row++) {
		n_points += frame->point[row] == row;
	}
	return n_points <= CURVES_POINTS_MAX;
}

static bool has_one_point(const struct frame *frame)
{
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (frame->point[row] != frame->point[0]) {
			return false;
		}
	}
	return true;
}

static bool has_faults(const struct frame *frame)
{
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (frame_setting(frame, row, "faults.0.kind")[0] != '\0') {
			return true;
		}
	}
	return false;
}

static bool is_measured(const struct frame *frame, const char *kpi)
{
	return !isnan(frame_highest(frame, kpi));
}

const struct figure_kind *course_figure(const struct frame *frame)
{
	if (!has_few_named_points(frame)) {
		return NULL;
	}
	if (is_measured(frame, "training_s")) {
		return &figure_rounds;
	}
	if (has_faults(frame)) {
		return &figure_series;
	}
	if (!has_one_point(frame)) {
		return NULL;
	}
	if (is_measured(frame, "corruption_rate") && !is_measured(frame, "outage_from_s")) {
		return &figure_errors;
	}
	return &figure_series;
}
