#include "tests.h"

#include "base/memory.h"

#include <gsl/gsl_cdf.h>
#include <math.h>
#include <stdlib.h>

/* Of the covariances s between treatments, centred in rows and columns: (sum of the diagonal)^2 over (k - 1) times the
 * sum of all squares. */
static double epsilon_of(const double *residuals, size_t n, size_t k, double error)
{
	double trace = 0, squares = 0;
	for (size_t a = 0; a < k; a++) {
		for (size_t b = 0; b < k; b++) {
			double s = 0;
			for (size_t i = 0; i < n; i++) {
				s += residuals[i * k + a] * residuals[i * k + b];
			}
			s = ldexp(s, -ilogb(error)); /* is exact, and keeps its square finite */
			trace += a == b ? s : 0;
			squares += s * s;
		}
	}
	return trace * trace / ((double)(k - 1) * squares);
}

static struct test friedman(const double *values, size_t n, size_t k)
{
	double *sums = memory_zeroed(k, sizeof(*sums)), ties = 0, squares = 0;
	for (size_t i = 0; i < n; i++) {
		const double *row = &values[i * k];
		for (size_t a = 0; a < k; a++) {
			double below = 0, equal = 0;
			for (size_t b = 0; b < k; b++) {
				equal += stats_are_tied(row[a], row[b]);
				below += row[b] < row[a] && !stats_are_tied(row[a], row[b]);
			}
			sums[a] += below + (equal + 1) / 2;
			ties += equal * equal - 1; /* t^3 - t over a set of t equal ones */
		}
	}
	double subjects = (double)n, treatments = (double)k;
	for (size_t a = 0; a < k; a++) {
		double distance = sums[a] - subjects * (treatments + 1) / 2;
		squares += distance * distance;
	}
	free(sums);
	double scale = subjects * treatments * (treatments + 1) - ties / (treatments - 1);
	if (!(scale > 0)) {
		return NO_TEST;
	}
	double statistic = 12 * squares / scale;
	return (struct test){statistic, treatments - 1, NAN, gsl_cdf_chisq_Q(statistic, treatments - 1)};
}

struct repeated repeated_compare(const double *values, size_t n, size_t k)
{
	struct repeated repeated = {NO_TEST, NAN, NAN, NAN, NO_TEST, NAN};
	if (n < 2 || k < 2) {
		return repeated;
	}
	double *residuals = memory_zeroed(n * k + n + k, sizeof(*residuals)), level = gsl_stats_mean(values, 1, n * k);
	double *subject = residuals + n * k, *treatment = subject + n, grand = 0;
	for (size_t i = 0; i < n * k; i++) { /* minus their level, since differences may be small compared with it */
		residuals[i] = values[i] - level;
		subject[i / k] += residuals[i] / (double)k;
		treatment[i % k] += residuals[i] / (double)n;
		grand += residuals[i] / (double)(n * k);
	}
	double explained = 0, error = 0;
	for (size_t i = 0; i < n * k; i++) {
		residuals[i] = residuals[i] - subject[i / k] - treatment[i % k] + grand;
		error += residuals[i] * residuals[i];
		explained += (treatment[i % k] - grand) * (treatment[i % k] - grand);
	}
	repeated.friedman = friedman(values, n, k);
	if (stats_sd(values, n * k) > 0 && error > 1e-28 * (explained + level * level * (double)(n * k))) {
		double df = (double)(k - 1), df_error = df * (double)(n - 1), f = explained / df / (error / df_error);
		repeated.anova = (struct test){f, df, df_error, gsl_cdf_fdist_Q(f, df, df_error)};
		repeated.epsilon = epsilon_of(residuals, n, k, error);
		repeated.corrected_p = gsl_cdf_fdist_Q(f, df * repeated.epsilon, df_error * repeated.epsilon);
		repeated.normal_p = group_shapiro_wilk(&(struct observations){residuals, n * k}).p;
		repeated.partial_eta_squared = explained / (explained + error);
	}
	free(residuals);
	return repeated;
}
