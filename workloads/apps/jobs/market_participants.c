/* Requesters, workers and the operator. Each reads the state of a nearby validator and submits the next command for
 * its jobs. All check again in every epoch, so that nothing is lost when a validator fails. */
#include "market.h"

#include "sim/real.h"
#include "workloads/outside.h"

#include <math.h>
#include <string.h>

#define TERMS_BYTES 48
#define RETRY_NS (30 * SIM_SECOND) /* time until an unanswered command is repeated */
#define GREEDY_JOBS 5              /* jobs that a `late-submit` worker takes at once */

static const struct epochs *epochs_of(const void *replica)
{
	return &((const struct jobs_replica *)replica)->epochs;
}

static struct progress *progress_of(struct market *market, uint32_t job)
{
	return &market->jobs[job];
}

bool market_may_request(const struct outside *outside, struct last_request *last_request, enum jobs_command kind)
{
	sim_time now = outside_now(outside);
	if (last_request->kind == kind && now < sim_time_add(last_request->at, RETRY_NS)) {
		return false;
	}
	*last_request = (struct last_request){.kind = (uint16_t)kind, .at = now};
	return true;
}

void market_submit(struct outside *outside, uint32_t gateway, uint32_t account, enum jobs_command kind,
	uint64_t subject, int64_t argument)
{
	const struct command command = {
		.sender = gateway,
		.identity = account,
		.bytes = COMMAND_BYTES,
		.subject = subject,
		.argument = {.integer = {argument}},
		.kind = (uint16_t)kind,
	};
	outside_submit(outside, OUTSIDE_NO_ITEM, &command);
}

/* Submits a worker's command through its validator's gateway, or the next live one. */
static void worker_submits(struct outside *outside, struct market *market, uint32_t worker, uint32_t account,
	enum jobs_command kind, uint64_t subject)
{
	market_submit(outside, market_gateway(outside, market_home(outside, worker)), account, kind, subject,
		market->workers[worker].capabilities);
}

/* Unanswered offers. They expire, since the gateway may have failed. */
static uint32_t n_pending_offers(const struct outside *outside, struct offers *offers)
{
	offers->n = outside_now(outside) < sim_time_add(offers->at, RETRY_NS) ? offers->n : 0;
	return offers->n;
}

static void count_offer(const struct outside *outside, struct worker *worker, struct progress *progress)
{
	worker->offers = (struct offers){outside_now(outside), n_pending_offers(outside, &worker->offers) + 1};
	progress->offers = (struct offers){outside_now(outside), n_pending_offers(outside, &progress->offers) + 1};
}

static uint32_t n_jobs_or_offers(const struct outside *outside, struct worker *worker)
{
	return worker->n_jobs + n_pending_offers(outside, &worker->offers);
}

static void operator_submits(
	struct outside *outside, const struct market *market, enum jobs_command kind, uint64_t subject)
{
	market_submit(outside, market_gateway(outside, 0), jobs_operator(market->settings), kind, subject, 0);
}

static uint32_t requester_of(const struct market *market, uint32_t job)
{
	return (uint32_t)(market->settings->workers + market_item(market, job) % market->settings->requesters);
}

/* The gateway of a job's requester. An open item moves away from a gateway that is down, but a job outlasts its item. */
static uint32_t gateway_of(const struct outside *outside, const struct market *market, uint32_t job)
{
	const uint32_t client = outside_client(outside, market_item(market, job));
	const bool moves = !outside_serves(outside, client) && outside_is_settled(outside, market_item(market, job));
	return outside->ops->avoid_straggler(outside, moves ? outside_answerer(outside, client) : client);
}

void market_request(
	struct outside *outside, struct market *market, uint32_t job, enum jobs_command kind, int64_t argument)
{
	if (market_may_request(outside, &progress_of(market, job)->last_request, kind)) {
		market_submit(outside, gateway_of(outside, market, job), requester_of(market, job), kind, job, argument);
	}
}

/* Does the worker cheat in this way? It does if its validator is under that attack. */
static bool misbehaves(const struct outside *outside, uint32_t worker, const char *how)
{
	return outside_misbehaves(outside, market_home(outside, worker), how);
}

/* A beta variate, computed from two gamma variates. */
static double draw_beta(struct random_stream *stream, double mean, double concentration)
{
	double a = random_ln_gamma(stream, mean * concentration);
	double b = random_ln_gamma(stream, (1 - mean) * concentration);
	return 1 / (1 + real_exp(b - a));
}

bool market_open(struct outside *outside, void *state, char error[256])
{
	struct market *market = state;
	if (!items_open(outside, state, error)) {
		return false;
	}
	const struct jobs *settings = market->settings = outside_settings(outside);
	market->workers = arena_array(outside_arena(outside), struct worker, (size_t)settings->workers);
	for (uint32_t i = 0; i < settings->workers; i++) {
		struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, (UINT64_C(1) << 40) + i);
		struct worker *worker = &market->workers[i];
		worker->account = i;
		worker->quality = 100 * draw_beta(&stream, settings->quality, settings->concentration);
		worker->speed = real_exp(settings->speed_sigma * random_normal(&stream));
		for (int64_t k = 0; k < settings->capable;
			 k++) { /* starting with its own number, so that every capability exists */
			worker->capabilities |= INT64_C(1) << ((i + k) % settings->capabilities);
		}
		if (machines_are_given(settings)) {
			worker->capabilities = machines_draw(settings->machines, &stream);
		}
	}
	verification_open(outside, market);
	profit_open(outside, market);
	market->gateways = (struct epoch_gateways){.epoch_ns = settings->epoch_ns,
		.timer = &market_timers[MARKET_TIMER_EPOCH],
		.kind = JOBS_TICK,
		.of = epochs_of};
	epochs_open(outside, &market->gateways);
	outside_timer(outside, &market_timers[MARKET_TIMER_BEGIN], 0, 0); /* when the protocol has started */
	observers_open(outside, &market->observers, settings);
	return true;
}

/* The operator repeats no command that it has seen succeed. A worker that is cut off would otherwise keep the run going for ever.
 * If nothing orders the commands, the operator must also have seen the registration, or its own validator refuses the command. */
static bool operator_may_request(struct outside *outside, struct worker *worker, enum jobs_command kind)
{
	const money *seen = jobs_account(known_state(outside, market_gateway(outside, 0)), worker->account);
	const bool is_unordered = outside->replicas_differ && !market_replays(outside);
	if (is_unordered && (seen == NULL || seen[WORKER_HOME] == 0)) {
		return false;
	}
	if (worker->last_request.kind == kind && seen != NULL && (seen[WORKER_VERIFIED] != 0) == (kind == JOBS_VERIFY)) {
		return false;
	}
	return market_may_request(outside, &worker->last_request, kind);
}

/* Registers a worker's account, and has the operator verify it or withdraw the verification. A whitewashing worker
 * with a bad reputation opens a new account. */
static void advance_worker(struct outside *outside, struct market *market, uint32_t number)
{
	struct worker *worker = &market->workers[number];
	const struct jobs *settings = market->settings;
	const money *account = jobs_account(
		known_state(outside, market_gateway(outside, market_home(outside, number))), worker->account);
	if (account == NULL || account[WORKER_HOME] == 0) {
		if (market_may_request(outside, &worker->last_request, JOBS_REGISTER)) {
			worker_submits(outside, market, number, worker->account, JOBS_REGISTER, worker->account);
		}
		return;
	}
	bool spent = jobs_is_barred(settings, account);
	if (account[WORKER_VERIFIED] == 0 && !worker->was_verified) {
		if (operator_may_request(outside, worker, JOBS_VERIFY)) {
			operator_submits(outside, market, JOBS_VERIFY, worker->account);
		}
	} else if (account[WORKER_VERIFIED] != 0) {
		worker->was_verified = true;
		if (account[WORKER_REPUTATION] < settings->unverify && operator_may_request(outside, worker, JOBS_UNVERIFY)) {
			operator_submits(outside, market, JOBS_UNVERIFY, worker->account);
		}
	}
	if (worker->was_verified && spent && worker->n_jobs == 0 && misbehaves(outside, number, "whitewash")) {
		worker->account = jobs_operator(settings) + 1 + worker->n_names++ * (uint32_t)settings->workers + number;
		worker->was_verified = false;
		worker->last_request = (struct last_request){0};
		advance_worker(outside, market, number);
	}
}

/* The free eligible worker with the best reputation; ties are drawn. */
static uint32_t choose_worker(
	const struct outside *outside, const struct market *market, const struct jobs_replica *seen, uint32_t job)
{
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, (UINT64_C(3) << 40) + job);
	uint32_t best = NODE_NONE, n_tied = 0;
	money most = -1;
	for (uint32_t i = 0; i < market->settings->workers; i++) {
		struct worker *worker = &market->workers[i];
		if (n_jobs_or_offers(outside, worker) > 0 || jobs_eligible(seen, worker->account, job) != JOBS_FINE) {
			continue;
		}
		money reputation = jobs_account(seen, worker->account)[WORKER_REPUTATION];
		n_tied = reputation > most ? 1 : n_tied + (reputation == most);
		if (reputation >= most && random_below(&stream, n_tied) == 0) {
			most = reputation;
			best = i;
		}
	}
	return best;
}

/* Free workers claim the job where the market works by claims. Greedy ones do so in any market, for more jobs than
 * they can do. */
static void claim(struct outside *outside, struct market *market, const struct jobs_replica *seen, uint32_t job)
{
	struct progress *progress = progress_of(market, job);
	for (uint32_t i = 0; i < market->settings->workers; i++) {
		struct worker *worker = &market->workers[i];
		bool greedy = misbehaves(outside, i, "late-submit") || misbehaves(outside, i, "no-refund");
		uint32_t most = greedy ? GREEDY_JOBS : market->settings->market == MARKET_CLAIM;
		if (n_jobs_or_offers(outside, worker) < most && jobs_eligible(seen, worker->account, job) == JOBS_FINE) {
			count_offer(outside, worker, progress);
			worker_submits(outside, market, i, worker->account, JOBS_CLAIM, job);
		}
	}
}

static void assign_job(struct outside *outside, struct market *market, const struct jobs_replica *seen, uint32_t job)
{
	struct progress *progress = progress_of(market, job);
	const struct jobs *settings = market->settings;
	uint64_t now = seen->epochs.now, created = progress->terms.deadline - (uint64_t)settings->due;
	if (n_pending_offers(outside, &progress->offers) > 0) {
		return; /* an assignment or claim is pending */
	}
	if (now > progress->terms.deadline) {
		market_request(outside, market, job, JOBS_EXPIRE, 0);
		return;
	}
	if (now >= created + (uint64_t)settings->patience) {
		market_request(outside, market, job, JOBS_CANCEL, 0);
		return;
	}
	claim(outside, market, seen, job);
	uint32_t worker = settings->market == MARKET_ASSIGN ? choose_worker(outside, market, seen, job) : NODE_NONE;
	if (worker != NODE_NONE && progress->offers.n == 0) {
		count_offer(outside, &market->workers[worker], progress);
		market_submit(outside, gateway_of(outside, market, job), requester_of(market, job), JOBS_ASSIGN, job,
			market->workers[worker].account);
	}
}

/* Draws the job's duration and the result's quality. `pay-regardless` workers need a tenth of the time, `whitewash`
 * workers half of it. `late-submit` workers use spare machines for several jobs at once and finish between the
 * deadline and the expiry. `no-refund` workers only wait for the expiry. */
static void begin_work(struct outside *outside, struct market *market, uint32_t job)
{
	struct progress *progress = progress_of(market, job);
	struct worker *worker = &market->workers[progress->worker];
	const struct jobs *settings = market->settings;
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, (UINT64_C(2) << 40) + job);
	double ns = (double)settings->work_ns * random_exponential(&stream) / worker->speed;
	double result = worker->quality, noise = settings->variation * random_normal(&stream);
	double lateness = random_unit(&stream) / 2, epochs = (double)(settings->due + 1);
	sim_time now = outside_now(outside), from = worker->free_at > now ? worker->free_at : now;
	bool bad = misbehaves(outside, progress->worker, "pay-regardless") ||
		misbehaves(outside, progress->worker, "whitewash");
	progress->started = true;
	progress->cheats = false;
	progress->lazy = profit_is_lazy(outside, market, job);
	market->verification.has_met_lazy |= progress->lazy;
	ns = verification_begin(outside, market, job, bad, ns);
	result = progress->answer == 0 || bad ? result : settings->plausible;
	progress->no_result = misbehaves(outside, progress->worker, "no-refund");
	if (progress->no_result || misbehaves(outside, progress->worker, "late-submit")) {
		progress->cheats = true;
		from = now;
		ns = (double)settings->epoch_ns * (epochs + (progress->no_result ? 1 : lateness) * (double)settings->grace);
	} else if (misbehaves(outside, progress->worker, "pay-regardless")) {
		progress->cheats = true;
		result = 10;
		ns /= 10;
	} else if (misbehaves(outside, progress->worker, "whitewash")) {
		result = RATING_PASSES;
		ns /= 2;
	}
	result = settings->verify == VERIFY_RATING ? result + noise : progress->answer == 0 ? 100 : 0;
	progress->result = result < 0 ? 0 : result > 100 ? 100 : result;
	sim_time done_at = sim_time_add(from, ns < 1e18 ? (sim_time)ns : SIM_NEVER);
	worker->free_at = progress->cheats && from == now ? worker->free_at : done_at;
	progress->done_at = done_at;
	profit_worked(outside, market, job);
	outside_timer(outside, &market_timers[MARKET_TIMER_DONE], done_at, job);
}

/* A job has ended: its escrow is withdrawn, and the worker slashed if it is guilty. Then the job is finished. */
static void settle(
	struct outside *outside, struct market *market, const struct jobs_replica *seen, const money *job, uint32_t number)
{
	struct progress *progress = progress_of(market, number);
	const struct jobs *settings = market->settings;
	money beneficiary = jobs_beneficiary(settings, job);
	bool expired = job[JOB_STATE] == JOB_EXPIRED, slashes = settings->slash > 0 && jobs_is_guilty(seen, number);
	progress->decided = progress->decided == 0 ? outside_now(outside) : progress->decided;
	verification_settle(outside, market, seen, number);
	bool for_worker = beneficiary == job[JOB_WORKER];
	/* Honest workers claim no pay for an expired job. */
	bool asks = !for_worker || !expired || misbehaves(outside, progress->worker, "no-refund");
	bool left = job[JOB_ESCROW] != 0 && asks;
	if (left && for_worker) {
		if (market_may_request(outside, &progress->last_request, JOBS_FINALISE)) {
			worker_submits(outside, market, progress->worker, progress->account, JOBS_FINALISE, number);
		}
	} else if (left) {
		market_request(outside, market, number, JOBS_REFUND, 0);
	} else if (slashes && job[JOB_SLASHED] == 0) {
		if (market_may_request(outside, &progress->last_request, JOBS_SLASH)) {
			operator_submits(outside, market, JOBS_SLASH, number);
		}
	} else if (outside_is_settled(outside, market_item(market, number))) {
		progress->over = true;
		profit_learn(outside, market, job, number);
		outside_let_go(outside);
	}
}

static void create(struct outside *outside, struct market *market, const struct jobs_replica *seen, uint32_t job)
{
	struct progress *progress = progress_of(market, job);
	if (!market_may_request(outside, &progress->last_request, JOBS_CREATE)) {
		return;
	}
	struct job_terms *terms = arena_new(outside_arena(outside), struct job_terms);
	progress->terms.deadline = seen->epochs.now + (uint64_t)market->settings->due;
	*terms = progress->terms;
	const struct command command = {
		.sender = gateway_of(outside, market, job),
		.identity = requester_of(market, job),
		.bytes = COMMAND_BYTES + TERMS_BYTES,
		.subject = job,
		.body = terms,
		.n_body = 1,
		.kind = JOBS_CREATE,
	};
	outside_submit(outside, market_item(market, job), &command);
}

/* The job belongs to this account now. After a reorganisation this may be another worker's than before. */
static void reassign_job(struct market *market, struct progress *progress, uint32_t account)
{
	if (progress->worker != NODE_NONE && !progress->delivered) {
		market->workers[progress->worker].n_jobs--;
	}
	progress->account = account;
	progress->worker = worker_of_account(market->settings, account);
	progress->started = progress->delivered = false;
	market->workers[progress->worker].n_jobs++;
}

static void deliver(struct outside *outside, struct market *market, uint32_t job)
{
	struct progress *progress = progress_of(market, job);
	if (progress->done_at != outside_now(outside)) {
		return; /* the job was reassigned */
	}
	if (!outside_alive(outside, market_gateway(outside, market_home(outside, progress->worker)))) {
		progress->done_at = sim_time_add(outside_now(outside), market->settings->epoch_ns);
		outside_timer(outside, &market_timers[MARKET_TIMER_DELIVERY], progress->done_at, job);
		return;
	}
	market->workers[progress->worker].n_jobs--;
	progress->delivered = true;
	if (!progress->no_result) {
		market_submit(outside, market_gateway(outside, market_home(outside, progress->worker)), progress->account,
			JOBS_SUBMIT, job, verification_digest(outside, market, job));
	}
}

/* Submits the next command for a job, by the state that its requester reads. */
static void advance_job(struct outside *outside, struct market *market, uint32_t number)
{
	struct progress *progress = progress_of(market, number);
	if (progress->over || progress->spare || !outside_alive(outside, gateway_of(outside, market, number))) {
		return;
	}
	const struct jobs_replica *seen = known_state(outside, gateway_of(outside, market, number));
	const money *job = jobs_job(seen, number);
	if (job == NULL) {
		create(outside, market, seen, number);
		return;
	}
	uint32_t account = (uint32_t)job[JOB_WORKER] - 1;
	if (job[JOB_WORKER] != 0 && (progress->worker == NODE_NONE || progress->account != account)) {
		reassign_job(market, progress, account);
	}
	switch ((enum job_state)job[JOB_STATE]) {
	case JOB_CREATED:
		assign_job(outside, market, seen, number);
		break;
	case JOB_ASSIGNED:
		if (!progress->started) {
			begin_work(outside, market, number);
			const int64_t n_epochs = market->settings->due + market->settings->grace + 2;
			const sim_time epoch_ns = market->settings->epoch_ns;
			const sim_time epochs_ns = epoch_ns > SIM_NEVER / n_epochs ? SIM_NEVER : epoch_ns * n_epochs;
			outside_awaits(outside, sim_time_add(outside_now(outside), epochs_ns));
		} else if (verification_copy(outside, market, number)) {
			progress->done_at = outside_now(outside);
			deliver(outside, market, number);
		}
		if (seen->epochs.now > progress->terms.deadline + (uint64_t)market->settings->grace) {
			market_request(outside, market, number, JOBS_EXPIRE, 0);
		}
		break;
	case JOB_SUBMITTED:
	case JOB_CHALLENGED:
		progress->submitted = progress->submitted == 0 ? outside_now(outside) : progress->submitted;
		verification_advance(outside, market, seen, job, number);
		break;
	default:
		settle(outside, market, seen, job, number);
		break;
	}
}

void market_open_job(struct outside *outside, struct market *market, uint32_t number)
{
	market->open = arena_grow(outside_arena(outside), market->open, sizeof(*market->open), market->n_open,
		market->n_open + 1, &market->open_capacity);
	market->open[market->n_open++] = number;
	outside_hold(outside); /* until its escrow is paid out */
}

void market_arrives(struct outside *outside, void *state, uint32_t item)
{
	struct market *market = state;
	const struct jobs *settings = market->settings;
	struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, item);
	struct job_terms terms = {
		.escrow = settings->price,
		.minimum = (uint32_t)settings->minimum,
		.capability = (uint32_t)random_below(&stream, (uint64_t)settings->capabilities),
		.asset = jobs_asset(outside_seed(outside), item),
	};
	uint32_t n = jobs_copies(settings), first = item * n;
	terms.needs = machines_are_given(settings) ? machines_draw_needs(settings->needs, &stream) : 0;
	items_expect(outside, &market->items, item);
	market->jobs = arena_grow(
		outside_arena(outside), market->jobs, sizeof(*market->jobs), first, (size_t)first + n, &market->jobs_capacity);
	for (uint32_t i = first; i < first + n; i++) {
		bool spare = n > 1 && i - first >= (uint32_t)settings->copies;
		market->jobs[i] = (struct progress){.terms = terms, .result = real_nan(), .worker = NODE_NONE, .spare = spare};
		if (!spare) {
			market_open_job(outside, market, i);
		}
	}
	for (uint32_t i = first; i < first + n; i++) {
		advance_job(outside, market, i);
	}
}

/* The operator starts and ends the scenario's pause. */
static void enforce_pause(struct outside *outside, struct market *market)
{
	const sim_time *pause = market->settings->pause_ns;
	const money *totals = ((const struct jobs_replica *)known_state(outside, market_gateway(outside, 0)))->totals.all;
	sim_time now = outside_now(outside);
	bool paused = totals[TOTAL_HALTED] != 0, should = pause[0] != SIM_NEVER && now >= pause[0] && now < pause[1];
	if (paused != should && market_may_request(outside, &market->last_request, should ? JOBS_PAUSE : JOBS_RESUME)) {
		operator_submits(outside, market, should ? JOBS_PAUSE : JOBS_RESUME, 0);
	}
}

/* All participants check their jobs and accounts. */
static void advance_all(struct outside *outside, void *state, uint64_t unused)
{
	struct market *market = state;
	size_t n = 0;
	enforce_pause(outside, market);
	reorgs_retry(outside, market);
	for (uint32_t i = 0; i < market->settings->workers; i++) {
		advance_worker(outside, market, i);
	}
	for (size_t i = 0; i < market->n_open && !outside_is_over(outside); i++) {
		uint32_t job = market->open[i];
		advance_job(outside, market, job);
		market->open[n] = job;
		n += !progress_of(market, job)->over;
	}
	market->n_open = outside_is_over(outside) ? market->n_open : n;
}

static void on_epoch(struct outside *outside, void *state, uint64_t unused)
{
	struct market *market = state;
	advance_all(outside, market, 0);
	market->idle = market->n_open == 0 && !outside_more(outside);
	if (!market->idle) {
		epochs_happen(outside, &market->gateways);
	}
}

static void on_done(struct outside *outside, void *state, uint64_t job)
{
	deliver(outside, state, (uint32_t)job);
}

static bool is_still_assigned(const struct outside *outside, const void *state, uint64_t job)
{
	return ((const struct market *)state)->jobs[job].done_at == outside_now(outside);
}

static void on_recomputed(struct outside *outside, void *state, uint64_t job)
{
	advance_job(outside, state, (uint32_t)job);
}

static void on_executed(struct outside *outside, void *state, uint64_t job)
{
	progress_of(state, (uint32_t)job)->awaits_check = false;
	advance_job(outside, state, (uint32_t)job);
}

const struct app_timer market_timers[] = {
	[MARKET_TIMER_BEGIN] = {{"registrations", NULL}, advance_all}, /* expires at once */
	[MARKET_TIMER_EPOCH] = {{"epoch", "workload.epoch", .only_ticks = true}, on_epoch},
	[MARKET_TIMER_DONE] = {{"work done", "workload.work"}, on_done, is_still_assigned},
	[MARKET_TIMER_DELIVERY] = {{"retry of a delivery", "workload.epoch"}, on_done, is_still_assigned},
	[MARKET_TIMER_RECOMPUTED] = {{"result recomputed", "workload.work"}, on_recomputed},
	[MARKET_TIMER_EXECUTED] = {{"log executed", NULL}, on_executed}, /* expires at once */
	[MARKET_TIMER_POLL] = {{"poll", "workload.poll"}, observer_requests},
	[MARKET_TIMER_OUTAGE] = {{"end of the outage", "workload.outage"}, observer_requests},
	[MARKET_TIMER_ANSWER] = {{"answer to a poll", "workload.request"}, observer_receives},
	{.kind = {NULL, NULL}},
};

/* Removes an offer whose claim or assignment has been executed. */
static void close_offer(const struct outside *outside, struct market *market, const struct command *command)
{
	struct progress *progress = progress_of(market, (uint32_t)command->subject);
	uint32_t account = command->kind == JOBS_CLAIM ? command->identity : (uint32_t)command->argument.integer[0];
	struct worker *worker = &market->workers[worker_of_account(market->settings, account)];
	progress->offers.n -= n_pending_offers(outside, &progress->offers) > 0;
	worker->offers.n -= n_pending_offers(outside, &worker->offers) > 0;
}

/* A requester reads the state only when the replica has reached the end of its log. Halfway through a replay, the job would
 * seem to lack a step that the requester has already taken. */
static void check_job(struct outside *outside, struct market *market, uint32_t job)
{
	struct progress *progress = progress_of(market, job);
	if (!market_replays(outside)) {
		advance_job(outside, market, job);
	} else if (!progress->awaits_check) {
		progress->awaits_check = true;
		outside_after(outside, &market_timers[MARKET_TIMER_EXECUTED], 0, job);
	}
}

/* The sender of a command, and the job's requester, react to its effect. */
static void react(struct outside *outside, struct market *market, uint32_t node, const struct command *command,
	const struct effect *effect)
{
	uint32_t job = (uint32_t)command->subject;
	bool of_job = market_is_of_job(command);
	if (node == command->sender && (command->kind == JOBS_CLAIM || command->kind == JOBS_ASSIGN)) {
		close_offer(outside, market, command);
	}
	if (of_job && node == command->sender && effect->reject != JOBS_FINE &&
		progress_of(market, job)->last_request.kind == command->kind) {
		progress_of(market, job)->last_request = (struct last_request){
			0}; /* may be submitted again at the next check */
	}
	if (of_job && node == gateway_of(outside, market, job) && effect->n_events > 0) {
		uint32_t n = jobs_copies(market->settings), first = job / n * n;
		for (uint32_t i = first; i < first + n; i++) {
			check_job(outside, market, i);
		}
	}
	for (uint32_t i = 0; !of_job && node == command->sender && i < market->settings->workers; i++) {
		if (market->workers[i].account == command->subject) {
			advance_worker(outside, market, i);
		}
	}
}

void market_executed(struct outside *outside, void *state, uint32_t node, const struct command *command,
	struct log_place place, const struct effect *effect)
{
	struct market *market = state;
	if (command->kind == JOBS_TICK) {
		return;
	}
	market->latest = place;
	if (command->kind < JOBS_TICK && effect->reject == JOBS_FINE && effect->n_events == 0 && effect->detail == NULL) {
		return; /* a rating that closed nothing */
	}
	/* Copies, since submitting may move the command and overwrite its events. */
	const struct command asked = *command;
	struct app_event events[EVENTS_MOST] = {{0}};
	struct effect came_to = *effect;
	memcpy(events, effect->events == NULL ? events : effect->events, effect->n_events * sizeof(*events));
	came_to.events = events;
	observers_publish(outside, &market->observers, node, &asked, &came_to);
	ratings_record(outside, market, &asked, &came_to);
	if (asked.kind == JOBS_CHECK && came_to.reject == JOBS_FINE) {
		progress_of(market, (uint32_t)asked.subject)->checker = asked.identity + 1;
	}
	if (asked.kind < JOBS_TICK) {
		items_executed(outside, state, node, &asked, place, effect);
		ratings_repeat(outside, market, node, &came_to);
	}
	if (!outside_is_over(outside)) {
		reorgs_handle(outside, market, node, &asked, &came_to);
		react(outside, market, node, &asked, &came_to);
	}
}

void market_judge(struct outside *outside, void *state)
{
	observers_judge(outside, &((const struct market *)state)->observers);
}
