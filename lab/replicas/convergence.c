/* See convergence.h. A set of instances is known by the sum of their digests. All memory comes from the run's arena. */
#include "convergence.h"

#include "environment.h"
#include "measure/measure.h"
#include "replicas.h"
#include "attackers/report_versions.h"
#include "watch/replica_states.h"
#include "watch/watch.h"

#include <inttypes.h>

static void change_set(const struct node *node, uint64_t instance, bool adds)
{
	struct convergence *convergence = convergence_of(lab_of(node));
	struct converging_replica *own = &convergence->list[node->id];
	const uint64_t digest = app_digest(instance, app_digest(instance, 0)), change = adds ? digest : -digest;
	own->set += change;
	for (size_t place = 0; place < REPAIRS_MAX; place++) {
		own->old_sets[place] += instance < convergence->marks[place] ? change : 0;
	}
	convergence->is_changing = true;
}

/* --- The protocol's reports --- */

static void proposed(struct node *node, uint64_t instance, uint64_t stamp_ns, const struct batch *batch)
{
	struct lab *lab = lab_of(node);
	struct convergence *convergence = convergence_of(lab);
	if (measure_records(lab, convergence->table)) {
		convergence->stamps = arena_grow(&lab->world.arena, convergence->stamps, sizeof(sim_time),
			convergence->stamps_capacity, instance + 1, &convergence->stamps_capacity);
		convergence->stamps[instance] = (sim_time)stamp_ns;
	}
	convergence->inner.proposed(node, instance, 0, batch);
}

static void execute(struct node *node, struct log_place place, transaction_id id, bool reply)
{
	struct lab *lab = lab_of(node);
	struct replica *replica = replica_of(lab, node->id);
	struct effect effect = replica_execute(lab, replica, id, place, undo_log_add_command(lab, replica, id));
	if (lab->app->execute == NULL) { /* the result of an opaque request is its position in the log */
		effect.result = convergence_of(lab)->list[node->id].n_positions + replica->final_log->n_commands;
		replica_keep_reply(lab, replica, id, (struct reply){effect.result, place.instance});
	}
	replica_publish(lab, node, id, place, &effect);
	if (reply && lab->app->has_clients) {
		replica_send_reply(lab, node, id, effect.result, place.view, 0);
	}
	if (transaction_is_progress(lab, id)) {
		note_progress(lab);
	}
}

static void apply(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch, bool reply)
{
	struct lab *lab = lab_of(node);
	const struct log_place place = {instance, view};
	assert(batch->n == 1);
	change_set(node, instance, true);
	if (lab->world.executors != NULL) {
		replica_charge_execution(node, batch);
	}
	replica_finish_instance(lab, node, instance, batch);
	undo_log_add_batch(lab, replica_of(lab, node->id), place, batch);
	if (replica_mark_executed(lab, node, instance, batch->transactions[0])) {
		execute(node, place, batch->transactions[0], reply);
	}
	if (lab->replicas->states != NULL) {
		states_check(lab, node, instance);
	}
}

static void revoked(struct node *node, uint64_t instance)
{
	struct lab *lab = lab_of(node);
	uint64_t depth = 0;
	assert(instance > convergence_of(lab)->list[node->id].settled);
	digest_add(&lab->world.digest, UINT64_C(0xed) << 56 | node->id, instance);
	for (uint64_t last = 0; last != instance; depth++) {
		last = replica_revoke_last(lab, node);
		change_set(node, last, false);
	}
	lab->watch->n_reorganisations++;
	lab->watch->depth_max = depth > lab->watch->depth_max ? depth : lab->watch->depth_max;
}

static void forget(struct node *node)
{
	struct convergence *convergence = convergence_of(lab_of(node));
	convergence->list[node->id] = (struct converging_replica){0};
	convergence->inner.forget(node);
}

/* --- The table `logs` --- */

static void describe(const struct lab *lab, uint32_t validator, transaction_id id, char command[80], char result[80])
{
	const struct command *executed = &transaction_of(lab, id)->command;
	const struct outside *outside = environment_of(lab, id);
	snprintf(command, 80, "%s", outside->app->commands[executed->kind].name);
	if (outside->app->tell != NULL) {
		outside->app->tell(outside->settings, executed, command, 80);
	}
	const struct reply reply = replica_reply_of(lab, validator, id);
	if (reply.instance != 0 && outside->app->tell_result != NULL) {
		outside->app->tell_result(outside->settings, executed, reply.result, result, 80);
	} else if (reply.instance != 0) {
		snprintf(result, 80, "%" PRIu64, reply.result);
	}
}

/* Adds the first n instances of the validator's undo log, of which the first n_final are final. */
static void add_rows(struct lab *lab, uint32_t validator, size_t n, size_t n_final)
{
	const struct convergence *convergence = convergence_of(lab);
	const struct tentative_log *log = replica_of(lab, validator)->final_log;
	for (size_t k = 0; k < n && measure_records(lab, convergence->table); k++) {
		const struct tentative *entry = &log->batches[k];
		const struct instance_record *record = watch_instance(lab, entry->instance);
		char command[80] = "", result[80] = "";
		int64_t position = -1;
		if (entry->first < batch_end(log, k)) {
			position = (int64_t)(convergence->list[validator].n_positions + entry->first + 1);
			describe(lab, validator, log->commands[entry->first], command, result);
		}
		measure_row(lab, convergence->table,
			(union cell[]){{.integer = (int64_t)lab->number.run}, {.integer = validator}, {.integer = position},
				{.integer = entry->batch->transactions[0]}, {.integer = convergence->stamps[entry->instance]},
				{.integer = record->proposer}, {.real = sim_time_to_s(record->proposed_at)}, {.integer = k < n_final},
				{.string = command}, {.string = result}});
	}
}

/* --- After each handler --- */

static void check_state(struct lab *lab, uint32_t validator)
{
	struct convergence *convergence = convergence_of(lab);
	const struct replica *replica = replica_of(lab, validator);
	const uint64_t set = convergence->list[validator].set;
	const uint64_t state = replica_digest(lab, replica) + (lab->app->digest == NULL ? replica->history : 0);
	struct known_state *known = &convergence->states[set % STATES_KEPT];
	if (known->set != set) {
		*known = (struct known_state){set, state, validator};
	} else if (set != 0 && known->state != state && lab->scenario->checkers) {
		watch_violated(lab, "state", known->validator, validator, 0, known->state, state,
			"have different states after the same transactions");
	}
}

/* The length of the undo log up to its last instance that the protocol calls final. */
static size_t count_final(const struct lab *lab, const struct node *node)
{
	const struct tentative_log *log = replica_of(lab, node->id)->final_log;
	const uint64_t settled = lab->protocol->settled(node);
	size_t n = log->n;
	while (n > 0 && log->batches[n - 1].instance > settled) {
		n--;
	}
	return n;
}

/* A release takes a pass over the undo log, so it waits until half of the log is final. */
static void release_final(struct lab *lab, struct node *node)
{
	struct convergence *convergence = convergence_of(lab);
	struct converging_replica *own = &convergence->list[node->id];
	const struct tentative_log *log = replica_of(lab, node->id)->final_log;
	const uint64_t settled = lab->protocol->settled(node);
	if (settled == own->settled || 2 * (settled - own->settled) < log->n) {
		return;
	}
	const size_t n = count_final(lab, node);
	add_rows(lab, node->id, n, n);
	own->n_positions += n < log->n ? log->batches[n].first : log->n_commands;
	own->settled = lab->replicas->settled = settled;
	replica_release(lab, node, n);
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		if (convergence->list[i].settled < lab->replicas->settled) {
			lab->replicas->settled = convergence->list[i].settled;
		}
	}
}

/* A liar sends each version of a report only to its audience. The other validators get it by the protocol's repair. */
static bool is_withheld(const struct lab *lab, const struct node *node, const struct message *message)
{
	if (lab->attacks.versions == NULL || message->class != CLASS_AGREEMENT) {
		return false;
	}
	const struct batch *batch = message->body;
	return message->instance > lab->replicas->settled && !report_is_for(lab, batch->transactions[0], node->id);
}

static void receive(struct node *node, const struct message *message)
{
	struct lab *lab = lab_of(node);
	struct convergence *convergence = convergence_of(lab);
	if (!is_withheld(lab, node, message)) {
		convergence->inner.receive(node, message);
	}
	if (convergence->is_changing) {
		convergence->is_changing = false;
		check_state(lab, node->id);
		repairs_check(lab);
		if (lab->ending.phase == PHASE_DRAINING) {
			check_completion(lab);
		}
	}
}

static void timer(struct node *node, unsigned which)
{
	struct lab *lab = lab_of(node);
	convergence_of(lab)->inner.timer(node, which);
	assert(!convergence_of(lab)->is_changing);
	release_final(lab, node);
}

void convergence_start(struct lab *lab, struct host_ops *ops)
{
	struct convergence *convergence = arena_new(&lab->world.arena, struct convergence);
	convergence->inner = *ops;
	convergence->list = arena_array(&lab->world.arena, struct converging_replica, lab->world.n_validators);
	convergence->table = measure_table(lab, "logs");
	lab->replicas->convergence = convergence;
	ops->proposed = proposed;
	ops->apply = apply;
	ops->revoked = revoked;
	ops->forget = forget;
	ops->receive = receive;
	ops->timer = timer;
}

/* --- The end of the run --- */

/* As for chains, the KPI `divergence` of requests compares the logs that the live replicas hold at the end. A
 * position that one of the diverged logs has not reached does not count as agreement (measure/divergence.h). */
static void compare_positions(struct lab *lab)
{
	const struct converging_replica *list = convergence_of(lab)->list;
	uint64_t begin = UINT64_MAX, end = 0;
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		const struct tentative_log *log = replica_of(lab, i)->final_log;
		if (log != NULL && lab->world.nodes[i].alive) {
			begin = list[i].n_positions < begin ? list[i].n_positions : begin;
			end = list[i].n_positions + log->n_commands > end ? list[i].n_positions + log->n_commands : end;
		}
	}
	lab->watch->positions.n = end;
	uint64_t open_from = end;
	for (uint64_t position = begin; position < end; position++) {
		transaction_id first = TRANSACTION_NONE;
		bool differs = false;
		uint64_t shortest = open_from; /* of the logs that have this position */
		for (uint32_t i = 0; i < lab->world.n_validators; i++) {
			const struct tentative_log *log = replica_of(lab, i)->final_log;
			const uint64_t at = position - list[i].n_positions;
			if (log != NULL && lab->world.nodes[i].alive && position >= list[i].n_positions && at < log->n_commands) {
				first = first == TRANSACTION_NONE ? log->commands[at] : first;
				differs |= log->commands[at] != first;
				const uint64_t length = list[i].n_positions + log->n_commands;
				shortest = length < shortest ? length : shortest;
			}
		}
		if (differs) {
			lab->watch->positions.n_diverged++;
			open_from = shortest;
		} else if (position >= open_from) {
			lab->watch->positions.n--;
		}
	}
}

void convergence_conclude(struct lab *lab)
{
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		const struct tentative_log *log = replica_of(lab, i)->final_log;
		if (log != NULL && !convergence_of(lab)->is_changing) {
			check_state(lab, i);
			add_rows(lab, i, log->n, count_final(lab, &lab->world.nodes[i]));
		}
	}
	if (lab->app->has_clients) {
		compare_positions(lab);
	}
	repairs_conclude(lab);
}
