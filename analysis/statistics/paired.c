#include "tests.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "pivot/cell.h"

#include <assert.h>
#include <gsl/gsl_cdf.h>
#include <math.h>
#include <stdlib.h>

#define EXACT_MAX 200

struct signed_rank {
	double size, rounding; /* |difference|, and its possible error */
	bool positive;
	size_t twice_rank; /* a mid-rank times two is a whole number */
};

static int compare_sizes(const void *a, const void *b)
{
	const struct signed_rank *x = a, *y = b;
	return ORDER(x->size, y->size);
}

/* The probability that the sum of ranks with random signs is at least as far from its mean as `twice_sum`. Counts the 2^n
 * choices of signs by their sums. */
static double exact_p(const struct signed_rank *ranks, size_t n, size_t twice_sum)
{
	size_t total = 0;
	for (size_t i = 0; i < n; i++) {
		total += ranks[i].twice_rank;
	}
	double *share = memory_zeroed(total + 1, sizeof(*share));
	share[0] = 1;
	size_t reach = 0;
	for (size_t i = 0; i < n; i++) {
		size_t rank = ranks[i].twice_rank;
		reach += rank;
		for (size_t sum = reach + 1; sum-- > 0;) {
			share[sum] = .5 * share[sum] + (sum >= rank ? .5 * share[sum - rank] : 0);
		}
	}
	size_t low = twice_sum < total - twice_sum ? twice_sum : total - twice_sum;
	double p = 0;
	for (size_t sum = 0; sum <= low; sum++) {
		p += share[sum];
	}
	free(share);
	return fmin(1, 2 * p);
}

static double normal_p(const struct signed_rank *ranks, size_t n, double sum)
{
	double mean = 0, variance = 0;
	for (size_t i = 0; i < n; i++) {
		double rank = (double)ranks[i].twice_rank / 2;
		mean += rank / 2;
		variance += rank * rank / 4;
	}
	double distance = fmax(0, fabs(sum - mean) - .5); /* corrected for continuity */
	return fmin(1, 2 * gsl_cdf_ugaussian_Q(distance / sqrt(variance)));
}

static bool share_rank(const struct signed_rank *smaller, const struct signed_rank *larger)
{
	return larger->size <= smaller->size + fmax(smaller->rounding, larger->rounding);
}

static void signed_ranks(struct paired *paired, const double *a, const double *b, size_t n)
{
	struct signed_rank *ranks = memory_zeroed(n, sizeof(*ranks));
	size_t n_ranks = 0;
	for (size_t i = 0; i < n; i++) {
		if (!stats_are_tied(a[i], b[i])) {
			ranks[n_ranks++] = (struct signed_rank){
				fabs(b[i] - a[i]), stats_rounding(a[i], b[i]), .positive = b[i] > a[i]};
		}
	}
	if (n_ranks == 0) {
		paired->signed_rank_p = 1;
		paired->rank_biserial = NAN;
		free(ranks);
		return;
	}
	sort_stable(ranks, n_ranks, sizeof(*ranks), compare_sizes);
	for (size_t first = 0, last; first < n_ranks; first = last) {
		for (last = first + 1; last < n_ranks && share_rank(&ranks[first], &ranks[last]); last++) {
		}
		for (size_t i = first; i < last; i++) {
			ranks[i].twice_rank = first + 1 + last;
		}
	}
	size_t twice_positive = 0;
	for (size_t i = 0; i < n_ranks; i++) {
		twice_positive += ranks[i].positive ? ranks[i].twice_rank : 0;
	}
	double total = (double)n_ranks * (double)(n_ranks + 1) / 2;
	double positive = (double)twice_positive / 2;
	paired->rank_biserial = (2 * positive - total) / total;
	paired->signed_rank_p = n_ranks <= EXACT_MAX ? exact_p(ranks, n_ranks, twice_positive)
												 : normal_p(ranks, n_ranks, positive);
	free(ranks);
}

/* Finite ties have the difference 0, and infinite ones NaN. Returns the largest rounding error of the other differences. */
static double differences_of(const double *a, const double *b, size_t n, double *differences)
{
	double dust = 0;
	for (size_t i = 0; i < n; i++) {
		if (stats_are_tied(a[i], b[i]) && isfinite(a[i])) {
			differences[i] = 0;
		} else {
			differences[i] = b[i] - a[i];
			dust = fmax(dust, stats_rounding(a[i], b[i]));
		}
	}
	return dust;
}

struct interval difference_within_1(struct interval difference)
{
	difference.low = difference.low < -1 ? -1 : difference.low; /* NaN stays */
	difference.high = difference.high > 1 ? 1 : difference.high;
	return difference;
}

struct interval paired_difference(const double *a, const double *b, size_t n, enum interval_kind kind)
{
	if (kind == INTERVAL_WILSON) {
		return share_paired_difference(yes_pairs_of(a, b, n), .95);
	}
	double *differences = memory_zeroed(n, sizeof(*differences));
	const double dust = differences_of(a, b, n, differences);
	struct interval difference = stats_t_around(mean_of(differences, n, false), differences, n, .95);
	free(differences);
	difference.mean = fabs(difference.mean) <= dust ? 0 : difference.mean;
	return kind == INTERVAL_T ? difference : difference_within_1(difference);
}

struct paired paired_compare(const double *a, const double *b, size_t n)
{
	assert(n >= 1);
	double *differences = memory_zeroed(n, sizeof(*differences));
	double dust = differences_of(a, b, n, differences);
	struct paired paired = {
		.n = n, .difference = paired_difference(a, b, n, INTERVAL_T), .t_p = NAN, .normal_p = NAN, .dz = NAN};
	double sd = n < 2 ? 0 : stats_sd(differences, n);
	sd = sd <= dust ? 0 : sd;
	if (n >= 2 && sd > 0) {
		paired.normal_p = group_shapiro_wilk(&(struct observations){differences, n}).p;
		paired.dz = paired.difference.mean / sd;
		double t = fabs(paired.dz) * sqrt((double)n);
		paired.t_p = 2 * gsl_cdf_tdist_Q(t, (double)(n - 1));
	} else if (n >= 2 && paired.difference.mean == 0) {
		paired.t_p = 1;
	} /* else all differences are equal, and nothing estimates their spread: no test, as in R */
	signed_ranks(&paired, a, b, n);
	for (size_t i = 0; i < n; i++) {
		differences[i] = a[i] == b[i] ? 0 : differences[i]; /* infinite ties count as in the ranks */
	}
	paired.shift = shift_of_pairs(differences, n);
	free(differences);
	return paired;
}

struct holm_entry {
	double p;
	size_t place;
};

static int compare_entries(const void *a, const void *b)
{
	const struct holm_entry *x = a, *y = b;
	return x->p != y->p ? ORDER(x->p, y->p) : ORDER(x->place, y->place);
}

void holm_adjust(double *p, size_t n)
{
	struct holm_entry *entries = memory_zeroed(n, sizeof(*entries));
	size_t n_entries = 0;
	for (size_t i = 0; i < n; i++) {
		if (!isnan(p[i])) {
			entries[n_entries++] = (struct holm_entry){p[i], i};
		}
	}
	sort_stable(entries, n_entries, sizeof(*entries), compare_entries);
	double largest = 0;
	for (size_t i = 0; i < n_entries; i++) {
		largest = fmax(largest, fmin(1, (double)(n_entries - i) * entries[i].p));
		p[entries[i].place] = largest;
	}
	free(entries);
}
