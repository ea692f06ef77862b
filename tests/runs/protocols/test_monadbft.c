/* MonadBFT where a leader fails or lies: what is proposed again, what may be left out, and what is undone. */
#include "traced.h"

static const char small[] =
	"seed: 1\nstop: {items: 20}\nvalidators: 4\nprotocol: monadbft\n"
	"network: {latency: {kind: constant, value: 10 ms}}\nworkload: {kind: requests, clients: 4, outstanding: 4}\n"
	"faults:\n  - {kind: rule, message: proposal, view: 1, from_nodes: [1], action: drop}\n";

/* A block that its leader alone has is its tip all the same: the next leader asks for it, and proposes it again. */
TEST(high_tip_again)
{
	char *text = text_of(small, &everything);
	assert_says(text, "high_qc yes, high_tip yes, votes yes");
	assert_says(text, "lacks the high tip's block -> ask all for it");
	assert_says(text, "leads after a timeout -> propose the high tip again");
	assert_silent(text, "propose another block");
	free(text);
}

/* The same, and nobody shows it: three of four lack it, so that none of a quorum can have voted for it. */
TEST(nobody_endorses)
{
	char scenario[1024];
	snprintf(scenario, sizeof(scenario),
		"%s  - {kind: rule, message: block, from_nodes: [1], until: 3 s, action: drop}\n", small);
	char *text = text_of(scenario, &everything);
	assert_says(text, "a quorum lacks the high tip's block -> propose another block");
	assert_says(text, "replaces a high tip that a quorum does not endorse");
	assert_silent(text, "propose the high tip again");
	free(text);
}

/* Speculative finality is taken back only where a leader has proposed two blocks. Validator 1 does, in view 1; seven of
 * ten vote for one of them, but only the next leader and validator 9 see the certificate before these three are cut
 * off. The others go on from the other block. */
TEST(equivocation_undone)
{
	assert_run(
		run_text(
			"seed: 1\nstop: {items: 40}\nvalidators: 10\nprotocol: monadbft\n"
			"network: {latency: {kind: constant, value: 10 ms}}\nworkload: {kind: requests, clients: 4, outstanding: 4}\n"
			"attacks: [{kind: equivocate, nodes: [1], groups: [[2, 4, 5, 6, 7, 9], [0, 3, 8]], until: 50 ms}]\n"
			"faults:\n"
			"  - {kind: rule, message: certificate, from_nodes: [1], until: 5 s, action: drop}\n"
			"  - {kind: rule, message: proposal, view: 2, from_nodes: [2], to_nodes: [0, 1, 3, 4, 5, 6, 7, 8], action: drop}\n"
			"  - {kind: cut, from_nodes: [1, 2, 9], from: 61 ms, until: 5 s}\n"),
		"completed", "speculations_undone = 2");
}

/* Block B, of view 1, is known to its leader alone, and so is C, of view 2, in its place. A quorum votes for B when it
 * is proposed again, and C, whose view is later, replaces it all the same (docs/topics/protocols/hotstuff.md): the
 * leader of view 4, who knows B's certificate, must not have executed it. */
TEST(certified_when_proposed_again)
{
	assert_run(run_text("seed: 1\nstop: {items: 12}\nvalidators: 4\n"
						"protocol: {kind: monadbft, batch: 1}\nnetwork: {latency: {kind: constant, value: 10 ms}}\n"
						"workload: {kind: requests, outstanding: 12}\nfaults:\n"
						"  - {kind: rule, message: proposal, view: 1, action: drop}\n"
						"  - {kind: rule, message: timeout, view: 2, from_nodes: [1], to_nodes: [2], action: drop}\n"
						"  - {kind: rule, message: proposal, view: 2, action: drop}\n"
						"  - {kind: rule, message: timeout, view: 3, from_nodes: [2], to_nodes: [3], action: drop}\n"
						"  - {kind: rule, message: proposal, view: 3, to_nodes: [2], action: drop}\n"
						"  - {kind: rule, message: vote, view: 3, to_nodes: [3], action: drop}\n"
						"  - {kind: rule, message: proposal, view: 4, action: drop}\n"
						"  - {kind: rule, message: timeout, view: 5, from_nodes: [0], action: drop}\n"),
		"completed", "blocks_lost = 1, speculations_undone = 0");
}

/* Validator 1 executes the first block as it proposes the next, which nobody gets; 3 and 2 do two views later. Three
 * have answered, but not in one view: the client waits until the block is final. */
TEST(answers_of_two_views)
{
	struct outcome *outcome = run_text(
		"seed: 1\nstop: {items: 1}\nvalidators: 4\n"
		"protocol: {kind: monadbft, view_timeout: 1 s}\nnetwork: {latency: {kind: constant, value: 10 ms}}\n"
		"workload: requests\nfaults:\n"
		"  - {kind: rule, message: proposal, view: 1, action: drop}\n"
		"  - {kind: rule, message: timeout, from_nodes: [1], until: 1500 ms, action: drop}\n"
		"  - {kind: rule, message: proposal, view: 3, to_nodes: [0, 1], action: drop}\n");
	assert_verdict(outcome, "completed");
	assert_true(kpi(outcome, "latency_mean_s") > kpi(outcome, "commit_mean_s"));
	outcome_close(outcome);
}

/* The attacker shows a certificate to only some validators, so they speculate on one block in different views. The clients
 * never retransmit, and must still get every answer: after at most one timeout of 1 s and twelve delays. */
TEST(late_speculation_is_answered_again)
{
	for (int seed = 1; seed <= 3; seed++) {
		assert_run(
			run_text("seed: %d\nvalidators: 4\nprotocol: {kind: monadbft, view_timeout: 1 s}\nstop: {arrivals: 3 s}\n"
					 "network: {latency: {kind: uniform, min: 5 ms, max: 15 ms}}\n"
					 "workload: {kind: requests, clients: 2, arrivals: 100 /s, client_timeout: off}\n"
					 "attacks: [{kind: bend-certificate, nodes: [3], how: split, groups: [[1], [0, 2, 3]]}]\n",
				seed),
			"completed", "latency_max_s < 1.18");
	}
}

/* With voting power, the final reply must also count together with the speculative replies of the next view. The replies of
 * one validator are lost, so the client needs all three others. */
TEST(final_and_speculative_replies_add_up_their_power)
{
	for (int mute = 0; mute < 4; mute++) {
		assert_run(run_text("seed: 3\nvalidators: 4\nprotocol: {kind: monadbft, power: [10, 10, 10, 11]}\n"
							"network: {latency: {kind: uniform, min: 5 ms, max: 15 ms}}\nstop: {arrivals: 3 s}\n"
							"workload: {kind: requests, clients: 2, arrivals: 100 /s, client_timeout: off}\n"
							"attacks: [{kind: bend-certificate, nodes: [2], how: split, groups: [[1], [0, 2, 3]]}]\n"
							"faults: [{kind: rule, message: reply, from_nodes: [%d], action: drop}]\n",
					   mute),
			"completed", "decided > 250");
	}
}

/* One leader that is silent for one view, or makes as if it had heard nothing of the one before: how many blocks that a
 * quorum has voted for are left out, and how many views are given up. (scenarios/tail-forks.yaml) */
TEST(tail_forks)
{
	static const struct {
		const char *protocol;
		double lost, silent, discards;
	} cases[] = {{"chained-hotstuff", 1, 2, 1}, {"jolteon", 1, 2, 1}, {"monadbft", 0, 1, 1}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		for (int silent = 0; silent < 2; silent++) {
			struct outcome *outcome = run_text(
				"seed: 1\nstop: {time: 5 s}\nvalidators: 7\nprotocol: %s\n"
				"network: {latency: {kind: constant, value: 10 ms}}\n"
				"workload: {kind: requests, clients: 4, arrivals: {kind: poisson, rate: 1000 /s}}\nfaults:\n"
				"  - {kind: rule, view: 9, to_nodes: [3], until: 1100 ms, action: drop}\n%s",
				cases[i].protocol, silent ? "  - {kind: rule, view: 10, from_nodes: [3], action: drop}\n" : "");
			assert_verdict(outcome, "completed");
			assert_true(kpi(outcome, "blocks_lost") == cases[i].lost);
			assert_true(kpi(outcome, "views_given_up") == (silent ? cases[i].silent : cases[i].discards));
			outcome_close(outcome);
		}
	}
}
