/* A result file has the notes, settings and facts that its readers need, however it was made. */
#include "printed_notes.h"
#include "program.h"

#include "base/spelling.h"
#include "results/settings.h"

#define FEW_ROWS "too few training samples to divide among the nodes"
#define NO_WAIT "rounds time out before the gradients arrive"

/* Each run has two warnings of its own. Bulyan does not fit, and the crash comes too late. */
static const char training[] =
	"validators: 10\nprotocol: pbft\nreplications: 2\nskip_unfit: on\n"
	"workload: {kind: fltrain, data: rows.csv, label: y, rounds: 1, compute: 100 s, patience: 30}\n"
	"faults: [{kind: crash, nodes: [3], from: 9 h}]\n"
	"sweep: {aggregator: [mean, median, {kind: bulyan, faulty: 3}]}\n";

static int prepare(void **state)
{
	const int status = make_folder(state);
	write_file("rows.csv", "x,y\n1,0\n2,0\n8,1\n9,1\n3,0\n7,1\n4,0\n6,1\n0,0\n5,1\n");
	write_file("t.yaml", training);
	expect("$SYNOD run t.yaml -q -j 1 -o t.h5 >run.txt 2>&1", 0, NULL);
	return status;
}

static void expect_all_notes(const char *command)
{
	char whole[400];
	snprintf(whole, sizeof(whole), "(%s) 2>&1 | tr -s ' \\n' ' ' >said.txt; cat said.txt", command);
	expect(whole, 0, FEW_ROWS);
	expect("cat said.txt", 0, NO_WAIT);
	expect("cat said.txt", 0, "(4 of 4 runs)");
	expect("cat said.txt", 0, "skipped at aggregator bulyan");
	expect("cat said.txt", 0, "never took effect");
}

TEST(each_reader_repeats_the_notes)
{
	expect_all_notes("cat run.txt");
	expect_all_notes("$SYNOD run t.yaml -q -o t.h5");
	expect_all_notes("mkdir -p away && cd away && $SYNOD show ../t.h5 --summary");
	expect_all_notes("mkdir -p away && cd away && $SYNOD show ../t.h5 --notes");
	expect("$SYNOD show t.h5 --csv | grep -c '" FEW_ROWS ".* | " NO_WAIT "'", 0, "4\n");
}

TEST(each_way_of_running_stores_the_same_notes)
{
	expect("for i in 0 1; do $SYNOD run t.yaml -q --shard $i/2 -o $i.h5; done", 0, NULL);
	expect_all_notes("$SYNOD merge 0.h5 1.h5 -o merged.h5");
	expect_all_notes("cp 0.h5 resumed.h5 && $SYNOD run t.yaml -q --kpi items -o resumed.h5");
	expect("$SYNOD run t.yaml -q --postpone runs.bin -o later.h5 && test ! -e later.h5", 0, NULL);
	expect_all_notes(
		"head -c -20 later.h5.journal >cut.h5.journal && $SYNOD merge --partial cut.h5.journal -o saved.h5 && "
		"$SYNOD show saved.h5 --notes");
	expect("$SYNOD run t.yaml -q -o cut.h5 && $SYNOD merge --postponed later.h5.journal -o later.h5", 0, NULL);
	expect("for name in merged resumed cut later; do cmp t.h5 $name.h5 || exit 1; done", 0, NULL);
}

TEST(spelling_changes_neither_settings_nor_notes)
{
	write_file("a.yaml",
		"validators: 4\nworkload: requests\nstop: {items: 3}\nnetwork: {latency: 10 ms}\n"
		"faults: [{kind: crash, nodes: [3]}]\nsweep: {protocol: [raft, pbft], faults.0.from: [1 ms, 20 s]}\n");
	write_file("b.yaml",
		"stop: {items: 3}\nvalidators: 4\nworkload: {kind: requests, size: 0 B}\nseed: 1\n"
		"network: {latency: {kind: constant, value: 0.01 s}}\nfaults: [{kind: crash, nodes: [3]}]\n"
		"sweep: {protocol.kind: [raft, pbft], faults.0.from: [0.001 s, 20000ms]}\n");
	expect(
		"for s in a b; do $SYNOD run $s.yaml -q -o $s.h5 >/dev/null && $SYNOD show $s.h5 --settings | sed s,label.protocol.kind,label.protocol, >$s.txt && "
		"$SYNOD show $s.h5 --notes >>$s.txt; done; diff a.txt b.txt && cat b.txt",
		0, "\nfaults.0.from 20 s: ");
	expect("cat b.txt", 0, "\nfaults.0.from\t20 s\t1,3\n");
	expect("grep '^facts.protocol.*" FACT_ONLY_CRASHES "' b.txt | cut -f 3", 0, "0-1\n");
	expect("$SYNOD show b.h5 --csv --where protocol=raft | wc -l", 0, "3\n");
	expect(
		"echo 'panels: {kpi: items, x: faults.0.from, by: protocol}' >>b.yaml; $SYNOD check b.yaml 2>&1 | grep -c note:",
		1, "0");
	expect("$SYNOD stats a.h5 --kpi messages --by protocol.kind", 0, "pbft");
}

TEST(the_limits_of_a_protocol_reach_statistics_of_one_file_and_of_two)
{
	write_file("p.yaml", "validators: 4\nworkload: dimweight\nstop: {items: 2}\n");
	expect("$SYNOD run p.yaml -q -o p.h5 --set 'sweep={protocol: [sampled, pbft]}' && "
		   "$SYNOD run p.yaml -q -o q.h5 --set 'sweep={protocol.kind: [sampled, pbft]}'",
		0, NULL);
	expect("$SYNOD stats q.h5 --kpi unsafe", 0, "does not guarantee agreement");
	expect_words("$SYNOD stats p.h5 q.h5 --kpi unsafe --where protocol=pbft",
		"unsafe (share of runs) by file; pairs are runs with the same seed, which share their random numbers "
		"McNemar: exact test of the pairs that differ. Holm: p of this test, adjusted for # comparison. Intervals "
		"and tests need more than one pair (`replications: #`).");
	expect("$SYNOD stats p.h5 q.h5 --kpi mae --where protocol=sampled", 0, "not consensus");
}

/* The leader commits one request in each round trip of 20 ms, which is 50 a second. Two crashes stall Raft. */
TEST(overloaded_runs_can_be_selected)
{
	write_file("load.yaml",
		"validators: 3\nprotocol: {kind: raft, batch: 1, window: 1}\nnetwork: {latency: 10 ms}\nstop: {time: 4 s}\n"
		"workload: {kind: requests, arrivals: {kind: regular}}\nliveness_bound: 2 s\nfaults: [{kind: crash}]\n"
		"zip: {workload.arrivals.rate: [40 /s, 100 /s, 40 /s], faults.0.nodes: [[], [], [1, 2]]}\n");
	expect("$SYNOD run load.yaml -q -o load.h5 >/dev/null 2>&1; "
		   "$SYNOD show load.h5 --csv --where overloaded=0 | cut -d , -f 1 | paste -s",
		0, "run\t0\t2\n");
	expect("$SYNOD show load.h5 --csv | head -1 | tr -d '\\r'", 0, ",notes,");
}

/* The title fills more than one attribute. */
TEST(long_and_awkward_texts_return_unchanged)
{
	expect(
		"printf 'validators: 1\\nprotocol: none\\nworkload: requests\\nstop: {items: 1}\\ntitle: %070000d\\n' 7 >l.yaml; "
		"$SYNOD run l.yaml -q -o l.h5 >/dev/null && $SYNOD show l.h5 --settings | grep ^title | cut -f 2 | wc -c",
		0, "70001\n");
	static const char *const values[] = {"a\tb\\n", "c\n\\", "a\tb\\n", "", "a\tb\\n", "a\tb\\n"};
	struct point_settings *written = settings_create();
	for (size_t point = 0; point < 6; point++) {
		settings_put(written, point, "key", values[point]);
	}
	char *text = settings_write(written);
	assert_string_equal(text, "key\ta\\tb\\\\n\t0,2,4-5\nkey\tc\\n\\\\\t1\n");
	struct point_settings *read = settings_read(text);
	for (size_t point = 0; point < 6; point++) {
		assert_string_equal(settings_get(read, point, "key"), values[point]);
	}
	settings_destroy(read);
	settings_destroy(written);
	free(text);
}

TEST(the_summary_needs_only_the_result)
{
	write_file("gone.csv", "truth,a,b,c,d\n1,1.5,0.5,1,1.4\n2,2.5,1.5,2,2\n");
	write_file("gone.yaml",
		"workload: {kind: readings, data: gone.csv, truth: truth, quorum: n}\nreplications: 2\n"
		"sweep: {protocol: [none, {kind: pbft, batch: 400}, {kind: pbft, batch: 1}]}\n");
	expect(
		"$SYNOD run gone.yaml -q -o gone.h5 | sed '/^note:\\|^results:/,$d' | grep . >table && rm gone.csv gone.yaml && "
		"$SYNOD show gone.h5 --summary | sed '/^note:/,$d' | grep . | diff - table",
		0, NULL);
	/* The written default is shown, because the sweep compares it with another value. */
	expect(
		"$SYNOD stats gone.h5 --kpi mae >>table && grep 'batch: 400' table && cat table", 0, "{kind: pbft, batch: 1}");
	expect("$SYNOD stats gone.h5 --kpi mae --json", 0, "{kind: pbft, batch: 400}");
	expect("$SYNOD plot gone.h5 -k panels -o gone.svg && cat gone.dat", 0, "mean latency");
}

TEST(stats_quotes_the_note_on_one_replica)
{
	write_file("one.yaml",
		"validators: 4\nprotocol: none\nworkload: {kind: fltrain, quorum: n}\nstop: {items: 2}\n"
		"replications: 2\nattacks: [{kind: sign-flip, nodes: [0], heard_by: half}]\n");
	expect("$SYNOD run one.yaml -q -o one.h5 && cp one.h5 two.h5", 0, NULL);
	expect("$SYNOD stats one.h5 two.h5 --kpi accuracy", 0, "4 of 4 runs have a note like this: honest replicas differ");
}

TEST(a_key_without_an_effect_adds_no_runs_to_a_pooled_curve)
{
	write_file("idle.yaml",
		"validators: 4\nprotocol: raft\nworkload: requests\nstop: {items: 3}\nreplications: 5\n"
		"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.3}}\nsweep: {kpi.within: [1 s, 2 s]}\n");
	expect(
		"$SYNOD run idle.yaml -q -o idle.h5 && $SYNOD plot idle.h5 -k survival --kpi latency_mean_s -o idle.svg && cat idle.gp",
		0, "over 5 replications");
}

TEST(a_swept_value_has_one_spelling)
{
	static const char *const cases[][3] = {
		{"faults", "[{until: 0.2 s, nodes: [2, 1], kind: a, b: {z: 5 %, y: 1024B}}, {}]",
			"[{kind: a, b: {y: 1 KiB, z: 0.05}, nodes: [2, 1], until: 200 ms}, {}]"},
		{"case", "0.2 s", "0.2 s"},
		{"protocol", "{kind: external, command: 'b, a'}", "{kind: external, command: 'b, a'}"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char *spelled = value_spelled(cases[i][0], cases[i][1]);
		assert_string_equal(spelled, cases[i][2]);
		free(spelled);
	}
}

ALL_TESTS_WITH(prepare, NULL);
