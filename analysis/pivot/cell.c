/* The estimate of one cell, the difference between two cells, and the KPIs that have rules of their own. */
#include "cell.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "runs/labels.h"
#include "statistics/estimates.h"
#include "statistics/tests.h"

#include <stdlib.h>

#define ROUNDING 1e-12 /* of a value: sums in another order differ by less */
#define SKEW_VALUES_MIN 8

bool is_of_answers(const char *kpi)
{
	return strncmp(kpi, "latency_", strlen("latency_")) == 0 && strcmp(kpi, "latency_p50_all_s") != 0;
}

bool needs_consensus(const char *kpi)
{
	static const char *const prefixes[] = {
		"latency_", "messages", "bytes", "throughput", "availability", "served_in_time", "outage_"};
	size_t i = 0, n = sizeof(prefixes) / sizeof(prefixes[0]);
	while (i < n && strncmp(kpi, prefixes[i], strlen(prefixes[i])) != 0) {
		i++;
	}
	return i < n;
}

const struct never_reached *never_reached(const char *kpi)
{
	static const char event[] = "the event never happened", survival[] = "--survival";
	static const char answer[] = "no measured item had an answer", within[] = "--kpi within";
	static const struct never_reached kpis[] = {
		{"latency_p50_all_s", "the service stalled, or half of the items had no answer", within},
		{"latency_mean_s", answer, within},
		{"latency_p50_s", answer, within},
		{"latency_p95_s", answer, within},
		{"latency_p99_s", answer, within},
		{"latency_max_s", answer, within},
		{"detection_s", event, survival, "nobody lied"},
		{"recovered_s", event, survival, "no fault stopped the service"},
		{"recovery_s", event, survival, "no fault ended"},
		{"first_violation_s", event, survival, .is_harm = true},
		{"alarm_delay_s", event, survival, "nothing changed"},
	};
	for (size_t i = 0; i < sizeof(kpis) / sizeof(kpis[0]); i++) {
		if (strcmp(kpi, kpis[i].kpi) == 0) {
			return &kpis[i];
		}
	}
	return NULL;
}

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
	double sum = 0;
	for (size_t i = 0; i < n; i++) {
		sum += values[i];
	}
	return plain_sum || isinf(sum) ? sum / (double)n : gsl_stats_mean(values, 1, n);
}

/* Is the adjusted skewness further from 0 than 1, and than three of its standard errors for normal values? */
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
	bool are_trials = column->share_of != NULL && strcmp(column->share_of, SHARE_OF_RUNS) == 0 && !cell->uneven;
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
	cell->estimate = cell->shown = cell_interval(cell, .95);
	const bool counts_runs = cell->unbounded || (cell->kind != INTERVAL_T && (mean <= 0 || mean >= 1));
	if (!are_constant(cell->values, cell->estimate.n)) {
		cell->skewed = cell->kind == INTERVAL_T && are_skewed(cell->values, cell->estimate.n);
	} else if (!counts_runs) {
		cell->shown.low = cell->shown.high = NAN;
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

bool cell_is_troubled(const struct pivot_cell *cell)
{
	const struct run_counts *counts = &cell->counts;
	return counts->n_ended[VERDICT_UNSAFE] + counts->n_ended[VERDICT_STALLED] + counts->n_overloaded > 0;
}

int cell_order_cut_short(const struct pivot_cell *a, const struct pivot_cell *b)
{
	if (!a->cut_short || !b->cut_short) {
		return a->cut_short - b->cut_short;
	}
	const struct run_counts *x = &a->counts, *y = &b->counts;
	int order = ORDER(x->n_lacking[LACK_NEVER] * y->n_runs, y->n_lacking[LACK_NEVER] * x->n_runs);
	if (order == 0) {
		order = ORDER(x->n_ended[VERDICT_STALLED] * y->n_runs, y->n_ended[VERDICT_STALLED] * x->n_runs);
	}
	return order != 0 ? order : ORDER(a->unanswered, b->unanswered);
}

int cell_order_harm(const struct column *column, const struct pivot_cell *a, const struct pivot_cell *b)
{
	if (cell_order_cut_short(a, b) != 0) {
		return cell_order_cut_short(a, b);
	}
	const int order = ORDER(a->estimate.mean, b->estimate.mean);
	return column->more_is_better ? -order : order;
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
	const bool has_no_spread = a->constant && b->constant && (isnan(a->shown.high) || isnan(b->shown.high));
	if (has_no_spread || (a->identical && b->identical) ||
		are_constant((double[]){difference.low, difference.high}, 2)) {
		difference.low = difference.high = NAN;
	}
	free(of_a);
	return difference;
}

const char *interval_words(enum interval_kind kind)
{
	static const char *const words[] = {"Student's t", "Student's t on the logit", "Wilson"};
	return words[kind];
}
