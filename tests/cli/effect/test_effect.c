/* `synod effect`: what one attack or fault did, in pairs of runs. */
#include "program.h"

static const char scenario[] =
	"validators: 4\n"
	"protocol: pbft\n"
	"replications: 3\n"
	"stop: {items: 60}\n"
	"network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}\n"
	"workload: {kind: dimweight, quorum: n, arrivals: {kind: poisson, rate: 20 /s}}\n"
	"predictor: oracle\n"
	"aggregator: mean\n"
	"scorer: none\n"
	"attacks: [{kind: sign-flip, nodes: [1]}]\n"
	"faults: [{kind: slow-node, nodes: [2], delay: 30 ms, until: 1 s}, {kind: loss, probability: 0.1, from: 900 s}]\n";

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("s.yaml", scenario);
	return status;
}

TEST(a_lie_changes_values_alone)
{
	expect(
		"$SYNOD effect s.yaml --without attacks.0", 0, "Of 180 items, 180 had a different decision (the first: item 0");
	expect("$SYNOD effect s.yaml --without attacks.0 | grep 'identical in every pair'", 0, "latency_mean_s");
}

TEST(a_slow_node_changes_times_alone)
{
	expect("$SYNOD effect s.yaml --without faults.0", 0, "Of 180 items, 0 had a different decision, ");
	expect("$SYNOD effect s.yaml --without faults.0 | grep latency_mean_s", 0, "+");
}

/* A row an item, and of each validator the mean over pairs with its interval: both give the same. */
TEST(items_and_validators_are_told)
{
	expect("$SYNOD effect s.yaml --without faults.0 --items items.csv | grep -c '^v[0-9]'", 0, "4");
	expect("wc -l < items.csv", 0, "181");
	expect(
		"$SYNOD effect s.yaml --without faults.0 | awk '$1 == \"v2\" {print $2; exit}' >told.txt; "
		"awk -F, '$3 == 2 {sum[$1] += $4 - $5; n[$1]++} END {for (r in n) all += sum[r] / n[r] / 3; printf(\"%+.1f\\n\", 1e3 * all)}' "
		"items.csv | cmp - told.txt && cat told.txt",
		0, "+");
	expect("$SYNOD effect s.yaml --without faults.0 --items nowhere/x.csv", 3, "cannot write nowhere/x.csv: ");
}

TEST(what_never_began_did_nothing)
{
	expect("$SYNOD effect s.yaml --without faults.1", 0, "no effect: every KPI is identical in every pair");
	expect("$SYNOD effect s.yaml --without faults.1", 0, "0 had a different decision, 0 a different latency");
}

/* Faults keep their numbers if one of them does not happen at a point. */
TEST(points_without_the_fault)
{
#define SOME "--set 'sweep={faults.0.nodes: [[], [2]]}'"
	expect("$SYNOD effect s.yaml --without faults.0 " SOME, 2, "point 0 of the sweep has no faults.0: select");
	expect("$SYNOD effect s.yaml --without faults.0 --point 1 " SOME, 0, "effect of faults.0 (slow-node)");
	expect("$SYNOD effect s.yaml --without faults.1 " SOME, 0, "effect of faults.1 (loss)");
	expect("$SYNOD effect s.yaml --without faults.0 --set 'sweep={faults: [[], [{kind: crash, nodes: [0]}]]}'", 2,
		"because `faults` is swept");
}

TEST(mistakes_are_told)
{
	expect("$SYNOD effect s.yaml", 2, "--without attacks.0");
	expect("$SYNOD effect s.yaml --without attacks.1", 2, "from the scenario's lists, got 'attacks.1'");
	expect("$SYNOD effect s.yaml --without faults.0 --point 1", 2,
		"--point must be less than 1, the number of points "
		"in the sweep");
}

ALL_TESTS_WITH(prepare, remove_folder);
