/* Rules that know their senders and have a memory. The numbers of the shipped rules are computed from their sources. */
#include "rule_outputs.h"

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(chainlink_reports_what_has_moved_or_is_due)
{
	prints(EVAL("4\\n2\\n1\\n3\\n", "chainlink"), "3");
	prints(EVAL("item,time,x\\na,0,2000\\nb,1,2009\\nc,60,2009\\nd,61,2009\\ne,62,9000\\n",
			   "chainlink") "--set deviation=0.5% --set heartbeat=60s --set max=5000 | cut -d, -f3",
		"2000 2000 2000 2009 2009");
	prints(
		EVAL("item,x\\n1,0\\n2,0\\n3,1\\n4,1.005\\n", "chainlink") "--set deviation=0.5% | cut -d, -f3", "0 0 1 1.005");
	prints(EVAL("item,x\\n1,600000000000\\n2,602999999999\\n3,597000000001\\n4,597000000000\\n",
			   "chainlink") "--set deviation=0.5% | cut -d, -f3",
		"600000000000 600000000000 600000000000 597000000000");
	prints(EVAL("7\\n", "chainlink") "--set max=5", "undecided");
	prints(RUN("a,b,c,d\\n1,2,2000,4000\\n1,2,2009,4000\\n1,2,1990,4000\\n", "classes: off",
			   "aggregator: {kind: chainlink, deviation: 0.005}", "readings", DECISIONS),
		"2000 2000 1990");
}

/* Of seven oracles, five, four and six report. */
#define FEW "a,b,c,d,e,f,g\\n1,2,3,4,5,,\\n,,,60,70,80,90\\n,10,20,30,40,50,9000\\n"

TEST(chainlink_needs_the_observations_of_the_whole_network)
{
	prints(RUN(FEW, "classes: off", "aggregator: chainlink", "readings", DECISIONS), "3 3 40");
	prints(RUN(FEW, "classes: off", "aggregator: {kind: chainlink, faulty: 1}", "readings", DECISIONS), "3 80 40");
	prints(EVAL("item,x\\n1,1\\n1,2\\n1,3\\n1,4\\n2,50\\n2,60\\n3,7\\n3,8\\n3,9\\n", "chainlink") "| cut -d, -f3",
		"3 3 8");
	/* The single reports are the leader's, and would overtake the row before them. */
	prints(RUN("a,b,c,d\\n1,2,3,4\\n70,,,\\n5,6,7,8\\n80,,,\\n90,,,\\n9,9,9,9\\n", "classes: off",
			   "aggregator: chainlink", "readings",
			   "wc -l") "; sed -i 's|rate: 1 /s|rate: 500 /s|' t.yaml; $SYNOD run t.yaml -q -o t.h5 --force >&2; "
						"$SYNOD show t.h5 --csv --table readings | tail -n +2 | " DECISIONS,
		"6 3 3 7 7 7 9");
	/* A rejected report is an invalid observation. */
	prints(RUN("a,b,c,d,e,f,g\\n1,2,3,900,900,,\\n", "classes: off", "aggregator: chainlink\\nscorer: mad", "readings",
			   DECISIONS),
		"2");
}

TEST(chainlink_selects_the_upper_median_of_the_reports_that_a_leader_picks)
{
	write_file("t.csv", "a,b,c,d,e,f,g,h,i,j,truth\n0,0,0,100,101,102,103,104,105,106,0\n");
	write_file("t.yaml",
		"protocol: pbft\naggregator: chainlink\nnetwork: {latency: 10 ms}\nworkload: {kind: readings, data: t.csv}\n"
		"attacks: [{kind: targeted, nodes: [0, 1, 2], offset: 900}, {kind: pick-reports, nodes: [0]}]\n"
		"sweep: {workload.quorum: [n, auto]}\n");
	prints(KPI_OF("mae", ""), "105 106");
	prints(KPI_OF("mae", "--set attacks.0.offset=-900 --set attacks.1.direction=down"), "102 100");
}

/* Means of order statistics of normal errors. Their standard deviations are below 0.75, so that 0.16 is three standard
 * errors of 200 items. */
TEST(liars_shift_chainlinks_median_by_order_statistics)
{
	write_file("t.yaml",
		"validators: 10\nprotocol: central\naggregator: chainlink\nstop: {items: 200}\n"
		"workload: {kind: readings, data: {kind: walk, sd: 0, noise: 1}}\n"
		"attacks: [{kind: targeted, nodes: [0, 1, 2], offset: 50}]\n"
		"sweep: {attacks.0.offset: [-50, 50]}\n");
#define NEAR(means) \
	" | paste -s | awk '{split(\"" means "\", m); for (i in m) n += ($i - m[i]) ^ 2 < 0.16 ^ 2; print n}'"
#define LARGE "--set validators=31 --set 'attacks.0.nodes=[0, 1, 2, 3, 4, 5, 6, 7, 8, 9]' "
#define DOWN(nodes) "--set 'faults=[{kind: crash, nodes: [" nodes "]}]'"
	prints(KPI_OF("bias", "--set workload.quorum=n") NEAR("-0.353 0.757"), "2");
	prints(KPI_OF("bias", LARGE "--set workload.quorum=n") NEAR("-0.630 0.630"), "2");
	prints(KPI_OF("bias", DOWN("7, 8, 9")) NEAR("-1.029 1.029"), "2");
	prints(KPI_OF("bias", LARGE DOWN("21, 22, 23, 24, 25, 26, 27, 28, 29, 30")) NEAR("-1.586 1.586"), "2");
}

TEST(durations_of_rules_are_in_the_time_of_the_table)
{
	write_file("t.csv", "time,truth,a,b,c,x\n0,50,50,50,50,1\n60,50.1,50.1,50.1,50.1,1\n61,50.2,50.2,50.2,50.2,1\n");
	write_file("t.yaml",
		"protocol: pbft\naggregator: {kind: chainlink, deviation: 5 %, heartbeat: 1 min}\n"
		"workload: {kind: readings, data: t.csv, time: time, sources: [a, b, c]}\nsweep: {workload.speed: [1, 7, 0.1]}\n");
	prints(KPI_OF("mae", ""), "0.033333 0.033333 0.033333");
}

#define QUOTES \
	"item,source,value,sd,age,truth\\n1,a,100,10,0,110\\n2,a,10100,100,0,0\\n2,b,11000,1000,0,0\\n3,a,100,1,0,99\\n3,b,104,2,0,99\\n" \
	"3,c,900,1,11,99\\n4,a,-100,1,0,-99\\n4,b,-104,2,0,-99\\n4,d,5,0,0,-99\\n5,a,100,2,0,0\\n5,b,103,1,9,0\\n5,c,500,1,0,0\\n"
#define AGGREGATES "100 90 110 10150 9300 11000 101 98 104 -102 -104 -100 103 -293 499"

TEST(pyth_leaves_out_old_quotes_and_gives_an_interval)
{
	prints(EVAL(QUOTES, "pyth") "| cut -d, -f3-", AGGREGATES);
	prints(RUN(QUOTES, "sd: sd, age: age", "aggregator: pyth", "readings", "cut -d, -f10,16,17"), AGGREGATES);
	expect("$SYNOD run t.yaml -q -o t.h5 --force && $SYNOD show t.h5 --json | grep -q '\"coverage\": *0.\\(6\\|59\\)'",
		0, "coverage");
	prints(EVAL("x,sd\\n1,.01\\n1.04,.02\\n", "pyth") "--set tick=0.01", "1.01 interval 0.98 1.04");
	prints(EVAL("x,sd\\n1,.01\\n1.04,.02\\n", "pyth") "--set minimum=3", "undecided");
}

#define SLOTS \
	"item,time,source,value,sd\\n1,0,a,100,1\\n1,0,b,102,1\\n1,0,c,110,1\\n2,0.4,c,110,1\\n3,9,b,90,1\\n4,10.4,c,110,1\\n"

TEST(pyth_keeps_no_quotes_of_independent_items)
{
	prints(RUN("a,b,c,x,y,z\n100,100,100,1,1,1\n5,,,1,,\n", "sd: [x, y, z]", "aggregator: pyth", "readings", DECISIONS),
		"100 5");
	expect("$SYNOD check t.yaml -q", 0, "these items are independent: if the rows are a series");
}

TEST(pyth_keeps_each_quote_until_it_is_replaced_or_old)
{
	prints(EVAL(SLOTS, "pyth") "| cut -d, -f3-", "102 95 109 102 95 109 100 91 109 100 90 110");
	prints(RUN(SLOTS, "time: time, sd: sd, speed: 3", "aggregator: pyth", "readings", DECISIONS), "102 102 100 100");
	/* The honest decision has no earlier lie in it. */
	write_file("t.csv", "time,a,b,c,x,y,z\n0,10,20,30,1,1,1\n1,10,20,30,1,1,1\n");
	write_file("t.yaml",
		"protocol: pbft\naggregator: pyth\nworkload: {kind: readings, data: t.csv, time: time, sd: [x, y, z]}\n"
		"attacks: [{kind: targeted, nodes: [0], offset: 100}]\n");
	prints(KPI_OF("shift", ""), "5");
}

#define EPOCHS "item,stake,a,b\\n1,4,.8,.2\\n1,3,.7,.3\\n1,3,0,1\\n2,4,.8,.2\\n2,3,.7,.3\\n2,3,.7,.3\\n"
#define WEIGHTS "a,b,c\\n.8,.7,0\\n.2,.3,1\\n.8,.7,.7\\n.2,.3,.3\\n"

TEST(yuma_pays_dividends_by_bonds)
{
	prints(EVAL(EPOCHS, "yuma") "| head -4 | cut -d, -f3-",
		"0.653333 0.346667 0.48 0.4 0.12 0.729167 0.270833 0.4875 0.396875 0.115625");
	prints(EVAL(EPOCHS, "$SOURCE/scenarios/lua/yuma.lua") "--set penalty=0 | sed -n 2p",
		"1 credits 0.453473 0.325251 0.221277");
	prints(RUN(WEIGHTS, "vector: 2", "stakes: [4, 3, 3]\\naggregator: yuma\\nrewards: yuma", "reports", BY_SENDER("6")),
		"0.48 0.4 0.12 0.4875 0.396875 0.115625");
	prints("$SYNOD show t.h5 --csv --table readings | tail -n +2 | " DECISIONS, "0.653333 0.346667 0.729167 0.270833");
	expect("$SYNOD cite t.h5", 0, "Yuma Consensus");
	expect("$SYNOD check t.yaml --set workload.vector=1", 1, "needs vectors");
}

TEST(allora_takes_the_median_until_a_loss_is_known)
{
	prints(EVAL("10\\n30\\n1000\\n", "allora"), "30");
	prints(EVAL("item,x,truth\\n1,10,\\n1,30,\\n1,50,\\n1,1000,\\n2,1,0\\n2,2,0\\n2,9,0\\n", "allora") "| cut -d, -f3",
		"40 2");
	prints(EVAL("10\\n30\\n1001\\n", "allora") "--set 'regrets=[0, 0, 0]' | head -1", "347");
}

TEST(allora_learns_from_audits)
{
	prints(EVAL("110\\n100\\n102\\n", "allora") "--set 'regrets=[-0.1,0.1,0]'",
		"100.360289 weights 0.020537 1.851311 0.286048");
	prints(RUN("a,b,c\\n100,102,110\\n", "classes: off", "aggregator: {kind: allora, regrets: [0.1, 0, -0.1]}",
			   "reports", BY_SENDER("5")),
		"1.851311 0.286048 0.020537");
	/* The errors 1, 10 and 100 against the network's median of 10 give the regrets 0.2, 0 and -0.2. */
	prints(EVAL("item,x,truth\\n1,1,0\\n1,10,0\\n1,100,0\\n2,100,\\n2,102,\\n2,110,\\n",
			   "allora") "| grep decision | cut -d, -f3",
		"10 100.335092");
	prints(RUN("a,b,c,truth\\n1,10,100,0\\n100,102,110,\\n", "classes: off",
			   "aggregator: allora\\naudit: {share: 1, delay: 0 s}", "readings", DECISIONS),
		"10 100.335092");
}

#define SOURCES "10,20,30\\n11,19,32\\n9,22,29\\n20,10,45\\n"

TEST(crh_weighs_the_sources_of_a_vector)
{
	prints(EVAL(SOURCES, "crh") "--set passes=1 | head -1", "10.154122 20.076464 30.538829");
	prints(EVAL(SOURCES, "crh") "--set divisor=sum | head -1", "10.027186 20.225179 30.298517");
	prints(EVAL("0.1\\n0.7\\n", "crh") "| head -1", "0.4");
	prints(EVAL("20.1\\n19.8\\n", "crh") "| head -1", "19.95");
	prints(EVAL("1,5\\n1,5\\n", "crh") "| head -1", "1 5");
	prints(RUN("a,b,c,d\\n10,11,9,20\\n20,19,22,10\\n30,32,29,45\\n", "vector: all", "aggregator: crh", "readings",
			   DECISIONS),
		"10.006516 20.247637 30.267186");
}

TEST(classes_are_voted_by_stake)
{
#define VOTED(keys) \
	RUN("a,b,c,d\\nx,y,y,z\\nx,y,z,z\\n", "classes: on", "stakes: [4, 2, 1, 3.5]\\n" keys, "readings", "cut -d, -f15")
	prints(VOTED("aggregator: {kind: weighted-majority, by_stake: on}"), "x z");
	prints(VOTED("aggregator: weighted-majority"), "y z");
	expect("$SYNOD check t.yaml -q", 0, "`weighted-majority` (with by_stake = on)");
}

TEST(the_bound_by_stake_holds_against_invented_identities_but_not_with_a_scorer)
{
	prints(RUN("a,b,c,d,e\\n1,2,3,4,5\\n", "identities: open",
			   "stakes: [1, 1, 9, 9, 9]\\naggregator: weighted-median\\n"
			   "attacks: [{kind: targeted, nodes: [0], offset: 50}, {kind: sybil, nodes: [0]}]",
			   "readings", DECISIONS),
		"4");
	expect("$SYNOD check t.yaml -q --set scorer=isolation", 0, "`isolation` ignores stakes");
}

#define LABELS "0,0,0,1,1,1\\n0,0,0,1,1,1\\n0,0,1,1,1,0\\n0,1,1,0,0,1\\n1,0,1,0,0,1\\n"

TEST(dawid_skene_overrules_the_majority)
{
	prints(EVAL(LABELS, "dawid-skene") "--set passes=0", "0 0 1 1 1 1");
	prints(EVAL(LABELS, "dawid-skene"), "0 0 0 1 1 1");
	prints(
		"(cat $SOURCE/scenarios/lua/dawid-skene.lua; echo 'function aggregate(p, f, s, c) "
		"local votes, _, used = votes_of(p, c.reports) return probabilities_of(votes, used, 2)[1] end') >r.lua; " EVAL(
			LABELS, "r.lua") "--set passes=1",
		"0.857143 0.857143 0.671233 0.178771 0.178771 0.223065");
	prints(RUN("p,q,r,s,t\\nz,z,z,z,k\\nz,z,z,k,z\\nz,z,k,k,k\\nk,k,k,z,z\\nk,k,k,z,z\\nk,k,z,k,k\\n", "vector: all",
			   "aggregator: dawid-skene", "readings", "cut -d, -f15"),
		"z z z k k k");
	expect("$SYNOD cite t.h5", 0, "Observer Error-Rates");
}

TEST(dawid_skene_decides_a_sparse_crowd_as_its_script_does)
{
	expect("awk 'BEGIN {print \"item,source,value\"; for (i = 0; i < 450; i++) {k = int(i / 3); "
		   "print k \",\" (k + i % 3 * 4) % 11 \",c\" (i * i % 7 < 3 ? k % 4 : i * i % 13 % 5)}}' >t.csv",
		0, NULL);
	write_file("t.yaml",
		"protocol: {kind: none, replicas: one}\nrecord: [readings]\n"
		"workload: {kind: readings, data: t.csv, item: item, source: source, value: value, vector: all, quorum: n}\n");
	expect(
		"decide() { $SYNOD run t.yaml -q -o t.h5 --force --set \"aggregator=$1\" >&2 && $SYNOD show t.h5 --csv --table readings; }; "
		"decide dawid-skene >a && decide $SOURCE/scenarios/lua/dawid-skene.lua >b && cmp a b && "
		"decide '{kind: dawid-skene, passes: 0}' >b && ! cmp -s a b",
		0, NULL);
}

TEST(peer_prediction_pays_agreement_beyond_chance)
{
	prints(EVAL("1,1,0,0,1\\n1,0,0,0,1\\n", "peer-prediction"), "credits 0.4 0.4");
	prints(EVAL("1,1,1,1,1\\n1,0,0,0,1\\n", "peer-prediction"), "credits 0 0");
	prints(RUN("a,b\\n1,1\\n1,0\\n0,0\\n0,0\\n1,1\\n", "classes: on", "rewards: peer-prediction", "reports",
			   "awk -F, '{sum += $6} END {print sum / NR}'"),
		"0.4");
}

TEST(stakes_are_the_power_unless_given)
{
	prints(EVAL("x,stake\\n1,.1\\n2,.2\\n8,.3\\n99,0\\n", "weighted-median"), "5");
	prints(RUN("a,b,c,d\\n1,2,3,9\\n", "classes: off", "aggregator: weighted-median", "readings", DECISIONS), "2.5");
#define AGAIN(sets) \
	"$SYNOD run t.yaml -q -o t.h5 --force " sets " >&2; $SYNOD show t.h5 --csv --table readings | tail -1 | " DECISIONS
#define POWER "--set 'protocol={kind: tendermint, power: [1, 1, 1, 4]}' "
	expect("$SYNOD check t.yaml --set 'stakes=[1, 2]'", 1, "has 2 values for 4 validators");
	expect("$SYNOD run t.yaml -q -o t.h5 --force --set aggregator=pyth", 0, "`synod list pyth` says what it needs");
	expect("$SYNOD list pyth", 0, "`workload.sd`");
	prints(AGAIN(POWER), "9");
	prints(AGAIN(POWER "--set 'stakes=[9, 1, 1, 1]'"), "1");
}

TEST(figures_compare_with_honest_work)
{
	write_file("p.yaml",
		"protocol: pbft\nworkload: dimweight\npredictor: oracle\nstop: {items: 8}\nreplications: 2\n"
		"rewards: {kind: proportional, sessions: 4, epochs: 1}\n"
		"costs: {prediction: 1 ether}\nrecord: [strategies]\nsweep:\n  validators: [4, 5]\n"
		"  attacks: [[], [{kind: choose, count: 1, among: [honest, free-rider], every: 2}]]\n");
	expect("$SYNOD run p.yaml -q -o p.h5 && "
		   "$SYNOD plot p.h5 --kind box --kpi profit_of_attackers --by validators -o b.svg && "
		   "grep -q \"'honest validator'\" b.gp && ! grep \"label 'no attacks'\" b.gp && "
		   "awk '/x, median/ {getline; y = $2} END {exit y < -8.5 || y > -7}' b.dat",
		0, NULL);
	expect("$SYNOD plot p.h5 --kind box --kpi mae --by validators -o m.svg && cat m.gp", 0, "label 'no attacks'");
	expect("$SYNOD plot p.h5 --kind strategies -o s.svg && sed 's/<[^>]*>//g' s.svg | tr -s ' \\t\\n' ' '", 0,
		"reports or jobs. The error is the decisions’ mean absolute error. Runs are left out");
}

#define SCRIPT(text) "echo '" text "' >r.lua; "
#define AGGREGATE(body) SCRIPT("function aggregate(p, f, s, c) " body " end")

TEST(a_memory_keeps_plain_values)
{
	prints(
		AGGREGATE(
			"local m = c.memory; if not m.a then m.a = {1, 2.5, {-3}, [9] = \"x\", [0.5] = false, [true] = 1} return 0 end; "
			"assert(m.a[9] == \"x\" and m.a[0.5] == false and math.type(m.a[1]) == \"integer\"); "
			"return m.a[2] + m.a[3][1] + m.a[true] + c.truth(0) + #c.audits")
			EVAL("item,x,truth\\n1,0,10\\n2,0,\\n3,0,\\n", "r.lua") "| cut -d, -f3",
		"0 11.5 10.5");
	expect(AGGREGATE("c.memory.m = c.memory return 1") EVAL("1\\n", "r.lua"), 2, "contain itself");
	expect(AGGREGATE("c.memory.f = print return 1") EVAL("1\\n", "r.lua"), 2, "cannot keep a function");
	expect(AGGREGATE("c.memory.s = (\"x\"):rep(5e6) return 1") EVAL("1\\n", "r.lua"), 2, "beyond 4 MiB");
	expect(AGGREGATE("c.interval = {2, 1} return 1") EVAL("1\\n", "r.lua"), 2, "ascending order");
	expect(SCRIPT("function aggregate(...) return select(\"#\", ...) end") EVAL("1\\n", "r.lua"), 0, "3\n");
	prints(
		SCRIPT(
			"function weights(p, c) c.memory[1] = (c.memory[1] or 0) + 2; return {c.memory[1], c.reports[2].stake} end")
			EVAL("item,score,quality,reliability,stake\\n1,0,0,0,1\\n1,0,0,0,2\\n2,0,0,0,1\\n2,0,0,0,1\\n",
				"r.lua") "--set pool=100",
		"50 50 80 20");
}

/* A copy for each item would exceed the limit. The slow validator needs closings that have been released. */
TEST(old_copies_of_a_memory_are_released)
{
	write_file("m.lua",
		"function aggregate(p, f, s, c) local m = c.memory; m.n = (m.n or 0) + 1; m.s = m.s or ('x'):rep(1100):rep(1000); return m.n end\n");
	write_file("t.yaml",
		"protocol: pbft\nvalidators: 4\naggregator: m.lua\nworkload: {kind: readings, data: {kind: walk, every: 100 ms}}\n"
		"stop: {items: 40, memory: 60 MB}\nfaults: [{kind: slow-link, to_nodes: [3], delay: 1 s, until: 0.5 s}]\n");
	expect("$SYNOD run t.yaml -q -o t.h5 --force", 0, "completed");
}

TEST(scripts_call_builtin_rules_and_lie_on_vectors)
{
	prints(
		SCRIPT(
			"function aggregate(p) local r = nearest_mean(p, {3, 100}, 2); for k, c in sorted_columns(p) do r[k] = r[k] + c[2] * 100 end; return r end")
			EVAL("1,9\\n2,7\\n5,1\\n50,2\\n", "r.lua"),
		"201.5 208");
	prints(SCRIPT("function aggregate(p) return builtin(\"trimmed-mean\", p, {faulty = 1}) end")
			   EVAL("1,9\\n2,7\\n4,1\\n50,2\\n", "r.lua"),
		"3 4.5");
	prints(SCRIPT("function score(p) return builtin(\"mad\", p) end")
			   EVAL("1\\n2\\n3\\n90\\n", "r.lua") ">a; " EVAL("1\\n2\\n3\\n90\\n", "mad") "| cmp a - && echo same",
		"same");
	expect(SCRIPT("function aggregate(p) return builtin(\"krum\", p, {fault = 1}) end") EVAL("1\\n", "r.lua"), 2,
		"r.lua:1: `krum` has no parameter `fault`");
	expect(SCRIPT("function aggregate(p) return sort({1, 0/0})[1] end") EVAL("1\\n", "r.lua"), 2, "entry 2");
	prints(SCRIPT("function lie_vectors(h, own) return {{h[1][2], h[2][1]}, {#own, 0}} end")
			   EVAL("1,2\\n3,4\\n", "r.lua") "-f 2",
		"2 3 2 0");
}

TEST(notes_explain_why_work_earns_nothing)
{
	write_file("mean.lua", "function credit(p) local r = {}; for i = 1, #p do r[i] = -1 end; return r end\n");
	write_file("loss.yaml",
		"validators: 4\nprotocol: raft\nworkload: readings\nstop: {items: 2}\nrewards: {kind: proportional, epochs: 2}\n");
	expect("$SYNOD run loss.yaml -q --set 'rewards={kind: lua, file: mean.lua, epochs: 2}' 2>&1", 0,
		"1 of 1 reward sessions paid nothing");
}

/* One script is scorer, aggregator and reward rule. Each count would show a closing that is lost or counted twice. */
TEST(memories_survive_crashes_and_reverted_blocks)
{
	write_file("count.lua",
		"local function count(c) c.memory.n = (c.memory.n or 0) + 1; return c.memory.n end\n"
		"local function each(p, x) local r = {}; for i = 1, #p do r[i] = x end; return r end\n"
		"function score(p, sds, c) count(c); return each(p, 0.5 + math.random() / 2) end\n"
		"function aggregate(p, f, s, c) return count(c) + s[1] * math.random() / 2 + c.reports[1].age / 1e9 end\n"
		"function credit(p, c) assert(count(c) >= c.decision // 1); return each(p, c.decision) end\n"
		"function weights(p, c) local w = each(p, count(c)); w[1] = c.reports[1].credit; return w end\n");
	write_file("count.yaml",
		"validators: 4\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 0.5}}\n"
		"workload: {kind: readings, data: {kind: walk, every: 100 ms}, deadline: off}\nstop: {items: 30}\n"
		"scorer: count.lua\naggregator: count.lua\nrewards: {kind: count.lua, sessions: 2, epochs: 2, epoch: 1 s}\n"
		"audit: {share: 0.5, delay: 0.2 s}\nrecord: [readings]\n"
		"faults: [{kind: crash, nodes: [1], from: 1 s, until: 2 s}]\n"
		"sweep: {protocol: [raft, {kind: pbft, tentative: on}, {kind: nakamoto, interval: 60 ms, confirmations: 12}]}\n");
	expect("$SYNOD run count.yaml -q -o c.h5 >/dev/null; $SYNOD show c.h5 --csv | grep -c ,completed,", 0, "3\n");
	prints("$SYNOD show c.h5 --csv --table readings | awk -F, 'NR > 1 {sum += int($10)} END {print sum}'", "1395");
	/* A memory that is not taken back would know an item, a truth or a session when it comes again. */
	write_file("once.lua",
		"local function once(c, key) assert(not c.memory[key], 'twice'); c.memory[key] = true end\n"
		"local function each(p) local r = {}; for i = 1, #p do r[i] = 1 end; return r end\n"
		"function credit(p, c) once(c, c.item); for _, a in ipairs(c.audits) do once(c, -1 - a.item) end; return each(p) end\n"
		"function weights(p, c) once(c, c.item); return each(p) end\n");
	prints(
		"sed -i '$d; s/kind: count.lua/kind: once.lua/' count.yaml; $SYNOD run count.yaml -q -o c.h5 --force --set replications=4 "
		"--set scorer=none --set aggregator=median --set 'protocol={kind: nakamoto, interval: 30 ms, confirmations: 1}' >&2; "
		"$SYNOD show c.h5 --json | grep -o '\"reversed\": *[1-9]\\|\"verdict\": *\"completed' | wc -l",
		"8");
}

/* Reverted blocks reorder audits and decisions. After a restart, a client accepts an earlier decision, which `shift` tries
 * again. */
TEST(no_rule_knows_the_item_that_it_decides)
{
	write_file("new.lua",
		"function aggregate(p, f, s, c)\n"
		"assert(not c.memory[c.item] and not c.truth(c.item)); c.memory[c.item] = true; return p[1] end\n");
	write_file("new.yaml",
		"validators: 4\nworkload: {kind: readings, data: {kind: walk, every: 100 ms}}\naggregator: new.lua\n"
		"stop: {items: 12}\nprotocol: pbft\nnetwork: {latency: 10 ms}\n");
	expect("$SYNOD run new.yaml -q -o n.h5 --set 'faults=[{kind: slow-link, to_nodes: [3], delay: 300 ms}, "
		   "{kind: crash, nodes: [0, 1, 2, 3], from: 0.55 s, until: 0.9 s}]'",
		0, "completed");
	expect("$SYNOD run new.yaml -q -o n.h5 --force --set replications=3 --set 'audit={share: 1, delay: 0 s}' "
		   "--set 'network={latency: {kind: uniform, min: 10 ms, max: 300 ms}}' "
		   "--set 'protocol={kind: nakamoto, interval: 60 ms, confirmations: 1}'",
		0, "completed");
}

/* Each validator gets all reports, but in its own order, and rounded readings are often equal. The items
 * are far apart, so all validators decide them in the same order. */
TEST(equal_reports_of_unequal_senders_make_no_validator_diverge)
{
	expect("awk 'BEGIN { print \"a,b,c,d,e,f,g,h,i,j,k,l\"; x = 7; for (i = 1; i <= 480; i++) { x = x * 75 % 65537; "
		   "printf \"3.%d%s\", 1 + 3 * (x % 3), i % 12 ? \",\" : \"\\n\" } }' >rounded.csv",
		0, NULL);
	write_file("rounded.yaml",
		"validators: 6\nprotocol: none\nstakes: [0.1, 0.7, 1.3, 0.3, 2.9, 1.1]\naggregator: crh\n"
		"network: {latency: {kind: exponential, mean: 5 ms}}\n"
		"workload: {kind: readings, data: rounded.csv, quorum: n, arrivals: 0.01 /s}\n"
		"claims: [{says: They agree., that: divergence = 0, in: every run}]\n");
	expect("$SYNOD run rounded.yaml -q --require-claims --set 'workload.sources=[a, b, c, d, e, f]'", 0, NULL);
	expect("$SYNOD run rounded.yaml -q --require-claims --set 'sweep={aggregator: [crh, yuma, foolsgold]}' "
		   "--set workload.vector=2 --set 'workload.sources=[a, b, c, d, e, f, g, h, i, j, k, l]'",
		0, NULL);
}
