/* See expected_memory.h. The reports of the latest items form a queue, which drops them when the replica has closed them.
 *
 * The copy learns from all reports that were sent, so the attackers assume that every report arrives in time. For an
 * equivocating attacker, it learns from only one of the conflicting reports.
 *
 * The copy of the memory does not include true values that audits reveal in the meantime, or any state that an
 * external program keeps outside `context.memory`. */
#include "expected_memory.h"
#include "members.h"

#include "rule_memory.h"
#include "workloads/outside.h"

#include <math.h>
#include <string.h>

/* The copy learns from at most so many items, which bounds its cost under overload. */
#define IN_FLIGHT_MAX 256

/* Items can close in another order than they arrive, so the real scores differ a little from the expected ones. */
#define SCORE_MARGIN 0.02

/* The finite reports of an item. */
struct sent_reports {
	struct sent_reports *next;
	uint32_t item, n;
	uint32_t *senders;
	double *rows, *confidence;
};

struct expected_memory {
	const struct application *application;
	struct sent_reports *first, **end, *free;
	uint32_t n_kept;
	/* The copy. */
	const struct application_replica *copied; /* NULL: it is out of date */
	double *state, *next_state;
	struct recall recall; /* holds a reference */
	bool *narrow;
};

struct expected_memory *expected_memory_create(struct outside *outside, const struct items_outside *items)
{
	const struct application *application = outside_shared(outside);
	const struct application_settings *settings = &application->settings;
	const bool remembers = application->n_scorer > 0 || scorer_uses_context(&settings->scorer) ||
		aggregator_uses_context(&settings->aggregator);
	const bool closes_with_reports = outside->exchange == NULL && items->common->validation == VALIDATION_OFF;
	if (items->adversary == NULL || !items->adversary->tries_defence || !remembers || !closes_with_reports ||
		items->common->reports == REPORTS_SEALED) {
		return NULL;
	}
	struct expected_memory *self = arena_new(application->arena, struct expected_memory);
	self->application = application;
	self->end = &self->first;
	self->state = arena_array(application->arena, double, application->n_scorer);
	self->next_state = arena_array(application->arena, double, application->n_scorer);
	self->narrow = arena_array(application->arena, bool, items->n_validators);
	return self;
}

static void drop(struct expected_memory *self, struct sent_reports **place)
{
	struct sent_reports *dropped = *place;
	assert(self->n_kept > 0);
	*place = dropped->next;
	if (dropped->next == NULL) {
		self->end = place;
	}
	dropped->next = self->free;
	self->free = dropped;
	self->n_kept--;
}

static struct sent_reports *append(struct expected_memory *self, const struct items_outside *items)
{
	if (self->n_kept == IN_FLIGHT_MAX) {
		drop(self, &self->first);
	}
	struct sent_reports *reports = self->free;
	if (reports != NULL) {
		self->free = reports->next;
	} else {
		struct arena *arena = self->application->arena;
		const size_t n_numbers = (size_t)items->n_identities * items->dims;
		reports = arena_new(arena, struct sent_reports);
		reports->senders = arena_array(arena, uint32_t, items->n_identities);
		reports->rows = arena_array(arena, double, n_numbers);
		reports->confidence = arena_array(arena, double, items->n_identities);
	}
	reports->next = NULL;
	*self->end = reports;
	self->end = &reports->next;
	self->n_kept++;
	return reports;
}

void expected_memory_keep(
	struct expected_memory *self, const struct items_outside *items, uint32_t item, const struct details *details)
{
	const size_t dims = items->dims;
	struct sent_reports *reports = append(self, items);
	reports->item = item;
	reports->n = 0;
	for (uint32_t i = 0; i < items->n_identities; i++) {
		const uint32_t gateway = i < items->n_validators ? i : items->adversary->owners[i - items->n_validators];
		const double *row = details->sent + i * dims;
		if (i < self->application->settings.n_participants && all_finite(row, items->dims) &&
			item_has_member(self->application, item, i)) {
			reports->senders[reports->n] = i;
			reports->confidence[reports->n] = details->confidence[gateway];
			memcpy(reports->rows + reports->n * dims, row, dims * sizeof(*row));
			reports->n++;
		}
	}
}

void expected_memory_reset(struct expected_memory *self)
{
	self->copied = NULL;
}

static struct scoring scoring_with_copy(const struct expected_memory *self, uint32_t item)
{
	struct scoring given = application_scoring(self->copied, item);
	if (given.state != NULL) {
		given.state = self->state;
	}
	if (self->application->rules != NULL) {
		rules_recall(self->application, &self->recall, item);
	}
	return given;
}

static void learn(struct expected_memory *self, const struct sent_reports *reports, struct closing_room *room)
{
	const struct application *application = self->application;
	struct scoring given = scoring_with_copy(self, reports->item);
	given.n = reports->n;
	given.predictions = reports->rows;
	given.nodes = reports->senders;
	given.confidence = reports->confidence;
	if (application->rules != NULL) {
		rules_want_memories(application->rules);
	}
	const struct item_outcome outcome = closing_decide(application, &given, given.confidence, room);
	if (application->n_scorer > 0) {
		const size_t n_bytes = application->n_scorer * sizeof(*self->state);
		memcpy(self->next_state, self->state, n_bytes);
		closing_learn(application, &given, &outcome, room, self->next_state);
		memcpy(self->state, self->next_state, n_bytes);
	}
	if (application->rules != NULL) {
		rules_advance(application, &self->recall);
	}
}

static void copy_memory(
	struct expected_memory *self, struct items_outside *items, const struct application_replica *replica)
{
	const struct application *application = self->application;
	self->copied = replica;
	if (application->n_scorer > 0) {
		memcpy(self->state, replica->state, application->n_scorer * sizeof(*self->state));
	}
	if (application->rules != NULL) {
		rules_copy(application->rules, &replica->recall, &self->recall);
	}
	for (struct sent_reports **place = &self->first; *place != NULL;) {
		if (application_outcome(replica, (*place)->item).closed) {
			drop(self, place);
			continue;
		}
		if ((*place)->n > 0) {
			learn(self, *place, &items->room);
		}
		place = &(*place)->next;
	}
}

struct scoring expected_memory_scoring(
	struct expected_memory *self, struct items_outside *items, const struct application_replica *replica, uint32_t item)
{
	if (self->copied != replica) {
		copy_memory(self, items, replica);
	}
	return scoring_with_copy(self, item);
}

void expected_memory_mark_narrow(
	const struct expected_memory *self, const struct items_outside *items, const struct scoring *given)
{
	const double threshold = ((const struct scorer_common *)self->application->settings.scorer.settings)->threshold;
	const struct closing_room *room = &items->room;
	const bool remembers = given->state != NULL || (given->context != NULL && given->context->memory.n > 0);
	double best = threshold;
	for (uint32_t i = 0; i < given->n; i++) {
		best = fmax(best, room->scores[i]);
	}
	/* If all scores are near the threshold, the whole margin would rule out every value. */
	const double margin = fmin(SCORE_MARGIN, (best - threshold) / 2);
	for (uint32_t i = 0; i < given->n; i++) {
		self->narrow[i] = remembers && threshold > 0 && room->accepted[i] && room->scores[i] < threshold + margin;
	}
}

const bool *expected_memory_narrow(const struct expected_memory *self)
{
	return self->narrow;
}
