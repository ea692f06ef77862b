/* What a node knows about the queue of its network interface. */
#ifndef SIM_INTERFACE_H
#define SIM_INTERFACE_H

#include "sim/node.h"

#pragma GCC visibility push(default)

/* The time until the interface has sent all waiting messages; 0 if bandwidth is unlimited. Unlike node_ahead_ns, it leaves
 * out the received messages that wait for the processor. */
sim_time node_sending_ns(const struct node *node);

/* The time until the interface has received all messages that wait for it; 0 if bandwidth is unlimited. */
sim_time node_receiving_ns(const struct node *node);

#pragma GCC visibility pop

#endif
