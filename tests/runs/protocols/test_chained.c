/* The chained protocols in whole runs: what one bad leader costs, what a chain of three needs, how fast they are. */
#include "prose.h"
#include "study.h"

#include <stdio.h>

static struct outcome *with_faults(const char *protocol, unsigned n, const char *faults)
{
	return run_text(
		"seed: 1\nstop: {items: 40}\nvalidators: %u\nprotocol: %s\nliveness_bound: 200 s\n"
		"network: {latency: {kind: constant, value: 10 ms}}\nworkload: {kind: requests, clients: 4, outstanding: 4}\n%s",
		n, protocol, faults);
}

/* Three certified blocks of views in a row need four leaders in a row who do their part: with one of four down there
 * never are. Two in a row need three. */
TEST(one_is_down)
{
	static const struct {
		const char *protocol;
		unsigned n;
		const char *verdict;
	} cases[] = {
		{"chained-hotstuff", 4, "stalled"},
		{"chained-hotstuff", 5, "completed"},
		{"chained-hotstuff", 7, "completed"},
		{"{kind: chained-hotstuff, leader: stable}", 4, "completed"},
		{"hotstuff", 4, "completed"},
		{"jolteon", 4, "completed"},
		{"monadbft", 4, "completed"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		for (unsigned down = 0; down < cases[i].n; down++) {
			char faults[64];
			snprintf(faults, sizeof(faults), "faults: [{kind: crash, nodes: [%u]}]\n", down);
			struct outcome *outcome = with_faults(cases[i].protocol, cases[i].n, faults);
			assert_verdict(outcome, cases[i].verdict);
			assert_true(kpi(outcome, "decided") == (cases[i].verdict[0] == 's' ? 0 : 40));
			outcome_close(outcome);
		}
	}
}

/* A block of 400 every two delays: 20,000 a second. 8 delays from the proposal to the answer. (Yin et al., 6.2, measure
 * 19.17 k/s and 84.2 ms at these settings.) */
TEST(saturated)
{
	assert_run(run_text("validators: 4\nprotocol: {kind: chained-hotstuff, batch: 400}\n"
						"stop: {items: 400000}\nnetwork: {latency: {kind: constant, value: 10 ms}}\n"
						"workload: {kind: requests, clients: 10, outstanding: 400}\n"),
		"completed", "throughput_per_s = 20000 +- 200, commit_mean_s = .07 +- 1e-12");
}

/* The leader's card is what limits it: a block goes to n - 1 others. */
TEST(thin_card)
{
	double rates[2];
	for (unsigned i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			"validators: %u\nprotocol: {kind: chained-hotstuff, leader: stable, batch: 2000}\n"
			"stop: {time: 3 s}\nnetwork: {bandwidth: 10 Gbit/s, latency: {kind: constant, value: 10 us}}\n"
			"workload: {kind: requests, clients: 10, outstanding: 2000, size: 1 KiB}\n",
			i == 0 ? 16 : 31);
		assert_verdict(outcome, "completed");
		rates[i] = kpi(outcome, "throughput_per_s");
		outcome_close(outcome);
	}
	assert_near(rates[0] / rates[1], 2, .1);
}

/* Request known to all at once, the first leader silent: a timeout, and eight delays from there. */
TEST(silent_first_leader)
{
	struct outcome *outcome = run_text(
		"seed: 1\nstop: {items: 1}\nvalidators: 4\n"
		"protocol: {kind: hotstuff, view_timeout: 1 s}\nnetwork: {latency: {kind: constant, value: 10 ms}}\n"
		"workload: requests\nattacks: [{kind: silent, nodes: [0]}]\n");
	assert_verdict(outcome, "completed");
	assert_near(kpi(outcome, "latency_mean_s"), .01 + 1 + .08 + .01, 1e-12);
	outcome_close(outcome);
}

/* The first eight leaders are silent. Timeouts double six times, and a short one until it is at
 * least the base timeout, 1 s. */
TEST(timeouts_stop_doubling)
{
	static const struct {
		const char *view_timeout;
		double timeouts_s;
	} cases[] = {{"1 s", 1 + 2 + 4 + 8 + 16 + 32 + 64 + 64}, {"10 ms", .01 * 255}};
	for (size_t i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(
			"stop: {items: 1}\nvalidators: 25\nprotocol: {kind: hotstuff, view_timeout: %s}\nnetwork: {latency: 1 ms}\n"
			"workload: requests\nattacks: [{kind: silent, nodes: [0, 1, 2, 3, 4, 5, 6, 7]}]\n",
			cases[i].view_timeout);
		assert_verdict(outcome, "completed");
		assert_near(kpi(outcome, "latency_mean_s"), cases[i].timeouts_s, .03);
		outcome_close(outcome);
	}
}

/* Each for itself: a clock that runs at a tenth of its pace is never in the view that the two others are in, and all
 * three are needed. Told by the others, it comes with them. */
TEST(naive_synchronizer)
{
	const char *const faults = "faults: [{kind: skew, nodes: [3], drift: -900000}, {kind: crash, nodes: [0]}]\n";
	assert_run(with_faults("{kind: hotstuff, synchronizer: naive}", 4, faults), "stalled", "");
	const char *const others[] = {"timeout", "certificate"};
	for (int i = 0; i < 2; i++) {
		char protocol[64];
		snprintf(protocol, sizeof(protocol), "{kind: hotstuff, synchronizer: %s}", others[i]);
		assert_run(with_faults(protocol, 4, faults), "completed", "");
	}
}

/* f + 1 of four run twice under one identity (Bano et al., Twins): in some run two chains are final. */
TEST(one_liar_too_many)
{
	static const struct {
		const char *protocol, *twins;
	} cases[] = {
		{"{kind: hotstuff, leader: stable}", "0, 1"},
		{"{kind: chained-hotstuff, leader: stable}", "0, 1"},
		{"jolteon", "0, 3"},
		{"monadbft", "0, 1"},
		{"tendermint", "0, 1"},
		{"qbft", "0, 1"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct study *study = study_open(
			"seed: 1\nreplications: 40\nstop: {items: 100}\nvalidators: 4\nprotocol: %s\n"
			"network: {latency: {kind: exponential, min: 1 ms, mean: 25 ms}}\n"
			"workload: {kind: requests, clients: 4, arrivals: {kind: poisson, rate: 100 /s}}\n"
			"attacks: [{kind: twins, nodes: [%s]}]\n",
			cases[i].protocol, cases[i].twins);
		bool unsafe = false;
		for (size_t r = 0; r < 40 && !unsafe; r++) {
			struct outcome *outcome = study_run(study, 0, r);
			unsafe = kpi(outcome, "safety_violations") > 0;
			outcome_destroy(outcome);
		}
		assert_true(unsafe);
		study_close(study);
	}
}

/* Jalalzai, Niu, Feng, "Fast-HotStuff", arXiv 2010.11454: a leader that goes on from an older certificate leaves out
 * the two blocks since, which HotStuff's lock does not cover. Where it must be the latest, its view is lost. */
TEST(forking_attack)
{
	static const struct {
		const char *protocol;
		double lost, given_up;
		unsigned until_ms; /* until its view is over, so that it does not repeat an honest proposal */
	} cases[] = {
		{"chained-hotstuff", 2, 0, 340}, {"hotstuff", 0, 1, 1200}, {"jolteon", 0, 1, 1200}, {"monadbft", 0, 1, 1200}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct outcome *outcome = run_text(
			"seed: 1\nstop: {time: 5 s}\nvalidators: 7\nprotocol: %s\n"
			"network: {latency: {kind: constant, value: 10 ms}}\n"
			"workload: {kind: requests, clients: 4, arrivals: {kind: poisson, rate: 500 /s}}\n"
			"attacks: [{kind: bend-certificate, nodes: [3], how: older, from: 200 ms, until: %u ms}]\n",
			cases[i].protocol, cases[i].until_ms);
		assert_verdict(outcome, "completed");
		assert_true(kpi(outcome, "blocks_lost") == cases[i].lost);
		assert_true(kpi(outcome, "views_given_up") == cases[i].given_up);
		outcome_close(outcome);
	}
}

/* One that stays in the lead and forks all the time has certificates all the time, and is left all the same. */
TEST(forks_for_ever)
{
	const char *const protocols[] = {"hotstuff", "chained-hotstuff", "jolteon"};
	for (int i = 0; i < 6; i++) {
		assert_run(
			run_text("seed: 1\nstop: {items: 20}\nvalidators: 7\nprotocol: {kind: %s, leader: stable}\n"
					 "network: {latency: {kind: constant, value: 10 ms}}\nworkload: {kind: requests, clients: 4}\n"
					 "attacks: [{kind: bend-certificate, nodes: [0], how: %s}]\n",
				protocols[i / 2], i % 2 == 0 ? "older" : "omit"),
			"completed", "views_given_up = 1");
	}
}

/* One of seven is down from 1 s on. Taking turns the lead comes to it every seventh view; drawn by reputation it is
 * left out as soon as it signs no more. */
TEST(by_reputation)
{
	double given_up[2] = {0};
	for (int i = 0; i < 2; i++) {
		struct study *study = study_open(
			"seed: 1\nstop: {items: 600}\nvalidators: 7\nreplications: 20\n"
			"protocol: {kind: jolteon, leader: %s}\nnetwork: {latency: {kind: uniform, min: 5 ms, max: 15 ms}}\n"
			"workload: {kind: requests, clients: 4, arrivals: {kind: poisson, rate: 100 /s}}\n"
			"faults: [{kind: crash, nodes: [3], from: 1 s}]\n",
			i == 0 ? "rotate" : "reputation");
		for (size_t k = 0; k < study->n_replications; k++) {
			struct outcome *outcome = study_run(study, 0, k);
			assert_verdict(outcome, "completed");
			given_up[i] += kpi(outcome, "views_given_up");
			outcome_destroy(outcome);
		}
		study_close(study);
	}
	assert_true(given_up[1] < given_up[0]);
}

/* Whoever leads is known by certificates, which may come in any order: all know the same in the end, and no view is
 * lost, however late messages are. */
TEST(elected_in_any_order)
{
	assert_run(
		run_text(
			"seed: 5\nstop: {items: 400}\nvalidators: 10\n"
			"protocol: {kind: jolteon, leader: reputation}\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 1.2}}\n"
			"workload: {kind: requests, clients: 4, arrivals: {kind: poisson, rate: 50 /s}}\n"),
		"completed", "views_given_up = 0");
}

/* Where nothing can be missed only the last final blocks are kept (CHAINED_KEEPS). A crash long after the end has all
 * kept, and nothing else changes. */
TEST(old_blocks_are_not_missed)
{
	const char *const protocols[] = {"chained-hotstuff", "jolteon", "{kind: jolteon, leader: reputation}", "monadbft"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		double latency[2], messages[2];
		for (int all = 0; all < 2; all++) {
			struct outcome *outcome = run_text(
				"seed: 4\nstop: {items: 300}\nvalidators: 7\nprotocol: %s\n"
				"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.5}}\n"
				"workload: {kind: requests, clients: 4, arrivals: {kind: poisson, rate: 80 /s}}\n%s",
				protocols[i], all ? "faults: [{kind: crash, nodes: [1], from: 100000 s}]\n" : "");
			assert_verdict(outcome, "completed");
			latency[all] = kpi(outcome, "latency_mean_s");
			messages[all] = kpi(outcome, "messages");
			outcome_close(outcome);
		}
		assert_true(latency[0] == latency[1] && messages[0] == messages[1]);
	}
}

/* Two that lead one view by what each knows propose the same block (found by schedule 1538 of the soak). */
TEST(same_block_of_two_leaders)
{
	assert_run(run_text("seed: 1538\nvalidators: 7\nstop: {items: 173}\nliveness_bound: 200 s\n"
						"protocol: {kind: jolteon, view_timeout: 50 ms, leader: reputation}\n"
						"network: {latency: {kind: exponential, min: 1 ms, mean: 25 ms}}\n"
						"workload: {kind: kv, clients: 1, outstanding: 3}\n"
						"faults: [{kind: crash, nodes: [4, 6, 5, 1], from: 637 ms, until: 2868 ms}]\n"),
		"completed", "");
}

/* Every fifth message is lost: that a view is given up has to be said more than once. */
TEST(says_again_before_long)
{
	double latency_s = 0;
	struct study *study = study_open(
		"replications: 20\nvalidators: 7\nprotocol: {kind: monadbft, view_timeout: 100 ms}\n"
		"network: {latency: {kind: constant, value: 10 ms}, loss: 0.2}\n"
		"workload: requests\nstop: {items: 20}\nliveness_bound: 600 s\n");
	for (size_t i = 0; i < study->n_replications; i++) {
		struct outcome *outcome = study_run(study, 0, i);
		assert_verdict(outcome, "completed");
		latency_s += kpi(outcome, "latency_mean_s") / (double)study->n_replications;
		outcome_destroy(outcome);
	}
	study_close(study);
	assert_true(latency_s < 1); /* 1.4 where the wait doubles each time */
}

/* However short the first view's time, in the end it is long enough. */
TEST(timeout_far_too_short)
{
	const char *const protocols[] = {"hotstuff", "chained-hotstuff", "jolteon", "monadbft"};
	for (int i = 0; i < 4; i++) {
		assert_run(run_text("stop: {items: 5}\nvalidators: 4\nprotocol: {kind: %s, view_timeout: 1 us}\n"
							"network: {latency: {kind: constant, value: 100 ms}}\nworkload: requests\n",
					   protocols[i]),
			"completed", "");
	}
}

/* Without delays a leader that proposes empty blocks for no end does so at one instant, for ever: what the slow one has
 * proposed in a later view that nobody comes to is decided long since. */
TEST(nothing_left_to_propose)
{
	assert_run(
		run_text(
			"stop: {items: 1}\nvalidators: 6\n"
			"protocol: {kind: hotstuff, leader: stable, synchronizer: naive, view_timeout: 1 ms}\n"
			"network: {latency: {kind: constant, value: 0 s}}\nworkload: {kind: requests, clients: 4, outstanding: 3}\n"
			"faults: [{kind: slow-node, nodes: [1], delay: 30 ms, until: 60 s}]\n"),
		"completed", "");
}

#define PENDING_SET \
	"validators: 7\nprotocol: {kind: %s, pending: set, view_timeout: 200 ms, timeout_growth: 1}\n" \
	"faults: [{kind: crash, nodes: [3]}]\nstop: {items: 1000}\n" \
	"workload: {kind: requests, clients: 7, client_timeout: %s, arrivals: {kind: regular, rate: 200 /s}}\n%s"

TEST(a_stall_names_the_requests_that_a_set_has_lost)
{
	static const char *const cases[][2] = {
		{"", "lost: set `protocol.pending: queue`, or a shorter `workload.client_timeout`"},
		{"mempool: {kind: batches, delay: 1 ms, retry: 1 h}\n", "or a shorter `mempool.retry`"}};
	for (size_t i = 0; i < 2; i++) {
		struct outcome *outcome = run_text(PENDING_SET, "chained-hotstuff", "off", cases[i][0]);
		assert_non_null(strstr(outcome->summary.verdict_reason, cases[i][1]));
		outcome_close(outcome);
	}
	struct outcome *without_quorum = run_text(
		"validators: 4\nprotocol: {kind: jolteon, pending: set}\nstop: {items: 9}\n"
		"workload: {kind: requests, client_timeout: off}\n"
		"faults: [{kind: crash, nodes: [2, 3], from: 15 ms}]\n");
	assert_verdict(without_quorum, "stalled");
	assert_prose(
		strdup(without_quorum->summary.verdict_reason), "after # s, only # of # validators are live; a quorum needs #");
	outcome_close(without_quorum);
}

/* The block before the dead leader's view is abandoned. It has the requests of one turn of 20 ms, which are four. HotStuff's
 * leaders collect their own votes, and MonadBFT recovers the block. */
TEST(a_set_loses_the_requests_of_abandoned_blocks)
{
	static const char *const protocols[] = {"jolteon", "chained-hotstuff", "hotstuff", "monadbft"};
	for (size_t i = 0; i < 4; i++) {
		struct outcome *outcome = run_text(PENDING_SET, protocols[i], "off", "");
		double n_abandoned = kpi(outcome, "blocks_lost");
		assert_true(i < 2 ? n_abandoned >= 9 : n_abandoned == 0);
		assert_near(kpi(outcome, "decided"), 1000 - 4 * n_abandoned, i < 2 ? 4 : 0);
		outcome_close(outcome);
		static const char *const parts[] = {
			"", "proposals: own", "mempool: {kind: batches, delay: 20 ms, propose: received}"};
		for (size_t k = 0; k < (i == 0 ? 1 : 3); k++) { /* in Jolteon, validator 2 never commits its own requests */
			assert_run(run_text(PENDING_SET, protocols[i], "1 s", parts[k]), "completed", "decided = 1000");
		}
	}
}

/* Half of the requests can be served. In a queue, those that end at the time t have waited t / 2, which is 1 s on average. */
TEST(a_set_serves_some_requests_at_once_under_overload)
{
	static const char text[] =
		"validators: 4\nprotocol: {kind: jolteon, batch: 10, pending: %s}\nstop: {time: 4 s}\nkpi: {first_commit: on}\n"
		"workload: {kind: requests, client_timeout: off, arrivals: {kind: regular, rate: 1000 /s}}\n";
	assert_run(
		run_text(text, "queue"), "completed", "first_commit_latency_s = 1.05 +- .05, first_commit_per_s = 500 +- 10");
	assert_run(run_text(text, "set"), "completed", "first_commit_latency_s < .3, first_commit_per_s = 500 +- 10");
}

/* A round takes no longer than the leader's sending and two delays, so these fill the whole run. If a follower sent its replies
 * before its vote, the leader would be idle for longer. */
TEST(a_vote_does_not_wait_behind_replies)
{
	static const char *const protocols[] = {"chained-hotstuff", "jolteon"};
	for (size_t i = 0; i < sizeof(protocols) / sizeof(protocols[0]); i++) {
		struct outcome *outcome = run_text(
			"validators: 4\nprotocol: {kind: %s, leader: stable, batch: 200}\nrecord: [validators]\nstop: {time: 40 s}\n"
			"network: {latency: 50 ms, bandwidth: 2 Mbit/s}\n"
			"workload: {kind: requests, clients: 6, outstanding: 200, client_timeout: off}\n",
			protocols[i]);
		const double sending_s = 8 * (double)int_at(outcome, TABLE_VALIDATORS, 0, "bytes_sent") / 2e6;
		assert_true(sending_s + 2 * .05 * kpi(outcome, "instances") >= 40);
		outcome_close(outcome);
	}
}
