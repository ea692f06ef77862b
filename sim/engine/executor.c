/* The thread of each validator that executes transactions, beside the protocol's. The application's state changes at once,
 * and the time of the execution delays only the messages that the host sends with world_send_executed. */
#include "world_inner.h"

void world_execute(struct world *world, uint32_t validator, uint32_t n_transactions)
{
	assert(world->executors != NULL);
	assert(validator < world->n_validators);
	uint64_t n_requests = (uint64_t)n_transactions * (world->settings.bundle > 1 ? world->settings.bundle : 1);
	sim_time cost_ns = times_or_never(world->ports[validator].costs->execute_ns, n_requests);
	thread_work(&world->executors[validator], &world->nodes[validator], world->now, cost_ns, 0);
}

/* Until the packet is sent, its message's `number` holds the number of its sender's crashes. */
static void send_executed(struct world *world, void *context, uint64_t to)
{
	struct packet *packet = context;
	struct node *node = &world->nodes[packet->message.from];
	if (packet->message.number != world->nodes[node->id].n_downs) {
		packet->remaining = 1;
		packet_release(world, packet->next_free, packet);
	} else if (!world_defer(world, node->id, send_executed, packet, to)) {
		node_send(node, (uint32_t)to, &packet->message);
	}
}

void world_send_executed(struct node *node, uint32_t to, struct message *message)
{
	struct world *world = node->world;
	assert(node->id < world->n_validators);
	message->number = world->nodes[node->id].n_downs;
	world_call_at(world, world->executors[node->id].until_ns, send_executed, message, to);
}
