/* Real nodes always retransmit unanswered messages, and must keep old messages for this purpose. To save that memory, which grows
 * with the length of a run, synod's nodes retransmit by default only if the scenario needs it, for example because it has a
 * fault. On a healthy network with constant delays, retransmissions change the messages and the latency by less than 10 %,
 * which `./dev law ordinary` tests. */
#include "scenarios/repetitions.h"

#include "attacks/choose.h"
#include "base/facts.h"
#include "engine/fault.h"
#include "engine/gossip.h"
#include "engine/latency.h"
#include "protocols/questions.h"
#include "scenarios/population.h"
#include "scenarios/scenario.h"

static bool has_repetitions(const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	if (scenario->mempool.plugin != NULL || scenario->network.gossip.plugin != NULL) {
		return true;
	}
	if (protocol_is_script(protocol)) {
		return protocol_is_script_on_graph(protocol);
	}
	return (protocol->ordered && !protocol->external) || plugin_declares(&scenario->protocol, "offers an exchange");
}

static bool network_loses(const struct scenario *scenario)
{
	const struct network_settings *network = &scenario->network;
	const struct gossip_settings *gossip = network->gossip.settings;
	return (network->loss > 0 && network->transport.plugin == NULL) ||
		(gossip != NULL && gossip->fanout < scenario->n_validators);
}

/* A pool of miners withholds its blocks within the protocol. */
static bool attackers_shape_messages(const struct scenario *scenario)
{
	for (size_t a = 0; a < scenario->attacks.n; a++) {
		const struct attack *attack = (const void *)scenario->attacks.values[a].plugin;
		const struct attack_common *common = scenario->attacks.values[a].settings;
		if (attack_on_nodes(attack) && attack->mine == NULL &&
			(common->nodes.leader || attack_number(common, attack_n_candidates(scenario, a)) > 0)) {
			return true;
		}
	}
	return false;
}

/* What the network, the faults and the attacks ask for, whatever the protocol. */
static enum repeating repeating_cause(const struct scenario *scenario)
{
	if (scenario->network.repetitions == REPETITIONS_ALWAYS || network_loses(scenario) ||
		attackers_shape_messages(scenario)) {
		return REPEATING_ON;
	}
	enum repeating repeating = REPEATING_OFF;
	for (size_t i = 0; i < scenario->faults.n; i++) {
		const struct plugin_value *fault = &scenario->faults.values[i];
		if (((const struct fault_common *)fault->settings)->from_ns > scenario->stop.time_ns) {
			continue; /* the run leaves it out */
		}
		if (fault_loses_messages(fault)) {
			return REPEATING_ON;
		}
		repeating = REPEATING_SLOW;
	}
	return repeating;
}

enum repeating scenario_repeating(const struct scenario *scenario)
{
	if (!has_repetitions(scenario)) {
		return REPEATING_UNUSED;
	}
	const bool has_quick_repair = ((const struct protocol *)(const void *)scenario->protocol.plugin)->ordered &&
		!plugin_declares(&scenario->protocol, "adds retransmission");
	const enum repeating cause = repeating_cause(scenario);
	return cause == REPEATING_SLOW && !has_quick_repair ? REPEATING_ON : cause;
}

#define DELAYS_DRAWN 64
/* Our choice for the ratio of the 99.9 % quantile to the mean. Below it, retransmissions changed the latencies of Raft and PBFT by
 * at most 2 %, with exponential, log-normal and Pareto delays. */
#define HEAVY_TAIL 15

/* If some delays are far above the mean, a retransmission can overtake the original. A run with any fault would then be faster
 * than the run without it. With other delays, nodes that expect no loss only save the memory for old messages. */
static bool has_heavy_tail(const struct scenario *scenario)
{
	const struct plugin_value *latency = &scenario->network.latency;
	const struct latency_model *model = (const void *)latency->plugin;
	const uint32_t n = scenario->shape.n_validators;
	if (model->constant || model->draw == NULL || n < 2) {
		return false;
	}
	const struct random_key key = random_key_make(0, RANDOM_TOPOLOGY, UINT64_MAX);
	double mean_ns = 0;
	for (uint32_t i = 0; i < DELAYS_DRAWN; i++) {
		const uint32_t from = i % n, to = (from + 1 + i / n % (n - 1)) % n;
		sim_time delay_ns;
		model->draw(latency->settings, key, i, from, &to, 1, n, &delay_ns);
		mean_ns += (double)delay_ns / DELAYS_DRAWN;
	}
	return (double)model->p999_ns(latency->settings, n) > HEAVY_TAIL * mean_ns;
}

void fit_default_repetitions(struct scenario *scenario)
{
	const enum repeating repeating = scenario_repeating(scenario);
	if (repeating != REPEATING_UNUSED && repeating != REPEATING_ON && has_heavy_tail(scenario)) {
		scenario->network.repetitions = REPETITIONS_ALWAYS;
	}
}

bool scenario_loses_at_random(const struct scenario *scenario)
{
	bool loses = scenario->network.loss > 0 && scenario->network.transport.plugin == NULL;
	for (size_t i = 0; i < scenario->faults.n; i++) {
		loses |= plugin_declares(&scenario->faults.values[i], "loses messages at random");
	}
	return loses;
}

bool scenario_may_be_disturbed(const struct scenario *scenario)
{
	return scenario->faults.n + scenario->attacks.n > 0 || scenario->network.loss > 0;
}
