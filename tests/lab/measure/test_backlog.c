/* workload.queue: what waits to be proposed, and what is refused because too much does. */
#include "study.h"

/* Ten requests at once at 1 s, and an instance at a time of one request: 15 ms each, whoever counts. */
#define BURST(protocol, rest) \
	"stop: {items: 10}\nvalidators: 4\nnetwork: {latency: 5 ms}\nprotocol: {kind: " protocol "}\n" \
	"workload: {kind: requests, arrivals: {kind: burst, size: 10, every: 1 s}" rest "}\n"
#define ONE_BY_ONE "pbft, batch: 1, window: 1"

TEST(test_waiting)
{
	struct outcome *free_run = run_text(BURST(ONE_BY_ONE, "")), *counted = run_text(BURST(ONE_BY_ONE, ", queue: 9"));
	assert_kpis(free_run, "queue_max = nan, queue_mean = nan, dropped = 0 +- 0");
	/* The first is proposed at once; of the nine others one leaves each 3d. */
	assert_near(kpi(counted, "queue_max"), 9, 0);
	assert_near(kpi(counted, "queue_mean") * kpi(counted, "simulated_s"), 45 * .015, 1e-12);
	assert_near(kpi(counted, "dropped"), 0, 0);
	/* To count changes nothing. */
	assert_string_equal(free_run->summary.digest, counted->summary.digest);
	outcome_close(free_run);
	outcome_close(counted);
}

TEST(test_refused)
{
	struct outcome *outcome = run_text(BURST(ONE_BY_ONE, ", queue: 5, client_timeout: 1 s"));
	assert_kpis(outcome,
		"queue_max = 5 +- 0, dropped = 4 +- 0, decided = 10 +- 0, " /* their clients asked again */
		"latency_max_s > 1");
	outcome_close(outcome);
	/* Nobody asks again: they are lost. */
	assert_run(
		run_text(BURST(ONE_BY_ONE, ", queue: 5, client_timeout: off")), "", "decided = 6 +- 0, unanswered = 4 +- 0");
}

/* A server that names the leader holds nothing back; where all may propose, what waits at several waits once. */
TEST(test_protocols)
{
	static const char *const texts[] = {
		BURST("raft, batch: 1, window: 1, initial_leader: none", ", queue: 9"),
		BURST("tendermint, batch: 1", ", queue: 9"),
		BURST("hotstuff, batch: 1", ", queue: 9"),
		BURST("streamlet, batch: 1", ", queue: 9"),
	};
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		assert_run(run_text("%s", texts[i]), "", "decided = 10 +- 0, queue_max >= 8, queue_max <= 9, dropped <= 1");
	}
	assert_run(run_text(BURST("none", ", queue: 1")), "", "queue_max = 0 +- 0, dropped = 0 +- 0");
	/* Blocks of a DAG take requests out of the queue long before they have a number. */
	for (int i = 0; i < 2; i++) {
		assert_run(
			run_text("validators: 4\nprotocol: %s\nnetwork: {latency: 10 ms}\nstop: {items: 300}\n"
					 "workload: {kind: requests, queue: 30, clients: 4, arrivals: {kind: poisson, rate: 200 /s}}\n",
				i == 0 ? "mysticeti" : "bullshark"),
			"completed", "decided = 300 +- 0, queue_max > 1, dropped = 0 +- 0");
	}
}

TEST(test_series)
{
	struct outcome *outcome = run_text(BURST(ONE_BY_ONE, ", queue: 9") "record: [series]\nseries: {window: 20 ms}\n");
	/* Requests reach the primary at 1.005 s; one leaves then and every 15 ms. Windows end just before
	 * 1.02, 1.04 … s. */
	static const double queued[] = {9, 7, 6, 5, 3, 2, 1, 0};
	assert_near(real_at(outcome, TABLE_SERIES, 49, "queued"), 0, 0);
	for (size_t i = 0; i < 8; i++) {
		assert_near(real_at(outcome, TABLE_SERIES, 50 + i, "queued"), queued[i], 0);
	}
	outcome_close(outcome);
}

/* A node that was away for a while asks for what it has missed, over thin links. Who asks again every 10 ms, while
 * answers take up to 120, has each several times, and fills the links with them: some such runs never ended. So the
 * next asking waits for as long as answers take, whatever the settings say. */
TEST(test_answers_come_once)
{
#define AWAY(rest) \
	"stop: {time: 10 s}\nvalidators: 10\nprotocol: {kind: mysticeti, leader_timeout: 10 ms" rest "}\n" \
	"network: {latency: {kind: uniform, min: 1 ms, max: 60 ms}, bandwidth: 10 Mbit/s}\n" \
	"workload: {kind: requests, clients: 10, arrivals: {kind: poisson, rate: 60 /s}}\n" \
	"faults: [{kind: isolate, nodes: [9], from: 2 s, until: 5 s}]\n" \
	"attacks: [{kind: withhold, nodes: [8], from: 2 s, until: 5 s}]\n"
	struct outcome *patient = run_text(AWAY(", ask_after: 200 ms")), *usual = run_text(AWAY(""));
	assert_true(kpi(usual, "bytes") < 1.3 * kpi(patient, "bytes"));
	outcome_close(patient);
	outcome_close(usual);
}

/* Round a ring of 30 a block takes 150 ms. Who waits 10 ms for leaders makes its blocks after those of its neighbours
 * alone: no leader has votes enough, and none too few, until all wait for longer. */
TEST(test_leaders_far_away)
{
	struct outcome *outcome = run_text(
		"stop: {items: 20}\nvalidators: 30\nprotocol: {kind: mysticeti, leader_timeout: 10 ms}\n"
		"network: {latency: 10 ms, topology: ring, gossip: {push: on}}\n"
		"workload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 20 /s}}\n");
	assert_int_equal(outcome->summary.verdict, VERDICT_COMPLETED);
	outcome_close(outcome);
}
