/* Accounts for the timers and limits that acted in a run, whether the scenario states them or not. */
#ifndef LAB_ACTED_KEYS_H
#define LAB_ACTED_KEYS_H

#include "engine/world.h"
#include "lab/run.h"

struct lab;

void acted_keys_share_wait(struct world *world, enum wait_kind kind, sim_time begun);

/* Enters a wait that ends now. */
static inline void acted_keys_see_wait(struct world *world, enum wait_kind kind, sim_time begun)
{
	world->accounts.waits[kind].n++;
	world->accounts.waits[kind].lengths_ns += (double)(world->now - begun);
	if (world->accounts.expired_at > begun) {
		acted_keys_share_wait(world, kind, begun);
	}
}

/* Writes the column `acted_keys`, once the summary has its KPIs. */
void acted_keys_write(struct lab *lab, struct run_summary *summary);

#endif
