/* synod/glue.h, and the search of modules that abort or do not repeat. */
#include "printed_notes.h"
#include "program.h"

#include "base/poison.h"

#define RUN "$SYNOD run --module $GLUED glued.yaml -q "
#define TRACE "$SYNOD trace --module $GLUED glued.yaml "
#define EXPLORE "$SYNOD explore --module $GLUED glued.yaml -j 1 --runs 50 --first "
#define CRASH "--set 'faults=[{kind: crash, nodes: [0], from: 70 ms, until: 90 ms}]' "
#define DISK(fault, from) \
	"--set 'faults=[{kind: crash, nodes: [0], from: " from ", until: 90 ms}, {kind: disk, nodes: [0], " fault "}]' "
#define STEPPED "--set protocol.kind=stepped --set validators=5 "
#define FAULTS(list) "--set 'faults=[" list "]' "
#define TRANSFER "{kind: step, action: transfer, node: [0], to: 1, at: 20 ms}"
#define CHANGE "{kind: step, action: change-membership, node: [0], members: [0, 1, 2], at: 1 ms}"

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("glued.yaml",
		"validators: 3\nprotocol: {kind: glued, write_delay: 5 ms}\nnetwork: {latency: 10 ms}\n"
		"workload: {kind: kv, clients: 1}\nstop: {items: 6}\n");
	return status;
}

TEST(a_sync_takes_its_time)
{
	expect(RUN "--kpi latency_mean_s | tr -s ' '", 0, "\ncompleted 25\n");
	expect(TRACE "| grep -m 1 'v2 .* committed  instance 1,'", 0, " 25.000000 ");
	/* A blocking sync holds back the messages, here the log. */
	expect(TRACE "--set protocol.sync=blocks | grep -m 1 'v1 .* committed'", 0, " 25.000000 ");
	expect(TRACE "--set protocol.sync=never | grep -m 1 'v1 .* committed'", 0, " 20.000000 ");
}

TEST(a_crash_loses_what_is_not_synced)
{
	expect(RUN CRASH, 0, "completed");
	expect(RUN CRASH "--set protocol.sync=blocks", 0, "completed");
	expect(RUN CRASH "--set protocol.sync=never", 0, "agreement broken");
	expect(RUN DISK("cache: 1 s", "70 ms") "--set protocol.sync=blocks", 0, "agreement broken");
	expect(RUN DISK("wipe: on", "70 ms"), 0, "agreement broken");
	/* The first write lasts from 10 to 15 ms, and the flaw shows only if its record survives. */
	expect(RUN DISK("unsynced: lost, cache: 1 ns", "12 ms") "--set protocol.flaw=abort", 0, "completed");
	expect(RUN DISK("unsynced: torn", "12 ms") "--set protocol.flaw=abort --set replications=12", 1, " completed, ");
}

/* The requests arrive at 10 ms, and the device then completes a sync every 5 ms. In the order of the calls, each entry would be
 * safe before it is applied. */
TEST(a_sync_may_overtake_one_of_another_file)
{
	expect(RUN "--set protocol.sync=other --set workload.clients=3 --set replications=12", 0, "completed");
	expect(RUN "--set protocol.sync=other --set workload.clients=3 --set replications=12 "
			   "--set 'faults=[{kind: crash, nodes: [0], from: 27 ms, until: 90 ms}]'",
		0, "of 12 runs are unsafe");
}

TEST(entries_are_compared_when_they_are_applied_again)
{
	expect(RUN CRASH "--set protocol.flaw=reversed", 0, "agreement broken at 0.09 s");
}

TEST(the_search_finds_only_the_missing_sync)
{
	expect(EXPLORE, 0, "Nothing was found");
	expect(EXPLORE "--set protocol.sync=never", 1, "breaks agreement");
}

TEST(an_abort_is_a_finding)
{
	expect(EXPLORE "--set protocol.flaw=assert -o found", 1, "breaks execution: a module has aborted at ");
	expect("cat found/execution.yaml", 0, "# Each of its faults");
	expect(
		"$SYNOD run --module $GLUED found/execution.yaml", 1, "s: assertion flaw != FLAW_ASSERT (tests/cli/glued.c:");
	expect(RUN CRASH "--set protocol.flaw=abort --set replications=3 -j 2", 1, "at 0.09 s: a call of abort()");
#ifndef SIM_POISONS /* the sanitizer reports it */
	expect(RUN CRASH "--set protocol.flaw=null-pointer --set replications=3 -j 1", 1, "at 0.09 s: a null pointer");
#endif
}

TEST(one_failure_does_not_hide_another)
{
	expect("$SYNOD explore --module $GLUED glued.yaml -j 1 --runs 50 --set protocol.flaw=two >two; "
		   "grep -c 'breaks execution' two",
		0, "2\n");
}

TEST(runs_that_differ_are_not_searched)
{
	expect(EXPLORE "--set protocol.flaw=clock", 2, "its runs do not repeat");
	expect(EXPLORE "--set protocol.flaw=clock 2>&1 | grep -c 'v0 .* send .* log'", 0, "2\n");
}

TEST(a_finding_that_does_not_repeat_says_so)
{
	expect(EXPLORE "--set protocol.flaw=rare -o rare >said; cat said", 0, "This run is not reproducible");
	expect("tail -n 1 said", 0, " rare/execution.yaml: its schedule\n");
	expect("ls rare/execution.yaml", 0, NULL);
}

TEST(a_step_reaches_the_hook)
{
	expect(TRACE STEPPED FAULTS(TRANSFER) "| grep 'v0 .*the hook takes a step'", 0, " 20.000000 ");
	expect(TRACE STEPPED FAULTS(TRANSFER) "| grep 'v0 .*led by v1'", 0, " 20.000000 ");
	expect(TRACE STEPPED FAULTS(TRANSFER) "| grep '^ *20[.]0* .* \\(reason\\|fault\\) ' >said", 0, NULL);
	expect_words("tr -s ' ' <said", "# v0 # fault step: transfer # v0 # reason the hook takes a step");
	expect(TRACE STEPPED FAULTS("{kind: step, action: transfer, node: [2], at: 20 ms}"), 0, "can't transfer now");
}

TEST(the_search_changes_the_members)
{
	expect(EXPLORE STEPPED "--set protocol.flaw=alone -o alone", 1, "breaks execution");
	expect("cat alone/execution.yaml", 0, "change-membership");
}

TEST(a_missing_hook_is_named)
{
	expect(RUN FAULTS(TRANSFER), 2, "does not offer this action: handle it in the hook `step` of `struct glue`");
	expect(RUN FAULTS(CHANGE) "2>&1 | grep -c 'faults.0'", 0, "1\n");
	expect(RUN STEPPED FAULTS("{kind: step, action: campaign, node: [0], at: 1 ms}"), 2, "name it in GLUE_STEPS");
	expect(RUN FAULTS("{kind: step, action: restart, node: [1], at: 1 ms}"), 0, "completed");
	expect(RUN STEPPED FAULTS(TRANSFER) "--set protocol.flaw=no-step", 1, "needs the hook `step`");
	expect(RUN STEPPED "--set protocol.flaw=no-part", 1, "needs the hook `part`");
}

/* Of five validators, 0, 1 and 2 remain voters. */
TEST(a_majority_of_the_voters_is_a_quorum)
{
	expect(RUN STEPPED FAULTS("{kind: crash, nodes: [2, 3, 4], from: 30 ms}"), 0, "only 2 of 5 validators are live");
	/* The transfer follows the change, so only the hook `part` knows the voters. */
	expect(RUN STEPPED
		"--set protocol.tick=5ms " FAULTS(CHANGE ", " TRANSFER ", {kind: crash, nodes: [2, 3, 4], from: 30 ms}"),
		0, "completed");
	expect(RUN STEPPED "--set protocol.tick=5ms " FAULTS(CHANGE ", {kind: crash, nodes: [1, 2, 3], from: 30 ms}"), 0,
		"no quorum of members");
	/* The change is still under way. */
	expect(RUN STEPPED "--set protocol.tick=1s " FAULTS(CHANGE ", {kind: crash, nodes: [2, 3, 4], from: 2 ms}"), 0,
		"completed");
}

ALL_TESTS_WITH(prepare, remove_folder);
