/* The effort and the profit of workers and checkers, and workers that choose whether to work. A worker's accounts count
 * for its validator: see workloads/economy.h. */
#include "market.h"

#include "kpi_value.h"

#include "base/facts.h"
#include "sim/real.h"
#include "workloads/economy.h"
#include "workloads/outside.h"

/* Requesters and the operator pay for their own commands, whichever gateway they use. */
static uint32_t payer(const struct outside *outside, const struct command *command)
{
	const struct jobs *settings = outside_settings(outside);
	switch (command->kind) {
	case JOBS_REGISTER:
	case JOBS_CLAIM:
	case JOBS_SUBMIT:
	case JOBS_FINALISE:
		return market_home(outside, worker_of_account(settings, command->identity));
	case JOBS_CHALLENGE:
		return settings->verify == VERIFY_CHALLENGE ? command->sender : NODE_NONE;
	default:
		return command->kind < JOBS_TICK || command->kind == JOBS_CHECK ? command->sender : NODE_NONE;
	}
}

/* NULL: no worker chooses. */
static struct choices *choices_of(const struct outside *outside)
{
	return outside->adversary->chosen == NULL ? outside->economy->choices : NULL;
}

void profit_open(struct outside *outside, struct market *market)
{
	assert(outside->economy != NULL);
	outside->economy->payer = payer;
	if (market->settings->verify == VERIFY_CHALLENGE) { /* validators rate a disputed result by recomputing it */
		market->items.effort = ether(outside->economy->costs->check);
	}
	if (choices_of(outside) != NULL) {
		choices_start(choices_of(outside), (uint32_t)market->settings->workers, outside_seed(outside));
	}
}

bool profit_is_lazy(struct outside *outside, struct market *market, uint32_t job)
{
	struct progress *progress = &market->jobs[job];
	struct worker *worker = &market->workers[progress->worker];
	struct choices *choices = choices_of(outside);
	uint32_t home = market_home(outside, progress->worker);
	progress->chosen = choices != NULL && outside_misbehaves(outside, home, choices->attack);
	if (!progress->chosen) {
		return worker->lazy || outside_misbehaves(outside, home, "lazy");
	}
	if (!worker->has_chosen || choices->n_done[progress->worker] >= choices->every) {
		worker->has_chosen = true;
		choices_pick(choices, progress->worker);
	}
	choices_use(choices, progress->worker, market_item(market, job));
	progress->strategy = choices->current[progress->worker];
	return plugin_declares(&choices->among->values[progress->strategy], "skips the work");
}

static bool is_computed(const struct progress *progress)
{
	return !progress->no_result && (progress->origin == ORIGIN_COMPUTED || progress->origin == ORIGIN_ERROR);
}

void profit_worked(struct outside *outside, struct market *market, uint32_t job)
{
	struct progress *progress = &market->jobs[job];
	uint32_t home = market_home(outside, progress->worker);
	double share = is_computed(progress);
	if (!progress->lazy && !progress->cheats && outside_misbehaves(outside, home, "whitewash")) {
		share = .5; /* like its time */
	}
	progress->effort = share * ether(outside->economy->costs->job);
	outside->economy->purses[home].effort += progress->effort;
}

void profit_checked(struct outside *outside, uint32_t validator)
{
	outside->economy->purses[validator].effort += ether(outside->economy->costs->check);
}

/* Pay less effort, lost stake, and the gas of submitting and of collecting the pay. */
static double profit_of(const struct outside *outside, const struct market *market, const money *job, uint32_t number)
{
	const struct progress *progress = &market->jobs[number];
	bool paid = job[JOB_ESCROW] == 0 && jobs_beneficiary(market->settings, job) == job[JOB_WORKER];
	double fee = (GAS_TRANSACTION + GAS_BYTE * COMMAND_BYTES) * outside->economy->gas_price;
	double profit = -progress->effort - (job[JOB_SLASHED] == 0 ? 0 : ether(job[JOB_SLASHED] - 1));
	profit -= progress->no_result ? 0 : fee;
	if (paid) {
		profit += ether(progress->terms.escrow) - fee;
	}
	return profit;
}

void profit_learn(struct outside *outside, struct market *market, const money *job, uint32_t number)
{
	struct progress *progress = &market->jobs[number];
	if (progress->chosen && job[JOB_WORKER] != 0) {
		progress->chosen = false;
		choices_learn(
			choices_of(outside), progress->worker, progress->strategy, profit_of(outside, market, job, number));
	}
}

/* A checker earns its price. A validator whose dispute fails loses its deposit. */
static void enter_check(
	struct outside *outside, const struct market *market, const struct jobs_replica *replica, uint32_t number)
{
	struct purse *purses = outside->economy->purses;
	double price = ether(market->settings->check_price);
	if (market->jobs[number].checker != 0) {
		purses[market->jobs[number].checker - 1].income += price;
	}
	if (jobs_is_disputed(replica, number) && jobs_job(replica, number)[JOB_STATE] == JOB_COMPLETED) {
		purses[(size_t)jobs_result(replica, number)[RESULT_CHALLENGER] - 1].income -= price;
	}
}

void profit_enter(struct outside *outside, struct market *market, const struct jobs_replica *replica)
{
	for (uint32_t i = 0; i < market->items.n_items * jobs_copies(market->settings); i++) {
		const struct progress *progress = &market->jobs[i];
		const money *job = jobs_job(replica, i);
		if (job == NULL || job[JOB_WORKER] == 0 || !progress->started || !progress->over) {
			continue;
		}
		struct worker *worker = &market->workers[progress->worker];
		bool cheats = progress->cheats || !is_computed(progress);
		market->profits[cheats].sum += profit_of(outside, market, job, i);
		market->profits[cheats].n++;
		worker->cheated |= cheats;
		worker->punished |= job[JOB_SLASHED] > 1;
		enter_check(outside, market, replica, i);
	}
	for (uint32_t i = 0; i < market->settings->workers; i++) {
		const struct worker *worker = &market->workers[i];
		const money *account = jobs_account(replica, worker->account);
		bool barred = account != NULL && worker->was_verified && jobs_is_barred(market->settings, account);
		market->n_honest_punished += !worker->cheated && (worker->punished || barred);
	}
	outside->economy->pays = true;
}

static double mean_profit(const struct measured *run, bool cheats)
{
	const struct job_profits *profits = &((const struct market *)run->application)->profits[cheats];
	return profits->n == 0 ? real_nan() : profits->sum / profits->n;
}

KPI_VALUE(job_profit_honest, mean_profit(run, false));
KPI_VALUE(job_profit_lazy, mean_profit(run, true));
KPI_VALUE(workers_punished, ((const struct market *)run->application)->n_honest_punished);

const struct kpi worker_profit_kpis[] = {
	{KPI(VALUE, "job_profit_honest", "profit from a computed job", job_profit_honest), .traits = KPI_OF_SYSTEM,
		.unit = "ether", .more_is_better = true,
		.help = "mean profit of a worker from a job done honestly in the `jobs` workload: its pay minus `costs.job`, "
				"gas and slashed stake"},
	{KPI(VALUE, "job_profit_lazy", "profit from a job with cheating", job_profit_lazy), .traits = KPI_OF_SYSTEM,
		.unit = "ether",
		.help = "mean profit of a worker from a job on which it cheats, for example by being lazy, in the `jobs` "
				"workload"},
	{KPI(COUNT, "workers_punished", "honest workers punished", workers_punished), .covers = COVERS_ALL,
		.help = "number of honest workers that were punished in the `jobs` workload: they never cheated, but lost "
				"stake or were barred from further jobs"},
	{0},
};
