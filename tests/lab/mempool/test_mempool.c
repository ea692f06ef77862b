/* The mempool under all protocols, `replies: proposer`, and the KPIs of first commits. Delays are 10 ms. */
#include "traced.h"

#include "lab/bottleneck.h"
#include "protocols/protocol.h"

#define POOL "validators: 4\nmempool: {kind: batches, size: 1 kB, delay: 50 ms, workers: 2}\n"
#define LOAD "workload: {kind: %s, clients: 5, arrivals: {kind: regular, rate: 100 /s}}\nstop: {items: 30}\n"

/* Submission, delay, batch, acknowledgement, three phases and the reply. */
TEST(one_request_by_hand)
{
	assert_run(run_text(POOL "protocol: pbft\nworkload: requests\nstop: {items: 1}\n"), "completed",
		"latency_mean_s = .12 +- 1e-9, first_commit_latency_s = .11 +- 1e-9, first_commit_consensus_s = .03 +- 1e-9, "
		"batch_quorum_mean_s = .02 +- 1e-9, batches = 1, batches_fetched = 0");
}

/* Two requests of 500 bytes fill a batch, so that none waits for the delay. Blocks do not grow with the requests. */
TEST(full_batches_close_at_once_and_blocks_carry_digests)
{
	static const char text[] = "validators: 4\nprotocol: raft\nmempool: {kind: batches, size: %d B, delay: 1 s}\n"
							   "workload: {kind: requests, size: %d B, outstanding: 2}\nstop: {items: 2}\n";
	struct outcome *small = run_text(text, 1000, 460), *large = run_text(text, 3000, 1460);
	assert_kpis(small, "batch_requests_mean = 2, latency_max_s < .5");
	assert_near(kpi(large, "bytes") - kpi(small, "bytes"), 3 * 2000, 0);
	outcome_close(small);
	outcome_close(large);
}

/* Each request costs more than half of a block's gas, so that it has a batch and a block of its own. */
TEST(blocks_keep_their_gas_limit)
{
	static const char text[] = POOL "protocol: {kind: pbft, batch_delay: 200 ms}\ncosts: {block_gas: %d}\n"
									"workload: {kind: requests, clients: 4, outstanding: 3}\nstop: {items: 12}\n";
	assert_run(run_text(text, 40000), "completed", "batches = 12, instances = 12");
	assert_run(run_text(text, 30000000), "completed", "instances = 1");
}

/* Each request is a batch. With room for one, the third batch waits for two round trips. */
TEST(a_full_queue_holds_batches_back)
{
	static const char text[] =
		"validators: 4\nprotocol: {kind: pbft, window: 200}\nmempool: {kind: batches, size: 1 B, queue: %d}\n"
		"workload: {kind: requests, outstanding: 3}\nstop: {items: 3}\n%s";
	assert_run(run_text(text, 3, ""), "completed", "latency_max_s = .07 +- 1e-9");
	assert_run(run_text(text, 2, ""), "completed", "latency_max_s = .09 +- 1e-9");
	assert_run(run_text(text, 1, ""), "completed", "latency_max_s = .11 +- 1e-9, batch_quorum_mean_s = .04 +- 1e-9");
	assert_run(run_text(text, 1, "faults: [{kind: crash, nodes: [0], from: 15 ms, until: 50 ms}]\n"), "completed",
		"decided = 3");
}

TEST(an_exchange_has_no_log_for_batches)
{
	static const char text[] = "validators: 4\nprotocol: {kind: %s, rounds: 2}\nworkload: vector\n%s";
	for (const struct plugin *const *p = protocol_registry.plugins; *p != NULL; p++) {
		if (exchanges_values(*p)) {
			study_close(study_open(text, (*p)->name, ""));
			assert_null(study_try(text, (*p)->name, "mempool: batches\n"));
		}
	}
}

/* Slow protocols would make the tests slow. */
static bool is_tested(const struct protocol *protocol)
{
	return !protocol->external && !protocol->slotted && protocol->mining == NULL &&
		protocol->plugin.from_file == NULL && !exchanges_values(&protocol->plugin) &&
		!plugin_declares(&(struct plugin_value){&protocol->plugin, NULL}, "promises convergence");
}

TEST(every_protocol_recovers_from_faults)
{
	static const char *const faults[] = {"{kind: crash, nodes: [1], from: 70 ms, until: 900 ms}",
		"{kind: partition, groups: [[0, 1], [2, 3]], from: 60 ms, until: 700 ms}",
		"{kind: loss, probability: 0.3, until: 1 s}"};
	size_t n = 0;
	for (const struct plugin *const *p = protocol_registry.plugins; *p != NULL; p++) {
		for (size_t i = 0; i < 3 && is_tested((const void *)*p); i++, n++) {
			const char *app = ((const struct protocol *)(const void *)*p)->ordered && n % 2 == 0 ? "kv" : "requests";
			assert_run(run_text(POOL "protocol: %s\n" LOAD "faults: [%s]\n", (*p)->name, app, faults[i]), "completed",
				"decided = 30, safety_violations = 0");
		}
	}
	assert_true(n > 30);
}

TEST(reverted_and_tentative_instances)
{
	static const char fault[] = "faults: [{kind: partition, groups: [[0, 1, 2], [3]], from: 100 ms, until: 600 ms}]\n";
	assert_run(run_text(POOL "protocol: {kind: nakamoto, interval: 100 ms, confirmations: 1}\n" LOAD "%s", "kv", fault),
		"completed", "decided = 30, reorganisations > 0");
	assert_run(run_text(POOL "protocol: {kind: pbft, tentative: on}\nworkload: requests\nstop: {items: 1}\n"),
		"completed", "latency_mean_s = .11 +- 1e-9");
	assert_run(run_text(POOL "protocol: {kind: pbft, tentative: on}\n" LOAD "%s", "kv", fault), "completed",
		"decided = 30, safety_violations = 0");
}

TEST(gateways_submit_to_their_own_workers)
{
	assert_run(run_text(POOL "protocol: jolteon\nworkload: dimweight\nstop: {items: 5}\n"), "completed",
		"decided = 5, batches > 3");
}

/* Validator 3 gets no batch from validator 0, which does not answer its fetches either. */
TEST(withheld_batches_are_fetched)
{
	static const char text[] = POOL "protocol: jolteon\n" LOAD "attacks: [{kind: withhold-batches, nodes: [0]%s}]\n";
	assert_run(run_text(text, "kv", ""), "completed", "decided = 30, batches_fetched > 3, latency_max_s < .3");
	/* Without a quorum for its batches, its clients turn to the next validator. */
	assert_run(run_text(text, "kv", ", reach: 1"), "completed", "decided = 30, batches_fetched = 0, latency_max_s > 1");
	assert_null(
		study_try("validators: 4\nprotocol: pbft\nworkload: requests\nattacks: [{kind: withhold-batches, count: 1}]"));
}

/* Validator 3 loses the batch and all copies for a while. Its fetches come at 260, 360 and 560 ms, and ask one, two
 * and then all three holders. */
TEST(fetches_wait_longer_and_ask_more_validators)
{
	char *text = text_of("validators: 4\nprotocol: pbft\nmempool: {kind: batches, retry: 100 ms}\nworkload: requests\n"
						 "stop: {items: 1}\nfaults: [{kind: rule, message: batch, to_nodes: [3], action: drop}, "
						 "{kind: rule, message: batch-copy, action: drop, until: 650 ms}]\n",
		&everything);
	assert_silent(text, "260.000000  v3        0  send       batch-fetch to v1");
	assert_says(text, "360.000000  v3        0  send       batch-fetch to v2");
	assert_silent(text, "360.000000  v3        0  send       batch-fetch to v0");
	assert_says(text, "560.000000  v3        0  send       batch-fetch to v0");
	free(text);
}

/* Clients repeat their requests late, so only the validators can bring the digests to the second leader. */
TEST(a_new_leader_is_offered_the_waiting_digests)
{
	assert_run(
		run_text("validators: 4\nprotocol: {kind: raft, initial_leader: 0}\nmempool: {kind: batches, retry: 100 s}\n"
				 "workload: {kind: requests, clients: 4, client_timeout: 50 s}\nstop: {items: 4}\n"
				 "faults: [{kind: isolate, nodes: [0], from: 15 ms, until: 2 s}]\n"),
		"completed", "decided = 4, latency_p50_s < 3");
}

TEST(a_digest_without_a_quorum_is_refused)
{
	assert_run(run_text(POOL "protocol: jolteon\nworkload: requests\nstop: {items: 1}\nfaults: [{kind: rule, "
							 "message: request, from_nodes: [0], action: replace, with: [transaction = 99]}]\n"),
		"completed", "refused = 3, safety_violations = 0");
}

TEST(a_quorum_of_liars_breaks_availability)
{
	assert_run(run_text(POOL "protocol: pbft\nworkload: requests\nstop: {items: 1}\n"
							 "attacks: [{kind: withhold-batches, nodes: [0, 1, 2]}]\n"),
		"unsafe: availability", "safety_violations = 1");
}

/* The leader commits writes whose batches it lacks. Its reads must wait for them. */
TEST(reads_wait_for_missing_batches)
{
	assert_run(
		run_text(
			POOL "protocol: {kind: raft, reads: index, initial_leader: 0}\n"
				 "workload: {kind: kv, clients: 4, conflict: 1}\nstop: {items: 80}\n"
				 "faults: [{kind: rule, message: [batch, batch-copy], to_nodes: [0], action: delay, delay: 200 ms}]\n"),
		"completed", "decided = 80, safety_violations = 0");
}

/* A long run discards old requests, and a trace keeps them. */
TEST(a_trace_shows_the_same_run)
{
	struct study *study = study_open(POOL "protocol: pbft\nworkload: {kind: requests, clients: 50, outstanding: 4}\n"
										  "stop: {items: 3000}\n");
	struct outcome *outcome = study_run(study, 0, 0);
	char digest[64];
	struct trace_text text = {.out = tmpfile(), .filter = &(struct trace_filter){.until_ns = 1}};
	struct trace_sink sink = trace_text_sink(&text);
	run_with(study, &sink, 0, digest);
	assert_true(strcmp(digest, outcome->summary.digest) == 0);
	fclose(text.out);
	outcome_destroy(outcome);
	study_close(study);
	char *trace = text_of(POOL "protocol: raft\nworkload: requests\nstop: {items: 1}\n", &everything);
	assert_says(trace, "batch-ack to v0: batch 0 of v0, worker 0, 1 request");
	assert_says(trace, "digest of batch 0");
	free(trace);
}

/* Each limit is put to the test: two workers carry more. */
TEST(workers_are_machines_of_their_own)
{
	static const struct {
		enum bottleneck wanted;
		const char *limit;
	} cases[] = {
		{BOTTLENECK_WORKER_CARD, "network: {bandwidth: 10 Mbit/s}"},
		{BOTTLENECK_WORKER_PROCESSOR, "node: {receive_per_mb: 600 ms}"},
		{BOTTLENECK_CONNECTIONS, "network: {transport: {kind: tcp, nagle: off, window: 8 kB}}"},
	};
	static const char text[] =
		"validators: 4\nprotocol: mysticeti\nmempool: {kind: batches, size: 5 kB, workers: %d}\n%s\nstop: {time: 1 s}\n"
		"workload: {kind: requests, clients: 4, size: 1 kB, client_timeout: off, arrivals: {kind: regular, rate: 3000 /s}}\n";
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *one = run_text(text, 1, cases[i].limit), *two = run_text(text, 2, cases[i].limit);
		assert_true(run_bottleneck(scenario_point(one->study->file, 0), &one->summary) == cases[i].wanted);
		assert_true(kpi(two, "first_commit_per_s") > 1.5 * kpi(one, "first_commit_per_s"));
		outcome_close(one);
		outcome_close(two);
	}
}

/* Batches wait for their quorums during a partition, although the windows are empty. */
TEST(an_outage_is_no_bottleneck)
{
	struct outcome *outcome = run_text(POOL "protocol: pbft\nnetwork: {transport: {kind: tcp, window: 1 MB}}\n" LOAD
											"faults: [{kind: partition, groups: [[0, 1]], until: 1 s}]\n",
		"requests");
	assert_kpis(outcome, "batch_quorum_mean_s > .5");
	assert_true(run_bottleneck(scenario_point(outcome->study->file, 0), &outcome->summary) == BOTTLENECK_NONE);
	outcome_close(outcome);
}

/* The requests of the first second are lost. Each is repeated after one timeout, however late the earlier ones were. */
TEST(requests_at_a_crashed_validator_wait_for_one_timeout)
{
	static const char *const settings[] = {
		"protocol: {kind: raft, initial_leader: 0}\nmempool: {kind: batches, delay: 0 s}",
		"protocol: {kind: raft, initial_leader: 0, forward: on}"};
	for (size_t i = 0; i < 2; i++) {
		assert_run(
			run_text(
				"validators: 3\n%s\nfaults: [{kind: crash, nodes: [1]}]\nstop: {items: 40}\n"
				"workload: {kind: requests, clients: 2, client_timeout: 1 s, arrivals: {kind: regular, rate: 40 /s}}\n",
				settings[i]),
			"completed", "decided = 40, latency_max_s > 1, latency_max_s < 1.1");
	}
}

TEST(invalid_settings_are_refused)
{
	static const char *const settings[] = {"size: 0 B", "workers: 0", "delay: off", "headers: 0 s", "colour: 1"};
	for (size_t i = 0; i < sizeof(settings) / sizeof(settings[0]); i++) {
		assert_null(study_try(
			"validators: 4\nprotocol: pbft\nworkload: requests\nmempool: {kind: batches, %s}\n", settings[i]));
	}
}

/* A request to all and one reply. After a crash of the proposer, the others answer a repeated request. */
TEST(the_proposer_replies_under_any_protocol)
{
	static const char *const protocols[] = {"jolteon", "monadbft, speculative: on", "tendermint", "streamlet"};
	static const char text[] =
		"validators: 4\nprotocol: {kind: %s, replies: proposer}\nworkload: {kind: kv, clients: 4}\n"
		"stop: {items: 20}\nfaults: [%s]\n";
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		assert_run(run_text(text, protocols[i], ""), "completed", "client_messages = 100");
		assert_run(run_text(text, protocols[i], "{kind: crash, nodes: [0], from: 25 ms}"), "completed", "decided = 20");
	}
	assert_run(run_text(POOL "protocol: mysticeti\nreplies: proposer\nworkload: requests\nstop: {items: 1}\n"),
		"completed", "client_messages = 2");
	assert_null(study_try("validators: 4\nprotocol: pbft\nreplies: proposer\nworkload: {kind: kv, reply_quorum: 2}\n"));
}

/* Raft's leader commits after one round trip. The warm-up ends after the first two of ten requests. */
TEST(first_commits_without_a_mempool)
{
	assert_run(run_text("validators: 3\nprotocol: {kind: raft, initial_leader: 0}\nkpi: {first_commit: on}\n"
						"workload: requests\nwarmup: 100 ms\nstop: {time: 400 ms}\n"),
		"completed",
		"first_commit_latency_s = .03 +- 1e-9, first_commit_consensus_s = .02 +- 1e-9, first_commit_per_s = 26.667 +- .001");
}

#define HEADERS "validators: 4\nmempool: {kind: batches, size: 1 kB, delay: 50 ms, headers: 100 ms}\n"

/* The batch has its quorum at 80 ms, and its header leaves at 100 ms. The certificate of validator 0 is the first of its
 * round there, at 120 ms. PBFT's three phases follow. */
TEST(a_digest_waits_for_its_header)
{
	assert_run(run_text(HEADERS "protocol: pbft\nworkload: requests\nstop: {items: 1}\n"), "completed",
		"first_commit_latency_s = .15 +- 1e-9, batches = 1");
	assert_null(study_try("validators: 4\nprotocol: pbft\nworkload: requests\n"
						  "mempool: {kind: batches, workers: 256, headers: 1 s}\n"));
}

/* Each fault takes the quorum of a round away, so the primaries must repeat their messages. */
TEST(primaries_recover_from_faults)
{
	static const char *const protocols[] = {"jolteon", "raft", "mysticeti"};
	static const char *const faults[] = {"{kind: crash, nodes: [1, 2], from: 105 ms, until: 900 ms}",
		"{kind: rule, message: [primary-certificate], action: drop, until: 700 ms}",
		"{kind: loss, probability: 0.5, until: 1 s}"};
	for (size_t i = 0; i < 9; i++) {
		assert_run(run_text(HEADERS "protocol: %s\n" LOAD "faults: [%s]\n", protocols[i / 3], "kv", faults[i % 3]),
			"completed", "decided = 30, safety_violations = 0");
	}
}
