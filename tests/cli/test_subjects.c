/* The default table shows the quantity that an experiment is about. */
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

/* Keeps the table, and drops the lines below it. */
#define TABLE " | sed '/^$/q'"
#define PARCELS "validators: 7\nprotocol: pbft\nworkload: dimweight\nstop: {items: 10}\nreplications: 2\n"

TEST(a_sweep_over_any_size_shows_the_traffic)
{
	write_file("t.yaml", PARCELS "attacks: [{kind: random, count: 2}]\nscorer: mad\n");
	expect("COLUMNS=80 $SYNOD run t.yaml --set 'sweep.validators=[7, 10]' | grep bytes", 1, NULL);
	expect("COLUMNS=80 $SYNOD run t.yaml --set 'sweep={node.signature_size: [auto, 1 KiB]}' -o t.h5" TABLE, 0,
		"bytes/item");
	expect("COLUMNS=80 $SYNOD show t.h5 --summary" TABLE, 0, "bytes/item");
	expect("COLUMNS=80 $SYNOD run t.yaml --set 'sweep={protocol.state_chunk: [1 KiB, 1 MiB]}'" TABLE, 0, "bytes/item");
	expect("COLUMNS=80 $SYNOD run t.yaml --set 'sweep.node=[{signature_size: 1 B}, {signature_size: 9 kB}]'" TABLE, 0,
		"bytes/item");
}

TEST(a_bandwidth_or_an_equal_size_is_no_swept_size)
{
	write_file("t.yaml", PARCELS "attacks: [{kind: random, count: 2}]\nscorer: mad\n");
	expect("COLUMNS=80 $SYNOD run t.yaml --set 'sweep.network=[{bandwidth: 1 MB/s}, {bandwidth: 9 MB/s}]'" TABLE
		   " | grep bytes",
		1, NULL);
	expect("COLUMNS=80 $SYNOD run t.yaml --set 'sweep.protocol=[{kind: pbft, state_chunk: 1 KiB, batch: 1}, "
		   "{kind: pbft, state_chunk: 1024 B, batch: 2}]'" TABLE " | grep bytes",
		1, NULL);
}

TEST(the_traffic_joins_the_other_columns)
{
	write_file(
		"t.yaml", PARCELS "sweep: {validators: [4, 7], protocol: [raft, pbft], node.signature_size: [32 B, 999 B]}\n");
	expect("$SYNOD run t.yaml" TABLE " | grep 'mae.*latency.*msgs/item.*bytes/item'", 0, NULL);
	expect("COLUMNS=30 $SYNOD run t.yaml", 0, "bytes_per_item");
}

TEST(a_sweep_into_overload_shows_the_throughput)
{
	write_file("t.yaml",
		"validators: 4\nworkload: dimweight\nnetwork: {bandwidth: 1 Mbit/s}\nattacks: [{kind: random, count: 1}]\n"
		"stop: {time: 3 s}\nreplications: 2\n"
		"sweep: {protocol: [raft, pbft], scorer: [none, mad], workload.arrivals: [10 /s, 400 /s]}\n");
	expect("COLUMNS=90 $SYNOD run t.yaml" TABLE " | tee table | grep overloaded && grep -E 'items/s|steady' table", 0,
		NULL);
}

TEST(a_swept_threshold_shows_both_error_rates)
{
	write_file("t.yaml", PARCELS "attacks: [{kind: inflation, count: 2}]\nscorer: iqr\n");
	expect(
		"$SYNOD run t.yaml --set 'sweep.scorer.threshold=[0.01, 0.9]'" TABLE " | grep 'accepted.*rejected'", 0, NULL);
	expect("$SYNOD run t.yaml --set 'sweep.scorer=[{kind: mad, threshold: 0}, {kind: mad, threshold: 0.001}]'" TABLE
		   " | grep 'accepted.*rejected'",
		0, NULL);
}

TEST(a_backdoor_shows_its_success)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: fltrain, rounds: 2}\nattacks: [{kind: backdoor, count: 1}]\n"
		"replications: 2\nsweep: {aggregator: [mean, median], scorer: [none, mad]}\n");
	expect("COLUMNS=60 $SYNOD run t.yaml" TABLE, 0, "backdoor");
}

#define TRAINING \
	"validators: 4\nprotocol: central\naggregator: mean\nworkload: {kind: fltrain, server: plain, rounds: 10}\n"

TEST(a_targeted_label_flip_shows_its_success)
{
	write_file("t.yaml", TRAINING "attacks: [{kind: label-flip, count: 1}]\nsweep: {aggregator: [mean, median]}\n");
	expect("$SYNOD run t.yaml | grep flipped", 1, NULL);
	expect("COLUMNS=60 $SYNOD run t.yaml --set attacks.0.source=7 --set attacks.0.target=1" TABLE, 0, "flipped %");
}

TEST(a_backdoor_in_predictors_shows_its_success)
{
	write_file("t.yaml", PARCELS "attacks: [{kind: backdoor, count: 2, feature: ln_density, trigger_rate: 1}]\n");
	expect("$SYNOD run t.yaml" TABLE, 0, "backdoor %");
}

/* The model has 650 weights. Four nodes upload them ten times, with 4 bytes each, or a tenth of them with 8 bytes each. */
TEST(compression_shows_the_uploads)
{
	write_file("t.yaml", TRAINING);
	expect("$SYNOD run t.yaml | grep uploads", 1, NULL);
	expect("$SYNOD run t.yaml --set 'sweep.workload.compression=[none, top-k]'" TABLE " >table && "
		   "grep 'uploads MB' table && grep '^none.* 0.104' table && grep '^top-k.* 0.0208' table",
		0, NULL);
	expect(
		"$SYNOD run t.yaml --set workload.compression=top-k --set workload.server=replicated --set protocol=pbft" TABLE,
		0, " 0.0208");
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
	expect("COLUMNS=200 $SYNOD run t.yaml" TABLE " | grep 'noticed.*false alarms/1000 items'", 0, NULL);
}

TEST(a_drift_that_only_audits_reveal_is_explained)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: none\nworkload: dimweight\nstop: {items: 200}\nmonitor: page-hinkley\n"
		"predictor: {kind: linear, drift: {kind: jump, from: 1 s}}\n");
	expect("$SYNOD run t.yaml", 0, "set `audit.share`");
	expect("$SYNOD run t.yaml --set 'audit={share: 1, delay: 0 s}' | grep 'missed the drift'", 1, NULL);
	expect("$SYNOD run t.yaml --set predictor.drift.size=0 | grep 'missed the drift'", 1, NULL);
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
