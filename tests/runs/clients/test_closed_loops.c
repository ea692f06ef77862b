/* Clients that wait for each answer before they send the next request. */
#include "study.h"

/* Under protocols with slots, the requests of one client meet all times of a slot, as those of independent clients do. */
TEST(meet_all_times_of_a_slot)
{
	static const char *const protocols[] = {"{kind: streamlet, delta: 300 ms}", "{kind: authority, interval: 4 s}",
		"{kind: gasper, interval: 3 s, slots: 8}", "{kind: gasper, interval: 3 s, confirmations: 2}"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		double mean_s[2];
		for (int k = 0; k < 2; k++) {
			struct outcome *outcome = run_text(
				"validators: 5\nprotocol: %s\nnetwork: {latency: 30 ms}\nstop: {items: 1000}\nworkload: {kind: requests%s}\n",
				protocols[i], k == 0 ? "" : ", arrivals: {kind: poisson, rate: 0.1 /s}");
			assert_verdict(outcome, "completed");
			mean_s[k] = kpi(outcome, "latency_mean_s");
			outcome_close(outcome);
		}
		assert_near(mean_s[0], mean_s[1], 0.03 * mean_s[1]);
	}
}

/* Under other protocols, the next request follows the answer at once. */
TEST(do_not_pause_without_slots)
{
	static const char *const protocols[] = {
		"bullshark", "{kind: pbft, batch_delay: 70 ms}", "hotstuff", "{kind: tendermint, commit_delay: 700 ms}"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: %s\nnetwork: {latency: 30 ms}\nstop: {items: 50}\nworkload: requests\n",
			protocols[i]);
		assert_near(kpi(outcome, "throughput_per_s") * kpi(outcome, "latency_mean_s"), 1, 1e-6);
		outcome_close(outcome);
	}
}
