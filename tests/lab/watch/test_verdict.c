/* How a run ends, and that it does: every verdict with its reason. */
#include "study.h"

#include <stdlib.h>
#include <string.h>

#define assert_reason(outcome, part) \
	do { \
		if (strstr((outcome)->summary.verdict_reason, part) == NULL) { \
			fail_msg("\"%s\" does not say \"%s\"", (outcome)->summary.verdict_reason, part); \
		} \
	} while (0)

TEST(completed)
{
	struct outcome *outcome = run_text("stop: {items: 7}\nvalidators: 4\nprotocol: pbft\nworkload: requests\n");
	assert_verdict(outcome, "completed");
	assert_reason(outcome, "all 7 items accepted");
	assert_string_equal(string_at(outcome, TABLE_RUNS, 0, "verdict"), "completed");
	assert_true(kpi(outcome, "simulated_s") == .35);
	outcome_close(outcome);
}

/* No arrival comes before the time is over, to its end. */
TEST(nothing_arrives)
{
	const char *const protocols[] = {"none", "raft", "pbft"};
	for (int i = 0; i < 3; i++) {
		assert_run(run_text("stop: {time: 1 s}\nvalidators: 4\nprotocol: %s\n"
							"workload: {kind: requests, arrivals: {kind: regular, rate: 0.1 /s}}\n",
					   protocols[i]),
			"completed",
			"items = 0, simulated_s = 1, outage_max_s = nan, recovered_s = nan, throughput_per_s = nan, "
			"latency_mean_s = nan, latency_sd_s = nan, latency_max_s = nan, commit_mean_s = nan, messages_per_instance = nan, "
			"availability = nan, recovery_s = nan, divergence = nan, mae = nan");
	}
}

/* An outage longer than the bound is no end while its own is to come. */
TEST(long_outages)
{
	static const struct {
		const char *protocol, *fault;
		double until_s;
	} rows[] = {
		{"raft", "{kind: crash, nodes: [1, 2, 3], from: 1 s, until: 50 s}", 50},
		{"pbft", "{kind: crash, nodes: [1, 2], from: 1 s, until: 100 s}", 100},
		{"central", "{kind: crash, nodes: [0], from: 1 s, until: 50 s}", 50},
		{"raft", "{kind: loss, probability: 1, among: all, from: 1 s, until: 50 s}", 50},
		{"pbft", "{kind: partition, groups: [[0, 1], [2, 3]], from: 1 s, until: 100 s}", 100},
		{"raft", "{kind: stabilise, at: 50 s, delay: 1 ms, loss: 1}", 50},
		{"pbft", "{kind: rule, message: prepare, action: drop, from: 1 s, until: 50 s}", 50},
		{"raft", "{kind: rule, message: request, action: hold, from: 1 s, release: 50 s}", 50},
		/* down for a minute or so, again and again without end: what recurs is scheduled as it goes */
		{"raft", "{kind: crash, nodes: [0, 1, 2, 3], at_once: 4, every: 5 s, lasts: 60 s}", 60},
		{"raft", "{kind: flap, nodes: [0, 1, 2], down: 50 s, up: 10 s, from: 1 s}", 51},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_text("stop: {items: 600}\nliveness_bound: 10 s\nvalidators: 4\nprotocol: %s\n"
										   "workload: {kind: requests, client_timeout: 1 s}\nfaults: [%s]\n",
			rows[i].protocol, rows[i].fault);
		assert_verdict(outcome, "completed");
		assert_true(kpi(outcome, "simulated_s") > rows[i].until_s);
		assert_true(kpi(outcome, "outage_max_s") > 40);
		outcome_close(outcome);
	}
	/* The bound counts from the last change: of attacks, too, and of steps. */
	static const char *const changes[] = {"attacks: [{kind: silent, nodes: [3], from: 20 s, until: 40 s}]",
		"faults: [{kind: loss, probability: 1, from: 1 s}, {kind: slow-node, nodes: [1], factor: 2, from: 40 s}]",
		"faults: [{kind: loss, probability: 1, from: 1 s}, {kind: step, at: 40 s, node: [1], action: campaign}]"};
	for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++) {
		assert_run(run_text("stop: {items: 60}\nliveness_bound: 10 s\nvalidators: 4\n"
							"protocol: pbft\nnode: {send: 1 us}\nworkload: requests\n"
							"network: {loss: %d}\n%s\n",
					   i == 0, changes[i]),
			"stalled: no progress for 10 s since the last scheduled change, at 40 s", "simulated_s = 50 +- 1e-9");
	}
	/* What recurs without end and without any progress is not waited for without end. */
	struct outcome *outcome = run_text("stop: {items: 60, events: 100000}\nliveness_bound: 10 s\nvalidators: 4\n"
									   "protocol: pbft\nworkload: requests\n"
									   "faults: [{kind: flap, nodes: [0, 1, 2], down: 1 s, up: 20 us}]\n");
	assert_verdict(outcome, "stalled");
	assert_reason(outcome, "no progress for 10");
	assert_in_range(kpi(outcome, "simulated_s"), 1000, 1100);
	outcome_close(outcome);
}

/* After a long partition the default bound leaves time to recover. A given bound is used as it is, even if it is too
 * short. */
TEST(notices_late)
{
	const char *const protocols[] = {"hotstuff", "jolteon", "bullshark"};
	for (int i = 0; i < 6; i++) {
		struct outcome *outcome = run_text(
			"stop: {items: 5}\nvalidators: 4\nprotocol: %s\nworkload: requests\n%s"
			"network: {latency: {kind: constant, value: 10 ms}}\n"
			"faults: [{kind: partition, groups: [[0, 1]], from: 15 ms, until: 3000 s}]\n",
			protocols[i / 2], i % 2 == 0 ? "" : "liveness_bound: 15 ms\n");
		assert_verdict(outcome, i % 2 == 0 ? "completed" : "stalled");
		outcome_close(outcome);
	}
}

/* One more crash than the protocol can bear: said at the moment of the crash. */
TEST(too_many_crashes)
{
	static const struct {
		const char *protocol, *nodes, *reason;
		unsigned n;
	} rows[] = {
		{"pbft", "1, 3", "after 2 s, only 2 of 4 validators are live; a quorum needs 3", 4},
		{"pbft", "4, 5, 6", "after 2 s, only 4 of 7 validators are live; a quorum needs 5", 7},
		{"raft", "0, 2, 3", "after 2 s, only 2 of 5 validators are live; a quorum needs 3", 5},
		{"raft", "0, 1", "after 2 s, only 2 of 4 validators are live; a quorum needs 3", 4},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_text("stop: {items: 500}\nvalidators: %u\nprotocol: %s\n"
										   "workload: {kind: requests}\n"
										   "faults: [{kind: crash, nodes: [%s], from: 2 s}]\n",
			rows[i].n, rows[i].protocol, rows[i].nodes);
		assert_verdict(outcome, "stalled");
		assert_string_equal(outcome->summary.verdict_reason, rows[i].reason);
		assert_kpis(outcome, "simulated_s = 2, decided > 10");
		outcome_close(outcome);
	}
}

/* Where the crashed come back, it is not over: nothing is said while a change is to come. */
TEST(crashed_and_back)
{
	const char *const protocols[] = {"raft", "pbft"};
	for (int i = 0; i < 2; i++) {
		assert_run(run_text("stop: {items: 100}\nvalidators: 4\nprotocol: %s\n"
							"workload: {kind: requests, client_timeout: 1 s}\n"
							"faults: [{kind: crash, nodes: [1, 2, 3], from: 1 s, until: 4 s}]\n",
					   protocols[i]),
			"completed", "decided = 100, safety_violations = 0, simulated_s > 4");
	}
}

/* `none` goes on with whoever is left; but who asked a validator that is gone waits in vain. */
TEST(none_left)
{
	assert_run(run_text("stop: {items: 100}\nvalidators: 4\nprotocol: none\n"
						"workload: {kind: requests, clients: 4, client_timeout: 1 s}\n"
						"faults: [{kind: crash, nodes: [1], from: 100 ms}]\n"),
		"stalled: no progress for 30 s; 1 of 100 items are not accepted", "decided = 99");
}

TEST(nothing_left)
{
	assert_run(run_text("stop: {items: 3}\nvalidators: 4\nprotocol: {kind: pbft, view_timeout: off}\n"
						"workload: {kind: requests, client_timeout: off}\n"
						"faults: [{kind: loss, probability: 1, from: 60 ms}]\n"),
		"stalled: no message or timer is pending; 1 of 2 items are not accepted",
		"decided = 1, "
		/* accepted at 50 ms, asked again at once; the pre-prepare is lost at 70 ms */
		"simulated_s = .07");
}

TEST(no_progress)
{
	/* Timers go on for ever, so that only the bound ends it: at the bound, not at the next event. */
	assert_run(run_text("stop: {items: 3}\nliveness_bound: 7 s\nvalidators: 4\n"
						"protocol: pbft\nworkload: {kind: requests}\n"
						"faults: [{kind: loss, probability: 1, from: 60 ms}]\n"),
		"stalled: no progress for 7 s since the last scheduled change, at 0.06 s; 1 of 2 items are not accepted", /* the last acceptance is at 50 ms; that the loss begins is a change, too */
		"simulated_s = 7.06 +- 1e-9");

	/* The default: at least 30 s; 4 * 2^(f+1) * 1 s is less. */
	assert_run(run_text("stop: {items: 3}\nvalidators: 4\nprotocol: pbft\nworkload: {kind: requests}\n"
						"faults: [{kind: loss, probability: 1, from: 60 ms}]\n"),
		"stalled", "simulated_s = 30.06 +- 1e-9");

	/* Without any change it is the last acceptance that counts. */
	assert_run(run_text("stop: {items: 3}\nliveness_bound: 7 s\nvalidators: 4\nprotocol: pbft\n"
						"workload: {kind: requests}\nfaults: [{kind: loss, probability: 1, from: 30 ms}]\n"),
		"stalled: no progress for 7 s since the last scheduled change, at 0.03 s; 1 of 1 ", "");
	assert_run(run_text("stop: {items: 3}\nliveness_bound: 7 s\nvalidators: 4\nprotocol: none\n"
						"workload: {kind: requests, clients: 4, client_timeout: 1 s}\n"
						"faults: [{kind: loss, probability: 1, among: all}]\n"),
		"stalled: no progress for 7 s; 3 of 3 items are not accepted", "simulated_s = 7 +- 1e-9");

	/* Idle is not stalled: nothing is outstanding for far longer than the bound. */
	assert_run(run_text("stop: {items: 3}\nliveness_bound: 7 s\nvalidators: 4\nprotocol: raft\n"
						"workload: {kind: requests, arrivals: {kind: regular, rate: 0.01 /s}}\n"),
		"completed", "simulated_s > 300");
}

TEST(at_the_time)
{
	assert_run(run_text("stop: {time: 2 s}\nvalidators: 4\nprotocol: pbft\nworkload: requests\n"),
		"completed: the run reached `stop.time` (2 s); 40 of 41 items accepted",
		"simulated_s = 2, unanswered = 1, "
		/* 50 ms each; the last answer comes at 2 s, which the bound still admits */
		"decided = 40, availability = 1");

	/* at the bound, not at the last event before it */
	assert_run(run_text("stop: {time: 2.025 s}\nvalidators: 4\nprotocol: pbft\nworkload: requests\n"), "completed",
		"simulated_s = 2.025");
}

/* A time alone is a plan, whatever is under way just then: open and closed loop, with heartbeats and without,
 * where the last answers have come and where they have not, and where nothing is left to happen. */
TEST(planned)
{
	static const char *const workloads[] = {
		"{kind: requests, arrivals: {kind: regular, rate: 3 /s}}",  /* the last is answered in time */
		"{kind: requests, arrivals: {kind: regular, rate: 99 /s}}", /* some are under way */
		"{kind: requests, clients: 2}",
		"{kind: requests, clients: 4, client_timeout: off, arrivals: {kind: regular, rate: 20 /s}}",
		"{kind: dimweight, arrivals: {kind: regular, rate: 20 /s}}",
	};
	static const char *const protocols[] = {"none", "raft", "pbft", "central"};
	for (size_t i = 0; i < sizeof(workloads) / sizeof(workloads[0]); i++) {
		for (int p = 0; p < 4; p++) {
			assert_run(run_text("stop: {time: 3.5 s}\nvalidators: 4\nprotocol: %s\nworkload: %s\n%s\n"
								"faults: [{kind: loss, probability: 0.1, from: 3 s}]\n",
						   protocols[p], workloads[i], i == 4 ? "predictor: {kind: linear, train: 50}" : ""),
				"completed: the run reached `stop.time` (3.5 s)", "simulated_s = 3.5, items >= 10");
		}
	}
	/* Idle for longer than the bound, and nothing happens any more. */
	assert_run(run_text("stop: {time: 100 s}\nvalidators: 4\nprotocol: none\n"
						"workload: {kind: requests, arrivals: {kind: regular, rate: 0.02 /s}}\n"),
		"completed", "simulated_s = 100");
	/* Stalled all the same where nothing comes on for the bound before. */
	assert_run(run_text("stop: {time: 100 s}\nvalidators: 4\nprotocol: pbft\nworkload: requests\n"
						"faults: [{kind: loss, probability: 1, from: 1 s}]\n"),
		"stalled", "simulated_s = 31");
}

/* Where items are named, a time that comes before them is a limit, though all that came are answered. */
TEST(before_the_items)
{
	assert_run(run_text("stop: {items: 40, time: 3.5 s}\nvalidators: 4\nprotocol: {kind: raft, heartbeat: 50 ms}\n"
						"workload: {kind: requests, arrivals: {kind: regular, rate: 10 /s}}\n"),
		"limit: the run reached `stop.time` (3.5 s); 34 of 40 items have arrived, 34 are accepted",
		"simulated_s = 3.5");
	assert_run(run_text("stop: {items: 30, time: 3.5 s}\nvalidators: 4\nprotocol: {kind: raft, heartbeat: 50 ms}\n"
						"workload: {kind: requests, arrivals: {kind: regular, rate: 10 /s}}\n"),
		"completed: all 30 items accepted", "simulated_s < 3.2");
}

/* A recorded trace ends the run, unless the scenario asks for a time alone. */
TEST(recorded_arrivals_end)
{
	char path[] = "/tmp/synod-arrivals-XXXXXX";
	FILE *file = fdopen(mkstemp(path), "w");
	fputs("n,timestamp_ms\n7,1700000000000\n8,1700000000500\n9,1700000002000\n", file);
	fclose(file);
	static const struct {
		const char *stop, *verdict, *kpis;
	} ends[] = {
		{"stop: {items: 1000}", "completed: all 3 items accepted", "items = 3, simulated_s < 2.2"},
		{"stop: {items: 2}", "completed: all 2 items accepted", "simulated_s < 0.7"},
		{"stop: {time: 9 s}", "completed: the run reached `stop.time` (9 s)", "items = 3, simulated_s = 9"},
	};
	for (int i = 0; i < 3; i++) {
		assert_run(run_text("%s\nvalidators: 4\nprotocol: pbft\n"
							"workload: {kind: requests, arrivals: {kind: trace, file: %s}}\n",
					   ends[i].stop, path),
			ends[i].verdict, ends[i].kpis);
	}
	remove(path);
}

/* Time lasts 292 years: what would come later never comes. */
TEST(clock_ends)
{
	struct outcome *outcome = run_text("stop: {items: 100, time: off}\nvalidators: 4\nprotocol: pbft\n"
									   "workload: {kind: requests, arrivals: {kind: regular, rate: 1e-8 /s}}\n");
	assert_verdict(outcome, "limit");
	assert_reason(outcome, "simulated time cannot exceed 9223372037 s: 92 items have arrived, 92 are accepted");
	assert_true(kpi(outcome, "items") == 92);
	assert_true(kpi(outcome, "simulated_s") == 9.2e9 + .05); /* and no heartbeats up to its end */
	outcome_close(outcome);
	/* A message that would arrive then is not lost, nor is the run stalled. */
	assert_run(run_text("stop: {items: 3}\nliveness_bound: off\nvalidators: 4\n"
						"protocol: {kind: pbft, view_timeout: off}\nnetwork: {latency: 1500000000 s}\n"
						"workload: {kind: requests, client_timeout: off}\n"),
		"limit: simulated time cannot exceed 9223372037 s: 2 items have arrived, 1 are accepted", "");
}

TEST(limits)
{
	assert_run(run_text("stop: {items: 100, events: 1000}\n"
						"validators: 4\nprotocol: pbft\nworkload: requests\n"),
		"limit: 1000 events", "events >= 1000, events < 1010" /* one arrival for all receivers is not cut */);

	/* Equal timeouts and delays: every election is split, for ever (Raft, figure 16: 150-150). */
	assert_run(run_text("stop: {items: 1, views: 20}\nvalidators: 3\n"
						"protocol: {kind: raft, initial_leader: none, election_timeout: [150 ms, 150 ms]}\n"
						"workload: requests\n"),
		"limit: more than 20 views or terms", "split_votes = 20, elections = 21, election_mean_s = nan");
}

/* A drain ends where a validator never gets what it has missed: PBFT's replica 3 hears no more once all is
 * accepted. Also without a bound on liveness, and although heartbeats never cease. */
TEST(drains)
{
	const char *const bounds[] = {"auto", "off", "5 s"};
	for (int i = 0; i < 3; i++) {
		struct outcome *outcome = run_text("stop: {items: 10}\nliveness_bound: %s\nvalidators: 4\n"
										   "protocol: {kind: raft, election_timeout: off}\n"
										   "workload: {kind: requests}\n"
										   "faults: [{kind: loss, probability: 1, from: 395 ms}]\n",
			bounds[i]);
		/* the answers to the tenth append come at 390 ms, the client has its answer at 400 ms; that it is
		 * committed the followers never hear */
		assert_verdict(outcome, "completed");
		assert_true(kpi(outcome, "decided") == 10);
		assert_near(kpi(outcome, "simulated_s"), .4 + (i == 2 ? 5 : 30), .1);
		outcome_close(outcome);
	}
}

/* One that is cut off for long stands again and again: it can't take back that all is accepted. */
TEST(terms_of_a_straggler)
{
	assert_run(run_text("stop: {items: 20, views: 50}\nvalidators: 4\nprotocol: raft\nworkload: requests\n"
						"faults: [{kind: isolate, nodes: [2], from: 100 ms, until: 1 h}]\n"),
		"completed", "decided = 20");
}

/* Costs of processors and cards delay everything and break nothing. */
TEST(costs)
{
	const char *const protocols[] = {"none", "raft", "pbft"};
	for (int i = 0; i < 3; i++) {
		struct outcome *outcome = run_text("stop: {items: 200}\nvalidators: 7\nprotocol: %s\nnetwork:\n"
										   "  latency: {kind: lognormal, median: 5 ms, sigma: 0.3}\n"
										   "  bandwidth: 100 Mbit/s\n"
										   "node: {send: 5 us, receive: 5 us, sign: 20 us, verify: 30 us}\n"
										   "workload: {kind: requests, clients: 20, size: 1 KiB}\n"
										   "record: [validators]\n",
			protocols[i]);
		assert_verdict(outcome, "completed");
		assert_kpis(outcome, "decided = 200, safety_violations = 0");
		double busy_s = 0;
		for (size_t v = 0; v < 7; v++) {
			busy_s += real_at(outcome, TABLE_VALIDATORS, v, "busy_s");
		}
		/* each message is signed at most once a copy, sent and received */
		double messages = kpi(outcome, "messages") + kpi(outcome, "client_messages");
		assert_true(busy_s > messages * 20e-6 && busy_s < messages * 60e-6);
		outcome_close(outcome);
	}
}

/* One that is made to restart is down for no time: that takes no quorum away, however few others are up. */
TEST(restart_is_no_loss)
{
	assert_run(run_text("stop: {items: 60}\nvalidators: 4\nprotocol: pbft\n"
						"network: {latency: {kind: constant, value: 10 ms}}\nworkload: requests\n"
						"faults:\n  - {kind: crash, nodes: [3], from: 500 ms}\n"
						"  - {kind: step, at: 1 s, node: [1], action: restart}\n"),
		"completed", "");
}

/* A validator that was cut off holds its own branch until the next block tells it of the others'. This may take longer
 * than `liveness_bound`, and `stop.time` may come first. Neither is a broken agreement. */
TEST(returns_shortly_before_the_end)
{
	static const char *const ends[] = {
		"stop: {items: 10}\nliveness_bound: 5 s",
		"stop: {time: 1004 s}\nliveness_bound: 300 s",
	};
	for (size_t i = 0; i < 2; i++) {
		struct study *study = study_open(
			"validators: 5\nprotocol: {kind: nakamoto, interval: 10 s}\nreplications: 10\n%s\n"
			"workload: {kind: requests, clients: 3, arrivals: {kind: regular, rate: 0.1 /s}}\n"
			"faults: [{kind: partition, groups: [[3, 4]], from: 5 s, until: 1000 s}]\n",
			ends[i]);
		for (size_t r = 0; r < study->n_replications; r++) {
			struct outcome *outcome = study_run(study, 0, r);
			assert_verdict(outcome, "completed");
			outcome_destroy(outcome);
		}
		study_close(study);
	}
	/* Both sides have had enough time, and never hear of each other. */
	assert_run(run_text("validators: 5\nprotocol: {kind: nakamoto, interval: 10 s}\nworkload: requests\n"
						"stop: {time: 4000 s}\nliveness_bound: 3000 s\n"
						"faults: [{kind: partition, groups: [[3, 4]], from: 5 s}]\n"),
		"unsafe", "safety_violations > 0");
}

/* The default bound outlasts each time that a scenario sets. */
TEST(long_waits_are_no_stall)
{
	static const char *const settings[] = {
		"protocol: {kind: pbft, batch_delay: 3600 s}\nworkload: requests",
		"protocol: {kind: raft, batch_delay: 3600 s}\nworkload: requests",
		"protocol: {kind: pbft, view_timeout: 3600 s}\nworkload: requests",
		"protocol: {kind: hotstuff, view_timeout: 3600 s}\nworkload: requests",
		"protocol: pbft\nworkload: {kind: requests, client_timeout: 3600 s}",
		"protocol: mysticeti\nworkload: {kind: requests, client_timeout: 3600 s}",
	};
	for (size_t i = 0; i < sizeof(settings) / sizeof(settings[0]); i++) {
		assert_run(run_text("validators: 4\n%s\nstop: {items: 5}\nfaults: [{kind: crash, nodes: [%d], from: 30 ms}]\n",
					   settings[i], i < 2 ? 3 : 0),
			"completed", "latency_max_s > 3000");
	}
}
