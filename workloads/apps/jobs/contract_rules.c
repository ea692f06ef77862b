/* The rules for commands on jobs, one function each, with their reasons for rejection. Deployed contracts lack some
 * of these rules; each of those can be switched off by a setting.
 *
 * These parties may send the transactions:
 *
 *   worker     register, claim, submit, and finalise to be paid for a completed job
 *   requester  create, assign, cancel before the assignment, judge (not with `rating`), challenge (with `spot-check`),
 *              and refund of a failed, cancelled or expired job
 *   validator  rate, close, check (with `spot-check`), challenge (with `challenge`)
 *   operator   verify, unverify, slash after an expired job or a wrong result, pause to refuse new work, resume
 *   anyone     expire, after the deadline of an assigned job */
#include "contract.h"

#include <math.h>

#define REPUTATION_VERIFIED 600
#define REPUTATION_UNVERIFIED 200 /* subtracted, and the minimum after that */
#define GWEI(amount) ((int64_t)((amount) / MONEY_GWEI))

static money total(const struct jobs_replica *replica, enum jobs_total which)
{
	return replica->totals.all[which];
}

enum jobs_reject contract_pay_in(struct jobs_replica *replica, money amount)
{
	money paid_in = total(replica, TOTAL_IN);
	if (amount < 0 || !money_add(&paid_in, amount)) {
		return JOBS_OVERFLOW;
	}
	contract_add_total(replica, TOTAL_IN, amount);
	return JOBS_FINE;
}

static bool is_registered(const money *account)
{
	return account != NULL && account[WORKER_HOME] != 0;
}

static uint64_t worker_of(const money *job)
{
	return (uint64_t)job[JOB_WORKER] - 1;
}

int jobs_reputation_change(int rating)
{
	return rating >= 90 ? 20 : rating >= 75 ? 10 : rating >= 60 ? 5 : rating >= RATING_PASSES ? 0 : -15;
}

/* Reputations lie between 0 and 1000. */
static void set_reputation(struct jobs_replica *replica, struct effect *effect, uint64_t account, money value)
{
	money before = jobs_account(replica, account)[WORKER_REPUTATION];
	value = value < 0 ? 0 : value > REPUTATION_MAX ? REPUTATION_MAX : value;
	if (value != before) {
		contract_set_account(replica, account, WORKER_REPUTATION, value);
		contract_emit(replica, effect, EVENT_REPUTATION, account, (int64_t)before, (int64_t)value);
	}
}

/* Applies a finished or expired job's rating to its worker. */
static void apply_rating(struct jobs_replica *replica, struct effect *effect, uint64_t worker, int rating)
{
	const money *account = jobs_account(replica, worker);
	if (rating < RATING_PASSES) {
		contract_set_account(replica, worker, WORKER_FAILED, account[WORKER_FAILED] + 1);
	}
	if (replica->shared->settings->reputation) {
		set_reputation(replica, effect, worker, account[WORKER_REPUTATION] + jobs_reputation_change(rating));
	}
}

static void count_finished(struct jobs_replica *replica, uint64_t worker)
{
	contract_set_account(replica, worker, WORKER_FINISHED, jobs_account(replica, worker)[WORKER_FINISHED] + 1);
}

/* Ratings are whole numbers from 0 to 100, rounded down. */
static int rating_of(double value)
{
	return value < 0 ? 0 : value > 100 ? 100 : (int)floor(value);
}

void contract_conclude(struct jobs_replica *replica, struct effect *effect, uint64_t job, int rating, bool unproven)
{
	uint64_t worker = worker_of(jobs_job(replica, job));
	bool passes = rating >= RATING_PASSES;
	contract_set_job(replica, job, JOB_STATE, passes ? JOB_COMPLETED : JOB_FAILED);
	contract_emit(replica, effect, passes ? EVENT_COMPLETED : EVENT_FAILED, job, (int64_t)worker, rating);
	if (rating >= 0) { /* otherwise the worker's reputation stays */
		count_finished(replica, worker);
		if (!unproven) {
			apply_rating(replica, effect, worker, rating);
		}
	}
}

static void close_rating(struct jobs_replica *replica, const struct closing_view *closing, struct effect *effect)
{
	int rating = closing->outcome.decided ? rating_of(closing->outcome.value) : -1;
	if (replica->shared->settings->verify == VERIFY_CHALLENGE) {
		verdict_disputed(replica, effect, closing->item, rating);
	}
	contract_conclude(replica, effect, closing->item, rating, false);
}

static enum jobs_reject rate_again(struct jobs_replica *replica, const struct command *command, struct effect *effect)
{
	uint64_t worker = worker_of(jobs_job(replica, command->subject));
	if (command->identity >= replica->shared->n_validators) {
		return (enum jobs_reject)ITEMS_REFUSED;
	}
	if (!isfinite(command->argument.real[0])) {
		return (enum jobs_reject)ITEMS_NOT_FINITE;
	}
	int rating = rating_of(command->argument.real[0]);
	contract_emit(replica, effect, EVENT_RATED_AGAIN, command->subject, (int64_t)worker, rating);
	apply_rating(replica, effect, worker, rating);
	return JOBS_FINE;
}

/* Does the account do another copy of the same job? */
static bool does_copy(const struct jobs_replica *replica, uint64_t account, uint64_t job_number)
{
	uint64_t n = jobs_copies(replica->shared->settings), first = job_number / n * n;
	for (uint64_t i = first; i < first + n; i++) {
		const money *copy = i == job_number ? NULL : jobs_job(replica, i);
		if (copy != NULL && copy[JOB_WORKER] == (money)account + 1) {
			return true;
		}
	}
	return false;
}

enum jobs_reject jobs_eligible(const struct jobs_replica *replica, uint64_t number, uint64_t job_number)
{
	const money *account = jobs_account(replica, number), *job = jobs_job(replica, job_number);
	if (job == NULL) {
		return JOBS_NO_JOB;
	}
	if (!is_registered(account)) {
		return JOBS_STRANGER;
	}
	if (account[WORKER_VERIFIED] == 0) {
		return JOBS_UNVERIFIED;
	}
	bool suits = machines_are_given(replica->shared->settings)
		? machines_suit((int64_t)account[WORKER_CAPABILITIES], (int64_t)job[JOB_CAPABILITY])
		: (account[WORKER_CAPABILITIES] >> job[JOB_CAPABILITY] & 1) != 0;
	if (!suits) {
		return JOBS_INCAPABLE;
	}
	bool past_counts = replica->shared->settings->reputation;
	if (past_counts && account[WORKER_REPUTATION] < job[JOB_MINIMUM]) {
		return JOBS_LOW_REPUTATION;
	}
	if (past_counts && account[WORKER_FINISHED] > 5 && 10 * account[WORKER_FAILED] > 3 * account[WORKER_FINISHED]) {
		return JOBS_UNRELIABLE;
	}
	return does_copy(replica, number, job_number) ? JOBS_COPY : JOBS_FINE;
}

static enum jobs_reject register_worker(
	struct jobs_replica *replica, const struct command *command, struct effect *effect)
{
	const struct jobs *settings = replica->shared->settings;
	uint64_t number = command->identity;
	money capabilities = command->argument.integer[0], both = settings->stake;
	if (command->subject != number) {
		return JOBS_NOT_YOURS;
	}
	if (is_registered(jobs_account(replica, number))) {
		return JOBS_TWICE;
	}
	if (!money_add(&both, settings->registration_fee) || contract_pay_in(replica, both) != JOBS_FINE) {
		return JOBS_OVERFLOW;
	}
	contract_set_account(replica, number, WORKER_HOME, (money)command->sender + 1);
	contract_set_account(replica, number, WORKER_CAPABILITIES, capabilities);
	contract_set_account(replica, number, WORKER_REPUTATION, REPUTATION_FIRST);
	contract_set_account(replica, number, WORKER_STAKE, settings->stake);
	contract_set_account(replica, number, WORKER_SPENT, settings->registration_fee);
	contract_add_total(replica, TOTAL_FEES, settings->registration_fee);
	contract_emit(replica, effect, EVENT_REGISTERED, number, command->sender, (int64_t)capabilities);
	return JOBS_FINE;
}

/* Verification raises a reputation to at least 600. Its withdrawal subtracts 200, but not below 200; lower
 * reputations stay. */
static enum jobs_reject verify(
	struct jobs_replica *replica, const struct command *command, struct effect *effect, bool verified)
{
	const money *account = jobs_account(replica, command->subject);
	if (!is_registered(account)) {
		return JOBS_STRANGER;
	}
	if ((account[WORKER_VERIFIED] != 0) == verified) {
		return JOBS_TWICE;
	}
	money reputation = account[WORKER_REPUTATION], least = verified ? REPUTATION_VERIFIED : REPUTATION_UNVERIFIED;
	money after = verified ? reputation : reputation - REPUTATION_UNVERIFIED;
	after = after < least ? least : after;
	contract_set_account(replica, command->subject, WORKER_VERIFIED, verified);
	contract_emit(replica, effect, verified ? EVENT_VERIFIED : EVENT_UNVERIFIED, command->subject, 0, 0);
	set_reputation(replica, effect, command->subject, !verified && reputation < least ? reputation : after);
	return JOBS_FINE;
}

static enum jobs_reject create(struct jobs_replica *replica, const struct command *command, struct effect *effect)
{
	const struct job_terms *terms = command->body;
	uint64_t number = command->subject;
	if (jobs_job(replica, number) != NULL) {
		return JOBS_TWICE;
	}
	if (terms == NULL || terms->escrow <= 0) {
		return JOBS_AMOUNT;
	}
	if (terms->deadline < replica->epochs.now) {
		return JOBS_TOO_LATE;
	}
	if (terms->capability >= CAPABILITIES_MAX) {
		return JOBS_INCAPABLE;
	}
	if (contract_pay_in(replica, terms->escrow) != JOBS_FINE) {
		return JOBS_OVERFLOW;
	}
	contract_set_job(replica, number, JOB_STATE, JOB_CREATED);
	contract_set_job(replica, number, JOB_REQUESTER, (money)command->identity + 1);
	contract_set_job(replica, number, JOB_ESCROW, terms->escrow);
	contract_set_job(replica, number, JOB_DEADLINE, (money)terms->deadline);
	contract_set_job(replica, number, JOB_MINIMUM, terms->minimum);
	bool by_machines = machines_are_given(replica->shared->settings);
	contract_set_job(replica, number, JOB_CAPABILITY, by_machines ? terms->needs : terms->capability);
	if (replica->shared->settings->verify != VERIFY_RATING) {
		contract_set_result(replica, number, RESULT_ASSET, terms->asset);
	}
	contract_emit(replica, effect, EVENT_CREATED, number, command->identity, (int64_t)terms->deadline);
	return JOBS_FINE;
}

static bool is_overdue(const struct jobs_replica *replica, const money *job)
{
	return (money)replica->epochs.now > job[JOB_DEADLINE];
}

/* By the requester to a worker (assign), or by the worker itself (claim). */
static enum jobs_reject assign(
	struct jobs_replica *replica, const struct command *command, const money *job, struct effect *effect)
{
	bool claims = command->kind == JOBS_CLAIM;
	uint64_t worker = claims ? command->identity : (uint64_t)command->argument.integer[0];
	if (!claims && job[JOB_REQUESTER] != (money)command->identity + 1) {
		return JOBS_NOT_YOURS;
	}
	if (job[JOB_STATE] != JOB_CREATED) {
		return JOBS_WRONG_STATE;
	}
	if (is_overdue(replica, job)) {
		return JOBS_TOO_LATE;
	}
	if (job[JOB_REQUESTER] == (money)worker + 1) {
		return JOBS_OWN;
	}
	enum jobs_reject reject = jobs_eligible(replica, worker, command->subject);
	if (reject == JOBS_FINE) {
		contract_set_job(replica, command->subject, JOB_STATE, JOB_ASSIGNED);
		contract_set_job(replica, command->subject, JOB_WORKER, (money)worker + 1);
		contract_emit(replica, effect, EVENT_ASSIGNED, command->subject, (int64_t)worker, claims);
	}
	return reject;
}

static enum jobs_reject submit(
	struct jobs_replica *replica, const struct command *command, const money *job, struct effect *effect)
{
	if (job[JOB_WORKER] != (money)command->identity + 1) {
		return JOBS_NOT_YOURS;
	}
	if (job[JOB_STATE] != JOB_ASSIGNED) {
		return JOBS_WRONG_STATE;
	}
	const struct jobs *settings = replica->shared->settings;
	int64_t result = 0;
	if (settings->hold_deadlines && is_overdue(replica, job)) {
		return JOBS_TOO_LATE;
	}
	if (settings->verify != VERIFY_RATING) {
		result = command->argument.integer[0];
		if (result <= 0) {
			return JOBS_AMOUNT;
		}
		contract_set_result(replica, command->subject, RESULT_DIGEST, result);
		contract_set_result(replica, command->subject, RESULT_SINCE, (money)replica->epochs.now);
	}
	contract_set_job(replica, command->subject, JOB_STATE, JOB_SUBMITTED);
	contract_emit(replica, effect, EVENT_SUBMITTED, command->subject, command->identity, result);
	return JOBS_FINE;
}

money jobs_beneficiary(const struct jobs *settings, const money *job)
{
	switch ((enum job_state)job[JOB_STATE]) {
	case JOB_COMPLETED:
		return job[JOB_WORKER];
	case JOB_FAILED:
		return settings->pay_by_quality ? job[JOB_REQUESTER] : job[JOB_WORKER];
	case JOB_EXPIRED: /* without refunds the assigned worker may withdraw it */
		return settings->refunds || job[JOB_WORKER] == 0 ? job[JOB_REQUESTER] : job[JOB_WORKER];
	case JOB_CANCELLED:
		return job[JOB_REQUESTER];
	default:
		return 0;
	}
}

/* Pay-out of the escrow, once, on its receiver's request. */
static enum jobs_reject withdraw_escrow(
	struct jobs_replica *replica, const struct command *command, const money *job, struct effect *effect)
{
	bool pays = command->kind == JOBS_FINALISE;
	money who = (money)command->identity + 1, amount = job[JOB_ESCROW];
	money beneficiary = jobs_beneficiary(replica->shared->settings, job);
	if (who != job[pays ? JOB_WORKER : JOB_REQUESTER]) {
		return JOBS_NOT_YOURS;
	}
	if (beneficiary == 0) {
		return JOBS_WRONG_STATE;
	}
	if (beneficiary != who || amount == 0) {
		return JOBS_NOTHING;
	}
	contract_set_job(replica, command->subject, JOB_ESCROW, 0);
	contract_add_total(replica, TOTAL_OUT, amount);
	if (pays) {
		money earned = jobs_account(replica, command->identity)[WORKER_EARNED];
		contract_set_account(replica, command->identity, WORKER_EARNED, earned + amount);
	}
	contract_emit(
		replica, effect, pays ? EVENT_PAID : EVENT_REFUNDED, command->subject, command->identity, GWEI(amount));
	return JOBS_FINE;
}

static enum jobs_reject cancel(
	struct jobs_replica *replica, const struct command *command, const money *job, struct effect *effect)
{
	if (job[JOB_REQUESTER] != (money)command->identity + 1) {
		return JOBS_NOT_YOURS;
	}
	if (job[JOB_STATE] != JOB_CREATED) {
		return JOBS_WRONG_STATE;
	}
	contract_set_job(replica, command->subject, JOB_STATE, JOB_CANCELLED);
	contract_emit(replica, effect, EVENT_CANCELLED, command->subject, 0, 0);
	return JOBS_FINE;
}

/* Any account may have an overdue job expire; this counts as a failure of its worker. */
static enum jobs_reject expire(
	struct jobs_replica *replica, const struct command *command, const money *job, struct effect *effect)
{
	if (job[JOB_STATE] != JOB_CREATED && job[JOB_STATE] != JOB_ASSIGNED) {
		return JOBS_WRONG_STATE;
	}
	if (!is_overdue(replica, job)) {
		return JOBS_TOO_EARLY;
	}
	contract_set_job(replica, command->subject, JOB_STATE, JOB_EXPIRED);
	contract_emit(replica, effect, EVENT_EXPIRED, command->subject, (int64_t)job[JOB_WORKER] - 1, 0);
	if (job[JOB_WORKER] != 0) {
		count_finished(replica, worker_of(job));
		apply_rating(replica, effect, worker_of(job), 0);
	}
	return JOBS_FINE;
}

bool jobs_is_guilty(const struct jobs_replica *replica, uint64_t number)
{
	const money *job = jobs_job(replica, number), *result = jobs_result(replica, number);
	return (job[JOB_STATE] == JOB_EXPIRED && job[JOB_WORKER] != 0) || (result != NULL && result[RESULT_WRONG] != 0);
}

/* Part of the stake of a worker whose job has expired, or whose result was found wrong, goes to the requester, once. */
static enum jobs_reject slash(
	struct jobs_replica *replica, const struct command *command, const money *job, struct effect *effect)
{
	if (!jobs_is_guilty(replica, command->subject)) {
		return JOBS_INNOCENT;
	}
	if (job[JOB_SLASHED] != 0) {
		return JOBS_TWICE;
	}
	uint64_t worker = worker_of(job);
	const money *account = jobs_account(replica, worker);
	money part, millionths = (money)(replica->shared->settings->slash * 1e6 + .5);
	if (!money_share(account[WORKER_STAKE], millionths, 1000000, &part)) {
		return JOBS_OVERFLOW;
	}
	if (!replica->shared->settings->restake) {
		contract_set_account(replica, worker, WORKER_STAKE, account[WORKER_STAKE] - part);
	} else if (contract_pay_in(replica, part) != JOBS_FINE) {
		return JOBS_OVERFLOW;
	}
	contract_set_job(replica, command->subject, JOB_SLASHED, part + 1);
	contract_set_account(replica, worker, WORKER_SPENT, account[WORKER_SPENT] + part);
	contract_add_total(replica, TOTAL_OUT, part);
	contract_emit(replica, effect, EVENT_SLASHED, worker, (int64_t)command->subject, GWEI(part));
	return JOBS_FINE;
}

static enum jobs_reject set_paused(struct jobs_replica *replica, const struct command *command, struct effect *effect)
{
	bool halts = command->kind == JOBS_PAUSE;
	if ((total(replica, TOTAL_HALTED) != 0) == halts) {
		return JOBS_TWICE;
	}
	contract_add_total(replica, TOTAL_HALTED, halts ? 1 : -1);
	contract_emit(replica, effect, halts ? EVENT_PAUSED : EVENT_RESUMED, 0, 0, 0);
	return JOBS_FINE;
}

/* Commands on an existing job. */
static enum jobs_reject apply_to_job(struct jobs_replica *replica, const struct command *command, struct effect *effect)
{
	const money *job = jobs_job(replica, command->subject);
	if (job == NULL) {
		return JOBS_NO_JOB;
	}
	switch ((enum jobs_command)command->kind) {
	case JOBS_ASSIGN:
	case JOBS_CLAIM:
		return assign(replica, command, job, effect);
	case JOBS_SUBMIT:
		return submit(replica, command, job, effect);
	case JOBS_FINALISE:
	case JOBS_REFUND:
		return withdraw_escrow(replica, command, job, effect);
	case JOBS_CANCEL:
		return cancel(replica, command, job, effect);
	case JOBS_EXPIRE:
		return expire(replica, command, job, effect);
	case JOBS_JUDGE:
		return verdict_judge(replica, command, job, effect);
	case JOBS_CHALLENGE:
		return verdict_challenge(replica, command, job, effect);
	case JOBS_CHECK:
		return verdict_check(replica, command, job, effect);
	default:
		return slash(replica, command, job, effect);
	}
}

/* Commands that are refused during a pause: those that start something. Current jobs and payments continue. */
static bool starts_work(enum jobs_command kind)
{
	return kind == JOBS_REGISTER || kind == JOBS_VERIFY || kind == JOBS_CREATE || kind == JOBS_ASSIGN ||
		kind == JOBS_CLAIM;
}

static enum jobs_reject apply(struct jobs_replica *replica, const struct command *command, struct effect *effect)
{
	enum jobs_command kind = (enum jobs_command)command->kind;
	bool operator_only = kind == JOBS_VERIFY || kind == JOBS_UNVERIFY || kind == JOBS_SLASH || kind == JOBS_PAUSE ||
		kind == JOBS_RESUME;
	if (operator_only && command->identity != jobs_operator(replica->shared->settings)) {
		return JOBS_NOT_OPERATOR;
	}
	if (starts_work(kind) && total(replica, TOTAL_HALTED) != 0) {
		return JOBS_PAUSED;
	}
	switch (kind) {
	case JOBS_REGISTER:
		return register_worker(replica, command, effect);
	case JOBS_VERIFY:
	case JOBS_UNVERIFY:
		return verify(replica, command, effect, kind == JOBS_VERIFY);
	case JOBS_CREATE:
		return create(replica, command, effect);
	case JOBS_PAUSE:
	case JOBS_RESUME:
		return set_paused(replica, command, effect);
	default:
		return apply_to_job(replica, command, effect);
	}
}

/* A rating of a result, or a vote to close the rating. Both need a submitted result, and a challenged one if results are
 * verified by challenges. */
static uint16_t rate(struct jobs_replica *replica, const struct command *command, struct log_place place,
	struct effect *effect, struct jobs_undo *undo)
{
	const struct jobs *settings = replica->shared->settings;
	const money *job = jobs_job(replica, command->subject);
	if (job == NULL) {
		return JOBS_NO_JOB;
	}
	if (command->kind == ITEMS_PROPOSAL) {
		return ITEMS_REFUSED; /* there is no validated proposal of a rating */
	}
	bool rated = job[JOB_STATE] == JOB_COMPLETED || job[JOB_STATE] == JOB_FAILED;
	bool challenged = settings->verify == VERIFY_CHALLENGE;
	if (settings->verify != VERIFY_RATING && !challenged) {
		return JOBS_WRONG_STATE;
	}
	if (challenged && rated && !jobs_is_disputed(replica, command->subject)) {
		return JOBS_WRONG_STATE;
	}
	if (!rated && job[JOB_STATE] != (challenged ? JOB_CHALLENGED : JOB_SUBMITTED)) {
		return JOBS_WRONG_STATE;
	}
	if (command->kind == JOBS_RATE) {
		const money *worker = jobs_account(replica, (uint64_t)job[JOB_WORKER] - 1);
		if (rated && !settings->rate_once) {
			return (uint16_t)rate_again(replica, command, effect); /* also of the validator's own worker */
		}
		if (settings->rate_others && worker[WORKER_HOME] == (money)command->identity + 1) {
			return JOBS_OWN;
		}
	}
	if (undo != NULL) {
		undo->rated = true;
	}
	items_execute(&replica->items, command, place, effect, undo == NULL ? NULL : &undo->items);
	if (effect->detail != NULL) {
		close_rating(replica, effect->detail, effect);
	}
	return effect->reject;
}

void jobs_execute(
	void *state, const struct command *command, struct log_place place, struct effect *effect, void *record)
{
	struct jobs_replica *replica = state;
	struct jobs_undo *undo = record;
	if (undo != NULL) {
		*undo = (struct jobs_undo){.rated = false};
	}
	if (command->subject >= NUMBERS_MAX) {
		effect->reject = JOBS_NO_JOB;
	} else if (command->kind < JOBS_TICK) {
		effect->reject = rate(replica, command, place, effect, undo);
	} else if (command->kind == JOBS_TICK) {
		bool new = epochs_tick(&replica->epochs, command, undo == NULL ? NULL : &undo->epochs);
		effect->reject = new ? JOBS_FINE : JOBS_STALE;
	} else {
		effect->reject = (uint16_t)apply(replica, command, effect);
		if (effect->reject != JOBS_FINE) {
			holdings_refuse(&replica->holdings, 0);
			effect->n_events = 0;
		}
	}
	effect->result = effect->reject;
	holdings_keep(&replica->holdings, undo == NULL ? NULL : &undo->holdings);
}
