/* The sizes of blocks and the times between them, as deployed networks set them. */
#include "study.h"

/* 20,000 requests arrive at once, and wait for at most a few blocks. */
TEST(blocks_have_more_than_4096_transactions)
{
	static const char *const protocols[] = {
		"tendermint", "qbft", "hotstuff", "chained-hotstuff", "jolteon", "monadbft", "streamlet"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: {kind: %s, batch: 30000}\nnetwork: {latency: 10 ms}\nstop: {items: 20000}\n"
			"workload: {kind: requests, outstanding: 20000}\n",
			protocols[i]);
		assert_run(outcome, "completed", "decided = 20000, instances <= 4");
	}
}

#define BUSY "network: {latency: 10 ms}\nworkload: {kind: requests, arrivals: {kind: regular, rate: 20 /s}}\n"

static struct outcome *run_pauses(const char *pauses, const char *timeout)
{
	return run_text("validators: 4\nstop: {time: 60 s}\n" BUSY
					"protocol: {kind: tendermint, commit_delay: %s, timeout_propose: %s}\n",
		pauses, timeout);
}

/* A height takes the pause and three delays, 30 ms. */
TEST(each_validator_has_its_own_pause)
{
	assert_run(run_pauses("1 s", "5 s"), "completed", "instances = 58.5 +- 1");
	assert_run(run_pauses("[1 s, 1 s, 1 s, 1 s]", "5 s"), "completed", "instances = 58.5 +- 1");
	/* A quorum needs one of the two slow validators. */
	assert_run(run_pauses("[1 s, 3 s, 1 s, 3 s]", "5 s"), "completed", "instances = 20.5 +- 1, leader_changes = 0");
	/* The others wait for a single slow validator only when it proposes: four heights take 6.12 s. */
	assert_run(run_pauses("[1 s, 1 s, 1 s, 3 s]", "5 s"), "completed", "instances = 39.5 +- 1, leader_changes = 0");
	/* With a short timeout it loses each of its turns. */
	assert_run(
		run_pauses("[1 s, 1 s, 1 s, 3 s]", "200 ms"), "completed", "instances = 52 +- 1, leader_changes = 13 +- 1");
	assert_run(
		run_pauses("{kind: lognormal, sigma: 0.3, median: 1 s}", "5 s"), "completed", "instances > 40, instances < 57");
	assert_null(study_try("validators: 4\n" BUSY "protocol: {kind: tendermint, commit_delay: [1 s, 2 s]}\n"));
}

/* Blocks with requests come after block_period, and empty ones after empty_period. */
TEST(qbft_waits_longer_for_empty_blocks)
{
#define PERIODS \
	"validators: 7\nnetwork: {latency: 10 ms}\nstop: {time: 61 s}\n" \
	"protocol: {kind: qbft, block_period: 2 s, empty_period: %s}\n" \
	"workload: {kind: requests, arrivals: {kind: regular, rate: %s /s}}\n"
	assert_run(run_text(PERIODS, "10 s", "20"), "completed", "instances = 31, leader_changes = 0");
	assert_run(run_text(PERIODS, "10 s", "0.001"), "completed", "instances = 6, leader_changes = 0");
	assert_null(study_try(PERIODS, "1 s", "20"));
}

static struct outcome *run_paced(const char *pace, const char *faults)
{
	return run_text("validators: 7\nstop: {time: 60 s}\n" BUSY
					"protocol: {kind: monadbft, vote_pace: %s}\nfaults: [%s]\n",
		pace, faults);
}

TEST(votes_set_the_pace_of_monadbft)
{
	assert_run(run_paced("300 ms", ""), "completed", "instances = 199 +- 2, views_given_up = 0");
	/* A pace above the view timeout of 1 s costs no view, and no message is repeated. */
	struct outcome *plain = run_paced("3 s", ""),
				   *lossy = run_paced("3 s", "{kind: loss, probability: 1, from: 59.9999 s}");
	assert_kpis(plain, "instances = 19 +- 1, views_given_up = 0");
	assert_true(kpi(plain, "messages") == kpi(lossy, "messages"));
	outcome_close(plain);
	outcome_close(lossy);
	/* Five validators remain, of which one restarts while its vote waits. */
	assert_run(run_paced("300 ms",
				   "{kind: crash, nodes: [5, 6], from: 30 s}, {kind: crash, nodes: [0], from: 40.1 s, until: 40.15 s}"),
		"completed", "instances > 115, safety_violations = 0, outage_max_s < 6");
}

/* Each block goes to the three other validators, and in Gasper each validator also sends one vote to them in an epoch of
 * four slots. The run is so short that a large part of the chain is not final. */
TEST(blocks_that_are_not_final_count_as_instances)
{
#define SHORT_CHAIN "validators: 4\nprotocol: %s\nworkload: {kind: requests, arrivals: 1 /min}\nstop: {time: 250 s}\n"
	assert_run(run_text(SHORT_CHAIN, "{kind: authority, interval: 12 s}"), "completed", "messages_per_instance = 3");
	assert_run(run_text(SHORT_CHAIN, "{kind: gasper, slots: 4}"), "completed", "messages_per_instance = 6 +- .2");
}
