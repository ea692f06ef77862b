/* What the files of the mempool share. */
#ifndef LAB_MEMPOOL_MEMPOOL_INNER_H
#define LAB_MEMPOOL_MEMPOOL_INNER_H

#include "mempool.h"
#include "trace/critical_path.h"

#define DOUBLINGS_MAX 3 /* of `mempool.retry` */

/* The content of an instance: its digests, and their requests under the same digest of the whole. */
struct expansion {
	struct expansion *next;
	const struct batch *digests, *requests;
	bool committed; /* by an honest validator */
};

static inline bool has_bit(const uint64_t *set, uint32_t i)
{
	return (set[i >> 6] >> (i & 63) & 1) != 0;
}

static inline void set_bit(uint64_t *set, uint32_t i)
{
	set[i >> 6] |= UINT64_C(1) << (i & 63);
}

static inline bool has_stored(const struct pooled_batch *batch, uint32_t validator)
{
	return validator == batch->origin ? batch->is_stored_by_origin : has_bit(batch->holders, validator);
}

/* The time until the next attempt after so many failed attempts. */
static inline sim_time retry_wait_ns(const struct lab *lab, uint64_t n_attempts)
{
	unsigned doublings = n_attempts < DOUBLINGS_MAX ? (unsigned)n_attempts : DOUBLINGS_MAX;
	return lab->mempool->settings->retry_ns << doublings;
}

static inline sim_time retry_at(const struct lab *lab, uint64_t n_attempts)
{
	return sim_time_add(lab->world.now, retry_wait_ns(lab, n_attempts));
}

/* One of mempool_timers has expired, and has work to do. */
static inline void timer_acts(const struct node *node, unsigned timer, sim_time waited_ns)
{
	const struct tracer *tracer = node->world->tracer;
	if (tracer != NULL && tracer->timer != NULL) {
		tracer->timer(tracer->context, node, timer == MEMPOOL_RETRY ? MEMPOOL_TIMER_RETRY : MEMPOOL_TIMER_CLOSE);
		paths_name_timer(trace_paths(lab_of(node)), &mempool_timers[timer]);
	}
	world_timer_expires(node->world, &mempool_timers[timer], waited_ns);
}

/* workers.c */
void pool_workers_start(struct lab *lab);
void pool_receive(struct node *node, const struct message *message);
/* A message about the batch. */
struct message *pool_message(struct node *node, enum mempool_kind kind, const struct pooled_batch *batch);
/* `set` has a bit for each of these n validators. */
bool pool_is_quorum(const struct lab *lab, const struct node *node, const uint64_t *set, uint32_t n);

/* primaries.c */
void primaries_start(struct lab *lab);
/* Keeps the digest for the next header of the batch's origin. */
void primary_add(struct lab *lab, struct pooled_batch *batch);
void primary_receive(struct lab *lab, struct node *node, const struct message *message);

/* digests.c */
/* The validator's primary knows a certificate that covers the batch. */
void digest_learn(struct lab *lab, struct node *node, struct pooled_batch *batch);
/* A quorum has acknowledged the batch: numbers its digest and gives it to the protocol or the primary. */
void digest_certify(struct lab *lab, struct node *node, struct pooled_batch *batch);
/* Unless digests are certified: the validator has stored the batch, and offers its digest if it may propose it. */
void digest_receive(struct lab *lab, struct node *node, struct pooled_batch *batch);
/* The same object for all batches with one digest. O(1), except for O(requests) in the first
 * call. Digests that do not exist are left out. */
struct expansion *digests_expand(struct lab *lab, const struct batch *digests);
/* The expansion that has these requests. */
const struct expansion *digests_behind(const struct lab *lab, const struct batch *requests);

/* voters.c */
void voters_start(struct lab *lab);
/* Keeps the message for later if it names a batch that the validator lacks. O(its digests, and the waiting messages). */
bool voter_holds_back(struct lab *lab, struct node *node, const struct message *message);
/* The validator has received a batch that it lacked. */
void voter_continue(struct lab *lab, struct node *node);

/* execution.c */
/* Asks for a missing batch: one validator at first, and other ones and twice as many in each further attempt. */
void pool_fetch(struct node *node, const struct pooled_batch *batch, uint64_t n_attempts);
void execution_start(struct lab *lab, struct host_ops *ops);
/* Has the validator's protocol executed the digest? Its requests may still wait for a missing batch. */
bool execution_has(const struct node *node, transaction_id digest);
/* The validator has received a batch that it lacked. */
void execution_continue(struct lab *lab, struct node *node);

/* answers.c */
void answers_start(struct lab *lab, struct host_ops *ops);
/* The validator has executed these digests. `flags`: enum reply_flags. */
void answers_send(
	struct lab *lab, struct node *node, const struct batch *digests, struct log_place place, unsigned flags);

#endif
