/* A run checks the guarantee of its aggregator, and a note names the part that let the liars in. */
#include "printed_notes.h"
#include "rule_outputs.h"

ALL_TESTS_WITH(make_folder, remove_folder);

/* Validators 0 to 2 lie, and the last two are slow. */
#define SEVEN \
	"validators: 7\nprotocol: {kind: pbft, window: 200}\naggregator: median\nscorer: none\nnetwork: {latency: 5 ms}\n" \
	"faults: [{kind: slow-link, from_nodes: [5, 6], delay: 50 ms}]\n" \
	"attacks: [{kind: targeted, nodes: [0, 1, 2], offset: 90}]\n"
#define WALK "stop: {items: 4}\nworkload: {kind: readings, data: {kind: walk, noise: 0.1}, quorum: n}\n"

/* Prints the sentences that name causes, without their last words. */
#define CAUSES(options) \
	"$SYNOD run t.yaml -o t.h5 --force " options " 2>&1 | tr -s ' \\n' ' ' | " \
	"sed 's/although the attackers [^.]*\\(.faulty.\\)*[.] /\\n@/g' | sed -n 's/^@\\([A-Za-z]* [A-Za-z()]*\\).*/\\1/p'"

TEST(a_quorum_lets_liars_in_whatever_the_application_is)
{
	write_file("t.yaml", SEVEN "predictor: oracle\nstop: {items: 4}\nworkload: dimweight\n");
	prints(CAUSES(""), "The quorum");
	prints(KPI_OF("outside_honest", "--set 'sweep={workload.quorum: [auto, n]}'"), "1 0");
	prints(CAUSES("--set workload.quorum=n"), "");
	write_file("t.yaml", SEVEN "workload: {kind: fltrain, data: synthetic, rows: 140, rounds: 3, quorum: 5}\n");
	prints(CAUSES(""), "The quorum");
	prints(KPI_OF("outside_honest", "--set 'sweep={workload.quorum: [5, auto]}'") " | awk '{print ($1 > 0)}'", "1 0");
	prints(KPI_OF("outside_honest", "--set workload.quorum=n --set workload.clip=0.001"), "0");
}

TEST(a_deadline_that_ends_the_wait_is_not_blamed_on_the_quorum)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: none\naggregator: median\nscorer: none\nstop: {items: 7}\n"
		"workload: {kind: readings, data: {kind: walk, noise: 0.1}}\n"
		"faults: [{kind: partition, groups: [[0, 1, 2]]}]\nattacks: [{kind: targeted, nodes: [1, 2], offset: 90}]\n");
	prints(CAUSES(""), "The deadline");
	prints(CAUSES("--set workload.quorum=3"), "The quorum");
	expect("$SYNOD why t.yaml --worst", 0, "The deadline.");
	expect("$SYNOD why t.yaml --worst --set workload.quorum=3", 0, "The quorum.");
	prints(CAUSES("--set 'faults.0.groups=[[6]]' --set aggregator=weighted-median --set 'stakes=[1, 1, 1, 1, 1, 1, 4]' "
				  "--set 'attacks.0.nodes=[0, 1, 2, 3]' --set protocol=raft"),
		"The deadline");
	write_file("t.yaml",
		SEVEN "stop: {items: 4}\nworkload: {kind: readings, data: {kind: walk, noise: 0.1}, reports: sealed}\n");
	prints(CAUSES("--set 'attacks=[{kind: targeted, nodes: [0, 1], offset: 90}, {kind: no-reveal, nodes: [2]}]'"),
		"The quorum");
}

TEST(the_advice_for_sampled_clients_names_their_key)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: pbft\naggregator: median\nattacks: [{kind: sign-flip, count: 12, factor: 10}]\n"
		"workload: {kind: fltrain, data: synthetic, rows: 200, rounds: 30, population: 40, cohort: 8, quorum_share: 0.5}\n");
	prints("$SYNOD run t.yaml -o t.h5 --force 2>&1 | tr -s ' \\n' ' ' | "
		   "grep -c 'half of the round.s clients.*Raise .workload.quorum_share'",
		"1");
}

TEST(shares_of_lying_clients_are_shares_of_the_population)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: pbft\nworkload: {kind: fltrain, data: synthetic, rows: 60, rounds: 1, population: 30}\n"
		"attacks: [{kind: sign-flip, fraction: 0}, {kind: silent, fraction: 0}]\nreplications: 2\n"
		"zip: {attacks.0.fraction: [0, 0.1, 0.25], attacks.1.fraction: [0, 0, 0.1]}\n");
	prints(KPI_OF("attackers", ""), "0 0 3 3 9 9");
	expect("$SYNOD run t.yaml -q -o t.h5 --force && $SYNOD stats t.h5 --kpi loss --words", 0,
		"whole validators and clients: 25 % is 8 of 30, 10 % is 1 of 7.");
	expect("$SYNOD plot t.h5 --kind severity --kpi loss --format svg -o f && grep 'f = 2' f/severity-loss.gp", 1, NULL);
	expect("grep '^9\\s' f/severity-loss.dat", 0, "9");
	expect(
		"$SYNOD run t.yaml -q -o t.h5 --force --set workload.population=none && $SYNOD plot t.h5 --kind severity --kpi loss --format svg -o f && cat f/severity-loss.gp",
		0, "f = 2");
}

TEST(approximate_agreement_says_what_it_needs)
{
	write_file(
		"t.yaml", "validators: 4\nprotocol: {kind: approximate, rule: asynchronous, rounds: 1}\nworkload: vector\n");
	expect("$SYNOD check t.yaml 2>&1", 0, "f = 1 needs 6 validators");
	expect_prose("$SYNOD check t.yaml --set faulty=0 -q", "");
	expect_prose("$SYNOD check t.yaml --set validators=6 -q", "");
	expect("$SYNOD check t.yaml --set network.topology=ring 2>&1", 1,
		"must be `full` for approximate: its validators do not forward messages, and `ring` does not connect all of them directly\n");
}

TEST(liars_beyond_the_bound_and_rules_without_one_get_no_note)
{
	write_file("t.yaml", SEVEN WALK);
	prints(CAUSES("--set 'attacks.0.nodes=[0, 1, 2, 3]'") "; " KPI_OF("outside_honest", "--set aggregator=mean"), "1");
	prints(CAUSES("--set 'sweep={aggregator: [mean, trimmed-mean]}' --set workload.quorum=5"), "");
}

TEST(a_scorer_voids_a_bound_by_stake)
{
	write_file("t.yaml", SEVEN WALK "stakes: [1, 1, 1, 1, 1, 9, 9]\n");
	prints(CAUSES("--set aggregator=weighted-median --set 'attacks.0.nodes=[0, 1, 2, 3, 4]' --set scorer=mad"),
		"The scorer");
}

TEST(gaps_and_invented_identities_are_named)
{
	write_file("t.csv", "a,b,c,d,e,f,g\n1.5,2,3,4,5,6,7\n1,2,3,4,5,,\n");
	write_file("t.yaml", SEVEN "workload: {kind: readings, data: t.csv, quorum: n}\n");
	prints(CAUSES(""), "Gaps in");
	prints(CAUSES("--set workload.vector=2"), "Gaps in");
	write_file("t.yaml", SEVEN WALK);
	prints(CAUSES("--set workload.identities=open --set 'attacks=[{kind: targeted, nodes: [0], offset: 9}, "
				  "{kind: sybil, nodes: [0], identities: 9}]'"),
		"Invented (Sybil)");
}

TEST(values_that_only_liars_report_are_named_but_not_counted)
{
	write_file("t.csv", "a,b,c,d,e,f,g\n1.5,2,3,4,5,6,7\n1,,3,,,,\n");
	write_file("t.yaml", SEVEN "workload: {kind: readings, data: t.csv, quorum: n}\n");
	prints(CAUSES(""), "Gaps in");
	prints(KPI_OF("outside_honest", ""), "0");
	prints(CAUSES("--set workload.vector=2"), "Gaps in");
}

TEST(crashes_are_not_blamed_on_the_quorum)
{
#define CRASHES "--set 'faults=[{kind: crash, nodes: [3, 4]}]'"
	write_file("t.yaml", SEVEN WALK);
	prints(CAUSES(CRASHES), "Crashes are");
	write_file("t.yaml", SEVEN "workload: {kind: fltrain, data: synthetic, rows: 140, rounds: 3}\n");
	prints(CAUSES(CRASHES), "Crashes are");
}

TEST(other_medians_have_the_bound_while_they_are_medians)
{
	write_file("t.yaml", SEVEN WALK);
	prints(CAUSES("--set workload.quorum=5 --set aggregator=chainlink"), "The quorum");
	prints(CAUSES("--set workload.quorum=5 --set aggregator=geometric-median"), "The quorum");
	prints(CAUSES("--set workload.quorum=5 --set 'aggregator={kind: chainlink, deviation: 0.5}'"), "");
	prints(CAUSES("--set workload.quorum=5 --set 'aggregator={kind: geometric-median, iterations: 1}'"), "");
	write_file("t.csv", "a,b,c,d,e,f,g\n1.5,2,3,4,5,6,7\n,,,21,22,23,24\n"); /* Chainlink repeats its answer */
	write_file("t.yaml", SEVEN "workload: {kind: readings, data: t.csv, quorum: n}\n");
	prints(CAUSES("--set aggregator=chainlink") "; " KPI_OF("outside_honest", "--set aggregator=chainlink"), "0.5");
}

TEST(a_gap_does_not_excuse_a_script_that_breaks_its_bound)
{
	write_file("mean.lua",
		"declare('tolerates less than half of the reports')\nfunction aggregate(p) return builtin('mean', p) end\n");
	write_file("t.csv", "a,b,c,d,e,f,g\n1.5,2,3,4,5,6,7\n1,2,3,,5,6,7\n");
	write_file("t.yaml", SEVEN "workload: {kind: readings, data: t.csv, quorum: n, vector: 2}\n");
	prints(CAUSES("--set aggregator=mean.lua --set 'attacks.0.nodes=[0, 1]'"), "The attackers");
}

TEST(a_script_is_held_to_the_bound_that_it_declares)
{
#define TRIMS "function aggregate(p) return builtin('trimmed-mean', p, {faulty = #p // 3}) end\n"
	write_file("boasts.lua", "declare('tolerates less than half of the reports')\n" TRIMS);
	write_file("modest.lua", "declare('tolerates less than a third of the reports')\n" TRIMS);
	write_file("t.yaml", SEVEN WALK);
	prints(CAUSES("--set aggregator=boasts.lua"), "The attackers");
	prints(CAUSES("--set aggregator=modest.lua"), "");
	write_file("median.lua",
		"declare('tolerates less than half of the reports')\nfunction aggregate(p) return builtin('median', p) end\n");
	prints(CAUSES("--set 'aggregator={kind: lua, file: median.lua, before: bucketing}'") "; " KPI_OF("outside_honest",
			   "--set 'aggregator={kind: lua, file: median.lua, before: bucketing}'") " | awk '{print ($1 > 0)}'",
		"1");
}

TEST(a_script_can_call_a_rule_whose_default_is_a_word)
{
	write_file("calls.lua", "function aggregate(p) return builtin('geometric-median', p) end\n");
	prints(RUN("a,b,c\\n1.5,4,9\\n", "", "aggregator: calls.lua", "readings", DECISIONS), "4");
}

TEST(a_script_cannot_call_a_rule_that_needs_the_own_value)
{
	write_file("gossips.lua", "function aggregate(p) return builtin('clipped-gossip', p) end\n");
	write_file("t.yaml", SEVEN WALK);
	prints("$SYNOD run t.yaml -o t.h5 --force --set aggregator=gossips.lua 2>&1 | grep -o 'own value' | head -1",
		"own value");
}

TEST(each_number_of_a_vector_keeps_its_claim)
{
	prints(RUN("a,b,c,x,y,z\\n1,4,4,1,2,2\\n9,9,3,2,2,1\\n", "sources: [a, b, c], sd: [x, y, z], vector: 2",
			   "aggregator: inverse-variance", "readings", DECISIONS),
		"2 5");
}

TEST(colluders_see_no_stand_ins_and_remember_revealed_reports)
{
#define COPIES "aggregator: median\\nattacks: [{kind: alie, nodes: [4], z: 0}]"
#define LIES "cut -d, -f8"
	prints(RUN("a,b,c,d,e\\n1.5,1.5,9,,1\\n2,2,2,6,1\\n", "vector: 2", COPIES, "readings", LIES), "4 3");
	prints(
		RUN("a,b,c,d,e\\n1.5,1.5,9,4,1\\n2,,2,6,1\\n", "reports: sealed", COPIES, "readings", LIES) " | tail -1", "4");
}

TEST(notes_that_name_different_validators_are_printed_once)
{
	write_file("drawn.yaml",
		"validators: 9\nreplications: 6\nprotocol: exchange\nnetwork: {topology: ring}\nworkload: vector\n"
		"aggregator: median\nstop: {items: 1}\nattacks: [{kind: targeted, count: 5}]\n");
	expect("$SYNOD run drawn.yaml -q | grep -c 'For example, validator'", 0, "1\n");
}
