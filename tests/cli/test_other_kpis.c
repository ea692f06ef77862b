/* The line of KPIs below the table of a sweep, and labels that must not mislead. */
#include "rule_outputs.h"

#define PARCELS \
	"validators: 7\nprotocol: raft\nstop: {items: 20}\nworkload: {kind: dimweight, quorum: n}\nattacks: [{kind: random, count: 2}]\n"
#define LINE "| sed -n 's/.*other KPIs: //p'"

TEST(a_narrow_table_loses_no_kpi_and_breaks_no_entry)
{
	write_file("t.yaml", PARCELS "sweep: {scorer: [none, mad]}\n");
	expect("COLUMNS=50 $SYNOD run t.yaml --force -o t.h5", 0, " false_accept_rate 0 to 100 %");
	expect("$SYNOD run t.yaml " LINE " >line; $SYNOD show t.h5 --summary " LINE " | cmp - line && cat line", 0,
		"auc 0.5 to 1");
	expect(
		"$SYNOD show t.h5 --kpi $(tr ';' '\\n' <line | awk '{ print $1 }' | paste -s -d ,) >chosen && ! grep 'other KPIs' chosen",
		0, NULL);
	expect("$SYNOD show t.h5 --summary --long", 0, " auc");
}

TEST(a_kpi_that_repeats_another_appears_only_in_its_place)
{
	write_file(
		"t.yaml", PARCELS "sweep: {validators: [7, 13], attacks.0.count: [0, 2], network.latency: [1 ms, 9 ms]}\n");
	expect("$SYNOD run t.yaml | grep -E 'p99|p50|bytes|auc|accept'", 1, NULL);
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nstop: {items: 5}\nworkload: requests\nsweep: {workload.size: [100 B, 9 kB]}\n");
	expect("COLUMNS=40 $SYNOD run t.yaml", 0, "bytes");
}

/* A median never leaves the honest range, and a mean with two random reports always does. No change can be larger. */
TEST(the_line_begins_with_the_largest_change_and_has_at_most_four)
{
	write_file("t.yaml", PARCELS "sweep: {aggregator: [mean, median]}\n");
	expect("$SYNOD run t.yaml | grep '^other KPIs'", 0, "other KPIs: outside_honest 0 to 100 %");
	expect("COLUMNS=40 $SYNOD run t.yaml --set 'sweep.network.loss=[0, 0.1]' --set 'sweep.validators=[7, 10]' | "
		   "sed -n '/^other KPIs/,/^defaults/p' | grep -o ' to ' | wc -l",
		0, "4\n");
}

TEST(a_scorer_under_attack_always_has_its_f1)
{
	write_file("t.yaml", PARCELS "scorer: mad\n");
	expect("$SYNOD run t.yaml " LINE, 0, "detection_f1 ");
	expect("$SYNOD run t.yaml --set 'sweep.network.latency=[1 ms, 9 ms]' " LINE, 0, "detection_f1 ");
	expect("$SYNOD run t.yaml --set scorer=none | grep f1", 1, NULL);
	expect("$SYNOD run t.yaml --set attacks.0.count=0 | grep f1", 1, NULL);
}

TEST(a_burst_does_not_seem_to_raise_the_throughput)
{
	write_file("t.yaml",
		"{validators: 4, protocol: raft, workload: requests, stop: {items: 1000}, replications: 5, sweep: {workload.arrivals: [{kind: poisson, rate: 100 /s},{kind: burst, size: 100}]}}\n");
	expect("$SYNOD run t.yaml", 0, "The table omits the throughput");
}

TEST(until_shows_its_kpi_and_takes_thirty_runs)
{
	write_file("t.yaml", PARCELS "replications: {until: {kpi: rmse, halfwidth: 1}}\n");
	expect("$SYNOD run t.yaml | tee said | head -1 | grep rmse && cat said", 0, "over 30 replications");
	expect("$SYNOD check t.yaml --set replications.max=12 >u.yaml && $SYNOD run u.yaml", 0, "over 12 replications");
	expect(
		"$SYNOD run t.yaml --set validators=31 --set seed=3 --set replications=2 --set 'attacks=[{kind: silent, count: 1}]'",
		0, "Only followers attacked");
}

TEST(protocols_with_unequal_numbers_of_attackers_get_a_note)
{
	write_file("t.yaml", PARCELS "sweep: {protocol: [raft, pbft]}\n");
	expect("$SYNOD run t.yaml --set attacks.0.count=f", 0, "`faulty` is 2 with pbft and 3 with raft");
	expect("$SYNOD run t.yaml --set attacks.0.count=f --set faulty=2 | grep 'different faults'", 1, NULL);
}

/* Two of seven seats for about one of four seconds. */
TEST(the_mean_of_the_seats_shows_a_removal)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: pbft\nnetwork: {latency: 1 ms}\nstop: {items: 40}\nworkload: {kind: dimweight, arrivals: {kind: regular, rate: 10 /s}}\n"
		"attacks: [{kind: random, nodes: [5, 6]}]\nmembership: steps\nfaults: [{kind: step, node: leader, action: change-membership, members: [0, 1, 2, 3, 4], at: 1 s}]\n");
	prints(KPI_OF("seats_of_attackers_mean", "") " | cut -c 1-4", "0.07");
	expect("$SYNOD show t.h5 --kpi \"attackers' seats %\"", 0, "28.6");
}

TEST(a_low_figure_prints_its_caption_and_then_numbers_its_names)
{
	write_file("t.yaml",
		PARCELS
		"replications: 3\nzip: {case: ['null', consensus with ML scoring and the median, consensus with ML scoring and plain Krum], aggregator: [mean, median, krum]}\n");
	expect("$SYNOD run t.yaml --force -o t.h5 && $SYNOD run t.h5", 0, "\nnull ");
	expect("$SYNOD plot t.h5 --kind box --kpi mae --height 9cm -o f.svg && ! grep '(2)' f.svg", 0, NULL);
	expect("$SYNOD plot t.h5 --kind box --kpi mae --height 3.9cm -o f.svg", 0,
		"(2) is consensus with ML scoring and the median.");
}

ALL_TESTS_WITH(make_folder, remove_folder);

/* Validators 5 and 6 attack, but their factor changes nothing. Validator 6 always reads far too much, and 0 does so once. */
TEST(an_active_attacker_is_not_called_honest)
{
	write_file("t.csv", "a,b,c,d,e,f,g\n10.1,10.2,10.3,10.4,10.5,10.35,90\n70,10.2,10.3,10.4,10.5,10.35,90\n");
	write_file("t.yaml",
		"protocol: raft\nworkload: {kind: readings, data: t.csv, quorum: n}\nscorer: mad\n"
		"attacks: [{kind: targeted, factor: 1, nodes: [5, 6]}]\n");
	prints(KPI_OF("honest_reject_rate", ""), "0.1");
	prints(KPI_OF("false_reject_rate", ""), "0.214286");
	expect("$SYNOD show t.h5 --summary --long >said; ! grep 'unchanged rej' said && cat said", 0, "honest rejected");
	expect(
		"$SYNOD run t.yaml --long --set 'attacks.0.nodes=[0, 1, 2, 3, 4, 5, 6]' >said; ! grep 'honest rej' said && cat said",
		0, "unchanged rejected");
	expect("$SYNOD run t.yaml --kpi tpr", 2, "did you mean `detection_recall`?");
}

/* An outage delays a tenth of the requests by seconds. The slow network has the highest mean, and a similar median. */
TEST(the_median_is_named_if_a_few_items_make_the_mean)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: pbft\nstop: {items: 100}\nworkload: {kind: requests, arrivals: {kind: regular, rate: 5 /s}}\n"
		"zip:\n  network.latency: [1 ms, 80 ms]\n  faults: [[{kind: crash, nodes: [1, 2], from: 5 s, until: 7 s}], []]\n");
	expect("$SYNOD run t.yaml", 0, "latency_p50_s ");
	expect("$SYNOD run t.yaml --set 'zip.faults=[[], []]' | grep latency_p50_s", 1, NULL);
}

TEST(a_study_of_trust_names_the_flagged_nodes)
{
	write_file("t.yaml", PARCELS "scorer: mad\n");
	expect("$SYNOD run t.yaml | grep flagged", 1, NULL);
	expect("$SYNOD run t.yaml --set 'record=[trust]' " LINE, 0, "attackers_flagged 100 %; honest_flagged");
	expect("$SYNOD run t.yaml --set scorer=reputation " LINE, 0, "flagged_f1 100 %");
}
