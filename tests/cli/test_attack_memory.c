/* `adaptive` anticipates what a defence learns from the items in flight. */
#include "rule_outputs.h"

ALL_TESTS_WITH(make_folder, remove_folder);

/* With equal delays, items close in the order of their arrival. */
#define IN_ORDER \
	"seed: 3\nvalidators: 7\nnetwork: {latency: 30 ms}\naggregator: mean\nstop: {items: 30}\nrecord: [predictions]\n" \
	"workload: {kind: dimweight, quorum: n, arrivals: {kind: regular, rate: 1 /s}}\npredictor: {kind: linear, train: 100}\n" \
	"attacks: [{kind: adaptive, nodes: [2, 5], search: quick}]\n"

/* Prints the number of different lists of sent predictions among three timings. */
#define VERSIONS(options) \
	"for timing in 'none 1' 'none 200' 'pbft 200'; do set -- $timing; " \
	"$SYNOD run t.yaml -q -o t.h5 --force --set protocol=$1 --set \"workload.arrivals.rate=$2 /s\" " options \
	" >&2 && $SYNOD show t.h5 --csv --table predictions | cut -d, -f2,3,5 | sort | cksum; done | sort | uniq -c | " \
	"awk '{print $1}'"

TEST(the_false_predictions_depend_on_no_timing_if_items_close_in_order)
{
	write_file("t.yaml", IN_ORDER);
	prints(VERSIONS("--set scorer=classifier"), "3");
	prints(VERSIONS("--set scorer=reputation"), "3");
	prints(VERSIONS("--set 'scorer={kind: combined, of: [mad, {kind: reputation, half_life: 3}]}'"), "3");
	expect("$SYNOD show t.h5 --csv --table predictions | awk -F, 'NR > 1 && $4 != $5' | grep -q .", 0, NULL);
}

/* A sender's debt is its smoothed relative distance from the median. */
#define DEBTS \
	"local median, debts = builtin('median', p), {}\n" \
	"for i, report in ipairs(context.reports) do\n" \
	"  local key = 's' .. report.sender\n" \
	"  debts[i] = .8 * (context.memory[key] or 0) + .2 * math.abs(p[i] / median - 1)\n" \
	"  context.memory[key] = debts[i]\n" \
	"end\n"

TEST(this_also_holds_for_the_memory_of_scripts)
{
	write_file("t.yaml", IN_ORDER);
	write_file("scorer.lua",
		"function score(p, sd, context)\n" DEBTS
		"for i = 1, #p do debts[i] = math.max(0, 1 - 15 * debts[i]) end\nreturn debts\nend\n");
	write_file("gate.lua",
		"function aggregate(p, faulty, scores, context)\n" DEBTS "local sum, n = median, 1\n"
		"for i = 1, #p do if debts[i] < .04 then sum, n = sum + p[i], n + 1 end end\nreturn sum / n\nend\n");
	prints(VERSIONS("--set 'scorer={kind: lua, file: scorer.lua}'"), "3");
	prints(VERSIONS("--set scorer=none --set 'aggregator={kind: lua, file: gate.lua}'"), "3");
}

/* The script accepts everything with the least possible score, and has a memory. */
TEST(the_margin_leaves_values_to_send_if_all_scores_are_at_the_threshold)
{
	write_file("t.yaml", IN_ORDER "protocol: none\nscorer: {kind: lua, file: flat.lua, threshold: 0.5}\n");
	write_file("flat.lua",
		"function score(p, sd, context)\ncontext.memory.seen = true\n"
		"for i = 1, #p do p[i] = .5 end\nreturn p\nend\n");
	prints(KPI_OF("at_reach", ""), "1");
}

/* The first two items have closed when the others arrive at once. These look alike to attackers that see no report in flight. */
TEST(sealed_reports_stay_hidden)
{
	write_file("t.csv",
		"t,a,b,c,d,e\n0,10,11,12,13,11\n5,10,11,12,13,11\n10,10,11,12,13,11\n10.001,10,11,12,13,11\n"
		"10.002,10,11,12,13,11\n10.003,10,11,12,13,11\n10.004,10,11,12,13,11\n");
	write_file("t.yaml",
		"validators: 5\nprotocol: pbft\nnetwork: {latency: 30 ms}\naggregator: mean\nrecord: [predictions]\n"
		"scorer: {kind: classifier, half_life: 1}\nattacks: [{kind: adaptive, nodes: [4]}]\n"
		"workload: {kind: readings, quorum: n, reports: sealed, data: t.csv, time: t}\n");
#define LATER_VALUES(options) \
	"$SYNOD run t.yaml -q -o t.h5 --force " options " >&2 && $SYNOD show t.h5 --csv --table predictions | " \
	"awk -F, '$2 >= 2 && $3 == 4 {print $5}' | sort -u | wc -l"
	prints(LATER_VALUES(""), "1");
	prints(LATER_VALUES("--set workload.reports=open"), "5");
}
