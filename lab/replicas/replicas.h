/* What each validator has executed: transactions, and the application behind them. */
#ifndef LAB_REPLICAS_H
#define LAB_REPLICAS_H

#include "clients/transaction_store.h"

/* An executed batch that may be undone. */
struct tentative {
	uint64_t instance, view;
	const struct batch *batch;
	size_t first;   /* of its commands in the log */
	uint64_t state; /* digest of the application's state before it */
	union {
		uint64_t reply_view; /* the validator's view then, which its replies carry */
		uint64_t history;    /* in final_log: digest of the history up to it */
	};
};

struct tentative_log {
	struct tentative *batches; /* from `first` on */
	size_t first, n, capacity;
	transaction_id *commands; /* in order of execution, and how to undo each */
	unsigned char *undo;      /* undo_stride bytes each */
	size_t n_commands, commands_capacity, undo_capacity;
	uint64_t history; /* in final_log: digest of the history up to the last batch that was dropped */
};

/* The result of a command, for clients that ask again. */
struct reply {
	uint64_t result;
	uint64_t instance; /* 0: not executed */
};

struct replica {
	/* The members that each instance needs come first, in one cache line. */
	alignas(64) uint64_t *executed; /* bits by transaction */
	size_t executed_words;
	uint64_t applied;   /* the last instance executed */
	uint64_t n_applied; /* instances */
	uint64_t n_committed;
	uint64_t history;                /* digest of the executed batches and their instances, without empty ones */
	void *state;                     /* the application's */
	struct tentative_log *tentative; /* NULL: nothing yet */

	uint64_t n_positions;   /* executed transactions, where the protocol promises no order */
	void *treasury;         /* the state of the treasury; NULL: none */
	uint32_t failed_checks; /* bits, by the application's checks */
	struct reply *replies;  /* by transaction, a ring; where results are positions in the log, only at liars */
	size_t replies_capacity;
	struct tentative_log *final_log; /* committed batches, where finality is probabilistic; `first` is 0. NULL: none
									  * yet */
};

struct replicas {
	void (*send_reply)(struct node *, uint32_t to, struct message *); /* at once, or after the time of the execution */
	/* One for each voter, and an empty one that all sources without a vote share. Or one for all validators. */
	struct replica *list;
	struct replica **by_validator;
	uint32_t n;     /* of replicas */
	uint32_t n_up;  /* honest validators that are up, as counted by watch/invariants.c */
	bool is_shared; /* all validators have the same one */
	bool keeps_replies;
	bool revocable;         /* finality is probabilistic */
	bool answers_positions; /* a command's result is its position in the log, so that nothing is executed */
	/* Replicas keep no bits of executed transactions, so that an instance costs O(1) at each. Only behind a mempool, which
	 * knows the executed batches, and where results are positions. */
	bool shares_execution;
	bool answers_elsewhere;      /* tentative execution sends no replies: the mempool or proposer_replies.c does */
	bool any_tentative;          /* some replica has executed a batch before its commit */
	bool compares_batches;       /* compares the batches that replicas execute in one instance */
	size_t undo_stride;          /* bytes of an undo record, aligned for any type */
	size_t treasury_undo_offset; /* where the treasury's part of a record begins */
	struct app_contribution *contributions; /* scratch: contributions for the treasury */
	struct states *states;                  /* watch/replica_states.h; NULL: not checked */
	bool converges;                         /* protocol_converges */
	struct convergence *convergence;        /* convergence.h; NULL: the protocol does not */
	struct repairs *repairs;                /* measure/convergence_kpis.c; NULL: not measured */
	uint64_t settled; /* where finality is probabilistic: the final logs begin after this instance */
};

static inline struct replica *replica_of(const struct lab *lab, uint32_t validator)
{
	return lab->replicas->by_validator[validator];
}

/* Has the validator executed it? */
static inline bool replica_has_executed(const struct replica *replica, transaction_id transaction)
{
	return (transaction >> 6) < replica->executed_words &&
		(replica->executed[transaction >> 6] >> (transaction & 63) & 1) != 0;
}

static inline struct reply *reply_at(const struct replica *replica, transaction_id transaction)
{
	return &replica->replies[transaction & (replica->replies_capacity - 1)];
}

/* The result; zero where the validator has not executed it or has discarded it. Only where replies are kept. */
static inline struct reply replica_kept_reply(
	const struct lab *lab, const struct replica *replica, transaction_id transaction)
{
	uint64_t first = lab->transactions->first;
	bool kept = transaction >= first && transaction - first < replica->replies_capacity;
	return kept ? *reply_at(replica, transaction) : (struct reply){0};
}

static inline struct reply replica_reply_of(const struct lab *lab, uint32_t validator, transaction_id transaction)
{
	return replica_kept_reply(lab, replica_of(lab, validator), transaction);
}

/* twins.c: the replica of the validator's other twin. NULL: it has none. */
const struct replica *twins_other_replica(const struct lab *lab, uint32_t validator);

void replicas_start(struct lab *lab);
/* Discards the results of the transactions from .. to - 1. */
void replicas_discard_replies(struct lab *lab, uint64_t from, uint64_t to);
/* Gives the time to execute the batch's new transactions to the validator's thread. Requires world.executors. */
void replica_charge_execution(struct node *node, const struct batch *batch);
void replica_apply(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch, bool reply);
/* The same if execution is shared. The caller sends the replies. */
void replica_apply_shared(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch, bool reply);
/* Answers a transaction of a batch that the replica has executed at this place. `flags`: enum reply_flags. */
void replica_answer(struct lab *lab, struct node *node, transaction_id id, struct log_place place, unsigned flags);
void replica_reply(struct node *node, transaction_id transaction, uint64_t view);
/* tentative_execution.c */
void replica_apply_tentative(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch);
void replica_confirm(struct node *node, uint64_t instance);
void replica_rollback(struct node *node, uint64_t instance);
/* Undoes committed instances from this one on, where finality is probabilistic. */
void replica_revoked(struct node *node, uint64_t instance);
/* Undoes the committed instance that the replica has executed last, and returns it. */
uint64_t replica_revoke_last(struct lab *lab, struct node *node);
/* Releases the data that would undo the first n instances of the replica's final log. */
void replica_release(struct lab *lab, struct node *node, size_t n);
void replica_read(struct node *node, transaction_id transaction, uint64_t view);
/* A crash has erased the replica's state: it starts from the beginning. */
void replica_reset(struct node *node);
uint32_t replica_transaction_item(const struct node *node, transaction_id transaction);
uint64_t replica_transaction_key(const struct node *node, transaction_id transaction);
void replicas_free(struct lab *lab);
/* At the run's end, where finality is probabilistic: compares the batches that replicas hold. */
void replicas_compare_final(struct lab *lab);
/* Where finality is probabilistic: counts the positions of the settled instances before `end` for the divergence, as far
 * as they are old enough. Call it once for each instance, before its record is discarded. */
void replicas_count_settled(struct lab *lab, uint64_t end);
/* settled_instances.c: no validator will revert the instances up to this one. All validators must be honest and have executed them. */
void replicas_make_irrevocable(struct lab *lab, uint64_t instance);
/* Bytes that grow with the run. */
uint64_t replicas_bytes(const struct lab *lab);
/* The instance in which a replica got the result of this reply: an honest one if possible, else a lying one. 0: none. O(n
 * validators). */
uint64_t replicas_instance_of(const struct lab *lab, const struct message *answer);
/* One replica that has executed nothing, zeroed before. */
void replica_init(struct lab *lab, struct replica *replica);
void replica_finish(struct lab *lab, struct replica *replica);
/* Has the replica executed the transaction, or is the transaction obsolete? */
bool replica_executed(const struct node *node, transaction_id transaction);
bool replica_submitted(const struct node *node, transaction_id transaction);
uint32_t replica_transaction_bytes(const struct node *node, transaction_id transaction);
/* Does the application let the validator vote for the batch? Asked for each COMMAND_OWN in it. */
bool replica_valid(const struct node *node, const struct batch *batch);

/* undo_log.c */

/* Where finality is probabilistic: appends a committed batch to the log, and then each of its commands. The
 * second returns room for the command's undo record, valid until the next call. */
void undo_log_add_batch(struct lab *lab, struct replica *replica, struct log_place place, const struct batch *batch);
void *undo_log_add_command(struct lab *lab, struct replica *replica, transaction_id id);
/* The batch that holds the transaction and is not committed yet; NULL: none. */
const struct tentative *undo_log_find_tentative(const struct replica *replica, transaction_id transaction);
void undo_logs_free(struct replica *replica);
/* Room for one more command. */
void undo_log_grow(const struct lab *lab, struct tentative_log *log);
/* How to undo the log's i-th command; NULL: nothing is needed for that. */
void *undo_record(const struct lab *lab, const struct tentative_log *log, size_t i);
/* Behind the batch's last command. */
size_t batch_end(const struct tentative_log *log, size_t batch);
/* Removes the first n batches of a final log. */
void undo_log_drop(const struct lab *lab, struct tentative_log *log, size_t n);
/* Removes the confirmed batches once they are the larger part. */
void undo_log_compact(const struct lab *lab, struct tentative_log *log);

/* What tentative_execution.c and convergence.c need of replica_execution.c. */

/* Marks the transaction as executed in the instance. False: the replica has executed it before. */
bool replica_mark_executed(struct lab *lab, struct node *node, uint64_t instance, transaction_id id);
/* The replica has executed the instance, which is committed. */
void replica_finish_instance(struct lab *lab, struct node *node, uint64_t instance, const struct batch *batch);
/* Where execution is shared: tells the records about a committed batch. */
void replica_publish_shared(
	struct lab *lab, const struct node *node, struct log_place place, const struct batch *batch);
/* Executes the command on the replica's state. `undo`: room for its undo record, or NULL. */
struct effect replica_execute(
	struct lab *lab, struct replica *replica, transaction_id id, struct log_place place, void *undo);
void replica_keep_reply(const struct lab *lab, struct replica *replica, transaction_id id, struct reply reply);
/* Undoes the command that was executed last. */
void replica_undo(struct lab *lab, struct replica *replica, transaction_id id, const void *undo);
/* Tells clients, records and the application about a committed command. */
void replica_publish(
	struct lab *lab, struct node *node, transaction_id id, struct log_place place, const struct effect *effect);
void replica_send_reply(
	struct lab *lab, struct node *node, transaction_id transaction, uint64_t result, uint64_t view, unsigned flags);

#endif
