/* A mempool between clients and the protocol, as in Narwhal [danezis2022]. Workers collect requests in batches and send
 * these to all validators. The protocol orders the digests of the batches.
 *
 *   workers.c    collects batches, sends them, and counts their acknowledgements
 *   primaries.c  with `headers`: certifies digests in rounds before they are offered
 *   digests.c    offers digests to the protocol, and translates its reports
 *   voters.c     unless digests are certified: holds back messages until their batches are there
 *   execution.c  fetches missing batches, and executes instances when their batches are there
 *   answers.c    replies to clients
 *
 * The protocol takes a digest for a transaction. Digests are numbered from 0 as their batches reach a quorum, so no
 * validator can name a batch without one. If `propose` says so, a batch has its digest as soon as a validator may propose it.
 * The mempool replaces the digests in each report by their requests. Checkers,
 * replicas, KPIs and traces therefore see requests, as they do without a mempool.
 *
 * All validators share one copy of each batch. Memory comes from the run's arena. */
#ifndef LAB_MEMPOOL_MEMPOOL_H
#define LAB_MEMPOOL_MEMPOOL_H

#include "lab.h"
#include "sim/mempool.h"

/* Timers of the mempool in traces, after those of a node. */
enum { MEMPOOL_TIMER_CLOSE = NODE_TIMERS, MEMPOOL_TIMER_RETRY };
extern const char mempool_close_timer[], mempool_retry_timer[]; /* their names */
enum { MEMPOOL_BATCH_DELAY, MEMPOOL_HEADER_DELAY, MEMPOOL_RETRY };
extern const struct timer_kind mempool_timers[]; /* ends with a NULL name */

/* Requests by their numbers. */
struct request_list {
	const transaction_id *ids;
	uint32_t n;
};

/* The requests of one client in a batch. One reply can answer them all, and then has this as its body. */
struct batch_part {
	struct request_list requests;
	uint32_t client;
	uint32_t n_answered; /* the first so many requests have their answers */
};

/* A closed batch. It is the body of the workers' messages. */
struct pooled_batch {
	struct request_list requests;
	struct batch_part *parts;
	uint32_t n_parts;
	uint32_t number, origin, worker;
	uint32_t size_bytes;
	uint64_t gas;                /* 0 if blocks have no limit */
	transaction_id digest;       /* TRANSACTION_NONE: no validator may propose it yet */
	uint64_t *holders, *signers; /* a bit for each validator; signers: the acknowledgements until the quorum */
	uint64_t
		*fetchers; /* the same for validators that have asked the sender of a message for it; NULL: no voter waits */
	/* The validators whose workers have begun to verify its requests; NULL: this takes no time. */
	uint64_t *verifiers;
	uint32_t n_signers;
	bool has_quorum;
	bool is_stored_by_origin; /* before, it may only send the batch, and neither propose it nor vote for it */
	sim_time closed_ns;
	struct pooled_batch *next_unsent, *next_offered;
};

struct mempool {
	const struct mempool_settings *settings;
	struct host_ops inner;           /* the functions that handle the translated reports */
	struct pool_worker *workers;     /* by validator and worker */
	struct primary *primaries;       /* by validator; NULL: there are none */
	struct voters *voters;           /* NULL: validators vote without the batches */
	uint32_t *next_worker;           /* by node: the worker that gets its next request */
	uint32_t *part_of;               /* scratch, by node: its part in a batch, from 1 on; otherwise 0 */
	uint32_t *receivers;             /* scratch */
	struct pooled_batch **certified; /* by digest */
	size_t n_certified, certified_capacity;
	struct pooled_batch **offered; /* by validator: a list that includes its digests that it has not executed */
	struct expansion **expansions; /* a hash table with chains */
	size_t n_expansions, expansions_capacity;
	struct executor *executors; /* two for each validator, since it may have a twin */
	bool one_answers;           /* only the validator that has collected a batch answers its requests */
	bool proposes_own;          /* a validator proposes only the batches that it has collected */

	/* For KPIs. */
	uint64_t n_batches, n_requests, n_fetched;
	uint64_t n_digests_committed;
	struct total acknowledged; /* the times from closing a batch until its quorum */
};

/* Puts the mempool between the engine and `ops`. */
void mempool_start(struct lab *lab, struct host_ops *ops);

/* Sends a client's or a gateway's request to a worker of the validator `to`. */
void mempool_submit(struct lab *lab, struct node *from, uint32_t to, transaction_id transaction);
/* Sends a message to the same worker of another validator. */
void mempool_send(struct node *node, uint32_t worker, uint32_t to, struct message *message);

static inline bool is_of_worker(const struct lab *lab, const struct message *message)
{
	return lab->mempool != NULL && mempool_has_kind(message->kind);
}

/* The batch with this digest; NULL: there is none. */
static inline const struct pooled_batch *mempool_batch_of(const struct mempool *mempool, uint64_t digest)
{
	return digest < mempool->n_certified ? mempool->certified[digest] : NULL;
}

/* The requests that a request, a read, a reply or a message of a worker is about. `one` is room for a single request. */
struct request_list requests_in(const struct lab *lab, const struct message *message, transaction_id *one);

/* Have the validators handled all messages that they held back at a certain time? That is the time of the first call after the
 * latest one that returned true. The bodies of such messages must stay in memory. */
bool mempool_has_handled(struct mempool *mempool);

/* The number of transactions that the protocol may name: digests, or else requests. */
size_t protocol_n_transactions(const struct lab *lab);

/* Has the validator executed one of the digests from which `requests` was made, before it has reached the instance? */
bool mempool_has_executed_any(const struct node *node, uint64_t instance, const struct batch *requests);

#endif
