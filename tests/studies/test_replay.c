/* Sweeps replay the runs that differ only in their values, and no others. laws/replay compares whole result files. */
#include "study.h"

#include "studies/run_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define RUNS_MAX 84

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
static uint64_t n_replayed(int n_replications, const char *settings, const char *sweep)
{
	struct study *study = study_open("validators: 10\n"
									 "predictor: {kind: linear, train: 40}\nreplications: %d\n%s\nsweep: {%s}\n",
		n_replications, settings, sweep);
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

#define RANDOM_DELAYS "network: {latency: {kind: lognormal, median: 9 ms, sigma: 0.3}}\n"
#define SHORT "stop: {items: 8}\n" RANDOM_DELAYS
#define PARCELS SHORT "workload: dimweight\nattacks: [{kind: targeted, count: 1}]\n"
#define DEFENCES "aggregator: [mean, median], scorer: [none, mad]"

TEST(one_run_of_each_group_and_replication_is_simulated)
{
	assert_int_equal(n_replayed(4, PARCELS "protocol: pbft", DEFENCES ", attacks.0.count: [0, 1]"), 4 * 7);
	assert_int_equal(n_replayed(7, PARCELS "protocol: pbft", DEFENCES ", protocol: [tendermint, pbft]"), 7 * 2 * 3);
	assert_int_equal(
		n_replayed(7, PARCELS "protocol: pbft\nfaults: [{kind: loss, probability: 0.05}]", DEFENCES), 7 * 3);
	assert_int_equal(n_replayed(7, PARCELS "protocol: pbft\nfaults: [{kind: crash, nodes: leader}]", DEFENCES), 7 * 3);
	const char *lying_leader = SHORT
		"workload: dimweight\nprotocol: pbft\n"
		"attacks: [{kind: targeted, nodes: [0], heard_by: half}, {kind: equivocate, nodes: same}]";
	assert_int_equal(n_replayed(7, lying_leader, DEFENCES), 7 * 3);
}

/* The workload adds a fact when it finds that its data are a series, and must keep its other facts. */
TEST(a_series_is_replayed)
{
	char path[] = "/tmp/synod-test-XXXXXX", settings[256];
	FILE *file = fdopen(mkstemp(path), "w");
	fputs("at,x,y\n", file);
	for (int i = 0; i < 500; i++) {
		fprintf(file, "%d,%d,%d\n", i, i % 7, 2 * (i % 7) + i % 3);
	}
	fclose(file);
	snprintf(settings, sizeof(settings),
		SHORT
		"protocol: pbft\nworkload: {kind: readings, data: {kind: file, file: %s}, time: at, target: y, speed: 50}",
		path);
	const uint64_t n = n_replayed(7, settings, DEFENCES);
	unlink(path);
	assert_int_equal(n, 7 * 3);
}

TEST(other_traffic_is_simulated)
{
	assert_int_equal(n_replayed(25, PARCELS "protocol: pbft", "network.latency: [5 ms, 6 ms]"), 0);
	assert_int_equal(n_replayed(25, PARCELS "protocol: pbft", "protocol.batch: [1, 2]"), 0);
	assert_int_equal(n_replayed(7, PARCELS "protocol: bullshark", DEFENCES), 0); /* it does not declare the trait */
}

TEST(nothing_is_replayed_if_that_could_cost_time)
{
	assert_int_equal(n_replayed(6, PARCELS "protocol: pbft", DEFENCES), 0); /* 24 runs cannot afford a failure */
	assert_int_equal(n_replayed(13, PARCELS "protocol: none", "aggregator: [mean, median]"), 0);
}

/* The validators vote on the leader's value, so its attack changes the messages, although the key is the same. */
TEST(a_replay_that_departs_is_simulated_again)
{
	const char *votes = SHORT "workload: {kind: dimweight, validation: tolerance}\nprotocol: {kind: pbft, batch: 1}\n"
							  "attacks: [{kind: targeted, nodes: [0], threshold: 0}]";
	assert_int_equal(n_replayed(13, votes, "attacks.0.factor: [1.0001, 1.0002]"), 13);
	assert_int_equal(n_replayed(13, votes, "attacks.0.factor: [1.0001, 9]"), 0);
}
