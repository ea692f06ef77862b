/* See trusted_validator.h. */
#include "trusted_validator.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "scenarios/population.h"

#include <string.h>

#define FACT_TRUSTS "trusts a validator"
#define NOBODY INT64_MAX /* the aggregator then uses the median */

static int64_t first_honest(struct lab *lab)
{
	const struct scenario *scenario = lab->scenario;
	if (workload_population(&scenario->workload) > 0) {
		return NOBODY; /* no client takes part in all rounds */
	}
	const uint32_t n = lab->world.n_validators;
	bool *attacks = arena_array(&lab->world.arena, bool, n), *drawn = arena_array(&lab->world.arena, bool, n);
	for (size_t a = 0; a < scenario->attacks.n; a++) {
		attack_nodes(scenario->attacks.values[a].settings, lab->seed, attack_n_candidates(scenario, a), drawn);
		for (uint32_t i = 0; i < n; i++) {
			attacks[i] |= drawn[i];
		}
	}
	uint32_t first = 0;
	while (first < n && attacks[first]) {
		first++;
	}
	return first < n ? (int64_t)first : NOBODY;
}

const struct plugin_value *aggregator_of_run(struct lab *lab)
{
	const struct plugin_value *given = &lab->scenario->aggregator;
	const int64_t *trusted = given->plugin == NULL ? NULL : plugin_setting(given, FACT_TRUSTS);
	if (trusted == NULL || *trusted != PARAM_AUTO_VALUE) {
		return given;
	}
	struct plugin_value *copy = arena_new(&lab->world.arena, struct plugin_value);
	const size_t size = given->plugin->settings_size;
	*copy = (struct plugin_value){given->plugin, memcpy(arena_alloc(&lab->world.arena, size), given->settings, size)};
	*(int64_t *)(uintptr_t)plugin_setting(copy, FACT_TRUSTS) = first_honest(lab);
	return copy;
}
