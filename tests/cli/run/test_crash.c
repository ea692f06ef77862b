/* A run that dies takes neither the finished ones nor the rest of the sweep with it. */
#include "program.h"

#include "base/poison.h"

static const char small[] = "validators: 4\n"
							"stop: {items: 20}\n"
							"network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}\n"
							"workload: requests\n"
							"replications: 4\n"
							"sweep: {protocol: [none, raft, pbft]}\n"
							"record: [transactions]\n";

#define DEATHS "PLANT=2=assert,5=segv,7=overrun,8=error "
#ifdef SIM_POISONS
#undef DEATHS
#define DEATHS "PLANT=2=assert,5=assert,7=assert,8=error "
#endif

TEST(verify_goes_on_too)
{
	expect("mkdir temporary; " DEATHS "$PLANTED run small.yaml -q -o died.h5", 1, NULL);
	expect(DEATHS "TMPDIR=temporary timeout 60 $PLANTED verify died.h5 -q && rmdir temporary", 0,
		"died.h5: reproduced, but 4 runs failed both times\n");
}

TEST(the_others_go_on)
{
	expect("$SYNOD run small.yaml -q -o whole.h5 && $SYNOD show whole.h5 --csv > whole.csv", 0, NULL);
	expect(DEATHS "$PLANTED run small.yaml -q -j 1 -o a.h5", 1,
		"synod: 4 of 12 runs failed and are excluded from all figures and means; the first is a run with protocol none (--run 2): "
		"assertion n_planted > 0 (tests/cli/planted.c:");
	expect("$SYNOD show a.h5", 0, "8 completed, 4 failed");
	expect("$SYNOD show a.h5 --csv | grep ',failed,' > failed.csv; grep -c 'run_one' failed.csv", 1, "0");
	expect("cut -d, -f1 failed.csv | tr '\\n' ' '", 0, "2 5 7 8 ");
	expect("grep '^8,' failed.csv", 0, ",failed,the data are not to be had,-1,-1,");
	/* The others are as they would have been. */
	expect("$SYNOD show a.h5 --csv | grep -v ',failed,' > others.csv; "
		   "grep -v '^[2578],' whole.csv | cmp - others.csv",
		0, NULL);
	/* On any number of threads, and gone on with, the same bytes. */
	expect(DEATHS "$PLANTED run small.yaml -q -j 2 -o b.h5; cmp a.h5 b.h5", 0, NULL);
	expect(DEATHS "$PLANTED run small.yaml -q -j 7 --force -o b.h5; cmp a.h5 b.h5", 0, NULL);
	expect(DEATHS "$PLANTED run small.yaml -q -o b.h5", 1, "already complete");
	assert_false(exists("b.h5.journal"));
	/* In a larger sweep they are tried again. */
	expect("$SYNOD run small.yaml -q -o more.h5 --set replications=5", 0, NULL);
	expect("$PLANTED run small.yaml -q -o b.h5 --set replications=5 && cmp b.h5 more.h5", 0, "8 of 15 runs are reused");
}

TEST(a_run_with_another_default_ends_neither_a_sweep_nor_the_other_trials)
{
	write_file("wait.yaml",
		"validators: 4\nprotocol: pbft\nstop: {items: 5}\nworkload: {kind: dimweight, quorum: n}\n"
		"faults: [{kind: crash, nodes: [3]}]\n");
	expect("PLANT_IN_VARIANTS=0=assert $PLANTED run wait.yaml -q", 0, "the default `workload.deadline` (2 s)");
	expect("PLANT_IN_VARIANTS=0=assert $PLANTED effect wait.yaml --defaults -q --strict >said", 1, NULL);
	expect("cat said", 0, "`workload.deadline` at 500 ms instead of 2 s:\n  run 0 crashed: assertion n_planted > 0");
	expect("grep -c '^`workload.deadline` at\\|^The study\\|^Not varied' said", 0, "4");
	expect("PLANT=0=assert $PLANTED effect wait.yaml --defaults -q", 1, "run 0 crashed with the scenario's own values");
}

TEST(each_assumption_may_crash)
{
	write_file("one.yaml",
		"validators: 4\nprotocol: pbft\nstop: {items: 5}\nworkload: requests\nclaims: [{says: Safe., that: unsafe = 0}]\n");
	expect("PLANT_IN_VARIANTS=0=assert $PLANTED effect one.yaml --assumptions -q --strict >said", 1, NULL);
	expect("cat said", 0, "On servers (--set node.like=server):\n  run 0 crashed: assertion n_planted > 0");
	expect("grep -c 'run 0 crashed' said", 0, "5");
	expect("grep -c '^Not tested: an attack of size zero\\|^No conclusion fails' said", 0, "1");
	expect("PLANT_IN_VARIANTS=0=error $PLANTED effect one.yaml --assumptions -q", 0,
		"(--set node.like=server):\n  failed: 1 of 1 runs");
}

TEST(without_a_result_file_as_well)
{
	expect(
		DEATHS "$PLANTED run small.yaml -q -j 2", 1, "(--run 2) failed: assertion n_planted > 0 (tests/cli/planted.c:");
	/* The means of a point without deaths are the same. */
	expect("$SYNOD run small.yaml -q --json | grep 'raft' > a.txt; test -s a.txt; "
		   "PLANT=0=assert $PLANTED run small.yaml -q -j 2 --json | grep 'raft' | cmp - a.txt",
		0, NULL);
	expect("PLANT=0=assert $PLANTED run small.yaml -q -j 2 > some.txt; cat some.txt", 0, "3 completed, 1 failed");
	expect("grep -c 'note:' some.txt", 1, "0");
}

TEST(a_scenario_on_standard_input_is_read_again)
{
	expect("cat small.yaml | PLANT=0=assert,5=assert $PLANTED run - -q -j 1", 1, "2 of 12 runs failed");
}

TEST(they_are_left_out)
{
	expect("PLANT=2=assert $PLANTED run small.yaml -q -o s.h5", 1, "1 of 12 runs failed");
	expect("$SYNOD stats s.h5 --kpi messages --by protocol", 0, "Of 12 runs, 1 failed (left out)");
	expect("$SYNOD stats s.h5 --kpi messages --by protocol --csv | grep -c -- '-1,'", 1, "0");
	expect("$SYNOD plot s.h5 --kind box --kpi decided -o f && cut -s -d \\' -f 2 f/box-decided.gp | tr '\\n' ' '", 0,
		"1 failed (left out)");
}

/* The last events before a crash explain it. */
TEST(a_trace_keeps_what_it_has)
{
	expect("(PLANT=0=assert $PLANTED trace small.yaml -o t.txt); ls t.txt*", 0, "t.txt\n");
	assert_false(exists("t.txt.partial"));
	expect(
		"timeout -s INT 0.3 $SYNOD trace small.yaml --set stop.time=1000000s --set stop.items=10000000 -o i.txt; ls i.txt*",
		2, "");
}

/* What is not a run's own doing is the program's end, as it was. */
TEST(other_ends_stay)
{
	write_file("long.yaml",
		"validators: 7\nprotocol: pbft\nstop: {time: 100000 s}\nreplications: 4\n"
		"workload: {kind: requests, arrivals: {kind: poisson, rate: 100 /s}}\n");
	pid_t pid = start("exec $SYNOD run long.yaml -q -j 1");
	usleep(200000);
	kill(pid, SIGABRT);
	struct output output = finish(pid);
	assert_int_equal(output.status, -SIGABRT);
	output_free(&output);
}

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("small.yaml", small);
	return status;
}

ALL_TESTS_WITH(prepare, remove_folder);
