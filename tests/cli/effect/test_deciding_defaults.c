/* A run names the default that decides its result, and `synod effect --defaults` tests the conclusions against the defaults. */
#include "printed_notes.h"
#include "program.h"

/* Each item waits 2 s for the crashed validator, and PBFT then adds four delays of 10 ms. */
static const char waiting[] =
	"validators: 7\nreplications: 2\nstop: {items: 20}\nworkload: {kind: dimweight, quorum: n}\n"
	"faults: [{kind: crash, nodes: [6]}]\nsweep: {protocol: [none, pbft]}\n"
	"defaults: {protocol pbft: {window: 200}}\nclaims:\n"
	"  - {says: Cheap., that: latency_mean_s equal, margin: 5 %, where: [protocol=pbft], than: [protocol=none]}\n"
	"  - {says: Chatty., that: messages higher, in: every run, where: [protocol=pbft], than: [protocol=none]}\n";

/* Expects exactly these keys in the notes on defaults, in alphabetical order. */
static void expect_named(const char *options, const char *keys)
{
	char command[600], wanted[200];
	snprintf(command, sizeof(command),
		"$SYNOD run s.yaml -q --json %s 2>said >/dev/null && echo \"<$(grep -o 'he default `[a-z0-9_.]*` (' said | cut -d '`' -f 2 | sort | xargs)>\"",
		options);
	snprintf(wanted, sizeof(wanted), "<%s>", keys);
	expect(command, 0, wanted);
}

/* Commands that print the stored runs, and that succeed if 10 % or more of the latency are blamed on `client_timeout`. */
#define ACTED(options) "$SYNOD run s.yaml -q -o s.h5 --force " options " >said && $SYNOD show s.h5 --csv"
#define CLIENTS_WAITED(options) ACTED(options) " | grep 'client_timeout:waited=[1-9][0-9]'"

TEST(a_run_accounts_for_its_timers)
{
	write_file("s.yaml", waiting);
	expect("$SYNOD run s.yaml -q -o s.h5 --force >said && $SYNOD show s.h5 --csv | tail -1", 0,
		"workload.deadline:waited=98 ");
	expect("cat said", 0, "the default `workload.deadline` (2 s)");
	expect("$SYNOD show s.h5 --summary", 0, "the default `workload.deadline` (2 s)");
	expect("$SYNOD run s.yaml -q --set protocol=pbft", 0, "98 % of the latency"); /* 2 s of 2.04 s */
	expect(
		"$SYNOD run s.yaml -q --set 'sweep={faults.0.from: [0 s, 100 s]}' --set protocol=pbft --set 'claims=[]' --kpi latency_mean_s --json 2>&1",
		0, "note: faults.0.from 0 s: 98 % of the latency was spent waiting");
}

TEST(only_defaults_that_decide_a_shown_kpi_are_named)
{
	write_file("s.yaml", waiting);
	expect_named("--kpi latency_mean_s", "workload.deadline");
	expect_named("--kpi latency_mean_s --set workload.deadline=auto", "workload.deadline");
	expect_named("--kpi latency_mean_s --set workload.deadline=2s", "");
	expect_named("--kpi messages_per_item", "");
	expect_named("--kpi mae", ""); /* no deadline would bring the missing report */
	expect_named(
		"--kpi mae --set protocol=none --set 'claims=[]' --set 'faults=[{kind: slow-link, from_nodes: [6], delay: 3 s}]'",
		"workload.deadline");
	expect("cat said", 0, "% of the items were closed before all reports had arrived, because of the default");
	expect_named("--set 'faults=[]'", "");
}

/* A round takes 5 of 7 gradients, since two nodes are too slow. */
TEST(more_replications_remove_no_note)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: fltrain, rounds: 3, patience: 3,\n"
		"  compute: [1 s, 1 s, 1 s, 1 s, 1 s, 90 s, 90 s]}\n"
		"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.3}}\n");
	expect(
		"for n in 1 5 10 20; do $SYNOD run s.yaml -q --kpi accuracy --set replications=$n; done | grep -c '29 % of the honest'",
		0, "4");
	expect_named("--kpi accuracy --set 'faults=[{kind: crash, nodes: [5, 6]}]'", ""); /* all of the others count */
}

/* A validator's reports come late from some time on. The items are 10 s apart, and otherwise take 40 ms. */
TEST(one_threshold_decides)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nstop: {items: 10}\nfaults: [{kind: slow-link, from_nodes: [3], delay: 3 s}]\n"
		"workload: {kind: dimweight, quorum: n, arrivals: {kind: regular, rate: 0.1 /s}}\n");
	expect_named("--kpi mae --set faults.0.from=85s", "workload.deadline");
	expect("cat said", 0, "note: 20 % of the items were closed");
	expect_named("--kpi mae --set faults.0.from=95s", "");
}

TEST(at_most_three_defaults_are_named)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nstop: {items: 10}\nworkload: {kind: dimweight, quorum: n, arrivals: 0.1 /s}\n"
		"faults: [{kind: crash, nodes: [0]}]\nscorer: {kind: mad}\nsweep: {protocol: [raft, pbft, qbft]}\n");
	expect(
		"$SYNOD run s.yaml -q --kpi mae,latency_mean_s,messages_per_item,availability --json 2>&1 | grep -o '% of the' | wc -l",
		0, "3");
}

TEST(limits_that_are_no_timers_are_named)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nstop: {items: 20}\n"
		"workload: {kind: jobs, workers: 40, arrivals: 0.2 /s, work: 60 s, epoch: 1 s}\n");
	expect_named("--kpi jobs_completed", "");
	expect_named("--kpi jobs_completed --set workload.speed=3", "workload.due"); /* some workers are far too slow */
	expect_named("--kpi jobs_completed --set workload.speed=3 --set workload.due=300", "");
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nstop: {items: 30}\nworkload: {kind: requests, arrivals: 0.2 /s}\n"
		"network: {latency: 1 s}\n");
	expect_named("--kpi availability", "");
	expect_named("--kpi served_in_time --set network.latency=500ms", ""); /* `kpi.within` is its definition */
	write_file("s.yaml",
		"validators: 10\nprotocol: raft\nstop: {items: 20}\nworkload: {kind: vector, quorum: n}\naggregator: trimmed-mean\n"
		"scorer: none\nattacks: [{kind: targeted, nodes: [0, 1, 2, 3], offset: 50}]\n");
	expect_named("--kpi corruption_rate", "aggregator.faulty");
	expect_named("--kpi corruption_rate --set 'attacks.0.nodes=[0, 1, 2]' --set workload.tolerance=1e-9", "");
	write_file("s.yaml", "validators: 7\nprotocol: raft\nworkload: uptime\nscorer: latency\nstop: {items: 40}\n");
	expect("$SYNOD run s.yaml -q -o s.h5 --force >said && $SYNOD show s.h5 --csv | "
		   "grep -Ec 'scorer:discarded=([1-9][0-9]*) scorer.threshold:discarded=\\1'",
		0, "1");
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: requests, clients: 20000, client_timeout: 9 s}\nstop: {items: 20000}\n");
	expect_named("--kpi throughput_per_s --set protocol.window=1", "");
}

/* Each fault ends as the view changes. A shorter timeout only helps if a quorum stays connected meanwhile. */
TEST(the_timeout_is_blamed_only_if_a_quorum_remains)
{
	static const struct {
		const char *fault;
		int status;
	} cases[] = {{"crash, nodes: leader", 0}, {"partition, groups: [[0]]", 0}, {"partition, groups: [[1, 2, 3]]", 0},
		{"isolate, nodes: [0]", 0}, {"crash, nodes: [0, 1]", 1}, {"partition, groups: [[0, 1]]", 1}};
	write_file("q.yaml",
		"validators: 4\nprotocol: pbft\nnetwork: {latency: 20 ms}\nstop: {arrivals: 6 s}\n"
		"workload: {kind: requests, clients: 4, arrivals: 10 /s}\n");
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		char command[200];
		snprintf(command, sizeof(command),
			"$SYNOD run q.yaml --set 'faults=[{kind: %s, from: 2 s, lasts: 1.5 s}]' --json 2>&1 >/dev/null | xargs | grep 'note:.*view_timeout'",
			cases[i].fault);
		expect(command, cases[i].status, NULL);
	}
}

/* All validators of QBFT learn of a request at once. The backups of PBFT learn of it when the client repeats it. */
TEST(a_timeout_of_clients_is_named_only_if_the_proposer_lacked_the_request)
{
	write_file("s.yaml",
		"validators: 5\nworkload: {kind: requests, arrivals: 10 /s}\nstop: {time: 8 s}\n"
		"faults: [{kind: crash, nodes: [0], from: 2 s}]\n");
	expect(CLIENTS_WAITED("--set protocol=qbft"), 1, NULL);
	expect(CLIENTS_WAITED("--set protocol=pbft"), 0, NULL);
}

/* The leader orders one request per round trip, or half of the load, so requests time out while they wait in its queue. Only a request that a
 * limited queue has dropped needs its repetition. */
TEST(a_wait_in_a_queue_is_not_blamed_on_the_timeout_of_clients)
{
	write_file("s.yaml",
		"validators: 3\nprotocol: {kind: raft, batch: 1, window: 1}\nstop: {arrivals: 6 s}\n"
		"workload: {kind: requests, arrivals: 100 /s, client_timeout: 300 ms}\n");
	expect(CLIENTS_WAITED(""), 1, NULL);
	expect(CLIENTS_WAITED("--set network.loss=0.01"), 1, NULL);
	expect(CLIENTS_WAITED("--set workload.queue=3"), 0, NULL);
}

TEST(the_computing_of_a_training_is_blamed_on_no_timer)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: fltrain, rounds: 4, compute: 1.2 s}\n"
		"faults: [{kind: crash, nodes: [3]}]\n");
	expect_named("--kpi latency_mean_s", "");
}

TEST(shares_that_are_not_measured_name_no_default)
{
	write_file("s.yaml",
		"validators: 10\nprotocol: {kind: pbft, view_timeout: 1 s}\nworkload: {kind: requests, client_timeout: 100 ms}\n"
		"stop: {items: 20}\nfaults: [{kind: crash, nodes: [0, 1, 2], from: 0.2 s}]\n");
	expect_named("--kpi latency_mean_s -o s.h5 --force", "");
	expect("$SYNOD show s.h5 --csv", 0, "protocol.timeout_growth:waited=0");
	expect("$SYNOD effect s.yaml --defaults -q", 0, "`protocol.timeout_growth` at 1 instead of 2:");
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: requests, client_timeout: 1 s}\nstop: {items: 100}\n"
		"network: {loss: 0.05}\n");
	expect_named(
		"--kpi latency_mean_s --set protocol.retransmit=off", ""); /* although heartbeats expire during the waits */
}

TEST(the_messages_of_a_timer_are_named)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: fltrain, data: synthetic, rows: 50, features: 4, rounds: 3, "
		"quorum: n, compute: 2.5 s, patience: 3}\n");
	expect_named("--kpi training_bytes", "workload.epoch");
	expect_named("--kpi training_bytes --set workload.compute=1ms", "");
}

/* One group loses its quorum, so the run waits in vain for its last member. The KPIs omit the heartbeats of that wait, and the
 * 30 requests take 2 s, in which each of the other groups' leaders has at most six heartbeats. */
TEST(the_messages_of_a_final_wait_in_vain_are_not_blamed_on_a_timer)
{
	write_file("s.yaml",
		"validators: 12\nprotocol: pbft\ngroups: {count: 4, protocol: raft}\nworkload: requests\nstop: {items: 30}\n"
		"faults: [{kind: crash, nodes: [7, 11], from: 0.2 s}]\n");
	expect("$SYNOD run s.yaml -q -o s.h5 --force --kpi validators_behind | sed -n 2p | xargs", 0, "completed 1\n");
	expect_named("--kpi messages_per_item", "");
}

TEST(data_from_a_pipe_are_read_once)
{
	write_file("d.csv", "truth,a,b,c,d\n1.5,1.4,1.6,1.5,1.7\n2.5,2.4,2.6,2.5,2.7\n3.5,3.4,3.6,3.5,3.7\n");
	write_file("s.yaml",
		"validators: 4\nworkload: {kind: readings, data: pipe.csv, quorum: n}\nfaults: [{kind: crash, nodes: [3]}]\n"
		"sweep: {protocol: [raft, pbft]}\n");
	expect("mkfifo pipe.csv; timeout 60 sh -c 'cat d.csv >pipe.csv' & timeout 60 $SYNOD run s.yaml -q", 0,
		"the default `workload.deadline` (2 s)");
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

/* Runs s.yaml with both sets of options, and expects the words with the first, and the prose with the second. */
static void only_first_says(const char *first, const char *second, const char *words, const char *prose)
{
	char command[600];
	snprintf(command, sizeof(command), "COLUMNS=999 $SYNOD run s.yaml -q %s 2>&1", first);
	expect(command, 0, words);
	snprintf(command, sizeof(command), "$SYNOD run s.yaml -q %s", second);
	expect_prose(command, prose);
}

static void only_first_has(const char *first, const char *second, const char *code)
{
	char command[600];
	snprintf(command, sizeof(command), "$SYNOD run s.yaml -q %s", first);
	expect_noted(command, code);
	snprintf(command, sizeof(command), "$SYNOD run s.yaml -q %s", second);
	expect_not_noted(command, code);
}

/* Only the client's timeout recovers a lost request. After a crash, it expires long before there is a new leader. */
TEST(the_election_of_raft_is_not_blamed_on_the_timeout_of_clients)
{
	write_file("s.yaml",
		"validators: 5\nprotocol: raft\nnetwork: {latency: 10 ms}\nworkload: {kind: requests, arrivals: 20 /s}\n"
		"stop: {time: 8 s}\nfaults: [{kind: crash, nodes: [0], from: 4 s}]\n");
	expect(CLIENTS_WAITED(""), 1, NULL);
	expect(
		CLIENTS_WAITED(
			"--set 'faults=[{kind: loss, probability: 0.2, among: all}]' --set workload.arrivals=2/s --set stop.time=80s"),
		0, NULL);
}

/* The items of the minority wait for the end of the cut, while election timers and deadlines expire in vain. */
TEST(a_wait_for_the_end_of_a_fault_is_blamed_on_no_timer)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: vector, arrivals: 20 /s}\nstop: {time: 10 s}\n"
		"faults: [{kind: isolate, nodes: [5, 6], from: 1 s, lasts: 6 s}]\n");
	expect_named("--kpi latency_mean_s", "");
	expect_named("--kpi latency_mean_s --set faults.0.lasts=off", "");
	expect_named("--kpi latency_mean_s,messages_per_item --set protocol=pbft", "");
}

/* Each item takes the stated deadline, which happens to resemble the election timeout. */
TEST(the_crash_of_a_follower_is_not_blamed_on_the_leaders_timeout)
{
	write_file("s.yaml",
		"validators: 5\nprotocol: raft\nworkload: {kind: vector, quorum: n, deadline: 1.2 s}\nstop: {items: 20}\n"
		"faults: [{kind: crash, nodes: [4]}]\n");
	expect_named("--kpi latency_mean_s", "");
}

TEST(waits_of_the_warm_up_are_not_blamed)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: requests, arrivals: 20 /s}\nstop: {time: 12 s}\n"
		"faults: [{kind: crash, nodes: [0], from: 1 s}]\n");
	only_first_has("", "--set warmup=5s", "default-wait");
	/* The automatic warm-up ends before the crash, so its waits count. */
	only_first_has("--set warmup=auto", "--set warmup=5s", "default-wait");
}

/* The timer for a block's missing parent also expires if this parent has arrived in the meantime. */
TEST(a_timer_that_sends_no_request_is_not_blamed)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: mysticeti\nnetwork: {latency: {kind: uniform, min: 2 ms, max: 30 ms}}\n"
		"workload: {kind: requests, clients: 3}\nstop: {items: 30}\n");
	expect(ACTED(""), 0, "protocol.ask_after:waited=0");
	expect(ACTED("--set network.loss=0.1") " | grep 'protocol.ask_after:waited=[1-9]'", 0, NULL);
}

TEST(lost_predictions_wait_for_the_timeout_of_clients)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: vector, quorum: n, arrivals: 20 /s}\nstop: {items: 100}\n");
	expect(CLIENTS_WAITED(""), 1, NULL);
	expect(CLIENTS_WAITED("--set network.loss=0.05"), 0, NULL);
	expect(CLIENTS_WAITED("--set 'faults=[{kind: loss, probability: 0.05, among: all}]'"), 0, NULL);
	expect(CLIENTS_WAITED("--set 'faults=[{kind: loss, probability: 0.05}]'"), 1, NULL);
}

/* Five of seven sensors agree in each row, and the two others differ from them by 1. */
TEST(equal_reports_are_named_instead_of_the_threshold)
{
	write_file(
		"s.yaml", "validators: 7\nprotocol: raft\nworkload: {kind: readings, data: d.csv, quorum: n}\nscorer: mad\n");
	expect(
		"(echo truth,a,b,c,d,e,f,g; for i in 1 2 3 4 5 6; do echo 9,8,10,9,9,9,9,9; echo 9,9,9,10,8,9,9,9; done) >d.csv",
		0, NULL);
	only_first_has("--set scorer=classifier", "--set scorer=z-score", "equal-reports");
	only_first_has("", "--set workload=dimweight --set stop.items=50", "equal-reports");
	only_first_has("--set 'membership={kind: suspend, every: 4}'", "--set scorer=none", "equal-reports");
	expect_named("--kpi mae", "");
}

/* Four attackers send one value. `mad` rejects all other reports, and the script only those of 10. */
TEST(equal_attackers_are_not_blamed_for_a_scorer_without_a_spread)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: readings, data: d.csv, quorum: n}\nscorer: mad\n"
		"attacks: [{kind: targeted, nodes: [3, 4, 5, 6], factor: 0, offset: 9.5}]\n");
	write_file("ten.lua",
		"function score(reports)\n  local scores = {}\n"
		"  for i, report in ipairs(reports) do scores[i] = report == 10 and 0 or 1 end\n  return scores\nend\n");
	expect("(echo truth,a,b,c,d,e,f,g; yes 9,8,9,10,9,9,9,7 | head -12) >d.csv", 0, NULL);
	only_first_has("", "--set scorer=ten.lua", "equal-reports");
}

TEST(the_setup_states_the_default_that_prevents_an_attack)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: jobs\nstop: {items: 40}\nattacks: [{kind: self-rate, count: 3}]\n");
	only_first_says("", "--set attacks.0.kind=lazy", "rate others", "one run [default-wait]");
	only_first_says("--set attacks.0.kind=re-rate", "", "rate once", "one run [default-wait]");
}

TEST(check_prints_the_default_strength_of_an_attack)
{
	write_file("s.yaml", "validators: 4\nprotocol: raft\nworkload: vector\nattacks: [{kind: alie, count: 1}]\n");
	expect("$SYNOD check s.yaml", 0, "z: 1.5");
}

TEST(effect_tries_the_numbers_of_a_scorer_and_leaves_out_keys_without_effect)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: uptime\nscorer: reputation\nstop: {items: 10}\n"
		"attacks: [{kind: random, count: 2}]\nsweep: {aggregator: [mean, median]}\n");
	expect("$SYNOD effect s.yaml --defaults -q", 0, "`scorer.initial`");
	expect("$SYNOD effect s.yaml --defaults -q --set scorer=forest", 0, "`scorer.claimed`");
	expect(
		"(echo status,latency,honest; for i in $(seq 20); do echo 1,$i,0; echo 1,20$i,1; done) >t.csv && "
		"$SYNOD effect s.yaml --defaults -q --set 'scorer={kind: forest, data: t.csv}' >said && grep -c scorer.claimed said",
		1, "0\n");
}

TEST(a_busy_processor_is_explained)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: requests, clients: 2000}\nnode: {receive: 200 us}\nstop: {time: 2 s}\n");
	expect("COLUMNS=999 $SYNOD run s.yaml -q --set 'faults=[{kind: slow-node, nodes: [3], factor: 900}]'", 0,
		"form a quorum without it");
	expect_words("$SYNOD run s.yaml -q",
		"one run note: the CPUs limit the throughput: the one at validator # is # % busy. This limit depends on "
		"the CPU times under `node`, and on any slowed validators");
}

TEST(merged_shards_have_the_notes_of_the_whole_sweep)
{
	write_file("s.yaml", waiting);
	expect(
		"$SYNOD run s.yaml -q -o whole.h5 --force && for i in 0 1; do $SYNOD run s.yaml -q --shard $i/2 -o $i.h5 --force; "
		"done && $SYNOD merge 0.h5 1.h5 -o merged.h5 --force && cmp whole.h5 merged.h5",
		0, NULL);
}

TEST(no_run_is_repeated_for_a_note)
{
	write_file("s.yaml", waiting);
	write_file("rule.sh", "echo started >>starts\nwhile read -r line; do echo '{\"result\": 1}'; done\n");
	expect("$SYNOD run s.yaml -q --allow-external --set replications=1 --set protocol=none "
		   "--set 'aggregator={kind: external, command: sh rule.sh}' 2>&1",
		0, "the default `workload.deadline` (2 s)");
	expect("wc -l <starts", 0, "1");
}

TEST(effect_tries_a_quorum_of_all)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: fltrain, rounds: 4, staleness: 0, patience: 2}\n"
		"faults: [{kind: isolate, nodes: [6]}]\n");
	expect("$SYNOD effect s.yaml --defaults -q", 0, "`workload.quorum` at n instead of auto:");
	expect("$SYNOD effect s.yaml --defaults -q --set 'sweep={validators: [7, 10]}'", 0, "at n instead of auto:");
}

TEST(effect_prints_only_changed_conclusions)
{
	write_file("s.yaml", waiting);
	expect("$SYNOD effect s.yaml --defaults -q >said && grep -A3 '^`' said", 0,
		"`workload.deadline` at 500 ms instead of 2 s:\n  contradicted instead of supported: Cheap.\n");
	expect("grep -c '^`protocol.view_timeout' said", 1, "0");
	expect("grep -c Chatty said; true", 0, "0");
	expect("cat said", 0,
		"is lower for protocol none than for pbft (0.5 against 0.54 s). In the original study, the two were not clearly different (2 against 2.04 s)");
	expect("cat said", 0, "at 8 s instead of 2 s:\n  `latency_mean_s` (protocol none) is 8 s instead of 2 s.\n\n");
	expect("$SYNOD effect s.yaml --defaults -q --strict >/dev/null", 1, NULL);
	expect("$SYNOD effect s.yaml --defaults -q --strict --set workload.deadline=2s | grep -c deadline; true", 0, "0");
	expect("$SYNOD effect s.yaml --defaults -q --strict --set workload.deadline=2s --set stop.items=3", 0,
		"No value that was tried has a clear effect on the claims or the main KPIs.");
}

/* A longer deadline raises both latencies, but only the first KPI that moves is printed. */
TEST(effect_says_that_it_lists_only_some_changes)
{
	write_file("s.yaml", waiting);
	expect("$SYNOD effect s.yaml --defaults -q --set 'claims=[]' --kpi latency_mean_s,latency_p99_s >said && "
		   "grep -A2 'at 8 s instead of 2 s:' said | grep -c latency_",
		0, "1\n");
	expect("cat said", 0,
		"so other KPIs may change too. The other values that were tried have no clear effect on the selected KPIs.");
}

TEST(effect_prints_the_changed_kpis_of_a_single_point)
{
	write_file("s.yaml", waiting);
	expect("$SYNOD effect s.yaml --defaults -q --strict --set protocol=none --set 'claims=[]'", 1,
		"`workload.deadline` at 500 ms instead of 2 s:\n  `latency_mean_s` is 0.5 s instead of 2 s.\n");
}

/* Half of the runs get an election, which no test of the mean would show. */
TEST(effect_prints_a_counterexample)
{
	write_file("s.yaml",
		"validators: 5\nprotocol: raft\nreplications: 10\nstop: {time: 20 s}\nworkload: {kind: requests, arrivals: 1 /s}\n"
		"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.3}, loss: 0.2}\n"
		"claims: [{says: Stable., that: leader_changes = 0}]\n");
	expect("$SYNOD effect s.yaml --defaults -q --strict --kpi leader_changes", 1,
		"contradicted instead of supported: Stable.");
}

TEST(effect_tries_times_in_place_of_a_rule)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nworkload: requests\nstop: {items: 200}\nreplications: 10\n"
		"network: {latency: 10 ms}\nfaults: [{kind: loss, probability: 0.2}]\n");
	expect("$SYNOD effect s.yaml --defaults -q --kpi latency_mean_s", 0,
		"`protocol.retransmit` at 80 ms instead of auto:");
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
	expect("$SYNOD effect s.yaml --defaults -q", 0, "`limit` is not clearly different for protocol none and for pbft");
	expect("$SYNOD effect s.yaml --defaults -q --set protocol=pbft", 0, "`limit` is 64 ms instead of 8 ms.");
}

TEST(the_first_template_states_its_timeouts)
{
	expect("$SYNOD new s.yaml --force", 0, NULL);
	expect_named("--set replications=2", "");
}

TEST(effect_refuses_what_has_no_answer)
{
	write_file("s.yaml", "validators: 4\nprotocol: raft\nworkload: requests\n");
	expect("$SYNOD effect s.yaml --defaults --without faults.0", 2, "--without concerns one attack or fault");
	expect("$SYNOD effect s.yaml --without faults.0 --strict", 2, "--strict needs --defaults");
	expect("$SYNOD effect s.yaml --defaults --kpi latenzy_mean_s", 2, "did you mean `latency_mean_s`");
}
ALL_TESTS_WITH(make_folder, remove_folder);

TEST(the_conclusion_lists_each_doubtful_or_untried_key_once)
{
	write_file("lossy.yaml",
		"validators: 4\nprotocol: raft\nworkload: requests\n"
		"network: {latency: {kind: exponential, mean: 10 ms}, loss: 0.05}\nstop: {items: 30}\nreplications: 3\n");
	expect("COLUMNS=999 $SYNOD effect lossy.yaml --defaults", 0,
		"might show an effect: `protocol.retransmit`, `protocol.heartbeat`, `workload.client_timeout`.\n"
		"Not varied: `protocol.window`, on/off");
}

/* With so few runs, several keys have a clear effect at one of their two values, and a doubtful one at the other. */
TEST(a_key_with_a_shown_effect_is_not_doubtful)
{
	write_file("lossy.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: requests, arrivals: 20 /s}\n"
		"network: {latency: {kind: exponential, mean: 10 ms}, loss: 0.1}\nstop: {items: 40}\nreplications: 8\n");
	expect("COLUMNS=999 $SYNOD effect lossy.yaml --defaults >said && grep -o '^`[^`]*`' said >shown", 0, NULL);
	expect_words("grep -v '^[` ]' said | grep -F -f shown || true",
		"The study is repeated with up to two other values of `protocol.retransmit`, `protocol.heartbeat` and "
		"`workload.client_timeout`.");
}
