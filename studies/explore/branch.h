/* A run is the same as that of its parent until their schedules differ. A variation can therefore keep all that led to a rare
 * state, and continue from there in another way. */
#ifndef LAB_EXPLORE_BRANCH_H
#define LAB_EXPLORE_BRANCH_H

#include "draw.h"

/* Keeps the run until this time, which is in this view, and draws other faults and lies from then on. */
void branch_off(struct writer *writer, sim_time at_ns, uint32_t view);
/* Ends all faults at this time, and lets validators crash for ever: can the others still go on from this state? */
void branch_to_calm(struct writer *writer, sim_time at_ns);

#endif
