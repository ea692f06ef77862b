/* The lines below the table of `run` must be true, must bear on the study, and must say each thing once. */
#include "printed_notes.h"
#include "program.h"

#define REQUESTS "validators: 4\nworkload: requests\nstop: {items: 30}\n"
#define TRAINING "validators: 10\nprotocol: central\nworkload: {kind: fltrain, rounds: 30}\n"
#define EXACT "no row depends on chance"
#define RANDOM "each row is one random run"

/* Runs s.yaml, and checks that the output has one text and does not have another one. */
static void says(const char *options, const char *wanted, const char *unwanted)
{
	char command[600];
	snprintf(command, sizeof(command), "$SYNOD run s.yaml -q %s >said 2>&1; ! grep -F -e '%s' said && cat said",
		options, unwanted);
	expect(command, 0, wanted);
}

TEST(exact_runs_get_no_warning_about_chance)
{
	write_file("s.yaml", REQUESTS "sweep: {protocol: [raft, pbft]}\n");
	says("-o s.h5 --force", "\n" EXACT "; all runs completed\n", RANDOM);
	expect("$SYNOD show s.h5 --summary", 0, EXACT);
	says("--set replications=3", "all replications are identical", "chance");
}

TEST(each_source_of_chance_gets_the_warning)
{
	static const char *const sources[] = {"--set network.loss=0.01",
		"--set 'network.latency={kind: uniform, min: 5 ms, max: 9 ms}'",
		"--set 'workload.arrivals={kind: poisson, rate: 100 /s}'", "--set 'attacks=[{kind: silent, count: 1}]'",
		"--set workload=kv", "--set workload=dimweight"};
	write_file("s.yaml", REQUESTS "sweep: {protocol: [raft, pbft]}\n");
	for (size_t i = 0; i < sizeof(sources) / sizeof(*sources); i++) {
		says(sources[i], "\n" RANDOM ", so differences may be chance (set `replications`)", EXACT);
	}
}

TEST(an_election_makes_only_raft_random)
{
	write_file(
		"s.yaml", REQUESTS "faults: [{kind: crash, nodes: [0], from: 0.5 s}]\nsweep: {protocol: [raft, pbft]}\n");
	says("", "\nraft: " RANDOM, EXACT);
	says("--set 'faults=[]'", EXACT, RANDOM);
	says("--set 'faults=[{kind: isolate, nodes: [3], from: 0.1 s}]'", "\nraft: " RANDOM, EXACT);
}

/* The second run reuses the links of the first, and so draws nothing itself. */
TEST(drawn_links_make_every_run_random)
{
	write_file("s.yaml",
		"validators: 10\nprotocol: pbft\nworkload: requests\nstop: {items: 5}\n"
		"network: {topology: {kind: random-regular, degree: 4}, gossip: flood}\nsweep: {workload.size: [100 B, 200 B]}\n");
	says("-j 1", "\n" RANDOM, EXACT);
}

TEST(a_request_in_flight_is_no_unfinished_work)
{
	write_file("s.yaml",
		"validators: 4\nworkload: requests\nstop: {items: 1000, time: 4.01 s}\nsweep: {protocol: [raft, pbft]}\n");
	says("", "hit a limit", "too good");
	says("--set 'faults=[{kind: crash, nodes: [1, 2], from: 1 s}]'", "can look too good", "no value");
}

TEST(a_stall_is_reported_once_and_by_its_row)
{
	write_file("s.yaml",
		"validators: 7\nworkload: requests\nstop: {arrivals: 30 s}\nfaults: [{kind: crash, nodes: [4, 5, 6], from: 1 s}]\n"
		"sweep: {protocol: [raft, pbft]}\n");
	says("-o s.h5 --force", "\npbft (--run 1) is stalled: after 1 s", "runs is stalled");
	expect("grep -c 'unanswered at the end' said", 0, "1\n");
	expect("cat said", 0, "For a median that includes them, use the KPI `latency_p50_all_s`");
	expect("$SYNOD show s.h5 --summary", 0, "\npbft (--run 1) is stalled");
	expect("$SYNOD run s.yaml -q >table", 0, "1 of 2 runs is stalled; the first is pbft (--run 1): after 1 s");
	says("--strict", "1 of 2 runs is stalled", "no value");
}

TEST(an_idle_attacker_is_reported_once)
{
	write_file("s.yaml",
		REQUESTS "protocol: pbft\nattacks: [{kind: equivocate, count: 1}]\nsweep: {attacks.0.count: [1, 2]}\n");
	says("-o s.h5 --force", "(equivocate) had no effect", "Only followers");
	expect("$SYNOD stats s.h5 --kpi messages", 0, "Only followers");
	says("", "attacks.0.count 2 (--run 1) is unsafe", "(1 of 1 runs)");
}

TEST(an_idle_validator_is_no_measure_of_the_capacity)
{
	write_file("s.yaml", REQUESTS "protocol: pbft\nfaults: [{kind: slow-node, nodes: [3], delay: 5 ms}]\n");
	says("--set stop.items=300", "validator 3 is the busiest, but it does not limit", "spare capacity");
	expect("tr -s ' \\n' ' ' <said", 0, "form a quorum without it");
	expect("COLUMNS=999 $SYNOD run s.yaml -q --set stop.items=300 --set node.receive=500us", 0, "spare capacity");
}

TEST(a_slow_leader_without_heartbeats_is_the_limit)
{
	write_file("s.yaml",
		REQUESTS "protocol: {kind: raft, heartbeat: off}\nfaults: [{kind: slow-node, nodes: [0], delay: 20 ms}]\n");
	says("--set stop.items=1000", "the one at validator 0 is", "quorum without it");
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
	says("--set 'attacks=[{kind: sign-flip, count: 1, factor: 100}]'", "training diverged", "the learning rate");
	expect("$SYNOD run s.yaml -q --set workload.rate=1000", 0, "lower the learning rate");
}

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(fake_identities_without_a_lie_get_a_warning)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: dimweight, identities: open}\nattacks: [{kind: sybil, count: 1}]\n");
	expect("COLUMNS=999 $SYNOD check t.yaml 2>&1", 0, "only repeats an honest prediction");
	expect(
		"COLUMNS=999 $SYNOD check t.yaml --set 'attacks=[{kind: random, count: 1}, {kind: sybil, nodes: same}]' 2>&1 | "
		"grep 'only repeats'",
		1, NULL);
}

TEST(a_sweep_of_losses_shows_the_tail_and_may_compare_the_default_timeout_with_its_number)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: requests, arrivals: 50 /s}\nstop: {items: 200}\n"
		"sweep: {network.loss: [0.01, 0.1], workload.client_timeout: [auto, 500 ms]}\n");
	expect("$SYNOD run t.yaml | head -2", 0, "p99");
}
