/* The log of executed batches with their undo records. It contains uncommitted batches and, if finality is
 * probabilistic, also committed ones. */
#include "base/memory.h"
#include "replicas.h"
#include "watch/replica_states.h"

#include <stdlib.h>
#include <string.h>

void *undo_record(const struct lab *lab, const struct tentative_log *log, size_t i)
{
	return log->undo == NULL ? NULL : log->undo + i * lab->replicas->undo_stride; /* NULL: nothing is needed */
}

/* Room for one more command. */
void undo_log_grow(const struct lab *lab, struct tentative_log *log)
{
	size_t n = log->n_commands + 1;
	log->commands = memory_grow(log->commands, sizeof(*log->commands), n, &log->commands_capacity);
	if (lab->replicas->undo_stride > 0) {
		log->undo = memory_grow(log->undo, lab->replicas->undo_stride, n, &log->undo_capacity);
	}
}

size_t batch_end(const struct tentative_log *log, size_t batch)
{
	return batch + 1 < log->first + log->n ? log->batches[batch + 1].first : log->n_commands;
}

/* Moves the batches from `first` on to the beginning. */
static void close_gap(const struct lab *lab, struct tentative_log *log)
{
	size_t gone = log->n == 0 ? log->n_commands : log->batches[log->first].first, stride = lab->replicas->undo_stride;
	log->n_commands -= gone;
	if (log->n_commands > 0) {
		memmove(log->commands, log->commands + gone, log->n_commands * sizeof(*log->commands));
	}
	if (log->n_commands > 0 && stride > 0) {
		memmove(log->undo, log->undo + gone * stride, log->n_commands * stride);
	}
	for (size_t i = 0; i < log->n; i++) {
		log->batches[i] = log->batches[log->first + i];
		log->batches[i].first -= gone;
	}
	log->first = 0;
}

/* Removes confirmed batches once they outnumber the others. */
void undo_log_compact(const struct lab *lab, struct tentative_log *log)
{
	if (log->n == 0) {
		log->first = 0;
		log->n_commands = 0;
	} else if (log->first > log->n) {
		close_gap(lab, log);
	}
}

void undo_log_drop(const struct lab *lab, struct tentative_log *log, size_t n)
{
	if (n > 0) {
		log->history = log->batches[n - 1].history;
		log->first = n;
		log->n -= n;
		close_gap(lab, log);
	}
}

void undo_log_add_batch(struct lab *lab, struct replica *replica, struct log_place place, const struct batch *batch)
{
	if (replica->final_log == NULL) {
		replica->final_log = arena_new(&lab->world.arena, struct tentative_log);
	}
	struct tentative_log *log = replica->final_log;
	log->batches = memory_grow(log->batches, sizeof(*log->batches), log->n + 1, &log->capacity);
	log->batches[log->n++] = (struct tentative){
		place.instance, place.view, batch, log->n_commands, replica_digest(lab, replica), .history = replica->history};
}

void *undo_log_add_command(struct lab *lab, struct replica *replica, transaction_id id)
{
	struct tentative_log *log = replica->final_log;
	undo_log_grow(lab, log);
	log->commands[log->n_commands] = id;
	return undo_record(lab, log, log->n_commands++);
}

const struct tentative *undo_log_find_tentative(const struct replica *replica, transaction_id transaction)
{
	const struct tentative_log *log = replica->tentative;
	for (size_t b = log == NULL ? 0 : log->first + log->n; b > 0 && b > log->first; b--) {
		for (size_t i = log->batches[b - 1].first; i < batch_end(log, b - 1); i++) {
			if (log->commands[i] == transaction) {
				return &log->batches[b - 1];
			}
		}
	}
	return NULL;
}

static void free_log(struct tentative_log *log)
{
	if (log != NULL) {
		free(log->batches);
		free(log->commands);
		free(log->undo);
	}
}

void undo_logs_free(struct replica *replica)
{
	free_log(replica->tentative);
	free_log(replica->final_log);
}
