#include "studies/time_left.h"

#include "base/clock.h"
#include "base/memory.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#define LEVELS 4096    /* hashes of a key's values; the few that collide share a factor */
#define SWEEPS 10      /* of the fit, which converges quickly */
#define PART_LEAST .02 /* of the first run, from which the rest is estimated */

struct point {
	uint64_t n_done;
	double took_s; /* by all its finished runs */
	double log_s;  /* mean, or as fitted */
};

struct time_left {
	const struct scenario_file *file;
	size_t n_points, n_swept;
	struct point *points;
	uint16_t *levels; /* by point and swept key */
	double (*factors)[LEVELS];
	double began_s, took_s;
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
	left->began_s = clock_s(CLOCK_PROCESS_CPUTIME_ID);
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
	point->log_s = log(fmax(point->took_s / (double)point->n_done, 1e-6));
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

/* Fits the factors of each key in turn to what the others leave of the finished points. */
static void fit(struct time_left *left, double mean)
{
	double *sums = memory_zeroed(2 * LEVELS, sizeof(*sums)), *counts = sums + LEVELS;
	for (size_t i = 0; i < SWEEPS * left->n_swept; i++) {
		size_t k = i % left->n_swept;
		memset(sums, 0, 2 * LEVELS * sizeof(*sums));
		for (size_t p = 0; p < left->n_points; p++) {
			if (left->points[p].n_done > 0) {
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

double time_left_s(struct time_left *left, const struct run_all_progress *now)
{
	double mean = 0, n_seen = 0, took = 0, as_fitted = 0, rest = 0, n_rest = 0;
	for (size_t p = 0; p < left->n_points; p++) {
		mean += left->points[p].n_done > 0 ? left->points[p].log_s : 0;
		n_seen += left->points[p].n_done > 0;
	}
	if (n_seen == 0) { /* replications cost about the same, but other points may not */
		bool known = left->n_points == 1 && now->running >= PART_LEAST;
		return known ? now->elapsed_s * ((double)now->n_runs / now->running - 1) : NAN;
	}
	mean /= n_seen;
	if (n_seen < (double)left->n_points) {
		fit(left, mean);
	}
	for (size_t p = 0; p < left->n_points; p++) {
		if (left->points[p].n_done > 0) {
			took += exp(left->points[p].log_s);
			as_fitted += exp(mean + fitted(left, p, SIZE_MAX));
		}
	}
	uint64_t n_replications = (uint64_t)scenario_point(left->file, 0)->replications;
	for (size_t p = 0; p < left->n_points; p++) {
		const struct point *point = &left->points[p];
		double n = (double)(n_replications - point->n_done);
		rest += n * (point->n_done > 0 ? exp(point->log_s) : exp(mean + fitted(left, p, SIZE_MAX)) * took / as_fitted);
		n_rest += n;
	}
	/* Shards and `replications.until` need only some of these runs. */
	double n_runs = (double)(now->n_runs - now->n_done);
	rest *= n_rest > 0 ? n_runs / n_rest : 0;
	/* The process has also worked on runs that are not finished; other processes report only finished ones. */
	double spent = fmax(clock_s(CLOCK_PROCESS_CPUTIME_ID) - left->began_s, left->took_s);
	return fmax(rest + left->took_s - spent, 0) * now->elapsed_s / spent;
}
