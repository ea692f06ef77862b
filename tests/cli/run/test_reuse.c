/* A result holds the runs that its scenario describes: extensions, merges and `--reuse` after edits. The law
 * tests/laws/test_histories.py draws whole histories. */
#include "program.h"

#define PARCELS "validators: 4\nprotocol: raft\nworkload: dimweight\nstop: {items: 5}\n"
#define REQUESTS "validators: 4\nworkload: requests\nstop: {items: 5}\n"
#define RUN "$SYNOD run -q --no-table "
/* Compares all.h5 with a fresh run of the same options. */
#define IS_FRESH(options) " && " RUN options " --force -o fresh.h5 && cmp all.h5 fresh.h5"

static void write_scripts(void)
{
	write_file("first.lua", "function aggregate(values) return values[1] end\n");
	write_file("last.lua", "function aggregate(values) return values[#values] + 1 end\n");
	write_file("arms.yaml", PARCELS "replications: 2\nsweep: {aggregator: [first.lua, last.lua]}\n");
	expect("rm -f all.h5 && " RUN "arms.yaml --force -o old.h5", 0, NULL);
}

TEST(a_further_point_with_other_defaults_leaves_the_stored_runs_valid)
{
	write_file("s.yaml",
		"validators: 3\nprotocol: raft\nworkload: {kind: requests, arrivals: 20 /s}\nstop: {items: 50}\n"
		"sweep: {faults: [[]]}\n");
#define LOSSY "s.yaml --set 'sweep.faults=[[], [{kind: loss, probability: 0.1}]]'"
	expect(RUN "s.yaml --force -o all.h5 && " RUN LOSSY " -o all.h5" IS_FRESH(LOSSY), 0, "1 of 2 runs are reused");
}

TEST(scripts_without_parameters_keep_their_own_runs)
{
	write_scripts();
	expect("cp old.h5 all.h5 && echo '# more' >>arms.yaml && " RUN "arms.yaml -o all.h5" IS_FRESH("arms.yaml"), 0,
		"4 of 4 runs are reused");
	expect("$SYNOD show all.h5 --settings", 0, "aggregator.file\tlast.lua\t1\n");
	expect(RUN "arms.yaml --set 'sweep.aggregator=[last.lua, first.lua]' --force -o turned.h5 && "
			   "$SYNOD diff old.h5 turned.h5 --common",
		0, NULL);
	expect(RUN "arms.yaml --set aggregator=first.lua --force -o one.h5 && " RUN
			   "arms.yaml --set aggregator=last.lua -o one.h5",
		2, "another value of `aggregator.file`");
}

TEST(only_the_mended_arm_runs_again)
{
	write_scripts();
	write_file("last.lua", "function aggregate(values) return values[#values] end\n");
	expect("cp old.h5 copy.h5 && " RUN "arms.yaml -o old.h5", 2, "name another file (`synod run --reuse`");
	expect(RUN "arms.yaml --reuse old.h5 -o all.h5" IS_FRESH("arms.yaml") " && cmp old.h5 copy.h5", 0,
		"old.h5: 2 of its 4 runs are reused");
	expect("$SYNOD run -q arms.yaml --reuse all.h5", 0, "all.h5: 4 of its 4 runs are reused");
	expect(RUN "arms.yaml --reuse old.h5 --force -o old.h5", 2, "the same command reads this file");
}

TEST(a_file_that_gives_nothing_is_named_with_the_cause)
{
	write_scripts();
	expect(RUN "arms.yaml --set seed=2 --set 'sweep.aggregator=[first.lua, mean]' --reuse old.h5", 0,
		"no run of old.h5 is reused, since it is a result of a scenario with another value of `seed`");
	expect("cp first.lua renamed.lua && " RUN "arms.yaml --set aggregator=renamed.lua --reuse old.h5", 0,
		"another value of `aggregator.file`");
	expect(RUN "arms.yaml --set defaults.protocol.batch=9 --reuse old.h5", 0, "no run of old.h5 is reused");
	expect(RUN "arms.yaml --reuse old.h5 --reuse old.h5", 0, "or are there already");
	expect("echo >>first.lua && " RUN "arms.yaml --set aggregator=first.lua --reuse old.h5", 0,
		"since first.lua has changed since it was made");
}

TEST(a_damaged_file_is_refused_before_any_run)
{
	write_scripts();
	expect("head -c 3000 old.h5 >cut.h5 && " RUN "arms.yaml --reuse old.h5 --reuse cut.h5 -o all.h5", 3,
		"cannot read cut.h5: it is damaged");
	assert_false(exists("all.h5"));
	assert_false(exists("all.h5.journal"));
}

TEST(the_order_of_recorded_tables_is_no_change_but_that_of_scripts_is)
{
	write_file("order.yaml",
		PARCELS "record: [series, leaders]\nattacks: [{kind: lua, file: a/r-202701011200.lua, nodes: [0]},\n"
				"  {kind: lua, file: b/r-202701011200.lua, nodes: [1, 2]}]\n");
	expect(
		"mkdir a b && $SYNOD new a/r-202701011200.lua --kind lie && (cat a/r-*.lua; echo '-- other') >b/r-202701011200.lua && " RUN
		"order.yaml -o order.h5 && " RUN "order.yaml --set 'record=[leaders, series]' -o order.h5",
		0, "1 of 1 runs are reused");
	expect("sed -i 's|a/r|c/r|; s|b/r|a/r|; s|c/r|b/r|' order.yaml && " RUN
		   "order.yaml --set replications=2 -o order.h5",
		2, "another value of `attacks.0.file`");
}

TEST(shards_get_more_replications)
{
	write_scripts();
	expect("for i in 0 1; do " RUN "arms.yaml --force --shard $i/2 -o a$i.h5 || exit; done; for i in 0 1; do " RUN
		   "arms.yaml --set replications=4 --force --shard $i/2 --reuse a0.h5 --reuse a1.h5 -o b$i.h5 || exit; done; "
		   "$SYNOD merge b0.h5 b1.h5 -o all.h5" IS_FRESH("arms.yaml --set replications=4"),
		0, "a1.h5: 2 of its 2 runs are reused");
}

TEST(a_further_protocol_extends_a_sweep_unless_it_adds_kpis_at_all_points)
{
	write_file("some.yaml", REQUESTS "record: [series, leaders]\nsweep: {protocol: [none, raft]}\n");
#define WITH(protocol) "some.yaml --set 'sweep.protocol=[none, " protocol ", raft]'"
	expect(RUN "some.yaml --force -o old.h5 && cp old.h5 all.h5 && " RUN WITH("bullshark") " -o all.h5" IS_FRESH(
			   WITH("bullshark")),
		0, "2 of 3 runs are reused");
	expect(RUN WITH("authority") " -o old.h5", 2, "this sweep measures further KPIs at all its points");
}

TEST(a_pickle_without_its_source_counts_by_its_content)
{
	write_file("own.yaml",
		"validators: 3\nprotocol: central\nworkload: dimweight\nstop: {items: 2}\n"
		"aggregator: {kind: external, command: sh own-inputs/rule-202701020830.pickle}\n");
#define RULE(result) \
	"mkdir -p own-inputs; echo 'while read -r x; do echo {\\\"result\\\":" result \
	"}; done' >own-inputs/rule-202701020830.pickle; "
	expect(RULE("1") RUN "own.yaml --allow-external -o own-1.h5", 0, NULL);
	expect(RULE("2") RUN "own.yaml --allow-external -o own-2.h5 --reuse own-1.h5", 0, "no run of own-1.h5 is reused");
}

TEST(an_explicit_default_window_is_no_change)
{
	write_file("trust.yaml", PARCELS "scorer: mad\nrecord: [trust]\n");
	expect("rm -f all.h5 && " RUN "trust.yaml --set series.window=1s --force -o old.h5", 0, NULL);
	expect(RUN "trust.yaml --reuse old.h5 -o all.h5" IS_FRESH("trust.yaml"), 0, "1 of its 1 runs");
}

TEST(an_own_copy_of_a_library_is_a_change)
{
	write_file("own.yaml", REQUESTS "protocol: own.lua\n");
	expect("cp $SOURCE/scenarios/lua/simplex.lua own.lua && " RUN "own.yaml -o own.h5 && " RUN
		   "own.yaml --shard 0/2 -o own0.h5 && cp $SOURCE/scenarios/lua/blocks.lua . && " RUN
		   "own.yaml --shard 1/2 -o own1.h5",
		0, NULL);
	expect(RUN "own.yaml -o own.h5", 2, "blocks.lua has changed");
	expect(RUN "own.yaml --set replications=2 -o own.h5", 2, "blocks.lua has changed");
	expect(
		"$SYNOD merge own0.h5 own1.h5 -o owns.h5; status=$?; rm blocks.lua; exit $status", 2, "blocks.lua has changed");
}

TEST(a_merge_needs_no_table_of_points)
{
	write_file("zip.yaml", "protocol: pbft\nworkload: requests\nstop: {items: 5}\nzip: points.csv\n");
	write_file("points.csv", "validators,network.latency (ms)\n4,5\n7,2.5\n");
	expect(RUN "zip.yaml -o whole.h5 && for i in 0 1; do " RUN "zip.yaml --shard $i/2 -o z$i.h5; done", 0, NULL);
	write_file("points.csv", "validators\n10\n13\n16\n");
	expect("$SYNOD merge z0.h5 z1.h5 -o z.h5 && cmp z.h5 whole.h5", 0, NULL);
	expect("rm points.csv z.h5 && $SYNOD merge z0.h5 z1.h5 -o z.h5 && cmp z.h5 whole.h5", 0, NULL);
}

TEST(a_merge_keeps_its_rows_after_an_edit_of_the_data)
{
	write_file("rows.yaml", "protocol: pbft\nworkload: {kind: readings, data: rows.csv}\nreplications: 2\n");
	write_file("rows.csv", "a,b,c,d\n1.5,2.5,3.5,1.25\n2.5,1.5,2.25,1.75\n");
	expect(RUN "rows.yaml -o rows.h5 && for i in 0 1; do " RUN "rows.yaml --shard $i/2 -o r$i.h5; done", 0, NULL);
	write_file("rows.csv", "a,b,c,d,e\n1.5,2.5,3.5,1.25,2.5\n");
	expect("$SYNOD merge r0.h5 r1.h5 -o r.h5 && $SYNOD diff r.h5 rows.h5", 0,
		"rows.csv has changed since the runs of r0.h5");
}

/* The program counts its starts, does what `action` says, and gives each item the value 1. */
static void write_program(const char *action)
{
	char text[600];
	snprintf(text, sizeof(text),
		"echo >>starts.log; %s\nwhile read -r _; do echo '{\"gradient\": [0], \"weights\": [0], \"loss\": 1}'; done\n",
		action);
	write_file("p.sh", text);
	write_file("p.yaml",
		"validators: 4\nprotocol: pbft\nreplications: 2\nstop: {items: 2}\n"
		"workload: {kind: fltrain, data: synthetic, rows: 20, features: 1,\n"
		"  model: {kind: external, command: sh p.sh flag, parameters: 1}}\n");
	expect("rm -f p*.h5 starts.log; echo >flag", 0, NULL);
}
#define RUN_PROGRAM RUN "p.yaml --allow-external -j 1 "

/* The program reports the loss that it finds in a file which its command does not name. */
static void write_reading_program(void)
{
	write_program("");
	write_file("p.sh",
		"echo >>starts.log; loss=$(cat loss.txt) || exit 1\n"
		"while read -r _; do echo '{\"gradient\": [0], \"weights\": [0], \"loss\": '$loss'}'; done\n");
	expect("rm -f p*.h5.*; echo 1 >loss.txt && " RUN_PROGRAM "-o p.h5 && cp -p p.h5 pfirst.h5", 0, NULL);
}

TEST(a_changed_file_of_a_program_gives_new_runs_and_the_earlier_result_is_saved)
{
	write_reading_program();
	expect("echo 2 >loss.txt && " RUN_PROGRAM "-o p.h5", 0, "saved as p.h5.1");
	expect(RUN_PROGRAM "-o pnew.h5 && cmp p.h5 pnew.h5 && cmp p.h5.1 pfirst.h5", 0, NULL);
	expect("echo 3 >loss.txt && " RUN_PROGRAM "-o p.h5 --set replications=3", 0, "saved as p.h5.2");
	expect(RUN_PROGRAM "-o pmore.h5 --set replications=3 && cmp p.h5 pmore.h5 && cmp p.h5.2 pnew.h5", 0, NULL);
	expect("echo 4 >loss.txt && " RUN_PROGRAM "-o p.h5 --set replications=3 --force && ls p.h5.* | wc -l", 0, "2\n");
}

TEST(reuse_takes_no_run_of_a_program)
{
	write_reading_program();
	expect("echo 2 >loss.txt && " RUN_PROGRAM "--reuse p.h5 -o preused.h5", 0, "no run of p.h5 is reused");
	expect(RUN_PROGRAM "-o pnew.h5 && cmp preused.h5 pnew.h5", 0, NULL);
}

TEST(unchanged_runs_of_a_program_leave_no_copy)
{
	write_reading_program();
	expect(RUN_PROGRAM "-o p.h5 >said && test ! p.h5 -nt pfirst.h5 && wc -l <starts.log", 0, "4\n");
	expect(RUN_PROGRAM "-o p.h5 --set replications=3 >said && wc -l <starts.log", 0, "7\n");
	expect(RUN_PROGRAM "-o p.h5 --set replications=3 --set 'sweep.validators=[5, 4]' && echo p.h5*", 0, "\np.h5\n");
}

TEST(a_failed_or_shorter_repetition_keeps_the_earlier_result)
{
	write_reading_program();
	expect(RUN_PROGRAM "-o p.h5 --set replications=1", 2, "runs beyond `replications`");
	expect("mkdir p.h5.partial && " RUN_PROGRAM "-o p.h5", 3, NULL);
	expect("rm -r p.h5.partial p.h5.journal && cmp p.h5 pfirst.h5 && echo p.h5*", 0, "p.h5\n");
	expect("rm loss.txt && " RUN_PROGRAM "-o p.h5", 1, "saved as p.h5.1");
	expect("echo 1 >loss.txt && " RUN_PROGRAM "-o p.h5 && cmp p.h5.1 pfirst.h5 && echo p.h5*", 0, "p.h5 p.h5.1\n");
	expect(RUN_PROGRAM "-o p.h5 --set replications=6 && cp p.h5 psix.h5 && " RUN_PROGRAM
					   "-o p.h5 --set 'replications={until: {kpi: loss, halfwidth: 50 %}, min: 3, max: 6}' && "
					   "cmp p.h5.2 psix.h5",
		0, "saved as p.h5.2");
}

TEST(runs_without_a_program_are_reused_beside_those_with_one)
{
	write_reading_program();
	setenv("MODELS", "sweep.workload.model=[linear, {kind: external, command: sh p.sh, parameters: 1}]", 1);
	expect("for i in 1 2; do " RUN_PROGRAM "--set \"$MODELS\" -o pboth.h5; done", 0, "2 of 4 runs are reused");
	expect(RUN_PROGRAM "--set \"$MODELS\" --reuse pboth.h5", 0, "2 of its 4 runs are reused");
}

TEST(merging_repeated_shards_keeps_the_earlier_result)
{
	write_reading_program();
	expect("for loss in 1 2; do echo $loss >loss.txt; for i in 0 1; do " RUN_PROGRAM "--shard $i/2 -o p$i.h5; done; "
		   "$SYNOD merge p0.h5 p1.h5 -o pm.h5; done; cmp pm.h5.1 pfirst.h5",
		0, "saved as pm.h5.1");
}

TEST(a_run_whose_program_died_is_tried_again)
{
	write_program("[ \"$(wc -l <starts.log)\" != 2 ] || exit 1");
	expect(RUN_PROGRAM "-o p.h5", 1, "1 of 2 runs failed");
	expect(RUN_PROGRAM "-o p.h5 && " RUN_PROGRAM "-o p2.h5 && cmp p.h5 p2.h5", 0, NULL);
}

TEST(a_program_that_changes_during_its_sweep_gets_a_stored_warning)
{
	write_program("echo 1 >flag");
	expect(RUN_PROGRAM "-o p.h5", 0, "flag has changed during the sweep");
	expect("$SYNOD show p.h5 --notes", 0, "flag has changed during the sweep");
	expect("echo >flag && " RUN_PROGRAM "-o p.h5", 2, "a program changed during the sweep");
	expect(RUN_PROGRAM "--reuse p.h5", 0, "no run of p.h5 is reused, since a program changed");
	expect("for i in 0 1; do echo >flag; " RUN_PROGRAM "--shard $i/2 -o p$i.h5; done; "
		   "$SYNOD merge p0.h5 p1.h5 -o pm.h5 >merged.txt 2>&1 && grep 'not checked' merged.txt",
		0, NULL);
	expect("$SYNOD show pm.h5 --notes", 0, "flag has changed during the sweep");
}

TEST(a_sample_also_takes_late_runs)
{
	write_program("[ \"$(wc -l <starts.log)\" != 6 ] || exit 1");
	expect(RUN_PROGRAM "--set replications=6 -o p.h5", 1, "1 of 6 runs failed");
	expect("$SYNOD verify p.h5 --allow-external --sample 2", 1, "not reproduced");
}

TEST(a_decimal_comma_is_no_absolute_tolerance)
{
	write_scripts();
	expect("$SYNOD diff old.h5 old.h5 --tolerance 0,02", 2, "decimal comma");
	expect("$SYNOD diff old.h5 old.h5 --tolerance 0,0.02", 0, NULL);
}

TEST(two_uncommitted_builds_have_two_names)
{
	expect("git init -q tree && mkdir tree/cli && cp $SOURCE/cli/source_name.sh tree/cli && cd tree && echo 1 >a.c && "
		   "git add . && git -c user.name=a -c user.email=a@example.org commit -qm first && "
		   "for edit in : 'echo 2 >a.c' 'echo 3 >a.c' 'echo 1 >b.c' 'echo 1 >notes.md'; do "
		   "eval \"$edit\"; sh cli/source_name.sh; done | uniq | wc -l",
		0, "4\n");
}

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(a_checked_guess_keeps_the_runs)
{
	write_file("g.csv", "a,b,c,d,truth\n1.5,2,3,4,2\n2.5,3,4,6,3\n");
	write_file("g.yaml", "protocol: raft\nworkload: {kind: readings, data: g.csv}\n");
	expect(RUN "g.yaml --set workload.guessed=on --force -o all.h5 && " RUN "g.yaml -o all.h5" IS_FRESH("g.yaml"), 0,
		"1 of 1 runs are reused");
}

TEST(a_search_deletes_only_the_runs_of_another_search)
{
	write_file("search.yaml",
		REQUESTS "protocol: raft\nsweep: {network.latency: {from: 1 ms, to: 64 ms, step: 1 ms}}\n"
				 "search: {largest: network.latency, while: latency_mean_s < 30 ms}\n");
	expect(
		RUN "search.yaml --force -o all.h5 && " RUN "search.yaml --set replications=2 -o all.h5", 0, "runs are reused");
	expect(RUN "search.yaml --set replications=2 --set 'search.while=latency_mean_s < 200 ms' -o all.h5", 0,
		"only the earlier search needed are removed");
	expect(RUN "search.yaml --set replications=20 -o all.h5 && grep -v ^search search.yaml >whole.yaml && " RUN
			   "whole.yaml --set 'replications={min: 10, until: {kpi: latency_mean_s}}' -o all.h5",
		2, "would leave out");
	expect("grep -v ^search search.yaml >whole.yaml && " RUN "whole.yaml --force -o all.h5 && " RUN
		   "search.yaml -o all.h5",
		2, "--force");
}
