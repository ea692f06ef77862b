/* Makes the faults of a run obey the scenario's assumptions, if it has `assumes.enforced`. */
#ifndef LAB_WATCH_ASSUMPTIONS_H
#define LAB_WATCH_ASSUMPTIONS_H

#include "lab.h"

/* The settings of the run's connections, which keep the order of messages; NULL: it has none. */
const struct transport_settings *assumptions_transport(const struct scenario *scenario);
/* Call it after world_faults. */
void assumptions_start(struct lab *lab);
/* `spares` of struct host_ops: would the crash leave more than `max_amnesia` validators without their memory? */
bool assumptions_spare(struct world *world, uint32_t validator);

#endif
