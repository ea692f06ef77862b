/* Replicated state of `uptime`: websites, registered validators, and money. All values are integers in cells
 * (workloads/holdings.h). */
#include "uptime.h"
#include "workloads/rule_calls.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define POOL 100       /* units in which a check's payment is shared */
#define MILLIONTHS 1e6 /* resolution of a score as a weight */
#define GWEI_EVENT(amount) ((int64_t)((amount) / MONEY_GWEI))

const struct command_kind uptime_commands[] = {
	ITEMS_COMMANDS("tick"),
	[UPTIME_TICKS] = {"ticks", 0},
	[UPTIME_CREATE] = {"website-create", COMMAND_RECURS},
	[UPTIME_FUND] = {"website-fund", COMMAND_RECURS},
	[UPTIME_DELETE] = {"website-delete", COMMAND_RECURS},
	[UPTIME_REGISTER] = {"validator-register", 0},
	[UPTIME_CLAIM] = {"claim", COMMAND_RECURS},
	{NULL, 0},
};

const char *const uptime_rejects[] = {
	ITEMS_REJECTS,
	[UPTIME_LOW_SCORE] = "low-score",
	[UPTIME_OUT_OF_FUNDS] = "out-of-funds",
	[UPTIME_NO_WEBSITE] = "no-website",
	[UPTIME_UNREGISTERED] = "unregistered",
	[UPTIME_EXISTS] = "exists",
	[UPTIME_NOT_OWNER] = "not-owner",
	[UPTIME_AMOUNT] = "amount",
	[UPTIME_OVERFLOW] = "overflow",
	[UPTIME_NOTHING] = "nothing",
	NULL,
};

const char *const uptime_events[] = {
	[UPTIME_CREATED] = "created",
	[UPTIME_FUNDED] = "funded",
	[UPTIME_DELETED] = "deleted",
	[UPTIME_REGISTERED] = "registered",
	[UPTIME_PAID] = "paid",
	[UPTIME_UNPAID] = "unpaid",
	[UPTIME_CLAIMED] = "claimed",
	NULL,
};

/* Layout of the cells: totals (paid in, refunded to owners, claimed by validators, rounding remainders), then two a
 * website, then three a validator. */
enum { PAID_IN, PAID_BACK, CLAIMED, LEFT_OVER, FIRST };
enum { OWNER, BALANCE, WEBSITE_CELLS }; /* OWNER: number + 1; 0: the website does not exist */
enum { REGISTERED, DUE, EARNED, VALIDATOR_CELLS };

/* Cached result of a tick, shared by all replicas: its score, and its effect at the last replica that executed it
 * without closing an item. `cells` and `items` are that replica's digests. */
struct tick_result {
	uint64_t subject;
	double said[2];
	uint32_t identity;
	bool known, scored, low;
	uint16_t reject;
	uint64_t cells, items;
};

#define TICK_RESULTS 1024

/* Cached payment for a check, by the state and the command that led to it. */
struct settlement {
	uint64_t state;
	struct command by;
	struct app_event event;
	struct cell_value *values; /* the new values of n cells */
	size_t n, capacity;
	uint64_t digest; /* of the cells, afterwards */
};

#define NUMBERS (UINT64_C(1) << 40) /* the cells' name in the digest */

static size_t website_cell(uint64_t website, int what)
{
	return FIRST + website * WEBSITE_CELLS + (size_t)what;
}

static size_t validator_cell(const struct uptime_shared *shared, uint32_t validator, int what)
{
	return shared->first_validator + (size_t)validator * VALIDATOR_CELLS + (size_t)what;
}

static size_t n_cells(const struct uptime_shared *shared)
{
	return validator_cell(shared, shared->n_validators, 0);
}

uint32_t uptime_website(const struct uptime_shared *shared, uint64_t item)
{
	const struct recorded *recorded = shared->recorded;
	return recorded != NULL ? recorded->checks[item % recorded->n_checks].website
							: (uint32_t)(item % (uint64_t)shared->settings->websites);
}

void uptime_start(const void *settings, void *state, const struct app_start *start)
{
	struct uptime_shared *shared = state;
	items_share(settings, &shared->items, start);
	shared->settings = settings;
	shared->n_validators = start->n_validators;
	shared->changes = (struct changes){.arena = start->arena};
	shared->recorded = recorded_read(shared->settings, start->arena);
	shared->tick_result = arena_array(start->arena, struct tick_result, TICK_RESULTS);
	shared->settlement = arena_new(start->arena, struct settlement);
	shared->first_validator = website_cell((uint64_t)shared->settings->websites, 0);
}

void uptime_begin(void *state, void *room, struct arena *arena)
{
	struct uptime_shared *shared = state;
	struct uptime_replica *replica = room;
	items_begin(&shared->items, &replica->items, arena);
	replica->shared = shared;
	replica->holdings = (struct holdings){.changes = &shared->changes};
	replica->cells = (struct cells){.name = NUMBERS};
	holdings_reach(&replica->holdings, &replica->cells, n_cells(shared));
}

static void set(struct uptime_replica *replica, size_t cell, money value)
{
	holdings_set(&replica->holdings, &replica->cells, cell, value);
}

static void add(struct uptime_replica *replica, size_t cell, money by)
{
	holdings_add(&replica->holdings, &replica->cells, cell, by);
}

/* Pays for a closed check, in integers: a validator's weight is its score in millionths, and its share of the pool
 * floor(100 w / sum w) (with equal weights floor(100 / n)). The website pays `price` for each accepted tick that
 * agrees with the decision; if its balance is too low it pays nothing. Rounding remainders stay with the
 * application. */
static void settle(struct uptime_replica *replica, const struct closing_view *closing, struct app_event *event)
{
	const struct uptime_shared *shared = replica->shared;
	const struct uptime *settings = shared->settings;
	uint32_t website = uptime_website(shared, closing->item);
	uint64_t sum = 0;
	int64_t n_agree = 0;
	for (uint32_t i = 0; i < closing->n; i++) {
		if (closing->accepted[i]) {
			sum += settings->weighted ? (uint64_t)(closing->scores[i] * MILLIONTHS + .5) : 1;
			n_agree += closing->values[i] == closing->outcome.value;
		}
	}
	money price = 0, left;
	bool exists = replica->cells.all[website_cell(website, OWNER)] != 0;
	bool paid = exists && money_times(settings->price, n_agree, &price) &&
		price <= replica->cells.all[website_cell(website, BALANCE)];
	*event = (struct app_event){
		.kind = paid ? UPTIME_PAID : UPTIME_UNPAID, .subject = closing->item, .values = {website, n_agree}};
	if (!paid || sum == 0) {
		return;
	}
	add(replica, website_cell(website, BALANCE), -price);
	left = price;
	money each = price / POOL;
	uint64_t rest = (uint64_t)(price % POOL);
	for (uint32_t i = 0; i < closing->n; i++) {
		if (!closing->accepted[i]) {
			continue;
		}
		uint64_t weight = settings->weighted ? (uint64_t)(closing->scores[i] * MILLIONTHS + .5) : 1;
		uint64_t share = POOL * weight / sum;
		if (share > 0) {
			money part = each * (money)share + (money)(rest * share / POOL);
			add(replica, validator_cell(shared, closing->nodes[i], DUE), part);
			add(replica, validator_cell(shared, closing->nodes[i], EARNED), part);
			left -= part;
		}
	}
	add(replica, LEFT_OVER, left);
}

/* The same, reusing the result of a replica that executed the same command in the same state. `state`: digest of the
 * replica before the command. */
static __attribute__((noinline)) void settle_shared(struct uptime_replica *replica, uint64_t state,
	const struct command *by, const struct closing_view *closing, struct app_event *event)
{
	struct settlement *last = replica->shared->settlement;
	const struct changes *changes = replica->holdings.changes;
	if (last->state == state && last->by.number == by->number && last->by.kind == by->kind &&
		last->by.subject == by->subject && last->by.identity == by->identity && last->by.sender == by->sender &&
		memcmp(&last->by.argument, &by->argument, sizeof(by->argument)) == 0) {
		holdings_follow(&replica->holdings, &replica->cells, last->values, last->n, last->digest);
		*event = last->event;
		return;
	}
	size_t from = changes->n;
	settle(replica, closing, event);
	last->state = state;
	last->by = *by;
	last->event = *event;
	last->n = changes->n - from;
	last->values = arena_grow(changes->arena, last->values, sizeof(*last->values), 0, last->n, &last->capacity);
	for (size_t k = 0; k < last->n; k++) {
		size_t i = changes->all[from + k].i;
		last->values[k] = (struct cell_value){i, replica->cells.all[i]};
	}
	last->digest = replica->holdings.digest;
}

static inline struct tick_result *tick_result_of(const struct uptime_shared *shared, const struct command *tick)
{
	return &shared->tick_result[(tick->subject * 31 + tick->identity) % TICK_RESULTS];
}

static inline bool is_result_of(const struct tick_result *tick_result, const struct command *tick)
{
	return tick_result->subject == tick->subject && tick_result->known && tick_result->identity == tick->identity &&
		memcmp(tick_result->said, tick->argument.real, sizeof(tick_result->said)) == 0;
}

/* Would the scorer reject this tick alone? Computed once for all replicas. */
static bool scores_low(struct uptime_shared *shared, const struct command *tick)
{
	struct tick_result *tick_result = tick_result_of(shared, tick);
	const double *said = tick->argument.real;
	if (is_result_of(tick_result, tick) && tick_result->scored) {
		return tick_result->low;
	}
	const struct application *items = &shared->items;
	const struct scorer *scorer = (const void *)items->settings.scorer.plugin;
	const struct scorer_common *common = items->settings.scorer.settings;
	double score = 1, scratch[SCORER_SCRATCH(1)];
	const struct scoring given = {
		.n = 1,
		.predictions = said,
		.confidence = said + 1,
		.nodes = &tick->identity,
		.n_participants = items->settings.n_participants,
		.item = tick->subject,
		.model = items->model,
	};
	if (scorer->judges_claims) {
		note_scorer_call(items->settings.outside);
		scorer->score(common, &given, &score, scratch);
	}
	*tick_result = (struct tick_result){
		.subject = tick->subject,
		.said = {said[0], said[1]},
		.identity = tick->identity,
		.known = true,
		.scored = true,
		.low = scorer->judges_claims && score < common->threshold,
	};
	return tick_result->low;
}

/* Why a tick is rejected before it reaches the items. Unknown identities are rejected there. */
static uint16_t refusal(const struct uptime_replica *replica, const struct command *tick, uint32_t website)
{
	const struct uptime_shared *shared = replica->shared;
	if (tick->identity >= shared->items.settings.n_participants) {
		return ITEMS_COUNTED;
	}
	if (tick->identity >= shared->n_validators ||
		replica->cells.all[validator_cell(shared, tick->identity, REGISTERED)] == 0) {
		return UPTIME_UNREGISTERED;
	}
	return replica->cells.all[website_cell(website, OWNER)] == 0 ? UPTIME_NO_WEBSITE : ITEMS_COUNTED;
}

static uint16_t tick(
	struct uptime_replica *replica, const struct command *command, struct effect *effect, struct app_event *event)
{
	struct uptime_shared *shared = replica->shared;
	struct items_undo *undo = NULL;
	uint32_t website = uptime_website(shared, command->subject);
	uint16_t refused = command->kind == UPTIME_TICK ? refusal(replica, command, website) : ITEMS_COUNTED;
	if (replica->undoable) {
		replica->ticks = arena_grow(replica->items.arena, replica->ticks, sizeof(*replica->ticks), replica->n_ticks,
			replica->n_ticks + 1, &replica->ticks_capacity);
		undo = &replica->ticks[replica->n_ticks++];
		undo->reject = ITEMS_REFUSED; /* nothing to undo, unless the tick is executed */
	}
	if (refused != ITEMS_COUNTED) {
		return refused;
	}
	bool pays = replica->cells.all[website_cell(website, BALANCE)] >= shared->settings->price;
	uint64_t state = uptime_digest(replica);
	items_execute(&replica->items, command, (struct log_place){0, 0}, effect, undo);
	if (effect->detail != NULL) {
		settle_shared(replica, state, command, effect->detail, event);
		effect->events = event;
		effect->n_events = 1;
	}
	if (command->kind != UPTIME_TICK || effect->reject != ITEMS_COUNTED) {
		return effect->reject;
	}
	return scores_low(shared, command) ? UPTIME_LOW_SCORE : pays ? ITEMS_COUNTED : UPTIME_OUT_OF_FUNDS;
}

/* Copies the k-th closing of a batch, since a closing is valid only until the next one. */
static const struct closing_view *keep_closing(
	struct uptime_shared *shared, uint32_t k, const struct closing_view *closing)
{
	const struct application *items = &shared->items;
	if (shared->closings[k] == NULL) {
		size_t bytes = closing_bytes(items->n_most, items->settings.dims);
		shared->closings[k] = arena_alloc(items->arena, sizeof(*closing) + bytes);
	}
	*shared->closings[k] = closing_copy(closing, shared->closings[k] + 1);
	return shared->closings[k];
}

/* Executes a batch tick by tick; the effects are in `effects`. A batch whose ticks are all rejected has the first
 * one's reject code. */
static uint16_t ticks(struct uptime_replica *replica, const struct command *command, struct effect *effect)
{
	struct uptime_shared *shared = replica->shared;
	const struct command *said = command->body;
	uint32_t n = said == NULL ? 0 : command->n_body, n_closings = 0;
	uint16_t reject = n == 0 ? UPTIME_NOTHING : ITEMS_COUNTED;
	bool any = false;
	assert(n <= BATCH_MAX);
	for (uint32_t i = 0; i < n; i++) {
		struct effect *of = &shared->effects[i];
		*of = (struct effect){0};
		of->reject = tick(replica, &said[i], of, &shared->events[effect->n_events]);
		effect->n_events += of->n_events;
		if (of->detail != NULL) {
			of->detail = keep_closing(shared, n_closings++, of->detail);
		}
		any |= of->reject == ITEMS_COUNTED;
		reject = i == 0 ? of->reject : reject;
	}
	effect->events = effect->n_events == 0 ? NULL : shared->events;
	effect->detail = n == 0 ? NULL : shared->effects;
	return any ? ITEMS_COUNTED : reject;
}

/* Adds money to a website's balance. */
static uint16_t pay_in(struct uptime_replica *replica, uint64_t website, money amount)
{
	money paid_in = replica->cells.all[PAID_IN];
	if (amount <= 0) {
		return UPTIME_AMOUNT;
	}
	if (!money_add(&paid_in, amount)) {
		return UPTIME_OVERFLOW; /* no balance can overflow, since none exceeds the total */
	}
	set(replica, PAID_IN, paid_in);
	add(replica, website_cell(website, BALANCE), amount);
	return ITEMS_COUNTED;
}

static uint16_t change_website(struct uptime_replica *replica, const struct command *command, struct app_event *event)
{
	uint64_t website = command->subject;
	money amount = uptime_amount(command), owner = (money)command->sender + 1;
	if (website >= (uint64_t)replica->shared->settings->websites) {
		return UPTIME_NO_WEBSITE;
	}
	money is = replica->cells.all[website_cell(website, OWNER)];
	uint16_t reject = ITEMS_COUNTED;
	if (command->kind == UPTIME_CREATE) {
		reject = is != 0 ? UPTIME_EXISTS : pay_in(replica, website, amount);
		if (reject == ITEMS_COUNTED) {
			set(replica, website_cell(website, OWNER), owner);
		}
	} else if (is == 0) {
		reject = UPTIME_NO_WEBSITE;
	} else if (command->kind == UPTIME_FUND) {
		reject = pay_in(replica, website, amount);
	} else if (is != owner) {
		reject = UPTIME_NOT_OWNER;
	} else {
		amount = replica->cells.all[website_cell(website, BALANCE)];
		set(replica, website_cell(website, BALANCE), 0);
		set(replica, website_cell(website, OWNER), 0);
		add(replica, PAID_BACK, amount);
	}
	static const uint16_t kinds[] = {UPTIME_CREATED, UPTIME_FUNDED, UPTIME_DELETED};
	*event = (struct app_event){.kind = kinds[command->kind - UPTIME_CREATE],
		.subject = website,
		.values = {command->sender, GWEI_EVENT(amount)}};
	return reject;
}

static uint16_t change_validator(struct uptime_replica *replica, const struct command *command, struct app_event *event)
{
	const struct uptime_shared *shared = replica->shared;
	size_t registered = validator_cell(shared, command->sender, REGISTERED);
	size_t due = validator_cell(shared, command->sender, DUE);
	money amount = replica->cells.all[due];
	if (command->kind == UPTIME_REGISTER) {
		if (replica->cells.all[registered] != 0) {
			return UPTIME_EXISTS;
		}
		set(replica, registered, 1);
	} else {
		if (amount == 0) {
			return UPTIME_NOTHING;
		}
		set(replica, due, 0);
		add(replica, CLAIMED, amount);
	}
	*event = (struct app_event){.kind = command->kind == UPTIME_REGISTER ? UPTIME_REGISTERED : UPTIME_CLAIMED,
		.subject = command->sender,
		.values = {GWEI_EVENT(amount)}};
	return ITEMS_COUNTED;
}

/* Reuses the tick's result if another replica has executed it in the same state. */
static inline bool reuse_tick_result(struct uptime_replica *replica, const struct command *tick, struct effect *effect)
{
	const struct tick_result *tick_result = tick_result_of(replica->shared, tick);
	if (!is_result_of(tick_result, tick) || tick_result->cells != replica->holdings.digest ||
		!items_follow(&replica->items, tick->subject, tick_result->items)) {
		return false;
	}
	effect->reject = tick_result->reject;
	effect->result = tick_result->reject;
	return true;
}

static __attribute__((noinline)) void execute(
	struct uptime_replica *replica, const struct command *command, struct effect *effect, void *record)
{
	struct uptime_undo_record *undo = record;
	struct app_event *event = &replica->shared->events[0];
	replica->undoable = undo != NULL;
	if (undo != NULL) {
		undo->n_ticks = replica->n_ticks;
	}
	if (command->kind < UPTIME_TICKS) {
		effect->reject = tick(replica, command, effect, event);
	} else if (command->kind == UPTIME_TICKS) {
		effect->reject = ticks(replica, command, effect);
	} else {
		effect->reject = command->kind < UPTIME_REGISTER ? change_website(replica, command, event)
														 : change_validator(replica, command, event);
		effect->events = event;
		effect->n_events = effect->reject == ITEMS_COUNTED;
	}
	effect->result = effect->reject;
	if (undo != NULL || replica->holdings.changes->n > 0) {
		holdings_keep(&replica->holdings, undo == NULL ? NULL : &undo->holdings);
	}
}

void uptime_execute(
	void *state, const struct command *command, struct log_place place, struct effect *effect, void *record)
{
	struct uptime_replica *replica = state;
	bool alone = record == NULL && command->kind == UPTIME_TICK;
	if (alone && reuse_tick_result(replica, command, effect)) {
		return;
	}
	uint64_t before = items_digest(&replica->items);
	execute(replica, command, effect, record);
	if (alone && effect->detail == NULL && items_digest(&replica->items) != before) {
		struct tick_result *tick_result = tick_result_of(replica->shared, command);
		if (!is_result_of(tick_result, command)) {
			*tick_result = (struct tick_result){
				.subject = command->subject, .identity = command->identity, .known = true};
			memcpy(tick_result->said, command->argument.real, sizeof(tick_result->said));
		}
		tick_result->reject = effect->reject;
		tick_result->cells = replica->holdings.digest;
		tick_result->items = items_digest(&replica->items);
	}
}

/* The contributions to all items that the command closed, with the claimed latencies. */
uint32_t uptime_contributions(const struct command *command, const struct effect *effect, struct app_contribution *out)
{
	bool is_batch = command->kind == UPTIME_TICKS;
	uint32_t n = 0, n_effects = is_batch ? command->n_body : command->kind < UPTIME_TICKS;
	const struct effect *effects = is_batch ? effect->detail : effect;
	const struct command *commands = is_batch ? command->body : command;
	for (uint32_t i = 0; i < n_effects; i++) {
		const struct closing_view *closing = effects[i].detail;
		uint32_t n_more = items_contributions(&commands[i], &effects[i], out + n);
		for (uint32_t k = 0; k < n_more && closing != NULL; k++) {
			double us = closing->confidence[k] * 1000;
			out[n + k].latency_us = us >= 0 && us < 1e15 ? (int64_t)(us + .5) : -1;
		}
		n += n_more;
	}
	return n;
}

/* Restores the cells, then undoes the ticks in reverse order. */
void uptime_undo(void *state, const struct command *command, const void *record)
{
	struct uptime_replica *replica = state;
	const struct uptime_undo_record *undo = record;
	const struct command *said = command->kind == UPTIME_TICKS ? command->body : command;
	uint32_t n = command->kind == UPTIME_TICKS ? command->n_body : 1;
	holdings_undo(&replica->holdings, &undo->holdings);
	for (uint32_t i = n; replica->n_ticks > undo->n_ticks; i--) {
		assert(i > 0);
		items_undo(&replica->items, &said[i - 1], &replica->ticks[--replica->n_ticks]);
	}
}

uint64_t uptime_digest(const void *state)
{
	const struct uptime_replica *replica = state;
	return items_digest(&replica->items) + replica->holdings.digest;
}

bool uptime_registered(const struct uptime_replica *replica, uint32_t validator)
{
	return replica->cells.all[validator_cell(replica->shared, validator, REGISTERED)] != 0;
}

bool uptime_exists(const struct uptime_replica *replica, uint32_t website)
{
	return replica->cells.all[website_cell(website, OWNER)] != 0;
}

money uptime_balance(const struct uptime_replica *replica, uint32_t website)
{
	return replica->cells.all[website_cell(website, BALANCE)];
}

money uptime_earned(const struct uptime_replica *replica, uint32_t validator)
{
	return replica->cells.all[validator_cell(replica->shared, validator, EARNED)];
}

money uptime_due(const struct uptime_replica *replica, uint32_t validator)
{
	return replica->cells.all[validator_cell(replica->shared, validator, DUE)];
}

money uptime_claimed(const struct uptime_replica *replica)
{
	return replica->cells.all[CLAIMED];
}

money uptime_left_over(const struct uptime_replica *replica)
{
	return replica->cells.all[LEFT_OVER];
}

/* Conservation: paid in = paid out + held. */
static bool conserved(const void *settings, const void *state, char what[160])
{
	const struct uptime_replica *replica = state;
	const struct uptime_shared *shared = replica->shared;
	const money *cells = replica->cells.all;
	money held = cells[LEFT_OVER], paid_out = cells[PAID_BACK] + cells[CLAIMED];
	for (int64_t i = 0; i < shared->settings->websites; i++) {
		held += uptime_balance(replica, (uint32_t)i);
	}
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		held += cells[validator_cell(shared, i, DUE)];
	}
	if (cells[PAID_IN] == paid_out + held) {
		return true;
	}
	char texts[3][MONEY_DIGITS];
	money_print(cells[PAID_IN], texts[0]);
	money_print(paid_out, texts[1]);
	money_print(held, texts[2]);
	snprintf(what, 160, "%.40s units paid in, %.40s paid out, %.40s left", texts[0], texts[1], texts[2]);
	return false;
}

const struct app_check uptime_checks[] = {{"conservation", conserved}, {NULL, NULL}};
