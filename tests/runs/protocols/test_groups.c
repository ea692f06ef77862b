/* Consensus in groups: closed forms for messages, latency and throughput, the replacement of representatives, the bounds of
 * safety, the names in traces and rules, and the refusals. */
#include "engine/digest.h"
#include "traced.h"

#include <stdio.h>

#define DELAY_S .01

static const char *const protocols[] = {"pbft", "raft", "tendermint", "qbft", "hotstuff", "simplex"};

#define N_PROTOCOLS (sizeof(protocols) / sizeof(protocols[0]))

/* One request at a time, so each has an instance of its own. */
static struct outcome *run_calm(unsigned n, const char *groups)
{
	return run_text("validators: %u\nprotocol: pbft\ngroups: {%s}\nnetwork: {latency: 10 ms}\n"
					"workload: {kind: requests, arrivals: {kind: regular, rate: 2 /s}}\nstop: {items: 6}\n",
		n, groups);
}

/* PBFT among m validators sends 2m(m - 1) messages, and Raft 2(m - 1). A request and its reply take two delays, each PBFT
 * three, and Raft two. */
TEST(messages_and_latency)
{
	static const struct {
		const char *groups;
		unsigned n, n_messages, n_delays;
	} rows[] = {
		{"count: 5, protocol: pbft", 23, 2 * 5 * 4 + 3 * (2 * 5 * 4) + 2 * (2 * 4 * 3), 8},
		{"size: 7, protocol: pbft", 50, 2 * 7 * 6 + 2 * 8 * 7 + 6 * (2 * 7 * 6), 8},
		{"count: 7, protocol: raft", 24, 2 * 7 * 6 + 2 * (24 - 7), 7},
		{"members: [[9, 1, 2], [3, 0, 5], [8, 7, 6], [11, 10, 4]], protocol: raft", 12, 2 * 4 * 3 + 2 * (12 - 4), 7},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_calm(rows[i].n, rows[i].groups);
		assert_verdict(outcome, "completed");
		assert_near(kpi(outcome, "messages_per_instance"), rows[i].n_messages, 1e-9);
		assert_near(kpi(outcome, "latency_mean_s"), rows[i].n_delays * DELAY_S, 1e-9);
		outcome_close(outcome);
	}
}

/* The busiest representative leads both layers. It makes five signatures, and handles two messages from each other
 * representative and each other member, at 0.2 ms each, besides the request. */
TEST(throughput)
{
	const unsigned n_groups = 5, size = 7;
	struct outcome *outcome = run_text(
		"validators: %u\nprotocol: {kind: pbft, batch: 1}\ngroups: {count: %u, protocol: {kind: pbft, batch: 1}}\n"
		"network: {latency: 10 ms}\nnode: {sign: 1 ms, verify: 0.1 ms, receive: 0.1 ms}\n"
		"workload: {kind: requests, clients: 40}\nstop: {items: 1000}\n",
		n_groups * size, n_groups);
	assert_verdict(outcome, "completed");
	const double per_s = 1000 / (5.2 + .4 * (n_groups + size - 2));
	assert_near(kpi(outcome, "throughput_per_s"), per_s, .03 * per_s);
	outcome_close(outcome);
}

/* Among four groups of five, a group orders if at most one member is silent. It votes if it orders, or if its first member is
 * honest. A request needs three groups that vote, and two that order. */
static bool survives(const bool is_silent[20])
{
	unsigned n_voting = 0, n_ordering = 0;
	for (unsigned g = 0; g < 4; g++) {
		unsigned n_silent = 0;
		for (unsigned i = g; i < 20; i += 4) {
			n_silent += is_silent[i];
		}
		n_ordering += n_silent <= 1;
		n_voting += n_silent <= 1 || !is_silent[g];
	}
	return n_voting >= 3 && n_ordering >= 2;
}

TEST(silent_attackers)
{
	struct study *study = study_open("validators: 20\nprotocol: pbft\ngroups: {count: 4, protocol: pbft}\n"
									 "workload: requests\nstop: {items: 2}\nreplications: 40\nrecord: [validators]\n"
									 "attacks: [{kind: silent, count: 7}]\n");
	size_t n_survived = 0;
	for (size_t r = 0; r < study->n_replications; r++) {
		struct outcome *outcome = study_run(study, 0, r);
		bool is_silent[20];
		for (size_t i = 0; i < 20; i++) {
			is_silent[i] = int_at(outcome, TABLE_VALIDATORS, i, "byzantine") != 0;
		}
		assert_verdict(outcome, survives(is_silent) ? "completed" : "stalled");
		n_survived += survives(is_silent);
		outcome_destroy(outcome);
	}
	assert_in_range(n_survived, 5, study->n_replications - 5);
	study_close(study);
}

TEST(all_representatives_crash)
{
	for (size_t upper = 0; upper < N_PROTOCOLS; upper++) {
		for (size_t inner = 0; inner < N_PROTOCOLS; inner++) {
			assert_run(
				run_text("validators: 20\nprotocol: %s\ngroups: {count: 4, protocol: %s}\n"
						 "workload: {kind: requests, arrivals: {kind: regular, rate: 10 /s}}\nstop: {items: 12}\n"
						 "faults: [{kind: crash, nodes: [0, 1, 2, 3], from: 650 ms}]\n",
					protocols[upper], protocols[inner]),
				"completed", "decided = 12, safety_violations = 0");
		}
	}
}

/* One group suffices for the replies, and the first one has only its representative. The commit then waits for two further
 * representatives, who execute after PBFT's three delays and Raft's two. Their followers learn of it later. */
TEST(a_representative_stands_for_its_group_in_a_commit)
{
	static const char text[] =
		"validators: 10\nprotocol: pbft\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 41}\n"
		"groups: {members: [[0], [1, 2, 3], [4, 5, 6], [7, 8, 9]], protocol: raft, replies: 1}\nfaults: [%s]\n";
	static const char *const faults[] = {"", "{kind: crash, nodes: [1, 4, 7], from: 300 ms}"};
	for (size_t i = 0; i < sizeof(faults) / sizeof(faults[0]); i++) {
		struct outcome *outcome = run_text(text, faults[i]);
		assert_near(kpi(outcome, "commit_p50_s"), 5 * DELAY_S, .1 * DELAY_S);
		outcome_close(outcome);
	}
}

/* A gateway waits for its own validator, so each group must replace its representative. */
TEST(one_representative_crashes)
{
	for (unsigned victim = 0; victim < 4; victim++) {
		assert_run(run_text("validators: 16\nprotocol: pbft\ngroups: {count: 4, protocol: pbft}\n"
							"workload: {kind: readings, arrivals: {kind: regular, rate: 5 /s}}\nstop: {items: 20}\n"
							"faults: [{kind: crash, nodes: [%u], from: 900 ms}]\n",
					   victim),
			"completed", "decided >= 19, safety_violations = 0");
	}
}

/* The representatives crash just after their turn. With one probe for each of the client's timeouts, their next turn would
 * come after eleven timeouts of at least 2 s. */
TEST(one_test_reaches_the_turn_of_the_representative)
{
	assert_run(run_text("validators: 48\nprotocol: pbft\ngroups: {count: 4, protocol: tendermint}\n"
						"workload: {kind: requests, client_timeout: 2 s}\nstop: {items: 2}\n"
						"faults: [{kind: crash, nodes: [0, 1, 2, 3], from: 85 ms}]\nnetwork: {latency: 10 ms}\n"),
		"completed", "latency_max_s > 2, latency_max_s < 11");
}

/* A primary of PBFT sends no entry to its backups, unless it repeats one as a client would. */
TEST(entries_are_repeated_while_a_client_waits)
{
	char *text = text_of("validators: 16\nprotocol: pbft\ngroups: {count: 4, protocol: pbft}\n"
						 "workload: {kind: requests, client_timeout: 300 ms}\nstop: {items: 1}\n"
						 "faults: [{kind: rule, message: group-*, action: drop, until: 400 ms}]\n",
		&everything);
	assert_says(text, "group-entry to v4: decision 1");
	assert_says(text, "completed");
	free(text);
}

static struct outcome *run_equivocation(const char *groups, const char *nodes)
{
	return run_text("validators: 28\nprotocol: pbft\ngroups: {count: 7, %s}\nworkload: {kind: requests, clients: 3}\n"
					"stop: {items: 10}\nattacks: [{kind: equivocate, nodes: [%s]}]\n",
		groups, nodes);
}

/* Seven representatives tolerate two attackers, and none without certificates. */
TEST(bounds_of_safety)
{
	assert_run(run_equivocation("protocol: pbft", "0, 1"), "completed", "tolerated = 2");
	assert_run(run_equivocation("protocol: raft", "0, 1"), "completed", "");
	assert_run(run_equivocation("protocol: raft, replies: 2", "0"), "completed", "tolerated = 1");
	assert_run(run_equivocation("protocol: pbft", "0, 7, 14, 1, 8, 15"), "completed", ""); /* two captured groups */
	assert_run(run_equivocation("protocol: pbft", "0, 1, 2"), "unsafe", "");
	assert_run(run_equivocation("protocol: raft", "0, 1, 2"), "unsafe", "");
	assert_run(run_equivocation("protocol: raft, certificates: off", "3"), "unsafe", "tolerated = 0");
	assert_run(run_equivocation("protocol: raft, certificates: off", "10"), "completed", ""); /* no representative */
}

TEST(names_of_layers)
{
	char *text = text_of("validators: 12\nprotocol: pbft\ngroups: {count: 4, protocol: raft}\nworkload: requests\n"
						 "stop: {items: 2}\nfaults: [{kind: crash, nodes: [0], from: 1 ms}]\n",
		&everything);
	assert_says(text, "upper-prepare");
	assert_says(text, "group-append-entries");
	assert_says(text, "prev_log_index");
	assert_says(text, "upper no progress");
	assert_says(text, "group election timeout");
	free(text);
}

/* A delay in each of a layer's three phases adds to the eight delays of a request. */
TEST(rules_select_layers)
{
	static const struct {
		const char *message;
		unsigned n_phases;
	} rows[] = {{"upper-commit", 1}, {"group-prepare", 1}, {"group-*", 3}, {"[upper-*, group-commit]", 4}};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct outcome *outcome = run_text(
			"validators: 16\nprotocol: pbft\ngroups: {count: 4, protocol: pbft}\nnetwork: {latency: 10 ms}\n"
			"workload: requests\nstop: {items: 1}\nfaults: [{kind: rule, message: %s, action: delay, delay: 3 ms}]\n",
			rows[i].message);
		assert_near(kpi(outcome, "latency_mean_s"), 8 * DELAY_S + rows[i].n_phases * .003, 1e-9);
		outcome_close(outcome);
	}
}

/* A uniform delay of no width sends each copy by itself, whereas a constant one delivers a multicast in one event. */
TEST(a_multicast_in_one_event_changes_nothing)
{
	static const char *const troubles[] = {"", "faults: [{kind: crash, nodes: [1, 7], from: 125 ms, until: 900 ms}]",
		"attacks: [{kind: equivocate, nodes: [0, 6]}]", "attacks: [{kind: silent, nodes: [2, 9]}]"};
	static const char *const text = "validators: 22\nprotocol: pbft\ngroups: {count: 5, protocol: %s}\n"
									"network: {latency: %s}\nworkload: {kind: requests, clients: 3}\n"
									"stop: {items: 30}\n%s\n";
	static const char *const kpis[] = {"messages_per_instance", "latency_mean_s", "throughput_per_s"};
	for (size_t inner = 0; inner < N_PROTOCOLS; inner++) {
		for (size_t i = 0; i < sizeof(troubles) / sizeof(troubles[0]); i++) {
			struct outcome *joint = run_text(text, protocols[inner], "10 ms", troubles[i]);
			struct outcome *single = run_text(
				text, protocols[inner], "{kind: uniform, min: 10 ms, max: 10 ms}", troubles[i]);
			assert_verdict(joint, "completed");
			for (size_t k = 0; k < sizeof(kpis) / sizeof(kpis[0]); k++) {
				assert_near(kpi(joint, kpis[k]), kpi(single, kpis[k]), 0);
			}
			outcome_close(joint);
			outcome_close(single);
		}
	}
}

static void ignore_run(void *, const struct trace_run *)
{
}

static void ignore_event(void *, const struct trace_event *)
{
}

/* In a traced run, each copy of a multicast passes all checks and layers, and is translated by itself. Each fault here begins
 * while multicasts are under way. */
TEST(the_short_way_changes_nothing)
{
	static const char *const delays[] = {"10 ms", "{kind: lognormal, median: 10 ms, sigma: 1}"};
	static const char *const faults[] = {"", "{kind: crash, nodes: [1, 12], from: 135 ms, until: 3 s}",
		"{kind: slow-node, nodes: [7], delay: 2 ms, from: 135 ms, lasts: 200 ms}",
		"{kind: pause, nodes: [0, 8], from: 135 ms, lasts: 200 ms}"};
	const struct trace_sink sink = {.begin = ignore_run, .event = ignore_event, .skips_handlers = true};
	for (size_t f = 0; f < sizeof(faults) / sizeof(faults[0]); f++) {
		for (size_t i = 0; i < 2 * N_PROTOCOLS; i++) {
			struct study *study = study_open(
				"validators: 27\nprotocol: %s\ngroups: {count: 5, protocol: %s}\nnetwork: {latency: %s}\n"
				"workload: {kind: requests, clients: 3}\nstop: {items: 30}\nfaults: [%s]\n",
				protocols[(i / 2 + 1) % N_PROTOCOLS], protocols[i / 2], delays[i % 2], faults[f]);
			char plain[DIGEST_TEXT], traced[DIGEST_TEXT];
			run_with(study, nullptr, 0, plain);
			run_with(study, &sink, 0, traced);
			assert_string_equal(plain, traced);
			study_close(study);
		}
	}
}

/* The members' logs would need more than this limit. */
TEST(groups_forget_old_instances)
{
	assert_run(run_text("validators: 48\nprotocol: raft\ngroups: {count: 3, protocol: raft}\nworkload: requests\n"
						"stop: {items: 3000, memory: 8 MiB}\n"),
		"completed", "decided = 3000");
}

/* A traced run keeps all instances. The long tail of the delays makes some members lag. */
TEST(forgetting_changes_nothing)
{
	static const char text[] = "validators: 12\nprotocol: raft\ngroups: {count: 3, protocol: %s}\nworkload: requests\n"
							   "network: {latency: {kind: lognormal, median: 10 ms, sigma: 2}}\nstop: {items: 800}\n";
	const struct trace_sink sink = {.begin = ignore_run, .event = ignore_event, .skips_handlers = true};
	for (size_t i = 0; i < N_PROTOCOLS; i++) {
		struct study *study = study_open(text, protocols[i]);
		char forgetting[DIGEST_TEXT], keeping[DIGEST_TEXT];
		run_with(study, nullptr, 0, forgetting);
		run_with(study, &sink, 0, keeping);
		assert_string_equal(forgetting, keeping);
		study_close(study);
	}
}

/* Votes are always under way, so some of them are addressed to the former representative when its seat moves. */
TEST(a_multicast_reaches_the_representatives_of_its_time)
{
	static const char *const delays[] = {"10 ms", "{kind: uniform, min: 10 ms, max: 10 ms}"};
	char digests[2][DIGEST_TEXT];
	for (size_t i = 0; i < 2; i++) {
		struct study *study = study_open(
			"validators: 22\nprotocol: {kind: pbft, batch: 1}\nnetwork: {latency: %s}\n"
			"groups: {count: 5, protocol: {kind: raft, election_timeout: [200 ms, 300 ms]}}\n"
			"workload: {kind: requests, arrivals: {kind: regular, rate: 100 /s}}\nstop: {items: 100}\n"
			"faults: [{kind: crash, nodes: [1], from: 125 ms}]\n",
			delays[i]);
		run_with(study, nullptr, 0, digests[i]);
		study_close(study);
	}
	assert_string_equal(digests[0], digests[1]);
}

static bool is_accepted(const char *upper, const char *groups, const char *more)
{
	struct study *study = study_try(
		"validators: 8\nprotocol: %s\ngroups: {%s}\nworkload: requests\n%s\n", upper, groups, more);
	if (study != NULL) {
		study_close(study);
	}
	return study != NULL;
}

TEST(refusals)
{
	static const char *const fine = "count: 2, protocol: raft";
	static const char *const groups[] = {"protocol: raft", "count: 2", "count: 2, size: 4, protocol: raft",
		"count: 9, protocol: raft", "size: 9, protocol: raft", "count: 2, replies: 3, protocol: raft",
		"members: [[0, 1, 2], [3, 4, 5, 6]], protocol: raft",
		"members: [[0, 1, 2, 3], [3, 4, 5, 6, 7]], protocol: raft",
		"members: [[0, 1, 2, 3, 4, 5, 6, 7], []], protocol: raft", "count: 2, protocol: central",
		"count: 2, protocol: streamlet", "count: 2, protocol: chained-hotstuff", "count: 2, protocol: bullshark",
		"count: 2, protocol: nakamoto", "count: 2, protocol: {kind: raft, write_delay: 1 ms}",
		"count: 2, protocol: {kind: pbft, tentative: on}", "count: 2, protocol: {kind: pbft, authentication: macs}"};
	static const char *const uppers[] = {
		"none", "gasper", "monadbft", "{kind: pbft, quorum: 2}", "{kind: raft, forward: on}"};
	static const char *const others[] = {"voters: 4", "faulty: 0", "mempool: batches", "membership: steps",
		"network: {gossip: flood}", "replies: proposer", "promises: {totality: on}",
		"attacks: [{kind: twins, count: 1}]", "faults: [{kind: rule, action: replace}]",
		"faults: [{kind: rule, message: prepare, action: drop}]",
		"faults: [{kind: step, action: campaign, nodes: [1], from: 1 s}]"};
	assert_true(is_accepted("pbft", fine, ""));
	for (size_t i = 0; i < sizeof(groups) / sizeof(groups[0]); i++) {
		assert_false(is_accepted("pbft", groups[i], ""));
	}
	for (size_t i = 0; i < sizeof(uppers) / sizeof(uppers[0]); i++) {
		assert_false(is_accepted(uppers[i], fine, ""));
	}
	for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++) {
		assert_false(is_accepted("pbft", fine, others[i]));
	}
}
