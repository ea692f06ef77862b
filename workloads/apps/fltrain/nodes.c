#include "nodes.h"
#include "committee.h"
#include "gradient_alarms.h"
#include "gradient_versions.h"
#include "held_numbers.h"
#include "kpi_value.h"
#include "own_models.h"
#include "parallel_sessions.h"
#include "row_kernels.h"
#include "running_mean.h"
#include "sampled_clients.h"
#include "stranded_validators.h"

#include "base/kernels.h"
#include "sim/real.h"
#include "workloads/decision_listener.h"
#include "workloads/economy.h"
#include "workloads/rule_calls.h"

#include <string.h>

/* An event: kind, serial number of the computation or download, node. */
enum {
	HAPPENS_BEGIN,
	HAPPENS_TICK,
	HAPPENS_TRANSFER,
	HAPPENS_READY,
	HAPPENS_FETCHED,
	HAPPENS_GOVERN,
	HAPPENS_START,
	HAPPENS_UPLOAD
};
#define WHAT(kind, serial, of) ((uint64_t)(kind) << 56 | (uint64_t)(serial) << 24 | (uint64_t)(of))
#define WHAT_OF(what) ((uint32_t)(what)&0xffffff)
#define WHAT_SERIAL(what) ((uint32_t)((what) >> 24))

#define COMMAND_BYTES 48 /* kind, session, version, digest */

static const struct epochs *epochs_of(const void *replica)
{
	return &((const struct fltrain_replica *)replica)->epochs;
}

/* Commands refer to the open round's item. */
static void submit(struct outside *outside, struct fl_nodes *training, uint32_t node, struct command command)
{
	uint32_t last = training->n_rounds > 0 ? (uint32_t)training->n_rounds - 1 : 0;
	command.sender = command.identity = node;
	command.bytes += COMMAND_BYTES;
	outside_submit(outside, command.subject < last ? (uint32_t)command.subject : last, &command);
}

static void register_node(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	if (!fltrain_has(training->shared, node)) {
		return;
	}
	submit(outside, training, node,
		(struct command){
			.kind = FL_REGISTER, .argument = {.integer = {training->shared->settings->stake, 0}}, .bytes = 8});
}

/* Opens a round, as an item, when the first validator reaches it. */
static void open_round(struct outside *outside, struct fl_nodes *training, uint32_t round)
{
	while (training->n_rounds <= round && outside_wants_items(outside)) {
		training->rounds = arena_grow(outside_arena(outside), training->rounds, sizeof(*training->rounds),
			training->n_rounds, training->n_rounds + 1, &training->rounds_capacity);
		training->rounds[training->n_rounds++] = (struct fl_round){
			.opened = outside_now(outside), .gathered = SIM_NEVER, .closed = SIM_NEVER};
		training->n_requests = 0;
		outside_item(outside, outside_answerer(outside, (uint32_t)(training->n_rounds - 1)));
	}
}

/* The gradient that the node sends for its version. All are computed when the first node reaches a version, because
 * attackers use the honest ones. A node that was down then, or whose validator has another model with that number,
 * computes its own into `room`. So do sampled clients if nobody attacks, which saves a copy. */
static const float *gradient_to_send(
	struct outside *outside, struct fl_nodes *training, uint32_t node, const struct version *version, float *room)
{
	if (!clients_compute_alone(training) &&
		(training->version == NULL || version->number > training->version->number)) {
		nodes_compute_gradients(outside, training, version);
	} else if (version->committee != NULL && version->number == training->version->number &&
		is_in_committee(training->version, node) && outside_attacks(outside, node)) {
		nodes_compute_gradients(outside, training, version); /* its replica has elected another committee */
	}
	float *row = training->to_send + (size_t)node * training->shared->n_numbers;
	if (!training->alive[node] || (version != training->version && !training->attacked[node])) {
		row = room; /* the other one may still be needed */
		const uint32_t trainer = trainer_at(version, node);
		worker_compute(worker_at(training, version, node), training->shared, trainer, outside_seed(outside), version,
			&training->shared->data.shards[trainer], NULL, training->row, row);
	}
	return row;
}

/* Transfers of the same instant begin at its end in random order, since a store with little bandwidth completes some of
 * them much earlier than others. */
static void transfer_soon(struct outside *outside, struct fl_nodes *training)
{
	if (!training->transfers) {
		training->transfers = true;
		outside_at(outside, outside_now(outside), WHAT(HAPPENS_TRANSFER, 0, 0));
	}
}

static struct gradient *make_gradient(
	struct outside *outside, struct fl_nodes *training, uint32_t node, const struct version *version)
{
	const struct fltrain_shared *shared = training->shared;
	const uint32_t n = shared->n_numbers;
	struct held_gradient *held = held_gradient_create(training, node, version->number);
	struct gradient *gradient = &held->sent.gradient;
	*gradient = (struct gradient){.n = n, .bytes = worker_bytes(shared), .reach = shared->n_validators, .held = held};
	if (shared->running_mean != NULL) {
		running_mean_add(shared, version, node, &held->sent);
		return gradient;
	}
	float *values = held->values;
	const float *row = gradient_to_send(outside, training, node, version, values);
	if (row != values) {
		memcpy(values, row, n * sizeof(*row));
		gradient->attacked = training->attacked[node];
	}
	gradient->digest = gradient_digest(values, n);
	gradient->values = values;
	gradient->found_finite = kernels_single()->are_finite(values, n) ? values : NULL;
	return gradient;
}

/* Starts computing the gradient of a seat. */
static void begin_gradient(
	struct outside *outside, struct fl_nodes *training, uint32_t node, const struct version *version)
{
	struct fl_node *own = &training->nodes[node];
	struct gradient *gradient = own->gradient = make_gradient(outside, training, node, version);
	bool is_new = own->n_computed == 0 || own->version != version->number; /* otherwise it is sent again */
	if (outside->economy != NULL && is_new && version->cohort == NULL) {
		economy_reported(outside, node, version->number, ether(outside->economy->costs->gradient));
	}
	own->delay_ns = client_delay_ns(outside, training, version, node);
	const bool sends_lie = gradient->attacked && own->delay_ns != SIM_NEVER;
	if (sends_lie && training->scores != NULL) {
		scores_lied(training->scores, trainer_at(version, node), outside_now(outside));
	}
	if (sends_lie && training->alarms != NULL) {
		gradient_alarms_lied(training->alarms, trainer_at(version, node), outside_now(outside));
	}
	own->versions = NULL;
	if (gradient->attacked && training->versions != NULL) {
		own->versions = gradient_versions_make(outside, training, node, gradient);
	}
	own->version = version->number;
	own->uploads = true;
	own->n_computed++;
	transfer_soon(outside, training);
}

/* Lets the sampled clients compute that the validator's round still lacks, if they are to submit through this validator. */
static void serve_cohort(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	const struct session *session = session_of(outside, node);
	if (!cohort_takes_relay(outside, training, node)) {
		return;
	}
	for (uint32_t seat = 0; seat < training->shared->n_seats; seat++) {
		struct fl_node *own = &training->nodes[seat];
		if (own->version < session->version->number) {
			own->counted = own->gradient = NULL;
		}
	}
	held_numbers_release(outside, training);
	for (uint32_t seat = 0; seat < training->shared->n_seats; seat++) {
		if (session->rows[seat] == NULL) {
			begin_gradient(outside, training, seat, session->version);
			training->nodes[seat].counted = training->nodes[seat].gradient;
		}
	}
}

/* Starts computing a gradient for the validator's version, unless the node is busy or has submitted one. */
static void compute(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	const struct session *session = session_of(outside, node);
	const struct version *version = session->version;
	if (session->phase != PHASE_TRAINING || version->number >= training->n_rounds || !outside_alive(outside, node)) {
		return;
	}
	if (training->clients != NULL) {
		serve_cohort(outside, training, node);
	} else if (training->nodes[node].gradient == NULL && session->latest[node] <= version->number &&
		fltrain_expects(training->shared, version, node)) {
		held_numbers_release(outside, training);
		begin_gradient(outside, training, node, version);
	}
}

static void submit_gradient(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	struct fl_node *own = &training->nodes[node];
	struct command command = {
		.kind = FL_SUBMIT,
		.subject = own->version,
		.argument = {.integer = {(int64_t)own->gradient->digest, 0}},
		.body = own->gradient,
		.n_body = 1,
	};
	if (own->versions != NULL) {
		command.body = own->versions;
		command.n_versions = (uint16_t)training->adversary->n_audiences;
	}
	own->gradient = NULL;
	if (training->clients != NULL) {
		command.argument.integer[1] = training->clients->cohort[node] + 1;
		if (training->clients->relay != NODE_NONE) {
			submit(outside, training, training->clients->relay, command);
		}
		return;
	}
	submit(outside, training, node, command);
	if (session_of(outside, node)->version->number > own->version) {
		compute(outside, training, node);
	}
}

/* The time at which the store has each version of the node's gradient. */
static sim_time store_versions(struct fl_nodes *training, const struct fl_node *own, sim_time now)
{
	if (own->versions == NULL) {
		return store_put(&training->store, now, own->gradient->digest, own->gradient->bytes);
	}
	sim_time last = now;
	for (uint32_t k = 0; k < training->adversary->n_audiences; k++) {
		const struct gradient *gradient = own->versions[k].body;
		if (own->versions[k].like == k) {
			const sim_time stored = store_put(&training->store, now, gradient->digest, gradient->bytes);
			last = stored > last ? stored : last;
		}
	}
	return last;
}

/* Uploads the node's gradient, which is computed at `ready`. The store is asked only when a transfer begins, so that a
 * node's earlier work occupies no store node. `waited`: the node has been computing or copying until now. */
static void upload(struct outside *outside, struct fl_nodes *training, uint32_t node, sim_time ready, bool waited)
{
	struct fl_node *own = &training->nodes[node];
	const struct gradient *gradient = own->gradient;
	sim_time now = outside_now(outside);
	assert(ready >= now);
	if (ready == now && own->n_lacking > 0) { /* blobs missing in the store are first copied from other validators */
		ready = store_get(&training->store, now, gradient->digest, own->n_lacking * gradient->bytes);
		own->n_lacking = 0;
	}
	if (ready > now) {
		outside_at(outside, ready, WHAT(HAPPENS_UPLOAD, own->n_computed, node));
		return;
	}
	sim_time stored = store_versions(training, own, now);
	if (waited && stored == now) {
		submit_gradient(outside, training, node);
	} else {
		outside_at(outside, stored, WHAT(HAPPENS_READY, own->n_computed, node));
	}
}

/* Downloads the round's blobs. An attestation of the available ones follows. */
static void download(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	const struct session *session = session_of(outside, node);
	struct fl_node *own = &training->nodes[node];
	uint32_t n = training->shared->n_seats;
	sim_time now = outside_now(outside), last = now;
	if (!session->settling || session->phase != PHASE_TRAINING || !outside_alive(outside, node) ||
		(session->attested[node / 64] >> (node % 64) & 1) != 0) {
		return;
	}
	own->n_scored = is_in_committee(session->version, node) ? session->n_rows : 0;
	const size_t n_words = n / 64 + 1, for_ballot = own->n_scored > 0 ? n * sizeof(struct member_score) : 0;
	own->held_blobs = arena_alloc(outside_arena(outside), n_words * sizeof(uint64_t) + for_ballot);
	own->settling = session->version->number;
	own->n_lacking = 0;
	for (uint32_t i = 0; i < n; i++) {
		const struct gradient *gradient = session->rows[i];
		if (gradient == NULL) {
			continue;
		}
		if (!can_fetch(training->shared, gradient, i, node)) {
			own->n_lacking++;
			continue;
		}
		const bool is_own = i == node && training->clients == NULL;
		sim_time done = is_own ? now : store_get(&training->store, now, gradient->digest, gradient->bytes);
		last = done > last ? done : last;
		own->held_blobs[i / 64] |= UINT64_C(1) << (i % 64);
	}
	if (own->n_scored > 0) {
		committee_score(training->shared, session->version, node, session->rows, (void *)(own->held_blobs + n_words));
		last = sim_time_add(last, (own->n_scored - own->n_lacking) * training->shared->committee->compute_ns);
	}
	outside_at(outside, last, WHAT(HAPPENS_FETCHED, ++own->n_fetched, node));
}

static uint32_t n_nodes(const struct fltrain_shared *shared)
{
	return shared->n_seats > shared->n_validators ? shared->n_seats : shared->n_validators;
}

/* The node gets the model, unless its validator has it, and uploads its gradient when it is ready. */
static void await_gradient(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	const struct fltrain *settings = training->shared->settings;
	sim_time begins = outside_now(outside);
	if (settings->server == SERVER_PLAIN) {
		begins = store_get(&training->store, begins, 0, (uint32_t)sizeof(float) * training->shared->n_numbers);
	}
	if (training->nodes[node].delay_ns != SIM_NEVER) {
		begins = sim_time_add(begins, training->nodes[node].delay_ns);
		upload(outside, training, node, sim_time_add(begins, settings->compute_ns), false);
	}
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
			download(outside, training, node);
		}
		if (training->nodes[node].uploads && training->nodes[node].gradient != NULL) {
			training->nodes[node].uploads = false;
			await_gradient(outside, training, node);
		}
	}
}

static void fetch(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	training->nodes[node].downloads = true;
	transfer_soon(outside, training);
}

static void fetched(struct outside *outside, struct fl_nodes *training, uint32_t node)
{
	struct fl_node *own = &training->nodes[node];
	const struct command command = {
		.kind = FL_ATTEST,
		.subject = own->settling,
		.argument = {.integer = {own->n_scored > 0, 0}},
		.body = own->held_blobs,
		.n_body = training->shared->n_seats / 64 + 1,
		.bytes = training->shared->n_seats / 8 + 1 + own->n_scored * SCORE_BYTES,
	};
	own->held_blobs = NULL;
	own->n_attesting++;
	submit(outside, training, node, command);
}

/* The version made by this round at a validator; NULL: not yet. */
static const struct version *version_of_round(const struct outside *outside, uint32_t node, uint32_t round)
{
	const struct version *version = session_of(outside, node)->version;
	while (version != NULL && version->number > round + 1) {
		version = version->before;
	}
	return version != NULL && version->number == round + 1 ? version : NULL;
}

static double value_of(const struct version *version)
{
	return version != NULL && version->stepped ? version->latest_loss : real_nan();
}

/* A number that differs if the models do. The loss does not, since it stays the same between two tests. */
static double fingerprint(const struct version *version)
{
	return version != NULL && version->stepped ? (double)(version->weights_digest >> 11) : real_nan();
}

/* Settles the rounds that their clients' validators have closed. Rounds of failed or dishonest clients move to the
 * next live honest one. */
static void settle(struct outside *outside, struct fl_nodes *training)
{
	while (training->n_settled < training->n_rounds && !outside_is_over(outside)) {
		uint32_t round = training->n_settled, client = outside_client(outside, round);
		if (!outside_serves(outside, client) || outside_lies(outside, client)) {
			client = outside_answerer(outside, client);
			outside_move(outside, round, client);
		}
		const struct version *version = version_of_round(outside, client, round);
		bool over = session_of(outside, client)->phase >= PHASE_COMPLETED;
		if ((version == NULL && !over) || !outside_serves(outside, client)) {
			return;
		}
		if (over && round + 1 == training->n_rounds) {
			outside_no_more_items(outside);
		}
		training->n_settled++;
		if (version != NULL) {
			training->n_withheld += version->n_withheld;
			gradient_range_settled(outside, training, version);
		}
		if (version != NULL && version->verdicts != NULL) {
			fltrain_count_verdicts(outside, training, version);
		}
		if (version != NULL && training->alarms != NULL) {
			gradient_alarms_see(outside, training, version, sessions_item(outside, round));
		}
		outside_settled(outside, round, value_of(version), training->rounds[round].place);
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

/* Has `patience` ended the round of this version while an honest gradient was under way? */
static bool has_left_out_honest(struct outside *outside, const struct fl_nodes *training, const struct version *version)
{
	const struct fltrain_shared *shared = training->shared;
	for (uint32_t seat = 0; version->number == shared->impatient_round && seat < shared->n_seats; seat++) {
		const struct fl_node *own = &training->nodes[seat];
		const bool works = training->clients != NULL ? own->delay_ns != SIM_NEVER
													 : fltrain_expects(shared, version->before, seat) &&
				outside_alive(outside, seat) && !outside_lies(outside, seat);
		if (works && own->n_computed > 0 && own->refused_in != version->number && version->rows[seat] == NULL &&
			!version->withheld[seat] && !trainer_attacks(outside, training, trainer_at(version->before, seat))) {
			return true;
		}
	}
	return false;
}

/* A validator has reached a new state: records times, then downloads and computes. */
static void handle_progress(struct outside *outside, struct fl_nodes *training, uint32_t node,
	const struct session *session, struct log_place place)
{
	struct fl_node *own = &training->nodes[node];
	uint32_t number = session->version->number;
	for (; own->n_closed < number && own->n_closed < training->n_rounds; own->n_closed++) {
		struct fl_round *round = &training->rounds[own->n_closed];
		if (round->closed == SIM_NEVER) {
			round->closed = outside_now(outside);
			round->place = place;
			if (training->shared->settings->server == SERVER_PLAIN) {
				round->gathered = round->closed;
			}
			training->has_honest_late |= has_left_out_honest(
				outside, training, version_of_round(outside, node, own->n_closed));
			gradient_range_closed(outside, training, version_of_round(outside, node, own->n_closed));
			cohort_closed(outside, training, version_of_round(outside, node, own->n_closed));
		}
		outside_came_to(outside, node, own->n_closed, fingerprint(version_of_round(outside, node, own->n_closed)));
	}
	if (session->phase == PHASE_TRAINING) {
		open_round(outside, training, number);
	}
	if (session->settling && number < training->n_rounds && training->rounds[number].gathered == SIM_NEVER) {
		training->rounds[number].gathered = outside_now(outside);
	}
	settle(outside, training);
	fetch(outside, training, node);
	compute(outside, training, node);
}

/* The member that starts the session: the first gateway among the members. If all members have been down or lie, the first
 * one that is up, and an honest one before a liar. NODE_NONE: all members are down. */
static uint32_t starter(const struct outside *outside, const struct fl_nodes *training)
{
	uint32_t other = NODE_NONE;
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		uint32_t gateway = outside_gateway(outside, i);
		if (fltrain_has(training->shared, gateway)) {
			return gateway;
		}
		bool better = other == NODE_NONE || (outside_lies(outside, other) && !outside_lies(outside, i));
		other = better && fltrain_has(training->shared, i) && outside_alive(outside, i) ? i : other;
	}
	return other;
}

/* Asks for another phase of the session. Such a request is repeated until the node sees the result, which it never does if the
 * server's messages are lost. Late repetitions are therefore no progress, so that such a run ends as stalled. */
static void request_phase(struct outside *outside, struct fl_nodes *training, uint32_t by, uint16_t kind)
{
	training->n_requests += training->request_executed;
	training->request_executed = false;
	if (training->n_requests <= 2 * session_start_epochs(training->shared->settings)) {
		submit(outside, training, by, (struct command){.kind = kind});
	} else {
		submit(outside, training, by, (struct command){.kind = FL_INSIST, .argument = {.integer = {kind, 0}}});
	}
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
		training->has_honest_stale |= effect->reject == FL_STALE && !trainer_attacks(outside, training, node) &&
			!outside_lies(outside, node);
		if (effect->reject == FL_NOT_FINITE || effect->reject == FL_DIGEST_MISMATCH) {
			note_other_use(outside);
			cohort_refused(training, command);
			if (training->clients == NULL) {
				training->nodes[node].refused_in = (uint32_t)command->subject + 1;
			}
		}
		if (effect->reject == FL_NOT_FINITE && training->scores != NULL &&
			((const struct gradient *)command->body)->attacked) {
			scores_count_refused(training->scores, trainer_of_command(command), outside_now(outside));
		}
	}
	training->request_executed |= command->kind >= FL_START && command->kind <= FL_STOP;
	if (command->kind == FL_REGISTER && node == starter(outside, training) &&
		session_of(outside, node)->n_registered == training->shared->n_members) {
		request_phase(outside, training, node, FL_START);
	}
	if (command->kind == FL_TICK && effect->reject == FL_FINE && effect->result != 0 &&
		training->n_settled < training->n_rounds && session_awaits_time(training->shared, session_of(outside, node))) {
		outside_awaits(outside, outside_now(outside)); /* an epoch of the wait has passed, which is no stall */
	}
	if (effect->detail != NULL) {
		handle_progress(outside, training, node, effect->detail, place);
	}
}

static void begin(struct outside *outside, struct fl_nodes *training)
{
	const struct fltrain *settings = training->shared->settings;
	const sim_time at[] = {settings->pause_ns, settings->resume_ns, settings->stop_ns};
	training->recycles = !outside_records(outside, TABLE_OF_GRADIENTS);
	open_round(outside, training, 0);
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		if (outside_alive(outside, i)) {
			register_node(outside, training, i);
		}
	}
	for (int i = 0; i < 3; i++) {
		if (at[i] != SIM_NEVER) {
			outside_at(outside, at[i], WHAT(HAPPENS_GOVERN, 0, 0));
		}
	}
	outside_at(outside, sim_time_add(outside_now(outside), settings->epoch_ns), WHAT(HAPPENS_START, 0, 0));
}

/* Is the node's latest registration no longer under way, although no replica has it? */
static bool is_registration_censored(const struct outside *outside, uint32_t node)
{
	for (uint32_t i = 0; i < outside->n_validators; i++) {
		if (session_of(outside, i)->stakes[node] != 0) {
			return false;
		}
	}
	for (transaction_id id = outside->ops->n_commands(outside); id-- > outside->ops->first_command(outside);) {
		const struct command *command = outside->ops->command(outside, id);
		if (command != NULL && command->kind == FL_REGISTER && command->sender == node) {
			return !outside->ops->is_under_way(outside, id);
		}
	}
	return false;
}

/* Only a registered node can start. If a censor keeps the usual one out, the next honest one takes its place. */
static uint32_t registered_starter(const struct outside *outside, const struct fl_nodes *training, uint32_t usual)
{
	const struct session *session = session_of(outside, usual);
	const bool is_left_out = is_registration_censored(outside, usual);
	for (uint32_t i = 0; is_left_out && i < training->shared->n_validators; i++) {
		if (session->stakes[i] != 0 && outside_alive(outside, i) && !outside_lies(outside, i)) {
			return i;
		}
	}
	return usual;
}

/* Requests the start again in every epoch until all live validators have started the session or given it up:
 * registrations may be missing or lost. After the run's last round, no validator needs to start. */
static void start(struct outside *outside, struct fl_nodes *training)
{
	bool waits = false;
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		waits |= outside_alive(outside, i) && session_of(outside, i)->phase == PHASE_PREPARING;
	}
	if (!waits || (training->n_settled == training->n_rounds && !outside_wants_items(outside))) {
		return;
	}
	uint32_t by = starter(outside, training);
	if (by != NODE_NONE) {
		request_phase(outside, training, registered_starter(outside, training, by), FL_START);
	}
	outside_at(
		outside, sim_time_add(outside_now(outside), training->shared->settings->epoch_ns), WHAT(HAPPENS_START, 0, 0));
}

/* The owner pauses, resumes and stops the session at the scenario's times, and repeats this every epoch, since it
 * may have been down. */
static void control_session(struct outside *outside, struct fl_nodes *training)
{
	const struct fltrain *settings = training->shared->settings;
	uint32_t owner = session_of(outside, outside_gateway(outside, 0))->owner;
	if (owner == NODE_NONE || !outside_alive(outside, owner)) {
		return;
	}
	enum phase phase = session_of(outside, owner)->phase;
	sim_time now = outside_now(outside);
	bool rests = now >= settings->pause_ns && now < settings->resume_ns;
	if (rests && phase == PHASE_PAUSED) {
		outside_awaits(outside, settings->resume_ns < settings->stop_ns ? settings->resume_ns : settings->stop_ns);
	}
	uint16_t kind = now >= settings->stop_ns && phase < PHASE_COMPLETED ? FL_STOP
		: phase == (rests ? PHASE_TRAINING : PHASE_PAUSED)              ? (rests ? FL_PAUSE : FL_RESUME)
																		: FL_TICK;
	bool again = kind == training->last_request_kind &&
		now < sim_time_add(training->last_request_at, settings->epoch_ns);
	if (kind != FL_TICK && !again) {
		training->last_request_at = now;
		training->last_request_kind = kind;
		request_phase(outside, training, owner, kind);
	}
}

void nodes_happens(struct outside *outside, void *state, uint64_t what)
{
	struct fl_nodes *training = state;
	uint32_t of = WHAT_OF(what), serial = WHAT_SERIAL(what);
	if (training->own_models != NULL) {
		own_models_begin(training->own_models);
		return;
	}
	switch (what >> 56) {
	case HAPPENS_BEGIN:
		begin(outside, training);
		break;
	case HAPPENS_TICK:
		control_session(outside, training);
		epochs_happen(outside, &training->gateways);
		break;
	case HAPPENS_TRANSFER:
		transfer(outside, training);
		break;
	case HAPPENS_UPLOAD:
		if (training->nodes[of].gradient != NULL && training->nodes[of].n_computed == serial) {
			upload(outside, training, of, outside_now(outside), true);
		}
		break;
	case HAPPENS_READY:
		if (training->nodes[of].gradient != NULL && training->nodes[of].n_computed == serial) {
			submit_gradient(outside, training, of);
		}
		break;
	case HAPPENS_FETCHED:
		if (training->nodes[of].held_blobs != NULL && training->nodes[of].n_fetched == serial) {
			fetched(outside, training, of);
		}
		break;
	case HAPPENS_START:
		start(outside, training);
		break;
	default:
		control_session(outside, training);
		break;
	}
}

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
		if (outside_alive(outside, node)) {
			if (session_of(outside, node)->stakes[node] == 0 && training->n_rounds > 0) {
				register_node(outside, training, node);
			}
			compute(outside, training, node);
			fetch(outside, training, node);
		}
	}
	for (uint32_t i = 0; training->clients != NULL && i < training->shared->n_validators; i++) {
		compute(outside, training, i);
	}
	settle(outside, training);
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
	outside_at(outside, begins, WHAT(HAPPENS_BEGIN, 0, 0));
	if (begins > 0) {
		outside_awaits(outside, begins);
	}
	training->gateways = (struct epoch_gateways){.epoch_ns = training->shared->settings->epoch_ns,
		.what = WHAT(HAPPENS_TICK, 0, 0),
		.kind = FL_TICK,
		.of = epochs_of};
	epochs_open(outside, &training->gateways);
	return true;
}
