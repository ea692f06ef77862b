/* Scripts on the library `graph`, and the shipped ones against their papers. Messages take 10 ms. */
#include "program.h"

#define RUN(protocol) "$SYNOD run base.yaml --set 'protocol=" protocol "' "
#define TRACE(protocol) "$SYNOD trace base.yaml --set 'protocol=" protocol "' "
#define UNEVEN "--set 'network.latency={kind: exponential, mean: 10 ms}' "
#define CRASH "--set 'faults=[{kind: crash, nodes: [2], from: 100 ms}]' "
#define GRAPH "local graph = require 'graph'\n"

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("base.yaml",
		"validators: 4\nnetwork: {latency: 10 ms}\nworkload: {kind: requests, clients: 4}\nstop: {items: 40}\n");
	expect("$SYNOD new mine.lua --kind graph", 0, "edit this script");
	return status;
}

/* The value in a column of the run's row. */
static double column_of(const char *run, const char *name)
{
	char command[1000];
	snprintf(command, sizeof(command),
		"%s -q --force -o r.h5 >/dev/null && $SYNOD show r.h5 --csv | sed 's/\"[^\"]*\"//g' | "
		"awk -F, 'NR == 1 { for (i = 1; i <= NF; i++) if ($i == \"%s\") c = i } NR == 2 && c { print $c }'",
		run, name);
	struct output output = finish(start(command));
	char *end;
	double value = strtod(output.out, &end);
	if (end == output.out) {
		fail_msg("`%s` gave no number:\n%s\n%s", command, output.out, output.err);
	}
	output_free(&output);
	return value;
}

static void expect_same_commits(const char *settings)
{
	char command[1000];
	snprintf(command, sizeof(command),
		"for p in bullshark mine.lua; do $SYNOD trace base.yaml --set protocol=$p %s --kind committed,send | "
		"sed '/^#/d; s/while in //' > $p.txt; done; grep -q 'committed.*instance 9' bullshark.txt && "
		"cmp bullshark.txt mine.lua.txt",
		settings);
	expect(command, 0, NULL);
}

TEST(bullshark_as_a_script_equals_the_built_in_one)
{
	expect("test $(wc -l < mine.lua) -le 60", 0, NULL);
	expect_same_commits("");
	expect_same_commits(CRASH);
	expect_same_commits(UNEVEN CRASH "--set protocol.leader_wait=always --set validators=7");
	expect_same_commits(UNEVEN "--set 'protocol.power=[3, 1, 2, 2, 2]' --set validators=5 --set network.loss=0.05");
	expect_same_commits(UNEVEN "--set mempool=batches --set replies=proposer --set proposals=own");
	expect_same_commits("--set 'attacks=[{kind: equivocate, nodes: [1]}]'");
}

#define BUSY \
	"--set workload.clients=400 --set protocol.batch=1 --set workload.client_timeout=100s --set 'stop={time: 3 s}'"

TEST(blocks_are_committed_after_the_delays_of_the_papers)
{
	assert_float_equal(column_of(RUN("sailfish") BUSY, "commit_mean_s"), .0625, .0003);
	assert_float_equal(column_of(RUN("mahi-mahi") BUSY, "commit_mean_s"), .0575, .0001);
	assert_float_equal(column_of(RUN("{kind: mahi-mahi, wave: 4}") BUSY, "commit_mean_s"), .0475, .0001);
	assert_float_equal(column_of(RUN("{kind: mahi-mahi, leaders: 4}") BUSY, "commit_mean_s"), .05, 1e-6);
}

TEST(sailfish_passes_a_crashed_leader_with_certificates)
{
	expect(TRACE("sailfish") CRASH "--kind header | grep 'v3 .*send'", 0, "no_votes: <no_vote 6 with 3 signers>");
	expect(TRACE("sailfish") CRASH "--kind header | grep 'v0 .*send'", 0, "{timeouts: <timeout 6 with 3 signers>}");
	assert_true(column_of(RUN("sailfish") CRASH, "leaders_skipped") > 0);
	assert_true(column_of(RUN("mahi-mahi") CRASH, "leaders_skipped") > 0);
}

TEST(sailfish_refuses_a_block_that_leaves_out_the_leader)
{
#define OMITS \
	"--set 'attacks=[{kind: bend-certificate, nodes: [3]}]' --kind certificate | grep -c 'v3 .*send.*round 2,.*parents .,.,., '"
	write_file("trusting.lua", "require 'sailfish'\nrequire('graph').valid = nil\n");
	expect(TRACE("trusting.lua") OMITS, 0, "1\n");
	expect(TRACE("sailfish") OMITS, 1, "0\n");
}

TEST(known_certificates_are_free_only_in_the_scripts_own_messages)
{
#define COSTS "--set node.verify=1ms "
	assert_true(column_of(RUN("{kind: sailfish, cache_certificates: off}") COSTS, "latency_mean_s") ==
		column_of(RUN("sailfish") COSTS, "latency_mean_s"));
	assert_true(column_of(RUN("{kind: sailfish, cache_certificates: off}") COSTS CRASH, "latency_mean_s") >
		column_of(RUN("sailfish") COSTS CRASH, "latency_mean_s"));
}

/* The attacker adds a certificate with one signer to its blocks of rounds 2 and 3, which three validators receive. */
TEST(a_certificate_that_an_attacker_adds_to_a_block_costs_in_full)
{
	write_file("first.lua",
		"require 'mine'\n" GRAPH
		"function graph.fields(round) return round == 1 and {first = signed(self, 'first')} or nil end\n");
#define FIRST RUN("first.lua") "--set node.verify=1ns --set stop.items=1 --set workload.clients=1 "
#define FILLS "--set 'attacks=[{kind: false-field, nodes: [0], field: first, change: fill}]'"
	assert_float_equal(
		column_of(FIRST FILLS, "cpu_per_item_s") * 1e9, column_of(FIRST, "cpu_per_item_s") * 1e9 + 6, .01);
}

/* Validator 1 misses the timeouts and their certificate, and the others then need its no-vote. */
TEST(sailfish_recovers_lost_messages)
{
	expect(
		RUN("sailfish") "--set 'faults=[{kind: rule, message: no_vote, action: drop, until: 100 ms}, {kind: partition, "
						"groups: [[0, 2, 3]], until: 200 ms}, {kind: crash, nodes: [0], from: 400 ms}]' --strict",
		0, "completed");
}

/* Large blocks make a leader lag now and then. Each turn that it skipped would cost a timeout, and the backlog would grow. */
TEST(a_lagging_leader_of_sailfish_makes_the_block_of_its_round)
{
	write_file("lag.yaml",
		"seed: 7\nvalidators: 4\nprotocol: sailfish\nstop: {time: 30 s}\n"
		"network: {latency: {kind: lognormal, median: 6.08 ms, sigma: 0.42}, bandwidth: 20 Mbit/s}\n"
		"workload: {kind: requests, size: 4345 B, arrivals: 80 /s}\n");
	assert_true(column_of("$SYNOD run lag.yaml ", "latency_p99_s") < .3);
}

TEST(short_searches_find_nothing)
{
	expect(
		"$SYNOD explore base.yaml --set protocol=sailfish --set stop.items=6 --runs 100 -j 1", 0, "Nothing was found");
	expect("$SYNOD explore base.yaml --set 'protocol={kind: mahi-mahi, wave: 4, leaders: 2}' --set stop.items=6 "
		   "--runs 100 -j 1",
		0, "Nothing was found");
}

TEST(the_search_fills_and_delays_the_blocks_of_graphs)
{
#define SHOW(protocol) \
	"$SYNOD explore base.yaml --set protocol=" protocol " --set workload.clients=1 --set stop.items=2 --show 3 > s.yaml"
	expect(SHOW("mine.lua") " && grep -q 'view: [5-8],.*action: delay' s.yaml && cat s.yaml", 0, "clients: 4");
	expect(SHOW("pbft") " && cat s.yaml", 0, "clients: 1");
}

#define LONG "--set workload.clients=1 --set 'stop={time: 200 s, memory: 3 MB}'"

TEST(memory_does_not_grow_with_the_rounds)
{
	static const char *const protocols[] = {"mine.lua", "sailfish"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		char command[300];
		snprintf(command, sizeof(command), RUN("%s") LONG, protocols[i]);
		expect(command, 0, "completed");
	}
	write_file(
		"keeps.lua", "require 'mine'\n" GRAPH "local kept = {}\nfunction graph.header(block) kept[block] = true end\n");
	expect(RUN("keeps.lua") LONG, 0, "hit a limit: memory");
}

TEST(fields_are_read_checked_and_counted)
{
	write_file("noted.lua",
		"require 'mine'\n" GRAPH "local refused = parameter('refused', -1, '')\n"
		"function graph.fields(round) return {note = ('x'):rep(91), by = self} end\n"
		"function graph.valid(block) return block.by == block.author and block.author ~= refused end\n"
		"function graph.header(block) if self == 0 then send(1, 'seen', block, graph.parents(block)) end end\n"
		"function message.seen(from, block, parents) end\n");
	expect(TRACE("noted.lua") "--kind seen", 0, "block <round 2, author 3>, parents {1: <round 1, author 0>, 2: ");
	expect(TRACE("{kind: noted.lua, refused: 3}") "--kind vote | grep -c 'author 3'", 1, "0\n");
	expect(RUN("{kind: noted.lua, refused: 3}"), 0, "completed");
#define HEADER_BYTES(protocol) TRACE(protocol) "--kind header --format csv | awk -F, 'NR == 2 { print $5 }'"
	expect(HEADER_BYTES("bullshark"), 0, "168\n");
	expect(HEADER_BYTES("mine.lua"), 0, "168\n");
	expect(HEADER_BYTES("noted.lua"), 0, "277\n");
}

/* The script's first kind of message follows the library's last one, which depends on `certified`. */
TEST(traces_tell_the_fields_of_the_scripts_own_messages)
{
#define GREETS \
	"function graph.added(block) if self == 0 then send(1, 'greet', {7}, true) end end\n" \
	"function message.greet(from, list, flag) end\n"
#define GREETING TRACE("greets.lua") "--set 'stop={time: 100 ms}' --kind greet"
	write_file("greets.lua", GRAPH GREETS);
	expect(GREETING, 0, "list {1: 7}, flag true");
	write_file("greets.lua", GRAPH "graph.certified = true\n" GREETS);
	expect(GREETING, 0, "list {1: 7}, flag true");
}

TEST(questions_see_the_graph)
{
	write_file("asks.lua",
		GRAPH "function graph.added(block)\n"
			  "  if block.round ~= 4 or graph.stake(4) < 4 then return end\n"
			  "  local first, second = graph.block(2, 1), graph.block(3, 2)\n"
			  "  assert(#graph.blocks(3) == 4 and #graph.blocks_of(3, 2) == 1 and #graph.blocks_of(3) == 0)\n"
			  "  assert(graph.has(first) and not graph.has(7) and graph.parent(second, 1) == first)\n"
			  "  assert(graph.votes(first) == 4 and graph.votes(first, 3, second) == 1)\n"
			  "  assert(graph.certificates(first) == 4 and graph.certificates(first, 4, nil, 5) == 0)\n"
			  "  assert(graph.reaches(block, first) and not graph.reaches(first, graph.block(2, 0)))\n"
			  "  graph.commit(second)\n"
			  "  assert(not graph.has(first) and graph.block(2, 1) == nil and first.round == 2)\n"
			  "  graph.votes(first)\n"
			  "end\n");
	expect(RUN("asks.lua") "|| true", 0, "asks.lua:12: the block of validator 1 in round 2 is forgotten");
}

TEST(mistakes_get_sentences)
{
	static const char *const cases[][2] = {
		{"", "needs the function `graph.added(block)`"},
		{"function graph.add(block) end", "`graph.add` is unknown"},
		{"function graph.header(block) end", "needs `graph.certified = true`"},
		{"function graph.added(block) commit(1) end", "can't call `commit`"},
		{"function graph.added() end function message.fetch(from) end", "has a message `fetch` of its own"},
		{"function graph.added() end parameter('batch', 1, '')", "has a parameter `batch` of its own"},
		{"function graph.added() end graph.quorum = 1", "`graph.quorum` must be a whole number from 2 to 3"},
		{"function graph.added() end graph.slots = 5", "`graph.slots` must be a whole number from 1 to 4"},
		{"function graph.added() end function graph.leader() return 4 end", "must return a validator's number"},
		{"function graph.added() end function graph.fields() return {round = 1} end", "other than `round`"},
		{"function graph.added(block) graph.votes(block, 10) end", "must be 1 to 8 after"},
		{"function graph.added(block) graph.commit(1) end", "block expected"},
		{"function graph.added() end function graph.valid(block) graph.commit(block) end", "can be called from"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char text[300];
		snprintf(text, sizeof(text), GRAPH "%s\n", cases[i][0]);
		write_file("wrong.lua", text);
		expect("! " RUN("wrong.lua"), 0, cases[i][1]);
	}
}

TEST(scripts_keep_their_own_graph)
{
	expect("mkdir own", 0, NULL);
	write_file("own/graph.lua", "return {add = function(transaction) commit(transaction + 1, transaction) end}\n");
	write_file("own/old.lua",
		"assert(graph == nil)\ngraph = require 'graph'\nfunction request(transaction) graph.add(transaction) end\n");
	expect(RUN("own/old.lua"), 0, "completed");
}

ALL_TESTS_WITH(prepare, remove_folder);
