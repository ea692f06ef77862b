/* Finds out whether a run would have had the same result with any other seed. */
#ifndef LAB_SEED_USE_H
#define LAB_SEED_USE_H

#include "lab.h"

/* Returns true only if the seed had no effect. Call it in the thread of the run, directly after the last event,
 * since KPIs and further probes draw numbers too. O(nodes). */
bool seed_is_unused(const struct lab *lab);

#endif
