/* The periods of periods.h. Those that await their review form a queue, and are used again afterwards. A replica keeps
 * four words for each item, and a bit for each item and validator. All memory is the arena's. */
#include "periods.h"

#include <string.h>

#define STRAY_FACTOR 2 /* chosen by trial: with 1, the noisiest honest sensor strays under a tight tolerance */

/* A report that waits for its item's decision. */
struct waiting_report {
	struct waiting_report *next;
	double value;
	uint32_t sender;
};

struct period {
	struct period *next;
	uint64_t n_items, n_reports, n_readings;
	sim_time due_ns;            /* by the log's clock */
	struct member_facts *facts; /* by validator */
};

struct period_item {
	struct waiting_report *waiting;
	struct period *period; /* valid from its closing to its review */
	uint64_t closing_i;
	double reach; /* the largest distance of an accepted report from the decision */
};

struct periods {
	struct application_replica *replica;
	const struct application_settings *settings;
	uint64_t every, n_reviewed; /* items */
	sim_time grace_ns, clock_ns;
	struct period *oldest, *newest, *spare;
	struct period_item *items;
	struct waiting_report *free;
	uint64_t *reported; /* an equivocator's further versions are no further reports */
	size_t items_capacity, reported_capacity;
};

struct periods *periods_create(struct application_replica *replica, uint64_t every, sim_time grace_ns)
{
	assert(every > 0);
	assert(replica->n_closed == 0);
	struct periods *periods = arena_new(replica->arena, struct periods);
	*periods = (struct periods){
		.replica = replica, .settings = &replica->application->settings, .every = every, .grace_ns = grace_ns};
	return periods;
}

void periods_see_time(struct periods *periods, sim_time arrived_ns)
{
	if (periods->clock_ns < arrived_ns) {
		periods->clock_ns = arrived_ns;
	}
}

static struct period_item *item_at(struct periods *periods, uint64_t item)
{
	periods->items = arena_grow(periods->replica->arena, periods->items, sizeof(*periods->items),
		periods->items_capacity, item + 1, &periods->items_capacity);
	return &periods->items[item];
}

static double distance_of(const struct application_settings *settings, double value, double decision)
{
	if (!isfinite(value)) {
		return INFINITY;
	}
	return settings->classes ? value != decision : fabs(value - decision);
}

static bool is_far(const struct application_settings *settings, double distance, double decision)
{
	if (settings->classes) {
		return distance > 0;
	}
	return !(distance <= settings->tolerance * fabs(decision) || distance <= settings->absolute_row);
}

static void count_report(struct periods *periods, uint64_t item, uint32_t sender, double value)
{
	const struct period_item *own = &periods->items[item];
	const uint64_t place = item * periods->settings->n_validators + sender, bit = UINT64_C(1) << place % 64;
	if (own->closing_i < periods->n_reviewed || (periods->reported[place / 64] & bit) != 0) {
		return;
	}
	periods->reported[place / 64] |= bit;
	own->period->n_reports++;
	struct member_facts *facts = &own->period->facts[sender];
	facts->reports++;
	const struct item_outcome *outcome = &slot_at(periods->replica, item)->outcome;
	const double distance = distance_of(periods->settings, value, outcome->value);
	if (outcome->decided && is_far(periods->settings, distance, outcome->value)) {
		facts->far++;
		facts->stray += distance > STRAY_FACTOR * own->reach;
	}
}

void periods_see_report(struct periods *periods, const struct command *report)
{
	if (slot_at(periods->replica, report->subject)->outcome.closed) {
		count_report(periods, report->subject, report->identity, report->argument.real[0]);
		return;
	}
	struct waiting_report **end = &item_at(periods, report->subject)->waiting;
	while (*end != NULL) {
		end = &(*end)->next;
	}
	*end = periods->free != NULL ? periods->free : arena_new(periods->replica->arena, struct waiting_report);
	periods->free = (*end)->next;
	**end = (struct waiting_report){NULL, report->argument.real[0], report->identity};
}

static void begin_period(struct periods *periods)
{
	const uint32_t n = periods->settings->n_validators;
	struct period *period = periods->spare;
	if (period == NULL) {
		period = arena_new(periods->replica->arena, struct period);
		period->facts = arena_array(periods->replica->arena, struct member_facts, n);
	}
	periods->spare = period->next;
	*period = (struct period){.facts = memset(period->facts, 0, n * sizeof(*period->facts))};
	if (periods->oldest == NULL) {
		periods->oldest = period;
	} else {
		periods->newest->next = period;
	}
	periods->newest = period;
}

/* Without a scorer, a report at any distance would be accepted. */
static double reach_of(const struct application_settings *settings, const struct closing_view *closing)
{
	const struct scorer *scorer = (const void *)settings->scorer.plugin;
	double reach = scorer->accepts_all ? INFINITY : 0;
	for (uint32_t i = 0; i < closing->n; i++) {
		if (closing->accepted[i]) {
			reach = fmax(reach, distance_of(settings, closing->values[i], closing->outcome.value));
		}
	}
	return reach;
}

void periods_see_closing(
	struct periods *periods, const struct closing_view *closing, uint32_t n_sources, bool at_deadline)
{
	const uint64_t item = closing->item;
	periods->reported = arena_grow(periods->replica->arena, periods->reported, sizeof(*periods->reported),
		periods->reported_capacity, (item + 1) * periods->settings->n_validators / 64 + 1, &periods->reported_capacity);
	struct period_item *own = item_at(periods, item);
	own->closing_i = periods->replica->n_closed - 1;
	own->reach = reach_of(periods->settings, closing);
	if (own->closing_i % periods->every == 0) {
		begin_period(periods);
	}
	struct period *period = own->period = periods->newest;
	assert(period->n_items < periods->every);
	period->n_items++;
	period->n_readings += n_sources;
	if (!at_deadline) { /* otherwise its reports have had their time */
		period->due_ns = sim_time_add(periods->clock_ns, periods->grace_ns);
	}
	for (uint32_t i = 0; i < closing->n; i++) {
		struct member_facts *facts = &period->facts[closing->nodes[i]];
		facts->counted++;
		facts->rejected += !closing->accepted[i];
		facts->score_sum += closing->scores[i];
		count_report(periods, item, closing->nodes[i], closing->values[i]);
	}
	while (own->waiting != NULL) {
		struct waiting_report *report = own->waiting;
		count_report(periods, item, report->sender, report->value);
		own->waiting = report->next;
		report->next = periods->free;
		periods->free = report;
	}
}

static bool oldest_is_complete(const struct periods *periods)
{
	const struct period *period = periods->oldest;
	if (period == NULL || period->n_items < periods->every) {
		return false;
	}
	return period->n_reports >= period->n_readings || periods->clock_ns >= period->due_ns;
}

uint64_t periods_take(struct periods *periods, struct member_facts *facts)
{
	if (!oldest_is_complete(periods)) {
		return 0;
	}
	const uint64_t n_before = periods->n_reviewed;
	memset(facts, 0, periods->settings->n_validators * sizeof(*facts));
	while (oldest_is_complete(periods)) {
		struct period *period = periods->oldest;
		for (uint32_t i = 0; i < periods->settings->n_validators; i++) {
			facts[i].reports += period->facts[i].reports;
			facts[i].counted += period->facts[i].counted;
			facts[i].rejected += period->facts[i].rejected;
			facts[i].far += period->facts[i].far;
			facts[i].stray += period->facts[i].stray;
			facts[i].score_sum += period->facts[i].score_sum;
		}
		periods->n_reviewed += period->n_items;
		periods->oldest = period->next;
		period->next = periods->spare;
		periods->spare = period;
	}
	return periods->n_reviewed - n_before;
}
