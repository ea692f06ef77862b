/* What users see of mixed machines: refusals, labels, notes, `why`, and the shipped study. */
#include "printed_notes.h"
#include "program.h"

#include <math.h>

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("s.yaml",
		"validators: 6\nvoters: 4\nprotocol: raft\nnode: {like: {first: server, others: board}}\n"
		"network: {latency: 1 ms}\nworkload: {kind: dimweight, quorum: n, arrivals: 100 /s}\nstop: {time: 1 s}\n");
	return status;
}

#define CHECK "$SYNOD check s.yaml "
#define RUN "$SYNOD run s.yaml "
#define ONE_LINE " | tr -s ' \\n' ' '"

TEST(refuses_machines_that_do_not_fit_the_validators)
{
	expect(CHECK "--set 'node.like=[server, board]'", 1, "node.like has 2 machines for 6 validators");
	expect(CHECK "--set node.like.count=7", 1, "node.like.count must be at most the 6 validators, got 7");
	expect(CHECK "--set membership=suspend --set scorer=mad", 1, "add a `count` to it");
	expect("grep -v voters s.yaml | $SYNOD check -", 1, "add a `count` to it");
	expect(CHECK "--set 'node.like.first=[server, board]'", 1, "node.like.first must be a machine");
	expect(CHECK "--set node.like=raspberry", 1, "machines: server, laptop, board\n");
	expect(CHECK "--set 'node.like={cores: 2}'", 1, "machines: server, laptop, board\n");
}

TEST(check_and_result_files_repeat_the_runs)
{
	static const char *const likes[] = {"{first: laptop, others: {kind: board, slowdown: 3}}",
		"[server, board, laptop, {kind: board, slowdown: 2, cores: 1}, board, server]"};
	for (size_t i = 0; i < 2; i++) {
		char command[600];
		snprintf(command, sizeof(command),
			CHECK "--set 'node.like=%s' --set 'predictor={kind: oracle, cost: 3 ms}' >all.yaml && " RUN
				  "--set 'node.like=%s' --set 'predictor={kind: oracle, cost: 3 ms}' -o a.h5 --force && "
				  "$SYNOD run all.yaml -o b.h5 --force && $SYNOD diff a.h5 b.h5 && $SYNOD verify a.h5",
			likes[i], likes[i]);
		expect(command, 0, "a.h5: reproduced");
	}
	expect(CHECK "--set voters=3", 0, "count: 3  # auto");
	expect(CHECK "--set validators=40000 --json", 0, "\"count\": 4");
}

TEST(sweeps_label_the_machines)
{
	expect(RUN
		"-q -o labels.h5 --set 'sweep={node.like: [board, {first: server, others: board}, "
		"{first: server, count: 1, others: laptop}, [server, server, server, server, server, board]]}' | sed 's/  .*//'",
		0, "board\nservers + boards\n1 server + laptops\n5 servers + 1 board\n");
	expect("$SYNOD plot labels.h5 -o labels.svg && cat labels.svg", 0, ">machines<");
}

TEST(notes_speeds_that_the_machines_do_not_change)
{
	const char *same = "is the same on all machines";
	expect(CHECK "--set 'predictor={kind: oracle, cost: 3 ms}'", 0, same);
	expect(CHECK "--set 'scorer={kind: mad, cost: 3 ms}' --set node.like.count=2", 0, same);
	expect(CHECK "--set 'scorer={kind: mad, cost: 3 ms}' 2>&1 | grep -c note:", 1, "0\n"); /* only servers score */
	expect(CHECK "--set 'predictor={kind: oracle, cost: 3 ms}' --set node.like.others.slowdown=1 2>&1 | grep -c note:",
		1, "0\n");
	expect(CHECK
		"--set voters=n --set node.like.count=2 --set 'workload={kind: fltrain, data: synthetic, compute: 1 s}'",
		0, "`workload.compute` is the same on all machines");
	expect(CHECK "--set 'node.like=[board, board, board, board, board, {kind: board, slowdown: 2}]'", 0,
		"`node.like.5.slowdown` has no effect here");
}

TEST(large_signatures_get_a_caution_if_they_are_aggregated)
{
#define JOLTEON(form) CHECK "--set 'protocol={kind: jolteon, signatures: " form "}' --set node.signature_size="
	expect(JOLTEON("aggregate") "2420B", 0, "node.signature_size does not apply to aggregates");
	expect_prose(JOLTEON("aggregate") "96B -q", "");
	expect_prose(JOLTEON("list") "2420B -q", "");
}

/* Four cores make 80 predictions of 50 ms a second, and 100 items arrive. */
#define SLOW_SOURCES "--set 'predictor={kind: oracle, cost: 10 ms}' --set node.like.others.slowdown=5"
#define SLOW_LINK "--set 'node.like.first={kind: laptop, bandwidth: 500 kbit/s}'"

TEST(notes_name_the_validator_that_limits_and_why_names_its_machine)
{
	expect(RUN SLOW_SOURCES ONE_LINE, 0, "the CPUs limit the throughput: the one at validator 4 is");
	expect(RUN SLOW_LINK ONE_LINE, 0, "interfaces limit the throughput: the one at validator 0 is");
	expect("$SYNOD why s.yaml " SLOW_SOURCES, 0, "the CPU of validator 4, a board that does not vote, limits the");
	expect("$SYNOD why s.yaml " SLOW_LINK, 0, "the network interface of validator 0, a laptop that votes, limits");
	expect("$SYNOD why s.yaml", 0, "  v0 is a server that votes\n");
	expect_words("$SYNOD why s.yaml | tail -n 1",
		"`--item N` also explains how an item's value was decided; `--worst` selects the item with the largest "
		"error");
	expect(RUN
		"--set 'predictor={kind: oracle, cost: 10 ms}' --set 'stop.time=3 s' --set 'zip={node.like.first.slowdown: [1, 20], node.like.others.slowdown: [5, 1]}'" ONE_LINE,
		0, "another validator is the busiest");
}

/* The board cannot verify all votes, but its own reports leave in time unless signing them takes too long. */
TEST(a_board_whose_reports_come_in_time_is_no_limit)
{
	write_file("all.yaml",
		"validators: 4\nprotocol: pbft\nnode: {like: {first: server, count: 3, others: board}}\nstop: {items: 500}\n"
		"workload: {kind: readings, data: {kind: walk, noise: 2, every: 0.2 ms}, quorum: n}\n");
	expect("$SYNOD run all.yaml" ONE_LINE, 0, "validator 3 is the busiest, but it does not limit the throughput");
	expect_words("$SYNOD why all.yaml | tail -n 1",
		"note on the whole run: validator # is the busiest, but it does not limit the throughput, because the "
		"others can form a quorum without it. It may fall ever further behind, and it adds latency if it leads. "
		"To judge the spare capacity, look at validator # instead. It is needed for a quorum, and is busy # % of "
		"the time");
	expect("$SYNOD why all.yaml --set 'node.sign=[0s, 0s, 0s, 5ms]'", 0, "validator 3, a board that votes, limits");
}

/* The board makes 40 of the 100 predictions a second, and five of the seven reports suffice. */
TEST(a_board_that_no_quorum_needs_is_no_limit)
{
	write_file("spare.yaml",
		"validators: 7\nnode: {like: {first: server, count: 6, others: {kind: board, slowdown: 10}}}\n"
		"network: {latency: 2 ms}\nworkload: {kind: dimweight, arrivals: 100 /s}\nstop: {time: 2 s}\n"
		"predictor: {kind: oracle, cost: 10 ms}\nsweep: {protocol: [none, central, raft, pbft, hotstuff], voters: [7, 4]}\n");
	expect("$SYNOD run spare.yaml -q -o spare.h5" ONE_LINE, 0,
		"note: validator 6 is the busiest, but it does not limit the throughput");
	expect_prose("$SYNOD show spare.h5 --summary",
		"in every row: corrupted # % each row is one random run, so differences may be chance (set "
		"`replications`); all runs completed [bottleneck]");
	expect_words("$SYNOD why spare.yaml | tail -n 1",
		"note on the whole run: validator # is the busiest, but it does not limit the throughput, because the "
		"others can form a quorum without it. It may fall ever further behind, and it adds latency if it leads. "
		"To judge the spare capacity, look at validator # instead. It is needed for a quorum, and is busy # % of "
		"the time");
	expect("$SYNOD why spare.yaml --set workload.quorum=n", 0, "validator 6, a board that votes, limits");
	/* Under `none`, the board's own clients wait for its scorer. */
	expect("$SYNOD why spare.yaml --set 'predictor.cost=0 s' --set 'scorer={kind: mad, cost: 10 ms}'", 0,
		"validator 6, a board that votes, limits");
}

/* The busiest voter's thread and cores receive and verify the reports of 103 validators, and sign its own. In microseconds. */
static double capacity(double cores, double receive, double sign, double verify)
{
	return 1e6 * fmin(1 / (103 * receive + sign), cores / (103 * (receive + verify) + sign));
}

TEST(the_shipped_study_has_the_capacities_of_its_formulas)
{
	expect("$SYNOD run boards-and-servers --set replications=1 --set claims=[] -q -o study.h5", 0, NULL);
	const struct {
		const char *machine;
		double per_s;
	} voters[] = {{"server", capacity(16, 4, 21, 63)}, {"board", capacity(4, 15, 77, 232)}};
	for (size_t i = 0; i < 2; i++) {
		char command[400];
		snprintf(command, sizeof(command),
			"$SYNOD show study.h5 --csv -w node.like.first=%s -w overloaded=1 -w 'throughput_per_s>%g' "
			"-w 'throughput_per_s<%g' | tail -n +2 | wc -l",
			voters[i].machine, .95 * voters[i].per_s, voters[i].per_s);
		expect(command, 0, "3\n");
	}
}

ALL_TESTS_WITH(prepare, remove_folder);

/* Writing these keys explicitly would apply BLS to requests too, so only programs get their values. */
TEST(bls_for_votes_differs_from_explicit_bls)
{
	write_file("bls.yaml",
		"validators: 4\nprotocol: {kind: jolteon, signatures: aggregate}\nnode: {like: laptop}\n"
		"workload: {kind: requests, client_timeout: off}\nstop: {items: 5}\n");
	expect("$SYNOD check bls.yaml --json | tr -d ' \\n'", 0, "\"crypto\":\"bls12-381\"");
	expect("$SYNOD check bls.yaml --json | tr -d ' \\n'", 0, "\"sign\":\"315us\",\"verify\":\"1.03ms\"");
	expect("$SYNOD check bls.yaml >printed.yaml && $SYNOD run printed.yaml -q --force -o printed.h5 && "
		   "$SYNOD run bls.yaml -q --force -o votes.h5 && $SYNOD diff votes.h5 printed.h5",
		0, "have equal numbers");
	expect("$SYNOD run bls.yaml -q --set node.crypto=bls12-381 --reuse votes.h5 --force -o all.h5 && "
		   "$SYNOD diff votes.h5 all.h5",
		1, "node.verify");
}

TEST(a_slow_node_limits_a_training_that_waits_for_it)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: pbft\nworkload: {kind: fltrain, rounds: 6}\n"
		"faults: [{kind: slow-node, nodes: [5], delay: 20 ms}]\n");
	expect_prose("$SYNOD run s.yaml -q -o s.h5 --force", "one run [default-suspected] [bottleneck] results: s.h5");
	expect("COLUMNS=999 $SYNOD show s.h5 --summary", 0, "the CPUs limit the throughput: the one at validator 5 ");
	expect("$SYNOD run s.yaml --set workload.quorum=5 2>&1", 0, "does not limit");
}
