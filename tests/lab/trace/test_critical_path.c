/* What an item's latency went into: by hand for the textbook's protocols, without a gap for all. */
#include "shipped.h"
#include "study.h"

#include "lab/critical_path.h"
#include "protocols/protocol.h"
#include "workloads/workload.h"

#include <stdio.h>

struct seen {
	size_t n;
	char first[400]; /* of the first item, a step a word: "10 v0-v1 quorum prepare, " */
	sim_time sums[PATH_PARTS];
	char wrong[200];
};

static void found(void *context, const struct path *path)
{
	struct seen *seen = context;
	sim_time at = path->arrived_ns;
	size_t n = 0;
	for (size_t i = 0; i < path->n_steps; i++) {
		const struct path_step *step = &path->steps[i];
		if (step->from_ns != at || step->until_ns <= at) {
			snprintf(seen->wrong, sizeof(seen->wrong), "item %u, step %zu: a gap", path->item, i);
		}
		at = step->until_ns;
		seen->sums[step->part] += step->until_ns - step->from_ns;
		if (seen->n == 0 && n < sizeof(seen->first)) {
			n += (size_t)snprintf(seen->first + n, sizeof(seen->first) - n, "%s%lld %s %s", i == 0 ? "" : ", ",
				(long long)((step->until_ns - step->from_ns) / SIM_MS), path_words[step->part], step->what);
		}
	}
	if (at != path->accepted_ns) {
		snprintf(seen->wrong, sizeof(seen->wrong), "item %u: its steps end %lld ns early", path->item,
			(long long)(path->accepted_ns - at));
	}
	seen->n++;
}

static struct seen follow(const struct study *study, const char *what)
{
	struct seen seen = {0};
	const struct path_listener listener = {&seen, found};
	struct run_request request = {.file = study->file, .schemas = &study->schemas, .paths = &listener};
	struct run_blocks blocks = {0};
	struct run_summary summary;
	char error[256] = "";
	if (!run_one(&request, &blocks, &summary, error)) {
		fail_msg("%s: %s", what, error);
	}
	run_blocks_finish(&blocks);
	if (seen.wrong[0] != '\0') {
		fail_msg("%s: %s", what, seen.wrong);
	}
	return seen;
}

TEST(test_by_hand)
{
	static const struct {
		const char *protocol, *steps;
	} cases[] = {
		{"pbft",
			"10 propagation request, 10 propagation pre-prepare, 10 quorum prepare, 10 quorum commit, "
			"10 propagation reply"},
		{"raft",
			"10 propagation request, 10 propagation append-entries, 10 quorum append-answer, 10 propagation reply"},
		{"tendermint",
			"10 propagation request, 10 propagation proposal, 10 quorum prevote, 10 quorum precommit, "
			"10 propagation reply"},
		{"none", "10 propagation request, 10 propagation reply"},
		{"mysticeti",
			"10 propagation request, 10 propagation block, 10 quorum block, 10 quorum block, 10 quorum block, "
			"10 quorum block, 10 propagation reply"},
		{"raft\nmempool: {kind: batches, delay: 50 ms, headers: 100 ms}",
			"10 propagation submission, 50 batching mempool delay, 10 propagation batch, 10 quorum batch-ack, "
			"40 batching mempool headers, 10 propagation append-entries, 10 quorum append-answer, 10 propagation reply"},
		{"raft\nmempool: batches",
			"10 propagation submission, 200 batching mempool delay, 10 propagation batch, 10 quorum batch-ack, "
			"10 propagation append-entries, 10 quorum append-answer, 10 propagation reply"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct study *study = study_open("validators: 4\nprotocol: %s\nstop: {items: 20}\nworkload: requests\n"
										 "network: {latency: {kind: constant, value: 10 ms}}\n",
			cases[i].protocol);
		assert_string_equal(follow(study, cases[i].protocol).first, cases[i].steps);
		study_close(study);
	}
}

/* A second request comes while the only entry under way is the first's. */
TEST(test_who_waits_for_a_window)
{
	struct study *study = study_open(
		"validators: 4\nprotocol: {kind: pbft, window: 1, batch: 1}\nstop: {items: 2}\n"
		"workload: {kind: requests, outstanding: 2}\nnetwork: {latency: {kind: constant, value: 10 ms}}\n");
	struct seen seen = follow(study, "a full window");
	assert_int_equal(seen.n, 2);
	assert_int_equal(seen.sums[PATH_BATCHING], 30 * SIM_MS);
	study_close(study);
}

/* A request that is asked for again is known from its first copy on, unless whom it came to forgot or refused it. */
TEST(test_asked_again)
{
	static const struct {
		const char *what, *settings, *steps;
	} cases[] = {
		{"a backup's first copy, at 310 ms", "protocol: pbft\nfaults: [{kind: crash, nodes: [0]}]\n",
			"300 client client timeout, 10 propagation request, 1010 leader , 10 propagation pre-prepare, "
			"10 quorum prepare, 10 quorum commit, 10 propagation reply"},
		{"the copy after its own crash, at 910 ms",
			"protocol: pbft\nfaults: [{kind: crash, nodes: [0]}, {kind: crash, nodes: [1], from: 400 ms, until: 500 ms}]\n",
			"900 client client timeout, 10 propagation request, 410 leader , 10 propagation pre-prepare, "
			"10 quorum prepare, 10 quorum commit, 10 propagation reply"},
		{"relayed again and again", "protocol: tendermint\nfaults: [{kind: crash, nodes: [0]}]\n",
			"10 propagation request, 770 leader , 10 propagation proposal, 10 quorum prevote, 10 quorum precommit, "
			"10 propagation reply"},
		{"the first follower names the crashed leader, and the next one leads",
			"protocol: {kind: raft, batch_delay: 5 ms, election_timeout: [400 ms, 500 ms]}\n"
			"faults: [{kind: crash, nodes: [0]}]\n",
			"900 client client timeout, 10 propagation request, 5 batching , 10 propagation append-entries, "
			"10 quorum append-answer, 10 propagation reply"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct study *study = study_open(
			"validators: 4\nstop: {items: 1}\nworkload: {kind: requests, client_timeout: 300 ms}\n"
			"network: {latency: {kind: constant, value: 10 ms}}\n%s",
			cases[i].settings);
		assert_string_equal(follow(study, cases[i].what).first, cases[i].steps);
		study_close(study);
	}
}

/* Of six requests at once the leader proposes one, holds one back and refuses the others; so again when these are
 * asked for again, after 100 and after 300 ms. */
TEST(test_refused)
{
	struct study *study = study_open("validators: 4\nprotocol: {kind: pbft, window: 1, batch: 1}\nstop: {items: 6}\n"
									 "workload: {kind: requests, outstanding: 6, client_timeout: 100 ms, queue: 1}\n"
									 "network: {latency: {kind: constant, value: 10 ms}}\n");
	struct seen seen = follow(study, "a full queue");
	assert_int_equal(seen.sums[PATH_CLIENT], (2 * 100 + 2 * 300) * SIM_MS);
	assert_int_equal(seen.sums[PATH_BATCHING], 3 * 30 * SIM_MS);
	study_close(study);
}

/* Every protocol and application, with queues and without, while messages are lost and a validator is down. */
TEST(test_no_gap)
{
	size_t n = 0;
	for (size_t w = 0; workload_registry.plugins[w] != NULL; w++) {
		for (size_t p = 0; protocol_registry.plugins[p] != NULL; p++) {
			bool is_left_out = is_shipped_script(protocol_registry.plugins[p]) && (w + p) % 3 != 0;
			for (int queued = 0; queued < 2 && !is_left_out; queued++) {
				char what[100];
				snprintf(what, sizeof(what), "%s, %s%s", workload_registry.plugins[w]->name,
					protocol_registry.plugins[p]->name, queued ? ", with queues" : "");
				struct study *study = study_try(
					"validators: 7\nprotocol: %s\nworkload: %s\n"
					"stop: {items: 15, time: 100 s, events: 60000}\n"
					"network: {latency: {kind: lognormal, median: 10 ms, sigma: 0.4}, %s}\n%s"
					"faults: [{kind: crash, nodes: [0], from: 300 ms, until: 2 s}]\n",
					protocol_registry.plugins[p]->name, workload_registry.plugins[w]->name,
					queued ? "bandwidth: 10 Mbit/s" : "loss: 0.02",
					queued ? "node: {verify: 200 us, send: 10 us}\n" : "");
				if (study != NULL) {
					struct seen seen = follow(study, what);
					n += seen.n > 0;
					if (!queued && seen.sums[PATH_QUEUE] != 0) {
						fail_msg("%s: %lld ns in queues that are not there", what, (long long)seen.sums[PATH_QUEUE]);
					}
					study_close(study);
				}
			}
		}
	}
	assert_true(n > 40);
}

/* One who runs twice under one name, a forger, and one who comes and goes. */
TEST(test_liars)
{
	static const char *const attacks[] = {"twins", "equivocate", "crash-prone", "replay"};
	for (size_t i = 0; i < sizeof(attacks) / sizeof(attacks[0]); i++) {
		struct study *study = study_open(
			"validators: 7\nprotocol: pbft\nworkload: dimweight\npredictor: oracle\n"
			"stop: {items: 10, time: 100 s, events: 40000}\nattacks: [{kind: %s, nodes: [0]}]\n",
			attacks[i]);
		assert_true(follow(study, attacks[i]).n > 0);
		study_close(study);
	}
}
