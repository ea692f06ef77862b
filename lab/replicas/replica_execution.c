/* Executes transactions at a validator, each once, in the protocol's order. */
#include "base/memory.h"
#include "watch/reachable_quorum.h"
#include "clients/clients.h"
#include "attackers/conduct.h"
#include "environment.h"
#include "replicas.h"
#include "retention.h"
#include "watch/replica_states.h"
#include "clients/transaction_store.h"
#include "clients/item_arrivals.h"
#include "engine/ring.h"
#include "lab.h"
#include "measure/measure.h"
#include "membership/membership.h"
#include "watch/client_promises.h"
#include "watch/watch.h"

#include "protocols/questions.h"
#include "workloads/application.h"

#include <stdlib.h>

void replica_init(struct lab *lab, struct replica *replica)
{
	const struct app *app = lab->app;
	if (app->replica_size > 0) {
		replica->state = arena_alloc(&lab->world.arena, app->replica_size);
		if (app->begin != NULL) {
			app->begin(lab->environment->shared, replica->state, &lab->world.arena);
		}
	}
	if (lab->treasury != NULL) {
		replica->treasury = arena_alloc(&lab->world.arena, lab->treasury->app->replica_size);
		lab->treasury->app->begin(lab->treasury->shared, replica->treasury, &lab->world.arena);
	}
}

/* Bytes of one undo record. An application that can undo without a record (undo_size 0) still needs a place in the
 * log. */
static size_t undo_bytes(const struct app *app)
{
	size_t size = app->undo != NULL && app->undo_size == 0 ? 1 : app->undo_size;
	return (size + 15) / 16 * 16;
}

/* A replica can take memory for each validator, so the sources must not have one each. */
static void assign_replicas(struct lab *lab, struct replicas *replicas)
{
	const uint32_t n_validators = lab->world.n_validators, n_voters = scenario_n_fixed_voters(lab->scenario);
	replicas->is_shared = protocol_traits_of(&lab->scenario->protocol).one_replica_param != NULL;
	replicas->n = replicas->is_shared ? 1 : n_voters + (n_voters < n_validators);
	replicas->list = arena_array(&lab->world.arena, struct replica, replicas->n);
	replicas->by_validator = arena_array(&lab->world.arena, struct replica *, n_validators);
	for (uint32_t i = 0; i < n_validators; i++) {
		replicas->by_validator[i] = &replicas->list[i < replicas->n ? i : replicas->n - 1];
	}
}

void replicas_start(struct lab *lab)
{
	lab->replicas = arena_new(&lab->world.arena, struct replicas);
	assign_replicas(lab, lab->replicas);
	lab->replicas->send_reply = lab->world.executors != NULL ? world_send_executed : world_send_reply;
	lab->replicas->converges = protocol_converges(&lab->scenario->protocol);
	lab->replicas->keeps_replies = lab->app->has_clients && (lab->app->execute != NULL || lab->replicas->converges);
	lab->replicas->revocable = protocol_finality_of(lab->protocol, lab->scenario->protocol.settings) ==
		FINALITY_PROBABLE;
	lab->replicas->compares_batches = lab->protocol->ordered && lab->app->has_clients && !lab->replicas->revocable;
	lab->replicas->answers_positions = lab->app->execute == NULL && lab->app->has_clients &&
		!lab->replicas->revocable && lab->treasury == NULL;
	lab->replicas->undo_stride = lab->replicas->treasury_undo_offset = undo_bytes(lab->app);
	if (lab->treasury != NULL) {
		lab->replicas->undo_stride += undo_bytes(lab->treasury->app);
		size_t n_items = lab->app->settles_most == 0 ? 1 : lab->app->settles_most;
		lab->replicas->contributions = arena_array(
			&lab->world.arena, struct app_contribution, n_items * lab->environment->n_participants);
	}
	for (uint32_t i = 0; i < lab->replicas->n; i++) {
		replica_init(lab, replica_of(lab, i));
	}
	states_start(lab);
	retention_start(lab);
	lab->replicas->shares_execution = lab->scenario->mempool.plugin != NULL && lab->replicas->answers_positions &&
		lab->protocol->ordered && lab->replicas->states == NULL;
}

bool replica_executed(const struct node *node, transaction_id transaction)
{
	const struct lab *lab = lab_of(node);
	const struct replica *replica = replica_of(lab, node->id);
	if (lab->transactions->any_own && lab->app->moot != NULL) {
		const struct transaction *own = transaction_of(lab, transaction);
		if ((own->flags & COMMAND_OWN) != 0 &&
			lab->app->moot(lab->environment, lab->environment->state, node->id, &own->command)) {
			return true;
		}
	}
	return replica_has_executed(replica, transaction);
}

/* A validator refuses to vote for a COMMAND_OWN. The command counts as refused once the other validators are no
 * quorum. */
static void count_refusal(const struct node *node, transaction_id id)
{
	struct lab *lab = lab_of(node);
	struct transactions *transactions = lab->transactions;
	struct transaction *refused = transaction_of(lab, id);
	size_t n_words = set_words(lab);
	if (refused->replies == 0) {
		refused->replies = ++transactions->n_contested;
		transactions->supporters = memory_grow(transactions->supporters, n_words * sizeof(uint64_t),
			transactions->n_contested, &transactions->in_favour_capacity);
		uint64_t *all = &transactions->supporters[(refused->replies - 1) * n_words];
		for (uint32_t i = 0; i < node->n_validators; i++) {
			all[i >> 6] |= UINT64_C(1) << (i & 63);
		}
	}
	uint64_t *set = &transactions->supporters[(refused->replies - 1) * n_words];
	uint64_t mask = UINT64_C(1) << (node->id & 63);
	if ((set[node->id >> 6] & mask) != 0) { /* else it has refused it in an earlier view or round */
		bool had = is_quorum(lab, node, set);
		set[node->id >> 6] &= ~mask;
		transactions->n_refused += had && !is_quorum(lab, node, set);
	}
}

bool replica_valid(const struct node *node, const struct batch *batch)
{
	struct lab *lab = lab_of(node);
	bool valid = true;
	for (uint32_t i = 0; i < batch->n && lab->transactions->any_own; i++) {
		struct transaction *own = transaction_of(lab, batch->transactions[i]);
		if ((own->flags & COMMAND_OWN) == 0 || own->command.sender == node->id) {
			continue; /* a proposer votes for its own commands */
		}
		if (!own->validated) {
			own->validated = true;
			lab->transactions->n_validated++;
		}
		if (lab->app->valid == NULL ||
			lab->app->valid(lab->environment, lab->environment->state, node->id, &own->command)) {
			continue;
		}
		valid = false;
		count_refusal(node, batch->transactions[i]);
	}
	return valid;
}

/* Sets the transaction's bit. False: it was set before. */
static inline bool add_executed(struct replica *replica, transaction_id transaction)
{
	size_t word = transaction >> 6;
	if (word >= replica->executed_words) {
		replica->executed = memory_grow(replica->executed, sizeof(uint64_t), word + 1, &replica->executed_words);
	}
	uint64_t mask = UINT64_C(1) << (transaction & 63);
	bool is_new = (replica->executed[word] & mask) == 0;
	replica->executed[word] |= mask;
	return is_new;
}

bool replica_submitted(const struct node *node, transaction_id transaction)
{
	return transaction < lab_of(node)->transactions->n;
}

uint32_t replica_transaction_bytes(const struct node *node, transaction_id transaction)
{
	const struct lab *lab = lab_of(node);
	const struct command *command = &transaction_of(lab, transaction)->command;
	/* Without its signature, a leader could forge a validator's report. A client's is part of `workload.size`. */
	const uint32_t signature_bytes = command->sender < lab->world.n_validators ? transaction_signature_bytes(lab) : 0;
	return (uint32_t)real_count(lab, REQUEST_HEADER_BYTES + signature_bytes + command->bytes);
}

uint32_t replica_transaction_item(const struct node *node, transaction_id transaction)
{
	return transaction_of(lab_of(node), transaction)->item;
}

uint64_t replica_transaction_key(const struct node *node, transaction_id transaction)
{
	const struct lab *lab = lab_of(node);
	const struct outside *outside = environment_of(lab, transaction);
	return outside->app->key == NULL ? NODE_KEY_ALL
									 : outside->app->key(outside->shared, &transaction_of(lab, transaction)->command);
}

/* Divergence, where clients send requests: honest replicas diverge at a position of the log (an instance and a place
 * in its batch) where they execute different requests, or one executes none because its batch is shorter. */

static void record_divergence(struct lab *lab, struct instance_record *record, const struct batch *batch)
{
	const struct batch *first = record->executed;
	uint32_t most = first->n > batch->n ? first->n : batch->n;
	struct divergence *divergence = record->divergence;
	if (divergence == NULL) {
		divergence = record->divergence = arena_new(&lab->world.arena, struct divergence);
		divergence->n_places = first->n;
	}
	divergence->places = arena_grow(
		&lab->world.arena, divergence->places, sizeof(bool), divergence->capacity, most, &divergence->capacity);
	for (uint32_t i = 0; i < most; i++) {
		bool same = i < first->n && i < batch->n && first->transactions[i] == batch->transactions[i];
		if (!same && !divergence->places[i]) {
			divergence->places[i] = true;
			lab->watch->positions.n_diverged++;
		}
	}
	if (most > divergence->n_places) {
		lab->watch->positions.n += most - divergence->n_places;
		divergence->n_places = most;
	}
}

/* Compares the batch with the first one of the instance. */
static __attribute__((noinline)) void check_batch(
	struct lab *lab, const struct node *node, struct instance_record *record, const struct batch *batch)
{
	if (!is_correct_so_far(node) || record == &lab->watch->discarded) {
		return;
	}
	if (record->executed == NULL) {
		record->executed = batch;
		lab->watch->positions.n += batch->n;
	} else if (record->executed->digest != batch->digest) {
		record_divergence(lab, record, batch);
	}
}

static inline void check_instance(
	struct lab *lab, const struct node *node, uint64_t instance, const struct batch *batch)
{
	struct instance_record *record = watch_instance(lab, instance);
	if (record->executed != batch) {
		check_batch(lab, node, record, batch);
	}
}

/* Where the protocol promises no order, the position is the number of transactions that the replica has executed. */
static inline void check_position(
	struct lab *lab, const struct node *node, struct replica *replica, transaction_id transaction)
{
	struct positions *positions = &lab->watch->positions;
	uint64_t position = replica->n_positions++;
	if (!is_correct_so_far(node)) {
		return;
	}
	if (position == positions->n) {
		if (position == positions->capacity) {
			positions->transactions = memory_grow(
				positions->transactions, sizeof(*positions->transactions), position + 1, &positions->capacity);
			positions->diverged = memory_resize(positions->diverged, positions->capacity * sizeof(bool));
		}
		positions->diverged[position] = false;
		positions->transactions[positions->n++] = transaction;
	} else if (positions->transactions[position] != transaction && !positions->diverged[position]) {
		positions->diverged[position] = true;
		positions->n_diverged++;
	}
}

void replica_send_reply(
	struct lab *lab, struct node *node, transaction_id transaction, uint64_t result, uint64_t view, unsigned flags)
{
	const struct command *command = &transaction_of(lab, transaction)->command;
	uint32_t bytes = (uint32_t)real_count(lab, REPLY_BYTES + transaction_signature_bytes(lab));
	if (command->sender < lab->world.n_validators) {
		return; /* a gateway needs no reply */
	}
	if (lab->app->reply_bytes != NULL) {
		bytes += lab->app->reply_bytes(lab->common, command);
	}
	struct message *message = node_message(node, MESSAGE_REPLY, CLASS_CLIENT, bytes);
	message->instance = transaction;
	message->digest = result;
	message->view = view;
	message->extra = lab->protocol->leader(node);
	if (lab->clients->policy == CLIENT_HINTED) {
		message->view = client_view_of_leader(lab, node->id, (uint32_t)message->extra, view);
	}
	message->flags = (uint16_t)(flags | (lab->macs ? MESSAGE_MACS : 0));
	lab->replicas->send_reply(node, command->sender, message);
}

static inline void keep_reply(const struct lab *lab, struct replica *replica, transaction_id id, struct reply reply)
{
	replica->replies = ring_grow(replica->replies, sizeof(*replica->replies), lab->transactions->first,
		(uint64_t)id + 1, &replica->replies_capacity);
	*reply_at(replica, id) = reply;
}

void replica_keep_reply(const struct lab *lab, struct replica *replica, transaction_id id, struct reply reply)
{
	keep_reply(lab, replica, id, reply);
}

/* The caller passes a zeroed `effect`. Returning the struct would copy it right after the application has written its
 * narrow members, which stalls the processor. */
static inline void execute_command(struct lab *lab, struct replica *replica, transaction_id id, struct log_place place,
	void *undo, struct effect *effect)
{
	if (lab->app->execute == NULL) {
		effect->result = place.instance; /* the position in the replica's log */
		return;
	}
	if (lab->world.now >= lab->measure->influence.reputations.due_ns) {
		series_see_reputations(lab);
	}
	lab->app->execute(replica->state, &transaction_of(lab, id)->command, place, effect, undo);
	if (lab->replicas->keeps_replies) {
		keep_reply(lab, replica, id, (struct reply){effect->result, place.instance});
	}
}

/* Where there is a treasury: the command belongs to one of the two applications, and the treasury receives the
 * contributions that the other one has judged. */
static void execute_in_both(struct lab *lab, struct replica *replica, transaction_id id, struct log_place place,
	void *undo, struct effect *effect)
{
	const struct app *treasury_app = lab->treasury->app;
	void *behind = undo == NULL ? NULL : (char *)undo + lab->replicas->treasury_undo_offset;
	if (environment_of(lab, id) == lab->treasury) {
		treasury_app->execute(replica->treasury, &transaction_of(lab, id)->command, place, effect, behind);
		return;
	}
	execute_command(lab, replica, id, place, undo, effect);
	const struct command *command = &transaction_of(lab, id)->command;
	uint32_t n = lab->app->contributions == NULL
		? 0
		: lab->app->contributions(command, effect, lab->replicas->contributions);
	if (n > 0 || undo != NULL) {
		treasury_app->hear(replica->treasury, lab->replicas->contributions, n, behind);
	}
}

/* A step of `membership` changes no application's state. */
static __attribute__((noinline)) void execute_in_any(struct lab *lab, struct replica *replica, transaction_id id,
	struct log_place place, void *undo, struct effect *effect)
{
	if (environment_of(lab, id) == lab->transactions->steps) {
		return;
	}
	if (lab->treasury != NULL) {
		execute_in_both(lab, replica, id, place, undo, effect);
	} else {
		execute_command(lab, replica, id, place, undo, effect);
	}
}

static inline void execute_into(struct lab *lab, struct replica *replica, transaction_id id, struct log_place place,
	void *undo, struct effect *effect)
{
	if (lab->transactions->has_other_apps) {
		execute_in_any(lab, replica, id, place, undo, effect);
	} else {
		execute_command(lab, replica, id, place, undo, effect);
	}
}

struct effect replica_execute(
	struct lab *lab, struct replica *replica, transaction_id id, struct log_place place, void *undo)
{
	struct effect effect = {0};
	execute_into(lab, replica, id, place, undo, &effect);
	return effect;
}

void replica_undo(struct lab *lab, struct replica *replica, transaction_id id, const void *undo)
{
	const struct command *command = &transaction_of(lab, id)->command;
	const struct outside *of = environment_of(lab, id);
	if (of != lab->treasury && lab->app->execute != NULL) {
		lab->app->undo(replica->state, command, undo);
	}
	if (lab->treasury != NULL) {
		lab->treasury->app->undo(replica->treasury, of == lab->treasury ? command : NULL,
			(const char *)undo + lab->replicas->treasury_undo_offset);
	}
}

/* A validator that joins executes the commands whose answers its gateway has had from a member. */
static bool is_news_to_gateway(const struct lab *lab, transaction_id id)
{
	return lab->membership == NULL || !transaction_of(lab, id)->answered;
}

/* A source without a vote has its answer as soon as an honest voter has executed its command. */
static inline bool tells_source(const struct lab *lab, const struct node *voter, uint32_t sender)
{
	return sender >= lab->n_fixed_voters && sender < lab->world.n_validators && lab->world.nodes[sender].alive &&
		!conduct_has_lied(lab, voter->id);
}

/* Publishes the commands that had waited for another one. */
static __attribute__((noinline)) void publish_late(
	struct lab *lab, struct node *node, struct log_place place, const struct late_effect *late)
{
	for (; late != NULL; late = late->next) {
		replica_publish(lab, node, late->number, place, &late->effect);
	}
}

void replica_publish(
	struct lab *lab, struct node *node, transaction_id id, struct log_place place, const struct effect *effect)
{
	struct outside *outside = environment_of(lab, id);
	const struct app *app = outside->app;
	if (node->twin != 0 && !conduct_has_lied(lab, node->id)) {
		return; /* until the attack, the gateway hears only the first twin */
	}
	if (lab->transactions->tracked && !effect->waits) {
		transaction_executed(lab, node, id, place, app->rejects == NULL ? "" : app->rejects[effect->reject]);
	}
	if (effect->n_events > 0) {
		transaction_record_events(lab, node, id, place, effect);
	}
	const uint32_t sender = transaction_of(lab, id)->command.sender;
	if ((sender == node->id || tells_source(lab, node, sender)) && is_news_to_gateway(lab, id)) {
		transaction_of(lab, id)->answered = true;
		if (sender != node->id) {
			source_learns_leader(lab, sender, node->id);
		}
		client_has_answer(lab, sender, transaction_of(lab, id));
		if (lab->transactions->tracked) {
			transaction_answered(lab, id, node->id);
		}
	}
	if (app->executed != NULL && !effect->waits) {
		app->executed(outside, outside->state, node->id, &transaction_of(lab, id)->command, place, effect);
	}
	if (effect->late != NULL) {
		publish_late(lab, node, place, effect->late);
	}
}

/* Tells the other validators that share the replica. A report or a vote that closes nothing is no news to them. The item's
 * client comes first, since the others keep a copy of a closing until it has accepted one. */
static __attribute__((noinline)) void publish_to_others(
	struct lab *lab, const struct node *node, transaction_id id, struct log_place place, const struct effect *effect)
{
	const struct transaction *transaction = transaction_of(lab, id);
	const uint32_t n = lab->world.n_validators;
	assert(lab->app->predicted);
	if (effect->detail == NULL && effect->n_events == 0 && environment_of(lab, id) != lab->treasury &&
		(transaction->command.kind == ITEMS_PREDICTION || transaction->command.kind == ITEMS_CLOSE)) {
		return;
	}
	const uint32_t client = transaction->item < lab->items->n ? item_of(lab, transaction->item)->client : 0;
	for (uint32_t i = 0; i < n; i++) {
		struct node *other = &lab->world.nodes[(client + i) % n];
		if (other != node && other->alive) {
			replica_publish(lab, other, id, place, effect);
		}
	}
}

/* Returns whether the application has refused the command. */
static inline bool execute(
	struct lab *lab, struct node *node, struct replica *replica, struct log_place place, transaction_id id, bool reply)
{
	const struct app *app = lab->app;
	if (app->has_clients && !lab->protocol->ordered) {
		check_position(lab, node, replica, id);
	}
	if (lab->replicas->answers_positions && !lab->transactions->tracked) {
		if (reply) { /* no reply is wanted */
			replica_send_reply(lab, node, id, place.instance, place.view, 0);
		}
		return false;
	}
	void *undo = lab->replicas->revocable ? undo_log_add_command(lab, replica, id) : NULL;
	struct effect effect = {0};
	execute_into(lab, replica, id, place, undo, &effect);
	replica_publish(lab, node, id, place, &effect);
	if (lab->replicas->is_shared) {
		publish_to_others(lab, node, id, place, &effect);
	}
	if (reply && app->has_clients) {
		replica_send_reply(lab, node, id, effect.result, place.view, 0);
	}
	return effect.reject != 0;
}

/* A liar that executes a request before all honest validators must be able to repeat its reply. */
static __attribute__((noinline)) void keep_position(
	const struct lab *lab, const struct node *liar, uint64_t instance, transaction_id id)
{
	if (lab->app->has_clients && !lab->replicas->keeps_replies) {
		keep_reply(lab, replica_of(lab, liar->id), id, (struct reply){instance, instance});
	}
}

/* A liar's position is no answer. Gateways wait for reports that have no position, so they trust a later liar. */
static inline bool is_doubted(const struct lab *lab, const struct node *node)
{
	return node->byzantine && (lab->app->has_clients || conduct_has_lied(lab, node->id));
}

static inline bool mark_executed(struct lab *lab, struct node *node, uint64_t instance, transaction_id id)
{
	if (!add_executed(replica_of(lab, node->id), id)) {
		exactly_once_skipped(node, instance, id);
		return false;
	}
	struct transaction *transaction = transaction_of(lab, id);
	if (!transaction->answered && !is_doubted(lab, node)) {
		transaction->instance = instance;
	} else if (!transaction->answered && transaction->instance == 0) {
		keep_position(lab, node, instance, id);
	}
	return true;
}

bool replica_mark_executed(struct lab *lab, struct node *node, uint64_t instance, transaction_id id)
{
	return mark_executed(lab, node, instance, id);
}

static inline void finish_instance(struct lab *lab, struct node *node, uint64_t instance, const struct batch *batch)
{
	struct replica *replica = replica_of(lab, node->id);
	watch_applied(node, instance, batch);
	if (lab->replicas->compares_batches) {
		check_instance(lab, node, instance, batch);
	}
	replica->applied = instance;
	if (batch->n > 0) {
		replica->history = (replica->history ^ (batch->digest + instance)) * UINT64_C(0x9e3779b97f4a7c15);
	}
	if (lab->protocol->ordered && instance > lab->watch->last_proposed) {
		lab->watch->last_proposed = instance; /* proposed in an earlier view, and again in the new one */
	}
	replica->n_applied++;
}

void replica_finish_instance(struct lab *lab, struct node *node, uint64_t instance, const struct batch *batch)
{
	finish_instance(lab, node, instance, batch);
}

void replica_charge_execution(struct node *node, const struct batch *batch)
{
	const struct replica *replica = replica_of(lab_of(node), node->id);
	uint32_t n_new = 0;
	if (lab_of(node)->replicas->shares_execution) {
		world_execute(node->world, node->id, batch->n);
		return;
	}
	for (uint32_t i = 0; i < batch->n; i++) {
		n_new += !replica_has_executed(replica, batch->transactions[i]);
	}
	world_execute(node->world, node->id, n_new);
	if (lab_of(node)->clients->endorsers != NULL) {
		endorser_begins_block(lab_of(node), node, batch);
	}
}

/* Is it enough to note which transactions the replica has executed? That holds if results are positions, and another replica
 * has told the transactions their instance, which stays the same as long as no replica differs or undoes a batch. */
static __attribute__((noinline)) bool only_repeats(struct lab *lab, uint64_t instance, const struct batch *batch)
{
	const struct replicas *replicas = lab->replicas;
	return replicas->answers_positions && replicas->compares_batches && !replicas->any_tentative &&
		!lab->transactions->tracked && !lab->transactions->any_recurs && lab->watch->n_violations == 0 &&
		lab->watch->positions.n_diverged == 0 && watch_instance(lab, instance)->executed == batch;
}

/* This does not read the transactions, which lie far apart in memory. */
static __attribute__((noinline)) void repeat_batch(
	struct lab *lab, struct node *node, struct log_place place, const struct batch *batch, bool reply)
{
	struct replica *replica = replica_of(lab, node->id);
	bool any_new = false;
	for (uint32_t i = 0; i < batch->n; i++) {
		if (!add_executed(replica, batch->transactions[i])) {
			exactly_once_skipped(node, place.instance, batch->transactions[i]);
			continue;
		}
		any_new = true;
		if (reply) {
			replica_send_reply(lab, node, batch->transactions[i], place.instance, place.view, 0);
		}
	}
	if (any_new) {
		note_progress(lab);
	}
}

static void execute_batch(
	struct lab *lab, struct node *node, struct log_place place, const struct batch *batch, bool reply)
{
	struct replica *replica = replica_of(lab, node->id);
	if (lab->replicas->revocable) {
		undo_log_add_batch(lab, replica, place, batch);
	}
	for (uint32_t i = 0; i < batch->n; i++) {
		if (mark_executed(lab, node, place.instance, batch->transactions[i])) {
			const bool is_refused = execute(lab, node, replica, place, batch->transactions[i], reply);
			if (transaction_is_progress(lab, batch->transactions[i])) {
				note_execution(lab, is_refused);
			}
		}
	}
}

void replica_apply(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch, bool reply)
{
	struct lab *lab = lab_of(node);
	struct replica *replica = replica_of(lab, node->id);
	assert(replica->tentative == NULL || replica->tentative->n == 0);
	if (lab->world.executors != NULL) {
		replica_charge_execution(node, batch);
	}
	bool repeats = batch->n > 1 && only_repeats(lab, instance, batch);
	finish_instance(lab, node, instance, batch);
	if (repeats) {
		repeat_batch(lab, node, (struct log_place){instance, view}, batch, reply);
	} else {
		execute_batch(lab, node, (struct log_place){instance, view}, batch, reply);
	}
	if (lab->replicas->states != NULL) {
		states_check(lab, node, instance);
	}
	if (lab->members && batch->n == 0 && lab->membership == NULL) {
		environment_node_changed(lab, NODE_NONE); /* an empty batch may be a new configuration */
	}
	if (lab->ending.phase == PHASE_DRAINING) {
		check_completion(lab);
	}
}

void replica_publish_shared(struct lab *lab, const struct node *node, struct log_place place, const struct batch *batch)
{
	for (uint32_t i = 0; i < batch->n && lab->transactions->tracked; i++) {
		transaction_executed(lab, node, batch->transactions[i], place, "");
	}
	if (watch_instance(lab, place.instance)->is_news) {
		note_progress(lab);
	}
}

void replica_apply_shared(struct node *node, uint64_t instance, uint64_t view, const struct batch *batch, bool reply)
{
	struct lab *lab = lab_of(node);
	assert(lab->replicas->shares_execution);
	assert(!reply);
	if (lab->world.executors != NULL) {
		replica_charge_execution(node, batch);
	}
	replica_finish_instance(lab, node, instance, batch);
	replica_publish_shared(lab, node, (struct log_place){instance, view}, batch);
	if (lab->members && batch->n == 0) {
		environment_node_changed(lab, NODE_NONE);
	}
	if (lab->ending.phase == PHASE_DRAINING) {
		check_completion(lab);
	}
}

void replica_answer(struct lab *lab, struct node *node, transaction_id id, struct log_place place, unsigned flags)
{
	if (id >= lab->transactions->first) {
		uint64_t result = lab->replicas->keeps_replies ? replica_reply_of(lab, node->id, id).result : place.instance;
		replica_send_reply(lab, node, id, result, place.view, flags);
	}
}

void replicas_count_settled(struct lab *lab, uint64_t end)
{
	sim_time stable_until = watch_stable_until(lab);
	for (uint64_t i = lab->watch->first_instance; i < end && lab->app->has_clients; i++) {
		const struct instance_record *record = watch_instance(lab, i);
		lab->watch->positions.n += i > 0 && record->committed_at <= stable_until ? record->batch->n : 0;
	}
}

void replicas_compare_final(struct lab *lab)
{
	sim_time stable_until = watch_stable_until(lab);
	if (lab->replicas->settled > 0) {
		replicas_count_settled(lab, lab->replicas->settled + 1);
	}
	for (uint32_t i = 0; i < lab->world.n_validators && lab->app->has_clients; i++) {
		const struct tentative_log *past = replica_of(lab, i)->final_log;
		for (size_t k = 0; past != NULL && k < past->n; k++) {
			if (lab->world.nodes[i].alive &&
				watch_instance(lab, past->batches[k].instance)->committed_at <= stable_until) {
				check_instance(lab, &lab->world.nodes[i], past->batches[k].instance, past->batches[k].batch);
			}
		}
	}
}

void replicas_discard_replies(struct lab *lab, uint64_t from, uint64_t to)
{
	for (uint32_t i = 0; i < lab->replicas->n; i++) {
		struct replica *replica = replica_of(lab, i);
		ring_forget(replica->replies, sizeof(*replica->replies), from, to, replica->replies_capacity, false);
	}
}

/* A view change may move a transaction, so a tentative execution stands only for the tentative replies of its own view. */
static bool stands_for(const struct replica *replica, const struct message *answer)
{
	const struct tentative *tentative = undo_log_find_tentative(replica, (transaction_id)answer->instance);
	return tentative == NULL || ((answer->flags & REPLY_TENTATIVE) != 0 && tentative->reply_view == answer->view);
}

uint64_t replicas_instance_of(const struct lab *lab, const struct message *answer)
{
	const transaction_id transaction = (transaction_id)answer->instance;
	const uint64_t result = answer->digest;
	uint64_t claimed = 0;
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		struct reply reply = replica_reply_of(lab, i, transaction);
		if (reply.instance != 0 && reply.result == result && stands_for(replica_of(lab, i), answer)) {
			if (!lab->world.nodes[i].byzantine) {
				return reply.instance;
			}
			claimed = claimed == 0 ? reply.instance : claimed;
		}
	}
	for (uint32_t i = 0; i < lab->world.n_validators && lab->attacks.twins != NULL && claimed == 0; i++) {
		const struct replica *twin = twins_other_replica(lab, i);
		const struct reply reply = twin == NULL ? (struct reply){0} : replica_kept_reply(lab, twin, transaction);
		claimed = reply.result == result ? reply.instance : 0;
	}
	/* Raft's leader answers before the others have executed the request. A lying leader's position is accepted here
	 * and checked at the run's end. */
	return claimed;
}

void replica_reply(struct node *node, transaction_id transaction, uint64_t view)
{
	struct lab *lab = lab_of(node);
	if (!lab->app->has_clients || transaction_is_answered(lab, transaction)) {
		return; /* a gateway needs no reply */
	}
	/* Where results are positions, the replicas share one reply cache as soon as an honest one has executed the request. */
	const uint64_t shared = lab->replicas->keeps_replies ? 0 : transaction_of(lab, transaction)->instance;
	const uint64_t result = shared != 0 ? shared : replica_reply_of(lab, node->id, transaction).result;
	const struct tentative *tentative = undo_log_find_tentative(replica_of(lab, node->id), transaction);
	replica_send_reply(lab, node, transaction, result, tentative != NULL ? tentative->reply_view : view,
		tentative != NULL ? REPLY_TENTATIVE : 0);
}

void replica_read(struct node *node, transaction_id transaction, uint64_t view)
{
	struct lab *lab = lab_of(node);
	if (!transaction_is_answered(lab, transaction)) {
		const struct transaction *read = transaction_of(lab, transaction);
		assert((read->flags & COMMAND_READS) != 0 && lab->app->read != NULL);
		struct effect effect = {0};
		lab->app->read(replica_of(lab, node->id)->state, &read->command, &effect);
		replica_send_reply(lab, node, transaction, effect.result, view, REPLY_READ);
	}
}

void replica_reset(struct node *node)
{
	struct lab *lab = lab_of(node);
	struct replica *replica = replica_of(lab, node->id);
	replica_finish(lab, replica);
	*replica = (struct replica){0};
	replica_init(lab, replica);
	watch_state_lost(node);
}

void replica_finish(struct lab *lab, struct replica *replica)
{
	if (lab->app->finish != NULL && replica->state != NULL) {
		lab->app->finish(replica->state);
	}
	free(replica->executed);
	ring_free(replica->replies, sizeof(*replica->replies), replica->replies_capacity);
	undo_logs_free(replica);
}

void replicas_free(struct lab *lab)
{
	states_free(lab);
	for (uint32_t i = 0; i < lab->replicas->n; i++) {
		replica_finish(lab, replica_of(lab, i));
	}
}

uint64_t replicas_bytes(const struct lab *lab)
{
	/* What a replica keeps for each transaction has a fixed size. */
	const struct transactions *transactions = lab->transactions;
	uint64_t replies = lab->replicas->keeps_replies ? transactions->n - transactions->first : 0;
	uint64_t n_unsettled = lab->replicas->revocable ? lab->watch->n_instances - lab->replicas->settled : 0;
	uint64_t past = n_unsettled * sizeof(struct tentative);
	const uint32_t n = lab->replicas->n < lab->n_fixed_voters ? lab->replicas->n : lab->n_fixed_voters;
	return n * (transactions->n / 8 + replies * sizeof(struct reply) + past) + states_bytes(lab);
}
