/* Execution behind a mempool. For the protocol, a digest is executed as soon as it says so. The replica follows when the
 * validator has the batches, and fetches those that it lacks.
 *
 * The protocol's steps wait in one queue for each validator, so that the replica sees them in their order. Reads wait there
 * too: a read must see all instances that the protocol had executed before it. The queue survives a crash, as the
 * protocol's log does. */
#include "mempool_inner.h"

#include "attackers/conduct.h"
#include "replicas/replicas.h"
#include "watch/client_promises.h"

#include <string.h>

enum step_kind { APPLY, APPLY_TENTATIVE, CONFIRM, ROLLBACK, REVOKE, READ };

struct step {
	enum step_kind kind;
	transaction_id read;
	struct log_place place;
	const struct expansion *content; /* of APPLY and APPLY_TENTATIVE */
	uint64_t reply_view;             /* of APPLY_TENTATIVE: the view of the validator at that time */
};

struct executed_digest {
	uint64_t instance;
	transaction_id digest;
};

struct executor {
	uint64_t *executed; /* a bit for each digest */
	size_t n_words;
	struct executed_digest *undoable; /* in order of execution */
	size_t n_undoable, undoable_capacity;
	uint64_t applied;   /* the last committed instance that the protocol has executed */
	struct step *steps; /* those from `first` to n_steps wait */
	size_t first, n_steps, steps_capacity;
	uint32_t n_present;                 /* the validator has the first so many batches of the first step */
	bool is_timed;                      /* a call of fetch_again is due */
	const struct pooled_batch *awaited; /* the first missing batch when that call was scheduled */
};

static struct executor *executor_of(const struct node *node)
{
	return &lab_of(node)->mempool->executors[2 * (size_t)node->id + node->twin];
}

bool execution_has(const struct node *node, transaction_id digest)
{
	const struct executor *executor = executor_of(node);
	return digest >> 6 < executor->n_words && has_bit(executor->executed, digest);
}

bool mempool_has_executed_any(const struct node *node, uint64_t instance, const struct batch *requests)
{
	const struct batch *digests = digests_behind(lab_of(node), requests)->digests;
	for (uint32_t i = 0; i < digests->n && instance > executor_of(node)->applied; i++) {
		if (execution_has(node, digests->transactions[i])) {
			return true;
		}
	}
	return false;
}

static void mark_executed(struct node *node, uint64_t instance, const struct batch *digests, bool may_undo)
{
	struct executor *executor = executor_of(node);
	struct arena *arena = node_arena(node);
	for (uint32_t i = 0; i < digests->n; i++) {
		transaction_id digest = digests->transactions[i];
		if (execution_has(node, digest)) {
			exactly_once_skipped(node, instance, lab_of(node)->mempool->certified[digest]->requests.ids[0]);
			continue;
		}
		executor->executed = arena_grow(
			arena, executor->executed, sizeof(uint64_t), executor->n_words, (digest >> 6) + 1, &executor->n_words);
		set_bit(executor->executed, digest);
		if (may_undo) {
			executor->undoable = arena_grow(arena, executor->undoable, sizeof(*executor->undoable),
				executor->n_undoable, executor->n_undoable + 1, &executor->undoable_capacity);
			executor->undoable[executor->n_undoable++] = (struct executed_digest){instance, digest};
		}
	}
}

static void unmark_from(struct executor *executor, uint64_t instance)
{
	while (executor->n_undoable > 0 && executor->undoable[executor->n_undoable - 1].instance >= instance) {
		transaction_id digest = executor->undoable[--executor->n_undoable].digest;
		executor->executed[digest >> 6] &= ~(UINT64_C(1) << (digest & 63));
	}
}

static void confirm_step(struct lab *lab, struct node *node, uint64_t instance)
{
	const struct tentative_log *log = replica_of(lab, node->id)->tentative;
	assert(log != NULL && log->n > 0);
	struct tentative first = log->batches[log->first];
	lab->mempool->inner.confirm(node, instance);
	answers_send(lab, node, digests_behind(lab, first.batch)->digests, (struct log_place){instance, first.view}, 0);
}

static void perform(struct lab *lab, struct node *node, const struct step *step)
{
	const struct host_ops *inner = &lab->mempool->inner;
	struct log_place place = step->place;
	switch (step->kind) {
	case APPLY:
		inner->apply(node, place.instance, place.view, step->content->requests, false);
		answers_send(lab, node, step->content->digests, place, 0);
		break;
	case APPLY_TENTATIVE:
		inner->apply_tentative(node, place.instance, place.view, step->content->requests);
		place.view = step->reply_view;
		answers_send(lab, node, step->content->digests, place, REPLY_TENTATIVE);
		break;
	case CONFIRM:
		confirm_step(lab, node, place.instance);
		break;
	case ROLLBACK:
		inner->rollback(node, place.instance);
		break;
	case REVOKE:
		inner->revoked(node, place.instance);
		break;
	case READ:
		inner->read(node, step->read, place.view);
		break;
	}
}

/* The first batch of a step that the validator lacks, from *i on; NULL: none. */
static const struct pooled_batch *next_missing(const struct node *node, const struct step *step, uint32_t *i)
{
	const struct mempool *mempool = lab_of(node)->mempool;
	for (; step->content != NULL && *i < step->content->digests->n; ++*i) {
		const struct pooled_batch *batch = mempool->certified[step->content->digests->transactions[*i]];
		if (!has_bit(batch->holders, node->id)) {
			return batch;
		}
	}
	return NULL;
}

/* The batch for which the validator waits; NULL: no step waits. */
static const struct pooled_batch *first_missing(const struct node *node, struct executor *executor)
{
	bool waits = executor->first < executor->n_steps;
	return waits ? next_missing(node, &executor->steps[executor->first], &executor->n_present) : NULL;
}

/* Asks validators that have acknowledged the batch. If a digest has no certificate that names them, it asks any others. */
void pool_fetch(struct node *node, const struct pooled_batch *batch, uint64_t n_attempts)
{
	bool asks_any = lab_of(node)->mempool->voters != NULL;
	uint32_t n = asks_any ? node->n_validators - 1 : batch->n_signers;
	assert(n > 0);
	uint64_t n_asked = UINT64_C(1) << (n_attempts < 20 ? n_attempts : 20);
	uint64_t first = ((uint64_t)node->id + batch->number + n_asked - 1) % n;
	for (uint32_t to = 0, rank = 0; to < node->n_validators; to++) {
		bool may_ask = asks_any ? to != node->id : has_bit(batch->signers, to);
		if (may_ask && (rank++ + n - first) % n < n_asked) {
			assert(to != node->id);
			mempool_send(node, batch->worker, to, pool_message(node, MEMPOOL_FETCH, batch));
		}
	}
}

static void fetch_missing(struct node *node, const struct step *step, uint64_t n_attempts)
{
	const struct pooled_batch *batch;
	for (uint32_t i = 0; (batch = next_missing(node, step, &i)) != NULL; i++) {
		node_log(node, "a batch to execute is missing -> fetch it");
		pool_fetch(node, batch, n_attempts);
	}
}

static void fetch_again(struct world *world, void *context, uint64_t n_attempts);

static void wait_for_batches(struct node *node, uint64_t n_attempts)
{
	struct executor *executor = executor_of(node);
	executor->awaited = first_missing(node, executor);
	executor->is_timed = executor->awaited != NULL;
	if (executor->is_timed) {
		world_call_at(node->world, retry_at(lab_of(node), n_attempts), fetch_again, node, n_attempts);
	}
}

static void fetch_again(struct world *world, void *context, uint64_t n_attempts)
{
	struct node *node = context;
	struct executor *executor = executor_of(node);
	if (world_defer(world, node->id, fetch_again, context, n_attempts)) {
		return;
	}
	if (first_missing(node, executor) != executor->awaited) {
		wait_for_batches(node, 0);
		return;
	}
	if (node->alive) {
		timer_acts(node, MEMPOOL_RETRY, retry_wait_ns(world->host, n_attempts));
		for (size_t i = executor->first; i < executor->n_steps; i++) {
			fetch_missing(node, &executor->steps[i], n_attempts + 1);
		}
	}
	wait_for_batches(node, n_attempts + 1);
}

static void enqueue(struct node *node, struct executor *executor, const struct step *step)
{
	if (executor->first > executor->n_steps / 2) {
		executor->n_steps -= executor->first;
		memmove(executor->steps, executor->steps + executor->first, executor->n_steps * sizeof(*step));
		executor->first = 0;
	}
	executor->steps = arena_grow(node_arena(node), executor->steps, sizeof(*step), executor->n_steps,
		executor->n_steps + 1, &executor->steps_capacity);
	executor->steps[executor->n_steps++] = *step;
}

/* Twins never wait, since only the twin that is running can execute. Until the attack, the first is an honest validator. */
static void take_step(struct node *node, struct step step)
{
	struct lab *lab = lab_of(node);
	struct executor *executor = executor_of(node);
	uint32_t i = 0;
	bool is_twin = lab->attacks.twins != NULL && (node->twin != 0 || conduct_has_lied(lab, node->id));
	if (executor->first == executor->n_steps && (is_twin || next_missing(node, &step, &i) == NULL)) {
		perform(lab, node, &step);
		return;
	}
	enqueue(node, executor, &step);
	fetch_missing(node, &step, 0);
	if (!executor->is_timed && node_may_miss(node)) {
		wait_for_batches(node, 0);
	}
}

void execution_continue(struct lab *lab, struct node *node)
{
	struct executor *executor = executor_of(node);
	while (executor->first < executor->n_steps && first_missing(node, executor) == NULL) {
		struct step step = executor->steps[executor->first++];
		executor->n_present = 0;
		perform(lab, node, &step);
	}
}

/* The protocol's reports. The mempool decides which validators reply. */

static void apply(struct node *node, uint64_t instance, uint64_t view, const struct batch *digests, bool reply)
{
	struct lab *lab = lab_of(node);
	const struct expansion *content = digests_expand(lab, digests);
	mark_executed(node, instance, content->digests, lab->replicas->revocable);
	executor_of(node)->applied = instance;
	take_step(node, (struct step){.kind = APPLY, .place = {instance, view}, .content = content});
}

static void apply_tentative(struct node *node, uint64_t instance, uint64_t view, const struct batch *digests)
{
	struct lab *lab = lab_of(node);
	struct step step = {.kind = APPLY_TENTATIVE,
		.place = {instance, view},
		.content = digests_expand(lab, digests),
		.reply_view = lab->protocol->view(node)};
	mark_executed(node, instance, step.content->digests, true);
	take_step(node, step);
}

static void confirm(struct node *node, uint64_t instance)
{
	struct executor *executor = executor_of(node);
	executor->applied = instance;
	take_step(node, (struct step){.kind = CONFIRM, .place = {instance}});
}

/* Confirmed instances stay. */
static void rollback(struct node *node, uint64_t instance)
{
	struct executor *executor = executor_of(node);
	unmark_from(executor, instance > executor->applied ? instance : executor->applied + 1);
	take_step(node, (struct step){.kind = ROLLBACK, .place = {instance}});
}

static void revoked(struct node *node, uint64_t instance)
{
	struct executor *executor = executor_of(node);
	if (lab_of(node)->replicas->revocable) {
		unmark_from(executor, instance);
		executor->applied = instance - 1;
	}
	take_step(node, (struct step){.kind = REVOKE, .place = {instance}});
}

static void answer_read(struct node *node, transaction_id transaction, uint64_t view)
{
	take_step(node, (struct step){.kind = READ, .read = transaction, .place = {.view = view}});
}

static void forget(struct node *node)
{
	struct executor *executor = executor_of(node);
	*executor = (struct executor){.is_timed = executor->is_timed, .awaited = executor->awaited};
	lab_of(node)->mempool->inner.forget(node);
}

void execution_start(struct lab *lab, struct host_ops *ops)
{
	lab->mempool->executors = arena_array(&lab->world.arena, struct executor, 2 * (size_t)lab->world.n_validators);
	ops->executed = execution_has;
	ops->apply = apply;
	ops->apply_tentative = apply_tentative;
	ops->confirm = confirm;
	ops->rollback = rollback;
	ops->revoked = revoked;
	ops->read = answer_read;
	ops->forget = forget;
}
