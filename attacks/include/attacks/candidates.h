/* The validators among which an attack chooses its attackers, if only some validators vote. */
#ifndef ATTACKS_CANDIDATES_H
#define ATTACKS_CANDIDATES_H

#include "attacks/attack.h"

/* The attack has its attackers among so many first validators. A `count` of attackers on nodes concerns the voters. A
 * `fraction` always concerns all validators, so that the adversary stays the same if the number of voters changes. */
static inline uint32_t attack_n_eligible(const struct plugin_value *value, uint32_t n_validators, uint32_t n_voters)
{
	const struct attack *attack = (const void *)value->plugin;
	const struct attack_common *common = value->settings;
	const bool is_counted = common != NULL && !common->nodes.given && common->fraction < 0;
	return is_counted && attack_on_nodes(attack) && !attack_on_predictions(attack) ? n_voters : n_validators;
}

#endif
