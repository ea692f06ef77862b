/* Splitting finds the probabilities that can be worked out: of a queue that overflows, and of messages that are lost
 * again and again. */
#include "study.h"

#include <math.h>
#include <string.h>

#define REPLICATIONS 10
#define ITEMS 300

/* One miner finds a block of one request after Exp(1) s, and a request comes every Exp(1/rate) s: a birth and death
 * chain. The probability that of so many requests more than `most` ever wait, by recursion over arrivals. */
static double overflows(double rate, unsigned most)
{
	double up = rate / (rate + 1), later[64] = {0}, now[64] = {0};
	for (unsigned i = ITEMS; i-- > 0;) {
		for (unsigned n = 0; n <= most; n++) {
			double next = n == most ? 1 : later[n + 1];
			now[n] = n == 0 ? next : up * next + (1 - up) * now[n - 1];
		}
		memcpy(later, now, sizeof(now));
	}
	return now[0];
}

static struct estimate estimated(const char *scenario, double *runs)
{
	double samples[REPLICATIONS];
	struct study *study = study_open("%s", scenario);
	*runs = 0;
	for (size_t i = 0; i < REPLICATIONS; i++) {
		struct outcome *outcome = study_run(study, 0, i);
		assert_verdict(outcome, "completed");
		samples[i] = kpi(outcome, "rare_probability");
		*runs += kpi(outcome, "rare_runs");
		assert_true(kpi(outcome, "rare_reached") == 1 || samples[i] < 1);
		outcome_destroy(outcome);
	}
	study_close(study);
	return estimate(samples, REPLICATIONS);
}

#define QUEUE \
	"seed: 5\nreplications: 10\nvalidators: 1\nstop: {items: 300}\n" \
	"protocol: {kind: nakamoto, interval: 1 s, confirmations: 1, batch: 1}\n" \
	"network: {latency: {kind: constant, value: 0 ms}}\n" \
	"workload: {kind: requests, clients: 1, arrivals: {kind: poisson, rate: %g /s}}\n" \
	"rare: {event: waiting > %u, runs: %u, levels: %s}\n"

/* 1e-2 by counting; 1e-3, 1e-6 and 1e-9 by splitting alone, by 10,000 runs at most. */
TEST(a_queue_overflows)
{
	static const struct {
		double rate;
		unsigned most, runs;
		const char *levels;
		double least, below;
	} rows[] = {
		{.3, 7, 300, "off", 1e-2, 1e-1},
		{.3, 10, 50, "auto", 1e-4, 1e-2},
		{.3, 15, 50, "auto", 1e-7, 1e-5},
		{.3, 21, 50, "auto", 1e-10, 1e-8},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char text[1000];
		double exact = overflows(rows[i].rate, rows[i].most), runs;
		assert_true(exact > rows[i].least && exact < rows[i].below);
		snprintf(text, sizeof(text), QUEUE, rows[i].rate, rows[i].most, rows[i].runs, rows[i].levels);
		struct estimate found = estimated(text, &runs);
		/* Few estimates with a long tail above: where that is missing their own error is too small. */
		double least = exact * sqrt(-log(exact) / (REPLICATIONS * rows[i].runs));
		assert_near(found.mean, exact, 3 * fmax(found.error, least));
		assert_true(found.error < .5 * exact);
		assert_true(runs <= 10000);
	}
}

/* A request or its answer is lost with 1 - .9^2 = .19; the client asks again after 1, 2, 4, 8, 8 … s. */
TEST(lost_again_and_again)
{
	double runs;
	struct estimate found = estimated("seed: 2\nreplications: 10\nvalidators: 1\nprotocol: raft\nstop: {items: 1}\n"
									  "network: {latency: {kind: constant, value: 10 ms}, loss: 0.1}\n"
									  "workload: {kind: requests, clients: 1, client_timeout: 1 s}\n"
									  "liveness_bound: 10000 s\nrare: {event: latency > 35 s, runs: 50}\n",
		&runs);
	assert_near(found.mean, pow(.19, 7), 3 * found.error);
	assert_true(found.error < .5 * pow(.19, 7));
}

/* What can't happen has probability 0, and the way there is not gone. */
TEST(never)
{
	assert_run(run_text("validators: 4\nprotocol: pbft\nstop: {items: 3}\n"
						"network: {latency: {kind: constant, value: 10 ms}}\n"
						"workload: requests\nrare: {event: latency > 100 ms, runs: 10}\n"),
		"", "rare_probability = 0, rare_reached = .5" /* 50 ms */);
}
