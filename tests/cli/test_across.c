/* The options --across and --where of the summary. The law in tests/laws/across.py compares the cells. */
#include "printed_notes.h"
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

#define SENSORS \
	"validators: 7\nprotocol: none\nworkload: {kind: readings, data: {kind: walk, noise: 0.2}, quorum: n}\n" \
	"attacks: [{kind: honest, count: 2}]\nstop: {items: 4}\nreplications: 3\n"

TEST(zipped_keys_go_with_the_columns)
{
	write_file("s.yaml",
		SENSORS
		"sweep: {aggregator: [mean, median]}\n"
		"zip: {attacks.0.kind: [honest, random, random], attacks.0.count: [1, 1, 2], kpi.worst: [on, off, off]}\n");
	expect("COLUMNS=200 $SYNOD run s.yaml -q --kpi mae,mae_worst --across attacks.0 >s.txt && head -n 2 s.txt | xargs",
		0, "mae mae mae mae_worst aggregator honest (2) (3) honest\n");
	expect("cat s.txt", 0, "Column (3) is random, attacks.0.count 2.");
	expect("cat s.txt", 0, "are 1 for honest, 1 for random, 2 for random.");
}

TEST(neither_a_lower_bound_nor_a_bias_is_bold)
{
	write_file("s.yaml", SENSORS "kpi: {worst: on}\nsweep: {aggregator: [mean, median], scorer: [none, mad]}\n");
	expect("$SYNOD run s.yaml -q -o s.h5 --latex --kpi mae_worst --across scorer >s.tex && grep ^median s.tex", 0,
		"median & $\\mathbf{");
	expect("grep -o mathbf s.tex | wc -l", 0, "1\n");
	expect("$SYNOD show s.h5 --latex --kpi bias --across scorer >s.tex && ! grep -E 'mathbf|bold' s.tex", 0, NULL);
}

TEST(users_text_stays_text_in_the_headings)
{
	write_file("s.yaml", SENSORS "zip: {case: ['*a & b', '5 % †'], attacks.0.count: [1, 2]}\n");
	expect("$SYNOD run s.yaml -q --latex --across case", 0, "a \\& b}");
}

TEST(a_sweep_of_an_entry_without_its_list_says_what_to_state)
{
	write_file("s.yaml", "validators: 4\nprotocol: pbft\nworkload: requests\nsweep: {faults.0: [crash, pause]}\n");
	expect("$SYNOD check s.yaml", 1, "state one, as in `faults: [{kind: KIND}]`");
}

TEST(wrong_requests_are_refused_before_any_run)
{
	write_file("s.yaml", SENSORS "sweep: {aggregator: [mean, median]}\n");
	expect("$SYNOD run s.yaml --across scorer -o no.h5", 2, "the scenario sweeps aggregator");
	expect("! ls no.h5*", 0, NULL);
	expect("$SYNOD run s.yaml --across aggregator --json", 2, "leave out");
	expect("$SYNOD run s.yaml --across stop.items --set 'sweep={stop.items: {from: 1, to: 2001, step: 1}}'", 2,
		"at most 2000");
	expect("$SYNOD run s.yaml -q -o yes.h5 && $SYNOD show yes.h5 --latex -w replication=1", 2, "only some runs");
	expect("$SYNOD show yes.h5 --latex -w aggregator=mean", 0, "shows 1 of 2 points");
	expect("$SYNOD show yes.h5 --kpi mae -w aggregator=mean", 0,
		"1 of 2 points; the table omits points that --where excludes");
}

TEST(a_key_that_only_some_swept_attacks_have_leads_to_whole_entries)
{
	write_file("s.yaml", SENSORS "sweep: {attacks.0.kind: [honest, sign-flip]}\n");
	expect("$SYNOD check s.yaml --set attacks.0.factor=4", 1, "sweep whole values: `attacks.0: [{kind: honest");
	expect("$SYNOD check s.yaml --set attacks.0.factor=4", 1, "and remove `attacks.0.kind` from the sweep");
	expect("$SYNOD check s.yaml --set 'sweep={scorer: [none, mad]}' --set scorer.threshold=0.5", 1,
		"sweep whole values: `scorer: [{kind: none, ...}, {kind: mad, threshold: VALUE");
}

TEST(a_swept_entry_and_its_swept_kind_have_different_headings)
{
	write_file("s.yaml",
		SENSORS "sweep: {attacks.0: [{kind: honest, count: 1}, {kind: honest, count: 2}], "
				"attacks.0.kind: [honest, sign-flip]}\n");
	expect("$SYNOD run s.yaml -q | head -n 2", 0, "attacks.0.kind");
}

TEST(the_options_of_the_table_change_no_byte_of_the_file)
{
	write_file("s.yaml", SENSORS "sweep: {protocol: [raft, pbft], aggregator: [mean, median]}\n");
	expect("$SYNOD run s.yaml -q -o plain.h5 && for options in '--across protocol' '--latex' "
		   "'--latex --across aggregator --kpi latency_mean_s'; do "
		   "$SYNOD run s.yaml -q --force -o other.h5 $options && cmp plain.h5 other.h5 || exit 1; done",
		0, NULL);
}

TEST(a_table_for_a_paper_says_why_a_winner_may_be_unfair)
{
	write_file("s.yaml", SENSORS "sweep: {aggregator: [median, trimmed-mean], attacks.0.count: [2, 3]}\n");
	expect("$SYNOD run s.yaml -q --set attacks.0.kind=random --latex --kpi mae --across attacks.0.count 2>/dev/null", 0,
		"outnumber the default of aggregator.faulty");
	expect_words("$SYNOD run s.yaml -q --latex --kpi mae --across attacks.0.count | grep footnotesize",
		"\\par\\smallskip\\noindent\\parbox{\\linewidth}{\\footnotesize $\\pm$ gives the half-width of the # \\% "
		"confidence interval (Student's t). The columns differ in attackers. All runs of the table completed. }");
	write_file(
		"s.yaml", "workload: requests\nstop: {items: 5}\nsweep: {protocol: [raft, eventual], validators: [3, 5]}\n");
	expect("$SYNOD run s.yaml -q --latex --kpi latency_mean_s --across validators 2>/dev/null", 0,
		"answers before its replicas agree");
	expect("$SYNOD run s.yaml -q --across validators | head -n 1 | grep latency", 0, NULL);
}

TEST(columns_that_would_shrink_the_letters_continue_below)
{
	write_file("s.yaml", SENSORS "sweep: {aggregator: [mean, median], workload.data.noise: [1, 2, 3, 4, 5]}\n");
	expect("$SYNOD run s.yaml -q -o wide.h5 --latex --kpi mae | grep -F 'begin{tab' | cut -c 1-15 | xargs", 0,
		"begin{table}[t begin{tabular}\n");
	expect(
		"$SYNOD show wide.h5 --latex --kpi mae,rmse --across workload.data.noise >s.tex; grep -o '^[a-z][a-z]* &' s.tex | xargs",
		0, "aggregator & mean & median & aggregator & mean & median &\n");
	expect("grep -c -F -e 'begin{table*}' -e 'multicolumn{10}' s.tex", 0, "3\n");
	/* Wide keys stand once, beside the numbers of their rows. */
	expect("$SYNOD run s.yaml -q --latex --kpi mae,rmse --set 'zip={case: [WIDE_CAPITALS_THAT_FILL_HALF_A_PAGE, b], "
		   "validators: [7, 8]}' >s.tex; grep -v caption s.tex | grep -c WIDE; grep -c '^20 & ' s.tex",
		0, "10\n2\n");
}

TEST(a_default_is_not_told_of_a_rule_that_states_its_own_value)
{
	write_file("s.yaml", SENSORS "sweep: {scorer: [mad, {kind: z-score, threshold: 0.45}, none]}\n");
	expect("$SYNOD run s.yaml -q --latex", 0, "threshold 0.3; z-score");
	expect(
		"$SYNOD run s.yaml -q --latex --set 'sweep={scorer: [mad, z-score]}' >s.tex; grep -c 'each scorer (threshold 0.3)' s.tex",
		0, "1\n");
}
