/* Tentative execution: a replica executes batches before they are committed (Castro, PhD thesis, MIT 2001,
 * 5.1.2). The executed set and the application's state change at once; `applied` changes when an instance is
 * confirmed.
 *
 * Effects outside the replica (a settled item, an event) can't be undone, and so wait for the confirmation.
 * Then the batch is undone and executed again, this time with its effects. Applications are deterministic, so
 * that this gives the same state. It also checks that undoing restores the state before.
 *
 * Where finality is probabilistic, committed batches can be undone as well. They have a second log of the
 * same kind. Their effects outside stay, and occur again when a command is executed again. */
#include "base/memory.h"
#include "environment.h"
#include "replicas.h"
#include "watch/replica_states.h"
#include "watch/watch.h"

void replica_apply_tentative(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch)
{
	struct lab *lab = lab_of(node);
	struct replica *replica = replica_of(lab, node->id);
	if (replica->tentative == NULL) {
		replica->tentative = arena_new(&lab->world.arena, struct tentative_log);
		lab->replicas->any_tentative = true;
	}
	struct tentative_log *log = replica->tentative;
	struct log_place place = {instance, view};
	watch_tentative(node, instance, batch);
	if (lab->world.executors != NULL) {
		replica_charge_execution(node, batch);
	}
	log->batches = memory_grow(log->batches, sizeof(*log->batches), log->first + log->n + 1, &log->capacity);
	uint64_t reply_view = lab->protocol->view(node);
	log->batches[log->first + log->n++] = (struct tentative){
		instance, view, batch, log->n_commands, replica_digest(lab, replica), .reply_view = reply_view};
	uint32_t n = lab->replicas->shares_execution ? 0 : batch->n;
	bool replies = lab->app->has_clients && !lab->replicas->answers_elsewhere;
	for (uint32_t i = 0; i < n; i++) {
		transaction_id id = batch->transactions[i];
		if (!replica_mark_executed(lab, node, instance, id)) {
			continue;
		}
		undo_log_grow(lab, log);
		log->commands[log->n_commands] = id;
		struct effect effect = replica_execute(lab, replica, id, place, undo_record(lab, log, log->n_commands));
		log->n_commands++;
		if (replies) {
			replica_send_reply(lab, node, id, effect.result, reply_view, REPLY_TENTATIVE);
		}
		if (transaction_is_progress(lab, id)) {
			note_execution(lab, effect.reject != 0);
		}
	}
}

/* Undoes the commands from `end` down to the batch's first. */
static void undo(
	struct lab *lab, struct node *node, const struct tentative_log *log, const struct tentative *batch, size_t end)
{
	struct replica *replica = replica_of(lab, node->id);
	while (lab->replicas->undo_stride > 0 && end > batch->first) {
		end--;
		replica_undo(lab, replica, log->commands[end], undo_record(lab, log, end));
	}
	uint64_t state = replica_digest(lab, replica);
	if (state != batch->state && lab->scenario->checkers && !node->byzantine) {
		watch_violated(lab, "state", node->id, node->id, batch->instance, batch->state, state,
			"after batches were undone, the state (value_b) differs from the state before their execution (value_a)");
	}
}

/* Undoes all batches, executes the first one as committed, and the others tentatively again. Only commands
 * that may still be undone get a new undo record. */
static void execute_committed(struct lab *lab, struct node *node)
{
	struct replica *replica = replica_of(lab, node->id);
	struct tentative_log *log = replica->tentative;
	replica_finish_instance(lab, node, log->batches[log->first].instance, log->batches[log->first].batch);
	for (size_t b = log->first + log->n; b-- > log->first;) {
		undo(lab, node, log, &log->batches[b], batch_end(log, b));
	}
	const struct tentative *first = &log->batches[log->first];
	if (lab->replicas->revocable) {
		undo_log_add_batch(lab, replica, (struct log_place){first->instance, first->view}, first->batch);
	} else if (lab->replicas->shares_execution) {
		replica_publish_shared(lab, node, (struct log_place){first->instance, first->view}, first->batch);
	}
	for (size_t b = log->first; b < log->first + log->n; b++) {
		const struct tentative *batch = &log->batches[b];
		struct log_place place = {batch->instance, batch->view};
		size_t end = batch_end(log, b);
		for (size_t i = batch->first; i < end; i++) {
			void *room = b > log->first    ? undo_record(lab, log, i)
				: lab->replicas->revocable ? undo_log_add_command(lab, replica, log->commands[i])
										   : NULL;
			struct effect effect = replica_execute(lab, replica, log->commands[i], place, room);
			if (b == log->first) {
				replica_publish(lab, node, log->commands[i], place, &effect);
			}
		}
		if (b == log->first && lab->replicas->states != NULL) {
			states_check(lab, node, batch->instance);
		}
	}
}

/* Whether the replica replies again when a batch that it has executed speculatively becomes final. Clients count only
 * tentative replies of the same view together. A validator usually speculates in the view after the block's own, so a reply
 * from any other view may never be part of a quorum. A mempool sends its own replies to every confirmed batch. */
static bool must_reply_again(const struct lab *lab, const struct tentative *batch)
{
	if (!lab->protocol->speculates || lab->replicas->answers_elsewhere) {
		return false;
	}
	return batch->reply_view != batch->view + 1;
}

void replica_confirm(struct node *node, uint64_t instance)
{
	struct lab *lab = lab_of(node);
	struct tentative_log *log = replica_of(lab, node->id)->tentative;
	assert(log != NULL && log->n > 0 && log->batches[log->first].instance == instance);
	const struct tentative confirmed = log->batches[log->first];
	execute_committed(lab, node);
	log->first++;
	log->n--;
	undo_log_compact(lab, log);
	if (must_reply_again(lab, &confirmed)) {
		for (uint32_t i = 0; i < confirmed.batch->n; i++) {
			replica_reply(node, confirmed.batch->transactions[i], confirmed.view);
		}
	}
	if (lab->ending.phase == PHASE_DRAINING) {
		check_completion(lab);
	}
}

/* Removes the last batch from the replica's executed ones. */
static void undo_batch(struct lab *lab, struct node *node, struct tentative_log *log)
{
	struct replica *replica = replica_of(lab, node->id);
	const struct tentative *last = &log->batches[log->first + log->n - 1];
	undo(lab, node, log, last, log->n_commands);
	while (log->n_commands > last->first) {
		transaction_id id = log->commands[--log->n_commands];
		replica->executed[id >> 6] &= ~(UINT64_C(1) << (id & 63));
		if (id - lab->transactions->first < replica->replies_capacity) {
			*reply_at(replica, id) = (struct reply){0};
		}
	}
	log->n--;
}

void replica_rollback(struct node *node, uint64_t instance)
{
	struct lab *lab = lab_of(node);
	struct tentative_log *log = replica_of(lab, node->id)->tentative;
	while (log != NULL && log->n > 0 && log->batches[log->first + log->n - 1].instance >= instance) {
		const struct tentative *last = &log->batches[log->first + log->n - 1];
		watch_undone(node, last->instance, last->view);
		undo_batch(lab, node, log);
	}
}

/* Counts the answers from the last batch that clients have accepted from this replica. */
static void count_reversed(struct lab *lab, const struct node *node, const struct tentative_log *log)
{
	for (size_t i = log->batches[log->n - 1].first; i < log->n_commands && !node->byzantine; i++) {
		const struct transaction *transaction = transaction_of(lab, log->commands[i]);
		uint32_t from = transaction->command.sender, believed = from < node->n_validators ? from : transaction->sent_to;
		lab->watch->n_reversed += transaction->answered && believed == node->id;
	}
}

uint64_t replica_revoke_last(struct lab *lab, struct node *node)
{
	struct replica *replica = replica_of(lab, node->id);
	struct tentative_log *log = replica->final_log;
	assert(log->n > 0);
	const uint64_t instance = log->batches[log->n - 1].instance;
	count_reversed(lab, node, log);
	undo_batch(lab, node, log);
	replica->n_applied--;
	replica->history = log->n == 0 ? log->history : log->batches[log->n - 1].history;
	return instance;
}

/* The undo record of an item's closing holds on to its reports, until the command is executed again without a record. */
void replica_release(struct lab *lab, struct node *node, size_t n)
{
	struct replica *replica = replica_of(lab, node->id);
	struct tentative_log *log = replica->final_log;
	const size_t n_again = lab->app->predicted ? log->n : 0;
	for (size_t b = n_again; b-- > 0;) {
		undo(lab, node, log, &log->batches[b], batch_end(log, b));
	}
	for (size_t b = 0; b < n_again; b++) {
		const struct log_place place = {log->batches[b].instance, log->batches[b].view};
		for (size_t i = log->batches[b].first; i < batch_end(log, b); i++) {
			replica_execute(lab, replica, log->commands[i], place, b < n ? NULL : undo_record(lab, log, i));
		}
	}
	undo_log_drop(lab, log, n);
}

void replica_revoked(struct node *node, uint64_t instance)
{
	struct lab *lab = lab_of(node);
	struct replica *replica = replica_of(lab, node->id);
	assert(replica->tentative == NULL || replica->tentative->n == 0);
	assert(instance > 0 && instance <= replica->applied);
	if (!watch_revoked(node, instance)) {
		return;
	}
	struct tentative_log *log = replica->final_log;
	while (log->n > 0 && log->batches[log->n - 1].instance >= instance) {
		replica_revoke_last(lab, node);
	}
	replica->applied = instance - 1;
}
