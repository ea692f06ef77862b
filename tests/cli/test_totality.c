/* Validators that stay behind, stalls with different causes, and violations in runs that go on. */
#include "printed_notes.h"
#include "program.h"

/* Validator 0 orders the requests. With `resends`, each entry carries all earlier ones. */
static int setup(void **state)
{
	make_folder(state);
	write_file("lead.lua",
		"tolerates, clients = 'n > 2f', 'first'\n"
		"local resends = parameter('resends', false, 'an entry carries the whole log')\n"
		"local promises = parameter('promises', false, 'it declares totality')\n"
		"declare('promises totality if promises = on')\n"
		"local entries, known = {}, {}\n"
		"function request(transaction)\n"
		"  if self ~= 0 or known[transaction] then return end\n"
		"  entries[#entries + 1], known[transaction] = transaction, true\n"
		"  broadcast('entries', resends and entries or {[#entries] = transaction})\n"
		"end\n"
		"function message.entries(from, some)\n"
		"  for instance, transaction in pairs(some) do commit(instance, transaction) end\n"
		"end\n");
	write_file("lead.yaml",
		"validators: 3\nprotocol: lead.lua\nworkload: {kind: kv, clients: 1}\nstop: {items: 5}\n"
		"faults: [{kind: isolate, nodes: [1], from: 60 ms, until: 1 s}]\n");
	return 0;
}

#define RUN "$SYNOD run lead.yaml "
#define EXPLORE "$SYNOD explore lead.yaml -q -j 1 --runs 40 "

TEST(a_run_names_the_validator)
{
	expect(RUN, 0, "note: all 5 items accepted; validator 1 stays behind: it has executed 2 of 5 instances");
	expect(RUN "--strict", 1, "completed");
	expect(RUN "--set protocol.promises=on", 0, "stalled; the first is run 0: totality broken: validator 1");
	expect(RUN "--set promises.totality=on -o r.h5 >/dev/null; $SYNOD show r.h5 --csv --table violations", 0,
		",totality,1 1,3,");
}

/* The missing entry is still on its way when the run ends. The script ignores it then, as it is late. */
TEST(traces_and_stories_show_the_continued_run)
{
	expect(
		"sed 's/ do commit(/ do if now() < 2 or self ~= 1 or instance > 1 then commit(/; s/transaction) end$/& end/' "
		"lead.lua > deaf.lua",
		0, NULL);
#define LATE \
	"lead.yaml --set 'faults=[{kind: rule, message: entries, to_nodes: [1], action: delay, delay: 3 s, until: 60 ms}]' " \
	"--set 'stop={time: 200 ms}' "
	expect("$SYNOD trace " LATE "--set protocol=deaf.lua | sed -n '/verdict *open: /,$p' | grep ' v1 '", 0,
		"receive    entries from v0: some {1: 0}");
	expect("$SYNOD trace " LATE
		   "--set protocol=deaf.lua --set promises.totality=on | grep -v '^#' | sort -c -s -n -k 1,1",
		0, NULL);
	expect("$SYNOD trace " LATE "| grep -c verdict", 0, "1\n");
	expect(EXPLORE "--strict --first -o continued >/dev/null; cat continued/totality.yaml", 0,
		"the run continues with further requests");
}

/* Only validator 1 lags. Validator 0 goes on, and validator 2 stops exactly at the instance that validator 1 lacks.
 * analysis/traces/trace_story.c leaves out what both of them repeat. */
TEST(a_story_tells_only_the_first_further_request_of_those_that_do_not_lag)
{
	write_file("stops.lua",
		"tolerates, clients = 'n > 2f', 'first'\n"
		"function request(transaction) if self == 0 then broadcast('entry', transaction + 1) end end\n"
		"function message.entry(from, number)\n"
		"  if self == 0 or (self == 2 and number == 1) then commit(number, number - 1) end\n"
		"  if self == 2 then send(1, 'seen', number) end\n"
		"end\n"
		"function message.seen(from, number) end\n");
	expect(EXPLORE "--set protocol=stops.lua --set stop.items=1 --strict --first -o told >/dev/null; "
				   "echo told: $(sed -n 's/.* sent  *\\([a-z]*\\) .*: number/\\1/p' told/totality.yaml)",
		0, "told: entry 1 seen 1 entry 2 seen 2\n");
}

TEST(catching_up_with_the_next_request_is_correct)
{
	expect(RUN "--strict --set protocol.resends=on --set protocol.promises=on --kpi decided", 0, "completed        5");
}

TEST(a_validator_without_a_connection_is_not_judged)
{
	expect(RUN "--strict --set protocol.promises=on --set faults.0.until=off", 0, "completed");
}

TEST(a_slow_validator_is_not_behind)
{
	expect(RUN "--strict --set protocol=pbft --set validators=4 "
			   "--set 'faults=[{kind: rule, to_nodes: [3], action: delay, delay: 300 s}]'",
		0, "the validator may merely be slow");
	expect(RUN "--strict --set protocol.promises=on --set 'faults=[{kind: slow-node, nodes: [1], delay: 200 s}]'", 0,
		"the validator may merely be slow");
}

TEST(a_validator_may_fetch_one_entry_with_each_request)
{
	write_file("fetch.lua",
		"tolerates, clients = 'n > 2f', 'first'\nlocal entries, known, have = {}, {}, 0\n"
		"function request(transaction)\n"
		"  if self ~= 0 or known[transaction] then return end\n"
		"  entries[#entries + 1], known[transaction] = transaction, true\n"
		"  broadcast('entry', #entries, transaction)\n"
		"end\n"
		"function message.entry(from, instance, transaction)\n"
		"  if instance > have + 1 then send(0, 'fetch', have + 1) end\n"
		"  if instance == have + 1 then have = instance commit(instance, transaction) end\n"
		"end\n"
		"function message.fetch(from, instance) send(from, 'entry', instance, entries[instance]) end\n");
	expect(RUN "--strict --set protocol=fetch.lua --set stop.items=40", 0, "the validator may merely be slow");
}

TEST(restarted_validators_and_runs_by_time_are_judged)
{
	expect(RUN "--strict --set 'faults=[{kind: crash, nodes: [1, 2], from: 35 ms, until: 55 ms}]'", 1,
		"2 validators are behind");
	expect(RUN "--strict --set 'stop={time: 5 s}'", 1, "validator 1 stays behind");
	expect(RUN "--strict --set 'stop={time: 5 s}' --set protocol.resends=on --set faults.0.until='4999 ms'", 0,
		"completed");
}

TEST(the_search_notes_it_or_counts_it)
{
	expect(EXPLORE "-o noted", 0, "This is not a violation");
	expect("$SYNOD run noted/totality.yaml --strict", 1, "stays behind");
	expect(EXPLORE "--first --strict", 1, "breaks totality");
	expect(EXPLORE "--first --set protocol.promises=on", 1, "breaks totality");
	expect(EXPLORE "--set protocol.promises=on --set protocol.resends=on", 0, "Nothing was found");
}

/* The script is stopped by a lost message, and also by a restart, which ends its timer. */
TEST(one_stall_does_not_hide_another)
{
	write_file("two.lua",
		"tolerates, clients = 'f = 0', 'first'\nlocal last, known = 0, {}\n"
		"function request(transaction)\n"
		"  if self == 0 and not known[transaction] then known[transaction] = true send(1, 'ask', transaction) end\n"
		"end\n"
		"function message.ask(from, transaction) send(0, 'answer', transaction) end\n"
		"function message.answer(from, transaction) set_timer('wait', 0.5, transaction) end\n"
		"function timer.wait(transaction) last = last + 1 broadcast('decide', last, transaction) end\n"
		"function message.decide(from, instance, transaction) commit(instance, transaction) end\n");
	expect(
		"$SYNOD explore lead.yaml -q -j 1 --runs 200 --set protocol=two.lua -o two > said.txt; test -f two/progress-2.yaml && "
		"grep -q 'stalls with a restart' said.txt && grep -q 'stalls with disturbed messages' said.txt",
		0, NULL);
	expect(EXPLORE "--set protocol=two.lua --set promises.progress=off", 0, "Nothing was found");
}

TEST(learners_do_not_let_more_voters_stay_down)
{
	expect(EXPLORE "--set validators=5 --set 'protocol={kind: raft, learners: [3, 4]}'", 0, "All faults end");
}

TEST(a_violation_is_printed_while_its_run_goes_on)
{
	write_file("split.lua",
		"function request(transaction) commit(1, self == 1 and transaction or nil) set_timer('tick', 1) end\n"
		"function timer.tick() set_timer('tick', 1) end\n");
	expect(RUN
		"--set protocol=split.lua --set liveness_bound=off --set 'stop={time: 1e8 s}' 2> said.txt & "
		"until grep -q 'run 0 is unsafe: agreement broken at 0.01 s.*goes on' said.txt; do kill -0 $! || exit 1; sleep 0.1; done; "
		"kill $!",
		0, NULL);
}

TEST(scripts_can_tell_invented_transactions)
{
	write_file("known.lua",
		"function request(transaction)\n"
		"  assert(submitted(transaction) and submitted{transaction} and submitted{})\n"
		"  assert(not (submitted(99) or submitted{transaction, 99} or submitted(-1) or submitted('0') or submitted(nil)))\n"
		"  commit(transaction + 1, transaction)\n"
		"end\n");
	expect(RUN "--strict --set protocol=known.lua", 0, "completed");
	write_file("own.lua",
		"function request(transaction) submitted = (submitted or 0) + 1 commit(transaction + 1, transaction) end\n");
	expect(RUN "--strict --set protocol=own.lua", 0, "completed");
}

/* Validator 2 lacks a block, and reports to the crashed validator whenever the reports of the others arrive. */
TEST(reports_to_a_crashed_validator_do_not_keep_a_graph_from_catching_up)
{
	write_file("resting.yaml",
		"validators: 6\n"
		"protocol: {kind: bullshark}\n"
		"network: {latency: {kind: constant, value: 1 ms}}\n"
		"workload: {kind: kv, clients: 4, conflict: 1}\n"
		"stop: {items: 9}\n"
		"seed: 1\n"
		"faults:\n"
		"  - {kind: rule, from_nodes: [3], to_nodes: [5], action: replace, until: 70 ms}\n"
		"  - {kind: crash, nodes: [3], from: 80 ms}\n"
		"  - {kind: rule, view: 3, from_nodes: [2], action: drop, until: 20 ms}\n"
		"  - {kind: rule, message: request, instance: 5, action: drop, until: 200 ms}\n"
		"  - {kind: rule, view: 6, action: drop, until: 50 ms}\n"
		"  - {kind: rule, message: blocks, to_nodes: [2], action: drop, until: 200 ms}\n"
		"  - {kind: rule, message: certificate, to_nodes: [4], action: drop, until: 200 ms}\n"
		"  - {kind: rule, message: certificate, view: 10, from_nodes: [4], action: drop, until: 200 ms}\n");
	expect("$SYNOD run resting.yaml --strict", 0, "completed");
}

ALL_TESTS_WITH(setup, remove_folder);

/* The run ends by time while validator 2 is cut off. Of 20 s, it has missed the last 12 s or the last 0.3 s. */
TEST(a_validator_far_behind_gets_a_note)
{
	write_file("far.yaml",
		"validators: 4\nstop: {time: 20 s}\nworkload: {kind: kv, clients: 2, arrivals: {kind: regular, rate: 10 /s}}\n"
		"faults: [{kind: isolate, nodes: [2], from: 8 s}]\n");
	expect(
		"for p in raft pbft tendermint eventual '{kind: authority, interval: 50 ms}'; do "
		"$SYNOD run far.yaml --set \"protocol=$p\"; done | grep -Ec 'validator 2 is running and honest, but is (at least )?1[12]'",
		0, "5\n");
	expect("$SYNOD run far.yaml --set protocol=raft", 0, "it has executed 78 of 199 instances");
	expect_not_noted("$SYNOD run far.yaml --set protocol=raft --set faults.0.from=19.7s", "far-behind");
	expect_not_noted("$SYNOD run far.yaml --set protocol=raft --set faults.0.kind=crash", "far-behind");
	expect("$SYNOD run far.yaml --set protocol=authority --set validators=6 --set stop.time=200s "
		   "--set workload.arrivals.rate=0.2/s",
		0, "validator 2 is running and honest"); /* its lag is less than ten of these long latencies */
}
