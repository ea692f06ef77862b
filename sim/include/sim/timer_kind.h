/* The declaration of a timer of a protocol, a client or a workload. With it, a run can name the setting for which its
 * items have waited. Declarations are constants, or live as long as the scenario. */
#ifndef SIM_TIMER_KIND_H
#define SIM_TIMER_KIND_H

#include "sim/types.h"

#include <string.h>

#pragma GCC visibility push(default)

struct timer_kind {
	const char *name; /* for people: "view timeout" */
	/* The key that sets the timer, as a user writes it after `--set`: "protocol.view_timeout". Blanks separate several
	 * keys, and the main one comes first. A scenario may lack some of them, since plugins share timers, and a plugin that
	 * can stand under several paths lists each path. NULL: no key sets the timer. */
	const char *key;
	bool only_repeats; /* its handler sends old messages again, so nothing waits for it unless a message can be lost */
	bool is_timeout;   /* diagrams mark its expiry */
	bool only_ticks;   /* it expires regularly during any wait, so it explains none */
};

/* A script or a module can also declare a timeout by its name. */
static inline bool timer_is_named_timeout(const char *name)
{
	return strstr(name, "timeout") != NULL;
}

struct world;

/* A declared timer has expired, and its handler is about to run. `waited_ns` is the time since the timer was last set.
 * Timers that were cancelled or moved do not come here. Neither do those of clients, mempools and workloads that find
 * their work done, but a protocol's handler may find nothing to do. */
void world_timer_expires(struct world *world, const struct timer_kind *timer, sim_time waited_ns);

#pragma GCC visibility pop

#endif
