/* What validators earn and spend in a run, and how selfish parties learn which strategy pays.
 *
 * The laboratory owns these data, in the run's arena, and adds the gas (lab/measure/profit.c). Applications enter effort
 * when work is done, and income in their `report`. All amounts are in ether. None of this is replicated state: effort is
 * a private cost, and no account pays it. */
#ifndef WORKLOADS_ECONOMY_H
#define WORKLOADS_ECONOMY_H

#include "workloads/app.h"
#include "workloads/fees.h"

/* Parties that choose among strategies by Thompson sampling: a party draws a plausible mean profit for each strategy
 * from what it has seen, and takes the strategy with the largest draw. Source: [russo2018]. */
struct choices {
	const char *attack;              /* the name of the attack that lets them choose, for outside_misbehaves */
	const struct plugin_list *among; /* the strategies, which are attacks */
	uint32_t every;                  /* items or jobs for which a party keeps a strategy */
	double kept;                     /* share of its weight that an observation keeps with each later one */
	uint32_t *current;               /* by party */
	uint32_t *n_done;                /* by party: items or jobs since its choice */
	struct random_stream *streams;   /* by party */
	struct experience {
		double weight, mean, squares; /* of the observed profits; squares: of their distances from the mean */
		uint32_t n_picked;
	} * experiences; /* by party and strategy */
	/* By period of `every` items, and strategy. */
	struct strategy_use {
		uint32_t n, n_known; /* reports or jobs; those whose party has seen a profit of this strategy */
		double expected;     /* the sum of these parties' mean profits */
	} * uses;
	size_t n_periods, capacity;
	struct arena *arena;
};

struct economy {
	const struct cost_settings *costs;
	double gas_price; /* 0: gas is not counted */
	struct purse {
		double effort;
		double income;       /* rewards, less lost stake and the fees that the application itself takes */
		bool punished;       /* a rule has excluded it from pay, or taken stake */
	} * purses;              /* by validator */
	bool pays;               /* some application has entered income */
	struct choices *choices; /* NULL: nobody chooses */
	/* Set by an application: the validator that pays a command's gas, or NODE_NONE. NULL: its sender. */
	uint32_t (*payer)(const struct outside *outside, const struct command *command);
};

/* Gives memory to n_parties parties, which have yet to pick a strategy. */
void choices_start(struct choices *choices, uint32_t n_parties, uint64_t seed);
/* The party has earned this profit with a strategy. */
void choices_learn(struct choices *choices, uint32_t party, uint32_t strategy, double profit);
/* Chooses the party's current strategy anew. */
void choices_pick(struct choices *choices, uint32_t party);
/* The party works on an item with its current strategy. */
void choices_use(struct choices *choices, uint32_t party, uint64_t item);

/* A validator has sent a prediction or gradient for an item. `effort` is its cost, unless an attack has saved it. */
void economy_reported(struct outside *outside, uint32_t validator, uint64_t item, double effort);

#endif
