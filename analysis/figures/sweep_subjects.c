#include "sweep_subjects.h"

#include "analysis/short_runs.h"
#include "analysis/swept_sizes.h"
#include "runs/frame.h"
#include "figures/layout/user_axes.h"

#include <assert.h>
#include <string.h>

/* The threshold can be a swept key itself, or a key in the swept maps of `scorer`. */
static bool sets_threshold(const struct factor *factor)
{
	if (strncmp(factor->key, "scorer", strlen("scorer")) != 0 || factor->n_levels < 2) {
		return false;
	}
	bool does = strstr(factor->key, ".threshold") != NULL;
	for (size_t level = 0; level < factor->n_levels; level++) {
		does |= strstr(factor->levels[level], "threshold:") != NULL;
	}
	return does;
}

static bool sweeps_threshold(const struct frame *frame)
{
	for (size_t f = 0; f < frame->n_factors; f++) {
		if (sets_threshold(&frame->factors[f])) {
			return true;
		}
	}
	return false;
}

/* The steady throughput omits the start and the end of a run, which distort the plain throughput of a short run. */
static const char *throughput_kpi(struct pivot *points)
{
	if (pivot_is_too_short_for(points, "throughput_per_s") &&
		pivot_has_values(points, "steady_throughput_per_s", false)) {
		return "steady_throughput_per_s";
	}
	return "throughput_per_s";
}

static size_t add_if_measured(struct pivot *points, const char *kpi, const char *names[SUBJECTS_MAX], size_t n)
{
	assert(n < SUBJECTS_MAX);
	if (kpi != NULL && pivot_has_values(points, kpi, false)) {
		names[n++] = kpi;
	}
	return n;
}

size_t sweep_subjects(const struct frame *frame, const char *names[SUBJECTS_MAX])
{
	struct pivot points;
	pivot_open(&points, &(struct pivot_request){frame, .keys = ALL_KEYS});
	size_t n = add_if_measured(&points, "backdoor_success", names, 0);
	n = n > 0 ? n : add_if_measured(&points, "flip_success", names, 0);
	if (sweeps_threshold(frame)) {
		const bool has_honest_rate = schema_find(frame->schema, "honest_reject_rate") >= 0; /* since version 1.5 */
		n = add_if_measured(&points, "false_accept_rate", names, n);
		n = add_if_measured(&points, has_honest_rate ? "honest_reject_rate" : "false_reject_rate", names, n);
	}
	if (points.n > 1 && frame_highest(frame, "overloaded") > 0) {
		n = add_if_measured(&points, throughput_kpi(&points), names, n);
	}
	const bool has_uploads = frame_compresses_uploads(frame) && pivot_has_values(&points, "upload_bytes", false);
	n = add_if_measured(&points, has_uploads ? "upload_bytes" : traffic_kpi_of_swept_sizes(frame), names, n);
	pivot_close(&points);
	return n;
}

bool request_allows_more_panels(const struct figures_request *request)
{
	const bool describes_y = request->y_label != NULL || range_is_given(&request->y_range) || request->mark.axis == 'y';
	return request->kpi == NULL && request->theory == NULL && request->height_pt == 0 && !describes_y;
}
