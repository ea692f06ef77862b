/* Whole runs of `eventual`. tests/laws/test_eventual.py and test_anti_entropy.py compare it with separate programs. */
#include "study.h"

#include "base/poison.h"
#include "protocols/protocol.h"
#include "sim/registry.h"

#include <math.h>
#include <string.h>

#define FOUR "validators: 4\nprotocol: eventual\nnetwork: {latency: 10 ms}\n"
#define SPLIT "faults: [{kind: partition, groups: [[0]], from: 1 s, until: 6 s}]\n"
#define SHARED_KEY "workload: {kind: kv, clients: 4, conflict: 1, arrivals: {kind: regular, rate: 10 /s}}\n"

/* Requests are 100 ms apart, so that none overtakes another. */
TEST(without_faults_no_answer_changes)
{
	assert_run(run_text(FOUR SHARED_KEY "stop: {items: 50}\n"), "completed",
		"latency_max_s = .02, commit_mean_s = .01 +- 1e-9, messages_per_instance = 3, changed_rate = 0, reorganisations = 0, "
		"divergence = 0, weaker_guarantee = 0, convergence_s = nan");
}

/* Each validator lacks the other side's writes, and gets them in one exchange. */
TEST(a_partition_weakens_the_guarantee)
{
	struct outcome *outcome = run_text(FOUR SHARED_KEY SPLIT "stop: {arrivals: 5 s}\n");
	assert_non_null(
		strstr(outcome->summary.notes, "violate `linearizability`. This is not reported as a safety violation"));
	assert_run(outcome, "completed",
		"latency_max_s = .02, safety_violations = 0, weaker_guarantee = 1, reorganisations = 4, changed_rate > .5, "
		"convergence_s > .02, divergence = 0");
}

/* The sides have the requests 0 and 2, and 1 and 3. Only the first one keeps its position. */
TEST(the_position_of_a_request_changes)
{
	static const char text[] = "validators: 2\nprotocol: eventual\nstop: {items: 4}\n"
							   "workload: {kind: requests, clients: 2, arrivals: {kind: regular, rate: 10 /s}}\n"
							   "faults: [{kind: partition, groups: [[0]]%s}]\n";
	assert_run(run_text(text, ", until: 2 s"), "completed", "changed_rate = .75, reversed = 3, divergence = 0");
	struct outcome *outcome = run_text(text, "");
	assert_non_null(strstr(outcome->summary.notes, "before the replicas had converged"));
	assert_run(outcome, "completed", "changed_rate = 0, divergence = 1, convergence_s = nan");
}

static double convergence_with(const char *protocol, const char *fault)
{
	struct study *study = study_open(FOUR SHARED_KEY
		"stop: {arrivals: 9 s}\nsweep: {protocol: [%s, eventual]}\n"
		"faults: [{kind: partition, groups: [[3]], from: 1 s, until: 6 s}, %s]\n",
		protocol, fault);
	struct outcome *outcome = study_run(study, 0, 0);
	const double seconds = kpi(outcome, "convergence_s");
	outcome_destroy(outcome);
	study_close(study);
	return seconds;
}

/* A repair takes at least a message delay of 10 ms. Only a partition that was in force at the first healing postpones it. */
TEST(a_later_fault_does_not_shorten_a_repair)
{
	static const char *const protocols[] = {"raft", "{kind: eventual, interval: 2 s}"};
	for (size_t i = 0; i < 2; i++) {
		const double alone = convergence_with(protocols[i], "{kind: skew, nodes: [1], offset: 1 ns, until: 1 s}");
		assert_true(alone >= .01);
		assert_true(convergence_with(protocols[i], "{kind: skew, nodes: [1], offset: 1 ns, until: 6009 ms}") == alone);
		assert_true(convergence_with(protocols[i], "{kind: partition, groups: [[3]], from: 2 s, until: 3 s}") == alone);
	}
}

/* The first of the four requests keeps its position, and the warm-up excludes it. */
TEST(the_warm_up_does_not_count)
{
	static const char text[] = "validators: 2\nprotocol: eventual\nstop: {items: %d}\nwarmup: %s\n"
							   "workload: {kind: requests, clients: 2, arrivals: {kind: regular, rate: 10 /s}}\n"
							   "faults: [{kind: partition, groups: [[0]], until: 2 s}]\n";
	assert_run(run_text(text, 4, "150 ms"), "completed", "changed_rate = 1");
	assert_run(run_text(text, 200, "9 s"), "completed", "changed_rate = 0, reversed > 10");
	assert_run(run_text(text, 200, "auto"), "completed", "warmup_s = 0, changed_rate > .09");
}

/* Validator 0 answers the requests 0 and 2 of four alone, and takes them with it. */
TEST(answers_that_only_a_dead_validator_knows_have_changed)
{
	static const char text[] = "validators: 2\nprotocol: eventual\nstop: {arrivals: 450 ms, time: 3 s}\n"
							   "workload: {kind: %s, arrivals: {kind: regular, rate: 10 /s}}\n"
							   "faults: [{kind: partition, groups: [[0]]}, {kind: crash, nodes: %s, from: 1 s}]\n";
	assert_run(run_text(text, "requests, clients: 2", "[0]"), "", "decided = 4, changed_rate = .5, change_mean = nan");
	assert_run(run_text(text, "requests, clients: 2", "[0, 1]"), "", "decided = 4, changed_rate = 1");
}

/* In the partition, each validator decides its own report. Afterwards all have the report with the first stamp, which is
 * validator 0's. So validator 1's answers change by the distance between the sources, and the others do not. */
TEST(the_size_of_a_change)
{
	static const char text[] = "validators: 2\nprotocol: %s\nstop: {items: 4}\n"
							   "workload: {kind: vector, dims: 1, quorum: 1, arrivals: {kind: regular, rate: 10 /s}}\n"
							   "faults: [{kind: partition, groups: [[0]], until: 2 s}]\nrecord: [decisions]\n";
	struct outcome *split = run_text(text, "eventual");
	struct outcome *first = run_text(
		"validators: 2\nprotocol: central\nstop: {items: 4}\nrecord: [decisions]\n"
		"workload: {kind: vector, dims: 1, quorum: 1, arrivals: {kind: regular, rate: 10 /s}}\n");
	double sum = 0;
	for (size_t item = 0; item < 4; item++) {
		sum += fabs(real_at(split, TABLE_DECISIONS, item, "value") - real_at(first, TABLE_DECISIONS, item, "value"));
	}
	assert_true(sum > 0);
	assert_near(kpi(split, "change_mean"), sum / 4, 1e-12);
	outcome_close(first);
	assert_run(split, "completed", "changed_rate = .5");
}

/* As under chains, observers have no final log that they could be compared with. */
TEST(the_events_of_jobs_are_not_judged)
{
	struct outcome *outcome = run_text(FOUR "workload: jobs\nstop: {items: 5}\n");
	assert_false(has_note(outcome, "weaker-guarantee"));
	assert_run(outcome, "completed", "reorganisations > 0, weaker_guarantee = nan");
}

/* Validator 0 decides its quarter of the 20 items in the partition alone, at their deadline. */
TEST(a_small_side_answers_items_late)
{
	assert_run(run_text(FOUR "faults: [{kind: partition, groups: [[0]], until: 9 s}]\nstop: {items: 20}\n"
							 "workload: {kind: vector, deadline: 2 s, arrivals: {kind: regular, rate: 10 /s}}\n"),
		"completed", "decided = 20, latency_max_s = 2, within = .75, changed_rate > .24, disagreement = 0");
}

TEST(conflicting_reports_are_reconciled)
{
	assert_run(
		run_text(FOUR "stop: {items: 20}\nworkload: {kind: vector, quorum: n, arrivals: 5 /s}\naggregator: mean\n"
					  "attacks: [{kind: targeted, nodes: [0], threshold: 0, heard_by: [1]}]\n"),
		"completed", "divergence > .5, changed_rate > 0, disagreement = 0");
}

/* Each of the 10 parcels has at most 4 predictions, 4 requests to close it, a charge, and 4 disputes with 4 measurements and
 * their settlement. */
TEST(gateways_react_once_to_a_command)
{
	assert_run(run_text(FOUR
				   "stop: {items: 10, events: 5000}\nfaults: [{kind: slow-link, delay: 2 s}]\n"
				   "workload: {kind: dimweight, per_kg: 1 ether, funds: 50 ether, disputes: on, tolerance: 0.001}\n"),
		"completed", "instances <= 180");
}

static double commands_per_item(const char *protocol, const char *workload)
{
	struct outcome *outcome = run_text("validators: 7\nprotocol: %s\nstop: {items: 30, events: 300000}\n"
									   "network: {latency: {kind: uniform, min: 10 ms, max: 1 s}}\nworkload: %s\n",
		protocol, workload);
	const double n = kpi(outcome, "transactions_per_item");
	assert_run(outcome, "completed", "items = 30");
	return n;
}

/* An item has the same steps under each protocol. Without consensus, some steps are rejected and repeated, and more workers
 * claim a job before they hear of each other. But a replay is no reason to take a step again. */
TEST(a_replay_causes_no_commands)
{
	static const char *const workloads[] = {"jobs", "{kind: jobs, market: claim}",
		"jobs\nattacks: [{kind: re-rate, nodes: [0, 1]}]", "{kind: uptime, websites: 5, interval: 4 s, lifetime: 5 s}",
		"{kind: vector, reports: sealed}", "{kind: dimweight, per_kg: 1}", "readings\nrewards: proportional"};
	for (size_t i = 0; i < sizeof(workloads) / sizeof(workloads[0]); i++) {
		assert_true(commands_per_item("eventual", workloads[i]) < 2 * commands_per_item("raft", workloads[i]));
	}
}

/* The run's bytes at its end. Samples of latencies and the replicas' bits of executed transactions remain. */
static double bytes_of(const char *more, int n_items)
{
	struct outcome *outcome = run_text(
		"validators: 4\nprotocol: {kind: eventual, interval: 100 ms}\nstop: {items: %d}\n"
		"network: {latency: {kind: uniform, min: 1 ms, max: 9 ms}}\n%s",
		n_items, more);
	assert_verdict(outcome, "completed");
	const double bytes = (double)outcome->summary.bytes;
	outcome_close(outcome);
	return bytes;
}

static double bytes_per_item(const char *more, int n_items)
{
	return (bytes_of(more, 2 * n_items) - bytes_of(more, n_items)) / n_items;
}

TEST(final_transactions_are_released)
{
#ifndef SIM_POISONS
	assert_true(bytes_per_item("workload: {kind: ledger, accounts: 4, clients: 4}\n", 20000) < 40);
	assert_true(bytes_per_item("workload: {kind: kv, clients: 4}\n", 20000) < 150); /* with its history */
	assert_true(bytes_per_item("workload: {kind: dimweight, arrivals: 100 /s}\npredictor: oracle\n", 5000) < 600);
#endif
	assert_true(
		bytes_per_item("workload: {kind: requests, clients: 4}\nfaults: [{kind: crash, nodes: [3]}]\n", 2000) > 200);
}

TEST(consensus_is_measured_beside_it)
{
	struct study *study = study_open(FOUR SHARED_KEY "stop: {time: 9 s}\nsweep: {protocol: [raft, none, eventual]}\n"
													 "faults: [{kind: crash, nodes: [3], from: 1 s, until: 6 s}]\n");
	static const char *const expected[] = {"changed_rate = 0, convergence_s > .009, convergence_s < 1",
		"changed_rate = nan, convergence_s = nan", "convergence_s > .019, convergence_s < 1.03"};
	for (size_t point = 0; point < 3; point++) {
		struct outcome *outcome = study_run(study, point, 0);
		assert_kpis(outcome, expected[point]);
		outcome_destroy(outcome);
	}
	study_close(study);
}

TEST(what_does_not_fit_is_refused)
{
	static const char *const parts[] = {"workload: fltrain", "workload: kv\nmempool: batches",
		"workload: {kind: kv, concurrency: optimistic, endorsers: [0]}",
		"workload: kv\nattacks: [{kind: silent, count: 1}]",
		"workload: kv\nfaults: [{kind: disk, nodes: [0], cache: 1 ms}]", "workload: {kind: jobs, verify: spot-check}"};
	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++) {
		study_close(study_open("validators: 4\nprotocol: raft\n%s\n", parts[i]));
		assert_null(study_try(FOUR "%s\n", parts[i]));
	}
}

/* Executes each write on arrival, whatever its stamp. */
static void receive_without_order(struct node *node, const struct message *message)
{
	if (message->kind == MESSAGE_REQUEST) {
		const transaction_id transaction = (transaction_id)message->instance;
		const struct batch *batch = node_batch(node, &transaction, 1);
		struct message *write = node_message(node, MESSAGE_PROTOCOL, CLASS_AGREEMENT, 8);
		write->instance = transaction + 1;
		write->body = batch;
		node_proposed(node, transaction + 1, 0, batch);
		node_multicast(node, write);
		node_apply(node, transaction + 1, 0, batch, true);
	} else if (message->kind == MESSAGE_PROTOCOL) {
		node_apply(node, message->instance, 0, message->body, false);
	}
}

TEST(the_checker_notices_different_states)
{
	extern const struct protocol protocol_eventual;
	static struct protocol unordered;
	unordered = protocol_eventual;
	unordered.plugin.name = "unordered";
	unordered.receive = receive_without_order;
	registry_fill(&protocol_registry, (const struct plugin *const[]){&unordered.plugin, NULL});
	assert_run(run_text("validators: 2\nprotocol: unordered\nstop: {items: 2}\n"
						"workload: {kind: kv, clients: 2, conflict: 1, reads: 0}\n"),
		"unsafe: different states after the same transactions", "safety_violations = 1");
}
