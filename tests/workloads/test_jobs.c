/* The rules of jobs on one replica: what they come to, why they refuse, and that all of it can be taken back. */
#include "settings.h"

#include "apps/jobs/jobs.h"
#include "sim/random.h"
#include "workloads/items.h"
#include "add_plugins.h"
#include "workloads/builtin.h"

ADD_PLUGINS(scorer_registry, builtin_scorers);
ADD_PLUGINS(aggregator_registry, builtin_aggregators);

#define N 4 /* validators */
#define WORKER 0
#define REQUESTER 2
#define OPERATOR 3

extern const struct items_app app_jobs;

struct shop {
	struct arena arena;
	struct jobs settings;
	struct plugin_value scorer, aggregator;
	struct jobs_shared *shared;
	struct jobs_replica *replica;
	struct app_event events[EVENTS_MOST]; /* of the last command */
	uint32_t n_events;
};

static void open_shop(struct shop *shop)
{
	*shop = (struct shop){
		.settings = {.common = {.quorum = N, .tolerance = .1},
			.workers = 2,
			.requesters = 1,
			.capabilities = 2,
			.stake = 1000,
			.registration_fee = 50,
			.slash = .25,
			.reputation = true,
			.rate_once = true,
			.pay_by_quality = true,
			.hold_deadlines = true,
			.refunds = true},
	};
	shop->scorer = plugin_make(&shop->arena, &scorer_registry, "none");
	shop->aggregator = plugin_make(&shop->arena, &aggregator_registry, "median");
	shop->shared = arena_alloc(&shop->arena, app_jobs.app.shared_size);
	shop->replica = arena_alloc(&shop->arena, app_jobs.app.replica_size);
	const struct app_start start = {.app = &app_jobs.app,
		.scorer = &shop->scorer,
		.aggregator = &shop->aggregator,
		.n_validators = N,
		.n_participants = N,
		.arena = &shop->arena};
	jobs_start(&shop->settings, shop->shared, &start);
	jobs_begin(shop->shared, shop->replica, &shop->arena);
}

static const char *run(struct shop *shop, const struct command *command)
{
	struct effect effect = {0};
	char what[160];
	jobs_execute(shop->replica, command, (struct log_place){1, 0}, &effect, NULL);
	assert_true(jobs_checks[0].holds(&shop->settings, shop->replica, what));
	shop->n_events = effect.n_events;
	memcpy(shop->events, effect.events == NULL ? shop->events : effect.events, effect.n_events * sizeof(*shop->events));
	return jobs_rejects[effect.reject];
}

static const char *ask(struct shop *shop, uint32_t who, enum jobs_command kind, uint64_t subject, int64_t argument)
{
	return run(shop,
		&(struct command){.sender = who % N,
			.identity = who,
			.subject = subject,
			.kind = (uint16_t)kind,
			.argument = {.integer = {argument}}});
}

static const char *create_for(struct shop *shop, uint64_t job, money escrow, uint64_t deadline, uint32_t minimum)
{
	const struct job_terms terms = {.escrow = escrow, .deadline = deadline, .minimum = minimum, .capability = 1};
	return run(shop,
		&(struct command){.identity = REQUESTER, .subject = job, .kind = JOBS_CREATE, .body = &terms, .n_body = 1});
}

static const char *rate(struct shop *shop, uint32_t validator, uint64_t job, double rating)
{
	return run(shop,
		&(struct command){.sender = validator,
			.identity = validator,
			.subject = job,
			.kind = JOBS_RATE,
			.argument = {.real = {rating, 5}}});
}

static int64_t worker(const struct shop *shop, enum account_cell cell)
{
	return (int64_t)jobs_account(shop->replica, WORKER)[cell];
}

static void expect(const char *is, const char *should)
{
	assert_string_equal(is, should);
}

/* A command with the reject code that it should get ("": none). `argument` is a creation's escrow, or a rating. */
struct step {
	const char *reject;
	uint32_t who;
	enum jobs_command kind;
	uint64_t subject;
	double argument;
	uint64_t deadline;
	uint32_t minimum;
};

static void run_steps(struct shop *shop, const struct step *steps, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		const struct step *step = &steps[i];
		const char *reject = step->kind == JOBS_CREATE
			? create_for(shop, step->subject, (money)step->argument, step->deadline, step->minimum)
			: step->kind == JOBS_RATE ? rate(shop, step->who, step->subject, step->argument)
									  : ask(shop, step->who, step->kind, step->subject, (int64_t)step->argument);
		if (strcmp(reject, step->reject) != 0) {
			fail_msg("step %zu: '%s', not '%s'", i, reject, step->reject);
		}
	}
}

#define STEPS(shop, ...) \
	run_steps( \
		shop, (const struct step[]){__VA_ARGS__}, sizeof((const struct step[]){__VA_ARGS__}) / sizeof(struct step))

/* A job from its creation until all four have given it that rating. */
static void do_one(struct shop *shop, uint64_t job, double rating)
{
	STEPS(shop, {"", REQUESTER, JOBS_CREATE, job, 100, 10}, {"", REQUESTER, JOBS_ASSIGN, job, WORKER},
		{"", WORKER, JOBS_SUBMIT, job});
	for (uint32_t i = 0; i < N; i++) {
		expect(rate(shop, i, job, rating), "");
	}
}

static void enter(struct shop *shop)
{
	STEPS(shop, {"", WORKER, JOBS_REGISTER, WORKER, 3}, {"", OPERATOR, JOBS_VERIFY, WORKER});
}

/* The table of docs/reference/formulas.md. */
TEST(each_rating_changes_the_reputation_as_documented)
{
	static const struct {
		int lowest, highest, change;
	} bands[] = {{0, 39, -15}, {40, 59, 0}, {60, 74, 5}, {75, 89, 10}, {90, 100, 20}};
	for (size_t i = 0; i < sizeof(bands) / sizeof(bands[0]); i++) {
		for (int rating = bands[i].lowest; rating <= bands[i].highest; rating++) {
			assert_int_equal(jobs_reputation_change(rating), bands[i].change);
		}
	}
}

/* Reputation after each step, and one failed job. */
TEST(test_reputation)
{
	static const struct {
		double rating;
		int64_t reputation;
	} steps[] = {{95, 620}, {75, 630}, {60, 635}, {59, 635}, {40, 635}, {39, 620}};
	SCOPED(shop, shop);
	open_shop(&shop);
	expect(ask(&shop, WORKER, JOBS_REGISTER, WORKER, 3), "");
	assert_int_equal(worker(&shop, WORKER_REPUTATION), 500);
	expect(ask(&shop, OPERATOR, JOBS_VERIFY, WORKER, 0), "");
	assert_int_equal(worker(&shop, WORKER_REPUTATION), 600);
	for (uint64_t i = 0; i < 6; i++) {
		do_one(&shop, i, steps[i].rating);
		assert_int_equal(worker(&shop, WORKER_REPUTATION), steps[i].reputation);
		assert_int_equal(worker(&shop, WORKER_FAILED), i == 5);
		assert_int_equal(worker(&shop, WORKER_FINISHED), i + 1);
	}
	expect(ask(&shop, OPERATOR, JOBS_UNVERIFY, WORKER, 0), "");
	assert_int_equal(worker(&shop, WORKER_REPUTATION), 420);
	STEPS(&shop, {"twice", OPERATOR, JOBS_UNVERIFY, WORKER}, {"stranger", OPERATOR, JOBS_UNVERIFY, 1});
}

/* Never below 0 or above 1000; whoever is below 200 loses nothing more with its verification. */
TEST(test_bounds)
{
	SCOPED(shop, shop);
	open_shop(&shop);
	enter(&shop);
	for (uint64_t i = 0; i < 22; i++) {
		do_one(&shop, i, 100);
	}
	assert_int_equal(worker(&shop, WORKER_REPUTATION), 1000);
	static const int64_t before_after[][2] = {{401, 201}, {400, 200}, {399, 200}, {200, 200}, {199, 199}, {0, 0}};
	for (int i = 0; i < 6; i++) {
		*(money *)(uintptr_t)&jobs_account(shop.replica, WORKER)[WORKER_REPUTATION] = before_after[i][0];
		expect(ask(&shop, OPERATOR, JOBS_UNVERIFY, WORKER, 0), "");
		assert_int_equal(worker(&shop, WORKER_REPUTATION), before_after[i][1]);
		expect(ask(&shop, OPERATOR, JOBS_VERIFY, WORKER, 0), "");
		assert_int_equal(worker(&shop, WORKER_REPUTATION), 600);
	}
}

TEST(test_eligible)
{
	static const struct {
		int finished, failed;
		enum jobs_reject reject;
	} records[] = {{10, 3, JOBS_FINE}, {5, 5, JOBS_FINE}, {6, 2, JOBS_UNRELIABLE}, {10, 4, JOBS_UNRELIABLE},
		{6, 1, JOBS_FINE}, {0, 0, JOBS_FINE}};
	SCOPED(shop, shop);
	open_shop(&shop);
	expect(create_for(&shop, 0, 1, 10, 600), "");
	assert_int_equal(jobs_eligible(shop.replica, WORKER, 0), JOBS_STRANGER);
	STEPS(&shop, {"stranger", REQUESTER, JOBS_ASSIGN, 0, WORKER},
		{"", WORKER, JOBS_REGISTER, WORKER, 1}, /* and the job needs the second */
		{"unverified", WORKER, JOBS_CLAIM, 0}, {"", OPERATOR, JOBS_VERIFY, WORKER},
		{"incapable", WORKER, JOBS_CLAIM, 0});
	money *cells = (money *)(uintptr_t)jobs_account(shop.replica, WORKER);
	cells[WORKER_CAPABILITIES] = 2;
	assert_int_equal(jobs_eligible(shop.replica, WORKER, 0), JOBS_FINE); /* exactly 600 */
	cells[WORKER_REPUTATION] = 599;
	expect(ask(&shop, WORKER, JOBS_CLAIM, 0, 0), "low-reputation");
	cells[WORKER_REPUTATION] = 1000;
	for (int i = 0; i < 6; i++) {
		cells[WORKER_FINISHED] = records[i].finished;
		cells[WORKER_FAILED] = records[i].failed;
		assert_int_equal(jobs_eligible(shop.replica, WORKER, 0), records[i].reject);
	}
	assert_int_equal(jobs_eligible(shop.replica, WORKER, 1), JOBS_NO_JOB);
}

/* A machine suits a job if no part of it is too small. */
TEST(test_machines)
{
	static const double processors[] = {4, 16}, memory[] = {8, 8}, graphics[] = {0, 24}, needed[] = {15.5};
	SCOPED(shop, shop);
	open_shop(&shop);
	struct number_list *machines = shop.settings.machines, *needs = shop.settings.needs;
	machines[0] = (struct number_list){2, processors};
	machines[1] = (struct number_list){2, memory};
	machines[2] = (struct number_list){2, graphics};
	const char *param = NULL;
	char error[256];
	for (size_t part = 0; part < MACHINE_PARTS; part++) {
		needs[0] = needs[1] = needs[2] = (struct number_list){0};
		needs[part] = (struct number_list){1, needed};
		assert_true(machines_finish(&shop.settings, &param, error) == (part != 1)); /* no machine has so much memory */
		struct random_stream stream = random_stream_make(1, RANDOM_ITEM, 0);
		int64_t need = machines_draw_needs(needs, &stream);
		uint32_t n_suiting = 0;
		for (int i = 0; i < 100; i++) {
			n_suiting += machines_suit(machines_draw(machines, &stream), need);
		}
		assert_true(part == 1 ? n_suiting == 0 : n_suiting > 30 && n_suiting < 70);
	}
	machines[1].n = 1;
	assert_false(machines_finish(&shop.settings, &param, error));
	assert_string_equal(param, "machines.memory");
}

static void tick(struct shop *shop, int64_t epoch)
{
	for (uint32_t i = 0; i < 2; i++) { /* enough of four */
		expect(ask(shop, i, JOBS_TICK, 0, epoch), "");
	}
	expect(ask(shop, 0, JOBS_TICK, 0, epoch), "stale");
}

/* Each transaction where it must not be, and where it may. */
TEST(test_states)
{
	SCOPED(shop, shop);
	open_shop(&shop);
	enter(&shop);
	STEPS(&shop, {"twice", WORKER, JOBS_REGISTER, WORKER, 3}, {"not-yours", 1, JOBS_REGISTER, WORKER, 3},
		{"not-operator", WORKER, JOBS_VERIFY, WORKER}, {"twice", OPERATOR, JOBS_VERIFY, WORKER},
		{"amount", REQUESTER, JOBS_CREATE, 0, 0, 10}, {"amount", REQUESTER, JOBS_CREATE, 0, -5, 10});
	expect(ask(&shop, REQUESTER, JOBS_CREATE, 0, 0), "amount"); /* without terms */
	STEPS(&shop, {"no-job", WORKER, JOBS_SUBMIT, 0}, {"no-job", 0, JOBS_RATE, 0, 50},
		{"", REQUESTER, JOBS_CREATE, 0, 100, 1}, {"twice", REQUESTER, JOBS_CREATE, 0, 100, 1},
		{"not-yours", WORKER, JOBS_SUBMIT, 0}, {"not-yours", 1, JOBS_ASSIGN, 0, WORKER},
		{"not-yours", 1, JOBS_CANCEL, 0}, {"wrong-state", REQUESTER, JOBS_REFUND, 0},
		{"own", REQUESTER, JOBS_ASSIGN, 0, REQUESTER}, {"", WORKER, JOBS_CLAIM, 0},
		{"wrong-state", WORKER, JOBS_CLAIM, 0}, {"wrong-state", REQUESTER, JOBS_CANCEL, 0},
		{"wrong-state", 0, JOBS_RATE, 0, 50}, {"too-early", REQUESTER, JOBS_EXPIRE, 0});
	tick(&shop, 1); /* the last epoch in which it may come */
	expect(ask(&shop, REQUESTER, JOBS_EXPIRE, 0, 0), "too-early");
	tick(&shop, 2);
	STEPS(&shop, {"too-late", WORKER, JOBS_SUBMIT, 0}, {"innocent", OPERATOR, JOBS_SLASH, 0},
		{"", REQUESTER, JOBS_EXPIRE, 0});
	assert_true(worker(&shop, WORKER_REPUTATION) == 585 && worker(&shop, WORKER_FAILED) == 1);
	STEPS(&shop, {"nothing", WORKER, JOBS_FINALISE, 0}, {"", REQUESTER, JOBS_REFUND, 0},
		{"nothing", REQUESTER, JOBS_REFUND, 0}, /* once */
		{"", OPERATOR, JOBS_SLASH, 0});
	assert_int_equal(worker(&shop, WORKER_STAKE), 750);
	STEPS(&shop, {"twice", OPERATOR, JOBS_SLASH, 0}, {"too-late", REQUESTER, JOBS_CREATE, 1, 100, 1},
		{"", REQUESTER, JOBS_CREATE, 1, 100, 2}, {"", REQUESTER, JOBS_CANCEL, 1}, {"", REQUESTER, JOBS_REFUND, 1},
		{"innocent", OPERATOR, JOBS_SLASH, 1});
	/* While all is paused nothing new begins. */
	STEPS(&shop, {"", REQUESTER, JOBS_CREATE, 2, 100, 9}, {"not-operator", WORKER, JOBS_PAUSE, 0},
		{"twice", OPERATOR, JOBS_RESUME, 0}, {"", OPERATOR, JOBS_PAUSE, 0}, {"twice", OPERATOR, JOBS_PAUSE, 0},
		{"paused", REQUESTER, JOBS_CREATE, 3, 100, 9}, {"paused", WORKER, JOBS_CLAIM, 2},
		{"", REQUESTER, JOBS_CANCEL, 2}, {"", OPERATOR, JOBS_RESUME, 0});
	expect(create_for(&shop, 3, MONEY_MAX, 9, 0), "");
	expect(create_for(&shop, 4, (((money)1 << 126) - 1) * 2 + 1, 9, 0), "overflow"); /* the largest that there is */
	expect(ask(&shop, WORKER, JOBS_SUBMIT, UINT64_C(1) << 63, 0), "no-job");
}

/* The median, the lower one of two halves; what a validator may not say; pay by what came of it. */
TEST(test_ratings)
{
	SCOPED(shop, shop);
	open_shop(&shop);
	shop.settings.rate_others = true;
	enter(&shop);
	STEPS(&shop, {"", REQUESTER, JOBS_CREATE, 0, 100, 9}, {"", WORKER, JOBS_CLAIM, 0}, {"", WORKER, JOBS_SUBMIT, 0},
		{"own", 0, JOBS_RATE, 0, 100}, {"refused", N, JOBS_RATE, 0, 100}, {"not-finite", 1, JOBS_RATE, 0, (double)NAN});
	shop.settings.rate_others = false;
	STEPS(&shop, {"", 0, JOBS_RATE, 0, 100}, {"duplicate", 0, JOBS_RATE, 0, 100}, {"", 1, JOBS_RATE, 0},
		{"", 2, JOBS_RATE, 0, 39}, {"wrong-state", WORKER, JOBS_FINALISE, 0}, {"", 3, JOBS_RATE, 0, 40}); /* 39.5 */
	assert_true(shop.n_events == 2 && shop.events[0].kind == EVENT_FAILED && shop.events[0].values[1] == 39);
	assert_true(shop.events[1].kind == EVENT_REPUTATION && shop.events[1].values[1] == 585);
	STEPS(
		&shop, {"late", 0, JOBS_RATE, 0, 100}, {"nothing", WORKER, JOBS_FINALISE, 0}, {"", REQUESTER, JOBS_REFUND, 0});
	do_one(&shop, 1, 40);
	STEPS(&shop, {"nothing", REQUESTER, JOBS_REFUND, 1}, {"not-yours", 1, JOBS_FINALISE, 1},
		{"", WORKER, JOBS_FINALISE, 1}, {"nothing", WORKER, JOBS_FINALISE, 1});
	assert_int_equal(worker(&shop, WORKER_EARNED), 100);
}

/* What is refused else, where the fix is off. */
TEST(test_holes)
{
	SCOPED(shop, shop);
	open_shop(&shop);
	enter(&shop);
	do_one(&shop, 0, 39);
	shop.settings.rate_once = shop.settings.pay_by_quality = false;
	shop.settings.hold_deadlines = shop.settings.refunds = false;
	STEPS(&shop, {"", 0, JOBS_RATE, 0, 100}, {"", 0, JOBS_RATE, 0, 100});
	assert_int_equal(worker(&shop, WORKER_REPUTATION), 585 + 40);
	STEPS(&shop, {"nothing", REQUESTER, JOBS_REFUND, 0}, {"", WORKER, JOBS_FINALISE, 0},
		{"", REQUESTER, JOBS_CREATE, 1, 100, 0}, {"", REQUESTER, JOBS_CREATE, 2, 100, 0}, {"", WORKER, JOBS_CLAIM, 1},
		{"", WORKER, JOBS_CLAIM, 2});
	tick(&shop, 1);
	STEPS(&shop, {"", WORKER, JOBS_SUBMIT, 1}, {"", REQUESTER, JOBS_EXPIRE, 2}, {"nothing", REQUESTER, JOBS_REFUND, 2},
		{"", WORKER, JOBS_FINALISE, 2}, {"nothing", WORKER, JOBS_FINALISE, 2});
}

static void verify_by(struct shop *shop, enum jobs_verify verify)
{
	shop->settings.verify = (int)verify;
	shop->settings.copies = 2;
	shop->settings.window = 1;
	shop->settings.check_price = 7;
}

static money paid_out(const struct shop *shop)
{
	return shop->replica->totals.all[TOTAL_OUT];
}

/* Two workers do the same job: both are paid if their results are equal, otherwise neither. */
TEST(test_copies)
{
	for (int equal = 0; equal <= 1; equal++) {
		SCOPED(shop, shop);
		open_shop(&shop);
		verify_by(&shop, VERIFY_COPIES);
		enter(&shop);
		STEPS(&shop, {"", 1, JOBS_REGISTER, 1, 3}, {"", OPERATOR, JOBS_VERIFY, 1},
			{"", REQUESTER, JOBS_CREATE, 2, 100, 9}, {"", WORKER, JOBS_CLAIM, 2}, {"", WORKER, JOBS_SUBMIT, 2, 5},
			{"too-early", REQUESTER, JOBS_JUDGE, 2}, {"", REQUESTER, JOBS_CREATE, 3, 100, 9},
			{"copy", WORKER, JOBS_CLAIM, 3}, {"", 1, JOBS_CLAIM, 3}, {"amount", 1, JOBS_SUBMIT, 3, 0},
			{"too-early", REQUESTER, JOBS_JUDGE, 2}, {"", 1, JOBS_SUBMIT, 3, equal ? 5 : 6},
			{"not-yours", WORKER, JOBS_JUDGE, 2}, {"wrong-state", 0, JOBS_RATE, 2, 100}, {"", REQUESTER, JOBS_JUDGE, 2},
			{"", REQUESTER, JOBS_JUDGE, 3}, {"wrong-state", REQUESTER, JOBS_JUDGE, 3},
			{equal ? "" : "nothing", WORKER, JOBS_FINALISE, 2}, {equal ? "" : "nothing", 1, JOBS_FINALISE, 3},
			{equal ? "nothing" : "", REQUESTER, JOBS_REFUND, 2}, {equal ? "nothing" : "", REQUESTER, JOBS_REFUND, 3},
			{"innocent", OPERATOR, JOBS_SLASH, 2});
		assert_true(paid_out(&shop) == 200);
		assert_int_equal(worker(&shop, WORKER_REPUTATION), equal ? 620 : 600);
		assert_int_equal(worker(&shop, WORKER_EARNED), equal ? 100 : 0);
	}
}

/* If the results of two workers differ, a third one decides. */
TEST(test_spare_copies)
{
	SCOPED(shop, shop);
	open_shop(&shop);
	verify_by(&shop, VERIFY_COPIES);
	shop.settings.spares = 1;
	for (uint32_t i = 3; i < 6; i++) { /* jobs and workers with these numbers */
		STEPS(&shop, {"", i, JOBS_REGISTER, i, 3}, {"", OPERATOR, JOBS_VERIFY, i});
		if (i == 5) {
			STEPS(&shop, {"too-early", REQUESTER, JOBS_JUDGE, 3});
		}
		STEPS(
			&shop, {"", REQUESTER, JOBS_CREATE, i, 100, 9}, {"", i, JOBS_CLAIM, i}, {"", i, JOBS_SUBMIT, i, 5 + i % 2});
	}
	STEPS(&shop, {"", REQUESTER, JOBS_JUDGE, 3}, {"", REQUESTER, JOBS_JUDGE, 4}, {"", REQUESTER, JOBS_JUDGE, 5},
		{"", 3, JOBS_FINALISE, 3}, {"nothing", 4, JOBS_FINALISE, 4}, {"", 5, JOBS_FINALISE, 5},
		{"", REQUESTER, JOBS_REFUND, 4}, {"", OPERATOR, JOBS_SLASH, 4}, {"innocent", OPERATOR, JOBS_SLASH, 3});
}

/* A requester pays 7 for a check, whatever its outcome. A wrong result costs the worker its pay and a part of its stake. */
TEST(test_spot_checks)
{
	for (int right = 0; right <= 1; right++) {
		SCOPED(shop, shop);
		open_shop(&shop);
		verify_by(&shop, VERIFY_SPOT_CHECK);
		shop.settings.rate_others = true;
		enter(&shop);
		STEPS(&shop, {"", REQUESTER, JOBS_CREATE, 0, 100, 9}, {"", WORKER, JOBS_CLAIM, 0},
			{"wrong-state", REQUESTER, JOBS_CHALLENGE, 0}, {"", WORKER, JOBS_SUBMIT, 0, 5},
			{"not-yours", 1, JOBS_CHALLENGE, 0}, {"wrong-state", 1, JOBS_CHECK, 0, 5},
			{"", REQUESTER, JOBS_CHALLENGE, 0}, {"wrong-state", REQUESTER, JOBS_JUDGE, 0}, {"own", 0, JOBS_CHECK, 0, 5},
			{"not-yours", N, JOBS_CHECK, 0, 5}, {"", 1, JOBS_CHECK, 0, right ? 5 : 6},
			{"wrong-state", 2, JOBS_CHECK, 0, 5}, {right ? "" : "nothing", WORKER, JOBS_FINALISE, 0},
			{right ? "nothing" : "", REQUESTER, JOBS_REFUND, 0}, {right ? "innocent" : "", OPERATOR, JOBS_SLASH, 0},
			{right ? "innocent" : "twice", OPERATOR, JOBS_SLASH, 0});
		assert_true(paid_out(&shop) == (right ? 107 : 107 + 250));
		assert_int_equal(worker(&shop, WORKER_REPUTATION), right ? 620 : 585);
		/* An unchecked result is paid, and says nothing about its worker. */
		STEPS(&shop, {"", REQUESTER, JOBS_CREATE, 1, 100, 9}, {"", WORKER, JOBS_CLAIM, 1},
			{"", WORKER, JOBS_SUBMIT, 1, 5}, {"", REQUESTER, JOBS_JUDGE, 1}, {"", WORKER, JOBS_FINALISE, 1});
		assert_int_equal(worker(&shop, WORKER_REPUTATION), right ? 620 : 585);
	}
}

/* The loser of a dispute pays 7: the worker receives the deposit if its result is right, otherwise it returns. */
TEST(test_disputes)
{
	for (int right = 0; right <= 1; right++) {
		SCOPED(shop, shop);
		open_shop(&shop);
		verify_by(&shop, VERIFY_CHALLENGE);
		enter(&shop);
		STEPS(&shop, {"", REQUESTER, JOBS_CREATE, 0, 100, 9}, {"", WORKER, JOBS_CLAIM, 0},
			{"", WORKER, JOBS_SUBMIT, 0, 5}, {"too-early", REQUESTER, JOBS_JUDGE, 0},
			{"wrong-state", 0, JOBS_RATE, 0, 0}, {"not-yours", N, JOBS_CHALLENGE, 0}, {"", 1, JOBS_CHALLENGE, 0},
			{"wrong-state", 2, JOBS_CHALLENGE, 0}, {"wrong-state", 1, JOBS_CHECK, 0, 5});
		for (uint32_t i = 0; i < N; i++) {
			expect(rate(&shop, i, 0, right ? 100 : 0), "");
		}
		assert_true(paid_out(&shop) == (right ? 0 : 7));
		STEPS(&shop, {right ? "" : "nothing", WORKER, JOBS_FINALISE, 0},
			{right ? "nothing" : "", REQUESTER, JOBS_REFUND, 0}, {"late", 0, JOBS_RATE, 0, 100},
			{right ? "innocent" : "", OPERATOR, JOBS_SLASH, 0});
		assert_int_equal(worker(&shop, WORKER_EARNED), right ? 107 : 0);
		/* A result that nobody has disputed in time counts. */
		STEPS(&shop, {"", REQUESTER, JOBS_CREATE, 1, 100, 9}, {"", WORKER, JOBS_CLAIM, 1},
			{"", WORKER, JOBS_SUBMIT, 1, 5});
		tick(&shop, 2);
		STEPS(&shop, {"too-late", 1, JOBS_CHALLENGE, 1}, {"", REQUESTER, JOBS_JUDGE, 1},
			{"wrong-state", 1, JOBS_RATE, 1, 0}, {"", WORKER, JOBS_FINALISE, 1});
	}
}

#define N_COMMANDS 10000

/* Any command at all, of the few accounts and jobs that there are. */
static struct command any_command(const struct shop *shop, struct random_stream *stream, struct arena *arena)
{
	uint32_t who = (uint32_t)random_below(stream, 5);
	struct command command = {.sender = (uint32_t)random_below(stream, N),
		.identity = who,
		.kind = (uint16_t)random_below(stream, shop->settings.verify == VERIFY_RATING ? JOBS_JUDGE : JOBS_COMMANDS),
		.subject = random_below(stream, 100)};
	if (command.kind == JOBS_RATE) {
		command.identity = command.sender;
		command.argument.real[0] = (double)random_below(stream, 101);
	} else if (command.kind == JOBS_TICK) {
		command.argument.integer[0] = (int64_t)(shop->replica->epochs.now + random_below(stream, 3));
	} else if (command.kind == JOBS_CREATE) {
		struct job_terms *terms = arena_new(arena, struct job_terms);
		*terms = (struct job_terms){
			.escrow = (money)random_below(stream, 1000),
			.deadline = shop->replica->epochs.now + random_below(stream, 40),
			.minimum = (uint32_t)random_below(stream, 700),
			.capability = (uint32_t)random_below(stream, 2),
		};
		command.body = terms;
	} else if (command.kind >= JOBS_JUDGE) {
		command.identity = command.kind == JOBS_JUDGE || random_below(stream, 2) == 0 ? REQUESTER : who;
		command.argument.integer[0] = 1 + (int64_t)random_below(stream, 2);
	} else if (command.kind >= JOBS_PAUSE) {
		command.kind = random_below(stream, 2) == 0 ? JOBS_RESUME : command.kind;
		command.identity = OPERATOR;
	} else if (command.kind <= JOBS_UNVERIFY) {
		command.subject = random_below(stream, 5);
		command.identity = command.kind == JOBS_REGISTER ? (uint32_t)command.subject : OPERATOR;
		command.kind = command.kind == JOBS_UNVERIFY && random_below(stream, 4) > 0 ? JOBS_VERIFY : command.kind;
		command.argument.integer[0] = 3;
	} else {
		command.argument.integer[0] = (int64_t)random_below(stream, 2);
	}
	return command;
}

/* With every fix on, and with every one off, and with each kind of verification. */
TEST(test_taken_back)
{
	for (int rules = 0; rules < 8; rules++) {
		int fixed = rules % 2;
		SCOPED(shop, shop);
		open_shop(&shop);
		verify_by(&shop, (enum jobs_verify)(rules / 2));
		shop.settings.rate_once = shop.settings.pay_by_quality = shop.settings.hold_deadlines = fixed != 0;
		shop.settings.refunds = shop.settings.rate_others = fixed != 0;
		shop.settings.common.quorum = 2;
		struct random_stream stream = random_stream_make(5, RANDOM_ITEM, 0);
		struct command *asked = arena_array(&shop.arena, struct command, N_COMMANDS);
		uint64_t *digests = arena_array(&shop.arena, uint64_t, N_COMMANDS);
		struct jobs_undo *undo = arena_array(&shop.arena, struct jobs_undo, N_COMMANDS);
		uint32_t n_by_reject[JOBS_REJECTS] = {0}, n_paid[100] = {0}, n_final = 0;
		for (size_t i = 0; i < N_COMMANDS; i++) {
			struct effect effect = {0};
			char what[160];
			digests[i] = jobs_digest(shop.replica);
			asked[i] = any_command(&shop, &stream, &shop.arena);
			jobs_execute(shop.replica, &asked[i], (struct log_place){1, 0}, &effect, &undo[i]);
			n_by_reject[effect.reject]++;
			assert_true(jobs_checks[0].holds(&shop.settings, shop.replica, what));
			if ((asked[i].kind == JOBS_FINALISE || asked[i].kind == JOBS_REFUND) && effect.reject == JOBS_FINE) {
				assert_int_equal(n_paid[asked[i].subject]++, 0); /* nobody is paid twice */
				n_final++;
			}
		}
		assert_true(n_by_reject[JOBS_FINE] > N_COMMANDS / (rules < 2 ? 10 : 20) && n_final > 5);
		for (size_t i = N_COMMANDS; i-- > 0;) {
			jobs_undo(shop.replica, &asked[i], &undo[i]);
			assert_true(jobs_digest(shop.replica) == digests[i]);
		}
	}
}
