/* Values that validators have one each: lists, distributions with a median, files. */
#include "fakes.h"

#include <stdio.h>
#include <unistd.h>

#define FOUR "validators: 4\nprotocol: pbft\nworkload: requests\n"

/* What each pays for verifying, and the slowest. */
static void expect_costs(const char *text, const sim_time verify_ns[4], sim_time slowest_ns)
{
	struct scenario_file *file = read_right(text, NULL, 0);
	const struct scenario *point = scenario_point(file, 0);
	for (int i = 0; i < 4; i++) {
		assert_int_equal(point->nodes[i].verify_ns, verify_ns[i]);
		assert_int_equal(point->nodes[i].send_ns, 7);
	}
	assert_int_equal(point->node.verify_ns, slowest_ns);
	scenario_close(file);
}

TEST(test_values)
{
	expect_costs(FOUR "node: {send: 7 ns, verify: [10 us, 3 s, 0 s, 1 ns]}\n",
		(const sim_time[]){10000, 3000000000, 0, 1}, 3000000000);
	/* 1, 1/2, 1/3, 1/4 of the first: the middle two are 5/12 of it on average; to a hundredth of the least. */
	expect_costs(FOUR "node: {send: 7 ns, verify: {kind: zipf, median: 50 us}}\n",
		(const sim_time[]){120120, 60060, 39940, 30030}, 120120);
	/* The middles of a normal law's quarters: exp(+-.3186), exp(+-1.1503); the middle two are 1.0512 on average. */
	struct scenario_file *file = read_right(
		FOUR "network: {bandwidth: {kind: lognormal, median: 1 Gbit/s}}\n", NULL, 0);
	const struct scenario *point = scenario_point(file, 0);
	const double shares[] = {3.1593 / 1.0512, 1.3752 / 1.0512, .7272 / 1.0512, .3165 / 1.0512};
	for (int i = 0; i < 4; i++) {
		double bps = 8e9 / point->nodes[i].ns_per_byte;
		assert_true(bps > shares[i] * .99e9 && bps < shares[i] * 1.01e9);
	}
	assert_true(8e9 / point->network.bandwidth_bps == point->nodes[3].ns_per_byte);
	scenario_close(file);
}

/* In ms; a file is none of a law's, and has no median. */
TEST(test_files)
{
	char name[] = "/tmp/synod-each-XXXXXX.csv", text[300];
	FILE *out = fdopen(mkstemps(name, 4), "w");
	fputs("verify_ms\n0.01\n2\n0.0000004\n0.03\n", out);
	fclose(out);
	snprintf(text, sizeof(text), FOUR "node: {send: 7 ns, verify: {kind: file, file: %s}}\n", name);
	expect_costs(text, (const sim_time[]){10000, 2000000, 0, 30000}, 2000000);
	snprintf(text, sizeof(text), FOUR "node: {send: 7 ns, verify: %s}\n", name);
	expect_costs(text, (const sim_time[]){10000, 2000000, 0, 30000}, 2000000);
	snprintf(text, sizeof(text), FOUR "node: {verify: {kind: file, file: %s, median: 1 us}}\n", name);
	char *errors = read_wrong(text);
	assert_non_null(strstr(errors, "unknown key `node.verify.median` for file"));
	free(errors);
	remove(name);
}

/* Alike, they are one value: no list is kept, and two points of it are one too many. */
TEST(test_alike)
{
	struct scenario_file *file = read_right(FOUR "node: {verify: [1 us, 1 us, 1 us, 1 us]}\n", NULL, 0);
	assert_null(scenario_point(file, 0)->nodes);
	assert_int_equal(scenario_point(file, 0)->node.verify_ns, 1000);
	scenario_close(file);
	char *errors = read_wrong(FOUR "sweep: {node.verify: [1 us, [1 us, 1 us, 1 us, 1 us]]}\n");
	assert_non_null(strstr(errors, "is the same setting as"));
	free(errors);
	file = read_right(
		FOUR "sweep: {node.verify: [1 us, [1 us, 1 us, 1 us, 2 us], [2 us, 1 us, 1 us, 1 us]]}\n", NULL, 0);
	assert_int_equal(scenario_n_points(file), 3);
	scenario_close(file);
}

TEST(test_printed)
{
	struct scenario_file *file = read_right(FOUR
		"node: {verify: [1 us, 2 ms, 0 s, 1 ns]}\nnetwork: {bandwidth: {kind: zipf, median: 1 Gbit/s}}\n",
		NULL, 0);
	char *text = print_point(file, 0);
	assert_non_null(strstr(text, "  verify: [1 us, 2 ms, 0 s, 1 ns]\n"));
	scenario_close(file);
	file = read_right(text, NULL, 0);
	char *again = print_point(file, 0), *bandwidth = strstr(text, "  bandwidth: [");
	*strchr(bandwidth, '\n') = '\0';
	assert_non_null(strstr(again, bandwidth));
	scenario_close(file);
	free(again);
	free(text);
}

TEST(test_errors)
{
	static const struct mistake mistakes[] = {
		{FOUR "node: {verify: [1 us, 2 us]}", "4:16", "node.verify has 2 values for 4 validators"},
		{FOUR "node: {verify: [1 us, 2 us, 3 us, 4 us, 5 us]}", "4:16", "node.verify has 5 values for 4 validators"},
		{FOUR "node: {verify: [1 us, 2 us, 3, 4 us]}", "4:29", "node.verify.2 is a duration and needs a unit, got 3"},
		{FOUR "node: {verify: [1 us, auto, 3 us, 4 us]}", "4:23",
			"node.verify.1 must be a duration such as 20 ms of at least 0, got auto"},
		{FOUR "node: {verify: []}", "4:16",
			"node.verify must be a duration such as 20 ms of at least 0 or `auto`, got an empty list"},
		{FOUR "node: {verify: {kind: zipf}}", "4:16",
			"node.verify needs a `median`: the median value of all validators"},
		{FOUR "node: {verify: {kind: zipf, median: 5}}", "4:37",
			"node.verify.median is a duration and needs a unit, got 5"},
		{FOUR "node: {verify: {kind: zipf, median: 2000000 h}}", "4:16",
			"node.verify: the distribution gives validator 0 the value 1.72973e+13 ms, which is outside the allowed range"},
		{FOUR "node: {verify: {median: 5 us}}", "4:16", "node.verify needs a `kind`: which distribution?"},
		{FOUR "network: {bandwidth: [1 Gbit/s, 1 Gbit/s, unlimited, 1 Gbit/s]}", "4:43",
			"network.bandwidth.2 must be a bandwidth such as 1 Gbit/s above 0, got unlimited"},
	};
	expect_mistakes(mistakes, sizeof(mistakes) / sizeof(mistakes[0]));
	/* As many as there are at one point, and not at the other. */
	struct scenario_file *file = read_right(FOUR "node: {verify: [1 us, 2 us, 3 us, 4 us]}\nskip_unfit: on\n"
												 "sweep: {validators: [4, 7]}\n",
		NULL, 0);
	assert_int_equal(scenario_n_points(file), 1);
	scenario_close(file);
}
