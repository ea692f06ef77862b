/* What protocols that repair a loss quickly know about the run. */
#ifndef SIM_LOSSES_H
#define SIM_LOSSES_H

#include "sim/node.h"

#pragma GCC visibility push(default)

/* Can a message to a validator that runs, or will run again, fail to arrive in this run? Unlike node_may_miss, it is
 * false if the faults only delay or duplicate messages, or crash validators for good. A real node cannot know this, so
 * the protocol's page states it as an assumption of the model. */
bool node_may_lose(const struct node *node);

#pragma GCC visibility pop

#endif
