/* See lbfgs.h. The direction comes from the usual two loops over the remembered steps, and a step is halved until the
 * function falls enough (Armijo's rule). */
#include "lbfgs.h"

#include "base/kernels.h"

#include <math.h>
#include <string.h>

/* The number of remembered steps, as in SciPy. */
static constexpr size_t MEMORY = 10;
/* A step must achieve this share of the decrease that the gradient promises. */
static constexpr double DECREASE_SHARE = 1e-4;
static constexpr int HALVINGS_MAX = 40;

/* A step, the change of the gradient along it, and their scalar product. */
struct pair {
	double *step, *change;
	double curvature;
};

struct search {
	const struct objective *objective;
	double value, *gradient;
	double *ascent, *last_x, *last_gradient;
	struct pair pairs[MEMORY]; /* the newest first */
	size_t n_pairs;
};

/* Multiplies the gradient by the estimate of the inverse Hessian. */
static void find_ascent(struct search *search)
{
	const size_t n = search->objective->n;
	double *ascent = memcpy(search->ascent, search->gradient, n * sizeof(*ascent));
	double along[MEMORY];
	for (size_t i = 0; i < search->n_pairs; i++) {
		const struct pair *pair = &search->pairs[i];
		along[i] = kernels()->dot(pair->step, ascent, n) / pair->curvature;
		kernels()->add_multiple(ascent, ascent, -along[i], pair->change, n);
	}
	if (search->n_pairs > 0) {
		const struct pair *newest = &search->pairs[0];
		kernels()->divide(ascent, n, kernels()->dot(newest->change, newest->change, n) / newest->curvature);
	}
	for (size_t i = search->n_pairs; i-- > 0;) {
		const struct pair *pair = &search->pairs[i];
		const double back = kernels()->dot(pair->change, ascent, n) / pair->curvature;
		kernels()->add_multiple(ascent, ascent, along[i] - back, pair->step, n);
	}
}

/* Takes a step against the ascent. False: no step lowers the function, and x is as it was. */
static bool descend(struct search *search)
{
	const struct objective *objective = search->objective;
	const size_t n = objective->n;
	const double promised = kernels()->dot(search->gradient, search->ascent, n);
	memcpy(search->last_x, objective->x, n * sizeof(*objective->x));
	memcpy(search->last_gradient, search->gradient, n * sizeof(*search->gradient));
	for (int halvings = 0; halvings <= HALVINGS_MAX; halvings++) {
		const double length = ldexp(1, -halvings);
		kernels()->add_multiple(objective->x, search->last_x, -length, search->ascent, n);
		const double value = objective->evaluate(objective->context, search->gradient);
		if (value < search->value - DECREASE_SHARE * length * promised) {
			search->value = value;
			return true;
		}
	}
	memcpy(objective->x, search->last_x, n * sizeof(*objective->x));
	return false;
}

/* Remembers the last step in place of the oldest. False: it shows no curvature, which only rounding can explain. */
static bool remember(struct search *search)
{
	const size_t n = search->objective->n;
	struct pair pair = search->pairs[MEMORY - 1];
	kernels()->add_multiple(pair.step, search->objective->x, -1, search->last_x, n);
	kernels()->add_multiple(pair.change, search->gradient, -1, search->last_gradient, n);
	pair.curvature = kernels()->dot(pair.step, pair.change, n);
	memmove(search->pairs + 1, search->pairs, (MEMORY - 1) * sizeof(pair));
	search->pairs[0] = pair;
	search->n_pairs += search->n_pairs < MEMORY;
	return pair.curvature > 0;
}

static bool is_flat(const struct search *search, double tolerance)
{
	for (size_t i = 0; i < search->objective->n; i++) {
		if (fabs(search->gradient[i]) > tolerance) {
			return false;
		}
	}
	return true;
}

bool lbfgs_minimise(const struct objective *objective, int64_t steps_max, double tolerance, struct arena *scratch)
{
	const size_t n = objective->n;
	struct search search = {.objective = objective,
		.gradient = arena_array(scratch, double, n),
		.ascent = arena_array(scratch, double, n),
		.last_x = arena_array(scratch, double, n),
		.last_gradient = arena_array(scratch, double, n)};
	for (size_t i = 0; i < MEMORY; i++) {
		search.pairs[i] = (struct pair){arena_array(scratch, double, n), arena_array(scratch, double, n)};
	}
	search.value = objective->evaluate(objective->context, search.gradient);
	if (!isfinite(search.value + kernels()->dot(search.gradient, search.gradient, n))) {
		return false;
	}
	for (int64_t step = 0; step < steps_max && !is_flat(&search, tolerance); step++) {
		find_ascent(&search);
		if (!descend(&search) || !remember(&search)) {
			break;
		}
	}
	return true;
}
