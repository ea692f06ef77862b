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
 * Departs from the paper's code, which begins at 50 and stops at a step of 1e-5, in the data's unit: here the
 * result scales with the data.
 *
 * Source: [shejwalkar2021], section IV and algorithm 1. */
#include "common.h"
#include "precise_craft.h"

#include <math.h>

#define HALVINGS (IS_SINGLE ? 30 : 60)

enum perturbation { PERTURBATION_STD, PERTURBATION_UNIT, PERTURBATION_SIGN };
enum { DIRECTION_DOWN, DIRECTION_UP };

struct attack_gamma {
	struct attack_common common;
	int perturbation, direction;
};

/* The oracle: does the condition hold for this row? */
typedef bool holds_fn(const struct craft_view *view, const scalar *row, double bound);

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

/* max_i ||x_i - row|| over the honest rows. */
static double farthest(const struct craft_view *view, const scalar *row)
{
	return sqrt(craft_distance2(craft_row(view->honest, craft_farthest(view, row), view->dims), row, view->dims));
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
	for (uint32_t i = 0; i < view->n_honest; i++) {
		most = fmax(most, farthest(view, craft_row(view->honest, i, view->dims)));
	}
	return most;
}

static bool max_holds(const struct craft_view *view, const scalar *row, double bound)
{
	return farthest(view, row) <= bound;
}

static double distance2_sum(const struct craft_view *view, const scalar *row)
{
	double sum = 0;
	for (uint32_t i = 0; i < view->n_honest; i++) {
		sum += craft_distance2(craft_row(view->honest, i, view->dims), row, view->dims);
	}
	return sum;
}

static bool sum_holds(const struct craft_view *view, const scalar *row, double bound)
{
	return distance2_sum(view, row) <= bound;
}

/* The row farthest from the mean has the largest sum, because sum_j ||x_i - x_j||^2 is n ||x_i - mean||^2
 * plus a constant. */
static double distance2_sum_max(const struct craft_view *view, const scalar *mean)
{
	return distance2_sum(view, craft_row(view->honest, craft_farthest(view, mean), view->dims));
}

static void step(const scalar *mean, const scalar *p, double gamma, uint32_t dims, scalar *row)
{
	for (uint32_t k = 0; k < dims; k++) {
		row[k] = mean[k] + (scalar)gamma * p[k];
	}
}

/* Writes mean + gamma * p for the largest gamma that satisfies the condition. */
static void gamma_craft(const struct attack_gamma *attack, const struct craft_view *view, holds_fn *holds,
	const scalar *mean, double bound, double reach, scalar *out)
{
	struct arena scratch = {0};
	uint32_t dims = view->dims;
	scalar *p = arena_array(&scratch, scalar, dims), *row = arena_array(&scratch, scalar, dims);
	perturbation_make(attack, view, mean, p);
	double length = sqrt(craft_length2(p, dims));
	double gamma = 0;
	if (length > 0 && isfinite(reach / length)) {
		double half = reach / length;
		for (int i = 0; i < HALVINGS; i++) {
			half /= 2;
			step(mean, p, gamma + half, dims, row);
			gamma = holds(view, row, bound) ? gamma + half : gamma;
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
	gamma_craft(settings, view, max_holds, mean, bound, bound, out);
	arena_finish(&scratch);
}

void PRECISE(min_sum_craft)(const void *settings, const struct craft_view *view, scalar *out)
{
	struct arena scratch = {0};
	scalar *mean = arena_array(&scratch, scalar, view->dims);
	craft_mean(view, mean);
	double bound = distance2_sum_max(view, mean);
	/* The sum is at least n times the square of the distance from the mean. */
	double reach = 2 * sqrt(bound / view->n_honest);
	gamma_craft(settings, view, sum_holds, mean, bound, reach, out);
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
