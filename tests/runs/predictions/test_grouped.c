/* The aggregator `grouped`, compared with plain loops over the recorded predictions. */
#include "study.h"

#include "scenarios/scenario.h"

#include <math.h>

enum { N = 23, N_GROUPS = 4, N_ITEMS = 12 };

typedef double (*plain_rule)(double *values, uint32_t n);

static void sort(double *values, uint32_t n)
{
	for (uint32_t i = 1; i < n; i++) {
		for (uint32_t k = i; k > 0 && values[k] < values[k - 1]; k--) {
			const double larger = values[k - 1];
			values[k - 1] = values[k];
			values[k] = larger;
		}
	}
}

static double mean_without(double *values, uint32_t n, uint32_t n_cut)
{
	double sum = 0;
	sort(values, n);
	for (uint32_t i = n_cut; i < n - n_cut; i++) {
		sum += values[i];
	}
	return sum / (n - 2 * n_cut);
}

static double mean(double *values, uint32_t n)
{
	return mean_without(values, n, 0);
}

static double median(double *values, uint32_t n)
{
	return mean_without(values, n, (n - 1) / 2);
}

/* The automatic f is below a third of the values, but 1 among three. */
static double trimmed(double *values, uint32_t n)
{
	return mean_without(values, n, n == 3 ? 1 : (n - 1) / 3);
}

static double trimmed_by_two(double *values, uint32_t n)
{
	return mean_without(values, n, n > 4 ? 2 : (n - 1) / 2);
}

/* Writes the results of the groups that have accepted predictions of the item, and returns their number. */
static uint32_t results_of(const struct outcome *outcome, int64_t item, plain_rule within, double results[N_GROUPS])
{
	uint32_t n_results = 0;
	for (int64_t g = 0; g < N_GROUPS; g++) {
		double values[N];
		uint32_t n = 0;
		for (size_t row = 0; row < n_rows(outcome, TABLE_PREDICTIONS); row++) {
			if (int_at(outcome, TABLE_PREDICTIONS, row, "item") == item &&
				int_at(outcome, TABLE_PREDICTIONS, row, "node") % N_GROUPS == g &&
				int_at(outcome, TABLE_PREDICTIONS, row, "accepted") != 0) {
				values[n++] = real_at(outcome, TABLE_PREDICTIONS, row, "sent");
			}
		}
		if (n > 0) {
			results[n_results++] = within(values, n);
		}
	}
	return n_results;
}

static struct outcome *run_grouped(const char *settings)
{
	struct outcome *outcome = run_text("validators: %d\nworkload: {kind: readings, data: {kind: walk, noise: 2}}\n"
									   "attacks: [{kind: inflation, nodes: [1, 2, 5, 9], offset: 100}]\n"
									   "stop: {items: %d}\nrecord: [predictions, decisions]\n%s\n",
		N, N_ITEMS, settings);
	assert_verdict(outcome, "completed");
	assert_int_equal(n_rows(outcome, TABLE_DECISIONS), N_ITEMS);
	return outcome;
}

TEST(plain_loop)
{
	static const struct {
		const char *settings;
		plain_rule within, between;
	} rows[] = {
		{"protocol: central\naggregator: {kind: grouped, count: 4}", median, median},
		{"protocol: central\naggregator: {kind: grouped, size: 5, within: trimmed-mean, between: mean}", trimmed, mean},
		{"protocol: central\naggregator: {kind: grouped, count: 4, within: {kind: trimmed-mean, faulty: 2}, between: mean}",
			trimmed_by_two, mean},
		{"protocol: central\nscorer: mad\naggregator: {kind: grouped, count: 4, within: mean, between: trimmed-mean}",
			mean, trimmed},
		{"protocol: pbft\ngroups: {count: 4, protocol: raft}\naggregator: {kind: grouped, within: mean}", mean, median},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_grouped(rows[i].settings);
		for (size_t item = 0; item < N_ITEMS; item++) {
			double results[N_GROUPS];
			const uint32_t n = results_of(outcome, (int64_t)item, rows[i].within, results);
			assert_near(real_at(outcome, TABLE_DECISIONS, item, "value"), rows[i].between(results, n), 1e-9);
		}
		outcome_close(outcome);
	}
}

static double upper_median(double *values, uint32_t n)
{
	sort(values, n);
	return values[n / 2];
}

/* A price feed repeats its last value until the median has moved by the share `deviation`. */
static double publish(double *last, double value, double deviation)
{
	if (isnan(*last) || fabs(value - *last) >= deviation * fabs(*last)) {
		*last = value;
	}
	return *last;
}

TEST(each_group_has_its_own_memory)
{
	struct outcome *outcome = run_grouped("protocol: central\naggregator: {kind: grouped, count: 4,\n"
										  "  within: {kind: chainlink, deviation: 0.02, faulty: 0},\n"
										  "  between: {kind: chainlink, deviation: 0.01, faulty: 0}}");
	double last[N_GROUPS] = {NAN, NAN, NAN, NAN}, last_between = NAN;
	size_t n_repeated = 0;
	for (size_t item = 0; item < N_ITEMS; item++) {
		double results[N_GROUPS];
		assert_int_equal(results_of(outcome, (int64_t)item, upper_median, results), N_GROUPS);
		for (size_t g = 0; g < N_GROUPS; g++) {
			const double fresh = results[g];
			results[g] = publish(&last[g], fresh, .02);
			n_repeated += results[g] != fresh;
		}
		assert_near(real_at(outcome, TABLE_DECISIONS, item, "value"),
			publish(&last_between, upper_median(results, N_GROUPS), .01), 1e-9);
	}
	assert_in_range(n_repeated, N_GROUPS, N_GROUPS * (N_ITEMS - 2));
	outcome_close(outcome);
}

/* Validator 22 gives group 2 more than half of all stake, so this group's result decides. */
TEST(a_group_has_the_stake_of_its_members)
{
	struct outcome *outcome = run_grouped(
		"protocol: central\nstakes: [1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 14]\n"
		"aggregator: {kind: grouped, count: 4, within: mean, between: weighted-median}");
	for (size_t item = 0; item < N_ITEMS; item++) {
		double results[N_GROUPS];
		assert_int_equal(results_of(outcome, (int64_t)item, mean, results), N_GROUPS);
		assert_near(real_at(outcome, TABLE_DECISIONS, item, "value"), results[2], 1e-9);
	}
	outcome_close(outcome);
}

/* With equal groups and all gradients, the mean of the groups' means is the mean. */
TEST(training)
{
	static const char *const text = "validators: 6\nprotocol: central\naggregator: %s\n"
									"workload: {kind: fltrain, rounds: 5, quorum: n, weights: equal}\n";
	struct outcome *flat = run_text(text, "mean");
	struct outcome *grouped = run_text(text, "{kind: grouped, count: 3, within: mean, between: mean}");
	assert_verdict(grouped, "completed");
	assert_near(kpi(grouped, "loss"), kpi(flat, "loss"), 1e-4);
	outcome_close(flat);
	outcome_close(grouped);
}

/* The median of medians needs what the median needs, but does not have its guarantees. */
TEST(guarantees_are_not_inherited)
{
	struct study *study = study_open("validators: 9\nprotocol: central\nworkload: readings\n"
									 "aggregator: {kind: grouped, count: 3, between: weighted-median}\n");
	const struct plugin_value *aggregator = &scenario_point(study->file, 0)->aggregator;
	assert_true(plugin_declares(aggregator, "weighs by stake"));
	assert_false(plugin_declares(aggregator, "tolerates less than half of the reports"));
	assert_false(plugin_declares(aggregator, "has breakdown point 1/2"));
	study_close(study);
}

TEST(refusals)
{
	static const char *const rows[] = {"within: mean", "count: 10", "count: 2, between: krum",
		"count: 3, within: {kind: trimmed-mean, faulty: 2}", "count: 3, between: monna",
		"count: 3, within: {kind: grouped, count: 2}", "count: 3, before: bucketing"};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		assert_null(study_try(
			"validators: 9\nprotocol: central\nworkload: readings\naggregator: {kind: grouped, %s}\n", rows[i]));
	}
}
