/* Replicated state of `dimweight` beside its items: rates and bills. See dimweight.h. */
#include "dimweight.h"

#include <math.h>
#include <stdio.h>

#define GRAMS_PER_KG 1000
#define CM3_PER_M3 1000000
#define GRAMS_MAX 1e12

const struct command_kind parcel_commands[] = {
	ITEMS_COMMANDS("prediction"),
	[PARCEL_PROPOSE] = {"tariff-propose", COMMAND_RECURS},
	[PARCEL_APPROVE] = {"tariff-approve", COMMAND_RECURS},
	[PARCEL_CHARGE] = {"charge", 0},
	[PARCEL_DISPUTE] = {"dispute-open", 0},
	[PARCEL_REMEASURE] = {"dispute-measure", 0},
	[PARCEL_SETTLE] = {"dispute-close", 0},
	{NULL, 0},
};

const char *const parcel_rejects[] = {
	ITEMS_REJECTS,
	[PARCEL_NOT_OWNER] = "not-owner",
	[PARCEL_NO_TARIFF] = "no-tariff",
	[PARCEL_OVERFLOW] = "overflow",
	[PARCEL_APPROVED] = "approved",
	[PARCEL_UNDECIDED] = "undecided",
	[PARCEL_CHARGED] = "charged",
	[PARCEL_NO_FUNDS] = "no-funds",
	[PARCEL_NO_CASE] = "no-case",
	[PARCEL_DISPUTED] = "disputed",
	[PARCEL_NO_DISPUTE] = "no-dispute",
	[PARCEL_NOT_OPENER] = "not-opener",
	NULL,
};

const char *const parcel_events[] = {
	[PARCEL_EVENT_PROPOSED] = "proposed",
	[PARCEL_EVENT_ACTIVE] = "active",
	[PARCEL_EVENT_BILLED] = "billed",
	[PARCEL_EVENT_PAID] = "paid",
	[PARCEL_EVENT_OPENED] = "opened",
	[PARCEL_EVENT_RESOLVED] = "resolved",
	[PARCEL_EVENT_CLOSED] = "closed",
	[PARCEL_EVENT_MEASURED] = "measured",
	NULL,
};

money parcel_cell(const struct parcel_replica *replica, uint64_t parcel, enum parcel_cell what)
{
	const struct cells *parcels = &replica->tables[TABLE_PARCELS];
	size_t cell = parcel * PARCEL_CELLS + (size_t)what;
	return cell < parcels->n ? parcels->all[cell] : 0;
}

void parcel_set(struct parcel_replica *replica, uint64_t parcel, enum parcel_cell what, money value)
{
	holdings_reach(&replica->holdings, &replica->tables[TABLE_PARCELS], (parcel + 1) * PARCEL_CELLS);
	holdings_set(&replica->holdings, &replica->tables[TABLE_PARCELS], parcel * PARCEL_CELLS + (size_t)what, value);
}

size_t parcel_list(struct parcel_replica *replica, size_t n)
{
	struct cells *lists = &replica->tables[TABLE_LISTS];
	size_t at = (size_t)lists->all[0] + 1;
	holdings_reach(&replica->holdings, lists, at + n);
	holdings_set(&replica->holdings, lists, 0, (money)(at + n - 1));
	return at;
}

money parcel_grams(double kg)
{
	double grams = floor(kg * GRAMS_PER_KG + .5);
	return !(grams > 0) ? 0 : grams > GRAMS_MAX ? (money)GRAMS_MAX : (money)grams;
}

money parcel_median(money *numbers, uint32_t n)
{
	for (uint32_t i = 1; i < n; i++) {
		money number = numbers[i];
		uint32_t at = i;
		for (; at > 0 && numbers[at - 1] > number; at--) {
			numbers[at] = numbers[at - 1];
		}
		numbers[at] = number;
	}
	return n == 0 ? 0 : numbers[(n - 1) / 2];
}

money parcel_price(const struct parcel_replica *replica, money version, money grams, money cm3)
{
	const money *rates = replica->tables[TABLE_RATES].all + (size_t)version * TARIFFS;
	billed_quantities(replica->shared->settings, &grams, &cm3);
	return rates[TARIFF_WEIGHT] * grams / GRAMS_PER_KG + rates[TARIFF_VOLUME] * cm3 / CM3_PER_M3 + rates[TARIFF_FLAT];
}

void parcel_start(const void *settings, void *state, const struct app_start *start)
{
	struct parcel_shared *shared = state;
	items_share(settings, &shared->items, start);
	shared->settings = settings;
	shared->n_validators = start->n_validators;
	shared->changes = (struct changes){.arena = start->arena};
	shared->bills = shared->settings->disputes;
	for (int i = 0; i < TARIFFS; i++) {
		shared->bills |= shared->settings->rates[i] > 0;
	}
	if (shared->bills) {
		shared->values = arena_array(start->arena, double, start->n_validators);
		shared->volumes = arena_array(start->arena, money, shared->items.settings.n_participants);
	}
}

void parcel_begin(void *state, void *room, struct arena *arena)
{
	struct parcel_shared *shared = state;
	struct parcel_replica *replica = room;
	items_begin(&shared->items, &replica->items, arena);
	replica->shared = shared;
	if (!shared->bills) {
		return;
	}
	const size_t n[TABLES] = {ACCOUNT_FIRST + shared->n_validators, TARIFFS, 0, 0, 1};
	replica->holdings = (struct holdings){.changes = &shared->changes};
	for (uint64_t i = 0; i < TABLES; i++) {
		replica->tables[i] = (struct cells){.name = (i + 1) << 40};
		holdings_reach(&replica->holdings, &replica->tables[i], n[i]);
	}
	for (size_t i = 0; i < TARIFFS; i++) {
		holdings_set(&replica->holdings, &replica->tables[TABLE_RATES], i, shared->settings->rates[i]);
	}
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		holdings_set(&replica->holdings, &replica->tables[TABLE_ACCOUNTS], ACCOUNT_FIRST + i, shared->settings->funds);
		holdings_add(&replica->holdings, &replica->tables[TABLE_ACCOUNTS], ACCOUNT_FUNDED, shared->settings->funds);
	}
	holdings_keep(&replica->holdings, NULL);
}

/* Any owner may propose a rate. It must approve its own proposal, too. */
uint16_t tariff_propose(struct parcel_replica *replica, const struct command *command, struct app_event *event)
{
	struct cells *proposals = &replica->tables[TABLE_PROPOSALS];
	money rate = (money)command->argument.integer[1] * ((money)1 << 64) + (uint64_t)command->argument.integer[0];
	size_t number = (size_t)replica->tables[TABLE_ACCOUNTS].all[ACCOUNT_PROPOSALS], at = number * PROPOSAL_CELLS;
	if (command->sender >= replica->shared->settings->owners) {
		return PARCEL_NOT_OWNER;
	}
	if (command->subject >= TARIFFS) {
		return PARCEL_NO_TARIFF;
	}
	if (rate < 0 || rate > RATE_MAX) {
		return PARCEL_OVERFLOW;
	}
	holdings_reach(&replica->holdings, proposals, at + PROPOSAL_CELLS);
	holdings_set(&replica->holdings, proposals, at + PROPOSAL_TARIFF, (money)command->subject);
	holdings_set(&replica->holdings, proposals, at + PROPOSAL_RATE, rate);
	holdings_add(&replica->holdings, &replica->tables[TABLE_ACCOUNTS], ACCOUNT_PROPOSALS, 1);
	*event = (struct app_event){.kind = PARCEL_EVENT_PROPOSED,
		.subject = number,
		.values = {(int64_t)command->subject, (int64_t)(rate / MONEY_GWEI)}};
	return ITEMS_COUNTED;
}

/* Approvals are stored as bits. With enough of them the new rate holds for all parcels that close later. */
uint16_t tariff_approve(struct parcel_replica *replica, const struct command *command, struct app_event *event)
{
	struct cells *proposals = &replica->tables[TABLE_PROPOSALS], *rates = &replica->tables[TABLE_RATES];
	struct cells *accounts = &replica->tables[TABLE_ACCOUNTS];
	const struct dimweight *settings = replica->shared->settings;
	if (command->sender >= settings->owners) {
		return PARCEL_NOT_OWNER;
	}
	if ((money)command->subject >= accounts->all[ACCOUNT_PROPOSALS]) {
		return PARCEL_NO_TARIFF;
	}
	size_t at = command->subject * PROPOSAL_CELLS;
	money by = proposals->all[at + PROPOSAL_BY], bit = (money)1 << command->sender;
	if ((by & bit) != 0 || proposals->all[at + PROPOSAL_ACTIVE] != 0) {
		return PARCEL_APPROVED;
	}
	by |= bit;
	holdings_set(&replica->holdings, proposals, at + PROPOSAL_BY, by);
	int n = __builtin_popcountll((uint64_t)by) + __builtin_popcountll((uint64_t)(by >> 64));
	*event = (struct app_event){.kind = PARCEL_EVENT_PROPOSED, .subject = command->subject, .values = {n}};
	if (n < settings->owner_quorum) {
		return ITEMS_COUNTED;
	}
	size_t version = (size_t)accounts->all[ACCOUNT_VERSION] + 1;
	size_t changed = (size_t)proposals->all[at + PROPOSAL_TARIFF];
	holdings_reach(&replica->holdings, rates, (version + 1) * TARIFFS);
	for (size_t i = 0; i < TARIFFS; i++) {
		money rate = i == changed ? proposals->all[at + PROPOSAL_RATE] : rates->all[(version - 1) * TARIFFS + i];
		holdings_set(&replica->holdings, rates, version * TARIFFS + i, rate);
	}
	holdings_set(&replica->holdings, accounts, ACCOUNT_VERSION, (money)version);
	holdings_set(&replica->holdings, proposals, at + PROPOSAL_ACTIVE, 1);
	event->kind = PARCEL_EVENT_ACTIVE;
	return ITEMS_COUNTED;
}

/* Pays the whole amount, or nothing if the balance is too low. */
static bool pay(struct parcel_replica *replica, uint64_t parcel, money amount)
{
	struct cells *accounts = &replica->tables[TABLE_ACCOUNTS];
	size_t customer = ACCOUNT_FIRST + parcel_customer(replica->shared, parcel);
	if (accounts->all[customer] < amount) {
		return false;
	}
	holdings_add(&replica->holdings, accounts, customer, -amount);
	holdings_add(&replica->holdings, accounts, ACCOUNT_TILL, amount);
	parcel_set(replica, parcel, PARCEL_PAID, parcel_cell(replica, parcel, PARCEL_PAID) + amount);
	return true;
}

uint16_t parcel_charge(struct parcel_replica *replica, const struct command *command, struct app_event *event)
{
	uint64_t parcel = command->subject;
	money due = parcel_cell(replica, parcel, PARCEL_BILL) - parcel_cell(replica, parcel, PARCEL_PAID);
	if (command->sender >= replica->shared->settings->owners) {
		return PARCEL_NOT_OWNER;
	}
	if (!application_outcome(&replica->items, parcel).decided) {
		return PARCEL_UNDECIDED;
	}
	if (due == 0) {
		return PARCEL_CHARGED;
	}
	if (!pay(replica, parcel, due)) {
		return PARCEL_NO_FUNDS;
	}
	*event = (struct app_event){.kind = PARCEL_EVENT_PAID, .subject = parcel, .values = {(int64_t)(due / MONEY_GWEI)}};
	return ITEMS_COUNTED;
}

void parcel_rebill(struct parcel_replica *replica, uint64_t parcel, money bill)
{
	money paid = parcel_cell(replica, parcel, PARCEL_PAID);
	parcel_set(replica, parcel, PARCEL_BILL, bill);
	if (paid > 0 && paid != bill) {
		(void)pay(replica, parcel, bill - paid); /* a negative amount is refunded; without funds the rest stays due */
	}
}

static void list_volume(struct parcel_replica *replica, const struct command *command)
{
	money heard = parcel_cell(replica, command->subject, PARCEL_N_VOLUMES);
	const double *cm3 = command->body;
	if (heard == 0) {
		parcel_set(
			replica, command->subject, PARCEL_FIRST_VERSION, replica->tables[TABLE_ACCOUNTS].all[ACCOUNT_VERSION] + 1);
		parcel_set(
			replica, command->subject, PARCEL_VOLUMES, (money)parcel_list(replica, replica->shared->items.n_most));
	}
	size_t at = (size_t)(parcel_cell(replica, command->subject, PARCEL_VOLUMES) + heard);
	bool sound = cm3 != NULL && *cm3 > 0 && *cm3 <= 1e12;
	holdings_set(&replica->holdings, &replica->tables[TABLE_LISTS], at, sound ? (money)*cm3 : 0);
	parcel_set(replica, command->subject, PARCEL_N_VOLUMES, heard + 1);
}

/* Lists the validators that may dispute the decision: those whose accepted prediction is further than the tolerance
 * from it. */
static void list_disputants(struct parcel_replica *replica, const struct closing_view *closing)
{
	double value = closing->outcome.value, tolerance = replica->shared->settings->common.tolerance;
	if (closing->outcome.n_disputed == 0) {
		return;
	}
	size_t at = parcel_list(replica, closing->outcome.n_disputed + 1);
	parcel_set(replica, closing->item, PARCEL_DISPUTANTS, (money)at);
	holdings_set(&replica->holdings, &replica->tables[TABLE_LISTS], at, closing->outcome.n_disputed);
	for (uint32_t i = 0; i < closing->n; i++) {
		if (closing->accepted[i] && fabs(closing->values[i] - value) > tolerance * fabs(value)) {
			holdings_set(&replica->holdings, &replica->tables[TABLE_LISTS], ++at, closing->nodes[i]);
		}
	}
}

/* Bills a parcel by the current rates, the decided weight, and the median volume of the accepted predictions. */
static void bill(struct parcel_replica *replica, const struct closing_view *closing, struct app_event *event)
{
	struct parcel_shared *shared = replica->shared;
	uint64_t parcel = closing->item;
	size_t volumes = (size_t)parcel_cell(replica, parcel, PARCEL_VOLUMES);
	money version = replica->tables[TABLE_ACCOUNTS].all[ACCOUNT_VERSION], grams = parcel_grams(closing->outcome.value);
	uint32_t n = 0;
	for (uint32_t i = 0; i < closing->n && volumes > 0; i++) {
		if (closing->accepted[i]) {
			shared->volumes[n++] = parcel_listed(replica, volumes + i);
		}
	}
	money cm3 = parcel_median(shared->volumes, n);
	parcel_set(replica, parcel, PARCEL_VERSION, version);
	parcel_set(replica, parcel, PARCEL_GRAMS, grams);
	parcel_set(replica, parcel, PARCEL_CM3, cm3);
	parcel_set(replica, parcel, PARCEL_BILL, parcel_price(replica, version, grams, cm3));
	list_disputants(replica, closing);
	*event = (struct app_event){.kind = PARCEL_EVENT_BILLED,
		.subject = parcel,
		.values = {(int64_t)grams, (int64_t)(parcel_cell(replica, parcel, PARCEL_BILL) / MONEY_GWEI)}};
}

/* Executes a command on items. A prediction also brings a measured volume. True: the parcel has been billed. */
bool parcel_item_command(
	struct parcel_replica *replica, const struct command *command, struct effect *effect, struct parcel_undo *undo)
{
	struct app_event *event = &replica->shared->event;
	bool open = !application_outcome(&replica->items, command->subject).closed;
	items_execute(&replica->items, command, (struct log_place){0, 0}, effect, undo == NULL ? NULL : &undo->items);
	bool predicts = command->kind != ITEMS_CLOSE && command->kind != ITEMS_AUDIT && command->kind != ITEMS_COMMIT;
	if (effect->reject == ITEMS_COUNTED && open && predicts) {
		list_volume(replica, command);
	}
	const struct closing_view *closing = effect->detail;
	if (closing == NULL || !closing->outcome.decided) {
		return false;
	}
	bill(replica, closing, event);
	return true;
}

void parcel_undo_command(void *state, const struct command *command, const void *record)
{
	struct parcel_replica *replica = state;
	const struct parcel_undo *undo = record;
	if (command->kind <= ITEMS_PROPOSAL) {
		items_undo(&replica->items, command, &undo->items);
	}
	if (replica->shared->bills) {
		holdings_undo(&replica->holdings, &undo->holdings);
	}
}

uint64_t parcel_digest(const void *state)
{
	const struct parcel_replica *replica = state;
	return items_digest(&replica->items) + replica->holdings.digest;
}

/* The total money of customers and carrier never changes. */
static bool conserved(const void *settings, const void *state, char what[160])
{
	const struct parcel_replica *replica = state;
	const money *accounts = replica->tables[TABLE_ACCOUNTS].all;
	if (!replica->shared->bills) {
		return true;
	}
	money held = accounts[ACCOUNT_TILL];
	bool sound = held >= 0;
	for (uint32_t i = 0; i < replica->shared->n_validators; i++) {
		held += accounts[ACCOUNT_FIRST + i];
		sound = sound && accounts[ACCOUNT_FIRST + i] >= 0;
	}
	if (sound && held == accounts[ACCOUNT_FUNDED]) {
		return true;
	}
	char texts[2][MONEY_DIGITS];
	money_print(accounts[ACCOUNT_FUNDED], texts[0]);
	money_print(held, texts[1]);
	snprintf(what, 160, "customers deposited %.40s units, but accounts hold %.40s%s", texts[0], texts[1],
		sound ? "" : ", and a balance is negative");
	return false;
}

const struct app_check parcel_checks[] = {{"conservation", conserved}, {NULL, NULL}};
