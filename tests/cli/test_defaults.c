/* Limits, timers and automatic values that the user has not written must not decide a result. */
#include "printed_notes.h"
#include "program.h"

#include <math.h>

/* The mean of a KPI over the runs of s.yaml. */
static double mean_of(const char *kpi, const char *options)
{
	char command[700];
	snprintf(command, sizeof(command),
		"rm -f s.h5; $SYNOD run s.yaml %s -o s.h5 >&2; $SYNOD show s.h5 --csv | sed 's/\"[^\"]*\"//g' | awk -F, "
		"'NR == 1 {for (i = 1; i <= NF; i++) if ($i == \"%s\") k = i; next} {sum += $k} "
		"END {if (!k) exit 1; printf \"%%.12g\", sum / (NR - 1)}'",
		options, kpi);
	struct output output = finish(start(command));
	if (output.status != 0) {
		fail_msg("%s: %s", command, output.err);
	}
	const double mean = strtod(output.out, NULL);
	output_free(&output);
	return mean;
}

TEST(unknown_names_in_the_map_of_defaults_are_refused)
{
	write_file("s.yaml", "validators: 3\nprotocol: raft\nworkload: requests\nstop: {items: 5}\n");
	static const char *const wrong[][2] = {
		{"{protocol raft: {prevote: off}}", "`pre_vote`"},
		{"{protocol rafft: {batch: 1}}", "`protocol raft`"},
		{"{protocol: {election_timeot.auto: [10, 1 s]}}", "`election_timeout.auto`"},
		{"{protocol raft: {view_timeout: 1 s}}", "`view_timeout`"},
		{"{scenario: {stop: {events: 77}}}", "`stop`"},
		{"{protocol raft: 1}", "`protocol raft`"},
	};
	expect("$SYNOD run s.yaml -q --force -o stored.h5", 0, NULL);
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		setenv("MAP", wrong[i][0], 1);
		expect("(cat s.yaml; echo \"defaults: $MAP\") | $SYNOD check -", 1, wrong[i][1]);
		expect("$SYNOD check s.yaml --set \"defaults=$MAP\"", 1, wrong[i][1]);
		expect("$SYNOD check stored.h5 --set \"defaults=$MAP\"", 1, wrong[i][1]);
	}
	expect("$SYNOD check stored.h5 --set defaults.protocol.bach=1", 1, "`batch`");
	expect(
		"$SYNOD check s.yaml --set 'defaults={protocol: {view_timeout: 1 s}, scenario: {stop.events: 77}}'", 0, NULL);
}

static void expect_mean(const char *kpi, const char *options, double wanted, double margin)
{
	const double mean = mean_of(kpi, options);
	if (!(fabs(mean - wanted) <= margin)) {
		fail_msg("%s with `%s` is %.10g, not %.10g", kpi, options, mean, wanted);
	}
}

static void expect_note(const char *options, const char *words, bool is_wanted)
{
	char command[500];
	snprintf(command, sizeof(command),
		"$SYNOD run s.yaml %s >said 2>&1 && { tr -s '\\n ' ' ' <said | grep -cF '%s'; true; }", options, words);
	expect(command, 0, is_wanted ? "1" : "0");
}

TEST(a_healed_partition_corrupts_as_much_as_without_a_deadline)
{
	write_file("s.yaml",
		"validators: 7\nreplications: 3\nstop: {items: 80}\nworkload: {kind: vector, arrivals: 10 /s}\n"
		"attacks: [{kind: targeted, count: 2, offset: 9}]\nsweep: {protocol: [raft, pbft]}\n"
		"faults: [{kind: partition, groups: [[0, 5], [1, 2, 6]], from: 1 s, until: 7 s}]\n");
	expect_mean("decided", "", 80, 0);
	expect_mean("corruption_rate", "", mean_of("corruption_rate", "--set workload.deadline=off"), .01);
	expect_mean("row_mae", "--set workload.reports=sealed", 0, .15);
	expect_mean("outside_honest",
		"--set faults.0.from=0s --set faults.0.until=40s --set 'faults.0.groups=[[0, 1, 5], [2, 6]]'", 0, 0);
}

TEST(a_healed_partition_leaves_validated_values_their_time)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: {kind: pbft, batch: 1}\nstop: {items: 20}\n"
		"workload: {kind: vector, noise: 0, arrivals: 5 /s, validation: tolerance}\n"
		"faults: [{kind: partition, groups: [[0, 1]], from: 1 s, until: 6 s}]\n");
	expect_mean("decided", "", 20, 0);
}

TEST(a_censor_cannot_keep_an_item_open)
{
	write_file("d.csv", "a,b,c,d\n1.5,2.5,3.5,1.2\n,,,2.5\n2.5,1.5,2.1,1.1\n");
	write_file("s.yaml",
		"protocol: raft\nworkload: {kind: readings, data: d.csv}\nattacks: [{kind: censor, nodes: [0], of: [3]}]\n");
	expect_mean("unanswered", "", 0, 0);
	expect_mean("decided", "", 2, 0);
}

TEST(without_a_protocol_a_validator_closes_at_its_own_deadline)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: none\nstop: {items: 100}\nnetwork: {loss: 0.02}\nworkload: {kind: vector, quorum: n, deadline: 3 s}\n");
	expect_mean("decided", "", 100, 0);
	expect_mean("latency_max_s", "", 3, 1e-9);
}

TEST(a_stated_liveness_bound_does_not_change_the_clients)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nstop: {items: 50}\nworkload: {kind: requests, arrivals: 10 /s}\nfaults: [{kind: partition, groups: [[0, 3]], from: 1 s, until: 60 s}]\n");
	expect_mean("client_messages", "--set liveness_bound=900s", mean_of("client_messages", ""), 0);
}

#define SERVER "validators: 1\nprotocol: central\naggregator: mean\nworkload: {kind: fltrain, server: plain, "

TEST(stated_rounds_lift_the_defaults_of_stop)
{
	write_file("s.yaml",
		SERVER "data: synthetic, rows: 20, features: 2, population: 4, cohort: 2, compute: 1 s, rounds: 1100}\n");
	expect_mean("rounds", "", 1100, 0);
	expect_mean("decided", "--set stop.items=7", 7, 0);
}

TEST(a_stalled_training_ends_without_a_liveness_bound)
{
	write_file("s.yaml",
		"validators: 5\nprotocol: pbft\nliveness_bound: off\nworkload: {kind: fltrain, rounds: 40}\nfaults: [{kind: loss, probability: 1, from: 1 s}]\n");
	expect_note("--set stop.events=1e7", "reached `stop.time`", true);
	write_file("s.yaml",
		SERVER "data: synthetic, rows: 20, features: 2, population: 4, cohort: 2, compute: 1 s, rounds: 700}\n");
	expect_mean("rounds", "--set liveness_bound=off", 700, 0);
}

TEST(a_deadline_that_cuts_off_sealed_reports_is_named)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nstop: {items: 100}\nworkload: {kind: dimweight, arrivals: 10 /s, reports: sealed}\n"
		"network: {loss: 0.3}\nattacks: [{kind: targeted, count: 2}]\n");
	expect_noted("$SYNOD run s.yaml", "late-sealed-reports");
	expect_not_noted("$SYNOD run s.yaml --set workload.deadline=60s", "late-sealed-reports");
	expect_not_noted("$SYNOD run s.yaml --set network.loss=0", "late-sealed-reports");
}

TEST(a_default_deadline_that_discards_honest_reports_is_named)
{
	static const char note[] = "the default `workload.deadline`";
	write_file("s.yaml", "validators: 7\nprotocol: raft\nstop: {items: 50}\nworkload: {kind: dimweight, quorum: n}\n");
	expect_note("", note, false);
	expect_note("--set network.loss=0.3", note, true);
	expect_note("--set network.loss=0.3 --set workload.deadline=2s", note, false);
	expect_note("--set predictor.cost=5s --set stop.items=1", note, false); /* it waits for the model */
	expect_note("--set protocol=none --set workload.client_timeout=10ms --set network.latency=20ms", note, false);
}

TEST(default_timers_that_discard_honest_gradients_are_named)
{
	static const char patience[] = "default `workload.patience`";
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: fltrain, rounds: 60, compute: 1 s}\n"
		"faults: [{kind: partition, groups: [[6]], from: 2 s, until: 45 s}]\n");
	expect_note("", "workload.staleness", false); /* it discards one gradient in 400 */
	expect_note("--set workload.quorum=5", patience, false);
	expect_note("--set workload.quorum=n", patience, true);
	expect_note("--set workload.quorum=n --set workload.patience=30", patience, false);
	expect_note("--set 'faults=[]' --set workload.compute=0s", patience, false);
	write_file("s.yaml", SERVER "population: 20, cohort: 5, rounds: 3, answers: {dropout: 0.3}}\n");
	expect_note("--set workload.answers.dropout=0", patience, false);
	expect_note("--set workload.answers.time=40s", patience, true);
}

TEST(a_short_lookahead_is_named)
{
	static const char note[] = "`workload.lookahead`";
	write_file("s.yaml",
		"validators: 7\nprotocol: none\nreplications: 24\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 1}}\n"
		"workload: {kind: fltrain, data: synthetic, rows: 50, features: 4, minibatch: 1, rounds: 60, quorum: 5}\n");
	expect("$SYNOD run s.yaml --force >out; grep 'is stalled' out && cat out", 0, note);
	expect_not_noted("$SYNOD run s.yaml --force --strict --set workload.lookahead=60", "short-lookahead");
	expect("$SYNOD why s.yaml --run 23 >out; grep '^run 23 of 24' out && cat out", 0, note);
	/* A crash loses the messages, whatever the lookahead is. */
	expect_not_noted("$SYNOD run s.yaml --set network.latency=20ms "
					 "--set 'faults=[{kind: crash, nodes: [3], from: 0.2 s, until: 1 s}]'",
		"short-lookahead");
}

TEST(cancelled_jobs_are_not_blamed_on_patience)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: jobs, workers: 2, work: 20 s, due: 999}\nstop: {items: 20}\n");
	expect_note("", "workload.patience", false);
}

TEST(slow_workloads_complete_at_the_default_time)
{
	write_file("s.yaml", "validators: 4\nprotocol: pbft\nworkload: uptime\n");
	expect_note("", "completed", true);
	expect_note("--set workload=jobs", "hit a limit", false);
	expect_note("--set workload.interval=1h", "hit a limit", true);
	expect_mean("decided", "--set workload.websites=50", 1000, 0);
}

TEST(a_gradient_attack_on_trees_gets_a_note)
{
	write_file("s.yaml", "validators: 4\nprotocol: raft\nworkload: dimweight\nattacks: [{kind: pgd, count: 1}]\n");
	expect("$SYNOD check s.yaml --set predictor=forest", 0, "robustness");
	expect("$SYNOD check s.yaml --set 'predictor={kind: ensemble, of: [linear, trees]}'", 0, "robustness");
	expect("! $SYNOD check s.yaml 2>&1 | grep robustness", 0, NULL);
}

TEST(sources_may_differ_in_leading_zeros)
{
	write_file("d.csv", "item,probe,value,truth\n1,007,1.5,0\n1,7,2.5,0\n1,08,8,0\n");
	write_file("s.yaml", "protocol: raft\naggregator: mean\nworkload: {kind: readings, data: d.csv, source: probe}\n");
	expect_mean("mae", "", 4, 1e-9);
	expect_note("", "are treated as different sources", true);
	write_file("d.csv", "item,probe,value,truth\n1,007,1.5,0\n1,08,8,0\n");
	expect_mean("mae", "--set 'workload.sources=[8]'", 8, 1e-9);
}

TEST(a_walk_names_the_keys_of_its_pace_and_its_end)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: readings, data: walk}\nfaults: [{kind: crash, nodes: [3], from: 1 s, until: 9000000 s}]\n");
	expect_note("--set stop.items=3 --set workload.arrivals=100/s", "workload.data.every", true);
	expect_note("--set stop.items=3", "workload.data.every", false);
	expect_note("", "default `stop.time` ends the run by 1000 s", true);
	expect_note("--set workload=requests", "default `stop.time` ends the run by 3400 s", true);
	expect_note("--set 'faults=[]'", "`stop.time`", false);
	expect_note("--set faults.0.until=1200s", "default `stop.time`", false);
	expect_note("--set stop.time=5s", "default `stop.time`", false);
	expect_note("--set faults.0.until=off", "default `stop.time`", false);
}

/* Writes s.yaml for a table whose label y follows from x and z. */
#define NEW_TRAINING(body) \
	"awk 'BEGIN {print \"x,z,y\"; for (i = 0; i < 600; i++) {x = cos(i); z = sin(7 * i); " body \
	"; print x \",\" z \",\" y}}' >d.csv; " \
	"rm -f s.yaml; $SYNOD new s --data d.csv --label y"

TEST(signed_or_large_whole_labels_are_numbers)
{
	expect(NEW_TRAINING("y = int(5 * x)") " && cat s.yaml", 0, "model: linear");
	expect(NEW_TRAINING("y = 2000 + int(5 * x)") " && cat s.yaml", 0, "model: linear");
	expect(NEW_TRAINING("y = x < 0 ? -1 : 1") " && ! grep linear s.yaml", 0, NULL);
}

TEST(a_generated_radius_fits_rare_large_labels)
{
	expect(NEW_TRAINING("z = (i % 10 == 0); y = x + 1000 * z") " && sed -i '/attacks/d; s/mean, median, //' s.yaml", 0,
		NULL);
	expect_mean("loss", "", 0, 1); /* a constant has 45,000 */
}

TEST(a_generated_regression_whitens_only_if_it_must)
{
	expect(NEW_TRAINING("y = z; z = x + .01 * z") " && sed -i '/^sweep/,$d; /^attacks/d; /^replications/d' s.yaml", 0,
		NULL);
	expect_mean("loss", "", 0, 1e-4); /* a constant has 0.25 */
	write_file("e.csv", "x,z,y\n5,5.02,2\n0,-.03,-3\n");
	expect_mean("loss", "--set workload.test_data=e.csv", 0, 1e-4);
	expect("$SYNOD check s.yaml --set 'attacks=[{kind: backdoor, count: 1, features: [x]}]'", 1, "whiten: off");
	expect(NEW_TRAINING("y = x; z = x + .03 * z") " && ! grep whiten s.yaml", 0, NULL);
	expect(NEW_TRAINING("y = z = x") " && ! grep whiten s.yaml && sed -i '/^sweep/,$d; /^attacks/d' s.yaml", 0, NULL);
	expect_mean("loss", "--set workload.whiten=on", 0, 1e-4);
}

/* A line separates the classes, but it lies along the difference of two almost equal features. */
TEST(a_generated_classifier_learns_from_correlated_features)
{
	expect(NEW_TRAINING("y = z > 0 ? 404 : -7; z = x + .02 * z") " && sed -i '/attacks/d; /^replications/d' s.yaml", 0,
		NULL);
	expect_mean("accuracy", "", 1, .03);
	expect(NEW_TRAINING("y = z > x") " && ! grep -E 'whiten|macro_f1' s.yaml", 0, NULL);
}

TEST(a_missed_rare_class_is_shown)
{
	expect(
		NEW_TRAINING("y = i % 10 == 3") " && sed -i '/^replications/d' s.yaml", 0, "`0` has 540 rows, and `1` has 60");
	expect_note("--set workload.rounds=20", " macro-F1 % ", true);
	expect_note("--set workload.rounds=20", "the largest has 540 of the 600 samples, and the smallest 60", true);
	expect(NEW_TRAINING("y = x > .9") " && sed -i '/attacks/d; /^replications/d; /^panels/d' s.yaml", 0, "unbalanced");
	expect_not_noted("$SYNOD run s.yaml", "unbalanced-classes");
}

TEST(only_the_labels_that_occur_are_classes)
{
	expect(NEW_TRAINING("y = x > 0 ? 3 : 1"), 0, NULL);
	write_file("s.yaml", "validators: 4\nprotocol: raft\nworkload: {kind: fltrain, data: d.csv, rounds: 2}\n");
	expect("$SYNOD check s.yaml --set 'attacks=[{kind: label-flip, count: 1, target: 2}]'", 1, "no label `2`");
	write_file("e.csv", "x,z,y\n1,0,3\n-1,0,2\n");
	expect_mean("accuracy", "--set workload.test_data=e.csv", .5, 0);
	write_file("e.csv", "x,z,y\n1,0,3\n-1,0,4\n");
	expect("$SYNOD check s.yaml --set workload.test_data=e.csv", 1, "line 3 that is no class");
	expect("awk -F, -v OFS=, 'NR > 1 {$3 = 5000 + NR} 1' d.csv >e.csv; $SYNOD check s.yaml --set workload.data=e.csv",
		1, "`model: linear`");
}

TEST(probabilities_must_round_to_the_truth)
{
	write_file("d.csv", "a,b,c,truth\n.8,.3,.6,1\n.1,.4,.7,0\n.4,.3,.9,1\n.6,.2,.3,0\n");
	write_file("e.csv", "a,b,c,truth\n80,30,60,100\n10,40,70,0\n40,30,90,100\n60,20,30,0\n");
	write_file("s.yaml", "protocol: raft\naggregator: median\nworkload: {kind: readings, data: d.csv, quorum: n}\n");
	expect_mean("corruption_rate", "", .25, 0); /* the medians are .6, .4, .4 and .3 */
	expect_mean("corruption_rate", "--set workload.data=e.csv", .25, 0);
	expect("$SYNOD new p --data d.csv && cat p.yaml", 0, "factor: -1, offset: 1}");
}

TEST(errors_of_coordinates_do_not_cancel)
{
	write_file("l.lua",
		"function lie_vectors(h, own) own[1][1] = own[1][1] + 60; own[1][3] = own[1][3] - 60; return own end\n");
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\naggregator: mean\nstop: {items: 9}\nworkload: {kind: vector, dims: 3, noise: 0.001, quorum: n}\nattacks: [{kind: lua, file: l.lua, count: 1}]\n");
	expect_mean("row_mae", "", (15 + 0 + 15) / 3., .01);
	expect_note("", "row MAE", true);
	expect_mean("corruption_rate", "", 1, 0);
	expect_mean("corruption_rate", "--set aggregator=median --set workload.tolerance=1", 0, 0);
}

TEST(a_plain_server_shows_its_models_and_names_ignored_keys)
{
	write_file("s.yaml", SERVER "population: 20, cohort: 5, rounds: 3}\n");
	expect_note("", " 0.078 ", true); /* MB: 3 rounds, 5 clients, 2 transfers, 650 weights, 4 bytes */
	expect_note("", "bytes/item", false);
	expect_note("--set network.loss=0.2", "workload.answers.dropout", true);
	expect_note("--set network.bandwidth=1Mbit/s", "`workload.store.bandwidth`", true);
	expect_note(
		"--set network.bandwidth=1Mbit/s --set workload.store.bandwidth=1Mbit/s", "`workload.store.bandwidth`", false);
}

TEST(faulty_follows_the_attackers)
{
	write_file("s.yaml",
		"validators: 9\nprotocol: raft\nstop: {items: 5}\nworkload: {kind: vector, noise: 0, quorum: n}\naggregator: {kind: trimmed-mean}\n"
		"attacks: [{kind: targeted, count: 4, offset: 10}]\n");
	expect_mean("mae", "", 2 * 10 / 5., 1e-9);
	expect_note("", "assumes f = 2", true);
	expect_note("--set aggregator.faulty=attackers", "assumes f = 4", true);
	expect_mean("mae", "--set aggregator.faulty=attackers", 0, 1e-9);
	expect(
		"$SYNOD check s.yaml --set aggregator.faulty=attackers --set 'attacks=[{kind: random, nodes: [0, 1, 2]}, {kind: random, nodes: [2, 3, 4]}]'",
		1, "got 5");
}

/* Each attacker adds 10 to the sum of the reports, so a mean over the replications shows whether all attackers always report. */
TEST(drawn_attackers_are_not_the_validators_that_fail)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nreplications: 12\nstop: {items: 2}\naggregator: mean\n"
		"workload: {kind: vector, noise: 0, quorum: n, deadline: 9 s}\nattacks: [{kind: targeted, count: 2, offset: 10}]\n"
		"faults: [{kind: crash, nodes: [5, 6]}]\n");
	expect_mean("mae", "", 2 * 10 / 5., 1e-9);
	expect_mean("mae", "--set faults.0.kind=isolate", 2 * 10 / 5., 1e-9);
	expect_mean("mae", "--set faults.0.nodes=leader", 2 * 10 / 6., 1e-9);
	expect_mean("mae", "--set attacks.0.count=6", 10, 1e-9);
}

TEST(a_generated_regression_learns_from_words_at_any_level)
{
	expect(
		"awk 'BEGIN {print \"x,kind,rare,price\"; for (i = 0; i < 200; i++) print sin(i) \",\" (i % 3 ? \"old\" : \"new\") \",\" "
		"(i % 9 ? \"\" : cos(i)) \",\" (i % 50 ? 7000 + 20 * sin(i) + (i % 3 ? 0 : 90) : -1)}' >d.csv; rm -f s.yaml; "
		"$SYNOD new s --data d.csv --label price --missing -1 && sed -i '/^sweep/,$d; /^attacks/d; /^replications/d' s.yaml",
		0, "`rare` is no feature");
	expect("cat s.yaml", 0, "compress: on");
	expect_mean("loss", "", 0, .01); /* a constant has 1,000 */
	expect_not_noted("$SYNOD run s.yaml", "below-constant");
	expect_note("--set workload.intercept=zero --set workload.rounds=3", "than always predicting", true);
	write_file("e.csv", "price,kind,x\n7010,old,0.5\n7070,new,-1\n");
	expect_mean("loss", "--set workload.test_data=e.csv", 0, .01);
}

TEST(a_generated_training_reads_a_table_of_words)
{
	expect(
		"(echo sort,a,b; for i in 1 2 3 4 5 6 7 8 9; do printf 'p,x,s\\ne,b,s\\ne,b,y\\np,x,y\\n'; done) >d.csv; rm -f s.yaml; "
		"$SYNOD new s --data d.csv --label sort && sed -i '/^sweep/,$d; /^attacks/d' s.yaml",
		0, NULL);
	expect_mean("accuracy", "", 1, 1e-9);
}

TEST(a_generated_study_of_a_log_draws_its_rows_and_is_not_idle)
{
	expect(
		"awk 'BEGIN {print \"time,a,b,c,d,truth\"; for (i = 0; i < 140; i++) print 3600 * i \",\" i + .5 \",\" i + .5 \",\" i + .5 \",\" i + .5 \",0.5\"}' >d.csv; "
		"rm -f s.yaml; $SYNOD new s --like consensus --data d.csv --time time --sources a,b,c,d && sed -i '/^attacks/,$d' s.yaml && echo 'protocol: raft' >>s.yaml",
		0, "consecutive");
	expect_mean("decided", "", 40, 0);
	expect_mean("mae", "--set replications=100", 69.5, 9); /* the first rows have 19.5 */
	expect_mean("messages_per_item", "", 4 * 2 * 3, 2);
}

/* After one step, the intercept of each client is its label. */
#define ROWS(a, b, c) a ",1,0\n" a ",-1,0\n" b ",1,4\n" b ",-1,4\n" c ",1,8\n" c ",-1,8\n"
#define SITES(a, b, c) "site,x,y\n" ROWS(a, b, c) ROWS(a, b, c)
#define ONE_STEP "model: linear, data: d.csv, test_data: d.csv, minibatch: 0, rate: 1, "
#define LOSS_AT(intercept) ((((intercept)-4.) * ((intercept)-4.) + 32. / 3) / 2)

TEST(matrices_and_attacks_name_the_clients)
{
	static const char *const matrices[] = {"ulm,aue,hof\n.5,0,.5\n0,.75,.25\n.5,.25,.25\n",
		"0,1,2\n.75,.25,0\n.25,.25,.5\n0,.5,.5\n", ".75,.25,0,\n.25,.25,.5,\n0,.5,.5,\n"};
	write_file("d.csv", SITES("aue", "hof", "ulm"));
	write_file("s.yaml",
		"validators: 3\nprotocol: exchange\naggregator: mean\nnetwork: {topology: {kind: matrix, file: m.csv}}\n"
		"workload: {kind: fltrain, " ONE_STEP "shards_by: site, optimiser: sgd, rounds: 1}\n");
	for (size_t i = 0; i < 3; i++) {
		write_file("m.csv", matrices[i]);
		expect_mean("loss", "", (LOSS_AT(1) + LOSS_AT(5) + LOSS_AT(6)) / 3, 1e-5);
	}
	write_file("e.csv", "source,target\nhof,ulm\nhof,aue\n");
	write_file("n.csv", "source,target\n2,1\n1,0\n");
	expect_mean("loss", "--set 'network.topology={kind: edges, file: e.csv}'",
		mean_of("loss", "--set 'network.topology={kind: edges, file: n.csv}'"), 0);
	expect_mean("loss",
		"--set workload.inputs=x --set workload.label=y --set 'attacks=[{kind: sign-flip, nodes: [ulm]}]'",
		(LOSS_AT(1) + LOSS_AT(-3)) / 2, 1e-5);
	write_file("d.csv", SITES("7000000000000000001", "7000000000000000002", "5"));
	expect("$SYNOD check s.yaml", 1, "too many digits");
	expect("$SYNOD check s.yaml --set 'workload.columns={site: text}'", 0, NULL);
}

/* Only the second round has an answer, and Adam's first step has the length `rate`. */
TEST(adam_counts_only_its_steps)
{
	write_file("d.csv", SITES("a", "b", "c"));
	write_file("s.yaml",
		"seed: 3\n" SERVER ONE_STEP "population: 1, cohort: 1, answers: {dropout: 0.5}, optimiser: adam, rounds: 3}\n");
	expect_mean("loss", "", LOSS_AT(1), 1e-5);
}

TEST(a_stated_gap_may_have_decimal_zeros)
{
	write_file("d.csv", "a,b,c,truth\n-99.0,2.5,3.5,3\n4.5,-99,5.5,5\n");
	write_file("s.yaml",
		"protocol: raft\naggregator: mean\nworkload: {kind: readings, data: d.csv, form: {missing: [-99]}}\n");
	expect_mean("mae", "", 0, 1e-9);
}

TEST(units_are_neither_overlooked_nor_invented)
{
	write_file("d.csv", "name,speed,spread,Unit\na,70,1,tx/min\na,72,1,tx/min\nb,2,1,tx/block\nb,3,1,tx/block\n");
	expect("$SYNOD stats d.csv --kpi speed --by name --words", 0, "`tx/block`");
	write_file("d.csv", "lake,water pH\na,7.1\na,7.2\nb,6.1\nb,6.3\n");
	expect("$SYNOD stats d.csv --kpi 'water pH' --by lake --words >said && ! grep -w h said", 0, NULL);
}
ALL_TESTS_WITH(make_folder, remove_folder);

TEST(the_figure_of_a_model_is_not_titled_after_decisions)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: fltrain, rounds: 2}\nsweep: {aggregator: [mean, median]}\n");
	expect("$SYNOD run s.yaml -q --force -o s.h5 >/dev/null && $SYNOD plot s.h5 --kind accuracy -o f.svg && cat f.svg",
		0, ">accuracy for each aggregator<");
}
