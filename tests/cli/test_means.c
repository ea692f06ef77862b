/* Real runs of which some stall, never recover or repeat one value: outputs say so (docs/topics/statistics.md). */
#include "printed_notes.h"
#include "program.h"

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("late.yaml",
		"validators: 4\n"
		"protocol: pbft\n"
		"replications: 8\n"
		"stop: {time: 4 s}\n"
		"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.5}}\n"
		"workload: {kind: requests, arrivals: {kind: poisson, rate: 10 /s}}\n"
		"faults: [{kind: crash, nodes: [0], from: 1 s}]\n");
	write_file("rows.csv", "truth,a,b,c,d\n5,5.5,4,5.25,7\n6,6.5,6,4,6.25\n8,8,9,8.5,7\n");
	write_file("rows.yaml",
		"protocol: raft\n"
		"replications: 7\n"
		"network: {latency: {kind: lognormal, median: 5 ms, sigma: 0.5}}\n"
		"workload: {kind: readings, data: rows.csv, truth: truth, quorum: n}\n"
		"sweep: {aggregator: [mean, median]}\n");
	write_file("load.yaml",
		"validators: 4\n"
		"protocol: raft\n"
		"replications: 2\n"
		"stop: {time: 4 s}\n"
		"network: {latency: 5 ms, bandwidth: 200 kbit/s}\n"
		"workload: {kind: requests, size: 256 B, client_timeout: off, arrivals: poisson}\n"
		"sweep: {workload.arrivals.rate: [4 /s, 8 /s, 80 /s]}\n");
	return status;
}

TEST(a_mean_counts_the_runs_that_it_lacks)
{
	expect(
		"$SYNOD run late.yaml -q --kpi recovered_s -o late.h5 >table && $SYNOD stats late.h5 --kpi recovered_s >stats &&"
		"n=$($SYNOD show late.h5 --json | grep -c 'recovered_s.: *[0-9]') && grep -q \"(n=$n)\" table &&"
		"cat table stats | grep -c \"$((8 - n)) of 8 runs .* left out, because the event never happened\"",
		0, "2");
}

TEST(an_effect_names_the_stalled_runs)
{
	expect("$SYNOD effect late.yaml --without faults.0 --set 'faults.0.nodes=[0, 1]' --set liveness_bound=2s >effect &&"
		   "grep -q 'latency_mean_s with faults.0: .* only the answered' effect && cat effect",
		0, "runs with faults.0: Of 8 runs, 8 stalled.");
}

TEST(the_worst_attack_stops_the_answers)
{
	expect(
		"$SYNOD explore late.yaml --set 'faults=[]' --set stop.time=1s --worst latency_mean_s --liars 2 --runs 40 -q | tr '\\n' ' '",
		0, "so `latency_mean_s` understates the harm");
}

#define WORDS(sets) \
	"rm -f rows.h5; $SYNOD run rows.yaml -q -o rows.h5 " sets " >table && $SYNOD stats rows.h5 --kpi mae --words"

TEST(sentences_say_what_varied)
{
	expect(WORDS("") " | grep -A1 'no test'", 0, "(delays or arrivals). All replications use the same rows");
	expect(WORDS("--set workload.noise=1 --set 'attacks=[{kind: sign-flip, count: 1}]'"), 0,
		"choice of attackers and noise. All");
	expect(WORDS("--set workload.shuffle=on --set 'attacks=[{kind: sign-flip, nodes: [0]}]'"), 0,
		"arrivals) and choice or order of samples. All samples come from one table");
	expect(WORDS("--set 'workload={kind: readings, data: walk}' --set stop.items=3 --set validators=3"), 0,
		"arrivals) and noise.\n");
}

TEST(selections_and_lost_items_leave_a_trace)
{
	expect(
		"$SYNOD run late.yaml -q -o stall.h5 --set 'sweep={faults.0.nodes: [[], [2], [1, 2]]}' --set liveness_bound=2s &&"
		"$SYNOD stats stall.h5 --kpi commit_p50_s --worst-over faults.0.nodes --json | grep worst",
		0, "\"worst\": \"[1, 2]");
	expect("$SYNOD stats stall.h5 --kpi messages -w verdict=completed", 0, "(verdict=completed): 16 of the file's 24.");
	expect(WORDS("--set 'attacks=[{kind: random-within, nodes: [2]}]'"), 0, "arrivals) and falsified values.");
	expect(
		WORDS(
			"--set workload.validation=tolerance --set workload.quorum=auto --set protocol=pbft --set protocol.batch=1 --set workload.max_error=0.01"),
		0, "Closed without a value: ");
}

TEST(sentences_name_the_overload)
{
	expect("$SYNOD run load.yaml -q -o load.h5 --long", 0, "completed, overloaded");
	expect("COLUMNS=100 $SYNOD show load.h5 --summary", 0, "  overloaded ...  ");
	expect("$SYNOD stats load.h5 --kpi latency_mean_s --fit line --words | grep 'uncertain slope'", 0,
		"% of the items were unanswered");
	expect(
		"$SYNOD run load.yaml -q --set 'search={largest: workload.arrivals.rate, while: latency_p99_s < 9 s}' -o limit.h5 &&"
		"$SYNOD stats limit.h5 --words",
		0, "The search ended because the queue grew");
	expect("$SYNOD show load.h5 --notes", 0, "limit the throughput: ");
}

TEST(an_unfinished_outage_is_a_lower_bound)
{
	expect("$SYNOD run late.yaml -q -o cut.h5 --set 'sweep={stop.time: [1.9 s, 9 s]}' --kpi outage_max_s", 0,
		"lower bound, because 8 of 16 runs ended before a recovery");
	expect("$SYNOD stats cut.h5 --kpi outage_max_s --words", 0, "only a lower bound");
	expect("$SYNOD stats cut.h5 --kpi outage_max_s --words", 0, "not compared");
	expect("$SYNOD stats cut.h5 --kpi outage_max_s --worst-over stop.time --json", 0, "\"worst\": \"1.9");
	expect_words("$SYNOD stats cut.h5 --kpi outage_max_s --json | grep -o '\"[A-Za-z][^\"]* [^\"]*\"' | sort -u",
		"\"ended in a long wait or ended before an awaited event\"");
	expect("$SYNOD run late.yaml -q --set replications=1 --set 'faults.0.nodes=[0, 1]' --set liveness_bound=2s", 0,
		"because the run ended before a recovery");
}

TEST(a_report_names_the_overload_once_for_all_panels)
{
	expect("$SYNOD run load.yaml -q -o once.h5 --set 'panels=[{kpi: messages, x: workload.arrivals.rate}, "
		   "{kpi: latency_mean_s, x: workload.arrivals.rate}]'",
		0, "80 /s: the network interfaces limit");
	expect(
		"$SYNOD plot once.h5 -o once.svg >said && sed 's/<[^>]*>//g' once.svg | tr -s '\\n\\t' ' ' | grep -o 'some runs were overloaded' | tr '\\n' '|' | sed 's/.*/<&>/'",
		0, "<some runs were overloaded|>");
	expect("grep -c 'Of 6 runs, 2 were overloaded' said", 0, "1\n");
	expect("$SYNOD report once.h5 -o once.html && grep -c '% unanswered</span>' once.html", 0, "1\n");
}

TEST(notes_count_only_the_runs_of_the_points_that_they_name)
{
	expect("$SYNOD run late.yaml -q --set 'sweep={stop.time: [10 ms, 20 ms, 1 s]}'", 0,
		"in 16 of 16 runs, nothing was decided");
	expect("$SYNOD run load.yaml -q --set warmup=auto --set stop.time=40s", 0, "80 /s: 2 of 2 runs have no latencies");
}

TEST(one_value_names_all_cells_that_lack_a_setting)
{
	expect(
		"$SYNOD run late.yaml -q -o lack.h5 --set 'faults=[]' --set replications=1 --set skip_unfit=on "
		"--set 'attacks=[{kind: silent, nodes: [3]}]' "
		"--set 'sweep={protocol: [raft, pbft], validators: [4, 5], "
		"attacks.0.kind: [silent, withhold, replay, slow-primary, false-reply, double-vote, forge-certificate]}' >table && "
		"$SYNOD plot lack.h5 -k line --kpi messages --x validators --by protocol -o lack.svg && "
		"sed 's/<[^>]*>//g' lack.svg | tr -s '\\n\\t' ' '",
		0, "(no value for raft)");
}

ALL_TESTS_WITH(prepare, remove_folder);
