/* The sources of a table: their names in keys, files, tables and figures, notes about their clocks, and gaps in their
 * vectors. tests/python/test_clocks.py compares windows and ages with pandas. */
#include "printed_notes.h"
#include "rule_outputs.h"

/* The errors are 0, 2 and 5. */
#define THREE "truth,north,South (m),roof\n10,10,12,15\n20,20,22,25\n"
#define SCENARIO "protocol: none\nworkload: {kind: readings, data: t.csv, quorum: n}\naggregator: weighted-median\n"
#undef RUN
#define RUN "$SYNOD run s.yaml --kpi mae "
#define GAPS "truth,a,b,c,d\n5,5.5,6,,9\n8,,8.5,7,14\n3,2,,4,8\n6,6.5,5,6,11\n"
#define VECTORS "$SYNOD run s.yaml --set workload.vector=all --kpi row_mae "

static void begin(const char *table)
{
	write_file("t.csv", table);
	write_file("s.yaml", SCENARIO);
}

TEST(files_of_values_go_by_name)
{
	begin(THREE);
	write_file("v.csv", "validator,stake\nroof,10\nnorth,20\nsouth,70\n");
	expect(RUN "--set stakes=v.csv", 0, " 2\n");
	write_file("v.csv", "stake,sensor\n10,south\n99,cellar\n70,roof\n20,north\n");
	expect(RUN "--set stakes=v.csv", 0, " 5\n");
	expect(RUN "--set stakes=v.csv", 0, "ignoring 1 row that names no known source, such as `cellar` in line 3");
	expect(RUN "--set stakes=v.csv --set validators=2", 0, " 0\n");
	write_file("v.csv", "name,stake\nrof,70\nnorth,20\nsouth,10\n");
	expect(RUN "--set stakes=v.csv", 2, "has no row for the source `roof`, and `rof` in line 2 is no source");
	write_file("v.csv", "name,stake\nx,70\ny,20\nz,10\n");
	expect(RUN "--set stakes=v.csv", 0, "column `name` contains no name of a source");
	write_file("v.csv", "name,stake\nroof,70\nnorth,20\n");
	expect(RUN "--set stakes=v.csv", 2, "has no row for the source `South (m)`");
	write_file("v.csv", "name,stake\nroof,70\nnorth,20\nRoof,10\n");
	expect(RUN "--set stakes=v.csv", 2, "has two rows for the source `roof`");
	write_file("v.csv", "node,send (ms)\nroof,3\nnorth,1\nsouth,2\n");
	expect("$SYNOD check s.yaml --set node.send=v.csv", 0, "[1 ms, 2 ms, 3 ms]");
}

/* Expects this heading above the mean absolute error, and no note about units. */
static void expect_unit(const char *header, const char *heading)
{
	char table[200];
	snprintf(table, sizeof(table), "%s\n10,10,12,15\n20,20,22,25\n", header);
	begin(table);
	expect_prose("$SYNOD run s.yaml -q --force -o u.h5", "one run results: u.h5");
	expect(
		"$SYNOD plot u.h5 --kind box --kpi mae -o u.svg >log && grep -o 'mean absolute error[^<]*' u.svg | sed 's/$/;/'",
		0, heading);
}

TEST(the_name_of_a_model_is_no_unit)
{
	expect_unit("truth,Lasso,GP (Matern),kNN", "mean absolute error;");
	expect_unit("truth,GP (Matern),GP (periodic),kNN (k=5)", "mean absolute error;");
	expect_unit("truth (kg),Lasso,GP (Matern),kNN", "mean absolute error (kg);");
	expect_unit("truth,GP (Matern),ask (USD),kNN", "mean absolute error (USD);");
	expect("$SYNOD check s.yaml | grep Matern | grep -c 'from 10 to 20$'", 0, "1\n");
}

TEST(a_real_unit_needs_only_one_source)
{
	expect_unit("truth,a,b (€),c", "mean absolute error (€);");
	expect_unit("truth,a,b (EUR/MWh),c", "mean absolute error (EUR/MWh);");
	expect_unit("truth,a,b (dB),c", "mean absolute error (dB);");
	begin("truth,a,b (dB),c (kg)\n10,10,12,15\n");
	expect("$SYNOD check s.yaml", 0, "compared without conversion");
	expect_unit("truth,a (sheep),b (sheep),c (sheep)", "mean absolute error (sheep);");
	expect_unit("truth (sheep),a,b (sheep),c", "mean absolute error (sheep);");
	begin("truth (m),a,b (metrs),c\n10,10,12,15\n20,20,22,25\n");
	expect(RUN, 0, "`b (metrs)` has metrs");
}

TEST(maps_of_values_go_by_name)
{
	begin(THREE);
	expect(RUN "--set 'stakes={roof: 70, north: 20, 1: 10}'", 0, " 5\n");
	expect(RUN "--set 'stakes={others: 1, south: 3}'", 0, " 2\n");
	expect(RUN "--set 'stakes={roof: 70, north: 20}'", 2, "no value for the source `South (m)`");
	expect(RUN "--set 'stakes={rof: 70, others: 1}'", 2, "did you mean `roof`?");
	expect(RUN "--set 'stakes={roof: 70, 2: 1, others: 1}'", 2, "`roof` is named twice");
	expect("$SYNOD check s.yaml --set 'node.send={roof: 3 ms, others: 1 ms}'", 0, "[1 ms, 1 ms, 3 ms]");
}

TEST(names_stand_for_validators)
{
	begin(THREE);
	expect(RUN "--set 'attacks=[{kind: targeted, nodes: [north], offset: 100}]'", 0, " 5\n");
	expect(RUN "--set 'faults=[{kind: crash, nodes: roof}]' --set aggregator=mean", 0, " 1\n");
	expect(
		"$SYNOD check s.yaml --set 'faults=[{kind: partition, groups: [[roof, north], [south]]}]'", 0, "[[0, 2], [1]]");
	expect(RUN "--set 'aggregator={kind: monna, faulty: 1}' --set 'sweep.aggregator.trusted=[north, roof]' -o r.h5 | "
			   "grep -c '^north .* 1\\(.0\\)\\?$\\|^roof .* 3.50*$'",
		0, "2");
	expect("$SYNOD verify r.h5", 0, NULL);
	expect(RUN "--set 'faults=[{kind: crash, nodes: [roof]}]' --set validators=2", 2, "no validator reports `roof`");
	write_file("e.csv", "from,to\nroof,south\nroof,north\n");
	expect_prose("$SYNOD check s.yaml -q --set network.topology=e.csv --set network.gossip=flood", "");
	write_file("e.csv", "from,to\nx,y\nx,z\n");
	expect("$SYNOD check s.yaml --set network.topology=e.csv --set network.gossip=flood", 0, "order of appearance");
}

TEST(a_bare_number_is_a_position)
{
	begin("item,source,value,truth\nx,2,10,10\nx,17,12,10\nx,0,15,10\n");
	expect(RUN "--set 'stakes={2: 9, others: 1}'", 0, " 5\n");
	expect(RUN "--set 'stakes={2: 9, others: 1}'", 0, "Write `source 2` if you mean the source with this name");
	expect(RUN "--set 'stakes={source 2: 9, others: 1}'", 0, " 0\n");
	write_file("v.csv", "id,stake\n0,1\n2,9\n17,1\n");
	expect(RUN "--set stakes=v.csv", 0, " 0\n");
	write_file("v.csv", "id,stake\n0,1\n2,9\n1,1\n");
	expect(RUN "--set stakes=v.csv", 0, " 5\n");
}

TEST(tables_and_figures_show_the_names)
{
	begin(THREE);
	expect(RUN "--set 'record=[readings, reports, predictions, validators]' --set protocol=raft -o n.h5 "
			   "--set 'faults=[{kind: pause, nodes: [roof], from: 1 ms, until: 5 ms}]'",
		0, NULL);
	expect("for t in reports predictions validators faults; do $SYNOD show n.h5 --table $t --csv > rows.csv && "
		   "head -n 1 rows.csv | grep -q ',source$' && grep -q ',2,.*,roof$' rows.csv || exit 1; done",
		0, NULL);
	expect("$SYNOD plot n.h5 --kind sources -o f.svg && grep -c 'north\\|South (m)\\|roof' f.svg", 0, "3");
	expect("$SYNOD plot n.h5 --kind readings --note none -o g.svg", 0, "pause of roof");
}

TEST(one_replica_has_no_costs_and_no_schedules)
{
	begin(THREE);
	expect(RUN
		"--set protocol.replicas=one -o one.h5 && $SYNOD plot one.h5 -f svg -o all && test ! -f all/cost.svg && cat all/box.svg",
		0, "mean absolute error");
	expect("$SYNOD explore s.yaml --set protocol.replicas=one --runs 1", 2, "no schedule of messages exists");
}

TEST(too_many_sources_are_refused)
{
	begin("item,source,value\n");
	expect("seq -f x,s%g,1.5 100001 >> t.csv && " RUN, 2, "has 100001 sources, but a run has at most 100000");
}

TEST(reports_that_never_meet_get_a_note)
{
	begin("time,source,value,truth\n5,a,20,20\n6,b,20.5,20\n7,c,29,20\n");
	expect(RUN "--set workload.time=time", 0,
		"no item has more than one report, so there is nothing to aggregate. To group the reports, set `window`");
	expect(RUN "--set workload.time=time --set 'workload.window=1 s'", 0, "raise `window` or `max_age`");
	expect(RUN "--set workload.time=time --set 'workload.window=10 s' 2> notes.txt && ! grep note notes.txt", 0,
		" 0.5000\n");
	begin("time,a,b\n5,1.5,\n6,,2\n7,2.5,3\n");
	expect(RUN "--set workload.time=time", 0, "2 of 3 items have only one report");
	begin("time,a,b\n5,1.5,2\n5,2.5,3\n");
	expect(RUN "--set workload.time=time", 0, "all times under `time` are equal");
	expect(RUN "--set 'workload.max_age=1 s'", 2, "workload.max_age: needs `time`");
	begin("time,source,value\n5,a,1.5\n5,b,2\n5,a,2.5\n5,b,3\n");
	expect(RUN "--set workload.time=time", 0, "all times under `time` are equal");
	begin("time,a,b\n0,1.5,2\n9000000,2.5,3\n");
	expect(RUN "--set workload.time=time --set 'workload.window=1 ms' --set 'workload.max_age=99 d'", 2,
		"more than 50 million items");
}

TEST(rules_use_the_numbers_that_exist)
{
	begin(GAPS);
	expect(VECTORS "--set aggregator=crh", 0, " 0.2962");
	expect(VECTORS "--set aggregator=mean", 0, " 1.6146");
	expect("! " VECTORS
		   "--set 'sweep.aggregator=[crh, mean, weighted-median]' 2>&1 | grep 'cannot handle missing values'",
		0, NULL);
	expect(VECTORS "--set aggregator=geometric-median", 0,
		"`geometric-median` cannot handle missing values, which 3 of the vectors have");
	expect(VECTORS "--set 'aggregator={kind: mean, before: nnm}'", 0, "`before` cannot handle missing values");
	/* Source a lies about its three numbers, which moves their means by 4 / 3, 4 / 3 and 1. */
	expect(VECTORS "--set aggregator=mean --set 'attacks=[{kind: targeted, nodes: [a], offset: 4}]'", 0, " 2.531");
	expect(VECTORS "--set aggregator=mean --set 'record=[readings]' -o v.h5 && $SYNOD show v.h5 --table sources --csv",
		0, ",a,value,3,0.666666");
}

/* Worker e agrees in its only answer, and so has an infinite weight. The other items still need their majorities. */
TEST(a_source_without_loss_decides_only_its_own_items)
{
	begin(
		"truth,a,b,c,e\ncat,cat,cat,cat,cat\ndog,cat,dog,dog,\ncat,dog,cat,cat,\ndog,dog,cat,dog,\ncat,cat,cat,dog,\n");
	expect(
		"$SYNOD run s.yaml --set workload.vector=all --set aggregator=crh --set 'workload.sources=[a, b, c, e]' --kpi accuracy",
		0, " 100\n");
}

TEST(yuma_takes_a_gap_for_0)
{
	write_file("y.yaml",
		"protocol: none\nstakes: [30, 28, 22, 20]\naggregator: yuma\nrewards: yuma\nrecord: [reports]\n"
		"workload: {kind: readings, data: t.csv, vector: 2, quorum: n}\n");
	write_file("t.csv", "a,b,c,d\n0.7,0.6,0.5,0\n0.3,0.4,0.5,1\n");
	expect("$SYNOD run y.yaml -o y0.h5 && $SYNOD show y0.h5 --table reports --csv > zero.csv", 0, NULL);
	write_file("t.csv", "a,b,c,d\n0.7,0.6,0.5,\n0.3,0.4,0.5,1\n");
	expect(
		"$SYNOD run y.yaml -o y1.h5 && $SYNOD show y1.h5 --table reports --csv | cmp - zero.csv && grep ,d$ zero.csv",
		0, ",0.0966");
}

ALL_TESTS_WITH(make_folder, remove_folder);

/* The trimmed mean of three reports is the middle one, and that of two is their mean. */
TEST(three_sources_outvote_one)
{
	write_file("t.csv", "a,b,c,truth\n7,-90,9,7\n-90,9,7,7\n");
	write_file("t.yaml", "protocol: raft\nworkload: {kind: readings, data: t.csv}\naggregator: trimmed-mean\n");
	prints(KPI_OF("mae", ""), "0");
	prints(KPI_OF("decided", "--set 'faults=[{kind: crash, nodes: [2]}]'"), "2");
	prints(KPI_OF("decided", "--set workload.quorum=2"), "2");
	prints(EVAL("7\\n-90\\n9\\n", "trimmed-mean"), "7");
	write_file("t.csv", "a,b,c,d,e,truth\n7,-90,,9,,7\n6,,,8,,7\n");
	prints(KPI_OF("mae", ""), "0");
}

/* Each source is off by 4 in a range of 10, so three typical errors would tolerate any decision in this range. */
TEST(the_tolerated_error_stays_below_the_range)
{
	write_file("t.csv", "a,b,truth\n24.5,24.5,20.5\n26.5,26.5,30.5\n");
	write_file("t.yaml", "protocol: central\nworkload: {kind: readings, data: t.csv}\naggregator: mean\n");
	prints(KPI_OF("corruption_rate", ""), "0");
	prints(KPI_OF("corruption_rate", "--set 'attacks=[{kind: targeted, nodes: [0], offset: 4}]'"), "0.5");
}

/* The first vector has the errors 4 and -4, and the second 0.5 and -0.5. Swapped classes have the right mean too. */
TEST(errors_of_a_vector_do_not_cancel)
{
	write_file("t.csv", "a,b,truth\n14,14,10\n16,16,20\n10.5,10.5,10\n19.5,19.5,20\n");
	write_file("t.yaml", "protocol: central\nworkload: {kind: readings, data: t.csv, vector: 2}\n");
	prints(KPI_OF("corruption_rate", "--set workload.max_error=1"), "0.5");
	write_file("t.csv", "a,b,truth\nup,up,down\ndown,down,up\n");
	prints(KPI_OF("corruption_rate", ""), "1");
}

/* Trusting an honest source leaves out the two attackers, wherever they are. */
TEST(monna_trusts_an_honest_validator_by_default)
{
	write_file("t.csv", "a,b,c,d,e,f,g,truth\n5,5,5,5,5,5,5,5\n");
	write_file("t.yaml",
		"protocol: central\nworkload: {kind: readings, data: t.csv, quorum: n}\naggregator: monna\n"
		"attacks: [{kind: targeted, offset: 50}]\n");
	prints(KPI_OF("mae", "--set 'attacks.0.nodes=[0, 1]'"), "0");
	prints(KPI_OF("mae", "--set attacks.0.count=2 --set replications=20") " | uniq", "0");
}

/* The mean of four errors with the standard deviation 0.002 is off by 0.001 * sqrt(2 / pi) = 0.0008 on average. */
TEST(a_walk_has_noise_unless_the_user_sets_any)
{
	write_file("t.yaml",
		"protocol: central\nworkload: {kind: readings, quorum: n, data: {kind: walk, start: -2}}\n"
		"aggregator: mean\nstop: {items: 900}\n");
	prints(KPI_OF("mae", "") " | awk '{print int($1 * 1e4 + 0.5)}'", "8");
	prints(KPI_OF("mae", "--set workload.noise=0"), "0");
	prints(KPI_OF("mae", "--set workload.data.shared_noise=0"), "0");
	prints(KPI_OF("mae", "--set 'sweep={workload.noise: [auto, 0]}'") " | awk '{print ($1 > 0)}'", "1 0");
}
