/* Every declared timer that expires passes through this file. */
#include "sim/timer_kind.h"

void world_timer_expires(struct world *world, const struct timer_kind *timer, sim_time waited_ns)
{
}
