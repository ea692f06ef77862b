/* The reports that an item waits for under `quorum: auto`: those of all its senders, except for the excused ones.
 *
 * 1. A validator is excused if it is down when the item arrives, or has no observation. The simulator knows this, and sends
 *    no heartbeats to learn it. No report is lost thereby, since the validator has none.
 * 2. A validator is also excused if two of its items have closed without it since its latest report, as in a partition. Any
 *    report that reaches another replica ends this silence, even a late one. These facts are maxima over the executed
 *    commands, so replicas that lag change nothing.
 *
 * Nobody is excused unless the others are a majority, and are enough for the aggregator, the stakes and `min_reports`.
 * An item's first command fixes whom it excuses, for all replicas, as it fixes its members. All memory is the arena's. */
#include "held.h"
#include "members.h"

#include "workloads/outside.h"

#include <string.h>

static bool is_silent(const struct attendance *attendance)
{
	return attendance->heard < attendance->missed[1];
}

/* Sets `is_sender` for the validators that have a report for the item. */
static void find_senders(const struct application *application, uint64_t item, bool *is_sender)
{
	const uint32_t n = application->settings.n_validators;
	const struct expected *expected = application->expected == NULL ? NULL : &application->expected[item];
	const bool has_list = expected != NULL && expected->sources != NULL;
	memset(is_sender, !has_list, n * sizeof(*is_sender));
	for (uint32_t i = 0; has_list && i < expected->n_sources; i++) {
		if (expected->sources[i] < n) {
			is_sender[expected->sources[i]] = true;
		}
	}
	for (uint32_t i = 0; i < n; i++) {
		is_sender[i] = is_sender[i] && item_has_member(application, item, i);
	}
}

/* Returns a lasting copy of the set of n validators in `scratch`. Successive items mostly share one copy. */
static const struct excused *keep_scratch(struct application *application, uint32_t n, struct excused **latest)
{
	const bool *is = application->awaited->scratch;
	const size_t bytes = application->settings.n_validators * sizeof(*is);
	if (*latest == NULL || memcmp((*latest)->is, is, bytes) != 0) {
		*latest = arena_new(application->arena, struct excused);
		**latest = (struct excused){n, memcpy(arena_alloc(application->arena, bytes), is, bytes)};
	}
	return *latest;
}

static struct item_absences *absences_of(struct application *application, uint64_t item)
{
	struct awaited *own = application->awaited;
	assert(item >= own->n_begun);
	const size_t at = item - own->n_begun;
	if (at >= own->n_items) {
		own->items = arena_grow(
			application->arena, own->items, sizeof(*own->items), own->n_items, at + 1, &own->capacity);
		memset(own->items + own->n_items, 0, (at + 1 - own->n_items) * sizeof(*own->items));
		own->n_items = at + 1;
	}
	return &own->items[at];
}

/* Returns NULL if no sender is absent, or the others are too few to decide the item. */
static const struct excused *find_excused(struct application *application, uint64_t item, const struct excused *down)
{
	const struct application_settings *settings = &application->settings;
	struct awaited *own = application->awaited;
	uint32_t n_silent = 0;
	double stake = 0;
	find_senders(application, item, own->scratch);
	for (uint32_t i = 0; i < settings->n_validators; i++) {
		const bool is_excused = own->scratch[i] && ((down != NULL && down->is[i]) || is_silent(&own->attendance[i]));
		stake += own->scratch[i] && !is_excused ? item_quorum_stake(application, item, i) : 0;
		n_silent += is_excused;
		own->scratch[i] = is_excused;
	}
	const uint32_t n_reports = n_reports_of(application, item);
	if (n_silent == 0 || 2 * n_silent >= n_reports || n_reports - n_silent < application_n_least(application, item) ||
		stake < application_quorum(application, item).stake) {
		return NULL;
	}
	return keep_scratch(application, n_silent, &own->latest);
}

void awaited_start(struct application *application)
{
	const uint32_t n = application->settings.n_validators;
	application->awaited = arena_new(application->arena, struct awaited);
	application->awaited->attendance = arena_array(application->arena, struct attendance, n);
	application->awaited->scratch = arena_array(application->arena, bool, n);
}

void awaited_fix(struct application *application, uint64_t item)
{
	struct awaited *own = application->awaited;
	if (own == NULL || item == UINT64_MAX) {
		return;
	}
	if (item < own->n_begun) {
		return;
	}
	if (!own->has_missed) {
		own->n_begun = item + 1;
		return;
	}
	struct item_absences *absences = absences_of(application, item);
	if (!absences->is_fixed) {
		absences->excused = find_excused(application, item, absences->down);
		absences->is_fixed = true;
	}
}

/* Invented identities may take any place, so nobody is excused where there are some. */
static bool may_excuse(const struct application *application)
{
	return application->awaited != NULL && application->settings.n_participants == application->settings.n_validators;
}

static void count_down(struct application *application, uint64_t item, const bool *is_up)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < application->settings.n_validators; i++) {
		n += !is_up[i];
	}
	if (n != awaited_n_down(application, item)) {
		struct down_change *change = arena_new(application->arena, struct down_change);
		*change = (struct down_change){application->down, item, n};
		application->down = change;
	}
}

void awaited_see_arrival(struct application *application, uint64_t item, const bool *is_up, uint32_t n_invented)
{
	struct awaited *own = application->awaited;
	if (n_invented > 0 && own != NULL && item >= own->n_begun) {
		own->has_missed = true; /* so that the item's record is kept */
		absences_of(application, item)->n_invented = n_invented;
	}
	if (application->settings.auto_faulty) {
		count_down(application, item, is_up);
	}
	if (!may_excuse(application) || item < own->n_begun) {
		return;
	}
	if (memchr(is_up, false, application->settings.n_validators) == NULL) {
		return;
	}
	uint32_t n = 0;
	find_senders(application, item, own->scratch);
	for (uint32_t i = 0; i < application->settings.n_validators; i++) {
		own->scratch[i] = own->scratch[i] && !is_up[i];
		n += own->scratch[i];
	}
	if (n > 0) {
		own->has_missed = true;
		absences_of(application, item)->down = keep_scratch(application, n, &own->latest_down);
	}
}

const struct excused *awaited_excused(const struct application *application, uint64_t item)
{
	const struct awaited *own = application->awaited;
	if (own == NULL || item < own->n_begun || item - own->n_begun >= own->n_items) {
		return NULL;
	}
	return own->items[item - own->n_begun].excused;
}

uint32_t awaited_n_down(const struct application *application, uint64_t item)
{
	const struct down_change *change = application->down;
	while (change != NULL && change->item > item) {
		change = change->earlier;
	}
	return change == NULL ? 0 : change->n;
}

struct quorum application_awaited(const struct application *application, uint64_t item)
{
	if (item == UINT64_MAX) { /* the history `lone` belongs to no item */
		return application->full_quorum;
	}
	if (application->awaited == NULL) {
		return application_quorum(application, item);
	}
	struct quorum all = application->expected == NULL ? application->all_reports : application->expected[item].all;
	const struct excused *excused = awaited_excused(application, item);
	all.n -= excused == NULL ? 0 : excused->n;
	const struct awaited *own = application->awaited;
	if (all.stake == 0 && item >= own->n_begun && item - own->n_begun < own->n_items) {
		all.n += own->items[item - own->n_begun].n_invented;
	}
	return all;
}

/* Without a common log, a validator executes its own report even if nobody else gets it. */
void awaited_hear(const struct application_replica *replica, uint64_t item, uint32_t validator)
{
	const struct outside *outside = replica->application->settings.outside;
	const bool is_own = outside != NULL && outside->replicas_differ && validator < outside->n_voters &&
		outside_replica(outside, validator) == replica;
	if (!is_own) {
		replica->application->awaited->attendance[validator].heard = item + 1;
	}
}

void awaited_see_votes(struct application *application, const struct closing_view *closing)
{
	struct awaited *own = application->awaited;
	const struct application_settings *settings = &application->settings;
	if (!may_excuse(application)) {
		return;
	}
	const uint64_t mark = closing->item + 1;
	find_senders(application, closing->item, own->scratch);
	for (uint32_t i = 0; i < settings->n_validators; i++) {
		uint64_t *missed = own->attendance[i].missed;
		if (own->scratch[i] && mark > own->attendance[i].heard && mark > missed[1] && mark != missed[0]) {
			missed[1] = mark < missed[0] ? mark : missed[0];
			missed[0] = mark > missed[0] ? mark : missed[0];
			own->has_missed = true;
		}
	}
}
