#include "survival.h"

#include "base/memory.h"
#include "base/sort_order.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_errno.h>
#include <gsl/gsl_linalg.h>
#include <math.h>
#include <stdlib.h>

static int compare_lifetimes(const void *a, const void *b)
{
	const struct lifetime *x = a, *y = b;
	return x->time != y->time ? ORDER(x->time, y->time) : x->censored - y->censored;
}

size_t survival_curve(struct lifetime *lifetimes, size_t n, struct survival_step *steps)
{
	sort_stable(lifetimes, n, sizeof(struct lifetime), compare_lifetimes);
	size_t n_steps = 0;
	double share = 1, variance = 0, reach = gsl_cdf_ugaussian_Pinv(.975);
	for (size_t first = 0, last; first < n; first = last) {
		size_t n_events = 0;
		for (last = first; last < n && lifetimes[last].time == lifetimes[first].time; last++) {
			n_events += !lifetimes[last].censored;
		}
		if (n_events == 0) {
			continue;
		}
		double at_risk = (double)(n - first), events = (double)n_events;
		share *= 1 - events / at_risk;
		variance += events / (at_risk * (at_risk - events));
		struct survival_step *step = &steps[n_steps++];
		*step = (struct survival_step){lifetimes[first].time, n - first, n_events, share, NAN, NAN};
		if (share > 0) {
			double spread = exp(reach * sqrt(variance) / -log(share));
			step->low = pow(share, spread);
			step->high = pow(share, 1 / spread);
		}
	}
	return n_steps;
}

double survival_time(const struct survival_step *steps, size_t n_steps, double share)
{
	size_t i = 0;
	while (i < n_steps && steps[i].share > share + 1e-9) {
		i++;
	}
	if (i == n_steps) {
		return NAN;
	}
	bool exactly = steps[i].share > share - 1e-9 && i + 1 < n_steps;
	if (exactly) {
		return steps[i].time + (steps[i + 1].time - steps[i].time) / 2;
	}
	return steps[i].time;
}

/* x' m^-1 x. Overwrites `m`. NaN: `m` has no inverse. */
static double quadratic_form(gsl_matrix *m, gsl_vector *x)
{
	if (gsl_linalg_cholesky_decomp1(m) != GSL_SUCCESS) {
		return NAN;
	}
	gsl_vector *solution = gsl_vector_alloc(x->size);
	double sum = 0;
	gsl_linalg_cholesky_solve(m, x, solution);
	for (size_t i = 0; i < x->size; i++) {
		sum += gsl_vector_get(x, i) * gsl_vector_get(solution, i);
	}
	gsl_vector_free(solution);
	return sum;
}

/* Only groups that are at risk together with others count. Their differences add up to 0, so that the last one is
 * redundant. */
static struct test chi_squared(const gsl_vector *excess, const gsl_matrix *covariance, size_t k)
{
	struct test test = NO_TEST;
	size_t *counting = memory_zeroed(k, sizeof(*counting)), n = 0;
	for (size_t i = 0; i < k; i++) {
		if (gsl_matrix_get(covariance, i, i) > 1e-12) {
			counting[n++] = i;
		}
	}
	if (n > 1) {
		gsl_vector *x = gsl_vector_alloc(n - 1);
		gsl_matrix *m = gsl_matrix_alloc(n - 1, n - 1);
		for (size_t i = 0; i + 1 < n; i++) {
			gsl_vector_set(x, i, gsl_vector_get(excess, counting[i]));
			for (size_t j = 0; j + 1 < n; j++) {
				gsl_matrix_set(m, i, j, gsl_matrix_get(covariance, counting[i], counting[j]));
			}
		}
		double statistic = quadratic_form(m, x);
		if (isfinite(statistic)) {
			test = (struct test){statistic, (double)(n - 1), NAN, gsl_cdf_chisq_Q(statistic, (double)(n - 1))};
		}
		gsl_matrix_free(m);
		gsl_vector_free(x);
	}
	free(counting);
	return test;
}

/* Adds the events at one time to the differences between observed and expected events, and to their covariance. */
static void add_time(const double *at_risk, const double *events, size_t k, gsl_vector *excess, gsl_matrix *covariance)
{
	double all = 0, all_events = 0;
	for (size_t i = 0; i < k; i++) {
		all += at_risk[i];
		all_events += events[i];
	}
	double spread = all > 1 ? all_events * (all - all_events) / (all - 1) : 0;
	for (size_t i = 0; i < k; i++) {
		double share = at_risk[i] / all;
		gsl_vector_set(excess, i, gsl_vector_get(excess, i) + events[i] - all_events * share);
		for (size_t j = 0; j < k; j++) {
			double other = at_risk[j] / all;
			gsl_matrix_set(covariance, i, j, gsl_matrix_get(covariance, i, j) + spread * share * ((i == j) - other));
		}
	}
}

struct test survival_log_rank(const struct lifetimes *groups, size_t k)
{
	size_t *next = memory_zeroed(k, sizeof(*next));
	double *at_risk = memory_zeroed(2 * k, sizeof(*at_risk)), *events = at_risk + k;
	for (size_t i = 0; i < k; i++) {
		sort_stable(groups[i].lifetimes, groups[i].n, sizeof(struct lifetime), compare_lifetimes);
	}
	gsl_vector *excess = gsl_vector_calloc(k);
	gsl_matrix *covariance = gsl_matrix_calloc(k, k);
	for (;;) {
		double time = INFINITY, n_events = 0;
		for (size_t i = 0; i < k; i++) {
			time = next[i] < groups[i].n ? fmin(time, groups[i].lifetimes[next[i]].time) : time;
		}
		if (time == INFINITY) {
			break;
		}
		for (size_t i = 0; i < k; i++) {
			at_risk[i] = (double)(groups[i].n - next[i]);
			for (events[i] = 0; next[i] < groups[i].n && groups[i].lifetimes[next[i]].time == time; next[i]++) {
				events[i] += !groups[i].lifetimes[next[i]].censored;
			}
			n_events += events[i];
		}
		if (n_events > 0) {
			add_time(at_risk, events, k, excess, covariance);
		}
	}
	struct test test = chi_squared(excess, covariance, k);
	gsl_matrix_free(covariance);
	gsl_vector_free(excess);
	free(at_risk);
	free(next);
	return test;
}
