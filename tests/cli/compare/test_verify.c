/* What `verify` says first if numbers differ. A changed table stands for a correction: an outlier moves the mean of the
 * readings, but not their median. */
#include "printed_notes.h"
#include "program.h"

static void write_readings(const char *outlier)
{
	char text[200];
	snprintf(text, sizeof(text), "a,b,c,d,e,truth\n8,9,10,11,%s,10\n18,19,20,21,22,20\n", outlier);
	write_file("t.csv", text);
}

static int prepare(void **state)
{
	const int status = make_folder(state);
	write_file("s.yaml",
		"protocol: none\nworkload: {kind: readings, data: t.csv, quorum: n}\nscorer: none\nreplications: 3\n"
		"sweep: {aggregator: [median, mean]}\nrecord: [decisions]\n"
		"claims:\n"
		"  - {says: The mean is exact., that: mae < 1, where: aggregator=mean}\n"
		"  - {says: The median is exact., that: mae < 1, where: aggregator=median}\n");
	return status;
}

/* Writes r.h5 with these options, and then changes the outlier. */
static void run_and_change(const char *options, const char *outlier)
{
	char command[200];
	write_readings("12");
	snprintf(command, sizeof(command), "$SYNOD run s.yaml -q --force -o r.h5 %s", options);
	expect(command, 0, NULL);
	write_readings(outlier);
}

/* The first decision becomes (8 + 9 + 10 + 11 + 62) / 5 = 20, so that the errors are 10 and 0. */
TEST(the_changed_claim_is_named)
{
	run_and_change("", "62");
	expect("$SYNOD verify r.h5 -q >said", 1, NULL);
	expect("head -n 2 said", 0, "t.csv has changed.\n6 of 6 common runs differ.\n");
	expect("sed -n 5p said | tr -s ' '", 0, "mae 3 of 3 0 5 aggregator=mean\n");
	expect("cat said", 0,
		"\nA claim changes from supported to contradicted: The mean is exact.\nFirst difference in the table `runs`: run 3, mae: ");
	expect("cat said", 0, "\nFirst difference in the table `decisions`: run 0, row 0, ");
	expect("cat said", 0, "r.h5: not reproduced, since a number differs\nRestore t.csv");
}

/* If the outlier falls from 10 to 7, the first mean falls from 9.6 to 9, and the first median from 10 to 9. Both points
 * change: the mean's error rises from 0.2 to 0.5, and the median's from 0 to 0.5. */
TEST(a_row_counts_only_the_runs_of_its_point)
{
	write_readings("10");
	expect("$SYNOD run s.yaml -q --force -o r.h5", 0, NULL);
	write_readings("7");
	expect("$SYNOD run s.yaml -q --force -o new.h5", 0, NULL);
	const char *table = "6 of 6 common runs differ.\n"
						"Each row shows the one point of the sweep at which the KPI's relative change is largest:\n"
						"KPI runs that differ mean in A mean in B change point\n"
						"mae 3 of 3 0 0.5 aggregator=median\n";
	expect("$SYNOD diff r.h5 new.h5 | tr -s ' '", 0, table);
	expect("$SYNOD verify r.h5 -q | tr -s ' '", 0, table);
	expect("$SYNOD verify r.h5 -q --sample 4 | tr -s ' '", 0, "\nmae 2 of 2 0 0.5 aggregator=median\n");
	expect("$SYNOD diff r.h5 new.h5 --json", 1, "{\"kpi\": \"mae\", \"runs\": 6, ");
}

TEST(claims_may_stand)
{
	run_and_change("", "12.001");
	expect("$SYNOD verify r.h5 -q", 1, "\nEvery claim keeps its result.\n");
}

TEST(a_part_has_no_claims_to_compare)
{
	const char *const without_claims =
		"t.csv has changed. # of # common runs differ. Each row shows the one point of the sweep at which the "
		"KPI's relative change is largest: First difference in the table `runs`: run #, mae: # -> # First "
		"difference in the table `decisions`: run #, row #, item #, disputed: # -> # r.h5: not reproduced, since "
		"a number differs Restore t.csv, and verify r.h5 again.";
	run_and_change("--shard 0/2", "62");
	expect("$SYNOD verify r.h5 -q >said", 1, NULL);
	expect("cat said", 0, "\n3 of 3 common runs differ.\n");
	expect_words("cat said", without_claims);
	run_and_change("", "62");
	expect("$SYNOD verify r.h5 -q --sample 2 >said", 1, NULL);
	expect("cat said", 0, "\n2 of 2 common runs differ.\n");
	expect_words("cat said", without_claims);
}

TEST(last_digits_need_a_tolerance)
{
	run_and_change("", "12.0000000001");
	expect("$SYNOD verify r.h5 -q --tolerance 1e-9", 1, "not reproduced"); /* an error of 0 has changed */
	expect("$SYNOD verify r.h5 -q --tolerance 1e-9,1e-9", 0, "r.h5: reproduced within the tolerance\n");
}

/* Long runs have more rows than a portion of the comparison. */
TEST(a_reversed_sweep_has_common_runs)
{
	write_file("a.yaml",
		"{validators: 4, protocol: none, workload: kv, record: [transactions], sweep: {stop.items: [9000, 3, 5000]}}");
	expect("$SYNOD run a.yaml -q -o a.h5 && $SYNOD run a.yaml -q -o b.h5 --set 'sweep={stop.items: [5000, 3, 9000]}'",
		0, NULL);
	expect("$SYNOD diff a.h5 b.h5", 1,
		"0 of 3 common runs differ.\nThe common runs agree, but a file has additional runs or a different order. Add --common");
	expect("$SYNOD diff a.h5 b.h5 --common", 0, "a.h5 and b.h5 have equal numbers\n");
	expect(
		"$SYNOD run a.yaml -q -o c.h5 --set stop.items=3 --set seed=2 --set replications=10 && $SYNOD diff a.h5 c.h5 --json",
		1,
		"\"runs\": {\"common\": 1, \"differing\": 1, \"tolerated\": 0, \"failed\": 0, \"only_a\": 2, \"only_b\": 9}");
}

TEST(an_archive_passes_its_options_on)
{
	run_and_change("", "12");
	expect("$SYNOD pack r.h5 && $SYNOD verify r.zip -w aggregator=mean --sample 5 --json >said", 0, NULL);
	expect("cat said", 0, "\"text\": \"r.h5: reproduced in 3 of 6 runs");
	expect("cat said", 0, "the chosen runs; nothing else in the archive\", \"passed\": true}\n");
}

TEST(a_list_of_machines_is_spelled_out)
{
	write_file("m.yaml", "{validators: 4, protocol: raft, workload: requests, stop: {items: 3}, node: {like: laptop}}");
	expect("$SYNOD run m.yaml -q -o alike.h5 && "
		   "$SYNOD run m.yaml -q --set 'node.like=[board, server, server, board]' -o mixed.h5",
		0, NULL);
	expect("$SYNOD diff alike.h5 mixed.h5", 1, "node.like.kind: laptop -> 1 board + 2 servers + 1 board\n");
	expect("$SYNOD diff alike.h5 mixed.h5 --json", 1, "\"a\": [\"laptop\"], \"b\": [\"listed\"]");
}

TEST(a_probing_attack_shows_a_change_of_the_defence_first)
{
	write_file("probe.yaml",
		"validators: 7\nprotocol: none\nworkload: readings\naggregator: median\nstop: {items: 3}\n"
		"replications: 1\nattacks: [{kind: adaptive, nodes: [0, 1]}]\n");
	expect(
		"$SYNOD run probe.yaml -q -o median.h5 && $SYNOD run probe.yaml -q --set aggregator=mean -o mean.h5", 0, NULL);
	expect("$SYNOD diff median.h5 mean.h5 --first", 1, "An attack chooses its values by testing them");
}

#define IGNORING_CHILDREN \
	"python3 -c 'import os, signal, sys; signal.signal(signal.SIGCHLD, signal.SIG_IGN); os.execv(sys.argv[1], sys.argv[1:])' "

TEST(a_caller_may_ignore_the_ends_of_child_processes)
{
	run_and_change("", "12");
	expect("$SYNOD run s.yaml -q --force --set workload.quorum=3 -o new.h5", 0, NULL);
	expect(IGNORING_CHILDREN "$SYNOD diff r.h5 new.h5 --first --json", 1, "\"found_in\": \"trace\"");
	expect(IGNORING_CHILDREN "$SYNOD plot r.h5 --kind box -o box.svg && test -s box.svg", 0, NULL);
	expect("$SYNOD pack r.h5 --force && " IGNORING_CHILDREN "$SYNOD verify r.zip", 0, "r.h5: reproduced");
}

TEST(stats_does_not_call_a_missing_comparison_identical)
{
	write_file("errors.yaml",
		"validators: 4\nreplications: 3\nworkload: {kind: dimweight, quorum: n}\nstop: {items: 9}\nsweep: {protocol: [pbft, raft]}\n");
	expect(
		"$SYNOD run errors.yaml -q -o both.h5 && $SYNOD run errors.yaml -q --set protocol=pbft --set aggregator=mean -o one.h5",
		0, NULL);
	expect("$SYNOD stats both.h5 one.h5 --kpi mae | grep -c '^ *both.h5 '", 0, "2\n"); /* a table for each protocol */
	expect(
		"$SYNOD run errors.yaml -q --set 'sweep.aggregator=[mean, median]' -o four.h5 && $SYNOD stats four.h5 --kpi mae --by aggregator",
		0, "raft: identical to ");
}

ALL_TESTS_WITH(prepare, remove_folder);
