/* Services that lie outside the simulated network, such as Maelstrom's key-value stores. */
#ifndef SIM_SERVICES_H
#define SIM_SERVICES_H

#include "sim/node.h"

/* A request of the node to a service, and the service's answer. Both arrive at the node itself, as with node_later, but
 * count as messages. They cost the node nothing, and the network never loses them. */
void service_request(struct node *node, sim_time delay_ns, struct message *message);
void service_reply(struct node *node, sim_time delay_ns, struct message *message);

/* The node stores its state outside the simulation, so that node_wiped is to tell it when that is lost. */
void node_use_disk(struct node *node);

#endif
