/* The plugin `jobs`: parameters, KPIs and tables. */
#include "market.h"
#include "kpi_value.h"

#include "item_params.h"

#include "base/param_refuse.h"
#include "sim/real.h"
#include "workloads/economy.h"
#include "workloads/outside.h"

#include <math.h>
#include <stdio.h>

#define EPOCHS_MAX 1e9
#define DUE_IN_MEAN_WORK 5 /* 0.7 % of exponentially distributed jobs take longer */
#define DUE_EPOCHS_MIN 20  /* leaves time for the commands of a short job, each of which awaits a poll */

static void choose_deadlines(struct jobs *jobs)
{
	const double epochs = ceil(DUE_IN_MEAN_WORK * (double)jobs->work_ns / (double)jobs->epoch_ns);
	const int64_t due = (int64_t)fmin(fmax(epochs, DUE_EPOCHS_MIN), EPOCHS_MAX);
	jobs->due = jobs->due == PARAM_AUTO_VALUE ? due : jobs->due;
	jobs->patience = jobs->patience == PARAM_AUTO_VALUE ? due / 2 : jobs->patience;
	jobs->grace = jobs->grace == PARAM_AUTO_VALUE ? due : jobs->grace;
}

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct jobs *jobs = settings;
	choose_deadlines(jobs);
	if (!item_finish(&jobs->common, shape, param, error)) {
		return false;
	}
	if (jobs->common.validation != VALIDATION_OFF) {
		return param_refuse("validation", param, error,
			"must be off for `jobs`: every validator rates a job's result, so there is no proposed value to vote on");
	}
	if (jobs->verify == VERIFY_COPIES && jobs->workers < jobs->copies) {
		return param_refuse("copies", param, error,
			"must be at most `workers`, %lld, got %lld: each copy needs its own worker", (long long)jobs->workers,
			(long long)jobs->copies);
	}
	if ((jobs->verify == VERIFY_SPOT_CHECK || jobs->verify == VERIFY_CHALLENGE) && jobs->rate_others &&
		shape->n_validators == 1) {
		return param_refuse("verify", param, error,
			"needs at least two validators, because with `rate_others` a validator may not check its own workers");
	}
	if (jobs->capable > jobs->capabilities) {
		return param_refuse("capable", param, error, "must be at most `capabilities`, %lld, got %lld",
			(long long)jobs->capabilities, (long long)jobs->capable);
	}
	return machines_finish(jobs, param, error);
}

/* Totals of a validator's workers, over all their accounts. */
struct sums {
	double earned, reputation; /* in ether; mean over the current accounts */
	uint32_t n;
};

static struct sums workers_of(const struct outside *outside, const struct market *market, uint32_t validator)
{
	const struct jobs_replica *replica = outside_replica(outside, outside_witness(outside));
	uint32_t n_workers = (uint32_t)market->settings->workers, first = jobs_operator(market->settings) + 1;
	struct sums sums = {0};
	for (uint32_t i = 0; i < n_workers; i++) {
		const struct worker *worker = &market->workers[i];
		const money *present = jobs_account(replica, worker->account);
		if (market_home(outside, i) != validator || present == NULL) {
			continue;
		}
		for (uint32_t k = 0; k <= worker->n_names; k++) {
			const money *account = jobs_account(replica, k == 0 ? i : first + (k - 1) * n_workers + i);
			sums.earned += account == NULL ? 0 : ether(account[WORKER_EARNED]);
		}
		sums.reputation += (double)present[WORKER_REPUTATION];
		sums.n++;
	}
	sums.reputation = sums.n == 0 ? real_nan() : sums.reputation / sums.n;
	return sums;
}

/* A validator's reward is the pay of its workers. Their fees count in the profit. */
static void standing(struct outside *outside, const void *state, uint32_t node, struct app_standing *standing)
{
	const struct sums sums = workers_of(outside, state, node);
	items_standing(outside, state, node, standing);
	standing->reward = sums.earned;
	standing->reputation = sums.reputation;
}

static void worker_row(struct outside *outside, const struct jobs_replica *replica, uint32_t number, uint32_t worker)
{
	const money *account = jobs_account(replica, number);
	if (account == NULL || account[WORKER_HOME] == 0) {
		return;
	}
	outside_row(outside, JOBS_WORKERS,
		(union cell[]){
			{.integer = number},
			{.integer = worker},
			{.integer = (int64_t)account[WORKER_HOME] - 1},
			{.integer = (int64_t)account[WORKER_REPUTATION]},
			{.integer = (int64_t)account[WORKER_FINISHED]},
			{.integer = (int64_t)(account[WORKER_FINISHED] - account[WORKER_FAILED])},
			{.integer = (int64_t)account[WORKER_FAILED]},
			{.real = ether(account[WORKER_EARNED])},
			{.real = ether(account[WORKER_SPENT])},
			{.integer = account[WORKER_VERIFIED] != 0},
		});
}

static void account_for_limits(struct outside *outside, const struct market *market)
{
	const double n_jobs = (double)market->items.n_items * jobs_copies(market->settings);
	if (market->n_by_state[JOB_EXPIRED] > 0) {
		outside_bound(outside, "workload.due workload.epoch workload.grace", DEED_DISCARDED,
			(double)market->n_by_state[JOB_EXPIRED] / n_jobs);
	}
	if (market->n_by_state[JOB_CANCELLED] > 0) {
		const double withdrawn = (double)market->n_by_state[JOB_CANCELLED] / n_jobs;
		outside_bound(outside, "workload.patience workload.epoch", DEED_DISCARDED, withdrawn);
		outside_bound(outside, "workload.workers", DEED_DISCARDED, withdrawn);
	}
	if (market->verification.n_wrong > 0) {
		static const char *const keys[] = {[VERIFY_RATING] = "workload.plausible",
			[VERIFY_COPIES] = "workload.copies",
			[VERIFY_SPOT_CHECK] = "workload.checks",
			[VERIFY_CHALLENGE] = "workload.checks"};
		outside_bound(outside, keys[market->settings->verify], "wrong_accepted",
			(double)market->verification.n_wrong / (double)market->verification.n_accepted);
	}
	/* Lazy workers that guess are outvoted, and soon get no more jobs. Those that agree can win. */
	if (market->settings->verify == VERIFY_COPIES && market->verification.has_met_lazy) {
		outside_bound(outside, "workload.lazy_by", DEED_CHOSEN, 1);
	}
	if (market->observers.n_lags > 0) { /* an event waits half an interval for the next poll, and then for its answer */
		const double lag_ns = 1e9 * market->observers.lag_sum_s / (double)market->observers.n_lags;
		outside_bound(outside, "workload.poll", "observer_lag_mean_s", (double)market->settings->poll_ns / 2 / lag_ns);
		outside_bound(
			outside, "workload.request", "observer_lag_mean_s", (double)market->settings->request_ns / lag_ns);
	}
	if (market->settings->verify == VERIFY_CHALLENGE) {
		outside_bound(outside, "workload.window workload.epoch", DEED_WAITED, 0);
	}
}

/* Computes the KPIs' values while the replicas exist. */
static void report(struct outside *outside, void *state)
{
	struct market *market = state;
	const struct jobs_replica *replica = outside_replica(outside, outside_witness(outside));
	uint32_t n_workers = (uint32_t)market->settings->workers, n = jobs_operator(market->settings) + 1;
	items_report(outside, state);
	for (uint32_t i = 0; i < market->items.n_items * jobs_copies(market->settings); i++) {
		const money *job = jobs_job(replica, i);
		const struct progress *progress = &market->jobs[i];
		market->n_by_state[job == NULL ? JOB_NONE : job[JOB_STATE]]++;
		/* All income under a new name counts below. */
		if (job != NULL && progress->cheats && job[JOB_ESCROW] == 0 && job[JOB_WORKER] <= n &&
			jobs_beneficiary(market->settings, job) == job[JOB_WORKER]) {
			market->spoils += ether(progress->terms.escrow);
		}
	}
	for (uint32_t i = 0; i < n_workers; i++) {
		for (uint32_t k = 0; k <= market->workers[i].n_names; k++) {
			uint32_t account = k == 0 ? i : n + (k - 1) * n_workers + i;
			const money *cells = jobs_account(replica, account);
			market->paid += cells == NULL ? 0 : ether(cells[WORKER_EARNED]);
			outside->economy->purses[market_home(outside, i)].income += cells == NULL
				? 0
				: ether(cells[WORKER_EARNED] - cells[WORKER_SPENT]);
			market->spoils += cells == NULL || k == 0 ? 0 : ether(cells[WORKER_EARNED] - cells[WORKER_SPENT]);
			if (outside_records(outside, JOBS_WORKERS)) {
				worker_row(outside, replica, account, i);
			}
		}
	}
	observers_report(outside, &market->observers);
	verification_report(outside, market, replica);
	account_for_limits(outside, market);
	profit_enter(outside, market, replica);
}

/* KPIs. */

static const struct market *market_in(const struct measured *run)
{
	return run->application;
}

KPI_VALUE(jobs_completed, (double)market_in(run)->n_by_state[JOB_COMPLETED]);
KPI_VALUE(jobs_failed, (double)market_in(run)->n_by_state[JOB_FAILED]);
KPI_VALUE(jobs_expired, (double)market_in(run)->n_by_state[JOB_EXPIRED]);
KPI_VALUE(jobs_cancelled, (double)market_in(run)->n_by_state[JOB_CANCELLED]);
KPI_VALUE(jobs_paid, market_in(run)->paid);
KPI_VALUE(spoils, market_in(run)->spoils);

static double observer_lag(const struct measured *run)
{
	const struct observers *observers = &market_in(run)->observers;
	return observers->n_lags == 0 ? real_nan() : observers->lag_sum_s / (double)observers->n_lags;
}

KPI_VALUE(events_overdue, (double)market_in(run)->observers.n_overdue);
KPI_VALUE(observer_backlog, (double)market_in(run)->observers.backlog_max);
KPI_VALUE(observer_catchup, market_in(run)->observers.catchup_s);

static double observers_behind(const struct measured *run)
{
	const struct market *market = market_in(run);
	uint32_t n = 0;
	for (int64_t i = 0; i < market->settings->observers; i++) {
		n += market->observers.all[i].back_at != SIM_NEVER;
	}
	return n;
}

#define COUNT(name_, label_, value_, help_) \
	{ \
		KPI(COUNT, name_, label_, value_), .covers = COVERS_ALL, .help = help_ \
	}

static const struct kpi own_kpis[] = {
	{KPI(COUNT, "jobs_completed", "jobs completed", jobs_completed), .covers = COVERS_ALL, .more_is_better = true,
		.help = "number of jobs completed successfully, that is, with a rating of at least 40 out of 100, in the "
				"`jobs` workload. With `verify: copies`, each copy is counted"},
	COUNT("jobs_failed", "jobs failed", jobs_failed,
		"number of jobs that failed, that is, got a rating below 40 out of 100 or no rating, in the `jobs` "
		"workload"),
	COUNT("jobs_expired", "jobs expired", jobs_expired,
		"number of jobs that had no result by their deadline, in the `jobs` workload"),
	COUNT("jobs_cancelled", "jobs cancelled", jobs_cancelled,
		"number of jobs withdrawn because no worker took them, in the `jobs` workload"),
	{KPI(VALUE, "jobs_paid", "paid to workers", jobs_paid), .covers = COVERS_ALL, .neither_is_better = true,
		.unit = "ether", .help = "total amount paid to workers in the `jobs` workload"},
	{KPI(VALUE, "spoils", "spoils", spoils), .covers = COVERS_ALL, .unit = "ether", .shown = {"spoils", 1, 4, true},
		.help = "money that dishonest workers gained by cheating in the `jobs` workload. It includes their pay for "
				"worthless, late or missing results. It also includes what they earned under new identities, after "
				"registration fees"},
	{KPI(TIME, "observer_lag_mean_s", "lag of observers", observer_lag), .unit = "s", .shown = {"observer lag s", 1, 2},
		.shown_with = "observer_lag_mean_s", .view = VIEW_CLIENTS, .event = &(const struct kpi_event){events_overdue},
		.help = "mean lag of the observers in the `jobs` workload, from the first execution of a contract event at "
				"any validator until an observer has fetched it"},
	{KPI(COUNT, "observer_backlog_max", "largest backlog of an observer", observer_backlog), .traits = KPI_OF_SYSTEM,
		.view = VIEW_CLIENTS,
		.help = "largest backlog of an observer in the `jobs` workload: the number of contract events that it had "
				"not yet fetched when it sent a query"},
	{KPI(TIME, "observer_catchup_s", "catching up of observers", observer_catchup), .covers = COVERS_EVENTS,
		.event = &(const struct kpi_event){observers_behind}, .view = VIEW_CLIENTS, .unit = "s",
		.help = "time that observers need to catch up after their `outage` in the `jobs` workload. It lasts until "
				"the slowest observer has all events"},
	{0},
};

static const struct kpi_table kpis[] = {
	ITEMS_KPIS,
	{.kpis = own_kpis, .view = VIEW_REPLICA},
	{.kpis = verification_kpis, .view = VIEW_REPLICA},
	{.kpis = worker_profit_kpis, .view = VIEW_REPLICA},
	{.kpis = NULL},
};

static const struct column worker_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "account", "", "index of the account"),
	COLUMN(INT, "worker", "", "worker that owns the account"),
	COLUMN(INT, "validator", "", "validator of the worker"),
	COLUMN(INT, "reputation", "", "final reputation, 0 to 1000"),
	COLUMN(INT, "jobs", "", "number of jobs finished, including failed ones"),
	COLUMN(INT, "completed", "", "number of finished jobs with a rating of at least 40 out of 100"),
	COLUMN(INT, "failed", "", "number of finished jobs that failed"),
	COLUMN(REAL, "earned", "ether", "payments received"),
	COLUMN(REAL, "spent", "ether", "registration fees and slashed stake"),
	COLUMN(INT, "verified", "", "1 if the worker is approved by the market's operator at the end of the run"),
	{.name = NULL},
};

static const struct column reputation_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(REAL, "time_s", "s", "time at which the change was first executed by a validator"),
	COLUMN(INT, "account", "", "account whose reputation changed"),
	COLUMN(INT, "before", "", "previous reputation"),
	COLUMN(INT, "delta", "", "change of the reputation"),
	COLUMN(INT, "after", "", "new reputation"),
	COLUMN(STRING, "why", "", "the event that changed the reputation"),
	{.name = NULL},
};

static const struct table tables[] = {
	ITEMS_TABLES,
	[JOBS_WORKERS] = {"workers", "one row per worker's account in `jobs`, at the end", worker_columns},
	[JOBS_REPUTATION] = {"reputation", "one row per change of a worker's reputation in `jobs`", reputation_columns},
	[JOBS_JOBS] = {"jobs", "one row per job in `jobs`, with the digests of its data and its result",
		verification_columns},
	{.name = NULL},
};

#define INT(name_, member_, min_, max_, fallback_, help_) \
	{ \
		PARAM(INT, name_, struct jobs, member_), RANGE(min_, max_), .fallback = fallback_, .help = help_ \
	}
#define REAL(name_, member_, min_, max_, fallback_, help_) \
	{ \
		PARAM(REAL, name_, struct jobs, member_), RANGE(min_, max_), .fallback = fallback_, .help = help_ \
	}
#define DURATION(name_, member_, fallback_, help_) \
	{ \
		PARAM(DURATION, name_, struct jobs, member_), RANGE((double)SIM_MS, 1e18), .fallback = fallback_, \
																				   .help = help_ \
	}
#define WINDOW(name_, member_, help_) \
	{ \
		PARAM(DURATION_RANGE, name_, struct jobs, member_), .flags = PARAM_BEGINS, .no_limit = {"off", SIM_NEVER}, \
															.fallback = "off", .unit = "s", .help = help_ \
	}
#define AMOUNT(name_, member_, fallback_, help_) \
	{ \
		PARAM(AMOUNT, name_, struct jobs, member_), .max = 1e24, .fallback = fallback_, .help = help_ \
	}
#define NUMBERS(name_, member_, help_) \
	{ \
		PARAM(NUMBERS, name_, struct jobs, member_), RANGE(0, 1e6), .flags = PARAM_NONE, .fallback = "none", \
																	.help = help_ \
	}
#define FIX(name_, member_, help_) \
	{ \
		PARAM(BOOL, name_, struct jobs, member_), .fallback = "on", .help = help_ \
	}

static const struct param params[] = {
	{PARAM(PLUGIN, "arrivals", struct jobs, common.arrivals), .registry = &arrival_registry,
		.fallback = "{kind: poisson, rate: 1 /s}", .flags = PARAM_IN_LEGEND, .means = "{} arrivals",
		.help = "arrival process of jobs"},
	INT("workers", workers, 1, 10000, "10", "number of workers; worker w belongs to validator w mod n"),
	INT("requesters", requesters, 1, 10000, "5", "number of requesters, which submit jobs in turn"),
	{PARAM(CHOICE, "market", struct jobs, market), .choices = "assign|claim", .fallback = "assign",
		.help = "how jobs are matched with workers. assign: the requester picks the free worker with the best "
				"reputation; claim: free workers claim jobs themselves"},
	INT("capabilities", capabilities, 1, CAPABILITIES_MAX, "3", "number of job types, which are all equally frequent"),
	INT("capable", capable, 1, CAPABILITIES_MAX, "2", "number of job types that each worker is able to do"),
	NUMBERS("machines.processors", machines[0],
		"number of CPUs of each machine type. Each worker gets a machine of a random type"),
	NUMBERS("machines.memory", machines[1], "memory of each machine type, in GiB"),
	NUMBERS("machines.graphics", machines[2], "GPU memory of each machine type, in GiB"),
	NUMBERS("needs.processors", needs[0],
		"number of CPUs that each job type needs. These requirements are used instead of `capabilities`"),
	NUMBERS("needs.memory", needs[1], "memory that each job type needs, in GiB"),
	NUMBERS("needs.graphics", needs[2], "GPU memory that each job type needs, in GiB"),
	AMOUNT("price", price, "0.01 ether",
		"payment for a job. It is held in escrow, and then either paid to the worker or refunded to the "
		"requester"),
	INT("minimum", minimum, 0, REPUTATION_MAX, "400",
		"minimum reputation (0 to 1000) that a worker needs to get a job"),
	{PARAM(INT, "due", struct jobs, due), .flags = PARAM_AUTO, RANGE(1, EPOCHS_MAX), .fallback = "auto",
		.help = "time allowed for a job, in epochs (clock ticks of length `epoch`). auto: five times `work`, but at "
				"least 20 epochs"},
	{PARAM(INT, "patience", struct jobs, patience), .flags = PARAM_AUTO, RANGE(1, EPOCHS_MAX), .fallback = "auto",
		.help = "number of epochs after which a requester withdraws a job that no worker has taken. auto: half of the "
				"automatic `due`"},
	{PARAM(INT, "grace", struct jobs, grace), .flags = PARAM_AUTO, RANGE(0, EPOCHS_MAX), .fallback = "auto",
		.help = "grace period after a job's deadline, in epochs. If the job is still unfinished after it, the "
				"requester has the job marked as expired. auto: the automatic `due`"},
	DURATION("work", work_ns, "4 s", "mean time that a job takes (exponentially distributed)"),
	REAL("speed", speed_sigma, 0, 10, "0.25",
		"how much the workers' speeds differ: the sigma of a lognormal distribution with median 1"),
	REAL("quality", quality, 0.001, 0.999, "0.8",
		"mean quality of the workers, from 0 to 1. Each worker's quality is drawn from a beta distribution"),
	REAL("concentration", concentration, 0.01, 1e6, "10",
		"how similar the workers' qualities are: the sum of the two parameters of their beta distribution. "
		"Higher values give more similar workers"),
	REAL("variation", variation, 0, 100, "5",
		"standard deviation of a result's quality around the worker's quality, on a scale of 0 to 100"),
	REAL("rating_sd", rating_sd, 0, 1000, "5",
		"standard deviation of validators' errors when they rate a result, on a scale of 0 to 100"),
	{PARAM(CHOICE, "verify", struct jobs, verify), .choices = "rating|copies|spot-check|challenge",
		.fallback = "rating", .flags = PARAM_IN_LEGEND, .means = "computing jobs verified by {}",
		.help = "how results are verified. rating: validators rate each result; copies: several workers do each job, "
				"and the majority's result is accepted; spot-check: a validator recomputes some results; challenge: "
				"a result is accepted unless a validator disputes it"},
	{PARAM(INT, "copies", struct jobs, copies), RANGE(2, 15), .fallback = "3", .when = "verify = copies",
		.help = "number of workers that do the same job with `verify: copies`"},
	{PARAM(INT, "spares", struct jobs, spares), RANGE(0, 15), .fallback = "2", .when = "verify = copies",
		.help = "maximum number of extra workers that redo a job, one at a time, as long as no result has a majority"},
	{PARAM(REAL, "checks", struct jobs, checks), RANGE(0, 1), .fallback = "0.2",
		.when = "verify = spot-check|challenge", .flags = PARAM_IN_LEGEND | PARAM_PERCENT,
		.help = "fraction of results that a validator recomputes as a spot check"},
	{PARAM(AMOUNT, "check_price", struct jobs, check_price), .max = 1e24, .fallback = "0.01 ether",
		.when = "verify = spot-check|challenge",
		.help = "price of recomputing a result. The requester pays it for a spot check, and a validator deposits it "
				"to open a dispute"},
	{PARAM(INT, "window", struct jobs, window), RANGE(1, 1e9), .fallback = "10", .when = "verify = challenge",
		.help = "number of epochs (clock ticks) during which a result can be disputed"},
	{PARAM(REAL, "lazy", struct jobs, lazy), RANGE(0, 1), .fallback = "0", .flags = PARAM_PERCENT,
		.help = "fraction of workers that are lazy, and submit results without computing them"},
	{PARAM(CHOICE, "lazy_by", struct jobs, lazy_by), .choices = "guess|copy|agree", .fallback = "guess",
		.help = "what lazy workers submit. guess: a random answer; copy: another worker's result, if they can read "
				"one (`sealed: off`); agree: the same wrong result as all other lazy workers"},
	{PARAM(REAL, "errors", struct jobs, errors), RANGE(0, 1), .fallback = "0", .flags = PARAM_PERCENT,
		.help = "fraction of honestly computed results that are wrong by accident"},
	INT("answers", answers, 2, 1e9, "100",
		"number of possible results of a job; a guess is right with probability 1/answers"),
	{PARAM(REAL, "plausible", struct jobs, plausible), RANGE(0, 100), .fallback = "50", .when = "verify = rating",
		.flags = PARAM_IN_LEGEND, .means = "wrong results seem {} % good",
		.help = "quality that a wrong result seems to have when it is rated, on a scale of 0 to 100"},
	AMOUNT("stake", stake, "0.02 ether", "stake that a worker deposits when it registers"),
	REAL("slash", slash, 0, 1, "0.25",
		"fraction of a worker's stake that is paid to the requester if the job expires or its result is "
		"found to be wrong"),
	{PARAM(BOOL, "restake", struct jobs, restake), .fallback = "off",
		.help = "on: a slashed worker tops up its stake at once, so that every offence costs the same amount"},
	{PARAM(BOOL, "reputation", struct jobs, reputation), .fallback = "on",
		.help = "whether workers' reputations are used. off: ratings do not change reputations, and failed jobs do "
				"not exclude a worker from further jobs"},
	INT("unverify", unverify, 0, REPUTATION_MAX, "300",
		"reputation below which a worker is barred from the market, and gets no more jobs"),
	FIX("rate_once", rate_once,
		"on: a job that has been rated accepts no further ratings; off: repeated ratings count too, which "
		"the attack `re-rate` exploits"),
	FIX("pay_by_quality", pay_by_quality,
		"on: the payment for a failed job is refunded; off: the worker is paid anyway, which the attack "
		"`pay-regardless` exploits"),
	FIX("hold_deadlines", hold_deadlines,
		"on: results are refused after the deadline; off: they are accepted until the job expires, which the "
		"attack `late-submit` exploits"),
	FIX("refunds", refunds,
		"on: the payment for an expired job is refunded; off: the worker may claim it, which the attack "
		"`no-refund` exploits"),
	FIX("rate_others", rate_others,
		"on: a validator may not rate its own workers; off: it may, which the attack `self-rate` exploits"),
	{PARAM(BOOL, "sealed", struct jobs, sealed), .fallback = "on", .when = "verify = copies",
		.help = "on: results stay hidden until all workers of a job have submitted theirs; off: workers can read "
				"them earlier, and copy them (`lazy_by: copy`)"},
	AMOUNT("registration_fee", registration_fee, "0.05 ether",
		"fee that a worker pays to register. If it is 0, a worker can shed a bad reputation for free by "
		"registering again (the attack `whitewash`)"),
	INT("observers", observers, 0, 1000, "1",
		"number of observers, which read the contract's events from outside, as a blockchain's indexers do"),
	DURATION("poll", poll_ns, "10 s", "interval at which an observer queries a validator for new events"),
	INT("chunk", chunk, 1, 1e6, "100", "maximum number of events that an observer receives per query"),
	DURATION("request", request_ns, "100 ms", "time that an observer's query for events takes"),
	WINDOW("outage", outage_ns, "start and end of a period in which all observers are down"),
	WINDOW("pause", pause_ns, "start and end of a period in which the market's operator allows no new jobs"),
	EPOCH_PARAM(struct jobs, epoch_ns),
	ITEM_RULE_PARAMS,
	PARAM_END,
};

/* Rounds an altered rating to a whole number from 0 to 100. */
static void legal(const void *settings, double *row)
{
	if (isfinite(*row)) {
		*row = *row < 0 ? 0 : *row > 100 ? 100 : floor(*row + .5);
	}
}

static void tell(const void *settings, const struct command *command, char *out, size_t size)
{
	const char *kind = jobs_commands[command->kind].name;
	unsigned long long subject = command->subject;
	if (command->kind == JOBS_RATE) {
		snprintf(out, size, "rate job %llu %g", subject, command->argument.real[0]);
	} else if (command->kind >= JOBS_REGISTER && command->kind <= JOBS_UNVERIFY) {
		snprintf(out, size, "%s account %llu", kind, subject);
	} else if (command->kind == JOBS_TICK || command->kind == JOBS_PAUSE || command->kind == JOBS_RESUME) {
		snprintf(out, size, "%s", kind);
	} else {
		snprintf(out, size, "%s job %llu", kind, subject);
	}
}

static bool verifies_results(const void *settings)
{
	return ((const struct jobs *)settings)->verify != VERIFY_RATING;
}

static const char *const misconducts[] = {
	"re-rate", "pay-regardless", "late-submit", "no-refund", "self-rate", "whitewash", "lazy", "skip-check", NULL};

const struct items_app app_jobs = {
	.app =
		{
			.plugin = {PLUGIN("jobs", params, struct jobs), .finish = finish,
				.summary = "a market for computing jobs: workers do the jobs, validators rate the results, and pay and "
						   "reputation depend on the rating",
				.facts = "offers jobs"},
			.value_unit = "",
			.commands = jobs_commands,
			.rejects = jobs_rejects,
			.events = jobs_events,
			ITEMS_SHARED,
			.misconducts = misconducts,
			.shared_size = sizeof(struct jobs_shared),
			.replica_size = sizeof(struct jobs_replica),
			.undo_size = sizeof(struct jobs_undo),
			.start = jobs_start,
			.begin = jobs_begin,
			.execute = jobs_execute,
			.undo = jobs_undo,
			.digest = jobs_digest,
			.contributions = jobs_contributions,
			.outside_size = sizeof(struct market),
			.open = market_open,
			.arrives = market_arrives,
			.timers = market_timers,
			.executed = market_executed,
			.changed = items_changed,
			.kpis = kpis,
			.tables = tables,
			.checks = jobs_checks,
			.standing = standing,
			.report = report,
			.judge = market_judge,
			.tell = tell,
		},
	.happen = market_happen,
	.say = market_say,
	.legal = legal,
	.high = 100,
	.verifies_results = verifies_results,
};
