/* A scenario's own figure, the names of its cases, and attacks that share their attackers. */
#include "printed_notes.h"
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

#define DRAW "$SYNOD plot r.h5 -o f.svg $where > /dev/null && "
#define CAPTION "grep 'left tc rgb grey_note' f.gp | cut -d \"'\" -f 2 | paste -s -d ' '"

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
	expect(CAPTION, 0, "averaged over case");
	expect("$SYNOD report r.h5 -o r.html > /dev/null && grep -c 'averaged' r.html", 0, NULL);
	expect("where='--where attacks.0.count=1'; " POINTS, 0, "1 2,1 0,1 2,1 4,1 3\n");
	expect("where='--where case=large'; " POINTS, 0, "0 0,1 4,0 0,1 4\n");
	expect(CAPTION, 0, "Panel (a) is left out");
}

TEST(the_caption_names_each_value_that_a_panel_keeps)
{
	expect_of("workload: dimweight\nstop: {items: 3}\nsweep: {protocol: [none, raft, pbft], validators: [4, 5]}\n"
			  "panels: [{kpi: mae, x: validators, where: [protocol=raft, protocol=pbft]}]\n",
		RUN "$SYNOD plot r.h5 -o f.svg > /dev/null && " CAPTION, 0, "the protocol raft or pbft.");
}

TEST(the_caption_names_the_selection_of_the_command)
{
	expect_of(STUDY "panels: [{kpi: mae, x: attacks.0.count}]\n",
		RUN "$SYNOD plot r.h5 -o f.svg --where aggregator=median --where verdict=completed > /dev/null && " CAPTION, 0,
		"Only runs with verdict=completed count. The runs have the aggregator median.");
}

TEST(the_caption_names_zipped_keys_unless_cases_stand_for_them)
{
#define ZIPPED(by) \
	"protocol: pbft\nworkload: requests\nstop: {items: 2}\nsweep: {validators: [4, 5]}\n" \
	"zip: {case: [near, far], workload.size: [10 B, 900 B], network.latency.value: [1 ms, 9 ms]}\n" \
	"panels: [{kpi: latency_mean_s, x: validators, by: " by "}]\n"
#define SAYS RUN "$SYNOD plot r.h5 -o f.svg > /dev/null && " CAPTION " | grep -c 'vary together: .*delay'"
	expect_of(ZIPPED("workload.size"), SAYS, 0, NULL);
	expect_of(ZIPPED("case"), SAYS, 1, "0");
}

TEST(a_colour_or_a_marker_has_one_meaning)
{
	expect_of(STUDY "panels: [{kpi: mae, x: attacks.0.count, by: aggregator, marks: case},\n"
					"  {kpi: mae, x: attacks.0.count, by: case, where: case=large},\n"
					"  {kpi: mae, x: attacks.0.count, by: aggregator}]\n",
		RUN DRAW "sed -n 's/.*8:2:9.*marker(\\(.\\)).*colour(\\(.\\)).*/\\2\\1/p' f.gp | paste -s -d ,", 0,
		"11,12,21,22,42,13,24\n");
	expect("where='--kind cost --kpi mae --by case --where aggregator=mean'; " DRAW
		   "grep -o 'colour(.)' f.gp | sort -u | paste -s -d ,",
		0, "colour(3),colour(4)\n");
}

/* Without a liar, both rules have no error. */
TEST(markers_stay_in_place_and_do_not_hide_each_other)
{
	expect_of(STUDY "panels: [{kpi: mae, x: attacks.0.count, by: aggregator}]\n",
		RUN DRAW "awk '/^[0-9]/ {print $8, $9}' f.dat | paste -s -d ,", 0, "0 0.95,1 0.6,0 0.6,1 0.6\n");
	expect("where='--kind line --kpi mae --x attacks.0.count --where case=small'; " DRAW
		   "awk '/^[0-9]/ {print $6}' f.dat | paste -s -d ,",
		0, "0.82,0.5,0.5,0.5\n");
}

/* Without faults, PBFT and QBFT answer after the same five delays, and Raft after four. */
TEST(a_caption_explains_enlarged_markers)
{
	write_file("s.yaml",
		"validators: 4\nworkload: requests\nstop: {items: 5}\nsweep: {network.latency: [20 ms, 30 ms, 40 ms]}\n"
		"panels: [{kpi: latency_mean_s, x: network.latency, by: protocol}]\n");
	static const char *const kinds[] = {"panels", "line --kpi latency_mean_s"},
							 *const rivals[] = {"qbft, raft", "raft"};
	for (size_t i = 0; i < 4; i++) {
		char command[400];
		snprintf(command, sizeof(command),
			"$SYNOD run s.yaml -q --force -o r.h5 --set 'sweep.protocol=[pbft, %s]' >said && "
			"$SYNOD plot r.h5 --force -o f.svg --kind %s >said && grep -c enlarged f.gp",
			rivals[i % 2], kinds[i / 2]);
		expect(command, i % 2 == 0 ? 0 : 1, NULL);
	}
}

/* The last number of one x axis and the first of the next each reach into the gap by 9 pt. The page is 496 pt wide. */
TEST(the_numbers_of_adjacent_panels_stay_apart)
{
	write_file("s.yaml",
		"workload: requests\nstop: {items: 5}\n"
		"sweep: {workload.size: [1000 B, 2000 B, 3000 B, 4000 B, 5000 B], protocol: [raft, pbft, qbft], validators: [4, 7, 10]}\n");
	expect(
		"$SYNOD run s.yaml -q --force -o r.h5 >said && $SYNOD plot r.h5 --force -o f.svg --kind line --kpi bytes_per_item "
		"--x workload.size --width page >said && "
		"awk '/^set rmargin/ {right = $5} /^set lmargin/ && right {print (496 * ($5 - right) > 2 * 9 + 4)}' f.gp",
		0, "1\n");
}

TEST(a_sentence_of_several_panels_stands_once)
{
	expect_of("protocol: pbft\nworkload: dimweight\nvalidators: 4\nstop: {items: 2}\n"
			  "zip: {case: [p, q, r], aggregator: [mean, mean, median], network.latency: [1 ms, 2 ms, 2 ms]}\n"
			  "panels: [{kpi: mae, x: aggregator, where: case=p}, {kpi: mae, x: aggregator, by: network.latency},\n"
			  "  {kpi: items, x: aggregator, where: case=p}]\n",
		RUN DRAW CAPTION, 0, "(a, c) The runs have the case p.\n");
}

TEST(a_condition_may_name_a_setting_of_all_runs)
{
	expect_of(STUDY
		"panels: [{kpi: mae, x: attacks.0.count, where: [case=large, protocol=raft, protocol=pbft, aggregator=mean]},\n"
		"  {kpi: mae, x: attacks.0.count, where: protocol=raft}]\n",
		RUN POINTS, 0, "0 0,1 4\n");
	expect("$SYNOD plot r.h5 -o f.svg", 0, "Panel (b) is left out: no run has protocol=raft.");
}

/* The few requests that are answered before two validators crash are quick. */
TEST(a_heat_map_takes_a_stall_for_the_worst_case)
{
	expect_of(
		"validators: 4\nstop: {items: 10, time: 100 s}\nworkload: {kind: requests, arrivals: {kind: regular, rate: 10 /s}}\n"
		"faults: [{kind: crash, nodes: [], from: 0.5 s}]\n"
		"sweep: {protocol: [raft, pbft], network.latency.value: [1 ms, 2 ms], faults.0.nodes: [[0], [1, 2]]}\n",
		"where='--kind heat --kpi latency_mean_s --x protocol --by network.latency.value'; " RUN DRAW
		"grep '^[0-9]' f.dat | cut -d ' ' -f 3 | paste -s -d ,",
		0, "NaN,NaN,NaN,NaN\n");
	expect("grep -c '>n/a†<' f.svg", 0, "4\n");
}

TEST(a_caption_names_each_kind_of_interval_once)
{
	expect_of("validators: 7\nprotocol: raft\nworkload: dimweight\nstop: {items: 20}\nreplications: 3\nscorer: none\n"
			  "aggregator: mean\nattacks: [{kind: targeted, count: 2}]\nsweep: {attacks.0.factor: [1.5, 2]}\n",
		"where='--kind accuracy'; " RUN DRAW CAPTION, 0, "CIs (Student’s t, logit for proportions).");
}

/* More decisions are better, and more messages are worse. PBFT needs 2 n (n - 1) of them for a request. */
TEST(a_heat_map_knows_which_direction_is_worse)
{
	expect_of("protocol: pbft\nworkload: {kind: requests, arrivals: {kind: regular, rate: 1 /s}}\n"
			  "sweep: {validators: [4, 7], network.latency.value: [1 ms, 2 ms], stop.items: [2, 3]}\n",
		RUN
		"for kpi in decided messages; do where=\"--kind heat --kpi $kpi --x validators --by network.latency.value\"; " DRAW
		"grep '^[0-9]' f.dat | cut -d ' ' -f 3; done | paste -s -d ,",
		0, "2,2,2,2,72,252,72,252\n");
}

TEST(a_heat_map_tells_small_values_apart)
{
	expect_of("protocol: none\naggregator: mean\nworkload: {kind: readings, data: t.csv, quorum: n}\n"
			  "attacks: [{kind: targeted, count: 1, offset: 1}]\n"
			  "sweep: {attacks.0.count: [0, 1], attacks.0.offset: [0.1, 7.21], aggregator: [mean, median]}\n",
		"where='--kind heat --kpi mae --x attacks.0.offset --by attacks.0.count'; " RUN DRAW
		"grep '^[0-9]' f.dat | cut -d ' ' -f 5 | paste -s -d ,",
		0, "0,0,0.0333,2.40\n");
	expect("grep -q 'set logscale cb' f.gp && " CAPTION, 0,
		"Cells are from one replication. Each cell is the worst value over aggregator. Darker is worse, on a logarithmic scale. System: ");
	expect("where='--kind heat --kpi bias --x attacks.0.offset --by attacks.0.count'; " DRAW CAPTION, 0,
		"Darker is higher");
}

TEST(a_caption_names_a_default_that_breaks_an_aggregator)
{
#define TRIMMED(rule) \
	"protocol: none\nvalidators: 10\nworkload: {kind: dimweight, quorum: n}\nstop: {items: 3}\n" \
	"attacks: [{kind: targeted, count: 1}]\nsweep: {aggregator: [median, " rule "], attacks.0.count: [3, 4, 5]}\n"
	expect_of(TRIMMED("trimmed-mean"), RUN DRAW CAPTION, 0,
		"outnumber the default of aggregator.faulty (trimmed-mean, 4 attackers).");
	expect_words("where='--kind line --kpi latency_mean_s'; " DRAW CAPTION_OF("f.gp"),
		"Curves are from one replication. These values do not depend on aggregator.");
	expect_words("where='--where aggregator=median'; " DRAW CAPTION_OF("f.gp"),
		"Each point is from one replication. The runs have the aggregator median.");
	expect_of(TRIMMED("{kind: trimmed-mean, faulty: 3}"), RUN DRAW "true", 0, NULL);
	expect_words(CAPTION_OF("f.gp"),
		"Each point is from one replication. Markers or lines are enlarged where others would hide them.");
}

TEST(a_caption_names_the_points_at_which_an_attack_never_began)
{
	expect_of("validators: 4\nworkload: requests\nprotocol: pbft\nstop: {items: 5}\n"
			  "attacks: [{kind: silent, nodes: [3], from: 0.1 s}]\nsweep: {network.latency.value: [1 ms, 50 ms]}\n",
		RUN DRAW CAPTION " | grep 'never began at some points ([a-z ]*1 ms[a-z ]*)'", 0, NULL);
	expect_of("validators: 4\nworkload: requests\nprotocol: pbft\nstop: {items: 5}\n"
			  "attacks: [{kind: silent, nodes: [3]}]\nsweep: {attacks.0.from: [0 s, 100 s, 200 s]}\n",
		"where='--kind line --kpi latency_mean_s'; " RUN DRAW CAPTION
		" | grep 'never began at some points (.*100 s.*200 s)'",
		0, NULL);
}

TEST(a_halt_without_a_stall_gets_a_panel)
{
	expect_of(
		"validators: 4\nworkload: {kind: kv, arrivals: 20 /s}\nstop: {time: 10 s}\n"
		"faults: [{kind: partition, groups: [[0, 1]], from: 2 s, until: 50 s}]\nsweep: {protocol: [raft, eventual]}\n",
		"where='--kind panels'; " RUN DRAW "grep '^#.*halted.*(a)' f.dat", 0, NULL);
}

/* The noise is far larger than the lies, and cancels only in pairs. */
TEST(a_panel_shows_paired_differences)
{
	expect_of(STUDY
		"replications: 3\npanels: [{kpi: bias, than: case=large, x: attacks.0.count, where: aggregator=mean},\n"
		"  {kpi: mae, than: case=large, x: case}]\n",
		"$SYNOD run s.yaml -q --force -o r.h5 --set workload.noise=50 >/dev/null && " DRAW
		"awk '/^1 / {printf \"%.3f %d\", $2, $5; print $3 == \"NaN\" || $4 - $3 < 1e-6 ? \" narrow\" : \" wide\"}' f.dat",
		0, "-2.000 3 narrow");
	expect(CAPTION, 0, "small minus large");
	expect(CAPTION, 0, "Panel (b) is left out.");
	expect("$SYNOD plot r.h5 -o f.svg", 0, "Panel (b) is left out: `than` needs");
}

/* Wilson's intervals of 0 and of 4 in 4 are 49 % wide, and Newcombe's method adds their squares. */
TEST(a_difference_of_unsafe_runs_has_its_interval_its_meaning_and_its_marks)
{
	expect_of("caption: Mine.\nvalidators: 4\nreplications: 4\nworkload: requests\nstop: {items: 3}\n"
			  "network: {latency: {kind: uniform, min: 1 ms, max: 2 ms}}\nattacks: [{kind: equivocate, nodes: []}]\n"
			  "sweep: {protocol: [raft, pbft], attacks.0.nodes: [[], [0], [0, 1]]}\n"
			  "panels: [{kpi: unsafe, x: attacks.0.nodes, than: protocol=pbft},\n"
			  "  {kpi: items, x: protocol, where: verdict=completed}]\n",
		RUN DRAW "awk '/^1 100 / {printf \"%.1f\", $3}' f.dat", 0, "30.7");
	expect(CAPTION, 0, "raft minus pbft");
	expect(CAPTION, 0, "were unsafe");
	expect(CAPTION, 0, "selected by their results (verdict=completed)");
	expect("where='--kind severity'; " DRAW "cat f.gp", 0, "unsafe runs");
}

TEST(panels_with_other_keys_have_their_own_legends)
{
#define TWO_BY(key) \
	STUDY "panels: [{kpi: mae, x: attacks.0.count, by: aggregator}, {kpi: mae, x: attacks.0.count, by: " key "}]\n"
#define HEADINGS RUN DRAW "grep -o \"^plot\\|'[a-z]*:'\" f.gp | paste -s -d ,"
	expect_of(TWO_BY("case"), HEADINGS, 0, "'aggregator:',plot,'case:',plot\n");
	expect_of(TWO_BY("aggregator"), HEADINGS, 0, "'aggregator:',plot,plot\n");
}

TEST(error_bars_reach_the_end_of_a_logarithmic_axis)
{
	expect_of(STUDY "panels: [{kpi: mae, x: attacks.0.count, log: y, where: aggregator=mean}]\n", RUN DRAW "cat f.gp",
		0, "above(v) = v < 2 ?");
}

TEST(a_caption_follows_the_settings)
{
	expect_of(STUDY "caption: 'By {protocol.kind}, {replications} times.'\npanels: [{kpi: mae, x: case}]\n",
		"$SYNOD run s.yaml -q --force -o q.h5 --set replications=2 --set seed=3 --set protocol=raft >/dev/null && "
		"$SYNOD run q.h5 -q --force -o r.h5 >/dev/null && cmp q.h5 r.h5 && " DRAW CAPTION,
		0, "By raft, 2 times. Changed with --set: protocol=raft, replications=2.");
}

TEST(names_can_be_along_x)
{
	expect_of(STUDY "panels: [{kpi: mae, x: case, where: [attacks.0.count=1, aggregator=mean]},\n"
					"  {kpi: mae, x: [case, aggregator], where: attacks.0.count=1}]\n",
		RUN POINTS, 0, "0 2,1 4,0 2,1 0,2 4,3 0\n");
	expect("cat f.gp", 0, "('small' 0, 'large' 1)");
}

#define LIARS \
	"validators: 7\nworkload: dimweight\nstop: {items: 2}\nattacks: [{kind: targeted, count: 0}]\n" \
	"sweep: {protocol: [raft, pbft], attacks.0.count: [0, 1, 3]}\n"

TEST(only_a_share_of_runs_has_no_line_across_counts_that_were_not_run)
{
#define ROWS "sed -n 2,5p f.dat | cut -d ' ' -f 1 | paste -s -d ,"
	expect_of(LIARS "panels: [{kpi: unsafe, x: attacks.0.count}]\n", RUN DRAW ROWS, 0, "0,1,,3\n");
	expect(CAPTION, 0, "lines break at untested attacker counts");
	expect("where='--kind line --kpi unsafe'; " DRAW ROWS, 0, "0,1,,3\n");
	expect("where='--kind line'; " DRAW ROWS, 0, "0,1,3");
	expect("where='--kind severity'; " DRAW ROWS, 0, "0,1,3");
	expect_of(LIARS "panels: [{kpi: mae, x: attacks.0.count}]\n", RUN DRAW ROWS, 0, "0,1,3");
}

TEST(listed_attackers_do_not_read_as_a_count)
{
	expect_of("protocol: pbft\nvalidators: 7\nworkload: dimweight\nstop: {items: 3}\n"
			  "attacks: [{kind: targeted, nodes: [0, 1, 2]}]\nsweep: {aggregator: [mean, median]}\n",
		"where='--kind panels'; " RUN DRAW CAPTION, 0, "targeted attack (by validators 0, 1 and 2,");
}

TEST(a_default_figure_names_its_setting_and_shows_small_errors)
{
	expect_of("protocol: pbft\nvalidators: 7\nworkload: dimweight\naggregator: mean\nstop: {items: 3}\n"
			  "attacks: [{kind: targeted, count: 2}]\nfaults: [{kind: crash, from: 2 s}]\n"
			  "sweep: {attacks.0.offset: [5, 6, 1e12], workload.quorum: [n, auto], faults.0.nodes: [[], [3]]}\n",
		"where='--kind panels'; " RUN DRAW CAPTION, 0, "The crash fault planned for 2 s never began.");
	expect("grep -c '^set logscale y' f.gp", 0, "1\n");
	expect("where='--kind panels -w attacks.0.offset=5'; " DRAW "grep -c '^set logscale y' f.gp", 1, "0");
	expect("where='--kind line --kpi mae'; " DRAW "grep ytics f.gp", 0, "'2e11' 2e+11");
	expect("where='--kind heat --x workload.quorum'; " DRAW "cat f.gp", 0, "('all 7' 0, 'auto' 1)");
	expect(
		"where='--kind heat --x faults.0.nodes --by workload.quorum'; " DRAW "cat f.gp", 0, "number of affected nodes");
}

TEST(the_heat_map_of_a_training_shows_its_accuracy)
{
	expect_of(
		"workload: {kind: fltrain, rounds: 2}\nsweep: {validators: [4, 5], aggregator: [mean, median]}\nprotocol: none\n",
		"where='--kind heat'; " RUN DRAW "cat f.gp", 0, "accuracy (%)");
}

TEST(a_key_that_a_caption_cannot_fill_is_named)
{
	expect_of(STUDY
		"caption: '{protocol} {replications} {1, 2} {aggregator} {sed} ]]>'\npanels: [{kpi: mae, x: case}]\n"
		"replications: {min: 3, max: 9, until: mae}\n",
		"$SYNOD check s.yaml 2>&1 | grep -o 'keep `[^`]*' | paste -s", 0, "keep `{sed}\n");
	expect(RUN "$SYNOD plot r.h5 -o f.svg", 0, "keeps `{aggregator}`");
	expect(CAPTION " | grep '^pbft [0-9] {1, 2} {aggregator}' && ! grep -F ']]>' f.svg", 0, NULL);
}

TEST(a_report_shows_the_means_of_claims_and_averages_no_cases)
{
	expect_of(STUDY
		"replications: 10\nclaims: [{says: Less., that: mae lower, where: [case=small, aggregator=mean, attacks.0.count=1], than: case=large}]\n",
		RUN "$SYNOD report r.h5 -o r.html && grep Less r.html", 0, "error 2 against 4 </small></summary>");
	expect_words(
		"$SYNOD run consensus-demo -q --force --set replications=1 --set stop.items=2 -o r.h5 >said 2>&1 && $SYNOD report r.h5 -o r.html >said && sed 's/<[^>]*>//g' r.html | tr -s '\\n\\t' ' ' | grep -o '[a-z]* over [a-z][^.]*' | sort -u",
		"average over the different cases of zip are omitted averaged over items mean over its attackers means "
		"over replications value over protocol");
}

TEST(a_panel_marks_its_bound)
{
	expect_of(LIARS "panels: [{kpi: mae, x: attacks.0.count, by: protocol, bound: f},\n"
					"  {kpi: mae, x: attacks.0.count, bound: half = 3.5},\n"
					"  {kpi: latency_mean_s, x: protocol, bound: y = 0.5 s}, {kpi: mae, x: protocol, bound: f}]\n",
		RUN DRAW "grep -A 1 'back ls 23' f.gp | grep -o \"first [0-9.]*\\|'.*'\" | uniq | paste -s -d ,", 0,
		"first 2,'pbft: f = 2',first 3.5,'half = 3.5',first 500,'0.5 s',first 500\n");
	expect(CAPTION, 0, "The bound `f` is not drawn");
	expect("awk '/^height_pt/ {print $3 <= 350}' f.gp", 0, "1");
	expect_of(LIARS "panels: [{kpi: mae, x: protocol, bound: many}]\n", "$SYNOD check s.yaml", 1, "`bound` must be");
}

TEST(the_caption_of_an_author_gets_only_the_caveats)
{
	expect_of(
		"caption: 'Raft, {lying}: 100 % `false`.'\nvalidators: 4\nprotocol: raft\nworkload: requests\nstop: {items: 3}\n"
		"attacks: [{kind: equivocate, nodes: []}]\nsweep: {attacks.0.nodes: [[], [0]], kpi.within: [1 s, 2 s]}\n"
		"panels: [{kpi: messages, x: attacks.0.nodes, where: kpi.within=1 s}]\n",
		RUN DRAW "printf '<'; " CAPTION, 0, "<Raft, {lying}: 100 % `false`. ‡: some runs were unsafe.");
	expect("grep -c \"^set label '‡' at first 1,\" f.gp", 0, "1");
	expect("sed -i 's/kpi: messages/kpi: unsafe/' s.yaml && " RUN DRAW "grep -c ‡ f.gp", 1, "0");
	expect_of(STUDY "caption: [a, b]\n", "$SYNOD check s.yaml", 1, "`caption` must be one text");
}

TEST(a_panel_that_cannot_be_drawn_is_named)
{
	expect_of(STUDY "panels: [{kpi: recovered_s, x: aggregator}]\n", RUN "$SYNOD plot r.h5 -o f.svg", 0,
		"Panel (a) is left out");
}

/* One request in each round trip of 20 ms is enough for 10 a second, but not for 500. */
TEST(an_overloaded_point_has_no_latency)
{
	expect_of(
		"validators: 3\nprotocol: {kind: raft, batch: 1, window: 1}\nnetwork: {latency: 10 ms}\nstop: {time: 3 s}\n"
		"workload: {kind: requests, arrivals: {kind: poisson, rate: 10 /s}}\n"
		"sweep: {workload.arrivals.rate: [10 /s, 500 /s]}\n"
		"panels: [{kpi: latency_p99_s, x: workload.arrivals.rate}, {kpi: items, x: workload.arrivals.rate}]\n",
		RUN POINTS " | sed 's/ [0-9.]*[0-9]/ y/g'", 0, "10 y,500 NaN,10 y,500 y\n");
	expect(CAPTION, 0, "Runs are left out where");
}

TEST(the_demo_has_one_liar_and_all_its_panels)
{
	expect("$SYNOD run consensus-demo -q --force --no-table --set replications=1 --set stop.items=2 -o r.h5", 0,
		"supported: One attacker breaks Raft");
	expect(DRAW "grep -c \"^set label '([a-f]) .*#000000\" f.gp", 0, "6");
	expect("test $(grep -c 'left tc rgb grey_note' f.gp) -le 5", 0, NULL); /* lines of the caption */
	expect("$SYNOD check consensus-demo --set validators=7 >/dev/null", 0, NULL);
}

TEST(slips_in_a_panel_are_named_before_the_runs)
{
	expect_of(STUDY "panels: [{kpi: mae}]\n", "$SYNOD check s.yaml", 1, "a panel needs `kpi` and `x`");
	expect_of(STUDY "panels: [{kpi: mae, x: case, colour: a}]\n", "$SYNOD check s.yaml", 1, "unknown key `colour`");
	expect_of(STUDY "panels: [{kpi: mae, x: items, by: [rule]}]\n", "$SYNOD check s.yaml", 0, "names `rule`");
	expect_of(STUDY "panels: [{kpi: mea, x: items}]\n", "$SYNOD check s.yaml", 0, "`mea` is no KPI");
	expect_of(STUDY "panels: [{kpi: mae, x: items, where: [case=small, aggregator=krum]}]\n",
		"$SYNOD check s.yaml 2>&1 | grep 'selects no run' | sed 's/.*since//' | paste -s", 0,
		" `krum` is not a swept value of `aggregator`\n");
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

/* The latency, the traffic and two errors leave no panel free in the second sweep. */
TEST(a_sweep_that_changes_detection_draws_it)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nstop: {items: 20}\nworkload: {kind: dimweight, quorum: n}\naggregator: mean\n"
		"attacks: [{kind: targeted, count: 2, threshold: 0}]\nsweep: {attacks.0.factor: [1.01, 3]}\n");
	static const char command[] = "$SYNOD run s.yaml -q -o s.h5 --force %s >said && $SYNOD plot s.h5 -o s.svg --force "
								  ">said && grep -c 'predictions accepted' s.svg";
	static const char *const options[] = {"--set scorer=mad",
		"--set scorer=mad --set 'sweep={validators: [7, 13], attacks.0.factor: [1.01, 3]}'",
		"--set 'sweep.attacks.0.count=[0, 2]'"};
	for (size_t i = 0; i < 3; i++) {
		char line[400];
		snprintf(line, sizeof(line), command, options[i]);
		expect(line, i < 2 ? 0 : 1, NULL);
	}
}

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(a_default_figure_tells_throughput_from_capacity)
{
	expect_of(
		"protocol: raft\nvalidators: 3\nworkload: {kind: requests, clients: 2}\nstop: {items: 20}\nsweep: {network.latency: [1 ms, 9 ms]}\n",
		"where=; " RUN DRAW CAPTION, 0, "Clients are closed-loop, so the throughput is not the capacity.");
	expect_of(
		"protocol: raft\nvalidators: 4\nnetwork: {latency: 80 ms, bandwidth: 10 Mbit/s}\nstop: {time: 4 s}\nwarmup: 1 s\n"
		"workload: {kind: requests, size: 4 KiB, arrivals: regular}\nsweep: {workload.arrivals.rate: [20 /s, 200 /s]}\n",
		"where=; " RUN DRAW "cat f.dat", 0, "# throughput");
}

TEST(default_panels_show_that_validators_without_consensus_diverge)
{
	write_file("s.yaml",
		"validators: 7\nworkload: {kind: dimweight, quorum: 5}\nattacks: [{kind: random, count: 2}]\nstop: {items: 150}\n"
		"replications: 3\nsweep: {protocol: [raft, none], attacks.0.kind: [random, targeted]}\n");
	expect("$SYNOD run s.yaml -q -o s.h5 --force >said && $SYNOD plot s.h5 -o s.svg --force && grep diverging s.svg", 0,
		NULL);
	expect(
		"$SYNOD run s.yaml -q -o s.h5 --force --set 'sweep.protocol=[raft, pbft]' >said && $SYNOD plot s.h5 -o s.svg --force && ! grep diverging s.svg",
		0, NULL);
	write_file("votes.csv", "truth,a,b,c,d\nx,x,x,y,y\ny,y,x,y,x\nx,y,x,x,y\n");
	write_file("s.yaml",
		"workload: {kind: readings, data: votes.csv, quorum: 3}\naggregator: {kind: majority, ties: first}\nsweep: {protocol: [raft, none]}\n");
	expect("$SYNOD run s.yaml -q -o s.h5 --force >said && $SYNOD plot s.h5 -o s.svg --force && grep diverging s.svg", 0,
		NULL);
}

TEST(figures_of_vectors_show_the_error_of_their_table)
{
	write_file("s.yaml",
		"validators: 5\nprotocol: raft\nworkload: vector\nstop: {items: 5}\nsweep: {aggregator: [mean, median]}\n");
	expect(
		"$SYNOD run s.yaml -q -o s.h5 --force >said && $SYNOD plot s.h5 -o s.svg --force && grep -c 'mean absolute' s.svg && grep coordinate s.svg",
		0, "1");
	expect("$SYNOD plot s.h5 -k accuracy -o bars.svg && grep coordinate bars.svg", 0, NULL);
}

TEST(a_folder_gets_the_default_panels)
{
	write_file("s.yaml", "protocol: raft\nworkload: requests\nstop: {items: 5}\nsweep: {validators: [3, 5]}\n");
	expect("$SYNOD run s.yaml -q -o s.h5 --force && $SYNOD plot s.h5 -f svg -o every", 0, "every/panels.svg");
}

TEST(plot_does_not_repeat_the_caveat_of_its_caption)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: none\nworkload: dimweight\nstop: {items: 1}\nreplications: 30\n"
		"sweep: {aggregator: [mean, median]}\n");
	expect(
		"$SYNOD run s.yaml -q -o s.h5 --force && $SYNOD plot s.h5 -o s.svg --force >said && grep skewed s.svg && tr '\\n' '|' <said && echo",
		0, "s.svg|This is the figure of kind `panels`; --kind selects another one.|\n");
}

#define NAMES RUN DRAW "grep -o '^# [^:]*' f.dat"

TEST(default_panels_show_the_purpose_of_a_part)
{
	expect_of("validators: 4\nprotocol: raft\nworkload: {kind: readings, data: walk}\nstop: {items: 10}\n"
			  "sweep: {workload.publish.deviation: [0.001, 0.01]}\n",
		NAMES, 0, "# mean age of the decision");
	expect_of("validators: 4\nprotocol: raft\nworkload: {kind: fltrain, rounds: 2}\n"
			  "sweep: {workload.compression: [none, top-k]}\n",
		"where='--kind panels'; " NAMES, 0, "# traffic of the training");
	expect_of("validators: 7\nprotocol: raft\nworkload: {kind: uptime, quorum: n}\nstop: {items: 40}\nreplications: 2\n"
			  "attacks: [{kind: inflation, share: -2, offset: 1, count: 2}]\nsweep: {scorer: [none, latency]}\n",
		NAMES, 0, "# Gini coefficient of rewards");
	expect_of("validators: 4\nprotocol: raft\nworkload: {kind: dimweight, arrivals: 20 /s}\npredictor: oracle\n"
			  "stop: {items: 300}\nmonitor: cusum\nattacks: [{kind: targeted, count: 1, from: 10 s}]\n"
			  "sweep: {monitor.threshold: [8, 40]}\n",
		NAMES, 0, "# time to the alarm");
}

/* Each item of chained HotStuff waits for the crashed leader's turn, so no wait stands out. */
TEST(default_panels_keep_an_outage_that_is_not_recognised)
{
	expect_of("validators: 7\nworkload: requests\nstop: {items: 20}\nfaults: [{kind: crash, nodes: [0], from: 0 s}]\n"
			  "sweep: {protocol: [pbft, chained-hotstuff]}\n",
		"where='--kind panels'; " NAMES, 0, "# longest outage");
}

TEST(a_name_for_the_protocol_key_leaves_its_values_alone)
{
	write_file("n.txt", "protocol = Algorithm\n");
	expect_of("validators: 4\nworkload: requests\nstop: {items: 5}\nsweep: {protocol: [none, raft]}\n",
		RUN "$SYNOD plot r.h5 --kind box --names n.txt -o f.svg >&2 && cat f.gp", 0, " for each Algorithm'");
}

/* The label "bytes stored" has no brackets, since it names its unit. */
TEST(an_axis_knows_a_unit_that_its_label_omits)
{
	expect_of("validators: 4\nworkload: {kind: fltrain, data: synthetic, rows: 40, features: 2}\nstop: {items: 2}\n"
			  "sweep: {protocol: [central, raft]}\n",
		RUN "$SYNOD plot r.h5 --kind box --kpi bytes_stored --yrange '0:9 kB' -o f.svg >&2 && cat f.gp", 0,
		"set yrange [0:9000]");
}

TEST(unequal_automatic_tolerances_give_way_to_the_error)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: central\nworkload: readings\naggregator: mean\nstop: {items: 20}\n"
		"attacks: [{kind: targeted, count: 1, offset: 30}]\nsweep: {workload.noise: [1, 9]}\n");
#define RATES_SHOWN(options) \
	"$SYNOD run s.yaml -q --force -o r.h5 " options " >table && $SYNOD plot r.h5 -o f.svg >&2 && " \
	"grep -q ' mae ' table && grep -l 'corrupted.*%' table f.svg | wc -l"
	expect(RATES_SHOWN(""), 0, "0\n");
	expect(RATES_SHOWN("--set workload.max_error=7"), 0, "2\n");
}
