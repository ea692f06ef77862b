/* The needs and offers of parts, as `check` and `list` tell them. */
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

static void check(const char *keys, int status, const char *wanted)
{
	char text[1000];
	snprintf(text, sizeof(text), "validators: 4\nprotocol: pbft\n%s\n", keys);
	write_file("s.yaml", text);
	expect("$SYNOD check s.yaml", status, wanted);
}

#define FIRST "function aggregate(p) return p[1] end\n"
#define CLASSES "workload: {kind: readings, data: t.csv}\n"

TEST(messages_name_the_parts_that_would_fit)
{
	check("workload: dimweight\naggregator: yuma", 1, "`yuma` needs vectors, but `dimweight` has single values");
	check("workload: dimweight\naggregator: yuma", 1, "or use the aggregator mean, median, ");
	check("workload: dimweight\naggregator: yuma", 1, "or use the workload vector, fltrain or readings");
	expect("$SYNOD check s.yaml 2>&1 | grep fltrust", 1, NULL); /* it needs trusted data by default */
	check("workload: kv\nscorer: none", 1, "note: remove `scorer`");
	check("workload: kv\nattacks: [{kind: selfish-mining, count: 1}]", 1, "note: use the protocol nakamoto\n");
	check("workload: kv\nattacks: [{kind: lazy, count: 1}]", 1, "does not have: use the workload jobs\n");
	check("workload: {kind: dimweight}\nrewards: {kind: tiered, sessions: 9}\n"
		  "attacks: [{kind: choose, count: 1, among: [honest, no-reveal]}]",
		1, "`no-reveal` needs sealed reports");
}

/* These attacks declare no such need. scenarios/reader/checks/implied_facts.c concludes it from their functions. */
TEST(the_functions_of_an_attack_imply_its_needs)
{
#define IN_EXCHANGE(attack) "$SYNOD check s.yaml --set protocol=exchange --set 'attacks=[{kind: " attack ", count: 1}]'"
	check("workload: vector", 0, NULL);
	expect(IN_EXCHANGE("random"), 0, NULL);
	expect(IN_EXCHANGE("crash-prone"), 0, NULL);
	expect(IN_EXCHANGE("sybil"), 1, "`sybil` needs shared reports");
	expect(IN_EXCHANGE("censor, item: 0"), 1, "`censor` needs shared reports");
	expect(IN_EXCHANGE("pick-reports"), 1, "`pick-reports` needs shared reports");
}

TEST(what_earlier_versions_accepted_gets_a_note)
{
	check("workload: kv\nattacks: [{kind: hold-back, count: 1}]", 0, "note: attacks.0: `hold-back` needs gradients");
	check("workload: vector\nattacks: [{kind: hold-back, count: 1}]", 1, "needs gradients");
}

TEST(facts_depend_on_settings)
{
	write_file("t.csv", "a,b,c,d\ncat,cat,dog,dog\n");
	check(CLASSES "aggregator: majority", 0, NULL);
	check(CLASSES "aggregator: {kind: majority, bin: 2}", 1, "`majority` with bin > 1 needs numbers");
	check(CLASSES "aggregator: {kind: majority, before: [clipping, nnm]}", 1, "change `before`");
}

TEST(scripts_declare_facts)
{
	write_file("t.csv", "a,b,c,d\ncat,cat,dog,dog\n");
	write_file("a.lua", FIRST);
	check(CLASSES "aggregator: a.lua", 0, NULL);
	write_file("a.lua", "parameter('k', 1)\ndeclare('needs numbers if k > 1', 'depends on chance')\n" FIRST);
	check(CLASSES "aggregator: a.lua", 0, NULL);
	check(CLASSES "aggregator: {kind: a.lua, k: 2}", 1, "with k > 1 needs numbers, but `readings` has classes");
	expect("$SYNOD list a.lua", 0, "if `k` is above 1, it needs: numeric values");
	write_file("a.lua", "declare('needs luck')\n" FIRST);
	check(CLASSES "aggregator: a.lua", 1, "a.lua:1: `needs luck` is no known fact");
	write_file("a.lua", "function aggregate(p) declare('needs numbers') return p[1] end\n");
	expect("printf 'value\\n1\\n' | $SYNOD eval a.lua -", 2, "declare facts where the file begins");
	expect("(echo \"declare('needs clients')\"; cat $SOURCE/scenarios/lua/two-phase-commit.lua) >p.lua", 0, NULL);
	check("workload: dimweight", 0, NULL);
	expect("$SYNOD check s.yaml --set protocol=p.lua", 1, "needs clients, but `dimweight` has none");
}

TEST(keys_have_an_effect_if_a_part_reads_them)
{
	check("stop: {items: 9}\nworkload: readings\nattacks: [{kind: targeted, count: 1, confidence: 100}]", 0,
		"it is used only if some plugin in the scenario uses confidence. This is the case if `scorer` is ");
	expect("$SYNOD check s.yaml --set aggregator=pyth 2>&1 | grep note:", 1, NULL);
}

/* A part that only names itself is refused for a need exactly if `list` does not say that it works with the workload. */
TEST(list_agrees_with_check)
{
	expect("for part in scorer=mad scorer=latency scorer=reputation aggregator=pyth aggregator=yuma aggregator=fltrust "
		   "monitor=cusum predictor=ridge; do "
		   "works=$($SYNOD list ${part%=*}s --long | sed -n \"/^  ${part#*=}:/,/^\\$/s/^    works with://p\"),; "
		   "for app in kv dimweight vector uptime fltrain readings; do "
		   "echo \"{validators: 4, protocol: none, workload: $app}\" >s.yaml; "
		   "$SYNOD check s.yaml --set $part >/dev/null 2>&1 && is=yes || is=no; "
		   "case $works in *\" $app,\"*) said=yes;; *) said=no;; esac; "
		   "[ $is = $said ] || { echo $part $app; exit 1; }; done; done",
		0, NULL);
	expect("$SYNOD list logistic", 0, "works with other settings of: readings\n");
	expect("$SYNOD list --json pyth | tr -d ' \\n'", 0, "\"needs\":[\"predictions\",\"numbers\",\"singlevalues\"]");
}

TEST(an_error_of_the_workload_causes_none_of_the_protocol)
{
	check("workload: {kind: kv, clients: 200, keys: 1000000}", 1, "workload.keys");
	expect("$SYNOD check s.yaml --set 'protocol={kind: raft, forward: on}' 2>&1 | grep -c error:", 0, "1");
}

TEST(a_text_after_the_help_of_a_parameter_is_ignored)
{
	write_file("a.lua", "parameter('wait', '2 s', 'help', 'seconds')\n" FIRST);
	check("workload: readings\naggregator: a.lua", 0, "wait: 2 s");
}

TEST(check_prints_the_liars_that_the_rule_assumes)
{
	write_file("x.yaml",
		"validators: 10\nprotocol: exchange\nnetwork: {topology: {kind: random-regular, degree: 4}}\n"
		"workload: readings\naggregator: {kind: mean, before: nnm}\nstop: {items: 5}\n");
	expect("$SYNOD check x.yaml | tee full.yaml", 0, "faulty: auto  # a third of each validator's peers");
	expect("$SYNOD check x.yaml --json", 0, "\"faulty\": \"auto\"");
	/* The setup differs, since full.yaml has numbers in place of `auto`. */
	expect(
		"$SYNOD run x.yaml --json -q | grep -v '\"setup\"' >a && grep -q mae a && $SYNOD run full.yaml --json -q | grep -v '\"setup\"' | cmp - a",
		0, NULL);
	expect("$SYNOD check x.yaml --set 'sweep={aggregator.faulty: [auto, 3]}'", 0, "2 points");
	check("workload: readings\naggregator: trimmed-mean\nattacks: [{kind: targeted, count: 1}]", 0,
		"faulty: auto  # if all sources report: 1");
	check("workload: {kind: fltrain, population: 40, cohort: 10}\naggregator: krum", 0, "all sources report: 3");
}

TEST(check_prints_the_quorum_that_runs)
{
	check("workload: readings\naggregator: {kind: chainlink, faulty: 2}", 1, NULL);
	expect("$SYNOD check s.yaml --set validators=5", 0, "within a grace period after the first 5");
	check("workload: {kind: fltrain, quorum_share: 0.5}", 0, "quorum: auto  # if all validators are members: 2");
	expect("$SYNOD check s.yaml -q 2>&1 | grep note:", 1, NULL);
	expect("$SYNOD check s.yaml --set workload.quorum=3", 0, "quorum_share: 0.5");
	expect("$SYNOD check s.yaml --set workload.quorum=3 2>&1", 0, "quorum_share` has no effect here");
	expect("$SYNOD check s.yaml --set 'sweep={workload.quorum: [auto, 2]}'", 0, NULL);
	check("workload: {kind: fltrain, quorum: 4, sessions: 2, plan: {members: [[0, 1, 2, 3], [0, 1, 2]]}}", 0, NULL);
	expect("$SYNOD check s.yaml 2>&1", 0, "`workload.quorum` is 4, but session 1 waits for only 3");
	expect("$SYNOD check s.yaml --set workload.quorum=n 2>&1 | grep note:", 1, NULL);
	check("workload: readings\naggregator: weighted-median", 0, "quorum: auto  # all reports");
}

TEST(check_gives_its_findings_as_data)
{
	check("workload: {kind: vector, qorum: 3}", 1, NULL);
	expect("$SYNOD check s.yaml --json 2>/dev/null", 1, "\"code\": \"unknown_key\", \"key\": \"workload.qorum\"");
	check("title: '01'\nworkload: vector\nstakes: [1, 2, 3, 4.5]\nsweep: {network.loss: [0, 0.1]}", 0, NULL);
	expect("$SYNOD check s.yaml --json >s.json 2>/dev/null; cat s.json", 0, "\"text\": \"`stakes` has no effect here");
	expect("grep '\"errors\": \\[\\].*\"swept\": \\[\"network.loss\"\\].*\"title\": \"01\".*\"quorum\": 3,' s.json", 0,
		NULL);
	expect(
		"sed 's/.*\"settings\": //; s/, \"sources\": [^:]*$//' s.json | $SYNOD check -", 0, "stakes: [1, 2, 3, 4.5]");
}

TEST(unknown_keys_of_faults_get_the_right_hint)
{
	check("workload: kv\nfaults: [{kind: crash, count: 1}]", 1, "name the validators with `nodes`");
	check("workload: kv\nfaults: [{kind: cut, to: [1]}]", 1, "it is called `to_nodes` or `until` here");
	check("workload: kv\nstop: {count: 1}", 1,
		"node.like (tiers), aggregator (grouped), aggregator.within (grouped), aggregator.between (grouped), attacks, "
		"attacks.among\n");
}

TEST(a_fraction_of_validators_is_no_fraction_of_the_stake)
{
	check(
		"stop: {items: 9}\nworkload: readings\naggregator: weighted-median\nstakes: [1, 6, 2, 1]\nattacks: [{kind: random, fraction: 0.5}]",
		0, "so they hold 20 % to 80 % of the stake");
	expect("$SYNOD check s.yaml --set 'stakes=[3, 3, 3, 3]' 2>&1 | grep note:", 1, NULL);
	expect("$SYNOD check s.yaml --set attacks.0.stake=0.3", 1, "name the attackers with `nodes`");
}

TEST(a_note_names_the_table_with_the_scores)
{
	check("workload: readings\nrecord: [scores]", 0, "Each report's score is in the table `predictions`");
}

TEST(a_record_with_too_many_tables_is_refused)
{
	expect(
		"printf 'validators: 4\\nprotocol: pbft\\nworkload: fltrain\\nrewards: tiered\\nrecord: [leaders, history, path, "
		"miners, strategies, alarms, accounts, rounds, gradients, scores, cohorts, reputation, contributions, rewards]' | "
		"$SYNOD check -",
		1, "one result file cannot hold so many tables");
}
