/* The declarations of notes, and how a sweep gathers, drops and stores its notes. */
#include "printed_notes.h"
#include "program.h"

TEST(each_declared_kpi_exists)
{
	write_file("known.py",
		"import json, sys\n"
		"lists = json.load(sys.stdin)\n"
		"named = {kpi for note in lists['notes'] for kpi in note['kpis']}\n"
		"print('unknown:', sorted(named - {kpi['name'] for kpi in lists['kpis']}), len(named) > 20)\n");
	expect("$SYNOD list notes kpis --json | python3 known.py", 0, "unknown: [] True");
	expect("$SYNOD list starved-clients", 0, "high priority; concerns `throughput_per_s");
}

#define IDLE "{kind: sign-flip, count: 1, from: 9000 s}"

/* Replicas elect different committees, and each run blames other nodes and causes. */
TEST(variants_take_one_place_and_priority_decides_what_is_dropped)
{
	write_file("many.yaml",
		"validators: 10\nprotocol: none\nseed: 5\nreplications: 6\naggregator: median\n"
		"network: {latency: {kind: lognormal, median: 200 ms, sigma: 1.2}, loss: 0.03}\n"
		"workload: {kind: fltrain, rounds: 25, quorum: 5, lookahead: 1, staleness: 2, committee: {kind: elected, size: 4, keep: 4, attackers: collude}}\n"
		"attacks: [{kind: sign-flip, count: 3}, " IDLE ", " IDLE ", " IDLE ", " IDLE ", " IDLE ", " IDLE ", " IDLE
		", " IDLE "]\n");
	expect("$SYNOD run many.yaml -q -o many.h5 >said; grep -c '^note: ' said", 0, "13\n");
	expect("grep -c '^note: some clients never got an answer' said", 0, "1\n");
	expect("grep -c '^note: attacks.3 ' said", 0, "1\n");
	expect("$SYNOD show many.h5 --summary --long | grep 'although the attackers' | grep -c 'cause: .* Also, .*cause: '",
		0, "1\n");
	expect("grep -c 'measured only at validator.*with varying details' said", 0, "1\n");
	expect_not_noted("$SYNOD show many.h5 --summary", "kept-all");
	expect_noted("$SYNOD show many.h5 --summary --long", "kept-all");
	expect("$SYNOD show many.h5 --summary | grep -c 'notes of lower priority'", 0, "1\n");
	write_file("codes.py",
		"import json, sys\n"
		"notes = json.load(sys.stdin)\n"
		"print([(note['priority'], note['kpis']) for note in notes if note['code'] == 'outside-honest'])\n");
	expect("$SYNOD show many.h5 --notes --json | python3 codes.py", 0, "[('normal', ['outside_honest'])]");
}

TEST(each_variant_names_its_own_points)
{
	write_file("two.yaml",
		"validators: 7\nprotocol: raft\nworkload: readings\nstop: {items: 20}\nattacks: [{kind: random, nodes: [0, 1]}]\n"
		"zip: {workload.quorum: [3, auto], faults: [[], [{kind: crash, nodes: [4, 5, 6]}]]}\n"
		"network: {latency: {kind: lognormal, median: 9 ms, sigma: 0.5}}\n");
	expect("$SYNOD run two.yaml -q | grep 'workload.quorum 3: .* The quorum is .* Also, workload.quorum auto: '", 0,
		"Crashes are the cause");
}

ALL_TESTS_WITH(make_folder, remove_folder);
