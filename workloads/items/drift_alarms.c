/* Compares the monitors' alarms with the actual attacks and drifts. Audits tell the monitors and the rules in Lua the
 * true value of some items. */
#include "agents.h"
#include "alarm_counts.h"
#include "rule_memory.h"

#include "results/kpi.h"
#include "workloads/monitor.h"
#include "workloads/outside.h"

#include <math.h>
#include <stdlib.h>

/* An item whose true value will become known. */
struct audit {
	uint32_t item;
	double truth;
	bool waits; /* for the item's decision */
};

struct alarms {
	const struct monitoring *monitoring;
	sim_time drifts_from; /* start of the drift of all observations; SIM_NEVER: none */
	struct alarm_counts counts;
	struct audit *audits; /* in the order of their items */
	uint32_t n_audits;
	size_t capacity;
};

void alarms_start(struct outside *outside, struct items_outside *items)
{
	const struct monitoring *monitoring = outside_monitoring(outside);
	const struct predictor_common *predictor = outside_predictor(outside)->settings;
	items->rules = ((const struct application *)outside_shared(outside))->rules;
	if (monitoring->monitor.plugin == NULL && items->rules == NULL) {
		return;
	}
	items->alarms = arena_new(outside_arena(outside), struct alarms);
	*items->alarms = (struct alarms){
		.monitoring = monitoring, .drifts_from = SIM_NEVER, .counts = {.table = ITEMS_ALARMS, .delay_ns = SIM_NEVER}};
	const struct drift *drift = predictor == NULL ? NULL : (const void *)predictor->drift.plugin; /* its first member */
	if (drift != NULL && drift->shift != NULL) {
		const struct drift_settings *settings = predictor->drift.settings;
		items->alarms->drifts_from = settings->size != 0 || settings->rate != 0 ? settings->from_ns : SIM_NEVER;
	}
}

void alarms_arrived(struct outside *outside, struct items_outside *items, uint32_t item, double truth)
{
	struct alarms *alarms = items->alarms;
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_AUDIT, item);
	if (items->rules != NULL) {
		rules_arrived(outside_shared(outside), item, truth);
	}
	if (!(random_unit(&stream) < alarms->monitoring->audit_share) || !isfinite(truth) || !items->app->monitored) {
		return;
	}
	alarms->audits = arena_grow(outside_arena(outside), alarms->audits, sizeof(*alarms->audits), alarms->n_audits,
		alarms->n_audits + 1, &alarms->capacity);
	alarms->audits[alarms->n_audits] = (struct audit){item, truth};
	outside_after(outside, &items_timers[ITEMS_TIMER_AUDIT], alarms->monitoring->audit_delay_ns, alarms->n_audits++);
}

static void submit_audit(struct outside *outside, const struct audit *audit, uint32_t client)
{
	const struct command command = {
		COMMAND_BY(client, ITEMS_AUDIT, audit->item, 2 * sizeof(double)), .argument = {.real = {audit->truth}}};
	outside_submit(outside, OUTSIDE_NO_ITEM, &command);
}

/* A truth that comes before the decision waits for it: a monitor compares the two, and no rule may decide with the truth. */
void alarms_audited(struct outside *outside, const struct items_outside *items, uint32_t number)
{
	struct audit *audit = &items->alarms->audits[number];
	uint32_t client = outside_client(outside, audit->item);
	if (!outside_is_settled(outside, audit->item)) {
		audit->waits = true;
	} else {
		submit_audit(outside, audit, outside_alive(outside, client) ? client : outside_gateway(outside, client));
	}
}

static int compare_items(const void *item, const void *audit)
{
	const uint64_t a = *(const uint64_t *)item, b = ((const struct audit *)audit)->item;
	return (a > b) - (a < b);
}

static void resume_audit(struct outside *outside, const struct alarms *alarms, uint64_t item)
{
	if (alarms->n_audits == 0) {
		return;
	}
	const struct audit *audit = bsearch(&item, alarms->audits, alarms->n_audits, sizeof(*audit), compare_items);
	if (audit != NULL && audit->waits) {
		outside_after(outside, &items_timers[ITEMS_TIMER_AUDIT], 0, (uint64_t)(audit - alarms->audits));
	}
}

void alarm_count(struct outside *outside, struct alarm_counts *counts, uint64_t item, uint32_t sender,
	const char *source, sim_time changed_at)
{
	sim_time now = outside_now(outside);
	if (outside_records(outside, counts->table)) {
		const union cell cells[] = {{.integer = (int64_t)item}, {.integer = sender == NODE_NONE ? -1 : (int64_t)sender},
			{.string = source}, {.real = sim_time_to_s(now)}, {.integer = changed_at <= now}};
		outside_row(outside, counts->table, cells);
	}
	if (changed_at > now) {
		counts->n_false++;
	} else if (counts->delay_ns == SIM_NEVER) {
		counts->delay_ns = now - changed_at;
	}
}

static void count_alarm(
	struct outside *outside, const struct items_outside *items, uint64_t item, uint32_t sender, sim_time changed_at)
{
	const bool is_named = items->source_names != NULL && sender < items->n_validators;
	alarm_count(outside, &items->alarms->counts, item, sender, is_named ? items->source_names[sender] : "", changed_at);
}

void alarms_closing(struct outside *outside, struct items_outside *items, const struct closing_view *closing)
{
	if (items->rules != NULL) {
		rules_accepted(outside, closing);
	}
	resume_audit(outside, items->alarms, closing->item);
	for (uint32_t i = 0; closing->alarms != NULL && i < closing->n; i++) {
		if (closing->alarms[i]) {
			count_alarm(outside, items, closing->item, closing->nodes[i], scores_lied_from(items, closing->nodes[i]));
		}
	}
}

/* When the first attacker began to lie, or all observations to drift. */
static sim_time first_change(const struct items_outside *items)
{
	sim_time changed_at = items->alarms->drifts_from;
	for (uint32_t i = 0; i < items->n_identities; i++) {
		sim_time lied = scores_lied_from(items, i);
		changed_at = lied < changed_at ? lied : changed_at;
	}
	return changed_at;
}

void alarms_of_decisions(struct outside *outside, struct items_outside *items, uint64_t item)
{
	count_alarm(outside, items, item, NODE_NONE, first_change(items));
}

static const struct items_outside *items_of_run(const struct measured *run)
{
	return run->application;
}

static bool has_monitor(const struct items_outside *items)
{
	return items->alarms != NULL && items->alarms->monitoring->monitor.plugin != NULL;
}

void alarms_report(struct outside *outside, const struct items_outside *items)
{
	const struct alarms *alarms = items->alarms;
	if (has_monitor(items) && alarms->monitoring->audit_share == 0 && alarms->drifts_from < outside_now(outside) &&
		alarms->counts.delay_ns == SIM_NEVER) {
		outside_add_note(outside, NOTE("unaudited-drift"));
	}
}

static double alarm_delay(const struct measured *run)
{
	const struct alarms *alarms = items_of_run(run)->alarms;
	return alarms == NULL || alarms->counts.delay_ns == SIM_NEVER ? real_nan() : sim_time_to_s(alarms->counts.delay_ns);
}

static double change_from(const struct measured *run)
{
	const struct items_outside *items = items_of_run(run);
	sim_time from = has_monitor(items) ? first_change(items) : SIM_NEVER;
	return from == SIM_NEVER ? real_nan() : sim_time_to_s(from);
}

static double noticed(const struct measured *run)
{
	return change_from(run) < run->end_s ? !isnan(alarm_delay(run)) : real_nan();
}

static double false_alarms(const struct measured *run)
{
	const struct items_outside *items = items_of_run(run);
	return !has_monitor(items) || items->n_settled == 0
		? real_nan()
		: 1000 * (double)items->alarms->counts.n_false / items->n_settled;
}

const struct kpi_event first_alarm = {NULL, "change_from_s", "an alarm", "a change", .unstarted = "nothing changed"};

const struct kpi items_alarm_kpis[] = {ALARM_KPIS(alarm_delay, change_from, false_alarms, noticed), {0}};
