/* The lines below the default table are few, but they keep what prevents a wrong conclusion. */
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

#define BELOW_TABLE " | sed '1,/^$/d'"
#define OPEN_LOAD "validators: 4\nworkload: {kind: requests, arrivals: {kind: regular, rate: 20 /s}}\n"
#define CRASH OPEN_LOAD "faults: [{kind: crash, nodes: [0], from: 1 s}]\nstop: {time: 5 s}\n"

TEST(the_starter_has_at_most_45_words_below_its_table)
{
	expect("$SYNOD new starter && $SYNOD run starter.yaml -q -o starter.h5 2>/dev/null" BELOW_TABLE " >below; "
		   "test $(wc -w <below) -le 45 && cat below",
		0, "95 % confidence intervals");
	expect("cat below", 0, "`protocol.window` is auto");
	expect(
		"$SYNOD show starter.h5 --summary --long >long; for word in unanswered elections election_mean "
		"recovery cpu_per_item processor_busy card_busy protocol.window half-width; do grep -q $word long || exit 1; done",
		0, NULL);
}

/* With a latency of 50 ms, Little's law gives 1 request in flight at 20 /s, and 20 requests at 400 /s. */
TEST(the_window_is_named_if_a_comparison_of_costs_has_used_it)
{
	write_file("t.yaml", OPEN_LOAD "stop: {items: 200}\nsweep: {protocol: [pbft, tendermint]}\n");
	expect("$SYNOD run t.yaml | grep protocol.window", 1, NULL);
	expect("$SYNOD run t.yaml --long", 0, "`protocol.window` is auto");
	expect("$SYNOD run t.yaml --set 'workload.arrivals.rate=400 /s'", 0, "`protocol.window` is auto");
	expect("$SYNOD run t.yaml --set 'workload.arrivals.rate=400 /s' --set 'sweep={workload.size: [1 B, 2 B]}' "
		   "--set protocol=pbft | grep protocol.window",
		1, NULL);
}

/* The timeout grows only if a second leader fails too. */
TEST(a_timer_is_named_if_items_have_waited_for_it)
{
	write_file("t.yaml", OPEN_LOAD "protocol: pbft\nstop: {items: 100}\n");
	expect("$SYNOD run t.yaml --set 'faults=[{kind: crash, nodes: [3], from: 1 s}]' | grep _timeout", 1, NULL);
	expect("$SYNOD run t.yaml --set 'faults=[{kind: crash, nodes: [0], from: 1 s}]' | grep timeout_growth", 1, NULL);
	expect("$SYNOD run t.yaml --set validators=7 --set 'faults=[{kind: crash, nodes: [0, 1], from: 1 s}]'", 0,
		"`protocol.timeout_growth` is 2");
	expect("$SYNOD run t.yaml --set protocol=raft --set network.loss=0.08", 0, "`workload.client_timeout` is 500 ms");
	expect("$SYNOD run t.yaml --set protocol=raft --set network.loss=1e-9 | grep client_timeout", 1, NULL);
}

TEST(the_defaults_of_decisions_are_named_only_if_decisions_are_tested)
{
	write_file("t.yaml", "validators: 7\nprotocol: raft\nworkload: dimweight\nstop: {items: 10}\n");
	expect("$SYNOD run t.yaml --set 'sweep.network.latency=[1 ms, 9 ms]' --force -o t.h5 | grep '^defaults'", 1, NULL);
	expect("$SYNOD report t.h5 -o t.html >said && grep -c 'By default: ' t.html", 1, "0");
	expect("$SYNOD show t.h5 --latex | grep 'By default: '", 1, NULL);
	expect("$SYNOD run t.yaml --set 'attacks=[{kind: random, count: 1}]' | grep '^defaults'", 0,
		"results: `aggregator` is median; `workload.tolerance` is 0.1\n");
	expect("$SYNOD run t.yaml --set 'attacks=[{kind: pgd, count: 1}]'", 0, "`workload.volumetric` is on");
	expect("$SYNOD run t.yaml --set 'sweep.predictor=[linear, ridge]'", 0, "`workload.volumetric` is on");
	expect(
		"$SYNOD run t.yaml --set 'attacks=[{kind: pgd, count: 1, from: 900 s}]' | grep '^defaults.*epsilon'", 1, NULL);
}

/* The leader's delay of 400 ms is fixed, and nothing is lost, so no timeout can change the latency. */
TEST(a_timer_that_repeats_in_vain_is_not_blamed)
{
	write_file("t.yaml", OPEN_LOAD "stop: {items: 60}\nattacks: [{kind: slow-primary, nodes: [0], delay: 400 ms}]\n");
	expect("$SYNOD run t.yaml --set 'sweep.protocol=[pbft, qbft, jolteon]' | grep 'the default'", 1, NULL);
	expect(
		"$SYNOD run t.yaml --set protocol=pbft --set attacks.0.delay=auto", 0, "the default `protocol.view_timeout`");
}

TEST(busy_hardware_keeps_its_range)
{
	write_file("t.yaml", OPEN_LOAD "protocol: raft\nstop: {time: 2 s}\n");
	expect("$SYNOD run t.yaml --set 'sweep.node.receive=[1 us, 10 us]' | grep processor_busy", 1, NULL);
	expect("$SYNOD run t.yaml --set 'sweep.node.receive=[1 us, 3 ms]'" BELOW_TABLE, 0, "processor_busy");
}

TEST(several_waits_share_one_note)
{
	write_file("t.yaml", CRASH "protocol: pbft\n");
	expect("$SYNOD run t.yaml | grep 'note:.*_timeout.*_timeout'", 0, "can overlap");
	expect("$SYNOD run t.yaml --long --set 'sweep.protocol=[raft, pbft]' | grep -o 'explicitly' | wc -l", 0, "1\n");
}

TEST(the_throughput_of_waiting_clients_is_not_called_a_capacity)
{
	write_file("t.yaml", "validators: 4\nprotocol: raft\nworkload: {kind: requests, clients: 3}\nstop: {items: 300}\n");
	expect("$SYNOD run t.yaml -o closed.h5", 0, "below the capacity");
	expect("$SYNOD show closed.h5 --summary", 0, "below the capacity");
	expect("$SYNOD run t.yaml --set workload=dimweight --kpi throughput_per_s | grep capacity", 1, NULL);
	expect("$SYNOD run t.yaml --kpi latency_mean_s | grep capacity", 1, NULL);
	expect("$SYNOD run t.yaml --set 'workload.arrivals=50 /s' | grep capacity", 1, NULL);
	expect("$SYNOD run t.yaml --set 'sweep.workload.clients=[1, 9]' | grep capacity", 1, NULL);
}

TEST(headings_say_that_views_and_blocks_are_counted)
{
	write_file("t.yaml", CRASH "protocol: hotstuff\n");
	expect("$SYNOD run t.yaml --long", 0, "views given up");
	expect(
		"$SYNOD run t.yaml --json --kpi 'given up,lost' | tr -d '\\n' | grep 'views_given_up.*blocks_lost'", 0, NULL);
}

TEST(a_note_about_a_mean_reaches_the_related_kpis)
{
	write_file("t.csv", "truth,a,b,c,d,e\n1,1,1,1,2,0\n2,2,2,2,3,1\n3,3,3,3,2,4\n4,4,4,4,5,6\n");
	write_file("t.yaml", "protocol: raft\nworkload: {kind: readings, data: t.csv, quorum: n}\nscorer: mad\n");
	expect(
		"$SYNOD run t.yaml -o equal.h5 && $SYNOD stats equal.h5 --kpi rmse | tr '\\n' ' ' | grep 'like this'", 0, NULL);
	expect("$SYNOD stats equal.h5 --kpi latency_p99_s | tr '\\n' ' ' | grep 'like this'", 1, NULL);
}

TEST(the_note_on_congestion_names_a_short_client_timeout)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: pbft\nnetwork: {bandwidth: 2 Mbit/s}\nstop: {time: 3 s}\n"
		"workload: {kind: requests, size: 1 KiB, clients: 10, arrivals: 300 /s, client_timeout: 40 ms}\n");
	expect("$SYNOD run t.yaml | grep congestion", 0, "`workload.client_timeout`");
	expect("$SYNOD run t.yaml --set workload.client_timeout=off | grep congestion | grep -v client_timeout", 0, NULL);
}

TEST(retraining_against_a_drifting_formula_gets_a_warning)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: dimweight\npredictor: {kind: ridge, drift: linear, retrain_at: [2 s]}\n");
	expect("$SYNOD check t.yaml", 0, "Set `workload.volumetric: off`");
	expect("$SYNOD check t.yaml --set workload.volumetric=off 2>&1 | grep formula", 1, NULL);
	expect("$SYNOD check t.yaml --set predictor.drift.feature=ln_density 2>&1 | grep formula", 1, NULL);
	expect("$SYNOD check t.yaml --set 'predictor={kind: ridge, drift: linear}' 2>&1 | grep formula", 1, NULL);
}

TEST(offers_and_traits_follow_the_parameters)
{
	expect("$SYNOD list raft | grep -oE '^    (works with|election_timeout|offers|traits)' | uniq | tr -s ' \\n' ' '",
		0, "election_timeout works with offers traits");
	expect("$SYNOD list raft | grep . | tail -n 1", 0, "traits: ");
	expect(
		"script -qec '$SYNOD list raft' /dev/null </dev/null | grep -oE '^ +(election_timeout|offers:|traits:)' | xargs",
		0, "election_timeout\n");
}
