/* Comparisons in `where`, and claims that use them or a ratio. */
#include "printed_notes.h"
#include "program.h"

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("s.yaml",
		"validators: 7\nworkload: {kind: readings, noise: 0, quorum: n}\naggregator: median\nstop: {items: 3}\n"
		"attacks: [{kind: targeted, offset: 50}]\nrecord: [decisions]\nreplications: 2\n"
		"sweep: {protocol: [none, pbft], attacks.0.count: [1, 2, 3, 4], network.latency: [900 us, 9 ms, 0.1 s]}\n");
	expect("$SYNOD run s.yaml -q -o s.h5", 0, NULL);
	return status;
}

#define ROWS(where, n) expect("$SYNOD show s.h5 --csv " where " | sed 1d | wc -l | grep -w " #n, 0, NULL)
#define CLAIM(claim) "echo 'claims: [{says: x, " claim "}]' >c.yaml && $SYNOD show s.h5 --claims-from c.yaml"

TEST(all_comparisons_must_hold)
{
	ROWS("-w 'attacks.0.count<=2'", 24);
	ROWS("-w 'attacks.0.count > 1' -w 'attacks.0.count<3'", 12);
	ROWS("-w attacks.0.count=1 -w attacks.0.count=4 -w 'attacks.0.count>=2'", 12);
	ROWS("-w 'network.latency<=0.009 s' -w 'protocol!=PBFT'", 16);
	ROWS("-w 'network.latency<9ms' -w 'corruption_rate>50%'", 4);
	ROWS("--table decisions -w item=1 -w protocol=none", 24);
	ROWS("--table decisions -w 'value>140'", 36);
	expect("$SYNOD show s.h5 -w 'attacks.0.count>33%'", 2, "is no share");
	expect("$SYNOD show s.h5 -w 'mae<33%'", 2, "is no share");
	expect("$SYNOD show s.h5 -w 'attacks.0.count=<2'", 2, "exactly one of");
	expect("$SYNOD show s.h5 -w protocol==none", 2, "exactly one of");
	expect(CLAIM("that: completed, where: 0<attacks.0.count<4"), 0, "exactly one of");
	expect("$SYNOD show s.h5 -w 'protocol<3'", 2, "one value is `none`");
	expect("$SYNOD show s.h5 -w 'protocol!=pbtf'", 2, "excludes nothing");
	expect("$SYNOD show s.h5 -w 'network.latency<3 kB'", 2, "a unit that fits");
	expect("$SYNOD show s.h5 -w 'attacks.0.count>4'", 2, "no run has");
	expect("$SYNOD show s.h5 --csv --table decisions -w 'item<x'", 2, "needs a number");
}

TEST(a_panels_comparison_narrows_the_commands_selection)
{
	expect(
		"$SYNOD run s.yaml -q -o p.h5 --set 'panels=[{kpi: mae, x: attacks.0.count, by: [network.latency], where: [network.latency<50ms]}]' && "
		"$SYNOD plot p.h5 --kind panels -w 'network.latency>1ms' -o p.svg && grep -q '9 ms' p.svg && ! grep '>[^<]*\\(900 .*s\\|100 ms\\)' p.svg",
		0, NULL);
}

TEST(claims_take_comparisons_and_ratios)
{
	expect(CLAIM("that: mae = 0, where: [attacks.0.count<=3, validators>4]"), 0, "in 36 of 36 runs");
	expect(CLAIM("that: mae = 0, where: [attacks.0.count<=4]"), 0, "contradicted");
	expect(CLAIM("that: mae = 0, where: [validators>7]"), 0, "no setting of all runs");
	expect(CLAIM("that: mae = 0, where: [mae<1]"), 0, "no setting of all runs");
	expect(
		CLAIM(
			"that: latency_mean_s lower, margin: 9x, where: [protocol=none, network.latency<1ms], than: [network.latency>1ms]") " --require-claims",
		0, "lower by a factor of 10");
	expect(CLAIM("that: mae lower, margin: 100 %, than: protocol=none"), 0, "write `margin: 2x`");
	expect(CLAIM("that: mae lower, margin: 0.5x, than: protocol=none"), 2, "must be above 1");
	expect(
		"(cat s.yaml; echo 'search: {largest: attacks.0.count, while: mae < 1}'; echo 'claims: [{says: x, that: limit >= 1}]') >l.yaml; $SYNOD check l.yaml",
		1, "not the result of the search");
}

TEST(an_inclusive_bound_must_have_been_run)
{
	expect(CLAIM("that: completed, where: attacks.0.count<=3") " --require-claims", 0, "selects 1, 2, 3.");
	expect(CLAIM("that: completed, where: attacks.0.count<=15") " --require-claims", 1, "add 15 to");
	expect(CLAIM("that: completed, where: attacks.0.count>=0") " --require-claims", 1, "add 0 to");
	expect(CLAIM("that: completed, where: validators<=10") " --require-claims", 1, "add 10 to");
	expect(CLAIM("that: completed, where: network.latency<=10ms") " --require-claims", 0, ", 9 ms.");
	expect(CLAIM("that: mae = 0, where: attacks.0.count<=15"), 0, "contradicted");
}

#define ZERO(claim) "$SYNOD run z.yaml -q --no-table --set 'claims=[{says: x, " claim "}]'"
#define LOWER ", where: [aggregator=median, attacks.0.count=2], than: aggregator=mean"
#define HIGHER ", where: [aggregator=mean, attacks.0.count=2], than: aggregator=median"

TEST(zero_does_not_support_every_ratio)
{
	write_file("z.yaml",
		"validators: 20\nprotocol: none\nworkload: {kind: readings, noise: 0, quorum: n}\nstop: {items: 20}\nreplications: 20\n"
		"attacks: [random]\nsweep: {aggregator: [mean, median], attacks.0.count: [0, 2]}\n");
	expect(ZERO("that: corruption_rate lower, margin: 2x" LOWER), 0, "supported: x");
	expect(ZERO("that: corruption_rate lower, margin: 6x" LOWER), 0, "rare events"); /* the bound of 0 is 19.7 % */
	expect(ZERO("that: corruption_rate higher, margin: 2x" HIGHER), 0, "supported: x");
	expect(ZERO("that: corruption_rate higher, margin: 6x" HIGHER), 0, "rare events");
	expect(
		ZERO("that: mae lower, margin: 1000x, where: aggregator=median, than: aggregator=mean"), 0, "rounding errors");
}

ALL_TESTS_WITH(prepare, remove_folder);

/* Only Raft is unsafe, and only PBFT waits for a new leader. */
TEST(the_summary_has_only_the_notes_and_violations_of_the_chosen_points)
{
	write_file("s.yaml",
		"validators: 7\nworkload: dimweight\nstop: {items: 10}\nreplications: 2\nnode: {send: 10 us}\n"
		"attacks: [{kind: equivocate, nodes: [0]}]\n"
		"sweep: {aggregator: [mean, median], protocol: [raft, pbft], attacks.0.nodes: [[0], []]}\n"
		"claims: [{says: Safe., that: unsafe = 0}]\n");
	expect("$SYNOD run s.yaml -q -o s.h5 --force", 0, NULL);
	expect("$SYNOD show s.h5 --kpi mae,latency_mean_s -w protocol=pbft -w aggregator=median", 0,
		"the default `protocol.view_timeout`");
	expect_prose("$SYNOD show s.h5 --kpi mae,latency_mean_s -w protocol=pbft -w aggregator=median",
		"these columns are the same for all values of attacks.#.nodes: means over # replications; ±: half-width "
		"of the # % confidence interval (Student's t) these are # of # points; the table omits points that "
		"--where excludes; unsafe or unfinished runs occur at # of the others [default-wait] claims on all points "
		"(`show --claims`): # supported, # undecided, # contradicted");
	expect(
		"$SYNOD show s.h5 --kpi mae,latency_mean_s -w protocol=raft >said && ! grep -e view_timeout -e Safe said && cat said",
		0, "is unsafe");
	expect("$SYNOD show s.h5 --summary --long --kpi mae,latency_mean_s -w 'attacks.0.nodes=[]' >said && cat said", 0,
		"latency_mean");
	expect_words("cat said",
		"means over # replications; ±: half-width of the # % confidence interval (Student's t) these are # of # "
		"points; the table omits points that --where excludes; unsafe or unfinished runs occur at # of the others "
		"claims on all points (`show --claims`): # supported, # undecided, # contradicted");
	expect_not_noted("$SYNOD show s.h5 --summary --long -w 'attacks.0.nodes=[]'", "default-wait", "default-suspected");
	expect("cat said", 0, "unsafe or unfinished runs occur at 2 of the others");
	expect("cat said", 0, "0 supported, 0 undecided, 1 contradicted");
	expect("! $SYNOD show s.h5 --notes --json | grep points=", 0, NULL);
}
