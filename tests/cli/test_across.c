/* The options --across and --where of the summary. The law in tests/laws/across.py compares the cells. */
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
	expect("$SYNOD show yes.h5 --kpi mae -w aggregator=mean", 0, "1 of 2 points, chosen by --where");
}

TEST(a_key_that_only_some_swept_attacks_have_leads_to_whole_entries)
{
	write_file("s.yaml", SENSORS "sweep: {attacks.0.kind: [honest, sign-flip]}\n");
	expect("$SYNOD check s.yaml --set attacks.0.factor=4", 1, "sweep whole values: `attacks.0: [{kind: honest");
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
	expect("$SYNOD run s.yaml -q --latex --kpi mae --across attacks.0.count 2>&1 | grep -c outnumber", 1, "0\n");
	write_file(
		"s.yaml", "workload: requests\nstop: {items: 5}\nsweep: {protocol: [raft, eventual], validators: [3, 5]}\n");
	expect("$SYNOD run s.yaml -q --latex --kpi latency_mean_s --across validators 2>/dev/null", 0,
		"answers before its replicas agree");
	expect("$SYNOD run s.yaml -q --across validators | head -n 1 | grep changed | grep -E 'items/s|latency'", 0, NULL);
}
