#include "scenarios/repetitions.h"

#include "attacks/choose.h"
#include "base/facts.h"
#include "engine/fault.h"
#include "engine/gossip.h"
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

enum repeating scenario_repeating_cause(const struct scenario *scenario)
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
	const enum repeating cause = scenario_repeating_cause(scenario);
	return cause == REPEATING_SLOW && !has_quick_repair ? REPEATING_ON : cause;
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
