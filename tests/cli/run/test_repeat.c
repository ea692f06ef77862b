/* Runs that are repeated, continued or merged after something has changed, and unusual ways to write a scenario. */
#include "printed_notes.h"
#include "program.h"

#define BASE "validators: 4\nprotocol: pbft\nworkload: {kind: requests, clients: 2}\nstop: {items: 10}\n"

TEST(why_and_trace_say_if_they_repeat_another_run)
{
	write_file("table.yaml", BASE "network: {latency: d.csv}\nreplications: 2\n");
	write_file("d.csv", "delay_ms\n5\n6\n");
	expect("$SYNOD run table.yaml -q -o table.h5", 0, NULL);
	expect_words("$SYNOD why table.h5 --run 1 >said && $SYNOD trace table.h5 --until 9ms >said", "");
	write_file("d.csv", "delay_ms\n7\n8\n");
	expect("$SYNOD why table.h5 --run 1", 0, "this run differs from run 1 in table.h5: ");
	expect("$SYNOD trace table.h5 --until 9ms", 0, "`synod verify` on that file says why");
	expect_words("$SYNOD why table.h5 --set seed=3 >said",
		"synod: note: d.csv has changed since table.h5 was made, and this command uses the present file: restore "
		"it, or run the scenario again");
}

/* A folder in the place of the partial file stops the command after it has filled its journal. */
TEST(merge_removes_the_files_of_an_interrupted_merge)
{
	write_file("b.yaml", BASE "replications: 2\n");
	expect("for i in 0 1; do $SYNOD run b.yaml -q --shard $i/2 -o $i.h5; done && $SYNOD merge 0.h5 1.h5 -o o.h5 && "
		   "cp o.h5 first.h5 && mkdir o.h5.partial && $SYNOD merge 0.h5 1.h5 -o o.h5 --force",
		3, NULL);
	expect("$SYNOD merge o.h5.journal -o some.h5", 2, "it is a journal, and the sweep is unfinished");
	expect("rmdir o.h5.partial && touch o.h5.partial && $SYNOD merge 0.h5 1.h5 -o o.h5 && cmp o.h5 first.h5", 0, NULL);
	assert_false(exists("o.h5.journal"));
	assert_false(exists("o.h5.partial"));
}

TEST(files_of_a_program_are_checked_if_its_command_names_them)
{
	write_file("echo.py",
		"import sys, json\nopen('hidden.txt')\nfor line in sys.stdin:\n    m = json.loads(line)\n    b = m['body']\n"
		"    print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': {'type': b['type'] + '_ok',\n"
		"        'in_reply_to': b['msg_id'], 'echo': b.get('echo')}}), 'done', sep='\\n', flush=True)\n");
	write_file("echo.yaml",
		"validators: 1\nprotocol: {kind: external, command: python3 echo.py named.txt}\nworkload: requests\n"
		"stop: {items: 2}\n");
	expect("touch named.txt hidden.txt && $SYNOD run echo.yaml --allow-external -q -o e.h5", 0, NULL);
	expect("$SYNOD run echo.yaml --allow-external -q -o e.h5 --set replications=2", 0, "results: e.h5");
	expect("rm hidden.txt && $SYNOD verify e.h5 --allow-external", 1, "not reproduced, since runs have failed");
	expect("echo 1 >named.txt && $SYNOD run echo.yaml --allow-external -q -o e.h5 --set replications=3", 2,
		"named.txt has changed");
}

TEST(json_and_markers_of_documents_are_read)
{
	write_file("clef.json",
		"{\"title\": \"\\uD834\\uDD1E \\\\ud83d\\\\ude00\", \"validators\": 4, \"protocol\": \"raft\", \"workload\": \"requests\"}");
	expect("$SYNOD check clef.json", 0, "\xf0\x9d\x84\x9e \\\\ud83d\\\\ude00");
	write_file("half.yaml", "title: \"\\ud83d\"\n" BASE);
	expect("$SYNOD check half.yaml", 1, "a backslash begins an escape");
	write_file("marker.yaml", "--- # a comment\n{\"validators\"\n  :4}\n");
	expect("$SYNOD check marker.yaml", 1, "marker.yaml:3:");
	write_file("marker.yaml", "---\n" BASE "seed: x\n...\n");
	expect("$SYNOD check marker.yaml 2>&1 | wc -l", 0, "3\n"); /* the error, its line and a caret */
	expect("$SYNOD check marker.yaml", 1, "marker.yaml:6:7: error: seed must be a whole number of at least 0, got x\n");
}

TEST(the_runs_of_a_journal_are_saved_and_completed)
{
	write_file("j.yaml", BASE "replications: 3\nrecord: [transactions]\nsweep: {network.latency: [j.csv, 2 ms]}\n");
	write_file("j.csv", "delay_ms\n5\n6\n");
	expect("$SYNOD run j.yaml -q -o whole.h5 && mkdir j.h5.partial && $SYNOD run j.yaml -q -j 1 -o j.h5", 3, NULL);
	expect("truncate -s -500 j.h5.journal && cp j.h5.journal before && $SYNOD merge --partial j.h5.journal -o saved.h5",
		0, "5 runs of the unfinished sweep");
	expect("$SYNOD run j.yaml --set title=New -q -o j.h5", 2, "JOURNAL -o SAVED.h5`, and run with `--reuse SAVED.h5`");
	expect("cp saved.h5 new.h5 && $SYNOD run j.yaml --set title=New -q -o new.h5", 0, "5 of 6 runs are reused");
	expect("$SYNOD verify saved.h5", 2, "lacks some runs");
	expect("$SYNOD merge --partial j.h5.journal -o j.h5", 2, "name another file");
	expect("$SYNOD merge --partial j.h5.journal -o whole.h5", 2, "--force");
	expect("cmp j.h5.journal before && $SYNOD run j.yaml -q -o saved.h5 && cmp saved.h5 whole.h5", 0, NULL);
	expect("sed 's/replications/replicatiens/' before > bad && $SYNOD merge --partial bad -o bad.h5", 2,
		"header is damaged");
}

TEST(another_kind_keeps_the_value_of_a_short_form)
{
	write_file("kind.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: requests, arrivals: 30 /s}\nstop: {items: 10}\nnetwork: {latency: 7 ms}\n");
	expect("$SYNOD check kind.yaml --set workload.arrivals.kind=regular", 0, "kind: regular\n    rate: 30 /s");
	expect("$SYNOD check kind.yaml --set network.latency.kind=constant", 0, "value: 7 ms");
	expect("$SYNOD check kind.yaml --set 'workload.arrivals.rate=8 /s' --set workload.arrivals.kind=regular", 0,
		"rate: 8 /s");
	expect("$SYNOD check kind.yaml --set network.latency.kind=exponential --set 'network.latency.mean=3 ms'", 0,
		"mean: 3 ms");
	expect(
		"sed 's|30 /s|{kind: poisson, rate: 30 /s}|' kind.yaml > long.yaml && for how in sweep zip; do for form in kind long; do "
		"$SYNOD run $form.yaml -q --force --set $how='{workload.arrivals.kind: [regular, poisson]}' -o $form.h5 && $SYNOD show $form.h5 --csv >$form.csv || exit; done; "
		"cmp kind.csv long.csv && $SYNOD verify kind.h5 || exit; done",
		0, "reproduced");
}

TEST(keys_below_short_forms_can_be_set_and_swept)
{
	write_file("short.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: requests, arrivals: 100 /s}\nstop: {items: 10}\n"
		"network: {latency: short.csv}\nreplications: 3\n");
	write_file("short.csv", "delay_ms\n5\n6\n");
	write_file("long.csv", "delay_ms\n50\n60\n");
	expect("$SYNOD check short.yaml --set 'workload.arrivals.rate=250 /s'", 0, "rate: 250 /s");
	expect("$SYNOD check short.yaml --set replications.max=7", 0, "replications: 7");
	expect("$SYNOD run short.yaml -q --set 'sweep.network.latency.file=[short.csv, long.csv]' -o short.h5 && "
		   "$SYNOD verify short.h5",
		0, "short.h5: reproduced");
}

ALL_TESTS_WITH(make_folder, remove_folder);
