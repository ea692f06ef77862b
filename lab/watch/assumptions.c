#include "assumptions.h"

#include "watch.h"

#include "engine/guarantees.h"
#include "engine/transport.h"

const struct transport_settings *assumptions_transport(const struct scenario *scenario)
{
	static const struct transport_settings plain = {.window_bytes = INT64_MAX};
	bool orders = scenario->assumes.enforced && scenario->assumes.ordered_links == STATED_ON;
	return orders && scenario->network.transport.settings == NULL ? &plain : scenario->network.transport.settings;
}

void assumptions_start(struct lab *lab)
{
	const struct assumptions *assumes = &lab->scenario->assumes;
	bool reliable = assumes->reliable_links == STATED_ON;
	if (assumes->enforced && (reliable || assumes->max_delay_ns != SIM_NEVER)) {
		world_guarantee(&lab->world, &lab->scenario->faults, reliable, assumes->max_delay_ns);
	}
}

/* A validator that will stay down counts from the start, since its crash may come while another one recovers. */
static bool lacks_memory(const struct lab *lab, uint32_t validator)
{
	const struct world *world = &lab->world;
	if (!world->nodes[validator].alive || faults_keep_down(&lab->scenario->faults, validator)) {
		return true;
	}
	if (world->traffic->n_recovered != NULL) {
		return world->traffic->n_recovered[validator] != world->nodes[validator].n_downs;
	}
	return watch_reached(lab, validator) < lab->watch->reported[validator].recovers_with;
}

bool assumptions_spare(struct world *world, uint32_t validator)
{
	const struct lab *lab = world->host;
	const struct assumptions *assumes = &lab->scenario->assumes;
	if (!assumes->enforced || assumes->max_amnesia == INT64_MAX) {
		return false;
	}
	int64_t n = 1;
	for (uint32_t i = 0; i < world->n_validators; i++) {
		n += i != validator && lacks_memory(lab, i);
	}
	return n > assumes->max_amnesia;
}
