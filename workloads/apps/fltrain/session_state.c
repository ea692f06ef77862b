#include "committee.h"
#include "running_mean.h"
#include "sampled_clients.h"

#include "base/kernels.h"
#include "workloads/outside.h"

#include <math.h>
#include <string.h>

/* The session fails if nobody has started it after FRUITLESS_MAX times `patience`, or after this many epochs if they are more. */
#define START_EPOCHS_MIN 90
#define CLOSERS_PART (5 + FL_CLOSE) /* of the digest, as in command_digest; these requests are never deferred */
#define HEARD_PART (CLOSERS_PART + 1)
/* A tick waits in the log behind earlier gradients, so a few of them let a slow or recovering log catch up. */
#define TICKED_EPOCHS 3

/* A copy of an array for a command that changes it. Unchanged arrays are shared between states. */
#define CHANGED(shared, now, member, n) \
	memcpy(arena_alloc((shared)->arena, (n) * sizeof(*(now)->member)), (now)->member, (n) * sizeof(*(now)->member))

static uint64_t part_digest(uint32_t array, uint32_t node, uint64_t value)
{
	return value == 0 ? 0 : app_digest((uint64_t)array << 32 | node, value);
}

void session_update_digest(struct session *session)
{
	uint64_t numbers = (uint64_t)session->phase << 8 | session->settling | (uint64_t)session->n_fruitless << 16 |
		(uint64_t)session->owner << 32;
	session->digest = session->digest_sum + app_digest(numbers, session->since) + session->version->digest +
		ballots_digest(session->ballots) + session->queue.digest;
}

static void forget_closers(const struct fltrain_shared *shared, struct session *next)
{
	for (uint32_t i = 0; i < shared->n_validators && next->n_closers > 0; i++) {
		next->digest_sum -= part_digest(CLOSERS_PART, i, next->closers[i / 64] >> (i % 64) & 1);
	}
	next->closers = shared->first->closers;
	next->n_closers = 0;
}

/* Starts a round without gradients. */
static void open_round(struct fltrain_shared *shared, struct session *next, uint64_t epoch)
{
	for (uint32_t i = 0; i < shared->n_seats; i++) {
		next->digest_sum -= next->rows[i] == NULL ? 0 : part_digest(2, i, next->rows[i]->digest);
		next->digest_sum -= part_digest(3, i, next->holders[i]);
	}
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		next->digest_sum -= part_digest(4, i, next->attested[i / 64] >> (i % 64) & 1);
	}
	forget_closers(shared, next);
	next->rows = shared->first->rows;
	next->holders = shared->first->holders;
	next->attested = shared->first->attested;
	next->ballots = NULL;
	next->n_rows = next->n_fresh = next->n_attested = 0;
	next->settling = false;
	next->since = epoch;
}

static void add_event(struct fltrain_shared *shared, struct session *next, enum fltrain_event event)
{
	struct app_event *events = arena_array(shared->arena, struct app_event, next->n_events + 1);
	for (uint32_t i = 0; i < next->n_events; i++) {
		events[i] = next->events[i];
	}
	events[next->n_events++] = (struct app_event){
		.kind = (uint16_t)event,
		.subject = next->version->number,
		.values = {next->version->n_rows, next->phase},
	};
	next->events = events;
}

static void end_session(struct fltrain_shared *shared, struct session *next, enum phase phase)
{
	next->phase = phase;
	add_event(shared, next, EVENT_OVER);
}

/* A plain server is validator 0. */
static bool is_available(const struct fltrain_shared *shared, const struct session *session, uint32_t seat)
{
	if (shared->settings->server == SERVER_PLAIN) {
		return can_fetch(shared, session->rows[seat], seat, 0);
	}
	return session->holders[seat] > n_liars(shared);
}

/* Ends the round's collection. */
static void gather(struct fltrain_shared *shared, struct session *next, uint64_t epoch)
{
	forget_closers(shared, next);
	next->settling = true;
	next->since = epoch;
	next->origins = next->latest;
	add_event(shared, next, EVENT_GATHERED);
}

/* The round takes these gradients in their order, until it has enough. Each replaces an older one of its node. Returns the
 * number taken. */
static uint32_t collect(
	struct fltrain_shared *shared, struct session *next, const struct waiting_gradient *entries, uint32_t n)
{
	assert(!next->settling);
	const size_t size = shared->n_validators * sizeof(*next->rows);
	const struct gradient **rows = memcpy(arena_alloc(shared->arena, size), next->rows, size);
	uint32_t n_taken = 0;
	next->rows = rows;
	do {
		const struct waiting_gradient *entry = &entries[n_taken++];
		assert(next->latest[entry->node] == entry->version + 1);
		if (rows[entry->node] == NULL) {
			next->n_rows++;
		} else {
			next->digest_sum -= part_digest(2, entry->node, rows[entry->node]->digest);
		}
		next->digest_sum += part_digest(2, entry->node, entry->gradient->digest);
		rows[entry->node] = entry->gradient;
		next->n_fresh += entry->version == next->version->number;
	} while (n_taken < n && !round_is_complete(shared, next));
	return n_taken;
}

/* A new round drops the waiting gradients that it may not count, and takes the first of the others. */
static void serve_queue(struct fltrain_shared *shared, struct session *next, uint64_t epoch)
{
	const uint32_t oldest = fltrain_oldest_counted(shared->settings, next->version->number);
	gradient_queue_drop(&next->queue, oldest, next->version->committee, &next->dropped, shared->arena);
	if (next->queue.n == 0) {
		return;
	}
	assert(shared->settings->server != SERVER_PLAIN); /* whose rounds never wait for attestations */
	gradient_queue_remove(&next->queue, collect(shared, next, next->queue.entries, next->queue.n));
	if (round_is_complete(shared, next)) {
		gather(shared, next, epoch);
	}
}

/* Aggregates the available gradients and starts the next round. */
static void close_round(struct fltrain_shared *shared, struct session *next, uint64_t epoch)
{
	struct arena scratch = {0};
	bool *withheld = arena_array(&scratch, bool, shared->n_seats);
	for (uint32_t i = 0; i < shared->n_seats; i++) {
		withheld[i] = next->rows[i] != NULL && !is_available(shared, next, i);
	}
	next->version = version_after(shared, next, withheld);
	arena_finish(&scratch);
	open_round(shared, next, epoch);
	next->n_fruitless = next->version->stepped ? 0 : next->n_fruitless + 1;
	add_event(shared, next, EVENT_CLOSED);
	if (next->version->number == (uint64_t)shared->settings->rounds) {
		end_session(shared, next, PHASE_COMPLETED);
	} else if (next->n_fruitless == FRUITLESS_MAX && !shared->settings->answers.may_fail) {
		end_session(shared, next, PHASE_FAILED);
	} else {
		serve_queue(shared, next, epoch);
	}
}

static void settle(struct fltrain_shared *shared, struct session *next, uint64_t epoch)
{
	gather(shared, next, epoch);
	if (shared->settings->server == SERVER_PLAIN) {
		close_round(shared, next, epoch);
	}
}

static enum fltrain_reject take_stake(
	struct fltrain_shared *shared, struct session *next, const struct command *command)
{
	uint32_t node = command->identity;
	int64_t stake = command->argument.integer[0];
	if (!fltrain_has(shared, node)) {
		return FL_STRANGER;
	}
	if (next->stakes[node] != 0) {
		return FL_DUPLICATE;
	}
	if (stake < shared->settings->stake_min || stake <= 0) {
		return FL_LOW_STAKE;
	}
	int64_t *stakes = CHANGED(shared, next, stakes, shared->n_validators);
	stakes[node] = stake;
	next->digest_sum += part_digest(0, node, (uint64_t)stake);
	next->stakes = stakes;
	next->n_registered++;
	return FL_FINE;
}

/* The reject code for commands on rounds outside the training phase. */
static enum fltrain_reject phase_reject(const struct session *next)
{
	return next->phase == PHASE_PAUSED ? FL_PAUSED : next->phase == PHASE_PREPARING ? FL_EARLY : FL_WRONG_STATE;
}

/* Without a common log, a command may overtake the registrations that it relies on. It then waits for them. */
static enum fltrain_reject before_registration(const struct fltrain_shared *shared, enum fltrain_reject otherwise)
{
	return shared->outside != NULL && shared->outside->replicas_differ ? FL_EARLY : otherwise;
}

/* Does the blob match its digest, and is it finite? */
static enum fltrain_reject check_gradient(const struct fltrain_shared *shared, const struct command *command)
{
	const struct gradient *gradient = command->body;
	if (gradient == NULL || gradient->n != shared->n_numbers ||
		gradient->digest != (uint64_t)command->argument.integer[0]) {
		return FL_DIGEST_MISMATCH;
	}
	if (shared->running_mean != NULL) {
		return ((const struct summed_gradient *)gradient)->is_finite ? FL_FINE : FL_NOT_FINITE;
	}
	const bool is_finite = gradient->values == gradient->found_finite ||
		kernels_single()->are_finite(gradient->values, gradient->n);
	return is_finite ? FL_FINE : FL_NOT_FINITE;
}

/* A gradient of the node has arrived in the open round. Even one that is too old shows that the node is running, since a slow
 * node would otherwise never catch up with the rounds once they have stopped waiting for it. */
static void hear(struct fltrain_shared *shared, struct session *next, uint32_t node)
{
	if (!shared->settings->common.has_grace) {
		return;
	}
	uint32_t *heard = CHANGED(shared, next, heard, shared->n_validators);
	heard[node] = next->version->number + 1;
	next->digest_sum += part_digest(HEARD_PART, node, heard[node]) - part_digest(HEARD_PART, node, next->heard[node]);
	next->heard = heard;
}

/* A gradient for an older version counts unless it is too old. It waits in the queue if the open round has enough. */
static enum fltrain_reject submit(
	struct fltrain_shared *shared, struct session *next, const struct command *command, uint64_t epoch)
{
	uint32_t node = command->identity, now = next->version->number;
	uint64_t version = command->subject;
	if (next->stakes[node] == 0) {
		return before_registration(shared, FL_STRANGER);
	}
	if (next->phase != PHASE_TRAINING) {
		return phase_reject(next);
	}
	if (version > now) {
		return FL_EARLY;
	}
	if (version < fltrain_oldest_counted(shared->settings, now)) {
		hear(shared, next, node);
		return FL_STALE;
	}
	if (version < next->latest[node]) {
		return FL_DUPLICATE;
	}
	const bool finds_no_round = next->settling && version < fltrain_oldest_counted(shared->settings, now + 1);
	if (finds_no_round || is_in_committee(next->version, node)) {
		hear(shared, next, node);
		return FL_LATE;
	}
	enum fltrain_reject reject = check_gradient(shared, command);
	if (reject != FL_FINE) {
		return reject;
	}
	hear(shared, next, node);
	uint32_t *latest = CHANGED(shared, next, latest, shared->n_validators);
	next->digest_sum += part_digest(1, node, version + 1) - part_digest(1, node, latest[node]);
	latest[node] = (uint32_t)version + 1;
	next->latest = latest;
	const struct waiting_gradient entry = {.gradient = command->body, .node = node, .version = (uint32_t)version};
	if (next->settling) {
		gradient_queue_add(&next->queue, entry, shared->arena);
		return FL_FINE;
	}
	assert(next->queue.n == 0);
	collect(shared, next, &entry, 1);
	if (round_is_complete(shared, next)) {
		settle(shared, next, epoch);
	}
	return FL_FINE;
}

/* A client's gradient counts only in the round for which the client was drawn. A cohort may be large, so its gradients are
 * listed behind the state, and are recycled with it. */
static enum fltrain_reject submit_for_client(
	struct fltrain_shared *shared, struct session *next, const struct command *command, uint64_t epoch)
{
	if (next->phase != PHASE_TRAINING) {
		return next->phase == PHASE_COMPLETED ? FL_LATE : phase_reject(next);
	}
	if (command->subject != next->version->number) {
		return command->subject > next->version->number ? FL_EARLY : FL_LATE;
	}
	const uint32_t seat = seat_of(shared, next->version, trainer_of_command(command));
	if (seat == NODE_NONE || next->rows[seat] != NULL) {
		return seat == NODE_NONE ? FL_STRANGER : FL_DUPLICATE;
	}
	const enum fltrain_reject reject = next->settling ? FL_LATE : check_gradient(shared, command);
	if (reject != FL_FINE) {
		return reject;
	}
	const struct gradient **rows = memmove(next + 1, next->rows, shared->n_seats * sizeof(*rows));
	rows[seat] = command->body;
	next->rows = rows;
	next->digest_sum += part_digest(2, seat, rows[seat]->digest);
	if (++next->n_rows >= shared->quorum) {
		settle(shared, next, epoch);
	}
	return FL_FINE;
}

static void add_ballot(struct fltrain_shared *shared, struct session *next, const struct command *command)
{
	const struct member_score *scores = (const void *)((const uint64_t *)command->body + command->n_body);
	struct ballots *ballots = arena_new(shared->arena, struct ballots);
	*ballots = (struct ballots){.earlier = next->ballots,
		.scores = scores,
		.n = ballots_count(next->ballots) + 1,
		.n_of_attackers = (next->ballots == NULL ? 0 : next->ballots->n_of_attackers) +
			outside_attacks(shared->outside, command->identity),
		.digest = ballots_digest(next->ballots) + kernels()->digest(scores, shared->n_seats * sizeof(*scores))};
	next->ballots = ballots;
}

static bool awaits_members(const struct fltrain_shared *shared, const struct session *session)
{
	for (uint32_t i = 0; shared->committee != NULL && i < shared->n_validators; i++) {
		if (is_in_committee(session->version, i) && (session->attested[i / 64] >> (i % 64) & 1) == 0) {
			return true;
		}
	}
	return false;
}

static enum fltrain_reject attest(
	struct fltrain_shared *shared, struct session *next, const struct command *command, uint64_t epoch)
{
	uint32_t node = command->identity, n = shared->n_validators;
	const uint64_t *holds = command->body;
	if (next->phase != PHASE_TRAINING) {
		return phase_reject(next);
	}
	if (command->subject < next->version->number) {
		return FL_LATE;
	}
	if (!next->settling || command->subject > next->version->number) {
		return FL_EARLY;
	}
	if ((next->attested[node / 64] >> (node % 64) & 1) != 0) {
		return FL_DUPLICATE;
	}
	uint64_t *attested = arena_array(shared->arena, uint64_t, n / 64 + 1);
	uint32_t *holders = CHANGED(shared, next, holders, shared->n_seats);
	memcpy(attested, next->attested, (n / 64 + 1) * sizeof(*attested));
	attested[node / 64] |= UINT64_C(1) << (node % 64);
	next->digest_sum += part_digest(4, node, 1);
	for (uint32_t i = 0; i < shared->n_seats && holds != NULL; i++) {
		if ((holds[i / 64] >> (i % 64) & 1) != 0) {
			next->digest_sum += part_digest(3, i, holders[i] + 1) - part_digest(3, i, holders[i]);
			holders[i]++;
		}
	}
	next->attested = attested;
	next->holders = holders;
	if (holds != NULL && command->argument.integer[0] != 0 && is_in_committee(next->version, node)) {
		add_ballot(shared, next, command);
	}
	if (++next->n_attested >= n - n_liars(shared) && !awaits_members(shared, next)) {
		close_round(shared, next, epoch);
	}
	return FL_FINE;
}

bool session_awaits_time(const struct fltrain_shared *shared, const struct session *session)
{
	return session->phase == PHASE_PREPARING ||
		(session->phase == PHASE_TRAINING && (!session->settling || session->n_attested > n_liars(shared)));
}

uint64_t session_start_epochs(const struct fltrain *settings)
{
	uint64_t most = FRUITLESS_MAX * (uint64_t)settings->patience;
	return most > START_EPOCHS_MIN ? most : START_EPOCHS_MIN;
}

static bool lacks_common_log(const struct fltrain_shared *shared)
{
	return shared->outside != NULL && shared->outside->replicas_differ;
}

uint64_t session_ticked_epochs(const struct fltrain_shared *shared)
{
	const uint64_t patience = (uint64_t)shared->settings->patience;
	return patience < TICKED_EPOCHS || shared->outside == NULL || lacks_common_log(shared) ? patience : TICKED_EPOCHS;
}

/* After `patience` epochs a round goes on with the gradients and attestations that there are. */
static void lose_patience(struct fltrain_shared *shared, struct session *next, uint64_t epoch)
{
	if (!next->settling && next->n_rows > 0) {
		settle(shared, next, epoch);
	} else if (!next->settling || next->n_attested > n_liars(shared)) {
		close_round(shared, next, epoch);
	} else {
		next->since = epoch;
	}
}

static void check_patience(struct fltrain_shared *shared, struct session *next, uint64_t epoch)
{
	if (next->phase == PHASE_PREPARING && epoch >= shared->begins + session_start_epochs(shared->settings)) {
		end_session(shared, next, PHASE_FAILED);
	}
	if (next->phase == PHASE_TRAINING && epoch - next->since >= session_ticked_epochs(shared)) {
		lose_patience(shared, next, epoch);
	}
}

/* It takes f + 1 requests to end a wait for validators that are down. Without a common log, one request is
 * enough, and can also end `patience`. */
static enum fltrain_reject end_wait(
	struct fltrain_shared *shared, struct session *next, const struct command *command, uint64_t epoch)
{
	const uint32_t node = command->identity, n_words = shared->n_validators / 64 + 1;
	const int64_t wait = command->argument.integer[0];
	const bool ends_patience = wait == session_wait(next) && lacks_common_log(shared);
	const bool excuses = wait == (next->settling ? WAIT_DOWN_ATTESTERS : WAIT_DOWN_TRAINERS) &&
		round_can_go_on(shared, next);
	const bool applies = ends_patience || excuses;
	if (next->phase != PHASE_TRAINING || command->subject != next->version->number || !applies) {
		return FL_WRONG_STATE;
	}
	if (ends_patience) {
		lose_patience(shared, next, epoch);
		return FL_FINE;
	}
	if ((next->closers[node / 64] >> (node % 64) & 1) != 0) {
		return FL_DUPLICATE;
	}
	uint64_t *closers = CHANGED(shared, next, closers, n_words);
	closers[node / 64] |= UINT64_C(1) << (node % 64);
	next->closers = closers;
	next->digest_sum += part_digest(CLOSERS_PART, node, 1);
	if (++next->n_closers <= n_liars(shared) && !lacks_common_log(shared)) {
		return FL_FINE;
	}
	if (next->settling) {
		close_round(shared, next, epoch);
	} else {
		settle(shared, next, epoch);
	}
	return FL_FINE;
}

static void begin(struct fltrain_shared *shared, struct session *next, uint64_t epoch)
{
	next->phase = PHASE_TRAINING;
	next->since = epoch;
	add_event(shared, next, EVENT_BEGUN);
}

/* The node that starts the session owns it, so that no particular node must be up. After `patience` epochs it starts with
 * the nodes that there are. */
static enum fltrain_reject start(
	struct fltrain_shared *shared, struct session *next, const struct command *command, uint64_t epoch)
{
	if (next->stakes[command->identity] == 0) {
		return before_registration(shared, FL_STRANGER);
	}
	uint32_t n_awaited = fltrain_samples(shared) ? shared->n_validators - n_liars(shared) : shared->quorum;
	if (shared->committee != NULL) {
		n_awaited += (uint32_t)shared->committee->size;
	}
	bool waits = next->n_registered < n_awaited && epoch < shared->begins + (uint64_t)shared->settings->patience;
	if (next->phase != PHASE_PREPARING) {
		return FL_WRONG_STATE;
	}
	if (waits) {
		return before_registration(shared, FL_WRONG_STATE);
	}
	next->owner = command->identity;
	begin(shared, next, epoch);
	return FL_FINE;
}

static enum fltrain_reject change_phase(
	struct fltrain_shared *shared, struct session *next, const struct command *command, uint64_t epoch)
{
	enum phase now = next->phase;
	if (command->identity != next->owner) {
		return FL_NOT_OWNER;
	}
	if (command->kind == FL_STOP && (now == PHASE_TRAINING || now == PHASE_PAUSED)) {
		end_session(shared, next, PHASE_STOPPED);
	} else if (command->kind == FL_PAUSE && now == PHASE_TRAINING) {
		next->phase = PHASE_PAUSED;
	} else if (command->kind == FL_RESUME && now == PHASE_PAUSED) {
		begin(shared, next, epoch);
	} else {
		return FL_WRONG_STATE;
	}
	return FL_FINE;
}

static enum fltrain_reject apply(
	struct fltrain_shared *shared, struct session *next, const struct command *command, uint64_t epoch)
{
	if (command->identity >= shared->n_validators) {
		return FL_STRANGER;
	}
	struct command meant;
	if (command->kind == FL_INSIST) {
		meant = *command;
		meant.kind = (uint16_t)command->argument.integer[0];
		command = &meant;
	}
	switch ((enum fltrain_command)command->kind) {
	case FL_REGISTER:
		return take_stake(shared, next, command);
	case FL_START:
		return start(shared, next, command, epoch);
	case FL_SUBMIT:
		return (fltrain_samples(shared) ? submit_for_client : submit)(shared, next, command, epoch);
	case FL_ATTEST:
		return attest(shared, next, command, epoch);
	case FL_TICK:
		check_patience(shared, next, epoch);
		return FL_FINE;
	case FL_CLOSE:
		return end_wait(shared, next, command, epoch);
	case FL_PAUSE:
	case FL_RESUME:
	case FL_STOP:
	case FL_INSIST:
		break;
	}
	return change_phase(shared, next, command, epoch);
}

static uint64_t command_digest(const struct command *command)
{
	return part_digest(
		5 + command->kind, command->identity, app_digest(command->subject, (uint64_t)command->argument.integer[0]));
}

/* Is this gradient or attestation deferred already? A node sends it again after each restart. */
static bool is_deferred(const struct session *session, const struct command *command)
{
	if (command->kind != FL_SUBMIT && command->kind != FL_ATTEST) {
		return false;
	}
	for (const struct deferred *deferred = session->deferred; deferred != NULL; deferred = deferred->next) {
		const struct command *other = &deferred->command;
		if (other->identity == command->identity && other->kind == command->kind &&
			other->subject == command->subject && trainer_of_command(other) == trainer_of_command(command)) {
			return true;
		}
	}
	return false;
}

/* Defers a command until the replica reaches its version. Of several copies, all but one will be refused. */
static enum fltrain_reject defer(struct fltrain_shared *shared, struct session *next, const struct command *command)
{
	if (command->subject - next->version->number > (uint64_t)shared->settings->lookahead) {
		return FL_EARLY;
	}
	struct deferred *deferred = arena_new(shared->arena, struct deferred);
	*deferred = (struct deferred){*command, next->deferred};
	next->deferred = deferred;
	next->digest_sum += command_digest(command);
	return FL_FINE;
}

/* Applies deferred commands, which may make others applicable. */
static void apply_deferred(struct fltrain_shared *shared, struct session *next, uint64_t epoch)
{
	for (bool on = true; on;) {
		const struct deferred *all = next->deferred;
		next->deferred = NULL;
		on = false;
		for (; all != NULL; all = all->next) {
			next->digest_sum -= command_digest(&all->command);
			enum fltrain_reject reject = apply(shared, next, &all->command, epoch);
			if (reject == FL_EARLY) {
				defer(shared, next, &all->command);
			}
			on |= reject == FL_FINE;
		}
	}
}

/* The state after the command, computed by the first replica. */
static const struct session *next_state(
	struct fltrain_shared *shared, const struct session *now, const struct command *command, uint64_t epoch)
{
	for (const struct session *next = now->next; next != NULL; next = next->sibling) {
		if (next->by == command->number && next->epoch == epoch) {
			return next;
		}
	}
	struct session *next = recycling_take(shared->states);
	struct session *from = (struct session *)(uintptr_t)now; /* only the links change */
	if (now->next == NULL && now != shared->first) {
		from->next_left = shared->left;
		shared->left = now;
	}
	*next = *now;
	if (fltrain_samples(shared)) {
		next->rows = memcpy(next + 1, now->rows, shared->n_seats * sizeof(*now->rows));
	}
	next->next = NULL;
	next->sibling = now->next;
	next->by = command->number;
	next->epoch = epoch;
	next->events = NULL;
	next->n_events = 0;
	next->dropped = (struct gradient_queue){0};
	enum fltrain_reject reject = apply(shared, next, command, epoch);
	if (reject == FL_EARLY) {
		reject = defer(shared, next, command);
		if (reject == FL_FINE && is_deferred(now, command)) {
			reject = FL_DUPLICATE;
		}
	}
	next->reject = (uint16_t)reject;
	if (next->deferred != NULL && (next->n_events > 0 || command->kind == FL_REGISTER)) {
		apply_deferred(shared, next, epoch);
	}
	session_update_digest(next);
	from->next = next;
	return next;
}

void fltrain_execute(
	void *state, const struct command *command, struct log_place place, struct effect *effect, void *undo)
{
	struct fltrain_replica *replica = state;
	struct fltrain_undo *back = undo, nowhere;
	uint64_t epoch = replica->epochs.now;
	back = back == NULL ? &nowhere : back;
	back->before = replica->at;
	if (command->kind == FL_TICK) {
		if (!epochs_tick(&replica->epochs, command, &back->epochs)) {
			effect->reject = FL_OLD_TICK;
			return;
		}
		if (replica->epochs.now == epoch) {
			return;
		}
	}
	replica->at = next_state(replica->shared, replica->at, command, replica->epochs.now);
	effect->reject = replica->at->reject;
	effect->result = replica->at->digest;
	effect->events = replica->at->events;
	effect->n_events = replica->at->n_events;
	effect->detail = replica->at->n_events > 0 ? replica->at : NULL;
}

/* Gradients that the aggregator has used count as accepted; refused, unavailable and discarded ones as rejected. Late ones
 * do not count, as in other applications: an honest node cannot help that others were faster. Nor do those that the
 * queue has dropped, or that no member of a committee has scored. A closing gives each node at most one entry. */
uint32_t fltrain_contributions(const struct command *command, const struct effect *effect, struct app_contribution *out)
{
	const struct session *session = effect->detail;
	uint32_t n = 0;
	if (command->kind == FL_SUBMIT && effect->reject != FL_FINE && !is_sent_again(command, effect)) {
		out[n++] = (struct app_contribution){.who = trainer_of_command(command), .latency_us = -1};
		if (effect->reject == FL_LATE || effect->reject == FL_STALE) {
			out->timing = effect->reject == FL_LATE ? CONTRIBUTION_LATE : CONTRIBUTION_STALE;
		}
	}
	bool closed = false;
	for (uint32_t e = 0; e < effect->n_events; e++) {
		closed |= effect->events[e].kind == EVENT_CLOSED;
	}
	for (uint32_t i = 0; closed && i < session->n_seats; i++) {
		const struct version *version = session->version;
		const bool lacks_score = version->verdicts != NULL && !version->verdicts[i].scored;
		if ((version->rows[i] != NULL && !lacks_score) || version->withheld[i]) {
			const uint32_t who = trainer_at(version->before, i);
			bool discarded = (version->discarded != NULL && version->discarded[i]) ||
				(version->verdicts != NULL && version->verdicts[i].rejected) ||
				contributor_reputation(version, who) < REPUTATION_TRUSTED;
			out[n++] = (struct app_contribution){.who = who,
				.accepted = !version->withheld[i] && !discarded,
				.norm = version->norms[i],
				.latency_us = -1};
		}
	}
	for (uint32_t i = 0; closed && i < session->dropped.n; i++) {
		const uint32_t who = session->dropped.entries[i].node;
		bool has_entry = false;
		for (uint32_t k = 0; k < n; k++) {
			has_entry |= out[k].who == who;
		}
		if (!has_entry) {
			out[n++] = (struct app_contribution){.who = who, .latency_us = -1, .timing = CONTRIBUTION_LATE};
		}
	}
	return n;
}

void fltrain_undo(void *state, const struct command *command, const void *undo)
{
	struct fltrain_replica *replica = state;
	const struct fltrain_undo *back = undo;
	replica->at = back->before;
	if (command->kind == FL_TICK) {
		epochs_take_back(&replica->epochs, command, &back->epochs);
	}
}

uint64_t fltrain_digest(const void *state)
{
	const struct fltrain_replica *replica = state;
	return replica->at->digest + replica->epochs.digest;
}

void fltrain_begin(void *shared, void *state, struct arena *arena)
{
	struct fltrain_replica *replica = state;
	replica->shared = shared;
	replica->at = replica->shared->first;
	epochs_begin(&replica->epochs, replica->shared->n_validators, arena);
}
