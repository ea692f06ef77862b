/* `kv`: a key-value store that clients read and write.
 *
 *   kv.c            parameters, the store at the replicas, the plugin
 *   kv_clients.c    the clients, and their history for the check of linearizability
 *   linearizable.c  the check of linearizability
 *
 * A result is one number. It contains the key's version and value after the command, and whether the command was
 * aborted. Clients know the store only from results. */
#ifndef WORKLOADS_KV_H
#define WORKLOADS_KV_H

#include "results/kpi.h"
#include "workloads/app.h"
#include "workloads/workload.h"

enum kv_concurrency : int {
	KV_CONCURRENCY_OFF,        /* puts always take effect */
	KV_CONCURRENCY_OPTIMISTIC, /* a put carries the version that its client knows, and aborts if the key has a newer
	                            * one */
};

enum kv_aborted : int { KV_ABORTED_RETRY, KV_ABORTED_DROP };

struct kv_settings {
	struct workload_common common;
	int64_t keys; /* private keys of each client */
	double reads;
	enum kv_concurrency concurrency;
	enum kv_aborted aborted;
};

/* The commands. The subject is the key. A put's argument.integer[0] is the version that its client knows. */
enum kv_command { KV_GET, KV_PUT };
enum kv_reject { KV_COUNTED, KV_ABORTED };

/* Key 0 is shared. The private keys of client c are 1 + c * keys and the keys - 1 after it. */
#define KV_KEY_SHARED 0

struct kv_choice {
	uint32_t key;
	bool put;
};

/* The number of keys, including the shared one. */
uint32_t kv_n_keys(const struct kv_settings *settings);

/* The operation that client number `client` (from 0) requests with this item's stream. */
struct kv_choice kv_choose(const struct kv_settings *settings, struct random_stream *stream, uint32_t client);

/* An entry of the store, and the result of a command. The version counts the puts of the key (modulo 2^31). The value
 * is the transaction that wrote it, TRANSACTION_NONE at first. */
struct kv_entry {
	uint32_t version, value;
};

#define RESULT_ABORTED (UINT64_C(1) << 63)
#define VERSION_BITS 31
#define VERSION_MASK ((UINT32_C(1) << VERSION_BITS) - 1)

/* Extracts the key's version and value from a result. Returns whether the command was aborted. RESULT_ERROR
 * (program_errors.h) contains no entry. */
bool kv_result(uint64_t result, struct kv_entry *entry);

/* kv_clients.c: the outside half. */

/* A client's operation, by command. The laboratory discards commands; these smaller records are kept for the whole
 * run. */
struct kv_operation {
	sim_time answered_at;
	uint64_t result;
	uint32_t invoked, answered; /* positions in the order of the clients' events; 0: not yet */
	uint32_t key, client;
	transaction_id retry; /* the command that repeats an aborted one; 0: none, since command 0 repeats none */
	bool put, aborted;
	bool untold;   /* aborted without information about the key */
	bool then_put; /* a get that reads the version for an endorsed or repeated put */
};

struct kv_clients {
	struct kv_operation **operations; /* by command, in chunks */
	size_t n_chunks, capacity;
	uint32_t *known; /* by client: the known versions of the shared key and of its private keys */
	uint32_t moment; /* position of the clients' latest event */
	uint64_t n_aborts, n_retries;
};

#define KV_OUTSIDE_SIZE sizeof(struct kv_clients)

extern const struct kpi_table kv_kpis[];
extern const struct column kv_columns[];
bool kv_open(struct outside *outside, void *state, char error[256]);
void kv_arrives(struct outside *outside, void *state, uint32_t item);
void kv_executed(struct outside *outside, void *state, uint32_t node, const struct command *command,
	struct log_place place, const struct effect *effect);
bool kv_answered(struct outside *outside, void *state, const struct command *command, uint64_t result);
void kv_judge(struct outside *outside, void *state);
void kv_cells(struct outside *outside, const void *state, const struct command *command, union cell *cells);

#endif
