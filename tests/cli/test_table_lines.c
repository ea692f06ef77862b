/* The lines below the table of `run` must be true, must bear on the study, and must say each thing once. */
#include "printed_notes.h"
#include "program.h"

#define REQUESTS "validators: 4\nworkload: requests\nstop: {items: 30}\n"
#define TRAINING "validators: 10\nprotocol: central\nworkload: {kind: fltrain, rounds: 30}\n"
#define EXACT "no row depends on chance"
#define RANDOM "each row is one random run"

/* Runs s.yaml, and checks that the output has a text. `prose` is all that it says, with codes in place of the notes. */
static void says(const char *options, const char *wanted, const char *prose)
{
	char command[600];
	snprintf(command, sizeof(command), "$SYNOD run s.yaml -q %s >said 2>&1; cat said", options);
	expect(command, 0, wanted);
	snprintf(command, sizeof(command), "$SYNOD run s.yaml -q %s 2>&1 || true", options);
	expect_prose(command, prose);
}

TEST(exact_runs_get_no_warning_about_chance)
{
	write_file("s.yaml", REQUESTS "sweep: {protocol: [raft, pbft]}\n");
	says("-o s.h5 --force", "\n" EXACT "; all runs completed\n",
		"no row depends on chance; all runs completed results: s.h5");
	expect("$SYNOD show s.h5 --summary", 0, EXACT);
	says("--set replications=3", "all replications are identical",
		"all replications are identical, so they are treated as one run (n = #); all runs completed");
}

TEST(each_source_of_chance_gets_the_warning)
{
	static const char *const sources[] = {"--set network.loss=0.01",
		"--set 'network.latency={kind: uniform, min: 5 ms, max: 9 ms}'",
		"--set 'workload.arrivals={kind: poisson, rate: 100 /s}'", "--set 'attacks=[{kind: silent, count: 1}]'",
		"--set workload=kv", "--set workload=dimweight"};
	write_file("s.yaml", REQUESTS "sweep: {protocol: [raft, pbft]}\n");
	for (size_t i = 0; i < sizeof(sources) / sizeof(*sources); i++) {
		char command[200];
		snprintf(command, sizeof(command), "$SYNOD run s.yaml -q %s", sources[i]);
		expect(command, 0, "\n" RANDOM ", so differences may be chance (set `replications`)");
	}
}

TEST(an_election_makes_only_raft_random)
{
	write_file(
		"s.yaml", REQUESTS "faults: [{kind: crash, nodes: [0], from: 0.5 s}]\nsweep: {protocol: [raft, pbft]}\n");
	says("", "\nraft: " RANDOM,
		"raft: each row is one random run, so differences may be chance (set `replications`); all runs completed "
		"[default-wait]");
	says("--set 'faults=[]'", EXACT, "no row depends on chance; all runs completed");
	says("--set 'faults=[{kind: isolate, nodes: [3], from: 0.1 s}]'", "\nraft: " RANDOM,
		"raft: each row is one random run, so differences may be chance (set `replications`); all runs completed "
		"[far-behind]");
}

/* The second run reuses the links of the first, and so draws nothing itself. */
TEST(drawn_links_make_every_run_random)
{
	write_file("s.yaml",
		"validators: 10\nprotocol: pbft\nworkload: requests\nstop: {items: 5}\n"
		"network: {topology: {kind: random-regular, degree: 4}, gossip: flood}\nsweep: {workload.size: [100 B, 200 B]}\n");
	says("-j 1", "\n" RANDOM,
		"in every row: latency # ms, msgs/item # each row is one random run, so differences may be chance (set "
		"`replications`); all runs completed");
}

TEST(a_request_in_flight_is_no_unfinished_work)
{
	write_file("s.yaml",
		"validators: 4\nworkload: requests\nstop: {items: 1000, time: 4.01 s}\nsweep: {protocol: [raft, pbft]}\n");
	says("", "hit a limit",
		"no row depends on chance raft hit a limit: the run reached `stop.time` (# s); # of # items have arrived, "
		"# are accepted (the first of # such runs)");
	says("--set 'faults=[{kind: crash, nodes: [1, 2], from: 1 s}]'", "can look too good",
		"raft: each row is one random run, so differences may be chance (set `replications`) latency_mean_s, "
		"messages_per_item, bytes_per_item: The value can look too good where runs left work unfinished. "
		"outage_max_s: The value is only a lower bound, because # of # runs ended before a recovery. raft (--run "
		"#) is stalled: after # s, only # of # validators are live; a quorum needs # (the first of # such runs)");
}

TEST(a_stall_is_reported_once_and_by_its_row)
{
	write_file("s.yaml",
		"validators: 7\nworkload: requests\nstop: {arrivals: 30 s}\nfaults: [{kind: crash, nodes: [4, 5, 6], from: 1 s}]\n"
		"sweep: {protocol: [raft, pbft]}\n");
	says("-o s.h5 --force", "\npbft (--run 1) is stalled: after 1 s",
		"raft: each row is one random run, so differences may be chance (set `replications`) messages_per_item, "
		"bytes_per_item: The value can look too good where runs left work unfinished. outage_max_s: The value is "
		"only a lower bound, because # of # runs ended before a recovery (pbft: # of #). pbft (--run #) is "
		"stalled: after # s, only # of # validators are live; a quorum needs # [unanswered-items] results: s.h5 "
		"[remark]");
	expect("grep -c 'unanswered at the end' said", 0, "1\n");
	expect("cat said", 0, "For a median that includes them, use the KPI `latency_p50_all_s`");
	expect("$SYNOD show s.h5 --summary", 0, "\npbft (--run 1) is stalled");
	expect("$SYNOD run s.yaml -q >table", 0, "1 of 2 runs is stalled; the first is pbft (--run 1): after 1 s");
	says("--strict", "1 of 2 runs is stalled",
		"raft: each row is one random run, so differences may be chance (set `replications`) messages_per_item, "
		"bytes_per_item: The value can look too good where runs left work unfinished. outage_max_s: The value is "
		"only a lower bound, because # of # runs ended before a recovery (pbft: # of #). pbft (--run #) is "
		"stalled: after # s, only # of # validators are live; a quorum needs # [unanswered-items] [stalled]");
}

TEST(an_idle_attacker_is_reported_once)
{
	write_file("s.yaml",
		REQUESTS "protocol: pbft\nattacks: [{kind: equivocate, count: 1}]\nsweep: {attacks.0.count: [1, 2]}\n");
	says("-o s.h5 --force", "(equivocate) had no effect",
		"in every row: latency # ms, msgs/item # each row is one random run, so differences may be chance (set "
		"`replications`) attacks.#.count # (--run #) is unsafe: agreement broken at # s at validators # and #, "
		"instance # [idle-part] results: s.h5 [remark]");
	expect("$SYNOD stats s.h5 --kpi messages", 0, "Only followers");
	says("", "attacks.0.count 2 (--run 1) is unsafe",
		"in every row: latency # ms, msgs/item # each row is one random run, so differences may be chance (set "
		"`replications`) attacks.#.count # (--run #) is unsafe: agreement broken at # s at validators # and #, "
		"instance # [idle-part]");
}

TEST(an_idle_validator_is_no_measure_of_the_capacity)
{
	write_file("s.yaml", REQUESTS "protocol: pbft\nfaults: [{kind: slow-node, nodes: [3], delay: 5 ms}]\n");
	says("--set stop.items=300", "validator 3 is the busiest, but it does not limit", "one run [bottleneck]");
	expect_words("tr -s ' \\n' ' ' <said | sed 's/.*note: validator/validator/; s/ note: .*//'",
		"validator # is the busiest, but it does not limit the throughput, because the others can form a quorum "
		"without it. It may fall ever further behind, and it adds latency if it leads");
	expect("tr -s ' \\n' ' ' <said", 0, "form a quorum without it");
	expect("COLUMNS=999 $SYNOD run s.yaml -q --set stop.items=300 --set node.receive=500us", 0, "spare capacity");
}

TEST(a_slow_leader_without_heartbeats_is_the_limit)
{
	write_file("s.yaml",
		REQUESTS "protocol: {kind: raft, heartbeat: off}\nfaults: [{kind: slow-node, nodes: [0], delay: 20 ms}]\n");
	says("--set stop.items=1000", "the one at validator 0 is", "one run [bottleneck]");
	expect_words("tr -s ' \\n' ' ' <said | sed 's/.*note: the CPUs/the CPUs/; s/ note: .*//'",
		"the CPUs limit the throughput: the one at validator # is # % busy. This limit depends on the CPU times "
		"under `node`, and on any slowed validators");
}

/* Receiving and answering a request takes the leader 1 ms, so it serves 1000 per second at any load. */
TEST(a_throughput_at_the_capacity_is_no_congestion)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nnode: {send: 600 us, receive: 400 us}\nstop: {items: 4200}\n"
		"workload: {kind: requests, client_timeout: off, arrivals: {kind: poisson, rate: 2100 /s}}\n");
	expect("$SYNOD run s.yaml -q -o s.h5 --force", 0, "the CPUs limit the throughput");
	expect_not_noted("$SYNOD show s.h5 --summary", "congestion");
}

TEST(notes_on_training_advise_only_what_fits)
{
	write_file("s.yaml", TRAINING "aggregator: mean\n");
	says("--set 'attacks=[{kind: sign-flip, count: 1, factor: 100}]'", "training diverged",
		"one run accuracy, loss: The value includes runs that ended early or whose model diverged. [diverged]");
	expect_words("tr -s ' \\n' ' ' <said | sed 's/.*note: training/training/; s/ note: .*//'",
		"training diverged: the final `loss` is more than ten times the loss of the untrained model, so the model "
		"is unusable");
	expect("$SYNOD run s.yaml -q --set workload.rate=1000", 0, "lower the learning rate");
}

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(fake_identities_without_a_lie_get_a_warning)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: dimweight, identities: open}\nattacks: [{kind: sybil, count: 1}]\n");
	expect("COLUMNS=999 $SYNOD check t.yaml 2>&1", 0, "only repeats an honest prediction");
	expect_prose(
		"COLUMNS=999 $SYNOD check t.yaml --set 'attacks=[{kind: random, count: 1}, {kind: sybil, nodes: same}]' -q",
		"");
}

TEST(a_sweep_of_losses_shows_the_tail_and_may_compare_the_default_timeout_with_its_number)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: requests, arrivals: 50 /s}\nstop: {items: 200}\n"
		"sweep: {network.loss: [0.01, 0.1], workload.client_timeout: [auto, 500 ms]}\n");
	expect("$SYNOD run t.yaml | head -2", 0, "p99");
}
