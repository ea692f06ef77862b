/* Observers follow the contract's events, like indexers of a blockchain. Each polls one validator every `poll` for
 * the next chunk of events, and continues at once while there are more. If its validator fails it switches to
 * another one and starts a chunk further back. After an outage it catches up. Duplicates are recognised by
 * transaction and index. */
#ifndef WORKLOADS_JOBS_OBSERVER_H
#define WORKLOADS_JOBS_OBSERVER_H

#include "jobs.h"

/* An event as published by a validator. */
struct event {
	transaction_id transaction;
	uint32_t index; /* among the transaction's events */
	sim_time at;    /* of the transaction's first execution with events, at any validator */
};

struct event_list {
	struct event *all;
	size_t n, capacity;
};

struct observer {
	struct event_list held; /* without duplicates, in the order of arrival */
	uint8_t *seen;          /* by transaction, a bit for each of its events */
	size_t seen_capacity;
	size_t next; /* position in its validator's list */
	uint32_t validator;
	sim_time back_at; /* end of the outage from which it is recovering; SIM_NEVER: none */
};

struct observers {
	const struct jobs *settings;
	struct observer *all;
	struct event_list *lists;    /* by validator */
	double lag_sum_s, catchup_s; /* catchup_s: the longest recovery; NaN: no outage */
	uint64_t n_lags, backlog_max;
	double delay_sum_s; /* of the executions of events after their first ones */
	uint64_t n_delays;
	uint64_t n_overdue; /* from observers_report */
	sim_time *first_at; /* by transaction: the time of its events, plus 1; 0: it has none yet */
	size_t first_at_capacity;
};

void observers_open(struct outside *outside, struct observers *observers, const struct jobs *settings);
/* A validator has executed a command and publishes its events. */
void observers_publish(struct outside *outside, struct observers *observers, uint32_t node,
	const struct command *command, const struct effect *effect);
/* Handlers of market_timers: the observer polls, or the answer arrives. `state` is the struct market. */
void observer_requests(struct outside *outside, void *state, uint64_t number);
void observer_receives(struct outside *outside, void *state, uint64_t number);
/* At the end, counts the events that observers have lacked for much longer than a poll or a validator takes. */
void observers_report(const struct outside *outside, struct observers *observers);
/* Checks the invariant `index`: each observer has a prefix of the events, complete and without duplicates. */
void observers_judge(struct outside *outside, const struct observers *observers);

#endif
