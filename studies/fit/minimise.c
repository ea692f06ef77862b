/* Finds the values with the smallest errors, in few runs.
 *
 * A KPI often does not depend on a key until a limit binds, so slopes alone are not enough. A scan therefore moves one key across
 * its range, and looks closely at the end of each plateau. A descent by Powell's dogleg, from GSL, then moves all keys together.
 * Simulated KPIs are rough, so slopes are measured over wide steps. Values have three digits, which hides differences between
 * machines in the last bits of GSL's results. */
#include "fitting.h"

#include "base/memory.h"

#include <assert.h>
#include <gsl/gsl_errno.h>
#include <gsl/gsl_multifit_nlinear.h>
#include <math.h>
#include <stdlib.h>

/* Costs that differ by less than this factor and this sum may differ by chance. */
#define CHANCE_FACTOR 1.1
#define CHANCE_SUM (.02 * .02)
#define LEAST_GAIN .01 /* share of the cost that a new best point must save */
#define EDGE_OCTAVES .15
#define SMALL_ERROR .002 /* no search tries to get closer */
#define ROUNDS_MAX 3

#define OCTAVES_PER_UNIT (1 / .3) /* GSL's first step is at most 0.3 long */
#define PULL .003                 /* an error for each octave from the origin, so that a key without a slope stays */
#define NO_SLOPE .005             /* errors that change by less show no slope */
#define WIDE_STEP (1. / 3)
#define STEPS_MAX 8
#define NEAR (1. / 4) /* of the step of a descent: a point that has been tried so near serves instead of a new one */
#define MISSES_MAX 2  /* points in a row that are no better */

struct search search_begin(struct fit *fit, struct row_set set, struct fit_point point, double enough)
{
	return (struct search){fit, set, FIT_NO_KEY, enough, point, errors_at(fit, &point, set, NULL)};
}

/* Returns the cost of the point, which may become the best one. */
static double search_try(struct search *search, const struct fit_point *point, double *errors)
{
	const double cost = errors_at(search->fit, point, search->set, errors);
	if (cost < search->cost * (1 - LEAST_GAIN)) {
		search->best = *point;
		search->cost = cost;
	}
	return cost;
}

/* --- Scans --- */

static bool is_worse(double cost, double than)
{
	return cost > than * CHANCE_FACTOR + CHANCE_SUM;
}

/* One direction of a scan, in octaves from its origin. */
struct ray {
	double inside, outside; /* the last point that is no worse than earlier ones, and the first worse one; NaN: none */
	double inside_cost, lowest;
	bool is_flat; /* two successive points have about the same cost */
};

static struct ray follow_ray(struct search *search, struct fit_point origin, double cost, size_t key, double sign)
{
	struct ray ray = {.outside = NAN, .inside_cost = cost, .lowest = cost};
	double last = origin.values[key];
	while (search->cost > search->enough) {
		const double octaves = ray.inside + sign * fmin(fmax(fabs(ray.inside), 1), 3);
		const struct fit_point point = point_moved(search->fit, origin, key, octaves);
		if (point.values[key] == last) {
			ray.is_flat |= ray.inside == 0; /* a key that begins at the end of its range may have no effect there */
			break;
		}
		last = point.values[key];
		cost = search_try(search, &point, NULL);
		if (is_worse(cost, ray.lowest)) {
			ray.outside = octaves;
			break;
		}
		ray.is_flat |= !is_worse(ray.inside_cost, cost);
		ray.inside = octaves;
		ray.inside_cost = cost;
		ray.lowest = fmin(ray.lowest, cost);
	}
	return ray;
}

/* A narrow valley may lie between a plateau and the first worse point. */
static void bisect_edge(struct search *search, struct fit_point origin, size_t key, struct ray ray)
{
	while (fabs(ray.outside - ray.inside) > EDGE_OCTAVES && search->cost > search->enough) {
		const double middle = (ray.inside + ray.outside) / 2;
		const struct fit_point point = point_moved(search->fit, origin, key, middle);
		const double cost = search_try(search, &point, NULL);
		if (is_worse(ray.lowest, cost)) {
			return;
		}
		*(is_worse(cost, ray.lowest) ? &ray.outside : &ray.inside) = middle;
	}
}

void search_scan(struct search *search, size_t key)
{
	if (key == search->fixed || search->cost <= search->enough) {
		return;
	}
	const struct fit_point origin = search->best;
	const double cost = search->cost;
	const struct fit_point first[] = {
		point_moved(search->fit, origin, key, -1), point_moved(search->fit, origin, key, 1)};
	trials_run(search->fit, first, 2, search->set);
	const struct ray down = follow_ray(search, origin, cost, key, -1), up = follow_ray(search, origin, cost, key, 1);
	if ((down.is_flat || up.is_flat) && !is_worse(cost, search->cost)) {
		bisect_edge(search, origin, key, down);
		bisect_edge(search, origin, key, up);
	}
}

/* --- Descents --- */

struct descent {
	struct search *search;
	struct fit_point origin, tried;
	size_t keys[FIT_KEYS_MAX], n_keys, n_errors;
	double step;
	double cost; /* at the last point with slopes */
	unsigned n_misses;
	double *here, *there; /* errors */
};

static bool is_near(const struct descent *descent, const struct fit_point *one, const struct fit_point *other)
{
	for (size_t key = 0; key < descent->search->fit->n_keys; key++) {
		const double reach = key == descent->search->fixed ? 0 : NEAR * fabs(descent->step);
		if (!(fabs(octaves_between(one->values[key], other->values[key])) <= reach)) {
			return false;
		}
	}
	return true;
}

/* Only the wide first descents take such points, so that a fit without some rows does not inherit the values of the whole one. */
static struct fit_point tried_nearby(const struct descent *descent, struct fit_point point)
{
	const struct search *search = descent->search;
	if (fabs(descent->step) < WIDE_STEP || points_equal(search->fit, &point, &descent->origin)) {
		return point;
	}
	struct fit_point oldest = point;
	for (const struct fit_trial *trial = search->fit->trials; trial != NULL; trial = trial->next) {
		if (is_near(descent, &trial->point, &point) && trial_is_known(search->fit, &trial->point, search->set)) {
			oldest = trial->point;
		}
	}
	return oldest;
}

static struct fit_point point_at(const struct descent *descent, const gsl_vector *x)
{
	struct fit_point point = descent->origin;
	for (size_t i = 0; i < descent->n_keys; i++) {
		point = point_moved(descent->search->fit, point, descent->keys[i], OCTAVES_PER_UNIT * gsl_vector_get(x, i));
	}
	return tried_nearby(descent, point);
}

static int errors_for_gsl(const gsl_vector *x, void *context, gsl_vector *errors)
{
	struct descent *descent = context;
	const struct fit_point point = point_at(descent, x);
	const bool is_new = !points_equal(descent->search->fit, &point, &descent->tried);
	if (is_new && descent->n_misses++ == MISSES_MAX) {
		return GSL_ENOPROG;
	}
	descent->tried = point;
	search_try(descent->search, &point, descent->here);
	for (size_t i = 0; i < descent->n_errors; i++) {
		gsl_vector_set(errors, i, descent->here[i]);
	}
	for (size_t i = 0; i < descent->n_keys; i++) {
		gsl_vector_set(errors, descent->n_errors + i, PULL * OCTAVES_PER_UNIT * gsl_vector_get(x, i));
	}
	return GSL_SUCCESS;
}

/* A neighbour that differs, also for a small whole number, unless the key's range ends here. */
static struct fit_point neighbour(const struct fit *fit, struct fit_point point, size_t key, double step)
{
	struct fit_point moved = point_moved(fit, point, key, step);
	for (unsigned times = 2; moved.values[key] == point.values[key] && fabs(step) * times < 2; times *= 2) {
		moved = point_moved(fit, point, key, step * times);
	}
	return moved;
}

/* Writes the slopes along the i-th key. False: there are none on this side. */
static bool take_slopes(struct descent *descent, struct fit_point point, size_t i, double step, gsl_matrix *slopes)
{
	const size_t key = descent->keys[i];
	const struct fit_point other = neighbour(descent->search->fit, point, key, step);
	if (other.values[key] == point.values[key]) {
		return false;
	}
	search_try(descent->search, &other, descent->there);
	const double distance = octaves_between(point.values[key], other.values[key]) / OCTAVES_PER_UNIT;
	double largest = 0;
	for (size_t k = 0; k < descent->n_errors; k++) {
		gsl_matrix_set(slopes, k, i, (descent->there[k] - descent->here[k]) / distance);
		largest = fmax(largest, fabs(descent->there[k] - descent->here[k]));
	}
	return largest > NO_SLOPE;
}

/* Ends the descent before it makes any runs, if the last step has gained little. */
static int slopes_for_gsl(const gsl_vector *x, void *context, gsl_matrix *slopes)
{
	struct descent *descent = context;
	struct search *search = descent->search;
	const struct fit_point point = point_at(descent, x);
	const double cost = search_try(search, &point, descent->here);
	if (cost > descent->cost * (1 - 3 * LEAST_GAIN) || search->cost <= search->enough) {
		return GSL_ENOPROG;
	}
	descent->cost = cost;
	descent->n_misses = 0;
	struct fit_point neighbours[FIT_KEYS_MAX];
	for (size_t i = 0; i < descent->n_keys; i++) {
		neighbours[i] = neighbour(search->fit, point, descent->keys[i], descent->step);
	}
	trials_run(search->fit, neighbours, descent->n_keys, search->set);
	gsl_matrix_set_zero(slopes);
	for (size_t i = 0; i < descent->n_keys; i++) {
		if (!take_slopes(descent, point, i, descent->step, slopes)) {
			take_slopes(descent, point, i, -descent->step, slopes);
		}
		gsl_matrix_set(slopes, descent->n_errors + i, i, PULL * OCTAVES_PER_UNIT);
	}
	return GSL_SUCCESS;
}

void search_descend(struct search *search, double step)
{
	struct descent descent = {.search = search,
		.origin = search->best,
		.tried = search->best,
		.n_errors = errors_count(search->fit, search->set),
		.step = step,
		.cost = INFINITY};
	for (size_t key = 0; key < search->fit->n_keys; key++) {
		if (key != search->fixed) {
			descent.keys[descent.n_keys++] = key;
		}
	}
	if (descent.n_keys == 0) {
		return;
	}
	descent.here = memory_zeroed(2 * descent.n_errors, sizeof(double));
	descent.there = descent.here + descent.n_errors;
	gsl_multifit_nlinear_parameters method = gsl_multifit_nlinear_default_parameters();
	method.trs = gsl_multifit_nlinear_trs_dogleg;
	method.scale = gsl_multifit_nlinear_scale_levenberg;
	method.factor_up = 2;
	method.factor_down = 3;
	gsl_multifit_nlinear_fdf problem = {.f = errors_for_gsl,
		.df = slopes_for_gsl,
		.n = descent.n_errors + descent.n_keys,
		.p = descent.n_keys,
		.params = &descent};
	gsl_multifit_nlinear_workspace *space = must(
		gsl_multifit_nlinear_alloc(gsl_multifit_nlinear_trust, &method, problem.n, problem.p));
	gsl_vector *origin = must(gsl_vector_calloc(problem.p));
	int status = gsl_multifit_nlinear_init(origin, &problem, space);
	for (unsigned i = 0; i < STEPS_MAX && status == GSL_SUCCESS; i++) {
		status = gsl_multifit_nlinear_iterate(space);
	}
	gsl_vector_free(origin);
	gsl_multifit_nlinear_free(space);
	free(descent.here);
}

/* --- The whole search --- */

/* Any one key may explain most of the error, and lead into another valley. Each therefore gets a descent of its own. */
static struct search search_from_start(struct fit *fit, struct row_set set, double enough)
{
	struct fit_point start = point_given();
	for (size_t key = 0; key < fit->n_keys; key++) {
		start.values[key] = fit->keys[key].start;
	}
	struct search best = search_begin(fit, set, start, enough);
	for (size_t key = 0; key < fit->n_keys && best.cost > enough; key++) {
		struct search own = search_begin(fit, set, start, enough);
		search_scan(&own, key);
		search_descend(&own, WIDE_STEP);
		search_try(&best, &own.best, NULL);
	}
	return best;
}

/* A key that has only moved by chance returns to its start. */
static void undo_idle_moves(struct search *search)
{
	for (size_t key = 0; key < search->fit->n_keys; key++) {
		struct fit_point point = search->best;
		point.values[key] = search->fit->keys[key].start;
		if (errors_at(search->fit, &point, search->set, NULL) <= search->cost * (1 + LEAST_GAIN)) {
			search->best = point;
		}
	}
}

struct fit_point best_point(struct fit *fit, struct row_set set, double enough)
{
	assert(fit->n_keys > 0);
	enough = fmax(enough, SMALL_ERROR * SMALL_ERROR * (double)errors_count(fit, set));
	struct search search = search_from_start(fit, set, enough);
	double before = INFINITY;
	for (unsigned round = 0; round < ROUNDS_MAX && search.cost < .8 * before; round++) {
		before = search.cost;
		for (size_t key = 0; key < fit->n_keys; key++) {
			search_scan(&search, key);
		}
		search_descend(&search, -1. / 6);
	}
	search_descend(&search, 1. / 16);
	undo_idle_moves(&search);
	return search.best;
}
