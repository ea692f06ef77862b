/* Disputes over parcels. States: open, investigating, resolved, closed, in this order. All validators measure again.
 * A quorum of measurements resolves the dispute: the scenario's aggregator gives the new weight, and the bill is
 * adjusted. See dimweight.h. */
#include "dimweight.h"
#include "items/rule_memory.h"

#include "workloads/rules.h"

#include <math.h>

const char *const dispute_kinds[DISPUTE_KINDS] = {"measurement", "tariff", "payment"};

/* New weights are stored in millionths of a gram. */
#define KG 1e9

static money *cells_of(const struct parcel_replica *replica, uint64_t parcel)
{
	size_t at = (size_t)parcel_cell(replica, parcel, PARCEL_CASE);
	return at == 0 ? NULL : &replica->tables[TABLE_LISTS].all[at];
}

static void set(struct parcel_replica *replica, uint64_t parcel, size_t cell, money value)
{
	size_t at = (size_t)parcel_cell(replica, parcel, PARCEL_CASE);
	holdings_set(&replica->holdings, &replica->tables[TABLE_LISTS], at + cell, value);
}

static bool is_disputant(const struct parcel_replica *replica, uint64_t parcel, uint32_t node)
{
	size_t at = (size_t)parcel_cell(replica, parcel, PARCEL_DISPUTANTS);
	for (money n = at == 0 ? 0 : parcel_listed(replica, at); n > 0; n--) {
		if (parcel_listed(replica, at + (size_t)n) == (money)node) {
			return true;
		}
	}
	return false;
}

static bool has_case(const struct parcel_replica *replica, const struct command *command)
{
	uint64_t parcel = command->subject;
	bool customer = command->sender == parcel_customer(replica->shared, parcel);
	switch ((enum dispute_kind)command->argument.integer[0]) {
	case DISPUTE_MEASUREMENT:
		return is_disputant(replica, parcel, command->sender);
	case DISPUTE_TARIFF:
		return customer && parcel_cell(replica, parcel, PARCEL_FIRST_VERSION) > 0 &&
			parcel_cell(replica, parcel, PARCEL_FIRST_VERSION) != parcel_cell(replica, parcel, PARCEL_VERSION) + 1;
	case DISPUTE_PAYMENT:
		return customer && parcel_cell(replica, parcel, PARCEL_PAID) > 0;
	default:
		return false;
	}
}

uint16_t dispute_open(struct parcel_replica *replica, const struct command *command, struct app_event *event)
{
	uint64_t parcel = command->subject;
	int64_t kind = command->argument.integer[0];
	const money *dispute = cells_of(replica, parcel);
	money kinds = parcel_cell(replica, parcel, PARCEL_KINDS);
	if (!replica->shared->settings->disputes || !application_outcome(&replica->items, parcel).decided) {
		return PARCEL_UNDECIDED;
	}
	if (!has_case(replica, command)) {
		return PARCEL_NO_CASE;
	}
	if ((kinds >> kind & 1) != 0 || (dispute != NULL && dispute[CASE_STATE] != DISPUTE_CLOSED)) {
		return PARCEL_DISPUTED;
	}
	size_t n = CASE_CELLS + (size_t)replica->shared->items.n_most * REMEASURED_CELLS;
	parcel_set(replica, parcel, PARCEL_CASE, (money)parcel_list(replica, n));
	parcel_set(replica, parcel, PARCEL_KINDS, kinds | (money)1 << kind);
	set(replica, parcel, CASE_KIND, kind);
	set(replica, parcel, CASE_STATE, DISPUTE_OPEN);
	set(replica, parcel, CASE_BY, command->sender);
	*event = (struct app_event){.kind = PARCEL_EVENT_OPENED, .subject = parcel, .values = {kind, command->sender}};
	return ITEMS_COUNTED;
}

/* Aggregates the new measurements and adjusts the bill. In a dispute over tariffs the rates at the parcel's arrival
 * apply. */
static void resolve(struct parcel_replica *replica, uint64_t parcel, uint32_t n, struct app_event *event)
{
	struct parcel_shared *shared = replica->shared;
	const money *dispute = cells_of(replica, parcel);
	struct arena scratch = {0};
	uint32_t *senders = arena_array(&scratch, uint32_t, n);
	for (uint32_t i = 0; i < n; i++) {
		senders[i] = (uint32_t)dispute[CASE_CELLS + (size_t)i * REMEASURED_CELLS + REMEASURED_BY];
		shared->values[i] = (double)dispute[CASE_CELLS + (size_t)i * REMEASURED_CELLS + REMEASURED_WEIGHT] / KG;
		shared->volumes[i] = dispute[CASE_CELLS + (size_t)i * REMEASURED_CELLS + REMEASURED_CM3];
	}
	const struct plugin_value *rule = &shared->items.settings.aggregator;
	const struct aggregator *aggregator = (const void *)rule->plugin; /* its first member */
	const struct aggregator_common *common = rule->settings;
	if (shared->items.rules != NULL) {
		rules_recall_again(&shared->items, &replica->items.recall, parcel);
	}
	const struct rows rows = {.n = n,
		.dims = 1,
		.values = shared->values,
		.stakes = shared->items.settings.stakes,
		.context = rules_aggregator_context(&shared->items),
		.senders = senders,
		.seed = shared->items.settings.seed,
		.round = parcel};
	double value;
	aggregator_apply(rule, &rows, aggregator->uses_faulty ? (uint32_t)common->n_faulty : 0, &value, &scratch);
	arena_finish(&scratch);
	if (isnan(value)) {
		value = median_in_place(shared->values, n); /* the rule declines, but a dispute needs a result */
	}
	if (dispute[CASE_KIND] == DISPUTE_TARIFF) {
		parcel_set(replica, parcel, PARCEL_VERSION, parcel_cell(replica, parcel, PARCEL_FIRST_VERSION) - 1);
	}
	money grams = parcel_grams(value), cm3 = parcel_median(shared->volumes, n);
	money bill = parcel_price(replica, parcel_cell(replica, parcel, PARCEL_VERSION), grams, cm3);
	parcel_set(replica, parcel, PARCEL_GRAMS, grams);
	parcel_set(replica, parcel, PARCEL_CM3, cm3);
	parcel_rebill(replica, parcel, bill);
	set(replica, parcel, CASE_STATE, DISPUTE_RESOLVED);
	*event = (struct app_event){
		.kind = PARCEL_EVENT_RESOLVED, .subject = parcel, .values = {(int64_t)grams, (int64_t)(bill / MONEY_GWEI)}};
}

uint16_t dispute_measure(struct parcel_replica *replica, const struct command *command, struct app_event *event)
{
	uint64_t parcel = command->subject;
	const money *dispute = cells_of(replica, parcel);
	double kg = command->argument.real[0], cm3 = command->argument.real[1];
	if (dispute == NULL || (dispute[CASE_STATE] != DISPUTE_OPEN && dispute[CASE_STATE] != DISPUTE_INVESTIGATING)) {
		return PARCEL_NO_DISPUTE;
	}
	if (!(fabs(kg) < 1e9)) {
		return ITEMS_NOT_FINITE;
	}
	money heard = dispute[CASE_N_MEASURED];
	const struct stakes *stakes = &replica->shared->items.settings.stakes;
	double stake = stake_of(stakes, command->sender);
	for (money i = 0; i < heard; i++) {
		const uint32_t by = (uint32_t)dispute[CASE_CELLS + (size_t)i * REMEASURED_CELLS + REMEASURED_BY];
		if (by == command->sender) {
			return ITEMS_DUPLICATE;
		}
		stake += stake_of(stakes, by);
	}
	size_t at = CASE_CELLS + (size_t)heard * REMEASURED_CELLS;
	set(replica, parcel, at + REMEASURED_BY, command->sender);
	set(replica, parcel, at + REMEASURED_WEIGHT, (money)floor(kg * KG + .5));
	set(replica, parcel, at + REMEASURED_CM3, cm3 > 0 && cm3 < 1e12 ? (money)cm3 : 0);
	set(replica, parcel, CASE_N_MEASURED, ++heard);
	set(replica, parcel, CASE_STATE, DISPUTE_INVESTIGATING);
	*event = (struct app_event){
		.kind = PARCEL_EVENT_MEASURED, .subject = parcel, .values = {(int64_t)heard, command->sender}};
	if (quorum_is_met(replica->shared->items.full_quorum, (uint32_t)heard, stake)) {
		resolve(replica, parcel, (uint32_t)heard, event);
	}
	return ITEMS_COUNTED;
}

uint16_t dispute_close(struct parcel_replica *replica, const struct command *command, struct app_event *event)
{
	const money *dispute = cells_of(replica, command->subject);
	if (dispute == NULL || dispute[CASE_STATE] != DISPUTE_RESOLVED) {
		return PARCEL_NO_DISPUTE;
	}
	if (dispute[CASE_BY] != (money)command->sender) {
		return PARCEL_NOT_OPENER;
	}
	set(replica, command->subject, CASE_STATE, DISPUTE_CLOSED);
	*event = (struct app_event){.kind = PARCEL_EVENT_CLOSED, .subject = command->subject};
	return ITEMS_COUNTED;
}
