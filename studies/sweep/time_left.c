#include "studies/time_left.h"

#include "base/memory.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#define LEVELS 4096     /* hashes of a key's values; the few that collide share a factor */
#define SWEEPS 10       /* of the fit, which converges quickly */
#define PART_LEAST .02  /* by which a running run must advance before it is measured */
#define SPREAD_MOST 4   /* between the bounds, whose geometric mean is then within a factor of two */
#define MARGIN 2        /* of a lower bound, for a pace that rises or a load that falls */
#define SAMPLE_LEAST 30 /* measured points, from which the fit is trusted for the others */
#define OVERDUE 2       /* a run without progress that has taken so many times its fitted cost disproves the fit */

struct point {
	uint64_t n_done;
	double took_s; /* by all its finished runs */
	/* The rest is set anew for each estimate. */
	uint64_t n_running;
	double cost_s; /* of one run, as measured; 0: unknown */
	double log_s;  /* its logarithm */
};

struct time_left {
	const struct scenario_file *file;
	size_t n_points, n_swept;
	struct point *points;
	uint16_t *levels; /* by point and swept key */
	double (*factors)[LEVELS];
	double took_s;
	bool counts_begun; /* the present estimate counts begun work as done */
};

struct time_left *time_left_create(const struct scenario_file *file)
{
	struct time_left *left = memory_zeroed(1, sizeof(*left));
	left->file = file;
	left->n_points = scenario_n_points(file);
	left->n_swept = scenario_n_swept(file);
	left->points = memory_zeroed(left->n_points, sizeof(*left->points));
	left->levels = memory_zeroed(left->n_points * left->n_swept, sizeof(*left->levels));
	left->factors = memory_zeroed(left->n_swept, sizeof(*left->factors));
	for (size_t i = 0; i < left->n_points * left->n_swept; i++) {
		const char *text = scenario_swept_value(file, i / left->n_swept, i % left->n_swept).text;
		left->levels[i] = (uint16_t)(XXH3_64bits(text, strlen(text)) % LEVELS);
	}
	return left;
}

void time_left_destroy(struct time_left *left)
{
	free(left->factors);
	free(left->levels);
	free(left->points);
	free(left);
}

void time_left_add(struct time_left *left, const struct run_summary *run)
{
	struct point *point = &left->points[run->point];
	point->n_done++;
	point->took_s += run->took_s;
	left->took_s += run->took_s;
}

/* The logarithm of a point's cost by its settings, without that of key `but`. */
static double fitted(const struct time_left *left, size_t point, size_t but)
{
	double sum = 0;
	for (size_t k = 0; k < left->n_swept; k++) {
		sum += k == but ? 0 : left->factors[k][left->levels[point * left->n_swept + k]];
	}
	return sum;
}

/* Fits the factors of each key in turn to what the others leave of the measured points. */
static void fit(struct time_left *left, double mean)
{
	double *sums = memory_zeroed(2 * LEVELS, sizeof(*sums)), *counts = sums + LEVELS;
	for (size_t i = 0; i < SWEEPS * left->n_swept; i++) {
		size_t k = i % left->n_swept;
		memset(sums, 0, 2 * LEVELS * sizeof(*sums));
		for (size_t p = 0; p < left->n_points; p++) {
			if (left->points[p].cost_s > 0) {
				size_t level = left->levels[p * left->n_swept + k];
				sums[level] += left->points[p].log_s - mean - fitted(left, p, k);
				counts[level]++;
			}
		}
		for (size_t level = 0; level < LEVELS; level++) {
			left->factors[k][level] = sums[level] / (counts[level] + .5); /* few points say little */
		}
	}
	free(sums);
}

/* The time that a run still needs at its pace since its preparation. NaN: unknown. The first items in flight may cost more
 * than later ones, which share batches, so the lower estimate counts them twice. */
static double rest_of(const struct time_left *left, const struct running_run *run)
{
	const double part = left->counts_begun ? run->now.begun : run->now.done;
	const double advance = part - (left->counts_begun ? run->first.begun : run->first.done);
	const double in_flight = part - run->now.done;
	return advance >= PART_LEAST ? (1 - part) * (run->now.took_s - run->first.took_s) / (advance + in_flight) : NAN;
}

/* Sets the costs of the measured points, and returns their number. */
static size_t measure(struct time_left *left, const struct run_all_progress *now)
{
	for (struct point *point = left->points; point < left->points + left->n_points; point++) {
		point->cost_s = point->n_done > 0 ? fmax(point->took_s / (double)point->n_done, 1e-6) : 0;
		point->n_running = 0;
	}
	for (size_t i = 0; i < now->n_running; i++) {
		const struct running_run *run = &now->running[i];
		assert(run->point < left->n_points);
		struct point *point = &left->points[run->point];
		point->n_running++;
		if (point->n_done == 0) {
			point->cost_s = fmax(point->cost_s, run->now.took_s + rest_of(left, run));
		}
	}
	size_t n_measured = 0;
	for (struct point *point = left->points; point < left->points + left->n_points; point++) {
		n_measured += point->cost_s > 0;
		point->log_s = point->cost_s > 0 ? log(point->cost_s) : 0;
	}
	return n_measured;
}

/* The costs of the points that are not measured. */
struct guess {
	double log_s;      /* of a point whose factors are 1 */
	double cheapest_s; /* of the measured points */
	bool is_trusted;
};

/* The fit is trusted if it rests on a sample that includes the point which it finds costliest. */
static struct guess guess_costs(struct time_left *left, size_t n_measured)
{
	struct guess guess = {.is_trusted = n_measured == left->n_points};
	if (n_measured == 0 || guess.is_trusted) {
		return guess;
	}
	double mean = 0, took = 0, as_fitted = 0, highest[2] = {-INFINITY, -INFINITY};
	for (size_t p = 0; p < left->n_points; p++) {
		mean += left->points[p].log_s / (double)n_measured;
	}
	fit(left, mean);
	guess.cheapest_s = INFINITY;
	for (size_t p = 0; p < left->n_points; p++) {
		const double cost_s = left->points[p].cost_s, log_factor = fitted(left, p, SIZE_MAX);
		highest[cost_s > 0] = fmax(highest[cost_s > 0], log_factor);
		if (cost_s > 0) {
			took += cost_s;
			as_fitted += exp(log_factor);
			guess.cheapest_s = fmin(guess.cheapest_s, cost_s);
		}
	}
	guess.log_s = log(took / as_fitted);
	guess.is_trusted = n_measured >= SAMPLE_LEAST && highest[1] + log(OVERDUE) >= highest[0];
	return guess;
}

static double cost_of(const struct time_left *left, const struct guess *guess, size_t point)
{
	if (left->points[point].cost_s > 0) {
		return left->points[point].cost_s;
	}
	return guess->is_trusted ? exp(guess->log_s + fitted(left, point, SIZE_MAX)) : guess->cheapest_s;
}

static uint64_t costliest(const struct time_left *left, const struct run_all_progress *now)
{
	uint64_t point = 0;
	for (uint64_t p = 1; p < left->n_points; p++) {
		point = left->points[p].cost_s > left->points[point].cost_s ? p : point;
	}
	double most_s = left->points[point].cost_s;
	for (size_t i = 0; i < now->n_running; i++) {
		const struct running_run *run = &now->running[i];
		point = run->now.took_s > most_s ? run->point : point;
		most_s = fmax(most_s, run->now.took_s);
	}
	return point;
}

static struct time_estimate estimate_once(struct time_left *left, const struct run_all_progress *now, bool counts_begun)
{
	left->counts_begun = counts_begun;
	const struct scenario *first = scenario_point(left->file, 0);
	struct guess guess = guess_costs(left, measure(left, now));
	double busy_s = left->took_s, running_s = 0, longest_s = 0, waiting_s = 0, n_waiting = 0;
	bool is_overdue = false;
	for (size_t i = 0; i < now->n_running; i++) {
		const struct running_run *run = &now->running[i];
		const double cost_s = cost_of(left, &guess, run->point);
		const double rest_s = isnan(rest_of(left, run)) ? fmax(cost_s - run->now.took_s, 0) : rest_of(left, run);
		is_overdue |= isnan(rest_of(left, run)) && run->now.took_s > OVERDUE * cost_s &&
			run->now.took_s > PART_LEAST * now->elapsed_s;
		busy_s += run->now.took_s;
		running_s += rest_s;
		longest_s = fmax(longest_s, rest_s);
	}
	if (busy_s == 0) {
		return (struct time_estimate){NAN};
	}
	/* Shards, searches and `replications.until` need only some of the runs, and a continued sweep has finished some. */
	const double n_wanted = fmax((double)now->n_runs - (double)now->n_done - (double)now->n_running, 0);
	for (size_t p = 0; p < left->n_points && n_wanted > 0; p++) {
		const struct point *point = &left->points[p];
		const double n = fmax((double)first->replications - (double)(point->n_done + point->n_running), 0);
		waiting_s += n * cost_of(left, &guess, p);
		n_waiting += n;
	}
	waiting_s *= n_waiting > 0 ? n_wanted / n_waiting : 0;
	const double left_s = fmax((running_s + waiting_s) * now->elapsed_s / busy_s, longest_s);
	return (struct time_estimate){left_s, !guess.is_trusted || is_overdue || first->until.n > 0, costliest(left, now)};
}

/* A run's items may be accepted long after their work, and all at once, so neither part alone tells its pace. */
struct time_estimate time_left_estimate(struct time_left *left, const struct run_all_progress *now)
{
	const struct time_estimate high = estimate_once(left, now, false);
	struct time_estimate estimate = estimate_once(left, now, true);
	estimate.is_lower_bound |= high.is_lower_bound || high.left_s > SPREAD_MOST * estimate.left_s;
	estimate.left_s = estimate.is_lower_bound ? estimate.left_s / MARGIN : sqrt(estimate.left_s * high.left_s);
	if (estimate.is_lower_bound && estimate.left_s == 0) { /* no run has advanced enough to show its pace */
		estimate.left_s = NAN;
	}
	return estimate;
}
