/* synod explore: what its schedules contain, how it judges progress, and the faults that its findings use. */
#include "printed_notes.h"
#include "program.h"

/* Validator 0 decides when `needed` others have answered. With `again: off`, it only pings after a loss. */
static void write_counting_protocol(void)
{
	write_file("counts.lua",
		"local needed = parameter('needed', 2, 'answers')\n"
		"local again = parameter('again', true, 'repeats')\n"
		"local tick = parameter('tick', '100 ms', 'interval')\n"
		"local order, answers = {}, {}\n"
		"function start() if self == 0 then set_timer('tick', tick) end end\n"
		"restart = start\n"
		"local function enough(i) local k = 0 for _ in pairs(answers[i]) do k = k + 1 end return k >= needed end\n"
		"function timer.tick()\n"
		"  set_timer('tick', tick)\n"
		"  if not again then return send(1, 'ping') end\n"
		"  for i, t in ipairs(order) do multicast(enough(i) and 'decide' or 'ask', i, t) end\n"
		"end\n"
		"function request(t)\n"
		"  if self ~= 0 then return end\n"
		"  for _, known in ipairs(order) do if known == t then return end end\n"
		"  order[#order + 1] = t; answers[#order] = {}; multicast('ask', #order, t)\n"
		"end\n"
		"function message.ping(from) end\n"
		"function message.ask(from, instance, transaction) send(from, 'answer', instance) end\n"
		"function message.answer(from, instance)\n"
		"  local had = enough(instance)\n"
		"  answers[instance][from] = true\n"
		"  if enough(instance) and not had then multicast('decide', instance, order[instance]) end\n"
		"  if enough(instance) then commit(instance, order[instance]) end\n"
		"end\n"
		"function message.decide(from, instance, transaction) commit(instance, transaction) end\n");
	write_file("counts.yaml",
		"validators: 3\nprotocol: {kind: lua, file: counts.lua}\nnetwork: {latency: 10 ms}\n"
		"workload: {kind: requests, clients: 1}\nstop: {items: 3}\n");
}

TEST(a_validator_stays_down)
{
	write_counting_protocol();
	expect("$SYNOD explore counts.yaml --runs 100 --first -j 1 -o down", 1, "schedules of counts.lua");
	expect("grep -c 'until' down/progress.yaml; grep -c '^  - .*crash' down/progress.yaml", 0, "0\n1\n");
	expect("$SYNOD run down/progress.yaml", 0, "stalled");
}

/* The first limit of events is too low for these runs. */
TEST(a_protocol_that_only_pings_has_stalled)
{
	write_counting_protocol();
	expect("$SYNOD explore counts.yaml --runs 16 --first -j 1 --set protocol.again=off --set protocol.tick=1ms "
		   "--set liveness_bound=40s",
		1, "breaks progress");
}

/* Validator 0 always has something to do, and commits nothing after its restart. */
TEST(undecided_runs_are_named)
{
	write_counting_protocol();
	expect("$SYNOD explore counts.yaml --runs 4 -j 1 --set protocol.again=off --set protocol.needed=1 "
		   "--set protocol.tick=1ms --set liveness_bound=10h >out.txt",
		1, NULL);
	expect("cat out.txt", 0, "undecided: the protocol may have stopped");
	expect_words("sed '1,/^Each schedule/d' out.txt",
		"The limit of events left # runs (#, #) undecided: the protocol may have stopped. The same command with "
		"`--show #` prints the first schedule; run it with a higher `stop.events`.");
}

/* Validator 1 proposes again in instance 30, after many harmless reasons. */
TEST(a_story_tells_the_reasons_for_the_disputed_instance)
{
	write_file("late.lua",
		"tolerates = 'f = 0'\nlocal restarted\nfunction restart() restarted = true end\n"
		"function request(t)\n"
		"  log('request ' .. t .. ' -> commit')\n"
		"  if t == 29 and self == 0 then propose(30, t) end\n"
		"  if t == 29 and restarted then log('has restarted -> skip'); propose(30); return commit(30) end\n"
		"  for old = 0, t do commit(old + 1, old) end\n"
		"end\n");
	write_file("late.yaml",
		"validators: 2\nprotocol: late.lua\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 30}\n");
	expect("$SYNOD explore late.yaml --runs 500 --first -j 1 -o late", 1, "agreement broke");
	expect("cat late/agreement.yaml", 0, "reason    has restarted -> skip");
	expect("cat late/agreement.yaml", 0, "proposed  instance 30, view 0: no transactions");
	expect("test $(grep -c '^#  *[0-9].*[0-9]  v' late/agreement.yaml) -le 17", 0, NULL);
}

/* The same batch is proposed, for the same reason, in each of 30 views. */
TEST(a_story_tells_the_last_of_many_equal_views)
{
	write_file("views.lua",
		"tolerates = 'f = 0'\nlocal restarted\nfunction restart() restarted = true end\n"
		"function request(t)\n"
		"  if not restarted then return commit(1, t) end\n"
		"  for view = 1, 30 do enter(view, 0); log('a new view -> propose'); propose(1) end\n"
		"  commit(1)\n"
		"end\n");
	write_file("views.yaml",
		"validators: 2\nprotocol: views.lua\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 1}\n");
	expect("$SYNOD explore views.yaml --runs 500 --first -j 1 >out.txt", 1, NULL);
	expect("cat out.txt", 0, " 30  reason    a new view -> propose");
	expect("cat out.txt", 0, "committed instance 1, while in view 30: no transactions");
	expect("grep -c ' proposed ' out.txt", 0, "12\n");
	expect("grep -c ' fault .*restart' out.txt", 0, "1\n");
}

/* Validators 0 and 2 commit 10 ms apart. Validator 1 commits another batch if every status is lost. */
TEST(a_finding_shows_what_led_to_two_commits)
{
	write_file("status.lua",
		"tolerates = 'f = 0'\n"
		"local told, asked\n"
		"function request(t)\n"
		"  if self == 0 then commit(1); send(2, 'decide') end\n"
		"  if not asked then set_timer('report', 0.05 - self / 1000); set_timer('decide', 20, t) end\n"
		"  asked = true\n"
		"end\n"
		"function message.decide(from) commit(1) end\n"
		"function message.status(from, sender, lock) told = true end\n"
		"function timer.report()\n"
		"  for i = 1, 30 do log('reason ' .. i) end\n"
		"  if self ~= 1 then send(1, 'status', self, 1234567890123456789) end\n"
		"end\n"
		"function timer.decide(t) commit(1, self == 1 and not told and t or nil); commit(2, t) end\n");
	write_file("status.yaml",
		"validators: 6\nprotocol: status.lua\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 1}\n");
	expect("$SYNOD explore status.yaml --runs 500 --first -j 1 -o status", 1, "agreement broke");
	expect("tr -s ' ' <status/agreement.yaml", 0, " 10.000 20.000 v0,v2 0 committed");
	expect("cat status/agreement.yaml", 0, "lock 123456...\n");
	expect("grep ' lost ' status/agreement.yaml", 0, "sender 0,");
	expect("sed -n '/^# conflicting commit/,$p' status/agreement.dat | grep -c '^[-0-9]'", 0, "2\n");
}

/* The liar withholds twenty kinds of messages, and then sends one that fails. */
TEST(withheld_messages_leave_room_for_reasons)
{
	write_file("silent.lua",
		"tolerates = 'n > 3f'\n"
		"for i = 1, 20 do message['kind' .. i] = function(from) end end\n"
		"function message.hush(from) for i = 1, 8 do log('reason ' .. i) end error('hushed') end\n"
		"function message.last(from) end\n"
		"function request(t) for i = 1, 20 do send((self + 1) % n, 'kind' .. i) end send((self + 1) % n, 'last') commit(1, t) end\n"
		"lie(function(to, name) if name == 'last' then send(to, 'hush') end return false end)\n");
	write_file("silent.yaml", "validators: 4\nprotocol: silent.lua\nworkload: requests\nstop: {items: 1}\n");
	expect("$SYNOD explore silent.yaml --runs 500 --first -j 1", 1, "reason    reason 8");
}

/* The failing message is one of many, and no fault touches it. */
TEST(the_story_of_a_failure_ends_with_its_event)
{
	write_file("fails.lua",
		"tolerates = 'f = 0'\nlocal restarted\nfunction restart() restarted = true end\n"
		"function message.count(from, number) assert(number ~= 77 or not restarted) end\n"
		"function request(t) for i = 1, self == 0 and 99 or 0 do send(1, 'count', i) end commit(1, t) end\n");
	write_file("fails.yaml", "validators: 2\nprotocol: fails.lua\nworkload: requests\nstop: {items: 1}\n");
	expect("$SYNOD explore fails.yaml --runs 500 --first -j 1", 1, "v1 receives count from v0: number 77\n");
}

/* A restarted validator takes part in no second instance, and all are needed. */
TEST(the_story_of_a_stall_ends_with_the_stuck_validators)
{
	write_file("sulks.lua",
		"tolerates = 'f = 0'\nlocal restarted\nfunction restart() restarted = true end\n"
		"function request(t)\n"
		"  if t > 0 and restarted then return log('has restarted -> refuse') end\n"
		"  for old = 0, t do commit(old + 1, old) end\n"
		"end\n");
	write_file("sulks.yaml", "validators: 1\nprotocol: sulks.lua\nworkload: requests\nstop: {items: 2}\n");
	expect("$SYNOD explore sulks.yaml --runs 500 --first -j 1 >out.txt", 1, NULL);
	expect("cat out.txt", 0, "v0 is stuck at instance 2, in view 0. Last commit: instance 1. Last reason, at ");
	expect("grep stuck out.txt", 0, " ms: has restarted -> refuse\n");
}

/* Validator 0 logs 200 other reasons, and relays a value that it has changed long before the two commits. */
TEST(a_story_tells_rare_reasons_and_the_causes_of_a_commit)
{
	write_file("relay.lua",
		"tolerates = 'f = 0'\nlocal restarted, asked\n"
		"function request(t) if self == 0 and not asked then asked = true; set_timer('tick', 0.01, t, 1) end end\n"
		"function restart() restarted, asked = true, false end\n"
		"function timer.tick(t, i)\n"
		"  log(i == 50 and restarted and 'once' or 'tick ' .. i)\n"
		"  send(1, 'noise', i)\n"
		"  if i < 200 then return set_timer('tick', 0.001, t, i + 1) end\n"
		"  commit(1, t); send(1, 'relay', t, restarted and 1 or 0)\n"
		"end\n"
		"function message.noise(from, number) end\n"
		"function message.relay(from, t, skips) send(0, 'ask', t, skips) end\n"
		"function message.ask(from, t, skips) send(1, 'decide', t, skips) end\n"
		"function message.decide(from, t, skips) commit(1, skips == 0 and t or nil) end\n");
	write_file("relay.yaml", "validators: 2\nprotocol: relay.lua\nworkload: requests\nstop: {items: 1}\n");
	expect("$SYNOD explore relay.yaml --runs 100 -j 1 -o relay", 1, "agreement broke");
	expect("cat relay/agreement.yaml", 0, "reason    once\n");
	expect("grep -o 'sent  *[a-z]* to v.: t 0, skips 1' relay/agreement.yaml | awk '{printf \"%s \", $2}'", 0,
		"relay ask decide ");
}

/* A finding of the search: only validator 2 commits, and it restarts before it sends another message. */
TEST(a_finalization_outlasts_a_restart)
{
	write_file("alone.yaml",
		"validators: 4\nprotocol: simplex\nnetwork: {latency: 10 ms}\nworkload: {kind: requests, clients: 1}\n"
		"stop: {items: 1}\nfaults:\n  - {kind: crash, nodes: [1]}\n"
		"  - {kind: slow-disk, delay: {kind: exponential, mean: 100 ms}, nodes: [2], until: 4 s}\n"
		"  - {kind: rule, message: finalize, from_nodes: [2], action: drop, until: 8 s}\n"
		"  - {kind: step, at: 3 s, action: restart, node: [2]}\n");
	expect("$SYNOD run alone.yaml", 0, "completed");
}

TEST(a_known_limit_is_no_finding)
{
	write_file("chained.yaml",
		"validators: 4\nprotocol: chained-hotstuff\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 3}\n");
	expect("$SYNOD explore chained.yaml --runs 60 -j 1 >out.txt && cat out.txt", 0, "four honest leaders in a row");
	expect("cat out.txt", 0, "Each schedule has 4 validators and");
	expect("cat out.txt", 0, "7 of the 3645 cases");
	expect("cat out.txt", 0, "Nothing was found: no invariant was violated. Other");
}

TEST(a_finding_is_written_before_the_search_ends)
{
	write_file("few.yaml",
		"validators: 4\nprotocol: {kind: pbft, quorum: 1}\nnetwork: {latency: 10 ms}\n"
		"workload: {kind: requests, clients: 2}\nstop: {items: 4}\n");
	expect("$SYNOD explore few.yaml --for 1h -j 1 -o early >out.txt & pid=$!\n"
		   "while ! ls early/*.yaml >/dev/null 2>&1 && kill -0 $pid; do sleep 0.02; done; kill -INT $pid; wait $pid",
		1, NULL);
	expect("cat out.txt", 0, "the same search gives the same result");
	expect("$SYNOD run \"$(ls early/*.yaml | head -n 1)\"", 0, "unsafe");
}

static void write_pbft(const char *more)
{
	char text[600];
	snprintf(text, sizeof(text),
		"validators: 4\nprotocol: pbft\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 3}\n%s\n", more);
	write_file("p.yaml", text);
}

/* Backups send their first prepare at 20 ms. */
TEST(a_crash_follows_a_message)
{
	write_pbft("faults: [{kind: rule, message: prepare, from_nodes: [2], action: restart}]");
	expect("$SYNOD trace p.yaml --kind fault | awk '$2 == \"v2\" {print $1, $5}'", 0,
		"20.000000 crash\n20.000000 restart\n");
	write_pbft("faults: [{kind: rule, message: commit, instance: 2, from_nodes: [3], action: crash, until: 100 ms}]");
	expect("$SYNOD trace p.yaml --kind fault | awk '$2 == \"v3\" {print $1, $5}'", 0,
		"80.000000 crash\n100.000000 restart\n");
}

TEST(a_seed_that_the_search_ignores_gets_a_note)
{
	write_pbft("");
	expect("$SYNOD explore p.yaml --runs 1 --set seed=2 2>&1", 0, "`seed` does not change the search; use --seed");
	expect_prose("$SYNOD explore p.yaml --runs 1 --set seed=2 --seed 2 -q >searched", "");
}

TEST(groups_hold_for_one_view)
{
	write_pbft("faults: [{kind: partition, groups: [[0], [1, 2, 3]], view: 0}]");
	expect("$SYNOD trace p.yaml --kind committed | grep -c 'v0 .*view 1'", 0, "3\n");
	write_pbft("attacks: [{kind: twins, nodes: [0], view: 0, groups: [[1, 2, 3], [0]]}]");
	expect("$SYNOD trace p.yaml --kind receive | grep -c 'v1 .*pre-prepare from v0'", 0, "3\n");
	write_pbft("attacks: [{kind: twins, nodes: [0], view: 1, groups: [[1, 2, 3], [0]]}]");
	expect("$SYNOD trace p.yaml --kind receive | grep -c 'v1 .*pre-prepare from v0'", 0, "6\n");
}

TEST(a_validator_in_both_groups_hears_the_first_twin)
{
	write_pbft("attacks: [{kind: twins, nodes: [0], groups: [[1, 2], [2]]}]");
	expect(
		"$SYNOD trace p.yaml --set protocol.window=200 --kind receive | awk '/pre-prepare from v0/ {n[$2]++} END {print n[\"v2\"], n[\"v3\"]}'",
		0, "3 6\n");
}

TEST(rules_name_the_instances_of_scripts)
{
	write_counting_protocol();
	expect("$SYNOD trace counts.yaml --set 'faults=[{kind: rule, message: ask, instance: 2, nth: 1, action: drop}]' "
		   "--kind drop",
		0, "instance 2");
}

TEST(chaos_ends_and_becomes_rules)
{
	write_pbft("faults: [{kind: chaos, steps: 1, cuts: 1, until: 5 s}]");
	expect("$SYNOD trace p.yaml --kind drop", 0, "by chaos (faults.0)");
	expect("$SYNOD run p.yaml", 0, "completed");
	expect("$SYNOD run p.yaml --set validators=65", 2, "at most 64 validators");
	write_file("q.yaml",
		"validators: 3\nprotocol: {kind: lua, recalls: off}\nnetwork: {latency: 10 ms}\n"
		"workload: {kind: requests, clients: 2}\nstop: {items: 4}\n");
	expect("$SYNOD explore q.yaml --first -j 1 >out.txt; grep -c chaos out.txt", 1, "0\n");
	expect("cat out.txt", 0, "agreement broke in 1 run");
}

TEST(chaos_hides_validators_and_restarts_receivers)
{
	write_pbft("faults: [{kind: chaos, steps: 0, cuts: 0, hides: 1, late: 1, restarts: 0.5, until: 5 s}]");
	expect("$SYNOD trace p.yaml --kind shaped", 0, "by chaos (faults.0)");
	expect("$SYNOD trace p.yaml --kind fault", 0, "chaos: restart");
	expect("$SYNOD trace p.yaml --kind shaped,drop --set faults.0.hides=0 | grep -c 'by chaos'", 1, "0\n");
	expect("$SYNOD run p.yaml", 0, "completed");
}

TEST(a_single_validator_can_be_searched)
{
	write_pbft("");
	expect("$SYNOD explore p.yaml --set protocol=raft --set validators=1 --runs 100", 0, "Nothing was found");
}

/* The statement must fit the message, so that a liar has to change both. */
TEST(a_certificate_whose_signers_are_not_checked_is_found)
{
	write_file("unchecked.lua",
		"tolerates = 'n > 3f'\nroles = {done = 'other'}\n"
		"function request(t) broadcast('done', t + 1, {signed(self, 'decided', t + 1, t)}) end\n"
		"function message.done(from, instance, proofs)\n"
		"  if proofs[1][2] == instance then commit(instance, proofs[1][3]) end\n"
		"end\n");
	write_pbft("");
	expect("$SYNOD explore p.yaml --set protocol=unchecked.lua --runs 200 --no-learning", 1,
		"[instance = next, proofs = 1]");
}

TEST(a_story_tells_of_a_liars_further_message)
{
	write_file("fooled.lua",
		"tolerates = 'n > 3f'\nfunction message.ping(from) end\nfunction message.trick(from) error('fooled') end\n"
		"function request(t) multicast('ping'); for old = 0, t do commit(old + 1, old) end end\n"
		"lie(function(to, name) if name == 'ping' then send(to, 'trick') end end)\n");
	write_file("fooled.yaml", "validators: 4\nprotocol: fooled.lua\nworkload: requests\nstop: {items: 2}\n");
	expect("$SYNOD explore fooled.yaml --runs 500 --first -j 1", 1, "sent in addition");
}

/* Drawn leaders may repeat. Here the second leader must differ from the first one, if that one stays down. */
TEST(leaders_rotate_while_validators_stay_down)
{
	write_file("turns.lua",
		"function request(t)\n"
		"  for old = 0, t do commit(old + 1, old) end\n"
		"  if self == leader_of(0) then multicast('seen', 1) end\nend\nfunction message.seen(from, view) end\n");
	write_file("turns.yaml", "validators: 3\nprotocol: turns.lua\nworkload: requests\nstop: {items: 2}\n");
	expect("for i in $(seq 0 39); do $SYNOD explore turns.yaml --no-learning --show $i | grep -v until |\n"
		   "  grep -o 'first_leaders\\|crash' | sort -u | tr '\\n' ' '; echo; done | sort -u | tr '\\n' '|'",
		0, "|crash |first_leaders |");
}

/* After 120 good instances, validator 1 fills a gap with an empty batch. No ordinary schedule has so many. */
TEST(a_flaw_after_a_long_calm_time_is_found)
{
	write_file("trusts.lua",
		"tolerates = 'f = 0'\nlocal seen, last = {}, 0\n"
		"function request(t)\n"
		"  if self ~= 0 or seen[t] then return end\n"
		"  seen[t], last = true, last + 1; send(1, 'decide', last, t); commit(last, t)\n"
		"end\n"
		"function message.decide(from, instance, t)\n"
		"  if instance == last + 1 then last = instance; commit(instance, t)\n"
		"  elseif instance > last and last >= 120 then last = last + 1; commit(last) end\n"
		"end\n");
	write_file("trusts.yaml",
		"validators: 2\nprotocol: trusts.lua\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 200}\n"
		"promises: {progress: off}\n");
	expect("$SYNOD explore trusts.yaml --runs 2304 --first -j 1 >trusts.txt; cat trusts.txt", 0, "agreement broke");
	expect("cat trusts.txt", 0, "The longest schedule has 200 items. In ");
	expect("$SYNOD explore trusts.yaml --runs 20", 0, "No schedule has a long fault-free start");
}

/* A view change lies between the write's request and the read, and its reasons must not take the write's place. */
TEST(the_story_of_a_stale_read_tells_the_write)
{
	write_file("stale.yaml",
		"validators: 4\nprotocol: {kind: pbft, read_only: on, reply_quorum: 1}\nnetwork: {latency: 10 ms}\n"
		"workload: {kind: kv, clients: 3, conflict: 1, keys: 1, reads: 0.8}\nstop: {items: 30}\n");
	expect("$SYNOD explore stale.yaml --runs 40 --seed 8 -j 1 -o stale", 1, "linearizability broke");
	expect("write=$(grep -o 'transaction [0-9]* had written' stale/linearizability.yaml | cut -d ' ' -f 2); "
		   "grep \"c[0-9] .* request to .*: transaction $write, put\" stale/linearizability.yaml",
		0, "sent");
}

/* The number of the first ten schedules that have the fixed window. */
#define COUNT_WINDOWS(options) \
	"for run in $(seq 0 9); do $SYNOD explore small.yaml --no-learning --show $run " options \
	"; done | grep -c 'window: 256'"

TEST(the_search_varies_a_window_that_is_not_set)
{
	write_file("small.yaml", "validators: 4\nprotocol: pbft\nworkload: {kind: kv, clients: 2}\nstop: {items: 10}\n");
	expect(COUNT_WINDOWS("") " | grep -x '[1-9]'", 0, NULL);
	expect(COUNT_WINDOWS("--set protocol.window=auto"), 1, "0\n");
	expect(COUNT_WINDOWS("--set protocol.window=3"), 1, "0\n");
}

TEST(a_violation_is_told_with_its_values)
{
	write_file("twice.lua", "tolerates = 'f = 0'\nfunction request(t) commit(t + 1, t) commit(1, t) end\n");
	write_file("twice.yaml", "validators: 1\nprotocol: twice.lua\nworkload: requests\nstop: {items: 2}\n");
	expect("$SYNOD trace twice.yaml --kind violated", 0,
		"of this instance (digest 48b2), but another batch was committed (digest db02)");
	expect("$SYNOD run twice.yaml -q -o twice.h5; $SYNOD show twice.h5", 0, "; the client received digest 48b2");
}

ALL_TESTS_WITH(make_folder, remove_folder);
