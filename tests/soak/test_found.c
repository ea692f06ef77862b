/* What random schedules have found, each as a schedule of its own. */
#include "test.h"

#include "payments.h"
#include "study.h"

#include "results/results.h"
#include "results/table.h"
#include "scenarios/scenario.h"

#include <string.h>

#define assert_completes(...) assert_run(run_text(__VA_ARGS__), "completed", "")

/* Money may be whole, and somebody be paid twice: a session's share to validator 2 here, not those of others. */
TEST(who_is_paid_twice_is_found)
{
	static const char text[] =
		"validators: 4\nprotocol: pbft\nworkload: {kind: ledger, clients: 1}\nrecord: [events]\n";
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_parse(text, strlen(text), "paid.yaml", ".", NULL, 0, diagnostics);
	diagnostics_destroy(diagnostics);
	assert_non_null(file);
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	const struct run_request request = {.file = file, .schemas = &schemas};
	struct run_blocks blocks = {0};
	const int64_t who[] = {1, 2, 3, 2};
	char what[160] = "";
	for (size_t i = 0; i < 4; i++) {
		assert_false(payments_twice(&request, &blocks, what));
		/* run, transaction, index, time, instance, event, session, who, how many */
		const union cell cells[] = {{.integer = 0}, {.integer = (int64_t)i}, {.integer = 0}, {.real = 1},
			{.integer = 1}, {.string = "claimed"}, {.integer = 7}, {.integer = who[i]}, {.integer = 1}};
		block_append(&blocks.tables[TABLE_EVENTS], &schemas.tables[TABLE_EVENTS], cells);
	}
	assert_true(payments_twice(&request, &blocks, what));
	assert_string_equal(what, "claimed twice: 7, 2");
	run_blocks_finish(&blocks);
	run_schemas_finish(&schemas);
	scenario_close(file);
}

/* Validator 0 has executed the request, and 3 leaves view 2 alone. Only the primary, 2, can still end that view. */
TEST(a_primary_that_waits_alone_changes_the_view)
{
	assert_completes("validators: 4\nprotocol: pbft\nnetwork: {latency: 10 ms}\nworkload: kv\nstop: {items: 1}\n"
					 "faults:\n"
					 "  - {kind: crash, nodes: [1]}\n"
					 "  - {kind: rule, message: commit, to_nodes: [2, 3], action: drop, until: 20 s}\n");
}

/* Only validator 2 knows that the last request is final. It has no work left, but the others need three leaders in a row. */
TEST(a_leader_without_work_helps_those_that_lag)
{
	assert_completes("validators: 4\n"
					 "protocol: {kind: jolteon}\n"
					 "network: {latency: 10 ms}\n"
					 "workload: {kind: kv, clients: 1, conflict: 1}\n"
					 "stop: {items: 4}\n"
					 "seed: 1\n"
					 "faults:\n"
					 "  - {kind: rule, from_nodes: [1], action: crash, from: 80 s}\n"
					 "  - {kind: rule, message: proposal, view: 2, action: drop, until: 80 s}\n"
					 "  - {kind: rule, view: 11, action: drop, until: 80 s}\n"
					 "  - {kind: rule, message: proposal, view: 14, action: drop, until: 80 s}\n"
					 "  - {kind: rule, view: 15, to_nodes: [2], action: drop, until: 80 s}\n"
					 "  - {kind: rule, view: 16, to_nodes: [2], action: drop, until: 80 s}\n"
					 "attacks:\n"
					 "  - {kind: withhold, nodes: [1], until: 80 s}\n");
}

/* Validator 2 waits for nothing, and has missed the view changes of the two others. */
TEST(an_idle_replica_asks_for_lost_view_changes)
{
	assert_completes("validators: 4\n"
					 "protocol: pbft\n"
					 "network: {latency: 10 ms}\n"
					 "workload: {kind: kv, clients: 1}\n"
					 "stop: {items: 1}\n"
					 "seed: 1\n"
					 "faults:\n"
					 "  - {kind: crash, nodes: [1], from: 10 s}\n"
					 "  - {kind: rule, message: commit, to_nodes: [0, 3], action: drop, until: 80 s}\n"
					 "  - {kind: rule, message: commit, to_nodes: [1], action: drop, until: 80 s}\n"
					 "  - {kind: rule, view: 2, action: drop, until: 80 s}\n");
}

/* Of a liar's two blocks a round each answer showed one more that was missing, and each asking waited twice as long as
 * the last: some were at it for days. */
TEST(two_blocks_a_round_are_caught_up_with)
{
	assert_completes("seed: 5008029\n"
					 "validators: 6\n"
					 "protocol: {kind: mysticeti, leader_timeout: 10 ms, power: [19, 1, 8, 15, 6, 3]}\n"
					 "node: {send: 24 us, receive: 3 us, sign: 47 us, verify: [53 us, 318 us, 53 us, 53 us, 53 us, "
					 "53 us]}\n"
					 "network: {latency: {kind: constant, value: 10 ms}, bandwidth: 10 Mbit/s}\n"
					 "stop: {items: 34, events: 60000000}\n"
					 "liveness_bound: 3600 s\n"
					 "workload: {kind: ledger, clients: 2, outstanding: 3}\n"
					 "rewards: {kind: hybrid, sessions: 3, epochs: 2, stake: 1 ether, outliers: mad, exclude: on, "
					 "slash: 0.5, claim_epochs: 3}\n"
					 "submit: {batch: 2, mode: single, confirm_timeout: 6 s, gas_limit: 2000000}\n"
					 "faults:\n"
					 "  - {kind: step, at: 177 ms, action: restart, node: [3]}\n"
					 "  - {kind: skew, nodes: [0, 4, 5], drift: -444930, offset: 8192 ms, from: 1417 ms, "
					 "until: 1659 ms}\n"
					 "  - {kind: rule, message: block, from_nodes: [0], instance: 0, action: drop, from: 721 ms, "
					 "until: 903 ms}\n"
					 "  - {kind: pause, every: 2485 ms, lasts: 490 ms, nodes: [3, 4, 2, 5, 0], from: 1081 ms, "
					 "until: 1177 ms}\n"
					 "attacks:\n"
					 "  - {kind: replay, nodes: [5], from: 732 ms, until: 1759 ms}\n"
					 "  - {kind: twins, nodes: [4], from: 123 ms, until: 1741 ms}\n");
}

/* A schedule that did not end: with every message multiplied, servers that named a leader who knew of none
 * sent a client round and round, ever more often. */
TEST(clients_ask_on_a_bounded_number_of_times)
{
	assert_completes(
		"seed: 2515\nvalidators: 6\n"
		"protocol: {kind: raft, batch: 6, window: 28, snapshot_every: 25, write_delay: 6 ms, learners: [5]}\n"
		"network: {latency: {kind: normal, mean: 40 ms, sd: 15 ms}}\n"
		"stop: {items: 127, events: 2000000}\nliveness_bound: 3600 s\n"
		"workload: {kind: kv, clients: 4, conflict: 0.3, arrivals: {kind: poisson, rate: 3 /s}}\n"
		"faults:\n"
		"  - {kind: rule, message: all, action: duplicate, delay: 19 ms, copies: 4, from: 2751 ms, "
		"until: 13760 ms}\n"
		"  - {kind: isolate, nodes: leader, follow: on, from: 4278 ms, until: 12236 ms}\n"
		"  - {kind: rule, message: timeout-now, from_nodes: [3], nth: 4, action: duplicate, delay: 500 ms, "
		"copies: 3, from: 14177 ms, until: 15244 ms}\n"
		"  - {kind: loss, probability: 0.6, among: validators, from: 13435 ms, until: 18113 ms}\n");
}

/* Another that did not end: a validator that was down lacked a liar's second block of an early round, and asked for
 * 256 later ones instead, which fill an answer and are of no use before that one. */
TEST(who_is_behind_asks_for_the_earliest_block_first)
{
	assert_completes(
		"seed: 70018\nvalidators: 30\nprotocol: {kind: mysticeti, leader_timeout: 80 ms}\n"
		"network: {latency: {kind: constant, value: 10 ms}}\nstop: {items: 49, events: 1000000}\n"
		"workload: {kind: fltrain, data: synthetic, rows: 60, features: 3, classes: 3, model: linear, patience: 10, "
		"staleness: 2, epoch: 320 ms, local_steps: 3, compression: top-k, compute: 22 ms, "
		"store: {availability: 1, copies: 1}, pause_at: 2 s, resume_at: 4 s}\n"
		"aggregator: mean\n"
		"faults: [{kind: flap, nodes: [15], down: 1655 ms, up: 1622 ms, from: 132 ms, until: 1871 ms}]\n"
		"attacks:\n"
		"  - {kind: selective, nodes: [2], to: [23, 5, 29, 11, 2, 20, 21, 15, 1, 12, 14, 25, 24, 10, 19, 27, 16, 4, 17, "
		"3, 9, 26, 7, 13, 22, 0], from: 284 ms, until: 1700 ms}\n"
		"  - {kind: bend-certificate, nodes: [23], how: split, from: 571 ms, until: 2115 ms}\n");
}

/* A coordinator that answered every asking at once had no time left for anything new. */
TEST(those_who_lag_do_not_drown_the_coordinator)
{
	assert_completes(
		"seed: 697\nvalidators: 28\nprotocol: central\n"
		"node: {send: 12 us, receive: 25 us, sign: 25 us, verify: 23 us}\n"
		"network: {latency: {kind: constant, value: 10 ms}}\n"
		"stop: {items: 156, events: 2400000}\nliveness_bound: 3600 s\n"
		"workload: {kind: dimweight, arrivals: {kind: poisson, rate: 20 /s}}\n"
		"predictor: {kind: linear, train: 100}\naggregator: median\n"
		"faults:\n"
		"  - {kind: crash, every: 3231 ms, lasts: 1135 ms, nodes: [12, 9, 25, 4, 7, 6], from: 1220 ms, "
		"until: 17598 ms}\n"
		"  - {kind: cut, from_nodes: [18, 11, 15, 7, 23, 9, 24, 21, 0, 8, 19, 26, 4, 12, 1, 22], "
		"to_nodes: [6, 19, 26, 23, 8, 10, 17, 21, 20, 18, 27, 14, 15, 4, 16, 2, 25, 3], from: 130 ms, "
		"until: 18999 ms}\n"
		"  - {kind: stabilise, at: 15053 ms, delay: {kind: uniform, min: 0 ms, max: 3227 ms}, loss: 0.6}\n");
}

/* A processor that was at a message when its validator stopped is free again when that goes on: a timer that
 * came due meanwhile was told of the past, then of a time that never comes. */
TEST(a_pause_ends_for_the_processor_too)
{
	assert_completes("seed: 917\nvalidators: 4\nprotocol: central\n"
					 "network: {latency: {kind: uniform, min: 1 ms, max: 60 ms}}\n"
					 "stop: {items: 96}\nliveness_bound: 3600 s\n"
					 "workload: {kind: requests, clients: 3, arrivals: {kind: poisson, rate: 10 /s}}\n"
					 "faults:\n"
					 "  - {kind: pause, nodes: [0], from: 5934 ms, until: 13016 ms}\n"
					 "  - {kind: slow-node, delay: 49 ms, nodes: [0], from: 3805 ms, until: 6432 ms}\n"
					 "  - {kind: reorder, probability: 0.1, delay: 167 ms, from: 1442 ms, until: 1495 ms}\n");
}

/* Validators whose processors took 293 ms for each copy that they sent told the others where they were, with all that
 * waited, dozens of times over, and were at that for minutes after. */
TEST(who_is_slow_does_not_repeat_itself)
{
	assert_completes(
		"seed: 878\n"
		"validators: 11\n"
		"protocol: {kind: tendermint, timeout_propose: 100 ms, timeout_prevote: 20 ms, timeout_precommit: 80 ms}\n"
		"network: {latency: {kind: normal, mean: 40 ms, sd: 15 ms}, loss: 0.01}\n"
		"stop: {items: 99}\n"
		"liveness_bound: 200 s\n"
		"workload: {kind: kv, clients: 2, outstanding: 3}\n"
		"faults:\n"
		"  - {kind: crash, nodes: leader, from: 1029 ms, until: 7126 ms}\n"
		"  - {kind: loss, probability: 0.2, among: all, from: 6024 ms, until: 7008 ms}\n"
		"  - {kind: slow-node, delay: 293 ms, nodes: [6, 0, 10, 9, 1, 8, 5], from: 2259 ms, until: 4557 ms}\n"
		"  - {kind: partition, groups: [[7, 3, 9], [5, 2, 4, 0, 9, 8], [1, 9, 0, 4, 10]], from: 4187 ms, until: 6226 ms}\n"
		"attacks:\n"
		"  - {kind: equivocate, nodes: [7], from: 5018 ms, until: 5694 ms}\n"
		"  - {kind: equivocate, nodes: [7], from: 2445 ms, until: 3380 ms}\n"
		"  - {kind: crash-prone, nodes: [4], from: 4238 ms, until: 9116 ms}\n"
		"  - {kind: silent, nodes: [4], from: 3947 ms, until: 4846 ms}\n");
}

/* A new view shows thousands of signatures. When all that had it sent it to whoever lacked it, as often as that
 * asked, verifying the copies took longer than the next view change. */
TEST(a_new_view_is_told_by_few)
{
	assert_completes(
		"seed: 6651\n"
		"validators: 26\n"
		"protocol: {kind: pbft, batch: 4, checkpoint_interval: 32, read_only: on, write_delay: 6 ms}\n"
		"node: {send: 19 us, receive: 12 us, sign: 31 us, verify: 27 us}\n"
		"network: {latency: {kind: exponential, min: 1 ms, mean: 25 ms}, loss: 0.05}\n"
		"stop: {items: 154}\n"
		"liveness_bound: 3600 s\n"
		"workload: {kind: dimweight, arrivals: {kind: poisson, rate: 15 /s}, deadline: 300 ms}\n"
		"predictor: {kind: linear, train: 100}\n"
		"scorer: none\n"
		"aggregator: mean\n"
		"faults:\n"
		"  - {kind: loss, probability: 0.2, among: all, from: 8167 ms, until: 14032 ms}\n"
		"  - {kind: slow-disk, factor: 3, delay: {kind: exponential, mean: 63 ms}, nodes: [13, 2, 0, 4], from: 14356 ms, until: 16284 ms}\n"
		"  - {kind: crash, nodes: leader, from: 1548 ms, until: 15413 ms}\n"
		"  - {kind: step, at: 12416 ms, action: restart, node: [21]}\n"
		"  - {kind: disk, unsynced: torn, nodes: [9, 19, 7, 15, 16, 14, 11, 25, 23, 18, 24, 4, 6], from: 3935 ms, until: 10904 ms}\n"
		"attacks:\n"
		"  - {kind: alie, nodes: [18], from: 12597 ms, until: 12974 ms}\n"
		"  - {kind: equivocate, nodes: [2], from: 10579 ms, until: 11658 ms}\n"
		"  - {kind: slow-primary, nodes: [2], from: 13320 ms, until: 15491 ms}\n"
		"  - {kind: collude, nodes: [9], from: 1766 ms, until: 11699 ms}\n"
		"  - {kind: double-vote, nodes: [12], from: 7892 ms, until: 14889 ms}\n"
		"  - {kind: withhold, nodes: [12], from: 12802 ms, until: 13117 ms}\n"
		"  - {kind: withhold, nodes: [6], from: 11512 ms, until: 12853 ms}\n"
		"  - {kind: withhold, nodes: [6], from: 5613 ms, until: 10199 ms}\n");
}

/* Cards are half full as it is. Whoever lacked blocks asked several for them, and again before an answer could be
 * there: the answers filled the cards, and the run went on at one item in five seconds. */
TEST(answers_do_not_fill_the_links_for_good)
{
	assert_completes(
		"seed: 601\n"
		"validators: 27\n"
		"protocol: {kind: bullshark, leader_timeout: 10 ms}\n"
		"network: {latency: {kind: normal, mean: 40 ms, sd: 15 ms}, bandwidth: 10 Mbit/s}\n"
		"stop: {items: 165, time: 300 s}\n"
		"workload: {kind: kv, clients: 1, conflict: 1, outstanding: 2}\n"
		"faults:\n"
		"  - {kind: step, at: 3186 ms, action: restart, node: leader}\n"
		"  - {kind: cut, from_nodes: [24], to_nodes: [17, 9, 1, 15, 13, 11, 7, 12, 0, 18, 24, 21, 22, 6, 3, 25, 26], "
		"from: 9710 ms, until: 18101 ms}\n"
		"attacks:\n"
		"  - {kind: silent, nodes: [26], from: 7836 ms, until: 15316 ms}\n");
}

/* Whoever lags asks several, and goes on asking while answers are full. Those that brought nothing new went on for
 * ever, too, and kept a card full, behind which its receiver stayed ten seconds late. */
TEST(who_is_told_nothing_new_asks_no_further)
{
	assert_completes(
		"seed: 1343\n"
		"validators: 8\n"
		"protocol: bullshark\n"
		"network: {latency: {kind: constant, value: 10 ms}, bandwidth: 100 Mbit/s}\n"
		"stop: {items: 78, time: 100 s}\n"
		"workload: {kind: jobs, workers: 20, market: assign, arrivals: {kind: poisson, rate: 4 /s}, work: 2457 ms, due: 2, "
		"patience: 19, grace: 5, epoch: 263 ms}\n"
		"faults:\n"
		"  - {kind: flap, nodes: [6], down: 963 ms, up: 590 ms, from: 1843 ms, until: 8955 ms}\n"
		"  - {kind: duplicate, probability: 0.6, from: 6822 ms, until: 10396 ms}\n"
		"  - {kind: stabilise, at: 2356 ms, delay: {kind: uniform, min: 0 ms, max: 4453 ms}, loss: 0.4}\n");
}

/* A read waits for answers to a round of heartbeats; then its leader becomes the only voter, and nobody is left
 * to answer. */
TEST(reads_go_on_in_a_cluster_of_one)
{
	static const char *const reads[] = {"index", "lease, check_quorum: on"};
	for (size_t i = 0; i < 2; i++) {
		assert_completes("validators: 3\nprotocol: {kind: raft, reads: %s}\n"
						 "network: {latency: {kind: constant, value: 10 ms}}\n"
						 "stop: {items: 100, time: 300 s}\n"
						 "workload: {kind: kv, clients: 5, reads: 0.8, arrivals: {kind: regular, rate: 20 /s}}\n"
						 "faults:\n"
						 "  - {kind: rule, message: confirm-answer, action: drop, from: 900 ms}\n"
						 "  - {kind: step, at: 1005 ms, node: leader, action: change-membership, members: [0]}\n",
			reads[i]);
	}
}

/* Server 1 pauses as a candidate. When it reads its votes, the leader of a later term holds a lease. */
TEST(a_leader_of_a_past_term_breaks_no_lease)
{
	assert_completes("validators: 3\nprotocol: {kind: raft, reads: lease}\nnetwork: {latency: 10 ms}\n"
					 "workload: {kind: kv, clients: 4, reads: 0.9}\nstop: {time: 12 s}\nfaults:\n"
					 "  - {kind: crash, nodes: [0], from: 100 ms, until: 1050 ms}\n"
					 "  - {kind: step, at: 1100 ms, node: 1, action: campaign, force: on}\n"
					 "  - {kind: pause, nodes: [1], from: 1105 ms, until: 10 s}\n");
}

/* The blocks of the last round are lost, when nobody needs them. A later request found no quorum to build on, and no validator
 * asked for the blocks. */
TEST(a_dag_at_rest_fetches_its_last_round)
{
	static const char *const protocols[] = {"bullshark", "tusk", "mysticeti"};
	for (size_t i = 0; i < 3; i++) {
		for (unsigned ms = 20; ms < 200; ms += 10) {
			assert_completes("validators: 4\nprotocol: %s\nnetwork: {latency: 10 ms}\nstop: {items: 2}\n"
							 "workload: {kind: requests, arrivals: {kind: regular, rate: 0.2 /s}}\n"
							 "faults: [{kind: partition, groups: [[0, 1], [2, 3]], from: %u ms, until: 6 s}]\n",
				protocols[i], 5005 + ms);
		}
	}
}

/* One twin's block is ordered, and the other twin gives up its own. The memory of its next block was used again too early, so
 * that nobody could send this block to a validator that lacked it. */
TEST(a_twin_that_gives_up_a_block_keeps_its_next_one)
{
	assert_completes("validators: 4\n"
					 "protocol: bullshark\n"
					 "network: {latency: {kind: constant, value: 1 ms}}\n"
					 "workload: {kind: kv, clients: 2, conflict: 1}\n"
					 "stop: {items: 4}\n"
					 "seed: 1\n"
					 "faults:\n"
					 "  - {kind: rule, from_nodes: [3], action: restart, until: 300 ms}\n"
					 "  - {kind: rule, message: blocks, from_nodes: [0], action: restart, until: 300 ms}\n"
					 "  - {kind: rule, message: fetch, action: restart, until: 300 ms}\n"
					 "  - {kind: rule, message: vote, view: 4, action: drop, until: 200 ms}\n"
					 "  - {kind: rule, view: 2, to_nodes: [0], action: drop, until: 300 ms}\n"
					 "attacks:\n"
					 "  - {kind: twins, nodes: [0], view: 1, groups: [[1, 2, 3], [0]], until: 300 ms}\n"
					 "  - {kind: twins, nodes: [0], view: 4, groups: [[0], [1, 3]], until: 300 ms}\n");
}

/* A long chain is notarized, but not final. A validator that lacked all of it got no answer to its request. */
TEST(a_long_chain_without_final_blocks_can_be_fetched)
{
	assert_completes("validators: 7\nprotocol: streamlet\nnetwork: {latency: 1 ms}\nworkload: kv\nstop: {items: 1}\n"
					 "seed: 1\nfaults:\n  - {kind: slow-link, factor: 6, until: 2 s}\n"
					 "  - {kind: isolate, nodes: [0, 1], until: 2 s}\n  - {kind: crash, nodes: [2, 3], from: 2 s}\n");
}

/* A replica has left the view alone, and each state that it fetches arrives after its next status message. */
TEST(a_distant_replica_waits_for_its_state)
{
	for (unsigned ms = 300; ms <= 900; ms += 300) {
		assert_completes(
			"validators: 4\nprotocol: pbft\nnetwork: {latency: 10 ms}\nworkload: readings\nstop: {items: 8}\n"
			"faults:\n  - {kind: slow-link, to_nodes: [3], delay: %u ms}\n"
			"  - {kind: step, at: 500 ms, node: 3, action: campaign}\n",
			ms);
	}
}

/* `broadcast` keeps the run going for its final reads. A long wait for the next request counted as a stall. */
TEST(rare_requests_are_no_stall)
{
	assert_completes("validators: 4\nprotocol: pbft\nstop: {items: 2}\n"
					 "workload: {kind: broadcast, arrivals: {kind: regular, rate: 0.01 /s}}\n");
}

/* A liar proposes a batch that is already executed. The next proposer must repeat it, and is not to blame for that. */
TEST(repeating_a_liars_batch_breaks_nothing)
{
	assert_completes("validators: 6\nprotocol: tendermint\nnetwork: {latency: 10 ms, loss: 0.01}\n"
					 "workload: {kind: kv, clients: 3, conflict: 1}\nstop: {items: 29}\nseed: 552335\nfaults:\n"
					 "  - {kind: rule, from_nodes: [4, 1], action: hold, from: 1 s, until: 2 s}\n"
					 "  - {kind: rule, from_nodes: [0], action: replace, with: [batch = earlier]}\n");
}

/* Only a liar votes for a height before the first one. The program crashed there. */
TEST(votes_for_no_height_do_not_count)
{
	static const char *const protocols[] = {"tendermint", "qbft"}, *const votes[] = {"precommit", "commit"};
	for (size_t i = 0; i < 2; i++) {
		assert_completes(
			"validators: 4\nprotocol: %s\nnetwork: {latency: 10 ms}\nstop: {items: 3}\nworkload: requests\n"
			"faults:\n  - {kind: rule, message: %s, from_nodes: [3], action: replace, with: [height = 0, "
			"value = none]}\n",
			protocols[i], votes[i]);
	}
}
