/* Laws of the statistics for values of any size, as diverged runs have them. test_tests.c has the values of ordinary data. */
#include "sweep_file.h"

#include "statistics/tests.h"

#include <string.h>
#include <stdlib.h>

enum { N = 5, K = 3, RESULTS_MAX = 24 };
static const double usual[K][N] = {
	{1.21, 1.14, 1.32, 1.28, 1.19}, {1.34, 1.29, 1.41, 1.25, 1.31}, {1.52, 1.39, 1.68, 1.44, 1.59}};

struct results {
	double of_ranks[4], welch_anova, of_moments[RESULTS_MAX];
};

static struct results results_of(double values[K][N], double unit)
{
	const struct observations groups[K] = {{values[0], N}, {values[1], N}, {values[2], N}};
	double rows[N * K];
	for (size_t i = 0; i < (size_t)N * K; i++) {
		rows[i] = values[i % K][i / K];
	}
	const struct paired paired = paired_compare(values[0], values[1], N);
	const struct repeated repeated = repeated_compare(rows, N, K);
	const struct two_groups two = groups_compare(&groups[0], &groups[1]);
	const double welch_anova = groups_welch_anova(groups, K).statistic;
	const struct fit fit = stats_fit(usual[2], values[0], N, false);
	return (struct results){
		{paired.signed_rank_p, repeated.friedman.p, two.mann_whitney.p, groups_kruskal_wallis(groups, K).p},
		welch_anova,
		{stats_t_interval(values[0], N).low / unit, stats_bca(values[0], N, .95, 1).interval.low / unit,
			group_shapiro_wilk(groups).p, paired.t_p, paired.difference.high / unit, two.welch.p,
			two.difference.low / unit, two.cohen_d, repeated.anova.p, repeated.corrected_p,
			repeated.partial_eta_squared, groups_anova(groups, K).p, welch_anova, groups_brown_forsythe(groups, K).p,
			groups_explained(groups, K).eta_squared, fit.slope.low / unit, fit.r_squared}};
}

/* Each bit of `diverged` replaces the value of one group in the same replication. */
static struct results with_diverged(unsigned diverged, double value)
{
	double values[K][N];
	memcpy(values, usual, sizeof(values));
	for (unsigned i = 0; i < K; i++) {
		if (diverged & 1u << i) {
			values[i][3] = value;
		}
	}
	return results_of(values, 1);
}

TEST(ranks_ignore_how_far_a_run_has_diverged)
{
	static const double sizes[] = {1e14, 1e40, 1e300, INFINITY};
	for (unsigned diverged = 1; diverged < 1u << K; diverged++) {
		const struct results near = with_diverged(diverged, 100);
		for (size_t size_i = 0; size_i < 4; size_i++) {
			const struct results far = with_diverged(diverged, sizes[size_i]);
			for (size_t i = 0; i < 4; i++) {
				assert_near(far.of_ranks[i], near.of_ranks[i], 0);
			}
		}
	}
	assert_near(with_diverged(2, 1e40).of_ranks[0], 2. / 32, 0); /* five equal signs */
}

TEST(the_place_of_a_diverged_group_does_not_matter)
{
	double values[K][N], statistics[K];
	for (size_t place = 0; place < K; place++) {
		for (size_t i = 0; i < (size_t)N * K; i++) {
			values[(i / N + place) % K][i % N] = usual[i / N][i % N] * (i < N ? 1e30 : 1);
		}
		statistics[place] = results_of(values, 1).welch_anova;
		assert_near(statistics[place] / statistics[0], 1, 1e-9);
	}
}

TEST(another_unit_gives_the_same_result_or_none)
{
	const struct results expected = with_diverged(0, 0);
	for (int exponent = -1000; exponent <= 1020; exponent += abs(exponent) < 560 ? 1 : 20) {
		double values[K][N];
		for (size_t i = 0; i < (size_t)N * K; i++) {
			values[i / N][i % N] = ldexp(usual[i / N][i % N], exponent);
		}
		const struct results found = results_of(values, ldexp(1, exponent));
		assert_memory_equal(found.of_ranks, expected.of_ranks, sizeof(found.of_ranks));
		for (size_t i = 0; i < RESULTS_MAX; i++) {
			const bool may_lack = abs(exponent) > 480 && isnan(found.of_moments[i]);
			if (!may_lack && !(fabs(found.of_moments[i] - expected.of_moments[i]) < 1e-9)) {
				fail_msg("result %zu is %g in the unit 2^%d", i, found.of_moments[i], exponent);
			}
		}
	}
}
