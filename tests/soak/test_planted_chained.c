/* Planted bugs in HotStuff, chained HotStuff, Jolteon and MonadBFT. */
#include "test_planted.h"

/* Two validators vote twice each, on one side of a partition, and certify blocks. Then the other side continues
 * without these blocks, with a liar that leaves out its highest certificate. */
static const char two_vote_twice[] =
	"seed: 3\nstop: {items: 300}\nvalidators: 4\n"
	"protocol: {kind: jolteon, leader: stable, view_timeout: 200 ms%s}\n"
	"network: {latency: 10 ms}\nworkload: {kind: requests, clients: 2, outstanding: 1}\n"
	"attacks: [{kind: bend-certificate, nodes: [1], how: omit, from: 1 s}]\n"
	"faults:\n"
	"  - {kind: rule, message: vote, action: duplicate}\n"
	"  - {kind: partition, groups: [[0, 1], [2, 3]], from: 1 s, until: 1200 ms}\n"
	"  - {kind: partition, groups: [[0], [1, 2, 3]], from: 1200 ms, until: 20 s}\n";

/* Validators 2 and 3 have given up the views of leader 0, as a proposal of leader 1 proves. After a restart they vote
 * in one of these views. */
static const char vote_in_the_past[] =
	"seed: 3\nstop: {items: 300}\nvalidators: 4\n"
	"protocol: {kind: jolteon, leader: stable, view_timeout: 200 ms%s}\n"
	"network: {latency: 10 ms}\nworkload: {kind: requests, clients: 2, outstanding: 1}\n"
	"faults:\n"
	"  - {kind: rule, message: proposal, from_nodes: [0], from: 1 s, until: 1250 ms, action: hold}\n"
	"  - {kind: rule, message: proposal, from_nodes: [1], from: 1 s, until: 1330 ms, action: hold}\n"
	"  - {kind: rule, message: proposal, from_nodes: [0], to_nodes: [1], from: 1 s, until: 3 s, action: drop}\n"
	"  - {kind: rule, message: new-view, to_nodes: [0], from: 1 s, until: 3 s, action: drop}\n"
	"  - {kind: step, at: 1240 ms, node: 0, action: restart}\n"
	"  - {kind: step, at: 1240 ms, node: 2, action: restart}\n"
	"  - {kind: step, at: 1240 ms, node: 3, action: restart}\n";

/* Bano et al., "Twins: BFT Systems Made Robust", OPODIS 2021, on Fast-HotStuff: two certified blocks are taken for
 * final although views between them have failed. Only 1 sees the certificate of the first block, and only 3 that of a
 * conflicting block in view 2. View 4 extends the first block, and view 6 the second one. */
static const char fast_hotstuff[] = "seed: 1\nstop: {items: 60}\nvalidators: 4\nliveness_bound: 200 s\n"
									"protocol: {kind: jolteon, view_timeout: 200 ms, timeout_growth: 2%s}\n"
									"network: {latency: 10 ms}\n"
									"workload: {kind: requests, clients: 4, client_timeout: 30 s}\n"
									"faults:\n"
									"  - {kind: cut, from_nodes: [1], from: 25 ms, until: 655 ms}\n"
									"  - {kind: cut, from_nodes: [3], from: 645 ms, until: 3300 ms}\n"
									"  - {kind: cut, from_nodes: [1], from: 3060 ms, until: 30 s}\n";

/* Leader 3 starts the chain anew. It uses a timeout certificate in the name of others that reports no certified
 * block. Validator 6 lacks the blocks that the others have finalized. */
static const char forged_high[] =
	"seed: 1\nstop: {items: 40}\nvalidators: 7\nprotocol: {kind: jolteon, view_timeout: 200 ms%s}\n"
	"network: {latency: 10 ms}\n"
	"workload: {kind: requests, clients: 4, client_timeout: 30 s}\n"
	"faults: [{kind: rule, message: proposal, to_nodes: [6], until: 65 ms, action: drop}]\n"
	"attacks: [{kind: bend-certificate, nodes: [3], how: omit, until: 75 ms}]\n";

/* 0 is locked on its block. 1 learns of its certificate only from new-view messages. When 1 leads, the others receive
 * proposals only from it, and it needs the vote of 0. */
static const char locked_alone[] = "seed: 1\nstop: {items: 6}\nvalidators: 4\nliveness_bound: 100 s\n"
								   "protocol: {kind: hotstuff, view_timeout: 200 ms%s}\nnetwork: {latency: 10 ms}\n"
								   "workload: {kind: requests, clients: 2, client_timeout: 30 s}\n"
								   "faults:\n"
								   "  - {kind: rule, message: pre-commit, view: 0, to_nodes: [1], action: drop}\n"
								   "  - {kind: rule, message: commit, view: 0, action: drop}\n"
								   "  - {kind: rule, message: prepare, from_nodes: [0, 3], from: 15 ms, action: drop}\n"
								   "  - {kind: crash, nodes: [2], from: 55 ms}\n";

/* Leader 1 proposes two blocks. Seven of ten validators vote for one of them, but only 1, 2 and 9 see its
 * certificate, and they are cut off. The others continue from the other block. tests/runs/protocols/test_monadbft.c has the same
 * schedule without the bug. */
static const char two_blocks[] =
	"seed: 1\nstop: {items: 40}\nvalidators: 10\nprotocol: {kind: monadbft%s}\n"
	"network: {latency: 10 ms}\nworkload: {kind: requests, clients: 4, outstanding: 4}\n"
	"attacks: [{kind: equivocate, nodes: [1], groups: [[2, 4, 5, 6, 7, 9], [0, 3, 8]], until: 50 ms}]\n"
	"faults:\n"
	"  - {kind: rule, message: certificate, from_nodes: [1], until: 5 s, action: drop}\n"
	"  - {kind: rule, message: proposal, view: 2, from_nodes: [2], to_nodes: [0, 1, 3, 4, 5, 6, 7, 8], action: drop}\n"
	"  - {kind: cut, from_nodes: [1, 2, 9], from: 61 ms, until: 5 s}\n";

#define PROPOSAL(view) "  - {kind: rule, message: proposal, view: " #view ", action: drop}\n"
#define NEW_VIEW(from, view) \
	"  - {kind: rule, message: new-view, view: " #view ", from_nodes: [" #from "], action: drop}\n"

/* Yin et al., algorithm 4: three certified blocks make the first one final only if their views are consecutive. Here two
 * chains from genesis grow in turn: the blocks of views 0, 4 and 8, whose certificates only validator 1 sees, and those
 * of views 2, 6 and 10, whose certificates only validator 3 sees. Both hide them until the other chain has its next
 * block. */
static const char gap_as_parent[] =
	"seed: 1\nvalidators: 4\nstop: {items: 30}\nliveness_bound: 300 s\n"
	"protocol: {kind: chained-hotstuff, view_timeout: 200 ms%s}\nnetwork: {latency: 10 ms}\n"
	"workload: {kind: requests, clients: 4, client_timeout: 30 s}\nfaults:\n" PROPOSAL(1) PROPOSAL(3) PROPOSAL(5)
		PROPOSAL(7) PROPOSAL(9) PROPOSAL(11) NEW_VIEW(1, 0) NEW_VIEW(1, 1) NEW_VIEW(1, 2) NEW_VIEW(1, 5) NEW_VIEW(1, 6)
			NEW_VIEW(1, 9) NEW_VIEW(1, 10) NEW_VIEW(3, 3) NEW_VIEW(3, 4) NEW_VIEW(3, 7) NEW_VIEW(3, 8);

/* Algorithm 1, safeNode: a validator votes for a block that leaves out its locked block only if its certificate is later.
 * Leader 5 begins the chain anew, and validator 6 lacks the blocks that the others know to be final. */
static const char lock_dropped[] =
	"seed: 1\nvalidators: 7\nstop: {items: 40}\n"
	"protocol: {kind: chained-hotstuff, view_timeout: 200 ms%s}\nnetwork: {latency: 10 ms}\n"
	"workload: {kind: requests, clients: 4, client_timeout: 30 s}\n"
	"attacks: [{kind: bend-certificate, nodes: [5], how: omit, until: 200 ms}]\n"
	"faults: [{kind: rule, message: [proposal, block], to_nodes: [6], until: 115 ms, action: drop}]\n";

/* Figure 1, advance round: a quorum of timeout messages opens a view, so that one of them reports the certificate of each
 * final block. 3 lacks all blocks and receives timeout messages only from 1, which hides its certificate. With two
 * signatures, 3 could start the chain anew in view 3. */
static const char two_timeouts[] =
	"seed: 1\nvalidators: 4\nstop: {items: 40}\nliveness_bound: 100 s\n"
	"protocol: {kind: jolteon, view_timeout: 200 ms%s}\nnetwork: {latency: 10 ms}\n"
	"workload: {kind: requests, clients: 4, client_timeout: 30 s}\n"
	"attacks: [{kind: bend-certificate, nodes: [1], how: omit, from: 50 ms, until: 500 ms}]\n"
	"faults:\n"
	"  - {kind: rule, message: [proposal, vote, block], to_nodes: [3], until: 300 ms, action: drop}\n"
	"  - {kind: rule, message: new-view, from_nodes: [0, 2], to_nodes: [3], until: 300 ms, action: drop}\n"
	"  - {kind: step, at: 275 ms, node: 3, action: campaign}\n"
	"  - {kind: step, at: 280 ms, node: 3, action: campaign}\n";

/* The first leader is down, and 3 does not know the request. It gives up the view because two others have done so, and
 * completes the quorum that opens the next view. */
static const char joined[] =
	"seed: 1\nvalidators: 4\nstop: {items: 10}\nliveness_bound: 100 s\n"
	"protocol: {kind: jolteon, leader: stable, view_timeout: 200 ms%s}\nnetwork: {latency: 10 ms}\n"
	"workload: {kind: requests, clients: 1, client_timeout: 300 s}\n"
	"faults:\n"
	"  - {kind: crash, nodes: [0]}\n"
	"  - {kind: rule, message: request, to_nodes: [3], action: drop}\n";

/* Two validators, one of which hears both sides of a partition, certify blocks on each side. Late messages and short
 * timeouts change views often. */
static const char short_quorums_chained[] =
	"seed: 20\n"
	"validators: 4\n"
	"protocol: {kind: chained-hotstuff, view_timeout: 200 ms, leader: stable%s}\n"
	"network: {latency: {kind: normal, mean: 40 ms, sd: 15 ms}, loss: 0.05}\n"
	"stop: {items: 120}\n"
	"liveness_bound: 200 s\n"
	"workload: {kind: kv, clients: 4, arrivals: {kind: poisson, rate: 15 /s}}\n"
	"faults:\n"
	"  - {kind: corrupt, probability: 0.4, from: 7745 ms, until: 8171 ms}\n"
	"  - {kind: partition, groups: [[2], [1, 2]], from: 2867 ms, until: 13299 ms}\n"
	"  - {kind: slow-node, delay: 148 ms, nodes: [3, 0, 1], from: 6504 ms, until: 8546 ms}\n";

/* The same in Jolteon. */
static const char short_quorums_jolteon[] =
	"seed: 20\n"
	"validators: 4\n"
	"protocol: {kind: jolteon, view_timeout: 200 ms, leader: stable%s}\n"
	"network: {latency: {kind: normal, mean: 40 ms, sd: 15 ms}, loss: 0.05}\n"
	"stop: {items: 120}\n"
	"liveness_bound: 200 s\n"
	"workload: {kind: kv, clients: 4, arrivals: {kind: poisson, rate: 15 /s}}\n"
	"faults:\n"
	"  - {kind: corrupt, probability: 0.4, from: 7745 ms, until: 8171 ms}\n"
	"  - {kind: partition, groups: [[2], [1, 2]], from: 2867 ms, until: 13299 ms}\n"
	"  - {kind: slow-node, delay: 148 ms, nodes: [3, 0, 1], from: 6504 ms, until: 8546 ms}\n";

/* Late messages and short timeouts change views often, so that the chains of blocks have gaps. */
static const char many_views[] =
	"seed: 45\n"
	"validators: 10\n"
	"protocol: {kind: chained-hotstuff, view_timeout: 50 ms, leader: stable%s}\n"
	"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.8}, loss: 0.01}\n"
	"stop: {items: 139}\n"
	"liveness_bound: 200 s\n"
	"workload: {kind: ledger, clients: 4, outstanding: 1}\n"
	"faults:\n"
	"  - {kind: cut, from_nodes: [0, 2, 5, 8, 3, 7, 6], to_nodes: [9, 7, 3, 4, 0], from: 8505 ms, until: "
	"10528 ms}\n"
	"  - {kind: corrupt, probability: 0.2, from: 7023 ms, until: 8355 ms}\n"
	"  - {kind: reorder, probability: 0.3, delay: 310 ms, from: 5700 ms, until: 6221 ms}\n"
	"  - {kind: loss, probability: 0.1, among: validators, from: 8920 ms, until: 10959 ms}\n"
	"attacks:\n"
	"  - {kind: double-vote, nodes: [4], from: 10250 ms, until: 10864 ms}\n"
	"  - {kind: double-vote, nodes: [4], from: 8142 ms, until: 9086 ms}\n"
	"  - {kind: equivocate, nodes: [9], from: 1075 ms, until: 4647 ms}\n";

/* Slow validators and late messages: leaders do not get blocks in time that others have voted for. */
static const char late_blocks[] =
	"seed: 1176\nvalidators: 9\nprotocol: {kind: monadbft, view_timeout: 100 ms, timeout_growth: 2%s}\n"
	"network: {latency: {kind: normal, mean: 40 ms, sd: 15 ms}, loss: 0.05}\nstop: {items: 89}\n"
	"liveness_bound: 200 s\nworkload: {kind: kv, clients: 1, outstanding: 2}\n"
	"faults: [{kind: slow-node, delay: 78 ms, nodes: [1, 8, 3], from: 4369 ms, until: 10378 ms}]\n";

/* Each half of the validators certifies blocks of its own. */
static const char two_halves[] = "validators: 4\n"
								 "protocol: {kind: monadbft%s}\n"
								 "network: {latency: 10 ms}\n"
								 "workload: {kind: kv, clients: 2, conflict: 1}\n"
								 "stop: {items: 2}\n"
								 "seed: 1\n"
								 "faults:\n"
								 "  - {kind: partition, groups: [[0, 3]], view: 0, until: 20 s}\n"
								 "  - {kind: partition, groups: [[0, 3]], view: 1, until: 20 s}\n"
								 "  - {kind: partition, groups: [[0, 3]], view: 2, until: 20 s}\n";

/* Only 1 sees the certificate of the first block, and is then cut off. */
static const char one_certificate[] = "seed: 1\nvalidators: 4\nstop: {items: 4}\nprotocol: {kind: jolteon%s}\n"
									  "network: {latency: 10 ms}\nworkload: {kind: requests, clients: 2}\n"
									  "faults: [{kind: isolate, nodes: [1], from: 35 ms, until: 10 s}]\n";

TEST(chained)
{
	static const struct bug bugs[] = {
		{"quorum-one-less", "chained-hotstuff", CHAIN_BROKEN, short_quorums_chained},
		{"commit-short", "chained-hotstuff", CHAIN_BROKEN, many_views},
		{"gap-as-parent", "chained-hotstuff", "agreement", gap_as_parent},
		{"lock-dropped", "chained-hotstuff", "agreement", lock_dropped},
		{"quorum-one-less", "hotstuff", CHAIN_BROKEN, .run = 247},
		{"high-ignored", "hotstuff", "stalled", locked_alone},
		{"quorum-one-less", "jolteon", CHAIN_BROKEN, short_quorums_jolteon},
		{"vote-forgotten", "jolteon", CHAIN_BROKEN, vote_in_the_past},
		{"signer-twice", "jolteon", CHAIN_BROKEN, two_vote_twice},
		{"timeouts-short", "jolteon", CHAIN_BROKEN, two_timeouts},
		{"never-joins", "jolteon", "stalled", joined},
		{"forged-high", "jolteon", CHAIN_BROKEN, forged_high},
		{"gap-as-parent", "jolteon", CHAIN_BROKEN, fast_hotstuff},
		{"quorum-one-less", "monadbft", CHAIN_BROKEN " speculation", two_halves},
		{"commit-short", "hotstuff", CHAIN_BROKEN, .run = 61},
		{"commit-short", "jolteon", CHAIN_BROKEN, one_certificate},
		{"commit-short", "monadbft", CHAIN_BROKEN, two_blocks},
		{"not-proposed-again", "monadbft", CHAIN_BROKEN " speculation", .run = 475},
		{"refusals-short", "monadbft", CHAIN_BROKEN " speculation", late_blocks},
	};
	find_bugs(bugs, sizeof(bugs) / sizeof(bugs[0]));
}
