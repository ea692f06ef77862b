/* `transactions`: clients read lists and append to them, several in one transaction.
 *
 *   transactions_app.c     parameters, the lists at the replicas, the plugin
 *   transaction_clients.c  clients, their history, and its check for anomalies
 *   list_append_words.c    requests and answers of external programs
 *   anomalies.c            finds anomalies; based on cycles.c, dependency_graph.c and immutable_lists.c
 *
 * A command's result is one number. With it the client looks up in `outcomes` what the replica read: in a real
 * system this would be part of the reply. */
#ifndef WORKLOADS_TXN_WORKLOAD_H
#define WORKLOADS_TXN_WORKLOAD_H

#include "anomalies.h"

#include "results/kpi.h"
#include "workloads/app.h"
#include "workloads/workload.h"

enum txn_isolation : int {
	TXN_SERIALIZABLE,   /* one command reads and appends at its position in the log */
	TXN_SNAPSHOT,       /* one command reads, a second one appends, and aborts if one of its lists has changed */
	TXN_READ_COMMITTED, /* the same, but it never aborts */
};

struct txn_settings {
	struct workload_common common;
	int64_t keys, length, appends;
	double reads;
	enum txn_isolation isolation;
};

/* A command's body is the transaction's operations (struct txn_op). Its place in the history is that of its item plus
 * argument.integer[0]. */
enum txn_command {
	TXN_READ,   /* reads the keys */
	TXN_WHOLE,  /* reads and appends in order */
	TXN_COMMIT, /* appends alone */
};
enum txn_reject { TXN_COUNTED, TXN_ABORTED };

/* The lists that a command read at some replica, by operation. */
struct txn_outcome {
	struct txn_outcome *next; /* another result of the same command, where replicas differ */
	uint64_t result;
	const struct list *lists[]; /* n_body */
};

/* Shared by all replicas of a run. */
struct txn_shared {
	const struct txn_settings *settings;
	struct lists lists;
	struct txn_outcome **outcomes; /* by command */
	size_t n_outcomes, capacity;
};

#define TXN_RESULT_ABORTED (UINT64_C(1) << 63)

/* NULL: no replica has given this result. */
static inline const struct txn_outcome *txn_outcome_of(
	const struct txn_shared *shared, transaction_id command, uint64_t result)
{
	const struct txn_outcome *outcome = command < shared->n_outcomes ? shared->outcomes[command] : NULL;
	while (outcome != NULL && outcome->result != result) {
		outcome = outcome->next;
	}
	return outcome;
}

/* The number that identifies these lists, which the command has read. Stores them for the client. */
uint64_t txn_result_of(
	struct txn_shared *shared, const struct command *command, const struct list *const *lists, bool aborted);

extern const struct app_words txn_words;

/* transaction_clients.c: outside the replicas. */
struct txn_clients {
	struct txn *txns; /* by item; with external programs, each further attempt has a place of its own */
	size_t n_txns, capacity;
	uint32_t *appended; /* number of appends, by list in use */
	uint32_t clock;     /* counts the clients' events */
	uint32_t n_open;    /* with external programs: items without an answer */
	bool reads_last;    /* their last reads have begun */
	uint64_t n_aborts;
	uint64_t n_anomalies[ANOMALY_N];
	bool analysed; /* the history has been checked, which is done once */
};

extern const struct kpi_table txn_kpis[];
extern const struct table txn_tables[];
bool txn_open(struct outside *outside, void *state, char error[256]);
void txn_arrives(struct outside *outside, void *state, uint32_t item);
bool txn_answered(struct outside *outside, void *state, const struct command *command, uint64_t result);
void txn_judge(struct outside *outside, void *state);
void txn_report(struct outside *outside, void *state);

#endif
