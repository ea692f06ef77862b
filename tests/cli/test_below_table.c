/* The notes and caveats below the default table are few, but they keep what prevents a wrong conclusion. */
#include "printed_notes.h"
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

#define OPEN_LOAD "validators: 4\nworkload: {kind: requests, arrivals: {kind: regular, rate: 20 /s}}\n"
#define CRASH OPEN_LOAD "faults: [{kind: crash, nodes: [0], from: 1 s}]\nstop: {time: 5 s}\n"

TEST(the_starter_has_at_most_nine_lines_below_its_table)
{
	expect("$SYNOD new starter && COLUMNS=100 $SYNOD run starter.yaml -q 2>/dev/null | sed -n '/^$/,$p' >below; "
		   "test $(wc -l <below) -le 9 && cat below",
		0, "95 % confidence intervals");
}

/* 200 instances in flight with one request each serve 200 requests in four delays, on CPUs that could serve three times more. */
TEST(the_watermarks_are_named_if_they_limit_idle_servers)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: {kind: pbft, batch: 1}\nnode: {like: server}\nstop: {time: 1 s}\n"
		"workload: {kind: requests, arrivals: 10000 /s}\n");
	expect("COLUMNS=999 $SYNOD run t.yaml 2>&1", 0, "`watermark_window`");
	expect("COLUMNS=999 $SYNOD run t.yaml --set 'node={}' --set stop.time=5s --set workload.arrivals=5000/s 2>&1", 0,
		"`watermark_window`");
}

/* With two nodes in a cohort, a quarter of the rounds get no update. */
TEST(rounds_without_a_step_are_not_called_a_divergence)
{
	write_file("t.yaml",
		"validators: 1\nprotocol: central\naggregator: mean\nworkload: {kind: fltrain, server: plain, rounds: 40, population: 20, cohort: 2, answers: {dropout: 0.5}}\n");
	expect("$SYNOD run t.yaml --kpi accuracy -o t.h5 --force 2>&1", 0, "some rounds made no step");
	expect_not_noted("$SYNOD show t.h5 --summary", "diverged");
	expect("$SYNOD show t.h5 --json", 0, "\"training_diverged\": 0,");
}

/* In one round, no answer passes from one leaf of a star to another. */
TEST(votes_without_a_value_are_not_called_a_training)
{
	write_file("t.csv", "a,b,c,truth\nx,x,x,x\n,,y,y\n,x,,x\ny,y,y,y\n");
	write_file("t.yaml",
		"protocol: {kind: exchange, rounds: 1}\nnetwork: {topology: star}\naggregator: majority\n"
		"workload: {kind: readings, data: t.csv}\n");
	expect("COLUMNS=999 $SYNOD run t.yaml --kpi accuracy", 0,
		"\naccuracy: The value includes runs in which some items got no value or some rounds made no step.\n");
}

/* The leader sends each request to three followers, so its link carries a little under 1,000 requests per second. */
TEST(a_load_just_below_the_capacity_may_not_have_settled)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nnetwork: {bandwidth: 24 Mbit/s}\nworkload: {kind: requests, size: 1 kB, arrivals: {kind: regular, rate: 920 /s}}\n");
	expect("$SYNOD run t.yaml", 0, "or prove to be overloaded");
	expect_prose("$SYNOD run t.yaml --set 'workload.arrivals.rate=500 /s'", "one run");
}

TEST(a_slow_primary_stays_below_the_timeout_of_each_chained_protocol)
{
	write_file("t.yaml",
		"validators: 4\nworkload: requests\nstop: {items: 20}\nattacks: [{kind: slow-primary, nodes: [0]}]\n"
		"sweep: {protocol: [hotstuff, chained-hotstuff, jolteon, monadbft], network.latency: [3 ms, 25 ms]}\n");
	expect(
		"$SYNOD run t.yaml -q --no-table -o slow.h5 && $SYNOD show slow.h5 --csv --where views_given_up=0 | tail -n +2 | wc -l",
		0, "8\n");
}

/* The values of another attack beat the shifts within the default `reach`, although the mean has no worst error. */
TEST(the_reach_of_an_adaptive_attack_limits_the_mean_but_not_the_median)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: none\nworkload: dimweight\nstop: {items: 20}\nattacks: [{kind: adaptive, count: 2}]\n");
	expect("$SYNOD run t.yaml --set aggregator=mean", 0, "raise `reach`");
	expect_not_noted("$SYNOD run t.yaml --set aggregator=median", "at-reach");
}

TEST(runs_in_which_an_attack_never_acted_are_counted)
{
	write_file("t.yaml",
		"validators: 3\nprotocol: raft\nworkload: requests\nstop: {items: 5}\nreplications: 12\n"
		"attacks: [{kind: equivocate, count: 1}]\n");
	expect(
		"COLUMNS=999 $SYNOD run t.yaml -o t.h5 --force >said 2>&1; n=$($SYNOD show t.h5 --csv | grep -c ,completed,); "
		"grep \"had no effect in $n of 12 runs\" said",
		0, NULL);
	expect_not_noted("$SYNOD show t.h5 --summary", "too-many-attackers");
}

TEST(a_note_on_several_bottlenecks_does_not_claim_one_validator_for_all)
{
	write_file("t.yaml",
		"validators: 4\nworkload: requests\nprotocol: hotstuff\nstop: {items: 100}\n"
		"faults: [{kind: slow-node, nodes: [1], delay: 20 ms}]\nsweep: {faults.0.nodes: [[1], [2]]}\n");
	expect("COLUMNS=999 $SYNOD run t.yaml --long", 0, "but in some of these runs another validator");
}

/* The leader's delay of 400 ms is fixed, and nothing is lost, so no timeout can change the latency. */
TEST(a_timer_that_repeats_in_vain_is_not_blamed)
{
	write_file("t.yaml", OPEN_LOAD "stop: {items: 60}\nattacks: [{kind: slow-primary, nodes: [0], delay: 400 ms}]\n");
	expect_not_noted(
		"$SYNOD run t.yaml --set 'sweep.protocol=[pbft, qbft, jolteon]'", "default-wait", "default-suspected");
}

TEST(several_waits_share_one_note)
{
	write_file("t.yaml", CRASH "protocol: pbft\n");
	expect("$SYNOD run t.yaml | grep 'note:.*_timeout.*_timeout' | grep -o -e --defaults | wc -l", 0, "1\n");
}

TEST(headings_say_that_views_and_blocks_are_counted)
{
	write_file("t.yaml", CRASH "protocol: hotstuff\n");
	expect("$SYNOD run t.yaml --long", 0, "views given up");
	expect(
		"$SYNOD run t.yaml --json --kpi 'views given up,blocks lost' | tr -d '\\n' | grep 'views_given_up.*blocks_lost'",
		0, NULL);
}

TEST(a_note_about_a_mean_reaches_the_related_kpis)
{
	write_file("t.csv", "truth,a,b,c,d,e\n1,1,1,1,2,0\n2,2,2,2,3,1\n3,3,3,3,2,4\n4,4,4,4,5,6\n");
	write_file("t.yaml", "protocol: raft\nworkload: {kind: readings, data: t.csv, quorum: n}\nscorer: mad\n");
	expect(
		"$SYNOD run t.yaml -o equal.h5 && $SYNOD stats equal.h5 --kpi rmse | tr '\\n' ' ' | grep 'like this'", 0, NULL);
	expect_words("$SYNOD stats equal.h5 --kpi latency_p99_s",
		"latency_p99_s (s) over # run: mean # Nothing is swept, so that there is nothing to compare.");
}

TEST(the_note_on_congestion_names_a_short_client_timeout)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: pbft\nnetwork: {bandwidth: 2 Mbit/s}\nstop: {time: 3 s}\n"
		"workload: {kind: requests, size: 1 KiB, clients: 10, arrivals: 300 /s, client_timeout: 40 ms}\n");
	expect("$SYNOD run t.yaml | grep congestion", 0, "`workload.client_timeout`");
	/* Without retransmissions, the leader serves 74 of the 78 requests per second that its link can carry. */
	expect_not_noted("$SYNOD run t.yaml --set workload.client_timeout=off", "congestion");
}

TEST(retraining_against_a_drifting_formula_gets_a_warning)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: dimweight\npredictor: {kind: ridge, drift: linear, retrain_at: [2 s]}\n");
	expect("$SYNOD check t.yaml", 0, "Set `workload.volumetric: off`");
	expect_prose("$SYNOD check t.yaml --set workload.volumetric=off -q", "");
	expect_prose("$SYNOD check t.yaml --set predictor.drift.feature=ln_density -q", "");
	expect_prose("$SYNOD check t.yaml --set 'predictor={kind: ridge, drift: linear}' -q", "[lost_key]");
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

TEST(all_points_of_a_sweep_of_worker_momentum_get_the_same_optimiser)
{
	write_file("t.yaml", "validators: 4\nprotocol: central\nworkload: fltrain\n");
	expect("$SYNOD check t.yaml", 0, "optimiser: momentum");
	expect("$SYNOD check t.yaml --set workload.worker_momentum=0", 0, "optimiser: sgd");
	expect("$SYNOD check t.yaml --set workload.worker_momentum=0.9", 0, "optimiser: sgd");
}

TEST(the_throughput_of_a_single_waiting_client_is_shown_only_on_request)
{
	write_file("t.yaml", "validators: 4\nworkload: requests\nstop: {items: 20}\nsweep: {protocol: [raft, pbft]}\n");
	expect("$SYNOD run t.yaml | grep -e items/s -e throughput", 1, NULL);
	expect("$SYNOD run t.yaml --kpi throughput_per_s", 0, "1 client, waiting for each reply");
	expect("$SYNOD run t.yaml --set workload.clients=4", 0, "items/s");
}

/* The first three starts have notes of their own. Of the later ones, 4, 4, 4, 4, 3, 2 and 1 lie behind the seven ends. */
TEST(a_note_names_three_parts_of_its_points_and_counts_the_rest)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: none\nworkload: {kind: vector, arrivals: 5 /s}\nattacks: [{kind: noise, count: 1}]\n"
		"replications: 1\nsweep:\n  stop.time: [2 s, 4 s, 6 s, 8 s, 10 s, 12 s, 14 s]\n"
		"  attacks.0.from: [3 s, 5 s, 7 s, 9 s, 11 s, 13 s, 15 s]\n");
	expect("$SYNOD run t.yaml -q 2>&1", 0, "; stop.time 6 s, attacks.0.from 9 s and above; 10 more points: ");
}
