/* `min-max` and `min-sum`: rows as far as possible from the mean that are still no outliers among the honest
 * rows.
 *
 * All colluders send m = mean + gamma * p, with p one of
 *
 *     std    minus the honest rows' standard deviation, by coordinate
 *     unit   minus the mean's direction: -mean / ||mean||
 *     sign   minus the sign of the mean, by coordinate
 *
 * (or plus, by `direction: up`) and the largest gamma for which
 *
 *     min-max:  max_i ||m - x_i||  <=  max_ij ||x_i - x_j||
 *     min-sum:  sum_i ||m - x_i||^2  <=  max_i sum_j ||x_i - x_j||^2.
 *
 * As in the paper, an oracle checks the condition for one gamma, and the step is halved. The search begins at
 * a gamma that violates the condition and makes 60 halvings, for an error of 2^-60 of that value. Both
 * conditions hold on an interval that begins at 0, since they bound convex functions of gamma. The result is
 * therefore the largest gamma. Floats need only 30 halvings.
 *
 * The squared distance from each honest row is a parabola in gamma, which two passes over the rows determine. The oracle
 * therefore reads the rows again only where the parabolas come so near to the bound that rounding may decide.
 *
 * Departs from the paper's code, which begins at 50 and stops at a step of 1e-5, in the data's unit: here the
 * result scales with the data.
 *
 * Source: [shejwalkar2021], section IV and algorithm 1. */
#include "common.h"
#include "precise_craft.h"

#include "base/kernels.h"

#include <float.h>
#include <math.h>

#define HALVINGS (IS_SINGLE ? 30 : 60)
#define EPSILON (IS_SINGLE ? (double)FLT_EPSILON : DBL_EPSILON)
#define ROUNDINGS 32   /* the usual error of a parabola; a larger one only changes the last digits of gamma */
#define GROUP_ROWS 128 /* the distances between two such groups of rows are in memory at once */

enum perturbation { PERTURBATION_STD, PERTURBATION_UNIT, PERTURBATION_SIGN };
enum { DIRECTION_DOWN, DIRECTION_UP };

struct attack_gamma {
	struct attack_common common;
	int perturbation, direction;
};

/* What a condition bounds, from the n squared distances between a row and the honest rows. */
typedef double measure_fn(const double *distances2, uint32_t n);

static void perturbation_make(
	const struct attack_gamma *attack, const struct craft_view *view, const scalar *mean, scalar *p)
{
	scalar way = attack->direction == DIRECTION_UP ? 1 : -1;
	double length = sqrt(craft_length2(mean, view->dims));
	craft_sd(view, mean, p);
	for (uint32_t k = 0; k < view->dims; k++) {
		scalar sign = (scalar)((mean[k] > 0) - (mean[k] < 0));
		switch (attack->perturbation) {
		case PERTURBATION_UNIT:
			p[k] = length > 0 ? (scalar)(mean[k] / length) : 0;
			break;
		case PERTURBATION_SIGN:
			p[k] = sign;
			break;
		}
		p[k] *= way;
	}
}

static void find_distances2(const struct craft_view *view, const scalar *row, double *distances2)
{
	PRECISE(craft_distances2)(view, row, 0, view->n_honest, distances2);
}

/* max_i ||x_i - row|| */
static double farthest(const double *distances2, uint32_t n)
{
	double most = 0;
	for (uint32_t i = 0; i < n; i++) {
		most = distances2[i] > most ? distances2[i] : most;
	}
	return sqrt(most);
}

static double distance2_sum(const double *distances2, uint32_t n)
{
	double sum = 0;
	for (uint32_t i = 0; i < n; i++) {
		sum += distances2[i];
	}
	return sum;
}

/* The largest distance within or between the groups of honest rows that begin at `first` and `second`. The kernel of floats
 * would overflow for rows that craft_distance2 can measure. */
static double diameter_of_groups(const struct craft_view *view, uint32_t first, uint32_t second)
{
	const scalar *rows[2 * GROUP_ROWS];
	uint32_t n = 0;
	for (uint32_t i = first; i < view->n_honest && i < second + GROUP_ROWS; i++) {
		if (i < first + GROUP_ROWS || i >= second) {
			rows[n++] = craft_row(view->honest, i, view->dims);
		}
	}
	struct arena scratch = {};
	const uint32_t stride = (n + 3) / 4 * 4;
	double *distances2 = arena_array(&scratch, double, ((size_t)stride * stride)), most = 0;
#ifdef SINGLE_PRECISION
	for (uint32_t i = 0; i < n; i++) {
		for (uint32_t k = 0; k < i; k++) {
			distances2[i * stride + k] = craft_distance2(rows[i], rows[k], view->dims);
		}
	}
#else
	kernels()->distances_between(rows, n, view->dims, distances2, stride);
#endif
	for (uint32_t i = 0; i < n; i++) {
		most = fmax(most, farthest(distances2 + (size_t)i * stride, i));
	}
	arena_finish(&scratch);
	return most;
}

/* max_ij ||x_i - x_j||; for single numbers, the range. */
static double diameter(const struct craft_view *view)
{
	double most = 0;
	if (view->dims == 1) {
		scalar min, max;
		craft_range(view, &min, &max);
		return max - min;
	}
	for (uint32_t first = 0; first == 0 || first + GROUP_ROWS < view->n_honest; first += GROUP_ROWS) {
		uint32_t second = first + GROUP_ROWS;
		do {
			most = fmax(most, diameter_of_groups(view, first, second));
			second += GROUP_ROWS;
		} while (second < view->n_honest);
	}
	return most;
}

/* The row farthest from the mean has the largest sum, because sum_j ||x_i - x_j||^2 is n ||x_i - mean||^2
 * plus a constant. */
static double distance2_sum_max(const struct craft_view *view, const scalar *mean, struct arena *scratch)
{
	double *distances2 = arena_array(scratch, double, view->n_honest);
	find_distances2(view, craft_row(view->honest, craft_farthest(view, mean), view->dims), distances2);
	return distance2_sum(distances2, view->n_honest);
}

static void step(const scalar *mean, const scalar *p, double gamma, uint32_t dims, scalar *row)
{
	for (uint32_t k = 0; k < dims; k++) {
		row[k] = mean[k] + (scalar)gamma * p[k];
	}
}

/* The rows mean + gamma * p, up to the distance `reach` from the mean. */
struct ray {
	const struct craft_view *view;
	const scalar *mean, *p;
	double reach, gamma_max;
	double *at_mean, *at_reach; /* the squared distances from the honest rows */
	double rounding;            /* the relative error of a measure that is computed from these */
	scalar *row;                /* scratch */
	double *distances2;         /* scratch */
};

/* The oracle: does the condition hold for this gamma? */
static bool holds(const struct ray *ray, measure_fn *measure, double bound, double gamma)
{
	const struct craft_view *view = ray->view;
	const double share = gamma / ray->gamma_max, bend = share * (1 - share) * ray->reach * ray->reach;
	for (uint32_t i = 0; i < view->n_honest; i++) {
		ray->distances2[i] = (1 - share) * ray->at_mean[i] + share * ray->at_reach[i] - bend;
	}
	const double estimate = measure(ray->distances2, view->n_honest);
	const bool is_known = isnormal(bend) && isfinite(estimate);
	if (is_known && fabs(estimate - bound) > ray->rounding * bound) {
		return estimate <= bound;
	}
	step(ray->mean, ray->p, gamma, view->dims, ray->row);
	if (is_known && measure == farthest) { /* only the rows near the bound can decide */
		for (uint32_t i = 0; i < view->n_honest; i++) {
			if (sqrt(ray->distances2[i]) >= bound - ray->rounding * bound) {
				ray->distances2[i] = craft_distance2(craft_row(view->honest, i, view->dims), ray->row, view->dims);
			}
		}
	} else {
		find_distances2(view, ray->row, ray->distances2);
	}
	return measure(ray->distances2, view->n_honest) <= bound;
}

/* Writes mean + gamma * p for the largest gamma that satisfies the condition. */
static void gamma_craft(const struct attack_gamma *attack, const struct craft_view *view, measure_fn *measure,
	const scalar *mean, double bound, double reach, scalar *out)
{
	struct arena scratch = {0};
	uint32_t dims = view->dims;
	scalar *p = arena_array(&scratch, scalar, dims);
	perturbation_make(attack, view, mean, p);
	double length = sqrt(craft_length2(p, dims));
	double gamma = 0;
	if (length > 0 && isfinite(reach / length)) {
		/* Errors come from the sums, and from rounding the row itself. */
		const double n_errors = 1 + sqrt(craft_length2(mean, dims)) / reach;
		const struct ray ray = {view, mean, p, reach, reach / length,
			.at_mean = arena_array(&scratch, double, view->n_honest),
			.at_reach = arena_array(&scratch, double, view->n_honest), .rounding = ROUNDINGS * n_errors * EPSILON,
			.row = arena_array(&scratch, scalar, dims), .distances2 = arena_array(&scratch, double, view->n_honest)};
		find_distances2(view, mean, ray.at_mean);
		step(mean, p, ray.gamma_max, dims, ray.row);
		find_distances2(view, ray.row, ray.at_reach);
		double half = ray.gamma_max / 2;
		for (int i = 0; i < HALVINGS && gamma + half != gamma; i++, half /= 2) {
			gamma = holds(&ray, measure, bound, gamma + half) ? gamma + half : gamma;
		}
	}
	step(mean, p, gamma, dims, out);
	craft_same(view, out, out);
	arena_finish(&scratch);
}

void PRECISE(min_max_craft)(const void *settings, const struct craft_view *view, scalar *out)
{
	struct arena scratch = {0};
	scalar *mean = arena_array(&scratch, scalar, view->dims);
	craft_mean(view, mean);
	double bound = diameter(view);
	/* The distance to the farthest row is at least the distance to the mean. No row at this distance
	 * satisfies the condition. */
	gamma_craft(settings, view, farthest, mean, bound, bound, out);
	arena_finish(&scratch);
}

void PRECISE(min_sum_craft)(const void *settings, const struct craft_view *view, scalar *out)
{
	struct arena scratch = {0};
	scalar *mean = arena_array(&scratch, scalar, view->dims);
	craft_mean(view, mean);
	double bound = distance2_sum_max(view, mean, &scratch);
	/* The sum is at least n times the square of the distance from the mean. */
	double reach = 2 * sqrt(bound / view->n_honest);
	gamma_craft(settings, view, distance2_sum, mean, bound, reach, out);
	arena_finish(&scratch);
}

#ifndef SINGLE_PRECISION
static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_gamma),
	{PARAM(CHOICE, "perturbation", struct attack_gamma, perturbation), .choices = "std|unit|sign", .fallback = "std",
		.help = "direction in which the honest mean is perturbed. `std` uses the coordinate-wise standard deviation "
				"of the honest predictions, `unit` uses the unit vector along their mean, and `sign` uses the sign "
				"of each coordinate of their mean"},
	{PARAM(CHOICE, "direction", struct attack_gamma, direction), .choices = "down|up", .fallback = "down",
		.help = "whether the perturbation is subtracted from the honest mean (`down`, as in the paper) or added to "
				"it (`up`)"},
	PARAM_END,
};

#define KNOWS \
	"all honest predictions before the attackers send theirs (rushing), but not the scorer or the aggregator. " \
	"The attackers collude. The attack overwrites the values of any attacks listed before it"

const struct attack attack_min_max = {
	.plugin = {PLUGIN("min-max", params, struct attack_gamma),
		.summary = "shifts the honest mean as far as it can while staying inconspicuous: its value is no farther "
				   "from any honest prediction than the two most distant honest predictions are from each other",
		.facts = "depends on the order of classes, replaces earlier lies", .finish = attack_finish},
	.knows = KNOWS,
	.is_candidate = true,
	.craft = min_max_craft,
	.craft_single = min_max_craft_single,
	.effortless = true,
};

const struct attack attack_min_sum = {
	.plugin = {PLUGIN("min-sum", params, struct attack_gamma),
		.summary = "shifts the honest mean as far as it can while staying inconspicuous: the sum of its squared "
				   "distances to the honest predictions is at most the largest such sum of any honest prediction",
		.facts = "depends on the order of classes, replaces earlier lies", .finish = attack_finish},
	.knows = KNOWS,
	.is_candidate = true,
	.craft = min_sum_craft,
	.craft_single = min_sum_craft_single,
	.effortless = true,
};
#endif
