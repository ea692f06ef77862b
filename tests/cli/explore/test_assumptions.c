/* Assumptions: the search obeys those that a script or a scenario states, and finds the violation without each. */
#include "printed_notes.h"
#include "program.h"

/* Validator 0 numbers the requests, and a request counts when the last validator has it. Nothing is repeated. The parameter
 * `needs` makes the script fail at a message that breaks an assumption. */
static int setup(void **state)
{
	make_folder(state);
	write_file("links.lua",
		"tolerates, clients = 'n > 2f', 'first'\n"
		"local needs = parameter('needs', 'nothing', 'what the script checks')\n"
		"declare('assumes reliable links if needs = once', 'assumes ordered links if needs = order')\n"
		"traits{max_delay = needs == 'time' and 0.03 or nil}\n"
		"local last, known, seen = 0, {}, {}\n"
		"function request(transaction)\n"
		"  if self ~= 0 or known[transaction] then return end\n"
		"  last, known[transaction] = last + 1, true\n"
		"  multicast('entry', last, transaction, now())\n"
		"  commit(last, transaction)\n"
		"end\n"
		"function message.entry(from, instance, transaction, sent)\n"
		"  assert(needs ~= 'once' or not seen[instance], 'repeated')\n"
		"  assert(needs ~= 'order' or instance > last, 'overtaken')\n"
		"  assert(needs ~= 'time' or now() - sent <= 0.03, 'late')\n"
		"  last, seen[instance] = instance, true\n"
		"  commit(instance, transaction)\n"
		"end\n");
	write_file(
		"links.yaml", "validators: 3\nprotocol: links.lua\nworkload: {kind: requests, clients: 3}\nstop: {items: 8}\n");
	return 0;
}

#define EXPLORE "$SYNOD explore links.yaml -q -j 1 "
#define RUN "$SYNOD run links.yaml --strict "

TEST(reliable_links_lose_and_repeat_nothing)
{
	expect(EXPLORE "--runs 250 --strict --set protocol.needs=once", 0, "no message between correct validators is lost");
	expect(
		EXPLORE "--runs 100 --strict --first --set protocol.needs=once --set assumes.reliable_links=off", 1, "breaks");
	expect("for run in 0 1 2 3 4 5 6 8 9 10 11 12; do " EXPLORE
		   "--no-learning --show $run --set assumes.reliable_links=on; "
		   "done > shown.txt; grep -q 'action: hold' shown.txt && ! grep 'action: drop' shown.txt",
		0, NULL);
}

TEST(ordered_links_keep_the_order)
{
	expect(EXPLORE "--runs 150 --set protocol.needs=order", 0, "messages keep their order");
	expect(EXPLORE "--runs 250 --strict --set protocol.needs=order --set assumes.reliable_links=on", 0,
		"Nothing was found");
}

TEST(delays_keep_their_bound)
{
	expect(EXPLORE "--runs 250 --strict --set protocol.needs=time", 0, "messages take at most 0.03 s");
	expect(EXPLORE "--runs 50 --set protocol.needs=time --set node.receive=1ms --set network.bandwidth='1 Mbit/s'", 0,
		"Nothing was found");
}

TEST(the_option_tells_which_assumptions_are_needed)
{
	expect(EXPLORE
		"--runs 100 --first --break-assumptions --set protocol.needs=order --set assumes.max_amnesia=1 -o broken "
		"> said.txt && grep -q '`ordered_links` is needed' said.txt && grep -q '`max_amnesia` may not be' said.txt",
		0, NULL);
	expect("$SYNOD run broken/without-ordered_links/execution.yaml", 1, "overtaken");
	expect(EXPLORE "--break-assumptions", 2, "needs assumptions");
}

#define FAULTS(list) "--set 'faults=[" list "]' "
#define ENFORCED "--set assumes.enforced=on "

TEST(only_enforced_assumptions_change_a_run)
{
	static const char *const faults[] = {FAULTS("{kind: crash, nodes: [2], until: 1 s}"),
		FAULTS("{kind: isolate, nodes: [2], until: 1 s}"),
		FAULTS("{kind: rule, to_nodes: [2], action: drop, until: 1 s}")};
	for (size_t i = 0; i < sizeof(faults) / sizeof(faults[0]); i++) {
		char command[400];
		const char *const run = RUN "--set workload.arrivals='{kind: regular, rate: 4 /s}' --set protocol.needs=once";
		snprintf(command, sizeof(command), "%s %s", run, faults[i]);
		expect(command, 1, "validator 2 stays behind");
		snprintf(command, sizeof(command), "%s %s" ENFORCED, run, faults[i]);
		expect(command, 0, "completed");
	}
	expect(RUN ENFORCED "--set protocol.needs=once " FAULTS("{kind: loss, probability: 0.1}"), 2,
		"fault `loss` cannot obey assumes.reliable_links");
}

/* At the crash, one entry is in the processor, and others wait for it. */
TEST(messages_that_a_crash_interrupts_keep_their_order)
{
	expect(RUN ENFORCED
		"--set protocol.needs=order --set assumes.reliable_links=on --set stop.items=90 "
		"--set node.receive='[0 s, 0 s, 50 ms]' --set 'faults=[{kind: step, at: 45 ms, action: restart, node: [2]}]'",
		0, "completed");
}

TEST(a_crash_may_end_more_work_than_the_cores_have_done)
{
	expect(
		"$SYNOD run links.yaml --set stop.items=30 --set node='{cores: 4, verify: 1 ms}' --set 'faults=["
		"{kind: slow-node, nodes: [2], delay: 300 ms, from: 15 ms}, {kind: crash, nodes: [2], from: 100 ms, until: 500 ms}]'",
		0, "completed");
}

/* Validator 1 recovers with the first request after its restart, and only then may validator 2 crash. */
TEST(restarts_wait_for_earlier_recoveries)
{
	expect(
		"$SYNOD trace links.yaml --kind fault " ENFORCED "--set assumes.max_amnesia=1 --set assumes.reliable_links=on "
		"--set workload.arrivals='{kind: regular, rate: 1 /s}' " FAULTS(
			"{kind: crash, nodes: [1, 2], from: 2100 ms, until: 2200 ms}, {kind: step, action: restart, node: [2], at: 2300 ms},"
			"{kind: step, action: restart, node: [2], at: 3500 ms}") "| awk '$NF == \"crash\" {printf \"%d %s,\", $1, $2}'",
		0, "2100 v1,3500 v2,");
}

#define THREE_RESTARTS \
	ENFORCED "--set protocol=returns.lua --set assumes.max_amnesia=1 " FAULTS( \
		"{kind: step, action: restart, node: [1], at: 100 ms}, {kind: step, action: restart, node: [2], at: 200 ms}," \
		"{kind: rule, message: late, action: restart}")
#define CRASHES "$SYNOD trace links.yaml --kind fault " THREE_RESTARTS "| awk '$NF == \"crash\" {printf \"%s,\", $2}'"
#define RETURNS \
	"function request(t) set_timer('commit', 0.9, t) end\nfunction timer.commit(t) commit(t + 1, t) end\n" \
	"function start() if self == 0 then set_timer('late', 0.4) end end\n" \
	"function timer.late() send(1, 'late') end\nfunction message.late(from) end\n" \
	"function restart() set_timer('back', 0.2) end\n"

/* Validator 1 reports at 300 ms, and nothing is committed before the restart of validator 0 at 400 ms. */
TEST(a_script_reports_its_recovery)
{
	write_file("returns.lua", RETURNS "function timer.back() recovered() end\n");
	expect(CRASHES "; echo .", 0, "v1,v0,.");
	expect("$SYNOD run links.yaml " THREE_RESTARTS, 0, "could not restart at 0.2 s: `assumes.max_amnesia`");
	write_file("returns.lua", RETURNS "function timer.back() assert(not recovered) recovered = true end\n");
	expect(CRASHES "; echo .", 0, "v1,.");
	expect("$SYNOD run links.yaml " THREE_RESTARTS, 0, "or `assumes.max_amnesia` forbade the crash");
}

TEST(a_note_names_the_limit_that_forbids_a_crash)
{
	expect(RUN ENFORCED "--set assumes.max_amnesia=0 " FAULTS("{kind: crash, nodes: [2], from: 5 ms, until: 15 ms}"), 0,
		"or `assumes.max_amnesia` forbade the crash");
}

/* Each validator restarts between the sending and the arrival of its message to itself. */
TEST(reliable_links_keep_a_message_to_oneself)
{
	write_file("note.lua",
		"function request(t) send((self + 1) % n, 'ping') send(self, 'note', t) end\nfunction message.ping(from) end\n"
		"function message.note(from, t) commit(t + 1, t) end\n");
#define TO_SELF \
	"links.yaml --set protocol=note.lua --set stop.items=1 --set workload='{kind: requests, client_timeout: off}' " \
	"--set assumes.reliable_links=on " FAULTS("{kind: rule, message: ping, action: crash, until: 70 ms}")
	expect_not_noted("$SYNOD run " TO_SELF ENFORCED "--strict", "idle-part");
	expect("$SYNOD trace " TO_SELF "| grep -c 'drop  *note'", 0, "3\n");
}

/* Validator 0 draws the coin at 0.1 s. Validator 2 checks the first vote that it gets. */
TEST(adversaries_learn_the_coin_when_it_is_drawn)
{
	write_file("coin.lua",
		"tolerates = 'n > 3f'\nlocal first\n"
		"local differs = parameter('differs', true, 'the first vote must differ from the coin')\n"
		"function start()\n"
		"  if self < 2 then multicast('vote', self) end\n"
		"  set_timer('draw', self == 0 and 0.1 or 0.05)\n"
		"  set_timer('check', 0.2)\n"
		"end\n"
		"function request(transaction) set_timer('answer', 0.3, transaction) end\n"
		"function timer.answer(transaction) commit(transaction + 1, transaction) end\n"
		"function message.vote(from, value) first = first or value end\n"
		"function timer.draw() assert(not revealed('first'), 'known too early') if self == 0 then coin('first') end end\n"
		"function timer.check()\n"
		"  assert(revealed('first') == coin('first'), 'unknown')\n"
		"  assert(self ~= 2 or (first ~= math.floor(2 * coin('first'))) == differs, 'wrong order')\n"
		"end\n");
#define COIN RUN "--set protocol=coin.lua --set validators=4 --set replications=8 "
	expect(COIN FAULTS("{kind: against-coin, nodes: [2]}"), 0, "completed");
	expect(COIN "--set protocol.differs=off " FAULTS("{kind: against-coin, nodes: [2], first: with}"), 0, "completed");
	expect(COIN "--set network.topology=ring --set network.gossip=flood " FAULTS("{kind: against-coin, nodes: [2]}"), 0,
		"completed");
	expect(COIN FAULTS("{kind: against-coin, nodes: [1]}"), 1, "wrong order");
	expect(COIN FAULTS("{kind: against-coin, nodes: [2], field: bit}"), 2, "which no message of the protocol has");
	expect(RUN FAULTS("{kind: against-coin, nodes: [2]}"), 2, "needs a common coin");
}

/* Best-effort broadcast is not reliable: its sender may crash when only some validators have the message. */
TEST(a_sender_crashes_within_a_broadcast)
{
	write_file("spread.lua",
		"declare('assumes reliable links', 'promises totality')\n"
		"local relays = parameter('relays', false, 'each validator passes a new entry on')\nlocal seen = {}\n"
		"function request(transaction) if self == 0 then message.entry(self, transaction + 1, transaction) end end\n"
		"function message.entry(from, instance, transaction)\n"
		"  if seen[instance] then return end\n"
		"  seen[instance] = true\n"
		"  if relays or from == self then multicast('entry', instance, transaction) end\n"
		"  commit(instance, transaction)\n"
		"end\n");
#define SPREAD EXPLORE "--runs 100 --first --set protocol=spread.lua --set promises.progress=off "
	expect(SPREAD, 1, "breaks totality");
	expect(SPREAD "--set protocol.relays=on", 0, "Nothing was found");
}

ALL_TESTS_WITH(setup, remove_folder);
