/* Observers: see event_indexer.h. */
#include "event_indexer.h"

#include "market.h"
#include "sim/real.h"
#include "workloads/outside.h"

#include <math.h>
#include <string.h>

static void add(struct outside *outside, struct event_list *list, const struct event *event)
{
	list->all = arena_grow(
		outside_arena(outside), list->all, sizeof(*list->all), list->n, list->n + 1, &list->capacity);
	list->all[list->n++] = *event;
}

void observers_open(struct outside *outside, struct observers *observers, const struct jobs *settings)
{
	struct arena *arena = outside_arena(outside);
	uint32_t n = outside_n_validators(outside);
	*observers = (struct observers){
		.settings = settings,
		.all = arena_array(arena, struct observer, (size_t)settings->observers),
		.lists = arena_array(arena, struct event_list, n),
		.catchup_s = real_nan(),
	};
	for (uint32_t i = 0; i < settings->observers; i++) {
		observers->all[i].validator = i % n;
		observers->all[i].back_at = SIM_NEVER;
		outside_timer(outside, &market_timers[MARKET_TIMER_POLL], settings->poll_ns, i);
	}
}

/* A validator that lags executes a transaction late, and this delay belongs to the lag of its observers. */
static sim_time first_execution(struct outside *outside, struct observers *observers, transaction_id transaction)
{
	const size_t n = observers->first_at_capacity;
	if (transaction >= n) {
		observers->first_at = arena_grow(outside_arena(outside), observers->first_at, sizeof(*observers->first_at), n,
			(size_t)transaction + 1, &observers->first_at_capacity);
		memset(observers->first_at + n, 0, (observers->first_at_capacity - n) * sizeof(*observers->first_at));
	}
	if (observers->first_at[transaction] == 0) {
		observers->first_at[transaction] = outside_now(outside) + 1;
	}
	return observers->first_at[transaction] - 1;
}

void observers_publish(struct outside *outside, struct observers *observers, uint32_t node,
	const struct command *command, const struct effect *effect)
{
	for (uint32_t i = 0; i < effect->n_events && observers->settings->observers > 0; i++) {
		const struct event event = {command->number, i, first_execution(outside, observers, command->number)};
		add(outside, &observers->lists[node], &event);
		observers->delay_sum_s += sim_time_to_s(outside_now(outside) - event.at);
		observers->n_delays += outside_now(outside) > event.at;
	}
}

/* Marks an event as seen. True: it was seen before. */
static bool mark_seen(struct outside *outside, struct observer *observer, const struct event *event)
{
	size_t n = observer->seen_capacity;
	if (event->transaction >= n) {
		observer->seen = arena_grow(outside_arena(outside), observer->seen, sizeof(*observer->seen), n,
			(size_t)event->transaction + 1, &observer->seen_capacity);
		memset(observer->seen + n, 0, observer->seen_capacity - n);
	}
	uint8_t bit = (uint8_t)(1 << event->index), before = observer->seen[event->transaction];
	observer->seen[event->transaction] = before | bit;
	return (before & bit) != 0;
}

/* Stores the next chunk. True: there are more events. */
static bool fetch_chunk(struct outside *outside, struct observers *observers, struct observer *observer)
{
	const struct event_list *list = &observers->lists[observer->validator];
	size_t chunk = (size_t)observers->settings->chunk, to = observer->next + chunk;
	bool more = list->n > to;
	for (to = more ? to : list->n; observer->next < to; observer->next++) {
		const struct event *event = &list->all[observer->next];
		if (!mark_seen(outside, observer, event)) {
			add(outside, &observer->held, event);
			observers->lag_sum_s += sim_time_to_s(outside_now(outside) - event->at);
			observers->n_lags++;
		}
	}
	return more;
}

/* Switches to a live validator, whose latest events may be fewer or in another order. */
static void switch_validator(const struct outside *outside, struct observers *observers, struct observer *observer)
{
	uint32_t validator = outside_gateway(outside, observer->validator);
	size_t back = (size_t)observers->settings->chunk, n = observers->lists[validator].n;
	if (validator != observer->validator) {
		observer->validator = validator;
		observer->next = observer->next < n ? observer->next : n;
		observer->next -= observer->next < back ? observer->next : back;
	}
}

void observer_requests(struct outside *outside, void *state, uint64_t number)
{
	struct observers *observers = &((struct market *)state)->observers;
	struct observer *observer = &observers->all[number];
	const sim_time *outage = observers->settings->outage_ns;
	sim_time now = outside_now(outside);
	if (outage[0] != SIM_NEVER && now >= outage[0] && now < outage[1]) {
		observer->back_at = outage[1];
		outside_timer(outside, &market_timers[MARKET_TIMER_OUTAGE], outage[1], number);
		return;
	}
	switch_validator(outside, observers, observer);
	size_t n = observers->lists[observer->validator].n;
	uint64_t backlog = n > observer->next ? n - observer->next : 0;
	observers->backlog_max = backlog > observers->backlog_max ? backlog : observers->backlog_max;
	outside_after(outside, &market_timers[MARKET_TIMER_ANSWER], observers->settings->request_ns, number);
}

void observer_receives(struct outside *outside, void *state, uint64_t number)
{
	struct observers *observers = &((struct market *)state)->observers;
	struct observer *observer = &observers->all[number];
	if (fetch_chunk(outside, observers, observer)) {
		observer_requests(outside, state, number);
	} else {
		if (observer->back_at != SIM_NEVER) {
			double took_s = sim_time_to_s(outside_now(outside) - observer->back_at);
			observers->catchup_s = observers->catchup_s > took_s ? observers->catchup_s : took_s;
			observer->back_at = SIM_NEVER;
		}
		outside_after(outside, &market_timers[MARKET_TIMER_POLL], observers->settings->poll_ns, number);
	}
}

static bool has_seen(const struct observer *observer, const struct event *event)
{
	return event->transaction < observer->seen_capacity &&
		(observer->seen[event->transaction] >> event->index & 1) != 0;
}

void observers_report(const struct outside *outside, struct observers *observers)
{
	const double poll_s = sim_time_to_s(observers->settings->poll_ns) + sim_time_to_s(observers->settings->request_ns);
	/* With quick polls, most of the usual lag is the time until the observer's validator executes an event. */
	const double usual_s = fmax(poll_s, observers->delay_sum_s / fmax((double)observers->n_delays, 1));
	const struct event_list *longest = observers->lists;
	for (uint32_t i = 1; i < outside_n_validators(outside); i++) {
		longest = observers->lists[i].n > longest->n ? &observers->lists[i] : longest;
	}
	/* Without a common log, the events of other validators may never happen at the observer's. */
	const bool has_own_events = outside->replicas_differ || outside_may_revoke(outside);
	for (int64_t i = 0; i < observers->settings->observers; i++) {
		const struct observer *observer = &observers->all[i];
		const struct event_list *list = has_own_events ? &observers->lists[observer->validator] : longest;
		for (size_t k = 0; k < list->n; k++) {
			const struct event *event = &list->all[k];
			observers->n_overdue += !has_seen(observer, event) &&
				kpi_wait_is_overdue(sim_time_to_s(outside_now(outside) - event->at), usual_s);
		}
	}
}

/* Compares the observer's events with those of a validator that was honest throughout. */
static void check_prefix(struct outside *outside, const struct observer *observer, const struct event_list *list)
{
	const struct event_list *held = &observer->held;
	for (size_t i = 0; i < held->n && i < list->n; i++) {
		const struct event *actual = &held->all[i], *expected = &list->all[i];
		if (actual->transaction != expected->transaction || actual->index != expected->index) {
			outside_violated(outside,
				&(struct app_violation){
					.invariant = "index",
					.at_ns = actual->at,
					.first = expected->transaction,
					.second = actual->transaction,
					.values = {i, actual->index},
					.what = "an observer's events differ from those of the log: one is missing or repeated",
				});
			return;
		}
	}
}

void observers_judge(struct outside *outside, const struct observers *observers)
{
	uint32_t honest = 0, n = outside_n_validators(outside);
	while (honest < n && !outside_honest(outside, honest)) {
		honest++;
	}
	for (int64_t i = 0; honest < n && i < observers->settings->observers; i++) {
		check_prefix(outside, &observers->all[i], &observers->lists[honest]);
	}
}
