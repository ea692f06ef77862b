/* Figures stay legible with any values and names, agree in their colours, and say which options they ignore. */
#include "printed_notes.h"
#include "program.h"

#define RUN "$SYNOD run s.yaml -q --force -o r.h5 >/dev/null && "
#define PLOT "$SYNOD plot r.h5 -o f.svg "
#define CAPTION " && grep 'left tc rgb grey_note' f.gp | cut -d \"'\" -f 2 | paste -s -d ' '"
/* The styles of the legend's lines, in the order of the sweep. */
#define STYLES " >/dev/null && sed -n 's/^set arrow from screen.* ls \\([0-9]*\\) nohead/\\1/p' f.gp | paste -s -d ' '"

TEST(a_protocol_has_its_colour_in_every_file)
{
	write_file("s.yaml",
		"validators: 4\nworkload: requests\nstop: {items: 2}\n"
		"sweep: {protocol: [raft, pbft], network.latency.value: [1 ms, 2 ms, 3 ms]}\nnetwork: {latency: 1 ms}\n");
	expect(RUN PLOT "--kind line" STYLES, 0, "2 1\n");
	expect(PLOT "--kind line --colours raft" STYLES, 0, "1 2\n");
	expect("$SYNOD run s.yaml -q -o c.h5 --set 'sweep={network.latency.value: [1 ms, 2 ms, 3 ms]}' "
		   "--set 'zip={case: [mine, Raft, PBFT], protocol: [qbft, raft, pbft]}' >/dev/null && "
		   "$SYNOD plot c.h5 -o f.svg --kind line --by case" STYLES,
		0, "3 2 1\n");
	/* Tusk yields its colour to QBFT, also where a condition leaves QBFT out. */
	expect(
		"sed -i 's/raft, pbft/tusk, hotstuff, qbft, raft/' s.yaml && " RUN PLOT "--kind line" STYLES, 0, "1 4 8 2\n");
	expect(PLOT "--kind line -w protocol=tusk -w protocol=raft" STYLES, 0, "1 2\n");
}

/* Gradient descent on a quadratic loss diverges if its rate is too high. */
TEST(a_diverged_loss_ends_on_a_logarithmic_axis)
{
	write_file("t.csv", "x,y\n1,2\n2,4.1\n3,5.9\n4,8\n5,10.2\n6,12\n7,13.8\n8,16\n9,18.1\n10,20\n");
	write_file("s.yaml",
		"validators: 1\nprotocol: central\nrecord: [rounds]\nsweep: {workload.rate: [0.1, 5]}\n"
		"workload: {kind: fltrain, data: t.csv, label: y, model: linear, rounds: 300}\n");
	expect(RUN PLOT "--kind rounds" CAPTION, 0, "A curve with a diverged run ends in a cross.");
	expect("grep -c '^set logscale y\\|point pt 2 ' f.gp", 0, "2\n");
	expect("awk '/^#/ {last[++n] = 0} /^[0-9]/ {last[n] = $1; if ($2 > 1e9) exit 1} "
		   "END {print last[1], (last[2] > 0 && last[2] < 30)}' f.dat",
		0, "299 1\n");
	expect(PLOT "--kind rounds --log none && ! grep '^set logscale' f.gp", 0, NULL);
	expect(PLOT "--kind rounds --log y -w workload.rate=0.1 && grep '^set logscale y' f.gp", 0, NULL);
}

TEST(classes_have_labels_that_differ)
{
	write_file("t.csv",
		"a,truth\nleak in the cooling circuit A,leak in the cooling circuit A\n"
		"leak in the cooling circuit B,leak in the cooling circuit B\nok,ok\n\U0010fffd,\U0010fffd\n");
	write_file("names.txt", "ok = sound\n");
	write_file("s.yaml",
		"{protocol: central, workload: {kind: readings, data: t.csv}, aggregator: majority, record: [confusion]}");
	expect(RUN PLOT
		"--kind confusion --names names.txt && grep '^set ytics scale' f.gp | grep \"(1) leak.*(2) leak.*'sound'\" && "
		"$SYNOD plot r.h5 --kind confusion --note none -o g.svg",
		0, "(2) is leak in the cooling circuit B.");
	/* No font has this character for private use. */
	expect("command -v fc-list || { echo no installed font; exit; }; "
		   "$SYNOD plot r.h5 --kind confusion -o both && grep -q \U0010fffd both/confusion.svg",
		0, "no installed font");
}

TEST(options_without_an_effect_are_named)
{
	write_file("s.yaml",
		"validators: 4\nworkload: requests\nstop: {items: 2}\nprotocol: raft\nsweep: {validators: [3, 4, 5]}\n");
	expect(RUN PLOT "--kind box --x validators", 0, "--x has no effect on a figure of kind `box`.");
	expect(PLOT "--kind panels --by validators --without front | grep -c 'has no effect'", 0, "2\n");
	expect_words(PLOT "--kind line --x validators", "f.svg");
	expect(PLOT "--kind over-time", 2, "`series` draws KPIs over time");
	expect(PLOT "--kpi items,messages", 2, "--kpi takes one KPI");
}

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(the_table_shows_that_validators_without_consensus_differ)
{
	write_file("s.yaml",
		"validators: 7\nworkload: {kind: dimweight, quorum: 5}\nattacks: [{kind: random, count: 2}]\nstop: {items: 150}\n"
		"replications: 3\nsweep: {protocol: [raft, none], attacks.0.kind: [random, targeted]}\n");
	expect("COLUMNS=90 $SYNOD run s.yaml -q --set network.latency=2ms | head -1 | xargs", 0,
		"diverged % latency ms msgs/item");
	expect("COLUMNS=78 $SYNOD run s.yaml -q --set network.latency=2ms | head -2", 0, "diverged");
}

TEST(chosen_kpis_get_no_table_for_completed_runs)
{
	write_file("s.yaml",
		"validators: 7\nworkload: {kind: dimweight, quorum: 5}\nattacks: [{kind: random, count: 2}]\nstop: {items: 150}\n"
		"replications: 3\nsweep: {protocol: [raft, none], attacks.0.kind: [random, targeted]}\n");
	expect("$SYNOD run s.yaml -q --kpi mae | head -1 | xargs", 0, "protocol attacks.0 mae");
	expect(
		"$SYNOD run s.yaml -q --kpi mae --set 'faults=[{kind: crash, nodes: [0, 1, 2, 3]}]' 2>/dev/null | grep -A1 verdict",
		0, "stalled");
}
