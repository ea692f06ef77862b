/* Coordinated attacks on protocols that propose blocks in slots and vote on them. */
#include "on_nodes.h"

NEEDS(needs_plots, NEEDS_PLOTS);

/* Neu, Tas, Tse, "Ebb-and-Flow Protocols", S&P 2021, section II; Schwarz-Schilling and others, "Three Attacks on
 * Proof-of-Stake Ethereum", FC 2022, section 4. */

static struct plot balance(const void *settings)
{
	return (struct plot){.kind = PLOT_BALANCE};
}

const struct attack attack_balancing = {
	.plugin = {PLUGIN("balancing", attack_who_params, struct attack_who),
		.summary = "prevents finality by keeping the votes for two competing branches balanced, which needs about a "
				   "third of the stake (Neu, Tas and Tse 2021)",
		.finish = attack_nodes_finish},
	.knows = "all public blocks and votes, and the next proposers. All attackers act together",
	.plot = balance,
	.needs = needs_plots,
};

/* Schwarz-Schilling and others, FC 2022, section 3. */

struct attack_reorg {
	struct attack_common common;
	sim_time lead_ns;
};

static struct plot reorg(const void *settings)
{
	return (struct plot){.kind = PLOT_REORG, .lead_ns = ((const struct attack_reorg *)settings)->lead_ns};
}

static const struct param reorg_params[] = {
	ATTACK_WHO_PARAMS(struct attack_reorg),
	{PARAM(DURATION, "lead", struct attack_reorg, lead_ns), .flags = PARAM_AUTO, .max = 1e15, .fallback = "auto",
		.auto_delays = {0.5},
		.help = "how long before the next slot the attacker publishes its withheld block. The attack works if this "
				"block arrives too late for the next proposer to build on it, but reaches the other validators "
				"before that proposer's block does"},
	PARAM_END,
};

const struct attack attack_ex_ante_reorg = {
	.plugin = {PLUGIN("ex-ante-reorg", reorg_params, struct attack_reorg),
		.summary = "withholds its block and votes, and publishes them late so that the next proposer's block is "
				   "dropped from the chain (Schwarz-Schilling et al. 2022)",
		.finish = attack_nodes_finish},
	.knows = "the next proposers and the network's delays. All attackers act together",
	.plot = reorg,
	.needs = needs_plots,
};
