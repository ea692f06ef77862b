/* Outputs state the size of an attack, and the number of its attackers. */
#include "printed_notes.h"
#include "rule_outputs.h"

ALL_TESTS_WITH(make_folder, remove_folder);

#define READINGS "validators: 4\nprotocol: none\nscorer: none\nworkload: {kind: readings, data: t.csv, quorum: n}\n"
#define SIZE(attacks) KPI_OF("attack_size", "--set 'attacks=[" attacks "]'")

TEST(the_size_of_an_attack_is_relative_to_the_attackers_own_prediction)
{
	write_file("t.csv", "a,b,c,d\n1,2,-10,40\n1,2,20,0\n");
	write_file("t.yaml", READINGS);
	prints(SIZE("{kind: targeted, nodes: [2], offset: 5}"), "0.375");           /* 5/10 and 5/20 */
	prints(SIZE("{kind: targeted, nodes: [2, 3], offset: 5}"), "0.291667");     /* and 5/40, but not 5/0 */
	prints(SIZE("{kind: targeted, nodes: [2], factor: 3, threshold: 0}"), "2"); /* -10 stays honest */
	prints(SIZE("{kind: targeted, nodes: [2], offset: 5, heard_by: [0]}, "
				"{kind: targeted, nodes: [2], offset: -15, heard_by: [1]}"),
		"0.75");
	prints(SIZE("{kind: not-a-number, nodes: [3]}, {kind: sign-flip, nodes: [0]}"), "2");
}

TEST(a_jump_that_the_training_sees_is_named)
{
	write_file("t.yaml", "validators: 4\nprotocol: none\nworkload: dimweight\npredictor: {kind: ridge, drift: jump}\n");
	expect("$SYNOD check t.yaml", 0, "the training data are shifted too");
	expect_prose("$SYNOD check t.yaml --set 'predictor.drift={kind: jump, from: 0 s}' -q", "");
	expect_prose("$SYNOD check t.yaml --set predictor.drift=linear -q", "");
}

#define SEVEN \
	"validators: 7\nprotocol: pbft\nnetwork: {latency: {kind: lognormal, median: 5 ms, sigma: 0.3}}\nreplications: 8\n" \
	"stop: {items: 10}\nworkload: {kind: dimweight, quorum: n}\npredictor: {kind: linear, train: 50}\naggregator: mean\n"
#define RUN_IT(options) "$SYNOD run t.yaml -q --no-table -o t.h5 --force " options " && "
/* The figure's script has its labels and its caption. */
#define FIGURE(options) "$SYNOD plot t.h5 -o f.svg " options " >&2 && cut -s -d \"'\" -f 2 f.gp | paste -s -d ' '"

TEST(the_attackers_of_one_attack_are_not_called_all_attackers)
{
	write_file("t.yaml",
		SEVEN "attacks: [{kind: sign-flip, nodes: [6]}, {kind: inflation, nodes: []}]\n"
			  "sweep: {attacks.1.nodes: [[], [1], [1, 2]]}\n");
	expect(RUN_IT("") FIGURE("--kind line --kpi mae"), 0, "inflation attackers");
	expect(
		RUN_IT(
			"--set attacks.1={kind:\\ inflation} --set 'sweep={attacks.1.count: [0, 2]}'") "$SYNOD stats t.h5 --kpi mae --words | tr '\\n' ' '",
		0, "no inflation attackers");
	expect("$SYNOD show t.h5 --latex --kpi mae", 0, "inflation attackers");
	write_file("names.txt", "2 attackers = both\n");
	expect("$SYNOD show t.h5 --kpi mae --latex --names names.txt", 0, "both");
	/* The second attack only repeats attackers of the swept one. */
	expect_words(
		RUN_IT(
			"--set 'attacks.0.nodes=[1]' --set 'sweep={attacks.1.nodes: [[1], [1, 2], [1, 2, 3]]}'") "$SYNOD show t.h5 --latex --kpi mae 2>notes | sed -n '/toprule/,/midrule/p'",
		"results: t.h5 \\toprule & \\multicolumn{#}{c}{mean} \\\\ & \\multicolumn{#}{c}{absolute} \\\\ attackers & "
		"\\multicolumn{#}{c}{error (kg)} \\\\ \\midrule");
}

TEST(severity_marks_f_only_for_attackers_that_it_bounds)
{
	write_file("t.yaml", SEVEN "attacks: [inflation]\nsweep: {attacks.0.count: [0, 1, 2, 3]}\n");
	expect(RUN_IT("") FIGURE("--kind severity") " >words; grep -q attackers words && ! grep 'f = 2' words", 0, NULL);
	expect(
		RUN_IT(
			"--set 'attacks=[inflation, {kind: equivocate, nodes: same}]' --set 'sweep={attacks.0.count: [0, 1, 2]}' --set replications=2")
			FIGURE("--kind severity") " >words; grep 'f = 2' words",
		0, "Falsified predictions do not count towards f");
}

TEST(severity_draws_no_fractions_of_attackers)
{
	write_file("t.yaml",
		SEVEN "attacks: [{kind: sign-flip, nodes: [0, 1]}, inflation]\nsweep: {attacks.1.count: [0, 2, 4]}\n");
	expect(RUN_IT("") FIGURE("--kind severity"), 0, "inflation attackers");
	prints("cat f.dat | awk '/^[0-9]/ {print $1}'", "0 2 4");
}

TEST(a_figure_of_one_number_of_attackers_chooses_a_minority)
{
	write_file("t.yaml",
		SEVEN "attacks: [inflation]\nrecord: [roc]\n"
			  "sweep: {scorer: [mad, iqr], attacks.0.count: [0, 1, 2, 3, 4, 5, 6]}\n");
	expect(RUN_IT("--set replications=2 --set protocol=none") FIGURE("--kind roc --by scorer"), 0,
		"only runs with 3 attackers");
}

TEST(survival_shows_false_alarms)
{
	write_file("t.yaml",
		SEVEN "scorer: {kind: mad, threshold: 0.6}\nattacks: [{kind: targeted, count: 2, threshold: 0}]\n"
			  "sweep: {attacks.0.factor: [1.0001, 2]}\n");
	expect(RUN_IT("--set protocol=none --set stop.items=40") FIGURE("--kind survival") " >words; cat words", 0,
		"% false alarms");
	prints("sed 's/.*better than chance: \\([^%]*\\)%.*/\\1/' words | cut -d' ' -f1,2", "factor 1.0001");
}

/* Of eight validators, these shares are 0, 2 and 4. */
TEST(a_curve_has_the_shares_that_ran)
{
	write_file("s.yaml",
		"protocol: none\nworkload: dimweight\nstop: {items: 3}\nattacks: [{kind: random, fraction: 0.1}]\n"
		"sweep: {validators: [8, 20], attacks.0.fraction: [0.05, 0.2, 0.45]}\n");
	expect("$SYNOD run s.yaml -q -o s.h5 --force", 0, NULL);
	expect(
		"$SYNOD plot s.h5 -k line --kpi mae --x attacks.0.fraction -o x.svg --force -w validators=8 >said && awk '/^[0-9]/ {print 100 * $1}' x.dat | xargs",
		0, "0 25 37.5\n");
	expect(
		"$SYNOD plot s.h5 -k line --kpi mae --x attacks.0.fraction -o x.svg --force -w validators=8 --log x >said && awk '/^[0-9]/ {print 100 * $1}' x.dat | xargs",
		0, "5 25 37.5\n");
	expect(
		"$SYNOD plot s.h5 -k line --kpi mae --x attacks.0.fraction -o x.svg --force >said && awk '/^[0-9]/ {print 100 * $1}' x.dat | xargs",
		0, "5 20 45 5 20 45\n");
	expect("$SYNOD run s.yaml -q -o s.h5 --force --set 'sweep={validators: [8], attacks.0.fraction: [0.01, 0.02]}'", 0,
		NULL);
	expect(
		"$SYNOD plot s.h5 -k line --kpi mae --x attacks.0.fraction -o x.svg --force >said && awk '/^[0-9]/ {print 100 * $1}' x.dat | xargs",
		0, "1 2\n");
}

#define SIZED(attacks, more) \
	"validators: 10\nprotocol: raft\nworkload: {kind: readings, quorum: n}\nstop: {items: 2}\nrecord: [predictions]\n" \
	"attacks: " attacks "\n" more
/* The number of attackers in each run. The file must also reproduce, since it stores the scenario with its overrides. */
#define ATTACKERS(options) \
	"$SYNOD run t.yaml -q --force -o t.h5 " options " >&2 && $SYNOD verify t.h5 >&2 && " \
	"$SYNOD show t.h5 --csv --table predictions | " \
	"awk -F, 'NR > 1 && $2 == 0 {n[$1] += $11} END {for (i = 0; i in n; i++) printf \"%d;\", n[i]}'"

TEST(a_set_or_swept_number_of_attackers_replaces_the_stated_one)
{
	write_file("t.yaml", SIZED("[{kind: sign-flip, count: 3}]", ""));
	prints(ATTACKERS("--set attacks.0.fraction=0.2"), "2;");
	prints(ATTACKERS("--set 'attacks.0.nodes=[4]'"), "1;");
	prints(ATTACKERS("--set 'sweep.attacks.0.fraction=[0.1, none, 0.4]'"), "1;3;4;");
	prints(ATTACKERS("--set attacks.0.fraction=0.1 --set attacks.0.fraction=none"), "3;");
	expect("$SYNOD check t.yaml --set attacks.0.fraction=0.1 --set 'attacks.0.nodes=[1]'", 1, "use only one of");
	write_file("t.yaml", SIZED("[]", "sweep: {attacks: [[], [{kind: sign-flip, fraction: 0.3}]]}"));
	prints(ATTACKERS("--set attacks.0.count=2"), "0;2;");
	expect("$SYNOD check t.yaml --set attacks.1.count=2", 1, "`attacks.1.count` does not exist: `attacks` is");
}

TEST(baselines_and_shared_nodes_get_no_further_attackers)
{
	write_file("t.yaml", SIZED("[{kind: sign-flip, nodes: [1]}, {kind: inflation, nodes: [1]}]", ""));
	expect("$SYNOD check t.yaml --set attacks.0.count=1", 1, "use only one of");
	write_file(
		"t.yaml", SIZED("[]", "sweep: {attacks: [[{kind: sign-flip, count: 0}], [{kind: sign-flip, count: 1}]]}"));
	expect("$SYNOD check t.yaml --set attacks.0.fraction=0.2", 1, "use only one of");
}

TEST(a_caption_gives_the_fraction_after_rounding)
{
	write_file("t.yaml", SEVEN "attacks: [{kind: inflation, fraction: 0.25}]\nsweep: {aggregator: [mean, median]}\n");
	expect(RUN_IT("") FIGURE("--kpi mae"), 0, "28.6 % attackers"); /* 2 of 7 */
}
