/* Raft's default of `window` where processors and cards cost something (protocols/pace.h): no fixed window and no
 * batch_delay is much better, and where nothing costs anything it is none of the run's business. */
#include "study.h"

static const char *const busy[] = {
	/* Raft's leader is busy with appends and answers. */
	"validators: 9\nprotocol: raft\nnetwork: {latency: {kind: uniform, min: 3 ms, max: 9 ms}}\n"
	"node: {send: 40 us, receive: 40 us, sign: 150 us, verify: 150 us}\nstop: {items: 400}\n"
	"workload: {kind: requests, clients: 9, arrivals: {kind: poisson, rate: 900 /s}}\n",
	/* The leader is idle, and a quorum's processors are not. */
	"validators: 5\nprotocol: raft\nnetwork: {latency: {kind: uniform, min: 3 ms, max: 9 ms}}\n"
	"node: {send: 5 us, receive: 15 us, sign: 40 us, verify: 80 us}\nstop: {items: 300}\n"
	"workload: {kind: requests, clients: 9, arrivals: {kind: poisson, rate: 900 /s}}\n"
	"faults: [{kind: slow-node, nodes: [1, 2, 4], factor: 12}]\n",
};

TEST(auto_is_near_the_best)
{
	for (size_t i = 0; i < sizeof(busy) / sizeof(busy[0]); i++) {
		/* Point 1 is what was the default before: as many as fit, at once. */
		struct study *study = study_open("seed: 3\n%szip: {protocol.window: [auto, 200, 1, 2, 4, 8, 16, "
										 "64, 200, 200, 200, 200], protocol.batch_delay: [0 s, 0 s, 0 s, 0 s, 0 s, "
										 "0 s, 0 s, 0 s, 1 ms, 3 ms, 10 ms, 30 ms]}\n",
			busy[i]);
		double latency[12], best = 1e9;
		for (size_t point = 0; point < study->n_points; point++) {
			struct outcome *outcome = study_run(study, point, 0);
			assert_verdict(outcome, "completed");
			latency[point] = kpi(outcome, "latency_mean_s");
			best = point > 0 && latency[point] < best ? latency[point] : best;
			outcome_destroy(outcome);
		}
		if (latency[0] > 1.3 * best || latency[1] < 1.5 * best) {
			fail_msg(
				"scenario %zu: auto %g s, at once %g s, the best of the others %g s", i, latency[0], latency[1], best);
		}
		study_close(study);
	}
}

/* Not one event is another where processors and cards are free. */
TEST(nothing_changes_where_nothing_costs)
{
	struct study *study = study_open(
		"validators: 7\nstop: {items: 200}\nnetwork: {latency: {kind: uniform, min: 3 ms, max: 9 ms}}\n"
		"protocol: raft\nworkload: {kind: requests, clients: 9, arrivals: {kind: poisson, rate: 900 /s}}\n"
		"sweep: {protocol.window: [auto, 256]}\n");
	struct outcome *chosen = study_run(study, 0, 0), *fixed = study_run(study, 1, 0);
	assert_string_equal(chosen->summary.digest, fixed->summary.digest);
	outcome_destroy(chosen);
	outcome_destroy(fixed);
	study_close(study);
}

/* Besu makes a block every two seconds, with requests or without. */
TEST(qbft_has_a_block_period)
{
#define BLOCKS \
	"validators: 4\nnetwork: {latency: 5 ms}\nstop: {time: 100 s}\n" \
	"workload: {kind: requests, arrivals: {kind: regular, rate: %s /s}}\n" \
	"protocol: {kind: qbft, block_period: 2 s%s}\n"
	assert_run(run_text(BLOCKS, "10", ""), "completed", "instances = 50, latency_max_s < 2.1");
	assert_run(run_text(BLOCKS, "0.1", ""), "completed", "instances = 9, latency_max_s < 0.1");
	assert_run(run_text(BLOCKS, "0.1", ", empty_period: 2 s"), "completed", "instances > 46, latency_max_s < 2.1");
	assert_run(run_text(BLOCKS, "0.1", ", empty_period: 10 s"), "completed", "instances > 9, instances < 20");
}
