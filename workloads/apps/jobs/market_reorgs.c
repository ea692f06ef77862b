/* Recovery from reorganisations. With probable finality (nakamoto, authority, gasper) executed commands can be
 * reverted and executed again in another order: a result before its job, a rating before the result, a withdrawal
 * before the rating. Commands that were rejected only for this reason are submitted again in time, and finished jobs
 * are reopened. */
#include "market.h"

#include "workloads/outside.h"

bool market_replays(const struct outside *outside)
{
	return outside->replicas_differ && outside_may_revoke(outside);
}

/* Steps of a job in their order, in halves: a challenged result has been submitted and is not completed. */
static int step_of(enum job_state state)
{
	return state == JOB_CHALLENGED ? 2 * JOB_SUBMITTED + 1 : 2 * (int)state;
}

/* The step of the job that the command requires. Requesters and validators repeat the other commands themselves. */
static int required_step(const struct market *market, const struct command *command)
{
	bool disputes = market->settings->verify == VERIFY_CHALLENGE;
	return step_of(command->kind < JOBS_TICK ? (disputes ? JOB_CHALLENGED : JOB_SUBMITTED)
			: command->kind == JOBS_SUBMIT   ? JOB_ASSIGNED
											 : JOB_NONE);
}

/* The job's step as the command's sender reads it. */
static int present_step(const struct outside *outside, const struct command *command)
{
	const money *job = jobs_job(known_state(outside, command->sender), command->subject);
	return step_of(job == NULL ? JOB_NONE : (enum job_state)job[JOB_STATE]);
}

/* Each replay rejects the command again, and its sender repeats it only once. */
static void defer(struct outside *outside, struct market *market, const struct command *command)
{
	for (size_t i = 0; i < market->n_deferred && market_replays(outside); i++) {
		if (market->deferred[i].number == command->number) {
			return;
		}
	}
	size_t n = market->n_deferred++;
	market->deferred = arena_grow(
		outside_arena(outside), market->deferred, sizeof(*market->deferred), n, n + 1, &market->deferred_capacity);
	market->deferred[n] = *command;
}

/* Reopens a finished job. */
static void reopen(struct outside *outside, struct market *market, uint32_t job)
{
	size_t i = 0;
	while (i < market->n_open && market->open[i] != job) {
		i++;
	}
	if (i == market->n_open) {
		market->open = arena_grow(
			outside_arena(outside), market->open, sizeof(*market->open), i, i + 1, &market->open_capacity);
		market->open[market->n_open++] = job;
	}
	market->jobs[job].over = false;
	outside_hold(outside);
	market_wake(outside, market);
}

void reorgs_handle(struct outside *outside, struct market *market, uint32_t node, const struct command *command,
	const struct effect *effect)
{
	bool refused = effect->reject != JOBS_FINE, own = node == command->sender;
	if (!outside_may_revoke(outside)) {
		return;
	}
	if (command->kind == JOBS_VERIFY && own && effect->reject == JOBS_STRANGER) {
		market_worker(market, (uint32_t)command->subject)->was_verified = false;
	}
	if (own && refused && present_step(outside, command) < required_step(market, command)) {
		defer(outside, market, command);
	}
	if (market_is_of_job(command) && node == outside_client(outside, market_item(market, command->subject)) &&
		market->jobs[command->subject].over) {
		reopen(outside, market, (uint32_t)command->subject);
	}
}

void reorgs_retry(struct outside *outside, struct market *market)
{
	size_t n = 0;
	for (size_t i = 0; i < market->n_deferred; i++) {
		const struct command command = market->deferred[i];
		int step = present_step(outside, &command), required = required_step(market, &command);
		if (step < required || !outside_alive(outside, command.sender)) {
			market->deferred[n++] = command;
		} else if (step == required) {
			outside_submit(outside, command.kind < JOBS_TICK ? (uint32_t)command.subject : OUTSIDE_NO_ITEM, &command);
		}
	}
	market->n_deferred = n;
}
