/* Guarantees of the network between honest validators, which hold whatever the faults do. */
#ifndef ENGINE_GUARANTEES_H
#define ENGINE_GUARANTEES_H

#include "engine/world.h"

/* Call it after world_faults, with the same faults. With `reliable`, messages that a fault would lose arrive late, but
 * random losses remain. No message takes longer than `max_delay_ns`, which may be SIM_NEVER. */
void world_guarantee(struct world *world, const struct plugin_list *faults, bool reliable, sim_time max_delay_ns);

/* May one of these faults crash the validator for ever? O(faults * their validators). */
bool faults_keep_down(const struct plugin_list *faults, uint32_t validator);

#endif
