/* `why` names planted causes. tests/laws/test_why.py compares its numbers with the tables. */
#include "printed_notes.h"
#include "program.h"

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("s.yaml",
		"validators: 7\nprotocol: pbft\nworkload: {kind: readings, quorum: 5}\naggregator: median\nstop: {items: 20}\n"
		"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}\n"
		"attacks: [{kind: targeted, offset: 900, count: 3}]\n");
	return status;
}

#define WORST "$SYNOD why s.yaml --worst "

TEST(a_wrong_value_has_its_cause)
{
	expect(WORST, 0, "The quorum.");
	expect(WORST "--set workload.quorum=n", 0, "within this bound");
	expect(WORST "--set 'workload={kind: readings, quorum: n, data: {kind: walk, noise: 50}, max_error: 0}' | xargs", 0,
		"shift the aggregate. The attack may not be the cause");
	expect(WORST "--set attacks.0.count=4", 0, "Too many attackers.");
	expect(WORST "--set workload.quorum=n --set aggregator=mean --set scorer=z-score", 0, "The scorer's mistake.");
	expect(WORST "--set attacks.0.count=5 --set aggregator=mean --set scorer=mad", 0, "Too many attackers.");
	expect(WORST
		"--set 'attacks=[{kind: targeted, offset: 50, nodes: [1]}, {kind: sybil, nodes: [1]}]' --set workload.identities=open",
		0, "Sybil identities.");
	expect(WORST "--set 'attacks=[{kind: not-a-number, count: 1}]'", 0, "not finite");
	expect(WORST "--set workload.validation=tolerance --set protocol.batch=1 --set attacks.0.count=1", 0, "not chosen");
	expect(WORST "--set protocol=exchange", 0, "exchanged");
	expect(WORST "--set workload=fltrain --set protocol=exchange --set 'attacks=[]'", 2, "no aggregate to explain");
	expect(WORST "--item 1", 2, "leave one out");
}

#define THREE_OF_ALL WORST "--set workload.quorum=n --set 'attacks=[{kind: targeted, offset: 900, nodes: [1, 2, 3]}"

TEST(missing_senders_are_told_apart)
{
	expect(THREE_OF_ALL
		", {kind: silent, nodes: [5, 6]}]' >out; grep '^v5 .*silent' out && grep '^all: *2 honest' out && cat out",
		0, "Too many attackers. Some were silent");
	expect(THREE_OF_ALL "]' --set 'faults=[{kind: crash, nodes: [5, 6]}]'", 0, "2 missing from senders that were down");
	expect(THREE_OF_ALL "]' --set network.loss=0.4 --set protocol=none", 0, "Missing reports.");
}

TEST(the_worst_item_is_a_corrupted_one_of_the_worst_run)
{
	write_file("sweep.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: dimweight, quorum: n}\naggregator: mean\nstop: {items: 100}\n"
		"attacks: [{kind: targeted, offset: 0.2}]\nsweep: {attacks.0.count: [0, 1]}\n");
	expect(
		"$SYNOD why sweep.yaml --item 1", 0, "run 0 of 2; choose another run with `--run R`\n  attacks.0.count: 0\n");
	expect(
		"$SYNOD run sweep.yaml -q -o sweep.h5 && $SYNOD why sweep.h5 --worst", 0, "run 1 of 2, which has the highest");
	expect("$SYNOD why sweep.h5 --worst | grep -A1 'is corrupted'", 0, "(10 % of the truth)");
	expect("$SYNOD why sweep.h5 --worst --run 0", 0, "run 0 of 2;");
	expect("$SYNOD why three-attacks --worst", 0, "\ncause:");
}

TEST(equivocation_bounds_and_harmless_errors_are_named)
{
	expect(WORST
		"--set protocol=none --set 'attacks=[{kind: targeted, offset: 7, nodes: [1], heard_by: half}]' >out; grep -c equivocates out | grep -x 1 && grep '^v1 .*equivocates' out && cat out",
		0, "one validator's view");
	expect(WORST "--set aggregator=krum --set workload.quorum=n >out; grep 'faulty` (2 ' out && cat out", 0,
		"may ignore some of them");
	expect(WORST "| grep ^cause:", 0, NULL);
	expect(WORST "--set workload.tolerance=1000 >out; ! grep ^cause: out && cat out", 0, "\nrisk:");
}

#define COMMITTEE \
	WORST \
	"--set validators=12 --set aggregator=mean --set 'attacks=[{kind: sign-flip, factor: 4, count: 4}]' --set 'workload={kind: fltrain, rounds: 15, quorum: n, committee: {kind: random, size: 3, keep: 4, attackers: collude}}' "

TEST(attackers_in_a_committee_are_a_cause)
{
	expect(COMMITTEE ">out; grep '^committee:.*attacker.*attacker' out && cat out", 0, "A captured committee.");
	expect(COMMITTEE "--set workload.committee.size=2 --set workload.committee.keep=6 --set attacks.0.count=2", 0,
		"Attackers in the committee.");
}

/* One confident source outweighs two doubtful ones: (0.4 + 0.45 + 0.95) / 3 = 0.6. */
TEST(soft_votes_show_their_probabilities)
{
	write_file(
		"pets.csv", "a_cat,a_dog,b_cat,b_dog,c_cat,c_dog,truth\n0.6,0.4,0.55,0.45,0.05,0.95,cat\n0,1,0,1,0,1,dog\n");
	write_file("pets.yaml",
		"validators: 3\nprotocol: raft\naggregator: mean\n"
		"workload: {kind: readings, data: pets.csv, probability_of: [cat, dog], quorum: n}\n");
	expect("$SYNOD why pets.yaml --worst >out; grep 'v1 .* cat (0.55)' out && grep 'v2 .* dog (0.95)' out && cat out",
		0, "aggregate:  dog (0.6), by mean");
}

TEST(a_round_lists_its_updates)
{
	expect(
		"$SYNOD why s.yaml --item 19 --set 'workload={kind: fltrain, reputation: on, quorum: n}' --set 'attacks=[{kind: sign-flip, nodes: [2]}]' | grep '^v2 .* yes'",
		0, "distrusted");
}

TEST(steps_show_faults_and_view_changes)
{
	expect(
		"$SYNOD why s.yaml --set 'faults=[{kind: crash, nodes: [0], from: 2.5 s}, {kind: crash, nodes: [5], from: 0.5 s, until: 0.7 s}]' >out; grep 'v0 *fault *crash' out && grep 'v1 *view change' out && ! grep 'v5 *fault' out",
		0, NULL);
	expect(
		"$SYNOD why s.yaml --item 1 --set 'faults=[{kind: crash, nodes: [0, 1, 2], from: 1.01 s}]' | grep 'v2 *fault'",
		0, "crash");
}

/* Deadlines submit further requests for items that have their answer. */
TEST(an_answered_item_stays_answered)
{
	expect(
		"$SYNOD why s.yaml --set protocol=raft --set workload.quorum=n --set stop.items=40 --set 'attacks=[{kind: equivocate, nodes: [0]}]'",
		0, "\n7 items have no answer; `--item 4`");
	expect_words(
		"$SYNOD why s.yaml --item 4 --set protocol=raft --set workload.quorum=n --set 'attacks=[{kind: equivocate, nodes: [0]}]'",
		"item # has no answer at the end of the run, # ms received, committed, executed: number of validators; "
		"replies: number that the client has received note on the whole run: some clients never got an answer, "
		"for example the gateway of validator #. They may have been cut off, ignored or too slow. Throughput, "
		"availability and costs were measured only until the last request arrived, so they leave out the later "
		"waiting. Check the KPI `unanswered` before you compare runs the run is unsafe: log-matching broken at # "
		"s at validators # and #, instance #; `synod trace` of the same run shows its events");
	expect(
		"$SYNOD why s.yaml --item 0 --set 'faults=[{kind: crash, nodes: [0, 1, 2, 3], from: 1 ms}]' | grep '^faults and'",
		0, NULL);
}

#define STEM "a respiratory infection of the lower airways that the laboratory has confirmed as "

TEST(long_names_of_classes_stay_distinct)
{
	write_file("long.csv", "a,b,c,truth\n" STEM "viral," STEM "viral," STEM "bacterial," STEM "bacterial\n");
	write_file("long.yaml",
		"validators: 3\nprotocol: raft\naggregator: majority\nworkload: {kind: readings, data: long.csv, quorum: n}\n");
	expect("$SYNOD why long.yaml --worst | tr -s ' \\n' ' '", 0,
		"aggregate: " STEM "viral, by majority truth: " STEM "bacterial, so");
}

ALL_TESTS_WITH(prepare, remove_folder);

#define CRASH "$SYNOD why waits.yaml --item 0 "

/* Each setting is far longer than all other steps together, and has a value of its own. */
TEST(a_wait_has_the_key_of_its_timer)
{
	static const char *const cases[][2] = {
		{"--set protocol=none", "700.000000 .* deadline (.workload.deadline.)"},
		{"--set protocol=raft", "700.000000 .* deadline (.workload.deadline.)"},
		{"--set protocol=pbft", "of which 700.000000 ms were spent waiting for the timer .workload.deadline."},
		{"--set 'workload={kind: vector, reports: sealed, seal: 600 ms}'", "600.000000 .* (.workload.seal.)"},
		{"--set 'workload={kind: fltrain, rounds: 2, compute: 9 s}'", "9000.000000 .* (.workload.compute."},
		{"--set 'workload={kind: fltrain, rounds: 2, quorum: n, patience: 7}'",
			" 5[0-9]\\{3\\}[.][0-9]* .* epoch (.workload.epoch.)"},
		{"--set 'workload={kind: jobs, work: 20 s}'", "work done (.workload.work.)"},
		{"--set 'protocol={kind: exchange, deadline: 300 ms}'", "300.000000 .* deadline (.protocol.deadline.)"},
		{"--set workload=requests --set mempool=batches", "200.000000 .* mempool delay (.mempool.delay.)"},
		{"--set workload=requests --set protocol.batch_delay=40ms", "40.000000 .*proposal.* (.protocol.batch_delay.)"},
		{"--set workload=requests --set faults.0.nodes=[0]", "client timeout (.workload.client_timeout.)"},
		{"--set workload=requests --set faults.0.nodes=[0]", "does not lead yet.* (.protocol.view_timeout.)"},
	};
	write_file("waits.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: vector, quorum: n, deadline: 700 ms}\nstop: {items: 2}\n"
		"faults: [{kind: crash, nodes: [3]}]\n");
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char command[300];
		snprintf(command, sizeof(command), CRASH "%s | grep '%s'", cases[i][0], cases[i][1]);
		expect(command, 0, NULL);
	}
	expect(CRASH "--set 'faults=[]' >out && ! grep 'workload\\.\\|protocol\\.' out", 0, NULL);
}

/* Ten sources have f = 3, and nine have f = 2. Three attackers are too many only for the latter. */
TEST(gaps_lower_the_default_f)
{
	write_file("ten.csv",
		"truth,a,b,c,d,e,f,g,h,i,j\n5.5,5.5,5.4,5.6,5.5,5.4,5.6,5.5,5.4,5.6,\n"
		"6.5,6.5,6.4,6.6,6.5,6.4,6.6,6.5,6.4,6.6,6.5\n");
	write_file("ten.yaml",
		"protocol: none\nworkload: {kind: readings, data: ten.csv, quorum: n}\naggregator: trimmed-mean\n"
		"attacks: [{kind: targeted, offset: 50, nodes: [0, 1, 2]}]\n");
	expect("$SYNOD why ten.yaml --worst | tr -s ' \\n' ' '", 0,
		"(f was 2 for this item, and is 3 without gaps). cause: The default `aggregator.faulty`.");
	expect("$SYNOD why ten.yaml --item 0 --set aggregator.faulty=attackers | tr -s ' \\n' ' '", 0,
		"(3 if all senders count). The attacked reports that counted are within this bound");
	expect(
		"$SYNOD new study --data ten.csv >said && $SYNOD run study.yaml -q -o study.h5 --set replications=3 >said && "
		"$SYNOD why study.h5 --run 24 --item 0 | tr -s ' \\n' ' '",
		0, "(3 if all senders count). The attacked reports that counted are within this bound");
}
