/* Judges what the timers that a scenario leaves at their defaults have done in a run. The line of defaults and the notes on
 * defaults share these rules, which read only stored columns and settings (results/stored_defaults.h). */
#ifndef ANALYSIS_ACTED_TIMERS_H
#define ANALYSIS_ACTED_TIMERS_H

#include "analysis/pivot.h"

/* The fractions of the latency that was spent waiting for a timer, and of the messages that it has triggered. */
struct timer_shares {
	double waited, sent;
	double
		omitted; /* of the items that lost a report to a deadline, or of the contributions that a limit has discarded */
};

/* Is the key one of the timers that the line of defaults names wherever they have acted? */
bool is_default_timer(const struct frame *frame, size_t row, const char *key);
/* Has the run's point one of the conditions of results/stored_defaults.h? */
bool has_condition(const struct frame *frame, size_t row, const char *condition);
/* The main key of the timer with which the protocol waits for a leader. "": there is none. */
const char *leader_timer_key(const struct frame *frame, size_t row);
/* Does the key set a timer that has only expired during waits with other causes? */
bool timer_is_excused(const struct frame *frame, size_t row, const char *key);
/* Has a disturbed run an outage or a latency about as long as the leader's timeout, and not by chance? */
bool is_near_leader_timeout(const struct frame *frame, size_t row);
/* Has the run replaced a leader, or given up a view? */
bool has_left_leader(const struct frame *frame, size_t row);
/* Was the model of a training run still improving when its default rounds ended? */
bool was_still_learning(const struct frame *frame, size_t row);
/* Both are 0 for a timer that the run does not list. */
struct timer_shares timer_shares_of(const struct frame *frame, size_t row, const char *key);
bool timer_has_acted(const struct frame *frame, size_t row, const char *key);

#endif
