/* Protocols in Lua: the examples, errors, and what a result remembers of a script. */
#include "program.h"

#define SCENARIO \
	"validators: 4\nnetwork: {latency: {kind: lognormal, median: 10 ms, sigma: 0.5}}\n" \
	"workload: {kind: requests, clients: 4}\nstop: {items: 40}\n"

static const char protocol[] = "local step = parameter('step', 1, 'distance between instances')\n"
							   "local last = 0\n"
							   "function start() enter(0, 0) end\n"
							   "function request(transaction)\n"
							   "  if self == 0 then\n"
							   "    last = last + step\n"
							   "    propose(last, transaction)\n"
							   "    multicast('learn', last, {transaction}, {weight = 0.5, name = 'x', [7] = true})\n"
							   "    commit(last, transaction)\n"
							   "  end\n"
							   "end\n"
							   "function message.learn(from, instance, transactions, more)\n"
							   "  assert(more.weight == 0.5 and more.name == 'x' and more[7])\n"
							   "  commit(instance, transactions)\n"
							   "end\n"
							   "function timer.late() end\n";

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("mine.lua", protocol);
	write_file("mine.yaml", "protocol: {kind: lua, file: mine.lua}\n" SCENARIO);
	return status;
}

/* Safe with all their rules, and unsafe without one. */
TEST(synod_finds_the_broken_variants)
{
	expect("$SYNOD run lua/variants -q -o v.h5 --set stop.items=250 >/dev/null; $SYNOD show v.h5 --csv | "
		   "sed -n 's/.*}\",\\([a-z]*\\),.*/\\1/p' | tr '\\n' ' '",
		0, "completed unsafe completed unsafe ");
	/* These scripts are found anywhere. */
	expect("$SYNOD pack v.h5 >/dev/null && mkdir other && mv v.zip other && cd other && $SYNOD verify v.zip", 0,
		"reproduced");
	expect("$SYNOD run mine.yaml -q --set protocol=quorum.lua --set stop.items=5", 0, "completed");
}

TEST(twenty_processes_write_the_same_bytes)
{
	expect(
		"for i in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do\n"
		"  $SYNOD run mine.yaml -q -o $i.h5 --set protocol=lua --set stop.items=20 --set network.loss=0.1 > /dev/null\n"
		"  cmp 1.h5 $i.h5 || exit 1\n"
		"done",
		0, NULL);
}

TEST(traces_tell_all_fields)
{
	expect("$SYNOD trace mine.yaml --set stop.items=1 --kind learn", 0,
		"learn to all: instance 1, transactions {1: 0}, more {7: true, ");
	expect("$SYNOD trace mine.yaml --set protocol=lua --set stop.items=1 --kind accepted", 0,
		"accepted from v1: of_view 0, instance 1\n");
}

/* Messages take 10 ms and a signature 3 ms. The sender has the request at 10 ms, so all other listed validators commit at
 * 23 ms. A write to the disk, for which the messages wait, adds 5 ms. */
TEST(a_message_to_a_list_is_signed_once)
{
	write_file("list.lua",
		"local disk = stored{last = 0}\n"
		"function request(transaction)\n"
		"  if self ~= 0 then return end\n"
		"  disk.last = disk.last + 1\n"
		"  propose(disk.last, transaction)\n"
		"  send({}, 'learn', 0, transaction)\n"
		"  send({5, 1, 0, 4, 2}, 'learn', disk.last, transaction)\n"
		"end\n"
		"function message.learn(from, instance, transaction) commit(instance, transaction) end\n");
	write_file("list.yaml",
		"validators: 6\nprotocol: {kind: lua, file: list.lua}\nnetwork: {latency: 10 ms}\nnode: {sign: 3 ms}\n"
		"workload: requests\nstop: {items: 1}\n");
#define COMMITS " --kind committed | awk '$4 $6 == \"committed1,\" {printf \"%s@%d \", $2, $1} END {print \"end\"}'"
	expect("$SYNOD trace list.yaml" COMMITS, 0, "v0@10 v5@23 v1@23 v4@23 v2@23 end");
	expect("$SYNOD trace list.yaml --set protocol.write_delay=5ms" COMMITS, 0, "v0@15 v5@28 v1@28 v4@28 v2@28 end");
}

TEST(results_remember_the_script)
{
	expect("$SYNOD run mine.yaml -q -o mine.h5 && $SYNOD verify mine.h5", 0, "reproduced");
	expect("$SYNOD show mine.h5", 0, "  mine.lua\n");
	expect(
		"$SYNOD pack mine.h5 && mkdir away && mv mine.zip away && cd away && $SYNOD verify mine.zip", 0, "reproduced");
	expect("sed s/0.5/0.25/g mine.lua > new.lua && mv mine.lua old.lua && mv new.lua mine.lua; $SYNOD verify mine.h5; "
		   "status=$?; mv old.lua mine.lua; exit $status",
		0, "mine.lua has changed");
}

TEST(parameters_of_a_script_are_swept)
{
	expect("$SYNOD run mine.yaml -q --set sweep.protocol.step='[1, 2]' --set stop.time='20 s'", 0,
		"\n2              limit, 100 % unanswered");
	expect("$SYNOD check mine.yaml --set protocol.stp=2", 1, "did you mean `step`?");
	expect("$SYNOD check mine.yaml --set protocol.step=x", 1, "protocol.step must be a number");
}

TEST(new_scripts_run)
{
	expect("$SYNOD new own --kind protocol", 0,
		"own.lua: edit this script, and run it with `synod run textbook-pbft --set "
		"protocol=own.lua`\n");
	expect(
		"$SYNOD run textbook-pbft -q --set protocol=own.lua --set sweep.protocol.needed='[2, 3]' --set stop.items=20 --kpi decided",
		0, "completed       20");
	expect("$SYNOD new mean.lua --kind aggregator && printf '5\\n1\\n3\\n' | $SYNOD eval mean.lua -", 0, "\n3\n");
	expect("$SYNOD new ./graph --kind graph", 2, "./graph.lua would hide the library");
	expect("$SYNOD new own --kind protocoll", 2, "rewards, tariff or lie, got protocoll");
}

TEST(a_rule_of_rewards_has_the_kpis_of_built_in_rules)
{
	write_file("flat.lua", "function weights(all) local w = {} for i = 1, #all do w[i] = 1 end return w end\n");
	write_file("flat.yaml", "validators: 4\nprotocol: raft\nworkload: vector\nscorer: none\nstop: {items: 5}\n");
	expect(
		"for rule in flat.lua proportional; do $SYNOD run flat.yaml -q --set rewards=$rule -o $rule.h5 >/dev/null && "
		"$SYNOD show $rule.h5 --csv | head -1 | tr , '\\n' | sort >$rule.txt || exit; done; "
		"cmp flat.lua.txt proportional.txt && $SYNOD stats flat.lua.h5 --kpi rewards_paid",
		0, "rewards");
}

/* Each command that `new` prints works, and the script's parameter changes the result. */
TEST(new_rules_run)
{
	static const char *const cases[][2] = {{"scorer", "scorer.width=0.01"}, {"rewards", "rewards.power=2"},
		{"tariff", "workload.billed.step=5"}, {"lie", "attacks.0.margin=0"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char command[600];
		snprintf(command, sizeof(command),
			"run=$($SYNOD new %s --kind %s | cut -d'`' -f2 | sed 's/^synod/$SYNOD/')\n"
			"run=\"$run -q --force --set replications=1 --set stop.items=10 --set predictor.train=50\"\n"
			"eval \"$run -o a.h5\" >/dev/null && eval \"$run -o b.h5 --set %s\" >/dev/null &&\n"
			"$SYNOD show a.h5 --csv >a && $SYNOD show b.h5 --csv >b && ! cmp a b",
			cases[i][0], cases[i][0], cases[i][1]);
		expect(command, 0, "differ");
	}
}

/* The first two rules expect a memory. The third sets its variable anew in each call. */
TEST(a_rule_that_expects_a_memory_gets_one_note)
{
	static const char *const cases[][2] = {
		{"local last function aggregate(p) last = 0.9 * (last or p[1]) + 0.1 * p[1] return last end", "notes: 1"},
		{"seen = {} function aggregate(p) seen[#seen + 1] = p[1] return seen[1] end", "notes: 1"},
		{"local sum function aggregate(p) sum = p[1] + p[2] return sum / 2 end", "notes: 0"},
	};
	write_file("rule.yaml",
		"validators: 4\nprotocol: pbft\nworkload: vector\naggregator: rule.lua\n"
		"stop: {items: 5}\nreplications: 2\n");
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		write_file("rule.lua", cases[i][0]);
		expect("$SYNOD run rule.yaml -q --force --set workload.dims=1 >out 2>&1 && "
			   "echo notes: $(grep -c 'rule.lua: .* has no memory' out)",
			0, cases[i][1]);
	}
}

#define LYING(protocol, attacks) \
	"$SYNOD run mine.yaml -q --force -o l.h5 --set stop.items=10 --set 'protocol={kind: lua, file: " protocol "}' " \
	"--set 'attacks=[" attacks "]' 2>&1 | cat"
#define LEADER "{kind: equivocate, nodes: [0], groups: [[2], [3]]}"

/* One liar breaks a protocol that trusts its leader, or whose quorums need not have an honest validator in common. Two break
 * the right one, but only if the second one lies, too. */
TEST(leaders_equivocate)
{
	expect(LYING("mine.lua", LEADER), 0, "agreement broken");
	expect(LYING("quorum.lua", "{kind: lying-leader, nodes: [0]}"), 0, "agreement broken");
	expect(LYING("byzantine.lua, quorum: 2", LEADER), 0, "agreement broken");
	expect(LYING("byzantine.lua", LEADER) " | grep -c unsafe; true", 0, "0\n");
	expect(LYING("byzantine.lua", LEADER ", {kind: collude, nodes: [1]}"), 0, "agreement broken");
}

/* The same with votes that name digests, and with fields before and after those that are forged. */
TEST(votes_name_digests)
{
	write_file("digests.lua",
		"tolerates = 'n > 3f'\n"
		"local last, known, batches, counts = 0, {}, {}, {}\n"
		"function request(transaction)\n"
		"  if self ~= 0 or known[transaction] then return end\n"
		"  last, known[transaction] = last + 1, true\n"
		"  multicast('offer', 'first', 0, last, {transaction}, {1.5, 'last'})\n"
		"  message.offer(0, 'first', 0, last, {transaction}, {1.5, 'last'})\n"
		"end\n"
		"local function count(instance, key)\n"
		"  counts[instance .. key] = (counts[instance .. key] or 0) + 1\n"
		"  local batch = batches[instance]\n"
		"  if batch and (counts[instance .. digest(batch)] or 0) >= 3 then commit(instance, batch) end\n"
		"end\n"
		"function message.offer(from, before, view, instance, transactions, after)\n"
		"  assert(before == 'first' and after[1] == 1.5 and after[2] == 'last')\n"
		"  batches[instance] = transactions\n"
		"  multicast('echo', view, instance, digest(transactions))\n"
		"  count(instance, digest(transactions))\n"
		"end\n"
		"function message.echo(from, of_view, instance, digest) count(instance, digest) end\n");
	expect(LYING("digests.lua", LEADER ", {kind: collude, nodes: [1]}"), 0, "agreement broken");
	expect(LYING("digests.lua", LEADER) " | grep -c 'unsafe\\|failed'; true", 0, "0\n");
}

TEST(other_attacks_find_their_messages)
{
	expect(LYING("byzantine.lua", "{kind: withhold, nodes: [1]}"), 0, "completed");
	expect(LYING("byzantine.lua", "{kind: withhold, nodes: [1, 2]}"), 0, "stalled");
	expect("$SYNOD trace mine.yaml --set protocol=lua --set stop.items=1 --kind accepted "
		   "--set 'attacks=[{kind: inflate-term, nodes: [1], by: 7}]'",
		0, "accepted from v1: of_view 7, instance 1\n");
	expect("$SYNOD trace mine.yaml --set protocol=byzantine.lua --set stop.items=1 --kind prepare --node 2 "
		   "--set 'attacks=[{kind: double-vote, nodes: [1]}]'",
		0, "prepare from v1: instance 1, digest 13208273591692682945");
	expect("$SYNOD check mine.yaml --set 'attacks=[{kind: withhold, nodes: [1]}]'", 1, "needs votes");
}

/* Each line of a script is wrong in its own way. */
TEST(errors_name_the_line_and_the_cause)
{
	const struct {
		const char *old, *new, *error;
	} wrong[] = {
		{"last + step", "last + stop", "mine.lua:6: attempt to perform arithmetic on a nil value (global 'stop')"},
		{"last = last + step", "while true do end", "mine.lua:6: more than 50000000 loops and calls in one step"},
		{"'learn'", "'lern'", "mine.lua:8: there is no function `message.lern`"},
		{"'learn', last,", "'learn',",
			"mine.lua:8: the fields of `learn` are `instance, transactions, more`, but there are 2"},
		{"commit(last, transaction)", "commit(last, 99)", "mine.lua:9: 99 is not a transaction"},
		{"commit(last, transaction)", "commit(0, transaction)", "instances are numbered 1, 2, 3, ..."},
		{"commit(last, transaction)", "send(4, 'learn', 1, 2, 3)", "there is no validator with this number"},
		{"commit(last, transaction)", "send({1, 4}, 'learn', 1, 2, 3)", "there is no validator with this number"},
		{"commit(last, transaction)", "send({1, 2, 1}, 'learn', 1, 2, 3)", "the list contains a validator twice"},
		{"commit(last, transaction)", "send({[0] = 1, 2}, 'learn', 1, 2, 3)", "must be 1, 2, 3, ..."},
		{"commit(last, transaction)", "send({true, true}, 'learn', 1, 2, 3)", "the number of a validator is expected"},
		{"commit(last, transaction)", "set_timer('lat', 1)", "mine.lua:9: there is no function `timer.lat`"},
		{"commit(last, transaction)", "multicast('learn', 1, 2, print)", "a message can't contain a function"},
		{"function request", "function reqest",
			"mine.yaml:1:29: error: protocol: a protocol needs the function `request(transaction)`"},
		{"function message.learn(from, ", "function message.learn(", NULL},
		{"local last = 0", "commit(1, 1)", "mine.lua:2: `commit` can be called from `start`, `request`, messages"},
		{"local last = 0", "tolerates = 'all'", "`tolerates` must be"},
		{"local last = 0", "roles = {lern = 'vote'}", "`roles` names `lern`, but there is no such function"},
		{"local last = 0", "roles = {learn = 'ballot'}", "`roles.learn` must be"},
		{"from, instance, transactions, more", "from, a, b, c, instance, transactions",
			"attacks cannot read `instance`"},
		{"function timer.late()", "function timer.late(", "mine.lua:16: "},
	};
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		char *text = strdup(protocol), *at = strstr(text, wrong[i].old), *changed = malloc(sizeof(protocol) + 100);
		assert_non_null(at);
		sprintf(changed, "%.*s%s%s", (int)(at - text), text, wrong[i].new, at + strlen(wrong[i].old));
		write_file("mine.lua", changed);
		struct output output = finish(start("$SYNOD run mine.yaml -q"));
		assert_int_not_equal(output.status, 0);
		if (wrong[i].error != NULL && strstr(output.err, wrong[i].error) == NULL) {
			fail_msg("%s: '%s' is not in '%s'", wrong[i].new, wrong[i].error, output.err);
		}
		output_free(&output);
		free(text);
		free(changed);
	}
	write_file("mine.lua", protocol);
}

/* The reader asks whether a script declares a key before it corrects the key's spelling, but not within a section. */
TEST(a_section_of_a_plugin_is_read_beside_a_script)
{
	write_file("pay.lua", "function weights(nodes) return {1, 1, 1, 1} end\n");
	write_file("pay.yaml", "validators: 4\nprotocol: raft\nworkload: dimweight\nrewards: {kind: lua, file: pay.lua}\n");
	expect("$SYNOD check pay.yaml --set 'rewards={file: pay.lua, plan: {pools: [2]}}'", 1, "rewards needs a `kind`");
	expect("$SYNOD check pay.yaml --set 'rewards.plan.epochs=[3]'", 0, "epochs: [3]");
	expect("$SYNOD check pay.yaml --set 'sweep={rewards.plan.epochs: [[3], [4]]}'", 0, "2 points");
	expect("$SYNOD check pay.yaml --set 'rewards={kind: lua, file: pay.lua, plan: {Epochs: [5]}}'", 0, "epochs: [5]");
	expect("$SYNOD check pay.yaml --set 'workload={publish: {every: 1 s}}'", 1, "workload needs a `kind`");
}

ALL_TESTS_WITH(prepare, remove_folder);
