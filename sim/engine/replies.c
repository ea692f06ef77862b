/* Sends replies to clients after the votes and proposals that the same message causes.
 *
 * Most protocols execute a block, and then vote for the next one or propose it. A validator sends its messages in order, so
 * that vote would wait behind a reply for each request of the block, and the whole protocol with it. Real validators have other
 * threads and connections for their clients. The list of held replies lives in the run's arena.
 *
 * A later message still waits behind the replies, since each network interface has a single queue. */
#include "world_inner.h"

struct held_reply {
	struct node *node;
	struct message *message;
	uint32_t to;
};

void world_send_reply(struct node *node, uint32_t to, struct message *message)
{
	struct held_replies *held = &node->world->held_replies;
	if (!held->is_open) {
		node_send(node, to, message);
		return;
	}
	held->list = arena_grow(
		&node->world->arena, held->list, sizeof(*held->list), held->n, held->n + 1, &held->capacity);
	held->list[held->n++] = (struct held_reply){node, message, to};
}

void replies_send_held(struct world *world)
{
	struct held_replies *held = &world->held_replies;
	assert(!held->is_open);
	for (size_t i = 0; i < held->n; i++) {
		const struct held_reply *reply = &held->list[i];
		if (reply->node->alive) {
			node_send(reply->node, reply->to, reply->message);
		} else {
			struct packet *packet = (struct packet *)reply->message;
			packet->remaining = 1;
			packet_release(world, packet->next_free, packet);
		}
	}
	held->n = 0;
}
