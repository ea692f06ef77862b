/* The messages of PBFT: kinds, sizes, and the bodies of certificates. */
#ifndef PBFT_MESSAGES_H
#define PBFT_MESSAGES_H

#include "protocols/protocol.h"

enum pbft_kind {
	PBFT_PRE_PREPARE = MESSAGE_PROTOCOL,
	PBFT_PREPARE,
	PBFT_COMMIT,
	PBFT_CHECKPOINT, /* body: NULL, or the struct pbft_proof that the checkpoint is stable */
	PBFT_VIEW_CHANGE,
	PBFT_NEW_VIEW,
	/* instance: the first missing instance; extra: the last one wanted, or 0 to ask for the view and the stable
	 * checkpoint; digest: with `state_chunk: auto`, the most bytes wanted in one part, or 0 for PART_BYTES_MIN. */
	PBFT_FETCH,
	PBFT_STATE,
	/* instance: the first instance that the sender has not executed; flags: a bit for each one from there on that it
	 * has not seen committed; extra: its stable checkpoint; digest: 0, or during a view change 1 plus the view of the
	 * latest view change that it has from the receiver. */
	PBFT_STATUS,
	PBFT_EXECUTED, /* instance: the first instance in the body (struct pbft_executed) */
	PBFT_WRITE,    /* to the node itself: start a write of all changes */
	PBFT_WRITTEN,  /* to the node itself: the write is complete */
	/* A negative acknowledgement. instance: the first one that it concerns; digest: a bit for each instance from there on
	 * whose pre-prepare or prepare the sender lacks from the receiver; extra: the same for commits. */
	PBFT_NACK,
};

enum pbft_flag {
	PBFT_FLAG_FORWARDED = 1,  /* of a request: relayed by a backup */
	PBFT_FLAG_FAST = 2,       /* of a pre-prepare or prepare: it is also a fast vote */
	PBFT_FLAG_LATE = 4,       /* of a pre-prepare or vote: it is a repetition, or has waited for one */
	PBFT_FLAG_CHECKPOINT = 8, /* of a nack: the sender lacks the receiver's checkpoint message for the instance */
};

enum pbft_timer {
	PBFT_TIMER_VIEW,      /* a request was not executed in time, or the new view did not come */
	PBFT_TIMER_BATCH,     /* batch_delay */
	PBFT_TIMER_FETCH,     /* this replica lags behind a stable checkpoint */
	PBFT_TIMER_STATUS,    /* there was no progress */
	PBFT_TIMER_FALL_BACK, /* not all replicas have given fast votes */
	PBFT_TIMER_REPAIR,    /* a message may be overdue */
};

/* The size of a message in bytes: kind, view, sequence number, digest (32), replica and authenticator. */
#define PBFT_HEADER_BYTES 64
#define PBFT_MAC_BYTES 8   /* for each receiver's MAC in an authenticator (thesis 5.2.1) */
#define PBFT_FAST_BYTES 48 /* for an entry of F in a view change: view, number, digest */

/* No run reaches this view, so that a message with a later one is a lie. The limit leaves room for view + 1. */
#define PBFT_VIEW_MAX (UINT64_C(1) << 62)

/* The proof that n replicas have signed a statement. It represents the messages of a certificate. */
struct pbft_proof {
	uint32_t n;
	uint64_t signatures; /* their sum */
	uint64_t proves;     /* the statement that a receiver has verified; 0: none yet */
	uint64_t signers[];  /* a bit for each validator */
};

/* An entry of P in a view change: `batch` prepared at `instance` in `view`. In F it is a fast vote of the sender and
 * has no proof. */
struct pbft_prepared {
	uint64_t instance, view;
	const struct batch *batch;
	const struct pbft_proof *proof; /* the pre-prepare and the matching prepares */
};

/* The body of a view-change message. */
struct pbft_view_change {
	uint32_t n_signatures; /* the number of signatures in the message, or of its entries with MACs */
	uint32_t from;
	uint64_t view;
	uint64_t stable; /* n, the last stable checkpoint */
	uint64_t stable_digest;
	const struct pbft_proof *stable_proof; /* C, its checkpoint messages; NULL if n is 0 */
	/* The sender's signature over all other fields, since a new view contains the message. */
	uint64_t signature;
	uint32_t n_prepared, n_fast;
	const struct pbft_prepared *fast; /* F, in ascending order of instances; see fast.c */
	struct pbft_prepared prepared[];  /* P, in ascending order of instances */
};

/* The body of a new view: V, from which every replica computes the same O. */
struct pbft_new_view {
	uint32_t n_signatures; /* the number of signatures in the message */
	uint32_t from;
	uint64_t view;
	uint64_t signature; /* the primary's signature, since others may resend the message */
	uint32_t n_view_changes;
	uint32_t size_bytes;
	const struct pbft_view_change *view_changes[];
};

#endif
