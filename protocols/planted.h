/* Bugs that a test build can switch on, to test whether the checkers find them.
 *
 * The test build (-DSYNOD_PLANTED) adds the parameter `planted` to every protocol, with the name of a bug. The
 * settings of a protocol begin with PLANTED_MEMBER, and its table contains PLANTED_PARAM(struct its_settings). In
 * the ordinary build PLANTED is false and the parameter does not exist. */
#ifndef PROTOCOLS_PLANTED_H
#define PROTOCOLS_PLANTED_H

enum planted {
	PLANTED_NONE,
	PLANTED_QUORUM_ONE_LESS,     /* the quorum is one too small */
	PLANTED_VOTE_FORGOTTEN,      /* a vote is forgotten at a restart */
	PLANTED_OLD_TERM_COUNTED,    /* an entry of an old term is committed by counting (Raft, figure 8) */
	PLANTED_PREPARED_IGNORED,    /* the view change ignores a prepared certificate */
	PLANTED_NULL_SKIPPED,        /* a new view leaves a gap instead of a null request */
	PLANTED_WATERMARK_OFF,       /* the low watermark is one too high, so that an instance is discarded too early */
	PLANTED_REPLY_CACHE_DROPPED, /* a repeated request is executed again */
	PLANTED_LOCK_DROPPED,        /* a vote for any candidate, however old its log is */
	PLANTED_CHECKPOINT_F,        /* a checkpoint is stable with f votes */
	PLANTED_LEASE_SKEW,          /* a lease ignores clock drift */
	PLANTED_LEASE_RECEIPT,       /* a lease begins when answers arrive, not when the heartbeats are sent */
	PLANTED_OLD_ANSWER_COUNTED,  /* an answer to an append of an older term counts */
	PLANTED_JOINT_ONE_MAJORITY,  /* a majority of the new voters alone decides in joint consensus */
	PLANTED_LEARNERS_COUNTED,    /* a learner's log counts towards a commitment */
	PLANTED_CONFIG_KEPT,         /* a configuration stays in force after its log entry is removed */
	PLANTED_STATE_ON_F,          /* a state is accepted from f replicas */
	PLANTED_CERTIFICATE_FIRST,   /* a certificate takes precedence over fast votes of a later view (Zyzzyva) */
	PLANTED_COMMIT_SHORT,        /* the commit rule needs one link less */
	PLANTED_GAP_AS_PARENT,       /* a chain with a gap in its views makes a block final */
	PLANTED_SIGNER_TWICE,        /* a signer counts once for each of its votes in a certificate */
	PLANTED_HIGH_IGNORED,        /* the highest certificate in timeout messages is ignored */
	PLANTED_FORGED_HIGH,         /* the signatures of a timeout certificate are not verified (Jolteon) */
	PLANTED_CHANGE_UNPROVED,     /* a round change needs no proof of what it has prepared (QBFT) */
	PLANTED_IBFT_QUORUM,         /* the quorum is 2f+1 for every n, which is too small unless n = 3f+1 (IBFT 1) */
	PLANTED_IBFT_LOCK,           /* a lock on a prepared value is never released and not reported to others (IBFT 1) */
	PLANTED_LOCK_RELEASED,       /* a quorum of an older round than the lock's releases the lock (Tendermint) */
	PLANTED_ORPHAN_EXECUTED,     /* a block is executed before its parent has arrived */
	PLANTED_PREVOTES_KEPT,       /* the prevotes that make a value valid are shown to no other node (Tendermint) */
	/* after a timeout, a new block replaces the reported one (MonadBFT) */
	PLANTED_NOT_PROPOSED_AGAIN,
	PLANTED_SURROUND_UNNOTICED, /* a vote may surround the validator's earlier vote, or lie within it (Gasper) */
	PLANTED_ANCHOR_EARLY,       /* an anchor is chosen while an earlier slot is undecided (Mysticeti) */
	PLANTED_BOTH_COUNTED,       /* both of two equivocating blocks count (Mysticeti) */
	PLANTED_ANY_PREPARED,       /* a new round takes any prepared value instead of the last one (QBFT) */
	PLANTED_CERTIFICATE_SHORT,  /* a certificate for a leader's block needs one vote less than a quorum (Mysticeti) */
	PLANTED_BOTH_VOTED,         /* a validator votes for both blocks of another one in a round (Bullshark) */
	PLANTED_EPOCHS_FROM_0,      /* the first two epochs justify checkpoints, too (Gasper) */
	PLANTED_TIMEOUTS_SHORT,     /* a timeout certificate needs one signature less than a quorum (HotStuff, Jolteon) */
	PLANTED_NEVER_JOINS,        /* a validator ignores that f+1 others have given up the view (HotStuff, Jolteon) */
	PLANTED_OLD_VOTES_COUNTED,  /* a vote of an earlier round counts in the current one */
	PLANTED_LATE_VALID_IGNORED, /* a value does not become valid after the precommit (Tendermint) */
	PLANTED_FIRST_SEEN_KEPT,    /* of two equally long chains, each validator keeps the first one (authority) */
	PLANTED_LATEST_FIRST,       /* skipped leaders' blocks are ordered from the latest to the earliest (Bullshark) */
	PLANTED_VOTES_REPEATED,     /* a vote counts again in each block that contains it (Gasper) */
	PLANTED_SLASHED_COUNTED,    /* contradictory votes of a validator still count in the fork choice (Gasper) */
	PLANTED_REFUSALS_SHORT,     /* one refusal to endorse a tip is enough to leave it out (MonadBFT) */
	PLANTED_WITHHELD_REPEATED,  /* a replica that has refused a batch sends its vote when asked to repeat it (PBFT) */
};

#define PLANTED_NAMES \
	"none|quorum-one-less|vote-forgotten|old-term-counted|prepared-ignored|null-skipped|watermark-off|" \
	"reply-cache-dropped|lock-dropped|checkpoint-f|lease-skew|lease-receipt|old-answer-counted|" \
	"joint-one-majority|learners-counted|config-kept|state-on-f|certificate-first|" \
	"commit-short|gap-as-parent|signer-twice|high-ignored|forged-high|" \
	"change-unproved|ibft-quorum|ibft-lock|lock-released|orphan-executed|prevotes-kept|not-proposed-again|" \
	"surround-unnoticed|anchor-early|both-counted|any-prepared|certificate-short|both-voted|epochs-from-0|" \
	"timeouts-short|never-joins|old-votes-counted|late-valid-ignored|first-seen-kept|latest-first|" \
	"votes-repeated|slashed-counted|refusals-short|withheld-repeated"

#ifdef SYNOD_PLANTED
#define PLANTED_MEMBER int planted;
#define PLANTED_PARAM(type) \
	{PARAM(CHOICE, "planted", type, planted), .choices = PLANTED_NAMES, .fallback = "none", \
		.help = "an intentional bug, for tests"},
#define PLANTED(settings, bug) ((settings)->planted == PLANTED_##bug)
#else
#define PLANTED_MEMBER
#define PLANTED_PARAM(type)
#define PLANTED(settings, bug) false
#endif

#endif
