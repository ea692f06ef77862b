/* The treasury on one replica: each rule at its edges, what it costs, and that all of it can be taken back. */
#include "settings.h"

#include "sim/random.h"
#include "workloads/fees.h"
#include "workloads/treasury.h"
#include "add_plugins.h"
#include "workloads/builtin.h"

ADD_PLUGINS(reward_registry, builtin_rewards);

#define N 5 /* validators; the operator's account is the last */

struct office {
	struct arena arena;
	struct treasury_settings settings;
	struct cost_settings costs;
	struct plugin_value strategy;
	void *shared;
	struct treasury *treasury;
};

static void open_office_for(struct office *office, struct number_list trainings)
{
	*office = (struct office){
		.settings = {.pool = MONEY_ETHER / 10,
			.plan = {.trainings = trainings},
			.funds = MONEY_ETHER,
			.sessions = 2,
			.epochs = 3,
			.claim_epochs = 4,
			.epoch_ns = SIM_SECOND,
			.work_ns = 60 * SIM_SECOND,
			.outlier_limit = 3,
			.slash = .25},
		.costs = {.gas_price = 20 * MONEY_GWEI},
	};
	office->strategy = (struct plugin_value){plugin_named(&reward_registry, "proportional"), &office->settings};
	office->shared = arena_alloc(&office->arena, app_treasury.shared_size);
	office->treasury = arena_alloc(&office->arena, app_treasury.replica_size);
	const struct app_start start = {.app = &app_treasury,
		.rewards = &office->strategy,
		.costs = &office->costs,
		.n_validators = N,
		.n_participants = N,
		.arena = &office->arena};
	app_treasury.start(&office->settings, office->shared, &start);
	app_treasury.begin(office->shared, office->treasury, &office->arena);
}

static void open_office(struct office *office)
{
	open_office_for(office, (struct number_list){0});
}

static enum treasury_reject run(const struct office *office, const struct command *command)
{
	struct effect effect = {0};
	char what[160];
	app_treasury.execute(office->treasury, command, (struct log_place){1, 0}, &effect, NULL);
	assert_true(app_treasury.checks[0].holds(&office->settings, office->treasury, what));
	return (enum treasury_reject)effect.reject;
}

/* With the right nonce, and as much gas as it takes. */
static enum treasury_reject ask(const struct office *office, uint32_t who, enum treasury_command kind, uint64_t session,
	const struct treasury_part *parts, uint32_t n)
{
	struct command command = {.identity = who, .kind = (uint16_t)kind, .subject = session, .body = parts, .n_body = n};
	command.argument.integer[0] = (int64_t)treasury_gas(office->treasury, &command);
	command.argument.integer[1] = (int64_t)treasury_account(office->treasury, who)[ACCOUNT_NONCE];
	return run(office, &command);
}

static enum treasury_reject ask_one(
	const struct office *office, uint32_t who, enum treasury_command kind, uint64_t session, struct treasury_part part)
{
	return ask(office, who, kind, session, &part, 1);
}

static enum treasury_reject order(const struct office *office, enum treasury_command kind, uint64_t session)
{
	return ask(office, N, kind, session, NULL, 0);
}

/* All say that it has come. */
static void tick(const struct office *office, uint64_t epoch)
{
	for (uint32_t i = 0; i < N; i++) {
		const struct command command = {
			.sender = i, .identity = i, .kind = TREASURY_TICK, .argument = {.integer = {(int64_t)epoch}}};
		assert_int_equal(run(office, &command), TREASURY_FINE);
		assert_int_equal(run(office, &command), TREASURY_STALE);
	}
}

static void register_all(const struct office *office)
{
	struct treasury_part parts[N];
	for (uint32_t i = 0; i < N; i++) {
		parts[i] = (struct treasury_part){.who = i};
	}
	assert_int_equal(ask(office, N, TREASURY_REGISTER, 0, parts, N), TREASURY_FINE);
}

TEST(test_session)
{
	SCOPED(office, office);
	open_office(&office);
	const struct treasury_part pool = {.amount = MONEY_ETHER / 10};
	assert_int_equal(ask_one(&office, N, TREASURY_POOL, 0, pool), TREASURY_NO_SESSION);
	assert_int_equal(order(&office, TREASURY_CREATE, 2), TREASURY_NO_SESSION);
	assert_int_equal(ask(&office, 0, TREASURY_CREATE, 0, NULL, 0), TREASURY_NOT_OPERATOR);
	assert_int_equal(order(&office, TREASURY_CREATE, 0), TREASURY_FINE);
	assert_int_equal(order(&office, TREASURY_CREATE, 0), TREASURY_TWICE);
	register_all(&office);
	assert_int_equal(ask_one(&office, N, TREASURY_REGISTER, 0, (struct treasury_part){.who = 0}), TREASURY_TWICE);
	assert_int_equal(ask_one(&office, N, TREASURY_REGISTER, 0, (struct treasury_part){.who = N}), TREASURY_STRANGER);
	/* Epoch 0 may be recorded once 1 is over as well, and once. */
	const struct treasury_part first = {.who = 1, .epoch = 0};
	tick(&office, 1);
	assert_int_equal(ask_one(&office, N, TREASURY_RECORD, 0, first), TREASURY_TOO_EARLY);
	tick(&office, 2);
	assert_int_equal(ask_one(&office, N, TREASURY_RECORD, 1, first), TREASURY_NO_SESSION);
	assert_int_equal(ask_one(&office, N, TREASURY_RECORD, 0, first), TREASURY_FINE);
	assert_int_equal(ask_one(&office, N, TREASURY_RECORD, 0, first), TREASURY_TWICE);
	/* One that is refused takes the batch with it. */
	const struct treasury_part both[2] = {{.who = 2, .epoch = 0}, first};
	assert_int_equal(ask(&office, N, TREASURY_RECORD, 0, both, 2), TREASURY_REVERTED);
	assert_int_equal(ask(&office, N, TREASURY_RECORD, 0, both, 1), TREASURY_FINE);
	assert_int_equal(ask(&office, N, TREASURY_RECORD, 0, NULL, 0), TREASURY_FINE); /* of nobody */
	/* More than it has; all that it has is left for its gas. */
	assert_int_equal(
		ask_one(&office, N, TREASURY_POOL, 0, (struct treasury_part){.amount = 2 * MONEY_ETHER}), TREASURY_NO_FUNDS);
	assert_int_equal(ask_one(&office, N, TREASURY_POOL, 0, (struct treasury_part){.amount = -1}), TREASURY_NO_FUNDS);
	assert_int_equal(ask_one(&office, N, TREASURY_POOL, 0, pool), TREASURY_FINE);
	const struct treasury_part claim = {.who = 0};
	assert_int_equal(ask_one(&office, 1, TREASURY_CLAIM, 0, claim), TREASURY_NO_SESSION);
	assert_int_equal(order(&office, TREASURY_CALCULATE, 0), TREASURY_FINE);
	assert_int_equal(order(&office, TREASURY_CALCULATE, 0), TREASURY_NO_SESSION);
	money before = treasury_account(office.treasury, 1)[ACCOUNT_BALANCE];
	assert_int_equal(ask_one(&office, 1, TREASURY_CLAIM, 0, claim), TREASURY_FINE);
	money paid = treasury_account(office.treasury, 1)[ACCOUNT_BALANCE] - before + 50000 * office.costs.gas_price;
	assert_true(paid == MONEY_ETHER / 20); /* half: two of them were recorded, and alike */
	assert_int_equal(ask_one(&office, 1, TREASURY_CLAIM, 0, claim), TREASURY_TWICE);
	const struct treasury_part twice[2] = {{.who = 0}, {.who = 0}};
	assert_int_equal(ask(&office, 2, TREASURY_CLAIM, 0, twice, 2), TREASURY_REVERTED); /* in one batch neither */
	/* What nobody has claimed by the fourth epoch after the calculation is the operator's again. */
	for (uint64_t epoch = 3; epoch <= 5; epoch++) {
		tick(&office, epoch);
	}
	assert_int_equal(order(&office, TREASURY_WITHDRAW, 0), TREASURY_TOO_EARLY);
	tick(&office, 6);
	assert_int_equal(order(&office, TREASURY_WITHDRAW, 0), TREASURY_FINE);
	assert_int_equal(order(&office, TREASURY_WITHDRAW, 0), TREASURY_NO_SESSION);
	assert_int_equal(ask_one(&office, 2, TREASURY_CLAIM, 0, claim), TREASURY_NO_SESSION);
}

TEST(test_gas)
{
	SCOPED(office, office);
	open_office(&office);
	struct command command = {.identity = N, .kind = TREASURY_CREATE, .argument = {.integer = {100000, -1}}};
	const money *operator= treasury_account(office.treasury, N);
	assert_int_equal(run(&office, &command), TREASURY_NONCE);
	assert_true(operator[ACCOUNT_BALANCE] == MONEY_ETHER && operator[ACCOUNT_NONCE] == 0);
	/* It must be able to pay for what it offers, though it may take less. */
	command.argument.integer[1] = 0;
	command.argument.integer[0] = 50000000 + 1; /* 10^18 / (20 * 10^9) */
	assert_int_equal(run(&office, &command), TREASURY_INSUFFICIENT_FUNDS);
	command.argument.integer[0] = INT64_MAX;
	assert_int_equal(run(&office, &command), TREASURY_INSUFFICIENT_FUNDS);
	command.argument.integer[0] = -1;
	assert_int_equal(run(&office, &command), TREASURY_INSUFFICIENT_FUNDS);
	/* A unit too little is paid for, and nothing is done. */
	command.argument.integer[0] = 99999;
	assert_int_equal(run(&office, &command), TREASURY_OUT_OF_GAS);
	assert_true(operator[ACCOUNT_BALANCE] == MONEY_ETHER - 99999 * office.costs.gas_price);
	command.argument.integer[0] = 50000000 - 99999; /* all that it has */
	command.argument.integer[1] = 1;
	assert_int_equal(run(&office, &command), TREASURY_FINE);
	assert_true(operator[ACCOUNT_BALANCE] == MONEY_ETHER - 199999 * office.costs.gas_price);
	assert_true(office.treasury->totals.all[TOTAL_GAS] == 199999);
}

/* Transactions that arrive in the order 3, 1, 2, 0 are executed in the order of their nonces, with the last one. */
TEST(test_overtaken)
{
	SCOPED(office, office);
	open_office(&office);
	static const int64_t nonces[] = {3, 1, 2, 0};
	static const enum treasury_command kinds[] = {TREASURY_PAUSE, TREASURY_RESUME, TREASURY_CREATE, TREASURY_PAUSE};
	for (uint32_t round = 0; round < 2; round++) { /* the second after an undo */
		char undo[4][256];
		struct effect effects[4] = {0};
		struct command commands[4];
		uint64_t before = app_treasury.digest(office.treasury);
		assert_true(app_treasury.undo_size <= sizeof(undo[0]));
		for (uint32_t i = 0; i < 4; i++) {
			commands[i] = (struct command){
				.number = i, .identity = N, .kind = kinds[i], .argument = {.integer = {100000, nonces[i]}}};
			app_treasury.execute(office.treasury, &commands[i], (struct log_place){1, 0}, &effects[i], undo[i]);
			assert_true(effects[i].waits == (i < 3));
		}
		static const uint32_t order_of[] = {1, 2, 0};
		const struct late_effect *late = effects[3].late;
		for (uint32_t i = 0; i < 3; i++, late = late->next) {
			assert_non_null(late);
			assert_int_equal(late->number, order_of[i]);
			assert_int_equal(late->effect.reject, TREASURY_FINE);
		}
		assert_null(late);
		assert_true(treasury_account(office.treasury, N)[ACCOUNT_NONCE] == 4);
		for (uint32_t i = 4; i-- > 0 && round == 0;) {
			app_treasury.undo(office.treasury, &commands[i], undo[i]);
		}
		assert_true(round > 0 || app_treasury.digest(office.treasury) == before);
	}
}

/* If an account cannot pay for a transaction, those that wait for it are refused. */
TEST(test_overtaken_without_funds)
{
	SCOPED(office, office);
	open_office(&office);
	struct command later = {.number = 1, .identity = 0, .kind = TREASURY_STAKE, .argument = {.integer = {50000, 1}}};
	struct command first = {.identity = 0, .kind = TREASURY_STAKE, .argument = {.integer = {INT64_MAX, 0}}};
	struct effect effects[2] = {0};
	app_treasury.execute(office.treasury, &later, (struct log_place){1, 0}, &effects[0], NULL);
	app_treasury.execute(office.treasury, &first, (struct log_place){1, 0}, &effects[1], NULL);
	assert_int_equal(effects[1].reject, TREASURY_INSUFFICIENT_FUNDS);
	assert_non_null(effects[1].late);
	assert_int_equal(effects[1].late->effect.reject, TREASURY_NONCE);
	assert_null(office.treasury->waiting);
}

TEST(test_paused)
{
	SCOPED(office, office);
	open_office(&office);
	assert_int_equal(order(&office, TREASURY_RESUME, 0), TREASURY_TWICE);
	assert_int_equal(order(&office, TREASURY_PAUSE, 0), TREASURY_FINE);
	assert_int_equal(order(&office, TREASURY_PAUSE, 0), TREASURY_TWICE);
	assert_int_equal(order(&office, TREASURY_CREATE, 0), TREASURY_PAUSED);
	assert_int_equal(ask_one(&office, 0, TREASURY_STAKE, 0, (struct treasury_part){.amount = 1}), TREASURY_PAUSED);
	assert_int_equal(order(&office, TREASURY_RESUME, 0), TREASURY_FINE);
	assert_int_equal(order(&office, TREASURY_CREATE, 0), TREASURY_FINE);
}

/* Who is far from the others loses a quarter of its stake, once; who is not can't lose any. */
TEST(test_slashing)
{
	SCOPED(office, office);
	open_office(&office);
	office.settings.outliers = OUTLIERS_MAD;
	office.settings.exclude = true;
	const struct treasury_part stake = {.amount = 1001};
	register_all(&office);
	assert_int_equal(order(&office, TREASURY_CREATE, 0), TREASURY_FINE);
	tick(&office, 1);
	tick(&office, 2);
	for (uint32_t i = 0; i < N; i++) {
		assert_int_equal(ask_one(&office, i, TREASURY_STAKE, 0, stake), TREASURY_FINE);
		if (i > 0) { /* the first has nothing recorded */
			assert_int_equal(ask_one(&office, N, TREASURY_RECORD, 0, (struct treasury_part){.who = i}), TREASURY_FINE);
		}
	}
	assert_int_equal(order(&office, TREASURY_CALCULATE, 0), TREASURY_FINE);
	assert_int_equal(ask_one(&office, N, TREASURY_SLASH, 0, (struct treasury_part){.who = 1}), TREASURY_INNOCENT);
	assert_int_equal(ask_one(&office, N, TREASURY_SLASH, 0, (struct treasury_part){.who = 0}), TREASURY_FINE);
	assert_true(treasury_account(office.treasury, 0)[ACCOUNT_STAKE] == 751);
	assert_int_equal(ask_one(&office, N, TREASURY_SLASH, 0, (struct treasury_part){.who = 0}), TREASURY_TWICE);
}

/* Any command at all: mostly with the right nonce, or nothing would come of them. */
static struct command any_command(const struct office *office, struct random_stream *stream, struct arena *arena)
{
	uint32_t who = random_below(stream, 3) > 0 ? N : (uint32_t)random_below(stream, N + 2);
	uint32_t n = (uint32_t)random_below(stream, 4);
	struct treasury_part *parts = arena_array(arena, struct treasury_part, n);
	for (uint32_t i = 0; i < n; i++) {
		parts[i] = (struct treasury_part){(uint32_t)random_below(stream, N + 1), (uint32_t)random_below(stream, 7),
			(money)random_below(stream, 1000) * MONEY_GWEI << random_below(stream, 22)};
	}
	struct command command = {.identity = who,
		.sender = (uint32_t)random_below(stream, N),
		.body = parts,
		.n_body = n,
		.kind = (uint16_t)random_below(stream, TREASURY_COMMANDS),
		.subject = random_below(stream, 3)};
	command.argument.integer[0] = command.kind == TREASURY_TICK
		? (int64_t)(office->treasury->epochs.now + random_below(stream, 3))
		: random_below(stream, 50) == 0 ? INT64_MAX
										: (int64_t)random_below(stream, 400000);
	command.argument.integer[1] = who > N || random_below(stream, 20) == 0
		? (int64_t)random_below(stream, 5)
		: (int64_t)treasury_account(office->treasury, who)[ACCOUNT_NONCE];
	return command;
}

#define N_COMMANDS 10000

/* Session 1 begins in the middle of session 0, and validators 3 and 4 take part in both. */
static void overlap(struct office *office)
{
	static const double begins[] = {0, 1};
	static const uint32_t first[] = {0, 1, 2, 3, 4}, second[] = {3, 4};
	static const struct node_list groups[] = {{.n = 5, .nodes = first}, {.n = 2, .nodes = second}};
	office->settings.plan.begins = (struct number_list){2, begins};
	office->settings.plan.members = (struct node_groups){2, groups};
}

/* An epoch counts in each session that covers it, for those that take part. */
TEST(test_overlapping_sessions)
{
	SCOPED(office, office);
	open_office(&office);
	overlap(&office);
	register_all(&office);
	for (uint64_t i = 0; i < 2; i++) {
		assert_int_equal(order(&office, TREASURY_CREATE, i), TREASURY_FINE);
	}
	for (uint64_t i = 1; i < 6; i++) {
		tick(&office, i);
	}
	const struct {
		uint64_t session;
		uint32_t who, epoch;
		enum treasury_reject reject;
	} records[] = {{0, 3, 1, TREASURY_FINE}, {1, 3, 1, TREASURY_FINE}, {1, 3, 1, TREASURY_TWICE},
		{0, 3, 1, TREASURY_TWICE}, {1, 0, 1, TREASURY_STRANGER}, {0, 0, 1, TREASURY_FINE},
		{1, 3, 0, TREASURY_NO_SESSION}, {0, 3, 3, TREASURY_NO_SESSION}, {1, 3, 3, TREASURY_FINE}};
	for (size_t i = 0; i < sizeof(records) / sizeof(records[0]); i++) {
		const struct treasury_part part = {.who = records[i].who, .epoch = records[i].epoch};
		assert_int_equal(ask_one(&office, N, TREASURY_RECORD, records[i].session, part), records[i].reject);
	}
	for (uint64_t i = 0; i < 2; i++) {
		assert_int_equal(ask_one(&office, N, TREASURY_POOL, i, (struct treasury_part){.amount = 1000 * (money)(i + 1)}),
			TREASURY_FINE);
		assert_int_equal(order(&office, TREASURY_CALCULATE, i), TREASURY_FINE);
	}
	assert_true(treasury_share(office.treasury, 1, 0)[SHARE_AMOUNT] == 0);
	assert_true(treasury_share(office.treasury, 1, 3)[SHARE_AMOUNT] == 2000);
	const struct treasury_part both[] = {{.who = 0}, {.who = 1}};
	assert_int_equal(ask(&office, 3, TREASURY_CLAIM, 0, both, 2), TREASURY_FINE);
	assert_int_equal(ask(&office, 3, TREASURY_CLAIM, 0, both, 2), TREASURY_REVERTED);
}

static void take_back(bool overlapping)
{
	SCOPED(office, office);
	open_office(&office);
	if (overlapping) {
		overlap(&office);
	}
	office.treasury->gas_price = MONEY_GWEI;
	struct random_stream stream = random_stream_make(5, RANDOM_ITEM, 0);
	struct command *asked = arena_array(&office.arena, struct command, N_COMMANDS);
	uint64_t *digests = arena_array(&office.arena, uint64_t, N_COMMANDS);
	char *undo = arena_alloc(&office.arena, N_COMMANDS * app_treasury.undo_size);
	uint32_t n_by_reject[TREASURY_OVERFLOW + 1] = {0}, n_claimed[N][2] = {{0}};
	for (size_t i = 0; i < N_COMMANDS; i++) {
		struct effect effect = {0};
		char what[160];
		void *record = undo + i * app_treasury.undo_size;
		digests[i] = app_treasury.digest(office.treasury);
		asked[i] = any_command(&office, &stream, &office.arena);
		if (i % 3 == 0) {
			const struct app_contribution heard = {
				(uint32_t)random_below(&stream, N + 1), random_below(&stream, 4) > 0, random_unit(&stream), -1};
			asked[i].number = TRANSACTION_NONE; /* no command, but something that it heard */
			app_treasury.hear(office.treasury, &heard, 1, record);
		} else {
			app_treasury.execute(office.treasury, &asked[i], (struct log_place){1, 0}, &effect, record);
			n_by_reject[effect.reject]++;
		}
		const struct treasury_part *parts = asked[i].body;
		for (uint32_t k = 0;
			 i % 3 != 0 && asked[i].kind == TREASURY_CLAIM && effect.reject == TREASURY_FINE && k < asked[i].n_body;
			 k++) {
			assert_int_equal(n_claimed[asked[i].identity][parts[k].who]++, 0); /* nobody is paid twice */
		}
		assert_true(app_treasury.checks[0].holds(&office.settings, office.treasury, what));
	}
	for (int i = 0; i < TREASURY_OVERFLOW; i++) {
		if (n_by_reject[i] == 0 && i != TREASURY_INNOCENT) {
			fail_msg("nothing was refused as %s", app_treasury.rejects[i]);
		}
	}
	for (size_t i = N_COMMANDS; i-- > 0;) {
		bool heard = asked[i].number == TRANSACTION_NONE;
		app_treasury.undo(office.treasury, heard ? NULL : &asked[i], undo + i * app_treasury.undo_size);
		assert_true(app_treasury.digest(office.treasury) == digests[i]);
	}
}

TEST(test_taken_back)
{
	take_back(false);
	take_back(true);
}

/* The median of the accepted norms is 2, so the norm 8 counts like 0.5. */
TEST(contributions_are_counted_by_training_and_participant)
{
	static const double trainings[] = {1, 0};
	static const struct app_contribution heard[] = {{0, true, 1, 30}, {0, true, 2, -1}, {1, true, 8, 50, .session = 1},
		{2, false, 9, 70}, {2, false, .timing = CONTRIBUTION_STALE}, {2, .timing = CONTRIBUTION_LATE}};
	static const money wanted[2][N][COUNTS] = {
		[0][0] = {2, 0, 3000000, 5000000000000, 30, 1},
		[0][2] = {[COUNT_REJECTED] = 2, [COUNT_LATE] = 1, [COUNT_STALE] = 1},
		[1][1] = {1, 0, 500000, 250000000000, 50, 1},
	};
	SCOPED(office, office);
	open_office_for(&office, (struct number_list){2, trainings});
	app_treasury.hear(office.treasury, heard, sizeof(heard) / sizeof(heard[0]), NULL);
	const money *cells = treasury_epoch(office.treasury, 0)->all;
	for (uint32_t i = 0; i < 2 * N; i++) {
		assert_memory_equal(
			cells + treasury_counts_at(office.treasury, i / N, i % N), wanted[i / N][i % N], sizeof(wanted[0][0]));
	}
	const uint64_t digest = app_treasury.digest(office.treasury);
	const struct app_contribution unpaid[] = {{N, true, 1}, {0, true, 1, .session = 2}};
	app_treasury.hear(office.treasury, unpaid, 2, NULL);
	assert_int_equal(app_treasury.digest(office.treasury), digest);
}
