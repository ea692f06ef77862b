/* Planted bugs in Tendermint and QBFT. */
#include "test_planted.h"

/* The first proposer, 0, knows only the request of the first client, and the second proposer, 1, only that of the
 * second one. */
#define TWO_VALUES \
	"seed: 1\nvalidators: 4\nstop: {items: 6}\nliveness_bound: 100 s\n" \
	"network: {latency: 10 ms}\n" \
	"workload: {kind: requests, clients: 2, client_timeout: 30 s}\n"
#define NOT_TOLD \
	"faults:\n" \
	"  - {kind: rule, message: request, from_nodes: [client 0], to_nodes: [1], action: drop, until: 10 s}\n"
/* No validator learns a decision from others for a while. */
#define SECRET "  - {kind: rule, message: decided, action: drop, until: 30 s}\n"

/* Rounds 0 to 3 of the first height. Round 0: only 3 sees 2f+1 prevotes for the first value, and locks it. 2 lacks
 * the proposal. Round 1: the others lock the second value, and 0 decides it. Round 2 has no proposal. Round 3: 3
 * proposes the first value with the prevotes of round 0, which are older than the locks of the others. Messages that
 * show prevotes are dropped. */
#define OLD_LOCK \
	TWO_VALUES \
	"protocol: {kind: tendermint, batch: 1, timeout_propose: 1 s%s}\n" NOT_TOLD SECRET \
	"  - {kind: rule, message: prevotes, action: drop}\n" \
	"  - {kind: rule, message: proposal, instance: 1, view: 0, to_nodes: [2], action: drop}\n" \
	"  - {kind: rule, message: prevote, instance: 1, view: 0, from_nodes: [3], action: drop}\n" \
	"  - {kind: rule, message: prevote, instance: 1, view: 1, from_nodes: [0], to_nodes: [3], action: drop}\n" \
	"  - {kind: rule, message: precommit, instance: 1, view: 1, from_nodes: [0], action: drop}\n" \
	"  - {kind: rule, message: proposal, instance: 1, view: 2, action: drop}\n"

/* Line 29: 0 alone decides the first value, on which 2 and 3 are locked. 1 has not received it and proposes the second
 * one. */
#define LOCKED \
	TWO_VALUES \
	"protocol: {kind: tendermint, batch: 1%s}\n" NOT_TOLD SECRET \
	"  - {kind: rule, message: proposal, instance: 1, view: 0, to_nodes: [1], action: drop}\n" \
	"  - {kind: rule, message: precommit, instance: 1, view: 0, from_nodes: [0], action: drop}\n"

/* 0 decides the first value. The others have voted for it, and restart. */
#define AMNESIA(kind, vote) \
	TWO_VALUES "protocol: {kind: " kind ", batch: 1%s}\n" NOT_TOLD SECRET "  - {kind: rule, message: " vote \
			   ", instance: 1, view: 0, to_nodes: [1, 2, 3], action: drop, " \
			   "until: 60 ms}\n" \
			   "  - {kind: step, at: 60 ms, node: 1, action: restart}\n" \
			   "  - {kind: step, at: 60 ms, node: 2, action: restart}\n" \
			   "  - {kind: step, at: 60 ms, node: 3, action: restart}\n"

/* Only 0 decides the first value. 1 leads the next round. */
#define ROUND_CHANGED \
	TWO_VALUES "protocol: {kind: qbft, batch: 1%s}\n" NOT_TOLD SECRET \
			   "  - {kind: rule, message: commit, instance: 1, view: 0, to_nodes: [1, 2, 3], action: drop}\n"

/* The same, and round 1 has no proposal. 3 claims that it prepared a null batch in round 1. */
static const char false_claim[] = ROUND_CHANGED
	"  - {kind: rule, message: pre-prepare, instance: 1, view: 1, action: drop}\n"
	"attacks:\n  - {kind: forge-certificate, nodes: [3], until: 20 s}\n";

/* 0 proposes one batch to 1 and another to 2 and 3, and each vote arrives three times. */
#define VOTES_AGAIN \
	TWO_VALUES "protocol: {kind: qbft%s}\n" \
			   "faults:\n  - {kind: rule, message: [prepare, commit], action: duplicate, copies: 2, until: 1 s}\n" \
			   "attacks:\n  - {kind: equivocate, nodes: [0], groups: [[1], [2, 3]], until: 1 s}\n"

/* Saltini, Hyland-Wood, arXiv 1901.07160, 7.1. Only 3 prepares the first value, and only 0 the second one. 2 crashes,
 * so that no value can get three votes if locks are permanent. */
#define TWO_LOCKS \
	TWO_VALUES "protocol: {kind: qbft, batch: 1, round_timeout: 1 s%s}\n" NOT_TOLD \
			   "  - {kind: rule, message: prepare, instance: 1, view: 0, to_nodes: [0, 1, 2], action: drop}\n" \
			   "  - {kind: rule, message: prepare, instance: 1, view: 1, to_nodes: [1, 2, 3], action: drop}\n" \
			   "  - {kind: crash, nodes: [2], from: 1500 ms}\n"

/* Cachin, Vukolic, "Blockchain Consensus Protocols in the Wild", DISC 2017, and tendermint/tendermint issue 1047. 0
 * and 1 are locked on different values. 3 lies: it prevotes for each proposal, but sends this vote only to the
 * proposer. Each of the two therefore locks its own value again in each of its rounds. */
#define TO_PROPOSER(even, odd) \
	"  - {kind: rule, message: prevote, instance: 1, view: " even ", from_nodes: [3], to_nodes: [1], action: drop}\n" \
	"  - {kind: rule, message: prevote, instance: 1, view: " odd ", from_nodes: [3], to_nodes: [0], action: drop}\n"
#define LIVELOCK \
	"seed: 1\nvalidators: 4\nstop: {items: 6}\nliveness_bound: 5 s\n" \
	"protocol: {kind: tendermint, batch: 1, timeout_propose: 100 ms, timeout_propose_delta: 10 ms, " \
	"timeout_prevote: 100 ms, timeout_prevote_delta: 10 ms, timeout_precommit: 100 ms, " \
	"timeout_precommit_delta: 10 ms%s}\n" \
	"network: {latency: 10 ms}\n" \
	"workload: {kind: requests, clients: 3, client_timeout: 30 s}\nfaults:\n" \
	"  - {kind: rule, message: request, from_nodes: [client 0], to_nodes: [1, 2], action: drop}\n" \
	"  - {kind: rule, message: request, from_nodes: [client 1], to_nodes: [0, 2], action: drop}\n" \
	"  - {kind: rule, message: request, from_nodes: [client 2], to_nodes: [0, 1], action: drop}\n" \
	"  - {kind: rule, message: proposal, instance: 1, view: 0, to_nodes: [2], action: drop}\n" \
	"  - {kind: rule, message: [proposal, precommit], from_nodes: [3], action: drop}\n" \
	"  - {kind: rule, message: prevote, instance: 1, to_nodes: [3], action: drop}\n" \
	"  - {kind: rule, message: prevote, instance: 1, from_nodes: [3], to_nodes: [2], action: drop}\n" TO_PROPOSER( \
		"0", "1") TO_PROPOSER("4", "5") TO_PROPOSER("8", "9") TO_PROPOSER("12", "13") TO_PROPOSER("16", "17")

/* A validator forwards messages that it has already forwarded. */
static const char gossip[] = "seed: 1\nvalidators: 10\nprotocol: tendermint\nstop: {items: 20}\nworkload: requests\n"
							 "network: {topology: {kind: random-regular, degree: 4}, gossip: {fanout: all%s}}\n";

/* Algorithm 4: 0 alone prepares the first value in round 0. The others prepare another one in round 1, which 3 decides
 * alone. The leader of round 2 learns of both and has to propose the later one. */
static const char prepared_twice[] =
	"seed: 1\nvalidators: 4\nstop: {items: 20}\nprotocol: {kind: qbft%s}\nnetwork: {latency: 10 ms}\n"
	"workload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 10 /s}}\nfaults:\n"
	"  - {kind: rule, message: prepare, view: 0, instance: 1, to_nodes: [1, 2, 3], action: drop}\n"
	"  - {kind: rule, message: round-change, view: 1, instance: 1, from_nodes: [0], to_nodes: [1, 2, 3], action: drop}\n"
	"  - {kind: rule, message: [pre-prepare, prepare], view: 1, instance: 1, to_nodes: [0], action: drop}\n"
	"  - {kind: rule, message: commit, view: 1, instance: 1, to_nodes: [0, 1, 2], action: drop}\n"
	"  - {kind: rule, message: decided, from_nodes: [3], until: 20 s, action: drop}\n";

/* Algorithm 2, third rule: commits of a quorum in one round decide. Here one validator prepares in each round, and two
 * values alternate, since no round change reports the last one. The commits of three rounds for one value reach 1 while
 * it is in round 4, and those for the other value reach 0 in round 6. */
#define PREPARES(view, others) \
	"  - {kind: rule, message: prepare, view: " #view ", instance: 1, to_nodes: " others ", action: drop}\n"
#define UNREPORTED(view, from) \
	"  - {kind: rule, message: round-change, view: " #view ", instance: 1, from_nodes: [" #from "], action: drop}\n"
#define LATE_COMMIT(view, from, to, at) \
	"  - {kind: rule, message: commit, view: " #view ", instance: 1, from_nodes: [" #from "], to_nodes: [" #to "], " \
	"action: hold, release: " at "}\n"
static const char late_commits[] =
	"seed: 1\nvalidators: 4\nstop: {items: 100}\nprotocol: {kind: qbft, round_timeout: 100 ms%s}\n"
	"network: {latency: 2 ms}\n"
	"workload: {kind: requests, clients: 4, arrivals: {kind: regular, rate: 10 /s}}\nfaults:\n"
	"  - {kind: rule, message: [status, decided], until: 20 s, action: drop}\n" PREPARES(0, "[1, 2, 3]")
		PREPARES(1, "[0, 2, 3]") PREPARES(2, "[0, 1, 3]") PREPARES(3, "[0, 1, 2]") PREPARES(4, "[0, 2, 3]")
			PREPARES(6, "[1, 2, 3]") UNREPORTED(1, 0) UNREPORTED(2, 1) UNREPORTED(3, 2) UNREPORTED(4, 3) LATE_COMMIT(
				0, 0, 1, "2.5 s") LATE_COMMIT(2, 2, 1, "2.5 s") LATE_COMMIT(1, 1, 0, "8 s") LATE_COMMIT(3, 3, 0,
				"8 s") "  - {kind: rule, message: commit, view: 4, instance: 1, from_nodes: [1], action: drop}\n";

/* Algorithm 1, L36 to L43: a value becomes valid even if its prevotes arrive after the precommit. 0 locks the first value,
 * which 1 and 2 learn too late, and 3 crashes. 0 then loses its proposals, so that 1 or 2 must propose the value again. */
static const char late_valid[] =
	"seed: 1\nvalidators: 4\nstop: {items: 12}\nliveness_bound: 10 s\n"
	"protocol: {kind: tendermint, timeout_propose: 100 ms, timeout_propose_delta: 10 ms, timeout_prevote: 100 ms, "
	"timeout_prevote_delta: 10 ms, timeout_precommit: 100 ms, timeout_precommit_delta: 10 ms%s}\n"
	"network: {latency: 10 ms}\n"
	"workload: {kind: requests, clients: 4, client_timeout: 30 s, arrivals: {kind: regular, rate: 20 /s}}\nfaults:\n"
	"  - {kind: rule, message: proposal, instance: 1, view: 0, to_nodes: [3], action: drop}\n"
	"  - {kind: rule, message: prevote, instance: 1, view: 0, from_nodes: [1], to_nodes: [2, 3], action: drop}\n"
	"  - {kind: rule, message: prevote, instance: 1, view: 0, from_nodes: [2], to_nodes: [1, 3], action: drop}\n"
	"  - {kind: rule, message: proposal, from_nodes: [0], from: 100 ms, action: drop}\n"
	"  - {kind: crash, nodes: [3], from: 190 ms}\n";

TEST(rounds)
{
	static const struct bug bugs[] = {
		{"quorum-one-less", "tendermint", "agreement", .run = 31},
		{"signer-twice", "tendermint", "agreement", .run = 0},
		{"lock-dropped", "tendermint", "agreement", LOCKED},
		{"lock-released", "tendermint", "agreement", OLD_LOCK},
		{"prevotes-kept", "tendermint", "stalled", LIVELOCK},
		{"late-valid-ignored", "tendermint", "stalled", late_valid},
		{"vote-forgotten", "tendermint", "agreement", AMNESIA("tendermint", "precommit")},
		{"quorum-one-less", "qbft", "agreement", .run = 31},
		{"signer-twice", "qbft", "agreement", VOTES_AGAIN},
		{"prepared-ignored", "qbft", "agreement", ROUND_CHANGED},
		{"any-prepared", "qbft", "agreement", prepared_twice},
		{"old-votes-counted", "qbft", "agreement", late_commits},
		{"change-unproved", "qbft", "agreement", false_claim},
		{"vote-forgotten", "qbft", "agreement", AMNESIA("qbft", "commit")},
		{"ibft-quorum", "qbft", "agreement", .run = 45},
		{"ibft-lock", "qbft", "stalled", TWO_LOCKS},
		{"forgets", "tendermint", "gossip", gossip},
	};
	find_bugs(bugs, sizeof(bugs) / sizeof(bugs[0]));
}
