/* Ranks keys that vary together, as in a sample, by their influence on a KPI. A point counts with its mean over the
 * replications. Each setting of the other keys has its own ranking. */
#ifndef ANALYSIS_INFLUENCE_H
#define ANALYSIS_INFLUENCE_H

#include "runs/grouping.h"
#include "sobol_indices.h"

struct ranking {
	size_t n_points, n_missing;   /* with and without a value */
	const char *refused;          /* why there are no indices; NULL: there are */
	struct sobol_indices indices; /* by place in influence.keys */
	size_t order[FACTORS_MAX];    /* of these places, by falling total index */
};

struct influence {
	struct grouping grouping;         /* its groups are the points */
	size_t n_keys, keys[FACTORS_MAX]; /* factors */
	struct ranking *of_part;
};

/* The rule of a ranking, and of the figures of its points. */
#define INFLUENCE_OPTIONS (PIVOT_WITHOUT_UNSAFE | PIVOT_PLAIN_SUM)

/* False, with `error`: no part has a ranking. */
bool influence_init(
	struct influence *influence, const struct frame *frame, const char *kpi, struct results_error *error);
void influence_finish(struct influence *influence);

/* Appends sentences about what makes the rankings less reliable, each after a blank. */
void influence_doubts(const struct influence *influence, char *out, size_t size);

#endif
