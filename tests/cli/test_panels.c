/* A scenario's own figure, the names of its cases, and attacks that share their attackers. */
#include "program.h"

/* Three sources report 10, and liars add 6 or 12, so that the error of the mean is 2 or 4 for each liar. */
#define STUDY \
	"protocol: pbft\nscorer: none\nfaulty: 0\n" \
	"workload: {kind: readings, data: {kind: file, file: t.csv}, quorum: n}\n" \
	"attacks: [{kind: targeted, count: 0, offset: 6}]\n" \
	"sweep: {aggregator: [mean, median], attacks.0.count: [0, 1]}\n" \
	"zip: {case: [small, large], attacks.0.offset: [6, 12]}\n"
#define RUN "$SYNOD run s.yaml -q --force -o r.h5 > /dev/null && "
#define POINTS "$SYNOD plot r.h5 -o f.svg $where > /dev/null && grep '^[0-9]' f.dat | cut -d ' ' -f 1,2 | paste -s -d ,"

static void expect_of(const char *scenario, const char *command, int status, const char *wanted)
{
	write_file("t.csv", "truth,a,b,c\n10,10,10,10\n");
	write_file("s.yaml", scenario);
	expect(command, status, wanted);
}

TEST(each_panel_shows_its_own_runs)
{
	expect_of(STUDY "panels:\n"
					"  - {kpi: mae, x: attacks.0.count, by: aggregator, where: case=small}\n"
					"  - {kpi: mae, x: attacks.0.count, marks: case, where: [aggregator=mean]}\n"
					"  - {kpi: mae, x: attackers, along: attacks.0.count, where: [aggregator=mean]}\n",
		RUN POINTS, 0, "0 0,1 2,0 0,1 0,0 0,1 2,0 0,1 4,0 0,1 3\n");
	expect("grep -c 'Averaged over case' f.gp", 0, "1");
	expect("$SYNOD report r.h5 -o r.html > /dev/null && grep -c 'Averaged over case' r.html", 0, NULL);
	expect("where='--where attacks.0.count=1'; " POINTS, 0, "1 2,1 0,1 2,1 4,1 3\n");
	expect("where='--where case=large'; " POINTS, 0, "0 0,1 4,0 0,1 4\n");
	expect("grep -c 'Panel (a) is left out' f.gp", 0, "1");
}

TEST(the_caption_names_each_value_that_a_panel_keeps)
{
	expect_of("workload: dimweight\nstop: {items: 3}\nsweep: {protocol: [none, raft, pbft], validators: [4, 5]}\n"
			  "panels: [{kpi: mae, x: validators, where: [protocol=raft, protocol=pbft]}]\n",
		RUN "$SYNOD plot r.h5 -o f.svg > /dev/null && cat f.gp", 0, "Only runs with raft or pbft.");
}

TEST(the_caption_names_the_selection_of_the_command)
{
	expect_of(STUDY "panels: [{kpi: mae, x: attacks.0.count}]\n",
		RUN "$SYNOD plot r.h5 -o f.svg --where aggregator=median --where verdict=completed > /dev/null && "
			"grep font_note f.gp | cut -d \"'\" -f 2 | paste -s -d ' '",
		0, "Only runs with median. Selected by verdict=completed.");
}

TEST(the_caption_names_zipped_keys_unless_cases_stand_for_them)
{
#define ZIPPED(by) \
	"protocol: pbft\nworkload: requests\nstop: {items: 2}\nsweep: {validators: [4, 5]}\n" \
	"zip: {case: [near, far], workload.size: [10 B, 900 B], network.latency.value: [1 ms, 9 ms]}\n" \
	"panels: [{kpi: latency_mean_s, x: validators, by: " by "}]\n"
#define SAYS RUN "$SYNOD plot r.h5 -o f.svg > /dev/null && grep -c 'Varied together: .*delay' f.gp"
	expect_of(ZIPPED("workload.size"), SAYS, 0, NULL);
	expect_of(ZIPPED("case"), SAYS, 1, "0");
}

/* The two long names fit side by side into the figure, but not into one of its two panels. */
TEST(a_legend_stays_above_its_own_panel)
{
#define ROWS_OF(names) "grep -E \"^set label '(" names ")' at\" f.gp | sed 's/.*, //' | sort -u | wc -l"
	expect_of("workload: dimweight\nstop: {items: 1}\nsweep: {protocol: [raft, pbft], validators: [4, 5]}\n"
			  "zip: {case: [the first of two long names, the second of two long names], network.loss: [0, 0.01]}\n"
			  "panels: [{kpi: mae, x: validators, by: case}, {kpi: mae, x: validators, by: protocol}]\n",
		RUN "$SYNOD plot r.h5 -o f.svg > /dev/null && " ROWS_OF("the .* long names"), 0, "2\n");
	expect(ROWS_OF("raft|pbft"), 0, "1\n");
}

TEST(a_panel_that_cannot_be_drawn_is_named)
{
	expect_of(
		STUDY "panels: [{kpi: mae, x: aggregator}]\n", RUN "$SYNOD plot r.h5 -o f.svg", 0, "Panel (a) is left out");
}

/* One request in each round trip of 20 ms is enough for 10 a second, but not for 500. */
TEST(an_overloaded_point_has_no_latency)
{
	expect_of(
		"validators: 3\nprotocol: {kind: raft, batch: 1, window: 1}\nnetwork: {latency: 10 ms}\nstop: {time: 3 s}\n"
		"workload: {kind: requests, arrivals: {kind: poisson, rate: 10 /s}}\n"
		"sweep: {workload.arrivals.rate: [10 /s, 500 /s]}\n"
		"panels: [{kpi: latency_p99_s, x: workload.arrivals.rate}, {kpi: items, x: workload.arrivals.rate}]\n",
		RUN POINTS " | sed 's/ [0-9.]*[0-9]/ y/g'", 0, "10 y,0 NaN,10 y,500 y\n");
	expect("grep -c 'Points with many' f.gp", 0, "1");
}

TEST(slips_in_a_panel_are_named_before_the_runs)
{
	expect_of(STUDY "panels: [{kpi: mae}]\n", "$SYNOD check s.yaml", 1, "a panel needs `kpi` and `x`");
	expect_of(STUDY "panels: [{kpi: mae, x: case, colour: a}]\n", "$SYNOD check s.yaml", 1, "unknown key `colour`");
	expect_of(STUDY "panels: [{kpi: mae, x: items, by: [rule]}]\n", "$SYNOD check s.yaml", 0, "names `rule`");
	expect_of(STUDY "panels: [{kpi: mea, x: items}]\n", "$SYNOD check s.yaml", 0, "`mea` is no KPI");
	expect_of(STUDY "panels: [{kpi: mae, x: items, where: [case=small, aggregator=krum]}]\n",
		"$SYNOD check s.yaml 2>&1 | grep 'selects no run' | sed 's/.*since//' | paste -s", 0,
		" `krum` is no swept value of `aggregator`\n");
	expect_of("validators: 4\nworkload: requests\nzip: {case: [a, b, a], protocol: [pbft, raft, none]}\n",
		"$SYNOD check s.yaml", 1, "two cases have the name `a`");
	expect_of(STUDY, "$SYNOD check s.yaml --set case=small", 1, "--where case=NAME");
}

TEST(an_attack_can_have_the_attackers_of_the_one_before_it)
{
	expect_of("protocol: pbft\nscorer: none\naggregator: mean\nfaulty: 0\nreplications: 8\n"
			  "workload: {kind: readings, data: {kind: file, file: t.csv}, quorum: n}\n"
			  "attacks: [{kind: targeted, count: 1, offset: 5}, {kind: targeted, nodes: same, factor: 2}]\n",
		"$SYNOD run s.yaml --kpi mae", 0, "6.6667");
}

TEST(slips_in_the_words_for_validators_are_named)
{
	expect_of(STUDY, "$SYNOD check s.yaml --set attacks.0.heard_by=other-halve", 1, "did you mean `other-half`?");
	expect("$SYNOD check s.yaml --set 'faults=[{kind: crash, nodes: same}]'", 1, "from the second attack on");
	expect_of("validators: 4\nprotocol: pbft\nworkload: dimweight\n"
			  "attacks: [{kind: random, nodes: same}, {kind: alie, nodes: same, fraction: 0.5}]\n",
		"$SYNOD check s.yaml", 1, "`nodes: same` and `fraction` both select the attackers");
	expect("$SYNOD check s.yaml", 1, "from the second attack on");
}

ALL_TESTS_WITH(make_folder, remove_folder);
