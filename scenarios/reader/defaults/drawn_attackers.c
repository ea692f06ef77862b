/* Keeps the attackers that synod draws apart from the validators that faults take out. A crashed attacker neither attacks nor
 * costs an honest validator, so an overlap would test less than the scenario says. The lists belong to the reader's pool. */
#include "point.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "scenarios/population.h"

#include <assert.h>

/* A fault that hits everybody must not hide the victims of another. The time of a fault does not matter, so that the points of a
 * sweep over `from`, and the two sides of `synod effect --without`, have the same attackers. */
static void mark_victims(const struct scenario *scenario, const struct plugin_value *fault, bool *is_victim)
{
	const uint32_t n = scenario->shape.n_validators;
	const struct node_list *victims = plugin_setting(fault, "lists victims");
	if (victims == NULL || victims->n >= n) {
		return;
	}
	/* The attackers must not depend on the protocol, and validator 0 leads first in most protocols. A fault of the leader
	 * can still hit an attacker, if the leader has changed before the fault begins. */
	is_victim[0] |= victims->leader;
	for (size_t i = 0; i < victims->n && victims->nodes[i] < n; i++) {
		is_victim[victims->nodes[i]] = true;
	}
}

void keep_attackers_from_faults(struct reader *reader, const struct scenario *scenario)
{
	if (scenario->attacks.n == 0 || scenario->faults.n == 0) {
		return;
	}
	const uint32_t n = scenario->shape.n_validators;
	assert(n > 0);
	bool *is_victim = arena_array(reader->scratch, bool, n);
	for (size_t i = 0; i < scenario->faults.n; i++) {
		mark_victims(scenario, &scenario->faults.values[i], is_victim);
	}
	uint32_t *victims = arena_array(reader->scratch, uint32_t, n);
	size_t n_victims = 0;
	for (uint32_t i = 0; i < n; i++) {
		if (is_victim[i]) {
			victims[n_victims++] = i;
		}
	}
	for (size_t a = 0; a < scenario->attacks.n && n_victims > 0; a++) {
		struct attack_common *common = scenario->attacks.values[a].settings;
		if (!common->nodes.given && !attack_is_by_clients(scenario, a)) {
			common->drawn_last = (struct node_list){
				.n = n_victims, .nodes = intern(&reader->interned, victims, n_victims * sizeof(*victims))};
		}
	}
}
