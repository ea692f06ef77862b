/* The geometric median: the point with the least total distance to the rows, in any number of columns.
 *
 * The total distance is convex, and smooth except at the rows. Its gradient is minus the *pull*: the sum of the unit
 * vectors from the point to the rows. A point is a geometric median if and only if the pull of the rows elsewhere is at
 * most the number of rows at the point (Kuhn 1973). Every result is checked by this condition.
 *
 * Weiszfeld's step converges slowly if a row is the median, or if the rows are almost on a line. The search therefore
 * takes Newton's steps. Conjugate gradients solve their equations, and a line search finds the point at which the pull
 * along the step changes its sign. The nearest row is tested as a candidate too. A step costs a few passes over the
 * rows. If there are more columns than rows, the search works in the subspace that the rows span.
 *
 * Sources: [vardi2000], eq. 2.6 (the step from a row); Nocedal, Wright, Numerical Optimization, 2006, algorithm 7.1
 * (inexact Newton). */
#include "row_kernels.h"
#include "row_span.h"

#include <float.h>
#include <math.h>
#include <string.h>

#define NEWTON_STEPS_MAX 200
#define CONJUGATE_STEPS_MAX 200
#define LINE_STEPS_MAX 60
/* The span costs as much as the whole search once there are about this many rows. */
#define SPANNED_ROWS_MAX 512
/* The span's origin may be this many times as far from the median as the nearest row. Errors grow with the square. */
#define ORIGIN_RATIO_MAX 16
/* The largest pull for each row that may be a rounding error. */
#define PULL_ROUNDING 1e-14
/* The same for the distance from a row, relative to its coordinates. */
#define ROW_ROUNDING 1e-14

struct geometric_settings {
	struct aggregator_common common;
	int64_t iterations; /* not above 0: the exact median */
	double smoothing;
};

struct search {
	uint32_t n, dims;
	const double *points; /* n of dims numbers */
	bool *tried;          /* by point: tested as the median */
	/* The rows as seen from the current point. */
	double *distances; /* n */
	double *units;     /* unit vectors to the rows; 0 for a row at the point */
	double *pull;      /* the sum of `units` */
	double pull_length;
	uint32_t n_here, nearest;                        /* n_here: rows at the point; nearest: a nearest row */
	double *step, *residual, *along, *image, *trial; /* scratch vectors of dims numbers */
};

static double dot(const double *a, const double *b, uint32_t n)
{
	return kernels()->dot(a, b, n);
}

/* to += factor * from */
static void add(double *to, double factor, const double *from, uint32_t n)
{
	kernels()->add_then_dot(to, factor, from, NULL, n);
}

static double largest_of(const double *numbers, uint32_t n)
{
	double largest = 0;
	for (uint32_t i = 0; i < n; i++) {
		largest = fmax(largest, fabs(numbers[i]));
	}
	return largest;
}

static void feel(struct search *search, const double *point)
{
	uint32_t dims = search->dims;
	memset(search->pull, 0, dims * sizeof(*search->pull));
	search->n_here = search->nearest = 0;
	for (uint32_t i = 0; i < search->n; i++) {
		double *unit = search->units + (size_t)i * dims;
		search->distances[i] = row_direction(point, search->points + (size_t)i * dims, dims, unit);
		search->n_here += search->distances[i] == 0;
		if (search->distances[i] < search->distances[search->nearest]) {
			search->nearest = i;
		}
		add(search->pull, 1, unit, dims);
	}
	search->pull_length = sqrt(dot(search->pull, search->pull, dims));
}

static bool is_answer(const struct search *search)
{
	return search->pull_length <= search->n_here + PULL_ROUNDING * search->n;
}

/* The second derivative along `direction`: the sum of (direction - unit (unit . direction)) / distance. */
static void bend(const struct search *search, const double *direction, double *out)
{
	uint32_t dims = search->dims;
	double inverse_sum = 0;
	memset(out, 0, dims * sizeof(*out));
	for (uint32_t i = 0; i < search->n; i++) {
		if (search->distances[i] > 0) {
			const double *unit = search->units + (size_t)i * dims;
			add(out, -dot(unit, direction, dims) / search->distances[i], unit, dims);
			inverse_sum += 1 / search->distances[i];
		}
	}
	add(out, inverse_sum, direction, dims);
}

/* Newton's step towards a pull of 0, only as exact as the search needs. If the equations cannot be solved, the step is
 * the pull itself. */
static void newton(struct search *search)
{
	uint32_t dims = search->dims;
	double *step = search->step, *residual = search->residual, *along = search->along;
	double rest = search->pull_length * search->pull_length;
	double enough = fmin(.5, search->pull_length / search->n);
	enough *= enough * rest;
	memset(step, 0, dims * sizeof(*step));
	memcpy(residual, search->pull, dims * sizeof(*residual));
	memcpy(along, residual, dims * sizeof(*along));
	for (uint32_t i = 0; i < CONJUGATE_STEPS_MAX && rest > enough; i++) {
		bend(search, along, search->image);
		double curvature = dot(along, search->image, dims);
		double length = rest / curvature;
		if (!(curvature > 0) || !isfinite(length)) {
			break; /* the curvature is almost 0 */
		}
		add(step, length, along, dims);
		add(residual, -length, search->image, dims);
		double left = dot(residual, residual, dims);
		for (uint32_t k = 0; k < dims; k++) {
			along[k] = residual[k] + left / rest * along[k];
		}
		rest = left;
	}
	if (!(dot(step, search->pull, dims) > 0)) {
		memcpy(step, search->pull, dims * sizeof(*step));
	}
}

/* The step of Vardi and Zhang, from a row that is not the median. */
static void leave_row(struct search *search)
{
	double inverse_sum = 0;
	for (uint32_t i = 0; i < search->n; i++) {
		inverse_sum += search->distances[i] > 0 ? 1 / search->distances[i] : 0;
	}
	double scale = (1 - search->n_here / search->pull_length) / inverse_sum;
	for (uint32_t k = 0; k < search->dims; k++) {
		search->step[k] = scale * search->pull[k];
	}
}

/* Moves along the step until the absolute value of the pull along it is at most half of the initial one. The pull along
 * the step only falls, since the total distance is convex. False: the point did not move. */
static bool go(struct search *search, double *point)
{
	uint32_t dims = search->dims;
	double share = 1, low = 0, high = INFINITY;
	double first = dot(search->pull, search->step, dims);
	/* A step between almost equal rows may be too long by any factor, so halvings count only after a trial that falls short. */
	for (int i = 0; i < LINE_STEPS_MAX && share > 0; i += low > 0) {
		memcpy(search->trial, point, dims * sizeof(*point));
		add(search->trial, share, search->step, dims);
		feel(search, search->trial);
		double slope = dot(search->pull, search->step, dims);
		if (fabs(slope) <= first / 2) {
			break;
		}
		if (slope > 0) {
			low = share;
		} else {
			high = share;
		}
		share = isfinite(high) ? (low + high) / 2 : 2 * share;
	}
	bool moved = memcmp(point, search->trial, dims * sizeof(*point)) != 0;
	memcpy(point, search->trial, dims * sizeof(*point));
	return moved;
}

/* Finds the median to the precision of floating-point numbers. `point` is the start and the result. `search` then
 * describes the rows as seen from there, or from the row that is the median. */
static void find(struct search *search, double *point)
{
	double *row = search->image;
	bool has_restarted = false;
	feel(search, point);
	for (int i = 0; i < NEWTON_STEPS_MAX && !is_answer(search); i++) {
		uint32_t nearest = search->nearest;
		if (!search->tried[nearest]) {
			search->tried[nearest] = true;
			memcpy(row, search->points + (size_t)nearest * search->dims, search->dims * sizeof(*row));
			feel(search, row);
			if (is_answer(search)) {
				return;
			}
			feel(search, point);
		}
		if (search->n_here > 0) {
			leave_row(search);
		} else {
			newton(search);
		}
		/* Near a row, the rounding of the point alone keeps the pull above its bound. */
		const double size = largest_of(point, search->dims);
		if (largest_of(search->step, search->dims) >= DBL_EPSILON * size && go(search, point)) {
			continue;
		}
		if (has_restarted || search->distances[search->nearest] > ROW_ROUNDING * size) {
			return;
		}
		/* Newton's steps can end at a row that is not the median. Only the step from the row itself leaves it. */
		has_restarted = true;
		memcpy(point, search->points + (size_t)search->nearest * search->dims, search->dims * sizeof(*point));
		feel(search, point);
	}
}

/* Searches among these rows, beginning at `point`. False: `point` is the median already. */
static bool search_from(struct search *search, const struct rows *points, double *point, struct arena *scratch)
{
	const uint32_t n = points->n, dims = points->dims;
	*search = (struct search){.n = n,
		.dims = dims,
		.points = points->values,
		.tried = arena_array(scratch, bool, n),
		.distances = arena_array(scratch, double, n),
		.units = arena_array(scratch, double, ((size_t)n * dims))};
	double **vectors[] = {
		&search->pull, &search->step, &search->residual, &search->along, &search->image, &search->trial};
	for (size_t i = 0; i < sizeof(vectors) / sizeof(vectors[0]); i++) {
		*vectors[i] = arena_array(scratch, double, dims);
	}
	feel(search, point);
	if (is_answer(search)) {
		return false;
	}
	find(search, point);
	return true;
}

/* The coordinates in the span are precise only relative to the distances from its origin, which is a row. If another row turns
 * out to be much nearer to the median, the search is therefore repeated from there. */
static void search_in_span(struct search *search, const struct rows *rows, struct arena *scratch)
{
	bool *was_origin = arena_array(scratch, bool, rows->n);
	for (uint32_t origin = rows->n / 2; !was_origin[origin]; origin = search->nearest) {
		was_origin[origin] = true;
		const struct rows points = rows_in_span(rows, row_at(rows, origin), scratch);
		double *point = arena_array(scratch, double, points.dims);
		rows_median(&points, point, scratch);
		search_from(search, &points, point, scratch);
		if (search->distances[origin] <= ORIGIN_RATIO_MAX * search->distances[search->nearest]) {
			return;
		}
	}
}

/* Limits a value to the range of column k, which a few rows usually show to contain it. fmin and fmax would leave the sign of
 * a zero to the compiler. */
static double within_column(const struct rows *rows, uint32_t k, double value)
{
	double low = INFINITY, high = -INFINITY;
	for (uint32_t i = 0; i < rows->n && !(low <= value && value <= high); i++) {
		double own = row_at(rows, i)[k];
		low = own < low ? own : low;
		high = own > high ? own : high;
	}
	value = value > low ? value : low;
	return value < high ? value : high;
}

/* Weiszfeld's step on the original rows. Where the pull is 0, a point is the mean of the rows weighted by 1/distance.
 * The result stays within each column's range in spite of rounding. */
static void weigh(const struct search *search, const struct rows *rows, double *out, struct arena *scratch)
{
	double *weights = arena_array(scratch, double, rows->n), total = 0;
	for (uint32_t i = 0; i < rows->n; i++) {
		weights[i] = search->distances[search->nearest] / search->distances[i];
		total += weights[i];
	}
	rows_weighted(rows, weights, total, out);
	for (uint32_t k = 0; k < rows->dims; k++) {
		out[k] = within_column(rows, k, out[k]);
	}
}

/* RFA: a few steps of Weiszfeld, in which no distance counts as less than `smoothing`. Source: [pillutla2019]. The steps
 * start at 0, as in ByzFL. */
static void smoothed_steps(
	const struct geometric_settings *own, const struct rows *rows, double *out, struct arena *scratch)
{
	double *distances = arena_array(scratch, double, rows->n), *weights = arena_array(scratch, double, rows->n);
	double *unit = arena_array(scratch, double, rows->dims);
	assert(own->smoothing > 0);
	memset(out, 0, rows->dims * sizeof(*out));
	for (int64_t step = 0; step < own->iterations; step++) {
		double nearest = DBL_MAX, total = 0;
		for (uint32_t i = 0; i < rows->n; i++) {
			distances[i] = fmin(fmax(row_direction(out, row_at(rows, i), rows->dims, unit), own->smoothing), DBL_MAX);
			nearest = fmin(nearest, distances[i]);
		}
		for (uint32_t i = 0; i < rows->n; i++) {
			weights[i] = nearest / distances[i];
			total += weights[i];
		}
		rows_weighted(rows, weights, total, out);
	}
}

/* If an even number of rows is on a line, all points between the two in the middle are geometric medians. The result is
 * then the start of the search, halfway between them. */
static void geometric_median_aggregate(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const struct geometric_settings *own = settings;
	if (own->iterations > 0) {
		smoothed_steps(own, rows, out, scratch);
		return;
	}
	struct search search = {};
	if (rows->n < rows->dims && rows->n <= SPANNED_ROWS_MAX) {
		search_in_span(&search, rows, scratch);
	} else {
		rows_median(rows, out, scratch);
		if (rows->dims == 1) {
			return;
		}
		const struct rows offsets = rows_offsets(rows, out, scratch);
		if (!search_from(&search, &offsets, arena_array(scratch, double, rows->dims), scratch)) {
			return;
		}
	}
	if (search.n_here > 0) {
		memcpy(out, row_at(rows, search.nearest), rows->dims * sizeof(*out));
	} else {
		weigh(&search, rows, out, scratch);
	}
}

static const struct param params[] = {
	AGGREGATOR_PARAMS("before = nnm|arc",
		"assumed number of attackers, which must be less than half of the predictions. The aggregator itself ignores "
		"it, but the pre-aggregation steps `nnm` and `arc` use it (see `before`)"),
	{PARAM(INT, "iterations", struct geometric_settings, iterations), .flags = PARAM_NONE, RANGE(1, 1000000),
		.fallback = "none",
		.help = "number of smoothed Weiszfeld iterations that approximate the median, starting from the origin (RFA, "
				"Pillutla and others 2019); none: the exact geometric median is computed"},
	{PARAM(REAL, "smoothing", struct geometric_settings, smoothing), .flags = PARAM_EXCLUDE_MIN, .max = 1e300,
		.fallback = "1e-6", .when = "iterations > 0",
		.help = "lower bound for the distances by which a Weiszfeld iteration divides, in the predictions' unit"},
	PARAM_END,
};

const struct aggregator aggregator_geometric_median = {
	.plugin = {PLUGIN("geometric-median", params, struct geometric_settings),
		.summary = "the point with the smallest total distance to all predictions; for scalars, this is the median "
				   "(Vardi, Zhang 2000)",
		.finish = aggregator_finish,
		.facts = "has breakdown point 1/2, is the median of single numbers if before = none and iterations = none"},
	.uses_faulty = true,
	.n_min = n_min_one,
	.aggregate_rows = geometric_median_aggregate,
	.uses_row_at = true,
};
