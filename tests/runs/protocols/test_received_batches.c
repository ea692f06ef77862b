/* `mempool.propose`: leaders propose batches without a certificate, and voters wait for them. Delays are 10 ms. */
#include "traced.h"

#include "protocols/protocol.h"

#define POOL "validators: 4\nmempool: {kind: batches, size: 1 kB, delay: 50 ms, workers: 2, propose: %s}\n"
#define RAFT "protocol: {kind: raft, initial_leader: 0}\n"
#define ONE "workload: requests\nstop: {items: 1}\n"
#define LOAD "workload: {kind: %s, clients: 5, arrivals: {kind: regular, rate: 100 /s}}\nstop: {items: 30}\n"

/* The batch closes after 60 ms. If it is from validator 1, leader 0 has it at 70 ms, but its digest with a certificate only at 90 ms.
 * Raft commits in a round trip. */
TEST(a_leader_proposes_on_receipt)
{
	static const char text[] = POOL RAFT "network: {clients: {beside: [%d], latency: 10 ms}}\n" ONE;
	assert_run(run_text(text, "certified", 1), "completed", "first_commit_latency_s = .11 +- 1e-9");
	assert_run(run_text(text, "received", 1), "completed", "first_commit_latency_s = .09 +- 1e-9");
	assert_run(run_text(text, "received", 0), "completed", "first_commit_latency_s = .10 +- 1e-9");
	assert_run(run_text(text, "at-once", 0), "completed", "first_commit_latency_s = .08 +- 1e-9");
}

/* The batch of the leader is late. The others must fetch it from the leader, which takes a round trip. */
TEST(voters_wait_for_the_batch)
{
	static const char text[] = POOL "protocol: %s\n" ONE "faults: [{kind: rule, message: batch, to_nodes: [%s], "
									"action: delay, delay: 300 ms}]\n";
	static const struct {
		const char *protocol, *commit;
	} cases[] = {
		{"{kind: raft, initial_leader: 0}", ".04"}, {"pbft", ".05"}, {"tendermint", ".05"}, {"jolteon", ".06"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char expected[100];
		snprintf(
			expected, sizeof(expected), "first_commit_consensus_s = %s +- 1e-9, batches_fetched > 0", cases[i].commit);
		assert_run(run_text(text, "at-once", cases[i].protocol, "1, 2, 3"), "completed", expected);
	}
}

/* The commit needs validator 1, whose acknowledgements are late. */
TEST(the_origin_fetches_its_own_batch_without_a_quorum)
{
	static const char text[] = "validators: 3\nmempool: {kind: batches, delay: 50 ms, propose: %s}\n" RAFT
							   "network: {clients: {beside: [1], latency: 10 ms}}\n" ONE
							   "faults: [{kind: crash, nodes: [2]}, "
							   "{kind: rule, message: batch-ack, action: delay, delay: 300 ms}]\n";
	assert_run(run_text(text, "received"), "completed", "first_commit_consensus_s = .04 +- 1e-9, batches_fetched = 1");
	assert_run(run_text(text, "at-once"), "completed", "first_commit_consensus_s = .02 +- 1e-9, batches_fetched = 0");
}

/* The liar leads first, proposes its batch, and gives it to nobody. */
TEST(a_withheld_batch_gets_no_votes)
{
	static const char *const protocols[] = {"pbft", "jolteon", "qbft", "streamlet"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		assert_run(run_text(POOL "protocol: %s\n" LOAD "attacks: [{kind: withhold-batches, nodes: [0], reach: 0}]\n",
					   "at-once", protocols[i], "kv"),
			"completed", "decided = 30, safety_violations = 0");
	}
}

static bool is_tested(const struct protocol *protocol)
{
	return !protocol->external && !protocol->solo && protocol->plots == NULL && protocol->forgery != NULL &&
		protocol->plugin.from_file == NULL;
}

TEST(every_protocol_recovers_from_faults)
{
	static const char *const faults[] = {"{kind: crash, nodes: [1], from: 70 ms, until: 900 ms}",
		"{kind: partition, groups: [[0, 1], [2, 3]], from: 60 ms, until: 700 ms}",
		"{kind: loss, probability: 0.3, until: 1 s}"};
	size_t n = 0;
	for (const struct plugin *const *p = protocol_registry.plugins; *p != NULL; p++) {
		const struct protocol *protocol = (const void *)*p;
		for (size_t i = 0; i < 3 && is_tested(protocol); i++, n++) {
			const char *mode = n % 2 == 0 || protocol->client == CLIENT_OWN_FIRST ? "received" : "at-once";
			assert_run(run_text(POOL "protocol: %s\n" LOAD "faults: [%s]\n", mode, (*p)->name, "kv", faults[i]),
				"completed", "decided = 30, safety_violations = 0");
		}
	}
	assert_true(n > 30);
}

/* A long run frees the bodies of old messages, and a trace keeps them. */
TEST(waiting_messages_keep_their_bodies)
{
	static const char text[] =
		"validators: 4\nprotocol: jolteon\nmempool: {kind: batches, delay: 5 ms, propose: received}\n"
		"network: {latency: {kind: lognormal, median: 5 ms, sigma: 1}}\nstop: {items: 20000}\n"
		"workload: {kind: requests, clients: 4, arrivals: {kind: poisson, rate: 5000 /s}}\n%s";
	struct outcome *frees = run_text(text, ""), *keeps = run_text(text, "record: [transactions]\n");
	assert_kpis(frees, "decided = 20000, batches_fetched > 100");
	assert_near(kpi(frees, "latency_mean_s"), kpi(keeps, "latency_mean_s"), 0);
	outcome_close(frees);
	outcome_close(keeps);
}

/* Batches close after 11, 12 and 13 ms. The end of each leaves with the next one, and that of the last one with the
 * acknowledgement of the first. */
TEST(nagle_holds_back_the_end_of_a_batch)
{
	static const char text[] =
		"validators: 4\nprotocol: pbft\nmempool: {kind: batches, size: 1 B, nagle: %s}\n"
		"network: {transport: tcp}\nstop: {items: 3}\n"
		"workload: {kind: requests, clients: 1, size: 2 kB, arrivals: {kind: regular, rate: 1000 /s}}\n";
	assert_run(run_text(text, "off"), "completed", "batch_quorum_mean_s = .02 +- 1e-9");
	assert_run(run_text(text, "on"), "completed", "batch_quorum_mean_s = .0263333 +- 1e-6");
}

/* The followers fetch two batches at once, and the end of the second waits for a round trip. */
TEST(fetched_batches_have_nagle_too)
{
	static const char text[] =
		"validators: 3\nprotocol: {kind: raft, initial_leader: 0, batch: 2, batch_delay: 1 s}\n"
		"mempool: {kind: batches, size: 1 B, propose: at-once, nagle: %s}\nnetwork: {transport: tcp}\n"
		"workload: {kind: requests, outstanding: 2}\nstop: {items: 2}\n"
		"faults: [{kind: rule, message: batch, action: drop}]\n";
	assert_run(run_text(text, "off"), "completed", "first_commit_consensus_s = .04 +- 1e-9");
	assert_run(run_text(text, "on"), "completed", "first_commit_consensus_s = .06 +- 1e-9");
}

TEST(settings_without_an_effect_are_refused)
{
	static const char *const refused[] = {"protocol: nakamoto\nmempool: {kind: batches, propose: received}",
		"protocol: gasper\nmempool: {kind: batches, propose: received}",
		"protocol: tusk\nmempool: {kind: batches, propose: at-once}",
		"protocol: jolteon\nmempool: {kind: batches, propose: received, headers: 1 s}",
		"protocol: jolteon\nmempool: {kind: batches, nagle: on}"};
	for (size_t i = 0; i < sizeof(refused) / sizeof(refused[0]); i++) {
		char text[200];
		snprintf(text, sizeof(text), "validators: 4\nworkload: requests\n%s\n", refused[i]);
		assert_null(study_try("%s", text));
	}
}
