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
TEST(the_window_is_named_if_a_study_of_costs_has_used_it)
{
	write_file("t.yaml", OPEN_LOAD "stop: {items: 200}\nsweep: {protocol: [pbft, tendermint]}\n");
	expect("$SYNOD run t.yaml | grep protocol.window", 1, NULL);
	expect("$SYNOD run t.yaml --long", 0, "`protocol.window` is auto");
	expect("$SYNOD run t.yaml --set 'workload.arrivals.rate=400 /s'", 0, "`protocol.window` is auto");
	expect("$SYNOD run t.yaml --set 'workload.arrivals.rate=400 /s' --set 'sweep={workload.size: [1 B, 2 B]}' "
		   "--set protocol=pbft",
		0, "`protocol.window` is auto");
	expect(
		"$SYNOD run t.yaml --set protocol=pbft --set 'workload={kind: vector, arrivals: 400 /s}' --set stop.items=20 | grep protocol.window",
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
	expect("$SYNOD run t.yaml --set protocol=raft --set network.loss=0.08", 0,
		"`workload.client_timeout` is 500 ms (100 ms without");
	expect("$SYNOD run t.yaml --set protocol=raft --set network.loss=1e-9 | grep client_timeout", 1, NULL);
}

/* The outage is a tiny part of this run's latency, but consists of the timeouts. */
TEST(the_timers_of_all_protocols_are_named_in_one_place)
{
	write_file("t.yaml",
		"validators: 5\nworkload: requests\nstop: {items: 400}\nfaults: [{kind: crash, nodes: leader, from: 1 s}]\n"
		"sweep: {protocol: [raft, pbft, jolteon]}\n");
	expect("COLUMNS=999 $SYNOD run t.yaml -o t.h5 --force >said && cat said", 0,
		"an outage\n- `protocol.view_timeout` is 1 s for pbft and jolteon (up to ");
	expect("cat said", 0, "\n- `protocol.election_timeout` is [1 s, 2 s] for raft");
	expect("grep '^note.*the default' said", 1, NULL);
	expect("$SYNOD show t.h5 --latex", 0, "is 1 s for pbft");
	expect("$SYNOD report t.h5 -o t.html >said && grep 'is 1 s for pbft' t.html && ! grep 'spent waiting for' t.html",
		0, NULL);
	expect(
		"$SYNOD run t.yaml --json 2>&1", 0, "the default `protocol.view_timeout`"); /* this output has no such line */
}

/* Nothing fails, but a batch that is not full waits far longer than the messages take. */
TEST(a_timer_that_dominates_an_undisturbed_run_is_named_with_its_share)
{
	write_file("t.yaml", OPEN_LOAD "protocol: raft\nstop: {items: 40}\nmempool: batches\nnetwork: {latency: 1 ms}\n");
	expect("$SYNOD run t.yaml >said && ! grep '^note' said && grep '`mempool\\.[a-z]*` is [^;]*% of the latency' said",
		0, NULL);
}

/* A heartbeat three times a second causes more messages than one request in two seconds. */
TEST(heartbeats_are_named_without_a_note)
{
	write_file(
		"t.yaml", "validators: 3\nprotocol: raft\nworkload: {kind: requests, arrivals: 0.5 /s}\nstop: {items: 20}\n");
	expect("$SYNOD run t.yaml >said && ! grep '^note' said && cat said", 0, "`protocol.heartbeat` is 333 ms (");
}

TEST(growth_is_not_named_if_no_timeout_can_end_the_outage)
{
	write_file(
		"t.yaml", OPEN_LOAD "protocol: pbft\nfaults: [{kind: crash, nodes: [2, 3], from: 1 s}]\nstop: {time: 9 s}\n");
	expect("$SYNOD run t.yaml | grep timeout_growth", 1, NULL);
}

TEST(the_pre_vote_is_named_if_it_has_kept_a_leader)
{
	write_file("t.yaml",
		OPEN_LOAD "protocol: raft\nfaults: [{kind: isolate, nodes: [3], from: 1 s, lasts: 4 s}]\nstop: {time: 7 s}\n");
	expect("$SYNOD run t.yaml", 0, "`protocol.pre_vote` is on");
	expect("$SYNOD run t.yaml --set protocol.pre_vote=on | grep pre_vote", 1, NULL);
	expect("$SYNOD run t.yaml --set 'faults=[{kind: crash, nodes: [0], from: 1 s}]' | grep pre_vote", 1, NULL);
}

TEST(a_training_names_the_defaults_that_its_unequal_nodes_meet)
{
	write_file("t.yaml", "validators: 4\nprotocol: raft\nworkload: {kind: fltrain, rounds: 2}\n");
	expect("$SYNOD run t.yaml | grep '^defaults'", 1, NULL);
	expect("$SYNOD run t.yaml --set 'workload.shards={kind: dirichlet, alpha: 0.5}'", 0, "`aggregator` is mean");
	expect("$SYNOD run t.yaml --set 'workload.compute=[10 ms, 10 ms, 10 ms, 15 ms]'", 0, "`workload.quorum` is auto");
}

/* The automatic bound is three standard deviations of the noise. */
TEST(a_study_of_errors_names_the_bound_of_corruption_and_no_batching)
{
	write_file("t.yaml",
		"protocol: pbft\nworkload: {kind: readings, noise: 4}\nstop: {items: 10}\n"
		"sweep: {validators: [4, 10], aggregator: [mean, median]}\n");
	expect("$SYNOD run t.yaml", 0, "results: `workload.max_error` is 12, so a larger error counts as corrupted\n");
}

TEST(a_closed_loop_says_if_it_has_one_client)
{
	write_file("t.yaml", "validators: 3\nworkload: requests\nstop: {items: 9}\nsweep: {protocol: [raft, central]}\n");
	expect("$SYNOD run t.yaml --kpi throughput_per_s | tail -n 1", 0, "results: `workload.clients` is 1, so");
	expect("$SYNOD run t.yaml --kpi latency_mean_s | grep -c workload.clients", 1, "0");
	expect("$SYNOD run t.yaml --kpi throughput_per_s --set workload.clients=1", 0, "There is one client");
	expect("$SYNOD run t.yaml --kpi throughput_per_s --set workload.clients=3", 0, "Clients wait");
}

/* Raft's first leader is validator 0, and only a leader has anything to equivocate about. */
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

TEST(the_length_of_a_run_is_not_named_if_no_client_notices_the_fault)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: pbft\nworkload: requests\nfaults: [{kind: crash, nodes: [3], from: 1 s}]\n");
	expect("$SYNOD run t.yaml | grep -F stop.arrivals", 1, NULL);
}

TEST(the_line_names_the_degree_of_a_graph_and_the_formula_that_damps_a_poisoning)
{
	write_file("t.yaml",
		"validators: 10\nprotocol: exchange\nworkload: {kind: fltrain, rounds: 5}\nnetwork: {topology: random-regular}\n");
	expect("COLUMNS=999 $SYNOD run t.yaml", 0, "`network.topology.degree` is 8");
	write_file("t.yaml",
		"validators: 7\nprotocol: raft\nworkload: dimweight\nstop: {items: 20}\nattacks: [{kind: poisoning, count: 2}]\n");
	expect("COLUMNS=999 $SYNOD run t.yaml", 0, "`workload.volumetric` is on");
}

TEST(a_closed_loop_is_named_if_it_hides_an_outage)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: pbft\nworkload: requests\nfaults: [{kind: crash, nodes: [0], from: 1 s}]\n");
	expect("$SYNOD run t.yaml", 0, "`workload.arrivals` is unset");
	expect("$SYNOD run t.yaml --long --set 'faults.0.nodes=[6]' | grep 'workload.arrivals'", 1, NULL);
	/* One of about twenty requests is unanswered, but the service is gone for good. */
	expect("$SYNOD run t.yaml --set 'faults.0.nodes=[4, 5, 6]'", 0, "stalled, items unanswered");
}

TEST(the_line_names_how_often_a_backdoor_is_triggered)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: none\nworkload: dimweight\nstop: {items: 50}\nattacks: [{kind: backdoor, count: 1, feature: ln_width}]\n");
	expect("$SYNOD run t.yaml", 0, "`attacks.0.trigger_rate` of the backdoor attack is 0.1");
}

TEST(the_line_names_the_groups_of_an_equivocation)
{
	write_file("t.yaml", OPEN_LOAD "protocol: pbft\nstop: {items: 50}\nattacks: [{kind: equivocate, nodes: [0]}]\n");
	expect("$SYNOD run t.yaml", 0, "`attacks.0.groups` of the equivocate attack is two halves");
	expect("$SYNOD run t.yaml --set 'attacks.0.groups=[[1], [2, 3]]' | grep 'is two halves'", 1, NULL);
}

/* With two nodes in a cohort, a quarter of the rounds get no update. */
TEST(rounds_without_a_step_are_not_called_a_divergence)
{
	write_file("t.yaml",
		"validators: 1\nprotocol: central\naggregator: mean\nworkload: {kind: fltrain, server: plain, rounds: 40, population: 20, cohort: 2, answers: {dropout: 0.5}}\n");
	expect("$SYNOD run t.yaml --kpi accuracy >said 2>&1; grep -c diverged said", 1, "0\n");
	expect("cat said", 0, "trainings in which some rounds made no step");
}

/* The leader sends each request to three followers, so its link carries a little under 1,000 requests per second. */
TEST(a_load_just_below_the_capacity_may_not_have_settled)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nnetwork: {bandwidth: 24 Mbit/s}\nworkload: {kind: requests, size: 1 kB, arrivals: {kind: regular, rate: 920 /s}}\n");
	expect("$SYNOD run t.yaml", 0, "or prove to be overloaded");
	expect("$SYNOD run t.yaml --set 'workload.arrivals.rate=500 /s' | grep 'prove to be overloaded'", 1, NULL);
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

TEST(the_line_says_that_a_reputation_ignores_the_current_report)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: none\nworkload: dimweight\nstop: {items: 20}\nscorer: {kind: reputation}\nattacks: [{kind: random, count: 1}]\n");
	expect("$SYNOD run t.yaml", 0, "`scorer.present` is off");
	expect("$SYNOD run t.yaml --set scorer.present=on | grep -e 'is off' -e scorer.of", 1, NULL);
}

TEST(a_busy_cpu_with_one_client_is_not_called_the_capacity)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: pbft\nworkload: requests\nnode: {receive: 10 ms}\nnetwork: {latency: 1 ms}\nstop: {items: 100}\n");
	expect("$SYNOD run t.yaml", 0, "More clients may still raise the throughput");
	expect("$SYNOD run t.yaml --set protocol.batch=1 | grep 'More clients'", 1, NULL);
}

TEST(local_steps_name_the_optimiser_and_their_free_time)
{
	write_file("t.yaml", "validators: 4\nprotocol: central\nworkload: {kind: fltrain, rounds: 3, local_steps: 3}\n");
	expect("$SYNOD run t.yaml", 0, "local steps take no time\n- `workload.optimiser` is momentum");
	expect("$SYNOD check t.yaml", 0, "optimiser: momentum");
	expect("$SYNOD run t.yaml --set workload.local_steps=1 | grep 'workload.optimiser'", 1, NULL);
}

TEST(the_rounds_are_named_if_honest_trainings_differ)
{
	write_file("t.yaml",
		"validators: 1\nprotocol: central\nworkload: {kind: fltrain, data: synthetic, rows: 100}\nsweep: {workload.rate: [0.0001, 0.1]}\n");
	expect("$SYNOD run t.yaml", 0, "`workload.rounds` is 200");
	expect("$SYNOD run t.yaml --set workload.rounds=200 | grep 'workload.rounds'", 1, NULL);
}

/* The values of another attack beat the shifts within the default `reach`, although the mean has no worst error. */
TEST(the_reach_of_an_adaptive_attack_limits_the_mean_but_not_the_median)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: none\nworkload: dimweight\nstop: {items: 20}\nattacks: [{kind: adaptive, count: 2}]\n");
	expect("$SYNOD run t.yaml --set aggregator=mean", 0, "raise `reach`");
	expect("$SYNOD run t.yaml --set aggregator=median | grep '`reach`'", 1, NULL);
}

TEST(the_line_says_who_wins_the_ties_of_selfish_mining)
{
	write_file("t.yaml",
		"validators: 5\nprotocol: nakamoto\nworkload: requests\nstop: {items: 30}\nattacks: [{kind: selfish-mining, count: 2}]\n");
	expect("$SYNOD run t.yaml", 0, "`attacks.0.gamma` of the selfish-mining attack is none");
	expect("$SYNOD run t.yaml --set attacks.0.gamma=0.5 | grep gamma", 1, NULL);
}

TEST(the_line_names_what_skews_the_data)
{
	write_file("t.yaml", "validators: 4\nprotocol: central\nworkload: {kind: fltrain, rounds: 3, shards: dirichlet}\n");
	expect("$SYNOD run t.yaml", 0, "`workload.shards.alpha` is 0.1");
	expect("$SYNOD run t.yaml --set 'workload.shards={kind: dirichlet, alpha: 0.1}' | grep alpha", 1, NULL);
}

TEST(a_constant_delay_is_named_if_waiting_clients_share_batches)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: pbft\nnode: {like: server}\nworkload: requests\nsweep: {workload.clients: [1, 12]}\n");
	expect("$SYNOD run t.yaml", 0, "`network.latency` is constant");
	expect("$SYNOD run t.yaml --set node={} --set protocol.window=200 | grep 'is constant'", 1, NULL);
}

TEST(the_chosen_length_is_named_if_it_weighs_a_fault)
{
	write_file("t.yaml", OPEN_LOAD "protocol: raft\nfaults: [{kind: crash, nodes: [0], from: 40 s}]\n");
	expect("$SYNOD run t.yaml", 0, "`stop.arrivals` is 80 s");
	expect("$SYNOD run t.yaml --set stop.arrivals=80s | grep 'stop.arrivals'", 1, NULL);
}

TEST(runs_in_which_an_attack_never_acted_are_counted)
{
	write_file("t.yaml",
		"validators: 3\nprotocol: raft\nworkload: requests\nstop: {items: 5}\nreplications: 12\n"
		"attacks: [{kind: equivocate, count: 1}]\n");
	expect(
		"COLUMNS=999 $SYNOD run t.yaml -o t.h5 --force >said 2>&1; n=$($SYNOD show t.h5 --csv | grep -c ,completed,); "
		"grep \"had no effect in $n of 12 runs\" said && ! grep 'caused no violation' said",
		0, NULL);
}

TEST(a_note_on_several_bottlenecks_does_not_claim_one_validator_for_all)
{
	write_file("t.yaml",
		"validators: 4\nworkload: requests\nprotocol: hotstuff\nstop: {items: 100}\n"
		"faults: [{kind: slow-node, nodes: [1], delay: 20 ms}]\nsweep: {faults.0.nodes: [[1], [2]]}\n");
	expect("COLUMNS=999 $SYNOD run t.yaml --long", 0, "but in 1 of these 2 runs validator");
}

TEST(the_defaults_of_decisions_are_named_only_if_decisions_are_tested)
{
	write_file("t.yaml", "validators: 7\nprotocol: raft\nworkload: dimweight\nstop: {items: 10}\n");
	expect("$SYNOD run t.yaml --set 'sweep.network.latency=[1 ms, 9 ms]' --force -o t.h5 | grep '^defaults'", 1, NULL);
	expect("$SYNOD report t.h5 -o t.html >said && grep -c 'By default: ' t.html", 1, "0");
	expect("$SYNOD show t.h5 --latex | grep 'By default: '", 1, NULL);
	expect("$SYNOD run t.yaml --set 'attacks=[{kind: random, count: 1}]'", 0,
		"results:\n- `aggregator` is median\n- `workload.tolerance` is 0.1, so a larger relative error counts as corrupted\n");
	expect("$SYNOD run t.yaml --set 'attacks=[{kind: pgd, count: 1}]'", 0, "`workload.volumetric` is on");
	expect("$SYNOD run t.yaml --set 'sweep.predictor=[linear, ridge]'", 0, "`workload.volumetric` is on");
	expect("$SYNOD run t.yaml --set 'attacks=[{kind: pgd, count: 1, from: 900 s}]' | grep 'epsilon` of'", 1, NULL);
}

/* The leader's delay of 400 ms is fixed, and nothing is lost, so no timeout can change the latency. */
TEST(a_timer_that_repeats_in_vain_is_not_blamed)
{
	write_file("t.yaml", OPEN_LOAD "stop: {items: 60}\nattacks: [{kind: slow-primary, nodes: [0], delay: 400 ms}]\n");
	expect("$SYNOD run t.yaml --set 'sweep.protocol=[pbft, qbft, jolteon]' | grep 'the default\\|_timeout'", 1, NULL);
	expect("$SYNOD run t.yaml --set protocol=pbft --set protocol.window=200 --set attacks.0.delay=auto", 0,
		"`protocol.view_timeout` is 1 s");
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
	expect("$SYNOD run t.yaml --json 2>&1 | grep 'note:.*_timeout.*_timeout'", 0, "can overlap");
	expect(
		"$SYNOD run t.yaml --json --set 'sweep.protocol=[raft, pbft]' 2>&1 | grep -o 'explicitly' | wc -l", 0, "1\n");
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
	/* Without retransmissions, the leader serves 74 of the 78 requests per second that its link can carry. */
	expect("$SYNOD run t.yaml --set workload.client_timeout=off | grep congestion", 1, NULL);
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

TEST(the_line_names_what_keeps_a_batch_from_filling)
{
	write_file(
		"t.yaml", "validators: 5\nprotocol: raft\nworkload: {kind: requests, arrivals: 300 /s}\nstop: {items: 50}\n");
	expect("$SYNOD run t.yaml --set 'sweep={protocol.batch: [2, 20]}'", 0, "does not wait for a batch to fill");
	expect("$SYNOD run t.yaml --set 'sweep={protocol: [raft, pbft]}' | grep batch_delay", 1, NULL);
}

TEST(the_line_names_the_transport_if_protocols_repair_losses)
{
	write_file("t.yaml",
		"validators: 7\nworkload: requests\nstop: {items: 30}\nnetwork: {loss: 0.03}\n"
		"sweep: {protocol: [raft, tendermint]}\n");
	expect("$SYNOD run t.yaml", 0,
		"`network.transport` is unset, so no TCP repairs the losses, which hit the clients too, and TCP can change a ranking (for tendermint, synod adds");
	expect("$SYNOD run t.yaml --set network.transport=tcp | grep 'is unset'", 1, NULL);
	expect("$SYNOD run t.yaml --set network.loss=0 | grep 'is unset'", 1, NULL);
}

TEST(the_line_names_lists_of_signatures_in_a_study_of_scale)
{
	write_file("t.yaml", "protocol: jolteon\nworkload: requests\nstop: {items: 10}\nsweep: {validators: [4, 13]}\n");
	expect("$SYNOD run t.yaml", 0, "`protocol.signatures` is list");
	expect("$SYNOD run t.yaml --set protocol.signatures=list | grep 'is list'", 1, NULL);
	expect("$SYNOD run t.yaml --set protocol=raft | grep 'is list'", 1, NULL);
}

/* With seven reports, no z-score can reach the threshold. */
TEST(other_kpis_mark_a_time_whose_event_never_came)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: raft\nworkload: dimweight\nstop: {items: 30}\nattacks: [{kind: random, count: 2}]\n"
		"sweep: {scorer: [iqr, z-score]}\n");
	expect("$SYNOD run t.yaml | tr '\\n' ' ' | grep -o 'detection_s[^;]*'", 0, "or more");
}

/* The accuracies differ by less than 5 %. */
TEST(the_line_names_the_aggregator_if_the_sweep_changes_the_loss)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: fltrain, evaluate_every: 100}\n"
		"sweep: {workload.rounds: [60, 100]}\n");
	expect("$SYNOD run t.yaml", 0, "`aggregator` is mean");
}

/* Of four validators, three get the same proposal, and decide while the fourth waits. Of seven, too few get it. */
TEST(a_timer_of_a_round_is_named_only_if_a_round_has_failed)
{
	write_file(
		"t.yaml", OPEN_LOAD "protocol: tendermint\nstop: {items: 40}\nattacks: [{kind: equivocate, nodes: [0]}]\n");
	expect(
		"$SYNOD run t.yaml -o t.h5 --force >said; $SYNOD show t.h5 --csv | grep -c 'timeout_prevote:waited=[1-9][0-9]'",
		0, "1");
	expect("grep timeout_prevote said", 1, NULL);
	expect("cat said", 0, "`protocol.timeout_propose` is 500 ms (");
	expect("$SYNOD run t.yaml --set validators=7", 0, "timeout_prevote");
}

/* The only node of the store is down in about one of a hundred periods of 10 s. */
TEST(the_store_is_blamed_for_its_outages_but_not_for_its_bandwidth)
{
	write_file("t.yaml",
		"validators: 3\nprotocol: raft\nreplications: 8\n"
		"workload: {kind: fltrain, rounds: 5, compute: 11 s, store: {nodes: 1, copies: 1}}\n");
	expect("$SYNOD run t.yaml", 0, "`workload.store.availability` is 0.99");
	expect("$SYNOD run t.yaml --set workload.store.availability=1 | grep store.availability", 1, NULL);
	expect("for form in '' --json; do $SYNOD run t.yaml $form --set replications=1 --set workload.compute=1ms "
		   "--set 'workload.store.bandwidth=1 Mbit/s' 2>&1; done | grep '`workload.store.availability'",
		1, NULL);
}

TEST(the_end_of_a_run_is_named_if_it_decides_the_length_of_a_stall)
{
	write_file("t.yaml", OPEN_LOAD "protocol: pbft\nfaults: [{kind: crash, nodes: [2, 3], from: 1 s}]\n");
	expect("$SYNOD run t.yaml 2>&1", 0, "`stop.time` is unset");
	expect("$SYNOD run t.yaml --set stop.time=40s 2>&1 | grep stop.time", 1, NULL);
	expect("$SYNOD run t.yaml --long --set 'faults=[]' --set stop.items=5 | grep 'stop.time\\|node.like'", 1, NULL);
}

TEST(the_grace_period_is_named_if_reports_may_be_late)
{
	write_file("t.yaml", "validators: 4\nprotocol: raft\nworkload: vector\nstop: {items: 5}\n");
	expect("$SYNOD run t.yaml --long | grep workload.quorum", 1, NULL);
	expect("$SYNOD run t.yaml --set 'faults=[{kind: slow-link, from_nodes: [3], delay: 9 ms}]'", 0,
		"`workload.quorum` is auto, so an item waits");
}

TEST(a_weak_attack_on_a_training_is_called_weak_without_a_note)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: central\nworkload: {kind: fltrain, rounds: 2}\nattacks: [{kind: sign-flip, count: 1}]\n");
	expect("$SYNOD run t.yaml >said 2>&1 && ! grep note: said && cat said", 0, "is 1 (on similar data, a minority");
	expect("$SYNOD run t.yaml --set attacks.0.count=2 | grep minority", 1, NULL);
	expect("$SYNOD run t.yaml --set attacks.0.kind=gradient", 0, "is 0.1 (this barely changes the samples");
}

/* Models on a ring need about 2,000 rounds for data that is sorted by class, whereas those on a full graph need fewer than 200. */
TEST(the_rounds_are_named_only_where_the_model_was_still_improving)
{
	write_file("t.yaml",
		"validators: 10\nprotocol: exchange\naggregator: mean\nworkload: {kind: fltrain, shards: sorted}\n"
		"sweep: {network.topology: [ring, full]}\n");
	expect("COLUMNS=999 $SYNOD run t.yaml", 0, "may give a better one (seen with network.topology ring)\n");
	expect("$SYNOD run t.yaml | head -1", 0, "accuracy_of_mean");
	expect("$SYNOD run t.yaml --set network.topology=full | grep -e workload.rounds -e accuracy_of_mean", 1, NULL);
	write_file("t.yaml",
		"validators: 4\nprotocol: central\naggregator: mean\nworkload: fltrain\nsweep: {workload.rate: [0.01, 0.5]}\n");
	expect("COLUMNS=999 $SYNOD run t.yaml", 0, "(seen with workload.rate 0.01)\n");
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
	expect("$SYNOD run t.yaml --long >said && grep -q items/s said && cat said", 0, "`workload.clients` is 1");
	expect("$SYNOD run t.yaml --set workload.clients=4", 0, "items/s");
}

TEST(late_items_are_shown_only_with_an_explicit_limit)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 20}\nsweep: {network.latency: [1 ms, 500 ms]}\n");
	expect("$SYNOD run t.yaml | grep -e 'none late' -e served_in_time", 1, NULL);
	expect("$SYNOD run t.yaml --set kpi.within=1s | grep -e 'none late' -e served_in_time", 0, NULL);
}

TEST(a_lost_request_of_the_only_client_is_not_shown_as_a_lack_of_availability)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: requests\nstop: {items: 200}\nsweep: {network.loss: [0, 0.2]}\n");
	expect("$SYNOD run t.yaml | grep availability", 1, NULL);
	expect("$SYNOD run t.yaml --long", 0, "availability");
}

TEST(a_single_client_is_named_where_clients_could_conflict)
{
	write_file("t.yaml",
		"validators: 4\nworkload: requests\nstop: {time: 4 s}\nsweep: {protocol: [pbft, eventual, bullshark]}\n"
		"faults: [{kind: partition, groups: [[0, 1]], from: 1 s, until: 2 s}]\n");
	expect("COLUMNS=999 $SYNOD run t.yaml", 0, "(answers change only if the requests of several clients conflict");
	expect("$SYNOD run t.yaml --set workload.clients=4 | grep 'answers change'", 1, NULL);
	expect("COLUMNS=999 $SYNOD run t.yaml --set 'faults=[]'", 0,
		"for each validator) (for bullshark, most rounds are then empty");
}

TEST(an_attacked_training_names_its_data_and_its_optimiser)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: central\nworkload: {kind: fltrain, rounds: 2}\nattacks: [{kind: alie, count: 1}]\n");
	expect("$SYNOD run t.yaml | grep -c -e 'shards` is equal' -e 'optimiser` is momentum'", 0, "2\n");
	expect("$SYNOD run t.yaml --set 'attacks=[]' | grep -e 'shards` is' -e 'optimiser` is'", 1, NULL);
}

TEST(a_comparison_of_defences_names_what_scales_its_errors_and_where_attackers_exceed_the_bound)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: none\nworkload: dimweight\nstop: {items: 20}\nattacks: [{kind: targeted, count: 1}]\n"
		"sweep: {aggregator: [mean, trimmed-mean], attacks.0.count: [1, 3]}\n");
	expect("$SYNOD run t.yaml", 0, "`workload.volumetric` is on");
	expect("COLUMNS=999 $SYNOD run t.yaml", 0, "(seen with aggregator trimmed-mean, and attacks.0.count 3)\n");
	expect("$SYNOD run t.yaml --kpi corruption_rate", 0, "`workload.tolerance` is 0.1");
	expect("$SYNOD run t.yaml --kpi mae | grep workload.tolerance", 1, NULL);
}
