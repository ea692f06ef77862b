/* `workload.bundle`: runs with bundles are compared with runs that simulate each request. Delays are 10 ms. */
#include "study.h"

#include "lab/bottleneck.h"
#include "scenarios/bundles.h"

#include <math.h>

#define LOAD \
	"validators: 4\nstop: {time: 2 s}\nwarmup: 1 s\n" \
	"workload: {kind: requests, clients: 4, size: 500 B, client_timeout: off, bundle: %d, " \
	"arrivals: {kind: regular, rate: %d /s}}\n%s"

static void assert_agree(int rate, const char *keys, const char *const *names, double share)
{
	struct outcome *single = run_text(LOAD, 1, rate, keys), *bundled = run_text(LOAD, 10, rate, keys);
	for (; *names != NULL; names++) {
		const double wanted = kpi(single, *names), got = kpi(bundled, *names);
		if (!(wanted > 0 && fabs(got / wanted - 1) <= share)) {
			fail_msg("%s is %g instead of %g:\n%s", *names, got, wanted, keys);
		}
	}
	assert_true(kpi(bundled, "events") < kpi(single, "events"));
	outcome_close(single);
	outcome_close(bundled);
}

/* Each limit allows about half of the load. */
TEST(each_limit_gives_the_same_capacity)
{
	static const char *const limits[] = {
		"protocol: {kind: jolteon, batch: 40}\n",
		"protocol: {kind: simplex, batch: 40}\n",
		"protocol: jolteon\ncosts: {block_gas: 1170000}\n",
		"protocol: jolteon\nnode: {execute: 500 us}\n",
		"protocol: {kind: raft, window: 1, batch: 40}\nnetwork: {bandwidth: 50 Mbit/s}\n",
		"protocol: {kind: jolteon, batch: 1}\nmempool: {kind: batches, size: 21600 B}\n",
	};
	for (size_t i = 0; i < sizeof(limits) / sizeof(*limits); i++) {
		assert_agree(4000, limits[i], (const char *[]){"steady_throughput_per_s", "offered_per_s", "items", NULL}, .03);
	}
}

TEST(each_request_pays_its_costs)
{
	static const char *const costs[] = {
		"protocol: jolteon\nnode: {receive: 20 us}\n",
		"protocol: jolteon\nnode: {send: 20 us}\n",
		"protocol: jolteon\nnode: {sign: 20 us, verify: 40 us}\n",
		"protocol: jolteon\nnode: {sign: 20 us, verify: 40 us, cores: 4}\n",
		"protocol: jolteon\nnode: {receive: 50 us}\nmempool: {kind: batches, delay: 100 ms}\n",
	};
	for (size_t i = 0; i < sizeof(costs) / sizeof(*costs); i++) {
		assert_agree(4000, costs[i],
			(const char *[]){"cpu_per_item_s", "client_messages", "bytes_per_item", "latency_mean_s", NULL}, .06);
	}
}

/* The leader handles its waiting messages before it proposes, and so must know how long that takes. */
TEST(a_busy_leader_waits_for_all_requests_of_waiting_bundles)
{
	assert_agree(4000, "protocol: pbft\nnode: {receive: 20 us, send: 180 us}\n",
		(const char *[]){"instances", "latency_mean_s", NULL}, .1);
}

/* Without its wait for the rest of a burst, the leader would propose a quarter more often. */
TEST(a_leader_recognizes_bursts_by_real_requests)
{
	assert_agree(84000, "protocol: raft\nnode: {like: server}\n", (const char *[]){"instances", NULL}, .1);
}

/* Each of 120 requests is sent once. With three duplicates, each gets four replies, so 600 messages are duplicated. */
TEST(the_network_counts_each_message_of_a_bundle)
{
	static const char *const cases[][3] = {
		{"{kind: loss, probability: 1, among: all}", "stalled", "messages_lost = 120"},
		{"{kind: rule, action: drop, to_nodes: [0]}", "stalled", "messages_lost = 120"},
		{"{kind: corrupt, probability: 1, among: all}", "stalled", "messages_corrupted = 120"},
		{"{kind: duplicate, probability: 1, copies: 3, among: all}", "completed", "messages_duplicated = 1800"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		assert_run(run_text("validators: 1\nprotocol: central\nstop: {items: 120}\nfaults: [%s]\n"
							"workload: {kind: requests, bundle: 8, client_timeout: off, arrivals: 1000 /s}\n",
					   cases[i][0]),
			cases[i][1], cases[i][2]);
	}
}

/* The count of 500 bundles has a standard deviation of sqrt(500 / 40) bundles, as that of their requests has. */
TEST(random_arrivals_keep_their_rate_and_spread)
{
	assert_run(run_text("validators: 1\nprotocol: central\nstop: {time: 1 s}\n"
						"workload: {kind: requests, bundle: 40, arrivals: {kind: poisson, rate: 20000 /s}}\n"),
		"completed", "items = 20000 +- 500");
}

TEST(limits_and_closed_loops_count_real_requests)
{
	assert_run(run_text("validators: 4\nprotocol: {kind: pbft, window: 200}\nstop: {items: 200}\n"
						"workload: {kind: requests, bundle: 10, outstanding: 20, queue: 100}\n"),
		"completed", "decided = 200, throughput_per_s = 400 +- 1e-6");
}

TEST(batches_of_few_bundles_are_noticed)
{
	for (int rate = 400; rate <= 4000; rate *= 10) {
		struct outcome *outcome = run_text(LOAD, 10, rate, "protocol: pbft\nmempool: {kind: batches, delay: 50 ms}\n");
		assert_true(
			run_has_coarse_bundles(scenario_point(outcome->study->file, 0), &outcome->summary) == (rate == 400));
		outcome_close(outcome);
	}
}

/* A request takes 1 us. Each of 100 validators adds 0.1 us if it answers, and otherwise 0.01 us. */
TEST(the_estimate_of_processor_time_counts_requests_and_answers)
{
	static const struct {
		const char *keys;
		double wanted_s;
	} cases[] = {
		{"stop: {time: 100 s}", 100000 * 11e-6},
		{"stop: {time: 100 s}\nreplications: 3", 300000 * 11e-6},
		{"stop: {time: 100 s, arrivals: 20 s}", 20000 * 11e-6},
		{"stop: {time: 100 s, items: 500}", 500 * 11e-6},
		{"stop: {time: 100 s}\nreplies: proposer", 100000 * 2e-6},
		{"stop: {time: 100 s}\nmempool: batches", 100000 * 2e-6},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct study *study = study_open("validators: 100\nprotocol: jolteon\n"
										 "workload: {kind: requests, arrivals: {kind: regular, rate: 1000 /s}}\n%s\n",
			cases[i].keys);
		assert_near(requests_processor_s(scenario_point(study->file, 0)), cases[i].wanted_s, 1e-9);
		study_close(study);
	}
}
