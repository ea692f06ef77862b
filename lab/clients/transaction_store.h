/* Transactions by number, and a record of each if required. */
#ifndef LAB_TRANSACTION_STORE_H
#define LAB_TRANSACTION_STORE_H

#include "lab.h"
#include "workloads/app.h"

/* Bytes on the wire besides the payload: client, timestamp, operation, authenticator. */
#define REQUEST_HEADER_BYTES 40
#define REPLY_BYTES 64

/* The signature of a validator's report or reply, in addition to these bytes. */
static inline uint32_t transaction_signature_bytes(const struct lab *lab)
{
	return lab->macs ? 0 : lab->world.settings.signature_bytes;
}

#define TRANSACTION_STEP (1 << 6)     /* a flag of transactions that change the members (membership/reviews.c) */
#define TRANSACTION_TREASURY (1 << 7) /* a flag of transactions that belong to the application for rewards */

struct transaction {
	struct command command; /* complete before it is sent */
	uint64_t instance;      /* the instance that executed it */
	sim_time sent_at;       /* when the client sent it first, or first after an outage */
	uint32_t item;          /* OUTSIDE_NO_ITEM: it belongs to no item */
	uint32_t sent_to;       /* the validator to which the client sent it last */
	uint32_t replies;       /* index into the client's reply counts (or sets), or NODE_NONE; for a COMMAND_OWN: index
							 * into transactions.supporters plus 1, or 0 */
	uint8_t flags;          /* enum command_flags, and the two above */
	bool unordered;         /* sent as a MESSAGE_READ */
	bool answered;
	bool confirmed;       /* a validator has confirmed that it received the request (request_receipts.c) */
	bool events_recorded; /* its events are in /events */
	uint8_t queue_state;  /* measure/backlog.c */
	bool awaits_program;  /* sent to a node that is a program of its own, and not answered */
	bool validated;       /* a COMMAND_OWN that some validator has voted on */
	bool sent_anew;       /* sent_at is no longer its first sending */
	bool committed;       /* by some honest validator; set only by measure/first_commit.c */
	bool is_in_its_batch; /* the committed batch of `instance` has it; set only by retention.c */
	bool was_proposed;    /* set only if transactions.marks_proposed */
	bool is_censored;     /* some attacker has ignored it */
};

/* The times of a transaction, for /transactions; SIM_NEVER: never. */
struct transaction_record {
	sim_time submitted, ordered, answered;
	uint64_t instance, view;
	uint32_t answered_by; /* the sender of the last reply that the client needed */
	const char *reject;   /* the application's reason for rejecting it; "": accepted */
};

struct transactions {
	struct transaction *list; /* by number, a ring (ring.h) */
	size_t n, capacity;
	uint64_t first;                  /* those before are discarded (retention.h) */
	bool tracked;                    /* transactions are recorded or traced */
	bool has_other_apps;             /* there is a treasury, or `steps` */
	struct outside *steps;           /* the application of the steps of `membership`; NULL: there has been none */
	bool any_own;                    /* some transactions are a COMMAND_OWN */
	bool any_recurs;                 /* some transactions are a COMMAND_RECURS */
	bool marks_proposed;             /* the protocol may forget requests that were in a block */
	uint64_t n_validated, n_refused; /* COMMAND_OWN transactions that validators have voted on, and those with too
									  * many refusals to be ordered */
	uint64_t *supporters;            /* for each refused command: one bit for each validator that has not refused it */
	uint32_t n_contested;
	size_t in_favour_capacity;
	struct backlog *backlog;            /* backlog.h; NULL: the workload's queue is unlimited */
	struct transaction_record *records; /* by number; NULL: not recorded */
	size_t records_capacity;
};

static inline struct transaction *transaction_of(const struct lab *lab, transaction_id transaction)
{
	assert(transaction >= lab->transactions->first); /* older ones have been discarded */
	return &lab->transactions->list[transaction & (lab->transactions->capacity - 1)];
}

/* May only the sender's validator propose it? */
static inline bool transaction_is_own(const struct transaction *transaction)
{
	return (transaction->flags & COMMAND_OWN) != 0;
}

/* Has the client received its answer? */
static inline bool transaction_is_answered(const struct lab *lab, transaction_id transaction)
{
	return transaction < lab->transactions->first || transaction_of(lab, transaction)->answered;
}

/* Does its execution count as progress for the liveness bound? */
static inline bool transaction_is_progress(const struct lab *lab, transaction_id transaction)
{
	return !lab->transactions->any_recurs || (transaction_of(lab, transaction)->flags & COMMAND_RECURS) == 0;
}

void transactions_start(struct lab *lab);
void transactions_free(struct lab *lab);
/* Bytes that grow with the run. */
uint64_t transactions_bytes(const struct lab *lab);
/* Adds a transaction. Existing ones may move. */
transaction_id transaction_new(const struct outside *from, uint32_t item, const struct command *command);
uint64_t transaction_gas(const struct lab *lab, transaction_id id);
/* The number of transactions that fit into a batch by their gas: sim/node.h. */
uint32_t transactions_fitting(const struct node *node, const transaction_id *transactions, uint32_t n);

/* Called if transactions are recorded or traced. */
void transaction_submitted(struct lab *lab, transaction_id transaction);
/* A validator has executed it. Only the first honest validator is recorded. */
void transaction_executed(
	struct lab *lab, const struct node *node, transaction_id transaction, struct log_place place, const char *reject);
/* `by`: the validator that sent the last required reply. */
void transaction_answered(struct lab *lab, transaction_id transaction, uint32_t by);
/* Records the events of a finally executed transaction, as reported by the first honest validator. */
void transaction_record_events(struct lab *lab, const struct node *node, transaction_id transaction,
	struct log_place place, const struct effect *effect);
void transactions_table(struct lab *lab);

#endif
