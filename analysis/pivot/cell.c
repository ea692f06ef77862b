/* The estimate of one cell, and the difference between two cells. */
#include "cell.h"

#include "base/memory.h"
#include "base/sums.h"
#include "runs/labels.h"
#include "statistics/estimates.h"
#include "statistics/tests.h"

#include <stdlib.h>

#define ROUNDING 1e-12 /* of a value: sums in another order differ by less */
#define SKEW_VALUES_MIN 8

bool are_constant(const double *values, size_t n)
{
	if (n < 2) {
		return false;
	}
	double least, most;
	gsl_stats_minmax(&least, &most, values, 1, n);
	return least == most || most - least <= ROUNDING * fmin(fabs(least), fabs(most));
}

double mean_of(const double *values, size_t n, bool plain_sum)
{
	assert(n > 0);
	const double sum = sum_of_values(values, n);
	return plain_sum || isinf(sum) ? sum / (double)n : gsl_stats_mean(values, 1, n);
}

/* Is the adjusted skewness further from 0 than 1, and than three of its standard errors for normal values?
 *
 * For the `mae` of runs with 20 parcels, the 95 % interval contained the true mean in 88.6 % of the cases with ten
 * replications, and in 92.5 % with 100. We sampled these replications from 4,000 runs without consensus or a scorer,
 * in which each decision is the median of ten predictions. */
static bool are_skewed(const double *values, size_t n_values)
{
	if (n_values < SKEW_VALUES_MIN) {
		return false;
	}
	const double n = (double)n_values, skewness = gsl_stats_skew(values, 1, n_values) * n * n / ((n - 1) * (n - 2));
	const double error = sqrt(6 * n * (n - 1) / ((n - 2) * (n + 1) * (n + 3)));
	return fabs(skewness) > fmax(1, 3 * error);
}

static enum interval_kind kind_of(const struct pivot_cell *cell, const struct column *column)
{
	if (column == NULL || column->sort != SORT_SHARE) {
		return INTERVAL_T;
	}
	bool are_trials = is_share_of_runs(column) && !cell->uneven;
	for (size_t i = 0; i < cell->estimate.n; i++) {
		are_trials &= cell->values[i] == 0 || cell->values[i] == 1;
	}
	return are_trials ? INTERVAL_WILSON : INTERVAL_LOGIT;
}

struct interval cell_interval(const struct pivot_cell *cell, double level)
{
	const size_t n = cell->estimate.n;
	if (n == 0 || cell->identical) {
		return (struct interval){n, cell->estimate.mean, NAN, NAN};
	}
	if (cell->unbounded) {
		return (struct interval){n, 0, 0, NAN};
	}
	if (cell->kind == INTERVAL_WILSON) {
		return share_wilson(tally_of(cell->values, n), level);
	}
	if (cell->kind == INTERVAL_T) {
		return stats_t_around(cell->estimate.mean, cell->values, n, level);
	}
	/* Outputs for programs have the ends around the running mean, also beside a plain sum. */
	const double centre = cell->uneven ? cell->estimate.mean : mean_of(cell->values, n, false);
	const struct interval ends = stats_share_around(centre, cell->values, n, level);
	return (struct interval){n, cell->estimate.mean, ends.low, ends.high};
}

void cell_estimate(struct pivot_cell *cell, const struct column *column)
{
	const double mean = cell->estimate.mean;
	cell->kind = kind_of(cell, column);
	cell->unbounded = mean == 0 && column != NULL && column->unit != NULL && strcmp(column->unit, "probability") == 0;
	cell->estimate = cell_interval(cell, .95);
	const size_t n = cell->estimate.n;
	const bool is_constant = are_constant(cell->values, n);
	cell->skewed = !is_constant && cell->kind == INTERVAL_T && are_skewed(cell->values, n);
	/* Equal values have no spread from which to estimate an interval, unless each run is one trial. */
	if (!cell->unbounded && (n < 2 || (is_constant && cell->kind != INTERVAL_WILSON))) {
		cell->estimate.low = cell->estimate.high = NAN;
	}
}

struct pivot_cell cell_of_values(const struct column *column, double *values, size_t n)
{
	struct pivot_cell cell = {.estimate = {n, n > 0 ? mean_of(values, n, false) : (double)NAN},
		.values = values,
		.constant = are_constant(values, n)};
	cell_estimate(&cell, column);
	return cell;
}

size_t cell_pairs(const struct pivot_cell *a, const struct pivot_cell *b, double *of_a, double *of_b, size_t *n_common)
{
	size_t n = 0, n_both = 0;
	for (size_t i = 0, k = 0; i < a->n_replications && k < b->n_replications;) {
		const struct replicate *x = &a->replications[i], *y = &b->replications[k];
		i += x->replication <= y->replication;
		k += y->replication <= x->replication;
		n_both += x->replication == y->replication;
		if (x->replication == y->replication && !isnan(x->value) && !isnan(y->value)) {
			of_a[n] = x->value;
			of_b[n++] = y->value;
		}
	}
	if (n_common != NULL) {
		*n_common = n_both;
	}
	return n;
}

struct interval cell_difference(const struct pivot_cell *a, const struct pivot_cell *b)
{
	double *of_a = memory_zeroed(2 * a->n_replications, sizeof(*of_a)), *of_b = of_a + a->n_replications;
	const size_t n = cell_pairs(a, b, of_a, of_b, NULL);
	const enum interval_kind kind = a->kind == b->kind ? a->kind : INTERVAL_LOGIT;
	struct interval difference = n > 0 ? paired_difference(of_a, of_b, n, kind) : NO_ESTIMATE;
	const bool has_no_spread = a->constant && b->constant && (isnan(a->estimate.high) || isnan(b->estimate.high));
	if (has_no_spread || (a->identical && b->identical) ||
		are_constant((double[]){difference.low, difference.high}, 2)) {
		difference.low = difference.high = NAN;
	}
	free(of_a);
	return difference;
}

const char *interval_words(enum interval_kind kind)
{
	static const char *const words[] = {"Student's t", "Student's t, logit scale", "Wilson"};
	return words[kind];
}
