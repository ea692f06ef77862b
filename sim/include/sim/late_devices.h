/* Disks and processors that take no time are not simulated, until a fault of theirs begins. Simulating them from the start
 * would change the order of simultaneous work, and so the run before the fault. Call these functions at a node's start. */
#ifndef SIM_LATE_DEVICES_H
#define SIM_LATE_DEVICES_H

#include "sim/node.h"

#pragma GCC visibility push(default)

/* Calls `begin` as soon as the node must write to stable storage (node_stores): at once, when a fault of its disk begins, or
 * never. The node's whole state then counts as written. It may be down, so `begin` must only change that state. */
void node_begin_storage(struct node *node, const struct plugin_value *delay, void (*begin)(struct node *node));

/* Sets the flag when a fault first gives messages a cost (node_costs_something). False: the run has no such fault. */
bool node_flag_costs(struct node *node, bool *flag);

#pragma GCC visibility pop

#endif
