/* An overloaded Raft keeps its leader, and commits as much as the leader's link can carry. */
#include "study.h"

#include "sim/random.h"

#include <math.h>

struct overload {
	unsigned n_validators;
	double mbit_per_s, size_bytes, delay_ms;
	double load; /* arrivals, as a multiple of the capacity */
	double seconds;
	char protocol[160];
};

/* The leader sends each request to every follower. Each copy has a header of 64 bytes. */
static double capacity_per_s(const struct overload *overload)
{
	return overload->mbit_per_s * 1e6 / 8 / (overload->size_bytes + 64) / (overload->n_validators - 1);
}

/* The leader receives each request once, so its inbound link carries n - 1 times the capacity. Beyond this load, the followers'
 * answers queue behind requests, and are slowed down in the same proportion. */
static double expected_per_s(const struct overload *overload)
{
	return capacity_per_s(overload) * fmin(1, (overload->n_validators - 1) / overload->load);
}

static void check_overload(const struct overload *overload)
{
	char text[512];
	snprintf(text, sizeof(text),
		"validators: %u\nprotocol: %s\nnetwork: {latency: %.0f ms, bandwidth: %.0f Mbit/s}\n"
		"workload: {kind: requests, size: %.0f B, arrivals: {kind: regular, rate: %f /s}}\nstop: {time: %f s}\n",
		overload->n_validators, overload->protocol, overload->delay_ms, overload->mbit_per_s, overload->size_bytes,
		overload->load * capacity_per_s(overload), overload->seconds);
	struct outcome *outcome = run_text("%s", text);
	const double fraction = kpi(outcome, "throughput_per_s") / expected_per_s(overload);
	const double n_changes = kpi(outcome, "leader_changes");
	outcome_close(outcome);
	if (n_changes != 0 || fraction < .85 || fraction > 1.1) {
		fail_msg("%g leader changes, and %.2f times the expected throughput:\n%s", n_changes, fraction, text);
	}
}

TEST(drawn_overloads_with_explicit_timers)
{
	struct random_stream stream = random_stream_make(1, RANDOM_ARRIVALS, 0);
	for (int i = 0; i < 30; i++) {
		struct overload overload = {0};
		overload.n_validators = 3 + 2 * (unsigned)random_below(&stream, 3);
		overload.mbit_per_s = round(random_uniform(&stream, 5, 50));
		overload.delay_ms = round(random_uniform(&stream, 1, 20));
		overload.load = random_uniform(&stream, 1.2, 3);
		const double timeout_s = random_uniform(&stream, .3, 2);
		/* The copies of one request occupy the link for 1 to 20 % of the timeout. */
		const double request_s = timeout_s * random_uniform(&stream, .01, .2);
		overload.size_bytes = fmin(1e6, round(request_s * overload.mbit_per_s * 1e6 / 8 / (overload.n_validators - 1)));
		overload.seconds = 60 * timeout_s;
		snprintf(overload.protocol, sizeof(overload.protocol),
			"{kind: raft, heartbeat: %.3f s, election_timeout: [%.3f s, %.3f s]}", timeout_s / 10, timeout_s,
			2 * timeout_s);
		check_overload(&overload);
	}
}

/* The automatic timeout allows for batches of 4 MiB, but a full batch of these requests has 100 MB. */
TEST(large_requests_with_automatic_timers)
{
	check_overload(&(struct overload){.n_validators = 5,
		.mbit_per_s = 200,
		.size_bytes = 250000,
		.delay_ms = 5,
		.load = 3,
		.seconds = 240,
		.protocol = "raft"});
}

/* The followers have lost nothing, so the leader must not spend its link on sending their entries again. */
TEST(answers_behind_requests_are_not_taken_for_losses)
{
	check_overload(&(struct overload){.n_validators = 3,
		.mbit_per_s = 20,
		.size_bytes = 2000,
		.delay_ms = 10,
		.load = 3,
		.seconds = 100,
		.protocol = "raft"});
}

/* The first requests of the clients fill the leader's inbound link for 1.6 s, which is longer than the timeout. */
TEST(a_leader_waits_for_answers_behind_a_burst)
{
	struct outcome *outcome = run_text(
		"validators: 5\nprotocol: {kind: raft, heartbeat: 50 ms, election_timeout: [500 ms, 1 s]}\n"
		"network: {latency: 10 ms, bandwidth: 20 Mbit/s}\n"
		"workload: {kind: requests, size: 10 kB, clients: 4, outstanding: 100}\nstop: {time: 60 s}\n");
	const struct overload link = {.n_validators = 5, .mbit_per_s = 20, .size_bytes = 10000};
	assert_true(kpi(outcome, "leader_changes") == 0);
	assert_true(kpi(outcome, "throughput_per_s") > .9 * capacity_per_s(&link));
	assert_true(kpi(outcome, "throughput_per_s") < 1.02 * capacity_per_s(&link)); /* no follower is left behind */
	outcome_close(outcome);
}

/* One entry of 50 ms for each round trip would carry fewer than the 200 requests per second that arrive. */
TEST(a_window_of_one_carries_two_thirds_of_the_link)
{
	struct outcome *outcome = run_text(
		"validators: 3\nprotocol: {kind: raft, window: 1, heartbeat: 20 ms, election_timeout: [200 ms, 400 ms]}\n"
		"network: {latency: 30 ms, bandwidth: 10 Mbit/s}\n"
		"workload: {kind: requests, size: 2 kB, arrivals: {kind: regular, rate: 200 /s}}\nstop: {time: 30 s}\n");
	assert_true(kpi(outcome, "leader_changes") == 0);
	assert_true(kpi(outcome, "latency_max_s") < .5);
	outcome_close(outcome);
}

/* The only other live server acknowledges each entry after a round trip of 20 + 20 + 300 ms, which is six heartbeats. With the
 * client's two delays, a request takes 380 ms, however large it is. */
TEST(a_slow_follower_is_not_taken_for_a_lost_one)
{
	assert_run(run_text("validators: 3\nprotocol: {kind: raft, heartbeat: 50 ms, election_timeout: [800 ms, 1600 ms]}\n"
						"network: {latency: 20 ms}\nstop: {time: 30 s}\nwarmup: 3 s\n"
						"workload: {kind: requests, size: 10 kB, arrivals: {kind: regular, rate: 80 /s}}\nfaults:\n"
						"  - {kind: crash, nodes: [2], from: 1 s}\n"
						"  - {kind: slow-link, from_nodes: [1], to_nodes: [0], from: 1 s, delay: 300 ms}\n"),
		"completed", "leader_changes = 0, throughput_per_s = 80 +- 2, latency_mean_s = .4 +- .04");
}
