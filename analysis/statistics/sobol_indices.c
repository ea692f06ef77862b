#include "sobol_indices.h"

#include "base/memory.h"
#include "base/sums.h"

#include <assert.h>
#include <gsl/gsl_cdf.h>
#include <gsl/gsl_rng.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define DEGREE_MAX 8      /* of one input alone */
#define PAIR_DEGREE_MAX 6 /* of a product */
#define TERMS_MAX 120
#define LEVERAGE_MAX .9 /* a point with its own term has 1 */
#define RESAMPLES 1000
#define TREND_PLACES 8
#define TREND_SHARE_MIN .01

/* The product of two polynomials. With degree_b = 0, input b takes no part. */
struct term {
	size_t a, degree_a, b, degree_b;
};

struct expansion {
	size_t n, n_inputs;
	double *polynomials;              /* by input, degree and point; each has the mean square 1 */
	double *ranks;                    /* by input and point, in (-1, 1) */
	size_t degrees[SOBOL_INPUTS_MAX]; /* the highest one: less than the number of the input's levels */
	size_t n_terms;
	struct term terms[TERMS_MAX];
	/* The terms' columns are Q R, where Q is orthonormal. */
	double *q; /* by term and point */
	double r[TERMS_MAX][TERMS_MAX];
	double projections[TERMS_MAX]; /* of the responses on Q */
	double *residuals;
};

static void subtract(double *x, double factor, const double *y, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		x[i] -= factor * y[i];
	}
}

static double *polynomial(const struct expansion *fit, size_t input, size_t degree)
{
	assert(degree <= DEGREE_MAX);
	return fit->polynomials + (input * (DEGREE_MAX + 1) + degree) * fit->n;
}

/* Writes the mean rank of each point's level, and returns the number of different levels. */
static size_t rank_levels(const size_t *levels, size_t n, double *ranks)
{
	size_t end = 0, n_levels = 0;
	for (size_t i = 0; i < n; i++) {
		end = levels[i] >= end ? levels[i] + 1 : end;
	}
	size_t *below = memory_zeroed(end + 1, sizeof(*below));
	for (size_t i = 0; i < n; i++) {
		n_levels += below[levels[i] + 1]++ == 0;
	}
	for (size_t level = 0; level < end; level++) {
		below[level + 1] += below[level];
	}
	for (size_t i = 0; i < n; i++) {
		ranks[i] = (double)(below[levels[i]] + below[levels[i] + 1]) / (double)n - 1;
	}
	free(below);
	return n_levels;
}

/* Each polynomial is the one before it times the rank, made orthogonal to all lower ones at these points. */
static void make_polynomials(struct expansion *fit, size_t input, const size_t *levels)
{
	size_t n = fit->n;
	double *ranks = fit->ranks + input * n;
	size_t n_levels = rank_levels(levels, n, ranks);
	fit->degrees[input] = n_levels > DEGREE_MAX ? DEGREE_MAX : n_levels - 1;
	for (size_t degree = 0; degree <= fit->degrees[input]; degree++) {
		double *own = polynomial(fit, input, degree);
		for (size_t i = 0; i < n; i++) {
			own[i] = degree == 0 ? 1 : ranks[i] * polynomial(fit, input, degree - 1)[i];
		}
		for (size_t lower = 0; lower < degree; lower++) {
			const double *other = polynomial(fit, input, lower);
			subtract(own, sum_of_products(own, other, n) / (double)n, other, n);
		}
		double size = sqrt(sum_of_products(own, own, n) / (double)n);
		for (size_t i = 0; i < n; i++) {
			own[i] /= size;
		}
	}
}

/* Adds the term if it lowers the sum of squared residuals by at least `needed` times their variance. */
static bool add_term(struct expansion *fit, struct term term, double needed)
{
	size_t n = fit->n, m = fit->n_terms;
	assert(m < TERMS_MAX && m + 1 < n);
	const double *a = polynomial(fit, term.a, term.degree_a), *b = polynomial(fit, term.b, term.degree_b);
	double *q = fit->q + m * n;
	for (size_t i = 0; i < n; i++) {
		q[i] = a[i] * b[i];
	}
	for (size_t k = 0; k < m; k++) {
		fit->r[k][m] = sum_of_products(q, fit->q + k * n, n);
		subtract(q, fit->r[k][m], fit->q + k * n, n);
	}
	fit->r[m][m] = sqrt(sum_of_products(q, q, n));
	if (!(fit->r[m][m] > .1 * sqrt((double)n))) {
		return false; /* the other terms almost determine it */
	}
	for (size_t i = 0; i < n; i++) {
		q[i] /= fit->r[m][m];
	}
	double projection = sum_of_products(q, fit->residuals, n), gain = projection * projection;
	if (gain * (double)(n - m - 1) < needed * (sum_of_products(fit->residuals, fit->residuals, n) - gain)) {
		return false;
	}
	subtract(fit->residuals, projection, q, n);
	fit->projections[m] = projection;
	fit->terms[fit->n_terms++] = term;
	return true;
}

/* The term that is most correlated with the residuals, among those seen so far. */
struct choice {
	struct term term;
	double score;
	size_t n_seen;
};

static void consider(const struct expansion *fit, struct term term, struct choice *choice)
{
	const double *a = polynomial(fit, term.a, term.degree_a), *b = polynomial(fit, term.b, term.degree_b);
	double product = 0, squares = 0;
	for (size_t i = 0; i < fit->n; i++) {
		product += a[i] * b[i] * fit->residuals[i];
		squares += a[i] * b[i] * a[i] * b[i];
	}
	choice->n_seen++;
	if (product * product > choice->score * squares) {
		choice->term = term;
		choice->score = product * product / squares;
	}
}

static struct choice choose_term(const struct expansion *fit)
{
	struct choice choice = {.score = 0};
	for (size_t a = 0; a < fit->n_inputs; a++) {
		for (size_t i = 1; i <= fit->degrees[a]; i++) {
			consider(fit, (struct term){a, i, a, 0}, &choice);
			for (size_t b = 0; b < a; b++) {
				for (size_t k = 1; k <= fit->degrees[b] && i + k <= PAIR_DEGREE_MAX; k++) {
					consider(fit, (struct term){a, i, b, k}, &choice);
				}
			}
		}
	}
	return choice;
}

/* Every input has its linear term, so that it gets an interval even if it has no influence. The best of c useless terms gains
 * about 2 ln c times the variance. */
static void choose_terms(struct expansion *fit)
{
	add_term(fit, (struct term){0, 0, 0, 0}, 0);
	double total = sum_of_products(fit->residuals, fit->residuals, fit->n);
	for (size_t a = 0; a < fit->n_inputs; a++) {
		if (fit->degrees[a] > 0) {
			add_term(fit, (struct term){a, 1, a, 0}, 0);
		}
	}
	while (fit->n_terms < TERMS_MAX && fit->n_terms < fit->n / 2 &&
		sum_of_products(fit->residuals, fit->residuals, fit->n) > 1e-6 * total) {
		struct choice choice = choose_term(fit);
		if (choice.score == 0 || !add_term(fit, choice.term, 2 * log((double)choice.n_seen) + 2)) {
			break;
		}
	}
}

/* Replaces each residual by the error of a fit without its point, since a fit is too near to its own points. */
static void leave_one_out(struct expansion *fit)
{
	for (size_t i = 0; i < fit->n; i++) {
		double leverage = 0;
		for (size_t m = 0; m < fit->n_terms; m++) {
			leverage += fit->q[m * fit->n + i] * fit->q[m * fit->n + i];
		}
		fit->residuals[i] /= 1 - fmin(leverage, LEVERAGE_MAX);
	}
}

/* Solves R x = projections in place. */
static void solve(const struct expansion *fit, double *x)
{
	for (size_t m = fit->n_terms; m-- > 0;) {
		for (size_t k = m + 1; k < fit->n_terms; k++) {
			x[m] -= fit->r[m][k] * x[k];
		}
		x[m] /= fit->r[m][m];
	}
}

/* Writes the total shares of the inputs, and then their shares alone, `stride` apart. Returns the share of the residuals. */
static double share_out(
	const struct expansion *fit, const double *coefficients, double rest, double *shares, size_t stride)
{
	double variance = rest;
	for (size_t m = 1; m < fit->n_terms; m++) {
		variance += coefficients[m] * coefficients[m];
	}
	for (size_t m = 1; m < fit->n_terms; m++) {
		const struct term *term = &fit->terms[m];
		double share = coefficients[m] * coefficients[m] / variance;
		shares[term->a * stride] += share;
		shares[(term->degree_b > 0 ? term->b : fit->n_inputs + term->a) * stride] += share;
	}
	return rest / variance;
}

/* Refits with a random sign for each residual. The variance of the residuals comes from a random half of them. */
static void resample(const struct expansion *fit, gsl_rng *random, double *noise, double *shares)
{
	double rest = 0, coefficients[TERMS_MAX];
	for (size_t i = 0; i < fit->n; i++) {
		unsigned long bits = gsl_rng_get(random);
		noise[i] = bits & 1 ? fit->residuals[i] : -fit->residuals[i];
		rest += (double)(bits & 2) * noise[i] * noise[i] / (double)fit->n;
	}
	for (size_t m = 0; m < fit->n_terms; m++) {
		coefficients[m] = fit->projections[m] + sum_of_products(fit->q + m * fit->n, noise, fit->n);
	}
	solve(fit, coefficients);
	share_out(fit, coefficients, rest, shares, RESAMPLES);
}

/* The unexplained variance may belong to any input, and so extends the upper end. The points of a Sobol sample do not cover
 * the ranges quite evenly: the ratio of two inputs' variances is off by up to 3 / n, which extends both ends. */
static struct interval interval_of(double share, double unexplained, double *resampled, size_t n_points)
{
	stats_sort(resampled, RESAMPLES);
	double uneven = 3 * share * (1 - share) / (double)n_points;
	return (struct interval){n_points, share, fmax(0, fmin(share, resampled[RESAMPLES / 40]) - uneven),
		fmin(1, unexplained + uneven + fmax(share, resampled[RESAMPLES - 1 - RESAMPLES / 40]))};
}

/* Compares the rises and falls of the input's own terms between equal parts of its ranks. */
static enum trend trend_of(const struct expansion *fit, const double *coefficients, size_t input)
{
	double sums[TREND_PLACES] = {0}, counts[TREND_PLACES] = {0}, rises = 0, falls = 0, before = NAN;
	for (size_t i = 0; i < fit->n; i++) {
		size_t place = (size_t)((fit->ranks[input * fit->n + i] + 1) / 2 * TREND_PLACES);
		assert(place < TREND_PLACES);
		counts[place]++;
		for (size_t m = 1; m < fit->n_terms; m++) {
			if (fit->terms[m].a == input && fit->terms[m].degree_b == 0) {
				sums[place] += coefficients[m] * polynomial(fit, input, fit->terms[m].degree_a)[i];
			}
		}
	}
	for (size_t place = 0; place < TREND_PLACES; place++) {
		double mean = counts[place] > 0 ? sums[place] / counts[place] : before;
		rises += fmax(mean - before, 0);
		falls += fmax(before - mean, 0);
		before = mean;
	}
	if (fmin(rises, falls) > fmax(rises, falls) / 4) {
		return TREND_BOTH;
	}
	return rises > falls ? TREND_RISES : TREND_FALLS;
}

/* The F-test of a share as if one term had it, corrected for all terms of an input from which the fit could choose. */
static double chance_of(const struct expansion *fit, double share, double unexplained)
{
	const double n_terms = DEGREE_MAX + (double)(fit->n_inputs - 1) * PAIR_DEGREE_MAX * (PAIR_DEGREE_MAX - 1) / 2;
	const double f = (double)fit->n * share / fmax(unexplained, 1e-6);
	return fmin(1, n_terms * gsl_cdf_fdist_Q(f, 1, (double)(fit->n - fit->n_terms)));
}

static struct sobol_indices estimate(const struct expansion *fit)
{
	size_t k = fit->n_inputs;
	double coefficients[TERMS_MAX], shares[2 * SOBOL_INPUTS_MAX] = {0};
	memcpy(coefficients, fit->projections, sizeof(coefficients));
	solve(fit, coefficients);
	double rest = sum_of_products(fit->residuals, fit->residuals, fit->n) / (double)fit->n;
	struct sobol_indices indices = {.unexplained = share_out(fit, coefficients, rest, shares, 1)};
	double *resampled = memory_zeroed(2 * k * RESAMPLES + fit->n, sizeof(*resampled));
	gsl_rng *random = must(gsl_rng_alloc(gsl_rng_mt19937));
	for (size_t i = 0; i < RESAMPLES; i++) {
		resample(fit, random, resampled + 2 * k * RESAMPLES, resampled + i);
	}
	gsl_rng_free(random);
	for (size_t input = 0; input < k; input++) {
		struct sobol_index *index = &indices.of_input[input];
		index->total = interval_of(shares[input], indices.unexplained, resampled + input * RESAMPLES, fit->n);
		index->alone = interval_of(shares[k + input], indices.unexplained, resampled + (k + input) * RESAMPLES, fit->n);
		index->p = chance_of(fit, shares[input], indices.unexplained);
		bool clear = index->alone.mean >= TREND_SHARE_MIN && index->alone.low >= TREND_SHARE_MIN / 10;
		index->trend = clear ? trend_of(fit, coefficients, input) : TREND_NONE;
	}
	free(resampled);
	return indices;
}

struct sobol_indices sobol_indices_of(const size_t *levels, size_t n_inputs, const double *responses, size_t n_points)
{
	assert(n_inputs >= 1 && n_inputs <= SOBOL_INPUTS_MAX);
	assert(n_points >= SOBOL_POINTS_MIN(n_inputs));
	struct expansion *fit = memory_zeroed(1, sizeof(*fit));
	fit->n = n_points;
	fit->n_inputs = n_inputs;
	fit->polynomials = memory_zeroed((n_inputs * (DEGREE_MAX + 2) + TERMS_MAX + 1) * n_points, sizeof(double));
	fit->ranks = fit->polynomials + n_inputs * (DEGREE_MAX + 1) * n_points;
	fit->q = fit->ranks + n_inputs * n_points;
	fit->residuals = fit->q + TERMS_MAX * n_points;
	double largest = 0;
	for (size_t i = 0; i < n_points; i++) {
		largest = fmax(largest, fabs(responses[i]));
	}
	for (size_t i = 0; i < n_points; i++) {
		fit->residuals[i] = responses[i] / largest; /* no square overflows */
	}
	for (size_t input = 0; input < n_inputs; input++) {
		make_polynomials(fit, input, levels + input * n_points);
	}
	choose_terms(fit);
	leave_one_out(fit);
	struct sobol_indices indices = estimate(fit);
	free(fit->polynomials);
	free(fit);
	return indices;
}
