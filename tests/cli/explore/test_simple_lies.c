/* Lies about single fields: what the attacks change, that the search tries each one, and what it says that it has not tried. */
#include "program.h"

/* Validator 2 tells the others each request. Line 11 is a place for checks. */
static void write_script(const char *check)
{
	char text[2000];
	snprintf(text, sizeof(text),
		"tolerates = 'n > 3f'\n"
		"function request(transaction)\n"
		"  commit(transaction + 1, transaction)\n"
		"  if self ~= 2 then return end\n"
		"  local proof = signed(self, 'seen', 5)\n"
		"  multicast('news', 7, {height = 40 + transaction, sure = true, proof = proof, rows = {{x = 3}, {x = 5}}}, 'hi')\n"
		"end\n"
		"function message.news(from, lock, about, word)\n"
		"  local rows = about.rows\n"
		"  if from == 2 then\n"
		"    %s\n"
		"  else\n"
		"    send(from, 'complaint', 1)\n"
		"    set_timer('later', 1)\n"
		"  end\n"
		"end\n"
		"function message.complaint(from, code) end\n"
		"function timer.later()\n"
		"  log('later')\n"
		"end\n",
		check);
	write_file("news.lua", text);
	write_file("s.yaml",
		"validators: 4\nprotocol: news.lua\npromises: {progress: off}\nnetwork: {latency: 10 ms}\n"
		"workload: {kind: requests, clients: 1}\nstop: {items: 3}\n");
}

TEST(the_attack_changes_one_value_for_its_receivers)
{
	static const char *const cases[][3] = {{"about.height", "previous", "40 true true 2 5"},
		{"about.height", "next", "42 true true 2 5"}, {"about.height", "zero", "0 true true 2 5"},
		{"about.height", "earlier", "40 true true 2 5"}, {"about.sure", "next", "41 false true 2 5"},
		{"about.proof", "none", "41 true false 2 5"}, {"about.proof", "next", "41 true false 2 5"},
		{"about.rows", "previous", "41 true true 1 3"}, {"about.rows", "none", "41 true true 0 nil"},
		{"about.rows.x", "next", "41 true true 2 6"}};
	write_script(
		"log(('%s %s %s %s %s %s'):format(word, about.height, about.sure, verify(about.proof, 1, 'seen', 5), #rows, "
		"rows[1] and rows[#rows].x))");
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char command[400], wanted[100];
		snprintf(command, sizeof(command),
			"$SYNOD trace s.yaml --set 'attacks=[{kind: false-field, nodes: [2], to: [1], message: news, field: %s, change: %s}]' "
			"--node v0,v1 --from 35ms --until 45ms --kind reason | grep -o 'hi .*'",
			cases[i][0], cases[i][1]);
		snprintf(wanted, sizeof(wanted), "hi 41 true true 2 5\nhi %s\n", cases[i][2]);
		expect(command, 0, wanted);
	}
	expect("$SYNOD run s.yaml --set 'attacks=[{kind: false-field, nodes: [2], message: news, field: about.nothing}]'",
		0, "had no effect");
	expect("$SYNOD run s.yaml --set 'attacks=[{kind: false-field, nodes: [2], message: olds, field: x}]'", 2,
		"must be a message of the script");
}

/* Only validator 2 has the role for these lies. The runs for lies begin at 256. */
TEST(the_first_pass_tells_each_lie)
{
	static const char *const checks[] = {"assert(lock ~= 6)", "assert(about.height ~= 39)", "assert(#rows ~= 1)",
		"assert(not rows[1] or rows[1].x ~= 4)"};
	for (size_t i = 0; i < sizeof(checks) / sizeof(checks[0]); i++) {
		write_script(checks[i]);
		expect("$SYNOD explore s.yaml --runs 300 --first -j 1", 1, "news.lua:11: assertion failed");
	}
}

TEST(a_script_is_not_taken_for_a_scenario)
{
	write_script("log('news')");
	expect("$SYNOD explore news.lua", 2, "`textbook-pbft --set protocol=news.lua`");
	expect("$SYNOD explore simplex.lua", 2, "`textbook-pbft --set protocol=simplex.lua`");
	expect("$SYNOD explore textbook-pbft --set protocol=simplex.lua --runs 2", 0, "Nothing was found");
	expect("$SYNOD run news.lua", 2, "is a script, not a scenario");
}

TEST(the_search_lists_what_never_happened)
{
	write_script("log('news')");
	expect("$SYNOD explore s.yaml --runs 320 -j 1", 0,
		"break the protocol.\n"
		"  Message fields that no validator received with a forged value (2 of 9): complaint.code, news.word.\n"
		"  Kinds of message that were never sent (1 of 2): complaint.\n"
		"  Timers that never fired (1 of 1): later.\n"
		"  Lines of the script that never ran (3 of 18): news.lua:13, 14, 19.\n"
		"  A one-line `if` is treated as covered once its condition is tested");
	expect(
		"$SYNOD explore s.yaml --runs 320 -j 2 --json | python3 -c 'import json, sys; u = json.load(sys.stdin)[\"untried\"]; "
		"print([x[\"line\"] for x in u[\"lines\"]], [x[\"name\"] for x in u[\"fields\"]])'",
		0, "[13, 14, 19] ['complaint.code', 'news.word']");
	write_script("assert(lock == 7)");
	expect(
		"$SYNOD explore s.yaml --first -j 1 --json -o found | python3 -m json.tool", 0, "\"invariant\": \"execution\"");
}

#define GRAPH "$SYNOD new base.lua --kind graph --force >/dev/null && cat base.lua more.lua >news.lua && "

/* A block's stamp must be its round, and a validator waits for all blocks of round 1. */
static void write_graph(const char *valid)
{
	char text[600];
	snprintf(text, sizeof(text),
		"function graph.may_advance(round) return round > 1 or graph.stake(1) == n end\n"
		"function graph.fields(round) return {stamp = round, seen = round == 2 and graph.stake(1) or nil} end\n"
		"function graph.valid(block) return %s end\n",
		valid);
	write_script("");
	write_file("more.lua", text);
}

#define EARLY \
	"--set 'faults=[{kind: rule, view: 1, from_nodes: [3], action: delay, delay: 100 ms}]' " \
	"--set 'attacks=[{kind: early-block, nodes: [0], wait: 7 ms}]' "

TEST(liars_change_blocks_and_make_them_early)
{
	write_graph("assert(block.stamp, 'omitted')");
	expect(GRAPH "$SYNOD explore s.yaml --runs 300 --first -j 1", 1, "field: stamp");
	write_graph("true");
	expect(GRAPH "$SYNOD trace s.yaml " EARLY "| grep -m 1 'send .*header.*round 2,'", 0, " 57.000000  v0 ");
	/* The script may rely on its own rules, so that an error at the liar is none of the protocol. */
	expect("echo 'function graph.fields(round) assert(round ~= 2 or graph.stake(1) == n) end' >>news.lua && "
		   "$SYNOD run s.yaml " EARLY,
		0, "completed");
}

/* Only the first message has the certificate, in a field, in a table, and in each entry of a list. */
TEST(an_earlier_certificate_fills_an_empty_field)
{
	static const char *const cases[][2] = {
		{"proof", "true false false"}, {"about.proof", "false true false"}, {"about.rows.proof", "false false true"}};
	write_script("");
	write_file("news.lua",
		"tolerates = 'n > 3f'\n"
		"function request(transaction)\n"
		"  commit(transaction + 1, transaction)\n"
		"  local p = transaction == 0 and signed(self, 'seen', 5) or nil\n"
		"  signed(self, 'other', transaction)\n"
		"  if self == 2 then send(1, 'news', p, {proof = p, rows = {{x = 1, proof = p}, {x = 2, proof = p}}}) end\n"
		"end\n"
		"local function is(p) return verify(p, 1, 'seen', 5) end\n"
		"function message.news(from, proof, about)\n"
		"  log(('has %s %s %s'):format(is(proof), is(about.proof), is(about.rows[1].proof) and is(about.rows[2].proof)))\n"
		"end\n");
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char command[400], wanted[100];
		snprintf(command, sizeof(command),
			"$SYNOD trace s.yaml --set 'attacks=[{kind: false-field, nodes: [2], message: news, field: %s, change: fill, "
			"statement: seen}]' --node v1 --kind reason | grep -o 'has .*'",
			cases[i][0]);
		snprintf(wanted, sizeof(wanted), "has true true true\nhas %s\n", cases[i][1]);
		expect(command, 0, wanted);
	}
	write_file("more.lua",
		"function graph.fields(round) return round == 1 and {first = signed(self, 'first')} or nil end\n"
		"function graph.valid(block) return assert(block.round == 1 or not block.first) end\n");
	expect(GRAPH "$SYNOD explore s.yaml --runs 1100 --first -j 1", 1, "change: fill");
}

TEST(the_search_sends_the_messages_of_another_role)
{
	write_script("");
	expect("sed -i '13s/.*/assert(false)/' news.lua", 0, NULL);
	expect("$SYNOD explore s.yaml --runs 1100 --first -j 1", 1, "kind: false-role");
	expect("$SYNOD run s.yaml --set 'attacks=[{kind: false-role, nodes: [1], message: olds}]'", 2,
		"must be a message of the protocol");
}

TEST(an_attacker_votes_for_its_imitated_proposal)
{
	expect("RUNS=1536 sh $SOURCE/tests/soak/checks.sh $SYNOD simplex.first-of-each", 0, "(agreement)");
}

TEST(the_search_names_what_it_never_tries)
{
	expect("$SYNOD explore textbook-pbft --runs 2", 0, "Attackers in a search never send");
	expect("$SYNOD explore textbook-pbft --runs 2", 0, "except in protocols written in Lua");
	expect("$SYNOD explore textbook-pbft --set protocol=simplex.lua --runs 2", 0,
		"or adds an old certificate to a message that has none");
}

TEST(fragments_and_fields_have_limits_of_memory)
{
	write_script("for i = 1, 1e6 do encode({i}, 3, 60000) end");
	expect("$SYNOD run s.yaml || true", 0, "news.lua:11: the fragments of one step need more than 256 MiB");
	write_file("news.lua",
		"local graph, long = require 'graph', ('x'):rep(1000):rep(20000)\n"
		"function graph.added() end\nfunction graph.fields() return {text = long} end\n");
	expect("$SYNOD run s.yaml || true", 0, "news.lua:3: the fields from `graph.fields` need more than 64 MiB for each");
}

ALL_TESTS_WITH(make_folder, remove_folder);
