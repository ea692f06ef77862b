/* `readings`: answers worked out by hand, formulas, and the messages about tables that cannot be used. */
#include "printed_notes.h"
#include "program.h"

#include <math.h>

#define PI 3.14159265358979323846
#define TABLE "workload: {kind: readings, data: t.csv, "
#define NONE "protocol: none\n"
/* The rows have 4, 3 and 1 reports. */
#define GAPS "truth,a,b,c,d\n-1,-2,-1,0,7\n2,1,,2.5,4\n5,,,,3\n"

static FILE *open_table(void)
{
	char path[256];
	snprintf(path, sizeof(path), "%s/t.csv", folder);
	FILE *file = fopen(path, "w");
	assert_non_null(file);
	return file;
}

/* Uniform in [0, 1), by Knuth's linear congruential generator. */
static double draw(uint64_t *state)
{
	*state = *state * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
	return ldexp((double)(*state >> 11), -53);
}

/* A KPI of a scenario with one run. */
static double kpi(const char *scenario, const char *name)
{
	char command[300];
	write_file("s.yaml", scenario);
	snprintf(command, sizeof(command), "$SYNOD run s.yaml -q --json --kpi %s", name);
	struct output output = finish(start(command));
	const char *mean = strstr(output.out, "\"mean\": ");
	double value = NAN;
	if (mean == NULL || sscanf(mean, "\"mean\": %lf", &value) != 1) {
		fail_msg("no %s of\n%s\n%s", name, scenario, output.err);
	}
	output_free(&output);
	return value;
}

static void expect_kpi(const char *scenario, const char *name, double wanted, double within)
{
	double value = kpi(scenario, name);
	if (!(fabs(value - wanted) <= within)) {
		fail_msg("%s is %.9g, not %.9g, in\n%s", name, value, wanted, scenario);
	}
}

static void expect_exact(const char *scenario, const char *name, double wanted)
{
	expect_kpi(scenario, name, wanted, 1e-5);
}

/* --- Sources --- */

TEST(items_are_decided_from_the_reports_that_exist)
{
	write_file("t.csv", GAPS);
	expect_exact("protocol: pbft\naggregator: mean\n" TABLE "quorum: n}", "bias", (2 + .5 - 2) / 3);
	expect_exact("protocol: raft\naggregator: median\n" TABLE "quorum: n}", "rmse", sqrt((.25 + .25 + 4) / 3));
	expect_exact(NONE "aggregator: trimmed-mean\n" TABLE "quorum: n}", "mae", (.5 + .5 + 2) / 3);
	expect_exact(NONE TABLE "sources: [d], missing: 7}", "mae", 2);
}

TEST(the_printed_scenario_follows_the_gaps)
{
	write_file("t.csv", GAPS);
	write_file("s.yaml", "protocol: pbft\naggregator: trimmed-mean\n" TABLE "unit: °C}");
	expect("$SYNOD check s.yaml >full.yaml && $SYNOD run s.yaml -q -o s.h5 >a && $SYNOD run full.yaml -q >b && "
		   "grep -A1 ^verdict a >c && grep -A1 ^verdict b | cmp - c && cat c",
		0, "mae °C");
	expect("$SYNOD verify s.h5", 0, "reproduced");
	expect("$SYNOD check s.yaml --set 'sweep={aggregator.faulty: [auto, 1]}'", 0, "2 points");
}

TEST(the_last_row_of_a_source_counts)
{
	write_file("t.csv", "item,source,value\nx,a,9\ny,a,4.5\nx,b,3\nx,a,1\n");
	write_file("truth.csv", "item,real\ny,4\nx,1\n");
	expect_exact(NONE TABLE "truth_file: truth.csv, quorum: n}", "mae", .75);
	expect("$SYNOD check s.yaml", 0, "1 row has a second report of a source for the same item, the first in line 5");
}

TEST(claims_are_weights)
{
	write_file("t.csv", "truth,a,b,sa,sb\n0,1,-2,1,2\n");
	expect_exact(NONE "aggregator: inverse-variance\n" TABLE "sd: [sa, sb]}", "bias", (1 - 2. / 4) / 1.25);
	expect("$SYNOD check s.yaml -q 2>&1 | grep -c note:", 0, "1\n"); /* only that on the scales of `a` and `b` */
}

TEST(lies_reach_negative_values)
{
	write_file("t.csv", "truth,a,b\n-10,-10,-10\n-20,-20,-20\n");
	expect_exact(NONE TABLE "}\nattacks: [{kind: targeted, count: 1}]", "bias", -3.75);
	expect_exact(NONE TABLE "}\nattacks: [{kind: targeted, count: 1, threshold: -15}]", "outside_honest", .5);
	expect_exact(NONE TABLE "}\nattacks: [{kind: targeted, count: 1, offset: 4}]", "shift", 2);
}

/* All begin with equal reputations, so the honest decision is 10, and that with the lie is 13. */
TEST(the_honest_decision_has_not_learned_from_the_lie)
{
	write_file("t.csv", "truth,a,b,c\n10,4,16,10\n");
	expect_exact(NONE TABLE "classes: off, quorum: n}\nscorer: reputation\naggregator: weighted-mean\n"
							"attacks: [{kind: targeted, nodes: [2], offset: 9}]",
		"shift", 3);
}

/* --- Features --- */

TEST(names_are_features_and_items_are_not_training_rows)
{
	FILE *file = open_table();
	uint64_t seed = 1;
	fputs("x,kind,y\n", file);
	for (int i = 0; i < 60; i++) {
		double x = draw(&seed);
		fprintf(file, "%.17g,%c,%.17g\n", x, "abc"[i % 3], 2 * x + (i % 3 == 1 ? -5 : 0) + (i < 30 ? 0 : 1));
	}
	fclose(file);
	expect_exact(NONE TABLE "target: y}\npredictor: {kind: linear, shards: shared}", "bias", -1);
	expect_exact(NONE TABLE "target: y, training: 25 %}\nvalidators: 1", "decided", 45);
	expect_kpi(NONE TABLE "target: y, shuffle: on}\nvalidators: 1", "bias", 0, .6);
}

TEST(a_table_may_have_256_features)
{
	FILE *file = open_table();
	uint64_t seed = 2;
	for (int j = 0; j < 256; j++) {
		fprintf(file, "f%d,", j);
	}
	fputs("y\n", file);
	for (int i = 0; i < 300; i++) {
		int y = 0;
		for (int j = 0; j < 256; j++) {
			int x = (int)(10 * draw(&seed));
			y += j * x;
			fprintf(file, "%d,", x);
		}
		fprintf(file, "%d\n", y);
	}
	fclose(file);
	expect_kpi(NONE TABLE "target: y, training: 95 %}\nvalidators: 1", "mae", 0, 1e-3);
}

/* --- Classes --- */

TEST(classifiers_learn_and_can_be_poisoned)
{
	FILE *file = open_table();
	uint64_t seed = 3;
	fputs("x,y\n", file);
	for (int i = 0; i < 120; i++) {
		fprintf(file, "%.3f,%s\n", i % 3 + draw(&seed) / 2, (const char *[]){"eel", "cat", "dog"}[i % 3]);
	}
	fclose(file);
	expect_kpi(NONE TABLE "target: y}\nvalidators: 1", "accuracy", 1, .1);
	expect_kpi(NONE TABLE "target: y}\nvalidators: 1\npredictor: mlp", "accuracy", 1, .1);
	expect_kpi(NONE TABLE "target: y}\nvalidators: 1\nattacks: [{kind: random, count: 1}]", "accuracy", 0, .1);
	expect_kpi(NONE TABLE "target: y}\nvalidators: 1\nattacks: [{kind: label-flip, count: 1}]", "accuracy", 0, .5);
}

TEST(the_majority_of_independent_sources_is_binomial)
{
	enum { ROWS = 1500 };
	FILE *file = open_table();
	uint64_t seed = 4;
	fputs("truth,a,b,c,d,e,f,g", file);
	for (int i = 0; i < ROWS; i++) {
		fputs(i % 2 ? "\nyes" : "\nno", file);
		for (int j = 0; j < 7; j++) {
			fputs((draw(&seed) < .7) == i % 2 ? ",yes" : ",no", file);
		}
	}
	fclose(file);
	const double p = .873964;
	expect_kpi(NONE TABLE "quorum: n}", "accuracy", p, 3 * sqrt(p * (1 - p) / ROWS));
}

/* --- A truth that moves --- */

TEST(rows_are_published_if_they_moved_or_the_last_is_old)
{
	write_file("t.csv", "t,truth,a\n0,10,10\n20,11,11\n10,10.06,10.06\n30,11,11\n40,11,11\n50,11,11\n60,11,11\n");
	const char *scenario = NONE TABLE "time: t, sort: on, speed: 10, publish: {deviation: 1 %, every: 30 s}}";
	expect_exact(scenario, "decided", 3); /* at 0, 20 and 50 s */
	expect_exact(scenario, "live_error", .06 / 6);
	expect_exact(scenario, "age_mean_s", (2 * 2 + 3 * 3 + 1 * 1) / 2. / 6);
	write_file("t.csv", "t,a\n0,300000000000\n1,302999999999\n2,300000000000\n3,303000000000\n");
	expect_exact(scenario, "decided", 2);
}

TEST(times_may_have_any_format)
{
	write_file("t.csv", "day,hour,a\n28 of 02 2020,1200,1.5\n1 of 03 2020,0030,2\n");
	expect_exact(NONE TABLE "time: [day, hour], time_format: '%d of %m %Y %H%M', speed: 3600}", "age_mean_s", 18.25);
	write_file("t.csv", "day,a\n01112020,1.5\n11112020,2\n");
	expect_exact(NONE TABLE "time: day, time_format: '%d%m%Y', speed: 86400}", "age_mean_s", 5);
}

/* The distances in different periods are nearly independent, and their standard deviation is below their mean. */
TEST(latency_is_an_error_if_the_truth_walks)
{
	const char *scenario = "protocol: pbft\nnetwork: {latency: 100 ms}\n"
						   "workload: {kind: readings, data: {kind: walk, sd: 2, every: 1 s}}\nstop: {items: 1500}";
	double latency = kpi(scenario, "latency_mean_s");
	double wanted = 2 * sqrt(2 / PI) * 2 / 3 * (pow(latency + 1, 1.5) - pow(latency, 1.5));
	expect_kpi(scenario, "live_error", wanted, 3 * wanted / sqrt(1500));
}

/* With 3 high lies among 7 of 10 reports, the median is the largest of 7 normal errors: 1.352, with the standard
 * deviation 0.626. */
TEST(a_leader_picks_the_highest_reports)
{
	expect_kpi("validators: 10\nprotocol: pbft\nworkload: {kind: readings, data: {kind: walk, noise: 1}}\n"
			   "attacks: [{kind: targeted, nodes: [0, 1, 2], offset: 100}, {kind: pick-reports, nodes: [0]}]\n"
			   "stop: {items: 200}",
		"bias", 1.352, 3 * .626 / sqrt(200));
}

TEST(the_figure_shows_lies_faults_and_the_users_names)
{
	write_file("t.csv", "t,level (m),a,b,c,d\n0,1.5,1,2,2,2\n10,2.5,2,3,3,3\n20,3.5,3,4,4,4\n30,4.5,4,5,5,5\n");
	write_file("s.yaml",
		"protocol: pbft\n" TABLE "time: t, truth: level (m), sources: [a, b, c, d], quorum: n}\nrecord: [readings]\n"
		"attacks: [{kind: targeted, nodes: [3], offset: 2, from: 5 s, until: 15 s}]\n"
		"faults: [{kind: crash, nodes: [2], from: 22 s, until: 24 s}]");
	expect("$SYNOD run s.yaml -q -o f.h5 && $SYNOD plot f.h5 --kind readings --format svg -o f && cat f/*.dat", 0,
		"\n10 2.5 2 3 5 5\n20 2.5 2 3 nan nan\n");
	expect("cat f/*.dat", 0, "\n10.06 3\n");
	expect("cat f/*.svg", 0, ">level (m)<");
	expect("grep -c 'first 10, graph 0 to first 20,\\|first 22, graph 0 to first 24,' f/readings*.gp", 0, "2");
}

TEST(the_figure_names_the_speed_and_leaves_gaps_open)
{
	write_file("t.csv", "t,truth,a\n0,1.5,1\n600,2.5,2\n1200,3.5,3\n18000,4.5,4\n");
	write_file("s.yaml", NONE TABLE "time: t, truth: truth, sources: [a]}\nrecord: [readings]");
	expect("$SYNOD run s.yaml -q --set workload.speed=60 -o gap.h5 && "
		   "$SYNOD plot gap.h5 --kind readings --format svg -o gap && cat gap/*.dat",
		0, "\n30 3.5 3 3 nan nan\n\n300 4.5");
	expect("cat gap/readings*.gp", 0, "'simulated time (s)'");
	expect("cat gap/readings*.gp", 0, " 5 hours.");
}

TEST(attacks_with_equally_many_liars_are_no_curve)
{
	write_file("t.csv", "truth,a,b,c,d\n1.5,1.5,1.5,1.5,1.5\n2.5,2.5,2.5,2.5,2.5\n");
	write_file("s.yaml",
		NONE TABLE "truth: truth, quorum: n}\naggregator: mean\nsweep: {attacks: [[], "
				   "[{kind: targeted, count: 1, offset: 8}], [{kind: targeted, count: 1, offset: 4}]]}");
	expect("$SYNOD run s.yaml -q -o same.h5 && $SYNOD plot same.h5 --format svg -o same", 0, NULL);
	assert_false(exists("same/severity.svg"));
	expect("$SYNOD plot same.h5 --kind severity --kpi mae --format svg -o same && cat same/severity*.dat", 0,
		"\n0 0 NaN NaN 1 0.5 0 0 0 0\n1 2 NaN NaN 1 ");
}

TEST(zeros_of_both_signs_are_one_decision)
{
	write_file("t.csv", "a,b,c\n-0.00,0.00,1.5\n0.00,-0.00,-1.5\n1.5,0.00,-0.00\n");
	write_file("s.yaml", NONE TABLE "sources: [a, b, c], quorum: n}\naggregator: median");
	expect("$SYNOD run s.yaml -q --kpi divergence | tr -s ' '", 0, "completed 0\n");
}

TEST(a_sweep_may_read_several_tables)
{
	write_file("t.csv", "truth,a,b\nx,x,y\ny,y,y\n");
	write_file("gaps.csv", GAPS);
	write_file("s.yaml", NONE TABLE "}\nrecord: [readings]\nsweep: {workload.data: [t.csv, gaps.csv]}");
	expect("$SYNOD run s.yaml -q -o both.h5 --long", 0, "outside_honest");
	expect("$SYNOD plot both.h5 --kind readings --format svg -o both && grep -c ^plot both/readings*.gp", 0, "1\n");
	expect("! $SYNOD plot both.h5 --kind readings --where workload.data=t.csv -o none", 0, "classes cannot be drawn");
}

/* --- Tables that cannot be used --- */

TEST(messages_name_the_place_and_the_key)
{
	static const char *const cases[][3] = {
		{"a,b\n1.5,2\n2,3\n3,oops\n", "}",
			"line 4, column `b`: `oops` is not a number. Correct it, set `missing: oops`"},
		{"t,a\n0,1.5\n20,2\n10,3\n", "time: t}",
			"line 4, column `t`: the time is before that of line 3. Set `sort: on`"},
		{"t,a\nsoon,1.5\n", "time: t}", "set `time_format`"},
		{GAPS, "}\nvalidators: 5", "has 4 sources for 5 validators"},
		{GAPS, "truth: real}", "the table has no column `real`; it has `truth`, `a`"},
		{GAPS, "sources: [a, a]}", "the column `a` is named twice"},
		{GAPS, "features: [a]}", "workload.features: needs `target`"},
		{GAPS, "sd: [a]}", "needs one for each of the 3 columns"},
		{GAPS, "sources: [b], sd: [a]}", "line 2, column `a`: a standard deviation cannot be -2"},
		{GAPS, "publish: {every: 1 h}}", "needs a series: set `time`"},
		{GAPS, "speed: 2}", "needs the times of a file"},
		{GAPS, "sort: on}", "workload.sort: needs `time`"},
		{"source,value\na,1.5\n", "}", "needs `item` or `time`"},
		{"item,source,value\nx,,1.5\n", "}", "line 2, column `source`: the cell is empty"},
		{"x,y\n1.5,2.5\n2,3\n3,4.5\n5,1\n", "target: y}", "too few rows to train"},
		{"x,y\n1.5,2.5\n2,3\n", "target: y, training: 100 %}", "leaves no item"},
		{"a,b\ncat,dog\n", "}\naggregator: mean", "use the aggregator majority, weighted-majority"},
		{"a,b\ncat,cat\n", "}", "fewer than two classes"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char scenario[200];
		snprintf(scenario, sizeof(scenario), NONE TABLE "%s", cases[i][1]);
		write_file("t.csv", cases[i][0]);
		write_file("s.yaml", scenario);
		expect("$SYNOD check s.yaml", 1, cases[i][2]);
	}
}

TEST(columns_with_numbers_are_not_dropped_in_silence)
{
	write_file("t.csv", "a,b,c,d\n1.5,1,x,900\n2,2,y,901\n3,3,x,905\n4,4,4,907\n5,5,z,903\n6,6,z,903\n");
	write_file("s.yaml", NONE TABLE "}");
	expect("$SYNOD check s.yaml", 0, "unless you list them in `sources`: `b` and `c`");
	expect("$SYNOD check s.yaml", 0, "on a different scale");
}

TEST(a_sparse_source_is_compared_on_the_rows_that_it_has)
{
	write_file("t.csv",
		"a,b,c,early,far\n0.5,1.5,0.7,2.5,\n21,22,20,,\n43,41,42,,\n60,62,61,,\n85,83,84,,\n99,98,97,,900.5\n");
	write_file("s.yaml", NONE TABLE "}");
	expect("$SYNOD check s.yaml", 0, ": `far` is on a different scale");
	expect("$SYNOD new sparse --data t.csv >/dev/null && grep -h 'sources:' sparse.yaml", 0, "[a, b, c, early]");
}

TEST(a_biased_sensor_of_a_new_study_is_not_on_another_scale)
{
	write_file("t.csv",
		"s1,s2,s3,s4\n30.1,30.2,29.9,37.1\n31.2,31.1,31.3,38.2\n32.3,32.1,32.2,39.3\n30.6,30.4,30.5,37.4\n"
		"29.2,29.1,29.3,36.3\n");
	expect("$SYNOD new biased --data t.csv >/dev/null && grep -h 'sources:' biased.yaml", 0, "[s1, s2, s3, s4]");
	expect_prose("$SYNOD check biased.yaml -q", "[note]");
}

ALL_TESTS_WITH(make_folder, remove_folder);
