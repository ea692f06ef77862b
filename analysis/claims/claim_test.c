/* A claim has one side, or two for `equal`. The slack of a run is the amount by which it satisfies a side. A side is supported
 * if the mean slack is surely above 0, and contradicted if it is surely below. */
#include "claim_test.h"

#include "base/memory.h"
#include "statistics/estimates.h"

#include <gsl/gsl_cdf.h>
#include <stdlib.h>

#define ROUNDING 1e-12
/* That of an exponential distribution. Ten runs often miss a KPI's long tail, so their own skewness cannot replace it. */
#define ASSUMED_SKEWNESS 2

struct side {
	const struct claim_test *test;
	double sign; /* 1: the KPI must be above the other values; -1: below */
	size_t n;
	double *own, *other, *slack; /* without `than`, each of `other` is the bound */
};

static double slack_of(const struct side *side, double own, double other)
{
	const struct claim_form *form = side->test->form;
	const bool is_relative = strcmp(form->margin.unit, "share") == 0 && side->test->column->sort != SORT_SHARE;
	const double margin = is_relative ? form->margin.bound * fabs(other) : form->margin.bound;
	const double slack = side->sign * (own - other) + (form->direction == 0 ? margin : -margin);
	return fabs(slack) <= ROUNDING * fmin(fabs(own), fabs(other)) ? 0 : slack;
}

static bool are_identical(const struct claim_test *test)
{
	return test->cell->identical && (test->other == NULL || test->other->identical);
}

/* Is each run a yes or a no? */
static bool are_trials(const struct side *side)
{
	bool are = side->test->column->sort == SORT_SHARE && !are_identical(side->test);
	for (size_t i = 0; i < side->n; i++) {
		are &= side->own[i] == 0 || side->own[i] == 1;
		are &= side->test->other == NULL || side->other[i] == 0 || side->other[i] == 1;
	}
	return are;
}

static bool trials_show(const struct side *side, double direction, double alpha)
{
	struct yes_pairs pairs = {.n = side->n};
	for (size_t i = 0; i < side->n; i++) {
		pairs.both += side->own[i] == 1 && side->other[i] == 1;
		pairs.a_alone += side->other[i] > side->own[i];
		pairs.b_alone += side->own[i] > side->other[i];
	}
	const bool is_paired = side->test->other != NULL;
	const struct interval ends = is_paired ? share_paired_difference(pairs, 1 - 2 * alpha)
										   : share_clopper_pearson(tally_of(side->own, side->n), 1 - 2 * alpha);
	const double end = direction * side->sign > 0 ? ends.low : ends.high;
	return direction * slack_of(side, end, is_paired ? 0 : side->other[0]) > 0;
}

/* 1: rare runs have much larger values, as of errors and times; -1: much smaller ones. */
static double tail_of(const struct column *column, const double *values, size_t n)
{
	const bool is_below = column->sort == SORT_SHARE ? gsl_stats_mean(values, 1, n) > .5 : column->more_is_better;
	return is_below ? -1 : 1;
}

/* The skewness of the slack against `direction`: the measured one, or that of the KPI's assumed tail if this is larger. */
static double adverse_skewness(const struct side *side, double direction)
{
	const struct column *column = side->test->column;
	const double own = gsl_stats_variance(side->own, 1, side->n), other = gsl_stats_variance(side->other, 1, side->n);
	double adverse = 0;
	if (direction * side->sign * tail_of(column, side->own, side->n) < 0) {
		adverse += own;
	}
	if (direction * side->sign * tail_of(column, side->other, side->n) > 0) {
		adverse += other;
	}
	return fmax(ASSUMED_SKEWNESS * adverse / (own + other), -direction * gsl_stats_skew(side->slack, 1, side->n));
}

static double t_of(const struct side *side)
{
	return gsl_stats_mean(side->slack, 1, side->n) / gsl_stats_sd(side->slack, 1, side->n) * sqrt((double)side->n);
}

/* Has the mean slack surely the sign of `direction`? Student's quantile grows by the first term of its Cornish-Fisher
 * expansion for skewed values. */
static bool shows(const struct side *side, double direction, double alpha)
{
	if (are_trials(side)) {
		return trials_show(side, direction, alpha);
	}
	if (side->n < 2) {
		return false;
	}
	const double n = (double)side->n, t = gsl_cdf_tdist_Qinv(alpha, n - 1);
	return direction * t_of(side) > t + adverse_skewness(side, direction) * (2 * t * t + 1) / (6 * sqrt(n));
}

/* A time without the answers that never came is too low, and cannot show that its setting is the faster one. */
static bool flatters(const struct side *side, enum claim_result result)
{
	const bool own_is_lower = (side->sign < 0) == (result != CLAIM_CONTRADICTED);
	const struct pivot_cell *lower = own_is_lower ? side->test->cell : side->test->other;
	return lower != NULL && lower->cut_short;
}

static struct claim_finding test_side(const struct side *side)
{
	const struct claim_test *test = side->test;
	struct claim_finding finding = {CLAIM_UNDECIDED, .n = side->n};
	for (size_t i = 0; i < side->n; i++) {
		side->slack[i] = slack_of(side, side->own[i], side->other[i]);
		finding.n_breaking += side->slack[i] < 0 || (side->slack[i] == 0 && !test->form->allows_equal);
	}
	const struct pivot_cell slack = cell_of_values(NULL, side->slack, side->n);
	const bool is_constant = slack.constant || (test->cell->constant && (test->other == NULL || test->other->constant));
	finding.strength = slack.estimate.mean;
	finding.is_direct = test->form->in_every_run ? are_identical(test) : is_constant && !are_trials(side);
	if (test->form->in_every_run || finding.is_direct) {
		finding.result = finding.n_breaking > 0 ? CLAIM_CONTRADICTED : CLAIM_SUPPORTED;
	} else if (shows(side, 1, test->alpha_for)) {
		finding.result = CLAIM_SUPPORTED;
	} else if (shows(side, -1, test->form->direction == 0 ? test->alpha_against / 2 : test->alpha_against)) {
		finding.result = CLAIM_CONTRADICTED;
	} else if (!(slack.estimate.mean > 0)) {
		finding.doubt = "The mean does not meet the claim, so more runs are unlikely to support it.";
	} else {
		finding.doubt = are_trials(side) || side->n < 2 ? "More runs could decide it."
														: "More or longer runs could decide it.";
	}
	if (flatters(side, finding.result)) {
		finding.result = CLAIM_UNDECIDED;
		finding.doubt = "The lower time omits answers or events that never came, so more runs cannot help.";
	}
	return finding;
}

bool finding_is_worse(const struct claim_finding *a, const struct claim_finding *b)
{
	return a->result != b->result ? a->result > b->result : a->strength < b->strength;
}

struct claim_finding claim_test(const struct claim_test *test)
{
	assert(test->alpha_against <= test->alpha_for);
	const struct claim_form *form = test->form;
	const size_t most = test->cell->n_replications;
	double *values = memory_zeroed(3 * most, sizeof(*values));
	struct side side = {test, form->direction > 0 ? 1 : -1, 0, values, values + most, values + 2 * most};
	size_t n_common;
	side.n = cell_pairs(test->cell, test->other != NULL ? test->other : test->cell, side.own, side.other, &n_common);
	for (size_t i = 0; i < side.n && test->other == NULL; i++) {
		side.other[i] = form->that.bound;
	}
	struct claim_finding finding = {
		CLAIM_UNDECIDED, -INFINITY, .doubt = "There is no value to compare, so more runs are unlikely to help."};
	if (side.n > 0) {
		finding = test_side(&side);
	}
	if (side.n > 0 && form->direction == 0) {
		side.sign = 1;
		const struct claim_finding second = test_side(&side);
		const size_t n_breaking = finding.n_breaking + second.n_breaking;
		finding = finding_is_worse(&second, &finding) ? second : finding;
		finding.n_breaking = n_breaking;
	}
	if (form->in_every_run && finding.result == CLAIM_SUPPORTED && side.n < n_common) {
		finding.result = CLAIM_UNDECIDED;
		finding.doubt = "Some runs have no value, so more runs cannot help.";
	}
	free(values);
	return finding;
}
