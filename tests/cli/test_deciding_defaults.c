/* A run names the default that decides its result, and `synod effect --defaults` tests the conclusions against the defaults. */
#include "program.h"

/* Each item waits 2 s for the crashed validator, and PBFT then adds four delays of 10 ms. */
static const char waiting[] =
	"validators: 7\nreplications: 2\nstop: {items: 20}\nworkload: {kind: dimweight, quorum: n}\n"
	"faults: [{kind: crash, nodes: [6]}]\nsweep: {protocol: [none, pbft]}\n"
	"claims:\n"
	"  - {says: Cheap., that: latency_mean_s equal, margin: 5 %, where: [protocol=pbft], than: [protocol=none]}\n"
	"  - {says: Chatty., that: messages_per_item higher, where: [protocol=pbft], than: [protocol=none]}\n";

/* Expects exactly these keys in the notes on defaults, in alphabetical order. */
static void expect_named(const char *options, const char *keys)
{
	char command[600], wanted[200];
	snprintf(command, sizeof(command),
		"$SYNOD run s.yaml -q %s >said 2>&1 && echo \"<$(grep -o 'he default `[a-z0-9_.]*` (' said | cut -d '`' -f 2 | sort | xargs)>\"",
		options);
	snprintf(wanted, sizeof(wanted), "<%s>", keys);
	expect(command, 0, wanted);
}

TEST(a_run_accounts_for_its_timers)
{
	write_file("s.yaml", waiting);
	expect("$SYNOD run s.yaml -q -o s.h5 --force >said && $SYNOD show s.h5 --csv | tail -1", 0,
		"workload.deadline:waited=98 ");
	expect("cat said", 0,
		"note: 100 % of the latency waited for the default `workload.deadline` (2 s): with 500 ms, the mean latency is "
		"500 ms instead of 2 s in run 0");
	expect("$SYNOD show s.h5 --summary", 0, "the default `workload.deadline` (2 s)");
	expect("$SYNOD run s.yaml -q --set protocol=pbft 2>&1", 0, "98 % of the latency waited");
}

TEST(only_defaults_that_decide_a_shown_kpi_are_named)
{
	write_file("s.yaml", waiting);
	expect_named("--kpi latency_mean_s", "workload.deadline");
	expect_named("--kpi latency_mean_s --set workload.deadline=auto", "workload.deadline");
	expect_named("--kpi latency_mean_s --set workload.deadline=2s", "");
	expect_named("--kpi mae", "");
	expect_named("--set 'faults=[]'", "");
}

/* The follower's commits wait for the fetch even more than the items do, but the table does not show them. */
TEST(a_kpi_outside_the_table_does_not_hide_a_default)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: central\nworkload: {kind: fltrain, rounds: 8, compute: 500 us}\nnetwork: {latency: 20 us}\n"
		"faults: [{kind: partition, groups: [[3]], from: 1.2 ms, until: 2.4 ms}]\nseed: 725\nreplications: 3\n");
	expect("COLUMNS=999 $SYNOD run s.yaml -q", 0, "of the latency waited for the default `protocol.fetch_delay`");
}

/* With the shorter timeout, the repeated run happens to need a second election. */
TEST(a_time_that_grows_with_a_timer_has_waited_for_it)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: dimweight, arrivals: 50 /s}\nnetwork: {latency: 25 ms}\n"
		"faults: [{kind: crash, nodes: [0], from: 0.36 s}]\nstop: {items: 60}\nseed: 93\nreplications: 2\n");
	expect(
		"COLUMNS=999 $SYNOD run s.yaml -q", 0, "the default `protocol.election_timeout` ([1 s, 2 s]) decides much of");
	expect("COLUMNS=999 $SYNOD run s.yaml -q", 0, "with [4 s, 8 s]");
}

TEST(readings_get_as_many_repeated_runs_as_other_workloads)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: jolteon\nworkload: {kind: readings, data: {kind: walk, every: 20 ms}}\n"
		"network: {latency: 2 ms}\nfaults: [{kind: crash, nodes: [0], from: 0.36 s}]\nstop: {items: 60}\n");
	expect("COLUMNS=999 $SYNOD run s.yaml -q", 0, "default `protocol.view_timeout` (1 s)");
}

TEST(limits_that_are_no_timers_are_named)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nstop: {items: 20}\n"
		"workload: {kind: jobs, workers: 40, arrivals: 0.2 /s, work: 60 s, epoch: 1 s}\n");
	expect_named("--kpi jobs_completed", "workload.due");
	expect_named("--kpi jobs_completed --set workload.due=1000", "");
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nstop: {items: 30}\nworkload: {kind: requests, arrivals: 0.2 /s}\n"
		"network: {latency: 1 s}\n");
	expect_named("--kpi availability", "series.window");
	expect_named("--kpi served_in_time --set network.latency=100ms", "");
	expect_named("--kpi served_in_time --set network.latency=500ms", "kpi.within");
	write_file("s.yaml",
		"validators: 10\nprotocol: raft\nstop: {items: 20}\nworkload: vector\naggregator: median\nscorer: none\n"
		"attacks: [{kind: targeted, nodes: [0, 1, 2, 3], offset: 50}]\n");
	expect_named("--kpi corruption_rate", "workload.quorum");
	expect_named("--kpi corruption_rate --set 'attacks.0.nodes=[0, 1, 2]'", "");
}

TEST(the_messages_of_a_timer_are_named)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: fltrain, data: synthetic, rows: 50, features: 4, rounds: 3, "
		"quorum: n, compute: 20 s}\n");
	expect_named("--kpi training_bytes", "workload.epoch");
	expect_named("--kpi training_bytes --set workload.compute=1ms", "");
}

TEST(timers_that_never_expire_or_grow_are_named)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: requests, client_timeout: 100 ms}\nstop: {items: 20}\n"
		"attacks: [{kind: slow-primary, nodes: [0], delay: 800 ms}]\n");
	expect_named("--kpi latency_mean_s", "protocol.view_timeout");
	write_file("s.yaml",
		"validators: 10\nprotocol: {kind: pbft, view_timeout: 1 s}\nworkload: {kind: requests, client_timeout: 100 ms}\n"
		"stop: {items: 20}\nfaults: [{kind: crash, nodes: [0, 1, 2], from: 0.2 s}]\n");
	expect_named("--kpi outage_max_s", "protocol.timeout_growth");
	expect_named("--kpi latency_mean_s", "protocol.timeout_growth");
	expect("grep -c '% of the latency' said", 1, "0"); /* its share is nominal */
	write_file("s.yaml",
		"validators: 4\nprotocol: central\nworkload: {kind: requests, arrivals: 5 /s, client_timeout: 100 ms}\n"
		"stop: {time: 60 s}\nfaults: [{kind: crash, nodes: [0], every: 10 s}]\n");
	expect_named("--kpi latency_mean_s", "faults.0.lasts");
}

TEST(a_closed_loop_that_speeds_up_counts)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: requests, clients: 8, client_timeout: 100 ms}\nstop: {time: 20 s}\n"
		"network: {latency: 2 ms}\nattacks: [{kind: slow-primary, nodes: [0], delay: 800 ms}]\n");
	expect_named("--kpi latency_mean_s", "protocol.view_timeout");
}

TEST(defaults_that_describe_the_workload_are_named)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: requests, arrivals: 50 /s, client_timeout: 1 s}\nstop: {time: 10 s}\n"
		"attacks: [{kind: censor, nodes: [0], of: [client 0]}]\n");
	expect_named("--kpi latency_mean_s", "workload.clients");
	expect("$SYNOD check s.yaml --set 'network.bandwidth=1 Gbit/s'", 0, "requests have no payload");
	expect("$SYNOD check s.yaml --set 'network.bandwidth=1 Gbit/s' --set workload.size=0B 2>&1 | grep -c 'no payload'",
		1, "0");
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: uptime, websites: 5, quorum: 5}\nstop: {items: 100}\n"
		"network: {latency: {kind: regions, matrix: aws}}\nattacks: [{kind: random, nodes: [0, 3]}]\n");
	expect_named("--kpi corruption_rate", "scorer");
	expect_named("--kpi corruption_rate --set scorer=latency", "");
}

TEST(a_repeated_run_that_halts_improves_nothing)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: none\nworkload: {kind: fltrain, rounds: 8}\nnetwork: {latency: 25 ms, loss: 0.05}\n");
	expect_named("--kpi divergence", "");
}

TEST(data_from_a_pipe_are_read_once)
{
	write_file("d.csv", "truth,a,b,c,d\n1.5,1.4,1.6,1.5,1.7\n2.5,2.4,2.6,2.5,2.7\n3.5,3.4,3.6,3.5,3.7\n");
	write_file("s.yaml",
		"validators: 4\nworkload: {kind: readings, data: pipe.csv, quorum: n}\nfaults: [{kind: crash, nodes: [3]}]\n"
		"sweep: {protocol: [raft, pbft]}\n");
	expect("mkfifo pipe.csv; timeout 60 sh -c 'cat d.csv >pipe.csv' & timeout 60 $SYNOD run s.yaml -q", 0,
		"the default `workload.deadline` (2 s) may decide");
	expect("timeout 60 sh -c 'cat d.csv >pipe.csv' & timeout 60 $SYNOD effect s.yaml --defaults", 2, "from a pipe");
}

TEST(effect_tries_the_strength_of_an_attack)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: vector\nstop: {items: 10}\nattacks: [{kind: inner-product, count: 1}]\n"
		"sweep: {aggregator: [mean, median]}\n");
	expect("$SYNOD effect s.yaml --defaults -q", 0, "`attacks.0.");
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: fltrain, rounds: 2}\nattacks: [{kind: backdoor, count: 1}]\n"
		"sweep: {aggregator: [mean, median]}\n");
	expect("$SYNOD effect s.yaml --defaults -q", 0, "`attacks.0.scale`");
}

/* Runs s.yaml with both sets of options, and expects the words only with the first. */
static void only_first_says(const char *first, const char *second, const char *words)
{
	char command[600];
	snprintf(command, sizeof(command), "COLUMNS=999 $SYNOD run s.yaml -q %s 2>&1", first);
	expect(command, 0, words);
	snprintf(command, sizeof(command), "COLUMNS=999 $SYNOD run s.yaml -q %s >said 2>&1 && ! grep -F '%s' said", second,
		words);
	expect(command, 0, NULL);
}

TEST(defaults_of_attacks_faults_and_sources_are_named_if_they_may_mislead)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: dimweight, quorum: n}\nstop: {items: 20}\nattacks: [{kind: targeted, count: 2}]\n");
	only_first_says("", "--set aggregator=mean", "default `attacks.0.factor` (1.5)");
	only_first_says("", "--set aggregator=median", "`aggregator` (median)");
	only_first_says("--set 'sweep={aggregator: [median, trimmed-mean]}'", "--set aggregator=median", "hardly any");
	only_first_says("", "--set attacks.0.within=0.001", "hardly any");
	only_first_says(
		"", "--set 'sweep={attacks.0: [{kind: targeted, count: 2}, {kind: random, count: 2, sd: 9}]}'", "hardly any");
	only_first_says("", "--set attacks.0.factor=1.5", "hardly any");
	only_first_says("", "--set attacks.0.count=0", "hardly any");
	only_first_says("--set 'workload={kind: readings, data: walk}'",
		"--set 'workload={kind: readings, data: {kind: walk, noise: 0}}'", "the default `workload.data.noise` is 0");
	only_first_says("--set 'workload={kind: readings, data: walk}'",
		"--set 'workload={kind: readings, data: walk, noise: 5}'", "the exact truth");
	only_first_says("--set 'workload={kind: readings, data: walk}' --set 'attacks=[{kind: alie, count: 2}]'",
		"--set 'workload={kind: readings, data: walk}' --set attacks.0.count=0", "the exact truth");
	only_first_says("--set 'attacks=[{kind: backdoor, count: 2, feature: ln_length, trigger: 5}]'",
		"--set 'attacks=[{kind: backdoor, count: 2, feature: ln_length, shift: 0.4}]'",
		"`attacks.0.trigger_rate` (0.1)");
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: fltrain, rounds: 2}\nattacks: [{kind: backdoor, count: 2}]\n"
		"sweep: {aggregator: [mean, median]}\n");
	only_first_says("", "--set attacks.0.share=0.5", "`attacks.0.share` (0.1)");
	only_first_says("", "--set aggregator=mean", "can change their order");
	only_first_says("--set 'attacks=[{kind: alie, count: 2}]'", "", "`attacks.0.z` (auto)");
	write_file("s.yaml",
		"validators: 7\nworkload: requests\nstop: {time: 2 s}\nfaults: [{kind: crash, nodes: [1, 2, 3], every: 1 s}]\n"
		"sweep: {protocol: [raft, pbft]}\n");
	only_first_says("", "--set faults.0.at_once=2", "`faults.0.at_once` is 2 with pbft and 3 with raft");
	only_first_says("--set 'sweep={validators: [4, 7], protocol: [raft, pbft]}'", "--set 'faults.0.nodes=[1, 2]'",
		"with 7 validators, the protocols get different faults");
	expect("$SYNOD effect s.yaml --defaults -q", 0, "`faults.0.at_once`");
}

TEST(defaults_that_weaken_an_attack_a_defence_or_a_fault_are_named)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: jobs\nstop: {items: 40}\nattacks: [{kind: self-rate, count: 3}]\n");
	only_first_says("", "--set workload.rate_others=on", "the default `workload.rate_others`");
	only_first_says("--set 'sweep={attacks.0.kind: [self-rate, re-rate]}'",
		"--set attacks.0.kind=re-rate --set attacks.0.count=0", "`workload.rate_once`");
	only_first_says("--set attacks.0.kind=whitewash", "--set attacks.0.kind=lazy", "defends itself");
	write_file("s.yaml",
		"validators: 10\nprotocol: raft\nworkload: {kind: readings, data: {kind: walk, noise: 0.5}}\naggregator: mean\n"
		"attacks: [{kind: targeted, count: 3, offset: 2}]\nstop: {items: 40}\nscorer: reputation\n");
	only_first_says("", "--set scorer.threshold=0.3", "accepts most");
	only_first_says("", "--set scorer=mad --set attacks.0.offset=50", "accepts most");
	only_first_says("", "--set scorer=z-score", "accepts most");
	write_file("s.yaml",
		"validators: 4\nworkload: requests\nstop: {items: 20}\nfaults: [{kind: loss, probability: 0.1}]\n"
		"sweep: {protocol: [raft, pbft]}\n");
	only_first_says("", "--set faults.0.among=validators", "the default `faults.0.among`");
	only_first_says("", "--set protocol=raft", "the default `faults.0.among`");
	only_first_says("", "--set faults.0.probability=0", "the default `faults.0.among`");
	only_first_says("", "--set network.loss=0.1", "the default `faults.0.among`");
	only_first_says("", "--set workload=dimweight", "the default `faults.0.among`");
	only_first_says("", "--set protocol.retransmit=50ms", "`protocol.retransmit` (auto)");
	only_first_says("", "--set 'faults=[{kind: crash, nodes: [0], from: 0.1 s}]'", "`protocol.retransmit` (auto)");
}

TEST(choices_and_strengths_that_decide_a_comparison_are_named)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: jobs\nstop: {items: 20}\nattacks: [{kind: lazy, count: 2}]\n"
		"sweep: {workload.verify: [rating, copies]}\n");
	only_first_says("", "--set workload.lazy_by=guess", "the default `workload.lazy_by`");
	only_first_says("", "--set attacks.0.count=0", "`workload.lazy_by`");
	write_file("s.yaml",
		"validators: 6\nprotocol: raft\nworkload: uptime\nstop: {items: 20}\nsweep: {scorer: [none, latency]}\n");
	only_first_says("", "--set 'workload.profiles=[good, ok, noisy]'", "the default `workload.profiles`");
	write_file("s.yaml",
		"validators: 10\nprotocol: raft\nworkload: vector\naggregator: median\nstop: {items: 10}\n"
		"attacks: [{kind: sign-flip, count: 2}]\n");
	only_first_says("--set 'sweep={attacks.0.kind: [sign-flip, inner-product]}'", "", "hardly any");
	only_first_says("--set attacks.0.kind=alie", "", "`attacks.0.z` (auto)");
}

TEST(effect_tries_a_half_upwards_and_leaves_out_keys_without_effect)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: uptime\nscorer: reputation\nstop: {items: 10}\n"
		"attacks: [{kind: random, count: 2}]\nsweep: {aggregator: [mean, median]}\n");
	expect("$SYNOD effect s.yaml --defaults -q", 0, "`scorer.initial` at 0.875 instead of 0.5");
	expect("$SYNOD effect s.yaml --defaults -q --set scorer=forest", 0, "`scorer.claimed`");
	expect(
		"(echo status,latency,honest; for i in $(seq 20); do echo 1,$i,0; echo 1,20$i,1; done) >t.csv && "
		"$SYNOD effect s.yaml --defaults -q --set 'scorer={kind: forest, data: t.csv}' >said && grep -c scorer.claimed said",
		1, "0\n");
}

TEST(defaults_that_shape_the_effect_of_a_swept_key_are_named)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 20}\nsweep: {protocol.batch: [1, 10]}\n");
	only_first_says("", "--set protocol.window=8", "hide the effect");
	only_first_says("", "--set protocol.batch=10", "hide the effect");
	write_file("s.yaml",
		"protocol: pbft\nworkload: requests\nstop: {items: 20}\nattacks: [{kind: equivocate, nodes: [0]}]\nsweep: {validators: [4, 7]}\n");
	only_first_says("", "--set 'attacks.0.groups=[[1], [2]]'", "into halves");
	only_first_says("", "--set validators=7", "into halves");
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: requests, clients: 2000}\nnode: {receive: 200 us}\nstop: {time: 2 s}\n");
	only_first_says("", "--set protocol.window=8", "many small batches");
	only_first_says(
		"--set 'faults=[{kind: slow-node, nodes: [3], factor: 9}]'", "", "may not wait for a slow validator");
}

TEST(a_timeout_that_outlasts_short_outages_is_named)
{
	write_file("s.yaml",
		"validators: 5\nprotocol: raft\nnetwork: {latency: 250 us}\nworkload: {kind: requests, arrivals: 50 /s}\n"
		"faults: [{kind: flap, nodes: [0], down: 600 ms, up: 1 s}]\nstop: {time: 10 s}\n");
	expect("COLUMNS=999 $SYNOD run s.yaml -q", 0, "default `protocol.election_timeout` ([1 s, 2 s])");
}

TEST(thresholds_are_tried_on_both_sides)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: jobs\nattacks: [{kind: lazy, count: 2}]\nstop: {items: 40}\nreplications: 4\n");
	expect_named("--kpi wrong_accepted", "workload.plausible");
	write_file("s.yaml", "validators: 7\nprotocol: raft\nworkload: uptime\nscorer: latency\nstop: {items: 40}\n");
	expect_named("--kpi false_reject_rate", "scorer.threshold");
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: vector, quorum: n}\naggregator: centered-clipping\n"
		"attacks: [{kind: sign-flip, count: 2}]\nstop: {items: 40}\nreplications: 3\n");
	expect_named("--kpi corruption_rate", "aggregator.tau");
	expect_named(
		"--kpi row_mae --set validators=13 --set 'attacks=[{kind: inner-product, count: 3}]'", "aggregator.tau");
}

TEST(the_numbers_of_scorers_and_of_the_job_market_are_named)
{
	write_file("s.yaml",
		"validators: 8\nprotocol: raft\naggregator: mean\nscorer: reputation\nattacks: [{kind: sign-flip, count: 2}]\n"
		"workload: {kind: readings, quorum: n, data: {kind: walk, noise: 0.1}}\nstop: {items: 30}\nreplications: 2\n");
	expect_named("--kpi corruption_rate", "scorer.half_life");
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: jobs, verify: spot-check}\nattacks: [{kind: lazy, count: 2}]\n"
		"stop: {items: 60}\nreplications: 4\n");
	expect_named("--kpi wrong_accepted", "workload.checks");
	expect_named("--kpi decided --set workload.verify=copies", "workload.epoch workload.work workload.workers");
}

/* In the run that waited most, the shorter timeout happens to save little. */
TEST(a_second_run_confirms_a_wait_if_the_budget_allows)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}\n"
		"workload: {kind: requests, clients: 4}\nattacks: [{kind: twins, count: 2}]\nstop: {time: 10 s}\nreplications: 5\n"
		"faults: [{kind: partition, groups: [[0, 1, 2]], from: 2 s, until: 6 s}]\n");
	expect_named("", "protocol.election_timeout");
}

/* Whether the new leader is near or far decides these latencies, and another heartbeat only elects another one. */
TEST(a_repeated_run_within_the_range_of_the_replications_confirms_nothing)
{
	expect("$SYNOD run crash -q >said && grep -c heartbeat said; true", 0, "0");
}

/* All runs gain much from the shorter timeout, but the worst one stays within the range of the twenty. */
TEST(the_run_that_waited_least_can_confirm_such_a_value)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: requests\nfaults: [{kind: loss, probability: 0.15, among: all}]\n"
		"stop: {items: 50}\nreplications: 20\nseed: 2\n");
	expect_named("--kpi latency_mean_s", "workload.client_timeout");
}

TEST(a_timer_explains_no_lucky_error_or_verdict)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: pbft\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 0.3}}\naggregator: mean\n"
		"workload: {kind: readings, data: {kind: walk, noise: 0.5}}\nfaults: [{kind: loss, probability: 0.05}]\n"
		"attacks: [{kind: targeted, count: 2, offset: 10, heard_by: half}]\nstop: {items: 100}\nreplications: 5\n");
	expect_named("--kpi mae", "");
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 0.3}}\nworkload: kv\n"
		"attacks: [{kind: false-reply, count: 1}]\nfaults: [{kind: crash, nodes: leader, from: 2 s, lasts: 2 s}]\n"
		"stop: {time: 10 s}\nreplications: 5\n");
	expect("COLUMNS=999 $SYNOD run s.yaml -q >said; grep unsafe said && ! grep 'the verdict' said", 0, NULL);
}

TEST(a_quorum_that_lets_attackers_pass_a_scorer_is_named)
{
	write_file("s.yaml",
		"validators: 10\nprotocol: raft\naggregator: mean\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}\n"
		"workload: {kind: readings, data: {kind: walk, noise: 0.2}}\nattacks: [{kind: inflation, nodes: [0, 1]}]\n"
		"stop: {items: 50}\nreplications: 2\n");
	expect_named("--kpi corruption_rate --set scorer=iqr", "workload.quorum");
	expect_named("--kpi corruption_rate", "");
}

TEST(merged_shards_have_the_notes_of_the_whole_sweep)
{
	write_file("s.yaml", waiting);
	expect(
		"$SYNOD run s.yaml -q -o whole.h5 --force && for i in 0 1; do $SYNOD run s.yaml -q --shard $i/2 -o $i.h5 --force; "
		"done && $SYNOD merge 0.h5 1.h5 -o merged.h5 --force && cmp whole.h5 merged.h5",
		0, NULL);
}

TEST(a_run_with_a_program_is_not_repeated)
{
	write_file("s.yaml", waiting);
	write_file("rule.sh", "echo started >>starts\nwhile read -r line; do echo '{\"result\": 1}'; done\n");
	expect("$SYNOD run s.yaml -q --allow-external --set replications=1 --set protocol=none "
		   "--set 'aggregator={kind: external, command: sh rule.sh}' 2>&1",
		0, "the default `workload.deadline` (2 s) may decide");
	expect("wc -l <starts", 0, "1");
}

TEST(a_supported_claim_names_the_default_of_its_own_kpi)
{
	write_file("s.yaml", waiting);
	expect("$SYNOD run s.yaml -q --require-claims -o s.h5 --force >said && grep -A1 '^supported: Cheap' said", 0,
		"It may rest on the default `workload.deadline`, which `synod effect SCENARIO --defaults` tests.");
	expect("grep -c 'may rest' said", 0, "1");
	expect("$SYNOD show s.h5 --claims | grep -c 'may rest'", 0, "1");
	expect("$SYNOD show s.h5 --summary | grep -c 'may rest'", 0, "1");
}

TEST(effect_prints_only_changed_conclusions)
{
	write_file("s.yaml", waiting);
	expect("$SYNOD effect s.yaml --defaults -q >said && grep -A3 '^`' said", 0,
		"`workload.deadline` at 500 ms instead of 2 s:\n  contradicted instead of supported: Cheap.\n");
	expect("grep -c '^`workload\\|^`protocol.view_timeout' said", 0, "1");
	expect("grep -c Chatty said; true", 0, "0");
	expect("cat said", 0, "lower (0.5 against 0.54 s) instead of not clearly different (2 against 2.04 s)");
	expect("sed -n '/^No claim or ranking changes/,$p' said", 0, "`workload.deadline` at 8 s instead of 2 s");
	expect("$SYNOD effect s.yaml --defaults -q --strict >/dev/null", 1, NULL);
	expect("$SYNOD effect s.yaml --defaults -q --strict --set workload.deadline=2s | grep -c deadline; true", 0, "0");
	expect("$SYNOD effect s.yaml --defaults -q --strict --set workload.deadline=2s --set stop.items=3", 0,
		"No claim or ranking changes");
}

TEST(effect_does_not_rank_rounding_errors)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: readings\nattacks: [{kind: alie, count: 2}]\nstop: {items: 30}\n"
		"replications: 3\nsweep: {aggregator: [mean, median]}\n");
	expect("$SYNOD effect s.yaml --defaults -q >said && grep -c 'e-1[0-9]' said; true", 0, "0");
}

TEST(effect_ranks_the_limits_of_a_search)
{
	write_file("s.yaml",
		"validators: 4\nstop: {items: 5}\nworkload: {kind: dimweight, quorum: n}\nfaults: [{kind: crash, nodes: [3]}]\n"
		"sweep: {protocol: [none, pbft], network.latency: [1 ms, 2 ms, 4 ms, 8 ms, 16 ms, 32 ms, 64 ms, 400 ms]}\n"
		"search: {largest: network.latency, while: latency_mean_s < 2.05 s}\n");
	expect("$SYNOD effect s.yaml --defaults -q", 0, "`limit` of protocol none against pbft");
}

TEST(effect_refuses_what_has_no_answer)
{
	write_file("s.yaml", "validators: 4\nprotocol: raft\nworkload: requests\n");
	expect("$SYNOD effect s.yaml --defaults", 2, "no conclusion to test");
	expect("$SYNOD effect s.yaml --defaults --without faults.0", 2, "--without concerns one attack or fault");
	expect("$SYNOD effect s.yaml --without faults.0 --strict", 2, "--strict needs --defaults");
	expect("$SYNOD effect s.yaml --defaults --kpi latenzy_mean_s", 2, "did you mean `latency_mean_s`");
}
ALL_TESTS_WITH(make_folder, remove_folder);
