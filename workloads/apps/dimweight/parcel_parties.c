/* The participants of `dimweight` outside the replicas: owners set the rates and charge parcels; customers and
 * validators dispute bills and weights; all gateways measure a disputed parcel again.
 *
 * Each validator has one customer. The customer disputes a bill if the tariff has changed since the parcel's first
 * prediction, or if that validator predicted a lower weight and its prediction was rejected as an outlier. */
#include "dimweight.h"

#include "sim/real.h"
#include "workloads/rule_calls.h"

#include "workloads/outside.h"

#include <math.h>
#include <string.h>

#define ORDER_BYTES 24

static struct command command_of(uint32_t gateway, enum parcel_command kind, uint64_t subject)
{
	return (struct command){COMMAND_BY(gateway, kind, subject, ORDER_BYTES)};
}

static void submit_order(struct outside *outside, const struct command *command)
{
	if (outside_alive(outside, command->sender)) {
		outside_submit(outside, OUTSIDE_NO_ITEM, command);
	}
}

static void reprice(struct outside *outside, void *state, uint64_t unused)
{
	const struct dimweight *settings = ((const struct parcel_outside *)state)->settings;
	uint32_t owner = outside_gateway(outside, 0);
	const struct parcel_replica *known = known_state(outside, owner);
	const money *rates = known->tables[TABLE_RATES].all +
		(size_t)known->tables[TABLE_ACCOUNTS].all[ACCOUNT_VERSION] * TARIFFS;
	for (int i = 0; i < TARIFFS; i++) {
		double rate = (double)rates[i] * settings->reprice_by;
		if (rates[i] > 0) {
			money to = rate < (double)RATE_MAX ? (money)rate : RATE_MAX;
			struct command command = command_of(owner, PARCEL_PROPOSE, (uint64_t)i);
			command.argument.integer[0] = (int64_t)(uint64_t)to;
			command.argument.integer[1] = (int64_t)(to >> 64);
			submit_order(outside, &command);
		}
	}
	outside_after(outside, &parcel_timers[0], settings->reprice_ns, 0);
}

const struct app_timer parcel_timers[] = {
	{{"new rates", "workload.reprice"}, reprice},
	{.kind = {NULL, NULL}},
};

/* The record of a parcel's dispute of that kind; there is at most one. NULL: no validator has executed its opening. */
static struct dispute_record *dispute_record_of(const struct parcel_outside *own, uint64_t parcel, int64_t kind)
{
	size_t at = parcel * DISPUTE_KINDS + (size_t)kind;
	uint32_t number = at < own->n_record_numbers ? own->record_number[at] : 0;
	return number == 0 ? NULL : &own->dispute_records[number - 1];
}

/* Draws the parcel again as it arrived, including the adversary's mark. */
static struct item redraw_parcel(struct outside *outside, const struct parcel_outside *own, uint32_t parcel)
{
	struct item real;
	items_draw(&own->items, outside_seed(outside), parcel, &real);
	if (own->items.adversary != NULL) {
		own->items.adversary->stamp(own->items.adversary, item_state(&own->items, parcel)->arrived, parcel, &real);
	}
	return real;
}

/* The command with a validator's new measurement. The weight is not finite if the validator has none to submit. */
static struct command measurement_of(struct outside *outside, const struct items_outside *items,
	const struct details *details, uint32_t node, uint32_t parcel)
{
	struct command command = command_of(node, PARCEL_REMEASURE, parcel);
	command.argument.real[0] = details->sent[node];
	command.argument.real[1] = (double)dimweight_cm3(items_seen(items, node));
	if (details->versions == NULL || !details->attacked[node]) {
		return command;
	}
	struct command_version *versions = command_add_versions(&command, items->n_audiences, outside_arena(outside));
	for (uint32_t k = 0; k < items->n_audiences; k++) {
		versions[k].argument.real[0] = details->versions[k].sent[node];
		versions[k].is_withheld = !isfinite(versions[k].argument.real[0]);
	}
	command_versions_compare(versions, items->n_audiences);
	return command;
}

/* All validators measure the parcel again, with less noise; attackers attack again. */
static struct dispute_record *record_dispute(struct outside *outside, struct parcel_outside *own,
	const struct parcel_replica *replica, const struct command *command)
{
	struct arena *arena = outside_arena(outside);
	uint32_t parcel = (uint32_t)command->subject, n = outside_n_validators(outside);
	size_t at = command->subject * DISPUTE_KINDS + (size_t)command->argument.integer[0];
	own->dispute_records = arena_grow(arena, own->dispute_records, sizeof(*own->dispute_records),
		own->n_dispute_records, own->n_dispute_records + 1, &own->dispute_records_capacity);
	own->record_number = arena_grow(arena, own->record_number, sizeof(*own->record_number), own->n_record_numbers,
		at + 1, &own->record_numbers_capacity);
	for (; own->n_record_numbers <= at; own->n_record_numbers++) {
		own->record_number[own->n_record_numbers] = 0;
	}
	struct dispute_record *dispute_record = &own->dispute_records[own->n_dispute_records++];
	own->record_number[at] = own->n_dispute_records;
	*dispute_record = (struct dispute_record){
		.parcel = parcel,
		.by = command->sender,
		.kind = (enum dispute_kind)command->argument.integer[0],
		.opened = outside_now(outside),
		.resolved = SIM_NEVER,
		.before = (double)parcel_cell(replica, parcel, PARCEL_GRAMS) / 1000,
		.after = real_nan(),
		.bill_before = parcel_cell(replica, parcel, PARCEL_BILL),
		.measured = arena_array(arena, struct command, n),
	};
	const struct item real = redraw_parcel(outside, own, parcel);
	struct details *details = items_look(outside, &own->items, parcel, &real, true, own->settings->remeasure);
	for (uint32_t i = 0; i < n; i++) {
		dispute_record->measured[i] = measurement_of(outside, &own->items, details, i, parcel);
	}
	details->next_free = own->items.details_free;
	own->items.details_free = details;
	return dispute_record;
}

/* The last two are followed by one for each further kind of dispute. */
enum reaction { REACTION_APPROVE, REACTION_CHARGE, REACTION_DISPUTE, REACTION_MEASURE = 8 };

/* A replica that converges executes a command again whenever an earlier one arrives. Its gateway reacts only once, since the
 * first reaction stays in the log behind its cause. */
static bool may_react(
	struct outside *outside, struct parcel_outside *own, uint32_t node, uint64_t subject, unsigned reaction)
{
	if (!outside->replicas_differ || !outside_may_revoke(outside)) {
		return true;
	}
	assert(reaction < 16);
	const size_t at = subject * outside_n_validators(outside) + node, n = own->reacted_capacity;
	own->reacted = arena_grow(
		outside_arena(outside), own->reacted, sizeof(*own->reacted), n, at + 1, &own->reacted_capacity);
	memset(own->reacted + n, 0, (own->reacted_capacity - n) * sizeof(*own->reacted));
	const bool is_first = (own->reacted[at] >> reaction & 1) == 0;
	own->reacted[at] |= (uint16_t)(1U << reaction);
	return is_first;
}

/* A dispute was opened: the validator's gateway submits its new measurement. */
static void measure_again(
	struct outside *outside, struct parcel_outside *own, uint32_t node, const struct command *opened)
{
	const struct dispute_record *dispute_record = dispute_record_of(own, opened->subject, opened->argument.integer[0]);
	if (dispute_record == NULL) {
		dispute_record = record_dispute(outside, own, outside_replica(outside, node), opened);
	}
	note_other_use(outside);
	const struct command *command = &dispute_record->measured[node];
	if ((command->n_versions > 0 || isfinite(command->argument.real[0])) &&
		may_react(outside, own, node, opened->subject, REACTION_MEASURE + (unsigned)opened->argument.integer[0])) {
		submit_order(outside, command);
	}
}

/* The opener of a dispute learns its result, and closes it. */
static void handle_resolution(struct outside *outside, struct parcel_outside *own, uint32_t node, uint64_t parcel)
{
	const struct parcel_replica *replica = outside_replica(outside, node);
	size_t at = (size_t)parcel_cell(replica, parcel, PARCEL_CASE);
	struct dispute_record *dispute_record = dispute_record_of(
		own, parcel, (int64_t)parcel_listed(replica, at + CASE_KIND));
	if (dispute_record != NULL && dispute_record->by == node && dispute_record->resolved == SIM_NEVER) {
		const struct command command = command_of(node, PARCEL_SETTLE, parcel);
		dispute_record->resolved = outside_now(outside);
		dispute_record->after = (double)parcel_cell(replica, parcel, PARCEL_GRAMS) / 1000;
		dispute_record->bill_after = parcel_cell(replica, parcel, PARCEL_BILL);
		submit_order(outside, &command);
	}
}

static void open_dispute(struct outside *outside, uint32_t node, uint64_t parcel, enum dispute_kind kind)
{
	struct command command = command_of(node, PARCEL_DISPUTE, parcel);
	command.argument.integer[0] = kind;
	if (may_react(outside, outside->state, node, parcel, REACTION_DISPUTE + kind)) {
		submit_order(outside, &command);
	}
}

static void note_overweighed(struct outside *outside, struct parcel_outside *own, uint64_t parcel)
{
	own->overweighed = arena_grow(outside_arena(outside), own->overweighed, sizeof(*own->overweighed),
		own->n_overweighed, parcel + 1, &own->overweighed_capacity);
	for (; own->n_overweighed <= parcel; own->n_overweighed++) {
		own->overweighed[own->n_overweighed] = false;
	}
	own->overweighed[parcel] = true;
}

/* A validator checks a parcel's new bill. A customer whose own prediction was not accepted can only dispute the
 * payment. */
static void check_bill(
	struct outside *outside, struct parcel_outside *own, uint32_t node, const struct closing_view *closing)
{
	const struct parcel_replica *replica = outside_replica(outside, node);
	const struct dimweight *settings = own->settings;
	uint64_t parcel = closing->item;
	double value = closing->outcome.value, margin = settings->common.tolerance * fabs(value);
	bool customer = node == parcel_customer(replica->shared, parcel);
	if (node == outside_gateway(outside, (uint32_t)(parcel % (uint64_t)settings->owners)) &&
		parcel_cell(replica, parcel, PARCEL_BILL) > 0 && may_react(outside, own, node, parcel, REACTION_CHARGE)) {
		const struct command command = command_of(node, PARCEL_CHARGE, parcel);
		submit_order(outside, &command);
	}
	for (uint32_t i = 0; i < closing->n && settings->disputes; i++) {
		bool far = closing->nodes[i] == node && fabs(closing->values[i] - value) > margin;
		if (far && closing->accepted[i]) {
			open_dispute(outside, node, parcel, DISPUTE_MEASUREMENT);
		} else if (far && customer && closing->values[i] < value) {
			note_overweighed(outside, own, parcel);
		}
	}
	money first = parcel_cell(replica, parcel, PARCEL_FIRST_VERSION) - 1;
	money cheaper = first < 0 ? 0
							  : parcel_price(replica, first, parcel_cell(replica, parcel, PARCEL_GRAMS),
									parcel_cell(replica, parcel, PARCEL_CM3));
	if (customer && settings->disputes && first >= 0 && cheaper < parcel_cell(replica, parcel, PARCEL_BILL)) {
		open_dispute(outside, node, parcel, DISPUTE_TARIFF);
	}
}

static __attribute__((noinline)) void handle_event(struct outside *outside, struct parcel_outside *own, uint32_t node,
	const struct command *executed, struct log_place place, const struct effect *effect)
{
	const struct command copy = *executed, *command = &copy; /* a copy, since submitting may overwrite the command */
	const struct app_event event = *effect->events;
	uint64_t subject = event.subject;
	if (event.kind == PARCEL_EVENT_PROPOSED && command->kind == PARCEL_PROPOSE &&
		node < (uint64_t)own->settings->owners && may_react(outside, own, node, subject, REACTION_APPROVE)) {
		const struct command approval = command_of(node, PARCEL_APPROVE, subject);
		submit_order(outside, &approval);
	} else if (event.kind == PARCEL_EVENT_BILLED) {
		check_bill(outside, own, node, effect->detail);
	} else if (event.kind == PARCEL_EVENT_PAID && subject < own->n_overweighed && own->overweighed[subject] &&
		node == parcel_customer(outside_shared(outside), subject)) {
		open_dispute(outside, node, subject, DISPUTE_PAYMENT);
	} else if (command->kind == PARCEL_DISPUTE) {
		measure_again(outside, own, node, command);
	} else if (event.kind == PARCEL_EVENT_RESOLVED) {
		handle_resolution(outside, own, node, subject);
	}
	if (command->kind <= ITEMS_PROPOSAL) {
		items_executed(outside, own, node, command, place, effect);
	}
}

void parcel_executed(struct outside *outside, void *state, uint32_t node, const struct command *command,
	struct log_place place, const struct effect *effect)
{
	if (effect->n_events > 0) {
		handle_event(outside, state, node, command, place, effect);
	} else if (command->kind <= ITEMS_PROPOSAL) {
		items_executed(outside, state, node, command, place, effect);
	}
}

void parcel_attach(struct outside *outside, const double *seen, struct command *command)
{
	const struct dimweight *settings = outside_settings(outside);
	if (settings->rates[TARIFF_VOLUME] > 0 || billed_by_script(settings)) {
		double *cm3 = arena_new(outside_arena(outside), double);
		*cm3 = (double)dimweight_cm3(seen);
		command->body = cm3;
		command->n_body = 1;
		command->bytes += (uint32_t)sizeof(*cm3);
	}
}

bool parcel_open(struct outside *outside, void *state, char error[256])
{
	struct parcel_outside *own = state;
	own->settings = outside_settings(outside);
	if (!items_open(outside, state, error)) {
		return false;
	}
	const struct parcel_shared *shared = outside_shared(outside);
	if (own->settings->sensor_spread > 0) {
		uint32_t n = outside_n_validators(outside);
		own->items.noise = arena_array(outside_arena(outside), double, n);
		for (uint32_t i = 0; i < n; i++) {
			struct random_stream stream = random_stream_make(
				outside_seed(outside), RANDOM_OBSERVATION, (UINT64_C(1) << 63) + i);
			own->items.noise[i] = real_exp(own->settings->sensor_spread * random_normal(&stream));
		}
	}
	if (shared->bills && own->settings->reprice_ns != SIM_NEVER) {
		outside_timer(outside, &parcel_timers[0], own->settings->reprice_ns, 0);
	}
	return true;
}
