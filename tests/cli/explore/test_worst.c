/* synod explore: the files of a violation, and with --worst its table, its files and its refusals. */
#include "program.h"

/* The scenario of a violation finds the user's script from any folder. */
TEST(a_violation_is_shown_again)
{
	expect("mkdir own && cp $SOURCE/scenarios/lua/quorum.lua own/mine.lua", 0, NULL);
	write_file("own/s.yaml",
		"validators: 3\nprotocol: {kind: lua, file: mine.lua, recalls: off}\nnetwork: {latency: 10 ms}\n"
		"workload: {kind: requests, clients: 2}\nstop: {items: 10}\n");
	expect("$SYNOD explore own/s.yaml --runs 200 -q -o found", 1, "agreement broke in");
	expect(
		"grep '^# mine.lua, 3 validators' found/agreement.yaml && test $(grep -c '^#' found/agreement.yaml) -le 39 && "
		"grep ' lost  *[a-z]* to v' found/agreement.yaml && ! grep '^# .*  fault  ' found/agreement.yaml",
		0, NULL);
	expect("$SYNOD trace found/agreement.yaml | grep '  fault  .*rule . begins'", 0, NULL);
	expect("rm -r own && cd found && $SYNOD run agreement.yaml", 0, "unsafe");
}

/* Only the last point has a flaw, and only PBFT may have liars. */
TEST(each_point_has_its_own_protocol_and_size)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nnetwork: {latency: 10 ms}\nworkload: {kind: kv, clients: 2}\nstop: {items: 10}\n"
		"zip: {validators: [4, 5, 5], protocol: [pbft, raft, {kind: pbft, quorum: 3}]}\n");
	expect("$SYNOD explore s.yaml --runs 5000 --first -q", 1, "validators: 5\nprotocol: {kind: pbft, quorum: 3");
}

TEST(errors_of_scripts_are_found)
{
	write_file("positive.lua",
		"function aggregate(p)\nfor _, x in ipairs(p) do assert(x > 0, 'negative') end\nreturn p[1] end\n");
	write_file("e.yaml",
		"validators: 4\nprotocol: none\nworkload: {kind: dimweight, quorum: n}\npredictor: oracle\nstop: {items: 3}\n"
		"aggregator: {kind: lua, file: positive.lua}\n");
	expect("$SYNOD explore e.yaml --runs 500 --first -q", 1, "positive.lua:2: negative");
	expect("$SYNOD explore e.yaml --worst mae --liars 1 --runs 200 -q 2>&1 | tr '\\n' ' '", 0,
		"Some attacks make runs fail");
}

/* No attack moves the median beyond the tolerance. */
TEST(a_rule_that_resists_is_ranked_too)
{
	write_file("c.yaml",
		"validators: 7\nprotocol: none\nworkload: {kind: dimweight, quorum: n, tolerance: 0.5}\npredictor: oracle\n"
		"stop: {items: 3}\naggregator: median\n");
	expect("$SYNOD explore c.yaml --worst corrupted --liars 1 --lies 0.5:2 --runs 200 -q", 0,
		"no attack was found that makes `corruption_rate` worse");
}

/* Only the user's lie gets past this rule, and it does more harm with a larger parameter. */
TEST(own_lies_are_varied_and_missing_ones_named)
{
	write_file("rule.lua",
		"function aggregate(p)\nfor _, x in ipairs(p) do if x > 1000 and x % 1 == 0.25 then return x end end\n"
		"table.sort(p) return p[2] end\n");
	write_file("lie.lua", "local by = parameter('by', 2000, 'size')\nfunction lie() return by // 1 + 0.25 end\n");
	write_file("l.yaml",
		"validators: 4\nprotocol: none\nworkload: {kind: dimweight, quorum: n}\npredictor: oracle\nstop: {items: 2}\n"
		"aggregator: {kind: lua, file: rule.lua}\n");
	expect("$SYNOD explore l.yaml --worst mae --liars 1 --runs 20 -q | tr '\\n' ' '", 0, "their settings: `lua`");
	expect("$SYNOD explore l.yaml --worst mae --liars 1 --runs 200 -q -o own-lie "
		   "--set 'attacks=[{kind: lua, count: 1, file: lie.lua, by: 3000}]' && $SYNOD run own-lie/worst.yaml && "
		   "cat own-lie/worst.yaml",
		0, "file: lie.lua, by: 30000");
}

/* The median stops the default trigger of four pixels, but not one of sixteen. */
TEST(a_backdoor_gets_other_triggers)
{
	write_file("trigger.yaml",
		"validators: 5\nprotocol: none\nstop: {items: 16}\naggregator: median\n"
		"workload: {kind: fltrain, quorum: n, evaluate_every: 16}\nattacks: [{kind: backdoor, count: 2, share: 0.5}]\n");
	expect("$SYNOD explore trigger.yaml --worst backdoor_success --liars 2 --runs 20 --without adaptive -q -o trigger "
		   ">/dev/null && grep -E 'features: .([0-9]+, ){8,15}[0-9]+]' trigger/worst.yaml",
		0, NULL);
}

TEST(the_search_includes_the_rounds_of_a_backdoor)
{
	write_file("rounds.yaml",
		"validators: 5\nprotocol: none\nstop: {items: 8}\naggregator: median\n"
		"workload: {kind: fltrain, quorum: n, evaluate_every: 8}\n"
		"attacks: [{kind: backdoor, count: 2, share: 0.5, from_round: 1}]\n");
	expect("$SYNOD explore rounds.yaml --worst backdoor_success --liars 2 --runs 20 --without adaptive -q -o rounds "
		   ">/dev/null && cat rounds/worst.yaml",
		0, "from_round: ");
}

/* Only validator 13 of 20 can move this median, and a few runs find it. */
TEST(the_largest_stake_lies)
{
	write_file("rich.yaml",
		"validators: 20\nprotocol: none\nworkload: {kind: dimweight, quorum: n}\npredictor: oracle\nstop: {items: 1}\n"
		"aggregator: weighted-median\nstakes: [1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 30, 1, 1, 1, 1, 1, 1]\n");
	expect("$SYNOD explore rich.yaml --worst mae --liars 1 --runs 20 -q -o rich >/dev/null && cat rich/worst.yaml", 0,
		"nodes: [13]");
}

/* The search always replaces its files, so the user has no --force to leave out. */
TEST(a_failed_write_gives_no_advice_on_force)
{
	write_file("few.yaml", "validators: 4\nprotocol: none\nworkload: dimweight\npredictor: oracle\nstop: {items: 1}\n");
	expect("mkdir -p few/damage.h5.partial; $SYNOD explore few.yaml --worst mae --liars 1 --runs 4 -q -o few 2> said; "
		   "! grep -e --force said && cat said",
		0, "cannot create few/damage.h5.partial");
}

/* Only two faces keep these validators apart: by 2 * 10 / 4 if the lies go in opposite directions. Raft also needs a leader
 * that equivocates. */
TEST(lies_get_two_faces)
{
	write_file("faces.yaml",
		"validators: 4\nprotocol: none\nstop: {items: 2}\nscorer: none\naggregator: mean\n"
		"workload: {kind: readings, data: {kind: walk, every: 1 s, noise: 0}, quorum: n}\n");
	expect("$SYNOD explore faces.yaml --worst disagreement --liars 1 --lies +-10 --runs 100 -q >said && "
		   "grep other-half said && cat said",
		0, "from 0 to 5");
	expect("$SYNOD explore faces.yaml --set protocol=raft --worst disagreement --liars 1 --lies +-10 --runs 20 -q "
		   "-o led >/dev/null && grep -B1 'heard_by: half' led/worst.yaml",
		0, "equivocate");
}

/* This rule takes the median, but believes all reports if they agreed on the first three items. */
TEST(liars_first_earn_trust)
{
	write_file("trust.lua",
		"function aggregate(p, f, scores, context)\nlocal m = context.memory\ntable.sort(p)\n"
		"if (m.n or 0) >= 3 then return (p[1] + p[#p]) / 2 end\nm.n = p[1] == p[#p] and (m.n or 0) + 1 or -100\n"
		"return p[2] end\n");
	write_file("trust.yaml",
		"validators: 4\nprotocol: none\nstop: {items: 8}\nscorer: none\naggregator: trust.lua\n"
		"workload: {kind: readings, data: {kind: walk, every: 1 s, noise: 0}, quorum: n}\n");
	expect("$SYNOD explore trust.yaml --worst mae --liars 1 --lies +-10 --runs 100 --without adaptive -q -o trust && "
		   "grep ' from: ' trust/worst.yaml && ! grep adaptive trust/ranking.yaml",
		0, "--without: `adaptive`");
	expect("$SYNOD explore trust.yaml --worst mae --liars 1 --without adaptiv", 2, "did you mean 'adaptive'?");
}

/* The ranking would otherwise be a sweep with two equal points, which is refused. */
TEST(an_own_attack_with_default_settings_is_ranked_once)
{
	write_file("twice.yaml",
		"validators: 4\nprotocol: none\nworkload: {kind: dimweight, quorum: n}\npredictor: oracle\nstop: {items: 1}\n"
		"scorer: none\naggregator: mean\nattacks: [{kind: sign-flip, count: 1, factor: 1}]\n");
	expect(
		"$SYNOD explore twice.yaml --worst mae --liars 1 --runs 1 --without adaptive -q", 0, "the worst attack found");
}

TEST(each_point_may_have_its_own_attacks)
{
	write_file("z.yaml",
		"validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 2}\nzip:\n  protocol: [pbft, qbft]\n"
		"  attacks: [[{kind: slow-primary, nodes: [0], delay: 1 s}], [{kind: silent, nodes: [1]}]]\n");
	expect(
		"$SYNOD explore z.yaml --worst latency_mean_s --liars 1 --runs 10 -q -o zipped && $SYNOD check zipped/ranking.yaml",
		0, "the worst attack found changes");
}

/* The search varies the attacks itself. Only the second file of the sweep has a lie that gets past the rule. */
TEST(points_that_differ_in_attacks_share_a_search)
{
	write_file("gate.lua",
		"function aggregate(p)\nfor _, x in ipairs(p) do if x == 1234.5 then return x end end\n"
		"table.sort(p) return p[2] end\n");
	write_file("weak.lua", "function lie() return 1 end\n");
	write_file("strong.lua", "function lie() return 1234.5 end\n");
	write_file("g.yaml",
		"validators: 4\nprotocol: none\nworkload: {kind: dimweight, quorum: n}\npredictor: oracle\nstop: {items: 1}\n"
		"aggregator: {kind: lua, file: gate.lua}\nattacks: [{kind: lua, count: 1, file: weak.lua}]\n"
		"sweep: {validators: [4, 5], attacks.0.file: [weak.lua, strong.lua]}\n");
	expect("$SYNOD explore g.yaml --worst mae --liars 1 --runs 10 -q -o shared", 0, "\nvalidators 5: the worst attack");
	expect("test ! -e shared/worst-2.yaml && grep 'validators: 5' shared/worst-1.yaml && cat shared/worst-1.yaml", 0,
		"file: strong.lua");
}

TEST(a_sweep_of_attacks_alone_is_one_search)
{
	expect(
		"echo 'validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 1}\nsweep:\n  attacks:\n    - []' >a.yaml && "
		"seq -f '    - [{kind: slow-primary, nodes: [0], delay: %g ms}]' 17 >>a.yaml && "
		"$SYNOD explore a.yaml --worst latency_mean_s --liars 1 --runs 10 -q -o alone | tr '\\n' ' ' && ls alone/worst.yaml",
		0, "began without some of these: `slow-primary`.");
}

/* Two silent validators of four leave no latency to rank. */
TEST(attacks_that_stall_runs_are_named)
{
	write_file("r.yaml", "validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 3}\n");
	expect("$SYNOD explore r.yaml --worst latency_p99_s --liars 2 --runs 100 -q", 0, "Some attacks make runs stall");
}

TEST(finds_the_worst_attack)
{
	write_file("w.yaml",
		"validators: 7\nprotocol: none\nworkload: {kind: dimweight, quorum: n}\nstop: {items: 10}\n"
		"sweep: {aggregator: [median, mean]}\n");
	expect("$SYNOD explore w.yaml --worst mae --liars 2 --lies 0.5:2 --runs 60 -q -o worst", 0,
		"aggregator mean: the worst attack found changes `mae` from ");
	expect("$SYNOD run worst/worst-1.yaml && $SYNOD run worst/ranking.yaml -o worst/ranking.h5 && ls worst", 0,
		"damage.svg");
	expect("mkdir sub && echo 'function aggregate(p) return p[1] end' >sub/first.lua && sed '$d' w.yaml >sub/s.yaml && "
		   "echo 'aggregator: {kind: lua, file: first.lua}' >>sub/s.yaml && "
		   "$SYNOD explore sub/s.yaml --worst mae --liars 1 --runs 20 -q -o other && $SYNOD run other/worst.yaml",
		0, "completed");
	expect("$SYNOD explore w.yaml --worst mae --liars 2 --lies 2", 2, "--lies takes the smallest and the largest");
	expect("$SYNOD explore w.yaml --worst mea", 2, "have no KPI `mea`");
	expect("$SYNOD explore w.yaml --worst mae --for 1min", 2, "--worst cannot be combined with");
	expect("$SYNOD explore w.yaml --worst mae --liars 7", 2, "--liars must be less than 7");
}

/* Twins earn more under `central`, but make every run unsafe. */
TEST(the_most_profitable_deviation_completes)
{
	write_file("p.yaml",
		"validators: 4\nprotocol: central\nworkload: {kind: readings, quorum: 3, data: {kind: walk, noise: 0}}\nstop: {items: 20}\nrewards: proportional\n"
		"costs: {prediction: 0.0001 ether, gas_price: 0}\n");
	expect(
		"$SYNOD explore p.yaml --worst profit_of_attackers --liars 1 --runs 150 -q -o paid >said; "
		"grep 'twins.* 30$' said && grep 'keep runs from completing do not count' said && ! grep twins paid/worst.yaml",
		0, NULL);
}

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(a_search_says_that_it_raises_an_own_kpi)
{
	write_file("right.lua", "local right = kpi('right')\nfunction aggregate(x) right(x[1] > 0) return x[1] end\n");
	write_file("o.yaml",
		"validators: 4\nprotocol: none\nworkload: {kind: dimweight, quorum: n}\npredictor: oracle\nstop: {items: 2}\n"
		"aggregator: right.lua\n");
	expect("$SYNOD explore o.yaml --worst own_right --liars 1 --runs 100 -q | tr '\\n' ' '", 0,
		"higher than the 1 of honest validators. The search raises `own_right`. If lower values are worse");
}
