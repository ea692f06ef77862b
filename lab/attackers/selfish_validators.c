/* The run's economy (workloads/economy.h), and the validators of the attack `choose`.
 *
 * A reward rule pays for a session as a whole, so a validator changes its strategy only between sessions. It learns a
 * session's profit when the treasury has calculated the shares, some epochs later. An item belongs to the session in which
 * its seal ends.
 *
 * A validator first tries each strategy, and then uses Thompson sampling (Russo and others 2018). It draws a number
 * from N(m, v/k) for each strategy, and picks the strategy with the largest number. Here, m is the mean of the
 * strategy's k observed profits. v is the largest variance of any strategy's profits, plus the squared range of the
 * strategies' means. Old observations are discounted (`memory`). */
#include "selfish_validators.h"

#include "environment.h"
#include "clients/item_arrivals.h"
#include "measure/kpis.h"

#include "attacks/choose.h"
#include "workloads/adversary.h"
#include "workloads/economy.h"
#include "workloads/treasury.h"

/* One validator in one session. */
struct turn {
	uint32_t strategy, n_items;
	double spent; /* effort and gas, in ether */
};

struct selfish {
	struct turn *turns;  /* by session and validator */
	struct turn *before; /* by validator: effort and items since its choice, at the beginning of the session */
	uint64_t n_sessions, n_learnt;
	sim_time session_ns;
	transaction_id n_charged; /* the gas of the transactions below this number is in `turns` */
};

/* NULL: there is none. */
static const struct plugin_value *choosing_attack(const struct lab *lab)
{
	for (size_t a = 0; a < lab->scenario->attacks.n; a++) {
		if (attack_strategies(&lab->scenario->attacks.values[a]) != NULL) {
			return &lab->scenario->attacks.values[a];
		}
	}
	return NULL;
}

static uint64_t session_at(const struct lab *lab, const struct selfish *selfish, sim_time arrived)
{
	return (uint64_t)(sim_time_add(arrived, lab->common->seal_ns) / selfish->session_ns);
}

static void charge_gas(const struct lab *lab, struct selfish *selfish)
{
	for (; selfish->n_charged < lab->transactions->n; selfish->n_charged++) {
		const struct transaction *transaction = transaction_of(lab, selfish->n_charged);
		uint32_t payer = gas_payer(lab, selfish->n_charged);
		if (payer == NODE_NONE || transaction->item >= lab->items->n) {
			continue;
		}
		uint64_t session = session_at(lab, selfish, item_of(lab, transaction->item)->arrived);
		if (session < selfish->n_sessions) {
			selfish->turns[session * lab->world.n_validators + payer].spent +=
				(double)transaction_gas(lab, selfish->n_charged) * lab->environment->economy->gas_price;
		}
	}
}

/* Validators learn from the sessions before `end` whose shares are known. */
static void learn(const struct lab *lab, struct selfish *selfish, uint64_t end)
{
	const struct treasury *treasury = outside_replica(lab->treasury, outside_gateway(lab->treasury, 0));
	for (uint64_t session = selfish->n_learnt; session < end; session++) {
		if (isnan(treasury_session_income(treasury, session, 0))) {
			continue; /* it is still open, or the operator has given it up */
		}
		for (uint32_t i = 0; i < lab->world.n_validators; i++) {
			const struct turn *turn = &selfish->turns[session * lab->world.n_validators + i];
			if (turn->n_items > 0) {
				choices_learn(lab->environment->economy->choices, i, turn->strategy,
					treasury_session_income(treasury, session, i) - turn->spent);
			}
		}
		selfish->n_learnt = session + 1;
	}
}

static void end_session(struct world *world, void *context, uint64_t session);

static void await_end(struct lab *lab, struct selfish *selfish, uint64_t session)
{
	double end_ns = (double)(session + 1) * (double)selfish->session_ns;
	if (session < selfish->n_sessions && end_ns < 9e18) {
		sim_time at = (sim_time)(session + 1) * selfish->session_ns - lab->common->seal_ns;
		world_call_at(&lab->world, at, end_session, selfish, session);
	}
}

static void end_session(struct world *world, void *context, uint64_t session)
{
	struct lab *lab = world->host;
	struct selfish *selfish = context;
	struct economy *economy = lab->environment->economy;
	struct choices *choices = economy->choices;
	for (uint32_t i = 0; i < world->n_validators; i++) {
		struct turn *turn = &selfish->turns[session * world->n_validators + i];
		turn->strategy = choices->current[i];
		turn->n_items = choices->n_done[i] - selfish->before[i].n_items;
		turn->spent += economy->purses[i].effort - selfish->before[i].spent;
	}
	charge_gas(lab, selfish);
	learn(lab, selfish, session);
	for (uint32_t i = 0; i < world->n_validators; i++) {
		if (choices->n_done[i] >= choices->every) {
			choices_pick(choices, i);
		}
		selfish->before[i] = (struct turn){.n_items = choices->n_done[i], .spent = economy->purses[i].effort};
	}
	await_end(lab, selfish, session + 1);
}

static void start_validators(struct lab *lab, struct choices *choices)
{
	const struct treasury_settings *rewards = lab->scenario->rewards.settings;
	struct arena *arena = &lab->world.arena;
	uint32_t n = lab->world.n_validators;
	assert(rewards != NULL);
	struct selfish *selfish = arena_new(arena, struct selfish);
	selfish->n_sessions = (uint64_t)rewards->sessions;
	selfish->session_ns = (sim_time)fmin((double)rewards->epochs * (double)rewards->epoch_ns, 9e18);
	selfish->turns = arena_array(arena, struct turn, selfish->n_sessions * n);
	selfish->before = arena_array(arena, struct turn, n);
	choices_start(choices, n, lab->seed);
	for (uint32_t i = 0; i < n; i++) {
		choices_pick(choices, i);
	}
	lab->environment->adversary->chosen = choices->current;
	await_end(lab, selfish, session_at(lab, selfish, 0));
}

void economy_start(struct lab *lab)
{
	const struct cost_settings *costs = &lab->scenario->costs;
	const struct plugin_value *attack = choosing_attack(lab);
	struct arena *arena = &lab->world.arena;
	if (lab->app->has_clients && lab->treasury == NULL) {
		return;
	}
	struct economy *economy = lab->environment->economy = arena_new(arena, struct economy);
	economy->costs = costs;
	economy->gas_price = costs->block_gas == INT64_MAX ? 0 : (double)costs->gas_price / (double)MONEY_ETHER;
	economy->purses = arena_array(arena, struct purse, lab->world.n_validators);
	if (lab->treasury != NULL) {
		lab->treasury->economy = economy;
	}
	if (attack == NULL) {
		return;
	}
	const struct attack_choose *choose = attack->settings;
	economy->choices = arena_new(arena, struct choices);
	*economy->choices = (struct choices){.attack = attack->plugin->name,
		.among = &choose->among,
		.every = (uint32_t)choose->every,
		.kept = 1 - 1 / (double)choose->memory,
		.arena = arena};
	if (!attack_workers_choose(choose)) {
		start_validators(lab, economy->choices);
	}
}
