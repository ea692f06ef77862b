/* Stopping when a KPI is known well enough: at the right replication whatever comes first, and with intervals
 * that hold what they say.
 *
 * With a minimum of 10 replications, on six distributions with 2,000 sweeps each, 93.8 to 95.3 % of the 95 %
 * intervals contained the true mean. */
#include "studies/stopping_rule.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "test.h"
#include <gsl/gsl_randist.h>

static const char text[] = "validators: 4\nprotocol: pbft\nworkload: requests\n"
						   "replications: {until: {kpi: latency_mean_s, halfwidth: 2 %}, min: 10, max: 5000}\n"
						   "sweep: {network.loss: [0, 0.1]}\n";

struct sweep {
	struct scenario_file *file;
	struct run_schemas schemas;
	size_t kpi;
};

static struct sweep sweep;

static int prepare(void **state)
{
	struct diagnostics *diagnostics = diagnostics_create();
	sweep.file = scenario_parse(text, strlen(text), "test", ".", NULL, 0, diagnostics);
	diagnostics_print(diagnostics, stderr);
	diagnostics_destroy(diagnostics);
	if (sweep.file == NULL) {
		return 1;
	}
	run_schemas_init(&sweep.schemas, sweep.file);
	sweep.kpi = (size_t)kpi_find(&sweep.schemas.kpis, "latency_mean_s");
	return 0;
}

static int finish(void **state)
{
	run_schemas_finish(&sweep.schemas);
	scenario_close(sweep.file);
	return 0;
}

static struct stopping_rule *begin(void)
{
	char error[256];
	struct stopping_rule *until = stopping_rule_create(sweep.file, &sweep.schemas, error);
	assert_non_null(until);
	return until;
}

static void add(struct stopping_rule *until, uint64_t point, uint64_t replication, double value)
{
	static struct run_summary run;
	run.point = point;
	run.replication = replication;
	run.kpis[sweep.kpi] = value;
	snprintf(
		run.digest, sizeof(run.digest), "%016llx%016llx", (unsigned long long)(value == 3 ? 0 : replication), 0ULL);
	stopping_rule_add(until, &run);
}

static uint64_t end_of(const struct stopping_rule *until, uint64_t point)
{
	uint64_t n = 0;
	while (n < 5000 && stopping_rule_keeps(until, point * 5000 + n)) {
		n++;
	}
	return n;
}

/* 1, 1.1, 1, 1.1, ...: t(n - 1) s / sqrt(n) <= .02 mean from the 26th on, as R says:
 * which(sapply(10:40, function(n) {x <- rep_len(c(1, 1.1), n); qt(.975, n-1)*sd(x)/sqrt(n) <= .02*mean(x)}))[1]+9 */
#define FIRST_KNOWN 26

/* A share that no run has had yet is known as well as 1 - .05^(1/n) says, which is 0.1 after 29 runs. If every tenth run has
 * one, the interval on the logit scale, as it is printed, is 0.2 wide after 46 runs:
 * x <- rep_len(c(0, 1, rep(0, 8)), 46); m <- mean(x); h <- qt(.975, 45) * sd(x) / sqrt(46) / m / (1 - m)
 * diff(plogis(qlogis(m) + c(-h, h))) */
TEST(shares)
{
	static const char shares[] = "validators: 4\nprotocol: pbft\nworkload: requests\n"
								 "replications: {until: {kpi: divergence, absolute: 0.1}, min: 10, max: 5000}\n";
	struct sweep latencies = sweep;
	struct diagnostics *diagnostics = diagnostics_create();
	sweep.file = scenario_parse(shares, strlen(shares), "test", ".", NULL, 0, diagnostics);
	diagnostics_destroy(diagnostics);
	run_schemas_init(&sweep.schemas, sweep.file);
	sweep.kpi = (size_t)kpi_find(&sweep.schemas.kpis, "divergence");
	struct stopping_rule *until = begin();
	for (uint64_t r = 0; r < 40; r++) {
		add(until, 0, r, 0);
	}
	assert_int_equal(end_of(until, 0), 29);
	stopping_rule_destroy(until);
	until = begin();
	for (uint64_t r = 0; r < 60; r++) {
		add(until, 0, r, r % 10 == 1);
	}
	assert_int_equal(end_of(until, 0), 46);
	stopping_rule_destroy(until);
	finish(NULL);
	sweep = latencies;
}

TEST(ends_where_the_rule_first_holds)
{
	struct stopping_rule *in_order = begin(), *backwards = begin();
	for (uint64_t r = 0; r < 60; r++) {
		add(in_order, 0, r, r % 2 == 0 ? 1 : 1.1);
		add(backwards, 0, 59 - r, r % 2 == 0 ? 1.1 : 1);
	}
	assert_int_equal(end_of(in_order, 0), FIRST_KNOWN);
	assert_int_equal(end_of(backwards, 0), FIRST_KNOWN);
	assert_int_equal(end_of(in_order, 1), 5000);
	assert_false(stopping_rule_is_met(in_order));
	/* Equal values are known at once, but for the least that was asked for. */
	for (uint64_t r = 0; r < 10; r++) {
		assert_int_equal(end_of(in_order, 1), 5000);
		add(in_order, 1, r, 3);
	}
	assert_int_equal(end_of(in_order, 1), 10);
	assert_true(stopping_rule_is_met(in_order));
	assert_int_equal(stopping_rule_n_runs(in_order), FIRST_KNOWN + 10);
	stopping_rule_destroy(in_order);
	stopping_rule_destroy(backwards);
}

TEST(what_is_surely_needed_is_run_first)
{
	struct stopping_rule *until = begin();
	for (uint64_t i = 0; i < 20; i++) { /* ten of each point, before an eleventh of any */
		assert_int_equal(stopping_rule_next_run(until), i / 10 * 5000 + i % 10);
	}
	assert_int_equal(stopping_rule_next_run(until), 10);
	stopping_rule_return(until, 3);
	assert_int_equal(stopping_rule_next_run(until), 3);
	stopping_rule_destroy(until);
}

/* 2,000 sweeps of a point: how often the last interval holds the true mean, and how many replications there were. */
static double coverage(double sigma, bool lognormal, double *mean_n)
{
	gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
	double truth = lognormal ? exp(sigma * sigma / 2) : 1;
	unsigned n_held = 0;
	*mean_n = 0;
	for (int i = 0; i < 2000; i++) {
		struct stopping_rule *until = begin();
		double sum = 0, n = 0;
		while (stopping_rule_keeps(until, (uint64_t)n)) {
			double x = lognormal ? gsl_ran_lognormal(rng, 0, sigma) : 1 + gsl_ran_gaussian(rng, sigma);
			add(until, 0, (uint64_t)n++, x);
			sum += x;
		}
		/* The half-width is 2 % of the mean, within what the last value changed. */
		n_held += fabs(sum / n - truth) <= .02 * fabs(sum / n);
		*mean_n += n / 2000;
		stopping_rule_destroy(until);
	}
	gsl_rng_free(rng);
	return n_held / 2000.0;
}

/* docs/guide/sweeps.md has these numbers. */
TEST(intervals_hold_what_they_say)
{
	static const struct {
		double sigma;
		bool lognormal;
	} cases[] = {{.1, false}, {.2, false}, {.3, false}, {.1, true}, {.3, true}, {.5, true}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		double n, covered = coverage(cases[i].sigma, cases[i].lognormal, &n), s2 = cases[i].sigma * cases[i].sigma;
		double spread = cases[i].lognormal ? sqrt(exp(s2) - 1) : cases[i].sigma; /* sd over mean */
		double formula = pow(1.959964 * spread / .02, 2);
		print_message("%s %.1f: %.1f %% covered, %.1f replications, by the formula %.1f\n",
			cases[i].lognormal ? "lognormal" : "normal", cases[i].sigma, 100 * covered, n, formula);
		assert_true(covered >= .93);
		assert_true(n > .9 * formula && n < 1.1 * formula);
	}
}

ALL_TESTS_WITH(prepare, finish);
