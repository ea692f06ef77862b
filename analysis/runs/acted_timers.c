/* See acted_timers.h. The thresholds were chosen by hand. */
#include "analysis/acted_timers.h"

#include "idle_defaults.h"
#include "results/acted_keys.h"
#include "results/stored_defaults.h"
#include "study_keys.h"

/* An outage or a slow leader can stay just below a timeout, which then decides without expiring. */
#define NEAR_TIMEOUT_FROM 0.8
/* A randomised timeout lasts up to twice its lower end, so a longer outage has other causes. */
#define NEAR_TIMEOUT_UNTIL 2
/* A shorter wait cannot change the latency clearly. */
#define WAITED_MIN 0.05
/* Heartbeats and the like cause a few of the messages in nearly every run. */
#define SENT_MIN 0.2

bool is_default_timer(const struct frame *frame, size_t row, const char *key)
{
	return words_have(frame_setting(frame, row, DEFAULT_TIMERS), key);
}

bool has_condition(const struct frame *frame, size_t row, const char *condition)
{
	return words_have(frame_setting(frame, row, DEFAULT_CONDITIONS), condition);
}

bool was_still_learning(const struct frame *frame, size_t row)
{
	return frame_setting(frame, row, DEFAULT_VALUES ".workload.rounds")[0] != '\0' &&
		run_share(frame, row, "workload.rounds", DEED_LIMITED) >= 0;
}

const char *leader_timer_key(const struct frame *frame, size_t row)
{
	return frame_setting(frame, row, LEADER_TIMER);
}

static double leader_timeout_s(const struct frame *frame, size_t row)
{
	return strtod(frame_setting(frame, row, LEADER_TIMEOUT), NULL);
}

/* Did the first outage last until its fault ended, which took nearly a timeout or more? Without a quorum, the fault has then
 * decided its length, and the leader's timer has only expired meanwhile. */
static bool has_awaited_end_of_fault(const struct frame *frame, size_t row)
{
	if (!has_condition(frame, row, MAY_LOSE_QUORUM)) {
		return false;
	}
	const double fault_s = run_number(frame, row, "fault_end_s") - run_number(frame, row, "outage_from_s");
	return fault_s > NEAR_TIMEOUT_FROM * leader_timeout_s(frame, row) &&
		run_number(frame, row, "outage_max_s") >= fault_s;
}

/* A timer that expires at a few validators and replaces no leader costs nothing. However, a DAG only passes over a slow
 * leader, and under losses the timer's key also paces retransmissions. */
static bool has_expired_in_vain(const struct frame *frame, size_t row)
{
	return !has_condition(frame, row, HAS_GRAPH) && !has_condition(frame, row, LOSES_AT_RANDOM) &&
		run_number(frame, row, "leader_changes") == 0;
}

bool timer_is_excused(const struct frame *frame, size_t row, const char *key)
{
	/* These timers of Tendermint end a round that has failed. If all rounds succeed, they expire only at validators whose
	 * votes nobody needs. */
	if (words_have("protocol.timeout_prevote protocol.timeout_precommit", key)) {
		return run_number(frame, row, "leader_changes") == 0;
	}
	/* Under an overload, a request that times out waits in a queue anyway. */
	if (strcmp(key, "workload.client_timeout") == 0) {
		return run_number(frame, row, "overloaded") > 0 && !has_condition(frame, row, IS_DISTURBED);
	}
	/* One timer ends each transfer, so its wait shows the outages only if transfers take no time. */
	if (strcmp(key, DEFAULT_OF_STORE) == 0) {
		return has_condition(frame, row, HAS_SLOW_STORE);
	}
	return strcmp(leader_timer_key(frame, row), key) == 0 &&
		(has_awaited_end_of_fault(frame, row) || has_expired_in_vain(frame, row));
}

static bool resembles(double wait_s, double timeout_s)
{
	return wait_s >= NEAR_TIMEOUT_FROM * timeout_s && wait_s < NEAR_TIMEOUT_UNTIL * timeout_s;
}

/* The resemblance is chance unless an attacker aims just below the timeout, or a leader was replaced on a network that loses
 * no messages at random. */
bool is_near_leader_timeout(const struct frame *frame, size_t row)
{
	if (!has_condition(frame, row, IS_DISTURBED) || leader_timer_key(frame, row)[0] == '\0' ||
		has_awaited_end_of_fault(frame, row)) {
		return false;
	}
	const bool has_lost_leader = run_number(frame, row, "leader_changes") > 0 &&
		!has_condition(frame, row, LOSES_AT_RANDOM);
	if (!has_lost_leader && !has_condition(frame, row, AIMS_AT_TIMEOUT)) {
		return false;
	}
	const double timeout_s = leader_timeout_s(frame, row);
	const bool trains = !isnan(run_number(frame, row, "training_s")); /* its latency is mostly computing */
	return resembles(run_number(frame, row, "outage_max_s"), timeout_s) ||
		(!trains && resembles(run_number(frame, row, "latency_mean_s"), timeout_s));
}

/* If a Tendermint validator's prevote times out in a round that succeeds, the validator has missed the decided proposal. It then
 * waits for a retransmission, which the leader's timeout paces. */
static double wait_for_missed_proposal(const struct frame *frame, size_t row, const char *key)
{
	static const char prevote[] = "protocol.timeout_prevote";
	const bool has_waited = strcmp(key, leader_timer_key(frame, row)) == 0 && timer_is_excused(frame, row, prevote);
	return has_waited ? run_share(frame, row, prevote, DEED_WAITED) : 0;
}

struct timer_shares timer_shares_of(const struct frame *frame, size_t row, const char *key)
{
	const bool only_ticks = strcmp(key, "protocol.heartbeat") == 0; /* during a wait for something else */
	const double waited = run_share(frame, row, key, DEED_WAITED);
	const bool is_idle = waited <= 0 || only_ticks || timer_is_excused(frame, row, key);
	/* The early copies of a waiting client load a service only if it is overloaded. */
	const bool sends_for_free = strcmp(key, "workload.client_timeout") == 0 &&
		has_condition(frame, row, HAS_QUICK_CLIENTS) && !(run_number(frame, row, "overloaded") > 0);
	return (struct timer_shares){
		.waited = fmax(is_idle ? 0 : waited, wait_for_missed_proposal(frame, row, key)),
		.sent = sends_for_free ? 0 : fmax(run_share(frame, row, key, DEED_SENT), 0),
		.omitted = fmax(
			run_share(frame, row, key, strcmp(key, "workload.deadline") == 0 ? DEED_LIMITED : DEED_DISCARDED), 0),
	};
}

bool has_left_leader(const struct frame *frame, size_t row)
{
	return run_number(frame, row, "leader_changes") > 0 || run_number(frame, row, "views_given_up") > 0;
}

/* These two timeouts make up the outage at a change of leader, however small their share of a long run is. */
static bool has_timed_change_of_leader(const struct frame *frame, size_t row, const char *key)
{
	const bool may = strcmp(key, leader_timer_key(frame, row)) == 0 ||
		(strcmp(key, "workload.client_timeout") == 0 && !has_condition(frame, row, HAS_QUICK_CLIENTS));
	return may && run_share(frame, row, key, DEED_WAITED) >= 0 && has_left_leader(frame, row);
}

bool timer_has_acted(const struct frame *frame, size_t row, const char *key)
{
	const struct timer_shares shares = timer_shares_of(frame, row, key);
	if (shares.waited >= WAITED_MIN || shares.omitted >= WAITED_MIN || shares.sent >= SENT_MIN) {
		return true;
	}
	return has_timed_change_of_leader(frame, row, key) ||
		(strcmp(key, leader_timer_key(frame, row)) == 0 && is_near_leader_timeout(frame, row));
}
