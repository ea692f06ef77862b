/* Predictions that arrive at the same instant: which of them count does not depend on their validators' numbers. */
#include "study.h"

#include <math.h>

#define N 7

/* By validator: a column of its row in /validators, summed over replications. */
static void sum_up(const struct study *study, const char *column, bool whole, double sums[N])
{
	for (uint32_t i = 0; i < N; i++) {
		sums[i] = 0;
	}
	for (size_t r = 0; r < study->n_replications; r++) {
		struct outcome *outcome = study_run(study, 0, r);
		assert_verdict(outcome, "completed");
		for (uint32_t i = 0; i < N; i++) {
			sums[i] += whole ? (double)int_at(outcome, TABLE_VALIDATORS, i, column)
							 : real_at(outcome, TABLE_VALIDATORS, i, column);
		}
		outcome_destroy(outcome);
	}
}

/* Five of seven predictions close an item. The leader's own arrives first, so that leaders rotate here. */
TEST(all_are_heard)
{
	static const struct {
		const char *workload;
		int n_items;
		const char *protocol; /* NULL: tendermint */
	} runs[] = {
		{"{kind: vector, quorum: 5, dims: 3}", 400},
		{"{kind: dimweight, quorum: 5, disputes: on}", 400},
		{"{kind: uptime, quorum: 5, interval: 1 s, websites: 4, profiles: [good], wrong_status: 0}", 400},
		{"{kind: uptime, quorum: 5, interval: 1 s, websites: 4, batch: 4, profiles: [good], wrong_status: 0}", 800},
		{"{kind: vector, quorum: 5, dims: 3}", 400, "mysticeti"},
		{"{kind: vector, quorum: 5, dims: 3}", 400, "bullshark"},
	};
	for (size_t k = 0; k < sizeof(runs) / sizeof(*runs); k++) {
		double accepted[N];
		struct study *study = study_open("validators: 7\nprotocol: %s\nworkload: %s\nstop: {items: %d}\n"
										 "scorer: none\nrecord: [validators]\n",
			runs[k].protocol == NULL ? "tendermint" : runs[k].protocol, runs[k].workload, runs[k].n_items);
		sum_up(study, "accepted", true, accepted);
		for (uint32_t i = 0; i < N; i++) {
			double share = accepted[i] / runs[k].n_items;
			if (fabs(share - 5. / 7) > .12) {
				fail_msg("%s: %g of the predictions of validator %u count", runs[k].workload, share, i);
			}
		}
		study_close(study);
	}
}

/* In training all are paid alike, and in the market of jobs all workers get work. */
TEST(all_are_paid)
{
	static const char *const workloads[] = {
		"{kind: fltrain, store: {bandwidth: 2 Mbit/s}}\nstop: {items: 60}\nrewards: proportional\nreplications: 16",
		"{kind: jobs, workers: 7, capable: 3, speed: 0, concentration: 1e6, market: assign}\nstop: {items: 100}\nreplications: 30",
		"{kind: jobs, workers: 7, capable: 3, speed: 0, concentration: 1e6, market: claim}\nstop: {items: 100}\nreplications: 30",
	};
	for (size_t k = 0; k < 3; k++) {
		double paid[N], sum = 0;
		struct study *study = study_open("validators: 7\nprotocol: jolteon\nworkload: %s\n"
										 "record: [validators]\n",
			workloads[k]);
		sum_up(study, "reward", false, paid);
		for (uint32_t i = 0; i < N; i++) {
			sum += paid[i];
		}
		for (uint32_t i = 0; i < N; i++) {
			if (fabs(paid[i] * N / sum - 1) > (k == 0 ? .05 : .17)) {
				fail_msg("%s: validator %u earns %g of an equal share", workloads[k], i, paid[i] * N / sum);
			}
		}
		study_close(study);
	}
}

/* A KPI's mean over 30 runs of each of two scenarios is the same. */
static void same_harm(const char *name, const char *const nodes[2], const char *scenario)
{
	struct estimate means[2];
	for (size_t k = 0; k < 2; k++) {
		double samples[30];
		struct study *study = study_open("validators: 7\nreplications: 30\n%s, nodes: %s}]\n", scenario, nodes[k]);
		for (size_t r = 0; r < 30; r++) {
			struct outcome *outcome = study_run(study, 0, r);
			samples[r] = kpi(outcome, name);
			outcome_destroy(outcome);
		}
		means[k] = estimate(samples, 30);
		study_close(study);
	}
	assert_near(means[0].mean, means[1].mean, 4 * hypot(means[0].error, means[1].error));
}

/* Attackers do the same harm wherever they are: two that lie about points, and one that withholds gradients while the
 * store has little bandwidth. */
TEST(liars_are_alike)
{
	same_harm("mae", (const char *const[]){"[0, 1]", "[5, 6]"},
		"protocol: chained-hotstuff\nstop: {items: 60}\nworkload: {kind: vector, dims: 3}\nscorer: none\n"
		"aggregator: mean\nattacks: [{kind: sign-flip");
	same_harm("gradients_withheld", (const char *const[]){"[0]", "[4]"},
		"protocol: tendermint\nstop: {items: 10}\nworkload: {kind: fltrain, quorum: n, data: synthetic, rows: 100,\n"
		"  store: {bandwidth: 1 Mbit/s}}\nattacks: [{kind: hold-back, given_to: 3");
}

/* A Gaussian process uses 20 of the 100 rows that four validators have in common. The one that flips its labels does
 * harm wherever it is. */
TEST(poisoners_are_alike)
{
	for (uint32_t node = 0; node < 4; node++) {
		struct study *study = study_open("validators: 4\nprotocol: raft\nstop: {items: 50}\nworkload: dimweight\n"
										 "predictor: {kind: gp, train: 100, points: 20, shards: shared}\n"
										 "attacks: [{kind: label-flip, nodes: [%u]}]\nreplications: 4\n",
			node);
		double mae = 0;
		for (size_t r = 0; r < 4; r++) {
			struct outcome *outcome = study_run(study, 0, r);
			mae += kpi(outcome, "mae") / 4;
			outcome_destroy(outcome);
		}
		if (!(mae > .2 && mae < 1)) {
			fail_msg("with poisoner %u the mean error is %g kg", node, mae);
		}
		study_close(study);
	}
}
