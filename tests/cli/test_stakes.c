/* The default quorum waits for the stake that the rules weigh, in every application. */
#include "rule_outputs.h"

ALL_TESTS_WITH(make_folder, remove_folder);

/* Validators 0 and 1 lie with 30 % of the stake, but with 60 % of that of the first five. The last two are slow. */
#define SCENARIO \
	"validators: 7\nprotocol: {kind: pbft, window: 200}\nstakes: [2, 4, 1, 1, 2, 5, 5]\naggregator: weighted-median\n" \
	"network: {latency: 5 ms}\nfaults: [{kind: slow-link, from_nodes: [5, 6], delay: 50 ms}]\n"
#define LIARS "attacks: [{kind: targeted, nodes: [0, 1], offset: 40}]\n"
#define STILL "workload: {kind: readings, data: {kind: walk, sd: 0, noise: 0}}\nstop: {items: 3}\n"

TEST(liars_with_less_than_a_third_of_the_stake_lose)
{
	write_file("t.yaml", SCENARIO STILL LIARS);
	prints(KPI_OF("mae", "--set 'sweep={workload.quorum: [auto, 5], workload.reports: [open, sealed]}'"), "0 0 40 40");
	prints(KPI_OF("mae", "--set 'sweep={protocol: [none, {kind: pbft, tentative: on}]}'") " | tail -1", "0");
	expect("$SYNOD check t.yaml >again.yaml && grep 'quorum: auto' again.yaml", 0, NULL);
}

TEST(identities_without_stake_fill_no_quorum)
{
	write_file("t.yaml",
		SCENARIO "workload: {kind: dimweight, identities: open}\npredictor: oracle\nstop: {items: 3}\n"
				 "attacks: [{kind: sybil, nodes: [0]}, {kind: targeted, nodes: [0], offset: 400}]\n");
	prints(KPI_OF("corruption_rate", "--set 'sweep={workload.quorum: [auto, 5]}'"), "0 1");
}

TEST(a_script_waits_for_stake_if_it_declares_so)
{
#define BY_STAKE \
	"function aggregate(p, f, s, c) local w = {}; for i, r in ipairs(c.reports) do w[i] = r.stake end\n" \
	"return builtin('weighted-median', p, {weights = w}) end\n"
	write_file("silent.lua", BY_STAKE);
	write_file("declares.lua", "declare('weighs by stake')\n" BY_STAKE);
	write_file("t.yaml", SCENARIO STILL LIARS);
	prints(KPI_OF("mae", "--set 'sweep={aggregator: [silent.lua, declares.lua]}'"), "40 0");
}

TEST(the_quorum_follows_the_sources_that_report)
{
	write_file("t.csv", "truth,a,b,c,d,e,f,g\n1.5,1.5,1.5,1.5,1.5,1.5,1.5,1.5\n2.5,,,2.5,2.5,2.5,,\n");
	write_file("t.yaml", SCENARIO "workload: {kind: readings, data: t.csv, deadline: off}\n" LIARS);
	prints(KPI_OF("mae", ""), "0");
	prints(KPI_OF("decided", ""), "2");
	/* Chainlink needs all five reports of the second row. */
	prints("printf 'a,b,c,d,e,f,g\\n1,2,3,4,5,6,7\\n,20,30,40,50,60,\\n' >t.csv; $SYNOD run t.yaml -q -o t.h5 --force "
		   "--set aggregator=chainlink --set attacks=[] --set record=[readings] >&2; "
		   "$SYNOD show t.h5 --csv --table readings | tail -1 | " DECISIONS,
		"40");
}

TEST(the_deadline_ends_the_wait_for_stake)
{
	write_file("t.yaml", SCENARIO STILL);
	prints(KPI_OF("decided", "--set 'faults=[{kind: crash, nodes: [5, 6]}]'"), "3");
}

TEST(yuma_waits_for_all_reports)
{
	write_file("t.csv", "a,b,c,d\n.8,.7,0,.5\n.2,.3,1,.5\n");
	write_file("t.yaml",
		"protocol: pbft\nstakes: [9, 9, 9, 1]\nworkload: {kind: readings, data: t.csv, vector: 2}\n"
		"faults: [{kind: slow-link, from_nodes: [3], delay: 500 ms}]\n");
	prints(KPI_OF("reports_left_out", "--set 'sweep={aggregator: [median, yuma]}'"), "1 0");
	prints(KPI_OF("reports_left_out", "--set rewards=yuma"), "0");
}

TEST(rounds_of_training_wait_for_stake)
{
	write_file("t.yaml",
		SCENARIO "workload: {kind: fltrain, data: synthetic, rows: 140, rounds: 8}\n"
				 "attacks: [{kind: sign-flip, nodes: [0, 1]}]\nsweep: {workload.quorum: [auto, 5]}\n");
	prints(KPI_OF("loss", "") " | paste -s | awk '{print ($1 > 0 && $1 < $2 * 0.9)}'", "1");
}

/* A table of forecasts, with validators in cloud regions. */
TEST(no_set_of_liars_with_30_percent_moves_a_weighted_median_outside)
{
	expect(
		"awk 'BEGIN {print \"date,a,b,c,d,e,f,observed\"; for (i = 0; i < 8; i++) {row = \"2020-01-0\" (1 + int(i / 2)); "
		"for (k = 1; k <= 7; k++) row = row \",\" 280 + 5 * sin(i) + sin(k * i * i); print row}}' >t.csv",
		0, NULL);
	write_file("t.yaml",
		"protocol: pbft\nstakes: [20, 10, 5, 5, 30, 30]\naggregator: weighted-median\nrecord: [readings]\n"
		"network: {latency: {kind: regions, matrix: aws}}\nworkload: {kind: readings, data: t.csv, truth: observed}\n"
		"attacks: [{kind: targeted, nodes: [0], offset: 50}]\n"
		"sweep: {attacks.0.nodes: [[0, 1], [0, 2, 3], [4], [5]], attacks.0.offset: [50, -50]}\n");
	prints(KPI_OF("outside_honest", "--set workload.quorum=4") " | sort | tail -1", "1");
	prints(KPI_OF("outside_honest", ""), "0 0 0 0 0 0 0 0");
	expect("$SYNOD plot t.h5 --kind readings -o t.svg && $SYNOD verify t.h5", 0, NULL);
}
