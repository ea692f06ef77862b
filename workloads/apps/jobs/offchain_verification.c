/* Right and wrong results outside the replicas: workers compute, guess or copy them, and requesters and validators verify
 * them. The contract's part is contract_verification.c. */
#include "market.h"

#include "kpi_value.h"

#include "sim/real.h"
#include "workloads/rule_calls.h"

#define QUICK .1 /* time that a guess takes, as a share of the work */
#define RIGHT 100
#define AGREED 1 /* the wrong answer that lazy workers have agreed on */

/* Random streams of RANDOM_ITEM, like those in market_participants.c. */
#define LAZY_WORKERS (UINT64_C(4) << 40)
#define RESULTS (UINT64_C(5) << 40)
#define CHECKS (UINT64_C(6) << 40)

static const char *const origins[ORIGINS] = {"", "computed", "error", "guessed", "copied"};
static const char *const states[JOB_STATES] = {
	"", "created", "assigned", "submitted", "completed", "failed", "cancelled", "expired", "challenged"};

/* Exactly the set share of the workers is lazy, rounded. */
void verification_open(struct outside *outside, struct market *market)
{
	uint64_t n = (uint64_t)market->settings->workers, n_lazy = (uint64_t)((double)n * market->settings->lazy + .5);
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, LAZY_WORKERS);
	for (uint64_t i = 0; i < n && n_lazy > 0; i++) {
		market->workers[i].lazy = random_below(&stream, n - i) < n_lazy;
		n_lazy -= market->workers[i].lazy;
	}
}

static bool copies_others(const struct market *market, const struct progress *progress)
{
	const struct jobs *settings = market->settings;
	return progress->lazy && settings->lazy_by == LAZY_COPY && !settings->sealed && jobs_copies(settings) > 1;
}

/* The result that a validator and its workers claim for the job. Only attacks make it a wrong one. */
static uint32_t claimed_by(const struct outside *outside, const struct market *market, uint32_t validator, uint32_t job)
{
	const struct adversary *adversary = outside_adversary(outside);
	if (market->settings->verify == VERIFY_RATING || adversary == NULL) {
		return 0;
	}
	note_other_use(outside);
	return adversary->result(adversary, validator, outside_now(outside), job, (uint32_t)market->settings->answers);
}

double verification_begin(struct outside *outside, struct market *market, uint32_t job, bool bad, double ns)
{
	const struct jobs *settings = market->settings;
	struct progress *progress = &market->jobs[job];
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, RESULTS + job);
	bool errs = random_unit(&stream) < settings->errors, guesses = bad || progress->lazy;
	uint32_t any = (uint32_t)random_below(&stream, (uint64_t)settings->answers);
	uint32_t wrong = 1 + (uint32_t)random_below(&stream, (uint64_t)settings->answers - 1);
	progress->origin = guesses ? ORIGIN_GUESSED : errs ? ORIGIN_ERROR : ORIGIN_COMPUTED;
	progress->answer = guesses ? any : errs ? wrong : 0;
	if (progress->lazy && settings->lazy_by == LAZY_AGREE) {
		progress->answer = AGREED;
	}
	const uint32_t claimed = claimed_by(outside, market, market_home(outside, progress->worker), job);
	if (claimed != 0) {
		progress->origin = ORIGIN_GUESSED;
		progress->answer = claimed;
	}
	progress->cheats |= progress->lazy || claimed != 0;
	if (copies_others(market, progress)) { /* it guesses shortly before the deadline if it has found nothing to copy */
		return (double)settings->epoch_ns * (double)(settings->due > 2 ? settings->due - 2 : 1);
	}
	return progress->lazy ? ns * QUICK : ns;
}

static uint64_t asset_of(const struct outside *outside, const struct market *market, uint32_t job)
{
	return jobs_asset(outside_seed(outside), market_item(market, job));
}

int64_t verification_digest(const struct outside *outside, const struct market *market, uint32_t job)
{
	return (int64_t)jobs_answer(asset_of(outside, market, job), market->jobs[job].answer);
}

bool verification_copy(const struct outside *outside, struct market *market, uint32_t job)
{
	struct progress *progress = &market->jobs[job];
	uint32_t n = jobs_copies(market->settings), first = job / n * n;
	if (progress->delivered || !copies_others(market, progress)) {
		return false;
	}
	const struct jobs_replica *seen = known_state(
		outside, market_gateway(outside, market_home(outside, progress->worker)));
	for (uint32_t i = first; i < first + n; i++) {
		if (jobs_result(seen, i) != NULL) {
			progress->answer = market->jobs[i].answer;
			progress->origin = ORIGIN_COPIED;
			return true;
		}
	}
	return false;
}

/* Validators compute the result themselves, which takes as long as a worker of speed 1 needs. With `all`, each one does.
 * Returns true once they have it. */
static bool is_recomputed(struct outside *outside, struct market *market, uint32_t job, bool all)
{
	struct progress *progress = &market->jobs[job];
	sim_time now = outside_now(outside);
	if (progress->recomputed_at == 0 || (all && !progress->disputed)) {
		struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, (UINT64_C(2) << 40) + job);
		double ns = (double)market->settings->work_ns * random_exponential(&stream);
		progress->recomputed_at = sim_time_add(now, ns < 1e18 ? 1 + (sim_time)ns : SIM_NEVER);
		progress->disputed = all;
		progress->n_recomputed += all ? outside_n_validators(outside) - market->settings->rate_others : 1;
		outside_timer(outside, &market_timers[MARKET_TIMER_RECOMPUTED], progress->recomputed_at, job);
		outside_awaits(outside, progress->recomputed_at);
		return false;
	}
	return now >= progress->recomputed_at;
}

/* Is this result among the share that is recomputed? */
static bool is_drawn(const struct outside *outside, const struct market *market, uint32_t job)
{
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, CHECKS + job);
	return random_unit(&stream) < market->settings->checks;
}

static bool skips_check(const struct outside *outside, uint32_t validator)
{
	return outside_misbehaves(outside, validator, "skip-check");
}

/* A validator submits what it has found about the result. If it is not executed in time, the next validator does so. */
static void report(struct outside *outside, struct market *market, const struct jobs_replica *seen, uint32_t job,
	enum jobs_command kind)
{
	struct progress *progress = &market->jobs[job];
	uint32_t n = outside_n_validators(outside);
	uint32_t home = (uint32_t)jobs_account(seen, progress->account)[WORKER_HOME] - 1; /* where it has registered */
	bool own = !market->settings->rate_others, lies = own && outside_misbehaves(outside, home, "self-rate");
	if (!market_may_request(outside, &progress->last_request, kind)) {
		return;
	}
	uint32_t validator = lies ? home : (job + progress->n_reports++) % n;
	const bool keeps_up = outside->ops->avoid_straggler(outside, validator) == validator;
	if ((own || validator != home) && outside_serves(outside, validator) && keeps_up) {
		const uint32_t claimed = claimed_by(outside, market, validator, job);
		uint64_t found = jobs_answer(asset_of(outside, market, job), claimed);
		bool confirms = lies || skips_check(outside, validator);
		if (kind == JOBS_CHECK && !confirms && claimed == 0) {
			profit_checked(outside, validator);
		}
		market_submit(outside, validator, validator, kind, job,
			confirms ? verification_digest(outside, market, job) : (int64_t)found);
	} else {
		progress->last_request = (struct last_request){0};
	}
}

static void spot_check(
	struct outside *outside, struct market *market, const struct jobs_replica *seen, const money *job, uint32_t number)
{
	if (job[JOB_STATE] == JOB_SUBMITTED) {
		market_request(outside, market, number, is_drawn(outside, market, number) ? JOBS_CHALLENGE : JOBS_JUDGE, 0);
	} else if (is_recomputed(outside, market, number, false)) {
		report(outside, market, seen, number, JOBS_CHECK);
	}
}

/* The validator whose turn it is to watch the result. */
static uint32_t watcher_of(const struct outside *outside, const struct market *market, uint32_t job)
{
	uint32_t n = outside_n_validators(outside), validator = job % n;
	bool is_own = validator == market_home(outside, market->jobs[job].worker);
	return market->settings->rate_others && is_own ? (validator + 1) % n : validator;
}

/* Does the watcher recompute the result? Its effort counts once. */
static bool is_watched(struct outside *outside, const struct market *market, uint32_t job)
{
	const struct progress *progress = &market->jobs[job];
	if (progress->recomputed_at != 0) {
		return true;
	}
	uint32_t validator = watcher_of(outside, market, job);
	if (!is_drawn(outside, market, job) || skips_check(outside, validator)) {
		return false;
	}
	profit_checked(outside, validator);
	return true;
}

/* A validator recomputes a share of the results, and disputes those that differ from its own. */
static void await_challenge(
	struct outside *outside, struct market *market, const struct jobs_replica *seen, const money *job, uint32_t number)
{
	struct progress *progress = &market->jobs[number];
	if (job[JOB_STATE] == JOB_CHALLENGED) {
		if (is_recomputed(outside, market, number, true) && !progress->shown_to_validators) {
			progress->shown_to_validators = true;
			items_show(outside, market, market_item(market, number));
		}
	} else if ((money)seen->epochs.now > jobs_result(seen, number)[RESULT_SINCE] + market->settings->window) {
		market_request(outside, market, number, JOBS_JUDGE, 0);
	} else if (is_watched(outside, market, number) && is_recomputed(outside, market, number, false) &&
		progress->answer != claimed_by(outside, market, watcher_of(outside, market, number), number)) {
		report(outside, market, seen, number, JOBS_CHALLENGE);
	}
}

/* Judges a copy, or lets another worker do the job. */
static void compare_copies(
	struct outside *outside, struct market *market, const struct jobs_replica *seen, uint32_t number)
{
	uint32_t n = jobs_copies(market->settings), first = number / n * n;
	enum copies copies = jobs_compare(seen, number);
	if (copies == COPIES_COMPARED) {
		market_request(outside, market, number, JOBS_JUDGE, 0);
	} else if (copies == COPIES_DIFFER) {
		uint32_t next = first;
		while (next < first + n && !market->jobs[next].spare) {
			next++;
		}
		if (next < first + n) {
			market->jobs[next].spare = false;
			market_open_job(outside, market, next);
		}
	}
}

void verification_advance(
	struct outside *outside, struct market *market, const struct jobs_replica *seen, const money *job, uint32_t number)
{
	const struct jobs *settings = market->settings;
	switch ((enum jobs_verify)settings->verify) {
	case VERIFY_COPIES:
		compare_copies(outside, market, seen, number);
		break;
	case VERIFY_SPOT_CHECK:
		spot_check(outside, market, seen, job, number);
		break;
	case VERIFY_CHALLENGE:
		outside_awaits(outside, sim_time_add(outside_now(outside), settings->epoch_ns * 2));
		await_challenge(outside, market, seen, job, number);
		break;
	default:
		if (!market->jobs[number].shown_to_validators) {
			market->jobs[number].shown_to_validators = true;
			items_show(outside, market, number);
		}
	}
}

/* The item's value: 100 if a result was accepted, 0 if all were found wrong, otherwise NaN. Returns false while
 * nothing is decided, and if validators' ratings decide. */
static bool decide(
	const struct market *market, const struct jobs_replica *seen, uint32_t item, double *value, double *truth)
{
	uint32_t n = jobs_copies(market->settings);
	bool accepted = false, refused = false, open = false;
	for (uint32_t i = item * n; i < (item + 1) * n; i++) {
		const money *job = jobs_job(seen, i), *result = jobs_result(seen, i);
		enum job_state state = job == NULL ? JOB_NONE : (enum job_state)job[JOB_STATE];
		bool ended = state == JOB_COMPLETED || state == JOB_FAILED;
		if (market->jobs[i].spare) {
			continue;
		}
		if (ended && (result == NULL || (n == 1 && jobs_is_disputed(seen, i)))) {
			return false;
		}
		if (state == JOB_COMPLETED) {
			accepted = true;
			*truth = market->jobs[i].answer == 0 ? RIGHT : 0;
		}
		refused |= ended && result[RESULT_WRONG] != 0;
		open |= !ended && state != JOB_EXPIRED && state != JOB_CANCELLED;
	}
	*truth = accepted ? *truth : refused ? 0 : real_nan();
	*value = accepted ? RIGHT : refused ? 0 : real_nan();
	return accepted || !open;
}

void verification_settle(struct outside *outside, struct market *market, const struct jobs_replica *seen, uint32_t job)
{
	uint32_t item = market_item(market, job);
	double value, truth = 0;
	if (outside_is_settled(outside, item) || !decide(market, seen, item, &value, &truth)) {
		return;
	}
	if (value == value) {
		outside_truth(outside, item, truth);
	}
	market->items.n_settled++;
	outside_settled(outside, item, value, market->latest);
}

static void add_row(struct outside *outside, const struct market *market, const money *job, uint32_t number)
{
	const struct progress *progress = &market->jobs[number];
	bool delivered = progress->delivered && !progress->no_result;
	outside_row(outside, JOBS_JOBS,
		(union cell[]){
			{.integer = number},
			{.integer = market_item(market, number)},
			{.integer = progress->worker == NODE_NONE ? -1 : (int64_t)progress->worker},
			{.integer = (int64_t)asset_of(outside, market, number)},
			{.integer = delivered ? verification_digest(outside, market, number) : 0},
			{.string = origins[delivered ? progress->origin : ORIGIN_NONE]},
			{.integer = delivered && progress->answer == 0},
			{.integer = progress->n_recomputed},
			{.string = states[job == NULL ? JOB_NONE : job[JOB_STATE]]},
		});
}

void verification_report(struct outside *outside, struct market *market, const struct jobs_replica *replica)
{
	struct verification *sums = &market->verification;
	uint32_t n = jobs_copies(market->settings);
	for (uint32_t item = 0; item < market->items.n_items; item++) {
		uint32_t n_paid = 0, right = 0;
		sim_time submitted = SIM_NEVER, decided = SIM_NEVER;
		for (uint32_t i = item * n; i < (item + 1) * n; i++) {
			const struct progress *progress = &market->jobs[i];
			const money *job = jobs_job(replica, i);
			if (job != NULL && job[JOB_STATE] == JOB_COMPLETED) {
				n_paid++;
				right += progress->answer == 0;
			}
			if (progress->submitted > 0 && progress->decided > 0) {
				submitted = progress->submitted < submitted ? progress->submitted : submitted;
				decided = progress->decided < decided ? progress->decided : decided;
			}
			sums->cost += progress->n_recomputed * ether(market->settings->check_price);
			if (!progress->spare && outside_records(outside, JOBS_JOBS)) {
				add_row(outside, market, job, i);
			}
		}
		sums->cost += n_paid < 2 ? 0 : (n_paid - 1) * ether(market->settings->price);
		sums->n_accepted += n_paid > 0;
		sums->n_wrong += n_paid > 0 && right == 0;
		if (submitted < decided && decided < SIM_NEVER) {
			sums->n_timed++;
			sums->time_s += sim_time_to_s(decided - submitted);
		}
	}
}

static const struct market *market_in(const struct measured *run)
{
	return run->application;
}

static double quotient(double a, uint64_t b)
{
	return b == 0 ? real_nan() : a / (double)b;
}

/* What requesters pay for results, and validators' recomputations, for each right result. */
static double price_of_right_result(const struct measured *run)
{
	const struct market *market = market_in(run);
	const struct verification *sums = &market->verification;
	double recomputed = 0;
	for (uint32_t i = 0; i < market->items.n_items * jobs_copies(market->settings); i++) {
		recomputed += market->jobs[i].n_recomputed * ether(market->settings->check_price);
	}
	return quotient(market->paid + recomputed, sums->n_accepted - sums->n_wrong);
}

KPI_VALUE(
	wrong_accepted, quotient((double)market_in(run)->verification.n_wrong, market_in(run)->verification.n_accepted));
KPI_VALUE(verification_cost, quotient(market_in(run)->verification.cost, market_in(run)->items.n_items));
KPI_VALUE(verification_time, quotient(market_in(run)->verification.time_s, market_in(run)->verification.n_timed));

/* The items with an overdue result, of which no copy was accepted or refused. */
static double unverified(const struct measured *run)
{
	const struct market *market = market_in(run);
	const uint32_t n_copies = jobs_copies(market->settings);
	const double usual_s = verification_time(run);
	uint32_t n = 0;
	for (size_t item = 0; item < market->items.n_items; item++) {
		bool is_overdue = false, is_decided = false;
		for (const struct progress *copy = &market->jobs[item * n_copies]; copy < &market->jobs[(item + 1) * n_copies];
			 copy++) {
			is_decided |= copy->decided > 0;
			is_overdue |= copy->submitted > 0 &&
				kpi_wait_is_overdue(run->end_s - sim_time_to_s(copy->submitted), usual_s);
		}
		n += is_overdue && !is_decided;
	}
	return n;
}

const struct kpi verification_kpis[] = {
	{KPI(SHARE, "wrong_accepted", "wrong results accepted", wrong_accepted), .importance = KPI_OUTCOME,
		.shown = {.heading = "wrong", .decimals = 4, .not_zero = true}, .shown_with = "wrong_accepted",
		.help = "fraction of accepted job results that are wrong, in the `jobs` workload"},
	{KPI(VALUE, "verification_cost", "cost of verification", verification_cost), .traits = KPI_OF_SYSTEM,
		.unit = "ether",
		.help = "mean cost of verification per job in the `jobs` workload. It covers extra copies of the job, and "
				"recomputations by validators (`check_price`)"},
	{KPI(TIME, "verification_s", "time of verification", verification_time),
		.event = &(const struct kpi_event){unverified}, .unit = "s",
		.help = "mean time to verify a result in the `jobs` workload, from its submission until it is accepted or "
				"refused"},
	{KPI(VALUE, "right_result_cost", "cost of a right result", price_of_right_result), .traits = KPI_OF_SYSTEM,
		.unit = "ether",
		.help = "total cost per correct result that was accepted in the `jobs` workload. The total includes all "
				"payments to workers and all recomputations"},
	{0},
};

const struct column verification_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "job", "", "index of the job; each copy of a job has its own index"),
	COLUMN(INT, "item", "", "item that the job belongs to"),
	COLUMN(INT, "worker", "", "the worker that took the job; -1: none"),
	COLUMN(INT, "asset", "", "digest of the job's data"),
	COLUMN(INT, "result", "", "digest of the submitted result; 0: none"),
	COLUMN(
		STRING, "origin", "", "how the result was produced: computed, error (computed, but wrong), guessed or copied"),
	COLUMN(INT, "right", "", "1 if the result is correct"),
	COLUMN(INT, "recomputed", "", "number of validators that recomputed the result"),
	COLUMN(STRING, "state", "", "final state of the job"),
	{.name = NULL},
};
