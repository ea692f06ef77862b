#include "study.h"

#include "base/mser.h"

#include <math.h>
#include <stdlib.h>

/* For 4 s of about 10 messages take ten times as long. */
#define SLOW_BEGINNING \
	"seed: 3\nstop: {items: 1000}\nvalidators: 4\nprotocol: pbft\n" \
	"workload: {kind: requests, arrivals: {kind: poisson, rate: 100 /s}}\n" \
	"faults: [{kind: slow-link, from: 0 s, until: 4 s, factor: 10}]\nrecord: [decisions]\n"

/* The mean latency of those that arrived from `from_s` on, by the table of decisions. */
static double mean_from(const struct outcome *outcome, double from_s)
{
	double sum = 0;
	size_t n = 0;
	for (size_t i = 0; i < n_rows(outcome, TABLE_DECISIONS); i++) {
		double arrived = real_at(outcome, TABLE_DECISIONS, i, "arrived_s");
		if (arrived >= from_s) {
			sum += real_at(outcome, TABLE_DECISIONS, i, "decided_s") - arrived;
			n++;
		}
	}
	return sum / (double)n;
}

TEST(test_time)
{
	struct outcome *all = run_text(SLOW_BEGINNING "kpi: {within: 150 ms}\n");
	struct outcome *rest = run_text(SLOW_BEGINNING "kpi: {within: 150 ms}\nwarmup: 4.5 s\n");
	assert_near(kpi(all, "warmup_s"), 0, 0);
	assert_near(kpi(all, "latency_mean_s"), mean_from(all, 0), 1e-12);
	assert_near(kpi(rest, "warmup_s"), 4.5, 0);
	assert_near(kpi(rest, "latency_mean_s"), mean_from(rest, 4.5), 1e-12);
	assert_true(kpi(rest, "latency_max_s") < .1 && kpi(all, "latency_max_s") > .3);
	/* The run is the same, and whatever else is said of it. */
	assert_string_equal(all->summary.digest, rest->summary.digest);
	assert_near(kpi(rest, "items"), kpi(all, "items"), 0);
	assert_in_range(100 * kpi(all, "within"), 50, 70);
	assert_near(kpi(rest, "within"), 1, 0);
	outcome_close(all);
	outcome_close(rest);
}

TEST(test_auto)
{
	struct outcome *outcome = run_text(SLOW_BEGINNING "warmup: auto\n");
	size_t n = n_rows(outcome, TABLE_DECISIONS);
	double *latencies = calloc(n, sizeof(*latencies));
	for (size_t i = 0; i < n; i++) { /* in order of arrival */
		latencies[i] = real_at(outcome, TABLE_DECISIONS, i, "decided_s") -
			real_at(outcome, TABLE_DECISIONS, i, "arrived_s");
	}
	double from = real_at(outcome, TABLE_DECISIONS, mser_begin(latencies, n), "arrived_s");
	assert_true(from > 3.5 && from < 4.5);
	assert_near(kpi(outcome, "warmup_s"), from, 1e-9);
	assert_near(kpi(outcome, "latency_mean_s"), mean_from(outcome, from), 1e-12);
	free(latencies);
	outcome_close(outcome);
}

static int ascending(const void *a, const void *b)
{
	double x = *(const double *)a, y = *(const double *)b;
	return (x > y) - (x < y);
}

/* Some requests of validator 3's clients stay unanswered while it is down. */
TEST(test_unanswered)
{
	static const char *const warmups[] = {"0 s", "2 s", "7 s", "auto"};
	for (size_t w = 0; w < 4; w++) {
		struct outcome *outcome = run_text(
			"seed: 3\nstop: {items: 1000, time: 12 s}\nvalidators: 4\nprotocol: none\n"
			"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.5}}\nwarmup: %s\nrecord: [decisions]\n"
			"workload: {kind: requests, clients: 4, client_timeout: 30 s, arrivals: {kind: poisson, rate: 100 /s}}\n"
			"faults: [{kind: crash, nodes: [3], from: 1 s, until: 6 s}]\n",
			warmups[w]);
		double latencies[1000], from_s = kpi(outcome, "warmup_s");
		size_t n = 0;
		for (size_t i = 0; i < n_rows(outcome, TABLE_DECISIONS); i++) {
			double arrived_s = real_at(outcome, TABLE_DECISIONS, i, "arrived_s");
			double decided_s = real_at(outcome, TABLE_DECISIONS, i, "decided_s");
			if (arrived_s >= from_s) {
				latencies[n++] = isnan(decided_s) ? INFINITY : decided_s - arrived_s;
			}
		}
		qsort(latencies, n, sizeof(latencies[0]), ascending);
		assert_true(kpi(outcome, "unanswered") > 50);
		assert_near(kpi(outcome, "latency_p50_all_s"), (latencies[(n - 1) / 2] + latencies[n / 2]) / 2, 1e-9);
		outcome_close(outcome);
	}
}

/* One processor with more to do than it can: the queue grows to the end. */
TEST(test_never_settles)
{
	assert_run(run_text("stop: {items: 600}\nvalidators: 4\nprotocol: {kind: pbft, batch: 1}\n"
						"node: {receive: 2 ms}\nwarmup: auto\n"
						"workload: {kind: requests, client_timeout: 2 s, arrivals: {kind: poisson, rate: 200 /s}}\n"),
		"", "items = 600 +- 0, warmup_s = nan, latency_mean_s = nan, latency_p99_s = nan");
}
