/* The default table shows the quantity that an experiment is about. */
#include "printed_notes.h"
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

/* Keeps the table, and drops the lines below it. */
#define TABLE " | sed '/^$/q'"
#define PARCELS "validators: 7\nprotocol: pbft\nworkload: dimweight\nstop: {items: 10}\nreplications: 2\n"

TEST(a_swept_size_shows_the_traffic)
{
	write_file("t.yaml", PARCELS "attacks: [{kind: random, count: 2}]\nscorer: mad\n");
	expect("COLUMNS=80 $SYNOD run t.yaml --set 'sweep={node.signature_size: [auto, 1 KiB]}' -o t.h5" TABLE, 0,
		"bytes/item");
	expect("COLUMNS=80 $SYNOD show t.h5 --summary" TABLE, 0, "bytes/item");
}

/* With a delay of 7 ms, Raft answers after four delays and PBFT after five. */
TEST(the_table_the_figure_and_the_report_have_the_same_kpis)
{
	write_file("t.yaml",
		"validators: 7\nworkload: requests\nnetwork: {latency: 7 ms}\nstop: {items: 50}\nsweep: {protocol: [raft, pbft]}\n");
	expect("$SYNOD run t.yaml --force -o t.h5 >out && head -n 1 out | xargs", 0,
		"protocol latency ms msgs/item bytes/item\n");
	expect("sed -n 2,3p out | awk '{print $2}' | xargs", 0, "28 35\n");
	expect("$SYNOD plot t.h5 --force -o f.svg >/dev/null && grep -o '^# [^:]*' f.dat | paste -s -d ,", 0,
		"# mean latency (ms),# messages per item\n");
	expect("$SYNOD report t.h5 --force -o r.html && grep -m 1 '<thead' r.html | sed 's/<[^>]*>/|/g' | tr -s '|'", 0,
		"|protocol|runs|mean latency (ms)|messages per item|traffic per item (kB)|\n");
}

/* The two errors and the latency would fill this narrow table, and `none` would seem to beat PBFT. */
TEST(each_swept_key_keeps_the_kpi_that_it_changes_most)
{
	write_file("t.yaml",
		"validators: 7\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 1}}\nstop: {items: 40}\n"
		"workload: {kind: dimweight, quorum: 5}\naggregator: mean\nattacks: [{kind: random, count: 2}]\n"
		"sweep: {protocol: [none, pbft], aggregator: [mean, median]}\n");
	expect("COLUMNS=60 $SYNOD run t.yaml" TABLE, 0, "diverged");
}

TEST(a_kpi_that_is_equal_in_all_rows_has_no_column)
{
	write_file("t.yaml", "protocol: raft\nworkload: requests\nstop: {items: 20}\nsweep: {validators: [3, 5]}\n");
	expect("$SYNOD run t.yaml >out && ! head -n 1 out | grep latency && cat out", 0, "latency 40 ms");
}

TEST(a_kpi_of_the_user_leads_in_the_table_and_the_figure)
{
	write_file("rule.lua",
		"local spread = kpi('spread', 'the range of the reports')\n"
		"function aggregate(values) spread(math.max(table.unpack(values)) - math.min(table.unpack(values))) return values[1] end\n");
	write_file("t.yaml", PARCELS "aggregator: rule.lua\nsweep: {validators: [4, 10]}\n");
	expect("COLUMNS=60 $SYNOD run t.yaml --force -o t.h5" TABLE, 0, "spread");
	expect("$SYNOD plot t.h5 --force -o f.svg && cat f.dat", 0, "# spread");
}

TEST(shipped_studies_keep_their_subjects)
{
	expect("COLUMNS=100 $SYNOD run selfish-validators -q" TABLE, 0, "attackers' profit");
	expect("COLUMNS=100 $SYNOD run cost-of-validation -q --set replications=2" TABLE, 0, "CPU ms/item");
}

TEST(a_sweep_into_overload_shows_the_throughput)
{
	write_file("t.yaml",
		"validators: 4\nworkload: dimweight\nnetwork: {bandwidth: 1 Mbit/s}\nattacks: [{kind: random, count: 1}]\n"
		"stop: {time: 3 s}\nreplications: 2\n"
		"sweep: {protocol: [raft, pbft], scorer: [none, mad], workload.arrivals: [10 /s, 400 /s]}\n");
	expect("COLUMNS=110 $SYNOD run t.yaml" TABLE " | tee table | grep overloaded && grep -E 'items/s|steady' table", 0,
		NULL);
}

TEST(a_swept_threshold_shows_both_error_rates)
{
	write_file("t.yaml", PARCELS "attacks: [{kind: inflation, count: 2}]\nscorer: iqr\n");
	expect(
		"$SYNOD run t.yaml --set 'sweep.scorer.threshold=[0.01, 0.9]'" TABLE " | grep 'accepted.*rejected'", 0, NULL);
}

TEST(a_backdoor_shows_its_success)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: fltrain, rounds: 2}\nattacks: [{kind: backdoor, count: 1}]\n"
		"replications: 2\nsweep: {aggregator: [mean, median], scorer: [none, mad]}\n");
	expect("COLUMNS=80 $SYNOD run t.yaml" TABLE, 0, "backdoor");
}

#define TRAINING \
	"validators: 4\nprotocol: central\naggregator: mean\nworkload: {kind: fltrain, server: plain, rounds: 10}\n"

TEST(a_targeted_label_flip_shows_its_success)
{
	write_file("t.yaml", TRAINING "attacks: [{kind: label-flip, count: 1}]\nsweep: {aggregator: [mean, median]}\n");
	expect("$SYNOD run t.yaml | grep flipped", 1, NULL);
	expect("COLUMNS=60 $SYNOD run t.yaml --set 'attacks.0={kind: label-flip, count: 2, source: 7, target: 1}'" TABLE, 0,
		"flipped %");
}

TEST(a_backdoor_in_predictors_shows_its_success)
{
	write_file("t.yaml", PARCELS "attacks: [{kind: backdoor, count: 2, feature: ln_density, trigger_rate: 1}]\n");
	expect("$SYNOD run t.yaml" TABLE, 0, "backdoor %");
}

/* The model travels to the nodes for 10 ms, and their gradients return in 10 ms. The first round also waits for 10 ms more. */
TEST(a_training_shows_the_time_per_round)
{
	write_file("t.yaml", TRAINING "network: {latency: 10 ms}\n");
	expect("$SYNOD run t.yaml" TABLE " >table && grep ms/round table && ! grep latency table && cat table", 0, " 21 ");
}

TEST(a_monitor_shows_its_results_on_every_workload)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: none\nworkload: readings\nstop: {items: 80}\nmonitor: cusum\n"
		"attacks: [{kind: targeted, count: 1, offset: 5, from: 60 s}]\n");
	expect("COLUMNS=200 $SYNOD run t.yaml" TABLE " | grep 'alarm s.*false alarms/1000 items'", 0, NULL);
}

/* The model has 650 weights of 4 bytes. Four nodes download them ten times, and upload them whole or a tenth with 8 bytes each. */
TEST(compression_shows_the_traffic)
{
	write_file("t.yaml", TRAINING "sweep: {workload.compression: [none, top-k]}\n");
	expect("$SYNOD run t.yaml" TABLE
		   " >table && grep 'traffic MB' table && grep '^none.* 0.208' table && grep '^top-k.* 0.1248' table",
		0, NULL);
}

TEST(a_drift_that_only_audits_reveal_is_explained)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: none\nworkload: dimweight\nstop: {items: 200}\nmonitor: page-hinkley\n"
		"predictor: {kind: linear, drift: {kind: jump, from: 1 s}}\n");
	expect("$SYNOD run t.yaml", 0, "set `audit.share`");
	expect_not_noted("$SYNOD run t.yaml --set 'audit={share: 1, delay: 0 s}'", "unaudited-drift");
	expect_not_noted("$SYNOD run t.yaml --set predictor.drift.size=0", "unaudited-drift");
}

TEST(swept_maps_show_the_values_that_differ)
{
	write_file("t.yaml",
		TRAINING "sweep: {workload.shards: [equal, {kind: dirichlet, alpha: 1}, {kind: dirichlet, alpha: 0.1}]}\n");
	expect("$SYNOD run t.yaml >out && grep -F 'dirichlet {alpha: 1}' out && ! grep -F '(1)' out && cat out", 0,
		"dirichlet {alpha: 0.1}");
	/* A written default is omitted if no other map of its kind sets that key. */
	expect("$SYNOD run t.yaml --set 'sweep.workload.shards=[equal, {kind: dirichlet, alpha: 0.1}]'" TABLE
		   " | grep alpha",
		1, NULL);
}
