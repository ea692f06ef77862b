/* Sets up the nodes of a session, and hands the run's events to their jobs (node_jobs.h). */
#include "gradient_scores.h"
#include "gradient_versions.h"
#include "held_numbers.h"
#include "node_jobs.h"
#include "own_models.h"
#include "row_kernels.h"
#include "running_mean.h"
#include "sampled_clients.h"
#include "stranded_validators.h"

#include "workloads/decision_listener.h"
#include "workloads/rule_calls.h"

static const struct epochs *epochs_of(const void *replica)
{
	return &((const struct fltrain_replica *)replica)->epochs;
}

static uint32_t n_nodes(const struct fltrain_shared *shared)
{
	return shared->n_seats > shared->n_validators ? shared->n_seats : shared->n_validators;
}

static void transfer(struct outside *outside, struct fl_nodes *training)
{
	uint32_t n = n_nodes(training->shared);
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, UINT64_C(1) << 40);
	stream.counter = (uint64_t)outside_now(outside) << 12;
	random_permutation(&stream, training->order, n);
	training->transfers = false;
	stranded_find(outside, training);
	for (uint32_t i = 0; i < n; i++) {
		uint32_t node = training->order[i];
		if (training->nodes[node].downloads) {
			training->nodes[node].downloads = false;
			attester_download(outside, training, node);
		}
		if (training->nodes[node].uploads && training->nodes[node].gradient != NULL) {
			training->nodes[node].uploads = false;
			trainer_await(outside, training, node);
		}
	}
}

/* A state is needed until all validators have executed the command that first led away from it. A validator that executes
 * this command at another place of its log does not reach the state afterwards. */
static void recycle_states(struct outside *outside, struct fltrain_shared *shared)
{
	for (; shared->left != NULL; shared->left = shared->left->next_left) {
		recycling_give(shared->states, outside, shared->left);
	}
}

/* Was the gradient refused for its age, in the open round or in the next one? */
static bool is_too_old(const struct fl_nodes *training, const struct session *session, uint32_t node, uint16_t reject)
{
	return reject == FL_STALE ||
		(reject == FL_LATE && training->clients == NULL && !is_in_committee(session->version, node));
}

/* A round that has enough gradients is no reason to compute one again that is on its way or was refused. */
static bool would_repeat(
	const struct outside *outside, const struct fl_nodes *training, uint32_t node, const struct effect *effect)
{
	const struct session *session = session_of(outside, node);
	if (training->clients != NULL || training->shared->settings->is_lockstep) {
		return false;
	}
	return effect->events[0].kind == EVENT_GATHERED && session->settling &&
		node_has_begun(&training->nodes[node], session->version);
}

void nodes_executed(struct outside *outside, void *state, uint32_t node, const struct command *command,
	struct log_place place, const struct effect *effect)
{
	struct fl_nodes *training = state;
	recycle_states(outside, training->shared);
	stranded_see_command(training, node, command, effect);
	if (training->clients == NULL && command->kind == FL_SUBMIT && command->body != NULL) {
		held_gradient_executed(training, command->body, session_of(outside, node));
	}
	if (training->clients != NULL && command->kind == FL_SUBMIT && effect->reject == FL_PAUSED) {
		cohort_loses_relay(training, node); /* its clients submit again after the pause */
	}
	if (command->kind == FL_SUBMIT && effect->reject != FL_FINE && command->sender == node &&
		!is_sent_again(command, effect)) {
		training->n_refused++;
		training->n_stale += effect->reject == FL_STALE;
		training->n_honest_stale += is_too_old(training, session_of(outside, node), node, effect->reject) &&
			!trainer_attacks(outside, training, node) && !outside_lies(outside, node);
		if (effect->reject == FL_NOT_FINITE || effect->reject == FL_DIGEST_MISMATCH) {
			note_other_use(outside);
			cohort_refused(training, command);
			if (training->clients == NULL) {
				training->nodes[node].refused_in = (uint32_t)command->subject + 1;
			}
		}
		if (effect->reject == FL_NOT_FINITE && fltrain_screens(training->shared) &&
			((const struct gradient *)command->body)->attacked) {
			scores_count_refused(training->scores, trainer_of_command(command), outside_now(outside));
		}
	}
	requests_see(outside, training, node, command);
	if (command->kind == FL_TICK && effect->reject == FL_FINE && effect->result != 0 &&
		training->n_settled < training->n_rounds && session_awaits_time(training->shared, session_of(outside, node))) {
		outside_awaits(outside, outside_now(outside)); /* an epoch of the wait has passed, which is no stall */
	}
	if (effect->detail != NULL) {
		held_numbers_extend(training, node, effect->detail);
		attester_see_closing(outside, training, node, effect->detail);
		round_items_see(outside, training, node, effect->detail, place);
		attester_fetch(outside, training, node);
		if (!would_repeat(outside, training, node, effect)) {
			trainer_begin(outside, training, node);
		}
	}
	timeouts_see_state(outside, training, node);
}

static void on_begin(struct outside *outside, void *state, uint64_t unused)
{
	struct fl_nodes *training = state;
	training->recycles = !outside_records(outside, TABLE_OF_GRADIENTS);
	round_items_open(outside, training, 0);
	requests_begin(outside, training);
}

static void on_epoch(struct outside *outside, void *state, uint64_t unused)
{
	requests_control(outside, state);
	timeouts_see_epoch(outside, state);
}

static void on_govern(struct outside *outside, void *state, uint64_t unused)
{
	requests_control(outside, state);
}

static void on_transfer(struct outside *outside, void *state, uint64_t unused)
{
	transfer(outside, state);
}

static bool has_gradient(const struct outside *outside, const void *state, uint64_t subject)
{
	const struct fl_node *node = &((const struct fl_nodes *)state)->nodes[(uint32_t)subject];
	return node->gradient != NULL && node->n_computed == subject >> 32;
}

static void on_upload(struct outside *outside, void *state, uint64_t subject)
{
	if (has_gradient(outside, state, subject)) {
		trainer_upload(outside, state, (uint32_t)subject, outside_now(outside), true);
	}
}

static void on_stored(struct outside *outside, void *state, uint64_t subject)
{
	if (has_gradient(outside, state, subject)) {
		trainer_submit(outside, state, (uint32_t)subject);
	}
}

static bool is_fetching(const struct outside *outside, const void *state, uint64_t subject)
{
	const struct fl_node *node = &((const struct fl_nodes *)state)->nodes[(uint32_t)subject];
	return node->held_blobs != NULL && node->n_fetched == subject >> 32;
}

static void on_fetched(struct outside *outside, void *state, uint64_t subject)
{
	if (is_fetching(outside, state, subject)) {
		attester_submit(outside, state, (uint32_t)subject);
	}
}

static void on_own_models(struct outside *outside, void *state, uint64_t unused)
{
	own_models_begin(((struct fl_nodes *)state)->own_models);
}

/* A transfer waits for a store node that is unavailable. No key sets the length of these outages, only their share. */
const struct app_timer nodes_timers[] = {
	[NODES_TIMER_BEGIN] = {{"begin of the session", "workload.plan.begins workload.epoch"}, on_begin},
	[NODES_TIMER_EPOCH] = {{"epoch", "workload.epoch", .only_ticks = true}, on_epoch},
	[NODES_TIMER_START] = {{"retry of the start", "workload.epoch"}, requests_start, requests_await_start},
	[NODES_TIMER_GOVERN] = {{"the owner's order", "workload.pause_at workload.resume_at workload.stop_at"}, on_govern},
	[NODES_TIMER_TRANSFER] = {{"transfers begin", NULL}, on_transfer}, /* expires at once */
	[NODES_TIMER_UPLOAD] = {{"gradient computed", "workload.compute"}, on_upload, has_gradient},
	[NODES_TIMER_STORED] = {{"gradient stored", "workload.store.availability workload.store.bandwidth"}, on_stored,
		has_gradient},
	[NODES_TIMER_FETCHED] = {{"gradients fetched",
								 "workload.store.availability workload.store.bandwidth workload.committee.compute"},
		on_fetched, is_fetching},
	[NODES_TIMER_OWN_MODELS] = {{"first round", NULL}, on_own_models}, /* expires at once */
	{.kind = {NULL, NULL}},
};

/* A failed node loses its work; after the restart it continues from its validator's state. */
void nodes_changed(struct outside *outside, void *state, uint32_t node)
{
	struct fl_nodes *training = state;
	if (training->own_models != NULL) {
		own_models_settle(training->own_models);
		return;
	}
	if (node != NODE_NONE) {
		if (training->clients == NULL) {
			training->nodes[node].gradient = NULL;
		} else {
			cohort_loses_relay(training, node);
		}
		training->nodes[node].held_blobs = NULL;
		timeouts_see_state(outside, training, node);
		if (outside_alive(outside, node)) {
			if (session_of(outside, node)->stakes[node] == 0 && training->n_rounds > 0) {
				requests_register(outside, training, node);
			}
			trainer_begin(outside, training, node);
			attester_fetch(outside, training, node);
		}
	}
	for (uint32_t i = 0; training->clients != NULL && i < training->shared->n_validators; i++) {
		trainer_begin(outside, training, i);
	}
	round_items_settle(outside, training);
}

/* Finds the triggers of the scenario's backdoors, and tries them on the first model. */
static bool find_triggers(struct fltrain_shared *shared, const struct adversary *adversary, char error[256])
{
	shared->triggers = arena_array(shared->arena, struct trigger, adversary->n_backdoors);
	for (uint32_t i = 0; i < adversary->n_backdoors; i++) {
		if (!trigger_make(&shared->triggers[i], adversary->backdoors[i], &shared->data, shared->arena, error)) {
			return false;
		}
	}
	shared->n_triggers = adversary->n_backdoors;
	version_try_triggers(shared, shared->first->version);
	return true;
}

bool nodes_open(struct outside *outside, void *state, char error[256])
{
	struct fl_nodes *training = state;
	struct arena *arena = outside_arena(outside);
	training->shared = outside_shared(outside);
	uint32_t n = training->shared->n_seats;
	size_t n_numbers = (size_t)n * training->shared->n_numbers;
	training->adversary = outside_adversary(outside);
	if (training->adversary != NULL && training->adversary->n_backdoors > 0 &&
		!find_triggers(training->shared, training->adversary, error)) {
		return false;
	}
	if (training->shared->settings->data_for == DATA_FOR_HONEST) {
		bool *attacks = arena_array(arena, bool, training->shared->n_trainers);
		for (uint32_t i = 0; i < training->shared->n_trainers; i++) {
			attacks[i] = trainer_attacks(outside, training, i);
		}
		data_spread_among_honest(&training->shared->data, attacks, arena);
	}
	training->nodes = arena_array(arena, struct fl_node, n_nodes(training->shared));
	training->clients = sampled_clients_create(training->shared);
	if (!outside_attacked(outside) && !outside_records(outside, TABLE_OF_GRADIENTS) &&
		decision_listener_of(outside) == NULL) {
		training->shared->running_mean = running_mean_create(training->shared);
	}
	const bool keeps_numbers = training->shared->running_mean == NULL;
	if (keeps_numbers && outside->exchange == NULL && training->clients == NULL) { /* all of it is used */
		training->to_send = large_room(n_numbers * sizeof(float), arena);
	} else {
		training->to_send = arena_array(arena, float, keeps_numbers ? n_numbers : 1);
	}
	training->row = arena_array(arena, double, training->shared->n_numbers);
	if (training->adversary != NULL && outside_attacked(outside)) {
		training->honest = arena_array(arena, double, n_numbers);
		training->sent = arena_array(arena, double, n_numbers);
		training->shared->row_values = training->sent; /* attacks are over when a round is aggregated */
	}
	training->confidence = arena_array(arena, double, n);
	training->labels = arena_array(arena, double, training->shared->data.n);
	training->order = arena_array(arena, uint32_t, n_nodes(training->shared));
	training->alive = arena_array(arena, bool, n);
	training->attacked = arena_array(arena, bool, n);
	for (uint32_t i = 0; i < n && training->clients == NULL; i++) {
		worker_begin(&training->nodes[i].worker, training->shared, arena);
	}
	held_numbers_open(training);
	training->versions = gradient_versions_create(outside, training);
	if (outside->exchange != NULL) {
		own_models_open(outside, training);
		return true;
	}
	store_open(&training->store, training->shared->settings, outside_seed(outside), arena);
	sim_time begins = (sim_time)training->shared->begins * training->shared->settings->epoch_ns;
	outside_timer(outside, &nodes_timers[NODES_TIMER_BEGIN], begins, 0);
	if (begins > 0) {
		outside_awaits(outside, begins);
	}
	training->gateways = (struct epoch_gateways){.epoch_ns = training->shared->settings->epoch_ns,
		.timer = &nodes_timers[NODES_TIMER_EPOCH],
		.kind = FL_TICK,
		.of = epochs_of};
	epochs_open(outside, &training->gateways);
	return true;
}
