/* Sweeps replay the runs that differ only in their values, and no others. laws/replay compares whole result files. */
#include "study.h"

#include "studies/run_all.h"

#include <string.h>

#define RUNS_MAX 24

struct seen {
	struct run_summary summaries[RUNS_MAX];
	uint64_t n_replayed;
};

static void finished(void *context, const struct run_summary *summary)
{
	assert_true(summary->run < RUNS_MAX);
	((struct seen *)context)->summaries[summary->run] = *summary;
}

static void progress(void *context, const struct run_all_progress *at)
{
	((struct seen *)context)->n_replayed = at->n_replayed;
}

static bool never(void *context)
{
	return false;
}

/* Returns the number of replayed runs, and requires the results of full runs. */
static uint64_t n_replayed(const char *settings, const char *sweep)
{
	struct study *study = study_open("replications: 2\nvalidators: 4\nstop: {items: 8}\n"
									 "predictor: {kind: linear, train: 40}\n%s\nsweep: {%s}\n",
		settings, sweep);
	static struct seen seen[2];
	for (int is_full = 0; is_full < 2; is_full++) {
		const struct run_all_request request = {.file = study->file,
			.schemas = &study->schemas,
			.n_threads = 1,
			.simulates_in_full = is_full,
			.finished = finished,
			.progress = progress,
			.interrupted = never,
			.context = &seen[is_full]};
		char error[512];
		assert_int_equal(run_all(&request, error), RUN_ALL_DONE);
	}
	assert_int_equal(seen[1].n_replayed, 0);
	for (size_t run = 0; run < study->n_points * study->n_replications; run++) {
		const struct run_summary *got = &seen[0].summaries[run], *full = &seen[1].summaries[run];
		assert_string_equal(got->digest, full->digest);
		assert_string_equal(got->acted_keys, full->acted_keys);
		assert_string_equal(got->idle_parts, full->idle_parts);
		assert_memory_equal(got->kpis, full->kpis, sizeof(got->kpis));
	}
	study_close(study);
	return seen[0].n_replayed;
}

#define PARCELS "workload: dimweight\nattacks: [{kind: targeted, count: 1}]\n"
#define DEFENCES "aggregator: [mean, median], scorer: [none, mad]"

TEST(one_run_of_each_group_and_replication_is_simulated)
{
	assert_int_equal(n_replayed(PARCELS "protocol: pbft", DEFENCES ", attacks.0.count: [0, 1]"), 2 * 7);
	assert_int_equal(n_replayed(PARCELS "protocol: pbft", DEFENCES ", protocol: [none, raft, pbft]"), 2 * 3 * 3);
	assert_int_equal(n_replayed(PARCELS "protocol: pbft\nnetwork: {loss: 0.05}", DEFENCES), 2 * 3);
	assert_int_equal(n_replayed(PARCELS "protocol: raft\nfaults: [{kind: crash, nodes: leader}]", DEFENCES), 2 * 3);
	assert_int_equal(n_replayed("workload: dimweight\nprotocol: pbft\nattacks: [{kind: targeted, nodes: [0], "
								"heard_by: half}, {kind: equivocate, nodes: same}]",
						 DEFENCES),
		2 * 3);
}

TEST(other_traffic_is_simulated)
{
	assert_int_equal(n_replayed(PARCELS "protocol: pbft", "network.latency: [5 ms, 6 ms, 7 ms]"), 0);
	assert_int_equal(n_replayed(PARCELS "protocol: pbft", "protocol.batch: [1, 2, 3]"), 0);
	assert_int_equal(n_replayed(PARCELS "protocol: bullshark", DEFENCES), 0); /* it does not declare the trait */
}

/* The validators vote on the leader's value, so its attack changes the messages, although the key is the same. */
TEST(a_replay_that_departs_is_simulated_again)
{
	assert_int_equal(n_replayed("workload: {kind: dimweight, validation: tolerance}\n"
								"protocol: {kind: pbft, batch: 1}\n"
								"attacks: [{kind: targeted, nodes: [0], threshold: 0}]",
						 "attacks.0.factor: [1.0001, 9]"),
		0);
}
