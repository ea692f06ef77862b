/* The rules for the treasury's commands, with their reasons for rejection. A batch's parts are executed in order;
 * after a rejection the caller reverts all changes. */
#include "workloads/treasury.h"

#include "kpi_value.h"
#include "session_plan.h"

#include "sim/real.h"
#include "workloads/fees.h"
#include "workloads/rule_context.h"
#include "workloads/rule_calls.h"

struct cells treasury_cells(struct treasury *treasury, uint64_t kind, uint64_t number, size_t n)
{
	struct cells cells = {.name = (kind << 28 | number) << 32};
	holdings_reach(&treasury->holdings, &cells, n);
	return cells;
}

void treasury_set(struct treasury *treasury, const struct cells *cells, size_t i, money value)
{
	holdings_set(&treasury->holdings, cells, i, value);
}

const struct cells *treasury_epoch(struct treasury *treasury, uint64_t epoch)
{
	if (epoch >= treasury->n_epochs) {
		return NULL;
	}
	struct cells *cells = &treasury->per_epoch[epoch];
	if (cells->all == NULL) {
		*cells = treasury_cells(treasury, BLOCK_EPOCH, epoch, 0);
	}
	holdings_reach(&treasury->holdings, cells, (size_t)treasury->roll->n_places * treasury->n_trainings * EPOCH_CELLS);
	return cells;
}

static money cell_of(const struct cells *cells, size_t i)
{
	return cells->all[i];
}

/* Moves an amount from one cell to another; both hold at least 0. */
static enum treasury_reject move(
	struct treasury *treasury, const struct cells *from, size_t i, const struct cells *to, size_t k, money amount)
{
	money after = cell_of(to, k);
	if (amount < 0 || cell_of(from, i) < amount) {
		return TREASURY_NO_FUNDS;
	}
	if (!money_add(&after, amount)) {
		return TREASURY_OVERFLOW;
	}
	treasury_set(treasury, from, i, cell_of(from, i) - amount);
	treasury_set(treasury, to, k, after);
	return TREASURY_FINE;
}

static size_t account(const struct treasury *treasury, uint32_t who, enum treasury_account cell)
{
	return treasury_place(treasury, who) * ACCOUNT_CELLS + cell;
}

static size_t share(const struct treasury *treasury, uint32_t who, unsigned cell)
{
	return SESSION_CELLS + treasury_place(treasury, who) * SHARE_CELLS + cell;
}

static bool is_registered(const struct treasury *treasury, uint32_t who)
{
	return who < treasury->n && treasury_account(treasury, who)[ACCOUNT_REGISTERED] != 0;
}

bool treasury_counts(const struct treasury *treasury, uint32_t who)
{
	return is_registered(treasury, who) && treasury_account(treasury, who)[ACCOUNT_STAKE] >= treasury->settings->stake;
}

bool treasury_takes_part(const struct treasury *treasury, uint64_t session, uint32_t who)
{
	if (treasury->settings->population > 0) {
		return treasury_share(treasury, session, who)[COUNT_UP] > 0;
	}
	return session_has(treasury->settings, session, who);
}

bool treasury_has_record(const struct treasury *treasury, uint64_t session, uint64_t epoch, uint32_t who)
{
	const struct cells *cells = &treasury->per_epoch[epoch];
	if (treasury->settings->population > 0) {
		const size_t at = treasury_counts_at(treasury, 0, who) + COUNT_UP;
		return at < cells->n && cell_of(cells, at) > 0;
	}
	return session_has(treasury->settings, session, who);
}

/* The session with this number. NULL: there is none. */
static const struct cells *session_of(const struct treasury *treasury, uint64_t number)
{
	return number < (uint64_t)treasury->settings->sessions ? &treasury->sessions[number] : NULL;
}

/* Is the session created, with its shares not yet calculated? */
static bool is_open(const struct cells *session)
{
	return session != NULL && cell_of(session, SESSION_CREATED) != 0 && cell_of(session, SESSION_CALCULATED) == 0 &&
		cell_of(session, SESSION_WITHDRAWN) == 0;
}

static bool is_calculated(const struct cells *session)
{
	return session != NULL && cell_of(session, SESSION_CALCULATED) != 0 && cell_of(session, SESSION_WITHDRAWN) == 0;
}

static enum treasury_reject create(struct treasury *treasury, const struct cells *session)
{
	if (session == NULL) {
		return TREASURY_NO_SESSION;
	}
	if (cell_of(session, SESSION_CREATED) != 0) {
		return TREASURY_TWICE;
	}
	treasury_set(treasury, session, SESSION_CREATED, 1);
	return TREASURY_FINE;
}

static enum treasury_reject register_participant(struct treasury *treasury, uint32_t who)
{
	if (who >= treasury->n || !treasury_has_account(treasury, who)) {
		return TREASURY_STRANGER;
	}
	if (is_registered(treasury, who)) {
		return TREASURY_TWICE;
	}
	treasury_set(treasury, &treasury->accounts, account(treasury, who, ACCOUNT_REGISTERED), 1);
	treasury_set(treasury, &treasury->totals, TOTAL_REGISTERED, cell_of(&treasury->totals, TOTAL_REGISTERED) + 1);
	return TREASURY_FINE;
}

/* Adds a participant's counts of an epoch to the session, once. This is possible only after the end of the next epoch,
 * when all submissions of the epoch have been ordered. */
static enum treasury_reject record(
	struct treasury *treasury, const struct cells *session, uint64_t number, const struct treasury_part *part)
{
	if (!is_open(session) || !session_covers(treasury->settings, number, part->epoch)) {
		return TREASURY_NO_SESSION;
	}
	if (treasury->settings->population > 0) {
		register_participant(treasury, part->who); /* unless an earlier record has done so */
	}
	if (!is_registered(treasury, part->who) || !session_has(treasury->settings, number, part->who)) {
		return TREASURY_STRANGER;
	}
	if ((uint64_t)part->epoch + 2 > treasury->epochs.now) {
		return TREASURY_TOO_EARLY;
	}
	const struct cells *epoch = treasury_epoch(treasury, part->epoch);
	size_t at = treasury_counts_at(treasury, 0, part->who);
	size_t paid_at = treasury_counts_at(treasury, session_training(treasury->settings, number), part->who);
	money recorded = cell_of(epoch, at + EPOCH_RECORDED), bit = session_bit(treasury->settings, number);
	if ((recorded & bit) != 0) {
		return TREASURY_TWICE;
	}
	treasury_set(treasury, epoch, at + EPOCH_RECORDED, recorded | bit);
	for (unsigned i = 0; i < COUNTS; i++) {
		money sum = cell_of(session, share(treasury, part->who, i));
		if (!money_add(&sum, cell_of(epoch, (i == COUNT_UP ? at : paid_at) + i))) {
			return TREASURY_OVERFLOW;
		}
		if (sum != cell_of(session, share(treasury, part->who, i))) {
			treasury_set(treasury, session, share(treasury, part->who, i), sum);
		}
	}
	return TREASURY_FINE;
}

static double credit_in(const struct treasury *treasury, uint64_t session, uint32_t who)
{
	const uint64_t end = session_end(treasury->settings, session);
	money sum = 0;
	for (uint64_t epoch = session_begin(treasury->settings, session);
		 epoch < end && epoch * treasury->n < treasury->credits.n; epoch++) {
		sum += cell_of(&treasury->credits, epoch * treasury->n + who);
	}
	return (double)sum / CREDIT_UNITS;
}

/* Divides by a strategy with a memory. Its memories are numbered, so that undoing the cell with the number undoes them. */
static bool divide_in_context(
	struct treasury *treasury, uint64_t session, const struct merit *merits, uint32_t n, bool *flagged, money *amounts)
{
	const struct app_start *given = treasury->given;
	const size_t n_before = (size_t)cell_of(&treasury->recall, RECALL_DIVISIONS);
	struct arena scratch = {0};
	struct rule_context context = {.item = session,
		.seed = given->seed,
		.time_s = (double)treasury->epochs.now * sim_time_to_s(treasury->settings->epoch_ns),
		.stakes = {given->stakes.numbers, treasury->settings->population > 0 ? 0 : (uint32_t)given->stakes.n,
			treasury->n},
		.memory = treasury->memories[n_before],
		.memory_after = treasury->memories[n_before],
		.room = &(struct script_memory_room){.arena = &scratch}};
	assert(n_before < (size_t)treasury->settings->sessions);
	bool good = rewards_divide(treasury->strategy, treasury->settings,
		cell_of(&treasury->sessions[session], SESSION_POOL), merits, n, flagged, amounts, &context);
	treasury->memories[n_before + 1] = script_memory_copy(&context.memory_after, treasury->arena);
	treasury_set(treasury, &treasury->recall, RECALL_DIVISIONS, (money)n_before + 1);
	treasury_set(treasury, &treasury->recall, RECALL_DIGEST, script_memory_digest(&context.memory_after));
	arena_finish(&scratch);
	return good;
}

/* Divides the pool among the participants for which treasury_counts. */
static enum treasury_reject pay_out(
	struct treasury *treasury, const struct cells *session, uint64_t number, struct arena *scratch)
{
	uint32_t n = 0, *who = arena_array(scratch, uint32_t, treasury->roll->n_known);
	struct merit *merits = arena_array(scratch, struct merit, treasury->roll->n_known);
	bool *flagged = arena_array(scratch, bool, treasury->roll->n_known);
	money *amounts = arena_array(scratch, money, treasury->roll->n_known);
	for (uint32_t k = 0; k < treasury->roll->n_known; k++) {
		const uint32_t i = treasury_known(treasury, k);
		if (treasury_counts(treasury, i) && treasury_takes_part(treasury, number, i)) {
			struct contribution contribution = treasury_contribution(treasury, number, i);
			who[n] = i;
			merits[n] = contribution_merit(&contribution, (enum consistency)treasury->settings->consistency);
			merits[n].who = i;
			if (merits[n].score > 0 || treasury->strategy->uses_context) { /* otherwise the shares are equal */
				note_reward_call(treasury->given->outside);
			}
			merits[n++].credit = credit_in(treasury, number, i);
		}
	}
	bool divided = treasury->strategy->uses_context
		? divide_in_context(treasury, number, merits, n, flagged, amounts)
		: rewards_divide(treasury->strategy, treasury->settings, cell_of(session, SESSION_POOL), merits, n, flagged,
			  amounts, NULL);
	if (!divided) {
		return TREASURY_OVERFLOW;
	}
	enum treasury_reject reject = TREASURY_FINE;
	for (uint32_t i = 0; i < n && reject == TREASURY_FINE; i++) {
		treasury_set(treasury, session, share(treasury, who[i], SHARE_FLAGGED), flagged[i]);
		treasury_set(treasury, session, share(treasury, who[i], SHARE_AMOUNT), amounts[i]);
		/* If a strategy gives out more than the pool, this move is refused. */
		reject = move(treasury, session, SESSION_POOL, session, share(treasury, who[i], SHARE_OWED), amounts[i]);
	}
	return reject;
}

static enum treasury_reject calculate(struct treasury *treasury, const struct cells *session, uint64_t number)
{
	if (!is_open(session)) {
		return TREASURY_NO_SESSION;
	}
	struct arena scratch = {0};
	enum treasury_reject reject = pay_out(treasury, session, number, &scratch);
	arena_finish(&scratch);
	treasury_set(treasury, session, SESSION_CALCULATED, (money)treasury->epochs.now + 1);
	return reject;
}

static enum treasury_reject claim(struct treasury *treasury, uint32_t who, uint64_t number)
{
	const struct cells *session = session_of(treasury, number);
	if (!is_calculated(session)) {
		return TREASURY_NO_SESSION;
	}
	if (!is_registered(treasury, who)) {
		return TREASURY_STRANGER;
	}
	if (cell_of(session, share(treasury, who, SHARE_CLAIMED)) != 0) {
		return TREASURY_TWICE;
	}
	treasury_set(treasury, session, share(treasury, who, SHARE_CLAIMED), 1);
	return move(treasury, session, share(treasury, who, SHARE_OWED), &treasury->accounts,
		account(treasury, who, ACCOUNT_BALANCE), cell_of(session, share(treasury, who, SHARE_OWED)));
}

/* Moves a part of the stake of a participant flagged in this session to the operator, once. */
static enum treasury_reject slash(struct treasury *treasury, const struct cells *session, uint32_t who)
{
	if (!is_calculated(session)) {
		return TREASURY_NO_SESSION;
	}
	if (!is_registered(treasury, who)) {
		return TREASURY_STRANGER;
	}
	if (cell_of(session, share(treasury, who, SHARE_FLAGGED)) == 0) {
		return TREASURY_INNOCENT;
	}
	if (cell_of(session, share(treasury, who, SHARE_SLASHED)) != 0) {
		return TREASURY_TWICE;
	}
	money part;
	money millionths = (money)(treasury->settings->slash * 1e6 + .5);
	if (!money_share(treasury_account(treasury, who)[ACCOUNT_STAKE], millionths, MILLION, &part)) {
		return TREASURY_OVERFLOW;
	}
	treasury_set(treasury, session, share(treasury, who, SHARE_SLASHED), 1);
	return move(treasury, &treasury->accounts, account(treasury, who, ACCOUNT_STAKE), &treasury->accounts,
		account(treasury, treasury->n, ACCOUNT_BALANCE), part);
}

/* Returns unclaimed shares and the remainder of the division to the operator; from a session without a calculation, the
 * whole pool. */
static enum treasury_reject withdraw(struct treasury *treasury, const struct cells *session, uint64_t number)
{
	if (session == NULL || cell_of(session, SESSION_CREATED) == 0 || cell_of(session, SESSION_WITHDRAWN) != 0) {
		return TREASURY_NO_SESSION;
	}
	money calculated = cell_of(session, SESSION_CALCULATED);
	money from = calculated != 0 ? calculated - 1 : (money)session_end(treasury->settings, number);
	if ((money)treasury->epochs.now < from + treasury->settings->claim_epochs) {
		return TREASURY_TOO_EARLY;
	}
	size_t to = account(treasury, treasury->n, ACCOUNT_BALANCE);
	enum treasury_reject reject = move(
		treasury, session, SESSION_POOL, &treasury->accounts, to, cell_of(session, SESSION_POOL));
	for (uint32_t k = 0; k < treasury->roll->n_known && reject == TREASURY_FINE; k++) {
		const uint32_t i = treasury_known(treasury, k);
		size_t owed = share(treasury, i, SHARE_OWED);
		if (cell_of(session, owed) != 0) {
			reject = move(treasury, session, owed, &treasury->accounts, to, cell_of(session, owed));
		}
	}
	treasury_set(treasury, session, SESSION_WITHDRAWN, 1);
	return reject;
}

static enum treasury_reject set_paused(struct treasury *treasury, bool paused)
{
	if ((cell_of(&treasury->totals, TOTAL_PAUSED) != 0) == paused) {
		return TREASURY_TWICE;
	}
	treasury_set(treasury, &treasury->totals, TOTAL_PAUSED, paused);
	return TREASURY_FINE;
}

/* Executes one part of a batched command. */
static enum treasury_reject apply_part(
	struct treasury *treasury, const struct command *command, const struct treasury_part *part)
{
	const struct cells *session = session_of(treasury, command->subject);
	uint32_t who = command->identity;
	switch (command->kind) {
	case TREASURY_REGISTER:
		return register_participant(treasury, part->who);
	case TREASURY_RECORD:
		return record(treasury, session, command->subject, part);
	case TREASURY_CLAIM:
		return claim(treasury, who, part->who);
	case TREASURY_SLASH:
		return slash(treasury, session, part->who);
	case TREASURY_POOL:
		return !is_open(session) ? TREASURY_NO_SESSION
								 : move(treasury, &treasury->accounts, account(treasury, who, ACCOUNT_BALANCE), session,
									   SESSION_POOL, part->amount);
	case TREASURY_STAKE:
		return move(treasury, &treasury->accounts, account(treasury, who, ACCOUNT_BALANCE), &treasury->accounts,
			account(treasury, who, ACCOUNT_STAKE), part->amount);
	default:
		return TREASURY_REVERTED;
	}
}

static enum treasury_reject apply_whole(struct treasury *treasury, const struct command *command)
{
	const struct cells *session = session_of(treasury, command->subject);
	switch (command->kind) {
	case TREASURY_CREATE:
		return create(treasury, session);
	case TREASURY_CALCULATE:
		return calculate(treasury, session, command->subject);
	case TREASURY_WITHDRAW:
		return withdraw(treasury, session, command->subject);
	case TREASURY_PAUSE:
	case TREASURY_RESUME:
		return set_paused(treasury, command->kind == TREASURY_PAUSE);
	default:
		return TREASURY_REVERTED;
	}
}

/* Properties of each kind of command. Its gas has a part for the command, and one for each part of the batch. */
static const struct {
	uint32_t gas, gas_each;
	bool anyone; /* every account may submit it, not only the operator's */
	bool whole;  /* has no parts */
	bool paused; /* is allowed while the treasury is paused */
} kinds[TREASURY_COMMANDS] = {
	[TREASURY_CREATE] = {.gas = 100000, .whole = true},
	[TREASURY_REGISTER] = {.gas = 44400, .gas_each = 35600},
	[TREASURY_RECORD] = {.gas = 27800, .gas_each = 22200},
	[TREASURY_POOL] = {.gas = 100000},
	[TREASURY_CALCULATE] = {.gas_each = 30000, .whole = true},
	[TREASURY_CLAIM] = {.gas_each = 50000, .anyone = true},
	[TREASURY_STAKE] = {.gas = 50000, .anyone = true},
	[TREASURY_SLASH] = {.gas_each = 50000},
	[TREASURY_PAUSE] = {.gas = 30000, .whole = true, .paused = true},
	[TREASURY_RESUME] = {.gas = 30000, .whole = true, .paused = true},
	[TREASURY_WITHDRAW] = {.gas = 50000, .whole = true, .paused = true},
};

money treasury_gas(const struct treasury *treasury, const struct command *command)
{
	/* Shares are calculated for all registered participants. */
	money n = command->kind == TREASURY_CALCULATE ? treasury->totals.all[TOTAL_REGISTERED] : command->n_body;
	return kinds[command->kind].gas + n * kinds[command->kind].gas_each;
}

double treasury_session_income(const struct treasury *treasury, uint64_t session, uint32_t who)
{
	const struct treasury_settings *settings = treasury->settings;
	const money *own = treasury_share(treasury, session, who);
	if (cell_of(&treasury->sessions[session], SESSION_CALCULATED) == 0) {
		return real_nan();
	}
	double fee = own[SHARE_AMOUNT] > 0 ? kinds[TREASURY_CLAIM].gas_each * ether(treasury->gas_price) : 0;
	double lost = own[SHARE_FLAGGED] != 0 ? settings->slash * ether(settings->stake) : 0;
	return ether(own[SHARE_AMOUNT]) - fee - lost;
}

/* The expenses of an account. */
struct expenses {
	money spent, funds; /* funds: the least that pays for all these transactions */
	money price;
	double margin;
	struct treasury_needs *needs;
	bool overflow;
};

/* `times` equal transactions with n parts each. The sender must hold what it offers for gas, and then the amount. */
static void spend(struct expenses *expenses, enum treasury_command kind, money n, money times, money amount)
{
	money gas = kinds[kind].gas + n * kinds[kind].gas_each, all = 0, offered = 0, last = 0;
	if (times <= 0) {
		return;
	}
	if (gas > expenses->needs->gas) {
		expenses->needs->gas = gas;
		expenses->needs->largest = app_treasury.commands[kind].name;
	}
	expenses->overflow = expenses->overflow || !money_times(gas * times, expenses->price, &all) ||
		!money_times((money)((double)gas * expenses->margin), expenses->price, &offered) ||
		!money_add(&expenses->spent, all) || !money_add(&expenses->spent, amount);
	if (expenses->overflow) {
		return;
	}
	last = expenses->spent - amount - all / times + offered;
	last = last > expenses->spent ? last : expenses->spent;
	expenses->funds = last > expenses->funds ? last : expenses->funds;
}

/* The same for n participants, `batch` at a time. */
static void spend_on_all(struct expenses *expenses, enum treasury_command kind, money n, money batch, money times)
{
	spend(expenses, kind, batch, n / batch * times, 0);
	spend(expenses, kind, n % batch, n % batch > 0 ? times : 0, 0);
}

/* The operator's transactions for one session, after the registration. */
static void spend_on_session(struct expenses *expenses, money n, money batch, money epochs, money pool)
{
	spend(expenses, TREASURY_CREATE, 0, 1, 0);
	spend_on_all(expenses, TREASURY_RECORD, n, batch, epochs);
	spend(expenses, TREASURY_POOL, 1, 1, pool);
	spend(expenses, TREASURY_CALCULATE, n, 1, 0);
}

money treasury_session_gas(int64_t participants, int64_t epochs, int64_t batch)
{
	struct treasury_needs needs = {0};
	struct expenses all = {.price = 1, .margin = 1, .needs = &needs};
	money together = batch > 0 ? batch : participants + 1;
	spend_on_all(&all, TREASURY_REGISTER, participants, together, 1);
	spend_on_session(&all, participants, together, epochs, 0);
	spend(&all, TREASURY_CLAIM, 1, participants, 0);
	return all.spent;
}

bool treasury_needs(const struct treasury_settings *settings, const struct submit_settings *submit,
	const struct cost_settings *costs, uint32_t n, struct treasury_needs *needs)
{
	*needs = (struct treasury_needs){0};
	struct expenses operator= {.price = costs->gas_price, .margin = submit->gas_margin, .needs = needs};
	struct expenses validator = operator;
	money batch = submit->batch < n ? submit->batch : n;
	spend_on_all(&operator, TREASURY_REGISTER, n, batch, settings->population == 0);
	for (int64_t i = 0; i < settings->sessions; i++) {
		spend_on_session(
			&operator, n, batch, (money)session_length(settings, (uint64_t)i), session_pool(settings, (uint64_t)i));
	}
	spend(&validator, TREASURY_STAKE, 1, settings->stake > 0, settings->stake);
	money claims = settings->claims < settings->sessions ? settings->claims : settings->sessions;
	spend(&validator, TREASURY_CLAIM, claims, 1, 0); /* later claims are paid from earlier rewards, perhaps */
	needs->funds = operator.funds> validator.funds ? operator.funds : validator.funds;
	return !operator.overflow && !validator.overflow;
}

bool treasury_allows(const struct treasury *treasury, enum treasury_command kind)
{
	return cell_of(&treasury->totals, TOTAL_PAUSED) == 0 || kinds[kind].paused;
}

enum treasury_reject treasury_apply(struct treasury *treasury, const struct command *command)
{
	if (!kinds[command->kind].anyone && command->identity != treasury->n) {
		return TREASURY_NOT_OPERATOR;
	}
	if (!treasury_allows(treasury, (enum treasury_command)command->kind)) {
		return TREASURY_PAUSED;
	}
	if (kinds[command->kind].whole) {
		return apply_whole(treasury, command);
	}
	const struct treasury_part *parts = command->body;
	for (uint32_t i = 0; i < command->n_body; i++) {
		enum treasury_reject reject = apply_part(treasury, command, &parts[i]);
		if (reject != TREASURY_FINE) {
			return command->n_body == 1 ? reject : TREASURY_REVERTED;
		}
	}
	return TREASURY_FINE;
}
