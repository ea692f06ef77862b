/* Crashes and loss, from the outside: who goes on, who catches up, whose clients are served. */
#include "study.h"

#include <string.h>

static int64_t committed(const struct outcome *outcome, size_t validator)
{
	return int_at(outcome, TABLE_VALIDATORS, validator, "committed");
}

/* The primary is down from 1 s on, for good, and up to f - 1 more with it: PBFT changes the view, and all
 * that are left execute the same. */
TEST(pbft_primary_down)
{
	static const struct {
		unsigned n;
		const char *nodes;
		uint64_t crashed;
	} rows[] = {
		{4, "0", 1 << 0},
		{7, "0", 1 << 0},
		{7, "0, 1", 1 << 0 | 1 << 1},
		{10, "0, 1, 2", 1 << 0 | 1 << 1 | 1 << 2},
		{10, "0, 4, 9", 1 << 0 | 1 << 4 | 1 << 9},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_text("stop: {items: 400}\nvalidators: %u\n"
										   "protocol: {kind: pbft, view_timeout: 500 ms}\n"
										   "network: {latency: {kind: lognormal, median: 10 ms, sigma: 0.3}}\n"
										   "workload: {kind: requests, clients: 8, client_timeout: 1 s}\n"
										   "faults: [{kind: crash, nodes: [%s], from: 1 s}]\n"
										   "record: [validators]\n",
			rows[i].n, rows[i].nodes);
		assert_verdict(outcome, "completed");
		assert_kpis(outcome,
			"decided = 400, divergence = 0, safety_violations = 0, leader_changes = 1, " /* views without a leader don't count */
			"latency_max_s > .5");
		for (size_t v = 0; v < rows[i].n; v++) {
			/* the drain: whoever is up has executed the last instance */
			bool down = (rows[i].crashed >> v & 1) != 0;
			assert_int_equal(committed(outcome, v) == (int64_t)kpi(outcome, "instances"), !down);
			assert_int_equal(int_at(outcome, TABLE_VALIDATORS, v, "byzantine"), 0);
		}
		outcome_close(outcome);
	}
}

/* f validators down from the start, the leader not among them: nothing happens but that they are missing. */
TEST(faulty_down)
{
	static const struct {
		const char *protocol, *nodes;
		unsigned n;
	} rows[] = {{"pbft", "3", 4}, {"pbft", "2, 5", 7}, {"raft", "1, 3", 5}, {"raft", "4, 5, 6", 7}};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_text("stop: {items: 50}\nvalidators: %u\nprotocol: %s\n"
										   "workload: requests\nfaults: [{kind: crash, nodes: [%s]}]\n",
			rows[i].n, rows[i].protocol, rows[i].nodes);
		bool pbft = strcmp(rows[i].protocol, "pbft") == 0;
		assert_verdict(outcome, "completed");
		assert_true(kpi(outcome, "leader_changes") == 0);
		assert_true(kpi(outcome, "latency_mean_s") == (pbft ? .05 : .04));
		/* all n - f that are left commit, at the same moment */
		if (pbft) {
			assert_true(kpi(outcome, "commit_mean_s") == .03);
		}
		outcome_close(outcome);
	}
}

/* Who was away comes back and catches up: by the leader's appends, or by the next checkpoints. */
TEST(catch_up)
{
	static const struct {
		const char *protocol;
		int64_t behind; /* at most, at the end */
	} rows[] = {{"{kind: raft, batch: 1}", 5}, {"{kind: pbft, batch: 1, view_timeout: 500 ms}", 100}};
	for (size_t i = 0; i < 2; i++) {
		struct outcome *outcome = run_text("stop: {items: 1500}\nvalidators: 4\nprotocol: %s\n"
										   "network: {latency: {kind: lognormal, median: 5 ms, sigma: 0.3}}\n"
										   "workload: {kind: requests, client_timeout: 1 s, clients: 3,\n"
										   "  arrivals: {kind: poisson, rate: 200 /s}}\n"
										   "faults: [{kind: crash, nodes: [2], from: 1 s, until: 4 s}]\n"
										   "record: [validators]\n",
			rows[i].protocol);
		assert_verdict(outcome, "completed");
		assert_kpis(outcome, "safety_violations = 0, decided = 1500");
		int64_t last = (int64_t)kpi(outcome, "instances");
		assert_true(last >= 1500);
		assert_in_range(committed(outcome, 2), last - rows[i].behind, last);
		for (size_t v = 0; v < 4; v += v == 1 ? 2 : 1) {
			assert_int_equal(committed(outcome, v), last);
		}
		outcome_close(outcome);
	}
}

/* Loss among validators: both protocols get through by sending again, and stay of one mind. */
TEST(lossy)
{
	const char *const protocols[] = {"raft", "{kind: pbft, view_timeout: 300 ms}"};
	for (int i = 0; i < 2; i++) {
		assert_run(run_text("seed: 5\nstop: {items: 150}\nvalidators: 4\nprotocol: %s\n"
							"workload: {kind: requests, clients: 3, client_timeout: 400 ms}\n"
							"faults: [{kind: loss, probability: 0.02, among: all, until: 20 s}]\n",
					   protocols[i]),
			"completed", "decided = 150, divergence = 0, safety_violations = 0");
	}
}

/* A quorum that does not make two majorities meet in an honest replica: under loss, two halves go on by
 * themselves and agreement breaks, although nobody lies. The right quorum comes through the same. */
TEST(planted_quorum)
{
	struct study *study = study_open("seed: 1\nreplications: 40\nstop: {items: 60}\nvalidators: 4\n"
									 "protocol: {kind: pbft, quorum: 2, view_timeout: 200 ms}\n"
									 "workload: {kind: requests, clients: 4, client_timeout: 150 ms}\n"
									 "faults: [{kind: loss, probability: 0.4, until: 5 s}]\n"
									 "sweep: {protocol.quorum: [2, 3]}\n");
	size_t n_unsafe = 0, n_diverged = 0;
	for (size_t r = 0; r < study->n_replications; r++) {
		struct outcome *outcome = study_run(study, 0, r);
		if (outcome->summary.verdict == VERDICT_UNSAFE) {
			n_unsafe++;
			size_t n = n_rows(outcome, TABLE_VIOLATIONS);
			assert_true(n > 0 && n == kpi(outcome, "safety_violations"));
			assert_string_equal(string_at(outcome, TABLE_VIOLATIONS, 0, "invariant"), "agreement");
			assert_true(real_at(outcome, TABLE_VIOLATIONS, 0, "time_s") == kpi(outcome, "first_violation_s"));
			assert_string_not_equal(
				string_at(outcome, TABLE_VIOLATIONS, 0, "value_a"), string_at(outcome, TABLE_VIOLATIONS, 0, "value_b"));
			assert_non_null(strstr(outcome->summary.verdict_reason, "agreement broken at "));
			n_diverged += kpi(outcome, "divergence") > 0; /* a replica need not execute what it has committed */
		} else {
			assert_int_equal(n_rows(outcome, TABLE_VIOLATIONS), 0);
			assert_true(kpi(outcome, "safety_violations") == 0);
		}
		outcome_destroy(outcome);
		outcome = study_run(study, 1, r);
		assert_int_not_equal(outcome->summary.verdict, VERDICT_UNSAFE);
		assert_true(kpi(outcome, "divergence") == 0);
		outcome_destroy(outcome);
	}
	print_message("%zu of %zu runs break agreement with a quorum of 2\n", n_unsafe, study->n_replications);
	assert_true(n_diverged > 0);
	study_close(study);
}

/* Items whose client's validator goes down move to the next. Whatever the moment, an item that is accepted
 * has its whole record: where it was ordered, and each of the predictions with which it closed. */
TEST(clients_move)
{
	struct study *study = study_open("seed: 4\nstop: {items: 30}\nvalidators: 4\n"
									 "protocol: {kind: pbft, view_timeout: 300 ms}\n"
									 "network: {latency: {kind: uniform, min: 5 ms, max: 60 ms}}\n"
									 "workload: {kind: dimweight, arrivals: {kind: regular, rate: 100 /s},\n"
									 "  client_timeout: 500 ms, deadline: 2 s}\n"
									 "predictor: {kind: linear, train: 50}\n"
									 "faults: [{kind: crash, nodes: leader, from: 200 ms}]\n"
									 "sweep: {faults.0.from: {from: 200 ms, to: 500 ms, step: 3 ms}}\n"
									 "record: [decisions, predictions, validators]\n");
	size_t n_moved = 0;
	for (size_t point = 0; point < study->n_points; point++) {
		struct outcome *outcome = study_run(study, point, 0);
		assert_verdict(outcome, "completed");
		assert_kpis(outcome, "decided = 30, safety_violations = 0");
		int64_t n_with[30] = {0};
		int64_t n_accepted = 0;
		for (size_t i = 0; i < n_rows(outcome, TABLE_PREDICTIONS); i++) {
			bool late = int_at(outcome, TABLE_PREDICTIONS, i, "late") != 0;
			n_with[int_at(outcome, TABLE_PREDICTIONS, i, "item")] += !late;
			n_accepted += int_at(outcome, TABLE_PREDICTIONS, i, "accepted");
		}
		for (size_t i = 0; i < 30; i++) {
			assert_int_equal(n_with[i], int_at(outcome, TABLE_DECISIONS, i, "predictions"));
			assert_true(int_at(outcome, TABLE_DECISIONS, i, "instance") > 0);
			assert_in_range(int_at(outcome, TABLE_DECISIONS, i, "proposer"), 0, 3);
			n_moved += i % 4 == 0 && int_at(outcome, TABLE_DECISIONS, i, "client") != 0;
		}
		int64_t counted = 0;
		for (size_t v = 0; v < 4; v++) {
			counted += int_at(outcome, TABLE_VALIDATORS, v, "accepted");
		}
		assert_int_equal(counted, n_accepted);
		outcome_destroy(outcome);
	}
	assert_true(n_moved > 0);
	study_close(study);
}

/* All are down together for a while; items that arrive then have no gateway. They go to one that is up
 * again, and close there. */
TEST(all_down)
{
	const char *const protocols[] = {"raft", "none"};
	for (int i = 0; i < 2; i++) {
		assert_run(run_text("stop: {items: 40}\nvalidators: 4\nprotocol: %s\n"
							"workload: {kind: dimweight, arrivals: {kind: regular, rate: 10 /s},\n"
							"  client_timeout: 500 ms, deadline: 4 s, quorum: 1}\n"
							"predictor: {kind: linear, train: 50}\nfaults:\n"
							"  - {kind: crash, nodes: [0, 1, 2], from: 1 s, until: 2 s}\n"
							"  - {kind: crash, nodes: [3], from: 1 s, until: 2.5 s}\n",
					   protocols[i]),
			"completed", "items = 40");
	}
}

/* A gateway whose validator was down asks again, when it is back, for what it had asked before. */
TEST(gateway_back)
{
	struct outcome *outcome = run_text("stop: {items: 1}\nvalidators: 4\nprotocol: raft\n"
									   "workload: {kind: dimweight, arrivals: {kind: regular, rate: 1 /s}, quorum: n,\n"
									   "  client_timeout: 2 s, deadline: 100 s}\n"
									   "predictor: {kind: linear, train: 50}\nfaults:\n"
									   "  - {kind: loss, probability: 1, among: all, from: 950 ms, until: 1.05 s}\n"
									   "  - {kind: crash, nodes: [3], from: 1.2 s, until: 1.3 s}\n"
									   "record: [decisions]\n");
	assert_verdict(outcome, "completed");
	assert_int_equal(int_at(outcome, TABLE_DECISIONS, 0, "predictions"), 4);
	/* All ask again at 3 s, 2 s after the arrival: a delay to the leader, and two to commit. */
	assert_near(real_at(outcome, TABLE_DECISIONS, 0, "decided_s"), 3.03, 1e-9);
	outcome_close(outcome);
}

/* A gateway knows what its validator knows: after an election it goes to the new leader at once. */
TEST(gateways_follow)
{
	const char *const protocols[] = {
		"{kind: raft, election_timeout: [150 ms, 300 ms]}", "{kind: pbft, view_timeout: 200 ms}"};
	for (int p = 0; p < 2; p++) {
		struct outcome *outcome = run_text(
			"stop: {items: 40}\nvalidators: 4\nprotocol: %s\n"
			"workload: {kind: dimweight, arrivals: {kind: regular, rate: 10 /s}, quorum: 3,\n"
			"  client_timeout: 400 ms}\n"
			"predictor: {kind: linear, train: 50}\nfaults: [{kind: crash, nodes: [0], from: 1 s}]\n"
			"record: [decisions]\n",
			protocols[p]);
		assert_verdict(outcome, "completed");
		for (size_t i = 0; i < 40; i++) {
			double arrived_s = real_at(outcome, TABLE_DECISIONS, i, "arrived_s");
			double decided_s = real_at(outcome, TABLE_DECISIONS, i, "decided_s");
			assert_true(arrived_s < 2.5 || decided_s - arrived_s < .15);
		}
		outcome_close(outcome);
	}
}

/* A primary that is back before anyone has missed it has not failed: when it goes for good, the time until
 * the next one leads counts from then. */
TEST(back_in_time)
{
	struct outcome *outcome = run_text(
		"stop: {items: 100}\nvalidators: 4\nprotocol: {kind: pbft, view_timeout: 2 s}\n"
		"workload: {kind: requests, client_timeout: 1 s, arrivals: {kind: regular, rate: 5 /s}}\nfaults:\n"
		"  - {kind: crash, nodes: [0], from: 1 s, until: 1.1 s}\n"
		"  - {kind: crash, nodes: [0], from: 10.05 s}\n");
	assert_verdict(outcome, "completed");
	assert_true(kpi(outcome, "leader_changes") == 1);
	assert_in_range(1e3 * kpi(outcome, "election_mean_s"), 2000, 4000);
	outcome_close(outcome);
}

/* Raft fig. 2: a term counts when it is on stable storage. A candidate that crashes while it writes its term
 * comes back in the one before: no invariant is broken. */
TEST(raft_term_not_written)
{
	assert_run(run_text("stop: {items: 100}\nvalidators: 3\nprotocol: {kind: raft, write_delay: 50 ms}\n"
						"network: {latency: {kind: constant, value: 10 ms}}\n"
						"workload: {kind: requests, arrivals: {kind: poisson, rate: 20 /s}}\n"
						"faults:\n  - {kind: step, at: 1 s, node: [1], action: campaign}\n"
						"  - {kind: crash, nodes: [1], from: 1020 ms, until: 1021 ms}\n"),
		"completed", "safety_violations = 0");
}

/* Elections only by steps: who has heard a leader, ever, still votes when it is down. (After a membership
 * change servers ignore candidates while they hear a leader: Raft 6.) */
TEST(raft_elections_by_steps)
{
	assert_run(run_text("stop: {items: 10}\nvalidators: 3\nprotocol: {kind: raft, election_timeout: off}\n"
						"network: {latency: {kind: constant, value: 10 ms}}\n"
						"workload: {kind: requests, arrivals: {kind: poisson, rate: 2 /s}}\nfaults:\n"
						"  - {kind: step, at: 600 ms, node: leader, action: change-membership, members: [0, 1]}\n"
						"  - {kind: step, at: 900 ms, node: leader, action: change-membership, members: [0, 1, 2]}\n"
						"  - {kind: crash, nodes: [0], from: 2 s, until: 3 s}\n"
						"  - {kind: step, at: 2500 ms, node: [1], action: campaign}\n"),
		"completed", "leader_changes = 1, safety_violations = 0");
}

/* Who stands still takes up what has come: its estimates come late, where one that was down would have none,
 * and until it does items wait for the quorum. */
TEST(estimates_after_a_pause)
{
	static const char *const kinds[] = {"pause", "crash"};
	for (int i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			"stop: {items: 40}\nvalidators: 4\nprotocol: pbft\n"
			"network: {latency: {kind: constant, value: 10 ms}}\n"
			"workload: {kind: dimweight, arrivals: {kind: regular, rate: 10 /s}, quorum: n, deadline: 10 s}\n"
			"predictor: {kind: linear, train: 50}\nrecord: [decisions]\n"
			"faults: [{kind: %s, nodes: [2], from: 1.05 s, until: 3 s}]\n",
			kinds[i]);
		assert_verdict(outcome, "completed");
		for (size_t row = 0; row < 40; row++) {
			double arrived = real_at(outcome, TABLE_DECISIONS, row, "arrived_s");
			double decided = real_at(outcome, TABLE_DECISIONS, row, "decided_s");
			bool meanwhile = arrived > 1.05 && arrived < 3;
			if (i == 0) {
				assert_int_equal(int_at(outcome, TABLE_DECISIONS, row, "predictions"), 4);
				assert_true(meanwhile ? decided > 3 && decided < 3.1 : decided < arrived + .1 || decided < 3.1);
			} else if (meanwhile) {
				assert_int_equal(int_at(outcome, TABLE_DECISIONS, row, "predictions"), 3);
			}
		}
		outcome_close(outcome);
	}
}

/* A leader that stands still is replaced, and knows better when it goes on; a pause below the election timeout
 * costs its own length. From its end to the next acceptance is recovery_s. */
TEST(a_leader_stands_still)
{
	assert_run(run_text("stop: {items: 100}\nvalidators: 3\nprotocol: raft\n"
						"network: {latency: {kind: constant, value: 10 ms}}\n"
						"workload: {kind: requests, client_timeout: 500 ms, arrivals: {kind: regular, rate: 20 /s}}\n"
						"faults:\n"
						"  - {kind: pause, nodes: leader, from: 1.01 s, until: 1.11 s}\n"
						"  - {kind: pause, nodes: leader, from: 2 s, until: 5 s}\n"),
		"completed", "leader_changes = 1, safety_violations = 0, divergence = 0");

	struct outcome *outcome = run_text("stop: {items: 100}\nvalidators: 3\nprotocol: raft\n"
									   "network: {latency: {kind: constant, value: 10 ms}}\n"
									   "workload: {kind: requests, arrivals: {kind: regular, rate: 20 /s}}\n"
									   "faults: [{kind: pause, nodes: leader, from: 1.01 s, until: 1.11 s}]\n");
	assert_kpis(outcome,
		"leader_changes = 0, "
		/* What was sent at 1 s comes to the leader as it stops: 30 ms are left when it goes on. */
		"recovery_s = .03 +- 1e-9, latency_max_s = .14 +- 1e-9");
	outcome_close(outcome);
}

/* What befell is in a table, as traces call it; with the series, which draw it, or alone. */
TEST(what_befell)
{
	static const char *const records[] = {"series", "faults"};
	for (size_t i = 0; i < 2; i++) {
		struct outcome *outcome = run_text("stop: {time: 8 s}\nvalidators: 4\nprotocol: pbft\nworkload: requests\n"
										   "faults:\n"
										   "  - {kind: crash, nodes: [3], from: 1 s, until: 3 s}\n"
										   "  - {kind: partition, groups: [[0, 1]], from: 2 s, until: 4 s}\n"
										   "  - {kind: pause, nodes: [2], from: 5 s, until: 6 s}\n"
										   "record: [%s]\n",
			records[i]);
		static const struct {
			double time_s;
			int64_t node;
			const char *event, *fault, *phase;
		} rows[] = {{1, 3, "crash", "crash", "begins"}, {2, -1, "partition begins", "partition", "begins"},
			{3, 3, "restart", "crash", "ends"}, {4, -1, "partition ends", "partition", "ends"},
			{5, 2, "pause", "pause", "begins"}, {6, 2, "resume", "pause", "ends"}};
		assert_int_equal(n_rows(outcome, TABLE_FAULTS), 6);
		for (size_t row = 0; row < 6; row++) {
			assert_true(real_at(outcome, TABLE_FAULTS, row, "time_s") == rows[row].time_s);
			assert_int_equal(int_at(outcome, TABLE_FAULTS, row, "node"), rows[row].node);
			assert_string_equal(string_at(outcome, TABLE_FAULTS, row, "event"), rows[row].event);
			assert_string_equal(string_at(outcome, TABLE_FAULTS, row, "fault"), rows[row].fault);
			assert_string_equal(string_at(outcome, TABLE_FAULTS, row, "phase"), rows[row].phase);
		}
		outcome_close(outcome);
	}
}

/* A validator that restarts has caught up after a few seconds, although two others sent two blocks in each round that it
 * has missed. */
TEST(catches_up_with_equivocators)
{
	struct outcome *outcome = run_text(
		"seed: 2\nvalidators: 7\nprotocol: mysticeti\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 0.5}}\n"
		"workload: {kind: requests, arrivals: {kind: regular, rate: 50 /s}}\nstop: {time: 25 s}\nrecord: [validators]\n"
		"attacks: [{kind: equivocate, nodes: [2, 5]}]\nfaults: [{kind: crash, nodes: [0], from: 2 s, until: 22 s}]\n");
	int64_t others = int_at(outcome, TABLE_VALIDATORS, 1, "committed");
	assert_true(others > 500);
	assert_near((double)int_at(outcome, TABLE_VALIDATORS, 0, "committed"), (double)others, 10);
	outcome_close(outcome);
}

/* Two of four validators crash one after the other. Where one validator makes progress alone, f is 0 by default, so that
 * a single crash leaves fewer than n - f. */
TEST(commit_times_during_crashes)
{
	static const struct {
		const char *protocol, *from;
		double commit_s;
	} rows[] = {{"pbft", "10 s", .06}, {"raft", "10 s", .1}, {"none", "0 s", .02}, {"none", "10 s", .02}};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: %s\nnetwork: {latency: 20 ms}\nstop: {time: 50 s}\nworkload: requests\nfaults:\n"
			"  - {kind: crash, nodes: [1], from: %s, until: 20 s}\n  - {kind: crash, nodes: [2], from: 30 s}\n",
			rows[i].protocol, rows[i].from);
		assert_near(kpi(outcome, "commit_p50_s"), rows[i].commit_s, 1e-9);
		assert_near(kpi(outcome, "commit_p99_s"), rows[i].commit_s, 1e-9);
		outcome_close(outcome);
	}
}

/* Each of five validators is up for two thirds of the time. By the binomial distribution, at least three of them are up for
 * 192/243 of the time, and at least four for 112/243. The timeouts are short compared with the outages. */
TEST(recurring_crashes_are_independent)
{
	static const struct {
		const char *protocol;
		double with_quorum;
	} rows[] = {{"raft", 192. / 243}, {"pbft", 112. / 243}};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_text(
			"validators: 5\nprotocol: %s\nworkload: {kind: requests, arrivals: 1 /s}\nstop: {time: 20000 s}\n"
			"liveness_bound: off\nfaults: [{kind: crash, nodes: [0, 1, 2, 3, 4], every: 200 s, lasts: 100 s}]\n",
			rows[i].protocol);
		assert_near(kpi(outcome, "served_in_time"), rows[i].with_quorum, .08);
		outcome_close(outcome);
	}
}

/* The request reaches the primary after 0.11 s, and each of its three copies then occupies the link for 0.1 s. The backups can
 * commit without the primary only if at least two of them have a copy. */
TEST(a_crash_loses_the_copies_that_have_not_left)
{
#define ONE_LARGE_REQUEST \
	"validators: 4\nprotocol: pbft\nnetwork: {latency: 10 ms, bandwidth: 8 Mbit/s}\nstop: {items: 1}\n" \
	"workload: {kind: requests, size: 100 kB}\nfaults: [{kind: %s, nodes: [0], from: %s, lasts: 100 s}]\n"
	assert_run(run_text(ONE_LARGE_REQUEST, "crash", "0.25 s"), "completed", "leader_changes = 1");
	assert_run(run_text(ONE_LARGE_REQUEST, "crash", "0.45 s"), "completed", "leader_changes = 0");
	assert_run(run_text(ONE_LARGE_REQUEST, "pause", "0.25 s"), "completed", "leader_changes = 0");
}

/* Validator 0 has one batch of 100 kB, whose copies for the three other workers leave at 0.21 s, 0.31 s and 0.41 s. A
 * validator that gets no copy has nothing to send. */
TEST(a_crash_loses_the_batches_that_have_not_left_a_worker)
{
	static const char *const times[] = {"0.15 s", "0.25 s"};
	for (int n_left = 0; n_left < 2; n_left++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: pbft\nmempool: {kind: batches, delay: 1 ms}\nrecord: [validators]\n"
			"network: {latency: 10 ms, bandwidth: 8 Mbit/s}\nstop: {time: 0.8 s}\n"
			"workload: {kind: requests, size: 100 kB, client_timeout: off}\nfaults: [{kind: crash, nodes: [0], from: %s}]\n",
			times[n_left]);
		int n_acknowledged = 0;
		for (size_t i = 1; i < 4; i++) {
			n_acknowledged += int_at(outcome, TABLE_VALIDATORS, i, "bytes_sent") > 0;
		}
		assert_int_equal(n_acknowledged, n_left);
		outcome_close(outcome);
	}
}

/* Every validator is down for a moment before the only request arrives. PBFT's primary commits after three delays. */
TEST(restarted_proposers_count_in_the_time_to_commit)
{
	assert_run(run_text("validators: 4\nprotocol: pbft\nnetwork: {latency: 7 ms}\nstop: {items: 1}\n"
						"workload: {kind: requests, arrivals: {kind: burst, size: 1, every: 5 s}}\n"
						"faults: [{kind: crash, nodes: [0, 1, 2, 3], from: 1 s, lasts: 1 s}]\n"),
		"completed", "proposer_commit_mean_s = .021 +- 1e-9");
}
